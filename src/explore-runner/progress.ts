import type { Growth } from '../explore/results/growth.ts'
import type { Progress } from '../explore/results/report.ts'
import { count, growthText } from '../report/check-text.ts'

/** Delays in milliseconds. A terminal's line is overwritten; a log gets new lines at doubling intervals. */
const terminal = { first: 2000, pause: 500 }
const log = { first: 5000, longest: 60_000 }
/** Measuring growth is slow for large states, so the search runs this many times as long before the next measurement. */
const searchShare = 50

/** Returns a function that prints a search's phase, progress and the variables with a new maximum, and the memory of the process, after a few seconds. */
export function progressLine(
  model: string,
  /** The number of states that come from a checkpoint. */
  resumed: number,
  stderr: Pick<NodeJS.WriteStream, 'isTTY' | 'write' | 'columns'> = process.stderr,
  clock: () => number = Date.now,
  resident: () => number = process.memoryUsage.rss,
): (now: Progress) => void {
  const begun = clock()
  let due = stderr.isTTY ? terminal.first : log.first
  let grown: readonly Growth[] = []
  let growthDue = 0
  const reached = new Map<string, number>()
  return now => {
    const spent = clock() - begun
    if (spent < due) return
    due = spent + (stderr.isTTY ? terminal.pause : Math.min(spent, log.longest))
    if (spent >= growthDue && !now.phase) {
      const all = now.growing?.() ?? []
      grown = all.filter(one => Math.abs(one.reached) > (reached.get(one.what) ?? 0))
      for (const one of grown) reached.set(one.what, Math.abs(one.reached))
      growthDue = spent + searchShare * (clock() - begun - spent)
    }
    const { phase } = now
    const done = phase?.states === undefined ? '' : `${count(phase.states)} of `
    const doing = phase
      ? [phase.name, `${done}${count(now.distinct)} states`]
      : [
          `depth ${now.depth}, ${count(now.distinct)} distinct`,
          ...grown.slice(0, stderr.isTTY ? 1 : 2).map(one => `new maximum: ${growthText(one)}`),
          `${count(Math.round(((now.distinct - resumed) / spent) * 1000))} distinct/s`,
          `frontier ${count(now.frontier)}`,
        ]
    const text = `${model}: ${doing.join(', ')}, ${Math.round(resident() / 2 ** 20)} MB`
    // A line that wraps cannot be overwritten.
    if (stderr.isTTY) stderr.write(`\r\x1b[K${text.slice(0, (stderr.columns || 100) - 1)}`)
    else stderr.write(`${count(Math.round(spent / 1000))} s: ${text}\n`)
  }
}
