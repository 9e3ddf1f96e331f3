import type { Status } from '../runtime/control/event-log.ts'
import type { LinkStatus } from '../runtime/ring/udp.ts'
import type { MemberStatus } from '../runtime/tickets/member.ts'
import { listText } from '../runtime/tickets/members/status.ts'
import type { TicketStatus } from '../runtime/tickets/status.ts'
import { type TracesStatus, verdictText } from '../trace/rechecks.ts'
import { viewRows } from './views-text.ts'

/** The fields that a daemon reports only while its controller or its disk holds it up. */
interface Trouble {
  /** In milliseconds. */
  readonly controllerLag?: number
  readonly diskFailure?: string
}

export function printStatus(status: (Status | MemberStatus) & Trouble): string {
  const counted = 'satellite' in status ? 'connections' : 'datagrams'
  const rows = [
    ...('tickets' in status ? memberRows(status) : status.satellite ? ownSatelliteRows(status) : nodeRows(status)),
    ...troubleRows(status),
    ...(status.traces ? traceRows(status.traces) : []),
    ...Object.entries(status.counters).map(([reason, count]) => [`${counted}: ${reason}`, count] as const),
  ]
  const width = Math.max(...rows.map(([name]) => name.length))
  return rows.map(([name, value]) => `${name.padEnd(width)}  ${value}\n`).join('')
}

function troubleRows({ controllerLag, diskFailure }: Trouble): (readonly [string, string])[] {
  const seconds = ((controllerLag ?? 0) / 1000).toFixed(1)
  const lagging = `LAGGING by ${seconds} s behind a plan, so the quorum and the resources shown may be outdated`
  return [
    ...(controllerLag === undefined ? [] : [['controller', lagging] as const]),
    ...(diskFailure === undefined ? [] : [['disk', `FAILING: ${diskFailure}`] as const]),
  ]
}

function traceRows({ recordings, gap }: TracesStatus): (readonly [string, string])[] {
  return [
    ...recordings.map(one => [one.name === 'node' ? 'trace' : `trace of ${one.name}`, verdictText(one)] as const),
    ...(gap === undefined ? [] : [['recording', `SUSPENDED, because ${gap}`] as const]),
  ]
}

function ticketMemberRows({ ticket, members }: TicketStatus): (readonly [string, string])[] {
  if (!members) return []
  const lines = [
    `${listText(members)} (${members.agreed ? 'agreed' : 'from booth.conf'})`,
    ...(members.pending === null ? [] : [`those of booth.conf are NOT IN FORCE yet: ${members.pending}`]),
    ...(members.warnings ?? []).map(one => `WARNING: ${one}`),
    ...members.differences.map(one => `WARNING: ${one.text}`),
    ...members.unchecked.map(one => `${one} runs boothd, so its settings are not compared`),
  ]
  return lines.map(line => [`members of ${ticket}`, line])
}

function memberRows({
  address,
  uptime,
  tickets,
  tls = [],
  replication = [],
  needsRestart = [],
}: MemberStatus): (readonly [string, string])[] {
  return [
    ['booth member', `${address} (up ${(uptime / 1000).toFixed(1)} s)`],
    ...tickets.map(
      one => [`ticket ${one.ticket}`, `${one.granted ? '' : 'not '}granted here; owner ${printOwner(one)}`] as const,
    ),
    ...tickets.flatMap(ticketMemberRows),
    ...tickets.flatMap(({ ticket, stopTime }) =>
      stopTime ? [[`stop of ${ticket}`, `this site needs at most ${stopTime / 1000} s`] as const] : [],
    ),
    ...needsRestart.map(setting => ['needs a restart', setting] as const),
    ...tls.map(one => [`member ${one.address}`, one.connected ? 'connected' : 'NOT CONNECTED: see the log'] as const),
    ...replication.map(line => ['replication', line] as const),
  ]
}

export function printOwner(status: TicketStatus): string {
  const {
    leader,
    term,
    releasing,
    manual,
    revoked,
    otherOwners = [],
    bid,
    obstacle,
    awaitedSites = [],
    nodeDown,
  } = status
  return [
    `${leader ?? 'nobody'}, term ${term}`,
    manual && ', manual',
    revoked && ', revoked',
    status.heldBy && ', held: it does not fail over (muster ticket confirm, if that site is off)',
    status.lacksHold && '; WARNING: a resource is unmanaged, and no majority has stored the hold',
    releasing && ', waiting for its resources to stop',
    otherOwners.length > 0 && `; ALSO GRANTED TO ${otherOwners.join(' and ')}`,
    bid && bid.value > 0 && `; this site bids ${bid.value}${bid.failback ? ' with fail-back' : ''}`,
    awaitedSites.length > 0 && `; not granted yet: waiting for ${awaitedSites.join(' and ')}, which may still own it`,
    (nodeDown ?? obstacle) && `; ${nodeDown ?? obstacle}`,
    ...(status.members?.differences ?? []).map(one => `; ${one.member} differs in ${one.setting}`),
    status.members?.silent?.length && `; no answer from ${status.members.silent.join(' and ')}`,
    status.members?.majority === false && ', so there is no majority: see muster status',
    status.members?.pending && '; a change of members is pending',
  ]
    .filter(Boolean)
    .join('')
}

function printProcess({ node, uptime, incarnation }: Status): string {
  return `${node} (up ${(uptime / 1000).toFixed(1)} s, process start ${incarnation + 1})`
}

function ownSatelliteRows(status: Status): (readonly [string, string])[] {
  const { parent, ring, members = [], quorate } = status
  const ringName = parent === undefined ? 'last ring' : 'ring'
  return [
    ['satellite', printProcess(status)],
    ['parent', parent === undefined ? 'none' : `node ${parent}`],
    ...(ring === undefined ? [] : [[ringName, ring] as const, ['members', members.join(' ')] as const]),
    ['quorate', quorate ? 'yes' : 'no'],
  ]
}

function nodeRows(status: Status): (readonly [string, string | number])[] {
  const next = status.synchronising
  const yes = (value: boolean | undefined) => (value === undefined ? 'unknown' : value ? 'yes' : 'no')
  return [
    ['node', printProcess(status)],
    ['phase', status.phase ?? 'unknown'],
    ['ring', status.ring ?? 'none'],
    ['members', status.members?.join(' ') ?? 'none'],
    ['quorate', yes(status.quorate)],
    ...(next ? [['synchronising', `ring ${next.ring} with ${next.members.join(' ')}`] as const] : []),
    ...(status.problems ?? []).map(one => ['PROBLEM', one.text] as const),
    ['expected votes', status.expectedVotes ?? 'unknown'],
    ['total votes', status.totalVotes ?? 'unknown'],
    ['quorum', status.quorum ?? 'unknown'],
    ...(status.links ?? []).map(linkRow),
    ...(status.viewGroups ?? []).flatMap(viewRows),
    ...(status.satellites ? satelliteRows(status.satellites) : []),
  ]
}

function linkRow({ node, link, address, up, mtu }: LinkStatus): readonly [string, string] {
  const state = up ? `up, MTU ${mtu}` : 'down'
  return [`link ${link} to node ${node}`, `${state} (${address})`]
}

function satelliteRows(satellites: NonNullable<Status['satellites']>): (readonly [string, string])[] {
  const byParent = new Map<number | null, string[]>()
  for (const [id, parent] of Object.entries(satellites)) byParent.set(parent, [...(byParent.get(parent) ?? []), id])
  return [...byParent].map(([parent, ids]) => [
    parent === null ? 'satellites without a parent' : `satellites of node ${parent}`,
    ids.join(' '),
  ])
}
