/// Converts the `resources-ticket` requests of the ticket member on the same machine to cluster requests, and computes their answers.

use cluster/messages: ClusterRequest

/// `validFor` is the remainder of the lease when the request arrives. A grant without a lease lasts while the cluster runs.
fn ticketOrder(ticket: text, granted: bool, standby: bool, validFor: duration?): ClusterRequest = match validFor {
  Some(rest) where granted and rest > 0s => LeaseTicket(ticket, rest, standby)
  Some(_) => SetTicket(ticket, false, standby)
  None => SetTicket(ticket, granted, standby)
}

/// The ticket's entry in `Cib.tickets` after this request: whether it is on standby, or `None` if it is revoked.
fn entryAfter(order: ClusterRequest): bool? = match order {
  LeaseTicket(_, _, standby) => Some(standby)
  SetTicket(_, granted, standby) where granted => Some(standby)
  _ => None
}

/// The facts on which an answer depends. `until` identifies the lease, `ring` is a sequence number, and `entry` is in `Cib.tickets`.
type TicketSituation = { wanted: bool?, until: int?, ring: int, acting: bool, quorate: bool, entry: bool? }

/// A member repeats its request every second. The ring need not order it again while nothing has changed since it took effect.
fn isInEffect(now: TicketSituation, done: TicketSituation?): bool = done == Some(now) and now.entry == now.wanted

/// Whether the answer reports that the resources have stopped. `vacant` is the controller's entry for the ticket.
fn answersStopped(order: ClusterRequest, vacant: bool?): bool? =
  if entryAfter(order) == Some(false) then None else Some(vacant ?? false)
