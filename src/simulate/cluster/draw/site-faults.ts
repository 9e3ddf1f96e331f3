import type { Random } from '../../../core/random.ts'
import type { TicketConf } from '../../../formats/booth/tickets.ts'
import type { CibFacts } from '../cib.ts'
import { pauseModes } from '../hosts/pauses.ts'
import type { Fault } from '../schedule.ts'
import { arbitrator, namesIn, type Setup } from '../setup.ts'

// Scripted sequences of commands and faults for clusters with booth or satellites. Faults that are drawn one at a time hardly ever form
// these sequences. Such faults are added to the same schedule, so they may interrupt a sequence.

/** The node names of both sites. In most draws, `primary` is the site that is granted the ticket first. */
interface Sites {
  readonly primary: readonly string[]
  readonly backup: readonly string[]
}
interface TimedSites extends Sites {
  /** The owner's lease, and the wait that follows it. The backup tries to take over only if a fault lasts longer. */
  readonly takeover: number
  readonly lease: number
  /** The resources of the owner's site that do not depend on the ticket. */
  readonly independent: readonly string[]
}
type TimedSequence = (r: Random, at: number, sites: TimedSites) => Fault[]
type Sequence = (r: Random, at: number, sites: Sites) => Fault[]

/** Selects a site's first node, which stands for its booth member. */
const member = (names: readonly string[]): readonly string[] => names.slice(0, 1)
/** Draws the duration of a fault. A fault without `ms` lasts until the repair phase of the run. */
const lasting = (r: Random): Pick<Fault, 'ms'> => (r.chance(0.5) ? {} : { ms: r.between(20_000, 70_000) })

/** The operator enables maintenance, and shuts down the nodes and the booth member. */
const upgrade: Sequence = (r, at, { primary }) => {
  const ms = r.between(35_000, 70_000)
  const scope = r.pick([{ action: 'cluster' }, { action: 'node' }])
  return [
    { at, kind: 'maintenance', on: [r.pick(primary)], ms: ms + 15_000, ...scope },
    ...primary.map((name): Fault => ({ at: at + r.between(500, 2000), kind: 'sigterm', unit: 'node', on: [name], ms })),
    { at: at + r.between(1000, 8000), kind: 'sigterm', unit: 'booth', on: member(primary), ms },
  ]
}

/** A site loses power, and boots without some or all of its cluster nodes. */
const rebootWithoutNodes: Sequence = (r, at, { primary }) => {
  const down = r.chance(0.6) ? primary : primary.slice(r.between(0, 1))
  return [
    ...primary.map((name): Fault => ({ at, kind: 'power-off', on: [name], ms: r.between(100, 6000) })),
    ...(down.length > 0 ? [{ at: at + 1, kind: 'kill', unit: 'node', on: down, ...lasting(r) } as const] : []),
  ]
}

const shutdown: Sequence = (r, at, { primary }) => [{ at, kind: 'sigterm', unit: 'node', on: primary, ...lasting(r) }]

/** A booth member is down or partitioned while the ticket `shop` is revoked, granted or both. The new owner may then lose power. */
const missedCommands: Sequence = (r, at, { primary, backup }) => {
  const away = r.pick([member(backup), [arbitrator]])
  const owner = member(r.pick([primary, primary, backup]))
  const [revoke, grant] = [at + 500, at + r.between(5000, 60_000)]
  const absence = { at: r.pick([at, at, grant - 500]), on: away, ms: r.between(3000, 30_000) }
  return [
    r.chance(0.6) ? { ...absence, kind: 'kill', unit: 'booth' } : { ...absence, kind: 'partition' },
    { at: revoke, kind: 'revoke', on: member(primary), subject: 'shop', ms: 0 },
    { at: grant, kind: 'grant', on: owner, subject: 'shop', ms: 0 },
    ...(r.chance(0.6) ? [{ at: grant + r.between(1000, 15_000), kind: 'power-off', on: owner } as const] : []),
  ]
}

/**
 * The resource `shop`, which depends on the ticket of that name, is edited or restarted, and its site may lose power meanwhile. This tests
 * `booth.replicated`, with which the ticket's owner sends each configuration change of such a resource to the other site.
 */
const changeReplicated: Sequence = (r, at, { primary }) => {
  const on = [r.pick(primary)]
  const delay = (): number => r.between(3000, 8000)
  const dies = (name: string): Fault => ({ at: at + delay(), kind: 'power-off', on: [name], ...lasting(r) })
  return [
    { at: at - 1, kind: 'agent-slow', action: 'stop', subject: 'shop', on: primary, ms: 10_000 },
    { at, kind: r.pick(['restart', 'restart', 'edit']), on, subject: 'shop', ms: 0 },
    ...(r.chance(0.6) ? primary.map(dies) : []),
  ]
}

/** The owner has to give up the ticket, while an action is slow or fails. Its nodes, or a member that then forgets its state, may restart. */
const slowHandover: TimedSequence = (r, at, { primary, backup, takeover }) => {
  const owner = member(primary)
  const long = { ms: takeover + r.between(5000, 35_000) }
  const hindrance = r.pick<Pick<Fault, 'kind' | 'action'>>([
    { kind: 'agent-slow', action: 'stop' },
    { kind: 'agent-slow', action: 'stop' },
    { kind: 'agent-fails', action: 'demote' },
  ])
  const memberStops: Fault[] = [{ at, kind: 'sigterm', unit: 'booth', on: owner, ...long }]
  const cause = r.pick<Fault[]>([
    memberStops,
    memberStops,
    [{ at, kind: r.pick(['kill', 'state-lost']), unit: 'booth', on: owner, ms: r.pick([500, long.ms]) }],
    [{ at, kind: 'partition', on: primary, ms: r.pick([r.between(8000, 20_000), long.ms]) }],
    [{ at, kind: 'power-off', on: owner, ...long }],
    [
      { at, kind: 'revoke', on: owner, subject: 'shop', ms: 0 },
      { at: at + r.between(500, 25_000), kind: 'grant', on: member(backup), subject: 'shop', ms: 0 },
    ],
  ])
  const restart: Fault = { at: at + r.between(0, 12_000), kind: 'kill', unit: 'node', on: primary, ms: 500 }
  return [{ ...hindrance, at: at - 1, on: primary, ms: 40_000 }, ...cause, ...(r.chance(0.2) ? [restart] : [])]
}

/** A site is cut off while a resource that does not depend on the ticket is stuck in an action. */
const cutWhileStuck: TimedSequence = (r, at, { primary, takeover, independent }) => {
  if (independent.length === 0) return []
  const subject = r.pick(independent)
  return [
    { at: at - 1, kind: 'agent-hangs', action: r.pick(['stop', 'start']), subject, on: primary, ms: 5000 },
    { at, kind: 'replace', action: 'reconfigure', subject, on: member(primary), ms: 0 },
    { at: at + r.between(100, 2000), kind: 'partition', on: primary, ms: takeover + r.between(5000, 25_000) },
    ...(r.chance(0.3) ? [{ at: at + 3000, kind: 'kill', unit: 'node', on: [r.pick(primary)], ms: 500 } as const] : []),
  ]
}

/** The sites lose each other, but not the arbitrator. A member restarts, perhaps without its state, and the backup is asked to take over. */
const rivalGrant: Sequence = (r, at, { primary, backup }) => {
  const [owner = '', rival = ''] = [...member(primary), ...member(backup)]
  const ms = r.between(35_000, 60_000)
  const cut = (from: string, to: string, after = 0): Fault => ({
    at: at + after,
    kind: 'one-way-cut',
    on: [from, to],
    ms,
  })
  const restarted = at + r.between(0, 15_000)
  const on = [r.pick([arbitrator, arbitrator, owner, rival])]
  return [
    ...[cut(owner, rival), cut(rival, owner)],
    ...(r.chance(0.5)
      ? [r.pick([cut(owner, arbitrator, restarted - at), cut(arbitrator, owner, restarted - at)])]
      : []),
    { at: restarted, kind: r.pick(['kill', 'state-lost']), unit: 'booth', on, ms: 500 },
    { at: restarted + r.between(600, 12_000), kind: 'grant', on: [rival], subject: 'shop', ms: 0 },
  ]
}

/** The backup returns from a long cut just as the owner is cut off. Another member restarts at that moment, most often without its state. */
const shiftingMajority: TimedSequence = (r, at, { primary, backup, takeover, lease }) => {
  const back = at + takeover + r.between(3000, 12_000)
  const [kind, on] = [
    r.pick(['state-lost', 'state-lost', 'kill'] as const),
    r.pick([member(primary), [arbitrator], [arbitrator]]),
  ]
  return [
    { at, kind: 'partition', on: backup, ms: back - at },
    {
      at: back - r.between(0, 1000),
      kind: 'partition',
      on: r.pick([primary, primary, [arbitrator]]),
      ms: lease + r.between(15_000, 35_000),
    },
    { at: back - r.between(0, 1000), kind, unit: 'booth', on, ms: 500 },
  ]
}

/** The backup returns from a long cut while the owner, which has lost the arbitrator too and thus its lease, is still stopping. */
const returnDuringStop: TimedSequence = (r, at, { primary, backup, takeover, lease }) => {
  const back = at + takeover + r.between(3000, 12_000)
  const meanwhile = { at: back - lease + r.between(0, 4000), ms: lease + r.between(15_000, 35_000) }
  return [
    { at, kind: 'partition', on: backup, ms: back - at },
    { ...meanwhile, kind: 'partition', on: [arbitrator] },
    { ...meanwhile, kind: r.pick(['agent-slow', 'agent-hangs']), action: 'stop', on: primary },
  ]
}

/** One site is cut off for longer than a lease, perhaps in the middle of a renewal. The backup may be asked to take over meanwhile. */
const isolation: TimedSequence = (r, at, { primary, backup, takeover }) => [
  {
    at,
    kind: 'partition',
    on: r.pick([primary, primary, backup]),
    ms: takeover + r.between(5000, 25_000),
    ...(r.chance(0.5) && { when: 'WriteTicket' }),
  },
  ...(r.chance(0.5)
    ? [
        {
          at: at + r.between(10_000, takeover + 5000),
          kind: 'grant',
          on: member(backup),
          subject: 'shop',
          ms: 0,
        } as const,
      ]
    : []),
]

/** The owner's machines are paused for longer than a lease, and the service may not survive that. */
const pausedOwner: TimedSequence = (r, at, { primary, takeover }) => {
  const ms = takeover + r.between(-5000, 40_000)
  return [
    { at, kind: 'pause', action: r.pick(pauseModes), on: r.pick([primary, primary, member(primary)]), ms },
    ...(r.chance(0.6)
      ? [{ at: at + ms - 1, kind: 'resource-dies', subject: 'shop', on: primary, ms: 0 } as const]
      : []),
  ]
}

/** Draws one sequence for two sites, of which the first has been granted the ticket. */
export function drawSiteEpisode(r: Random, at: number, { sites, booth }: Setup, facts: CibFacts): Fault[] {
  const [primary = [], backup = []] = sites.map(namesIn)
  if (!booth) return []
  const { expire: lease, acquireAfter } = booth.conf.tickets[0] as TicketConf
  const takeover = lease + Math.max(acquireAfter, booth.measures ? facts.stopTime : 0)
  const independent = [...facts.primitives.keys()].filter(name => !booth.dependents.has(name))
  const handovers = [slowHandover, slowHandover, slowHandover, cutWhileStuck, pausedOwner, pausedOwner]
  const splits = [rivalGrant, rivalGrant, isolation, isolation, shiftingMajority, returnDuringStop, returnDuringStop]
  // The cut of one site is the failure for which people have two.
  if (r.fork(2).chance(0.25)) return isolation(r, at, { primary, backup, takeover, lease, independent })
  const episode = r.pick([...handovers, ...splits, r.pick([upgrade, rebootWithoutNodes, shutdown, missedCommands])])
  return episode(r, at, { primary, backup, takeover, lease, independent })
}

export function drawSiteFaults(r: Random, { booth, sites }: Setup, duration: number): Fault[] {
  if (!booth) return []
  const [first = [], second = []] = sites.map(namesIn)
  const draw = (sequence: Sequence): Fault[] =>
    sequence(
      r,
      r.between(10_000, Math.max(10_000, duration - 10_000)),
      r.chance(0.8) ? { primary: first, backup: second } : { primary: second, backup: first },
    )
  const outages = r.chance(0.5) ? draw(r.pick([upgrade, rebootWithoutNodes, shutdown, missedCommands])) : []
  return [...outages, ...(booth.replicated ? draw(changeReplicated) : [])]
}

/** A parent is a ring node to which satellites attach. All parents but one are drained of their satellites, and that one then fails. */
export function drawDrains(r: Random, { satellites, sites }: Setup, duration: number): Fault[] {
  const parents = sites.slice(0, 1).flatMap(namesIn)
  if (!satellites || parents.length < 2 || r.chance(0.5)) return []
  const [at, last] = [r.between(5000, Math.max(5000, duration - 10_000)), r.pick(parents)]
  const drain = (name: string): Fault => ({ at, kind: 'move-satellites', action: 'drain', on: [name] })
  const kind = r.pick(['kill', 'sigterm', 'power-off'] as const)
  return [
    ...parents.filter(name => name !== last).map(drain),
    { at: at + r.between(0, 5000), kind, on: [last], ...(kind !== 'power-off' && { unit: 'node' }) },
  ]
}
