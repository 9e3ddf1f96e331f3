// Written by `npm run gen` from spec/cluster.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../src/core/machine.ts'
import {
  alter,
  append,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  given,
  has,
  keepPairs,
  keysOf,
  meets,
  merge,
  only,
  pairs,
  put,
  size,
  subset,
  toSet,
  union,
  without,
} from '../src/core/ops.ts'
import { partialOps } from '../src/core/partial.ts'
import { quickStep } from '../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../src/core/work.ts'
import {
  type Ending,
  EndingShape,
  type Job,
  JobShape,
  type Own,
  OwnShape,
  absent,
  begun,
  busy,
  down,
  ended,
  failed,
  forgiven,
  forgotten,
  isProbe,
  outdated,
  ownOf,
  present,
  untouched,
  unwatched,
  updated,
} from './cluster/outcomes.ts'
import { type Deed, type Step, StepShape, stepsOf } from './cluster/steps.ts'
import { type Cib, CibShape } from './policy/cib.ts'
import { type Block, type Rule, type Value, merged, nobody, time, truth } from './policy/values.ts'
import { type Regular, RegularShape, type Ring, RingShape, type SyncDone, SyncDoneShape } from './types.ts'
import { type QuorumChanged, QuorumChangedShape } from './votequorum.ts'

/**
 * The controller of resources: a cluster that does what its CIB says.
 *
 * The CIB is a replicated state machine over the ring's one order. Nobody is elected: all members have the same CIB at the same
 * place of the order, compute the same transition graph from it, and each does its own part. The first member fences others; the
 * next one fences the first.
 *
 * On a new ring every member says how far its CIB is and what it knows of itself; the one that is furthest hands its CIB to all.
 * Only with quorum does a CIB get further, so no partition without it can take anything back. It still does what the CIB says of
 * a partition without quorum, which usually is to stop everything.
 */

const file = 'spec/cluster.mu'
const { delay, int, itemAt, min, replaceAt, round, valueAt } = partialOps(file)

/**
 * How far a CIB is: the last ring on which it changed with quorum, and how many changes there were on it.
 * (spec/cluster.mu:36)
 */
export type Place = Rec & { readonly ring: Ring; readonly index: number }

/** A fence device, and the nodes that it can fence; without any: all. (spec/cluster.mu:39) */
export type Device = Rec & { readonly name: string; readonly nodes: SortedSet<string> | null }

/**
 * What all members agree on. `source` is the CIB as it was written, for whoever runs agents; `hosts` says which node of the ring
 * is which of the CIB. (spec/cluster.mu:43)
 */
export type Cluster = Rec & {
  readonly source: string
  readonly cib: Cib
  readonly hosts: SortedMap<NodeId, number>
  readonly devices: List<Device>
}

/** spec/cluster.mu:44 */
export type Replica = Rec & { readonly place: Place; readonly cluster: Cluster }

/**
 * What a member says on a new ring. `fresh`: it has not been in a cluster since it started.
 * (spec/cluster.mu:47)
 */
export type Report = Rec & {
  readonly place: Place
  readonly quorate: boolean
  readonly fresh: boolean
  readonly own: Own
}

/** What somebody wants of the cluster. (spec/cluster.mu:50) */
export type Order =
  | Rec & { readonly kind: 'Configure'; readonly cluster: Cluster; readonly changed: SortedSet<string> }
  | Rec & { readonly kind: 'SetTicket'; readonly ticket: string; readonly granted: boolean; readonly standby: boolean }
  | Rec & { readonly kind: 'SetStandby'; readonly node: NodeId; readonly on: boolean }
  | Rec & { readonly kind: 'CleanUp'; readonly resource: string }
  | Rec & { readonly kind: 'Retire' }

/** What controllers say to each other, in the ring's order. (spec/cluster.mu:60) */
export type CibWord =
  | Rec & { readonly kind: 'Brings'; readonly ring: Ring; readonly report: Report }
  | Rec & { readonly kind: 'Hands'; readonly ring: Ring; readonly replica: Replica }
  | Rec & { readonly kind: 'HasQuorum'; readonly now: boolean }
  | Rec & { readonly kind: 'Ran'; readonly job: Job; readonly ending: Ending }
  | Rec & { readonly kind: 'Fenced'; readonly node: NodeId; readonly done: boolean }
  | Rec & { readonly kind: 'Asked'; readonly id: number; readonly order: Order }
  | Rec & { readonly kind: 'Ticks'; readonly now: number }
  | Rec & { readonly kind: 'Enough' }

/** spec/cluster.mu:71 */
export type Announce = Rec & { readonly kind: 'Announce'; readonly word: CibWord }

/** spec/cluster.mu:72 */
export type Announced = Rec & { readonly kind: 'Announced'; readonly word: CibWord; readonly from: NodeId }

/**
 * To the executor: run this, and end a recurring operation of the same resource if it is in the way of a stop. And back.
 * (spec/cluster.mu:75)
 */
export type Run = Rec & { readonly kind: 'Run'; readonly job: Job }

/** spec/cluster.mu:76 */
export type Ended = Rec & { readonly kind: 'Ended'; readonly job: Job; readonly ending: Ending }

/** To the fencer: fence this node by this device. And back. (spec/cluster.mu:78) */
export type Shoot = Rec & {
  readonly kind: 'Shoot'
  readonly device: string
  readonly node: NodeId
  readonly name: string
  readonly action: string
  readonly timeout: number
}

/** spec/cluster.mu:79 */
export type Shot = Rec & {
  readonly kind: 'Shot'
  readonly device: string
  readonly node: NodeId
  readonly done: boolean
}

/**
 * From whoever operates the cluster, with a number of his; and back, when all members have heard of it. Without quorum it is not
 * done, since nobody would know of it later. (spec/cluster.mu:83)
 */
export type Ask = Rec & { readonly kind: 'Ask'; readonly id: number; readonly order: Order }

/** spec/cluster.mu:84 */
export type Answer = Rec & { readonly kind: 'Answer'; readonly id: number; readonly done: boolean }

/**
 * From the host, now and then: how late it is, in seconds. Failures expire, and dates pass.
 * (spec/cluster.mu:86)
 */
export type Clock = Rec & { readonly kind: 'Clock'; readonly now: number }

/** This node has stopped all it had, and may leave. (spec/cluster.mu:88) */
export type Released = Rec & { readonly kind: 'Released' }

/**
 * What became of an operation while a ring was formed. What it means is for the CIB to say that all will have.
 * (spec/cluster.mu:103)
 */
export type Late = Rec & { readonly from: NodeId; readonly job: Job; readonly ending: Ending }

/** What is left to be tried to fence a node. (spec/cluster.mu:106) */
export type Try = Rec & { readonly devices: List<Device>; readonly action: string }

export const PlaceShape: RecordShape = {
  kind: 'record',
  name: 'Place',
  tag: false,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'index', shape: { kind: 'int' } }],
}

export const DeviceShape: RecordShape = {
  kind: 'record',
  name: 'Device',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'nodes', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'text' } } } },
  ],
}

export const ClusterShape: RecordShape = {
  kind: 'record',
  name: 'Cluster',
  tag: false,
  fields: [
    { name: 'source', shape: { kind: 'text' } },
    { name: 'cib', shape: CibShape },
    { name: 'hosts', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
    { name: 'devices', shape: { kind: 'list', of: DeviceShape } },
  ],
}

export const ReplicaShape: RecordShape = {
  kind: 'record',
  name: 'Replica',
  tag: false,
  fields: [{ name: 'place', shape: PlaceShape }, { name: 'cluster', shape: ClusterShape }],
}

export const ReportShape: RecordShape = {
  kind: 'record',
  name: 'Report',
  tag: false,
  fields: [
    { name: 'place', shape: PlaceShape },
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'fresh', shape: { kind: 'bool' } },
    { name: 'own', shape: OwnShape },
  ],
}

export const OrderShape: EnumShape = {
  kind: 'enum',
  name: 'Order',
  cases: [
    {
      name: 'Configure',
      fields: [
        { name: 'cluster', shape: ClusterShape },
        { name: 'changed', shape: { kind: 'set', of: { kind: 'text' } } },
      ],
    },
    {
      name: 'SetTicket',
      fields: [
        { name: 'ticket', shape: { kind: 'text' } },
        { name: 'granted', shape: { kind: 'bool' } },
        { name: 'standby', shape: { kind: 'bool' } },
      ],
    },
    {
      name: 'SetStandby',
      fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'on', shape: { kind: 'bool' } }],
    },
    { name: 'CleanUp', fields: [{ name: 'resource', shape: { kind: 'text' } }] },
    { name: 'Retire', fields: [] },
  ],
}

export const CibWordShape: EnumShape = {
  kind: 'enum',
  name: 'CibWord',
  cases: [
    { name: 'Brings', fields: [{ name: 'ring', shape: RingShape }, { name: 'report', shape: ReportShape }] },
    { name: 'Hands', fields: [{ name: 'ring', shape: RingShape }, { name: 'replica', shape: ReplicaShape }] },
    { name: 'HasQuorum', fields: [{ name: 'now', shape: { kind: 'bool' } }] },
    { name: 'Ran', fields: [{ name: 'job', shape: JobShape }, { name: 'ending', shape: EndingShape }] },
    { name: 'Fenced', fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'done', shape: { kind: 'bool' } }] },
    { name: 'Asked', fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'order', shape: OrderShape }] },
    { name: 'Ticks', fields: [{ name: 'now', shape: { kind: 'int' } }] },
    { name: 'Enough', fields: [] },
  ],
}

export const AnnounceShape: RecordShape = {
  kind: 'record',
  name: 'Announce',
  tag: true,
  fields: [{ name: 'word', shape: CibWordShape }],
}

export const AnnouncedShape: RecordShape = {
  kind: 'record',
  name: 'Announced',
  tag: true,
  fields: [{ name: 'word', shape: CibWordShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const RunShape: RecordShape = {
  kind: 'record',
  name: 'Run',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }],
}

export const EndedShape: RecordShape = {
  kind: 'record',
  name: 'Ended',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'ending', shape: EndingShape }],
}

export const ShootShape: RecordShape = {
  kind: 'record',
  name: 'Shoot',
  tag: true,
  fields: [
    { name: 'device', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'name', shape: { kind: 'text' } },
    { name: 'action', shape: { kind: 'text' } },
    { name: 'timeout', shape: { kind: 'int' } },
  ],
}

export const ShotShape: RecordShape = {
  kind: 'record',
  name: 'Shot',
  tag: true,
  fields: [
    { name: 'device', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'done', shape: { kind: 'bool' } },
  ],
}

export const AskShape: RecordShape = {
  kind: 'record',
  name: 'Ask',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'order', shape: OrderShape }],
}

export const AnswerShape: RecordShape = {
  kind: 'record',
  name: 'Answer',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'done', shape: { kind: 'bool' } }],
}

export const ClockShape: RecordShape = {
  kind: 'record',
  name: 'Clock',
  tag: true,
  fields: [{ name: 'now', shape: { kind: 'int' } }],
}

export const ReleasedShape: RecordShape = { kind: 'record', name: 'Released', tag: true, fields: [] }

export const LateShape: RecordShape = {
  kind: 'record',
  name: 'Late',
  tag: false,
  fields: [
    { name: 'from', shape: { kind: 'node' } },
    { name: 'job', shape: JobShape },
    { name: 'ending', shape: EndingShape },
  ],
}

export const TryShape: RecordShape = {
  kind: 'record',
  name: 'Try',
  tag: false,
  fields: [{ name: 'devices', shape: { kind: 'list', of: DeviceShape } }, { name: 'action', shape: { kind: 'text' } }],
}

const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const Known$ = maker<Rule>('kind', 'holds')
const Block$ = maker<Block>('rule', 'values')
const again$ = maker<Again>('kind', 'job')
const enough$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const Place$ = maker<Place>('ring', 'index')
const Replica$ = maker<Replica>('place', 'cluster')
const Report$ = maker<Report>('place', 'quorate', 'fresh', 'own')
const Brings$ = maker<CibWord>('kind', 'ring', 'report')
const Announce$ = maker<Announce>('kind', 'word')
const HasQuorum$ = maker<CibWord>('kind', 'now')
const Hands$ = maker<CibWord>('kind', 'ring', 'replica')
const Late$ = maker<Late>('from', 'job', 'ending')
const Retire$ = maker<Order>('kind')
const Answer$ = maker<Answer>('kind', 'id', 'done')
const Enough$ = maker<CibWord>('kind')
const Ticks$ = maker<CibWord>('kind', 'now')
const Asked$ = maker<CibWord>('kind', 'id', 'order')
const Ran$ = maker<CibWord>('kind', 'job', 'ending')
const Fenced$ = maker<CibWord>('kind', 'node', 'done')
const Runs$ = maker<Deed>('kind', 'host', 'job')
const Released$ = maker<Released>('kind')
const Run$ = maker<Run>('kind', 'job')
const Try$ = maker<Try>('devices', 'action')
const Shoot$ = maker<Shoot>('kind', 'device', 'node', 'name', 'action', 'timeout')

export const yes: Value = Value$({ text: 'true', truth: true, score: null, ms: null, number: null, thousandths: null })

/** Whether one place comes before another. (spec/cluster.mu:91) */
export function earlier(one: Place, other: Place): boolean {
  return one.ring.seq !== other.ring.seq
    ? one.ring.seq < other.ring.seq
    : one.ring.rep !== other.ring.rep ? one.ring.rep < other.ring.rep : one.index < other.index
}

/** spec/cluster.mu:100 */
export function attribute(name2: string): Block {
  return Block$({ rule: Known$({ kind: 'Known', holds: true }), values: mapOf<string, Value>([[name2, yes]]) })
}

export type ControllerPhase = 'Waiting' | 'Acting'

export interface ControllerConfig {
  /** What the cluster begins with, where no member has been in one before. */
  readonly initial: Cluster
  /** How long a cluster that starts waits for nodes that nobody has seen yet, before it fences them. */
  readonly joining: number
  /** How long a fencing that failed is not tried again. */
  readonly pause: number
}

export interface ControllerState {
  readonly phase: ControllerPhase
  readonly replica: Replica
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
  readonly quorate: boolean
  readonly fresh: boolean
  readonly own: Own
  /** Operations that run here, and those that wait for one of the same resource to end. */
  readonly running: List<Job>
  readonly queue: List<Job>
  /** Recurring operations, between their runs too. */
  readonly recurring: SortedSet<Job>
  readonly reports: SortedMap<NodeId, Report>
  readonly late: List<Late>
  /** Nodes that were fenced while a ring was formed. */
  readonly fenced: SortedSet<NodeId>
  /** Devices that are still to be tried, by the node that is to be fenced. */
  readonly tries: SortedMap<NodeId, Try>
  readonly steps: SortedMap<number, Step>
  /** Something happened that the steps do not know of. */
  readonly stale: boolean
  /** Nothing new is begun for now. */
  readonly waits: boolean
  readonly armed: SortedSet<Named>
}

type ControllerGiven = Given<ControllerConfig>
type ControllerReading = Reading<ControllerConfig, ControllerState>
type ControllerWork = Work<ControllerConfig, ControllerState>

type Again = Rec & { readonly kind: 'again'; readonly job: Job }
const again = (job: Job): Again => again$({ kind: 'again', job })

const enough: Named = enough$({ kind: 'enough' })

/** The state before `start`. */
function fresh({ config, self }: ControllerGiven): ControllerState {
  return {
    phase: 'Waiting',
    replica: Replica$({ place: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0 }), cluster: config.initial }),
    ring: Ring$({ rep: self, seq: 0 }),
    members: emptySet<NodeId>(),
    quorate: false,
    fresh: true,
    own: untouched,
    running: List.of<Job>(),
    queue: List.of<Job>(),
    recurring: emptySet<Job>(),
    reports: emptyMap<NodeId, Report>(),
    late: List.of<Late>(),
    fenced: emptySet<NodeId>(),
    tries: emptyMap<NodeId, Try>(),
    steps: emptyMap<number, Step>(),
    stale: true,
    waits: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ControllerState): Open<ControllerState> {
  return {
    phase: state.phase,
    replica: state.replica,
    ring: state.ring,
    members: state.members,
    quorate: state.quorate,
    fresh: state.fresh,
    own: state.own,
    running: state.running,
    queue: state.queue,
    recurring: state.recurring,
    reports: state.reports,
    late: state.late,
    fenced: state.fenced,
    tries: state.tries,
    steps: state.steps,
    stale: state.stale,
    waits: state.waits,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<ControllerState>, first: ControllerState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Acting' && !same(state.steps, first.steps)) {
    state.steps = first.steps
    settled = true
  }
  if (phase !== 'Acting' && !same(state.stale, first.stale)) {
    state.stale = first.stale
    settled = true
  }
  if (phase !== 'Acting' && !same(state.waits, first.waits)) {
    state.waits = first.waits
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: ControllerPhase): Reaction<ControllerWork> {
  return match<string, Reaction<ControllerWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('Announced', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Waiting', () => (x, { body }) => onAnnouncedInWaiting(x, body as Announced))
      .with('Acting', () => (x, { body }) => onAnnouncedInActing(x, body as Announced))
      .exhaustive())
    .with('enough', () => match<ControllerPhase, Reaction<ControllerWork>>(phase)
      .with('Acting', () => x => onEnough(x))
      .with('Waiting', () => ignoring('a new ring came in between'))
      .exhaustive())
    .with('Clock', () => (x, { body }) => onClock(x, body as Clock))
    .with('Ask', () => (x, { body }) => onAsk(x, body as Ask))
    .with('again', () => (x, { body }) => onAgain(x, body as Again))
    .with('Ended', () => (x, { body }) => onEnded(x, body as Ended))
    .with('Shot', () => (x, { body }) => onShot(x, body as Shot))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster.mu:154 */
function onRegular(x: ControllerWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  x.become(60, 'Waiting')
  state.ring = x.wrote(61, installed)
  state.members = x.wrote(62, all)
  state.reports = x.wrote(63, emptyMap<NodeId, Report>())
  state.late = x.wrote(64, List.of<Late>())
  state.fenced = x.wrote(65, emptySet<NodeId>())
  state.tries = x.wrote(66, emptyMap<NodeId, Try>())
  x.cancel(enough)
}

/** Behind the synchronisation of services, so that all know of their quorum. (spec/cluster.mu:165) */
function onSyncDone(x: ControllerWork, { ring: done2 }: SyncDone): void {
  const { state } = x
  if (!x.asked(67, same(done2, state.ring))) return x.refuse(67) // of an earlier ring
  const report = Report$({ place: state.replica.place, quorate: state.quorate, fresh: state.fresh, own: state.own })
  x.emit(Announce$({ kind: 'Announce', word: Brings$({ kind: 'Brings', ring: state.ring, report }) }))
}

/** spec/cluster.mu:170 */
function onQuorumChanged(x: ControllerWork, { quorate: now }: QuorumChanged): void {
  const { self, state } = x
  if (!x.asked(68, now !== state.quorate)) return x.refuse(68) // it is as it was
  state.quorate = x.wrote(69, now)
  if (x.asked(70, has(keysOf(state.reports), self))) {
    x.emit(Announce$({ kind: 'Announce', word: HasQuorum$({ kind: 'HasQuorum', now }) }))
  }
}

/** spec/cluster.mu:176 */
function onAnnouncedInWaiting(x: ControllerWork, { word, from: from2 }: Announced): void {
  const { self, state } = x
  if (word.kind === 'Brings') {
    const { ring: theirs, report } = word
    if (!x.asked(71, same(theirs, state.ring))) return x.refuse(71) // of an earlier ring
    state.reports = x.wrote(72, put(state.reports, from2, report))
    // not all have said what they bring
    if (!x.asked(73, subset(state.members, keysOf(state.reports)))) return x.refuse(73)
    if (x.asked(74, self === furthest(x))) {
      x.emit(Announce$({
        kind: 'Announce',
        word: Hands$({ kind: 'Hands', ring: state.ring, replica: alter(state.replica, { cluster: common(x) }) }),
      }))
    }
  } else if (word.kind === 'Hands') {
    const { ring: theirs2, replica: given2 } = word
    if (!x.asked(75, same(theirs2, state.ring))) return x.refuse(75) // of an earlier ring
    begin(x, given2)
  } else if (word.kind === 'HasQuorum') {
    const { now } = word
    if (!x.asked(76, has(keysOf(state.reports), from2))) return x.refuse(76) // it will say so
    state.reports = x.wrote(
      77,
      put(state.reports, from2, alter(valueAt(state.reports, from2, '192:9'), { quorate: now })),
    )
  } else if (word.kind === 'Ran') {
    const { job, ending } = word
    if (!x.asked(78, has(keysOf(state.reports), from2))) return x.refuse(78) // it will say so
    state.late = x.wrote(79, append(state.late, Late$({ from: from2, job, ending })))
  } else if (word.kind === 'Fenced') {
    const { node, done: done2 } = word
    if (x.asked(80, done2)) {
      state.fenced = x.wrote(81, union(state.fenced, setOf<NodeId>([node])))
    }
  } else if (word.kind === 'Asked') {
    x.ignore('whoever asked asks again')
  } else if (word.kind === 'Ticks') {
    x.ignore('another one comes')
  } else {
    x.ignore('it is counted anew')
  }
}

/** spec/cluster.mu:250 */
function onAnnouncedInActing(x: ControllerWork, { word, from: from2 }: Announced): void {
  const { self, state } = x
  if (x.asked(82, quorum(x))) {
    state.replica = x.wrote(
      83,
      alter(state.replica, {
        place: alter(state.replica.place, { index: int(state.replica.place.index + 1, '251:42') }),
      }),
    )
  }
  if (word.kind === 'Ran') {
    const { job, ending } = word
    ranAt(x, from2, job, ending)
  } else if (word.kind === 'Fenced') {
    const { node, done: done2 } = word
    fencedAt(x, node, done2)
  } else if (word.kind === 'Asked') {
    const { id, order } = word
    const allowed = quorum(x) || same(order, Retire$({ kind: 'Retire' })) || order.kind === 'CleanUp'
    if (x.asked(84, allowed)) {
      obey(x, order, from2)
      state.stale = x.wrote(85, true)
    }
    if (x.asked(86, from2 === self)) {
      x.emit(Answer$({ kind: 'Answer', id, done: allowed }))
    }
  } else if (word.kind === 'HasQuorum') {
    const { now } = word
    if (!x.asked(87, has(keysOf(state.reports), from2))) return x.refuse(87) // of an earlier ring
    state.reports = x.wrote(
      88,
      put(state.reports, from2, alter(valueAt(state.reports, from2, '265:9'), { quorate: now })),
    )
    state.replica = x.wrote(
      89,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, { cib: alter(state.replica.cluster.cib, { quorate: quorum(x) }) }),
      }),
    )
    state.stale = x.wrote(90, true)
  } else if (word.kind === 'Ticks') {
    const { now: now2 } = word
    state.replica = x.wrote(
      91,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, { now: Math.max(state.replica.cluster.cib.now, now2) }),
        }),
      }),
    )
    state.stale = x.wrote(92, true)
  } else if (word.kind === 'Enough') {
    state.waits = x.wrote(93, false)
    state.fresh = x.wrote(94, false)
    state.stale = x.wrote(95, true)
  } else if (word.kind === 'Brings') {
    x.ignore('of an earlier ring')
  } else {
    x.ignore('of an earlier ring')
  }
  go(x)
}

/** spec/cluster.mu:338 */
function onEnough(x: ControllerWork): void {
  const { self, state } = x
  if (!x.asked(96, self === min(state.members, '339:18'))) return x.refuse(96) // the first member says it
  x.emit(Announce$({ kind: 'Announce', word: Enough$({ kind: 'Enough' }) }))
}

/** spec/cluster.mu:344 */
function onClock(x: ControllerWork, { now }: Clock): void {
  const { self, state } = x
  // the first member says it
  if (!x.asked(97, size(state.members) !== 0 && self === min(state.members, '345:36'))) return x.refuse(97)
  x.emit(Announce$({ kind: 'Announce', word: Ticks$({ kind: 'Ticks', now }) }))
}

/** spec/cluster.mu:351 */
function onAsk(x: ControllerWork, { id, order }: Ask): void {
  x.emit(Announce$({ kind: 'Announce', word: Asked$({ kind: 'Asked', id, order }) }))
}

/** spec/cluster.mu:510 */
function onAgain(x: ControllerWork, { job }: Again): void {
  run(x, job)
}

/** spec/cluster.mu:512 */
function onEnded(x: ControllerWork, { job, ending }: Ended): void {
  const { state } = x
  if (!x.asked(98, has(toSet(state.running), job))) return x.refuse(98) // nobody asked for it
  state.running = x.wrote(99, new List<Job>(state.running.items.filter(j => !same(j, job))))
  const next = first(new List<Job>(state.queue.items.filter(j2 => sameOfController(j2, job))))
  matched: {
    if (next !== null) {
      if (x.asked(100, !state.running.items.some(j4 => sameOfController(j4, job)))) {
        state.queue = x.wrote(101, new List<Job>(state.queue.items.filter(j3 => !same(j3, next))))
        run(x, next)
        break matched
      }
    }
    {
      x.ignore('nothing waits for it, or a stop ended it')
      break matched
    }
  }
  // it was cancelled meanwhile
  if (!x.asked(102, job.interval === 0 || has(state.recurring, job))) return x.refuse(102)
  if (x.asked(103, job.interval > 0)) {
    x.arm(again(job), delay(int(job.interval * 1, '523:46'), '523:27'))
  }
  // it is as it was
  if (!x.asked(104, job.interval === 0 || failed(job, ending) || pending(x, job))) return x.refuse(104)
  state.own = x.wrote(105, ended(state.own, job, ending, startIsFatal(state.replica.cluster)))
  x.emit(Announce$({ kind: 'Announce', word: Ran$({ kind: 'Ran', job, ending }) }))
}

/** spec/cluster.mu:571 */
function onShot(x: ControllerWork, { device, node, done: done2 }: Shot): void {
  const { state } = x
  if (x.asked(106, done2)) {
    state.tries = x.wrote(107, dropKeys(state.tries, setOf<NodeId>([node])))
    x.emit(Announce$({ kind: 'Announce', word: Fenced$({ kind: 'Fenced', node, done: true }) }))
  } else {
    const t = get(state.tries, node)
    matched: {
      if (t !== null) {
        if (x.asked(108, t.devices.items.some(d => d.name === device))) {
          shoot(x, node, drop(t.devices, 1), t.action)
          break matched
        }
      }
      {
        x.ignore('from before this ring')
        break matched
      }
    }
  }
}

/** spec/cluster.mu:225 */
function begin(x: ControllerWork, given2: Replica): void {
  const { config, state } = x
  x.become(0, 'Acting')
  let cluster: Cluster = given2.cluster
  for (const l of state.late.items) {
    const key = l.from
    state.reports = x.wrote(
      1,
      put(
        state.reports,
        key,
        alter(valueAt(state.reports, key, '229:7'), {
          own: ended(valueAt(state.reports, l.from, '229:36').own, l.job, l.ending, startIsFatal(cluster)),
        }),
      ),
    )
  }
  state.late = x.wrote(2, List.of<Late>())
  for (const [n, h] of pairs(cluster.hosts)) {
    const known2 = itemAt(cluster.cib.nodes, h, '233:19')
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(
          cluster.cib.nodes,
          h,
          has(state.members, n)
            ? present(known2, valueAt(state.reports, n, '235:45').own)
            : has(state.fenced, n) ? down(known2) : absent(known2),
          '234:7',
        ),
      }),
    })
  }
  cluster = alter(cluster, { cib: alter(cluster.cib, { quorate: quorum(x) }) })
  cluster = alter(cluster, {
    cib: alter(cluster.cib, { coordinator: get(cluster.hosts, min(state.members, '238:51')) }),
  })
  state.replica = x.wrote(
    3,
    Replica$({ place: quorum(x) ? Place$({ ring: state.ring, index: 0 }) : given2.place, cluster }),
  )
  state.steps = x.wrote(4, emptyMap<number, Step>())
  state.stale = x.wrote(5, true)
  state.waits = x.wrote(
    6,
    state.reports.values.every(report => report.fresh) && !subset(keysOf(cluster.hosts), state.members),
  )
  if (x.asked(7, state.waits)) {
    x.arm(enough, config.joining)
  } else {
    state.fresh = x.wrote(8, false)
  }
  go(x)
}

/** spec/cluster.mu:288 */
function learn(x: ControllerWork, host: number, own: Own): void {
  const { state } = x
  state.replica = x.wrote(
    9,
    alter(state.replica, {
      cluster: alter(state.replica.cluster, {
        cib: alter(state.replica.cluster.cib, {
          nodes: replaceAt(
            state.replica.cluster.cib.nodes,
            host,
            updated(itemAt(state.replica.cluster.cib.nodes, host, '291:50'), own),
            '291:7',
          ),
        }),
      }),
    }),
  )
}

/** spec/cluster.mu:293 */
function ranAt(x: ControllerWork, from2: NodeId, job: Job, ending: Ending): void {
  const { state } = x
  const h = get(state.replica.cluster.hosts, from2)
  if (h === null) {
    // it has no part in this
  } else {
    learn(x, h, ended(known(x, h), job, ending, startIsFatal(state.replica.cluster)))
    state.replica = x.wrote(
      10,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, { now: Math.max(state.replica.cluster.cib.now, ending.at) }),
        }),
      }),
    )
    const mine = setOf<number>(
      pairs(state.steps).filter(([id, s]) => s.begun && same(s.deed, Runs$({ kind: 'Runs', host: h, job }))).map(
        ([id, s]) => id
      ),
    )
    if (x.asked(11, size(mine) === 0 || failed(job, ending) || isProbe(job) && ending.code !== job.expected)) {
      state.stale = x.wrote(12, true)
    }
    state.steps = x.wrote(13, dropKeys(state.steps, mine))
  }
}

/** spec/cluster.mu:309 */
function fencedAt(x: ControllerWork, node: NodeId, done2: boolean): void {
  const { config, state } = x
  const h = get(state.replica.cluster.hosts, node)
  if (h === null) {
    // it has no part in this
  } else {
    if (x.asked(14, done2)) {
      // it has come back since
      if (!x.asked(15, !has(state.members, node) || state.steps.values.some(s => fences(s, h)))) return
      state.replica = x.wrote(
        16,
        alter(state.replica, {
          cluster: alter(state.replica.cluster, {
            cib: alter(state.replica.cluster.cib, {
              nodes: replaceAt(
                state.replica.cluster.cib.nodes,
                h,
                down(itemAt(state.replica.cluster.cib.nodes, h, '315:48')),
                '315:11',
              ),
            }),
          }),
        }),
      )
      state.steps = x.wrote(17, keepPairs(state.steps, (id, s2) => !s2.begun || hostOf(s2) !== h))
    } else {
      state.steps = x.wrote(18, keepPairs(state.steps, (id2, s3) => !s3.begun || !fences(s3, h)))
      state.stale = x.wrote(19, true)
      state.waits = x.wrote(20, true)
      x.arm(enough, config.pause)
    }
  }
}

/** spec/cluster.mu:353 */
function obey(x: ControllerWork, order: Order, from2: NodeId): void {
  const { state } = x
  if (order.kind === 'Configure') {
    const { cluster, changed } = order
    configureOfController(x, cluster, changed)
  } else if (order.kind === 'SetTicket') {
    const { ticket, granted, standby } = order
    const others = dropKeys(state.replica.cluster.cib.tickets, setOf<string>([ticket]))
    state.replica = x.wrote(
      21,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            tickets: granted ? merge(others, mapOf<string, boolean>([[ticket, standby]])) : others,
          }),
        }),
      }),
    )
  } else if (order.kind === 'SetStandby') {
    const { node, on } = order
    mark(x, node, 'standby', on)
  } else if (order.kind === 'Retire') {
    mark(x, from2, 'shutdown', true)
  } else {
    const { resource } = order
    state.own = x.wrote(22, forgotten(state.own, resource))
    for (const n of state.members.items) {
      forget(x, n, resource)
    }
  }
}

/** spec/cluster.mu:369 */
function forget(x: ControllerWork, node: NodeId, resource: string): void {
  const { state } = x
  const h = get(state.replica.cluster.hosts, node)
  if (h === null) {
    // it has no part in this
  } else {
    learn(x, h, forgotten(known(x, h), resource))
  }
}

/** Sets an attribute of a node, for as long as it lives. (spec/cluster.mu:377) */
function mark(x: ControllerWork, node: NodeId, name2: string, on: boolean): void {
  const { self, state } = x
  const h = get(state.replica.cluster.hosts, node)
  if (h === null) {
    // it has no part in this
  } else {
    const others = new List<Block>(
      itemAt(state.replica.cluster.cib.nodes, h, '381:34').transient.items.filter(b => !has(keysOf(b.values), name2)),
    )
    state.replica = x.wrote(
      23,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h,
              alter(itemAt(state.replica.cluster.cib.nodes, h, '382:9'), {
                transient: on ? append(others, attribute(name2)) : others,
              }),
              '382:9',
            ),
          }),
        }),
      }),
    )
    if (x.asked(24, node === self)) {
      state.own = x.wrote(
        25,
        alter(state.own, { transient: itemAt(state.replica.cluster.cib.nodes, h, '383:56').transient }),
      )
    }
  }
}

/** Another configuration, with what is known of the nodes. (spec/cluster.mu:389) */
function configureOfController(x: ControllerWork, given2: Cluster, changed: SortedSet<string>): void {
  const { state } = x
  state.own = x.wrote(26, outdated(state.own, changed))
  const before2 = state.replica.cluster
  let cluster: Cluster = given2
  for (const [n, h] of pairs(given2.hosts)) {
    const old = get(before2.hosts, n)
    if (old !== null) {
      const node = itemAt(before2.cib.nodes, old, '396:22')
      const known2 = updated(node, outdated(ownOf(node), changed))
      cluster = alter(cluster, {
        cib: alter(cluster.cib, {
          nodes: replaceAt(
            cluster.cib.nodes,
            h,
            alter(itemAt(given2.cib.nodes, h, '398:35'), {
              transient: known2.transient,
              failures: known2.failures,
              peer: known2.peer,
            }),
            '398:11',
          ),
        }),
      })
    } else {
      // nobody has seen it yet
    }
  }
  cluster = alter(cluster, { cib: alter(cluster.cib, { quorate: before2.cib.quorate }) })
  cluster = alter(cluster, { cib: alter(cluster.cib, { now: before2.cib.now }) })
  cluster = alter(cluster, { cib: alter(cluster.cib, { tickets: before2.cib.tickets }) })
  cluster = alter(cluster, {
    cib: alter(cluster.cib, { coordinator: get(cluster.hosts, min(state.members, '410:51')) }),
  })
  state.replica = x.wrote(27, alter(state.replica, { cluster }))
}

/**
 * A graph that something came in between of is given up; a new one is made when nothing is under way any more.
 * (spec/cluster.mu:417)
 */
function go(x: ControllerWork): void {
  const { state } = x
  if (!x.asked(28, !state.waits)) return // nodes may still come
  if (x.asked(29, state.stale && !underWay(x))) {
    state.steps = x.wrote(30, stepsOf(state.replica.cluster.cib))
    state.stale = x.wrote(31, false)
  }
  if (!x.asked(32, !state.stale)) return // something is under way
  let ready: List<number> = readyNow(x)
  for (let turn = 0; x.asked(33, size(ready) !== 0); turn++) {
    round(turn, 10000, '425:5')
    for (const id of ready.items) {
      fire(x, id)
    }
    ready = readyNow(x)
  }
}

/** spec/cluster.mu:434 */
function fire(x: ControllerWork, id: number): void {
  const { self, state } = x
  const it = valueAt(state.steps, id, '435:11').deed
  if (it.kind === 'Passes') {
    state.steps = x.wrote(34, dropKeys(state.steps, setOf<number>([id])))
  } else if (it.kind === 'Runs') {
    const { host: h, job } = it
    state.steps = x.wrote(35, put(state.steps, id, alter(valueAt(state.steps, id, '438:9'), { begun: true })))
    learn(x, h, begun(known(x, h), job))
    if (x.asked(36, h === place(x))) {
      perform(x, job)
    }
  } else if (it.kind === 'Ends') {
    const { host: h2, job: job2 } = it
    state.steps = x.wrote(37, dropKeys(state.steps, setOf<number>([id])))
    learn(x, h2, unwatched(known(x, h2), job2))
    if (x.asked(38, h2 === place(x))) {
      state.own = x.wrote(39, unwatched(state.own, job2))
      rest(
        x,
        only(state.recurring, j => j.name === job2.name && j.number === job2.number && j.interval === job2.interval),
      )
    }
  } else if (it.kind === 'Forgives') {
    const { host: h3, name: name2 } = it
    state.steps = x.wrote(40, dropKeys(state.steps, setOf<number>([id])))
    learn(x, h3, forgiven(known(x, h3), name2))
    if (x.asked(41, h3 === place(x))) {
      state.own = x.wrote(42, forgiven(state.own, name2))
    }
  } else if (it.kind === 'Forgets') {
    const { host: h4, name: name3 } = it
    state.steps = x.wrote(43, dropKeys(state.steps, setOf<number>([id])))
    learn(x, h4, forgotten(known(x, h4), name3))
    if (x.asked(44, h4 === place(x))) {
      state.own = x.wrote(45, forgotten(state.own, name3))
    }
  } else if (it.kind === 'Fences') {
    const { host: h5, action } = it
    state.steps = x.wrote(46, put(state.steps, id, alter(valueAt(state.steps, id, '463:9'), { begun: true })))
    for (const [n, at2] of pairs(state.replica.cluster.hosts)) {
      if (x.asked(47, at2 === h5 && self === fencerOf(x, n))) {
        shoot(x, n, devicesFor(x, itemAt(state.replica.cluster.cib.nodes, h5, '466:33').name), action)
      }
    }
  } else {
    const { host: h6 } = it
    state.steps = x.wrote(48, dropKeys(state.steps, setOf<number>([id])))
    const node = itemAt(state.replica.cluster.cib.nodes, h6, '472:20')
    state.replica = x.wrote(
      49,
      alter(state.replica, {
        cluster: alter(state.replica.cluster, {
          cib: alter(state.replica.cluster.cib, {
            nodes: replaceAt(
              state.replica.cluster.cib.nodes,
              h6,
              alter(down(node), { transient: node.transient }),
              '473:9',
            ),
          }),
        }),
      }),
    )
    if (x.asked(50, h6 === place(x))) {
      x.emit(Released$({ kind: 'Released' }))
    }
  }
}

/** A resource is not watched while something is done to it. (spec/cluster.mu:482) */
function perform(x: ControllerWork, job: Job): void {
  const { state } = x
  state.own = x.wrote(51, begun(state.own, job))
  if (x.asked(52, job.interval > 0)) {
    state.recurring = x.wrote(53, union(state.recurring, setOf<Job>([job])))
  } else {
    rest(x, only(state.recurring, j => job.task !== 'notify' && j.name === job.name && j.number === job.number))
  }
  run(x, job)
}

/** spec/cluster.mu:491 */
function rest(x: ControllerWork, those: SortedSet<Job>): void {
  const { state } = x
  for (const job of those.items) {
    x.cancel(again(job))
  }
  state.recurring = x.wrote(54, without(state.recurring, those))
  state.queue = x.wrote(55, new List<Job>(state.queue.items.filter(j => !has(those, j))))
}

/** Never two operations of one resource at once. (spec/cluster.mu:498) */
function run(x: ControllerWork, job: Job): void {
  const { state } = x
  if (x.asked(56, state.running.items.some(j => sameOfController(j, job) && !gives(j, job)))) {
    state.queue = x.wrote(57, append(state.queue, job))
  } else {
    state.running = x.wrote(58, append(state.running, job))
    x.emit(Run$({ kind: 'Run', job }))
  }
}

/** One device after the other, until one has done it. (spec/cluster.mu:557) */
function shoot(x: ControllerWork, node: NodeId, devices: List<Device>, action: string): void {
  const { state } = x
  state.tries = x.wrote(59, put(state.tries, node, Try$({ devices, action })))
  const device = first(devices)
  if (device === null) {
    x.emit(Announce$({ kind: 'Announce', word: Fenced$({ kind: 'Fenced', node, done: false }) }))
  } else {
    x.emit(Shoot$({
      kind: 'Shoot',
      device: device.name,
      node,
      name: itemAt(
        state.replica.cluster.cib.nodes,
        valueAt(state.replica.cluster.hosts, node, '564:41'),
        '564:15',
      ).name,
      action,
      timeout: time(merged(state.replica.cluster.cib.settings, nobody), 'stonith-timeout', 60000),
    }))
  }
}

/** spec/cluster.mu:149 */
function place({ self, state }: ControllerReading): number | null {
  return get(state.replica.cluster.hosts, self)
}

/** spec/cluster.mu:150 */
function quorum({ state }: ControllerReading): boolean {
  return subset(state.members, keysOf(state.reports)) && state.reports.values.every(report => report.quorate)
}

/** Without what members say of themselves: they have just done so. (spec/cluster.mu:208) */
function common({ state }: ControllerReading): Cluster {
  let cluster: Cluster = state.replica.cluster
  for (const [n, h] of pairs(cluster.hosts)) {
    if (has(state.members, n)) {
      cluster = alter(cluster, {
        cib: alter(cluster.cib, {
          nodes: replaceAt(cluster.cib.nodes, h, present(itemAt(cluster.cib.nodes, h, '211:57'), untouched), '211:25'),
        }),
      })
    }
  }
  return cluster
}

/** Who is furthest; of several the first. (spec/cluster.mu:217) */
function furthest({ state }: ControllerReading): NodeId {
  let best: NodeId = min(state.members, '218:16')
  for (const [n, report] of pairs(state.reports)) {
    if (earlier(valueAt(state.reports, best, '220:18').place, report.place)) {
      best = n
    }
  }
  return best
}

/** spec/cluster.mu:284 */
function startIsFatal(cluster: Cluster): boolean {
  return truth(merged(cluster.cib.settings, nobody), 'start-failure-is-fatal', true)
}

/** What a node says of itself, as all know it. (spec/cluster.mu:287) */
function known({ state }: ControllerReading, host: number): Own {
  return ownOf(itemAt(state.replica.cluster.cib.nodes, host, '287:36'))
}

/** spec/cluster.mu:328 */
function hostOf(step: Step): number | null {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host: h } = it
    return h
  }
  if (it.kind === 'Fences') {
    const { host: h2 } = it
    return h2
  }
  return null
}

/** spec/cluster.mu:333 */
function fences(step: Step, host: number): boolean {
  const it = step.deed
  if (it.kind === 'Fences') {
    const { host: h } = it
    return h === host
  }
  return false
}

/** spec/cluster.mu:431 */
function underWay({ state }: ControllerReading): boolean {
  return state.steps.values.some(s => s.begun) || state.replica.cluster.cib.nodes.items.some(node => busy(node))
}

/** spec/cluster.mu:432 */
function readyNow({ state }: ControllerReading): List<number> {
  return new List<number>(
    pairs(state.steps).filter(([id, s]) => !s.begun && !meets(s.after, keysOf(state.steps))).map(([id, s]) => id),
  )
}

/** A monitor that hangs would put off the very stop that it calls for. (spec/cluster.mu:507) */
function gives(way: Job, next: Job): boolean {
  return way.interval > 0 && next.task === 'stop'
}

/** spec/cluster.mu:508 */
function sameOfController(one: Job, other: Job): boolean {
  return one.name === other.name && one.number === other.number
}

/** Nobody has heard of its first run yet. (spec/cluster.mu:531) */
function pending({ state }: ControllerReading, job: Job): boolean {
  return state.own.histories.items.some(
    h => h.name === job.name &&
      h.number === job.number &&
      h.outcomes.items.some(o => o.interval === job.interval && o.task === job.task && o.status === -1)
  )
}

/**
 * The first member. Nobody fences himself where another one can: he could not tell of it, and would be fenced again.
 * (spec/cluster.mu:542)
 */
function fencerOf({ state }: ControllerReading, node: NodeId): NodeId {
  const others = without(state.members, setOf<NodeId>([node]))
  return min(size(others) === 0 ? state.members : others, '544:12')
}

/** spec/cluster.mu:547 */
function devicesFor({ state }: ControllerReading, name2: string): List<Device> {
  return new List<Device>(
    state.replica.cluster.devices.items.filter(d => given(d.nodes, it => it !== null ? has(it, name2) : true)),
  )
}

const settings: Settings<ControllerConfig> = {
  fields: [
    { name: 'initial', shape: ClusterShape, optional: false },
    { name: 'joining', shape: { kind: 'duration' }, optional: true },
    { name: 'pause', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    joining: () => 20000,
    pause: () => 10000,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 226, column: 5, text: 'become Acting', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 229, column: 7, text: 'reports[l.from].own := ended(reports[l.from].own, l.job, l.ending, startIsFatal(cluster))', field: 'reports' },
  /* 2 */ { kind: 'assign', file, line: 231, column: 5, text: 'late := []', field: 'late' },
  /* 3 */ { kind: 'assign', file, line: 239, column: 5, text: 'replica := Replica(place: if quorum() then Place(ring: ring, index: 0) else given.place, cluster: cluster)', field: 'replica' },
  /* 4 */ { kind: 'assign', file, line: 240, column: 5, text: 'steps := {}', field: 'steps' },
  /* 5 */ { kind: 'assign', file, line: 241, column: 5, text: 'stale := true', field: 'stale' },
  /* 6 */ { kind: 'assign', file, line: 243, column: 5, text: 'waits := (forall _, report in reports: report.fresh) and not keys(cluster.hosts) subset members', field: 'waits' },
  /* 7 */ { kind: 'if', file, line: 244, column: 8, text: 'waits' },
  /* 8 */ { kind: 'assign', file, line: 244, column: 36, text: 'fresh := false', field: 'fresh' },
  /* 9 */ { kind: 'assign', file, line: 291, column: 7, text: 'replica.cluster.cib.nodes[host] := updated(replica.cluster.cib.nodes[host], own)', field: 'replica' },
  /* 10 */ { kind: 'assign', file, line: 298, column: 9, text: 'replica.cluster.cib.now := max(replica.cluster.cib.now, ending.at)', field: 'replica' },
  /* 11 */ { kind: 'if', file, line: 301, column: 12, text: 'mine == {} or failed(job, ending) or isProbe(job) and ending.code != job.expected' },
  /* 12 */ { kind: 'assign', file, line: 302, column: 11, text: 'stale := true', field: 'stale' },
  /* 13 */ { kind: 'assign', file, line: 304, column: 9, text: 'steps := steps - mine', field: 'steps' },
  /* 14 */ { kind: 'if', file, line: 313, column: 12, text: 'done' },
  /* 15 */ { kind: 'when', file, line: 314, column: 16, text: 'node not in members or exists _, s in steps: fences(s, h)', reason: 'it has come back since' },
  /* 16 */ { kind: 'assign', file, line: 315, column: 11, text: 'replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])', field: 'replica' },
  /* 17 */ { kind: 'assign', file, line: 317, column: 11, text: 'steps := { id: s for id, s in steps where not s.begun or hostOf(s) != Some(h) }', field: 'steps' },
  /* 18 */ { kind: 'assign', file, line: 319, column: 11, text: 'steps := { id: s for id, s in steps where not s.begun or not fences(s, h) }', field: 'steps' },
  /* 19 */ { kind: 'assign', file, line: 320, column: 11, text: 'stale := true', field: 'stale' },
  /* 20 */ { kind: 'assign', file, line: 321, column: 11, text: 'waits := true', field: 'waits' },
  /* 21 */ { kind: 'assign', file, line: 358, column: 9, text: 'replica.cluster.cib.tickets := if granted then others + { ticket: standby } else others', field: 'replica' },
  /* 22 */ { kind: 'assign', file, line: 363, column: 9, text: 'own := forgotten(own, resource)', field: 'own' },
  /* 23 */ { kind: 'assign', file, line: 382, column: 9, text: 'replica.cluster.cib.nodes[h].transient := if on then append(others, attribute(name)) else others', field: 'replica' },
  /* 24 */ { kind: 'if', file, line: 383, column: 12, text: 'node == self' },
  /* 25 */ { kind: 'assign', file, line: 383, column: 27, text: 'own := own with { transient: replica.cluster.cib.nodes[h].transient }', field: 'own' },
  /* 26 */ { kind: 'assign', file, line: 390, column: 5, text: 'own := outdated(own, changed)', field: 'own' },
  /* 27 */ { kind: 'assign', file, line: 411, column: 5, text: 'replica.cluster := cluster', field: 'replica' },
  /* 28 */ { kind: 'when', file, line: 418, column: 10, text: 'not waits', reason: 'nodes may still come' },
  /* 29 */ { kind: 'if', file, line: 419, column: 8, text: 'stale and not underWay()' },
  /* 30 */ { kind: 'assign', file, line: 420, column: 7, text: 'steps := stepsOf(replica.cluster.cib)', field: 'steps' },
  /* 31 */ { kind: 'assign', file, line: 421, column: 7, text: 'stale := false', field: 'stale' },
  /* 32 */ { kind: 'when', file, line: 423, column: 10, text: 'not stale', reason: 'something is under way' },
  /* 33 */ { kind: 'while', file, line: 425, column: 11, text: 'ready != []' },
  /* 34 */ { kind: 'assign', file, line: 436, column: 17, text: 'steps := steps - { id }', field: 'steps' },
  /* 35 */ { kind: 'assign', file, line: 438, column: 9, text: 'steps[id].begun := true', field: 'steps' },
  /* 36 */ { kind: 'if', file, line: 440, column: 12, text: 'Some(h) == place()' },
  /* 37 */ { kind: 'assign', file, line: 443, column: 9, text: 'steps := steps - { id }', field: 'steps' },
  /* 38 */ { kind: 'if', file, line: 445, column: 12, text: 'Some(h) == place()' },
  /* 39 */ { kind: 'assign', file, line: 446, column: 11, text: 'own := unwatched(own, job)', field: 'own' },
  /* 40 */ { kind: 'assign', file, line: 453, column: 9, text: 'steps := steps - { id }', field: 'steps' },
  /* 41 */ { kind: 'if', file, line: 455, column: 12, text: 'Some(h) == place()' },
  /* 42 */ { kind: 'assign', file, line: 455, column: 33, text: 'own := forgiven(own, name)', field: 'own' },
  /* 43 */ { kind: 'assign', file, line: 458, column: 9, text: 'steps := steps - { id }', field: 'steps' },
  /* 44 */ { kind: 'if', file, line: 460, column: 12, text: 'Some(h) == place()' },
  /* 45 */ { kind: 'assign', file, line: 460, column: 33, text: 'own := forgotten(own, name)', field: 'own' },
  /* 46 */ { kind: 'assign', file, line: 463, column: 9, text: 'steps[id].begun := true', field: 'steps' },
  /* 47 */ { kind: 'if', file, line: 465, column: 14, text: 'at == h and self == fencerOf(n)' },
  /* 48 */ { kind: 'assign', file, line: 471, column: 9, text: 'steps := steps - { id }', field: 'steps' },
  /* 49 */ { kind: 'assign', file, line: 473, column: 9, text: 'replica.cluster.cib.nodes[h] := down(node) with { transient: node.transient }', field: 'replica' },
  /* 50 */ { kind: 'if', file, line: 474, column: 12, text: 'Some(h) == place()' },
  /* 51 */ { kind: 'assign', file, line: 483, column: 5, text: 'own := begun(own, job)', field: 'own' },
  /* 52 */ { kind: 'if', file, line: 484, column: 8, text: 'job.interval > 0' },
  /* 53 */ { kind: 'assign', file, line: 485, column: 7, text: 'recurring := recurring + { job }', field: 'recurring' },
  /* 54 */ { kind: 'assign', file, line: 493, column: 5, text: 'recurring := recurring - those', field: 'recurring' },
  /* 55 */ { kind: 'assign', file, line: 494, column: 5, text: 'queue := [j for j in queue where j not in those]', field: 'queue' },
  /* 56 */ { kind: 'if', file, line: 499, column: 8, text: 'exists j in running: same(j, job) and not gives(j, job)' },
  /* 57 */ { kind: 'assign', file, line: 500, column: 7, text: 'queue := append(queue, job)', field: 'queue' },
  /* 58 */ { kind: 'assign', file, line: 502, column: 7, text: 'running := append(running, job)', field: 'running' },
  /* 59 */ { kind: 'assign', file, line: 558, column: 5, text: 'tries[node] := Try(devices: devices, action: action)', field: 'tries' },
  /* 60 */ { kind: 'assign', file, line: 155, column: 5, text: 'become Waiting', field: 'phase' },
  /* 61 */ { kind: 'assign', file, line: 156, column: 5, text: 'ring := installed', field: 'ring' },
  /* 62 */ { kind: 'assign', file, line: 157, column: 5, text: 'members := all', field: 'members' },
  /* 63 */ { kind: 'assign', file, line: 158, column: 5, text: 'reports := {}', field: 'reports' },
  /* 64 */ { kind: 'assign', file, line: 159, column: 5, text: 'late := []', field: 'late' },
  /* 65 */ { kind: 'assign', file, line: 160, column: 5, text: 'fenced := {}', field: 'fenced' },
  /* 66 */ { kind: 'assign', file, line: 161, column: 5, text: 'tries := {}', field: 'tries' },
  /* 67 */ { kind: 'when', file, line: 166, column: 10, text: 'done == ring', reason: 'of an earlier ring' },
  /* 68 */ { kind: 'when', file, line: 171, column: 10, text: 'now != quorate', reason: 'it is as it was' },
  /* 69 */ { kind: 'assign', file, line: 172, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 70 */ { kind: 'if', file, line: 173, column: 8, text: 'self in keys(reports)' },
  /* 71 */ { kind: 'when', file, line: 179, column: 14, text: 'theirs == ring', reason: 'of an earlier ring' },
  /* 72 */ { kind: 'assign', file, line: 180, column: 9, text: 'reports[from] := report', field: 'reports' },
  /* 73 */ { kind: 'when', file, line: 181, column: 14, text: 'members subset keys(reports)', reason: 'not all have said what they bring' },
  /* 74 */ { kind: 'if', file, line: 182, column: 12, text: 'self == furthest()' },
  /* 75 */ { kind: 'when', file, line: 187, column: 14, text: 'theirs == ring', reason: 'of an earlier ring' },
  /* 76 */ { kind: 'when', file, line: 191, column: 14, text: 'from in keys(reports)', reason: 'it will say so' },
  /* 77 */ { kind: 'assign', file, line: 192, column: 9, text: 'reports[from].quorate := now', field: 'reports' },
  /* 78 */ { kind: 'when', file, line: 195, column: 14, text: 'from in keys(reports)', reason: 'it will say so' },
  /* 79 */ { kind: 'assign', file, line: 196, column: 9, text: 'late := append(late, Late(from: from, job: job, ending: ending))', field: 'late' },
  /* 80 */ { kind: 'if', file, line: 199, column: 12, text: 'done' },
  /* 81 */ { kind: 'assign', file, line: 199, column: 19, text: 'fenced := fenced + { node }', field: 'fenced' },
  /* 82 */ { kind: 'if', file, line: 251, column: 8, text: 'quorum()' },
  /* 83 */ { kind: 'assign', file, line: 251, column: 19, text: 'replica.place.index := replica.place.index + 1', field: 'replica' },
  /* 84 */ { kind: 'if', file, line: 257, column: 12, text: 'allowed' },
  /* 85 */ { kind: 'assign', file, line: 259, column: 11, text: 'stale := true', field: 'stale' },
  /* 86 */ { kind: 'if', file, line: 261, column: 12, text: 'from == self' },
  /* 87 */ { kind: 'when', file, line: 264, column: 14, text: 'from in keys(reports)', reason: 'of an earlier ring' },
  /* 88 */ { kind: 'assign', file, line: 265, column: 9, text: 'reports[from].quorate := now', field: 'reports' },
  /* 89 */ { kind: 'assign', file, line: 266, column: 9, text: 'replica.cluster.cib.quorate := quorum()', field: 'replica' },
  /* 90 */ { kind: 'assign', file, line: 267, column: 9, text: 'stale := true', field: 'stale' },
  /* 91 */ { kind: 'assign', file, line: 270, column: 9, text: 'replica.cluster.cib.now := max(replica.cluster.cib.now, now)', field: 'replica' },
  /* 92 */ { kind: 'assign', file, line: 271, column: 9, text: 'stale := true', field: 'stale' },
  /* 93 */ { kind: 'assign', file, line: 274, column: 9, text: 'waits := false', field: 'waits' },
  /* 94 */ { kind: 'assign', file, line: 275, column: 9, text: 'fresh := false', field: 'fresh' },
  /* 95 */ { kind: 'assign', file, line: 276, column: 9, text: 'stale := true', field: 'stale' },
  /* 96 */ { kind: 'when', file, line: 339, column: 10, text: 'self == min(members)', reason: 'the first member says it' },
  /* 97 */ { kind: 'when', file, line: 345, column: 10, text: 'members != {} and self == min(members)', reason: 'the first member says it' },
  /* 98 */ { kind: 'when', file, line: 513, column: 10, text: 'job in toSet(running)', reason: 'nobody asked for it' },
  /* 99 */ { kind: 'assign', file, line: 514, column: 5, text: 'running := [j for j in running where j != job]', field: 'running' },
  /* 100 */ { kind: 'where', file, line: 516, column: 24, text: 'no j in running: same(j, job)' },
  /* 101 */ { kind: 'assign', file, line: 517, column: 9, text: 'queue := [j for j in queue where j != next]', field: 'queue' },
  /* 102 */ { kind: 'when', file, line: 522, column: 10, text: 'job.interval == 0 or job in recurring', reason: 'it was cancelled meanwhile' },
  /* 103 */ { kind: 'if', file, line: 523, column: 8, text: 'job.interval > 0' },
  /* 104 */ { kind: 'when', file, line: 525, column: 10, text: 'job.interval == 0 or failed(job, ending) or pending(job)', reason: 'it is as it was' },
  /* 105 */ { kind: 'assign', file, line: 526, column: 5, text: 'own := ended(own, job, ending, startIsFatal(replica.cluster))', field: 'own' },
  /* 106 */ { kind: 'if', file, line: 572, column: 8, text: 'done' },
  /* 107 */ { kind: 'assign', file, line: 573, column: 7, text: 'tries := tries - { node }', field: 'tries' },
  /* 108 */ { kind: 'where', file, line: 577, column: 23, text: 'exists d in t.devices: d.name == device' },
]

const rules: Rules<ControllerConfig, ControllerState> = {
  state: [
    { name: 'replica', shape: ReplicaShape, durable: true },
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'quorate', shape: { kind: 'bool' }, durable: false },
    { name: 'fresh', shape: { kind: 'bool' }, durable: false },
    { name: 'own', shape: OwnShape, durable: false },
    { name: 'running', shape: { kind: 'list', of: JobShape }, durable: false },
    { name: 'queue', shape: { kind: 'list', of: JobShape }, durable: false },
    { name: 'recurring', shape: { kind: 'set', of: JobShape }, durable: false },
    { name: 'reports', shape: { kind: 'map', key: { kind: 'node' }, of: ReportShape }, durable: false },
    { name: 'late', shape: { kind: 'list', of: LateShape }, durable: false },
    { name: 'fenced', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'tries', shape: { kind: 'map', key: { kind: 'node' }, of: TryShape }, durable: false },
    { name: 'steps', shape: { kind: 'map', key: { kind: 'int' }, of: StepShape }, durable: false, phases: ['Acting'] },
    { name: 'stale', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
    { name: 'waits', shape: { kind: 'bool' }, durable: false, phases: ['Acting'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ControllerState, Open<ControllerState>>(before, write),
}

/** spec/cluster.mu:108 */
export const Controller: Machine<ControllerConfig, ControllerState> = {
  kind: 'machine',
  name: 'Controller',
  module: 'cluster',
  hash: '9ce7af8d121a416dfa21c784b95e25efd1a98c1cf49ae470ce93145cb3887e17',
  config: settings.fields,
  phases: ['Waiting', 'Acting'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'again', tag: true, fields: [{ name: 'job', shape: JobShape }] },
    { kind: 'record', name: 'enough', tag: true, fields: [] },
  ],
  receives: [],
  hears: [RegularShape, SyncDoneShape, QuorumChangedShape, AnnouncedShape, ClockShape, AskShape, EndedShape, ShotShape],
  sends: [],
  emits: [ReleasedShape, RunShape, AnnounceShape, ShootShape, AnswerShape],
  sites,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
