import { twins } from '../suites/spin/examples.ts'
import { missingForSpin, type SpinRun, verifier } from '../suites/spin/spin.ts'
import type { Twin } from '../suites/spin/twin.ts'
import { median, rounds } from './figures.ts'
import { measuredCheck } from './measured-check.ts'

/** A regular expression that selects models by name. */
const only = process.env.MUSTER_BENCH

/** Muster's CPU time over that of SPIN with its compilation, and over that of SPIN's search alone. */
interface Ratios {
  readonly whole: number
  readonly search: number
}

/**
 * Compares `muster check` with `spin -a`, gcc and the verifier on the large published algorithms, from source text to verdict. Throws
 * unless both find the same number of states and no violation.
 */
export function benchExamples(write: (line: string) => void): void {
  const missing = missingForSpin()
  if (missing) throw new Error(missing)
  write(
    '| model | distinct | Muster, CPU s | SPIN, compilation + search | ratio | ratio to the search alone | bytes per state | SPIN, bytes |',
  )
  write('|---|---|---|---|---|---|---|---|')
  const all = Object.entries(twins)
    .filter(([name]) => new RegExp(only ?? '').test(name))
    .map(([name, twin]) => compare(name, twin, write))
  const range = (ratios: readonly number[]) => `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`
  const [whole, search] = [range(all.map(one => one.whole)), range(all.map(one => one.search))]
  const summary = `Muster's CPU time over SPIN's: ${whole} with its compilation, ${search} without.`
  write(`\n${summary}`)
}

function compare(name: string, twin: Twin, print: (line: string) => void): Ratios {
  const runs = [...Array(rounds)].map(() => ({ ours: measuredCheck([name]), theirs: bySpin(twin) }))
  const { ours, theirs } = runs[0] as (typeof runs)[number]
  // With a never claim, SPIN counts the states of the product.
  const { liveness, ...safety } = twin
  const distinct = (liveness ? bySpin(safety) : theirs).distinct - twin.extraStates
  if (ours.distinct !== distinct) throw new Error(`${name}: Muster finds ${ours.distinct} states, SPIN ${distinct}`)
  if (ours.verdict !== 'holds' || theirs.errors > 0)
    throw new Error(`${name}: Muster's verdict is ${ours.verdict}, and SPIN reports ${theirs.errors} errors`)
  const muster = median(runs.map(one => one.ours.cpuSeconds))
  const compile = median(runs.map(one => one.theirs.compileSeconds))
  const search = median(runs.map(one => one.theirs.cpuSeconds))
  const ratios = { whole: muster / (compile + search), search: muster / search }
  const cells = [
    distinct.toLocaleString('en-US'),
    muster.toFixed(2),
    `${compile.toFixed(2)} + ${search.toFixed(2)}`,
    ...[ratios.whole, ratios.search].map(value => value.toFixed(2)),
    ...[ours.peakBytes, theirs.bytes].map(bytes => (bytes / distinct).toFixed(0)),
  ]
  print(`| \`${name}\` | ${cells.join(' | ')} |`)
  return ratios
}

function bySpin({ promela, options: spin = [], liveness }: Twin): SpinRun & { readonly compileSeconds: number } {
  const pan = liveness
    ? verifier(
        `${promela}\nltl live { ${liveness.formula} }\n`,
        ['-DNOREDUCE', `-DNFAIR=${Math.ceil(liveness.processes / 4) + 2}`],
        { spin, pan: ['-a', '-f', '-w22', '-m2000000'] },
      )
    : verifier(promela, undefined, { spin, pan: ['-w22', '-m1000000'] })
  try {
    return { ...pan.run(), compileSeconds: pan.compileSeconds }
  } finally {
    pan.remove()
  }
}
