/// Decides whether a site may own a ticket, and computes its offer. The inputs are the operator's bid, the site's attributes, its
/// `before-acquire-handler` and the state of its cluster. The machine sends no messages.
///
/// In a normal run, `Ticket` or `ManualTicket` emits `CheckEligibility` before an election or a grant. This machine surveys the cluster
/// and runs the handler if necessary, and answers with `EligibilityChecked`. It reports changes of the offer with `CandidacyChanged`.
///
/// Invariants: at most one partition of a site acts for it (`onePrincipal`, in `SiteSplits`), and a site that bids 0 is never granted
/// the ticket (`neverToBidZero`, in `RegistryWithdrawsEarly`).

use ticket/messages: Obstacle, CandidacyChanged, CheckEligibility, EligibilityChecked, Renewing, ModesCompared,
  SiteMeasured, StopNeed, covers
use ticket/bids: Bid, Offer

/// An `attr-prereq`. It applies to grants by an operator, or else to elections.
type Prerequisite = { byOperator: bool, name: text, equal: bool, value: text }
/// The partition of the cluster node beside this member. `configured`: all nodes of the site. `fencing`: `stonith-enabled`.
/// `needsQuorum`: `no-quorum-policy` is not `ignore`. `maintenance`: `maintenance-mode`.
type Partition = {
  members: set<Node>,
  configured: set<Node>,
  quorate: bool,
  fencing: bool,
  needsQuorum: bool = true,
  maintenance: bool = false
}

signal SetBid(bid: Bid?)
signal SetAttribute(name: text, value: text?)
/// Sent to a floating member at its start: the bid and the attributes that its predecessor left in the cluster.
signal Restore(bid: Bid?, attributes: map<text, text>)
/// To the host, before an election: ask the cluster now.
signal SurveyCluster
/// The answer. It also comes regularly while the site bids, its member floats or its cluster is `unavailable`. `None` if the node
/// does not answer.
/// `leftActive`: it has shut down, and left resources of the ticket active.
signal PartitionIs(partition: Partition?, leftActive: bool = false)
/// `run` distinguishes the result from that of an earlier run.
signal RunHandler(run: int)
signal KillHandler
signal HandlerEnded(run: int, passed: bool)

/// Whether this partition may act for its site. With fencing the cluster starts its member once only. Without, it takes more than half
/// of the nodes, or half with the lowest id: no two partitions have that, whatever their quorum options.
fn isPrincipal(p: Partition): bool {
  let share = 2 * size(p.members & p.configured) - size(p.configured)
  return p.fencing or p.quorate and (share > 0 or share == 0 and exists n in p.members: n == min(p.configured))
}

fn canRun(p: Partition): bool = p.quorate or not p.needsQuorum

/// The first prerequisite that fails. A missing attribute fails every `eq` test, and passes every `ne` test.
fn unmet(prerequisites: list<Prerequisite>, attributes: map<text, text>, byOperator: bool): text? =
  first(
    [
      p.name
      for p in prerequisites
      where p.byOperator == byOperator and (get(attributes, p.name) == Some(p.value)) != p.equal
    ]
  )

machine Candidacy {
  config {
    prerequisites: list<Prerequisite> = []
    handler: bool = false
    /// The timeout of the handler, and the interval at which a bidding site runs it while it does not own the ticket.
    renewalFreq: duration = 300s
    /// Elections within this time share a run of the handler.
    fresh: duration = 55s
    /// Whether the cluster can be surveyed, and for how long each `PartitionIs` counts.
    watches: bool = false
    reportLife: duration = 15s
    /// Whether the member (the ticket daemon) runs as a resource of its site's cluster; see `ticket/floating`.
    floating: bool = false
    /// In booth's protocol: the time that the other members wait for this site to stop.
    longestStop: duration? = None
    /// For models: the bid at the first start.
    initial: Bid? = None
    /// For models: run numbers wrap around at this value.
    runs: int = 1_000_000_000
  }
  durable {
    bid: Bid? = config.initial
    attributes: map<text, text> = {}
  }
  state {
    partition: Partition? = None
    /// Whether this member acts for its site. If the last survey reported `fencing`, it does so even while its node does not answer.
    principal: bool = not config.floating
    fencing: bool = false
    /// As last reported, no other partition can start a second member: the site has one node, or is in maintenance mode. A principal
    /// member then stays so. Its service may be running unmanaged, and would not stop if the lease expired.
    unrivalled: bool = false
    modesDiffer: bool = false
    /// Why the protocol could not protect this site's resources, as last measured.
    exposure: Obstacle? = None
    /// The last result of the handler.
    passed: bool? = None
    run: int = 0
    /// The last survey found no cluster that could run resources.
    unavailable: bool = false
    /// `CheckEligibility` waits for a survey.
    surveying: bool = false
    /// `CheckEligibility` waits for the handler.
    waiting: bool = false
  }
  timer deadline = config.renewalFreq
  timer recent = config.fresh
  timer probe = config.renewalFreq
  timer report = config.reportLife

  fn bidValue(): int = (bid ?? Bid(value: 0, failback: false)).value
  fn isWithdrawn(): bool = bid is Some(_) and bidValue() == 0
  /// Whether the site is surveyed all the time, and not only before elections.
  fn isWatched(): bool = bid is Some(_) or config.floating
  /// Whether the site has quorum, or is not expected to report it.
  fn isServing(): bool = match partition {
    Some(p) => p.quorate
    None => not config.watches or not isWatched()
  }
  fn isAvailable(): bool = match partition {
    Some(p) => canRun(p)
    None => isServing() and not (config.watches and unavailable)
  }

  /// The reason, other than the handler, why this site may not own the ticket.
  fn obstacle(byOperator: bool): Obstacle? = match unmet(config.prerequisites, attributes, byOperator) {
    _ where isWithdrawn() => Some(NoBid)
    _ where modesDiffer => Some(ModesDiffer)
    _ where exposure != None => exposure
    // An operator may grant a ticket before the cluster has started.
    _ where not isAvailable() and (isWatched() or not byOperator) => Some(NoQuorum)
    Some(name) => Some(PrerequisiteFailed(name))
    None => None
  }

  fn offer(): Offer? = match bid {
    None => None
    Some(b) =>
      Some(
        Offer(
          value: if obstacle(false) == None and passed ?? (not config.handler) then b.value else 0,
          failback: b.failback,
          nodes: match partition {
            Some(p) => size(p.members)
            None => 1
          }
        )
      )
  }

  routine publish() {
    emit CandidacyChanged(
      offer: offer(),
      value: bidValue(),
      willing: not isWithdrawn() and passed ?? true,
      principal: principal,
      obstacle: if not principal then Some(NoQuorum)
      else if passed == Some(false) then Some(HandlerFailed)
      else obstacle(false)
    )
  }

  on start {
    when not config.floating else "the stored state of a floating member may be outdated"
    applyBid()
  }
  on Restore(bid: stored, attributes: all) {
    bid := stored
    attributes := all
    applyBid()
  }
  on SetBid(bid: next) {
    bid := next
    applyBid()
  }
  on SetAttribute(name, value) {
    attributes := match value {
      Some(text) => attributes + { name: text }
      None => attributes - { name }
    }
    publish()
  }
  routine applyBid() {
    publish()
    if bidValue() > 0 { runHandler() }
  }

  on ModesCompared(differ) {
    modesDiffer := differ
    publish()
  }
  on SiteMeasured(need, outlivesMember) {
    let found = match config.longestStop {
      Some(time) => if covers(StopNeed(time), need) then None else Some(StopsTooSlowly(need))
      None => if outlivesMember and not config.floating then Some(NotFloating) else None
    }
    when found != exposure else "nothing has changed"
    exposure := found
    publish()
  }

  on PartitionIs(partition: now, leftActive) {
    // A floating member outlives its node only if it is unmanaged. Maintenance mode may have begun since the last survey.
    if leftActive { unrivalled := true }
    match now {
      Some(p) => observe(now, not canRun(p))
      None => observe(now, true)
    }
    when surveying else "no election waits"
    surveying := false
    checkEligibility(false)
  }
  on report { observe(None, unavailable) }
  routine observe(now: Partition?, down: bool) {
    let before = principal
    match now {
      Some(p) => {
        arm report
        fencing := p.fencing
        unrivalled := p.maintenance or size(p.configured) == 1
        principal := not config.floating or isPrincipal(p) or principal and unrivalled
      }
      None => principal := not config.floating or fencing or principal and unrivalled
    }
    when now != partition or principal != before or down != unavailable else "nothing has changed"
    partition := now
    unavailable := down
    publish()
  }

  // ---------------------------------------------------------------- the handler

  /// A site without a cluster must not win an election, whether it bids or not: the service would run nowhere.
  on CheckEligibility(byOperator) {
    surveying := config.watches and not byOperator and not config.floating and (bid == None or partition == None)
    if surveying { emit SurveyCluster } else { checkEligibility(byOperator) }
  }
  routine checkEligibility(byOperator: bool) {
    if obstacle(byOperator) is Some(_) or not config.handler {
      emit EligibilityChecked(obstacle: obstacle(byOperator), available: isAvailable())
    } else if armed(recent) and not byOperator {
      answer()
    } else {
      waiting := true
      runHandler()
    }
  }
  routine answer() {
    emit EligibilityChecked(obstacle: if passed ?? false then None else Some(HandlerFailed))
  }

  /// The renewal does not wait for the handler. An owner whose handler fails or hangs releases the ticket cleanly.
  on Renewing { runHandler() }
  /// A site that could not take the ticket must not ask for a fail-back.
  on probe {
    if bidValue() > 0 { runHandler() }
  }

  routine runHandler() {
    when config.handler and not armed(deadline) else "there is no handler, or it is already running"
    run := (run + 1) mod config.runs
    arm deadline
    emit RunHandler(run)
  }
  on HandlerEnded(run: which, passed: now) {
    when which == run and armed(deadline) else "it was killed"
    cancel deadline
    recordHandlerResult(now)
  }
  on deadline {
    emit KillHandler
    recordHandlerResult(false)
  }
  routine recordHandlerResult(now: bool) {
    passed := Some(now)
    arm recent
    arm probe
    publish()
    if waiting { answer() }
    waiting := false
  }
  on recent { ignore "the timer only measures time" }
}
