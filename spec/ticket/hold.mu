/// A hold keeps the ticket at a site whose cluster would not stop the resources, as in maintenance mode. It is a promise without an end.
///
/// The owner asks for it in its heartbeats. Once a majority has stored it, no other site can obtain a lease, so the owner renews its own
/// without answers. The owner ends a hold by moving to a later term, so that no late heartbeat ends the next one. A hold also ends with
/// a release or a revoke, when the site has nothing active, and when an operator confirms that the site is off.

use ticket/messages: Hold, ConfirmSiteOff, Answered, Delegate, Forward, Forwarded, Rejected

part of Ticket {
  durable {
    /// The hold that this member has promised.
    held: Hold? = None
    /// This site's own need has no bound.
    holding: bool = false
  }
  state in Leader {
    /// A heartbeat of this term has asked for a hold, and the `holders` have stored it.
    asksForHold: bool = false
    holders: set<Node> = {}
  }

  fn isHeld(): bool = phase == Leader and need().holds and isMajority(holders + { self })

  /// Whether the resources of this site may stay active for any time. A site that has not heard from its cluster has to assume that.
  fn mayLinger(): bool = withholdsVoteWhileActive() and active and (need().holds or not isMeasured())

  /// Called before each heartbeat. Only a confirmed owner may move to a later term without an election.
  routine settleHold() {
    if asksForHold and not need().holds and confirmed {
      skipTo(term + 1)
      setOwnedTerm(term)
      asksForHold := false
      holders := {}
    }
    if promiseCoversStop() and need().holds { asksForHold := true }
  }

  /// What a heartbeat says about the hold. A site that does not know its need leaves the hold as it is.
  fn wantedHold(): bool? =
    if asksForHold then Some(true) else if promiseCoversStop() and measured != None then Some(false) else None

  routine setHold(promised: Hold?) { held := promised }
  routine setHolding(needed: bool) { holding := needed }

  routine noteHold(owner: Node, theirs: int, wanted: bool?) {
    if wanted == Some(true) and promiseCoversStop() {
      held := Some(Hold(site: owner, term: theirs))
    } else if wanted == Some(false) {
      endHoldBefore(theirs)
    }
  }

  routine noteHolder(peer: Node) {
    holders := holders + { peer }
    giveConsent()
  }

  /// The ordinary promise then runs out.
  routine endHoldBefore(later: int) {
    if held is Some(it) and it.term < later { held := None }
  }

  /// A member that gets no heartbeats reminds the site of its hold. That site may have stopped its resources without owning the ticket again.
  on Rejected(leader: owner, term: theirs, validFor) from peer in Init, Follower {
    when owner == Some(self) and validFor == 0s and measured != None else "this member has no request outstanding"
    when not active and not isSilent() else "the hold is still needed"
    noteOwned(theirs)
    send Forward(command: ToEndHold, term: theirs) to peer
  }

  on ConfirmSiteOff {
    if leader == Some(self) {
      emit Answered(result: Overgrant)
    } else {
      endHoldBefore(knownTerm() + 1)
      emit Delegate(command: ToEndHold, owners: others() - { leader ?? self }, term: knownTerm())
    }
  }

  /// The sender learns of a later term from the rejection of its next request for votes.
  routine answerSiteOff(theirs: int, peer: Node) {
    endHoldBefore(theirs + 1)
    if held == None { send Forwarded(command: ToEndHold, progress: Completed) to peer }
  }
}
