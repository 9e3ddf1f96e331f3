/// Faults of the ticket protocol, most of which booth once had. The models of the registry detect them.

use ticket/ticket: Ticket
use ticket/models/latency: LeaseDelayed
use ticket/models/registry: RegistryGrantWaits
use ticket/models/ticket: TicketRegistryReboot, TicketRegistryDrift

/// Members vote for another site, and follow it, although the owner's lease is still running (upstream 7c9e110).
mutant VotesWhileValid of Ticket on TicketRegistryReboot {
  change `let owned = armed(expires) and leader != Some(peer)` to `let owned = false`
  change `honoursRunningLease() and other and armed(expires)` to `false`
  caught by oneOwner
}

/// The owner extends its lease when it asks, and not when a majority has answered (upstream cac04ae).
mutant ExtendsWhenItAsks of Ticket on TicketRegistryReboot {
  change `setRound(round + 1) arm pendingLease` to `setRound(round + 1) arm pendingLease arm expires`
  caught by oneOwner
}

/// A member that restarts forgets the lease that it promised.
mutant ForgetsItsPromise of Ticket on TicketRegistryReboot {
  change `if leader is Some(_) and leader != Some(self) { become Follower` to `if false { become Follower`
  caught by oneOwner
}

/// A heartbeat carries the remainder of the lease, as boothd's does. A follower that misses the update then promises a shorter lease
/// than the owner has.
mutant TellsWhatIsLeft of Ticket on TicketRegistryReboot {
  change `if promisesFullLease() then config.expire + stopTime() else left(expires)` to `left(expires)`
  change `promise(peer, theirs, leaseOf(peer, validFor))` to `promise(peer, theirs, validFor)`
  caught by oneOwner
}

/// The owner makes no allowance for clock drift.
mutant TrustsClocks of Ticket on TicketRegistryDrift {
  change `"pledge" = config.expire - 2 * config.expire div config.drift` to `"pledge" = config.expire`
  caught by oneOwner
}

/// The ticket is granted in the CIB before a majority has acknowledged it (upstream 79dd290).
mutant WritesTooEarly of Ticket on RegistryGrantWaits {
  change `resetForOwner(Some(self))` to `resetForOwner(Some(self)) writeGrant(true)`
  caught by waits
}

/// The owner times its lease from the acknowledgement, as boothd does. Only a delay of that message shows it.
mutant TimesLeaseFromAck of Ticket on LeaseDelayed {
  change `if timesLeaseFromHeartbeat() then left(pendingLease) else config.expire` to `config.expire`
  caught by oneOwner
}
