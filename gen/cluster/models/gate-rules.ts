// Written by `npm run gen` from spec/cluster/models/gate-rules.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, concat, dropKeys, emptyMap, emptySet, get, negate, pairs, size, union } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type CleanupRequest, afterCleanup } from '../../cluster/cleanup.ts'
import { type GateView, type Refusal, refusalOf } from '../../cluster/gate.ts'
import { type Objection, applyConfirmation, objectionTo } from '../../cluster/gate/confirmation.ts'
import {
  type Slot,
  emptyMemory,
  rememberDoubts,
  rememberOperation,
  rememberTransition,
} from '../../cluster/gate/memory.ts'
import { type RoleReport, rolesOfAbsent, rolesOfMember } from '../../cluster/gate/role-reports.ts'
import {
  type RoleBasis,
  type RoleRecord,
  afterBeginning,
  afterHistory,
  expectingArrival,
  instanceIn,
  recordOf,
  setRecord,
} from '../../cluster/gate/roles.ts'
import { type Cluster, type RoleConfirmation, booleanValue } from '../../cluster/messages.ts'
import { type Route, withMigrationRoute } from '../../cluster/migration.ts'
import {
  frozen,
  preferring,
  promotable,
  set,
  sized,
  ticketed,
  value,
  withOnFail,
  withOption,
  withQuorumPolicy,
  withResourceOption,
} from '../../cluster/models/cibs.ts'
import { migrating } from '../../cluster/models/migration.ts'
import { numeric } from '../../cluster/models/pairwise/features.ts'
import { withReplica } from '../../cluster/models/unowned.ts'
import { probe } from '../../cluster/models/world.ts'
import {
  type AgentResult,
  type Instance,
  type Job,
  type NodeHistory,
  emptyHistory,
  historyOf,
  nodeHistoryOf,
  withAgentResult,
  withPendingOperation,
} from '../../cluster/outcomes.ts'
import { type Absence, asLost, asOnline, asShutDown, withNodeHistory } from '../../cluster/peers.ts'
import { $hashes } from '../../hashes.ts'
import type { Constraint, History, NodeEntry } from '../../policy/cib.ts'
import {
  exitError,
  exitInvalidParameter,
  exitNotInstalled,
  exitNotRunning,
  exitOk,
  statusDone,
  taskDemote,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskPromote,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import { infinity } from '../../policy/scores.ts'
import { promoted, started, stopped } from '../../policy/state.ts'
import type { Value } from '../../policy/values.ts'

/**
 * Examples for the clauses of `cluster/gate` that need other clusters or actions than those of cluster/models/gate. Each pairs a refusal
 * with the nearest case that is admitted.
 */

const file = 'spec/cluster/models/gate-rules.mu'
const { itemAt, replaceAt, valueAt } = partialOps(file)

export type AskGate = Rec & { readonly kind: 'AskGate' }

export const AskGateShape: RecordShape = { kind: 'record', name: 'AskGate', tag: true, fields: [] }

const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')
const GateView$ = maker<GateView>('cluster', 'rebooting', 'excused', 'memory', 'roles')
const Route$ = maker<Route>('source', 'target')
const RscLocation$ = maker<Constraint>('kind', '_1')
const NotConfigured$ = maker<Refusal>('kind')
const NotMigratable$ = maker<Refusal>('kind')
const NoMigrationToComplete$ = maker<Refusal>('kind')
const NodeUnavailable$ = maker<Refusal>('kind')
const ActionPending$ = maker<Refusal>('kind')
const WrongRole$ = maker<Refusal>('kind')
const WithoutTicket$ = maker<Refusal>('kind', 'ticket')
const TicketIsGranted$ = maker<Refusal>('kind', 'ticket')
const WithoutQuorum$ = maker<Refusal>('kind')
const MayBeActiveOn$ = maker<Refusal>('kind', 'nodes')
const CleanupRequest$ = maker<CleanupRequest>('resource', 'node', 'alone', 'refresh', 'task', 'interval')
const RoleConfirmation$ = maker<RoleConfirmation>('resource', 'number', 'node', 'role')
const FromResults$ = maker<RoleBasis>('kind')
const RoleRecord$ = maker<RoleRecord>('role', 'basis')
const RoleReport$ = maker<RoleReport>('roles', 'mayHaveForgotten')
const Absence$ = maker<Absence>('seq', 'clean', 'active')
const ArrivalExpected$ = maker<RoleBasis>('kind')

export function jobFor(task: string): Job {
  return task === taskMonitor ? probe : alter(probe, { task, expected: exitOk })
}

/** A quorate cluster that has found `web` stopped on all nodes. */
export function probed(given2: Cluster): GateView {
  const history = withAgentResult(
    emptyHistory,
    probe,
    AgentResult$({ status: statusDone, code: exitNotRunning, at: 0, reason: '' }),
    true,
  )
  const cib = alter(given2.cib, {
    quorate: true,
    nodes: new List<NodeEntry>(given2.cib.nodes.items.map(n => asOnline(n, history))),
  })
  return GateView$({
    cluster: alter(given2, { cib }),
    rebooting: emptySet<NodeId>(),
    excused: emptySet<NodeId>(),
    memory: emptyMemory,
    roles: emptyMap<NodeId, SortedMap<Instance, RoleRecord>>(),
  })
}

/** Records an operation, which is pending if it has no exit code. A migration goes to node 2. */
export function ran(view: GateView, node: NodeId, task: string, code: number | null): GateView {
  let view2: GateView = view
  const h = valueAt(view2.cluster.hosts, node, '38:11')
  const job = jobFor(task)
  view2 = alter(view2, {
    memory: rememberOperation(view2.memory, view2.cluster, job, task === taskMigrateTo ? 2 : node),
  })
  let history: NodeHistory = withPendingOperation(nodeHistoryOf(itemAt(view2.cluster.cib.nodes, h, '41:52')), job)
  if (task === taskMigrateTo) {
    history = withMigrationRoute(history, job, Route$({ source: 'a', target: 'b' }), view2.cluster.cib)
  }
  if (code !== null) {
    history = withAgentResult(history, job, AgentResult$({ status: statusDone, code, at: 0, reason: '' }), true)
  } else {}
  view2 = alter(view2, {
    cluster: alter(view2.cluster, {
      cib: alter(view2.cluster.cib, {
        nodes: replaceAt(
          view2.cluster.cib.nodes,
          h,
          withNodeHistory(itemAt(view2.cluster.cib.nodes, h, '48:48'), history),
          '48:3',
        ),
      }),
    }),
  })
  const i = instanceIn(job)
  let table: SortedMap<NodeId, SortedMap<Instance, RoleRecord>> = view2.roles
  const mayArrive = (get(view2.memory.unverified, job.name) ?? emptySet<Slot>()).items.some(slot => slot.node === node)
  const begun = afterBeginning(recordOf(table, node, i), task, mayArrive)
  table = setRecord(table, node, i, afterHistory(begun, historyOf(history, job), view2.cluster.cib, true))
  if (task === taskMigrateTo) {
    table = setRecord(table, 2, i, expectingArrival(recordOf(table, 2, i)))
  }
  view2 = alter(view2, { roles: table })
  return view2
}

export function running(given2: Cluster): GateView {
  return ran(probed(given2), 1, taskStart, exitOk)
}

export function thirdLost(view: GateView): GateView {
  let view2: GateView = view
  view2 = alter(view2, {
    cluster: alter(view2.cluster, {
      cib: alter(view2.cluster.cib, {
        nodes: replaceAt(view2.cluster.cib.nodes, 2, asLost(itemAt(view2.cluster.cib.nodes, 2, '60:39')), '60:3'),
      }),
    }),
  })
  return view2
}

export function thirdShutDown(view: GateView): GateView {
  let view2: GateView = view
  view2 = alter(view2, {
    cluster: alter(view2.cluster, {
      cib: alter(view2.cluster.cib, {
        nodes: replaceAt(view2.cluster.cib.nodes, 2, asShutDown(itemAt(view2.cluster.cib.nodes, 2, '63:43')), '63:3'),
      }),
    }),
  })
  return view2
}

export function thirdUnprobed(view: GateView): GateView {
  let view2: GateView = view
  view2 = alter(view2, {
    cluster: alter(view2.cluster, {
      cib: alter(view2.cluster.cib, {
        nodes: replaceAt(
          view2.cluster.cib.nodes,
          2,
          asOnline(itemAt(view2.cluster.cib.nodes, 2, '66:41'), emptyHistory),
          '66:3',
        ),
      }),
    }),
  })
  return view2
}

export function withTicket(view: GateView, standby: boolean): GateView {
  let view2: GateView = view
  view2 = alter(view2, {
    cluster: alter(view2.cluster, {
      cib: alter(view2.cluster.cib, { tickets: mapOf<string, boolean>([['shop', standby]]) }),
    }),
  })
  return view2
}

export function inDoubt(view: GateView): GateView {
  let view2: GateView = view
  view2 = alter(view2, {
    memory: rememberDoubts(view2.memory, view2.cluster.cib, setOf<string>(['web']), setOf<NodeId>([1, 2])),
  })
  return view2
}

/** Node 3 and the quorum are lost, and a transition has stopped or demoted `web` on node 1. */
export function recovering(view: GateView, task: string, newcomers: SortedSet<NodeId>): GateView {
  let view2: GateView = view
  view2 = thirdLost(view2)
  view2 = alter(view2, { cluster: alter(view2.cluster, { cib: alter(view2.cluster.cib, { quorate: false }) }) })
  view2 = alter(view2, { memory: rememberTransition(view2.memory, view2.cluster, newcomers) })
  view2 = ran(view2, 1, task, exitOk)
  return view2
}

/** Node 3 is a satellite, for which `web` has a location. */
export function located(score: number, discovery: string): Cluster {
  let cluster: Cluster = preferring(sized(3), 0, 'c')
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      nodes: replaceAt(
        cluster.cib.nodes,
        2,
        alter(itemAt(cluster.cib.nodes, 2, '86:3'), {
          permanent: concat(
            itemAt(cluster.cib.nodes, 2, '86:37').permanent,
            set(mapOf<string, Value>([['#satellite', booleanValue(true)]])),
          ),
        }),
        '86:3',
      ),
    }),
  })
  const it = itemAt(cluster.cib.constraints, 0, '87:6')
  if (it.kind === 'Places') {
    const { _1: l } = it
    const location = alter(l, { score, discovery })
    cluster = alter(cluster, {
      cib: alter(cluster.cib, { constraints: List.of<Constraint>(RscLocation$({ kind: 'Places', _1: location })) }),
    })
  } else {}
  return cluster
}

export function twoOfThree(unique: boolean): Cluster {
  let cluster: Cluster = promotable(sized(3), false)
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      resources: replaceAt(
        cluster.cib.resources,
        0,
        alter(itemAt(cluster.cib.resources, 0, '95:3'), {
          meta: set(mapOf<string, Value>([['clone-max', numeric(2)], ['globally-unique', booleanValue(unique)]])),
        }),
        '95:3',
      ),
    }),
  })
  return cluster
}

export function verdict(view: GateView, node: NodeId, task: string): Refusal | null {
  return refusalOf(view, node, jobFor(task), task === taskMigrateTo ? 2 : node)
}

export function startOf(view: GateView, name2: string, number2: number | null): Refusal | null {
  return refusalOf(view, 1, alter(jobFor(taskStart), { name: name2, number: number2 }), 1)
}

/** A refusal, the one that is expected, and the verdict on the case that must be admitted. */
export function differ(refused: Refusal | null, expected: Refusal, admitted: Refusal | null): boolean {
  return same(refused, expected) && admitted === null
}

export function wrongExamples(): SortedSet<string> {
  const plain = probed(sized(3))
  const guest = running(migrating(sized(3)))
  const master = ran(running(promotable(sized(3), false)), 2, taskStart, exitOk)
  const needing = probed(ticketed(sized(3), 'stop'))
  const banned = probed(located(negate(infinity), 'always'))
  const held = running(frozen(sized(3)))
  const unfenced = ran(running(withOption(promotable(sized(3), false), 'stonith-enabled', false)), 2, taskStart, exitOk)
  const examples = mapOf<string, boolean>(
    [
      [
        'another agent',
        differ(
          refusalOf(plain, 1, alter(jobFor(taskStart), { type: 'Other' }), 1),
          NotConfigured$({ kind: 'NotConfigured' }),
          verdict(plain, 1, taskStart),
        ),
      ],
      [
        'an instance beyond clone-max',
        same(startOf(probed(twoOfThree(true)), 'web', 2), NotConfigured$({ kind: 'NotConfigured' })),
      ],
      [
        'a promotion of a primitive',
        differ(
          verdict(guest, 1, taskPromote),
          NotConfigured$({ kind: 'NotConfigured' }),
          verdict(master, 1, taskPromote),
        ),
      ],
      [
        'no allow-migrate',
        differ(
          verdict(running(sized(3)), 1, taskMigrateTo),
          NotMigratable$({ kind: 'NotMigratable' }),
          verdict(guest, 1, taskMigrateTo),
        ),
      ],
      [
        'a migration with a ticket',
        same(
          verdict(withTicket(running(migrating(ticketed(sized(3), 'stop'))), false), 1, taskMigrateTo),
          NotMigratable$({ kind: 'NotMigratable' }),
        ),
      ],
      [
        'a failed first half',
        differ(
          verdict(ran(guest, 1, taskMigrateTo, exitError), 2, taskMigrateFrom),
          NoMigrationToComplete$({ kind: 'NoMigrationToComplete' }),
          verdict(ran(guest, 1, taskMigrateTo, exitOk), 2, taskMigrateFrom),
        ),
      ],
      [
        'an offline node',
        differ(
          verdict(thirdShutDown(plain), 3, taskStart),
          NodeUnavailable$({ kind: 'NodeUnavailable' }),
          verdict(thirdShutDown(plain), 1, taskStart),
        ),
      ],
      [
        'a rebooting node',
        same(
          verdict(alter(plain, { rebooting: setOf<NodeId>([1]) }), 1, taskStart),
          NodeUnavailable$({ kind: 'NodeUnavailable' }),
        ),
      ],
      [
        'a banned satellite',
        differ(
          verdict(banned, 3, taskStart),
          NodeUnavailable$({ kind: 'NodeUnavailable' }),
          verdict(probed(located(0, 'exclusive')), 3, taskStart),
        ),
      ],
      [
        'a pending stop',
        same(verdict(ran(guest, 1, taskStop, null), 1, taskStart), ActionPending$({ kind: 'ActionPending' })),
      ],
      ['a promotion without a start', same(verdict(master, 3, taskPromote), WrongRole$({ kind: 'WrongRole' }))],
      [
        'a ticket on standby',
        differ(
          verdict(withTicket(needing, true), 1, taskStart),
          WithoutTicket$({ kind: 'WithoutTicket', ticket: 'shop' }),
          verdict(withTicket(needing, false), 1, taskStart),
        ),
      ],
      [
        'a granted ticket',
        same(
          startOf(withTicket(probed(withReplica(sized(3))), false), 'replica', null),
          TicketIsGranted$({ kind: 'TicketIsGranted', ticket: 'shop' }),
        ),
      ],
      [
        'a failed probe without quorum',
        differ(
          verdict(recovering(ran(held, 1, taskMonitor, exitError), taskStop, emptySet<NodeId>()), 1, taskStart),
          WithoutQuorum$({ kind: 'WithoutQuorum' }),
          verdict(recovering(held, taskStop, emptySet<NodeId>()), 2, taskStart),
        ),
      ],
      [
        'a promotion under demote',
        same(
          verdict(
            recovering(
              ran(running(withQuorumPolicy(promotable(sized(3), false), 'demote')), 1, taskPromote, exitOk),
              taskDemote,
              emptySet<NodeId>(),
            ),
            1,
            taskPromote,
          ),
          WithoutQuorum$({ kind: 'WithoutQuorum' }),
        ),
      ],
      [
        'a newcomer',
        differ(
          verdict(recovering(held, taskStop, setOf<NodeId>([2])), 2, taskStart),
          WithoutQuorum$({ kind: 'WithoutQuorum' }),
          verdict(recovering(held, taskStop, setOf<NodeId>([1])), 1, taskStart),
        ),
      ],
      [
        'a further instance without quorum',
        differ(
          verdict(recovering(running(frozen(twoOfThree(false))), taskStart, emptySet<NodeId>()), 2, taskStart),
          MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>([1]) }),
          verdict(running(twoOfThree(false)), 2, taskStart),
        ),
      ],
      [
        'a lost node',
        differ(
          verdict(thirdLost(plain), 1, taskStart),
          MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>([3]) }),
          verdict(
            thirdLost(probed(withResourceOption(sized(3), 'requires', value('quorum', null, null)))),
            1,
            taskStart,
          ),
        ),
      ],
      [
        'a satellite in its grace period',
        differ(
          verdict(alter(thirdLost(plain), { excused: setOf<NodeId>([3]) }), 1, taskStart),
          MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>([3]) }),
          verdict(alter(thirdLost(banned), { excused: setOf<NodeId>([3]) }), 1, taskStart),
        ),
      ],
      [
        'an unprobed node',
        differ(
          verdict(thirdUnprobed(plain), 1, taskStart),
          MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>([3]) }),
          verdict(thirdUnprobed(probed(located(0, 'never'))), 1, taskStart),
        ),
      ],
      [
        'a resource in a container',
        verdict(thirdUnprobed(probed(withResourceOption(sized(3), '#container', numeric(0)))), 1, taskStart) === null,
      ],
      [
        'a failed probe',
        differ(
          verdict(ran(plain, 2, taskMonitor, exitError), 1, taskStart),
          MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>([2]) }),
          verdict(ran(plain, 2, taskMonitor, exitNotInstalled), 1, taskStart),
        ),
      ],
      [
        'a probe before the fencing of a possible source',
        differ(
          verdict(thirdShutDown(ran(thirdLost(inDoubt(plain)), 2, taskMonitor, exitNotRunning)), 1, taskStart),
          MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>([2]) }),
          verdict(ran(inDoubt(plain), 2, taskMonitor, exitNotRunning), 1, taskStart),
        ),
      ],
      [
        'the ends of a failed migration',
        differ(
          verdict(ran(running(twoOfThree(false)), 1, taskMigrateTo, exitError), 3, taskStart),
          MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>([1, 2]) }),
          verdict(ran(running(twoOfThree(false)), 1, taskMigrateTo, null), 3, taskStart),
        ),
      ],
      [
        'a failed demotion',
        differ(
          verdict(ran(master, 1, taskDemote, exitError), 2, taskPromote),
          MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>([1]) }),
          verdict(ran(master, 1, taskDemote, exitOk), 2, taskPromote),
        ),
      ],
      [
        'a failed stop after a failed demotion',
        differ(
          verdict(ran(ran(unfenced, 1, taskDemote, exitError), 1, taskStop, exitError), 2, taskPromote),
          MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>([1]) }),
          verdict(ran(unfenced, 1, taskStop, exitError), 2, taskPromote),
        ),
      ],
    ],
  )
  return setOf<string>(pairs(examples).filter(([name2, right]) => !right).map(([name2, right]) => name2))
}

export function firstRefreshed(view: GateView): GateView {
  let view2: GateView = view
  const node = itemAt(view2.cluster.cib.nodes, 0, '245:14')
  view2 = alter(view2, {
    cluster: alter(view2.cluster, {
      cib: alter(view2.cluster.cib, {
        nodes: replaceAt(
          view2.cluster.cib.nodes,
          0,
          withNodeHistory(
            node,
            afterCleanup(
              nodeHistoryOf(node),
              CleanupRequest$({ resource: null, node: null, alone: false, refresh: true, task: null, interval: null }),
              null,
            ),
          ),
          '246:3',
        ),
      }),
    }),
  })
  return view2
}

export function reprobed(view: GateView, code: number): GateView {
  return ran(firstRefreshed(view), 1, taskMonitor, code)
}

export function claim(node: NodeId, role: number): RoleConfirmation {
  return RoleConfirmation$({ resource: 'web', number: null, node, role })
}

export function confirmed(view: GateView, role: number): GateView {
  let view2: GateView = view
  view2 = alter(view2, { roles: applyConfirmation(view2.roles, claim(1, role), view2.cluster) })
  return view2
}

export function objectionOn(view: GateView, node: NodeId): Objection | null {
  return objectionTo(claim(node, stopped), view.roles, view.cluster)
}

/**
 * Whether node 3 is refused an action for the sake of this holder, and only because the gate has recorded its role.
 */
export function isRemembered(view: GateView, task: string, holder: NodeId): boolean {
  return differ(
    refusalOf(view, 3, jobFor(task), 3),
    MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>([holder]) }),
    refusalOf(alter(view, { roles: dropKeys(view.roles, setOf<NodeId>([holder])) }), 3, jobFor(task), 3),
  )
}

/** Only the gate knows of this instance on node 2. */
export function withNumbered(view: GateView, number2: number): GateView {
  let view2: GateView = view
  const instance = alter(instanceIn(probe), { number: number2 })
  view2 = alter(view2, {
    roles: mapOf<NodeId, SortedMap<Instance, RoleRecord>>(
      [
        [
          2,
          mapOf<Instance, RoleRecord>(
            [[instance, RoleRecord$({ role: started, basis: FromResults$({ kind: 'FromResults' }) })]],
          ),
        ],
      ],
    ),
  })
  return view2
}

export function reportOfThird(role: number, basis: RoleBasis): RoleReport {
  return RoleReport$({
    roles: mapOf<NodeId, SortedMap<Instance, RoleRecord>>(
      [[3, mapOf<Instance, RoleRecord>([[instanceIn(probe), RoleRecord$({ role, basis })]])]],
    ),
    mayHaveForgotten: false,
  })
}

/** Whether node 1's record of the absent node 3 from ring 4 survives, if node 2 has none. */
export function outweighs(seq: number, clean: boolean): boolean {
  return size(
    rolesOfAbsent(
      mapOf<NodeId, RoleReport>([[1, reportOfThird(promoted, FromResults$({ kind: 'FromResults' }))]]),
      3,
      mapOf<NodeId, Absence>(
        [
          [1, Absence$({ seq: 4, clean: false, active: List.of<History>() })],
          [2, Absence$({ seq, clean, active: List.of<History>() })],
        ],
      ),
    ),
  ) !==
    0
}

export function wrongRoleExamples(): SortedSet<string> {
  const clone = ran(running(withOnFail(promotable(sized(3), false), taskStop, 0, 'block')), 3, taskStart, exitOk)
  const primary = ran(clone, 1, taskPromote, exitOk)
  const blocked = ran(reprobed(primary, exitError), 1, taskStop, exitError)
  const plain = running(sized(3))
  const missing = reprobed(plain, exitNotInstalled)
  const leaving = ran(running(migrating(sized(3))), 1, taskMigrateTo, null)
  const unprobed = ran(
    running(withOption(promotable(sized(3), false), 'enable-startup-probes', false)),
    1,
    taskPromote,
    exitOk,
  )
  const examples = mapOf<string, boolean>(
    [
      ['a failed probe and a blocked stop', isRemembered(blocked, taskPromote, 1)],
      [
        'a blocked stop after a demotion',
        verdict(ran(ran(primary, 1, taskDemote, exitOk), 1, taskStop, exitError), 3, taskPromote) === null,
      ],
      [
        'a missing agent',
        isRemembered(reprobed(primary, exitNotInstalled), taskPromote, 1) && isRemembered(missing, taskStart, 1),
      ],
      ['rejected parameters', isRemembered(reprobed(plain, exitInvalidParameter), taskStart, 1)],
      [
        'an ignored recurring monitor',
        isRemembered(reprobed(probed(withOnFail(sized(3), taskMonitor, 1000, 'ignore')), exitError), taskStart, 1),
      ],
      [
        'an ignored probe',
        isRemembered(reprobed(running(withOnFail(sized(3), taskMonitor, 0, 'ignore')), exitError), taskStart, 1),
      ],
      [
        'an ignored stop',
        verdict(ran(running(withOnFail(sized(3), taskStop, 0, 'ignore')), 1, taskStop, exitError), 3, taskStart) ===
          null,
      ],
      [
        'a refresh without probes',
        isRemembered(firstRefreshed(running(withOption(sized(3), 'enable-startup-probes', false))), taskStart, 1),
      ],
      [
        'a start of a promoted instance',
        differ(
          verdict(unprobed, 1, taskStart),
          WrongRole$({ kind: 'WrongRole' }),
          verdict(firstRefreshed(unprobed), 1, taskStart),
        ),
      ],
      [
        'requires=quorum',
        isRemembered(running(withResourceOption(sized(3), 'requires', value('quorum', null, null))), taskStart, 1),
      ],
      [
        'a missing agent after a migration',
        isRemembered(
          ran(ran(ran(leaving, 2, taskMonitor, exitNotRunning), 1, taskStop, exitOk), 2, taskMonitor, exitNotInstalled),
          taskStart,
          2,
        ),
      ],
      ['a number that is no longer configured', isRemembered(withNumbered(probed(sized(3)), 0), taskStart, 2)],
      [
        'an instance beyond clone-max',
        startOf(withNumbered(probed(withOption(twoOfThree(true), 'enable-startup-probes', false)), 2), 'web', 0) ===
          null,
      ],
      [
        'a confirmation',
        objectionOn(blocked, 1) === null && verdict(confirmed(blocked, started), 3, taskPromote) === null,
      ],
      [
        'a confirmation of too little',
        isRemembered(confirmed(missing, started), taskStart, 1) &&
          verdict(confirmed(missing, stopped), 3, taskStart) === null,
      ],
      ['a confirmation for a lost node', objectionOn(thirdLost(plain), 3) === 'NodeUnaccountedFor'],
      ['a confirmation of a healthy resource', objectionOn(plain, 1) === 'SeenInHigherRole'],
      ['a confirmation during a migration', objectionOn(leaving, 2) === 'OperationInFlight'],
      [
        'records of an absent node',
        outweighs(3, true) && outweighs(4, false) && !outweighs(4, true) && !outweighs(5, false),
      ],
      [
        'records of a member',
        size(
          rolesOfMember(
            mapOf<NodeId, RoleReport>([[1, reportOfThird(started, FromResults$({ kind: 'FromResults' }))]]),
            3,
            setOf<string>(['web']),
          ),
        ) ===
          0 &&
          size(
            rolesOfMember(
              mapOf<NodeId, RoleReport>([[1, reportOfThird(started, ArrivalExpected$({ kind: 'ArrivalExpected' }))]]),
              3,
              setOf<string>(['web']),
            ),
          ) !==
            0,
      ],
    ],
  )
  return setOf<string>(pairs(examples).filter(([name2, right]) => !right).map(([name2, right]) => name2))
}

export interface GateExaminerConfig {}

export interface GateExaminerState {
  readonly wrong: SortedSet<string> | null
  readonly armed: SortedSet<Named>
}

type GateExaminerGiven = Given<GateExaminerConfig>
type GateExaminerReading = Reading<GateExaminerConfig, GateExaminerState>
type GateExaminerWork = Work<GateExaminerConfig, GateExaminerState>

/** The state before `start`. */
function fresh(): GateExaminerState {
  return {
    wrong: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: GateExaminerState): Open<GateExaminerState> {
  return {
    wrong: state.wrong,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<GateExaminerWork> {
  return match<string, Reaction<GateExaminerWork>>(name)
    .with('start', () => () => {})
    .with('AskGate', () => x => onAskGate(x))
    .otherwise(() => ignoring('not handled here'))
}

function onAskGate(x: GateExaminerWork): void {
  const { state } = x
  state.wrong = x.wrote(0, union(wrongExamples(), wrongRoleExamples()))
}

const settings: Settings<GateExaminerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 380, column: 16, text: 'wrong := Some(wrongExamples() + wrongRoleExamples())', field: 'wrong' },
]

const rules: Rules<GateExaminerConfig, GateExaminerState> = {
  state: [
    { name: 'wrong', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'text' } } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<GateExaminerState, Open<GateExaminerState>>(before, write),
}

export const GateExaminer: Machine<GateExaminerConfig, GateExaminerState, {
  hears: AskGate,
  emits: never,
  messages: never,
}> = {
  kind: 'machine',
  name: 'GateExaminer',
  module: 'cluster/models/gate-rules',
  hash: $hashes['cluster/models/gate-rules.GateExaminer'],
  imports: '3fa0cfd6727b6452',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [AskGateShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
