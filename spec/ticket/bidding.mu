/// How `Ticket` reacts to bids: a site with a bid starts an election for a ticket without an owner, and the owner releases the ticket
/// when it becomes unwilling or a higher bidder asks for a fail-back. An offer is the bid as sent to other members (`ticket/bids`).

use ticket/bids: Offer, reclaims, wouldTake
use ticket/messages: AskStatus, CandidacyChanged

part of Ticket {
  state {
    /// This variable and the next three are copied from the latest `CandidacyChanged`.
    offer: Offer? = None
    value: int = 0
    willing: bool = true
    principal: bool = true
  }
  state in Leader {
    /// The sites that would take the ticket, each with the round of its latest offer.
    takers: map<Node, int> = {}
    /// The sites that ask for a fail-back, each with the round in which it began to ask.
    claims: map<Node, int> = {}
  }
  /// While this timer runs, a fail-back after which the ticket returned to this site is not tried again.
  timer damping = 5 * config.expire

  on CandidacyChanged(offer: newOffer, value: bid, willing: isWilling, principal: actsForSite) {
    let wasSilent = isSilent()
    if newOffer != offer and phase == Follower and armed(expires) {
      // The owner of a registry answers with a heartbeat, whose acknowledgement carries the new offer.
      send AskStatus to leader ?? self
    }
    offer := newOffer
    value := bid
    willing := isWilling
    principal := actsForSite
    if isSilent() and not wasSilent {
      leaveProtocol()
    } else if wasSilent and not isSilent() {
      joinProtocol()
    }
    if phase == Leader and not willing { release() }
    when newOffer is Some(_) and wouldTake(newOffer) and leader == None and not revoked
      else "this site has no reason to start an election"
    markVacant()
    if phase == Init and not armed(retryTimeout) { arm retryTimeout }
    if phase == Follower and not armed(retryTimeout) and not consulting { arm delay }
  }

  routine ownOffer(): Offer? { return if armed(abstain) then None else offer }

  routine keepTakers(kept: set<Node>) { takers := takers & kept }

  /// Records the offer of a site, and releases the ticket for a fail-back. The site must ask in two heartbeat rounds, so that a
  /// brief contact does not move it.
  routine recordOffer(peerOffer: Offer?, peer: Node) {
    when config.assisted and peer in sites() and mayOwn(peer) else "bids are off, or the peer is not a site"
    takers := if wouldTake(peerOffer) then takers + { peer: round } else takers - { peer }
    claims := if reclaims(peerOffer, value) then { peer: round } + claims else claims - { peer }
    when get(claims, peer) ?? round != round and not armed(damping) and not releasing else "no fail-back is due"
    arm damping
    release()
  }

  on abstain in Follower {
    if leader == None and not armed(retryTimeout) { arm delay }
  }

  ignore abstain in Init, Candidate, Leader because "it is decided"

  ignore damping in Init, Follower, Candidate, Leader because "the timer only measures time"
}
