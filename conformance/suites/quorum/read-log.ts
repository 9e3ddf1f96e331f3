import type { NodeId } from '../../../src/core/machine.ts'
import { logLine } from '../../../src/formats/corosync-log.ts'
import { idsIn, type Message, messageOf } from '../../../src/formats/corosync-messages.ts'

/** A votequorum event in one node's debug log. `at` is in milliseconds since 1970; the log is read as UTC. */
export type LogEntry = { readonly at: number } & (
  | { readonly kind: 'start' }
  /** A ring is installed. */
  | { readonly kind: 'ring'; readonly members: readonly NodeId[] }
  /** Votequorum's turn in the synchronisation of `ring` (in corosync's notation) begins; `activate` ends it. */
  | { readonly kind: 'turn'; readonly ring: string }
  | { readonly kind: 'activate' }
  /** A nodeinfo message; `about` 0 is the sender's quorum device. */
  | { readonly kind: 'heard'; readonly from: NodeId; readonly about: number; readonly info: LoggedInfo }
  /** A node changed votes or expected votes; the log does not give the numbers. */
  | { readonly kind: 'changed'; readonly from: NodeId }
  /** The daemon begins to shut down. */
  | { readonly kind: 'shut down' }
  /** Votequorum notifies its clients of the quorum state. */
  | { readonly kind: 'told'; readonly quorate: boolean }
  /** The node table at a vote count: the membership, votes and expected votes of each node. */
  | { readonly kind: 'counted'; readonly nodes: ReadonlyMap<NodeId, string> }
)
export interface LoggedInfo {
  readonly votes: number
  readonly expected: number
  readonly flags: number
}

const stamp = /^(\w{3}) +(\d+) (\d+):(\d+):(\d+)\.(\d{3}) /
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** Parses a log with `timestamp: hires`, whose timestamps have no year. All other lines are ignored. */
export function readLog(text: string, year: number): LogEntry[] {
  const entries: LogEntry[] = []
  let from = 0
  /** A reply to one client is logged like a notification to all, and has to be skipped. */
  let answering = false
  let notifying = false
  for (const line of text.split('\n')) {
    const at = timeOf(line, year)
    const found = logLine(line)
    if (at === undefined || !found) continue
    const { kind, values = [] } = messageOf(found) ?? {}
    const [first = 0, votes = 0, expected = 0, flags = 0] = values.map(Number)
    if (kind === 'initialStatus') answering = true
    else if (kind === 'notification') notifying = true
    else if (kind === 'nodelistCallback' && !answering) entries.push({ at, kind: 'turn', ring: values[0] ?? '' })
    else if (kind === 'quorumCallback') {
      if (notifying && !answering) entries.push({ at, kind: 'told', quorate: first === 1 })
      answering = false
      notifying = false
    } else if (kind === 'nodeinfoFrom') from = first
    else if (kind === 'nodeinfo')
      entries.push({ at, kind: 'heard', from, about: first, info: { votes, expected, flags } })
    else if (kind === 'nodeVotes') addToCount(entries.at(-1), values)
    else entries.push(...selfContained(at, kind, values))
  }
  return entries
}

function timeOf(line: string, year: number): number | undefined {
  const time = stamp.exec(line)
  if (!time) return undefined
  const [, month = '', ...rest] = time
  const [day, hour, minute, second, ms] = rest.map(Number)
  return Date.UTC(year, months.indexOf(month), day, hour, minute, second, ms)
}

/** Adds a row of the node table to the vote count that it follows. */
function addToCount(last: LogEntry | undefined, values: readonly (string | undefined)[]): void {
  if (last?.kind !== 'counted' || values.length === 0) return
  const [id = 0, state = 0, votes = 0, expected = 0] = values.map(Number)
  const nodes = last.nodes as Map<NodeId, string>
  nodes.set(id, shownNode(state === 1, votes, expected))
}

/** Returns the entry of a message whose meaning does not depend on earlier lines. */
function selfContained(
  at: number,
  kind: Message['kind'] | undefined,
  values: readonly (string | undefined)[],
): LogEntry[] {
  switch (kind) {
    case 'start':
    case 'exit':
      return [{ at, kind: 'start' }]
    case 'syncMembers':
      return [{ at, kind: 'ring', members: idsIn(values[1]) }]
    case 'votesCommitted':
      return [{ at, kind: 'activate' }]
    case 'reconfigure':
      return [{ at, kind: 'changed', from: Number(values[0] ?? 0) }]
    case 'signalled':
      return [{ at, kind: 'shut down' }]
    case 'totalVotes':
      return [{ at, kind: 'counted', nodes: new Map() }]
    default:
      return []
  }
}

/** Formats an entry of the node table for comparison. */
export function shownNode(member: boolean, votes: number, expected: number): string {
  return `${member ? 'member' : 'gone'} ${votes}/${expected}`
}
