/// The voluntary end of ownership: revoke, release and shutdown. The owner renews its lease until its site reports that the resources
/// have stopped. After a release or a shutdown the other sites elect a new owner; after a revoke they do not.
///
/// `Ticket` runs either boothd's protocol or the stricter one that is the default; a member that runs the latter is called a registry.
/// Predicates such as `handsOverOnShutdown` and `revokesByMajority` (ticket/registry-rules) hold only for a registry.
/// The owner that this member knows is `leader`. Its own site may have the ticket `granted`, and resources `active`.

use ticket/messages: Result, Command, Progress, VoteFor, Revoke, Forward, Forwarded, RevokeTicket, ReleaseTicket,
  Answered, Declined, RevokeCompleted, HandedOver, ShutDown, MayExit, DrainTicket, SiteUnavailable, Delegate

part of Ticket {
  durable {
    /// An operator has revoked the ticket, so no site may take it over.
    revoked: bool = false
    /// A revoke is waiting for the resources to stop.
    revoking: bool = false
    /// For `Registry`: the ticket has lost its owner, and an election is due, even after a restart.
    vacant: bool = false
  }
  state {
    /// A release waits for the resources to stop.
    releasing: bool = false
    /// The term whose release is still being announced.
    released: int? = None
    /// A shutdown waits for the resources to stop.
    leaving: bool = false
    /// The member has emitted `MayExit`.
    retired: bool = false
  }
  /// The interval between announcements of a release.
  timer announce = config.timeout
  /// While this timer runs, a site that has released the ticket leaves the election to the other sites.
  timer abstain = config.timeout * (config.retries + 1) + config.timeout

  routine release() {
    when not releasing else "a release is in progress"
    releasing := true
    drain()
  }

  on announce {
    when retry < config.retries else "the lease will expire at the members that missed the release"
    countRetry()
    announceRelease()
  }

  routine announceRelease() {
    when released is Some(last) else "the ticket has an owner again"
    send VoteFor(leader: None, term: last, incarnation: ownIncarnation()) to others()
    if not leaving { arm announce }
  }

  on SiteUnavailable {
    when handsOverOnShutdown() and mayRelease() else "the ticket cannot be released to another site"
    release()
  }

  on Revoke(term: theirs, drained, incarnation) from peer in Init, Follower {
    when promisee() == None or isLatest(peer, incarnation) else "a successor of the sender may have the lease"
    when not isSilent() else "another partition may act for this site"
    // A member that knows of no owner, and of no later grant, accepts a revoke from any site.
    let unowned = ordersByLastOwned() and leader == None and theirs >= lastOwned
    when revoked or leader == Some(peer) or unowned else "the sender is not the owner"
    when revoked or not guardsPromisedTerm() or unowned or theirs >= max(term, promisedTerm)
      else "the ticket was granted again after that revoke"
    if not revoked {
      markRevoked(theirs)
      if waitsAfterRevoke() and not drained { arm stopping }
      if revoking { handOver() }
    }
    if ordersByLastOwned() {
      skipTo(theirs)
      noteOwned(theirs)
    }
    acknowledge(OfRevoke, 0, peer)
  }

  ignore Revoke in Candidate, Leader because "this member is a candidate or the owner"

  routine markRevoked(last: int) {
    setOwnedTerm(last)
    becomeRevoked()
    setHold(None)
    writeGrant(false)
  }

  routine becomeRevoked() {
    become Init
    resetForOwner(None)
    revoked := true
    inquireLater()
  }

  /// This member has missed the first grant, or one that followed the revoke.
  routine learnOfGrant(owned: int) {
    revoked := false
    vacant := true
    noteOwned(owned)
    if asked == Some(OfRevoke) { endRequest() }
  }

  /// A `vacant` ticket has lost its owner but is due for an election, so it still has to be revoked. A floating member, which runs as a
  /// resource of its site's cluster, is silent before `Resume` and while its partition may not act for the site.
  on RevokeTicket {
    dropWaitingGrant()
    match leader {
      _ where isSilent() => emit Declined(obstacle: NoQuorum)
      None where not vacant and not revoking and not granted => emit Answered(result: Idle)
      None where not isSite() => emit Delegate(command: ToRevoke, owners: sites(), term: term)
      Some(owner) where owner != self => forwardToOwner(ToRevoke, owner)
      _ => {
        revoke()
        if revoking { emit Answered(result: Revoking) }
      }
    }
  }

  routine revoke() {
    when not revoking else "a revoke is in progress"
    revoking := true
    drain()
  }

  on ReleaseTicket {
    match leader {
      None => emit Answered(result: Idle)
      Some(owner) where owner != self => forwardToOwner(ToRelease, owner)
      _ => if mayRelease() { release() } else { emit Declined(obstacle: NoTaker) }
    }
  }

  /// A release needs another site that would take the ticket (`takers`). Without `assisted`, the stack has no `Candidacy` to make
  /// offers, so the owner may always release.
  fn mayRelease(): bool = phase == Leader and (releasing or takers != {} or not config.assisted)

  routine forwardToOwner(command: Command, owner: Node) {
    if config.assisted {
      emit Delegate(command, owners: { owner }, term: term)
    } else {
      emit Answered(result: Redirect(owner))
    }
  }

  /// The sender repeats the command until it has completed.
  on Forward(command, term: theirs) from peer {
    if command == ToEndHold and not isSilent() {
      answerSiteOff(theirs, peer)
      return
    }
    when isSite() and not isSilent() else "this member cannot own the ticket"
    let ours = theirs >= committed and (leader == Some(self) or command == ToRevoke and leader == None and vacant)
    if ours and command == ToRevoke { revoke() } else if ours and mayRelease() { release() }
    let progress = match command {
      ToRevoke => if revoking then Accepted else if revoked then Completed else NotOwner
      _ =>
        if releasing then Accepted else if leader != Some(self) then Completed else if ours then Unwanted else NotOwner
    }
    send Forwarded(command, progress: progress) to peer
  }

  /// A registry that owns the ticket hands it over before it exits. boothd leaves the grant in its site's CIB, and so does a floating
  /// member, which its cluster restarts on another node, and an owner with a hold.
  on ShutDown {
    leaving := true
    if handsOverOnShutdown() and not config.floating and leader == Some(self) and not (isHeld() and granted) {
      drain()
    } else {
      exit()
    }
  }

  /// Asks the site to stop the resources of the ticket. The owner keeps renewing the lease meanwhile.
  routine drain() {
    when not (renewsInheritedGrant() and armed(inherited)) else "the grant in the cluster has to be renewed first"
    if granted and config.reports {
      emit DrainTicket(term, validFor: left(expires))
    } else if granted {
      writeGrant(false)
    }
    handOver()
  }

  /// Completes the revoke, release or shutdown that waited for the resources to stop.
  routine handOver() {
    when not active else "resources may still be active"
    cancel hold
    cancel grace
    giveConsent()
    if revoking and leader == Some(self) {
      markRevoked(term)
    } else if (leaving or releasing) and leader == Some(self) {
      loseOwner(StepDown)
      cancel delay
      released := Some(term)
      announceRelease()
      if not leaving { arm abstain }
      // A late copy of the release must not end a lease that this site obtains afterwards.
      raiseTerm(term + 1)
      emit HandedOver
    }
    if revoking and revoked and asked == None {
      beginRequest(OfRevoke)
      sendRequest(OfRevoke, others())
    }
    // In a registry, the revoke succeeds only when a majority has acknowledged it.
    if revoked and not revokesByMajority() { endRevoke(Success) }
    exit()
  }

  routine endRevoke(result: Result) {
    if revoking { emit Answered(result) }
    if revoking and result == Success { emit RevokeCompleted }
    revoking := false
  }

  /// Allows the process to exit. The process may still wait for the handover of another ticket. Meanwhile this member is `retired`: it
  /// votes, but stands in no election.
  routine exit() {
    when leaving else "no shutdown waits"
    leaving := false
    retired := true
    emit MayExit
  }

  routine markVacant() { vacant := true }
  routine markReleasing() { releasing := true }

  /// Ends a release and a vacancy when `leader` changes. A ticket with an owner is not revoked.
  routine resetHandover() {
    if leader != None { revoked := false }
    vacant := false
    releasing := false
    released := None
    cancel announce
    cancel abstain
  }

  routine restoreHandover(wasRevoked: bool, wasRevoking: bool, inUse: bool) {
    revoked := wasRevoked
    revoking := wasRevoking
    vacant := inUse and not revoked
  }
}
