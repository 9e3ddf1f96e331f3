// Written by `npm run gen` from spec/cluster/reload.mu. Do not edit.

import { emptySet, size, subset } from '../../src/core/ops.ts'
import { List, type SortedSet } from '../../src/core/value.ts'
import { type Job, type NodeHistory, awaitsComparison, failureComparisonFor, jobFor } from '../cluster/outcomes.ts'
import type { ParameterChange } from '../policy/cib.ts'
import { taskCompare } from '../policy/ocf.ts'

/**
 * Changed parameters. A change restarts a resource, unless its agent can reload every changed parameter, or the resource already runs
 * with the new parameters, as after a change that was taken back.
 *
 * Only the node that runs the resource has the parameters of its start. Before the next transition, the controller therefore runs the
 * operation `compare` there, and records its result in the history. `ChangeInFlight` (cluster/models/configuration-changes) checks that
 * a change takes effect, and `ChangedBack` (cluster/models/ordinary-day) that it causes no needless restart.
 */

/**
 * The result of a comparison. `differing` names the parameters whose values differ, and `reloadable` those that the agent can reload.
 * `ofStart`: the start operation sets one of them itself, so a reload would not apply it.
 */
export function parameterChange(
  differing: SortedSet<string>,
  ofStart: boolean,
  reloadable: SortedSet<string>,
): ParameterChange {
  return size(differing) === 0 ? 'Same' : subset(differing, reloadable) && !ofStart ? 'Reloadable' : 'Restarting'
}

/**
 * The comparisons that are due on a node, at most one for each resource. The parameters of the last failure are compared too, because
 * the scheduler clears a fail count if they have changed. `FailureChangedBack` (cluster/models/ordinary-day) checks that.
 */
export function comparisonsDue(own: NodeHistory): List<Job> {
  return new List<Job>(
    own.histories.items.filter(
      h => h.changedSinceStart === 'Unrecorded' || h.outcomes.items.some(o => awaitsComparison(o))
    ).map(h => h.changedSinceStart === 'Unrecorded' ? jobFor(h, taskCompare, 0) : failureComparisonFor(h)),
  )
}
