import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { Child, type Ended } from '../../lab/child.ts'

export interface LaunchOptions {
  /** If this is absent or 0, `mpirun` is not used. */
  readonly ranks?: number
  /** The arguments that precede Node on the command line: options of `mpirun`, a wrapper, or another launcher. */
  readonly before?: readonly string[]
  /** Called at the first line of progress. */
  readonly underWay?: (launcher: Child) => void
}

export function missingForMpi(): string | undefined {
  const { stdout } = spawnSync('mpirun', ['--version'], { encoding: 'utf8' })
  return stdout?.includes('Open MPI') ? undefined : 'the mpirun of Open MPI is not installed (openmpi-bin)'
}

/** Runs `muster` on this machine, with more ranks than processors if necessary. */
export function muster(args: readonly string[], { ranks, before = [], underWay }: LaunchOptions = {}): Promise<Ended> {
  const main = path.join(packageRoot(), 'dist', 'src', 'cli', 'main.js')
  const mpirun = ['mpirun', '--allow-run-as-root', '--oversubscribe', '--bind-to', 'none', '-n', `${ranks}`]
  const words = [...(ranks ? mpirun : []), ...before, process.execPath, main, ...args]
  const child = new Child(words, { cwd: packageRoot(), seconds: 300 })
  if (underWay)
    child.prints('at the fullest rank').then(
      () => underWay(child),
      () => undefined,
    )
  return child.ended
}
