// Written by `npm run gen` from spec/cluster/models/recovery.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, among, emptyMap, emptySet, has, put, union, without } from '../../../src/core/ops.ts'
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
import type { CleanupRequest } from '../../cluster/cleanup.ts'
import {
  type AgentExited,
  AgentExitedShape,
  type Announce,
  AnnounceShape,
  type CallDue,
  CallDueShape,
  type Cluster,
  type ClusterRequest,
  type RunAgent,
  RunAgentShape,
  type SettlingRequested,
  SettlingRequestedShape,
  type SubmitRequest,
  SubmitRequestShape,
} from '../../cluster/messages.ts'
import { set, trial, value } from '../../cluster/models/cibs.ts'
import { type ChangeCib, ChangeCibShape, type CibChange } from '../../cluster/models/editor.ts'
import { type AgentResult, type Job, JobShape } from '../../cluster/outcomes.ts'
import { type RecoveryHint, RecoveryHintShape } from '../../cluster/recovery.ts'
import { $hashes } from '../../hashes.ts'
import type { Operation, ResourceEntry } from '../../policy/cib.ts'
import {
  exitError,
  exitNotRunning,
  exitOk,
  statusDone,
  taskMonitor,
  taskSettle,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import type { Value } from '../../policy/values.ts'

/**
 * Recovery hints under the real controller and scheduler, for a group of `base` and `service`, which depends on `base`.
 */

const file = 'spec/cluster/models/recovery.mu'
const { int, itemAt } = partialOps(file)

/**
 * Environment inputs. `BaseDies`: `base` dies. `BaseBreaks`: its starts fail from now on. `Forgive`: an operator cleans it up.
 * `StepBack`: this node goes into standby.
 */
export type BaseDies = Rec & { readonly kind: 'BaseDies' }

export type BaseBreaks = Rec & { readonly kind: 'BaseBreaks' }

export type Forgive = Rec & { readonly kind: 'Forgive' }

export type StepBack = Rec & { readonly kind: 'StepBack' }

export const BaseDiesShape: RecordShape = { kind: 'record', name: 'BaseDies', tag: true, fields: [] }

export const BaseBreaksShape: RecordShape = { kind: 'record', name: 'BaseBreaks', tag: true, fields: [] }

export const ForgiveShape: RecordShape = { kind: 'record', name: 'Forgive', tag: true, fields: [] }

export const StepBackShape: RecordShape = { kind: 'record', name: 'StepBack', tag: true, fields: [] }

const Cluster$ = maker<Cluster>('source', 'cib', 'hosts')
const works$ = maker<Works>('kind', 'job')
const CallDue$ = maker<CallDue>('kind', 'job')
const SettlingRequested$ = maker<SettlingRequested>('kind', 'job')
const CleanupRequest$ = maker<CleanupRequest>('resource', 'node', 'alone', 'refresh', 'task', 'interval')
const CleanUp$ = maker<ClusterRequest>('kind', 'cleanup')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')
const InStandby$ = maker<CibChange>('kind', 'node')
const ChangeCib$ = maker<ChangeCib>('kind', 'id', 'change')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')

export const threshold: number = 3

export function grouped(): Cluster {
  const cib = trial(List.of<string>('a', 'b'), false, List.of<number>(1000))
  const member = alter(itemAt(cib.resources, 0, '115:31'), { parent: 0 })
  const tries = alter(value('3', null, null), { score: threshold, number: threshold })
  const resources = List.of<ResourceEntry>(
    alter(member, {
      name: 'group',
      sort: 'Group',
      parent: null,
      members: List.of<number>(1, 2),
      operations: List.of<Operation>(),
    }),
    alter(member, { name: 'base', meta: set(mapOf<string, Value>([['migration-threshold', tries]])) }),
    alter(member, { name: 'service', operations: List.of<Operation>() }),
  )
  return Cluster$({ source: '', cib: alter(cib, { resources }), hosts: mapOf<NodeId, number>([[1, 0], [2, 1]]) })
}

export interface GroupAgentsConfig {
  readonly settling: SortedSet<string>
}

export interface GroupAgentsState {
  readonly active: SortedSet<string>
  readonly told: SortedMap<string, RecoveryHint>
  /** Resources whose last hint announced a local start that has not been attempted yet. */
  readonly expecting: SortedSet<string>
  readonly broken: boolean
  readonly deaths: number
  readonly armed: SortedSet<Named>
}

type GroupAgentsGiven = Given<GroupAgentsConfig>
type GroupAgentsReading = Reading<GroupAgentsConfig, GroupAgentsState>
type GroupAgentsWork = Work<GroupAgentsConfig, GroupAgentsState>

type Works = Rec & { readonly kind: 'works'; readonly job: Job }
const works = (job: Job): Works => works$({ kind: 'works', job })

/** The state before `start`. */
function freshOfGroupAgents(): GroupAgentsState {
  return {
    active: emptySet<string>(),
    told: emptyMap<string, RecoveryHint>(),
    expecting: emptySet<string>(),
    broken: false,
    deaths: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfGroupAgents(state: GroupAgentsState): Open<GroupAgentsState> {
  return {
    active: state.active,
    told: state.told,
    expecting: state.expecting,
    broken: state.broken,
    deaths: state.deaths,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfGroupAgents(name: string): Reaction<GroupAgentsWork> {
  return match<string, Reaction<GroupAgentsWork>>(name)
    .with('start', () => () => {})
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('works', () => (x, { body }) => onWorks(x, body as Works))
    .with('BaseDies', () => x => onBaseDies(x))
    .with('BaseBreaks', () => x => onBaseBreaks(x))
    .with('Forgive', () => x => onForgive(x))
    .with('StepBack', () => x => onStepBack(x))
    .otherwise(() => ignoring('not handled here'))
}

function onRunAgent(x: GroupAgentsWork, { job, notice }: RunAgent): void {
  const { state } = x
  x.emit(CallDue$({ kind: 'CallDue', job }))
  if (x.asked(0, job.task === taskStart)) {
    state.expecting = x.wrote(1, without(state.expecting, setOf<string>([job.name])))
  }
  if (notice === null) {
    x.ignore('the operation is not a stop')
  } else {
    const key = job.name
    state.told = x.wrote(2, put(state.told, key, notice))
    state.expecting = x.wrote(
      3,
      notice.planned === 'Local'
        ? union(state.expecting, setOf<string>([job.name]))
        : without(state.expecting, setOf<string>([job.name])),
    )
  }
  if (x.asked(4, job.task === taskMonitor)) {
    end(x, job, has(state.active, job.name) ? exitOk : exitNotRunning)
  } else {
    x.arm(works(job), 100)
  }
}

function onWorks(x: GroupAgentsWork, { job }: Works): void {
  const { config, state } = x
  const fails = job.task === taskSettle || job.task === taskStart && job.name === 'base' && state.broken
  if (x.asked(5, !fails)) {
    state.active = x.wrote(
      6,
      job.task === taskStart
        ? union(state.active, setOf<string>([job.name]))
        : without(state.active, setOf<string>([job.name])),
    )
  }
  if (x.asked(7, job.task === taskStop && has(config.settling, job.name))) {
    x.emit(SettlingRequested$({ kind: 'Settles', job }))
  }
  end(x, job, fails ? exitError : exitOk)
}

function onBaseDies(x: GroupAgentsWork): void {
  const { state } = x
  if (!x.asked(8, has(state.active, 'base'))) return x.refuse(8) // it does not run
  state.active = x.wrote(9, without(state.active, setOf<string>(['base'])))
  state.deaths = x.wrote(10, int(state.deaths + 1, '75:15'))
}

function onBaseBreaks(x: GroupAgentsWork): void {
  const { state } = x
  state.broken = x.wrote(11, true)
}

function onForgive(x: GroupAgentsWork): void {
  x.emit(SubmitRequest$({
    kind: 'Ask',
    id: 1,
    order: CleanUp$({
      kind: 'CleanUp',
      cleanup: CleanupRequest$({
        resource: 'base',
        node: null,
        alone: true,
        refresh: false,
        task: null,
        interval: null,
      }),
    }),
  }))
}

function onStepBack(x: GroupAgentsWork): void {
  const { self } = x
  x.emit(ChangeCib$({ kind: 'ChangeCib', id: 2, change: InStandby$({ kind: 'InStandby', node: self }) }))
}

function end(x: GroupAgentsWork, job: Job, code: number): void {
  x.emit(AgentExited$({ kind: 'Ended', job, ending: AgentResult$({ status: statusDone, code, at: 0, reason: '' }) }))
}

const settingsOfGroupAgents: Settings<GroupAgentsConfig> = {
  fields: [
    { name: 'settling', shape: { kind: 'set', of: { kind: 'text' } }, optional: true },
  ],
  defaults: {
    settling: () => emptySet<string>(),
  },
  requires: [],
}

const sitesOfGroupAgents: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 45, column: 8, text: 'job.task == taskStart' },
  /* 1 */ { kind: 'assign', file, line: 45, column: 32, text: 'expecting := expecting - { job.name }', field: 'expecting' },
  /* 2 */ { kind: 'assign', file, line: 49, column: 9, text: 'told[job.name] := n', field: 'told' },
  /* 3 */ { kind: 'assign', file, line: 50, column: 9, text: 'expecting := if n.planned == Local then expecting + { job.name } else expecting - { job.name }', field: 'expecting' },
  /* 4 */ { kind: 'if', file, line: 53, column: 8, text: 'job.task == taskMonitor' },
  /* 5 */ { kind: 'if', file, line: 62, column: 8, text: 'not fails' },
  /* 6 */ { kind: 'assign', file, line: 63, column: 7, text: 'active := if job.task == taskStart then active + { job.name } else active - { job.name }', field: 'active' },
  /* 7 */ { kind: 'if', file, line: 65, column: 8, text: 'job.task == taskStop and job.name in config.settling' },
  /* 8 */ { kind: 'when', file, line: 73, column: 10, text: '"base" in active', reason: 'it does not run' },
  /* 9 */ { kind: 'assign', file, line: 74, column: 5, text: 'active := active - { "base" }', field: 'active' },
  /* 10 */ { kind: 'assign', file, line: 75, column: 5, text: 'deaths := deaths + 1', field: 'deaths' },
  /* 11 */ { kind: 'assign', file, line: 77, column: 19, text: 'broken := true', field: 'broken' },
]

const rulesOfGroupAgents: Rules<GroupAgentsConfig, GroupAgentsState> = {
  state: [
    { name: 'active', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'told', shape: { kind: 'map', key: { kind: 'text' }, of: RecoveryHintShape }, durable: false },
    { name: 'expecting', shape: { kind: 'set', of: { kind: 'text' } }, durable: false },
    { name: 'broken', shape: { kind: 'bool' }, durable: false },
    { name: 'deaths', shape: { kind: 'int' }, durable: false },
  ],
  fresh: freshOfGroupAgents,
  react: reactOfGroupAgents,
  draft: (before, write) => produce<GroupAgentsState, Open<GroupAgentsState>>(before, write),
}

/** Agents that remember the hint of their last stop. */
export const GroupAgents: Machine<GroupAgentsConfig, GroupAgentsState, {
  hears: RunAgent | BaseDies | BaseBreaks | Forgive | StepBack,
  emits: AgentExited | CallDue | SettlingRequested | SubmitRequest | ChangeCib,
  messages: never,
}> = {
  kind: 'machine',
  name: 'GroupAgents',
  module: 'cluster/models/recovery',
  hash: $hashes['cluster/models/recovery.GroupAgents'],
  imports: 'e81f8f4ba013bb1d',
  config: settingsOfGroupAgents.fields,
  phases: [],
  state: rulesOfGroupAgents.state,
  timers: [{ kind: 'record', name: 'works', tag: true, fields: [{ name: 'job', shape: JobShape }] }],
  receives: [],
  hears: [RunAgentShape, BaseDiesShape, BaseBreaksShape, ForgiveShape, StepBackShape],
  sends: [],
  emits: [AgentExitedShape, CallDueShape, SettlingRequestedShape, SubmitRequestShape, ChangeCibShape],
  sites: sitesOfGroupAgents,
  rules: rulesOfGroupAgents,
  configure: (self, given) => configure(settingsOfGroupAgents, self, given),
  initial: (context, kept) => firstState(rulesOfGroupAgents, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfGroupAgents, context, state, input, watch),
  quick: quickStep(rulesOfGroupAgents, copyOfGroupAgents),
}

export interface AnnouncementsConfig {}

export interface AnnouncementsState {
  /** The nodes on which an agent has asked for a settling stop and may still get one. */
  readonly owed: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type AnnouncementsGiven = Given<AnnouncementsConfig>
type AnnouncementsReading = Reading<AnnouncementsConfig, AnnouncementsState>
type AnnouncementsWork = Work<AnnouncementsConfig, AnnouncementsState>

/** The state before `start`. */
function freshOfAnnouncements(): AnnouncementsState {
  return {
    owed: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfAnnouncements(state: AnnouncementsState): Open<AnnouncementsState> {
  return {
    owed: state.owed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfAnnouncements(name: string): Reaction<AnnouncementsWork> {
  return match<string, Reaction<AnnouncementsWork>>(name)
    .with('start', () => () => {})
    .with('Settles', () => (x, { at }) => onSettlingRequested(x, at))
    .with('Run', () => (x, { body, at }) => onRunAgentOfAnnouncements(x, body as RunAgent, at))
    .with('Announce', () => (x, { body, at }) => onAnnounce(x, body as Announce, at))
    .otherwise(() => ignoring('not handled here'))
}

function onSettlingRequested(x: AnnouncementsWork, node: NodeId): void {
  const { state } = x
  state.owed = x.wrote(0, union(state.owed, setOf<NodeId>([node])))
}

function onRunAgentOfAnnouncements(x: AnnouncementsWork, { job, notice }: RunAgent, node: NodeId): void {
  const { state } = x
  x.assert(1, 'withinThreshold', notice !== null ? (notice.left ?? 0) >= 0 && (notice.left ?? 0) <= threshold : true)
  x.assert(2, 'onStopsOnly', notice !== null === among<string>(job.task, taskStop, taskSettle))
  x.assert(3, 'onlyIfAsked', job.task !== taskSettle || job.name === 'service' && has(state.owed, node))
  if (x.asked(4, job.name === 'service' && among<string>(job.task, taskSettle, taskStart))) {
    state.owed = x.wrote(5, without(state.owed, setOf<NodeId>([node])))
  }
}

function onAnnounce(x: AnnouncementsWork, { word: msg }: Announce, node: NodeId): void {
  x.assert(6, 'changesNothing', msg.kind === 'Ran' ? msg.job.task !== taskSettle : true)
}

const settingsOfAnnouncements: Settings<AnnouncementsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfAnnouncements: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 91, column: 34, text: 'owed := owed + { node }', field: 'owed' },
  /* 1 */ { kind: 'assert', file, line: 94, column: 29, text: 'match notice { Some(n) => n.left ?? 0 >= 0 and n.left ?? 0 <= threshold None => true }' },
  /* 2 */ { kind: 'assert', file, line: 99, column: 25, text: '(notice != None) == (job.task in { taskStop, taskSettle })' },
  /* 3 */ { kind: 'assert', file, line: 101, column: 25, text: 'job.task != taskSettle or job.name == "service" and node in owed' },
  /* 4 */ { kind: 'if', file, line: 102, column: 8, text: 'job.name == "service" and job.task in { taskSettle, taskStart }' },
  /* 5 */ { kind: 'assign', file, line: 102, column: 74, text: 'owed := owed - { node }', field: 'owed' },
  /* 6 */ { kind: 'assert', file, line: 106, column: 28, text: 'match msg { OperationResult(job, _) => job.task != taskSettle _ => true }' },
]

const rulesOfAnnouncements: Rules<AnnouncementsConfig, AnnouncementsState> = {
  state: [
    { name: 'owed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfAnnouncements,
  react: reactOfAnnouncements,
  draft: (before, write) => produce<AnnouncementsState, Open<AnnouncementsState>>(before, write),
}

export const Announcements: Machine<AnnouncementsConfig, AnnouncementsState> = {
  kind: 'monitor',
  name: 'Announcements',
  module: 'cluster/models/recovery',
  hash: $hashes['cluster/models/recovery.Announcements'],
  imports: 'e81f8f4ba013bb1d',
  config: settingsOfAnnouncements.fields,
  phases: [],
  state: rulesOfAnnouncements.state,
  timers: [],
  receives: [],
  hears: [SettlingRequestedShape, RunAgentShape, AnnounceShape],
  sends: [],
  emits: [],
  sites: sitesOfAnnouncements,
  rules: rulesOfAnnouncements,
  configure: (self, given) => configure(settingsOfAnnouncements, self, given),
  initial: (context, kept) => firstState(rulesOfAnnouncements, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfAnnouncements, context, state, input, watch),
  quick: quickStep(rulesOfAnnouncements, copyOfAnnouncements),
}
