// Written by `npm run gen` from spec/cluster/deletions.mu. Do not edit.

import {
  alter,
  among,
  concat,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  has,
  indices,
  intersect,
  keepKeys,
  keysOf,
  mapValues,
  meets,
  negate,
  only,
  pairs,
  size,
  subset,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { lastAction, mayRun, showsFailure } from '../cluster/history-entries.ts'
import { nodeHistoryOf } from '../cluster/outcomes.ts'
import { closureOf, lowerings, relate, stopOrderOf } from '../cluster/planner/stop-order.ts'
import { lineage } from '../cluster/recovery.ts'
import { dependencies, dependents } from '../cluster/ticket-loss.ts'
import {
  type Cib,
  type Constraint,
  type Deletion,
  type Lowering,
  type Operation,
  type Outcome,
  deletionsIn,
} from '../policy/cib.ts'
import { taskDemote, taskPromote, taskStart, taskStop } from '../policy/ocf.ts'
import { infinity } from '../policy/scores.ts'

/**
 * What remains of a deleted resource's configuration until it has stopped.
 *
 * A change deletes resources at once, and the scheduler then sees them as orphans. Pacemaker stops those in no order, and with the default
 * timeout. The controller instead keeps a `Deletion` for the change (see `cluster/controller/deletions`), and passes it to the planner
 * as the constraint `Deleted`. `cluster/planner/former-order` applies it, and `cluster/models/deletions` has the models.
 */

const file = 'spec/cluster/deletions.mu'
const { itemAt } = partialOps(file)

const Deletion$ = maker<Deletion>('operations', 'awaits', 'created', 'deferred', 'tickets')
const Deleted$ = maker<Constraint>('kind', '_1')

/**
 * Fence devices work without being started, so nothing waits for them, and they wait for nothing.
 * (spec/cluster/deletions.mu:16)
 */
export function servicesIn(cib: Cib): SortedSet<string> {
  return setOf<string>(
    cib.resources.items.filter(r => r.sort === 'Primitive' && r.class !== 'stonith').map(r => r.name),
  )
}

/**
 * The record of a change, unless it deletes nothing or its deletions need none. `changed` lists the resources with new parameters.
 * (spec/cluster/deletions.mu:20)
 */
export function deletionsBetween(before2: Cib, after: Cib, changed: SortedSet<string>): SortedSet<Deletion> {
  const old = servicesIn(before2)
  const names = without(old, setOf<string>(after.resources.items.map(r => r.name)))
  if (size(names) === 0) {
    return emptySet<Deletion>()
  }
  const now = servicesIn(after)
  const deletion = Deletion$({
    operations: mapOf<string, List<Operation>>(
      before2.resources.items.filter(r2 => has(names, r2.name)).map(
        r2 => [
          r2.name,
          new List<Operation>(r2.operations.items.filter(o => among<string>(o.name, taskStop, taskDemote))),
        ] as const
      ),
    ),
    awaits: partConnectedTo(
      stopOrderOf(before2).awaits,
      union(lowerings(names, taskStop), lowerings(names, taskDemote)),
    ),
    created: successorsAmong(without(now, old), before2, after, intersect(names, failingToStop(before2))),
    deferred: intersect(now, union(changed, excludedBy(before2, names))),
    tickets: setOf<string>(
      dependencies(before2).items.filter(t => meets(dependents(before2, t), names)).map(t => t.ticket),
    ),
  })
  return hasEffect(deletion) ? setOf<Deletion>([deletion]) : emptySet<Deletion>()
}

/** spec/cluster/deletions.mu:39 */
export function hasEffect(deletion: Deletion): boolean {
  return size(union(union(deletion.created, deletion.deferred), deletion.tickets)) !== 0 ||
    deletion.operations.values.some(operations => size(operations) !== 0) ||
    pairs(deletion.awaits).some(([one, others]) => others.items.some(other => other.name !== one.name))
}

/**
 * An operator may replace a resource whose stop has failed. A replacement with another agent then need not wait for it.
 * (spec/cluster/deletions.mu:45)
 */
export function successorsAmong(
  created: SortedSet<string>,
  before2: Cib,
  after: Cib,
  failed: SortedSet<string>,
): SortedSet<string> {
  if (size(failed) === 0) {
    return created
  }
  const agents = setOf<List<string>>(
    before2.resources.items.filter(r => has(failed, r.name)).map(r => List.of<string>(r.class, r.provider, r.type)),
  )
  return intersect(
    created,
    setOf<string>(
      after.resources.items.filter(r2 => has(agents, List.of<string>(r2.class, r2.provider, r2.type))).map(
        r2 => r2.name
      ),
    ),
  )
}

/** spec/cluster/deletions.mu:51 */
export function failingToStop(cib: Cib): SortedSet<string> {
  let names: SortedSet<string> = emptySet<string>()
  for (const node of cib.nodes.items) {
    names = union(
      names,
      setOf<string>(
        nodeHistoryOf(node).histories.items.filter(h => isFailedStop(lastAction(h.outcomes))).map(h => h.name),
      ),
    )
  }
  return names
}

/** spec/cluster/deletions.mu:59 */
export function isFailedStop(entry: Outcome | null): boolean {
  if (entry !== null) {
    if (entry.task === taskStop) {
      return showsFailure(entry)
    }
  }
  {
    return false
  }
}

/** The orderings that lead to these lowerings or from them. (spec/cluster/deletions.mu:63) */
export function partConnectedTo(
  awaits: SortedMap<Lowering, SortedSet<Lowering>>,
  given2: SortedSet<Lowering>,
): SortedMap<Lowering, SortedSet<Lowering>> {
  let inverse: SortedMap<Lowering, SortedSet<Lowering>> = emptyMap<Lowering, SortedSet<Lowering>>()
  for (const [one, others] of pairs(awaits)) {
    inverse = relate(inverse, others, setOf<Lowering>([one]))
  }
  const connected = union(closureOf(awaits, given2), closureOf(inverse, given2))
  return mapValues(keepKeys(awaits, connected), others2 => intersect(others2, connected))
}

/**
 * The resources that a constraint keeps from starting beside one of these, or before its stop.
 * (spec/cluster/deletions.mu:71)
 */
export function excludedBy(cib: Cib, names: SortedSet<string>): SortedSet<string> {
  let excluded: SortedSet<string> = emptySet<string>()
  for (const constraint of cib.constraints.items) {
    for (const pair of exclusionsOf(constraint).items) {
      if (meets(primitivesIn(cib, itemAt(pair, 0, '75:28')), names)) {
        excluded = union(excluded, primitivesIn(cib, itemAt(pair, 1, '76:50')))
      }
    }
  }
  return excluded
}

/** spec/cluster/deletions.mu:83 */
export function exclusionsOf(constraint: Constraint): List<List<number>> {
  if (constraint.kind === 'Together') {
    const { _1: c } = constraint
    if (c.score <= negate(infinity)) {
      return List.of<List<number>>(
        List.of<number>(c.primary.resource, c.dependent.resource),
        List.of<number>(c.dependent.resource, c.primary.resource),
      )
    }
  }
  if (constraint.kind === 'Ordered') {
    const { _1: o } = constraint
    if (among<string>(o.firstTask, taskStop, taskDemote) && among<string>(o.nextTask, taskStart, taskPromote)) {
      return List.of<List<number>>(List.of<number>(o.first, o.next))
    }
  }
  {
    return List.of<List<number>>()
  }
}

/** spec/cluster/deletions.mu:91 */
export function primitivesIn(cib: Cib, entry: number): SortedSet<string> {
  return setOf<string>(
    indices(cib.resources).items.filter(e => has(lineage(cib, e), entry)).map(
      e => itemAt(cib.resources, e, '92:5').name
    ),
  )
}

/** The records without the resources that are configured again. (spec/cluster/deletions.mu:95) */
export function stillDeleted(deletions: SortedSet<Deletion>, cib: Cib): SortedSet<Deletion> {
  if (size(deletions) === 0) {
    return emptySet<Deletion>()
  }
  const names = setOf<string>(cib.resources.items.map(r => r.name))
  return setOf<Deletion>(
    deletions.items.filter(one => !subset(keysOf(one.operations), names)).map(
      one => alter(one, { operations: dropKeys(one.operations, names), created: intersect(one.created, names) })
    ),
  )
}

/**
 * The records of which a node may still run a resource. `unprobed` lists those that a member's previous daemon may have left active.
 * (spec/cluster/deletions.mu:106)
 */
export function unfinished(deletions: SortedSet<Deletion>, cib: Cib, unprobed: SortedSet<string>): SortedSet<Deletion> {
  let active: SortedSet<string> = unprobed
  for (const node of cib.nodes.items) {
    active = union(
      active,
      setOf<string>(nodeHistoryOf(node).histories.items.filter(h => mayRun(h.outcomes)).map(h => h.name)),
    )
  }
  return only(deletions, one => meets(keysOf(one.operations), active))
}

/** The CIB with these records in place of its earlier ones. (spec/cluster/deletions.mu:115) */
export function withDeletions(cib: Cib, deletions: SortedSet<Deletion>): Cib {
  const others = size(deletionsIn(cib)) === 0 ? cib.constraints : drop(cib.constraints, 1)
  return alter(cib, {
    constraints: size(deletions) === 0
      ? others
      : concat(List.of<Constraint>(Deleted$({ kind: 'Deleted', _1: deletions })), others),
  })
}
