import path from 'node:path'
import { packageRoot } from '../../src/spec-loader/load.ts'
import { timed } from '../suites/spin/timed.ts'

/** The result and the cost of one `muster check`, as a whole process. */
export interface MeasuredCheck {
  readonly verdict: string
  readonly distinct: number
  readonly cpuSeconds: number
  readonly wallSeconds: number
  readonly peakBytes: number
}

const reportPeak = `data:text/javascript,process.on('exit', () => console.error('peak', process.resourceUsage().maxRSS))`

/** Runs `muster check` of the checkout `root` on one model. Throws unless the exit code is 0, or 2 at a limit on states. */
export function measuredCheck(args: readonly string[], root = packageRoot()): MeasuredCheck {
  const { stdout, ...cost } = measuredCommand(
    ['check', ...args, '--json'],
    args.includes('--max-states') ? [0, 2] : [0],
    root,
  )
  const [{ verdict, distinct }] = (JSON.parse(stdout) as { models: [MeasuredCheck] }).models
  return { verdict, distinct, ...cost }
}

/** Runs `muster` of the checkout `root`. Throws unless it exits with one of the `codes`. */
export function measuredCommand(
  args: readonly string[],
  codes: number[] = [0],
  root = packageRoot(),
): Omit<MeasuredCheck, 'verdict' | 'distinct'> & { readonly stdout: string } {
  const main = path.join(root, 'dist', 'src', 'cli', 'main.js')
  const started = performance.now()
  const { stdout, stderr, cpuSeconds } = timed(
    [process.execPath, '--import', reportPeak, main, ...args],
    packageRoot(),
    codes,
  )
  const wallSeconds = (performance.now() - started) / 1000
  return { stdout, cpuSeconds, wallSeconds, peakBytes: Number(/^peak (\d+)/m.exec(stderr)?.[1]) * 1024 }
}
