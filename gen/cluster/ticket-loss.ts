// Written by `npm run gen` from spec/cluster/ticket-loss.mu. Do not edit.

import {
  alter,
  among,
  append,
  dropKeys,
  emptySet,
  given,
  has,
  indices,
  keysOf,
  mapValues,
  merge,
  pairs,
  put,
  size,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { isAction, isSeenPromoted, lastAction, mayRun, mayStillBePromoted } from '../cluster/history-entries.ts'
import { type NodeHistory, nodeHistoryOf } from '../cluster/outcomes.ts'
import { isClean, isOnline, withNodeHistory } from '../cluster/peers.ts'
import { lineage } from '../cluster/recovery.ts'
import { type Step, inFlight, necessaryFor, probedResource, taskOf, withSuccessors } from '../cluster/steps.ts'
import type { Cib, History, NodeEntry, OpHistoryEntry, Ticket } from '../policy/cib.ts'
import { oppositesIn, waitingIn } from '../policy/constraints/unowned.ts'
import {
  exitOk,
  statusDone,
  statusPending,
  taskDemote,
  taskMigrateTo,
  taskMonitor,
  taskNotify,
  taskPromote,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'
import { type SchedulerState, promoted, started } from '../policy/state.ts'
import { optionsOf } from '../policy/unpack/options.ts'

/**
 * The reaction to a lost ticket, which has a deadline because another site will take over. A transition normally waits for all actions
 * of the previous one. The stops and fencing that a lost ticket requires wait only for actions of the affected resources.
 * `LeaseBesideStuck` (cluster/models/leases) checks this as `stops`, and `PairRevokes` checks `isVacated` as `vacantMeansStopped`.
 */

const file = 'spec/cluster/ticket-loss.mu'
const { int, itemAt, replaceAt, valueAt } = partialOps(file)

export type RoleStep = Rec & {
  readonly host: number
  readonly name: string
  readonly number: number | null
  readonly task: string
}

export const RoleStepShape: RecordShape = {
  kind: 'record',
  name: 'RoleStep',
  tag: false,
  fields: [
    { name: 'host', shape: { kind: 'int' } },
    { name: 'name', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'task', shape: { kind: 'text' } },
  ],
}

const RoleStep$ = maker<RoleStep>('host', 'name', 'number', 'task')

/** The CIB's `rsc_ticket` constraints. */
export function dependencies(cib: Cib): List<Ticket> {
  let all: List<Ticket> = List.of<Ticket>()
  for (const constraint of cib.constraints.items) {
    if (constraint.kind === 'Needs') {
      const { _1: t } = constraint
      all = append(all, t)
    } else {}
  }
  return all
}

/** The primitives to which a ticket constraint applies. */
export function dependents(cib: Cib, t: Ticket): SortedSet<string> {
  return setOf<string>(
    indices(cib.resources).items.filter(
      e => itemAt(cib.resources, e, '31:11').sort === 'Primitive' && has(lineage(cib, e), t.resource)
    ).map(e => itemAt(cib.resources, e, '29:5').name),
  )
}

export function dependentsOfAll(cib: Cib, tickets: List<Ticket>): SortedSet<string> {
  let names: SortedSet<string> = emptySet<string>()
  for (const t of tickets.items) {
    names = union(names, dependents(cib, t))
  }
  return names
}

/** The primitives that depend on a ticket that is not granted. */
export function withoutTicket(cib: Cib): SortedSet<string> {
  return dependentsOfAll(
    cib,
    new List<Ticket>(dependencies(cib).items.filter(t => !has(keysOf(cib.tickets), t.ticket))),
  )
}

/**
 * The resources that have lost a ticket with `loss-policy=fence`. The fencing of their nodes cannot wait for a probe.
 */
export function underDeadman(cib: Cib): SortedSet<string> {
  return dependentsOfAll(
    cib,
    new List<Ticket>(dependencies(cib).items.filter(t => t.loss === 'fence' && !has(keysOf(cib.tickets), t.ticket))),
  )
}

/**
 * The names of the members that the revocation of a ticket would fence, because they run its resources with `loss-policy=fence`.
 */
export function fencedAtLoss(cib: Cib, ticket: string): SortedSet<string> {
  const options = optionsOf(cib)
  let names: SortedSet<string> = emptySet<string>()
  if (!has(cib.tickets, ticket) || !options.fencing || options.maintenance) {
    return names
  }
  for (const t of dependencies(cib).items.filter(it => it.ticket === ticket && it.loss === 'fence')) {
    const held = dependents(cib, t)
    names = union(
      names,
      setOf<string>(
        cib.nodes.items.filter(
          node => isOnline(node) &&
            nodeHistoryOf(node).histories.items.some(
              h => has(held, h.name) && (t.role === promoted ? isSeenPromoted(h.outcomes) : mayRun(h.outcomes))
            )
        ).map(node => node.name),
      ),
    )
  }
  return names
}

/** Whether a resource may be active although its ticket is not granted. */
export function mayRunWithoutTicket(cib: Cib): boolean {
  const names = withoutTicket(cib)
  return size(names) !== 0 && cib.nodes.items.some(node => mayHave(node, names))
}

/**
 * Whether one of these resources may be active on a node. An unclean absent node may run any resource, and a member may run any that
 * has not been probed there.
 */
export function mayHave(node: NodeEntry, names: SortedSet<string>): boolean {
  const histories = new List<History>(nodeHistoryOf(node).histories.items.filter(h => has(names, h.name)))
  const unknown2: boolean = given(
    node.peer,
    it =>
      it !== null && it.online > 0
        ? names.items.some(name2 => !histories.items.some(h2 => h2.name === name2))
        : !isClean(node),
  )
  return unknown2 || histories.items.some(h3 => mayRun(atWorst(h3.outcomes)))
}

/**
 * Treats each pending action as completed, with its resource in the higher of the roles before and after it. The scheduler then plans
 * the stops that will be needed.
 */
export function assumingActive(cib: Cib): Cib {
  return alter(cib, {
    nodes: new List<NodeEntry>(
      cib.nodes.items.map(
        n => withNodeHistory(
          n,
          alter(nodeHistoryOf(n), {
            histories: new List<History>(
              nodeHistoryOf(n).histories.items.map(h => alter(h, { outcomes: atWorst(h.outcomes) })),
            ),
          }),
        )
      ),
    ),
  })
}

/**
 * Records instances as promoted if their demotion has failed and their promoted role has lost a ticket with `loss-policy=fence`, so
 * that their nodes are fenced. The scheduler, like Pacemaker's, takes such an instance for unpromoted, and would wait for its stop.
 */
export function assumingPromoted(cib: Cib): Cib {
  const lost = new List<Ticket>(
    dependencies(cib).items.filter(
      t => t.loss === 'fence' && t.role === promoted && !has(keysOf(cib.tickets), t.ticket)
    ),
  )
  if (size(lost) === 0 || !optionsOf(cib).fencing || optionsOf(cib).maintenance) {
    return cib
  }
  const names = dependentsOfAll(cib, lost)
  let nodes: List<NodeEntry> = cib.nodes
  for (const n of indices(nodes).items) {
    let own: NodeHistory = nodeHistoryOf(itemAt(nodes, n, '111:29'))
    for (const i2 of indices(own.histories).items.filter(i => has(names, itemAt(own.histories, i, '112:55').name))) {
      const entries = itemAt(own.histories, i2, '113:21').outcomes
      const demotion = lastAction(entries)
      matched: {
        if (demotion !== null) {
          if (mayStillBePromoted(entries)) {
            own = alter(own, {
              histories: replaceAt(
                own.histories,
                i2,
                alter(itemAt(own.histories, i2, '115:9'), {
                  outcomes: List.of<OpHistoryEntry>(
                    alter(demotion, { task: taskPromote, status: statusDone, code: exitOk }),
                  ),
                }),
                '115:9',
              ),
            })
            nodes = replaceAt(nodes, n, withNodeHistory(itemAt(nodes, n, '116:37'), own), '116:9')
            break matched
          }
        }
        {
          break matched
        }
      }
    }
  }
  return alter(cib, { nodes })
}

export function atWorst(outcomes: List<OpHistoryEntry>): List<OpHistoryEntry> {
  return new List<OpHistoryEntry>(
    outcomes.items.filter(o => o.status !== statusPending || o.task !== taskMonitor && isAction(o.task)).map(
      o => o.status !== statusPending
        ? o
        : alter(o, {
            task: among<string>(o.task, taskPromote, taskDemote) ? taskPromote : taskStart,
            status: statusDone,
            code: exitOk,
          })
    ),
  )
}

/**
 * The stops, demotions, fencing and probes of a graph that need not wait for the actions in flight, with their predecessors.
 * Notifications in flight from the `earlier` graph are kept under negative ids, because no history records them.
 */
export function urgentSteps(
  steps: SortedMap<number, Step>,
  earlier: SortedMap<number, Step>,
  cib: Cib,
): SortedMap<number, Step> {
  const names = withoutTicket(cib)
  const held = withSuccessors(
    steps,
    setOf<number>(pairs(steps).filter(([id, s]) => mustWait(s, cib, names)).map(([id, s]) => id)),
  )
  const wanted = setOf<number>(
    pairs(dropKeys(steps, held)).filter(([id2, s2]) => isUrgent(s2, names) || probedResource(s2) !== null).map(
      ([id2, s2]) => id2
    ),
  )
  const flying = new List<Step>(inFlight(earlier).items.filter(s3 => taskOf(s3) === taskNotify))
  return merge(
    necessaryFor(dropKeys(steps, held), wanted),
    mapOf<number, Step>(indices(flying).items.map(i => [int(-1 - i, '142:49'), itemAt(flying, i, '142:57')] as const)),
  )
}

/** The steps that need no fencing of an absent node, which a starting cluster still waits for. */
export function withoutStartupFencing(steps: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  return dropKeys(
    steps,
    withSuccessors(
      steps,
      setOf<number>(pairs(steps).filter(([id, s]) => fencesAbsentNode(s, cib)).map(([id, s]) => id)),
    ),
  )
}

/**
 * Lets the fencing of members go ahead without that of absent nodes, after which the scheduler may have ordered it.
 */
export function fencingMembersFirst(steps: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  const absent = setOf<number>(pairs(steps).filter(([id, s]) => fencesAbsentNode(s, cib)).map(([id, s]) => id))
  return mapValues(steps, s2 => s2.deed.kind === 'Fences' ? alter(s2, { after: without(s2.after, absent) }) : s2)
}

export function fencesAbsentNode(step: Step, cib: Cib): boolean {
  const it = step.deed
  if (it.kind === 'Fences') {
    const { host: h } = it
    return !isOnline(itemAt(cib.nodes, h, '154:35'))
  }
  return false
}

/** Whether a step fences a node, or stops or demotes one of the resources that have lost their ticket (`names`). */
export function isUrgent(step: Step, names: SortedSet<string>): boolean {
  const other = step.deed
  if (other.kind === 'Runs') {
    const { job } = other
    return among<string>(job.task, taskStop, taskDemote) && has(names, job.name)
  }
  return other.kind === 'Fences'
}

/** Whether a step is left to a later transition. `names` lists the resources that have lost their ticket. */
export function mustWait(step: Step, cib: Cib, names: SortedSet<string>): boolean {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host, job } = it
    if (probedResource(step) !== null) {
      return !has(names, job.name) ||
        nodeHistoryOf(itemAt(cib.nodes, host, '168:36')).histories.items.some(
          h => h.name === job.name && h.number === job.number
        )
    }
  }
  if (it.kind === 'Runs') {
    const { host: host2, job: job2 } = it
    return !among<string>(job2.task, taskStop, taskDemote, taskNotify) ||
      nodeHistoryOf(itemAt(cib.nodes, host2, '171:36')).histories.items.some(
        h2 => h2.name === job2.name &&
          h2.outcomes.items.some(o => o.status === statusPending && among<string>(o.task, taskStop, taskDemote))
      )
  }
  if (it.kind === 'Releases') {
    return true
  }
  {
    return false
  }
}

/**
 * Whether another site may take over the ticket. That needs quorum, no unclean node, no outstanding end of a role, and no dependent
 * resource that is active or unprobed.
 */
export function isVacated(work: SchedulerState, steps: SortedMap<number, Step>, ticket: string): boolean {
  return work.cib.quorate &&
    !work.hosts.items.some(host => host.unclean) &&
    !endsAnyRole(steps) &&
    dependencies(work.cib).items.every(t => t.ticket !== ticket || isIdle(work, steps, t))
}

/**
 * Whether the resources of a ticket constraint have been probed, and none is failed while active or has the constrained role.
 */
export function isIdle(work: SchedulerState, steps: SortedMap<number, Step>, t: Ticket): boolean {
  const names = dependents(work.cib, t)
  const least2: number = t.role === promoted ? promoted : started
  return !work.resources.items.some(
    r => has(names, r.name) && size(r.active) !== 0 && (r.role >= least2 || r.failed)
  ) &&
    !steps.values.some(
      s => given(
        s.deed,
        it =>
          it.kind === 'Runs' ? has(names, it.job.name) && it.job.task === taskMonitor && it.job.interval === 0 : false,
      )
    )
}

/**
 * Orders starts and promotions after the probes of resources with the opposite constraint: one needs the ticket, and the other its
 * absence (see `policy/constraints/unowned`). A probe may find such a resource active on a node whose daemon has restarted.
 *
 * A migration waits for those probes too, and for the opposite's stops. So does any activation whose opposite is a promoted
 * role. No model needs these waits for stops, but members compare their plans, so removing them changes the protocol.
 */
export function afterOpposites(given2: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  let steps: SortedMap<number, Step> = given2
  const tasks = setOf<string>([taskStart, taskPromote, taskMigrateTo])
  for (const o of oppositesIn(cib).items) {
    const others = dependents(cib, o.other)
    const probes = setOf<number>(
      pairs(given2).filter(([id, s]) => has(others, probedResource(s) ?? '')).map(([id, s]) => id),
    )
    const stops = setOf<number>(
      pairs(given2).filter(([id2, s2]) => taskOf(s2) === taskStop && has(others, roleStepOf(s2).name)).map(
        ([id2, s2]) => id2
      ),
    )
    const waiters = dependents(cib, o.waiter)
    for (const [id3, s3] of pairs(given2)) {
      const it = s3.deed
      matched: {
        if (it.kind === 'Runs') {
          const { job } = it
          if (has(waiters, job.name) && has(tasks, job.task)) {
            const isConstrained = o.waiter.role !== promoted || job.task === taskPromote
            const awaitsStops = isConstrained && (o.other.role === promoted || job.task === taskMigrateTo)
            const earlier = awaitsStops ? union(probes, stops) : probes
            steps = put(
              steps,
              id3,
              alter(valueAt(steps, id3, '216:9'), {
                after: union(
                  valueAt(steps, id3, '216:28').after,
                  without(earlier, withSuccessors(steps, setOf<number>([id3]))),
                ),
              }),
            )
            break matched
          }
        }
        {
          break matched
        }
      }
    }
  }
  return steps
}

/**
 * Removes the starts and promotions of resources whose opposite may be active. The scheduler holds back only an inactive resource, and
 * would recover one whose probe has failed.
 */
export function withoutWaitingStarts(steps: SortedMap<number, Step>, work: SchedulerState): SortedMap<number, Step> {
  let held: SortedSet<number> = emptySet<number>()
  for (const t of waitingIn(work).items) {
    const names = dependents(work.cib, t)
    const task: string = t.role === promoted ? taskPromote : taskStart
    held = union(
      held,
      setOf<number>(
        pairs(steps).filter(([id, s]) => taskOf(s) === task && has(names, roleStepOf(s).name)).map(([id, s]) => id),
      ),
    )
  }
  return size(held) === 0 ? steps : dropKeys(steps, withSuccessors(steps, held))
}

/**
 * Whether these steps may stop a resource for which one with the opposite constraint is waiting. Only a further transition can start
 * that one.
 */
export function handsOver(work: SchedulerState, steps: SortedMap<number, Step>): boolean {
  return size(waitingIn(work)) !== 0 && endsAnyRole(steps)
}

/** The same for the fencing of a node, which implies the stops there. */
export function handsOverByFencing(work: SchedulerState, steps: SortedMap<number, Step>): boolean {
  return size(waitingIn(work)) !== 0 &&
    steps.values.some(s => s.deed.kind === 'Fences' && !given(s.deed, it => it.kind === 'Fences' && it.action === 'on'))
}

/**
 * Whether a resource is stopped or demoted, and does not regain that role on the same node. A restart must not count: the scheduler
 * can plan the same one in every transition, as Pacemaker's does behind a clone with an instance that cannot start. Waiting for a graph
 * without it would then restart that resource for ever. `RevokeBesideRestart` (cluster/models/settling) checks that.
 */
export function endsAnyRole(steps: SortedMap<number, Step>): boolean {
  const operations = setOf<RoleStep>(steps.values.map(s => roleStepOf(s)))
  const reverse2 = mapOf<string, string>([[taskStop, taskStart], [taskDemote, taskPromote]])
  return operations.items.some(
    o => has(keysOf(reverse2), o.task) && !has(operations, alter(o, { task: valueAt(reverse2, o.task, '249:77') }))
  )
}

export function roleStepOf(step: Step): RoleStep {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host: h, job } = it
    return RoleStep$({ host: h, name: job.name, number: job.number, task: job.task })
  }
  return RoleStep$({ host: -1, name: '', number: null, task: '' })
}
