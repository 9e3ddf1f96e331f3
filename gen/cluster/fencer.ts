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
  get,
  has,
  includes,
  intersect,
  keepKeys,
  keysOf,
  only,
  pairs,
  put,
  size,
  subset,
  toSet,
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
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { alsoAnswers } from '../cluster/fence-events.ts'
import {
  type Call,
  CallShape,
  type Device,
  type Level,
  type Topology,
  TopologyShape,
  callsOf,
  fallsBackOnStatus,
  isFabric,
  levelsOf,
  needsTarget,
  queriesOf,
  restoringLevelsOf,
  unfencersOf,
} from '../cluster/fence-levels.ts'
import { $hashes } from '../hashes.ts'
import { type Regular, RegularShape } from '../totem/types.ts'

/**
 * The fencer of one node, in the role of pacemaker-fenced. It calls fence devices level by level, and decides whether their answers
 * prove that the target is fenced. It sends no messages: `cluster/fence-scheduler` coordinates the members.
 *
 * After `FencingWanted` and any delay, the fencer obtains the target's topology (`QueryTopology`), and makes the calls of the lowest
 * level one at a time (`CallFenceAgent`, `FenceAgentResult`). If a level fails, it tries the next, and finally the target's watchdog.
 * It reports the result in `FencingOver`. If the target may have rejoined during an attempt, a success proves nothing, and the attempt
 * is repeated if it is still wanted. A reboot avoids that, by keeping the target free of resources (see `cluster/controller/reboots`).
 *
 * `FencerLevels` (cluster/models/fencer) checks that a success is reported only if the target was really fenced (`reallyFenced`), and
 * that levels are tried in order (`lowestFirst`). `FencerAbilities` checks `reallyOff` and `staysIsolated` from `cluster/properties` for
 * every kind of device. The parts `fencer/unfencing` and `fencer/switching-on` choose the calls of `on`, and wait for consent to them.
 */

const file = 'spec/cluster/fencer.mu'
const { delay, int, itemAt, unmatched, valueAt } = partialOps(file)

/**
 * A request to fence the node called `name`. `action` is reboot, off, or on for unfencing. Times are in milliseconds. This node may
 * not use the `barred` devices. The `succeeded` calls have been made already, possibly by other nodes, so no single node has to reach
 * all devices of a level.
 *
 * - `undelayed`: the delays of the devices do not apply.
 * - `restoring`: an operator has requested this unfencing.
 * - `othersTried`: for an unfencing, whether all other members have had their turn; `None` if they get none.
 * - `needsConsent`: each call of `on` waits for `SwitchOnDecided`.
 */
export type Request = Rec & {
  readonly name: string
  readonly action: string
  readonly timeout: number
  readonly delay: number
  readonly barred: SortedSet<string>
  readonly succeeded: SortedSet<Call>
  readonly undelayed: boolean
  readonly restoring: boolean
  readonly othersTried: boolean | null
  readonly needsConsent: boolean
}

/**
 * From the fence scheduler: it is this node's turn. The request stands until it is answered or withdrawn, or a new ring is installed.
 */
export type FencingWanted = Rec & { readonly kind: 'FencingWanted'; readonly node: NodeId; readonly request: Request }

export type FencingWithdrawn = Rec & { readonly kind: 'FencingWithdrawn'; readonly node: NodeId }

/** The result of this node's attempt. */
export type FencingOver = Rec & {
  readonly kind: 'FencingOver'
  readonly node: NodeId
  readonly action: string
  readonly done: boolean
  readonly succeeded: SortedSet<Call>
}

/** A node has reported on a new ring. `restarted`: its daemon is a different incarnation from the one last seen. */
export type Rejoined = Rec & { readonly kind: 'Rejoined'; readonly node: NodeId; readonly restarted: boolean }

/** A satellite has reported its state, and may soon run resources. */
export type Reappeared = Rec & { readonly kind: 'Reappeared'; readonly node: NodeId }

/**
 * The devices have switched off a node that had returned during the attempt. That is no proof of fencing, but the node is probably
 * down.
 */
export type SwitchedOffLate = Rec & { readonly kind: 'SwitchedOffLate'; readonly node: NodeId }

/**
 * A device has been called to reboot the node. Until `RebootSettled`, the controller starts nothing on a new incarnation of that node.
 */
export type RebootBegan = Rec & { readonly kind: 'RebootBegan'; readonly node: NodeId }

export type RebootSettled = Rec & { readonly kind: 'RebootSettled'; readonly node: NodeId }

/** From the controller: the node has answered since the device reported its reboot. */
export type TargetRuns = Rec & { readonly kind: 'TargetRuns'; readonly node: NodeId }

/** An attempt was abandoned after these devices had switched off their power supplies of the node. */
export type LeftSwitchedOff = Rec & {
  readonly kind: 'LeftSwitchedOff'
  readonly node: NodeId
  readonly devices: SortedSet<string>
}

/**
 * Asks the runtime for the target's levels and devices, from the CIB's text and the agents' metadata. `TopologyResult` is the answer.
 */
export type QueryTopology = Rec & { readonly kind: 'Survey'; readonly node: NodeId }

export type TopologyResult = Rec & { readonly kind: 'Surveyed'; readonly node: NodeId; readonly topology: Topology }

/** Asks the runtime to call a fence agent. `FenceAgentResult` is the result. */
export type CallFenceAgent = Rec & {
  readonly kind: 'Shoot'
  readonly device: string
  readonly node: NodeId
  readonly name: string
  readonly action: string
  readonly timeout: number
  readonly undelayed: boolean
}

/**
 * `inconclusive`: `list` has failed and there is no earlier list, or `on` was not started because the consent to it had lapsed.
 */
export type FenceAgentResult = Rec & {
  readonly kind: 'Shot'
  readonly device: string
  readonly node: NodeId
  readonly done: boolean
  readonly inconclusive: boolean
}

/**
 * To the runtime: the target has returned. A call that is waiting for its device's delay, or for its next try, fails instead.
 */
export type CallRevoked = Rec & { readonly kind: 'CallRevoked'; readonly node: NodeId }

/** From `cluster/watchdog`: the nodes for which watchdog fencing is available as the last level. */
export type SelfFencing = Rec & { readonly kind: 'SelfFencing'; readonly nodes: SortedSet<NodeId> }

/** To `cluster/watchdog`: wait, on this ring, until the node's watchdog has reset it. `ResetOver` is the result. */
export type AwaitReset = Rec & { readonly kind: 'AwaitReset'; readonly node: NodeId }

export type ResetOver = Rec & { readonly kind: 'ResetOver'; readonly node: NodeId; readonly done: boolean }

/**
 * A call of `on` for `node`, which takes at most `timeout` milliseconds. If it is not `unfencing`, it completes a reboot.
 */
export type SwitchOn = Rec & {
  readonly fencer: NodeId
  readonly node: NodeId
  readonly timeout: number
  readonly unfencing: boolean
}

/** To `fencer/consent`: the next call is `on`. `SwitchOnDecided` is the answer. */
export type SwitchOnWanted = Rec & {
  readonly kind: 'SwitchOnWanted'
  readonly proposal: SwitchOn
  readonly deserted: boolean
}

export type SwitchOnDecided = Rec & {
  readonly kind: 'SwitchOnDecided'
  readonly node: NodeId
  readonly allowed: boolean
}

/** To `fencer/consent`: an attempt that has asked to call `on` has ended. */
export type SwitchOnFinished = Rec & { readonly kind: 'SwitchOnFinished'; readonly node: NodeId }

/** From `fencer/consent`: the targets for which a call of `on` may be in flight. */
export type SwitchingOn = Rec & { readonly kind: 'SwitchingOn'; readonly nodes: SortedSet<NodeId> }

/** From the fence scheduler: a member has fenced the node with these calls. */
export type FencedBy = Rec & {
  readonly kind: 'FencedBy'
  readonly fencer: NodeId
  readonly node: NodeId
  readonly succeeded: SortedSet<Call>
}

/** The fencing of the node waits for such a call. */
export type FencingPostponed = Rec & { readonly kind: 'FencingPostponed'; readonly node: NodeId }

/**
 * From `fencer/consent`: `NotSwitchingOff` is due as soon as no attempt of this node has yet to switch the target off.
 */
export type QuerySwitchingOff = Rec & { readonly kind: 'QuerySwitchingOff'; readonly proposal: SwitchOn }

export type NotSwitchingOff = Rec & { readonly kind: 'NotSwitchingOff'; readonly proposal: SwitchOn }

/**
 * An attempt to fence one target.
 *
 * - `calls`: the remaining calls of the current level. The first is in progress.
 * - `fallbacks`: the levels that have not been tried.
 * - `void`: the target may have run resources since the attempt began, so a success proves nothing.
 * - `revivable`: `Rejoined` may clear `void`. This is false once the target has restarted, or if there is a fabric device.
 * - `held`: the call in progress is a reboot, and the target has since shared rings only with nodes that knew of it. Even if the attempt
 * is void, the target has then started nothing since that reboot.
 * - `topology`: the target's levels and devices.
 * - `surveying`: the calls only ask which fabric devices know the target.
 * - `deserted`: the attempt may call `on`, and a member other than the target has left since it began.
 */
export type Attempt = Rec & {
  readonly request: Request
  readonly calls: List<Call>
  readonly fallbacks: List<List<Call>>
  readonly void: boolean
  readonly revivable: boolean
  readonly held: boolean
  readonly topology: Topology | null
  readonly surveying: boolean
  readonly deserted: boolean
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
    { name: 'undelayed', shape: { kind: 'bool' } },
    { name: 'restoring', shape: { kind: 'bool' } },
    { name: 'othersTried', shape: { kind: 'option', of: { kind: 'bool' } } },
    { name: 'needsConsent', shape: { kind: 'bool' } },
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

export const RebootBeganShape: RecordShape = {
  kind: 'record',
  name: 'RebootBegan',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const RebootSettledShape: RecordShape = {
  kind: 'record',
  name: 'RebootSettled',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const TargetRunsShape: RecordShape = {
  kind: 'record',
  name: 'TargetRuns',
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

export const QueryTopologyShape: RecordShape = {
  kind: 'record',
  name: 'Survey',
  source: 'QueryTopology',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const TopologyResultShape: RecordShape = {
  kind: 'record',
  name: 'Surveyed',
  source: 'TopologyResult',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'topology', shape: TopologyShape }],
}

export const CallFenceAgentShape: RecordShape = {
  kind: 'record',
  name: 'Shoot',
  source: 'CallFenceAgent',
  tag: true,
  fields: [
    { name: 'device', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'name', shape: { kind: 'text' } },
    { name: 'action', shape: { kind: 'text' } },
    { name: 'timeout', shape: { kind: 'int' } },
    { name: 'undelayed', shape: { kind: 'bool' } },
  ],
}

export const FenceAgentResultShape: RecordShape = {
  kind: 'record',
  name: 'Shot',
  source: 'FenceAgentResult',
  tag: true,
  fields: [
    { name: 'device', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'done', shape: { kind: 'bool' } },
    { name: 'inconclusive', shape: { kind: 'bool' } },
  ],
}

export const CallRevokedShape: RecordShape = {
  kind: 'record',
  name: 'CallRevoked',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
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

export const SwitchOnShape: RecordShape = {
  kind: 'record',
  name: 'SwitchOn',
  tag: false,
  fields: [
    { name: 'fencer', shape: { kind: 'node' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'timeout', shape: { kind: 'int' } },
    { name: 'unfencing', shape: { kind: 'bool' } },
  ],
}

export const SwitchOnWantedShape: RecordShape = {
  kind: 'record',
  name: 'SwitchOnWanted',
  tag: true,
  fields: [{ name: 'proposal', shape: SwitchOnShape }, { name: 'deserted', shape: { kind: 'bool' } }],
}

export const SwitchOnDecidedShape: RecordShape = {
  kind: 'record',
  name: 'SwitchOnDecided',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'allowed', shape: { kind: 'bool' } }],
}

export const SwitchOnFinishedShape: RecordShape = {
  kind: 'record',
  name: 'SwitchOnFinished',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const SwitchingOnShape: RecordShape = {
  kind: 'record',
  name: 'SwitchingOn',
  tag: true,
  fields: [{ name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const FencedByShape: RecordShape = {
  kind: 'record',
  name: 'FencedBy',
  tag: true,
  fields: [
    { name: 'fencer', shape: { kind: 'node' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'succeeded', shape: { kind: 'set', of: CallShape } },
  ],
}

export const FencingPostponedShape: RecordShape = {
  kind: 'record',
  name: 'FencingPostponed',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const QuerySwitchingOffShape: RecordShape = {
  kind: 'record',
  name: 'QuerySwitchingOff',
  tag: true,
  fields: [{ name: 'proposal', shape: SwitchOnShape }],
}

export const NotSwitchingOffShape: RecordShape = {
  kind: 'record',
  name: 'NotSwitchingOff',
  tag: true,
  fields: [{ name: 'proposal', shape: SwitchOnShape }],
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
    { name: 'held', shape: { kind: 'bool' } },
    { name: 'topology', shape: { kind: 'option', of: TopologyShape } },
    { name: 'surveying', shape: { kind: 'bool' } },
    { name: 'deserted', shape: { kind: 'bool' } },
  ],
}

const Call$ = maker<Call>('device', 'action', 'required')
const delay$ = maker<Delay>('kind', 'node')
const LeftSwitchedOff$ = maker<LeftSwitchedOff>('kind', 'node', 'devices')
const QueryTopology$ = maker<QueryTopology>('kind', 'node')
const FencingOver$ = maker<FencingOver>('kind', 'node', 'action', 'done', 'succeeded')
const RebootSettled$ = maker<RebootSettled>('kind', 'node')
const FencingPostponed$ = maker<FencingPostponed>('kind', 'node')
const Attempt$ = maker<Attempt>(
  'request',
  'calls',
  'fallbacks',
  'void',
  'revivable',
  'held',
  'topology',
  'surveying',
  'deserted',
)
const SwitchOn$ = maker<SwitchOn>('fencer', 'node', 'timeout', 'unfencing')
const SwitchOnWanted$ = maker<SwitchOnWanted>('kind', 'proposal', 'deserted')
const NotSwitchingOff$ = maker<NotSwitchingOff>('kind', 'proposal')
const CallRevoked$ = maker<CallRevoked>('kind', 'node')
const AwaitReset$ = maker<AwaitReset>('kind', 'node')
const FenceAgentResult$ = maker<FenceAgentResult>('kind', 'device', 'node', 'done', 'inconclusive')
const RebootBegan$ = maker<RebootBegan>('kind', 'node')
const CallFenceAgent$ = maker<CallFenceAgent>('kind', 'device', 'node', 'name', 'action', 'timeout', 'undelayed')
const SwitchedOffLate$ = maker<SwitchedOffLate>('kind', 'node')
const SwitchOnFinished$ = maker<SwitchOnFinished>('kind', 'node')
const Topology$ = maker<Topology>('levels', 'devices')

/** Stands for watchdog fencing in `succeeded`. No resource can have this name. */
export const selfReset: Call = Call$({ device: '#watchdog', action: 'reboot', required: true })

export interface FencerConfig {}

export interface FencerState {
  /** The members of the current ring. */
  /** currentMembers */ readonly heard: SortedSet<NodeId>
  /** The open requests, by target. */
  readonly wanted: SortedMap<NodeId, Request>
  /** The attempts in progress, by target. They outlast rings, because fencing a member causes a new ring. */
  readonly attempts: SortedMap<NodeId, Attempt>
  /**
   * Held members whose reboot a device has reported, with the calls that succeeded. Each will either answer or be lost.
   */
  readonly rebooted: SortedMap<NodeId, SortedSet<Call>>
  /** The nodes from the last `SelfFencing`. */
  readonly selfFencing: SortedSet<NodeId>
  /** The targets of the attempts that have asked for consent. */
  readonly proposing: SortedSet<NodeId>
  /** The nodes from the last `SwitchingOn`, and those of them whose fencing waits. */
  readonly switchingOn: SortedSet<NodeId>
  readonly postponed: SortedSet<NodeId>
  /** The queries for which `NotSwitchingOff` is due. */
  readonly queried: SortedSet<SwitchOn>
  /**
   * For each target, an attempt with the calls that would undo this node's calls of `off`. It is void, because it proves nothing.
   */
  readonly undoing: SortedMap<NodeId, Attempt>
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
    rebooted: emptyMap<NodeId, SortedSet<Call>>(),
    selfFencing: emptySet<NodeId>(),
    proposing: emptySet<NodeId>(),
    switchingOn: emptySet<NodeId>(),
    postponed: emptySet<NodeId>(),
    queried: emptySet<SwitchOn>(),
    undoing: emptyMap<NodeId, Attempt>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: FencerState): Open<FencerState> {
  return {
    heard: state.heard,
    wanted: state.wanted,
    attempts: state.attempts,
    rebooted: state.rebooted,
    selfFencing: state.selfFencing,
    proposing: state.proposing,
    switchingOn: state.switchingOn,
    postponed: state.postponed,
    queried: state.queried,
    undoing: state.undoing,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<FencerWork> {
  return match<string, Reaction<FencerWork>>(name)
    .with('start', () => () => {})
    .with('SwitchOnDecided', () => (x, { body }) => onSwitchOnDecided(x, body as SwitchOnDecided))
    .with('QuerySwitchingOff', () => (x, { body }) => onQuerySwitchingOff(x, body as QuerySwitchingOff))
    .with('SwitchingOn', () => (x, { body }) => onSwitchingOn(x, body as SwitchingOn))
    .with('FencedBy', () => (x, { body }) => onFencedBy(x, body as FencedBy))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('TargetRuns', () => (x, { body }) => onTargetRuns(x, body as TargetRuns))
    .with('Rejoined', () => (x, { body }) => onRejoined(x, body as Rejoined))
    .with('Reappeared', () => (x, { body }) => onReappeared(x, body as Reappeared))
    .with('FencingWanted', () => (x, { body }) => onFencingWanted(x, body as FencingWanted))
    .with('FencingWithdrawn', () => (x, { body }) => onFencingWithdrawn(x, body as FencingWithdrawn))
    .with('delay', () => (x, { body }) => onDelay(x, body as Delay))
    .with('Surveyed', () => (x, { body }) => onTopologyResult(x, body as TopologyResult))
    .with('SelfFencing', () => (x, { body }) => onSelfFencing(x, body as SelfFencing))
    .with('ResetOver', () => (x, { body }) => onResetOver(x, body as ResetOver))
    .with('Shot', () => (x, { body }) => onFenceAgentResult(x, body as FenceAgentResult))
    .otherwise(() => ignoring('not handled here'))
}

/**
 * An unfencing ends with its request, because the target may have been fenced since.
 * (spec/cluster/fencer/switching-on.mu)
 */
function onSwitchOnDecided(x: FencerWork, { node, allowed }: SwitchOnDecided): void {
  const { state } = x
  const attempt = valueAt(state.attempts, node, 'spec/cluster/fencer/switching-on.mu:39:19')
  const unfencing = attempt.request.action === 'on'
  if (x.asked(48, allowed && (!unfencing || isWanted(x, node) && !attempt.void))) {
    callAgent(x, node)
  } else if (x.asked(49, unfencing)) {
    finish(x, node, false)
  } else {
    x.emit(LeftSwitchedOff$({
      kind: 'LeftSwitchedOff',
      node,
      devices: setOf<string>(attempt.calls.items.map(c => c.device)),
    }))
    finish(x, node, true)
  }
}

/** spec/cluster/fencer/switching-on.mu */
function onQuerySwitchingOff(x: FencerWork, { proposal }: QuerySwitchingOff): void {
  const { state } = x
  state.queried = x.wrote(50, union(state.queried, setOf<SwitchOn>([proposal])))
  answerQuery(x, proposal.node)
}

/** spec/cluster/fencer/switching-on.mu */
function onSwitchingOn(x: FencerWork, { nodes }: SwitchingOn): void {
  const { state } = x
  state.switchingOn = x.wrote(51, nodes)
  for (const [node, request] of pairs(keepKeys(state.wanted, nodes))) {
    if (x.asked(52, request.action !== 'on')) {
      state.wanted = x.wrote(
        53,
        put(
          state.wanted,
          node,
          alter(valueAt(state.wanted, node, 'spec/cluster/fencer/switching-on.mu:76:35'), {
            succeeded: emptySet<Call>(),
          }),
        ),
      )
    }
  }
  for (const node2 of without(state.postponed, nodes).items) {
    if (x.asked(54, has(state.wanted, node2))) {
      x.emit(QueryTopology$({ kind: 'Survey', node: node2 }))
    }
  }
  state.postponed = x.wrote(55, intersect(state.postponed, nodes))
}

/** spec/cluster/fencer/split-levels.mu */
function onFencedBy(x: FencerWork, { fencer, node, succeeded }: FencedBy): void {
  const { self, state } = x
  if (!x.asked(56, get(state.undoing, node) !== null)) return x.refuse(56) // this node has switched off no supply
  const attempt = get(state.undoing, node)
  if (attempt !== null) {
    state.undoing = x.wrote(57, dropKeys(state.undoing, setOf<NodeId>([node])))
    const calls = new List<Call>(attempt.calls.items.filter(c => has(succeeded, leftOff(c.device))))
    // nothing is left for this node to do
    if (!x.asked(58, size(calls) !== 0 && fencer !== self && !has(state.attempts, node))) return x.refuse(58)
    state.attempts = x.wrote(59, put(state.attempts, node, attempt))
    call(x, node, calls)
  } else {}
}

function onRegular(x: FencerWork, { members }: Regular): void {
  const { state } = x
  for (const node of keysOf(state.wanted).items) {
    x.cancel(delayTimer(node))
  }
  state.wanted = x.wrote(60, emptyMap<NodeId, Request>())
  state.queried = x.wrote(61, emptySet<SwitchOn>())
  state.postponed = x.wrote(62, emptySet<NodeId>())
  for (const node2 of keysOf(state.attempts).items) {
    if (x.asked(63, has(members, node2) || !subset(members, state.heard))) {
      state.attempts = x.wrote(
        64,
        put(state.attempts, node2, alter(valueAt(state.attempts, node2, '149:65'), { void: true })),
      )
    }
    if (x.asked(65, !subset(without(members, setOf<NodeId>([node2])), state.heard))) {
      release(x, node2)
    }
    if (x.asked(66, has(without(members, state.heard), node2))) {
      revoke(x, node2)
    }
    if (x.asked(67, !subset(without(state.heard, setOf<NodeId>([node2])), members) && maySwitchOn(x, node2))) {
      state.attempts = x.wrote(
        68,
        put(state.attempts, node2, alter(valueAt(state.attempts, node2, '153:9'), { deserted: true })),
      )
    }
    if (x.asked(69, !subset(without(state.heard, setOf<NodeId>([node2])), members) && isClosingPorts(x, node2))) {
      state.attempts = x.wrote(
        70,
        put(state.attempts, node2, alter(valueAt(state.attempts, node2, '157:9'), { void: true })),
      )
    }
  }
  for (const [node3, calls] of pairs(state.rebooted)) {
    if (x.asked(71, !has(members, node3) && subset(members, state.heard))) {
      x.emit(FencingOver$({ kind: 'FencingOver', node: node3, action: 'reboot', done: true, succeeded: calls }))
    }
    x.emit(RebootSettled$({ kind: 'RebootSettled', node: node3 }))
  }
  state.rebooted = x.wrote(72, emptyMap<NodeId, SortedSet<Call>>())
  state.heard = x.wrote(73, members)
}

function onTargetRuns(x: FencerWork, { node }: TargetRuns): void {
  const { state } = x
  if (!x.asked(74, has(state.rebooted, node))) return x.refuse(74) // no reboot awaits confirmation
  state.rebooted = x.wrote(75, dropKeys(state.rebooted, setOf<NodeId>([node])))
  x.emit(RebootSettled$({ kind: 'RebootSettled', node }))
}

/**
 * If the same daemon is still running, the reboot in progress has not happened yet. Its success will then come after everything that
 * this daemon has done, so the attempt is valid again.
 */
function onRejoined(x: FencerWork, { node, restarted }: Rejoined): void {
  const { state } = x
  if (!x.asked(76, has(keysOf(state.attempts), node))) return x.refuse(76) // this node is not fencing the target
  state.attempts = x.wrote(
    77,
    put(
      state.attempts,
      node,
      alter(valueAt(state.attempts, node, '191:5'), {
        revivable: valueAt(state.attempts, node, '191:33').revivable && !restarted,
      }),
    ),
  )
  if (x.asked(
    78,
    valueAt(state.attempts, node, '192:8').revivable &&
      itemAt(valueAt(state.attempts, node, '192:37').calls, 0, '192:37').action === 'reboot',
  )) {
    state.attempts = x.wrote(
      79,
      put(state.attempts, node, alter(valueAt(state.attempts, node, '193:7'), { void: false })),
    )
  }
}

function onReappeared(x: FencerWork, { node }: Reappeared): void {
  const { state } = x
  if (!x.asked(80, has(keysOf(state.attempts), node))) return x.refuse(80) // this node is not fencing the target
  state.attempts = x.wrote(81, put(state.attempts, node, alter(valueAt(state.attempts, node, '199:5'), { void: true })))
  release(x, node)
  revoke(x, node)
}

function onFencingWanted(x: FencerWork, { node, request }: FencingWanted): void {
  const { state } = x
  state.wanted = x.wrote(82, put(state.wanted, node, request))
  begin(x, node)
}

function onFencingWithdrawn(x: FencerWork, { node }: FencingWithdrawn): void {
  const { state } = x
  x.cancel(delayTimer(node))
  state.wanted = x.wrote(83, dropKeys(state.wanted, setOf<NodeId>([node])))
}

function onDelay(x: FencerWork, { node }: Delay): void {
  x.emit(QueryTopology$({ kind: 'Survey', node }))
}

function onTopologyResult(x: FencerWork, { node, topology }: TopologyResult): void {
  const { state } = x
  // a new ring was installed meanwhile
  if (!x.asked(84, has(keysOf(state.wanted), node) && !has(keysOf(state.attempts), node))) return x.refuse(84)
  const request = valueAt(state.wanted, node, '226:19')
  if (x.asked(85, mustPostpone(x, node, topology))) {
    state.postponed = x.wrote(86, union(state.postponed, setOf<NodeId>([node])))
    x.emit(FencingPostponed$({ kind: 'FencingPostponed', node }))
    return
  }
  state.attempts = x.wrote(
    87,
    put(
      state.attempts,
      node,
      Attempt$({
        request,
        calls: List.of<Call>(),
        fallbacks: plan(levelsOf(topology, request.action), request.action),
        void: false,
        revivable: !topology.devices.items.some(d => isFabric(d)),
        held: false,
        topology,
        surveying: false,
        deserted: false,
      }),
    ),
  )
  if (x.asked(88, has(state.rebooted, node))) {
    x.emit(RebootSettled$({ kind: 'RebootSettled', node }))
  }
  state.rebooted = x.wrote(89, dropKeys(state.rebooted, setOf<NodeId>([node])))
  if (x.asked(90, request.action === 'on')) {
    survey(x, node)
  } else {
    nextLevel(x, node)
  }
}

function onSelfFencing(x: FencerWork, { nodes }: SelfFencing): void {
  const { state } = x
  state.selfFencing = x.wrote(91, nodes)
}

function onResetOver(x: FencerWork, { node, done: done2 }: ResetOver): void {
  const { state } = x
  // the request was withdrawn
  if (!x.asked(
    92,
    has(keysOf(state.wanted), node) && valueAt(state.wanted, node, '279:35').action !== 'on',
  )) return x.refuse(92)
  x.emit(FencingOver$({
    kind: 'FencingOver',
    node,
    action: valueAt(state.wanted, node, '280:36').action,
    done: done2,
    succeeded: done2 ? setOf<Call>([selfReset]) : emptySet<Call>(),
  }))
  state.wanted = x.wrote(93, dropKeys(state.wanted, setOf<NodeId>([node])))
}

function onFenceAgentResult(x: FencerWork, { device, node, done: done2, inconclusive }: FenceAgentResult): void {
  const { state } = x
  // no call of this device is in progress
  if (!x.asked(
    94,
    has(keysOf(state.attempts), node) &&
      itemAt(valueAt(state.attempts, node, '311:37').calls, 0, '311:37').device === device,
  )) return x.refuse(94)
  const calls = valueAt(state.attempts, node, '313:17').calls
  if (x.asked(95, done2)) {
    state.attempts = x.wrote(
      96,
      put(
        state.attempts,
        node,
        alter(valueAt(state.attempts, node, '314:15'), {
          request: alter(valueAt(state.attempts, node, '314:15').request, {
            succeeded: union(
              valueAt(state.attempts, node, '314:51').request.succeeded,
              setOf<Call>([itemAt(calls, 0, '314:88')]),
            ),
          }),
        }),
      ),
    )
  }
  if (x.asked(97, inconclusive && itemAt(calls, 0, '315:25').action === 'on')) {
    call(x, node, calls)
  } else if (x.asked(
    98,
    inconclusive && itemAt(calls, 0, '317:32').action === 'list' && fallsBackOnStatus(deviceOf(x, node, device)),
  )) {
    call(x, node, concat(List.of<Call>(alter(itemAt(calls, 0, '318:19'), { action: 'status' })), drop(calls, 1)))
  } else if (x.asked(99, valueAt(state.attempts, node, '319:15').surveying)) {
    continueSurvey(x, node, done2)
  } else {
    continueLevel(x, node, done2)
  }
}

/** spec/cluster/fencer/unfencing.mu */
function survey(x: FencerWork, node: NodeId): void {
  const { state } = x
  const known = valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:15:17').request.succeeded
  const open = new List<Device>(
    unfencersOf(topologyFor(x, node)).items.filter(
      d => !has(known, usable(d.name)) &&
        !isBarred(x, node, itemAt(callsOf(List.of<Device>(d), 'on'), 0, 'spec/cluster/fencer/unfencing.mu:19:64'))
    ),
  )
  state.attempts = x.wrote(
    0,
    put(
      state.attempts,
      node,
      alter(valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:21:5'), {
        request: alter(valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:21:5').request, {
          succeeded: union(
            known,
            setOf<Call>(open.items.filter(d2 => size(queriesOf(List.of<Device>(d2))) === 0).map(d2 => usable(d2.name))),
          ),
        }),
      }),
    ),
  )
  askDevices(x, node, has(known, surveyed()) ? List.of<Call>() : queriesOf(open))
}

/** spec/cluster/fencer/unfencing.mu */
function continueSurvey(x: FencerWork, node: NodeId, done2: boolean): void {
  const { state } = x
  const calls = valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:25:17').calls
  if (x.asked(1, done2)) {
    state.attempts = x.wrote(
      2,
      put(
        state.attempts,
        node,
        alter(valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:27:7'), {
          request: alter(valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:27:7').request, {
            succeeded: union(
              valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:27:43').request.succeeded,
              setOf<Call>([usable(itemAt(calls, 0, 'spec/cluster/fencer/unfencing.mu:27:87').device)]),
            ),
          }),
        }),
      ),
    )
  }
  askDevices(x, node, drop(calls, 1))
}

/** spec/cluster/fencer/unfencing.mu */
function askDevices(x: FencerWork, node: NodeId, queries: List<Call>): void {
  const { state } = x
  state.attempts = x.wrote(
    3,
    put(
      state.attempts,
      node,
      alter(valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:32:5'), { surveying: size(queries) !== 0 }),
    ),
  )
  if (x.asked(4, size(queries) === 0)) {
    unfence(x, node)
  } else {
    call(x, node, queries)
  }
}

/** spec/cluster/fencer/unfencing.mu */
function unfence(x: FencerWork, node: NodeId): void {
  const { state } = x
  const request = valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:37:19').request
  const all = topologyFor(x, node)
  const unusable = new List<Device>(unfencersOf(all).items.filter(d => !has(request.succeeded, usable(d.name))))
  if (x.asked(5, unusable.items.some(d2 => !(request.othersTried ?? !d2.unfences)))) {
    finish(x, node, false)
    return
  }
  if (x.asked(6, size(unusable) !== 0)) {
    state.attempts = x.wrote(
      7,
      put(
        state.attempts,
        node,
        alter(valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:45:25'), {
          request: alter(valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:45:25').request, {
            succeeded: union(request.succeeded, setOf<Call>([surveyed()])),
          }),
        }),
      ),
    )
  }
  const rest = alter(all, {
    devices: new List<Device>(
      all.devices.items.map(
        d3 => includes(unfencersOf(all), d3) ? alter(d3, { check: 'static-list', listed: !includes(unusable, d3) }) : d3
      ),
    ),
  })
  state.attempts = x.wrote(
    8,
    put(
      state.attempts,
      node,
      alter(valueAt(state.attempts, node, 'spec/cluster/fencer/unfencing.mu:52:5'), {
        fallbacks: plan(request.restoring ? restoringLevelsOf(rest) : levelsOf(rest, 'on'), 'on'),
      }),
    ),
  )
  nextLevel(x, node)
}

/** spec/cluster/fencer/switching-on.mu */
function askConsent(x: FencerWork, node: NodeId): void {
  const { self, state } = x
  const attempt = valueAt(state.attempts, node, 'spec/cluster/fencer/switching-on.mu:31:19')
  state.proposing = x.wrote(9, union(state.proposing, setOf<NodeId>([node])))
  const timeout = deviceOf(
    x,
    node,
    itemAt(attempt.calls, 0, 'spec/cluster/fencer/switching-on.mu:33:34').device,
  ).onTimeout ??
    attempt.request.timeout
  const proposal = SwitchOn$({ fencer: self, node, timeout, unfencing: attempt.request.action === 'on' })
  x.emit(SwitchOnWanted$({ kind: 'SwitchOnWanted', proposal, deserted: attempt.deserted }))
}

/** spec/cluster/fencer/switching-on.mu */
function answerQuery(x: FencerWork, node: NodeId): void {
  const { state } = x
  for (const proposal of only(state.queried, p => p.node === node && !isSwitchingOff(x, node, p.unfencing)).items) {
    state.queried = x.wrote(10, without(state.queried, setOf<SwitchOn>([proposal])))
    x.emit(NotSwitchingOff$({ kind: 'NotSwitchingOff', proposal }))
  }
}

/** Called with the result of the current call. (spec/cluster/fencer/split-levels.mu) */
function noteSupply(x: FencerWork, node: NodeId, done2: boolean): void {
  const { state } = x
  const attempt = valueAt(state.attempts, node, 'spec/cluster/fencer/split-levels.mu:20:19')
  const restore = Call$({
    device: itemAt(attempt.calls, 0, 'spec/cluster/fencer/split-levels.mu:21:32').device,
    action: 'on',
    required: false,
  })
  // the level does not switch the device on again
  if (!x.asked(11, attempt.request.needsConsent && includes(attempt.calls, restore))) return
  if (x.asked(12, done2 && itemAt(attempt.calls, 0, 'spec/cluster/fencer/split-levels.mu:23:17').action === 'off')) {
    const earlier = has(state.undoing, node) &&
      same(valueAt(state.undoing, node, 'spec/cluster/fencer/split-levels.mu:24:44').topology, attempt.topology)
      ? valueAt(state.undoing, node, 'spec/cluster/fencer/split-levels.mu:24:92').calls
      : List.of<Call>()
    state.undoing = x.wrote(
      13,
      put(
        state.undoing,
        node,
        alter(attempt, {
          calls: concat(
            new List<Call>(attempt.calls.items.filter(c => includes(earlier, c) || same(c, restore))),
            new List<Call>(earlier.items.filter(c2 => !includes(attempt.calls, c2))),
          ),
          fallbacks: List.of<List<Call>>(),
          void: true,
          deserted: true,
        }),
      ),
    )
  } else if (x.asked(
    14,
    !done2 && same(itemAt(attempt.calls, 0, 'spec/cluster/fencer/split-levels.mu:32:28'), restore),
  )) {
    state.attempts = x.wrote(
      15,
      put(
        state.attempts,
        node,
        alter(valueAt(state.attempts, node, 'spec/cluster/fencer/split-levels.mu:33:7'), {
          request: alter(valueAt(state.attempts, node, 'spec/cluster/fencer/split-levels.mu:33:7').request, {
            succeeded: union(attempt.request.succeeded, setOf<Call>([leftOff(restore.device)])),
          }),
        }),
      ),
    )
  }
}

/**
 * Spares a target that has returned, unless it has lost a power supply already. `FencerDelayed` (cluster/models/fencer) checks that.
 */
function revoke(x: FencerWork, node: NodeId): void {
  const { state } = x
  const request = valueAt(state.attempts, node, '172:19').request
  // the call has to complete
  if (!x.asked(16, request.action !== 'on' && !request.succeeded.items.some(c => c.action === 'off'))) return
  x.emit(CallRevoked$({ kind: 'CallRevoked', node }))
}

function release(x: FencerWork, node: NodeId): void {
  const { state } = x
  if (x.asked(17, valueAt(state.attempts, node, '178:8').held)) {
    x.emit(RebootSettled$({ kind: 'RebootSettled', node }))
  }
  state.attempts = x.wrote(
    18,
    put(state.attempts, node, alter(valueAt(state.attempts, node, '179:5'), { held: false })),
  )
}

function begin(x: FencerWork, node: NodeId): void {
  const { state } = x
  if (!x.asked(19, has(keysOf(state.wanted), node))) return // the request is no longer open
  if (!x.asked(20, !has(keysOf(state.attempts), node))) return // one attempt at a time
  if (x.asked(21, valueAt(state.wanted, node, '216:8').delay > 0)) {
    x.arm(delayTimer(node), delay(int(valueAt(state.wanted, node, '217:27').delay * 1, '217:27'), '217:7'))
  } else {
    x.emit(QueryTopology$({ kind: 'Survey', node }))
  }
}

/** Starts the next level, falls back on the watchdog after the last, or fails the attempt. */
function nextLevel(x: FencerWork, node: NodeId): void {
  const { state } = x
  const attempt = valueAt(state.attempts, node, '258:19')
  const level = first(attempt.fallbacks)
  matched: {
    if (level !== null) {
      if (x.asked(22, isWanted(x, node) && !attempt.void)) {
        state.attempts = x.wrote(
          23,
          put(
            state.attempts,
            node,
            alter(valueAt(state.attempts, node, '261:9'), { fallbacks: drop(attempt.fallbacks, 1) }),
          ),
        )
        call(x, node, new List<Call>(level.items.filter(c => !has(attempt.request.succeeded, c))))
        break matched
      }
    }
    if (level === null) {
      if (x.asked(
        24,
        isWanted(x, node) && !attempt.void && attempt.request.action !== 'on' && has(state.selfFencing, node),
      )) {
        state.attempts = x.wrote(25, dropKeys(state.attempts, setOf<NodeId>([node])))
        answerQuery(x, node)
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

/** Makes the next call of a level, or succeeds if none is left. A call of a barred device fails at once. */
function call(x: FencerWork, node: NodeId, calls: List<Call>): void {
  const { state } = x
  state.attempts = x.wrote(26, put(state.attempts, node, alter(valueAt(state.attempts, node, '286:5'), { calls })))
  const c = first(calls)
  matched: {
    if (c === null) {
      finish(x, node, true)
      break matched
    }
    if (c !== null) {
      if (x.asked(27, isBarred(x, node, c))) {
        x.emit(FenceAgentResult$({ kind: 'Shot', device: c.device, node, done: false, inconclusive: false }))
        break matched
      }
    }
    if (c !== null) {
      if (x.asked(28, c.action === 'on' && valueAt(state.attempts, node, '290:42').request.needsConsent)) {
        askConsent(x, node)
        break matched
      }
    }
    if (c !== null) {
      callAgent(x, node)
      break matched
    }
    unmatched('287:5')
  }
  answerQuery(x, node)
}

function callAgent(x: FencerWork, node: NodeId): void {
  const { state } = x
  const request = valueAt(state.attempts, node, '296:19').request
  const c = itemAt(valueAt(state.attempts, node, '297:13').calls, 0, '297:13')
  state.attempts = x.wrote(
    29,
    put(
      state.attempts,
      node,
      alter(valueAt(state.attempts, node, '298:5'), {
        held: c.action === 'reboot' &&
          valueAt(state.attempts, node, '298:53').revivable &&
          !valueAt(state.attempts, node, '298:86').void,
      }),
    ),
  )
  if (x.asked(30, valueAt(state.attempts, node, '299:8').held)) {
    x.emit(RebootBegan$({ kind: 'RebootBegan', node }))
  }
  x.emit(CallFenceAgent$({
    kind: 'Shoot',
    device: c.device,
    node,
    name: request.name,
    action: c.action,
    timeout: request.timeout,
    undelayed: request.undelayed,
  }))
}

function continueLevel(x: FencerWork, node: NodeId, done2: boolean): void {
  const { state } = x
  noteSupply(x, node, done2)
  settleReboot(x, node, done2)
  const attempt = valueAt(state.attempts, node, '328:19')
  const last2 = itemAt(attempt.calls, 0, '329:16').required && !drop(attempt.calls, 1).items.some(c => c.required)
  if (x.asked(31, done2 && last2 && attempt.void && attempt.request.action !== 'on')) {
    x.emit(SwitchedOffLate$({ kind: 'SwitchedOffLate', node }))
  }
  if (x.asked(32, done2 || !itemAt(attempt.calls, 0, '333:20').required)) {
    const rest = drop(attempt.calls, 1)
    if (x.asked(33, attempt.void && rest.items.some(c2 => c2.required))) {
      abandon(x, node)
    } else {
      call(x, node, rest)
    }
  } else {
    nextLevel(x, node)
  }
}

/**
 * After the result of a call. The reboot of a held target counts as its fencing, at once if the target has left again. A target that
 * is still a member stays held, because it may have been rebooted before or after it rejoined.
 */
function settleReboot(x: FencerWork, node: NodeId, done2: boolean): void {
  const { state } = x
  const late = done2 && valueAt(state.attempts, node, '344:25').held && valueAt(state.attempts, node, '344:49').void
  if (x.asked(34, late && has(state.heard, node))) {
    state.rebooted = x.wrote(35, put(state.rebooted, node, valueAt(state.attempts, node, '346:25').request.succeeded))
    state.attempts = x.wrote(
      36,
      put(state.attempts, node, alter(valueAt(state.attempts, node, '347:7'), { held: false })),
    )
  } else if (x.asked(37, late)) {
    state.attempts = x.wrote(
      38,
      put(state.attempts, node, alter(valueAt(state.attempts, node, '349:7'), { void: false })),
    )
  }
  release(x, node)
}

/**
 * Ends a void attempt in the middle of a level. Power supplies that it has switched off stay off, as after a failed level: another
 * node may be fencing the same target, and an `on` between its `off` calls would keep the target running.
 */
function abandon(x: FencerWork, node: NodeId): void {
  const { state } = x
  const devices = setOf<string>(
    valueAt(state.attempts, node, '357:39').request.succeeded.items.filter(c => c.action === 'off').map(c => c.device),
  )
  if (x.asked(39, size(devices) !== 0)) {
    x.emit(LeftSwitchedOff$({ kind: 'LeftSwitchedOff', node, devices }))
  }
  finish(x, node, false)
}

/**
 * Ends an attempt. A valid success is reported even if the request was withdrawn. If an open request remains unanswered, a new
 * attempt begins.
 */
function finish(x: FencerWork, node: NodeId, done2: boolean): void {
  const { state } = x
  const attempt = valueAt(state.attempts, node, '365:19')
  const answers = isWanted(x, node) && !attempt.void
  if (x.asked(40, answers || done2 && !attempt.void)) {
    x.emit(FencingOver$({
      kind: 'FencingOver',
      node,
      action: attempt.request.action,
      done: done2,
      succeeded: attempt.request.succeeded,
    }))
  }
  if (x.asked(41, has(state.proposing, node))) {
    x.emit(SwitchOnFinished$({ kind: 'SwitchOnFinished', node }))
  }
  state.proposing = x.wrote(42, without(state.proposing, setOf<NodeId>([node])))
  state.attempts = x.wrote(43, dropKeys(state.attempts, setOf<NodeId>([node])))
  if (x.asked(44, attempt.request.action === 'on' && same(state.heard, setOf<NodeId>([node])))) {
    for (const target of keysOf(state.attempts).items) {
      state.attempts = x.wrote(
        45,
        put(state.attempts, target, alter(valueAt(state.attempts, target, '375:38'), { void: true })),
      )
    }
  }
  answerQuery(x, node)
  if (x.asked(46, answers)) {
    state.wanted = x.wrote(47, dropKeys(state.wanted, setOf<NodeId>([node])))
  } else {
    begin(x, node)
  }
}

/**
 * These entries of `succeeded` mean that a member can use the device, and that all members have surveyed.
 * (spec/cluster/fencer/unfencing.mu)
 */
function usable(device: string): Call {
  return Call$({ device, action: '#usable', required: true })
}

/** spec/cluster/fencer/unfencing.mu */
function surveyed(): Call {
  return usable('#all')
}

/** spec/cluster/fencer/switching-on.mu */
function maySwitchOn({ state }: FencerReading, node: NodeId): boolean {
  const attempt = valueAt(state.attempts, node, 'spec/cluster/fencer/switching-on.mu:20:19')
  return attempt.request.needsConsent &&
    concat(List.of<List<Call>>(attempt.calls), attempt.fallbacks).items.some(
      level => level.items.some(c => c.action === 'on')
    )
}

/** spec/cluster/fencer/switching-on.mu */
function isClosingPorts(x: FencerReading, node: NodeId): boolean {
  const { state } = x
  return union(
    toSet(valueAt(state.attempts, node, 'spec/cluster/fencer/switching-on.mu:27:23').calls),
    valueAt(state.attempts, node, 'spec/cluster/fencer/switching-on.mu:27:47').request.succeeded,
  ).items.some(
    c => c.action === 'off' && topologyFor(x, node).devices.items.some(d => d.name === c.device && isFabric(d))
  )
}

/**
 * An unfencing also waits while the power is restored, because only the result of the attempt withdraws it.
 * (spec/cluster/fencer/switching-on.mu)
 */
function isSwitchingOff({ state }: FencerReading, node: NodeId, unfencing: boolean): boolean {
  return has(state.attempts, node) &&
    valueAt(state.attempts, node, 'spec/cluster/fencer/switching-on.mu:64:11').request.action !== 'on' &&
    (unfencing ||
      valueAt(state.attempts, node, 'spec/cluster/fencer/switching-on.mu:65:37').calls.items.some(c => c.required))
}

/**
 * A single power switch resets the target, whatever other calls are in flight.
 * (spec/cluster/fencer/switching-on.mu)
 */
function mustPostpone({ state }: FencerReading, node: NodeId, topology: Topology): boolean {
  return has(state.switchingOn, node) &&
    valueAt(state.wanted, node, 'spec/cluster/fencer/switching-on.mu:70:11').action !== 'on' &&
    levelsOf(topology, 'off').items.some(
      l => size(l) > 1 || isFabric(itemAt(l, 0, 'spec/cluster/fencer/switching-on.mu:71:74'))
    )
}

/**
 * This entry of `succeeded` means that the device is still to be switched on.
 * (spec/cluster/fencer/split-levels.mu)
 */
function leftOff(device: string): Call {
  return Call$({ device, action: '#left-off', required: false })
}

function plan(levels: List<List<Device>>, action: string): List<List<Call>> {
  return new List<List<Call>>(levels.items.map(l => concat(queriesOf(l), callsOf(l, action))))
}

function topologyFor({ state }: FencerReading, node: NodeId): Topology {
  return valueAt(state.attempts, node, '248:42').topology ??
    Topology$({ levels: List.of<Level>(), devices: List.of<Device>() })
}

function deviceOf(x: FencerReading, node: NodeId, name2: string): Device {
  return itemAt(new List<Device>(topologyFor(x, node).devices.items.filter(d => d.name === name2)), 0, '249:49')
}

function isBarred(x: FencerReading, node: NodeId, c: Call): boolean {
  const { self, state } = x
  const request = valueAt(state.attempts, node, '252:19').request
  return has(request.barred, c.device) || node !== self && needsTarget(deviceOf(x, node, c.device), c.action)
}

/**
 * Whether the attempt still answers an open request. An off also answers a request to reboot: a node that an operator switches off
 * is lost before the device answers, and must not be rebooted because of that.
 */
function isWanted({ state }: FencerReading, node: NodeId): boolean {
  return has(keysOf(state.wanted), node) &&
    alsoAnswers(valueAt(state.attempts, node, '275:42').request.action, valueAt(state.wanted, node, '275:73').action)
}

const settings: Settings<FencerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file: 'spec/cluster/fencer/unfencing.mu', line: 21, column: 5, text: 'attempts[node].request.succeeded := known + { usable(d.name) for d in open where queriesOf([d]) == [] }', field: 'attempts' },
  /* 1 */ { kind: 'if', file: 'spec/cluster/fencer/unfencing.mu', line: 26, column: 8, text: 'done' },
  /* 2 */ { kind: 'assign', file: 'spec/cluster/fencer/unfencing.mu', line: 27, column: 7, text: 'attempts[node].request.succeeded := attempts[node].request.succeeded + { usable(calls[0].device) }', field: 'attempts' },
  /* 3 */ { kind: 'assign', file: 'spec/cluster/fencer/unfencing.mu', line: 32, column: 5, text: 'attempts[node].surveying := queries != []', field: 'attempts' },
  /* 4 */ { kind: 'if', file: 'spec/cluster/fencer/unfencing.mu', line: 33, column: 8, text: 'queries == []' },
  /* 5 */ { kind: 'if', file: 'spec/cluster/fencer/unfencing.mu', line: 40, column: 8, text: 'exists d in unusable: not request.othersTried ?? (not d.unfences)' },
  /* 6 */ { kind: 'if', file: 'spec/cluster/fencer/unfencing.mu', line: 45, column: 8, text: 'unusable != []' },
  /* 7 */ { kind: 'assign', file: 'spec/cluster/fencer/unfencing.mu', line: 45, column: 25, text: 'attempts[node].request.succeeded := request.succeeded + { surveyed() }', field: 'attempts' },
  /* 8 */ { kind: 'assign', file: 'spec/cluster/fencer/unfencing.mu', line: 52, column: 5, text: 'attempts[node].fallbacks := plan(if request.restoring then restoringLevelsOf(rest) else levelsOf(rest, "on"), "on")', field: 'attempts' },
  /* 9 */ { kind: 'assign', file: 'spec/cluster/fencer/switching-on.mu', line: 32, column: 5, text: 'proposing := proposing + { node }', field: 'proposing' },
  /* 10 */ { kind: 'assign', file: 'spec/cluster/fencer/switching-on.mu', line: 57, column: 7, text: 'queried := queried - { proposal }', field: 'queried' },
  /* 11 */ { kind: 'when', file: 'spec/cluster/fencer/split-levels.mu', line: 22, column: 10, text: 'attempt.request.needsConsent and restore in attempt.calls', reason: 'the level does not switch the device on again' },
  /* 12 */ { kind: 'if', file: 'spec/cluster/fencer/split-levels.mu', line: 23, column: 8, text: 'done and attempt.calls[0].action == "off"' },
  /* 13 */ { kind: 'assign', file: 'spec/cluster/fencer/split-levels.mu', line: 25, column: 7, text: 'undoing[node] := attempt with { calls: [c for c in attempt.calls where c in earlier or c == restore] + [c for c in earlier where c not in attempt.calls], fallbacks: [], void: true, deserted: true }', field: 'undoing' },
  /* 14 */ { kind: 'if', file: 'spec/cluster/fencer/split-levels.mu', line: 32, column: 15, text: 'not done and attempt.calls[0] == restore' },
  /* 15 */ { kind: 'assign', file: 'spec/cluster/fencer/split-levels.mu', line: 33, column: 7, text: 'attempts[node].request.succeeded := attempt.request.succeeded + { leftOff(restore.device) }', field: 'attempts' },
  /* 16 */ { kind: 'when', file, line: 173, column: 10, text: 'request.action != "on" and no c in request.succeeded: c.action == "off"', reason: 'the call has to complete' },
  /* 17 */ { kind: 'if', file, line: 178, column: 8, text: 'attempts[node].held' },
  /* 18 */ { kind: 'assign', file, line: 179, column: 5, text: 'attempts[node].held := false', field: 'attempts' },
  /* 19 */ { kind: 'when', file, line: 214, column: 10, text: 'node in keys(wanted)', reason: 'the request is no longer open' },
  /* 20 */ { kind: 'when', file, line: 215, column: 10, text: 'node not in keys(attempts)', reason: 'one attempt at a time' },
  /* 21 */ { kind: 'if', file, line: 216, column: 8, text: 'wanted[node].delay > 0' },
  /* 22 */ { kind: 'where', file, line: 260, column: 25, text: 'isWanted(node) and not attempt.void' },
  /* 23 */ { kind: 'assign', file, line: 261, column: 9, text: 'attempts[node].fallbacks := drop(attempt.fallbacks, 1)', field: 'attempts' },
  /* 24 */ { kind: 'where', file, line: 264, column: 18, text: 'isWanted(node) and not attempt.void and attempt.request.action != "on" and node in selfFencing' },
  /* 25 */ { kind: 'assign', file, line: 265, column: 9, text: 'attempts := attempts - { node }', field: 'attempts' },
  /* 26 */ { kind: 'assign', file, line: 286, column: 5, text: 'attempts[node].calls := calls', field: 'attempts' },
  /* 27 */ { kind: 'where', file, line: 289, column: 21, text: 'isBarred(node, c)' },
  /* 28 */ { kind: 'where', file, line: 290, column: 21, text: 'c.action == "on" and attempts[node].request.needsConsent' },
  /* 29 */ { kind: 'assign', file, line: 298, column: 5, text: 'attempts[node].held := c.action == "reboot" and attempts[node].revivable and not attempts[node].void', field: 'attempts' },
  /* 30 */ { kind: 'if', file, line: 299, column: 8, text: 'attempts[node].held' },
  /* 31 */ { kind: 'if', file, line: 330, column: 8, text: 'done and last and attempt.void and attempt.request.action != "on"' },
  /* 32 */ { kind: 'if', file, line: 333, column: 8, text: 'done or not attempt.calls[0].required' },
  /* 33 */ { kind: 'if', file, line: 335, column: 10, text: 'attempt.void and exists c in rest: c.required' },
  /* 34 */ { kind: 'if', file, line: 345, column: 8, text: 'late and node in currentMembers' },
  /* 35 */ { kind: 'assign', file, line: 346, column: 7, text: 'rebooted[node] := attempts[node].request.succeeded', field: 'rebooted' },
  /* 36 */ { kind: 'assign', file, line: 347, column: 7, text: 'attempts[node].held := false', field: 'attempts' },
  /* 37 */ { kind: 'if', file, line: 348, column: 15, text: 'late' },
  /* 38 */ { kind: 'assign', file, line: 349, column: 7, text: 'attempts[node].void := false', field: 'attempts' },
  /* 39 */ { kind: 'if', file, line: 358, column: 8, text: 'devices != {}' },
  /* 40 */ { kind: 'if', file, line: 367, column: 8, text: 'answers or done and not attempt.void' },
  /* 41 */ { kind: 'if', file, line: 370, column: 8, text: 'node in proposing' },
  /* 42 */ { kind: 'assign', file, line: 371, column: 5, text: 'proposing := proposing - { node }', field: 'proposing' },
  /* 43 */ { kind: 'assign', file, line: 372, column: 5, text: 'attempts := attempts - { node }', field: 'attempts' },
  /* 44 */ { kind: 'if', file, line: 374, column: 8, text: 'attempt.request.action == "on" and currentMembers == { node }' },
  /* 45 */ { kind: 'assign', file, line: 375, column: 38, text: 'attempts[target].void := true', field: 'attempts' },
  /* 46 */ { kind: 'if', file, line: 378, column: 8, text: 'answers' },
  /* 47 */ { kind: 'assign', file, line: 378, column: 18, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 48 */ { kind: 'if', file: 'spec/cluster/fencer/switching-on.mu', line: 41, column: 8, text: 'allowed and (not unfencing or isWanted(node) and not attempt.void)' },
  /* 49 */ { kind: 'if', file: 'spec/cluster/fencer/switching-on.mu', line: 43, column: 15, text: 'unfencing' },
  /* 50 */ { kind: 'assign', file: 'spec/cluster/fencer/switching-on.mu', line: 52, column: 5, text: 'queried := queried + { proposal }', field: 'queried' },
  /* 51 */ { kind: 'assign', file: 'spec/cluster/fencer/switching-on.mu', line: 74, column: 5, text: 'switchingOn := nodes', field: 'switchingOn' },
  /* 52 */ { kind: 'if', file: 'spec/cluster/fencer/switching-on.mu', line: 76, column: 10, text: 'request.action != "on"' },
  /* 53 */ { kind: 'assign', file: 'spec/cluster/fencer/switching-on.mu', line: 76, column: 35, text: 'wanted[node].succeeded := {}', field: 'wanted' },
  /* 54 */ { kind: 'if', file: 'spec/cluster/fencer/switching-on.mu', line: 79, column: 10, text: 'node in wanted' },
  /* 55 */ { kind: 'assign', file: 'spec/cluster/fencer/switching-on.mu', line: 81, column: 5, text: 'postponed := postponed & nodes', field: 'postponed' },
  /* 56 */ { kind: 'when', file: 'spec/cluster/fencer/split-levels.mu', line: 38, column: 10, text: 'get(undoing, node) is Some(attempt)', reason: 'this node has switched off no supply' },
  /* 57 */ { kind: 'assign', file: 'spec/cluster/fencer/split-levels.mu', line: 39, column: 5, text: 'undoing := undoing - { node }', field: 'undoing' },
  /* 58 */ { kind: 'when', file: 'spec/cluster/fencer/split-levels.mu', line: 41, column: 10, text: 'calls != [] and fencer != self and node not in attempts', reason: 'nothing is left for this node to do' },
  /* 59 */ { kind: 'assign', file: 'spec/cluster/fencer/split-levels.mu', line: 42, column: 5, text: 'attempts[node] := attempt', field: 'attempts' },
  /* 60 */ { kind: 'assign', file, line: 144, column: 5, text: 'wanted := {}', field: 'wanted' },
  /* 61 */ { kind: 'assign', file, line: 145, column: 5, text: 'queried := {}', field: 'queried' },
  /* 62 */ { kind: 'assign', file, line: 146, column: 5, text: 'postponed := {}', field: 'postponed' },
  /* 63 */ { kind: 'if', file, line: 149, column: 10, text: 'node in members or not members subset currentMembers' },
  /* 64 */ { kind: 'assign', file, line: 149, column: 65, text: 'attempts[node].void := true', field: 'attempts' },
  /* 65 */ { kind: 'if', file, line: 150, column: 10, text: 'not members - { node } subset currentMembers' },
  /* 66 */ { kind: 'if', file, line: 151, column: 10, text: 'node in members - currentMembers' },
  /* 67 */ { kind: 'if', file, line: 152, column: 10, text: 'not currentMembers - { node } subset members and maySwitchOn(node)' },
  /* 68 */ { kind: 'assign', file, line: 153, column: 9, text: 'attempts[node].deserted := true', field: 'attempts' },
  /* 69 */ { kind: 'if', file, line: 156, column: 10, text: 'not currentMembers - { node } subset members and isClosingPorts(node)' },
  /* 70 */ { kind: 'assign', file, line: 157, column: 9, text: 'attempts[node].void := true', field: 'attempts' },
  /* 71 */ { kind: 'if', file, line: 161, column: 10, text: 'node not in members and members subset currentMembers' },
  /* 72 */ { kind: 'assign', file, line: 166, column: 5, text: 'rebooted := {}', field: 'rebooted' },
  /* 73 */ { kind: 'assign', file, line: 167, column: 5, text: 'currentMembers := members', field: 'heard' },
  /* 74 */ { kind: 'when', file, line: 182, column: 10, text: 'node in rebooted', reason: 'no reboot awaits confirmation' },
  /* 75 */ { kind: 'assign', file, line: 183, column: 5, text: 'rebooted := rebooted - { node }', field: 'rebooted' },
  /* 76 */ { kind: 'when', file, line: 190, column: 10, text: 'node in keys(attempts)', reason: 'this node is not fencing the target' },
  /* 77 */ { kind: 'assign', file, line: 191, column: 5, text: 'attempts[node].revivable := attempts[node].revivable and not restarted', field: 'attempts' },
  /* 78 */ { kind: 'if', file, line: 192, column: 8, text: 'attempts[node].revivable and attempts[node].calls[0].action == "reboot"' },
  /* 79 */ { kind: 'assign', file, line: 193, column: 7, text: 'attempts[node].void := false', field: 'attempts' },
  /* 80 */ { kind: 'when', file, line: 198, column: 10, text: 'node in keys(attempts)', reason: 'this node is not fencing the target' },
  /* 81 */ { kind: 'assign', file, line: 199, column: 5, text: 'attempts[node].void := true', field: 'attempts' },
  /* 82 */ { kind: 'assign', file, line: 205, column: 5, text: 'wanted[node] := request', field: 'wanted' },
  /* 83 */ { kind: 'assign', file, line: 210, column: 5, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 84 */ { kind: 'when', file, line: 225, column: 10, text: 'node in keys(wanted) and node not in keys(attempts)', reason: 'a new ring was installed meanwhile' },
  /* 85 */ { kind: 'if', file, line: 227, column: 8, text: 'mustPostpone(node, topology)' },
  /* 86 */ { kind: 'assign', file, line: 228, column: 7, text: 'postponed := postponed + { node }', field: 'postponed' },
  /* 87 */ { kind: 'assign', file, line: 232, column: 5, text: 'attempts[node] := Attempt( request: request, calls: [], fallbacks: plan(levelsOf(topology, request.action), request.action), void: false, revivable: no d in topology.devices: isFabric(d), held: false, topology: Some(topology) )', field: 'attempts' },
  /* 88 */ { kind: 'if', file, line: 241, column: 8, text: 'node in rebooted' },
  /* 89 */ { kind: 'assign', file, line: 242, column: 5, text: 'rebooted := rebooted - { node }', field: 'rebooted' },
  /* 90 */ { kind: 'if', file, line: 243, column: 8, text: 'request.action == "on"' },
  /* 91 */ { kind: 'assign', file, line: 277, column: 27, text: 'selfFencing := nodes', field: 'selfFencing' },
  /* 92 */ { kind: 'when', file, line: 279, column: 10, text: 'node in keys(wanted) and wanted[node].action != "on"', reason: 'the request was withdrawn' },
  /* 93 */ { kind: 'assign', file, line: 281, column: 5, text: 'wanted := wanted - { node }', field: 'wanted' },
  /* 94 */ { kind: 'when', file, line: 311, column: 10, text: 'node in keys(attempts) and attempts[node].calls[0].device == device', reason: 'no call of this device is in progress' },
  /* 95 */ { kind: 'if', file, line: 314, column: 8, text: 'done' },
  /* 96 */ { kind: 'assign', file, line: 314, column: 15, text: 'attempts[node].request.succeeded := attempts[node].request.succeeded + { calls[0] }', field: 'attempts' },
  /* 97 */ { kind: 'if', file, line: 315, column: 8, text: 'inconclusive and calls[0].action == "on"' },
  /* 98 */ { kind: 'if', file, line: 317, column: 15, text: 'inconclusive and calls[0].action == "list" and fallsBackOnStatus(deviceOf(node, device))' },
  /* 99 */ { kind: 'if', file, line: 319, column: 15, text: 'attempts[node].surveying' },
]

const rules: Rules<FencerConfig, FencerState> = {
  state: [
    { name: 'heard', source: 'currentMembers', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'wanted', shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape }, durable: false },
    { name: 'attempts', shape: { kind: 'map', key: { kind: 'node' }, of: AttemptShape }, durable: false },
    {
      name: 'rebooted',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: CallShape } },
      durable: false,
    },
    { name: 'selfFencing', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'proposing', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'switchingOn', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'postponed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'queried', shape: { kind: 'set', of: SwitchOnShape }, durable: false },
    { name: 'undoing', shape: { kind: 'map', key: { kind: 'node' }, of: AttemptShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<FencerState, Open<FencerState>>(before, write),
}

export const Fencer: Machine<FencerConfig, FencerState, {
  hears: SwitchOnDecided
    | QuerySwitchingOff
    | SwitchingOn
    | FencedBy
    | Regular
    | TargetRuns
    | Rejoined
    | Reappeared
    | FencingWanted
    | FencingWithdrawn
    | TopologyResult
    | SelfFencing
    | ResetOver
    | FenceAgentResult,
  emits: SwitchOnWanted
    | NotSwitchingOff
    | CallRevoked
    | RebootSettled
    | QueryTopology
    | AwaitReset
    | FenceAgentResult
    | RebootBegan
    | CallFenceAgent
    | SwitchedOffLate
    | LeftSwitchedOff
    | FencingOver
    | SwitchOnFinished
    | FencingPostponed,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Fencer',
  module: 'cluster/fencer',
  hash: $hashes['cluster/fencer.Fencer'],
  imports: 'd99f4ed6fec75fd8',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'delay', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] }],
  receives: [],
  hears: [
    SwitchOnDecidedShape,
    QuerySwitchingOffShape,
    SwitchingOnShape,
    FencedByShape,
    RegularShape,
    TargetRunsShape,
    RejoinedShape,
    ReappearedShape,
    FencingWantedShape,
    FencingWithdrawnShape,
    TopologyResultShape,
    SelfFencingShape,
    ResetOverShape,
    FenceAgentResultShape,
  ],
  sends: [],
  emits: [
    SwitchOnWantedShape,
    NotSwitchingOffShape,
    CallRevokedShape,
    RebootSettledShape,
    QueryTopologyShape,
    AwaitResetShape,
    FenceAgentResultShape,
    RebootBeganShape,
    CallFenceAgentShape,
    SwitchedOffLateShape,
    LeftSwitchedOffShape,
    FencingOverShape,
    SwitchOnFinishedShape,
    FencingPostponedShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
