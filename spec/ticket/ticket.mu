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
/// This file has the settings, the owner and the terms, the start and retransmission. Each variable is assigned only in
/// the file that declares it.

use ticket/messages: Request, Protocol, AskStatus, Heartbeat, Update, Revoke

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
    /// The latest term that is known to have had an owner. With `revoked`, it is the term that the revoke ended. Failed elections raise
    /// `term` but not this, so it determines whether a revoke came before or after a grant.
    lastOwned: int = -1
  }
  state {
    /// The latest term that had an owner, or may have had one. The next election uses a later term.
    committed: int = -1
    /// The outstanding request to all members. `acked` has the members that have acknowledged it.
    asked: Request? = None
    acked: set<Node> = {}
    retry: int = 0
    /// The members of `acked` whose acknowledgement is `blank`.
    blanks: set<Node> = {}
    /// The latest term for which the current lease was promised: a late message about an earlier one must not end it.
    promisedTerm as "pledged": int = 0
  }
  /// The election timeout, and the interval between retransmissions.
  timer retryTimeout as "again" = config.timeout

  include ticket/registry-rules // the rules in which the registry differs from booth
  include ticket/electorate // whose votes count, as `RegistryMembers` has agreed with the other members
  include ticket/floating // a member that runs as a resource of its site's cluster
  include ticket/bidding // offers and fail-back
  include ticket/handover // revokes, releases and shutdown
  include ticket/site-grant // the grant in the site's CIB, and the stop of its resources
  include ticket/status-exchange // how a member learns the current owner
  include ticket/lease // the renewal and expiry of the lease
  include ticket/stop-time // how long the other members wait for the owner's resources
  include ticket/hold // a wait without an end
  include ticket/election // grants, candidates and votes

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
    if tracksVacancy() and leader == Some(self) { markVacant() }
    setPromisedFor(max(promisedFor, config.expire + config.acquireAfter))
    if isBlank() { arm restartWait for promisedFor }
    reviewStoredGrant()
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
    restoreHandover(false, false, false)
    clearStoredGrant()
    markBlank()
    setHold(None)
    setHolding(false)
    setPromisedFor(config.expire + config.acquireAfter)
  }

  /// Sets the owner, and ends any election, request, lease and release in progress.
  routine resetForOwner(owner: Node?) {
    leader := owner
    asked := None
    acked := {}
    blanks := {}
    retry := 0
    promisedTerm := 0
    resetElection()
    resetHandover()
    cancel expires
    cancel lost
    cancel retryTimeout
    cancel delay
    cancel renew
    cancel commit
    cancel pendingLease
    cancel inquiry
  }

  routine acceptOwner(owner: Node, theirs: int) {
    let latest = if leader == Some(owner) then max(promisedTerm, theirs) else theirs
    become Follower
    resetForOwner(Some(owner))
    if guardsPromisedTerm() { promisedTerm := latest }
    noteOwned(theirs)
    term := if keepsTermsInOrder() then lastOwned else theirs
    committed := min(committed, theirs)
  }

  routine setOwner(owner: Node?) { leader := owner }
  routine raiseTerm(later: int) { term := max(term, later) }
  routine noteOwned(owned: int) { lastOwned := max(lastOwned, owned) }
  /// The current term may have had an owner, so the next election uses a later one.
  routine closeTerm() { committed := term }
  routine reopenTerms() { committed := -1 }

  /// Unlike `noteOwned`, this overrides what the member has known before.
  routine setOwnedTerm(owned: int) {
    committed := owned
    lastOwned := owned
  }

  /// Adopts a peer's term. That term may have had an owner, so a registry holds the next election in a later one.
  routine skipTo(theirs: int) {
    term := max(term, theirs)
    if skipsContestedTerms() { committed := term }
  }

  /// For a floating member, which finds the last term of its predecessor in the cluster.
  routine resumeTerm(last: int) {
    lastOwned := last
    when revoked else "the next election determines the term"
    term := last
    committed := last
  }

  /// Begins to collect acknowledgements for a request.
  routine beginRequest(request: Request) {
    asked := Some(request)
    acked := { self }
    blanks := if isBlank() then { self } else {}
    retry := 0
    arm retryTimeout
  }

  routine noteAck(peer: Node, blank: bool) {
    acked := acked + { peer }
    if blank { blanks := blanks + { peer } }
  }

  routine endRequest() { asked := None }
  routine countRetry() { retry := retry + 1 }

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
