// Written by `npm run gen` from spec/cluster/models/world.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, among, append, emptyMap, emptySet, first, has, size, union, without } from '../../../src/core/ops.ts'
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
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import type { CleanupRequest } from '../../cluster/cleanup.ts'
import {
  type Condition,
  type ConditionChanged,
  ConditionChangedShape,
  type TrueRole,
} from '../../cluster/disruptions.ts'
import {
  type AgentExited,
  AgentExitedShape,
  type CallDue,
  CallDueShape,
  type Cluster,
  type ClusterRequest,
  ClusterShape,
  type CompareParameters,
  CompareParametersShape,
  type Inherited,
  InheritedShape,
  type ParametersCompared,
  ParametersComparedShape,
  type Planned,
  PlannedShape,
  type Reconfigured,
  ReconfiguredShape,
  type RequestAnswered,
  RequestAnsweredShape,
  type RunAgent,
  RunAgentShape,
  type SubmitRequest,
  SubmitRequestShape,
  type Synchronized,
  SynchronizedShape,
} from '../../cluster/messages.ts'
import { type Booted, BootedShape, type Kill, KillShape } from '../../cluster/models/abstract-ring.ts'
import { cluster, redefined, unmanaged, withOption } from '../../cluster/models/cibs.ts'
import {
  type EndCall,
  EndCallShape,
  type TakeEffect,
  TakeEffectShape,
  isTruthful,
} from '../../cluster/models/contracts/agents.ts'
import { type ChangeCib, ChangeCibShape, type CibChange } from '../../cluster/models/editor.ts'
import { type AgentResult, type Instance, type Job, JobShape, failed } from '../../cluster/outcomes.ts'
import {
  type Activated,
  ActivatedShape,
  type ChangesOwed,
  ChangesOwedShape,
  type Deactivated,
  DeactivatedShape,
  type Role,
} from '../../cluster/properties.ts'
import { type RequestState, RequestStateShape } from '../../cluster/remote-messages.ts'
import {
  type CibLoaded,
  CibLoadedShape,
  type SaveCib,
  SaveCibShape,
  type Stored,
  StoredShape,
} from '../../cluster/replication.ts'
import {
  type CommitStateLoaded,
  CommitStateLoadedShape,
  type SaveCommitState,
  SaveCommitStateShape,
} from '../../cluster/replication/commits.ts'
import { type CommitState, CommitStateShape, type Revision } from '../../cluster/revisions.ts'
import { $hashes } from '../../hashes.ts'
import {
  exitError,
  exitNotConfigured,
  exitNotRunning,
  exitOk,
  exitPromoted,
  statusCancelled,
  statusDone,
  taskDemote,
  taskMonitor,
  taskPromote,
  taskReloadAgent,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import { emptyContext, merged, textValue } from '../../policy/values.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * The environment of the controller's models: machines whose resources outlive the daemon, agents, disks and an operator.
 * `cluster/models/abstract-ring` has the ring and the fence devices.
 */

const file = 'spec/cluster/models/world.mu'
const { int, itemAt } = partialOps(file)

/**
 * Faults at a node. `LoseDisk`: the daemon is killed, and its disk is blank or has the previous configuration. `Die`: the resource
 * dies, or is stopped by hand. `Recover`: it then runs again by itself, or is started by hand. `Fail`: the next operation fails. `Break`:
 * the operation in flight fails now.
 */
export type LoseDisk = Rec & { readonly kind: 'LoseDisk'; readonly blank: boolean }

export type Die = Rec & { readonly kind: 'Die' }

export type Recover = Rec & { readonly kind: 'Recover' }

export type Fail = Rec & { readonly kind: 'Fail' }

export type Break = Rec & { readonly kind: 'Break' }

/**
 * A request that an operator can make on a node. `Redefine` changes the parameters of `web`, and `Restore` returns to the
 * first ones and ends maintenance. `Lenient` turns `start-failure-is-fatal` off. `FenceFirst` fences node 1.
 */
export type OperatorRequest =
  | 'Replace'
  | 'Redefine'
  | 'RedefineInMaintenance'
  | 'Restore'
  | 'Unmanage'
  | 'Lenient'
  | 'Maintain'
  | 'Resume'
  | 'Standby'
  | 'Shutdown'
  | 'Cleanup'
  | 'CleanupHere'
  | 'Grant'
  | 'Lease'
  | 'Revoke'
  | 'FenceFirst'

export type Command = Rec & { readonly kind: 'Command'; readonly wish: OperatorRequest }

/** Two operations of one resource are running at once. */
export type OperationsOverlap = Rec & { readonly kind: 'Twice' }

export const LoseDiskShape: RecordShape = {
  kind: 'record',
  name: 'LoseDisk',
  tag: true,
  fields: [{ name: 'blank', shape: { kind: 'bool' } }],
}

export const DieShape: RecordShape = { kind: 'record', name: 'Die', tag: true, fields: [] }

export const RecoverShape: RecordShape = { kind: 'record', name: 'Recover', tag: true, fields: [] }

export const FailShape: RecordShape = { kind: 'record', name: 'Fail', tag: true, fields: [] }

export const BreakShape: RecordShape = { kind: 'record', name: 'Break', tag: true, fields: [] }

export const OperatorRequestShape: EnumShape = {
  kind: 'enum',
  name: 'Wish',
  source: 'OperatorRequest',
  cases: [
    { name: 'Replace', fields: [] },
    { name: 'Redefine', fields: [] },
    { name: 'RedefineInMaintenance', fields: [] },
    { name: 'Restore', fields: [] },
    { name: 'Unmanage', fields: [] },
    { name: 'Lenient', fields: [] },
    { name: 'Maintain', fields: [] },
    { name: 'Resume', fields: [] },
    { name: 'Standby', fields: [] },
    { name: 'Shutdown', fields: [] },
    { name: 'Cleanup', fields: [] },
    { name: 'CleanupHere', fields: [] },
    { name: 'Grant', fields: [] },
    { name: 'Lease', fields: [] },
    { name: 'Revoke', fields: [] },
    { name: 'FenceFirst', fields: [] },
  ],
}

export const CommandShape: RecordShape = {
  kind: 'record',
  name: 'Command',
  tag: true,
  fields: [{ name: 'wish', shape: OperatorRequestShape }],
}

export const OperationsOverlapShape: RecordShape = {
  kind: 'record',
  name: 'Twice',
  source: 'OperationsOverlap',
  tag: true,
  fields: [],
}

const Role$ = maker<Role>('resource', 'promoted')
const Job$ = maker<Job>(
  'name',
  'number',
  'class',
  'provider',
  'type',
  'task',
  'interval',
  'timeout',
  'expected',
  'notifies',
)
const CibLoaded$ = maker<CibLoaded>('kind', 'stored')
const CommitStateLoaded$ = maker<CommitStateLoaded>('kind', 'commit')
const ChangesOwed$ = maker<ChangesOwed>('kind', 'now')
const Kill$ = maker<Kill>('kind')
const takes$ = maker<Named>('kind')
const Inherited$ = maker<Inherited>('kind', 'probes', 'sameBoot')
const CallDue$ = maker<CallDue>('kind', 'job')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')
const OperationsOverlap$ = maker<OperationsOverlap>('kind')
const ParametersCompared$ = maker<ParametersCompared>('kind', 'job', 'change')
const Activated$ = maker<Activated>('kind', 'role', 'most')
const Condition$ = maker<Condition>('role', 'hasFailed', 'definition')
const Instance$ = maker<Instance>('name', 'number')
const ConditionChanged$ = maker<ConditionChanged>('kind', 'machine', 'instance', 'condition')
const Deactivated$ = maker<Deactivated>('kind', 'role')
const Whole$ = maker<CibChange>('kind', 'cluster', 'changed')
const ChangeCib$ = maker<ChangeCib>('kind', 'id', 'change')
const InStandby$ = maker<CibChange>('kind', 'node')
const RequestShutdown$ = maker<ClusterRequest>('kind')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')
const CleanupRequest$ = maker<CleanupRequest>('resource', 'node', 'alone', 'refresh', 'task', 'interval')
const CleanUp$ = maker<ClusterRequest>('kind', 'cleanup')
const SetTicket$ = maker<ClusterRequest>('kind', 'ticket', 'granted', 'standby')
const LeaseTicket$ = maker<ClusterRequest>('kind', 'ticket', 'validFor', 'standby')
const Fence$ = maker<ClusterRequest>('kind', 'node', 'action')

export const web: Role = Role$({ resource: 'web', promoted: false })

export const primary: Role = alter(web, { promoted: true })

export const probe: Job = Job$({
  name: 'web',
  number: null,
  class: 'ocf',
  provider: 'muster',
  type: 'Trial',
  task: taskMonitor,
  interval: 0,
  timeout: 20000,
  expected: exitNotRunning,
  notifies: null,
})

/** The label of the parameters of `web` in a CIB. */
export function labelIn(given2: Cluster): string {
  return first(
    new List<string>(
      given2.cib.resources.items.filter(r => r.name === 'web').map(
        r => textValue(merged(r.meta, emptyContext), 'definition', '')
      ),
    ),
  ) ??
    ''
}

export interface FragileDiskConfig {}

export interface FragileDiskState {
  readonly latest: Stored | null
  readonly previous: Stored | null
  readonly latestCommit: CommitState | null
  readonly armed: SortedSet<Named>
}

type FragileDiskGiven = Given<FragileDiskConfig>
type FragileDiskReading = Reading<FragileDiskConfig, FragileDiskState>
type FragileDiskWork = Work<FragileDiskConfig, FragileDiskState>

/** The state before `start`. */
function freshOfFragileDisk(): FragileDiskState {
  return {
    latest: null,
    previous: null,
    latestCommit: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFragileDisk(state: FragileDiskState): Open<FragileDiskState> {
  return {
    latest: state.latest,
    previous: state.previous,
    latestCommit: state.latestCommit,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFragileDisk(name: string): Reaction<FragileDiskWork> {
  return match<string, Reaction<FragileDiskWork>>(name)
    .with('start', () => x => onStart(x))
    .with('SaveCommitState', () => (x, { body }) => onSaveCommitState(x, body as SaveCommitState))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .with('LoseDisk', () => (x, { body }) => onLoseDisk(x, body as LoseDisk))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: FragileDiskWork): void {
  const { state } = x
  x.emit(CibLoaded$({ kind: 'CibLoaded', stored: state.latest }))
  const commit = state.latestCommit
  if (commit !== null) {
    x.emit(CommitStateLoaded$({ kind: 'CommitStateLoaded', commit }))
  } else {}
}

function onSaveCommitState(x: FragileDiskWork, { commit }: SaveCommitState): void {
  const { state } = x
  state.latestCommit = x.wrote(0, commit)
}

function onSaveCib(x: FragileDiskWork, { stored }: SaveCib): void {
  const { state } = x
  state.previous = x.wrote(1, state.latest)
  state.latest = x.wrote(2, stored)
}

function onLoseDisk(x: FragileDiskWork, { blank }: LoseDisk): void {
  const { state } = x
  state.latest = x.wrote(3, blank ? null : state.previous)
  if (x.asked(4, !blank)) {
    x.emit(ChangesOwed$({ kind: 'ChangesOwed', now: false }))
  }
  x.emit(Kill$({ kind: 'Kill' }))
}

const settingsOfFragileDisk: Settings<FragileDiskConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfFragileDisk: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 69, column: 32, text: 'latestCommit := Some(commit)', field: 'latestCommit' },
  /* 1 */ { kind: 'assign', file, line: 71, column: 5, text: 'previous := latest', field: 'previous' },
  /* 2 */ { kind: 'assign', file, line: 72, column: 5, text: 'latest := Some(stored)', field: 'latest' },
  /* 3 */ { kind: 'assign', file, line: 75, column: 5, text: 'latest := if blank then None else previous', field: 'latest' },
  /* 4 */ { kind: 'if', file, line: 76, column: 8, text: 'not blank' },
]

const rulesOfFragileDisk: Rules<FragileDiskConfig, FragileDiskState> = {
  state: [
    { name: 'latest', shape: { kind: 'option', of: StoredShape }, durable: true },
    { name: 'previous', shape: { kind: 'option', of: StoredShape }, durable: true },
    { name: 'latestCommit', shape: { kind: 'option', of: CommitStateShape }, durable: true },
  ],
  fresh: freshOfFragileDisk,
  react: reactOfFragileDisk,
  draft: (before, write) => produce<FragileDiskState, Open<FragileDiskState>>(before, write),
}

/**
 * Stands in for `CibStore`. It can lose its contents, or its last write. Unlike the contract `AnyDisk`, it saves with each step.
 */
export const FragileDisk: Machine<FragileDiskConfig, FragileDiskState, {
  hears: SaveCommitState | SaveCib | LoseDisk,
  emits: CibLoaded | CommitStateLoaded | ChangesOwed | Kill,
  messages: never,
}> = {
  kind: 'machine',
  name: 'FragileDisk',
  module: 'cluster/models/world',
  hash: $hashes['cluster/models/world.FragileDisk'],
  imports: 'ab49145a92a83ef2',
  config: settingsOfFragileDisk.fields,
  phases: [],
  state: rulesOfFragileDisk.state,
  timers: [],
  receives: [],
  hears: [SaveCommitStateShape, SaveCibShape, LoseDiskShape],
  sends: [],
  emits: [CibLoadedShape, CommitStateLoadedShape, ChangesOwedShape, KillShape],
  sites: sitesOfFragileDisk,
  rules: rulesOfFragileDisk,
  configure: (self, given) => configure(settingsOfFragileDisk, self, given),
  initial: (context, kept) => firstState(rulesOfFragileDisk, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFragileDisk, context, state, input, watch),
  quick: quickStep(rulesOfFragileDisk, copyOfFragileDisk),
}

export interface TrialsConfig {
  /** The number of nodes on which `web` may be active. */
  readonly instances: number
  /** Operations that always fail. */
  readonly broken: SortedSet<string>
  /** Until the parameters change, a start fails as `not configured`, which bans the resource from every node. */
  readonly misconfigured: boolean
  /** The agent can reload its parameters. */
  readonly reloads: boolean
  /** A monitor exits by itself before the stop or demotion that interrupts it. */
  readonly prompt: boolean
  /** The nodes on which `web` is promoted before the cluster starts. */
  readonly primaries: SortedSet<NodeId>
  /** The time that the results of `web` have. A failure at the time 0 never expires. */
  readonly endTime: number
  /** The nodes on which that time is a day later. */
  readonly ahead: SortedSet<NodeId>
}

export interface TrialsState {
  readonly active: boolean
  readonly promoted: boolean
  readonly address: boolean
  readonly boot: number
  /** The label of the parameters that `web` runs with, and whether its agent has ever failed. */
  readonly definition: string
  readonly hasFailed: boolean
  /** The label of the parameters in the stored CIB. */
  readonly configured: string
  readonly doing: Job | null
  readonly fails: boolean
  /** The label of the parameters in the CIB of the latest transition. */
  readonly planned: string
  /** The resource has died, and the cluster has not acted on it since. */
  readonly died: boolean
  /** The number of monitors that must succeed after a recovery, before the cluster has had time to learn of it. */
  readonly unconfirmed: number
  /** A `prompt` monitor has found that the resource had died. */
  readonly foundDead: boolean
  readonly armed: SortedSet<Named>
}

type TrialsGiven = Given<TrialsConfig>
type TrialsReading = Reading<TrialsConfig, TrialsState>
type TrialsWork = Work<TrialsConfig, TrialsState>

const takes: Named = takes$({ kind: 'takes' })

/** The state before `start`. */
function freshOfTrials(): TrialsState {
  return {
    active: false,
    promoted: false,
    address: false,
    boot: -1,
    definition: '',
    hasFailed: false,
    configured: '',
    doing: null,
    fails: false,
    planned: '',
    died: false,
    unconfirmed: 0,
    foundDead: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfTrials(state: TrialsState): Open<TrialsState> {
  return {
    active: state.active,
    promoted: state.promoted,
    address: state.address,
    boot: state.boot,
    definition: state.definition,
    hasFailed: state.hasFailed,
    configured: state.configured,
    doing: state.doing,
    fails: state.fails,
    planned: state.planned,
    died: state.died,
    unconfirmed: state.unconfirmed,
    foundDead: state.foundDead,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfTrials(name: string): Reaction<TrialsWork> {
  return match<string, Reaction<TrialsWork>>(name)
    .with('Booted', () => (x, { body }) => onBooted(x, body as Booted))
    .with('start', () => x => onStartOfTrials(x))
    .with('Planned', () => (x, { body }) => onPlanned(x, body as Planned))
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('Reconfigured', () => (x, { body }) => onReconfigured(x, body as Reconfigured))
    .with('Enquire', () => (x, { body }) => onRequestState(x, body as RequestState))
    .with('CompareParameters', () => (x, { body }) => onCompareParameters(x, body as CompareParameters))
    .with('takes', () => x => onTakes(x))
    .with('Break', () => x => onBreak(x))
    .with('TakeEffect', () => x => onTakeEffect(x))
    .with('EndCall', () => (x, { body }) => onEndCall(x, body as EndCall))
    .with('Fail', () => x => onFail(x))
    .with('Die', () => x => onDie(x))
    .with('Recover', () => x => onRecover(x))
    .otherwise(() => ignoring('not handled here'))
}

function onBooted(x: TrialsWork, { boots }: Booted): void {
  const { config, self, state } = x
  if (!x.asked(17, boots !== state.boot)) return x.refuse(17) // only the daemon has restarted
  state.boot = x.wrote(18, boots)
  state.active = x.wrote(19, false)
  state.promoted = x.wrote(20, false)
  state.address = x.wrote(21, false)
  state.definition = x.wrote(22, '')
  state.hasFailed = x.wrote(23, false)
  if (!x.asked(24, boots === 0 && has(config.primaries, self))) return x.refuse(24) // nothing runs after a boot
  act(x, taskStart)
  act(x, taskPromote)
}

function onStartOfTrials(x: TrialsWork): void {
  const { state } = x
  if (x.asked(25, state.active)) {
    x.emit(Inherited$({ kind: 'Inherited', probes: mapOf<Job, boolean>([[probe, outdated(x)]]), sameBoot: false }))
  }
}

function onPlanned(x: TrialsWork, { cluster }: Planned): void {
  const { state } = x
  state.planned = x.wrote(26, labelIn(cluster))
}

function onRunAgent(x: TrialsWork, { job }: RunAgent): void {
  const { config, state } = x
  x.emit(CallDue$({ kind: 'CallDue', job }))
  if (x.asked(27, job.name === 'address')) {
    runAddress(x, job)
    return
  }
  if (x.asked(28, job.name !== 'web' && job.task !== taskStart)) {
    x.emit(AgentExited$({
      kind: 'Ended',
      job,
      ending: AgentResult$({ status: statusDone, code: job.expected, at: 0, reason: '' }),
    }))
  }
  if (!x.asked(29, job.name === 'web')) return x.refuse(29) // it is stuck
  const other = state.doing
  if (other === null) {
    x.ignore('it is idle')
  } else {
    if (x.asked(30, other.interval > 0 && among<string>(job.task, taskStop, taskDemote) && config.prompt)) {
      finish(x)
    } else if (x.asked(31, other.interval > 0 && job.task === taskStop)) {
      x.emit(AgentExited$({
        kind: 'Ended',
        job: other,
        ending: AgentResult$({ status: statusCancelled, code: exitError, at: 0, reason: '' }),
      }))
    } else {
      x.emit(OperationsOverlap$({ kind: 'Twice' }))
    }
  }
  state.doing = x.wrote(32, job)
  if (x.asked(33, among<string>(job.task, taskStart, taskReloadAgent))) {
    state.definition = x.wrote(34, state.planned)
  }
  if (x.asked(35, job.task !== taskMonitor)) {
    state.died = x.wrote(36, false)
    state.unconfirmed = x.wrote(37, 0)
  }
  x.arm(takes, 1000)
}

function onSynchronized(x: TrialsWork, { cluster }: Synchronized): void {
  const { state } = x
  state.configured = x.wrote(38, labelIn(cluster))
}

function onReconfigured(x: TrialsWork, { cluster }: Reconfigured): void {
  const { state } = x
  state.configured = x.wrote(39, labelIn(cluster))
}

/** A satellite has no CIB. Its models change the parameters at most once. */
function onRequestState(x: TrialsWork, { defined }: RequestState): void {
  const { state } = x
  state.configured = x.wrote(40, size(defined) === 0 ? '' : 'a')
  state.planned = x.wrote(41, state.configured)
}

function onCompareParameters(x: TrialsWork, { job }: CompareParameters): void {
  const { config } = x
  x.emit(ParametersCompared$({
    kind: 'ParametersCompared',
    job,
    change: !outdated(x) ? 'Same' : config.reloads ? 'Reloadable' : 'Restarting',
  }))
}

function onTakes(x: TrialsWork): void {
  finish(x)
}

function onBreak(x: TrialsWork): void {
  const { state } = x
  if (!x.asked(42, state.doing !== null)) return x.refuse(42) // it does nothing
  state.fails = x.wrote(43, true)
  finish(x)
}

function onTakeEffect(x: TrialsWork): void {
  const { state } = x
  if (!x.asked(44, state.doing !== null)) return x.refuse(44) // no action is in flight
  const job = state.doing
  if (job !== null) {
    if (!x.asked(45, job.task !== taskMonitor)) return x.refuse(45) // no action is in flight
    act(x, job.task)
  } else {}
}

function onEndCall(x: TrialsWork, { ending, acted }: EndCall): void {
  const { state } = x
  if (!x.asked(46, state.doing !== null)) return x.refuse(46) // no such call is in flight
  const job = state.doing
  if (job !== null) {
    if (!x.asked(47, !(acted && job.task === taskMonitor))) return x.refuse(47) // no such call is in flight
    const isActive: boolean = (acted ? job.task !== taskStop : state.active) as boolean
    // the contract forbids it
    if (!x.asked(
      48,
      isTruthful(job, ending, isActive, acted ? job.task === taskPromote : state.promoted),
    )) return x.refuse(48)
    state.doing = x.wrote(49, null)
    x.cancel(takes)
    if (x.asked(50, acted)) {
      act(x, job.task)
    }
    if (x.asked(51, failed(job, ending))) {
      reportCondition(x, false)
    }
    x.emit(AgentExited$({ kind: 'Ended', job, ending }))
  } else {}
}

function onFail(x: TrialsWork): void {
  const { state } = x
  state.fails = x.wrote(52, true)
}

function onDie(x: TrialsWork): void {
  const { state } = x
  if (!x.asked(53, state.active)) return x.refuse(53) // it does not run
  act(x, taskStop)
  state.died = x.wrote(54, true)
  state.unconfirmed = x.wrote(55, 0)
  reportCondition(x, false)
}

function onRecover(x: TrialsWork): void {
  const { config, state } = x
  if (!x.asked(56, state.died)) return x.refuse(56) // it has not died, or the cluster has recovered it
  state.died = x.wrote(57, false)
  state.active = x.wrote(58, true)
  state.unconfirmed = x.wrote(59, 2)
  x.emit(Activated$({ kind: 'Activated', role: web, most: config.instances }))
}

function runAddress(x: TrialsWork, job: Job): void {
  const { self, state } = x
  if (x.asked(0, among<string>(job.task, taskStart, taskStop))) {
    state.address = x.wrote(1, job.task === taskStart)
    const condition = Condition$({ role: state.address ? 'Running' : 'Inactive', hasFailed: false, definition: '' })
    x.emit(ConditionChanged$({
      kind: 'ConditionChanged',
      machine: self,
      instance: Instance$({ name: job.name, number: null }),
      condition,
    }))
  }
  x.emit(AgentExited$({
    kind: 'Ended',
    job,
    ending: AgentResult$({
      status: statusDone,
      code: state.address || job.task !== taskMonitor ? exitOk : exitNotRunning,
      at: 0,
      reason: '',
    }),
  }))
}

/** Reports the true state of `web` to `NoNeedlessDisruption`. */
function reportCondition(x: TrialsWork, known: boolean): void {
  const { self, state } = x
  state.hasFailed = x.wrote(2, state.hasFailed || !known)
  const role: TrueRole = (state.promoted ? 'Primary' : state.active ? 'Running' : 'Inactive') as TrueRole
  const condition = known ? Condition$({ role, hasFailed: state.hasFailed, definition: state.definition }) : null
  x.emit(ConditionChanged$({
    kind: 'ConditionChanged',
    machine: self,
    instance: Instance$({ name: 'web', number: null }),
    condition,
  }))
}

function finish(x: TrialsWork): void {
  const { config, self, state } = x
  if (!x.asked(3, state.doing !== null)) return // it was stopped
  const job = state.doing
  if (job !== null) {
    state.doing = x.wrote(4, null)
    state.foundDead = x.wrote(5, state.foundDead || config.prompt && !state.active && job.interval > 0)
    const refuses = config.misconfigured && state.definition === '' && job.task === taskStart
    const failing = refuses || state.fails && job.task !== taskMonitor || has(config.broken, job.task)
    if (x.asked(6, failing)) {
      state.fails = x.wrote(7, false)
      reportCondition(x, false)
    } else {
      act(x, job.task)
    }
    if (x.asked(8, job.interval > 0 && state.unconfirmed > 0)) {
      state.unconfirmed = x.wrote(9, int(state.unconfirmed - 1, '259:22'))
      if (x.asked(10, state.unconfirmed === 0)) {
        reportCondition(x, true)
      }
    }
    const found: number = state.promoted ? exitPromoted : state.active ? exitOk : exitNotRunning
    const code: number = refuses ? exitNotConfigured : failing ? exitError : job.task === taskMonitor ? found : exitOk
    x.emit(AgentExited$({
      kind: 'Ended',
      job,
      ending: AgentResult$({
        status: statusDone,
        code,
        at: int(config.endTime + (has(config.ahead, self) ? 86400 : 0), '273:13'),
        reason: '',
      }),
    }))
  } else {}
}

function act(x: TrialsWork, task: string): void {
  const { config, state } = x
  matched: {
    {
      if (x.asked(11, task === taskStart)) {
        x.emit(Activated$({ kind: 'Activated', role: web, most: config.instances }))
        break matched
      }
    }
    {
      if (x.asked(12, task === taskPromote)) {
        x.emit(Activated$({ kind: 'Activated', role: primary, most: 1 }))
        break matched
      }
    }
    {
      if (x.asked(13, task === taskDemote)) {
        x.emit(Deactivated$({ kind: 'Deactivated', role: primary }))
        break matched
      }
    }
    {
      if (x.asked(14, task === taskStop)) {
        x.emit(Deactivated$({ kind: 'Deactivated', role: web }))
        break matched
      }
    }
    {
      return
      break matched
    }
  }
  state.active = x.wrote(15, task !== taskStop)
  state.promoted = x.wrote(16, task === taskPromote)
  reportCondition(x, true)
}

/** Whether `web` runs with other parameters than the CIB has. */
function outdated({ state }: TrialsReading): boolean {
  return state.definition !== state.configured
}

const settingsOfTrials: Settings<TrialsConfig> = {
  fields: [
    { name: 'instances', shape: { kind: 'int' }, optional: true },
    { name: 'broken', shape: { kind: 'set', of: { kind: 'text' } }, optional: true },
    { name: 'misconfigured', shape: { kind: 'bool' }, optional: true },
    { name: 'reloads', shape: { kind: 'bool' }, optional: true },
    { name: 'prompt', shape: { kind: 'bool' }, optional: true },
    { name: 'primaries', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
    { name: 'endTime', shape: { kind: 'int' }, optional: true },
    { name: 'ahead', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    instances: () => 1,
    broken: () => emptySet<string>(),
    misconfigured: () => false,
    reloads: () => false,
    prompt: () => false,
    primaries: () => emptySet<NodeId>(),
    endTime: () => 0,
    ahead: () => emptySet<NodeId>(),
  },
  requires: [],
}

const sitesOfTrials: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 189, column: 8, text: 'job.task in { taskStart, taskStop }' },
  /* 1 */ { kind: 'assign', file, line: 190, column: 7, text: 'address := job.task == taskStart', field: 'address' },
  /* 2 */ { kind: 'assign', file, line: 205, column: 5, text: 'hasFailed := hasFailed or not known', field: 'hasFailed' },
  /* 3 */ { kind: 'when', file, line: 247, column: 10, text: 'doing is Some(job)', reason: 'it was stopped' },
  /* 4 */ { kind: 'assign', file, line: 248, column: 5, text: 'doing := None', field: 'doing' },
  /* 5 */ { kind: 'assign', file, line: 249, column: 5, text: 'foundDead := foundDead or config.prompt and not active and job.interval > 0', field: 'foundDead' },
  /* 6 */ { kind: 'if', file, line: 252, column: 8, text: 'failing' },
  /* 7 */ { kind: 'assign', file, line: 253, column: 7, text: 'fails := false', field: 'fails' },
  /* 8 */ { kind: 'if', file, line: 258, column: 8, text: 'job.interval > 0 and unconfirmed > 0' },
  /* 9 */ { kind: 'assign', file, line: 259, column: 7, text: 'unconfirmed := unconfirmed - 1', field: 'unconfirmed' },
  /* 10 */ { kind: 'if', file, line: 260, column: 10, text: 'unconfirmed == 0' },
  /* 11 */ { kind: 'where', file, line: 279, column: 15, text: 't == taskStart' },
  /* 12 */ { kind: 'where', file, line: 280, column: 15, text: 't == taskPromote' },
  /* 13 */ { kind: 'where', file, line: 281, column: 15, text: 't == taskDemote' },
  /* 14 */ { kind: 'where', file, line: 282, column: 15, text: 't == taskStop' },
  /* 15 */ { kind: 'assign', file, line: 285, column: 5, text: 'active := task != taskStop', field: 'active' },
  /* 16 */ { kind: 'assign', file, line: 286, column: 5, text: 'promoted := task == taskPromote', field: 'promoted' },
  /* 17 */ { kind: 'when', file, line: 145, column: 10, text: 'boots != boot', reason: 'only the daemon has restarted' },
  /* 18 */ { kind: 'assign', file, line: 146, column: 5, text: 'boot := boots', field: 'boot' },
  /* 19 */ { kind: 'assign', file, line: 147, column: 5, text: 'active := false', field: 'active' },
  /* 20 */ { kind: 'assign', file, line: 148, column: 5, text: 'promoted := false', field: 'promoted' },
  /* 21 */ { kind: 'assign', file, line: 149, column: 5, text: 'address := false', field: 'address' },
  /* 22 */ { kind: 'assign', file, line: 150, column: 5, text: 'definition := ""', field: 'definition' },
  /* 23 */ { kind: 'assign', file, line: 151, column: 5, text: 'hasFailed := false', field: 'hasFailed' },
  /* 24 */ { kind: 'when', file, line: 152, column: 10, text: 'boots == 0 and self in config.primaries', reason: 'nothing runs after a boot' },
  /* 25 */ { kind: 'if', file, line: 157, column: 8, text: 'active' },
  /* 26 */ { kind: 'assign', file, line: 159, column: 25, text: 'planned := labelIn(cluster)', field: 'planned' },
  /* 27 */ { kind: 'if', file, line: 162, column: 8, text: 'job.name == "address"' },
  /* 28 */ { kind: 'if', file, line: 166, column: 8, text: 'job.name != "web" and job.task != taskStart' },
  /* 29 */ { kind: 'when', file, line: 169, column: 10, text: 'job.name == "web"', reason: 'it is stuck' },
  /* 30 */ { kind: 'if', file, line: 172, column: 25, text: 'other.interval > 0 and job.task in { taskStop, taskDemote } and config.prompt' },
  /* 31 */ { kind: 'if', file, line: 174, column: 17, text: 'other.interval > 0 and job.task == taskStop' },
  /* 32 */ { kind: 'assign', file, line: 180, column: 5, text: 'doing := Some(job)', field: 'doing' },
  /* 33 */ { kind: 'if', file, line: 181, column: 8, text: 'job.task in { taskStart, taskReloadAgent }' },
  /* 34 */ { kind: 'assign', file, line: 181, column: 53, text: 'definition := planned', field: 'definition' },
  /* 35 */ { kind: 'if', file, line: 182, column: 8, text: 'job.task != taskMonitor' },
  /* 36 */ { kind: 'assign', file, line: 183, column: 7, text: 'died := false', field: 'died' },
  /* 37 */ { kind: 'assign', file, line: 184, column: 7, text: 'unconfirmed := 0', field: 'unconfirmed' },
  /* 38 */ { kind: 'assign', file, line: 210, column: 30, text: 'configured := labelIn(cluster)', field: 'configured' },
  /* 39 */ { kind: 'assign', file, line: 211, column: 30, text: 'configured := labelIn(cluster)', field: 'configured' },
  /* 40 */ { kind: 'assign', file, line: 214, column: 5, text: 'configured := if defined == {} then "" else "a"', field: 'configured' },
  /* 41 */ { kind: 'assign', file, line: 215, column: 5, text: 'planned := configured', field: 'planned' },
  /* 42 */ { kind: 'when', file, line: 227, column: 10, text: 'doing is Some(_)', reason: 'it does nothing' },
  /* 43 */ { kind: 'assign', file, line: 228, column: 5, text: 'fails := true', field: 'fails' },
  /* 44 */ { kind: 'when', file, line: 232, column: 10, text: 'doing is Some(job) and job.task != taskMonitor', reason: 'no action is in flight' },
  /* 45 */ { kind: 'when', file, line: 232, column: 33, text: 'job.task != taskMonitor', reason: 'no action is in flight' },
  /* 46 */ { kind: 'when', file, line: 236, column: 10, text: 'doing is Some(job) and not (acted and job.task == taskMonitor)', reason: 'no such call is in flight' },
  /* 47 */ { kind: 'when', file, line: 236, column: 33, text: 'not (acted and job.task == taskMonitor)', reason: 'no such call is in flight' },
  /* 48 */ { kind: 'when', file, line: 238, column: 10, text: 'isTruthful(job, ending, isActive, if acted then job.task == taskPromote else promoted)', reason: 'the contract forbids it' },
  /* 49 */ { kind: 'assign', file, line: 240, column: 5, text: 'doing := None', field: 'doing' },
  /* 50 */ { kind: 'if', file, line: 242, column: 8, text: 'acted' },
  /* 51 */ { kind: 'if', file, line: 243, column: 8, text: 'failed(job, ending)' },
  /* 52 */ { kind: 'assign', file, line: 289, column: 13, text: 'fails := true', field: 'fails' },
  /* 53 */ { kind: 'when', file, line: 291, column: 10, text: 'active', reason: 'it does not run' },
  /* 54 */ { kind: 'assign', file, line: 293, column: 5, text: 'died := true', field: 'died' },
  /* 55 */ { kind: 'assign', file, line: 294, column: 5, text: 'unconfirmed := 0', field: 'unconfirmed' },
  /* 56 */ { kind: 'when', file, line: 298, column: 10, text: 'died', reason: 'it has not died, or the cluster has recovered it' },
  /* 57 */ { kind: 'assign', file, line: 299, column: 5, text: 'died := false', field: 'died' },
  /* 58 */ { kind: 'assign', file, line: 300, column: 5, text: 'active := true', field: 'active' },
  /* 59 */ { kind: 'assign', file, line: 301, column: 5, text: 'unconfirmed := 2', field: 'unconfirmed' },
]

const rulesOfTrials: Rules<TrialsConfig, TrialsState> = {
  state: [
    { name: 'active', shape: { kind: 'bool' }, durable: true },
    { name: 'promoted', shape: { kind: 'bool' }, durable: true },
    { name: 'address', shape: { kind: 'bool' }, durable: true },
    { name: 'boot', shape: { kind: 'int' }, durable: true },
    { name: 'definition', shape: { kind: 'text' }, durable: true },
    { name: 'hasFailed', shape: { kind: 'bool' }, durable: true },
    { name: 'configured', shape: { kind: 'text' }, durable: true },
    { name: 'doing', shape: { kind: 'option', of: JobShape }, durable: false },
    { name: 'fails', shape: { kind: 'bool' }, durable: false },
    { name: 'planned', shape: { kind: 'text' }, durable: false },
    { name: 'died', shape: { kind: 'bool' }, durable: false },
    { name: 'unconfirmed', shape: { kind: 'int' }, durable: false },
    { name: 'foundDead', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfTrials,
  react: reactOfTrials,
  draft: (before, write) => produce<TrialsState, Open<TrialsState>>(before, write),
}

/**
 * Simulates the agent of `web`, whose operations take time, and that of `address`, whose operations end at once. The start of any other
 * resource never ends.
 */
export const Trials: Machine<TrialsConfig, TrialsState, {
  hears: Booted
    | Planned
    | RunAgent
    | Synchronized
    | Reconfigured
    | CompareParameters
    | Break
    | TakeEffect
    | EndCall
    | Fail
    | Die
    | Recover,
  emits: ConditionChanged
    | AgentExited
    | Activated
    | Deactivated
    | Inherited
    | CallDue
    | OperationsOverlap
    | ParametersCompared,
  messages: RequestState,
}> = {
  kind: 'machine',
  name: 'Trials',
  module: 'cluster/models/world',
  hash: $hashes['cluster/models/world.Trials'],
  imports: 'ab49145a92a83ef2',
  config: settingsOfTrials.fields,
  phases: [],
  state: rulesOfTrials.state,
  timers: [{ kind: 'record', name: 'takes', tag: true, fields: [] }],
  receives: [RequestStateShape],
  hears: [
    BootedShape,
    PlannedShape,
    RunAgentShape,
    SynchronizedShape,
    ReconfiguredShape,
    CompareParametersShape,
    BreakShape,
    TakeEffectShape,
    EndCallShape,
    FailShape,
    DieShape,
    RecoverShape,
  ],
  sends: [],
  emits: [
    ConditionChangedShape,
    AgentExitedShape,
    ActivatedShape,
    DeactivatedShape,
    InheritedShape,
    CallDueShape,
    OperationsOverlapShape,
    ParametersComparedShape,
  ],
  sites: sitesOfTrials,
  rules: rulesOfTrials,
  configure: (self, given) => configure(settingsOfTrials, self, given),
  initial: (context, kept) => firstState(rulesOfTrials, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfTrials, context, state, input, watch),
  quick: quickStep(rulesOfTrials, copyOfTrials),
}

export interface ConsoleConfig {
  readonly base: Cluster
}

export interface ConsoleState {
  readonly acknowledged: SortedSet<OperatorRequest>
  readonly wishes: List<OperatorRequest>
  readonly armed: SortedSet<Named>
}

type ConsoleGiven = Given<ConsoleConfig>
type ConsoleReading = Reading<ConsoleConfig, ConsoleState>
type ConsoleWork = Work<ConsoleConfig, ConsoleState>

/** The state before `start`. */
function freshOfConsole(): ConsoleState {
  return {
    acknowledged: emptySet<OperatorRequest>(),
    wishes: List.of<OperatorRequest>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfConsole(state: ConsoleState): Open<ConsoleState> {
  return {
    acknowledged: state.acknowledged,
    wishes: state.wishes,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfConsole(name: string): Reaction<ConsoleWork> {
  return match<string, Reaction<ConsoleWork>>(name)
    .with('start', () => () => {})
    .with('Command', () => (x, { body }) => onCommand(x, body as Command))
    .with('Answer', () => (x, { body }) => onRequestAnswered(x, body as RequestAnswered))
    .otherwise(() => ignoring('not handled here'))
}

function onCommand(x: ConsoleWork, { wish }: Command): void {
  const { config, self, state } = x
  state.wishes = x.wrote(0, append(state.wishes, wish))
  const id = size(state.wishes)
  if (wish === 'Replace') {
    replace(x, alter(config.base, { source: self === 1 ? 'first' : 'second' }))
  } else if (wish === 'Redefine') {
    x.emit(ChangeCib$({
      kind: 'ChangeCib',
      id,
      change: Whole$({ kind: 'Whole', cluster: relabelled(x), changed: setOf<string>(['web']) }),
    }))
  } else if (wish === 'RedefineInMaintenance') {
    x.emit(ChangeCib$({
      kind: 'ChangeCib',
      id,
      change: Whole$({
        kind: 'Whole',
        cluster: withOption(relabelled(x), 'maintenance-mode', true),
        changed: setOf<string>(['web']),
      }),
    }))
  } else if (wish === 'Restore') {
    x.emit(ChangeCib$({
      kind: 'ChangeCib',
      id,
      change: Whole$({ kind: 'Whole', cluster: config.base, changed: setOf<string>(['web']) }),
    }))
  } else if (wish === 'Unmanage') {
    replace(x, unmanaged(config.base))
  } else if (wish === 'Lenient') {
    replace(x, withOption(config.base, 'start-failure-is-fatal', false))
  } else if (wish === 'Maintain') {
    replace(x, withOption(config.base, 'maintenance-mode', true))
  } else if (wish === 'Resume') {
    replace(x, config.base)
  } else if (wish === 'Standby') {
    x.emit(ChangeCib$({ kind: 'ChangeCib', id, change: InStandby$({ kind: 'InStandby', node: self }) }))
  } else if (wish === 'Shutdown') {
    x.emit(SubmitRequest$({ kind: 'Ask', id, order: RequestShutdown$({ kind: 'Retire' }) }))
  } else if (wish === 'Cleanup') {
    x.emit(SubmitRequest$({
      kind: 'Ask',
      id,
      order: CleanUp$({
        kind: 'CleanUp',
        cleanup: CleanupRequest$({
          resource: 'web',
          node: null,
          alone: false,
          refresh: true,
          task: null,
          interval: null,
        }),
      }),
    }))
  } else if (wish === 'CleanupHere') {
    x.emit(SubmitRequest$({
      kind: 'Ask',
      id,
      order: CleanUp$({
        kind: 'CleanUp',
        cleanup: CleanupRequest$({
          resource: 'web',
          node: self,
          alone: false,
          refresh: false,
          task: null,
          interval: null,
        }),
      }),
    }))
  } else if (wish === 'Grant') {
    x.emit(SubmitRequest$({
      kind: 'Ask',
      id,
      order: SetTicket$({ kind: 'SetTicket', ticket: 'shop', granted: true, standby: false }),
    }))
  } else if (wish === 'Lease') {
    x.emit(SubmitRequest$({
      kind: 'Ask',
      id,
      order: LeaseTicket$({ kind: 'LeaseTicket', ticket: 'shop', validFor: 10000, standby: false }),
    }))
  } else if (wish === 'FenceFirst') {
    x.emit(SubmitRequest$({ kind: 'Ask', id, order: Fence$({ kind: 'Fence', node: 1, action: 'reboot' }) }))
  } else {
    x.emit(SubmitRequest$({
      kind: 'Ask',
      id,
      order: SetTicket$({ kind: 'SetTicket', ticket: 'shop', granted: false, standby: false }),
    }))
  }
}

function onRequestAnswered(x: ConsoleWork, { id, done: done2 }: RequestAnswered): void {
  const { state } = x
  if (x.asked(1, done2 && id > 0)) {
    state.acknowledged = x.wrote(
      2,
      union(state.acknowledged, setOf<OperatorRequest>([itemAt(state.wishes, int(id - 1, '356:66'), '356:59')])),
    )
  }
}

function replace(x: ConsoleWork, given2: Cluster): void {
  const { state } = x
  x.emit(ChangeCib$({
    kind: 'ChangeCib',
    id: size(state.wishes),
    change: Whole$({ kind: 'Whole', cluster: given2, changed: emptySet<string>() }),
  }))
}

/** Each change of parameters has its own label. */
function relabelled({ config, state }: ConsoleReading): Cluster {
  return redefined(config.base, itemAt(List.of<string>('a', 'b', 'c', 'd'), size(state.wishes) - 1, '351:53'))
}

const settingsOfConsole: Settings<ConsoleConfig> = {
  fields: [
    { name: 'base', shape: ClusterShape, optional: true },
  ],
  defaults: {
    base: () => cluster(false, List.of<number>()),
  },
  requires: [],
}

const sitesOfConsole: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 326, column: 5, text: 'wishes := append(wishes, wish)', field: 'wishes' },
  /* 1 */ { kind: 'if', file, line: 356, column: 8, text: 'done and id > 0' },
  /* 2 */ { kind: 'assign', file, line: 356, column: 26, text: 'acknowledged := acknowledged + { wishes[id - 1] }', field: 'acknowledged' },
]

const rulesOfConsole: Rules<ConsoleConfig, ConsoleState> = {
  state: [
    { name: 'acknowledged', shape: { kind: 'set', of: OperatorRequestShape }, durable: true },
    { name: 'wishes', shape: { kind: 'list', of: OperatorRequestShape }, durable: false },
  ],
  fresh: freshOfConsole,
  react: reactOfConsole,
  draft: (before, write) => produce<ConsoleState, Open<ConsoleState>>(before, write),
}

/** Submits the operator's requests, and records which of them were acknowledged. */
export const Console: Machine<ConsoleConfig, ConsoleState, {
  hears: Command | RequestAnswered,
  emits: ChangeCib | SubmitRequest,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Console',
  module: 'cluster/models/world',
  hash: $hashes['cluster/models/world.Console'],
  imports: 'ab49145a92a83ef2',
  config: settingsOfConsole.fields,
  phases: [],
  state: rulesOfConsole.state,
  timers: [],
  receives: [],
  hears: [CommandShape, RequestAnsweredShape],
  sends: [],
  emits: [ChangeCibShape, SubmitRequestShape],
  sites: sitesOfConsole,
  rules: rulesOfConsole,
  configure: (self, given) => configure(settingsOfConsole, self, given),
  initial: (context, kept) => firstState(rulesOfConsole, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfConsole, context, state, input, watch),
  quick: quickStep(rulesOfConsole, copyOfConsole),
}

export interface ExecutorRulesConfig {}

export interface ExecutorRulesState {
  readonly quorate: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type ExecutorRulesGiven = Given<ExecutorRulesConfig>
type ExecutorRulesReading = Reading<ExecutorRulesConfig, ExecutorRulesState>
type ExecutorRulesWork = Work<ExecutorRulesConfig, ExecutorRulesState>

/** The state before `start`. */
function freshOfExecutorRules(): ExecutorRulesState {
  return {
    quorate: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfExecutorRules(state: ExecutorRulesState): Open<ExecutorRulesState> {
  return {
    quorate: state.quorate,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfExecutorRules(name: string): Reaction<ExecutorRulesWork> {
  return match<string, Reaction<ExecutorRulesWork>>(name)
    .with('start', () => () => {})
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChanged(x, body as QuorumChanged, at))
    .with('Run', () => (x, { body, at }) => onRunAgentOfExecutorRules(x, body as RunAgent, at))
    .with('Twice', () => (x, { at }) => onOperationsOverlap(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onQuorumChanged(x: ExecutorRulesWork, { quorate: now }: QuorumChanged, node: NodeId): void {
  const { state } = x
  state.quorate = x.wrote(
    0,
    now ? union(state.quorate, setOf<NodeId>([node])) : without(state.quorate, setOf<NodeId>([node])),
  )
}

function onRunAgentOfExecutorRules(x: ExecutorRulesWork, { job }: RunAgent, node: NodeId): void {
  const { state } = x
  x.assert(1, 'withQuorum', job.task !== taskStart || has(state.quorate, node))
}

function onOperationsOverlap(x: ExecutorRulesWork, node: NodeId): void {
  x.assert(2, 'oneAtATime', false)
}

const settingsOfExecutorRules: Settings<ExecutorRulesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfExecutorRules: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 368, column: 5, text: 'quorate := if now then quorate + { node } else quorate - { node }', field: 'quorate' },
  /* 1 */ { kind: 'assert', file, line: 370, column: 49, text: 'job.task != taskStart or node in quorate' },
  /* 2 */ { kind: 'assert', file, line: 371, column: 53, text: 'false' },
]

const rulesOfExecutorRules: Rules<ExecutorRulesConfig, ExecutorRulesState> = {
  state: [
    { name: 'quorate', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfExecutorRules,
  react: reactOfExecutorRules,
  draft: (before, write) => produce<ExecutorRulesState, Open<ExecutorRulesState>>(before, write),
}

export const ExecutorRules: Machine<ExecutorRulesConfig, ExecutorRulesState> = {
  kind: 'monitor',
  name: 'ExecutorRules',
  module: 'cluster/models/world',
  hash: $hashes['cluster/models/world.ExecutorRules'],
  imports: 'ab49145a92a83ef2',
  config: settingsOfExecutorRules.fields,
  phases: [],
  state: rulesOfExecutorRules.state,
  timers: [],
  receives: [],
  hears: [QuorumChangedShape, RunAgentShape, OperationsOverlapShape],
  sends: [],
  emits: [],
  sites: sitesOfExecutorRules,
  rules: rulesOfExecutorRules,
  configure: (self, given) => configure(settingsOfExecutorRules, self, given),
  initial: (context, kept) => firstState(rulesOfExecutorRules, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfExecutorRules, context, state, input, watch),
  quick: quickStep(rulesOfExecutorRules, copyOfExecutorRules),
}
