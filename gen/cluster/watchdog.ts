// Written by `npm run gen` from spec/cluster/watchdog.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  keepPairs,
  keysOf,
  mapValues,
  pairs,
  put,
  size,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type AwaitReset,
  AwaitResetShape,
  type ResetOver,
  ResetOverShape,
  type SelfFencing,
  SelfFencingShape,
} from '../cluster/fencer.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type Cluster,
  type ControllerMessage,
  type Departing,
  DepartingShape,
  type Reconfigured,
  ReconfiguredShape,
  type Serving,
  ServingShape,
  type Synchronized,
  SynchronizedShape,
  ringNodesOf,
} from '../cluster/messages.ts'
import { $hashes } from '../hashes.ts'
import { optionsOf } from '../policy/unpack/options.ts'
import { durationValue, emptyContext, merged } from '../policy/values.ts'
import { type Regular, RegularShape, type Ring, RingShape, type SyncDone, SyncDoneShape } from '../totem/types.ts'

/**
 * Self-fencing by a watchdog device (`stonith-watchdog-timeout`), in the role of diskless SBD.
 *
 * A node feeds its watchdog only while it holds a lease. It multicasts `Heartbeat`s, and the lease is renewed when a majority of the
 * nodes has answered with `HeartbeatAck`. Each heartbeat announces the node's deadline: the longest time from the last renewal to its
 * reset.
 *
 * To fence a lost node, a member multicasts `ResetWaitRequest`. Every member waits for at least the deadline, and then multicasts
 * `ResetWaitDone`. The node counts as fenced when all members of a quorate majority have waited on one ring without it. Majorities
 * intersect, so its lease cannot have been renewed in that time. The argument does not depend on when, or whether, the lost node
 * notices the partition.
 *
 * cluster/models/watchdog checks that a node has been reset by the time it counts as fenced (`wasReset`, in `WatchdogSplit` and
 * others). That rests on these assumptions, each with a model that shows the violation without it:
 *
 * - The device resets the machine within its timeout (`WatchdogSlowDevice`), even after the daemon has died (`WatchdogStopsOnClose`).
 * - No other process feeds the device (`WatchdogFedByAnother`).
 * - Clocks and devices drift by at most a twelfth (`WatchdogDrifting`).
 */

const file = 'spec/cluster/watchdog.mu'
const { delay, div, int, valueAt } = partialOps(file)

/** Asks the runtime to open the device, which starts it. `WatchdogArmed` reports success. */
export type ArmWatchdog = Rec & { readonly kind: 'ArmWatchdog' }

export type WatchdogArmed = Rec & { readonly kind: 'WatchdogArmed' }

export type FeedWatchdog = Rec & { readonly kind: 'FeedWatchdog' }

export type DisarmWatchdog = Rec & { readonly kind: 'DisarmWatchdog' }

/**
 * This node has stopped feeding its watchdog: because it is to be `fenced`, or else because its lease has expired.
 */
export type WatchdogStarved = Rec & { readonly kind: 'WatchdogStarved'; readonly fenced: boolean }

/**
 * The reason why a cluster does not use watchdogs. With `TwoNodes`, neither is a majority alone, so the loss of one would reset the
 * other.
 */
export type DisabledReason = 'NoTimeout' | 'NoFencing' | 'QuorumIgnored' | 'Maintenance' | 'TwoNodes'

/**
 * The CIB's settings for watchdog fencing. `hosts` are its ring nodes. With a negative `timeout`, each node's own deadline is used.
 */
export type WatchdogSettings = Rec & {
  readonly timeout: number
  readonly hosts: SortedSet<NodeId>
  readonly hindrance: DisabledReason | null
}

/** A node's announced deadline. `seq` is the sequence number of the last ring on which it was announced. */
export type Deadline = Rec & { readonly seq: number; readonly after: number }

export const ArmWatchdogShape: RecordShape = { kind: 'record', name: 'ArmWatchdog', tag: true, fields: [] }

export const WatchdogArmedShape: RecordShape = { kind: 'record', name: 'WatchdogArmed', tag: true, fields: [] }

export const FeedWatchdogShape: RecordShape = { kind: 'record', name: 'FeedWatchdog', tag: true, fields: [] }

export const DisarmWatchdogShape: RecordShape = { kind: 'record', name: 'DisarmWatchdog', tag: true, fields: [] }

export const WatchdogStarvedShape: RecordShape = {
  kind: 'record',
  name: 'WatchdogStarved',
  tag: true,
  fields: [{ name: 'fenced', shape: { kind: 'bool' } }],
}

export const DisabledReasonShape: EnumShape = {
  kind: 'enum',
  name: 'Hindrance',
  source: 'DisabledReason',
  cases: [
    { name: 'NoTimeout', fields: [] },
    { name: 'NoFencing', fields: [] },
    { name: 'QuorumIgnored', fields: [] },
    { name: 'Maintenance', fields: [] },
    { name: 'TwoNodes', fields: [] },
  ],
}

export const WatchdogSettingsShape: RecordShape = {
  kind: 'record',
  name: 'Terms',
  source: 'WatchdogSettings',
  tag: false,
  fields: [
    { name: 'timeout', shape: { kind: 'duration' } },
    { name: 'hosts', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'hindrance', shape: { kind: 'option', of: DisabledReasonShape } },
  ],
}

export const DeadlineShape: RecordShape = {
  kind: 'record',
  name: 'Deadline',
  tag: false,
  fields: [{ name: 'seq', shape: { kind: 'int' } }, { name: 'after', shape: { kind: 'duration' } }],
}

const WatchdogSettings$ = maker<WatchdogSettings>('timeout', 'hosts', 'hindrance')
const beat$ = maker<Named>('kind')
const held$ = maker<Named>('kind')
const asked$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const FeedWatchdog$ = maker<FeedWatchdog>('kind')
const WatchdogStarved$ = maker<WatchdogStarved>('kind', 'fenced')
const ArmWatchdog$ = maker<ArmWatchdog>('kind')
const ResetOver$ = maker<ResetOver>('kind', 'node', 'done')
const Heartbeat$ = maker<ControllerMessage>('kind', 'ring', 'deadline')
const Announce$ = maker<Announce>('kind', 'word')
const DisarmWatchdog$ = maker<DisarmWatchdog>('kind')
const wait$ = maker<Wait>('kind', 'node')
const ResetWaitRequest$ = maker<ControllerMessage>('kind', 'ring', 'node', 'time')
const ResetWaitDone$ = maker<ControllerMessage>('kind', 'ring', 'node')
const Deadline$ = maker<Deadline>('seq', 'after')
const HeartbeatAck$ = maker<ControllerMessage>('kind', 'ring', 'node')
const SelfFencing$ = maker<SelfFencing>('kind', 'nodes')

export const noWatchdogSettings: WatchdogSettings = WatchdogSettings$({
  timeout: 0,
  hosts: emptySet<NodeId>(),
  hindrance: 'NoTimeout',
})

export function watchdogSettingsOf(cluster: Cluster): WatchdogSettings {
  const given2 = merged(cluster.cib.settings, emptyContext)
  const timeout = durationValue(
    given2,
    'fencing-watchdog-timeout',
    durationValue(given2, 'stonith-watchdog-timeout', 0),
  )
  const hosts = ringNodesOf(cluster)
  if (timeout === 0) {
    return alter(noWatchdogSettings, { hosts })
  }
  const options = optionsOf(cluster.cib)
  const hindrance: DisabledReason | null = (!options.fencing
    ? 'NoFencing'
    : options.policy === 'Ignore'
        ? 'QuorumIgnored'
        : size(hosts) === 2 ? 'TwoNodes' : options.maintenance ? 'Maintenance' : null) as DisabledReason | null
  return WatchdogSettings$({ timeout: int(timeout * 1, '52:36'), hosts, hindrance })
}

/**
 * The longest time from the renewal of a lease to the reset. The device's timeout counts three times: the daemon may stall between its
 * decision and the write, Linux feeds the device once more when the daemon dies, and then the device runs out. A tenth is added for
 * drift.
 */
export function deadlineOf(lease: number, device: number): number {
  return div(int(int(lease + int(device * 3, '58:71'), '58:63') * 11, '58:62'), 10, '58:62')
}

/** Whether a node with this deadline can be fenced by its watchdog. */
export function fits(terms: WatchdogSettings, deadline2: number): boolean {
  return terms.hindrance === null && (terms.timeout < 0 || deadline2 <= terms.timeout)
}

export function isMajority(some: SortedSet<NodeId>, terms: WatchdogSettings): boolean {
  return 2 * size(intersect(some, terms.hosts)) > size(terms.hosts)
}

export type WatchdogPhase = 'Disarmed' | 'Armed' | 'Doomed'

export interface WatchdogConfig {
  /** The timeout of the device. */
  readonly device: number
  /** The length of the lease, which must outlast a membership change. */
  readonly lease: number
  /** The interval between heartbeats, and between writes to the device. */
  readonly period: number
}

export interface WatchdogState {
  readonly phase: WatchdogPhase
  /** The settings of the current CIB. */
  readonly terms: WatchdogSettings
  /** The current ring. */
  readonly current: Ring
  /** For each member, the number of heartbeats that it has not acknowledged. */
  readonly owed: SortedMap<NodeId, number>
  /** The controller is acting on this ring, with quorum. */
  readonly serving: boolean
  /** This node has completed its shutdown. */
  readonly leaving: boolean
  /**
   * The last heartbeat retracted the deadline, on a quorate ring. The device is disarmed when all members have acknowledged it.
   */
  readonly retracting: boolean
  readonly armed: SortedSet<Named>
}

type WatchdogGiven = Given<WatchdogConfig>
type WatchdogReading = Reading<WatchdogConfig, WatchdogState>
type WatchdogWork = Work<WatchdogConfig, WatchdogState>

const beat: Named = beat$({ kind: 'beat' })

/** The remaining lease. */
const held: Named = held$({ kind: 'held' })

/**
 * The lease that the last heartbeat requests. It runs from the time of sending, and becomes `held` when a majority has answered.
 */
const asked: Named = asked$({ kind: 'asked' })

/** The state before `start`. */
function freshOfWatchdog({ self }: WatchdogGiven): WatchdogState {
  return {
    phase: 'Disarmed',
    terms: noWatchdogSettings,
    current: Ring$({ rep: self, seq: 0 }),
    owed: emptyMap<NodeId, number>(),
    serving: false,
    leaving: false,
    retracting: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfWatchdog(state: WatchdogState): Open<WatchdogState> {
  return {
    phase: state.phase,
    terms: state.terms,
    current: state.current,
    owed: state.owed,
    serving: state.serving,
    leaving: state.leaving,
    retracting: state.retracting,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfWatchdog(name: string, phase: WatchdogPhase): Reaction<WatchdogWork> {
  return match<string, Reaction<WatchdogWork>>(name)
    .with('start', () => () => {})
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('Reconfigured', () => (x, { body }) => onReconfigured(x, body as Reconfigured))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => x => onSyncDone(x))
    .with('Serving', () => (x, { body }) => onServing(x, body as Serving))
    .with('beat', () => x => onBeat(x))
    .with('held', () => x => onHeld(x))
    .with('asked', () => ignoring('only the timer\'s remaining time is used'))
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .with('WatchdogArmed', () => x => onWatchdogArmed(x))
    .with('Departing', () => (x, { body }) => onDeparting(x, body as Departing))
    .with('AwaitReset', () => (x, { body }) => onAwaitReset(x, body as AwaitReset))
    .otherwise(() => ignoring('not handled here'))
}

function onSynchronized(x: WatchdogWork, { cluster }: Synchronized): void {
  const { state } = x
  state.terms = x.wrote(6, watchdogSettingsOf(cluster))
}

function onReconfigured(x: WatchdogWork, { cluster }: Reconfigured): void {
  const { state } = x
  // it does not concern watchdogs
  if (!x.asked(7, !same(watchdogSettingsOf(cluster), state.terms))) return x.refuse(7)
  state.terms = x.wrote(8, watchdogSettingsOf(cluster))
  heartbeat(x)
}

function onRegular(x: WatchdogWork, { ring, members }: Regular): void {
  const { state } = x
  state.current = x.wrote(9, ring)
  state.owed = x.wrote(10, mapOf<NodeId, number>(members.items.map(n => [n, 0] as const)))
  state.serving = x.wrote(11, false)
  state.retracting = x.wrote(12, false)
}

/**
 * Announces the deadline on the new ring before the controllers' reports, on which `WatchdogWitness` drops those of earlier rings.
 */
function onSyncDone(x: WatchdogWork): void {
  heartbeat(x)
}

function onServing(x: WatchdogWork, { quorate }: Serving): void {
  const { state } = x
  state.serving = x.wrote(13, quorate)
  heartbeat(x)
}

function onBeat(x: WatchdogWork): void {
  const { config, state } = x
  if (x.asked(14, state.phase === 'Armed')) {
    if (x.asked(15, x.left('spec/cluster/watchdog.mu:134:10', held) > 0)) {
      x.emit(FeedWatchdog$({ kind: 'FeedWatchdog' }))
    }
    x.arm(beat, config.period)
  }
  if (x.asked(16, isMajority(answered(x), state.terms))) {
    heartbeat(x)
  }
}

function onHeld(x: WatchdogWork): void {
  const { state } = x
  if (x.asked(17, state.phase === 'Armed')) {
    x.emit(WatchdogStarved$({ kind: 'WatchdogStarved', fenced: false }))
  }
}

function onAnnounced(x: WatchdogWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  // the message is for another machine or node, or from an earlier ring
  if (!x.asked(18, msg.kind === 'HeartbeatAck')) return x.refuse(18)
  if (msg.kind === 'HeartbeatAck') {
    const { ring, node } = msg
    // the message is for another machine or node, or from an earlier ring
    if (!x.asked(19, same(ring, state.current) && node === self && has(keysOf(state.owed), from2))) return x.refuse(19)
    state.owed = x.wrote(20, put(state.owed, from2, int(valueAt(state.owed, from2, '147:19') - 1, '147:19')))
    // no majority has answered the last heartbeat
    if (!x.asked(21, isMajority(answered(x), state.terms))) return x.refuse(21)
    if (x.asked(22, x.left('spec/cluster/watchdog.mu:149:8', asked) > 0)) {
      x.arm(held, delay(x.left('spec/cluster/watchdog.mu:149:40', asked), '149:27'))
    }
    x.cancel(asked)
    // some member may still count on the deadline
    if (!x.asked(23, same(answered(x), keysOf(state.owed)))) return x.refuse(23)
    if (x.asked(24, state.phase === 'Disarmed' && useful(x) && state.serving)) {
      x.emit(ArmWatchdog$({ kind: 'ArmWatchdog' }))
    }
    if (x.asked(25, state.retracting && !useful(x))) {
      disarm(x)
    }
  } else {}
}

function onWatchdogArmed(x: WatchdogWork): void {
  const { state } = x
  if (!x.asked(26, state.phase === 'Disarmed')) return x.refuse(26) // the device is already armed
  x.become(27, 'Armed')
  if (x.asked(28, useful(x))) {
    heartbeat(x)
  } else {
    disarm(x)
  }
}

/**
 * A node that leaves resources running must retract its deadline before it disarms. Without quorum it cannot, and is reset.
 */
function onDeparting(x: WatchdogWork, { vacant }: Departing): void {
  const { state } = x
  state.leaving = x.wrote(29, true)
  heartbeat(x)
  if (x.asked(30, vacant)) {
    disarm(x)
  }
}

/**
 * This node is asked to fence itself, and stops feeding the device. The others then lose it, and wait as for any lost node.
 */
function onAwaitReset(x: WatchdogWork, { node }: AwaitReset): void {
  const { self, state } = x
  if (!x.asked(31, node === self)) return x.refuse(31) // the target is another node
  if (x.asked(32, state.phase === 'Disarmed')) {
    x.emit(ResetOver$({ kind: 'ResetOver', node, done: false }))
  } else {
    x.become(33, 'Doomed')
    x.emit(WatchdogStarved$({ kind: 'WatchdogStarved', fenced: true }))
  }
}

function heartbeat(x: WatchdogWork): void {
  const { config, state } = x
  if (!x.asked(0, state.phase !== 'Disarmed' || useful(x) && state.serving)) return // there is nothing to renew
  const offered = state.phase === 'Doomed' || state.phase === 'Armed' && useful(x)
  state.retracting = x.wrote(1, !offered && state.serving)
  state.owed = x.wrote(2, mapValues(state.owed, count => int(count + 1, '126:18')))
  x.arm(asked, config.lease)
  if (x.asked(3, !has(state.armed, beat))) {
    x.arm(beat, config.period)
  }
  x.emit(Announce$({
    kind: 'Announce',
    word: Heartbeat$({ kind: 'Heartbeat', ring: state.current, deadline: offered ? deadline(x) : null }),
  }))
}

function disarm(x: WatchdogWork): void {
  const { state } = x
  if (!x.asked(4, state.phase === 'Armed')) return // the device is disarmed, or must reset this node
  x.become(5, 'Disarmed')
  x.emit(DisarmWatchdog$({ kind: 'DisarmWatchdog' }))
}

function deadline({ config }: WatchdogGiven): number {
  return deadlineOf(config.lease, config.device)
}

/** Whether this node should have its watchdog armed. */
function useful(x: WatchdogReading): boolean {
  const { self, state } = x
  return fits(state.terms, deadline(x)) && has(state.terms.hosts, self) && !state.leaving
}

/** The members that have acknowledged every heartbeat. */
function answered({ state }: WatchdogReading): SortedSet<NodeId> {
  return setOf<NodeId>(pairs(state.owed).filter(([n, count]) => count === 0).map(([n, count]) => n))
}

const settingsOfWatchdog: Settings<WatchdogConfig> = {
  fields: [
    { name: 'device', shape: { kind: 'duration' }, optional: false },
    { name: 'lease', shape: { kind: 'duration' }, optional: true },
    { name: 'period', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    lease: () => 10000,
    period: () => 1000,
  },
  requires: [],
}

const sitesOfWatchdog: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 123, column: 10, text: 'phase != Disarmed or useful() and serving', reason: 'there is nothing to renew' },
  /* 1 */ { kind: 'assign', file, line: 125, column: 5, text: 'retracting := not offered and serving', field: 'retracting' },
  /* 2 */ { kind: 'assign', file, line: 126, column: 5, text: 'owed := { n: count + 1 for n, count in owed }', field: 'owed' },
  /* 3 */ { kind: 'if', file, line: 128, column: 8, text: 'not armed(beat)' },
  /* 4 */ { kind: 'when', file, line: 162, column: 10, text: 'phase == Armed', reason: 'the device is disarmed, or must reset this node' },
  /* 5 */ { kind: 'assign', file, line: 163, column: 5, text: 'become Disarmed', field: 'phase' },
  /* 6 */ { kind: 'assign', file, line: 103, column: 30, text: 'terms := watchdogSettingsOf(cluster)', field: 'terms' },
  /* 7 */ { kind: 'when', file, line: 105, column: 10, text: 'watchdogSettingsOf(cluster) != terms', reason: 'it does not concern watchdogs' },
  /* 8 */ { kind: 'assign', file, line: 106, column: 5, text: 'terms := watchdogSettingsOf(cluster)', field: 'terms' },
  /* 9 */ { kind: 'assign', file, line: 110, column: 5, text: 'current := ring', field: 'current' },
  /* 10 */ { kind: 'assign', file, line: 111, column: 5, text: 'owed := { n: 0 for n in members }', field: 'owed' },
  /* 11 */ { kind: 'assign', file, line: 112, column: 5, text: 'serving := false', field: 'serving' },
  /* 12 */ { kind: 'assign', file, line: 113, column: 5, text: 'retracting := false', field: 'retracting' },
  /* 13 */ { kind: 'assign', file, line: 118, column: 5, text: 'serving := quorate', field: 'serving' },
  /* 14 */ { kind: 'if', file, line: 133, column: 8, text: 'phase == Armed' },
  /* 15 */ { kind: 'if', file, line: 134, column: 10, text: 'left(held) > 0s' },
  /* 16 */ { kind: 'if', file, line: 137, column: 8, text: 'isMajority(answered(), terms)' },
  /* 17 */ { kind: 'if', file, line: 140, column: 8, text: 'phase == Armed' },
  /* 18 */ { kind: 'when', file, line: 145, column: 10, text: 'msg is HeartbeatAck(ring, node) and ring == current and node == self and from in keys(owed)', reason: 'the message is for another machine or node, or from an earlier ring' },
  /* 19 */ { kind: 'when', file, line: 145, column: 46, text: 'ring == current and node == self and from in keys(owed)', reason: 'the message is for another machine or node, or from an earlier ring' },
  /* 20 */ { kind: 'assign', file, line: 147, column: 5, text: 'owed[from] := owed[from] - 1', field: 'owed' },
  /* 21 */ { kind: 'when', file, line: 148, column: 10, text: 'isMajority(answered(), terms)', reason: 'no majority has answered the last heartbeat' },
  /* 22 */ { kind: 'if', file, line: 149, column: 8, text: 'left(asked) > 0s' },
  /* 23 */ { kind: 'when', file, line: 151, column: 10, text: 'answered() == keys(owed)', reason: 'some member may still count on the deadline' },
  /* 24 */ { kind: 'if', file, line: 152, column: 8, text: 'phase == Disarmed and useful() and serving' },
  /* 25 */ { kind: 'if', file, line: 153, column: 8, text: 'retracting and not useful()' },
  /* 26 */ { kind: 'when', file, line: 157, column: 10, text: 'phase == Disarmed', reason: 'the device is already armed' },
  /* 27 */ { kind: 'assign', file, line: 158, column: 5, text: 'become Armed', field: 'phase' },
  /* 28 */ { kind: 'if', file, line: 159, column: 8, text: 'useful()' },
  /* 29 */ { kind: 'assign', file, line: 169, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 30 */ { kind: 'if', file, line: 171, column: 8, text: 'vacant' },
  /* 31 */ { kind: 'when', file, line: 176, column: 10, text: 'node == self', reason: 'the target is another node' },
  /* 32 */ { kind: 'if', file, line: 177, column: 8, text: 'phase == Disarmed' },
  /* 33 */ { kind: 'assign', file, line: 180, column: 7, text: 'become Doomed', field: 'phase' },
]

const rulesOfWatchdog: Rules<WatchdogConfig, WatchdogState> = {
  state: [
    { name: 'terms', shape: WatchdogSettingsShape, durable: false },
    { name: 'current', shape: RingShape, durable: false },
    { name: 'owed', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'serving', shape: { kind: 'bool' }, durable: false },
    { name: 'leaving', shape: { kind: 'bool' }, durable: false },
    { name: 'retracting', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfWatchdog,
  react: reactOfWatchdog,
  draft: (before, write) => produce<WatchdogState, Open<WatchdogState>>(before, write),
}

/** Renews this node's lease and feeds its device. */
export const Watchdog: Machine<WatchdogConfig, WatchdogState, {
  hears: Synchronized
    | Reconfigured
    | Regular
    | SyncDone
    | Serving
    | Announced
    | WatchdogArmed
    | Departing
    | AwaitReset,
  emits: Announce | DisarmWatchdog | FeedWatchdog | WatchdogStarved | ArmWatchdog | ResetOver,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Watchdog',
  module: 'cluster/watchdog',
  hash: $hashes['cluster/watchdog.Watchdog'],
  imports: '56313be72e07d6d2',
  config: settingsOfWatchdog.fields,
  phases: ['Disarmed', 'Armed', 'Doomed'],
  state: rulesOfWatchdog.state,
  timers: [
    { kind: 'record', name: 'beat', tag: true, fields: [] },
    { kind: 'record', name: 'held', tag: true, fields: [] },
    { kind: 'record', name: 'asked', tag: true, fields: [] },
  ],
  receives: [],
  hears: [
    SynchronizedShape,
    ReconfiguredShape,
    RegularShape,
    SyncDoneShape,
    ServingShape,
    AnnouncedShape,
    WatchdogArmedShape,
    DepartingShape,
    AwaitResetShape,
  ],
  sends: [],
  emits: [
    AnnounceShape,
    DisarmWatchdogShape,
    FeedWatchdogShape,
    WatchdogStarvedShape,
    ArmWatchdogShape,
    ResetOverShape,
  ],
  sites: sitesOfWatchdog,
  rules: rulesOfWatchdog,
  configure: (self, given) => configure(settingsOfWatchdog, self, given),
  initial: (context, kept) => firstState(rulesOfWatchdog, context, kept),
  step: (context, state, input, watch, left) => takeStep(rulesOfWatchdog, context, state, input, watch, left),
  quick: quickStep(rulesOfWatchdog, copyOfWatchdog),
}

export interface WatchdogWitnessConfig {}

export interface WatchdogWitnessState {
  /** The settings of the current CIB. */
  readonly rules: WatchdogSettings
  /** The current ring. */
  readonly installed: Ring
  /** Its members. */
  readonly witnesses: SortedSet<NodeId>
  /** The controller is acting on this ring, with quorum. */
  readonly decisive: boolean
  /** The valid deadline of each node that has announced one. */
  readonly deadlines: SortedMap<NodeId, Deadline>
  /** For each node that this node is fencing, the members whose `ResetWaitDone` is outstanding. */
  readonly waiting: SortedMap<NodeId, SortedSet<NodeId>>
  /** The nodes in the last `SelfFencing`. */
  readonly covered: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type WatchdogWitnessGiven = Given<WatchdogWitnessConfig>
type WatchdogWitnessReading = Reading<WatchdogWitnessConfig, WatchdogWitnessState>
type WatchdogWitnessWork = Work<WatchdogWitnessConfig, WatchdogWitnessState>

type Wait = Rec & { readonly kind: 'wait'; readonly node: NodeId }
const wait = (node: NodeId): Wait => wait$({ kind: 'wait', node })

/** The state before `start`. */
function freshOfWatchdogWitness({ self }: WatchdogWitnessGiven): WatchdogWitnessState {
  return {
    rules: noWatchdogSettings,
    installed: Ring$({ rep: self, seq: 0 }),
    witnesses: emptySet<NodeId>(),
    decisive: false,
    deadlines: emptyMap<NodeId, Deadline>(),
    waiting: emptyMap<NodeId, SortedSet<NodeId>>(),
    covered: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfWatchdogWitness(state: WatchdogWitnessState): Open<WatchdogWitnessState> {
  return {
    rules: state.rules,
    installed: state.installed,
    witnesses: state.witnesses,
    decisive: state.decisive,
    deadlines: state.deadlines,
    waiting: state.waiting,
    covered: state.covered,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfWatchdogWitness(name: string): Reaction<WatchdogWitnessWork> {
  return match<string, Reaction<WatchdogWitnessWork>>(name)
    .with('start', () => () => {})
    .with('Synchronized', () => (x, { body }) => onSynchronizedOfWatchdogWitness(x, body as Synchronized))
    .with('Reconfigured', () => (x, { body }) => onReconfiguredOfWatchdogWitness(x, body as Reconfigured))
    .with('Regular', () => (x, { body }) => onRegularOfWatchdogWitness(x, body as Regular))
    .with('Serving', () => (x, { body }) => onServingOfWatchdogWitness(x, body as Serving))
    .with('AwaitReset', () => (x, { body }) => onAwaitResetOfWatchdogWitness(x, body as AwaitReset))
    .with('wait', () => (x, { body }) => onWait(x, body as Wait))
    .with('Announced', () => (x, { body }) => onAnnouncedOfWatchdogWitness(x, body as Announced))
    .otherwise(() => ignoring('not handled here'))
}

function onSynchronizedOfWatchdogWitness(x: WatchdogWitnessWork, { cluster }: Synchronized): void {
  const { state } = x
  state.rules = x.wrote(3, watchdogSettingsOf(cluster))
}

function onReconfiguredOfWatchdogWitness(x: WatchdogWitnessWork, { cluster }: Reconfigured): void {
  const { state } = x
  state.rules = x.wrote(4, watchdogSettingsOf(cluster))
  recount(x)
}

function onRegularOfWatchdogWitness(x: WatchdogWitnessWork, { ring, members }: Regular): void {
  const { state } = x
  for (const node of state.rules.hosts.items) {
    x.cancel(wait(node))
  }
  state.installed = x.wrote(5, ring)
  state.witnesses = x.wrote(6, members)
  state.decisive = x.wrote(7, false)
  state.waiting = x.wrote(8, emptyMap<NodeId, SortedSet<NodeId>>())
  recount(x)
}

function onServingOfWatchdogWitness(x: WatchdogWitnessWork, { quorate }: Serving): void {
  const { state } = x
  state.decisive = x.wrote(9, quorate)
  state.deadlines = x.wrote(
    10,
    keepPairs(state.deadlines, (n, d) => !has(state.witnesses, n) || d.seq === state.installed.seq),
  )
  recount(x)
}

function onAwaitResetOfWatchdogWitness(x: WatchdogWitnessWork, { node }: AwaitReset): void {
  const { self, state } = x
  if (!x.asked(11, node !== self)) return x.refuse(11) // the target is this node
  state.waiting = x.wrote(12, put(state.waiting, node, state.witnesses))
  x.emit(Announce$({
    kind: 'Announce',
    word: ResetWaitRequest$({
      kind: 'AwaitsReset',
      ring: state.installed,
      node,
      time: Math.max(state.rules.timeout, valueAt(state.deadlines, node, '242:95').after),
    }),
  }))
}

function onWait(x: WatchdogWitnessWork, { node }: Wait): void {
  const { state } = x
  x.emit(Announce$({ kind: 'Announce', word: ResetWaitDone$({ kind: 'Waited', ring: state.installed, node }) }))
}

/** A wait is longer by a twelfth, because a time service may slew this node's clock by that much. */
function onAnnouncedOfWatchdogWitness(x: WatchdogWitnessWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Heartbeat') {
      const { ring, deadline: deadline2 } = msg
      if (x.asked(13, same(ring, state.installed))) {
        if (deadline2 !== null) {
          state.deadlines = x.wrote(14, put(state.deadlines, from2, Deadline$({ seq: ring.seq, after: deadline2 })))
        } else {
          state.deadlines = x.wrote(15, dropKeys(state.deadlines, setOf<NodeId>([from2])))
        }
        x.emit(Announce$({ kind: 'Announce', word: HeartbeatAck$({ kind: 'HeartbeatAck', ring, node: from2 }) }))
        break matched
      }
    }
    if (msg.kind === 'StatusReport') {
      const { report } = msg
      forgetDeadlines(x, report.seen)
      break matched
    }
    if (msg.kind === 'Fenced') {
      const { node, done: done2 } = msg
      if (x.asked(16, done2)) {
        state.deadlines = x.wrote(17, dropKeys(state.deadlines, setOf<NodeId>([node])))
        break matched
      }
    }
    if (msg.kind === 'AwaitsReset') {
      const { ring: ring2, node: node2, time } = msg
      if (x.asked(18, same(ring2, state.installed))) {
        x.arm(wait(node2), delay(div(int(time * 13, '259:88'), 12, '259:88'), '259:69'))
        break matched
      }
    }
    if (msg.kind === 'Waited') {
      const { ring: ring3, node: node3 } = msg
      if (x.asked(19, same(ring3, state.installed) && has(keysOf(state.waiting), node3))) {
        state.waiting = x.wrote(
          20,
          put(state.waiting, node3, without(valueAt(state.waiting, node3, '261:26'), setOf<NodeId>([from2]))),
        )
        // another member may have left this ring, and renewed the lease
        if (!x.asked(21, size(valueAt(state.waiting, node3, '262:14')) === 0)) return x.refuse(21)
        state.waiting = x.wrote(22, dropKeys(state.waiting, setOf<NodeId>([node3])))
        x.emit(ResetOver$({ kind: 'ResetOver', node: node3, done: true }))
        break matched
      }
    }
    {
      return
      break matched
    }
  }
  recount(x)
}

/**
 * Determines the nodes that this node can fence by watchdog: itself, and absent nodes if the ring is a quorate majority. Another
 * member keeps renewing its lease, so it can only reset itself, when its own turn to fence comes.
 */
function recount(x: WatchdogWitnessWork): void {
  const { self, state } = x
  const able = state.decisive && isMajority(state.witnesses, state.rules)
  const now = setOf<NodeId>(
    pairs(state.deadlines).filter(
      ([n, d]) => fits(state.rules, d.after) && (n === self || able && !has(state.witnesses, n))
    ).map(([n, d]) => n),
  )
  if (!x.asked(0, !same(now, state.covered))) return // the value is unchanged
  state.covered = x.wrote(1, now)
  x.emit(SelfFencing$({ kind: 'SelfFencing', nodes: now }))
}

function forgetDeadlines(x: WatchdogWitnessWork, seen: SortedMap<NodeId, number>): void {
  const { state } = x
  state.deadlines = x.wrote(2, keepPairs(state.deadlines, (n, d) => d.seq >= (get(seen, n) ?? 0)))
}

const settingsOfWatchdogWitness: Settings<WatchdogWitnessConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfWatchdogWitness: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 234, column: 10, text: 'now != covered', reason: 'the value is unchanged' },
  /* 1 */ { kind: 'assign', file, line: 235, column: 5, text: 'covered := now', field: 'covered' },
  /* 2 */ { kind: 'assign', file, line: 271, column: 5, text: 'deadlines := { n: d for n, d in deadlines where d.seq >= get(seen, n) ?? 0 }', field: 'deadlines' },
  /* 3 */ { kind: 'assign', file, line: 209, column: 30, text: 'rules := watchdogSettingsOf(cluster)', field: 'rules' },
  /* 4 */ { kind: 'assign', file, line: 211, column: 5, text: 'rules := watchdogSettingsOf(cluster)', field: 'rules' },
  /* 5 */ { kind: 'assign', file, line: 216, column: 5, text: 'installed := ring', field: 'installed' },
  /* 6 */ { kind: 'assign', file, line: 217, column: 5, text: 'witnesses := members', field: 'witnesses' },
  /* 7 */ { kind: 'assign', file, line: 218, column: 5, text: 'decisive := false', field: 'decisive' },
  /* 8 */ { kind: 'assign', file, line: 219, column: 5, text: 'waiting := {}', field: 'waiting' },
  /* 9 */ { kind: 'assign', file, line: 223, column: 5, text: 'decisive := quorate', field: 'decisive' },
  /* 10 */ { kind: 'assign', file, line: 225, column: 5, text: 'deadlines := { n: d for n, d in deadlines where n not in witnesses or d.seq == installed.seq }', field: 'deadlines' },
  /* 11 */ { kind: 'when', file, line: 240, column: 10, text: 'node != self', reason: 'the target is this node' },
  /* 12 */ { kind: 'assign', file, line: 241, column: 5, text: 'waiting[node] := witnesses', field: 'waiting' },
  /* 13 */ { kind: 'where', file, line: 249, column: 39, text: 'ring == installed' },
  /* 14 */ { kind: 'assign', file, line: 251, column: 26, text: 'deadlines[from] := Deadline(seq: ring.seq, after: after)', field: 'deadlines' },
  /* 15 */ { kind: 'assign', file, line: 252, column: 19, text: 'deadlines := deadlines - { from }', field: 'deadlines' },
  /* 16 */ { kind: 'where', file, line: 258, column: 35, text: 'done' },
  /* 17 */ { kind: 'assign', file, line: 258, column: 43, text: 'deadlines := deadlines - { node }', field: 'deadlines' },
  /* 18 */ { kind: 'where', file, line: 259, column: 48, text: 'ring == installed' },
  /* 19 */ { kind: 'where', file, line: 260, column: 39, text: 'ring == installed and node in keys(waiting)' },
  /* 20 */ { kind: 'assign', file, line: 261, column: 9, text: 'waiting[node] := waiting[node] - { from }', field: 'waiting' },
  /* 21 */ { kind: 'when', file, line: 262, column: 14, text: 'waiting[node] == {}', reason: 'another member may have left this ring, and renewed the lease' },
  /* 22 */ { kind: 'assign', file, line: 263, column: 9, text: 'waiting := waiting - { node }', field: 'waiting' },
]

const rulesOfWatchdogWitness: Rules<WatchdogWitnessConfig, WatchdogWitnessState> = {
  state: [
    { name: 'rules', shape: WatchdogSettingsShape, durable: false },
    { name: 'installed', shape: RingShape, durable: false },
    { name: 'witnesses', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'decisive', shape: { kind: 'bool' }, durable: false },
    { name: 'deadlines', shape: { kind: 'map', key: { kind: 'node' }, of: DeadlineShape }, durable: false },
    {
      name: 'waiting',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'covered', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfWatchdogWitness,
  react: reactOfWatchdogWitness,
  draft: (before, write) => produce<WatchdogWitnessState, Open<WatchdogWitnessState>>(before, write),
}

/** Acknowledges heartbeats, and waits for the reset of lost nodes. It runs on every member, and needs no device. */
export const WatchdogWitness: Machine<WatchdogWitnessConfig, WatchdogWitnessState, {
  hears: Synchronized | Reconfigured | Regular | Serving | AwaitReset | Announced,
  emits: SelfFencing | Announce | ResetOver,
  messages: never,
}> = {
  kind: 'machine',
  name: 'WatchdogWitness',
  module: 'cluster/watchdog',
  hash: $hashes['cluster/watchdog.WatchdogWitness'],
  imports: '56313be72e07d6d2',
  config: settingsOfWatchdogWitness.fields,
  phases: [],
  state: rulesOfWatchdogWitness.state,
  timers: [{ kind: 'record', name: 'wait', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] }],
  receives: [],
  hears: [SynchronizedShape, ReconfiguredShape, RegularShape, ServingShape, AwaitResetShape, AnnouncedShape],
  sends: [],
  emits: [SelfFencingShape, AnnounceShape, ResetOverShape],
  sites: sitesOfWatchdogWitness,
  rules: rulesOfWatchdogWitness,
  configure: (self, given) => configure(settingsOfWatchdogWitness, self, given),
  initial: (context, kept) => firstState(rulesOfWatchdogWitness, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfWatchdogWitness, context, state, input, watch),
  quick: quickStep(rulesOfWatchdogWitness, copyOfWatchdogWitness),
}
