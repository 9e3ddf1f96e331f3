// Written by `npm run gen` from spec/cluster/models/gate-roles.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, among, append, drop, emptyMap, emptySet, first, get, pairs, size } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type CleanupRequest, afterCleanup } from '../../cluster/cleanup.ts'
import { type GateView, highestRoleAt, isActivation, refusalOf } from '../../cluster/gate.ts'
import { applyConfirmation, objectionTo } from '../../cluster/gate/confirmation.ts'
import { limitsOf } from '../../cluster/gate/limits.ts'
import { type Slot, emptyMemory } from '../../cluster/gate/memory.ts'
import { type RoleReport, rolesOfMember } from '../../cluster/gate/role-reports.ts'
import {
  type RoleRecord,
  RoleRecordShape,
  afterBeginning,
  afterDelivery,
  afterHistory,
  instanceIn,
  leftActive,
  noRecord,
  recordOf,
} from '../../cluster/gate/roles.ts'
import { type Cluster, ClusterShape, type RoleConfirmation } from '../../cluster/messages.ts'
import { promotable, sized, withOnFail } from '../../cluster/models/cibs.ts'
import { jobFor } from '../../cluster/models/gate-rules.ts'
import { probe } from '../../cluster/models/world.ts'
import {
  type AgentResult,
  type Instance,
  type Job,
  type NodeHistory,
  NodeHistoryShape,
  emptyHistory,
  historyOf,
  outcome,
  withAgentResult,
  withPendingOperation,
  withoutHistory,
} from '../../cluster/outcomes.ts'
import { asOnline } from '../../cluster/peers.ts'
import { $hashes } from '../../hashes.ts'
import type { FailCountEntry, History, OpHistoryEntry } from '../../policy/cib.ts'
import {
  exitError,
  exitNotInstalled,
  exitOk,
  monitorFindings,
  statusDone,
  taskDemote,
  taskMonitor,
  taskPromote,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import { promoted, started, stopped } from '../../policy/state.ts'

/**
 * Checks the gate's role of one instance against its true role, under any sequence of actions, results and commands.
 *
 * Agents may fail in any way and at any point, but a success and the role that a monitor reports are true. So is a confirmation.
 */

const file = 'spec/cluster/models/gate-roles.mu'
const { itemAt, min, replaceAt } = partialOps(file)

export type AgentConduct = 'Works' | 'FailsEarly' | 'FailsLate' | 'IsMissing'

export type RoleEvent =
  | 'Refreshed'
  | 'HistoryDeleted'
  | 'HistoryReported'
  | 'DaemonRestarted'
  | 'FolderLost'
  | 'MachineFenced'
  | 'StoppedByHand'
  | 'DemotedByHand'
  | 'StartedUnseen'

/**
 * If the command or the result is `lost`, the ring or the satellite's session ends, and the node reports its history.
 */
export type ActionBegins = Rec & { readonly kind: 'ActionBegins'; readonly task: string; readonly lost: boolean }

export type ActionEnds = Rec & { readonly kind: 'ActionEnds'; readonly conduct: AgentConduct; readonly lost: boolean }

export type MonitorRuns = Rec & { readonly kind: 'MonitorRuns'; readonly works: boolean }

export type RoleEventOccurs = Rec & { readonly kind: 'RoleEventOccurs'; readonly event: RoleEvent }

export type OperatorConfirms = Rec & { readonly kind: 'OperatorConfirms'; readonly role: number }

export const AgentConductShape: EnumShape = {
  kind: 'enum',
  name: 'AgentConduct',
  cases: [
    { name: 'Works', fields: [] },
    { name: 'FailsEarly', fields: [] },
    { name: 'FailsLate', fields: [] },
    { name: 'IsMissing', fields: [] },
  ],
}

export const RoleEventShape: EnumShape = {
  kind: 'enum',
  name: 'RoleEvent',
  cases: [
    { name: 'Refreshed', fields: [] },
    { name: 'HistoryDeleted', fields: [] },
    { name: 'HistoryReported', fields: [] },
    { name: 'DaemonRestarted', fields: [] },
    { name: 'FolderLost', fields: [] },
    { name: 'MachineFenced', fields: [] },
    { name: 'StoppedByHand', fields: [] },
    { name: 'DemotedByHand', fields: [] },
    { name: 'StartedUnseen', fields: [] },
  ],
}

export const ActionBeginsShape: RecordShape = {
  kind: 'record',
  name: 'ActionBegins',
  tag: true,
  fields: [{ name: 'task', shape: { kind: 'text' } }, { name: 'lost', shape: { kind: 'bool' } }],
}

export const ActionEndsShape: RecordShape = {
  kind: 'record',
  name: 'ActionEnds',
  tag: true,
  fields: [{ name: 'conduct', shape: AgentConductShape }, { name: 'lost', shape: { kind: 'bool' } }],
}

export const MonitorRunsShape: RecordShape = {
  kind: 'record',
  name: 'MonitorRuns',
  tag: true,
  fields: [{ name: 'works', shape: { kind: 'bool' } }],
}

export const RoleEventOccursShape: RecordShape = {
  kind: 'record',
  name: 'RoleEventOccurs',
  tag: true,
  fields: [{ name: 'event', shape: RoleEventShape }],
}

export const OperatorConfirmsShape: RecordShape = {
  kind: 'record',
  name: 'OperatorConfirms',
  tag: true,
  fields: [{ name: 'role', shape: { kind: 'int' } }],
}

const CleanupRequest$ = maker<CleanupRequest>('resource', 'node', 'alone', 'refresh', 'task', 'interval')
const RoleReport$ = maker<RoleReport>('roles', 'mayHaveForgotten')
const RoleConfirmation$ = maker<RoleConfirmation>('resource', 'number', 'node', 'role')
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const GateView$ = maker<GateView>('cluster', 'rebooting', 'excused', 'memory', 'roles')
const Slot$ = maker<Slot>('node', 'number')

const AgentConduct$Works$FailsLate = setOf<AgentConduct>(['Works', 'FailsLate'])

export function blockingClone(count: number): Cluster {
  return withOnFail(withOnFail(promotable(sized(count), false), taskStop, 0, 'block'), taskMonitor, 1000, 'ignore')
}

export function monitorCodeOf(role: number): number {
  return min(
    setOf<number>(
      pairs(monitorFindings).filter(([code, finding]) => finding.role === role).map(([code, finding]) => code),
    ),
    '27:36',
  )
}

export interface RoleWitnessConfig {
  readonly cluster: Cluster
  /** Whether the operator may confirm a role that the instance exceeds. */
  readonly errs: boolean
}

export interface RoleWitnessState {
  readonly truth: number
  readonly history: NodeHistory
  readonly record: RoleRecord
  /** The executor's queue. A stop may wait behind another action. */
  readonly queue: List<string>
  /** The instance was started outside the cluster, and has not been probed since. */
  readonly isUnseen: boolean
  readonly armed: SortedSet<Named>
}

type RoleWitnessGiven = Given<RoleWitnessConfig>
type RoleWitnessReading = Reading<RoleWitnessConfig, RoleWitnessState>
type RoleWitnessWork = Work<RoleWitnessConfig, RoleWitnessState>

/** The state before `start`. */
function fresh(): RoleWitnessState {
  return {
    truth: stopped,
    history: emptyHistory,
    record: noRecord,
    queue: List.of<string>(),
    isUnseen: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: RoleWitnessState): Open<RoleWitnessState> {
  return {
    truth: state.truth,
    history: state.history,
    record: state.record,
    queue: state.queue,
    isUnseen: state.isUnseen,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<RoleWitnessWork> {
  return match<string, Reaction<RoleWitnessWork>>(name)
    .with('start', () => () => {})
    .with('ActionBegins', () => (x, { body }) => onActionBegins(x, body as ActionBegins))
    .with('ActionEnds', () => (x, { body }) => onActionEnds(x, body as ActionEnds))
    .with('MonitorRuns', () => (x, { body }) => onMonitorRuns(x, body as MonitorRuns))
    .with('RoleEventOccurs', () => (x, { body }) => onRoleEventOccurs(x, body as RoleEventOccurs))
    .with('OperatorConfirms', () => (x, { body }) => onOperatorConfirms(x, body as OperatorConfirms))
    .otherwise(() => ignoring('not handled here'))
}

function onActionBegins(x: RoleWitnessWork, { task, lost }: ActionBegins): void {
  const { self, state } = x
  if (!x.asked(10, !state.isUnseen)) return x.refuse(10) // the probe comes first
  // only a stop overtakes
  if (!x.asked(
    11,
    size(state.queue) === 0 || task === taskStop && itemAt(state.queue, size(state.queue) - 1, '78:46') !== taskStop,
  )) return x.refuse(11)
  // the gate refuses it
  if (!x.asked(
    12,
    !isActivation(jobFor(task)) || refusalOf(view(x), self, jobFor(task), self) === null,
  )) return x.refuse(12)
  state.record = x.wrote(13, afterBeginning(state.record, task, false))
  if (x.asked(14, lost)) {
    reconcile(x)
  } else {
    state.history = x.wrote(15, withPendingOperation(state.history, jobFor(task)))
    state.queue = x.wrote(16, append(state.queue, task))
    takeRole(x, task)
  }
}

function onActionEnds(x: RoleWitnessWork, { conduct, lost }: ActionEnds): void {
  const { state } = x
  if (!x.asked(17, first(state.queue) !== null)) return x.refuse(17) // no action is in flight
  const task = first(state.queue)
  if (task !== null) {
    // an agent is assumed to be installed where its resource was started by hand
    if (!x.asked(18, !(state.isUnseen && conduct === 'IsMissing'))) return x.refuse(18)
    state.queue = x.wrote(19, drop(state.queue, 1))
    state.isUnseen = x.wrote(20, false)
    if (x.asked(21, among<AgentConduct>(conduct, 'Works', 'FailsLate'))) {
      takeRole(x, task)
      state.truth = x.wrote(
        22,
        Math.min(
          state.truth,
          get(mapOf<string, number>([[taskStop, stopped], [taskDemote, started]]), task) ?? promoted,
        ),
      )
    }
    const success: number = task === taskMonitor ? monitorCodeOf(state.truth) : exitOk
    end(x, jobFor(task), conduct === 'Works' ? success : conduct === 'IsMissing' ? exitNotInstalled : exitError, lost)
  } else {}
}

/** The result of a monitor for the unpromoted role. */
function onMonitorRuns(x: RoleWitnessWork, { works }: MonitorRuns): void {
  const { state } = x
  // no monitor runs
  if (!x.asked(23, size(state.queue) === 0 && size(historyOf(state.history, probe).outcomes) !== 0)) return x.refuse(23)
  const job = alter(probe, { interval: 1000, expected: exitOk })
  state.history = x.wrote(24, withPendingOperation(state.history, job))
  end(x, job, works ? monitorCodeOf(state.truth) : exitError, false)
}

function onRoleEventOccurs(x: RoleWitnessWork, { event }: RoleEventOccurs): void {
  const { self, state } = x
  if (!x.asked(25, !state.isUnseen)) return x.refuse(25) // the probe comes first
  if (event === 'Refreshed') {
    state.history = x.wrote(
      26,
      afterCleanup(
        state.history,
        CleanupRequest$({ resource: null, node: null, alone: false, refresh: true, task: null, interval: null }),
        null,
      ),
    )
  } else if (event === 'HistoryDeleted') {
    if (x.asked(27, size(state.queue) === 0)) {
      state.history = x.wrote(28, withoutHistory(state.history, probe.name))
    }
  } else if (event === 'HistoryReported') {
    reconcile(x)
  } else if (event === 'DaemonRestarted') {
    restart(x, state.truth > stopped ? leftActive : noRecord)
  } else if (event === 'FolderLost') {
    const reports = mapOf<NodeId, RoleReport>(
      [
        [self, RoleReport$({ roles: emptyMap<NodeId, SortedMap<Instance, RoleRecord>>(), mayHaveForgotten: true })],
        [2, RoleReport$({ roles: table(x), mayHaveForgotten: false })],
      ],
    )
    restart(x, get(rolesOfMember(reports, self, emptySet<string>()), instanceIn(probe)) ?? noRecord)
  } else if (event === 'MachineFenced') {
    state.truth = x.wrote(29, stopped)
    restart(x, noRecord)
  } else if (event === 'StoppedByHand') {
    state.truth = x.wrote(30, stopped)
  } else if (event === 'DemotedByHand') {
    state.truth = x.wrote(31, Math.min(state.truth, started))
  } else {
    if (x.asked(32, size(state.queue) === 0)) {
      state.truth = x.wrote(33, promoted)
      state.isUnseen = x.wrote(34, true)
      state.history = x.wrote(35, withPendingOperation(state.history, probe))
      state.record = x.wrote(36, afterBeginning(state.record, taskMonitor, false))
      state.queue = x.wrote(37, List.of<string>(taskMonitor))
    }
  }
}

function onOperatorConfirms(x: RoleWitnessWork, { role }: OperatorConfirms): void {
  const { config, self, state } = x
  const confirmation = RoleConfirmation$({ resource: probe.name, number: null, node: self, role })
  if (!x.asked(38, state.truth <= role || config.errs)) return x.refuse(38) // the operator has checked
  // the cluster objects
  if (!x.asked(39, objectionTo(confirmation, table(x), view(x).cluster) === null)) return x.refuse(39)
  state.record = x.wrote(
    40,
    recordOf(applyConfirmation(table(x), confirmation, view(x).cluster), self, instanceIn(probe)),
  )
}

function reconcile(x: RoleWitnessWork): void {
  const { config, state } = x
  state.record = x.wrote(0, afterHistory(state.record, historyOf(state.history, probe), config.cluster.cib, true))
}

function takeRole(x: RoleWitnessWork, task: string): void {
  const { state } = x
  state.truth = x.wrote(
    1,
    Math.max(state.truth, get(mapOf<string, number>([[taskStart, started], [taskPromote, promoted]]), task) ?? stopped),
  )
}

function end(x: RoleWitnessWork, job: Job, code: number, lost: boolean): void {
  const { config, state } = x
  state.history = x.wrote(
    2,
    withAgentResult(state.history, job, AgentResult$({ status: statusDone, code, at: 0, reason: '' }), true),
  )
  state.history = x.wrote(3, alter(state.history, { failures: List.of<FailCountEntry>() }))
  state.history = x.wrote(
    4,
    alter(state.history, {
      histories: new List<History>(
        state.history.histories.items.map(
          h => alter(h, { outcomes: new List<OpHistoryEntry>(h.outcomes.items.filter(o => !o.latest)) })
        ),
      ),
    }),
  )
  if (x.asked(5, lost)) {
    reconcile(x)
  } else {
    state.record = x.wrote(
      6,
      afterDelivery(
        state.record,
        outcome(job, statusDone, code, 0, false),
        historyOf(state.history, probe),
        config.cluster.cib,
      ),
    )
  }
}

function restart(x: RoleWitnessWork, known: RoleRecord): void {
  const { state } = x
  state.record = x.wrote(7, known)
  state.history = x.wrote(8, emptyHistory)
  state.queue = x.wrote(9, List.of<string>())
}

function table({ self, state }: RoleWitnessReading): SortedMap<NodeId, SortedMap<Instance, RoleRecord>> {
  return mapOf<NodeId, SortedMap<Instance, RoleRecord>>(
    [[self, mapOf<Instance, RoleRecord>([[instanceIn(probe), state.record]])]],
  )
}

function view(x: RoleWitnessReading): GateView {
  const { config, state } = x
  let cluster: Cluster = config.cluster
  cluster = alter(cluster, { cib: alter(cluster.cib, { quorate: true }) })
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      nodes: replaceAt(cluster.cib.nodes, 0, asOnline(itemAt(cluster.cib.nodes, 0, '68:38'), state.history), '68:5'),
    }),
  })
  return GateView$({
    cluster,
    rebooting: emptySet<NodeId>(),
    excused: emptySet<NodeId>(),
    memory: emptyMemory,
    roles: table(x),
  })
}

function gateRole(x: RoleWitnessReading): number {
  const { config, self } = x
  return highestRoleAt(view(x), limitsOf(config.cluster.cib, probe.name), probe, Slot$({ node: self, number: null }))
}

const settings: Settings<RoleWitnessConfig> = {
  fields: [
    { name: 'cluster', shape: ClusterShape, optional: true },
    { name: 'errs', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    cluster: () => blockingClone(1),
    errs: () => false,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 74, column: 25, text: 'afterHistory(record, historyOf(history, probe), config.cluster.cib, true)', field: 'record' },
  /* 1 */ { kind: 'assign', file, line: 91, column: 5, text: 'truth := max(truth, get({ taskStart: started, taskPromote: promoted }, task) ?? stopped)', field: 'truth' },
  /* 2 */ { kind: 'assign', file, line: 121, column: 5, text: 'history := withAgentResult(history, job, AgentResult(status: statusDone, code: code, at: 0), true)', field: 'history' },
  /* 3 */ { kind: 'assign', file, line: 123, column: 5, text: 'history.failures := []', field: 'history' },
  /* 4 */ { kind: 'assign', file, line: 124, column: 5, text: 'history.histories := [ h with { entries: [o for o in h.entries where not o.isLastFailure] } for h in history.histories ]', field: 'history' },
  /* 5 */ { kind: 'if', file, line: 128, column: 8, text: 'lost' },
  /* 6 */ { kind: 'assign', file, line: 131, column: 7, text: 'record := afterDelivery( record, outcome(job, statusDone, code, 0, false), historyOf(history, probe), config.cluster.cib )', field: 'record' },
  /* 7 */ { kind: 'assign', file, line: 170, column: 5, text: 'record := known', field: 'record' },
  /* 8 */ { kind: 'assign', file, line: 171, column: 5, text: 'history := emptyHistory', field: 'history' },
  /* 9 */ { kind: 'assign', file, line: 172, column: 5, text: 'queue := []', field: 'queue' },
  /* 10 */ { kind: 'when', file, line: 77, column: 10, text: 'not isUnseen', reason: 'the probe comes first' },
  /* 11 */ { kind: 'when', file, line: 78, column: 10, text: 'queue == [] or task == taskStop and queue[size(queue) - 1] != taskStop', reason: 'only a stop overtakes' },
  /* 12 */ { kind: 'when', file, line: 79, column: 10, text: 'not isActivation(jobFor(task)) or refusalOf(view(), self, jobFor(task), self) == None', reason: 'the gate refuses it' },
  /* 13 */ { kind: 'assign', file, line: 81, column: 5, text: 'record := afterBeginning(record, task, false)', field: 'record' },
  /* 14 */ { kind: 'if', file, line: 82, column: 8, text: 'lost' },
  /* 15 */ { kind: 'assign', file, line: 85, column: 7, text: 'history := withPendingOperation(history, jobFor(task))', field: 'history' },
  /* 16 */ { kind: 'assign', file, line: 86, column: 7, text: 'queue := append(queue, task)', field: 'queue' },
  /* 17 */ { kind: 'when', file, line: 95, column: 10, text: 'first(queue) is Some(task)', reason: 'no action is in flight' },
  /* 18 */ { kind: 'when', file, line: 96, column: 10, text: 'not (isUnseen and conduct == IsMissing)', reason: 'an agent is assumed to be installed where its resource was started by hand' },
  /* 19 */ { kind: 'assign', file, line: 98, column: 5, text: 'queue := drop(queue, 1)', field: 'queue' },
  /* 20 */ { kind: 'assign', file, line: 99, column: 5, text: 'isUnseen := false', field: 'isUnseen' },
  /* 21 */ { kind: 'if', file, line: 100, column: 8, text: 'conduct in { Works, FailsLate }' },
  /* 22 */ { kind: 'assign', file, line: 102, column: 7, text: 'truth := min(truth, get({ taskStop: stopped, taskDemote: started }, task) ?? promoted)', field: 'truth' },
  /* 23 */ { kind: 'when', file, line: 114, column: 10, text: 'queue == [] and historyOf(history, probe).entries != []', reason: 'no monitor runs' },
  /* 24 */ { kind: 'assign', file, line: 116, column: 5, text: 'history := withPendingOperation(history, job)', field: 'history' },
  /* 25 */ { kind: 'when', file, line: 141, column: 10, text: 'not isUnseen', reason: 'the probe comes first' },
  /* 26 */ { kind: 'assign', file, line: 143, column: 20, text: 'history := afterCleanup(history, CleanupRequest(refresh: true), None)', field: 'history' },
  /* 27 */ { kind: 'if', file, line: 144, column: 28, text: 'queue == []' },
  /* 28 */ { kind: 'assign', file, line: 144, column: 42, text: 'history := withoutHistory(history, probe.name)', field: 'history' },
  /* 29 */ { kind: 'assign', file, line: 155, column: 9, text: 'truth := stopped', field: 'truth' },
  /* 30 */ { kind: 'assign', file, line: 158, column: 24, text: 'truth := stopped', field: 'truth' },
  /* 31 */ { kind: 'assign', file, line: 159, column: 24, text: 'truth := min(truth, started)', field: 'truth' },
  /* 32 */ { kind: 'if', file, line: 160, column: 27, text: 'queue == []' },
  /* 33 */ { kind: 'assign', file, line: 161, column: 9, text: 'truth := promoted', field: 'truth' },
  /* 34 */ { kind: 'assign', file, line: 162, column: 9, text: 'isUnseen := true', field: 'isUnseen' },
  /* 35 */ { kind: 'assign', file, line: 163, column: 9, text: 'history := withPendingOperation(history, probe)', field: 'history' },
  /* 36 */ { kind: 'assign', file, line: 164, column: 9, text: 'record := afterBeginning(record, taskMonitor, false)', field: 'record' },
  /* 37 */ { kind: 'assign', file, line: 165, column: 9, text: 'queue := [taskMonitor]', field: 'queue' },
  /* 38 */ { kind: 'when', file, line: 177, column: 10, text: 'truth <= role or config.errs', reason: 'the operator has checked' },
  /* 39 */ { kind: 'when', file, line: 178, column: 10, text: 'objectionTo(confirmation, table(), view().cluster) == None', reason: 'the cluster objects' },
  /* 40 */ { kind: 'assign', file, line: 179, column: 5, text: 'record := recordOf(applyConfirmation(table(), confirmation, view().cluster), self, instanceIn(probe))', field: 'record' },
]

const rules: Rules<RoleWitnessConfig, RoleWitnessState> = {
  state: [
    { name: 'truth', shape: { kind: 'int' }, durable: false },
    { name: 'history', shape: NodeHistoryShape, durable: false },
    { name: 'record', shape: RoleRecordShape, durable: false },
    { name: 'queue', shape: { kind: 'list', of: { kind: 'text' } }, durable: false },
    { name: 'isUnseen', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<RoleWitnessState, Open<RoleWitnessState>>(before, write),
}

export const RoleWitness: Machine<RoleWitnessConfig, RoleWitnessState, {
  hears: ActionBegins | ActionEnds | MonitorRuns | RoleEventOccurs | OperatorConfirms,
  emits: never,
  messages: never,
}> = {
  kind: 'machine',
  name: 'RoleWitness',
  module: 'cluster/models/gate-roles',
  hash: $hashes['cluster/models/gate-roles.RoleWitness'],
  imports: '826cc97fefd6f1d4',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ActionBeginsShape, ActionEndsShape, MonitorRunsShape, RoleEventOccursShape, OperatorConfirmsShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
