import { distinctBy, groupedBy } from '../grouped.ts'
import { hasKind, type ProblemKind } from '../status/trouble.ts'
import { clockFor, offsetsOf } from './clock.ts'
import { completed } from './complete.ts'
import { type Fact, type FactKind, isMarker, minute, second, unnamedHost } from './fact.ts'
import { named } from './names.ts'
import { withDoubleStarts } from './placements.ts'
import { allVotes } from './present.ts'
import { withoutEndedWaits } from './quorum.ts'
import { isOldRecord } from './records.ts'
import { withoutNamesakes } from './writers.ts'

/** The facts of all inputs in one order, with one name for each node and one clock. */
export interface Timeline {
  readonly facts: readonly Fact[]
  /** The names of the nodes whose id is known. */
  readonly ids: ReadonlyMap<number, string>
  /** The milliseconds by which the clocks of these hosts were ahead. */
  readonly offsets: ReadonlyMap<string, number>
}

/** Merges the facts of logs. `present` has those of statuses and configurations, which are placed after all others. */
export function timelineOf(logged: readonly Fact[], present: readonly Fact[]): Timeline {
  const clock = clockFor(logged.map(({ told }) => told))
  const { facts, ids } = named([...present, ...withoutNamesakes(logged)].map(one => ({ ...one, at: clock(one.at) })))
  const offsets = offsetsOf(facts)
  for (const fact of facts) fact.at -= offsets.get(fact.host) ?? 0
  const past = withoutEndedWaits(completed(inOrder(withoutCopies(facts.slice(present.length))), ids))
  const end = (past.at(-1)?.at ?? 0) + 1
  const shown = stillValid(withUnnamedMembers(facts.slice(0, present.length), past), past)
    .map(doubtedBy(past))
    .flatMap(one => onEachHost(one, past))
  const given = [...past, ...shown.map(one => ({ ...one, at: end }))]
  const devices = new Set(given.map(fenceDeviceIn))
  for (const fact of given) if (fact.resource && devices.has(fact.resource)) fact.isDevice = true
  const all = withDoubleStarts(given)
  for (const [order, fact] of all.entries()) fact.order = order
  return { facts: all, ids, offsets }
}

function fenceDeviceIn({ kind, name, resource, device }: Fact): string | undefined {
  if (kind === 'agent-type') return name?.startsWith('stonith') ? resource : undefined
  return kind === 'fence-requested' || kind === 'device-failed' ? (device ?? name) : undefined
}

/**
 * A status with all votes has every node of its cluster, even if it lists their addresses. This adds its quorum for the hosts whose
 * cluster daemons have logged, unless they are more than the members without a name.
 */
function withUnnamedMembers(present: readonly Fact[], past: readonly Fact[]): readonly Fact[] {
  const members = present.filter(({ kind, reason }) => kind === 'quorum-gained' && reason === allVotes)
  const unnamed = members.filter(({ node }) => /^node \d+$/.test(node))
  const hosts = new Set(
    past.filter(({ program }) => /^(?:corosync$|pmxcfs|pacemaker)/.test(program)).map(one => one.host),
  )
  const others = [...hosts.difference(new Set([unnamedHost, ...members.map(({ node }) => node)]))]
  const [first] = unnamed
  return first && others.length <= unnamed.length ? [...present, ...others.map(node => ({ ...first, node }))] : present
}

/** A replica that a status shows as connected is so on every host. Returns that fact for each host whose log has trouble with one of its `hosts`. */
function onEachHost(shown: Fact, past: readonly Fact[]): Fact | Fact[] {
  if (shown.kind !== 'peer-connected') return shown
  const isOfReplica = ({ kind, name, value, host }: Fact) =>
    // A third node does not show the connection between two others.
    (!shown.by || [host, value].includes(shown.by) || !shown.hosts?.includes(host)) &&
    (!value || (shown.hosts?.includes(value) ?? true)) &&
    /^(?:peer-disconnected|split-brain|replica-unusable)$/.test(kind) &&
    name?.replace(/\/\d+$/, '') === shown.name
  const troubles = distinctBy(past.filter(isOfReplica), ({ host, name, lasting }) => `${host} ${name} ${lasting}`)
  return troubles.map(({ host, node, name = '', lasting }) => ({ ...shown, host, node, name, lasting }))
}

/** The problems of a status that logs can show as ended, each with the kinds of facts that begin and end it. */
const reversible: readonly (readonly [problems: readonly ProblemKind[], bad: FactKind, good: FactKind])[] = [
  [['drbd-blocked'], 'replica-unusable', 'replica-quorate'],
  [['drbd-standalone', 'drbd-disconnected'], 'peer-disconnected', 'peer-connected'],
  [['link-down'], 'link-down', 'link-up'],
  [['inquorate'], 'quorum-lost', 'quorum-gained'],
  [['votes-missing', 'lost'], 'node-lost', 'node-joined'],
]

/** A status without a time may be from the middle of an incident. Its problem may be over if the logs end with the recovery from one. */
function doubtedBy(past: readonly Fact[]): (shown: Fact) => Fact {
  const ended = reversible.flatMap(([problems, bad, good]) => {
    const relevant = past.filter(({ kind }) => kind === bad || kind === good)
    const partOf = ({ name, value }: Fact) =>
      bad === 'link-down' ? name : bad === 'peer-disconnected' ? value : undefined
    const histories = [...groupedBy(relevant, one => `${one.node} ${partOf(one)}`).values()]
    const cured = histories.filter(facts => facts.at(-1)?.kind === good && facts.some(({ kind }) => kind === bad))
    return cured.flatMap(([first]) => (first ? { problems, part: partOf(first) } : []))
  })
  return shown => {
    const { kind, at, topic, problem } = shown
    // The status must name the link or the peer that has recovered.
    const isMeant = ({ problems, part }: (typeof ended)[number]) =>
      hasKind(problem, ...problems) && (!part || problem?.names?.includes(part))
    const isEnded = kind === 'reported' && Number.isNaN(at) && ended.some(isMeant)
    return isEnded || topic === 'contradicted' ? { ...shown, mayBeOver: true } : shown
  }
}

const changing =
  /^(?:operation-\w+|planned|node-(?:lost|shutdown)|fenced|fence-wanted|boot|daemon-died|cannot-form|quorum-lost|inquorate)$/
/** Syslog has no year, so a status that seems older than this may be of the next one. */
const halfYear = 183 * 24 * 60 * minute

/** Drops what a status says of a resource or node that changed after the status was taken, and marks its problems as outdated. */
function stillValid(present: readonly Fact[], past: readonly Fact[]): Fact[] {
  const subject = ({ resource, node }: Fact) => (resource === undefined ? `node ${node}` : `resource ${resource}`)
  const isNewRecord = (one: Fact) => one.kind === 'failure-on-record' && one.when !== undefined && !isOldRecord(one)
  const changes = past.filter(one => (changing.test(one.kind) || isNewRecord(one)) && one.told.at !== undefined)
  // A lack of quorum ends no problem.
  const last = changes.findLast(({ kind }) => kind !== 'quorum-lost' && kind !== 'inquorate')
  const latest = new Map(changes.map(one => [subject(one), one]))
  return present.flatMap(one => {
    if (isMarker(one)) return one
    const change = one.kind === 'reported' ? last : latest.get(subject(one))
    const age = (change?.at ?? Number.NaN) - one.at
    if (!(age >= second && age < halfYear)) return one
    return one.kind === 'reported' ? { ...one, outdated: true } : []
  })
}

/**
 * Removes the copies of a line in other files and in overlapping excerpts, and retains the most detailed one. A resource can fail,
 * restart and fail again within a second, so equal results in one file are all retained unless they are adjacent. So are equal
 * lines without a time of day, such as those of `dmesg`.
 */
function withoutCopies(facts: readonly Fact[]): Fact[] {
  const counts = new Map<string, number>()
  let previous = ''
  const copies = groupedBy(facts, ({ told, at, order, tail, repeats, ring, value, ...details }) => {
    const key = JSON.stringify([
      Math.floor(at / second),
      details,
      ring?.id ?? ring,
      /^node-[jl]/.test(details.kind) || value,
    ])
    const source = `${key} ${told.file}`
    const mayRecur = details.kind.startsWith('operation-') || told.at === undefined
    if (source !== previous && mayRecur) counts.set(source, (counts.get(source) ?? 0) + 1)
    previous = source
    return `${key} ${counts.get(source)}`
  })
  const detail = ({ ring = {}, at }: Fact) => 2 * Object.keys(ring).length + Number(at % second !== 0)
  const best = new Set([...copies.values()].map(same => same.reduce((a, b) => (detail(b) > detail(a) ? b : a))))
  return facts.filter(one => best.has(one))
}

/** Sorts by time. Syslog has whole seconds, so within one the host of a failure comes first, and then the host that decides. */
function inOrder(facts: readonly Fact[]): Fact[] {
  const turns = new Map<string, number>()
  for (const { kind, node, host, at } of facts) {
    const turn = /^operation-(?:failed|timeout)$/.test(kind) && node === host ? -2 : kind === 'planned' ? -1 : 0
    if (turn < (turns.get(`${host} ${at}`) ?? 0)) turns.set(`${host} ${at}`, turn)
  }
  const turnOf = ({ host, at }: Fact) => turns.get(`${host} ${at}`) ?? 0
  return facts.toSorted((a, b) => a.at - b.at || turnOf(a) - turnOf(b))
}
