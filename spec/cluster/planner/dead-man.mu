/// Stops the resources of a lost ticket if the fencing that `loss-policy=fence` demands does not happen.
///
/// The scheduler runs nothing on a node that is to be fenced. The last node of a site often cannot fence itself, and would run the
/// resources beside the next owner. The planner then schedules as if fencing were disabled, and takes only the stops from that graph.
/// They wait for no fencing, not even for that of a lost node. The attempts to fence continue beside them, because a stop may fail.
///
/// `DeadManUnfenceable` and the models derived from it (cluster/models/leases) check this as `stops`.

use policy/cib: Cib
use policy/ocf: taskNotify, taskStop
use policy/state: SchedulerState, promoted
use policy/values: NameValueSet
use cluster/messages: booleanValue
use cluster/outcomes: lastAction, nodeHistoryOf, outcomesOf, showsFailure
use cluster/peers: asFenced, isOnline
use cluster/steps: Step, hostOf, taskOf, withPredecessors, withSuccessors
use cluster/ticket-loss: mayHave, underDeadman

fn fencingSteps(steps: map<int, Step>): map<int, Step> =
  { id: s for id, s in steps where s.command is FenceNode(_, _) and not s.command is FenceNode(_, "on") }

/// Whether an online node may have such resources, and its fencing is not in `steps` or may wait for one that has `failed`.
fn outlivesTicket(work: SchedulerState, steps: map<int, Step>, failed: bool): bool {
  let names = underDeadman(work.cib)
  if names == {} or not work.options.fencing { return false }
  let targets = { hostOf(s) for _, s in fencingSteps(steps) }
  return
    exists h in indices(work.cib.nodes):
      isOnline(work.cib.nodes[h])
        and mayHave(work.cib.nodes[h], names)
        and (failed or work.nodes[h].unclean and Some(h) not in targets)
}

/// The scheduler's input for the stops. Where only the promoted role needs the ticket, a demotion is enough.
fn withoutFencing(inout cib: Cib) {
  let off = booleanValue(false)
  cib.settings :=
    [NameValueSet(rule: Known(true), values: { "fencing-enabled": off, "stonith-enabled": off })] + cib.settings
  cib.nodes := [if isOnline(node) then node else asFenced(node) for node in cib.nodes]
  for i in indices(cib.constraints) {
    if cib.constraints[i] is RscTicket(t) and t.loss == "fence" and t.role == promoted {
      cib.constraints[i] := RscTicket(t with { loss: "demote" })
    }
  }
}

/// Without fencing, the scheduler would repeat a failed stop that has `on-fail=fence` for ever.
fn withoutFailedStops(steps: map<int, Step>, cib: Cib): map<int, Step> =
  steps - withSuccessors(steps, { id for id, s in steps where repeatsFailedStop(s, cib) })

fn repeatsFailedStop(step: Step, cib: Cib): bool = match step.command {
  RunOperation(h, job) where job.task != taskNotify => match lastAction(outcomesOf(nodeHistoryOf(cib.nodes[h]), job)) {
    Some(action) => action.task == taskStop and showsFailure(action)
    None => false
  }
  _ => false
}

fn hasOperations(steps: map<int, Step>): bool = exists _, s in steps: taskOf(s) not in { "", taskNotify }

/// Adds the fencing of the `regular` plan to the `stops`, in its order.
fn withFencingOf(stops: map<int, Step>, regular: map<int, Step>): map<int, Step> {
  let fences = fencingSteps(regular)
  let offset = max([max(s.after + { id }) for id, s in stops]) + 1
  return
    stops
      + {
        offset
          + id: s with {
          action: -1,
          after: { offset + other for other in withPredecessors(regular, { id }) & keys(fences) where other != id }
        }
        for id, s in fences
      }
}
