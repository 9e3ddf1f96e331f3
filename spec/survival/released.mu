/// Released names of `survival/reaction` that Muster itself does not use. They ask the planner, as `survival/dry-run` does.

use cluster/planner: idleInput, planTransition
use cluster/steps: StepCommand, isOfPromotable, startsBesidePromoted
use policy/cib: Cib
use policy/state: SchedulerState
use survival/dry-run: plansAgain
use survival/reaction: Plan, TransitionResult

/// The part of the scheduler's plan for `cib` that the controller executes before it plans again.
fn firstPartOf(plan: Plan, cib: Cib): Plan =
  plan with { steps: plan.steps & keys(planTransition(idleInput(cib)).steps) }

fn causesTransition(before: Cib, result: TransitionResult): bool =
  plansAgain(planTransition(idleInput(before)).replans, result.cluster with { cib: before }, result)

fn leavesRoleVacant(start: StepCommand, work: SchedulerState): bool =
  isOfPromotable(start, work) and not startsBesidePromoted(start, work)
