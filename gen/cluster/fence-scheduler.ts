// Written by `npm run gen` from spec/cluster/fence-scheduler.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  keysOf,
  merge,
  pairs,
  put,
  size,
  sortBy,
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
  /** For each target, a member that was already rebooting it when this ring formed. */
  readonly rebooters: SortedMap<NodeId, NodeId>
  /** The targets that this node has fenced on this ring, until that result is delivered. */
  readonly undelivered: SortedSet<NodeId>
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
    rebooters: emptyMap<NodeId, NodeId>(),
    undelivered: emptySet<NodeId>(),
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
    rebooters: state.rebooters,
    undelivered: state.undelivered,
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
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/fence-scheduler.mu:47 */
function onRegular(x: FenceSchedulerWork, { ring, members }: Regular): void {
  const { state } = x
  state.formed = x.wrote(14, ring)
  for (const node of keysOf(state.rotations).items) {
    x.cancel(retry(node))
  }
  state.needed = x.wrote(15, emptyMap<NodeId, Request>())
  state.ordered = x.wrote(16, emptyMap<NodeId, Request>())
  state.rotations = x.wrote(17, emptyMap<NodeId, Rotation>())
  state.rebooters = x.wrote(18, emptyMap<NodeId, NodeId>())
  state.undelivered = x.wrote(19, emptySet<NodeId>())
  state.joined = x.wrote(20, members)
}

/** spec/cluster/fence-scheduler.mu:64 */
function onFencingNeeded(x: FenceSchedulerWork, { requests }: FencingNeeded): void {
  const { state } = x
  state.needed = x.wrote(21, requests)
  reconcile(x)
}

/** spec/cluster/fence-scheduler.mu:68 */
function onFencingOrdered(x: FenceSchedulerWork, { node, request }: FencingOrdered): void {
  const { state } = x
  state.ordered = x.wrote(22, put(state.ordered, node, request))
  reconcile(x)
}

/**
 * A satellite's return ends an operator's request, as a new ring does for a member. Otherwise a satellite that boots faster than its
 * device answers would be rebooted for ever. (spec/cluster/fence-scheduler.mu:74)
 */
function onReappeared(x: FenceSchedulerWork, { node }: Reappeared): void {
  const { state } = x
  if (x.asked(23, has(keysOf(state.ordered), node))) {
    endOrder(x, node)
  }
}

/** spec/cluster/fence-scheduler.mu:113 */
function onRetry(x: FenceSchedulerWork, { node }: Retry): void {
  takeTurn(x, node, 0)
}

/** spec/cluster/fence-scheduler.mu:115 */
function onFencingOver(x: FenceSchedulerWork, { node, action, done: done2, succeeded }: FencingOver): void {
  const { state } = x
  if (x.asked(24, done2 && action !== 'on')) {
    state.undelivered = x.wrote(25, union(state.undelivered, setOf<NodeId>([node])))
  }
  x.emit(Announce$({
    kind: 'Announce',
    word: action === 'on'
      ? Unfenced$({ kind: 'Unfenced', node, done: done2 })
      : Fenced$({ kind: 'Fenced', node, done: done2, succeeded }),
  }))
}

/** spec/cluster/fence-scheduler.mu:122 */
function onAnnounced(x: FenceSchedulerWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'Fenced') {
      const { node, done: done2 } = msg
      if (x.asked(26, done2 && from2 === self)) {
        state.undelivered = x.wrote(27, without(state.undelivered, setOf<NodeId>([node])))
        break matched
      }
    }
    {
      break matched
    }
  }
  matched2: {
    if (msg.kind === 'Fenced') {
      const { node: node2, done: done3, succeeded } = msg
      if (x.asked(28, !done3)) {
        passOn(x, node2, from2, succeeded)
        break matched2
      }
    }
    if (msg.kind === 'Fenced') {
      const { node: node3 } = msg
      if (x.asked(29, has(keysOf(state.ordered), node3))) {
        state.needed = x.wrote(30, dropKeys(state.needed, setOf<NodeId>([node3])))
        endOrder(x, node3)
        break matched2
      }
    }
    if (msg.kind === 'Unfenced') {
      const { node: node4, done: done4 } = msg
      if (x.asked(31, !done4)) {
        passOn(x, node4, from2, emptySet<Call>())
        break matched2
      }
    }
    if (msg.kind === 'Brings') {
      const { ring, report } = msg
      if (x.asked(32, same(ring, state.formed))) {
        x.emit(Rejoined$({ kind: 'Rejoined', node: from2, restarted: get(state.incarnations, from2) !== report.since }))
        state.incarnations = x.wrote(33, put(state.incarnations, from2, report.since))
        state.rebooters = x.wrote(
          34,
          merge(
            state.rebooters,
            mapOf<NodeId, NodeId>(keysOf(report.rebooting).items.map(target => [target, from2] as const)),
          ),
        )
        break matched2
      }
    }
    {
      x.ignore('the message is for another machine')
      break matched2
    }
  }
}

/** spec/cluster/fence-scheduler.mu:77 */
function endOrder(x: FenceSchedulerWork, node: NodeId): void {
  const { state } = x
  state.ordered = x.wrote(0, dropKeys(state.ordered, setOf<NodeId>([node])))
  reconcile(x)
}

/** Starts and withdraws rotations so that they match the requests. (spec/cluster/fence-scheduler.mu:83) */
function reconcile(x: FenceSchedulerWork): void {
  const { state } = x
  const requests = merge(state.needed, state.ordered)
  for (const [node, rotation] of pairs(state.rotations)) {
    if (x.asked(
      1,
      !has(keysOf(requests), node) || valueAt(requests, node, '86:40').action !== rotation.request.action,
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
        put(state.rotations, node2, alter(valueAt(state.rotations, node2, '94:9'), { request })),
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

/** spec/cluster/fence-scheduler.mu:107 */
function takeTurn(x: FenceSchedulerWork, node: NodeId, delay2: number): void {
  const { self, state } = x
  const rotation = valueAt(state.rotations, node, '108:20')
  if (!x.asked(6, itemAt(rotation.fencers, 0, '109:10') === self)) return // another member has its turn
  // the target has just been fenced, and that result will end the request
  if (!x.asked(7, !has(state.undelivered, node))) return
  x.emit(FencingWanted$({
    kind: 'FencingWanted',
    node,
    request: alter(rotation.request, { delay: delay2, succeeded: rotation.succeeded }),
  }))
}

/** Gives the turn to the next member after a failure, or ends the round. (spec/cluster/fence-scheduler.mu:143) */
function passOn(x: FenceSchedulerWork, node: NodeId, from2: NodeId, succeeded: SortedSet<Call>): void {
  const { config, self, state } = x
  // the request was withdrawn
  if (!x.asked(
    8,
    has(keysOf(state.rotations), node) &&
      itemAt(valueAt(state.rotations, node, '144:38').fencers, 0, '144:38') === from2,
  )) return
  const rotation = valueAt(state.rotations, node, '145:20')
  const all = fencersOf(x, node, rotation.request.action)
  const rest = subset(succeeded, rotation.succeeded)
    ? drop(rotation.fencers, 1)
    : new List<NodeId>(all.items.filter(n => n !== from2))
  if (x.asked(9, size(rest) === 0)) {
    state.rotations = x.wrote(
      10,
      put(state.rotations, node, alter(rotation, { fencers: all, succeeded: emptySet<Call>(), failed: true })),
    )
    const pause: number = has(keysOf(state.needed), node) ? config.pause : 0
    x.emit(FencingFailed$({ kind: 'FencingFailed', node, action: rotation.request.action, fencers: all, retry: pause }))
    if (x.asked(11, itemAt(all, 0, '154:10') === self)) {
      x.arm(retry(node), config.pause)
    }
    if (x.asked(12, has(keysOf(state.ordered), node))) {
      endOrder(x, node)
    }
  } else {
    state.rotations = x.wrote(
      13,
      put(state.rotations, node, alter(rotation, { fencers: rest, succeeded: union(rotation.succeeded, succeeded) })),
    )
    takeTurn(x, node, 0)
  }
}

/**
 * The order in which members try. The target comes last, because it could not report its own success and would be fenced again. A
 * member unfences itself, as disk reservations require. A member that is already rebooting the target comes first.
 * (spec/cluster/fence-scheduler.mu:60)
 */
function fencersOf({ state }: FenceSchedulerReading, node: NodeId, action: string): List<NodeId> {
  return action === 'on' && has(state.joined, node)
    ? List.of<NodeId>(node)
    : new List<NodeId>(sortBy(state.joined.items, n => [n === node, get(state.rebooters, node) !== n, n]))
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
  /* 0 */ { kind: 'assign', file, line: 78, column: 5, text: 'ordered := ordered - { node }', field: 'ordered' },
  /* 1 */ { kind: 'if', file, line: 86, column: 10, text: 'node not in keys(requests) or requests[node].action != rotation.request.action' },
  /* 2 */ { kind: 'assign', file, line: 87, column: 9, text: 'rotations := rotations - { node }', field: 'rotations' },
  /* 3 */ { kind: 'if', file, line: 93, column: 10, text: 'node in keys(rotations)' },
  /* 4 */ { kind: 'assign', file, line: 94, column: 9, text: 'rotations[node].request := request', field: 'rotations' },
  /* 5 */ { kind: 'assign', file, line: 96, column: 9, text: 'rotations[node] := Rotation( request: request, fencers: fencersOf(node, request.action), succeeded: {}, failed: false )', field: 'rotations' },
  /* 6 */ { kind: 'when', file, line: 109, column: 10, text: 'rotation.fencers[0] == self', reason: 'another member has its turn' },
  /* 7 */ { kind: 'when', file, line: 110, column: 10, text: 'node not in undelivered', reason: 'the target has just been fenced, and that result will end the request' },
  /* 8 */ { kind: 'when', file, line: 144, column: 10, text: 'node in keys(rotations) and rotations[node].fencers[0] == from', reason: 'the request was withdrawn' },
  /* 9 */ { kind: 'if', file, line: 150, column: 8, text: 'rest == []' },
  /* 10 */ { kind: 'assign', file, line: 151, column: 7, text: 'rotations[node] := rotation with { fencers: all, succeeded: {}, failed: true }', field: 'rotations' },
  /* 11 */ { kind: 'if', file, line: 154, column: 10, text: 'all[0] == self' },
  /* 12 */ { kind: 'if', file, line: 155, column: 10, text: 'node in keys(ordered)' },
  /* 13 */ { kind: 'assign', file, line: 157, column: 7, text: 'rotations[node] := rotation with { fencers: rest, succeeded: rotation.succeeded + succeeded }', field: 'rotations' },
  /* 14 */ { kind: 'assign', file, line: 48, column: 5, text: 'formed := Some(ring)', field: 'formed' },
  /* 15 */ { kind: 'assign', file, line: 50, column: 5, text: 'needed := {}', field: 'needed' },
  /* 16 */ { kind: 'assign', file, line: 51, column: 5, text: 'ordered := {}', field: 'ordered' },
  /* 17 */ { kind: 'assign', file, line: 52, column: 5, text: 'rotations := {}', field: 'rotations' },
  /* 18 */ { kind: 'assign', file, line: 53, column: 5, text: 'rebooters := {}', field: 'rebooters' },
  /* 19 */ { kind: 'assign', file, line: 54, column: 5, text: 'undelivered := {}', field: 'undelivered' },
  /* 20 */ { kind: 'assign', file, line: 55, column: 5, text: 'joined := members', field: 'joined' },
  /* 21 */ { kind: 'assign', file, line: 65, column: 5, text: 'needed := requests', field: 'needed' },
  /* 22 */ { kind: 'assign', file, line: 69, column: 5, text: 'ordered[node] := request', field: 'ordered' },
  /* 23 */ { kind: 'if', file, line: 75, column: 8, text: 'node in keys(ordered)' },
  /* 24 */ { kind: 'if', file, line: 116, column: 8, text: 'done and action != "on"' },
  /* 25 */ { kind: 'assign', file, line: 116, column: 34, text: 'undelivered := undelivered + { node }', field: 'undelivered' },
  /* 26 */ { kind: 'where', file, line: 123, column: 41, text: 'done and from == self' },
  /* 27 */ { kind: 'assign', file, line: 124, column: 7, text: 'undelivered := undelivered - { node }', field: 'undelivered' },
  /* 28 */ { kind: 'where', file, line: 127, column: 43, text: 'not done' },
  /* 29 */ { kind: 'where', file, line: 128, column: 32, text: 'node in keys(ordered)' },
  /* 30 */ { kind: 'assign', file, line: 129, column: 9, text: 'needed := needed - { node }', field: 'needed' },
  /* 31 */ { kind: 'where', file, line: 132, column: 34, text: 'not done' },
  /* 32 */ { kind: 'where', file, line: 133, column: 39, text: 'Some(ring) == formed' },
  /* 33 */ { kind: 'assign', file, line: 135, column: 9, text: 'incarnations[from] := report.since', field: 'incarnations' },
  /* 34 */ { kind: 'assign', file, line: 136, column: 9, text: 'rebooters := rebooters + { target: from for target in keys(report.rebooting) }', field: 'rebooters' },
]

const rules: Rules<FenceSchedulerConfig, FenceSchedulerState> = {
  state: [
    { name: 'formed', shape: { kind: 'option', of: RingShape }, durable: false },
    { name: 'joined', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'incarnations', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'needed', shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape }, durable: false },
    { name: 'ordered', shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape }, durable: false },
    { name: 'rotations', shape: { kind: 'map', key: { kind: 'node' }, of: RotationShape }, durable: false },
    { name: 'rebooters', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } }, durable: false },
    { name: 'undelivered', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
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
  hash: 'bc65a4bf8124efbc0999e147d703cccb0de6d44680c806ceab33355e9e8e731b',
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
