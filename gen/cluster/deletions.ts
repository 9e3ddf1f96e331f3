// Written by `npm run gen` from spec/cluster/deletions.mu. Do not edit.

import {
  alter,
  among,
  concat,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  has,
  indices,
  intersect,
  keepKeys,
  keysOf,
  mapValues,
  meets,
  merge,
  negate,
  only,
  pairs,
  size,
  subset,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import { contextOf } from '../cluster/gate/limits.ts'
import { lastAction, mayRun, showsFailure } from '../cluster/history-entries.ts'
import { type Job, nodeHistoryOf } from '../cluster/outcomes.ts'
import { closureOf, lowerings, relate, stopOrderOf } from '../cluster/planner/stop-order.ts'
import { lineage } from '../cluster/recovery.ts'
import { defaultOperationTimeout } from '../cluster/steps.ts'
import { dependencies, dependents } from '../cluster/ticket-loss.ts'
import {
  type Cib,
  type Constraint,
  type Deletion,
  type Lowering,
  type OpHistoryEntry,
  type Operation,
  type ResourceEntry,
  deletionsIn,
} from '../policy/cib.ts'
import { taskDemote, taskPromote, taskStart, taskStop } from '../policy/ocf.ts'
import { infinity } from '../policy/scores.ts'
import { unknown_ } from '../policy/state.ts'
import { type NameValueSet, type Value, merged } from '../policy/values.ts'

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
const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const Operation$ = maker<Operation>('name', 'interval', 'role', 'values', 'blocks')
const Deleted$ = maker<Constraint>('kind', '_1')

/** Fence devices work without being started, so nothing waits for them, and they wait for nothing. */
export function servicesIn(cib: Cib): SortedSet<string> {
  return setOf<string>(
    cib.resources.items.filter(r => r.sort === 'Primitive' && r.class !== 'stonith').map(r => r.name),
  )
}

/**
 * The record of a change, unless it deletes nothing or its deletions need none. `changed` lists the resources with new parameters.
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
          new List<Operation>(
            List.of<string>(taskStop, taskDemote).items.map(task => effectiveOperation(before2, r2, task)),
          ),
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
  const hasOptions = size(concat(before2.operationDefaults, after.operationDefaults)) !== 0 ||
    before2.resources.items.some(
      r3 => has(names, r3.name) && r3.operations.items.some(o => among<string>(o.name, taskStop, taskDemote))
    )
  return hasOptions || relatesResources(deletion) ? setOf<Deletion>([deletion]) : emptySet<Deletion>()
}

/**
 * The record of a resource whose addition was lost. That may have been a renaming, so any resource of its agent may be the same service.
 */
export function deletionOfStray(job: Job, cib: Cib): SortedSet<Deletion> {
  const alike = intersect(
    servicesIn(cib),
    setOf<string>(
      cib.resources.items.filter(
        r => same(List.of<string>(r.class, r.provider, r.type), List.of<string>(job.class, job.provider, job.type))
      ).map(r => r.name),
    ),
  )
  if (size(alike) === 0 || has(alike, job.name)) {
    return emptySet<Deletion>()
  }
  return setOf<Deletion>(
    [
      Deletion$({
        operations: mapOf<string, List<Operation>>([[job.name, List.of<Operation>()]]),
        awaits: emptyMap<Lowering, SortedSet<Lowering>>(),
        created: alike,
        deferred: emptySet<string>(),
        tickets: emptySet<string>(),
      }),
    ],
  )
}

/** A change that deletes a successor may rename it. What it creates then has to wait as the successor did. */
export function withLaterSuccessors(deletions: SortedSet<Deletion>, before2: Cib, after: Cib): SortedSet<Deletion> {
  if (size(deletions) === 0) {
    return emptySet<Deletion>()
  }
  const old = servicesIn(before2)
  const now = servicesIn(after)
  return setOf<Deletion>(
    deletions.items.map(
      one => meets(one.created, without(old, now))
        ? alter(one, { created: union(one.created, without(now, old)) })
        : one
    ),
  )
}

/** An operation with the defaults that applied to it, since the same change may replace those. */
export function effectiveOperation(cib: Cib, entry: ResourceEntry, task: string): Operation {
  const context = alter(contextOf(entry), { operation: task, interval: 0 })
  const own = first(
    new List<SortedMap<string, Value>>(
      entry.operations.items.filter(o => o.name === task && o.interval === 0).map(
        o => merge(merged(o.blocks, context), o.values)
      ),
    ),
  )
  const timeout = Value$({
    text: '',
    truth: null,
    score: null,
    ms: defaultOperationTimeout,
    number: null,
    thousandths: null,
  })
  const values = merge(
    merge(mapOf<string, Value>([['timeout', timeout]]), merged(cib.operationDefaults, context)),
    own ?? emptyMap<string, Value>(),
  )
  return Operation$({
    name: task,
    interval: 0,
    role: unknown_,
    values: keepKeys(values, setOf<string>(['timeout', 'on-fail'])),
    blocks: List.of<NameValueSet>(),
  })
}

export function relatesResources(deletion: Deletion): boolean {
  return size(union(union(deletion.created, deletion.deferred), deletion.tickets)) !== 0 ||
    pairs(deletion.awaits).some(([one, others]) => others.items.some(other => other.name !== one.name))
}

/**
 * An operator may replace a resource whose stop has failed. A replacement with another agent then need not wait for it.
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

export function isFailedStop(entry: OpHistoryEntry | null): boolean {
  if (entry !== null) {
    if (entry.task === taskStop) {
      return showsFailure(entry)
    }
  }
  {
    return false
  }
}

/** The orderings that lead to these lowerings or from them. */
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

/** The resources that a constraint keeps from starting beside one of these, or before its stop. */
export function excludedBy(cib: Cib, names: SortedSet<string>): SortedSet<string> {
  let excluded: SortedSet<string> = emptySet<string>()
  for (const constraint of cib.constraints.items) {
    for (const pair of exclusionsOf(constraint).items) {
      if (meets(primitivesIn(cib, itemAt(pair, 0, '119:28')), names)) {
        excluded = union(excluded, primitivesIn(cib, itemAt(pair, 1, '120:50')))
      }
    }
  }
  return excluded
}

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

export function primitivesIn(cib: Cib, entry: number): SortedSet<string> {
  return setOf<string>(
    indices(cib.resources).items.filter(e => has(lineage(cib, e), entry)).map(
      e => itemAt(cib.resources, e, '136:5').name
    ),
  )
}

/** The records without the resources that are configured again. */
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

/** The CIB with these records in place of its earlier ones. */
export function withDeletions(cib: Cib, deletions: SortedSet<Deletion>): Cib {
  const others = size(deletionsIn(cib)) === 0
    ? cib.constraints
    : new List<Constraint>(cib.constraints.items.filter(c => c.kind !== 'Deleted'))
  return alter(cib, {
    constraints: size(deletions) === 0
      ? others
      : concat(List.of<Constraint>(Deleted$({ kind: 'Deleted', _1: deletions })), others),
  })
}
