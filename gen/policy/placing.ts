// Written by `npm run gen` from spec/policy/placing.mu. Do not edit.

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
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedSet } from '../../src/core/value.ts'
import { instancesIn, seat } from '../policy/replicas.ts'
import { infinity } from '../policy/scores.ts'
import { type Host, type Work_, available, nextOf, placeOf, roleOf, stopped, unknown_ } from '../policy/state.ts'

/**
 * Records and undoes the assignment of a resource to a node, with its use of capacity. It also finds the clone instance that
 * shares a node with another resource, as `interleave` needs, and sorts nodes as placement-strategy prescribes.
 */

const file = 'spec/policy/placing.mu'
const { int, itemAt, nested, replaceAt } = partialOps(file)

/**
 * Assigns a primitive, or all primitives of a resource, to a node. Unless `forced`, the node must be available (or a guest) and
 * have a non-negative score. With `stopIfUnassigned`, a resource that gets no node is stopped.
 * (spec/policy/placing.mu:10)
 */
export function put_(given2: Work_, r: number, host: number | null, forced: boolean, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      if (size(itemAt(work.resources, r, '12:6').members) !== 0) {
        for (const m of itemAt(work.resources, r, '13:14').members.items) {
          work = put_(work, m, host, forced, stopIfUnassigned)
        }
        return work
      }
      const fits: boolean = host !== null
        ? forced ||
            (available(itemAt(work.hosts, host, '18:28')) || itemAt(work.hosts, host, '18:46').reach === 'Guest') &&
              (itemAt(itemAt(work.resources, r, '18:80').scores, host, '18:80') ?? -1) >= 0
        : true
      work = taken(work, r)
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '22:3'), { assigned: true }), '22:3'),
      })
      if (host !== null) {
        if (fits) {
          return loaded(work, r, host)
        }
      }
      {
        return stopIfUnassigned ? ending(work, r) : work
      }
    },
    '10:1',
  )
}

/**
 * Records an assignment, and subtracts the resource's utilization from the node's capacity.
 * (spec/policy/placing.mu:30)
 */
export function loaded(given2: Work_, r: number, h: number): Work_ {
  let work: Work_ = given2
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '32:3'), { place: h }), '32:3'),
  })
  work = alter(work, {
    hosts: replaceAt(
      work.hosts,
      h,
      alter(itemAt(work.hosts, h, '33:3'), { load: int(itemAt(work.hosts, h, '33:25').load + 1, '33:25') }),
      '33:3',
    ),
  })
  for (const [attribute, amount] of pairs(itemAt(work.resources, r, '34:28').uses)) {
    work = alter(work, {
      hosts: replaceAt(
        work.hosts,
        h,
        alter(itemAt(work.hosts, h, '35:5'), {
          free: put(
            itemAt(work.hosts, h, '35:5').free,
            attribute,
            given(
              get(itemAt(work.hosts, h, '35:48').free, attribute),
              it => it !== null ? int(it - amount, '36:21') : 0,
            ),
          ),
        }),
        '35:5',
      ),
    })
  }
  return work
}

/**
 * Sets the next role to Stopped. Existing stops become required, and starts and recurring actions unrunnable.
 * (spec/policy/placing.mu:44)
 */
export function ending(given2: Work_, r: number): Work_ {
  let work: Work_ = given2
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '46:3'), { next: stopped }), '46:3'),
  })
  for (const a of itemAt(work.acts, r, '47:12').items) {
    const action = itemAt(work.actions, a, '48:18')
    if (action.task === 'Stop') {
      work = alter(work, {
        actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '50:7'), { optional: false }), '50:7'),
      })
    } else if (action.task === 'Start' || action.key.interval > 0) {
      work = alter(work, {
        actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '52:7'), { runnable: false }), '52:7'),
      })
    }
  }
  return work
}

/** Undoes the assignment of a resource and its members. (spec/policy/placing.mu:59) */
export function taken(given2: Work_, r: number): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      for (const m of itemAt(work.resources, r, '61:12').members.items) {
        work = taken(work, m)
      }
      const h = itemAt(work.resources, r, '62:9').place
      if (h !== null) {
        work = alter(work, {
          hosts: replaceAt(
            work.hosts,
            h,
            alter(itemAt(work.hosts, h, '64:7'), { load: int(itemAt(work.hosts, h, '64:29').load - 1, '64:29') }),
            '64:7',
          ),
        })
        for (const [attribute, amount] of pairs(itemAt(work.resources, r, '65:32').uses)) {
          work = alter(work, {
            hosts: replaceAt(
              work.hosts,
              h,
              alter(itemAt(work.hosts, h, '66:9'), {
                free: put(
                  itemAt(work.hosts, h, '66:9').free,
                  attribute,
                  int((get(itemAt(work.hosts, h, '66:47').free, attribute) ?? 0) + amount, '66:42'),
                ),
              }),
              '66:9',
            ),
          })
        }
      } else {
        // it has none
      }
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '71:3'), { place: null }), '71:3'),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '72:3'), { assigned: false }), '72:3'),
      })
      return work
    },
    '59:1',
  )
}

/** spec/policy/placing.mu:78 */
export function anyBlocked(work: Work_, r: number): boolean {
  return nested(
    () => {
      return itemAt(work.resources, r, '79:3').blocked ||
        itemAt(work.resources, r, '79:44').members.items.some(m => anyBlocked(work, m))
    },
    '78:1',
  )
}

/**
 * The single node of a resource: its current node if `useCurrent`, and otherwise its assigned node.
 * (spec/policy/placing.mu:82)
 */
export function wholePlace(work: Work_, r: number, useCurrent: boolean): number | null {
  return useCurrent ? placeNow(work, r) : placeOf(work, r)
}

/** spec/policy/placing.mu:84 */
export function placeNow(work: Work_, r: number): number | null {
  const all = activeOn(work, r)
  return size(all) === 1 ? first(all) : null
}

/** spec/policy/placing.mu:89 */
export function activeOn(work: Work_, r: number): SortedSet<number> {
  return nested(
    () => {
      let all: SortedSet<number> = size(itemAt(work.resources, r, '90:26').members) === 0
        ? toSet(itemAt(work.resources, r, '90:69').active)
        : emptySet<number>()
      for (const m of itemAt(work.resources, r, '91:12').members.items) {
        all = union(all, activeOn(work, m))
      }
      return all
    },
    '89:1',
  )
}

/**
 * The instance of a clone or bundle that shares a node with `r`. If `r` has no single node, its allowed nodes are tried, best
 * first. `useCurrent` selects current nodes and roles instead of assigned ones. (spec/policy/placing.mu:97)
 */
export function compatible(work: Work_, r: number, clone: number, role: number, useCurrent: boolean): number | null {
  const isBundle = itemAt(work.resources, clone, '99:18').sort === 'Bundle'
  const place: number | null = (isBundle
    ? seat(work, wholePlace(work, r, useCurrent))
    : wholePlace(work, r, useCurrent)) as number | null
  if (place !== null) {
    return instanceAt(work, clone, place ?? 0, role, useCurrent)
  }
  const scores = itemAt(work.resources, r, '102:16').scores
  let found: number | null = null as number | null
  for (const h of ranked(work, scores).items) {
    if (found === null) {
      found = instanceAt(work, clone, (isBundle ? seat(work, h) : null) ?? h, role, useCurrent)
    }
  }
  return found
}

/**
 * The first unblocked instance on node `h` that has the role; `unknown` matches any role.
 * (spec/policy/placing.mu:113)
 */
export function instanceAt(work: Work_, clone: number, h: number, role: number, useCurrent: boolean): number | null {
  return first(
    new List<number>(
      instancesIn(work, clone).items.filter(
        i => (role === unknown_ || role === (useCurrent ? roleOf(work, i) : nextOf(work, i))) &&
          !anyBlocked(work, i) &&
          wholePlace(work, i, useCurrent) === h
      ),
    ),
  )
}

/** The allowed nodes, best first. (spec/policy/placing.mu:125) */
export function ranked(work: Work_, scores: List<number | null>): List<number> {
  return new List<number>(
    sortBy(
      indices(scores).items.filter(h => itemAt(scores, h, '129:11') !== null),
      h => [
        available(itemAt(work.hosts, h, '130:21')) ? negate(itemAt(scores, h, '130:43') ?? 0) : infinity,
        crowd(work, h),
        itemAt(work.hosts, h, '130:90').name,
      ],
    ),
  )
}

/**
 * The sort key for nodes with equal scores: more free capacity first (balanced only), then fewer resources (except minimal).
 * (spec/policy/placing.mu:134)
 */
export function crowd(work: Work_, h: number): List<number> {
  const it = work.options.placement
  if (it === 'Minimal') return List.of<number>()
  if (it === 'Balanced') return List.of<number>(
    size(new List<Host>(work.hosts.items.filter(o => roomier(o, itemAt(work.hosts, h, '136:61'))))),
    itemAt(work.hosts, h, '136:79').load,
  )
  return List.of<number>(itemAt(work.hosts, h, '137:9').load)
}

/**
 * Whether `one` has more free capacity than `other`, by a majority of the utilization attributes in which they differ.
 * (spec/policy/placing.mu:141)
 */
export function roomier(one: Host, other: Host): boolean {
  let more: number = 0
  for (const attribute of union(keysOf(one.free), keysOf(other.free)).items) {
    const a = get(one.free, attribute) ?? 0
    const b = get(other.free, attribute) ?? 0
    more = a > b ? int(more + 1, '146:27') : a < b ? int(more - 1, '146:55') : more
  }
  return more > 0
}
