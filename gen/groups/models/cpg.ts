// Written by `npm run gen` from spec/groups/models/cpg.mu. Do not edit.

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
  keysOf,
  meets,
  merge,
  only,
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
  onlyFor,
  takeStep,
} from '../../../src/core/reduce.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type Address,
  AddressShape,
  type Client,
  type CpgConfchg,
  CpgConfchgShape,
  type CpgDeliver,
  CpgDeliverShape,
  type CpgMcast,
  CpgMcastShape,
} from '../../groups/cpg.ts'
import { $hashes } from '../../hashes.ts'
import {
  type AwaitStability,
  AwaitStabilityShape,
  type Deliver,
  DeliverShape,
  type MessagesStable,
  MessagesStableShape,
  type Multicast,
  MulticastShape,
  type Payload,
  PayloadShape,
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
} from '../../totem/types.ts'

/**
 * Process groups under partitions and merges. `Sync` and `Cpg` are the real machines, and a sequencer that provides extended virtual
 * synchrony replaces the ring.
 */

const file = 'spec/groups/models/cpg.mu'
const { int, itemAt, min, within } = partialOps(file)

/** The messages between the nodes and the sequencer, which orders the multicasts of each ring. */
export type Carry = Rec & { readonly kind: 'Carry'; readonly ring: Ring; readonly payload: Payload }

export type TooLate = Rec & { readonly kind: 'TooLate'; readonly payload: Payload }

export type Sequenced = Rec & { readonly kind: 'Sequenced'; readonly payload: Payload; readonly from: NodeId }

export type RingFormed = Rec & {
  readonly kind: 'RingFormed'
  readonly ring: Ring
  readonly along: SortedSet<NodeId>
  readonly members: SortedSet<NodeId>
}

/**
 * Inputs from the environment: a node is partitioned away, the network heals, the ring forms again, or a client sends a message.
 */
export type Break = Rec & { readonly kind: 'Break'; readonly alone: NodeId }

export type Mend = Rec & { readonly kind: 'Mend' }

export type Reform = Rec & { readonly kind: 'Reform' }

export type Speak = Rec & { readonly kind: 'Speak' }

/** A client of a node. */
export type GroupClient = Rec & { readonly node: NodeId; readonly client: number }

export type ReceivedMessage = Rec & { readonly from: NodeId; readonly body: string }

/** A client, and a node that it observes. */
export type Observation = Rec & { readonly seat: GroupClient; readonly node: NodeId }

export const CarryShape: RecordShape = {
  kind: 'record',
  name: 'Carry',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'payload', shape: PayloadShape }],
}

export const TooLateShape: RecordShape = {
  kind: 'record',
  name: 'TooLate',
  tag: true,
  fields: [{ name: 'payload', shape: PayloadShape }],
}

export const SequencedShape: RecordShape = {
  kind: 'record',
  name: 'Sequenced',
  tag: true,
  fields: [{ name: 'payload', shape: PayloadShape }, { name: 'from', shape: { kind: 'node' } }],
}

export const RingFormedShape: RecordShape = {
  kind: 'record',
  name: 'RingFormed',
  tag: true,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'along', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const BreakShape: RecordShape = {
  kind: 'record',
  name: 'Break',
  tag: true,
  fields: [{ name: 'alone', shape: { kind: 'node' } }],
}

export const MendShape: RecordShape = { kind: 'record', name: 'Mend', tag: true, fields: [] }

export const ReformShape: RecordShape = { kind: 'record', name: 'Reform', tag: true, fields: [] }

export const SpeakShape: RecordShape = { kind: 'record', name: 'Speak', tag: true, fields: [] }

export const GroupClientShape: RecordShape = {
  kind: 'record',
  name: 'Seat',
  source: 'GroupClient',
  tag: false,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'client', shape: { kind: 'int' } }],
}

export const ReceivedMessageShape: RecordShape = {
  kind: 'record',
  name: 'Said',
  source: 'ReceivedMessage',
  tag: false,
  fields: [{ name: 'from', shape: { kind: 'node' } }, { name: 'body', shape: { kind: 'text' } }],
}

export const ObservationShape: RecordShape = {
  kind: 'record',
  name: 'Sight',
  source: 'Observation',
  tag: false,
  fields: [{ name: 'seat', shape: GroupClientShape }, { name: 'node', shape: { kind: 'node' } }],
}

const Client$ = maker<Client>('group', 'pid', 'membership')
const Sequenced$ = maker<Sequenced>('kind', 'payload', 'from')
const TooLate$ = maker<TooLate>('kind', 'payload')
const Ring$ = maker<Ring>('rep', 'seq')
const RingFormed$ = maker<RingFormed>('kind', 'ring', 'along', 'members')
const Carry$ = maker<Carry>('kind', 'ring', 'payload')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const MessagesStable$ = maker<MessagesStable>('kind', 'ring')
const Transitional$ = maker<Transitional>('kind', 'ring', 'members')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const CpgMcast$ = maker<CpgMcast>('kind', 'client', 'body', 'size')
const Address$ = maker<Address>('node', 'pid')
const GroupClient$ = maker<GroupClient>('node', 'client')
const Observation$ = maker<Observation>('seat', 'node')
const ReceivedMessage$ = maker<ReceivedMessage>('from', 'body')

export function joined(): SortedMap<number, Client> {
  return mapOf<number, Client>([[1, Client$({ group: 'g', pid: 7, membership: 'Joined' })]])
}

export interface GroupSequencerConfig {
  readonly all: SortedSet<NodeId>
}

export interface GroupSequencerState {
  readonly rings: SortedMap<NodeId, Ring>
  readonly members: SortedMap<NodeId, SortedSet<NodeId>>
  readonly highest: number
  readonly apart: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type GroupSequencerGiven = Given<GroupSequencerConfig>
type GroupSequencerReading = Reading<GroupSequencerConfig, GroupSequencerState>
type GroupSequencerWork = Work<GroupSequencerConfig, GroupSequencerState>

/** The state before `start`. */
function freshOfGroupSequencer(): GroupSequencerState {
  return {
    rings: emptyMap<NodeId, Ring>(),
    members: emptyMap<NodeId, SortedSet<NodeId>>(),
    highest: 0,
    apart: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfGroupSequencer(state: GroupSequencerState): Open<GroupSequencerState> {
  return {
    rings: state.rings,
    members: state.members,
    highest: state.highest,
    apart: state.apart,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfGroupSequencer(name: string): Reaction<GroupSequencerWork> {
  return match<string, Reaction<GroupSequencerWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Break', () => (x, { body }) => onBreak(x, body as Break))
    .with('Mend', () => x => onMend(x))
    .with('Reform', () => x => onReform(x))
    .with('Carry', () => (x, { body, from }) => onCarry(x, body as Carry, from))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: GroupSequencerWork): void {
  const { config } = x
  form(x, config.all)
}

function onBreak(x: GroupSequencerWork, { alone }: Break): void {
  const { config, state } = x
  if (!x.asked(3, size(state.apart) === 0)) return x.refuse(3) // another network change is in progress
  state.apart = x.wrote(4, setOf<NodeId>([alone]))
  form(x, without(config.all, state.apart))
  form(x, state.apart)
}

function onMend(x: GroupSequencerWork): void {
  const { config, state } = x
  if (!x.asked(5, size(state.apart) !== 0)) return x.refuse(5) // they are together
  state.apart = x.wrote(6, emptySet<NodeId>())
  form(x, config.all)
}

function onReform(x: GroupSequencerWork): void {
  const { config, state } = x
  if (!x.asked(7, size(state.apart) === 0)) return x.refuse(7) // another network change is in progress
  form(x, config.all)
}

function onCarry(x: GroupSequencerWork, { ring, payload }: Carry, peer: NodeId): void {
  const { state } = x
  if (x.asked(8, same(get(state.rings, peer), ring))) {
    x.send(
      Sequenced$({ kind: 'Sequenced', payload, from: peer }),
      setOf<NodeId>(pairs(state.rings).filter(([n, r]) => same(r, ring)).map(([n, r]) => n)),
    )
  } else {
    x.send(TooLate$({ kind: 'TooLate', payload }), peer)
  }
}

function form(x: GroupSequencerWork, view: SortedSet<NodeId>): void {
  const { state } = x
  state.highest = x.wrote(0, int(state.highest + 1, '49:16'))
  const ring = Ring$({ rep: min(view, '50:26'), seq: state.highest })
  for (const n of view.items) {
    const along = union(
      only(view, m => get(state.rings, n) !== null && same(get(state.rings, m), get(state.rings, n))),
      setOf<NodeId>([n]),
    )
    x.send(RingFormed$({ kind: 'RingFormed', ring, along, members: view }), n)
  }
  state.members = x.wrote(
    1,
    merge(state.members, mapOf<NodeId, SortedSet<NodeId>>(view.items.map(n2 => [n2, view] as const))),
  )
  state.rings = x.wrote(2, merge(state.rings, mapOf<NodeId, Ring>(view.items.map(n3 => [n3, ring] as const))))
}

const settingsOfGroupSequencer: Settings<GroupSequencerConfig> = {
  fields: [
    { name: 'all', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfGroupSequencer: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 49, column: 5, text: 'highest := highest + 1', field: 'highest' },
  /* 1 */ { kind: 'assign', file, line: 55, column: 5, text: 'members := members + { n: view for n in view }', field: 'members' },
  /* 2 */ { kind: 'assign', file, line: 56, column: 5, text: 'rings := rings + { n: ring for n in view }', field: 'rings' },
  /* 3 */ { kind: 'when', file, line: 33, column: 10, text: 'apart == {}', reason: 'another network change is in progress' },
  /* 4 */ { kind: 'assign', file, line: 34, column: 5, text: 'apart := { alone }', field: 'apart' },
  /* 5 */ { kind: 'when', file, line: 39, column: 10, text: 'apart != {}', reason: 'they are together' },
  /* 6 */ { kind: 'assign', file, line: 40, column: 5, text: 'apart := {}', field: 'apart' },
  /* 7 */ { kind: 'when', file, line: 44, column: 10, text: 'apart == {}', reason: 'another network change is in progress' },
  /* 8 */ { kind: 'if', file, line: 60, column: 8, text: 'get(rings, peer) == Some(ring)' },
]

const rulesOfGroupSequencer: Rules<GroupSequencerConfig, GroupSequencerState> = {
  state: [
    { name: 'rings', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape }, durable: false },
    {
      name: 'members',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'highest', shape: { kind: 'int' }, durable: false },
    { name: 'apart', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfGroupSequencer,
  react: reactOfGroupSequencer,
  draft: (before, write) => produce<GroupSequencerState, Open<GroupSequencerState>>(before, write),
}

export const GroupSequencer: Machine<GroupSequencerConfig, GroupSequencerState, {
  hears: Break | Mend | Reform,
  emits: never,
  messages: Carry | RingFormed | Sequenced | TooLate,
}> = {
  kind: 'machine',
  name: 'GroupSequencer',
  module: 'groups/models/cpg',
  hash: $hashes['groups/models/cpg.GroupSequencer'],
  config: settingsOfGroupSequencer.fields,
  phases: [],
  state: rulesOfGroupSequencer.state,
  timers: [],
  receives: [CarryShape],
  hears: [BreakShape, MendShape, ReformShape],
  sends: [RingFormedShape, SequencedShape, TooLateShape],
  emits: [],
  sites: sitesOfGroupSequencer,
  rules: rulesOfGroupSequencer,
  configure: (self, given) => configure(settingsOfGroupSequencer, self, given),
  initial: (context, kept) => firstState(rulesOfGroupSequencer, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfGroupSequencer, context, state, input, watch),
  quick: quickStep(rulesOfGroupSequencer, copyOfGroupSequencer),
}

export interface GroupPortConfig {
  readonly sequencer: NodeId
}

export interface GroupPortState {
  readonly current: Ring
  readonly late: List<Payload>
  readonly armed: SortedSet<Named>
}

type GroupPortGiven = Given<GroupPortConfig>
type GroupPortReading = Reading<GroupPortConfig, GroupPortState>
type GroupPortWork = Work<GroupPortConfig, GroupPortState>

/** The state before `start`. */
function freshOfGroupPort({ self }: GroupPortGiven): GroupPortState {
  return {
    current: Ring$({ rep: self, seq: 0 }),
    late: List.of<Payload>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfGroupPort(state: GroupPortState): Open<GroupPortState> {
  return {
    current: state.current,
    late: state.late,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfGroupPort(name: string): Reaction<GroupPortWork> {
  return match<string, Reaction<GroupPortWork>>(name)
    .with('start', () => () => {})
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Sequenced', () => (x, { body }) => onSequenced(x, body as Sequenced))
    .with('AwaitStability', () => (x, { body }) => onAwaitStability(x, body as AwaitStability))
    .with('TooLate', () => onlyFor(
      'payload',
      ['ProcJoin', 'ProcLeave', 'GroupMcast', 'FilterMcast'],
      'the message belongs to a finished synchronisation',
      (x, { body }) => onTooLate(x, body as TooLate),
    ))
    .with('RingFormed', () => (x, { body }) => onRingFormed(x, body as RingFormed))
    .with('SyncDone', () => x => onSyncDone(x))
    .otherwise(() => ignoring('not handled here'))
}

function onMulticast(x: GroupPortWork, { payload }: Multicast): void {
  const { config, state } = x
  x.send(Carry$({ kind: 'Carry', ring: state.current, payload }), config.sequencer)
}

function onSequenced(x: GroupPortWork, { payload, from: from2 }: Sequenced): void {
  x.emit(Deliver$({ kind: 'Deliver', payload, from: from2 }))
}

/** The sequencer sends a message to all members of the ring at once. */
function onAwaitStability(x: GroupPortWork, { ring }: AwaitStability): void {
  x.emit(MessagesStable$({ kind: 'MessagesStable', ring }))
}

function onTooLate(x: GroupPortWork, { payload }: TooLate): void {
  const { state } = x
  if (payload.kind === 'ProcJoin') {
    state.late = x.wrote(0, append(state.late, payload))
  } else if (payload.kind === 'ProcLeave') {
    state.late = x.wrote(1, append(state.late, payload))
  } else if (payload.kind === 'GroupMcast') {
    state.late = x.wrote(2, append(state.late, payload))
  } else if (payload.kind === 'FilterMcast') {
    state.late = x.wrote(3, append(state.late, payload))
  } else {
    x.ignore('the message belongs to a finished synchronisation')
  }
}

function onRingFormed(x: GroupPortWork, { ring, along, members }: RingFormed): void {
  const { state } = x
  state.current = x.wrote(4, ring)
  x.emit(Transitional$({ kind: 'Transitional', ring, members: along }))
  x.emit(Regular$({ kind: 'Regular', ring, members }))
}

function onSyncDone(x: GroupPortWork): void {
  const { config, state } = x
  for (const payload of state.late.items) {
    x.send(Carry$({ kind: 'Carry', ring: state.current, payload }), config.sequencer)
  }
  state.late = x.wrote(5, List.of<Payload>())
}

const settingsOfGroupPort: Settings<GroupPortConfig> = {
  fields: [
    { name: 'sequencer', shape: { kind: 'node' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfGroupPort: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 84, column: 25, text: 'late := append(late, payload)', field: 'late' },
  /* 1 */ { kind: 'assign', file, line: 85, column: 29, text: 'late := append(late, payload)', field: 'late' },
  /* 2 */ { kind: 'assign', file, line: 86, column: 33, text: 'late := append(late, payload)', field: 'late' },
  /* 3 */ { kind: 'assign', file, line: 87, column: 28, text: 'late := append(late, payload)', field: 'late' },
  /* 4 */ { kind: 'assign', file, line: 92, column: 5, text: 'current := ring', field: 'current' },
  /* 5 */ { kind: 'assign', file, line: 98, column: 5, text: 'late := []', field: 'late' },
]

const rulesOfGroupPort: Rules<GroupPortConfig, GroupPortState> = {
  state: [
    { name: 'current', shape: RingShape, durable: false },
    { name: 'late', shape: { kind: 'list', of: PayloadShape }, durable: false },
  ],
  fresh: freshOfGroupPort,
  react: reactOfGroupPort,
  draft: (before, write) => produce<GroupPortState, Open<GroupPortState>>(before, write),
}

/**
 * A node's connection to the sequencer. It is FIFO, so the old ring's messages arrive before the new ring. A message that was too late
 * for the old ring is resent after the new ring's synchronisation.
 */
export const GroupPort: Machine<GroupPortConfig, GroupPortState, {
  hears: Multicast | AwaitStability | SyncDone,
  emits: Deliver | MessagesStable | Transitional | Regular,
  messages: Sequenced | TooLate | RingFormed | Carry,
}> = {
  kind: 'machine',
  name: 'GroupPort',
  module: 'groups/models/cpg',
  hash: $hashes['groups/models/cpg.GroupPort'],
  config: settingsOfGroupPort.fields,
  phases: [],
  state: rulesOfGroupPort.state,
  timers: [],
  receives: [SequencedShape, TooLateShape, RingFormedShape],
  hears: [MulticastShape, AwaitStabilityShape, SyncDoneShape],
  sends: [CarryShape],
  emits: [DeliverShape, MessagesStableShape, TransitionalShape, RegularShape],
  sites: sitesOfGroupPort,
  rules: rulesOfGroupPort,
  configure: (self, given) => configure(settingsOfGroupPort, self, given),
  initial: (context, kept) => firstState(rulesOfGroupPort, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfGroupPort, context, state, input, watch),
  quick: quickStep(rulesOfGroupPort, copyOfGroupPort),
}

export interface GroupTalkerConfig {}

export interface GroupTalkerState {
  readonly said: number
  readonly armed: SortedSet<Named>
}

type GroupTalkerGiven = Given<GroupTalkerConfig>
type GroupTalkerReading = Reading<GroupTalkerConfig, GroupTalkerState>
type GroupTalkerWork = Work<GroupTalkerConfig, GroupTalkerState>

/** The state before `start`. */
function freshOfGroupTalker(): GroupTalkerState {
  return {
    said: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfGroupTalker(state: GroupTalkerState): Open<GroupTalkerState> {
  return {
    said: state.said,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfGroupTalker(name: string): Reaction<GroupTalkerWork> {
  return match<string, Reaction<GroupTalkerWork>>(name)
    .with('start', () => () => {})
    .with('Speak', () => x => onSpeak(x))
    .otherwise(() => ignoring('not handled here'))
}

function onSpeak(x: GroupTalkerWork): void {
  const { state } = x
  state.said = x.wrote(0, within(state.said + 1, 0, 2, '108:5'))
  x.emit(CpgMcast$({ kind: 'CpgMcast', client: 1, body: state.said === 1 ? 'a' : 'b', size: 1 }))
}

const settingsOfGroupTalker: Settings<GroupTalkerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfGroupTalker: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 108, column: 5, text: 'said := said + 1', field: 'said' },
]

const rulesOfGroupTalker: Rules<GroupTalkerConfig, GroupTalkerState> = {
  state: [
    { name: 'said', shape: { kind: 'int', min: 0, max: 2 }, durable: false },
  ],
  fresh: freshOfGroupTalker,
  react: reactOfGroupTalker,
  draft: (before, write) => produce<GroupTalkerState, Open<GroupTalkerState>>(before, write),
}

/** A client whose messages are all different. */
export const GroupTalker: Machine<GroupTalkerConfig, GroupTalkerState, {
  hears: Speak,
  emits: CpgMcast,
  messages: never,
}> = {
  kind: 'machine',
  name: 'GroupTalker',
  module: 'groups/models/cpg',
  hash: $hashes['groups/models/cpg.GroupTalker'],
  config: settingsOfGroupTalker.fields,
  phases: [],
  state: rulesOfGroupTalker.state,
  timers: [],
  receives: [],
  hears: [SpeakShape],
  sends: [],
  emits: [CpgMcastShape],
  sites: sitesOfGroupTalker,
  rules: rulesOfGroupTalker,
  configure: (self, given) => configure(settingsOfGroupTalker, self, given),
  initial: (context, kept) => firstState(rulesOfGroupTalker, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfGroupTalker, context, state, input, watch),
  quick: quickStep(rulesOfGroupTalker, copyOfGroupTalker),
}

export interface GroupsConfig {}

export interface GroupsState {
  /** The membership that was last reported to each client. */
  readonly views: SortedMap<GroupClient, SortedSet<Address>>
  /** The messages that each client has received since it joined. */
  readonly heard: SortedMap<GroupClient, List<ReceivedMessage>>
  /** The messages that a node's client had received when it entered the observer's view. */
  readonly old: SortedMap<Observation, List<ReceivedMessage>>
  readonly armed: SortedSet<Named>
}

type GroupsGiven = Given<GroupsConfig>
type GroupsReading = Reading<GroupsConfig, GroupsState>
type GroupsWork = Work<GroupsConfig, GroupsState>

/** The state before `start`. */
function freshOfGroups(): GroupsState {
  return {
    views: emptyMap<GroupClient, SortedSet<Address>>(),
    heard: emptyMap<GroupClient, List<ReceivedMessage>>(),
    old: emptyMap<Observation, List<ReceivedMessage>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfGroups(state: GroupsState): Open<GroupsState> {
  return {
    views: state.views,
    heard: state.heard,
    old: state.old,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfGroups(name: string): Reaction<GroupsWork> {
  return match<string, Reaction<GroupsWork>>(name)
    .with('start', () => () => {})
    .with('CpgConfchg', () => (x, { body, at }) => onCpgConfchg(x, body as CpgConfchg, at))
    .with('CpgDeliver', () => (x, { body, at }) => onCpgDeliver(x, body as CpgDeliver, at))
    .otherwise(() => ignoring('not handled here'))
}

function onCpgConfchg(x: GroupsWork, { clients, members, left, joined: joined2 }: CpgConfchg, node: NodeId): void {
  const { state } = x
  x.assert(0, 'disjoint', !left.items.some(l => has(members, Address$({ node: l.node, pid: l.pid }))))
  x.assert(1, 'included', joined2.items.every(j => has(members, Address$({ node: j.node, pid: j.pid }))))
  for (const c of clients.items) {
    const seat = GroupClient$({ node, client: c })
    const came = setOf<Address>(joined2.items.map(j2 => Address$({ node: j2.node, pid: j2.pid })))
    const went = setOf<Address>(left.items.map(l2 => Address$({ node: l2.node, pid: l2.pid })))
    const own = Address$({ node, pid: 7 })
    const before2 = has(came, own) ? null : get(state.views, seat)
    if (before2 === null) {
      state.heard = x.wrote(2, put(state.heard, seat, List.of<ReceivedMessage>()))
    } else {
      x.assert(3, 'explained', same(without(union(before2, came), went), members))
      x.assert(4, 'changed', !meets(came, before2) && subset(went, before2))
    }
    state.views = x.wrote(5, put(state.views, seat, members))
    if (x.asked(6, !has(members, own))) {
      state.views = x.wrote(7, dropKeys(state.views, setOf<GroupClient>([seat])))
    }
    for (const j3 of joined2.items) {
      const key = Observation$({ seat, node: j3.node })
      state.old = x.wrote(
        8,
        put(state.old, key, get(state.heard, GroupClient$({ node: j3.node, client: 1 })) ?? List.of<ReceivedMessage>()),
      )
    }
  }
}

function onCpgDeliver(x: GroupsWork, { clients, node: from2, parts }: CpgDeliver, node: NodeId): void {
  const { state } = x
  for (const c of clients.items) {
    const seat = GroupClient$({ node, client: c })
    x.assert(9, 'member', has(keysOf(state.views), seat))
    x.assert(10, 'fromMember', (get(state.views, seat) ?? emptySet<Address>()).items.some(m => m.node === from2))
    const said = ReceivedMessage$({ from: from2, body: itemAt(parts, 0, '163:52') })
    const mine = get(state.heard, seat) ?? List.of<ReceivedMessage>()
    x.assert(11, 'once', !has(toSet(mine), said))
    x.assert(
      12,
      'ordered',
      state.heard.values.every(
        theirs => !has(toSet(theirs), said) ||
          !toSet(mine).items.some(x2 => has(toSet(theirs), x2) && !has(toSet(before(theirs, said)), x2))
      ),
    )
    const theirs2 = get(state.heard, GroupClient$({ node: from2, client: 1 })) ?? List.of<ReceivedMessage>()
    const since = without(
      toSet(theirs2),
      toSet(get(state.old, Observation$({ seat, node: from2 })) ?? List.of<ReceivedMessage>()),
    )
    x.assert(
      13,
      'unbroken',
      since.items.every(x3 => !(x3.from === from2 && has(toSet(before(theirs2, said)), x3)) || has(toSet(mine), x3)),
    )
    state.heard = x.wrote(14, put(state.heard, seat, append(mine, said)))
  }
}

const settingsOfGroups: Settings<GroupsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfGroups: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 135, column: 22, text: 'no l in left: Address(node: l.node, pid: l.pid) in members' },
  /* 1 */ { kind: 'assert', file, line: 136, column: 22, text: 'forall j in joined: Address(node: j.node, pid: j.pid) in members' },
  /* 2 */ { kind: 'assign', file, line: 144, column: 17, text: 'heard[seat] := []', field: 'heard' },
  /* 3 */ { kind: 'assert', file, line: 146, column: 29, text: 'before + came - went == members' },
  /* 4 */ { kind: 'assert', file, line: 147, column: 27, text: 'not came meets before and went subset before' },
  /* 5 */ { kind: 'assign', file, line: 150, column: 7, text: 'views[seat] := members', field: 'views' },
  /* 6 */ { kind: 'if', file, line: 151, column: 10, text: 'own not in members' },
  /* 7 */ { kind: 'assign', file, line: 151, column: 31, text: 'views := views - { seat }', field: 'views' },
  /* 8 */ { kind: 'assign', file, line: 153, column: 9, text: 'old[Observation(seat: seat, node: j.node)] := get(heard, GroupClient(node: j.node, client: 1)) ?? []', field: 'old' },
  /* 9 */ { kind: 'assert', file, line: 161, column: 22, text: 'seat in keys(views)' },
  /* 10 */ { kind: 'assert', file, line: 162, column: 26, text: 'exists m in get(views, seat) ?? {}: m.node == from' },
  /* 11 */ { kind: 'assert', file, line: 165, column: 20, text: 'said not in toSet(mine)' },
  /* 12 */ { kind: 'assert', file, line: 168, column: 9, text: 'forall other, theirs in heard: said in toSet(theirs) implies no x in toSet(mine): x in toSet(theirs) and x not in toSet(before(theirs, said))' },
  /* 13 */ { kind: 'assert', file, line: 173, column: 24, text: 'forall x in since: x.from == from and x in toSet(before(theirs, said)) implies x in toSet(mine)' },
  /* 14 */ { kind: 'assign', file, line: 174, column: 7, text: 'heard[seat] := append(mine, said)', field: 'heard' },
]

const rulesOfGroups: Rules<GroupsConfig, GroupsState> = {
  state: [
    {
      name: 'views',
      shape: { kind: 'map', key: GroupClientShape, of: { kind: 'set', of: AddressShape } },
      durable: false,
    },
    {
      name: 'heard',
      shape: { kind: 'map', key: GroupClientShape, of: { kind: 'list', of: ReceivedMessageShape } },
      durable: false,
    },
    {
      name: 'old',
      shape: { kind: 'map', key: ObservationShape, of: { kind: 'list', of: ReceivedMessageShape } },
      durable: false,
    },
  ],
  fresh: freshOfGroups,
  react: reactOfGroups,
  draft: (before, write) => produce<GroupsState, Open<GroupsState>>(before, write),
}

/** The invariants for the members of a group. */
export const Groups: Machine<GroupsConfig, GroupsState> = {
  kind: 'monitor',
  name: 'Groups',
  module: 'groups/models/cpg',
  hash: $hashes['groups/models/cpg.Groups'],
  config: settingsOfGroups.fields,
  phases: [],
  state: rulesOfGroups.state,
  timers: [],
  receives: [],
  hears: [CpgConfchgShape, CpgDeliverShape],
  sends: [],
  emits: [],
  sites: sitesOfGroups,
  rules: rulesOfGroups,
  configure: (self, given) => configure(settingsOfGroups, self, given),
  initial: (context, kept) => firstState(rulesOfGroups, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfGroups, context, state, input, watch),
  quick: quickStep(rulesOfGroups, copyOfGroups),
}

export interface PlacesConfig {}

export interface PlacesState {
  readonly at: SortedMap<NodeId, number>
  readonly armed: SortedSet<Named>
}

type PlacesGiven = Given<PlacesConfig>
type PlacesReading = Reading<PlacesConfig, PlacesState>
type PlacesWork = Work<PlacesConfig, PlacesState>

/** The state before `start`. */
function freshOfPlaces(): PlacesState {
  return {
    at: emptyMap<NodeId, number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfPlaces(state: PlacesState): Open<PlacesState> {
  return {
    at: state.at,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfPlaces(name: string): Reaction<PlacesWork> {
  return match<string, Reaction<PlacesWork>>(name)
    .with('start', () => () => {})
    .with('Deliver', () => (x, { at }) => onDeliver(x, at))
    .with('Regular', () => (x, { at }) => onRegular(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onDeliver(x: PlacesWork, node: NodeId): void {
  const { state } = x
  state.at = x.wrote(0, put(state.at, node, int((get(state.at, node) ?? 0) + 1, '184:36')))
}

function onRegular(x: PlacesWork, node: NodeId): void {
  const { state } = x
  state.at = x.wrote(1, put(state.at, node, 0))
}

const settingsOfPlaces: Settings<PlacesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfPlaces: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 184, column: 24, text: 'at[node] := (get(at, node) ?? 0) + 1', field: 'at' },
  /* 1 */ { kind: 'assign', file, line: 185, column: 24, text: 'at[node] := 0', field: 'at' },
]

const rulesOfPlaces: Rules<PlacesConfig, PlacesState> = {
  state: [
    { name: 'at', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
  ],
  fresh: freshOfPlaces,
  react: reactOfPlaces,
  draft: (before, write) => produce<PlacesState, Open<PlacesState>>(before, write),
}

/** Counts each node's deliveries on its ring, so that nodes can be compared at the same point of the order. */
export const Places: Machine<PlacesConfig, PlacesState> = {
  kind: 'monitor',
  name: 'Places',
  module: 'groups/models/cpg',
  hash: $hashes['groups/models/cpg.Places'],
  config: settingsOfPlaces.fields,
  phases: [],
  state: rulesOfPlaces.state,
  timers: [],
  receives: [],
  hears: [DeliverShape, RegularShape],
  sends: [],
  emits: [],
  sites: sitesOfPlaces,
  rules: rulesOfPlaces,
  configure: (self, given) => configure(settingsOfPlaces, self, given),
  initial: (context, kept) => firstState(rulesOfPlaces, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfPlaces, context, state, input, watch),
  quick: quickStep(rulesOfPlaces, copyOfPlaces),
}
