import { count } from '../report/check-text.ts'
import { interrupted, interruptible } from './drive.ts'

/** What all searches of one command have in common: when they end, and who hears how far they are. */
export interface Watch {
  /** Why nothing goes on any more; false while it may. */
  readonly over: () => false | string
  /** Writes what is being done now to stderr, if it is time to. */
  readonly tell: (doing: () => string) => void
  readonly release: () => void
}

/** Seconds. */
export interface Clock {
  /** Since some moment. */
  readonly now: () => number
  /** That the process has worked since it began. */
  readonly worked: () => number
}

const clock: Clock = {
  now: () => Date.now() / 1000,
  worked: () => {
    const { user, system } = process.cpuUsage()
    return (user + system) / 1e6
  },
}

/** Of the processor, where no other limit of time is given. */
const defaultCpuSeconds = 60

/** A line is written anew on a terminal, and is one more line elsewhere, where only who waits long wants to know. */
const [terminalPause, logPause] = [0.5, 10]

/** From now on Ctrl-C, or the time, ends everything that is watched. */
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
      // A search asks this also where it has nothing new to tell for long.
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
