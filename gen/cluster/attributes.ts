// Written by `npm run gen` from spec/cluster/attributes.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  append,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  keepPairs,
  keysOf,
  mapValues,
  merge,
  pairs,
  put,
  size,
  subset,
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
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type AttributeSnapshot,
  AttributeSnapshotShape,
  type AttributeUpdate,
  AttributeUpdateShape,
  type AttributeValue,
  type NodeAttribute,
  NodeAttributeShape,
  withAssignment,
  withUpdates,
  writtenOf,
} from '../cluster/attribute-values.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ApplyRequest,
  ApplyRequestShape,
  type AttributesChanged,
  AttributesChangedShape,
  type ControllerMessage,
  type Synchronized,
  SynchronizedShape,
} from '../cluster/messages.ts'
import { $hashes } from '../hashes.ts'
import {
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type Transitional,
  TransitionalShape,
} from '../totem/types.ts'

/**
 * Transient node attributes, in the role of pacemaker-attrd. Permanent attributes and cluster properties are part of the
 * configuration.
 *
 * Any member may set the attributes of any member, even without quorum. An update is multicast as `AttributeSet`, and all members
 * apply it in the ring's total order. The scheduler sees it at once or, with dampening, after `AttributeFlush`. On a new ring each
 * member multicasts only its own attributes (`AttributesOf`), which it holds only in memory. No peer can therefore restore a promotion
 * score from before a restart. A node that returns from fabric fencing loses its attributes.
 *
 * cluster/models/attributes checks that the members' schedulers see the same attributes (`agreed`), that no promotion uses a score
 * from before a restart (`freshScore`, in `ScoreRestart`), that fencing clears attributes (`voided`, in `ScoreFenced`), and that
 * dampened values are eventually written (`written`, in `AttributeDampened`).
 */

const file = 'spec/cluster/attributes.mu'
const { delay, min, valueAt } = partialOps(file)

/**
 * `NotMember`: the node is offline. `TooMany`: it already has `mostAttributes`. `Congested`: `mostPendingUpdates` are waiting for a ring.
 */
export type UpdateResult = 'Updated' | 'NotMember' | 'TooMany' | 'Congested'

/**
 * Requests an update. The answer comes at once, even while the ring is re-forming, because an agent that waited would time out. The
 * update is still ordered before the result of that agent, and queries on this node already see it (`visible`).
 */
export type UpdateAttribute = Rec & {
  readonly kind: 'UpdateAttribute'
  readonly id: number
  readonly update: AttributeUpdate
}

export type AttributeUpdated = Rec & {
  readonly kind: 'AttributeUpdated'
  readonly id: number
  readonly result: UpdateResult
}

/**
 * Requests an update for an offline node, as Pacemaker's tools allow it. Only queries see the value, and only until that node joins.
 */
export type UpdateOfflineAttribute = Rec & {
  readonly kind: 'UpdateOfflineAttribute'
  readonly id: number
  readonly update: AttributeUpdate
}

/** `since` is the incarnation of the node for which the update is meant. */
export type PendingUpdate = Rec & { readonly update: AttributeUpdate; readonly since: number }

export type DeliveredUpdate = Rec & { readonly from: NodeId; readonly id: number; readonly pending: PendingUpdate }

export const UpdateResultShape: EnumShape = {
  kind: 'enum',
  name: 'UpdateResult',
  cases: [
    { name: 'Updated', fields: [] },
    { name: 'NotMember', fields: [] },
    { name: 'TooMany', fields: [] },
    { name: 'Congested', fields: [] },
  ],
}

export const UpdateAttributeShape: RecordShape = {
  kind: 'record',
  name: 'UpdateAttribute',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'update', shape: AttributeUpdateShape }],
}

export const AttributeUpdatedShape: RecordShape = {
  kind: 'record',
  name: 'AttributeUpdated',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'result', shape: UpdateResultShape }],
}

export const UpdateOfflineAttributeShape: RecordShape = {
  kind: 'record',
  name: 'UpdateOfflineAttribute',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'update', shape: AttributeUpdateShape }],
}

export const PendingUpdateShape: RecordShape = {
  kind: 'record',
  name: 'PendingUpdate',
  tag: false,
  fields: [{ name: 'update', shape: AttributeUpdateShape }, { name: 'since', shape: { kind: 'int' } }],
}

export const DeliveredUpdateShape: RecordShape = {
  kind: 'record',
  name: 'DeliveredUpdate',
  tag: false,
  fields: [
    { name: 'from', shape: { kind: 'node' } },
    { name: 'id', shape: { kind: 'int' } },
    { name: 'pending', shape: PendingUpdateShape },
  ],
}

const dampening$ = maker<Dampening>('kind', 'name')
const Ring$ = maker<Ring>('rep', 'seq')
const AttributeSnapshot$ = maker<AttributeSnapshot>('since', 'attributes', 'fenced')
const AttributesOf$ = maker<ControllerMessage>('kind', 'ring', 'snapshot')
const Announce$ = maker<Announce>('kind', 'word')
const PendingUpdate$ = maker<PendingUpdate>('update', 'since')
const DeliveredUpdate$ = maker<DeliveredUpdate>('from', 'id', 'pending')
const AttributeFlush$ = maker<ControllerMessage>('kind', 'ring', 'name')
const AttributeUpdated$ = maker<AttributeUpdated>('kind', 'id', 'result')
const AttributeSet$ = maker<ControllerMessage>('kind', 'ring', 'id', 'update', 'since')
const NodeAttribute$ = maker<NodeAttribute>('current', 'written', 'private', 'dampen')
const AttributesChanged$ = maker<AttributesChanged>('kind', 'written')

/** The `since` of such an update. No member has this incarnation. */
export const whileOffline: number = -1

/** The limit on the updates of one node that the ring has not ordered yet. */
export const mostPendingUpdates: number = 10000

/** The limit on attributes per node. */
export const mostAttributes: number = 1000

/** The scheduler never sees these values, so they are not dampened. */
export function withOfflineUpdates(
  table: SortedMap<NodeId, SortedMap<string, NodeAttribute>>,
  updates: List<AttributeUpdate>,
): SortedMap<NodeId, SortedMap<string, NodeAttribute>> {
  return withUpdates(
    merge(
      mapOf<NodeId, SortedMap<string, NodeAttribute>>(
        setOf<NodeId>(updates.items.map(u => u.node)).items.map(n => [n, emptyMap<string, NodeAttribute>()] as const),
      ),
      table,
    ),
    new List<AttributeUpdate>(updates.items.map(u2 => alter(u2, { dampen: null }))),
  )
}

export type AttributesPhase = 'Suspended' | 'Collecting' | 'Sharing'

export interface AttributesConfig {}

export interface AttributesState {
  readonly phase: AttributesPhase
  /** The current ring. */
  readonly attributeRing: Ring
  /** Its members. */
  readonly holders: SortedSet<NodeId>
  /** The attributes, by node and name. */
  readonly table: SortedMap<NodeId, SortedMap<string, NodeAttribute>>
  /** The attributes that members have set for offline nodes. A member that has joined since then lacks them. */
  readonly ofOffline: SortedMap<NodeId, SortedMap<string, NodeAttribute>>
  /** The `since` of each member (see `AttributeSnapshot`). */
  readonly incarnations: SortedMap<NodeId, number>
  /** For each node, the sequence number of the last ring that it shared with this node. */
  readonly lastShared: SortedMap<NodeId, number>
  /** For each fenced node that has not returned, the last ring on which it was seen before the fencing. */
  readonly lastFenced: SortedMap<NodeId, number>
  /** This node's undelivered updates, by id. They are sent again on each new ring. */
  readonly updates: SortedMap<number, PendingUpdate>
  /** The snapshots that have arrived on this ring. */
  readonly snapshots: SortedMap<NodeId, AttributeSnapshot>
  /** The updates that were delivered before the last snapshot. */
  readonly early: List<DeliveredUpdate>
  readonly armed: SortedSet<Named>
}

type AttributesGiven = Given<AttributesConfig>
type AttributesReading = Reading<AttributesConfig, AttributesState>
type AttributesWork = Work<AttributesConfig, AttributesState>

type Dampening = Rec & { readonly kind: 'dampening'; readonly name: string }
const dampening = (name2: string): Dampening => dampening$({ kind: 'dampening', name: name2 })

/** The state before `start`. */
function fresh({ self }: AttributesGiven): AttributesState {
  return {
    phase: 'Suspended',
    attributeRing: Ring$({ rep: self, seq: 0 }),
    holders: emptySet<NodeId>(),
    table: mapOf<NodeId, SortedMap<string, NodeAttribute>>([[self, emptyMap<string, NodeAttribute>()]]),
    ofOffline: emptyMap<NodeId, SortedMap<string, NodeAttribute>>(),
    incarnations: mapOf<NodeId, number>([[self, 0]]),
    lastShared: emptyMap<NodeId, number>(),
    lastFenced: emptyMap<NodeId, number>(),
    updates: emptyMap<number, PendingUpdate>(),
    snapshots: emptyMap<NodeId, AttributeSnapshot>(),
    early: List.of<DeliveredUpdate>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: AttributesState): Open<AttributesState> {
  return {
    phase: state.phase,
    attributeRing: state.attributeRing,
    holders: state.holders,
    table: state.table,
    ofOffline: state.ofOffline,
    incarnations: state.incarnations,
    lastShared: state.lastShared,
    lastFenced: state.lastFenced,
    updates: state.updates,
    snapshots: state.snapshots,
    early: state.early,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: AttributesPhase): Reaction<AttributesWork> {
  return match<string, Reaction<AttributesWork>>(name)
    .with('start', () => () => {})
    .with('Transitional', () => x => onTransitional(x))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Synchronized', () => x => onSynchronized(x))
    .with('Announced', () => onlyFor(
      'word',
      ['AttributesOf', 'AttributeSet', 'AttributeFlush', 'Fenced'],
      'the message is for another machine, or from an earlier ring',
      (x, { body }) => onAnnounced(x, body as Announced),
    ))
    .with('Obey', () => (x, { body }) => onApplyRequest(x, body as ApplyRequest))
    .with('UpdateAttribute', () => (x, { body }) => onUpdateAttribute(x, body as UpdateAttribute))
    .with('UpdateOfflineAttribute', () => (x, { body }) => onUpdateOfflineAttribute(x, body as UpdateOfflineAttribute))
    .with('dampening', () => (x, { body }) => onDampening(x, body as Dampening))
    .otherwise(() => ignoring('not handled here'))
}

function onTransitional(x: AttributesWork): void {
  x.become(36, 'Suspended')
}

function onRegular(x: AttributesWork, { ring, members }: Regular): void {
  const { self, state } = x
  x.become(37, 'Suspended')
  state.early = x.wrote(38, List.of<DeliveredUpdate>())
  state.attributeRing = x.wrote(39, ring)
  state.holders = x.wrote(40, members)
  state.ofOffline = x.wrote(41, dropKeys(state.ofOffline, members))
  state.snapshots = x.wrote(42, emptyMap<NodeId, AttributeSnapshot>())
  state.lastShared = x.wrote(
    43,
    merge(state.lastShared, mapOf<NodeId, number>(members.items.map(n => [n, ring.seq] as const))),
  )
  if (x.asked(44, valueAt(state.incarnations, self, '87:8') === 0 && size(members) > 1)) {
    state.incarnations = x.wrote(45, put(state.incarnations, self, ring.seq))
  }
}

/**
 * This machine is below the controller in the stack, so each member sends its snapshot and its undelivered updates before its
 * status report. The first transition of the ring therefore sees every value that an agent has set before its result.
 */
function onSynchronized(x: AttributesWork): void {
  const { self, state } = x
  const snapshot = AttributeSnapshot$({
    since: valueAt(state.incarnations, self, '93:45'),
    attributes: valueAt(state.table, self, '93:77'),
    fenced: state.lastFenced,
  })
  x.emit(Announce$({
    kind: 'Announce',
    word: AttributesOf$({ kind: 'AttributesOf', ring: state.attributeRing, snapshot }),
  }))
  x.become(46, 'Collecting')
  for (const [id, p] of pairs(state.updates)) {
    submit(x, id, p)
  }
}

function onAnnounced(x: AttributesWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  matched: {
    if (msg.kind === 'AttributesOf') {
      const { ring, snapshot } = msg
      if (x.asked(47, same(ring, state.attributeRing))) {
        state.snapshots = x.wrote(48, put(state.snapshots, from2, snapshot))
        if (x.asked(49, subset(state.holders, keysOf(state.snapshots)))) {
          mergeOfAttributes(x)
        }
        break matched
      }
    }
    if (msg.kind === 'AttributeSet') {
      const { ring: ring2, id, update, since } = msg
      if (x.asked(50, same(ring2, state.attributeRing))) {
        const one = DeliveredUpdate$({ from: from2, id, pending: PendingUpdate$({ update, since }) })
        if (x.asked(51, size(state.snapshots) === 0)) {
          deliver(x, one)
        } else {
          state.early = x.wrote(52, append(state.early, one))
        }
        break matched
      }
    }
    if (msg.kind === 'AttributeFlush') {
      const { ring: ring3, name: name2 } = msg
      if (x.asked(53, same(ring3, state.attributeRing))) {
        flush(x, name2)
        break matched
      }
    }
    if (msg.kind === 'Fenced') {
      const { node, done: done2 } = msg
      if (x.asked(54, done2)) {
        noteFenced(x, node)
        break matched
      }
    }
    {
      x.ignore('the message is for another machine, or from an earlier ring')
      break matched
    }
  }
}

function onApplyRequest(x: AttributesWork, { order }: ApplyRequest): void {
  const { state } = x
  if (!x.asked(55, order.kind === 'ConfirmFenced')) return x.refuse(55) // the input does not report a fenced node
  if (order.kind === 'ConfirmFenced') {
    const { node } = order
    if (!x.asked(56, !has(state.holders, node))) return x.refuse(56) // the input does not report a fenced node
    noteFenced(x, node)
  } else {}
}

function onUpdateAttribute(x: AttributesWork, { id, update }: UpdateAttribute): void {
  const { state } = x
  accept(x, id, update, get(visible(x), update.node), get(state.incarnations, update.node) ?? 0)
}

function onUpdateOfflineAttribute(x: AttributesWork, { id, update }: UpdateOfflineAttribute): void {
  const { state } = x
  accept(x, id, update, get(state.ofOffline, update.node) ?? emptyMap<string, NodeAttribute>(), whileOffline)
}

function onDampening(x: AttributesWork, { name: name2 }: Dampening): void {
  const { self, state } = x
  // only the member with the lowest id sends this, once all snapshots have arrived
  if (!x.asked(57, state.phase === 'Sharing' && self === min(state.holders, '230:39'))) return x.refuse(57)
  x.emit(Announce$({
    kind: 'Announce',
    word: AttributeFlush$({ kind: 'AttributeFlush', ring: state.attributeRing, name: name2 }),
  }))
}

/**
 * Builds the table from the members' snapshots. Attributes that date from before their node was fenced are dropped.
 */
function mergeOfAttributes(x: AttributesWork): void {
  const { self, state } = x
  x.become(0, 'Sharing')
  for (const s of state.snapshots.values) {
    for (const [n, seq] of pairs(s.fenced)) {
      state.lastFenced = x.wrote(1, put(state.lastFenced, n, Math.max(seq, get(state.lastFenced, n) ?? 0)))
    }
  }
  const void2 = setOf<NodeId>(
    pairs(state.snapshots).filter(([n2, s2]) => (get(state.lastFenced, n2) ?? -1) >= s2.since).map(([n2, s2]) => n2),
  )
  state.table = x.wrote(
    2,
    mapValues(state.snapshots, (s3, n3) => has(void2, n3) ? emptyMap<string, NodeAttribute>() : s3.attributes),
  )
  state.incarnations = x.wrote(
    3,
    mapValues(state.snapshots, (s4, n4) => has(void2, n4) ? state.attributeRing.seq : s4.since),
  )
  state.lastFenced = x.wrote(4, dropKeys(state.lastFenced, state.holders))
  state.snapshots = x.wrote(5, emptyMap<NodeId, AttributeSnapshot>())
  for (const attributes of state.table.values) {
    for (const [name2, attribute] of pairs(attributes)) {
      dampen(x, name2, attribute)
    }
  }
  publish(x)
  if (x.asked(6, has(void2, self))) {
    state.updates = x.wrote(7, emptyMap<number, PendingUpdate>())
  }
  for (const one of state.early.items) {
    if (x.asked(8, !has(void2, one.from))) {
      deliver(x, one)
    }
  }
  state.early = x.wrote(9, List.of<DeliveredUpdate>())
}

/**
 * Clears the attributes of a fenced member. For an absent node, it records the fencing so that `merge` drops them on its return.
 */
function noteFenced(x: AttributesWork, node: NodeId): void {
  const { state } = x
  if (x.asked(10, has(state.holders, node) && state.phase === 'Sharing')) {
    state.table = x.wrote(11, put(state.table, node, emptyMap<string, NodeAttribute>()))
    publish(x)
  } else if (x.asked(12, has(keysOf(state.lastShared), node))) {
    state.lastFenced = x.wrote(13, put(state.lastFenced, node, valueAt(state.lastShared, node, '147:27')))
  }
}

/** `known` has the present attributes of the update's node. */
function accept(
  x: AttributesWork,
  id: number,
  update: AttributeUpdate,
  known: SortedMap<string, NodeAttribute> | null,
  since: number,
): void {
  const { state } = x
  const result: UpdateResult = (known === null
    ? 'NotMember'
    : size(known ?? emptyMap<string, NodeAttribute>()) >= mostAttributes &&
        !has(keysOf(known ?? emptyMap<string, NodeAttribute>()), update.name)
        ? 'TooMany'
        : size(state.updates) >= mostPendingUpdates ? 'Congested' : 'Updated') as UpdateResult
  x.emit(AttributeUpdated$({ kind: 'AttributeUpdated', id, result }))
  if (x.asked(14, result === 'Updated')) {
    state.updates = x.wrote(15, put(state.updates, id, PendingUpdate$({ update, since })))
    if (x.asked(16, state.phase !== 'Suspended')) {
      submit(x, id, valueAt(state.updates, id, '171:42'))
    }
  }
}

function submit(x: AttributesWork, id: number, p: PendingUpdate): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: AttributeSet$({ kind: 'AttributeSet', ring: state.attributeRing, id, update: p.update, since: p.since }),
  }))
}

function deliver(x: AttributesWork, one: DeliveredUpdate): void {
  const { self, state } = x
  const update = one.pending.update
  if (x.asked(17, one.from === self)) {
    state.updates = x.wrote(18, dropKeys(state.updates, setOf<number>([one.id])))
  }
  if (x.asked(19, update.node === one.from || get(state.incarnations, update.node) === one.pending.since)) {
    apply(x, update)
  } else if (x.asked(20, one.pending.since === whileOffline && !has(state.holders, update.node))) {
    state.ofOffline = x.wrote(21, withOfflineUpdates(state.ofOffline, List.of<AttributeUpdate>(update)))
  }
}

/**
 * As in Pacemaker, the first update of a name decides whether it is private, and all nodes share the name's dampening delay.
 */
function apply(x: AttributesWork, update: AttributeUpdate): void {
  const { state } = x
  if (!x.asked(22, has(keysOf(state.table), update.node))) return // the node has left
  const name2 = update.name
  const present = get(valueAt(state.table, update.node, '197:23'), name2)
  // other nodes have filled the table meanwhile
  if (!x.asked(23, present !== null || size(valueAt(state.table, update.node, '198:34')) < mostAttributes)) return
  if (x.asked(24, update.assignment.kind === 'Reveal')) {
    if (present !== null) {
      const key = update.node
      state.table = x.wrote(
        25,
        put(
          state.table,
          key,
          put(valueAt(state.table, key, '201:9'), name2, withAssignment(present, update.assignment)),
        ),
      )
    } else {}
    publish(x)
    return
  }
  const blank = NodeAttribute$({ current: null, written: null, private: update.private, dampen: 0 })
  const like = first(
    new List<NodeAttribute>(
      state.table.values.filter(a => has(keysOf(a), name2)).map(a => valueAt(a, name2, '207:23')),
    ),
  ) ??
    blank
  let attribute: NodeAttribute = present ?? alter(like, { current: null, written: null })
  attribute = withAssignment(attribute, update.assignment)
  const delay2 = update.dampen ?? like.dampen
  const key2 = update.node
  state.table = x.wrote(26, put(state.table, key2, put(valueAt(state.table, key2, '211:5'), name2, attribute)))
  for (const [n, attributes] of pairs(state.table)) {
    if (x.asked(27, has(keysOf(attributes), name2))) {
      state.table = x.wrote(
        28,
        put(
          state.table,
          n,
          put(
            valueAt(state.table, n, '213:37'),
            name2,
            alter(valueAt(valueAt(state.table, n, '213:37'), name2, '213:37'), { dampen: delay2 }),
          ),
        ),
      )
    }
  }
  if (x.asked(29, delay2 === 0 || attribute.private)) {
    flush(x, name2)
  } else {
    dampen(x, name2, valueAt(valueAt(state.table, update.node, '218:20'), name2, '218:20'))
  }
}

/** Starts the dampening delay. Further changes do not extend it, or a flapping value would never be written. */
function dampen(x: AttributesWork, name2: string, attribute: NodeAttribute): void {
  const { state } = x
  // nothing is to be written
  if (!x.asked(30, !attribute.private && !same(attribute.current, attribute.written))) return
  if (x.asked(31, !has(state.armed, dampening(name2)))) {
    x.arm(dampening(name2), delay(attribute.dampen, '227:37'))
  }
}

/**
 * Writes an attribute for all nodes at once, so that, for example, the loss of a gateway by all nodes moves no resource.
 */
function flush(x: AttributesWork, name2: string): void {
  const { state } = x
  x.cancel(dampening(name2))
  for (const [n, attributes] of pairs(state.table)) {
    const a = get(attributes, name2)
    matched: {
      if (a !== null) {
        if (x.asked(32, a.current === null)) {
          state.table = x.wrote(33, put(state.table, n, dropKeys(attributes, setOf<string>([name2]))))
          break matched
        }
      }
      if (a !== null) {
        if (x.asked(34, !a.private)) {
          state.table = x.wrote(
            35,
            put(
              state.table,
              n,
              put(
                valueAt(state.table, n, '241:40'),
                name2,
                alter(valueAt(valueAt(state.table, n, '241:40'), name2, '241:40'), { written: a.current }),
              ),
            ),
          )
          break matched
        }
      }
      {
        // the attribute is unset or private on this node
        break matched
      }
    }
  }
  publish(x)
}

/** Passes the written values to the controller. */
function publish(x: AttributesWork): void {
  const { state } = x
  const all = mapValues(state.table, attributes => writtenOf(attributes))
  x.emit(AttributesChanged$({ kind: 'AttributesAre', written: keepPairs(all, (n, values) => size(values) !== 0) }))
}

/** The table as queries on this node see it: with its own undelivered updates. */
function visible({ state }: AttributesReading): SortedMap<NodeId, SortedMap<string, NodeAttribute>> {
  return withUpdates(state.table, new List<AttributeUpdate>(state.updates.values.map(p => p.update)))
}

const settings: Settings<AttributesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 101, column: 5, text: 'become Sharing', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 103, column: 32, text: 'lastFenced[n] := max(seq, get(lastFenced, n) ?? 0)', field: 'lastFenced' },
  /* 2 */ { kind: 'assign', file, line: 106, column: 5, text: 'table := { n: if n in void then {} else s.attributes for n, s in snapshots }', field: 'table' },
  /* 3 */ { kind: 'assign', file, line: 107, column: 5, text: 'incarnations := { n: if n in void then attributeRing.seq else s.since for n, s in snapshots }', field: 'incarnations' },
  /* 4 */ { kind: 'assign', file, line: 108, column: 5, text: 'lastFenced := lastFenced - holders', field: 'lastFenced' },
  /* 5 */ { kind: 'assign', file, line: 109, column: 5, text: 'snapshots := {}', field: 'snapshots' },
  /* 6 */ { kind: 'if', file, line: 114, column: 8, text: 'self in void' },
  /* 7 */ { kind: 'assign', file, line: 114, column: 23, text: 'updates := {}', field: 'updates' },
  /* 8 */ { kind: 'if', file, line: 116, column: 10, text: 'one.from not in void' },
  /* 9 */ { kind: 'assign', file, line: 118, column: 5, text: 'early := []', field: 'early' },
  /* 10 */ { kind: 'if', file, line: 143, column: 8, text: 'node in holders and phase == Sharing' },
  /* 11 */ { kind: 'assign', file, line: 144, column: 7, text: 'table[node] := {}', field: 'table' },
  /* 12 */ { kind: 'if', file, line: 146, column: 15, text: 'node in keys(lastShared)' },
  /* 13 */ { kind: 'assign', file, line: 147, column: 7, text: 'lastFenced[node] := lastShared[node]', field: 'lastFenced' },
  /* 14 */ { kind: 'if', file, line: 169, column: 8, text: 'result == Updated' },
  /* 15 */ { kind: 'assign', file, line: 170, column: 7, text: 'updates[id] := PendingUpdate(update: update, since: since)', field: 'updates' },
  /* 16 */ { kind: 'if', file, line: 171, column: 10, text: 'phase != Suspended' },
  /* 17 */ { kind: 'if', file, line: 184, column: 8, text: 'one.from == self' },
  /* 18 */ { kind: 'assign', file, line: 184, column: 27, text: 'updates := updates - { one.id }', field: 'updates' },
  /* 19 */ { kind: 'if', file, line: 186, column: 8, text: 'update.node == one.from or get(incarnations, update.node) == Some(one.pending.since)' },
  /* 20 */ { kind: 'if', file, line: 188, column: 15, text: 'one.pending.since == whileOffline and update.node not in holders' },
  /* 21 */ { kind: 'assign', file, line: 189, column: 7, text: 'ofOffline := withOfflineUpdates(ofOffline, [update])', field: 'ofOffline' },
  /* 22 */ { kind: 'when', file, line: 195, column: 10, text: 'update.node in keys(table)', reason: 'the node has left' },
  /* 23 */ { kind: 'when', file, line: 198, column: 10, text: 'present != None or size(table[update.node]) < mostAttributes', reason: 'other nodes have filled the table meanwhile' },
  /* 24 */ { kind: 'if', file, line: 199, column: 8, text: 'update.assignment is Reveal(_)' },
  /* 25 */ { kind: 'assign', file, line: 201, column: 9, text: 'table[update.node][name] := withAssignment(held, update.assignment)', field: 'table' },
  /* 26 */ { kind: 'assign', file, line: 211, column: 5, text: 'table[update.node][name] := attribute', field: 'table' },
  /* 27 */ { kind: 'if', file, line: 213, column: 10, text: 'name in keys(attributes)' },
  /* 28 */ { kind: 'assign', file, line: 213, column: 37, text: 'table[n][name].dampen := delay', field: 'table' },
  /* 29 */ { kind: 'if', file, line: 215, column: 8, text: 'delay == 0s or attribute.private' },
  /* 30 */ { kind: 'when', file, line: 226, column: 10, text: 'not attribute.private and attribute.current != attribute.written', reason: 'nothing is to be written' },
  /* 31 */ { kind: 'if', file, line: 227, column: 8, text: 'not armed(dampening(name))' },
  /* 32 */ { kind: 'where', file, line: 240, column: 23, text: 'a.current == None' },
  /* 33 */ { kind: 'assign', file, line: 240, column: 44, text: 'table[n] := attributes - { name }', field: 'table' },
  /* 34 */ { kind: 'where', file, line: 241, column: 23, text: 'not a.private' },
  /* 35 */ { kind: 'assign', file, line: 241, column: 40, text: 'table[n][name].written := a.current', field: 'table' },
  /* 36 */ { kind: 'assign', file, line: 76, column: 21, text: 'become Suspended', field: 'phase' },
  /* 37 */ { kind: 'assign', file, line: 78, column: 5, text: 'become Suspended', field: 'phase' },
  /* 38 */ { kind: 'assign', file, line: 79, column: 5, text: 'early := []', field: 'early' },
  /* 39 */ { kind: 'assign', file, line: 80, column: 5, text: 'attributeRing := ring', field: 'attributeRing' },
  /* 40 */ { kind: 'assign', file, line: 81, column: 5, text: 'holders := members', field: 'holders' },
  /* 41 */ { kind: 'assign', file, line: 82, column: 5, text: 'ofOffline := ofOffline - members', field: 'ofOffline' },
  /* 42 */ { kind: 'assign', file, line: 83, column: 5, text: 'snapshots := {}', field: 'snapshots' },
  /* 43 */ { kind: 'assign', file, line: 84, column: 5, text: 'lastShared := lastShared + { n: ring.seq for n in members }', field: 'lastShared' },
  /* 44 */ { kind: 'if', file, line: 87, column: 8, text: 'incarnations[self] == 0 and size(members) > 1' },
  /* 45 */ { kind: 'assign', file, line: 87, column: 56, text: 'incarnations[self] := ring.seq', field: 'incarnations' },
  /* 46 */ { kind: 'assign', file, line: 95, column: 5, text: 'become Collecting', field: 'phase' },
  /* 47 */ { kind: 'where', file, line: 123, column: 42, text: 'ring == attributeRing' },
  /* 48 */ { kind: 'assign', file, line: 124, column: 9, text: 'snapshots[from] := snapshot', field: 'snapshots' },
  /* 49 */ { kind: 'if', file, line: 125, column: 12, text: 'holders subset keys(snapshots)' },
  /* 50 */ { kind: 'where', file, line: 127, column: 51, text: 'ring == attributeRing' },
  /* 51 */ { kind: 'if', file, line: 129, column: 12, text: 'snapshots == {}' },
  /* 52 */ { kind: 'assign', file, line: 129, column: 52, text: 'early := append(early, one)', field: 'early' },
  /* 53 */ { kind: 'where', file, line: 131, column: 40, text: 'ring == attributeRing' },
  /* 54 */ { kind: 'where', file, line: 132, column: 35, text: 'done' },
  /* 55 */ { kind: 'when', file, line: 138, column: 10, text: 'order is ConfirmFenced(node) and node not in holders', reason: 'the input does not report a fenced node' },
  /* 56 */ { kind: 'when', file, line: 138, column: 43, text: 'node not in holders', reason: 'the input does not report a fenced node' },
  /* 57 */ { kind: 'when', file, line: 230, column: 10, text: 'phase == Sharing and self == min(holders)', reason: 'only the member with the lowest id sends this, once all snapshots have arrived' },
]

const rules: Rules<AttributesConfig, AttributesState> = {
  state: [
    { name: 'attributeRing', shape: RingShape, durable: false },
    { name: 'holders', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'table',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: { kind: 'text' }, of: NodeAttributeShape } },
      durable: false,
    },
    {
      name: 'ofOffline',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: { kind: 'text' }, of: NodeAttributeShape } },
      durable: false,
    },
    { name: 'incarnations', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'lastShared', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'lastFenced', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'updates', shape: { kind: 'map', key: { kind: 'int' }, of: PendingUpdateShape }, durable: false },
    { name: 'snapshots', shape: { kind: 'map', key: { kind: 'node' }, of: AttributeSnapshotShape }, durable: false },
    { name: 'early', shape: { kind: 'list', of: DeliveredUpdateShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<AttributesState, Open<AttributesState>>(before, write),
}

export const Attributes: Machine<AttributesConfig, AttributesState, {
  hears: Transitional | Regular | Synchronized | Announced | ApplyRequest | UpdateAttribute | UpdateOfflineAttribute,
  emits: AttributeUpdated | Announce | AttributesChanged,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Attributes',
  module: 'cluster/attributes',
  hash: $hashes['cluster/attributes.Attributes'],
  imports: '6d2b2c5d211dc9cc',
  config: settings.fields,
  phases: ['Suspended', 'Collecting', 'Sharing'],
  state: rules.state,
  timers: [{ kind: 'record', name: 'dampening', tag: true, fields: [{ name: 'name', shape: { kind: 'text' } }] }],
  receives: [],
  hears: [
    TransitionalShape,
    RegularShape,
    SynchronizedShape,
    AnnouncedShape,
    ApplyRequestShape,
    UpdateAttributeShape,
    UpdateOfflineAttributeShape,
  ],
  sends: [],
  emits: [AttributeUpdatedShape, AnnounceShape, AttributesChangedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
