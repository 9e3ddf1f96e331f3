/// The ticket protocol. It decides which of several distant clusters may run the resources that depend on a ticket. A member is a site,
/// which can own the ticket, or an arbitrator, which only votes. Each ticket has its own instance of the machine.
///
/// The machine runs one of two protocols. `Booth` is that of boothd 1.0: a follower that misses an update holds a lease that ends
/// before the owner's, so two sites can own the ticket. `Registry` prevents that. An acknowledged heartbeat is then a promise of a full
/// lease, the owner times its own lease from before the heartbeat, less the clock drift, and the grant in its cluster expires with that
/// lease. Elections only choose the site that asks for a lease, so bids cannot endanger it.
///
/// Messages (`ticket/messages`). `RequestVote` and `VoteFor` elect an owner. `Heartbeat` and `Update` renew its lease, and `Revoke`
/// ends it; each is answered by `Ack`. `Rejected` refuses a request. `AskStatus` and `MyIndex` exchange status, and `Forward` and
/// `Forwarded` carry an operator's command to the owner.
///
/// A normal run:
///
/// 1. An operator grants the ticket at a site (`GrantTicket`). The site becomes `Candidate` and sends `RequestVote`.
/// 2. With the votes of a majority, it becomes `Leader` and sends `Heartbeat`. The other members become `Follower` and acknowledge.
/// 3. A majority of acknowledgements confirms the lease. The owner sends `Update`, and grants the ticket in its CIB (`WriteTicket`).
/// 4. The owner repeats the heartbeat and the update every `renewalFreq`.
/// 5. On a revoke, a release or a registry's shutdown, the owner keeps renewing until its resources have stopped, and then gives the
///    ticket up.
/// 6. If the owner is cut off instead, its lease expires. It has `acquireAfter` to stop its resources or to fence their nodes, and then
///    the other members elect a new owner.
///
/// Invariants of the registry, with some of the models in ticket/models that check them:
///
/// - At most one site has the grant: `oneOwner`, in `TicketRegistry` and `TicketRegistryDrift`. `TicketLostUpdate` shows booth's
///   violation.
/// - The service runs at one site at most: `once`, in `SitesKill` and its derived models. `registry-assumptions` drops each assumption.
/// - A term has one winner, and a revoked ticket stays revoked: `oneWinnerPerTerm` and `staysRevoked`, in `RegistryElects` and its
///   derived models.
/// - Liveness: after the faults end, the members agree on an owner and the service runs: `agreed` and `served`, in the models derived
///   from `ConvergenceRules` and `OutageRules`. `ticket/properties/convergence` states the assumptions.
///
/// This file has the settings, the state, the start and retransmission. The parts are:
///
/// - `ticket/registry-rules`: the rules in which the registry differs from booth.
/// - `ticket/election`: grants, candidates and votes.
/// - `ticket/lease`: the renewal and expiry of the lease.
/// - `ticket/handover`: revokes, releases and shutdown.
/// - `ticket/site-grant`: the grant in the site's CIB, and the stop of its resources.
/// - `ticket/status-exchange`: how a member learns the current owner.
/// - `ticket/bidding`: offers and fail-back.
/// - `ticket/floating`: a member that runs as a resource of its site's cluster.

use ticket/bids: Offer, outbids, reclaims, wouldTake

/// The reason for an election.
type Reason = Admin | TicketLost | Reacquire | StepDown
/// The kind of message that an `Ack` acknowledges.
type Request = OfHeartbeat | OfUpdate | OfRevoke
type Refusal = TermOutdated | TermStillValid | YouOutdated
/// The protocol of a member: boothd's, or the registry's, in which no two sites own a ticket.
type Keeping = Booth | Registry
/// The answer to an operator. `More`: the request is accepted, and a result follows. `Pending`: the election is won, but another site
/// may still own the ticket or be stopping its resources. `Overgrant`: the ticket is already granted. `Idle`: it is not granted.
/// `Redirect`: the operator must ask the owner. `NoSite`: this member is an arbitrator. `Revoking`: the revoke is stored, and completes
/// when the resources have stopped.
type Result = Success | More | Pending | Overgrant | Idle | Redirect(owner: Node) | NoSite | Revoking
/// A site's report on the resources of the ticket. `AllStopped`: the ticket is revoked in the CIB, and no dependent resource is active.
/// `Unobserved`: it is revoked, and the resources cannot be observed. `NodeShutDown`: the cluster node beside this member was shut
/// down, so no report will come, and the end of the lease stops the resources on other nodes. `LeftRunning`: that node was shut down
/// and left unmanaged resources active.
type SiteStatus = AllStopped | Unobserved | NodeShutDown | LeftRunning
/// Why an operator's request is refused. `NoTaker`: no other site answers and bids.
type Obstacle = NoBid | NoQuorum | HandlerFailed | PrerequisiteFailed(name: text) | NoTaker
/// An operator's command that only the owner can execute.
type Command = ToRevoke | ToRelease
/// The state of a forwarded command. `Unwanted`: no other site would take the released ticket.
type Progress = Accepted | Completed | NotOwner | Unwanted

/// Asks a member for its view of the ticket.
message AskStatus
/// The answer to `AskStatus`. `validFor` is the remainder of the owner's lease, as far as the sender knows. `vacant`: the ticket has
/// lost its owner, and is not revoked. `lastOwned` is the sender's variable of that name; a member that `inquires` sends it for such a
/// ticket.
message MyIndex(leader: Node?, term: int, validFor: duration, vacant: bool = false, lastOwned: int? = None)
/// `lastOwned` is the sender's variable of that name. Only members of a registry send it.
message RequestVote(term: int, reason: Reason, lastOwned: int? = None)
/// A vote for `leader`, with the voter's own offer. With `leader: None`, the owner announces that it has released the ticket.
message VoteFor(leader: Node?, term: int, offer: Offer? = None)
/// The owner asks for a lease. `round` numbers the heartbeat, and `Ack` repeats it. boothd has no such number, so it is 0 there.
message Heartbeat(term: int, validFor: duration, round: int)
/// The owner announces the lease that a majority has acknowledged.
message Update(term: int, validFor: duration)
/// `drained`: the resources of the sender's site have stopped. boothd does not wait for that.
message Revoke(term: int, drained: bool)
/// `blank`: the sender started without stored state, and may have forgotten a lease that it promised to another site.
message Ack(request: Request, leader: Node?, term: int, round: int, blank: bool, offer: Offer? = None)
message Rejected(result: Refusal, leader: Node?, term: int, validFor: duration)
/// An operator's command for the owner of this term. boothd does not know it.
message Forward(command: Command, term: int)
message Forwarded(command: Command, progress: Progress)

/// An operator grants the ticket to this site. `immediate`: do not wait for an unreachable site that may own it.
signal GrantTicket(immediate: bool)
signal RevokeTicket
/// Stop the resources, and let another site take over.
signal ReleaseTicket
signal Answered(result: Result)
signal Declined(obstacle: Obstacle)
/// A revoke has completed. This signal and `HandedOver`, which ends a release, are also emitted at a member that forwarded the command.
signal RevokeCompleted
signal HandedOver
/// The member is asked to exit, and does so after `MayExit`.
signal ShutDown
signal MayExit
/// Grants or revokes the ticket in the CIB of this site. `awaited`: `SiteReported` must follow this revocation.
signal WriteTicket(granted: bool, owner: Node?, term: int, validFor: duration, awaited: bool = false)
/// To the site: put the ticket in standby with this lease, and revoke it once the resources have stopped.
signal DrainTicket(term: int, validFor: duration)
/// The answer to the latest revocation or `DrainTicket`.
signal SiteReported(status: SiteStatus)
/// Every node of the site has been shut down for the length of a lease, and no resource is active there.
signal SiteUnavailable
/// At the member's start, the ticket is already granted in the CIB: by boothd, or by a member with another state folder.
signal GrantFound(term: int, validFor: duration)
/// Sent once to a floating member: the state that its predecessor left in the cluster. `validFor` is an upper bound on the remainder of
/// the grant there. `inUse`: the ticket had an owner, or was waiting for one; the other members may have forgotten that.
signal Resume(term: int, revoked: bool, revoking: bool, validFor: duration, inUse: bool = false)
signal Elected(term: int, voters: set<Node>)

/// From `Candidacy`: the site's offer and the value of its bid. An owner that is not `willing` releases the ticket. If the member is
/// not `principal`, another partition may act for this site. `obstacle` is shown to operators.
signal Standing(offer: Offer?, value: int, willing: bool, principal: bool, obstacle: Obstacle? = None)
/// Asks `Candidacy` whether this site may stand for election. `byOperator` is true for an operator's grant.
signal Consult(byOperator: bool)
/// The answer of `Candidacy`. `available`: the cluster of this site answers and could run resources, regardless of other obstacles.
signal Consulted(obstacle: Obstacle?, available: bool = true)
/// The owner is renewing its lease, so `Candidacy` runs the `before-acquire-handler`.
signal Renewing
/// Asks `Forwarder` to deliver a command to the owner, which is one of `owners`.
signal Delegate(command: Command, owners: set<Node>, term: int)

/// Whether an authenticated datagram is recent enough. All values are in seconds. boothd also accepts an old datagram that is newer
/// than the last one it saw, so it accepts a replayed one after a restart.
fn recent(sent: int, now: int, maxtimeskew: int): bool = max(sent - now, now - sent) <= maxtimeskew

/// The renewal interval: the configured one, or else half of the lease.
fn renewalOf(configured: duration, expire: duration): duration = if configured > 0s then configured else expire div 2

/// boothd starts only if all retries to reach a member end before the next renewal.
fn triesFit(timeout: duration, retries: int, renewal: duration): bool = timeout * (retries + 1) < renewal

machine Ticket {
  config {
    sites: set<Node>
    arbitrators: set<Node> = {}
    expire: duration = 600s
    renewalFreq: duration = 300s
    timeout: duration = 5s
    retries: int = 10
    acquireAfter: duration = 0s
    keeps: Keeping = Booth
    /// For `Registry`: the rate of each clock is accurate to one part in `drift`.
    drift: int = 100
    /// For `Registry`: heartbeat numbers wrap around at this value.
    rounds: int = 1_000_000_000
    /// For `Registry`: the minimum delay before a site asks again for a ticket whose lease was about to end.
    recheck: duration = 1s
    /// Whether a cluster answers with `SiteReported`.
    reports: bool = false
    /// Whether the stack has `Candidacy` and `Forwarder`.
    assisted: bool = false
    /// Whether the member runs as a resource of its site's cluster; see `ticket/floating`.
    floating: bool = false
    /// For `Registry`: a site that knows of no owner keeps asking whether it has missed a grant. Daemons set this; safety models do
    /// not.
    inquires: bool = false
    /// The position of each site in booth.conf. Without it, the lower id wins a tie.
    positions: map<Node, int> = {}
    /// For reports about traces.
    addresses: map<Node, text> = {}
    /// For models: the state folder is lost at each restart.
    volatile: bool = false
  }

  require self in config.sites + config.arbitrators else "this node is neither a site nor an arbitrator"
  require config.renewalFreq < config.expire else "renewal-freq must be less than expire"
  require config.keeps == Booth or config.acquireAfter > 0s else "--registry needs acquire-after above 0"
  require config.keeps == Registry or not config.floating else "--floating needs --registry"
  require config.drift > 2 and config.rounds > 1 else "drift must be above 2, and rounds above 1"
  require keys(config.addresses) subset config.sites + config.arbitrators else "an address belongs to no member"

  phases Init, Follower, Candidate, Leader
  durable {
    leader: Node? = None
    term: int = 0
    /// An operator has revoked the ticket, so no site may take it over.
    revoked: bool = false
    /// The latest term that is known to have had an owner. With `revoked`, it is the term that the revoke ended. Failed elections raise
    /// `term` but not this, so it determines whether a revoke came before or after a grant.
    lastOwned: int = -1
    /// Whether the ticket is granted in the CIB of this site.
    granted: bool = false
    /// Resources that depend on the ticket may be active at this site.
    active: bool = false
    /// A revoke is waiting for the resources to stop.
    revoking: bool = false
    /// For `Registry`: the ticket has lost its owner, and an election is due, even after a restart.
    vacant: bool = false
    /// For `Registry`: the stored state covers every lease that this member has promised. A first start looks like a lost state folder.
    complete: bool = false
  }
  state {
    /// The latest term that had an owner, or may have had one. The next election uses a later term.
    committed: int = -1
    votedFor: Node? = None
    reason: Reason = TicketLost
    /// The outstanding request to all members. `acked` has the members that have acknowledged it.
    asked: Request? = None
    acked: set<Node> = {}
    retry: int = 0
    round: int = 0
    /// The members of `acked` whose acknowledgement is `blank`.
    blanks: set<Node> = {}
    /// An operator asserts, with `--immediate`, that no other site owns the ticket.
    forced: bool = false
    /// `active` dates from before the start. The machine may have rebooted since, and then no resource is left to protect.
    unverified: bool = false
    /// A shutdown waits for the resources to stop.
    leaving: bool = false
    /// The member has emitted `MayExit`.
    retired: bool = false
    /// A release waits for the resources to stop.
    releasing: bool = false
    /// This variable and the next three are copied from the latest `CandidacyChanged`.
    offer: Offer? = None
    value: int = 0
    willing: bool = true
    principal: bool = true
    /// A floating member has received `Resume`.
    resumed: bool = false
    /// An election waits for `EligibilityChecked`.
    consulting: bool = false
    /// The site that lost or released the ticket: an election does not wait for it.
    former: Node? = None
    /// The number of elections that this site has conceded to a higher bidder since the ticket last had an owner.
    deferred: int = 0
    /// For `Registry`: the last term in which this member voted for another site or won. `votedCandidate` is the site that it chose.
    spent: int = -1
    spentOn: Node? = None
    /// The term whose release is still being announced.
    released: int? = None
    /// The latest term for which the current lease was promised: a late message about an earlier one must not end it.
    pledged: int = 0
  }
  state in Candidate {
    votes: map<Node, Node> = {}
  }
  state in Leader {
    /// A majority acknowledged a heartbeat.
    confirmed: bool = false
    /// The sites that would take the ticket, each with the round of its latest offer.
    takers: map<Node, int> = {}
    /// The sites that ask for a fail-back, each with the round in which it began to ask.
    claims: map<Node, int> = {}
    /// For operators: the sites that have not answered, and that the grant waits for because one of them may still own the ticket.
    unanswered: set<Node> = {}
  }
  /// The end of the owner's lease, as far as this member knows.
  timer expires = config.expire
  /// For `Booth`: runs after the lease has expired. When it fires, a follower treats the ticket as lost.
  timer lost = config.acquireAfter
  /// The election timeout, and the interval between retransmissions.
  timer again = config.timeout
  /// A random delay before an election, so that the sites do not all ask for votes at once.
  timer delay = 0s .. min(1s, config.timeout)
  timer renew = config.renewalFreq
  /// Delays a grant while a site that does not answer may still own the ticket.
  timer commit = config.expire + config.acquireAfter
  /// Delays a grant while the site at which the ticket was revoked may still be stopping its resources.
  timer stopping = config.acquireAfter
  /// The lease that the owner obtains if a majority acknowledges the current heartbeat.
  timer pledge = config.expire - 2 * config.expire div config.drift
  /// A former owner was part of its own majority, so it supports no other site until this timer fires or its resources have stopped.
  timer hold = config.expire + config.acquireAfter
  /// When this timer fires, resources that cannot be observed count as stopped.
  timer grace = config.acquireAfter
  /// When this timer fires, every lease that was promised before the start has ended.
  timer amnesia = config.expire + config.acquireAfter
  /// The end of a grant from before the start.
  timer inherited = config.expire
  /// While this timer runs, a site that has released the ticket leaves the election to the other sites.
  timer abstain = config.timeout * (config.retries + 1) + config.timeout
  /// The interval between announcements of a release.
  timer announce = config.timeout
  /// While this timer runs, a fail-back after which the ticket returned to this site is not tried again.
  timer damping = 5 * config.expire
  /// The next `AskStatus` of a site that knows of no owner.
  timer inquiry = config.timeout * (config.retries + 1)

  include ticket/registry-rules

  fn members(): set<Node> = config.sites + config.arbitrators
  fn others(): set<Node> = config.sites + config.arbitrators - { self }
  fn isMajority(voters: set<Node>): bool = 2 * size(voters) > size(members())
  /// Whether this member may have forgotten a lease that it promised.
  fn isBlank(): bool = discountsBlankMembers() and not complete
  fn isSite(): bool = self in config.sites
  /// Whether the ownership of this term is known to have ended.
  fn isOver(theirs: int): bool = if revoked then theirs <= lastOwned else theirs < committed
  /// A silent member does not vote, acknowledge or stand for election.
  fn isSilent(): bool = config.floating and not (resumed and principal)
  /// Whether site `a` wins a tie against site `b`.
  fn precedes(a: Node, b: Node): bool =
    if a in keys(config.positions) and b in keys(config.positions) then config.positions[a] < config.positions[b]
    else a < b

  on start {
    if config.volatile or config.floating { forget() }
    when not config.floating else "a floating member waits for the state in its cluster"
    if leader is Some(_) or revoked or vacant and not isSite() { committed := term }
    if tracksVacancy() and leader == Some(self) { vacant := true }
    if isBlank() { arm amnesia }
    if granted or isBlank() and config.reports { active := true }
    unverified := waitsForStop() and active and config.assisted
    if withholdsVoteWhileActive() and active { arm hold }
    if granted and not revokesOldGrant() { arm inherited } else if active { write(false) }
    // The time of the revoke is not stored.
    if waitsAfterRevoke() and revoked { arm stopping }
    if leader is Some(_) and leader != Some(self) {
      // The remainder of the owner's lease is not stored, so a full lease is assumed.
      become Follower
      if guardsPromisedTerm() { pledged := term }
      arm expires for if promiseCoversStop() then config.expire + config.acquireAfter else config.expire
    } else {
      arm again
      inquireLater()
    }
    send AskStatus to others()
  }

  routine forget() {
    leader := None
    term := 0
    lastOwned := -1
    revoked := false
    granted := false
    active := false
    revoking := false
    vacant := false
    complete := false
  }

  on amnesia { complete := true }

  on Resume(term: last, revoked: wasRevoked, revoking: wasRevoking, validFor, inUse) {
    when config.floating and not resumed else "the member has its own state"
    resumed := true
    revoked := wasRevoked
    revoking := wasRevoking
    vacant := inUse and not revoked
    if inUse or revoked { lastOwned := last }
    if revoked {
      term := last
      committed := last
      arm stopping
    }
    active := true
    if principal { speak() }
    if principal and validFor > 0s and not revoked {
      // A member promises no lease to another site while its own site has the grant, so no promise was forgotten.
      recover()
      granted := true
      vacant := true
      arm inherited for min(config.expire, validFor)
      elect(Reacquire)
    } else {
      write(false)
    }
  }

  /// Joins the protocol as a blank member. Without fencing, the member of another partition may have promised leases until it noticed
  /// the split. A second `acquireAfter` covers that time.
  routine speak() {
    become Init
    complete := false
    if not revoked { committed := -1 }
    arm amnesia for config.expire + 2 * config.acquireAfter
    if active { arm hold }
    send AskStatus to others()
    arm again
    inquireLater()
  }

  /// Leaves the protocol without notifying the other members, because the principal partition may continue with the same lease.
  routine fallSilent() {
    become Init
    settle(None)
    cancel amnesia
    write(false)
  }

  on Standing(offer: newOffer, value: bid, willing: isWilling, principal: actsForSite) {
    let wasSilent = isSilent()
    if newOffer != offer and phase == Follower and armed(expires) { send AskStatus to leader ?? self }
    offer := newOffer
    value := bid
    willing := isWilling
    principal := actsForSite
    if isSilent() and not wasSilent {
      fallSilent()
    } else if wasSilent and not isSilent() {
      speak()
    }
    if phase == Leader and not willing { release() }
    when newOffer is Some(_) and wouldTake(newOffer) and leader == None and not revoked else "this site has no reason to start an election"
    vacant := true
    if phase == Init and not armed(again) { arm again }
    if phase == Follower and not armed(again) and not consulting { arm delay }
  }

  routine ownOffer(): Offer? { return if armed(abstain) then None else offer }

  /// Records the offer of a site, and releases the ticket for a fail-back. The site must claim the ticket in two rounds, so that a
  /// brief contact does not move it.
  routine weigh(peerOffer: Offer?, peer: Node) {
    when config.assisted and peer in config.sites else "bids are off, or the peer is not a site"
    takers := if wouldTake(peerOffer) then takers + { peer: round } else takers - { peer }
    claims := if reclaims(peerOffer, value) then { peer: round } + claims else claims - { peer }
    when get(claims, peer) ?? round != round and not armed(damping) and not releasing else "no fail-back is due"
    arm damping
    release()
  }

  routine release() {
    when not releasing else "a release is in progress"
    releasing := true
    drain()
  }

  on abstain in Follower {
    if leader == None and not armed(again) { arm delay }
  }
  ignore abstain in Init, Candidate, Leader because "it is decided"
  ignore damping in Init, Follower, Candidate, Leader because "the timer only measures time"

  on announce {
    when retry < config.retries else "the lease will expire at the members that missed the release"
    retry := retry + 1
    announceRelease()
  }
  routine announceRelease() {
    when released is Some(last) else "the ticket has an owner again"
    send VoteFor(leader: None, term: last) to others()
    if not leaving { arm announce }
  }

  /// Grants or revokes the ticket in the CIB of this site.
  routine write(grant: bool) {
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
    if not waitsForStop() { active := false } else if active and not armed(grace) { arm grace }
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
  on SiteUnavailable {
    when handsOverOnShutdown() and mayRelease() else "the ticket cannot be released to another site"
    release()
  }
  on grace {
    active := false
    handOver()
  }
  on hold {
    if phase != Leader { exit() }
  }

  on GrantFound(term: theirs, validFor) {
    if phase == Init and leader == None and not revoked {
      leader := Some(self)
      term := max(term, theirs)
      committed := term
      lastOwned := max(lastOwned, theirs)
      arm again
    }
    when phase != Leader else "the next renewal replaces the grant"
    active := true
    if revokesOldGrant() or leader is Some(_) and leader != Some(self) or revoked {
      write(false)
    } else {
      granted := true
      arm inherited for min(config.expire, validFor)
    }
  }
  on inherited { write(false) }

  on AskStatus from peer in Init, Follower, Leader {
    when not isSilent() else "another partition may act for this site"
    send MyIndex(
      leader,
      term: term,
      validFor: left(expires),
      vacant: vacant and leader == None and committed >= 0,
      lastOwned: if config.inquires and vacant and leader == None and lastOwned >= 0 then Some(lastOwned) else None
    ) to peer
    // The site's acknowledgement will carry its offer, long before the next renewal.
    if pollsOffers() and config.assisted and phase == Leader and asked != Some(OfHeartbeat) and peer in config.sites {
      beat()
    }
  }
  ignore AskStatus in Candidate because "an election is in progress"

  on MyIndex(leader: owner, term: theirs, validFor, vacant: isVacant, lastOwned: theirOwned) from peer in Init, Follower {
    when not isSilent() else "another partition may act for this site"
    // The owner of a grant that this site has missed is gone, so no heartbeat will report that grant.
    if learnsMissedGrants() and isSite() and isIdle() and theirOwned ?? -1 > lastOwned {
      learnOfGrant(theirOwned ?? -1)
      skipTo(theirs)
      arm again
    }
    // A member without stored state learns here that an election is due.
    if tracksVacancy() and (isVacant or owner == Some(self)) and phase == Init and committed < 0 and isSite() {
      vacant := true
      skipTo(theirs)
      arm again
    }
    when validFor > 0s and not isOver(theirs) else "the peer knows of no current owner"
    when not armed(expires) else "this member already knows of a lease"
    match owner {
      None => ignore "the ticket has no owner"
      Some(one) where one == self => ignore "the lease is that of an earlier incarnation of this member"
      Some(one) => follow(one, theirs, min(config.expire, validFor), peer)
    }
  }
  ignore MyIndex in Candidate, Leader because "this member is a candidate or the owner"

  /// As far as this member knows, the ticket is revoked or was never granted.
  fn isIdle(): bool = leader == None and not vacant

  routine inquireLater() {
    if config.inquires and learnsMissedGrants() and isSite() { arm inquiry }
  }
  /// An arbitrator starts no election, so a site that was cut off would never learn of a grant from it without asking.
  on inquiry {
    when isIdle() and not isSilent() else "the ticket is known to be in use, or this member does not act for its site"
    send AskStatus to others()
    arm inquiry
  }

  /// Accepts `owner` and its lease, as reported by `source`. In a registry the lease is never shortened, and includes the time that the
  /// owner needs to stop. The report of another follower already includes that time: if it were added again, two followers would
  /// prolong a dead owner's lease for ever.
  routine follow(owner: Node, theirs: int, validFor: duration, source: Node) {
    let margin = if source == owner then config.acquireAfter else 0s
    let promised = if promiseCoversStop() then max(left(expires), validFor + margin) else validFor
    let latest = if leader == Some(owner) then max(pledged, theirs) else theirs
    become Follower
    settle(Some(owner))
    if guardsPromisedTerm() { pledged := latest }
    if source == owner { cancel damping }
    revoked := false
    term := theirs
    lastOwned := max(lastOwned, theirs)
    arm expires for promised
    if granted { write(false) }
    committed := min(committed, theirs)
    endRevoke(Redirect(owner))
    exit()
  }

  /// Sets the owner, and ends any election, request, lease and release in progress.
  routine settle(owner: Node?) {
    leader := owner
    votedFor := None
    asked := None
    acked := {}
    blanks := {}
    forced := false
    vacant := false
    retry := 0
    releasing := false
    consulting := false
    former := None
    deferred := 0
    released := None
    pledged := 0
    cancel announce
    cancel abstain
    cancel expires
    cancel lost
    cancel again
    cancel delay
    cancel renew
    cancel commit
    cancel pledge
    cancel inquiry
  }

  on expires in Follower {
    if promiseCoversStop() or config.acquireAfter == 0s { lose(TicketLost) } else { arm lost }
  }
  on lost in Follower { lose(TicketLost) }
  on expires in Leader {
    if withholdsVoteWhileActive() and active { arm hold for max(left(hold), config.acquireAfter) }
    lose(Reacquire)
  }
  ignore expires in Init, Candidate because "no lease is running"
  ignore lost in Init, Candidate because "no lease is running"
  ignore lost in Leader because "this site is the owner"

  /// The ticket has lost its owner. A site revokes it in its CIB, and prepares an election.
  routine lose(why: Reason) {
    let last = leader
    committed := term
    become Follower
    settle(None)
    vacant := tracksVacancy()
    when isSite() else "an arbitrator only votes"
    write(false)
    reason := why
    if electsEarly() and last != Some(self) { former := last }
    // The delay separates rival candidates. With two sites, the remaining site has no rival.
    if former is Some(_) and size(config.sites) == 2 { elect(why) } else { arm delay }
  }

  on delay in Follower { elect(reason) }
  ignore delay in Init, Candidate, Leader because "it is decided"

  /// Starts an election, after an eligibility check. A site that has to finish a revoke, or already has the grant, skips the check.
  routine elect(why: Reason) {
    when not retired and not isSilent() and isSite() else "this member cannot own the ticket"
    when why == Admin or revoking or not armed(abstain) else "the other sites go first"
    if config.assisted and not revoking and not (renewsInheritedGrant() and granted) {
      when why == Admin or not consulting else "it has asked"
      reason := why
      consulting := true
      emit Consult(byOperator: why == Admin)
    } else {
      campaign(why)
    }
  }

  /// Whether this is a former owner whose resources may still be active. It reacquires the ticket regardless of its bid, and releases
  /// it when they have stopped.
  fn isStopping(): bool = reacquiresWhileActive() and active and reason == Reacquire

  /// A member that has restarted without its cluster could neither run the service nor ever release the ticket. It therefore lets the
  /// lease expire, as if it had stayed down.
  on Consulted(obstacle, available) {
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
        if disownsWhenIneligible() and phase == Init and leader == Some(self) { leader := None }
        if vacant or phase == Follower and not revoked { arm again }
      }
    }
  }

  /// Asks all members for their votes. The term increases if the current one may have had an owner, or its vote is already cast.
  routine campaign(why: Reason) {
    consulting := false
    if committed >= term { term := term + 1 }
    term := max(term, spent + 1, lastOwned + 1)
    become Candidate
    leader := None
    votedFor := Some(self)
    votes := { self: self }
    reason := why
    cancel delay
    cancel expires
    send RequestVote(term, reason: why, lastOwned: if ordersByLastOwned() then Some(lastOwned) else None) to others()
    arm again
  }

  /// Adopts a peer's term. That term may have had an owner, so a registry holds the next election in a later one.
  routine skipTo(theirs: int) {
    term := max(term, theirs)
    if skipsContestedTerms() { committed := term }
  }

  on RequestVote(term: theirs, reason: why, lastOwned: theirOwned) from peer {
    when not isSilent() else "another partition may act for this site"
    let owned = armed(expires) and leader != Some(peer)
    // This member may still hold the lease of an owner that has released the ticket.
    let givenAway = why == StepDown and leader != Some(self) and not honoursRunningLease()
    if revoked and theirOwned ?? -1 > lastOwned { learnOfGrant(theirOwned ?? -1) }
    // The candidate has missed the revoke. Without `lastOwned`, a former owner may also know of a later grant.
    let outdated =
      if theirOwned is Some(_) then why != Admin
      else why == TicketLost or ordersByLastOwned() and why == Reacquire and theirs <= committed
    if revoked and outdated {
      send Rejected(result: YouOutdated, leader: None, term: if ordersByLastOwned() then lastOwned else term, validFor: 0s) to peer
    } else if owned and not givenAway {
      reject(TermStillValid, peer)
    } else if theirs < term or guardsPromisedTerm() and armed(expires) and theirs <= pledged {
      reject(TermOutdated, peer)
    } else if not armed(hold) {
      vote(peer, theirs)
    }
  }

  /// This member has missed the first grant, or one that followed the revoke.
  routine learnOfGrant(owned: int) {
    revoked := false
    vacant := true
    lastOwned := owned
    if asked == Some(OfRevoke) { asked := None }
  }

  routine reject(why: Refusal, peer: Node) {
    send Rejected(result: why, leader: leader, term: term, validFor: left(expires)) to peer
  }

  routine spend(choice: Node) {
    spent := term
    spentOn := Some(choice)
  }

  /// Votes once in each term. A site that was waiting to start its own election lets this one end first.
  routine vote(peer: Node, theirs: int) {
    let newer = theirs > term
    if newer {
      term := theirs
      votedFor := None
    }
    votedFor := if votesOncePerTerm() and theirs <= spent then spentOn else Some(votedFor ?? peer)
    if votesOncePerTerm() and theirs > spent and votedFor == Some(peer) { spend(peer) }
    if not armed(expires) {
      leader := None
      cancel lost
    }
    let own = ownOffer()
    // An owner that asks again is not outbid: only a fail-back takes the ticket from it.
    send VoteFor(leader: votedFor, term: term, offer: if armed(expires) then None else own) to peer
    when phase == Follower or phase == Candidate and newer else "this member has no election of its own to postpone"
    when not armed(expires) else "the owner is reacquiring the ticket"
    become Follower
    cancel delay
    if self in config.sites { arm again }
  }

  on VoteFor(leader: choice, term: theirs, offer: rival) from peer in Candidate {
    when choice is Some(_) and theirs == term else "the vote is not for this election"
    votes := { peer: choice ?? peer } + votes
    let open = reason != Admin and not granted and not revoking and not isStopping()
    // The higher bidder may fail to reach a majority, so this site defers at most `retries` + 1 times.
    if open and outbids(rival, offer, precedes(peer, self)) and deferred <= config.retries {
      deferred := deferred + 1
      votedFor := None
      committed := term
      become Follower
      arm again for 3 * config.timeout
    } else if awaited() subset keys(votes) and 2 * mine() > size(members()) {
      win()
    }
  }

  /// The members whose votes a candidate awaits until the election timeout, even if it has a majority.
  fn awaited(): set<Node> =
    if not electsEarly() then members() else if granted then {} else config.sites - { former ?? self }
  on VoteFor(leader: choice, term: theirs) from peer in Follower {
    when choice == None and leader == Some(peer) and theirs == term and theirs >= pledged else "the election is over"
    lose(StepDown)
  }
  ignore VoteFor in Init, Leader because "the election is over"

  /// The number of votes for this site.
  fn mine(): int = size({ n for n, choice in votes where choice == self })

  on again in Candidate {
    if 2 * mine() > size(members()) {
      win()
    } else {
      // Another site may have won, and will then send a heartbeat. After a tie, the same term would have the same result.
      if 2 * mine() == size(votes) or skipsContestedTerms() and mine() < size(votes) { committed := term }
      become Follower
      votedFor := None
      arm delay
    }
  }

  on Rejected(result, leader: owner, term: theirs, validFor) from peer in Candidate {
    match owner {
      _ where ignoresStaleRejections() and result == TermOutdated and theirs < term => ignore "the rejection answers an earlier request"
      None where ignoresStaleRejections() and result == YouOutdated and theirs < lastOwned => ignore "the ticket was granted again after that revoke"
      Some(one) where one == self => {
        when catchesUpOnTerm() and result == TermOutdated and theirs >= term else "the peer names this site as the owner"
        skipTo(theirs)
        campaign(reason)
      }
      Some(one) where ignoresStaleRejections() and reason == StepDown and former == Some(one) => ignore "the peer has not yet received the release"
      Some(_) where revoked and isOver(theirs) and result == TermStillValid => ignore "the peer has missed the revoke"
      // The minimum wait prevents a burst of elections during the last moments of a lease.
      Some(one) => follow(one, theirs, max(validFor, if rechecksSoon() then config.recheck else config.timeout), peer)
      None => if result == YouOutdated {
        become Init
        settle(None)
        revoked := true
        inquireLater()
        lastOwned := max(lastOwned, theirs)
        skipTo(theirs)
        if granted { write(false) }
        handOver()
      } else {
        skipTo(theirs)
        become Follower
        votedFor := None
        cancel again
        arm delay
      }
    }
  }
  /// The peer rejects the heartbeats of this term, because its own elections or a restart have raised its term. A confirmed owner holds
  /// the only lease, so it can continue in a later term without an election.
  on Rejected(result, term: theirs) in Leader {
    when catchesUpOnTerm() and confirmed and result == TermOutdated and theirs >= term else "the rejection answers an earlier request"
    when left(expires) > 0s else "the lease is over"
    skipTo(theirs + 1)
    lastOwned := term
    beat()
  }
  ignore Rejected in Init, Follower because "this member has no request outstanding"

  routine win() {
    // If all sites have answered, none of them owns the ticket.
    let safe = not armed(commit) or config.sites subset keys(votes)
    let waits = left(commit)
    let vouched = forced
    emit Elected(term, voters: { n for n, choice in votes where choice == self })
    if votesOncePerTerm() { spend(self) }
    become Leader
    settle(Some(self))
    forced := vouched
    revoked := false
    committed := term
    lastOwned := term
    if not safe { arm commit for waits }
    arm expires for if timesLeaseFromHeartbeat() then config.expire - 2 * config.expire div config.drift else config.expire
    beat()
  }

  routine beat() {
    if timesLeaseFromHeartbeat() {
      takers := { n: last for n, last in takers where last == round }
      round := (round + 1) mod config.rounds
      arm pledge
    }
    ask(OfHeartbeat)
    say(OfHeartbeat, others())
  }

  /// Begins to collect acknowledgements for a request.
  routine ask(request: Request) {
    asked := Some(request)
    acked := { self }
    blanks := if isBlank() then { self } else {}
    retry := 0
    arm again
  }

  routine say(request: Request, recipients: set<Node>) {
    match request {
      OfHeartbeat => {
        let valid = if promisesFullLease() then config.expire else left(expires)
        send Heartbeat(term, validFor: valid, round: round) to recipients
      }
      OfUpdate => send Update(term, validFor: left(expires)) to recipients
      OfRevoke => send Revoke(term: if ordersByLastOwned() then lastOwned else term, drained: waitsForStop()) to recipients
    }
  }

  on renew in Leader {
    if config.assisted { emit Renewing }
    beat()
  }
  ignore renew in Init, Follower, Candidate because "this member is not the owner"

  on Ack(request, leader: owner, term: theirs, round: theirRound, blank, offer: rival) from peer in Init, Leader {
    // An acknowledgement that arrives after the majority still carries the offer of its site.
    if phase == Leader and request == OfHeartbeat and theirs == term and theirRound == round {
      weigh(rival, peer)
    }
    when asked == Some(request) and (theirs == term or ordersByLastOwned() and request == OfRevoke and theirs >= lastOwned)
      else "no such acknowledgement is awaited"
    when request != OfHeartbeat or owner == Some(self) and theirRound == round else "the acknowledgement is for another heartbeat"
    when request != OfHeartbeat or not timesLeaseFromHeartbeat() or left(pledge) > 0s and left(expires) > 0s else "the lease is over"
    acked := acked + { peer }
    if blank and discountsBlankMembers() and not confirmed { blanks := blanks + { peer } }
    unanswered := unanswered - { peer }
    if config.sites subset acked { cancel commit }
    if request == OfHeartbeat and isMajority(acked) {
      unanswered := if isSoleOwner() and not armed(commit) then {} else config.sites - acked
      if isSoleOwner() { confirm() } else if armed(commit) { emit Answered(result: Pending) }
    } else if request == OfUpdate and not granted {
      commitTicket()
    } else if request == OfRevoke and isMajority(acked) {
      endRevoke(Success)
    }
    if acked == members() {
      asked := None
      cancel again
    }
  }
  ignore Ack in Follower, Candidate because "this member is not the owner"

  /// Whether no other site can hold a lease. A blank member may have promised one to a site that does not answer, so it does not count
  /// towards the majority of a new owner.
  fn isSoleOwner(): bool = confirmed or forced or isMajority(acked - blanks) or config.sites subset acked

  /// Once an owner is confirmed, no forgotten lease matters, so this member is no longer blank.
  routine recover() {
    complete := discountsBlankMembers()
    cancel amnesia
  }

  /// A majority has acknowledged the heartbeat. The owner extends its lease and announces it.
  routine confirm() {
    arm expires for if timesLeaseFromHeartbeat() then left(pledge) else config.expire
    cancel pledge
    confirmed := true
    forced := false
    recover()
    arm renew
    ask(OfUpdate)
    say(OfUpdate, others())
    cancel inherited
    if not willing { releasing := true }
    if revoking or leaving or releasing {
      drain()
    } else if armed(commit) or armed(stopping) {
      emit Answered(result: Pending)
    } else {
      commitTicket()
    }
  }

  /// Grants the ticket in the CIB, unless the grant has to wait.
  routine commitTicket() {
    when confirmed and not armed(commit) and not armed(stopping) else "another site may own the ticket, or may still be stopping"
    when not revoking and not leaving and not releasing and not retired else "the ticket is being handed over"
    when not timesLeaseFromHeartbeat() or left(expires) > 0s else "the lease is over"
    if not granted { emit Answered(result: Success) }
    unanswered := {}
    write(true)
  }

  on commit in Leader { commitTicket() }
  ignore commit in Init, Follower, Candidate because "this member is not the owner"
  on stopping in Leader { commitTicket() }
  ignore stopping in Init, Follower, Candidate because "this member is not the owner"
  ignore pledge in Init, Follower, Candidate, Leader because "the lease ends by itself"

  on Heartbeat(term: theirs, validFor, round: theirRound) from peer {
    when not isSilent() else "another partition may act for this site"
    let other = leader is Some(_) and leader != Some(peer)
    if isOver(theirs) {
      if catchesUpOnTerm() { reject(TermOutdated, peer) }
    } else if phase == Leader or honoursRunningLease() and other and armed(expires) {
      reject(TermStillValid, peer)
    } else if other and theirs < term {
      reject(TermOutdated, peer)
    } else {
      follow(peer, theirs, validFor, peer)
      acknowledge(OfHeartbeat, theirRound, peer)
    }
  }

  on Update(term: theirs, validFor) from peer {
    when not isSilent() else "another partition may act for this site"
    when not isOver(theirs) else "the term of the update is over"
    if leader is Some(_) and leader != Some(peer) {
      reject(TermStillValid, peer)
    } else {
      follow(
        peer,
        theirs,
        if isBlank() then max(config.expire, left(amnesia) - config.acquireAfter) else validFor,
        peer
      )
      recover()
      write(false)
      acknowledge(OfUpdate, 0, peer)
    }
  }

  routine acknowledge(request: Request, number: int, peer: Node) {
    when not armed(hold) else "resources may still be active here"
    send Ack(request, leader: leader, term: term, round: number, blank: isBlank(), offer: offer) to peer
  }

  on Revoke(term: theirs, drained) from peer in Init, Follower {
    when not isSilent() else "another partition may act for this site"
    // A member that knows of no owner, and of no later grant, accepts a revoke from any site.
    let unowned = ordersByLastOwned() and leader == None and theirs >= lastOwned
    when revoked or leader == Some(peer) or unowned else "the sender is not the owner"
    when revoked or not guardsPromisedTerm() or unowned or theirs >= max(term, pledged) else "the ticket was granted again after that revoke"
    if not revoked {
      free(theirs)
      if waitsAfterRevoke() and not drained { arm stopping }
      if revoking { handOver() }
    }
    if ordersByLastOwned() {
      skipTo(theirs)
      lastOwned := max(lastOwned, theirs)
    }
    acknowledge(OfRevoke, 0, peer)
  }
  ignore Revoke in Candidate, Leader because "this member is a candidate or the owner"

  routine free(last: int) {
    committed := last
    lastOwned := last
    become Init
    settle(None)
    revoked := true
    inquireLater()
    write(false)
  }

  on again in Init {
    if leader == Some(self) {
      elect(Reacquire)
    } else if asked == None and (vacant or revoking) {
      // A former owner whose cluster was not ready keeps trying to reacquire the ticket while its resources may be active.
      elect(if reason == Reacquire and armed(hold) then Reacquire else TicketLost)
    } else if config.floating and committed < 0 {
      send AskStatus to others()
      arm again for config.renewalFreq
    } else {
      repeat()
    }
  }
  on again in Follower { elect(reason) }
  on again in Leader { repeat() }

  routine repeat() {
    when asked is Some(request) else "no request is outstanding"
    if retry < config.retries {
      retry := retry + 1
      say(request, members() - acked)
      arm again
    } else {
      asked := None
      // The retries are exhausted. A heartbeat or an unfinished revoke still needs its majority, so it starts again.
      if request == OfHeartbeat { beat() } else if request == OfRevoke and revoking { arm again }
    }
  }

  on GrantTicket(immediate) {
    if not isSite() {
      emit Answered(result: NoSite)
    } else if isSilent() {
      emit Declined(obstacle: NoQuorum)
    } else if leader is Some(_) or revoking {
      emit Answered(result: Overgrant)
    } else {
      emit Answered(result: More)
      forced := immediate and discountsBlankMembers()
      if immediate {
        cancel commit
        cancel stopping
      } else {
        arm commit
      }
      if phase != Candidate { elect(Admin) }
    }
  }

  on RevokeTicket {
    match leader {
      _ where isSilent() => emit Declined(obstacle: NoQuorum)
      None where not vacant and not revoking and not granted => emit Answered(result: Idle)
      None where not isSite() => emit Delegate(command: ToRevoke, owners: config.sites, term: term)
      Some(owner) where owner != self => refer(ToRevoke, owner)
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
      Some(owner) where owner != self => refer(ToRelease, owner)
      _ => if mayRelease() { release() } else { emit Declined(obstacle: NoTaker) }
    }
  }
  fn mayRelease(): bool = phase == Leader and (releasing or takers != {} or not config.assisted)

  routine refer(command: Command, owner: Node) {
    if config.assisted {
      emit Delegate(command, owners: { owner }, term: term)
    } else {
      emit Answered(result: Redirect(owner))
    }
  }

  /// The sender repeats the command until it has completed.
  on Forward(command, term: theirs) from peer {
    when isSite() and not isSilent() else "this member cannot own the ticket"
    let ours = theirs >= committed and (leader == Some(self) or command == ToRevoke and leader == None and vacant)
    if ours and command == ToRevoke { revoke() } else if ours and mayRelease() { release() }
    let progress = match command {
      ToRevoke => if revoking then Accepted else if revoked then Completed else NotOwner
      ToRelease =>
        if releasing then Accepted else if leader != Some(self) then Completed else if ours then Unwanted else NotOwner
    }
    send Forwarded(command, progress: progress) to peer
  }

  /// boothd leaves the ticket to its site when it exits, and so does a floating member. Otherwise the owner hands it over.
  on ShutDown {
    leaving := true
    if handsOverOnShutdown() and not config.floating and leader == Some(self) { drain() } else { exit() }
  }

  /// Asks the site to stop the resources of the ticket. The owner keeps renewing the lease meanwhile.
  routine drain() {
    when not (renewsInheritedGrant() and armed(inherited)) else "the grant in the cluster has to be renewed first"
    if granted and config.reports {
      emit DrainTicket(term, validFor: left(expires))
    } else if granted {
      write(false)
    }
    handOver()
  }

  /// Completes the revoke, release or shutdown that waited for the resources to stop.
  routine handOver() {
    when not active else "resources may still be active"
    cancel hold
    cancel grace
    if revoking and leader == Some(self) {
      free(term)
    } else if (leaving or releasing) and leader == Some(self) {
      lose(StepDown)
      cancel delay
      released := Some(term)
      announceRelease()
      if not leaving { arm abstain }
      // A late copy of the release must not end a lease that this site obtains afterwards.
      term := term + 1
      emit HandedOver
    }
    if revoking and revoked and asked == None {
      ask(OfRevoke)
      say(OfRevoke, others())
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

  /// Allows the process to exit. It may still wait for another ticket: meanwhile this member votes, but stands in no election.
  routine exit() {
    when leaving else "no shutdown waits"
    leaving := false
    retired := true
    emit MayExit
  }
}
