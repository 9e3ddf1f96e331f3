/// Faults of bids, releases and floating members.

use ticket/ticket: Ticket
use ticket/candidacy: Candidacy
use ticket/models/registry: RegistryElects, RegistryWithdraws, RegistryWithdrawsEarly, RegistryWithdrawsRestarts,
  RegistryStays, RegistryRevokesCut, RegistryMoves, RegistryReleases, RegistryGrantWaits, RegistrySplits,
  RegistryFloatsInMaintenance, RegistryFloatsAlone, RegistryFloatsUnwarned
use ticket/models/registry-assumptions: SiteSplits

/// Whoever asks first wins.
mutant IgnoresBids of Ticket on RegistryElects {
  change `outbids(rival, offer, precedes(peer, self))` to `false`
  caught by highestWins
}

/// A member forgets its vote when the lease of the last owner ends.
mutant VotesTwice of Ticket on RegistrySplits {
  change `strict() and theirs <= spent` to `false`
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
  change `if not willing { releasing := true }` to ``
  caught by neverToBidZero
}

/// A higher bid takes the ticket without `--failback`.
mutant FailsBackUnasked of Ticket on RegistryStays {
  change `reclaims(theirs, value)` to `outbids(theirs, offer, false)`
  caught by stays
}

/// A revoke succeeds when the owner alone knows of it: the others take the ticket for lost.
mutant RevokesAlone of Ticket on RegistryRevokesCut {
  change `if revoked and not strict() { endRevoke(Success) }` to `if revoked { endRevoke(Success) }`
  caught by staysRevoked
}

/// The successor believes a member that has not heard of the release yet, and waits out the lease.
mutant FollowsFormerOwner of Ticket on RegistryReleases {
  change `strict() and reason == StepDown and former == Some(one)` to `false`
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
  change `{ fallSilent() }` to `{ cancel amnesia }`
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

/// It goes by the last survey alone, which may be from before maintenance mode.
mutant IgnoresShutdownRecord of Candidacy on RegistryFloatsUnwarned {
  change `if leftActive { unrivalled := true }` to ``
  caught by once
}
