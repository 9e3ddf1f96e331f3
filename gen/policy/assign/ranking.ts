// Written by `npm run gen` from spec/policy/assign/ranking.mu. Do not edit.

import { concat, emptySet, given, indices, last, negate, size, sortBy, toSet } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, setOf } from '../../../src/core/value.ts'
import { rankedNodes } from '../../policy/assign/assignment.ts'
import { ownScoreOf } from '../../policy/assign/node-scores.ts'
import {
  type PropagationMode,
  anyNodeAllowed,
  influences,
  propagatedScores,
  thisWithColocations,
  withThisColocations,
} from '../../policy/constraints/colocations.ts'
import { infinity, weightOf } from '../../policy/scores.ts'
import { type SchedulerState, activeNodeOf, available, noIndices } from '../../policy/state.ts'

/**
 * Sorts resources for assignment. The order of clone instances decides which of them keep their nodes or are promoted. Top-level
 * resources are sorted here only under a non-default placement-strategy (the order of resource assignment in Pacemaker Explained).
 * A lower sort key comes first, so scores and priorities are negated.
 */

const file = 'spec/policy/assign/ranking.mu'
const { itemAt, nested } = partialOps(file)

const PropagationMode$ = maker<PropagationMode>('upwards', 'active', 'gentle')

/** The current node of an instance, if it is still allowed there. */
export function allowedCurrentNode(work: SchedulerState, i: number): number | null {
  const h = activeNodeOf(work, i)
  if (h !== null) {
    if ((itemAt(itemAt(work.resources, i, '14:17').scores, h, '14:17') ?? -1) >= 0) {
      return h
    }
  }
  {
    return null
  }
}

export function didFail(work: SchedulerState, r: number): boolean {
  return nested(
    () => {
      return itemAt(work.resources, r, '19:3').failed ||
        itemAt(work.resources, r, '19:43').members.items.some(m => didFail(work, m))
    },
    '18:1',
  )
}

/** An unmanaged group lists its node once for each member. */
export function activeCount(work: SchedulerState, i: number): number {
  return size(toSet(itemAt(work.resources, i, '22:64').active))
}

/**
 * Sorts instances. Those that are multiply active, or active on a disallowed node, come last. Then priority and `instanceSortKey`
 * decide.
 */
export function sortedInstances(work: SchedulerState, instances: List<number>): List<number> {
  return new List<number>(
    sortBy(
      instances.items,
      i => [
        Math.max(1, activeCount(work, i)),
        activeNodeOf(work, i) !== null && allowedCurrentNode(work, i) === null ? 1 : 0,
        negate(itemAt(work.resources, i, '34:14').priority),
        instanceSortKey(work, i),
      ],
    ),
  )
}

/**
 * A sort key that prefers, in this order: active on an allowed node, that node available, not failed, a higher colocation score
 * there, and a lower instance number.
 */
export function instanceSortKey(work: SchedulerState, i: number): List<number> {
  const h = allowedCurrentNode(work, i)
  if (h === null) return List.of<number>(1)
  return List.of<number>(
    0,
    available(itemAt(work.hosts, h, '44:20')) ? 0 : 1,
    didFail(work, i) ? 1 : 0,
    negate(colocationScoreOn(work, i, h)),
    itemAt(work.resources, i, '47:7').number ?? 0,
  )
}

/**
 * The score that the colocations of `r` give to node `h`: both those in which it is the dependent (`thisWithColocations`) and those
 * in which it is the primary (`withThisColocations`). They add to the node's own score, so an instance on a lost node ranks after one on a
 * node in maintenance.
 */
export function colocationScoreOn(work: SchedulerState, r: number, h: number): number {
  const own = ownScoreOf(work, h)
  if (size(thisWithColocations(work, r)) === 0 && size(withThisColocations(work, r)) === 0) {
    return own
  }
  let scores: List<number | null> = new List<number | null>(
    indices(work.hosts).items.map(other => other === h ? own : null),
  )
  for (const i of thisWithColocations(work, r).items) {
    const c = itemAt(work.colocations, i, '59:13')
    const mode = PropagationMode$({ upwards: false, active: false, gentle: false })
    scores = propagatedScores(work, c.primary, scores, c, weightOf(c.score), mode, emptySet<number>())
  }
  for (const i2 of withThisColocations(work, r).items) {
    const c2 = itemAt(work.colocations, i2, '64:13')
    if (influences(work, c2, r)) {
      const mode2 = PropagationMode$({ upwards: false, active: false, gentle: true })
      scores = propagatedScores(work, c2.dependent, scores, c2, weightOf(c2.score), mode2, emptySet<number>())
    }
  }
  return itemAt(scores, h, '70:10') ?? 0
}

/** Sorts the top-level resources by priority, then by `resourceSortKey`. */
export function sortedResources(given2: SchedulerState): List<number> {
  const nodes = rankedNodes(given2, new List<number | null>(given2.hosts.items.map(() => 0)))
  return new List<number>(
    sortBy(
      given2.top.items,
      r => [negate(itemAt(given2.resources, r, '76:36').priority), resourceSortKey(given2, r, nodes)],
    ),
  )
}

/**
 * A sort key that prefers the higher score on the current node, and then on each of `nodes` in turn. An inactive resource counts as
 * having -INFINITY on its current node. The scores include those of the resource's primaries.
 */
export function resourceSortKey(work: SchedulerState, r: number, nodes: List<number>): List<number> {
  const representative: number = itemAt(work.resources, r, '83:27').sort === 'Group'
    ? last(itemAt(work.resources, r, '83:72').members) ?? r
    : r
  let scores: List<number | null> = itemAt(work.resources, representative, '84:16').scores
  for (const i of (anyNodeAllowed(work, scores) ? thisWithColocations(work, representative) : noIndices).items) {
    const c = itemAt(work.colocations, i, '86:13')
    scores = propagatedScores(
      work,
      c.primary,
      scores,
      c,
      weightOf(c.score),
      PropagationMode$({ upwards: true, active: true, gentle: false }),
      setOf<number>([r, representative]),
    )
  }
  const here: number = given(
    activeNodeOf(work, r),
    it => it !== null ? negate(itemAt(scores, it, '98:18') ?? negate(infinity)) : infinity,
  )
  return concat(
    List.of<number>(here),
    new List<number>(nodes.items.map(h => negate(itemAt(scores, h, '101:22') ?? negate(infinity)))),
  )
}
