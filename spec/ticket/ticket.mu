/// The ticket protocol. It decides which of several distant clusters may run the resources that depend on a ticket. A member is a site,
/// which can own the ticket, or an arbitrator, which only votes. Each ticket has its own instance of the machine.
///
/// The machine runs one of two protocols. `Booth` is that of boothd 1.0, in which late messages can give the ticket two owners.
/// `Registry`, the default of daemons, prevents that. An acknowledged heartbeat is then a promise of a full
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
/// 6. If the owner is cut off instead, its lease expires. The other members wait until it has had time to stop its resources or
///    to fence their nodes, and then elect a new owner.
///
/// Invariants of the registry, with some of the models in ticket/models that check them:
///
/// - At most one site has the grant: `oneOwner`, in `TicketRegistry` and `TicketRegistryDrift`. `TicketLostUpdate` shows booth's
///   violation.
/// - A majority stays bound to the owner, however late a message is: `majorityIsBound`, in the models derived from `LeaseClauses`.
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
/// - `ticket/stop-time` and `ticket/hold`: how long the other members wait for the owner's resources.
/// - `ticket/handover`: revokes, releases and shutdown.
/// - `ticket/site-grant`: the grant in the site's CIB, and the stop of its resources.
/// - `ticket/status-exchange`: how a member learns the current owner.
/// - `ticket/bidding`: offers and fail-back.
/// - `ticket/electorate`: whose votes count, as the machine `RegistryMembers` has agreed with the other members.
/// - `ticket/floating`: a member that runs as a resource of its site's cluster.

use ticket/bids: Offer
use ticket/messages: Reason, Request, Protocol, AskStatus, Heartbeat, Update, Revoke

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
    protocol as "keeps": Protocol = Booth
    /// For models of boothd itself, which takes none of the precautions of `guardsUpdates`.
    likeBoothd: bool = false
    /// The rate of each clock is accurate to one part in `drift`. chrony corrects an offset by slewing a clock by up to a twelfth.
    drift: int = 12
    /// For `Registry`: heartbeat numbers wrap around at this value.
    rounds: int = 1_000_000_000
    /// For `Registry`: the minimum delay before a site asks again for a ticket whose lease was about to end.
    recheck: duration = 1s
    /// Whether the site's cluster reports the stop of the ticket's resources (`SiteReported`).
    reports: bool = false
    /// Whether the host reports the site's need (`SiteMeasured`). No election begins before that.
    measures: bool = false
    /// Whether the stack has `Candidacy` and `Forwarder`.
    assisted: bool = false
    /// Whether the member runs as a resource of its site's cluster; see `ticket/floating`.
    floating: bool = false
    /// For `Registry`: a site that knows of no owner keeps asking whether it has missed a grant.
    inquires: bool = false deployed config.protocol == Registry
    /// The position of each site in booth.conf. Without it, the lower id wins a tie.
    positions: map<Node, int> = {}
    /// For reports about traces.
    addresses: map<Node, text> = {}
    /// For models: the state folder is lost at each restart.
    volatile: bool = false
  }

  require self in config.sites + config.arbitrators else "this node is neither a site nor an arbitrator"
  require config.drift > 2 and config.rounds > 1 else "drift must be above 2, and rounds above 1"
  require config.renewalFreq < config.expire - 2 * config.expire div max(3, config.drift)
    else "renewal-freq must be less than five sixths of expire"
  require config.protocol == Registry or not config.floating else "--floating does not work with --booth-protocol"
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
    /// For `Registry`: the longest promise that may be running. A restart assumes it, even if booth.conf now has shorter times.
    promisedFor: duration = config.expire + config.acquireAfter
    /// The state is that of booth's protocol, so the other members may still follow that.
    spokeBooth: bool = false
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
    /// `active` dates from before the start. The computer may have rebooted since, and then no resource is left to protect.
    unverified: bool = false
    /// The grant from before the start stays for one lease, in which this site can renew it.
    keepsGrant: bool = false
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
    votedTerm as "spent": int = -1
    votedCandidate as "spentOn": Node? = None
    /// The term whose release is still being announced.
    released: int? = None
    /// The latest term for which the current lease was promised: a late message about an earlier one must not end it.
    promisedTerm as "pledged": int = 0
  }
  state in Candidate {
    votes: map<Node, Node> = {}
  }
  state in Leader {
    /// A majority acknowledged a heartbeat.
    confirmed: bool = false
    /// The members that acknowledged an earlier heartbeat, before the first lease.
    ackedBefore: set<Node> = {}
    /// The sites that would take the ticket, each with the round of its latest offer.
    takers: map<Node, int> = {}
    /// The sites that ask for a fail-back, each with the round in which it began to ask.
    claims: map<Node, int> = {}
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
  /// The election timeout, and the interval between retransmissions.
  timer retryTimeout as "again" = config.timeout
  /// A random delay before an election, so that the sites do not all ask for votes at once.
  timer delay = 0s .. min(1s, config.timeout)
  timer renew = config.renewalFreq
  /// Delays a grant while a site that does not answer may still own the ticket.
  timer commit = config.expire + config.acquireAfter
  /// Delays a grant while the site at which the ticket was revoked may still be stopping its resources.
  timer stopping = config.acquireAfter
  /// The lease that the owner obtains if a majority acknowledges the current heartbeat.
  timer pendingLease as "pledge" = config.expire - 2 * config.expire div config.drift
  /// A former owner was part of its own majority, so it supports no other site until this timer fires or its resources have stopped.
  timer hold = config.expire + config.acquireAfter
  /// When this timer fires, resources that cannot be observed count as stopped.
  timer grace = config.acquireAfter
  /// When this timer fires, every lease that was promised before the start has ended.
  timer restartWait as "amnesia" = config.expire + config.acquireAfter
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

  include ticket/electorate

  fn others(): set<Node> = members() - { self }
  fn isMajority(voters: set<Node>): bool = 2 * size(voters & members()) > size(members())
  /// Whether this member may have forgotten a lease that it promised.
  fn isBlank(): bool = discountsBlankMembers() and not complete
  fn isSite(): bool = self in config.sites
  /// Whether the ownership of this term is known to have ended.
  fn isOver(theirs: int): bool =
    if revoked then theirs <= lastOwned else theirs < committed or keepsTermsInOrder() and theirs < lastOwned
  /// A silent member does not vote, acknowledge or stand for election.
  fn isSilent(): bool = config.floating and not (resumed and principal)
  /// Whether site `a` wins a tie against site `b`.
  fn precedes(a: Node, b: Node): bool =
    if a in keys(config.positions) and b in keys(config.positions) then config.positions[a] < config.positions[b]
    else a < b

  on start {
    if config.volatile or config.floating { clearStoredState() }
    when not config.floating else "a floating member waits for the state in its cluster"
    if leader is Some(_) or revoked or vacant and not isSite() { committed := term }
    if tracksVacancy() and leader == Some(self) { vacant := true }
    promisedFor := max(promisedFor, config.expire + config.acquireAfter)
    if isBlank() { arm restartWait for promisedFor }
    if granted or isBlank() and config.reports { active := true }
    unverified := waitsForStop() and active and config.assisted
    if withholdsVoteWhileActive() and active { arm hold for promisedFor }
    keepsGrant := strict() and granted and (holding or spokeBooth)
    spokeBooth := not strict()
    if granted and not revokesOldGrant() { arm inherited } else if active { writeGrant(false) }
    // The time of the revoke is not stored.
    if waitsAfterRevoke() and revoked { arm stopping }
    if held is Some(it) { leader := Some(it.site) }
    if leader is Some(_) and leader != Some(self) {
      // The remainder of the owner's lease is not stored, so a full lease is assumed.
      become Follower
      if guardsPromisedTerm() { promisedTerm := max(term, lastOwned) }
      arm expires for if promiseCoversStop() then promisedFor else config.expire
    } else {
      arm retryTimeout
      inquireLater()
    }
    send AskStatus to others()
  }

  routine clearStoredState() {
    leader := None
    term := 0
    lastOwned := -1
    revoked := false
    granted := false
    active := false
    revoking := false
    vacant := false
    complete := false
    held := None
    holding := false
    spokeBooth := false
    promisedFor := config.expire + config.acquireAfter
  }

  on restartWait { endBlankWait() }

  include ticket/floating

  include ticket/bidding

  include ticket/handover

  include ticket/site-grant

  include ticket/status-exchange

  include ticket/lease

  include ticket/stop-time

  include ticket/hold

  /// Sets the owner, and ends any election, request, lease and release in progress.
  routine resetForOwner(owner: Node?) {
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
    grantWaits := false
    former := None
    deferred := 0
    released := None
    promisedTerm := 0
    cancel announce
    cancel abstain
    cancel expires
    cancel lost
    cancel retryTimeout
    cancel delay
    cancel renew
    cancel commit
    cancel pendingLease
    cancel inquiry
  }

  include ticket/election

  on retryTimeout in Candidate {
    if 2 * mine() > size(members()) {
      win()
    } else {
      // Another site may have won, and will then send a heartbeat. After a tie, the same term would have the same result.
      if 2 * mine() == size(votes) or skipsContestedTerms() and mine() < size(votes) {
        committed := term
      }
      become Follower
      votedFor := None
      arm delay
    }
  }

  /// Begins to collect acknowledgements for a request.
  routine beginRequest(request: Request) {
    asked := Some(request)
    acked := { self }
    blanks := if isBlank() then { self } else {}
    retry := 0
    arm retryTimeout
  }

  routine sendRequest(request: Request, recipients: set<Node>) {
    match request {
      OfHeartbeat => {
        let valid = if promisesFullLease() then config.expire + stopTime() else left(expires)
        send Heartbeat(
          term,
          validFor: valid,
          round: round,
          incarnation: ownIncarnation(),
          holds: wantedHold()
        ) to recipients
      }
      OfUpdate => send Update(term, validFor: if guardsUpdates() then config.expire else left(expires)) to recipients
      OfRevoke => send Revoke(
        term: if ordersByLastOwned() then lastOwned else term,
        drained: waitsForStop(),
        incarnation: ownIncarnation()
      ) to recipients
    }
  }

  on retryTimeout in Init {
    if leader == Some(self) {
      elect(Reacquire)
    } else if asked == None and (vacant or revoking) {
      // A former owner whose cluster was not ready keeps trying to reacquire the ticket while its resources may be active.
      elect(if reason == Reacquire and armed(hold) then Reacquire else TicketLost)
    } else if config.floating and committed < 0 {
      send AskStatus to others()
      arm retryTimeout for config.renewalFreq
    } else {
      retransmit()
    }
  }
  on retryTimeout in Follower { elect(reason) }
  on retryTimeout in Leader { retransmit() }

  routine retransmit() {
    when asked is Some(request) else "no request is outstanding"
    if retry < config.retries {
      retry := retry + 1
      sendRequest(request, members() - acked)
      arm retryTimeout
    } else {
      asked := None
      // The retries are exhausted. A heartbeat or an unfinished revoke still needs its majority, so it starts again.
      if request == OfHeartbeat or guardsUpdates() and armed(pendingLease) and phase == Leader {
        sendHeartbeat()
      } else if request == OfRevoke and revoking {
        arm retryTimeout
      }
    }
  }
}
