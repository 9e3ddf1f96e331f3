// Written by `npm run gen` from spec/cluster/models/unowned.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { alter, append, emptySet, has, size, union, without } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type AgentExited,
  AgentExitedShape,
  type CallDue,
  CallDueShape,
  type Cluster,
  type RunAgent,
  RunAgentShape,
} from '../../cluster/messages.ts'
import { ticketed } from '../../cluster/models/cibs.ts'
import { type AgentResult, type Job, JobShape } from '../../cluster/outcomes.ts'
import { $hashes } from '../../hashes.ts'
import type { Cib, Constraint, Ticket } from '../../policy/cib.ts'
import { exitError, exitNotRunning, exitOk, statusDone, taskMonitor, taskStart, taskStop } from '../../policy/ocf.ts'
import { unknown_ } from '../../policy/state.ts'

/** A site in which `web` needs the ticket `shop`, and `replica` may run only while the site does not own it. */

const file = 'spec/cluster/models/unowned.mu'
const { itemAt } = partialOps(file)

const Ticket$ = maker<Ticket>('ticket', 'resource', 'role', 'loss')
const Unowned$ = maker<Constraint>('kind', '_1')
const takes$ = maker<Takes>('kind', 'job')
const CallDue$ = maker<CallDue>('kind', 'job')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')

export function withReplica(given2: Cluster): Cluster {
  return withOpposite(given2, 'replica')
}

export function withOpposite(given2: Cluster, name2: string): Cluster {
  let cib: Cib = ticketed(given2, 'stop').cib
  const replica = Ticket$({ ticket: 'shop', resource: size(cib.resources), role: unknown_, loss: '' })
  cib = alter(cib, { resources: append(cib.resources, alter(itemAt(cib.resources, 0, '24:42'), { name: name2 })) })
  cib = alter(cib, { constraints: append(cib.constraints, Unowned$({ kind: 'Unowned', _1: replica })) })
  return alter(given2, { cib })
}

export interface TwoAgentsConfig {
  /** The probe of `web` fails while the replica runs. */
  readonly probeFails: boolean
}

export interface TwoAgentsState {
  readonly services: SortedSet<string>
  readonly armed: SortedSet<Named>
}

type TwoAgentsGiven = Given<TwoAgentsConfig>
type TwoAgentsReading = Reading<TwoAgentsConfig, TwoAgentsState>
type TwoAgentsWork = Work<TwoAgentsConfig, TwoAgentsState>

type Takes = Rec & { readonly kind: 'takes'; readonly job: Job }
const takes = (job: Job): Takes => takes$({ kind: 'takes', job })

/** The state before `start`. */
function fresh(): TwoAgentsState {
  return {
    services: emptySet<string>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: TwoAgentsState): Open<TwoAgentsState> {
  return {
    services: state.services,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<TwoAgentsWork> {
  return match<string, Reaction<TwoAgentsWork>>(name)
    .with('start', () => () => {})
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('takes', () => (x, { body }) => onTakes(x, body as Takes))
    .otherwise(() => ignoring('not handled here'))
}

function onRunAgent(x: TwoAgentsWork, { job }: RunAgent): void {
  const { state } = x
  x.emit(CallDue$({ kind: 'CallDue', job }))
  if (x.asked(2, job.task === taskStart)) {
    state.services = x.wrote(3, union(state.services, setOf<string>([job.name])))
  }
  if (x.asked(4, job.interval === 0)) {
    x.arm(takes(job), 1000)
  } else {
    finish(x, job)
  }
}

function onTakes(x: TwoAgentsWork, { job }: Takes): void {
  finish(x, job)
}

function finish(x: TwoAgentsWork, job: Job): void {
  const { config, state } = x
  if (x.asked(0, job.task === taskStop)) {
    state.services = x.wrote(1, without(state.services, setOf<string>([job.name])))
  }
  const fails = config.probeFails && job.name === 'web' && has(state.services, 'replica')
  const code: number = job.task !== taskMonitor || has(state.services, job.name)
    ? exitOk
    : fails ? exitError : exitNotRunning
  x.emit(AgentExited$({ kind: 'Ended', job, ending: AgentResult$({ status: statusDone, code, at: 0, reason: '' }) }))
}

const settings: Settings<TwoAgentsConfig> = {
  fields: [
    { name: 'probeFails', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    probeFails: () => false,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 47, column: 8, text: 'job.task == taskStop' },
  /* 1 */ { kind: 'assign', file, line: 47, column: 31, text: 'services := services - { job.name }', field: 'services' },
  /* 2 */ { kind: 'if', file, line: 42, column: 8, text: 'job.task == taskStart' },
  /* 3 */ { kind: 'assign', file, line: 42, column: 32, text: 'services := services + { job.name }', field: 'services' },
  /* 4 */ { kind: 'if', file, line: 43, column: 8, text: 'job.interval == 0' },
]

const rules: Rules<TwoAgentsConfig, TwoAgentsState> = {
  state: [
    { name: 'services', shape: { kind: 'set', of: { kind: 'text' } }, durable: true },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TwoAgentsState, Open<TwoAgentsState>>(before, write),
}

/** A resource counts as running from the call of its start to the end of its stop, and outlives the daemon. */
export const TwoAgents: Machine<TwoAgentsConfig, TwoAgentsState, {
  hears: RunAgent,
  emits: AgentExited | CallDue,
  messages: never,
}> = {
  kind: 'machine',
  name: 'TwoAgents',
  module: 'cluster/models/unowned',
  hash: $hashes['cluster/models/unowned.TwoAgents'],
  imports: 'cff27461ca728415',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'takes', tag: true, fields: [{ name: 'job', shape: JobShape }] }],
  receives: [],
  hears: [RunAgentShape],
  sends: [],
  emits: [AgentExitedShape, CallDueShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
