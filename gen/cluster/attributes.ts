// Written by `npm run gen` from spec/cluster/attributes.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  given,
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
  writtenOf,
} from '../cluster/attribute-values.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type AttributesAre,
  AttributesAreShape,
  type CibWord,
  type Obey,
  ObeyShape,
  type Synchronized,
  SynchronizedShape,
} from '../cluster/messages.ts'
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
 * `NotMember`: the node is offline, or has restarted since the request. `TooMany`: it already has `mostAttributes`.
 * (spec/cluster/attributes.mu:18)
 */
export type UpdateResult = 'Updated' | 'NotMember' | 'TooMany'

/**
 * Requests an update. The answer comes when the update is delivered, so it is ordered before the result of the agent that requested
 * it. (spec/cluster/attributes.mu:22)
 */
export type UpdateAttribute = Rec & {
  readonly kind: 'UpdateAttribute'
  readonly id: number
  readonly update: AttributeUpdate
}

/** spec/cluster/attributes.mu:23 */
export type AttributeUpdated = Rec & {
  readonly kind: 'AttributeUpdated'
  readonly id: number
  readonly result: UpdateResult
}

/** spec/cluster/attributes.mu:24 */
export type WithdrawUpdate = Rec & { readonly kind: 'WithdrawUpdate'; readonly id: number }

/** `since` is the incarnation of the node for which the update is meant. (spec/cluster/attributes.mu:30) */
export type PendingUpdate = Rec & { readonly update: AttributeUpdate; readonly since: number }

export const UpdateResultShape: EnumShape = {
  kind: 'enum',
  name: 'UpdateResult',
  cases: [{ name: 'Updated', fields: [] }, { name: 'NotMember', fields: [] }, { name: 'TooMany', fields: [] }],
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

export const WithdrawUpdateShape: RecordShape = {
  kind: 'record',
  name: 'WithdrawUpdate',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }],
}

export const PendingUpdateShape: RecordShape = {
  kind: 'record',
  name: 'PendingUpdate',
  tag: false,
  fields: [{ name: 'update', shape: AttributeUpdateShape }, { name: 'since', shape: { kind: 'int' } }],
}

const dampening$ = maker<Dampening>('kind', 'name')
const Ring$ = maker<Ring>('rep', 'seq')
const AttributeSnapshot$ = maker<AttributeSnapshot>('since', 'attributes', 'fenced')
const AttributesOf$ = maker<CibWord>('kind', 'ring', 'snapshot')
const Announce$ = maker<Announce>('kind', 'word')
const PendingUpdate$ = maker<PendingUpdate>('update', 'since')
const AttributeFlush$ = maker<CibWord>('kind', 'ring', 'name')
const AttributeSet$ = maker<CibWord>('kind', 'ring', 'id', 'update', 'since')
const AttributeUpdated$ = maker<AttributeUpdated>('kind', 'id', 'result')
const NodeAttribute$ = maker<NodeAttribute>('current', 'written', 'private', 'dampen')
const AttributesAre$ = maker<AttributesAre>('kind', 'written')

/** The limit on attributes per node. */
export const mostAttributes: number = 1000

export type AttributesPhase = 'Collecting' | 'Sharing'

export interface AttributesConfig {}

export interface AttributesState {
  readonly phase: AttributesPhase
  /** The current ring. */
  readonly attributeRing: Ring
  /** Its members. */
  readonly holders: SortedSet<NodeId>
  /** The attributes, by node and name. */
  readonly table: SortedMap<NodeId, SortedMap<string, NodeAttribute>>
  /** The `since` of each member (see `AttributeSnapshot`). */
  readonly incarnations: SortedMap<NodeId, number>
  /** For each node, the sequence number of the last ring that it shared with this node. */
  readonly lastShared: SortedMap<NodeId, number>
  /** For each fenced node that has not returned, the last ring on which it was seen before the fencing. */
  readonly lastFenced: SortedMap<NodeId, number>
  /** This node's unanswered updates, by id. They are sent again on each new ring. */
  readonly updates: SortedMap<number, PendingUpdate>
  /** The snapshots that have arrived on this ring. */
  readonly snapshots: SortedMap<NodeId, AttributeSnapshot>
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
    phase: 'Collecting',
    attributeRing: Ring$({ rep: self, seq: 0 }),
    holders: emptySet<NodeId>(),
    table: mapOf<NodeId, SortedMap<string, NodeAttribute>>([[self, emptyMap<string, NodeAttribute>()]]),
    incarnations: mapOf<NodeId, number>([[self, 0]]),
    lastShared: emptyMap<NodeId, number>(),
    lastFenced: emptyMap<NodeId, number>(),
    updates: emptyMap<number, PendingUpdate>(),
    snapshots: emptyMap<NodeId, AttributeSnapshot>(),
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
    incarnations: state.incarnations,
    lastShared: state.lastShared,
    lastFenced: state.lastFenced,
    updates: state.updates,
    snapshots: state.snapshots,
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
    .with('Obey', () => (x, { body }) => onObey(x, body as Obey))
    .with('UpdateAttribute', () => (x, { body }) => onUpdateAttribute(x, body as UpdateAttribute))
    .with('WithdrawUpdate', () => (x, { body }) => onWithdrawUpdate(x, body as WithdrawUpdate))
    .with('dampening', () => (x, { body }) => onDampening(x, body as Dampening))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/attributes.mu:57 */
function onTransitional(x: AttributesWork): void {
  x.become(24, 'Collecting')
}

/** spec/cluster/attributes.mu:58 */
function onRegular(x: AttributesWork, { ring, members }: Regular): void {
  const { self, state } = x
  x.become(25, 'Collecting')
  state.attributeRing = x.wrote(26, ring)
  state.holders = x.wrote(27, members)
  state.snapshots = x.wrote(28, emptyMap<NodeId, AttributeSnapshot>())
  state.lastShared = x.wrote(
    29,
    merge(state.lastShared, mapOf<NodeId, number>(members.items.map(n => [n, ring.seq] as const))),
  )
  if (x.asked(30, valueAt(state.incarnations, self, '66:8') === 0 && size(members) > 1)) {
    state.incarnations = x.wrote(31, put(state.incarnations, self, ring.seq))
  }
}

/**
 * This machine is below the controller in the stack, so each member sends its snapshot before its status report.
 * (spec/cluster/attributes.mu:70)
 */
function onSynchronized(x: AttributesWork): void {
  const { self, state } = x
  const snapshot = AttributeSnapshot$({
    since: valueAt(state.incarnations, self, '71:45'),
    attributes: valueAt(state.table, self, '71:77'),
    fenced: state.lastFenced,
  })
  x.emit(Announce$({
    kind: 'Announce',
    word: AttributesOf$({ kind: 'AttributesOf', ring: state.attributeRing, snapshot }),
  }))
}

/** spec/cluster/attributes.mu:95 */
function onAnnounced(x: AttributesWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'AttributesOf') {
      const { ring, snapshot } = msg
      if (x.asked(32, same(ring, state.attributeRing))) {
        state.snapshots = x.wrote(33, put(state.snapshots, from2, snapshot))
        if (x.asked(34, subset(state.holders, keysOf(state.snapshots)))) {
          mergeOfAttributes(x)
        }
        break matched
      }
    }
    if (msg.kind === 'AttributeSet') {
      const { ring: ring2, id, update, since } = msg
      if (x.asked(35, same(ring2, state.attributeRing))) {
        const result = apply(x, update, update.node === from2 || get(state.incarnations, update.node) === since)
        if (x.asked(36, from2 === self && has(keysOf(state.updates), id))) {
          conclude(x, id, result)
        }
        break matched
      }
    }
    if (msg.kind === 'AttributeFlush') {
      const { ring: ring3, name: name2 } = msg
      if (x.asked(37, same(ring3, state.attributeRing))) {
        flush(x, name2)
        break matched
      }
    }
    if (msg.kind === 'Fenced') {
      const { node, done: done2 } = msg
      if (x.asked(38, done2)) {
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

/** spec/cluster/attributes.mu:111 */
function onObey(x: AttributesWork, { order }: Obey): void {
  const { state } = x
  if (!x.asked(39, order.kind === 'ConfirmFenced')) return x.refuse(39) // the input does not report a fenced node
  if (order.kind === 'ConfirmFenced') {
    const { node } = order
    if (!x.asked(40, !has(state.holders, node))) return x.refuse(40) // the input does not report a fenced node
    noteFenced(x, node)
  } else {}
}

/** spec/cluster/attributes.mu:127 */
function onUpdateAttribute(x: AttributesWork, { id, update }: UpdateAttribute): void {
  const { state } = x
  state.updates = x.wrote(
    41,
    put(state.updates, id, PendingUpdate$({ update, since: get(state.incarnations, update.node) ?? -1 })),
  )
  if (x.asked(42, state.phase === 'Sharing')) {
    submit(x, id, valueAt(state.updates, id, '129:38'))
  }
}

/** spec/cluster/attributes.mu:131 */
function onWithdrawUpdate(x: AttributesWork, { id }: WithdrawUpdate): void {
  const { state } = x
  state.updates = x.wrote(43, dropKeys(state.updates, setOf<number>([id])))
}

/** spec/cluster/attributes.mu:176 */
function onDampening(x: AttributesWork, { name: name2 }: Dampening): void {
  const { self, state } = x
  // only the member with the lowest id sends this, once all snapshots have arrived
  if (!x.asked(44, state.phase === 'Sharing' && self === min(state.holders, '177:39'))) return x.refuse(44)
  x.emit(Announce$({
    kind: 'Announce',
    word: AttributeFlush$({ kind: 'AttributeFlush', ring: state.attributeRing, name: name2 }),
  }))
}

/**
 * Builds the table from the members' snapshots. Attributes that date from before their node was fenced are dropped.
 * (spec/cluster/attributes.mu:76)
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
  for (const [id, p] of pairs(state.updates)) {
    if (x.asked(6, has(void2, self))) {
      conclude(x, id, 'NotMember')
    } else {
      submit(x, id, p)
    }
  }
}

/**
 * Clears the attributes of a fenced member. For an absent node, it records the fencing so that `merge` drops them on its return.
 * (spec/cluster/attributes.mu:116)
 */
function noteFenced(x: AttributesWork, node: NodeId): void {
  const { state } = x
  if (x.asked(7, has(state.holders, node) && state.phase === 'Sharing')) {
    state.table = x.wrote(8, put(state.table, node, emptyMap<string, NodeAttribute>()))
    publish(x)
  } else if (x.asked(9, has(keysOf(state.lastShared), node))) {
    state.lastFenced = x.wrote(10, put(state.lastFenced, node, valueAt(state.lastShared, node, '121:27')))
  }
}

/** spec/cluster/attributes.mu:133 */
function submit(x: AttributesWork, id: number, p: PendingUpdate): void {
  const { state } = x
  x.emit(Announce$({
    kind: 'Announce',
    word: AttributeSet$({ kind: 'AttributeSet', ring: state.attributeRing, id, update: p.update, since: p.since }),
  }))
}

/** spec/cluster/attributes.mu:136 */
function conclude(x: AttributesWork, id: number, result: UpdateResult): void {
  const { state } = x
  state.updates = x.wrote(11, dropKeys(state.updates, setOf<number>([id])))
  x.emit(AttributeUpdated$({ kind: 'AttributeUpdated', id, result }))
}

/**
 * Applies a delivered update. `intended`: it is meant for the node's current incarnation. As in Pacemaker, the first update of a
 * name decides whether it is private, and all nodes share the name's dampening delay.
 * (spec/cluster/attributes.mu:143)
 */
function apply(x: AttributesWork, update: AttributeUpdate, intended: boolean): UpdateResult {
  const { state } = x
  if (x.asked(12, !intended || !has(keysOf(state.table), update.node))) {
    return 'NotMember'
  }
  const name2 = update.name
  const present = get(valueAt(state.table, update.node, '146:23'), name2)
  if (x.asked(13, present === null && size(valueAt(state.table, update.node, '147:33')) >= mostAttributes)) {
    return 'TooMany'
  }
  const blank = NodeAttribute$({ current: null, written: null, private: update.private, dampen: 0 })
  const like = first(
    new List<NodeAttribute>(
      state.table.values.filter(a => has(keysOf(a), name2)).map(a => valueAt(a, name2, '149:23')),
    ),
  ) ??
    blank
  let attribute: NodeAttribute = present ?? alter(like, { current: null, written: null })
  attribute = alter(attribute, {
    current: given(
      update.assignment,
      it => it.kind === 'Assign' ? it.value : it.kind === 'Unset' ? null : attribute.current,
    ),
  })
  const delay2 = update.dampen ?? like.dampen
  const key = update.node
  state.table = x.wrote(14, put(state.table, key, put(valueAt(state.table, key, '157:5'), name2, attribute)))
  for (const [n, attributes] of pairs(state.table)) {
    if (x.asked(15, has(keysOf(attributes), name2))) {
      state.table = x.wrote(
        16,
        put(
          state.table,
          n,
          put(
            valueAt(state.table, n, '159:37'),
            name2,
            alter(valueAt(valueAt(state.table, n, '159:37'), name2, '159:37'), { dampen: delay2 }),
          ),
        ),
      )
    }
  }
  if (x.asked(17, delay2 === 0 || attribute.private)) {
    flush(x, name2)
  } else {
    dampen(x, name2, valueAt(valueAt(state.table, update.node, '164:20'), name2, '164:20'))
  }
  return 'Updated'
}

/**
 * Starts the dampening delay. Further changes do not extend it, or a flapping value would never be written.
 * (spec/cluster/attributes.mu:172)
 */
function dampen(x: AttributesWork, name2: string, attribute: NodeAttribute): void {
  const { state } = x
  // nothing is to be written
  if (!x.asked(18, !attribute.private && !same(attribute.current, attribute.written))) return
  if (x.asked(19, !has(state.armed, dampening(name2)))) {
    x.arm(dampening(name2), delay(attribute.dampen, '174:37'))
  }
}

/**
 * Writes an attribute for all nodes at once, so that, for example, the loss of a gateway by all nodes moves no resource.
 * (spec/cluster/attributes.mu:183)
 */
function flush(x: AttributesWork, name2: string): void {
  const { state } = x
  x.cancel(dampening(name2))
  for (const [n, attributes] of pairs(state.table)) {
    const a = get(attributes, name2)
    matched: {
      if (a !== null) {
        if (x.asked(20, a.current === null)) {
          state.table = x.wrote(21, put(state.table, n, dropKeys(attributes, setOf<string>([name2]))))
          break matched
        }
      }
      if (a !== null) {
        if (x.asked(22, !a.private)) {
          state.table = x.wrote(
            23,
            put(
              state.table,
              n,
              put(
                valueAt(state.table, n, '188:40'),
                name2,
                alter(valueAt(valueAt(state.table, n, '188:40'), name2, '188:40'), { written: a.current }),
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

/** Passes the written values to the controller. (spec/cluster/attributes.mu:196) */
function publish(x: AttributesWork): void {
  const { state } = x
  const all = mapValues(state.table, attributes => writtenOf(attributes))
  x.emit(AttributesAre$({ kind: 'AttributesAre', written: keepPairs(all, (n, values) => size(values) !== 0) }))
}

const settings: Settings<AttributesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 77, column: 5, text: 'become Sharing', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 79, column: 32, text: 'lastFenced[n] := max(seq, get(lastFenced, n) ?? 0)', field: 'lastFenced' },
  /* 2 */ { kind: 'assign', file, line: 82, column: 5, text: 'table := { n: if n in void then {} else s.attributes for n, s in snapshots }', field: 'table' },
  /* 3 */ { kind: 'assign', file, line: 83, column: 5, text: 'incarnations := { n: if n in void then attributeRing.seq else s.since for n, s in snapshots }', field: 'incarnations' },
  /* 4 */ { kind: 'assign', file, line: 84, column: 5, text: 'lastFenced := lastFenced - holders', field: 'lastFenced' },
  /* 5 */ { kind: 'assign', file, line: 85, column: 5, text: 'snapshots := {}', field: 'snapshots' },
  /* 6 */ { kind: 'if', file, line: 91, column: 10, text: 'self in void' },
  /* 7 */ { kind: 'if', file, line: 117, column: 8, text: 'node in holders and phase == Sharing' },
  /* 8 */ { kind: 'assign', file, line: 118, column: 7, text: 'table[node] := {}', field: 'table' },
  /* 9 */ { kind: 'if', file, line: 120, column: 15, text: 'node in keys(lastShared)' },
  /* 10 */ { kind: 'assign', file, line: 121, column: 7, text: 'lastFenced[node] := lastShared[node]', field: 'lastFenced' },
  /* 11 */ { kind: 'assign', file, line: 137, column: 5, text: 'updates := updates - { id }', field: 'updates' },
  /* 12 */ { kind: 'if', file, line: 144, column: 8, text: 'not intended or update.node not in keys(table)' },
  /* 13 */ { kind: 'if', file, line: 147, column: 8, text: 'present == None and size(table[update.node]) >= mostAttributes' },
  /* 14 */ { kind: 'assign', file, line: 157, column: 5, text: 'table[update.node][name] := attribute', field: 'table' },
  /* 15 */ { kind: 'if', file, line: 159, column: 10, text: 'name in keys(attributes)' },
  /* 16 */ { kind: 'assign', file, line: 159, column: 37, text: 'table[n][name].dampen := delay', field: 'table' },
  /* 17 */ { kind: 'if', file, line: 161, column: 8, text: 'delay == 0s or attribute.private' },
  /* 18 */ { kind: 'when', file, line: 173, column: 10, text: 'not attribute.private and attribute.current != attribute.written', reason: 'nothing is to be written' },
  /* 19 */ { kind: 'if', file, line: 174, column: 8, text: 'not armed(dampening(name))' },
  /* 20 */ { kind: 'where', file, line: 187, column: 23, text: 'a.current == None' },
  /* 21 */ { kind: 'assign', file, line: 187, column: 44, text: 'table[n] := attributes - { name }', field: 'table' },
  /* 22 */ { kind: 'where', file, line: 188, column: 23, text: 'not a.private' },
  /* 23 */ { kind: 'assign', file, line: 188, column: 40, text: 'table[n][name].written := a.current', field: 'table' },
  /* 24 */ { kind: 'assign', file, line: 57, column: 21, text: 'become Collecting', field: 'phase' },
  /* 25 */ { kind: 'assign', file, line: 59, column: 5, text: 'become Collecting', field: 'phase' },
  /* 26 */ { kind: 'assign', file, line: 60, column: 5, text: 'attributeRing := ring', field: 'attributeRing' },
  /* 27 */ { kind: 'assign', file, line: 61, column: 5, text: 'holders := members', field: 'holders' },
  /* 28 */ { kind: 'assign', file, line: 62, column: 5, text: 'snapshots := {}', field: 'snapshots' },
  /* 29 */ { kind: 'assign', file, line: 63, column: 5, text: 'lastShared := lastShared + { n: ring.seq for n in members }', field: 'lastShared' },
  /* 30 */ { kind: 'if', file, line: 66, column: 8, text: 'incarnations[self] == 0 and size(members) > 1' },
  /* 31 */ { kind: 'assign', file, line: 66, column: 56, text: 'incarnations[self] := ring.seq', field: 'incarnations' },
  /* 32 */ { kind: 'where', file, line: 97, column: 42, text: 'ring == attributeRing' },
  /* 33 */ { kind: 'assign', file, line: 98, column: 9, text: 'snapshots[from] := snapshot', field: 'snapshots' },
  /* 34 */ { kind: 'if', file, line: 99, column: 12, text: 'holders subset keys(snapshots)' },
  /* 35 */ { kind: 'where', file, line: 101, column: 51, text: 'ring == attributeRing' },
  /* 36 */ { kind: 'if', file, line: 103, column: 12, text: 'from == self and id in keys(updates)' },
  /* 37 */ { kind: 'where', file, line: 105, column: 40, text: 'ring == attributeRing' },
  /* 38 */ { kind: 'where', file, line: 106, column: 35, text: 'done' },
  /* 39 */ { kind: 'when', file, line: 112, column: 10, text: 'order is ConfirmFenced(node) and node not in holders', reason: 'the input does not report a fenced node' },
  /* 40 */ { kind: 'when', file, line: 112, column: 43, text: 'node not in holders', reason: 'the input does not report a fenced node' },
  /* 41 */ { kind: 'assign', file, line: 128, column: 5, text: 'updates[id] := PendingUpdate(update: update, since: get(incarnations, update.node) ?? -1)', field: 'updates' },
  /* 42 */ { kind: 'if', file, line: 129, column: 8, text: 'phase == Sharing' },
  /* 43 */ { kind: 'assign', file, line: 131, column: 27, text: 'updates := updates - { id }', field: 'updates' },
  /* 44 */ { kind: 'when', file, line: 177, column: 10, text: 'phase == Sharing and self == min(holders)', reason: 'only the member with the lowest id sends this, once all snapshots have arrived' },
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
    { name: 'incarnations', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'lastShared', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'lastFenced', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'updates', shape: { kind: 'map', key: { kind: 'int' }, of: PendingUpdateShape }, durable: false },
    { name: 'snapshots', shape: { kind: 'map', key: { kind: 'node' }, of: AttributeSnapshotShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<AttributesState, Open<AttributesState>>(before, write),
}

/** spec/cluster/attributes.mu:32 */
export const Attributes: Machine<AttributesConfig, AttributesState, {
  hears: Transitional | Regular | Synchronized | Announced | Obey | UpdateAttribute | WithdrawUpdate,
  emits: Announce | AttributeUpdated | AttributesAre,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Attributes',
  module: 'cluster/attributes',
  hash: '8a7e0e19a0084d5e4b8b5f2d7a4754290576016843dd0e7b4b54640345044af0',
  config: settings.fields,
  phases: ['Collecting', 'Sharing'],
  state: rules.state,
  timers: [{ kind: 'record', name: 'dampening', tag: true, fields: [{ name: 'name', shape: { kind: 'text' } }] }],
  receives: [],
  hears: [
    TransitionalShape,
    RegularShape,
    SynchronizedShape,
    AnnouncedShape,
    ObeyShape,
    UpdateAttributeShape,
    WithdrawUpdateShape,
  ],
  sends: [],
  emits: [AnnounceShape, AttributeUpdatedShape, AttributesAreShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
