// Written by `npm run gen` from spec/cluster/models/watchdog.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  append,
  dropKeys,
  emptyMap,
  emptySet,
  has,
  intersect,
  merge,
  size,
  union,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { quickStep } from '../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../../src/core/reduce.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { unchallenged } from '../../cluster/authority.ts'
import {
  type AwaitReset,
  AwaitResetShape,
  type ResetOver,
  ResetOverShape,
  type SelfFencing,
  SelfFencingShape,
} from '../../cluster/fencer.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type Cluster,
  type ControllerMessage,
  ControllerMessageShape,
  type Departing,
  DepartingShape,
  type MemberStatus,
  type Serving,
  ServingShape,
  type Synchronized,
  SynchronizedShape,
  noKnowledge,
} from '../../cluster/messages.ts'
import { set, trial, value } from '../../cluster/models/cibs.ts'
import { type Job, emptyHistory } from '../../cluster/outcomes.ts'
import type { Absence } from '../../cluster/peers.ts'
import { type PoweredOff, PoweredOffShape } from '../../cluster/properties.ts'
import {
  type ArmWatchdog,
  ArmWatchdogShape,
  type DisarmWatchdog,
  DisarmWatchdogShape,
  type FeedWatchdog,
  FeedWatchdogShape,
  type WatchdogArmed,
  WatchdogArmedShape,
} from '../../cluster/watchdog.ts'
import { $hashes } from '../../hashes.ts'
import type { ResourceEntry } from '../../policy/cib.ts'
import type { Value } from '../../policy/values.ts'
import { type Regular, RegularShape, type Ring, RingShape, type SyncDone, SyncDoneShape } from '../../totem/types.ts'

/**
 * Node 1 has a watchdog, on which the others rely to fence it. Model time is that of node 1's clock and device, which run as slowly as
 * drift allows. The other nodes' clocks run as fast as it allows.
 */

const file = 'spec/cluster/models/watchdog.mu'
const { div, int, max, min } = partialOps(file)

export type NewView = Rec & { readonly kind: 'NewView'; readonly ring: Ring; readonly members: SortedSet<NodeId> }

export type MulticastMessage = Rec & { readonly kind: 'CastWord'; readonly payload: ControllerMessage }

export type DeliverMessage = Rec & {
  readonly kind: 'GotWord'
  readonly payload: ControllerMessage
  readonly from: NodeId
}

/**
 * Faults. `Deafen`: a node misses all later membership changes, and receives only its own messages. `Stall`: the daemon of node 1
 * stalls before its next write. `Proceed`: it continues. `DaemonDies`: it dies. `ForeignFeed`: another program feeds the device.
 */
export type Deafen = Rec & { readonly kind: 'Deafen' }

export type Stall = Rec & { readonly kind: 'Stall' }

export type Proceed = Rec & { readonly kind: 'Proceed' }

export type DaemonDies = Rec & { readonly kind: 'Perish' }

export type ForeignFeed = Rec & { readonly kind: 'Meddle' }

/** A stop has failed on node 1, and no device can fence it. */
export type FenceSelf = Rec & { readonly kind: 'Condemn' }

export type Depart = Rec & { readonly kind: 'Depart'; readonly vacant: boolean }

export type WatchdogFired = Rec & { readonly kind: 'Bitten' }

export const NewViewShape: RecordShape = {
  kind: 'record',
  name: 'NewView',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const MulticastMessageShape: RecordShape = {
  kind: 'record',
  name: 'CastWord',
  source: 'MulticastMessage',
  tag: true,
  fields: [{ name: 'payload', shape: ControllerMessageShape }],
}

export const DeliverMessageShape: RecordShape = {
  kind: 'record',
  name: 'GotWord',
  source: 'DeliverMessage',
  tag: true,
  fields: [{ name: 'payload', shape: ControllerMessageShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const DeafenShape: RecordShape = { kind: 'record', name: 'Deafen', tag: true, fields: [] }

export const StallShape: RecordShape = { kind: 'record', name: 'Stall', tag: true, fields: [] }

export const ProceedShape: RecordShape = { kind: 'record', name: 'Proceed', tag: true, fields: [] }

export const DaemonDiesShape: RecordShape = {
  kind: 'record',
  name: 'Perish',
  source: 'DaemonDies',
  tag: true,
  fields: [],
}

export const ForeignFeedShape: RecordShape = {
  kind: 'record',
  name: 'Meddle',
  source: 'ForeignFeed',
  tag: true,
  fields: [],
}

export const FenceSelfShape: RecordShape = {
  kind: 'record',
  name: 'Condemn',
  source: 'FenceSelf',
  tag: true,
  fields: [],
}

export const DepartShape: RecordShape = {
  kind: 'record',
  name: 'Depart',
  tag: true,
  fields: [{ name: 'vacant', shape: { kind: 'bool' } }],
}

export const WatchdogFiredShape: RecordShape = {
  kind: 'record',
  name: 'Bitten',
  source: 'WatchdogFired',
  tag: true,
  fields: [],
}

const Cluster$ = maker<Cluster>('source', 'cib', 'hosts')
const ClockTick$ = maker<ControllerMessage>('kind', 'now')
const MulticastMessage$ = maker<MulticastMessage>('kind', 'payload')
const ResetWaitRequest$ = maker<ControllerMessage>('kind', 'ring', 'node', 'time')
const Announced$ = maker<Announced>('kind', 'word', 'from')
const Serving$ = maker<Serving>('kind', 'quorate')
const AwaitReset$ = maker<AwaitReset>('kind', 'node')
const Departing$ = maker<Departing>('kind', 'vacant')
const Ring$ = maker<Ring>('rep', 'seq')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const Synchronized$ = maker<Synchronized>('kind', 'cluster', 'changed', 'verdict', 'protocol')
const MemberStatus$ = maker<MemberStatus>(
  'quorate',
  'fresh',
  'departed',
  'since',
  'panics',
  'now',
  'own',
  'rebooting',
  'unprobed',
  'absences',
  'seen',
)
const StatusReport$ = maker<ControllerMessage>('kind', 'ring', 'report', 'knowledge')
const bite$ = maker<Named>('kind')
const boot$ = maker<Named>('kind')
const WatchdogArmed$ = maker<WatchdogArmed>('kind')
const PoweredOff$ = maker<PoweredOff>('kind', 'machine')
const WatchdogFired$ = maker<WatchdogFired>('kind')

export function withTimeout(all: SortedSet<NodeId>, ms: number): Cluster {
  return Cluster$({
    source: '',
    cib: alter(trial(List.of<string>('a'), true, List.of<number>()), {
      resources: List.of<ResourceEntry>(),
      settings: set(mapOf<string, Value>([['stonith-watchdog-timeout', value('', null, ms)]])),
    }),
    hosts: mapOf<NodeId, number>(all.items.map(n => [n, 0] as const)),
  })
}

export interface WatchdogPeersConfig {
  readonly all: SortedSet<NodeId>
  /** The number of votes that quorum needs. */
  readonly quorum: number
  readonly timeout: number
  /** The drift of each clock, as one part in this number. */
  readonly drift: number
}

export interface WatchdogPeersState {
  readonly view: SortedSet<NodeId>
  readonly seq: number
  readonly proposals: List<number>
  readonly reported: SortedSet<NodeId>
  readonly seen: SortedMap<NodeId, number>
  readonly deaf: boolean
  readonly believes: boolean
  readonly armed: SortedSet<Named>
}

type WatchdogPeersGiven = Given<WatchdogPeersConfig>
type WatchdogPeersReading = Reading<WatchdogPeersConfig, WatchdogPeersState>
type WatchdogPeersWork = Work<WatchdogPeersConfig, WatchdogPeersState>

/** The state before `start`. */
function freshOfWatchdogPeers(): WatchdogPeersState {
  return {
    view: emptySet<NodeId>(),
    seq: 0,
    proposals: List.of<number>(),
    reported: emptySet<NodeId>(),
    seen: emptyMap<NodeId, number>(),
    deaf: false,
    believes: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfWatchdogPeers(state: WatchdogPeersState): Open<WatchdogPeersState> {
  return {
    view: state.view,
    seq: state.seq,
    proposals: state.proposals,
    reported: state.reported,
    seen: state.seen,
    deaf: state.deaf,
    believes: state.believes,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfWatchdogPeers(name: string): Reaction<WatchdogPeersWork> {
  return match<string, Reaction<WatchdogPeersWork>>(name)
    .with('start', () => () => {})
    .with('Deafen', () => x => onDeafen(x))
    .with('NewView', () => (x, { body }) => onNewView(x, body as NewView))
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .with('GotWord', () => (x, { body }) => onDeliverMessage(x, body as DeliverMessage))
    .with('SelfFencing', () => (x, { body }) => onSelfFencing(x, body as SelfFencing))
    .with('Depart', () => (x, { body }) => onDepart(x, body as Depart))
    .with('Condemn', () => x => onFenceSelf(x))
    .with('ResetOver', () => (x, { body }) => onResetOver(x, body as ResetOver))
    .otherwise(() => ignoring('not handled here'))
}

function onDeafen(x: WatchdogPeersWork): void {
  const { state } = x
  state.deaf = x.wrote(5, true)
}

/** The world does not number its views, so the members agree on a number first. */
function onNewView(x: WatchdogPeersWork, { members }: NewView): void {
  const { state } = x
  if (!x.asked(6, !state.deaf)) return x.refuse(6) // it stays on its ring
  state.view = x.wrote(7, members)
  state.reported = x.wrote(8, emptySet<NodeId>())
  x.emit(MulticastMessage$({
    kind: 'CastWord',
    payload: ClockTick$({ kind: 'Ticks', now: int(state.seq + 1, '67:51') }),
  }))
}

function onAnnounce(x: WatchdogPeersWork, { word: msg }: Announce): void {
  x.emit(MulticastMessage$({ kind: 'CastWord', payload: msg }))
}

function onDeliverMessage(x: WatchdogPeersWork, { payload, from: from2 }: DeliverMessage): void {
  const { config, self, state } = x
  if (!x.asked(9, !state.deaf || from2 === self)) return x.refuse(9) // the sender is not in this node's ring
  if (payload.kind === 'Ticks') {
    const { now: number2 } = payload
    propose(x, number2)
  } else if (payload.kind === 'AwaitsReset') {
    const { ring, node, time } = payload
    x.emit(Announced$({
      kind: 'Announced',
      word: ResetWaitRequest$({
        kind: 'AwaitsReset',
        ring,
        node,
        time: div(int(time * int(config.drift - 1, '102:63'), '102:55'), int(config.drift + 1, '102:86'), '102:55'),
      }),
      from: from2,
    }))
  } else {
    x.emit(Announced$({ kind: 'Announced', word: payload, from: from2 }))
  }
  if (!x.asked(10, payload.kind === 'StatusReport')) return x.refuse(10) // the message is not a status report
  state.reported = x.wrote(11, union(state.reported, setOf<NodeId>([from2])))
  if (x.asked(12, same(state.reported, state.view))) {
    x.emit(Serving$({ kind: 'Serving', quorate: size(state.view) >= config.quorum }))
  }
}

function onSelfFencing(x: WatchdogPeersWork, { nodes }: SelfFencing): void {
  const { self, state } = x
  if (x.asked(13, has(nodes, 1) && self !== 1 && self === max(state.view, '113:45'))) {
    x.emit(AwaitReset$({ kind: 'AwaitReset', node: 1 }))
  }
}

function onDepart(x: WatchdogPeersWork, { vacant }: Depart): void {
  x.emit(Departing$({ kind: 'Departing', vacant }))
}

function onFenceSelf(x: WatchdogPeersWork): void {
  x.emit(AwaitReset$({ kind: 'AwaitReset', node: 1 }))
}

function onResetOver(x: WatchdogPeersWork, { done: done2 }: ResetOver): void {
  const { state } = x
  state.believes = x.wrote(14, done2)
}

function propose(x: WatchdogPeersWork, number2: number): void {
  const { state } = x
  state.proposals = x.wrote(0, append(state.proposals, number2))
  if (!x.asked(1, size(state.proposals) === size(state.view))) return // not all have proposed one
  state.seq = x.wrote(2, max(state.proposals, '72:12'))
  state.proposals = x.wrote(3, List.of<number>())
  install(x, Ring$({ rep: min(state.view, '74:23'), seq: state.seq }), state.view)
}

function install(x: WatchdogPeersWork, ring: Ring, members: SortedSet<NodeId>): void {
  const { config, state } = x
  state.seen = x.wrote(
    4,
    merge(
      state.seen,
      mapOf<NodeId, number>(intersect(members, setOf<NodeId>([1])).items.map(n => [n, ring.seq] as const)),
    ),
  )
  x.emit(Regular$({ kind: 'Regular', ring, members }))
  x.emit(SyncDone$({ kind: 'SyncDone', ring }))
  x.emit(Synchronized$({
    kind: 'Synchronized',
    cluster: withTimeout(config.all, config.timeout),
    changed: emptySet<string>(),
    verdict: unchallenged,
    protocol: 12,
  }))
  const report = MemberStatus$({
    quorate: true,
    fresh: false,
    departed: false,
    since: 0,
    panics: false,
    now: 0,
    own: emptyHistory,
    rebooting: emptyMap<NodeId, number>(),
    unprobed: emptySet<Job>(),
    absences: emptyMap<NodeId, Absence>(),
    seen: dropKeys(state.seen, members),
  })
  x.emit(MulticastMessage$({
    kind: 'CastWord',
    payload: StatusReport$({ kind: 'StatusReport', ring, report, knowledge: noKnowledge }),
  }))
}

const settingsOfWatchdogPeers: Settings<WatchdogPeersConfig> = {
  fields: [
    { name: 'all', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'quorum', shape: { kind: 'int' }, optional: true },
    { name: 'timeout', shape: { kind: 'int' }, optional: true },
    { name: 'drift', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    quorum: () => 2,
    timeout: () => -1,
    drift: () => 12,
  },
  requires: [],
}

const sitesOfWatchdogPeers: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 70, column: 5, text: 'proposals := append(proposals, number)', field: 'proposals' },
  /* 1 */ { kind: 'when', file, line: 71, column: 10, text: 'size(proposals) == size(view)', reason: 'not all have proposed one' },
  /* 2 */ { kind: 'assign', file, line: 72, column: 5, text: 'seq := max(proposals)', field: 'seq' },
  /* 3 */ { kind: 'assign', file, line: 73, column: 5, text: 'proposals := []', field: 'proposals' },
  /* 4 */ { kind: 'assign', file, line: 77, column: 5, text: 'seen := seen + { n: ring.seq for n in members & { 1 } }', field: 'seen' },
  /* 5 */ { kind: 'assign', file, line: 60, column: 15, text: 'deaf := true', field: 'deaf' },
  /* 6 */ { kind: 'when', file, line: 64, column: 10, text: 'not deaf', reason: 'it stays on its ring' },
  /* 7 */ { kind: 'assign', file, line: 65, column: 5, text: 'view := members', field: 'view' },
  /* 8 */ { kind: 'assign', file, line: 66, column: 5, text: 'reported := {}', field: 'reported' },
  /* 9 */ { kind: 'when', file, line: 98, column: 10, text: 'not deaf or from == self', reason: 'the sender is not in this node\'s ring' },
  /* 10 */ { kind: 'when', file, line: 107, column: 10, text: 'payload is StatusReport(_, _, _)', reason: 'the message is not a status report' },
  /* 11 */ { kind: 'assign', file, line: 108, column: 5, text: 'reported := reported + { from }', field: 'reported' },
  /* 12 */ { kind: 'if', file, line: 109, column: 8, text: 'reported == view' },
  /* 13 */ { kind: 'if', file, line: 113, column: 8, text: '1 in nodes and self != 1 and self == max(view)' },
  /* 14 */ { kind: 'assign', file, line: 117, column: 24, text: 'believes := done', field: 'believes' },
]

const rulesOfWatchdogPeers: Rules<WatchdogPeersConfig, WatchdogPeersState> = {
  state: [
    { name: 'view', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'seq', shape: { kind: 'int' }, durable: false },
    { name: 'proposals', shape: { kind: 'list', of: { kind: 'int' } }, durable: false },
    { name: 'reported', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'seen', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'deaf', shape: { kind: 'bool' }, durable: false },
    { name: 'believes', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfWatchdogPeers,
  react: reactOfWatchdogPeers,
  draft: (before, write) => produce<WatchdogPeersState, Open<WatchdogPeersState>>(before, write),
}

/** Stands in for the ring, the controller and the fencer. */
export const WatchdogPeers: Machine<WatchdogPeersConfig, WatchdogPeersState, {
  hears: Deafen | NewView | Announce | DeliverMessage | SelfFencing | Depart | FenceSelf | ResetOver,
  emits: Regular | SyncDone | Synchronized | MulticastMessage | Announced | Serving | AwaitReset | Departing,
  messages: never,
}> = {
  kind: 'machine',
  name: 'WatchdogPeers',
  module: 'cluster/models/watchdog',
  hash: $hashes['cluster/models/watchdog.WatchdogPeers'],
  imports: 'b1a7e274ac5d697f',
  config: settingsOfWatchdogPeers.fields,
  phases: [],
  state: rulesOfWatchdogPeers.state,
  timers: [],
  receives: [],
  hears: [
    DeafenShape,
    NewViewShape,
    AnnounceShape,
    DeliverMessageShape,
    SelfFencingShape,
    DepartShape,
    FenceSelfShape,
    ResetOverShape,
  ],
  sends: [],
  emits: [
    RegularShape,
    SyncDoneShape,
    SynchronizedShape,
    MulticastMessageShape,
    AnnouncedShape,
    ServingShape,
    AwaitResetShape,
    DepartingShape,
  ],
  sites: sitesOfWatchdogPeers,
  rules: rulesOfWatchdogPeers,
  configure: (self, given) => configure(settingsOfWatchdogPeers, self, given),
  initial: (context, kept) => firstState(rulesOfWatchdogPeers, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfWatchdogPeers, context, state, input, watch),
  quick: quickStep(rulesOfWatchdogPeers, copyOfWatchdogPeers),
}

export type WatchdogChipPhase = 'Writing' | 'Stalling' | 'Stalled' | 'Closed'

export interface WatchdogChipConfig {
  readonly takes: number
  readonly magicClose: boolean
}

export interface WatchdogChipState {
  readonly phase: WatchdogChipPhase
  readonly armed: SortedSet<Named>
}

type WatchdogChipGiven = Given<WatchdogChipConfig>
type WatchdogChipReading = Reading<WatchdogChipConfig, WatchdogChipState>
type WatchdogChipWork = Work<WatchdogChipConfig, WatchdogChipState>

const bite: Named = bite$({ kind: 'bite' })

const boot: Named = boot$({ kind: 'boot' })

/** The state before `start`. */
function freshOfWatchdogChip(): WatchdogChipState {
  return {
    phase: 'Writing',
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfWatchdogChip(state: WatchdogChipState): Open<WatchdogChipState> {
  return {
    phase: state.phase,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfWatchdogChip(name: string, phase: WatchdogChipPhase): Reaction<WatchdogChipWork> {
  return match<string, Reaction<WatchdogChipWork>>(name)
    .with('start', () => x => onStart(x))
    .with('boot', () => ignoring('it lets time pass where no watchdog is armed'))
    .with('ArmWatchdog', () => x => onArmWatchdog(x))
    .with('FeedWatchdog', () => x => onFeedWatchdog(x))
    .with('DisarmWatchdog', () => x => onDisarmWatchdog(x))
    .with('Stall', () => x => onStall(x))
    .with('Proceed', () => x => onProceed(x))
    .with('Perish', () => x => onDaemonDies(x))
    .with('Meddle', () => x => onForeignFeed(x))
    .with('bite', () => x => onBite(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: WatchdogChipWork): void {
  x.arm(boot, 1000)
}

function onArmWatchdog(x: WatchdogChipWork): void {
  const { config, state } = x
  if (!x.asked(1, state.phase === 'Writing')) return x.refuse(1) // the daemon does not run
  x.arm(bite, config.takes)
  x.emit(WatchdogArmed$({ kind: 'WatchdogArmed' }))
}

function onFeedWatchdog(x: WatchdogChipWork): void {
  const { state } = x
  if (x.asked(2, state.phase === 'Writing')) {
    feed(x)
  }
  if (x.asked(3, state.phase === 'Stalling')) {
    x.become(4, 'Stalled')
  }
}

function onDisarmWatchdog(x: WatchdogChipWork): void {
  x.cancel(bite)
}

function onStall(x: WatchdogChipWork): void {
  const { state } = x
  if (x.asked(5, state.phase === 'Writing')) {
    x.become(6, 'Stalling')
  }
}

function onProceed(x: WatchdogChipWork): void {
  const { state } = x
  if (!x.asked(7, state.phase === 'Stalled')) return x.refuse(7) // no write is waiting
  x.become(8, 'Writing')
  feed(x)
}

function onDaemonDies(x: WatchdogChipWork): void {
  const { config } = x
  x.become(9, 'Closed')
  if (x.asked(10, config.magicClose)) {
    feed(x)
  } else {
    x.cancel(bite)
  }
}

function onForeignFeed(x: WatchdogChipWork): void {
  feed(x)
}

function onBite(x: WatchdogChipWork): void {
  const { self } = x
  x.emit(PoweredOff$({ kind: 'PoweredOff', machine: self }))
  x.emit(WatchdogFired$({ kind: 'Bitten' }))
}

function feed(x: WatchdogChipWork): void {
  const { config, state } = x
  if (x.asked(0, has(state.armed, bite))) {
    x.arm(bite, config.takes)
  }
}

const settingsOfWatchdogChip: Settings<WatchdogChipConfig> = {
  fields: [
    { name: 'takes', shape: { kind: 'duration' }, optional: false },
    { name: 'magicClose', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    magicClose: () => true,
  },
  requires: [],
}

const sitesOfWatchdogChip: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 134, column: 8, text: 'armed(bite)' },
  /* 1 */ { kind: 'when', file, line: 137, column: 10, text: 'phase == Writing', reason: 'the daemon does not run' },
  /* 2 */ { kind: 'if', file, line: 142, column: 8, text: 'phase == Writing' },
  /* 3 */ { kind: 'if', file, line: 143, column: 8, text: 'phase == Stalling' },
  /* 4 */ { kind: 'assign', file, line: 143, column: 28, text: 'become Stalled', field: 'phase' },
  /* 5 */ { kind: 'if', file, line: 147, column: 8, text: 'phase == Writing' },
  /* 6 */ { kind: 'assign', file, line: 147, column: 27, text: 'become Stalling', field: 'phase' },
  /* 7 */ { kind: 'when', file, line: 150, column: 10, text: 'phase == Stalled', reason: 'no write is waiting' },
  /* 8 */ { kind: 'assign', file, line: 151, column: 5, text: 'become Writing', field: 'phase' },
  /* 9 */ { kind: 'assign', file, line: 155, column: 5, text: 'become Closed', field: 'phase' },
  /* 10 */ { kind: 'if', file, line: 156, column: 8, text: 'config.magicClose' },
]

const rulesOfWatchdogChip: Rules<WatchdogChipConfig, WatchdogChipState> = {
  state: [],
  fresh: freshOfWatchdogChip,
  react: reactOfWatchdogChip,
  draft: (before, write) => produce<WatchdogChipState, Open<WatchdogChipState>>(before, write),
}

/** Simulates the watchdog device and its Linux driver. */
export const WatchdogChip: Machine<WatchdogChipConfig, WatchdogChipState, {
  hears: ArmWatchdog | FeedWatchdog | DisarmWatchdog | Stall | Proceed | DaemonDies | ForeignFeed,
  emits: WatchdogArmed | PoweredOff | WatchdogFired,
  messages: never,
}> = {
  kind: 'machine',
  name: 'WatchdogChip',
  module: 'cluster/models/watchdog',
  hash: $hashes['cluster/models/watchdog.WatchdogChip'],
  imports: 'b1a7e274ac5d697f',
  config: settingsOfWatchdogChip.fields,
  phases: ['Writing', 'Stalling', 'Stalled', 'Closed'],
  state: rulesOfWatchdogChip.state,
  timers: [
    { kind: 'record', name: 'bite', tag: true, fields: [] },
    { kind: 'record', name: 'boot', tag: true, fields: [] },
  ],
  receives: [],
  hears: [
    ArmWatchdogShape,
    FeedWatchdogShape,
    DisarmWatchdogShape,
    StallShape,
    ProceedShape,
    DaemonDiesShape,
    ForeignFeedShape,
  ],
  sends: [],
  emits: [WatchdogArmedShape, PoweredOffShape, WatchdogFiredShape],
  sites: sitesOfWatchdogChip,
  rules: rulesOfWatchdogChip,
  configure: (self, given) => configure(settingsOfWatchdogChip, self, given),
  initial: (context, kept) => firstState(rulesOfWatchdogChip, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfWatchdogChip, context, state, input, watch),
  quick: quickStep(rulesOfWatchdogChip, copyOfWatchdogChip),
}
