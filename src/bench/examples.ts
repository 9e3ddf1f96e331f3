import path from 'node:path'
import { type Twin, twins } from '../../conformance/suites/spin/examples.ts'
import { missingForSpin, verifier } from '../../conformance/suites/spin/spin.ts'
import { timed } from '../../conformance/suites/spin/timed.ts'
import { packageRoot } from '../specs/load.ts'
import { median, writeFigures } from './figures.ts'

/** Each time is the median of this many runs, in which the tools alternate. */
const runs = Number(process.env.MUSTER_ROUNDS ?? 3)

interface Measured {
  readonly distinct: number
  readonly cpuSeconds: number
  readonly bytes: number
}

/**
 * Compares `muster check` with `spin -a`, gcc and the verifier on the large published algorithms, from source text to verdict. Throws
 * unless both find the same number of states.
 */
export function benchExamples(write: (line: string) => void): void {
  const missing = missingForSpin()
  if (missing) throw new Error(missing)
  const lines: string[] = []
  const print = (line: string): void => {
    write(line)
    lines.push(line)
  }
  print('| model | distinct | Muster, CPU s | SPIN, CPU s | ratio | bytes per state | peak resident | SPIN, bytes |')
  print('|---|---|---|---|---|---|---|---|')
  const ratios = Object.entries(twins).map(([name, twin]) => {
    const rounds = [...Array(runs)].map(() => ({ ours: byMuster(name), theirs: bySpin(name, twin) }))
    const { ours, theirs } = rounds[0] as (typeof rounds)[number]
    if (ours.distinct !== theirs.distinct)
      throw new Error(`${name}: Muster finds ${ours.distinct} states, SPIN ${theirs.distinct}`)
    const muster = median(rounds.map(one => one.ours.cpuSeconds))
    const spin = median(rounds.map(one => one.theirs.cpuSeconds))
    const cells = [
      ours.distinct.toLocaleString('en-US'),
      ...[muster, spin, muster / spin].map(value => value.toFixed(2)),
      ...[ours.bytes, ours.residentBytes, theirs.bytes].map(bytes => (bytes / ours.distinct).toFixed(0)),
    ]
    print(`| \`${name}\` | ${cells.join(' | ')} |`)
    return muster / spin
  })
  const mean = ratios.reduce((product, ratio) => product * ratio, 1) ** (1 / ratios.length)
  print('')
  print(`Muster's CPU time over SPIN's: geometric mean ${mean.toFixed(2)}, worst ${Math.max(...ratios).toFixed(2)}.`)
  writeFigures('examples', lines)
}

/** The checker's own count of bytes leaves out the JavaScript heap, so the process also reports its peak. */
const reportPeak = `data:text/javascript,process.on('exit', () => console.error('peak', process.resourceUsage().maxRSS))`

function byMuster(name: string): Measured & { readonly residentBytes: number } {
  const main = path.join(packageRoot(), 'dist', 'src', 'cli', 'main.js')
  const command = [process.execPath, '--import', reportPeak, main, 'check', name, '--json']
  const { stdout, stderr, cpuSeconds } = timed(command, packageRoot())
  const [{ distinct, bytes }] = (JSON.parse(stdout) as { models: [Measured] }).models
  return { distinct, bytes, cpuSeconds, residentBytes: Number(/^peak (\d+)/m.exec(stderr)?.[1]) * 1024 }
}

function bySpin(name: string, { promela, extraStates }: Twin): Measured {
  const pan = verifier(promela)
  try {
    const { distinct, errors, cpuSeconds, bytes } = pan.run()
    if (errors > 0) throw new Error(`${name}: SPIN reports ${errors} errors`)
    return { distinct: distinct - extraStates, cpuSeconds: pan.compileSeconds + cpuSeconds, bytes }
  } finally {
    pan.remove()
  }
}
