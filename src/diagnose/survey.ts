import type { NodeId } from '../core/machine.ts'
import type { LogLine } from '../formats/corosync-log.ts'
import { messageOf } from '../formats/corosync-messages.ts'
import { millisecondsOf, timeIn } from '../formats/log-times.ts'
import { longestLine } from '../formats/text-lines.ts'
import { isMarker } from './facts/fact.ts'
import { factReader } from './facts/read.ts'
import type { FileFacts } from './facts/store.ts'
import { type LoggedLine, type LogText, linesOf } from './lines.ts'
import { reversed } from './reversed.ts'
import { candidatesOf, whoWrites, writerOf } from './who.ts'

/** The lines of one host in a file, and how they are to be read. */
export interface HostLog {
  readonly text: LogText
  /** The host name in the lines, or `undefined` if they have none. */
  readonly host: string | undefined
  /** The file has lines of other hosts, too. */
  readonly shared: boolean
  /** Empty lines, which name no host, are attributed to this log. */
  readonly hasRest: boolean
  /** Every line occurs twice, because corosync wrote to syslog and to stderr and the journal has both. Only one copy is read. */
  readonly twice: boolean
  readonly newestFirst: boolean
  /** The node that wrote the log, if the lines identify it. Otherwise `maybe` has the candidates. */
  readonly node: NodeId | undefined
  readonly maybe: ReadonlySet<NodeId> | undefined
  readonly others: ReadonlySet<NodeId>
  /** The line from which `node` holds, if corosync ran under another id or with other stored state before. */
  readonly since: number | undefined
  /** The log has `MAIN` messages, so it would show a process start. */
  readonly tellsStarts: boolean
  /** The file has no line of corosync. */
  readonly ringless: boolean
  /** The facts of the whole file, from all hosts. */
  readonly facts: FileFacts
  /** The times of corosync's first and last line, as `secondOf` returns them, or NaN without timestamps. */
  readonly from: number
  readonly until: number
}

/** The number of lines per host that are sampled to detect reversed order and duplicated lines. */
const sample = 2_000
const mostHosts = 384

interface Looked {
  readonly host: string | undefined
  readonly who: ReturnType<typeof whoWrites>
  readonly plain: Set<string>
  readonly caught: Set<string>
  lines: number
  at: number | undefined
  rises: number
  falls: number
  tellsStarts: boolean
  first?: string
  last?: string
}

/**
 * Reads the facts of a file, and finds its hosts and their log formats. `note` receives a message for each part that was not read.
 * A file without any event is added to `idle`, since it still shows until when its host ran.
 */
export async function survey(text: LogText, note?: (text: string) => void, idle?: FileFacts[]): Promise<HostLog[]> {
  const hosts = new Map<string | undefined, Looked>()
  const unread: string[] = []
  let [cut, reached] = [0, 0]
  const reader = factReader(text.file)
  try {
    for await (const lines of linesOf(text))
      for (const line of lines) {
        if (line.found) look(line, line.found, hosts)
        reader.hear(line)
        if (line.cut) cut++
        reached = line.number
      }
  } catch (error) {
    unread.push(`it cannot be read beyond line ${reached}: ${(error as Error).message}`)
  }
  const forwards = reader.all()
  const facts = forwards.newestFirst ? await factsFromEnd(text, unread).then(all => all ?? forwards) : forwards
  if (cut > 0) unread.push(`only the first ${longestLine} bytes of a line are read; lines that are longer: ${cut}`)
  for (const one of unread) note?.(`${text.file}: ${one}`)
  // The file is shared if it has several hosts, or lines both with and without a host.
  const named = [...hosts.keys()].filter(host => host !== undefined)
  const ringless = hosts.size === 0
  const all = ringless && !facts.facts.every(isMarker) ? [first(undefined)] : [...hosts.values()]
  if (all.length === 0) idle?.push(facts)
  return all.map((one, i) => ({
    text,
    hasRest: i === 0,
    host: one.host,
    shared: named.length > 1 || (named.length === 1 && hosts.has(undefined)),
    twice: [...one.caught].some(said => one.plain.has(said)),
    newestFirst: one.falls > one.rises,
    node: writerOf(one.who.identity()),
    maybe: candidatesOf(one.who.identity()),
    others: one.who.identity().peers,
    since: one.falls > one.rises ? undefined : one.who.identity().since,
    tellsStarts: one.tellsStarts,
    ringless,
    facts,
    from: Math.min(...ends(one)),
    until: Math.max(...ends(one)),
  }))
}

/** Reads a file again, from its last line to its first. A failure is added to `unread`. */
async function factsFromEnd(text: LogText, unread: string[]): Promise<FileFacts | undefined> {
  const reader = factReader(text.file)
  try {
    for await (const lines of reversed(linesOf(text))) for (const line of lines) reader.hear(line)
    return reader.all()
  } catch (error) {
    unread.push((error as Error).message)
    return undefined
  }
}

function ends(one: Looked): number[] {
  return [one.first, one.last].map(text => secondOf(text ?? '') ?? Number.NaN)
}

/** The time of a line in seconds, ignoring the year and the fraction, which only some log formats have. */
export function secondOf(text: string): number | undefined {
  const time = timeIn(text)
  if (time === last.time) return last.second
  const at = time === undefined ? undefined : millisecondsOf(time)
  last = { time, second: at === undefined ? undefined : Math.floor(new Date(at).setUTCFullYear(2024) / 1000) }
  return last.second
}

/** Caches the last result, since many consecutive lines of a burst have the same time. */
let last: { readonly time?: string | undefined; readonly second?: number | undefined } = {}

function look(line: LoggedLine, found: LogLine, hosts: Map<string | undefined, Looked>): void {
  if (hosts.size >= mostHosts && !hosts.has(found.host)) return
  const known = hosts.get(found.host) ?? first(found.host)
  hosts.set(found.host, known)
  const message = messageOf(found)
  if (message) known.who.hear(message, line.number)
  known.lines++
  known.first ??= line.text
  known.last = line.text
  known.tellsStarts ||= found.subsystem === 'MAIN'
  if (known.lines > sample) return
  const form = found.caught ? known.caught : known.plain
  form.add(found.said.trimEnd().slice(0, 120))
  const time = timeIn(line.text)
  const at = time === undefined ? undefined : millisecondsOf(time)
  if (at === undefined) return
  if (known.at !== undefined && at > known.at) known.rises++
  if (known.at !== undefined && at < known.at) known.falls++
  known.at = at
}

function first(host: string | undefined): Looked {
  return {
    host,
    who: whoWrites(),
    plain: new Set(),
    caught: new Set(),
    lines: 0,
    at: undefined,
    rises: 0,
    falls: 0,
    tellsStarts: false,
  }
}

/** Yields the lines of this host and the gaps between them, oldest first and without duplicates. */
export function linesIn(log: HostLog): AsyncGenerator<LoggedLine[]> {
  const wanted = (line: LoggedLine) => {
    const { found } = line
    if (line.text === '') return log.hasRest
    if (!found) return line.gap || !log.shared || log.host === undefined || line.text.slice(0, 120).includes(log.host)
    if (log.shared && found.host !== log.host) return false
    if (line.number < (log.since ?? 0)) return false
    return !(log.twice && found.caught)
  }
  async function* own(): AsyncGenerator<LoggedLine[]> {
    for await (const lines of log.text.lines?.() ?? linesOf(log.text)) yield lines.filter(wanted)
  }
  return log.newestFirst ? reversed(own()) : own()
}
