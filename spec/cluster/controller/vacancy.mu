/// Tells the runtime when the resources of a revoked ticket have stopped, so that the ticket can be handed over.

use cluster/messages: TicketStopped
use cluster/planner: TransitionPlan
use cluster/planner/former-order: isHeldByDeleted
use cluster/ticket-loss: isVacated

part of Controller {
  state in Acting {
    /// Replicated. For each ticket that was revoked or put on standby, whether its dependent resources have stopped.
    vacant: map<text, bool> = {}
  }

  /// Starts or stops tracking whether the resources that depend on a ticket have stopped. `leaving`: it is revoked or on standby.
  routine trackTicketStop(ticket: text, leaving: bool) {
    when leaving != (ticket in keys(vacant)) else "the value is unchanged"
    vacant := if leaving then vacant + { ticket: false } else vacant - { ticket }
    abortTransition("a ticket was granted, revoked or put on standby")
  }

  routine reviewVacancies(plan: TransitionPlan, urgent: bool) {
    let work = plan.transition.work
    for ticket, done in vacant {
      vacant[ticket] := not urgent and isVacated(work, plan.graph, ticket) and not isHeldByDeleted(work, ticket)
      if vacant[ticket] { vacant[ticket] := confirmsVacancy(ticket) }
      if vacant[ticket] and not done { emit TicketStopped(ticket) }
    }
  }
  /// Only a plan shows that a ticket can be handed over.
  routine doubtVacancies() { vacant := { ticket: false for ticket in keys(vacant) } }
}
