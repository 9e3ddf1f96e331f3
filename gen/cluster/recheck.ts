// Written by `npm run gen` from spec/cluster/recheck.mu. Do not edit.

import { has, keysOf, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List } from '../../src/core/value.ts'
import { nodeHistoryOf } from '../cluster/outcomes.ts'
import type { Cib, Failures } from '../policy/cib.ts'
import { type Block, durationValue, emptyContext, merged } from '../policy/values.ts'

/**
 * When the passing of time alone causes a transition.
 *
 * Each transition can disturb something: for a few configurations the scheduler, like Pacemaker's, restarts a resource every time that it
 * runs. A tick of the clock therefore runs it only if a failure may have expired, or after `cluster-recheck-interval`.
 */

const file = 'spec/cluster/recheck.mu'
const { div, mod } = partialOps(file)

/** spec/cluster/recheck.mu:10 */
export function setsFailureTimeout(blocks: List<Block>): boolean {
  return blocks.items.some(b => has(keysOf(b.values), 'failure-timeout'))
}

/** spec/cluster/recheck.mu:12 */
export function failuresMayExpire(cib: Cib): boolean {
  return (setsFailureTimeout(cib.resourceDefaults) || cib.resources.items.some(r => setsFailureTimeout(r.meta))) &&
    cib.nodes.items.some(
      n => size(n.failures) !== 0 || nodeHistoryOf(n).histories.items.some(h => h.outcomes.items.some(o => o.latest))
    )
}

/**
 * Ticks come once a minute, so one falls in the first minute of each interval. An interval of 0 disables the periodic run.
 * (spec/cluster/recheck.mu:18)
 */
export function isRecheckDue(cib: Cib, now: number): boolean {
  const interval = div(
    durationValue(merged(cib.settings, emptyContext), 'cluster-recheck-interval', 900000),
    1000,
    '19:18',
  )
  return interval > 0 && mod(now, interval, '20:27') < 60 || failuresMayExpire(cib)
}
