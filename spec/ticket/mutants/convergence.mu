/// Faults with which members disagree permanently, or the service runs nowhere although a site could run it. With two others, the
/// service runs at both sites during an upgrade.

use ticket/ticket: Ticket
use ticket/candidacy: Candidacy
use ticket/cib-writer: TicketWriter
use ticket/manual: ManualTicket
use ticket/site-status: SiteSurvey
use ticket/models/grant-search: FloatingStart, GrantSearch, GrantTakeOver, RevokedGrantSearch
use ticket/models/manual: ManualForgotten, ManualGrantedAgain, ManualGrantedTwice, ManualRestartedOwner
use ticket/models/site-outages: OutageInMaintenance, OutageMemberRestarts, OutageSiteShutDown, OutageAfterReboot,
  OutageEverywhere
use ticket/models/convergence: ConvergesAfterMissedRevoke, ConvergesAfterMissedGrant, ConvergesAfterSiteMissedGrant,
  ConvergesAfterSiteCutOff, ConvergesAfterRestart, ConvergesManual

/// A site that has missed a revoke takes the term of its own election for revoked, and drops the heartbeats of the next owner.
mutant RevokesOwnTerm of Ticket on ConvergesAfterMissedRevoke {
  change `noteOwned(theirs) skipTo(theirs)` to `skipTo(theirs) setOwnedTerm(term)`
  change `if catchesUpOnTerm() { reject(TermOutdated, peer) }` to `ignore "its term is over"`
  caught by agreed
}

/// A member that restarts takes the term in which it last voted for revoked.
mutant RevokesVotedTerm of Ticket on ConvergesAfterRestart {
  change `if revoked then theirs <= lastOwned` to `if revoked then theirs <= committed`
  change `if catchesUpOnTerm() { reject(TermOutdated, peer) }` to `ignore "its term is over"`
  caught by agreed
}

/// A member that has missed a grant refuses the failover, since it knows only the revoke before it.
mutant MissesGrant of Ticket on ConvergesAfterMissedGrant {
  change `revoked and theirOwned ?? -1 > lastOwned` to `false`
  caught by served
}

/// A site that has missed a grant keeps the revoke before it, although the arbitrator knows that the ticket has lost its owner since.
mutant StaysRevoked of Ticket on ConvergesAfterSiteMissedGrant {
  change `isIdle() and theirOwned ?? -1 > lastOwned` to `false`
  caught by served
}

/// A site asks the other members only at its start.
mutant AsksOnlyAtStart of Ticket on ConvergesAfterSiteCutOff {
  change `config.inquires and learnsMissedGrants() and isSite()` to `false`
  caught by served
}

/// A member that has missed the revoke of a manual ticket never asks the owner.
mutant NeverAsksOwner of ManualTicket on ConvergesManual {
  change `send AskStatus(round) to owners - { self }` to ``
  caught by agreed
}

/// The member exits after any shutdown of its node, also one in maintenance mode.
mutant ExitsAfterAnyShutdown of Ticket on OutageInMaintenance {
  change `LeftRunning => ignore "the owner keeps the ticket until a node is back"` to `LeftRunning => exit()`
  caught by once
}

/// A member that restarts during an upgrade lets the lease expire, although the service still runs.
mutant AbandonsUnmanaged of Ticket on OutageMemberRestarts {
  change `status in { AllStopped, LeftRunning }` to `status == AllStopped`
  caught by once
}

/// A rebooted owner takes the ticket again without a cluster, to wait for resources that no longer exist.
mutant RetakesWithoutCluster of Ticket on OutageAfterReboot {
  change `and (available or not unverified)` to ``
  caught by served
}

/// A site without a bid stands in elections whether it has a cluster or not.
mutant StandsWithoutCluster of Candidacy on OutageAfterReboot {
  change `surveying := config.watches and` to `surveying := false and`
  caught by served
}

/// A rebooted owner that stands in no election continues to name itself as the owner.
mutant NamesItself of Ticket on OutageEverywhere {
  change `if disownsWhenIneligible() and phase == Init and leader == Some(self) { setOwner(None) }` to ``
  caught by agreed
}

/// The owner keeps the ticket for as long as its whole cluster is shut down.
mutant KeepsWhileShutDown of TicketWriter on OutageSiteShutDown {
  change `emit SiteUnavailable` to `ignore "it waits"`
  caught by served
}

/// A member believes a node that has quorum, but has not yet heard the others' tickets.
mutant SearchesBeforeExchange of SiteSurvey on GrantSearch, RevokedGrantSearch {
  change `and it.synchronized` to ``
  caught by concludesTruly
}

/// A member stops looking for a manual grant while a node is absent.
mutant SearchEndsWithQuorum of SiteSurvey on GrantSearch {
  change `it.partition.configured subset it.partition.members` to `true`
  caught by concludesTruly
}

/// A member that starts with its grant doubts for good, so after a revoke it answers no other site.
mutant KeepsDoubting of SiteSurvey on ManualRestartedOwner {
  change `if granted and searching { endSearch() }` to `if granted { searching := false }`
  caught by doubtEnds
}

/// A member without state denies a manual grant before it has read its cluster.
mutant DeniesUnreadGrant of ManualTicket on ManualForgotten {
  change `granted() or not isUnsure` to `true`
  caught by oneOwner
}

/// A manual grant counts an answer that the other site gave before its own grant.
mutant CountsEarlierAnswer of ManualTicket on ManualGrantedTwice {
  change `peer in unheard and answered in { round, 0 }` to `peer in unheard`
  caught by oneOwner
}

/// A restarted member takes an answer to its predecessor for its own.
mutant RepeatsPredecessorsRound of ManualTicket on ManualGrantedAgain {
  change `round := round + incarnation` to ``
  caught by oneOwner
}

/// A floating member starts while its node exchanges the tickets with a new member.
mutant TakesOverBeforeExchange of FloatingStart on GrantTakeOver {
  change `= survey.synchronized` to `= survey.partition.quorate`
  caught by inheritsTruly
}
