// Written by `npm run gen` from spec/cluster/models/agent-calls.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { alter, emptyMap, emptySet, get, has, put, union, without } from '../../../src/core/ops.ts'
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
import { activeRecordAfter, addressesActiveInstance } from '../../cluster/agent-calls.ts'
import {
  type AgentExited,
  AgentExitedShape,
  type CallDue,
  CallDueShape,
  type Cluster,
  type CompareParameters,
  CompareParametersShape,
  type ParametersCompared,
  ParametersComparedShape,
  type Planned,
  PlannedShape,
  type RunAgent,
  RunAgentShape,
} from '../../cluster/messages.ts'
import { migrating } from '../../cluster/models/migration.ts'
import { labelIn } from '../../cluster/models/world.ts'
import type { AgentResult } from '../../cluster/outcomes.ts'
import { $hashes } from '../../hashes.ts'
import { exitNotRunning, exitOk, statusDone, taskMonitor, taskStart, taskStop } from '../../policy/ocf.ts'

/** Agents that act only on the calls that they understand (`cluster/agent-calls`). */

const file = 'spec/cluster/models/agent-calls.mu'
const { itemAt, replaceAt } = partialOps(file)

const ParametersCompared$ = maker<ParametersCompared>('kind', 'job', 'change')
const CallDue$ = maker<CallDue>('kind', 'job')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')

/** The only resource is a fence device, and the defaults allow migration. */
export function migratingDevice(given2: Cluster): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: replaceAt(
        given3.cib.resources,
        0,
        alter(itemAt(given3.cib.resources, 0, '74:3'), { class: 'stonith' }),
        '74:3',
      ),
    }),
  })
  given3 = migrating(given3)
  return given3
}

export interface InstancesConfig {}

export interface InstancesState {
  /** The labels in the CIB of the latest transition, and in the record that the runtime keeps. */
  readonly planned: string
  readonly recorded: string | null
  readonly active: SortedSet<string>
  /** The tasks that have changed each instance. */
  readonly tasks: SortedMap<string, SortedSet<string>>
  readonly armed: SortedSet<Named>
}

type InstancesGiven = Given<InstancesConfig>
type InstancesReading = Reading<InstancesConfig, InstancesState>
type InstancesWork = Work<InstancesConfig, InstancesState>

/** The state before `start`. */
function fresh(): InstancesState {
  return {
    planned: '',
    recorded: null,
    active: emptySet<string>(),
    tasks: emptyMap<string, SortedSet<string>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: InstancesState): Open<InstancesState> {
  return {
    planned: state.planned,
    recorded: state.recorded,
    active: state.active,
    tasks: state.tasks,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<InstancesWork> {
  return match<string, Reaction<InstancesWork>>(name)
    .with('start', () => () => {})
    .with('Planned', () => (x, { body }) => onPlanned(x, body as Planned))
    .with('CompareParameters', () => (x, { body }) => onCompareParameters(x, body as CompareParameters))
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .otherwise(() => ignoring('not handled here'))
}

function onPlanned(x: InstancesWork, { cluster }: Planned): void {
  const { state } = x
  state.planned = x.wrote(0, labelIn(cluster))
}

function onCompareParameters(x: InstancesWork, { job }: CompareParameters): void {
  const { state } = x
  x.emit(ParametersCompared$({
    kind: 'ParametersCompared',
    job,
    change: state.recorded === state.planned ? 'Same' : 'Restarting',
  }))
}

function onRunAgent(x: InstancesWork, { job }: RunAgent): void {
  const { state } = x
  x.emit(CallDue$({ kind: 'CallDue', job }))
  const label: string = addressesActiveInstance(job) ? state.recorded ?? state.planned : state.planned
  if (x.asked(1, job.task === taskStart)) {
    state.active = x.wrote(2, union(state.active, setOf<string>([label])))
  }
  if (x.asked(3, job.task === taskStop)) {
    state.active = x.wrote(4, without(state.active, setOf<string>([label])))
  }
  if (x.asked(5, job.task !== taskMonitor)) {
    state.tasks = x.wrote(
      6,
      put(state.tasks, label, union(get(state.tasks, label) ?? emptySet<string>(), setOf<string>([job.task]))),
    )
  }
  const code: number = job.task === taskMonitor && !has(state.active, label) ? exitNotRunning : exitOk
  const it = activeRecordAfter(job.task, job.interval, statusDone, code, state.recorded !== null)
  if (it === 'Remember') {
    state.recorded = x.wrote(7, label)
  } else if (it === 'Forget') {
    state.recorded = x.wrote(8, null)
  } else {
    x.ignore('the record stays')
  }
  x.emit(AgentExited$({ kind: 'Ended', job, ending: AgentResult$({ status: statusDone, code, at: 0, reason: '' }) }))
}

const settings: Settings<InstancesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 29, column: 25, text: 'planned := labelIn(cluster)', field: 'planned' },
  /* 1 */ { kind: 'if', file, line: 36, column: 8, text: 'job.task == taskStart' },
  /* 2 */ { kind: 'assign', file, line: 36, column: 32, text: 'active := active + { label }', field: 'active' },
  /* 3 */ { kind: 'if', file, line: 37, column: 8, text: 'job.task == taskStop' },
  /* 4 */ { kind: 'assign', file, line: 37, column: 31, text: 'active := active - { label }', field: 'active' },
  /* 5 */ { kind: 'if', file, line: 38, column: 8, text: 'job.task != taskMonitor' },
  /* 6 */ { kind: 'assign', file, line: 38, column: 34, text: 'tasks[label] := (get(tasks, label) ?? {}) + { job.task }', field: 'tasks' },
  /* 7 */ { kind: 'assign', file, line: 41, column: 19, text: 'recorded := Some(label)', field: 'recorded' },
  /* 8 */ { kind: 'assign', file, line: 42, column: 17, text: 'recorded := None', field: 'recorded' },
]

const rules: Rules<InstancesConfig, InstancesState> = {
  state: [
    { name: 'planned', shape: { kind: 'text' }, durable: false },
    { name: 'recorded', shape: { kind: 'option', of: { kind: 'text' } }, durable: false },
    { name: 'active', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    {
      name: 'tasks',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'set', of: { kind: 'text' } } },
      durable: false,
    },
  ],
  fresh,
  react,
  draft: (before, write) => produce<InstancesState, Open<InstancesState>>(before, write),
}

/**
 * The label of the parameters selects an instance. A call without any acts on the default one, which belongs to someone else.
 */
export const Instances: Machine<InstancesConfig, InstancesState, {
  hears: Planned | CompareParameters | RunAgent,
  emits: ParametersCompared | CallDue | AgentExited,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Instances',
  module: 'cluster/models/agent-calls',
  hash: $hashes['cluster/models/agent-calls.Instances'],
  imports: 'bfcf756c450d2bda',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [PlannedShape, CompareParametersShape, RunAgentShape],
  sends: [],
  emits: [ParametersComparedShape, CallDueShape, AgentExitedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
