/// The grant in the CIB of this site, and whether resources that depend on it may be active. `ticket/cib-writer` performs the writes,
/// and decides when the resources have stopped.

use ticket/messages: SiteStatus, WriteTicket, SiteReported, GrantFound, HandGrantFound

part of Ticket {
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
      leader := Some(self)
      term := max(term, theirs)
      committed := term
      lastOwned := max(lastOwned, theirs)
      arm retryTimeout
    }
    when phase != Leader else "the next renewal replaces the grant"
    active := true
    if revokesOldGrant() or leader is Some(_) and leader != Some(self) or revoked {
      writeGrant(false)
    } else {
      granted := true
      arm inherited for min(config.expire, validFor)
    }
  }

  /// The service keeps running if this site obtains a lease within `expire`. Until it has stopped otherwise, the site backs no other.
  on HandGrantFound {
    active := true
    if keepsHandGrant() and leader ?? self == self and not (revoked or revoking or leaving or isSilent()) {
      granted := true
      vacant := true
      arm inherited
      arm hold for 2 * config.expire + stopTime()
      if phase == Init or phase == Follower { elect(Reacquire) }
    } else {
      writeGrant(false)
    }
  }

  on inherited { writeGrant(false) }
}
