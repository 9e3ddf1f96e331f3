import { median, writeFigures } from './figures.ts'
import { measuredCheck } from './measured-check.ts'

/** Two long searches of Muster's own protocols. Neither has a kernel. */
const models = ['WideSatellite', 'DeployedPairTwice']
const turns = 3

/** Times `muster check` with two workers against one. Throws unless both find the same states. */
export function benchWorkers(write: (line: string) => void): void {
  const lines = ['| model | distinct | one worker, wall s | two workers | memory, MB |', '|---|---|---|---|---|']
  for (const line of lines) write(line)
  for (const model of models) {
    const runs = Array.from({ length: turns }, () => ({
      one: measuredCheck([model]),
      two: measuredCheck([model, '--workers', '2']),
    }))
    if (runs.some(({ one, two }) => one.distinct !== two.distinct)) throw new Error(`${model}: the counts differ`)
    const [{ one, two }] = runs as [(typeof runs)[number]]
    const cells = [
      one.distinct.toLocaleString('en-US'),
      median(runs.map(run => run.one.wallSeconds)).toFixed(1),
      median(runs.map(run => run.two.wallSeconds / run.one.wallSeconds)).toFixed(2),
      [one, two].map(run => Math.round(run.peakBytes / 2 ** 20)).join(' and '),
    ]
    lines.push(`| \`${model}\` | ${cells.join(' | ')} |`)
    write(lines.at(-1) as string)
  }
  writeFigures('workers', lines)
}
