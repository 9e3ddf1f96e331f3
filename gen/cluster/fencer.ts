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
 * The fencer of one node: it calls the devices level by level, and decides when their answers mean that a node is fenced.
 */

const file = 'spec/cluster/fencer.mu'
const { delay, int, itemAt, unmatched, valueAt } = partialOps(file)

/**
 * `action` is reboot, off, or on, which unfences. Times are milliseconds. This node may not call the `barred` devices. Other nodes have
 * made the `succeeded` calls already: no single node need reach all devices of a level.
 * (spec/cluster/fencer.mu:8)
 */
export type Request = Rec & {
  readonly name: string
  readonly action: string
  readonly timeout: number
  readonly delay: number
  readonly barred: SortedSet<string>
  readonly succeeded: SortedSet<Call>
}

/** From the fence scheduler; a new ring withdraws it, too. And back. (spec/cluster/fencer.mu:11) */
export type FencingWanted = Rec & { readonly kind: 'FencingWanted'; readonly node: NodeId; readonly request: Request }

/** spec/cluster/fencer.mu:12 */
export type FencingWithdrawn = Rec & { readonly kind: 'FencingWithdrawn'; readonly node: NodeId }

/** spec/cluster/fencer.mu:13 */
export type FencingOver = Rec & {
  readonly kind: 'FencingOver'
  readonly node: NodeId
  readonly action: string
  readonly done: boolean
  readonly succeeded: SortedSet<Call>
}

/**
 * A member of a new ring, and whether its daemon is another than when it was last seen.
 * (spec/cluster/fencer.mu:15)
 */
export type Rejoined = Rec & { readonly kind: 'Rejoined'; readonly node: NodeId; readonly restarted: boolean }

/** A satellite has reported its state, and may soon run something. (spec/cluster/fencer.mu:17) */
export type Reappeared = Rec & { readonly kind: 'Reappeared'; readonly node: NodeId }

/**
 * The devices have switched off a node that had come back meanwhile. That proves nothing, but the node is probably down.
 * (spec/cluster/fencer.mu:19)
 */
export type SwitchedOffLate = Rec & { readonly kind: 'SwitchedOffLate'; readonly node: NodeId }

/**
 * To the host: read what the CIB's text and the agents' metadata say about this target. And back.
 * (spec/cluster/fencer.mu:21)
 */
export type Survey = Rec & { readonly kind: 'Survey'; readonly node: NodeId }

/** spec/cluster/fencer.mu:22 */
export type Surveyed = Rec & { readonly kind: 'Surveyed'; readonly node: NodeId; readonly topology: Topology }

/** To the host: call this device. And back. (spec/cluster/fencer.mu:24) */
export type Shoot = Rec & {
  readonly kind: 'Shoot'
  readonly device: string
  readonly node: NodeId
  readonly name: string
  readonly action: string
  readonly timeout: number
}

/** spec/cluster/fencer.mu:25 */
export type Shot = Rec & {
  readonly kind: 'Shot'
  readonly device: string
  readonly node: NodeId
  readonly done: boolean
}

/**
 * From the watchdogs: nodes that reset themselves, which is the last level. Wait for that, on this ring. And back.
 * (spec/cluster/fencer.mu:27)
 */
export type SelfFencing = Rec & { readonly kind: 'SelfFencing'; readonly nodes: SortedSet<NodeId> }

/** spec/cluster/fencer.mu:28 */
export type AwaitReset = Rec & { readonly kind: 'AwaitReset'; readonly node: NodeId }

/** spec/cluster/fencer.mu:29 */
export type ResetOver = Rec & { readonly kind: 'ResetOver'; readonly node: NodeId; readonly done: boolean }

/**
 * The first of `calls` is under way. `void`: the node may have run something since this began, so its result proves nothing.
 * `revivable`: unless it turns out not to have lost its power yet. (spec/cluster/fencer.mu:36)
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

/** No resource can have this name. */
export const selfReset: Call = Call$({ device: '#watchdog', action: 'reboot', required: true })

export interface FencerConfig {}

export interface FencerState {
  readonly heard: SortedSet<NodeId>
  readonly wanted: SortedMap<NodeId, Request>
  /** They outlast rings, since fencing a member makes a new one. */
  readonly attempts: SortedMap<NodeId, Attempt>
  readonly selfFencing: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type FencerGiven = Given<FencerConfig>
type FencerReading = Reading<FencerConfig, FencerState>
type FencerWork = Work<FencerConfig, FencerState>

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

/** spec/cluster/fencer.mu:48 */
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
        put(state.attempts, node2, alter(valueAt(state.attempts, node2, '53:56'), { void: true })),
      )
    }
  }
  state.heard = x.wrote(16, members)
}

/**
 * The daemon that was to be fenced still runs, so a reboot that succeeds comes after all that it has done.
 * (spec/cluster/fencer.mu:59)
 */
function onRejoined(x: FencerWork, { node, restarted }: Rejoined): void {
  const { state } = x
  if (!x.asked(17, has(keysOf(state.attempts), node))) return x.refuse(17) // nobody fences it
  state.attempts = x.wrote(
    18,
    put(
      state.attempts,
      node,
      alter(valueAt(state.attempts, node, '61:5'), {
        revivable: valueAt(state.attempts, node, '61:33').revivable && !restarted,
      }),
    ),
  )
  if (x.asked(
    19,
    valueAt(state.attempts, node, '62:8').revivable &&
      itemAt(valueAt(state.attempts, node, '62:37').calls, 0, '62:37').action === 'reboot',
  )) {
    state.attempts = x.wrote(
      20,
      put(state.attempts, node, alter(valueAt(state.attempts, node, '63:7'), { void: false })),
    )
  }
}

/** spec/cluster/fencer.mu:67 */
function onReappeared(x: FencerWork, { node }: Reappeared): void {
  const { state } = x
  if (!x.asked(21, has(keysOf(state.attempts), node))) return x.refuse(21) // nobody fences it
  state.attempts = x.wrote(22, put(state.attempts, node, alter(valueAt(state.attempts, node, '69:5'), { void: true })))
}

/** spec/cluster/fencer.mu:72 */
function onFencingWanted(x: FencerWork, { node, request }: FencingWanted): void {
  const { state } = x
  state.wanted = x.wrote(23, put(state.wanted, node, request))
  begin(x, node)
}

/** spec/cluster/fencer.mu:76 */
function onFencingWithdrawn(x: FencerWork, { node }: FencingWithdrawn): void {
  const { state } = x
  x.cancel(delayTimer(node))
  state.wanted = x.wrote(24, dropKeys(state.wanted, setOf<NodeId>([node])))
}

/** spec/cluster/fencer.mu:90 */
function onDelay(x: FencerWork, { node }: Delay): void {
  x.emit(Survey$({ kind: 'Survey', node }))
}

/** spec/cluster/fencer.mu:92 */
function onSurveyed(x: FencerWork, { node, topology }: Surveyed): void {
  const { state } = x
  // a new ring came in between
  if (!x.asked(25, has(keysOf(state.wanted), node) && !has(keysOf(state.attempts), node))) return x.refuse(25)
  const request = valueAt(state.wanted, node, '94:19')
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

/** spec/cluster/fencer.mu:127 */
function onSelfFencing(x: FencerWork, { nodes }: SelfFencing): void {
  const { state } = x
  state.selfFencing = x.wrote(27, nodes)
}

/** spec/cluster/fencer.mu:128 */
function onResetOver(x: FencerWork, { node, done: done2 }: ResetOver): void {
  const { state } = x
  // it was withdrawn
  if (!x.asked(
    28,
    has(keysOf(state.wanted), node) && valueAt(state.wanted, node, '129:35').action !== 'on',
  )) return x.refuse(28)
  x.emit(FencingOver$({
    kind: 'FencingOver',
    node,
    action: valueAt(state.wanted, node, '130:36').action,
    done: done2,
    succeeded: done2 ? setOf<Call>([selfReset]) : emptySet<Call>(),
  }))
  state.wanted = x.wrote(29, dropKeys(state.wanted, setOf<NodeId>([node])))
}

/** spec/cluster/fencer.mu:150 */
function onShot(x: FencerWork, { device, node, done: done2 }: Shot): void {
  const { state } = x
  // nobody called it
  if (!x.asked(
    30,
    has(keysOf(state.attempts), node) &&
      itemAt(valueAt(state.attempts, node, '151:37').calls, 0, '151:37').device === device,
  )) return x.refuse(30)
  const attempt = valueAt(state.attempts, node, '152:19')
  if (x.asked(31, done2)) {
    state.attempts = x.wrote(
      32,
      put(
        state.attempts,
        node,
        alter(valueAt(state.attempts, node, '153:15'), {
          request: alter(valueAt(state.attempts, node, '153:15').request, {
            succeeded: union(attempt.request.succeeded, setOf<Call>([itemAt(attempt.calls, 0, '153:81')])),
          }),
        }),
      ),
    )
  }
  const last2 = itemAt(attempt.calls, 0, '154:16').required && !drop(attempt.calls, 1).items.some(c => c.required)
  if (x.asked(33, done2 && last2 && attempt.void && attempt.request.action !== 'on')) {
    x.emit(SwitchedOffLate$({ kind: 'SwitchedOffLate', node }))
  }
  if (x.asked(34, done2 || !itemAt(attempt.calls, 0, '158:20').required)) {
    call(x, node, new List<Call>(drop(attempt.calls, 1).items.filter(c2 => !(attempt.void && c2.required))))
  } else {
    nextLevel(x, node)
  }
}

/** spec/cluster/fencer.mu:81 */
function begin(x: FencerWork, node: NodeId): void {
  const { state } = x
  if (!x.asked(0, has(keysOf(state.wanted), node))) return // nobody wants it any more
  if (!x.asked(1, !has(keysOf(state.attempts), node))) return // one attempt at a time
  if (x.asked(2, valueAt(state.wanted, node, '84:8').delay > 0)) {
    x.arm(delayTimer(node), delay(int(valueAt(state.wanted, node, '85:27').delay * 1, '85:27'), '85:7'))
  } else {
    x.emit(Survey$({ kind: 'Survey', node }))
  }
}

/** spec/cluster/fencer.mu:106 */
function nextLevel(x: FencerWork, node: NodeId): void {
  const { state } = x
  const attempt = valueAt(state.attempts, node, '107:19')
  const level = first(attempt.fallbacks)
  matched: {
    if (level !== null) {
      if (x.asked(3, isWanted(x, node) && !attempt.void)) {
        state.attempts = x.wrote(
          4,
          put(
            state.attempts,
            node,
            alter(valueAt(state.attempts, node, '110:9'), { fallbacks: drop(attempt.fallbacks, 1) }),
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

/** spec/cluster/fencer.mu:134 */
function call(x: FencerWork, node: NodeId, calls: List<Call>): void {
  const { state } = x
  state.attempts = x.wrote(7, put(state.attempts, node, alter(valueAt(state.attempts, node, '135:5'), { calls })))
  const request = valueAt(state.attempts, node, '136:19').request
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
    unmatched('137:5')
  }
}

/** spec/cluster/fencer.mu:166 */
function finish(x: FencerWork, node: NodeId, done2: boolean): void {
  const { state } = x
  const attempt = valueAt(state.attempts, node, '167:19')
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
 * A node that the operator switches off is lost before the device answers. It must not be rebooted for that.
 * (spec/cluster/fencer.mu:121)
 */
function isWanted({ state }: FencerReading, node: NodeId): boolean {
  const action = valueAt(state.attempts, node, '122:18').request.action
  return has(keysOf(state.wanted), node) &&
    (valueAt(state.wanted, node, '124:33').action === action ||
      action === 'off' && valueAt(state.wanted, node, '124:86').action === 'reboot')
}

const settings: Settings<FencerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 82, column: 10, text: 'node in keys(wanted)', reason: 'nobody wants it any more' },
  /* 1 */ { kind: 'when', file, line: 83, column: 10, text: 'node not in keys(attempts)', reason: 'one attempt at a time' },
  /* 2 */ { kind: 'if', file, line: 84, column: 8, text: 'wanted[node].delay > 0' },
  /* 3 */ { kind: 'where', file, line: 109, column: 25, text: 'isWanted(node) and not attempt.void' },
  /* 4 */ { kind: 'assign', file, line: 110, column: 9, text: 'attempts[node].fallbacks := drop(attempt.fallbacks, 1)', field: 'attempts' },
  /* 5 */ { kind: 'where', file, line: 113, column: 18, text: 'isWanted(node) and not attempt.void and attempt.request.action != "on" and node in selfFencing' },
  /* 6 */ { kind: 'assign', file, line: 114, column: 9, text: 'attempts := attempts - { node }', field: 'attempts' },
  /* 7 */ { kind: 'assign', file, line: 135, column: 5, text: 'attempts[node].calls := calls', field: 'attempts' },
  /* 8 */ { kind: 'where', file, line: 139, column: 21, text: 'c.device in request.barred' },
  /* 9 */ { kind: 'if', file, line: 169, column: 8, text: 'answers or done and not attempt.void' },
  /* 10 */ { kind: 'assign', file, line: 172, column: 5, text: 'attempts := attempts - { node }', field: 'attempts' },
  /* 11 */ { kind: 'if', file, line: 173, column: 8, text: 'answers' },
  /* 12 */ { kind: 'assign', file, line: 173, column: 18, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 13 */ { kind: 'assign', file, line: 50, column: 5, text: 'wanted := {}', field: 'wanted' },
  /* 14 */ { kind: 'if', file, line: 53, column: 10, text: 'node in members or not members subset heard' },
  /* 15 */ { kind: 'assign', file, line: 53, column: 56, text: 'attempts[node].void := true', field: 'attempts' },
  /* 16 */ { kind: 'assign', file, line: 55, column: 5, text: 'heard := members', field: 'heard' },
  /* 17 */ { kind: 'when', file, line: 60, column: 10, text: 'node in keys(attempts)', reason: 'nobody fences it' },
  /* 18 */ { kind: 'assign', file, line: 61, column: 5, text: 'attempts[node].revivable := attempts[node].revivable and not restarted', field: 'attempts' },
  /* 19 */ { kind: 'if', file, line: 62, column: 8, text: 'attempts[node].revivable and attempts[node].calls[0].action == "reboot"' },
  /* 20 */ { kind: 'assign', file, line: 63, column: 7, text: 'attempts[node].void := false', field: 'attempts' },
  /* 21 */ { kind: 'when', file, line: 68, column: 10, text: 'node in keys(attempts)', reason: 'nobody fences it' },
  /* 22 */ { kind: 'assign', file, line: 69, column: 5, text: 'attempts[node].void := true', field: 'attempts' },
  /* 23 */ { kind: 'assign', file, line: 73, column: 5, text: 'wanted[node] := request', field: 'wanted' },
  /* 24 */ { kind: 'assign', file, line: 78, column: 5, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 25 */ { kind: 'when', file, line: 93, column: 10, text: 'node in keys(wanted) and node not in keys(attempts)', reason: 'a new ring came in between' },
  /* 26 */ { kind: 'assign', file, line: 96, column: 5, text: 'attempts[node] := Attempt( request: request, calls: [], fallbacks: levels, void: false, revivable: no d in topology.devices: d.unfences )', field: 'attempts' },
  /* 27 */ { kind: 'assign', file, line: 127, column: 27, text: 'selfFencing := nodes', field: 'selfFencing' },
  /* 28 */ { kind: 'when', file, line: 129, column: 10, text: 'node in keys(wanted) and wanted[node].action != "on"', reason: 'it was withdrawn' },
  /* 29 */ { kind: 'assign', file, line: 131, column: 5, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 30 */ { kind: 'when', file, line: 151, column: 10, text: 'node in keys(attempts) and attempts[node].calls[0].device == device', reason: 'nobody called it' },
  /* 31 */ { kind: 'if', file, line: 153, column: 8, text: 'done' },
  /* 32 */ { kind: 'assign', file, line: 153, column: 15, text: 'attempts[node].request.succeeded := attempt.request.succeeded + { attempt.calls[0] }', field: 'attempts' },
  /* 33 */ { kind: 'if', file, line: 155, column: 8, text: 'done and last and attempt.void and attempt.request.action != "on"' },
  /* 34 */ { kind: 'if', file, line: 158, column: 8, text: 'done or not attempt.calls[0].required' },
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

/** spec/cluster/fencer.mu:38 */
export const Fencer: Machine<FencerConfig, FencerState, {
  hears: Regular | Rejoined | Reappeared | FencingWanted | FencingWithdrawn | Surveyed | SelfFencing | ResetOver | Shot,
  emits: Survey | AwaitReset | Shot | Shoot | FencingOver | SwitchedOffLate,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Fencer',
  module: 'cluster/fencer',
  hash: 'e95c11264b01d105b99f9e3ee51bb30e2249538228bbe21c262ef5a3926affa7',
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
