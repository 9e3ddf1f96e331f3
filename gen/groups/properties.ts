// Written by `npm run gen` from spec/groups/properties.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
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
  intersect,
  keepPairs,
  keysOf,
  mapValues,
  pairs,
  put,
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
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type Dropped,
  DroppedShape,
  type ExchangeDecided,
  ExchangeDecidedShape,
  type FilterSend,
  FilterSendShape,
  type FilterTransitional,
  FilterTransitionalShape,
  type Position,
  PositionShape,
  type Published,
  PublishedShape,
  type Received,
  ReceivedShape,
  type RejoinWithState,
  RejoinWithStateShape,
  type Restarted,
  RestartedShape,
  type ToGroup,
  ToGroupShape,
} from '../groups/view-filter-messages.ts'
import { $hashes } from '../hashes.ts'
import { type Unrecorded, UnrecordedShape } from '../totem/recording.ts'
import { type Stamp, StampShape, type View, type ViewId, ViewIdShape, ViewShape } from '../totem/types.ts'

/**
 * Numbers and monitors the invariants of virtual synchrony. `groups/view-filter` defines *dirty*, *company*, *part* and *lineage*.
 *
 * - VS1: all processes that continue into a view come from one view, through the same rings (`oneOrigin`).
 * - VS2: a view id names one view, and a process installs views in rising order (`oneView`, `rises`).
 * - VS3: processes that move between the same two views received the same messages, each in its own view (`sameMessages`,
 * `inItsView`).
 * - VS4: only a clean process joins, and an evicted one restarts first (`joinedClean`, `evictedForGood`; in models `itself`,
 * `staysOut`).
 * - VS5: views are installed only with quorum, and each continues the latest one (`primary`, `overlaps`, `advances`, `fromTheLast`).
 * - VS6: messages flow only while a view is open (installed, with no ring change, block or eviction since), and none is lost silently
 * (`saysWhenOpen`, `receivesWhenOpen`, `inTurn`; in models `nothingLost`). The last messages of a view may instead directly precede
 * the process's next view.
 * - VS7, VS8: a process sees all membership events in one order, even if quorum is reported separately (`oneView`, `inOrder`).
 * - VS9: if one node considers another foreign (dirty, and in another part), the reverse holds too (`symmetric`).
 * - VS10: a process must discard its state only for a later view of its own lineage, or by an administrator's choice (`keepsState`).
 * - VS11: the processes that continue from a view receive every message that any process receives in it (`reachesSurvivors`).
 */

const file = 'spec/groups/properties.mu'
const { int, valueAt } = partialOps(file)

export type Member = Rec & { readonly node: NodeId; readonly incarnation: number }

/** A node's place in a group. */
export type Seat = Rec & { readonly group: string; readonly node: NodeId }

export type Message = Rec & { readonly from: NodeId; readonly body: string }

/** The view and the company with which a node continues into a new view. */
export type Origin = Rec & { readonly view: ViewId; readonly along: SortedSet<NodeId> }

export type Step = Rec & { readonly old: ViewId; readonly new: ViewId }

/** What the processes of one group have seen. */
export type GroupHistory = Rec & {
  readonly views: SortedMap<ViewId, View>
  readonly origins: SortedMap<ViewId, Origin>
  readonly last: SortedMap<NodeId, View>
  readonly along: SortedMap<NodeId, SortedSet<NodeId>>
  readonly open: SortedSet<NodeId>
  readonly quorate: SortedSet<NodeId>
  readonly finishing: SortedSet<NodeId>
  readonly dirty: SortedMap<Member, ViewId>
  readonly evicted: SortedMap<Member, ViewId>
  readonly received: SortedMap<NodeId, List<Message>>
  readonly closed: SortedMap<Step, List<Message>>
  readonly unknown: SortedSet<NodeId>
}

export const MemberShape: RecordShape = {
  kind: 'record',
  name: 'Member',
  tag: false,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'incarnation', shape: { kind: 'int' } }],
}

export const SeatShape: RecordShape = {
  kind: 'record',
  name: 'Seat',
  tag: false,
  fields: [{ name: 'group', shape: { kind: 'text' } }, { name: 'node', shape: { kind: 'node' } }],
}

export const MessageShape: RecordShape = {
  kind: 'record',
  name: 'Message',
  tag: false,
  fields: [{ name: 'from', shape: { kind: 'node' } }, { name: 'body', shape: { kind: 'text' } }],
}

export const OriginShape: RecordShape = {
  kind: 'record',
  name: 'Origin',
  tag: false,
  fields: [{ name: 'view', shape: ViewIdShape }, { name: 'along', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const StepShape: RecordShape = {
  kind: 'record',
  name: 'Step',
  tag: false,
  fields: [{ name: 'old', shape: ViewIdShape }, { name: 'new', shape: ViewIdShape }],
}

export const GroupHistoryShape: RecordShape = {
  kind: 'record',
  name: 'GroupHistory',
  tag: false,
  fields: [
    { name: 'views', shape: { kind: 'map', key: ViewIdShape, of: ViewShape } },
    { name: 'origins', shape: { kind: 'map', key: ViewIdShape, of: OriginShape } },
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: ViewShape } },
    { name: 'along', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } } },
    { name: 'open', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'quorate', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'finishing', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'dirty', shape: { kind: 'map', key: MemberShape, of: ViewIdShape } },
    { name: 'evicted', shape: { kind: 'map', key: MemberShape, of: ViewIdShape } },
    { name: 'received', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: MessageShape } } },
    { name: 'closed', shape: { kind: 'map', key: StepShape, of: { kind: 'list', of: MessageShape } } },
    { name: 'unknown', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

const GroupHistory$ = maker<GroupHistory>(
  'views',
  'origins',
  'last',
  'along',
  'open',
  'quorate',
  'finishing',
  'dirty',
  'evicted',
  'received',
  'closed',
  'unknown',
)
const Member$ = maker<Member>('node', 'incarnation')
const Message$ = maker<Message>('from', 'body')
const View$ = maker<View>('id', 'members', 'joined', 'left')
const Origin$ = maker<Origin>('view', 'along')
const Step$ = maker<Step>('old', 'new')
const Seat$ = maker<Seat>('group', 'node')

export function isLater(a: ViewId, b: ViewId): boolean {
  return a.lineage.ring.seq > b.lineage.ring.seq ||
    same(a.lineage.ring, b.lineage.ring) &&
      (a.lineage.round > b.lineage.round || a.lineage.round === b.lineage.round && a.generation > b.generation)
}

export function forget(h: GroupHistory, node: NodeId): GroupHistory {
  let h2: GroupHistory = h
  h2 = alter(h2, {
    open: without(h2.open, setOf<NodeId>([node])),
    finishing: without(h2.finishing, setOf<NodeId>([node])),
    last: dropKeys(h2.last, setOf<NodeId>([node])),
    along: dropKeys(h2.along, setOf<NodeId>([node])),
    received: dropKeys(h2.received, setOf<NodeId>([node])),
  })
  return h2
}

export function follows(a: Stamp, b: Stamp): boolean {
  return a.ring.seq > b.ring.seq || same(a.ring, b.ring) && a.round > b.round
}

export interface SynchronyConfig {}

export interface SynchronyState {
  readonly groups: SortedMap<string, GroupHistory>
  /** The nodes whose trace has had a gap, in which they may have joined any group. */
  readonly gaps: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type SynchronyGiven = Given<SynchronyConfig>
type SynchronyReading = Reading<SynchronyConfig, SynchronyState>
type SynchronyWork = Work<SynchronyConfig, SynchronyState>

/** The state before `start`. */
function freshOfSynchrony(): SynchronyState {
  return {
    groups: mapOf<string, GroupHistory>(
      [
        [
          '',
          GroupHistory$({
            views: emptyMap<ViewId, View>(),
            origins: emptyMap<ViewId, Origin>(),
            last: emptyMap<NodeId, View>(),
            along: emptyMap<NodeId, SortedSet<NodeId>>(),
            open: emptySet<NodeId>(),
            quorate: emptySet<NodeId>(),
            finishing: emptySet<NodeId>(),
            dirty: emptyMap<Member, ViewId>(),
            evicted: emptyMap<Member, ViewId>(),
            received: emptyMap<NodeId, List<Message>>(),
            closed: emptyMap<Step, List<Message>>(),
            unknown: emptySet<NodeId>(),
          }),
        ],
      ],
    ),
    gaps: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSynchrony(state: SynchronyState): Open<SynchronyState> {
  return {
    groups: state.groups,
    gaps: state.gaps,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSynchrony(name: string): Reaction<SynchronyWork> {
  return match<string, Reaction<SynchronyWork>>(name)
    .with('start', () => () => {})
    .with('CameAlong', () => (x, { body, at }) => onFilterTransitional(x, body as FilterTransitional, at))
    .with('Published', () => (x, { body, at }) => onPublished(x, body as Published, at))
    .with('Cast', () => (x, { body, at }) => onFilterSend(x, body as FilterSend, at))
    .with('Received', () => (x, { body, at }) => onReceived(x, body as Received, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('Restarted', () => (x, { body, at }) => onRestarted(x, body as Restarted, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecorded(x, at))
    .with('Returns', () => (x, { body, at }) => onRejoinWithState(x, body as RejoinWithState, at))
    .otherwise(() => ignoring('not handled here'))
}

function onFilterTransitional(x: SynchronyWork, { members }: FilterTransitional, node: NodeId): void {
  const { state } = x
  for (const [group, h] of pairs(state.groups)) {
    state.groups = x.wrote(
      14,
      put(
        state.groups,
        group,
        alter(valueAt(state.groups, group, '84:7'), {
          along: put(
            valueAt(state.groups, group, '84:7').along,
            node,
            intersect(get(h.along, node) ?? emptySet<NodeId>(), union(members, setOf<NodeId>([node]))),
          ),
        }),
      ),
    )
  }
}

function onPublished(x: SynchronyWork, { event, group }: Published, node: NodeId): void {
  const { state } = x
  const h = historyOf(x, group)
  x.assert(15, 'receivesWhenOpen', !has(h.finishing, node) || event.kind === 'Installs')
  state.groups = x.wrote(
    16,
    put(state.groups, group, alter(h, { finishing: without(h.finishing, setOf<NodeId>([node])) })),
  )
  if (event.kind === 'Nodes') {
    state.groups = x.wrote(
      17,
      put(
        state.groups,
        group,
        alter(h, { open: without(h.open, setOf<NodeId>([node])), quorate: without(h.quorate, setOf<NodeId>([node])) }),
      ),
    )
  } else if (event.kind === 'QuorumIs') {
    const { quorate: yes } = event
    state.groups = x.wrote(
      18,
      put(
        state.groups,
        group,
        alter(valueAt(state.groups, group, '95:24'), {
          quorate: yes ? union(h.quorate, setOf<NodeId>([node])) : without(h.quorate, setOf<NodeId>([node])),
        }),
      ),
    )
  } else if (event.kind === 'Blocks') {
    state.groups = x.wrote(
      19,
      put(
        state.groups,
        group,
        alter(valueAt(state.groups, group, '96:20'), { open: without(h.open, setOf<NodeId>([node])) }),
      ),
    )
  } else if (event.kind === 'Evicts') {
    const { view: winner } = event
    state.groups = x.wrote(
      20,
      put(
        state.groups,
        group,
        alter(valueAt(state.groups, group, '98:9'), { open: without(h.open, setOf<NodeId>([node])) }),
      ),
    )
    if (x.asked(21, has(keysOf(h.last), node))) {
      const key = Member$({ node, incarnation: valueAt(valueAt(h.last, node, '100:65').members, node, '100:65') })
      state.groups = x.wrote(
        22,
        put(
          state.groups,
          group,
          alter(valueAt(state.groups, group, '100:11'), {
            evicted: put(valueAt(state.groups, group, '100:11').evicted, key, winner.id),
          }),
        ),
      )
    }
  } else {
    const { view } = event
    install(x, group, node, view)
  }
}

function onFilterSend(x: SynchronyWork, { message, group }: FilterSend, node: NodeId): void {
  if (!x.asked(23, message.kind === 'App')) return x.refuse(23) // the message belongs to the exchange
  x.assert(24, 'saysWhenOpen', has(historyOf(x, group).open, node))
}

function onReceived(x: SynchronyWork, { view, body: body2, from: from2, group }: Received, node: NodeId): void {
  const { state } = x
  let h: GroupHistory = historyOf(x, group)
  x.assert(25, 'receivesWhenOpen', has(union(h.open, h.quorate), node))
  if (x.asked(26, !has(h.open, node))) {
    h = alter(h, { finishing: union(h.finishing, setOf<NodeId>([node])) })
  }
  x.assert(27, 'inItsView', given(get(h.last, node), it => it === null ? has(h.unknown, node) : same(it.id, view)))
  h = alter(h, {
    received: put(
      h.received,
      node,
      append(get(h.received, node) ?? List.of<Message>(), Message$({ from: from2, body: body2 })),
    ),
  })
  state.groups = x.wrote(28, put(state.groups, group, h))
}

function onCrash(x: SynchronyWork, node: NodeId): void {
  const { state } = x
  state.groups = x.wrote(
    29,
    mapValues(state.groups, h => alter(forget(h, node), { quorate: without(h.quorate, setOf<NodeId>([node])) })),
  )
}

function onRestarted(x: SynchronyWork, { group }: Restarted, node: NodeId): void {
  const { state } = x
  state.groups = x.wrote(30, put(state.groups, group, forget(historyOf(x, group), node)))
}

function onUnrecorded(x: SynchronyWork, node: NodeId): void {
  const { state } = x
  state.gaps = x.wrote(31, union(state.gaps, setOf<NodeId>([node])))
  for (const [group, h] of pairs(state.groups)) {
    state.groups = x.wrote(
      32,
      put(
        state.groups,
        group,
        alter(forget(h, node), {
          unknown: union(h.unknown, setOf<NodeId>([node])),
          open: union(h.open, setOf<NodeId>([node])),
          quorate: union(h.quorate, setOf<NodeId>([node])),
        }),
      ),
    )
  }
}

/** A process that rejoins has the state of that view, and only itself as company. */
function onRejoinWithState(x: SynchronyWork, { known: view, group }: RejoinWithState, node: NodeId): void {
  const { state } = x
  let h: GroupHistory = historyOf(x, group)
  h = alter(h, {
    last: put(
      h.last,
      node,
      get(h.views, view) ??
        View$({
          id: view,
          members: mapOf<NodeId, number>([[node, 0]]),
          joined: emptySet<NodeId>(),
          left: emptySet<NodeId>(),
        }),
    ),
  })
  h = alter(h, { along: put(h.along, node, setOf<NodeId>([node])) })
  h = alter(h, { received: put(h.received, node, List.of<Message>()) })
  state.groups = x.wrote(33, put(state.groups, group, h))
}

function install(x: SynchronyWork, group: string, node: NodeId, view: View): void {
  const { state } = x
  const before2 = valueAt(state.groups, group, '108:18')
  let h: GroupHistory = before2
  x.assert(0, 'oneView', same(get(h.views, view.id) ?? view, view))
  const key = view.id
  h = alter(h, { views: put(h.views, key, view) })
  x.assert(1, 'primary', has(h.quorate, node))
  x.assert(
    2,
    'joinedClean',
    view.joined.items.every(
      n => given(
        get(h.dirty, Member$({ node: n, incarnation: valueAt(view.members, n, '118:57') })),
        it => it === null ? true : same(it, view.id) || isLater(it, view.id),
      )
    ),
  )
  x.assert(
    3,
    'evictedForGood',
    !pairs(view.members).some(
      ([n2, i]) => given(
        get(h.evicted, Member$({ node: n2, incarnation: i })),
        it2 => it2 === null ? false : !isLater(it2, view.id),
      )
    ),
  )
  x.assert(4, 'overlaps', view.id.generation === 1 || !subset(keysOf(view.members), view.joined))
  const me = Member$({ node, incarnation: valueAt(view.members, node, '130:46') })
  h = alter(h, { dirty: put(h.dirty, me, get(h.dirty, me) ?? view.id) })
  h = alter(h, { last: put(h.last, node, view) })
  h = alter(h, { along: put(h.along, node, keysOf(view.members)) })
  h = alter(h, { received: put(h.received, node, List.of<Message>()) })
  state.groups = x.wrote(
    5,
    put(
      state.groups,
      group,
      alter(h, { open: union(h.open, setOf<NodeId>([node])), unknown: without(h.unknown, setOf<NodeId>([node])) }),
    ),
  )
  if (x.asked(6, !has(union(view.joined, before2.unknown), node))) {
    checkContinuation(x, group, node, view, before2)
  }
}

function checkContinuation(x: SynchronyWork, group: string, node: NodeId, view: View, before2: GroupHistory): void {
  const { state } = x
  x.assert(7, 'comesFromOne', has(keysOf(before2.last), node))
  if (!x.asked(8, has(keysOf(before2.last), node))) return // the node has no previous view
  const old = valueAt(before2.last, node, '142:15').id
  x.assert(9, 'rises', isLater(view.id, old))
  const origin = Origin$({ view: old, along: valueAt(before2.along, node, '146:43') })
  x.assert(10, 'oneOrigin', same(get(before2.origins, view.id) ?? origin, origin))
  const key = view.id
  state.groups = x.wrote(
    11,
    put(
      state.groups,
      group,
      alter(valueAt(state.groups, group, '148:5'), {
        origins: put(valueAt(state.groups, group, '148:5').origins, key, origin),
      }),
    ),
  )
  const step = Step$({ old, new: view.id })
  x.assert(
    12,
    'sameMessages',
    same(
      get(before2.closed, step) ?? valueAt(before2.received, node, '151:54'),
      valueAt(before2.received, node, '151:79'),
    ),
  )
  state.groups = x.wrote(
    13,
    put(
      state.groups,
      group,
      alter(valueAt(state.groups, group, '152:5'), {
        closed: put(valueAt(state.groups, group, '152:5').closed, step, valueAt(before2.received, node, '152:35')),
      }),
    ),
  )
}

/** The first group, as properties read it. */
function views({ state }: SynchronyReading): SortedMap<ViewId, View> {
  return valueAt(state.groups, '', '75:35').views
}

function lastOfSynchrony({ state }: SynchronyReading): SortedMap<NodeId, View> {
  return valueAt(state.groups, '', '76:32').last
}

function evicted({ state }: SynchronyReading): SortedMap<Member, ViewId> {
  return valueAt(state.groups, '', '77:39').evicted
}

function received({ state }: SynchronyReading): SortedMap<NodeId, List<Message>> {
  return valueAt(state.groups, '', '78:45').received
}

function historyOf({ state }: SynchronyReading, group: string): GroupHistory {
  return get(state.groups, group) ??
    GroupHistory$({
      views: emptyMap<ViewId, View>(),
      origins: emptyMap<ViewId, Origin>(),
      last: emptyMap<NodeId, View>(),
      along: emptyMap<NodeId, SortedSet<NodeId>>(),
      open: state.gaps,
      quorate: state.gaps,
      finishing: emptySet<NodeId>(),
      dirty: emptyMap<Member, ViewId>(),
      evicted: emptyMap<Member, ViewId>(),
      received: emptyMap<NodeId, List<Message>>(),
      closed: emptyMap<Step, List<Message>>(),
      unknown: state.gaps,
    })
}

const settingsOfSynchrony: Settings<SynchronyConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSynchrony: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 111, column: 21, text: 'get(h.views, view.id) ?? view == view' },
  /* 1 */ { kind: 'assert', file, line: 114, column: 21, text: 'node in h.quorate' },
  /* 2 */ { kind: 'assert', file, line: 117, column: 7, text: 'forall n in view.joined: match get(h.dirty, Member(node: n, incarnation: view.members[n])) { None => true Some(since) => since == view.id or isLater(since, view.id) }' },
  /* 3 */ { kind: 'assert', file, line: 123, column: 7, text: 'no n, i in view.members: match get(h.evicted, Member(node: n, incarnation: i)) { None => false Some(winner) => not isLater(winner, view.id) }' },
  /* 4 */ { kind: 'assert', file, line: 129, column: 22, text: 'view.id.generation == 1 or not keys(view.members) subset view.joined' },
  /* 5 */ { kind: 'assign', file, line: 135, column: 5, text: 'groups[group] := h with { open: h.open + { node }, unknown: h.unknown - { node } }', field: 'groups' },
  /* 6 */ { kind: 'if', file, line: 136, column: 8, text: 'node not in view.joined + before.unknown' },
  /* 7 */ { kind: 'assert', file, line: 140, column: 26, text: 'node in keys(before.last)' },
  /* 8 */ { kind: 'when', file, line: 141, column: 10, text: 'node in keys(before.last)', reason: 'the node has no previous view' },
  /* 9 */ { kind: 'assert', file, line: 144, column: 19, text: 'isLater(view.id, old)' },
  /* 10 */ { kind: 'assert', file, line: 147, column: 23, text: 'get(before.origins, view.id) ?? origin == origin' },
  /* 11 */ { kind: 'assign', file, line: 148, column: 5, text: 'groups[group].origins[view.id] := origin', field: 'groups' },
  /* 12 */ { kind: 'assert', file, line: 151, column: 26, text: 'get(before.closed, step) ?? before.received[node] == before.received[node]' },
  /* 13 */ { kind: 'assign', file, line: 152, column: 5, text: 'groups[group].closed[step] := before.received[node]', field: 'groups' },
  /* 14 */ { kind: 'assign', file, line: 84, column: 7, text: 'groups[group].along[node] := (get(h.along, node) ?? {}) & (members + { node })', field: 'groups' },
  /* 15 */ { kind: 'assert', file, line: 91, column: 30, text: 'node not in h.finishing or event is Installs(_)' },
  /* 16 */ { kind: 'assign', file, line: 92, column: 5, text: 'groups[group] := h with { finishing: h.finishing - { node } }', field: 'groups' },
  /* 17 */ { kind: 'assign', file, line: 94, column: 19, text: 'groups[group] := h with { open: h.open - { node }, quorate: h.quorate - { node } }', field: 'groups' },
  /* 18 */ { kind: 'assign', file, line: 95, column: 24, text: 'groups[group].quorate := if yes then h.quorate + { node } else h.quorate - { node }', field: 'groups' },
  /* 19 */ { kind: 'assign', file, line: 96, column: 20, text: 'groups[group].open := h.open - { node }', field: 'groups' },
  /* 20 */ { kind: 'assign', file, line: 98, column: 9, text: 'groups[group].open := h.open - { node }', field: 'groups' },
  /* 21 */ { kind: 'if', file, line: 99, column: 12, text: 'node in keys(h.last)' },
  /* 22 */ { kind: 'assign', file, line: 100, column: 11, text: 'groups[group].evicted[Member(node: node, incarnation: h.last[node].members[node])] := winner.id', field: 'groups' },
  /* 23 */ { kind: 'when', file, line: 156, column: 10, text: 'message is App(_, _)', reason: 'the message belongs to the exchange' },
  /* 24 */ { kind: 'assert', file, line: 158, column: 26, text: 'node in historyOf(group).open' },
  /* 25 */ { kind: 'assert', file, line: 164, column: 30, text: 'node in h.open + h.quorate' },
  /* 26 */ { kind: 'if', file, line: 165, column: 8, text: 'node not in h.open' },
  /* 27 */ { kind: 'assert', file, line: 167, column: 23, text: 'match get(h.last, node) { None => node in h.unknown Some(v) => v.id == view }' },
  /* 28 */ { kind: 'assign', file, line: 172, column: 5, text: 'groups[group] := h', field: 'groups' },
  /* 29 */ { kind: 'assign', file, line: 176, column: 5, text: 'groups := { group: forget(h, node) with { quorate: h.quorate - { node } } for group, h in groups }', field: 'groups' },
  /* 30 */ { kind: 'assign', file, line: 178, column: 33, text: 'groups[group] := forget(historyOf(group), node)', field: 'groups' },
  /* 31 */ { kind: 'assign', file, line: 180, column: 5, text: 'gaps := gaps + { node }', field: 'gaps' },
  /* 32 */ { kind: 'assign', file, line: 182, column: 7, text: 'groups[group] := forget( h, node ) with { unknown: h.unknown + { node }, open: h.open + { node }, quorate: h.quorate + { node } }', field: 'groups' },
  /* 33 */ { kind: 'assign', file, line: 194, column: 5, text: 'groups[group] := h', field: 'groups' },
]

const rulesOfSynchrony: Rules<SynchronyConfig, SynchronyState> = {
  state: [
    { name: 'groups', shape: { kind: 'map', key: { kind: 'text' }, of: GroupHistoryShape }, durable: false },
    { name: 'gaps', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfSynchrony,
  react: reactOfSynchrony,
  draft: (before, write) => produce<SynchronyState, Open<SynchronyState>>(before, write),
}

/** Checks VS1 to VS4, and the parts of VS5 and VS6 that concern quorum, overlap and open views, in each group. */
export const Synchrony: Machine<SynchronyConfig, SynchronyState> = {
  kind: 'monitor',
  name: 'Synchrony',
  module: 'groups/properties',
  hash: $hashes['groups/properties.Synchrony'],
  config: settingsOfSynchrony.fields,
  phases: [],
  state: rulesOfSynchrony.state,
  timers: [],
  receives: [],
  hears: [
    FilterTransitionalShape,
    PublishedShape,
    FilterSendShape,
    ReceivedShape,
    RestartedShape,
    UnrecordedShape,
    RejoinWithStateShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfSynchrony,
  rules: rulesOfSynchrony,
  configure: (self, given) => configure(settingsOfSynchrony, self, given),
  initial: (context, kept) => firstState(rulesOfSynchrony, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSynchrony, context, state, input, watch),
  quick: quickStep(rulesOfSynchrony, copyOfSynchrony),
}

export interface LineagesConfig {}

export interface LineagesState {
  readonly top: ViewId | null
  readonly last: SortedMap<NodeId, ViewId>
  /**
   * The exchange of the last installation. `fruitless` holds the exchanges that evicted a process and installed no view.
   */
  readonly installedIn: Stamp | null
  readonly fruitless: SortedSet<Stamp>
  readonly armed: SortedSet<Named>
}

type LineagesGiven = Given<LineagesConfig>
type LineagesReading = Reading<LineagesConfig, LineagesState>
type LineagesWork = Work<LineagesConfig, LineagesState>

/** The state before `start`. */
function freshOfLineages(): LineagesState {
  return {
    top: null,
    last: emptyMap<NodeId, ViewId>(),
    installedIn: null,
    fruitless: emptySet<Stamp>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfLineages(state: LineagesState): Open<LineagesState> {
  return {
    top: state.top,
    last: state.last,
    installedIn: state.installedIn,
    fruitless: state.fruitless,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfLineages(name: string): Reaction<LineagesWork> {
  return match<string, Reaction<LineagesWork>>(name)
    .with('start', () => () => {})
    .with('Published', () => (x, { body, at }) => onPublishedOfLineages(x, body as Published, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPublishedOfLineages(x: LineagesWork, { position, event, group }: Published, node: NodeId): void {
  const { state } = x
  if (!x.asked(0, group === '')) return x.refuse(0) // it is a further group
  if (event.kind === 'Installs') {
    const { view } = event
    x.assert(1, 'advances', given(state.top, it => it === null ? true : same(it, view.id) || isLater(view.id, it)))
    x.assert(
      2,
      'fromTheLast',
      view.id.generation === 1 ||
        has(view.joined, node) ||
        same(state.top, view.id) ||
        same(get(state.last, node), state.top),
    )
    state.top = x.wrote(3, view.id)
    state.last = x.wrote(4, put(state.last, node, view.id))
    state.installedIn = x.wrote(5, position.at)
    state.fruitless = x.wrote(6, without(state.fruitless, setOf<Stamp>([position.at])))
  } else if (event.kind === 'Evicts') {
    const { view: winner, cause } = event
    x.assert(
      7,
      'keepsState',
      cause === 'WasNotNamed' ||
        !has(state.last, node) ||
        same(valueAt(state.last, node, '224:72').lineage, winner.id.lineage),
    )
    if (x.asked(8, !same(state.installedIn, position.at))) {
      state.fruitless = x.wrote(9, union(state.fruitless, setOf<Stamp>([position.at])))
    }
  } else {
    x.ignore('no view')
  }
}

const settingsOfLineages: Settings<LineagesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfLineages: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 209, column: 10, text: 'group == ""', reason: 'it is a further group' },
  /* 1 */ { kind: 'assert', file, line: 212, column: 26, text: 'match top { None => true Some(id) => id == view.id or isLater(view.id, id) }' },
  /* 2 */ { kind: 'assert', file, line: 217, column: 11, text: 'view.id.generation == 1 or node in view.joined or top == Some(view.id) or get(last, node) == top' },
  /* 3 */ { kind: 'assign', file, line: 218, column: 9, text: 'top := Some(view.id)', field: 'top' },
  /* 4 */ { kind: 'assign', file, line: 219, column: 9, text: 'last[node] := view.id', field: 'last' },
  /* 5 */ { kind: 'assign', file, line: 220, column: 9, text: 'installedIn := Some(position.at)', field: 'installedIn' },
  /* 6 */ { kind: 'assign', file, line: 221, column: 9, text: 'fruitless := fruitless - { position.at }', field: 'fruitless' },
  /* 7 */ { kind: 'assert', file, line: 224, column: 28, text: 'cause == WasNotNamed or node not in last or last[node].lineage == winner.id.lineage' },
  /* 8 */ { kind: 'if', file, line: 225, column: 12, text: 'installedIn != Some(position.at)' },
  /* 9 */ { kind: 'assign', file, line: 225, column: 47, text: 'fruitless := fruitless + { position.at }', field: 'fruitless' },
]

const rulesOfLineages: Rules<LineagesConfig, LineagesState> = {
  state: [
    { name: 'top', shape: { kind: 'option', of: ViewIdShape }, durable: false },
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: ViewIdShape }, durable: false },
    { name: 'installedIn', shape: { kind: 'option', of: StampShape }, durable: false },
    { name: 'fruitless', shape: { kind: 'set', of: StampShape }, durable: false },
  ],
  fresh: freshOfLineages,
  react: reactOfLineages,
  draft: (before, write) => produce<LineagesState, Open<LineagesState>>(before, write),
}

/**
 * VS5 and VS10, in the first group: one lineage continues at a time, always from its latest view, and evicts only processes of its own.
 * This holds only in models whose exchanges always complete.
 */
export const Lineages: Machine<LineagesConfig, LineagesState> = {
  kind: 'monitor',
  name: 'Lineages',
  module: 'groups/properties',
  hash: $hashes['groups/properties.Lineages'],
  config: settingsOfLineages.fields,
  phases: [],
  state: rulesOfLineages.state,
  timers: [],
  receives: [],
  hears: [PublishedShape],
  sends: [],
  emits: [],
  sites: sitesOfLineages,
  rules: rulesOfLineages,
  configure: (self, given) => configure(settingsOfLineages, self, given),
  initial: (context, kept) => firstState(rulesOfLineages, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfLineages, context, state, input, watch),
  quick: quickStep(rulesOfLineages, copyOfLineages),
}

export interface StampOrderConfig {}

export interface StampOrderState {
  readonly last: SortedMap<Seat, Position>
  readonly armed: SortedSet<Named>
}

type StampOrderGiven = Given<StampOrderConfig>
type StampOrderReading = Reading<StampOrderConfig, StampOrderState>
type StampOrderWork = Work<StampOrderConfig, StampOrderState>

/** The state before `start`. */
function freshOfStampOrder(): StampOrderState {
  return {
    last: emptyMap<Seat, Position>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfStampOrder(state: StampOrderState): Open<StampOrderState> {
  return {
    last: state.last,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfStampOrder(name: string): Reaction<StampOrderWork> {
  return match<string, Reaction<StampOrderWork>>(name)
    .with('start', () => () => {})
    .with('Published', () => (x, { body, at }) => onPublishedOfStampOrder(x, body as Published, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecordedOfStampOrder(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPublishedOfStampOrder(x: StampOrderWork, { position, group }: Published, node: NodeId): void {
  const { state } = x
  x.assert(
    0,
    'inOrder',
    given(
      get(state.last, Seat$({ group, node })),
      it =>
        it === null
          ? true
          : same(it.at, position.at)
              ? position.position === int(it.position + 1, '241:58')
              : position.position === 1 && follows(position.at, it.at),
    ),
  )
  const key = Seat$({ group, node })
  state.last = x.wrote(1, put(state.last, key, position))
}

function onUnrecordedOfStampOrder(x: StampOrderWork, node: NodeId): void {
  const { state } = x
  state.last = x.wrote(2, keepPairs(state.last, (seat, p) => seat.node !== node))
}

const settingsOfStampOrder: Settings<StampOrderConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfStampOrder: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 238, column: 21, text: 'match get(last, Seat(group, node)) { None => true Some(l) => if l.at == position.at then position.position == l.position + 1 else position.position == 1 and follows(position.at, l.at) }' },
  /* 1 */ { kind: 'assign', file, line: 244, column: 5, text: 'last[Seat(group, node)] := position', field: 'last' },
  /* 2 */ { kind: 'assign', file, line: 246, column: 27, text: 'last := { seat: p for seat, p in last where seat.node != node }', field: 'last' },
]

const rulesOfStampOrder: Rules<StampOrderConfig, StampOrderState> = {
  state: [
    { name: 'last', shape: { kind: 'map', key: SeatShape, of: PositionShape }, durable: false },
  ],
  fresh: freshOfStampOrder,
  react: reactOfStampOrder,
  draft: (before, write) => produce<StampOrderState, Open<StampOrderState>>(before, write),
}

/** VS7, VS8: a process receives all membership events in one order, from every source. */
export const StampOrder: Machine<StampOrderConfig, StampOrderState> = {
  kind: 'monitor',
  name: 'StampOrder',
  module: 'groups/properties',
  hash: $hashes['groups/properties.StampOrder'],
  config: settingsOfStampOrder.fields,
  phases: [],
  state: rulesOfStampOrder.state,
  timers: [],
  receives: [],
  hears: [PublishedShape, UnrecordedShape],
  sends: [],
  emits: [],
  sites: sitesOfStampOrder,
  rules: rulesOfStampOrder,
  configure: (self, given) => configure(settingsOfStampOrder, self, given),
  initial: (context, kept) => firstState(rulesOfStampOrder, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfStampOrder, context, state, input, watch),
  quick: quickStep(rulesOfStampOrder, copyOfStampOrder),
}

export interface SameVerdictConfig {}

export interface SameVerdictState {
  /** For each group, the latest exchange, and whom each node considered foreign in it. */
  readonly stamps: SortedMap<string, Stamp>
  readonly verdicts: SortedMap<string, SortedMap<NodeId, SortedSet<NodeId>>>
  readonly armed: SortedSet<Named>
}

type SameVerdictGiven = Given<SameVerdictConfig>
type SameVerdictReading = Reading<SameVerdictConfig, SameVerdictState>
type SameVerdictWork = Work<SameVerdictConfig, SameVerdictState>

/** The state before `start`. */
function freshOfSameVerdict(): SameVerdictState {
  return {
    stamps: emptyMap<string, Stamp>(),
    verdicts: emptyMap<string, SortedMap<NodeId, SortedSet<NodeId>>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSameVerdict(state: SameVerdictState): Open<SameVerdictState> {
  return {
    stamps: state.stamps,
    verdicts: state.verdicts,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSameVerdict(name: string): Reaction<SameVerdictWork> {
  return match<string, Reaction<SameVerdictWork>>(name)
    .with('start', () => () => {})
    .with('Judged', () => (x, { body, at }) => onExchangeDecided(x, body as ExchangeDecided, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecordedOfSameVerdict(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onExchangeDecided(x: SameVerdictWork, { at: at2, foreign, group }: ExchangeDecided, node: NodeId): void {
  const { state } = x
  if (x.asked(0, !same(get(state.stamps, group), at2))) {
    state.verdicts = x.wrote(1, put(state.verdicts, group, emptyMap<NodeId, SortedSet<NodeId>>()))
  }
  state.stamps = x.wrote(2, put(state.stamps, group, at2))
  state.verdicts = x.wrote(3, put(state.verdicts, group, put(valueAt(state.verdicts, group, '261:5'), node, foreign)))
  const all = valueAt(state.verdicts, group, '262:15')
  x.assert(
    4,
    'symmetric',
    pairs(all).every(([a, theirs]) => pairs(all).every(([b, others]) => has(theirs, b) === has(others, a))),
  )
}

function onUnrecordedOfSameVerdict(x: SameVerdictWork, node: NodeId): void {
  x.ignore('the property holds of any selection of nodes')
}

const settingsOfSameVerdict: Settings<SameVerdictConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSameVerdict: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 259, column: 8, text: 'get(stamps, group) != Some(at)' },
  /* 1 */ { kind: 'assign', file, line: 259, column: 41, text: 'verdicts[group] := {}', field: 'verdicts' },
  /* 2 */ { kind: 'assign', file, line: 260, column: 5, text: 'stamps[group] := at', field: 'stamps' },
  /* 3 */ { kind: 'assign', file, line: 261, column: 5, text: 'verdicts[group][node] := foreign', field: 'verdicts' },
  /* 4 */ { kind: 'assert', file, line: 263, column: 23, text: 'forall a, theirs in all: forall b, others in all: (b in theirs) == (a in others)' },
]

const rulesOfSameVerdict: Rules<SameVerdictConfig, SameVerdictState> = {
  state: [
    { name: 'stamps', shape: { kind: 'map', key: { kind: 'text' }, of: StampShape }, durable: false },
    {
      name: 'verdicts',
      shape: {
        kind: 'map',
        key: { kind: 'text' },
        of: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      },
      durable: false,
    },
  ],
  fresh: freshOfSameVerdict,
  react: reactOfSameVerdict,
  draft: (before, write) => produce<SameVerdictState, Open<SameVerdictState>>(before, write),
}

/** VS9: if one node considers another foreign, the reverse holds too. */
export const SameVerdict: Machine<SameVerdictConfig, SameVerdictState> = {
  kind: 'monitor',
  name: 'SameVerdict',
  module: 'groups/properties',
  hash: $hashes['groups/properties.SameVerdict'],
  config: settingsOfSameVerdict.fields,
  phases: [],
  state: rulesOfSameVerdict.state,
  timers: [],
  receives: [],
  hears: [ExchangeDecidedShape, UnrecordedShape],
  sends: [],
  emits: [],
  sites: sitesOfSameVerdict,
  rules: rulesOfSameVerdict,
  configure: (self, given) => configure(settingsOfSameVerdict, self, given),
  initial: (context, kept) => firstState(rulesOfSameVerdict, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSameVerdict, context, state, input, watch),
  quick: quickStep(rulesOfSameVerdict, copyOfSameVerdict),
}

export interface OutstandingConfig {}

export interface OutstandingState {
  readonly unconfirmed: SortedMap<Seat, List<string>>
  readonly armed: SortedSet<Named>
}

type OutstandingGiven = Given<OutstandingConfig>
type OutstandingReading = Reading<OutstandingConfig, OutstandingState>
type OutstandingWork = Work<OutstandingConfig, OutstandingState>

/** The state before `start`. */
function freshOfOutstanding(): OutstandingState {
  return {
    unconfirmed: emptyMap<Seat, List<string>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOutstanding(state: OutstandingState): Open<OutstandingState> {
  return {
    unconfirmed: state.unconfirmed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOutstanding(name: string): Reaction<OutstandingWork> {
  return match<string, Reaction<OutstandingWork>>(name)
    .with('start', () => () => {})
    .with('ToGroup', () => (x, { body, at }) => onToGroup(x, body as ToGroup, at))
    .with('Received', () => (x, { body, at }) => onReceivedOfOutstanding(x, body as Received, at))
    .with('Dropped', () => (x, { body, at }) => onDropped(x, body as Dropped, at))
    .with('crash', () => (x, { at }) => onCrashOfOutstanding(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onToGroup(x: OutstandingWork, { body: body2, group }: ToGroup, node: NodeId): void {
  const { state } = x
  const key = Seat$({ group, node })
  state.unconfirmed = x.wrote(
    0,
    put(state.unconfirmed, key, append(get(state.unconfirmed, Seat$({ group, node })) ?? List.of<string>(), body2)),
  )
}

function onReceivedOfOutstanding(
  x: OutstandingWork,
  { from: from2, body: body2, group }: Received,
  node: NodeId,
): void {
  const { state } = x
  if (!x.asked(1, from2 === node)) return x.refuse(1)
  const bodies = get(state.unconfirmed, Seat$({ group, node })) ?? List.of<string>()
  x.assert(2, 'inTurn', first(bodies) === body2)
  const key = Seat$({ group, node })
  state.unconfirmed = x.wrote(3, put(state.unconfirmed, key, drop(bodies, 1)))
}

function onDropped(x: OutstandingWork, { group }: Dropped, node: NodeId): void {
  const { state } = x
  state.unconfirmed = x.wrote(4, dropKeys(state.unconfirmed, setOf<Seat>([Seat$({ group, node })])))
}

function onCrashOfOutstanding(x: OutstandingWork, node: NodeId): void {
  const { state } = x
  state.unconfirmed = x.wrote(5, keepPairs(state.unconfirmed, (seat, bodies) => seat.node !== node))
}

/** The first group, as properties read it. */
function outstanding({ state }: OutstandingReading): SortedMap<NodeId, List<string>> {
  return mapOf<NodeId, List<string>>(
    pairs(state.unconfirmed).filter(([seat, bodies]) => seat.group === '').map(
      ([seat, bodies]) => [seat.node, bodies] as const
    ),
  )
}

const settingsOfOutstanding: Settings<OutstandingConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfOutstanding: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 277, column: 5, text: 'unconfirmed[Seat(group, node)] := append(get(unconfirmed, Seat(group, node)) ?? [], body)', field: 'unconfirmed' },
  /* 1 */ { kind: 'when', file, line: 280, column: 10, text: 'from == node' },
  /* 2 */ { kind: 'assert', file, line: 282, column: 20, text: 'first(bodies) == Some(body)' },
  /* 3 */ { kind: 'assign', file, line: 283, column: 5, text: 'unconfirmed[Seat(group, node)] := drop(bodies, 1)', field: 'unconfirmed' },
  /* 4 */ { kind: 'assign', file, line: 285, column: 31, text: 'unconfirmed := unconfirmed - { Seat(group, node) }', field: 'unconfirmed' },
  /* 5 */ { kind: 'assign', file, line: 287, column: 5, text: 'unconfirmed := { seat: bodies for seat, bodies in unconfirmed where seat.node != node }', field: 'unconfirmed' },
]

const rulesOfOutstanding: Rules<OutstandingConfig, OutstandingState> = {
  state: [
    {
      name: 'unconfirmed',
      shape: { kind: 'map', key: SeatShape, of: { kind: 'list', of: { kind: 'text' } } },
      durable: false,
    },
  ],
  fresh: freshOfOutstanding,
  react: reactOfOutstanding,
  draft: (before, write) => produce<OutstandingState, Open<OutstandingState>>(before, write),
}

/** VS6: each message that a process sends is delivered, still pending, or reported as dropped. */
export const Outstanding: Machine<OutstandingConfig, OutstandingState> = {
  kind: 'monitor',
  name: 'Outstanding',
  module: 'groups/properties',
  hash: $hashes['groups/properties.Outstanding'],
  config: settingsOfOutstanding.fields,
  phases: [],
  state: rulesOfOutstanding.state,
  timers: [],
  receives: [],
  hears: [ToGroupShape, ReceivedShape, DroppedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfOutstanding,
  rules: rulesOfOutstanding,
  configure: (self, given) => configure(settingsOfOutstanding, self, given),
  initial: (context, kept) => firstState(rulesOfOutstanding, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOutstanding, context, state, input, watch),
  quick: quickStep(rulesOfOutstanding, copyOfOutstanding),
}
