/// Functions that a release has published, and that the scheduler no longer uses.

use policy/actions/causes: Cause
use policy/graph/action-updates: blockEach, blockagesBelow, blockagesOf
use policy/state: SchedulerState, Task

/// Blocks the mandatory dependents of `top`, provided that the task is unrunnable for all its members.
fn blockDependentsOf(inout work: SchedulerState, top: int, task: Task, cause: Cause) {
  blockEach(work, blockagesBelow(work, top, task, cause))
}

/// Makes a task unrunnable for a resource and all its members.
fn blockTask(inout work: SchedulerState, r: int, task: Task, cause: Cause) {
  blockEach(work, blockagesOf(work, r, task, cause))
}
