// Written by `npm run gen` from spec/groups/views.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { alter, append, drop, emptySet, size } from '../../src/core/ops.ts'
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
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, same } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type CameAlong,
  CameAlongShape,
  type Cast,
  CastShape,
  type Dropped,
  DroppedShape,
  type Event,
  EventShape,
  type Gone,
  GoneShape,
  type Heard,
  HeardShape,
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
  type Restarted,
  RestartedShape,
  type Returns,
  ReturnsShape,
  type RingInstalled,
  RingInstalledShape,
  type ToGroup,
  ToGroupShape,
} from '../groups/view-filter-messages.ts'
import {
  type Deliver,
  DeliverShape,
  type GroupMessage,
  GroupMessageShape,
  type Multicast,
  MulticastShape,
  type Payload,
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
 * The service for a group with views on a corosync node. It connects `ViewFilter` (groups/view-filter) to the ring, to votequorum and
 * to the local process, which is a client of the node. A node has one such group, with one process in it. A process is *clean* if it
 * joins without application state.
 *
 * Messages. The filters' messages travel as `FilterMcast` in the ring's total order. On a new ring they are held until the services
 * have synchronised. On the wire each is a multicast to a CPG group that no process joins, so corosync orders it and delivers it to no
 * client. Clients use the `View…` signals below.
 *
 * In a normal run, a client requests `ViewJoin`, the filter installs a view, and the client receives it as a `ViewEvent`. Each
 * `ViewSend` then reaches the members as `ViewDeliver`. `ViewLeave` is confirmed by `ViewLeft`.
 *
 * `Viewed2` and the models derived from it (groups/models/views) check the invariants of groups/properties. `Viewed2Says` also checks
 * that flow control counts exactly the pending messages (`owed`).
 */

const file = 'spec/groups/views.mu'
const { int, sum } = partialOps(file)

/** The result of a request. The names are those of cs_error_t. (spec/groups/views.mu:21) */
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
 * From a client, which the host identifies by a number: join the group, without state or with the state of `view`.
 * (spec/groups/views.mu:26)
 */
export type ViewJoin = Rec & {
  readonly kind: 'ViewJoin'
  readonly client: number
  readonly group: string
  readonly view: ViewId | null
}

/** spec/groups/views.mu:27 */
export type ViewLeave = Rec & { readonly kind: 'ViewLeave'; readonly client: number }

/** Multicast this in the view that is installed, or in the next; `size` is in bytes. (spec/groups/views.mu:29) */
export type ViewSend = Rec & {
  readonly kind: 'ViewSend'
  readonly client: number
  readonly body: string
  readonly size: number
}

/** The client has finalised or disconnected. (spec/groups/views.mu:31) */
export type ViewFinalize = Rec & { readonly kind: 'ViewFinalize'; readonly client: number }

/** To a client: the result of its last request. (spec/groups/views.mu:34) */
export type ViewAnswer = Rec & { readonly kind: 'ViewAnswer'; readonly client: number; readonly result: ViewResult }

/**
 * To the client in the group: a membership event, a message of the view, and the number of its undelivered messages that were dropped.
 * (spec/groups/views.mu:36)
 */
export type ViewEvent = Rec & {
  readonly kind: 'ViewEvent'
  readonly client: number
  readonly position: Position
  readonly event: Event
}

/** spec/groups/views.mu:37 */
export type ViewDeliver = Rec & {
  readonly kind: 'ViewDeliver'
  readonly client: number
  readonly view: ViewId
  readonly body: string
  readonly node: NodeId
}

/** spec/groups/views.mu:38 */
export type ViewDropped = Rec & { readonly kind: 'ViewDropped'; readonly client: number; readonly count: number }

/** To a client: its leave is complete. (spec/groups/views.mu:40) */
export type ViewLeft = Rec & { readonly kind: 'ViewLeft'; readonly client: number }

/**
 * The state of the local process. `Going` means that its leave is in flight, and `Outcast` that it was evicted.
 * (spec/groups/views.mu:43)
 */
export type Presence = 'Present' | 'Going' | 'Outcast'

/** spec/groups/views.mu:44 */
export type Process = Rec & { readonly client: number; readonly presence: Presence }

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
  fields: [{ name: 'client', shape: { kind: 'int' } }, { name: 'count', shape: { kind: 'int' } }],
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

const ViewAnswer$ = maker<ViewAnswer>('kind', 'client', 'result')
const Process$ = maker<Process>('client', 'presence')
const Restarted$ = maker<Restarted>('kind')
const Returns$ = maker<Returns>('kind', 'known')
const ToGroup$ = maker<ToGroup>('kind', 'body')
const ViewEvent$ = maker<ViewEvent>('kind', 'client', 'position', 'event')
const ViewDeliver$ = maker<ViewDeliver>('kind', 'client', 'view', 'body', 'node')
const ViewDropped$ = maker<ViewDropped>('kind', 'client', 'count')
const ViewLeft$ = maker<ViewLeft>('kind', 'client')
const FilterMcast$ = maker<Payload>('kind', 'group', 'message')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Heard$ = maker<Heard>('kind', 'message', 'from')
const CameAlong$ = maker<CameAlong>('kind', 'ring', 'members')
const RingInstalled$ = maker<RingInstalled>('kind', 'ring', 'members')
const Quorum$ = maker<Quorum>('kind', 'ring', 'quorate')
const LeaveGroup$ = maker<LeaveGroup>('kind')

/**
 * The size of the largest message. Clients split larger data, because a node retains each message until it is delivered back, and
 * resends it in the next view.
 */
export const largest: number = 65536

/** The size of a message's headers, in bytes. */
export const overhead: number = 200

export interface ViewsConfig {
  /** The name of the group; without one this node has none. */
  readonly group: string | null
  /** The number of bytes that may be in flight or retained for the next view before the process gets `TryAgain`. */
  readonly underWay: number
}

export interface ViewsState {
  /** The local process, from its join until its leave is complete. */
  readonly ours: Process | null
  /** The last process with state was evicted, and no clean process has joined since. */
  readonly evicted: boolean
  /**
   * The sizes of the process's messages that have not been delivered back to this node yet, including their headers.
   */
  readonly owed: List<number>
  readonly ring: Ring | null
  readonly synchronised: boolean
  /** The messages that wait for the end of the synchronisation. */
  readonly held: List<GroupMessage>
  readonly armed: SortedSet<Named>
}

type ViewsGiven = Given<ViewsConfig>
type ViewsReading = Reading<ViewsConfig, ViewsState>
type ViewsWork = Work<ViewsConfig, ViewsState>

/** The state before `start`. */
function fresh(): ViewsState {
  return {
    ours: null,
    evicted: false,
    owed: List.of<number>(),
    ring: null,
    synchronised: false,
    held: List.of<GroupMessage>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ViewsState): Open<ViewsState> {
  return {
    ours: state.ours,
    evicted: state.evicted,
    owed: state.owed,
    ring: state.ring,
    synchronised: state.synchronised,
    held: state.held,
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
    .with('Gone', () => x => onGone(x))
    .with('Cast', () => (x, { body }) => onCast(x, body as Cast))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .with('Transitional', () => (x, { body }) => onTransitional(x, body as Transitional))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('SyncDone', () => (x, { body }) => onSyncDone(x, body as SyncDone))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/groups/views.mu:74 */
function onViewJoin(x: ViewsWork, { client, group, view: known }: ViewJoin): void {
  const { state } = x
  const result = admission(x, client, group, known)
  x.emit(ViewAnswer$({ kind: 'ViewAnswer', client, result }))
  if (!x.asked(3, result === 'Ok')) return x.refuse(3) // it may not join now
  state.ours = x.wrote(4, Process$({ client, presence: 'Present' }))
  if (known === null) {
    state.evicted = x.wrote(5, false)
    x.emit(Restarted$({ kind: 'Restarted' }))
  } else {
    x.emit(Returns$({ kind: 'Returns', known }))
  }
}

/** spec/groups/views.mu:108 */
function onViewLeave(x: ViewsWork, { client }: ViewLeave): void {
  const { state } = x
  const one = state.ours
  matched: {
    if (one !== null) {
      if (x.asked(6, one.client === client && one.presence !== 'Going')) {
        x.emit(ViewAnswer$({ kind: 'ViewAnswer', client, result: 'Ok' }))
        beginLeave(x, one)
        break matched
      }
    }
    {
      x.emit(ViewAnswer$({ kind: 'ViewAnswer', client, result: 'NotExist' }))
      break matched
    }
  }
}

/** spec/groups/views.mu:117 */
function onViewFinalize(x: ViewsWork, { client }: ViewFinalize): void {
  const { state } = x
  if (!x.asked(7, state.ours !== null)) return x.refuse(7) // its process is not in the group
  const one = state.ours
  if (one !== null) {
    // its process is not in the group
    if (!x.asked(8, one.client === client && one.presence !== 'Going')) return x.refuse(8)
    beginLeave(x, one)
  } else {}
}

/** spec/groups/views.mu:133 */
function onViewSend(x: ViewsWork, { client, body: body2, size: bytes }: ViewSend): void {
  const { state } = x
  const one = state.ours
  matched: {
    if (one !== null) {
      if (x.asked(9, one.client === client && one.presence === 'Present')) {
        const result = capacity(x, bytes)
        x.emit(ViewAnswer$({ kind: 'ViewAnswer', client, result }))
        if (!x.asked(10, result === 'Ok')) return x.refuse(10) // the message is too large, or the send queue is full
        state.owed = x.wrote(11, append(state.owed, int(bytes + overhead, '139:30')))
        x.emit(ToGroup$({ kind: 'ToGroup', body: body2 }))
        break matched
      }
    }
    {
      x.emit(ViewAnswer$({ kind: 'ViewAnswer', client, result: 'NotExist' }))
      break matched
    }
  }
}

/** spec/groups/views.mu:153 */
function onPublished(x: ViewsWork, { position, event }: Published): void {
  const { state } = x
  if (!x.asked(12, state.ours !== null)) return x.refuse(12) // nobody is in the group here
  const one = state.ours
  if (one !== null) {
    if (event.kind === 'Evicts') {
      state.evicted = x.wrote(13, true)
      if (x.asked(14, one.presence === 'Present')) {
        state.ours = x.wrote(15, alter(one, { presence: 'Outcast' }))
      }
    } else {
      x.ignore('it stays')
    }
    x.emit(ViewEvent$({ kind: 'ViewEvent', client: one.client, position, event }))
  } else {}
}

/** spec/groups/views.mu:164 */
function onReceived(x: ViewsWork, { view, body: body2, from: from2 }: Received): void {
  const { self, state } = x
  if (x.asked(16, from2 === self)) {
    state.owed = x.wrote(17, drop(state.owed, 1))
  }
  if (!x.asked(18, state.ours !== null)) return x.refuse(18) // nobody is in the group here
  const one = state.ours
  if (one !== null) {
    x.emit(ViewDeliver$({ kind: 'ViewDeliver', client: one.client, view, body: body2, node: from2 }))
  } else {}
}

/** spec/groups/views.mu:169 */
function onDropped(x: ViewsWork, { bodies }: Dropped): void {
  const { state } = x
  state.owed = x.wrote(19, List.of<number>())
  if (!x.asked(20, state.ours !== null)) return x.refuse(20) // nobody is in the group here
  const one = state.ours
  if (one !== null) {
    x.emit(ViewDropped$({ kind: 'ViewDropped', client: one.client, count: size(bodies) }))
  } else {}
}

/** spec/groups/views.mu:174 */
function onGone(x: ViewsWork): void {
  const { state } = x
  if (!x.asked(21, state.ours !== null)) return x.refuse(21) // no leave is pending
  const one = state.ours
  if (one !== null) {
    if (!x.asked(22, one.presence === 'Going')) return x.refuse(22) // no leave is pending
    state.ours = x.wrote(23, null)
    x.emit(ViewLeft$({ kind: 'ViewLeft', client: one.client }))
  } else {}
}

/** spec/groups/views.mu:182 */
function onCast(x: ViewsWork, { message }: Cast): void {
  const { config, state } = x
  if (!x.asked(24, config.group !== null)) return x.refuse(24) // this node has no group with views
  const group = config.group
  if (group !== null) {
    if (x.asked(25, state.synchronised)) {
      x.emit(Multicast$({ kind: 'Multicast', payload: FilterMcast$({ kind: 'FilterMcast', group, message }) }))
    } else {
      state.held = x.wrote(26, append(state.held, message))
    }
  } else {}
}

/** spec/groups/views.mu:190 */
function onDeliver(x: ViewsWork, { payload, from: peer }: Deliver): void {
  const { config } = x
  if (!x.asked(27, payload.kind === 'FilterMcast')) return x.refuse(27) // of another service
  if (payload.kind === 'FilterMcast') {
    const { group, message } = payload
    if (!x.asked(28, config.group === group)) return x.refuse(28) // of another service
    x.emit(Heard$({ kind: 'Heard', message, from: peer }))
  } else {}
}

/**
 * This machine forwards configuration changes, so that the filter receives them in order with the messages.
 * (spec/groups/views.mu:195)
 */
function onTransitional(x: ViewsWork, { ring, members }: Transitional): void {
  const { config } = x
  if (!x.asked(29, config.group !== null)) return x.refuse(29) // this node has no group with views
  x.emit(CameAlong$({ kind: 'CameAlong', ring, members }))
}

/** spec/groups/views.mu:199 */
function onRegular(x: ViewsWork, { ring: installed, members }: Regular): void {
  const { config, state } = x
  if (!x.asked(30, config.group !== null)) return x.refuse(30) // this node has no group with views
  state.ring = x.wrote(31, installed)
  state.synchronised = x.wrote(32, false)
  x.emit(RingInstalled$({ kind: 'RingInstalled', ring: installed, members }))
}

/** spec/groups/views.mu:205 */
function onSyncDone(x: ViewsWork, { ring: done2 }: SyncDone): void {
  const { config, state } = x
  // views are disabled, or the ring is an earlier one
  if (!x.asked(33, config.group !== null && same(state.ring, done2))) return x.refuse(33)
  state.synchronised = x.wrote(34, true)
  for (const message of state.held.items) {
    const group = config.group
    if (group !== null) {
      x.emit(Multicast$({ kind: 'Multicast', payload: FilterMcast$({ kind: 'FilterMcast', group, message }) }))
    } else {}
  }
  state.held = x.wrote(35, List.of<GroupMessage>())
}

/** spec/groups/views.mu:214 */
function onQuorumChanged(x: ViewsWork, { quorate }: QuorumChanged): void {
  const { config, state } = x
  if (!x.asked(36, config.group !== null)) return x.refuse(36) // this node has no group with views
  if (!x.asked(37, state.ring !== null)) return x.refuse(37) // there is no ring yet
  const now = state.ring
  if (now !== null) {
    x.emit(Quorum$({ kind: 'Quorum', ring: now, quorate }))
  } else {}
}

/**
 * An evicted process leaves without a message, because the other nodes have already excluded it.
 * (spec/groups/views.mu:123)
 */
function beginLeave(x: ViewsWork, one: Process): void {
  const { state } = x
  if (x.asked(0, one.presence === 'Outcast')) {
    state.ours = x.wrote(1, null)
    x.emit(ViewLeft$({ kind: 'ViewLeft', client: one.client }))
  } else {
    state.ours = x.wrote(2, alter(one, { presence: 'Going' }))
    x.emit(LeaveGroup$({ kind: 'LeaveGroup' }))
  }
}

/** spec/groups/views.mu:88 */
function admission(x: ViewsReading, client: number, group: string, known: ViewId | null): ViewResult {
  const { config, state } = x
  if (config.group === null) {
    return 'NotSupported'
  }
  if (config.group !== group) {
    return 'NotExist'
  }
  const one = state.ours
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
  {
    if (known === null) return 'Ok'
    return checkRejoin(x, known)
  }
}

/**
 * Checks a join with state. After an eviction only a clean process may join, and the view's lineage cannot have started on a
 * later ring than the current one. (spec/groups/views.mu:103)
 */
function checkRejoin({ state }: ViewsReading, view: ViewId): ViewResult {
  const now = state.ring
  if (now === null) return 'TryAgain'
  return state.evicted ? 'Access' : view.lineage.ring.seq > now.seq ? 'InvalidParam' : 'Ok'
}

/** spec/groups/views.mu:146 */
function capacity({ config, state }: ViewsReading, bytes: number): ViewResult {
  return bytes > largest
    ? 'TooBig'
    : size(state.owed) !== 0 &&
        int(int(sum(state.owed, '148:28') + bytes, '148:28') + overhead, '148:28') > config.underWay
        ? 'TryAgain'
        : 'Ok'
}

const settings: Settings<ViewsConfig> = {
  fields: [
    { name: 'group', shape: { kind: 'option', of: { kind: 'text' } }, optional: true },
    { name: 'underWay', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    group: () => null,
    underWay: () => 1048576,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 124, column: 8, text: 'one.presence == Outcast' },
  /* 1 */ { kind: 'assign', file, line: 125, column: 7, text: 'ours := None', field: 'ours' },
  /* 2 */ { kind: 'assign', file, line: 128, column: 7, text: 'ours := Some(one with { presence: Going })', field: 'ours' },
  /* 3 */ { kind: 'when', file, line: 77, column: 10, text: 'result == Ok', reason: 'it may not join now' },
  /* 4 */ { kind: 'assign', file, line: 78, column: 5, text: 'ours := Some(Process(client: client, presence: Present))', field: 'ours' },
  /* 5 */ { kind: 'assign', file, line: 81, column: 9, text: 'evicted := false', field: 'evicted' },
  /* 6 */ { kind: 'where', file, line: 110, column: 23, text: 'one.client == client and one.presence != Going' },
  /* 7 */ { kind: 'when', file, line: 118, column: 10, text: 'ours is Some(one) and one.client == client and one.presence != Going', reason: 'its process is not in the group' },
  /* 8 */ { kind: 'when', file, line: 118, column: 32, text: 'one.client == client and one.presence != Going', reason: 'its process is not in the group' },
  /* 9 */ { kind: 'where', file, line: 135, column: 23, text: 'one.client == client and one.presence == Present' },
  /* 10 */ { kind: 'when', file, line: 138, column: 14, text: 'result == Ok', reason: 'the message is too large, or the send queue is full' },
  /* 11 */ { kind: 'assign', file, line: 139, column: 9, text: 'owed := append(owed, bytes + overhead)', field: 'owed' },
  /* 12 */ { kind: 'when', file, line: 154, column: 10, text: 'ours is Some(one)', reason: 'nobody is in the group here' },
  /* 13 */ { kind: 'assign', file, line: 157, column: 9, text: 'evicted := true', field: 'evicted' },
  /* 14 */ { kind: 'if', file, line: 158, column: 12, text: 'one.presence == Present' },
  /* 15 */ { kind: 'assign', file, line: 158, column: 38, text: 'ours := Some(one with { presence: Outcast })', field: 'ours' },
  /* 16 */ { kind: 'if', file, line: 165, column: 8, text: 'from == self' },
  /* 17 */ { kind: 'assign', file, line: 165, column: 23, text: 'owed := drop(owed, 1)', field: 'owed' },
  /* 18 */ { kind: 'when', file, line: 166, column: 10, text: 'ours is Some(one)', reason: 'nobody is in the group here' },
  /* 19 */ { kind: 'assign', file, line: 170, column: 5, text: 'owed := []', field: 'owed' },
  /* 20 */ { kind: 'when', file, line: 171, column: 10, text: 'ours is Some(one)', reason: 'nobody is in the group here' },
  /* 21 */ { kind: 'when', file, line: 175, column: 10, text: 'ours is Some(one) and one.presence == Going', reason: 'no leave is pending' },
  /* 22 */ { kind: 'when', file, line: 175, column: 32, text: 'one.presence == Going', reason: 'no leave is pending' },
  /* 23 */ { kind: 'assign', file, line: 176, column: 5, text: 'ours := None', field: 'ours' },
  /* 24 */ { kind: 'when', file, line: 183, column: 10, text: 'config.group is Some(group)', reason: 'this node has no group with views' },
  /* 25 */ { kind: 'if', file, line: 184, column: 8, text: 'synchronised' },
  /* 26 */ { kind: 'assign', file, line: 187, column: 7, text: 'held := append(held, message)', field: 'held' },
  /* 27 */ { kind: 'when', file, line: 191, column: 10, text: 'payload is FilterMcast(group, message) and config.group == Some(group)', reason: 'of another service' },
  /* 28 */ { kind: 'when', file, line: 191, column: 53, text: 'config.group == Some(group)', reason: 'of another service' },
  /* 29 */ { kind: 'when', file, line: 196, column: 10, text: 'config.group is Some(_)', reason: 'this node has no group with views' },
  /* 30 */ { kind: 'when', file, line: 200, column: 10, text: 'config.group is Some(_)', reason: 'this node has no group with views' },
  /* 31 */ { kind: 'assign', file, line: 201, column: 5, text: 'ring := Some(installed)', field: 'ring' },
  /* 32 */ { kind: 'assign', file, line: 202, column: 5, text: 'synchronised := false', field: 'synchronised' },
  /* 33 */ { kind: 'when', file, line: 206, column: 10, text: 'config.group is Some(_) and ring == Some(done)', reason: 'views are disabled, or the ring is an earlier one' },
  /* 34 */ { kind: 'assign', file, line: 207, column: 5, text: 'synchronised := true', field: 'synchronised' },
  /* 35 */ { kind: 'assign', file, line: 211, column: 5, text: 'held := []', field: 'held' },
  /* 36 */ { kind: 'when', file, line: 215, column: 10, text: 'config.group is Some(_)', reason: 'this node has no group with views' },
  /* 37 */ { kind: 'when', file, line: 216, column: 10, text: 'ring is Some(now)', reason: 'there is no ring yet' },
]

const rules: Rules<ViewsConfig, ViewsState> = {
  state: [
    { name: 'ours', shape: { kind: 'option', of: ProcessShape }, durable: false },
    { name: 'evicted', shape: { kind: 'bool' }, durable: false },
    { name: 'owed', shape: { kind: 'list', of: { kind: 'int' } }, durable: false },
    { name: 'ring', shape: { kind: 'option', of: RingShape }, durable: false },
    { name: 'synchronised', shape: { kind: 'bool' }, durable: false },
    { name: 'held', shape: { kind: 'list', of: GroupMessageShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ViewsState, Open<ViewsState>>(before, write),
}

/** spec/groups/views.mu:52 */
export const Views: Machine<ViewsConfig, ViewsState, {
  hears: ViewJoin
    | ViewLeave
    | ViewFinalize
    | ViewSend
    | Published
    | Received
    | Dropped
    | Gone
    | Cast
    | Deliver
    | Transitional
    | Regular
    | SyncDone
    | QuorumChanged,
  emits: ViewLeft
    | LeaveGroup
    | ViewAnswer
    | Restarted
    | Returns
    | ToGroup
    | ViewEvent
    | ViewDeliver
    | ViewDropped
    | Multicast
    | Heard
    | CameAlong
    | RingInstalled
    | Quorum,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Views',
  module: 'groups/views',
  hash: '4246fe8d893a0f9be2c8bde6433f0079e311359c26cd3052e310113155ff2dd9',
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
    CastShape,
    DeliverShape,
    TransitionalShape,
    RegularShape,
    SyncDoneShape,
    QuorumChangedShape,
  ],
  sends: [],
  emits: [
    ViewLeftShape,
    LeaveGroupShape,
    ViewAnswerShape,
    RestartedShape,
    ReturnsShape,
    ToGroupShape,
    ViewEventShape,
    ViewDeliverShape,
    ViewDroppedShape,
    MulticastShape,
    HeardShape,
    CameAlongShape,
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
