/// Faults that the searches of the guarantee, and those of the two contracts, must catch.

use ticket/members/registry-members: RegistryMembers
use ticket/ticket: Ticket
use ticket/models/contracts/members: LeaseOnAnyList, ListGrows, ListReturns, ListShrinks
use ticket/models/late-messages: BoundUnderDrift
use ticket/models/latency: LeaseDeployed, TicketDeployed

/// The owner does not allow for the drift of its clock.
mutant LeaseWithoutDrift of Ticket on LeaseDeployed {
  change `"pledge" = config.expire - 2 * config.expire div config.drift` to `"pledge" = config.expire + config.acquireAfter`
  caught by oneOwner
}

/// The owner allows for the drift of one clock, and not for that of both.
mutant AllowsForOneClock of Ticket on BoundUnderDrift {
  change `"pledge" = config.expire - 2 * config.expire` to `"pledge" = config.expire - config.expire`
  caught by majorityIsBound
}

/// The owner keeps the grant when its lease has expired.
mutant KeepsExpiredGrant of Ticket on TicketDeployed {
  change `loseOwner(Reacquire)` to ``
  caught by oneOwner
}

/// A member acknowledges a site that lacks its list.
mutant BacksAnyList of Ticket on LeaseOnAnyList {
  change `when mayOwn(peer) and countsSameVotes(peer, incarnation) else "the sender may count another majority"` to ``
  caught by leaseContract
}

/// A step of the list does not wait for the leases of the earlier one.
mutant StepsPastLease of RegistryMembers on ListGrows {
  change `and it.steady and it.settled` to `and it.steady`
  caught by listContract
}

/// A new site founds a registry, although another site of its file has stated the list of one that has retired it.
mutant FoundsBesideRegistry of RegistryMembers on ListReturns {
  change `sharingFile() and not registryExists` to `sharingFile()`
  caught by foundedOnce
}

/// A member that has forgotten its promise accepts the removal of any site.
mutant BlankRetiresOwner of RegistryMembers on ListShrinks {
  change `and (not facts.blank or suspects subset { self })` to ``
  caught by ownerIsListed
}
