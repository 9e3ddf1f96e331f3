/// How a member learns the owner and the term outside a renewal: it sends `AskStatus`, and the other members answer with `MyIndex`.

use ticket/messages: AskStatus, MyIndex

part of Ticket {
  /// The next `AskStatus` of a site that knows of no owner.
  timer inquiry = config.timeout * (config.retries + 1)

  on AskStatus from peer in Init, Follower, Leader {
    when not isSilent() else "another partition may act for this site"
    send MyIndex(
      leader,
      term: term,
      validFor: left(expires),
      vacant: vacant and leader == None and committed >= 0,
      lastOwned: if config.inquires and vacant and leader == None and lastOwned >= 0 then Some(lastOwned) else None,
      incarnation: ownIncarnation()
    ) to peer
    // The site's acknowledgement will carry its offer, long before the next renewal.
    if pollsOffers() and config.assisted and phase == Leader and asked != Some(OfHeartbeat) and peer in sites() {
      sendHeartbeat()
    }
  }

  ignore AskStatus in Candidate because "an election is in progress"

  on MyIndex(
    leader: owner,
    term: theirs,
    validFor,
    vacant: isVacant,
    lastOwned: theirOwned
  ) from peer in Init, Follower {
    when not isSilent() else "another partition may act for this site"
    // The owner of a grant that this site has missed is gone, so no heartbeat will report that grant.
    if learnsMissedGrants() and isSite() and isIdle() and theirOwned ?? -1 > lastOwned {
      learnOfGrant(theirOwned ?? -1)
      skipTo(theirs)
      arm retryTimeout
    }
    // A member without stored state learns here that an election is due.
    if tracksVacancy() and (isVacant or owner == Some(self)) and phase == Init and committed < 0 and isSite() {
      markVacant()
      skipTo(theirs)
      arm retryTimeout
    }
    when validFor > 0s and not isOver(theirs) else "the peer knows of no current owner"
    when not armed(expires) else "this member already knows of a lease"
    match owner {
      None => ignore "the ticket has no owner"
      Some(one) where one == self => ignore "the lease is that of an earlier incarnation of this member"
      Some(one) => {
        follow(one, theirs, min(config.expire, inOwnUnit(validFor, peer)), peer)
        if electorate is Some(_) { recallPromise() }
      }
    }
  }

  ignore MyIndex in Candidate, Leader because "this member is a candidate or the owner"

  /// As far as this member knows, the ticket is revoked or was never granted.
  fn isIdle(): bool = leader == None and not vacant

  routine inquireLater() {
    if config.inquires and learnsMissedGrants() and isSite() { arm inquiry }
  }

  /// If only an arbitrator knows of a grant whose owner is gone, no election starts. A site that missed the grant must therefore ask.
  on inquiry {
    when isIdle() and not isSilent() else "the ticket is known to be in use, or this member does not act for its site"
    send AskStatus to others()
    arm inquiry
  }
}
