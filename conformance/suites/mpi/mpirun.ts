import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'

export interface RunResult {
  readonly code: number | null
  readonly stdout: string
  readonly stderr: string
}

export interface LaunchOptions {
  /** If this is absent or 0, `mpirun` is not used. */
  readonly ranks?: number
  /** The arguments that precede Node on the command line: options of `mpirun`, a wrapper, or another launcher. */
  readonly before?: readonly string[]
  /** Called at the first line of progress. */
  readonly underWay?: (launcher: ChildProcess) => void
}

/** In milliseconds. Only a hung process takes this long. */
const timeout = 300_000

export function missingForMpi(): string | undefined {
  const { stdout } = spawnSync('mpirun', ['--version'], { encoding: 'utf8' })
  return stdout?.includes('Open MPI') ? undefined : 'the mpirun of Open MPI is not installed (openmpi-bin)'
}

/** Runs `muster` on this machine, with more ranks than processors if necessary. */
export function muster(
  args: readonly string[],
  { ranks, before = [], underWay }: LaunchOptions = {},
): Promise<RunResult> {
  const main = path.join(packageRoot(), 'dist', 'src', 'cli', 'main.js')
  const mpirun = ['mpirun', '--allow-run-as-root', '--oversubscribe', '--bind-to', 'none', '-n', `${ranks}`]
  const [command, ...rest] = [...(ranks ? mpirun : []), ...before, process.execPath, main, ...args]
  const child = spawn(command as string, rest, { cwd: packageRoot(), stdio: ['ignore', 'pipe', 'pipe'], timeout })
  const output = { stdout: '', stderr: '' }
  let waiting = underWay
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', text => {
      output[name] += text
      if (!output.stderr.includes('at the fullest rank')) return
      waiting?.(child)
      waiting = undefined
    })
  return new Promise((resolve, reject) => child.on('error', reject).on('close', code => resolve({ code, ...output })))
}
