// Written by `npm run gen` from spec/cluster/models/ordinary-day.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, emptySet } from '../../../src/core/ops.ts'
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
import { type SortedSet, same } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type ConditionChanged, ConditionChangedShape } from '../../cluster/disruptions.ts'
import {
  type Announce,
  AnnounceShape,
  type CancelRecurring,
  CancelRecurringShape,
  type Cluster,
  type Execute,
  ExecuteShape,
  type Planned,
  PlannedShape,
  type Reconfigured,
  ReconfiguredShape,
} from '../../cluster/messages.ts'
import { monitored, promotable, sized, unmanaged, withAddress, withOneInstance } from '../../cluster/models/cibs.ts'
import { failed } from '../../cluster/outcomes.ts'
import { type Activated, ActivatedShape, type Deactivated, DeactivatedShape } from '../../cluster/properties.ts'
import { $hashes } from '../../hashes.ts'
import { taskNotify, taskStart, taskStop } from '../../policy/ocf.ts'

/**
 * Checks the fifth guarantee (`cluster/disruptions`) on an ordinary day: operators' commands, and resources that fail, recover, or are
 * stopped and started by hand. The models derived from `ClusterGuarantees` (cluster/models/combined-faults) check it under faults.
 */

const file = 'spec/cluster/models/ordinary-day.mu'
const { int, itemAt, replaceAt } = partialOps(file)

/** A promotable clone, and an address that starts after its promotion. */
export function database(count: number): Cluster {
  return withAddress(promotable(sized(count), false))
}

/** A promotable clone with one instance, whose first node has the highest promotion score. */
export function singlePrimary(): Cluster {
  let cluster: Cluster = withOneInstance(promotable(sized(2), false))
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      nodes: replaceAt(
        cluster.cib.nodes,
        0,
        alter(itemAt(cluster.cib.nodes, 0, '312:3'), {
          promotions: replaceAt(
            itemAt(cluster.cib.nodes, 0, '312:3').promotions,
            0,
            alter(itemAt(itemAt(cluster.cib.nodes, 0, '312:3').promotions, 0, '312:3'), { score: 1000 }),
            '312:3',
          ),
        }),
        '312:3',
      ),
    }),
  })
  return cluster
}

export interface NoEndlessNotifyingConfig {}

export interface NoEndlessNotifyingState {
  readonly notifications: number
  readonly armed: SortedSet<Named>
}

type NoEndlessNotifyingGiven = Given<NoEndlessNotifyingConfig>
type NoEndlessNotifyingReading = Reading<NoEndlessNotifyingConfig, NoEndlessNotifyingState>
type NoEndlessNotifyingWork = Work<NoEndlessNotifyingConfig, NoEndlessNotifyingState>

/** The state before `start`. */
function freshOfNoEndlessNotifying(): NoEndlessNotifyingState {
  return {
    notifications: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfNoEndlessNotifying(state: NoEndlessNotifyingState): Open<NoEndlessNotifyingState> {
  return {
    notifications: state.notifications,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfNoEndlessNotifying(name: string): Reaction<NoEndlessNotifyingWork> {
  return match<string, Reaction<NoEndlessNotifyingWork>>(name)
    .with('start', () => () => {})
    .with('Execute', () => (x, { body, at }) => onExecute(x, body as Execute, at))
    .otherwise(() => ignoring('not handled here'))
}

function onExecute(x: NoEndlessNotifyingWork, { job }: Execute, node: NodeId): void {
  const { state } = x
  state.notifications = x.wrote(0, job.task === taskNotify ? int(state.notifications + 1, '48:53') : 0)
  x.assert(1, 'makesProgress', state.notifications <= 12)
}

const settingsOfNoEndlessNotifying: Settings<NoEndlessNotifyingConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfNoEndlessNotifying: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 48, column: 5, text: 'notifications := if job.task == taskNotify then notifications + 1 else 0', field: 'notifications' },
  /* 1 */ { kind: 'assert', file, line: 49, column: 27, text: 'notifications <= 12' },
]

const rulesOfNoEndlessNotifying: Rules<NoEndlessNotifyingConfig, NoEndlessNotifyingState> = {
  state: [
    { name: 'notifications', shape: { kind: 'int' }, durable: false },
  ],
  fresh: freshOfNoEndlessNotifying,
  react: reactOfNoEndlessNotifying,
  draft: (before, write) => produce<NoEndlessNotifyingState, Open<NoEndlessNotifyingState>>(before, write),
}

/**
 * Counts the notifications since the last start, stop, promotion or demotion. More than a graph has show that it is being repeated.
 */
export const NoEndlessNotifying: Machine<NoEndlessNotifyingConfig, NoEndlessNotifyingState> = {
  kind: 'monitor',
  name: 'NoEndlessNotifying',
  module: 'cluster/models/ordinary-day',
  hash: $hashes['cluster/models/ordinary-day.NoEndlessNotifying'],
  imports: '31f1353e35b13b9f',
  config: settingsOfNoEndlessNotifying.fields,
  phases: [],
  state: rulesOfNoEndlessNotifying.state,
  timers: [],
  receives: [],
  hears: [ExecuteShape],
  sends: [],
  emits: [],
  sites: sitesOfNoEndlessNotifying,
  rules: rulesOfNoEndlessNotifying,
  configure: (self, given) => configure(settingsOfNoEndlessNotifying, self, given),
  initial: (context, kept) => firstState(rulesOfNoEndlessNotifying, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfNoEndlessNotifying, context, state, input, watch),
  quick: quickStep(rulesOfNoEndlessNotifying, copyOfNoEndlessNotifying),
}

export interface NoSecondStartConfig {}

export interface NoSecondStartState {
  readonly leftAlone: boolean
  readonly startedByHand: boolean
  readonly armed: SortedSet<Named>
}

type NoSecondStartGiven = Given<NoSecondStartConfig>
type NoSecondStartReading = Reading<NoSecondStartConfig, NoSecondStartState>
type NoSecondStartWork = Work<NoSecondStartConfig, NoSecondStartState>

/** The state before `start`. */
function freshOfNoSecondStart(): NoSecondStartState {
  return {
    leftAlone: false,
    startedByHand: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfNoSecondStart(state: NoSecondStartState): Open<NoSecondStartState> {
  return {
    leftAlone: state.leftAlone,
    startedByHand: state.startedByHand,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfNoSecondStart(name: string): Reaction<NoSecondStartWork> {
  return match<string, Reaction<NoSecondStartWork>>(name)
    .with('start', () => () => {})
    .with('Planned', () => (x, { body, at }) => onPlanned(x, body as Planned, at))
    .with('Reconfigured', () => (x, { at }) => onReconfigured(x, at))
    .with('Activated', () => (x, { at }) => onActivated(x, at))
    .with('Deactivated', () => (x, { at }) => onDeactivated(x, at))
    .with('Execute', () => (x, { body, at }) => onExecuteOfNoSecondStart(x, body as Execute, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPlanned(x: NoSecondStartWork, { cluster }: Planned, node: NodeId): void {
  const { state } = x
  state.leftAlone = x.wrote(0, same(cluster.cib.resources, unmanaged(monitored(sized(1))).cib.resources))
}

function onReconfigured(x: NoSecondStartWork, node: NodeId): void {
  const { state } = x
  state.leftAlone = x.wrote(1, false)
}

function onActivated(x: NoSecondStartWork, node: NodeId): void {
  const { state } = x
  state.startedByHand = x.wrote(2, state.leftAlone)
}

function onDeactivated(x: NoSecondStartWork, node: NodeId): void {
  const { state } = x
  state.startedByHand = x.wrote(3, false)
}

function onExecuteOfNoSecondStart(x: NoSecondStartWork, { job }: Execute, node: NodeId): void {
  const { state } = x
  if (x.asked(4, job.interval === 0)) {
    state.leftAlone = x.wrote(5, false)
  }
  x.assert(6, 'noSecondStart', job.task !== taskStart || !state.startedByHand)
}

const settingsOfNoSecondStart: Settings<NoSecondStartConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfNoSecondStart: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 96, column: 5, text: 'leftAlone := cluster.cib.resources == unmanaged(monitored(sized(1))).cib.resources', field: 'leftAlone' },
  /* 1 */ { kind: 'assign', file, line: 98, column: 29, text: 'leftAlone := false', field: 'leftAlone' },
  /* 2 */ { kind: 'assign', file, line: 99, column: 26, text: 'startedByHand := leftAlone', field: 'startedByHand' },
  /* 3 */ { kind: 'assign', file, line: 100, column: 28, text: 'startedByHand := false', field: 'startedByHand' },
  /* 4 */ { kind: 'if', file, line: 102, column: 8, text: 'job.interval == 0' },
  /* 5 */ { kind: 'assign', file, line: 102, column: 28, text: 'leftAlone := false', field: 'leftAlone' },
  /* 6 */ { kind: 'assert', file, line: 103, column: 27, text: 'job.task != taskStart or not startedByHand' },
]

const rulesOfNoSecondStart: Rules<NoSecondStartConfig, NoSecondStartState> = {
  state: [
    { name: 'leftAlone', shape: { kind: 'bool' }, durable: false },
    { name: 'startedByHand', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfNoSecondStart,
  react: reactOfNoSecondStart,
  draft: (before, write) => produce<NoSecondStartState, Open<NoSecondStartState>>(before, write),
}

/**
 * The cluster does not start a resource that was started by hand while it was unmanaged and no action was in flight.
 */
export const NoSecondStart: Machine<NoSecondStartConfig, NoSecondStartState> = {
  kind: 'monitor',
  name: 'NoSecondStart',
  module: 'cluster/models/ordinary-day',
  hash: $hashes['cluster/models/ordinary-day.NoSecondStart'],
  imports: '31f1353e35b13b9f',
  config: settingsOfNoSecondStart.fields,
  phases: [],
  state: rulesOfNoSecondStart.state,
  timers: [],
  receives: [],
  hears: [PlannedShape, ReconfiguredShape, ActivatedShape, DeactivatedShape, ExecuteShape],
  sends: [],
  emits: [],
  sites: sitesOfNoSecondStart,
  rules: rulesOfNoSecondStart,
  configure: (self, given) => configure(settingsOfNoSecondStart, self, given),
  initial: (context, kept) => firstState(rulesOfNoSecondStart, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfNoSecondStart, context, state, input, watch),
  quick: quickStep(rulesOfNoSecondStart, copyOfNoSecondStart),
}

export interface FailureFoundConfig {}

export interface FailureFoundState {
  readonly ever: boolean
  readonly cancelled: boolean
  readonly armed: SortedSet<Named>
}

type FailureFoundGiven = Given<FailureFoundConfig>
type FailureFoundReading = Reading<FailureFoundConfig, FailureFoundState>
type FailureFoundWork = Work<FailureFoundConfig, FailureFoundState>

/** The state before `start`. */
function freshOfFailureFound(): FailureFoundState {
  return {
    ever: false,
    cancelled: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFailureFound(state: FailureFoundState): Open<FailureFoundState> {
  return {
    ever: state.ever,
    cancelled: state.cancelled,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFailureFound(name: string): Reaction<FailureFoundWork> {
  return match<string, Reaction<FailureFoundWork>>(name)
    .with('start', () => () => {})
    .with('CancelRecurring', () => (x, { at }) => onCancelRecurring(x, at))
    .with('Announce', () => (x, { body, at }) => onAnnounce(x, body as Announce, at))
    .otherwise(() => ignoring('not handled here'))
}

function onCancelRecurring(x: FailureFoundWork, node: NodeId): void {
  const { state } = x
  state.cancelled = x.wrote(0, true)
}

function onAnnounce(x: FailureFoundWork, { word: msg }: Announce, node: NodeId): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Ran') {
      const { job, ending } = msg
      if (x.asked(1, job.interval > 0 && failed(job, ending))) {
        state.ever = x.wrote(2, true)
        break matched
      }
    }
    {
      break matched
    }
  }
}

const settingsOfFailureFound: Settings<FailureFoundConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfFailureFound: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 135, column: 32, text: 'cancelled := true', field: 'cancelled' },
  /* 1 */ { kind: 'where', file, line: 137, column: 48, text: 'job.interval > 0 and failed(job, ending)' },
  /* 2 */ { kind: 'assign', file, line: 138, column: 7, text: 'ever := true', field: 'ever' },
]

const rulesOfFailureFound: Rules<FailureFoundConfig, FailureFoundState> = {
  state: [
    { name: 'ever', shape: { kind: 'bool' }, durable: false },
    { name: 'cancelled', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfFailureFound,
  react: reactOfFailureFound,
  draft: (before, write) => produce<FailureFoundState, Open<FailureFoundState>>(before, write),
}

/** Records whether a recurring monitor has reported a failure, and whether maintenance mode has cancelled one. */
export const FailureFound: Machine<FailureFoundConfig, FailureFoundState> = {
  kind: 'monitor',
  name: 'FailureFound',
  module: 'cluster/models/ordinary-day',
  hash: $hashes['cluster/models/ordinary-day.FailureFound'],
  imports: '31f1353e35b13b9f',
  config: settingsOfFailureFound.fields,
  phases: [],
  state: rulesOfFailureFound.state,
  timers: [],
  receives: [],
  hears: [CancelRecurringShape, AnnounceShape],
  sends: [],
  emits: [],
  sites: sitesOfFailureFound,
  rules: rulesOfFailureFound,
  configure: (self, given) => configure(settingsOfFailureFound, self, given),
  initial: (context, kept) => firstState(rulesOfFailureFound, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFailureFound, context, state, input, watch),
  quick: quickStep(rulesOfFailureFound, copyOfFailureFound),
}

export interface RecoveredOnceConfig {}

export interface RecoveredOnceState {
  readonly hasFailed: boolean
  readonly armed: SortedSet<Named>
}

type RecoveredOnceGiven = Given<RecoveredOnceConfig>
type RecoveredOnceReading = Reading<RecoveredOnceConfig, RecoveredOnceState>
type RecoveredOnceWork = Work<RecoveredOnceConfig, RecoveredOnceState>

/** The state before `start`. */
function freshOfRecoveredOnce(): RecoveredOnceState {
  return {
    hasFailed: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRecoveredOnce(state: RecoveredOnceState): Open<RecoveredOnceState> {
  return {
    hasFailed: state.hasFailed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRecoveredOnce(name: string): Reaction<RecoveredOnceWork> {
  return match<string, Reaction<RecoveredOnceWork>>(name)
    .with('start', () => () => {})
    .with('ConditionChanged', () => (x, { body, at }) => onConditionChanged(x, body as ConditionChanged, at))
    .with('Execute', () => (x, { body, at }) => onExecuteOfRecoveredOnce(x, body as Execute, at))
    .otherwise(() => ignoring('not handled here'))
}

function onConditionChanged(x: RecoveredOnceWork, { condition }: ConditionChanged, node: NodeId): void {
  const { state } = x
  state.hasFailed = x.wrote(0, state.hasFailed || condition === null)
}

function onExecuteOfRecoveredOnce(x: RecoveredOnceWork, { job }: Execute, node: NodeId): void {
  const { state } = x
  if (!x.asked(1, job.name === 'web')) return x.refuse(1) // it is another resource
  x.assert(2, 'recoveredOnce', job.task !== taskStop || state.hasFailed)
  if (x.asked(3, job.task === taskStart)) {
    state.hasFailed = x.wrote(4, false)
  }
}

const settingsOfRecoveredOnce: Settings<RecoveredOnceConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRecoveredOnce: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 183, column: 44, text: 'hasFailed := hasFailed or condition == None', field: 'hasFailed' },
  /* 1 */ { kind: 'when', file, line: 185, column: 10, text: 'job.name == "web"', reason: 'it is another resource' },
  /* 2 */ { kind: 'assert', file, line: 186, column: 27, text: 'job.task != taskStop or hasFailed' },
  /* 3 */ { kind: 'if', file, line: 187, column: 8, text: 'job.task == taskStart' },
  /* 4 */ { kind: 'assign', file, line: 187, column: 32, text: 'hasFailed := false', field: 'hasFailed' },
]

const rulesOfRecoveredOnce: Rules<RecoveredOnceConfig, RecoveredOnceState> = {
  state: [
    { name: 'hasFailed', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfRecoveredOnce,
  react: reactOfRecoveredOnce,
  draft: (before, write) => produce<RecoveredOnceState, Open<RecoveredOnceState>>(before, write),
}

/**
 * `web` is stopped only if it has failed since its start. `NoNeedlessDisruption` accepts the record of any failure that really happened.
 */
export const RecoveredOnce: Machine<RecoveredOnceConfig, RecoveredOnceState> = {
  kind: 'monitor',
  name: 'RecoveredOnce',
  module: 'cluster/models/ordinary-day',
  hash: $hashes['cluster/models/ordinary-day.RecoveredOnce'],
  imports: '31f1353e35b13b9f',
  config: settingsOfRecoveredOnce.fields,
  phases: [],
  state: rulesOfRecoveredOnce.state,
  timers: [],
  receives: [],
  hears: [ConditionChangedShape, ExecuteShape],
  sends: [],
  emits: [],
  sites: sitesOfRecoveredOnce,
  rules: rulesOfRecoveredOnce,
  configure: (self, given) => configure(settingsOfRecoveredOnce, self, given),
  initial: (context, kept) => firstState(rulesOfRecoveredOnce, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRecoveredOnce, context, state, input, watch),
  quick: quickStep(rulesOfRecoveredOnce, copyOfRecoveredOnce),
}
