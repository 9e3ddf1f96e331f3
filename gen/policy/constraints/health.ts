// Written by `npm run gen` from spec/policy/constraints/health.mu. Do not edit.

import { alter, append, negate } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, maker } from '../../../src/core/value.ts'
import { infinity, plus } from '../../policy/scores.ts'
import { type LocationScores, type SchedulerState, unknown_ } from '../../policy/state.ts'
import { type Value, boolValue, emptyContext, merged, scoreValue, textValue } from '../../policy/values.ts'

/**
 * Turns the #health attributes of each node into a location score for every resource. This implements node-health-strategy and
 * allow-unhealthy-nodes ("Tracking Node Health" in Pacemaker Explained).
 */

const file = 'spec/policy/constraints/health.mu'
const { itemAt } = partialOps(file)

const LocationScores$ = maker<LocationScores>('name', 'resource', 'role', 'scores', 'discovery')

export function applyNodeHealth(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  const settings = merged(work2.cib.settings, emptyContext)
  const strategy = textValue(settings, 'node-health-strategy', 'none')
  if (strategy === 'none') {
    return work2
  }
  const healths = new List<number>(work2.cib.nodes.items.map(n => healthOf(settings, strategy, n.health)))
  for (const r of work2.top.items) {
    const allowsUnhealthy = boolValue(itemAt(work2.resources, r, '14:37').meta, 'allow-unhealthy-nodes', false)
    work2 = alter(work2, {
      locations: append(
        work2.locations,
        LocationScores$({
          name: 'node health',
          resource: r,
          role: unknown_,
          scores: new List<number | null>(healths.items.map(h => h === 0 || allowsUnhealthy && h < 0 ? null : h)),
          discovery: 'Always',
        }),
      ),
    })
  }
  return work2
}

/** The sum of a node's health attributes, plus node-health-base under the progressive strategy. */
export function healthOf(settings: SortedMap<string, Value>, strategy: string, found: List<Value>): number {
  let sum2: number = strategy === 'progressive' ? scoreValue(settings, 'node-health-base', 0) : 0
  for (const v of found.items) {
    sum2 = plus(sum2, healthScore(settings, strategy, v))
  }
  return sum2
}

/** The score of one health attribute. The strategy gives the score of a colour; a number is its own score. */
export function healthScore(settings: SortedMap<string, Value>, strategy: string, v: Value): number {
  const tunable = strategy === 'progressive' || strategy === 'custom'
  const it = v.text
  if (it === 'red') return tunable ? scoreValue(settings, 'node-health-red', 0) : negate(infinity)
  if (it === 'yellow') return tunable
    ? scoreValue(settings, 'node-health-yellow', 0)
    : strategy === 'only-green' ? negate(infinity) : 0
  if (it === 'green') return tunable ? scoreValue(settings, 'node-health-green', 0) : 0
  return v.score ?? 0
}
