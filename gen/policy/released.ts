// Written by `npm run gen` from spec/policy/released.mu. Do not edit.

import type { Cause } from '../policy/actions/causes.ts'
import { blockEach, blockagesBelow, blockagesOf } from '../policy/graph/action-updates.ts'
import type { SchedulerState, Task } from '../policy/state.ts'

/** Functions that a release has published, and that the scheduler no longer uses. */

/** Blocks the mandatory dependents of `top`, provided that the task is unrunnable for all its members. */
export function blockDependentsOf(work: SchedulerState, top: number, task: Task, cause: Cause): SchedulerState {
  let work2: SchedulerState = work
  work2 = blockEach(work2, blockagesBelow(work2, top, task, cause))
  return work2
}

/** Makes a task unrunnable for a resource and all its members. */
export function blockTask(work: SchedulerState, r: number, task: Task, cause: Cause): SchedulerState {
  let work2: SchedulerState = work
  work2 = blockEach(work2, blockagesOf(work2, r, task, cause))
  return work2
}
