// Written by `npm run gen` from spec/cluster/fencer.mu. Do not edit.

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
  first,
  has,
  keysOf,
  put,
  subset,
  union,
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
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type Call,
  CallShape,
  type Topology,
  TopologyShape,
  callsOf,
  levelsOf,
  queriesOf,
} from '../cluster/fence-levels.ts'
import { type Regular, RegularShape } from '../types.ts'

/**
 * The fencer of one node, in the role of pacemaker-fenced. It calls fence devices level by level, and decides whether their answers
 * prove that the target is fenced. It sends no messages: `cluster/fence-scheduler` coordinates the members.
 *
 * After `FencingWanted` and any delay, the fencer obtains the target's topology (`Survey`), and makes the calls of the lowest level
 * one at a time (`Shoot`, `Shot`). If a level fails, it tries the next, and finally the target's watchdog. It reports the result in
 * `FencingOver`. If the target may have rejoined during an attempt, a success proves nothing, and the attempt is repeated if it is
 * still wanted.
 *
 * `FencerLevels` (models/fencer) checks that a success is reported only if the target was really fenced (`reallyFenced`), and that
 * levels are tried in order (`lowestFirst`). The controller's models, such as `ClusterPart`, check `reallyOff` from `promises`.
 */

const file = 'spec/cluster/fencer.mu'
const { delay, int, itemAt, unmatched, valueAt } = partialOps(file)

/**
 * A request to fence the node called `name`. `action` is reboot, off, or on for unfencing. Times are in milliseconds. This node may
 * not use the `barred` devices. The `succeeded` calls have been made already, possibly by other nodes, so no single node has to reach
 * all devices of a level. (spec/cluster/fencer.mu:18)
 */
export type Request = Rec & {
  readonly name: string
  readonly action: string
  readonly timeout: number
  readonly delay: number
  readonly barred: SortedSet<string>
  readonly succeeded: SortedSet<Call>
}

/**
 * From the fence scheduler: it is this node's turn. The request stands until it is answered or withdrawn, or a new ring is installed.
 * (spec/cluster/fencer.mu:21)
 */
export type FencingWanted = Rec & { readonly kind: 'FencingWanted'; readonly node: NodeId; readonly request: Request }

/** spec/cluster/fencer.mu:22 */
export type FencingWithdrawn = Rec & { readonly kind: 'FencingWithdrawn'; readonly node: NodeId }

/** The result of this node's attempt. (spec/cluster/fencer.mu:24) */
export type FencingOver = Rec & {
  readonly kind: 'FencingOver'
  readonly node: NodeId
  readonly action: string
  readonly done: boolean
  readonly succeeded: SortedSet<Call>
}

/**
 * A node has reported on a new ring. `restarted`: its daemon is a different incarnation from the one last seen.
 * (spec/cluster/fencer.mu:26)
 */
export type Rejoined = Rec & { readonly kind: 'Rejoined'; readonly node: NodeId; readonly restarted: boolean }

/** A satellite has reported its state, and may soon run resources. (spec/cluster/fencer.mu:28) */
export type Reappeared = Rec & { readonly kind: 'Reappeared'; readonly node: NodeId }

/**
 * The devices have switched off a node that had returned during the attempt. That is no proof of fencing, but the node is probably
 * down. (spec/cluster/fencer.mu:31)
 */
export type SwitchedOffLate = Rec & { readonly kind: 'SwitchedOffLate'; readonly node: NodeId }

/**
 * Asks the runtime for the target's levels and devices, from the CIB's text and the agents' metadata. `Surveyed` is the answer.
 * (spec/cluster/fencer.mu:33)
 */
export type Survey = Rec & { readonly kind: 'Survey'; readonly node: NodeId }

/** spec/cluster/fencer.mu:34 */
export type Surveyed = Rec & { readonly kind: 'Surveyed'; readonly node: NodeId; readonly topology: Topology }

/** Asks the runtime to call a fence agent. `Shot` is the result. (spec/cluster/fencer.mu:36) */
export type Shoot = Rec & {
  readonly kind: 'Shoot'
  readonly device: string
  readonly node: NodeId
  readonly name: string
  readonly action: string
  readonly timeout: number
}

/** spec/cluster/fencer.mu:37 */
export type Shot = Rec & {
  readonly kind: 'Shot'
  readonly device: string
  readonly node: NodeId
  readonly done: boolean
}

/**
 * From `cluster/watchdog`: the nodes for which watchdog fencing is available as the last level.
 * (spec/cluster/fencer.mu:39)
 */
export type SelfFencing = Rec & { readonly kind: 'SelfFencing'; readonly nodes: SortedSet<NodeId> }

/**
 * To `cluster/watchdog`: wait, on this ring, until the node's watchdog has reset it. `ResetOver` is the result.
 * (spec/cluster/fencer.mu:41)
 */
export type AwaitReset = Rec & { readonly kind: 'AwaitReset'; readonly node: NodeId }

/** spec/cluster/fencer.mu:42 */
export type ResetOver = Rec & { readonly kind: 'ResetOver'; readonly node: NodeId; readonly done: boolean }

/**
 * An attempt to fence one target.
 *
 * - `calls`: the remaining calls of the current level. The first is in progress.
 * - `fallbacks`: the levels that have not been tried.
 * - `void`: the target may have run resources since the attempt began, so a success proves nothing.
 * - `revivable`: `Rejoined` may clear `void`. This is false once the target has restarted, or if a device provides unfencing.
 * (spec/cluster/fencer.mu:53)
 */
export type Attempt = Rec & {
  readonly request: Request
  readonly calls: List<Call>
  readonly fallbacks: List<List<Call>>
  readonly void: boolean
  readonly revivable: boolean
}

export const RequestShape: RecordShape = {
  kind: 'record',
  name: 'Request',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'action', shape: { kind: 'text' } },
    { name: 'timeout', shape: { kind: 'int' } },
    { name: 'delay', shape: { kind: 'int' } },
    { name: 'barred', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'succeeded', shape: { kind: 'set', of: CallShape } },
  ],
}

export const FencingWantedShape: RecordShape = {
  kind: 'record',
  name: 'FencingWanted',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'request', shape: RequestShape }],
}

export const FencingWithdrawnShape: RecordShape = {
  kind: 'record',
  name: 'FencingWithdrawn',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const FencingOverShape: RecordShape = {
  kind: 'record',
  name: 'FencingOver',
  tag: true,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'action', shape: { kind: 'text' } },
    { name: 'done', shape: { kind: 'bool' } },
    { name: 'succeeded', shape: { kind: 'set', of: CallShape } },
  ],
}

export const RejoinedShape: RecordShape = {
  kind: 'record',
  name: 'Rejoined',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'restarted', shape: { kind: 'bool' } }],
}

export const ReappearedShape: RecordShape = {
  kind: 'record',
  name: 'Reappeared',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const SwitchedOffLateShape: RecordShape = {
  kind: 'record',
  name: 'SwitchedOffLate',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const SurveyShape: RecordShape = {
  kind: 'record',
  name: 'Survey',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const SurveyedShape: RecordShape = {
  kind: 'record',
  name: 'Surveyed',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'topology', shape: TopologyShape }],
}

export const ShootShape: RecordShape = {
  kind: 'record',
  name: 'Shoot',
  tag: true,
  fields: [
    { name: 'device', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'name', shape: { kind: 'text' } },
    { name: 'action', shape: { kind: 'text' } },
    { name: 'timeout', shape: { kind: 'int' } },
  ],
}

export const ShotShape: RecordShape = {
  kind: 'record',
  name: 'Shot',
  tag: true,
  fields: [
    { name: 'device', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'done', shape: { kind: 'bool' } },
  ],
}

export const SelfFencingShape: RecordShape = {
  kind: 'record',
  name: 'SelfFencing',
  tag: true,
  fields: [{ name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const AwaitResetShape: RecordShape = {
  kind: 'record',
  name: 'AwaitReset',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const ResetOverShape: RecordShape = {
  kind: 'record',
  name: 'ResetOver',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'done', shape: { kind: 'bool' } }],
}

export const AttemptShape: RecordShape = {
  kind: 'record',
  name: 'Attempt',
  tag: false,
  fields: [
    { name: 'request', shape: RequestShape },
    { name: 'calls', shape: { kind: 'list', of: CallShape } },
    { name: 'fallbacks', shape: { kind: 'list', of: { kind: 'list', of: CallShape } } },
    { name: 'void', shape: { kind: 'bool' } },
    { name: 'revivable', shape: { kind: 'bool' } },
  ],
}

const Call$ = maker<Call>('device', 'action', 'required')
const delay$ = maker<Delay>('kind', 'node')
const Survey$ = maker<Survey>('kind', 'node')
const Attempt$ = maker<Attempt>('request', 'calls', 'fallbacks', 'void', 'revivable')
const FencingOver$ = maker<FencingOver>('kind', 'node', 'action', 'done', 'succeeded')
const SwitchedOffLate$ = maker<SwitchedOffLate>('kind', 'node')
const AwaitReset$ = maker<AwaitReset>('kind', 'node')
const Shot$ = maker<Shot>('kind', 'device', 'node', 'done')
const Shoot$ = maker<Shoot>('kind', 'device', 'node', 'name', 'action', 'timeout')

/** Stands for watchdog fencing in `succeeded`. No resource can have this name. */
export const selfReset: Call = Call$({ device: '#watchdog', action: 'reboot', required: true })

export interface FencerConfig {}

export interface FencerState {
  /** The members of the current ring. */
  readonly heard: SortedSet<NodeId>
  /** The open requests, by target. */
  readonly wanted: SortedMap<NodeId, Request>
  /** The attempts in progress, by target. They outlast rings, because fencing a member causes a new ring. */
  readonly attempts: SortedMap<NodeId, Attempt>
  /** The nodes from the last `SelfFencing`. */
  readonly selfFencing: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type FencerGiven = Given<FencerConfig>
type FencerReading = Reading<FencerConfig, FencerState>
type FencerWork = Work<FencerConfig, FencerState>

/** The request's delay, from `priority-fencing-delay`. */
type Delay = Rec & { readonly kind: 'delay'; readonly node: NodeId }
const delayTimer = (node: NodeId): Delay => delay$({ kind: 'delay', node })

/** The state before `start`. */
function fresh(): FencerState {
  return {
    heard: emptySet<NodeId>(),
    wanted: emptyMap<NodeId, Request>(),
    attempts: emptyMap<NodeId, Attempt>(),
    selfFencing: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: FencerState): Open<FencerState> {
  return {
    heard: state.heard,
    wanted: state.wanted,
    attempts: state.attempts,
    selfFencing: state.selfFencing,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<FencerWork> {
  return match<string, Reaction<FencerWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Rejoined', () => (x, { body }) => onRejoined(x, body as Rejoined))
    .with('Reappeared', () => (x, { body }) => onReappeared(x, body as Reappeared))
    .with('FencingWanted', () => (x, { body }) => onFencingWanted(x, body as FencingWanted))
    .with('FencingWithdrawn', () => (x, { body }) => onFencingWithdrawn(x, body as FencingWithdrawn))
    .with('delay', () => (x, { body }) => onDelay(x, body as Delay))
    .with('Surveyed', () => (x, { body }) => onSurveyed(x, body as Surveyed))
    .with('SelfFencing', () => (x, { body }) => onSelfFencing(x, body as SelfFencing))
    .with('ResetOver', () => (x, { body }) => onResetOver(x, body as ResetOver))
    .with('Shot', () => (x, { body }) => onShot(x, body as Shot))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/fencer.mu:69 */
function onRegular(x: FencerWork, { members }: Regular): void {
  const { state } = x
  for (const node of keysOf(state.wanted).items) {
    x.cancel(delayTimer(node))
  }
  state.wanted = x.wrote(13, emptyMap<NodeId, Request>())
  for (const node2 of keysOf(state.attempts).items) {
    if (x.asked(14, has(members, node2) || !subset(members, state.heard))) {
      state.attempts = x.wrote(
        15,
        put(state.attempts, node2, alter(valueAt(state.attempts, node2, '74:56'), { void: true })),
      )
    }
  }
  state.heard = x.wrote(16, members)
}

/**
 * If the same daemon is still running, the reboot in progress has not happened yet. Its success will then come after everything that
 * this daemon has done, so the attempt is valid again. (spec/cluster/fencer.mu:81)
 */
function onRejoined(x: FencerWork, { node, restarted }: Rejoined): void {
  const { state } = x
  if (!x.asked(17, has(keysOf(state.attempts), node))) return x.refuse(17) // nobody fences it
  state.attempts = x.wrote(
    18,
    put(
      state.attempts,
      node,
      alter(valueAt(state.attempts, node, '83:5'), {
        revivable: valueAt(state.attempts, node, '83:33').revivable && !restarted,
      }),
    ),
  )
  if (x.asked(
    19,
    valueAt(state.attempts, node, '84:8').revivable &&
      itemAt(valueAt(state.attempts, node, '84:37').calls, 0, '84:37').action === 'reboot',
  )) {
    state.attempts = x.wrote(
      20,
      put(state.attempts, node, alter(valueAt(state.attempts, node, '85:7'), { void: false })),
    )
  }
}

/** spec/cluster/fencer.mu:89 */
function onReappeared(x: FencerWork, { node }: Reappeared): void {
  const { state } = x
  if (!x.asked(21, has(keysOf(state.attempts), node))) return x.refuse(21) // nobody fences it
  state.attempts = x.wrote(22, put(state.attempts, node, alter(valueAt(state.attempts, node, '91:5'), { void: true })))
}

/** spec/cluster/fencer.mu:94 */
function onFencingWanted(x: FencerWork, { node, request }: FencingWanted): void {
  const { state } = x
  state.wanted = x.wrote(23, put(state.wanted, node, request))
  begin(x, node)
}

/** spec/cluster/fencer.mu:98 */
function onFencingWithdrawn(x: FencerWork, { node }: FencingWithdrawn): void {
  const { state } = x
  x.cancel(delayTimer(node))
  state.wanted = x.wrote(24, dropKeys(state.wanted, setOf<NodeId>([node])))
}

/** spec/cluster/fencer.mu:112 */
function onDelay(x: FencerWork, { node }: Delay): void {
  x.emit(Survey$({ kind: 'Survey', node }))
}

/** spec/cluster/fencer.mu:114 */
function onSurveyed(x: FencerWork, { node, topology }: Surveyed): void {
  const { state } = x
  // a new ring came in between
  if (!x.asked(25, has(keysOf(state.wanted), node) && !has(keysOf(state.attempts), node))) return x.refuse(25)
  const request = valueAt(state.wanted, node, '116:19')
  const levels = new List<List<Call>>(
    levelsOf(topology, request.action).items.map(l => concat(queriesOf(l), callsOf(l, request.action))),
  )
  state.attempts = x.wrote(
    26,
    put(
      state.attempts,
      node,
      Attempt$({
        request,
        calls: List.of<Call>(),
        fallbacks: levels,
        void: false,
        revivable: !topology.devices.items.some(d => d.unfences),
      }),
    ),
  )
  nextLevel(x, node)
}

/** spec/cluster/fencer.mu:151 */
function onSelfFencing(x: FencerWork, { nodes }: SelfFencing): void {
  const { state } = x
  state.selfFencing = x.wrote(27, nodes)
}

/** spec/cluster/fencer.mu:152 */
function onResetOver(x: FencerWork, { node, done: done2 }: ResetOver): void {
  const { state } = x
  // it was withdrawn
  if (!x.asked(
    28,
    has(keysOf(state.wanted), node) && valueAt(state.wanted, node, '153:35').action !== 'on',
  )) return x.refuse(28)
  x.emit(FencingOver$({
    kind: 'FencingOver',
    node,
    action: valueAt(state.wanted, node, '154:36').action,
    done: done2,
    succeeded: done2 ? setOf<Call>([selfReset]) : emptySet<Call>(),
  }))
  state.wanted = x.wrote(29, dropKeys(state.wanted, setOf<NodeId>([node])))
}

/** spec/cluster/fencer.mu:175 */
function onShot(x: FencerWork, { device, node, done: done2 }: Shot): void {
  const { state } = x
  // nobody called it
  if (!x.asked(
    30,
    has(keysOf(state.attempts), node) &&
      itemAt(valueAt(state.attempts, node, '176:37').calls, 0, '176:37').device === device,
  )) return x.refuse(30)
  const attempt = valueAt(state.attempts, node, '177:19')
  if (x.asked(31, done2)) {
    state.attempts = x.wrote(
      32,
      put(
        state.attempts,
        node,
        alter(valueAt(state.attempts, node, '178:15'), {
          request: alter(valueAt(state.attempts, node, '178:15').request, {
            succeeded: union(attempt.request.succeeded, setOf<Call>([itemAt(attempt.calls, 0, '178:81')])),
          }),
        }),
      ),
    )
  }
  const last2 = itemAt(attempt.calls, 0, '179:16').required && !drop(attempt.calls, 1).items.some(c => c.required)
  if (x.asked(33, done2 && last2 && attempt.void && attempt.request.action !== 'on')) {
    x.emit(SwitchedOffLate$({ kind: 'SwitchedOffLate', node }))
  }
  if (x.asked(34, done2 || !itemAt(attempt.calls, 0, '183:20').required)) {
    call(x, node, new List<Call>(drop(attempt.calls, 1).items.filter(c2 => !(attempt.void && c2.required))))
  } else {
    nextLevel(x, node)
  }
}

/** spec/cluster/fencer.mu:103 */
function begin(x: FencerWork, node: NodeId): void {
  const { state } = x
  if (!x.asked(0, has(keysOf(state.wanted), node))) return // nobody wants it any more
  if (!x.asked(1, !has(keysOf(state.attempts), node))) return // one attempt at a time
  if (x.asked(2, valueAt(state.wanted, node, '106:8').delay > 0)) {
    x.arm(delayTimer(node), delay(int(valueAt(state.wanted, node, '107:27').delay * 1, '107:27'), '107:7'))
  } else {
    x.emit(Survey$({ kind: 'Survey', node }))
  }
}

/**
 * Starts the next level, falls back on the watchdog after the last, or fails the attempt.
 * (spec/cluster/fencer.mu:129)
 */
function nextLevel(x: FencerWork, node: NodeId): void {
  const { state } = x
  const attempt = valueAt(state.attempts, node, '130:19')
  const level = first(attempt.fallbacks)
  matched: {
    if (level !== null) {
      if (x.asked(3, isWanted(x, node) && !attempt.void)) {
        state.attempts = x.wrote(
          4,
          put(
            state.attempts,
            node,
            alter(valueAt(state.attempts, node, '133:9'), { fallbacks: drop(attempt.fallbacks, 1) }),
          ),
        )
        call(x, node, new List<Call>(level.items.filter(c => !has(attempt.request.succeeded, c))))
        break matched
      }
    }
    if (level === null) {
      if (x.asked(
        5,
        isWanted(x, node) && !attempt.void && attempt.request.action !== 'on' && has(state.selfFencing, node),
      )) {
        state.attempts = x.wrote(6, dropKeys(state.attempts, setOf<NodeId>([node])))
        x.emit(AwaitReset$({ kind: 'AwaitReset', node }))
        break matched
      }
    }
    {
      finish(x, node, false)
      break matched
    }
  }
}

/**
 * Makes the next call of a level, or succeeds if none is left. A call of a barred device fails at once.
 * (spec/cluster/fencer.mu:159)
 */
function call(x: FencerWork, node: NodeId, calls: List<Call>): void {
  const { state } = x
  state.attempts = x.wrote(7, put(state.attempts, node, alter(valueAt(state.attempts, node, '160:5'), { calls })))
  const request = valueAt(state.attempts, node, '161:19').request
  const c = first(calls)
  matched: {
    if (c === null) {
      finish(x, node, true)
      break matched
    }
    if (c !== null) {
      if (x.asked(8, has(request.barred, c.device))) {
        x.emit(Shot$({ kind: 'Shot', device: c.device, node, done: false }))
        break matched
      }
    }
    if (c !== null) {
      x.emit(Shoot$({
        kind: 'Shoot',
        device: c.device,
        node,
        name: request.name,
        action: c.action,
        timeout: request.timeout,
      }))
      break matched
    }
    unmatched('162:5')
  }
}

/**
 * Ends an attempt. A valid success is reported even if the request was withdrawn. If an open request remains unanswered, a new
 * attempt begins. (spec/cluster/fencer.mu:193)
 */
function finish(x: FencerWork, node: NodeId, done2: boolean): void {
  const { state } = x
  const attempt = valueAt(state.attempts, node, '194:19')
  const answers = isWanted(x, node) && !attempt.void
  if (x.asked(9, answers || done2 && !attempt.void)) {
    x.emit(FencingOver$({
      kind: 'FencingOver',
      node,
      action: attempt.request.action,
      done: done2,
      succeeded: attempt.request.succeeded,
    }))
  }
  state.attempts = x.wrote(10, dropKeys(state.attempts, setOf<NodeId>([node])))
  if (x.asked(11, answers)) {
    state.wanted = x.wrote(12, dropKeys(state.wanted, setOf<NodeId>([node])))
  } else {
    begin(x, node)
  }
}

/**
 * Whether the attempt still answers an open request. An off also answers a request to reboot: a node that an operator switches off
 * is lost before the device answers, and must not be rebooted because of that. (spec/cluster/fencer.mu:145)
 */
function isWanted({ state }: FencerReading, node: NodeId): boolean {
  const action = valueAt(state.attempts, node, '146:18').request.action
  return has(keysOf(state.wanted), node) &&
    (valueAt(state.wanted, node, '148:33').action === action ||
      action === 'off' && valueAt(state.wanted, node, '148:86').action === 'reboot')
}

const settings: Settings<FencerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 104, column: 10, text: 'node in keys(wanted)', reason: 'nobody wants it any more' },
  /* 1 */ { kind: 'when', file, line: 105, column: 10, text: 'node not in keys(attempts)', reason: 'one attempt at a time' },
  /* 2 */ { kind: 'if', file, line: 106, column: 8, text: 'wanted[node].delay > 0' },
  /* 3 */ { kind: 'where', file, line: 132, column: 25, text: 'isWanted(node) and not attempt.void' },
  /* 4 */ { kind: 'assign', file, line: 133, column: 9, text: 'attempts[node].fallbacks := drop(attempt.fallbacks, 1)', field: 'attempts' },
  /* 5 */ { kind: 'where', file, line: 136, column: 18, text: 'isWanted(node) and not attempt.void and attempt.request.action != "on" and node in selfFencing' },
  /* 6 */ { kind: 'assign', file, line: 137, column: 9, text: 'attempts := attempts - { node }', field: 'attempts' },
  /* 7 */ { kind: 'assign', file, line: 160, column: 5, text: 'attempts[node].calls := calls', field: 'attempts' },
  /* 8 */ { kind: 'where', file, line: 164, column: 21, text: 'c.device in request.barred' },
  /* 9 */ { kind: 'if', file, line: 196, column: 8, text: 'answers or done and not attempt.void' },
  /* 10 */ { kind: 'assign', file, line: 199, column: 5, text: 'attempts := attempts - { node }', field: 'attempts' },
  /* 11 */ { kind: 'if', file, line: 200, column: 8, text: 'answers' },
  /* 12 */ { kind: 'assign', file, line: 200, column: 18, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 13 */ { kind: 'assign', file, line: 71, column: 5, text: 'wanted := {}', field: 'wanted' },
  /* 14 */ { kind: 'if', file, line: 74, column: 10, text: 'node in members or not members subset heard' },
  /* 15 */ { kind: 'assign', file, line: 74, column: 56, text: 'attempts[node].void := true', field: 'attempts' },
  /* 16 */ { kind: 'assign', file, line: 76, column: 5, text: 'heard := members', field: 'heard' },
  /* 17 */ { kind: 'when', file, line: 82, column: 10, text: 'node in keys(attempts)', reason: 'nobody fences it' },
  /* 18 */ { kind: 'assign', file, line: 83, column: 5, text: 'attempts[node].revivable := attempts[node].revivable and not restarted', field: 'attempts' },
  /* 19 */ { kind: 'if', file, line: 84, column: 8, text: 'attempts[node].revivable and attempts[node].calls[0].action == "reboot"' },
  /* 20 */ { kind: 'assign', file, line: 85, column: 7, text: 'attempts[node].void := false', field: 'attempts' },
  /* 21 */ { kind: 'when', file, line: 90, column: 10, text: 'node in keys(attempts)', reason: 'nobody fences it' },
  /* 22 */ { kind: 'assign', file, line: 91, column: 5, text: 'attempts[node].void := true', field: 'attempts' },
  /* 23 */ { kind: 'assign', file, line: 95, column: 5, text: 'wanted[node] := request', field: 'wanted' },
  /* 24 */ { kind: 'assign', file, line: 100, column: 5, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 25 */ { kind: 'when', file, line: 115, column: 10, text: 'node in keys(wanted) and node not in keys(attempts)', reason: 'a new ring came in between' },
  /* 26 */ { kind: 'assign', file, line: 118, column: 5, text: 'attempts[node] := Attempt( request: request, calls: [], fallbacks: levels, void: false, revivable: no d in topology.devices: d.unfences )', field: 'attempts' },
  /* 27 */ { kind: 'assign', file, line: 151, column: 27, text: 'selfFencing := nodes', field: 'selfFencing' },
  /* 28 */ { kind: 'when', file, line: 153, column: 10, text: 'node in keys(wanted) and wanted[node].action != "on"', reason: 'it was withdrawn' },
  /* 29 */ { kind: 'assign', file, line: 155, column: 5, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 30 */ { kind: 'when', file, line: 176, column: 10, text: 'node in keys(attempts) and attempts[node].calls[0].device == device', reason: 'nobody called it' },
  /* 31 */ { kind: 'if', file, line: 178, column: 8, text: 'done' },
  /* 32 */ { kind: 'assign', file, line: 178, column: 15, text: 'attempts[node].request.succeeded := attempt.request.succeeded + { attempt.calls[0] }', field: 'attempts' },
  /* 33 */ { kind: 'if', file, line: 180, column: 8, text: 'done and last and attempt.void and attempt.request.action != "on"' },
  /* 34 */ { kind: 'if', file, line: 183, column: 8, text: 'done or not attempt.calls[0].required' },
]

const rules: Rules<FencerConfig, FencerState> = {
  state: [
    { name: 'heard', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'wanted', shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape }, durable: false },
    { name: 'attempts', shape: { kind: 'map', key: { kind: 'node' }, of: AttemptShape }, durable: false },
    { name: 'selfFencing', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<FencerState, Open<FencerState>>(before, write),
}

/** spec/cluster/fencer.mu:55 */
export const Fencer: Machine<FencerConfig, FencerState, {
  hears: Regular | Rejoined | Reappeared | FencingWanted | FencingWithdrawn | Surveyed | SelfFencing | ResetOver | Shot,
  emits: Survey | AwaitReset | Shot | Shoot | FencingOver | SwitchedOffLate,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Fencer',
  module: 'cluster/fencer',
  hash: '4e792db3249eb181761b0954a73f42c964927de97f75282493df0bccd1399fe2',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'delay', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] }],
  receives: [],
  hears: [
    RegularShape,
    RejoinedShape,
    ReappearedShape,
    FencingWantedShape,
    FencingWithdrawnShape,
    SurveyedShape,
    SelfFencingShape,
    ResetOverShape,
    ShotShape,
  ],
  sends: [],
  emits: [SurveyShape, AwaitResetShape, ShotShape, ShootShape, FencingOverShape, SwitchedOffLateShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
