/// The grant in the CIB of this site, and whether resources that depend on it may be active. `ticket/cib-writer` performs the writes,
/// and decides when the resources have stopped.

use ticket/messages: Answered, SiteStatus, WriteTicket, SiteReported, GrantFound, HandGrantFound

part of Ticket {
  durable {
    /// Whether the ticket is granted in the CIB of this site.
    granted: bool = false
    /// Resources that depend on the ticket may be active at this site.
    active: bool = false
    /// The state is that of booth's protocol, so the other members may still follow that.
    spokeBooth: bool = false
  }
  state {
    /// `active` dates from before the start. The computer may have rebooted since, and then no resource is left to protect.
    unverified: bool = false
    /// The grant from before the start stays for one lease, in which this site can renew it.
    keepsGrant: bool = false
  }
  /// A former owner was part of its own majority, so it supports no other site until this timer fires or its resources have stopped.
  timer hold = config.expire + config.acquireAfter
  /// When this timer fires, resources that cannot be observed count as stopped.
  timer grace = config.acquireAfter
  /// The end of a grant from before the start.
  timer inherited = config.expire

  routine reviewStoredGrant() {
    if granted or isBlank() and config.reports { active := true }
    unverified := waitsForStop() and active and config.assisted
    if withholdsVoteWhileActive() and active { arm hold for promisedFor }
    keepsGrant := strict() and granted and (holding or spokeBooth)
    spokeBooth := not strict()
    if granted and not revokesOldGrant() { arm inherited } else if active { writeGrant(false) }
  }

  routine clearStoredGrant() {
    granted := false
    active := false
    spokeBooth := false
  }

  routine assumeActive() { active := true }

  /// Keeps a grant that the cluster already has until it expires, or until a lease replaces it.
  routine inheritGrant(validFor: duration) {
    granted := true
    arm inherited for min(config.expire, validFor)
  }

  /// Grants or revokes the ticket in the CIB of this site.
  routine writeGrant(grant: bool) {
    when self in config.sites else "an arbitrator has no CIB"
    granted := grant
    emit WriteTicket(granted: grant, owner: leader, term: term, validFor: left(expires), awaited: active and not grant)
    cancel inherited
    if grant {
      active := true
      unverified := false
      cancel grace
      cancel hold
    } else if not config.reports {
      allowForStop()
    }
  }

  /// Passes a renewed lease on to the cluster.
  routine useLease() {
    cancel inherited
    keepsGrant := false
    if not willing { markReleasing() }
    if revoking or leaving or releasing {
      drain()
    } else if armed(commit) or armed(stopping) {
      emit Answered(result: Pending)
    } else {
      commitTicket()
    }
  }

  /// The resources cannot be observed. A registry allows `acquireAfter` for their stop.
  routine allowForStop() {
    if not waitsForStop() {
      active := false
    } else if active and not armed(grace) {
      arm grace for stopTime()
    }
  }

  on SiteReported(status) {
    when not granted or revoking or leaving or releasing else "the ticket is granted again"
    match status {
      AllStopped => active := false
      Unobserved => allowForStop()
      NodeShutDown => exit()
      LeftRunning => ignore "the owner keeps the ticket until a node is back"
    }
    if status in { AllStopped, LeftRunning } { unverified := false }
    handOver()
  }

  on grace {
    active := false
    handOver()
  }

  on hold {
    if mayLinger() { arm hold for config.timeout } else if phase != Leader { exit() }
  }

  /// A member that knows of no owner and no revoke takes the grant as evidence that its site is the owner, and tries to reacquire it.
  on GrantFound(term: theirs, validFor) {
    if phase == Init and leader == None and not revoked {
      setOwner(Some(self))
      raiseTerm(theirs)
      closeTerm()
      noteOwned(theirs)
      arm retryTimeout
    }
    when phase != Leader else "the next renewal replaces the grant"
    active := true
    if revokesOldGrant() or leader is Some(_) and leader != Some(self) or revoked {
      writeGrant(false)
    } else {
      inheritGrant(validFor)
    }
  }

  /// The service keeps running if this site obtains a lease within `expire`. Until it has stopped otherwise, the site backs no other.
  on HandGrantFound {
    active := true
    if keepsHandGrant() and leader ?? self == self and not (revoked or revoking or leaving or isSilent()) {
      inheritGrant(config.expire)
      markVacant()
      arm hold for 2 * config.expire + stopTime()
      if phase == Init or phase == Follower { elect(Reacquire) }
    } else {
      writeGrant(false)
    }
  }

  on inherited { writeGrant(false) }
}
