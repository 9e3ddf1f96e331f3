/// A ticket with `mode = manual`. It has no election, no lease and no failover: a grant takes effect at once, and lasts until it is
/// revoked. The messages are those of `Ticket`, without the votes. A member is a site or an arbitrator.
///
/// In a normal run, an operator grants the ticket (`GrantTicket`), all other sites answer that they do not have it, `Candidacy` finds
/// the site eligible, and the site writes the grant to its CIB. It then announces itself with periodic `Heartbeat`s. After `RevokeTicket` it waits for its resources to stop,
/// and sends `Revoke`.
///
/// A site answers only once its member has looked for the grant in its cluster, which `ManualForgotten` checks. It does not answer
/// while it waits for answers itself, so at most one of two simultaneous grants succeeds (`ManualGrantedTwice`).
/// With `--immediate` a site asks no other. The machine reports the two owners that this can cause with `SeveralOwners`.
/// `ConvergesManual` checks that the members eventually agree on the owner (`agreed`).

use ticket/messages: AskStatus, MyIndex, Heartbeat, Update, Revoke, Ack, Rejected, Forward, Forwarded, Request,
  GrantTicket, RevokeTicket, Answered, Declined, ShutDown, MayExit, Delegate, RevokeCompleted, WriteTicket, DrainTicket,
  SiteReported, GrantFound, SearchEnded, Resume, CandidacyChanged, CheckEligibility, EligibilityChecked, Renewing
use ticket/members/signals: MemberStarted

/// This member knows of more than one site that claims the ticket.
signal SeveralOwners(owners: set<Node>)

machine ManualTicket {
  config {
    sites: set<Node>
    arbitrators: set<Node> = {}
    renewalFreq: duration = 60s
    timeout: duration = 5s
    retries: int = 10
    /// Whether the site's cluster reports the stop of the ticket's resources (`SiteReported`). If not, a revoke completes at once.
    reports: bool = false
    /// Whether the member runs as a resource of its site's cluster. It then discards the stored owners at start, and learns from
    /// `Resume` whether its site has the grant.
    floating: bool = false
    /// Whether `SiteSurvey` looks for the grant in the site's cluster, from the start until `SearchEnded`.
    searches: bool = false
    /// The address of each member, for reports about traces. The protocol does not use it.
    addresses: map<Node, text> = {}
  }
  require self in config.sites + config.arbitrators else "this node is neither a site nor an arbitrator"
  require keys(config.addresses) subset config.sites + config.arbitrators else "an address belongs to no member"

  durable {
    /// The sites that have the ticket, as far as this member knows.
    owners: set<Node> = {}
    term: int = 0
    revoking: bool = false
  }
  state {
    asked: Request? = None
    acked: set<Node> = {}
    retry: int = 0
    /// Each grant asks with a new number, because an answer to an earlier question may be older than the other site's own grant.
    round: int = 1
    /// A grant waits for the answers of these sites, and then for `EligibilityChecked`.
    unheard: set<Node> = {}
    consulting: bool = false
    /// Whether this member's partition of the cluster may act for the site. If not, the ticket is not granted in its CIB.
    principal: bool = true
    /// The site's cluster may have a grant that this member has forgotten.
    isUnsure: bool = config.searches
  }
  timer retryTimeout as "again" = config.timeout
  timer answers = config.timeout
  /// The owner sends heartbeats at least as often as boothd does.
  timer renew = min(config.renewalFreq, 60s)
  /// A revoke is repeated only `retries` times, so a member asks an owner whose heartbeats have stopped.
  timer silence = 2 * min(config.renewalFreq, 60s)

  fn others(): set<Node> = config.sites + config.arbitrators - { self }
  fn granted(): bool = self in owners
  fn leader(): Node? = if granted() then Some(self) else first(toList(owners))

  on start {
    if config.floating {
      owners := {}
      revoking := false
    }
    if granted() { serve() }
    send AskStatus(round) to others()
    if owners - { self } != {} { arm silence }
  }
  on MemberStarted(incarnation) { round := round + incarnation }
  /// The ticket was already granted in the site's CIB when the member started.
  on GrantFound(term: theirs) {
    when not granted() else "it knows"
    term := max(term, theirs)
    acquire()
  }
  on SearchEnded { isUnsure := false }
  on Resume(revoking: wasRevoking, validFor) {
    when validFor > 0s else "the site does not have the grant"
    revoking := wasRevoking
    acquire()
  }
  on ShutDown { emit MayExit }

  routine acquire() {
    recordOwner(self)
    serve()
  }
  routine serve() {
    if revoking { drain() } else { writeGrant() }
    sendHeartbeat()
  }
  routine writeGrant() {
    when self in config.sites else "an arbitrator has no CIB"
    emit WriteTicket(granted: granted() and principal, owner: leader(), term: term, validFor: 0s, awaited: false)
  }
  routine recordOwner(owner: Node) {
    owners := owners + { owner }
    if owner != self and (size(owners) == 1 or not armed(silence)) { arm silence }
    if size(owners) > 1 { emit SeveralOwners(owners) }
  }

  // ---------------------------------------------------------------- the owner

  routine sendHeartbeat() {
    arm renew
    beginRequest(OfHeartbeat)
  }
  on renew {
    emit Renewing
    sendHeartbeat()
  }
  routine beginRequest(request: Request) {
    asked := Some(request)
    acked := {}
    retry := 0
    sendRequest()
  }
  on retryTimeout {
    retry := retry + 1
    if retry <= config.retries { sendRequest() }
  }
  routine sendRequest() {
    if asked == Some(OfRevoke) {
      send Revoke(term, drained: true) to others() - acked
    } else {
      send Heartbeat(term, validFor: 0s, round: 0) to others() - acked
    }
    arm retryTimeout
  }
  on Ack(request) from peer {
    when asked == Some(request) else "no such acknowledgement is awaited"
    acked := acked + { peer }
    if acked == others() { cancel retryTimeout }
  }
  on Rejected(leader: owner) from peer {
    when granted() and owner == Some(peer) else "the rejection names no second owner"
    recordOwner(peer)
    acked := acked + { peer }
  }

  // ---------------------------------------------------------------- the others

  on AskStatus(round: theirs) from peer {
    when unheard == {} and not consulting else "this site may be about to have the ticket"
    when granted() or not isUnsure else "this site's cluster may have the ticket"
    send MyIndex(leader: leader(), term: term, validFor: 0s, round: theirs) to peer
  }
  on silence {
    when owners - { self } != {} else "no other site is believed to own the ticket"
    send AskStatus(round) to owners - { self }
    arm silence
  }
  /// A member believes only a site's report about itself.
  on MyIndex(leader: owner, term: theirs, round: answered) from peer {
    if owner == Some(peer) { follow(peer, theirs) } else { owners := owners - { peer } }
    // boothd repeats no number.
    when peer in unheard and answered in { round, 0 } else "no grant waits for this answer"
    unheard := if owners == {} then unheard - { peer } else {}
    when unheard == {} else "another site may have the ticket"
    cancel answers
    if owners == {} { consult() } else { emit Answered(result: Overgrant) }
  }
  routine follow(owner: Node, theirs: int) {
    let known = owner in owners
    recordOwner(owner)
    term := max(term, theirs)
    if not known and not granted() { writeGrant() }
    // This member may have missed the revoke at one of the owners.
    if size(owners) > 1 { send AskStatus(round) to owners - { owner, self } }
  }
  on Heartbeat(term: theirs) from peer {
    follow(peer, theirs)
    if granted() {
      send Rejected(result: TermStillValid, leader: Some(self), term: term, validFor: 0s) to peer
    } else {
      send Ack(request: OfHeartbeat, leader: Some(peer), term: theirs, round: 0, blank: false) to peer
    }
  }
  on Update(term: theirs) from peer {
    follow(peer, theirs)
    send Ack(request: OfUpdate, leader: Some(peer), term: theirs, round: 0, blank: false) to peer
  }
  on Revoke(term: theirs) from peer {
    let known = peer in owners
    owners := owners - { peer }
    send Ack(request: OfRevoke, leader: leader(), term: theirs, round: 0, blank: false) to peer
    if granted() { sendHeartbeat() } else if known { writeGrant() }
  }

  // ---------------------------------------------------------------- operators

  on GrantTicket(immediate) {
    if not self in config.sites {
      emit Answered(result: NoSite)
    } else if granted() and not revoking {
      emit Answered(result: Success)
    } else if revoking or owners != {} and not immediate {
      emit Answered(result: Overgrant)
    } else if not principal {
      emit Declined(obstacle: NoQuorum)
    } else if immediate or config.sites == { self } {
      consult()
    } else {
      unheard := config.sites - { self }
      round := round + 1
      send AskStatus(round) to unheard
      arm answers
    }
  }
  on answers {
    emit Declined(obstacle: SitesSilent(unheard))
    unheard := {}
  }
  routine consult() {
    unheard := {}
    cancel answers
    consulting := true
    emit CheckEligibility(byOperator: true)
  }
  on EligibilityChecked(obstacle) {
    when consulting else "no grant waits"
    consulting := false
    match obstacle {
      Some(one) => emit Declined(obstacle: one)
      None => {
        acquire()
        emit Answered(result: Success)
      }
    }
  }

  /// Like boothd, an owner whose before-acquire-handler fails gives the ticket up. It does so whenever the site is no longer
  /// `willing`.
  on CandidacyChanged(willing, principal: actsForSite) {
    let changed = actsForSite != principal
    principal := actsForSite
    when granted() else "this site does not have the ticket"
    if not willing { revoke() } else if changed and not revoking { writeGrant() }
  }

  on RevokeTicket {
    if granted() {
      revoke()
      if revoking { emit Answered(result: Revoking) }
    } else if owners == {} {
      emit Answered(result: Idle)
    } else {
      emit Delegate(command: ToRevoke, owners: { min(owners) }, term: term)
    }
  }
  on Forward(command) from peer {
    when command == ToRevoke else "a manual ticket is not handed over"
    if granted() { revoke() }
    if not granted() { send Revoke(term, drained: true) to peer }
    send Forwarded(command, progress: if granted() then Accepted else Completed) to peer
  }
  routine revoke() {
    when not revoking else "a revoke is in progress"
    revoking := true
    drain()
  }
  routine drain() {
    if config.reports { emit DrainTicket(term, validFor: 0s) } else { completeRevoke() }
  }
  on SiteReported(status) {
    when revoking and (status == AllStopped or status == Unobserved) else "no revoke waits, or no stop is known"
    completeRevoke()
  }
  routine completeRevoke() {
    revoking := false
    owners := owners - { self }
    cancel renew
    writeGrant()
    beginRequest(OfRevoke)
    emit RevokeCompleted
  }
}
