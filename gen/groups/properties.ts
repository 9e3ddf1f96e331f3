// Written by `npm run gen` from spec/groups/properties.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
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
  keysOf,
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
  onlyFor,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type CameAlong,
  CameAlongShape,
  type Cast,
  CastShape,
  type Dropped,
  DroppedShape,
  type Judged,
  JudgedShape,
  type Position,
  PositionShape,
  type Published,
  PublishedShape,
  type Received,
  ReceivedShape,
  type Restarted,
  RestartedShape,
  type Returns,
  ReturnsShape,
  type ToGroup,
  ToGroupShape,
} from '../groups/view-filter-messages.ts'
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
 * (`saysWhenOpen`, `receivesWhenOpen`, `inTurn`; in models `nothingLost`).
 * - VS7, VS8: a process sees all membership events in one order, even if quorum is reported separately (`oneView`, `inOrder`).
 * - VS9: if one node considers another foreign (dirty, and in another part), the reverse holds too (`symmetric`).
 */

const file = 'spec/groups/properties.mu'
const { int, valueAt } = partialOps(file)

/** spec/groups/properties.mu:20 */
export type Member = Rec & { readonly node: NodeId; readonly incarnation: number }

/** spec/groups/properties.mu:21 */
export type Message = Rec & { readonly from: NodeId; readonly body: string }

/** The view and the company with which a node continues into a new view. (spec/groups/properties.mu:23) */
export type Origin = Rec & { readonly view: ViewId; readonly along: SortedSet<NodeId> }

/** spec/groups/properties.mu:24 */
export type Step = Rec & { readonly old: ViewId; readonly new: ViewId }

export const MemberShape: RecordShape = {
  kind: 'record',
  name: 'Member',
  tag: false,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'incarnation', shape: { kind: 'int' } }],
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

const Member$ = maker<Member>('node', 'incarnation')
const Message$ = maker<Message>('from', 'body')
const View$ = maker<View>('id', 'members', 'joined', 'left')
const Origin$ = maker<Origin>('view', 'along')
const Step$ = maker<Step>('old', 'new')

/** spec/groups/properties.mu:26 */
export function isLater(a: ViewId, b: ViewId): boolean {
  return a.lineage.ring.seq > b.lineage.ring.seq ||
    same(a.lineage.ring, b.lineage.ring) &&
      (a.lineage.round > b.lineage.round || a.lineage.round === b.lineage.round && a.generation > b.generation)
}

/** spec/groups/properties.mu:212 */
export function follows(a: Stamp, b: Stamp): boolean {
  return a.ring.seq > b.ring.seq || same(a.ring, b.ring) && a.round > b.round
}

export interface SynchronyConfig {}

export interface SynchronyState {
  readonly views: SortedMap<ViewId, View>
  readonly origins: SortedMap<ViewId, Origin>
  readonly last: SortedMap<NodeId, View>
  readonly along: SortedMap<NodeId, SortedSet<NodeId>>
  readonly open: SortedSet<NodeId>
  readonly quorate: SortedSet<NodeId>
  /** Incarnations that have state, with the first view that gave it to them. */
  readonly dirty: SortedMap<Member, ViewId>
  readonly evicted: SortedMap<Member, ViewId>
  readonly received: SortedMap<NodeId, List<Message>>
  /** The messages that were received in the old view, for each change from one view to another. */
  readonly closed: SortedMap<Step, List<Message>>
  /** The nodes whose view may have been installed in a gap of their trace. */
  readonly unknown: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type SynchronyGiven = Given<SynchronyConfig>
type SynchronyReading = Reading<SynchronyConfig, SynchronyState>
type SynchronyWork = Work<SynchronyConfig, SynchronyState>

/** The state before `start`. */
function freshOfSynchrony(): SynchronyState {
  return {
    views: emptyMap<ViewId, View>(),
    origins: emptyMap<ViewId, Origin>(),
    last: emptyMap<NodeId, View>(),
    along: emptyMap<NodeId, SortedSet<NodeId>>(),
    open: emptySet<NodeId>(),
    quorate: emptySet<NodeId>(),
    dirty: emptyMap<Member, ViewId>(),
    evicted: emptyMap<Member, ViewId>(),
    received: emptyMap<NodeId, List<Message>>(),
    closed: emptyMap<Step, List<Message>>(),
    unknown: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSynchrony(state: SynchronyState): Open<SynchronyState> {
  return {
    views: state.views,
    origins: state.origins,
    last: state.last,
    along: state.along,
    open: state.open,
    quorate: state.quorate,
    dirty: state.dirty,
    evicted: state.evicted,
    received: state.received,
    closed: state.closed,
    unknown: state.unknown,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSynchrony(name: string): Reaction<SynchronyWork> {
  return match<string, Reaction<SynchronyWork>>(name)
    .with('start', () => () => {})
    .with('CameAlong', () => (x, { body, at }) => onCameAlong(x, body as CameAlong, at))
    .with('Published', () => (x, { body, at }) => onPublished(x, body as Published, at))
    .with('Cast', () => onlyFor(
      'message',
      ['App'],
      'the message belongs to the exchange',
      (x, { body, at }) => onCast(x, body as Cast, at),
    ))
    .with('Received', () => (x, { body, at }) => onReceived(x, body as Received, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('Restarted', () => (x, { at }) => onRestarted(x, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecorded(x, at))
    .with('Returns', () => (x, { body, at }) => onReturns(x, body as Returns, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/properties.mu:50 */
function onCameAlong(x: SynchronyWork, { members }: CameAlong, node: NodeId): void {
  const { state } = x
  state.along = x.wrote(
    24,
    put(
      state.along,
      node,
      intersect(get(state.along, node) ?? emptySet<NodeId>(), union(members, setOf<NodeId>([node]))),
    ),
  )
}

/** spec/groups/properties.mu:54 */
function onPublished(x: SynchronyWork, { event }: Published, node: NodeId): void {
  const { state } = x
  if (event.kind === 'Nodes') {
    state.open = x.wrote(25, without(state.open, setOf<NodeId>([node])))
    state.quorate = x.wrote(26, without(state.quorate, setOf<NodeId>([node])))
  } else if (event.kind === 'QuorumIs') {
    const { quorate: yes } = event
    state.quorate = x.wrote(
      27,
      yes ? union(state.quorate, setOf<NodeId>([node])) : without(state.quorate, setOf<NodeId>([node])),
    )
  } else if (event.kind === 'Blocks') {
    state.open = x.wrote(28, without(state.open, setOf<NodeId>([node])))
  } else if (event.kind === 'Evicts') {
    const { view: winner } = event
    state.open = x.wrote(29, without(state.open, setOf<NodeId>([node])))
    if (x.asked(30, has(keysOf(state.last), node))) {
      const key = Member$({ node, incarnation: valueAt(valueAt(state.last, node, '65:51').members, node, '65:51') })
      state.evicted = x.wrote(31, put(state.evicted, key, winner.id))
    }
  } else {
    const { view } = event
    install(x, node, view)
  }
}

/** spec/groups/properties.mu:119 */
function onCast(x: SynchronyWork, { message }: Cast, node: NodeId): void {
  const { state } = x
  if (message.kind === 'App') {
    x.assert(32, 'saysWhenOpen', has(state.open, node))
  } else {
    x.ignore('the message belongs to the exchange')
  }
}

/** spec/groups/properties.mu:129 */
function onReceived(x: SynchronyWork, { view, body: body2, from: from2 }: Received, node: NodeId): void {
  const { state } = x
  x.assert(33, 'receivesWhenOpen', has(state.open, node))
  x.assert(
    34,
    'inItsView',
    given(get(state.last, node), it => it === null ? has(state.unknown, node) : same(it.id, view)),
  )
  state.received = x.wrote(
    35,
    put(
      state.received,
      node,
      append(get(state.received, node) ?? List.of<Message>(), Message$({ from: from2, body: body2 })),
    ),
  )
}

/** spec/groups/properties.mu:140 */
function onCrash(x: SynchronyWork, node: NodeId): void {
  const { state } = x
  state.quorate = x.wrote(36, without(state.quorate, setOf<NodeId>([node])))
  forget(x, node)
}

/** spec/groups/properties.mu:144 */
function onRestarted(x: SynchronyWork, node: NodeId): void {
  forget(x, node)
}

/** spec/groups/properties.mu:145 */
function onUnrecorded(x: SynchronyWork, node: NodeId): void {
  const { state } = x
  forget(x, node)
  state.unknown = x.wrote(37, union(state.unknown, setOf<NodeId>([node])))
  state.open = x.wrote(38, union(state.open, setOf<NodeId>([node])))
  state.quorate = x.wrote(39, union(state.quorate, setOf<NodeId>([node])))
}

/**
 * A process that rejoins has the state of that view, and only itself as company.
 * (spec/groups/properties.mu:152)
 */
function onReturns(x: SynchronyWork, { known: view }: Returns, node: NodeId): void {
  const { state } = x
  state.last = x.wrote(
    40,
    put(
      state.last,
      node,
      get(state.views, view) ??
        View$({
          id: view,
          members: mapOf<NodeId, number>([[node, 0]]),
          joined: emptySet<NodeId>(),
          left: emptySet<NodeId>(),
        }),
    ),
  )
  state.along = x.wrote(41, put(state.along, node, setOf<NodeId>([node])))
  state.received = x.wrote(42, put(state.received, node, List.of<Message>()))
}

/** spec/groups/properties.mu:72 */
function install(x: SynchronyWork, node: NodeId, view: View): void {
  const { state } = x
  x.assert(0, 'oneView', same(get(state.views, view.id) ?? view, view))
  const key = view.id
  state.views = x.wrote(1, put(state.views, key, view))
  x.assert(2, 'primary', has(state.quorate, node))
  x.assert(
    3,
    'joinedClean',
    view.joined.items.every(
      n => given(
        get(state.dirty, Member$({ node: n, incarnation: valueAt(view.members, n, '81:55') })),
        it => it === null ? true : same(it, view.id) || isLater(it, view.id),
      )
    ),
  )
  x.assert(
    4,
    'evictedForGood',
    !pairs(view.members).some(
      ([n2, i]) => given(
        get(state.evicted, Member$({ node: n2, incarnation: i })),
        it2 => it2 === null ? false : !isLater(it2, view.id),
      )
    ),
  )
  x.assert(5, 'overlaps', view.id.generation === 1 || !subset(keysOf(view.members), view.joined))
  if (x.asked(6, !has(union(view.joined, state.unknown), node))) {
    checkContinuation(x, node, view)
  }
  state.unknown = x.wrote(7, without(state.unknown, setOf<NodeId>([node])))
  const me = Member$({ node, incarnation: valueAt(view.members, node, '95:46') })
  state.dirty = x.wrote(8, put(state.dirty, me, get(state.dirty, me) ?? view.id))
  state.last = x.wrote(9, put(state.last, node, view))
  state.along = x.wrote(10, put(state.along, node, keysOf(view.members)))
  state.received = x.wrote(11, put(state.received, node, List.of<Message>()))
  state.open = x.wrote(12, union(state.open, setOf<NodeId>([node])))
}

/** spec/groups/properties.mu:103 */
function checkContinuation(x: SynchronyWork, node: NodeId, view: View): void {
  const { state } = x
  x.assert(13, 'comesFromOne', has(keysOf(state.last), node))
  if (!x.asked(14, has(keysOf(state.last), node))) return // the node has no previous view
  const old = valueAt(state.last, node, '106:15').id
  x.assert(15, 'rises', isLater(view.id, old))
  const origin = Origin$({ view: old, along: valueAt(state.along, node, '110:43') })
  x.assert(16, 'oneOrigin', same(get(state.origins, view.id) ?? origin, origin))
  const key = view.id
  state.origins = x.wrote(17, put(state.origins, key, origin))
  const step = Step$({ old, new: view.id })
  x.assert(
    18,
    'sameMessages',
    same(get(state.closed, step) ?? valueAt(state.received, node, '115:47'), valueAt(state.received, node, '115:65')),
  )
  state.closed = x.wrote(19, put(state.closed, step, valueAt(state.received, node, '116:21')))
}

/** spec/groups/properties.mu:158 */
function forget(x: SynchronyWork, node: NodeId): void {
  const { state } = x
  state.open = x.wrote(20, without(state.open, setOf<NodeId>([node])))
  state.last = x.wrote(21, dropKeys(state.last, setOf<NodeId>([node])))
  state.along = x.wrote(22, dropKeys(state.along, setOf<NodeId>([node])))
  state.received = x.wrote(23, dropKeys(state.received, setOf<NodeId>([node])))
}

const settingsOfSynchrony: Settings<SynchronyConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSynchrony: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 74, column: 21, text: 'get(views, view.id) ?? view == view' },
  /* 1 */ { kind: 'assign', file, line: 75, column: 5, text: 'views[view.id] := view', field: 'views' },
  /* 2 */ { kind: 'assert', file, line: 77, column: 21, text: 'node in quorate' },
  /* 3 */ { kind: 'assert', file, line: 80, column: 7, text: 'forall n in view.joined: match get(dirty, Member(node: n, incarnation: view.members[n])) { None => true Some(since) => since == view.id or isLater(since, view.id) }' },
  /* 4 */ { kind: 'assert', file, line: 86, column: 7, text: 'no n, i in view.members: match get(evicted, Member(node: n, incarnation: i)) { None => false Some(winner) => not isLater(winner, view.id) }' },
  /* 5 */ { kind: 'assert', file, line: 92, column: 22, text: 'view.id.generation == 1 or not keys(view.members) subset view.joined' },
  /* 6 */ { kind: 'if', file, line: 93, column: 8, text: 'node not in view.joined + unknown' },
  /* 7 */ { kind: 'assign', file, line: 94, column: 5, text: 'unknown := unknown - { node }', field: 'unknown' },
  /* 8 */ { kind: 'assign', file, line: 96, column: 5, text: 'dirty[me] := get(dirty, me) ?? view.id', field: 'dirty' },
  /* 9 */ { kind: 'assign', file, line: 97, column: 5, text: 'last[node] := view', field: 'last' },
  /* 10 */ { kind: 'assign', file, line: 98, column: 5, text: 'along[node] := keys(view.members)', field: 'along' },
  /* 11 */ { kind: 'assign', file, line: 99, column: 5, text: 'received[node] := []', field: 'received' },
  /* 12 */ { kind: 'assign', file, line: 100, column: 5, text: 'open := open + { node }', field: 'open' },
  /* 13 */ { kind: 'assert', file, line: 104, column: 26, text: 'node in keys(last)' },
  /* 14 */ { kind: 'when', file, line: 105, column: 10, text: 'node in keys(last)', reason: 'the node has no previous view' },
  /* 15 */ { kind: 'assert', file, line: 108, column: 19, text: 'isLater(view.id, old)' },
  /* 16 */ { kind: 'assert', file, line: 111, column: 23, text: 'get(origins, view.id) ?? origin == origin' },
  /* 17 */ { kind: 'assign', file, line: 112, column: 5, text: 'origins[view.id] := origin', field: 'origins' },
  /* 18 */ { kind: 'assert', file, line: 115, column: 26, text: 'get(closed, step) ?? received[node] == received[node]' },
  /* 19 */ { kind: 'assign', file, line: 116, column: 5, text: 'closed[step] := received[node]', field: 'closed' },
  /* 20 */ { kind: 'assign', file, line: 159, column: 5, text: 'open := open - { node }', field: 'open' },
  /* 21 */ { kind: 'assign', file, line: 160, column: 5, text: 'last := last - { node }', field: 'last' },
  /* 22 */ { kind: 'assign', file, line: 161, column: 5, text: 'along := along - { node }', field: 'along' },
  /* 23 */ { kind: 'assign', file, line: 162, column: 5, text: 'received := received - { node }', field: 'received' },
  /* 24 */ { kind: 'assign', file, line: 51, column: 5, text: 'along[node] := (get(along, node) ?? {}) & (members + { node })', field: 'along' },
  /* 25 */ { kind: 'assign', file, line: 57, column: 9, text: 'open := open - { node }', field: 'open' },
  /* 26 */ { kind: 'assign', file, line: 58, column: 9, text: 'quorate := quorate - { node }', field: 'quorate' },
  /* 27 */ { kind: 'assign', file, line: 60, column: 24, text: 'quorate := if yes then quorate + { node } else quorate - { node }', field: 'quorate' },
  /* 28 */ { kind: 'assign', file, line: 61, column: 20, text: 'open := open - { node }', field: 'open' },
  /* 29 */ { kind: 'assign', file, line: 63, column: 9, text: 'open := open - { node }', field: 'open' },
  /* 30 */ { kind: 'if', file, line: 64, column: 12, text: 'node in keys(last)' },
  /* 31 */ { kind: 'assign', file, line: 65, column: 11, text: 'evicted[Member(node: node, incarnation: last[node].members[node])] := winner.id', field: 'evicted' },
  /* 32 */ { kind: 'assert', file, line: 123, column: 30, text: 'node in open' },
  /* 33 */ { kind: 'assert', file, line: 131, column: 30, text: 'node in open' },
  /* 34 */ { kind: 'assert', file, line: 133, column: 23, text: 'match get(last, node) { None => node in unknown Some(v) => v.id == view }' },
  /* 35 */ { kind: 'assign', file, line: 137, column: 5, text: 'received[node] := append(get(received, node) ?? [], Message(from: from, body: body))', field: 'received' },
  /* 36 */ { kind: 'assign', file, line: 141, column: 5, text: 'quorate := quorate - { node }', field: 'quorate' },
  /* 37 */ { kind: 'assign', file, line: 147, column: 5, text: 'unknown := unknown + { node }', field: 'unknown' },
  /* 38 */ { kind: 'assign', file, line: 148, column: 5, text: 'open := open + { node }', field: 'open' },
  /* 39 */ { kind: 'assign', file, line: 149, column: 5, text: 'quorate := quorate + { node }', field: 'quorate' },
  /* 40 */ { kind: 'assign', file, line: 153, column: 5, text: 'last[node] := get(views, view) ?? View(view, members: { node: 0 }, joined: {}, left: {})', field: 'last' },
  /* 41 */ { kind: 'assign', file, line: 154, column: 5, text: 'along[node] := { node }', field: 'along' },
  /* 42 */ { kind: 'assign', file, line: 155, column: 5, text: 'received[node] := []', field: 'received' },
]

const rulesOfSynchrony: Rules<SynchronyConfig, SynchronyState> = {
  state: [
    { name: 'views', shape: { kind: 'map', key: ViewIdShape, of: ViewShape }, durable: false },
    { name: 'origins', shape: { kind: 'map', key: ViewIdShape, of: OriginShape }, durable: false },
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: ViewShape }, durable: false },
    {
      name: 'along',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'open', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'quorate', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'dirty', shape: { kind: 'map', key: MemberShape, of: ViewIdShape }, durable: false },
    { name: 'evicted', shape: { kind: 'map', key: MemberShape, of: ViewIdShape }, durable: false },
    {
      name: 'received',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: MessageShape } },
      durable: false,
    },
    { name: 'closed', shape: { kind: 'map', key: StepShape, of: { kind: 'list', of: MessageShape } }, durable: false },
    { name: 'unknown', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfSynchrony,
  react: reactOfSynchrony,
  draft: (before, write) => produce<SynchronyState, Open<SynchronyState>>(before, write),
}

/**
 * Checks VS1 to VS4, and the parts of VS5 and VS6 that concern quorum, overlap and open views.
 * (spec/groups/properties.mu:32)
 */
export const Synchrony: Machine<SynchronyConfig, SynchronyState> = {
  kind: 'monitor',
  name: 'Synchrony',
  module: 'groups/properties',
  hash: 'f6eb453a4fb77c9d94f10af4ca07a3dd83d96f62484113809adce67c9db804d5',
  config: settingsOfSynchrony.fields,
  phases: [],
  state: rulesOfSynchrony.state,
  timers: [],
  receives: [],
  hears: [
    CameAlongShape,
    PublishedShape,
    CastShape,
    ReceivedShape,
    RestartedShape,
    UnrecordedShape,
    ReturnsShape,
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
    .with('Published', () => onlyFor(
      'event',
      ['Installs', 'Evicts'],
      'no view',
      (x, { body, at }) => onPublishedOfLineages(x, body as Published, at),
    ))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/properties.mu:175 */
function onPublishedOfLineages(x: LineagesWork, { position, event }: Published, node: NodeId): void {
  const { state } = x
  matched: {
    if (event.kind === 'Installs') {
      const { view } = event
      x.assert(0, 'advances', given(state.top, it => it === null ? true : same(it, view.id) || isLater(view.id, it)))
      x.assert(
        1,
        'fromTheLast',
        view.id.generation === 1 ||
          has(view.joined, node) ||
          same(state.top, view.id) ||
          same(get(state.last, node), state.top),
      )
      state.top = x.wrote(2, view.id)
      state.last = x.wrote(3, put(state.last, node, view.id))
      state.installedIn = x.wrote(4, position.at)
      state.fruitless = x.wrote(5, without(state.fruitless, setOf<Stamp>([position.at])))
      break matched
    }
    if (event.kind === 'Evicts') {
      if (x.asked(6, !same(state.installedIn, position.at))) {
        state.fruitless = x.wrote(7, union(state.fruitless, setOf<Stamp>([position.at])))
        break matched
      }
    }
    {
      x.ignore('no view')
      break matched
    }
  }
}

const settingsOfLineages: Settings<LineagesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfLineages: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 178, column: 26, text: 'match top { None => true Some(id) => id == view.id or isLater(view.id, id) }' },
  /* 1 */ { kind: 'assert', file, line: 183, column: 11, text: 'view.id.generation == 1 or node in view.joined or top == Some(view.id) or get(last, node) == top' },
  /* 2 */ { kind: 'assign', file, line: 184, column: 9, text: 'top := Some(view.id)', field: 'top' },
  /* 3 */ { kind: 'assign', file, line: 185, column: 9, text: 'last[node] := view.id', field: 'last' },
  /* 4 */ { kind: 'assign', file, line: 186, column: 9, text: 'installedIn := Some(position.at)', field: 'installedIn' },
  /* 5 */ { kind: 'assign', file, line: 187, column: 9, text: 'fruitless := fruitless - { position.at }', field: 'fruitless' },
  /* 6 */ { kind: 'where', file, line: 189, column: 26, text: 'installedIn != Some(position.at)' },
  /* 7 */ { kind: 'assign', file, line: 189, column: 62, text: 'fruitless := fruitless + { position.at }', field: 'fruitless' },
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
 * VS5: one lineage continues at a time, always from its latest view. This holds only in models whose exchanges always complete.
 * (spec/groups/properties.mu:167)
 */
export const Lineages: Machine<LineagesConfig, LineagesState> = {
  kind: 'monitor',
  name: 'Lineages',
  module: 'groups/properties',
  hash: '62e627bcb3e3912fcccd422842d75b747995d8a5819caccf6d83761177946f7e',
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
  readonly last: SortedMap<NodeId, Position>
  readonly armed: SortedSet<Named>
}

type StampOrderGiven = Given<StampOrderConfig>
type StampOrderReading = Reading<StampOrderConfig, StampOrderState>
type StampOrderWork = Work<StampOrderConfig, StampOrderState>

/** The state before `start`. */
function freshOfStampOrder(): StampOrderState {
  return {
    last: emptyMap<NodeId, Position>(),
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

/** spec/groups/properties.mu:200 */
function onPublishedOfStampOrder(x: StampOrderWork, { position }: Published, node: NodeId): void {
  const { state } = x
  x.assert(
    0,
    'inOrder',
    given(
      get(state.last, node),
      it =>
        it === null
          ? true
          : same(it.at, position.at)
              ? position.position === int(it.position + 1, '204:58')
              : position.position === 1 && follows(position.at, it.at),
    ),
  )
  state.last = x.wrote(1, put(state.last, node, position))
}

/** spec/groups/properties.mu:209 */
function onUnrecordedOfStampOrder(x: StampOrderWork, node: NodeId): void {
  const { state } = x
  state.last = x.wrote(2, dropKeys(state.last, setOf<NodeId>([node])))
}

const settingsOfStampOrder: Settings<StampOrderConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfStampOrder: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 201, column: 21, text: 'match get(last, node) { None => true Some(l) => if l.at == position.at then position.position == l.position + 1 else position.position == 1 and follows(position.at, l.at) }' },
  /* 1 */ { kind: 'assign', file, line: 207, column: 5, text: 'last[node] := position', field: 'last' },
  /* 2 */ { kind: 'assign', file, line: 209, column: 27, text: 'last := last - { node }', field: 'last' },
]

const rulesOfStampOrder: Rules<StampOrderConfig, StampOrderState> = {
  state: [
    { name: 'last', shape: { kind: 'map', key: { kind: 'node' }, of: PositionShape }, durable: false },
  ],
  fresh: freshOfStampOrder,
  react: reactOfStampOrder,
  draft: (before, write) => produce<StampOrderState, Open<StampOrderState>>(before, write),
}

/**
 * VS7, VS8: a process receives all membership events in one order, from every source.
 * (spec/groups/properties.mu:196)
 */
export const StampOrder: Machine<StampOrderConfig, StampOrderState> = {
  kind: 'monitor',
  name: 'StampOrder',
  module: 'groups/properties',
  hash: '78713030e05e35ff24b096dc097973e06f9a4b0d0ba0d40d268ad0aed444e64d',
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
  readonly stamp: Stamp | null
  readonly judged: SortedMap<NodeId, SortedSet<NodeId>>
  readonly armed: SortedSet<Named>
}

type SameVerdictGiven = Given<SameVerdictConfig>
type SameVerdictReading = Reading<SameVerdictConfig, SameVerdictState>
type SameVerdictWork = Work<SameVerdictConfig, SameVerdictState>

/** The state before `start`. */
function freshOfSameVerdict(): SameVerdictState {
  return {
    stamp: null,
    judged: emptyMap<NodeId, SortedSet<NodeId>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSameVerdict(state: SameVerdictState): Open<SameVerdictState> {
  return {
    stamp: state.stamp,
    judged: state.judged,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSameVerdict(name: string): Reaction<SameVerdictWork> {
  return match<string, Reaction<SameVerdictWork>>(name)
    .with('start', () => () => {})
    .with('Judged', () => (x, { body, at }) => onJudged(x, body as Judged, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecordedOfSameVerdict(x, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/properties.mu:220 */
function onJudged(x: SameVerdictWork, { at: at2, foreign }: Judged, node: NodeId): void {
  const { state } = x
  if (x.asked(0, !same(state.stamp, at2))) {
    state.judged = x.wrote(1, emptyMap<NodeId, SortedSet<NodeId>>())
  }
  state.stamp = x.wrote(2, at2)
  state.judged = x.wrote(3, put(state.judged, node, foreign))
  x.assert(
    4,
    'symmetric',
    pairs(state.judged).every(
      ([a, theirs]) => pairs(state.judged).every(([b, others]) => has(theirs, b) === has(others, a))
    ),
  )
}

/** spec/groups/properties.mu:226 */
function onUnrecordedOfSameVerdict(x: SameVerdictWork, node: NodeId): void {
  x.ignore('the property holds of any selection of nodes')
}

const settingsOfSameVerdict: Settings<SameVerdictConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSameVerdict: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 221, column: 8, text: 'stamp != Some(at)' },
  /* 1 */ { kind: 'assign', file, line: 221, column: 28, text: 'judged := {}', field: 'judged' },
  /* 2 */ { kind: 'assign', file, line: 222, column: 5, text: 'stamp := Some(at)', field: 'stamp' },
  /* 3 */ { kind: 'assign', file, line: 223, column: 5, text: 'judged[node] := foreign', field: 'judged' },
  /* 4 */ { kind: 'assert', file, line: 224, column: 23, text: 'forall a, theirs in judged: forall b, others in judged: (b in theirs) == (a in others)' },
]

const rulesOfSameVerdict: Rules<SameVerdictConfig, SameVerdictState> = {
  state: [
    { name: 'stamp', shape: { kind: 'option', of: StampShape }, durable: false },
    {
      name: 'judged',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
  ],
  fresh: freshOfSameVerdict,
  react: reactOfSameVerdict,
  draft: (before, write) => produce<SameVerdictState, Open<SameVerdictState>>(before, write),
}

/** VS9: if one node considers another foreign, the reverse holds too. (spec/groups/properties.mu:215) */
export const SameVerdict: Machine<SameVerdictConfig, SameVerdictState> = {
  kind: 'monitor',
  name: 'SameVerdict',
  module: 'groups/properties',
  hash: 'c96080d4fcfca305ad68f09705193c8613ffbf60d7b960578cc2e08b05e3d5f9',
  config: settingsOfSameVerdict.fields,
  phases: [],
  state: rulesOfSameVerdict.state,
  timers: [],
  receives: [],
  hears: [JudgedShape, UnrecordedShape],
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
  readonly outstanding: SortedMap<NodeId, List<string>>
  readonly armed: SortedSet<Named>
}

type OutstandingGiven = Given<OutstandingConfig>
type OutstandingReading = Reading<OutstandingConfig, OutstandingState>
type OutstandingWork = Work<OutstandingConfig, OutstandingState>

/** The state before `start`. */
function freshOfOutstanding(): OutstandingState {
  return {
    outstanding: emptyMap<NodeId, List<string>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOutstanding(state: OutstandingState): Open<OutstandingState> {
  return {
    outstanding: state.outstanding,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOutstanding(name: string): Reaction<OutstandingWork> {
  return match<string, Reaction<OutstandingWork>>(name)
    .with('start', () => () => {})
    .with('ToGroup', () => (x, { body, at }) => onToGroup(x, body as ToGroup, at))
    .with('Received', () => (x, { body, at }) => onReceivedOfOutstanding(x, body as Received, at))
    .with('Dropped', () => (x, { at }) => onDropped(x, at))
    .with('crash', () => (x, { at }) => onCrashOfOutstanding(x, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/properties.mu:234 */
function onToGroup(x: OutstandingWork, { body: body2 }: ToGroup, node: NodeId): void {
  const { state } = x
  state.outstanding = x.wrote(
    0,
    put(state.outstanding, node, append(get(state.outstanding, node) ?? List.of<string>(), body2)),
  )
}

/** spec/groups/properties.mu:235 */
function onReceivedOfOutstanding(x: OutstandingWork, { from: from2, body: body2 }: Received, node: NodeId): void {
  const { state } = x
  if (!x.asked(1, from2 === node)) return x.refuse(1)
  x.assert(2, 'inTurn', first(get(state.outstanding, node) ?? List.of<string>()) === body2)
  state.outstanding = x.wrote(3, put(state.outstanding, node, drop(valueAt(state.outstanding, node, '238:31'), 1)))
}

/** spec/groups/properties.mu:240 */
function onDropped(x: OutstandingWork, node: NodeId): void {
  const { state } = x
  state.outstanding = x.wrote(4, dropKeys(state.outstanding, setOf<NodeId>([node])))
}

/** spec/groups/properties.mu:241 */
function onCrashOfOutstanding(x: OutstandingWork, node: NodeId): void {
  const { state } = x
  state.outstanding = x.wrote(5, dropKeys(state.outstanding, setOf<NodeId>([node])))
}

const settingsOfOutstanding: Settings<OutstandingConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfOutstanding: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 234, column: 30, text: 'outstanding[node] := append(get(outstanding, node) ?? [], body)', field: 'outstanding' },
  /* 1 */ { kind: 'when', file, line: 236, column: 10, text: 'from == node' },
  /* 2 */ { kind: 'assert', file, line: 237, column: 20, text: 'first(get(outstanding, node) ?? []) == Some(body)' },
  /* 3 */ { kind: 'assign', file, line: 238, column: 5, text: 'outstanding[node] := drop(outstanding[node], 1)', field: 'outstanding' },
  /* 4 */ { kind: 'assign', file, line: 240, column: 24, text: 'outstanding := outstanding - { node }', field: 'outstanding' },
  /* 5 */ { kind: 'assign', file, line: 241, column: 22, text: 'outstanding := outstanding - { node }', field: 'outstanding' },
]

const rulesOfOutstanding: Rules<OutstandingConfig, OutstandingState> = {
  state: [
    {
      name: 'outstanding',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'text' } } },
      durable: false,
    },
  ],
  fresh: freshOfOutstanding,
  react: reactOfOutstanding,
  draft: (before, write) => produce<OutstandingState, Open<OutstandingState>>(before, write),
}

/**
 * VS6: each message that a process sends is delivered, still pending, or reported as dropped.
 * (spec/groups/properties.mu:230)
 */
export const Outstanding: Machine<OutstandingConfig, OutstandingState> = {
  kind: 'monitor',
  name: 'Outstanding',
  module: 'groups/properties',
  hash: 'ef7cd66663cae27b7314cc4daee992bbd2125b74f0d8da126929f71951aa8752',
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
