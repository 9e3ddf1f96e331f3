/// The election of an owner, as in Raft: a candidate needs the votes of a majority in its term. It concedes to a voter with a higher
/// bid. The winner does not have the grant yet: it must first obtain a lease (`ticket/lease`).

use ticket/bids: outbids
use ticket/members/signals: MembersUnsettled
use ticket/messages: Reason, Refusal, RequestVote, VoteFor, Rejected, GrantTicket, Answered, Declined, Elected,
  CheckEligibility, EligibilityChecked

part of Ticket {
  state {
    votedFor: Node? = None
    reason: Reason = TicketLost
    /// An operator asserts, with `--immediate`, that no other site owns the ticket.
    forced: bool = false
    /// An election waits for `EligibilityChecked`.
    consulting: bool = false
    /// The site that lost or released the ticket: an election does not wait for it.
    former: Node? = None
    /// The number of elections that this site has conceded to a higher bidder since the ticket last had an owner.
    deferred: int = 0
    /// For `Registry`: the last term in which this member voted for another site or won. `votedCandidate` is the site that it chose.
    votedTerm as "spent": int = -1
    votedCandidate as "spentOn": Node? = None
    /// An operator's grant waits until this site knows who the members are.
    grantWaits: bool = false
  }
  state in Candidate {
    votes: map<Node, Node> = {}
  }
  /// A random delay before an election, so that the sites do not all ask for votes at once.
  timer delay = 0s .. min(1s, config.timeout)
  /// Delays a grant while a site that does not answer may still own the ticket.
  timer commit = config.expire + config.acquireAfter

  /// The ticket has lost its owner. A site revokes it in its CIB, and prepares an election.
  routine loseOwner(why: Reason) {
    let last = leader
    closeTerm()
    become Follower
    resetForOwner(None)
    setHold(None)
    if tracksVacancy() { markVacant() }
    when isSite() else "an arbitrator only votes"
    writeGrant(false)
    reason := why
    if electsEarly() and last != Some(self) { former := last }
    // The delay separates rival candidates. With two sites, the remaining site has no rival.
    if former is Some(_) and size(sites()) == 2 { elect(why) } else { arm delay }
  }

  on delay in Follower { elect(reason) }

  ignore delay in Init, Candidate, Leader because "it is decided"

  /// Starts an election, after an eligibility check. A site that has to finish a revoke, or already has the grant, skips the check.
  routine elect(why: Reason) {
    when not retired and not isSilent() and isSite() else "this member cannot own the ticket"
    when why == Admin or revoking or not armed(abstain) else "the other sites go first"
    let waits = not mayStand(why) or not isMeasured() and not revoking
    grantWaits := (grantWaits or why == Admin) and waits
    if waits {
      if why == Admin and isMeasured() { emit Answered(result: Pending) }
      if why == Reacquire and not isMeasured() {
        reason := why
        disown()
      }
      arm retryTimeout
    } else if config.assisted and not revoking and not (renewsInheritedGrant() and granted) {
      when why == Admin or not consulting else "it has asked"
      reason := why
      consulting := true
      emit CheckEligibility(byOperator: why == Admin)
    } else {
      campaign(why)
    }
  }

  /// Whether this is a former owner whose resources may still be active. It reacquires the ticket regardless of its bid, and releases
  /// it when they have stopped.
  fn isStopping(): bool = reacquiresWhileActive() and active and reason == Reacquire

  /// A member that has restarted without its cluster could neither run the service nor ever release the ticket. It therefore lets the
  /// lease expire, as if it had stayed down.
  on EligibilityChecked(obstacle, available) {
    when consulting else "it is decided"
    consulting := false
    match obstacle {
      None => campaign(reason)
      Some(_) where isStopping() and (available or not unverified) => campaign(reason)
      Some(one) => {
        if reason == Admin {
          emit Declined(obstacle: one)
          forced := false
          cancel commit
          reason := TicketLost
        }
        disown()
        if vacant or phase == Follower and not revoked { arm retryTimeout }
      }
    }
  }

  routine disown() {
    if disownsWhenIneligible() and phase == Init and leader == Some(self) { setOwner(None) }
  }

  /// Asks all members for their votes. The term increases if the current one may have had an owner, or its vote is already cast.
  routine campaign(why: Reason) {
    consulting := false
    if committed >= term { raiseTerm(term + 1) }
    raiseTerm(max(votedTerm, lastOwned) + 1)
    become Candidate
    setOwner(None)
    votedFor := Some(self)
    votes := { self: self }
    reason := why
    cancel delay
    cancel expires
    send RequestVote(term, reason: why, lastOwned: if ordersByLastOwned() then Some(lastOwned) else None) to others()
    arm retryTimeout
  }

  on RequestVote(term: theirs, reason: why, lastOwned: theirOwned) from peer {
    when not isSilent() else "another partition may act for this site"
    when mayOwn(peer) else "the sender is not a site of the registry"
    let owned = armed(expires) and leader != Some(peer)
    // This member may have missed the release, and still be timing the lease of the former owner.
    let givenAway = why == StepDown and leader != Some(self) and not honoursRunningLease()
    if revoked and theirOwned ?? -1 > lastOwned { learnOfGrant(theirOwned ?? -1) }
    // The candidate has missed the revoke. Without `lastOwned`, a former owner may also know of a later grant.
    let outdated =
      if theirOwned is Some(_) then why != Admin
      else why == TicketLost or ordersByLastOwned() and why == Reacquire and theirs <= committed
    if revoked and outdated {
      send Rejected(
        result: YouOutdated,
        leader: None,
        term: if ordersByLastOwned() then lastOwned else term,
        validFor: 0s
      ) to peer
    } else if owned and not givenAway {
      reject(TermStillValid, peer)
    } else if theirs < knownTerm() or guardsPromisedTerm() and armed(expires) and theirs <= promisedTerm {
      reject(TermOutdated, peer)
    } else if not armed(hold) {
      vote(peer, theirs)
    }
  }

  /// A floating member's `term` begins at 0, whatever its predecessor knew.
  fn knownTerm(): int = if keepsTermsInOrder() then max(term, lastOwned) else term

  routine reject(why: Refusal, peer: Node) {
    send Rejected(result: why, leader: leader, term: knownTerm(), validFor: left(expires)) to peer
  }

  routine recordVote(choice: Node) {
    votedTerm := term
    votedCandidate := Some(choice)
  }

  /// Votes once in each term. A site that was waiting to start its own election lets this one end first.
  routine vote(peer: Node, theirs: int) {
    let newer = theirs > term
    raiseTerm(theirs)
    if newer { votedFor := None }
    votedFor := if votesOncePerTerm() and theirs <= votedTerm then votedCandidate else Some(votedFor ?? peer)
    if votesOncePerTerm() and theirs > votedTerm and votedFor == Some(peer) { recordVote(peer) }
    if not armed(expires) {
      setOwner(None)
      cancel lost
    }
    let own = ownOffer()
    // An owner that asks again is not outbid: only a fail-back takes the ticket from it.
    let told = if armed(expires) then None else own
    // An offer and an incarnation share a field of the wire.
    send VoteFor(
      leader: votedFor,
      term: term,
      offer: told,
      incarnation: if told == None then ownIncarnation() else 0
    ) to peer
    when phase == Follower or phase == Candidate and newer else "this member has no election of its own to postpone"
    when not armed(expires) else "the owner is reacquiring the ticket"
    become Follower
    cancel delay
    if isSite() { arm retryTimeout }
  }

  on VoteFor(leader: choice, term: theirs, offer: rival, incarnation) from peer in Candidate {
    when choice is Some(_) and theirs == term else "the vote is not for this election"
    when countsVote(peer, incarnation) else "the voter may have another file"
    votes := { peer: choice ?? peer } + votes
    let open = reason != Admin and not granted and not revoking and not isStopping() and mayOwn(peer)
    // The higher bidder may fail to reach a majority, so this site defers at most `retries` + 1 times.
    if open and outbids(rival, offer, precedes(peer, self)) and deferred <= config.retries {
      deferred := deferred + 1
      votedFor := None
      closeTerm()
      become Follower
      arm retryTimeout for 3 * config.timeout
    } else if awaited() subset keys(votes) and 2 * mine() > size(members()) {
      win()
    }
  }

  on retryTimeout in Candidate {
    if 2 * mine() > size(members()) {
      win()
    } else {
      // Another site may have won, and will then send a heartbeat. After a tie, the same term would have the same result.
      if 2 * mine() == size(votes) or skipsContestedTerms() and mine() < size(votes) { closeTerm() }
      become Follower
      votedFor := None
      arm delay
    }
  }

  /// The members whose votes a candidate awaits until the election timeout, even if it has a majority.
  fn awaited(): set<Node> =
    if not electsEarly() then members() else if granted then {} else sites() - { former ?? self }

  /// A vote for no site announces that the owner has released the ticket.
  on VoteFor(leader: choice, term: theirs, incarnation) from peer in Follower {
    when isLatest(peer, incarnation) else "a successor of the sender may have the lease"
    when choice == None and leader == Some(peer) and theirs == term and theirs >= promisedTerm
      else "the election is over"
    loseOwner(StepDown)
  }

  ignore VoteFor in Init, Leader because "the election is over"

  /// The number of votes for this site.
  fn mine(): int = size({ n for n, choice in votes where choice == self } & members())

  on Rejected(result, leader: owner, term: theirs, validFor) from peer in Candidate {
    match owner {
      _ where ignoresStaleRejections() and result == TermOutdated and theirs < term => {
        ignore "the rejection answers an earlier request"
      }
      None where ignoresStaleRejections() and result == YouOutdated and theirs < lastOwned => {
        ignore "the ticket was granted again after that revoke"
      }
      Some(one) where one == self => {
        when catchesUpOnTerm() and result == TermOutdated and theirs >= term
          else "the peer names this site as the owner"
        skipTo(theirs)
        campaign(reason)
      }
      Some(one) where ignoresStaleRejections() and reason == StepDown and former == Some(one) => {
        ignore "the peer has not yet received the release"
      }
      Some(_) where revoked and isOver(theirs) and result == TermStillValid => ignore "the peer has missed the revoke"
      // The minimum wait prevents a burst of elections during the last moments of a lease.
      Some(one) => follow(
        one,
        theirs,
        max(inOwnUnit(validFor, peer), if rechecksSoon() then config.recheck else config.timeout),
        peer
      )
      None => if result == YouOutdated {
        becomeRevoked()
        noteOwned(theirs)
        skipTo(theirs)
        if granted { writeGrant(false) }
        handOver()
      } else {
        skipTo(theirs)
        become Follower
        votedFor := None
        cancel retryTimeout
        arm delay
      }
    }
  }

  routine win() {
    // If all sites have answered, none of them owns the ticket.
    let safe = not armed(commit) or sites() subset keys(votes)
    let waits = left(commit)
    let vouched = forced
    emit Elected(term, voters: { n for n, choice in votes where choice == self })
    if votesOncePerTerm() { recordVote(self) }
    become Leader
    resetForOwner(Some(self))
    forced := vouched
    setOwnedTerm(term)
    if not safe { arm commit for waits }
    arm expires for if timesLeaseFromHeartbeat() or guardsUpdates()
      then config.expire - 2 * config.expire div config.drift
    else config.expire
    sendHeartbeat()
  }

  on GrantTicket(immediate) {
    if not isSite() {
      emit Answered(result: NoSite)
    } else if isSilent() {
      emit Declined(obstacle: NoQuorum)
    } else if isContradicted() and not granted and leader ?? self == self {
      emit MembersUnsettled
    } else if immediate and isGrantPending() {
      emit Answered(result: More)
      endWaits()
      if confirmed { commitTicket() } else { sendHeartbeat() }
    } else if leader is Some(_) or revoking {
      emit Answered(result: Overgrant)
    } else if not mayOwn(self) {
      emit MembersUnsettled
    } else {
      emit Answered(result: More)
      if immediate {
        endWaits()
      } else {
        forced := false
        arm commit
      }
      if phase != Candidate { elect(Admin) }
    }
  }

  /// Whether this site has won an election, and waits for a site that may still own the ticket.
  fn isGrantPending(): bool = phase == Leader and not granted and not revoking and not releasing and not leaving

  /// An operator asserts that no other site owns the ticket.
  routine endWaits() {
    forced := discountsBlankMembers() and not (phase == Leader and confirmed)
    cancel commit
    cancel stopping
  }

  routine dropWaitingGrant() { grantWaits := false }
  routine endForcedGrant() { forced := false }

  routine resetElection() {
    votedFor := None
    forced := false
    consulting := false
    grantWaits := false
    former := None
    deferred := 0
  }
}
