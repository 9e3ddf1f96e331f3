// Written by `npm run gen` from spec/cluster/fence-scheduler.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  concat,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  keysOf,
  merge,
  pairs,
  put,
  size,
  subset,
  toList,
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
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type Call, CallShape } from '../cluster/fence-levels.ts'
import {
  type FencingOver,
  FencingOverShape,
  type FencingWanted,
  FencingWantedShape,
  type FencingWithdrawn,
  FencingWithdrawnShape,
  type Reappeared,
  ReappearedShape,
  type Rejoined,
  RejoinedShape,
  type Request,
  RequestShape,
} from '../cluster/fencer.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type CibWord,
  type FencingNeeded,
  FencingNeededShape,
  type FencingOrdered,
  FencingOrderedShape,
} from '../cluster/messages.ts'
import { type Regular, RegularShape, type Ring, RingShape } from '../totem/types.ts'

/**
 * Decides which member fences a target. The members try in turn, because a device may be reachable from some nodes only.
 *
 * Every member receives the same requests (`FencingNeeded`, `FencingOrdered`) and builds the same list of fencers. The first of them
 * passes the request to its `Fencer`, and multicasts the result (`Fenced` or `Unfenced`). All members see a failure at the same point
 * of the total order, and the next one takes over. When all have failed, the round restarts after a pause.
 *
 * `ClusterOneFencer` (cluster/models/combined-faults) checks that resources recover although a member cannot reach the device
 * (`recovers`), and `ClusterSplitLevel` checks the same for a level of two devices.
 */

const file = 'spec/cluster/fence-scheduler.mu'
const { itemAt, valueAt } = partialOps(file)

/**
 * Every member has tried and failed. `retry` is the pause before the next round, or 0 if only an operator requested the fencing.
 * (spec/cluster/fence-scheduler.mu:16)
 */
export type FencingFailed = Rec & {
  readonly kind: 'FencingFailed'
  readonly node: NodeId
  readonly action: string
  readonly fencers: List<NodeId>
  readonly retry: number
}

/**
 * The progress of one fencing. `fencers` lists the members still to try, and the first has its turn. `succeeded` holds the device
 * calls that have succeeded in this round. `failed`: a whole round has failed.
 * (spec/cluster/fence-scheduler.mu:20)
 */
export type Rotation = Rec & {
  readonly request: Request
  readonly fencers: List<NodeId>
  readonly succeeded: SortedSet<Call>
  readonly failed: boolean
}

export const FencingFailedShape: RecordShape = {
  kind: 'record',
  name: 'FencingFailed',
  tag: true,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'action', shape: { kind: 'text' } },
    { name: 'fencers', shape: { kind: 'list', of: { kind: 'node' } } },
    { name: 'retry', shape: { kind: 'duration' } },
  ],
}

export const RotationShape: RecordShape = {
  kind: 'record',
  name: 'Rotation',
  tag: false,
  fields: [
    { name: 'request', shape: RequestShape },
    { name: 'fencers', shape: { kind: 'list', of: { kind: 'node' } } },
    { name: 'succeeded', shape: { kind: 'set', of: CallShape } },
    { name: 'failed', shape: { kind: 'bool' } },
  ],
}

const retry$ = maker<Retry>('kind', 'node')
const Unfenced$ = maker<CibWord>('kind', 'node', 'done')
const Fenced$ = maker<CibWord>('kind', 'node', 'done', 'succeeded')
const Announce$ = maker<Announce>('kind', 'word')
const Rejoined$ = maker<Rejoined>('kind', 'node', 'restarted')
const FencingWithdrawn$ = maker<FencingWithdrawn>('kind', 'node')
const Rotation$ = maker<Rotation>('request', 'fencers', 'succeeded', 'failed')
const FencingWanted$ = maker<FencingWanted>('kind', 'node', 'request')
const FencingFailed$ = maker<FencingFailed>('kind', 'node', 'action', 'fencers', 'retry')

export interface FenceSchedulerConfig {
  /** The pause between two rounds. */
  readonly pause: number
}

export interface FenceSchedulerState {
  /** The current ring. */
  readonly formed: Ring | null
  /** Its members. */
  readonly joined: SortedSet<NodeId>
  /** The `since` in each node's last status report, to detect a restart of its daemon. */
  readonly incarnations: SortedMap<NodeId, number>
  /** The fencing that the transition waits for, by target. */
  readonly needed: SortedMap<NodeId, Request>
  /**
   * The fencing that operators have requested, by target. It takes precedence over `needed`, and gets only one round.
   */
  readonly ordered: SortedMap<NodeId, Request>
  /** The fencing in progress, by target. */
  readonly rotations: SortedMap<NodeId, Rotation>
  readonly armed: SortedSet<Named>
}

type FenceSchedulerGiven = Given<FenceSchedulerConfig>
type FenceSchedulerReading = Reading<FenceSchedulerConfig, FenceSchedulerState>
type FenceSchedulerWork = Work<FenceSchedulerConfig, FenceSchedulerState>

type Retry = Rec & { readonly kind: 'retry'; readonly node: NodeId }
const retry = (node: NodeId): Retry => retry$({ kind: 'retry', node })

/** The state before `start`. */
function fresh(): FenceSchedulerState {
  return {
    formed: null,
    joined: emptySet<NodeId>(),
    incarnations: emptyMap<NodeId, number>(),
    needed: emptyMap<NodeId, Request>(),
    ordered: emptyMap<NodeId, Request>(),
    rotations: emptyMap<NodeId, Rotation>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: FenceSchedulerState): Open<FenceSchedulerState> {
  return {
    formed: state.formed,
    joined: state.joined,
    incarnations: state.incarnations,
    needed: state.needed,
    ordered: state.ordered,
    rotations: state.rotations,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<FenceSchedulerWork> {
  return match<string, Reaction<FenceSchedulerWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('FencingNeeded', () => (x, { body }) => onFencingNeeded(x, body as FencingNeeded))
    .with('FencingOrdered', () => (x, { body }) => onFencingOrdered(x, body as FencingOrdered))
    .with('Reappeared', () => (x, { body }) => onReappeared(x, body as Reappeared))
    .with('retry', () => (x, { body }) => onRetry(x, body as Retry))
    .with('FencingOver', () => (x, { body }) => onFencingOver(x, body as FencingOver))
    .with('Announced', () => onlyFor(
      'word',
      ['Fenced', 'Unfenced', 'Brings'],
      'the message is for another machine',
      (x, { body }) => onAnnounced(x, body as Announced),
    ))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/fence-scheduler.mu:43 */
function onRegular(x: FenceSchedulerWork, { ring, members }: Regular): void {
  const { state } = x
  state.formed = x.wrote(13, ring)
  for (const node of keysOf(state.rotations).items) {
    x.cancel(retry(node))
  }
  state.needed = x.wrote(14, emptyMap<NodeId, Request>())
  state.ordered = x.wrote(15, emptyMap<NodeId, Request>())
  state.rotations = x.wrote(16, emptyMap<NodeId, Rotation>())
  state.joined = x.wrote(17, members)
}

/** spec/cluster/fence-scheduler.mu:57 */
function onFencingNeeded(x: FenceSchedulerWork, { requests }: FencingNeeded): void {
  const { state } = x
  state.needed = x.wrote(18, requests)
  reconcile(x)
}

/** spec/cluster/fence-scheduler.mu:61 */
function onFencingOrdered(x: FenceSchedulerWork, { node, request }: FencingOrdered): void {
  const { state } = x
  state.ordered = x.wrote(19, put(state.ordered, node, request))
  reconcile(x)
}

/**
 * A satellite's return ends an operator's request, as a new ring does for a member. Otherwise a satellite that boots faster than its
 * device answers would be rebooted for ever. (spec/cluster/fence-scheduler.mu:67)
 */
function onReappeared(x: FenceSchedulerWork, { node }: Reappeared): void {
  const { state } = x
  if (x.asked(20, has(keysOf(state.ordered), node))) {
    endOrder(x, node)
  }
}

/** spec/cluster/fence-scheduler.mu:105 */
function onRetry(x: FenceSchedulerWork, { node }: Retry): void {
  takeTurn(x, node, 0)
}

/** spec/cluster/fence-scheduler.mu:107 */
function onFencingOver(x: FenceSchedulerWork, { node, action, done: done2, succeeded }: FencingOver): void {
  x.emit(Announce$({
    kind: 'Announce',
    word: action === 'on'
      ? Unfenced$({ kind: 'Unfenced', node, done: done2 })
      : Fenced$({ kind: 'Fenced', node, done: done2, succeeded }),
  }))
}

/** spec/cluster/fence-scheduler.mu:113 */
function onAnnounced(x: FenceSchedulerWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Fenced') {
      const { node, done: done2, succeeded } = msg
      if (x.asked(21, !done2)) {
        passOn(x, node, from2, succeeded)
        break matched
      }
    }
    if (msg.kind === 'Fenced') {
      const { node: node2 } = msg
      if (x.asked(22, has(keysOf(state.ordered), node2))) {
        state.needed = x.wrote(23, dropKeys(state.needed, setOf<NodeId>([node2])))
        endOrder(x, node2)
        break matched
      }
    }
    if (msg.kind === 'Unfenced') {
      const { node: node3, done: done3 } = msg
      if (x.asked(24, !done3)) {
        passOn(x, node3, from2, emptySet<Call>())
        break matched
      }
    }
    if (msg.kind === 'Brings') {
      const { ring, report } = msg
      if (x.asked(25, same(ring, state.formed))) {
        x.emit(Rejoined$({ kind: 'Rejoined', node: from2, restarted: get(state.incarnations, from2) !== report.since }))
        state.incarnations = x.wrote(26, put(state.incarnations, from2, report.since))
        break matched
      }
    }
    {
      x.ignore('the message is for another machine')
      break matched
    }
  }
}

/** spec/cluster/fence-scheduler.mu:70 */
function endOrder(x: FenceSchedulerWork, node: NodeId): void {
  const { state } = x
  state.ordered = x.wrote(0, dropKeys(state.ordered, setOf<NodeId>([node])))
  reconcile(x)
}

/** Starts and withdraws rotations so that they match the requests. (spec/cluster/fence-scheduler.mu:76) */
function reconcile(x: FenceSchedulerWork): void {
  const { state } = x
  const requests = merge(state.needed, state.ordered)
  for (const [node, rotation] of pairs(state.rotations)) {
    if (x.asked(
      1,
      !has(keysOf(requests), node) || valueAt(requests, node, '79:40').action !== rotation.request.action,
    )) {
      state.rotations = x.wrote(2, dropKeys(state.rotations, setOf<NodeId>([node])))
      x.cancel(retry(node))
      x.emit(FencingWithdrawn$({ kind: 'FencingWithdrawn', node }))
    }
  }
  for (const [node2, request] of pairs(requests)) {
    if (x.asked(3, has(keysOf(state.rotations), node2))) {
      state.rotations = x.wrote(
        4,
        put(state.rotations, node2, alter(valueAt(state.rotations, node2, '87:9'), { request })),
      )
    } else {
      state.rotations = x.wrote(
        5,
        put(
          state.rotations,
          node2,
          Rotation$({
            request,
            fencers: fencersOf(x, node2, request.action),
            succeeded: emptySet<Call>(),
            failed: false,
          }),
        ),
      )
      takeTurn(x, node2, request.delay)
    }
  }
}

/** spec/cluster/fence-scheduler.mu:100 */
function takeTurn(x: FenceSchedulerWork, node: NodeId, delay2: number): void {
  const { self, state } = x
  const rotation = valueAt(state.rotations, node, '101:20')
  if (!x.asked(6, itemAt(rotation.fencers, 0, '102:10') === self)) return // another member has its turn
  x.emit(FencingWanted$({
    kind: 'FencingWanted',
    node,
    request: alter(rotation.request, { delay: delay2, succeeded: rotation.succeeded }),
  }))
}

/** Gives the turn to the next member after a failure, or ends the round. (spec/cluster/fence-scheduler.mu:130) */
function passOn(x: FenceSchedulerWork, node: NodeId, from2: NodeId, succeeded: SortedSet<Call>): void {
  const { config, self, state } = x
  // the request was withdrawn
  if (!x.asked(
    7,
    has(keysOf(state.rotations), node) &&
      itemAt(valueAt(state.rotations, node, '131:38').fencers, 0, '131:38') === from2,
  )) return
  const rotation = valueAt(state.rotations, node, '132:20')
  const all = fencersOf(x, node, rotation.request.action)
  const rest = subset(succeeded, rotation.succeeded)
    ? drop(rotation.fencers, 1)
    : new List<NodeId>(all.items.filter(n => n !== from2))
  if (x.asked(8, size(rest) === 0)) {
    state.rotations = x.wrote(
      9,
      put(state.rotations, node, alter(rotation, { fencers: all, succeeded: emptySet<Call>(), failed: true })),
    )
    const pause: number = has(keysOf(state.needed), node) ? config.pause : 0
    x.emit(FencingFailed$({ kind: 'FencingFailed', node, action: rotation.request.action, fencers: all, retry: pause }))
    if (x.asked(10, itemAt(all, 0, '141:10') === self)) {
      x.arm(retry(node), config.pause)
    }
    if (x.asked(11, has(keysOf(state.ordered), node))) {
      endOrder(x, node)
    }
  } else {
    state.rotations = x.wrote(
      12,
      put(state.rotations, node, alter(rotation, { fencers: rest, succeeded: union(rotation.succeeded, succeeded) })),
    )
    takeTurn(x, node, 0)
  }
}

/**
 * The order in which members try. The target comes last, because it could not report its own success and would be fenced again. A
 * member unfences itself, as disk reservations require. (spec/cluster/fence-scheduler.mu:54)
 */
function fencersOf({ state }: FenceSchedulerReading, node: NodeId, action: string): List<NodeId> {
  return action === 'on' && has(state.joined, node)
    ? List.of<NodeId>(node)
    : concat(
        toList(without(state.joined, setOf<NodeId>([node]))),
        toList(intersect(state.joined, setOf<NodeId>([node]))),
      )
}

const settings: Settings<FenceSchedulerConfig> = {
  fields: [
    { name: 'pause', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    pause: () => 10000,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 71, column: 5, text: 'ordered := ordered - { node }', field: 'ordered' },
  /* 1 */ { kind: 'if', file, line: 79, column: 10, text: 'node not in keys(requests) or requests[node].action != rotation.request.action' },
  /* 2 */ { kind: 'assign', file, line: 80, column: 9, text: 'rotations := rotations - { node }', field: 'rotations' },
  /* 3 */ { kind: 'if', file, line: 86, column: 10, text: 'node in keys(rotations)' },
  /* 4 */ { kind: 'assign', file, line: 87, column: 9, text: 'rotations[node].request := request', field: 'rotations' },
  /* 5 */ { kind: 'assign', file, line: 89, column: 9, text: 'rotations[node] := Rotation( request: request, fencers: fencersOf(node, request.action), succeeded: {}, failed: false )', field: 'rotations' },
  /* 6 */ { kind: 'when', file, line: 102, column: 10, text: 'rotation.fencers[0] == self', reason: 'another member has its turn' },
  /* 7 */ { kind: 'when', file, line: 131, column: 10, text: 'node in keys(rotations) and rotations[node].fencers[0] == from', reason: 'the request was withdrawn' },
  /* 8 */ { kind: 'if', file, line: 137, column: 8, text: 'rest == []' },
  /* 9 */ { kind: 'assign', file, line: 138, column: 7, text: 'rotations[node] := rotation with { fencers: all, succeeded: {}, failed: true }', field: 'rotations' },
  /* 10 */ { kind: 'if', file, line: 141, column: 10, text: 'all[0] == self' },
  /* 11 */ { kind: 'if', file, line: 142, column: 10, text: 'node in keys(ordered)' },
  /* 12 */ { kind: 'assign', file, line: 144, column: 7, text: 'rotations[node] := rotation with { fencers: rest, succeeded: rotation.succeeded + succeeded }', field: 'rotations' },
  /* 13 */ { kind: 'assign', file, line: 44, column: 5, text: 'formed := Some(ring)', field: 'formed' },
  /* 14 */ { kind: 'assign', file, line: 46, column: 5, text: 'needed := {}', field: 'needed' },
  /* 15 */ { kind: 'assign', file, line: 47, column: 5, text: 'ordered := {}', field: 'ordered' },
  /* 16 */ { kind: 'assign', file, line: 48, column: 5, text: 'rotations := {}', field: 'rotations' },
  /* 17 */ { kind: 'assign', file, line: 49, column: 5, text: 'joined := members', field: 'joined' },
  /* 18 */ { kind: 'assign', file, line: 58, column: 5, text: 'needed := requests', field: 'needed' },
  /* 19 */ { kind: 'assign', file, line: 62, column: 5, text: 'ordered[node] := request', field: 'ordered' },
  /* 20 */ { kind: 'if', file, line: 68, column: 8, text: 'node in keys(ordered)' },
  /* 21 */ { kind: 'where', file, line: 115, column: 43, text: 'not done' },
  /* 22 */ { kind: 'where', file, line: 116, column: 32, text: 'node in keys(ordered)' },
  /* 23 */ { kind: 'assign', file, line: 117, column: 9, text: 'needed := needed - { node }', field: 'needed' },
  /* 24 */ { kind: 'where', file, line: 120, column: 34, text: 'not done' },
  /* 25 */ { kind: 'where', file, line: 121, column: 39, text: 'Some(ring) == formed' },
  /* 26 */ { kind: 'assign', file, line: 123, column: 9, text: 'incarnations[from] := report.since', field: 'incarnations' },
]

const rules: Rules<FenceSchedulerConfig, FenceSchedulerState> = {
  state: [
    { name: 'formed', shape: { kind: 'option', of: RingShape }, durable: false },
    { name: 'joined', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'incarnations', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'needed', shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape }, durable: false },
    { name: 'ordered', shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape }, durable: false },
    { name: 'rotations', shape: { kind: 'map', key: { kind: 'node' }, of: RotationShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<FenceSchedulerState, Open<FenceSchedulerState>>(before, write),
}

/** spec/cluster/fence-scheduler.mu:22 */
export const FenceScheduler: Machine<FenceSchedulerConfig, FenceSchedulerState, {
  hears: Regular | FencingNeeded | FencingOrdered | Reappeared | FencingOver | Announced,
  emits: FencingWithdrawn | FencingWanted | FencingFailed | Announce | Rejoined,
  messages: never,
}> = {
  kind: 'machine',
  name: 'FenceScheduler',
  module: 'cluster/fence-scheduler',
  hash: '09b3e4100d05a94d2508379c72d7c52f873efdde28025c3a88241f22b4bfdb34',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'retry', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] }],
  receives: [],
  hears: [RegularShape, FencingNeededShape, FencingOrderedShape, ReappearedShape, FencingOverShape, AnnouncedShape],
  sends: [],
  emits: [FencingWithdrawnShape, FencingWantedShape, FencingFailedShape, AnnounceShape, RejoinedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
