// Written by `npm run gen` from spec/policy/assign/ranking.mu. Do not edit.

import { concat, emptySet, given, indices, last, negate, size, sortBy } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, setOf } from '../../../src/core/value.ts'
import { ranked } from '../../policy/assign/assignment.ts'
import {
  type Spread,
  anyLeft,
  followersOf,
  influences,
  spread,
  wishesOf,
} from '../../policy/constraints/colocations.ts'
import { factor, infinity } from '../../policy/scores.ts'
import { type Work_, available, current, nothing } from '../../policy/state.ts'

/**
 * The sort orders for assignment: of clone instances, which decides those that keep their nodes or are promoted, and of
 * top-level resources under a non-default placement-strategy (the order of resource assignment in Pacemaker Explained).
 */

const file = 'spec/policy/assign/ranking.mu'
const { itemAt, nested } = partialOps(file)

const Spread$ = maker<Spread>('upwards', 'active', 'gentle')

/** The current node of an instance, if it is still allowed there. (spec/policy/assign/ranking.mu:10) */
export function stays(work: Work_, i: number): number | null {
  const h = current(work, i)
  if (h !== null) {
    if ((itemAt(itemAt(work.resources, i, '11:17').scores, h, '11:17') ?? -1) >= 0) {
      return h
    }
  }
  {
    return null
  }
}

/** spec/policy/assign/ranking.mu:15 */
export function didFail(work: Work_, r: number): boolean {
  return nested(
    () => {
      return itemAt(work.resources, r, '16:3').failed ||
        itemAt(work.resources, r, '16:43').members.items.some(m => didFail(work, m))
    },
    '15:1',
  )
}

/**
 * Sorts instances. Those that are multiply active, or active on a disallowed node, come last. Then priority and `instanceSortKey`
 * decide. (spec/policy/assign/ranking.mu:20)
 */
export function byInstance(work: Work_, instances: List<number>): List<number> {
  return new List<number>(
    sortBy(
      instances.items,
      i => [
        Math.max(1, size(itemAt(work.resources, i, '26:12').active)),
        current(work, i) !== null && stays(work, i) === null ? 1 : 0,
        negate(itemAt(work.resources, i, '28:14').priority),
        standing(work, i),
      ],
    ),
  )
}

/**
 * A sort key that prefers, in this order: active on an allowed node, that node available, not failed, a higher colocation score
 * there, and a lower instance number. (spec/policy/assign/ranking.mu:33)
 */
export function standing(work: Work_, i: number): List<number> {
  const h = stays(work, i)
  if (h === null) return List.of<number>(1)
  return List.of<number>(
    0,
    available(itemAt(work.hosts, h, '38:20')) ? 0 : 1,
    didFail(work, i) ? 1 : 0,
    negate(wanted(work, i, h)),
    itemAt(work.resources, i, '41:7').number ?? 0,
  )
}

/**
 * The score that the colocations of `r`, in both directions, give to node `h`.
 * (spec/policy/assign/ranking.mu:46)
 */
export function wanted(work: Work_, r: number, h: number): number {
  if (size(wishesOf(work, r)) === 0 && size(followersOf(work, r)) === 0) {
    return 0
  }
  let scores: List<number | null> = new List<number | null>(
    indices(work.hosts).items.map(other => other === h ? 0 : null),
  )
  for (const i of wishesOf(work, r).items) {
    const c = itemAt(work.colocations, i, '50:13')
    const mode = Spread$({ upwards: false, active: false, gentle: false })
    scores = spread(work, c.primary, scores, c, factor(c.score), mode, emptySet<number>())
  }
  for (const i2 of followersOf(work, r).items) {
    const c2 = itemAt(work.colocations, i2, '55:13')
    if (influences(work, c2, r)) {
      const mode2 = Spread$({ upwards: false, active: false, gentle: true })
      scores = spread(work, c2.dependent, scores, c2, factor(c2.score), mode2, emptySet<number>())
    }
  }
  return itemAt(scores, h, '61:10') ?? 0
}

/** Sorts the top-level resources by priority, then by `resourceSortKey`. (spec/policy/assign/ranking.mu:65) */
export function byNeed(given2: Work_): List<number> {
  const nodes = ranked(given2, new List<number | null>(given2.hosts.items.map(() => 0)))
  return new List<number>(
    sortBy(given2.top.items, r => [negate(itemAt(given2.resources, r, '67:36').priority), need(given2, r, nodes)]),
  )
}

/**
 * A sort key that prefers the higher score on the current node, and then on each of `nodes` in turn. The scores include those of
 * the resource's primaries. (spec/policy/assign/ranking.mu:72)
 */
export function need(work: Work_, r: number, nodes: List<number>): List<number> {
  const representative: number = itemAt(work.resources, r, '74:27').sort === 'Group'
    ? last(itemAt(work.resources, r, '74:69').members) ?? r
    : r
  let scores: List<number | null> = itemAt(work.resources, representative, '75:16').scores
  for (const i of (anyLeft(work, scores) ? wishesOf(work, representative) : nothing).items) {
    const c = itemAt(work.colocations, i, '77:13')
    scores = spread(
      work,
      c.primary,
      scores,
      c,
      factor(c.score),
      Spread$({ upwards: true, active: true, gentle: false }),
      setOf<number>([r, representative]),
    )
  }
  const here: number = given(
    current(work, r),
    it => it !== null ? negate(itemAt(scores, it, '89:18') ?? negate(infinity)) : infinity,
  )
  return concat(
    List.of<number>(here),
    new List<number>(nodes.items.map(h => negate(itemAt(scores, h, '92:22') ?? negate(infinity)))),
  )
}
