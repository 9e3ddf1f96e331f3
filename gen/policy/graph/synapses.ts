// Written by `npm run gen` from spec/policy/graph/synapses.mu. Do not edit.

import {
  alter,
  append,
  before,
  concat,
  emptySet,
  given,
  has,
  includes,
  indices,
  negate,
  reverse,
  size,
  sortBy,
  subset,
  union,
  valuesOf,
  without,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedSet, same, setOf } from '../../../src/core/value.ts'
import { taskKey } from '../../policy/actions/actions.ts'
import type { ActionRelation, OrderingFlag, SchedulerState } from '../../policy/state.ts'
import { containerOf } from '../../policy/unpack/remotes.ts'

/**
 * Selects the actions of the transition graph, their order, and the inputs of each. It follows Pacemaker's rules for omitting
 * optional and unrunnable actions and inputs, so that the graph can be compared with that of `crm_simulate --save-graph`.
 */

const file = 'spec/policy/graph/synapses.mu'
const { int, itemAt, nested, replaceAt, round } = partialOps(file)

const Bond$After$ShowsFirst$ShowsNext = setOf<OrderingFlag>(['After', 'ShowsFirst', 'ShowsNext'])
const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$Room = setOf<OrderingFlag>(['Room'])

/** The flags that do not make an action wait for an unrunnable predecessor. */
export const nonBlockingFlags: SortedSet<OrderingFlag> = Bond$After$ShowsFirst$ShowsNext

/**
 * Whether an action is in the graph. It must be runnable, and required or marked `alwaysInGraph`. An unmanaged resource keeps only
 * its monitors, and an agent action needs a usable node.
 */
export function isInGraph(work: SchedulerState, a: number): boolean {
  const action = itemAt(work.actions, a, '11:16')
  if (!action.runnable || action.optional && !action.shown) {
    return false
  }
  const managed: boolean = given(
    action.resource,
    it =>
      it !== null
        ? itemAt(work.resources, it, '14:16').managed || action.task === 'Monitor' || action.key.interval > 0
        : true,
  )
  if (!managed) {
    return false
  }
  if (action.pseudo || action.task === 'Fence' || action.task === 'Shutdown' || action.task === 'ClearHistory') {
    return true
  }
  const h = action.host
  if (h !== null) return itemAt(work.hosts, h, '23:7').reach === 'Guest' && !itemAt(work.hosts, h, '23:43').renewed ||
    itemAt(work.hosts, h, '23:71').online && !itemAt(work.hosts, h, '23:100').unclean
  return false
}

/**
 * The actions of the graph: resource by resource, newest first, and then those of bundles and nodes, with the fencing of lost
 * nodes last.
 */
export function graphOrder(work: SchedulerState): List<number> {
  let all: List<number> = List.of<number>()
  let rest: List<number> = valuesOf(work.events)
  for (const top of work.top.items) {
    for (const r of graphResources(work, top).items) {
      for (const a of reverse(itemAt(work.acts, r, '35:24')).items) {
        if (isInGraph(work, a)) {
          all = append(all, a)
        }
      }
    }
    if (itemAt(work.resources, top, '39:8').sort === 'Bundle') {
      rest = concat(rest, itemAt(work.acts, top, '39:63'))
    }
  }
  return concat(
    all,
    new List<number>(sortBy(rest.items.filter(a2 => isInGraph(work, a2)), a2 => [negate(creationOrder(work, a2))])),
  )
}

/**
 * The creation order of an action. The fencing of a node in `nodesToFence` counts as older than all other actions.
 */
export function creationOrder(work: SchedulerState, a: number): number {
  const h = itemAt(work.actions, a, '45:61').host
  if (h !== null) {
    if (same(itemAt(work.actions, a, '46:17').key, taskKey('Fence')) && includes(work.losses, h)) {
      return size(before(work.losses, h)) - size(work.losses)
    }
  }
  {
    return a
  }
}

/**
 * A resource and its descendants, in the order in which their actions enter the graph. A bundle itself is omitted.
 */
export function graphResources(work: SchedulerState, r: number): List<number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '53:18')
      if (resource.sort === 'Primitive' || resource.sort === 'Group') {
        return concat(List.of<number>(r), resource.members)
      }
      let all: List<number> = List.of<number>()
      for (const m of resource.members.items) {
        if (resource.sort === 'Clone' || itemAt(work.resources, m, '57:37').sort === 'Clone') {
          all = concat(all, graphResources(work, m))
        }
      }
      for (const p of resource.replicas.items) {
        all = concat(
          all,
          new List<number>(
            List.of<number | null>(p.address, p.container, p.connection).items.filter(m2 => m2 !== null).map(
              m2 => m2 ?? r
            ),
          ),
        )
      }
      return resource.sort === 'Clone' ? append(all, r) : all
    },
    '52:1',
  )
}

/** The valid relations that lead to an action, merged into one for each predecessor. */
export function relationsBefore(work: SchedulerState, a: number): List<ActionRelation> {
  const relations = new List<ActionRelation>(
    sortBy(
      itemAt(work.before, a, '69:59').items.map(t => itemAt(work.ties, t, '69:32')).filter(
        t2 => isValidRelation(work, t2)
      ),
      t2 => [t2.first],
    ),
  )
  if (!indices(relations).items.some(
    i => i > 0 && itemAt(relations, i, '70:44').first === itemAt(relations, int(i - 1, '70:76'), '70:66').first
  )) {
    return relations
  }
  let all: List<ActionRelation> = List.of<ActionRelation>()
  for (const relation of relations.items) {
    const end = size(all) - 1
    if (end >= 0 && itemAt(all, end, '76:21').first === relation.first) {
      all = replaceAt(
        all,
        end,
        alter(itemAt(all, end, '77:7'), { bonds: union(itemAt(all, end, '77:25').bonds, relation.bonds) }),
        '77:7',
      )
    } else {
      all = append(all, relation)
    }
  }
  return all
}

/**
 * Whether a relation is enabled and permitted. Only `GuestAllowed` may order a container after an action on its own guest node.
 */
export function isValidRelation(work: SchedulerState, relation: ActionRelation): boolean {
  const first2 = itemAt(work.actions, relation.first, '87:15')
  const next = itemAt(work.actions, relation.next, '88:14').resource
  return size(relation.bonds) !== 0 &&
    given(
      first2.host,
      it =>
        it !== null && (first2.resource !== null && next !== null)
          ? containerOf(work, it) !== next || has(relation.bonds, 'OnlyOrder')
          : true,
    )
}

/**
 * Whether the first action of a relation is an input of the second, even if it is not in the graph (the transition is then invalid).
 */
export function isInput(work: SchedulerState, relation: ActionRelation): boolean {
  const first2 = itemAt(work.actions, relation.first, '103:15')
  const orderFlags = relation.bonds
  if (!first2.runnable &&
    (subset(orderFlags, nonBlockingFlags) || has(orderFlags, 'Counts') || has(orderFlags, 'Migrates'))) {
    return false
  }
  if (first2.migratable && (has(orderFlags, 'Unmigrated') || first2.task === 'Stop' && same(orderFlags, Bond$After))) {
    return false
  }
  if (isLocal(relation)) {
    return !first2.optional && onOneNode(work, relation)
  }
  return (!first2.optional || first2.shown) && !(first2.task === 'Stop' && followsUnmanagedFailure(work, relation))
}

/** Whether a relation exists only for utilization or anti-colocation, and so applies only on one node. */
export function isLocal(relation: ActionRelation): boolean {
  return size(relation.bonds) === 1 && (has(relation.bonds, 'Room') || has(relation.bonds, 'SameNodeRequired'))
}

/** Whether both actions concern the same node. For utilization, a migrate_to counts on its target. */
export function onOneNode(work: SchedulerState, relation: ActionRelation): boolean {
  const next = itemAt(work.actions, relation.next, '123:14')
  const here = itemAt(work.actions, relation.first, '124:14').host
  if (!has(relation.bonds, 'Room')) {
    return here === null || next.host === null || here === next.host
  }
  return here ===
    given(
      next.resource,
      it => it !== null && next.task === 'MigrateTo' ? itemAt(work.resources, it, '131:49').place : next.host,
    )
}

/**
 * Whether a clone's action follows that of a failed, unmanaged resource. The clone does not wait for such a stop.
 */
export function followsUnmanagedFailure(work: SchedulerState, relation: ActionRelation): boolean {
  const r = itemAt(work.actions, relation.first, '138:11').resource ?? -1
  const s = itemAt(work.actions, relation.next, '139:11').resource ?? r
  return r !== s &&
    itemAt(work.resources, r, '140:21').failed &&
    !itemAt(work.resources, r, '140:54').managed &&
    itemAt(work.resources, s, '140:84').sort === 'Clone'
}

/** Disables the utilization orderings that would form a cycle, as when two resources swap nodes by migration. */
export function breakMigrationCycles(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  if (work2.options.placement === 'ByScore') {
    return work2
  }
  for (const a2 of reverse(
    new List<number>(indices(work2.actions).items.filter(a => itemAt(work2.actions, a, '146:60').task === 'MigrateTo')),
  ).items) {
    for (const t of itemAt(work2.before, a2, '147:14').items) {
      const relation = itemAt(work2.ties, t, '148:22')
      if (same(relation.bonds, Bond$Room) && isInput(work2, relation) && waitsTransitively(work2, relation.first, a2)) {
        work2 = alter(work2, {
          ties: replaceAt(
            work2.ties,
            t,
            alter(itemAt(work2.ties, t, '152:9'), { bonds: emptySet<OrderingFlag>() }),
            '152:9',
          ),
        })
      }
    }
  }
  return work2
}

/** Whether `a` waits for `other`, directly or transitively. */
export function waitsTransitively(work: SchedulerState, a: number, other: number): boolean {
  let frontier: SortedSet<number> = setOf<number>([a])
  let seen: SortedSet<number> = frontier
  const limit = size(work.actions)
  for (let turn = 0; size(frontier) !== 0 && !has(seen, other); turn++) {
    round(turn, limit, '162:3')
    let more: SortedSet<number> = emptySet<number>()
    for (const b of frontier.items) {
      more = union(
        more,
        setOf<number>(
          itemAt(work.before, b, '169:22').items.filter(
            t => isValidRelation(work, itemAt(work.ties, t, '170:41')) && isInput(work, itemAt(work.ties, t, '170:78'))
          ).map(t => itemAt(work.ties, t, '168:13').first),
        ),
      )
    }
    frontier = without(more, seen)
    seen = union(seen, more)
  }
  return has(seen, other)
}
