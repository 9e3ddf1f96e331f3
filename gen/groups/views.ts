// Written by `npm run gen` from spec/groups/views.mu. Do not edit.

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
  has,
  pairs,
  put,
  size,
  take,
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
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type Departure,
  DepartureShape,
  type Dropped,
  DroppedShape,
  type Event,
  EventShape,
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
  type Position,
  PositionShape,
  type Published,
  PublishedShape,
  type Quorum,
  QuorumShape,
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
  mostViewGroups,
} from '../groups/view-filter-messages.ts'
import { $hashes } from '../hashes.ts'
import {
  type AwaitStability,
  AwaitStabilityShape,
  type Deliver,
  DeliverShape,
  type GroupMessage,
  GroupMessageShape,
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
  type ViewId,
  ViewIdShape,
} from '../totem/types.ts'
import { type QuorumChanged, QuorumChangedShape } from '../votequorum/messages.ts'

/**
 * The service for groups with views on a corosync node. It connects `ViewFilter` (groups/view-filter) to the ring, to votequorum and
 * to the local processes, which are clients of the node. A node has one process in each group, and a client is in one group. A process
 * is *clean* if it joins without application state. A group is either configured on all nodes, or opened by an application on any node.
 *
 * Messages. The filters' messages travel as `FilterMcast` in the ring's total order, or as `OpenedMcast` for an opened group. On a new
 * ring they are held until the services have synchronised. On the wire each is a multicast to a CPG group that no process joins, so
 * corosync orders it and delivers it to no client. Clients use the `View…` signals below.
 *
 * An application's message reaches the filter only when every member of the ring has received it, and later messages wait behind it.
 * This needs no flag from the sender, so it also holds beside earlier releases. If the ring ends first, the filter withholds the message
 * unless its process continues. `Viewed2Loses` (groups/models/unstable-messages) checks that.
 *
 * In a normal run, a client requests `ViewJoin`, the filter installs a view, and the client receives it as a `ViewEvent`. Each
 * `ViewSend` then reaches the members as `ViewDeliver`. `ViewLeave` is confirmed by `ViewLeft`.
 *
 * `Viewed2` and the models derived from it (groups/models/views) check the invariants of groups/properties. `Viewed2Says` also checks
 * that flow control counts exactly the pending messages (`owed`).
 */

const file = 'spec/groups/views.mu'
const { int, sum, valueAt } = partialOps(file)

/** The result of a request. The names are those of cs_error_t. */
export type ViewResult =
  | 'Ok'
  | 'TryAgain'
  | 'Exist'
  | 'NotExist'
  | 'InvalidParam'
  | 'Access'
  | 'TooBig'
  | 'NotSupported'

/**
 * From a client, which the host identifies by a number: join the group, without state or with the state of `view`. With `opens`, the
 * group need not be configured.
 */
export type ViewJoin = Rec & {
  readonly kind: 'ViewJoin'
  readonly client: number
  readonly group: string
  readonly view: ViewId | null
  readonly opens: boolean
}

export type ViewLeave = Rec & { readonly kind: 'ViewLeave'; readonly client: number }

/** Multicast this in the view that is installed, or in the next; `size` is in bytes. */
export type ViewSend = Rec & {
  readonly kind: 'ViewSend'
  readonly client: number
  readonly body: string
  readonly size: number
}

/** The client has finalised or disconnected. */
export type ViewFinalize = Rec & { readonly kind: 'ViewFinalize'; readonly client: number }

/** To a client: the result of its last request. */
export type ViewAnswer = Rec & { readonly kind: 'ViewAnswer'; readonly client: number; readonly result: ViewResult }

/**
 * To the client in the group: a membership event, a message of the view, and the number of its undelivered messages that were dropped.
 */
export type ViewEvent = Rec & {
  readonly kind: 'ViewEvent'
  readonly client: number
  readonly position: Position
  readonly event: Event
  readonly departures: SortedMap<NodeId, Departure>
  readonly down: SortedSet<NodeId>
}

export type ViewDeliver = Rec & {
  readonly kind: 'ViewDeliver'
  readonly client: number
  readonly view: ViewId
  readonly body: string
  readonly node: NodeId
}

export type ViewDropped = Rec & {
  readonly kind: 'ViewDropped'
  readonly client: number
  readonly count: number
  readonly doubtful: number
}

/** To a client: its leave is complete. */
export type ViewLeft = Rec & { readonly kind: 'ViewLeft'; readonly client: number }

/** The state of the local process. `Going` means that its leave is in flight, and `Outcast` that it was evicted. */
export type Presence = 'Present' | 'Going' | 'Outcast'

export type Process = Rec & { readonly client: number; readonly presence: Presence }

export type Arrival = Rec & { readonly group: string; readonly from: NodeId; readonly message: GroupMessage }

export const ViewResultShape: EnumShape = {
  kind: 'enum',
  name: 'ViewResult',
  cases: [
    { name: 'Ok', fields: [] },
    { name: 'TryAgain', fields: [] },
    { name: 'Exist', fields: [] },
    { name: 'NotExist', fields: [] },
    { name: 'InvalidParam', fields: [] },
    { name: 'Access', fields: [] },
    { name: 'TooBig', fields: [] },
    { name: 'NotSupported', fields: [] },
  ],
}

export const ViewJoinShape: RecordShape = {
  kind: 'record',
  name: 'ViewJoin',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'group', shape: { kind: 'text' } },
    { name: 'view', shape: { kind: 'option', of: ViewIdShape } },
    { name: 'opens', shape: { kind: 'bool' } },
  ],
}

export const ViewLeaveShape: RecordShape = {
  kind: 'record',
  name: 'ViewLeave',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }],
}

export const ViewSendShape: RecordShape = {
  kind: 'record',
  name: 'ViewSend',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'body', shape: { kind: 'text' } },
    { name: 'size', shape: { kind: 'int' } },
  ],
}

export const ViewFinalizeShape: RecordShape = {
  kind: 'record',
  name: 'ViewFinalize',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }],
}

export const ViewAnswerShape: RecordShape = {
  kind: 'record',
  name: 'ViewAnswer',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }, { name: 'result', shape: ViewResultShape }],
}

export const ViewEventShape: RecordShape = {
  kind: 'record',
  name: 'ViewEvent',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'position', shape: PositionShape },
    { name: 'event', shape: EventShape },
    { name: 'departures', shape: { kind: 'map', key: { kind: 'node' }, of: DepartureShape } },
    { name: 'down', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const ViewDeliverShape: RecordShape = {
  kind: 'record',
  name: 'ViewDeliver',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'view', shape: ViewIdShape },
    { name: 'body', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'node' } },
  ],
}

export const ViewDroppedShape: RecordShape = {
  kind: 'record',
  name: 'ViewDropped',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'count', shape: { kind: 'int' } },
    { name: 'doubtful', shape: { kind: 'int' } },
  ],
}

export const ViewLeftShape: RecordShape = {
  kind: 'record',
  name: 'ViewLeft',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }],
}

export const PresenceShape: EnumShape = {
  kind: 'enum',
  name: 'Presence',
  cases: [{ name: 'Present', fields: [] }, { name: 'Going', fields: [] }, { name: 'Outcast', fields: [] }],
}

export const ProcessShape: RecordShape = {
  kind: 'record',
  name: 'Process',
  tag: false,
  fields: [{ name: 'client', shape: { kind: 'int' } }, { name: 'presence', shape: PresenceShape }],
}

export const ArrivalShape: RecordShape = {
  kind: 'record',
  name: 'Arrival',
  tag: false,
  fields: [
    { name: 'group', shape: { kind: 'text' } },
    { name: 'from', shape: { kind: 'node' } },
    { name: 'message', shape: GroupMessageShape },
  ],
}

const ViewAnswer$ = maker<ViewAnswer>('kind', 'client', 'result')
const Process$ = maker<Process>('client', 'presence')
const Restarted$ = maker<Restarted>('kind', 'group')
const RejoinWithState$ = maker<RejoinWithState>('kind', 'known', 'group')
const ToGroup$ = maker<ToGroup>('kind', 'body', 'group')
const ViewEvent$ = maker<ViewEvent>('kind', 'client', 'position', 'event', 'departures', 'down')
const ViewDeliver$ = maker<ViewDeliver>('kind', 'client', 'view', 'body', 'node')
const ViewDropped$ = maker<ViewDropped>('kind', 'client', 'count', 'doubtful')
const FilterMcast$ = maker<Payload>('kind', 'group', 'message')
const OpenedMcast$ = maker<Payload>('kind', 'group', 'participants', 'message')
const Multicast$ = maker<Multicast>('kind', 'payload')
const FilterTransitional$ = maker<FilterTransitional>('kind', 'ring', 'members')
const RingInstalled$ = maker<RingInstalled>('kind', 'ring', 'members')
const Quorum$ = maker<Quorum>('kind', 'ring', 'quorate')
const LeaveGroup$ = maker<LeaveGroup>('kind', 'group', 'asked')
const ViewLeft$ = maker<ViewLeft>('kind', 'client')
const FilterDeliver$ = maker<FilterDeliver>('kind', 'message', 'from', 'group', 'stable')
const Arrival$ = maker<Arrival>('group', 'from', 'message')
const AwaitStability$ = maker<AwaitStability>('kind', 'ring')

/**
 * The size of the largest message. Clients split larger data, because a node retains each message until it is delivered back, and
 * resends it in the next view.
 */
export const largest: number = 65536

/** The size of a message's headers, in bytes. */
export const overhead: number = 200

export interface ViewsConfig {
  /** The name of the filter's first group. */
  readonly group: string | null
  /** The names of the other configured groups. */
  readonly further: SortedSet<string>
  /** Whether applications may open groups. */
  readonly opens: boolean
  /**
   * The list of participants that the filter has, or the empty set. An opened group needs the same list on all its nodes.
   */
  readonly listed: SortedSet<NodeId>
  /**
   * For each group, the number of bytes that may be in flight or retained for the next view before the process gets `TryAgain`.
   */
  readonly underWay: number
}

export interface ViewsState {
  /**
   * The local process of each group, from its join until its leave is complete. All these variables use the filter's keys.
   */
  readonly attendees: SortedMap<string, Process>
  /** The groups whose last process with state was evicted, and which no clean process has joined since. */
  readonly evictedFrom: SortedSet<string>
  /**
   * The sizes of each process's messages that have not been delivered back to this node yet, including their headers.
   */
  readonly owing: SortedMap<string, List<number>>
  readonly ring: Ring | null
  readonly synchronised: boolean
  /** The messages that wait for the end of the synchronisation. */
  readonly held: List<Payload>
  /**
   * The delivered messages that some member may still lack. The pending `AwaitStability` covers the first `awaitedArrivals`.
   */
  readonly arrivals: List<Arrival>
  readonly awaitedArrivals: number
  readonly armed: SortedSet<Named>
}

type ViewsGiven = Given<ViewsConfig>
type ViewsReading = Reading<ViewsConfig, ViewsState>
type ViewsWork = Work<ViewsConfig, ViewsState>

/** The state before `start`. */
function fresh(): ViewsState {
  return {
    attendees: emptyMap<string, Process>(),
    evictedFrom: emptySet<string>(),
    owing: emptyMap<string, List<number>>(),
    ring: null,
    synchronised: false,
    held: List.of<Payload>(),
    arrivals: List.of<Arrival>(),
    awaitedArrivals: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ViewsState): Open<ViewsState> {
  return {
    attendees: state.attendees,
    evictedFrom: state.evictedFrom,
    owing: state.owing,
    ring: state.ring,
    synchronised: state.synchronised,
    held: state.held,
    arrivals: state.arrivals,
    awaitedArrivals: state.awaitedArrivals,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ViewsWork> {
  return match<string, Reaction<ViewsWork>>(name)
    .with('start', () => () => {})
    .with('ViewJoin', () => (x, { body }) => onViewJoin(x, body as ViewJoin))
    .with('ViewLeave', () => (x, { body }) => onViewLeave(x, body as ViewLeave))
    .with('ViewFinalize', () => (x, { body }) => onViewFinalize(x, body as ViewFinalize))
    .with('ViewSend', () => (x, { body }) => onViewSend(x, body as ViewSend))
    .with('Published', () => (x, { body }) => onPublished(x, body as Published))
    .with('Received', () => (x, { body }) => onReceived(x, body as Received))
    .with('Dropped', () => (x, { body }) => onDropped(x, body as Dropped))
    .with('Gone', () => (x, { body }) => onGone(x, body as Gone))
    .with('Cast', () => (x, { body }) => onFilterSend(x, body as FilterSend))
    .with('Deliver', () => onlyFor(
      'payload',
      ['FilterMcast', 'OpenedMcast'],
      'of another service',
      (x, { body }) => onDeliver(x, body as Deliver),
    ))
    .with('MessagesStable', () => (x, { body }) => onMessagesStable(x, body as MessagesStable))
    .with('Transitional', () => (x, { body }) => onTransitional(x, body as Transitional))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .otherwise(() => ignoring('not handled here'))
}

function onViewJoin(x: ViewsWork, { client, group: name2, view: known, opens }: ViewJoin): void {
  const { state } = x
  const result = admission(x, client, name2, known, opens)
  x.emit(ViewAnswer$({ kind: 'ViewAnswer', client, result }))
  if (!x.asked(10, result === 'Ok')) return x.refuse(10) // it may not join now
  const group = keyOf(x, name2)
  state.attendees = x.wrote(11, put(state.attendees, group, Process$({ client, presence: 'Present' })))
  if (known === null) {
    state.evictedFrom = x.wrote(12, without(state.evictedFrom, setOf<string>([group])))
    x.emit(Restarted$({ kind: 'Restarted', group }))
  } else {
    x.emit(RejoinWithState$({ kind: 'Returns', known, group }))
  }
}

function onViewLeave(x: ViewsWork, { client }: ViewLeave): void {
  const { state } = x
  const group = groupOf(x, client)
  matched: {
    if (group !== null) {
      if (x.asked(13, valueAt(state.attendees, group, '149:43').presence !== 'Going')) {
        x.emit(ViewAnswer$({ kind: 'ViewAnswer', client, result: 'Ok' }))
        beginLeave(x, group, true)
        break matched
      }
    }
    {
      x.emit(ViewAnswer$({ kind: 'ViewAnswer', client, result: 'NotExist' }))
      break matched
    }
  }
}

function onViewFinalize(x: ViewsWork, { client }: ViewFinalize): void {
  const { state } = x
  if (!x.asked(14, groupOf(x, client) !== null)) return x.refuse(14) // its process is in no group
  const group = groupOf(x, client)
  if (group !== null) {
    // its process is in no group
    if (!x.asked(15, valueAt(state.attendees, group, '157:45').presence !== 'Going')) return x.refuse(15)
    beginLeave(x, group, false)
  } else {}
}

function onViewSend(x: ViewsWork, { client, body: body2, size: bytes }: ViewSend): void {
  const { state } = x
  const group = groupOf(x, client)
  matched: {
    if (group !== null) {
      if (x.asked(16, valueAt(state.attendees, group, '176:43').presence === 'Present')) {
        const sizes = get(state.owing, group) ?? List.of<number>()
        const result = capacity(x, sizes, bytes)
        x.emit(ViewAnswer$({ kind: 'ViewAnswer', client, result }))
        if (!x.asked(17, result === 'Ok')) return x.refuse(17) // the message is too large, or the send queue is full
        state.owing = x.wrote(18, put(state.owing, group, append(sizes, int(bytes + overhead, '181:37'))))
        x.emit(ToGroup$({ kind: 'ToGroup', body: body2, group }))
        break matched
      }
    }
    {
      x.emit(ViewAnswer$({ kind: 'ViewAnswer', client, result: 'NotExist' }))
      break matched
    }
  }
}

function onPublished(x: ViewsWork, { position, event, group, departures, down }: Published): void {
  const { state } = x
  if (!x.asked(19, get(state.attendees, group) !== null)) return x.refuse(19) // no process is in the group here
  const one = get(state.attendees, group)
  if (one !== null) {
    if (x.asked(20, event.kind === 'Evicts')) {
      state.evictedFrom = x.wrote(21, union(state.evictedFrom, setOf<string>([group])))
      if (x.asked(22, one.presence === 'Present')) {
        state.attendees = x.wrote(
          23,
          put(state.attendees, group, alter(valueAt(state.attendees, group, '199:36'), { presence: 'Outcast' })),
        )
      }
    }
    x.emit(ViewEvent$({ kind: 'ViewEvent', client: one.client, position, event, departures, down }))
  } else {}
}

function onReceived(x: ViewsWork, { view, body: body2, from: from2, group }: Received): void {
  const { self, state } = x
  if (x.asked(24, from2 === self && has(state.owing, group))) {
    if (x.asked(25, size(valueAt(state.owing, group, '205:15')) > 1)) {
      state.owing = x.wrote(26, put(state.owing, group, drop(valueAt(state.owing, group, '206:30'), 1)))
    } else {
      state.owing = x.wrote(27, dropKeys(state.owing, setOf<string>([group])))
    }
  }
  if (!x.asked(28, get(state.attendees, group) !== null)) return x.refuse(28) // no process is in the group here
  const one = get(state.attendees, group)
  if (one !== null) {
    x.emit(ViewDeliver$({ kind: 'ViewDeliver', client: one.client, view, body: body2, node: from2 }))
  } else {}
}

function onDropped(x: ViewsWork, { bodies, group, doubtful }: Dropped): void {
  const { state } = x
  state.owing = x.wrote(29, dropKeys(state.owing, setOf<string>([group])))
  if (!x.asked(30, get(state.attendees, group) !== null)) return x.refuse(30) // no process is in the group here
  const one = get(state.attendees, group)
  if (one !== null) {
    x.emit(ViewDropped$({ kind: 'ViewDropped', client: one.client, count: size(bodies), doubtful }))
  } else {}
}

function onGone(x: ViewsWork, { group }: Gone): void {
  const { state } = x
  if (!x.asked(31, get(state.attendees, group) !== null)) return x.refuse(31) // no leave is pending
  const one = get(state.attendees, group)
  if (one !== null) {
    if (!x.asked(32, one.presence === 'Going')) return x.refuse(32) // no leave is pending
    dismiss(x, group)
  } else {}
}

function onFilterSend(x: ViewsWork, { message, group }: FilterSend): void {
  const { config, state } = x
  // this node has no first group
  if (!x.asked(33, (group === '' ? config.group : group) !== null)) return x.refuse(33)
  const name2 = group === '' ? config.group : group
  if (name2 !== null) {
    const payload = isConfigured(x, name2)
      ? FilterMcast$({ kind: 'FilterMcast', group: name2, message })
      : OpenedMcast$({ kind: 'OpenedMcast', group: name2, participants: config.listed, message })
    if (x.asked(34, state.synchronised)) {
      x.emit(Multicast$({ kind: 'Multicast', payload }))
    } else {
      state.held = x.wrote(35, append(state.held, payload))
    }
  } else {}
}

/**
 * Nodes that disagree on the participants, or on whether the group is configured, do not hear each other. Their exchange never ends.
 */
function onDeliver(x: ViewsWork, { payload, from: peer }: Deliver): void {
  const { config } = x
  matched: {
    if (payload.kind === 'FilterMcast') {
      const { group: name2, message } = payload
      if (x.asked(36, isConfigured(x, name2))) {
        arrive(x, keyOf(x, name2), peer, message)
        break matched
      }
    }
    if (payload.kind === 'OpenedMcast') {
      const { group: name3, participants: listed, message: message2 } = payload
      if (x.asked(37, config.opens && same(listed, config.listed) && name3 !== '' && !isConfigured(x, name3))) {
        arrive(x, name3, peer, message2)
        break matched
      }
    }
    {
      x.ignore('of another service')
      break matched
    }
  }
}

function onMessagesStable(x: ViewsWork, { ring: its }: MessagesStable): void {
  const { state } = x
  if (!x.asked(38, same(state.ring, its))) return x.refuse(38) // the ring is an earlier one
  passArrivals(x, state.awaitedArrivals, true)
  awaitArrivals(x)
}

/** This machine forwards configuration changes, so that the filter receives them in order with the messages. */
function onTransitional(x: ViewsWork, { ring, members }: Transitional): void {
  const { state } = x
  if (!x.asked(39, serves(x))) return x.refuse(39) // this node has no group with views
  passArrivals(x, size(state.arrivals), false)
  x.emit(FilterTransitional$({ kind: 'CameAlong', ring, members }))
}

function onRegular(x: ViewsWork, { ring: installed, members }: Regular): void {
  const { state } = x
  if (!x.asked(40, serves(x))) return x.refuse(40) // this node has no group with views
  passArrivals(x, size(state.arrivals), false)
  state.ring = x.wrote(41, installed)
  state.synchronised = x.wrote(42, false)
  x.emit(RingInstalled$({ kind: 'RingInstalled', ring: installed, members }))
}

function onSyncDone(x: ViewsWork, { ring: done2 }: SyncDone): void {
  const { state } = x
  // views are disabled, or the ring is an earlier one
  if (!x.asked(43, serves(x) && same(state.ring, done2))) return x.refuse(43)
  state.synchronised = x.wrote(44, true)
  for (const payload of state.held.items) {
    x.emit(Multicast$({ kind: 'Multicast', payload }))
  }
  state.held = x.wrote(45, List.of<Payload>())
}

function onQuorumChanged(x: ViewsWork, { quorate }: QuorumChanged): void {
  const { state } = x
  if (!x.asked(46, serves(x))) return x.refuse(46) // this node has no group with views
  if (!x.asked(47, state.ring !== null)) return x.refuse(47) // there is no ring yet
  const now = state.ring
  if (now !== null) {
    x.emit(Quorum$({ kind: 'Quorum', ring: now, quorate }))
  } else {}
}

/** An evicted process leaves without a message, because the other nodes have already excluded it. */
function beginLeave(x: ViewsWork, group: string, asked: boolean): void {
  const { state } = x
  if (x.asked(0, valueAt(state.attendees, group, '163:8').presence === 'Outcast')) {
    dismiss(x, group)
  } else {
    state.attendees = x.wrote(
      1,
      put(state.attendees, group, alter(valueAt(state.attendees, group, '166:7'), { presence: 'Going' })),
    )
    x.emit(LeaveGroup$({ kind: 'LeaveGroup', group, asked }))
  }
}

function dismiss(x: ViewsWork, group: string): void {
  const { state } = x
  x.emit(ViewLeft$({ kind: 'ViewLeft', client: valueAt(state.attendees, group, '171:27').client }))
  state.attendees = x.wrote(2, dropKeys(state.attendees, setOf<string>([group])))
}

function arrive(x: ViewsWork, group: string, peer: NodeId, message: GroupMessage): void {
  const { state } = x
  if (x.asked(3, size(state.arrivals) === 0 && message.kind !== 'App')) {
    x.emit(FilterDeliver$({ kind: 'Heard', message, from: peer, group, stable: true }))
  } else {
    state.arrivals = x.wrote(4, append(state.arrivals, Arrival$({ group, from: peer, message })))
    awaitArrivals(x)
  }
}

function awaitArrivals(x: ViewsWork): void {
  const { state } = x
  if (!x.asked(5, state.ring !== null)) return // no further request is due
  const now = state.ring
  if (now !== null) {
    if (!x.asked(6, size(state.arrivals) !== 0 && state.awaitedArrivals === 0)) return // no further request is due
    state.awaitedArrivals = x.wrote(7, size(state.arrivals))
    x.emit(AwaitStability$({ kind: 'AwaitStability', ring: now }))
  } else {}
}

function passArrivals(x: ViewsWork, count: number, stable: boolean): void {
  const { state } = x
  for (const one of take(state.arrivals, count).items) {
    x.emit(FilterDeliver$({ kind: 'Heard', message: one.message, from: one.from, group: one.group, stable }))
  }
  state.arrivals = x.wrote(8, drop(state.arrivals, count))
  state.awaitedArrivals = x.wrote(9, 0)
}

function keyOf({ config }: ViewsGiven, group: string): string {
  return config.group === group ? '' : group
}

function isConfigured({ config }: ViewsGiven, group: string): boolean {
  return config.group === group || has(config.further, group)
}

function serves({ config }: ViewsGiven): boolean {
  return config.group !== null || config.opens
}

function groupOf({ state }: ViewsReading, client: number): string | null {
  return first(
    new List<string>(pairs(state.attendees).filter(([key, one]) => one.client === client).map(([key, one]) => key)),
  )
}

/** The first group, as properties read it. */
function ours({ state }: ViewsReading): Process | null {
  return get(state.attendees, '')
}

function evicted({ state }: ViewsReading): boolean {
  return has(state.evictedFrom, '')
}

function owed({ state }: ViewsReading): List<number> {
  return get(state.owing, '') ?? List.of<number>()
}

function admission(x: ViewsReading, client: number, name2: string, known: ViewId | null, opens: boolean): ViewResult {
  const { config, state } = x
  if (!isConfigured(x, name2) && !(opens && config.opens && name2 !== '')) {
    return config.group === null ? 'NotSupported' : 'NotExist'
  }
  const group = keyOf(x, name2)
  const other = groupOf(x, client)
  matched: {
    if (other !== null) {
      if (other !== group) {
        return valueAt(state.attendees, other, '128:17').presence === 'Going' ? 'TryAgain' : 'Exist'
        break matched
      }
    }
    {
      break matched
    }
  }
  const one = get(state.attendees, group)
  if (one !== null) {
    if (one.presence === 'Going') {
      return 'TryAgain'
    }
  }
  if (one !== null) {
    if (one.client !== client || one.presence === 'Present') {
      return 'Exist'
    }
  }
  if (one === null) {
    if (size(state.attendees) >= mostViewGroups) {
      return 'TooBig'
    }
  }
  {
    if (known === null) return 'Ok'
    return checkRejoin(x, group, known)
  }
}

/**
 * Checks a join with state. After an eviction only a clean process may join, and the view's lineage cannot have started on a
 * later ring than the current one.
 */
function checkRejoin({ state }: ViewsReading, group: string, view: ViewId): ViewResult {
  const now = state.ring
  if (now === null) return 'TryAgain'
  return has(state.evictedFrom, group) ? 'Access' : view.lineage.ring.seq > now.seq ? 'InvalidParam' : 'Ok'
}

function capacity({ config }: ViewsGiven, sizes: List<number>, bytes: number): ViewResult {
  return bytes > largest
    ? 'TooBig'
    : size(sizes) !== 0 && int(int(sum(sizes, '190:29') + bytes, '190:29') + overhead, '190:29') > config.underWay
        ? 'TryAgain'
        : 'Ok'
}

const settings: Settings<ViewsConfig> = {
  fields: [
    { name: 'group', shape: { kind: 'option', of: { kind: 'text' } }, optional: true },
    { name: 'further', shape: { kind: 'set', of: { kind: 'text' } }, optional: true },
    { name: 'opens', shape: { kind: 'bool' }, optional: true, deployed: true },
    { name: 'listed', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
    { name: 'underWay', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    group: () => null,
    further: () => emptySet<string>(),
    opens: () => true,
    listed: () => emptySet<NodeId>(),
    underWay: () => 1048576,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 163, column: 8, text: 'attendees[group].presence == Outcast' },
  /* 1 */ { kind: 'assign', file, line: 166, column: 7, text: 'attendees[group].presence := Going', field: 'attendees' },
  /* 2 */ { kind: 'assign', file, line: 172, column: 5, text: 'attendees := attendees - { group }', field: 'attendees' },
  /* 3 */ { kind: 'if', file, line: 243, column: 8, text: 'arrivals == [] and not message is App(_, _)' },
  /* 4 */ { kind: 'assign', file, line: 246, column: 7, text: 'arrivals := append(arrivals, Arrival(group, from: peer, message))', field: 'arrivals' },
  /* 5 */ { kind: 'when', file, line: 251, column: 10, text: 'ring is Some(now) and arrivals != [] and awaitedArrivals == 0', reason: 'no further request is due' },
  /* 6 */ { kind: 'when', file, line: 251, column: 32, text: 'arrivals != [] and awaitedArrivals == 0', reason: 'no further request is due' },
  /* 7 */ { kind: 'assign', file, line: 252, column: 5, text: 'awaitedArrivals := size(arrivals)', field: 'awaitedArrivals' },
  /* 8 */ { kind: 'assign', file, line: 264, column: 5, text: 'arrivals := drop(arrivals, count)', field: 'arrivals' },
  /* 9 */ { kind: 'assign', file, line: 265, column: 5, text: 'awaitedArrivals := 0', field: 'awaitedArrivals' },
  /* 10 */ { kind: 'when', file, line: 110, column: 10, text: 'result == Ok', reason: 'it may not join now' },
  /* 11 */ { kind: 'assign', file, line: 112, column: 5, text: 'attendees[group] := Process(client: client, presence: Present)', field: 'attendees' },
  /* 12 */ { kind: 'assign', file, line: 115, column: 9, text: 'evictedFrom := evictedFrom - { group }', field: 'evictedFrom' },
  /* 13 */ { kind: 'where', file, line: 149, column: 43, text: 'attendees[group].presence != Going' },
  /* 14 */ { kind: 'when', file, line: 157, column: 10, text: 'groupOf(client) is Some(group) and attendees[group].presence != Going', reason: 'its process is in no group' },
  /* 15 */ { kind: 'when', file, line: 157, column: 45, text: 'attendees[group].presence != Going', reason: 'its process is in no group' },
  /* 16 */ { kind: 'where', file, line: 176, column: 43, text: 'attendees[group].presence == Present' },
  /* 17 */ { kind: 'when', file, line: 180, column: 12, text: 'result == Ok', reason: 'the message is too large, or the send queue is full' },
  /* 18 */ { kind: 'assign', file, line: 181, column: 7, text: 'owing[group] := append(sizes, bytes + overhead)', field: 'owing' },
  /* 19 */ { kind: 'when', file, line: 196, column: 10, text: 'get(attendees, group) is Some(one)', reason: 'no process is in the group here' },
  /* 20 */ { kind: 'if', file, line: 197, column: 8, text: 'event is Evicts(_, _)' },
  /* 21 */ { kind: 'assign', file, line: 198, column: 7, text: 'evictedFrom := evictedFrom + { group }', field: 'evictedFrom' },
  /* 22 */ { kind: 'if', file, line: 199, column: 10, text: 'one.presence == Present' },
  /* 23 */ { kind: 'assign', file, line: 199, column: 36, text: 'attendees[group].presence := Outcast', field: 'attendees' },
  /* 24 */ { kind: 'if', file, line: 204, column: 8, text: 'from == self and group in owing' },
  /* 25 */ { kind: 'if', file, line: 205, column: 10, text: 'size(owing[group]) > 1' },
  /* 26 */ { kind: 'assign', file, line: 206, column: 9, text: 'owing[group] := drop(owing[group], 1)', field: 'owing' },
  /* 27 */ { kind: 'assign', file, line: 208, column: 9, text: 'owing := owing - { group }', field: 'owing' },
  /* 28 */ { kind: 'when', file, line: 211, column: 10, text: 'get(attendees, group) is Some(one)', reason: 'no process is in the group here' },
  /* 29 */ { kind: 'assign', file, line: 215, column: 5, text: 'owing := owing - { group }', field: 'owing' },
  /* 30 */ { kind: 'when', file, line: 216, column: 10, text: 'get(attendees, group) is Some(one)', reason: 'no process is in the group here' },
  /* 31 */ { kind: 'when', file, line: 220, column: 10, text: 'get(attendees, group) is Some(one) and one.presence == Going', reason: 'no leave is pending' },
  /* 32 */ { kind: 'when', file, line: 220, column: 49, text: 'one.presence == Going', reason: 'no leave is pending' },
  /* 33 */ { kind: 'when', file, line: 227, column: 10, text: '(if group == "" then config.group else Some(group)) is Some(name)', reason: 'this node has no first group' },
  /* 34 */ { kind: 'if', file, line: 229, column: 8, text: 'synchronised' },
  /* 35 */ { kind: 'assign', file, line: 229, column: 56, text: 'held := append(held, payload)', field: 'held' },
  /* 36 */ { kind: 'where', file, line: 234, column: 40, text: 'isConfigured(name)' },
  /* 37 */ { kind: 'where', file, line: 235, column: 48, text: 'config.opens and listed == config.listed and name != "" and not isConfigured(name)' },
  /* 38 */ { kind: 'when', file, line: 256, column: 10, text: 'ring == Some(its)', reason: 'the ring is an earlier one' },
  /* 39 */ { kind: 'when', file, line: 270, column: 10, text: 'serves()', reason: 'this node has no group with views' },
  /* 40 */ { kind: 'when', file, line: 275, column: 10, text: 'serves()', reason: 'this node has no group with views' },
  /* 41 */ { kind: 'assign', file, line: 277, column: 5, text: 'ring := Some(installed)', field: 'ring' },
  /* 42 */ { kind: 'assign', file, line: 278, column: 5, text: 'synchronised := false', field: 'synchronised' },
  /* 43 */ { kind: 'when', file, line: 282, column: 10, text: 'serves() and ring == Some(done)', reason: 'views are disabled, or the ring is an earlier one' },
  /* 44 */ { kind: 'assign', file, line: 283, column: 5, text: 'synchronised := true', field: 'synchronised' },
  /* 45 */ { kind: 'assign', file, line: 285, column: 5, text: 'held := []', field: 'held' },
  /* 46 */ { kind: 'when', file, line: 289, column: 10, text: 'serves()', reason: 'this node has no group with views' },
  /* 47 */ { kind: 'when', file, line: 290, column: 10, text: 'ring is Some(now)', reason: 'there is no ring yet' },
]

const rules: Rules<ViewsConfig, ViewsState> = {
  state: [
    { name: 'attendees', shape: { kind: 'map', key: { kind: 'text' }, of: ProcessShape }, durable: false },
    { name: 'evictedFrom', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    {
      name: 'owing',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'list', of: { kind: 'int' } } },
      durable: false,
    },
    { name: 'ring', shape: { kind: 'option', of: RingShape }, durable: false },
    { name: 'synchronised', shape: { kind: 'bool' }, durable: false },
    { name: 'held', shape: { kind: 'list', of: PayloadShape }, durable: false },
    { name: 'arrivals', shape: { kind: 'list', of: ArrivalShape }, durable: false },
    { name: 'awaitedArrivals', shape: { kind: 'int' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ViewsState, Open<ViewsState>>(before, write),
}

export const Views: Machine<ViewsConfig, ViewsState, {
  hears: ViewJoin
    | ViewLeave
    | ViewFinalize
    | ViewSend
    | Published
    | Received
    | Dropped
    | Gone
    | FilterSend
    | Deliver
    | MessagesStable
    | Transitional
    | Regular
    | SyncDone
    | QuorumChanged,
  emits: LeaveGroup
    | ViewLeft
    | FilterDeliver
    | AwaitStability
    | ViewAnswer
    | Restarted
    | RejoinWithState
    | ToGroup
    | ViewEvent
    | ViewDeliver
    | ViewDropped
    | Multicast
    | FilterTransitional
    | RingInstalled
    | Quorum,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Views',
  module: 'groups/views',
  hash: $hashes['groups/views.Views'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    ViewJoinShape,
    ViewLeaveShape,
    ViewFinalizeShape,
    ViewSendShape,
    PublishedShape,
    ReceivedShape,
    DroppedShape,
    GoneShape,
    FilterSendShape,
    DeliverShape,
    MessagesStableShape,
    TransitionalShape,
    RegularShape,
    SyncDoneShape,
    QuorumChangedShape,
  ],
  sends: [],
  emits: [
    LeaveGroupShape,
    ViewLeftShape,
    FilterDeliverShape,
    AwaitStabilityShape,
    ViewAnswerShape,
    RestartedShape,
    RejoinWithStateShape,
    ToGroupShape,
    ViewEventShape,
    ViewDeliverShape,
    ViewDroppedShape,
    MulticastShape,
    FilterTransitionalShape,
    RingInstalledShape,
    QuorumShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
