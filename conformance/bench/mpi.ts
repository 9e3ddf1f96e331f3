import { missingForMpi, muster } from '../suites/mpi/mpirun.ts'
import { median, writeFigures } from './figures.ts'

/** The first model soon has all its steps cached. The second meets uncached steps to the end. */
const models = ['Raft3300', 'Evs2Split'] as const
const variants = [
  { by: 'one process', ranks: 0, workers: 1 },
  { by: '1 rank', ranks: 1, workers: 1 },
  { by: '2 workers', ranks: 0, workers: 2 },
  { by: '2 ranks', ranks: 2, workers: 1 },
  { by: '4 workers', ranks: 0, workers: 4 },
  { by: '4 ranks', ranks: 4, workers: 1 },
] as const
type Variant = (typeof variants)[number]

/** The variants alternate in rounds. No round starts that would end after the time limit. */
const limits = { turns: 3, seconds: 170 } as const

/** `memory` and `sent` are bytes per state. */
type Figures = Record<'distinct' | 'wall' | 'cpu' | 'memory' | 'sent', number>

/** Compares MPI ranks with workers and a single process, and writes the table into measurements.md. */
export async function benchMpi(write: (line: string) => void): Promise<void> {
  const missing = missingForMpi()
  if (missing) return write(`skipped: ${missing}`)
  const rows = models.flatMap(model => variants.map(way => ({ model, way, runs: [] as Figures[] })))
  const begun = performance.now()
  for (let round = 1; round <= limits.turns; round++) {
    for (const { model, way, runs } of rows) runs.push(await measured(model, way))
    if ((secondsSince(begun) / round) * (round + 1) > limits.seconds) break
  }
  const of = (model: string, by: Variant['by']) =>
    medianFigures(rows.find(one => one.model === model && one.way.by === by)?.runs ?? [])
  const lines = [
    '| model | by | wall s | times one process | CPU s | times one process | memory, bytes per state | sent, bytes per state |',
    '|---|---|---|---|---|---|---|---|',
    ...rows.map(({ model, way }) => row(model, way, of(model, way.by), of(model, 'one process'))),
  ]
  for (const line of lines) write(line)
  writeFigures('mpi', lines)
}

async function measured(model: string, { ranks, workers }: Variant): Promise<Figures> {
  const begun = performance.now()
  const { code, stdout, stderr } = await muster(['check', model, '--expect', '--json', '--workers', `${workers}`], {
    ranks,
  })
  if (code !== 0) throw new Error(`${model} on ${ranks} ranks: ${stderr}`)
  const [{ distinct, cpuSeconds: cpu, bytes }] = JSON.parse(stdout).models
  const last = [...stderr.replaceAll(',', '').matchAll(/(\d+) MB at the fullest rank (\d+) MB sent/g)].at(-1)
  const [memory, sent] = last ? [Number(last[1]) * ranks * 2 ** 20, Number(last[2]) * 2 ** 20] : [bytes, 0]
  return { distinct, wall: secondsSince(begun), cpu, memory: memory / distinct, sent: sent / distinct }
}

function medianFigures(runs: readonly Figures[]): Figures {
  return { ...(runs[0] as Figures), wall: median(runs.map(one => one.wall)), cpu: median(runs.map(one => one.cpu)) }
}

function row(model: string, { by }: Variant, { wall, cpu, memory, sent }: Figures, alone: Figures): string {
  const times = [wall, wall / alone.wall, cpu, cpu / alone.cpu].map(one => one.toFixed(2))
  return `| \`${model}\` | ${by} | ${times.join(' | ')} | ${memory.toFixed(0)} | ${sent ? sent.toFixed(0) : ''} |`
}

function secondsSince(begun: number): number {
  return (performance.now() - begun) / 1000
}
