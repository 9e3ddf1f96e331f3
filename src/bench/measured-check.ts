import path from 'node:path'
import { timed } from '../../conformance/suites/spin/timed.ts'
import { packageRoot } from '../specs/load.ts'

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
  const main = path.join(root, 'dist', 'src', 'cli', 'main.js')
  const command = [process.execPath, '--import', reportPeak, main, 'check', ...args, '--json']
  const started = performance.now()
  const { stdout, stderr, cpuSeconds } = timed(command, packageRoot(), args.includes('--max-states') ? [0, 2] : [0])
  const wallSeconds = (performance.now() - started) / 1000
  const [{ verdict, distinct }] = (JSON.parse(stdout) as { models: [MeasuredCheck] }).models
  const peakBytes = Number(/^peak (\d+)/m.exec(stderr)?.[1]) * 1024
  return { verdict, distinct, cpuSeconds, wallSeconds, peakBytes }
}
