/// Whose votes count, and what `Ticket` knows about the other members. In a registry, the machine `RegistryMembers` provides both. In
/// booth's protocol, and in a stack without that machine, the settings of booth.conf apply unchecked.

use ticket/messages: Reason
use ticket/members/signals: Electorate, KnownPeer, LeaseFacts, ElectorateChanged, CheckLease, LeaseChecked

part of Ticket {
  durable {
    /// For `Registry`: the stored state covers every lease that this member has promised. A first start looks like a lost state folder.
    complete: bool = false
  }
  state {
    electorate: Electorate? = None
  }
  state in Leader {
    /// The version of the member list whose majority has confirmed the lease, or 0.
    leaseVersion: int = 0
  }
  /// When this timer fires, every lease that was promised before the start has ended.
  timer restartWait as "amnesia" = config.expire + config.acquireAfter

  fn members(): set<Node> = if electorate is Some(it) then it.voters else config.sites + config.arbitrators
  fn sites(): set<Node> = if electorate is Some(it) then it.sites else config.sites
  fn mayOwn(site: Node): bool = if electorate is Some(it) then site in it.candidates else true
  fn ownIncarnation(): int = if electorate is Some(it) then it.incarnation else 0
  fn known(peer: Node): KnownPeer? = if electorate is Some(it) then get(it.peers, peer) else None

  /// Whether this member has no state, and has not heard from a member that may know of an owner. Time does not end that.
  fn lacksAnswers(): bool = if electorate is Some(it) then isBlank() and it.unheard != {} else false

  /// Whether a member of another registry answers this site, which has no confirmed state. Not even an operator overrides that.
  fn isContradicted(): bool =
    if electorate is Some(it) then it.contradicted and (isBlank() or it.basis == Doubtful) else false

  /// A site that has only its own file does not know which majority a running lease has. It may ask only for a ticket that is new, as
  /// far as it knows, and only because of an operator's grant or bid.
  fn mayStand(why: Reason): bool = match electorate {
    None => true
    Some(_) where not mayOwn(self) => false
    Some(_) where lacksAnswers() => forced
    Some(it) =>
      it.basis == Shared or forced or it.basis == OwnFile and lastOwned < 0 and (why == Admin or offer is Some(_))
  }

  /// A site that has only its own file waits for a voter's statement, which may cast doubt on that file.
  fn countsVote(peer: Node, incarnation: int): bool = match electorate {
    None => true
    Some(it) => it.basis == Shared or forced or it.basis == OwnFile and isLatest(peer, incarnation)
  }

  /// Whether a message is from the latest process of its sender. A process without stored state may reuse the terms of an earlier one.
  fn isLatest(peer: Node, incarnation: int): bool =
    incarnation == 0 or if known(peer) is Some(it) then it.incarnation == incarnation else electorate == None

  /// Whether the sender of a heartbeat has this member's list, or a later one. A sender that reports nothing has to be trusted.
  fn countsSameVotes(peer: Node, incarnation: int): bool =
    isLatest(peer, incarnation) and if known(peer) is Some(it) then it.hasList else true

  /// A promise covers the owner's times, if they are longer than those in this member's file.
  fn stopTimeOf(owner: Node): duration =
    if known(owner) is Some(it) then max(it.acquireAfter, config.acquireAfter) else config.acquireAfter
  /// The lease that a heartbeat asks for, without that time.
  fn leaseOf(owner: Node, validFor: duration): duration =
    if not promiseCoversStop() then validFor
    else max(
      if known(owner) is Some(it) then it.expire else config.expire,
      inOwnUnit(validFor, owner) - stopTimeOf(owner)
    )
  /// booth's wire has seconds or milliseconds, depending on the file.
  fn inOwnUnit(validFor: duration, source: Node): duration = match known(source) {
    Some(it) where it.hasOtherUnit => if it.hasFractions then validFor div 1_000 else validFor * 1_000
    _ => validFor
  }
  fn isSteady(owner: Node): bool = if known(owner) is Some(it) then it.steady else true

  /// A term in which the owner had a lease after this member started. A model's member that never loses its state needs no evidence.
  fn termOwnedSinceStart(owner: Node): int? = match known(owner) {
    Some(it) => it.ownedTerm
    None => if electorate == None and not config.volatile and not config.floating then Some(term) else None
  }

  on ElectorateChanged(electorate: now) {
    let before = electorate ?? now
    // An acknowledgement for an earlier process must not match a heartbeat of this one.
    if electorate == None { setRound(now.incarnation) }
    electorate := Some(now)
    outwaitLongerLeases(max([0s] + [it.expire + it.acquireAfter for _, it in now.peers]))
    recallPromise()
    endBlankWait()
    if not mayOwn(self) { dropWaitingGrant() }
    if grantWaits and mayStand(Admin) { elect(Admin) }
    when phase == Leader else "only the owner counts acknowledgements"
    keepTakers(now.candidates)
    if now.version != before.version or now.voters != before.voters {
      sendHeartbeat()
    } else if asked == Some(OfHeartbeat) {
      // These members have dropped the heartbeat, because they did not know this process or its list.
      sendRequest(OfHeartbeat, { n for n in others() - acked where get(now.peers, n) != get(before.peers, n) })
    }
  }

  on restartWait { endBlankWait() }

  /// Once every lease that it may have promised has ended, a blank member counts like any other.
  routine endBlankWait() {
    when isBlank() and not armed(restartWait) and not lacksAnswers() and not isSilent()
      else "the member still waits, or need not"
    complete := true
  }

  /// Once an owner is confirmed, no forgotten lease matters, so this member is no longer blank.
  routine markComplete() {
    complete := discountsBlankMembers()
    cancel restartWait
  }

  routine markBlank() { complete := false }

  /// A blank member may have promised the lease of a file with longer times than its own.
  routine outwaitLongerLeases(longest: duration) {
    when isBlank() and longest > promisedFor else "the wait covers every lease"
    arm restartWait for left(restartWait) + longest - promisedFor
    setPromisedFor(longest)
  }

  routine recordLeaseVersion() {
    when electorate is Some(it) and leaseVersion != it.version else "the lease was renewed by the same members"
    leaseVersion := it.version
    emit LeaseChecked(facts: leaseFacts(true))
  }

  on CheckLease { reportLease() }

  routine reportLease() {
    emit LeaseChecked(facts: leaseFacts(phase == Leader and confirmed and left(expires) > 0s))
  }

  fn leaseFacts(isOwner: bool): LeaseFacts =
    LeaseFacts(
      promisee: promisee(),
      blank: isBlank(),
      ownedTerm: if isOwner then Some(term) else None,
      version: if phase == Leader and confirmed or granted or armed(hold) then Some(leaseVersion) else None,
      stopTime: if measured == None then None else Some(stopTime()),
      mayLinger: mayLinger()
    )
}
