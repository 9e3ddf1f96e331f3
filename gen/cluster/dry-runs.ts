// Written by `npm run gen` from spec/cluster/dry-runs.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { alter, among, emptySet, has, size, without } from '../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type ConditionChanged,
  ConditionChangedShape,
  type ContactLost,
  ContactLostShape,
} from '../cluster/disruptions.ts'
import { type Execute, ExecuteShape, type ParametersCompared, ParametersComparedShape } from '../cluster/messages.ts'
import { $hashes } from '../hashes.ts'
import { taskDemote, taskMigrateTo, taskPromote, taskReloadAgent, taskStart, taskStop } from '../policy/ocf.ts'

/**
 * The second half of the fifth guarantee (see `cluster/disruptions`): **without faults, a change does what its dry run said.**
 *
 * It assumes that the dry run is made when the cluster is idle, that nothing else changes meanwhile, and that agents set no new promotion
 * scores or attributes. It does not cover a change back to the parameters that a resource still runs with, nor one that configures a
 * deleted resource again while it is active. Only its node knows those parameters, so the dry run may predict a restart that is not needed.
 */

const file = 'spec/cluster/dry-runs.mu'

/** An action that changes the role or the parameters of a resource on a node. */
export type RoleChange = Rec & { readonly node: NodeId; readonly resource: string; readonly task: string }

/** A dry run has predicted these actions, and the change is about to be made. */
export type Predicted = Rec & { readonly kind: 'Predicted'; readonly actions: SortedSet<RoleChange> }

/** Another event than the change has happened: a fault, another command, or a new promotion score. */
export type Interfered = Rec & { readonly kind: 'Interfered' }

/** The cluster is idle again after the change. */
export type ChangeCompleted = Rec & { readonly kind: 'ChangeCompleted' }

export const RoleChangeShape: RecordShape = {
  kind: 'record',
  name: 'RoleChange',
  tag: false,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'resource', shape: { kind: 'text' } },
    { name: 'task', shape: { kind: 'text' } },
  ],
}

export const PredictedShape: RecordShape = {
  kind: 'record',
  name: 'Predicted',
  tag: true,
  fields: [{ name: 'actions', shape: { kind: 'set', of: RoleChangeShape } }],
}

export const InterferedShape: RecordShape = { kind: 'record', name: 'Interfered', tag: true, fields: [] }

export const ChangeCompletedShape: RecordShape = { kind: 'record', name: 'ChangeCompleted', tag: true, fields: [] }

const RoleChange$ = maker<RoleChange>('node', 'resource', 'task')

export function changesRole(task: string): boolean {
  return among<string>(task, taskStart, taskStop, taskPromote, taskDemote, taskMigrateTo, taskReloadAgent)
}

export interface DryRunHoldsConfig {}

export interface DryRunHoldsState {
  /** The actions of the latest dry run, while its change is in progress, and those of them that have not begun. */
  readonly predicted: SortedSet<RoleChange> | null
  readonly outstanding: SortedSet<RoleChange>
  readonly armed: SortedSet<Named>
}

type DryRunHoldsGiven = Given<DryRunHoldsConfig>
type DryRunHoldsReading = Reading<DryRunHoldsConfig, DryRunHoldsState>
type DryRunHoldsWork = Work<DryRunHoldsConfig, DryRunHoldsState>

/** The state before `start`. */
function fresh(): DryRunHoldsState {
  return {
    predicted: null,
    outstanding: emptySet<RoleChange>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: DryRunHoldsState): Open<DryRunHoldsState> {
  return {
    predicted: state.predicted,
    outstanding: state.outstanding,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<DryRunHoldsWork> {
  return match<string, Reaction<DryRunHoldsWork>>(name)
    .with('start', () => () => {})
    .with('Predicted', () => (x, { body, at }) => onPredicted(x, body as Predicted, at))
    .with('ContactLost', () => (x, { at }) => onContactLost(x, at))
    .with('Interfered', () => (x, { at }) => onInterfered(x, at))
    .with('ConditionChanged', () => (x, { body, at }) => onConditionChanged(x, body as ConditionChanged, at))
    .with('ParametersCompared', () => (x, { body, at }) => onParametersCompared(x, body as ParametersCompared, at))
    .with('Execute', () => (x, { body, at }) => onExecute(x, body as Execute, at))
    .with('ChangeCompleted', () => (x, { at }) => onChangeCompleted(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPredicted(x: DryRunHoldsWork, { actions }: Predicted, node: NodeId): void {
  const { state } = x
  state.predicted = x.wrote(2, actions)
  state.outstanding = x.wrote(3, actions)
}

/** A fault ends the comparison. */
function onContactLost(x: DryRunHoldsWork, node: NodeId): void {
  forget(x)
}

function onInterfered(x: DryRunHoldsWork, node: NodeId): void {
  forget(x)
}

function onConditionChanged(x: DryRunHoldsWork, { condition }: ConditionChanged, node: NodeId): void {
  if (x.asked(4, condition === null)) {
    forget(x)
  }
}

function onParametersCompared(x: DryRunHoldsWork, { change }: ParametersCompared, node: NodeId): void {
  if (x.asked(5, change === 'Same')) {
    forget(x)
  }
}

function onExecute(x: DryRunHoldsWork, { job }: Execute, node: NodeId): void {
  const { state } = x
  if (!x.asked(6, state.predicted !== null)) return x.refuse(6) // no dry run covers the action
  const actions = state.predicted
  if (actions !== null) {
    if (!x.asked(7, changesRole(job.task))) return x.refuse(7) // no dry run covers the action
    const action = RoleChange$({ node, resource: job.name, task: job.task })
    const precedesStop = job.task === taskDemote && has(actions, alter(action, { task: taskStop }))
    x.assert(8, 'onlyAsPredicted', has(actions, action) || precedesStop)
    state.outstanding = x.wrote(9, without(state.outstanding, setOf<RoleChange>([action])))
  } else {}
}

function onChangeCompleted(x: DryRunHoldsWork, node: NodeId): void {
  const { state } = x
  x.assert(10, 'allAsPredicted', size(state.outstanding) === 0)
  forget(x)
}

function forget(x: DryRunHoldsWork): void {
  const { state } = x
  state.predicted = x.wrote(0, null)
  state.outstanding = x.wrote(1, emptySet<RoleChange>())
}

const settings: Settings<DryRunHoldsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 55, column: 5, text: 'predicted := None', field: 'predicted' },
  /* 1 */ { kind: 'assign', file, line: 56, column: 5, text: 'outstanding := {}', field: 'outstanding' },
  /* 2 */ { kind: 'assign', file, line: 30, column: 5, text: 'predicted := Some(actions)', field: 'predicted' },
  /* 3 */ { kind: 'assign', file, line: 31, column: 5, text: 'outstanding := actions', field: 'outstanding' },
  /* 4 */ { kind: 'if', file, line: 37, column: 8, text: 'condition == None' },
  /* 5 */ { kind: 'if', file, line: 40, column: 8, text: 'change == Same' },
  /* 6 */ { kind: 'when', file, line: 43, column: 10, text: 'predicted is Some(actions) and changesRole(job.task)', reason: 'no dry run covers the action' },
  /* 7 */ { kind: 'when', file, line: 43, column: 41, text: 'changesRole(job.task)', reason: 'no dry run covers the action' },
  /* 8 */ { kind: 'assert', file, line: 47, column: 29, text: 'action in actions or precedesStop' },
  /* 9 */ { kind: 'assign', file, line: 48, column: 5, text: 'outstanding := outstanding - { action }', field: 'outstanding' },
  /* 10 */ { kind: 'assert', file, line: 51, column: 28, text: 'outstanding == {}' },
]

const rules: Rules<DryRunHoldsConfig, DryRunHoldsState> = {
  state: [
    { name: 'predicted', shape: { kind: 'option', of: { kind: 'set', of: RoleChangeShape } }, durable: false },
    { name: 'outstanding', shape: { kind: 'set', of: RoleChangeShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<DryRunHoldsState, Open<DryRunHoldsState>>(before, write),
}

export const DryRunHolds: Machine<DryRunHoldsConfig, DryRunHoldsState> = {
  kind: 'monitor',
  name: 'DryRunHolds',
  module: 'cluster/dry-runs',
  hash: $hashes['cluster/dry-runs.DryRunHolds'],
  imports: 'f34f01a2b115ebee',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    PredictedShape,
    ContactLostShape,
    InterferedShape,
    ConditionChangedShape,
    ParametersComparedShape,
    ExecuteShape,
    ChangeCompletedShape,
  ],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
