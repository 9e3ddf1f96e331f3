// Written by `npm run gen` from spec/cluster/released.mu. Do not edit.

import type { List, SortedMap } from '../../src/core/value.ts'
import { hasAgent } from '../cluster/agent-calls.ts'
import type { Job } from '../cluster/outcomes.ts'
import { type Step, withoutUnsafeRecoveries } from '../cluster/steps.ts'
import type { OpHistoryEntry } from '../policy/cib.ts'
import { statusPending, taskDemote, taskMonitor, taskNotify, taskStop } from '../policy/ocf.ts'
import type { SchedulerState } from '../policy/state.ts'

/**
 * Released names of the library that Muster itself does not use. spec/aliases.txt offers them in their former modules.
 */

/** From this version on, a recovery waits for a resource with the opposite ticket constraint. */
export const oppositesProtocol: number = 5

/** From this version on, a partial transition does not repeat its notifications while it waits for fencing. */
export const notifiesOnceProtocol: number = 6

/**
 * From this version on, a reload that a migration has replaced follows once the resource is stopped on the source.
 */
export const reloadFollowsProtocol: number = 6

/**
 * From this version on, a starting cluster fences a member for a lost ticket without waiting for the fencing of absent nodes.
 */
export const membersFirstProtocol: number = 6

/**
 * From this version on, a transition follows the fencing of a node that ran a resource with the opposite ticket constraint.
 */
export const fencedOppositeProtocol: number = 6

/** From this version on, a failed probe does not lead to a start without quorum under `no-quorum-policy=demote`. */
export const demotedProbeProtocol: number = 6

/**
 * From this version on, no transition follows the recovery of a failed promotion if another instance has taken the role.
 */
export const keepsPromotedProtocol: number = 7

/**
 * From this version on, a promotion that keeps failing is repeated after growing pauses, also without a promotion score.
 */
export const backOffProtocol: number = 8

/** From this version on, a failure expires at the end of its `failure-timeout`, rather than at the next tick. */
export const timelyExpiryProtocol: number = 8

export function withoutDoubtfulStarts(
  steps: SortedMap<number, Step>,
  work: SchedulerState,
  demoting: boolean = false,
): SortedMap<number, Step> {
  return work.options.policy === 'DemoteAll' && !demoting ? steps : withoutUnsafeRecoveries(steps, work)
}

/** Whether a stop is pending after a failed probe. No result has then shown that the resource runs there. */
export function isPrecaution(outcomes: List<OpHistoryEntry>): boolean {
  return outcomes.items.some(o => o.latest && o.task === taskMonitor && o.interval === 0) &&
    outcomes.items.some(o2 => o2.task === taskStop && o2.status === statusPending)
}

/**
 * Whether a job is a stop, or needs an agent that is no longer configured. `addressesActiveInstance` has replaced it.
 */
export function usesRecordedCall(job: Job, class2: string, provider: string, type2: string): boolean {
  return job.task === taskStop ||
    (job.task === taskDemote || job.task === taskNotify) && !hasAgent(job, class2, provider, type2)
}
