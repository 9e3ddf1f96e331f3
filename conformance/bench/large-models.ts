import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/load.ts'
import { ewd998, simpleRegular } from '../suites/spin/examples.ts'
import { missingForSpin, type SpinRun, verifier } from '../suites/spin/spin.ts'
import { references } from '../suites/spin/suite.ts'
import type { Twin } from '../suites/spin/twin.ts'
import { writeFigures } from './figures.ts'
import { type MeasuredCheck, measuredCheck } from './measured-check.ts'

/** A regular expression that selects models by name. A partial table is printed, but not written to the manual. */
const only = process.env.MUSTER_BENCH
const million = 1_000_000

interface Large extends Twin {
  readonly name: string
  /** The argument of `muster check`. */
  readonly model: string
  /** The size of SPIN's hash table, about one cell for each state, and a search depth that suffices. */
  readonly pan: readonly string[]
}

interface Comparison {
  readonly name: string
  readonly one: MeasuredCheck
  readonly two: MeasuredCheck
  readonly spin: SpinRun & { readonly compileSeconds: number }
  /** The time for each of the first ten million states, over that for the first million. */
  readonly slowdown: number | undefined
}

/** Compares `muster check` with SPIN on searches of millions of states. Throws unless both find the same states and no violation. */
export function benchLargeModels(write: (line: string) => void): void {
  const missing = missingForSpin()
  if (missing) throw new Error(missing)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-large-'))
  try {
    const header = [
      '| model | distinct | Muster, CPU s | SPIN, compilation + search | ratio | to the search alone | bytes per state, Muster/SPIN | two workers | slowdown |',
      '|---|---|---|---|---|---|---|---|---|',
    ]
    for (const line of header) write(line)
    const all = modelsIn(folder)
      .filter(one => new RegExp(only ?? '').test(one.name))
      .map(model => {
        const comparison = compare(model)
        write(rowOf(comparison))
        return comparison
      })
    if (only !== undefined) return
    writeFigures('large-models', [...header, ...all.map(rowOf)])
    writeFigures('range', summaryOf(all), 'README.md')
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const sixNodes = `model Chord {
  nodes stable: 5 of Ring { base: { 1: [2, 3], 2: [3, 4], 3: [4, 5], 4: [5, 1], 5: [1, 2] } }
  nodes joiners: 1 of Ring { base: {} }
  world {
    links stream
    crashes at joiners
    timer successorSilent, predecessorSilent early <= 0 unless peer down
  }
  always attached: forall n in alive: n.phase == Joining or exists one in n.successors: one.up
}
`

/** Writes larger instances of three examples to `folder`. */
function modelsIn(folder: string): Large[] {
  const resized = (file: string, edit: (text: string) => string): string => {
    const text = readFileSync(path.join(packageRoot(), 'conformance', 'examples', 'algorithms', file), 'utf8')
    writeFileSync(path.join(folder, file), edit(text).replace(/, distinct \w+/, ''))
    return path.join(folder, file)
  }
  const pair = (name: string): Pick<Large, 'model' | 'promela' | 'extraStates'> => {
    const stem = path.join(packageRoot(), 'conformance', 'bench', name)
    return { model: `${stem}.mu`, promela: readFileSync(`${stem}.pml`, 'utf8'), extraStates: 0 }
  }
  return [
    { name: '`Register`', ...pair('register'), pan: ['-w20', '-m1000'] },
    { name: '`ThreeBrokers`', ...pair('kafka'), pan: ['-w22', '-m1000'] },
    { name: '`LockTable`', ...pair('lock-table'), options: ['-o2'], pan: ['-w22', '-m2000000'] },
    {
      ...pair('chord'),
      name: '`Chord` with six nodes, without liveness',
      model: resized('chord.mu', text => text.replace(/^model Chord \{.*/ms, sixNodes)),
      extraStates: 1,
      pan: ['-w22', '-m10000'],
    },
    {
      name: '`EWD998` with balances up to 5',
      model: resized('ewd998.mu', text => text.replace('balance[sender] < 2', 'balance[sender] < 5')),
      promela: ewd998(5),
      extraStates: 1,
      pan: ['-w25', '-m10000000'],
    },
    {
      name: '`SimpleRegular` with 11 processes',
      model: resized('simple-regular.mu', text => text.replace('int = 8', 'int = 11').replaceAll('0 .. 7', '0 .. 10')),
      promela: simpleRegular(11),
      extraStates: 0,
      pan: ['-w25'],
    },
    {
      name: '`Raft3300`',
      model: 'Raft3300',
      promela: references.Raft3300 as string,
      extraStates: 0,
      pan: ['-w25', '-m1000000'],
    },
  ]
}

function compare(large: Large): Comparison {
  const { name, model, extraStates } = large
  const { one, spin, two } = measured(large)
  for (const { distinct, verdict } of [one, two])
    if (distinct !== spin.distinct - extraStates || verdict !== 'holds' || spin.errors > 0)
      throw new Error(
        `${name}: Muster has ${distinct} states (${verdict}), SPIN ${spin.distinct} (${spin.errors} errors)`,
      )
  const startUp = measuredCheck([model, '--max-states', '1']).cpuSeconds
  const perState = (states: number): number => {
    const { cpuSeconds, distinct } = measuredCheck([model, '--max-states', String(states)])
    return (cpuSeconds - startUp) / distinct
  }
  return {
    name,
    one,
    two,
    spin,
    slowdown: one.distinct < 10 * million ? undefined : perState(10 * million) / perState(million),
  }
}

/** A search of seconds runs five times, by turns, and the median counts. */
function measured({ model, promela, options = [], pan }: Large): Pick<Comparison, 'one' | 'spin' | 'two'> {
  const compiled = verifier(promela, undefined, { spin: options, pan })
  const turn = () => ({
    one: measuredCheck([model]),
    spin: compiled.run(),
    two: measuredCheck([model, '--workers', '2']),
  })
  const middle = <T>(all: T[], by: (one: T) => number): T => all.sort((a, b) => by(a) - by(b))[all.length >> 1] as T
  try {
    const first = turn()
    const turns = first.one.distinct < 10 * million ? [first, turn(), turn(), turn(), turn()] : [first]
    const spin = middle(
      turns.map(each => each.spin),
      run => run.cpuSeconds,
    )
    return {
      one: middle(
        turns.map(each => each.one),
        run => run.cpuSeconds,
      ),
      spin: { ...spin, compileSeconds: compiled.compileSeconds },
      two: middle(
        turns.map(each => each.two),
        run => run.wallSeconds,
      ),
    }
  } finally {
    compiled.remove()
  }
}

function rowOf({ name, one, two, spin, slowdown }: Comparison): string {
  const cells = [
    name,
    one.distinct.toLocaleString('en-US'),
    one.cpuSeconds.toFixed(1),
    `${spin.compileSeconds.toFixed(1)} + ${spin.cpuSeconds.toFixed(1)}`,
    (one.cpuSeconds / (spin.compileSeconds + spin.cpuSeconds)).toFixed(2),
    (one.cpuSeconds / spin.cpuSeconds).toFixed(2),
    [one.peakBytes, spin.bytes].map(bytes => (bytes / one.distinct).toFixed(0)).join('/'),
    (two.wallSeconds / one.wallSeconds).toFixed(2),
    slowdown?.toFixed(2) ?? '',
  ]
  return `| ${cells.join(' | ')} |`
}

function summaryOf(all: readonly Comparison[]): string[] {
  const rangeOf = (isLarge: boolean): string => {
    const chosen = all.filter(({ one }) => one.distinct >= 10 * million === isLarge)
    const ratios = chosen.map(({ one, spin }) => one.cpuSeconds / spin.cpuSeconds)
    const millions = chosen.map(({ one }) => one.distinct / million)
    const span = (values: number[], digits: number): string =>
      `${Math.min(...values).toFixed(digits)} to ${Math.max(...values).toFixed(digits)}`
    return `| ${chosen.length} with ${span(millions, isLarge ? 0 : 1)} million states | ${span(ratios, 2)} |`
  }
  return ["| Models | Muster's CPU time, over that of SPIN's search |", '|---|---|', rangeOf(false), rangeOf(true)]
}
