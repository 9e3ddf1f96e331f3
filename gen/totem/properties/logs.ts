// Written by `npm run gen` from spec/totem/properties/logs.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  append,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  keepPairs,
  keysOf,
  meets,
  merge,
  pairs,
  put,
  size,
  subset,
  toSet,
  union,
  without,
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
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type Cause, CauseShape } from '../../totem/evs.ts'
import { type Ring, RingShape } from '../../totem/types.ts'
import { type Device, DeviceShape, type TieBreaker, TieBreakerShape } from '../../votequorum/messages.ts'

/**
 * Properties that the logs of every correct run of Totem and votequorum satisfy. They cover the lines that corosync 3.1 writes about
 * ring formation and quorum. `totem/properties/log-events` declares a signal for each kind of line, and `totem/properties/log-state`
 * the records that the monitor keeps.
 *
 * A log shows less than a capture. Without `debug` it has the rings, the nodes that joined and left, and the quorum decisions. With
 * `debug` it also has each phase of ring formation. The monitor checks each line against the earlier lines of the same log, and
 * against other nodes' lines about the same ring. No property compares clocks or requires `debug`. The lines of one node arrive in
 * order, and those of different nodes may be interleaved in any way.
 *
 * The monitor assumes that `debug` is not switched off while a ring forms, and that a node which lost its stored ring sequence number
 * does not run again under its old id.
 *
 * The monitor does not check that at most one partition is quorate at a time, because logs do not show which events were
 * simultaneous. It checks that each quorum decision follows from the votes, where these are known.
 */

const file = 'spec/totem/properties/logs.mu'
const { div, int, itemAt, min, sum } = partialOps(file)

/**
 * The options of the cluster's corosync.conf. If they are known, this signal precedes all log lines.
 * (spec/totem/properties/logs.mu:21)
 */
export type LogOptions = Rec & {
  readonly kind: 'LogOptions'
  readonly votes: SortedMap<NodeId, number>
  readonly expectedVotes: number | null
  readonly twoNode: boolean
  readonly device: Device | null
  readonly waitForAll: boolean | null
  readonly tieBreaker: TieBreaker
  readonly lastManStanding: boolean
  readonly allowDownscale: boolean
  readonly expectedVotesTracking: boolean
}

/**
 * A daemon starts. Only the ring sequence number survives from the node's previous incarnation.
 * (spec/totem/properties/logs.mu:33)
 */
export type LogStart = Rec & { readonly kind: 'LogStart' }

/**
 * Lines are missing here: the log begins in the middle of a run, or reports that it dropped lines.
 * (spec/totem/properties/logs.mu:35)
 */
export type LogGap = Rec & { readonly kind: 'LogGap' }

/** Votes, or options, change while the cluster runs. (spec/totem/properties/logs.mu:37) */
export type LogVotesChange = Rec & { readonly kind: 'LogVotesChange' }

/**
 * The node has loaded its stored ring sequence number, and logs it as the id of its initial ring.
 * (spec/totem/properties/logs.mu:39)
 */
export type LogLoaded = Rec & { readonly kind: 'LogLoaded'; readonly ring: Ring }

/** spec/totem/properties/logs.mu:40 */
export type LogStored = Rec & { readonly kind: 'LogStored'; readonly seq: number }

/** A phase of ring formation begins. A cause that has no name here is None. (spec/totem/properties/logs.mu:42) */
export type LogGather = Rec & { readonly kind: 'LogGather'; readonly cause: Cause | null }

/** spec/totem/properties/logs.mu:43 */
export type LogCommit = Rec & { readonly kind: 'LogCommit' }

/** spec/totem/properties/logs.mu:44 */
export type LogRecovery = Rec & { readonly kind: 'LogRecovery' }

/** spec/totem/properties/logs.mu:45 */
export type LogOperational = Rec & { readonly kind: 'LogOperational' }

/** The token, or consensus, was lost in this phase. (spec/totem/properties/logs.mu:47) */
export type LogLost = Rec & { readonly kind: 'LogLost'; readonly place: LogPlace }

/**
 * The contents of the commit token. The log lists the transitional members first, and then each member followed by its old ring.
 * (spec/totem/properties/logs.mu:49)
 */
export type LogTransitional = Rec & {
  readonly kind: 'LogTransitional'
  readonly place: number
  readonly member: NodeId
}

/** spec/totem/properties/logs.mu:50 */
export type LogPosition = Rec & { readonly kind: 'LogPosition'; readonly place: number; readonly member: NodeId }

/** spec/totem/properties/logs.mu:51 */
export type LogPrevious = Rec & { readonly kind: 'LogPrevious'; readonly ring: Ring }

/** A ring is installed. Lists that the log has cut off are None. (spec/totem/properties/logs.mu:53) */
export type LogFormed = Rec & {
  readonly kind: 'LogFormed'
  readonly ring: Ring
  readonly joined: SortedSet<NodeId> | null
  readonly left: SortedSet<NodeId> | null
}

/**
 * A ring is installed by corosync 2, which names rings by an address. `rep` is then no node id, but all members log the same value.
 * (spec/totem/properties/logs.mu:55)
 */
export type LogFormedByAddress = Rec & {
  readonly kind: 'LogFormedByAddress'
  readonly ring: Ring
  readonly joined: SortedSet<NodeId> | null
  readonly left: SortedSet<NodeId> | null
}

/** spec/totem/properties/logs.mu:56 */
export type LogLeaveHeard = Rec & { readonly kind: 'LogLeaveHeard'; readonly member: NodeId }

/** spec/totem/properties/logs.mu:57 */
export type LogLeaveMissed = Rec & { readonly kind: 'LogLeaveMissed'; readonly failed: SortedSet<NodeId> }

/**
 * The membership that the services synchronise with, and its difference from the last synchronised one.
 * (spec/totem/properties/logs.mu:59)
 */
export type LogSyncMembers = Rec & { readonly kind: 'LogSyncMembers'; readonly members: SortedSet<NodeId> }

/** spec/totem/properties/logs.mu:60 */
export type LogSyncJoined = Rec & { readonly kind: 'LogSyncJoined'; readonly members: SortedSet<NodeId> }

/** spec/totem/properties/logs.mu:61 */
export type LogSyncLeft = Rec & { readonly kind: 'LogSyncLeft'; readonly members: SortedSet<NodeId> }

/**
 * Synchronisation begins, the quorum service commits, and all services are done. Only detailed logs have the first two.
 * (spec/totem/properties/logs.mu:63)
 */
export type LogSyncBegins = Rec & { readonly kind: 'LogSyncBegins' }

/** spec/totem/properties/logs.mu:64 */
export type LogSyncCommitted = Rec & { readonly kind: 'LogSyncCommitted' }

/** spec/totem/properties/logs.mu:65 */
export type LogSynced = Rec & { readonly kind: 'LogSynced' }

/**
 * The node gains or loses quorum (`LogPrimary`), and reports the members that its quorum decision applies to (`LogMembers`).
 * (spec/totem/properties/logs.mu:67)
 */
export type LogPrimary = Rec & { readonly kind: 'LogPrimary'; readonly primary: boolean }

/** spec/totem/properties/logs.mu:68 */
export type LogMembers = Rec & { readonly kind: 'LogMembers'; readonly members: SortedSet<NodeId> }

/** A node's phase, as far as its log shows. (spec/totem/properties/logs.mu:71) */
export type LogPlace = 'Unsure' | 'Booting' | 'Gathering' | 'Committing' | 'Recovering' | 'Operating'

/** The state of one node, as reconstructed from its log. (spec/totem/properties/logs.mu:77) */
export type Logged = Rec & {
  readonly place: LogPlace
  readonly base: LogPlace
  readonly cause: Cause | null
  readonly hurried: boolean
  readonly detailed: boolean
  readonly detailedSync: boolean
  readonly seq: number
  readonly stored: number
  readonly ring: Ring | null
  readonly members: SortedSet<NodeId> | null
  readonly due: boolean
  readonly complete: boolean
  readonly transitional: List<NodeId>
  readonly positions: List<NodeId>
  readonly olds: SortedMap<NodeId, Ring>
  readonly view: SortedSet<NodeId> | null
  readonly synced: SortedSet<NodeId> | null
  readonly done: boolean
  readonly came: SortedSet<NodeId>
  readonly went: SortedSet<NodeId>
  readonly leaves: SortedSet<NodeId> | null
  readonly left: SortedSet<NodeId> | null
  readonly owed: SortedSet<NodeId> | null
  readonly quorate: boolean | null
}

/** The facts that the nodes have logged about one ring. (spec/totem/properties/logs.mu:116) */
export type Met = Rec & {
  readonly members: SortedSet<NodeId> | null
  readonly olds: SortedMap<NodeId, Ring>
  readonly from: SortedMap<NodeId, Ring>
  readonly moved: SortedMap<NodeId, SortedSet<NodeId>>
  readonly verdicts: SortedMap<NodeId, boolean>
}

export const LogOptionsShape: RecordShape = {
  kind: 'record',
  name: 'LogOptions',
  tag: true,
  fields: [
    { name: 'votes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
    { name: 'expectedVotes', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'twoNode', shape: { kind: 'bool' } },
    { name: 'device', shape: { kind: 'option', of: DeviceShape } },
    { name: 'waitForAll', shape: { kind: 'option', of: { kind: 'bool' } } },
    { name: 'tieBreaker', shape: TieBreakerShape },
    { name: 'lastManStanding', shape: { kind: 'bool' } },
    { name: 'allowDownscale', shape: { kind: 'bool' } },
    { name: 'expectedVotesTracking', shape: { kind: 'bool' } },
  ],
}

export const LogStartShape: RecordShape = { kind: 'record', name: 'LogStart', tag: true, fields: [] }

export const LogGapShape: RecordShape = { kind: 'record', name: 'LogGap', tag: true, fields: [] }

export const LogVotesChangeShape: RecordShape = { kind: 'record', name: 'LogVotesChange', tag: true, fields: [] }

export const LogLoadedShape: RecordShape = {
  kind: 'record',
  name: 'LogLoaded',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const LogStoredShape: RecordShape = {
  kind: 'record',
  name: 'LogStored',
  tag: true,
  fields: [{ name: 'seq', shape: { kind: 'int' } }],
}

export const LogGatherShape: RecordShape = {
  kind: 'record',
  name: 'LogGather',
  tag: true,
  fields: [{ name: 'cause', shape: { kind: 'option', of: CauseShape } }],
}

export const LogCommitShape: RecordShape = { kind: 'record', name: 'LogCommit', tag: true, fields: [] }

export const LogRecoveryShape: RecordShape = { kind: 'record', name: 'LogRecovery', tag: true, fields: [] }

export const LogOperationalShape: RecordShape = { kind: 'record', name: 'LogOperational', tag: true, fields: [] }

export const LogPlaceShape: EnumShape = {
  kind: 'enum',
  name: 'LogPlace',
  cases: [
    { name: 'Unsure', fields: [] },
    { name: 'Booting', fields: [] },
    { name: 'Gathering', fields: [] },
    { name: 'Committing', fields: [] },
    { name: 'Recovering', fields: [] },
    { name: 'Operating', fields: [] },
  ],
}

export const LogLostShape: RecordShape = {
  kind: 'record',
  name: 'LogLost',
  tag: true,
  fields: [{ name: 'place', shape: LogPlaceShape }],
}

export const LogTransitionalShape: RecordShape = {
  kind: 'record',
  name: 'LogTransitional',
  tag: true,
  fields: [{ name: 'place', shape: { kind: 'int' } }, { name: 'member', shape: { kind: 'node' } }],
}

export const LogPositionShape: RecordShape = {
  kind: 'record',
  name: 'LogPosition',
  tag: true,
  fields: [{ name: 'place', shape: { kind: 'int' } }, { name: 'member', shape: { kind: 'node' } }],
}

export const LogPreviousShape: RecordShape = {
  kind: 'record',
  name: 'LogPrevious',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const LogFormedShape: RecordShape = {
  kind: 'record',
  name: 'LogFormed',
  tag: true,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'joined', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'left', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
  ],
}

export const LogFormedByAddressShape: RecordShape = {
  kind: 'record',
  name: 'LogFormedByAddress',
  tag: true,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'joined', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'left', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
  ],
}

export const LogLeaveHeardShape: RecordShape = {
  kind: 'record',
  name: 'LogLeaveHeard',
  tag: true,
  fields: [{ name: 'member', shape: { kind: 'node' } }],
}

export const LogLeaveMissedShape: RecordShape = {
  kind: 'record',
  name: 'LogLeaveMissed',
  tag: true,
  fields: [{ name: 'failed', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const LogSyncMembersShape: RecordShape = {
  kind: 'record',
  name: 'LogSyncMembers',
  tag: true,
  fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const LogSyncJoinedShape: RecordShape = {
  kind: 'record',
  name: 'LogSyncJoined',
  tag: true,
  fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const LogSyncLeftShape: RecordShape = {
  kind: 'record',
  name: 'LogSyncLeft',
  tag: true,
  fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const LogSyncBeginsShape: RecordShape = { kind: 'record', name: 'LogSyncBegins', tag: true, fields: [] }

export const LogSyncCommittedShape: RecordShape = { kind: 'record', name: 'LogSyncCommitted', tag: true, fields: [] }

export const LogSyncedShape: RecordShape = { kind: 'record', name: 'LogSynced', tag: true, fields: [] }

export const LogPrimaryShape: RecordShape = {
  kind: 'record',
  name: 'LogPrimary',
  tag: true,
  fields: [{ name: 'primary', shape: { kind: 'bool' } }],
}

export const LogMembersShape: RecordShape = {
  kind: 'record',
  name: 'LogMembers',
  tag: true,
  fields: [{ name: 'members', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const LoggedShape: RecordShape = {
  kind: 'record',
  name: 'Logged',
  tag: false,
  fields: [
    { name: 'place', shape: LogPlaceShape },
    { name: 'base', shape: LogPlaceShape },
    { name: 'cause', shape: { kind: 'option', of: CauseShape } },
    { name: 'hurried', shape: { kind: 'bool' } },
    { name: 'detailed', shape: { kind: 'bool' } },
    { name: 'detailedSync', shape: { kind: 'bool' } },
    { name: 'seq', shape: { kind: 'int' } },
    { name: 'stored', shape: { kind: 'int' } },
    { name: 'ring', shape: { kind: 'option', of: RingShape } },
    { name: 'members', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'due', shape: { kind: 'bool' } },
    { name: 'complete', shape: { kind: 'bool' } },
    { name: 'transitional', shape: { kind: 'list', of: { kind: 'node' } } },
    { name: 'positions', shape: { kind: 'list', of: { kind: 'node' } } },
    { name: 'olds', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape } },
    { name: 'view', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'synced', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'done', shape: { kind: 'bool' } },
    { name: 'came', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'went', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'leaves', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'left', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'owed', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'quorate', shape: { kind: 'option', of: { kind: 'bool' } } },
  ],
}

export const MetShape: RecordShape = {
  kind: 'record',
  name: 'Met',
  tag: false,
  fields: [
    { name: 'members', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'olds', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape } },
    { name: 'from', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape } },
    { name: 'moved', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'verdicts', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'bool' } } },
  ],
}

const Logged$ = maker<Logged>(
  'place',
  'base',
  'cause',
  'hurried',
  'detailed',
  'detailedSync',
  'seq',
  'stored',
  'ring',
  'members',
  'due',
  'complete',
  'transitional',
  'positions',
  'olds',
  'view',
  'synced',
  'done',
  'came',
  'went',
  'leaves',
  'left',
  'owed',
  'quorate',
)
const Ring$ = maker<Ring>('rep', 'seq')
const Met$ = maker<Met>('members', 'olds', 'from', 'moved', 'verdicts')

/** The most nodes that corosync supports (PROCESSOR_COUNT_MAX). No list is longer. */
export const mostNodes: number = 384

/** Returns the state for a log that starts in the middle of a run. (spec/totem/properties/logs.mu:127) */
export function unknown_(seq: number): Logged {
  return Logged$({
    place: 'Unsure',
    base: 'Unsure',
    cause: null,
    hurried: false,
    detailed: false,
    detailedSync: false,
    seq,
    stored: -1,
    ring: null,
    members: null,
    due: false,
    complete: false,
    transitional: List.of<NodeId>(),
    positions: List.of<NodeId>(),
    olds: emptyMap<NodeId, Ring>(),
    view: null,
    synced: null,
    done: false,
    came: emptySet<NodeId>(),
    went: emptySet<NodeId>(),
    leaves: null,
    left: null,
    owed: null,
    quorate: null,
  })
}

/**
 * Tests whether this cause for entering Gather is possible in the node's phase (see `totem/evs/gather`). A join that arrives in
 * Commit or Recovery is processed first, which may log a Gather or Commit of its own, and then interrupts the membership change.
 * After token loss a node first checks its interface, which may also be logged.
 * (spec/totem/properties/logs.mu:158)
 */
export function fits(cause: Cause, n: Logged): boolean {
  if (cause === 'InterfaceUp') return true
  if (cause === 'MergeDuringJoin') return !n.hurried
  if (cause === 'ConsensusTimeout') return n.place === 'Gathering'
  if (cause === 'TokenLostInGather') return n.place === 'Gathering'
  if (cause === 'ForeignInGather') return n.place === 'Gathering'
  if (cause === 'MergeInGather') return n.place === 'Gathering'
  if (cause === 'TokenLostInOperational') return n.place === 'Operating' || told(n, 'InterfaceUp', 'Operating')
  if (cause === 'ForeignInOperational') return isUp(n.place)
  if (cause === 'MergeInOperational') return isUp(n.place)
  if (cause === 'JoinInOperational') return isUp(n.place)
  if (cause === 'TokenLostInCommit') return n.place === 'Committing' && !n.hurried
  if (cause === 'JoinInCommit') return n.place === 'Committing' && n.base === 'Committing' ||
    told(n, 'MergeDuringJoin', 'Committing')
  if (cause === 'TokenLostInRecovery') return n.place === 'Recovering' ||
    n.hurried && n.base === 'Recovering' ||
    told(n, 'MergeDuringJoin', 'Recovering')
  if (cause === 'JoinInRecovery') return n.place === 'Gathering' && n.cause === 'TokenLostInRecovery'
  return n.place === 'Operating' || n.place === 'Recovering'
}

/**
 * Tests whether the node entered Gather for this cause and from this phase.
 * (spec/totem/properties/logs.mu:177)
 */
export function told(n: Logged, cause: Cause, from2: LogPlace): boolean {
  return n.place === 'Gathering' && n.cause === cause && (n.base === from2 || n.base === 'Unsure')
}

/** Before its first ring, a node handles messages as in Operational. (spec/totem/properties/logs.mu:180) */
export function isUp(place: LogPlace): boolean {
  return place === 'Operating' || place === 'Booting'
}

/**
 * A node may be in any phase if its log omits the phases or has not shown one yet.
 * (spec/totem/properties/logs.mu:182)
 */
export function mayBe(n: Logged, place: LogPlace): boolean {
  return n.place === place || n.place === 'Unsure' || !n.detailed
}

/** Tests whether `a` is known and differs from `b`. (spec/totem/properties/logs.mu:185) */
export function other(a: SortedSet<NodeId> | null, b: SortedSet<NodeId>): boolean {
  return a !== null && !same(a, b)
}

/** spec/totem/properties/logs.mu:186 */
export function ascends(ring: List<NodeId>, next: NodeId): boolean {
  return ring.items.every(m => m < next)
}

export interface LogLawsConfig {}

export interface LogLawsState {
  readonly nodes: SortedMap<NodeId, Logged>
  readonly rings: SortedMap<Ring, Met>
  readonly votes: SortedMap<NodeId, number>
  readonly expected: number
  /**
   * Whether the options fix a lower bound on the votes of a quorate node, and an upper bound on those of an inquorate one.
   */
  readonly countsLeast: boolean
  readonly countsMost: boolean
  readonly pair: boolean
  readonly halves: boolean
  /** The options allow members of one ring to reach different quorum decisions. */
  readonly mayDiffer: boolean
  readonly armed: SortedSet<Named>
}

type LogLawsGiven = Given<LogLawsConfig>
type LogLawsReading = Reading<LogLawsConfig, LogLawsState>
type LogLawsWork = Work<LogLawsConfig, LogLawsState>

/** The state before `start`. */
function fresh(): LogLawsState {
  return {
    nodes: emptyMap<NodeId, Logged>(),
    rings: emptyMap<Ring, Met>(),
    votes: emptyMap<NodeId, number>(),
    expected: 0,
    countsLeast: false,
    countsMost: false,
    pair: false,
    halves: false,
    mayDiffer: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: LogLawsState): Open<LogLawsState> {
  return {
    nodes: state.nodes,
    rings: state.rings,
    votes: state.votes,
    expected: state.expected,
    countsLeast: state.countsLeast,
    countsMost: state.countsMost,
    pair: state.pair,
    halves: state.halves,
    mayDiffer: state.mayDiffer,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<LogLawsWork> {
  return match<string, Reaction<LogLawsWork>>(name)
    .with('start', () => () => {})
    .with('LogOptions', () => (x, { body, at }) => onLogOptions(x, body as LogOptions, at))
    .with('LogVotesChange', () => (x, { at }) => onLogVotesChange(x, at))
    .with('LogStart', () => (x, { at }) => onLogStart(x, at))
    .with('LogGap', () => (x, { at }) => onLogGap(x, at))
    .with('LogLoaded', () => (x, { body, at }) => onLogLoaded(x, body as LogLoaded, at))
    .with('LogStored', () => (x, { body, at }) => onLogStored(x, body as LogStored, at))
    .with('LogGather', () => (x, { body, at }) => onLogGather(x, body as LogGather, at))
    .with('LogLost', () => (x, { body, at }) => onLogLost(x, body as LogLost, at))
    .with('LogCommit', () => (x, { at }) => onLogCommit(x, at))
    .with('LogRecovery', () => (x, { at }) => onLogRecovery(x, at))
    .with('LogOperational', () => (x, { at }) => onLogOperational(x, at))
    .with('LogTransitional', () => (x, { body, at }) => onLogTransitional(x, body as LogTransitional, at))
    .with('LogPosition', () => (x, { body, at }) => onLogPosition(x, body as LogPosition, at))
    .with('LogPrevious', () => (x, { body, at }) => onLogPrevious(x, body as LogPrevious, at))
    .with('LogSyncBegins', () => (x, { at }) => onLogSyncBegins(x, at))
    .with('LogSyncMembers', () => (x, { body, at }) => onLogSyncMembers(x, body as LogSyncMembers, at))
    .with('LogSyncJoined', () => (x, { body, at }) => onLogSyncJoined(x, body as LogSyncJoined, at))
    .with('LogSyncLeft', () => (x, { body, at }) => onLogSyncLeft(x, body as LogSyncLeft, at))
    .with('LogFormed', () => (x, { body, at }) => onLogFormed(x, body as LogFormed, at))
    .with('LogFormedByAddress', () => (x, { body, at }) => onLogFormedByAddress(x, body as LogFormedByAddress, at))
    .with('LogLeaveHeard', () => (x, { body, at }) => onLogLeaveHeard(x, body as LogLeaveHeard, at))
    .with('LogLeaveMissed', () => (x, { body, at }) => onLogLeaveMissed(x, body as LogLeaveMissed, at))
    .with('LogSyncCommitted', () => (x, { at }) => onLogSyncCommitted(x, at))
    .with('LogSynced', () => (x, { at }) => onLogSynced(x, at))
    .with('LogPrimary', () => (x, { body, at }) => onLogPrimary(x, body as LogPrimary, at))
    .with('LogMembers', () => (x, { body, at }) => onLogMembers(x, body as LogMembers, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/totem/properties/logs.mu:206 */
function onLogOptions(x: LogLawsWork, options: LogOptions, node: NodeId): void {
  const { state } = x
  const waits = options.waitForAll ?? options.twoNode
  const shifts = options.lastManStanding ||
    options.allowDownscale ||
    options.expectedVotesTracking ||
    options.device !== null
  const configured = sum(options.votes.values, '210:22')
  state.votes = x.wrote(26, options.votes)
  state.expected = x.wrote(27, options.expectedVotes ?? configured)
  state.pair = x.wrote(28, options.twoNode)
  state.halves = x.wrote(29, options.tieBreaker.kind !== 'Off')
  state.countsLeast = x.wrote(30, !shifts)
  state.countsMost = x.wrote(31, !shifts && !waits && state.expected >= configured)
  state.mayDiffer = x.wrote(32, shifts || state.halves || waits)
}

/** spec/totem/properties/logs.mu:220 */
function onLogVotesChange(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  state.countsLeast = x.wrote(33, false)
  state.countsMost = x.wrote(34, false)
}

/** spec/totem/properties/logs.mu:225 */
function onLogStart(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  state.nodes = x.wrote(
    35,
    put(
      state.nodes,
      node,
      alter(unknown_(n.seq), {
        place: 'Booting',
        base: 'Booting',
        members: emptySet<NodeId>(),
        synced: emptySet<NodeId>(),
        done: true,
        leaves: emptySet<NodeId>(),
        left: emptySet<NodeId>(),
        owed: emptySet<NodeId>(),
        quorate: false,
      }),
    ),
  )
}

/**
 * The ring that was being formed may still be logged as installed after the gap.
 * (spec/totem/properties/logs.mu:242)
 */
function onLogGap(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  state.nodes = x.wrote(36, put(state.nodes, node, unknown_(n.stored >= 0 ? int(n.stored - 1, '244:50') : n.seq)))
}

/** spec/totem/properties/logs.mu:249 */
function onLogLoaded(x: LogLawsWork, { ring }: LogLoaded, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(37, 'speaksForItself', ring.rep === node)
  x.assert(38, 'ringSeqRises', ring.seq > n.seq)
  state.nodes = x.wrote(39, put(state.nodes, node, alter(n, { seq: ring.seq, ring })))
}

/** spec/totem/properties/logs.mu:256 */
function onLogStored(x: LogLawsWork, { seq }: LogStored, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(40, 'ringSeqRises', seq > n.seq)
  state.nodes = x.wrote(41, put(state.nodes, node, alter(n, { seq, stored: seq })))
}

/** spec/totem/properties/logs.mu:264 */
function onLogGather(x: LogLawsWork, { cause }: LogGather, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(42, 'operationalNamesRing', !n.due)
  if (cause !== null) {
    x.assert(43, 'causeFitsPhase', n.place === 'Unsure' || !n.detailed || fits(cause, n))
  } else {}
  x.assert(44, 'missedLeaveIsTold', !other(n.owed, emptySet<NodeId>()))
  state.nodes = x.wrote(
    45,
    put(
      state.nodes,
      node,
      alter(n, {
        place: 'Gathering',
        base: n.hurried ? n.base : n.detailed ? n.place : 'Unsure',
        cause,
        hurried: false,
        detailed: true,
        stored: -1,
        complete: false,
      }),
    ),
  )
}

/** spec/totem/properties/logs.mu:279 */
function onLogLost(x: LogLawsWork, { place }: LogLost, node: NodeId): void {
  const n = logged(x, node)
  x.assert(46, 'lostInItsPhase', mayBe(n, place))
}

/** spec/totem/properties/logs.mu:283 */
function onLogCommit(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  const again = (n.place === 'Committing' || n.place === 'Recovering') && !n.hurried
  x.assert(47, 'commitAfterGather', mayBe(n, 'Gathering') || again)
  state.nodes = x.wrote(
    48,
    put(
      state.nodes,
      node,
      alter(n, {
        place: 'Committing',
        base: again ? n.place : 'Committing',
        hurried: again,
        detailed: true,
        complete: false,
      }),
    ),
  )
}

/** spec/totem/properties/logs.mu:296 */
function onLogRecovery(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(49, 'recoveryAfterCommit', mayBe(n, 'Committing') && !n.hurried)
  state.nodes = x.wrote(
    50,
    put(
      state.nodes,
      node,
      alter(n, {
        place: 'Recovering',
        base: 'Recovering',
        detailed: true,
        complete: true,
        transitional: List.of<NodeId>(),
        positions: List.of<NodeId>(),
        olds: emptyMap<NodeId, Ring>(),
      }),
    ),
  )
}

/** spec/totem/properties/logs.mu:309 */
function onLogOperational(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(51, 'operationalAfterRecovery', mayBe(n, 'Recovering'))
  state.nodes = x.wrote(
    52,
    put(state.nodes, node, alter(n, { place: 'Operating', base: 'Operating', detailed: true, due: true })),
  )
}

/** spec/totem/properties/logs.mu:317 */
function onLogTransitional(x: LogLawsWork, { place, member }: LogTransitional, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  if (x.asked(53, n.complete)) {
    x.assert(
      54,
      'listedInRecovery',
      n.place === 'Recovering' && place === size(n.transitional) && size(n.positions) === 0,
    )
    x.assert(55, 'roomForNodes', place < mostNodes)
    x.assert(56, 'ascending', ascends(n.transitional, member))
    x.assert(57, 'movedAreMembers', n.members === null || true === isIn(n.members, member))
    state.nodes = x.wrote(58, put(state.nodes, node, alter(n, { transitional: append(n.transitional, member) })))
  }
}

/** spec/totem/properties/logs.mu:331 */
function onLogPosition(x: LogLawsWork, { place, member }: LogPosition, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  if (x.asked(59, n.complete)) {
    x.assert(60, 'listedInRecovery', n.place === 'Recovering' && place === size(n.positions) && size(n.olds) === place)
    x.assert(61, 'roomForNodes', place < mostNodes)
    x.assert(62, 'ascending', ascends(n.positions, member))
    state.nodes = x.wrote(63, put(state.nodes, node, alter(n, { positions: append(n.positions, member) })))
  }
}

/** All members receive the same commit token. (spec/totem/properties/logs.mu:341) */
function onLogPrevious(x: LogLawsWork, { ring: old }: LogPrevious, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  if (x.asked(64, n.complete && size(n.positions) !== 0)) {
    const member = itemAt(n.positions, size(n.positions) - 1, '344:20')
    x.assert(65, 'listedInRecovery', n.place === 'Recovering' && !has(keysOf(n.olds), member))
    x.assert(66, 'comesFromItsRing', member !== node || n.ring === null || same(n.ring, old))
    state.nodes = x.wrote(
      67,
      put(state.nodes, node, alter(n, { olds: merge(n.olds, mapOf<NodeId, Ring>([[member, old]])) })),
    )
    if (x.asked(68, n.stored >= 0)) {
      x.assert(69, 'ringIsNew', old.seq < n.stored)
      const ring = Ring$({ rep: itemAt(n.positions, 0, '350:30'), seq: n.stored })
      const m = met(x, ring)
      x.assert(70, 'oneCommitToken', same(get(m.olds, member) ?? old, old))
      x.assert(71, 'comesAsCommitted', has(setOf<Ring>([old, justStarted(member)]), get(m.from, member) ?? old))
      know(x, ring, alter(m, { olds: merge(m.olds, mapOf<NodeId, Ring>([[member, old]])) }))
    }
  }
}

/** spec/totem/properties/logs.mu:363 */
function onLogSyncBegins(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  state.nodes = x.wrote(72, put(state.nodes, node, alter(logged(x, node), { detailedSync: true })))
}

/** spec/totem/properties/logs.mu:364 */
function onLogSyncMembers(x: LogLawsWork, { members }: LogSyncMembers, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(73, 'ofTheRing', has(members, node))
  x.assert(74, 'syncEndsRecovery', mayBe(n, 'Recovering') || n.place === 'Operating' && !n.due)
  if (x.asked(75, n.complete && n.place === 'Recovering')) {
    x.assert(76, 'asCommitted', same(toSet(n.positions), members) && same(keysOf(n.olds), members))
    x.assert(77, 'transitionalAsCommitted', n.members === null || same(toSet(n.transitional), stayed(n, node)))
  }
  state.nodes = x.wrote(
    78,
    put(
      state.nodes,
      node,
      alter(n, {
        view: members,
        synced: n.done || n.detailedSync ? n.synced : null,
        done: false,
        came: emptySet<NodeId>(),
        went: emptySet<NodeId>(),
      }),
    ),
  )
}

/** spec/totem/properties/logs.mu:385 */
function onLogSyncJoined(x: LogLawsWork, { members }: LogSyncJoined, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(79, 'joinedAreMembers', n.view === null || subset(members, viewOf(n)))
  if (x.asked(80, isWhole(n))) {
    x.assert(81, 'joinedIsDifference', !tellsJoined(n) || same(members, joinedOf(n, toSet(n.transitional))))
  }
  state.nodes = x.wrote(82, put(state.nodes, node, alter(n, { came: members })))
}

/** spec/totem/properties/logs.mu:393 */
function onLogSyncLeft(x: LogLawsWork, { members }: LogSyncLeft, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  if (x.asked(83, isWhole(n))) {
    x.assert(84, 'leftIsDifference', !tellsJoined(n) || same(members, leftOf(n, toSet(n.transitional))))
  }
  state.nodes = x.wrote(85, put(state.nodes, node, alter(n, { went: members })))
}

/** spec/totem/properties/logs.mu:413 */
function onLogFormed(x: LogLawsWork, { ring, joined, left }: LogFormed, node: NodeId): void {
  const n = logged(x, node)
  if (x.asked(86, n.view !== null)) {
    x.assert(87, 'lowestIsRep', ring.rep === min(viewOf(n), '415:57'))
  }
  install(x, node, ring, joined, left)
}

/** spec/totem/properties/logs.mu:418 */
function onLogFormedByAddress(x: LogLawsWork, { ring, joined, left }: LogFormedByAddress, node: NodeId): void {
  install(x, node, ring, joined, left)
}

/** spec/totem/properties/logs.mu:498 */
function onLogLeaveHeard(x: LogLawsWork, { member }: LogLeaveHeard, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  if (x.asked(88, n.leaves !== null && isIn(n.members, member) === true)) {
    state.nodes = x.wrote(
      89,
      put(state.nodes, node, alter(n, { leaves: union(n.leaves ?? emptySet<NodeId>(), setOf<NodeId>([member])) })),
    )
  }
}

/** spec/totem/properties/logs.mu:505 */
function onLogLeaveMissed(x: LogLawsWork, { failed }: LogLeaveMissed, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(90, 'failedHaveLeft', n.left === null || subset(failed, n.left ?? emptySet<NodeId>()))
  x.assert(91, 'missedLeaveIsTold', !other(n.owed, failed))
  state.nodes = x.wrote(92, put(state.nodes, node, alter(n, { owed: n.owed === null ? null : emptySet<NodeId>() })))
}

/** spec/totem/properties/logs.mu:514 */
function onLogSyncCommitted(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  state.nodes = x.wrote(93, put(state.nodes, node, alter(n, { synced: n.view, done: true, detailedSync: true })))
}

/** spec/totem/properties/logs.mu:518 */
function onLogSynced(x: LogLawsWork, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(94, 'operationalNamesRing', !n.due)
  x.assert(95, 'missedLeaveIsTold', !other(n.owed, emptySet<NodeId>()))
  state.nodes = x.wrote(96, put(state.nodes, node, alter(n, { synced: n.view, done: true })))
}

/** spec/totem/properties/logs.mu:524 */
function onLogPrimary(x: LogLawsWork, { primary }: LogPrimary, node: NodeId): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(97, 'verdictTurns', n.quorate !== primary)
  state.nodes = x.wrote(98, put(state.nodes, node, alter(n, { quorate: primary })))
}

/** spec/totem/properties/logs.mu:529 */
function onLogMembers(x: LogLawsWork, { members }: LogMembers, node: NodeId): void {
  const n = logged(x, node)
  x.assert(99, 'verdictOfTheRing', !other(n.view, members))
  if (x.asked(100, same(n.members, members) && size(members) !== 0)) {
    const quorate = n.quorate
    if (quorate !== null) {
      judge(x, node, n, members, quorate)
    } else {}
  }
}

/** spec/totem/properties/logs.mu:419 */
function install(
  x: LogLawsWork,
  node: NodeId,
  ring: Ring,
  joined: SortedSet<NodeId> | null,
  left: SortedSet<NodeId> | null,
): void {
  const { state } = x
  const n = logged(x, node)
  x.assert(0, 'formedAfterRecovery', n.due || n.place === 'Operating' || n.place === 'Unsure' || !n.detailed)
  if (x.asked(1, n.stored >= 0)) {
    x.assert(2, 'ringAsStored', ring.seq === n.stored)
  } else {
    x.assert(3, 'ringSeqRises', ring.seq > n.seq)
  }
  if (joined !== null) {
    x.assert(4, 'joinedAreMembers', n.view === null || subset(joined, viewOf(n)))
    const moved = without(viewOf(n), joined)
    if (left !== null) {
      addsUp(x, n, joined, left)
    } else {}
    if (x.asked(5, n.view !== null)) {
      x.assert(6, 'movedTogether', !n.due || !isToldWhole(n) || same(moved, toSet(n.transitional)))
    }
    if (x.asked(7, tellsJoined(n))) {
      x.assert(8, 'joinedIsDifference', same(n.came, joinedOf(n, moved)))
      x.assert(9, 'leftIsDifference', same(n.went, leftOf(n, moved)))
    }
  } else {}
  if (x.asked(10, n.view !== null)) {
    const members = viewOf(n)
    const m = met(x, ring)
    x.assert(11, 'oneMembership', !other(m.members, members))
    x.assert(
      12,
      'oneRingOfSequence',
      pairs(state.rings).every(
        ([r, o]) => r.seq !== ring.seq || same(r, ring) || !meets(o.members ?? emptySet<NodeId>(), members)
      ),
    )
    remember(x, node, ring, n, joined)
  }
  const gone = left ?? emptySet<NodeId>()
  state.nodes = x.wrote(
    13,
    put(
      state.nodes,
      node,
      alter(n, {
        place: 'Operating',
        base: 'Operating',
        detailed: n.due,
        seq: Math.max(n.seq, ring.seq),
        stored: -1,
        ring,
        members: n.view,
        due: false,
        complete: false,
        left,
        owed: n.due && n.leaves !== null ? without(gone, n.leaves ?? emptySet<NodeId>()) : null,
        leaves: n.due ? emptySet<NodeId>() : null,
      }),
    ),
  )
}

/**
 * Checks that the new membership is the old one, minus the nodes that left, plus those that joined.
 * (spec/totem/properties/logs.mu:468)
 */
function addsUp(x: LogLawsWork, n: Logged, came: SortedSet<NodeId>, went: SortedSet<NodeId>): void {
  const old = n.members
  if (old !== null) {
    x.assert(14, 'leftWereMembers', subset(went, old))
    x.assert(
      15,
      'membersAddUp',
      !meets(without(old, went), came) && (n.view === null || same(viewOf(n), union(without(old, went), came))),
    )
  } else {}
}

/**
 * Records a node's previous ring. Two members must list each other as transitional exactly if they come from the same ring.
 * (spec/totem/properties/logs.mu:477)
 */
function remember(x: LogLawsWork, node: NodeId, ring: Ring, n: Logged, joined: SortedSet<NodeId> | null): void {
  const m = met(x, ring)
  if (joined === null) {
    know(x, ring, alter(m, { members: n.view }))
  } else {
    const moved = without(viewOf(n), joined)
    x.assert(16, 'comesAsCommitted', n.ring === null || get(m.olds, node) === null || same(get(m.olds, node), n.ring))
    const old = same(n.members, emptySet<NodeId>()) ? justStarted(node) : n.ring
    if (old === null) {
      know(x, ring, alter(m, { members: n.view }))
    } else {
      x.assert(
        17,
        'movedTogether',
        pairs(m.from).every(
          ([other2, theirs]) => other2 === node ||
            has(moved, other2) === same(theirs, old) &&
              has(get(m.moved, other2) ?? emptySet<NodeId>(), node) === same(theirs, old)
        ),
      )
      know(
        x,
        ring,
        alter(m, {
          members: n.view,
          from: merge(m.from, mapOf<NodeId, Ring>([[node, old]])),
          moved: merge(m.moved, mapOf<NodeId, SortedSet<NodeId>>([[node, moved]])),
        }),
      )
    }
  }
}

/** spec/totem/properties/logs.mu:536 */
function judge(x: LogLawsWork, node: NodeId, n: Logged, members: SortedSet<NodeId>, quorate: boolean): void {
  const { state } = x
  const ring = n.ring
  if (ring !== null) {
    const m = met(x, ring)
    if (x.asked(18, !has(m.verdicts, node))) {
      x.assert(19, 'oneVerdict', state.mayDiffer || m.verdicts.values.every(theirs => theirs === quorate))
      know(x, ring, alter(m, { verdicts: merge(m.verdicts, mapOf<NodeId, boolean>([[node, quorate]])) }))
    }
  } else {}
  const total = sum(pairs(state.votes).filter(([who, v]) => has(members, who)).map(([who, v]) => v), '545:17')
  const needed = Math.max(
    div(int(state.expected + 2, '547:23'), 2, '547:22'),
    div(int(total + 2, '547:45'), 2, '547:44'),
  )
  const most: number = state.pair && size(members) <= 2 ? 1 : needed
  const least2: number = state.halves ? Math.min(most, div(state.expected, 2, '550:42')) : most
  if (x.asked(20, subset(members, keysOf(state.votes)))) {
    x.assert(21, 'quorateHasVotes', !state.countsLeast || !quorate || total >= least2)
    x.assert(22, 'votesMakeQuorate', !state.countsMost || quorate || total < most)
  }
}

/**
 * Stores a ring's record. At most 256 rings are kept, and those with the lowest sequence number are dropped first.
 * (spec/totem/properties/logs.mu:558)
 */
function know(x: LogLawsWork, ring: Ring, m: Met): void {
  const { state } = x
  if (x.asked(23, !has(state.rings, ring) && size(state.rings) >= 256)) {
    const edge = min(new List<number>(state.rings.keys.map(r => r.seq)), '560:18')
    state.rings = x.wrote(24, keepPairs(state.rings, (r2, one) => r2.seq > edge))
  }
  state.rings = x.wrote(25, put(state.rings, ring, m))
}

/** spec/totem/properties/logs.mu:203 */
function logged({ state }: LogLawsReading, node: NodeId): Logged {
  return get(state.nodes, node) ?? unknown_(-1)
}

/** spec/totem/properties/logs.mu:204 */
function met({ state }: LogLawsReading, ring: Ring): Met {
  return get(state.rings, ring) ??
    Met$({
      members: null,
      olds: emptyMap<NodeId, Ring>(),
      from: emptyMap<NodeId, Ring>(),
      moved: emptyMap<NodeId, SortedSet<NodeId>>(),
      verdicts: emptyMap<NodeId, boolean>(),
    })
}

/** spec/totem/properties/logs.mu:327 */
function isIn(all: SortedSet<NodeId> | null, member: NodeId): boolean | null {
  if (all === null) return null
  return has(all, member)
}

/**
 * Tests whether the node is in Recovery and has logged an old ring for each listed member of the commit token.
 * (spec/totem/properties/logs.mu:359)
 */
function isWhole(n: Logged): boolean {
  return n.complete && n.place === 'Recovering' && same(toSet(n.positions), keysOf(n.olds))
}

/** Returns the transitional membership according to the commit token. (spec/totem/properties/logs.mu:382) */
function stayed(n: Logged, node: NodeId): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(n.olds).filter(([m, old]) => same(old, get(n.olds, node)) && isIn(n.members, m) === true).map(
      ([m, old]) => m
    ),
  )
}

/** spec/totem/properties/logs.mu:400 */
function viewOf(n: Logged): SortedSet<NodeId> {
  const them = n.view
  if (them === null) return emptySet<NodeId>()
  return them
}

/** spec/totem/properties/logs.mu:404 */
function syncedOf(n: Logged): SortedSet<NodeId> {
  const them = n.synced
  if (them === null) return emptySet<NodeId>()
  return them
}

/** spec/totem/properties/logs.mu:408 */
function tellsJoined(n: Logged): boolean {
  return n.view !== null && n.synced !== null
}

/**
 * A synchronised member outside the transitional membership counts as having left, even if it is in the new ring.
 * (spec/totem/properties/logs.mu:410)
 */
function leftOf(n: Logged, moved: SortedSet<NodeId>): SortedSet<NodeId> {
  return without(syncedOf(n), moved)
}

/** spec/totem/properties/logs.mu:411 */
function joinedOf(n: Logged, moved: SortedSet<NodeId>): SortedSet<NodeId> {
  return without(viewOf(n), intersect(syncedOf(n), moved))
}

/** spec/totem/properties/logs.mu:465 */
function isToldWhole(n: Logged): boolean {
  return n.complete && size(n.positions) !== 0 && same(toSet(n.positions), keysOf(n.olds))
}

/**
 * Returns a placeholder for the old ring of a node that has just started. No other node shares that ring.
 * (spec/totem/properties/logs.mu:475)
 */
function justStarted(node: NodeId): Ring {
  return Ring$({ rep: node, seq: -1 })
}

const settings: Settings<LogLawsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 421, column: 33, text: 'n.due or n.place == Operating or n.place == Unsure or not n.detailed' },
  /* 1 */ { kind: 'if', file, line: 422, column: 8, text: 'n.stored >= 0' },
  /* 2 */ { kind: 'assert', file, line: 423, column: 28, text: 'ring.seq == n.stored' },
  /* 3 */ { kind: 'assert', file, line: 425, column: 28, text: 'ring.seq > n.seq' },
  /* 4 */ { kind: 'assert', file, line: 428, column: 32, text: 'n.view == None or came subset viewOf(n)' },
  /* 5 */ { kind: 'if', file, line: 431, column: 10, text: 'n.view != None' },
  /* 6 */ { kind: 'assert', file, line: 432, column: 31, text: 'n.due implies not isToldWhole(n) or moved == toSet(n.transitional)' },
  /* 7 */ { kind: 'if', file, line: 434, column: 10, text: 'tellsJoined(n)' },
  /* 8 */ { kind: 'assert', file, line: 435, column: 36, text: 'n.came == joinedOf(n, moved)' },
  /* 9 */ { kind: 'assert', file, line: 436, column: 34, text: 'n.went == leftOf(n, moved)' },
  /* 10 */ { kind: 'if', file, line: 439, column: 8, text: 'n.view != None' },
  /* 11 */ { kind: 'assert', file, line: 442, column: 29, text: 'not other(m.members, members)' },
  /* 12 */ { kind: 'assert', file, line: 445, column: 9, text: 'forall r, o in rings: r.seq != ring.seq or r == ring or not o.members ?? {} meets members' },
  /* 13 */ { kind: 'assign', file, line: 449, column: 5, text: 'nodes[node] := n with { place: Operating, base: Operating, detailed: n.due, seq: max(n.seq, ring.seq), stored: -1, ring: Some(ring), members: n.view, due: false, complete: false, left: left, owed: if n.due and n.leaves != None then Some(gone - (n.leaves ?? {})) else None, leaves: if n.due then Some({}) else None }', field: 'nodes' },
  /* 14 */ { kind: 'assert', file, line: 470, column: 31, text: 'went subset old' },
  /* 15 */ { kind: 'assert', file, line: 471, column: 28, text: 'not old - went meets came and (n.view == None or viewOf(n) == old - went + came)' },
  /* 16 */ { kind: 'assert', file, line: 483, column: 34, text: 'n.ring == None or get(m.olds, node) == None or get(m.olds, node) == n.ring' },
  /* 17 */ { kind: 'assert', file, line: 488, column: 15, text: 'forall other, theirs in m.from: other == node or (other in moved) == (theirs == old) and (node in get(m.moved, other) ?? {}) == (theirs == old)' },
  /* 18 */ { kind: 'if', file, line: 539, column: 10, text: 'node not in m.verdicts' },
  /* 19 */ { kind: 'assert', file, line: 541, column: 28, text: 'mayDiffer or forall other, theirs in m.verdicts: theirs == quorate' },
  /* 20 */ { kind: 'if', file, line: 551, column: 8, text: 'members subset keys(votes)' },
  /* 21 */ { kind: 'assert', file, line: 552, column: 31, text: 'not countsLeast or not quorate or total >= least' },
  /* 22 */ { kind: 'assert', file, line: 553, column: 32, text: 'not countsMost or quorate or total < most' },
  /* 23 */ { kind: 'if', file, line: 559, column: 8, text: 'ring not in rings and size(rings) >= 256' },
  /* 24 */ { kind: 'assign', file, line: 561, column: 7, text: 'rings := { r: one for r, one in rings where r.seq > edge }', field: 'rings' },
  /* 25 */ { kind: 'assign', file, line: 563, column: 5, text: 'rings[ring] := m', field: 'rings' },
  /* 26 */ { kind: 'assign', file, line: 211, column: 5, text: 'votes := options.votes', field: 'votes' },
  /* 27 */ { kind: 'assign', file, line: 212, column: 5, text: 'expected := options.expectedVotes ?? configured', field: 'expected' },
  /* 28 */ { kind: 'assign', file, line: 213, column: 5, text: 'pair := options.twoNode', field: 'pair' },
  /* 29 */ { kind: 'assign', file, line: 214, column: 5, text: 'halves := not options.tieBreaker is Off', field: 'halves' },
  /* 30 */ { kind: 'assign', file, line: 215, column: 5, text: 'countsLeast := not shifts', field: 'countsLeast' },
  /* 31 */ { kind: 'assign', file, line: 217, column: 5, text: 'countsMost := not shifts and not waits and expected >= configured', field: 'countsMost' },
  /* 32 */ { kind: 'assign', file, line: 218, column: 5, text: 'mayDiffer := shifts or halves or waits', field: 'mayDiffer' },
  /* 33 */ { kind: 'assign', file, line: 221, column: 5, text: 'countsLeast := false', field: 'countsLeast' },
  /* 34 */ { kind: 'assign', file, line: 222, column: 5, text: 'countsMost := false', field: 'countsMost' },
  /* 35 */ { kind: 'assign', file, line: 227, column: 5, text: 'nodes[node] := unknown( n.seq ) with { place: Booting, base: Booting, members: Some({}), synced: Some({}), done: true, leaves: Some({}), left: Some({}), owed: Some({}), quorate: Some(false) }', field: 'nodes' },
  /* 36 */ { kind: 'assign', file, line: 244, column: 5, text: 'nodes[node] := unknown(if n.stored >= 0 then n.stored - 1 else n.seq)', field: 'nodes' },
  /* 37 */ { kind: 'assert', file, line: 251, column: 29, text: 'ring.rep == node' },
  /* 38 */ { kind: 'assert', file, line: 253, column: 26, text: 'ring.seq > n.seq' },
  /* 39 */ { kind: 'assign', file, line: 254, column: 5, text: 'nodes[node] := n with { seq: ring.seq, ring: Some(ring) }', field: 'nodes' },
  /* 40 */ { kind: 'assert', file, line: 258, column: 26, text: 'seq > n.seq' },
  /* 41 */ { kind: 'assign', file, line: 259, column: 5, text: 'nodes[node] := n with { seq: seq, stored: seq }', field: 'nodes' },
  /* 42 */ { kind: 'assert', file, line: 266, column: 34, text: 'not n.due' },
  /* 43 */ { kind: 'assert', file, line: 267, column: 50, text: 'n.place == Unsure or not n.detailed or fits(c, n)' },
  /* 44 */ { kind: 'assert', file, line: 268, column: 31, text: 'not other(n.owed, {})' },
  /* 45 */ { kind: 'assign', file, line: 269, column: 5, text: 'nodes[node] := n with { place: Gathering, base: if n.hurried then n.base else if n.detailed then n.place else Unsure, cause: cause, hurried: false, detailed: true, stored: -1, complete: false }', field: 'nodes' },
  /* 46 */ { kind: 'assert', file, line: 281, column: 28, text: 'mayBe(n, place)' },
  /* 47 */ { kind: 'assert', file, line: 287, column: 31, text: 'mayBe(n, Gathering) or again' },
  /* 48 */ { kind: 'assign', file, line: 288, column: 5, text: 'nodes[node] := n with { place: Committing, base: if again then n.place else Committing, hurried: again, detailed: true, complete: false }', field: 'nodes' },
  /* 49 */ { kind: 'assert', file, line: 298, column: 33, text: 'mayBe(n, Committing) and not n.hurried' },
  /* 50 */ { kind: 'assign', file, line: 299, column: 5, text: 'nodes[node] := n with { place: Recovering, base: Recovering, detailed: true, complete: true, transitional: [], positions: [], olds: {} }', field: 'nodes' },
  /* 51 */ { kind: 'assert', file, line: 311, column: 38, text: 'mayBe(n, Recovering)' },
  /* 52 */ { kind: 'assign', file, line: 312, column: 5, text: 'nodes[node] := n with { place: Operating, base: Operating, detailed: true, due: true }', field: 'nodes' },
  /* 53 */ { kind: 'if', file, line: 319, column: 8, text: 'n.complete' },
  /* 54 */ { kind: 'assert', file, line: 320, column: 32, text: 'n.place == Recovering and place == size(n.transitional) and n.positions == []' },
  /* 55 */ { kind: 'assert', file, line: 321, column: 28, text: 'place < mostNodes' },
  /* 56 */ { kind: 'assert', file, line: 322, column: 25, text: 'ascends(n.transitional, member)' },
  /* 57 */ { kind: 'assert', file, line: 323, column: 31, text: 'n.members == None or Some(true) == isIn(n.members, member)' },
  /* 58 */ { kind: 'assign', file, line: 324, column: 7, text: 'nodes[node] := n with { transitional: append(n.transitional, member) }', field: 'nodes' },
  /* 59 */ { kind: 'if', file, line: 333, column: 8, text: 'n.complete' },
  /* 60 */ { kind: 'assert', file, line: 334, column: 32, text: 'n.place == Recovering and place == size(n.positions) and size(n.olds) == place' },
  /* 61 */ { kind: 'assert', file, line: 335, column: 28, text: 'place < mostNodes' },
  /* 62 */ { kind: 'assert', file, line: 336, column: 25, text: 'ascends(n.positions, member)' },
  /* 63 */ { kind: 'assign', file, line: 337, column: 7, text: 'nodes[node] := n with { positions: append(n.positions, member) }', field: 'nodes' },
  /* 64 */ { kind: 'if', file, line: 343, column: 8, text: 'n.complete and n.positions != []' },
  /* 65 */ { kind: 'assert', file, line: 345, column: 32, text: 'n.place == Recovering and member not in keys(n.olds)' },
  /* 66 */ { kind: 'assert', file, line: 346, column: 32, text: 'member != node or n.ring == None or n.ring == Some(old)' },
  /* 67 */ { kind: 'assign', file, line: 347, column: 7, text: 'nodes[node] := n with { olds: n.olds + { member: old } }', field: 'nodes' },
  /* 68 */ { kind: 'if', file, line: 348, column: 10, text: 'n.stored >= 0' },
  /* 69 */ { kind: 'assert', file, line: 349, column: 27, text: 'old.seq < n.stored' },
  /* 70 */ { kind: 'assert', file, line: 352, column: 32, text: 'get(m.olds, member) ?? old == old' },
  /* 71 */ { kind: 'assert', file, line: 353, column: 34, text: 'get(m.from, member) ?? old in { old, justStarted(member) }' },
  /* 72 */ { kind: 'assign', file, line: 363, column: 30, text: 'nodes[node] := logged(node) with { detailedSync: true }', field: 'nodes' },
  /* 73 */ { kind: 'assert', file, line: 366, column: 23, text: 'node in members' },
  /* 74 */ { kind: 'assert', file, line: 367, column: 30, text: 'mayBe(n, Recovering) or n.place == Operating and not n.due' },
  /* 75 */ { kind: 'if', file, line: 368, column: 8, text: 'n.complete and n.place == Recovering' },
  /* 76 */ { kind: 'assert', file, line: 369, column: 27, text: 'toSet(n.positions) == members and keys(n.olds) == members' },
  /* 77 */ { kind: 'assert', file, line: 370, column: 39, text: 'n.members == None or toSet(n.transitional) == stayed(n, node)' },
  /* 78 */ { kind: 'assign', file, line: 372, column: 5, text: 'nodes[node] := n with { view: Some(members), synced: if n.done or n.detailedSync then n.synced else None, done: false, came: {}, went: {} }', field: 'nodes' },
  /* 79 */ { kind: 'assert', file, line: 387, column: 30, text: 'n.view == None or members subset viewOf(n)' },
  /* 80 */ { kind: 'if', file, line: 388, column: 8, text: 'isWhole(n)' },
  /* 81 */ { kind: 'assert', file, line: 389, column: 34, text: 'not tellsJoined(n) or members == joinedOf(n, toSet(n.transitional))' },
  /* 82 */ { kind: 'assign', file, line: 391, column: 5, text: 'nodes[node] := n with { came: members }', field: 'nodes' },
  /* 83 */ { kind: 'if', file, line: 395, column: 8, text: 'isWhole(n)' },
  /* 84 */ { kind: 'assert', file, line: 396, column: 32, text: 'not tellsJoined(n) or members == leftOf(n, toSet(n.transitional))' },
  /* 85 */ { kind: 'assign', file, line: 398, column: 5, text: 'nodes[node] := n with { went: members }', field: 'nodes' },
  /* 86 */ { kind: 'if', file, line: 415, column: 8, text: 'n.view != None' },
  /* 87 */ { kind: 'assert', file, line: 415, column: 45, text: 'ring.rep == min(viewOf(n))' },
  /* 88 */ { kind: 'if', file, line: 501, column: 8, text: 'n.leaves != None and isIn(n.members, member) == Some(true)' },
  /* 89 */ { kind: 'assign', file, line: 502, column: 7, text: 'nodes[node] := n with { leaves: Some((n.leaves ?? {}) + { member }) }', field: 'nodes' },
  /* 90 */ { kind: 'assert', file, line: 507, column: 28, text: 'n.left == None or failed subset n.left ?? {}' },
  /* 91 */ { kind: 'assert', file, line: 508, column: 31, text: 'not other(n.owed, failed)' },
  /* 92 */ { kind: 'assign', file, line: 509, column: 5, text: 'nodes[node] := n with { owed: if n.owed == None then None else Some({}) }', field: 'nodes' },
  /* 93 */ { kind: 'assign', file, line: 516, column: 5, text: 'nodes[node] := n with { synced: n.view, done: true, detailedSync: true }', field: 'nodes' },
  /* 94 */ { kind: 'assert', file, line: 520, column: 34, text: 'not n.due' },
  /* 95 */ { kind: 'assert', file, line: 521, column: 31, text: 'not other(n.owed, {})' },
  /* 96 */ { kind: 'assign', file, line: 522, column: 5, text: 'nodes[node] := n with { synced: n.view, done: true }', field: 'nodes' },
  /* 97 */ { kind: 'assert', file, line: 526, column: 26, text: 'n.quorate != Some(primary)' },
  /* 98 */ { kind: 'assign', file, line: 527, column: 5, text: 'nodes[node] := n with { quorate: Some(primary) }', field: 'nodes' },
  /* 99 */ { kind: 'assert', file, line: 531, column: 30, text: 'not other(n.view, members)' },
  /* 100 */ { kind: 'if', file, line: 532, column: 8, text: 'n.members == Some(members) and members != {}' },
]

const rules: Rules<LogLawsConfig, LogLawsState> = {
  state: [
    { name: 'nodes', shape: { kind: 'map', key: { kind: 'node' }, of: LoggedShape }, durable: false },
    { name: 'rings', shape: { kind: 'map', key: RingShape, of: MetShape }, durable: false },
    { name: 'votes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'expected', shape: { kind: 'int' }, durable: false },
    { name: 'countsLeast', shape: { kind: 'bool' }, durable: false },
    { name: 'countsMost', shape: { kind: 'bool' }, durable: false },
    { name: 'pair', shape: { kind: 'bool' }, durable: false },
    { name: 'halves', shape: { kind: 'bool' }, durable: false },
    { name: 'mayDiffer', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<LogLawsState, Open<LogLawsState>>(before, write),
}

/** spec/totem/properties/logs.mu:188 */
export const LogLaws: Machine<LogLawsConfig, LogLawsState> = {
  kind: 'monitor',
  name: 'LogLaws',
  module: 'totem/properties/logs',
  hash: '13b8f1396d39d8001292b05e7e0c51de000ee8b01d72bf2512f6030b4868b02f',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    LogOptionsShape,
    LogVotesChangeShape,
    LogStartShape,
    LogGapShape,
    LogLoadedShape,
    LogStoredShape,
    LogGatherShape,
    LogLostShape,
    LogCommitShape,
    LogRecoveryShape,
    LogOperationalShape,
    LogTransitionalShape,
    LogPositionShape,
    LogPreviousShape,
    LogSyncBeginsShape,
    LogSyncMembersShape,
    LogSyncJoinedShape,
    LogSyncLeftShape,
    LogFormedShape,
    LogFormedByAddressShape,
    LogLeaveHeardShape,
    LogLeaveMissedShape,
    LogSyncCommittedShape,
    LogSyncedShape,
    LogPrimaryShape,
    LogMembersShape,
  ],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
