/// Faults of bids, releases and floating members.

use ticket/ticket: Ticket
use ticket/candidacy: Candidacy
use ticket/models/registry: RegistryElects, RegistryWithdraws, RegistryWithdrawsEarly, RegistryWithdrawsRestarts,
  RegistryStays, RegistryRevokesCut, RegistryReleases, RegistryGrantWaits
use ticket/models/registry-floating: RegistryMoves, RegistrySplits, RegistryFloatsInMaintenance, RegistryFloatsAlone,
  RegistryFloatsUnwarned
use ticket/models/registry-assumptions: SiteSplits

/// The first site to ask for votes wins, regardless of the bids.
mutant IgnoresBids of Ticket on RegistryElects {
  change `outbids(rival, offer, precedes(peer, self))` to `false`
  caught by highestWins
}

/// A member forgets its vote when the lease of the last owner ends.
mutant VotesTwice of Ticket on RegistrySplits {
  change `votesOncePerTerm() and theirs <= votedTerm` to `false`
  caught by oneWinnerPerTerm
}

/// A site that bids 0 gives the ticket away while its resources still stop.
mutant ReleasesAtOnce of Ticket on RegistryWithdraws {
  change `when not active else "resources may still be active"` to `when releasing or not active else "it is a revoke"`
  caught by ownsWhileStopping
}

/// After a restart, a site that bids 0 leaves the ticket to expire while its resources still stop.
mutant AbandonsRelease of Ticket on RegistryWithdrawsRestarts {
  change `Some(_) where isStopping() and` to `Some(_) where false and`
  caught by runsAlone
}

/// A bid that becomes 0 during the election is overlooked.
mutant GrantsToZero of Ticket on RegistryWithdrawsEarly {
  change `if not willing { markReleasing() }` to ``
  caught by neverToBidZero
}

/// A higher bid takes the ticket without `--failback`.
mutant FailsBackUnasked of Ticket on RegistryStays {
  change `reclaims(peerOffer, value)` to `outbids(peerOffer, offer, false)`
  caught by stays
}

/// A revoke succeeds when only the owner knows of it, so the other members treat the ticket as lost.
mutant RevokesAlone of Ticket on RegistryRevokesCut {
  change `if revoked and not revokesByMajority() { endRevoke(Success) }` to `if revoked { endRevoke(Success) }`
  caught by staysRevoked
}

/// The successor believes a member that has not received the release yet, and waits for the lease to expire.
mutant FollowsFormerOwner of Ticket on RegistryReleases {
  change `ignoresStaleRejections() and reason == StepDown and former == Some(one)` to `false`
  caught by relinquished
}

/// A member that has moved revokes the grant that it finds, like one that restarts in place.
mutant SuccessorRevokes of Ticket on RegistryMoves {
  change `principal and validFor > 0s and not revoked` to `false`
  caught by stays
}

/// A grant does not wait for a site that does not answer (upstream f45702f).
mutant GrantsUnheard of Ticket on RegistryGrantWaits {
  change `if not safe { arm commit for waits }` to ``
  caught by waits
}

/// The member of the smaller partition keeps the ticket.
mutant LesserPartitionOwns of Ticket on RegistrySplits {
  change `{ leaveProtocol() }` to `{ cancel restartWait }`
  caught by onlyPrincipalOwns
}

/// Any quorate partition acts for its site.
mutant QuorumSuffices of Candidacy on SiteSplits {
  change `not config.floating or isPrincipal(p)` to `p.quorate`
  caught by onePrincipal
}

/// A floating member without fencing falls silent when its node is shut down, although the service keeps running.
mutant SilentInMaintenance of Candidacy on RegistryFloatsInMaintenance, RegistryFloatsAlone {
  change `p.maintenance or size(p.configured) == 1` to `false`
  caught by once
}

/// A floating member relies on the last survey alone, which may predate maintenance mode.
mutant IgnoresShutdownRecord of Candidacy on RegistryFloatsUnwarned {
  change `if leftActive { unrivalled := true }` to ``
  caught by once
}
