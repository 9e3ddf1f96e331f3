// Written by `npm run gen` from spec/cluster/models/evidence.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  among,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  indices,
  intersect,
  keysOf,
  meets,
  merge,
  only,
  pairs,
  put,
  size,
  subset,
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
  takeStep,
} from '../../../src/core/reduce.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type ReadyToExit, ReadyToExitShape } from '../../cluster/controller.ts'
import { providedBy } from '../../cluster/fence-devices.ts'
import type { Call } from '../../cluster/fence-levels.ts'
import { type CallFenceAgent, CallFenceAgentShape, type FencingOver, FencingOverShape } from '../../cluster/fencer.ts'
import { type ConfirmationDecided, ConfirmationDecidedShape } from '../../cluster/gate/confirmation.ts'
import { lastAction } from '../../cluster/history-entries.ts'
import {
  type Announced,
  AnnouncedShape,
  type ApplyRequest,
  ApplyRequestShape,
  type Finished,
  FinishedShape,
  type FirstCib,
  FirstCibShape,
  type Planned,
  PlannedShape,
  type Replica,
  ReplicaShape,
} from '../../cluster/messages.ts'
import { type NodeHistory, NodeHistoryShape } from '../../cluster/outcomes.ts'
import { type Role, RoleShape, activated, deactivated, placesOf, withinLimit } from '../../cluster/properties.ts'
import { type RemoteStarted, RemoteStartedShape } from '../../cluster/remote-executor.ts'
import { $hashes } from '../../hashes.ts'
import type { Cib } from '../../policy/cib.ts'
import {
  exitNotRunning,
  exitOk,
  exitPromoted,
  statusDone,
  taskDemote,
  taskMonitor,
  taskNotify,
  taskPromote,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import { type SchedulerState, stopped, topOf } from '../../policy/state.ts'
import { promotedMax } from '../../policy/unpack/resources.ts'
import { type Unrecorded, UnrecordedShape } from '../../totem/recording.ts'
import { type Regular, RegularShape } from '../../totem/types.ts'

/**
 * Checks the guarantees of `cluster/properties` on recorded traces. A trace does not show the machines' real state, so these monitors
 * infer it from the agents' results.
 */

const file = 'spec/cluster/models/evidence.mu'
const { itemAt, valueAt } = partialOps(file)

export type ResumedController = Rec & {
  readonly kind: 'ResumedController'
  readonly own: NodeHistory
  readonly replica: Replica
}

export type ResumedRemoteExecutor = Rec & { readonly kind: 'ResumedRemoteExecutor' }

export const ResumedControllerShape: RecordShape = {
  kind: 'record',
  name: 'ResumedController',
  tag: true,
  fields: [{ name: 'own', shape: NodeHistoryShape }, { name: 'replica', shape: ReplicaShape }],
}

export const ResumedRemoteExecutorShape: RecordShape = {
  kind: 'record',
  name: 'ResumedRemoteExecutor',
  tag: true,
  fields: [],
}

const Role$ = maker<Role>('resource', 'promoted')

/**
 * How many instances of each role may be active. Resources that do not require fencing are left out, because they may start before it.
 */
export function limitsIn(work: SchedulerState): SortedMap<Role, number> {
  let limits: SortedMap<Role, number> = emptyMap<Role, number>()
  for (const r of indices(work.resources).items) {
    const resource = itemAt(work.resources, r, '25:20')
    const top = itemAt(work.resources, topOf(work, r), '26:15')
    if (resource.sort === 'Primitive' && !resource.device && (resource.needs === 'Fencing' || !work.options.fencing)) {
      if (top.sort !== 'Clone') {
        const key = Role$({ resource: resource.name, promoted: false })
        limits = put(limits, key, 1)
      }
      if (top.promotable) {
        const key2 = Role$({ resource: resource.name, promoted: true })
        limits = put(limits, key2, promotedMax(work, topOf(work, r)))
      }
    }
  }
  return limits
}

/**
 * Whether fencing may leave a node running without its storage. Its resources then stay active, and do not count.
 */
export function mayIsolate(cib: Cib): boolean {
  return cib.resources.items.some(r => r.class === 'stonith' && providedBy(cib, r) === 'unfencing')
}

export interface RecordedActivityConfig {}

export interface RecordedActivityState {
  readonly active: SortedMap<Role, SortedSet<NodeId>>
  readonly limits: SortedMap<NodeId, SortedMap<Role, number>>
  /** The most recent limits of any member. They apply to satellites, which compute no transition. */
  readonly latest: SortedMap<Role, number>
  readonly fences: boolean
  /** The nodes that have crashed before any plan showed whether the cluster fences. */
  readonly crashed: SortedSet<NodeId>
  /** The nodes whose results are known only as far as a recorded member delivers them. */
  readonly unrecorded: SortedSet<NodeId>
  /**
   * What ran on the nodes that an operator has declared to be off. It counts again if such a daemon forms another ring.
   */
  readonly declaredOff: SortedMap<Role, SortedSet<NodeId>>
  /**
   * The part of `active` that a node has itself started or promoted. Only that counts where fencing isolates, since a node that merely
   * finds a resource active may be isolated.
   */
  readonly begun: SortedMap<Role, SortedSet<NodeId>>
  readonly isolates: boolean
  /** Whether the CIB has a device that provides unfencing, and whether its fencings are reboots. */
  readonly unfences: boolean
  readonly reboots: boolean
  /**
   * The daemons that a device may have cut off from their storage, and whether that is certain: with `stonith-action=off`, a power
   * switch gets the same calls. What they start does not count, and `muster conform` names it.
   */
  readonly cutOff: SortedMap<NodeId, boolean>
  readonly startedCutOff: SortedMap<string, SortedMap<NodeId, boolean>>
  /**
   * What was active when its node's trace ended, and counts as ended only because unrecorded steps may have stopped or fenced it.
   */
  readonly presumedEnded: SortedMap<Role, SortedSet<NodeId>>
  /**
   * The starts that were within their limit only by that presumption, with the nodes concerned. `muster conform` names them.
   */
  readonly unproven: SortedMap<string, SortedSet<NodeId>>
  readonly armed: SortedSet<Named>
}

type RecordedActivityGiven = Given<RecordedActivityConfig>
type RecordedActivityReading = Reading<RecordedActivityConfig, RecordedActivityState>
type RecordedActivityWork = Work<RecordedActivityConfig, RecordedActivityState>

/** The state before `start`. */
function freshOfRecordedActivity(): RecordedActivityState {
  return {
    active: emptyMap<Role, SortedSet<NodeId>>(),
    limits: emptyMap<NodeId, SortedMap<Role, number>>(),
    latest: emptyMap<Role, number>(),
    fences: true,
    crashed: emptySet<NodeId>(),
    unrecorded: emptySet<NodeId>(),
    declaredOff: emptyMap<Role, SortedSet<NodeId>>(),
    begun: emptyMap<Role, SortedSet<NodeId>>(),
    isolates: false,
    unfences: false,
    reboots: true,
    cutOff: emptyMap<NodeId, boolean>(),
    startedCutOff: emptyMap<string, SortedMap<NodeId, boolean>>(),
    presumedEnded: emptyMap<Role, SortedSet<NodeId>>(),
    unproven: emptyMap<string, SortedSet<NodeId>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRecordedActivity(state: RecordedActivityState): Open<RecordedActivityState> {
  return {
    active: state.active,
    limits: state.limits,
    latest: state.latest,
    fences: state.fences,
    crashed: state.crashed,
    unrecorded: state.unrecorded,
    declaredOff: state.declaredOff,
    begun: state.begun,
    isolates: state.isolates,
    unfences: state.unfences,
    reboots: state.reboots,
    cutOff: state.cutOff,
    startedCutOff: state.startedCutOff,
    presumedEnded: state.presumedEnded,
    unproven: state.unproven,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRecordedActivity(name: string): Reaction<RecordedActivityWork> {
  return match<string, Reaction<RecordedActivityWork>>(name)
    .with('start', () => () => {})
    .with('Planned', () => (x, { body, at }) => onPlanned(x, body as Planned, at))
    .with('Finished', () => (x, { body, at }) => onFinished(x, body as Finished, at))
    .with('Shoot', () => (x, { body, at }) => onCallFenceAgent(x, body as CallFenceAgent, at))
    .with('FencingOver', () => (x, { body, at }) => onFencingOver(x, body as FencingOver, at))
    .with('Announced', () => (x, { body, at }) => onAnnounced(x, body as Announced, at))
    .with('Obey', () => (x, { body, at }) => onApplyRequest(x, body as ApplyRequest, at))
    .with('ConfirmationDecided', () => (x, { body, at }) => onConfirmationDecided(x, body as ConfirmationDecided, at))
    .with('Regular', () => (x, { at }) => onRegular(x, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecorded(x, at))
    .with('FirstCib', () => (x, { at }) => onFirstCib(x, at))
    .with('RemoteStarted', () => (x, { at }) => onRemoteStarted(x, at))
    .with('ResumedRemoteExecutor', () => (x, { at }) => onResumedRemoteExecutor(x, at))
    .with('ResumedController', () => (x, { body, at }) => onResumedController(x, body as ResumedController, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPlanned(x: RecordedActivityWork, { transition }: Planned, node: NodeId): void {
  const { state } = x
  state.limits = x.wrote(12, put(state.limits, node, limitsIn(transition.work)))
  state.latest = x.wrote(13, valueAt(state.limits, node, '103:15'))
  state.isolates = x.wrote(14, state.isolates || transition.work.options.unfencing)
  state.unfences = x.wrote(15, transition.work.options.unfencing)
  state.reboots = x.wrote(16, transition.work.options.fenceAction === 'reboot')
  state.fences = x.wrote(17, transition.work.options.startupFencing)
  if (x.asked(18, !state.fences)) {
    clearAll(x, state.crashed)
  }
  state.crashed = x.wrote(19, emptySet<NodeId>())
}

function onFinished(x: RecordedActivityWork, { job, ending }: Finished, node: NodeId): void {
  const { state } = x
  // the result shows nothing about the resource's state
  if (!x.asked(20, ending.status === statusDone && job.task !== taskNotify)) return x.refuse(20)
  const started2 = Role$({ resource: job.name, promoted: false })
  const primary = alter(started2, { promoted: true })
  const role = job.task === taskPromote || ending.code === exitPromoted ? primary : started2
  state.declaredOff = x.wrote(21, deactivated(state.declaredOff, setOf<Role>([started2, primary]), node))
  state.presumedEnded = x.wrote(22, deactivated(state.presumedEnded, setOf<Role>([started2, primary]), node))
  if (x.asked(23, ending.code === exitNotRunning || job.task === taskStop && ending.code === exitOk)) {
    state.active = x.wrote(24, deactivated(state.active, setOf<Role>([started2, primary]), node))
    state.begun = x.wrote(25, deactivated(state.begun, setOf<Role>([started2, primary]), node))
  } else if (x.asked(26, among<number>(ending.code, exitOk, exitPromoted))) {
    state.active = x.wrote(27, activated(deactivated(state.active, setOf<Role>([primary]), node), role, node))
    const most = get(state.limits, node) ?? state.latest
    // the resource was only found active, or has no limit
    if (!x.asked(28, among<string>(job.task, taskStart, taskPromote) && has(keysOf(most), role))) return x.refuse(28)
    if (x.asked(29, has(state.cutOff, node))) {
      const key = job.name
      state.startedCutOff = x.wrote(
        30,
        put(
          state.startedCutOff,
          key,
          merge(
            get(state.startedCutOff, job.name) ?? emptyMap<NodeId, boolean>(),
            mapOf<NodeId, boolean>([[node, valueAt(state.cutOff, node, '128:83')]]),
          ),
        ),
      )
    }
    if (!x.asked(31, !has(state.cutOff, node))) return x.refuse(31) // the resource cannot reach what it shares
    state.begun = x.wrote(32, activated(state.begun, role, node))
    x.assert(33, 'once', withinLimit(counted(x, role), role, valueAt(most, role, '132:53')))
    if (x.asked(
      34,
      size(union(placesOf(counted(x, role), role), placesOf(state.presumedEnded, role))) >
        valueAt(most, role, '133:80') &&
        has(state.presumedEnded, role),
    )) {
      const key2 = job.name
      state.unproven = x.wrote(
        35,
        put(
          state.unproven,
          key2,
          union(get(state.unproven, job.name) ?? emptySet<NodeId>(), valueAt(state.presumedEnded, role, '134:65')),
        ),
      )
    }
  }
}

/**
 * An agent's metadata may make a device a fabric device, whatever the CIB says. Such a device is never told to reboot.
 */
function onCallFenceAgent(x: RecordedActivityWork, { action }: CallFenceAgent, node: NodeId): void {
  const { state } = x
  if (x.asked(36, among<string>(action, 'off', 'on'))) {
    state.isolates = x.wrote(37, true)
  }
}

function onFencingOver(
  x: RecordedActivityWork,
  { node: target, action, done: done2, succeeded }: FencingOver,
  node: NodeId,
): void {
  const { state } = x
  if (!x.asked(38, done2)) return x.refuse(38) // the node is as it was
  if (x.asked(39, action === 'on')) {
    state.cutOff = x.wrote(40, dropKeys(state.cutOff, setOf<NodeId>([target])))
  } else {
    fenced(x, target, node, succeeded)
  }
}

function onAnnounced(x: RecordedActivityWork, { word: msg, from: from2 }: Announced, node: NodeId): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Fenced') {
      const { node: target, done: done2, succeeded } = msg
      if (x.asked(41, done2)) {
        fenced(x, target, from2, succeeded)
        break matched
      }
    }
    if (msg.kind === 'Unfenced') {
      const { node: target2, done: done3 } = msg
      if (x.asked(42, done3)) {
        state.cutOff = x.wrote(43, dropKeys(state.cutOff, setOf<NodeId>([target2])))
        break matched
      }
    }
    if (msg.kind === 'Ran') {
      const { job } = msg
      if (x.asked(44, has(state.unrecorded, from2))) {
        forget(x, from2, job.name)
        break matched
      }
    }
    if (msg.kind === 'Relays') {
      const { satellite } = msg
      if (x.asked(45, has(state.unrecorded, satellite))) {
        clear(x, satellite)
        break matched
      }
    }
    {
      if (x.asked(46, msg.kind === 'StatusReport' && has(state.unrecorded, from2))) {
        presumeEnded(x)
        break matched
      }
    }
    {
      x.ignore('the message ends no activity')
      break matched
    }
  }
}

function onApplyRequest(x: RecordedActivityWork, { order }: ApplyRequest, node: NodeId): void {
  const { state } = x
  if (!x.asked(47, order.kind === 'ConfirmFenced')) return x.refuse(47) // the input does not report a fenced node
  if (order.kind === 'ConfirmFenced') {
    const { node: target } = order
    for (const role of pairs(state.active).filter(
      ([r, nodes]) => has(nodes, target) && !has(state.unrecorded, target)
    ).map(([r, nodes]) => r)) {
      state.declaredOff = x.wrote(48, activated(state.declaredOff, role, target))
    }
    clear(x, target)
  } else {}
}

function onConfirmationDecided(
  x: RecordedActivityWork,
  { confirmation, instances }: ConfirmationDecided,
  node: NodeId,
): void {
  const { state } = x
  const names = setOf<string>(instances.items.map(i => i.name))
  const ended = only(keysOf(state.active), r => has(names, r.resource) && (r.promoted || confirmation.role === stopped))
  state.active = x.wrote(49, deactivated(state.active, ended, confirmation.node))
}

function onRegular(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  for (const role of pairs(state.declaredOff).filter(
    ([r, nodes]) => has(nodes, node) && has(keysOf(state.latest), r)
  ).map(([r, nodes]) => r)) {
    x.assert(
      50,
      'reallyOff',
      withinLimit(activated(state.active, role, node), role, valueAt(state.latest, role, '189:76')),
    )
  }
}

/**
 * Without startup fencing, a trace does not show whether the machine went down with its daemon, so the monitor assumes that it did.
 */
function onCrash(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  if (x.asked(51, !state.fences)) {
    clear(x, node)
  }
  if (x.asked(52, size(state.limits) === 0)) {
    state.crashed = x.wrote(53, union(state.crashed, setOf<NodeId>([node])))
  }
}

function onUnrecorded(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  believeOff(x, node)
  state.unrecorded = x.wrote(54, union(state.unrecorded, setOf<NodeId>([node])))
  state.limits = x.wrote(55, dropKeys(state.limits, setOf<NodeId>([node])))
}

function onFirstCib(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  state.cutOff = x.wrote(56, dropKeys(state.cutOff, setOf<NodeId>([node])))
  believeOff(x, node)
  if (x.asked(57, has(state.unrecorded, node))) {
    recordedAgain(x, node)
  }
}

function onRemoteStarted(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  state.cutOff = x.wrote(58, dropKeys(state.cutOff, setOf<NodeId>([node])))
  if (x.asked(59, has(state.unrecorded, node))) {
    recordedAgain(x, node)
  }
}

function onResumedRemoteExecutor(x: RecordedActivityWork, node: NodeId): void {
  recordedAgain(x, node)
}

function onResumedController(x: RecordedActivityWork, { own, replica }: ResumedController, node: NodeId): void {
  const { state } = x
  recordedAgain(x, node)
  state.latest = x.wrote(60, emptyMap<Role, number>())
  if (!x.asked(61, replica.cluster.cib.quorate)) return x.refuse(61) // the node may have been fenced by isolation
  for (const h of own.histories.items) {
    const last2 = lastAction(h.outcomes)
    matched: {
      if (last2 !== null) {
        if (x.asked(
          62,
          among<string>(last2.task, taskStart, taskPromote, taskDemote, taskMonitor) &&
            h.outcomes.items.every(
              o => o.status === statusDone && among<number>(o.code, exitOk, exitPromoted) && !o.latest
            ),
        )) {
          state.active = x.wrote(
            63,
            activated(
              state.active,
              Role$({ resource: h.name, promoted: last2.task === taskPromote || last2.code === exitPromoted }),
              node,
            ),
          )
          break matched
        }
      }
      {
        break matched
      }
    }
  }
}

function clear(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  state.presumedEnded = x.wrote(0, deactivated(state.presumedEnded, keysOf(state.presumedEnded), node))
  state.active = x.wrote(1, deactivated(state.active, keysOf(state.active), node))
  state.begun = x.wrote(2, deactivated(state.begun, keysOf(state.begun), node))
}

function clearAll(x: RecordedActivityWork, nodes: SortedSet<NodeId>): void {
  for (const node of nodes.items) {
    clear(x, node)
  }
}

function presumeEnded(x: RecordedActivityWork): void {
  const { state } = x
  const before2 = mapOf<Role, SortedSet<NodeId>>(
    union(keysOf(state.presumedEnded), keysOf(state.active)).items.map(
      r => [r, union(placesOf(state.presumedEnded, r), placesOf(state.active, r))] as const
    ),
  )
  clearAll(x, state.unrecorded)
  state.presumedEnded = x.wrote(
    3,
    mapOf<Role, SortedSet<NodeId>>(
      pairs(before2).filter(([r2, nodes]) => !subset(nodes, placesOf(state.active, r2))).map(
        ([r2, nodes]) => [r2, without(nodes, placesOf(state.active, r2))] as const
      ),
    ),
  )
}

/** The node may know of stops and fencings that no recorded member has delivered. */
function recordedAgain(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  presumeEnded(x)
  state.unrecorded = x.wrote(4, without(state.unrecorded, setOf<NodeId>([node])))
}

/** A reboot through a fabric device is an `off` that no `on` follows. */
function fenced(x: RecordedActivityWork, target: NodeId, fencer: NodeId, calls: SortedSet<Call>): void {
  const { state } = x
  clear(x, target)
  if (x.asked(5, has(state.unrecorded, fencer))) {
    state.isolates = x.wrote(6, true)
  }
  const actions = setOf<string>(calls.items.map(c => c.action))
  if (x.asked(7, has(actions, 'off') && !meets(actions, setOf<string>(['on', 'reboot'])))) {
    state.cutOff = x.wrote(8, put(state.cutOff, target, state.unfences || state.reboots))
  }
}

function forget(x: RecordedActivityWork, node: NodeId, resource: string): void {
  const { state } = x
  state.presumedEnded = x.wrote(
    9,
    deactivated(state.presumedEnded, only(keysOf(state.presumedEnded), r => r.resource === resource), node),
  )
  state.active = x.wrote(
    10,
    deactivated(state.active, only(keysOf(state.active), r2 => r2.resource === resource), node),
  )
}

function believeOff(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  state.declaredOff = x.wrote(11, deactivated(state.declaredOff, keysOf(state.declaredOff), node))
}

function counted({ state }: RecordedActivityReading, role: Role): SortedMap<Role, SortedSet<NodeId>> {
  return state.isolates
    ? mapOf<Role, SortedSet<NodeId>>([[role, intersect(placesOf(state.active, role), placesOf(state.begun, role))]])
    : state.active
}

const settingsOfRecordedActivity: Settings<RecordedActivityConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRecordedActivity: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 77, column: 5, text: 'presumedEnded := deactivated(presumedEnded, keys(presumedEnded), node)', field: 'presumedEnded' },
  /* 1 */ { kind: 'assign', file, line: 78, column: 5, text: 'active := deactivated(active, keys(active), node)', field: 'active' },
  /* 2 */ { kind: 'assign', file, line: 79, column: 5, text: 'begun := deactivated(begun, keys(begun), node)', field: 'begun' },
  /* 3 */ { kind: 'assign', file, line: 89, column: 5, text: 'presumedEnded := { r: nodes - placesOf(active, r) for r, nodes in before where not nodes subset placesOf(active, r) }', field: 'presumedEnded' },
  /* 4 */ { kind: 'assign', file, line: 98, column: 5, text: 'unrecorded := unrecorded - { node }', field: 'unrecorded' },
  /* 5 */ { kind: 'if', file, line: 160, column: 8, text: 'fencer in unrecorded' },
  /* 6 */ { kind: 'assign', file, line: 160, column: 31, text: 'isolates := true', field: 'isolates' },
  /* 7 */ { kind: 'if', file, line: 162, column: 8, text: '"off" in actions and not actions meets { "on", "reboot" }' },
  /* 8 */ { kind: 'assign', file, line: 163, column: 7, text: 'cutOff[target] := unfences or reboots', field: 'cutOff' },
  /* 9 */ { kind: 'assign', file, line: 167, column: 5, text: 'presumedEnded := deactivated(presumedEnded, { r for r in keys(presumedEnded) where r.resource == resource }, node)', field: 'presumedEnded' },
  /* 10 */ { kind: 'assign', file, line: 168, column: 5, text: 'active := deactivated(active, { r for r in keys(active) where r.resource == resource }, node)', field: 'active' },
  /* 11 */ { kind: 'assign', file, line: 192, column: 5, text: 'declaredOff := deactivated(declaredOff, keys(declaredOff), node)', field: 'declaredOff' },
  /* 12 */ { kind: 'assign', file, line: 102, column: 5, text: 'limits[node] := limitsIn(transition.work)', field: 'limits' },
  /* 13 */ { kind: 'assign', file, line: 103, column: 5, text: 'latest := limits[node]', field: 'latest' },
  /* 14 */ { kind: 'assign', file, line: 104, column: 5, text: 'isolates := isolates or transition.work.options.unfencing', field: 'isolates' },
  /* 15 */ { kind: 'assign', file, line: 105, column: 5, text: 'unfences := transition.work.options.unfencing', field: 'unfences' },
  /* 16 */ { kind: 'assign', file, line: 106, column: 5, text: 'reboots := transition.work.options.fenceAction == "reboot"', field: 'reboots' },
  /* 17 */ { kind: 'assign', file, line: 107, column: 5, text: 'fences := transition.work.options.startupFencing', field: 'fences' },
  /* 18 */ { kind: 'if', file, line: 108, column: 8, text: 'not fences' },
  /* 19 */ { kind: 'assign', file, line: 109, column: 5, text: 'crashed := {}', field: 'crashed' },
  /* 20 */ { kind: 'when', file, line: 112, column: 10, text: 'ending.status == statusDone and job.task != taskNotify', reason: 'the result shows nothing about the resource\'s state' },
  /* 21 */ { kind: 'assign', file, line: 117, column: 5, text: 'declaredOff := deactivated(declaredOff, { started, primary }, node)', field: 'declaredOff' },
  /* 22 */ { kind: 'assign', file, line: 118, column: 5, text: 'presumedEnded := deactivated(presumedEnded, { started, primary }, node)', field: 'presumedEnded' },
  /* 23 */ { kind: 'if', file, line: 119, column: 8, text: 'ending.code == exitNotRunning or job.task == taskStop and ending.code == exitOk' },
  /* 24 */ { kind: 'assign', file, line: 120, column: 7, text: 'active := deactivated(active, { started, primary }, node)', field: 'active' },
  /* 25 */ { kind: 'assign', file, line: 121, column: 7, text: 'begun := deactivated(begun, { started, primary }, node)', field: 'begun' },
  /* 26 */ { kind: 'if', file, line: 122, column: 15, text: 'ending.code in { exitOk, exitPromoted }' },
  /* 27 */ { kind: 'assign', file, line: 123, column: 7, text: 'active := activated(deactivated(active, { primary }, node), role, node)', field: 'active' },
  /* 28 */ { kind: 'when', file, line: 125, column: 12, text: 'job.task in { taskStart, taskPromote } and role in keys(most)', reason: 'the resource was only found active, or has no limit' },
  /* 29 */ { kind: 'if', file, line: 127, column: 10, text: 'node in cutOff' },
  /* 30 */ { kind: 'assign', file, line: 128, column: 9, text: 'startedCutOff[job.name] := (get(startedCutOff, job.name) ?? {}) + { node: cutOff[node] }', field: 'startedCutOff' },
  /* 31 */ { kind: 'when', file, line: 130, column: 12, text: 'node not in cutOff', reason: 'the resource cannot reach what it shares' },
  /* 32 */ { kind: 'assign', file, line: 131, column: 7, text: 'begun := activated(begun, role, node)', field: 'begun' },
  /* 33 */ { kind: 'assert', file, line: 132, column: 20, text: 'withinLimit(counted(role), role, most[role])' },
  /* 34 */ { kind: 'if', file, line: 133, column: 10, text: 'size(placesOf(counted(role), role) + placesOf(presumedEnded, role)) > most[role] and role in presumedEnded' },
  /* 35 */ { kind: 'assign', file, line: 134, column: 9, text: 'unproven[job.name] := (get(unproven, job.name) ?? {}) + presumedEnded[role]', field: 'unproven' },
  /* 36 */ { kind: 'if', file, line: 140, column: 8, text: 'action in { "off", "on" }' },
  /* 37 */ { kind: 'assign', file, line: 140, column: 36, text: 'isolates := true', field: 'isolates' },
  /* 38 */ { kind: 'when', file, line: 143, column: 10, text: 'done', reason: 'the node is as it was' },
  /* 39 */ { kind: 'if', file, line: 144, column: 8, text: 'action == "on"' },
  /* 40 */ { kind: 'assign', file, line: 144, column: 25, text: 'cutOff := cutOff - { target }', field: 'cutOff' },
  /* 41 */ { kind: 'where', file, line: 149, column: 45, text: 'done' },
  /* 42 */ { kind: 'where', file, line: 150, column: 36, text: 'done' },
  /* 43 */ { kind: 'assign', file, line: 150, column: 44, text: 'cutOff := cutOff - { target }', field: 'cutOff' },
  /* 44 */ { kind: 'where', file, line: 151, column: 37, text: 'from in unrecorded' },
  /* 45 */ { kind: 'where', file, line: 152, column: 44, text: 'satellite in unrecorded' },
  /* 46 */ { kind: 'where', file, line: 153, column: 15, text: 'msg is StatusReport(_, _, _) and from in unrecorded' },
  /* 47 */ { kind: 'when', file, line: 171, column: 10, text: 'order is ConfirmFenced(target)', reason: 'the input does not report a fenced node' },
  /* 48 */ { kind: 'assign', file, line: 176, column: 9, text: 'declaredOff := activated(declaredOff, role, target)', field: 'declaredOff' },
  /* 49 */ { kind: 'assign', file, line: 182, column: 5, text: 'active := deactivated(active, ended, confirmation.node)', field: 'active' },
  /* 50 */ { kind: 'assert', file, line: 189, column: 27, text: 'withinLimit(activated(active, role, node), role, latest[role])' },
  /* 51 */ { kind: 'if', file, line: 196, column: 8, text: 'not fences' },
  /* 52 */ { kind: 'if', file, line: 197, column: 8, text: 'limits == {}' },
  /* 53 */ { kind: 'assign', file, line: 197, column: 23, text: 'crashed := crashed + { node }', field: 'crashed' },
  /* 54 */ { kind: 'assign', file, line: 201, column: 5, text: 'unrecorded := unrecorded + { node }', field: 'unrecorded' },
  /* 55 */ { kind: 'assign', file, line: 202, column: 5, text: 'limits := limits - { node }', field: 'limits' },
  /* 56 */ { kind: 'assign', file, line: 205, column: 5, text: 'cutOff := cutOff - { node }', field: 'cutOff' },
  /* 57 */ { kind: 'if', file, line: 207, column: 8, text: 'node in unrecorded' },
  /* 58 */ { kind: 'assign', file, line: 210, column: 5, text: 'cutOff := cutOff - { node }', field: 'cutOff' },
  /* 59 */ { kind: 'if', file, line: 211, column: 8, text: 'node in unrecorded' },
  /* 60 */ { kind: 'assign', file, line: 216, column: 5, text: 'latest := {}', field: 'latest' },
  /* 61 */ { kind: 'when', file, line: 217, column: 10, text: 'replica.cluster.cib.quorate', reason: 'the node may have been fenced by isolation' },
  /* 62 */ { kind: 'where', file, line: 220, column: 13, text: 'last.task in { taskStart, taskPromote, taskDemote, taskMonitor } and forall o in h.entries: o.status == statusDone and o.code in { exitOk, exitPromoted } and not o.isLastFailure' },
  /* 63 */ { kind: 'assign', file, line: 223, column: 9, text: 'active := activated( active, Role(resource: h.name, promoted: last.task == taskPromote or last.code == exitPromoted), node )', field: 'active' },
]

const rulesOfRecordedActivity: Rules<RecordedActivityConfig, RecordedActivityState> = {
  state: [
    {
      name: 'active',
      shape: { kind: 'map', key: RoleShape, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    {
      name: 'limits',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: RoleShape, of: { kind: 'int' } } },
      durable: false,
    },
    { name: 'latest', shape: { kind: 'map', key: RoleShape, of: { kind: 'int' } }, durable: false },
    { name: 'fences', shape: { kind: 'bool' }, durable: false },
    { name: 'crashed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unrecorded', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'declaredOff',
      shape: { kind: 'map', key: RoleShape, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    {
      name: 'begun',
      shape: { kind: 'map', key: RoleShape, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'isolates', shape: { kind: 'bool' }, durable: false },
    { name: 'unfences', shape: { kind: 'bool' }, durable: false },
    { name: 'reboots', shape: { kind: 'bool' }, durable: false },
    { name: 'cutOff', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'bool' } }, durable: false },
    {
      name: 'startedCutOff',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'map', key: { kind: 'node' }, of: { kind: 'bool' } } },
      durable: false,
    },
    {
      name: 'presumedEnded',
      shape: { kind: 'map', key: RoleShape, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    {
      name: 'unproven',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
  ],
  fresh: freshOfRecordedActivity,
  react: reactOfRecordedActivity,
  draft: (before, write) => produce<RecordedActivityState, Open<RecordedActivityState>>(before, write),
}

/**
 * A resource counts as active until its agent reports otherwise or its node is fenced, even after the daemon has exited.
 */
export const RecordedActivity: Machine<RecordedActivityConfig, RecordedActivityState> = {
  kind: 'monitor',
  name: 'RecordedActivity',
  module: 'cluster/models/evidence',
  hash: $hashes['cluster/models/evidence.RecordedActivity'],
  imports: '7941452724cc048a',
  config: settingsOfRecordedActivity.fields,
  phases: [],
  state: rulesOfRecordedActivity.state,
  timers: [],
  receives: [],
  hears: [
    PlannedShape,
    FinishedShape,
    CallFenceAgentShape,
    FencingOverShape,
    AnnouncedShape,
    ApplyRequestShape,
    ConfirmationDecidedShape,
    RegularShape,
    UnrecordedShape,
    FirstCibShape,
    RemoteStartedShape,
    ResumedRemoteExecutorShape,
    ResumedControllerShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfRecordedActivity,
  rules: rulesOfRecordedActivity,
  configure: (self, given) => configure(settingsOfRecordedActivity, self, given),
  initial: (context, kept) => firstState(rulesOfRecordedActivity, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRecordedActivity, context, state, input, watch),
  quick: quickStep(rulesOfRecordedActivity, copyOfRecordedActivity),
}

export interface RecordedFencingConfig {}

export interface RecordedFencingState {
  readonly targets: SortedSet<NodeId>
  /** The targets of `off`. Only a later `on` shows that their power was cut, and not their storage. */
  readonly switchedOff: SortedSet<NodeId>
  /** The nodes that count as fenced although their daemon has not restarted, each with its fencer. */
  readonly survivors: SortedMap<NodeId, NodeId>
  readonly isolates: boolean
  readonly armed: SortedSet<Named>
}

type RecordedFencingGiven = Given<RecordedFencingConfig>
type RecordedFencingReading = Reading<RecordedFencingConfig, RecordedFencingState>
type RecordedFencingWork = Work<RecordedFencingConfig, RecordedFencingState>

/** The state before `start`. */
function freshOfRecordedFencing(): RecordedFencingState {
  return {
    targets: emptySet<NodeId>(),
    switchedOff: emptySet<NodeId>(),
    survivors: emptyMap<NodeId, NodeId>(),
    isolates: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRecordedFencing(state: RecordedFencingState): Open<RecordedFencingState> {
  return {
    targets: state.targets,
    switchedOff: state.switchedOff,
    survivors: state.survivors,
    isolates: state.isolates,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRecordedFencing(name: string): Reaction<RecordedFencingWork> {
  return match<string, Reaction<RecordedFencingWork>>(name)
    .with('start', () => () => {})
    .with('Planned', () => (x, { body, at }) => onPlannedOfRecordedFencing(x, body as Planned, at))
    .with('Shoot', () => (x, { body, at }) => onCallFenceAgentOfRecordedFencing(x, body as CallFenceAgent, at))
    .with('FencingOver', () => (x, { body, at }) => onFencingOverOfRecordedFencing(x, body as FencingOver, at))
    .with('FirstCib', () => (x, { at }) => onFirstCibOfRecordedFencing(x, at))
    .with('RemoteStarted', () => (x, { at }) => onRemoteStartedOfRecordedFencing(x, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecordedOfRecordedFencing(x, at))
    .with('Regular', () => (x, { body, at }) => onRegularOfRecordedFencing(x, body as Regular, at))
    .with('Finished', () => (x, { body, at }) => onFinishedOfRecordedFencing(x, body as Finished, at))
    .with('Released', () => (x, { at }) => onReadyToExit(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPlannedOfRecordedFencing(x: RecordedFencingWork, { transition }: Planned, node: NodeId): void {
  const { state } = x
  state.isolates = x.wrote(3, transition.work.options.unfencing || transition.work.options.fenceAction !== 'reboot')
}

function onCallFenceAgentOfRecordedFencing(
  x: RecordedFencingWork,
  { node: target, action }: CallFenceAgent,
  node: NodeId,
): void {
  const { state } = x
  if (x.asked(4, action === 'off')) {
    state.switchedOff = x.wrote(5, union(state.switchedOff, setOf<NodeId>([target])))
  }
  if (x.asked(6, action === 'reboot' || action === 'on' && has(state.switchedOff, target))) {
    state.targets = x.wrote(7, union(state.targets, setOf<NodeId>([target])))
  }
}

function onFencingOverOfRecordedFencing(
  x: RecordedFencingWork,
  { node: target, done: done2 }: FencingOver,
  node: NodeId,
): void {
  const { state } = x
  if (x.asked(8, done2 && has(state.targets, target) && !state.isolates)) {
    state.survivors = x.wrote(9, put(state.survivors, target, node))
  }
  state.targets = x.wrote(10, without(state.targets, setOf<NodeId>([target])))
  state.switchedOff = x.wrote(11, without(state.switchedOff, setOf<NodeId>([target])))
}

function onFirstCibOfRecordedFencing(x: RecordedFencingWork, node: NodeId): void {
  started(x, node)
}

function onRemoteStartedOfRecordedFencing(x: RecordedFencingWork, node: NodeId): void {
  started(x, node)
}

/** It may have restarted. Only the next plan shows how the cluster fences. */
function onUnrecordedOfRecordedFencing(x: RecordedFencingWork, node: NodeId): void {
  const { state } = x
  started(x, node)
  state.isolates = x.wrote(12, true)
}

function onRegularOfRecordedFencing(x: RecordedFencingWork, { members }: Regular, node: NodeId): void {
  const { state } = x
  x.assert(
    13,
    'staysAway',
    !has(keysOf(state.survivors), node) || !has(members, valueAt(state.survivors, node, '270:54')),
  )
}

function onFinishedOfRecordedFencing(x: RecordedFencingWork, { job, ending }: Finished, node: NodeId): void {
  const { state } = x
  x.assert(
    14,
    'runsNothing',
    !has(keysOf(state.survivors), node) || job.interval === 0 || !among<number>(ending.code, exitOk, exitPromoted),
  )
}

function onReadyToExit(x: RecordedFencingWork, node: NodeId): void {
  const { state } = x
  x.assert(15, 'neverExits', !has(keysOf(state.survivors), node))
}

function started(x: RecordedFencingWork, node: NodeId): void {
  const { state } = x
  state.targets = x.wrote(0, without(state.targets, setOf<NodeId>([node])))
  state.switchedOff = x.wrote(1, without(state.switchedOff, setOf<NodeId>([node])))
  state.survivors = x.wrote(2, dropKeys(state.survivors, setOf<NodeId>([node])))
}

const settingsOfRecordedFencing: Settings<RecordedFencingConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRecordedFencing: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 265, column: 5, text: 'targets := targets - { node }', field: 'targets' },
  /* 1 */ { kind: 'assign', file, line: 266, column: 5, text: 'switchedOff := switchedOff - { node }', field: 'switchedOff' },
  /* 2 */ { kind: 'assign', file, line: 267, column: 5, text: 'survivors := survivors - { node }', field: 'survivors' },
  /* 3 */ { kind: 'assign', file, line: 244, column: 5, text: 'isolates := transition.work.options.unfencing or transition.work.options.fenceAction != "reboot"', field: 'isolates' },
  /* 4 */ { kind: 'if', file, line: 247, column: 8, text: 'action == "off"' },
  /* 5 */ { kind: 'assign', file, line: 247, column: 26, text: 'switchedOff := switchedOff + { target }', field: 'switchedOff' },
  /* 6 */ { kind: 'if', file, line: 248, column: 8, text: 'action == "reboot" or action == "on" and target in switchedOff' },
  /* 7 */ { kind: 'assign', file, line: 249, column: 7, text: 'targets := targets + { target }', field: 'targets' },
  /* 8 */ { kind: 'if', file, line: 253, column: 8, text: 'done and target in targets and not isolates' },
  /* 9 */ { kind: 'assign', file, line: 253, column: 54, text: 'survivors[target] := node', field: 'survivors' },
  /* 10 */ { kind: 'assign', file, line: 254, column: 5, text: 'targets := targets - { target }', field: 'targets' },
  /* 11 */ { kind: 'assign', file, line: 255, column: 5, text: 'switchedOff := switchedOff - { target }', field: 'switchedOff' },
  /* 12 */ { kind: 'assign', file, line: 262, column: 5, text: 'isolates := true', field: 'isolates' },
  /* 13 */ { kind: 'assert', file, line: 270, column: 23, text: 'node not in keys(survivors) or survivors[node] not in members' },
  /* 14 */ { kind: 'assert', file, line: 273, column: 25, text: 'node not in keys(survivors) or job.interval == 0 or ending.code not in { exitOk, exitPromoted }' },
  /* 15 */ { kind: 'assert', file, line: 275, column: 47, text: 'node not in keys(survivors)' },
]

const rulesOfRecordedFencing: Rules<RecordedFencingConfig, RecordedFencingState> = {
  state: [
    { name: 'targets', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'switchedOff', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'survivors', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } }, durable: false },
    { name: 'isolates', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfRecordedFencing,
  react: reactOfRecordedFencing,
  draft: (before, write) => produce<RecordedFencingState, Open<RecordedFencingState>>(before, write),
}

/**
 * A daemon that outlives its fencing shows that the power was not cut. Fencing that only isolates is not checked.
 */
export const RecordedFencing: Machine<RecordedFencingConfig, RecordedFencingState> = {
  kind: 'monitor',
  name: 'RecordedFencing',
  module: 'cluster/models/evidence',
  hash: $hashes['cluster/models/evidence.RecordedFencing'],
  imports: '7941452724cc048a',
  config: settingsOfRecordedFencing.fields,
  phases: [],
  state: rulesOfRecordedFencing.state,
  timers: [],
  receives: [],
  hears: [
    PlannedShape,
    CallFenceAgentShape,
    FencingOverShape,
    FirstCibShape,
    RemoteStartedShape,
    UnrecordedShape,
    RegularShape,
    FinishedShape,
    ReadyToExitShape,
  ],
  sends: [],
  emits: [],
  sites: sitesOfRecordedFencing,
  rules: rulesOfRecordedFencing,
  configure: (self, given) => configure(settingsOfRecordedFencing, self, given),
  initial: (context, kept) => firstState(rulesOfRecordedFencing, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRecordedFencing, context, state, input, watch),
  quick: quickStep(rulesOfRecordedFencing, copyOfRecordedFencing),
}
