/// Abandons a plan for which a lost ticket cannot wait, because another site takes over after `acquire-after`.
///
/// While a thread computes a plan, the ring's messages wait (see `totem/delivery-queue`), and the loss of a ticket may be among them. A
/// plan is *urgent* if it is to vacate a lost ticket, or if `cluster/leases` finds that a grant may have ended meanwhile. From its first
/// urgent plan on, a member waits for `longestTicketWait` in all. An urgent plan then counts as failed, and
/// `cluster/controller/failed-plans` applies.
///
/// Any other plan that hangs makes the node halt, which stops no resource. A cluster that depends on tickets abandons it shortly before
/// that, and so does a daemon whose predecessor has halted without being fenced.

use totem/delivery-queue: longestStall
use cluster/leases: GrantInDoubt, LeaseExpired, WatchGrants
use cluster/messages: Announce, PlanFailed
use cluster/planner/fallback: isVacating
use cluster/ticket-loss: dependencies
use cluster/versions: fallbackProtocol

/// From the runtime: a thread has begun a plan, and the oldest message has `waited` so long. `vacating` is `isVacating` of the plan's input,
/// which may show a loss that the controller's state does not show yet.
signal PlanDelayed(waited: duration, vacating: bool, afterHalt: bool)
/// From the runtime: that thread has ended.
signal PlanArrived
/// To the runtime: end that thread, and take the deliveries again.
signal AbandonPlan

/// How long one member lets plans delay the stops for a lost ticket. The members may be slow in turn.
const longestTicketWait: duration = 3s
const longestPlanWait: duration = longestStall - 5s

type DelayedPlan = NoDelayedPlan | PatientPlan | UrgentPlan

part of Controller {
  state {
    delayedPlan: DelayedPlan = NoDelayedPlan
  }
  timer ticketWait = longestTicketWait
  timer planWait = longestPlanWait
  /// Runs from an urgent plan until the ticket is vacated. Further urgent plans in that time get no new `ticketWait`.
  timer urgency = longestStall
  /// No plan is tried in this time after an abandoned one, so that the queue empties.
  timer planPause = 10s

  on PlanDelayed(waited, vacating, afterHalt) {
    when config.survivesFailedPlans and ringProtocol >= fallbackProtocol else "some member has no fallback"
    delayedPlan := PatientPlan
    let usesTickets = dependencies(replica.cluster.cib) != []
    if usesTickets or afterHalt { arm planWait for max(0s, longestPlanWait - waited) }
    if vacating or phase == Acting and isVacating(planInput()) {
      hurryPlan()
    } else if usesTickets {
      emit WatchGrants
    }
  }

  on PlanArrived {
    delayedPlan := NoDelayedPlan
    cancel planWait
  }

  on LeaseExpired {
    if dependencies(replica.cluster.cib) != [] { hurryPlan() }
  }
  on GrantInDoubt { hurryPlan() }

  routine hurryPlan() {
    when delayedPlan == PatientPlan else "no plan is delayed, or it is urgent already"
    delayedPlan := UrgentPlan
    if not armed(urgency) { arm ticketWait }
    arm urgency
    if not armed(ticketWait) { abandonUrgentPlan() }
  }

  on ticketWait { abandonUrgentPlan() }
  routine abandonUrgentPlan() {
    if delayedPlan == UrgentPlan {
      abandonPlan("it takes too long for a site that may have lost a ticket")
    }
  }
  on planWait { abandonPlan("it has not ended in time") }

  routine abandonPlan(why: text) {
    delayedPlan := NoDelayedPlan
    cancel planWait
    arm planPause
    emit PlanFailed(error: why)
    emit AbandonPlan
  }

  on urgency {
    if phase == Waiting or isVacating(planInput()) { arm urgency }
  }

  /// The message changes no member's report. It makes all of them plan again at the same point of the order.
  on planPause {
    if planFailed { emit Announce(msg: CanPlan(ring, able: self not in unableToPlan)) }
  }
}
