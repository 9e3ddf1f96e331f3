/// The lease of the owner. A renewal has two steps: a majority acknowledges a `Heartbeat`, which extends the owner's lease, and an
/// `Update` then announces that lease. When the lease expires, the sites start an election.

use totem/clock: ClockStepped
use ticket/messages: Request, Heartbeat, Update, Ack, Rejected, Answered, Renewing

part of Ticket {
  durable {
    /// For `Registry`: the longest promise that may be running. A restart assumes it, even if booth.conf now has shorter times.
    promisedFor: duration = config.expire + config.acquireAfter
  }
  state {
    round: int = 0
  }
  state in Leader {
    /// A majority acknowledged a heartbeat.
    confirmed: bool = false
    /// The members that acknowledged an earlier heartbeat, before the first lease.
    ackedBefore: set<Node> = {}
    /// For operators: the sites that have not answered, and that the grant waits for because one of them may still own the ticket.
    unanswered: set<Node> = {}
    /// The members that have named another owner since the last renewal.
    deserters: set<Node> = {}
    /// The clock has stepped since the last renewal, so the lease may have ended.
    stepped: bool = false
  }
  /// The end of the owner's lease, as far as this member knows.
  timer expires = config.expire
  /// For `Booth`: runs after the lease has expired. When it fires, a follower treats the ticket as lost.
  timer lost = config.acquireAfter + (if config.likeBoothd then 0s else config.renewalFreq)
  timer renew = config.renewalFreq
  /// Delays a grant while the site at which the ticket was revoked may still be stopping its resources.
  timer stopping = config.acquireAfter
  /// The lease that the owner obtains if a majority acknowledges the current heartbeat.
  timer pendingLease as "pledge" = config.expire - 2 * config.expire div config.drift

  /// The site to which this member has promised a lease that is still running.
  fn promisee(): Node? = if phase == Follower and armed(expires) then leader else None
  /// Whether acknowledgements of the current heartbeat can still give this site a lease.
  fn awaitsLease(): bool = phase == Leader and asked == Some(OfHeartbeat) and armed(pendingLease)

  /// Accepts `owner` and its lease, as reported by `source`. In a registry the lease is never shortened, and includes the time that the
  /// owner needs to stop. The report of another follower already includes that time: if it were added again, two followers would
  /// prolong a dead owner's lease for ever.
  routine follow(owner: Node, theirs: int, validFor: duration, source: Node) {
    let margin = if source == owner then stopTimeOf(owner) else 0s
    let promised =
      if promiseCoversStop() then max(left(expires), validFor + margin)
      else if guardsUpdates() and leader == Some(owner) then max(left(expires), validFor)
      else validFor
    acceptOwner(owner, theirs)
    if source == owner { cancel damping }
    arm expires for promised
    if granted { writeGrant(false) }
    endRevoke(Redirect(owner))
    exit()
  }

  on expires in Follower {
    if held is Some(it) {
      arm expires for config.timeout
      send Rejected(result: TermStillValid, leader: Some(it.site), term: it.term, validFor: 0s) to it.site
    } else if promiseCoversStop() or config.likeBoothd and config.acquireAfter == 0s {
      loseOwner(TicketLost)
    } else {
      arm lost
    }
  }

  on lost in Follower { loseOwner(TicketLost) }

  on expires in Leader { endLease() }

  routine endLease() {
    if withholdsVoteWhileActive() and active { arm hold for max(left(hold), stopTime()) }
    loseOwner(Reacquire)
  }

  ignore expires, lost in Init, Candidate because "no lease is running"

  ignore lost in Leader because "this site is the owner"

  routine setRound(number: int) { round := number mod config.rounds }
  routine setPromisedFor(length: duration) { promisedFor := length }

  routine sendHeartbeat() {
    if timesLeaseFromHeartbeat() {
      keepTakers({ n for n, last in takers where last == round })
      setRound(round + 1)
      arm pendingLease
    }
    settleHold()
    beginRequest(OfHeartbeat)
    sendRequest(OfHeartbeat, others())
    when isHeld() and granted and left(expires) > 0s else "only a majority can renew the lease"
    arm expires for left(pendingLease)
    stepped := false
    useLease()
  }

  on renew in Leader {
    if config.assisted { emit Renewing }
    sendHeartbeat()
  }

  on ClockStepped in Leader {
    stepped := true
    sendHeartbeat()
  }

  ignore ClockStepped in Init, Follower, Candidate because "a pause only prolongs a promise"

  /// The peer rejects the heartbeats of this term, because its own elections or a restart have raised its term. A confirmed owner holds
  /// the only lease, so it can continue in a later term without an election.
  on Rejected(result, leader: owner, term: theirs, validFor) from peer in Leader {
    if yieldsToMajority() and confirmed and owner ?? self != self and validFor > 0s {
      if theirs > term { noteSuccessor(peer) }
      return
    }
    when catchesUpOnTerm() and confirmed and result == TermOutdated and theirs >= term
      else "the rejection answers an earlier request"
    when left(expires) > 0s else "the lease is over"
    skipTo(theirs + 1)
    setOwnedTerm(term)
    sendHeartbeat()
  }

  /// An owner whose clocks all stood still in a pause learns only from the others that its lease has ended.
  routine noteSuccessor(peer: Node) {
    deserters := deserters + { peer }
    if not isMajority(members() - deserters) { endLease() }
  }

  on Ack(request, leader: owner, term: theirs, round: echoed, blank, offer: rival, holds) from peer in Init, Leader {
    // An acknowledgement that arrives after the majority still carries the offer of its site.
    if phase == Leader and request == OfHeartbeat and theirs == term and echoed == round {
      if holds and asksForHold { noteHolder(peer) }
      recordOffer(rival, peer)
    }
    when asked == Some(request)
      and (theirs == term or ordersByLastOwned() and request == OfRevoke and theirs >= lastOwned)
      else "no such acknowledgement is awaited"
    when request != OfHeartbeat or owner == Some(self) and echoed == round
      else "the acknowledgement is for another heartbeat"
    when request != OfHeartbeat or mayOwn(self) else "this site is being retired"
    when request != OfHeartbeat or not timesLeaseFromHeartbeat() or left(pendingLease) > 0s and left(expires) > 0s
      else "the lease is over"
    noteAck(peer, blank and discountsBlankMembers() and not confirmed)
    unanswered := unanswered - { peer }
    if sites() subset acked { cancel commit }
    if request == OfHeartbeat and isMajority(acked) {
      unanswered := if isSoleOwner() and not armed(commit) then {} else sites() - acked
      if not isSoleOwner() {
        if armed(commit) { emit Answered(result: Pending) }
      } else if wereBoundTogether() {
        confirm()
      } else {
        ackedBefore := ackedBefore + acked
        sendHeartbeat()
      }
    } else if request == OfUpdate and guardsUpdates() {
      if isMajority(acked) and armed(pendingLease) { extendLease() }
    } else if request == OfUpdate and not granted {
      commitTicket()
    } else if request == OfRevoke and isMajority(acked) {
      endRevoke(Success)
    }
    if members() subset acked {
      endRequest()
      cancel retryTimeout
    }
  }

  ignore Ack in Follower, Candidate because "this member is not the owner"

  /// Whether no other site can hold a lease. A blank member, which started without stored state, may have promised one to a site that
  /// does not answer, so it does not count towards the majority of a new owner.
  fn isSoleOwner(): bool =
    confirmed or forced or not lacksAnswers() and (isMajority(acked - blanks) or sites() subset acked)

  /// Whether a majority was bound to this site at one moment. Between the answers of two members, the first may have lost its state and
  /// renewed the lease of another owner. A first lease that needs several answers therefore needs each of them twice.
  fn wereBoundTogether(): bool =
    confirmed or not discountsBlankMembers() or size(members()) <= 3 or isMajority(acked & ackedBefore)

  /// A majority has acknowledged the heartbeat. The owner extends its lease and announces it.
  routine confirm() {
    if guardsUpdates() {
      arm pendingLease
    } else {
      arm expires for if timesLeaseFromHeartbeat() then left(pendingLease) else config.expire
      cancel pendingLease
    }
    confirmed := true
    deserters := {}
    stepped := false
    noteCovered()
    promisedFor := config.expire + stopTime()
    recordLeaseVersion()
    if forced and granted { emit Answered(result: Success) }
    endForcedGrant()
    markComplete()
    arm renew
    beginRequest(OfUpdate)
    sendRequest(OfUpdate, others())
    giveConsent()
    if not guardsUpdates() { useLease() }
  }

  routine extendLease() {
    arm expires for left(pendingLease)
    cancel pendingLease
    useLease()
  }

  /// Grants the ticket in the CIB, unless the grant has to wait.
  routine commitTicket() {
    when confirmed and not armed(commit) and not armed(stopping)
      else "another site may own the ticket, or may still be stopping"
    when not revoking and not leaving and not releasing and not retired else "the ticket is being handed over"
    when not stepped and (not timesLeaseFromHeartbeat() or left(expires) > 0s) else "the lease may be over"
    when granted or stopTime() <= config.acquireAfter + coveredExcess else "the promises do not cover the stop yet"
    if not granted { emit Answered(result: Success) }
    unanswered := {}
    writeGrant(true)
  }

  on commit in Leader { commitTicket() }

  on stopping in Leader { commitTicket() }

  ignore renew, commit, stopping in Init, Follower, Candidate because "this member is not the owner"

  ignore pendingLease in Init, Follower, Candidate, Leader because "the lease ends by itself"

  on Heartbeat(term: theirs, validFor, round: theirRound, incarnation, holds) from peer {
    when not isSilent() else "another partition may act for this site"
    when mayOwn(peer) and countsSameVotes(peer, incarnation) else "the sender may count another majority"
    let other = leader is Some(_) and leader != Some(peer)
    if isOver(theirs) {
      if catchesUpOnTerm() { reject(TermOutdated, peer) }
    } else if phase == Leader or honoursRunningLease() and other and armed(expires) {
      reject(TermStillValid, peer)
      // Only the answers to a heartbeat of its own show this site whether it has been succeeded.
      if phase == Leader and yieldsToMajority() and theirs > term and asked != Some(OfHeartbeat) {
        sendHeartbeat()
      }
    } else if other and theirs < term {
      reject(TermOutdated, peer)
    } else {
      promise(peer, theirs, leaseOf(peer, validFor))
      noteHold(peer, theirs, holds)
      acknowledge(OfHeartbeat, theirRound, peer)
    }
  }

  /// Follows the owner for a whole lease, and stores the length of that promise.
  routine promise(owner: Node, theirs: int, lease: duration) {
    if promiseCoversStop() {
      let length = max(lease, config.expire) + stopTimeOf(owner)
      let coversEarlier = left(expires) <= length and not armed(hold) and not isBlank()
      if length > promisedFor or coversEarlier { promisedFor := length }
    }
    follow(owner, theirs, lease, owner)
  }

  on Update(term: theirs, validFor) from peer {
    when not isSilent() else "another partition may act for this site"
    when not isOver(theirs) else "the term of the update is over"
    if leader is Some(_) and leader != Some(peer) {
      // The sender has a majority, so the hold had none, or has ended.
      endHoldBefore(theirs)
      reject(TermStillValid, peer)
    } else {
      follow(peer, theirs, inOwnUnit(validFor, peer), peer)
      recallPromise()
      writeGrant(false)
      acknowledge(OfUpdate, 0, peer)
    }
  }

  /// A blank member can have forgotten only a promise to the site that has had a lease since this member started, so it renews that
  /// promise. An update alone does not show such a lease: it may have been sent before the ticket moved.
  routine recallPromise() {
    when promisee() is Some(owner) and isBlank() else "this member has forgotten nothing, or knows of no owner"
    when termOwnedSinceStart(owner) is Some(owned) and not isOver(owned) else "the owner's lease may be an earlier one"
    when held != None or isSteady(owner) else "the owner may rely on a hold"
    promise(owner, owned, leaseOf(owner, config.expire))
    // The rest of the wait is not stored, because each restart adds its own.
    arm expires for max(left(expires), left(restartWait))
    markComplete()
  }

  routine acknowledge(request: Request, number: int, peer: Node) {
    when not armed(hold) else "resources may still be active here"
    if storedPromise != longPromise() { forgetStoredPromise() }
    when storedPromise == longPromise() else "the successor of a floating member would not know of the promise"
    send Ack(
      request,
      leader: leader,
      term: term,
      round: number,
      blank: isBlank(),
      offer: offer,
      holds: held != None
    ) to peer
  }
}
