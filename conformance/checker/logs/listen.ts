import type { Named, NodeId } from '../../../src/core/machine.ts'
import { setOf } from '../../../src/core/value.ts'
import type { LoggedLine } from '../../../src/diagnose/lines.ts'
import { type Message, messageOf } from '../../../src/formats/corosync-messages.ts'
import { maxNodes } from '../../../src/formats/nodelist-options.ts'
import { longestLine } from '../../../src/formats/text-lines.ts'
import { listSignals, named, nodesOf, signals } from './signals.ts'

/** A log line, translated into a signal for the monitor. */
export interface HeardLine {
  readonly signal: Named
  readonly line: number
  readonly column: number
  readonly said: string
  /** The whole line, with its time. */
  readonly text?: string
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

/** Matches a membership message that a terminal has truncated. */
const endless = /was formed\.(?: M(?!embers$)\w*| Members [jl]\w*)?$/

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
    return { signal: named('LogGap'), line: number, column: 1, said: 'lines are missing' }
  }

  function hear(line: LoggedLine): HeardLine | LogFault | undefined {
    tally.lines += line.times ?? 1
    const one = listen(line)
    // An unterminated line is not counted as such if it could be parsed completely.
    tally.open ||= line.open && (one === undefined || ('signal' in one && one.signal.kind === 'LogGap'))
    return one
  }

  function listen(line: LoggedLine): HeardLine | LogFault | undefined {
    const { number, text, found, gap, short, cut, open: unfinished } = line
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
    const heard = (signal: Named): HeardLine => ({ signal, line: number, column: found.column, said: found.said, text })
    const message = messageOf(found)
    const [list, translate] = message ? [listSignals[message.kind], signals[message.kind]] : []
    if (message && list !== undefined) {
      const made = takeList(list, message)
      if (made === 'cut off' || (typeof made === 'string' && short)) return missing(number)
      return typeof made === 'string' ? fault(made) : made && heard(made)
    }
    if (!message || !translate) return undefined
    if (cut) return fault(`it is longer than ${longestLine} bytes`)
    const signal = message.whole && message.values ? translate(message.values, short) : undefined
    if (signal !== undefined) return signal ? heard(signal) : undefined
    return short || unfinished || endless.test(found.said) ? missing(number) : fault(`expected "${message.form}"`)
  }

  /** Returns the signal of a complete list, an error message, or `undefined` if the list continues. */
  function takeList(name: string, { values, whole }: Message): Named | string | undefined {
    const [count, listed, continues] = (whole && values) || []
    const ids = nodesOf(listed)
    // The line was truncated within an id, which now looks like a duplicate.
    if (!ids && nodesOf(listed?.replace(/ \d+$/, ''))) return 'cut off'
    if (count === undefined || !ids) return 'expected a list as in "Members[2]: 1 3"'
    const total = Number(count)
    if (total > maxNodes) return `corosync supports at most ${maxNodes} nodes`
    const before = open && open.name === name && open.total === total ? open.ids : []
    open = undefined
    // The list holds the ids that were read, whatever count the line announces.
    const all = [...before, ...ids]
    if (continues && all.length < total) {
      open = { name, total, ids: all }
      return undefined
    }
    if (all.length < total && new Set(all).size === all.length) return 'cut off'
    if (all.length !== total || new Set(all).size !== total)
      return `it announces ${total} nodes and lists ${all.length}`
    return named(name, { members: setOf(all) })
  }
  return { hear, tally }
}
