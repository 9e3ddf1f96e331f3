import { spawnSync } from 'node:child_process'
import { closeSync, existsSync, mkdtempSync, openSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/load.ts'
import { outsideFolder } from '../suites/corpus.ts'

/** Node count, primitive count and cluster state. The three sizes without probes show how the time scales. */
const sizes = [
  [16, 500, 'cold'],
  [64, 1250, 'noprobe'],
  [64, 5000, 'noprobe'],
  [64, 20_000, 'noprobe'],
  [64, 5000, 'running'],
] as const

/** crm_simulate is too slow to run on more primitives than this. */
const maxCompared = 5000

/** Compares the processes of `muster policy` and `crm_simulate -R`, on CIBs from the generator of the scheduler's corpus. */
export async function benchPolicy(line: (what: string, value: string) => void): Promise<void> {
  const corpus = outsideFolder()
  const generator = corpus && path.join(corpus, 'pacemaker-scheduler', 'gen-cib.py')
  if (!generator || !existsSync(generator))
    return line('policy', 'skipped: MUSTER_CORPUS names no folder with pacemaker-scheduler/gen-cib.py in it')
  if (spawnSync('crm_simulate', ['--version']).status !== 0)
    return line('policy', 'skipped: crm_simulate is not installed')
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-bench-'))
  const file = path.join(folder, 'cib.xml')
  const muster = path.join(packageRoot(), 'dist', 'src', 'cli', 'main.js')
  try {
    line('wall-clock seconds (CPU)', columns('Muster', 'crm_simulate', 'times as fast'))
    for (const mix of ['mixed', 'plain'])
      for (const [nodes, primitives, state] of sizes) {
        generate(generator, { nodes, primitives, state, mix }, file)
        const ours = timed(process.execPath, muster, 'policy', file)
        const theirs = primitives <= maxCompared ? timed('crm_simulate', '-R', '-x', file) : undefined
        const ratio = theirs && { clock: theirs.clock / ours.clock, cpu: theirs.cpu / ours.cpu }
        line(`${nodes} × ${primitives}, ${state}, ${mix}`, columns(...[ours, theirs, ratio].map(shown)))
      }
  } finally {
    rmSync(folder, { recursive: true })
  }
}

function generate(generator: string, options: object, file: string): void {
  const out = openSync(file, 'w')
  const args = Object.entries(options).map(([name, value]) => `--${name}=${value}`)
  const { status } = spawnSync('python3', [generator, ...args], { stdio: ['ignore', out, 'inherit'] })
  closeSync(out)
  if (status !== 0) throw new Error(`python3 ${generator} failed`)
}

interface Seconds {
  readonly clock: number
  readonly cpu: number
}

/** Uses bash's `time`, since Node does not report the CPU time of a child. */
function timed(...command: readonly string[]): Seconds {
  const script = 'LC_ALL=C TIMEFORMAT="%R %U %S"; time "$@" >/dev/null 2>&1'
  const { status, stderr } = spawnSync('bash', ['-c', script, 'bash', ...command], { encoding: 'utf8' })
  if (status !== 0) throw new Error(`${command.join(' ')} exited with ${status}`)
  const [clock = 0, user = 0, system = 0] = stderr.split(' ').map(Number)
  return { clock, cpu: user + system }
}

function shown(seconds: Seconds | undefined): string {
  return seconds ? `${seconds.clock.toFixed(2)} (${seconds.cpu.toFixed(2)})` : ''
}

function columns(...cells: readonly string[]): string {
  return cells.map(cell => cell.padStart(16)).join('')
}
