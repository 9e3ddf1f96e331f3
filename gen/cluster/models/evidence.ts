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
  keysOf,
  put,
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
import { type SortedMap, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type Released, ReleasedShape } from '../../cluster/controller.ts'
import { type FencingOver, FencingOverShape, type Shoot, ShootShape } from '../../cluster/fencer.ts'
import {
  type Announced,
  AnnouncedShape,
  type Finished,
  FinishedShape,
  type FirstCib,
  FirstCibShape,
  type Obey,
  ObeyShape,
  type Planned,
  PlannedShape,
} from '../../cluster/messages.ts'
import { type Role, RoleShape, activated, deactivated, withinLimit } from '../../cluster/properties.ts'
import { type RemoteStarted, RemoteStartedShape } from '../../cluster/remote-executor.ts'
import { type Work_, topOf } from '../../policy/state.ts'
import { promotedMax } from '../../policy/unpack/resources.ts'
import { type Regular, RegularShape } from '../../totem/types.ts'

/**
 * Checks the guarantees of `cluster/properties` on recorded traces. A trace does not show the machines' real state, so these monitors
 * infer it from the agents' results.
 */

const file = 'spec/cluster/models/evidence.mu'
const { itemAt, valueAt } = partialOps(file)

const Role$ = maker<Role>('resource', 'promoted')

/**
 * How many instances of each role may be active. Resources that do not require fencing are left out, because they may start before it.
 * (spec/cluster/models/evidence.mu:14)
 */
export function limitsIn(work: Work_): SortedMap<Role, number> {
  let limits: SortedMap<Role, number> = emptyMap<Role, number>()
  for (const r of indices(work.resources).items) {
    const resource = itemAt(work.resources, r, '17:20')
    const top = itemAt(work.resources, topOf(work, r), '18:15')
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

export interface RecordedActivityConfig {}

export interface RecordedActivityState {
  readonly active: SortedMap<Role, SortedSet<NodeId>>
  readonly limits: SortedMap<NodeId, SortedMap<Role, number>>
  /** The most recent limits of any member. They apply to satellites, which compute no transition. */
  readonly latest: SortedMap<Role, number>
  readonly fences: boolean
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
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRecordedActivity(name: string): Reaction<RecordedActivityWork> {
  return match<string, Reaction<RecordedActivityWork>>(name)
    .with('start', () => () => {})
    .with('Planned', () => (x, { body, at }) => onPlanned(x, body as Planned, at))
    .with('Finished', () => (x, { body, at }) => onFinished(x, body as Finished, at))
    .with('FencingOver', () => (x, { body, at }) => onFencingOver(x, body as FencingOver, at))
    .with('Announced', () => (x, { body, at }) => onAnnounced(x, body as Announced, at))
    .with('Obey', () => (x, { body, at }) => onObey(x, body as Obey, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/evidence.mu:42 */
function onPlanned(x: RecordedActivityWork, { transition }: Planned, node: NodeId): void {
  const { state } = x
  state.limits = x.wrote(1, put(state.limits, node, limitsIn(transition.work)))
  state.latest = x.wrote(2, valueAt(state.limits, node, '44:15'))
  state.fences = x.wrote(3, transition.work.options.startupFencing)
}

/** spec/cluster/models/evidence.mu:47 */
function onFinished(x: RecordedActivityWork, { job, ending }: Finished, node: NodeId): void {
  const { state } = x
  // the result shows nothing about the resource's state
  if (!x.asked(4, ending.status === 0 && job.task !== 'notify')) return x.refuse(4)
  const started2 = Role$({ resource: job.name, promoted: false })
  const primary = alter(started2, { promoted: true })
  const role = job.task === 'promote' || ending.code === 8 ? primary : started2
  if (x.asked(5, ending.code === 7 || job.task === 'stop' && ending.code === 0)) {
    state.active = x.wrote(6, deactivated(state.active, setOf<Role>([started2, primary]), node))
  } else if (x.asked(7, among<number>(ending.code, 0, 8))) {
    state.active = x.wrote(8, activated(deactivated(state.active, setOf<Role>([primary]), node), role, node))
    const most = get(state.limits, node) ?? state.latest
    // the resource was only found active, or has no limit
    if (!x.asked(9, among<string>(job.task, 'start', 'promote') && has(keysOf(most), role))) return x.refuse(9)
    x.assert(10, 'once', withinLimit(state.active, role, valueAt(most, role, '59:46')))
  }
}

/** spec/cluster/models/evidence.mu:62 */
function onFencingOver(
  x: RecordedActivityWork,
  { node: target, action, done: done2 }: FencingOver,
  node: NodeId,
): void {
  if (x.asked(11, done2 && action !== 'on')) {
    clear(x, target)
  }
}

/** The fencer's own trace may be missing. (spec/cluster/models/evidence.mu:66) */
function onAnnounced(x: RecordedActivityWork, { word: msg }: Announced, node: NodeId): void {
  if (!x.asked(12, msg.kind === 'Fenced')) return x.refuse(12) // the input does not report a fenced node
  if (msg.kind === 'Fenced') {
    const { node: target, done: done2 } = msg
    if (!x.asked(13, done2)) return x.refuse(13) // the input does not report a fenced node
    clear(x, target)
  } else {}
}

/** spec/cluster/models/evidence.mu:70 */
function onObey(x: RecordedActivityWork, { order }: Obey, node: NodeId): void {
  if (!x.asked(14, order.kind === 'ConfirmFenced')) return x.refuse(14) // the input does not report a fenced node
  if (order.kind === 'ConfirmFenced') {
    const { node: target } = order
    clear(x, target)
  } else {}
}

/**
 * Without startup fencing, a trace does not show whether the machine went down with its daemon, so the monitor assumes that it did.
 * (spec/cluster/models/evidence.mu:75)
 */
function onCrash(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  if (x.asked(15, !state.fences)) {
    clear(x, node)
  }
}

/** spec/cluster/models/evidence.mu:40 */
function clear(x: RecordedActivityWork, node: NodeId): void {
  const { state } = x
  state.active = x.wrote(0, deactivated(state.active, keysOf(state.active), node))
}

const settingsOfRecordedActivity: Settings<RecordedActivityConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRecordedActivity: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 40, column: 31, text: 'active := deactivated(active, keys(active), node)', field: 'active' },
  /* 1 */ { kind: 'assign', file, line: 43, column: 5, text: 'limits[node] := limitsIn(transition.work)', field: 'limits' },
  /* 2 */ { kind: 'assign', file, line: 44, column: 5, text: 'latest := limits[node]', field: 'latest' },
  /* 3 */ { kind: 'assign', file, line: 45, column: 5, text: 'fences := transition.work.options.startupFencing', field: 'fences' },
  /* 4 */ { kind: 'when', file, line: 48, column: 10, text: 'ending.status == 0 and job.task != "notify"', reason: 'the result shows nothing about the resource\'s state' },
  /* 5 */ { kind: 'if', file, line: 52, column: 8, text: 'ending.code == 7 or job.task == "stop" and ending.code == 0' },
  /* 6 */ { kind: 'assign', file, line: 53, column: 7, text: 'active := deactivated(active, { started, primary }, node)', field: 'active' },
  /* 7 */ { kind: 'if', file, line: 54, column: 15, text: 'ending.code in { 0, 8 }' },
  /* 8 */ { kind: 'assign', file, line: 55, column: 7, text: 'active := activated(deactivated(active, { primary }, node), role, node)', field: 'active' },
  /* 9 */ { kind: 'when', file, line: 57, column: 12, text: 'job.task in { "start", "promote" } and role in keys(most)', reason: 'the resource was only found active, or has no limit' },
  /* 10 */ { kind: 'assert', file, line: 59, column: 20, text: 'withinLimit(active, role, most[role])' },
  /* 11 */ { kind: 'if', file, line: 63, column: 8, text: 'done and action != "on"' },
  /* 12 */ { kind: 'when', file, line: 67, column: 10, text: 'msg is Fenced(target, done, _) and done', reason: 'the input does not report a fenced node' },
  /* 13 */ { kind: 'when', file, line: 67, column: 45, text: 'done', reason: 'the input does not report a fenced node' },
  /* 14 */ { kind: 'when', file, line: 71, column: 10, text: 'order is ConfirmFenced(target)', reason: 'the input does not report a fenced node' },
  /* 15 */ { kind: 'if', file, line: 76, column: 8, text: 'not fences' },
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
  ],
  fresh: freshOfRecordedActivity,
  react: reactOfRecordedActivity,
  draft: (before, write) => produce<RecordedActivityState, Open<RecordedActivityState>>(before, write),
}

/**
 * A resource counts as active until its agent reports otherwise or its node is fenced, even after the daemon has exited.
 * (spec/cluster/models/evidence.mu:32)
 */
export const RecordedActivity: Machine<RecordedActivityConfig, RecordedActivityState> = {
  kind: 'monitor',
  name: 'RecordedActivity',
  module: 'cluster/models/evidence',
  hash: 'e87b2ec5e5c97bc22a9aecbe66c30ad175c7e34385918cd1b135d721d5df7936',
  config: settingsOfRecordedActivity.fields,
  phases: [],
  state: rulesOfRecordedActivity.state,
  timers: [],
  receives: [],
  hears: [
    PlannedShape,
    FinishedShape,
    FencingOverShape,
    AnnouncedShape,
    ObeyShape,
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
    survivors: emptyMap<NodeId, NodeId>(),
    isolates: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRecordedFencing(state: RecordedFencingState): Open<RecordedFencingState> {
  return {
    targets: state.targets,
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
    .with('Shoot', () => (x, { body, at }) => onShoot(x, body as Shoot, at))
    .with('FencingOver', () => (x, { body, at }) => onFencingOverOfRecordedFencing(x, body as FencingOver, at))
    .with('FirstCib', () => (x, { at }) => onFirstCib(x, at))
    .with('RemoteStarted', () => (x, { at }) => onRemoteStarted(x, at))
    .with('Regular', () => (x, { body, at }) => onRegular(x, body as Regular, at))
    .with('Finished', () => (x, { body, at }) => onFinishedOfRecordedFencing(x, body as Finished, at))
    .with('Released', () => (x, { at }) => onReleased(x, at))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/evidence.mu:88 */
function onPlannedOfRecordedFencing(x: RecordedFencingWork, { transition }: Planned, node: NodeId): void {
  const { state } = x
  state.isolates = x.wrote(2, transition.work.options.unfencing || transition.work.options.fenceAction !== 'reboot')
}

/** spec/cluster/models/evidence.mu:91 */
function onShoot(x: RecordedFencingWork, { node: target, action }: Shoot, node: NodeId): void {
  const { state } = x
  if (x.asked(3, among<string>(action, 'reboot', 'off'))) {
    state.targets = x.wrote(4, union(state.targets, setOf<NodeId>([target])))
  }
}

/** spec/cluster/models/evidence.mu:94 */
function onFencingOverOfRecordedFencing(
  x: RecordedFencingWork,
  { node: target, done: done2 }: FencingOver,
  node: NodeId,
): void {
  const { state } = x
  if (x.asked(5, done2 && has(state.targets, target) && !state.isolates)) {
    state.survivors = x.wrote(6, put(state.survivors, target, node))
  }
  state.targets = x.wrote(7, without(state.targets, setOf<NodeId>([target])))
}

/** spec/cluster/models/evidence.mu:98 */
function onFirstCib(x: RecordedFencingWork, node: NodeId): void {
  started(x, node)
}

/** spec/cluster/models/evidence.mu:99 */
function onRemoteStarted(x: RecordedFencingWork, node: NodeId): void {
  started(x, node)
}

/** spec/cluster/models/evidence.mu:104 */
function onRegular(x: RecordedFencingWork, { members }: Regular, node: NodeId): void {
  const { state } = x
  x.assert(
    8,
    'staysAway',
    !has(keysOf(state.survivors), node) || !has(members, valueAt(state.survivors, node, '105:54')),
  )
}

/** spec/cluster/models/evidence.mu:107 */
function onFinishedOfRecordedFencing(x: RecordedFencingWork, { job, ending }: Finished, node: NodeId): void {
  const { state } = x
  x.assert(
    9,
    'runsNothing',
    !has(keysOf(state.survivors), node) || job.interval === 0 || !among<number>(ending.code, 0, 8),
  )
}

/** spec/cluster/models/evidence.mu:110 */
function onReleased(x: RecordedFencingWork, node: NodeId): void {
  const { state } = x
  x.assert(10, 'neverExits', !has(keysOf(state.survivors), node))
}

/** spec/cluster/models/evidence.mu:100 */
function started(x: RecordedFencingWork, node: NodeId): void {
  const { state } = x
  state.targets = x.wrote(0, without(state.targets, setOf<NodeId>([node])))
  state.survivors = x.wrote(1, dropKeys(state.survivors, setOf<NodeId>([node])))
}

const settingsOfRecordedFencing: Settings<RecordedFencingConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRecordedFencing: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 101, column: 5, text: 'targets := targets - { node }', field: 'targets' },
  /* 1 */ { kind: 'assign', file, line: 102, column: 5, text: 'survivors := survivors - { node }', field: 'survivors' },
  /* 2 */ { kind: 'assign', file, line: 89, column: 5, text: 'isolates := transition.work.options.unfencing or transition.work.options.fenceAction != "reboot"', field: 'isolates' },
  /* 3 */ { kind: 'if', file, line: 92, column: 8, text: 'action in { "reboot", "off" }' },
  /* 4 */ { kind: 'assign', file, line: 92, column: 40, text: 'targets := targets + { target }', field: 'targets' },
  /* 5 */ { kind: 'if', file, line: 95, column: 8, text: 'done and target in targets and not isolates' },
  /* 6 */ { kind: 'assign', file, line: 95, column: 54, text: 'survivors[target] := node', field: 'survivors' },
  /* 7 */ { kind: 'assign', file, line: 96, column: 5, text: 'targets := targets - { target }', field: 'targets' },
  /* 8 */ { kind: 'assert', file, line: 105, column: 23, text: 'node not in keys(survivors) or survivors[node] not in members' },
  /* 9 */ { kind: 'assert', file, line: 108, column: 25, text: 'node not in keys(survivors) or job.interval == 0 or ending.code not in { 0, 8 }' },
  /* 10 */ { kind: 'assert', file, line: 110, column: 47, text: 'node not in keys(survivors)' },
]

const rulesOfRecordedFencing: Rules<RecordedFencingConfig, RecordedFencingState> = {
  state: [
    { name: 'targets', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'survivors', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } }, durable: false },
    { name: 'isolates', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfRecordedFencing,
  react: reactOfRecordedFencing,
  draft: (before, write) => produce<RecordedFencingState, Open<RecordedFencingState>>(before, write),
}

/**
 * A daemon that outlives its fencing shows that the power was not cut. Fencing that only isolates is not checked.
 * (spec/cluster/models/evidence.mu:81)
 */
export const RecordedFencing: Machine<RecordedFencingConfig, RecordedFencingState> = {
  kind: 'monitor',
  name: 'RecordedFencing',
  module: 'cluster/models/evidence',
  hash: 'f549b91e17bde11a0627fb307e0821ba101035a84f8e11fe845e2b38196f6e8e',
  config: settingsOfRecordedFencing.fields,
  phases: [],
  state: rulesOfRecordedFencing.state,
  timers: [],
  receives: [],
  hears: [
    PlannedShape,
    ShootShape,
    FencingOverShape,
    FirstCibShape,
    RemoteStartedShape,
    RegularShape,
    FinishedShape,
    ReleasedShape,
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
