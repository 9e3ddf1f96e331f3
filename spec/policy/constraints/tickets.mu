/// Applies ticket constraints: a resource may run, or be promoted, only while its ticket is granted to this site. This implements
/// `rsc_ticket` and its loss-policy ("Multi-Site Clusters and Tickets" in Pacemaker Explained).

use policy/cib: Ticket
use policy/assign/node-scores: addScore
use policy/unpack/remotes: markUnclean
use policy/scores: infinity
use policy/state: SchedulerState, promoted, unknown
use policy/constraints/unowned: unownedForbidsPromotion

/// The effective loss-policy. The default is demote for the promoted role, and otherwise stop. Without fencing, fence becomes
/// stop.
fn lossPolicyOf(work: SchedulerState, t: Ticket): text {
  if t.loss == "fence" { return if work.options.fencing then "fence" else "stop" }
  if t.loss == "freeze" or t.loss == "demote" or t.loss == "stop" { return t.loss }
  return if t.role == promoted then "demote" else "stop"
}

fn granted(work: SchedulerState, t: Ticket): bool = get(work.cib.tickets, t.ticket) != None
/// Whether a ticket is granted and not in standby.
fn usable(work: SchedulerState, t: Ticket): bool = get(work.cib.tickets, t.ticket) == Some(false)

fn applyTicket(given: SchedulerState, t: Ticket): SchedulerState {
  let work = given with { tickets: append(given.tickets, t) }
  return if usable(work, t) then work else applyTicketLoss(work, t.resource, t)
}

/// Applies a ticket that is revoked or in standby. The loss-policy applies only to active resources whose ticket is revoked.
/// Otherwise the resource is banned, unless only its promotion depends on the ticket (see `ticketForbidsPromotion`).
fn applyTicketLoss(inout work: SchedulerState, r: int, t: Ticket) {
  let resource = work.resources[r]
  if resource.members != [] {
    for m in resource.members { applyTicketLoss(work, m, t) }
    return
  }
  let loss = lossPolicyOf(work, t)
  if granted(work, t) or resource.active == [] {
    work := if t.role != promoted or loss == "stop" then addScore(work, r, None, -infinity, t.ticket) else work
    return
  }
  let concerned = t.role == unknown or t.role == resource.role
  match loss {
    "stop" => addScore(work, r, None, -infinity, t.ticket)
    "demote" => {
      if t.role != promoted { addScore(work, r, None, -infinity, t.ticket) }
    }
    "fence" => {
      if concerned {
        addScore(work, r, None, -infinity, t.ticket)
        for h in resource.active { work := markUnclean(work, h, TicketLost) }
      }
    }
    _ => {
      if concerned {
        work.resources[r].managed := false
        work.resources[r].blocked := true
      }
    }
  }
}

/// Whether a ticket forbids the promotion of all instances of a clone.
fn ticketForbidsPromotion(work: SchedulerState, clone: int): bool =
  unownedForbidsPromotion(work, clone)
    or exists t in work.tickets: t.resource == clone and t.role == promoted and not usable(work, t)
