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
  size,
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
import { type Regular, RegularShape } from '../totem/types.ts'

/**
 * The fencer of one node, in the role of pacemaker-fenced. It calls fence devices level by level, and decides whether their answers
 * prove that the target is fenced. It sends no messages: `cluster/fence-scheduler` coordinates the members.
 *
 * After `FencingWanted` and any delay, the fencer obtains the target's topology (`QueryTopology`), and makes the calls of the lowest
 * level one at a time (`CallFenceAgent`, `FenceAgentResult`). If a level fails, it tries the next, and finally the target's watchdog.
 * It reports the result in `FencingOver`. If the target may have rejoined during an attempt, a success proves nothing, and the attempt
 * is repeated if it is still wanted.
 *
 * `FencerLevels` (cluster/models/fencer) checks that a success is reported only if the target was really fenced (`reallyFenced`), and
 * that levels are tried in order (`lowestFirst`). `FencersOverlap` and the controller's models, such as `ClusterPart`, check
 * `reallyOff` from `cluster/properties`.
 */

const file = 'spec/cluster/fencer.mu'
const { delay, int, itemAt, unmatched, valueAt } = partialOps(file)

/**
 * A request to fence the node called `name`. `action` is reboot, off, or on for unfencing. Times are in milliseconds. This node may
 * not use the `barred` devices. The `succeeded` calls have been made already, possibly by other nodes, so no single node has to reach
 * all devices of a level. (spec/cluster/fencer.mu:19)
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
 * (spec/cluster/fencer.mu:22)
 */
export type FencingWanted = Rec & { readonly kind: 'FencingWanted'; readonly node: NodeId; readonly request: Request }

/** spec/cluster/fencer.mu:23 */
export type FencingWithdrawn = Rec & { readonly kind: 'FencingWithdrawn'; readonly node: NodeId }

/** The result of this node's attempt. (spec/cluster/fencer.mu:25) */
export type FencingOver = Rec & {
  readonly kind: 'FencingOver'
  readonly node: NodeId
  readonly action: string
  readonly done: boolean
  readonly succeeded: SortedSet<Call>
}

/**
 * A node has reported on a new ring. `restarted`: its daemon is a different incarnation from the one last seen.
 * (spec/cluster/fencer.mu:27)
 */
export type Rejoined = Rec & { readonly kind: 'Rejoined'; readonly node: NodeId; readonly restarted: boolean }

/** A satellite has reported its state, and may soon run resources. (spec/cluster/fencer.mu:29) */
export type Reappeared = Rec & { readonly kind: 'Reappeared'; readonly node: NodeId }

/**
 * The devices have switched off a node that had returned during the attempt. That is no proof of fencing, but the node is probably
 * down. (spec/cluster/fencer.mu:32)
 */
export type SwitchedOffLate = Rec & { readonly kind: 'SwitchedOffLate'; readonly node: NodeId }

/**
 * An attempt was abandoned after these devices had switched off their power supplies of the node.
 * (spec/cluster/fencer.mu:34)
 */
export type LeftSwitchedOff = Rec & {
  readonly kind: 'LeftSwitchedOff'
  readonly node: NodeId
  readonly devices: SortedSet<string>
}

/**
 * Asks the runtime for the target's levels and devices, from the CIB's text and the agents' metadata. `TopologyResult` is the answer.
 * (spec/cluster/fencer.mu:36)
 */
export type Survey = Rec & { readonly kind: 'Survey'; readonly node: NodeId }

/** spec/cluster/fencer.mu:37 */
export type Surveyed = Rec & { readonly kind: 'Surveyed'; readonly node: NodeId; readonly topology: Topology }

/** Asks the runtime to call a fence agent. `FenceAgentResult` is the result. (spec/cluster/fencer.mu:39) */
export type Shoot = Rec & {
  readonly kind: 'Shoot'
  readonly device: string
  readonly node: NodeId
  readonly name: string
  readonly action: string
  readonly timeout: number
}

/** spec/cluster/fencer.mu:40 */
export type Shot = Rec & {
  readonly kind: 'Shot'
  readonly device: string
  readonly node: NodeId
  readonly done: boolean
}

/**
 * From `cluster/watchdog`: the nodes for which watchdog fencing is available as the last level.
 * (spec/cluster/fencer.mu:42)
 */
export type SelfFencing = Rec & { readonly kind: 'SelfFencing'; readonly nodes: SortedSet<NodeId> }

/**
 * To `cluster/watchdog`: wait, on this ring, until the node's watchdog has reset it. `ResetOver` is the result.
 * (spec/cluster/fencer.mu:44)
 */
export type AwaitReset = Rec & { readonly kind: 'AwaitReset'; readonly node: NodeId }

/** spec/cluster/fencer.mu:45 */
export type ResetOver = Rec & { readonly kind: 'ResetOver'; readonly node: NodeId; readonly done: boolean }

/**
 * An attempt to fence one target.
 *
 * - `calls`: the remaining calls of the current level. The first is in progress.
 * - `fallbacks`: the levels that have not been tried.
 * - `void`: the target may have run resources since the attempt began, so a success proves nothing.
 * - `revivable`: `Rejoined` may clear `void`. This is false once the target has restarted, or if a device provides unfencing.
 * (spec/cluster/fencer.mu:56)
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

export const LeftSwitchedOffShape: RecordShape = {
  kind: 'record',
  name: 'LeftSwitchedOff',
  tag: true,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'devices', shape: { kind: 'set', of: { kind: 'text' } } },
  ],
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
const LeftSwitchedOff$ = maker<LeftSwitchedOff>('kind', 'node', 'devices')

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

/** spec/cluster/fencer.mu:72 */
function onRegular(x: FencerWork, { members }: Regular): void {
  const { state } = x
  for (const node of keysOf(state.wanted).items) {
    x.cancel(delayTimer(node))
  }
  state.wanted = x.wrote(14, emptyMap<NodeId, Request>())
  for (const node2 of keysOf(state.attempts).items) {
    if (x.asked(15, has(members, node2) || !subset(members, state.heard))) {
      state.attempts = x.wrote(
        16,
        put(state.attempts, node2, alter(valueAt(state.attempts, node2, '77:65'), { void: true })),
      )
    }
  }
  state.heard = x.wrote(17, members)
}

/**
 * If the same daemon is still running, the reboot in progress has not happened yet. Its success will then come after everything that
 * this daemon has done, so the attempt is valid again. (spec/cluster/fencer.mu:84)
 */
function onRejoined(x: FencerWork, { node, restarted }: Rejoined): void {
  const { state } = x
  if (!x.asked(18, has(keysOf(state.attempts), node))) return x.refuse(18) // this node is not fencing the target
  state.attempts = x.wrote(
    19,
    put(
      state.attempts,
      node,
      alter(valueAt(state.attempts, node, '86:5'), {
        revivable: valueAt(state.attempts, node, '86:33').revivable && !restarted,
      }),
    ),
  )
  if (x.asked(
    20,
    valueAt(state.attempts, node, '87:8').revivable &&
      itemAt(valueAt(state.attempts, node, '87:37').calls, 0, '87:37').action === 'reboot',
  )) {
    state.attempts = x.wrote(
      21,
      put(state.attempts, node, alter(valueAt(state.attempts, node, '88:7'), { void: false })),
    )
  }
}

/** spec/cluster/fencer.mu:92 */
function onReappeared(x: FencerWork, { node }: Reappeared): void {
  const { state } = x
  if (!x.asked(22, has(keysOf(state.attempts), node))) return x.refuse(22) // this node is not fencing the target
  state.attempts = x.wrote(23, put(state.attempts, node, alter(valueAt(state.attempts, node, '94:5'), { void: true })))
}

/** spec/cluster/fencer.mu:97 */
function onFencingWanted(x: FencerWork, { node, request }: FencingWanted): void {
  const { state } = x
  state.wanted = x.wrote(24, put(state.wanted, node, request))
  begin(x, node)
}

/** spec/cluster/fencer.mu:101 */
function onFencingWithdrawn(x: FencerWork, { node }: FencingWithdrawn): void {
  const { state } = x
  x.cancel(delayTimer(node))
  state.wanted = x.wrote(25, dropKeys(state.wanted, setOf<NodeId>([node])))
}

/** spec/cluster/fencer.mu:115 */
function onDelay(x: FencerWork, { node }: Delay): void {
  x.emit(Survey$({ kind: 'Survey', node }))
}

/** spec/cluster/fencer.mu:117 */
function onSurveyed(x: FencerWork, { node, topology }: Surveyed): void {
  const { state } = x
  // a new ring was installed meanwhile
  if (!x.asked(26, has(keysOf(state.wanted), node) && !has(keysOf(state.attempts), node))) return x.refuse(26)
  const request = valueAt(state.wanted, node, '119:19')
  const levels = new List<List<Call>>(
    levelsOf(topology, request.action).items.map(l => concat(queriesOf(l), callsOf(l, request.action))),
  )
  state.attempts = x.wrote(
    27,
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

/** spec/cluster/fencer.mu:154 */
function onSelfFencing(x: FencerWork, { nodes }: SelfFencing): void {
  const { state } = x
  state.selfFencing = x.wrote(28, nodes)
}

/** spec/cluster/fencer.mu:155 */
function onResetOver(x: FencerWork, { node, done: done2 }: ResetOver): void {
  const { state } = x
  // the request was withdrawn
  if (!x.asked(
    29,
    has(keysOf(state.wanted), node) && valueAt(state.wanted, node, '156:35').action !== 'on',
  )) return x.refuse(29)
  x.emit(FencingOver$({
    kind: 'FencingOver',
    node,
    action: valueAt(state.wanted, node, '157:36').action,
    done: done2,
    succeeded: done2 ? setOf<Call>([selfReset]) : emptySet<Call>(),
  }))
  state.wanted = x.wrote(30, dropKeys(state.wanted, setOf<NodeId>([node])))
}

/** spec/cluster/fencer.mu:178 */
function onShot(x: FencerWork, { device, node, done: done2 }: Shot): void {
  const { state } = x
  // no call of this device is in progress
  if (!x.asked(
    31,
    has(keysOf(state.attempts), node) &&
      itemAt(valueAt(state.attempts, node, '179:37').calls, 0, '179:37').device === device,
  )) return x.refuse(31)
  const attempt = valueAt(state.attempts, node, '181:19')
  if (x.asked(32, done2)) {
    state.attempts = x.wrote(
      33,
      put(
        state.attempts,
        node,
        alter(valueAt(state.attempts, node, '182:15'), {
          request: alter(valueAt(state.attempts, node, '182:15').request, {
            succeeded: union(attempt.request.succeeded, setOf<Call>([itemAt(attempt.calls, 0, '182:81')])),
          }),
        }),
      ),
    )
  }
  const last2 = itemAt(attempt.calls, 0, '183:16').required && !drop(attempt.calls, 1).items.some(c => c.required)
  if (x.asked(34, done2 && last2 && attempt.void && attempt.request.action !== 'on')) {
    x.emit(SwitchedOffLate$({ kind: 'SwitchedOffLate', node }))
  }
  if (x.asked(35, done2 || !itemAt(attempt.calls, 0, '187:20').required)) {
    const rest = drop(attempt.calls, 1)
    if (x.asked(36, attempt.void && rest.items.some(c2 => c2.required))) {
      abandon(x, node)
    } else {
      call(x, node, rest)
    }
  } else {
    nextLevel(x, node)
  }
}

/** spec/cluster/fencer.mu:106 */
function begin(x: FencerWork, node: NodeId): void {
  const { state } = x
  if (!x.asked(0, has(keysOf(state.wanted), node))) return // the request is no longer open
  if (!x.asked(1, !has(keysOf(state.attempts), node))) return // one attempt at a time
  if (x.asked(2, valueAt(state.wanted, node, '109:8').delay > 0)) {
    x.arm(delayTimer(node), delay(int(valueAt(state.wanted, node, '110:27').delay * 1, '110:27'), '110:7'))
  } else {
    x.emit(Survey$({ kind: 'Survey', node }))
  }
}

/**
 * Starts the next level, falls back on the watchdog after the last, or fails the attempt.
 * (spec/cluster/fencer.mu:132)
 */
function nextLevel(x: FencerWork, node: NodeId): void {
  const { state } = x
  const attempt = valueAt(state.attempts, node, '133:19')
  const level = first(attempt.fallbacks)
  matched: {
    if (level !== null) {
      if (x.asked(3, isWanted(x, node) && !attempt.void)) {
        state.attempts = x.wrote(
          4,
          put(
            state.attempts,
            node,
            alter(valueAt(state.attempts, node, '136:9'), { fallbacks: drop(attempt.fallbacks, 1) }),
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
 * (spec/cluster/fencer.mu:162)
 */
function call(x: FencerWork, node: NodeId, calls: List<Call>): void {
  const { state } = x
  state.attempts = x.wrote(7, put(state.attempts, node, alter(valueAt(state.attempts, node, '163:5'), { calls })))
  const request = valueAt(state.attempts, node, '164:19').request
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
    unmatched('165:5')
  }
}

/**
 * Ends a void attempt in the middle of a level. Power supplies that it has switched off stay off, as after a failed level: another
 * node may be fencing the same target, and an `on` between its `off` calls would keep the target running.
 * (spec/cluster/fencer.mu:197)
 */
function abandon(x: FencerWork, node: NodeId): void {
  const { state } = x
  const devices = setOf<string>(
    valueAt(state.attempts, node, '198:39').request.succeeded.items.filter(c => c.action === 'off').map(c => c.device),
  )
  if (x.asked(9, size(devices) !== 0)) {
    x.emit(LeftSwitchedOff$({ kind: 'LeftSwitchedOff', node, devices }))
  }
  finish(x, node, false)
}

/**
 * Ends an attempt. A valid success is reported even if the request was withdrawn. If an open request remains unanswered, a new
 * attempt begins. (spec/cluster/fencer.mu:205)
 */
function finish(x: FencerWork, node: NodeId, done2: boolean): void {
  const { state } = x
  const attempt = valueAt(state.attempts, node, '206:19')
  const answers = isWanted(x, node) && !attempt.void
  if (x.asked(10, answers || done2 && !attempt.void)) {
    x.emit(FencingOver$({
      kind: 'FencingOver',
      node,
      action: attempt.request.action,
      done: done2,
      succeeded: attempt.request.succeeded,
    }))
  }
  state.attempts = x.wrote(11, dropKeys(state.attempts, setOf<NodeId>([node])))
  if (x.asked(12, answers)) {
    state.wanted = x.wrote(13, dropKeys(state.wanted, setOf<NodeId>([node])))
  } else {
    begin(x, node)
  }
}

/**
 * Whether the attempt still answers an open request. An off also answers a request to reboot: a node that an operator switches off
 * is lost before the device answers, and must not be rebooted because of that. (spec/cluster/fencer.mu:148)
 */
function isWanted({ state }: FencerReading, node: NodeId): boolean {
  const action = valueAt(state.attempts, node, '149:18').request.action
  return has(keysOf(state.wanted), node) &&
    (valueAt(state.wanted, node, '151:33').action === action ||
      action === 'off' && valueAt(state.wanted, node, '151:86').action === 'reboot')
}

const settings: Settings<FencerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 107, column: 10, text: 'node in keys(wanted)', reason: 'the request is no longer open' },
  /* 1 */ { kind: 'when', file, line: 108, column: 10, text: 'node not in keys(attempts)', reason: 'one attempt at a time' },
  /* 2 */ { kind: 'if', file, line: 109, column: 8, text: 'wanted[node].delay > 0' },
  /* 3 */ { kind: 'where', file, line: 135, column: 25, text: 'isWanted(node) and not attempt.void' },
  /* 4 */ { kind: 'assign', file, line: 136, column: 9, text: 'attempts[node].fallbacks := drop(attempt.fallbacks, 1)', field: 'attempts' },
  /* 5 */ { kind: 'where', file, line: 139, column: 18, text: 'isWanted(node) and not attempt.void and attempt.request.action != "on" and node in selfFencing' },
  /* 6 */ { kind: 'assign', file, line: 140, column: 9, text: 'attempts := attempts - { node }', field: 'attempts' },
  /* 7 */ { kind: 'assign', file, line: 163, column: 5, text: 'attempts[node].calls := calls', field: 'attempts' },
  /* 8 */ { kind: 'where', file, line: 167, column: 21, text: 'c.device in request.barred' },
  /* 9 */ { kind: 'if', file, line: 199, column: 8, text: 'devices != {}' },
  /* 10 */ { kind: 'if', file, line: 208, column: 8, text: 'answers or done and not attempt.void' },
  /* 11 */ { kind: 'assign', file, line: 211, column: 5, text: 'attempts := attempts - { node }', field: 'attempts' },
  /* 12 */ { kind: 'if', file, line: 212, column: 8, text: 'answers' },
  /* 13 */ { kind: 'assign', file, line: 212, column: 18, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 14 */ { kind: 'assign', file, line: 74, column: 5, text: 'wanted := {}', field: 'wanted' },
  /* 15 */ { kind: 'if', file, line: 77, column: 10, text: 'node in members or not members subset currentMembers' },
  /* 16 */ { kind: 'assign', file, line: 77, column: 65, text: 'attempts[node].void := true', field: 'attempts' },
  /* 17 */ { kind: 'assign', file, line: 79, column: 5, text: 'currentMembers := members', field: 'heard' },
  /* 18 */ { kind: 'when', file, line: 85, column: 10, text: 'node in keys(attempts)', reason: 'this node is not fencing the target' },
  /* 19 */ { kind: 'assign', file, line: 86, column: 5, text: 'attempts[node].revivable := attempts[node].revivable and not restarted', field: 'attempts' },
  /* 20 */ { kind: 'if', file, line: 87, column: 8, text: 'attempts[node].revivable and attempts[node].calls[0].action == "reboot"' },
  /* 21 */ { kind: 'assign', file, line: 88, column: 7, text: 'attempts[node].void := false', field: 'attempts' },
  /* 22 */ { kind: 'when', file, line: 93, column: 10, text: 'node in keys(attempts)', reason: 'this node is not fencing the target' },
  /* 23 */ { kind: 'assign', file, line: 94, column: 5, text: 'attempts[node].void := true', field: 'attempts' },
  /* 24 */ { kind: 'assign', file, line: 98, column: 5, text: 'wanted[node] := request', field: 'wanted' },
  /* 25 */ { kind: 'assign', file, line: 103, column: 5, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 26 */ { kind: 'when', file, line: 118, column: 10, text: 'node in keys(wanted) and node not in keys(attempts)', reason: 'a new ring was installed meanwhile' },
  /* 27 */ { kind: 'assign', file, line: 121, column: 5, text: 'attempts[node] := Attempt( request: request, calls: [], fallbacks: levels, void: false, revivable: no d in topology.devices: d.unfences )', field: 'attempts' },
  /* 28 */ { kind: 'assign', file, line: 154, column: 27, text: 'selfFencing := nodes', field: 'selfFencing' },
  /* 29 */ { kind: 'when', file, line: 156, column: 10, text: 'node in keys(wanted) and wanted[node].action != "on"', reason: 'the request was withdrawn' },
  /* 30 */ { kind: 'assign', file, line: 158, column: 5, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 31 */ { kind: 'when', file, line: 179, column: 10, text: 'node in keys(attempts) and attempts[node].calls[0].device == device', reason: 'no call of this device is in progress' },
  /* 32 */ { kind: 'if', file, line: 182, column: 8, text: 'done' },
  /* 33 */ { kind: 'assign', file, line: 182, column: 15, text: 'attempts[node].request.succeeded := attempt.request.succeeded + { attempt.calls[0] }', field: 'attempts' },
  /* 34 */ { kind: 'if', file, line: 184, column: 8, text: 'done and last and attempt.void and attempt.request.action != "on"' },
  /* 35 */ { kind: 'if', file, line: 187, column: 8, text: 'done or not attempt.calls[0].required' },
  /* 36 */ { kind: 'if', file, line: 189, column: 10, text: 'attempt.void and exists c in rest: c.required' },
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

/** spec/cluster/fencer.mu:58 */
export const Fencer: Machine<FencerConfig, FencerState, {
  hears: Regular | Rejoined | Reappeared | FencingWanted | FencingWithdrawn | Surveyed | SelfFencing | ResetOver | Shot,
  emits: Survey | AwaitReset | Shot | Shoot | LeftSwitchedOff | FencingOver | SwitchedOffLate,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Fencer',
  module: 'cluster/fencer',
  hash: '146a3240143e3bbf4d4d1bebe930bf3f3b13588cbf02a8ec31fdc141c1bc270a',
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
  emits: [
    SurveyShape,
    AwaitResetShape,
    ShotShape,
    ShootShape,
    LeftSwitchedOffShape,
    FencingOverShape,
    SwitchedOffLateShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
