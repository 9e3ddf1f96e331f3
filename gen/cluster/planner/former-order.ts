// Written by `npm run gen` from spec/cluster/planner/former-order.mu. Do not edit.

import {
  alter,
  among,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  given,
  has,
  intersect,
  keepKeys,
  keysOf,
  meets,
  only,
  pairs,
  put,
  size,
  union,
  without,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import { migratable, withoutMigrationOf } from '../../cluster/migration.ts'
import { nodeHistoryOf } from '../../cluster/outcomes.ts'
import { isOnline } from '../../cluster/peers.ts'
import { closureOf, lowerings } from '../../cluster/planner/stop-order.ts'
import { type Step, agentActionOf, probedResource, withPredecessors, withSuccessors } from '../../cluster/steps.ts'
import { type Cib, type Deletion, type Lowering, type NodeEntry, deletionsIn } from '../../policy/cib.ts'
import {
  statusPending,
  taskMigrateTo,
  taskMonitor,
  taskPromote,
  taskReloadAgent,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import type { Resource, SchedulerState } from '../../policy/state.ts'

/**
 * Stops deleted resources in the order of their former groups and constraints, and before their successors begin (see `cluster/deletions`).
 *
 * It adds no action, so a resource that only depended on a deleted one keeps running.
 */

const file = 'spec/cluster/planner/former-order.mu'
const { itemAt, valueAt } = partialOps(file)

const Lowering$ = maker<Lowering>('name', 'task')

/** `replica` has the probes in flight, which the scheduler does not see. */
export function inFormerOrder(
  steps: SortedMap<number, Step>,
  work: SchedulerState,
  replica: Cib,
): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  for (const deletion of deletionsIn(work.cib).items) {
    const due = loweringsIn(steps2, work)
    const deleted = only(keysOf(due), one => has(deletion.operations, one.name))
    const created = without(
      deletion.created,
      setOf<string>(work.resources.items.filter(r => size(r.active) !== 0).map(r => r.name)),
    )
    const probes = probesOf(steps2, created)
    const stuck = unstopped(deletion, steps2, work)
    steps2 = orderLowerings(steps2, deletion.awaits, due, deleted)
    steps2 = orderSuccessors(
      steps2,
      idsOf(due, deleted),
      probes,
      activationsOf(steps2, union(created, deletion.deferred)),
    )
    const awaited = union(
      setOf<string>(stuck.items.map(r2 => r2.name)),
      intersect(beingProbed(replica), keysOf(deletion.operations)),
    )
    if (size(awaited) !== 0) {
      const orphans = setOf<string>(
        work.top.items.filter(r3 => itemAt(work.resources, r3, '27:70').removed).map(
          r3 => itemAt(work.resources, r3, '27:23').name
        ),
      )
      const blocked = lowerings(awaited, taskStop)
      const held = only(
        keysOf(due),
        one2 => has(orphans, one2.name) && meets(closureOf(deletion.awaits, setOf<Lowering>([one2])), blocked),
      )
      steps2 = dropKeys(steps2, withSuccessors(steps2, idsOf(due, held)))
    }
    if (stuck.items.some(r4 => r4.managed || r4.blocked)) {
      steps2 = dropKeys(dropKeys(steps2, probes), withSuccessors(steps2, activationsOf(steps2, created)))
    }
  }
  return steps2
}

/**
 * The resources with a probe in flight on a member. That of a deleted resource belongs to no plan, so its result brings a new one.
 */
export function beingProbed(cib: Cib): SortedSet<string> {
  let names: SortedSet<string> = emptySet<string>()
  for (const node of cib.nodes.items.filter(n => isOnline(n))) {
    for (const h of nodeHistoryOf(node).histories.items) {
      if (h.outcomes.items.some(o => o.task === taskMonitor && o.interval === 0 && o.status === statusPending)) {
        names = union(names, setOf<string>([h.name]))
      }
    }
  }
  return names
}

/**
 * A deleted resource stops after its former dependents, and before its successors start. A dependent that migrated would stop only
 * after those starts, so it has to move by stop and start.
 */
export function withoutDependentMigrations(cib: Cib): Cib {
  let cib2: Cib = cib
  let barred: SortedSet<string> = emptySet<string>()
  for (const deletion of deletionsIn(cib2).items.filter(one => size(one.created) !== 0)) {
    barred = union(
      barred,
      setOf<string>(
        closureOf(deletion.awaits, lowerings(keysOf(deletion.operations), taskStop)).items.map(one2 => one2.name),
      ),
    )
  }
  if (size(barred) !== 0) {
    cib2 = withoutMigrationOf(cib2, intersect(barred, migratable(cib2)))
  }
  return cib2
}

/** The steps of each stop and demotion. Those that a fencing implies are pseudo-actions. */
export function loweringsIn(
  steps: SortedMap<number, Step>,
  work: SchedulerState,
): SortedMap<Lowering, SortedSet<number>> {
  let all: SortedMap<Lowering, SortedSet<number>> = emptyMap<Lowering, SortedSet<number>>()
  for (const [id, s] of pairs(steps)) {
    const action = itemAt(work.actions, s.action, '75:18')
    const r = action.resource
    matched: {
      if (r !== null) {
        if (action.task === 'Stop' || action.task === 'Demote') {
          const one = Lowering$({ name: itemAt(work.resources, r, '77:32').name, task: agentActionOf(action.task) })
          all = put(all, one, union(get(all, one) ?? emptySet<number>(), setOf<number>([id])))
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return all
}

export function idsOf(due: SortedMap<Lowering, SortedSet<number>>, some: SortedSet<Lowering>): SortedSet<number> {
  let ids: SortedSet<number> = emptySet<number>()
  for (const more of keepKeys(due, some).values) {
    ids = union(ids, more)
  }
  return ids
}

export function probesOf(steps: SortedMap<number, Step>, names: SortedSet<string>): SortedSet<number> {
  return setOf<number>(pairs(steps).filter(([id, s]) => has(names, probedResource(s) ?? '')).map(([id, s]) => id))
}

export function activationsOf(steps: SortedMap<number, Step>, names: SortedSet<string>): SortedSet<number> {
  return setOf<number>(
    pairs(steps).filter(
      ([id, s]) => given(
        s.deed,
        it =>
          it.kind === 'Runs'
            ? has(names, it.job.name) &&
                among<string>(it.job.task, taskStart, taskPromote, taskMigrateTo, taskReloadAgent)
            : false,
      )
    ).map(([id, s]) => id),
  )
}

/**
 * Orders each pair of lowerings of which one is of a deleted resource. The present constraints prevail if they contradict that. After a
 * restart of its daemon, only a probe shows that a former dependent is active, and has to stop first.
 */
export function orderLowerings(
  steps: SortedMap<number, Step>,
  awaits: SortedMap<Lowering, SortedSet<Lowering>>,
  due: SortedMap<Lowering, SortedSet<number>>,
  deleted: SortedSet<Lowering>,
): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  const passing = dropKeys(awaits, deleted)
  for (const [one, ids] of pairs(keepKeys(due, keysOf(awaits)))) {
    const reached = without(closureOf(passing, valueAt(awaits, one, '110:38')), setOf<Lowering>([one]))
    const earlier = has(deleted, one)
      ? union(idsOf(due, reached), probesOf(steps2, setOf<string>(reached.items.map(m => m.name))))
      : idsOf(due, intersect(reached, deleted))
    for (const id of ids.items) {
      steps2 = put(
        steps2,
        id,
        alter(valueAt(steps2, id, '115:7'), {
          after: union(valueAt(steps2, id, '115:26').after, without(earlier, withSuccessorsAmong(steps2, id, earlier))),
        }),
      )
    }
  }
  return steps2
}

/** Those of `some` that wait for step `id`. */
export function withSuccessorsAmong(
  steps: SortedMap<number, Step>,
  id: number,
  some: SortedSet<number>,
): SortedSet<number> {
  return has(withPredecessors(steps, some), id)
    ? intersect(some, withSuccessors(steps, setOf<number>([id])))
    : emptySet<number>()
}

/**
 * Makes the successors wait for the `stops`. A renamed resource would be found by its probe, and then be stopped under its old name. The
 * scheduler puts that probe before the stops of its dependents, so those orderings are removed.
 */
export function orderSuccessors(
  steps: SortedMap<number, Step>,
  stops: SortedSet<number>,
  probes: SortedSet<number>,
  activations: SortedSet<number>,
): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  if (size(stops) === 0) {
    return steps2
  }
  for (const id of withPredecessors(steps2, stops).items) {
    steps2 = put(
      steps2,
      id,
      alter(valueAt(steps2, id, '128:46'), { after: without(valueAt(steps2, id, '128:65').after, probes) }),
    )
  }
  for (const id2 of without(union(probes, activations), withPredecessors(steps2, stops)).items) {
    steps2 = put(
      steps2,
      id2,
      alter(valueAt(steps2, id2, '130:5'), { after: union(valueAt(steps2, id2, '130:24').after, stops) }),
    )
  }
  return steps2
}

/** The deleted resources that stay active in this transition. */
export function unstopped(deletion: Deletion, steps: SortedMap<number, Step>, work: SchedulerState): List<Resource> {
  const stopping = setOf<number | null>(
    steps.values.filter(s => itemAt(work.actions, s.action, '136:76').task === 'Stop').map(
      s => itemAt(work.actions, s.action, '136:20').resource
    ),
  )
  return new List<Resource>(
    work.top.items.filter(
      r => has(deletion.operations, itemAt(work.resources, r, '140:11').name) &&
        size(itemAt(work.resources, r, '140:61').active) !== 0 &&
        !has(stopping, r)
    ).map(r => itemAt(work.resources, r, '138:5')),
  )
}

/** Whether a deleted resource that depended on this ticket is still active. */
export function isHeldByDeleted(work: SchedulerState, ticket: string): boolean {
  return deletionsIn(work.cib).items.some(
    one => has(one.tickets, ticket) &&
      work.resources.items.some(r => has(one.operations, r.name) && size(r.active) !== 0)
  )
}
