import { tags } from '../../../../gen/tags.ts'
import type { Random } from '../../../core/random.ts'
import { type CibFacts, edits } from '../cib.ts'
import { pauseModes } from '../hosts/pauses.ts'
import { diskKinds, type Fault, type Trigger } from '../schedule.ts'
import type { Swarm } from '../swarm.ts'

// An episode is a few related commands and faults at one site. Faults that are drawn one at a time hardly ever form them.

/** The nodes and resources of the site at which an episode takes place. */
export interface Stage {
  readonly names: readonly string[]
  readonly facts: CibFacts
}
type Episode = (r: Random, at: number, stage: Stage) => Fault[]

const anyResource = (r: Random, { facts }: Stage): string => r.pick([...facts.primitives.keys()])
const anyNode = (r: Random, { names }: Stage): readonly string[] => [r.pick(names)]
/** Most often, the fault is aimed at a node that runs the resource. */
const nodeOf = (r: Random, stage: Stage, subject = anyResource(r, stage)): Pick<Fault, 'on' | 'aim' | 'subject'> => ({
  on: anyNode(r, stage),
  subject,
  ...(r.chance(0.8) && { aim: 'holder' }),
})
const downtime = (r: Random): Pick<Fault, 'ms'> =>
  r.chance(0.2) ? {} : { ms: r.between(100, r.pick([1000, 8000, 30_000])) }

function loss(r: Random, at: number, on: readonly string[]): Fault {
  const kind = r.pick(['kill', 'kill', 'power-off', 'partition', 'partition', 'sigterm', 'sigstop', 'pause'] as const)
  if (kind === 'pause') return { at, kind, on, action: r.pick(pauseModes), ms: r.between(2000, 20_000) }
  const ms = kind === 'partition' || kind === 'sigstop' ? { ms: r.between(2000, 20_000) } : downtime(r)
  return { at, kind, on, ...ms, ...(kind !== 'power-off' && kind !== 'partition' && { unit: 'node' }) }
}

function edit(r: Random, at: number, stage: Stage, action: string = r.pick(edits)): Fault {
  return { at, kind: 'replace', on: anyNode(r, stage), subject: anyResource(r, stage), action, ms: 0 }
}

function cleanup(r: Random, at: number, stage: Stage, subject = anyResource(r, stage)): Fault {
  const action = r.pick(['resource', 'resource', 'node', 'all', 'failures', 'refresh'])
  return { at, kind: 'cleanup', on: anyNode(r, stage), action, ms: 0, ...(action !== 'all' && { subject }) }
}

/** A single command. */
const command: Episode = (r, at, stage) => [
  r.pick<() => Fault>([
    () => cleanup(r, at, stage),
    () => edit(r, at, stage),
    () => edit(r, at, stage, r.pick(['reconfigure', 'move'])),
    () => ({ at, kind: 'standby', ...nodeOf(r, stage), ms: r.between(4000, 20_000) }),
    () => ({ at, kind: 'resource-edit', action: r.pick(['ban', 'move', 'disable']), ...nodeOf(r, stage), ms: 8000 }),
  ])(),
]

function maintenance(r: Random, at: number, stage: Stage, ms: number, subject: string): Fault {
  const action = r.pick(['cluster', 'cluster', 'node', 'resource'])
  return { at, kind: 'maintenance', action, ms, ...nodeOf(r, stage, subject) }
}

/** A parameter is changed during maintenance, and changed back. */
const changeBack: Episode = (r, at, stage) => {
  const change = edit(r, at + 2000, stage, 'reconfigure')
  return [
    maintenance(r, at, stage, 6500, change.subject as string),
    change,
    { ...change, at: at + 4000, action: 'undo' },
  ]
}

const monitored = (r: Random, { facts }: Stage): string | undefined =>
  r.pick([...facts.primitives].map(([name, one]) => (one.monitored ? name : undefined)))

/** An unmanaged resource is stopped and started by hand, and is managed again after several monitors. */
const byHand: Episode = (r, at, stage) => {
  const subject = monitored(r, stage)
  if (!subject) return []
  const ms = r.between(2, 5) * stage.facts.longestInterval + 5000
  return [
    { at, kind: 'maintenance', action: 'resource', subject, on: anyNode(r, stage), ms },
    { at: at + 2000, kind: 'resource-dies', ...nodeOf(r, stage, subject), ms: r.between(1000, 15_000) },
  ]
}

/** A resource dies, and may come back by itself, or its monitor fails for a while. The operator may clean up. */
const failure: Episode = (r, at, stage) => {
  const subject = monitored(r, stage)
  if (!subject) return []
  const fault: Fault = r.chance(0.6)
    ? { at, kind: 'resource-dies', ...nodeOf(r, stage, subject), ms: r.pick([0, 0, 3000]) }
    : { at, kind: 'agent-fails', action: r.pick(['monitor', 'start']), ...nodeOf(r, stage, subject), ms: 12_000 }
  return [fault, ...(r.chance(0.6) ? [cleanup(r, at + r.between(10_000, 18_000), stage, subject)] : [])]
}

/** A daemon is restarted, and rejoins while a slow device is fencing its node. It may then be lost again. */
const rejoin: Episode = (r, at, stage) => {
  const on = anyNode(r, stage)
  const again: Fault = { ...loss(r, at + r.between(5000, 15_000), on), when: r.pick(['Serving', 'start']) }
  return [
    { at: at - 1, kind: 'fencing-slow', on: stage.names, ms: 40_000 },
    { at, kind: 'kill', unit: 'node', on, ms: r.between(3000, 12_000) },
    ...(r.chance(0.4) ? [again] : []),
  ]
}

const fullDisk: Episode = (r, at, stage) => [
  { at, kind: 'disk-full', on: anyNode(r, stage), ms: r.between(3000, 20_000) },
  ...command(r, at + 1000, stage),
]

const powerLoss: Episode = (r, at, stage) => [
  { at, kind: 'power-off', on: anyNode(r, stage), ms: r.between(5000, 40_000) },
]

const workInMaintenance: Episode = (r, at, stage) => {
  const [ms, subject] = [r.between(3000, 12_000), anyResource(r, stage)]
  const work = (): Fault => {
    const time = at + r.between(500, ms)
    return r.pick<Fault>([
      { ...edit(r, time, stage), subject },
      { at: time, kind: 'standby', ...nodeOf(r, stage, subject), ms: 20_000 },
      cleanup(r, time, stage, subject),
    ])
  }
  return [maintenance(r, at, stage, ms, subject), work(), work()]
}

const restartInMaintenance: Episode = (r, at, stage) => {
  const subject = anyResource(r, stage)
  const { aim } = nodeOf(r, stage)
  const on = r.chance(0.3) ? stage.names : anyNode(r, stage)
  const stop: Fault = { at: at + 1000, kind: 'sigterm', unit: 'node', on, subject, ...downtime(r) }
  return [
    maintenance(r, at, stage, r.between(3000, 15_000), subject),
    { ...stop, ...(aim && on.length === 1 && { aim }) },
    ...(r.chance(0.5) ? [{ ...edit(r, at + r.between(1500, 6000), stage), subject }] : []),
  ]
}

/** A fault or a further command that arrives at a chosen point of the cluster's reaction. */
export function interruption(r: Random, at: number, stage: Stage, points: readonly Trigger[]): Fault[] {
  const when = r.pick(points)
  if (r.chance(0.3)) return command(r, at, stage).map(one => ({ ...one, when }))
  return [{ ...loss(r, at, anyNode(r, stage)), when, aim: r.pick(['emitter', 'emitter', 'peer']) }]
}

/** The first node to reach a point is cut off at once, so that the others miss its messages in flight. */
function tear(r: Random, at: number, stage: Stage, when: Trigger): Fault {
  return { at, kind: 'partition', on: anyNode(r, stage), ms: r.between(4000, 20_000), when, aim: 'emitter' }
}

const slow = (r: Random, at: number, { names }: Stage, action: string): Fault[] =>
  r.chance(0.5) ? [{ at: at - 1, kind: 'agent-slow', action, on: names, ms: 10_000 }] : []

/** Resources move because of a command, a shutdown or a failure, and that is interrupted. */
const interruptedMove: Episode = (r, at, stage) => {
  const { primitives } = stage.facts
  const movable = [...primitives].flatMap(([name, one]) => (one.migrates ? [name] : []))
  const migrates = movable.length > 0 && r.chance(0.7)
  const holder = nodeOf(r, stage, migrates ? r.pick(movable) : undefined)
  const cause = r.pick<Fault[]>([
    [{ at, kind: 'standby', ...holder, ms: r.between(5000, 20_000) }],
    [{ at, kind: 'sigterm', unit: 'node', ...holder, ...downtime(r) }],
    command(r, at, stage),
  ])
  const promotes = [...primitives.values()].some(one => one.promotable)
  const points: Trigger[] = migrates
    ? ['migrate_to', 'migrate_to', 'migrate_from']
    : ['stop', 'stop', 'start', ...(promotes ? (['promote', 'demote'] as const) : [])]
  return [...slow(r, at, stage, r.pick(['stop', 'stop', 'start'])), ...interruption(r, at - 1, stage, points), ...cause]
}

/** Operators change the CIB at the same moment, or a node is lost while a change is being stored. */
const interruptedChange: Episode = (r, at, stage) => {
  const change = (name: string): Fault =>
    r.pick<Fault>([
      { ...edit(r, at, stage), on: [name] },
      { at, kind: 'conditional-edit', on: [name], ms: 0 },
    ])
  const on = r.chance(0.4) ? stage.names : anyNode(r, stage)
  const faults = r.chance(0.5) ? [tear(r, at - 1, stage, 'Revised')] : interruption(r, at - 1, stage, ['Revised'])
  return [...(r.chance(0.8) ? faults : []), ...on.map(change)]
}

/** A node is shut down, and its return is interrupted. */
const interruptedReturn: Episode = (r, at, stage) => {
  const ms = r.between(3000, 8000)
  const when = r.pick<Trigger>(['Regular', 'Serving', 'Serving'])
  return [
    { at, kind: 'sigterm', unit: 'node', on: anyNode(r, stage), ms },
    ...(r.chance(0.7) ? [tear(r, at + ms, stage, when)] : interruption(r, at + ms, stage, [when])),
  ]
}

/** A node misses changes. The others may then go down, and one of them may lose its disk. */
const missedChange: Episode = (r, at, stage) => {
  const away = r.pick(stage.names)
  const others = stage.names.filter(name => name !== away)
  if (others.length === 0) return []
  const [changed, back] = [at + r.between(4000, 9000), at + r.between(10_000, 15_000)]
  const absence = { ...loss(r, at, [away]), ms: back - at }
  const down = (name: string, i: number): Fault =>
    i === 0 && r.chance(0.5)
      ? { at: back - 500, kind: 'state-lost', unit: 'node', on: [name], ms: 500 }
      : { at: back - 500, kind: 'power-off', on: [name], ms: r.between(500, 15_000) }
  return [
    ...(r.chance(0.5) ? [{ at: at - 1, kind: 'fencing-fails', on: stage.names, ms: back - at } as const] : []),
    absence,
    ...[r.pick(others), ...(r.chance(0.5) ? [away] : [])].map(name => ({ ...edit(r, changed, stage), on: [name] })),
    ...(r.chance(0.5) ? others.map(down) : []),
  ]
}

/** All daemons are killed, perhaps after a standby, and come back at different times. The operator may change the CIB as soon as they serve. */
const restartAll: Episode = (r, at, stage) => [
  ...(r.chance(0.5) ? [{ at: at - 2000, kind: 'standby', ...nodeOf(r, stage) } as const] : []),
  ...slow(r, at, stage, 'probe'),
  ...stage.names.map((name): Fault => ({ at, kind: 'kill', unit: 'node', on: [name], ...downtime(r) })),
  ...(r.chance(0.5) ? [{ ...edit(r, at + 1, stage), when: r.pick<Trigger>(['Regular', 'Serving', 'probe']) }] : []),
]

/** A node is lost, perhaps while one node cannot fence. The fencing or the node's return may be interrupted. */
const interruptedFencing: Episode = (r, at, stage) => [
  ...(r.chance(0.4) ? [{ at: at - 1, kind: 'fencing-fails', on: anyNode(r, stage) } as const] : []),
  ...(r.chance(0.3) ? [{ at: at - 1, kind: 'fencing-slow', on: stage.names, ms: 30_000 } as const] : []),
  ...slow(r, at, stage, 'probe'),
  { ...loss(r, at, []), ...nodeOf(r, stage) },
  ...(r.chance(0.6)
    ? interruption(r, at + r.pick([1, 1, 8000]), stage, [
        tags.CallFenceAgent,
        tags.FenceAgentResult,
        'Regular',
        'Serving',
      ])
    : []),
]

/** A transient attribute is set around the time at which its node, or another, is lost. */
const attributeAtLoss: Episode = (r, at, stage) => {
  const target = r.pick(stage.names)
  const set = { kind: 'attribute', on: anyNode(r, stage), subject: target, ms: 0 } as const
  return [
    { ...set, at: at + r.between(-1500, 500), ...(r.chance(0.5) && { amount: r.between(1, 6) }) },
    { at, kind: 'kill', unit: 'node', on: r.pick([[target], anyNode(r, stage)]), ms: r.between(100, 4000) },
  ]
}

/** A minority is cut off together, and forms its own ring before a slow device acts. Its machines boot at different speeds. */
const cutTogether: Episode = (r, at, { names }) => {
  const first = r.between(0, names.length - 1)
  const on = [...names, ...names].slice(first, first + Math.max(1, Math.floor(names.length / 2)))
  return [
    { at: at - 1, kind: 'fencing-slow', on: names, ms: 40_000 },
    { at: at - 1, kind: 'boot-slow', on: [r.pick(on)], amount: r.between(5, 40), ms: 60_000 },
    { at, kind: 'partition', on, ms: r.between(8000, 35_000) },
  ]
}

const promotable = (r: Random, stage: Stage): string =>
  [...stage.facts.primitives].find(([, one]) => one.promotable && r.chance(0.8))?.[0] ?? anyResource(r, stage)

/** The cluster cannot notice that a resource without a monitor has died, so the operator reports that one as failed. */
const failureOf = ({ facts }: Stage, subject = ''): 'resource-dies' | 'fail' =>
  facts.primitives.get(subject)?.monitored ? 'resource-dies' : 'fail'

function sickDisk(r: Random, at: number, on: readonly string[], ms: number, usual: Fault['kind']): Fault {
  const kind = r.chance(0.4) ? usual : r.pick(diskKinds)
  return { at, kind, on, ms, ...(kind === 'disk-slow' && { amount: r.pick([2, 5, 10]) }) }
}

/** A resource fails over while one node has a sick disk, which an earlier change may have revealed. */
const failoverBesideSickDisk: Episode = (r, at, stage) => {
  const holder = { ...nodeOf(r, stage, promotable(r, stage)), aim: 'primary' } as const
  const dies = failureOf(stage, holder.subject)
  const kind = r.pick([dies, dies, dies, 'power-off', 'standby'] as const)
  return [
    sickDisk(r, at, anyNode(r, stage), r.between(15_000, 40_000), 'disk-read-only'),
    ...(r.chance(0.8) ? [edit(r, at + 500, stage)] : []),
    { at: at + r.between(1000, 6000), kind, ...holder, ms: kind === dies ? 0 : r.between(10_000, 30_000) },
  ]
}

/** A daemon dies during a slow action, most often on a sick disk, and is soon back. */
const deathInAction: Episode = (r, at, stage) => {
  const subject = promotable(r, stage)
  const action = stage.facts.primitives.get(subject)?.promotable
    ? r.pick(['promote', 'promote', 'demote'] as const)
    : r.pick(['start', 'stop'] as const)
  // Only the next monitor shows that a resource has died.
  const ms = r.between(12_000, 25_000)
  const kind = r.pick([failureOf(stage, subject), 'fail'] as const)
  return [
    { at, kind: 'agent-slow', action, subject, on: stage.names, late: r.chance(0.8), ms },
    ...(r.chance(0.8) ? [sickDisk(r, at, stage.names, ms, 'disk-full')] : []),
    { at: at + 500, kind, subject, on: anyNode(r, stage), aim: 'primary', ms: 0 },
    { at, kind: 'kill', unit: 'node', on: anyNode(r, stage), when: action, aim: 'emitter', ms: r.between(100, 1500) },
  ]
}

/** From now on, each notification of a clone fails. One of its instances is then stopped and started again. */
const failingNotifications: Episode = (r, at, stage) => {
  const subject = [...stage.facts.primitives].find(([, one]) => one.notifies)?.[0]
  if (!subject) return []
  return [
    { at: at - 1, kind: 'agent-fails', action: 'notify', on: stage.names },
    { at, kind: 'standby', ...nodeOf(r, stage, subject), ms: r.between(4000, 20_000) },
  ]
}

const everyday: readonly Episode[] = [
  command,
  command,
  command,
  command,
  changeBack,
  byHand,
  failure,
  workInMaintenance,
]
const mishaps: readonly Episode[] = [fullDisk, powerLoss, rejoin, failoverBesideSickDisk]
const disasters: readonly Episode[] = [
  ...[interruptedMove, interruptedMove, interruptedMove, interruptedFencing, interruptedFencing, interruptedChange],
  ...[
    interruptedChange,
    interruptedReturn,
    missedChange,
    missedChange,
    restartAll,
    restartInMaintenance,
    workInMaintenance,
    rejoin,
    attributeAtLoss,
    failure,
    failoverBesideSickDisk,
    deathInAction,
    failingNotifications,
  ],
]

/** Draws a failover of a promoted instance on sick disks, if the cluster has such an instance. */
export function drawSickFailover(r: Random, at: number, stage: Stage): Fault[] {
  const hasRoles = stage.names.length > 1 && [...stage.facts.primitives.values()].some(one => one.promotable)
  return hasRoles ? r.pick([failoverBesideSickDisk, deathInAction])(r, at, stage) : []
}

/** Draws one episode of any kind. */
export function drawEpisode(r: Random, at: number, stage: Stage): Fault[] {
  if (stage.names.length > 3 && r.chance(0.4)) return cutTogether(r, at, stage)
  return stage.facts.primitives.size > 0 ? r.pick(disasters)(r, at, stage) : []
}

/** Draws an ordinary day: many commands, of which most find the cluster idle, and few faults or none. */
export function drawDay(r: Random, stage: Stage, duration: number, swarm: Swarm): Fault[] {
  const faults: Fault[] = []
  const share = r.pick([0, 0.15, 0.3])
  for (let at = r.between(8000, 12_000); at < duration && stage.facts.primitives.size > 0;) {
    const episode = swarm.fitting(() => r.pick(r.chance(share) ? mishaps : everyday)(r, at, stage))
    faults.push(...episode)
    const end = Math.max(at, ...episode.map(one => one.at + (one.ms ?? 0)))
    at = r.chance(0.2) ? at + r.between(0, 1500) : r.pick([at, end]) + r.between(4000, 8000)
  }
  return faults
}
