// Written by `npm run gen` from spec/cluster/models/withdrawals.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, get, has, union, without } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { isWithdrawable } from '../../cluster/agent-order.ts'
import { type LeaseExpired, LeaseExpiredShape } from '../../cluster/leases.ts'
import {
  type AgentExited,
  AgentExitedShape,
  type ApplyRequest,
  ApplyRequestShape,
  type BeginCall,
  BeginCallShape,
  type CallDue,
  CallDueShape,
  type DropCall,
  DropCallShape,
  type RunAgent,
  RunAgentShape,
} from '../../cluster/messages.ts'
import { type AgentResult, type Job, JobShape } from '../../cluster/outcomes.ts'
import { $hashes } from '../../hashes.ts'
import {
  exitNotRunning,
  exitOk,
  exitPromoted,
  statusDone,
  taskMonitor,
  taskPromote,
  taskStop,
} from '../../policy/ocf.ts'
import { type ClockStepped, ClockSteppedShape } from '../../totem/clock.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * Starts and promotions that wait between the gate and their agent, while quorum or a lease ends (`cluster/controller/withdrawals`).
 */

const file = 'spec/cluster/models/withdrawals.mu'

/** The wall clock of a node jumps ahead. */
export type StepClock = Rec & { readonly kind: 'StepClock' }

export const StepClockShape: RecordShape = { kind: 'record', name: 'StepClock', tag: true, fields: [] }

const delay$ = maker<Named>('kind')
const CallDue$ = maker<CallDue>('kind', 'job')
const ClockStepped$ = maker<ClockStepped>('kind')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const AgentExited$ = maker<AgentExited>('kind', 'job', 'ending')

export interface DelayedAgentConfig {}

export interface DelayedAgentState {
  readonly delayed: Job | null
  readonly found: number
  readonly wasDropped: boolean
  readonly armed: SortedSet<Named>
}

type DelayedAgentGiven = Given<DelayedAgentConfig>
type DelayedAgentReading = Reading<DelayedAgentConfig, DelayedAgentState>
type DelayedAgentWork = Work<DelayedAgentConfig, DelayedAgentState>

const delayTimer: Named = delay$({ kind: 'delay' })

/** The state before `start`. */
function freshOfDelayedAgent(): DelayedAgentState {
  return {
    delayed: null,
    found: exitNotRunning,
    wasDropped: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfDelayedAgent(state: DelayedAgentState): Open<DelayedAgentState> {
  return {
    delayed: state.delayed,
    found: state.found,
    wasDropped: state.wasDropped,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfDelayedAgent(name: string): Reaction<DelayedAgentWork> {
  return match<string, Reaction<DelayedAgentWork>>(name)
    .with('start', () => () => {})
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('delay', () => x => onDelay(x))
    .with('StepClock', () => x => onStepClock(x))
    .with('BeginCall', () => (x, { body }) => onBeginCall(x, body as BeginCall))
    .with('DropCall', () => x => onDropCall(x))
    .otherwise(() => ignoring('not handled here'))
}

function onRunAgent(x: DelayedAgentWork, { job }: RunAgent): void {
  const { state } = x
  if (x.asked(2, isWithdrawable(job.task))) {
    state.delayed = x.wrote(3, job)
    x.arm(delayTimer, 1000)
  } else {
    perform(x, job)
  }
}

function onDelay(x: DelayedAgentWork): void {
  const { state } = x
  if (!x.asked(4, state.delayed !== null)) return x.refuse(4) // no call waits
  const job = state.delayed
  if (job !== null) {
    state.delayed = x.wrote(5, null)
    x.emit(CallDue$({ kind: 'CallDue', job }))
  } else {}
}

function onStepClock(x: DelayedAgentWork): void {
  x.emit(ClockStepped$({ kind: 'ClockStepped' }))
}

function onBeginCall(x: DelayedAgentWork, { job }: BeginCall): void {
  perform(x, job)
}

function onDropCall(x: DelayedAgentWork): void {
  const { state } = x
  state.delayed = x.wrote(6, null)
  state.wasDropped = x.wrote(7, true)
  x.cancel(delayTimer)
}

function perform(x: DelayedAgentWork, job: Job): void {
  const { state } = x
  if (x.asked(0, job.task !== taskMonitor)) {
    state.found = x.wrote(
      1,
      get(mapOf<string, number>([[taskStop, exitNotRunning], [taskPromote, exitPromoted]]), job.task) ?? exitOk,
    )
  }
  const code: number = job.task === taskMonitor ? state.found : exitOk
  x.emit(AgentExited$({ kind: 'Ended', job, ending: AgentResult$({ status: statusDone, code, at: 0, reason: '' }) }))
}

const settingsOfDelayedAgent: Settings<DelayedAgentConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfDelayedAgent: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 58, column: 8, text: 'job.task != taskMonitor' },
  /* 1 */ { kind: 'assign', file, line: 59, column: 7, text: 'found := get({ taskStop: exitNotRunning, taskPromote: exitPromoted }, job.task) ?? exitOk', field: 'found' },
  /* 2 */ { kind: 'if', file, line: 38, column: 8, text: 'isWithdrawable(job.task)' },
  /* 3 */ { kind: 'assign', file, line: 39, column: 7, text: 'delayed := Some(job)', field: 'delayed' },
  /* 4 */ { kind: 'when', file, line: 46, column: 10, text: 'delayed is Some(job)', reason: 'no call waits' },
  /* 5 */ { kind: 'assign', file, line: 47, column: 5, text: 'delayed := None', field: 'delayed' },
  /* 6 */ { kind: 'assign', file, line: 53, column: 5, text: 'delayed := None', field: 'delayed' },
  /* 7 */ { kind: 'assign', file, line: 54, column: 5, text: 'wasDropped := true', field: 'wasDropped' },
]

const rulesOfDelayedAgent: Rules<DelayedAgentConfig, DelayedAgentState> = {
  state: [
    { name: 'delayed', shape: { kind: 'option', of: JobShape }, durable: false },
    { name: 'found', shape: { kind: 'int' }, durable: false },
    { name: 'wasDropped', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfDelayedAgent,
  react: reactOfDelayedAgent,
  draft: (before, write) => produce<DelayedAgentState, Open<DelayedAgentState>>(before, write),
}

/**
 * The agent of one resource. Its starts and promotions wait for any time, and every call ends as soon as it has begun.
 */
export const DelayedAgent: Machine<DelayedAgentConfig, DelayedAgentState, {
  hears: RunAgent | StepClock | BeginCall | DropCall,
  emits: AgentExited | CallDue | ClockStepped,
  messages: never,
}> = {
  kind: 'machine',
  name: 'DelayedAgent',
  module: 'cluster/models/withdrawals',
  hash: $hashes['cluster/models/withdrawals.DelayedAgent'],
  imports: '6092ee5c38c35e8a',
  config: settingsOfDelayedAgent.fields,
  phases: [],
  state: rulesOfDelayedAgent.state,
  timers: [{ kind: 'record', name: 'delay', tag: true, fields: [] }],
  receives: [],
  hears: [RunAgentShape, StepClockShape, BeginCallShape, DropCallShape],
  sends: [],
  emits: [AgentExitedShape, CallDueShape, ClockSteppedShape],
  sites: sitesOfDelayedAgent,
  rules: rulesOfDelayedAgent,
  configure: (self, given) => configure(settingsOfDelayedAgent, self, given),
  initial: (context, kept) => firstState(rulesOfDelayedAgent, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfDelayedAgent, context, state, input, watch),
  quick: quickStep(rulesOfDelayedAgent, copyOfDelayedAgent),
}

export interface BeginsWithQuorumConfig {}

export interface BeginsWithQuorumState {
  readonly quorate: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type BeginsWithQuorumGiven = Given<BeginsWithQuorumConfig>
type BeginsWithQuorumReading = Reading<BeginsWithQuorumConfig, BeginsWithQuorumState>
type BeginsWithQuorumWork = Work<BeginsWithQuorumConfig, BeginsWithQuorumState>

/** The state before `start`. */
function freshOfBeginsWithQuorum(): BeginsWithQuorumState {
  return {
    quorate: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBeginsWithQuorum(state: BeginsWithQuorumState): Open<BeginsWithQuorumState> {
  return {
    quorate: state.quorate,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBeginsWithQuorum(name: string): Reaction<BeginsWithQuorumWork> {
  return match<string, Reaction<BeginsWithQuorumWork>>(name)
    .with('start', () => () => {})
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChanged(x, body as QuorumChanged, at))
    .with('BeginCall', () => (x, { at }) => onBeginCallOfBeginsWithQuorum(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onQuorumChanged(x: BeginsWithQuorumWork, { quorate: now }: QuorumChanged, node: NodeId): void {
  const { state } = x
  state.quorate = x.wrote(
    0,
    now ? union(state.quorate, setOf<NodeId>([node])) : without(state.quorate, setOf<NodeId>([node])),
  )
}

function onBeginCallOfBeginsWithQuorum(x: BeginsWithQuorumWork, node: NodeId): void {
  const { state } = x
  x.assert(1, 'beginsWithQuorum', has(state.quorate, node))
}

const settingsOfBeginsWithQuorum: Settings<BeginsWithQuorumConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfBeginsWithQuorum: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 71, column: 5, text: 'quorate := if now then quorate + { node } else quorate - { node }', field: 'quorate' },
  /* 1 */ { kind: 'assert', file, line: 73, column: 51, text: 'node in quorate' },
]

const rulesOfBeginsWithQuorum: Rules<BeginsWithQuorumConfig, BeginsWithQuorumState> = {
  state: [
    { name: 'quorate', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfBeginsWithQuorum,
  react: reactOfBeginsWithQuorum,
  draft: (before, write) => produce<BeginsWithQuorumState, Open<BeginsWithQuorumState>>(before, write),
}

export const BeginsWithQuorum: Machine<BeginsWithQuorumConfig, BeginsWithQuorumState> = {
  kind: 'monitor',
  name: 'BeginsWithQuorum',
  module: 'cluster/models/withdrawals',
  hash: $hashes['cluster/models/withdrawals.BeginsWithQuorum'],
  imports: '6092ee5c38c35e8a',
  config: settingsOfBeginsWithQuorum.fields,
  phases: [],
  state: rulesOfBeginsWithQuorum.state,
  timers: [],
  receives: [],
  hears: [QuorumChangedShape, BeginCallShape],
  sends: [],
  emits: [],
  sites: sitesOfBeginsWithQuorum,
  rules: rulesOfBeginsWithQuorum,
  configure: (self, given) => configure(settingsOfBeginsWithQuorum, self, given),
  initial: (context, kept) => firstState(rulesOfBeginsWithQuorum, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBeginsWithQuorum, context, state, input, watch),
  quick: quickStep(rulesOfBeginsWithQuorum, copyOfBeginsWithQuorum),
}

export interface BeginsWithLeaseConfig {}

export interface BeginsWithLeaseState {
  readonly entitled: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type BeginsWithLeaseGiven = Given<BeginsWithLeaseConfig>
type BeginsWithLeaseReading = Reading<BeginsWithLeaseConfig, BeginsWithLeaseState>
type BeginsWithLeaseWork = Work<BeginsWithLeaseConfig, BeginsWithLeaseState>

/** The state before `start`. */
function freshOfBeginsWithLease(): BeginsWithLeaseState {
  return {
    entitled: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBeginsWithLease(state: BeginsWithLeaseState): Open<BeginsWithLeaseState> {
  return {
    entitled: state.entitled,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBeginsWithLease(name: string): Reaction<BeginsWithLeaseWork> {
  return match<string, Reaction<BeginsWithLeaseWork>>(name)
    .with('start', () => () => {})
    .with('Obey', () => (x, { body, at }) => onApplyRequest(x, body as ApplyRequest, at))
    .with('LeaseExpired', () => (x, { at }) => onLeaseExpired(x, at))
    .with('ClockStepped', () => (x, { at }) => onClockStepped(x, at))
    .with('BeginCall', () => (x, { at }) => onBeginCallOfBeginsWithLease(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onApplyRequest(x: BeginsWithLeaseWork, { order }: ApplyRequest, node: NodeId): void {
  const { state } = x
  if (x.asked(0, order.kind === 'LeaseTicket')) {
    state.entitled = x.wrote(1, union(state.entitled, setOf<NodeId>([node])))
  }
  if (x.asked(2, order.kind === 'SetTicket' && order.granted === false)) {
    state.entitled = x.wrote(3, without(state.entitled, setOf<NodeId>([node])))
  }
}

function onLeaseExpired(x: BeginsWithLeaseWork, node: NodeId): void {
  const { state } = x
  state.entitled = x.wrote(4, without(state.entitled, setOf<NodeId>([node])))
}

function onClockStepped(x: BeginsWithLeaseWork, node: NodeId): void {
  const { state } = x
  state.entitled = x.wrote(5, without(state.entitled, setOf<NodeId>([node])))
}

function onBeginCallOfBeginsWithLease(x: BeginsWithLeaseWork, node: NodeId): void {
  const { state } = x
  x.assert(6, 'beginsWithLease', has(state.entitled, node))
}

const settingsOfBeginsWithLease: Settings<BeginsWithLeaseConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfBeginsWithLease: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 82, column: 8, text: 'order is LeaseTicket(_, _, _)' },
  /* 1 */ { kind: 'assign', file, line: 82, column: 40, text: 'entitled := entitled + { node }', field: 'entitled' },
  /* 2 */ { kind: 'if', file, line: 83, column: 8, text: 'order is SetTicket(_, false, _)' },
  /* 3 */ { kind: 'assign', file, line: 83, column: 42, text: 'entitled := entitled - { node }', field: 'entitled' },
  /* 4 */ { kind: 'assign', file, line: 85, column: 29, text: 'entitled := entitled - { node }', field: 'entitled' },
  /* 5 */ { kind: 'assign', file, line: 86, column: 29, text: 'entitled := entitled - { node }', field: 'entitled' },
  /* 6 */ { kind: 'assert', file, line: 87, column: 50, text: 'node in entitled' },
]

const rulesOfBeginsWithLease: Rules<BeginsWithLeaseConfig, BeginsWithLeaseState> = {
  state: [
    { name: 'entitled', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfBeginsWithLease,
  react: reactOfBeginsWithLease,
  draft: (before, write) => produce<BeginsWithLeaseState, Open<BeginsWithLeaseState>>(before, write),
}

/** No call begins between the end of a lease on its node, or a step of that node's clock, and the next grant. */
export const BeginsWithLease: Machine<BeginsWithLeaseConfig, BeginsWithLeaseState> = {
  kind: 'monitor',
  name: 'BeginsWithLease',
  module: 'cluster/models/withdrawals',
  hash: $hashes['cluster/models/withdrawals.BeginsWithLease'],
  imports: '6092ee5c38c35e8a',
  config: settingsOfBeginsWithLease.fields,
  phases: [],
  state: rulesOfBeginsWithLease.state,
  timers: [],
  receives: [],
  hears: [ApplyRequestShape, LeaseExpiredShape, ClockSteppedShape, BeginCallShape],
  sends: [],
  emits: [],
  sites: sitesOfBeginsWithLease,
  rules: rulesOfBeginsWithLease,
  configure: (self, given) => configure(settingsOfBeginsWithLease, self, given),
  initial: (context, kept) => firstState(rulesOfBeginsWithLease, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBeginsWithLease, context, state, input, watch),
  quick: quickStep(rulesOfBeginsWithLease, copyOfBeginsWithLease),
}

export interface BeginsWithParentsLeaseConfig {}

export interface BeginsWithParentsLeaseState {
  readonly isEntitled: boolean
  readonly armed: SortedSet<Named>
}

type BeginsWithParentsLeaseGiven = Given<BeginsWithParentsLeaseConfig>
type BeginsWithParentsLeaseReading = Reading<BeginsWithParentsLeaseConfig, BeginsWithParentsLeaseState>
type BeginsWithParentsLeaseWork = Work<BeginsWithParentsLeaseConfig, BeginsWithParentsLeaseState>

/** The state before `start`. */
function freshOfBeginsWithParentsLease(): BeginsWithParentsLeaseState {
  return {
    isEntitled: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBeginsWithParentsLease(state: BeginsWithParentsLeaseState): Open<BeginsWithParentsLeaseState> {
  return {
    isEntitled: state.isEntitled,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBeginsWithParentsLease(name: string): Reaction<BeginsWithParentsLeaseWork> {
  return match<string, Reaction<BeginsWithParentsLeaseWork>>(name)
    .with('start', () => () => {})
    .with('Obey', () => (x, { body, at }) => onApplyRequestOfBeginsWithParentsLease(x, body as ApplyRequest, at))
    .with('LeaseExpired', () => (x, { at }) => onLeaseExpiredOfBeginsWithParentsLease(x, at))
    .with('ClockStepped', () => (x, { at }) => onClockSteppedOfBeginsWithParentsLease(x, at))
    .with('BeginCall', () => (x, { at }) => onBeginCallOfBeginsWithParentsLease(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onApplyRequestOfBeginsWithParentsLease(
  x: BeginsWithParentsLeaseWork,
  { order }: ApplyRequest,
  node: NodeId,
): void {
  const { state } = x
  state.isEntitled = x.wrote(0, order.kind === 'LeaseTicket')
}

function onLeaseExpiredOfBeginsWithParentsLease(x: BeginsWithParentsLeaseWork, node: NodeId): void {
  const { state } = x
  state.isEntitled = x.wrote(1, false)
}

function onClockSteppedOfBeginsWithParentsLease(x: BeginsWithParentsLeaseWork, node: NodeId): void {
  const { state } = x
  state.isEntitled = x.wrote(2, false)
}

function onBeginCallOfBeginsWithParentsLease(x: BeginsWithParentsLeaseWork, node: NodeId): void {
  const { state } = x
  x.assert(3, 'beginsWithLease', state.isEntitled)
}

const settingsOfBeginsWithParentsLease: Settings<BeginsWithParentsLeaseConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfBeginsWithParentsLease: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 161, column: 36, text: 'isEntitled := order is LeaseTicket(_, _, _)', field: 'isEntitled' },
  /* 1 */ { kind: 'assign', file, line: 162, column: 29, text: 'isEntitled := false', field: 'isEntitled' },
  /* 2 */ { kind: 'assign', file, line: 163, column: 29, text: 'isEntitled := false', field: 'isEntitled' },
  /* 3 */ { kind: 'assert', file, line: 164, column: 50, text: 'isEntitled' },
]

const rulesOfBeginsWithParentsLease: Rules<BeginsWithParentsLeaseConfig, BeginsWithParentsLeaseState> = {
  state: [
    { name: 'isEntitled', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfBeginsWithParentsLease,
  react: reactOfBeginsWithParentsLease,
  draft: (before, write) => produce<BeginsWithParentsLeaseState, Open<BeginsWithParentsLeaseState>>(before, write),
}

/**
 * The same as `BeginsWithLease` for a satellite, which learns of the end from its parent. Its models therefore fire no timer early.
 */
export const BeginsWithParentsLease: Machine<BeginsWithParentsLeaseConfig, BeginsWithParentsLeaseState> = {
  kind: 'monitor',
  name: 'BeginsWithParentsLease',
  module: 'cluster/models/withdrawals',
  hash: $hashes['cluster/models/withdrawals.BeginsWithParentsLease'],
  imports: '6092ee5c38c35e8a',
  config: settingsOfBeginsWithParentsLease.fields,
  phases: [],
  state: rulesOfBeginsWithParentsLease.state,
  timers: [],
  receives: [],
  hears: [ApplyRequestShape, LeaseExpiredShape, ClockSteppedShape, BeginCallShape],
  sends: [],
  emits: [],
  sites: sitesOfBeginsWithParentsLease,
  rules: rulesOfBeginsWithParentsLease,
  configure: (self, given) => configure(settingsOfBeginsWithParentsLease, self, given),
  initial: (context, kept) => firstState(rulesOfBeginsWithParentsLease, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBeginsWithParentsLease, context, state, input, watch),
  quick: quickStep(rulesOfBeginsWithParentsLease, copyOfBeginsWithParentsLease),
}
