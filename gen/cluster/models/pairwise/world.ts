// Written by `npm run gen` from spec/cluster/models/pairwise/world.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../../src/core/machine.ts'
import {
  alter,
  among,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  has,
  includes,
  intersect,
  keysOf,
  last,
  merge,
  only,
  put,
  size,
  union,
  without,
} from '../../../../src/core/ops.ts'
import { partialOps } from '../../../../src/core/partial.ts'
import { quickStep } from '../../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../../src/core/work.ts'
import type { CleanupRequest } from '../../../cluster/cleanup.ts'
import {
  type Condition,
  type ConditionChanged,
  ConditionChangedShape,
  type ContactLost,
  ContactLostShape,
  type TrueRole,
} from '../../../cluster/disruptions.ts'
import type { Request } from '../../../cluster/fencer.ts'
import { type ActiveSinceBoot, ActiveSinceBootShape } from '../../../cluster/gate/roles.ts'
import {
  type AgentExited,
  AgentExitedShape,
  type CallDue,
  CallDueShape,
  type ClockRead,
  ClockReadShape,
  type ClusterRequest,
  type CompareParameters,
  CompareParametersShape,
  type ControllerMessage,
  type FencingNeeded,
  FencingNeededShape,
  type Finished,
  FinishedShape,
  type Inherited,
  InheritedShape,
  type ParametersCompared,
  ParametersComparedShape,
  type Planned,
  PlannedShape,
  type ReadClock,
  ReadClockShape,
  type Reconfigured,
  ReconfiguredShape,
  type RunAgent,
  RunAgentShape,
  type SubmitRequest,
  SubmitRequestShape,
  type Synchronized,
  SynchronizedShape,
} from '../../../cluster/messages.ts'
import {
  type Gone,
  GoneShape,
  type JoinRing,
  JoinRingShape,
  type KillAll,
  KillAllShape,
  type KillDaemon,
  KillDaemonShape,
  type Mend,
  MendShape,
  type Ordered,
  type OrderedMessage,
  OrderedShape,
  type Part,
  PartShape,
  type Unplug,
  UnplugShape,
} from '../../../cluster/models/abstract-ring.ts'
import { type ChangeCib, ChangeCibShape, type CibChange } from '../../../cluster/models/editor.ts'
import {
  type Errand,
  ErrandShape,
  type Features,
  FeaturesShape,
  clusterWith,
  errandsFor,
  instancesOf,
  ticketRole,
} from '../../../cluster/models/pairwise/features.ts'
import { labelIn, probe } from '../../../cluster/models/world.ts'
import { type AgentResult, type Instance, type Job, JobShape, isProbe } from '../../../cluster/outcomes.ts'
import { type PoweredOff, PoweredOffShape } from '../../../cluster/properties.ts'
import { $hashes } from '../../../hashes.ts'
import type { LocalTime } from '../../../policy/dates.ts'
import {
  exitError,
  exitNotRunning,
  exitOk,
  exitPromoted,
  statusDone,
  taskDemote,
  taskExpect,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskNotify,
  taskPromote,
  taskReloadAgent,
  taskStart,
  taskStop,
} from '../../../policy/ocf.ts'
import { promoted, started, stopped } from '../../../policy/state.ts'
import { type Regular, RegularShape } from '../../../totem/types.ts'

/**
 * The environment of the generated models. `Director`, beside the ring, holds the true state of both machines and plays the agents, the
 * operator and one fault. Messages arrive at once and in one order, which keeps the models small. Their races are left to the
 * hand-written models.
 *
 * Each move ends an agent or, if the cluster is at rest, runs the next errand. Instead, the fault may strike, also in the middle of a
 * transition. The errands then end, and once the cluster is at rest, the network heals and the lost nodes return.
 */

const file = 'spec/cluster/models/pairwise/world.mu'
const { $oneOf, int, itemAt, max, valueAt } = partialOps(file)

/** An active resource, and the label of the parameters that it runs with. */
export type ActiveCopy = Rec & { readonly role: number; readonly definition: string }

export type AgentRun = Rec & { readonly node: NodeId; readonly job: Job; readonly definition: string }

/**
 * `Haste`: the next errand does not wait for the transition. `LoneRestart`: both daemons die, and that of node 2 returns first.
 * `TicketAndNodeLoss`: node 1 loses its power, and the site its ticket, as when the ticket daemon ran there.
 */
export type Mishap =
  | Rec & { readonly kind: 'DaemonDeath'; readonly node: NodeId }
  | Rec & { readonly kind: 'PowerLoss'; readonly node: NodeId }
  | Rec & { readonly kind: 'Split' }
  | Rec & { readonly kind: 'Haste' }
  | Rec & { readonly kind: 'LoneRestart' }
  | Rec & { readonly kind: 'TicketAndNodeLoss' }

export type DirectorMove =
  | Rec & { readonly kind: 'Continue' }
  | Rec & { readonly kind: 'Strike'; readonly _1: Mishap }
  | Rec & { readonly kind: 'Propose'; readonly node: NodeId; readonly job: Job }

export type AwaitsBoot = Rec & { readonly kind: 'AwaitsBoot' }

export type MayBoot = Rec & { readonly kind: 'MayBoot' }

export type FencingBusy = Rec & { readonly kind: 'FencingBusy'; readonly busy: boolean }

export type AgentCalled = Rec & { readonly kind: 'AgentCalled'; readonly job: Job; readonly definition: string }

export type AgentEnded = Rec & {
  readonly kind: 'AgentEnded'
  readonly job: Job
  readonly code: number
  readonly active: SortedMap<string, ActiveCopy>
}

export type MachineState = Rec & {
  readonly kind: 'MachineState'
  readonly active: SortedMap<string, ActiveCopy>
  readonly now: number
}

export type RunErrand = Rec & { readonly kind: 'RunErrand'; readonly errand: Errand }

/** For monitors: an errand, a fault or a repair; the beginning of an agent; and a failure. */
export type Disturbed = Rec & { readonly kind: 'Disturbed' }

export type AgentBegan = Rec & {
  readonly kind: 'AgentBegan'
  readonly machine: NodeId
  readonly job: Job
  readonly healthy: boolean
}

export type AgentFailed = Rec & { readonly kind: 'AgentFailed'; readonly machine: NodeId; readonly job: Job }

export const ActiveCopyShape: RecordShape = {
  kind: 'record',
  name: 'ActiveCopy',
  tag: false,
  fields: [{ name: 'role', shape: { kind: 'int' } }, { name: 'definition', shape: { kind: 'text' } }],
}

export const AgentRunShape: RecordShape = {
  kind: 'record',
  name: 'AgentRun',
  tag: false,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'job', shape: JobShape },
    { name: 'definition', shape: { kind: 'text' } },
  ],
}

export const MishapShape: EnumShape = {
  kind: 'enum',
  name: 'Mishap',
  cases: [
    { name: 'DaemonDeath', fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { name: 'PowerLoss', fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { name: 'Split', fields: [] },
    { name: 'Haste', fields: [] },
    { name: 'LoneRestart', fields: [] },
    { name: 'TicketAndNodeLoss', fields: [] },
  ],
}

export const DirectorMoveShape: EnumShape = {
  kind: 'enum',
  name: 'DirectorMove',
  cases: [
    { name: 'Continue', fields: [] },
    { name: 'Strike', fields: [{ name: '_1', shape: MishapShape }] },
    { name: 'Propose', fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'job', shape: JobShape }] },
  ],
}

export const AwaitsBootShape: RecordShape = { kind: 'record', name: 'AwaitsBoot', tag: true, fields: [] }

export const MayBootShape: RecordShape = { kind: 'record', name: 'MayBoot', tag: true, fields: [] }

export const FencingBusyShape: RecordShape = {
  kind: 'record',
  name: 'FencingBusy',
  tag: true,
  fields: [{ name: 'busy', shape: { kind: 'bool' } }],
}

export const AgentCalledShape: RecordShape = {
  kind: 'record',
  name: 'AgentCalled',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'definition', shape: { kind: 'text' } }],
}

export const AgentEndedShape: RecordShape = {
  kind: 'record',
  name: 'AgentEnded',
  tag: true,
  fields: [
    { name: 'job', shape: JobShape },
    { name: 'code', shape: { kind: 'int' } },
    { name: 'active', shape: { kind: 'map', key: { kind: 'text' }, of: ActiveCopyShape } },
  ],
}

export const MachineStateShape: RecordShape = {
  kind: 'record',
  name: 'MachineState',
  tag: true,
  fields: [
    { name: 'active', shape: { kind: 'map', key: { kind: 'text' }, of: ActiveCopyShape } },
    { name: 'now', shape: { kind: 'int' } },
  ],
}

export const RunErrandShape: RecordShape = {
  kind: 'record',
  name: 'RunErrand',
  tag: true,
  fields: [{ name: 'errand', shape: ErrandShape }],
}

export const DisturbedShape: RecordShape = { kind: 'record', name: 'Disturbed', tag: true, fields: [] }

export const AgentBeganShape: RecordShape = {
  kind: 'record',
  name: 'AgentBegan',
  tag: true,
  fields: [
    { name: 'machine', shape: { kind: 'node' } },
    { name: 'job', shape: JobShape },
    { name: 'healthy', shape: { kind: 'bool' } },
  ],
}

export const AgentFailedShape: RecordShape = {
  kind: 'record',
  name: 'AgentFailed',
  tag: true,
  fields: [{ name: 'machine', shape: { kind: 'node' } }, { name: 'job', shape: JobShape }],
}

const DaemonDeath$ = maker<Mishap>('kind', 'node')
const PowerLoss$ = maker<Mishap>('kind', 'node')
const Split$ = maker<Mishap>('kind')
const Haste$ = maker<Mishap>('kind')
const LoneRestart$ = maker<Mishap>('kind')
const TicketAndNodeLoss$ = maker<Mishap>('kind')
const move$ = maker<Named>('kind')
const Proposal$ = maker<ControllerMessage>('kind', 'node', 'job')
const OrderedMessage$ = maker<OrderedMessage>('word', 'from')
const Ordered$ = maker<Ordered>('kind', 'words', 'transitional')
const AgentRun$ = maker<AgentRun>('node', 'job', 'definition')
const AgentBegan$ = maker<AgentBegan>('kind', 'machine', 'job', 'healthy')
const Disturbed$ = maker<Disturbed>('kind')
const Mend$ = maker<Mend>('kind')
const ContactLost$ = maker<ContactLost>('kind', 'machines')
const KillDaemon$ = maker<KillDaemon>('kind')
const Unplug$ = maker<Unplug>('kind', 'node')
const Part$ = maker<Part>('kind', 'alone')
const KillAll$ = maker<KillAll>('kind')
const RunErrand$ = maker<RunErrand>('kind', 'errand')
const MachineState$ = maker<MachineState>('kind', 'active', 'now')
const MayBoot$ = maker<MayBoot>('kind')
const AgentEnded$ = maker<AgentEnded>('kind', 'job', 'code', 'active')
const Instance$ = maker<Instance>('name', 'number')
const ConditionChanged$ = maker<ConditionChanged>('kind', 'machine', 'instance', 'condition')
const AgentFailed$ = maker<AgentFailed>('kind', 'machine', 'job')
const Condition$ = maker<Condition>('role', 'hasFailed', 'definition')
const ActiveCopy$ = maker<ActiveCopy>('role', 'definition')
const Continue$ = maker<DirectorMove>('kind')
const Strike$ = maker<DirectorMove>('kind', '_1')
const Propose$ = maker<DirectorMove>('kind', 'node', 'job')
const AwaitsBoot$ = maker<AwaitsBoot>('kind')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const Finished$ = maker<Finished>('kind', 'job', 'ending')
const ReadClock$ = maker<ReadClock>('kind')
const Inherited$ = maker<Inherited>('kind', 'probes', 'sameBoot')
const ActiveSinceBoot$ = maker<ActiveSinceBoot>('kind', 'instances')
const JoinRing$ = maker<JoinRing>('kind')
const CleanupRequest$ = maker<CleanupRequest>('resource', 'node', 'alone', 'refresh', 'task', 'interval')
const CleanUp$ = maker<ClusterRequest>('kind', 'cleanup')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')
const Whole$ = maker<CibChange>('kind', 'cluster', 'changed')
const ChangeCib$ = maker<ChangeCib>('kind', 'id', 'change')
const SetTicket$ = maker<ClusterRequest>('kind', 'ticket', 'granted', 'standby')
const ParametersCompared$ = maker<ParametersCompared>('kind', 'job', 'change')
const LocalTime$ = maker<LocalTime>('utc', 'offset')
const ClockRead$ = maker<ClockRead>('kind', 'reading')
const CallDue$ = maker<CallDue>('kind', 'job')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')
const AgentCalled$ = maker<AgentCalled>('kind', 'job', 'definition')
const FencingBusy$ = maker<FencingBusy>('kind', 'busy')

const Errand$PassTime$Perish = setOf<Errand>(['PassTime', 'Perish'])

export const allMishaps: SortedSet<Mishap> = setOf<Mishap>(
  [
    DaemonDeath$({ kind: 'DaemonDeath', node: 1 }),
    PowerLoss$({ kind: 'PowerLoss', node: 2 }),
    Split$({ kind: 'Split' }),
    Haste$({ kind: 'Haste' }),
    LoneRestart$({ kind: 'LoneRestart' }),
    TicketAndNodeLoss$({ kind: 'TicketAndNodeLoss' }),
  ],
)

export function monitorCode(active: SortedMap<string, ActiveCopy>, name2: string): number {
  return !has(active, name2)
    ? exitNotRunning
    : valueAt(active, name2, '57:53').role === promoted ? exitPromoted : exitOk
}

export function otherThan(node: NodeId): NodeId {
  return node === 1 ? 2 : 1
}

export interface DirectorConfig {
  readonly features: Features
  readonly mishaps: SortedSet<Mishap>
  /** The actions that a faulty scheduler may propose on either node, at any move. */
  readonly proposals: SortedSet<Job>
}

export interface DirectorState {
  readonly machines: SortedMap<NodeId, SortedMap<string, ActiveCopy>>
  readonly agents: SortedSet<AgentRun>
  readonly errands: List<Errand>
  readonly failuresLeft: number
  /** The machines on which `web` has ever failed, and those on which it has not been recovered since. */
  readonly scarred: SortedSet<NodeId>
  readonly ailing: SortedSet<NodeId>
  readonly now: number
  /** The daemons that have been let in, that wait for that, and that wait for a fence device. */
  readonly admitted: SortedSet<NodeId>
  readonly booting: SortedSet<NodeId>
  readonly fencers: SortedSet<NodeId>
  readonly split: boolean
  readonly begun: boolean
  readonly struck: boolean
  readonly proposed: boolean
  readonly armed: SortedSet<Named>
}

type DirectorGiven = Given<DirectorConfig>
type DirectorReading = Reading<DirectorConfig, DirectorState>
type DirectorWork = Work<DirectorConfig, DirectorState>

const move: Named = move$({ kind: 'move' })

/** The state before `start`. */
function freshOfDirector({ config }: DirectorGiven): DirectorState {
  return {
    machines: mapOf<NodeId, SortedMap<string, ActiveCopy>>(
      [[1, emptyMap<string, ActiveCopy>()], [2, emptyMap<string, ActiveCopy>()]],
    ),
    agents: emptySet<AgentRun>(),
    errands: errandsFor(config.features),
    failuresLeft: 2,
    scarred: emptySet<NodeId>(),
    ailing: emptySet<NodeId>(),
    now: 1000,
    admitted: emptySet<NodeId>(),
    booting: emptySet<NodeId>(),
    fencers: emptySet<NodeId>(),
    split: false,
    begun: false,
    struck: false,
    proposed: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfDirector(state: DirectorState): Open<DirectorState> {
  return {
    machines: state.machines,
    agents: state.agents,
    errands: state.errands,
    failuresLeft: state.failuresLeft,
    scarred: state.scarred,
    ailing: state.ailing,
    now: state.now,
    admitted: state.admitted,
    booting: state.booting,
    fencers: state.fencers,
    split: state.split,
    begun: state.begun,
    struck: state.struck,
    proposed: state.proposed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfDirector(name: string): Reaction<DirectorWork> {
  return match<string, Reaction<DirectorWork>>(name)
    .with('start', () => x => onStart(x))
    .with('move', () => x => onMove(x))
    .with('AwaitsBoot', () => (x, { from }) => onAwaitsBoot(x, from))
    .with('FencingBusy', () => (x, { body, from }) => onFencingBusy(x, body as FencingBusy, from))
    .with('Gone', () => (x, { body }) => onGone(x, body as Gone))
    .with('PoweredOff', () => (x, { body }) => onPoweredOff(x, body as PoweredOff))
    .with('AgentCalled', () => (x, { body, from }) => onAgentCalled(x, body as AgentCalled, from))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: DirectorWork): void {
  x.arm(move, 1000)
}

function onMove(x: DirectorWork): void {
  const { state } = x
  x.arm(move, 1000)
  // a daemon has yet to restart
  if (!x.asked(33, size(union(state.admitted, state.booting)) === 2)) return x.refuse(33)
  const chosen = $oneOf(moves(x), '94:18')
  if (chosen.kind === 'Continue') {
    proceed(x)
  } else if (chosen.kind === 'Strike') {
    const { _1: mishap } = chosen
    strike(x, mishap)
  } else {
    const { node, job } = chosen
    state.proposed = x.wrote(34, true)
    x.send(
      Ordered$({
        kind: 'Ordered',
        words: List.of<OrderedMessage>(
          OrderedMessage$({ word: Proposal$({ kind: 'Proposal', node, job }), from: node }),
        ),
        transitional: false,
      }),
      state.split ? setOf<NodeId>([node]) : state.admitted,
    )
  }
}

function onAwaitsBoot(x: DirectorWork, node: NodeId): void {
  const { state } = x
  state.booting = x.wrote(35, union(state.booting, setOf<NodeId>([node])))
}

function onFencingBusy(x: DirectorWork, { busy }: FencingBusy, node: NodeId): void {
  const { state } = x
  state.fencers = x.wrote(
    36,
    busy ? union(state.fencers, setOf<NodeId>([node])) : without(state.fencers, setOf<NodeId>([node])),
  )
}

function onGone(x: DirectorWork, { peer }: Gone): void {
  const { state } = x
  state.admitted = x.wrote(37, without(state.admitted, setOf<NodeId>([peer])))
  state.fencers = x.wrote(38, without(state.fencers, setOf<NodeId>([peer])))
}

function onPoweredOff(x: DirectorWork, { machine }: PoweredOff): void {
  const { state } = x
  state.machines = x.wrote(39, put(state.machines, machine, emptyMap<string, ActiveCopy>()))
  state.agents = x.wrote(40, only(state.agents, run => run.node !== machine))
  state.scarred = x.wrote(41, without(state.scarred, setOf<NodeId>([machine])))
  state.ailing = x.wrote(42, without(state.ailing, setOf<NodeId>([machine])))
}

/** A resource has a role from the beginning of its start or promotion to the end of its stop or demotion. */
function onAgentCalled(x: DirectorWork, { job, definition }: AgentCalled, node: NodeId): void {
  const { config, state } = x
  state.begun = x.wrote(43, true)
  state.agents = x.wrote(44, union(state.agents, setOf<AgentRun>([AgentRun$({ node, job, definition })])))
  x.emit(AgentBegan$({
    kind: 'AgentBegan',
    machine: node,
    job,
    healthy: !has(state.ailing, node) && (config.features.onFail !== 'ignore' || size(state.scarred) === 0),
  }))
  const role = roleOn(x, node, job.name)
  if (x.asked(45, job.task === taskStart && role === stopped)) {
    setRole(x, node, job.name, started, definition)
  }
  if (x.asked(46, job.task === taskPromote && role === started)) {
    setRole(
      x,
      node,
      job.name,
      promoted,
      valueAt(valueAt(state.machines, node, '216:41'), job.name, '216:41').definition,
    )
  }
}

function proceed(x: DirectorWork): void {
  const { config, state } = x
  const run = config.features.slowNode === 1 ? last(state.agents) : first(state.agents)
  if (run !== null) {
    end(x, run)
    return
  } else {}
  // the cluster is not at rest, or there is nothing left to do
  if (!x.asked(0, size(state.fencers) === 0 && !finished(x))) return
  x.emit(Disturbed$({ kind: 'Disturbed' }))
  if (x.asked(1, state.split)) {
    state.split = x.wrote(2, false)
    x.emit(Mend$({ kind: 'Mend' }))
  } else if (x.asked(3, size(state.booting) !== 0)) {
    boot(x, max(state.booting, '132:12'))
    if (x.asked(4, !state.begun)) {
      boot(x, 1)
    }
  } else {
    runErrand(x)
  }
}

function strike(x: DirectorWork, mishap: Mishap): void {
  const { state } = x
  state.struck = x.wrote(5, true)
  x.emit(Disturbed$({ kind: 'Disturbed' }))
  if (mishap.kind === 'DaemonDeath') {
    const { node } = mishap
    x.emit(ContactLost$({ kind: 'ContactLost', machines: setOf<NodeId>([node]) }))
    x.send(KillDaemon$({ kind: 'KillDaemon' }), node)
  } else if (mishap.kind === 'PowerLoss') {
    const { node: node2 } = mishap
    x.emit(Unplug$({ kind: 'Unplug', node: node2 }))
  } else if (mishap.kind === 'Split') {
    state.split = x.wrote(6, true)
    x.emit(Part$({ kind: 'Part', alone: 1 }))
  } else if (mishap.kind === 'Haste') {
    runErrand(x)
  } else if (mishap.kind === 'LoneRestart') {
    x.emit(KillAll$({ kind: 'KillAll' }))
  } else {
    x.emit(Unplug$({ kind: 'Unplug', node: 1 }))
    x.send(RunErrand$({ kind: 'RunErrand', errand: 'RevokeTicket' }), 2)
  }
  state.errands = x.wrote(7, List.of<Errand>())
}

function runErrand(x: DirectorWork): void {
  const { state } = x
  const errand = itemAt(state.errands, 0, '163:11')
  if (errand === 'PassTime') {
    state.now = x.wrote(8, int(state.now + 100, '164:26'))
  } else if (errand === 'Perish') {
    for (const node of state.admitted.items.filter(
      n => isFaulty(x, n) && has(valueAt(state.machines, n, '165:81'), 'web')
    )) {
      setRole(x, node, 'web', stopped, '')
      fail(x, node, probe)
    }
  } else {
    x.send(RunErrand$({ kind: 'RunErrand', errand }), 2)
  }
  for (const node2 of (among<Errand>(itemAt(state.errands, 0, '171:20'), 'PassTime', 'Perish')
    ? state.admitted
    : emptySet<NodeId>()).items) {
    x.send(
      MachineState$({ kind: 'MachineState', active: valueAt(state.machines, node2, '172:33'), now: state.now }),
      node2,
    )
  }
  state.errands = x.wrote(9, drop(state.errands, 1))
}

function boot(x: DirectorWork, node: NodeId): void {
  const { state } = x
  state.booting = x.wrote(10, without(state.booting, setOf<NodeId>([node])))
  state.admitted = x.wrote(11, union(state.admitted, setOf<NodeId>([node])))
  state.agents = x.wrote(12, only(state.agents, run => run.node !== node))
  x.send(MachineState$({ kind: 'MachineState', active: valueAt(state.machines, node, '187:23'), now: state.now }), node)
  x.send(MayBoot$({ kind: 'MayBoot' }), node)
}

function end(x: DirectorWork, run: AgentRun): void {
  const { config, state } = x
  state.agents = x.wrote(13, without(state.agents, setOf<AgentRun>([run])))
  const node = run.node
  const job = run.job
  const fails = job.name === 'web' &&
    state.failuresLeft > 0 &&
    isFaulty(x, node) &&
    config.features.failing === (isProbe(job) ? 'probe' : job.task)
  let code: number = exitError
  if (x.asked(14, !fails || job.task === taskMigrateTo)) {
    code = perform(x, run)
  }
  if (x.asked(15, fails)) {
    state.failuresLeft = x.wrote(16, int(state.failuresLeft - 1, '235:23'))
    code = exitError
  }
  if (x.asked(17, job.task !== taskNotify && (fails || code !== exitOk && !isProbe(job)))) {
    fail(x, node, job)
  }
  if (x.asked(18, has(state.admitted, node))) {
    x.send(AgentEnded$({ kind: 'AgentEnded', job, code, active: valueAt(state.machines, node, '239:68') }), node)
  }
}

function perform(x: DirectorWork, run: AgentRun): number {
  const { state } = x
  const node = run.node
  const name2 = run.job.name
  const task = run.job.task
  if (x.asked(19, among<string>(task, taskMonitor, taskNotify))) {
    return task === taskNotify ? exitOk : monitorCode(valueAt(state.machines, node, '247:65'), name2)
  }
  if (x.asked(20, task !== taskStop && !has(valueAt(state.machines, node, '249:41'), name2))) {
    return exitNotRunning
  }
  matched: {
    {
      if (x.asked(21, task === taskStop)) {
        setRole(x, node, name2, stopped, '')
        break matched
      }
    }
    {
      if (x.asked(22, task === taskDemote)) {
        setRole(x, node, name2, started, valueAt(valueAt(state.machines, node, '252:63'), name2, '252:63').definition)
        break matched
      }
    }
    {
      if (x.asked(23, task === taskReloadAgent)) {
        state.machines = x.wrote(
          24,
          put(
            state.machines,
            node,
            put(
              valueAt(state.machines, node, '253:39'),
              name2,
              alter(valueAt(valueAt(state.machines, node, '253:39'), name2, '253:39'), { definition: run.definition }),
            ),
          ),
        )
        break matched
      }
    }
    {
      if (x.asked(25, task === taskMigrateTo)) {
        if (x.asked(26, !has(state.admitted, otherThan(node)))) {
          return exitError
        }
        const definition = valueAt(valueAt(state.machines, node, '256:26'), name2, '256:26').definition
        setRole(x, node, name2, stopped, '')
        setRole(x, otherThan(node), name2, started, definition)
        for (const n of keysOf(state.machines).items) {
          x.emit(ConditionChanged$({
            kind: 'ConditionChanged',
            machine: n,
            instance: Instance$({ name: name2, number: null }),
            condition: null,
          }))
        }
        return exitOk
        break matched
      }
    }
    {
      // the role was taken when the agent began
      break matched
    }
  }
  if (x.asked(27, name2 === 'web' && among<string>(task, taskStop, taskStart))) {
    state.ailing = x.wrote(28, without(state.ailing, setOf<NodeId>([node])))
  }
  if (x.asked(29, name2 !== 'web' || !has(state.ailing, node))) {
    reportCondition(x, node, name2)
  }
  return exitOk
}

function fail(x: DirectorWork, node: NodeId, job: Job): void {
  const { state } = x
  state.scarred = x.wrote(30, union(state.scarred, setOf<NodeId>([node])))
  state.ailing = x.wrote(31, union(state.ailing, setOf<NodeId>([node])))
  x.emit(AgentFailed$({ kind: 'AgentFailed', machine: node, job }))
  x.emit(ConditionChanged$({
    kind: 'ConditionChanged',
    machine: node,
    instance: Instance$({ name: job.name, number: null }),
    condition: null,
  }))
}

function reportCondition(x: DirectorWork, node: NodeId, name2: string): void {
  const { state } = x
  const role: TrueRole = (roleOn(x, node, name2) === promoted
    ? 'Primary'
    : roleOn(x, node, name2) === started ? 'Running' : 'Inactive') as TrueRole
  const definition: string = role === 'Inactive'
    ? ''
    : valueAt(valueAt(state.machines, node, '283:55'), name2, '283:55').definition
  const condition = Condition$({ role, hasFailed: has(state.scarred, node), definition })
  x.emit(ConditionChanged$({
    kind: 'ConditionChanged',
    machine: node,
    instance: Instance$({ name: name2, number: null }),
    condition,
  }))
}

function setRole(x: DirectorWork, node: NodeId, name2: string, role: number, definition: string): void {
  const { state } = x
  state.machines = x.wrote(
    32,
    put(
      state.machines,
      node,
      role === stopped
        ? dropKeys(valueAt(state.machines, node, '290:31'), setOf<string>([name2]))
        : merge(
            valueAt(state.machines, node, '291:12'),
            mapOf<string, ActiveCopy>([[name2, ActiveCopy$({ role, definition })]]),
          ),
    ),
  )
}

function finished({ state }: DirectorReading): boolean {
  return size(state.agents) === 0 && size(state.errands) === 0 && size(state.admitted) === 2 && !state.split
}

function roleOn({ state }: DirectorReading, node: NodeId, name2: string): number {
  return has(valueAt(state.machines, node, '88:55'), name2)
    ? valueAt(valueAt(state.machines, node, '88:75'), name2, '88:75').role
    : stopped
}

function moves(x: DirectorReading): SortedSet<DirectorMove> {
  const { config, state } = x
  let all: SortedSet<DirectorMove> = setOf<DirectorMove>([Continue$({ kind: 'Continue' })])
  if (state.begun && !state.struck && size(state.admitted) === 2) {
    all = union(
      all,
      setOf<DirectorMove>(
        config.mishaps.items.filter(m => isPossible(x, m)).map(m => Strike$({ kind: 'Strike', _1: m })),
      ),
    )
  }
  for (const node of (state.proposed ? emptySet<NodeId>() : state.admitted).items) {
    all = union(all, setOf<DirectorMove>(config.proposals.items.map(job => Propose$({ kind: 'Propose', node, job }))))
  }
  return all
}

function isPossible({ state }: DirectorReading, mishap: Mishap): boolean {
  if (mishap.kind === 'Haste') return size(state.agents) !== 0 && size(state.errands) !== 0
  if (mishap.kind === 'TicketAndNodeLoss') return includes(state.errands, 'RevokeTicket') &&
    !includes(state.errands, 'GrantTicket')
  return true
}

function isFaulty({ config }: DirectorGiven, node: NodeId): boolean {
  return node === 1 || config.features.everywhere || config.features.failing === taskMigrateFrom
}

/** The first guarantee. */
function isActiveOnce(x: DirectorReading): boolean {
  const { config, state } = x
  return intersect(
    keysOf(valueAt(state.machines, 1, '296:25')),
    keysOf(valueAt(state.machines, 2, '296:45')),
  ).items.every(
    name2 => name2 !== 'replica' &&
      instancesOf(config.features) === 2 &&
      Math.min(roleOn(x, 1, name2), roleOn(x, 2, name2)) < promoted
  )
}

function areOppositesApart(x: DirectorReading): boolean {
  const { config, state } = x
  return !keysOf(state.machines).items.some(
    a => keysOf(state.machines).items.some(
      b => roleOn(x, a, 'web') >= Math.max(started, ticketRole(config.features)) &&
        has(valueAt(state.machines, b, '300:86'), 'replica')
    )
  )
}

const settingsOfDirector: Settings<DirectorConfig> = {
  fields: [
    { name: 'features', shape: FeaturesShape, optional: false },
    { name: 'mishaps', shape: { kind: 'set', of: MishapShape }, optional: true },
    { name: 'proposals', shape: { kind: 'set', of: JobShape }, optional: true },
  ],
  defaults: {
    mishaps: () => allMishaps,
    proposals: () => emptySet<Job>(),
  },
  requires: [],
}

const sitesOfDirector: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 126, column: 10, text: 'fencers == {} and not finished()', reason: 'the cluster is not at rest, or there is nothing left to do' },
  /* 1 */ { kind: 'if', file, line: 128, column: 8, text: 'split' },
  /* 2 */ { kind: 'assign', file, line: 129, column: 7, text: 'split := false', field: 'split' },
  /* 3 */ { kind: 'if', file, line: 131, column: 15, text: 'booting != {}' },
  /* 4 */ { kind: 'if', file, line: 133, column: 10, text: 'not begun' },
  /* 5 */ { kind: 'assign', file, line: 140, column: 5, text: 'struck := true', field: 'struck' },
  /* 6 */ { kind: 'assign', file, line: 149, column: 9, text: 'split := true', field: 'split' },
  /* 7 */ { kind: 'assign', file, line: 159, column: 5, text: 'errands := []', field: 'errands' },
  /* 8 */ { kind: 'assign', file, line: 164, column: 19, text: 'now := now + 100', field: 'now' },
  /* 9 */ { kind: 'assign', file, line: 173, column: 5, text: 'errands := drop(errands, 1)', field: 'errands' },
  /* 10 */ { kind: 'assign', file, line: 183, column: 5, text: 'booting := booting - { node }', field: 'booting' },
  /* 11 */ { kind: 'assign', file, line: 184, column: 5, text: 'admitted := admitted + { node }', field: 'admitted' },
  /* 12 */ { kind: 'assign', file, line: 186, column: 5, text: 'agents := { run for run in agents where run.node != node }', field: 'agents' },
  /* 13 */ { kind: 'assign', file, line: 223, column: 5, text: 'agents := agents - { run }', field: 'agents' },
  /* 14 */ { kind: 'if', file, line: 233, column: 8, text: 'not fails or job.task == taskMigrateTo' },
  /* 15 */ { kind: 'if', file, line: 234, column: 8, text: 'fails' },
  /* 16 */ { kind: 'assign', file, line: 235, column: 7, text: 'failuresLeft := failuresLeft - 1', field: 'failuresLeft' },
  /* 17 */ { kind: 'if', file, line: 238, column: 8, text: 'job.task != taskNotify and (fails or code != exitOk and not isProbe(job))' },
  /* 18 */ { kind: 'if', file, line: 239, column: 8, text: 'node in admitted' },
  /* 19 */ { kind: 'if', file, line: 246, column: 8, text: 'task in { taskMonitor, taskNotify }' },
  /* 20 */ { kind: 'if', file, line: 249, column: 8, text: 'task != taskStop and name not in machines[node]' },
  /* 21 */ { kind: 'where', file, line: 251, column: 15, text: 't == taskStop' },
  /* 22 */ { kind: 'where', file, line: 252, column: 15, text: 't == taskDemote' },
  /* 23 */ { kind: 'where', file, line: 253, column: 15, text: 't == taskReloadAgent' },
  /* 24 */ { kind: 'assign', file, line: 253, column: 39, text: 'machines[node][name].definition := run.definition', field: 'machines' },
  /* 25 */ { kind: 'where', file, line: 254, column: 15, text: 't == taskMigrateTo' },
  /* 26 */ { kind: 'if', file, line: 255, column: 12, text: 'otherThan(node) not in admitted' },
  /* 27 */ { kind: 'if', file, line: 268, column: 8, text: 'name == "web" and task in { taskStop, taskStart }' },
  /* 28 */ { kind: 'assign', file, line: 268, column: 60, text: 'ailing := ailing - { node }', field: 'ailing' },
  /* 29 */ { kind: 'if', file, line: 269, column: 8, text: 'name != "web" or node not in ailing' },
  /* 30 */ { kind: 'assign', file, line: 274, column: 5, text: 'scarred := scarred + { node }', field: 'scarred' },
  /* 31 */ { kind: 'assign', file, line: 275, column: 5, text: 'ailing := ailing + { node }', field: 'ailing' },
  /* 32 */ { kind: 'assign', file, line: 289, column: 5, text: 'machines[node] := if role == stopped then machines[node] - { name } else machines[node] + { name: ActiveCopy(role: role, definition: definition) }', field: 'machines' },
  /* 33 */ { kind: 'when', file, line: 93, column: 10, text: 'size(admitted + booting) == 2', reason: 'a daemon has yet to restart' },
  /* 34 */ { kind: 'assign', file, line: 99, column: 9, text: 'proposed := true', field: 'proposed' },
  /* 35 */ { kind: 'assign', file, line: 178, column: 29, text: 'booting := booting + { node }', field: 'booting' },
  /* 36 */ { kind: 'assign', file, line: 180, column: 5, text: 'fencers := if busy then fencers + { node } else fencers - { node }', field: 'fencers' },
  /* 37 */ { kind: 'assign', file, line: 191, column: 5, text: 'admitted := admitted - { peer }', field: 'admitted' },
  /* 38 */ { kind: 'assign', file, line: 192, column: 5, text: 'fencers := fencers - { peer }', field: 'fencers' },
  /* 39 */ { kind: 'assign', file, line: 195, column: 5, text: 'machines[machine] := {}', field: 'machines' },
  /* 40 */ { kind: 'assign', file, line: 196, column: 5, text: 'agents := { run for run in agents where run.node != machine }', field: 'agents' },
  /* 41 */ { kind: 'assign', file, line: 197, column: 5, text: 'scarred := scarred - { machine }', field: 'scarred' },
  /* 42 */ { kind: 'assign', file, line: 198, column: 5, text: 'ailing := ailing - { machine }', field: 'ailing' },
  /* 43 */ { kind: 'assign', file, line: 205, column: 5, text: 'begun := true', field: 'begun' },
  /* 44 */ { kind: 'assign', file, line: 206, column: 5, text: 'agents := agents + { AgentRun(node: node, job: job, definition: definition) }', field: 'agents' },
  /* 45 */ { kind: 'if', file, line: 214, column: 8, text: 'job.task == taskStart and role == stopped' },
  /* 46 */ { kind: 'if', file, line: 215, column: 8, text: 'job.task == taskPromote and role == started' },
]

const rulesOfDirector: Rules<DirectorConfig, DirectorState> = {
  state: [
    {
      name: 'machines',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: { kind: 'text' }, of: ActiveCopyShape } },
      durable: false,
    },
    { name: 'agents', shape: { kind: 'set', of: AgentRunShape }, durable: false },
    { name: 'errands', shape: { kind: 'list', of: ErrandShape }, durable: false },
    { name: 'failuresLeft', shape: { kind: 'int' }, durable: false },
    { name: 'scarred', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'ailing', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'now', shape: { kind: 'int' }, durable: false },
    { name: 'admitted', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'booting', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'fencers', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'split', shape: { kind: 'bool' }, durable: false },
    { name: 'begun', shape: { kind: 'bool' }, durable: false },
    { name: 'struck', shape: { kind: 'bool' }, durable: false },
    { name: 'proposed', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfDirector,
  react: reactOfDirector,
  draft: (before, write) => produce<DirectorState, Open<DirectorState>>(before, write),
}

export const Director: Machine<DirectorConfig, DirectorState, {
  hears: Gone | PoweredOff,
  emits: Disturbed | Mend | ContactLost | Unplug | Part | KillAll | ConditionChanged | AgentFailed | AgentBegan,
  messages: AwaitsBoot
    | FencingBusy
    | AgentCalled
    | KillDaemon
    | RunErrand
    | MachineState
    | MayBoot
    | AgentEnded
    | Ordered,
}> = {
  kind: 'machine',
  name: 'Director',
  module: 'cluster/models/pairwise/world',
  hash: $hashes['cluster/models/pairwise/world.Director'],
  imports: 'feac65fa08163a2a',
  config: settingsOfDirector.fields,
  phases: [],
  state: rulesOfDirector.state,
  timers: [{ kind: 'record', name: 'move', tag: true, fields: [] }],
  receives: [AwaitsBootShape, FencingBusyShape, AgentCalledShape],
  hears: [GoneShape, PoweredOffShape],
  sends: [KillDaemonShape, RunErrandShape, MachineStateShape, MayBootShape, AgentEndedShape, OrderedShape],
  emits: [
    DisturbedShape,
    MendShape,
    ContactLostShape,
    UnplugShape,
    PartShape,
    KillAllShape,
    ConditionChangedShape,
    AgentFailedShape,
    AgentBeganShape,
  ],
  sites: sitesOfDirector,
  choosesAt: 'spec/cluster/models/pairwise/world.mu:94',
  rules: rulesOfDirector,
  configure: (self, given) => configure(settingsOfDirector, self, given),
  initial: (context, kept) => firstState(rulesOfDirector, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfDirector, context, state, input, watch),
  quick: quickStep(rulesOfDirector, copyOfDirector),
}

export interface DirectedHostConfig {
  readonly features: Features
}

export interface DirectedHostState {
  readonly active: SortedMap<string, ActiveCopy>
  readonly now: number
  /** The labels of the parameters of `web` in the CIB, and in that of the latest transition. */
  readonly configured: string
  readonly planned: string
  readonly awaitsDevice: boolean
  readonly lastMonitor: Job | null
  readonly armed: SortedSet<Named>
}

type DirectedHostGiven = Given<DirectedHostConfig>
type DirectedHostReading = Reading<DirectedHostConfig, DirectedHostState>
type DirectedHostWork = Work<DirectedHostConfig, DirectedHostState>

/** The state before `start`. */
function freshOfDirectedHost(): DirectedHostState {
  return {
    active: emptyMap<string, ActiveCopy>(),
    now: 0,
    configured: '',
    planned: '',
    awaitsDevice: false,
    lastMonitor: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfDirectedHost(state: DirectedHostState): Open<DirectedHostState> {
  return {
    active: state.active,
    now: state.now,
    configured: state.configured,
    planned: state.planned,
    awaitsDevice: state.awaitsDevice,
    lastMonitor: state.lastMonitor,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfDirectedHost(name: string): Reaction<DirectedHostWork> {
  return match<string, Reaction<DirectedHostWork>>(name)
    .with('start', () => x => onStartOfDirectedHost(x))
    .with('MachineState', () => (x, { body }) => onMachineState(x, body as MachineState))
    .with('MayBoot', () => x => onMayBoot(x))
    .with('RunErrand', () => (x, { body }) => onRunErrand(x, body as RunErrand))
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('Reconfigured', () => (x, { body }) => onReconfigured(x, body as Reconfigured))
    .with('Planned', () => (x, { body }) => onPlanned(x, body as Planned))
    .with('CompareParameters', () => (x, { body }) => onCompareParameters(x, body as CompareParameters))
    .with('ReadClock', () => x => onReadClock(x))
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('AgentEnded', () => (x, { body }) => onAgentEnded(x, body as AgentEnded))
    .with('FencingNeeded', () => (x, { body }) => onFencingNeeded(x, body as FencingNeeded))
    .with('Regular', () => x => onRegular(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStartOfDirectedHost(x: DirectedHostWork): void {
  x.send(AwaitsBoot$({ kind: 'AwaitsBoot' }), 3)
}

/** The next monitor and the next reading of the clock come at once, since each delay would multiply the states. */
function onMachineState(x: DirectedHostWork, { active: copies, now: time }: MachineState): void {
  const { state } = x
  state.active = x.wrote(2, copies)
  state.now = x.wrote(3, time)
  const job = state.lastMonitor
  if (job !== null) {
    x.emit(Finished$({
      kind: 'Finished',
      job,
      ending: AgentResult$({
        status: statusDone,
        code: monitorCode(state.active, job.name),
        at: state.now,
        reason: '',
      }),
    }))
  } else {}
  x.emit(ReadClock$({ kind: 'ReadClock' }))
}

function onMayBoot(x: DirectedHostWork): void {
  const { state } = x
  if (x.asked(4, size(state.active) !== 0)) {
    x.emit(Inherited$({
      kind: 'Inherited',
      probes: mapOf<Job, boolean>(
        keysOf(state.active).items.map(name2 => [alter(probe, { name: name2 }), false] as const),
      ),
      sameBoot: true,
    }))
    x.emit(ActiveSinceBoot$({
      kind: 'ActiveSinceBoot',
      instances: setOf<Instance>(keysOf(state.active).items.map(name3 => Instance$({ name: name3, number: null }))),
    }))
  }
  x.emit(JoinRing$({ kind: 'JoinRing' }))
}

function onRunErrand(x: DirectedHostWork, { errand }: RunErrand): void {
  const { config } = x
  const changed = config.features.change === 'none' ? emptySet<string>() : setOf<string>(['web'])
  if (errand === 'Refresh') {
    x.emit(SubmitRequest$({
      kind: 'Ask',
      id: 1,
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
  } else if (errand === 'Relocate') {
    x.emit(ChangeCib$({
      kind: 'ChangeCib',
      id: 2,
      change: Whole$({ kind: 'Whole', cluster: clusterWith(config.features, true), changed }),
    }))
  } else {
    x.emit(SubmitRequest$({
      kind: 'Ask',
      id: 3,
      order: SetTicket$({ kind: 'SetTicket', ticket: 'shop', granted: errand === 'GrantTicket', standby: false }),
    }))
  }
}

function onSynchronized(x: DirectedHostWork, { cluster }: Synchronized): void {
  const { state } = x
  state.configured = x.wrote(5, labelIn(cluster))
}

function onReconfigured(x: DirectedHostWork, { cluster }: Reconfigured): void {
  const { state } = x
  state.configured = x.wrote(6, labelIn(cluster))
}

function onPlanned(x: DirectedHostWork, { cluster }: Planned): void {
  const { state } = x
  state.planned = x.wrote(7, labelIn(cluster))
}

function onCompareParameters(x: DirectedHostWork, { job }: CompareParameters): void {
  const { config, state } = x
  const same2 = has(state.active, job.name) && valueAt(state.active, job.name, '348:39').definition === state.configured
  x.emit(ParametersCompared$({
    kind: 'ParametersCompared',
    job,
    change: same2 ? 'Same' : config.features.change === 'reload' ? 'Reloadable' : 'Restarting',
  }))
}

function onReadClock(x: DirectedHostWork): void {
  const { state } = x
  x.emit(ClockRead$({ kind: 'ClockRead', reading: LocalTime$({ utc: state.now, offset: 0 }) }))
}

function onRunAgent(x: DirectedHostWork, { job }: RunAgent): void {
  const { state } = x
  x.emit(CallDue$({ kind: 'CallDue', job }))
  if (x.asked(8, job.name === 'web' && job.task !== taskNotify)) {
    state.lastMonitor = x.wrote(9, job.interval > 0 ? job : null)
  }
  if (x.asked(10, job.interval > 0 || job.task === taskExpect)) {
    x.emit(AgentExited$({
      kind: 'Ended',
      job,
      ending: AgentResult$({
        status: statusDone,
        code: job.interval > 0 ? monitorCode(state.active, job.name) : exitOk,
        at: state.now,
        reason: '',
      }),
    }))
  } else {
    x.send(AgentCalled$({ kind: 'AgentCalled', job, definition: job.name === 'web' ? state.planned : '' }), 3)
  }
}

function onAgentEnded(x: DirectedHostWork, { job, code, active: copies }: AgentEnded): void {
  const { state } = x
  state.active = x.wrote(11, copies)
  x.emit(AgentExited$({
    kind: 'Ended',
    job,
    ending: AgentResult$({ status: statusDone, code, at: state.now, reason: '' }),
  }))
}

function onFencingNeeded(x: DirectedHostWork, { requests }: FencingNeeded): void {
  reportFencing(x, size(requests) !== 0)
}

function onRegular(x: DirectedHostWork): void {
  reportFencing(x, false)
}

function reportFencing(x: DirectedHostWork, busy: boolean): void {
  const { state } = x
  if (x.asked(0, busy !== state.awaitsDevice)) {
    x.send(FencingBusy$({ kind: 'FencingBusy', busy }), 3)
  }
  state.awaitsDevice = x.wrote(1, busy)
}

const settingsOfDirectedHost: Settings<DirectedHostConfig> = {
  fields: [
    { name: 'features', shape: FeaturesShape, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfDirectedHost: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 382, column: 8, text: 'busy != awaitsDevice' },
  /* 1 */ { kind: 'assign', file, line: 383, column: 5, text: 'awaitsDevice := busy', field: 'awaitsDevice' },
  /* 2 */ { kind: 'assign', file, line: 321, column: 5, text: 'active := copies', field: 'active' },
  /* 3 */ { kind: 'assign', file, line: 322, column: 5, text: 'now := time', field: 'now' },
  /* 4 */ { kind: 'if', file, line: 329, column: 8, text: 'active != {}' },
  /* 5 */ { kind: 'assign', file, line: 344, column: 30, text: 'configured := labelIn(cluster)', field: 'configured' },
  /* 6 */ { kind: 'assign', file, line: 345, column: 30, text: 'configured := labelIn(cluster)', field: 'configured' },
  /* 7 */ { kind: 'assign', file, line: 346, column: 25, text: 'planned := labelIn(cluster)', field: 'planned' },
  /* 8 */ { kind: 'if', file, line: 358, column: 8, text: 'job.name == "web" and job.task != taskNotify' },
  /* 9 */ { kind: 'assign', file, line: 359, column: 7, text: 'lastMonitor := if job.interval > 0 then Some(job) else None', field: 'lastMonitor' },
  /* 10 */ { kind: 'if', file, line: 361, column: 8, text: 'job.interval > 0 or job.task == taskExpect' },
  /* 11 */ { kind: 'assign', file, line: 375, column: 5, text: 'active := copies', field: 'active' },
]

const rulesOfDirectedHost: Rules<DirectedHostConfig, DirectedHostState> = {
  state: [
    { name: 'active', shape: { kind: 'map', key: { kind: 'text' }, of: ActiveCopyShape }, durable: false },
    { name: 'now', shape: { kind: 'int' }, durable: false },
    { name: 'configured', shape: { kind: 'text' }, durable: false },
    { name: 'planned', shape: { kind: 'text' }, durable: false },
    { name: 'awaitsDevice', shape: { kind: 'bool' }, durable: false },
    { name: 'lastMonitor', shape: { kind: 'option', of: JobShape }, durable: false },
  ],
  fresh: freshOfDirectedHost,
  react: reactOfDirectedHost,
  draft: (before, write) => produce<DirectedHostState, Open<DirectedHostState>>(before, write),
}

/** A node's end of `Director`. Recurring monitors, comparisons and the clock answer at once. */
export const DirectedHost: Machine<DirectedHostConfig, DirectedHostState, {
  hears: Synchronized | Reconfigured | Planned | CompareParameters | ReadClock | RunAgent | FencingNeeded | Regular,
  emits: Finished
    | ReadClock
    | Inherited
    | ActiveSinceBoot
    | JoinRing
    | SubmitRequest
    | ChangeCib
    | ParametersCompared
    | ClockRead
    | CallDue
    | AgentExited,
  messages: MachineState | MayBoot | RunErrand | AgentEnded | FencingBusy | AwaitsBoot | AgentCalled,
}> = {
  kind: 'machine',
  name: 'DirectedHost',
  module: 'cluster/models/pairwise/world',
  hash: $hashes['cluster/models/pairwise/world.DirectedHost'],
  imports: 'feac65fa08163a2a',
  config: settingsOfDirectedHost.fields,
  phases: [],
  state: rulesOfDirectedHost.state,
  timers: [],
  receives: [MachineStateShape, MayBootShape, RunErrandShape, AgentEndedShape],
  hears: [
    SynchronizedShape,
    ReconfiguredShape,
    PlannedShape,
    CompareParametersShape,
    ReadClockShape,
    RunAgentShape,
    FencingNeededShape,
    RegularShape,
  ],
  sends: [FencingBusyShape, AwaitsBootShape, AgentCalledShape],
  emits: [
    FinishedShape,
    ReadClockShape,
    InheritedShape,
    ActiveSinceBootShape,
    JoinRingShape,
    SubmitRequestShape,
    ChangeCibShape,
    ParametersComparedShape,
    ClockReadShape,
    CallDueShape,
    AgentExitedShape,
  ],
  sites: sitesOfDirectedHost,
  rules: rulesOfDirectedHost,
  configure: (self, given) => configure(settingsOfDirectedHost, self, given),
  initial: (context, kept) => firstState(rulesOfDirectedHost, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfDirectedHost, context, state, input, watch),
  quick: quickStep(rulesOfDirectedHost, copyOfDirectedHost),
}
