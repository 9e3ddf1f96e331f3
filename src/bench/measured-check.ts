import path from 'node:path'
import { timed } from '../../conformance/suites/spin/timed.ts'
import { packageRoot } from '../specs/load.ts'

/** The result and the cost of one `muster check`, as a whole process. */
export interface MeasuredCheck {
  readonly verdict: string
  readonly distinct: number
  readonly cpuSeconds: number
  readonly peakBytes: number
}

const reportPeak = `data:text/javascript,process.on('exit', () => console.error('peak', process.resourceUsage().maxRSS))`

/** Runs `muster check` of the checkout `root` on one model. Throws unless the exit code is 0. */
export function measuredCheck(args: readonly string[], root = packageRoot()): MeasuredCheck {
  const main = path.join(root, 'dist', 'src', 'cli', 'main.js')
  const command = [process.execPath, '--import', reportPeak, main, 'check', ...args, '--json']
  const { stdout, stderr, cpuSeconds } = timed(command, packageRoot())
  const [{ verdict, distinct }] = (JSON.parse(stdout) as { models: [MeasuredCheck] }).models
  return { verdict, distinct, cpuSeconds, peakBytes: Number(/^peak (\d+)/m.exec(stderr)?.[1]) * 1024 }
}
