import type { Growth } from '../explore/results/growth.ts'
import type { Progress } from '../explore/results/report.ts'
import { count, growthText } from '../report/check-text.ts'

/** Delays in milliseconds. A terminal's line is overwritten; a log gets new lines at doubling intervals. */
const terminal = { first: 2000, pause: 500 }
const log = { first: 5000, longest: 60_000 }
/** Measuring growth is slow for large states, so the search runs this many times as long before the next measurement. */
const searchShare = 50

/** Returns a function that prints a search's progress and growing variables to stderr, once it has run for a few seconds. */
export function progressLine(
  model: string,
  stderr: Pick<NodeJS.WriteStream, 'isTTY' | 'write' | 'columns'> = process.stderr,
  clock: () => number = Date.now,
): (now: Progress) => void {
  const begun = clock()
  let due = stderr.isTTY ? terminal.first : log.first
  let grown: readonly Growth[] = []
  let growthDue = 0
  return now => {
    const spent = clock() - begun
    if (spent < due) return
    due = spent + (stderr.isTTY ? terminal.pause : Math.min(spent, log.longest))
    if (spent >= growthDue) {
      grown = now.growing?.() ?? []
      growthDue = spent + searchShare * (clock() - begun - spent)
    }
    const text = [
      `${model}: depth ${now.depth}, ${count(now.distinct)} distinct`,
      ...grown.slice(0, stderr.isTTY ? 1 : 2).map(one => `growing: ${growthText(one)}`),
      `${count(Math.round((now.generated / spent) * 1000))}/s`,
      `frontier ${count(now.frontier)}, ${Math.round(now.bytes / 2 ** 20)} MB`,
    ].join(', ')
    // A line that wraps cannot be overwritten.
    if (stderr.isTTY) stderr.write(`\r\x1b[K${text.slice(0, (stderr.columns || 100) - 1)}`)
    else stderr.write(`${count(Math.round(spent / 1000))} s: ${text}\n`)
  }
}
