/// Faults in the handling of late messages, and in the change of a registry's members.

use ticket/ticket: Ticket
use ticket/members/registry-members: RegistryMembers
use ticket/models/late-messages: LateAcrossRestart, LateAfterRevoke
use ticket/models/members: MembersAdded, MembersDisputed, MembersLeaseRaces, SuccessorDies
use ticket/models/wide: WideTicket

/// A late heartbeat or update lowers the stored term, from which a restart takes the term of the promise. A late release or revoke then
/// ends that promise.
mutant PromiseFromLoweredTerm of Ticket on LateAcrossRestart, LateAfterRevoke {
  change `fn keepsTermsInOrder(): bool = strict()` to `fn keepsTermsInOrder(): bool = false`
  change `promisedTerm := max(term, lastOwned)` to `promisedTerm := term`
  caught by answeredAreBound
}

/// Each member counts the votes of its own file.
mutant CountsByFile of RegistryMembers on MembersAdded {
  change `let members = inForce().members` to `let members = settings.members`
  caught by oneOwner
}

/// The list goes to the wanted one in a single step.
mutant ChangesAllAtOnce of RegistryMembers on MembersAdded {
  change `let next = nextList(agreement.members, settings.members)` to `let next = settings.members`
  caught by oneOwner
}

/// The next step does not wait until the present list has renewed the lease.
mutant OutrunsLease of RegistryMembers on MembersAdded {
  change `settled: facts.version ?? agreement.version == agreement.version` to `settled: true`
  caught by oneOwner
}

/// A member accepts the removal of the site to which it has promised the lease.
mutant RetiresTheOwner of RegistryMembers on MembersLeaseRaces {
  change `return not suspects meets holders(facts) and` to `return`
  caught by ownerIsListed
}

/// A member promises a lease to a site whose removal it has accepted.
mutant BacksRetiredSite of RegistryMembers on MembersLeaseRaces {
  change `ownersOf(members) & ownersOf(next.members)` to `ownersOf(members) + ownersOf(next.members) & {}`
  caught by ownerIsListed
}

/// A later ballot ignores the list that an earlier one may have chosen.
mutant IgnoresEarlierBallot of RegistryMembers on MembersDisputed {
  change `let earlier = highest([it.agreement.accepted for _, it in current(facts)])` to `let earlier = highest([])`
  caught by oneListPerVersion
}

/// A step counts the members that have made a statement at any time.
mutant CountsOldStatements of RegistryMembers on SuccessorDies {
  change `and hasMajority(ballot, facts)` to ``
  caught by keepsMajority
}

/// A promise covers the time to stop of the member's own file, and not that of the owner's.
mutant PromisesOwnTimes of Ticket on WideTicket {
  change `max(left(expires), validFor + margin)` to `max(left(expires), validFor + config.acquireAfter)`
  caught by once
}
