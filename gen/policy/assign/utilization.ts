// Written by `npm run gen` from spec/policy/assign/utilization.mu. Do not edit.

import {
  concat,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  includes,
  indices,
  negate,
  pairs,
  put,
  size,
  take,
  union,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import { hasMoreCapacity } from '../../policy/assign/assignment.ts'
import { addScore } from '../../policy/assign/node-scores.ts'
import { thisWithColocations, withThisColocations } from '../../policy/constraints/colocations.ts'
import { infinity } from '../../policy/scores.ts'
import {
  type ResolvedColocation,
  type SchedulerState,
  SchedulerStateShape,
  available,
  unknown_,
} from '../../policy/state.ts'
import { containers } from '../../policy/unpack/replicas.ts'
import { colocated } from '../../policy/unpack/resources.ts'

/**
 * Bans resources from nodes without enough free capacity. This implements utilization attributes ("Utilization and Placement
 * Strategy" in Pacemaker Explained), which count only under a non-default placement-strategy.
 */

const file = 'spec/policy/assign/utilization.mu'
const { int, itemAt, nested } = partialOps(file)

/**
 * If no node can hold the resource with all that are colocated with it, `node` is the node with the most free capacity. Its current
 * node wins a tie.
 */
export type CapacityResult = Rec & { readonly work: SchedulerState; /** node */ readonly host: number | null }

export const CapacityResultShape: RecordShape = {
  kind: 'record',
  name: 'Room',
  source: 'CapacityResult',
  tag: false,
  fields: [
    { name: 'work', shape: SchedulerStateShape },
    { name: 'host', source: 'node', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

const CapacityResult$ = maker<CapacityResult>('work', 'host')

/**
 * Bans a resource from the nodes that cannot hold it together with its mandatory colocations. If no node can, it is banned only
 * from those that cannot hold it alone.
 */
export function banInsufficientCapacity(given2: SchedulerState, r: number): CapacityResult {
  if (given2.options.placement === 'ByScore') {
    return CapacityResult$({ work: given2, host: null })
  }
  const scores = itemAt(given2.resources, r, '20:16').scores
  const usable = new List<number>(
    indices(given2.hosts).items.filter(
      h => available(itemAt(given2.hosts, h, '21:65')) && (itemAt(scores, h, '21:85') ?? -1) >= 0
    ),
  )
  const combined = totalUtilization(given2, colocatedResources(given2, r, r, emptySet<number>()))
  const anyFits = usable.items.some(h2 => hasCapacity(itemAt(given2.hosts, h2, '23:49').free, combined))
  const wanted = anyFits ? combined : itemAt(given2.resources, r, '24:46').uses
  let work: SchedulerState = given2
  for (const h3 of usable.items) {
    if (!hasCapacity(itemAt(given2.hosts, h3, '27:24').free, wanted)) {
      work = addScore(work, r, h3, negate(infinity), 'there is no room for it')
    }
  }
  if (anyFits) {
    return CapacityResult$({ work, host: null })
  }
  const roomiest = new List<number>(
    usable.items.filter(
      h4 => !usable.items.some(
        o => hasMoreCapacity(itemAt(given2.hosts, o, '32:75'), itemAt(given2.hosts, h4, '32:91'))
      )
    ),
  )
  return CapacityResult$({
    work,
    host: first(
      concat(
        new List<number>(roomiest.items.filter(h5 => includes(itemAt(given2.resources, r, '33:81').active, h5))),
        roomiest,
      ),
    ),
  })
}

export function hasCapacity(free: SortedMap<string, number>, wanted: SortedMap<string, number>): boolean {
  return pairs(wanted).every(([attribute, amount]) => amount <= (get(free, attribute) ?? 0))
}

/** The resources that are linked to `r` by mandatory colocations, transitively. The search began at `origin`. */
export function colocatedResources(
  work: SchedulerState,
  r: number,
  origin: number,
  seen: SortedSet<number>,
): SortedSet<number> {
  return nested(
    () => {
      if (has(seen, r)) {
        return seen
      }
      let all: SortedSet<number> = union(seen, setOf<number>([r]))
      if (runsOnOneNode(work, r)) {
        for (const m of itemAt(work.resources, r, '44:14').members.items) {
          all = colocatedResources(work, m, origin, all)
        }
        return all
      }
      for (const i of thisWithColocations(work, r).items) {
        const c = itemAt(work.colocations, i, '48:13')
        if (c.primary !== origin && isBinding(work, c)) {
          all = colocatedResources(work, c.primary, origin, all)
        }
      }
      for (const i2 of withThisColocations(work, r).items) {
        const c2 = itemAt(work.colocations, i2, '54:13')
        const anyInstance = itemAt(work.resources, r, '56:23').sort === 'Clone' &&
          itemAt(work.resources, c2.dependent, '56:62').sort !== 'Clone'
        if (c2.dependent !== origin && !anyInstance && isBinding(work, c2)) {
          all = colocatedResources(work, c2.dependent, origin, all)
        }
      }
      return all
    },
    '40:1',
  )
}

/** Whether `r` is a group whose members run on one node. */
export function runsOnOneNode(work: SchedulerState, r: number): boolean {
  return itemAt(work.resources, r, '66:3').sort === 'Group' &&
    (colocated(work, r) || itemAt(work.resources, r, '66:65').parent !== null)
}

/** Whether a colocation is mandatory and applies to the next roles of both resources. */
export function isBinding(work: SchedulerState, c: ResolvedColocation): boolean {
  return c.score >= infinity &&
    (c.dependentRole === unknown_ || c.dependentRole === itemAt(work.resources, c.dependent, '71:59').next) &&
    (c.primaryRole === unknown_ || c.primaryRole === itemAt(work.resources, c.primary, '72:55').next)
}

/** The total utilization of those resources that are not yet assigned. */
export function totalUtilization(work: SchedulerState, all: SortedSet<number>): SortedMap<string, number> {
  let sum2: SortedMap<string, number> = emptyMap<string, number>()
  for (const r of all.items) {
    sum2 = addUtilization(work, r, all, sum2)
  }
  return sum2
}

/**
 * Adds the utilization of one resource. A clone or bundle counts as one instance, and members that are in `all` are not counted
 * twice.
 */
export function addUtilization(
  work: SchedulerState,
  r: number,
  all: SortedSet<number>,
  before2: SortedMap<string, number>,
): SortedMap<string, number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '84:18')
      if (resource.assigned) {
        return before2
      }
      let sum2: SortedMap<string, number> = before2
      const it = resource.sort
      if (it === 'Primitive') {
        for (const [attribute, amount] of pairs(resource.uses)) {
          sum2 = put(sum2, attribute, int((get(sum2, attribute) ?? 0) + amount, '90:27'))
        }
      } else if (it === 'Group') {
        for (const m of (runsOnOneNode(work, r) ? resource.members : take(resource.members, 1)).items) {
          if (!has(all, m)) {
            sum2 = addUtilization(work, m, all, sum2)
          }
        }
      } else if (it === 'Bundle') {
        for (const c of take(containers(work, r), 1).items) {
          if (!has(all, c)) {
            sum2 = addUtilization(work, c, all, sum2)
          }
        }
      } else {
        const linkedGroups = new List<number>(
          resource.members.items.filter(
            i => itemAt(work.resources, i, '104:73').members.items.some(m2 => has(all, m2))
          ),
        )
        for (const i2 of linkedGroups.items) {
          if (!has(all, i2)) {
            sum2 = addUtilization(work, i2, all, sum2)
          }
        }
        if (size(linkedGroups) === 0 && !resource.members.items.some(i3 => has(all, i3))) {
          for (const i4 of take(resource.members, 1).items) {
            sum2 = addUtilization(work, i4, all, sum2)
          }
        }
      }
      return sum2
    },
    '83:1',
  )
}
