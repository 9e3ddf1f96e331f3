import type { LoggedLine, LogText } from './lines.ts'
import { type HostLog, linesIn, secondOf } from './survey.ts'

/** At least this many recent lines are retained to detect duplicates. */
const mostSeen = 50_000

/** Removes the lines that overlapping excerpts of one node repeat. The results must be read once and in order. */
export function withoutOverlap(logs: readonly HostLog[]): Required<LogText>[] {
  const isNew = newLines()
  return inOrder(logs).map(log => ({
    ...log.text,
    async *lines() {
      let first = true
      for await (const lines of linesIn(log))
        yield lines.filter(line => {
          const fresh = isNew(line, first)
          first = line.gap || (first && !line.found)
          return fresh
        })
    },
  }))
}

/** Keeps the given order, except that a log is moved before one that it overlaps and that begins later. */
function inOrder(logs: readonly HostLog[]): HostLog[] {
  const ordered: HostLog[] = []
  for (const log of logs) {
    const { from, until } = log
    const later = ordered.findIndex(one => from < one.from && one.from <= until)
    ordered.splice(later < 0 ? ordered.length : later, 0, log)
  }
  return ordered
}

/** Detects duplicates. corosync may repeat a message within a second, so they begin only with an excerpt or where time goes back. */
function newLines(): (line: LoggedLine, beginsExcerpt: boolean) => boolean {
  let [seen, older] = [new Keys(), new Keys()]
  let latest = Number.NEGATIVE_INFINITY
  let repeating = false
  return ({ found, text }, beginsExcerpt) => {
    const second = found && secondOf(text)
    if (!found || second === undefined) return true
    const key = `${second} ${found.said.trimEnd().slice(0, 200)}`
    if (repeating || beginsExcerpt || second < latest)
      repeating = seen.has(key) || older.has(key) || (repeating && second < latest)
    if (repeating) return false
    latest = second
    if (seen.size >= mostSeen) [seen, older] = [new Keys(), seen]
    seen.add(key)
    return true
  }
}

/** A set that hashes its keys only at the next lookup, since a log without overlaps needs hardly any. */
class Keys {
  readonly #hashed = new Set<string>()
  readonly #waiting: string[] = []

  get size(): number {
    return this.#hashed.size + this.#waiting.length
  }

  add(key: string): void {
    this.#waiting.push(key)
  }

  has(key: string): boolean {
    for (const one of this.#waiting.splice(0)) this.#hashed.add(one)
    return this.#hashed.has(key)
  }
}
