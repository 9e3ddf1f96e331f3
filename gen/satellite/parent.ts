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
  meets,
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
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { objection } from '../satellite/command-checks.ts'
import {
  type Directory,
  DirectoryShape,
  type Entry,
  EntryShape,
  type News,
  byGroups,
  carried,
  countUpTo,
  groupOf,
  groupsOf,
  isFor,
  nodesIn,
  ownIn,
  processesIn,
  weightOf,
  withOwn,
} from '../satellite/event-log.ts'
import {
  type Arrival,
  type Knowledge,
  KnowledgeShape,
  type Known,
  KnownShape,
  type Report,
  type Reported,
  type Stance,
  StanceShape,
  type Tell,
  TellShape,
  type Told,
  ToldShape,
  type Whose,
  type Word,
  furthestOf,
  inParts,
  knowsLastResort,
  parentOf,
  uncounted,
  unknown_,
} from '../satellite/messages.ts'
import { type Room, better, choice, unlimited, withRoom } from '../satellite/placement.ts'
import {
  type Adopted,
  AdoptedShape,
  type Ahead,
  AheadShape,
  type Debt,
  DebtShape,
  type Down,
  DownShape,
  type Hello,
  HelloShape,
  type Leaving,
  LeavingShape,
  type Linked,
  LinkedShape,
  type Lost,
  LostShape,
  type Mark,
  MarkShape,
  type OlderParent,
  OlderParentShape,
  type Orphaned,
  OrphanedShape,
  type Owes,
  OwesShape,
  type Place,
  PlaceShape,
  type Relayed,
  RelayedShape,
  type Release,
  ReleaseShape,
  type Roster,
  RosterShape,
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
  type Saying,
  type Stamp,
  StampShape,
  type SteerSatellites,
  SteerSatellitesShape,
  type Steering,
  type Taken,
  TakenShape,
  type Unlinked,
  UnlinkedShape,
  type Up,
  UpShape,
  type Welcome,
  WelcomeShape,
  changed,
  earlier,
  furthest,
  isChange,
  isRepeated,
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
import { type QuorumChanged, QuorumChangedShape } from '../votequorum/messages.ts'

/**
 * The parent: a ring member that relays process group (CPG) traffic to and from satellites, which are nodes outside the ring.
 *
 * The parents form a replicated state machine. They apply the same messages (`ParentMessage`, in `satellite/messages`) in the ring's
 * total order, so all of them have the same table of satellites (`known`) and compute the same parent for each. Without quorum, a parent
 * neither claims nor serves satellites. The messages between a parent and a satellite are in `satellite/satellite`.
 *
 * Vocabulary:
 *
 * - A `SequenceNumber` is a position in the ring's total order.
 * - An *epoch* identifies a session between a parent and a satellite. It is the sequence number at which the parent's claim was
 * delivered, and acts as a fencing token: a satellite accepts only increasing epochs.
 * - A `NumberedMessage` is a message from a satellite, and an *incarnation* is one run of a satellite's daemon.
 * - The *replay buffer*, or log, holds a bounded number of recent events. It is replayed to a satellite that changes its parent.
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
 * There may be thousands of satellites. Only a new ring, a reload, a command and the timer `retryTimer` iterate over all of them.
 *
 * This file has the state, and dispatches the parents' messages. The other handlers are in these parts, in satellite/parent/:
 *
 * - `sync`: the state exchange on a new ring, and changes of quorum.
 * - `ownership`: the assignment, claiming and binding of satellites, and retries of absent ones.
 * - `sessions`: this parent's connections to its satellites.
 * - `replay-buffer`: the log, and the forwarding of group traffic.
 * - `commands`: reloads and operator commands.
 * - `legacy`: coexistence with parents that use the earlier protocol.
 */

const file = 'spec/satellite/parent.mu'
const { div, int, itemAt, max, min, mod, round, valueAt } = partialOps(file)

/**
 * A connection to a satellite that this parent has claimed. `incarnation` and `last` come from its `Welcome` (`incarnation` is 0 until
 * then). `outbox` holds its `OutboxReport` until the `Welcome` arrives. (spec/satellite/parent.mu:68)
 */
export type Session = Rec & {
  readonly bond: Place
  readonly life: number
  readonly last: Place | null
  readonly debt: Debt | null
}

export const SessionShape: RecordShape = {
  kind: 'record',
  name: 'Session',
  tag: false,
  fields: [
    { name: 'bond', shape: PlaceShape },
    { name: 'life', shape: { kind: 'int' } },
    { name: 'last', shape: { kind: 'option', of: PlaceShape } },
    { name: 'debt', shape: { kind: 'option', of: DebtShape } },
  ],
}

const Knowledge$ = maker<Knowledge>('known', 'prefers', 'drained')
const again$ = maker<Named>('kind')
const stalled$ = maker<Named>('kind')
const grace$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const Place$ = maker<Place>('ring', 'index', 'part')
const Directory$ = maker<Directory>('byNode', 'byGroup')
const HasQuorum$ = maker<Word>('kind', 'quorate')
const Tell$ = maker<Tell>('kind', 'word')
const Claimed$ = maker<Whose>('kind', 'parent', 'bond')
const Orphaned$ = maker<Orphaned>('kind', 'satellite')
const SatelliteLeft$ = maker<SatelliteLeft>('kind', 'satellite')
const Regroup$ = maker<Word>('kind')
const Nobodys$ = maker<Whose>('kind')
const Retry$ = maker<Word>('kind', 'satellites', 'thorough')
const Steers$ = maker<Word>('kind', 'request', 'steering')
const SatellitesSteered$ = maker<SatellitesSteered>('kind', 'request', 'moving', 'refusal')
const Said$ = maker<News>('kind', 'payload', 'from', 'number', 'born', 'audience')
const Entry$ = maker<Entry>('place', 'news')
const JoinList$ = maker<Payload>('kind', 'processes')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const Arrival$ = maker<Arrival>('life', 'own', 'resumes', 'debt')
const Binds$ = maker<Word>('kind', 'satellite', 'bond', 'arrival')
const Says$ = maker<Word>('kind', 'satellite', 'life', 'saying')
const Parts$ = maker<Word>('kind', 'satellite', 'bond')
const Release$ = maker<Release>('kind')
const Overtakes$ = maker<Word>('kind', 'satellite', 'bond', 'reached')
const Stance$ = maker<Stance>('quorate', 'at', 'intact', 'heard', 'keeps', 'capacity', 'parents', 'lead')
const Brings$ = maker<Word>('kind', 'ring', 'round', 'stance')
const Knows$ = maker<Word>('kind', 'ring', 'round', 'part', 'complete')
const Report$ = maker<Report>('quorate', 'at', 'heard', 'keeps', 'known')
const Standing$ = maker<Word>('kind', 'ring', 'report')
const OlderParent$ = maker<OlderParent>('kind', 'node')
const Held$ = maker<Whose>('kind', 'parent', 'bond')
const Installed$ = maker<News>('kind', 'ring', 'members', 'directory')
const Unbind$ = maker<Word>('kind', 'satellite', 'bond')
const ProcLeave$ = maker<Payload>('kind', 'group', 'pid', 'reason')
const ProcJoin$ = maker<Payload>('kind', 'group', 'pid')
const Due$ = maker<Whose>('kind', 'parent')
const SatelliteIdTaken$ = maker<SatelliteIdTaken>('kind', 'satellite')
const SatelliteLost$ = maker<SatelliteLost>('kind', 'satellite')
const Claim$ = maker<Word>('kind', 'satellites')
const Session$ = maker<Session>('bond', 'life', 'last', 'debt')
const Hello$ = maker<Hello>('kind', 'bond')
const Known$ = maker<Known>('whose', 'tried', 'life', 'told', 'own', 'gone', 'born')
const Adopted$ = maker<Adopted>('kind', 'satellite', 'parent')
const Lists$ = maker<Word>('kind', 'prefers')
const Unlists$ = maker<Word>('kind', 'satellites')
const Introduced$ = maker<News>('kind', 'satellite', 'ring', 'members', 'processes')
const Stamp$ = maker<Stamp>('born', 'number')
const Mark$ = maker<Mark>('kind', 'place')
const Relayed$ = maker<Relayed>('kind', 'place', 'payload', 'from', 'stamp')
const Down$ = maker<Down>('kind', 'place', 'payload', 'from', 'number')
const Roster$ = maker<Roster>('kind', 'place', 'ring', 'members', 'processes', 'told', 'gap')
const Unlinked$ = maker<Unlinked>('kind', 'satellite')
const Linked$ = maker<Linked>('kind', 'satellite')
const Room$ = maker<Room>('load', 'capacity')

/**
 * The first index on a new ring, until the parents have exchanged their state. A fragmented message that was begun on the previous ring
 * is completed on the new one, but delivered only by the nodes that came from that ring. Parents report only after such messages, so
 * until all have reported, their counts may differ: indices are negative, and each `SequenceNumber` names its `part`.
 */
export const unsynchronised: number = -1000000000

/** A table without satellites. */
export const nothing: Knowledge = Knowledge$({
  known: emptyMap<NodeId, Known>(),
  prefers: emptyMap<NodeId, List<NodeId>>(),
  drained: emptySet<NodeId>(),
})

export type ParentPhase = 'Waiting' | 'Acting' | 'Idle'

export interface ParentConfig {
  /** The satellites, each with its preferred parents, the most preferred first. */
  readonly satellites: SortedMap<NodeId, List<NodeId>>
  /**
   * The parents and their capacities. Reports of other members are not waited for. If empty, every member is a parent without limit.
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
}

export interface ParentState {
  readonly phase: ParentPhase
  /** The current ring. */
  readonly ring: Ring
  /** Its members. They never include satellites. */
  readonly members: SortedSet<NodeId>
  /** The index of the current `SequenceNumber`. It counts the parents' messages and the events for the log. */
  readonly index: number
  /**
   * The `part` of the current `SequenceNumber`: the lowest id in `transitionalSet`, from a transitional configuration until the next
   * state exchange ends.
   */
  readonly part: NodeId | null
  /** While `part` is set, the nodes that have delivered the same messages as this one. */
  readonly alike: SortedSet<NodeId>
  /** True between a transitional configuration and the next ring. */
  readonly ending: boolean
  /** The message now being delivered is not delivered by all members. */
  readonly straggling: boolean
  /**
   * An offset added to the ring's sequence number in each `SequenceNumber`. Ring ids restart if the members lose their stored state,
   * but satellites accept only increasing epochs (see `raiseRingOffset`).
   */
  readonly lead: number
  /** The local votequorum's verdict. Decisions use `quorum()` instead. */
  readonly quorate: boolean
  /** Identifies the current state exchange on this ring: 0 for the first, otherwise the index at which it began. */
  readonly round: number
  /** The value of `config.parents` in this parent's report, or `None` if it has not reported in this round. */
  readonly offered: SortedMap<NodeId, number> | null
  /** The parents' reports in this round. */
  readonly reports: SortedMap<NodeId, Stance>
  /** Members that use the earlier protocol between parents. */
  readonly older: SortedSet<NodeId>
  /** The latest sequence number at which this parent had the complete state of a quorate ring. */
  readonly at: Place
  /** The table is still as it was at `at`. The loss of quorum makes this false. */
  readonly intact: boolean
  /**
   * The sequence number of the latest log entry before this round, or `missedAt` if that is later. It is reported as `lastEventAt`.
   */
  readonly came: Place
  /**
   * The latest point at which satellites may have missed an event since this parent was last `Acting`. Other parents learn of it
   * through `lastEventAt`.
   */
  readonly lapsed: Place | null
  /** Replicated: the owner and state of each satellite. */
  readonly known: SortedMap<NodeId, Known>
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
  /** Those of them that sent `OutboxReport`, and so understand `Relayed`. */
  readonly stamping: SortedSet<NodeId>
  /**
   * Satellites that are moving to another parent. Their connections stay open until that parent's claim has ended, so that a move
   * does not leave them without a parent.
   */
  readonly parting: SortedSet<NodeId>
  /** The log of recent events, oldest first. */
  readonly news: List<Entry>
  /** The payload bytes in the log. */
  readonly weight: number
  /** The number of entries logged since the last `Watermark`. */
  readonly unmarked: number
  /** Their payload bytes. */
  readonly unmarkedWeight: number
  /** The latest sequence number that the log no longer covers. */
  readonly dropped: Place
  /** The process group membership of all members and satellites. */
  readonly directory: Directory
  /** The processes that members list during the synchronisation of the CPG service. */
  readonly listed: SortedMap<NodeId, SortedSet<GroupPid>>
  /** For each satellite, the latest of its messages that was delivered on this node, to suppress duplicates. */
  readonly delivered: SortedMap<NodeId, Stamp>
  /** The ids of local operator commands that await their delivery. */
  readonly requests: SortedSet<number>
  /**
   * The parents whose reports are needed. The first report determines the set, so that it is the same on all parents.
   */
  readonly awaited: SortedSet<NodeId>
  /** The parent whose table is being transferred. */
  readonly source: NodeId | null
  /** The parts of that table that have arrived. */
  readonly incoming: Knowledge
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
  /** The number of passes over all absent satellites, modulo 4. */
  readonly sweep: number
  /** The number of absent satellites that have returned since the last retry. */
  readonly found: number
  readonly armed: SortedSet<Named>
}

type ParentGiven = Given<ParentConfig>
type ParentReading = Reading<ParentConfig, ParentState>
type ParentWork = Work<ParentConfig, ParentState>

/** The period at which unreachable satellites are retried. */
const again: Named = again$({ kind: 'again' })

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
    round: 0,
    offered: null,
    reports: emptyMap<NodeId, Stance>(),
    older: emptySet<NodeId>(),
    at: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    intact: false,
    came: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    lapsed: null,
    known: mapValues(config.satellites, () => unknown_()),
    prefers: config.satellites,
    drained: emptySet<NodeId>(),
    configured: config.satellites,
    unlisted: emptySet<NodeId>(),
    sessions: emptyMap<NodeId, Session>(),
    open: emptySet<NodeId>(),
    stamping: emptySet<NodeId>(),
    parting: emptySet<NodeId>(),
    news: List.of<Entry>(),
    weight: 0,
    unmarked: 0,
    unmarkedWeight: 0,
    dropped: Place$({ ring: Ring$({ rep: self, seq: 0 }), index: 0, part: null }),
    directory: Directory$({
      byNode: emptyMap<NodeId, SortedSet<GroupPid>>(),
      byGroup: emptyMap<string, SortedSet<NodeId>>(),
    }),
    listed: emptyMap<NodeId, SortedSet<GroupPid>>(),
    delivered: emptyMap<NodeId, Stamp>(),
    requests: emptySet<number>(),
    awaited: emptySet<NodeId>(),
    source: null,
    incoming: nothing,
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
    round: state.round,
    offered: state.offered,
    reports: state.reports,
    older: state.older,
    at: state.at,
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
    stamping: state.stamping,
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
function settleOfParent(state: Open<ParentState>, first: ParentState): boolean {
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
    .with('Transitional', () => (x, { body }) => onTransitional(x, body as Transitional))
    .with('Straggling', () => (x, { body }) => onStraggling(x, body as Straggling))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('Told', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Waiting', () => (x, { body }) => onToldInWaiting(x, body as Told))
      .with('Idle', () => (x, { body }) => onToldInIdle(x, body as Told))
      .with('Acting', () => (x, { body }) => onToldInActing(x, body as Told))
      .exhaustive())
    .with('grace', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Idle', () => x => onGrace(x))
      .with('Waiting', 'Acting', () => ignoring('a state exchange has begun since'))
      .exhaustive())
    .with('stalled', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Acting', () => x => onStalled(x))
      .with('Waiting', 'Idle', () => ignoring('satellites are adopted only while acting'))
      .exhaustive())
    .with('again', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Acting', () => x => onAgain(x))
      .with('Waiting', 'Idle', () => ignoring('satellites are adopted only while acting'))
      .exhaustive())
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
    .with('Deliver', () => match<ParentPhase, Reaction<ParentWork>>(phase)
      .with('Waiting', () => (x, { body }) => onDeliverInWaiting(x, body as Deliver))
      .with('Acting', () => (x, { body }) => onDeliverInActing(x, body as Deliver))
      .with('Idle', () => (x, { body }) => onDeliverInIdle(x, body as Deliver))
      .exhaustive())
    .with('Turn', () => (x, { body }) => onTurn(x, body as Turn))
    .with('Activate', () => (x, { body }) => onActivate(x, body as Activate))
    .with('Owes', () => (x, { body, from }) => onOwes(x, body as Owes, from))
    .with('Welcome', () => (x, { body, from }) => onWelcome(x, body as Welcome, from))
    .with('Up', () => (x, { body, from }) => onUp(x, body as Up, from))
    .with('Leaving', () => (x, { from }) => onLeaving(x, from))
    .with('Taken', () => (x, { body, from }) => onTaken(x, body as Taken, from))
    .with('Lost', () => (x, { body }) => onLost(x, body as Lost))
    .with('Ahead', () => (x, { body, from }) => onAhead(x, body as Ahead, from))
    .otherwise(() => ignoring('not handled here'))
}

/**
 * A transitional configuration begins. From here on, partitions may deliver different messages.
 * (spec/satellite/parent.mu:236)
 */
function onTransitional(x: ParentWork, { members: survivors }: Transitional): void {
  const { state } = x
  state.alike = x.wrote(167, size(state.alike) === 0 ? survivors : intersect(state.alike, survivors))
  state.part = x.wrote(168, first(state.alike))
  state.ending = x.wrote(169, true)
}

/** spec/satellite/parent.mu:241 */
function onStraggling(x: ParentWork, { now }: Straggling): void {
  const { state } = x
  state.straggling = x.wrote(170, now)
}

/** A new ring is installed, and the state exchange begins. (spec/satellite/parent.mu:243) */
function onRegular(x: ParentWork, { ring: installed, members: all }: Regular): void {
  const { state } = x
  state.ring = x.wrote(171, installed)
  state.members = x.wrote(172, all)
  state.index = x.wrote(173, unsynchronised)
  state.ending = x.wrote(174, false)
  state.listed = x.wrote(175, emptyMap<NodeId, SortedSet<GroupPid>>())
  state.older = x.wrote(176, emptySet<NodeId>())
  regroup(x)
}

/**
 * The report follows the synchronisation of services, so that votequorum has decided for this ring.
 * (spec/satellite/parent.mu:270)
 */
function onSyncDone(x: ParentWork, { ring: done2 }: SyncDone): void {
  const { state } = x
  if (!x.asked(177, same(done2, state.ring))) return x.refuse(177) // the message belongs to an earlier ring
  state.round = x.wrote(178, 0)
  report(x)
}

/** spec/satellite/parent.mu:291 */
function onQuorumChanged(x: ParentWork, { quorate: now }: QuorumChanged): void {
  const { state } = x
  if (!x.asked(179, now !== state.quorate)) return x.refuse(179) // the quorum state is unchanged
  state.quorate = x.wrote(180, now)
  if (x.asked(181, state.offered !== null)) {
    x.emit(Tell$({ kind: 'Tell', word: HasQuorum$({ kind: 'HasQuorum', quorate: now }) }))
  }
}

/** Collects the reports and the table of the state exchange. (spec/satellite/parent.mu:298) */
function onToldInWaiting(x: ParentWork, { word: content, from: from2 }: Told): void {
  const { state } = x
  if (!x.asked(182, !uneven(x))) return x.refuse(182) // the message belongs to an earlier ring
  state.index = x.wrote(183, int(state.index + 1, '300:14'))
  if (content.kind === 'Brings') {
    const { ring: theirs, round: since, stance: summary } = content
    // the report belongs to an earlier round, or is not needed
    if (!x.asked(184, same(theirs, state.ring) && since === state.round && state.source === null)) return x.refuse(184)
    if (x.asked(185, size(state.reports) === 0)) {
      state.awaited = x.wrote(
        186,
        size(summary.parents) === 0 ? state.members : intersect(state.members, summary.parents),
      )
    }
    state.reports = x.wrote(187, put(state.reports, from2, summary))
    compareOfParent(x)
  } else if (content.kind === 'Knows') {
    const { ring: theirs2, round: since2, part: some, complete } = content
    // the message belongs to an earlier round
    if (!x.asked(
      188,
      same(theirs2, state.ring) && since2 === state.round && state.source === from2,
    )) return x.refuse(188)
    state.incoming = x.wrote(
      189,
      alter(some, {
        known: merge(state.incoming.known, some.known),
        prefers: merge(state.incoming.prefers, some.prefers),
      }),
    )
    if (x.asked(190, complete)) {
      settle(x, valueAt(state.reports, from2, '314:30'), state.incoming)
    }
  } else if (content.kind === 'Standing') {
    const { ring: theirs3, report: report2 } = content
    hearOlder(x, theirs3, report2, from2)
    if (x.asked(191, state.source === null)) {
      compareOfParent(x)
    }
  } else if (content.kind === 'HasQuorum') {
    const { quorate: now } = content
    hearQuorum(x, from2, now)
  } else {
    x.ignore('the message belongs to an earlier round, whose result is in the reports')
  }
}

/**
 * Quorum has not returned in time, so the processes of all satellites leave the local groups.
 * (spec/satellite/parent.mu:459)
 */
function onGrace(x: ParentWork): void {
  const { state } = x
  for (const s of keysOf(state.known).items) {
    show(x, s, emptySet<GroupPid>())
  }
  state.known = x.wrote(
    192,
    mapValues(state.known, k => alter(k, { tried: emptySet<NodeId>(), own: emptySet<GroupPid>(), gone: true })),
  )
  lapse(x)
}

/**
 * Without quorum, only the messages that can restart the state exchange are applied.
 * (spec/satellite/parent.mu:467)
 */
function onToldInIdle(x: ParentWork, { word: content, from: from2 }: Told): void {
  const { state } = x
  if (!x.asked(193, !uneven(x))) return x.refuse(193) // the message belongs to an earlier ring
  state.index = x.wrote(194, int(state.index + 1, '469:14'))
  if (content.kind === 'HasQuorum') {
    const { quorate: now } = content
    hearQuorum(x, from2, now)
    if (x.asked(195, quorum(x))) {
      startOver(x)
    }
  } else if (content.kind === 'Regroup') {
    startOver(x)
  } else if (content.kind === 'Standing') {
    const { ring: theirs, report: report2 } = content
    hearOlder(x, theirs, report2, from2)
  } else {
    x.ignore('without quorum nothing is decided')
  }
}

/**
 * The replicated state machine: every parent applies each message at the same sequence number.
 * (spec/satellite/parent.mu:499)
 */
function onToldInActing(x: ParentWork, { word: content, from: from2 }: Told): void {
  const { self, state } = x
  if (!x.asked(196, !uneven(x))) return x.refuse(196) // the message belongs to an earlier ring
  state.index = x.wrote(197, int(state.index + 1, '501:14'))
  state.at = x.wrote(198, here(x))
  matched: {
    if (content.kind === 'Says') {
      const { satellite: s, life: incarnation, saying: numbered } = content
      hearSaying(x, s, incarnation, numbered)
      break matched
    }
    if (content.kind === 'Claim') {
      const { satellites } = content
      for (const s2 of satellites.items) {
        claimed(x, s2, from2)
      }
      break matched
    }
    if (content.kind === 'Binds') {
      const { satellite: s3, bond: epoch, arrival: handshake } = content
      if (x.asked(199, same(whose(x, s3), Claimed$({ kind: 'Claimed', parent: from2, bond: epoch })))) {
        bound(x, s3, from2, epoch, handshake)
        break matched
      }
    }
    if (content.kind === 'Unbind') {
      const { satellite: s4, bond: epoch2 } = content
      if (x.asked(200, hasOfParent(x, from2, s4, epoch2))) {
        if (x.asked(201, whose(x, s4).kind === 'Held')) {
          x.emit(Orphaned$({ kind: 'Orphaned', satellite: s4 }))
        }
        state.known = x.wrote(
          202,
          put(
            state.known,
            s4,
            alter(valueAt(state.known, s4, '514:9'), {
              tried: union(valueAt(state.known, s4, '514:27').tried, setOf<NodeId>([from2])),
            }),
          ),
        )
        settled(x, s4)
        place(x, s4)
        break matched
      }
    }
    if (content.kind === 'Parts') {
      const { satellite: s5, bond: epoch3 } = content
      if (x.asked(203, hasOfParent(x, from2, s5, epoch3))) {
        free(x, s5)
        state.known = x.wrote(
          204,
          put(state.known, s5, alter(valueAt(state.known, s5, '520:21'), { tried: state.members, gone: true })),
        )
        x.emit(SatelliteLeft$({ kind: 'SatelliteLeft', satellite: s5 }))
        retryLater(x)
        break matched
      }
    }
    if (content.kind === 'Overtakes') {
      const { satellite: s6, bond: epoch4, reached } = content
      if (x.asked(205, hasOfParent(x, from2, s6, epoch4) && state.part === null)) {
        overtake(x, s6, reached)
        break matched
      }
    }
    if (content.kind === 'Retry') {
      const { satellites: satellites2, thorough } = content
      for (const s7 of satellites2.items) {
        retry(x, s7, thorough)
      }
      break matched
    }
    if (content.kind === 'Lists') {
      const { prefers: theirs } = content
      for (const [s8, parents] of pairs(theirs)) {
        enlist(x, s8, parents)
      }
      if (x.asked(206, from2 === self)) {
        revoke(x, setOf<NodeId>(theirs.keys.filter(s9 => get(state.configured, s9) === null)))
      }
      break matched
    }
    if (content.kind === 'Unlists') {
      const { satellites: satellites3 } = content
      for (const s10 of satellites3.items) {
        unlist(x, s10)
      }
      if (x.asked(207, from2 === self)) {
        revoke(x, only(satellites3, s11 => get(state.configured, s11) !== null))
      }
      break matched
    }
    if (content.kind === 'Steers') {
      const { request, steering: command } = content
      steer(x, request, command, from2)
      break matched
    }
    if (content.kind === 'HasQuorum') {
      const { quorate: now } = content
      hearQuorum(x, from2, now)
      if (x.asked(208, !quorum(x))) {
        end(x)
      }
      break matched
    }
    if (content.kind === 'Regroup') {
      startOver(x)
      break matched
    }
    if (content.kind === 'Standing') {
      const { ring: theirs2, report: report2 } = content
      hearOlder(x, theirs2, report2, from2)
      break matched
    }
    {
      x.ignore('the message belongs to an earlier round or an earlier session')
      break matched
    }
  }
  if (x.asked(209, state.intact && !same(content, Regroup$({ kind: 'Regroup' })))) {
    claim(x)
  }
}

/** spec/satellite/parent.mu:590 */
function onStalled(x: ParentWork): void {
  const { state } = x
  state.pending = x.wrote(210, emptySet<NodeId>())
  claim(x)
}

/**
 * Retries the next batch of absent satellites, round robin. The batch grows with the number that returned. In a `thorough` retry
 * every parent tries each satellite. If many are absent, only every fourth pass can be thorough; otherwise one parent tries each.
 * (spec/satellite/parent.mu:706)
 */
function onAgain(x: ParentWork): void {
  const { config, state } = x
  const absent = new List<NodeId>(
    pairs(state.known).filter(([s, k]) => same(k.whose, Nobodys$({ kind: 'Nobodys' })) && !has(state.members, s)).map(
      ([s, k]) => s
    ),
  )
  const thorough = size(absent) <= config.retries || state.sweep === 3 && state.found === 0
  const most = Math.min(
    2000,
    int(
      int(4 * state.found, '709:27') + int(config.retries * (thorough ? 1 : size(state.capacity)), '709:39'),
      '709:27',
    ),
  )
  state.found = x.wrote(211, 0)
  if (!x.asked(212, size(absent) > 0)) return x.refuse(212) // no satellite is absent
  x.arm(again, 5000)
  // no parent has free capacity
  if (!x.asked(213, size(withRoom(room(x), union(takers(x), reserves(x)))) !== 0)) return x.refuse(213)
  const ahead = new List<NodeId>(
    absent.items.filter(s2 => size(absent) <= most || state.cursor === null || s2 > (state.cursor ?? s2)),
  )
  state.cursor = x.wrote(214, size(ahead) > most ? itemAt(ahead, int(most - 1, '715:53'), '715:47') : null)
  if (x.asked(215, size(absent) > config.retries && state.cursor === null)) {
    state.sweep = x.wrote(216, mod(int(state.sweep + 1, '716:69'), 4, '716:68'))
  }
  x.emit(Tell$({ kind: 'Tell', word: Retry$({ kind: 'Retry', satellites: toSet(take(ahead, most)), thorough }) }))
}

/** spec/satellite/parent.mu:730 */
function onSatellitesReloadedInActing(x: ParentWork, { satellites }: SatellitesReloaded): void {
  reread(x, satellites)
  announce(x)
}

/** spec/satellite/parent.mu:734 */
function onSatellitesReloadedInWaiting(x: ParentWork, { satellites }: SatellitesReloaded): void {
  reread(x, satellites)
}

/** spec/satellite/parent.mu:735 */
function onSatellitesReloadedInIdle(x: ParentWork, { satellites }: SatellitesReloaded): void {
  const { config, state } = x
  reread(x, satellites)
  if (x.asked(217, !same(state.offered, config.parents))) {
    x.emit(Tell$({ kind: 'Tell', word: Regroup$({ kind: 'Regroup' }) }))
  }
}

/** spec/satellite/parent.mu:781 */
function onSteerSatellitesInActing(x: ParentWork, { request, steering: command }: SteerSatellites): void {
  const { state } = x
  state.requests = x.wrote(218, union(state.requests, setOf<number>([request])))
  x.emit(Tell$({ kind: 'Tell', word: Steers$({ kind: 'Steers', request, steering: command }) }))
}

/** spec/satellite/parent.mu:785 */
function onSteerSatellitesInWaiting(x: ParentWork, { request }: SteerSatellites): void {
  x.emit(SatellitesSteered$({
    kind: 'SatellitesSteered',
    request,
    moving: emptySet<NodeId>(),
    refusal: 'the ring is changing: try again',
  }))
}

/** spec/satellite/parent.mu:788 */
function onSteerSatellitesInIdle(x: ParentWork, { request }: SteerSatellites): void {
  x.emit(SatellitesSteered$({
    kind: 'SatellitesSteered',
    request,
    moving: emptySet<NodeId>(),
    refusal: 'this partition has no quorum',
  }))
}

/** During the state exchange, group traffic is logged but not forwarded. (spec/satellite/parent.mu:871) */
function onDeliverInWaiting(x: ParentWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  // a satellite's message is logged when it is applied
  if (!x.asked(219, has(state.members, from2))) return x.refuse(219)
  hearNode(x, payload, from2)
  if (!x.asked(220, carried(payload))) return x.refuse(220) // the payload is not relayed to satellites
  if (x.asked(221, uneven(x))) {
    skip(x, payload, from2)
    return
  }
  state.index = x.wrote(222, int(state.index + 1, '880:14'))
  if (!x.asked(223, isHeard(x, payload, from2))) return x.refuse(223) // no satellite is a recipient
  record(
    x,
    Entry$({
      place: here(x),
      news: Said$({ kind: 'Said', payload, from: from2, number: 0, born: null, audience: audience(x, payload, from2) }),
    }),
  )
}

/** spec/satellite/parent.mu:884 */
function onDeliverInActing(x: ParentWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  // a satellite's message is logged when it is applied
  if (!x.asked(224, has(state.members, from2))) return x.refuse(224)
  hearNode(x, payload, from2)
  if (!x.asked(225, carried(payload))) return x.refuse(225) // the payload is not relayed to satellites
  const recipients = audience(x, payload, from2)
  if (!x.asked(226, !subset(recipients, state.members))) return x.refuse(226) // no satellite is a recipient
  if (x.asked(227, uneven(x))) {
    skip(x, payload, from2)
  } else {
    keep(x, Said$({ kind: 'Said', payload, from: from2, number: 0, born: null, audience: recipients }), state.open)
  }
}

/** Without quorum, group traffic is neither logged nor forwarded. (spec/satellite/parent.mu:897) */
function onDeliverInIdle(x: ParentWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  // a satellite's message is logged when it is applied
  if (!x.asked(228, has(state.members, from2))) return x.refuse(228)
  hearNode(x, payload, from2)
  if (!x.asked(229, carried(payload))) return x.refuse(229) // the payload is not relayed to satellites
  if (x.asked(230, !uneven(x))) {
    state.index = x.wrote(231, int(state.index + 1, '901:32'))
  }
  if (!x.asked(232, isHeard(x, payload, from2))) return x.refuse(232) // no satellite is a recipient
  lapse(x)
}

/**
 * Service 2 is CPG. Its synchronisation removes every process that no node lists, so each parent lists the satellites' processes
 * locally. (spec/satellite/parent.mu:933)
 */
function onTurn(x: ParentWork, { service }: Turn): void {
  const { state } = x
  if (!x.asked(233, service === 2)) return x.refuse(233) // another service is synchronising
  for (const [s, k] of pairs(state.known)) {
    if (x.asked(234, size(k.own) !== 0)) {
      x.emit(Deliver$({ kind: 'Deliver', payload: JoinList$({ kind: 'JoinList', processes: k.own }), from: s }))
    }
  }
}

/**
 * At the end of that synchronisation, the members' lists replace their entries in the directory.
 * (spec/satellite/parent.mu:940)
 */
function onActivate(x: ParentWork, { service }: Activate): void {
  const { state } = x
  if (!x.asked(235, service === 2)) return x.refuse(235) // another service has synchronised
  const ringNodes = union(without(keysOf(state.directory.byNode), keysOf(state.known)), keysOf(state.listed))
  for (const n of ringNodes.items) {
    state.directory = x.wrote(236, withOwn(state.directory, n, get(state.listed, n) ?? emptySet<GroupPid>()))
  }
}

/** spec/satellite/parent.mu:1035 */
function onOwes(x: ParentWork, { debt: outbox }: Owes, peer: NodeId): void {
  const { state } = x
  // no handshake with the satellite is in progress
  if (!x.asked(237, get(state.sessions, peer) !== null && !has(state.open, peer))) return x.refuse(237)
  state.sessions = x.wrote(
    238,
    put(state.sessions, peer, alter(valueAt(state.sessions, peer, '1037:5'), { debt: outbox })),
  )
  state.stamping = x.wrote(239, union(state.stamping, setOf<NodeId>([peer])))
}

/**
 * The satellite has accepted the claim. The session opens when the `Bind` is delivered.
 * (spec/satellite/parent.mu:1041)
 */
function onWelcome(
  x: ParentWork,
  { bond: epoch, life: incarnation, last: last2, own: processes }: Welcome,
  peer: NodeId,
): void {
  const { state } = x
  // the message belongs to an earlier session
  if (!x.asked(240, get(state.sessions, peer) !== null)) return x.refuse(240)
  const session = get(state.sessions, peer)
  if (session !== null) {
    if (!x.asked(241, same(session.bond, epoch))) return x.refuse(241) // the message belongs to an earlier session
    state.sessions = x.wrote(
      242,
      put(state.sessions, peer, alter(session, { life: incarnation, last: last2, debt: null })),
    )
    const handshake = Arrival$({ life: incarnation, own: processes, resumes: last2 !== null, debt: session.debt })
    x.emit(Tell$({ kind: 'Tell', word: Binds$({ kind: 'Binds', satellite: peer, bond: epoch, arrival: handshake }) }))
  } else {}
}

/** spec/satellite/parent.mu:1047 */
function onUp(x: ParentWork, { saying: numbered }: Up, peer: NodeId): void {
  const { state } = x
  if (!x.asked(243, carried(numbered.payload))) return x.refuse(243) // satellites may not send this payload
  // the satellite has no session, or has not reported its incarnation
  if (!x.asked(244, get(state.sessions, peer) !== null)) return x.refuse(244)
  const session = get(state.sessions, peer)
  if (session !== null) {
    // the satellite has no session, or has not reported its incarnation
    if (!x.asked(245, session.life > 0)) return x.refuse(245)
    x.emit(Tell$({
      kind: 'Tell',
      word: Says$({ kind: 'Says', satellite: peer, life: session.life, saying: numbered }),
    }))
  } else {}
}

/** spec/satellite/parent.mu:1053 */
function onLeaving(x: ParentWork, peer: NodeId): void {
  const { state } = x
  const session = get(state.sessions, peer)
  if (session !== null) {
    x.emit(Tell$({ kind: 'Tell', word: Parts$({ kind: 'Parts', satellite: peer, bond: session.bond }) }))
  } else {
    release(x, peer)
  }
}

/** spec/satellite/parent.mu:1059 */
function onTaken(x: ParentWork, { bond: epoch }: Taken, peer: NodeId): void {
  const { state } = x
  // the message belongs to an earlier session
  if (!x.asked(
    246,
    get(state.sessions, peer) === null || same(valueAt(state.sessions, peer, '1060:41').bond, epoch),
  )) return x.refuse(246)
  x.send(Release$({ kind: 'Release' }), peer)
  lose(x, peer)
}

/** spec/satellite/parent.mu:1064 */
function onLost(x: ParentWork, { peer }: Lost): void {
  lose(x, peer)
}

/** spec/satellite/parent.mu:1065 */
function onAhead(x: ParentWork, { bond: epoch, reached }: Ahead, peer: NodeId): void {
  const { state } = x
  // the message belongs to an earlier session
  if (!x.asked(
    247,
    get(state.sessions, peer) !== null && same(valueAt(state.sessions, peer, '1066:45').bond, epoch),
  )) return x.refuse(247)
  x.emit(Tell$({ kind: 'Tell', word: Overtakes$({ kind: 'Overtakes', satellite: peer, bond: epoch, reached }) }))
}

/** Begins a new round of the state exchange. (spec/satellite/parent.mu:254) */
function regroup(x: ParentWork): void {
  const { state } = x
  x.become(0, 'Waiting')
  state.came = x.wrote(1, earlier(latest(x), state.lapsed ?? latest(x)) ? state.lapsed ?? state.at : latest(x))
  state.round = x.wrote(2, state.index)
  state.offered = x.wrote(3, null)
  state.reports = x.wrote(4, emptyMap<NodeId, Stance>())
  state.awaited = x.wrote(5, emptySet<NodeId>())
  state.source = x.wrote(6, null)
  state.incoming = x.wrote(7, nothing)
  x.cancel(again)
  x.cancel(stalled)
  x.cancel(grace)
  abandonRequests(x)
}

/**
 * Multicasts the summary of this parent's state. For its own id in `openSessions`, see `supportsLastResort`.
 * (spec/satellite/parent.mu:276)
 */
function report(x: ParentWork): void {
  const { config, self, state } = x
  state.offered = x.wrote(8, config.parents)
  const most = get(config.parents, self) ?? (size(config.parents) === 0 ? unlimited : 0)
  const summary = Stance$({
    quorate: state.quorate,
    at: state.at,
    intact: state.intact,
    heard: state.came,
    keeps: union(state.open, setOf<NodeId>([self])),
    capacity: most,
    parents: keysOf(config.parents),
    lead: state.lead,
  })
  x.emit(Tell$({
    kind: 'Tell',
    word: Brings$({ kind: 'Brings', ring: state.ring, round: state.round, stance: summary }),
  }))
}

/**
 * Once all reports have arrived, ends the exchange if they show equal state. Otherwise the parent with the latest state sends its
 * table. (spec/satellite/parent.mu:327)
 */
function compareOfParent(x: ParentWork): void {
  const { self, state } = x
  // some reports are still missing
  if (!x.asked(
    9,
    size(state.reports) !== 0 && subset(without(state.awaited, state.older), keysOf(state.reports)),
  )) return
  const best = furthestOf(state.reports)
  if (x.asked(
    10,
    subset(without(state.members, state.older), keysOf(state.reports)) &&
      state.reports.values.every(one => one.intact && same(one.at, valueAt(state.reports, best, '330:100').at)),
  )) {
    settle(
      x,
      valueAt(state.reports, best, '331:14'),
      Knowledge$({ known: state.known, prefers: state.prefers, drained: state.drained }),
    )
  } else {
    state.source = x.wrote(11, best)
    if (!x.asked(12, best === self)) return // another parent has the latest state
    const parts = inParts(keysOf(state.known))
    for (const i of indices(parts).items) {
      const some = Knowledge$({
        known: keepKeys(state.known, itemAt(parts, i, '337:45')),
        prefers: keepKeys(state.prefers, itemAt(parts, i, '337:74')),
        drained: state.drained,
      })
      x.emit(Tell$({
        kind: 'Tell',
        word: Knows$({
          kind: 'Knows',
          ring: state.ring,
          round: state.round,
          part: some,
          complete: int(i + 1, '338:67') === size(parts),
        }),
      }))
    }
  }
}

/**
 * Ends the state exchange: adopts the table `all` of the parent that reported `best`, and enters `Acting` or `Idle`.
 * (spec/satellite/parent.mu:344)
 */
function settle(x: ParentWork, best: Stance, all: Knowledge): void {
  const { state } = x
  if (x.asked(13, state.index < 0)) {
    state.index = x.wrote(14, 0)
  }
  if (x.asked(15, !state.ending)) {
    state.alike = x.wrote(16, emptySet<NodeId>())
    state.part = x.wrote(17, null)
  }
  if (x.asked(18, quorum(x))) {
    state.lead = x.wrote(
      19,
      max(
        union(setOf<number>(state.reports.values.map(summary => summary.lead)), setOf<number>([state.lead])),
        '350:27',
      ),
    )
  }
  if (x.asked(20, !same(best.at, state.at) || !same(best.heard, state.came))) {
    forget(x)
    state.dropped = x.wrote(21, here(x))
  }
  for (const s of union(keysOf(state.known), keysOf(all.known)).items) {
    const ours = get(state.known, s) ?? unknown_()
    const theirs = get(all.known, s) ?? unknown_()
    if (x.asked(22, theirs.told > ours.told || !same(theirs.born, ours.born))) {
      show(x, s, emptySet<GroupPid>())
    }
    show(x, s, theirs.own)
  }
  state.known = x.wrote(
    23,
    mapValues(
      all.known,
      (k, s2) => alter(k, { whose: kept(x, s2, k.whose), tried: k.gone ? k.tried : emptySet<NodeId>() }),
    ),
  )
  state.prefers = x.wrote(24, all.prefers)
  state.drained = x.wrote(25, intersect(all.drained, state.members))
  if (x.asked(26, quorum(x))) {
    begin(x, all.known)
  } else {
    end(x)
  }
}

/** Records a change of quorum in the sender's report. (spec/satellite/parent.mu:379) */
function hearQuorum(x: ParentWork, from2: NodeId, now: boolean): void {
  const { state } = x
  if (!x.asked(27, has(keysOf(state.reports), from2))) return // the message belongs to an earlier round
  state.reports = x.wrote(
    28,
    put(state.reports, from2, alter(valueAt(state.reports, from2, '381:5'), { quorate: now })),
  )
}

/**
 * Handles the report of a parent that uses the earlier protocol. The answer is a report in that protocol which denies quorum, so
 * that the old parent releases its satellites and claims none. (spec/satellite/parent.mu:386)
 */
function hearOlder(x: ParentWork, theirs: Ring, report2: Report, from2: NodeId): void {
  const { state } = x
  // the report belongs to an earlier ring, or is another parent's answer
  if (!x.asked(29, same(theirs, state.ring) && report2.at.index >= 0)) return
  if (x.asked(30, size(state.older) === 0)) {
    const never2 = alter(report2.at, { ring: alter(report2.at.ring, { seq: -1 }), index: -1 })
    x.emit(Tell$({
      kind: 'Tell',
      word: Standing$({
        kind: 'Standing',
        ring: state.ring,
        report: Report$({
          quorate: false,
          at: never2,
          heard: never2,
          keeps: emptySet<NodeId>(),
          known: emptyMap<NodeId, Reported>(),
        }),
      }),
    }))
  }
  state.older = x.wrote(31, union(state.older, setOf<NodeId>([from2])))
  x.emit(OlderParent$({ kind: 'OlderParent', node: from2 }))
}

/**
 * Enters `Acting`: brings the remaining sessions up to date, and assigns the satellites that have no parent. `before` is the table
 * with the claims that the state exchange interrupted. (spec/satellite/parent.mu:399)
 */
function begin(x: ParentWork, before2: SortedMap<NodeId, Known>): void {
  const { self, state } = x
  x.become(32, 'Acting')
  const since = drop(state.news, countUpTo(state.news, state.at))
  const whole = !earlier(state.at, state.dropped)
  state.intact = x.wrote(33, true)
  state.lapsed = x.wrote(34, null)
  state.capacity = x.wrote(
    35,
    mapOf<NodeId, number>(
      pairs(state.reports).filter(([p, summary]) => summary.capacity > 0).map(
        ([p, summary]) => [p, summary.capacity] as const
      ),
    ),
  )
  state.load = x.wrote(36, mapValues(state.reports, () => 0))
  for (const [s, session] of pairs(state.sessions)) {
    if (x.asked(37, !same(whose(x, s), Held$({ kind: 'Held', parent: self, bond: session.bond })))) {
      release(x, s)
    }
  }
  for (const s2 of state.parting.items) {
    release(x, s2)
  }
  if (x.asked(38, whole)) {
    for (const entry of since.items) {
      hand(x, entry, state.open)
    }
  }
  keep(
    x,
    Installed$({ kind: 'Installed', ring: state.ring, members: state.members, directory: state.directory }),
    whole ? state.open : emptySet<NodeId>(),
  )
  if (x.asked(39, !whole)) {
    for (const s3 of state.open.items) {
      snapshot(x, s3, true)
    }
  }
  for (const [s4, k] of pairs(state.known)) {
    const it = k.whose
    if (it.kind === 'Held') {
      const { parent, bond: epoch } = it
      state.load = x.wrote(40, put(state.load, parent, int(valueAt(state.load, parent, '421:25') + 1, '421:25')))
      if (x.asked(41, parent === self && !has(state.open, s4))) {
        x.emit(Tell$({ kind: 'Tell', word: Unbind$({ kind: 'Unbind', satellite: s4, bond: epoch }) }))
      }
    } else {}
  }
  for (const [s5, k2] of pairs(before2)) {
    const it2 = k2.whose
    matched: {
      if (it2.kind === 'Claimed') {
        const { parent: parent2 } = it2
        if (x.asked(42, size(valueAt(state.known, s5, '428:44').tried) === 0 && !has(state.members, s5))) {
          placeBy(x, s5, concat(valueAt(state.prefers, s5, '429:20'), List.of<NodeId>(parent2)))
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  for (const [s6, k3] of pairs(state.known)) {
    if (x.asked(43, same(k3.whose, Nobodys$({ kind: 'Nobodys' })))) {
      if (x.asked(44, size(k3.tried) === 0)) {
        place(x, s6)
      } else {
        retryLater(x)
      }
    }
  }
  if (x.asked(45, size(reserves(x)) !== 0)) {
    for (const [s7, k4] of pairs(state.known)) {
      if (x.asked(46, k4.whose.kind === 'Held' && has(state.drained, parentOf(k4.whose) ?? self))) {
        moveOn(x, s7)
      }
    }
  }
  claim(x)
  announce(x)
}

/**
 * Enters `Idle`, and releases all satellites so that a quorate partition can claim them. Quorum may return soon, so their processes
 * leave the local groups only when `grace` expires. (spec/satellite/parent.mu:450)
 */
function end(x: ParentWork): void {
  const { state } = x
  x.become(47, 'Idle')
  state.intact = x.wrote(48, false)
  for (const s of union(keysOf(state.sessions), state.parting).items) {
    release(x, s)
  }
  state.known = x.wrote(49, mapValues(state.known, k => alter(k, { whose: Nobodys$({ kind: 'Nobodys' }) })))
  abandonRequests(x)
  x.arm(grace, 10000)
}

/** Repeats the state exchange on the same ring. (spec/satellite/parent.mu:482) */
function startOver(x: ParentWork): void {
  regroup(x)
  report(x)
}

/**
 * Delivers the joins and leaves that bring the local CPG service's view of a satellite's processes to `now`.
 * (spec/satellite/parent.mu:488)
 */
function show(x: ParentWork, satellite: NodeId, now: SortedSet<GroupPid>): void {
  const { state } = x
  const was = ownIn(state.directory, satellite)
  if (!x.asked(50, !same(was, now))) return // they know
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
  state.directory = x.wrote(51, withOwn(state.directory, satellite, now))
}

/** Changes a satellite's owner, and updates `load` and `queue`. (spec/satellite/parent.mu:551) */
function give(x: ParentWork, satellite: NodeId, now: Whose): void {
  const { self, state } = x
  const previous = parentOf(valueAt(state.known, satellite, '552:17').whose)
  if (previous !== null) {
    state.load = x.wrote(52, put(state.load, previous, int(valueAt(state.load, previous, '552:79') - 1, '552:79')))
  } else {}
  const next = parentOf(now)
  if (next !== null) {
    state.load = x.wrote(53, put(state.load, next, int(valueAt(state.load, next, '553:52') + 1, '553:52')))
  } else {}
  state.known = x.wrote(
    54,
    put(state.known, satellite, alter(valueAt(state.known, satellite, '554:5'), { whose: now })),
  )
  if (x.asked(55, same(now, Due$({ kind: 'Due', parent: self })))) {
    state.queue = x.wrote(56, append(state.queue, satellite))
  }
}

/**
 * Assigns a satellite to a parent that has not tried to reach it yet. If there is none, the satellite is lost.
 * (spec/satellite/parent.mu:559)
 */
function place(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  placeBy(x, satellite, valueAt(state.prefers, satellite, '559:55'))
}

/** spec/satellite/parent.mu:560 */
function placeBy(x: ParentWork, satellite: NodeId, preferred: List<NodeId>): void {
  const { state } = x
  give(x, satellite, Nobodys$({ kind: 'Nobodys' }))
  if (x.asked(57, has(state.members, satellite))) {
    x.emit(SatelliteIdTaken$({ kind: 'SatelliteIdTaken', satellite }))
    return
  }
  const parent = nextParent(x, valueAt(state.known, satellite, '566:22').tried, preferred)
  if (parent !== null) {
    give(x, satellite, Due$({ kind: 'Due', parent }))
  } else {
    if (x.asked(58, !valueAt(state.known, satellite, '569:16').gone)) {
      x.emit(SatelliteLost$({ kind: 'SatelliteLost', satellite }))
    }
    dismiss(x, satellite)
    state.known = x.wrote(
      59,
      put(state.known, satellite, alter(valueAt(state.known, satellite, '571:9'), { gone: true })),
    )
    retryLater(x)
  }
}

/** Claims the next batch from the queue, once half of the window is free. (spec/satellite/parent.mu:578) */
function claim(x: ParentWork): void {
  const { config, self, state } = x
  if (!x.asked(60, size(state.queue) > 0)) return // no satellite is waiting to be claimed
  if (x.asked(61, 2 * size(state.pending) <= config.window)) {
    const most = int(config.window - size(state.pending), '581:18')
    const batch = setOf<NodeId>(
      take(state.queue, most).items.filter(s => same(whose(x, s), Due$({ kind: 'Due', parent: self }))),
    )
    state.queue = x.wrote(62, drop(state.queue, most))
    state.pending = x.wrote(63, union(state.pending, batch))
    x.emit(Tell$({ kind: 'Tell', word: Claim$({ kind: 'Claim', satellites: batch }) }))
    x.cancel(stalled)
  }
  if (x.asked(64, size(state.queue) > 0 && !has(state.armed, stalled))) {
    x.arm(stalled, 1000)
  }
}

/**
 * Applies a delivered claim, whose sequence number becomes the epoch. The claimant then connects, unless its own configuration lacks
 * the satellite. (spec/satellite/parent.mu:598)
 */
function claimed(x: ParentWork, satellite: NodeId, from2: NodeId): void {
  const { self, state } = x
  // the satellite is not assigned to that parent
  if (!x.asked(65, same(whose(x, satellite), Due$({ kind: 'Due', parent: from2 })))) return
  state.known = x.wrote(
    66,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, '600:5'), {
        whose: Claimed$({ kind: 'Claimed', parent: from2, bond: here(x) }),
      }),
    ),
  )
  if (!x.asked(67, from2 === self)) return // the claim is another parent's
  x.cancel(stalled)
  if (x.asked(68, get(state.configured, satellite) === null)) {
    x.emit(Tell$({ kind: 'Tell', word: Unbind$({ kind: 'Unbind', satellite, bond: here(x) }) }))
  } else {
    state.parting = x.wrote(69, without(state.parting, setOf<NodeId>([satellite])))
    state.sessions = x.wrote(
      70,
      put(state.sessions, satellite, Session$({ bond: here(x), life: 0, last: null, debt: null })),
    )
    x.send(Hello$({ kind: 'Hello', bond: here(x) }), satellite)
  }
}

/**
 * Handles a satellite that refused an epoch because it has `reached` a later sequence number. This ring is quorate and has delivered
 * no later claim, so that number is from a ring that no longer exists. The parents raise `ringOffset` beyond it, and claim again.
 * (spec/satellite/parent.mu:614)
 */
function overtake(x: ParentWork, satellite: NodeId, reached: Place): void {
  const { state } = x
  if (x.asked(71, !earlier(reached, here(x)))) {
    state.lead = x.wrote(72, int(int(reached.ring.seq + 1, '615:47') - state.ring.seq, '615:47'))
  }
  state.at = x.wrote(73, here(x))
  if (x.asked(74, get(state.sessions, satellite) !== null)) {
    release(x, satellite)
  }
  settled(x, satellite)
  place(x, satellite)
}

/**
 * Cleans up after a claim has succeeded or failed: frees its slot in the window, and releases a satellite that was moving away.
 * (spec/satellite/parent.mu:623)
 */
function settled(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  if (x.asked(75, has(state.pending, satellite))) {
    x.cancel(stalled)
  }
  state.pending = x.wrote(76, without(state.pending, setOf<NodeId>([satellite])))
  if (x.asked(77, has(state.parting, satellite))) {
    release(x, satellite)
  }
}

/**
 * Applies a delivered `Bind`: the satellite is now held by `parent`. Its processes leave and rejoin their groups if it has restarted,
 * was regarded as gone, or is ahead of the table. (spec/satellite/parent.mu:631)
 */
function bound(x: ParentWork, satellite: NodeId, parent: NodeId, epoch: Place, handshake: Arrival): void {
  const { self, state } = x
  const prior = valueAt(state.known, satellite, '632:17')
  let firstEpoch: Place | null = null as Place | null
  let acknowledged: number = handshake.resumes ? uncounted : 0
  let changes: List<Saying> = List.of<Saying>()
  const outbox = handshake.debt
  if (outbox !== null) {
    firstEpoch = outbox.born
    acknowledged = outbox.settled
    changes = outbox.changes
  } else {}
  const restarted = handshake.life !== prior.life || !same(firstEpoch, prior.born)
  const aheadOfTable = handshake.resumes && (restarted || acknowledged > prior.told)
  const deliveredUpTo: number = restarted || aheadOfTable ? acknowledged : prior.told
  let processes: SortedSet<GroupPid> = handshake.own
  for (const change of changes.items) {
    if (x.asked(78, change.number <= deliveredUpTo)) {
      processes = changed(processes, change.payload)
    }
  }
  if (x.asked(79, restarted || aheadOfTable || prior.gone)) {
    dismiss(x, satellite)
    for (const p of processes.items) {
      tell(x, satellite, ProcJoin$({ kind: 'ProcJoin', group: p.group, pid: p.pid }), 0)
    }
  }
  state.known = x.wrote(
    80,
    put(
      state.known,
      satellite,
      Known$({
        whose: Held$({ kind: 'Held', parent, bond: epoch }),
        tried: emptySet<NodeId>(),
        life: handshake.life,
        told: deliveredUpTo,
        own: valueAt(state.known, satellite, '659:12').own,
        gone: false,
        born: firstEpoch,
      }),
    ),
  )
  x.emit(Adopted$({ kind: 'Adopted', satellite, parent }))
  settled(x, satellite)
  const missed = aheadOfTable || prior.gone && size(union(processes, handshake.own)) !== 0
  if (x.asked(81, parent === self && get(state.sessions, satellite) !== null)) {
    resume(x, satellite, missed)
  }
  if (x.asked(82, prior.gone && self === min(keysOf(state.reports), '668:31'))) {
    if (x.asked(83, state.found === 0)) {
      x.arm(again, 250)
    }
    state.found = x.wrote(84, int(state.found + 1, '670:16'))
  }
  if (x.asked(85, has(state.drained, parent))) {
    moveOnAmong(x, satellite, size(reserves(x)) === 0 ? takers(x) : without(takers(x), prior.tried))
  }
}

/**
 * Applies a satellite's message if it is the next in sequence. Duplicates occur because a satellite resends to each new parent.
 * (spec/satellite/parent.mu:678)
 */
function hearSaying(x: ParentWork, satellite: NodeId, incarnation: number, numbered: Saying): void {
  const { state } = x
  const k = get(state.known, satellite) ?? unknown_()
  if (!x.asked(86, k.life === incarnation && !k.gone)) return // the sender is another incarnation, or is gone
  // the message is not the next in sequence
  if (!x.asked(87, numbered.number === int(k.told + 1, '681:29') || k.told === uncounted)) return
  state.known = x.wrote(
    88,
    put(state.known, satellite, alter(valueAt(state.known, satellite, '682:5'), { told: numbered.number })),
  )
  tell(x, satellite, numbered.payload, numbered.number)
}

/** Makes all processes of a satellite leave their groups. (spec/satellite/parent.mu:687) */
function dismiss(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  for (const p of valueAt(state.known, satellite, '688:14').own.items) {
    tell(x, satellite, ProcLeave$({ kind: 'ProcLeave', group: p.group, pid: p.pid, reason: 'NodeDown' }), 0)
  }
}

/** Leaves a satellite without a parent and without processes. (spec/satellite/parent.mu:692) */
function free(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  if (x.asked(89, get(state.sessions, satellite) !== null)) {
    release(x, satellite)
  }
  settled(x, satellite)
  give(x, satellite, Nobodys$({ kind: 'Nobodys' }))
  dismiss(x, satellite)
}

/**
 * Schedules a retry of the absent satellites, if this parent has the lowest id.
 * (spec/satellite/parent.mu:700)
 */
function retryLater(x: ParentWork): void {
  const { self, state } = x
  if (x.asked(90, self === min(keysOf(state.reports), '701:16') && !has(state.armed, again))) {
    x.arm(again, 5000)
  }
}

/**
 * Assigns an absent satellite again. Unless `thorough`, all parents but the best count as having tried.
 * (spec/satellite/parent.mu:722)
 */
function retry(x: ParentWork, satellite: NodeId, thorough: boolean): void {
  const { state } = x
  // the satellite has a parent, or is not listed
  if (!x.asked(
    91,
    get(state.known, satellite) !== null && same(whose(x, satellite), Nobodys$({ kind: 'Nobodys' })),
  )) return
  const best = nextParent(x, emptySet<NodeId>(), valueAt(state.prefers, satellite, '725:31'))
  state.known = x.wrote(
    92,
    put(
      state.known,
      satellite,
      alter(valueAt(state.known, satellite, '726:5'), {
        tried: only(union(takers(x), reserves(x)), p => !thorough && p !== best),
      }),
    ),
  )
  place(x, satellite)
}

/**
 * Stores the reloaded list of satellites, and notes those that the reload removed.
 * (spec/satellite/parent.mu:740)
 */
function reread(x: ParentWork, satellites: SortedMap<NodeId, List<NodeId>>): void {
  const { state } = x
  state.unlisted = x.wrote(93, without(union(state.unlisted, keysOf(state.configured)), keysOf(satellites)))
  state.configured = x.wrote(94, satellites)
}

/**
 * Multicasts the differences between the local configuration and the replicated table. Only a reload removes a satellite, so a
 * parent that starts with an old file removes none. (spec/satellite/parent.mu:747)
 */
function announce(x: ParentWork): void {
  const { config, state } = x
  state.unlisted = x.wrote(95, intersect(state.unlisted, keysOf(state.known)))
  const added = setOf<NodeId>(
    pairs(state.configured).filter(([s, parents]) => !same(get(state.prefers, s), parents)).map(([s, parents]) => s),
  )
  for (const some of inParts(added).items) {
    if (x.asked(96, size(some) !== 0)) {
      x.emit(Tell$({ kind: 'Tell', word: Lists$({ kind: 'Lists', prefers: keepKeys(state.configured, some) }) }))
    }
  }
  if (x.asked(97, size(state.unlisted) !== 0)) {
    x.emit(Tell$({ kind: 'Tell', word: Unlists$({ kind: 'Unlists', satellites: state.unlisted }) }))
  }
  if (x.asked(98, !same(state.offered, config.parents))) {
    x.emit(Tell$({ kind: 'Tell', word: Regroup$({ kind: 'Regroup' }) }))
  }
}

/**
 * Corrects an `AddSatellites` or `RemoveSatellites` of this parent that another reload made obsolete before it was delivered.
 * (spec/satellite/parent.mu:758)
 */
function revoke(x: ParentWork, satellites: SortedSet<NodeId>): void {
  const { state } = x
  if (!x.asked(99, size(satellites) !== 0)) return // the announcement is still valid
  state.unlisted = x.wrote(100, without(union(state.unlisted, satellites), keysOf(state.configured)))
  announce(x)
}

/**
 * Sets a satellite's preferred parents. A new satellite is added to the table and assigned.
 * (spec/satellite/parent.mu:765)
 */
function enlist(x: ParentWork, satellite: NodeId, parents: List<NodeId>): void {
  const { state } = x
  state.prefers = x.wrote(101, put(state.prefers, satellite, parents))
  if (!x.asked(102, get(state.known, satellite) === null)) return // it is known
  state.known = x.wrote(103, put(state.known, satellite, unknown_()))
  place(x, satellite)
}

/** Releases a satellite, and removes it from the table. (spec/satellite/parent.mu:773) */
function unlist(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  if (!x.asked(104, get(state.known, satellite) !== null)) return // the satellite was already removed
  free(x, satellite)
  state.known = x.wrote(105, dropKeys(state.known, setOf<NodeId>([satellite])))
  state.prefers = x.wrote(106, dropKeys(state.prefers, setOf<NodeId>([satellite])))
  state.unlisted = x.wrote(107, without(state.unlisted, setOf<NodeId>([satellite])))
}

/** Refuses all local commands that still await their delivery. (spec/satellite/parent.mu:792) */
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
  state.requests = x.wrote(108, emptySet<number>())
}

/**
 * Applies an operator's command on every parent. The parent that received the command answers it.
 * (spec/satellite/parent.mu:800)
 */
function steer(x: ParentWork, request: number, command: Steering, from2: NodeId): void {
  const { self, state } = x
  const was = state.known
  let refusal: string | null = objection(command, state.known, room(x), state.drained, keysOf(state.reports))
  if (x.asked(109, refusal === null)) {
    if (command.kind === 'MoveSatellite') {
      const { satellite: s, parent } = command
      if (x.asked(110, parentOf(whose(x, s)) !== parent)) {
        move(x, s, parent)
      }
    } else if (command.kind === 'DrainParent') {
      const { parent: parent2 } = command
      state.drained = x.wrote(111, union(state.drained, setOf<NodeId>([parent2])))
      for (const [s2, k] of pairs(state.known)) {
        if (x.asked(112, parentOf(k.whose) === parent2)) {
          moveOn(x, s2)
        }
      }
      if (x.asked(113, state.known.values.some(k2 => k2.whose.kind === 'Held' && parentOf(k2.whose) === parent2))) {
        refusal = 'the other parents have no room for all of its satellites'
      }
    } else if (command.kind === 'UndrainParent') {
      const { parent: parent3 } = command
      state.drained = x.wrote(114, without(state.drained, setOf<NodeId>([parent3])))
    } else {
      for (const s4 of keysOf(state.known).items) {
        moveOn(x, s4)
      }
    }
  }
  // the command is not awaited on this node
  if (!x.asked(115, from2 === self && has(state.requests, request))) return
  state.requests = x.wrote(116, without(state.requests, setOf<number>([request])))
  x.emit(SatellitesSteered$({
    kind: 'SatellitesSteered',
    request,
    moving: setOf<NodeId>(
      pairs(state.known).filter(([s5, k3]) => !same(k3.whose, valueAt(was, s5, '821:84').whose)).map(([s5, k3]) => s5),
    ),
    refusal,
  }))
}

/**
 * Moves a satellite to a better parent, if there is one. A satellite that is being claimed is skipped; `applyBind` moves it later if
 * its parent is drained. (spec/satellite/parent.mu:826)
 */
function moveOn(x: ParentWork, satellite: NodeId): void {
  moveOnAmong(x, satellite, takers(x))
}

/** spec/satellite/parent.mu:827 */
function moveOnAmong(x: ParentWork, satellite: NodeId, parents: SortedSet<NodeId>): void {
  const { state } = x
  if (!x.asked(117, whose(x, satellite).kind !== 'Claimed')) return // the satellite is being claimed
  if (!x.asked(118, parentOf(whose(x, satellite)) !== null)) return // it is absent
  const holder = parentOf(whose(x, satellite))
  if (holder !== null) {
    // there is no better parent
    if (!x.asked(119, better(room(x), parents, valueAt(state.prefers, satellite, '830:34'), holder) !== null)) return
    const parent = better(room(x), parents, valueAt(state.prefers, satellite, '830:34'), holder)
    if (parent !== null) {
      move(x, satellite, parent)
    } else {}
  } else {}
}

/**
 * Reassigns a satellite. The old parent stops serving it, but keeps the connection (see `handingOver`).
 * (spec/satellite/parent.mu:835)
 */
function move(x: ParentWork, satellite: NodeId, parent: NodeId): void {
  const { state } = x
  if (x.asked(120, get(state.sessions, satellite) !== null)) {
    close(x, satellite)
    state.parting = x.wrote(121, union(state.parting, setOf<NodeId>([satellite])))
  }
  give(x, satellite, Due$({ kind: 'Due', parent }))
}

/**
 * Delivers a message with the satellite as its sender, locally and to other satellites. `number` is 0 for a join or leave that the
 * parents generate. A satellite that joins a new group first receives that group's membership.
 * (spec/satellite/parent.mu:845)
 */
function tell(x: ParentWork, satellite: NodeId, payload: Payload, number2: number): void {
  const { state } = x
  const was = valueAt(state.known, satellite, '846:15').own
  const processes = changed(was, payload)
  if (x.asked(122, isChange(payload) && !subset(groupsOf(processes), groupsOf(was)))) {
    keep(
      x,
      Introduced$({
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
    123,
    put(state.known, satellite, alter(valueAt(state.known, satellite, '854:5'), { own: processes })),
  )
  state.directory = x.wrote(124, withOwn(state.directory, satellite, processes))
  const senderEpoch = number2 > 0 ? valueAt(state.known, satellite, '856:42').born : null
  keep(
    x,
    Said$({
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
    const messageId = Stamp$({ born: senderEpoch, number: number2 })
    // the message was delivered here on another ring
    if (!x.asked(125, !isRepeated(get(state.delivered, satellite), messageId, payload))) return
    state.delivered = x.wrote(
      126,
      put(state.delivered, satellite, furthest(get(state.delivered, satellite), messageId)),
    )
  } else {}
  x.emit(Deliver$({ kind: 'Deliver', payload, from: satellite }))
}

/**
 * Handles a message that only some members deliver. It cannot have a sequence number, so its audience is notified of a gap.
 * (spec/satellite/parent.mu:907)
 */
function skip(x: ParentWork, payload: Payload, from2: NodeId): void {
  const { state } = x
  if (!x.asked(127, isHeard(x, payload, from2))) return // no satellite is a recipient
  forget(x)
  state.dropped = x.wrote(128, alter(here(x), { index: int(state.index + 1, '910:37') }))
  if (x.asked(129, state.phase === 'Acting')) {
    for (const s of intersect(state.open, audience(x, payload, from2)).items) {
      snapshot(x, s, true)
    }
  }
}

/** Discards the log, and records that satellites have missed an event here. (spec/satellite/parent.mu:916) */
function lapse(x: ParentWork): void {
  const { state } = x
  forget(x)
  state.lapsed = x.wrote(130, here(x))
}

/** Tracks the group membership of a ring member's processes. (spec/satellite/parent.mu:922) */
function hearNode(x: ParentWork, payload: Payload, from2: NodeId): void {
  const { state } = x
  if (payload.kind === 'JoinList') {
    const { processes: theirs } = payload
    state.listed = x.wrote(131, put(state.listed, from2, theirs))
  } else {
    if (x.asked(132, isChange(payload))) {
      state.directory = x.wrote(133, withOwn(state.directory, from2, changed(ownIn(state.directory, from2), payload)))
    }
  }
}

/**
 * Logs an event under a new sequence number, and forwards it to those of the `satellites` that it concerns.
 * (spec/satellite/parent.mu:955)
 */
function keep(x: ParentWork, event: News, satellites: SortedSet<NodeId>): void {
  const { config, state } = x
  state.index = x.wrote(134, int(state.index + 1, '956:14'))
  state.at = x.wrote(135, here(x))
  const entry = Entry$({ place: state.at, news: event })
  record(x, entry)
  hand(x, entry, satellites)
  // no watermark is due yet
  if (!x.asked(136, state.unmarked >= config.mark || int(4 * state.unmarkedWeight, '961:37') >= config.weight)) return
  x.send(Mark$({ kind: 'Mark', place: state.at }), satellites)
  state.unmarked = x.wrote(137, 0)
  state.unmarkedWeight = x.wrote(138, 0)
}

/** Appends an entry to the log. (spec/satellite/parent.mu:967) */
function record(x: ParentWork, entry: Entry): void {
  const { config, state } = x
  const bytes = weightOf(entry.news)
  state.news = x.wrote(139, append(state.news, entry))
  state.weight = x.wrote(140, int(state.weight + bytes, '970:15'))
  state.unmarked = x.wrote(141, int(state.unmarked + 1, '971:17'))
  state.unmarkedWeight = x.wrote(142, int(state.unmarkedWeight + bytes, '972:23'))
  if (x.asked(143, size(state.news) > config.history || state.weight > config.weight)) {
    trim(x)
  }
}

/**
 * Drops the oldest entries until the log is a sixteenth below its limits, so that most messages need no trimming.
 * (spec/satellite/parent.mu:976)
 */
function trim(x: ParentWork): void {
  const { config, state } = x
  const most = int(config.history - div(config.history, 16, '977:33'), '977:16')
  const heaviest = int(config.weight - div(config.weight, 16, '978:36'), '978:20')
  let rest: number = state.weight
  let old: number = 0
  for (let turn = 0; x.asked(
    144,
    int(old + 1, '981:11') < size(state.news) && (int(size(state.news) - old, '981:37') > most || rest > heaviest),
  ); turn++) {
    round(turn, 100000, '981:5')
    rest = int(rest - weightOf(itemAt(state.news, old, '982:31').news), '982:15')
    old = int(old + 1, '983:14')
  }
  if (!x.asked(145, old > 0)) return // the newest entry is never dropped
  state.weight = x.wrote(146, rest)
  state.dropped = x.wrote(147, itemAt(state.news, int(old - 1, '987:21'), '987:16').place)
  state.news = x.wrote(148, drop(state.news, old))
}

/** Discards the log. (spec/satellite/parent.mu:991) */
function forget(x: ParentWork): void {
  const { state } = x
  state.news = x.wrote(149, List.of<Entry>())
  state.weight = x.wrote(150, 0)
  state.unmarked = x.wrote(151, 0)
  state.unmarkedWeight = x.wrote(152, 0)
}

/** Sends a log entry to those of the `satellites` that it concerns. (spec/satellite/parent.mu:999) */
function hand(x: ParentWork, entry: Entry, satellites: SortedSet<NodeId>): void {
  const { state } = x
  const it = entry.news
  if (it.kind === 'Said') {
    const { payload, from: from2, number: number2, born: senderEpoch, audience: all } = it
    let recipients: SortedSet<NodeId> = size(all) < size(satellites)
      ? intersect(all, satellites)
      : intersect(satellites, all)
    matched: {
      if (senderEpoch !== null) {
        if (x.asked(153, meets(recipients, state.stamping))) {
          x.send(
            Relayed$({
              kind: 'Relayed',
              place: entry.place,
              payload,
              from: from2,
              stamp: Stamp$({ born: senderEpoch, number: number2 }),
            }),
            intersect(recipients, state.stamping),
          )
          recipients = without(recipients, state.stamping)
          break matched
        }
      }
      {
        break matched
      }
    }
    if (x.asked(154, size(recipients) !== 0)) {
      x.send(Down$({ kind: 'Down', place: entry.place, payload, from: from2, number: number2 }), recipients)
    }
  } else if (it.kind === 'Installed') {
    const { ring: theirs, members: all2, directory: listing } = it
    for (const [groups, sameGroups] of pairs(byGroups(listing, satellites))) {
      x.send(
        Roster$({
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
    if (x.asked(155, has(satellites, satellite))) {
      x.send(
        Roster$({ kind: 'Roster', place: entry.place, ring: theirs2, members: all3, processes, told: 0, gap: false }),
        satellite,
      )
    }
  }
}

/** Ends a session that broke or was refused, and reports that to all parents. (spec/satellite/parent.mu:1072) */
function lose(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  state.parting = x.wrote(156, without(state.parting, setOf<NodeId>([satellite])))
  if (!x.asked(157, get(state.sessions, satellite) !== null)) return // the satellite has no session here
  const session = get(state.sessions, satellite)
  if (session !== null) {
    close(x, satellite)
    x.emit(Tell$({ kind: 'Tell', word: Unbind$({ kind: 'Unbind', satellite, bond: session.bond }) }))
  } else {}
}

/** Ends a session, and notifies the satellite. (spec/satellite/parent.mu:1079) */
function release(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  close(x, satellite)
  state.parting = x.wrote(158, without(state.parting, setOf<NodeId>([satellite])))
  x.send(Release$({ kind: 'Release' }), satellite)
}

/** Removes a session from the local state. (spec/satellite/parent.mu:1085) */
function close(x: ParentWork, satellite: NodeId): void {
  const { state } = x
  if (x.asked(159, has(state.open, satellite))) {
    x.emit(Unlinked$({ kind: 'Unlinked', satellite }))
  }
  state.sessions = x.wrote(160, dropKeys(state.sessions, setOf<NodeId>([satellite])))
  state.open = x.wrote(161, without(state.open, setOf<NodeId>([satellite])))
  state.stamping = x.wrote(162, without(state.stamping, setOf<NodeId>([satellite])))
}

/**
 * Brings a newly bound satellite up to date. If the log still has its last position, the later entries are replayed. Otherwise it
 * gets a snapshot, which reports a gap unless it is the satellite's first. (spec/satellite/parent.mu:1094)
 */
function resume(x: ParentWork, satellite: NodeId, missed: boolean): void {
  const { state } = x
  const last2 = valueAt(state.sessions, satellite, '1095:16').last
  const received = countUpTo(state.news, last2 ?? state.at)
  if (x.asked(
    163,
    !missed && received > 0 && same(itemAt(state.news, int(received - 1, '1097:50'), '1097:45').place, last2),
  )) {
    for (const entry of drop(state.news, received).items) {
      if (x.asked(164, isFor(entry.news, satellite))) {
        hand(x, entry, setOf<NodeId>([satellite]))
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

/** Sends a satellite the ring and the current membership of its groups. (spec/satellite/parent.mu:1111) */
function snapshot(x: ParentWork, satellite: NodeId, gap: boolean): void {
  const { state } = x
  const processes = processesIn(state.directory, groupsOf(valueAt(state.known, satellite, '1112:53').own))
  x.send(
    Roster$({
      kind: 'Roster',
      place: latest(x),
      ring: state.ring,
      members: state.members,
      processes,
      told: valueAt(state.known, satellite, '1113:70').told,
      gap,
    }),
    satellite,
  )
}

/** The current sequence number. (spec/satellite/parent.mu:212) */
function here(x: ParentReading): Place {
  const { state } = x
  return Place$({ ring: leading(x), index: state.index, part: state.part })
}

/**
 * The ring id with `ringOffset` added. Without an offset it returns `ring` itself, so that stored `SequenceNumber`s share one value.
 * (spec/satellite/parent.mu:214)
 */
function leading({ state }: ParentReading): Ring {
  return state.lead === 0 ? state.ring : alter(state.ring, { seq: int(state.ring.seq + state.lead, '214:69') })
}

/**
 * Whether counting the current delivery would make this parent's index differ from those of other members.
 * (spec/satellite/parent.mu:216)
 */
function uneven({ state }: ParentReading): boolean {
  return state.straggling && state.index >= 0
}

/** The sequence number of the newest log entry. (spec/satellite/parent.mu:218) */
function latest({ state }: ParentReading): Place {
  return size(state.news) === 0 ? state.at : itemAt(state.news, size(state.news) - 1, '218:56').place
}

/** The owner of a satellite. A satellite that is not in the table has none. (spec/satellite/parent.mu:220) */
function whose({ state }: ParentReading, satellite: NodeId): Whose {
  return (get(state.known, satellite) ?? unknown_()).whose
}

/** The load and capacity of each parent. (spec/satellite/parent.mu:222) */
function room({ state }: ParentReading): Room {
  return Room$({ load: state.load, capacity: state.capacity })
}

/** The parents that accept satellites. (spec/satellite/parent.mu:224) */
function takers({ state }: ParentReading): SortedSet<NodeId> {
  return without(keysOf(state.capacity), state.drained)
}

/**
 * The drained parents, which as a last resort adopt a satellite that no other parent can reach or has capacity for. It would
 * otherwise be lost, and perhaps fenced. All parents must decide alike, so the set is empty unless all of them support this rule.
 * (spec/satellite/parent.mu:227)
 */
function reserves({ state }: ParentReading): SortedSet<NodeId> {
  return size(state.drained) !== 0 && pairs(state.reports).every(([p, summary]) => knowsLastResort(p, summary))
    ? intersect(keysOf(state.capacity), state.drained)
    : emptySet<NodeId>()
}

/** The best parent that has free capacity and has not `tried` yet. (spec/satellite/parent.mu:230) */
function nextParent(x: ParentReading, tried: SortedSet<NodeId>, preferred: List<NodeId>): NodeId | null {
  const parent = choice(room(x), without(takers(x), tried), preferred)
  if (parent === null) return choice(room(x), without(reserves(x), tried), preferred)
  return parent
}

/**
 * A satellite keeps its owner across a state exchange only if that parent reported an open session with it.
 * (spec/satellite/parent.mu:370)
 */
function kept({ state }: ParentReading, satellite: NodeId, was: Whose): Whose {
  if (was.kind === 'Held') {
    const { parent } = was
    if (has(keysOf(state.reports), parent) && has(valueAt(state.reports, parent, '371:68').keeps, satellite)) {
      return was
    }
  }
  {
    return Nobodys$({ kind: 'Nobodys' })
  }
}

/**
 * The ring is quorate if every report says so. All parents therefore see a change at the same sequence number.
 * (spec/satellite/parent.mu:376)
 */
function quorum({ state }: ParentReading): boolean {
  return state.reports.values.every(summary => summary.quorate)
}

/** Whether the parent has claimed or holds the satellite under this epoch. (spec/satellite/parent.mu:547) */
function hasOfParent(x: ParentReading, parent: NodeId, satellite: NodeId, epoch: Place): boolean {
  return has(
    setOf<Whose>([Claimed$({ kind: 'Claimed', parent, bond: epoch }), Held$({ kind: 'Held', parent, bond: epoch })]),
    whose(x, satellite),
  )
}

/**
 * The recipients of a message: its sender, and the nodes that have a process in its group.
 * (spec/satellite/parent.mu:947)
 */
function audience({ state }: ParentReading, payload: Payload, from2: NodeId): SortedSet<NodeId> {
  const group = groupOf(payload)
  if (group === null) return keysOf(state.known)
  return union(nodesIn(state.directory, group), setOf<NodeId>([from2]))
}

/** Whether a satellite is among the recipients. (spec/satellite/parent.mu:952) */
function isHeard(x: ParentReading, payload: Payload, from2: NodeId): boolean {
  const { state } = x
  return carried(payload) && !subset(audience(x, payload, from2), state.members)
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
  ],
  defaults: {
    parents: () => emptyMap<NodeId, number>(),
    window: () => 128,
    retries: () => 20,
    history: () => 8000,
    weight: () => 2097152,
    mark: () => 2000,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 255, column: 5, text: 'become Waiting', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 256, column: 5, text: 'came := if earlier(latest(), lapsed ?? latest()) then lapsed ?? at else latest()', field: 'came' },
  /* 2 */ { kind: 'assign', file, line: 257, column: 5, text: 'round := index', field: 'round' },
  /* 3 */ { kind: 'assign', file, line: 258, column: 5, text: 'offered := None', field: 'offered' },
  /* 4 */ { kind: 'assign', file, line: 259, column: 5, text: 'reports := {}', field: 'reports' },
  /* 5 */ { kind: 'assign', file, line: 260, column: 5, text: 'awaited := {}', field: 'awaited' },
  /* 6 */ { kind: 'assign', file, line: 261, column: 5, text: 'source := None', field: 'source' },
  /* 7 */ { kind: 'assign', file, line: 262, column: 5, text: 'incoming := nothing', field: 'incoming' },
  /* 8 */ { kind: 'assign', file, line: 277, column: 5, text: 'offered := Some(config.parents)', field: 'offered' },
  /* 9 */ { kind: 'when', file, line: 328, column: 10, text: 'reports != {} and awaited - older subset keys(reports)', reason: 'some reports are still missing' },
  /* 10 */ { kind: 'if', file, line: 330, column: 8, text: 'members - older subset keys(reports) and forall _, one in reports: one.intact and one.at == reports[best].at' },
  /* 11 */ { kind: 'assign', file, line: 333, column: 7, text: 'source := Some(best)', field: 'source' },
  /* 12 */ { kind: 'when', file, line: 334, column: 12, text: 'best == self', reason: 'another parent has the latest state' },
  /* 13 */ { kind: 'if', file, line: 345, column: 8, text: 'index < 0' },
  /* 14 */ { kind: 'assign', file, line: 345, column: 20, text: 'index := 0', field: 'index' },
  /* 15 */ { kind: 'if', file, line: 346, column: 8, text: 'not ending' },
  /* 16 */ { kind: 'assign', file, line: 347, column: 7, text: 'alike := {}', field: 'alike' },
  /* 17 */ { kind: 'assign', file, line: 348, column: 7, text: 'part := None', field: 'part' },
  /* 18 */ { kind: 'if', file, line: 350, column: 8, text: 'quorum()' },
  /* 19 */ { kind: 'assign', file, line: 350, column: 19, text: 'lead := max({ summary.lead for _, summary in reports } + { lead })', field: 'lead' },
  /* 20 */ { kind: 'if', file, line: 352, column: 8, text: 'best.at != at or best.heard != came' },
  /* 21 */ { kind: 'assign', file, line: 354, column: 7, text: 'dropped := here()', field: 'dropped' },
  /* 22 */ { kind: 'if', file, line: 360, column: 10, text: 'theirs.told > ours.told or theirs.born != ours.born' },
  /* 23 */ { kind: 'assign', file, line: 363, column: 5, text: 'known := { s: k with { whose: kept(s, k.whose), tried: if k.gone then k.tried else {} } for s, k in all.known }', field: 'known' },
  /* 24 */ { kind: 'assign', file, line: 364, column: 5, text: 'prefers := all.prefers', field: 'prefers' },
  /* 25 */ { kind: 'assign', file, line: 365, column: 5, text: 'drained := all.drained & members', field: 'drained' },
  /* 26 */ { kind: 'if', file, line: 366, column: 8, text: 'quorum()' },
  /* 27 */ { kind: 'when', file, line: 380, column: 10, text: 'from in keys(reports)', reason: 'the message belongs to an earlier round' },
  /* 28 */ { kind: 'assign', file, line: 381, column: 5, text: 'reports[from].quorate := now', field: 'reports' },
  /* 29 */ { kind: 'when', file, line: 387, column: 10, text: 'theirs == ring and report.at.index >= 0', reason: 'the report belongs to an earlier ring, or is another parent\'s answer' },
  /* 30 */ { kind: 'if', file, line: 389, column: 8, text: 'older == {}' },
  /* 31 */ { kind: 'assign', file, line: 393, column: 5, text: 'older := older + { from }', field: 'older' },
  /* 32 */ { kind: 'assign', file, line: 400, column: 5, text: 'become Acting', field: 'phase' },
  /* 33 */ { kind: 'assign', file, line: 404, column: 5, text: 'intact := true', field: 'intact' },
  /* 34 */ { kind: 'assign', file, line: 405, column: 5, text: 'lapsed := None', field: 'lapsed' },
  /* 35 */ { kind: 'assign', file, line: 406, column: 5, text: 'capacity := { p: summary.capacity for p, summary in reports where summary.capacity > 0 }', field: 'capacity' },
  /* 36 */ { kind: 'assign', file, line: 407, column: 5, text: 'load := { p: 0 for p, _ in reports }', field: 'load' },
  /* 37 */ { kind: 'if', file, line: 409, column: 10, text: 'whose(s) != Held(parent: self, bond: session.bond)' },
  /* 38 */ { kind: 'if', file, line: 412, column: 8, text: 'whole' },
  /* 39 */ { kind: 'if', file, line: 416, column: 8, text: 'not whole' },
  /* 40 */ { kind: 'assign', file, line: 421, column: 9, text: 'load[parent] := load[parent] + 1', field: 'load' },
  /* 41 */ { kind: 'if', file, line: 423, column: 12, text: 'parent == self and s not in open' },
  /* 42 */ { kind: 'where', file, line: 428, column: 44, text: 'known[s].tried == {} and s not in members' },
  /* 43 */ { kind: 'if', file, line: 433, column: 10, text: 'k.whose == Nobodys' },
  /* 44 */ { kind: 'if', file, line: 435, column: 12, text: 'k.tried == {}' },
  /* 45 */ { kind: 'if', file, line: 439, column: 8, text: 'reserves() != {}' },
  /* 46 */ { kind: 'if', file, line: 441, column: 12, text: 'k.whose is Held(_, _) and parentOf(k.whose) ?? self in drained' },
  /* 47 */ { kind: 'assign', file, line: 451, column: 5, text: 'become Idle', field: 'phase' },
  /* 48 */ { kind: 'assign', file, line: 452, column: 5, text: 'intact := false', field: 'intact' },
  /* 49 */ { kind: 'assign', file, line: 454, column: 5, text: 'known := { s: k with { whose: Nobodys } for s, k in known }', field: 'known' },
  /* 50 */ { kind: 'when', file, line: 490, column: 10, text: 'was != now', reason: 'they know' },
  /* 51 */ { kind: 'assign', file, line: 495, column: 5, text: 'directory := withOwn(directory, satellite, now)', field: 'directory' },
  /* 52 */ { kind: 'assign', file, line: 552, column: 61, text: 'load[previous] := load[previous] - 1', field: 'load' },
  /* 53 */ { kind: 'assign', file, line: 553, column: 38, text: 'load[next] := load[next] + 1', field: 'load' },
  /* 54 */ { kind: 'assign', file, line: 554, column: 5, text: 'known[satellite].whose := now', field: 'known' },
  /* 55 */ { kind: 'if', file, line: 555, column: 8, text: 'now == Due(self)' },
  /* 56 */ { kind: 'assign', file, line: 555, column: 27, text: 'queue := append(queue, satellite)', field: 'queue' },
  /* 57 */ { kind: 'if', file, line: 562, column: 8, text: 'satellite in members' },
  /* 58 */ { kind: 'if', file, line: 569, column: 12, text: 'not known[satellite].gone' },
  /* 59 */ { kind: 'assign', file, line: 571, column: 9, text: 'known[satellite].gone := true', field: 'known' },
  /* 60 */ { kind: 'when', file, line: 579, column: 10, text: 'size(queue) > 0', reason: 'no satellite is waiting to be claimed' },
  /* 61 */ { kind: 'if', file, line: 580, column: 8, text: '2 * size(pending) <= config.window' },
  /* 62 */ { kind: 'assign', file, line: 583, column: 7, text: 'queue := drop(queue, most)', field: 'queue' },
  /* 63 */ { kind: 'assign', file, line: 584, column: 7, text: 'pending := pending + batch', field: 'pending' },
  /* 64 */ { kind: 'if', file, line: 588, column: 8, text: 'size(queue) > 0 and not armed(stalled)' },
  /* 65 */ { kind: 'when', file, line: 599, column: 10, text: 'whose(satellite) == Due(from)', reason: 'the satellite is not assigned to that parent' },
  /* 66 */ { kind: 'assign', file, line: 600, column: 5, text: 'known[satellite].whose := Claimed(parent: from, bond: here())', field: 'known' },
  /* 67 */ { kind: 'when', file, line: 601, column: 10, text: 'from == self', reason: 'the claim is another parent\'s' },
  /* 68 */ { kind: 'if', file, line: 603, column: 8, text: 'get(configured, satellite) == None' },
  /* 69 */ { kind: 'assign', file, line: 606, column: 7, text: 'parting := parting - { satellite }', field: 'parting' },
  /* 70 */ { kind: 'assign', file, line: 607, column: 7, text: 'sessions[satellite] := Session(bond: here(), life: 0, last: None, debt: None)', field: 'sessions' },
  /* 71 */ { kind: 'if', file, line: 615, column: 8, text: 'not earlier(reached, here())' },
  /* 72 */ { kind: 'assign', file, line: 615, column: 39, text: 'lead := reached.ring.seq + 1 - ring.seq', field: 'lead' },
  /* 73 */ { kind: 'assign', file, line: 616, column: 5, text: 'at := here()', field: 'at' },
  /* 74 */ { kind: 'if', file, line: 617, column: 8, text: 'get(sessions, satellite) is Some(_)' },
  /* 75 */ { kind: 'if', file, line: 624, column: 8, text: 'satellite in pending' },
  /* 76 */ { kind: 'assign', file, line: 625, column: 5, text: 'pending := pending - { satellite }', field: 'pending' },
  /* 77 */ { kind: 'if', file, line: 626, column: 8, text: 'satellite in parting' },
  /* 78 */ { kind: 'if', file, line: 648, column: 10, text: 'change.number <= deliveredUpTo' },
  /* 79 */ { kind: 'if', file, line: 650, column: 8, text: 'restarted or aheadOfTable or prior.gone' },
  /* 80 */ { kind: 'assign', file, line: 654, column: 5, text: 'known[satellite] := Known( Held(parent, epoch), tried: {}, life: handshake.life, told: deliveredUpTo, own: known[satellite].own, gone: false, born: firstEpoch )', field: 'known' },
  /* 81 */ { kind: 'if', file, line: 667, column: 8, text: 'parent == self and get(sessions, satellite) is Some(_)' },
  /* 82 */ { kind: 'if', file, line: 668, column: 8, text: 'prior.gone and self == min(keys(reports))' },
  /* 83 */ { kind: 'if', file, line: 669, column: 10, text: 'found == 0' },
  /* 84 */ { kind: 'assign', file, line: 670, column: 7, text: 'found := found + 1', field: 'found' },
  /* 85 */ { kind: 'if', file, line: 672, column: 8, text: 'parent in drained' },
  /* 86 */ { kind: 'when', file, line: 680, column: 10, text: 'k.life == incarnation and not k.gone', reason: 'the sender is another incarnation, or is gone' },
  /* 87 */ { kind: 'when', file, line: 681, column: 10, text: 'numbered.number == k.told + 1 or k.told == uncounted', reason: 'the message is not the next in sequence' },
  /* 88 */ { kind: 'assign', file, line: 682, column: 5, text: 'known[satellite].told := numbered.number', field: 'known' },
  /* 89 */ { kind: 'if', file, line: 693, column: 8, text: 'get(sessions, satellite) is Some(_)' },
  /* 90 */ { kind: 'if', file, line: 701, column: 8, text: 'self == min(keys(reports)) and not armed(again)' },
  /* 91 */ { kind: 'when', file, line: 723, column: 10, text: 'get(known, satellite) is Some(_) and whose(satellite) == Nobodys', reason: 'the satellite has a parent, or is not listed' },
  /* 92 */ { kind: 'assign', file, line: 726, column: 5, text: 'known[satellite].tried := { p for p in takers() + reserves() where not thorough and Some(p) != best }', field: 'known' },
  /* 93 */ { kind: 'assign', file, line: 741, column: 5, text: 'unlisted := unlisted + keys(configured) - keys(satellites)', field: 'unlisted' },
  /* 94 */ { kind: 'assign', file, line: 742, column: 5, text: 'configured := satellites', field: 'configured' },
  /* 95 */ { kind: 'assign', file, line: 748, column: 5, text: 'unlisted := unlisted & keys(known)', field: 'unlisted' },
  /* 96 */ { kind: 'if', file, line: 751, column: 10, text: 'some != {}' },
  /* 97 */ { kind: 'if', file, line: 753, column: 8, text: 'unlisted != {}' },
  /* 98 */ { kind: 'if', file, line: 754, column: 8, text: 'offered != Some(config.parents)' },
  /* 99 */ { kind: 'when', file, line: 759, column: 10, text: 'satellites != {}', reason: 'the announcement is still valid' },
  /* 100 */ { kind: 'assign', file, line: 760, column: 5, text: 'unlisted := unlisted + satellites - keys(configured)', field: 'unlisted' },
  /* 101 */ { kind: 'assign', file, line: 766, column: 5, text: 'prefers[satellite] := parents', field: 'prefers' },
  /* 102 */ { kind: 'when', file, line: 767, column: 10, text: 'get(known, satellite) == None', reason: 'it is known' },
  /* 103 */ { kind: 'assign', file, line: 768, column: 5, text: 'known[satellite] := unknown()', field: 'known' },
  /* 104 */ { kind: 'when', file, line: 774, column: 10, text: 'get(known, satellite) is Some(_)', reason: 'the satellite was already removed' },
  /* 105 */ { kind: 'assign', file, line: 776, column: 5, text: 'known := known - { satellite }', field: 'known' },
  /* 106 */ { kind: 'assign', file, line: 777, column: 5, text: 'prefers := prefers - { satellite }', field: 'prefers' },
  /* 107 */ { kind: 'assign', file, line: 778, column: 5, text: 'unlisted := unlisted - { satellite }', field: 'unlisted' },
  /* 108 */ { kind: 'assign', file, line: 796, column: 5, text: 'requests := {}', field: 'requests' },
  /* 109 */ { kind: 'if', file, line: 803, column: 8, text: 'refusal == None' },
  /* 110 */ { kind: 'if', file, line: 805, column: 40, text: 'parentOf(whose(s)) != Some(parent)' },
  /* 111 */ { kind: 'assign', file, line: 807, column: 11, text: 'drained := drained + { parent }', field: 'drained' },
  /* 112 */ { kind: 'if', file, line: 809, column: 16, text: 'parentOf(k.whose) == Some(parent)' },
  /* 113 */ { kind: 'if', file, line: 811, column: 14, text: 'exists s, k in known: k.whose is Held(_, _) and parentOf(k.whose) == Some(parent)' },
  /* 114 */ { kind: 'assign', file, line: 815, column: 34, text: 'drained := drained - { parent }', field: 'drained' },
  /* 115 */ { kind: 'when', file, line: 819, column: 10, text: 'from == self and request in requests', reason: 'the command is not awaited on this node' },
  /* 116 */ { kind: 'assign', file, line: 820, column: 5, text: 'requests := requests - { request }', field: 'requests' },
  /* 117 */ { kind: 'when', file, line: 828, column: 10, text: 'not whose(satellite) is Claimed(_, _)', reason: 'the satellite is being claimed' },
  /* 118 */ { kind: 'when', file, line: 829, column: 10, text: 'parentOf(whose(satellite)) is Some(holder)', reason: 'it is absent' },
  /* 119 */ { kind: 'when', file, line: 830, column: 10, text: 'better(room(), parents, prefers[satellite], holder) is Some(parent)', reason: 'there is no better parent' },
  /* 120 */ { kind: 'if', file, line: 836, column: 8, text: 'get(sessions, satellite) is Some(_)' },
  /* 121 */ { kind: 'assign', file, line: 838, column: 7, text: 'parting := parting + { satellite }', field: 'parting' },
  /* 122 */ { kind: 'if', file, line: 848, column: 8, text: 'isChange(payload) and not groupsOf(processes) subset groupsOf(was)' },
  /* 123 */ { kind: 'assign', file, line: 854, column: 5, text: 'known[satellite].own := processes', field: 'known' },
  /* 124 */ { kind: 'assign', file, line: 855, column: 5, text: 'directory := withOwn(directory, satellite, processes)', field: 'directory' },
  /* 125 */ { kind: 'when', file, line: 863, column: 12, text: 'not isRepeated(get(delivered, satellite), messageId, payload)', reason: 'the message was delivered here on another ring' },
  /* 126 */ { kind: 'assign', file, line: 865, column: 7, text: 'delivered[satellite] := furthest(get(delivered, satellite), messageId)', field: 'delivered' },
  /* 127 */ { kind: 'when', file, line: 908, column: 10, text: 'isHeard(payload, from)', reason: 'no satellite is a recipient' },
  /* 128 */ { kind: 'assign', file, line: 910, column: 5, text: 'dropped := here() with { index: index + 1 }', field: 'dropped' },
  /* 129 */ { kind: 'if', file, line: 911, column: 8, text: 'phase == Acting' },
  /* 130 */ { kind: 'assign', file, line: 918, column: 5, text: 'lapsed := Some(here())', field: 'lapsed' },
  /* 131 */ { kind: 'assign', file, line: 924, column: 27, text: 'listed[from] := theirs', field: 'listed' },
  /* 132 */ { kind: 'if', file, line: 925, column: 15, text: 'isChange(payload)' },
  /* 133 */ { kind: 'assign', file, line: 926, column: 9, text: 'directory := withOwn(directory, from, changed(ownIn(directory, from), payload))', field: 'directory' },
  /* 134 */ { kind: 'assign', file, line: 956, column: 5, text: 'index := index + 1', field: 'index' },
  /* 135 */ { kind: 'assign', file, line: 957, column: 5, text: 'at := here()', field: 'at' },
  /* 136 */ { kind: 'when', file, line: 961, column: 10, text: 'unmarked >= config.mark or 4 * unmarkedWeight >= config.weight', reason: 'no watermark is due yet' },
  /* 137 */ { kind: 'assign', file, line: 963, column: 5, text: 'unmarked := 0', field: 'unmarked' },
  /* 138 */ { kind: 'assign', file, line: 964, column: 5, text: 'unmarkedWeight := 0', field: 'unmarkedWeight' },
  /* 139 */ { kind: 'assign', file, line: 969, column: 5, text: 'news := append(news, entry)', field: 'news' },
  /* 140 */ { kind: 'assign', file, line: 970, column: 5, text: 'weight := weight + bytes', field: 'weight' },
  /* 141 */ { kind: 'assign', file, line: 971, column: 5, text: 'unmarked := unmarked + 1', field: 'unmarked' },
  /* 142 */ { kind: 'assign', file, line: 972, column: 5, text: 'unmarkedWeight := unmarkedWeight + bytes', field: 'unmarkedWeight' },
  /* 143 */ { kind: 'if', file, line: 973, column: 8, text: 'size(news) > config.history or weight > config.weight' },
  /* 144 */ { kind: 'while', file, line: 981, column: 11, text: 'old + 1 < size(news) and (size(news) - old > most or rest > heaviest)' },
  /* 145 */ { kind: 'when', file, line: 985, column: 10, text: 'old > 0', reason: 'the newest entry is never dropped' },
  /* 146 */ { kind: 'assign', file, line: 986, column: 5, text: 'weight := rest', field: 'weight' },
  /* 147 */ { kind: 'assign', file, line: 987, column: 5, text: 'dropped := news[old - 1].place', field: 'dropped' },
  /* 148 */ { kind: 'assign', file, line: 988, column: 5, text: 'news := drop(news, old)', field: 'news' },
  /* 149 */ { kind: 'assign', file, line: 992, column: 5, text: 'news := []', field: 'news' },
  /* 150 */ { kind: 'assign', file, line: 993, column: 5, text: 'weight := 0', field: 'weight' },
  /* 151 */ { kind: 'assign', file, line: 994, column: 5, text: 'unmarked := 0', field: 'unmarked' },
  /* 152 */ { kind: 'assign', file, line: 995, column: 5, text: 'unmarkedWeight := 0', field: 'unmarkedWeight' },
  /* 153 */ { kind: 'where', file, line: 1003, column: 48, text: 'recipients meets stamping' },
  /* 154 */ { kind: 'if', file, line: 1012, column: 12, text: 'recipients != {}' },
  /* 155 */ { kind: 'if', file, line: 1029, column: 59, text: 'satellite in satellites' },
  /* 156 */ { kind: 'assign', file, line: 1073, column: 5, text: 'parting := parting - { satellite }', field: 'parting' },
  /* 157 */ { kind: 'when', file, line: 1074, column: 10, text: 'get(sessions, satellite) is Some(session)', reason: 'the satellite has no session here' },
  /* 158 */ { kind: 'assign', file, line: 1081, column: 5, text: 'parting := parting - { satellite }', field: 'parting' },
  /* 159 */ { kind: 'if', file, line: 1086, column: 8, text: 'satellite in open' },
  /* 160 */ { kind: 'assign', file, line: 1087, column: 5, text: 'sessions := sessions - { satellite }', field: 'sessions' },
  /* 161 */ { kind: 'assign', file, line: 1088, column: 5, text: 'open := open - { satellite }', field: 'open' },
  /* 162 */ { kind: 'assign', file, line: 1089, column: 5, text: 'stamping := stamping - { satellite }', field: 'stamping' },
  /* 163 */ { kind: 'if', file, line: 1097, column: 8, text: 'not missed and received > 0 and Some(news[received - 1].place) == last' },
  /* 164 */ { kind: 'if', file, line: 1099, column: 12, text: 'isFor(entry.news, satellite)' },
  /* 165 */ { kind: 'if', file, line: 1103, column: 10, text: 'lead > 0' },
  /* 166 */ { kind: 'assign', file, line: 1107, column: 5, text: 'open := open + { satellite }', field: 'open' },
  /* 167 */ { kind: 'assign', file, line: 237, column: 5, text: 'alike := if alike == {} then survivors else alike & survivors', field: 'alike' },
  /* 168 */ { kind: 'assign', file, line: 238, column: 5, text: 'part := first(alike)', field: 'part' },
  /* 169 */ { kind: 'assign', file, line: 239, column: 5, text: 'ending := true', field: 'ending' },
  /* 170 */ { kind: 'assign', file, line: 241, column: 24, text: 'straggling := now', field: 'straggling' },
  /* 171 */ { kind: 'assign', file, line: 244, column: 5, text: 'ring := installed', field: 'ring' },
  /* 172 */ { kind: 'assign', file, line: 245, column: 5, text: 'members := all', field: 'members' },
  /* 173 */ { kind: 'assign', file, line: 246, column: 5, text: 'index := unsynchronised', field: 'index' },
  /* 174 */ { kind: 'assign', file, line: 247, column: 5, text: 'ending := false', field: 'ending' },
  /* 175 */ { kind: 'assign', file, line: 248, column: 5, text: 'listed := {}', field: 'listed' },
  /* 176 */ { kind: 'assign', file, line: 249, column: 5, text: 'older := {}', field: 'older' },
  /* 177 */ { kind: 'when', file, line: 271, column: 10, text: 'done == ring', reason: 'the message belongs to an earlier ring' },
  /* 178 */ { kind: 'assign', file, line: 272, column: 5, text: 'round := 0', field: 'round' },
  /* 179 */ { kind: 'when', file, line: 292, column: 10, text: 'now != quorate', reason: 'the quorum state is unchanged' },
  /* 180 */ { kind: 'assign', file, line: 293, column: 5, text: 'quorate := now', field: 'quorate' },
  /* 181 */ { kind: 'if', file, line: 294, column: 8, text: 'offered is Some(_)' },
  /* 182 */ { kind: 'when', file, line: 299, column: 10, text: 'not uneven()', reason: 'the message belongs to an earlier ring' },
  /* 183 */ { kind: 'assign', file, line: 300, column: 5, text: 'index := index + 1', field: 'index' },
  /* 184 */ { kind: 'when', file, line: 303, column: 14, text: 'theirs == ring and since == round and source == None', reason: 'the report belongs to an earlier round, or is not needed' },
  /* 185 */ { kind: 'if', file, line: 305, column: 12, text: 'reports == {}' },
  /* 186 */ { kind: 'assign', file, line: 306, column: 11, text: 'awaited := if summary.parents == {} then members else members & summary.parents', field: 'awaited' },
  /* 187 */ { kind: 'assign', file, line: 308, column: 9, text: 'reports[from] := summary', field: 'reports' },
  /* 188 */ { kind: 'when', file, line: 312, column: 14, text: 'theirs == ring and since == round and source == Some(from)', reason: 'the message belongs to an earlier round' },
  /* 189 */ { kind: 'assign', file, line: 313, column: 9, text: 'incoming := some with { known: incoming.known + some.known, prefers: incoming.prefers + some.prefers }', field: 'incoming' },
  /* 190 */ { kind: 'if', file, line: 314, column: 12, text: 'complete' },
  /* 191 */ { kind: 'if', file, line: 318, column: 12, text: 'source == None' },
  /* 192 */ { kind: 'assign', file, line: 461, column: 5, text: 'known := { s: k with { tried: {}, own: {}, gone: true } for s, k in known }', field: 'known' },
  /* 193 */ { kind: 'when', file, line: 468, column: 10, text: 'not uneven()', reason: 'the message belongs to an earlier ring' },
  /* 194 */ { kind: 'assign', file, line: 469, column: 5, text: 'index := index + 1', field: 'index' },
  /* 195 */ { kind: 'if', file, line: 474, column: 12, text: 'quorum()' },
  /* 196 */ { kind: 'when', file, line: 500, column: 10, text: 'not uneven()', reason: 'the message belongs to an earlier ring' },
  /* 197 */ { kind: 'assign', file, line: 501, column: 5, text: 'index := index + 1', field: 'index' },
  /* 198 */ { kind: 'assign', file, line: 502, column: 5, text: 'at := here()', field: 'at' },
  /* 199 */ { kind: 'where', file, line: 506, column: 40, text: 'whose(s) == Claimed(parent: from, bond: epoch)' },
  /* 200 */ { kind: 'where', file, line: 512, column: 30, text: 'has(from, s, epoch)' },
  /* 201 */ { kind: 'if', file, line: 513, column: 12, text: 'whose(s) is Held(_, _)' },
  /* 202 */ { kind: 'assign', file, line: 514, column: 9, text: 'known[s].tried := known[s].tried + { from }', field: 'known' },
  /* 203 */ { kind: 'where', file, line: 518, column: 29, text: 'has(from, s, epoch)' },
  /* 204 */ { kind: 'assign', file, line: 520, column: 9, text: 'known[s] := known[s] with { tried: members, gone: true }', field: 'known' },
  /* 205 */ { kind: 'where', file, line: 524, column: 42, text: 'has(from, s, epoch) and part == None' },
  /* 206 */ { kind: 'if', file, line: 528, column: 12, text: 'from == self' },
  /* 207 */ { kind: 'if', file, line: 532, column: 12, text: 'from == self' },
  /* 208 */ { kind: 'if', file, line: 537, column: 12, text: 'not quorum()' },
  /* 209 */ { kind: 'if', file, line: 543, column: 8, text: 'intact and content != Regroup' },
  /* 210 */ { kind: 'assign', file, line: 591, column: 5, text: 'pending := {}', field: 'pending' },
  /* 211 */ { kind: 'assign', file, line: 710, column: 5, text: 'found := 0', field: 'found' },
  /* 212 */ { kind: 'when', file, line: 711, column: 10, text: 'size(absent) > 0', reason: 'no satellite is absent' },
  /* 213 */ { kind: 'when', file, line: 713, column: 10, text: 'withRoom(room(), takers() + reserves()) != {}', reason: 'no parent has free capacity' },
  /* 214 */ { kind: 'assign', file, line: 715, column: 5, text: 'cursor := if size(ahead) > most then Some(ahead[most - 1]) else None', field: 'cursor' },
  /* 215 */ { kind: 'if', file, line: 716, column: 8, text: 'size(absent) > config.retries and cursor == None' },
  /* 216 */ { kind: 'assign', file, line: 716, column: 59, text: 'sweep := (sweep + 1) mod 4', field: 'sweep' },
  /* 217 */ { kind: 'if', file, line: 737, column: 8, text: 'offered != Some(config.parents)' },
  /* 218 */ { kind: 'assign', file, line: 782, column: 5, text: 'requests := requests + { request }', field: 'requests' },
  /* 219 */ { kind: 'when', file, line: 872, column: 10, text: 'from in members', reason: 'a satellite\'s message is logged when it is applied' },
  /* 220 */ { kind: 'when', file, line: 874, column: 10, text: 'carried(payload)', reason: 'the payload is not relayed to satellites' },
  /* 221 */ { kind: 'if', file, line: 875, column: 8, text: 'uneven()' },
  /* 222 */ { kind: 'assign', file, line: 880, column: 5, text: 'index := index + 1', field: 'index' },
  /* 223 */ { kind: 'when', file, line: 881, column: 10, text: 'isHeard(payload, from)', reason: 'no satellite is a recipient' },
  /* 224 */ { kind: 'when', file, line: 885, column: 10, text: 'from in members', reason: 'a satellite\'s message is logged when it is applied' },
  /* 225 */ { kind: 'when', file, line: 887, column: 10, text: 'carried(payload)', reason: 'the payload is not relayed to satellites' },
  /* 226 */ { kind: 'when', file, line: 889, column: 10, text: 'not recipients subset members', reason: 'no satellite is a recipient' },
  /* 227 */ { kind: 'if', file, line: 890, column: 8, text: 'uneven()' },
  /* 228 */ { kind: 'when', file, line: 898, column: 10, text: 'from in members', reason: 'a satellite\'s message is logged when it is applied' },
  /* 229 */ { kind: 'when', file, line: 900, column: 10, text: 'carried(payload)', reason: 'the payload is not relayed to satellites' },
  /* 230 */ { kind: 'if', file, line: 901, column: 8, text: 'not uneven()' },
  /* 231 */ { kind: 'assign', file, line: 901, column: 23, text: 'index := index + 1', field: 'index' },
  /* 232 */ { kind: 'when', file, line: 903, column: 10, text: 'isHeard(payload, from)', reason: 'no satellite is a recipient' },
  /* 233 */ { kind: 'when', file, line: 934, column: 10, text: 'service == 2', reason: 'another service is synchronising' },
  /* 234 */ { kind: 'if', file, line: 936, column: 10, text: 'k.own != {}' },
  /* 235 */ { kind: 'when', file, line: 941, column: 10, text: 'service == 2', reason: 'another service has synchronised' },
  /* 236 */ { kind: 'assign', file, line: 943, column: 26, text: 'directory := withOwn(directory, n, get(listed, n) ?? {})', field: 'directory' },
  /* 237 */ { kind: 'when', file, line: 1036, column: 10, text: 'get(sessions, peer) is Some(_) and peer not in open', reason: 'no handshake with the satellite is in progress' },
  /* 238 */ { kind: 'assign', file, line: 1037, column: 5, text: 'sessions[peer].debt := Some(outbox)', field: 'sessions' },
  /* 239 */ { kind: 'assign', file, line: 1038, column: 5, text: 'stamping := stamping + { peer }', field: 'stamping' },
  /* 240 */ { kind: 'when', file, line: 1042, column: 10, text: 'get(sessions, peer) is Some(session) and session.bond == epoch', reason: 'the message belongs to an earlier session' },
  /* 241 */ { kind: 'when', file, line: 1042, column: 51, text: 'session.bond == epoch', reason: 'the message belongs to an earlier session' },
  /* 242 */ { kind: 'assign', file, line: 1043, column: 5, text: 'sessions[peer] := session with { life: incarnation, last: last, debt: None }', field: 'sessions' },
  /* 243 */ { kind: 'when', file, line: 1048, column: 10, text: 'carried(numbered.payload)', reason: 'satellites may not send this payload' },
  /* 244 */ { kind: 'when', file, line: 1049, column: 10, text: 'get(sessions, peer) is Some(session) and session.life > 0', reason: 'the satellite has no session, or has not reported its incarnation' },
  /* 245 */ { kind: 'when', file, line: 1049, column: 51, text: 'session.life > 0', reason: 'the satellite has no session, or has not reported its incarnation' },
  /* 246 */ { kind: 'when', file, line: 1060, column: 10, text: 'get(sessions, peer) == None or sessions[peer].bond == epoch', reason: 'the message belongs to an earlier session' },
  /* 247 */ { kind: 'when', file, line: 1066, column: 10, text: 'get(sessions, peer) is Some(_) and sessions[peer].bond == epoch', reason: 'the message belongs to an earlier session' },
]

const rules: Rules<ParentConfig, ParentState> = {
  state: [
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'index', shape: { kind: 'int' }, durable: false },
    { name: 'part', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'alike', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'ending', shape: { kind: 'bool' }, durable: false },
    { name: 'straggling', shape: { kind: 'bool' }, durable: false },
    { name: 'lead', shape: { kind: 'int' }, durable: false },
    { name: 'quorate', shape: { kind: 'bool' }, durable: false },
    { name: 'round', shape: { kind: 'int' }, durable: false },
    {
      name: 'offered',
      shape: { kind: 'option', of: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
      durable: false,
    },
    { name: 'reports', shape: { kind: 'map', key: { kind: 'node' }, of: StanceShape }, durable: false },
    { name: 'older', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'at', shape: PlaceShape, durable: false },
    { name: 'intact', shape: { kind: 'bool' }, durable: false },
    { name: 'came', shape: PlaceShape, durable: false },
    { name: 'lapsed', shape: { kind: 'option', of: PlaceShape }, durable: false },
    { name: 'known', shape: { kind: 'map', key: { kind: 'node' }, of: KnownShape }, durable: false },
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
    { name: 'stamping', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'parting', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'news', shape: { kind: 'list', of: EntryShape }, durable: false },
    { name: 'weight', shape: { kind: 'int' }, durable: false },
    { name: 'unmarked', shape: { kind: 'int' }, durable: false },
    { name: 'unmarkedWeight', shape: { kind: 'int' }, durable: false },
    { name: 'dropped', shape: PlaceShape, durable: false },
    { name: 'directory', shape: DirectoryShape, durable: false },
    {
      name: 'listed',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: GroupPidShape } },
      durable: false,
    },
    { name: 'delivered', shape: { kind: 'map', key: { kind: 'node' }, of: StampShape }, durable: false },
    { name: 'requests', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'awaited', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Waiting'] },
    { name: 'source', shape: { kind: 'option', of: { kind: 'node' } }, durable: false, phases: ['Waiting'] },
    { name: 'incoming', shape: KnowledgeShape, durable: false, phases: ['Waiting'] },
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
    { name: 'found', shape: { kind: 'int' }, durable: false, phases: ['Acting'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ParentState, Open<ParentState>>(before, write),
}

/** spec/satellite/parent.mu:78 */
export const Parent: Machine<ParentConfig, ParentState, {
  hears: Transitional
    | Straggling
    | Regular
    | SyncDone
    | QuorumChanged
    | Told
    | SatellitesReloaded
    | SteerSatellites
    | Deliver
    | Turn
    | Activate
    | Lost,
  emits: Tell
    | OlderParent
    | Deliver
    | SatelliteIdTaken
    | SatelliteLost
    | Adopted
    | SatellitesSteered
    | Unlinked
    | Linked
    | Orphaned
    | SatelliteLeft,
  messages: Owes | Welcome | Up | Leaving | Taken | Ahead | Hello | Mark | Relayed | Down | Roster | Release,
}> = {
  kind: 'machine',
  name: 'Parent',
  module: 'satellite/parent',
  hash: '9d627f7f9f034e133eec3703571aa5bfc8265c258b7fafc8d1c8f1e957e1da6e',
  config: settings.fields,
  phases: ['Waiting', 'Acting', 'Idle'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'again', tag: true, fields: [] },
    { kind: 'record', name: 'stalled', tag: true, fields: [] },
    { kind: 'record', name: 'grace', tag: true, fields: [] },
  ],
  receives: [OwesShape, WelcomeShape, UpShape, LeavingShape, TakenShape, AheadShape],
  hears: [
    TransitionalShape,
    StragglingShape,
    RegularShape,
    SyncDoneShape,
    QuorumChangedShape,
    ToldShape,
    SatellitesReloadedShape,
    SteerSatellitesShape,
    DeliverShape,
    TurnShape,
    ActivateShape,
    LostShape,
  ],
  sends: [HelloShape, MarkShape, RelayedShape, DownShape, RosterShape, ReleaseShape],
  emits: [
    TellShape,
    OlderParentShape,
    DeliverShape,
    SatelliteIdTakenShape,
    SatelliteLostShape,
    AdoptedShape,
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
  quick: quickStep(rules, copy, settleOfParent),
}
