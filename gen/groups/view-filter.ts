// Written by `npm run gen` from spec/groups/view-filter.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  among,
  append,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  given,
  has,
  intersect,
  keysOf,
  meets,
  pairs,
  put,
  size,
  subset,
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
import {
  type Exchange,
  departuresFrom,
  foreignTo,
  idOf,
  isEligible,
  missing,
  mustDiscard,
  outcomeOf,
  supersededBy,
  whyNot,
} from '../groups/view-filter-decision.ts'
import {
  type Cause,
  type Departure,
  type Dropped,
  DroppedShape,
  type EarlyQuorum,
  EarlyQuorumShape,
  type Event,
  type ExchangeDecided,
  ExchangeDecidedShape,
  type FencingDue,
  FencingDueShape,
  type FilterDeliver,
  FilterDeliverShape,
  type FilterSend,
  FilterSendShape,
  type FilterTransitional,
  FilterTransitionalShape,
  type Gone,
  GoneShape,
  type LeaveGroup,
  LeaveGroupShape,
  type NameWinner,
  NameWinnerShape,
  type NodesDown,
  NodesDownShape,
  type Position,
  type Published,
  PublishedShape,
  type Quorum,
  QuorumShape,
  type Reason,
  type Received,
  ReceivedShape,
  type RejoinWithState,
  RejoinWithStateShape,
  type Restarted,
  RestartedShape,
  type RingInstalled,
  RingInstalledShape,
  type ToGroup,
  ToGroupShape,
  later,
  mostViewGroups,
} from '../groups/view-filter-messages.ts'
import {
  type Filter,
  FilterShape,
  type FilterStage,
  type Postponement,
  type UnsavedView,
  UnsavedViewShape,
  type WithheldMessage,
  isInView,
  newFilter,
} from '../groups/view-filter-state.ts'
import { $hashes } from '../hashes.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../totem/saves.ts'
import {
  type GroupMessage,
  type Memory,
  MemoryShape,
  type Report,
  type Ring,
  RingShape,
  type Stamp,
  type Standing,
  type View,
  type ViewId,
} from '../totem/types.ts'
import { type AuthorityChanged, AuthorityChangedShape } from '../votequorum/messages.ts'

/**
 * Virtual synchrony over extended virtual synchrony: a filter between the ring and groups of stateful processes.
 *
 * Extended virtual synchrony merges partitions, but replicated state cannot be merged. A process is *dirty* if it has state, and
 * *clean* otherwise. Its *company* is the set of nodes that were with it in every ring since its view was installed. Dirty processes
 * with the same view and company form a *part*. At most one part continues, clean processes join it, and all other dirty processes are
 * evicted and must restart. If no part can be chosen safely, the group blocks and reports why. A *lineage* is a sequence of views that
 * continue one state, numbered by *generation*. A dirty process of another lineage is *superseded*: it stays out, but keeps its state.
 *
 * A dirty process has the standing `Active`. An *incarnation* is one start of a process. A *round* is one exchange of reports on a ring,
 * and a *stamp* is a ring id with a round number.
 *
 * Messages. Filters multicast `GroupMessage`s: `State` (a node's report), `Ready` (the next view is stored), `Named` (an
 * administrator's choice of part), `Down` (fenced nodes), `Enters`, `Resigns`, `Leaves` and `App` (application data). The signals are declared in
 * `groups/view-filter-messages`.
 *
 * Each group has a `Filter` of its own. A normal run:
 *
 * 1. A ring is installed, or a process enters or leaves. The filter enters `Reporting`.
 * 2. Once it knows whether the ring is quorate, each node multicasts `State`. The report carries that result, so all members decide at
 * the same point of the total order.
 * 3. With all reports delivered, each node computes the outcome (`groups/view-filter-decision`). It enters `Halted` or `Storing`.
 * There it stores the next view as soon as it may (`groups/view-filter-authority`), and multicasts `Ready`.
 * 4. When every `Ready` is delivered, each node installs the view or evicts its process, and enters `Running`.
 *
 * Invariants. `groups/properties` states VS1 to VS11: in short, all dirty processes of a view come from one previous view,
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
 * - A node takes part in a further group from the first message of that group on a ring. All members deliver that message at the same
 * point, so they count the same rounds. A group without processes costs nothing on later rings, but its stored view stays.
 * - A lineage is identified by the stamp of its first view. A node id and incarnation would not do, because a node may start two
 * lineages in one incarnation. If an administrator chooses a part although a later view exists, that part starts a new lineage.
 *
 * Limits. Incarnation numbers come from a counter on disk, and are not random. Unlike dlm_controld, the filter never chooses a part by
 * its size, because size alone is not safe. No view is installed without quorum. State transfer is left to the application, and starts
 * at the view that lists a process in `joined`. A loss of quorum without a new ring or round takes effect with the next one. A
 * paused node is treated as a slow one.
 */

const file = 'spec/groups/view-filter.mu'
const { int, itemAt, valueAt } = partialOps(file)

const Ring$ = maker<Ring>('rep', 'seq')
const Enters$ = maker<GroupMessage>('kind')
const FilterSend$ = maker<FilterSend>('kind', 'message', 'group')
const View$ = maker<View>('id', 'members', 'joined', 'left')
const Resigns$ = maker<GroupMessage>('kind', 'incarnation')
const Leaves$ = maker<GroupMessage>('kind', 'incarnation')
const App$ = maker<GroupMessage>('kind', 'view', 'body')
const Dropped$ = maker<Dropped>('kind', 'bodies', 'group', 'doubtful')
const Ready$ = maker<GroupMessage>('kind', 'at')
const EarlyQuorum$ = maker<EarlyQuorum>('ring', 'quorate')
const QuorumIs$ = maker<Event>('kind', 'quorate')
const Named$ = maker<GroupMessage>('kind', 'at', 'winner')
const Gone$ = maker<Gone>('kind', 'group')
const WithheldMessage$ = maker<WithheldMessage>('from', 'body')
const Received$ = maker<Received>('kind', 'view', 'body', 'from', 'group')
const Position$ = maker<Position>('at', 'position')
const Published$ = maker<Published>('kind', 'position', 'event', 'group', 'departures', 'down')
const Reporting$ = maker<FilterStage>('kind')
const Exchange$ = maker<Exchange>('at', 'reports', 'named', 'down', 'witnessed')
const Report$ = maker<Report>('at', 'incarnation', 'standing', 'view', 'company', 'memory', 'quorate', 'steady')
const State$ = maker<GroupMessage>('kind', 'report')
const Down$ = maker<GroupMessage>('kind', 'at', 'nodes', 'witnessed')
const ExchangeDecided$ = maker<ExchangeDecided>('kind', 'at', 'foreign', 'group')
const Halted$ = maker<FilterStage>('kind', 'reason')
const Blocks$ = maker<Event>('kind', 'reason')
const Storing$ = maker<FilterStage>('kind', 'coming', 'ready', 'cause', 'superseded')
const Memory$ = maker<Memory>('view', 'members', 'included')
const UnsavedView$ = maker<UnsavedView>('group', 'at')
const AwaitSave$ = maker<AwaitSave>('kind', 'owner', 'number')
const Installs$ = maker<Event>('kind', 'view')
const Evicts$ = maker<Event>('kind', 'view', 'cause')
const Stamp$ = maker<Stamp>('ring', 'round')
const Nodes$ = maker<Event>('kind', 'members')
const Running$ = maker<FilterStage>('kind', 'id', 'nodes', 'superseded')

const Standing$Clean$Active = setOf<Standing>(['Clean', 'Active'])

export type ViewFilterPhase = 'Waiting' | 'Exchanging' | 'Installing' | 'Stable' | 'Blocked'

export interface ViewFilterConfig {
  /** Whether this node has a first group, in which it takes part from its start. */
  readonly enabled: boolean
  /** The name of the first group. A stored view stays with its name when this changes. */
  readonly firstName: string
  /** Whether this node takes part in further groups. */
  readonly opens: boolean
  /** The nodes that take part in the exchange, with or without a process. The default is every node of the ring. */
  readonly participants: SortedSet<NodeId> | null
  /** Whether a process is in the first group from the start of the node. Otherwise it joins explicitly. */
  readonly present: boolean
  /**
   * Whether at most one partition can be quorate. If not, as with two_node, a group blocks while a member of its latest view is
   * absent, until `NodesDown` or `NameWinner`.
   */
  readonly uniqueQuorum: boolean
  /** Whether the node has a CIB, and whether a view then waits for fencing (see `groups/view-filter-authority`). */
  readonly hasCib: boolean
  readonly awaitsFencing: boolean
  /** Whether `Ready` waits for the save of its view (see `totem/saves`). */
  readonly awaitsSaves: boolean
}

export interface ViewFilterState {
  readonly phase: ViewFilterPhase
  /** The latest incarnation of any group's process. */
  readonly incarnation: number
  /** The last view that an exchange of the first group decided on this node, whether or not it was installed. */
  readonly memory: Memory | null
  /** The name of the group that `memory` belongs to. */
  readonly memoryOwner: string
  /** The same for all other groups. */
  readonly memories: SortedMap<string, Memory>
  readonly filters: SortedMap<string, Filter>
  /** The current ring, all its nodes, and those that take part. */
  readonly filterRing: Ring
  readonly ringNodes: SortedSet<NodeId>
  readonly members: SortedSet<NodeId>
  /** Whether the current ring is quorate, or `None` while that is unknown. */
  readonly verdict: boolean | null
  /** A quorum result that arrived before its ring. */
  readonly early: EarlyQuorum | null
  /**
   * True between the transitional and the regular configuration. Deliveries still belong to the old view, and new messages wait.
   */
  readonly closing: boolean
  /** The exchanges whose view is being saved, oldest first. */
  readonly unsavedViews: List<UnsavedView>
  /** The absent nodes that are known on this ring to be fenced or shut down. */
  readonly downNodes: SortedSet<NodeId>
  /**
   * Unless quorum is unique: the groups whose latest view this daemon has stored. A rival cannot have continued such a view, because
   * it would have had to fence this node first.
   */
  readonly witnessedGroups: SortedSet<string>
  /** The ring on which this partition may act, if any. */
  readonly authorisedRing: Ring | null
  /** The nodes that the controller is to fence, or `None` until it has said so on this ring. */
  readonly unfencedNodes: SortedSet<NodeId> | null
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
    memoryOwner: '',
    memories: emptyMap<string, Memory>(),
    filters: config.enabled
      ? mapOf<string, Filter>([['', newFilter(Ring$({ rep: self, seq: 0 }), config.present ? 'Clean' : 'Left')]])
      : emptyMap<string, Filter>(),
    filterRing: Ring$({ rep: self, seq: 0 }),
    ringNodes: emptySet<NodeId>(),
    members: emptySet<NodeId>(),
    verdict: null,
    early: null,
    closing: false,
    unsavedViews: List.of<UnsavedView>(),
    downNodes: emptySet<NodeId>(),
    witnessedGroups: emptySet<string>(),
    authorisedRing: null,
    unfencedNodes: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ViewFilterState): Open<ViewFilterState> {
  return {
    phase: state.phase,
    incarnation: state.incarnation,
    memory: state.memory,
    memoryOwner: state.memoryOwner,
    memories: state.memories,
    filters: state.filters,
    filterRing: state.filterRing,
    ringNodes: state.ringNodes,
    members: state.members,
    verdict: state.verdict,
    early: state.early,
    closing: state.closing,
    unsavedViews: state.unsavedViews,
    downNodes: state.downNodes,
    witnessedGroups: state.witnessedGroups,
    authorisedRing: state.authorisedRing,
    unfencedNodes: state.unfencedNodes,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: ViewFilterPhase): Reaction<ViewFilterWork> {
  return match<string, Reaction<ViewFilterWork>>(name)
    .with('Restarted', () => (x, { body }) => onRestarted(x, body as Restarted))
    .with('Returns', () => (x, { body }) => onRejoinWithState(x, body as RejoinWithState))
    .with('LeaveGroup', () => (x, { body }) => onLeaveGroup(x, body as LeaveGroup))
    .with('ToGroup', () => (x, { body }) => onToGroup(x, body as ToGroup))
    .with('AuthorityChanged', () => (x, { body }) => onAuthorityChanged(x, body as AuthorityChanged))
    .with('FencingDue', () => (x, { body }) => onFencingDue(x, body as FencingDue))
    .with('SaveEnded', () => (x, { body }) => onSaveEnded(x, body as SaveEnded))
    .with('start', () => x => onStart(x))
    .with('CameAlong', () => (x, { body }) => onFilterTransitional(x, body as FilterTransitional))
    .with('RingInstalled', () => (x, { body }) => onRingInstalled(x, body as RingInstalled))
    .with('Quorum', () => (x, { body }) => onQuorum(x, body as Quorum))
    .with('NodesDown', () => (x, { body }) => onNodesDown(x, body as NodesDown))
    .with('Name', () => (x, { body }) => onNameWinner(x, body as NameWinner))
    .with('Heard', () => (x, { body }) => onFilterDeliver(x, body as FilterDeliver))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/view-filter-process.mu */
function onRestarted(x: ViewFilterWork, { group }: Restarted): void {
  const { state } = x
  open(x, group)
  if (!x.asked(73, has(state.filters, group))) return x.refuse(73) // this node does not take part in the group
  state.incarnation = x.wrote(74, int(state.incarnation + 1, 'spec/groups/view-filter-process.mu:13:20'))
  state.filters = x.wrote(
    75,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:14:23'), {
        incarnation: state.incarnation,
        standing: 'Clean',
        view: null,
        company: emptySet<NodeId>(),
        steady: false,
      }),
    ),
  )
  dropPending(x, group)
  x.emit(FilterSend$({ kind: 'Cast', message: Enters$({ kind: 'Enters' }), group }))
}

/**
 * A process that returns with state is dirty. It forms a part of its own, since it may have missed messages. It was not a member of
 * any view stored after its own. (spec/groups/view-filter-process.mu)
 */
function onRejoinWithState(x: ViewFilterWork, { known: id, group }: RejoinWithState): void {
  const { self, state } = x
  open(x, group)
  if (!x.asked(76, get(state.filters, group) !== null)) return x.refuse(76) // only a process that left can rejoin
  const f = get(state.filters, group)
  if (f !== null) {
    if (!x.asked(77, f.standing === 'Left')) return x.refuse(77) // only a process that left can rejoin
    const own = same(idOf(f.view), id)
      ? f.view
      : View$({ id, members: emptyMap<NodeId, number>(), joined: emptySet<NodeId>(), left: emptySet<NodeId>() })
    state.filters = x.wrote(
      78,
      put(
        state.filters,
        group,
        alter(f, { standing: 'Active', view: own, company: setOf<NodeId>([self]), steady: false }),
      ),
    )
    const m = memoryOf(x, group)
    matched: {
      if (m !== null) {
        if (x.asked(79, later(m.view, id))) {
          remember(x, group, alter(m, { included: false }))
          break matched
        }
      }
      {
        break matched
      }
    }
    x.emit(FilterSend$({ kind: 'Cast', message: Enters$({ kind: 'Enters' }), group }))
  } else {}
}

/** spec/groups/view-filter-process.mu */
function onLeaveGroup(x: ViewFilterWork, { group, asked }: LeaveGroup): void {
  const { state } = x
  if (!x.asked(80, get(state.filters, group) !== null)) return x.refuse(80) // it is not in the group
  const f = get(state.filters, group)
  if (f !== null) {
    if (!x.asked(81, among<Standing>(f.standing, 'Clean', 'Active'))) return x.refuse(81) // it is not in the group
    if (x.asked(82, asked)) {
      x.emit(FilterSend$({ kind: 'Cast', message: Resigns$({ kind: 'Resigns', incarnation: f.incarnation }), group }))
    }
    x.emit(FilterSend$({ kind: 'Cast', message: Leaves$({ kind: 'Leaves', incarnation: f.incarnation }), group }))
  } else {}
}

/** spec/groups/view-filter-process.mu */
function onToGroup(x: ViewFilterWork, { body: body2, group }: ToGroup): void {
  const { state } = x
  const f = get(state.filters, group)
  matched: {
    if (f !== null) {
      if (x.asked(83, among<Standing>(f.standing, 'Clean', 'Active'))) {
        state.filters = x.wrote(
          84,
          put(
            state.filters,
            group,
            alter(valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:55:7'), {
              pending: append(f.pending, body2),
            }),
          ),
        )
        if (!x.asked(85, f.view !== null)) return x.refuse(85) // it waits for the next view
        const v = f.view
        if (v !== null) {
          if (!x.asked(86, isInView(f) && !state.closing)) return x.refuse(86) // it waits for the next view
          x.emit(FilterSend$({ kind: 'Cast', message: App$({ kind: 'App', view: v.id, body: body2 }), group }))
        } else {}
        break matched
      }
    }
    {
      x.emit(Dropped$({ kind: 'Dropped', bodies: List.of<string>(body2), group, doubtful: 0 }))
      break matched
    }
  }
}

/** spec/groups/view-filter-authority.mu */
function onAuthorityChanged(x: ViewFilterWork, { ring, mayAct }: AuthorityChanged): void {
  const { config, state } = x
  if (!x.asked(87, config.hasCib)) return x.refuse(87) // quorum alone decides
  state.authorisedRing = x.wrote(88, mayAct ? ring : null)
  reviewPostponed(x)
}

/** spec/groups/view-filter-authority.mu */
function onFencingDue(x: ViewFilterWork, { ring, nodes }: FencingDue): void {
  const { config, state } = x
  if (!x.asked(89, config.hasCib && same(ring, state.filterRing))) return x.refuse(89) // no view of that ring waits
  state.unfencedNodes = x.wrote(90, nodes)
  reviewPostponed(x)
}

/** spec/groups/view-filter-authority.mu */
function onSaveEnded(x: ViewFilterWork, { owner }: SaveEnded): void {
  const { state } = x
  // another machine waits for it
  if (!x.asked(91, owner === 'ViewFilter' && size(state.unsavedViews) !== 0)) return x.refuse(91)
  const saved = itemAt(state.unsavedViews, 0, 'spec/groups/view-filter-authority.mu:75:17')
  state.unsavedViews = x.wrote(92, drop(state.unsavedViews, 1))
  if (!x.asked(93, get(state.filters, saved.group) !== null)) return x.refuse(93) // another exchange has begun
  const f = get(state.filters, saved.group)
  if (f !== null) {
    if (!x.asked(94, same(f.exchange.at, saved.at))) return x.refuse(94) // another exchange has begun
    x.emit(FilterSend$({ kind: 'Cast', message: Ready$({ kind: 'Ready', at: saved.at }), group: saved.group }))
  } else {}
}

function onStart(x: ViewFilterWork): void {
  const { config, state } = x
  if (!x.asked(95, config.enabled || config.opens)) return x.refuse(95) // this node has no group with views
  state.incarnation = x.wrote(96, int(state.incarnation + 1, '226:20'))
  if (x.asked(97, config.enabled)) {
    state.filters = x.wrote(
      98,
      put(state.filters, '', alter(valueAt(state.filters, '', '227:25'), { incarnation: state.incarnation })),
    )
  }
  const m = state.memory
  matched: {
    if (m !== null) {
      if (x.asked(99, state.memoryOwner !== '')) {
        state.memories = x.wrote(100, put(state.memories, state.memoryOwner, m))
        state.memory = x.wrote(101, null)
        break matched
      }
    }
    {
      break matched
    }
  }
  if (x.asked(102, has(state.memories, config.firstName))) {
    state.memory = x.wrote(103, valueAt(state.memories, config.firstName, '232:54'))
  }
  state.memories = x.wrote(104, dropKeys(state.memories, setOf<string>([config.firstName])))
  state.memoryOwner = x.wrote(105, config.firstName)
}

function onFilterTransitional(x: ViewFilterWork, { members: along }: FilterTransitional): void {
  const { config, self, state } = x
  if (!x.asked(106, config.enabled || config.opens)) return x.refuse(106) // this node has no group with views
  state.closing = x.wrote(107, true)
  for (const [group, f] of pairs(state.filters)) {
    state.filters = x.wrote(
      108,
      put(
        state.filters,
        group,
        alter(valueAt(state.filters, group, '256:31'), {
          company: intersect(f.company, union(along, setOf<NodeId>([self]))),
        }),
      ),
    )
  }
}

function onRingInstalled(x: ViewFilterWork, { ring, members: installed }: RingInstalled): void {
  const { config, state } = x
  if (!x.asked(109, config.enabled || config.opens)) return x.refuse(109) // this node has no group with views
  state.filters = x.wrote(
    110,
    mapOf<string, Filter>(
      pairs(state.filters).filter(([group, f]) => group === '' || f.standing !== 'Left').map(
        ([group, f]) => [group, alter(f, { steady: f.steady && state.verdict === true })] as const
      ),
    ),
  )
  state.filterRing = x.wrote(111, ring)
  state.ringNodes = x.wrote(112, installed)
  state.members = x.wrote(113, intersect(installed, config.participants ?? installed))
  state.closing = x.wrote(114, false)
  state.downNodes = x.wrote(115, emptySet<NodeId>())
  state.unfencedNodes = x.wrote(116, null)
  state.verdict = x.wrote(117, null)
  const result = state.early
  matched: {
    if (result !== null) {
      if (x.asked(118, same(result.ring, ring))) {
        recordQuorum(x, result.quorate)
        break matched
      }
    }
    {
      break matched
    }
  }
  for (const group2 of keysOf(state.filters).items) {
    beginRing(x, group2)
  }
}

function onQuorum(x: ViewFilterWork, { ring, quorate }: Quorum): void {
  const { state } = x
  state.early = x.wrote(119, EarlyQuorum$({ ring, quorate }))
  if (!x.asked(120, same(ring, state.filterRing))) return x.refuse(120) // of another ring
  const before2 = state.verdict
  recordQuorum(x, quorate)
  for (const group of keysOf(state.filters).items) {
    noteQuorum(x, group, state.verdict === true)
    if (x.asked(121, state.verdict !== before2 && isUndecided(x, group))) {
      report(x, group)
    }
  }
}

function onNodesDown(x: ViewFilterWork, { nodes }: NodesDown): void {
  const { config, state } = x
  // no group can wait for these nodes
  if (!x.asked(
    122,
    (config.enabled || config.opens) && !subset(without(nodes, state.ringNodes), state.downNodes),
  )) return x.refuse(122)
  state.downNodes = x.wrote(123, union(state.downNodes, without(nodes, state.ringNodes)))
  for (const group of keysOf(state.filters).items) {
    const quorate = state.verdict
    if (quorate !== null) {
      publish(x, group, QuorumIs$({ kind: 'QuorumIs', quorate }))
    } else {}
    reportDown(x, group)
  }
  reviewPostponed(x)
}

function onNameWinner(x: ViewFilterWork, { winner: who, group }: NameWinner): void {
  const { state } = x
  if (!x.asked(124, get(state.filters, group) !== null)) return x.refuse(124) // nothing is blocked here
  const f = get(state.filters, group)
  if (f !== null) {
    // nothing is blocked here
    if (!x.asked(125, f.stage.kind === 'Halted' || size(contenders(f.stage)) !== 0)) return x.refuse(125)
    // the named node has no state to continue from
    if (!x.asked(126, isEligible(f.exchange, who) || has(contenders(f.stage), who))) return x.refuse(126)
    x.emit(FilterSend$({ kind: 'Cast', message: Named$({ kind: 'Named', at: f.exchange.at, winner: who }), group }))
  } else {}
}

function onFilterDeliver(x: ViewFilterWork, { message, from: peer, group, stable }: FilterDeliver): void {
  const { self, state } = x
  if (!x.asked(127, takesPart(x, peer))) return x.refuse(127) // the sender is not a participant
  if (x.asked(128, size(state.filters) < int(2 * mostViewGroups, '335:24'))) {
    open(x, group)
  }
  if (!x.asked(129, has(state.filters, group))) return x.refuse(129) // this node does not take part in the group
  if (message.kind === 'State') {
    const { report: r } = message
    receiveReport(x, group, peer, r)
  } else if (message.kind === 'Ready') {
    const { at: stamp } = message
    receiveReady(x, group, peer, stamp)
  } else if (message.kind === 'Named') {
    const { at: stamp2, winner: who } = message
    receiveWinner(x, group, stamp2, who)
  } else if (message.kind === 'Down') {
    const { at: stamp3, nodes, witnessed } = message
    receiveDown(x, group, stamp3, nodes, witnessed)
  } else if (message.kind === 'Enters') {
    nextRound(x, group, null)
  } else if (message.kind === 'Resigns') {
    const { incarnation: which } = message
    noteResignation(x, group, peer, which)
  } else if (message.kind === 'Leaves') {
    const { incarnation: which2 } = message
    if (x.asked(130, peer === self && which2 === valueAt(state.filters, group, '345:38').incarnation)) {
      completeLeave(x, group)
    }
    nextRound(x, group, null)
  } else {
    const { view: id, body: body2 } = message
    receiveMessage(x, group, peer, id, body2, stable)
  }
}

/**
 * Completes this process's leave. A process that was evicted in the meantime stays evicted.
 * (spec/groups/view-filter-process.mu)
 */
function completeLeave(x: ViewFilterWork, group: string): void {
  const { state } = x
  if (x.asked(0, valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:46:8').standing !== 'Evicted')) {
    state.filters = x.wrote(
      1,
      put(
        state.filters,
        group,
        alter(valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:47:7'), { standing: 'Left' }),
      ),
    )
    dropPending(x, group)
  }
  x.emit(Gone$({ kind: 'Gone', group }))
}

/** spec/groups/view-filter-process.mu */
function receiveMessage(
  x: ViewFilterWork,
  group: string,
  peer: NodeId,
  id: ViewId,
  body2: string,
  stable: boolean,
): void {
  const { state } = x
  const f = valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:64:13')
  if (!x.asked(2, isInView(f))) return // no view is open
  if (!x.asked(3, same(idOf(f.view), id))) return // sent in another view
  if (x.asked(4, stable)) {
    passToProcess(x, group, peer, id, body2)
  } else {
    state.filters = x.wrote(
      5,
      put(
        state.filters,
        group,
        alter(valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:70:7'), {
          withheld: append(f.withheld, WithheldMessage$({ from: peer, body: body2 })),
        }),
      ),
    )
  }
}

/** spec/groups/view-filter-process.mu */
function passToProcess(x: ViewFilterWork, group: string, peer: NodeId, id: ViewId, body2: string): void {
  const { self, state } = x
  if (x.asked(6, peer === self)) {
    state.filters = x.wrote(
      7,
      put(
        state.filters,
        group,
        alter(valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:74:23'), {
          pending: drop(valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:74:54').pending, 1),
        }),
      ),
    )
  }
  x.emit(Received$({ kind: 'Received', view: id, body: body2, from: peer, group }))
}

/**
 * The process continues into the next view, so it gets the rest of the messages of its last one.
 * (spec/groups/view-filter-process.mu)
 */
function releaseWithheld(x: ViewFilterWork, group: string): void {
  const { state } = x
  // the process has had no view
  if (!x.asked(8, valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:80:10').view !== null)) return
  const last2 = valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:80:10').view
  if (last2 !== null) {
    for (const one of valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:81:16').withheld.items) {
      passToProcess(x, group, one.from, last2.id, one.body)
    }
    state.filters = x.wrote(
      9,
      put(
        state.filters,
        group,
        alter(valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:82:5'), {
          withheld: List.of<WithheldMessage>(),
        }),
      ),
    )
  } else {}
}

/** Reports the pending messages as dropped. (spec/groups/view-filter-process.mu) */
function dropPending(x: ViewFilterWork, group: string): void {
  const { self, state } = x
  const doubtful = size(
    new List<WithheldMessage>(
      valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:87:41').withheld.items.filter(
        one => one.from === self
      ),
    ),
  )
  if (x.asked(10, size(valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:88:8').pending) !== 0)) {
    x.emit(Dropped$({
      kind: 'Dropped',
      bodies: valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:89:28').pending,
      group,
      doubtful,
    }))
  }
  state.filters = x.wrote(
    11,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:91:5'), {
        withheld: List.of<WithheldMessage>(),
      }),
    ),
  )
  state.filters = x.wrote(
    12,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, 'spec/groups/view-filter-process.mu:92:5'), { pending: List.of<string>() }),
    ),
  )
}

function enter(x: ViewFilterWork, group: string, stage: FilterStage): void {
  const { state } = x
  state.filters = x.wrote(13, put(state.filters, group, alter(valueAt(state.filters, group, '128:5'), { stage })))
  if (!x.asked(14, group === '')) return // it is a further group
  if (stage.kind === 'Reporting') {
    x.become(15, 'Exchanging')
  } else if (stage.kind === 'Halted') {
    x.become(16, 'Blocked')
  } else if (stage.kind === 'Storing') {
    x.become(17, 'Installing')
  } else {
    x.become(18, 'Stable')
  }
}

function remember(x: ViewFilterWork, group: string, latest: Memory): void {
  const { state } = x
  if (x.asked(19, group === '')) {
    state.memory = x.wrote(20, latest)
  } else {
    state.memories = x.wrote(21, put(state.memories, group, latest))
  }
}

function publish(x: ViewFilterWork, group: string, event: Event): void {
  publishWith(x, group, event, emptyMap<NodeId, Departure>())
}

function publishWith(x: ViewFilterWork, group: string, event: Event, departures: SortedMap<NodeId, Departure>): void {
  const { state } = x
  state.filters = x.wrote(
    22,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, '149:5'), {
        position: int(valueAt(state.filters, group, '149:32').position + 1, '149:32'),
      }),
    ),
  )
  const position = Position$({
    at: valueAt(state.filters, group, '150:33').exchange.at,
    position: valueAt(state.filters, group, '150:71').position,
  })
  x.emit(Published$({ kind: 'Published', position, event, group, departures, down: state.downNodes }))
}

/** Starts an exchange, and discards the messages of the previous one. */
function startExchange(x: ViewFilterWork, group: string, named: NodeId | null): void {
  const { state } = x
  enter(x, group, Reporting$({ kind: 'Reporting' }))
  state.filters = x.wrote(
    23,
    put(state.filters, group, alter(valueAt(state.filters, group, '157:5'), { postponed: null })),
  )
  state.filters = x.wrote(
    24,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, '158:5'), {
        exchange: Exchange$({
          at: valueAt(state.filters, group, '158:45').exchange.at,
          reports: emptyMap<NodeId, Report>(),
          named,
          down: emptySet<NodeId>(),
          witnessed: emptySet<NodeId>(),
        }),
      }),
    ),
  )
  reportDown(x, group)
  report(x, group)
}

/** Starts another exchange on the same ring, because a process entered or left, or an administrator has chosen. */
function nextRound(x: ViewFilterWork, group: string, named: NodeId | null): void {
  const { state } = x
  if (!x.asked(25, size(state.members) !== 0)) return // there is no ring yet
  state.filters = x.wrote(
    26,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, '166:5'), {
        exchange: alter(valueAt(state.filters, group, '166:5').exchange, {
          at: alter(valueAt(state.filters, group, '166:5').exchange.at, {
            round: int(valueAt(state.filters, group, '166:41').exchange.at.round + 1, '166:41'),
          }),
        }),
      }),
    ),
  )
  state.filters = x.wrote(27, put(state.filters, group, alter(valueAt(state.filters, group, '167:5'), { position: 0 })))
  startExchange(x, group, named)
}

/** Multicasts this node's report, once both the ring and its quorum result are known. */
function report(x: ViewFilterWork, group: string): void {
  const { state } = x
  if (!x.asked(28, state.verdict !== null)) return // the ring's quorum is not known yet
  const quorate = state.verdict
  if (quorate !== null) {
    const f = valueAt(state.filters, group, '174:13')
    const mine = Report$({
      at: f.exchange.at,
      incarnation: f.incarnation,
      standing: f.standing,
      view: f.view,
      company: f.company,
      memory: memoryOf(x, group),
      quorate,
      steady: f.steady,
    })
    x.emit(FilterSend$({ kind: 'Cast', message: State$({ kind: 'State', report: mine }), group }))
  } else {}
}

function reportDown(x: ViewFilterWork, group: string): void {
  const { config, state } = x
  // no decision depends on an absent node
  if (!x.asked(29, !config.uniqueQuorum && size(state.downNodes) !== 0 && isUndecided(x, group))) return
  x.emit(FilterSend$({
    kind: 'Cast',
    message: Down$({
      kind: 'Down',
      at: valueAt(state.filters, group, '181:35').exchange.at,
      nodes: state.downNodes,
      witnessed: has(state.witnessedGroups, group),
    }),
    group,
  }))
}

/** Decides the exchange once all members have reported. `ExchangeDecided` only serves logs and monitors. */
function decideExchange(x: ViewFilterWork, group: string): void {
  const { config, self, state } = x
  const x2 = valueAt(state.filters, group, '186:13').exchange
  if (!x.asked(30, subset(state.members, keysOf(x2.reports)))) return // some members have not reported
  x.emit(ExchangeDecided$({ kind: 'Judged', at: x2.at, foreign: foreignTo(x2, self), group }))
  const it = outcomeOf(x2, config.uniqueQuorum)
  if (it.kind === 'Waits') {
    const { reason: why } = it
    if (x.asked(31, !same(valueAt(state.filters, group, '191:12').stage, Halted$({ kind: 'Halted', reason: why })))) {
      publish(x, group, Blocks$({ kind: 'Blocks', reason: why }))
    }
    enter(x, group, Halted$({ kind: 'Halted', reason: why }))
  } else {
    const { view: coming } = it
    enter(
      x,
      group,
      Storing$({
        kind: 'Storing',
        coming,
        ready: emptySet<NodeId>(),
        cause: whyNot(x2, self),
        superseded: supersededBy(x2, coming),
      }),
    )
    state.filters = x.wrote(
      32,
      put(
        state.filters,
        group,
        alter(valueAt(state.filters, group, '196:9'), {
          exchange: Exchange$({
            at: x2.at,
            reports: x2.reports,
            named: null,
            down: emptySet<NodeId>(),
            witnessed: emptySet<NodeId>(),
          }),
        }),
      ),
    )
    if (x.asked(33, x2.named === null)) {
      storeWhenPermitted(x, group, coming)
    } else {
      storeView(x, group, coming)
    }
  }
}

/** spec/groups/view-filter-authority.mu */
function storeWhenPermitted(x: ViewFilterWork, group: string, coming: View): void {
  const { state } = x
  const reason2 = postponementOf(x, group, coming)
  if (x.asked(
    34,
    reason2 === 'ForFencing' &&
      reason2 !== valueAt(state.filters, group, 'spec/groups/view-filter-authority.mu:46:49').postponed,
  )) {
    publish(x, group, Blocks$({ kind: 'Blocks', reason: 'Unfenced' }))
  }
  state.filters = x.wrote(
    35,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, 'spec/groups/view-filter-authority.mu:49:5'), { postponed: reason2 }),
    ),
  )
  if (x.asked(36, reason2 === null)) {
    storeView(x, group, coming)
  }
}

/** spec/groups/view-filter-authority.mu */
function reviewPostponed(x: ViewFilterWork): void {
  const { state } = x
  for (const [group, f] of pairs(state.filters)) {
    const it = f.stage
    matched: {
      if (it.kind === 'Storing') {
        const { coming } = it
        if (x.asked(37, f.postponed !== null)) {
          storeWhenPermitted(x, group, coming)
          break matched
        }
      }
      {
        break matched
      }
    }
  }
}

/** spec/groups/view-filter-authority.mu */
function storeView(x: ViewFilterWork, group: string, coming: View): void {
  const { config, self, state } = x
  const at2 = valueAt(state.filters, group, 'spec/groups/view-filter-authority.mu:61:14').exchange.at
  const included = get(coming.members, self) ===
    valueAt(state.filters, group, 'spec/groups/view-filter-authority.mu:62:54').incarnation
  remember(x, group, Memory$({ view: coming.id, members: keysOf(coming.members), included }))
  if (x.asked(38, !config.uniqueQuorum)) {
    state.witnessedGroups = x.wrote(39, union(state.witnessedGroups, setOf<string>([group])))
  }
  if (x.asked(40, config.awaitsSaves)) {
    state.unsavedViews = x.wrote(41, append(state.unsavedViews, UnsavedView$({ group, at: at2 })))
    x.emit(AwaitSave$({ kind: 'AwaitSave', owner: 'ViewFilter', number: 0 }))
  } else {
    x.emit(FilterSend$({ kind: 'Cast', message: Ready$({ kind: 'Ready', at: at2 }), group }))
  }
}

function installOrEvict(
  x: ViewFilterWork,
  group: string,
  coming: View,
  cause: Cause,
  departures: SortedMap<NodeId, Departure>,
): void {
  const { self, state } = x
  state.filters = x.wrote(
    42,
    put(state.filters, group, alter(valueAt(state.filters, group, '205:5'), { resigned: emptySet<NodeId>() })),
  )
  const included = get(coming.members, self) === valueAt(state.filters, group, '206:54').incarnation
  if (x.asked(43, included)) {
    releaseWithheld(x, group)
  }
  const f = valueAt(state.filters, group, '208:13')
  if (x.asked(44, included)) {
    state.filters = x.wrote(
      45,
      put(
        state.filters,
        group,
        alter(f, { view: coming, standing: 'Active', company: state.members, steady: state.verdict === true }),
      ),
    )
    publishWith(x, group, Installs$({ kind: 'Installs', view: coming }), departures)
    for (const body2 of f.pending.items) {
      x.emit(FilterSend$({ kind: 'Cast', message: App$({ kind: 'App', view: coming.id, body: body2 }), group }))
    }
  } else if (x.asked(46, f.standing === 'Active' && mustDiscard(f.view, coming, cause))) {
    state.filters = x.wrote(
      47,
      put(state.filters, group, alter(valueAt(state.filters, group, '214:7'), { standing: 'Evicted' })),
    )
    publish(x, group, Evicts$({ kind: 'Evicts', view: coming, cause }))
    dropPending(x, group)
  } else if (x.asked(48, f.standing === 'Active')) {
    publish(x, group, Blocks$({ kind: 'Blocks', reason: 'Superseded' }))
  }
}

/** Begins to take part in a further group. */
function open(x: ViewFilterWork, group: string): void {
  const { config, state } = x
  // the group is known, or cannot be opened
  if (!x.asked(49, !has(state.filters, group) && group !== '' && config.opens)) return
  state.filters = x.wrote(
    50,
    put(state.filters, group, alter(newFilter(state.filterRing, 'Left'), { incarnation: state.incarnation })),
  )
  if (x.asked(51, size(state.members) !== 0)) {
    beginRing(x, group)
  }
}

function beginRing(x: ViewFilterWork, group: string): void {
  const { state } = x
  state.filters = x.wrote(
    52,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, '245:5'), {
        exchange: alter(valueAt(state.filters, group, '245:5').exchange, {
          at: Stamp$({ ring: state.filterRing, round: 0 }),
        }),
      }),
    ),
  )
  state.filters = x.wrote(53, put(state.filters, group, alter(valueAt(state.filters, group, '246:5'), { position: 0 })))
  publish(x, group, Nodes$({ kind: 'Nodes', members: state.ringNodes }))
  const quorate = state.verdict
  if (quorate !== null) {
    noteQuorum(x, group, quorate)
  } else {}
  startExchange(x, group, null)
}

function recordQuorum(x: ViewFilterWork, ringQuorate: boolean): void {
  const { state } = x
  state.verdict = x.wrote(54, ringQuorate && mostTakePart(x))
  state.early = x.wrote(55, null)
}

function noteQuorum(x: ViewFilterWork, group: string, quorate: boolean): void {
  const { state } = x
  state.filters = x.wrote(
    56,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, '293:5'), {
        steady: valueAt(state.filters, group, '293:30').steady && quorate,
      }),
    ),
  )
  publish(x, group, QuorumIs$({ kind: 'QuorumIs', quorate }))
}

function noteResignation(x: ViewFilterWork, group: string, peer: NodeId, which: number): void {
  const { state } = x
  // the process is not in this node's view
  if (!x.asked(57, valueAt(state.filters, group, '353:10').view !== null)) return
  const v = valueAt(state.filters, group, '353:10').view
  if (v !== null) {
    if (!x.asked(58, get(v.members, peer) === which)) return // the process is not in this node's view
    state.filters = x.wrote(
      59,
      put(
        state.filters,
        group,
        alter(valueAt(state.filters, group, '355:5'), {
          resigned: union(valueAt(state.filters, group, '355:32').resigned, setOf<NodeId>([peer])),
        }),
      ),
    )
  } else {}
}

function receiveReport(x: ViewFilterWork, group: string, peer: NodeId, r: Report): void {
  const { state } = x
  // the message belongs to another exchange
  if (!x.asked(60, same(r.at, valueAt(state.filters, group, '359:18').exchange.at))) return
  if (!x.asked(61, isUndecided(x, group))) return // decided
  state.filters = x.wrote(
    62,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, '361:5'), {
        exchange: alter(valueAt(state.filters, group, '361:5').exchange, {
          reports: put(valueAt(state.filters, group, '361:5').exchange.reports, peer, r),
        }),
      }),
    ),
  )
  decideExchange(x, group)
}

function receiveReady(x: ViewFilterWork, group: string, peer: NodeId, stamp: Stamp): void {
  const { state } = x
  // the message belongs to another exchange
  if (!x.asked(63, same(stamp, valueAt(state.filters, group, '366:19').exchange.at))) return
  if (!x.asked(64, valueAt(state.filters, group, '367:10').stage.kind === 'Storing')) return // not asked
  const it = valueAt(state.filters, group, '367:10').stage
  if (it.kind === 'Storing') {
    const { coming, ready: before2, cause, superseded } = it
    const ready = union(before2, setOf<NodeId>([peer]))
    if (x.asked(65, subset(state.members, ready))) {
      enter(x, group, Running$({ kind: 'Running', id: coming.id, nodes: keysOf(coming.members), superseded }))
      const departures = departuresFrom(
        valueAt(state.filters, group, '371:39').exchange,
        coming,
        valueAt(state.filters, group, '371:72').resigned,
      )
      state.filters = x.wrote(
        66,
        put(
          state.filters,
          group,
          alter(valueAt(state.filters, group, '372:7'), {
            exchange: Exchange$({
              at: stamp,
              reports: emptyMap<NodeId, Report>(),
              named: null,
              down: emptySet<NodeId>(),
              witnessed: emptySet<NodeId>(),
            }),
          }),
        ),
      )
      installOrEvict(x, group, coming, cause, departures)
    } else {
      enter(x, group, Storing$({ kind: 'Storing', coming, ready, cause, superseded }))
    }
  } else {}
}

function receiveWinner(x: ViewFilterWork, group: string, stamp: Stamp, who: NodeId): void {
  const { state } = x
  const f = valueAt(state.filters, group, '380:13')
  if (!x.asked(67, same(stamp, f.exchange.at))) return // no decision is pending
  if (x.asked(68, has(contenders(f.stage), who))) {
    nextRound(x, group, who)
  } else if (x.asked(69, f.stage.kind === 'Halted' && isEligible(f.exchange, who))) {
    state.filters = x.wrote(
      70,
      put(
        state.filters,
        group,
        alter(valueAt(state.filters, group, '385:7'), {
          exchange: alter(valueAt(state.filters, group, '385:7').exchange, { named: who }),
        }),
      ),
    )
    decideExchange(x, group)
  }
}

function receiveDown(
  x: ViewFilterWork,
  group: string,
  stamp: Stamp,
  nodes: SortedSet<NodeId>,
  witnessed: boolean,
): void {
  const { state } = x
  const x2 = valueAt(state.filters, group, '391:13').exchange
  if (!x.asked(71, same(stamp, x2.at) && isUndecided(x, group))) return // no decision is pending
  state.filters = x.wrote(
    72,
    put(
      state.filters,
      group,
      alter(valueAt(state.filters, group, '393:5'), {
        exchange: alter(x2, {
          down: union(x2.down, nodes),
          witnessed: union(x2.witnessed, witnessed ? nodes : emptySet<NodeId>()),
        }),
      }),
    ),
  )
  decideExchange(x, group)
}

function firstFilter({ self, state }: ViewFilterReading): Filter {
  return get(state.filters, '') ?? newFilter(Ring$({ rep: self, seq: 0 }), 'Left')
}

function standing(x: ViewFilterReading): Standing {
  return firstFilter(x).standing
}

function view(x: ViewFilterReading): View | null {
  return firstFilter(x).view
}

function company(x: ViewFilterReading): SortedSet<NodeId> {
  return firstFilter(x).company
}

function pending(x: ViewFilterReading): List<string> {
  return firstFilter(x).pending
}

function reason(x: ViewFilterReading): Reason {
  const it = firstFilter(x).stage
  if (it.kind === 'Halted') {
    const { reason: why } = it
    return why
  }
  return 'Nobody'
}

function memoryOf({ state }: ViewFilterReading, group: string): Memory | null {
  return group === '' ? state.memory : get(state.memories, group)
}

function isUndecided({ state }: ViewFilterReading, group: string): boolean {
  return same(valueAt(state.filters, group, '145:39').stage, Reporting$({ kind: 'Reporting' })) ||
    valueAt(state.filters, group, '145:76').stage.kind === 'Halted'
}

/** spec/groups/view-filter-authority.mu */
function postponementOf({ config, state }: ViewFilterReading, group: string, coming: View): Postponement | null {
  if (!config.hasCib) {
    return null
  }
  const lost = without(
    union(missing(valueAt(state.filters, group, 'spec/groups/view-filter-authority.mu:37:24').exchange), coming.left),
    state.ringNodes,
  )
  if (config.awaitsFencing && meets(lost, without(state.unfencedNodes ?? emptySet<NodeId>(), state.downNodes))) {
    return 'ForFencing'
  }
  return same(state.authorisedRing, state.filterRing) && state.unfencedNodes !== null ? null : 'ForAuthority'
}

/** Any two quorums must share a node that stores views, so a majority of the participants is required too. */
function mostTakePart({ config, state }: ViewFilterReading): boolean {
  const all = config.participants
  if (all === null) return true
  return 2 * size(state.members) > size(all)
}

function takesPart({ config }: ViewFilterGiven, peer: NodeId): boolean {
  const all = config.participants
  if (all === null) return true
  return has(all, peer)
}

/** The nodes among which an administrator can choose although a view is installed. */
function contenders(stage: FilterStage): SortedSet<NodeId> {
  if (stage.kind === 'Running') {
    const { nodes, superseded } = stage
    if (size(superseded) !== 0) {
      return union(nodes, superseded)
    }
  }
  {
    return emptySet<NodeId>()
  }
}

const settings: Settings<ViewFilterConfig> = {
  fields: [
    { name: 'enabled', shape: { kind: 'bool' }, optional: true },
    { name: 'firstName', shape: { kind: 'text' }, optional: true },
    { name: 'opens', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'participants', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } }, optional: true },
    { name: 'present', shape: { kind: 'bool' }, optional: true },
    { name: 'uniqueQuorum', shape: { kind: 'bool' }, optional: true },
    { name: 'hasCib', shape: { kind: 'bool' }, optional: true },
    { name: 'awaitsFencing', shape: { kind: 'bool' }, optional: true },
    { name: 'awaitsSaves', shape: { kind: 'bool' }, optional: true, deployed: true },
  ],
  defaults: {
    enabled: () => false,
    firstName: () => '',
    opens: () => true,
    participants: () => null,
    present: () => true,
    uniqueQuorum: () => true,
    hasCib: () => false,
    awaitsFencing: () => true,
    awaitsSaves: () => true,
  },
  requires: [
    {
      holds: ({ config, self }) => given(config.participants, it => it === null ? true : has(it, self)),
      reason: 'this node is not one of those that take part in views',
    },
  ],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file: 'spec/groups/view-filter-process.mu', line: 46, column: 8, text: 'filters[group].standing != Evicted' },
  /* 1 */ { kind: 'assign', file: 'spec/groups/view-filter-process.mu', line: 47, column: 7, text: 'filters[group].standing := Left', field: 'filters' },
  /* 2 */ { kind: 'when', file: 'spec/groups/view-filter-process.mu', line: 65, column: 10, text: 'isInView(f)', reason: 'no view is open' },
  /* 3 */ { kind: 'when', file: 'spec/groups/view-filter-process.mu', line: 66, column: 10, text: 'idOf(f.view) == Some(id)', reason: 'sent in another view' },
  /* 4 */ { kind: 'if', file: 'spec/groups/view-filter-process.mu', line: 67, column: 8, text: 'stable' },
  /* 5 */ { kind: 'assign', file: 'spec/groups/view-filter-process.mu', line: 70, column: 7, text: 'filters[group].withheld := append(f.withheld, WithheldMessage(from: peer, body))', field: 'filters' },
  /* 6 */ { kind: 'if', file: 'spec/groups/view-filter-process.mu', line: 74, column: 8, text: 'peer == self' },
  /* 7 */ { kind: 'assign', file: 'spec/groups/view-filter-process.mu', line: 74, column: 23, text: 'filters[group].pending := drop(filters[group].pending, 1)', field: 'filters' },
  /* 8 */ { kind: 'when', file: 'spec/groups/view-filter-process.mu', line: 80, column: 10, text: 'filters[group].view is Some(last)', reason: 'the process has had no view' },
  /* 9 */ { kind: 'assign', file: 'spec/groups/view-filter-process.mu', line: 82, column: 5, text: 'filters[group].withheld := []', field: 'filters' },
  /* 10 */ { kind: 'if', file: 'spec/groups/view-filter-process.mu', line: 88, column: 8, text: 'filters[group].pending != []' },
  /* 11 */ { kind: 'assign', file: 'spec/groups/view-filter-process.mu', line: 91, column: 5, text: 'filters[group].withheld := []', field: 'filters' },
  /* 12 */ { kind: 'assign', file: 'spec/groups/view-filter-process.mu', line: 92, column: 5, text: 'filters[group].pending := []', field: 'filters' },
  /* 13 */ { kind: 'assign', file, line: 128, column: 5, text: 'filters[group].stage := stage', field: 'filters' },
  /* 14 */ { kind: 'when', file, line: 129, column: 10, text: 'group == ""', reason: 'it is a further group' },
  /* 15 */ { kind: 'assign', file, line: 131, column: 20, text: 'become Exchanging', field: 'phase' },
  /* 16 */ { kind: 'assign', file, line: 132, column: 20, text: 'become Blocked', field: 'phase' },
  /* 17 */ { kind: 'assign', file, line: 133, column: 30, text: 'become Installing', field: 'phase' },
  /* 18 */ { kind: 'assign', file, line: 134, column: 12, text: 'become Stable', field: 'phase' },
  /* 19 */ { kind: 'if', file, line: 142, column: 8, text: 'group == ""' },
  /* 20 */ { kind: 'assign', file, line: 142, column: 22, text: 'memory := Some(latest)', field: 'memory' },
  /* 21 */ { kind: 'assign', file, line: 142, column: 54, text: 'memories[group] := latest', field: 'memories' },
  /* 22 */ { kind: 'assign', file, line: 149, column: 5, text: 'filters[group].position := filters[group].position + 1', field: 'filters' },
  /* 23 */ { kind: 'assign', file, line: 157, column: 5, text: 'filters[group].postponed := None', field: 'filters' },
  /* 24 */ { kind: 'assign', file, line: 158, column: 5, text: 'filters[group].exchange := Exchange(at: filters[group].exchange.at, named: named)', field: 'filters' },
  /* 25 */ { kind: 'when', file, line: 165, column: 10, text: 'members != {}', reason: 'there is no ring yet' },
  /* 26 */ { kind: 'assign', file, line: 166, column: 5, text: 'filters[group].exchange.at.round := filters[group].exchange.at.round + 1', field: 'filters' },
  /* 27 */ { kind: 'assign', file, line: 167, column: 5, text: 'filters[group].position := 0', field: 'filters' },
  /* 28 */ { kind: 'when', file, line: 173, column: 10, text: 'verdict is Some(quorate)', reason: 'the ring\'s quorum is not known yet' },
  /* 29 */ { kind: 'when', file, line: 180, column: 10, text: 'not config.uniqueQuorum and downNodes != {} and isUndecided(group)', reason: 'no decision depends on an absent node' },
  /* 30 */ { kind: 'when', file, line: 187, column: 10, text: 'members subset keys(x.reports)', reason: 'some members have not reported' },
  /* 31 */ { kind: 'if', file, line: 191, column: 12, text: 'filters[group].stage != Halted(why)' },
  /* 32 */ { kind: 'assign', file, line: 196, column: 9, text: 'filters[group].exchange := Exchange(at: x.at, reports: x.reports)', field: 'filters' },
  /* 33 */ { kind: 'if', file, line: 197, column: 12, text: 'x.named == None' },
  /* 34 */ { kind: 'if', file: 'spec/groups/view-filter-authority.mu', line: 46, column: 8, text: 'reason == Some(ForFencing) and reason != filters[group].postponed' },
  /* 35 */ { kind: 'assign', file: 'spec/groups/view-filter-authority.mu', line: 49, column: 5, text: 'filters[group].postponed := reason', field: 'filters' },
  /* 36 */ { kind: 'if', file: 'spec/groups/view-filter-authority.mu', line: 50, column: 8, text: 'reason == None' },
  /* 37 */ { kind: 'where', file: 'spec/groups/view-filter-authority.mu', line: 54, column: 50, text: 'f.postponed != None' },
  /* 38 */ { kind: 'if', file: 'spec/groups/view-filter-authority.mu', line: 64, column: 8, text: 'not config.uniqueQuorum' },
  /* 39 */ { kind: 'assign', file: 'spec/groups/view-filter-authority.mu', line: 64, column: 34, text: 'witnessedGroups := witnessedGroups + { group }', field: 'witnessedGroups' },
  /* 40 */ { kind: 'if', file: 'spec/groups/view-filter-authority.mu', line: 65, column: 8, text: 'config.awaitsSaves' },
  /* 41 */ { kind: 'assign', file: 'spec/groups/view-filter-authority.mu', line: 66, column: 7, text: 'unsavedViews := append(unsavedViews, UnsavedView(group, at))', field: 'unsavedViews' },
  /* 42 */ { kind: 'assign', file, line: 205, column: 5, text: 'filters[group].resigned := {}', field: 'filters' },
  /* 43 */ { kind: 'if', file, line: 207, column: 8, text: 'included' },
  /* 44 */ { kind: 'if', file, line: 209, column: 8, text: 'included' },
  /* 45 */ { kind: 'assign', file, line: 210, column: 7, text: 'filters[group] := f with { view: Some(coming), standing: Active, company: members, steady: verdict == Some(true) }', field: 'filters' },
  /* 46 */ { kind: 'if', file, line: 213, column: 15, text: 'f.standing == Active and mustDiscard(f.view, coming, cause)' },
  /* 47 */ { kind: 'assign', file, line: 214, column: 7, text: 'filters[group].standing := Evicted', field: 'filters' },
  /* 48 */ { kind: 'if', file, line: 217, column: 15, text: 'f.standing == Active' },
  /* 49 */ { kind: 'when', file, line: 239, column: 10, text: 'group not in filters and group != "" and config.opens', reason: 'the group is known, or cannot be opened' },
  /* 50 */ { kind: 'assign', file, line: 240, column: 5, text: 'filters[group] := newFilter(filterRing, Left) with { incarnation: incarnation }', field: 'filters' },
  /* 51 */ { kind: 'if', file, line: 241, column: 8, text: 'members != {}' },
  /* 52 */ { kind: 'assign', file, line: 245, column: 5, text: 'filters[group].exchange.at := Stamp(ring: filterRing, round: 0)', field: 'filters' },
  /* 53 */ { kind: 'assign', file, line: 246, column: 5, text: 'filters[group].position := 0', field: 'filters' },
  /* 54 */ { kind: 'assign', file, line: 289, column: 5, text: 'verdict := Some(ringQuorate and mostTakePart())', field: 'verdict' },
  /* 55 */ { kind: 'assign', file, line: 290, column: 5, text: 'early := None', field: 'early' },
  /* 56 */ { kind: 'assign', file, line: 293, column: 5, text: 'filters[group].steady := filters[group].steady and quorate', field: 'filters' },
  /* 57 */ { kind: 'when', file, line: 353, column: 10, text: 'filters[group].view is Some(v) and get(v.members, peer) == Some(which)', reason: 'the process is not in this node\'s view' },
  /* 58 */ { kind: 'when', file, line: 353, column: 45, text: 'get(v.members, peer) == Some(which)', reason: 'the process is not in this node\'s view' },
  /* 59 */ { kind: 'assign', file, line: 355, column: 5, text: 'filters[group].resigned := filters[group].resigned + { peer }', field: 'filters' },
  /* 60 */ { kind: 'when', file, line: 359, column: 10, text: 'r.at == filters[group].exchange.at', reason: 'the message belongs to another exchange' },
  /* 61 */ { kind: 'when', file, line: 360, column: 10, text: 'isUndecided(group)', reason: 'decided' },
  /* 62 */ { kind: 'assign', file, line: 361, column: 5, text: 'filters[group].exchange.reports[peer] := r', field: 'filters' },
  /* 63 */ { kind: 'when', file, line: 366, column: 10, text: 'stamp == filters[group].exchange.at', reason: 'the message belongs to another exchange' },
  /* 64 */ { kind: 'when', file, line: 367, column: 10, text: 'filters[group].stage is Storing(coming, before, cause, superseded)', reason: 'not asked' },
  /* 65 */ { kind: 'if', file, line: 369, column: 8, text: 'members subset ready' },
  /* 66 */ { kind: 'assign', file, line: 372, column: 7, text: 'filters[group].exchange := Exchange(at: stamp)', field: 'filters' },
  /* 67 */ { kind: 'when', file, line: 381, column: 10, text: 'stamp == f.exchange.at', reason: 'no decision is pending' },
  /* 68 */ { kind: 'if', file, line: 382, column: 8, text: 'who in contenders(f.stage)' },
  /* 69 */ { kind: 'if', file, line: 384, column: 15, text: 'f.stage is Halted(_) and isEligible(f.exchange, who)' },
  /* 70 */ { kind: 'assign', file, line: 385, column: 7, text: 'filters[group].exchange.named := Some(who)', field: 'filters' },
  /* 71 */ { kind: 'when', file, line: 392, column: 10, text: 'stamp == x.at and isUndecided(group)', reason: 'no decision is pending' },
  /* 72 */ { kind: 'assign', file, line: 393, column: 5, text: 'filters[group].exchange := x with { down: x.down + nodes, witnessed: x.witnessed + (if witnessed then nodes else {}) }', field: 'filters' },
  /* 73 */ { kind: 'when', file: 'spec/groups/view-filter-process.mu', line: 12, column: 10, text: 'group in filters', reason: 'this node does not take part in the group' },
  /* 74 */ { kind: 'assign', file: 'spec/groups/view-filter-process.mu', line: 13, column: 5, text: 'incarnation := incarnation + 1', field: 'incarnation' },
  /* 75 */ { kind: 'assign', file: 'spec/groups/view-filter-process.mu', line: 14, column: 5, text: 'filters[group] := filters[group] with { incarnation: incarnation, standing: Clean, view: None, company: {}, steady: false }', field: 'filters' },
  /* 76 */ { kind: 'when', file: 'spec/groups/view-filter-process.mu', line: 29, column: 10, text: 'get(filters, group) is Some(f) and f.standing == Left', reason: 'only a process that left can rejoin' },
  /* 77 */ { kind: 'when', file: 'spec/groups/view-filter-process.mu', line: 29, column: 45, text: 'f.standing == Left', reason: 'only a process that left can rejoin' },
  /* 78 */ { kind: 'assign', file: 'spec/groups/view-filter-process.mu', line: 31, column: 5, text: 'filters[group] := f with { standing: Active, view: own, company: { self }, steady: false }', field: 'filters' },
  /* 79 */ { kind: 'where', file: 'spec/groups/view-filter-process.mu', line: 32, column: 39, text: 'later(m.view, id)' },
  /* 80 */ { kind: 'when', file: 'spec/groups/view-filter-process.mu', line: 39, column: 10, text: 'get(filters, group) is Some(f) and f.standing in { Clean, Active }', reason: 'it is not in the group' },
  /* 81 */ { kind: 'when', file: 'spec/groups/view-filter-process.mu', line: 39, column: 45, text: 'f.standing in { Clean, Active }', reason: 'it is not in the group' },
  /* 82 */ { kind: 'if', file: 'spec/groups/view-filter-process.mu', line: 40, column: 8, text: 'asked' },
  /* 83 */ { kind: 'where', file: 'spec/groups/view-filter-process.mu', line: 54, column: 43, text: 'f.standing in { Clean, Active }' },
  /* 84 */ { kind: 'assign', file: 'spec/groups/view-filter-process.mu', line: 55, column: 7, text: 'filters[group].pending := append(f.pending, body)', field: 'filters' },
  /* 85 */ { kind: 'when', file: 'spec/groups/view-filter-process.mu', line: 56, column: 12, text: 'f.view is Some(v) and isInView(f) and not closing', reason: 'it waits for the next view' },
  /* 86 */ { kind: 'when', file: 'spec/groups/view-filter-process.mu', line: 56, column: 34, text: 'isInView(f) and not closing', reason: 'it waits for the next view' },
  /* 87 */ { kind: 'when', file: 'spec/groups/view-filter-authority.mu', line: 25, column: 10, text: 'config.hasCib', reason: 'quorum alone decides' },
  /* 88 */ { kind: 'assign', file: 'spec/groups/view-filter-authority.mu', line: 26, column: 5, text: 'authorisedRing := if mayAct then Some(ring) else None', field: 'authorisedRing' },
  /* 89 */ { kind: 'when', file: 'spec/groups/view-filter-authority.mu', line: 30, column: 10, text: 'config.hasCib and ring == filterRing', reason: 'no view of that ring waits' },
  /* 90 */ { kind: 'assign', file: 'spec/groups/view-filter-authority.mu', line: 31, column: 5, text: 'unfencedNodes := Some(nodes)', field: 'unfencedNodes' },
  /* 91 */ { kind: 'when', file: 'spec/groups/view-filter-authority.mu', line: 74, column: 10, text: 'owner == "ViewFilter" and unsavedViews != []', reason: 'another machine waits for it' },
  /* 92 */ { kind: 'assign', file: 'spec/groups/view-filter-authority.mu', line: 76, column: 5, text: 'unsavedViews := drop(unsavedViews, 1)', field: 'unsavedViews' },
  /* 93 */ { kind: 'when', file: 'spec/groups/view-filter-authority.mu', line: 77, column: 10, text: 'get(filters, saved.group) is Some(f) and f.exchange.at == saved.at', reason: 'another exchange has begun' },
  /* 94 */ { kind: 'when', file: 'spec/groups/view-filter-authority.mu', line: 77, column: 51, text: 'f.exchange.at == saved.at', reason: 'another exchange has begun' },
  /* 95 */ { kind: 'when', file, line: 225, column: 10, text: 'config.enabled or config.opens', reason: 'this node has no group with views' },
  /* 96 */ { kind: 'assign', file, line: 226, column: 5, text: 'incarnation := incarnation + 1', field: 'incarnation' },
  /* 97 */ { kind: 'if', file, line: 227, column: 8, text: 'config.enabled' },
  /* 98 */ { kind: 'assign', file, line: 227, column: 25, text: 'filters[""].incarnation := incarnation', field: 'filters' },
  /* 99 */ { kind: 'where', file, line: 228, column: 30, text: 'memoryOwner != ""' },
  /* 100 */ { kind: 'assign', file, line: 229, column: 7, text: 'memories[memoryOwner] := m', field: 'memories' },
  /* 101 */ { kind: 'assign', file, line: 230, column: 7, text: 'memory := None', field: 'memory' },
  /* 102 */ { kind: 'if', file, line: 232, column: 8, text: 'config.firstName in memories' },
  /* 103 */ { kind: 'assign', file, line: 232, column: 39, text: 'memory := Some(memories[config.firstName])', field: 'memory' },
  /* 104 */ { kind: 'assign', file, line: 233, column: 5, text: 'memories := memories - { config.firstName }', field: 'memories' },
  /* 105 */ { kind: 'assign', file, line: 234, column: 5, text: 'memoryOwner := config.firstName', field: 'memoryOwner' },
  /* 106 */ { kind: 'when', file, line: 253, column: 10, text: 'config.enabled or config.opens', reason: 'this node has no group with views' },
  /* 107 */ { kind: 'assign', file, line: 254, column: 5, text: 'closing := true', field: 'closing' },
  /* 108 */ { kind: 'assign', file, line: 256, column: 31, text: 'filters[group].company := f.company & (along + { self })', field: 'filters' },
  /* 109 */ { kind: 'when', file, line: 260, column: 10, text: 'config.enabled or config.opens', reason: 'this node has no group with views' },
  /* 110 */ { kind: 'assign', file, line: 261, column: 5, text: 'filters := { group: f with { steady: f.steady and verdict == Some(true) } for group, f in filters where group == "" or f.standing != Left }', field: 'filters' },
  /* 111 */ { kind: 'assign', file, line: 266, column: 5, text: 'filterRing := ring', field: 'filterRing' },
  /* 112 */ { kind: 'assign', file, line: 267, column: 5, text: 'ringNodes := installed', field: 'ringNodes' },
  /* 113 */ { kind: 'assign', file, line: 268, column: 5, text: 'members := installed & (config.participants ?? installed)', field: 'members' },
  /* 114 */ { kind: 'assign', file, line: 269, column: 5, text: 'closing := false', field: 'closing' },
  /* 115 */ { kind: 'assign', file, line: 270, column: 5, text: 'downNodes := {}', field: 'downNodes' },
  /* 116 */ { kind: 'assign', file, line: 271, column: 5, text: 'unfencedNodes := None', field: 'unfencedNodes' },
  /* 117 */ { kind: 'assign', file, line: 272, column: 5, text: 'verdict := None', field: 'verdict' },
  /* 118 */ { kind: 'where', file, line: 273, column: 34, text: 'result.ring == ring' },
  /* 119 */ { kind: 'assign', file, line: 278, column: 5, text: 'early := Some(EarlyQuorum(ring: ring, quorate: quorate))', field: 'early' },
  /* 120 */ { kind: 'when', file, line: 279, column: 10, text: 'ring == filterRing', reason: 'of another ring' },
  /* 121 */ { kind: 'if', file, line: 284, column: 10, text: 'verdict != before and isUndecided(group)' },
  /* 122 */ { kind: 'when', file, line: 308, column: 10, text: '(config.enabled or config.opens) and not nodes - ringNodes subset downNodes', reason: 'no group can wait for these nodes' },
  /* 123 */ { kind: 'assign', file, line: 310, column: 5, text: 'downNodes := downNodes + (nodes - ringNodes)', field: 'downNodes' },
  /* 124 */ { kind: 'when', file, line: 319, column: 10, text: 'get(filters, group) is Some(f) and (f.stage is Halted(_) or contenders(f.stage) != {})', reason: 'nothing is blocked here' },
  /* 125 */ { kind: 'when', file, line: 319, column: 46, text: 'f.stage is Halted(_) or contenders(f.stage) != {}', reason: 'nothing is blocked here' },
  /* 126 */ { kind: 'when', file, line: 321, column: 10, text: 'isEligible(f.exchange, who) or who in contenders(f.stage)', reason: 'the named node has no state to continue from' },
  /* 127 */ { kind: 'when', file, line: 334, column: 10, text: 'takesPart(peer)', reason: 'the sender is not a participant' },
  /* 128 */ { kind: 'if', file, line: 335, column: 8, text: 'size(filters) < 2 * mostViewGroups' },
  /* 129 */ { kind: 'when', file, line: 336, column: 10, text: 'group in filters', reason: 'this node does not take part in the group' },
  /* 130 */ { kind: 'if', file, line: 345, column: 12, text: 'peer == self and which == filters[group].incarnation' },
]

const rules: Rules<ViewFilterConfig, ViewFilterState> = {
  state: [
    { name: 'incarnation', shape: { kind: 'int' }, durable: true },
    { name: 'memory', shape: { kind: 'option', of: MemoryShape }, durable: true },
    { name: 'memoryOwner', shape: { kind: 'text' }, durable: true },
    { name: 'memories', shape: { kind: 'map', key: { kind: 'text' }, of: MemoryShape }, durable: true },
    { name: 'filters', shape: { kind: 'map', key: { kind: 'text' }, of: FilterShape }, durable: false },
    { name: 'filterRing', shape: RingShape, durable: false },
    { name: 'ringNodes', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'verdict', shape: { kind: 'option', of: { kind: 'bool' } }, durable: false },
    { name: 'early', shape: { kind: 'option', of: EarlyQuorumShape }, durable: false },
    { name: 'closing', shape: { kind: 'bool' }, durable: false },
    { name: 'unsavedViews', shape: { kind: 'list', of: UnsavedViewShape }, durable: false },
    { name: 'downNodes', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'witnessedGroups', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'authorisedRing', shape: { kind: 'option', of: RingShape }, durable: false },
    { name: 'unfencedNodes', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ViewFilterState, Open<ViewFilterState>>(before, write),
}

export const ViewFilter: Machine<ViewFilterConfig, ViewFilterState, {
  hears: Restarted
    | RejoinWithState
    | LeaveGroup
    | ToGroup
    | AuthorityChanged
    | FencingDue
    | SaveEnded
    | FilterTransitional
    | RingInstalled
    | Quorum
    | NodesDown
    | NameWinner
    | FilterDeliver,
  emits: Gone | Received | Dropped | Published | FilterSend | ExchangeDecided | AwaitSave,
  messages: never,
}> = {
  kind: 'machine',
  name: 'ViewFilter',
  module: 'groups/view-filter',
  hash: $hashes['groups/view-filter.ViewFilter'],
  imports: '43a5b45c305ec0f7',
  config: settings.fields,
  phases: ['Waiting', 'Exchanging', 'Installing', 'Stable', 'Blocked'],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    RestartedShape,
    RejoinWithStateShape,
    LeaveGroupShape,
    ToGroupShape,
    AuthorityChangedShape,
    FencingDueShape,
    SaveEndedShape,
    FilterTransitionalShape,
    RingInstalledShape,
    QuorumShape,
    NodesDownShape,
    NameWinnerShape,
    FilterDeliverShape,
  ],
  sends: [],
  emits: [
    GoneShape,
    ReceivedShape,
    DroppedShape,
    PublishedShape,
    FilterSendShape,
    ExchangeDecidedShape,
    AwaitSaveShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
