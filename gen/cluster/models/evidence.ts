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
    const resource = itemAt(work.resources, r, '24:20')
    const top = itemAt(work.resources, topOf(work, r), '25:15')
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
  state.limits = x.wrote(10, put(state.limits, node, limitsIn(transition.work)))
  state.latest = x.wrote(11, valueAt(state.limits, node, '95:15'))
  state.isolates = x.wrote(12, state.isolates || transition.work.options.unfencing)
  state.fences = x.wrote(13, transition.work.options.startupFencing)
  if (x.asked(14, !state.fences)) {
    clearAll(x, state.crashed)
  }
  state.crashed = x.wrote(15, emptySet<NodeId>())
}

function onFinished(x: RecordedActivityWork, { job, ending }: Finished, node: NodeId): void {
  const { state } = x
  // the result shows nothing about the resource's state
  if (!x.asked(16, ending.status === statusDone && job.task !== taskNotify)) return x.refuse(16)
  const started2 = Role$({ resource: job.name, promoted: false })
  const primary = alter(started2, { promoted: true })
  const role = job.task === taskPromote || ending.code === exitPromoted ? primary : started2
  state.declaredOff = x.wrote(17, deactivated(state.declaredOff, setOf<Role>([started2, primary]), node))
  state.presumedEnded = x.wrote(18, deactivated(state.presumedEnded, setOf<Role>([started2, primary]), node))
  if (x.asked(19, ending.code === exitNotRunning || job.task === taskStop && ending.code === exitOk)) {
    state.active = x.wrote(20, deactivated(state.active, setOf<Role>([started2, primary]), node))
    state.begun = x.wrote(21, deactivated(state.begun, setOf<Role>([started2, primary]), node))
  } else if (x.asked(22, among<number>(ending.code, exitOk, exitPromoted))) {
    state.active = x.wrote(23, activated(deactivated(state.active, setOf<Role>([primary]), node), role, node))
    const most = get(state.limits, node) ?? state.latest
    // the resource was only found active, or has no limit
    if (!x.asked(24, among<string>(job.task, taskStart, taskPromote) && has(keysOf(most), role))) return x.refuse(24)
    state.begun = x.wrote(25, activated(state.begun, role, node))
    x.assert(26, 'once', withinLimit(counted(x, role), role, valueAt(most, role, '118:53')))
    if (x.asked(
      27,
      size(union(placesOf(counted(x, role), role), placesOf(state.presumedEnded, role))) >
        valueAt(most, role, '119:80') &&
        has(state.presumedEnded, role),
    )) {
      const key = job.name
      state.unproven = x.wrote(
        28,
        put(
          state.unproven,
          key,
          union(get(state.unproven, job.name) ?? emptySet<NodeId>(), valueAt(state.presumedEnded, role, '120:65')),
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
  if (x.asked(29, among<string>(action, 'off', 'on'))) {
    state.isolates = x.wrote(30, true)
  }
}

function onFencingOver(
  x: RecordedActivityWork,
  { node: target, action, done: done2 }: FencingOver,
  node: NodeId,
): void {
  if (x.asked(31, done2 && action !== 'on')) {
    clear(x, target)
  }
}

function onAnnounced(x: RecordedActivityWork, { word: msg, from: from2 }: Announced, node: NodeId): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Fenced') {
      const { node: target, done: done2 } = msg
      if (x.asked(32, done2)) {
        fenced(x, target, from2)
        break matched
      }
    }
    if (msg.kind === 'Ran') {
      const { job } = msg
      if (x.asked(33, has(state.unrecorded, from2))) {
        forget(x, from2, job.name)
        break matched
      }
    }
    if (msg.kind === 'Relays') {
      const { satellite } = msg
      if (x.asked(34, has(state.unrecorded, satellite))) {
        clear(x, satellite)
        break matched
      }
    }
    {
      if (x.asked(35, msg.kind === 'StatusReport' && has(state.unrecorded, from2))) {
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
  if (!x.asked(36, order.kind === 'ConfirmFenced')) return x.refuse(36) // the input does not report a fenced node
  if (order.kind === 'ConfirmFenced') {
    const { node: target } = order
    for (const role of pairs(state.active).filter(
      ([r, nodes]) => has(nodes, target) && !has(state.unrecorded, target)
    ).map(([r, nodes]) => r)) {
      state.declaredOff = x.wrote(37, activated(state.declaredOff, role, target))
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
  state.active = x.wrote(38, deactivated(state.active, ended, confirmation.node))
}

function onRegular(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  for (const role of pairs(state.declaredOff).filter(
    ([r, nodes]) => has(nodes, node) && has(keysOf(state.latest), r)
  ).map(([r, nodes]) => r)) {
    x.assert(
      39,
      'reallyOff',
      withinLimit(activated(state.active, role, node), role, valueAt(state.latest, role, '168:76')),
    )
  }
}

/**
 * Without startup fencing, a trace does not show whether the machine went down with its daemon, so the monitor assumes that it did.
 */
function onCrash(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  if (x.asked(40, !state.fences)) {
    clear(x, node)
  }
  if (x.asked(41, size(state.limits) === 0)) {
    state.crashed = x.wrote(42, union(state.crashed, setOf<NodeId>([node])))
  }
}

function onUnrecorded(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  believeOff(x, node)
  state.unrecorded = x.wrote(43, union(state.unrecorded, setOf<NodeId>([node])))
  state.limits = x.wrote(44, dropKeys(state.limits, setOf<NodeId>([node])))
}

function onFirstCib(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  believeOff(x, node)
  if (x.asked(45, has(state.unrecorded, node))) {
    recordedAgain(x, node)
  }
}

function onRemoteStarted(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  if (x.asked(46, has(state.unrecorded, node))) {
    recordedAgain(x, node)
  }
}

function onResumedRemoteExecutor(x: RecordedActivityWork, node: NodeId): void {
  recordedAgain(x, node)
}

function onResumedController(x: RecordedActivityWork, { own, replica }: ResumedController, node: NodeId): void {
  const { state } = x
  recordedAgain(x, node)
  state.latest = x.wrote(47, emptyMap<Role, number>())
  if (!x.asked(48, replica.cluster.cib.quorate)) return x.refuse(48) // the node may have been fenced by isolation
  for (const h of own.histories.items) {
    const last2 = lastAction(h.outcomes)
    matched: {
      if (last2 !== null) {
        if (x.asked(
          49,
          among<string>(last2.task, taskStart, taskPromote, taskDemote, taskMonitor) &&
            h.outcomes.items.every(
              o => o.status === statusDone && among<number>(o.code, exitOk, exitPromoted) && !o.latest
            ),
        )) {
          state.active = x.wrote(
            50,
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

function fenced(x: RecordedActivityWork, target: NodeId, fencer: NodeId): void {
  const { state } = x
  clear(x, target)
  if (x.asked(5, has(state.unrecorded, fencer))) {
    state.isolates = x.wrote(6, true)
  }
}

function forget(x: RecordedActivityWork, node: NodeId, resource: string): void {
  const { state } = x
  state.presumedEnded = x.wrote(
    7,
    deactivated(state.presumedEnded, only(keysOf(state.presumedEnded), r => r.resource === resource), node),
  )
  state.active = x.wrote(8, deactivated(state.active, only(keysOf(state.active), r2 => r2.resource === resource), node))
}

function believeOff(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  state.declaredOff = x.wrote(9, deactivated(state.declaredOff, keysOf(state.declaredOff), node))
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
  /* 0 */ { kind: 'assign', file, line: 69, column: 5, text: 'presumedEnded := deactivated(presumedEnded, keys(presumedEnded), node)', field: 'presumedEnded' },
  /* 1 */ { kind: 'assign', file, line: 70, column: 5, text: 'active := deactivated(active, keys(active), node)', field: 'active' },
  /* 2 */ { kind: 'assign', file, line: 71, column: 5, text: 'begun := deactivated(begun, keys(begun), node)', field: 'begun' },
  /* 3 */ { kind: 'assign', file, line: 81, column: 5, text: 'presumedEnded := { r: nodes - placesOf(active, r) for r, nodes in before where not nodes subset placesOf(active, r) }', field: 'presumedEnded' },
  /* 4 */ { kind: 'assign', file, line: 90, column: 5, text: 'unrecorded := unrecorded - { node }', field: 'unrecorded' },
  /* 5 */ { kind: 'if', file, line: 143, column: 8, text: 'fencer in unrecorded' },
  /* 6 */ { kind: 'assign', file, line: 143, column: 31, text: 'isolates := true', field: 'isolates' },
  /* 7 */ { kind: 'assign', file, line: 146, column: 5, text: 'presumedEnded := deactivated(presumedEnded, { r for r in keys(presumedEnded) where r.resource == resource }, node)', field: 'presumedEnded' },
  /* 8 */ { kind: 'assign', file, line: 147, column: 5, text: 'active := deactivated(active, { r for r in keys(active) where r.resource == resource }, node)', field: 'active' },
  /* 9 */ { kind: 'assign', file, line: 171, column: 5, text: 'declaredOff := deactivated(declaredOff, keys(declaredOff), node)', field: 'declaredOff' },
  /* 10 */ { kind: 'assign', file, line: 94, column: 5, text: 'limits[node] := limitsIn(transition.work)', field: 'limits' },
  /* 11 */ { kind: 'assign', file, line: 95, column: 5, text: 'latest := limits[node]', field: 'latest' },
  /* 12 */ { kind: 'assign', file, line: 96, column: 5, text: 'isolates := isolates or transition.work.options.unfencing', field: 'isolates' },
  /* 13 */ { kind: 'assign', file, line: 97, column: 5, text: 'fences := transition.work.options.startupFencing', field: 'fences' },
  /* 14 */ { kind: 'if', file, line: 98, column: 8, text: 'not fences' },
  /* 15 */ { kind: 'assign', file, line: 99, column: 5, text: 'crashed := {}', field: 'crashed' },
  /* 16 */ { kind: 'when', file, line: 102, column: 10, text: 'ending.status == statusDone and job.task != taskNotify', reason: 'the result shows nothing about the resource\'s state' },
  /* 17 */ { kind: 'assign', file, line: 107, column: 5, text: 'declaredOff := deactivated(declaredOff, { started, primary }, node)', field: 'declaredOff' },
  /* 18 */ { kind: 'assign', file, line: 108, column: 5, text: 'presumedEnded := deactivated(presumedEnded, { started, primary }, node)', field: 'presumedEnded' },
  /* 19 */ { kind: 'if', file, line: 109, column: 8, text: 'ending.code == exitNotRunning or job.task == taskStop and ending.code == exitOk' },
  /* 20 */ { kind: 'assign', file, line: 110, column: 7, text: 'active := deactivated(active, { started, primary }, node)', field: 'active' },
  /* 21 */ { kind: 'assign', file, line: 111, column: 7, text: 'begun := deactivated(begun, { started, primary }, node)', field: 'begun' },
  /* 22 */ { kind: 'if', file, line: 112, column: 15, text: 'ending.code in { exitOk, exitPromoted }' },
  /* 23 */ { kind: 'assign', file, line: 113, column: 7, text: 'active := activated(deactivated(active, { primary }, node), role, node)', field: 'active' },
  /* 24 */ { kind: 'when', file, line: 115, column: 12, text: 'job.task in { taskStart, taskPromote } and role in keys(most)', reason: 'the resource was only found active, or has no limit' },
  /* 25 */ { kind: 'assign', file, line: 117, column: 7, text: 'begun := activated(begun, role, node)', field: 'begun' },
  /* 26 */ { kind: 'assert', file, line: 118, column: 20, text: 'withinLimit(counted(role), role, most[role])' },
  /* 27 */ { kind: 'if', file, line: 119, column: 10, text: 'size(placesOf(counted(role), role) + placesOf(presumedEnded, role)) > most[role] and role in presumedEnded' },
  /* 28 */ { kind: 'assign', file, line: 120, column: 9, text: 'unproven[job.name] := (get(unproven, job.name) ?? {}) + presumedEnded[role]', field: 'unproven' },
  /* 29 */ { kind: 'if', file, line: 126, column: 8, text: 'action in { "off", "on" }' },
  /* 30 */ { kind: 'assign', file, line: 126, column: 36, text: 'isolates := true', field: 'isolates' },
  /* 31 */ { kind: 'if', file, line: 129, column: 8, text: 'done and action != "on"' },
  /* 32 */ { kind: 'where', file, line: 134, column: 37, text: 'done' },
  /* 33 */ { kind: 'where', file, line: 135, column: 37, text: 'from in unrecorded' },
  /* 34 */ { kind: 'where', file, line: 136, column: 44, text: 'satellite in unrecorded' },
  /* 35 */ { kind: 'where', file, line: 137, column: 15, text: 'msg is StatusReport(_, _, _) and from in unrecorded' },
  /* 36 */ { kind: 'when', file, line: 150, column: 10, text: 'order is ConfirmFenced(target)', reason: 'the input does not report a fenced node' },
  /* 37 */ { kind: 'assign', file, line: 155, column: 9, text: 'declaredOff := activated(declaredOff, role, target)', field: 'declaredOff' },
  /* 38 */ { kind: 'assign', file, line: 161, column: 5, text: 'active := deactivated(active, ended, confirmation.node)', field: 'active' },
  /* 39 */ { kind: 'assert', file, line: 168, column: 27, text: 'withinLimit(activated(active, role, node), role, latest[role])' },
  /* 40 */ { kind: 'if', file, line: 175, column: 8, text: 'not fences' },
  /* 41 */ { kind: 'if', file, line: 176, column: 8, text: 'limits == {}' },
  /* 42 */ { kind: 'assign', file, line: 176, column: 23, text: 'crashed := crashed + { node }', field: 'crashed' },
  /* 43 */ { kind: 'assign', file, line: 180, column: 5, text: 'unrecorded := unrecorded + { node }', field: 'unrecorded' },
  /* 44 */ { kind: 'assign', file, line: 181, column: 5, text: 'limits := limits - { node }', field: 'limits' },
  /* 45 */ { kind: 'if', file, line: 185, column: 8, text: 'node in unrecorded' },
  /* 46 */ { kind: 'if', file, line: 188, column: 8, text: 'node in unrecorded' },
  /* 47 */ { kind: 'assign', file, line: 193, column: 5, text: 'latest := {}', field: 'latest' },
  /* 48 */ { kind: 'when', file, line: 194, column: 10, text: 'replica.cluster.cib.quorate', reason: 'the node may have been fenced by isolation' },
  /* 49 */ { kind: 'where', file, line: 197, column: 13, text: 'last.task in { taskStart, taskPromote, taskDemote, taskMonitor } and forall o in h.entries: o.status == statusDone and o.code in { exitOk, exitPromoted } and not o.isLastFailure' },
  /* 50 */ { kind: 'assign', file, line: 200, column: 9, text: 'active := activated( active, Role(resource: h.name, promoted: last.task == taskPromote or last.code == exitPromoted), node )', field: 'active' },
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
    !has(keysOf(state.survivors), node) || !has(members, valueAt(state.survivors, node, '247:54')),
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
  /* 0 */ { kind: 'assign', file, line: 242, column: 5, text: 'targets := targets - { node }', field: 'targets' },
  /* 1 */ { kind: 'assign', file, line: 243, column: 5, text: 'switchedOff := switchedOff - { node }', field: 'switchedOff' },
  /* 2 */ { kind: 'assign', file, line: 244, column: 5, text: 'survivors := survivors - { node }', field: 'survivors' },
  /* 3 */ { kind: 'assign', file, line: 221, column: 5, text: 'isolates := transition.work.options.unfencing or transition.work.options.fenceAction != "reboot"', field: 'isolates' },
  /* 4 */ { kind: 'if', file, line: 224, column: 8, text: 'action == "off"' },
  /* 5 */ { kind: 'assign', file, line: 224, column: 26, text: 'switchedOff := switchedOff + { target }', field: 'switchedOff' },
  /* 6 */ { kind: 'if', file, line: 225, column: 8, text: 'action == "reboot" or action == "on" and target in switchedOff' },
  /* 7 */ { kind: 'assign', file, line: 226, column: 7, text: 'targets := targets + { target }', field: 'targets' },
  /* 8 */ { kind: 'if', file, line: 230, column: 8, text: 'done and target in targets and not isolates' },
  /* 9 */ { kind: 'assign', file, line: 230, column: 54, text: 'survivors[target] := node', field: 'survivors' },
  /* 10 */ { kind: 'assign', file, line: 231, column: 5, text: 'targets := targets - { target }', field: 'targets' },
  /* 11 */ { kind: 'assign', file, line: 232, column: 5, text: 'switchedOff := switchedOff - { target }', field: 'switchedOff' },
  /* 12 */ { kind: 'assign', file, line: 239, column: 5, text: 'isolates := true', field: 'isolates' },
  /* 13 */ { kind: 'assert', file, line: 247, column: 23, text: 'node not in keys(survivors) or survivors[node] not in members' },
  /* 14 */ { kind: 'assert', file, line: 250, column: 25, text: 'node not in keys(survivors) or job.interval == 0 or ending.code not in { exitOk, exitPromoted }' },
  /* 15 */ { kind: 'assert', file, line: 252, column: 47, text: 'node not in keys(survivors)' },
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
