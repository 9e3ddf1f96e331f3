// Written by `npm run gen` from spec/satellite/models/satellite.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  append,
  before,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  keysOf,
  last,
  merge,
  only,
  pairs,
  put,
  size,
  toSet,
  union,
  valuesOf,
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
import { $hashes } from '../../hashes.ts'
import {
  type ParentDeliver,
  ParentDeliverShape,
  type ParentMessage,
  ParentMessageShape,
  type ParentMulticast,
  ParentMulticastShape,
} from '../../satellite/messages.ts'
import {
  type Attached,
  AttachedShape,
  type Lost,
  LostShape,
  type Missed,
  MissedShape,
  type QuorumForwarded,
  QuorumForwardedShape,
  type Reached,
  ReachedShape,
  type SequenceNumber,
  SequenceNumberShape,
} from '../../satellite/satellite.ts'
import { type StoppedCleanly, StoppedCleanlyShape, type Unrecorded, UnrecordedShape } from '../../totem/recording.ts'
import {
  type Deliver,
  DeliverShape,
  type Multicast,
  MulticastShape,
  type Payload,
  PayloadShape,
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
} from '../../totem/types.ts'
import {
  type AuthorityChanged,
  AuthorityChangedShape,
  type QuorumChanged,
  QuorumChangedShape,
  type RingQuorum,
  RingQuorumShape,
} from '../../votequorum/messages.ts'

/**
 * Models of satellites and their parents. A sequencer node (`Order`) replaces the ring below the parents. Like extended virtual
 * synchrony, it delivers messages in one total order to the members of each ring.
 */

const file = 'spec/satellite/models/satellite.mu'
const { int, min, valueAt } = partialOps(file)

/** The content of a multicast: a message between parents, or a payload from a process on a parent. */
export type Load =
  | Rec & { readonly kind: 'Words'; readonly word: ParentMessage }
  | Rec & { readonly kind: 'Plain'; readonly payload: Payload }

/** To the sequencer: a multicast on this ring. */
export type Carry = Rec & { readonly kind: 'Carry'; readonly ring: Ring; readonly load: Load }

/** From the sequencer: a delivery. */
export type Ordered = Rec & { readonly kind: 'Ordered'; readonly load: Load; readonly from: NodeId }

/** To the sequencer: the parent has restarted. */
export type Rejoin = Rec & { readonly kind: 'Rejoin' }

/** From the sequencer: a new ring. `along` is the receiver's transitional configuration. */
export type Formed = Rec & {
  readonly kind: 'Formed'
  readonly ring: Ring
  readonly along: SortedSet<NodeId>
  readonly members: SortedSet<NodeId>
}

/** From the sequencer: every parent outside this ring is down, so it has no rival. */
export type Unrivalled = Rec & { readonly kind: 'Unrivalled'; readonly ring: Ring }

/** A fault: one parent is partitioned from the others. It learns of this only when its next ring is installed. */
export type IsolateParent = Rec & { readonly kind: 'Part'; readonly alone: NodeId }

/** A process on the node multicasts a `Note`. */
export type SendNote = Rec & { readonly kind: 'Speak' }

/** It multicasts two in a row. */
export type SendTwoNotes = Rec & { readonly kind: 'SendTwoNotes' }

/** The partitions merge into one ring. */
export type Reunite = Rec & { readonly kind: 'Reunite' }

/** The last fragment of a message arrives, and only this node has the earlier fragments and delivers it. */
export type Straggle = Rec & { readonly kind: 'Straggle' }

/** Identifies a note by its sender and number. */
export type NoteId = Rec & { readonly from: NodeId; readonly id: number }

export const LoadShape: EnumShape = {
  kind: 'enum',
  name: 'Load',
  cases: [
    { name: 'Words', source: 'BetweenParents', fields: [{ name: 'word', shape: ParentMessageShape }] },
    { name: 'Plain', fields: [{ name: 'payload', shape: PayloadShape }] },
  ],
}

export const CarryShape: RecordShape = {
  kind: 'record',
  name: 'Carry',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'load', shape: LoadShape }],
}

export const OrderedShape: RecordShape = {
  kind: 'record',
  name: 'Ordered',
  tag: true,
  fields: [{ name: 'load', shape: LoadShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const RejoinShape: RecordShape = { kind: 'record', name: 'Rejoin', tag: true, fields: [] }

export const FormedShape: RecordShape = {
  kind: 'record',
  name: 'Formed',
  tag: true,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'along', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const UnrivalledShape: RecordShape = {
  kind: 'record',
  name: 'Unrivalled',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const IsolateParentShape: RecordShape = {
  kind: 'record',
  name: 'Part',
  source: 'IsolateParent',
  tag: true,
  fields: [{ name: 'alone', shape: { kind: 'node' } }],
}

export const SendNoteShape: RecordShape = { kind: 'record', name: 'Speak', source: 'SendNote', tag: true, fields: [] }

export const SendTwoNotesShape: RecordShape = { kind: 'record', name: 'SendTwoNotes', tag: true, fields: [] }

export const ReuniteShape: RecordShape = { kind: 'record', name: 'Reunite', tag: true, fields: [] }

export const StraggleShape: RecordShape = { kind: 'record', name: 'Straggle', tag: true, fields: [] }

export const NoteIdShape: RecordShape = {
  kind: 'record',
  name: 'Remark',
  source: 'NoteId',
  tag: false,
  fields: [{ name: 'from', shape: { kind: 'node' } }, { name: 'id', shape: { kind: 'int' } }],
}

const Ordered$ = maker<Ordered>('kind', 'load', 'from')
const Ring$ = maker<Ring>('rep', 'seq')
const Formed$ = maker<Formed>('kind', 'ring', 'along', 'members')
const Unrivalled$ = maker<Unrivalled>('kind', 'ring')
const Rejoin$ = maker<Rejoin>('kind')
const BetweenParents$ = maker<Load>('kind', 'word')
const Carry$ = maker<Carry>('kind', 'ring', 'load')
const Plain$ = maker<Load>('kind', 'payload')
const ParentDeliver$ = maker<ParentDeliver>('kind', 'word', 'from')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const Transitional$ = maker<Transitional>('kind', 'ring', 'members')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const Claim$ = maker<ParentMessage>('kind', 'satellites')
const QuorumChanged$ = maker<QuorumChanged>('kind', 'quorate', 'members', 'total', 'quorum', 'expected')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const AuthorityChanged$ = maker<AuthorityChanged>('kind', 'ring', 'mayAct')
const Straggling$ = maker<Straggling>('kind', 'now')
const Note$ = maker<Payload>('kind', 'id')
const Multicast$ = maker<Multicast>('kind', 'payload')
const NoteId$ = maker<NoteId>('from', 'id')

export function comesLater(old: SequenceNumber | null, new2: SequenceNumber): boolean {
  if (old === null) return true
  return old.ring.seq < new2.ring.seq ||
    old.ring.seq === new2.ring.seq && old.ring.rep < new2.ring.rep ||
    same(old.ring, new2.ring) && old.index < new2.index
}

/**
 * Whether `next` directly follows `one` in the deliveries `all`, if both occur there. If `one` is `None`, `next` must be the first.
 */
export function follows(all: List<NoteId>, one: NoteId | null, next: NoteId): boolean {
  return !has(toSet(all), next) ||
    (one === null ? size(before(all, next)) === 0 : !has(toSet(all), one) || same(last(before(all, next)), one))
}

export function sentBy(n: NodeId, all: List<NoteId>): List<NoteId> {
  return new List<NoteId>(all.items.filter(x2 => x2.from === n))
}

export interface OrderConfig {
  readonly all: SortedSet<NodeId>
  /** Ring sequence numbers begin above this value. With `forgets`, they begin at 1 again when a parent restarts. */
  readonly before: number
  readonly forgets: boolean
  /** A multicast that its ring has not ordered is delivered on the sender's present ring, and not dropped. */
  readonly carriesOver: boolean
  /** The parents have a CIB, and a crash counts as a fencing. */
  readonly grantsAuthority: boolean
}

export interface OrderState {
  readonly highest: number
  readonly rings: SortedMap<NodeId, Ring>
  readonly armed: SortedSet<Named>
}

type OrderGiven = Given<OrderConfig>
type OrderReading = Reading<OrderConfig, OrderState>
type OrderWork = Work<OrderConfig, OrderState>

/** The state before `start`. */
function freshOfOrder({ config }: OrderGiven): OrderState {
  return {
    highest: config.before,
    rings: emptyMap<NodeId, Ring>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOrder(state: OrderState): Open<OrderState> {
  return {
    highest: state.highest,
    rings: state.rings,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOrder(name: string): Reaction<OrderWork> {
  return match<string, Reaction<OrderWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Lost', () => (x, { body }) => onLost(x, body as Lost))
    .with('Part', () => (x, { body }) => onIsolateParent(x, body as IsolateParent))
    .with('Reunite', () => x => onReunite(x))
    .with('Rejoin', () => (x, { from }) => onRejoin(x, from))
    .with('Carry', () => (x, { body, from }) => onCarry(x, body as Carry, from))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: OrderWork): void {
  const { config } = x
  form(x, config.all)
}

function onLost(x: OrderWork, { peer }: Lost): void {
  const { state } = x
  if (!x.asked(3, has(keysOf(state.rings), peer))) return x.refuse(3) // it is no parent
  const others = without(
    setOf<NodeId>(
      pairs(state.rings).filter(([n, r]) => same(r, valueAt(state.rings, peer, '56:51'))).map(([n, r]) => n),
    ),
    setOf<NodeId>([peer]),
  )
  state.rings = x.wrote(4, dropKeys(state.rings, setOf<NodeId>([peer])))
  if (x.asked(5, size(others) !== 0)) {
    form(x, others)
  } else {
    grantAuthority(x)
  }
}

function onIsolateParent(x: OrderWork, { alone }: IsolateParent): void {
  const { state } = x
  if (!x.asked(6, size(keysOf(state.rings)) > 1)) return x.refuse(6) // there is no other parent
  form(x, without(keysOf(state.rings), setOf<NodeId>([alone])))
  form(x, setOf<NodeId>([alone]))
}

function onReunite(x: OrderWork): void {
  const { state } = x
  // the parents are already on one ring
  if (!x.asked(7, size(setOf<Ring>(state.rings.values)) > 1)) return x.refuse(7)
  form(x, keysOf(state.rings))
}

function onRejoin(x: OrderWork, peer: NodeId): void {
  const { config, state } = x
  state.rings = x.wrote(8, dropKeys(state.rings, setOf<NodeId>([peer])))
  if (x.asked(9, config.forgets)) {
    state.highest = x.wrote(10, 0)
  }
  form(x, union(keysOf(state.rings), setOf<NodeId>([peer])))
}

function onCarry(x: OrderWork, { ring, load }: Carry, peer: NodeId): void {
  const { config, state } = x
  // the sender is no longer on that ring
  if (!x.asked(
    11,
    has(state.rings, peer) && (same(valueAt(state.rings, peer, '93:29'), ring) || config.carriesOver),
  )) return x.refuse(11)
  x.send(
    Ordered$({ kind: 'Ordered', load, from: peer }),
    setOf<NodeId>(
      pairs(state.rings).filter(([n, r]) => same(r, valueAt(state.rings, peer, '94:72'))).map(([n, r]) => n),
    ),
  )
}

function form(x: OrderWork, view: SortedSet<NodeId>): void {
  const { state } = x
  state.highest = x.wrote(0, int(state.highest + 1, '78:16'))
  const ring = Ring$({ rep: min(view, '79:26'), seq: state.highest })
  for (const n of view.items) {
    const along = union(
      only(view, m => get(state.rings, n) !== null && same(get(state.rings, m), get(state.rings, n))),
      setOf<NodeId>([n]),
    )
    x.send(Formed$({ kind: 'Formed', ring, along, members: view }), n)
  }
  state.rings = x.wrote(1, merge(state.rings, mapOf<NodeId, Ring>(view.items.map(n2 => [n2, ring] as const))))
  grantAuthority(x)
}

function grantAuthority(x: OrderWork): void {
  const { config, state } = x
  // no ring gains authority
  if (!x.asked(2, config.grantsAuthority && size(toSet(valuesOf(state.rings))) === 1)) return
  for (const [n, ring] of pairs(state.rings)) {
    x.send(Unrivalled$({ kind: 'Unrivalled', ring }), n)
  }
}

const settingsOfOrder: Settings<OrderConfig> = {
  fields: [
    { name: 'all', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'before', shape: { kind: 'int' }, optional: true },
    { name: 'forgets', shape: { kind: 'bool' }, optional: true },
    { name: 'carriesOver', shape: { kind: 'bool' }, optional: true },
    { name: 'grantsAuthority', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    before: () => 0,
    forgets: () => false,
    carriesOver: () => false,
    grantsAuthority: () => false,
  },
  requires: [],
}

const sitesOfOrder: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 78, column: 5, text: 'highest := highest + 1', field: 'highest' },
  /* 1 */ { kind: 'assign', file, line: 84, column: 5, text: 'rings := rings + { n: ring for n in view }', field: 'rings' },
  /* 2 */ { kind: 'when', file, line: 88, column: 10, text: 'config.grantsAuthority and size(toSet(values(rings))) == 1', reason: 'no ring gains authority' },
  /* 3 */ { kind: 'when', file, line: 55, column: 10, text: 'peer in keys(rings)', reason: 'it is no parent' },
  /* 4 */ { kind: 'assign', file, line: 57, column: 5, text: 'rings := rings - { peer }', field: 'rings' },
  /* 5 */ { kind: 'if', file, line: 58, column: 8, text: 'others != {}' },
  /* 6 */ { kind: 'when', file, line: 61, column: 10, text: 'size(keys(rings)) > 1', reason: 'there is no other parent' },
  /* 7 */ { kind: 'when', file, line: 67, column: 10, text: 'size({ r for _, r in rings }) > 1', reason: 'the parents are already on one ring' },
  /* 8 */ { kind: 'assign', file, line: 72, column: 5, text: 'rings := rings - { peer }', field: 'rings' },
  /* 9 */ { kind: 'if', file, line: 73, column: 8, text: 'config.forgets' },
  /* 10 */ { kind: 'assign', file, line: 73, column: 25, text: 'highest := 0', field: 'highest' },
  /* 11 */ { kind: 'when', file, line: 93, column: 10, text: 'peer in rings and (rings[peer] == ring or config.carriesOver)', reason: 'the sender is no longer on that ring' },
]

const rulesOfOrder: Rules<OrderConfig, OrderState> = {
  state: [
    { name: 'highest', shape: { kind: 'int' }, durable: true },
    { name: 'rings', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape }, durable: false },
  ],
  fresh: freshOfOrder,
  react: reactOfOrder,
  draft: (before, write) => produce<OrderState, Open<OrderState>>(before, write),
}

/**
 * The sequencer, which forms the rings and orders their messages. Unlike the ring's contract (cluster/models/abstract-ring), it delivers
 * nothing in a transitional configuration, and only `AnyVerdict` changes its quorum within a ring.
 */
export const Order: Machine<OrderConfig, OrderState, {
  hears: Lost | IsolateParent | Reunite,
  emits: never,
  messages: Rejoin | Carry | Formed | Unrivalled | Ordered,
}> = {
  kind: 'machine',
  name: 'Order',
  module: 'satellite/models/satellite',
  hash: $hashes['satellite/models/satellite.Order'],
  imports: '553b30a147918a4e',
  config: settingsOfOrder.fields,
  phases: [],
  state: rulesOfOrder.state,
  timers: [],
  receives: [RejoinShape, CarryShape],
  hears: [LostShape, IsolateParentShape, ReuniteShape],
  sends: [FormedShape, UnrivalledShape, OrderedShape],
  emits: [],
  sites: sitesOfOrder,
  rules: rulesOfOrder,
  configure: (self, given) => configure(settingsOfOrder, self, given),
  initial: (context, kept) => firstState(rulesOfOrder, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOrder, context, state, input, watch),
  quick: quickStep(rulesOfOrder, copyOfOrder),
}

export interface OrderPortConfig {
  readonly order: NodeId
  readonly quorum: number
  readonly rejoins: boolean
  /** These nodes have two votes. */
  readonly heavy: SortedSet<NodeId>
  /** Only these nodes deliver a fragmented message that was begun on the previous ring. */
  readonly stragglers: SortedSet<NodeId>
}

export interface OrderPortState {
  readonly started: boolean
  readonly current: Ring
  readonly armed: SortedSet<Named>
}

type OrderPortGiven = Given<OrderPortConfig>
type OrderPortReading = Reading<OrderPortConfig, OrderPortState>
type OrderPortWork = Work<OrderPortConfig, OrderPortState>

/** The state before `start`. */
function freshOfOrderPort({ self }: OrderPortGiven): OrderPortState {
  return {
    started: false,
    current: Ring$({ rep: self, seq: 0 }),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOrderPort(state: OrderPortState): Open<OrderPortState> {
  return {
    started: state.started,
    current: state.current,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOrderPort(name: string): Reaction<OrderPortWork> {
  return match<string, Reaction<OrderPortWork>>(name)
    .with('start', () => x => onStartOfOrderPort(x))
    .with('Tell', () => (x, { body }) => onParentMulticast(x, body as ParentMulticast))
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Ordered', () => (x, { body }) => onOrdered(x, body as Ordered))
    .with('Formed', () => (x, { body }) => onFormed(x, body as Formed))
    .with('Unrivalled', () => (x, { body }) => onUnrivalled(x, body as Unrivalled))
    .with('Straggle', () => x => onStraggle(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStartOfOrderPort(x: OrderPortWork): void {
  const { config, state } = x
  if (x.asked(0, state.started)) {
    x.send(Rejoin$({ kind: 'Rejoin' }), config.order)
  }
  state.started = x.wrote(1, config.rejoins)
}

function onParentMulticast(x: OrderPortWork, { word: content }: ParentMulticast): void {
  const { config, state } = x
  x.send(
    Carry$({ kind: 'Carry', ring: state.current, load: BetweenParents$({ kind: 'Words', word: content }) }),
    config.order,
  )
}

function onMulticast(x: OrderPortWork, { payload }: Multicast): void {
  const { config, state } = x
  x.send(Carry$({ kind: 'Carry', ring: state.current, load: Plain$({ kind: 'Plain', payload }) }), config.order)
}

function onOrdered(x: OrderPortWork, { load, from: from2 }: Ordered): void {
  if (load.kind === 'Words') {
    const { word: content } = load
    x.emit(ParentDeliver$({ kind: 'Told', word: content, from: from2 }))
  } else {
    const { payload } = load
    x.emit(Deliver$({ kind: 'Deliver', payload, from: from2 }))
  }
}

function onFormed(x: OrderPortWork, { ring, along, members }: Formed): void {
  const { config, self, state } = x
  state.current = x.wrote(2, ring)
  x.emit(Transitional$({ kind: 'Transitional', ring, members: along }))
  x.emit(Regular$({ kind: 'Regular', ring, members }))
  if (x.asked(3, has(config.stragglers, self))) {
    x.emit(ParentDeliver$({
      kind: 'Told',
      word: Claim$({ kind: 'Claim', satellites: emptySet<NodeId>() }),
      from: self,
    }))
  }
  const votes = size(members) + size(intersect(members, config.heavy))
  x.emit(QuorumChanged$({
    kind: 'QuorumChanged',
    quorate: votes >= config.quorum,
    members,
    total: votes,
    quorum: config.quorum,
    expected: int(int(2 * config.quorum, '143:17') - 1, '143:17'),
  }))
  x.emit(SyncDone$({ kind: 'SyncDone', ring }))
  if (x.asked(4, has(config.stragglers, self))) {
    x.emit(ParentDeliver$({
      kind: 'Told',
      word: Claim$({ kind: 'Claim', satellites: emptySet<NodeId>() }),
      from: self,
    }))
  }
}

function onUnrivalled(x: OrderPortWork, { ring }: Unrivalled): void {
  x.emit(AuthorityChanged$({ kind: 'AuthorityChanged', ring, mayAct: true }))
}

function onStraggle(x: OrderPortWork): void {
  const { self } = x
  x.emit(Straggling$({ kind: 'Straggling', now: true }))
  x.emit(ParentDeliver$({ kind: 'Told', word: Claim$({ kind: 'Claim', satellites: emptySet<NodeId>() }), from: self }))
  x.emit(Deliver$({ kind: 'Deliver', payload: Note$({ kind: 'Note', id: 0 }), from: self }))
  x.emit(Straggling$({ kind: 'Straggling', now: false }))
}

const settingsOfOrderPort: Settings<OrderPortConfig> = {
  fields: [
    { name: 'order', shape: { kind: 'node' }, optional: false },
    { name: 'quorum', shape: { kind: 'int' }, optional: false },
    { name: 'rejoins', shape: { kind: 'bool' }, optional: true },
    { name: 'heavy', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
    { name: 'stragglers', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    rejoins: () => false,
    heavy: () => emptySet<NodeId>(),
    stragglers: () => emptySet<NodeId>(),
  },
  requires: [],
}

const sitesOfOrderPort: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 119, column: 8, text: 'started' },
  /* 1 */ { kind: 'assign', file, line: 120, column: 5, text: 'started := config.rejoins', field: 'started' },
  /* 2 */ { kind: 'assign', file, line: 133, column: 5, text: 'current := ring', field: 'current' },
  /* 3 */ { kind: 'if', file, line: 136, column: 8, text: 'self in config.stragglers' },
  /* 4 */ { kind: 'if', file, line: 146, column: 8, text: 'self in config.stragglers' },
]

const rulesOfOrderPort: Rules<OrderPortConfig, OrderPortState> = {
  state: [
    { name: 'started', shape: { kind: 'bool' }, durable: true },
    { name: 'current', shape: RingShape, durable: false },
  ],
  fresh: freshOfOrderPort,
  react: reactOfOrderPort,
  draft: (before, write) => produce<OrderPortState, Open<OrderPortState>>(before, write),
}

/** A parent's interface to the sequencer. It emits the signals of Totem and votequorum. */
export const OrderPort: Machine<OrderPortConfig, OrderPortState, {
  hears: ParentMulticast | Multicast | Straggle,
  emits: ParentDeliver | Deliver | Transitional | Regular | QuorumChanged | SyncDone | AuthorityChanged | Straggling,
  messages: Ordered | Formed | Unrivalled | Rejoin | Carry,
}> = {
  kind: 'machine',
  name: 'OrderPort',
  module: 'satellite/models/satellite',
  hash: $hashes['satellite/models/satellite.OrderPort'],
  imports: '553b30a147918a4e',
  config: settingsOfOrderPort.fields,
  phases: [],
  state: rulesOfOrderPort.state,
  timers: [],
  receives: [OrderedShape, FormedShape, UnrivalledShape],
  hears: [ParentMulticastShape, MulticastShape, StraggleShape],
  sends: [RejoinShape, CarryShape],
  emits: [
    ParentDeliverShape,
    DeliverShape,
    TransitionalShape,
    RegularShape,
    QuorumChangedShape,
    SyncDoneShape,
    AuthorityChangedShape,
    StragglingShape,
  ],
  sites: sitesOfOrderPort,
  rules: rulesOfOrderPort,
  configure: (self, given) => configure(settingsOfOrderPort, self, given),
  initial: (context, kept) => firstState(rulesOfOrderPort, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOrderPort, context, state, input, watch),
  quick: quickStep(rulesOfOrderPort, copyOfOrderPort),
}

export interface SatelliteTalkerConfig {}

export interface SatelliteTalkerState {
  readonly said: number
  readonly armed: SortedSet<Named>
}

type SatelliteTalkerGiven = Given<SatelliteTalkerConfig>
type SatelliteTalkerReading = Reading<SatelliteTalkerConfig, SatelliteTalkerState>
type SatelliteTalkerWork = Work<SatelliteTalkerConfig, SatelliteTalkerState>

/** The state before `start`. */
function freshOfSatelliteTalker(): SatelliteTalkerState {
  return {
    said: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSatelliteTalker(state: SatelliteTalkerState): Open<SatelliteTalkerState> {
  return {
    said: state.said,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSatelliteTalker(name: string): Reaction<SatelliteTalkerWork> {
  return match<string, Reaction<SatelliteTalkerWork>>(name)
    .with('start', () => () => {})
    .with('Speak', () => x => onSendNote(x))
    .with('SendTwoNotes', () => x => onSendTwoNotes(x))
    .otherwise(() => ignoring('not handled here'))
}

function onSendNote(x: SatelliteTalkerWork): void {
  sendNote(x)
}

function onSendTwoNotes(x: SatelliteTalkerWork): void {
  sendNote(x)
  sendNote(x)
}

function sendNote(x: SatelliteTalkerWork): void {
  const { state } = x
  state.said = x.wrote(0, int(state.said + 1, '168:13'))
  x.emit(Multicast$({ kind: 'Multicast', payload: Note$({ kind: 'Note', id: state.said }) }))
}

const settingsOfSatelliteTalker: Settings<SatelliteTalkerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSatelliteTalker: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 168, column: 5, text: 'said := said + 1', field: 'said' },
]

const rulesOfSatelliteTalker: Rules<SatelliteTalkerConfig, SatelliteTalkerState> = {
  state: [
    { name: 'said', shape: { kind: 'int' }, durable: true },
  ],
  fresh: freshOfSatelliteTalker,
  react: reactOfSatelliteTalker,
  draft: (before, write) => produce<SatelliteTalkerState, Open<SatelliteTalkerState>>(before, write),
}

/** A process that multicasts notes with increasing numbers, also across restarts. */
export const SatelliteTalker: Machine<SatelliteTalkerConfig, SatelliteTalkerState, {
  hears: SendNote | SendTwoNotes,
  emits: Multicast,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SatelliteTalker',
  module: 'satellite/models/satellite',
  hash: $hashes['satellite/models/satellite.SatelliteTalker'],
  imports: '553b30a147918a4e',
  config: settingsOfSatelliteTalker.fields,
  phases: [],
  state: rulesOfSatelliteTalker.state,
  timers: [],
  receives: [],
  hears: [SendNoteShape, SendTwoNotesShape],
  sends: [],
  emits: [MulticastShape],
  sites: sitesOfSatelliteTalker,
  rules: rulesOfSatelliteTalker,
  configure: (self, given) => configure(settingsOfSatelliteTalker, self, given),
  initial: (context, kept) => firstState(rulesOfSatelliteTalker, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSatelliteTalker, context, state, input, watch),
  quick: quickStep(rulesOfSatelliteTalker, copyOfSatelliteTalker),
}

export interface BondsConfig {}

export interface BondsState {
  readonly bonds: SortedMap<NodeId, SequenceNumber>
  readonly reached: SortedMap<NodeId, SequenceNumber>
  readonly armed: SortedSet<Named>
}

type BondsGiven = Given<BondsConfig>
type BondsReading = Reading<BondsConfig, BondsState>
type BondsWork = Work<BondsConfig, BondsState>

/** The state before `start`. */
function freshOfBonds(): BondsState {
  return {
    bonds: emptyMap<NodeId, SequenceNumber>(),
    reached: emptyMap<NodeId, SequenceNumber>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBonds(state: BondsState): Open<BondsState> {
  return {
    bonds: state.bonds,
    reached: state.reached,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBonds(name: string): Reaction<BondsWork> {
  return match<string, Reaction<BondsWork>>(name)
    .with('start', () => () => {})
    .with('Attached', () => (x, { body, at }) => onAttached(x, body as Attached, at))
    .with('Reached', () => (x, { body, at }) => onReached(x, body as Reached, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecorded(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onAttached(x: BondsWork, { parent, bond: epoch }: Attached, node: NodeId): void {
  const { state } = x
  x.assert(0, 'later', comesLater(get(state.bonds, node), epoch))
  state.bonds = x.wrote(1, put(state.bonds, node, epoch))
}

function onReached(x: BondsWork, { place: sequence }: Reached, node: NodeId): void {
  const { state } = x
  x.assert(2, 'onwards', comesLater(get(state.reached, node), sequence))
  state.reached = x.wrote(3, put(state.reached, node, sequence))
}

function onCrash(x: BondsWork, node: NodeId): void {
  const { state } = x
  state.reached = x.wrote(4, dropKeys(state.reached, setOf<NodeId>([node])))
}

function onUnrecorded(x: BondsWork, node: NodeId): void {
  const { state } = x
  state.reached = x.wrote(5, dropKeys(state.reached, setOf<NodeId>([node])))
}

const settingsOfBonds: Settings<BondsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfBonds: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 187, column: 19, text: 'comesLater(get(bonds, node), epoch)' },
  /* 1 */ { kind: 'assign', file, line: 188, column: 5, text: 'bonds[node] := epoch', field: 'bonds' },
  /* 2 */ { kind: 'assert', file, line: 191, column: 21, text: 'comesLater(get(reached, node), sequence)' },
  /* 3 */ { kind: 'assign', file, line: 192, column: 5, text: 'reached[node] := sequence', field: 'reached' },
  /* 4 */ { kind: 'assign', file, line: 194, column: 22, text: 'reached := reached - { node }', field: 'reached' },
  /* 5 */ { kind: 'assign', file, line: 195, column: 27, text: 'reached := reached - { node }', field: 'reached' },
]

const rulesOfBonds: Rules<BondsConfig, BondsState> = {
  state: [
    { name: 'bonds', shape: { kind: 'map', key: { kind: 'node' }, of: SequenceNumberShape }, durable: false },
    { name: 'reached', shape: { kind: 'map', key: { kind: 'node' }, of: SequenceNumberShape }, durable: false },
  ],
  fresh: freshOfBonds,
  react: reactOfBonds,
  draft: (before, write) => produce<BondsState, Open<BondsState>>(before, write),
}

/**
 * A satellite's epochs increase, also across restarts. Within one incarnation, so do the sequence numbers of its deliveries.
 */
export const Bonds: Machine<BondsConfig, BondsState> = {
  kind: 'monitor',
  name: 'Bonds',
  module: 'satellite/models/satellite',
  hash: $hashes['satellite/models/satellite.Bonds'],
  imports: '553b30a147918a4e',
  config: settingsOfBonds.fields,
  phases: [],
  state: rulesOfBonds.state,
  timers: [],
  receives: [],
  hears: [AttachedShape, ReachedShape, UnrecordedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfBonds,
  rules: rulesOfBonds,
  configure: (self, given) => configure(settingsOfBonds, self, given),
  initial: (context, kept) => firstState(rulesOfBonds, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBonds, context, state, input, watch),
  quick: quickStep(rulesOfBonds, copyOfBonds),
}

export interface ForwardedConfig {}

export interface ForwardedState {
  readonly quorate: SortedMap<NodeId, RingQuorum>
  readonly armed: SortedSet<Named>
}

type ForwardedGiven = Given<ForwardedConfig>
type ForwardedReading = Reading<ForwardedConfig, ForwardedState>
type ForwardedWork = Work<ForwardedConfig, ForwardedState>

/** The state before `start`. */
function freshOfForwarded(): ForwardedState {
  return {
    quorate: emptyMap<NodeId, RingQuorum>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfForwarded(state: ForwardedState): Open<ForwardedState> {
  return {
    quorate: state.quorate,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfForwarded(name: string): Reaction<ForwardedWork> {
  return match<string, Reaction<ForwardedWork>>(name)
    .with('start', () => () => {})
    .with('QuorumForwarded', () => (x, { body, at }) => onQuorumForwarded(x, body as QuorumForwarded, at))
    .with('crash', () => (x, { at }) => onCrashOfForwarded(x, at))
    .with('StoppedCleanly', () => (x, { at }) => onStoppedCleanly(x, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecordedOfForwarded(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onQuorumForwarded(x: ForwardedWork, { verdict }: QuorumForwarded, node: NodeId): void {
  const { state } = x
  state.quorate = x.wrote(
    0,
    verdict.quorate
      ? merge(state.quorate, mapOf<NodeId, RingQuorum>([[node, verdict]]))
      : dropKeys(state.quorate, setOf<NodeId>([node])),
  )
}

function onCrashOfForwarded(x: ForwardedWork, node: NodeId): void {
  const { state } = x
  state.quorate = x.wrote(1, dropKeys(state.quorate, setOf<NodeId>([node])))
}

/** A satellite whose parent does not answer exits while it is quorate. */
function onStoppedCleanly(x: ForwardedWork, node: NodeId): void {
  const { state } = x
  state.quorate = x.wrote(2, dropKeys(state.quorate, setOf<NodeId>([node])))
}

function onUnrecordedOfForwarded(x: ForwardedWork, node: NodeId): void {
  const { state } = x
  state.quorate = x.wrote(3, dropKeys(state.quorate, setOf<NodeId>([node])))
}

const settingsOfForwarded: Settings<ForwardedConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfForwarded: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 204, column: 5, text: 'quorate := if verdict.quorate then quorate + { node: verdict } else quorate - { node }', field: 'quorate' },
  /* 1 */ { kind: 'assign', file, line: 206, column: 22, text: 'quorate := quorate - { node }', field: 'quorate' },
  /* 2 */ { kind: 'assign', file, line: 208, column: 31, text: 'quorate := quorate - { node }', field: 'quorate' },
  /* 3 */ { kind: 'assign', file, line: 209, column: 27, text: 'quorate := quorate - { node }', field: 'quorate' },
]

const rulesOfForwarded: Rules<ForwardedConfig, ForwardedState> = {
  state: [
    { name: 'quorate', shape: { kind: 'map', key: { kind: 'node' }, of: RingQuorumShape }, durable: false },
  ],
  fresh: freshOfForwarded,
  react: reactOfForwarded,
  draft: (before, write) => produce<ForwardedState, Open<ForwardedState>>(before, write),
}

/** Records the quorum state that each quorate satellite reports to its clients. */
export const Forwarded: Machine<ForwardedConfig, ForwardedState> = {
  kind: 'monitor',
  name: 'Forwarded',
  module: 'satellite/models/satellite',
  hash: $hashes['satellite/models/satellite.Forwarded'],
  imports: '553b30a147918a4e',
  config: settingsOfForwarded.fields,
  phases: [],
  state: rulesOfForwarded.state,
  timers: [],
  receives: [],
  hears: [
    QuorumForwardedShape,
    StoppedCleanlyShape,
    UnrecordedShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfForwarded,
  rules: rulesOfForwarded,
  configure: (self, given) => configure(settingsOfForwarded, self, given),
  initial: (context, kept) => firstState(rulesOfForwarded, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfForwarded, context, state, input, watch),
  quick: quickStep(rulesOfForwarded, copyOfForwarded),
}

export interface BeyondConfig {}

export interface BeyondState {
  /** The notes that each node has delivered, oldest first. */
  readonly heard: SortedMap<NodeId, List<NoteId>>
  readonly satellites: SortedSet<NodeId>
  /**
   * `missing` has the satellites that were notified of a gap. `unsure` has the nodes that have delivered no note since a gap or a
   * restart.
   */
  readonly missing: SortedSet<NodeId>
  readonly unsure: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type BeyondGiven = Given<BeyondConfig>
type BeyondReading = Reading<BeyondConfig, BeyondState>
type BeyondWork = Work<BeyondConfig, BeyondState>

/** The state before `start`. */
function freshOfBeyond(): BeyondState {
  return {
    heard: emptyMap<NodeId, List<NoteId>>(),
    satellites: emptySet<NodeId>(),
    missing: emptySet<NodeId>(),
    unsure: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBeyond(state: BeyondState): Open<BeyondState> {
  return {
    heard: state.heard,
    satellites: state.satellites,
    missing: state.missing,
    unsure: state.unsure,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBeyond(name: string): Reaction<BeyondWork> {
  return match<string, Reaction<BeyondWork>>(name)
    .with('start', () => () => {})
    .with('Attached', () => (x, { at }) => onAttachedOfBeyond(x, at))
    .with('Missed', () => (x, { at }) => onMissed(x, at))
    .with('crash', () => (x, { at }) => onCrashOfBeyond(x, at))
    .with('Deliver', () => (x, { body, at }) => onDeliver(x, body as Deliver, at))
    .otherwise(() => ignoring('not handled here'))
}

function onAttachedOfBeyond(x: BeyondWork, node: NodeId): void {
  const { state } = x
  state.satellites = x.wrote(0, union(state.satellites, setOf<NodeId>([node])))
}

function onMissed(x: BeyondWork, node: NodeId): void {
  const { state } = x
  state.missing = x.wrote(1, union(state.missing, setOf<NodeId>([node])))
  state.unsure = x.wrote(2, union(state.unsure, setOf<NodeId>([node])))
}

function onCrashOfBeyond(x: BeyondWork, node: NodeId): void {
  const { state } = x
  state.unsure = x.wrote(3, union(state.unsure, setOf<NodeId>([node])))
  if (x.asked(4, !has(state.satellites, node))) {
    state.heard = x.wrote(5, dropKeys(state.heard, setOf<NodeId>([node])))
  }
}

function onDeliver(x: BeyondWork, { payload, from: from2 }: Deliver, node: NodeId): void {
  const { state } = x
  if (!x.asked(6, payload.kind === 'Note')) return x.refuse(6) // of process groups
  if (payload.kind === 'Note') {
    const { id } = payload
    const now = NoteId$({ from: from2, id })
    const mine = get(state.heard, node) ?? List.of<NoteId>()
    x.assert(7, 'once', !has(toSet(mine), now))
    x.assert(8, 'inOrder', toSet(mine).items.every(x2 => !(x2.from === from2) || x2.id < id))
    x.assert(
      9,
      'unbroken',
      !has(state.satellites, node) ||
        has(state.unsure, node) ||
        state.heard.values.every(theirs => follows(theirs, last(mine), now)),
    )
    state.heard = x.wrote(10, put(state.heard, node, append(mine, now)))
    state.unsure = x.wrote(11, without(state.unsure, setOf<NodeId>([node])))
  } else {}
}

const settingsOfBeyond: Settings<BeyondConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfBeyond: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 231, column: 25, text: 'satellites := satellites + { node }', field: 'satellites' },
  /* 1 */ { kind: 'assign', file, line: 233, column: 5, text: 'missing := missing + { node }', field: 'missing' },
  /* 2 */ { kind: 'assign', file, line: 234, column: 5, text: 'unsure := unsure + { node }', field: 'unsure' },
  /* 3 */ { kind: 'assign', file, line: 237, column: 5, text: 'unsure := unsure + { node }', field: 'unsure' },
  /* 4 */ { kind: 'if', file, line: 239, column: 8, text: 'node not in satellites' },
  /* 5 */ { kind: 'assign', file, line: 239, column: 33, text: 'heard := heard - { node }', field: 'heard' },
  /* 6 */ { kind: 'when', file, line: 242, column: 10, text: 'payload is Note(id)', reason: 'of process groups' },
  /* 7 */ { kind: 'assert', file, line: 245, column: 18, text: 'now not in toSet(mine)' },
  /* 8 */ { kind: 'assert', file, line: 247, column: 21, text: 'forall x in toSet(mine): x.from == from implies x.id < id' },
  /* 9 */ { kind: 'assert', file, line: 250, column: 7, text: 'node not in satellites or node in unsure or forall _, theirs in heard: follows(theirs, last(mine), now)' },
  /* 10 */ { kind: 'assign', file, line: 251, column: 5, text: 'heard[node] := append(mine, now)', field: 'heard' },
  /* 11 */ { kind: 'assign', file, line: 252, column: 5, text: 'unsure := unsure - { node }', field: 'unsure' },
]

const rulesOfBeyond: Rules<BeyondConfig, BeyondState> = {
  state: [
    {
      name: 'heard',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: NoteIdShape } },
      durable: false,
    },
    { name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'missing', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unsure', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfBeyond,
  react: reactOfBeyond,
  draft: (before, write) => produce<BeyondState, Open<BeyondState>>(before, write),
}

/** Checks the delivery of notes: at most once, in the sender's order, and without unreported gaps on satellites. */
export const Beyond: Machine<BeyondConfig, BeyondState> = {
  kind: 'monitor',
  name: 'Beyond',
  module: 'satellite/models/satellite',
  hash: $hashes['satellite/models/satellite.Beyond'],
  imports: '553b30a147918a4e',
  config: settingsOfBeyond.fields,
  phases: [],
  state: rulesOfBeyond.state,
  timers: [],
  receives: [],
  hears: [AttachedShape, MissedShape, DeliverShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfBeyond,
  rules: rulesOfBeyond,
  configure: (self, given) => configure(settingsOfBeyond, self, given),
  initial: (context, kept) => firstState(rulesOfBeyond, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBeyond, context, state, input, watch),
  quick: quickStep(rulesOfBeyond, copyOfBeyond),
}

export interface WholeConfig {}

export interface WholeState {
  readonly armed: SortedSet<Named>
}

type WholeGiven = Given<WholeConfig>
type WholeReading = Reading<WholeConfig, WholeState>
type WholeWork = Work<WholeConfig, WholeState>

/** The state before `start`. */
function freshOfWhole(): WholeState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfWhole(state: WholeState): Open<WholeState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfWhole(name: string): Reaction<WholeWork> {
  return match<string, Reaction<WholeWork>>(name)
    .with('start', () => () => {})
    .with('Missed', () => (x, { at }) => onMissedOfWhole(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onMissedOfWhole(x: WholeWork, node: NodeId): void {
  x.assert(0, 'whole', false)
}

const settingsOfWhole: Settings<WholeConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfWhole: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 266, column: 37, text: 'false' },
]

const rulesOfWhole: Rules<WholeConfig, WholeState> = {
  state: [],
  fresh: freshOfWhole,
  react: reactOfWhole,
  draft: (before, write) => produce<WholeState, Open<WholeState>>(before, write),
}

/** No satellite is notified of a gap. This holds as long as the parents' replay buffers are large enough. */
export const Whole: Machine<WholeConfig, WholeState> = {
  kind: 'monitor',
  name: 'Whole',
  module: 'satellite/models/satellite',
  hash: $hashes['satellite/models/satellite.Whole'],
  imports: '553b30a147918a4e',
  config: settingsOfWhole.fields,
  phases: [],
  state: rulesOfWhole.state,
  timers: [],
  receives: [],
  hears: [MissedShape],
  sends: [],
  emits: [],
  sites: sitesOfWhole,
  rules: rulesOfWhole,
  configure: (self, given) => configure(settingsOfWhole, self, given),
  initial: (context, kept) => firstState(rulesOfWhole, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfWhole, context, state, input, watch),
  quick: quickStep(rulesOfWhole, copyOfWhole),
}
