import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/load.ts'
import { median, rounds, writeFigures } from './figures.ts'
import { measuredCheck } from './measured-check.ts'

const cases = [
  { model: 'FiveVoters', args: [path.join(packageRoot(), 'conformance/bench/five-voters.mu')], option: '--symmetry' },
  { model: 'SlidingWindow', args: ['SlidingWindow'], option: '--partial-order' },
  { model: 'FilterLock', args: ['FilterLock'], option: '--partial-order' },
] as const

/** Compares the whole `muster check` with and without a reduction. Throws unless the model holds both times. */
export function benchReductions(write: (line: string) => void): void {
  const lines = [
    '| model | option | distinct without | distinct with | CPU s without | CPU s with | ratio |',
    '|---|---|---|---|---|---|---|',
  ]
  for (const { model, args, option } of cases) {
    const runs = [...Array(rounds)].map(() => ({
      full: measuredCheck(args),
      reduced: measuredCheck([...args, option]),
    }))
    const { full, reduced } = runs[0] as (typeof runs)[number]
    const without = median(runs.map(one => one.full.cpuSeconds))
    const withIt = median(runs.map(one => one.reduced.cpuSeconds))
    const cells = [
      ...[full, reduced].map(one => one.distinct.toLocaleString('en-US')),
      ...[without, withIt, withIt / without].map(value => value.toFixed(2)),
    ]
    lines.push(`| \`${model}\` | \`${option}\` | ${cells.join(' | ')} |`)
  }
  for (const line of lines) write(line)
  writeFigures('reductions', lines)
}
