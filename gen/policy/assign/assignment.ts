// Written by `npm run gen` from spec/policy/assign/assignment.mu. Do not edit.

import {
  alter,
  emptySet,
  first,
  get,
  given,
  indices,
  keysOf,
  negate,
  pairs,
  put,
  size,
  sortBy,
  toSet,
  union,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedSet } from '../../../src/core/value.ts'
import { infinity } from '../../policy/scores.ts'
import {
  type SchedulerNode,
  type SchedulerState,
  assignedNodeOf,
  available,
  nextRoleOf,
  roleOf,
  stopped,
  unknown_,
} from '../../policy/state.ts'
import { containerNode, instancesIn } from '../../policy/unpack/replicas.ts'

/**
 * Records and undoes the assignment of a resource to a node, with its use of capacity. It also finds the clone instance that
 * shares a node with another resource, as `interleave` needs, and sorts nodes as placement-strategy prescribes.
 */

const file = 'spec/policy/assign/assignment.mu'
const { int, itemAt, nested, replaceAt } = partialOps(file)

/**
 * Assigns a primitive, or all primitives of a resource, to a node. Unless `forced`, the node must be available (or a guest) and
 * have a non-negative score. With `stopIfUnassigned`, a resource that gets no node is stopped.
 */
export function assignTo(
  work: SchedulerState,
  r: number,
  node: number | null,
  forced: boolean,
  stopIfUnassigned: boolean,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      if (size(itemAt(work2.resources, r, '11:6').members) !== 0) {
        for (const m of itemAt(work2.resources, r, '12:14').members.items) {
          work2 = assignTo(work2, m, node, forced, stopIfUnassigned)
        }
        return work2
      }
      const fits: boolean = node !== null
        ? forced ||
            (available(itemAt(work2.hosts, node, '17:28')) || itemAt(work2.hosts, node, '17:46').reach === 'Guest') &&
              (itemAt(itemAt(work2.resources, r, '17:79').scores, node, '17:79') ?? -1) >= 0
        : true
      work2 = unassign(work2, r)
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '21:3'), { assigned: true }), '21:3'),
      })
      work2 = node !== null && fits
        ? recordAssignment(work2, r, node)
        : stopIfUnassigned ? stopUnassigned(work2, r) : work2
      return work2
    },
    '10:1',
  )
}

/** Records an assignment, and subtracts the resource's utilization from the node's capacity. */
export function recordAssignment(work: SchedulerState, r: number, h: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '30:3'), { place: h }), '30:3'),
  })
  work2 = alter(work2, {
    hosts: replaceAt(
      work2.hosts,
      h,
      alter(itemAt(work2.hosts, h, '31:3'), { load: int(itemAt(work2.hosts, h, '31:34').load + 1, '31:34') }),
      '31:3',
    ),
  })
  for (const [attribute, amount] of pairs(itemAt(work2.resources, r, '32:28').uses)) {
    work2 = alter(work2, {
      hosts: replaceAt(
        work2.hosts,
        h,
        alter(itemAt(work2.hosts, h, '33:5'), {
          free: put(
            itemAt(work2.hosts, h, '33:5').free,
            attribute,
            given(
              get(itemAt(work2.hosts, h, '33:52').free, attribute),
              it => it !== null ? int(it - amount, '34:21') : 0,
            ),
          ),
        }),
        '33:5',
      ),
    })
  }
  return work2
}

/** Sets the next role to Stopped. Existing stops become required, and starts and recurring actions unrunnable. */
export function stopUnassigned(work: SchedulerState, r: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '42:3'), { next: stopped }), '42:3'),
  })
  for (const a of itemAt(work2.acts, r, '43:12').items) {
    const action = itemAt(work2.actions, a, '44:18')
    if (action.task === 'Stop') {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '46:7'), { optional: false }), '46:7'),
      })
    } else if (action.task === 'Start' || action.key.interval > 0) {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '48:7'), { runnable: false }), '48:7'),
      })
    }
  }
  return work2
}

/** Undoes the assignment of a resource and its members. */
export function unassign(work: SchedulerState, r: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      for (const m of itemAt(work2.resources, r, '55:12').members.items) {
        work2 = unassign(work2, m)
      }
      const h = itemAt(work2.resources, r, '56:6').place
      if (h !== null) {
        work2 = alter(work2, {
          hosts: replaceAt(
            work2.hosts,
            h,
            alter(itemAt(work2.hosts, h, '57:5'), { load: int(itemAt(work2.hosts, h, '57:36').load - 1, '57:36') }),
            '57:5',
          ),
        })
        for (const [attribute, amount] of pairs(itemAt(work2.resources, r, '58:30').uses)) {
          work2 = alter(work2, {
            hosts: replaceAt(
              work2.hosts,
              h,
              alter(itemAt(work2.hosts, h, '59:7'), {
                free: put(
                  itemAt(work2.hosts, h, '59:7').free,
                  attribute,
                  int((get(itemAt(work2.hosts, h, '59:49').free, attribute) ?? 0) + amount, '59:44'),
                ),
              }),
              '59:7',
            ),
          })
        }
      } else {}
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '62:3'), { place: null }), '62:3'),
      })
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '63:3'), { assigned: false }),
          '63:3',
        ),
      })
      return work2
    },
    '54:1',
  )
}

export function anyBlocked(work: SchedulerState, r: number): boolean {
  return nested(
    () => {
      return itemAt(work.resources, r, '69:3').blocked ||
        itemAt(work.resources, r, '69:44').members.items.some(m => anyBlocked(work, m))
    },
    '68:1',
  )
}

/** The single node of a resource: its current node if `useCurrent`, and otherwise its assigned node. */
export function singleNodeOf(work: SchedulerState, r: number, useCurrent: boolean): number | null {
  return useCurrent ? singleActiveNode(work, r) : assignedNodeOf(work, r)
}

export function singleActiveNode(work: SchedulerState, r: number): number | null {
  const all = activeOn(work, r)
  return size(all) === 1 ? first(all) : null
}

export function activeOn(work: SchedulerState, r: number): SortedSet<number> {
  return nested(
    () => {
      let all: SortedSet<number> = size(itemAt(work.resources, r, '81:26').members) === 0
        ? toSet(itemAt(work.resources, r, '81:69').active)
        : emptySet<number>()
      for (const m of itemAt(work.resources, r, '82:12').members.items) {
        all = union(all, activeOn(work, m))
      }
      return all
    },
    '80:1',
  )
}

/**
 * The instance of a clone or bundle that shares a node with `r`. If `r` has no single node, its allowed nodes are tried, best
 * first. `useCurrent` selects current nodes and roles instead of assigned ones.
 */
export function compatibleInstance(
  work: SchedulerState,
  r: number,
  clone: number,
  role: number,
  useCurrent: boolean,
): number | null {
  const isBundle = itemAt(work.resources, clone, '90:18').sort === 'Bundle'
  const sharedNode: number | null = (isBundle
    ? containerNode(work, singleNodeOf(work, r, useCurrent))
    : singleNodeOf(work, r, useCurrent)) as number | null
  if (sharedNode !== null) {
    return instanceAt(work, clone, sharedNode ?? 0, role, useCurrent)
  }
  const scores = itemAt(work.resources, r, '94:16').scores
  let found: number | null = null as number | null
  for (const h of rankedNodes(work, scores).items) {
    if (found === null) {
      found = instanceAt(work, clone, (isBundle ? containerNode(work, h) : null) ?? h, role, useCurrent)
    }
  }
  return found
}

/** The first unblocked instance on node `h` that has the role; `unknown` matches any role. */
export function instanceAt(
  work: SchedulerState,
  clone: number,
  h: number,
  role: number,
  useCurrent: boolean,
): number | null {
  return first(
    new List<number>(
      instancesIn(work, clone).items.filter(
        i => (role === unknown_ || role === (useCurrent ? roleOf(work, i) : nextRoleOf(work, i))) &&
          !anyBlocked(work, i) &&
          singleNodeOf(work, i, useCurrent) === h
      ),
    ),
  )
}

/** The allowed nodes, best first. */
export function rankedNodes(work: SchedulerState, scores: List<number | null>): List<number> {
  return new List<number>(
    sortBy(
      indices(scores).items.filter(h => itemAt(scores, h, '121:11') !== null),
      h => [
        available(itemAt(work.hosts, h, '122:21')) ? negate(itemAt(scores, h, '122:43') ?? 0) : infinity,
        loadKey(work, h),
        itemAt(work.hosts, h, '122:92').name,
      ],
    ),
  )
}

/**
 * The sort key for nodes with equal scores: more free capacity first (balanced only), then fewer resources (except minimal).
 */
export function loadKey(work: SchedulerState, h: number): List<number> {
  const it = work.options.placement
  if (it === 'Minimal') return List.of<number>()
  if (it === 'Balanced') return List.of<number>(
    size(new List<SchedulerNode>(work.hosts.items.filter(o => hasMoreCapacity(o, itemAt(work.hosts, h, '128:69'))))),
    itemAt(work.hosts, h, '128:87').load,
  )
  return List.of<number>(itemAt(work.hosts, h, '129:9').load)
}

/**
 * Whether `one` has more free capacity than `other`, by a majority of the utilization attributes in which they differ.
 */
export function hasMoreCapacity(one: SchedulerNode, other: SchedulerNode): boolean {
  let more: number = 0
  for (const attribute of union(keysOf(one.free), keysOf(other.free)).items) {
    const a = get(one.free, attribute) ?? 0
    const b = get(other.free, attribute) ?? 0
    more = a > b ? int(more + 1, '138:27') : a < b ? int(more - 1, '138:55') : more
  }
  return more > 0
}
