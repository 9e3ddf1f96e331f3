/// Tickets between sites: one of several clusters that are far apart may run what depends on a ticket. Members are sites, which can
/// own it, and arbitrators, which only vote. The protocol is booth's as boothd 1.0 speaks it, in booth's words. Each ticket
/// has a machine of its own.
///
/// An owner renews in two steps: a heartbeat that a majority acknowledges extends its lease, and an update then tells the
/// others. Whoever misses the update has a lease that ends before the owner's, and so two sites come to own one ticket.
/// `Registry` does not let that happen. To acknowledge a heartbeat is then to promise a whole lease, and the owner
/// counts its own from before it asked, shorter by what clocks may differ. The grant in the site's cluster expires with it.
///
/// A voluntary handover (revoke, shutdown) renews the lease until the site reports that its resources have stopped. After an
/// involuntary loss nobody can be asked: the site has `acquireAfter` to stop them or to fence their nodes.
///
/// Elections only choose who asks for a lease, so bids cannot endanger it. A floating member is a resource of its site's cluster. It
/// starts without stored state on whichever node it runs, and renews the lease that it finds in the cluster.
///
/// `ticket/properties/convergence` states what holds once faults end. `ticket/cib-writer` decides when the resources of a site have stopped.

use ticket/bids: Offer, outbids, reclaims, wouldTake

/// Why an election is held.
type Reason = Admin | TicketLost | Reacquire | StepDown
/// What is to be acknowledged.
type Request = OfHeartbeat | OfUpdate | OfRevoke
type Refusal = TermOutdated | TermStillValid | YouOutdated
/// Whose promise is kept: what boothd does, or that no two sites own a ticket.
type Keeping = Booth | Registry
/// What an operator is told. `Pending`: won, but a site that did not answer may still own it; `Redirect`: ask the owner;
/// `Revoking`: the revoke is stored, and completes when the resources have stopped.
type Result = Success | More | Pending | Overgrant | Idle | Redirect(owner: Node) | NoSite | Revoking
/// `AllStopped`: the ticket is revoked in the CIB, and nothing that depends on it is active. `Unobserved`: it is revoked, and the
/// resources cannot be observed. `NodeShutDown`: the cluster node beside this member was shut down, so no report will come, and the end
/// of the lease stops whatever other nodes run. `LeftRunning`: it was shut down and left resources active that nothing will stop.
type SiteStatus = AllStopped | Unobserved | NodeShutDown | LeftRunning
/// Why an operator's request is refused. `NoTaker`: no other site answers and bids.
type Obstacle = NoBid | NoQuorum | HandlerFailed | PrerequisiteFailed(name: text) | NoTaker
/// What only the owner can do.
type Command = ToRevoke | ToRelease
type Progress = Accepted | Completed | NotOwner | Unwanted

/// `validFor` is what is left of the owner's lease, as far as the sender knows.
message AskStatus
/// `vacant`: the ticket has lost its owner, and is not revoked. `lastOwned` is the sender's variable of that name; a member that
/// `inquires` sends it for such a ticket.
message MyIndex(leader: Node?, term: int, validFor: duration, vacant: bool = false, lastOwned: int? = None)
/// `lastOwned` is the sender's variable of that name. Only members of a registry send it.
message RequestVote(term: int, reason: Reason, lastOwned: int? = None)
/// For nobody: an owner gives the ticket away.
message VoteFor(leader: Node?, term: int, offer: Offer? = None)
/// `round` says which heartbeat is acknowledged. boothd has none, and says 0.
message Heartbeat(term: int, validFor: duration, round: int)
message Update(term: int, validFor: duration)
/// `drained`: the resources of the sender's site have stopped. boothd does not wait for that.
message Revoke(term: int, drained: bool)
/// `blank`: the sender started without stored state, and may have forgotten a lease that it promised to another site.
message Ack(request: Request, leader: Node?, term: int, round: int, blank: bool, offer: Offer? = None)
message Rejected(result: Refusal, leader: Node?, term: int, validFor: duration)
/// An operator's command for the owner of this term. boothd does not know it.
message Forward(command: Command, term: int)
message Forwarded(command: Command, progress: Progress)

/// `immediate`: although a site that does not answer may own it.
signal GrantTicket(immediate: bool)
signal RevokeTicket
/// Stop the resources, and let another site take over.
signal ReleaseTicket
signal Answered(result: Result)
signal Declined(obstacle: Obstacle)
/// The end of a revoke and of a release, also at a member that forwarded it.
signal RevokeCompleted
signal HandedOver
/// The member is asked to exit, and does so after `MayExit`.
signal ShutDown
signal MayExit
/// Into the CIB of this site: whether it may run what depends on the ticket. `awaited`: `SiteReported` is to follow this revocation.
signal WriteTicket(granted: bool, owner: Node?, term: int, validFor: duration, awaited: bool = false)
/// To the site: put the ticket in standby with this lease, and revoke it once the resources have stopped.
signal DrainTicket(term: int, validFor: duration)
/// The answer to the latest revocation or `DrainTicket`.
signal SiteReported(status: SiteStatus)
/// Every node of the site has been shut down for as long as a lease lasts, and nothing is active there.
signal SiteUnavailable
/// At a start, the CIB has the ticket granted: by boothd, or by a member with another state folder.
signal GrantFound(term: int, validFor: duration)
/// To a floating member, once: what its predecessor left in the cluster, and at most how long the grant there lasts.
/// `inUse`: the ticket had an owner, or was waiting for one. No other member may remember that.
signal Resume(term: int, revoked: bool, revoking: bool, validFor: duration, inUse: bool = false)
signal Elected(term: int, voters: set<Node>)

/// From `Candidacy`. Not `willing`: an owner releases the ticket. Not `principal`: another partition may act for this site.
/// `obstacle` is for operators.
signal Standing(offer: Offer?, value: int, willing: bool, principal: bool, obstacle: Obstacle? = None)
/// To `Candidacy`, before an election; `byOperator` for a grant.
signal Consult(byOperator: bool)
/// `available`: the cluster of this site answers and could run resources, whatever else stands in the way.
signal Consulted(obstacle: Obstacle?, available: bool = true)
signal Renewing
/// To `Forwarder`.
signal Delegate(command: Command, owners: set<Node>, term: int)

/// Whether a datagram that its key vouches for is recent enough; all in seconds. boothd also takes an old one that is newer than
/// the last it saw, and so believes a captured one after a restart.
fn recent(sent: int, now: int, maxtimeskew: int): bool = max(sent - now, now - sent) <= maxtimeskew

/// How often an owner renews its lease: half way, unless that is said.
fn renewalOf(said: duration, expire: duration): duration = if said > 0s then said else expire div 2

/// boothd starts only if all tries to reach a member end before the next renewal.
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
    /// For `Registry`: no clock is off by more than one part in so many.
    drift: int = 100
    /// For `Registry`: after so many heartbeats their numbers come again.
    rounds: int = 1_000_000_000
    /// For `Registry`: the least time until a site asks again for a ticket whose lease was about to end.
    recheck: duration = 1s
    /// Whether a cluster answers with `SiteReported`.
    reports: bool = false
    /// Whether the stack has `Candidacy` and `Forwarder`.
    assisted: bool = false
    floating: bool = false
    /// For `Registry`: a site that knows of no owner keeps asking whether it has missed a grant. Daemons always do; models of safety leave it out.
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
    /// An operator took it back: nobody is to take it over.
    revoked: bool = false
    /// The latest term that is known to have had an owner. With `revoked`, it is the term that the revoke ended. Failed elections raise
    /// `term` but not this, so it tells whether a revoke came before or after a grant.
    lastOwned: int = -1
    /// What the CIB says.
    granted: bool = false
    /// Resources that depend on the ticket may be active at this site.
    active: bool = false
    /// A revoke waits for them to stop.
    revoking: bool = false
    /// For `Registry`: the owner lost the ticket, and an election is due, after a restart too.
    vacant: bool = false
    /// For `Registry`: no lease that this member promised is missing here. A first start looks like a lost state folder.
    complete: bool = false
  }
  state {
    /// The last term in which somebody owned it.
    committed: int = -1
    votedFor: Node? = None
    reason: Reason = TicketLost
    /// What was sent to all, and who answered.
    asked: Request? = None
    acked: set<Node> = {}
    retry: int = 0
    round: int = 0
    /// Those of `acked` whose acknowledgement is `blank`.
    blanks: set<Node> = {}
    /// An operator vouches that no other site owns the ticket.
    forced: bool = false
    /// `active` comes from before the start. The machine may have rebooted since, and then there is nothing left to protect.
    unverified: bool = false
    /// A shutdown waits for the resources to stop.
    leaving: bool = false
    retired: bool = false
    /// So does a release.
    releasing: bool = false
    /// As of the last `Standing`.
    offer: Offer? = None
    value: int = 0
    willing: bool = true
    principal: bool = true
    /// A floating member has heard `Resume`.
    resumed: bool = false
    /// An election waits for `Consulted`.
    consulting: bool = false
    /// The site that lost or released the ticket: an election does not wait for it.
    former: Node? = None
    /// How many elections this site has left to a better bidder since the ticket had an owner.
    deferred: int = 0
    /// For `Registry`: the last term in which this member voted for another site, or won, and for whom.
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
    /// The sites that would take the ticket, and in which round they last said so.
    takers: map<Node, int> = {}
    /// The sites that want it back, and since which round.
    claims: map<Node, int> = {}
    /// For operators: the sites that have not answered, and that the grant waits for because one of them may still own the ticket.
    unanswered: set<Node> = {}
  }
  /// The owner's lease, as this member knows it; the owner's own.
  timer expires = config.expire
  /// From then on a site takes the ticket for lost.
  timer lost = config.acquireAfter
  /// The end of an election, the next try to reach somebody.
  timer again = config.timeout
  /// So that not all sites ask for votes at once.
  timer delay = 0s .. min(1s, config.timeout)
  timer renew = config.renewalFreq
  /// Until then a site that does not answer may own the ticket.
  timer commit = config.expire + config.acquireAfter
  /// Until then a site that gave the ticket back may still be stopping what ran there.
  timer stopping = config.acquireAfter
  /// What the owner's lease comes to if the heartbeat is acknowledged.
  timer pledge = config.expire - 2 * config.expire div config.drift
  /// A former owner was part of its own majority: until then it supports no other site, unless its resources have stopped.
  timer hold = config.expire + config.acquireAfter
  /// By then resources that cannot be observed count as stopped.
  timer grace = config.acquireAfter
  /// By then every lease that was promised before the start is over.
  timer amnesia = config.expire + config.acquireAfter
  /// The end of a grant from before the start.
  timer inherited = config.expire
  /// A site that has released the ticket lets the others go first.
  timer abstain = config.timeout * (config.retries + 1) + config.timeout
  timer announce = config.timeout
  /// A fail-back that brought the ticket back here is not tried again until then.
  timer damping = 5 * config.expire
  /// The next `AskStatus` of a site that knows of no owner.
  timer inquiry = config.timeout * (config.retries + 1)

  fn members(): set<Node> = config.sites + config.arbitrators
  fn others(): set<Node> = config.sites + config.arbitrators - { self }
  fn isMajority(some: set<Node>): bool = 2 * size(some) > size(members())
  fn strict(): bool = config.keeps == Registry
  fn isBlank(): bool = strict() and not complete
  fn isSite(): bool = self in config.sites
  /// Whether the ownership of this term is known to have ended.
  fn isOver(theirs: int): bool = if revoked then theirs <= lastOwned else theirs < committed
  /// It neither votes, acknowledges nor stands.
  fn isSilent(): bool = config.floating and not (resumed and principal)
  fn precedes(a: Node, b: Node): bool =
    if a in keys(config.positions) and b in keys(config.positions) then config.positions[a] < config.positions[b]
    else a < b

  on start {
    if config.volatile or config.floating { forget() }
    when not config.floating else "it waits for what the cluster knows"
    if leader is Some(_) or revoked or vacant and not isSite() { committed := term }
    if strict() and leader == Some(self) { vacant := true }
    if isBlank() { arm amnesia }
    if granted or isBlank() and config.reports { active := true }
    unverified := strict() and active and config.assisted
    if strict() and active { arm hold }
    if granted and not strict() { arm inherited } else if active { write(false) }
    // How long ago it was given back nobody remembers.
    if strict() and revoked { arm stopping }
    if leader is Some(_) and leader != Some(self) {
      // How much was left of its lease nobody remembers.
      become Follower
      if strict() { pledged := term }
      arm expires for if strict() then config.expire + config.acquireAfter else config.expire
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

  // ---------------------------------------------------------------- floating members

  on Resume(term: last, revoked: wasRevoked, revoking: wasRevoking, validFor, inUse) {
    when config.floating and not resumed else "it has its own state"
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
      // A member promises nothing to another site while its own has the grant, so nothing is forgotten.
      recover()
      granted := true
      vacant := true
      arm inherited for min(config.expire, validFor)
      elect(Reacquire)
    } else {
      write(false)
    }
  }

  /// Without fencing the member of another partition may have made promises until it noticed the split, which `acquireAfter` covers.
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

  /// It tells nobody: the principal partition may go on with the same lease.
  routine fallSilent() {
    become Init
    settle(None)
    cancel amnesia
    write(false)
  }

  // ---------------------------------------------------------------- bids

  on Standing(offer: now, value: bid, willing: wants, principal: acts) {
    let wasSilent = isSilent()
    if now != offer and phase == Follower and armed(expires) { send AskStatus to leader ?? self }
    offer := now
    value := bid
    willing := wants
    principal := acts
    if isSilent() and not wasSilent {
      fallSilent()
    } else if wasSilent and not isSilent() {
      speak()
    }
    if phase == Leader and not willing { release() }
    when now is Some(_) and wouldTake(now) and leader == None and not revoked else "it asks for nothing"
    vacant := true
    if phase == Init and not armed(again) { arm again }
    if phase == Follower and not armed(again) and not consulting { arm delay }
  }

  routine ownOffer(): Offer? { return if armed(abstain) then None else offer }

  /// A site has to claim the ticket at two renewals, so that a short contact moves nothing.
  routine weigh(theirs: Offer?, peer: Node) {
    when config.assisted and peer in config.sites else "it cannot own the ticket"
    takers := if wouldTake(theirs) then takers + { peer: round } else takers - { peer }
    claims := if reclaims(theirs, value) then { peer: round } + claims else claims - { peer }
    when get(claims, peer) ?? round != round and not armed(damping) and not releasing else "it stays here"
    arm damping
    release()
  }

  routine release() {
    when not releasing else "it is under way"
    releasing := true
    drain()
  }

  on abstain in Follower {
    if leader == None and not armed(again) { arm delay }
  }
  ignore abstain in Init, Candidate, Leader because "it is decided"
  ignore damping in Init, Follower, Candidate, Leader because "it only measures the time"

  on announce {
    when retry < config.retries else "the lease will expire for whoever has not heard"
    retry := retry + 1
    announceRelease()
  }
  routine announceRelease() {
    when released is Some(last) else "the ticket has an owner again"
    send VoteFor(leader: None, term: last) to others()
    if not leaving { arm announce }
  }

  // ---------------------------------------------------------------- the cluster of this site

  routine write(now: bool) {
    when self in config.sites else "an arbitrator has no CIB"
    granted := now
    emit WriteTicket(granted: now, owner: leader, term: term, validFor: left(expires), awaited: active and not now)
    cancel inherited
    if now {
      active := true
      unverified := false
      cancel grace
      cancel hold
    } else if not config.reports {
      allowForStop()
    }
  }

  routine allowForStop() {
    if not strict() { active := false } else if active and not armed(grace) { arm grace }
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
    when strict() and mayRelease() else "no other site would take it"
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
    when phase != Leader else "the next renewal replaces it"
    active := true
    if strict() or leader is Some(_) and leader != Some(self) or revoked {
      write(false)
    } else {
      granted := true
      arm inherited for min(config.expire, validFor)
    }
  }
  on inherited { write(false) }

  // ---------------------------------------------------------------- what members know of each other

  on AskStatus from peer in Init, Follower, Leader {
    when not isSilent() else "another partition may act for this site"
    send MyIndex(
      leader,
      term: term,
      validFor: left(expires),
      vacant: vacant and leader == None and committed >= 0,
      lastOwned: if config.inquires and vacant and leader == None and lastOwned >= 0 then Some(lastOwned) else None
    ) to peer
    // Its acknowledgement will have its offer, long before the next renewal would.
    if strict() and config.assisted and phase == Leader and asked != Some(OfHeartbeat) and peer in config.sites {
      beat()
    }
  }
  ignore AskStatus in Candidate because "an election will tell"

  on MyIndex(leader: owner, term: theirs, validFor, vacant: free, lastOwned: theirOwned) from peer in Init, Follower {
    when not isSilent() else "another partition may act for this site"
    // The owner of a grant that this site has missed is gone, so no heartbeat will report that grant.
    if strict() and isSite() and isIdle() and theirOwned ?? -1 > lastOwned {
      learnOfGrant(theirOwned ?? -1)
      skipTo(theirs)
      arm again
    }
    // A member without stored state learns here that an election is due.
    if strict() and (free or owner == Some(self)) and phase == Init and committed < 0 and isSite() {
      vacant := true
      skipTo(theirs)
      arm again
    }
    when validFor > 0s and not isOver(theirs) else "it knows nothing of an owner"
    when not armed(expires) else "there is a lease here"
    match owner {
      None => ignore "nobody owns it"
      Some(one) where one == self => ignore "it is about an earlier life of ours"
      Some(one) => follow(one, theirs, min(config.expire, validFor), peer)
    }
  }
  ignore MyIndex in Candidate, Leader because "it comes too late"

  /// As far as this member knows, the ticket is revoked or was never granted.
  fn isIdle(): bool = leader == None and not vacant

  routine inquireLater() {
    if config.inquires and strict() and isSite() { arm inquiry }
  }
  /// An arbitrator starts no election, and so would never tell a site that was cut off.
  on inquiry {
    when isIdle() and not isSilent() else "it knows that the ticket is in use, or does not act for its site"
    send AskStatus to others()
    arm inquiry
  }

  /// With `Registry` a promise is never shortened, and lasts until the owner has had time to stop. What another follower reports
  /// includes that time: if it were added again, two followers would prolong a dead owner's lease for ever.
  routine follow(owner: Node, theirs: int, validFor: duration, source: Node) {
    let margin = if source == owner then config.acquireAfter else 0s
    let promised = if strict() then max(left(expires), validFor + margin) else validFor
    let latest = if leader == Some(owner) then max(pledged, theirs) else theirs
    become Follower
    settle(Some(owner))
    if strict() { pledged := latest }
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

  /// Whatever was under way here is over.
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

  // ---------------------------------------------------------------- loss and elections

  on expires in Follower {
    if strict() or config.acquireAfter == 0s { lose(TicketLost) } else { arm lost }
  }
  on lost in Follower { lose(TicketLost) }
  on expires in Leader {
    if strict() and active { arm hold for max(left(hold), config.acquireAfter) }
    lose(Reacquire)
  }
  ignore expires, lost in Init, Candidate because "nobody owns it"
  ignore lost in Leader because "it is ours"

  routine lose(why: Reason) {
    let last = leader
    committed := term
    become Follower
    settle(None)
    vacant := strict()
    when isSite() else "an arbitrator only votes"
    write(false)
    reason := why
    if strict() and last != Some(self) { former := last }
    // The delay keeps rivals apart, and the only other site has none.
    if former is Some(_) and size(config.sites) == 2 { elect(why) } else { arm delay }
  }

  on delay in Follower { elect(reason) }
  ignore delay in Init, Candidate, Leader because "it is decided"

  /// A site that has to finish a revoke, or has the grant already, stands whatever it bids.
  routine elect(why: Reason) {
    when not retired and not isSilent() and isSite() else "it cannot own the ticket"
    when why == Admin or revoking or not armed(abstain) else "the other sites go first"
    if config.assisted and not revoking and not (strict() and granted) {
      when why == Admin or not consulting else "it has asked"
      reason := why
      consulting := true
      emit Consult(byOperator: why == Admin)
    } else {
      campaign(why)
    }
  }

  /// A former owner whose resources may still be active takes the ticket back whatever it bids, to release it when they have stopped.
  fn isStopping(): bool = strict() and active and reason == Reacquire

  /// A member that has restarted without its cluster could neither run the service nor ever release the ticket. It lets the lease
  /// expire, as if it had stayed down.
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
        if strict() and phase == Init and leader == Some(self) { leader := None }
        if vacant or phase == Follower and not revoked { arm again }
      }
    }
  }

  /// A term is new when the one before had an owner.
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
    send RequestVote(term, reason: why, lastOwned: if strict() then Some(lastOwned) else None) to others()
    arm again
  }

  /// That term may have had an owner, so the next election is for a later one.
  routine skipTo(theirs: int) {
    term := max(term, theirs)
    if strict() { committed := term }
  }

  on RequestVote(term: theirs, reason: why, lastOwned: theirOwned) from peer {
    when not isSilent() else "another partition may act for this site"
    let owned = armed(expires) and leader != Some(peer)
    // A ticket that was given away may still look valid.
    let givenAway = why == StepDown and leader != Some(self) and not strict()
    if revoked and theirOwned ?? -1 > lastOwned { learnOfGrant(theirOwned ?? -1) }
    // The candidate has missed the revoke. Without `lastOwned`, a former owner may also know of a later grant.
    let outdated =
      if theirOwned is Some(_) then why != Admin
      else why == TicketLost or strict() and why == Reacquire and theirs <= committed
    if revoked and outdated {
      send Rejected(result: YouOutdated, leader: None, term: if strict() then lastOwned else term, validFor: 0s) to peer
    } else if owned and not givenAway {
      reject(TermStillValid, peer)
    } else if theirs < term or strict() and armed(expires) and theirs <= pledged {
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

  /// Once in each term. Who waits for an election of its own lets this one end first.
  routine vote(peer: Node, theirs: int) {
    let newer = theirs > term
    if newer {
      term := theirs
      votedFor := None
    }
    votedFor := if strict() and theirs <= spent then spentOn else Some(votedFor ?? peer)
    if strict() and theirs > spent and votedFor == Some(peer) { spend(peer) }
    if not armed(expires) {
      leader := None
      cancel lost
    }
    let own = ownOffer()
    // The owner that asks again is not outbid: that is for a fail-back to do.
    send VoteFor(leader: votedFor, term: term, offer: if armed(expires) then None else own) to peer
    when phase == Follower or phase == Candidate and newer else "nothing else was under way"
    when not armed(expires) else "its owner asks for it again"
    become Follower
    cancel delay
    if self in config.sites { arm again }
  }

  on VoteFor(leader: choice, term: theirs, offer: rival) from peer in Candidate {
    when choice is Some(_) and theirs == term else "it is not about this election"
    votes := { peer: choice ?? peer } + votes
    let open = reason != Admin and not granted and not revoking and not isStopping()
    // The better bidder may reach no majority, so this site defers only so often.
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

  /// While one of these is silent, the election takes its time.
  fn awaited(): set<Node> =
    if not strict() then members() else if granted then {} else config.sites - { former ?? self }
  on VoteFor(leader: choice, term: theirs) from peer in Follower {
    when choice == None and leader == Some(peer) and theirs == term and theirs >= pledged else "the election is over"
    lose(StepDown)
  }
  ignore VoteFor in Init, Leader because "the election is over"

  fn mine(): int = size({ n for n, choice in votes where choice == self })

  on again in Candidate {
    if 2 * mine() > size(members()) {
      win()
    } else {
      // Somebody else may have won, and will say so. After a tie the same term would end in the same way.
      if 2 * mine() == size(votes) or strict() and mine() < size(votes) { committed := term }
      become Follower
      votedFor := None
      arm delay
    }
  }

  on Rejected(result, leader: owner, term: theirs, validFor) from peer in Candidate {
    match owner {
      _ where strict() and result == TermOutdated and theirs < term => ignore "it answers an earlier request"
      None where strict() and result == YouOutdated and theirs < lastOwned => ignore "it was granted again since"
      Some(one) where one == self => {
        when strict() and result == TermOutdated and theirs >= term else "it takes us for the owner, and will see"
        skipTo(theirs)
        campaign(reason)
      }
      Some(one) where strict() and reason == StepDown and former == Some(one) => ignore "it has not heard of the release yet"
      Some(_) where revoked and isOver(theirs) and result == TermStillValid => ignore "it has missed the revoke"
      // Who rejects for the last moment of a lease is not asked again within the same moment.
      Some(one) => follow(one, theirs, max(validFor, if strict() then config.recheck else config.timeout), peer)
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
  /// The peer drops the heartbeats of this term, since its own elections or a restart have taken it further. A confirmed owner holds
  /// the only lease, so it can continue in a later term without an election.
  on Rejected(result, term: theirs) in Leader {
    when strict() and confirmed and result == TermOutdated and theirs >= term else "it answers an earlier request"
    when left(expires) > 0s else "the lease is over"
    skipTo(theirs + 1)
    lastOwned := term
    beat()
  }
  ignore Rejected in Init, Follower because "nothing was asked"

  // ---------------------------------------------------------------- the owner

  routine win() {
    // All sites have answered: none of them owns it.
    let safe = not armed(commit) or config.sites subset keys(votes)
    let waits = left(commit)
    let vouched = forced
    emit Elected(term, voters: { n for n, choice in votes where choice == self })
    if strict() { spend(self) }
    become Leader
    settle(Some(self))
    forced := vouched
    revoked := false
    committed := term
    lastOwned := term
    if not safe { arm commit for waits }
    arm expires for if strict() then config.expire - 2 * config.expire div config.drift else config.expire
    beat()
  }

  routine beat() {
    if strict() {
      takers := { n: last for n, last in takers where last == round }
      round := (round + 1) mod config.rounds
      arm pledge
    }
    ask(OfHeartbeat)
    say(OfHeartbeat, others())
  }

  routine ask(what: Request) {
    asked := Some(what)
    acked := { self }
    blanks := if isBlank() then { self } else {}
    retry := 0
    arm again
  }

  routine say(what: Request, whom: set<Node>) {
    match what {
      OfHeartbeat => {
        let valid = if strict() then config.expire else left(expires)
        send Heartbeat(term, validFor: valid, round: round) to whom
      }
      OfUpdate => send Update(term, validFor: left(expires)) to whom
      OfRevoke => send Revoke(term: if strict() then lastOwned else term, drained: strict()) to whom
    }
  }

  on renew in Leader {
    if config.assisted { emit Renewing }
    beat()
  }
  ignore renew in Init, Follower, Candidate because "it is not ours"

  on Ack(request, leader: owner, term: theirs, round: theirRound, blank, offer: rival) from peer in Init, Leader {
    // An acknowledgement that comes after the majority has the offer of its site, too.
    if phase == Leader and request == OfHeartbeat and theirs == term and theirRound == round {
      weigh(rival, peer)
    }
    when asked == Some(request) and (theirs == term or strict() and request == OfRevoke and theirs >= lastOwned)
      else "nobody waits for it"
    when request != OfHeartbeat or owner == Some(self) and theirRound == round else "it is for another heartbeat"
    when request != OfHeartbeat or not strict() or left(pledge) > 0s and left(expires) > 0s else "the lease is over"
    acked := acked + { peer }
    if blank and strict() and not confirmed { blanks := blanks + { peer } }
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
  ignore Ack in Follower, Candidate because "it is not ours"

  /// A blank member may have promised a lease to a site that does not answer, so it helps no new owner to a majority.
  fn isSoleOwner(): bool = confirmed or forced or isMajority(acked - blanks) or config.sites subset acked

  /// With one confirmed owner, no forgotten lease matters.
  routine recover() {
    complete := strict()
    cancel amnesia
  }

  /// A majority takes this site for the owner, for another lease.
  routine confirm() {
    arm expires for if strict() then left(pledge) else config.expire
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

  routine commitTicket() {
    when confirmed and not armed(commit) and not armed(stopping) else "another site may own it, or not have stopped yet"
    when not revoking and not leaving and not releasing and not retired else "it is being handed over"
    when not strict() or left(expires) > 0s else "the lease is over"
    if not granted { emit Answered(result: Success) }
    unanswered := {}
    write(true)
  }

  on commit in Leader { commitTicket() }
  ignore commit in Init, Follower, Candidate because "it is not ours"
  on stopping in Leader { commitTicket() }
  ignore stopping in Init, Follower, Candidate because "it is not ours"
  ignore pledge in Init, Follower, Candidate, Leader because "the lease ends by itself"

  // ---------------------------------------------------------------- those who follow it

  on Heartbeat(term: theirs, validFor, round: theirRound) from peer {
    when not isSilent() else "another partition may act for this site"
    let other = leader is Some(_) and leader != Some(peer)
    if isOver(theirs) {
      if strict() { reject(TermOutdated, peer) }
    } else if phase == Leader or strict() and other and armed(expires) {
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
    when not isOver(theirs) else "its term is over"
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
    // Whoever has no owner, and knows of none since, may take a revoke from any site.
    let unowned = strict() and leader == None and theirs >= lastOwned
    when revoked or leader == Some(peer) or unowned else "it is not granted there"
    when revoked or not strict() or unowned or theirs >= max(term, pledged) else "it was granted again since"
    if not revoked {
      free(theirs)
      if strict() and not drained { arm stopping }
      if revoking { handOver() }
    }
    if strict() {
      skipTo(theirs)
      lastOwned := max(lastOwned, theirs)
    }
    acknowledge(OfRevoke, 0, peer)
  }
  ignore Revoke in Candidate, Leader because "it is not granted there"

  routine free(last: int) {
    committed := last
    lastOwned := last
    become Init
    settle(None)
    revoked := true
    inquireLater()
    write(false)
  }

  // ---------------------------------------------------------------- what takes too long

  on again in Init {
    if leader == Some(self) {
      elect(Reacquire)
    } else if asked == None and (vacant or revoking) {
      // A former owner whose cluster was not ready asks for its own ticket as long as its resources may be active.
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
    when asked is Some(what) else "everybody has answered"
    if retry < config.retries {
      retry := retry + 1
      say(what, members() - acked)
      arm again
    } else {
      asked := None
      // Without a majority there is nothing to wait for.
      if what == OfHeartbeat { beat() } else if what == OfRevoke and revoking { arm again }
    }
  }

  // ---------------------------------------------------------------- operators

  on GrantTicket(immediate) {
    if not isSite() {
      emit Answered(result: NoSite)
    } else if isSilent() {
      emit Declined(obstacle: NoQuorum)
    } else if leader is Some(_) or revoking {
      emit Answered(result: Overgrant)
    } else {
      emit Answered(result: More)
      forced := immediate and strict()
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
    when not revoking else "it is under way"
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

  /// The sender asks again until it is completed.
  on Forward(command, term: theirs) from peer {
    when isSite() and not isSilent() else "it owns nothing"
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
    if strict() and not config.floating and leader == Some(self) { drain() } else { exit() }
  }

  routine drain() {
    when not (strict() and armed(inherited)) else "the grant in the cluster has to be renewed first"
    if granted and config.reports {
      emit DrainTicket(term, validFor: left(expires))
    } else if granted {
      write(false)
    }
    handOver()
  }

  /// Completes whatever waited for the resources to stop.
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
      // A late copy of that message must not end a lease that this site gets afterwards.
      term := term + 1
      emit HandedOver
    }
    if revoking and revoked and asked == None {
      ask(OfRevoke)
      say(OfRevoke, others())
    }
    // With `Registry` it succeeds once a majority knows, so that no election can undo it.
    if revoked and not strict() { endRevoke(Success) }
    exit()
  }

  routine endRevoke(result: Result) {
    if revoking { emit Answered(result) }
    if revoking and result == Success { emit RevokeCompleted }
    revoking := false
  }

  /// The member may still wait for another ticket: it votes meanwhile, but stands in no election.
  routine exit() {
    when leaving else "no shutdown waits"
    leaving := false
    retired := true
    emit MayExit
  }
}
