/// How a node answers the request `resources-ticket` of the ticket member beside it.

use cluster/controller: Order

/// `validFor` is what is left of the lease when the request arrives; a grant without one lasts while the cluster runs.
fn ticketOrder(ticket: text, granted: bool, standby: bool, validFor: duration?): Order = match validFor {
  Some(rest) where granted and rest > 0s => LeaseTicket(ticket, rest, standby)
  Some(_) => SetTicket(ticket, false, standby)
  None => SetTicket(ticket, granted, standby)
}

/// The entry of the ticket in `Cib.tickets` after this order: whether it is on standby, or `None` if it is revoked.
fn entryAfter(order: Order): bool? = match order {
  LeaseTicket(_, _, standby) => Some(standby)
  SetTicket(_, granted, standby) where granted => Some(standby)
  _ => None
}

/// What the answer to a request depends on. `until` identifies the lease, `ring` is a sequence number, and `entry` is in `Cib.tickets`.
type TicketSituation = { wanted: bool?, until: int?, ring: int, acting: bool, quorate: bool, entry: bool? }

/// A member repeats its request every second. The ring need not order it again while nothing has changed since it took effect.
fn isInEffect(now: TicketSituation, done: TicketSituation?): bool = done == Some(now) and now.entry == now.wanted

/// Whether the answer says that the resources have stopped. `vacant` is the controller's entry for the ticket.
fn answersStopped(order: Order, vacant: bool?): bool? =
  if entryAfter(order) == Some(false) then None else Some(vacant ?? false)
