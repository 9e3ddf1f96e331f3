// Written by `npm run gen` from spec/cluster/fence-history.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  concat,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  keepKeys,
  keysOf,
  merge,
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
  onlyFor,
  takeStep,
} from '../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type FenceEvent, FenceEventShape, type FenceMethod, retained } from '../cluster/fence-events.ts'
import {
  type FencingFailed,
  FencingFailedShape,
  type UnfencingOverruled,
  UnfencingOverruledShape,
} from '../cluster/fence-scheduler.ts'
import {
  type FencingOver,
  FencingOverShape,
  type QueryTopology,
  QueryTopologyShape,
  selfReset,
} from '../cluster/fencer.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ApplyRequest,
  ApplyRequestShape,
  type ControllerMessage,
  type FencingNeeded,
  FencingNeededShape,
  type FencingOrdered,
  FencingOrderedShape,
} from '../cluster/messages.ts'
import { $hashes } from '../hashes.ts'
import { type Regular, RegularShape, type SyncDone, SyncDoneShape } from '../totem/types.ts'

/**
 * The fencing history, as in `stonith_admin --history`, and the answers to operators' fencing requests.
 *
 * The node that executed a fencing multicasts the result (`FencingEnded`). On each new ring, the members multicast and merge their
 * histories (`FenceHistorySync`). As in Pacemaker, the history is not stored, and lasts as long as any node runs. `FenceHistories`
 * (cluster/models/fence-history) checks that the members of a ring have the same history (`sameHistory`), and that its size is limited
 * (`bounded`).
 */

const file = 'spec/cluster/fence-history.mu'
const { delay, int, itemAt, max, valueAt } = partialOps(file)

/** Asks the runtime to set an event's time. `EventDated` is the answer. */
export type DateEvent = Rec & { readonly kind: 'DateEvent'; readonly event: FenceEvent }

export type EventDated = Rec & { readonly kind: 'EventDated'; readonly event: FenceEvent }

/**
 * `Rebooted`: the node was rebooted although the request was for off. `AllFailed`: every member tried and failed. `Interrupted`: a new
 * ring includes the target before the result is known. The request is not repeated there, because that could fence the target twice.
 * An unfencing is interrupted by any new ring, and by a fencing of its target. `Dropped`: a new ring has ended the request, and
 * has not needed that fencing itself, for example because the target has shut down cleanly.
 */
export type FenceOutcome = 'AsOrdered' | 'Rebooted' | 'AllFailed' | 'Interrupted' | 'Dropped'

/** To the runtime: the outcome of a request that an operator made on this node. */
export type FenceAnswer = Rec & { readonly kind: 'FenceAnswer'; readonly node: NodeId; readonly outcome: FenceOutcome }

export const DateEventShape: RecordShape = {
  kind: 'record',
  name: 'DateEvent',
  tag: true,
  fields: [{ name: 'event', shape: FenceEventShape }],
}

export const EventDatedShape: RecordShape = {
  kind: 'record',
  name: 'EventDated',
  tag: true,
  fields: [{ name: 'event', shape: FenceEventShape }],
}

export const FenceOutcomeShape: EnumShape = {
  kind: 'enum',
  name: 'FenceOutcome',
  cases: [
    { name: 'AsOrdered', fields: [] },
    { name: 'Rebooted', fields: [] },
    { name: 'AllFailed', fields: [] },
    { name: 'Interrupted', fields: [] },
    { name: 'Dropped', fields: [] },
  ],
}

export const FenceAnswerShape: RecordShape = {
  kind: 'record',
  name: 'FenceAnswer',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'outcome', shape: FenceOutcomeShape }],
}

const lateResult$ = maker<LateResult>('kind', 'node')
const FenceHistorySync$ = maker<ControllerMessage>('kind', 'events')
const Announce$ = maker<Announce>('kind', 'word')
const FencingEnded$ = maker<ControllerMessage>('kind', 'event')
const FenceEvent$ = maker<FenceEvent>('number', 'target', 'action', 'executor', 'origin', 'means', 'done', 'at')
const DateEvent$ = maker<DateEvent>('kind', 'event')
const FenceAnswer$ = maker<FenceAnswer>('kind', 'node', 'outcome')

export interface FenceHistoryConfig {
  /** How many successes, and how many failures, are retained. */
  readonly most: number
}

export interface FenceHistoryState {
  /** The history. */
  readonly events: SortedSet<FenceEvent>
  /** For each target of an operator's open request, the node on which the request was made. */
  readonly origins: SortedMap<NodeId, NodeId>
  /** The same, as it was when this node's own attempt began. An attempt can outlast the ring. */
  readonly attempted: SortedMap<NodeId, NodeId>
  /** Like `origins`, for requests to unfence. */
  readonly unfencingOrigins: SortedMap<NodeId, NodeId>
  /** For each target, the action for which an operator on this node is waiting. */
  readonly awaited: SortedMap<NodeId, string>
  /** The timeouts of those requests. */
  readonly timeouts: SortedMap<NodeId, number>
  /** Their targets, if a new ring has ended the request. */
  readonly unordered: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type FenceHistoryGiven = Given<FenceHistoryConfig>
type FenceHistoryReading = Reading<FenceHistoryConfig, FenceHistoryState>
type FenceHistoryWork = Work<FenceHistoryConfig, FenceHistoryState>

/**
 * Runs while the ring does not fence such a target. An attempt of the earlier ring may still succeed in this time.
 */
type LateResult = Rec & { readonly kind: 'lateResult'; readonly node: NodeId }
const lateResult = (node: NodeId): LateResult => lateResult$({ kind: 'lateResult', node })

/** The state before `start`. */
function fresh(): FenceHistoryState {
  return {
    events: emptySet<FenceEvent>(),
    origins: emptyMap<NodeId, NodeId>(),
    attempted: emptyMap<NodeId, NodeId>(),
    unfencingOrigins: emptyMap<NodeId, NodeId>(),
    awaited: emptyMap<NodeId, string>(),
    timeouts: emptyMap<NodeId, number>(),
    unordered: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: FenceHistoryState): Open<FenceHistoryState> {
  return {
    events: state.events,
    origins: state.origins,
    attempted: state.attempted,
    unfencingOrigins: state.unfencingOrigins,
    awaited: state.awaited,
    timeouts: state.timeouts,
    unordered: state.unordered,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<FenceHistoryWork> {
  return match<string, Reaction<FenceHistoryWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('FencingNeeded', () => (x, { body }) => onFencingNeeded(x, body as FencingNeeded))
    .with('lateResult', () => (x, { body }) => onLateResult(x, body as LateResult))
    .with('UnfencingOverruled', () => (x, { body }) => onUnfencingOverruled(x, body as UnfencingOverruled))
    .with('SyncDone', () => x => onSyncDone(x))
    .with('FencingOrdered', () => (x, { body }) => onFencingOrdered(x, body as FencingOrdered))
    .with('Survey', () => (x, { body }) => onQueryTopology(x, body as QueryTopology))
    .with('FencingOver', () => (x, { body }) => onFencingOver(x, body as FencingOver))
    .with('FencingFailed', () => (x, { body }) => onFencingFailed(x, body as FencingFailed))
    .with('Obey', () => (x, { body }) => onApplyRequest(x, body as ApplyRequest))
    .with('EventDated', () => (x, { body }) => onEventDated(x, body as EventDated))
    .with('Announced', () => onlyFor(
      'word',
      ['KnowsFencings', 'FencingEnded'],
      'the message is for another machine',
      (x, { body }) => onAnnounced(x, body as Announced),
    ))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: FenceHistoryWork, { members }: Regular): void {
  const { state } = x
  state.origins = x.wrote(8, dropKeys(state.origins, members))
  state.unfencingOrigins = x.wrote(9, emptyMap<NodeId, NodeId>())
  for (const [node, action] of pairs(state.awaited)) {
    if (x.asked(10, has(members, node) || action === 'on')) {
      conclude(x, node, 'Interrupted')
    }
  }
  state.unordered = x.wrote(11, keysOf(state.awaited))
  awaitLateResults(x, emptySet<NodeId>())
}

function onFencingNeeded(x: FenceHistoryWork, { requests }: FencingNeeded): void {
  awaitLateResults(x, setOf<NodeId>(pairs(requests).filter(([n, r]) => r.action !== 'on').map(([n, r]) => n)))
}

function onLateResult(x: FenceHistoryWork, { node }: LateResult): void {
  conclude(x, node, 'Dropped')
}

function onUnfencingOverruled(x: FenceHistoryWork, { node }: UnfencingOverruled): void {
  const { state } = x
  state.unfencingOrigins = x.wrote(12, dropKeys(state.unfencingOrigins, setOf<NodeId>([node])))
  if (x.asked(13, get(state.awaited, node) === 'on')) {
    conclude(x, node, 'Interrupted')
  }
}

function onSyncDone(x: FenceHistoryWork): void {
  const { state } = x
  if (x.asked(14, size(state.events) !== 0)) {
    x.emit(Announce$({ kind: 'Announce', word: FenceHistorySync$({ kind: 'KnowsFencings', events: state.events }) }))
  }
}

function onFencingOrdered(x: FenceHistoryWork, { node, request, origin }: FencingOrdered): void {
  const { self, state } = x
  if (x.asked(15, request.action === 'on')) {
    state.unfencingOrigins = x.wrote(16, put(state.unfencingOrigins, node, origin))
  } else {
    state.origins = x.wrote(17, put(state.origins, node, origin))
  }
  if (x.asked(18, origin === self)) {
    state.awaited = x.wrote(19, put(state.awaited, node, request.action))
    state.timeouts = x.wrote(20, put(state.timeouts, node, int(request.timeout * 1, '82:25')))
  }
  if (x.asked(21, request.action !== 'on')) {
    forgetLateResult(x, node)
  }
}

function onQueryTopology(x: FenceHistoryWork, { node }: QueryTopology): void {
  const { state } = x
  state.attempted = x.wrote(
    22,
    merge(dropKeys(state.attempted, setOf<NodeId>([node])), keepKeys(state.origins, setOf<NodeId>([node]))),
  )
}

function onFencingOver(x: FenceHistoryWork, { node, action, done: done2, succeeded }: FencingOver): void {
  const { state } = x
  if (!x.asked(23, done2)) return x.refuse(23) // the next member tries
  if (x.asked(24, has(succeeded, selfReset))) {
    record(x, node, 'reboot', get(state.attempted, node), 'ByWatchdog', true)
  } else {
    record(x, node, action, get(action === 'on' ? state.unfencingOrigins : state.attempted, node), 'ByDevice', true)
  }
}

function onFencingFailed(x: FenceHistoryWork, { node, action, fencers }: FencingFailed): void {
  const { self, state } = x
  if (x.asked(25, itemAt(fencers, 0, '97:8') === self)) {
    record(x, node, action, get(action === 'on' ? state.unfencingOrigins : state.origins, node), 'ByDevice', false)
  }
  state.origins = x.wrote(26, dropKeys(state.origins, setOf<NodeId>([node])))
}

function onApplyRequest(x: FenceHistoryWork, { order, from: from2 }: ApplyRequest): void {
  const { self } = x
  // the request is not a fencing confirmation made on this node
  if (!x.asked(27, order.kind === 'ConfirmFenced')) return x.refuse(27)
  if (order.kind === 'ConfirmFenced') {
    const { node } = order
    // the request is not a fencing confirmation made on this node
    if (!x.asked(28, from2 === self)) return x.refuse(28)
    record(x, node, 'off', self, 'ByOperator', true)
  } else {}
}

/** The event is added locally at once, because the multicast may be lost in a membership change. */
function onEventDated(x: FenceHistoryWork, { event }: EventDated): void {
  mergeOfFenceHistory(x, setOf<FenceEvent>([event]))
  x.emit(Announce$({ kind: 'Announce', word: FencingEnded$({ kind: 'FencingEnded', event }) }))
}

function onAnnounced(x: FenceHistoryWork, { word: msg }: Announced): void {
  const { state } = x
  if (msg.kind === 'KnowsFencings') {
    const { events: theirs } = msg
    mergeOfFenceHistory(x, theirs)
  } else if (msg.kind === 'FencingEnded') {
    const { event } = msg
    mergeOfFenceHistory(x, setOf<FenceEvent>([event]))
    state.unfencingOrigins = x.wrote(29, dropKeys(state.unfencingOrigins, setOf<NodeId>([event.target])))
    if (x.asked(30, get(state.awaited, event.target) === 'on')) {
      conclude(x, event.target, event.action !== 'on' ? 'Interrupted' : event.done ? 'AsOrdered' : 'AllFailed')
    }
    if (!x.asked(31, event.action !== 'on')) return x.refuse(31) // an unfencing answers no request to fence
    if (x.asked(32, event.done)) {
      state.origins = x.wrote(33, dropKeys(state.origins, setOf<NodeId>([event.target])))
    }
    const undone = event.action === 'reboot' && get(state.awaited, event.target) === 'off'
    conclude(x, event.target, !event.done ? 'AllFailed' : undone ? 'Rebooted' : 'AsOrdered')
  } else {
    x.ignore('the message is for another machine')
  }
}

function awaitLateResults(x: FenceHistoryWork, needed: SortedSet<NodeId>): void {
  const { state } = x
  for (const node of state.unordered.items) {
    if (x.asked(0, has(needed, node))) {
      x.cancel(lateResult(node))
    } else if (x.asked(1, !has(state.armed, lateResult(node)))) {
      x.arm(lateResult(node), delay(valueAt(state.timeouts, node, '65:34'), '65:9'))
    }
  }
}

function record(
  x: FenceHistoryWork,
  target: NodeId,
  action: string,
  origin: NodeId | null,
  means: FenceMethod,
  done2: boolean,
): void {
  const { self, state } = x
  const number2 = int(
    max(concat(List.of<number>(0), new List<number>(state.events.items.map(e => e.number))), '109:18') + 1,
    '109:18',
  )
  x.emit(DateEvent$({
    kind: 'DateEvent',
    event: FenceEvent$({ number: number2, target, action, executor: self, origin, means, done: done2, at: 0 }),
  }))
}

function mergeOfFenceHistory(x: FenceHistoryWork, more: SortedSet<FenceEvent>): void {
  const { config, state } = x
  if (!x.asked(2, !subset(more, state.events))) return // nothing is new
  state.events = x.wrote(3, retained(union(state.events, more), config.most))
}

/** Answers the local operator, if one is waiting. */
function conclude(x: FenceHistoryWork, node: NodeId, outcome: FenceOutcome): void {
  const { state } = x
  if (!x.asked(4, has(keysOf(state.awaited), node))) return // no operator on this node waits for the result
  state.awaited = x.wrote(5, dropKeys(state.awaited, setOf<NodeId>([node])))
  state.timeouts = x.wrote(6, dropKeys(state.timeouts, setOf<NodeId>([node])))
  forgetLateResult(x, node)
  x.emit(FenceAnswer$({ kind: 'FenceAnswer', node, outcome }))
}

function forgetLateResult(x: FenceHistoryWork, node: NodeId): void {
  const { state } = x
  state.unordered = x.wrote(7, without(state.unordered, setOf<NodeId>([node])))
  x.cancel(lateResult(node))
}

const settings: Settings<FenceHistoryConfig> = {
  fields: [
    { name: 'most', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    most: () => 100,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 62, column: 10, text: 'node in needed' },
  /* 1 */ { kind: 'if', file, line: 64, column: 17, text: 'not armed(lateResult(node))' },
  /* 2 */ { kind: 'when', file, line: 151, column: 10, text: 'not more subset events', reason: 'nothing is new' },
  /* 3 */ { kind: 'assign', file, line: 152, column: 5, text: 'events := retained(events + more, config.most)', field: 'events' },
  /* 4 */ { kind: 'when', file, line: 156, column: 10, text: 'node in keys(awaited)', reason: 'no operator on this node waits for the result' },
  /* 5 */ { kind: 'assign', file, line: 157, column: 5, text: 'awaited := awaited - { node }', field: 'awaited' },
  /* 6 */ { kind: 'assign', file, line: 158, column: 5, text: 'timeouts := timeouts - { node }', field: 'timeouts' },
  /* 7 */ { kind: 'assign', file, line: 163, column: 5, text: 'unordered := unordered - { node }', field: 'unordered' },
  /* 8 */ { kind: 'assign', file, line: 51, column: 5, text: 'origins := origins - members', field: 'origins' },
  /* 9 */ { kind: 'assign', file, line: 52, column: 5, text: 'unfencingOrigins := {}', field: 'unfencingOrigins' },
  /* 10 */ { kind: 'if', file, line: 54, column: 10, text: 'node in members or action == "on"' },
  /* 11 */ { kind: 'assign', file, line: 56, column: 5, text: 'unordered := keys(awaited)', field: 'unordered' },
  /* 12 */ { kind: 'assign', file, line: 71, column: 5, text: 'unfencingOrigins := unfencingOrigins - { node }', field: 'unfencingOrigins' },
  /* 13 */ { kind: 'if', file, line: 72, column: 8, text: 'get(awaited, node) == Some("on")' },
  /* 14 */ { kind: 'if', file, line: 75, column: 8, text: 'events != {}' },
  /* 15 */ { kind: 'if', file, line: 79, column: 8, text: 'request.action == "on"' },
  /* 16 */ { kind: 'assign', file, line: 79, column: 33, text: 'unfencingOrigins[node] := origin', field: 'unfencingOrigins' },
  /* 17 */ { kind: 'assign', file, line: 79, column: 75, text: 'origins[node] := origin', field: 'origins' },
  /* 18 */ { kind: 'if', file, line: 80, column: 8, text: 'origin == self' },
  /* 19 */ { kind: 'assign', file, line: 81, column: 7, text: 'awaited[node] := request.action', field: 'awaited' },
  /* 20 */ { kind: 'assign', file, line: 82, column: 7, text: 'timeouts[node] := request.timeout * 1ms', field: 'timeouts' },
  /* 21 */ { kind: 'if', file, line: 84, column: 8, text: 'request.action != "on"' },
  /* 22 */ { kind: 'assign', file, line: 86, column: 28, text: 'attempted := attempted - { node } + origins & { node }', field: 'attempted' },
  /* 23 */ { kind: 'when', file, line: 89, column: 10, text: 'done', reason: 'the next member tries' },
  /* 24 */ { kind: 'if', file, line: 90, column: 8, text: 'selfReset in succeeded' },
  /* 25 */ { kind: 'if', file, line: 97, column: 8, text: 'fencers[0] == self' },
  /* 26 */ { kind: 'assign', file, line: 100, column: 5, text: 'origins := origins - { node }', field: 'origins' },
  /* 27 */ { kind: 'when', file, line: 103, column: 10, text: 'order is ConfirmFenced(node) and from == self', reason: 'the request is not a fencing confirmation made on this node' },
  /* 28 */ { kind: 'when', file, line: 103, column: 43, text: 'from == self', reason: 'the request is not a fencing confirmation made on this node' },
  /* 29 */ { kind: 'assign', file, line: 134, column: 9, text: 'unfencingOrigins := unfencingOrigins - { event.target }', field: 'unfencingOrigins' },
  /* 30 */ { kind: 'if', file, line: 135, column: 12, text: 'get(awaited, event.target) == Some("on")' },
  /* 31 */ { kind: 'when', file, line: 141, column: 14, text: 'event.action != "on"', reason: 'an unfencing answers no request to fence' },
  /* 32 */ { kind: 'if', file, line: 142, column: 12, text: 'event.done' },
  /* 33 */ { kind: 'assign', file, line: 142, column: 25, text: 'origins := origins - { event.target }', field: 'origins' },
]

const rules: Rules<FenceHistoryConfig, FenceHistoryState> = {
  state: [
    { name: 'events', shape: { kind: 'set', of: FenceEventShape }, durable: false },
    { name: 'origins', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } }, durable: false },
    { name: 'attempted', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } }, durable: false },
    { name: 'unfencingOrigins', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } }, durable: false },
    { name: 'awaited', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, durable: false },
    { name: 'timeouts', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'duration' } }, durable: false },
    { name: 'unordered', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<FenceHistoryState, Open<FenceHistoryState>>(before, write),
}

export const FenceHistory: Machine<FenceHistoryConfig, FenceHistoryState, {
  hears: Regular
    | FencingNeeded
    | UnfencingOverruled
    | SyncDone
    | FencingOrdered
    | QueryTopology
    | FencingOver
    | FencingFailed
    | ApplyRequest
    | EventDated
    | Announced,
  emits: DateEvent | FenceAnswer | Announce,
  messages: never,
}> = {
  kind: 'machine',
  name: 'FenceHistory',
  module: 'cluster/fence-history',
  hash: $hashes['cluster/fence-history.FenceHistory'],
  imports: 'c8b2026b38e1096f',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'lateResult', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] }],
  receives: [],
  hears: [
    RegularShape,
    FencingNeededShape,
    UnfencingOverruledShape,
    SyncDoneShape,
    FencingOrderedShape,
    QueryTopologyShape,
    FencingOverShape,
    FencingFailedShape,
    ApplyRequestShape,
    EventDatedShape,
    AnnouncedShape,
  ],
  sends: [],
  emits: [DateEventShape, FenceAnswerShape, AnnounceShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
