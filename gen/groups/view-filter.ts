// Written by `npm run gen` from spec/groups/view-filter.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  append,
  drop,
  emptyMap,
  emptySet,
  first,
  get,
  given,
  has,
  intersect,
  keysOf,
  only,
  pairs,
  put,
  size,
  subset,
  union,
  valuesOf,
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
import {
  type CameAlong,
  CameAlongShape,
  type Cast,
  CastShape,
  type Cause,
  CauseShape,
  type Dropped,
  DroppedShape,
  type Early,
  EarlyShape,
  type Event,
  type Gone,
  GoneShape,
  type Heard,
  HeardShape,
  type Judged,
  JudgedShape,
  type LeaveGroup,
  LeaveGroupShape,
  type Name,
  NameShape,
  type Outcome,
  type Position,
  type Published,
  PublishedShape,
  type Quorum,
  QuorumShape,
  type Reason,
  ReasonShape,
  type Received,
  ReceivedShape,
  type Restarted,
  RestartedShape,
  type Returns,
  ReturnsShape,
  type RingInstalled,
  RingInstalledShape,
  type ToGroup,
  ToGroupShape,
  later,
} from '../groups/view-filter-messages.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../totem/saves.ts'
import {
  type GroupMessage,
  type Memory,
  MemoryShape,
  type Report,
  ReportShape,
  type Ring,
  type Stamp,
  StampShape,
  type Standing,
  StandingShape,
  type View,
  type ViewId,
  ViewShape,
} from '../totem/types.ts'

/**
 * Virtual synchrony over extended virtual synchrony: a filter between the ring and a group of stateful processes.
 *
 * Extended virtual synchrony merges partitions, but replicated state cannot be merged. A process is *dirty* if it has state, and
 * *clean* otherwise. Its *company* is the set of nodes that were with it in every ring since its view was installed. Dirty processes
 * with the same view and company form a *part*. At most one part continues, clean processes join it, and all other dirty processes are
 * evicted and must restart. If no part can be chosen safely, the group blocks and reports why. A *lineage* is a sequence of views that
 * continue one state, numbered by *generation*.
 *
 * A dirty process has the standing `Active`. An *incarnation* is one start of a process. A *round* is one exchange of reports on a ring,
 * and a *stamp* is a ring id with a round number.
 *
 * Messages. Filters multicast `GroupMessage`s: `State` (a node's report), `Ready` (the next view is stored), `Named` (an
 * administrator's choice of part), `Enters`, `Leaves` and `App` (application data). The signals are declared in
 * `groups/view-filter-messages`.
 *
 * A normal run:
 *
 * 1. A ring is installed, or a process enters or leaves. The filter enters `Exchanging`.
 * 2. Once it knows whether the ring is quorate, each node multicasts `State`. The report carries that result, so all members decide at
 * the same point of the total order.
 * 3. With all reports delivered, each node computes `outcome` (in the part `groups/view-filter-decision`). It enters `Blocked`, or
 * stores the next view in `memory`, multicasts `Ready` and enters `Installing`.
 * 4. When every `Ready` is delivered, each node installs the view or evicts its process, and enters `Stable`.
 *
 * Invariants. `groups/properties` states VS1 to VS9: in short, all dirty processes of a view come from one previous view,
 * in which they received the same messages.
 * `Views3`, `Views4` and `Pair` (groups/models/view-filter) check them with exchanges that always complete, `Late2` and `Late3`
 * (groups/models/view-filter-delayed) with interrupted ones, and `Viewed2` (groups/models/views) with votequorum.
 *
 * Design notes:
 *
 * - Nodes without a process take part in the exchange too, so that every quorum has a node that remembers the latest view.
 * - Parts are distinguished by company, not by previous ring: after an undecided exchange, different parts share a previous ring
 * (mutant LastRingIsEnough).
 * - All members store a view before any installs it (mutant InstallsAtOnce), and a sole part does not continue if a node remembers a
 * later view (mutant NoMemory). Otherwise a stale node that meets only restarted ones could reuse a generation or revive an old state.
 * - A lineage is identified by the stamp of its first view. A node id and incarnation would not do, because a node may start two
 * lineages in one incarnation. If an administrator chooses a part although a later view exists, that part starts a new lineage.
 *
 * Limits. Incarnation numbers come from a counter on disk, and are not random. Unlike dlm_controld, the filter never chooses a part by
 * its size, because size alone is not safe. No view is installed without quorum. State transfer is left to the application, and starts
 * at the view that lists a process in `joined`. A loss of quorum without a new ring or round takes effect with the next one. A filter
 * serves one group. A paused node is treated as a slow one.
 */

const file = 'spec/groups/view-filter.mu'
const { int, itemAt, min, valueAt } = partialOps(file)

const Ring$ = maker<Ring>('rep', 'seq')
const Stamp$ = maker<Stamp>('ring', 'round')
const Ready$ = maker<GroupMessage>('kind', 'at')
const Cast$ = maker<Cast>('kind', 'message')
const Nodes$ = maker<Event>('kind', 'members')
const Early$ = maker<Early>('ring', 'quorate')
const Dropped$ = maker<Dropped>('kind', 'bodies')
const App$ = maker<GroupMessage>('kind', 'view', 'body')
const Leaves$ = maker<GroupMessage>('kind', 'incarnation')
const View$ = maker<View>('id', 'members', 'joined', 'left')
const Enters$ = maker<GroupMessage>('kind')
const Named$ = maker<GroupMessage>('kind', 'at', 'winner')
const Position$ = maker<Position>('at', 'position')
const Published$ = maker<Published>('kind', 'position', 'event')
const Report$ = maker<Report>('at', 'incarnation', 'standing', 'view', 'company', 'memory', 'quorate', 'steady')
const State$ = maker<GroupMessage>('kind', 'report')
const Judged$ = maker<Judged>('kind', 'at', 'foreign')
const Blocks$ = maker<Event>('kind', 'reason')
const Memory$ = maker<Memory>('view', 'members', 'included')
const AwaitSave$ = maker<AwaitSave>('kind', 'owner', 'number')
const Installs$ = maker<Event>('kind', 'view')
const Evicts$ = maker<Event>('kind', 'view', 'cause')
const QuorumIs$ = maker<Event>('kind', 'quorate')
const Gone$ = maker<Gone>('kind')
const Received$ = maker<Received>('kind', 'view', 'body', 'from')
const Waits$ = maker<Outcome>('kind', 'reason')
const Goes$ = maker<Outcome>('kind', 'view')
const ViewId$ = maker<ViewId>('lineage', 'generation')

export type ViewFilterPhase = 'Waiting' | 'Exchanging' | 'Installing' | 'Stable' | 'Blocked'

export interface ViewFilterConfig {
  /** Whether this node has a group with views. */
  readonly enabled: boolean
  /** The nodes that take part in the exchange, with or without a process. The default is every node of the ring. */
  readonly participants: SortedSet<NodeId> | null
  /** Whether a process is in the group from the start of the node. Otherwise it joins explicitly. */
  readonly present: boolean
  /**
   * Whether at most one partition can be quorate. If not, as with two_node, the group blocks while a member of the latest view is
   * absent, until `NameWinner` confirms that it was fenced.
   */
  readonly uniqueQuorum: boolean
  /** Whether `Ready` waits for the save of its view (see `totem/saves`). Daemons set this. */
  readonly awaitsSaves: boolean
}

export interface ViewFilterState {
  readonly phase: ViewFilterPhase
  readonly incarnation: number
  /** The last view that an exchange decided on this node, whether or not it was installed. */
  readonly memory: Memory | null
  /** The current ring and round. */
  readonly at: Stamp
  readonly members: SortedSet<NodeId>
  /** Whether the current ring is quorate, or `None` while that is unknown. */
  readonly verdict: boolean | null
  /** A quorum result that arrived before its ring. */
  readonly early: Early | null
  readonly standing: Standing
  readonly view: View | null
  /** The nodes that were with this node in every ring since its view was installed. */
  readonly company: SortedSet<NodeId>
  /** Every ring since the view was installed is known to have been quorate. */
  readonly steady: boolean
  /**
   * True between the transitional and the regular configuration. Deliveries still belong to the old view, and new messages wait.
   */
  readonly closing: boolean
  /** The process's messages that have not been delivered back to this node yet. */
  readonly pending: List<string>
  /** The number of membership events published in this round. */
  readonly position: number
  /** The exchanges whose view is being saved, oldest first. */
  readonly unsavedViews: List<Stamp>
  readonly reports: SortedMap<NodeId, Report>
  /** The node whose part an administrator or fencer has chosen to continue. */
  readonly named: NodeId | null
  readonly reason: Reason
  readonly next: View | null
  readonly ready: SortedSet<NodeId>
  /** The cause to report if this node's process is evicted. */
  readonly cause: Cause
  readonly armed: SortedSet<Named>
}

type ViewFilterGiven = Given<ViewFilterConfig>
type ViewFilterReading = Reading<ViewFilterConfig, ViewFilterState>
type ViewFilterWork = Work<ViewFilterConfig, ViewFilterState>

/** The state before `start`. */
function fresh({ config, self }: ViewFilterGiven): ViewFilterState {
  return {
    phase: 'Waiting',
    incarnation: 0,
    memory: null,
    at: Stamp$({ ring: Ring$({ rep: self, seq: 0 }), round: 0 }),
    members: emptySet<NodeId>(),
    verdict: null,
    early: null,
    standing: config.present ? 'Clean' : 'Left',
    view: null,
    company: emptySet<NodeId>(),
    steady: false,
    closing: false,
    pending: List.of<string>(),
    position: 0,
    unsavedViews: List.of<Stamp>(),
    reports: emptyMap<NodeId, Report>(),
    named: null,
    reason: 'Nobody',
    next: null,
    ready: emptySet<NodeId>(),
    cause: 'WasBehind',
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ViewFilterState): Open<ViewFilterState> {
  return {
    phase: state.phase,
    incarnation: state.incarnation,
    memory: state.memory,
    at: state.at,
    members: state.members,
    verdict: state.verdict,
    early: state.early,
    standing: state.standing,
    view: state.view,
    company: state.company,
    steady: state.steady,
    closing: state.closing,
    pending: state.pending,
    position: state.position,
    unsavedViews: state.unsavedViews,
    reports: state.reports,
    named: state.named,
    reason: state.reason,
    next: state.next,
    ready: state.ready,
    cause: state.cause,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<ViewFilterState>, first: ViewFilterState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Exchanging' && phase !== 'Blocked' && phase !== 'Installing' && !same(state.reports, first.reports)) {
    state.reports = first.reports
    settled = true
  }
  if (phase !== 'Exchanging' && phase !== 'Blocked' && !same(state.named, first.named)) {
    state.named = first.named
    settled = true
  }
  if (phase !== 'Blocked' && !same(state.reason, first.reason)) {
    state.reason = first.reason
    settled = true
  }
  if (phase !== 'Installing' && !same(state.next, first.next)) {
    state.next = first.next
    settled = true
  }
  if (phase !== 'Installing' && !same(state.ready, first.ready)) {
    state.ready = first.ready
    settled = true
  }
  if (phase !== 'Installing' && !same(state.cause, first.cause)) {
    state.cause = first.cause
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: ViewFilterPhase): Reaction<ViewFilterWork> {
  return match<string, Reaction<ViewFilterWork>>(name)
    .with('SaveEnded', () => (x, { body }) => onSaveEnded(x, body as SaveEnded))
    .with('start', () => x => onStart(x))
    .with('CameAlong', () => (x, { body }) => onCameAlong(x, body as CameAlong))
    .with('RingInstalled', () => (x, { body }) => onRingInstalled(x, body as RingInstalled))
    .with('Quorum', () => (x, { body }) => onQuorum(x, body as Quorum))
    .with('Heard', () => (x, { body }) => onHeard(x, body as Heard))
    .with('ToGroup', () => (x, { body }) => onToGroup(x, body as ToGroup))
    .with('LeaveGroup', () => x => onLeaveGroup(x))
    .with('Returns', () => (x, { body }) => onReturns(x, body as Returns))
    .with('Restarted', () => x => onRestarted(x))
    .with('Name', () => (x, { body }) => onName(x, body as Name))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/view-filter.mu:177 */
function onSaveEnded(x: ViewFilterWork, { owner }: SaveEnded): void {
  const { state } = x
  // another machine waits for it
  if (!x.asked(50, owner === 'ViewFilter' && size(state.unsavedViews) !== 0)) return x.refuse(50)
  if (x.asked(51, same(itemAt(state.unsavedViews, 0, '179:8'), state.at))) {
    x.emit(Cast$({ kind: 'Cast', message: Ready$({ kind: 'Ready', at: itemAt(state.unsavedViews, 0, '179:63') }) }))
  }
  state.unsavedViews = x.wrote(52, drop(state.unsavedViews, 1))
}

/** spec/groups/view-filter.mu:207 */
function onStart(x: ViewFilterWork): void {
  const { config, state } = x
  if (!x.asked(53, config.enabled)) return x.refuse(53) // this node has no group with views
  state.incarnation = x.wrote(54, int(state.incarnation + 1, '209:20'))
}

/** spec/groups/view-filter.mu:212 */
function onCameAlong(x: ViewFilterWork, { members: along }: CameAlong): void {
  const { config, self, state } = x
  if (!x.asked(55, config.enabled)) return x.refuse(55) // this node has no group with views
  state.closing = x.wrote(56, true)
  state.company = x.wrote(57, intersect(state.company, union(along, setOf<NodeId>([self]))))
}

/** spec/groups/view-filter.mu:219 */
function onRingInstalled(x: ViewFilterWork, { ring, members: installed }: RingInstalled): void {
  const { config, state } = x
  if (!x.asked(58, config.enabled)) return x.refuse(58) // this node has no group with views
  state.steady = x.wrote(59, state.steady && state.verdict === true)
  state.verdict = x.wrote(60, null)
  state.at = x.wrote(61, Stamp$({ ring, round: 0 }))
  state.members = x.wrote(62, given(config.participants, it => it === null ? installed : intersect(installed, it)))
  state.closing = x.wrote(63, false)
  state.position = x.wrote(64, 0)
  publish(x, Nodes$({ kind: 'Nodes', members: installed }))
  const result = state.early
  matched: {
    if (result !== null) {
      if (x.asked(65, same(result.ring, ring))) {
        recordQuorum(x, result.quorate)
        break matched
      }
    }
    {
      break matched
    }
  }
  startExchange(x)
}

/** spec/groups/view-filter.mu:235 */
function onQuorum(x: ViewFilterWork, { ring, quorate }: Quorum): void {
  const { state } = x
  state.early = x.wrote(66, Early$({ ring, quorate }))
  if (!x.asked(67, same(ring, state.at.ring))) return x.refuse(67) // of another ring
  const before2 = state.verdict
  recordQuorum(x, quorate)
  if (x.asked(68, state.verdict !== before2 && (state.phase === 'Exchanging' || state.phase === 'Blocked'))) {
    report(x)
  }
}

/** spec/groups/view-filter.mu:261 */
function onHeard(x: ViewFilterWork, { message, from: peer }: Heard): void {
  const { self, state } = x
  if (!x.asked(69, takesPart(x, peer))) return x.refuse(69) // the sender is not a participant
  if (message.kind === 'State') {
    const { report: r } = message
    receiveReport(x, peer, r)
  } else if (message.kind === 'Ready') {
    const { at: stamp } = message
    receiveReady(x, peer, stamp)
  } else if (message.kind === 'Named') {
    const { at: stamp2, winner: who } = message
    receiveWinner(x, stamp2, who)
  } else if (message.kind === 'Enters') {
    nextRound(x)
  } else if (message.kind === 'Leaves') {
    const { incarnation: which } = message
    if (x.asked(70, peer === self && which === state.incarnation)) {
      completeLeave(x)
    }
    nextRound(x)
  } else {
    const { view: id, body: body2 } = message
    receiveMessage(x, peer, id, body2)
  }
}

/** spec/groups/view-filter.mu:333 */
function onToGroup(x: ViewFilterWork, { body: body2 }: ToGroup): void {
  const { state } = x
  if (x.asked(71, state.standing === 'Evicted' || state.standing === 'Left')) {
    x.emit(Dropped$({ kind: 'Dropped', bodies: List.of<string>(body2) }))
  } else {
    state.pending = x.wrote(72, append(state.pending, body2))
    const v = state.view
    matched: {
      if (v !== null) {
        if (x.asked(73, state.phase === 'Stable' && !state.closing)) {
          x.emit(Cast$({ kind: 'Cast', message: App$({ kind: 'App', view: v.id, body: body2 }) }))
          break matched
        }
      }
      {
        x.ignore('it waits for the next view')
        break matched
      }
    }
  }
}

/** spec/groups/view-filter.mu:345 */
function onLeaveGroup(x: ViewFilterWork): void {
  const { state } = x
  // it is not in the group
  if (!x.asked(74, state.standing === 'Clean' || state.standing === 'Active')) return x.refuse(74)
  x.emit(Cast$({ kind: 'Cast', message: Leaves$({ kind: 'Leaves', incarnation: state.incarnation }) }))
}

/**
 * A process that returns with state is dirty. It forms a part of its own, since it may have missed messages. It was not a member of
 * any view stored after its own. (spec/groups/view-filter.mu:352)
 */
function onReturns(x: ViewFilterWork, { known: id }: Returns): void {
  const { self, state } = x
  if (!x.asked(75, state.standing === 'Left')) return x.refuse(75) // only a process that left can rejoin
  state.standing = x.wrote(76, 'Active')
  const v = state.view
  matched: {
    if (v !== null) {
      if (x.asked(77, same(v.id, id))) {
        x.ignore('the view that this node knows')
        break matched
      }
    }
    {
      state.view = x.wrote(
        78,
        View$({ id, members: emptyMap<NodeId, number>(), joined: emptySet<NodeId>(), left: emptySet<NodeId>() }),
      )
      break matched
    }
  }
  const m = state.memory
  matched2: {
    if (m !== null) {
      if (x.asked(79, later(m.view, id))) {
        state.memory = x.wrote(80, alter(m, { included: false }))
        break matched2
      }
    }
    {
      break matched2
    }
  }
  state.company = x.wrote(81, setOf<NodeId>([self]))
  state.steady = x.wrote(82, false)
  x.emit(Cast$({ kind: 'Cast', message: Enters$({ kind: 'Enters' }) }))
}

/** spec/groups/view-filter.mu:365 */
function onRestarted(x: ViewFilterWork): void {
  const { state } = x
  state.incarnation = x.wrote(83, int(state.incarnation + 1, '366:20'))
  state.standing = x.wrote(84, 'Clean')
  state.view = x.wrote(85, null)
  state.company = x.wrote(86, emptySet<NodeId>())
  state.steady = x.wrote(87, false)
  dropPending(x)
  x.emit(Cast$({ kind: 'Cast', message: Enters$({ kind: 'Enters' }) }))
}

/** spec/groups/view-filter.mu:375 */
function onName(x: ViewFilterWork, { winner: who }: Name): void {
  const { state } = x
  if (!x.asked(88, state.phase === 'Blocked')) return x.refuse(88) // nothing is blocked here
  x.emit(Cast$({ kind: 'Cast', message: Named$({ kind: 'Named', at: state.at, winner: who }) }))
}

/** spec/groups/view-filter.mu:122 */
function publish(x: ViewFilterWork, event: Event): void {
  const { state } = x
  state.position = x.wrote(0, int(state.position + 1, '123:17'))
  x.emit(Published$({ kind: 'Published', position: Position$({ at: state.at, position: state.position }), event }))
}

/** Starts an exchange, and discards the messages of the previous one. (spec/groups/view-filter.mu:128) */
function startExchange(x: ViewFilterWork): void {
  const { state } = x
  x.become(1, 'Exchanging')
  state.reports = x.wrote(2, emptyMap<NodeId, Report>())
  state.named = x.wrote(3, null)
  state.next = x.wrote(4, null)
  state.ready = x.wrote(5, emptySet<NodeId>())
  report(x)
}

/**
 * Multicasts this node's report, once both the ring and its quorum result are known.
 * (spec/groups/view-filter.mu:138)
 */
function report(x: ViewFilterWork): void {
  const { state } = x
  if (!x.asked(6, state.verdict !== null)) return // the ring's quorum is not known yet
  const quorate = state.verdict
  if (quorate !== null) {
    x.emit(Cast$({
      kind: 'Cast',
      message: State$({
        kind: 'State',
        report: Report$({
          at: state.at,
          incarnation: state.incarnation,
          standing: state.standing,
          view: state.view,
          company: state.company,
          memory: state.memory,
          quorate,
          steady: state.steady,
        }),
      }),
    }))
  } else {}
}

/**
 * Decides the exchange once all members have reported. `ExchangeDecided` only serves logs and monitors: its `foreign` lists the dirty
 * nodes outside this node's part. (spec/groups/view-filter.mu:145)
 */
function decideExchange(x: ViewFilterWork): void {
  const { config, self, state } = x
  if (!x.asked(7, subset(state.members, keysOf(state.reports)))) return // some members have not reported
  const it = outcome(x)
  if (it.kind === 'Waits') {
    const { reason: why } = it
    x.emit(Judged$({ kind: 'Judged', at: state.at, foreign: foreign(x) }))
    if (x.asked(8, state.phase !== 'Blocked' || why !== state.reason)) {
      publish(x, Blocks$({ kind: 'Blocks', reason: why }))
    }
    x.become(9, 'Blocked')
    state.reason = x.wrote(10, why)
  } else {
    const { view: coming } = it
    state.cause = x.wrote(11, whyNot(x))
    x.become(12, 'Installing')
    state.next = x.wrote(13, coming)
    state.ready = x.wrote(14, emptySet<NodeId>())
    state.memory = x.wrote(
      15,
      Memory$({
        view: coming.id,
        members: keysOf(coming.members),
        included: get(coming.members, self) === state.incarnation,
      }),
    )
    x.emit(Judged$({ kind: 'Judged', at: state.at, foreign: foreign(x) }))
    if (x.asked(16, config.awaitsSaves)) {
      state.unsavedViews = x.wrote(17, append(state.unsavedViews, state.at))
      x.emit(AwaitSave$({ kind: 'AwaitSave', owner: 'ViewFilter', number: 0 }))
    } else {
      x.emit(Cast$({ kind: 'Cast', message: Ready$({ kind: 'Ready', at: state.at }) }))
    }
  }
}

/** spec/groups/view-filter.mu:183 */
function installOrEvict(x: ViewFilterWork, coming: View): void {
  const { self, state } = x
  x.become(18, 'Stable')
  if (x.asked(19, get(coming.members, self) === state.incarnation)) {
    state.view = x.wrote(20, coming)
    state.standing = x.wrote(21, 'Active')
    state.company = x.wrote(22, state.members)
    state.steady = x.wrote(23, state.verdict === true)
    publish(x, Installs$({ kind: 'Installs', view: coming }))
    for (const body2 of state.pending.items) {
      x.emit(Cast$({ kind: 'Cast', message: App$({ kind: 'App', view: coming.id, body: body2 }) }))
    }
  } else if (x.asked(24, state.standing === 'Active')) {
    state.standing = x.wrote(25, 'Evicted')
    publish(x, Evicts$({ kind: 'Evicts', view: coming, cause: state.cause }))
    dropPending(x)
  }
}

/** Reports the pending messages as dropped. (spec/groups/view-filter.mu:200) */
function dropPending(x: ViewFilterWork): void {
  const { state } = x
  if (x.asked(26, size(state.pending) !== 0)) {
    x.emit(Dropped$({ kind: 'Dropped', bodies: state.pending }))
  }
  state.pending = x.wrote(27, List.of<string>())
}

/** spec/groups/view-filter.mu:243 */
function recordQuorum(x: ViewFilterWork, ringQuorate: boolean): void {
  const { state } = x
  const quorate = ringQuorate && mostTakePart(x)
  state.verdict = x.wrote(28, quorate)
  state.early = x.wrote(29, null)
  state.steady = x.wrote(30, state.steady && quorate)
  publish(x, QuorumIs$({ kind: 'QuorumIs', quorate }))
}

/**
 * Completes this process's leave. A process that was evicted in the meantime stays evicted.
 * (spec/groups/view-filter.mu:277)
 */
function completeLeave(x: ViewFilterWork): void {
  const { state } = x
  if (x.asked(31, state.standing !== 'Evicted')) {
    state.standing = x.wrote(32, 'Left')
    dropPending(x)
  }
  x.emit(Gone$({ kind: 'Gone' }))
}

/** spec/groups/view-filter.mu:285 */
function receiveReport(x: ViewFilterWork, peer: NodeId, r: Report): void {
  const { state } = x
  if (!x.asked(33, same(r.at, state.at))) return // the message belongs to another exchange
  if (!x.asked(34, state.phase === 'Exchanging' || state.phase === 'Blocked')) return // decided
  state.reports = x.wrote(35, put(state.reports, peer, r))
  decideExchange(x)
}

/** spec/groups/view-filter.mu:292 */
function receiveReady(x: ViewFilterWork, peer: NodeId, stamp: Stamp): void {
  const { state } = x
  if (!x.asked(36, same(stamp, state.at))) return // the message belongs to another exchange
  if (!x.asked(37, state.phase === 'Installing')) return // not asked
  state.ready = x.wrote(38, union(state.ready, setOf<NodeId>([peer])))
  if (x.asked(39, subset(state.members, state.ready))) {
    const coming = state.next
    if (coming !== null) {
      installOrEvict(x, coming)
    } else {}
  }
}

/** spec/groups/view-filter.mu:301 */
function receiveWinner(x: ViewFilterWork, stamp: Stamp, who: NodeId): void {
  const { state } = x
  if (!x.asked(40, same(stamp, state.at) && state.phase === 'Blocked')) return // no decision is pending
  // the named node has no state to continue from
  if (!x.asked(
    41,
    given(
      get(state.reports, who),
      it => it === null ? false : it.standing === 'Active' || it.standing === 'Clean' && size(active(x)) === 0,
    ),
  )) return
  state.named = x.wrote(42, who)
  decideExchange(x)
}

/**
 * Starts another exchange on the same ring, because a process entered or left.
 * (spec/groups/view-filter.mu:313)
 */
function nextRound(x: ViewFilterWork): void {
  const { state } = x
  if (!x.asked(43, size(state.members) !== 0)) return // there is no ring yet
  state.at = x.wrote(44, alter(state.at, { round: int(state.at.round + 1, '315:28') }))
  state.position = x.wrote(45, 0)
  startExchange(x)
}

/** spec/groups/view-filter.mu:320 */
function receiveMessage(x: ViewFilterWork, peer: NodeId, id: ViewId, body2: string): void {
  const { self, state } = x
  if (!x.asked(46, state.phase === 'Stable' && state.standing === 'Active')) return // no view is open
  if (!x.asked(47, given(state.view, it => it === null ? false : same(it.id, id)))) return // sent in another view
  if (x.asked(48, peer === self)) {
    state.pending = x.wrote(49, drop(state.pending, 1))
  }
  x.emit(Received$({ kind: 'Received', view: id, body: body2, from: peer }))
}

/** spec/groups/view-filter-decision.mu:9 */
function active({ state }: ViewFilterReading): SortedSet<NodeId> {
  return setOf<NodeId>(pairs(state.reports).filter(([n, r]) => r.standing === 'Active').map(([n, r]) => n))
}

/** spec/groups/view-filter-decision.mu:11 */
function clean({ state }: ViewFilterReading): SortedSet<NodeId> {
  return setOf<NodeId>(pairs(state.reports).filter(([n, r]) => r.standing === 'Clean').map(([n, r]) => n))
}

/**
 * The part of a node: the dirty nodes with the same view and the same company.
 * (spec/groups/view-filter-decision.mu:14)
 */
function partOf(x: ViewFilterReading, one: NodeId): SortedSet<NodeId> {
  const { state } = x
  return only(
    active(x),
    n => same(
      valueAt(state.reports, n, 'spec/groups/view-filter-decision.mu:15:33').view,
      valueAt(state.reports, one, 'spec/groups/view-filter-decision.mu:15:52').view,
    ) &&
      same(
        valueAt(state.reports, n, 'spec/groups/view-filter-decision.mu:15:74').company,
        valueAt(state.reports, one, 'spec/groups/view-filter-decision.mu:15:96').company,
      ),
  )
}

/** The parts, each represented by its lowest node. (spec/groups/view-filter-decision.mu:18) */
function parts(x: ViewFilterReading): SortedSet<NodeId> {
  return only(active(x), n => n === min(partOf(x, n), 'spec/groups/view-filter-decision.mu:18:60'))
}

/**
 * The dirty nodes outside this node's part. The set is empty unless this node is dirty.
 * (spec/groups/view-filter-decision.mu:21)
 */
function foreign(x: ViewFilterReading): SortedSet<NodeId> {
  const { self } = x
  return has(active(x), self) ? only(active(x), n => !has(partOf(x, self), n)) : emptySet<NodeId>()
}

/** The latest view that this part installed or was about to install. (spec/groups/view-filter-decision.mu:24) */
function latest(x: ViewFilterReading, part: NodeId): ViewId | null {
  const { state } = x
  let found: ViewId | null = idOf(x, part)
  for (const n of partOf(x, part).items) {
    const m = valueAt(state.reports, n, 'spec/groups/view-filter-decision.mu:27:10').memory
    matched: {
      if (m !== null) {
        if (m.included && isLaterThan(m.view, found)) {
          found = m.view
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return found
}

/** spec/groups/view-filter-decision.mu:34 */
function idOf({ state }: ViewFilterReading, one: NodeId): ViewId | null {
  const v = valueAt(state.reports, one, 'spec/groups/view-filter-decision.mu:34:39').view
  if (v === null) return null
  return v.id
}

/** spec/groups/view-filter-decision.mu:39 */
function isLaterThan(id: ViewId, known: ViewId | null): boolean {
  if (known === null) return true
  return later(id, known)
}

/**
 * Whether a member remembers a later view than this part's latest, so that the group continued without the part.
 * (spec/groups/view-filter-decision.mu:45)
 */
function isBehind(x: ViewFilterReading, part: NodeId): boolean {
  const { state } = x
  return valuesOf(state.reports).items.some(
    r => given(r.memory, it => it === null ? false : isLaterThan(it.view, latest(x, part)))
  )
}

/**
 * The parts that are not behind, and have a member whose every ring since its view was quorate.
 * (spec/groups/view-filter-decision.mu:53)
 */
function steadyParts(x: ViewFilterReading): SortedSet<NodeId> {
  const { state } = x
  return only(
    parts(x),
    n => !isBehind(x, n) &&
      partOf(x, n).items.some(m => valueAt(state.reports, m, 'spec/groups/view-filter-decision.mu:54:75').steady),
  )
}

/** The part that continues, if any. The size of a part never decides. (spec/groups/view-filter-decision.mu:57) */
function winner(x: ViewFilterReading): NodeId | null {
  const { state } = x
  const n = state.named
  if (n !== null) return has(active(x), n) ? min(partOf(x, n), 'spec/groups/view-filter-decision.mu:58:43') : null
  return size(parts(x)) === 1
    ? first(only(parts(x), n2 => !isBehind(x, n2)))
    : size(steadyParts(x)) === 1 ? first(steadyParts(x)) : null
}

/**
 * The absent members of the latest view that any member remembers. Unless quorum is unique, they may still be running it.
 * (spec/groups/view-filter-decision.mu:66)
 */
function missing({ state }: ViewFilterReading): SortedSet<NodeId> {
  let last2: Memory | null = null as Memory | null
  for (const r of valuesOf(state.reports).items) {
    const m = r.memory
    matched: {
      if (m !== null) {
        if (last2 === null ? true : later(m.view, last2.view)) {
          last2 = m
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  if (last2 === null) return emptySet<NodeId>()
  const m2 = last2
  return without(m2.members, keysOf(state.reports))
}

/**
 * The next generation of a lineage: one above all that any member has installed or stored.
 * (spec/groups/view-filter-decision.mu:84)
 */
function generation({ state }: ViewFilterReading, lineage: Stamp): number {
  let most: number = 0
  for (const r of valuesOf(state.reports).items) {
    const m = r.memory
    matched: {
      if (m !== null) {
        if (same(m.view.lineage, lineage)) {
          most = Math.max(most, m.view.generation)
          break matched
        }
      }
      {
        break matched
      }
    }
    const v = r.view
    matched2: {
      if (v !== null) {
        if (same(v.id.lineage, lineage)) {
          most = Math.max(most, v.id.generation)
          break matched2
        }
      }
      {
        break matched2
      }
    }
  }
  return int(most + 1, 'spec/groups/view-filter-decision.mu:90:12')
}

/** spec/groups/view-filter-decision.mu:93 */
function outcome(x: ViewFilterReading): Outcome {
  const { config, state } = x
  if (valuesOf(state.reports).items.some(r => !r.quorate)) {
    return Waits$({ kind: 'Waits', reason: 'NoQuorum' })
  }
  if (size(union(active(x), clean(x))) === 0) {
    return Waits$({ kind: 'Waits', reason: 'Nobody' })
  }
  if (!config.uniqueQuorum && state.named === null && size(missing(x)) !== 0) {
    return Waits$({ kind: 'Waits', reason: 'Unfenced' })
  }
  if (size(active(x)) === 0) {
    return Goes$({ kind: 'Goes', view: viewOf(x, state.at, emptySet<NodeId>(), emptyMap<NodeId, number>()) })
  }
  const part = winner(x)
  if (part === null) return Waits$({ kind: 'Waits', reason: size(parts(x)) === 1 ? 'Behind' : 'SeveralDirty' })
  return continueWith(x, part)
}

/**
 * The next view of the winning part. A named part that is behind starts a new lineage, since its next generation may be taken.
 * (spec/groups/view-filter-decision.mu:105)
 */
function continueWith(x: ViewFilterReading, part: NodeId): Outcome {
  const { state } = x
  const old = valueAt(state.reports, part, 'spec/groups/view-filter-decision.mu:105:48').view
  if (old === null) return Waits$({ kind: 'Waits', reason: 'Nobody' })
  return Goes$({
    kind: 'Goes',
    view: viewOf(x, isBehind(x, part) ? state.at : old.id.lineage, partOf(x, part), old.members),
  })
}

/** spec/groups/view-filter-decision.mu:110 */
function whyNot(x: ViewFilterReading): Cause {
  const { self, state } = x
  return state.named !== null
    ? 'WasNotNamed'
    : has(active(x), self) && isBehind(x, min(partOf(x, self), 'spec/groups/view-filter-decision.mu:112:43'))
        ? 'WasBehind'
        : 'WasNotSteady'
}

/** spec/groups/view-filter-decision.mu:115 */
function viewOf(
  x: ViewFilterReading,
  lineage: Stamp,
  continuing: SortedSet<NodeId>,
  old: SortedMap<NodeId, number>,
): View {
  const { state } = x
  const together = mapOf<NodeId, number>(
    pairs(state.reports).filter(([n, r]) => has(union(continuing, clean(x)), n)).map(
      ([n, r]) => [n, r.incarnation] as const
    ),
  )
  return View$({
    id: ViewId$({ lineage, generation: generation(x, lineage) }),
    members: together,
    joined: clean(x),
    left: setOf<NodeId>(pairs(old).filter(([n2, i]) => get(together, n2) !== i).map(([n2, i]) => n2)),
  })
}

/**
 * Any two quorums must share a node that stores views, so a majority of the participants is required too.
 * (spec/groups/view-filter.mu:252)
 */
function mostTakePart({ config, state }: ViewFilterReading): boolean {
  const all = config.participants
  if (all === null) return true
  return 2 * size(state.members) > size(all)
}

/** spec/groups/view-filter.mu:256 */
function takesPart({ config }: ViewFilterGiven, peer: NodeId): boolean {
  const all = config.participants
  if (all === null) return true
  return has(all, peer)
}

const settings: Settings<ViewFilterConfig> = {
  fields: [
    { name: 'enabled', shape: { kind: 'bool' }, optional: true },
    { name: 'participants', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } }, optional: true },
    { name: 'present', shape: { kind: 'bool' }, optional: true },
    { name: 'uniqueQuorum', shape: { kind: 'bool' }, optional: true },
    { name: 'awaitsSaves', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    enabled: () => false,
    participants: () => null,
    present: () => true,
    uniqueQuorum: () => true,
    awaitsSaves: () => false,
  },
  requires: [
    {
      holds: ({ config, self }) => given(config.participants, it => it === null ? true : has(it, self)),
      reason: 'this node is not one of those that take part in views',
    },
  ],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 123, column: 5, text: 'position := position + 1', field: 'position' },
  /* 1 */ { kind: 'assign', file, line: 129, column: 5, text: 'become Exchanging', field: 'phase' },
  /* 2 */ { kind: 'assign', file, line: 130, column: 5, text: 'reports := {}', field: 'reports' },
  /* 3 */ { kind: 'assign', file, line: 131, column: 5, text: 'named := None', field: 'named' },
  /* 4 */ { kind: 'assign', file, line: 132, column: 5, text: 'next := None', field: 'next' },
  /* 5 */ { kind: 'assign', file, line: 133, column: 5, text: 'ready := {}', field: 'ready' },
  /* 6 */ { kind: 'when', file, line: 139, column: 10, text: 'verdict is Some(quorate)', reason: 'the ring\'s quorum is not known yet' },
  /* 7 */ { kind: 'when', file, line: 146, column: 10, text: 'members subset keys(reports)', reason: 'some members have not reported' },
  /* 8 */ { kind: 'if', file, line: 150, column: 12, text: 'phase != Blocked or why != reason' },
  /* 9 */ { kind: 'assign', file, line: 151, column: 9, text: 'become Blocked', field: 'phase' },
  /* 10 */ { kind: 'assign', file, line: 152, column: 9, text: 'reason := why', field: 'reason' },
  /* 11 */ { kind: 'assign', file, line: 155, column: 9, text: 'cause := whyNot()', field: 'cause' },
  /* 12 */ { kind: 'assign', file, line: 156, column: 9, text: 'become Installing', field: 'phase' },
  /* 13 */ { kind: 'assign', file, line: 157, column: 9, text: 'next := Some(coming)', field: 'next' },
  /* 14 */ { kind: 'assign', file, line: 158, column: 9, text: 'ready := {}', field: 'ready' },
  /* 15 */ { kind: 'assign', file, line: 159, column: 9, text: 'memory := Some( Memory( view: coming.id, members: keys(coming.members), included: get(coming.members, self) == Some(incarnation) ) )', field: 'memory' },
  /* 16 */ { kind: 'if', file, line: 167, column: 12, text: 'config.awaitsSaves' },
  /* 17 */ { kind: 'assign', file, line: 168, column: 11, text: 'unsavedViews := append(unsavedViews, at)', field: 'unsavedViews' },
  /* 18 */ { kind: 'assign', file, line: 184, column: 5, text: 'become Stable', field: 'phase' },
  /* 19 */ { kind: 'if', file, line: 185, column: 8, text: 'get(coming.members, self) == Some(incarnation)' },
  /* 20 */ { kind: 'assign', file, line: 186, column: 7, text: 'view := Some(coming)', field: 'view' },
  /* 21 */ { kind: 'assign', file, line: 187, column: 7, text: 'standing := Active', field: 'standing' },
  /* 22 */ { kind: 'assign', file, line: 188, column: 7, text: 'company := members', field: 'company' },
  /* 23 */ { kind: 'assign', file, line: 189, column: 7, text: 'steady := verdict == Some(true)', field: 'steady' },
  /* 24 */ { kind: 'if', file, line: 192, column: 15, text: 'standing == Active' },
  /* 25 */ { kind: 'assign', file, line: 193, column: 7, text: 'standing := Evicted', field: 'standing' },
  /* 26 */ { kind: 'if', file, line: 201, column: 8, text: 'pending != []' },
  /* 27 */ { kind: 'assign', file, line: 202, column: 5, text: 'pending := []', field: 'pending' },
  /* 28 */ { kind: 'assign', file, line: 245, column: 5, text: 'verdict := Some(quorate)', field: 'verdict' },
  /* 29 */ { kind: 'assign', file, line: 246, column: 5, text: 'early := None', field: 'early' },
  /* 30 */ { kind: 'assign', file, line: 247, column: 5, text: 'steady := steady and quorate', field: 'steady' },
  /* 31 */ { kind: 'if', file, line: 278, column: 8, text: 'standing != Evicted' },
  /* 32 */ { kind: 'assign', file, line: 279, column: 7, text: 'standing := Left', field: 'standing' },
  /* 33 */ { kind: 'when', file, line: 286, column: 10, text: 'r.at == at', reason: 'the message belongs to another exchange' },
  /* 34 */ { kind: 'when', file, line: 287, column: 10, text: 'phase == Exchanging or phase == Blocked', reason: 'decided' },
  /* 35 */ { kind: 'assign', file, line: 288, column: 5, text: 'reports[peer] := r', field: 'reports' },
  /* 36 */ { kind: 'when', file, line: 293, column: 10, text: 'stamp == at', reason: 'the message belongs to another exchange' },
  /* 37 */ { kind: 'when', file, line: 294, column: 10, text: 'phase == Installing', reason: 'not asked' },
  /* 38 */ { kind: 'assign', file, line: 295, column: 5, text: 'ready := ready + { peer }', field: 'ready' },
  /* 39 */ { kind: 'if', file, line: 296, column: 8, text: 'members subset ready' },
  /* 40 */ { kind: 'when', file, line: 302, column: 10, text: 'stamp == at and phase == Blocked', reason: 'no decision is pending' },
  /* 41 */ { kind: 'when', file, line: 303, column: 10, text: 'match get(reports, who) { None => false Some(r) => r.standing == Active or r.standing == Clean and active() == {} }', reason: 'the named node has no state to continue from' },
  /* 42 */ { kind: 'assign', file, line: 308, column: 5, text: 'named := Some(who)', field: 'named' },
  /* 43 */ { kind: 'when', file, line: 314, column: 10, text: 'members != {}', reason: 'there is no ring yet' },
  /* 44 */ { kind: 'assign', file, line: 315, column: 5, text: 'at := at with { round: at.round + 1 }', field: 'at' },
  /* 45 */ { kind: 'assign', file, line: 316, column: 5, text: 'position := 0', field: 'position' },
  /* 46 */ { kind: 'when', file, line: 321, column: 10, text: 'phase == Stable and standing == Active', reason: 'no view is open' },
  /* 47 */ { kind: 'when', file, line: 322, column: 10, text: 'match view { None => false Some(v) => v.id == id }', reason: 'sent in another view' },
  /* 48 */ { kind: 'if', file, line: 327, column: 8, text: 'peer == self' },
  /* 49 */ { kind: 'assign', file, line: 327, column: 23, text: 'pending := drop(pending, 1)', field: 'pending' },
  /* 50 */ { kind: 'when', file, line: 178, column: 10, text: 'owner == "ViewFilter" and unsavedViews != []', reason: 'another machine waits for it' },
  /* 51 */ { kind: 'if', file, line: 179, column: 8, text: 'unsavedViews[0] == at' },
  /* 52 */ { kind: 'assign', file, line: 180, column: 5, text: 'unsavedViews := drop(unsavedViews, 1)', field: 'unsavedViews' },
  /* 53 */ { kind: 'when', file, line: 208, column: 10, text: 'config.enabled', reason: 'this node has no group with views' },
  /* 54 */ { kind: 'assign', file, line: 209, column: 5, text: 'incarnation := incarnation + 1', field: 'incarnation' },
  /* 55 */ { kind: 'when', file, line: 213, column: 10, text: 'config.enabled', reason: 'this node has no group with views' },
  /* 56 */ { kind: 'assign', file, line: 214, column: 5, text: 'closing := true', field: 'closing' },
  /* 57 */ { kind: 'assign', file, line: 216, column: 5, text: 'company := company & (along + { self })', field: 'company' },
  /* 58 */ { kind: 'when', file, line: 220, column: 10, text: 'config.enabled', reason: 'this node has no group with views' },
  /* 59 */ { kind: 'assign', file, line: 221, column: 5, text: 'steady := steady and verdict == Some(true)', field: 'steady' },
  /* 60 */ { kind: 'assign', file, line: 222, column: 5, text: 'verdict := None', field: 'verdict' },
  /* 61 */ { kind: 'assign', file, line: 223, column: 5, text: 'at := Stamp(ring: ring, round: 0)', field: 'at' },
  /* 62 */ { kind: 'assign', file, line: 224, column: 5, text: 'members := match config.participants { None => installed Some(all) => installed & all }', field: 'members' },
  /* 63 */ { kind: 'assign', file, line: 228, column: 5, text: 'closing := false', field: 'closing' },
  /* 64 */ { kind: 'assign', file, line: 229, column: 5, text: 'position := 0', field: 'position' },
  /* 65 */ { kind: 'where', file, line: 231, column: 34, text: 'result.ring == ring' },
  /* 66 */ { kind: 'assign', file, line: 236, column: 5, text: 'early := Some(EarlyQuorum(ring: ring, quorate: quorate))', field: 'early' },
  /* 67 */ { kind: 'when', file, line: 237, column: 10, text: 'ring == at.ring', reason: 'of another ring' },
  /* 68 */ { kind: 'if', file, line: 240, column: 8, text: 'verdict != before and (phase == Exchanging or phase == Blocked)' },
  /* 69 */ { kind: 'when', file, line: 262, column: 10, text: 'takesPart(peer)', reason: 'the sender is not a participant' },
  /* 70 */ { kind: 'if', file, line: 269, column: 12, text: 'peer == self and which == incarnation' },
  /* 71 */ { kind: 'if', file, line: 334, column: 8, text: 'standing == Evicted or standing == Left' },
  /* 72 */ { kind: 'assign', file, line: 337, column: 7, text: 'pending := append(pending, body)', field: 'pending' },
  /* 73 */ { kind: 'where', file, line: 339, column: 23, text: 'phase == Stable and not closing' },
  /* 74 */ { kind: 'when', file, line: 346, column: 10, text: 'standing == Clean or standing == Active', reason: 'it is not in the group' },
  /* 75 */ { kind: 'when', file, line: 353, column: 10, text: 'standing == Left', reason: 'only a process that left can rejoin' },
  /* 76 */ { kind: 'assign', file, line: 354, column: 5, text: 'standing := Active', field: 'standing' },
  /* 77 */ { kind: 'where', file, line: 356, column: 21, text: 'v.id == id' },
  /* 78 */ { kind: 'assign', file, line: 357, column: 12, text: 'view := Some(View(id, members: {}, joined: {}, left: {}))', field: 'view' },
  /* 79 */ { kind: 'where', file, line: 359, column: 30, text: 'later(m.view, id)' },
  /* 80 */ { kind: 'assign', file, line: 359, column: 50, text: 'memory := Some(m with { included: false })', field: 'memory' },
  /* 81 */ { kind: 'assign', file, line: 360, column: 5, text: 'company := { self }', field: 'company' },
  /* 82 */ { kind: 'assign', file, line: 361, column: 5, text: 'steady := false', field: 'steady' },
  /* 83 */ { kind: 'assign', file, line: 366, column: 5, text: 'incarnation := incarnation + 1', field: 'incarnation' },
  /* 84 */ { kind: 'assign', file, line: 367, column: 5, text: 'standing := Clean', field: 'standing' },
  /* 85 */ { kind: 'assign', file, line: 368, column: 5, text: 'view := None', field: 'view' },
  /* 86 */ { kind: 'assign', file, line: 369, column: 5, text: 'company := {}', field: 'company' },
  /* 87 */ { kind: 'assign', file, line: 370, column: 5, text: 'steady := false', field: 'steady' },
  /* 88 */ { kind: 'when', file, line: 376, column: 10, text: 'phase == Blocked', reason: 'nothing is blocked here' },
]

const rules: Rules<ViewFilterConfig, ViewFilterState> = {
  state: [
    { name: 'incarnation', shape: { kind: 'int' }, durable: true },
    { name: 'memory', shape: { kind: 'option', of: MemoryShape }, durable: true },
    { name: 'at', shape: StampShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'verdict', shape: { kind: 'option', of: { kind: 'bool' } }, durable: false },
    { name: 'early', shape: { kind: 'option', of: EarlyShape }, durable: false },
    { name: 'standing', shape: StandingShape, durable: false },
    { name: 'view', shape: { kind: 'option', of: ViewShape }, durable: false },
    { name: 'company', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'steady', shape: { kind: 'bool' }, durable: false },
    { name: 'closing', shape: { kind: 'bool' }, durable: false },
    { name: 'pending', shape: { kind: 'list', of: { kind: 'text' } }, durable: false },
    { name: 'position', shape: { kind: 'int' }, durable: false },
    { name: 'unsavedViews', shape: { kind: 'list', of: StampShape }, durable: false },
    {
      name: 'reports',
      shape: { kind: 'map', key: { kind: 'node' }, of: ReportShape },
      durable: false,
      phases: ['Exchanging', 'Blocked', 'Installing'],
    },
    {
      name: 'named',
      shape: { kind: 'option', of: { kind: 'node' } },
      durable: false,
      phases: ['Exchanging', 'Blocked'],
    },
    { name: 'reason', shape: ReasonShape, durable: false, phases: ['Blocked'] },
    { name: 'next', shape: { kind: 'option', of: ViewShape }, durable: false, phases: ['Installing'] },
    { name: 'ready', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Installing'] },
    { name: 'cause', shape: CauseShape, durable: false, phases: ['Installing'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ViewFilterState, Open<ViewFilterState>>(before, write),
}

/** spec/groups/view-filter.mu:51 */
export const ViewFilter: Machine<ViewFilterConfig, ViewFilterState, {
  hears: SaveEnded | CameAlong | RingInstalled | Quorum | Heard | ToGroup | LeaveGroup | Returns | Restarted | Name,
  emits: Published | Cast | Judged | AwaitSave | Dropped | Gone | Received,
  messages: never,
}> = {
  kind: 'machine',
  name: 'ViewFilter',
  module: 'groups/view-filter',
  hash: '71e1f1911f73ae7de19755d93a38771a6186e311587cb07e2e4861d673a4147f',
  config: settings.fields,
  phases: ['Waiting', 'Exchanging', 'Installing', 'Stable', 'Blocked'],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    SaveEndedShape,
    CameAlongShape,
    RingInstalledShape,
    QuorumShape,
    HeardShape,
    ToGroupShape,
    LeaveGroupShape,
    ReturnsShape,
    RestartedShape,
    NameShape,
  ],
  sends: [],
  emits: [PublishedShape, CastShape, JudgedShape, AwaitSaveShape, DroppedShape, GoneShape, ReceivedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
