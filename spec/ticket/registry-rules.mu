/// The rules in which the registry differs from booth's protocol, with one predicate for each. All of them are true for a
/// registry and false for booth. The other parts of `Ticket` call the predicate of the rule that they implement.

part of Ticket {
  /// Whether this member runs the registry's protocol.
  fn strict(): bool = config.protocol == Registry

  /// What booth's wire allows against a lost update. The owner extends its lease only when a majority has acknowledged the update, a
  /// follower never shortens a lease, and it waits for a further `renewalFreq`, by which the lease of a boothd may be longer.
  fn guardsUpdates(): bool = not strict() and not config.likeBoothd

  // ---------------------------------------------------------------- leases

  /// A heartbeat asks for a full lease, so a follower's lease outlasts the owner's even if it misses the update. boothd's heartbeat
  /// carries only the remainder of the old lease.
  fn promisesFullLease(): bool = strict()

  /// The owner numbers its heartbeats and times its lease from the sending of the acknowledged one, less an allowance for clock drift.
  /// It neither renews nor grants once that lease has run out. boothd times the lease from the acknowledgement.
  fn timesLeaseFromHeartbeat(): bool = strict()

  /// A follower's lease includes the owner's time to stop, and no later message shortens it. boothd takes the latest reported lease, and waits
  /// for `acquireAfter` when that has expired.
  fn promiseCoversStop(): bool = strict()

  /// While its lease runs, a follower rejects the heartbeats and vote requests of other sites. boothd accepts a heartbeat whose term is
  /// not older, and a vote request with the reason `StepDown`.
  fn honoursRunningLease(): bool = strict()

  /// A follower records the latest term for which it promised the lease, so that a delayed revoke, release or vote request of an
  /// earlier term cannot end it.
  fn guardsPromisedTerm(): bool = strict()

  /// No message takes a member back to a term before the latest that had an owner. A restart therefore finds the term of its promise,
  /// and a site never owns the ticket again in a term that it has ended.
  fn keepsTermsInOrder(): bool = strict()

  /// A member that starts without stored state is blank: it may have forgotten a promise. Its acknowledgement does not count towards
  /// the majority of a new owner, unless all sites answer or an operator grants with `--immediate`.
  fn discountsBlankMembers(): bool = strict()

  /// An owner ends its lease when a majority names another owner of a later term. boothd keeps it until it expires.
  fn yieldsToMajority(): bool = strict()

  // ---------------------------------------------------------------- elections

  /// A member votes for one candidate in each term, and remembers that vote when a lease ends. A winner counts as having voted.
  fn votesOncePerTerm(): bool = strict()

  /// A candidate with a majority waits only for the sites other than the former owner, and for no site if its own has the grant. boothd
  /// waits for all members, or for the timeout.
  fn electsEarly(): bool = strict()

  /// A term that another member has reported, or in which another candidate got a vote, may have had an owner. The next election
  /// therefore uses a later term.
  fn skipsContestedTerms(): bool = strict()

  /// A member rejects a heartbeat of a term that it knows to have ended, where boothd drops it. A confirmed owner then moves to a later
  /// term, and so does a candidate that the rejecting member still names as the owner.
  fn catchesUpOnTerm(): bool = strict()

  /// A candidate ignores a rejection that answers an earlier request, predates a later grant, or names the site that has just released
  /// the ticket.
  fn ignoresStaleRejections(): bool = strict()

  /// A candidate that is rejected because of a running lease waits for at least `recheck`. boothd waits for at least `timeout`.
  fn rechecksSoon(): bool = strict()

  /// Members store that the ticket has lost its owner, and report that in `MyIndex`. An election then follows even if all of them restart.
  fn tracksVacancy(): bool = strict()

  /// A site that knows of no owner learns from `MyIndex` of a grant that it has missed. With `inquires`, it asks periodically.
  fn learnsMissedGrants(): bool = strict()

  /// The owner answers a site's `AskStatus` with a heartbeat too. The acknowledgement carries that site's current offer.
  fn pollsOffers(): bool = strict()

  // ---------------------------------------------------------------- restarts

  /// A site revokes a grant that was in its CIB before the member started. boothd keeps it for at most one lease, and tries to reacquire
  /// the ticket.
  fn revokesOldGrant(): bool = strict() and not keepsGrant

  /// A site whose cluster has a grant by hand stands for election, so that a lease replaces that grant.
  fn keepsHandGrant(): bool = strict()

  /// A floating member that finds the grant in its cluster stands for election without an eligibility check. It renews that grant before
  /// it begins a handover.
  fn renewsInheritedGrant(): bool = strict()

  /// A restarted owner that is not eligible for the election stops naming itself as the owner.
  fn disownsWhenIneligible(): bool = strict()

  // ---------------------------------------------------------------- stopping resources

  /// Resources count as active until the site reports their stop or, if they cannot be observed, for `acquireAfter`. A `Revoke` therefore
  /// means that they have stopped. Without reports, booth's protocol assumes that they stop at once.
  fn waitsForStop(): bool = strict()

  /// After a restart or the expiry of its own lease, a site whose resources may be active withholds its votes and acknowledgements until
  /// they have had time to stop.
  fn withholdsVoteWhileActive(): bool = strict()

  /// A former owner whose resources may be active reacquires the ticket regardless of its bid, and releases it once they have stopped.
  fn reacquiresWhileActive(): bool = strict()

  /// The owner hands the ticket over when its member or its whole cluster is shut down. boothd exits, and leaves the grant in the CIB.
  fn handsOverOnShutdown(): bool = strict()

  // ---------------------------------------------------------------- revokes

  /// Revokes and grants are ordered by `lastOwned`, the latest term that had an owner. boothd uses `term`, which failed elections
  /// raise too.
  fn ordersByLastOwned(): bool = strict()

  /// A revoke succeeds only when a majority has acknowledged it, so that no election can undo it. boothd needs no acknowledgement.
  fn revokesByMajority(): bool = strict()

  /// A grant waits for `acquireAfter` after a revoke whose resources may still be stopping: one that is not `drained`, or that was stored
  /// before a restart.
  fn waitsAfterRevoke(): bool = strict()
}
