import { missingForMpi, muster } from '../../conformance/suites/mpi/mpirun.ts'
import { statesPerRank } from '../explore/spread/batches.ts'
import { count } from '../report/check-text.ts'
import { median, writeFigures } from './figures.ts'

/** The first model soon has all its steps cached, and is the basis of the estimate. The second meets uncached steps to the end. */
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

/** The machine that the estimate assumes: memory in bytes, network in bytes per second, and seconds per message. */
const machine = { ranks: 8, memory: 64e9, network: 10e9 / 8, message: 10e-6 } as const
/** The collectives per batch: three gathers, and three exchanges that each begin with an exchange of sizes. */
const collectives = 9

/** `memory` and `sent` are bytes per state. */
type Figures = Record<'distinct' | 'wall' | 'cpu' | 'memory' | 'sent', number>

/** Compares MPI ranks with workers and a single process, extrapolates to a cluster, and writes the tables into benchmarks.md. */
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
    '',
    ...estimate(of(models[0], '2 ranks'), of(models[0], '4 ranks')),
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

function estimate(two: Figures, four: Figures): string[] {
  const [ten, hundred] = [stepsFor(10, two, four), stepsFor(100, two, four)]
  return [
    `| | estimate for states like those of \`${models[0]}\` | from | 10 machines | 100 machines |`,
    '|---|---|---|---|---|',
    ...ten.map((step, i) => `| ${String.fromCharCode(97 + i)} | ${step.join(' | ')} | ${hundred[i]?.[2]} |`),
  ]
}

/** Returns the rows of the estimate as quantity, formula and value. Formulas refer to rows by letters from a. */
function stepsFor(machines: number, two: Figures, four: Figures): (readonly [string, string, string])[] {
  const ranks = machines * machine.ranks
  const cpu = two.cpu / two.distinct
  const leaving = (four.sent / 0.75) * (1 - 1 / machines)
  const computing = statesPerRank * cpu
  const sending = (machine.ranks * statesPerRank * leaving) / machine.network
  const messaging = collectives * ranks * machine.message
  const rate = (ranks * statesPerRank) / (computing + sending + messaging)
  const states = (machines * machine.memory * 0.8) / four.memory
  const ms = (seconds: number) => `${(seconds * 1000).toFixed(1)} ms`
  const each = count(statesPerRank)
  return [
    ['ranks', `${machine.ranks} on each machine, assumed`, `${ranks}`],
    ['CPU for a state', 'CPU of 2 ranks ÷ states', `${(cpu * 1e6).toFixed(2)} µs`],
    ['bytes per state that leave a machine', 'sent by 4 ranks ÷ ¾ × (1 − 1 ÷ machines)', leaving.toFixed(0)],
    ['a batch: computing', `${each} states a rank × b`, ms(computing)],
    ['a batch: network', `${machine.ranks} × ${each} × c ÷ ${(machine.network * 8) / 1e9} Gbit/s`, ms(sending)],
    [
      'a batch: messages',
      `${collectives} collectives × a × ${(machine.message * 1e6).toFixed(0)} µs, assumed`,
      ms(messaging),
    ],
    ['states a second', `a × ${each} ÷ (d + e + f)`, `${(rate / 1e6).toFixed(0)} million`],
    [
      'states that fit',
      `machines × 80 % of ${machine.memory / 1e9} GB ÷ memory a state of 4 ranks`,
      `${(states / 1e9).toFixed(0)} billion`,
    ],
    ['time to fill the memory', 'h ÷ g', `${(states / rate / 60).toFixed(0)} min`],
  ]
}

function secondsSince(begun: number): number {
  return (performance.now() - begun) / 1000
}
