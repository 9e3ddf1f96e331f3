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
/// resources cannot be observed. `NodeShutDown`: the cluster node beside this member was shut down, so no report will come.
type SiteStatus = AllStopped | Unobserved | NodeShutDown

/// `validFor` is what is left of the owner's lease, as far as the sender knows.
message AskStatus
message MyIndex(leader: Node?, term: int, validFor: duration)
message RequestVote(term: int, reason: Reason)
/// For nobody: an owner gives the ticket away.
message VoteFor(leader: Node?, term: int)
/// `round` says which heartbeat is acknowledged. boothd has none, and says 0.
message Heartbeat(term: int, validFor: duration, round: int)
message Update(term: int, validFor: duration)
/// `drained`: the resources of the sender's site have stopped. boothd does not wait for that.
message Revoke(term: int, drained: bool)
/// `blank`: the sender started without stored state, and may have forgotten a lease that it promised to another site.
message Ack(request: Request, leader: Node?, term: int, round: int, blank: bool)
message Rejected(result: Refusal, leader: Node?, term: int, validFor: duration)

/// `immediate`: although a site that does not answer may own it.
signal GrantTicket(immediate: bool)
signal RevokeTicket
signal Answered(result: Result)
/// The member is asked to exit, and does so after `MayExit`.
signal ShutDown
signal MayExit
/// Into the CIB of this site: whether it may run what depends on the ticket.
signal WriteTicket(granted: bool, owner: Node?, term: int, validFor: duration)
/// To the site: put the ticket in standby with this lease, and revoke it once the resources have stopped.
signal DrainTicket(term: int, validFor: duration)
/// The answer to the latest revocation or `DrainTicket`.
signal SiteReported(status: SiteStatus)
/// At a start, the CIB has the ticket granted: by boothd, or by a member with another state folder.
signal GrantFound(term: int, validFor: duration)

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
    /// Whether a cluster answers with `SiteReported`.
    reports: bool = false
    /// For reports about traces.
    addresses: map<Node, text> = {}
    /// For models: the state folder is lost at each restart.
    volatile: bool = false
  }

  require self in config.sites + config.arbitrators else "this node is neither a site nor an arbitrator"
  require config.renewalFreq < config.expire else "renewal-freq must be less than expire"
  require config.keeps == Booth or config.acquireAfter > 0s else "--registry needs acquire-after above 0"
  require config.drift > 2 and config.rounds > 1 else "drift must be above 2, and rounds above 1"
  require keys(config.addresses) subset config.sites + config.arbitrators else "an address belongs to no member"

  phases Init, Follower, Candidate, Leader
  durable {
    leader: Node? = None
    term: int = 0
    /// An operator took it back: nobody is to take it over.
    revoked: bool = false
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
    /// A shutdown waits for the resources to stop.
    leaving: bool = false
    retired: bool = false
  }
  state in Candidate {
    votes: map<Node, Node> = {}
  }
  state in Leader {
    /// A majority acknowledged a heartbeat.
    confirmed: bool = false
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
  /// For `Booth`: the end of a grant from before the start.
  timer inherited = config.expire

  fn members(): set<Node> = config.sites + config.arbitrators
  fn others(): set<Node> = config.sites + config.arbitrators - { self }
  fn isMajority(some: set<Node>): bool = 2 * size(some) > size(members())
  fn strict(): bool = config.keeps == Registry
  fn isBlank(): bool = strict() and not complete

  on start {
    if config.volatile { forget() }
    if leader is Some(_) or revoked { committed := term }
    if strict() and leader == Some(self) { vacant := true }
    if isBlank() { arm amnesia }
    if granted or isBlank() and config.reports { active := true }
    if strict() and active { arm hold }
    if granted and not strict() { arm inherited } else if active { write(false) }
    // How long ago it was given back nobody remembers.
    if strict() and revoked { arm stopping }
    if leader is Some(_) and leader != Some(self) {
      // How much was left of its lease nobody remembers.
      become Follower
      arm expires for if strict() then config.expire + config.acquireAfter else config.expire
    } else {
      arm again
    }
    send AskStatus to others()
  }

  routine forget() {
    leader := None
    term := 0
    revoked := false
    granted := false
    active := false
    revoking := false
    vacant := false
    complete := false
  }

  on amnesia { complete := true }

  // ---------------------------------------------------------------- the cluster of this site

  routine write(now: bool) {
    when self in config.sites else "an arbitrator has no CIB"
    granted := now
    emit WriteTicket(granted: now, owner: leader, term: term, validFor: left(expires))
    cancel inherited
    if now {
      active := true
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
    when not granted or revoking or leaving else "the ticket is granted again"
    match status {
      AllStopped => active := false
      Unobserved => allowForStop()
      NodeShutDown => exit()
    }
    handOver()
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
    send MyIndex(leader, term: term, validFor: left(expires)) to peer
  }
  ignore AskStatus in Candidate because "an election will tell"

  on MyIndex(leader: owner, term: theirs, validFor) from peer in Init, Follower {
    when validFor > 0s and theirs >= committed else "it knows nothing of an owner"
    when not armed(expires) else "there is a lease here"
    match owner {
      None => ignore "nobody owns it"
      Some(one) where one == self => ignore "it is about an earlier life of ours"
      Some(one) => follow(one, theirs, min(config.expire, validFor), peer)
    }
  }
  ignore MyIndex in Candidate, Leader because "it comes too late"

  /// With `Registry` a promise is never shortened, and lasts until the owner has had time to stop. What another follower reports
  /// includes that time: if it were added again, two followers would prolong a dead owner's lease for ever.
  routine follow(owner: Node, theirs: int, validFor: duration, source: Node) {
    let margin = if source == owner then config.acquireAfter else 0s
    let promised = if strict() then max(left(expires), validFor + margin) else validFor
    become Follower
    settle(Some(owner))
    revoked := false
    term := theirs
    arm expires for promised
    if granted { write(false) }
    if strict() { committed := min(committed, theirs) }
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
    cancel expires
    cancel lost
    cancel again
    cancel delay
    cancel renew
    cancel commit
    cancel pledge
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
    committed := term
    become Follower
    settle(None)
    when self in config.sites else "an arbitrator only votes"
    write(false)
    vacant := strict()
    reason := why
    arm delay
  }

  on delay in Follower { elect(reason) }
  ignore delay in Init, Candidate, Leader because "it is decided"

  /// A term is new when the one before had an owner.
  routine elect(why: Reason) {
    when not retired else "the member is about to exit"
    if committed >= term { term := term + 1 }
    become Candidate
    leader := None
    votedFor := Some(self)
    votes := { self: self }
    reason := why
    cancel delay
    cancel expires
    send RequestVote(term, reason: why) to others()
    arm again
  }

  on RequestVote(term: theirs, reason: why) from peer {
    let owned = armed(expires) and leader != Some(peer)
    // A ticket that was given away may still look valid.
    let givenAway = why == StepDown and leader != Some(self) and not strict()
    // A former owner that was down has missed the revoke.
    let outdated = why == TicketLost or strict() and why == Reacquire and theirs <= committed
    if revoked and outdated {
      reject(YouOutdated, peer)
    } else if owned and not givenAway {
      reject(TermStillValid, peer)
    } else if theirs < term {
      reject(TermOutdated, peer)
    } else if not armed(hold) {
      vote(peer, theirs)
    }
  }

  routine reject(
    why: Refusal,
    peer: Node
  ) { send Rejected(result: why, leader: leader, term: term, validFor: left(expires)) to peer }

  /// Once in each term. Who waits for an election of its own lets this one end first.
  routine vote(peer: Node, theirs: int) {
    let newer = theirs > term
    if newer {
      term := theirs
      votedFor := None
    }
    votedFor := Some(votedFor ?? peer)
    if not armed(expires) {
      leader := None
      cancel lost
    }
    send VoteFor(leader: votedFor, term: term) to peer
    when phase == Follower or phase == Candidate and newer else "nothing else was under way"
    when not armed(expires) else "its owner asks for it again"
    become Follower
    cancel delay
    if self in config.sites { arm again }
  }

  on VoteFor(leader: choice, term: theirs) from peer in Candidate {
    when choice is Some(_) and theirs == term else "it is not about this election"
    votes := { peer: choice ?? peer } + votes
    // While somebody is silent, the election takes its time.
    if keys(votes) == members() and 2 * mine() > size(members()) { win() }
  }
  on VoteFor(leader: choice, term: theirs) from peer in Follower {
    when choice == None and leader == Some(peer) and theirs == term else "the election is over"
    lose(StepDown)
  }
  ignore VoteFor in Init, Leader because "the election is over"

  fn mine(): int = size({ n for n, choice in votes where choice == self })

  on again in Candidate {
    if 2 * mine() > size(members()) {
      win()
    } else {
      // Somebody else may have won, and will say so. After a tie the same term would end in the same way.
      if 2 * mine() == size(votes) { committed := term }
      become Follower
      votedFor := None
      arm delay
    }
  }

  on Rejected(result, leader: owner, term: theirs, validFor) from peer in Candidate {
    when owner != Some(self) else "it takes us for the owner, and will see"
    match owner {
      // Who rejects for the last moment of a lease is not asked again within the same moment.
      Some(one) => follow(one, theirs, max(validFor, config.timeout), peer)
      None => if result == YouOutdated {
        become Init
        settle(None)
        revoked := true
        term := max(term, theirs)
        if granted { write(false) }
        handOver()
      } else {
        term := max(term, theirs)
        become Follower
        votedFor := None
        cancel again
        arm delay
      }
    }
  }
  ignore Rejected in Init, Follower, Leader because "nothing was asked"

  // ---------------------------------------------------------------- the owner

  routine win() {
    // All sites have answered: none of them owns it.
    let safe = not armed(commit) or config.sites subset keys(votes)
    let waits = left(commit)
    let vouched = forced
    become Leader
    settle(Some(self))
    forced := vouched
    revoked := false
    committed := term
    if not safe { arm commit for waits }
    arm expires for if strict() then config.expire - 2 * config.expire div config.drift else config.expire
    beat()
  }

  routine beat() {
    if strict() {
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
      OfRevoke => send Revoke(term, drained: strict()) to whom
    }
  }

  on renew in Leader { beat() }
  ignore renew in Init, Follower, Candidate because "it is not ours"

  on Ack(request, leader: owner, term: theirs, round: theirRound, blank) from peer in Init, Leader {
    when asked == Some(request) and theirs == term else "nobody waits for it"
    when request != OfHeartbeat or owner == Some(self) and theirRound == round else "it is for another heartbeat"
    when request != OfHeartbeat or not strict() or left(pledge) > 0s and left(expires) > 0s else "the lease is over"
    acked := acked + { peer }
    if blank and strict() and not confirmed { blanks := blanks + { peer } }
    if config.sites subset acked { cancel commit }
    if request == OfHeartbeat and isMajority(acked) {
      if isSoleOwner() { confirm() } else if armed(commit) { emit Answered(result: Pending) }
    } else if request == OfUpdate and not granted {
      commitTicket()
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
    if revoking or leaving {
      drain()
    } else if armed(commit) or armed(stopping) {
      emit Answered(result: Pending)
    } else {
      commitTicket()
    }
  }

  routine commitTicket() {
    when confirmed and not armed(commit) and not armed(stopping) else "another site may own it, or not have stopped yet"
    when not revoking and not leaving and not retired else "it is being handed over"
    when not strict() or left(expires) > 0s else "the lease is over"
    if not granted { emit Answered(result: Success) }
    write(true)
  }

  on commit in Leader { commitTicket() }
  ignore commit in Init, Follower, Candidate because "it is not ours"
  on stopping in Leader { commitTicket() }
  ignore stopping in Init, Follower, Candidate because "it is not ours"
  ignore pledge in Init, Follower, Candidate, Leader because "the lease ends by itself"

  // ---------------------------------------------------------------- those who follow it

  on Heartbeat(term: theirs, validFor, round: theirRound) from peer {
    let other = leader is Some(_) and leader != Some(peer)
    when theirs > committed or theirs == committed and not revoked else "its term is over"
    if phase == Leader or strict() and other and armed(expires) {
      reject(TermStillValid, peer)
    } else if other and theirs < term {
      reject(TermOutdated, peer)
    } else {
      follow(peer, theirs, validFor, peer)
      acknowledge(OfHeartbeat, theirRound, peer)
    }
  }

  on Update(term: theirs, validFor) from peer {
    when theirs > committed or theirs == committed and not revoked else "its term is over"
    if leader is Some(_) and leader != Some(peer) {
      reject(TermStillValid, peer)
    } else {
      follow(peer, theirs, if isBlank() then config.expire else validFor, peer)
      recover()
      write(false)
      acknowledge(OfUpdate, 0, peer)
    }
  }

  routine acknowledge(request: Request, number: int, peer: Node) {
    when not armed(hold) else "resources may still be active here"
    send Ack(request, leader: leader, term: term, round: number, blank: isBlank()) to peer
  }

  on Revoke(term: theirs, drained) from peer in Init, Follower {
    when revoked or leader == Some(peer) else "it is not granted there"
    when revoked or not strict() or theirs >= term else "it was granted again since"
    if not revoked {
      free(theirs)
      if strict() and not drained { arm stopping }
    }
    acknowledge(OfRevoke, 0, peer)
  }
  ignore Revoke in Candidate, Leader because "it is not granted there"

  routine free(last: int) {
    committed := last
    become Init
    settle(None)
    revoked := true
    write(false)
  }

  // ---------------------------------------------------------------- what takes too long

  on again in Init {
    if leader == Some(self) {
      elect(Reacquire)
    } else if vacant or revoking {
      elect(TicketLost)
    } else {
      repeat()
    }
  }
  on again in Follower { elect(reason) }
  on again in Leader { repeat() }

  routine repeat() {
    match asked {
      None => ignore "everybody has answered"
      Some(what) => if retry < config.retries {
        retry := retry + 1
        say(what, members() - acked)
        arm again
      } else {
        asked := None
        // Without a majority there is nothing to wait for.
        if what == OfHeartbeat { beat() }
      }
    }
  }

  // ---------------------------------------------------------------- operators

  on GrantTicket(immediate) {
    if not self in config.sites {
      emit Answered(result: NoSite)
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
      None where not vacant and not revoking and not granted => emit Answered(result: Idle)
      Some(owner) where owner != self => emit Answered(result: Redirect(owner))
      _ => {
        revoking := true
        drain()
        if revoking { emit Answered(result: Revoking) }
      }
    }
  }

  /// boothd leaves the ticket to its site when it exits. With `Registry` the owner hands it over.
  on ShutDown {
    leaving := true
    if strict() and leader == Some(self) { drain() } else { exit() }
  }

  routine drain() {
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
      ask(OfRevoke)
      say(OfRevoke, others())
    } else if leaving and leader == Some(self) {
      lose(StepDown)
      cancel delay
      send VoteFor(leader: None, term: term) to others()
      // A late copy of that message must not end a lease that this site gets after a restart.
      term := term + 1
    }
    if revoked { endRevoke(Success) }
    exit()
  }

  routine endRevoke(result: Result) {
    if revoking { emit Answered(result) }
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
