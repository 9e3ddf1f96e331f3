import { count } from '../report/check-text.ts'
import { interrupted, interruptible } from './drive.ts'

/** The time limit, interrupt and progress line that all searches of one command share. */
export interface Watch {
  /** Returns the reason to end all searches, or false. */
  readonly over: () => false | string
  /** Sets the description of the current activity, and writes it to stderr if a line is due. */
  readonly tell: (doing: () => string) => void
  readonly release: () => void
}

/** Times are in seconds. */
interface Clock {
  /** The wall-clock time. */
  readonly now: () => number
  /** The CPU time of the process. */
  readonly worked: () => number
}

const clock: Clock = {
  now: () => Date.now() / 1000,
  worked: () => {
    const { user, system } = process.cpuUsage()
    return (user + system) / 1e6
  },
}

const defaultCpuSeconds = 60

/** Seconds between progress lines. A terminal's line is overwritten, whereas a log gets a new line each time. */
const [terminalPause, logPause] = [0.5, 10]

/** Starts a watch, which ends its searches at Ctrl-C or at the time limit. */
export function watching(
  maxSeconds: number | undefined,
  stderr: Pick<NodeJS.WriteStream, 'isTTY' | 'write'> = process.stderr,
  { now, worked }: Clock = clock,
): Watch {
  const interrupt = interruptible()
  const [begun, before] = [now(), worked()]
  const isLate = () => (maxSeconds === undefined ? worked() - before > defaultCpuSeconds : now() - begun > maxSeconds)
  const pause = stderr.isTTY ? terminalPause : logPause
  let next = begun + (stderr.isTTY ? 4 * terminalPause : logPause)
  let latest = () => 'searching'
  const write = () => {
    if (now() < next) return
    next = now() + pause
    const text = `${count(Math.round(now() - begun))} s: ${latest()}`
    stderr.write(stderr.isTTY ? `\r\x1b[K${text}` : `${text}\n`)
  }
  return {
    over: () => {
      // A search calls `over` even when it has no new progress to report for a long time.
      write()
      return interrupt.asked() ? interrupted : isLate() && 'time'
    },
    tell: doing => {
      latest = doing
      write()
    },
    release: interrupt.release,
  }
}
