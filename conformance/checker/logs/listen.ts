import type { Named, NodeId } from '../../../src/core/machine.ts'
import { rec } from '../../../src/core/value.ts'
import type { LogLine } from '../../../src/formats/corosync-log.ts'
import { maxNodes } from '../../../src/formats/nodelist-options.ts'
import { longestLine } from '../../../src/formats/text-lines.ts'
import type { LoggedLine } from '../../../src/logs/lines.ts'
import { olderWords } from './older-words.ts'
import { type ListName, listNames, listSignal, nodesOf, type Word, words } from './vocabulary.ts'

/** A log line, translated into a signal for the monitor. */
export interface HeardLine {
  readonly signal: Named
  readonly line: number
  readonly column: number
  readonly said: string
}

/** A parse error in a log, with its position. */
export interface LogFault {
  readonly error: string
  readonly line: number
  readonly column: number
}

/** Counters for one log, which are updated as its lines are read. */
export interface LogTally {
  lines: number
  /** The number of corosync lines, whether they are recognised or not. */
  ofCorosync: number
  /** The number of positions at which lines are missing. */
  gaps: number
  /** The last line has no newline, so it may be truncated. */
  open: boolean
}

const list = /^(Sync members|Sync joined|Sync left|Members)\[(\d{1,9})\]:((?: \d+)*)(\\?)\s*$/
/** Matches a membership message that a terminal has truncated. */
const endless = /was formed\.(?: M(?!embers$)\w*| Members [jl]\w*)?$/
const bySubsystem: ReadonlyMap<string, readonly Word[]> = new Map(
  words.map(({ subsystem }) => [subsystem, [...words, ...olderWords].filter(one => one.subsystem === subsystem)]),
)

/**
 * Translates the lines of one log into the signals of `spec/totem/properties/logs.mu`. Other messages are skipped. A line is an
 * error if it begins like a known message but does not match it, or if it comes from another host.
 */
export function listener(): {
  readonly hear: (line: LoggedLine) => HeardLine | LogFault | undefined
  readonly tally: LogTally
} {
  const tally: LogTally = { lines: 0, ofCorosync: 0, gaps: 0, open: false }
  let host: string | undefined
  /** A node list that continues in the next line. */
  let open: { readonly name: string; readonly total: number; readonly ids: NodeId[] } | undefined

  function missing(number: number): HeardLine {
    tally.gaps++
    open = undefined
    return { signal: rec({ kind: 'LogGap' }) as Named, line: number, column: 1, said: 'lines are missing' }
  }

  function hear(line: LoggedLine): HeardLine | LogFault | undefined {
    tally.lines += line.times ?? 1
    const one = listen(line)
    // An unterminated line is not counted as such if it could be parsed completely.
    tally.open ||= line.open && (one === undefined || ('signal' in one && one.signal.kind === 'LogGap'))
    return one
  }

  function listen({ number, found, gap, short, cut, open: unfinished }: LoggedLine): HeardLine | LogFault | undefined {
    if (gap) return missing(number)
    if (!found) return undefined
    tally.ofCorosync++
    const fault = (error: string): LogFault => ({ error, line: number, column: found.column })
    if (found.host !== undefined) {
      if (host !== undefined && host !== found.host)
        return {
          error: `a line from ${found.host} in the log of ${host}: use one file per host`,
          line: number,
          column: 1,
        }
      host = found.host
    }
    const heard = (signal: Named): HeardLine => ({ signal, line: number, column: found.column, said: found.said })
    if (cut && found.said.length > 0 && knows(found)) return fault(`it is longer than ${longestLine} bytes`)
    if (found.subsystem === 'QUORUM' && listNames.some(name => found.said.startsWith(`${name}[`))) {
      const made = takeList(found.said)
      if (made === 'cut off' || (typeof made === 'string' && short)) return missing(number)
      return typeof made === 'string' ? fault(made) : made && heard(made)
    }
    const made = readWord(found, short, heard, fault)
    return made && 'error' in made && (short || unfinished || endless.test(found.said)) ? missing(number) : made
  }

  /** Returns the signal of a complete list, an error message, or `undefined` if the list continues. */
  function takeList(said: string): Named | string | undefined {
    const parts = list.exec(said)
    const ids = nodesOf(parts?.[3])
    // The line was truncated within an id, which now looks like a duplicate.
    if (parts && !ids && nodesOf(parts[3]?.replace(/ \d+$/, ''))) return 'cut off'
    if (!parts || !ids) return 'expected a list as in "Members[2]: 1 3"'
    const [name, total] = [parts[1] as ListName, Number(parts[2])]
    if (total > maxNodes) return `corosync supports at most ${maxNodes} nodes`
    const before = open && open.name === name && open.total === total ? open.ids : []
    open = undefined
    // The list holds the ids that were read, whatever count the line announces.
    const all = [...before, ...ids]
    if (parts[4] === '\\' && all.length < total) {
      open = { name, total, ids: all }
      return undefined
    }
    if (all.length < total && new Set(all).size === all.length) return 'cut off'
    if (all.length !== total || new Set(all).size !== total)
      return `it announces ${total} nodes and lists ${all.length}`
    return listSignal(name, all)
  }
  return { hear, tally }
}

function knows({ subsystem, said }: LogLine): boolean {
  return (bySubsystem.get(subsystem) ?? []).some(({ begins }) => said.startsWith(begins))
}

function readWord(
  { subsystem, said }: LogLine,
  short: boolean,
  heard: (signal: Named) => HeardLine,
  fault: (error: string) => LogFault,
): HeardLine | LogFault | undefined {
  let expected: string | undefined
  for (const { begins, form, pattern, says } of bySubsystem.get(subsystem) ?? []) {
    if (!said.startsWith(begins)) continue
    const parts = pattern.exec(said)
    const signal = parts ? says(parts.slice(1), short) : undefined
    if (signal) return heard(signal)
    if (signal === null) return undefined
    expected ??= form
  }
  return expected === undefined ? undefined : fault(`expected "${expected}"`)
}
