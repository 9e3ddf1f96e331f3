// Written by `npm run gen` from spec/cluster/models/migration.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, among, concat, emptySet, first, has, pairs, size, take, union, without } from '../../../src/core/ops.ts'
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
import { activeRecordAfter, addressesActiveInstance } from '../../cluster/agent-calls.ts'
import {
  type AgentExited,
  AgentExitedShape,
  type CallDue,
  CallDueShape,
  type Cluster,
  type CompareParameters,
  CompareParametersShape,
  type Execute,
  ExecuteShape,
  type ParametersCompared,
  ParametersComparedShape,
  type Planned,
  PlannedShape,
  type Reconfigured,
  ReconfiguredShape,
  type RunAgent,
  RunAgentShape,
  type Synchronized,
  SynchronizedShape,
} from '../../cluster/messages.ts'
import { preferring, set, sized, trial, value, withAddressAfter } from '../../cluster/models/cibs.ts'
import { type ChangeCib, ChangeCibShape, type CibChange } from '../../cluster/models/editor.ts'
import { type Command, CommandShape, type Fail, FailShape, labelIn } from '../../cluster/models/world.ts'
import { type AgentResult, type Job, JobShape } from '../../cluster/outcomes.ts'
import { type PoweredOff, PoweredOffShape, type PoweredOn, PoweredOnShape } from '../../cluster/properties.ts'
import { $hashes } from '../../hashes.ts'
import type { Operation, ResourceEntry } from '../../policy/cib.ts'
import {
  exitError,
  exitNotRunning,
  exitOk,
  statusDone,
  taskExpect,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskReloadAgent,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import type { Value } from '../../policy/values.ts'

/**
 * Live migration under faults. The guest travels over a network of its own, which works while the ring is partitioned.
 */

const file = 'spec/cluster/models/migration.mu'
const { int, itemAt, replaceAt } = partialOps(file)

/** `definition` is the label of the call's parameters. */
export type GuestCall = Rec & {
  readonly kind: 'GuestCall'
  readonly job: Job
  readonly target: NodeId
  readonly definition: string
}

export type GuestResult = Rec & {
  readonly kind: 'GuestResult'
  readonly job: Job
  readonly code: number
  readonly definition: string
}

/** Puts the node into standby. A model can bound it apart from another `Command`. */
export type Evacuate = Rec & { readonly kind: 'Evacuate' }

export type DeleteGuest = Rec & { readonly kind: 'DeleteGuest' }

export const GuestCallShape: RecordShape = {
  kind: 'record',
  name: 'GuestCall',
  tag: true,
  fields: [
    { name: 'job', shape: JobShape },
    { name: 'target', shape: { kind: 'node' } },
    { name: 'definition', shape: { kind: 'text' } },
  ],
}

export const GuestResultShape: RecordShape = {
  kind: 'record',
  name: 'GuestResult',
  tag: true,
  fields: [
    { name: 'job', shape: JobShape },
    { name: 'code', shape: { kind: 'int' } },
    { name: 'definition', shape: { kind: 'text' } },
  ],
}

export const EvacuateShape: RecordShape = { kind: 'record', name: 'Evacuate', tag: true, fields: [] }

export const DeleteGuestShape: RecordShape = { kind: 'record', name: 'DeleteGuest', tag: true, fields: [] }

const GuestResult$ = maker<GuestResult>('kind', 'job', 'code', 'definition')
const copies$ = maker<Copies>('kind', 'job')
const Whole$ = maker<CibChange>('kind', 'cluster', 'changed')
const ChangeCib$ = maker<ChangeCib>('kind', 'id', 'change')
const Command$ = maker<Command>('kind', 'wish')
const ParametersCompared$ = maker<ParametersCompared>('kind', 'job', 'change')
const CallDue$ = maker<CallDue>('kind', 'job')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')
const GuestCall$ = maker<GuestCall>('kind', 'job', 'target', 'definition')

export function migrating(given2: Cluster): Cluster {
  return alter(given2, {
    cib: alter(given2.cib, {
      resourceDefaults: set(mapOf<string, Value>([['allow-migrate', value('true', true, null)]])),
    }),
  })
}

/** The guest, and an address that is ordered after it. Both start on node 1. */
export function withDependent(count: number): Cluster {
  return migrating(preferring(withAddressAfter(sized(count), taskStart), 1, 'a'))
}

/** The guest has another agent, and node 1 is in standby. */
export function withNewAgent(given2: Cluster): Cluster {
  let cluster: Cluster = onStandby(given2)
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      resources: replaceAt(
        cluster.cib.resources,
        0,
        alter(itemAt(cluster.cib.resources, 0, '290:3'), { type: 'Other' }),
        '290:3',
      ),
    }),
  })
  return cluster
}

export function onStandby(given2: Cluster): Cluster {
  let cluster: Cluster = given2
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      nodes: replaceAt(
        cluster.cib.nodes,
        0,
        alter(itemAt(cluster.cib.nodes, 0, '295:3'), {
          permanent: concat(
            set(mapOf<string, Value>([['standby', value('true', true, null)]])),
            itemAt(given2.cib.nodes, 0, '295:91').permanent,
          ),
        }),
        '295:3',
      ),
    }),
  })
  return cluster
}

/**
 * The guest as the only instance of an anonymous clone, with a monitor. It starts on node 2, and moves to node 1, whose history the
 * scheduler reads first.
 */
export function guestClone(count: number): Cluster {
  const cib = trial(take(List.of<string>('b', 'a', 'c'), count), true, List.of<number>(10000))
  const guest = itemAt(cib.resources, 0, '314:15')
  const meta = set(mapOf<string, Value>([['clone-max', alter(value('1', null, null), { score: 1 })]]))
  const clone = alter(guest, {
    name: 'guests',
    sort: 'Clone',
    members: List.of<number>(1),
    meta,
    operations: List.of<Operation>(),
  })
  return migrating(
    alter(sized(count), { cib: alter(cib, { resources: List.of<ResourceEntry>(clone, alter(guest, { parent: 0 })) }) }),
  )
}

export interface HypervisorsConfig {}

export interface HypervisorsState {
  readonly guests: SortedSet<NodeId>
  readonly unpowered: SortedSet<NodeId>
  readonly starts: number
  readonly startedAs: string
  /** A start found the guest running, which the cluster did not know. */
  readonly overlooked: boolean
  readonly failing: boolean
  readonly reloaded: boolean
  readonly armed: SortedSet<Named>
}

type HypervisorsGiven = Given<HypervisorsConfig>
type HypervisorsReading = Reading<HypervisorsConfig, HypervisorsState>
type HypervisorsWork = Work<HypervisorsConfig, HypervisorsState>

/** The state before `start`. */
function freshOfHypervisors(): HypervisorsState {
  return {
    guests: emptySet<NodeId>(),
    unpowered: emptySet<NodeId>(),
    starts: 0,
    startedAs: '',
    overlooked: false,
    failing: false,
    reloaded: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfHypervisors(state: HypervisorsState): Open<HypervisorsState> {
  return {
    guests: state.guests,
    unpowered: state.unpowered,
    starts: state.starts,
    startedAs: state.startedAs,
    overlooked: state.overlooked,
    failing: state.failing,
    reloaded: state.reloaded,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfHypervisors(name: string): Reaction<HypervisorsWork> {
  return match<string, Reaction<HypervisorsWork>>(name)
    .with('start', () => () => {})
    .with('Fail', () => x => onFail(x))
    .with('PoweredOff', () => (x, { body }) => onPoweredOff(x, body as PoweredOff))
    .with('PoweredOn', () => (x, { body }) => onPoweredOn(x, body as PoweredOn))
    .with('GuestCall', () => (x, { body, from }) => onGuestCall(x, body as GuestCall, from))
    .otherwise(() => ignoring('not handled here'))
}

function onFail(x: HypervisorsWork): void {
  const { state } = x
  state.failing = x.wrote(0, true)
}

function onPoweredOff(x: HypervisorsWork, { machine }: PoweredOff): void {
  const { state } = x
  state.guests = x.wrote(1, without(state.guests, setOf<NodeId>([machine])))
  state.unpowered = x.wrote(2, union(state.unpowered, setOf<NodeId>([machine])))
}

function onPoweredOn(x: HypervisorsWork, { machine }: PoweredOn): void {
  const { state } = x
  state.unpowered = x.wrote(3, without(state.unpowered, setOf<NodeId>([machine])))
}

function onGuestCall(x: HypervisorsWork, { job, target, definition }: GuestCall, peer: NodeId): void {
  const { state } = x
  if (!x.asked(4, !has(state.unpowered, peer))) return x.refuse(4) // it has no power
  const found = has(state.guests, peer) && definition === state.startedAs
  let code: number = exitOk
  const t = job.task
  matched: {
    {
      if (x.asked(5, t === taskStart)) {
        state.overlooked = x.wrote(6, size(state.guests) !== 0)
        state.guests = x.wrote(7, union(state.guests, setOf<NodeId>([peer])))
        state.starts = x.wrote(8, int(state.starts + 1, '58:19'))
        state.startedAs = x.wrote(9, definition)
        break matched
      }
    }
    {
      if (x.asked(10, t === taskReloadAgent)) {
        state.reloaded = x.wrote(11, true)
        break matched
      }
    }
    {
      if (x.asked(12, t === taskStop)) {
        if (x.asked(13, found)) {
          state.guests = x.wrote(14, without(state.guests, setOf<NodeId>([peer])))
        }
        break matched
      }
    }
    {
      if (x.asked(15, t === taskMigrateTo)) {
        if (x.asked(16, has(state.guests, peer) && !has(state.unpowered, target))) {
          state.guests = x.wrote(17, union(without(state.guests, setOf<NodeId>([peer])), setOf<NodeId>([target])))
        } else {
          code = exitError
        }
        break matched
      }
    }
    {
      code = found ? exitOk : exitNotRunning
      break matched
    }
  }
  if (x.asked(18, state.failing && among<string>(job.task, taskMigrateTo, taskMigrateFrom))) {
    state.failing = x.wrote(19, false)
    code = exitError
  }
  x.send(GuestResult$({ kind: 'GuestResult', job, code, definition }), peer)
}

const settingsOfHypervisors: Settings<HypervisorsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfHypervisors: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 44, column: 13, text: 'failing := true', field: 'failing' },
  /* 1 */ { kind: 'assign', file, line: 46, column: 5, text: 'guests := guests - { machine }', field: 'guests' },
  /* 2 */ { kind: 'assign', file, line: 47, column: 5, text: 'unpowered := unpowered + { machine }', field: 'unpowered' },
  /* 3 */ { kind: 'assign', file, line: 49, column: 27, text: 'unpowered := unpowered - { machine }', field: 'unpowered' },
  /* 4 */ { kind: 'when', file, line: 51, column: 10, text: 'peer not in unpowered', reason: 'it has no power' },
  /* 5 */ { kind: 'where', file, line: 55, column: 15, text: 't == taskStart' },
  /* 6 */ { kind: 'assign', file, line: 56, column: 9, text: 'overlooked := guests != {}', field: 'overlooked' },
  /* 7 */ { kind: 'assign', file, line: 57, column: 9, text: 'guests := guests + { peer }', field: 'guests' },
  /* 8 */ { kind: 'assign', file, line: 58, column: 9, text: 'starts := starts + 1', field: 'starts' },
  /* 9 */ { kind: 'assign', file, line: 59, column: 9, text: 'startedAs := definition', field: 'startedAs' },
  /* 10 */ { kind: 'where', file, line: 61, column: 15, text: 't == taskReloadAgent' },
  /* 11 */ { kind: 'assign', file, line: 61, column: 39, text: 'reloaded := true', field: 'reloaded' },
  /* 12 */ { kind: 'where', file, line: 62, column: 15, text: 't == taskStop' },
  /* 13 */ { kind: 'if', file, line: 62, column: 35, text: 'found' },
  /* 14 */ { kind: 'assign', file, line: 62, column: 43, text: 'guests := guests - { peer }', field: 'guests' },
  /* 15 */ { kind: 'where', file, line: 63, column: 15, text: 't == taskMigrateTo' },
  /* 16 */ { kind: 'if', file, line: 63, column: 40, text: 'peer in guests and target not in unpowered' },
  /* 17 */ { kind: 'assign', file, line: 64, column: 9, text: 'guests := guests - { peer } + { target }', field: 'guests' },
  /* 18 */ { kind: 'if', file, line: 70, column: 8, text: 'failing and job.task in { taskMigrateTo, taskMigrateFrom }' },
  /* 19 */ { kind: 'assign', file, line: 71, column: 7, text: 'failing := false', field: 'failing' },
]

const rulesOfHypervisors: Rules<HypervisorsConfig, HypervisorsState> = {
  state: [
    { name: 'guests', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unpowered', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'starts', shape: { kind: 'int' }, durable: false },
    { name: 'startedAs', shape: { kind: 'text' }, durable: false },
    { name: 'overlooked', shape: { kind: 'bool' }, durable: false },
    { name: 'failing', shape: { kind: 'bool' }, durable: false },
    { name: 'reloaded', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfHypervisors,
  react: reactOfHypervisors,
  draft: (before, write) => produce<HypervisorsState, Open<HypervisorsState>>(before, write),
}

/**
 * Tracks where the guest really runs. After `Fail`, one half of a migration takes effect but reports a failure. A stop or a
 * probe with other parameters than those of the start does not find the guest.
 */
export const Hypervisors: Machine<HypervisorsConfig, HypervisorsState, {
  hears: Fail | PoweredOff | PoweredOn,
  emits: never,
  messages: GuestCall | GuestResult,
}> = {
  kind: 'machine',
  name: 'Hypervisors',
  module: 'cluster/models/migration',
  hash: $hashes['cluster/models/migration.Hypervisors'],
  imports: '4a80575aa939d62c',
  config: settingsOfHypervisors.fields,
  phases: [],
  state: rulesOfHypervisors.state,
  timers: [],
  receives: [GuestCallShape],
  hears: [FailShape, PoweredOffShape, PoweredOnShape],
  sends: [GuestResultShape],
  emits: [],
  sites: sitesOfHypervisors,
  rules: rulesOfHypervisors,
  configure: (self, given) => configure(settingsOfHypervisors, self, given),
  initial: (context, kept) => firstState(rulesOfHypervisors, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfHypervisors, context, state, input, watch),
  quick: quickStep(rulesOfHypervisors, copyOfHypervisors),
}

export interface GuestAgentConfig {
  readonly room: NodeId
  /** The agent can reload its parameters, and finds the guest with any. */
  readonly reloads: boolean
}

export interface GuestAgentState {
  /** `address`, whose operations end at once, has been started here. */
  readonly startedAddress: boolean
  readonly target: NodeId
  /** The labels of the parameters in the CIB, in that of the latest transition, and in the record. */
  readonly configured: string
  readonly planned: string
  readonly recorded: string | null
  /** The latest operation is a probe that the controller has added. */
  readonly reprobing: boolean
  readonly armed: SortedSet<Named>
}

type GuestAgentGiven = Given<GuestAgentConfig>
type GuestAgentReading = Reading<GuestAgentConfig, GuestAgentState>
type GuestAgentWork = Work<GuestAgentConfig, GuestAgentState>

type Copies = Rec & { readonly kind: 'copies'; readonly job: Job }
const copies = (job: Job): Copies => copies$({ kind: 'copies', job })

/** The state before `start`. */
function freshOfGuestAgent({ self }: GuestAgentGiven): GuestAgentState {
  return {
    startedAddress: false,
    target: self,
    configured: '',
    planned: '',
    recorded: null,
    reprobing: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfGuestAgent(state: GuestAgentState): Open<GuestAgentState> {
  return {
    startedAddress: state.startedAddress,
    target: state.target,
    configured: state.configured,
    planned: state.planned,
    recorded: state.recorded,
    reprobing: state.reprobing,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfGuestAgent(name: string): Reaction<GuestAgentWork> {
  return match<string, Reaction<GuestAgentWork>>(name)
    .with('start', () => () => {})
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('Reconfigured', () => (x, { body }) => onReconfigured(x, body as Reconfigured))
    .with('Planned', () => (x, { body }) => onPlanned(x, body as Planned))
    .with('DeleteGuest', () => x => onDeleteGuest(x))
    .with('Evacuate', () => x => onEvacuate(x))
    .with('Execute', () => (x, { body }) => onExecute(x, body as Execute))
    .with('CompareParameters', () => (x, { body }) => onCompareParameters(x, body as CompareParameters))
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('copies', () => (x, { body }) => onCopies(x, body as Copies))
    .with('GuestResult', () => (x, { body }) => onGuestResult(x, body as GuestResult))
    .otherwise(() => ignoring('not handled here'))
}

function onSynchronized(x: GuestAgentWork, { cluster }: Synchronized): void {
  const { state } = x
  state.configured = x.wrote(3, labelIn(cluster))
}

function onReconfigured(x: GuestAgentWork, { cluster }: Reconfigured): void {
  const { state } = x
  state.configured = x.wrote(4, labelIn(cluster))
}

function onPlanned(x: GuestAgentWork, { transition, cluster }: Planned): void {
  const { self, state } = x
  const assigned = setOf<number | null>(transition.work.resources.items.filter(r => r.name === 'web').map(r => r.place))
  state.target = x.wrote(
    5,
    first(new List<NodeId>(pairs(cluster.hosts).filter(([n, h]) => has(assigned, h)).map(([n, h]) => n))) ?? self,
  )
  state.planned = x.wrote(6, labelIn(cluster))
}

function onDeleteGuest(x: GuestAgentWork): void {
  let without2: Cluster = migrating(sized(3))
  without2 = alter(without2, {
    cib: alter(without2.cib, {
      resources: new List<ResourceEntry>(without2.cib.resources.items.filter(r => r.name !== 'web')),
    }),
  })
  x.emit(ChangeCib$({
    kind: 'ChangeCib',
    id: -10,
    change: Whole$({ kind: 'Whole', cluster: without2, changed: emptySet<string>() }),
  }))
}

function onEvacuate(x: GuestAgentWork): void {
  x.emit(Command$({ kind: 'Command', wish: 'Standby' }))
}

function onExecute(x: GuestAgentWork, { job, action }: Execute): void {
  const { state } = x
  state.reprobing = x.wrote(7, job.task === taskMonitor && action < 0)
}

function onCompareParameters(x: GuestAgentWork, { job }: CompareParameters): void {
  const { config, state } = x
  x.emit(ParametersCompared$({
    kind: 'ParametersCompared',
    job,
    change: state.recorded === state.configured ? 'Same' : config.reloads ? 'Reloadable' : 'Restarting',
  }))
}

function onRunAgent(x: GuestAgentWork, { job }: RunAgent): void {
  const { config, self, state } = x
  x.emit(CallDue$({ kind: 'CallDue', job }))
  if (x.asked(8, job.name === 'address')) {
    state.startedAddress = x.wrote(9, state.startedAddress || job.task === taskStart)
    x.emit(AgentExited$({
      kind: 'Ended',
      job,
      ending: AgentResult$({ status: statusDone, code: job.expected, at: 0, reason: '' }),
    }))
    return
  }
  const asRecorded = state.reprobing || addressesActiveInstance(job)
  const definition: string = asRecorded ? state.recorded ?? state.planned : state.planned
  const t = job.task
  matched: {
    {
      if (x.asked(10, t === taskExpect)) {
        end(x, job, exitOk, definition)
        break matched
      }
    }
    {
      if (x.asked(11, t === taskMigrateTo)) {
        x.arm(copies(job), 1000)
        break matched
      }
    }
    {
      x.send(
        GuestCall$({ kind: 'GuestCall', job, target: self, definition: config.reloads ? '' : definition }),
        config.room,
      )
      break matched
    }
  }
}

function onCopies(x: GuestAgentWork, { job }: Copies): void {
  const { config, state } = x
  x.send(GuestCall$({ kind: 'GuestCall', job, target: state.target, definition: state.planned }), config.room)
}

function onGuestResult(x: GuestAgentWork, { job, code, definition }: GuestResult): void {
  end(x, job, code, definition)
}

function end(x: GuestAgentWork, job: Job, code: number, definition: string): void {
  const { state } = x
  const it = activeRecordAfter(job.task, job.interval, statusDone, code, state.recorded !== null)
  if (it === 'Remember') {
    state.recorded = x.wrote(0, definition)
  } else if (it === 'Forget') {
    state.recorded = x.wrote(1, null)
  } else {
    // the record stays
  }
  state.reprobing = x.wrote(2, false)
  x.emit(AgentExited$({ kind: 'Ended', job, ending: AgentResult$({ status: statusDone, code, at: 0, reason: '' }) }))
}

const settingsOfGuestAgent: Settings<GuestAgentConfig> = {
  fields: [
    { name: 'room', shape: { kind: 'node' }, optional: false },
    { name: 'reloads', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    reloads: () => false,
  },
  requires: [],
}

const sitesOfGuestAgent: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 137, column: 19, text: 'recorded := Some(definition)', field: 'recorded' },
  /* 1 */ { kind: 'assign', file, line: 138, column: 17, text: 'recorded := None', field: 'recorded' },
  /* 2 */ { kind: 'assign', file, line: 141, column: 5, text: 'reprobing := false', field: 'reprobing' },
  /* 3 */ { kind: 'assign', file, line: 98, column: 30, text: 'configured := labelIn(cluster)', field: 'configured' },
  /* 4 */ { kind: 'assign', file, line: 99, column: 30, text: 'configured := labelIn(cluster)', field: 'configured' },
  /* 5 */ { kind: 'assign', file, line: 102, column: 5, text: 'target := first([n for n, h in cluster.hosts where Some(h) in assigned]) ?? self', field: 'target' },
  /* 6 */ { kind: 'assign', file, line: 103, column: 5, text: 'planned := labelIn(cluster)', field: 'planned' },
  /* 7 */ { kind: 'assign', file, line: 111, column: 29, text: 'reprobing := job.task == taskMonitor and action < 0', field: 'reprobing' },
  /* 8 */ { kind: 'if', file, line: 120, column: 8, text: 'job.name == "address"' },
  /* 9 */ { kind: 'assign', file, line: 121, column: 7, text: 'startedAddress := startedAddress or job.task == taskStart', field: 'startedAddress' },
  /* 10 */ { kind: 'where', file, line: 128, column: 15, text: 't == taskExpect' },
  /* 11 */ { kind: 'where', file, line: 129, column: 15, text: 't == taskMigrateTo' },
]

const rulesOfGuestAgent: Rules<GuestAgentConfig, GuestAgentState> = {
  state: [
    { name: 'startedAddress', shape: { kind: 'bool' }, durable: false },
    { name: 'target', shape: { kind: 'node' }, durable: false },
    { name: 'configured', shape: { kind: 'text' }, durable: false },
    { name: 'planned', shape: { kind: 'text' }, durable: false },
    { name: 'recorded', shape: { kind: 'option', of: { kind: 'text' } }, durable: false },
    { name: 'reprobing', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfGuestAgent,
  react: reactOfGuestAgent,
  draft: (before, write) => produce<GuestAgentState, Open<GuestAgentState>>(before, write),
}

/** Calls the guest's agent, and keeps the record of `cluster/agent-calls` as the runtime does. */
export const GuestAgent: Machine<GuestAgentConfig, GuestAgentState, {
  hears: Synchronized | Reconfigured | Planned | DeleteGuest | Evacuate | Execute | CompareParameters | RunAgent,
  emits: AgentExited | ChangeCib | Command | ParametersCompared | CallDue,
  messages: GuestResult | GuestCall,
}> = {
  kind: 'machine',
  name: 'GuestAgent',
  module: 'cluster/models/migration',
  hash: $hashes['cluster/models/migration.GuestAgent'],
  imports: '4a80575aa939d62c',
  config: settingsOfGuestAgent.fields,
  phases: [],
  state: rulesOfGuestAgent.state,
  timers: [{ kind: 'record', name: 'copies', tag: true, fields: [{ name: 'job', shape: JobShape }] }],
  receives: [GuestResultShape],
  hears: [
    SynchronizedShape,
    ReconfiguredShape,
    PlannedShape,
    DeleteGuestShape,
    EvacuateShape,
    ExecuteShape,
    CompareParametersShape,
    RunAgentShape,
  ],
  sends: [GuestCallShape],
  emits: [AgentExitedShape, ChangeCibShape, CommandShape, ParametersComparedShape, CallDueShape],
  sites: sitesOfGuestAgent,
  rules: rulesOfGuestAgent,
  configure: (self, given) => configure(settingsOfGuestAgent, self, given),
  initial: (context, kept) => firstState(rulesOfGuestAgent, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfGuestAgent, context, state, input, watch),
  quick: quickStep(rulesOfGuestAgent, copyOfGuestAgent),
}
