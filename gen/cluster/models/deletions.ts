// Written by `npm run gen` from spec/cluster/models/deletions.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { alter, among, concat, drop, emptySet, has, size, union, without } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type AgentExited,
  AgentExitedShape,
  type CallDue,
  CallDueShape,
  type Cluster,
  type CompareParameters,
  CompareParametersShape,
  type Inherited,
  InheritedShape,
  type ParametersCompared,
  ParametersComparedShape,
  type RunAgent,
  RunAgentShape,
  type TicketStopped,
  TicketStoppedShape,
} from '../../cluster/messages.ts'
import { sized, value, withOption } from '../../cluster/models/cibs.ts'
import { type ChangeCib, ChangeCibShape, type CibChange } from '../../cluster/models/editor.ts'
import { probe } from '../../cluster/models/world.ts'
import { type AgentResult, type Job, JobShape } from '../../cluster/outcomes.ts'
import { $hashes } from '../../hashes.ts'
import type { Operation, ResourceEntry } from '../../policy/cib.ts'
import { exitError, exitNotRunning, exitOk, statusDone, taskMonitor, taskStart, taskStop } from '../../policy/ocf.ts'
import { unknown_ } from '../../policy/state.ts'
import type { NameValueSet, Value } from '../../policy/values.ts'

/** One change deletes or renames the members of a running group (`cluster/deletions`). */

const file = 'spec/cluster/models/deletions.mu'
const { itemAt, range } = partialOps(file)

export type Rename = Rec & { readonly kind: 'Rename' }

export const RenameShape: RecordShape = { kind: 'record', name: 'Rename', tag: true, fields: [] }

const Operation$ = maker<Operation>('name', 'interval', 'role', 'values', 'blocks')
const takes$ = maker<Takes>('kind', 'job')
const Inherited$ = maker<Inherited>('kind', 'probes', 'sameBoot')
const CallDue$ = maker<CallDue>('kind', 'job')
const ParametersCompared$ = maker<ParametersCompared>('kind', 'job', 'change')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')
const Whole$ = maker<CibChange>('kind', 'cluster', 'changed')
const ChangeCib$ = maker<ChangeCib>('kind', 'id', 'change')

export const stopTimeout: number = 300000

/**
 * A cluster without fencing, whose only resource is a group of these primitives. They have a long timeout for their stops.
 */
export function grouped(count: number, names: List<string>): Cluster {
  const cluster = withOption(sized(count), 'stonith-enabled', false)
  const values = mapOf<string, Value>([['timeout', value('', null, stopTimeout)]])
  const member = alter(itemAt(cluster.cib.resources, 0, '27:16'), {
    parent: 0,
    operations: List.of<Operation>(
      Operation$({ name: taskStop, interval: 0, role: unknown_, values, blocks: List.of<NameValueSet>() }),
    ),
  })
  const group = alter(itemAt(cluster.cib.resources, 0, '31:15'), {
    name: 'site',
    sort: 'Group',
    members: range(1, size(names), '31:86'),
  })
  const resources = size(names) === 0
    ? List.of<ResourceEntry>()
    : concat(List.of<ResourceEntry>(group), new List<ResourceEntry>(names.items.map(n => alter(member, { name: n }))))
  return alter(cluster, { cib: alter(cluster.cib, { resources }) })
}

export interface ServicesConfig {
  /** The services that cannot be stopped. */
  readonly stuck: SortedSet<string>
}

export interface ServicesState {
  readonly active: SortedSet<string>
  /** The names under which they were started. */
  readonly started: SortedSet<string>
  readonly stopped: SortedSet<string>
  readonly wasHurried: boolean
  readonly wasReleasedEarly: boolean
  readonly armed: SortedSet<Named>
}

type ServicesGiven = Given<ServicesConfig>
type ServicesReading = Reading<ServicesConfig, ServicesState>
type ServicesWork = Work<ServicesConfig, ServicesState>

type Takes = Rec & { readonly kind: 'takes'; readonly job: Job }
const takes = (job: Job): Takes => takes$({ kind: 'takes', job })

/** The state before `start`. */
function freshOfServices(): ServicesState {
  return {
    active: emptySet<string>(),
    started: emptySet<string>(),
    stopped: emptySet<string>(),
    wasHurried: false,
    wasReleasedEarly: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfServices(state: ServicesState): Open<ServicesState> {
  return {
    active: state.active,
    started: state.started,
    stopped: state.stopped,
    wasHurried: state.wasHurried,
    wasReleasedEarly: state.wasReleasedEarly,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfServices(name: string): Reaction<ServicesWork> {
  return match<string, Reaction<ServicesWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('takes', () => (x, { body }) => onTakes(x, body as Takes))
    .with('CompareParameters', () => (x, { body }) => onCompareParameters(x, body as CompareParameters))
    .with('TicketStopped', () => x => onTicketStopped(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: ServicesWork): void {
  const { state } = x
  if (x.asked(0, size(state.started) !== 0)) {
    x.emit(Inherited$({
      kind: 'Inherited',
      probes: mapOf<Job, boolean>(state.started.items.map(name2 => [alter(probe, { name: name2 }), false] as const)),
      sameBoot: false,
    }))
  }
}

function onRunAgent(x: ServicesWork, { job }: RunAgent): void {
  const { state } = x
  x.emit(CallDue$({ kind: 'CallDue', job }))
  state.wasHurried = x.wrote(1, state.wasHurried || job.task === taskStop && job.timeout !== stopTimeout)
  x.arm(takes(job), 1000)
}

function onTakes(x: ServicesWork, { job }: Takes): void {
  const { config, state } = x
  if (x.asked(2, job.task === taskMonitor)) {
    report(x, job, has(state.active, serviceOf(job)) ? exitOk : exitNotRunning)
    return
  }
  const fails = job.task === taskStop && has(config.stuck, job.name)
  if (x.asked(3, job.task === taskStart)) {
    state.active = x.wrote(4, union(state.active, setOf<string>([serviceOf(job)])))
    state.started = x.wrote(5, union(state.started, setOf<string>([job.name])))
  } else if (x.asked(6, !fails)) {
    state.active = x.wrote(7, without(state.active, setOf<string>([serviceOf(job)])))
    state.started = x.wrote(8, without(state.started, setOf<string>([job.name])))
    state.stopped = x.wrote(9, union(state.stopped, setOf<string>([job.name])))
  }
  report(x, job, fails ? exitError : exitOk)
}

function onCompareParameters(x: ServicesWork, { job }: CompareParameters): void {
  x.emit(ParametersCompared$({ kind: 'ParametersCompared', job, change: 'Same' }))
}

function onTicketStopped(x: ServicesWork): void {
  const { state } = x
  state.wasReleasedEarly = x.wrote(10, state.wasReleasedEarly || size(state.active) !== 0)
}

function report(x: ServicesWork, job: Job, code: number): void {
  x.emit(AgentExited$({ kind: 'Ended', job, ending: AgentResult$({ status: statusDone, code, at: 0, reason: '' }) }))
}

function serviceOf(job: Job): string {
  return among<string>(job.name, 'mount', 'volume') ? 'files' : job.name
}

const settingsOfServices: Settings<ServicesConfig> = {
  fields: [
    { name: 'stuck', shape: { kind: 'set', of: { kind: 'text' } }, optional: true },
  ],
  defaults: {
    stuck: () => emptySet<string>(),
  },
  requires: [],
}

const sitesOfServices: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 57, column: 8, text: 'started != {}' },
  /* 1 */ { kind: 'assign', file, line: 63, column: 5, text: 'wasHurried := wasHurried or job.task == taskStop and job.timeout != stopTimeout', field: 'wasHurried' },
  /* 2 */ { kind: 'if', file, line: 67, column: 8, text: 'job.task == taskMonitor' },
  /* 3 */ { kind: 'if', file, line: 72, column: 8, text: 'job.task == taskStart' },
  /* 4 */ { kind: 'assign', file, line: 73, column: 7, text: 'active := active + { serviceOf(job) }', field: 'active' },
  /* 5 */ { kind: 'assign', file, line: 74, column: 7, text: 'started := started + { job.name }', field: 'started' },
  /* 6 */ { kind: 'if', file, line: 75, column: 15, text: 'not fails' },
  /* 7 */ { kind: 'assign', file, line: 76, column: 7, text: 'active := active - { serviceOf(job) }', field: 'active' },
  /* 8 */ { kind: 'assign', file, line: 77, column: 7, text: 'started := started - { job.name }', field: 'started' },
  /* 9 */ { kind: 'assign', file, line: 78, column: 7, text: 'stopped := stopped + { job.name }', field: 'stopped' },
  /* 10 */ { kind: 'assign', file, line: 83, column: 22, text: 'wasReleasedEarly := wasReleasedEarly or active != {}', field: 'wasReleasedEarly' },
]

const rulesOfServices: Rules<ServicesConfig, ServicesState> = {
  state: [
    { name: 'active', shape: { kind: 'set', of: { kind: 'text' } }, durable: true },
    { name: 'started', shape: { kind: 'set', of: { kind: 'text' } }, durable: true },
    { name: 'stopped', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'wasHurried', shape: { kind: 'bool' }, durable: false },
    { name: 'wasReleasedEarly', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfServices,
  react: reactOfServices,
  draft: (before, write) => produce<ServicesState, Open<ServicesState>>(before, write),
}

/**
 * The agents of a web server and its file system, which has the name `files`, `mount` or `volume`. Any other name is an address.
 */
export const Services: Machine<ServicesConfig, ServicesState, {
  hears: RunAgent | CompareParameters | TicketStopped,
  emits: AgentExited | Inherited | CallDue | ParametersCompared,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Services',
  module: 'cluster/models/deletions',
  hash: $hashes['cluster/models/deletions.Services'],
  imports: '1ee9f54d79045bea',
  config: settingsOfServices.fields,
  phases: [],
  state: rulesOfServices.state,
  timers: [{ kind: 'record', name: 'takes', tag: true, fields: [{ name: 'job', shape: JobShape }] }],
  receives: [],
  hears: [RunAgentShape, CompareParametersShape, TicketStoppedShape],
  sends: [],
  emits: [AgentExitedShape, InheritedShape, CallDueShape, ParametersComparedShape],
  sites: sitesOfServices,
  rules: rulesOfServices,
  configure: (self, given) => configure(settingsOfServices, self, given),
  initial: (context, kept) => firstState(rulesOfServices, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfServices, context, state, input, watch),
  quick: quickStep(rulesOfServices, copyOfServices),
}

export interface RenamerConfig {}

export interface RenamerState {
  readonly names: List<string>
  readonly armed: SortedSet<Named>
}

type RenamerGiven = Given<RenamerConfig>
type RenamerReading = Reading<RenamerConfig, RenamerState>
type RenamerWork = Work<RenamerConfig, RenamerState>

/** The state before `start`. */
function freshOfRenamer(): RenamerState {
  return {
    names: List.of<string>('mount', 'volume'),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRenamer(state: RenamerState): Open<RenamerState> {
  return {
    names: state.names,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRenamer(name: string): Reaction<RenamerWork> {
  return match<string, Reaction<RenamerWork>>(name)
    .with('start', () => () => {})
    .with('Rename', () => x => onRename(x))
    .otherwise(() => ignoring('not handled here'))
}

function onRename(x: RenamerWork): void {
  const { state } = x
  x.emit(ChangeCib$({
    kind: 'ChangeCib',
    id: -10,
    change: Whole$({
      kind: 'Whole',
      cluster: grouped(1, List.of<string>(itemAt(state.names, 0, '167:55'), 'web')),
      changed: emptySet<string>(),
    }),
  }))
  state.names = x.wrote(0, drop(state.names, 1))
}

const settingsOfRenamer: Settings<RenamerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRenamer: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 168, column: 5, text: 'names := drop(names, 1)', field: 'names' },
]

const rulesOfRenamer: Rules<RenamerConfig, RenamerState> = {
  state: [
    { name: 'names', shape: { kind: 'list', of: { kind: 'text' } }, durable: false },
  ],
  fresh: freshOfRenamer,
  react: reactOfRenamer,
  draft: (before, write) => produce<RenamerState, Open<RenamerState>>(before, write),
}

export const Renamer: Machine<RenamerConfig, RenamerState, { hears: Rename, emits: ChangeCib, messages: never }> = {
  kind: 'machine',
  name: 'Renamer',
  module: 'cluster/models/deletions',
  hash: $hashes['cluster/models/deletions.Renamer'],
  imports: '1ee9f54d79045bea',
  config: settingsOfRenamer.fields,
  phases: [],
  state: rulesOfRenamer.state,
  timers: [],
  receives: [],
  hears: [RenameShape],
  sends: [],
  emits: [ChangeCibShape],
  sites: sitesOfRenamer,
  rules: rulesOfRenamer,
  configure: (self, given) => configure(settingsOfRenamer, self, given),
  initial: (context, kept) => firstState(rulesOfRenamer, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRenamer, context, state, input, watch),
  quick: quickStep(rulesOfRenamer, copyOfRenamer),
}
