// Written by `npm run gen` from spec/cluster/models/settling.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, among, append, emptySet, has, negate, size, union, without } from '../../../src/core/ops.ts'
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
import type { Assignment, AttributeUpdate, AttributeValue } from '../../cluster/attribute-values.ts'
import {
  type AttributeUpdated,
  AttributeUpdatedShape,
  type UpdateAttribute,
  UpdateAttributeShape,
} from '../../cluster/attributes.ts'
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
  type Reconfigured,
  ReconfiguredShape,
  type RunAgent,
  RunAgentShape,
} from '../../cluster/messages.ts'
import { promotable, set, sized, value } from '../../cluster/models/cibs.ts'
import { labelIn } from '../../cluster/models/world.ts'
import { type AgentResult, type Job, JobShape, isAdoptingProbe, isProbe, valueOne } from '../../cluster/outcomes.ts'
import { $hashes } from '../../hashes.ts'
import type { Constraint, Location, Operation, Order, ResourceEntry, Ticket } from '../../policy/cib.ts'
import {
  exitError,
  exitNotRunning,
  exitOk,
  statusDone,
  taskMonitor,
  taskPromote,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import { infinity } from '../../policy/scores.ts'
import { unknown_ } from '../../policy/state.ts'
import type { Rule, Value } from '../../policy/values.ts'

/**
 * Checks that the controller comes to rest, and places resources only by what it knows, with several resources whose agents end at once.
 */

const file = 'spec/cluster/models/settling.mu'
const { int, itemAt, replaceAt } = partialOps(file)

const Order$ = maker<Order>('name', 'first', 'firstTask', 'next', 'nextTask', 'strength', 'symmetrical', 'requireAll')
const RscOrder$ = maker<Constraint>('kind', '_1')
const Ticket$ = maker<Ticket>('ticket', 'resource', 'role', 'loss')
const RscTicket$ = maker<Constraint>('kind', '_1')
const Attribute$ = maker<Rule>('kind', 'name', 'test', 'than', 'as')
const Location$ = maker<Location>('name', 'resource', 'role', 'rule', 'score', 'attribute', 'discovery')
const RscLocation$ = maker<Constraint>('kind', '_1')
const exits$ = maker<Named>('kind')
const CallDue$ = maker<CallDue>('kind', 'job')
const AttributeValue$ = maker<AttributeValue>('exact', 'parsed', 'promotion', 'health')
const Assign$ = maker<Assignment>('kind', 'value')
const Unset$ = maker<Assignment>('kind')
const AttributeUpdate$ = maker<AttributeUpdate>('node', 'name', 'assignment', 'private', 'dampen')
const UpdateAttribute$ = maker<UpdateAttribute>('kind', 'id', 'update')
const ParametersCompared$ = maker<ParametersCompared>('kind', 'job', 'change')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')

export function startOrder(first2: number, next: number): Order {
  return Order$({
    name: 'order',
    first: first2,
    firstTask: taskStart,
    next,
    nextTask: taskStart,
    strength: 'Mandatory',
    symmetrical: null,
    requireAll: true,
  })
}

/**
 * `web` starts after an interleaved clone, which starts after a clone with a single instance. The second instance of the former can never
 * start, so the scheduler restarts `web` in every transition. The resource `shop` needs a ticket.
 */
export function behindUnrunnableInstance(): Cluster {
  const given2 = sized(2)
  const web = itemAt(given2.cib.resources, 0, '103:13')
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
        RscOrder$({ kind: 'Ordered', _1: startOrder(1, 3) }),
        RscOrder$({ kind: 'Ordered', _1: startOrder(3, 0) }),
        RscTicket$({ kind: 'Needs', _1: Ticket$({ ticket: 'shop', resource: 5, role: unknown_, loss: 'stop' }) }),
      ),
    }),
  })
}

export function withOtherAgent(given2: Cluster): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: replaceAt(
        given3.cib.resources,
        0,
        alter(itemAt(given3.cib.resources, 0, '145:43'), { type: 'Other' }),
        '145:43',
      ),
    }),
  })
  return given3
}

/** `address` may run only where the attribute `up` is set. */
export function needingAttribute(given2: Cluster): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: append(given3.cib.resources, alter(itemAt(sized(1).cib.resources, 0, '174:54'), { name: 'address' })),
    }),
  })
  const rule = Attribute$({ kind: 'Attribute', name: 'up', test: 'Undefined', than: valueOne, as: 'Text' })
  const location = Location$({
    name: 'up',
    resource: size(given3.cib.resources) - 1,
    role: unknown_,
    rule,
    score: negate(infinity),
    attribute: null,
    discovery: 'always',
  })
  given3 = alter(given3, {
    cib: alter(given3.cib, { constraints: List.of<Constraint>(RscLocation$({ kind: 'Places', _1: location })) }),
  })
  return given3
}

export function withWebCloned(given2: Cluster): Cluster {
  let given3: Cluster = given2
  const web = itemAt(given3.cib.resources, 0, '211:13')
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: List.of<ResourceEntry>(
        alter(web, { name: 'webs', sort: 'Clone', members: List.of<number>(1) }),
        alter(web, { parent: 0 }),
      ),
    }),
  })
  return given3
}

/** A promotable clone without monitors, whose first node has the highest promotion score. */
export function favouringFirst(count: number): Cluster {
  let cluster: Cluster = promotable(sized(count), false)
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      resources: replaceAt(
        cluster.cib.resources,
        1,
        alter(itemAt(cluster.cib.resources, 1, '264:3'), { operations: List.of<Operation>() }),
        '264:3',
      ),
    }),
  })
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      nodes: replaceAt(
        cluster.cib.nodes,
        0,
        alter(itemAt(cluster.cib.nodes, 0, '265:3'), {
          promotions: replaceAt(
            itemAt(cluster.cib.nodes, 0, '265:3').promotions,
            0,
            alter(itemAt(itemAt(cluster.cib.nodes, 0, '265:3').promotions, 0, '265:3'), { score: 1000 }),
            '265:3',
          ),
        }),
        '265:3',
      ),
    }),
  })
  return cluster
}

export interface PromptAgentsConfig {
  readonly publishes: boolean
  readonly failedPromotions: number
  readonly faulty: SortedSet<NodeId>
}

export interface PromptAgentsState {
  readonly active: SortedSet<string>
  readonly promotions: number
  /** The resources that have been stopped, in order, and the agents that have probed a resource here. */
  readonly stops: List<string>
  readonly probedBy: SortedSet<string>
  /** The labels of the parameters of `web` in the CIB, and in the record of its call. */
  readonly configured: string
  readonly recorded: string
  /** The operation that waits for the answer to its write of the attribute. */
  readonly writing: Job | null
  readonly armed: SortedSet<Named>
}

type PromptAgentsGiven = Given<PromptAgentsConfig>
type PromptAgentsReading = Reading<PromptAgentsConfig, PromptAgentsState>
type PromptAgentsWork = Work<PromptAgentsConfig, PromptAgentsState>

const exits: Named = exits$({ kind: 'exits' })

/** The state before `start`. */
function fresh(): PromptAgentsState {
  return {
    active: emptySet<string>(),
    promotions: 0,
    stops: List.of<string>(),
    probedBy: emptySet<string>(),
    configured: '',
    recorded: '',
    writing: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: PromptAgentsState): Open<PromptAgentsState> {
  return {
    active: state.active,
    promotions: state.promotions,
    stops: state.stops,
    probedBy: state.probedBy,
    configured: state.configured,
    recorded: state.recorded,
    writing: state.writing,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<PromptAgentsWork> {
  return match<string, Reaction<PromptAgentsWork>>(name)
    .with('start', () => () => {})
    .with('Reconfigured', () => (x, { body }) => onReconfigured(x, body as Reconfigured))
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('AttributeUpdated', () => x => onAttributeUpdated(x))
    .with('exits', () => x => onExits(x))
    .with('CompareParameters', () => (x, { body }) => onCompareParameters(x, body as CompareParameters))
    .otherwise(() => ignoring('not handled here'))
}

function onReconfigured(x: PromptAgentsWork, { cluster }: Reconfigured): void {
  const { state } = x
  state.configured = x.wrote(0, labelIn(cluster))
}

function onRunAgent(x: PromptAgentsWork, { job }: RunAgent): void {
  const { config, self, state } = x
  x.emit(CallDue$({ kind: 'CallDue', job }))
  if (x.asked(1, job.task === taskStart)) {
    state.active = x.wrote(2, union(state.active, setOf<string>([job.name])))
  }
  if (x.asked(3, job.task === taskStop)) {
    state.active = x.wrote(4, without(state.active, setOf<string>([job.name])))
    state.stops = x.wrote(5, append(state.stops, job.name))
  }
  if (x.asked(6, job.task === taskPromote)) {
    state.promotions = x.wrote(7, int(state.promotions + 1, '54:48'))
  }
  if (x.asked(8, isProbe(job))) {
    state.probedBy = x.wrote(9, union(state.probedBy, setOf<string>([job.type])))
  }
  if (x.asked(10, job.name === 'web' && (job.task === taskStart || isAdoptingProbe(job)))) {
    state.recorded = x.wrote(11, state.configured)
  }
  if (x.asked(12, config.publishes && job.name === 'web' && among<string>(job.task, taskStart, taskStop))) {
    state.writing = x.wrote(13, job)
    const assignment = job.task === taskStart
      ? Assign$({
          kind: 'Assign',
          value: AttributeValue$({ exact: '1', parsed: valueOne, promotion: null, health: false }),
        })
      : Unset$({ kind: 'Unset' })
    x.emit(UpdateAttribute$({
      kind: 'UpdateAttribute',
      id: 1,
      update: AttributeUpdate$({ node: self, name: 'up', assignment, private: false, dampen: null }),
    }))
  } else {
    end(x, job)
  }
}

function onAttributeUpdated(x: PromptAgentsWork): void {
  x.arm(exits, 1000)
}

function onExits(x: PromptAgentsWork): void {
  const { state } = x
  if (!x.asked(14, state.writing !== null)) return x.refuse(14) // no agent waits
  const job = state.writing
  if (job !== null) {
    state.writing = x.wrote(15, null)
    end(x, job)
  } else {}
}

function onCompareParameters(x: PromptAgentsWork, { job }: CompareParameters): void {
  const { state } = x
  x.emit(ParametersCompared$({
    kind: 'ParametersCompared',
    job,
    change: state.recorded === state.configured ? 'Same' : 'Restarting',
  }))
}

function end(x: PromptAgentsWork, job: Job): void {
  const { config, self, state } = x
  const fails = job.task === taskPromote && has(config.faulty, self) && state.promotions <= config.failedPromotions
  const code: number = fails
    ? exitError
    : job.task === taskMonitor && !has(state.active, job.name) ? exitNotRunning : exitOk
  x.emit(AgentExited$({ kind: 'Ended', job, ending: AgentResult$({ status: statusDone, code, at: 0, reason: '' }) }))
}

const settings: Settings<PromptAgentsConfig> = {
  fields: [
    { name: 'publishes', shape: { kind: 'bool' }, optional: true },
    { name: 'failedPromotions', shape: { kind: 'int' }, optional: true },
    { name: 'faulty', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    publishes: () => false,
    failedPromotions: () => 0,
    faulty: () => setOf<NodeId>([1]),
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 46, column: 30, text: 'configured := labelIn(cluster)', field: 'configured' },
  /* 1 */ { kind: 'if', file, line: 49, column: 8, text: 'job.task == taskStart' },
  /* 2 */ { kind: 'assign', file, line: 49, column: 32, text: 'active := active + { job.name }', field: 'active' },
  /* 3 */ { kind: 'if', file, line: 50, column: 8, text: 'job.task == taskStop' },
  /* 4 */ { kind: 'assign', file, line: 51, column: 7, text: 'active := active - { job.name }', field: 'active' },
  /* 5 */ { kind: 'assign', file, line: 52, column: 7, text: 'stops := append(stops, job.name)', field: 'stops' },
  /* 6 */ { kind: 'if', file, line: 54, column: 8, text: 'job.task == taskPromote' },
  /* 7 */ { kind: 'assign', file, line: 54, column: 34, text: 'promotions := promotions + 1', field: 'promotions' },
  /* 8 */ { kind: 'if', file, line: 55, column: 8, text: 'isProbe(job)' },
  /* 9 */ { kind: 'assign', file, line: 55, column: 23, text: 'probedBy := probedBy + { job.type }', field: 'probedBy' },
  /* 10 */ { kind: 'if', file, line: 56, column: 8, text: 'job.name == "web" and (job.task == taskStart or isAdoptingProbe(job))' },
  /* 11 */ { kind: 'assign', file, line: 57, column: 7, text: 'recorded := configured', field: 'recorded' },
  /* 12 */ { kind: 'if', file, line: 59, column: 8, text: 'config.publishes and job.name == "web" and job.task in { taskStart, taskStop }' },
  /* 13 */ { kind: 'assign', file, line: 60, column: 7, text: 'writing := Some(job)', field: 'writing' },
  /* 14 */ { kind: 'when', file, line: 69, column: 10, text: 'writing is Some(job)', reason: 'no agent waits' },
  /* 15 */ { kind: 'assign', file, line: 70, column: 5, text: 'writing := None', field: 'writing' },
]

const rules: Rules<PromptAgentsConfig, PromptAgentsState> = {
  state: [
    { name: 'active', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'promotions', shape: { kind: 'int' }, durable: false },
    { name: 'stops', shape: { kind: 'list', of: { kind: 'text' } }, durable: false },
    { name: 'probedBy', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'configured', shape: { kind: 'text' }, durable: false },
    { name: 'recorded', shape: { kind: 'text' }, durable: false },
    { name: 'writing', shape: { kind: 'option', of: JobShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<PromptAgentsState, Open<PromptAgentsState>>(before, write),
}

/**
 * Agents that end at once. With `publishes`, that of `web` sets the attribute `up` when it starts, and deletes it when it stops.
 * Only the first `failedPromotions` promotions on the `faulty` nodes fail.
 */
export const PromptAgents: Machine<PromptAgentsConfig, PromptAgentsState, {
  hears: Reconfigured | RunAgent | AttributeUpdated | CompareParameters,
  emits: AgentExited | CallDue | UpdateAttribute | ParametersCompared,
  messages: never,
}> = {
  kind: 'machine',
  name: 'PromptAgents',
  module: 'cluster/models/settling',
  hash: $hashes['cluster/models/settling.PromptAgents'],
  imports: '99459803f514750f',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'exits', tag: true, fields: [] }],
  receives: [],
  hears: [ReconfiguredShape, RunAgentShape, AttributeUpdatedShape, CompareParametersShape],
  sends: [],
  emits: [AgentExitedShape, CallDueShape, UpdateAttributeShape, ParametersComparedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
