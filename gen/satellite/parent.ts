// Written by `npm run gen` from spec/satellite/parent.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  append,
  concat,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  indices,
  intersect,
  keepKeys,
  keysOf,
  mapValues,
  merge,
  only,
  pairs,
  put,
  size,
  subset,
  take,
  toSet,
  union,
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
import { List, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import { refusalOf } from '../satellite/command-checks.ts'
import {
  type Directory,
  DirectoryShape,
  type Entry,
  EntryShape,
  type LogEvent,
  byGroups,
  countUpTo,
  groupOf,
  groupsOf,
  isFor,
  isRelayed,
  isSentBy,
  nodesIn,
  processesIn,
  processesOf,
  weightOf,
  withProcesses,
} from '../satellite/event-log.ts'
import {
  type Handshake,
  type Ownership,
  type ParentDeliver,
  ParentDeliverShape,
  type ParentMessage,
  type ParentMulticast,
  ParentMulticastShape,
  type SatelliteEntry,
  SatelliteEntryShape,
  type SatelliteTable,
  SatelliteTableShape,
  type Session,
  SessionShape,
  type SyncReport,
  SyncReportShape,
  emptyTable,
  inParts,
  mostRecentParent,
  newEntry,
  parentOf,
  unsynchronised,
} from '../satellite/messages.ts'
import { type ParentLoads, betterParent, chooseParent, unlimited, withFreeCapacity } from '../satellite/placement.ts'
import {
  type Adopted,
  AdoptedShape,
  type Downstream,
  DownstreamShape,
  type GroupSnapshot,
  GroupSnapshotShape,
  type Hello,
  HelloShape,
  type Leaving,
  LeavingShape,
  type Linked,
  LinkedShape,
  type Lost,
  LostShape,
  type MessageId,
  MessageIdShape,
  type NumberedMessage,
  type Orphaned,
  OrphanedShape,
  type OutboxReport,
  OutboxReportShape,
  type Relayed,
  RelayedShape,
  type Release,
  ReleaseShape,
  type SatelliteCommand,
  type SatelliteIdTaken,
  SatelliteIdTakenShape,
  type SatelliteLeft,
  SatelliteLeftShape,
  type SatelliteLost,
  SatelliteLostShape,
  type SatellitesReloaded,
  SatellitesReloadedShape,
  type SatellitesSteered,
  SatellitesSteeredShape,
  type SentEarlier,
  SentEarlierShape,
  type SequenceNumber,
  SequenceNumberShape,
  type SessionRefused,
  SessionRefusedShape,
  type StaleEpoch,
  StaleEpochShape,
  type SteerSatellites,
  SteerSatellitesShape,
  type Unlinked,
  UnlinkedShape,
  type Upstream,
  UpstreamShape,
  type Watermark,
  WatermarkShape,
  type Welcome,
  WelcomeShape,
  isDuplicate,
  isJoinOrLeave,
  laterId,
  precedes,
  withJoinOrLeave,
} from '../satellite/satellite.ts'
import { type Activate, ActivateShape, type Turn, TurnShape } from '../totem/sync.ts'
import {
  type Deliver,
  DeliverShape,
  type GroupPid,
  GroupPidShape,
  type Payload,
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type Straggling,
  StragglingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
} from '../totem/types.ts'
import {
  type AuthorityChanged,
  AuthorityChangedShape,
  type QuorumChanged,
  QuorumChangedShape,
} from '../votequorum/messages.ts'

/**
 * The parent: a ring member that relays process group (CPG) traffic to and from satellites, which are nodes outside the ring.
 *
 * The parents form a replicated state machine. They apply the same messages (`ParentMessage`, in `satellite/messages`) in the ring's
 * total order, so all of them have the same table of satellites (`known`) and compute the same parent for each. Without quorum, a parent
 * neither claims nor serves satellites. With a CIB, its partition also needs authority, and "quorum" includes that below.
 * The messages between a parent and a satellite are in `satellite/satellite`.
 *
 * Vocabulary:
 *
 * - A `SequenceNumber` is a position in the ring's total order.
 * - An *epoch* identifies a session between a parent and a satellite. It is the sequence number at which the parent's claim was
 * delivered, and acts as a fencing token: a satellite accepts only increasing epochs.
 * - A `NumberedMessage` is a message from a satellite, and an *incarnation* is one run of a satellite's daemon.
 * - The *replay buffer*, or log, holds a bounded number of recent events. It is replayed to a satellite that changes its parent.
 * - A parent's *report* is its `SyncSummary`. A satellite is *absent* while it is assigned to no parent.
 *
 * A normal run:
 *
 * 1. On a new ring, each parent multicasts a summary of its state (`SyncSummary`). If the summaries differ, the parent with the latest
 * state sends its table (`TablePart`). With quorum, the parents enter `Acting`.
 * 2. Each satellite without a parent is assigned to one (`AssignedTo`). That parent multicasts `Claim` for a batch of satellites.
 * 3. When the claim is delivered (`Claimed`), the parent sends `Hello` to the satellite, which answers with `OutboxReport` and
 * `Welcome`.
 * 4. The parent multicasts `Bind`. When that is delivered (`Held`), it sends the satellite the log entries that it missed, or else a
 * snapshot (`GroupSnapshot`).
 * 5. The parent forwards the traffic of the satellite's groups (`Downstream`, `Relayed`), and multicasts the satellite's messages
 * (`Upstream`, then `SatelliteMulticast`). Every parent delivers those to its local CPG service as if the satellite were a ring
 * member.
 * 6. If the connection breaks, the parent multicasts `Unbind`, and the next parent tries. When all have failed, the satellite is lost,
 * and its processes leave their groups.
 *
 * Invariants, with their property names. `SatelliteRules` (satellite/models/satellite) declares the first five, and derived models such
 * as `Satellites32` and `SatellitesPart` check them. The specs reference page has the full list, SAT1 to SAT12.
 *
 * - Parents at the same sequence number agree on the owner of each satellite (`agreed`), and each session stems from a claim
 * (`claimed`).
 * - Only the owner serves a satellite (`serves`), and only with quorum (`quorate`).
 * - Messages are delivered at most once (`once`), and in each sender's order (`inOrder`).
 * - A satellite misses no message without being notified of a gap (`unbroken`).
 * - The log and the number of claims in progress are bounded (`bounded`).
 * - Liveness: a satellite that loses its parent gets another (`adopted`, in `SatellitesAdopted`).
 *
 * There may be thousands of satellites. Only a new ring, a change of quorum, a reload, a command and the timers `retryTimer` and
 * `grace` iterate over all of them.
 *
 * This file has the state, and dispatches the parents' messages. The other handlers are in these parts, in satellite/parent/:
 *
 * - `sync`: the state exchange on a new ring, and changes of quorum.
 * - `ownership`: the assignment, claiming and binding of satellites, and retries of absent ones.
 * - `sessions`: this parent's connections to its satellites.
 * - `replay-buffer`: the log, and the forwarding of group traffic.
 * - `commands`: reloads and operator commands.
 */

const file = 'spec/satellite/parent.mu'
const { div, int, itemAt, max, min, mod, round, valueAt } = partialOps(file)

const retryTimer$ = maker<Named>('kind')
const stalled$ = maker<Named>('kind')
const grace$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const SequenceNumber$ = maker<SequenceNumber>('ring', 'index', 'part')
const Directory$ = maker<Directory>('byNode', 'byGroup')
const NoParent$ = maker<Ownership>('kind')
const Retry$ = maker<ParentMessage>('kind', 'satellites', 'thorough')
const ParentMulticast$ = maker<ParentMulticast>('kind', 'word')
const Claimed$ = maker<Ownership>('kind', 'parent', 'bond')
const Orphaned$ = maker<Orphaned>('kind', 'satellite')
const SatelliteLeft$ = maker<SatelliteLeft>('kind', 'satellite')
const RestartSync$ = maker<ParentMessage>('kind')
const GroupDelivery$ = maker<LogEvent>('kind', 'payload', 'from', 'number', 'born', 'audience')
const Entry$ = maker<Entry>('place', 'news')
const JoinList$ = maker<Payload>('kind', 'processes')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const ParentCommand$ = maker<ParentMessage>('kind', 'request', 'steering')
const SatellitesSteered$ = maker<SatellitesSteered>('kind', 'request', 'moving', 'refusal')
const Handshake$ = maker<Handshake>('life', 'own', 'resumes', 'debt')
const Bind$ = maker<ParentMessage>('kind', 'satellite', 'bond', 'arrival')
const SatelliteMulticast$ = maker<ParentMessage>('kind', 'satellite', 'life', 'saying')
const SatelliteShutdown$ = maker<ParentMessage>('kind', 'satellite', 'bond')
const Release$ = maker<Release>('kind')
const EpochRejected$ = maker<ParentMessage>('kind', 'satellite', 'bond', 'reached')
const AssignedTo$ = maker<Ownership>('kind', 'parent')
const SatelliteIdTaken$ = maker<SatelliteIdTaken>('kind', 'satellite')
const SatelliteLost$ = maker<SatelliteLost>('kind', 'satellite')
const Claim$ = maker<ParentMessage>('kind', 'satellites')
const Unbind$ = maker<ParentMessage>('kind', 'satellite', 'bond')
const Session$ = maker<Session>('bond', 'life', 'last', 'debt')
const Hello$ = maker<Hello>('kind', 'bond')
const ProcJoin$ = maker<Payload>('kind', 'group', 'pid')
const Held$ = maker<Ownership>('kind', 'parent', 'bond')
const SatelliteEntry$ = maker<SatelliteEntry>('whose', 'tried', 'life', 'told', 'own', 'gone', 'born')
const Adopted$ = maker<Adopted>('kind', 'satellite', 'parent')
const ProcLeave$ = maker<Payload>('kind', 'group', 'pid', 'reason')
const SyncReport$ = maker<SyncReport>('quorate', 'at', 'intact', 'heard', 'keeps', 'capacity', 'parents', 'lead')
const SyncSummary$ = maker<ParentMessage>('kind', 'ring', 'round', 'stance')
const ParentQuorum$ = maker<ParentMessage>('kind', 'quorate')
const SatelliteTable$ = maker<SatelliteTable>('known', 'prefers', 'drained')
const TablePart$ = maker<ParentMessage>('kind', 'ring', 'round', 'part', 'complete')
const Installed$ = maker<LogEvent>('kind', 'ring', 'members', 'directory')
const JoinSnapshot$ = maker<LogEvent>('kind', 'satellite', 'ring', 'members', 'processes')
const MessageId$ = maker<MessageId>('born', 'number')
const Watermark$ = maker<Watermark>('kind', 'place')
const Relayed$ = maker<Relayed>('kind', 'place', 'payload', 'from', 'stamp')
const Downstream$ = maker<Downstream>('kind', 'place', 'payload', 'from', 'number')
const GroupSnapshot$ = maker<GroupSnapshot>('kind', 'place', 'ring', 'members', 'processes', 'told', 'gap')
const AddSatellites$ = maker<ParentMessage>('kind', 'prefers')
const RemoveSatellites$ = maker<ParentMessage>('kind', 'satellites')
const Unlinked$ = maker<Unlinked>('kind', 'satellite')
const Linked$ = maker<Linked>('kind', 'satellite')
const ParentLoads$ = maker<ParentLoads>('load', 'capacity')

export type ParentPhase = 'Waiting' | 'Acting' | 'Idle'

export interface ParentConfig {
  /** The satellites, each with its preferred parents, the most preferred first. */
  readonly satellites: SortedMap<NodeId, List<NodeId>>
  /**
   * The parents and their capacities. The state exchange does not wait for members that are not listed. If the map is empty, every
   * member is a parent of unlimited capacity.
   */
  readonly parents: SortedMap<NodeId, number>
  /** The limit on satellites that this parent has claimed and not yet bound. */
  readonly window: number
  /**
   * How many absent satellites each parent tries per period of `retryTimer`, on average. With more absent, each is tried less often.
   */
  readonly retries: number
  /** The limit on entries in the log. */
  readonly history: number
  /** The limit on payload bytes in the log. */
  readonly weight: number
  /**
   * After this many entries, or a quarter of `weight`, satellites get a `Watermark`, so that an idle one's position stays within the
   * log.
   */
  readonly mark: number
  /**
   * Whether the node has a CIB. It then serves satellites only while its partition may act (see `cluster/authority`).
   */
  readonly hasCib: boolean
}

export interface ParentState {
  readonly phase: ParentPhase
  /** The current ring. */
  readonly ring: Ring
  /** Its members. They never include satellites. */
  readonly members: SortedSet<NodeId>
  /**
   * The index of the current `SequenceNumber`. It counts the parents' messages and the events for the log. On a new ring it is
   * negative until the first state exchange ends.
   */
  readonly index: number
  /**
   * The `part` of the current `SequenceNumber`: the lowest id in `transitionalSet`, from a transitional configuration until the next
   * state exchange ends.
   */
  readonly part: NodeId | null
  /** While `part` is set, the nodes that have delivered the same messages as this one. */
  /** transitionalSet */ readonly alike: SortedSet<NodeId>
  /** True between a transitional configuration and the next ring. */
  /** inTransitional */ readonly ending: boolean
  /**
   * The message now being delivered is a fragmented one that was begun on an earlier ring. Members that lack its beginning do not
   * deliver it.
   */
  readonly straggling: boolean
  /**
   * An offset added to the ring's sequence number in each `SequenceNumber`. Ring ids restart if the members lose their stored state,
   * but satellites accept only increasing epochs (see `raiseRingOffset`).
   */
  /** ringOffset */ readonly lead: number
  /**
   * The local votequorum's verdict. Decisions use `quorum()` instead, which holds if every parent has reported quorum.
   */
  readonly quorate: boolean
  /** With a CIB: `AuthorityChanged` has not granted this ring the right to act, or has withdrawn it. */
  readonly lacksAuthority: boolean
  /** This parent's first report on the ring waits for that right. */
  readonly reportWaits: boolean
  /** So many votes are a quorum, or leave the others without one. */
  readonly blockingVotes: number
  /** Identifies the current state exchange on this ring: 0 for the first, otherwise the index at which it began. */
  readonly round: number
  /** The value of `config.parents` in this parent's report, or `None` if it has not reported in this round. */
  /** reportedParents */ readonly offered: SortedMap<NodeId, number> | null
  /** The parents' reports in this round. */
  readonly reports: SortedMap<NodeId, SyncReport>
  /** The latest sequence number at which this parent had the complete state of a quorate ring. */
  readonly at: SequenceNumber
  /** The members of that ring. */
  readonly membersAt: SortedSet<NodeId>
  /** The table is still as it was at `at`. The loss of quorum makes this false. */
  readonly intact: boolean
  /**
   * The sequence number of the latest log entry before this round, or `missedAt` if that is later. It is reported as `lastEventAt`.
   */
  /** lastEventAt */ readonly came: SequenceNumber
  /**
   * The latest point at which satellites may have missed an event since this parent was last `Acting`. Other parents learn of it
   * through `lastEventAt`.
   */
  /** missedAt */ readonly lapsed: SequenceNumber | null
  /** Replicated: the owner and state of each satellite. */
  readonly known: SortedMap<NodeId, SatelliteEntry>
  /** Replicated: each satellite's preferred parents. */
  readonly prefers: SortedMap<NodeId, List<NodeId>>
  /** Replicated: the parents that an operator has drained. */
  readonly drained: SortedSet<NodeId>
  /** The satellites in this node's own configuration. */
  readonly configured: SortedMap<NodeId, List<NodeId>>
  /** Satellites that a reload removed from `configured`, but that are still in `known`. */
  readonly unlisted: SortedSet<NodeId>
  /** The satellites that this parent has claimed or holds. */
  readonly sessions: SortedMap<NodeId, Session>
  /** Those of them that are up to date, and receive each new log entry. */
  readonly open: SortedSet<NodeId>
  /**
   * Satellites that are moving to another parent. Their connections stay open until that parent's claim has ended, so that a move
   * does not leave them without a parent.
   */
  /** handingOver */ readonly parting: SortedSet<NodeId>
  /** The log of recent events, oldest first. */
  /** replayBuffer */ readonly news: List<Entry>
  /** The payload bytes in the log. */
  readonly weight: number
  /** The number of entries logged since the last `Watermark`. */
  readonly unmarked: number
  /** Their payload bytes. */
  readonly unmarkedWeight: number
  /** The latest sequence number that the log no longer covers. */
  readonly dropped: SequenceNumber
  /** The process group membership of all members and satellites. */
  readonly directory: Directory
  /** The processes that members list during the synchronisation of the CPG service. */
  readonly listed: SortedMap<NodeId, SortedSet<GroupPid>>
  /** For each satellite, the latest of its messages that was delivered on this node, to suppress duplicates. */
  readonly delivered: SortedMap<NodeId, MessageId>
  /** The ids of local operator commands that await their delivery. */
  readonly requests: SortedSet<number>
  /**
   * The parents whose reports are needed. The first report determines the set, so that it is the same on all parents.
   */
  readonly awaited: SortedSet<NodeId>
  /** The parent whose table is being transferred. */
  readonly source: NodeId | null
  /** The parts of that table that have arrived. */
  readonly incoming: SatelliteTable
  /** For each parent, the number of satellites that are assigned to, claimed by or held by it. */
  readonly load: SortedMap<NodeId, number>
  /** The reported capacities, without those of 0. */
  readonly capacity: SortedMap<NodeId, number>
  /** Satellites that are assigned to this parent and not claimed yet. */
  readonly queue: List<NodeId>
  /** Satellites that this parent has claimed and not bound yet. */
  readonly pending: SortedSet<NodeId>
  /**
   * The absent satellite that was retried last. Only the parent with the lowest id drives retries, and uses this and the next two.
   */
  readonly cursor: NodeId | null
  /**
   * The number of passes over all absent satellites, modulo 4. If many are absent, only in every fourth pass may all parents try
   * each.
   */
  readonly sweep: number
  /** The number of absent satellites that have returned since the last retry. */
  /** returnedCount */ readonly found: number
  readonly armed: SortedSet<Named>
}

type ParentGiven = Given<ParentConfig>
type ParentReading = Reading<ParentConfig, ParentState>
type ParentWork = Work<ParentConfig, ParentState>

/** The period at which unreachable satellites are retried. */
const retryTimer: Named = retryTimer$({ kind: 'again' })

/**
 * How long connection attempts that neither succeed nor fail may block the queue. Any progress restarts the timer; otherwise a slow
 * parent would claim ever more satellites.
 */
const stalled: Named = stalled$({ kind: 'stalled' })

/** How long a partition must be without quorum before it regards the satellites as gone. */
const grace: Named = grace$({ kind: 'grace' })

/** The state before `start`. */
function fresh({ config, self }: ParentGiven): ParentState {
  return {
    phase: 'Waiting',
    ring: Ring$({ rep: self, seq: 0 }),
    members: emptySet<NodeId>(),
    index: 0,
    part: null,
    alike: emptySet<NodeId>(),
    ending: false,
    straggling: false,
    lead: 0,
    quorate: false,
    lacksAuthority: false,
    reportWaits: false,
    blockingVotes: 1,
    round: 0,
    offered: null,
    reports: emptyMap<NodeId, SyncReport>(),
    at: SequenceNumber$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    membersAt: emptySet<NodeId>(),
    intact: false,
    came: SequenceNumber$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    lapsed: null,
    known: mapValues(config.satellites, () => newEntry()),
    prefers: config.satellites,
    drained: emptySet<NodeId>(),
    configured: config.satellites,
    unlisted: emptySet<NodeId>(),
    sessions: emptyMap<NodeId, Session>(),
    open: emptySet<NodeId>(),
    parting: emptySet<NodeId>(),
    news: List.of<Entry>(),
    weight: 0,
    unmarked: 0,
    unmarkedWeight: 0,
    dropped: SequenceNumber$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    directory: Directory$({
      byNode: emptyMap<NodeId, SortedSet<GroupPid>>(),
      byGroup: emptyMap<string, SortedSet<NodeId>>(),
    }),
    listed: emptyMap<NodeId, SortedSet<GroupPid>>(),
    delivered: emptyMap<NodeId, MessageId>(),
    requests: emptySet<number>(),
    awaited: emptySet<NodeId>(),
    source: null,
    incoming: emptyTable,
    load: emptyMap<NodeId, number>(),
    capacity: emptyMap<NodeId, number>(),
    queue: List.of<NodeId>(),
    pending: emptySet<NodeId>(),
    cursor: null,
    sweep: 0,
    found: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ParentState): Open<ParentState> {
  return {
    phase: state.phase,
    ring: state.ring,
    members: state.members,
    index: state.index,
    part: state.part,
    alike: state.alike,
    ending: state.ending,
    straggling: state.straggling,
    lead: state.lead,
    quorate: state.quorate,
    lacksAuthority: state.lacksAuthority,
    reportWaits: state.reportWaits,
    blockingVotes: state.blockingVotes,
    round: state.round,
    offered: state.offered,
    reports: state.reports,
    at: state.at,
    membersAt: state.membersAt,
    intact: state.intact,
    came: state.came,
    lapsed: state.lapsed,
    known: state.known,
    prefers: state.prefers,
    drained: state.drained,
    configured: state.configured,
    unlisted: state.unlisted,
    sessions: state.sessions,
    open: state.open,
    parting: state.parting,
    news: state.news,
    weight: state.weight,
    unmarked: state.unmarked,
    unmarkedWeight: state.unmarkedWeight,
    dropped: state.dropped,
    directory: state.directory,
    listed: state.listed,
    delivered: state.delivered,
    requests: state.requests,
    awaited: state.awaited,
    source: state.source,
    incoming: state.incoming,
    load: state.load,
    capacity: state.capacity,
    queue: state.queue,
    pending: state.pending,
    cursor: state.cursor,
    sweep: state.sweep,
    found: state.found,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<ParentState>, first: ParentState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Waiting' && !same(state.awaited, first.awaited)) {
    state.awaited = first.awaited
    settled = true
  }
  if (phase !== 'Waiting' && !same(state.source, first.source)) {
    state.source = first.source
    settled = true
  }
  if (phase !== 'Waiting' && !same(state.incoming, first.incoming)) {
    state.incoming = first.incoming
    settled = true
  }
  if (phase !== 'Acting' && !same(state.load, first.load)) {
    state.load = first.load
    settled = true
  }
  if (phase !== 'Acting' && !same(state.capacity, first.capacity)) {
    state.capacity = first.capacity
    settled = true
  }
  if (phase !== 'Acting' && !same(state.queue, first.queue)) {
    state.queue = first.queue
    settled = true
  }
  if (phase !== 'Acting' && !same(state.pending, first.pending)) {
    state.pending = first.pending
    settled = true
  }
  if (phase !== 'Acting' && !same(state.cursor, first.cursor)) {
    state.cursor = first.cursor
    settled = true
  }
  if (phase !== 'Acting' && !same(state.sweep, first.sweep)) {
    state.sweep = first.sweep
    settled = true
  }
  if (phase !== 'Acting' && !same(state.found, first.found)) {
    state.found = first.found
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: ParentPhase): Reaction<ParentWork> {
  return match<string, Reaction<ParentWork>>(name)
    .with('start', () => () => {})
    .with('stalled', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Acting', () => x => onStalled(x))
      .with('Waiting', 'Idle', () => ignoring('satellites are adopted only while acting'))
      .exhaustive())
    .with('again', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Acting', () => x => onRetryTimer(x))
      .with('Waiting', 'Idle', () => ignoring('satellites are adopted only while acting'))
      .exhaustive())
    .with('Transitional', () => (x, { body }) => onTransitional(x, body as Transitional))
    .with('Straggling', () => (x, { body }) => onStraggling(x, body as Straggling))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('AuthorityChanged', () => (x, { body }) => onAuthorityChanged(x, body as AuthorityChanged))
    .with('grace', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Idle', () => x => onGrace(x))
      .with('Waiting', 'Acting', () => ignoring('a state exchange has begun since'))
      .exhaustive())
    .with('Told', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Waiting', () => (x, { body }) => onParentDeliverInWaiting(x, body as ParentDeliver))
      .with('Idle', () => (x, { body }) => onParentDeliverInIdle(x, body as ParentDeliver))
      .with('Acting', () => (x, { body }) => onParentDeliverInActing(x, body as ParentDeliver))
      .exhaustive())
    .with('Deliver', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Waiting', () => (x, { body }) => onDeliverInWaiting(x, body as Deliver))
      .with('Acting', () => (x, { body }) => onDeliverInActing(x, body as Deliver))
      .with('Idle', () => (x, { body }) => onDeliverInIdle(x, body as Deliver))
      .exhaustive())
    .with('Turn', () => (x, { body }) => onTurn(x, body as Turn))
    .with('Activate', () => (x, { body }) => onActivate(x, body as Activate))
    .with('SatellitesReloaded', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Acting', () => (x, { body }) => onSatellitesReloadedInActing(x, body as SatellitesReloaded))
      .with('Waiting', () => (x, { body }) => onSatellitesReloadedInWaiting(x, body as SatellitesReloaded))
      .with('Idle', () => (x, { body }) => onSatellitesReloadedInIdle(x, body as SatellitesReloaded))
      .exhaustive())
    .with('SteerSatellites', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Acting', () => (x, { body }) => onSteerSatellitesInActing(x, body as SteerSatellites))
      .with('Waiting', () => (x, { body }) => onSteerSatellitesInWaiting(x, body as SteerSatellites))
      .with('Idle', () => (x, { body }) => onSteerSatellitesInIdle(x, body as SteerSatellites))
      .exhaustive())
    .with('Owes', () => (x, { body, from }) => onOutboxReport(x, body as OutboxReport, from))
    .with('SentEarlier', () => (x, { body, from }) => onSentEarlier(x, body as SentEarlier, from))
    .with('Welcome', () => (x, { body, from }) => onWelcome(x, body as Welcome, from))
    .with('Up', () => (x, { body, from }) => onUpstream(x, body as Upstream, from))
    .with('Leaving', () => (x, { from }) => onLeaving(x, from))
    .with('Taken', () => (x, { body, from }) => onSessionRefused(x, body as SessionRefused, from))
    .with('Lost', () => (x, { body }) => onLost(x, body as Lost))
    .with('Ahead', () => (x, { body, from }) => onStaleEpoch(x, body as StaleEpoch, from))
    .otherwise(() => ignoring('not handled here'))
}

/**
 * No claim has progressed in time, so those in progress no longer count against the window.
 * (spec/satellite/parent/ownership.mu)
 */
function onStalled(x: ParentWork): void {
  const { state } = x
  state.pending = x.wrote(167, emptySet<NodeId>())
  claimBatch(x)
}

/**
 * Retries the next batch of absent satellites, round robin. The batch grows with the number that returned. In a `thorough` retry
 * every parent tries each satellite. If many are absent, only every fourth pass can be thorough; otherwise one parent tries each.
 * (spec/satellite/parent/ownership.mu)
 */
function onRetryTimer(x: ParentWork): void {
  const { config, state } = x
  const absent = new List<NodeId>(
    pairs(state.known).filter(([s, k]) => same(k.whose, NoParent$({ kind: 'Nobodys' })) && !has(state.members, s)).map(
      ([s, k]) => s
    ),
  )
  const thorough = size(absent) <= config.retries || state.sweep === 3 && state.found === 0
  const most = Math.min(
    2000,
    int(
      int(4 * state.found, 'spec/satellite/parent/ownership.mu:181:27') +
        int(config.retries * (thorough ? 1 : size(state.capacity)), 'spec/satellite/parent/ownership.mu:181:47'),
      'spec/satellite/parent/ownership.mu:181:27',
    ),
  )
  state.found = x.wrote(168, 0)
  if (!x.asked(169, size(absent) > 0)) return x.refuse(169) // no satellite is absent
  x.arm(retryTimer, 5000)
  // no parent has free capacity
  if (!x.asked(170, size(withFreeCapacity(room(x), union(takers(x), reserves(x)))) !== 0)) return x.refuse(170)
  const ahead = new List<NodeId>(
    absent.items.filter(s2 => size(absent) <= most || state.cursor === null || s2 > (state.cursor ?? s2)),
  )
  state.cursor = x.wrote(
    171,
    size(ahead) > most
      ? itemAt(
          ahead,
          int(most - 1, 'spec/satellite/parent/ownership.mu:187:53'),
          'spec/satellite/parent/ownership.mu:187:47',
        )
      : null,
  )
  if (x.asked(172, size(absent) > config.retries && state.cursor === null)) {
    state.sweep = x.wrote(
      173,
      mod(
        int(state.sweep + 1, 'spec/satellite/parent/ownership.mu:188:69'),
        4,
        'spec/satellite/parent/ownership.mu:188:68',
      ),
    )
  }
  x.emit(ParentMulticast$({
    kind: 'Tell',
    word: Retry$({ kind: 'Retry', satellites: toSet(take(ahead, most)), thorough }),
  }))
}

/**
 * A transitional configuration begins. From here on, partitions may deliver different messages.
 * (spec/satellite/parent/sync.mu)
 */
function onTransitional(x: ParentWork, { members: survivors }: Transitional): void {
  const { state } = x
  state.alike = x.wrote(174, size(state.alike) === 0 ? survivors : intersect(state.alike, survivors))
  state.part = x.wrote(175, first(state.alike))
  state.ending = x.wrote(176, true)
}

/** spec/satellite/parent/sync.mu */
function onStraggling(x: ParentWork, { now }: Straggling): void {
  const { state } = x
  state.straggling = x.wrote(177, now)
}

/** A new ring is installed, and the state exchange begins. (spec/satellite/parent/sync.mu) */
function onRegular(x: ParentWork, { ring: installed, members: all }: Regular): void {
  const { config, state } = x
  state.ring = x.wrote(178, installed)
  state.members = x.wrote(179, all)
  state.index = x.wrote(180, unsynchronised)
  state.ending = x.wrote(181, false)
  state.listed = x.wrote(182, emptyMap<NodeId, SortedSet<GroupPid>>())
  state.lacksAuthority = x.wrote(183, config.hasCib)
  beginSync(x)
}

/**
 * The report follows the synchronisation of services, so that votequorum has decided for this ring. A quorate parent also waits for
 * authority. It keeps its sessions meanwhile, whereas a report without quorum would end them on every new ring.
 * (spec/satellite/parent/sync.mu)
 */
function onSyncDone(x: ParentWork, { ring: done2 }: SyncDone): void {
  const { state } = x
  if (!x.asked(184, same(done2, state.ring))) return x.refuse(184) // the message belongs to an earlier ring
  state.round = x.wrote(185, 0)
  state.reportWaits = x.wrote(186, true)
  reportWhenDecided(x)
}

/** spec/satellite/parent/sync.mu */
function onQuorumChanged(x: ParentWork, { quorate: now, quorum: needed, expected }: QuorumChanged): void {
  const { state } = x
  state.blockingVotes = x.wrote(
    187,
    Math.min(
      needed,
      int(int(expected - needed, 'spec/satellite/parent/sync.mu:84:34') + 1, 'spec/satellite/parent/sync.mu:84:34'),
    ),
  )
  const before2 = mayServe(x)
  state.quorate = x.wrote(188, now)
  reviewService(x, before2)
}

/** spec/satellite/parent/sync.mu */
function onAuthorityChanged(x: ParentWork, { ring: its, mayAct }: AuthorityChanged): void {
  const { config, state } = x
  // quorum alone decides, or the ring has ended
  if (!x.asked(189, config.hasCib && same(its, state.ring))) return x.refuse(189)
  const before2 = mayServe(x)
  state.lacksAuthority = x.wrote(190, !mayAct)
  reviewService(x, before2)
}

/**
 * Quorum has not returned in time, so the processes of all satellites leave the local groups.
 * (spec/satellite/parent/sync.mu)
 */
function onGrace(x: ParentWork): void {
  const { state } = x
  for (const s of keysOf(state.known).items) {
    reconcileProcesses(x, s, emptySet<GroupPid>())
  }
  state.known = x.wrote(
    191,
    mapValues(state.known, k => alter(k, { tried: emptySet<NodeId>(), own: emptySet<GroupPid>(), gone: true })),
  )
  recordGap(x)
}

/** Collects the reports and the table of the state exchange. */
function onParentDeliverInWaiting(x: ParentWork, { word: content, from: from2 }: ParentDeliver): void {
  const { state } = x
  if (!x.asked(192, !uneven(x))) return x.refuse(192) // the message belongs to an earlier ring
  state.index = x.wrote(193, int(state.index + 1, '225:14'))
  if (content.kind === 'Brings') {
    const { ring: theirs, round: since, stance: summary } = content
    // the report belongs to an earlier round, or is not needed
    if (!x.asked(194, same(theirs, state.ring) && since === state.round && state.source === null)) return x.refuse(194)
    if (x.asked(195, size(state.reports) === 0)) {
      state.awaited = x.wrote(
        196,
        size(summary.parents) === 0 ? state.members : intersect(state.members, summary.parents),
      )
    }
    state.reports = x.wrote(197, put(state.reports, from2, summary))
    compareReports(x)
  } else if (content.kind === 'Knows') {
    const { ring: theirs2, round: since2, part: some, complete } = content
    // the message belongs to an earlier round
    if (!x.asked(
      198,
      same(theirs2, state.ring) && since2 === state.round && state.source === from2,
    )) return x.refuse(198)
    state.incoming = x.wrote(
      199,
      alter(some, {
        known: merge(state.incoming.known, some.known),
        prefers: merge(state.incoming.prefers, some.prefers),
      }),
    )
    if (x.asked(200, complete)) {
      finishSync(x, valueAt(state.reports, from2, '239:34'), state.incoming)
    }
  } else if (content.kind === 'HasQuorum') {
    const { quorate: now } = content
    updateQuorum(x, from2, now)
  } else {
    x.ignore('the message belongs to an earlier round, whose result is in the reports')
  }
}

/** Without quorum, only the messages that can restart the state exchange are applied. */
function onParentDeliverInIdle(x: ParentWork, { word: content, from: from2 }: ParentDeliver): void {
  const { state } = x
  if (!x.asked(201, !uneven(x))) return x.refuse(201) // the message belongs to an earlier ring
  state.index = x.wrote(202, int(state.index + 1, '249:14'))
  if (content.kind === 'HasQuorum') {
    const { quorate: now } = content
    updateQuorum(x, from2, now)
    if (x.asked(203, quorum(x))) {
      restartSync(x)
    }
  } else if (content.kind === 'Regroup') {
    restartSync(x)
  } else {
    x.ignore('without quorum nothing is decided')
  }
}

/** The replicated state machine: every parent applies each message at the same sequence number. */
function onParentDeliverInActing(x: ParentWork, { word: content, from: from2 }: ParentDeliver): void {
  const { self, state } = x
  if (!x.asked(204, !uneven(x))) return x.refuse(204) // the message belongs to an earlier ring
  state.index = x.wrote(205, int(state.index + 1, '264:14'))
  state.at = x.wrote(206, here(x))
  matched: {
    if (content.kind === 'Says') {
      const { satellite: s, life: incarnation, saying: numbered } = content
      applySatelliteMessage(x, s, incarnation, numbered)
      break matched
    }
    if (content.kind === 'Claim') {
      const { satellites } = content
      for (const s2 of satellites.items) {
        applyClaim(x, s2, from2)
      }
      break matched
    }
    if (content.kind === 'Binds') {
      const { satellite: s3, bond: epoch, arrival: handshake } = content
      if (x.asked(207, same(ownerOf(x, s3), Claimed$({ kind: 'Claimed', parent: from2, bond: epoch })))) {
        applyBind(x, s3, from2, epoch, handshake)
        break matched
      }
    }
    if (content.kind === 'Unbind') {
      const { satellite: s4, bond: epoch2 } = content
      if (x.asked(208, isOwner(x, from2, s4, epoch2))) {
        if (x.asked(209, ownerOf(x, s4).kind === 'Held')) {
          x.emit(Orphaned$({ kind: 'Orphaned', satellite: s4 }))
        }
        state.known = x.wrote(
          210,
          put(
            state.known,
            s4,
            alter(valueAt(state.known, s4, '277:9'), {
              tried: union(valueAt(state.known, s4, '277:27').tried, setOf<NodeId>([from2])),
            }),
          ),
        )
        finishClaim(x, s4)
        assign(x, s4)
        break matched
      }
    }
    if (content.kind === 'Parts') {
      const { satellite: s5, bond: epoch3 } = content
      if (x.asked(211, isOwner(x, from2, s5, epoch3))) {
        unassign(x, s5)
        state.known = x.wrote(
          212,
          put(state.known, s5, alter(valueAt(state.known, s5, '283:21'), { tried: state.members, gone: true })),
        )
        x.emit(SatelliteLeft$({ kind: 'SatelliteLeft', satellite: s5 }))
        retryLater(x)
        break matched
      }
    }
    if (content.kind === 'Overtakes') {
      const { satellite: s6, bond: epoch4, reached } = content
      if (x.asked(213, isOwner(x, from2, s6, epoch4) && state.part === null)) {
        raiseRingOffset(x, s6, reached)
        break matched
      }
    }
    if (content.kind === 'Retry') {
      const { satellites: satellites2, thorough } = content
      for (const s7 of satellites2.items) {
        retrySatellite(x, s7, thorough)
      }
      break matched
    }
    if (content.kind === 'Lists') {
      const { prefers: theirs } = content
      for (const [s8, parents] of pairs(theirs)) {
        addSatellite(x, s8, parents)
      }
      if (x.asked(214, from2 === self)) {
        correctAnnouncement(x, setOf<NodeId>(theirs.keys.filter(s9 => get(state.configured, s9) === null)))
      }
      break matched
    }
    if (content.kind === 'Unlists') {
      const { satellites: satellites3 } = content
      for (const s10 of satellites3.items) {
        removeSatellite(x, s10)
      }
      if (x.asked(215, from2 === self)) {
        correctAnnouncement(x, only(satellites3, s11 => get(state.configured, s11) !== null))
      }
      break matched
    }
    if (content.kind === 'Steers') {
      const { request, steering: command } = content
      applyCommand(x, request, command, from2)
      break matched
    }
    if (content.kind === 'HasQuorum') {
      const { quorate: now } = content
      updateQuorum(x, from2, now)
      if (x.asked(216, !quorum(x))) {
        enterIdle(x)
      }
      break matched
    }
    if (content.kind === 'Regroup') {
      restartSync(x)
      break matched
    }
    {
      x.ignore('the message belongs to an earlier round or an earlier session')
      break matched
    }
  }
  if (x.asked(217, state.intact && !same(content, RestartSync$({ kind: 'Regroup' })))) {
    claimBatch(x)
  }
}

/**
 * During the state exchange, group traffic is logged but not forwarded.
 * (spec/satellite/parent/replay-buffer.mu)
 */
function onDeliverInWaiting(x: ParentWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  // a satellite's message is logged when it is applied
  if (!x.asked(218, has(state.members, from2))) return x.refuse(218)
  trackProcesses(x, payload, from2)
  if (!x.asked(219, isRelayed(payload))) return x.refuse(219) // the payload is not relayed to satellites
  if (x.asked(220, uneven(x))) {
    skipPartialDelivery(x, payload, from2)
    return
  }
  state.index = x.wrote(221, int(state.index + 1, 'spec/satellite/parent/replay-buffer.mu:69:14'))
  if (!x.asked(222, reachesSatellite(x, payload, from2))) return x.refuse(222) // no satellite is a recipient
  appendEntry(
    x,
    Entry$({
      place: here(x),
      news: GroupDelivery$({
        kind: 'Said',
        payload,
        from: from2,
        number: 0,
        born: null,
        audience: audience(x, payload, from2),
      }),
    }),
  )
}

/** spec/satellite/parent/replay-buffer.mu */
function onDeliverInActing(x: ParentWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  // a satellite's message is logged when it is applied
  if (!x.asked(223, has(state.members, from2))) return x.refuse(223)
  trackProcesses(x, payload, from2)
  if (!x.asked(224, isRelayed(payload))) return x.refuse(224) // the payload is not relayed to satellites
  const recipients = audience(x, payload, from2)
  if (!x.asked(225, !subset(recipients, state.members))) return x.refuse(225) // no satellite is a recipient
  if (x.asked(226, uneven(x))) {
    skipPartialDelivery(x, payload, from2)
  } else {
    logAndForward(
      x,
      GroupDelivery$({ kind: 'Said', payload, from: from2, number: 0, born: null, audience: recipients }),
      state.open,
    )
  }
}

/** Without quorum, group traffic is neither logged nor forwarded. (spec/satellite/parent/replay-buffer.mu) */
function onDeliverInIdle(x: ParentWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  // a satellite's message is logged when it is applied
  if (!x.asked(227, has(state.members, from2))) return x.refuse(227)
  trackProcesses(x, payload, from2)
  if (!x.asked(228, isRelayed(payload))) return x.refuse(228) // the payload is not relayed to satellites
  if (x.asked(229, !uneven(x))) {
    state.index = x.wrote(230, int(state.index + 1, 'spec/satellite/parent/replay-buffer.mu:97:32'))
  }
  if (!x.asked(231, reachesSatellite(x, payload, from2))) return x.refuse(231) // no satellite is a recipient
  recordGap(x)
}

/**
 * Service 2 is CPG. Its synchronisation removes every process that no node lists, so each parent lists the satellites' processes
 * locally. (spec/satellite/parent/replay-buffer.mu)
 */
function onTurn(x: ParentWork, { service }: Turn): void {
  const { state } = x
  if (!x.asked(232, service === 2)) return x.refuse(232) // another service is synchronising
  for (const [s, k] of pairs(state.known)) {
    if (x.asked(233, size(k.own) !== 0)) {
      x.emit(Deliver$({ kind: 'Deliver', payload: JoinList$({ kind: 'JoinList', processes: k.own }), from: s }))
    }
  }
}

/**
 * At the end of that synchronisation, the members' lists replace their entries in the directory.
 * (spec/satellite/parent/replay-buffer.mu)
 */
function onActivate(x: ParentWork, { service }: Activate): void {
  const { state } = x
  if (!x.asked(234, service === 2)) return x.refuse(234) // another service has synchronised
  const ringNodes = union(without(keysOf(state.directory.byNode), keysOf(state.known)), keysOf(state.listed))
  for (const n of ringNodes.items) {
    state.directory = x.wrote(235, withProcesses(state.directory, n, get(state.listed, n) ?? emptySet<GroupPid>()))
  }
}

/** spec/satellite/parent/commands.mu */
function onSatellitesReloadedInActing(x: ParentWork, { satellites }: SatellitesReloaded): void {
  updateConfigured(x, satellites)
  announceConfiguration(x)
}

/** spec/satellite/parent/commands.mu */
function onSatellitesReloadedInWaiting(x: ParentWork, { satellites }: SatellitesReloaded): void {
  updateConfigured(x, satellites)
}

/** spec/satellite/parent/commands.mu */
function onSatellitesReloadedInIdle(x: ParentWork, { satellites }: SatellitesReloaded): void {
  const { config, state } = x
  updateConfigured(x, satellites)
  if (x.asked(236, !same(state.offered, config.parents))) {
    x.emit(ParentMulticast$({ kind: 'Tell', word: RestartSync$({ kind: 'Regroup' }) }))
  }
}

/** spec/satellite/parent/commands.mu */
function onSteerSatellitesInActing(x: ParentWork, { request, steering: command }: SteerSatellites): void {
  const { state } = x
  state.requests = x.wrote(237, union(state.requests, setOf<number>([request])))
  x.emit(ParentMulticast$({ kind: 'Tell', word: ParentCommand$({ kind: 'Steers', request, steering: command }) }))
}

/** spec/satellite/parent/commands.mu */
function onSteerSatellitesInWaiting(x: ParentWork, { request }: SteerSatellites): void {
  x.emit(SatellitesSteered$({
    kind: 'SatellitesSteered',
    request,
    moving: emptySet<NodeId>(),
    refusal: 'the ring is changing: try again',
  }))
}

/** spec/satellite/parent/commands.mu */
function onSteerSatellitesInIdle(x: ParentWork, { request }: SteerSatellites): void {
  x.emit(SatellitesSteered$({
    kind: 'SatellitesSteered',
    request,
    moving: emptySet<NodeId>(),
    refusal: 'this partition has no quorum',
  }))
}

/** spec/satellite/parent/sessions.mu */
function onOutboxReport(x: ParentWork, { debt: outbox }: OutboxReport, peer: NodeId): void {
  const { state } = x
  // no handshake with the satellite is in progress
  if (!x.asked(238, get(state.sessions, peer) !== null && !has(state.open, peer))) return x.refuse(238)
  state.sessions = x.wrote(
    239,
    put(
      state.sessions,
      peer,
      alter(valueAt(state.sessions, peer, 'spec/satellite/parent/sessions.mu:12:5'), { debt: outbox }),
    ),
  )
}

/**
 * If the satellite is ahead of the table, a ring that the table knows nothing of may have delivered these messages. Delivering them
 * here would give them a second place in the order, so they count as delivered. Like those of a node on another ring, they reach only
 * their sender, and the groups see it leave and join. The table cannot merely lag, because the satellite's position precedes the claim.
 * (spec/satellite/parent/sessions.mu)
 */
function onSentEarlier(x: ParentWork, { upTo }: SentEarlier, peer: NodeId): void {
  const { state } = x
  // no handshake with the satellite is in progress
  if (!x.asked(240, get(state.sessions, peer) !== null)) return x.refuse(240)
  const session = get(state.sessions, peer)
  if (session !== null) {
    if (!x.asked(241, session.debt !== null)) return x.refuse(241) // no handshake with the satellite is in progress
    const outbox = session.debt
    if (outbox !== null) {
      const k = get(state.known, peer) ?? newEntry()
      // the table counts the satellite's messages
      if (!x.asked(242, !same(k.born, outbox.born) || outbox.settled > k.told)) return x.refuse(242)
      state.sessions = x.wrote(
        243,
        put(
          state.sessions,
          peer,
          alter(valueAt(state.sessions, peer, 'spec/satellite/parent/sessions.mu:24:5'), {
            debt: alter(outbox, { settled: upTo }),
          }),
        ),
      )
    } else {}
  } else {}
}

/**
 * The satellite has accepted the claim. The session opens when the `Bind` is delivered.
 * (spec/satellite/parent/sessions.mu)
 */
function onWelcome(
  x: ParentWork,
  { bond: epoch, life: incarnation, last: last2, own: processes }: Welcome,
  peer: NodeId,
): void {
  const { state } = x
  // the message belongs to an earlier session
  if (!x.asked(244, get(state.sessions, peer) !== null)) return x.refuse(244)
  const session = get(state.sessions, peer)
  if (session !== null) {
    if (!x.asked(245, same(session.bond, epoch))) return x.refuse(245) // the message belongs to an earlier session
    if (!x.asked(246, session.debt !== null)) return x.refuse(246) // the satellite has not reported its outbox
    const outbox = session.debt
    if (outbox !== null) {
      state.sessions = x.wrote(
        247,
        put(state.sessions, peer, alter(session, { life: incarnation, last: last2, debt: null })),
      )
      const handshake = Handshake$({ life: incarnation, own: processes, resumes: last2 !== null, debt: outbox })
      x.emit(ParentMulticast$({
        kind: 'Tell',
        word: Bind$({ kind: 'Binds', satellite: peer, bond: epoch, arrival: handshake }),
      }))
    } else {}
  } else {}
}

/** spec/satellite/parent/sessions.mu */
function onUpstream(x: ParentWork, { saying: numbered }: Upstream, peer: NodeId): void {
  const { state } = x
  if (!x.asked(248, isRelayed(numbered.payload))) return x.refuse(248) // satellites may not send this payload
  // the satellite has no session, or has not reported its incarnation
  if (!x.asked(249, get(state.sessions, peer) !== null)) return x.refuse(249)
  const session = get(state.sessions, peer)
  if (session !== null) {
    // the satellite has no session, or has not reported its incarnation
    if (!x.asked(250, session.life > 0)) return x.refuse(250)
    x.emit(ParentMulticast$({
      kind: 'Tell',
      word: SatelliteMulticast$({ kind: 'Says', satellite: peer, life: session.life, saying: numbered }),
    }))
  } else {}
}

/** spec/satellite/parent/sessions.mu */
function onLeaving(x: ParentWork, peer: NodeId): void {
  const { state } = x
  const session = get(state.sessions, peer)
  if (session !== null) {
    x.emit(ParentMulticast$({
      kind: 'Tell',
      word: SatelliteShutdown$({ kind: 'Parts', satellite: peer, bond: session.bond }),
    }))
  } else {
    release(x, peer)
  }
}

/** spec/satellite/parent/sessions.mu */
function onSessionRefused(x: ParentWork, { bond: epoch }: SessionRefused, peer: NodeId): void {
  const { state } = x
  // the message belongs to an earlier session
  if (!x.asked(
    251,
    get(state.sessions, peer) === null ||
      same(valueAt(state.sessions, peer, 'spec/satellite/parent/sessions.mu:52:41').bond, epoch),
  )) return x.refuse(251)
  x.send(Release$({ kind: 'Release' }), peer)
  reportSessionLost(x, peer)
}

/** spec/satellite/parent/sessions.mu */
function onLost(x: ParentWork, { peer }: Lost): void {
  reportSessionLost(x, peer)
}

/** spec/satellite/parent/sessions.mu */
function onStaleEpoch(x: ParentWork, { bond: epoch, reached }: StaleEpoch, peer: NodeId): void {
  const { state } = x
  // the message belongs to an earlier session
  if (!x.asked(
    252,
    get(state.sessions, peer) !== null &&
      same(valueAt(state.sessions, peer, 'spec/satellite/parent/sessions.mu:60:45').bond, epoch),
  )) return x.refuse(252)
  x.emit(ParentMulticast$({
    kind: 'Tell',
    word: EpochRejected$({ kind: 'Overtakes', satellite: peer, bond: epoch, reached }),
  }))
}

/** Changes a satellite's owner, and updates `load` and `queue`. (spec/satellite/parent/ownership.mu) */
function setOwner(x: ParentWork, satellite: NodeId, now: Ownership): void {
  const { self, state } = x
  const previous = parentOf(valueAt(state.known, satellite, 'spec/satellite/parent/ownership.mu:32:17').whose)
  if (previous !== null) {
    state.load = x.wrote(
      0,
      put(
        state.load,
        previous,
        int(
          valueAt(state.load, previous, 'spec/satellite/parent/ownership.mu:32:79') - 1,
          'spec/satellite/parent/ownership.mu:32:79',
        ),
      ),
    )
  } else {}
  const next = parentOf(now)
  if (next !== null) {
    state.load = x.wrote(
      1,
      put(
        state.load,
        next,
        int(
          valueAt(state.load, next, 'spec/satellite/parent/ownership.mu:33:52') + 1,
          'spec/satellite/parent/ownership.mu:33:52',
        ),
      ),
    )
  } else {}
  state.known = x.wrote(
    2,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, 'spec/satellite/parent/ownership.mu:34:5'), { whose: now }),
    ),
  )
  if (x.asked(3, same(now, AssignedTo$({ kind: 'Due', parent: self })))) {
    state.queue = x.wrote(4, append(state.queue, satellite))
  }
}

/**
 * Assigns a satellite to a parent that has not tried to reach it yet. If there is none, the satellite is lost.
 * (spec/satellite/parent/ownership.mu)
 */
function assign(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  assignPreferring(x, satellite, valueAt(state.prefers, satellite, 'spec/satellite/parent/ownership.mu:39:65'))
}

/** spec/satellite/parent/ownership.mu */
function assignPreferring(x: ParentWork, satellite: NodeId, preferred: List<NodeId>): void {
  const { state } = x
  setOwner(x, satellite, NoParent$({ kind: 'Nobodys' }))
  if (x.asked(5, has(state.members, satellite))) {
    x.emit(SatelliteIdTaken$({ kind: 'SatelliteIdTaken', satellite }))
    return
  }
  const parent = nextParent(
    x,
    valueAt(state.known, satellite, 'spec/satellite/parent/ownership.mu:47:22').tried,
    preferred,
  )
  if (parent !== null) {
    setOwner(x, satellite, AssignedTo$({ kind: 'Due', parent }))
  } else {
    if (x.asked(6, !valueAt(state.known, satellite, 'spec/satellite/parent/ownership.mu:50:16').gone)) {
      x.emit(SatelliteLost$({ kind: 'SatelliteLost', satellite }))
    }
    leaveAllGroups(x, satellite)
    state.known = x.wrote(
      7,
      put(
        state.known,
        satellite,
        alter(valueAt(state.known, satellite, 'spec/satellite/parent/ownership.mu:52:9'), { gone: true }),
      ),
    )
    retryLater(x)
  }
}

/**
 * Claims the next batch from the queue, once at most half of `window`, the limit on claims in progress, is in use.
 * (spec/satellite/parent/ownership.mu)
 */
function claimBatch(x: ParentWork): void {
  const { config, self, state } = x
  if (!x.asked(8, size(state.queue) > 0)) return // no satellite is waiting to be claimed
  if (x.asked(9, 2 * size(state.pending) <= config.window)) {
    const most = int(config.window - size(state.pending), 'spec/satellite/parent/ownership.mu:62:18')
    const batch = setOf<NodeId>(
      take(state.queue, most).items.filter(s => same(ownerOf(x, s), AssignedTo$({ kind: 'Due', parent: self }))),
    )
    state.queue = x.wrote(10, drop(state.queue, most))
    state.pending = x.wrote(11, union(state.pending, batch))
    x.emit(ParentMulticast$({ kind: 'Tell', word: Claim$({ kind: 'Claim', satellites: batch }) }))
    x.cancel(stalled)
  }
  if (x.asked(12, size(state.queue) > 0 && !has(state.armed, stalled))) {
    x.arm(stalled, 1000)
  }
}

/**
 * Applies a delivered claim, whose sequence number becomes the epoch. The claimant then connects, unless its own configuration lacks
 * the satellite. (spec/satellite/parent/ownership.mu)
 */
function applyClaim(x: ParentWork, satellite: NodeId, from2: NodeId): void {
  const { self, state } = x
  // the satellite is not assigned to that parent
  if (!x.asked(13, same(ownerOf(x, satellite), AssignedTo$({ kind: 'Due', parent: from2 })))) return
  state.known = x.wrote(
    14,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, 'spec/satellite/parent/ownership.mu:84:5'), {
        whose: Claimed$({ kind: 'Claimed', parent: from2, bond: here(x) }),
      }),
    ),
  )
  if (!x.asked(15, from2 === self)) return // the claim is another parent's
  x.cancel(stalled)
  if (x.asked(16, get(state.configured, satellite) === null)) {
    x.emit(ParentMulticast$({ kind: 'Tell', word: Unbind$({ kind: 'Unbind', satellite, bond: here(x) }) }))
  } else {
    state.parting = x.wrote(17, without(state.parting, setOf<NodeId>([satellite])))
    state.sessions = x.wrote(
      18,
      put(state.sessions, satellite, Session$({ bond: here(x), life: 0, last: null, debt: null })),
    )
    x.send(Hello$({ kind: 'Hello', bond: here(x) }), satellite)
  }
}

/**
 * Handles a satellite that refused an epoch because it has `reached` a later sequence number. This ring is quorate and has delivered
 * no later claim, so that number is from a ring that no longer exists. The parents raise `ringOffset` beyond it, and claim again.
 * (spec/satellite/parent/ownership.mu)
 */
function raiseRingOffset(x: ParentWork, satellite: NodeId, reached: SequenceNumber): void {
  const { state } = x
  if (x.asked(19, !precedes(reached, here(x)))) {
    state.lead = x.wrote(
      20,
      int(
        int(reached.ring.seq + 1, 'spec/satellite/parent/ownership.mu:99:54') - state.ring.seq,
        'spec/satellite/parent/ownership.mu:99:54',
      ),
    )
  }
  state.at = x.wrote(21, here(x))
  if (x.asked(22, get(state.sessions, satellite) !== null)) {
    release(x, satellite)
  }
  finishClaim(x, satellite)
  assign(x, satellite)
}

/**
 * Cleans up after a claim has succeeded or failed: frees its slot in the window, and releases a satellite that was moving away.
 * (spec/satellite/parent/ownership.mu)
 */
function finishClaim(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  if (x.asked(23, has(state.pending, satellite))) {
    x.cancel(stalled)
  }
  state.pending = x.wrote(24, without(state.pending, setOf<NodeId>([satellite])))
  if (x.asked(25, has(state.parting, satellite))) {
    release(x, satellite)
  }
}

/**
 * Applies a delivered `Bind`: the satellite is now held by `parent`. Its processes leave and rejoin their groups if it has restarted,
 * was regarded as gone, or is ahead of the table. (spec/satellite/parent/ownership.mu)
 */
function applyBind(
  x: ParentWork,
  satellite: NodeId,
  parent: NodeId,
  epoch: SequenceNumber,
  handshake: Handshake,
): void {
  const { self, state } = x
  const prior = valueAt(state.known, satellite, 'spec/satellite/parent/ownership.mu:116:17')
  const firstEpoch = handshake.debt.born
  const acknowledged = handshake.debt.settled
  const restarted = handshake.life !== prior.life || !same(firstEpoch, prior.born)
  const aheadOfTable = handshake.resumes && (restarted || acknowledged > prior.told)
  const deliveredUpTo: number = restarted || aheadOfTable ? acknowledged : prior.told
  let processes: SortedSet<GroupPid> = handshake.own
  for (const change of handshake.debt.changes.items) {
    if (x.asked(26, change.number <= deliveredUpTo)) {
      processes = withJoinOrLeave(processes, change.payload)
    }
  }
  if (x.asked(27, restarted || aheadOfTable || prior.gone)) {
    leaveAllGroups(x, satellite)
    for (const p of processes.items) {
      deliverFromSatellite(x, satellite, ProcJoin$({ kind: 'ProcJoin', group: p.group, pid: p.pid }), 0)
    }
  }
  state.known = x.wrote(
    28,
    put(
      state.known,
      satellite,
      SatelliteEntry$({
        whose: Held$({ kind: 'Held', parent, bond: epoch }),
        tried: emptySet<NodeId>(),
        life: handshake.life,
        told: deliveredUpTo,
        own: valueAt(state.known, satellite, 'spec/satellite/parent/ownership.mu:136:18').own,
        gone: false,
        born: firstEpoch,
      }),
    ),
  )
  x.emit(Adopted$({ kind: 'Adopted', satellite, parent }))
  finishClaim(x, satellite)
  const missed = aheadOfTable || prior.gone && size(union(processes, handshake.own)) !== 0
  if (x.asked(29, parent === self && get(state.sessions, satellite) !== null)) {
    resume(x, satellite, missed, int(deliveredUpTo - acknowledged, 'spec/satellite/parent/ownership.mu:145:33'))
  }
  if (x.asked(30, prior.gone && self === min(keysOf(state.reports), 'spec/satellite/parent/ownership.mu:147:31'))) {
    if (x.asked(31, state.found === 0)) {
      x.arm(retryTimer, 250)
    }
    state.found = x.wrote(32, int(state.found + 1, 'spec/satellite/parent/ownership.mu:149:24'))
  }
  if (x.asked(33, has(state.drained, parent))) {
    rebalanceAmong(x, satellite, size(reserves(x)) === 0 ? takers(x) : without(takers(x), prior.tried))
  }
}

/** Makes all processes of a satellite leave their groups. (spec/satellite/parent/ownership.mu) */
function leaveAllGroups(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  for (const p of valueAt(state.known, satellite, 'spec/satellite/parent/ownership.mu:158:14').own.items) {
    deliverFromSatellite(
      x,
      satellite,
      ProcLeave$({ kind: 'ProcLeave', group: p.group, pid: p.pid, reason: 'NodeDown' }),
      0,
    )
  }
}

/** Leaves a satellite without a parent and without processes. (spec/satellite/parent/ownership.mu) */
function unassign(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  if (x.asked(34, get(state.sessions, satellite) !== null)) {
    release(x, satellite)
  }
  finishClaim(x, satellite)
  setOwner(x, satellite, NoParent$({ kind: 'Nobodys' }))
  leaveAllGroups(x, satellite)
}

/**
 * Schedules a retry of the absent satellites, if this parent has the lowest id.
 * (spec/satellite/parent/ownership.mu)
 */
function retryLater(x: ParentWork): void {
  const { self, state } = x
  if (x.asked(
    35,
    self === min(keysOf(state.reports), 'spec/satellite/parent/ownership.mu:173:16') && !has(state.armed, retryTimer),
  )) {
    x.arm(retryTimer, 5000)
  }
}

/**
 * Assigns an absent satellite again. Unless `thorough`, all parents but the best count as having tried.
 * (spec/satellite/parent/ownership.mu)
 */
function retrySatellite(x: ParentWork, satellite: NodeId, thorough: boolean): void {
  const { state } = x
  // the satellite has a parent, or is not listed
  if (!x.asked(
    36,
    get(state.known, satellite) !== null && same(ownerOf(x, satellite), NoParent$({ kind: 'Nobodys' })),
  )) return
  const best = nextParent(
    x,
    emptySet<NodeId>(),
    valueAt(state.prefers, satellite, 'spec/satellite/parent/ownership.mu:198:31'),
  )
  state.known = x.wrote(
    37,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, 'spec/satellite/parent/ownership.mu:199:5'), {
        tried: only(union(takers(x), reserves(x)), p => !thorough && p !== best),
      }),
    ),
  )
  assign(x, satellite)
}

/** Begins a new round of the state exchange. (spec/satellite/parent/sync.mu) */
function beginSync(x: ParentWork): void {
  const { state } = x
  x.become(38, 'Waiting')
  state.came = x.wrote(39, precedes(latest(x), state.lapsed ?? latest(x)) ? state.lapsed ?? state.at : latest(x))
  state.round = x.wrote(40, state.index)
  state.offered = x.wrote(41, null)
  state.reportWaits = x.wrote(42, false)
  state.reports = x.wrote(43, emptyMap<NodeId, SyncReport>())
  state.awaited = x.wrote(44, emptySet<NodeId>())
  state.source = x.wrote(45, null)
  state.incoming = x.wrote(46, emptyTable)
  x.cancel(retryTimer)
  x.cancel(stalled)
  x.cancel(grace)
  abandonRequests(x)
}

/** spec/satellite/parent/sync.mu */
function reportWhenDecided(x: ParentWork): void {
  const { state } = x
  if (!x.asked(47, state.reportWaits && !(state.quorate && state.lacksAuthority))) return // no report is due
  state.reportWaits = x.wrote(48, false)
  sendReport(x)
}

/** Multicasts the summary of this parent's state. (spec/satellite/parent/sync.mu) */
function sendReport(x: ParentWork): void {
  const { config, self, state } = x
  state.offered = x.wrote(49, config.parents)
  const most = get(config.parents, self) ?? (size(config.parents) === 0 ? unlimited : 0)
  const summary = SyncReport$({
    quorate: mayServe(x),
    at: state.at,
    intact: state.intact,
    heard: state.came,
    keeps: state.open,
    capacity: most,
    parents: keysOf(config.parents),
    lead: state.lead,
  })
  x.emit(ParentMulticast$({
    kind: 'Tell',
    word: SyncSummary$({ kind: 'Brings', ring: state.ring, round: state.round, stance: summary }),
  }))
}

/** spec/satellite/parent/sync.mu */
function reviewService(x: ParentWork, before2: boolean): void {
  const { state } = x
  if (x.asked(50, state.offered !== null && mayServe(x) !== before2)) {
    x.emit(ParentMulticast$({ kind: 'Tell', word: ParentQuorum$({ kind: 'HasQuorum', quorate: mayServe(x) }) }))
  }
  reportWhenDecided(x)
}

/**
 * Once all reports have arrived, ends the exchange if they show equal state. Otherwise the parent with the latest state sends its
 * table. (spec/satellite/parent/sync.mu)
 */
function compareReports(x: ParentWork): void {
  const { self, state } = x
  // some reports are still missing
  if (!x.asked(51, size(state.reports) !== 0 && subset(state.awaited, keysOf(state.reports)))) return
  const best = mostRecentParent(state.reports)
  if (x.asked(
    52,
    subset(state.members, keysOf(state.reports)) &&
      state.reports.values.every(
        one => one.intact && same(one.at, valueAt(state.reports, best, 'spec/satellite/parent/sync.mu:107:92').at)
      ),
  )) {
    finishSync(
      x,
      valueAt(state.reports, best, 'spec/satellite/parent/sync.mu:108:18'),
      SatelliteTable$({ known: state.known, prefers: state.prefers, drained: state.drained }),
    )
  } else {
    state.source = x.wrote(53, best)
    if (!x.asked(54, best === self)) return // another parent has the latest state
    const table = hasWholeHistory(x) ? state.known : mapValues(state.known, k => k.born === null ? k : newEntry())
    const parts = inParts(keysOf(state.known))
    for (const i of indices(parts).items) {
      const some = SatelliteTable$({
        known: keepKeys(table, itemAt(parts, i, 'spec/satellite/parent/sync.mu:117:50')),
        prefers: keepKeys(state.prefers, itemAt(parts, i, 'spec/satellite/parent/sync.mu:117:79')),
        drained: state.drained,
      })
      x.emit(ParentMulticast$({
        kind: 'Tell',
        word: TablePart$({
          kind: 'Knows',
          ring: state.ring,
          round: state.round,
          part: some,
          complete: int(i + 1, 'spec/satellite/parent/sync.mu:118:82') === size(parts),
        }),
      }))
    }
  }
}

/**
 * Ends the state exchange: adopts the table `all` of the parent that reported `best`, and enters `Acting` or `Idle`.
 * (spec/satellite/parent/sync.mu)
 */
function finishSync(x: ParentWork, best: SyncReport, all: SatelliteTable): void {
  const { state } = x
  if (x.asked(55, state.index < 0)) {
    state.index = x.wrote(56, 0)
  }
  if (x.asked(57, !state.ending)) {
    state.alike = x.wrote(58, emptySet<NodeId>())
    state.part = x.wrote(59, null)
  }
  if (x.asked(60, quorum(x))) {
    state.lead = x.wrote(
      61,
      max(
        union(setOf<number>(state.reports.values.map(summary => summary.lead)), setOf<number>([state.lead])),
        'spec/satellite/parent/sync.mu:142:21',
      ),
    )
  }
  const forgets = pairs(keepKeys(state.known, keysOf(all.known))).some(
    ([s, k]) => k.born !== null && valueAt(all.known, s, 'spec/satellite/parent/sync.mu:145:84').born === null
  )
  if (x.asked(
    62,
    forgets ||
      !same(best.at, state.at) ||
      !same(best.heard, state.came) ||
      state.reports.values.some(other => hasUnseenEvents(other, best)),
  )) {
    clearLog(x)
    state.dropped = x.wrote(63, here(x))
  }
  for (const s2 of union(keysOf(state.known), keysOf(all.known)).items) {
    const ours = get(state.known, s2) ?? newEntry()
    const theirs = get(all.known, s2) ?? newEntry()
    if (x.asked(64, theirs.told > ours.told || !same(theirs.born, ours.born))) {
      rejoinLocally(x, s2, theirs.own)
    } else {
      reconcileProcesses(x, s2, theirs.own)
    }
  }
  state.known = x.wrote(
    65,
    mapValues(
      all.known,
      (k2, s3) => alter(k2, { whose: ownerAfterSync(x, s3, k2.whose), tried: k2.gone ? k2.tried : emptySet<NodeId>() }),
    ),
  )
  state.prefers = x.wrote(66, all.prefers)
  state.drained = x.wrote(67, intersect(all.drained, state.members))
  if (x.asked(68, quorum(x))) {
    enterActing(x, all.known)
  } else {
    enterIdle(x)
  }
}

/** Records a change of quorum in the sender's report. (spec/satellite/parent/sync.mu) */
function updateQuorum(x: ParentWork, from2: NodeId, now: boolean): void {
  const { state } = x
  if (!x.asked(69, has(keysOf(state.reports), from2))) return // the message belongs to an earlier round
  state.reports = x.wrote(
    70,
    put(
      state.reports,
      from2,
      alter(valueAt(state.reports, from2, 'spec/satellite/parent/sync.mu:190:5'), { quorate: now }),
    ),
  )
}

/**
 * Enters `Acting`: brings the remaining sessions up to date, and assigns the satellites that have no parent. `before` is the table
 * with the claims that the state exchange interrupted. (spec/satellite/parent/sync.mu)
 */
function enterActing(x: ParentWork, before2: SortedMap<NodeId, SatelliteEntry>): void {
  const { self, state } = x
  x.become(71, 'Acting')
  const since = drop(state.news, countUpTo(state.news, state.at))
  const whole = !precedes(state.at, state.dropped)
  state.intact = x.wrote(72, true)
  state.membersAt = x.wrote(73, state.members)
  state.lapsed = x.wrote(74, null)
  state.capacity = x.wrote(
    75,
    mapOf<NodeId, number>(
      pairs(state.reports).filter(([p, summary]) => summary.capacity > 0).map(
        ([p, summary]) => [p, summary.capacity] as const
      ),
    ),
  )
  state.load = x.wrote(76, mapValues(state.reports, () => 0))
  for (const [s, session] of pairs(state.sessions)) {
    if (x.asked(77, !same(ownerOf(x, s), Held$({ kind: 'Held', parent: self, bond: session.bond })))) {
      release(x, s)
    }
  }
  for (const s2 of state.parting.items) {
    release(x, s2)
  }
  if (x.asked(78, whole)) {
    for (const entry of since.items) {
      forwardEntry(x, entry, state.open)
    }
  }
  logAndForward(
    x,
    Installed$({ kind: 'Installed', ring: state.ring, members: state.members, directory: state.directory }),
    whole ? state.open : emptySet<NodeId>(),
  )
  if (x.asked(79, !whole)) {
    for (const s3 of state.open.items) {
      snapshot(x, s3, true)
    }
  }
  for (const [s4, k] of pairs(state.known)) {
    const it = k.whose
    if (it.kind === 'Held') {
      const { parent, bond: epoch } = it
      state.load = x.wrote(
        80,
        put(
          state.load,
          parent,
          int(
            valueAt(state.load, parent, 'spec/satellite/parent/sync.mu:218:25') + 1,
            'spec/satellite/parent/sync.mu:218:25',
          ),
        ),
      )
      if (x.asked(81, parent === self && !has(state.open, s4))) {
        x.emit(ParentMulticast$({ kind: 'Tell', word: Unbind$({ kind: 'Unbind', satellite: s4, bond: epoch }) }))
      }
    } else {}
  }
  for (const [s5, k2] of pairs(before2)) {
    const it2 = k2.whose
    matched: {
      if (it2.kind === 'Claimed') {
        const { parent: parent2 } = it2
        if (x.asked(
          82,
          size(valueAt(state.known, s5, 'spec/satellite/parent/sync.mu:225:44').tried) === 0 && !has(state.members, s5),
        )) {
          assignPreferring(
            x,
            s5,
            concat(valueAt(state.prefers, s5, 'spec/satellite/parent/sync.mu:226:29'), List.of<NodeId>(parent2)),
          )
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  for (const [s6, k3] of pairs(state.known)) {
    if (x.asked(83, same(k3.whose, NoParent$({ kind: 'Nobodys' })))) {
      if (x.asked(84, size(k3.tried) === 0)) {
        assign(x, s6)
      } else {
        retryLater(x)
      }
    }
  }
  if (x.asked(85, size(reserves(x)) !== 0)) {
    for (const [s7, k4] of pairs(state.known)) {
      if (x.asked(86, k4.whose.kind === 'Held' && has(state.drained, parentOf(k4.whose) ?? self))) {
        rebalance(x, s7)
      }
    }
  }
  claimBatch(x)
  announceConfiguration(x)
}

/**
 * Enters `Idle`, and releases all satellites so that a quorate partition can claim them. Quorum may return soon, so their processes
 * leave the local groups only when `grace` expires. (spec/satellite/parent/sync.mu)
 */
function enterIdle(x: ParentWork): void {
  const { state } = x
  x.become(87, 'Idle')
  state.intact = x.wrote(88, false)
  for (const s of union(keysOf(state.sessions), state.parting).items) {
    release(x, s)
  }
  state.known = x.wrote(89, mapValues(state.known, k => alter(k, { whose: NoParent$({ kind: 'Nobodys' }) })))
  abandonRequests(x)
  x.arm(grace, 10000)
}

/** Repeats the state exchange on the same ring. (spec/satellite/parent/sync.mu) */
function restartSync(x: ParentWork): void {
  beginSync(x)
  sendReport(x)
}

/**
 * Local groups have missed messages of this satellite, so they must see its processes leave and join again.
 * (spec/satellite/parent/sync.mu)
 */
function rejoinLocally(x: ParentWork, satellite: NodeId, processes: SortedSet<GroupPid>): void {
  reconcileProcesses(x, satellite, emptySet<GroupPid>())
  reconcileProcesses(x, satellite, processes)
}

/**
 * Delivers the joins and leaves that bring the local CPG service's view of a satellite's processes to `now`.
 * (spec/satellite/parent/sync.mu)
 */
function reconcileProcesses(x: ParentWork, satellite: NodeId, now: SortedSet<GroupPid>): void {
  const { state } = x
  const was = processesOf(state.directory, satellite)
  if (!x.asked(90, !same(was, now))) return // they know
  for (const p of without(was, now).items) {
    x.emit(Deliver$({
      kind: 'Deliver',
      payload: ProcLeave$({ kind: 'ProcLeave', group: p.group, pid: p.pid, reason: 'NodeDown' }),
      from: satellite,
    }))
  }
  for (const p2 of without(now, was).items) {
    x.emit(Deliver$({
      kind: 'Deliver',
      payload: ProcJoin$({ kind: 'ProcJoin', group: p2.group, pid: p2.pid }),
      from: satellite,
    }))
  }
  state.directory = x.wrote(91, withProcesses(state.directory, satellite, now))
}

/**
 * Applies a satellite's message if it is the next in sequence. Duplicates occur because a satellite resends to each new parent.
 * (spec/satellite/parent/replay-buffer.mu)
 */
function applySatelliteMessage(x: ParentWork, satellite: NodeId, incarnation: number, numbered: NumberedMessage): void {
  const { state } = x
  const k = get(state.known, satellite) ?? newEntry()
  if (!x.asked(92, k.life === incarnation && !k.gone)) return // the sender is another incarnation, or is gone
  // the message is not the next in sequence
  if (!x.asked(93, numbered.number === int(k.told + 1, 'spec/satellite/parent/replay-buffer.mu:18:29'))) return
  state.known = x.wrote(
    94,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, 'spec/satellite/parent/replay-buffer.mu:19:5'), { told: numbered.number }),
    ),
  )
  deliverFromSatellite(x, satellite, numbered.payload, numbered.number)
}

/**
 * Delivers a message with the satellite as its sender, locally and to other satellites. `number` is 0 for a join or leave that the
 * parents generate. A satellite that joins a new group first receives that group's membership.
 * (spec/satellite/parent/replay-buffer.mu)
 */
function deliverFromSatellite(x: ParentWork, satellite: NodeId, payload: Payload, number2: number): void {
  const { state } = x
  const was = valueAt(state.known, satellite, 'spec/satellite/parent/replay-buffer.mu:26:15').own
  const processes = withJoinOrLeave(was, payload)
  if (x.asked(95, isJoinOrLeave(payload) && !subset(groupsOf(processes), groupsOf(was)))) {
    logAndForward(
      x,
      JoinSnapshot$({
        kind: 'Introduced',
        satellite,
        ring: state.ring,
        members: state.members,
        processes: processesIn(state.directory, groupsOf(processes)),
      }),
      state.open,
    )
  }
  state.known = x.wrote(
    96,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, 'spec/satellite/parent/replay-buffer.mu:34:5'), { own: processes }),
    ),
  )
  state.directory = x.wrote(97, withProcesses(state.directory, satellite, processes))
  const senderEpoch = number2 > 0
    ? valueAt(state.known, satellite, 'spec/satellite/parent/replay-buffer.mu:36:42').born
    : null
  logAndForward(
    x,
    GroupDelivery$({
      kind: 'Said',
      payload,
      from: satellite,
      number: number2,
      born: senderEpoch,
      audience: audience(x, payload, satellite),
    }),
    state.open,
  )
  if (senderEpoch !== null) {
    const messageId = MessageId$({ born: senderEpoch, number: number2 })
    if (x.asked(98, isDuplicate(get(state.delivered, satellite), messageId, payload))) {
      rejoinLocally(x, satellite, processes)
      return
    }
    state.delivered = x.wrote(99, put(state.delivered, satellite, laterId(get(state.delivered, satellite), messageId)))
  } else {}
  x.emit(Deliver$({ kind: 'Deliver', payload, from: satellite }))
}

/**
 * Handles a fragmented message that was begun on an earlier ring and ends after the state exchange (`uneven`). Only the members from
 * that ring deliver it, so it cannot have a sequence number, and its audience is notified of a gap.
 * (spec/satellite/parent/replay-buffer.mu)
 */
function skipPartialDelivery(x: ParentWork, payload: Payload, from2: NodeId): void {
  const { state } = x
  if (!x.asked(100, reachesSatellite(x, payload, from2))) return // no satellite is a recipient
  clearLog(x)
  state.dropped = x.wrote(
    101,
    alter(here(x), { index: int(state.index + 1, 'spec/satellite/parent/replay-buffer.mu:108:37') }),
  )
  if (x.asked(102, state.phase === 'Acting')) {
    for (const s of intersect(state.open, audience(x, payload, from2)).items) {
      snapshot(x, s, true)
    }
  }
}

/**
 * Discards the log, and records that satellites have missed an event here.
 * (spec/satellite/parent/replay-buffer.mu)
 */
function recordGap(x: ParentWork): void {
  const { state } = x
  clearLog(x)
  state.lapsed = x.wrote(103, here(x))
}

/** Tracks the group membership of a ring member's processes. (spec/satellite/parent/replay-buffer.mu) */
function trackProcesses(x: ParentWork, payload: Payload, from2: NodeId): void {
  const { state } = x
  if (payload.kind === 'JoinList') {
    const { processes: theirs } = payload
    state.listed = x.wrote(104, put(state.listed, from2, theirs))
  } else {
    if (x.asked(105, isJoinOrLeave(payload))) {
      state.directory = x.wrote(
        106,
        withProcesses(state.directory, from2, withJoinOrLeave(processesOf(state.directory, from2), payload)),
      )
    }
  }
}

/**
 * Logs an event under a new sequence number, and forwards it to those of the `satellites` that it concerns.
 * (spec/satellite/parent/replay-buffer.mu)
 */
function logAndForward(x: ParentWork, event: LogEvent, satellites: SortedSet<NodeId>): void {
  const { config, state } = x
  state.index = x.wrote(107, int(state.index + 1, 'spec/satellite/parent/replay-buffer.mu:158:14'))
  state.at = x.wrote(108, here(x))
  const entry = Entry$({ place: state.at, news: event })
  appendEntry(x, entry)
  forwardEntry(x, entry, satellites)
  // no watermark is due yet
  if (!x.asked(
    109,
    state.unmarked >= config.mark ||
      int(4 * state.unmarkedWeight, 'spec/satellite/parent/replay-buffer.mu:163:37') >= config.weight,
  )) return
  x.send(Watermark$({ kind: 'Mark', place: state.at }), satellites)
  state.unmarked = x.wrote(110, 0)
  state.unmarkedWeight = x.wrote(111, 0)
}

/** Appends an entry to the log. (spec/satellite/parent/replay-buffer.mu) */
function appendEntry(x: ParentWork, entry: Entry): void {
  const { config, state } = x
  const bytes = weightOf(entry.news)
  state.news = x.wrote(112, append(state.news, entry))
  state.weight = x.wrote(113, int(state.weight + bytes, 'spec/satellite/parent/replay-buffer.mu:173:15'))
  state.unmarked = x.wrote(114, int(state.unmarked + 1, 'spec/satellite/parent/replay-buffer.mu:174:17'))
  state.unmarkedWeight = x.wrote(
    115,
    int(state.unmarkedWeight + bytes, 'spec/satellite/parent/replay-buffer.mu:175:23'),
  )
  if (x.asked(116, size(state.news) > config.history || state.weight > config.weight)) {
    trim(x)
  }
}

/**
 * Drops the oldest entries until the log is a sixteenth below its limits, so that most messages need no trimming.
 * (spec/satellite/parent/replay-buffer.mu)
 */
function trim(x: ParentWork): void {
  const { config, state } = x
  const most = int(
    config.history - div(config.history, 16, 'spec/satellite/parent/replay-buffer.mu:181:33'),
    'spec/satellite/parent/replay-buffer.mu:181:16',
  )
  const heaviest = int(
    config.weight - div(config.weight, 16, 'spec/satellite/parent/replay-buffer.mu:182:36'),
    'spec/satellite/parent/replay-buffer.mu:182:20',
  )
  let rest: number = state.weight
  let old: number = 0
  for (let turn = 0; x.asked(
    117,
    int(old + 1, 'spec/satellite/parent/replay-buffer.mu:185:11') < size(state.news) &&
      (int(size(state.news) - old, 'spec/satellite/parent/replay-buffer.mu:185:45') > most || rest > heaviest),
  ); turn++) {
    round(turn, 100000, 'spec/satellite/parent/replay-buffer.mu:185:5')
    rest = int(
      rest - weightOf(itemAt(state.news, old, 'spec/satellite/parent/replay-buffer.mu:186:31').news),
      'spec/satellite/parent/replay-buffer.mu:186:15',
    )
    old = int(old + 1, 'spec/satellite/parent/replay-buffer.mu:187:14')
  }
  if (!x.asked(118, old > 0)) return // the newest entry is never dropped
  state.weight = x.wrote(119, rest)
  state.dropped = x.wrote(
    120,
    itemAt(
      state.news,
      int(old - 1, 'spec/satellite/parent/replay-buffer.mu:191:29'),
      'spec/satellite/parent/replay-buffer.mu:191:16',
    ).place,
  )
  state.news = x.wrote(121, drop(state.news, old))
}

/** Discards the log. (spec/satellite/parent/replay-buffer.mu) */
function clearLog(x: ParentWork): void {
  const { state } = x
  state.news = x.wrote(122, List.of<Entry>())
  state.weight = x.wrote(123, 0)
  state.unmarked = x.wrote(124, 0)
  state.unmarkedWeight = x.wrote(125, 0)
}

/** Sends a log entry to those of the `satellites` that it concerns. (spec/satellite/parent/replay-buffer.mu) */
function forwardEntry(x: ParentWork, entry: Entry, satellites: SortedSet<NodeId>): void {
  const it = entry.news
  if (it.kind === 'Said') {
    const { payload, from: from2, number: number2, born: senderEpoch, audience: all } = it
    const recipients = size(all) < size(satellites) ? intersect(all, satellites) : intersect(satellites, all)
    if (x.asked(126, size(recipients) !== 0)) {
      if (senderEpoch !== null) {
        x.send(
          Relayed$({
            kind: 'Relayed',
            place: entry.place,
            payload,
            from: from2,
            stamp: MessageId$({ born: senderEpoch, number: number2 }),
          }),
          recipients,
        )
      } else {
        x.send(Downstream$({ kind: 'Down', place: entry.place, payload, from: from2, number: number2 }), recipients)
      }
    }
  } else if (it.kind === 'Installed') {
    const { ring: theirs, members: all2, directory: listing } = it
    for (const [groups, sameGroups] of pairs(byGroups(listing, satellites))) {
      x.send(
        GroupSnapshot$({
          kind: 'Roster',
          place: entry.place,
          ring: theirs,
          members: all2,
          processes: processesIn(listing, groups),
          told: 0,
          gap: false,
        }),
        sameGroups,
      )
    }
  } else {
    const { satellite, ring: theirs2, members: all3, processes } = it
    if (x.asked(127, has(satellites, satellite))) {
      x.send(
        GroupSnapshot$({
          kind: 'Roster',
          place: entry.place,
          ring: theirs2,
          members: all3,
          processes,
          told: 0,
          gap: false,
        }),
        satellite,
      )
    }
  }
}

/**
 * Stores the reloaded list of satellites, and notes those that the reload removed.
 * (spec/satellite/parent/commands.mu)
 */
function updateConfigured(x: ParentWork, satellites: SortedMap<NodeId, List<NodeId>>): void {
  const { state } = x
  state.unlisted = x.wrote(128, without(union(state.unlisted, keysOf(state.configured)), keysOf(satellites)))
  state.configured = x.wrote(129, satellites)
}

/**
 * Multicasts the differences between the local configuration and the replicated table. Only a reload removes a satellite, so a
 * parent that starts with an old file removes none. (spec/satellite/parent/commands.mu)
 */
function announceConfiguration(x: ParentWork): void {
  const { config, state } = x
  state.unlisted = x.wrote(130, intersect(state.unlisted, keysOf(state.known)))
  const added = setOf<NodeId>(
    pairs(state.configured).filter(([s, parents]) => !same(get(state.prefers, s), parents)).map(([s, parents]) => s),
  )
  for (const some of inParts(added).items) {
    if (x.asked(131, size(some) !== 0)) {
      x.emit(ParentMulticast$({
        kind: 'Tell',
        word: AddSatellites$({ kind: 'Lists', prefers: keepKeys(state.configured, some) }),
      }))
    }
  }
  if (x.asked(132, size(state.unlisted) !== 0)) {
    x.emit(ParentMulticast$({ kind: 'Tell', word: RemoveSatellites$({ kind: 'Unlists', satellites: state.unlisted }) }))
  }
  if (x.asked(133, !same(state.offered, config.parents))) {
    x.emit(ParentMulticast$({ kind: 'Tell', word: RestartSync$({ kind: 'Regroup' }) }))
  }
}

/**
 * Corrects an `AddSatellites` or `RemoveSatellites` of this parent that another reload made obsolete before it was delivered.
 * (spec/satellite/parent/commands.mu)
 */
function correctAnnouncement(x: ParentWork, satellites: SortedSet<NodeId>): void {
  const { state } = x
  if (!x.asked(134, size(satellites) !== 0)) return // the announcement is still valid
  state.unlisted = x.wrote(135, without(union(state.unlisted, satellites), keysOf(state.configured)))
  announceConfiguration(x)
}

/**
 * Sets a satellite's preferred parents. A new satellite is added to the table and assigned.
 * (spec/satellite/parent/commands.mu)
 */
function addSatellite(x: ParentWork, satellite: NodeId, parents: List<NodeId>): void {
  const { state } = x
  state.prefers = x.wrote(136, put(state.prefers, satellite, parents))
  if (!x.asked(137, get(state.known, satellite) === null)) return // it is known
  state.known = x.wrote(138, put(state.known, satellite, newEntry()))
  assign(x, satellite)
}

/** Releases a satellite, and removes it from the table. (spec/satellite/parent/commands.mu) */
function removeSatellite(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  if (!x.asked(139, get(state.known, satellite) !== null)) return // the satellite was already removed
  unassign(x, satellite)
  state.known = x.wrote(140, dropKeys(state.known, setOf<NodeId>([satellite])))
  state.prefers = x.wrote(141, dropKeys(state.prefers, setOf<NodeId>([satellite])))
  state.unlisted = x.wrote(142, without(state.unlisted, setOf<NodeId>([satellite])))
}

/** Refuses all local commands that still await their delivery. (spec/satellite/parent/commands.mu) */
function abandonRequests(x: ParentWork): void {
  const { state } = x
  for (const request of state.requests.items) {
    x.emit(SatellitesSteered$({
      kind: 'SatellitesSteered',
      request,
      moving: emptySet<NodeId>(),
      refusal: 'the ring has changed: try again',
    }))
  }
  state.requests = x.wrote(143, emptySet<number>())
}

/**
 * Applies an operator's command on every parent. The parent that received the command answers it.
 * (spec/satellite/parent/commands.mu)
 */
function applyCommand(x: ParentWork, request: number, command: SatelliteCommand, from2: NodeId): void {
  const { self, state } = x
  const was = state.known
  let refusal: string | null = refusalOf(command, state.known, room(x), state.drained, keysOf(state.reports))
  if (x.asked(144, refusal === null)) {
    if (command.kind === 'MoveSatellite') {
      const { satellite: s, parent } = command
      if (x.asked(145, parentOf(ownerOf(x, s)) !== parent)) {
        move(x, s, parent)
      }
    } else if (command.kind === 'DrainParent') {
      const { parent: parent2 } = command
      state.drained = x.wrote(146, union(state.drained, setOf<NodeId>([parent2])))
      for (const [s2, k] of pairs(state.known)) {
        if (x.asked(147, parentOf(k.whose) === parent2)) {
          rebalance(x, s2)
        }
      }
      if (x.asked(148, state.known.values.some(k2 => k2.whose.kind === 'Held' && parentOf(k2.whose) === parent2))) {
        refusal = 'the other parents have no room for all of its satellites'
      }
    } else if (command.kind === 'UndrainParent') {
      const { parent: parent3 } = command
      state.drained = x.wrote(149, without(state.drained, setOf<NodeId>([parent3])))
    } else {
      for (const s4 of keysOf(state.known).items) {
        rebalance(x, s4)
      }
    }
  }
  // the command is not awaited on this node
  if (!x.asked(150, from2 === self && has(state.requests, request))) return
  state.requests = x.wrote(151, without(state.requests, setOf<number>([request])))
  x.emit(SatellitesSteered$({
    kind: 'SatellitesSteered',
    request,
    moving: setOf<NodeId>(
      pairs(state.known).filter(
        ([s5, k3]) => !same(k3.whose, valueAt(was, s5, 'spec/satellite/parent/commands.mu:107:84').whose)
      ).map(([s5, k3]) => s5),
    ),
    refusal,
  }))
}

/**
 * Moves a satellite to a better parent, if there is one. A satellite that is being claimed is skipped; `applyBind` moves it later if
 * its parent is drained. (spec/satellite/parent/commands.mu)
 */
function rebalance(x: ParentWork, satellite: NodeId): void {
  rebalanceAmong(x, satellite, takers(x))
}

/** spec/satellite/parent/commands.mu */
function rebalanceAmong(x: ParentWork, satellite: NodeId, parents: SortedSet<NodeId>): void {
  const { state } = x
  if (!x.asked(152, ownerOf(x, satellite).kind !== 'Claimed')) return // the satellite is being claimed
  if (!x.asked(153, parentOf(ownerOf(x, satellite)) !== null)) return // it is absent
  const holder = parentOf(ownerOf(x, satellite))
  if (holder !== null) {
    // there is no better parent
    if (!x.asked(
      154,
      betterParent(
        room(x),
        parents,
        valueAt(state.prefers, satellite, 'spec/satellite/parent/commands.mu:117:40'),
        holder,
      ) !== null,
    )) return
    const parent = betterParent(
      room(x),
      parents,
      valueAt(state.prefers, satellite, 'spec/satellite/parent/commands.mu:117:40'),
      holder,
    )
    if (parent !== null) {
      move(x, satellite, parent)
    } else {}
  } else {}
}

/**
 * Reassigns a satellite. The old parent stops serving it, but keeps the connection until the new parent's claim succeeds or fails.
 * (spec/satellite/parent/commands.mu)
 */
function move(x: ParentWork, satellite: NodeId, parent: NodeId): void {
  const { state } = x
  if (x.asked(155, get(state.sessions, satellite) !== null)) {
    close(x, satellite)
    state.parting = x.wrote(156, union(state.parting, setOf<NodeId>([satellite])))
  }
  setOwner(x, satellite, AssignedTo$({ kind: 'Due', parent }))
}

/**
 * Ends a session that broke or was refused, and reports that to all parents.
 * (spec/satellite/parent/sessions.mu)
 */
function reportSessionLost(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  state.parting = x.wrote(157, without(state.parting, setOf<NodeId>([satellite])))
  if (!x.asked(158, get(state.sessions, satellite) !== null)) return // the satellite has no session here
  const session = get(state.sessions, satellite)
  if (session !== null) {
    close(x, satellite)
    x.emit(ParentMulticast$({ kind: 'Tell', word: Unbind$({ kind: 'Unbind', satellite, bond: session.bond }) }))
  } else {}
}

/** Ends a session, and notifies the satellite. (spec/satellite/parent/sessions.mu) */
function release(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  close(x, satellite)
  state.parting = x.wrote(159, without(state.parting, setOf<NodeId>([satellite])))
  x.send(Release$({ kind: 'Release' }), satellite)
}

/** Removes a session from the local state. (spec/satellite/parent/sessions.mu) */
function close(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  if (x.asked(160, has(state.open, satellite))) {
    x.emit(Unlinked$({ kind: 'Unlinked', satellite }))
  }
  state.sessions = x.wrote(161, dropKeys(state.sessions, setOf<NodeId>([satellite])))
  state.open = x.wrote(162, without(state.open, setOf<NodeId>([satellite])))
}

/**
 * Brings a newly bound satellite up to date. If the log still has its last position, the later entries are replayed. Otherwise it
 * gets a snapshot, which reports a gap unless it is the satellite's first. `missed` rules out a replay: the log lacks events for it.
 * The replay must also return the satellite's `unacknowledged` messages, which the table counts as delivered.
 * (spec/satellite/parent/sessions.mu)
 */
function resume(x: ParentWork, satellite: NodeId, missed: boolean, unacknowledged: number): void {
  const { state } = x
  const last2 = valueAt(state.sessions, satellite, 'spec/satellite/parent/sessions.mu:91:16').last
  const received = countUpTo(state.news, last2 ?? state.at)
  const later = drop(state.news, received)
  if (x.asked(
    163,
    !missed &&
      received > 0 &&
      same(
        itemAt(
          state.news,
          int(received - 1, 'spec/satellite/parent/sessions.mu:96:29'),
          'spec/satellite/parent/sessions.mu:96:16',
        ).place,
        last2,
      ) &&
      size(new List<Entry>(later.items.filter(entry => isSentBy(entry.news, satellite)))) >= unacknowledged,
  )) {
    for (const entry2 of later.items) {
      if (x.asked(164, isFor(entry2.news, satellite))) {
        forwardEntry(x, entry2, setOf<NodeId>([satellite]))
      }
    }
    if (x.asked(165, state.lead > 0)) {
      snapshot(x, satellite, false)
    }
  } else {
    snapshot(x, satellite, last2 !== null)
  }
  state.open = x.wrote(166, union(state.open, setOf<NodeId>([satellite])))
  x.emit(Linked$({ kind: 'Linked', satellite }))
}

/** Sends a satellite the ring and the current membership of its groups. (spec/satellite/parent/sessions.mu) */
function snapshot(x: ParentWork, satellite: NodeId, gap: boolean): void {
  const { state } = x
  const processes = processesIn(
    state.directory,
    groupsOf(valueAt(state.known, satellite, 'spec/satellite/parent/sessions.mu:113:53').own),
  )
  x.send(
    GroupSnapshot$({
      kind: 'Roster',
      place: latest(x),
      ring: state.ring,
      members: state.members,
      processes,
      told: valueAt(state.known, satellite, 'spec/satellite/parent/sessions.mu:119:22').told,
      gap,
    }),
    satellite,
  )
}

/** The current sequence number. */
function here(x: ParentReading): SequenceNumber {
  const { state } = x
  return SequenceNumber$({ ring: leading(x), index: state.index, part: state.part })
}

/**
 * The ring id with `ringOffset` added. Without an offset it returns `ring` itself, so that stored `SequenceNumber`s share one value.
 */
function leading({ state }: ParentReading): Ring {
  return state.lead === 0 ? state.ring : alter(state.ring, { seq: int(state.ring.seq + state.lead, '207:75') })
}

/**
 * Whether counting the current delivery would make this parent's index differ from those of other members. A negative index may
 * differ, because the state exchange resets it.
 */
function uneven({ state }: ParentReading): boolean {
  return state.straggling && state.index >= 0
}

/** The sequence number of the newest log entry. */
function latest({ state }: ParentReading): SequenceNumber {
  return size(state.news) === 0 ? state.at : itemAt(state.news, size(state.news) - 1, '212:73').place
}

/** The owner of a satellite. A satellite that is not in the table has none. */
function ownerOf({ state }: ParentReading, satellite: NodeId): Ownership {
  return (get(state.known, satellite) ?? newEntry()).whose
}

/** The load and capacity of each parent. */
function room({ state }: ParentReading): ParentLoads {
  return ParentLoads$({ load: state.load, capacity: state.capacity })
}

/** The parents that accept satellites. (spec/satellite/parent/ownership.mu) */
function takers({ state }: ParentReading): SortedSet<NodeId> {
  return without(keysOf(state.capacity), state.drained)
}

/**
 * The drained parents, which as a last resort adopt a satellite that no other parent can reach or has capacity for. It would
 * otherwise be lost, and perhaps fenced. (spec/satellite/parent/ownership.mu)
 */
function reserves({ state }: ParentReading): SortedSet<NodeId> {
  return intersect(keysOf(state.capacity), state.drained)
}

/** The best parent that has free capacity and has not `tried` yet. (spec/satellite/parent/ownership.mu) */
function nextParent(x: ParentReading, tried: SortedSet<NodeId>, preferred: List<NodeId>): NodeId | null {
  const parent = chooseParent(room(x), without(takers(x), tried), preferred)
  if (parent === null) return chooseParent(room(x), without(reserves(x), tried), preferred)
  return parent
}

/**
 * Whether the parent has claimed or holds the satellite under this epoch.
 * (spec/satellite/parent/ownership.mu)
 */
function isOwner(x: ParentReading, parent: NodeId, satellite: NodeId, epoch: SequenceNumber): boolean {
  return has(
    setOf<Ownership>(
      [Claimed$({ kind: 'Claimed', parent, bond: epoch }), Held$({ kind: 'Held', parent, bond: epoch })],
    ),
    ownerOf(x, satellite),
  )
}

/** spec/satellite/parent/sync.mu */
function mayServe({ state }: ParentReading): boolean {
  return state.quorate && !state.lacksAuthority
}

/**
 * Whether no quorate ring can have served satellites since `at` without this parent, which has the latest state of its ring. Such a
 * ring would share a node with every quorum, but that node may have restarted since, or may be no parent. A *witness* would know of
 * such a ring: it has been on a quorate ring since its start, or has not left this parent's side.
 * (spec/satellite/parent/sync.mu)
 */
function hasWholeHistory({ config, state }: ParentReading): boolean {
  const along = !state.intact ? emptySet<NodeId>() : size(state.alike) === 0 ? state.members : state.alike
  const witnesses = union(
    along,
    setOf<NodeId>(pairs(state.reports).filter(([p, summary]) => summary.at.ring.seq > 0).map(([p, summary]) => p)),
  )
  return size(witnesses) >= state.blockingVotes ||
    setOf<SortedSet<NodeId>>([state.members, state.membersAt, keysOf(config.parents)]).items.some(
      all => size(all) !== 0 && subset(all, witnesses)
    )
}

/**
 * Whether a parent has had events without quorum that the source lacks, although both come from the same quorate ring. No satellite
 * has then seen that parent leave, so only a gap tells them that its messages are missing.
 * (spec/satellite/parent/sync.mu)
 */
function hasUnseenEvents(other: SyncReport, best: SyncReport): boolean {
  return same(other.at.ring, best.at.ring) && other.heard.ring.seq > other.at.ring.seq && !same(other.heard, best.heard)
}

/**
 * A satellite keeps its owner across a state exchange only if that parent reported an open session with it.
 * (spec/satellite/parent/sync.mu)
 */
function ownerAfterSync({ state }: ParentReading, satellite: NodeId, was: Ownership): Ownership {
  if (was.kind === 'Held') {
    const { parent } = was
    if (has(keysOf(state.reports), parent) &&
      has(valueAt(state.reports, parent, 'spec/satellite/parent/sync.mu:180:68').keeps, satellite)) {
      return was
    }
  }
  {
    return NoParent$({ kind: 'Nobodys' })
  }
}

/**
 * The ring is quorate if every report says so. All parents therefore see a change at the same sequence number.
 * (spec/satellite/parent/sync.mu)
 */
function quorum({ state }: ParentReading): boolean {
  return state.reports.values.every(summary => summary.quorate)
}

/**
 * The recipients of a message: its sender, and the nodes that have a process in its group.
 * (spec/satellite/parent/replay-buffer.mu)
 */
function audience({ state }: ParentReading, payload: Payload, from2: NodeId): SortedSet<NodeId> {
  const group = groupOf(payload)
  if (group === null) return keysOf(state.known)
  return union(nodesIn(state.directory, group), setOf<NodeId>([from2]))
}

/** Whether a satellite is among the recipients. (spec/satellite/parent/replay-buffer.mu) */
function reachesSatellite(x: ParentReading, payload: Payload, from2: NodeId): boolean {
  const { state } = x
  return isRelayed(payload) && !subset(audience(x, payload, from2), state.members)
}

const settings: Settings<ParentConfig> = {
  fields: [
    {
      name: 'satellites',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'node' } } },
      optional: false,
    },
    { name: 'parents', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, optional: true },
    { name: 'window', shape: { kind: 'int' }, optional: true },
    { name: 'retries', shape: { kind: 'int' }, optional: true },
    { name: 'history', shape: { kind: 'int' }, optional: true },
    { name: 'weight', shape: { kind: 'int' }, optional: true },
    { name: 'mark', shape: { kind: 'int' }, optional: true },
    { name: 'hasCib', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    parents: () => emptyMap<NodeId, number>(),
    window: () => 128,
    retries: () => 20,
    history: () => 8000,
    weight: () => 2097152,
    mark: () => 2000,
    hasCib: () => false,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 32, column: 61, text: 'load[previous] := load[previous] - 1', field: 'load' },
  /* 1 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 33, column: 38, text: 'load[next] := load[next] + 1', field: 'load' },
  /* 2 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 34, column: 5, text: 'known[satellite].owner := now', field: 'known' },
  /* 3 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 35, column: 8, text: 'now == AssignedTo(self)' },
  /* 4 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 35, column: 34, text: 'queue := append(queue, satellite)', field: 'queue' },
  /* 5 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 43, column: 8, text: 'satellite in members' },
  /* 6 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 50, column: 12, text: 'not known[satellite].gone' },
  /* 7 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 52, column: 9, text: 'known[satellite].gone := true', field: 'known' },
  /* 8 */ { kind: 'when', file: 'spec/satellite/parent/ownership.mu', line: 60, column: 10, text: 'size(queue) > 0', reason: 'no satellite is waiting to be claimed' },
  /* 9 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 61, column: 8, text: '2 * size(pending) <= config.window' },
  /* 10 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 64, column: 7, text: 'queue := drop(queue, most)', field: 'queue' },
  /* 11 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 65, column: 7, text: 'pending := pending + batch', field: 'pending' },
  /* 12 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 69, column: 8, text: 'size(queue) > 0 and not armed(stalled)' },
  /* 13 */ { kind: 'when', file: 'spec/satellite/parent/ownership.mu', line: 83, column: 10, text: 'ownerOf(satellite) == AssignedTo(from)', reason: 'the satellite is not assigned to that parent' },
  /* 14 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 84, column: 5, text: 'known[satellite].owner := Claimed(parent: from, epoch: here())', field: 'known' },
  /* 15 */ { kind: 'when', file: 'spec/satellite/parent/ownership.mu', line: 85, column: 10, text: 'from == self', reason: 'the claim is another parent\'s' },
  /* 16 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 87, column: 8, text: 'get(configured, satellite) == None' },
  /* 17 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 90, column: 7, text: 'handingOver := handingOver - { satellite }', field: 'parting' },
  /* 18 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 91, column: 7, text: 'sessions[satellite] := Session(epoch: here(), incarnation: 0, last: None, outbox: None)', field: 'sessions' },
  /* 19 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 99, column: 8, text: 'not precedes(reached, here())' },
  /* 20 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 99, column: 40, text: 'ringOffset := reached.ring.seq + 1 - ring.seq', field: 'lead' },
  /* 21 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 100, column: 5, text: 'at := here()', field: 'at' },
  /* 22 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 101, column: 8, text: 'get(sessions, satellite) is Some(_)' },
  /* 23 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 108, column: 8, text: 'satellite in pending' },
  /* 24 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 109, column: 5, text: 'pending := pending - { satellite }', field: 'pending' },
  /* 25 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 110, column: 8, text: 'satellite in handingOver' },
  /* 26 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 125, column: 10, text: 'change.number <= deliveredUpTo' },
  /* 27 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 127, column: 8, text: 'restarted or aheadOfTable or prior.gone' },
  /* 28 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 131, column: 5, text: 'known[satellite] := SatelliteEntry( Held(parent, epoch), tried: {}, incarnation: handshake.incarnation, deliveredUpTo: deliveredUpTo, processes: known[satellite].processes, gone: false, firstEpoch: firstEpoch )', field: 'known' },
  /* 29 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 144, column: 8, text: 'parent == self and get(sessions, satellite) is Some(_)' },
  /* 30 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 147, column: 8, text: 'prior.gone and self == min(keys(reports))' },
  /* 31 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 148, column: 10, text: 'returnedCount == 0' },
  /* 32 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 149, column: 7, text: 'returnedCount := returnedCount + 1', field: 'found' },
  /* 33 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 151, column: 8, text: 'parent in drained' },
  /* 34 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 165, column: 8, text: 'get(sessions, satellite) is Some(_)' },
  /* 35 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 173, column: 8, text: 'self == min(keys(reports)) and not armed(retryTimer)' },
  /* 36 */ { kind: 'when', file: 'spec/satellite/parent/ownership.mu', line: 196, column: 10, text: 'get(known, satellite) is Some(_) and ownerOf(satellite) == NoParent', reason: 'the satellite has a parent, or is not listed' },
  /* 37 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 199, column: 5, text: 'known[satellite].tried := { p for p in takers() + reserves() where not thorough and Some(p) != best }', field: 'known' },
  /* 38 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 36, column: 5, text: 'become Waiting', field: 'phase' },
  /* 39 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 37, column: 5, text: 'lastEventAt := if precedes(latest(), missedAt ?? latest()) then missedAt ?? at else latest()', field: 'came' },
  /* 40 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 38, column: 5, text: 'round := index', field: 'round' },
  /* 41 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 39, column: 5, text: 'reportedParents := None', field: 'offered' },
  /* 42 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 40, column: 5, text: 'reportWaits := false', field: 'reportWaits' },
  /* 43 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 41, column: 5, text: 'reports := {}', field: 'reports' },
  /* 44 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 42, column: 5, text: 'awaited := {}', field: 'awaited' },
  /* 45 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 43, column: 5, text: 'source := None', field: 'source' },
  /* 46 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 44, column: 5, text: 'incoming := emptyTable', field: 'incoming' },
  /* 47 */ { kind: 'when', file: 'spec/satellite/parent/sync.mu', line: 60, column: 10, text: 'reportWaits and not (quorate and lacksAuthority)', reason: 'no report is due' },
  /* 48 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 61, column: 5, text: 'reportWaits := false', field: 'reportWaits' },
  /* 49 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 68, column: 5, text: 'reportedParents := Some(config.parents)', field: 'offered' },
  /* 50 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 96, column: 8, text: 'reportedParents is Some(_) and mayServe() != before' },
  /* 51 */ { kind: 'when', file: 'spec/satellite/parent/sync.mu', line: 105, column: 10, text: 'reports != {} and awaited subset keys(reports)', reason: 'some reports are still missing' },
  /* 52 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 107, column: 8, text: 'members subset keys(reports) and forall _, one in reports: one.intact and one.at == reports[best].at' },
  /* 53 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 110, column: 7, text: 'source := Some(best)', field: 'source' },
  /* 54 */ { kind: 'when', file: 'spec/satellite/parent/sync.mu', line: 111, column: 12, text: 'best == self', reason: 'another parent has the latest state' },
  /* 55 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 136, column: 8, text: 'index < 0' },
  /* 56 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 136, column: 20, text: 'index := 0', field: 'index' },
  /* 57 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 137, column: 8, text: 'not inTransitional' },
  /* 58 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 138, column: 7, text: 'transitionalSet := {}', field: 'alike' },
  /* 59 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 139, column: 7, text: 'part := None', field: 'part' },
  /* 60 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 141, column: 8, text: 'quorum()' },
  /* 61 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 142, column: 7, text: 'ringOffset := max({ summary.ringOffset for _, summary in reports } + { ringOffset })', field: 'lead' },
  /* 62 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 146, column: 8, text: 'forgets or best.at != at or best.lastEventAt != lastEventAt or exists _, other in reports: hasUnseenEvents(other, best)' },
  /* 63 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 151, column: 7, text: 'dropped := here()', field: 'dropped' },
  /* 64 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 156, column: 10, text: 'theirs.deliveredUpTo > ours.deliveredUpTo or theirs.firstEpoch != ours.firstEpoch' },
  /* 65 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 162, column: 5, text: 'known := { s: k with { owner: ownerAfterSync(s, k.owner), tried: if k.gone then k.tried else {} } for s, k in all.known }', field: 'known' },
  /* 66 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 166, column: 5, text: 'prefers := all.prefers', field: 'prefers' },
  /* 67 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 167, column: 5, text: 'drained := all.drained & members', field: 'drained' },
  /* 68 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 168, column: 8, text: 'quorum()' },
  /* 69 */ { kind: 'when', file: 'spec/satellite/parent/sync.mu', line: 189, column: 10, text: 'from in keys(reports)', reason: 'the message belongs to an earlier round' },
  /* 70 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 190, column: 5, text: 'reports[from].quorate := now', field: 'reports' },
  /* 71 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 196, column: 5, text: 'become Acting', field: 'phase' },
  /* 72 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 200, column: 5, text: 'intact := true', field: 'intact' },
  /* 73 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 201, column: 5, text: 'membersAt := members', field: 'membersAt' },
  /* 74 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 202, column: 5, text: 'missedAt := None', field: 'lapsed' },
  /* 75 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 203, column: 5, text: 'capacity := { p: summary.capacity for p, summary in reports where summary.capacity > 0 }', field: 'capacity' },
  /* 76 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 204, column: 5, text: 'load := { p: 0 for p, _ in reports }', field: 'load' },
  /* 77 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 206, column: 10, text: 'ownerOf(s) != Held(parent: self, epoch: session.epoch)' },
  /* 78 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 209, column: 8, text: 'whole' },
  /* 79 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 213, column: 8, text: 'not whole' },
  /* 80 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 218, column: 9, text: 'load[parent] := load[parent] + 1', field: 'load' },
  /* 81 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 220, column: 12, text: 'parent == self and s not in open' },
  /* 82 */ { kind: 'where', file: 'spec/satellite/parent/sync.mu', line: 225, column: 44, text: 'known[s].tried == {} and s not in members' },
  /* 83 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 230, column: 10, text: 'k.owner == NoParent' },
  /* 84 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 232, column: 12, text: 'k.tried == {}' },
  /* 85 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 236, column: 8, text: 'reserves() != {}' },
  /* 86 */ { kind: 'if', file: 'spec/satellite/parent/sync.mu', line: 238, column: 12, text: 'k.owner is Held(_, _) and parentOf(k.owner) ?? self in drained' },
  /* 87 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 248, column: 5, text: 'become Idle', field: 'phase' },
  /* 88 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 249, column: 5, text: 'intact := false', field: 'intact' },
  /* 89 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 251, column: 5, text: 'known := { s: k with { owner: NoParent } for s, k in known }', field: 'known' },
  /* 90 */ { kind: 'when', file: 'spec/satellite/parent/sync.mu', line: 280, column: 10, text: 'was != now', reason: 'they know' },
  /* 91 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 285, column: 5, text: 'directory := withProcesses(directory, satellite, now)', field: 'directory' },
  /* 92 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 17, column: 10, text: 'k.incarnation == incarnation and not k.gone', reason: 'the sender is another incarnation, or is gone' },
  /* 93 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 18, column: 10, text: 'numbered.number == k.deliveredUpTo + 1', reason: 'the message is not the next in sequence' },
  /* 94 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 19, column: 5, text: 'known[satellite].deliveredUpTo := numbered.number', field: 'known' },
  /* 95 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 28, column: 8, text: 'isJoinOrLeave(payload) and not groupsOf(processes) subset groupsOf(was)' },
  /* 96 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 34, column: 5, text: 'known[satellite].processes := processes', field: 'known' },
  /* 97 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 35, column: 5, text: 'directory := withProcesses(directory, satellite, processes)', field: 'directory' },
  /* 98 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 50, column: 10, text: 'isDuplicate(get(delivered, satellite), messageId, payload)' },
  /* 99 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 54, column: 7, text: 'delivered[satellite] := laterId(get(delivered, satellite), messageId)', field: 'delivered' },
  /* 100 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 106, column: 10, text: 'reachesSatellite(payload, from)', reason: 'no satellite is a recipient' },
  /* 101 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 108, column: 5, text: 'dropped := here() with { index: index + 1 }', field: 'dropped' },
  /* 102 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 109, column: 8, text: 'phase == Acting' },
  /* 103 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 117, column: 5, text: 'missedAt := Some(here())', field: 'lapsed' },
  /* 104 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 123, column: 27, text: 'listed[from] := theirs', field: 'listed' },
  /* 105 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 124, column: 15, text: 'isJoinOrLeave(payload)' },
  /* 106 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 125, column: 9, text: 'directory := withProcesses(directory, from, withJoinOrLeave(processesOf(directory, from), payload))', field: 'directory' },
  /* 107 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 158, column: 5, text: 'index := index + 1', field: 'index' },
  /* 108 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 159, column: 5, text: 'at := here()', field: 'at' },
  /* 109 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 163, column: 10, text: 'unmarked >= config.mark or 4 * unmarkedWeight >= config.weight', reason: 'no watermark is due yet' },
  /* 110 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 165, column: 5, text: 'unmarked := 0', field: 'unmarked' },
  /* 111 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 166, column: 5, text: 'unmarkedWeight := 0', field: 'unmarkedWeight' },
  /* 112 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 172, column: 5, text: 'replayBuffer := append(replayBuffer, entry)', field: 'news' },
  /* 113 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 173, column: 5, text: 'weight := weight + bytes', field: 'weight' },
  /* 114 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 174, column: 5, text: 'unmarked := unmarked + 1', field: 'unmarked' },
  /* 115 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 175, column: 5, text: 'unmarkedWeight := unmarkedWeight + bytes', field: 'unmarkedWeight' },
  /* 116 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 176, column: 8, text: 'size(replayBuffer) > config.history or weight > config.weight' },
  /* 117 */ { kind: 'while', file: 'spec/satellite/parent/replay-buffer.mu', line: 185, column: 11, text: 'old + 1 < size(replayBuffer) and (size(replayBuffer) - old > most or rest > heaviest)' },
  /* 118 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 189, column: 10, text: 'old > 0', reason: 'the newest entry is never dropped' },
  /* 119 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 190, column: 5, text: 'weight := rest', field: 'weight' },
  /* 120 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 191, column: 5, text: 'dropped := replayBuffer[old - 1].sequence', field: 'dropped' },
  /* 121 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 192, column: 5, text: 'replayBuffer := drop(replayBuffer, old)', field: 'news' },
  /* 122 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 197, column: 5, text: 'replayBuffer := []', field: 'news' },
  /* 123 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 198, column: 5, text: 'weight := 0', field: 'weight' },
  /* 124 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 199, column: 5, text: 'unmarked := 0', field: 'unmarked' },
  /* 125 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 200, column: 5, text: 'unmarkedWeight := 0', field: 'unmarkedWeight' },
  /* 126 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 208, column: 12, text: 'recipients != {}' },
  /* 127 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 228, column: 61, text: 'satellite in satellites' },
  /* 128 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 24, column: 5, text: 'unlisted := unlisted + keys(configured) - keys(satellites)', field: 'unlisted' },
  /* 129 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 25, column: 5, text: 'configured := satellites', field: 'configured' },
  /* 130 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 31, column: 5, text: 'unlisted := unlisted & keys(known)', field: 'unlisted' },
  /* 131 */ { kind: 'if', file: 'spec/satellite/parent/commands.mu', line: 34, column: 10, text: 'some != {}' },
  /* 132 */ { kind: 'if', file: 'spec/satellite/parent/commands.mu', line: 36, column: 8, text: 'unlisted != {}' },
  /* 133 */ { kind: 'if', file: 'spec/satellite/parent/commands.mu', line: 37, column: 8, text: 'reportedParents != Some(config.parents)' },
  /* 134 */ { kind: 'when', file: 'spec/satellite/parent/commands.mu', line: 42, column: 10, text: 'satellites != {}', reason: 'the announcement is still valid' },
  /* 135 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 43, column: 5, text: 'unlisted := unlisted + satellites - keys(configured)', field: 'unlisted' },
  /* 136 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 49, column: 5, text: 'prefers[satellite] := parents', field: 'prefers' },
  /* 137 */ { kind: 'when', file: 'spec/satellite/parent/commands.mu', line: 50, column: 10, text: 'get(known, satellite) == None', reason: 'it is known' },
  /* 138 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 51, column: 5, text: 'known[satellite] := newEntry()', field: 'known' },
  /* 139 */ { kind: 'when', file: 'spec/satellite/parent/commands.mu', line: 57, column: 10, text: 'get(known, satellite) is Some(_)', reason: 'the satellite was already removed' },
  /* 140 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 59, column: 5, text: 'known := known - { satellite }', field: 'known' },
  /* 141 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 60, column: 5, text: 'prefers := prefers - { satellite }', field: 'prefers' },
  /* 142 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 61, column: 5, text: 'unlisted := unlisted - { satellite }', field: 'unlisted' },
  /* 143 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 82, column: 5, text: 'requests := {}', field: 'requests' },
  /* 144 */ { kind: 'if', file: 'spec/satellite/parent/commands.mu', line: 89, column: 8, text: 'refusal == None' },
  /* 145 */ { kind: 'if', file: 'spec/satellite/parent/commands.mu', line: 91, column: 40, text: 'parentOf(ownerOf(s)) != Some(parent)' },
  /* 146 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 93, column: 11, text: 'drained := drained + { parent }', field: 'drained' },
  /* 147 */ { kind: 'if', file: 'spec/satellite/parent/commands.mu', line: 95, column: 16, text: 'parentOf(k.owner) == Some(parent)' },
  /* 148 */ { kind: 'if', file: 'spec/satellite/parent/commands.mu', line: 97, column: 14, text: 'exists s, k in known: k.owner is Held(_, _) and parentOf(k.owner) == Some(parent)' },
  /* 149 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 101, column: 34, text: 'drained := drained - { parent }', field: 'drained' },
  /* 150 */ { kind: 'when', file: 'spec/satellite/parent/commands.mu', line: 105, column: 10, text: 'from == self and request in requests', reason: 'the command is not awaited on this node' },
  /* 151 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 106, column: 5, text: 'requests := requests - { request }', field: 'requests' },
  /* 152 */ { kind: 'when', file: 'spec/satellite/parent/commands.mu', line: 115, column: 10, text: 'not ownerOf(satellite) is Claimed(_, _)', reason: 'the satellite is being claimed' },
  /* 153 */ { kind: 'when', file: 'spec/satellite/parent/commands.mu', line: 116, column: 10, text: 'parentOf(ownerOf(satellite)) is Some(holder)', reason: 'it is absent' },
  /* 154 */ { kind: 'when', file: 'spec/satellite/parent/commands.mu', line: 117, column: 10, text: 'betterParent(room(), parents, prefers[satellite], holder) is Some(parent)', reason: 'there is no better parent' },
  /* 155 */ { kind: 'if', file: 'spec/satellite/parent/commands.mu', line: 123, column: 8, text: 'get(sessions, satellite) is Some(_)' },
  /* 156 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 125, column: 7, text: 'handingOver := handingOver + { satellite }', field: 'parting' },
  /* 157 */ { kind: 'assign', file: 'spec/satellite/parent/sessions.mu', line: 67, column: 5, text: 'handingOver := handingOver - { satellite }', field: 'parting' },
  /* 158 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 68, column: 10, text: 'get(sessions, satellite) is Some(session)', reason: 'the satellite has no session here' },
  /* 159 */ { kind: 'assign', file: 'spec/satellite/parent/sessions.mu', line: 76, column: 5, text: 'handingOver := handingOver - { satellite }', field: 'parting' },
  /* 160 */ { kind: 'if', file: 'spec/satellite/parent/sessions.mu', line: 82, column: 8, text: 'satellite in open' },
  /* 161 */ { kind: 'assign', file: 'spec/satellite/parent/sessions.mu', line: 83, column: 5, text: 'sessions := sessions - { satellite }', field: 'sessions' },
  /* 162 */ { kind: 'assign', file: 'spec/satellite/parent/sessions.mu', line: 84, column: 5, text: 'open := open - { satellite }', field: 'open' },
  /* 163 */ { kind: 'if', file: 'spec/satellite/parent/sessions.mu', line: 94, column: 8, text: 'not missed and received > 0 and Some(replayBuffer[received - 1].sequence) == last and size([entry for entry in later where isSentBy(entry.event, satellite)]) >= unacknowledged' },
  /* 164 */ { kind: 'if', file: 'spec/satellite/parent/sessions.mu', line: 99, column: 12, text: 'isFor(entry.event, satellite)' },
  /* 165 */ { kind: 'if', file: 'spec/satellite/parent/sessions.mu', line: 103, column: 10, text: 'ringOffset > 0' },
  /* 166 */ { kind: 'assign', file: 'spec/satellite/parent/sessions.mu', line: 107, column: 5, text: 'open := open + { satellite }', field: 'open' },
  /* 167 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 74, column: 5, text: 'pending := {}', field: 'pending' },
  /* 168 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 182, column: 5, text: 'returnedCount := 0', field: 'found' },
  /* 169 */ { kind: 'when', file: 'spec/satellite/parent/ownership.mu', line: 183, column: 10, text: 'size(absent) > 0', reason: 'no satellite is absent' },
  /* 170 */ { kind: 'when', file: 'spec/satellite/parent/ownership.mu', line: 185, column: 10, text: 'withFreeCapacity(room(), takers() + reserves()) != {}', reason: 'no parent has free capacity' },
  /* 171 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 187, column: 5, text: 'cursor := if size(ahead) > most then Some(ahead[most - 1]) else None', field: 'cursor' },
  /* 172 */ { kind: 'if', file: 'spec/satellite/parent/ownership.mu', line: 188, column: 8, text: 'size(absent) > config.retries and cursor == None' },
  /* 173 */ { kind: 'assign', file: 'spec/satellite/parent/ownership.mu', line: 188, column: 59, text: 'sweep := (sweep + 1) mod 4', field: 'sweep' },
  /* 174 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 16, column: 5, text: 'transitionalSet := if transitionalSet == {} then survivors else transitionalSet & survivors', field: 'alike' },
  /* 175 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 17, column: 5, text: 'part := first(transitionalSet)', field: 'part' },
  /* 176 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 18, column: 5, text: 'inTransitional := true', field: 'ending' },
  /* 177 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 21, column: 24, text: 'straggling := now', field: 'straggling' },
  /* 178 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 25, column: 5, text: 'ring := installed', field: 'ring' },
  /* 179 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 26, column: 5, text: 'members := all', field: 'members' },
  /* 180 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 27, column: 5, text: 'index := unsynchronised', field: 'index' },
  /* 181 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 28, column: 5, text: 'inTransitional := false', field: 'ending' },
  /* 182 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 29, column: 5, text: 'listed := {}', field: 'listed' },
  /* 183 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 30, column: 5, text: 'lacksAuthority := config.hasCib', field: 'lacksAuthority' },
  /* 184 */ { kind: 'when', file: 'spec/satellite/parent/sync.mu', line: 54, column: 10, text: 'done == ring', reason: 'the message belongs to an earlier ring' },
  /* 185 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 55, column: 5, text: 'round := 0', field: 'round' },
  /* 186 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 56, column: 5, text: 'reportWaits := true', field: 'reportWaits' },
  /* 187 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 84, column: 5, text: 'blockingVotes := min(needed, expected - needed + 1)', field: 'blockingVotes' },
  /* 188 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 86, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 189 */ { kind: 'when', file: 'spec/satellite/parent/sync.mu', line: 90, column: 10, text: 'config.hasCib and its == ring', reason: 'quorum alone decides, or the ring has ended' },
  /* 190 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 92, column: 5, text: 'lacksAuthority := not mayAct', field: 'lacksAuthority' },
  /* 191 */ { kind: 'assign', file: 'spec/satellite/parent/sync.mu', line: 259, column: 5, text: 'known := { s: k with { tried: {}, processes: {}, gone: true } for s, k in known }', field: 'known' },
  /* 192 */ { kind: 'when', file, line: 224, column: 10, text: 'not uneven()', reason: 'the message belongs to an earlier ring' },
  /* 193 */ { kind: 'assign', file, line: 225, column: 5, text: 'index := index + 1', field: 'index' },
  /* 194 */ { kind: 'when', file, line: 228, column: 14, text: 'theirs == ring and since == round and source == None', reason: 'the report belongs to an earlier round, or is not needed' },
  /* 195 */ { kind: 'if', file, line: 230, column: 12, text: 'reports == {}' },
  /* 196 */ { kind: 'assign', file, line: 231, column: 11, text: 'awaited := if summary.parents == {} then members else members & summary.parents', field: 'awaited' },
  /* 197 */ { kind: 'assign', file, line: 233, column: 9, text: 'reports[from] := summary', field: 'reports' },
  /* 198 */ { kind: 'when', file, line: 237, column: 14, text: 'theirs == ring and since == round and source == Some(from)', reason: 'the message belongs to an earlier round' },
  /* 199 */ { kind: 'assign', file, line: 238, column: 9, text: 'incoming := some with { known: incoming.known + some.known, prefers: incoming.prefers + some.prefers }', field: 'incoming' },
  /* 200 */ { kind: 'if', file, line: 239, column: 12, text: 'complete' },
  /* 201 */ { kind: 'when', file, line: 248, column: 10, text: 'not uneven()', reason: 'the message belongs to an earlier ring' },
  /* 202 */ { kind: 'assign', file, line: 249, column: 5, text: 'index := index + 1', field: 'index' },
  /* 203 */ { kind: 'if', file, line: 254, column: 12, text: 'quorum()' },
  /* 204 */ { kind: 'when', file, line: 263, column: 10, text: 'not uneven()', reason: 'the message belongs to an earlier ring' },
  /* 205 */ { kind: 'assign', file, line: 264, column: 5, text: 'index := index + 1', field: 'index' },
  /* 206 */ { kind: 'assign', file, line: 265, column: 5, text: 'at := here()', field: 'at' },
  /* 207 */ { kind: 'where', file, line: 269, column: 39, text: 'ownerOf(s) == Claimed(parent: from, epoch: epoch)' },
  /* 208 */ { kind: 'where', file, line: 275, column: 30, text: 'isOwner(from, s, epoch)' },
  /* 209 */ { kind: 'if', file, line: 276, column: 12, text: 'ownerOf(s) is Held(_, _)' },
  /* 210 */ { kind: 'assign', file, line: 277, column: 9, text: 'known[s].tried := known[s].tried + { from }', field: 'known' },
  /* 211 */ { kind: 'where', file, line: 281, column: 41, text: 'isOwner(from, s, epoch)' },
  /* 212 */ { kind: 'assign', file, line: 283, column: 9, text: 'known[s] := known[s] with { tried: members, gone: true }', field: 'known' },
  /* 213 */ { kind: 'where', file, line: 287, column: 46, text: 'isOwner(from, s, epoch) and part == None' },
  /* 214 */ { kind: 'if', file, line: 291, column: 12, text: 'from == self' },
  /* 215 */ { kind: 'if', file, line: 297, column: 12, text: 'from == self' },
  /* 216 */ { kind: 'if', file, line: 304, column: 12, text: 'not quorum()' },
  /* 217 */ { kind: 'if', file, line: 309, column: 8, text: 'intact and content != RestartSync' },
  /* 218 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 61, column: 10, text: 'from in members', reason: 'a satellite\'s message is logged when it is applied' },
  /* 219 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 63, column: 10, text: 'isRelayed(payload)', reason: 'the payload is not relayed to satellites' },
  /* 220 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 64, column: 8, text: 'uneven()' },
  /* 221 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 69, column: 5, text: 'index := index + 1', field: 'index' },
  /* 222 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 70, column: 10, text: 'reachesSatellite(payload, from)', reason: 'no satellite is a recipient' },
  /* 223 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 80, column: 10, text: 'from in members', reason: 'a satellite\'s message is logged when it is applied' },
  /* 224 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 82, column: 10, text: 'isRelayed(payload)', reason: 'the payload is not relayed to satellites' },
  /* 225 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 84, column: 10, text: 'not recipients subset members', reason: 'no satellite is a recipient' },
  /* 226 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 85, column: 8, text: 'uneven()' },
  /* 227 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 94, column: 10, text: 'from in members', reason: 'a satellite\'s message is logged when it is applied' },
  /* 228 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 96, column: 10, text: 'isRelayed(payload)', reason: 'the payload is not relayed to satellites' },
  /* 229 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 97, column: 8, text: 'not uneven()' },
  /* 230 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 97, column: 23, text: 'index := index + 1', field: 'index' },
  /* 231 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 99, column: 10, text: 'reachesSatellite(payload, from)', reason: 'no satellite is a recipient' },
  /* 232 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 133, column: 10, text: 'service == 2', reason: 'another service is synchronising' },
  /* 233 */ { kind: 'if', file: 'spec/satellite/parent/replay-buffer.mu', line: 135, column: 10, text: 'k.processes != {}' },
  /* 234 */ { kind: 'when', file: 'spec/satellite/parent/replay-buffer.mu', line: 141, column: 10, text: 'service == 2', reason: 'another service has synchronised' },
  /* 235 */ { kind: 'assign', file: 'spec/satellite/parent/replay-buffer.mu', line: 143, column: 26, text: 'directory := withProcesses(directory, n, get(listed, n) ?? {})', field: 'directory' },
  /* 236 */ { kind: 'if', file: 'spec/satellite/parent/commands.mu', line: 19, column: 8, text: 'reportedParents != Some(config.parents)' },
  /* 237 */ { kind: 'assign', file: 'spec/satellite/parent/commands.mu', line: 65, column: 5, text: 'requests := requests + { request }', field: 'requests' },
  /* 238 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 11, column: 10, text: 'get(sessions, peer) is Some(_) and peer not in open', reason: 'no handshake with the satellite is in progress' },
  /* 239 */ { kind: 'assign', file: 'spec/satellite/parent/sessions.mu', line: 12, column: 5, text: 'sessions[peer].outbox := Some(outbox)', field: 'sessions' },
  /* 240 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 19, column: 10, text: 'get(sessions, peer) is Some(session) and session.outbox is Some(outbox)', reason: 'no handshake with the satellite is in progress' },
  /* 241 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 19, column: 51, text: 'session.outbox is Some(outbox)', reason: 'no handshake with the satellite is in progress' },
  /* 242 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 22, column: 10, text: 'k.firstEpoch != Some(outbox.firstEpoch) or outbox.acknowledged > k.deliveredUpTo', reason: 'the table counts the satellite\'s messages' },
  /* 243 */ { kind: 'assign', file: 'spec/satellite/parent/sessions.mu', line: 24, column: 5, text: 'sessions[peer].outbox := Some(outbox with { acknowledged: upTo })', field: 'sessions' },
  /* 244 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 29, column: 10, text: 'get(sessions, peer) is Some(session) and session.epoch == epoch', reason: 'the message belongs to an earlier session' },
  /* 245 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 29, column: 51, text: 'session.epoch == epoch', reason: 'the message belongs to an earlier session' },
  /* 246 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 31, column: 10, text: 'session.outbox is Some(outbox)', reason: 'the satellite has not reported its outbox' },
  /* 247 */ { kind: 'assign', file: 'spec/satellite/parent/sessions.mu', line: 32, column: 5, text: 'sessions[peer] := session with { incarnation: incarnation, last: last, outbox: None }', field: 'sessions' },
  /* 248 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 38, column: 10, text: 'isRelayed(numbered.payload)', reason: 'satellites may not send this payload' },
  /* 249 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 39, column: 10, text: 'get(sessions, peer) is Some(session) and session.incarnation > 0', reason: 'the satellite has no session, or has not reported its incarnation' },
  /* 250 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 39, column: 51, text: 'session.incarnation > 0', reason: 'the satellite has no session, or has not reported its incarnation' },
  /* 251 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 52, column: 10, text: 'get(sessions, peer) == None or sessions[peer].epoch == epoch', reason: 'the message belongs to an earlier session' },
  /* 252 */ { kind: 'when', file: 'spec/satellite/parent/sessions.mu', line: 60, column: 10, text: 'get(sessions, peer) is Some(_) and sessions[peer].epoch == epoch', reason: 'the message belongs to an earlier session' },
]

const rules: Rules<ParentConfig, ParentState> = {
  state: [
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'index', shape: { kind: 'int' }, durable: false },
    { name: 'part', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'alike', source: 'transitionalSet', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'ending', source: 'inTransitional', shape: { kind: 'bool' }, durable: false },
    { name: 'straggling', shape: { kind: 'bool' }, durable: false },
    { name: 'lead', source: 'ringOffset', shape: { kind: 'int' }, durable: false },
    { name: 'quorate', shape: { kind: 'bool' }, durable: false },
    { name: 'lacksAuthority', shape: { kind: 'bool' }, durable: false },
    { name: 'reportWaits', shape: { kind: 'bool' }, durable: false },
    { name: 'blockingVotes', shape: { kind: 'int' }, durable: false },
    { name: 'round', shape: { kind: 'int' }, durable: false },
    {
      name: 'offered',
      source: 'reportedParents',
      shape: { kind: 'option', of: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
      durable: false,
    },
    { name: 'reports', shape: { kind: 'map', key: { kind: 'node' }, of: SyncReportShape }, durable: false },
    { name: 'at', shape: SequenceNumberShape, durable: false },
    { name: 'membersAt', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'intact', shape: { kind: 'bool' }, durable: false },
    { name: 'came', source: 'lastEventAt', shape: SequenceNumberShape, durable: false },
    { name: 'lapsed', source: 'missedAt', shape: { kind: 'option', of: SequenceNumberShape }, durable: false },
    { name: 'known', shape: { kind: 'map', key: { kind: 'node' }, of: SatelliteEntryShape }, durable: false },
    {
      name: 'prefers',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'drained', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'configured',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'unlisted', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'sessions', shape: { kind: 'map', key: { kind: 'node' }, of: SessionShape }, durable: false },
    { name: 'open', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'parting', source: 'handingOver', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'news', source: 'replayBuffer', shape: { kind: 'list', of: EntryShape }, durable: false },
    { name: 'weight', shape: { kind: 'int' }, durable: false },
    { name: 'unmarked', shape: { kind: 'int' }, durable: false },
    { name: 'unmarkedWeight', shape: { kind: 'int' }, durable: false },
    { name: 'dropped', shape: SequenceNumberShape, durable: false },
    { name: 'directory', shape: DirectoryShape, durable: false },
    {
      name: 'listed',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: GroupPidShape } },
      durable: false,
    },
    { name: 'delivered', shape: { kind: 'map', key: { kind: 'node' }, of: MessageIdShape }, durable: false },
    { name: 'requests', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'awaited', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Waiting'] },
    { name: 'source', shape: { kind: 'option', of: { kind: 'node' } }, durable: false, phases: ['Waiting'] },
    { name: 'incoming', shape: SatelliteTableShape, durable: false, phases: ['Waiting'] },
    {
      name: 'load',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } },
      durable: false,
      phases: ['Acting'],
    },
    {
      name: 'capacity',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } },
      durable: false,
      phases: ['Acting'],
    },
    { name: 'queue', shape: { kind: 'list', of: { kind: 'node' } }, durable: false, phases: ['Acting'] },
    { name: 'pending', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Acting'] },
    { name: 'cursor', shape: { kind: 'option', of: { kind: 'node' } }, durable: false, phases: ['Acting'] },
    { name: 'sweep', shape: { kind: 'int' }, durable: false, phases: ['Acting'] },
    { name: 'found', source: 'returnedCount', shape: { kind: 'int' }, durable: false, phases: ['Acting'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ParentState, Open<ParentState>>(before, write),
}

export const Parent: Machine<ParentConfig, ParentState, {
  hears: Transitional
    | Straggling
    | Regular
    | SyncDone
    | QuorumChanged
    | AuthorityChanged
    | ParentDeliver
    | Deliver
    | Turn
    | Activate
    | SatellitesReloaded
    | SteerSatellites
    | Lost,
  emits: SatelliteIdTaken
    | SatelliteLost
    | ParentMulticast
    | Adopted
    | Deliver
    | SatellitesSteered
    | Unlinked
    | Linked
    | Orphaned
    | SatelliteLeft,
  messages: OutboxReport
    | SentEarlier
    | Welcome
    | Upstream
    | Leaving
    | SessionRefused
    | StaleEpoch
    | Hello
    | Watermark
    | Relayed
    | Downstream
    | GroupSnapshot
    | Release,
}> = {
  kind: 'machine',
  name: 'Parent',
  module: 'satellite/parent',
  hash: $hashes['satellite/parent.Parent'],
  imports: 'df2a26863793ba37',
  config: settings.fields,
  phases: ['Waiting', 'Acting', 'Idle'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'again', source: 'retryTimer', tag: true, fields: [] },
    { kind: 'record', name: 'stalled', tag: true, fields: [] },
    { kind: 'record', name: 'grace', tag: true, fields: [] },
  ],
  receives: [
    OutboxReportShape,
    SentEarlierShape,
    WelcomeShape,
    UpstreamShape,
    LeavingShape,
    SessionRefusedShape,
    StaleEpochShape,
  ],
  hears: [
    TransitionalShape,
    StragglingShape,
    RegularShape,
    SyncDoneShape,
    QuorumChangedShape,
    AuthorityChangedShape,
    ParentDeliverShape,
    DeliverShape,
    TurnShape,
    ActivateShape,
    SatellitesReloadedShape,
    SteerSatellitesShape,
    LostShape,
  ],
  sends: [HelloShape, WatermarkShape, RelayedShape, DownstreamShape, GroupSnapshotShape, ReleaseShape],
  emits: [
    SatelliteIdTakenShape,
    SatelliteLostShape,
    ParentMulticastShape,
    AdoptedShape,
    DeliverShape,
    SatellitesSteeredShape,
    UnlinkedShape,
    LinkedShape,
    OrphanedShape,
    SatelliteLeftShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
