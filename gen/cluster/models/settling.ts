// Written by `npm run gen` from spec/cluster/models/settling.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { alter, emptySet, has, union, without } from '../../../src/core/ops.ts'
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
import { List, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type Cluster,
  type CompareParameters,
  CompareParametersShape,
  type Ended,
  EndedShape,
  type ParametersCompared,
  ParametersComparedShape,
  type Run,
  RunShape,
} from '../../cluster/messages.ts'
import { set, sized, value } from '../../cluster/models/cibs.ts'
import { type Ending, isProbe } from '../../cluster/outcomes.ts'
import type { Constraint, Order, ResourceEntry, Ticket } from '../../policy/cib.ts'
import type { Value } from '../../policy/values.ts'

/**
 * Checks that the controller comes to rest, and places resources only by what it knows, with several resources whose agents never fail.
 */

const file = 'spec/cluster/models/settling.mu'
const { int, itemAt, replaceAt } = partialOps(file)

const Order$ = maker<Order>('name', 'first', 'firstTask', 'next', 'nextTask', 'strength', 'symmetrical', 'requireAll')
const Ordered$ = maker<Constraint>('kind', '_1')
const Ticket$ = maker<Ticket>('ticket', 'resource', 'role', 'loss')
const Needs$ = maker<Constraint>('kind', '_1')
const Ending$ = maker<Ending>('status', 'code', 'at', 'reason')
const Ended$ = maker<Ended>('kind', 'job', 'ending')
const ParametersCompared$ = maker<ParametersCompared>('kind', 'job', 'change')

/** spec/cluster/models/settling.mu:38 */
export function startOrder(first2: number, next: number): Order {
  return Order$({
    name: 'order',
    first: first2,
    firstTask: 'start',
    next,
    nextTask: 'start',
    strength: 'Mandatory',
    symmetrical: null,
    requireAll: true,
  })
}

/**
 * `web` starts after an interleaved clone, which starts after a clone with a single instance. The second instance of the former can never
 * start, so the scheduler restarts `web` in every transition. The resource `shop` needs a ticket.
 * (spec/cluster/models/settling.mu:52)
 */
export function behindUnrunnableInstance(): Cluster {
  const given2 = sized(2)
  const web = itemAt(given2.cib.resources, 0, '54:13')
  const single = set(mapOf<string, Value>([['clone-max', alter(value('1', null, null), { score: 1, number: 1 })]]))
  const interleaved = set(mapOf<string, Value>([['interleave', value('true', true, null)]]))
  return alter(given2, {
    cib: alter(given2.cib, {
      resources: List.of<ResourceEntry>(
        web,
        alter(web, { name: 'dbs', sort: 'Clone', members: List.of<number>(2), meta: single }),
        alter(web, { name: 'db', parent: 1 }),
        alter(web, { name: 'workers', sort: 'Clone', members: List.of<number>(4), meta: interleaved }),
        alter(web, { name: 'worker', parent: 3 }),
        alter(web, { name: 'shop' }),
      ),
      constraints: List.of<Constraint>(
        Ordered$({ kind: 'Ordered', _1: startOrder(1, 3) }),
        Ordered$({ kind: 'Ordered', _1: startOrder(3, 0) }),
        Needs$({ kind: 'Needs', _1: Ticket$({ ticket: 'shop', resource: 5, role: 0, loss: 'stop' }) }),
      ),
    }),
  })
}

/** spec/cluster/models/settling.mu:94 */
export function withOtherAgent(given2: Cluster): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: replaceAt(
        given3.cib.resources,
        0,
        alter(itemAt(given3.cib.resources, 0, '94:43'), { type: 'Other' }),
        '94:43',
      ),
    }),
  })
  return given3
}

export interface PromptAgentsConfig {}

export interface PromptAgentsState {
  readonly active: SortedSet<string>
  /** How often `web` has been stopped, and the agents that have probed a resource here. */
  readonly stops: number
  readonly probedBy: SortedSet<string>
  readonly armed: SortedSet<Named>
}

type PromptAgentsGiven = Given<PromptAgentsConfig>
type PromptAgentsReading = Reading<PromptAgentsConfig, PromptAgentsState>
type PromptAgentsWork = Work<PromptAgentsConfig, PromptAgentsState>

/** The state before `start`. */
function fresh(): PromptAgentsState {
  return {
    active: emptySet<string>(),
    stops: 0,
    probedBy: emptySet<string>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: PromptAgentsState): Open<PromptAgentsState> {
  return {
    active: state.active,
    stops: state.stops,
    probedBy: state.probedBy,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<PromptAgentsWork> {
  return match<string, Reaction<PromptAgentsWork>>(name)
    .with('start', () => () => {})
    .with('Run', () => (x, { body }) => onRun(x, body as Run))
    .with('CompareParameters', () => (x, { body }) => onCompareParameters(x, body as CompareParameters))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/settling.mu:24 */
function onRun(x: PromptAgentsWork, { job }: Run): void {
  const { state } = x
  if (x.asked(0, job.task === 'start')) {
    state.active = x.wrote(1, union(state.active, setOf<string>([job.name])))
  }
  if (x.asked(2, job.task === 'stop')) {
    state.active = x.wrote(3, without(state.active, setOf<string>([job.name])))
  }
  if (x.asked(4, job.task === 'stop' && job.name === 'web')) {
    state.stops = x.wrote(5, int(state.stops + 1, '27:60'))
  }
  if (x.asked(6, isProbe(job))) {
    state.probedBy = x.wrote(7, union(state.probedBy, setOf<string>([job.type])))
  }
  const code: number = job.task === 'monitor' && !has(state.active, job.name) ? 7 : 0
  x.emit(Ended$({ kind: 'Ended', job, ending: Ending$({ status: 0, code, at: 0, reason: '' }) }))
}

/** spec/cluster/models/settling.mu:32 */
function onCompareParameters(x: PromptAgentsWork, { job }: CompareParameters): void {
  x.emit(ParametersCompared$({ kind: 'ParametersCompared', job, change: 'Same' }))
}

const settings: Settings<PromptAgentsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 25, column: 8, text: 'job.task == "start"' },
  /* 1 */ { kind: 'assign', file, line: 25, column: 30, text: 'active := active + { job.name }', field: 'active' },
  /* 2 */ { kind: 'if', file, line: 26, column: 8, text: 'job.task == "stop"' },
  /* 3 */ { kind: 'assign', file, line: 26, column: 29, text: 'active := active - { job.name }', field: 'active' },
  /* 4 */ { kind: 'if', file, line: 27, column: 8, text: 'job.task == "stop" and job.name == "web"' },
  /* 5 */ { kind: 'assign', file, line: 27, column: 51, text: 'stops := stops + 1', field: 'stops' },
  /* 6 */ { kind: 'if', file, line: 28, column: 8, text: 'isProbe(job)' },
  /* 7 */ { kind: 'assign', file, line: 28, column: 23, text: 'probedBy := probedBy + { job.type }', field: 'probedBy' },
]

const rules: Rules<PromptAgentsConfig, PromptAgentsState> = {
  state: [
    { name: 'active', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'stops', shape: { kind: 'int' }, durable: false },
    { name: 'probedBy', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<PromptAgentsState, Open<PromptAgentsState>>(before, write),
}

/** Agents that succeed at once. (spec/cluster/models/settling.mu:17) */
export const PromptAgents: Machine<PromptAgentsConfig, PromptAgentsState, {
  hears: Run | CompareParameters,
  emits: Ended | ParametersCompared,
  messages: never,
}> = {
  kind: 'machine',
  name: 'PromptAgents',
  module: 'cluster/models/settling',
  hash: '4b4f57839d0412e84eacef2d9506cd3e50a2e69661278b38868151ec91272e97',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RunShape, CompareParametersShape],
  sends: [],
  emits: [EndedShape, ParametersComparedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
