/// Faults of tickets, most of which booth once had. Whoever keeps the promise of a registry notices them.

use ticket/ticket: Ticket
use ticket/models/registry: RegistryGrantWaits
use ticket/models/ticket: TicketRegistryReboot, TicketRegistryDrift

/// Members vote for another site, and follow it, although somebody's lease goes on (upstream 7c9e110).
mutant VotesWhileValid of Ticket on TicketRegistryReboot {
  change `let owned = armed(expires) and leader != Some(peer)` to `let owned = false`
  change `strict() and other and armed(expires)` to `false`
  caught by oneOwner
}

/// The owner extends its lease when it asks, and not when a majority has answered (upstream cac04ae).
mutant ExtendsWhenItAsks of Ticket on TicketRegistryReboot {
  change `arm pledge` to `arm pledge arm expires`
  caught by oneOwner
}

/// A member that restarts has forgotten what it promised.
mutant ForgetsItsPromise of Ticket on TicketRegistryReboot {
  change `if leader is Some(_) and leader != Some(self) { become Follower` to `if false { become Follower`
  caught by oneOwner
}

/// A heartbeat tells what is left of the lease, as boothd's does: whoever misses the update promises less than the owner has.
mutant TellsWhatIsLeft of Ticket on TicketRegistryReboot {
  change `let valid = if strict() then config.expire else left(expires)` to `let valid = left(expires)`
  caught by oneOwner
}

/// Clocks are taken to agree.
mutant TrustsClocks of Ticket on TicketRegistryDrift {
  change `timer pledge = config.expire - 2 * config.expire div config.drift` to `timer pledge = config.expire`
  caught by oneOwner
}

/// The ticket stands in the CIB before a majority knows (upstream 79dd290).
mutant WritesTooEarly of Ticket on RegistryGrantWaits {
  change `settle(Some(self))` to `settle(Some(self)) write(true)`
  caught by waits
}
