/// Virtual synchrony over extended virtual synchrony: a filter between the ring and a group of stateful processes.
///
/// Extended virtual synchrony merges partitions, but replicated state cannot be merged. A process is *dirty* if it has state, and
/// *clean* otherwise. Its *company* is the set of nodes that were with it in every ring since its view was installed. Dirty processes
/// with the same view and company form a *part*. At most one part continues, clean processes join it, and all other dirty processes are
/// evicted and must restart. If no part can be chosen safely, the group blocks and reports why. A *lineage* is a sequence of views that
/// continue one state, numbered by *generation*.
///
/// A dirty process has the standing `Active`. An *incarnation* is one start of a process. A *round* is one exchange of reports on a ring,
/// and a *stamp* is a ring id with a round number.
///
/// Messages. Filters multicast `GroupMessage`s: `State` (a node's report), `Ready` (the next view is stored), `Named` (an
/// administrator's choice of part), `Enters`, `Leaves` and `App` (application data). The signals are declared in
/// `groups/view-filter-messages`.
///
/// A normal run:
///
/// 1. A ring is installed, or a process enters or leaves. The filter enters `Exchanging`.
/// 2. Once it knows whether the ring is quorate, each node multicasts `State`. The report carries that result, so all members decide at
///    the same point of the total order.
/// 3. With all reports delivered, each node computes `outcome` (in the part `groups/view-filter-decision`). It enters `Blocked`, or
///    stores the next view in `memory`, multicasts `Ready` and enters `Installing`.
/// 4. When every `Ready` is delivered, each node installs the view or evicts its process, and enters `Stable`.
///
/// Invariants. `groups/properties` states VS1 to VS9: in short, all dirty processes of a view come from one previous view,
/// in which they received the same messages.
/// `Views3`, `Views4` and `Pair` (groups/models/view-filter) check them with exchanges that always complete, `Late2` and `Late3`
/// (groups/models/view-filter-delayed) with interrupted ones, and `Viewed2` (groups/models/views) with votequorum.
///
/// Design notes:
///
/// - Nodes without a process take part in the exchange too, so that every quorum has a node that remembers the latest view.
/// - Parts are distinguished by company, not by previous ring: after an undecided exchange, different parts share a previous ring
///   (mutant LastRingIsEnough).
/// - All members store a view before any installs it (mutant InstallsAtOnce), and a sole part does not continue if a node remembers a
///   later view (mutant NoMemory). Otherwise a stale node that meets only restarted ones could reuse a generation or revive an old state.
/// - A lineage is identified by the stamp of its first view. A node id and incarnation would not do, because a node may start two
///   lineages in one incarnation. If an administrator chooses a part although a later view exists, that part starts a new lineage.
///
/// Limits. Incarnation numbers come from a counter on disk, and are not random. Unlike dlm_controld, the filter never chooses a part by
/// its size, because size alone is not safe. No view is installed without quorum. State transfer is left to the application, and starts
/// at the view that lists a process in `joined`. A loss of quorum without a new ring or round takes effect with the next one. A filter
/// serves one group. A paused node is treated as a slow one.

use totem/saves: AwaitSave, SaveEnded
use totem/types: Ring, Stamp, ViewId, View, Standing, Memory, Report
use groups/view-filter-messages: Reason, Cause, FilterSend, FilterDeliver, FilterTransitional, RingInstalled, Quorum,
  ToGroup, LeaveGroup, RejoinWithState, Restarted, Gone, NameWinner, Received, Dropped, Event, Position, Published,
  ExchangeDecided, later, EarlyQuorum

machine ViewFilter {
  config {
    /// Whether this node has a group with views.
    enabled: bool = false
    /// The nodes that take part in the exchange, with or without a process. The default is every node of the ring.
    participants: set<Node>? = None
    /// Whether a process is in the group from the start of the node. Otherwise it joins explicitly.
    present: bool = true
    /// Whether at most one partition can be quorate. If not, as with two_node, the group blocks while a member of the latest view is
    /// absent, until `NameWinner` confirms that it was fenced.
    uniqueQuorum: bool = true
    /// Whether `Ready` waits for the save of its view (see `totem/saves`). Daemons set this.
    awaitsSaves: bool = false
  }
  require match config.participants {
    None => true
    Some(all) => self in all
  }
    else "this node is not one of those that take part in views"

  phases Waiting, Exchanging, Installing, Stable, Blocked

  durable {
    incarnation: int = 0
    /// The last view that an exchange decided on this node, whether or not it was installed.
    memory: Memory? = None
  }
  state {
    /// The current ring and round.
    at: Stamp = Stamp(ring: Ring(rep: self, seq: 0), round: 0)
    members: set<Node> = {}
    /// Whether the current ring is quorate, or `None` while that is unknown.
    verdict: bool? = None
    /// A quorum result that arrived before its ring.
    early: EarlyQuorum? = None
    standing: Standing = if config.present then Clean else Left
    view: View? = None
    /// The nodes that were with this node in every ring since its view was installed.
    company: set<Node> = {}
    /// Every ring since the view was installed is known to have been quorate.
    steady: bool = false
    /// True between the transitional and the regular configuration. Deliveries still belong to the old view, and new messages wait.
    closing: bool = false
    /// The process's messages that have not been delivered back to this node yet.
    pending: list<text> = []
    /// The number of membership events published in this round.
    position: int = 0
    /// The exchanges whose view is being saved, oldest first.
    unsavedViews: list<Stamp> = []
  }
  state in Exchanging, Blocked, Installing {
    reports: map<Node, Report> = {}
  }
  state in Exchanging, Blocked {
    /// The node whose part an administrator or fencer has chosen to continue.
    named: Node? = None
  }
  state in Blocked {
    reason: Reason = Nobody
  }
  state in Installing {
    next: View? = None
    ready: set<Node> = {}
    /// The cause to report if this node's process is evicted.
    cause: Cause = WasBehind
  }

  include groups/view-filter-decision

  // ---------------------------------------------------------------- the exchange

  routine publish(event: Event) {
    position := position + 1
    emit Published(position: Position(at: at, position: position), event: event)
  }

  /// Starts an exchange, and discards the messages of the previous one.
  routine startExchange() {
    become Exchanging
    reports := {}
    named := None
    next := None
    ready := {}
    report()
  }

  /// Multicasts this node's report, once both the ring and its quorum result are known.
  routine report() {
    when verdict is Some(quorate) else "the ring's quorum is not known yet"
    emit FilterSend(message: State(Report(at, incarnation, standing, view, company, memory, quorate, steady)))
  }

  /// Decides the exchange once all members have reported. `ExchangeDecided` only serves logs and monitors: its `foreign` lists the dirty
  /// nodes outside this node's part.
  routine decideExchange() {
    when members subset keys(reports) else "some members have not reported"
    match outcome() {
      Waits(why) => {
        emit ExchangeDecided(at: at, foreign: foreign())
        if phase != Blocked or why != reason { publish(Blocks(why)) }
        become Blocked
        reason := why
      }
      Goes(coming) => {
        cause := whyNot()
        become Installing
        next := Some(coming)
        ready := {}
        memory := Some(
          Memory(
            view: coming.id,
            members: keys(coming.members),
            included: get(coming.members, self) == Some(incarnation)
          )
        )
        emit ExchangeDecided(at: at, foreign: foreign())
        if config.awaitsSaves {
          unsavedViews := append(unsavedViews, at)
          emit AwaitSave(owner: "ViewFilter", number: 0)
        } else {
          emit FilterSend(message: Ready(at))
        }
      }
    }
  }

  on SaveEnded(owner) {
    when owner == "ViewFilter" and unsavedViews != [] else "another machine waits for it"
    if unsavedViews[0] == at { emit FilterSend(message: Ready(unsavedViews[0])) }
    unsavedViews := drop(unsavedViews, 1)
  }

  routine installOrEvict(coming: View) {
    become Stable
    if get(coming.members, self) == Some(incarnation) {
      view := Some(coming)
      standing := Active
      company := members
      steady := verdict == Some(true)
      publish(Installs(coming))
      for body in pending { emit FilterSend(message: App(view: coming.id, body: body)) }
    } else if standing == Active {
      standing := Evicted
      publish(Evicts(coming, cause))
      dropPending()
    }
  }

  /// Reports the pending messages as dropped.
  routine dropPending() {
    if pending != [] { emit Dropped(bodies: pending) }
    pending := []
  }

  // ---------------------------------------------------------------- inputs: the ring, and quorum

  on start {
    when config.enabled else "this node has no group with views"
    incarnation := incarnation + 1
  }

  on FilterTransitional(members: along) {
    when config.enabled else "this node has no group with views"
    closing := true
    // The transitional configuration of a first ring may be empty.
    company := company & (along + { self })
  }

  on RingInstalled(ring, members: installed) {
    when config.enabled else "this node has no group with views"
    steady := steady and verdict == Some(true)
    verdict := None
    at := Stamp(ring: ring, round: 0)
    members := match config.participants {
      None => installed
      Some(all) => installed & all
    }
    closing := false
    position := 0
    publish(Nodes(installed))
    if early is Some(result) and result.ring == ring { recordQuorum(result.quorate) }
    startExchange()
  }

  on Quorum(ring, quorate) {
    early := Some(EarlyQuorum(ring: ring, quorate: quorate))
    when ring == at.ring else "of another ring"
    let before = verdict
    recordQuorum(quorate)
    if verdict != before and (phase == Exchanging or phase == Blocked) { report() }
  }

  routine recordQuorum(ringQuorate: bool) {
    let quorate = ringQuorate and mostTakePart()
    verdict := Some(quorate)
    early := None
    steady := steady and quorate
    publish(QuorumIs(quorate))
  }

  /// Any two quorums must share a node that stores views, so a majority of the participants is required too.
  fn mostTakePart(): bool = match config.participants {
    None => true
    Some(all) => 2 * size(members) > size(all)
  }
  fn takesPart(peer: Node): bool = match config.participants {
    None => true
    Some(all) => peer in all
  }

  on FilterDeliver(message, from: peer) {
    when takesPart(peer) else "the sender is not a participant"
    match message {
      State(r) => receiveReport(peer, r)
      Ready(stamp) => receiveReady(peer, stamp)
      Named(stamp, who) => receiveWinner(stamp, who)
      Enters => nextRound()
      Leaves(which) => {
        if peer == self and which == incarnation { completeLeave() }
        nextRound()
      }
      App(id, body) => receiveMessage(peer, id, body)
    }
  }

  /// Completes this process's leave. A process that was evicted in the meantime stays evicted.
  routine completeLeave() {
    if standing != Evicted {
      standing := Left
      dropPending()
    }
    emit Gone
  }

  routine receiveReport(peer: Node, r: Report) {
    when r.at == at else "the message belongs to another exchange"
    when phase == Exchanging or phase == Blocked else "decided"
    reports[peer] := r
    decideExchange()
  }

  routine receiveReady(peer: Node, stamp: Stamp) {
    when stamp == at else "the message belongs to another exchange"
    when phase == Installing else "not asked"
    ready := ready + { peer }
    if members subset ready {
      if next is Some(coming) { installOrEvict(coming) }
    }
  }

  routine receiveWinner(stamp: Stamp, who: Node) {
    when stamp == at and phase == Blocked else "no decision is pending"
    when match get(reports, who) {
      None => false
      Some(r) => r.standing == Active or r.standing == Clean and active() == {}
    }
      else "the named node has no state to continue from"
    named := Some(who)
    decideExchange()
  }

  /// Starts another exchange on the same ring, because a process entered or left.
  routine nextRound() {
    when members != {} else "there is no ring yet"
    at := at with { round: at.round + 1 }
    position := 0
    startExchange()
  }

  routine receiveMessage(peer: Node, id: ViewId, body: text) {
    when phase == Stable and standing == Active else "no view is open"
    when match view {
      None => false
      Some(v) => v.id == id
    }
      else "sent in another view"
    if peer == self { pending := drop(pending, 1) }
    emit Received(view: id, body: body, from: peer)
  }

  // ---------------------------------------------------------------- inputs: the process, and the administrator

  on ToGroup(body) {
    if standing == Evicted or standing == Left {
      emit Dropped(bodies: [body])
    } else {
      pending := append(pending, body)
      match view {
        Some(v) where phase == Stable and not closing => emit FilterSend(message: App(view: v.id, body: body))
        _ => ignore "it waits for the next view"
      }
    }
  }

  on LeaveGroup {
    when standing == Clean or standing == Active else "it is not in the group"
    emit FilterSend(message: Leaves(incarnation))
  }

  /// A process that returns with state is dirty. It forms a part of its own, since it may have missed messages. It was not a member of
  /// any view stored after its own.
  on RejoinWithState(known: id) {
    when standing == Left else "only a process that left can rejoin"
    standing := Active
    match view {
      Some(v) where v.id == id => ignore "the view that this node knows"
      _ => view := Some(View(id, members: {}, joined: {}, left: {}))
    }
    if memory is Some(m) and later(m.view, id) { memory := Some(m with { included: false }) }
    company := { self }
    steady := false
    emit FilterSend(message: Enters)
  }

  on Restarted {
    incarnation := incarnation + 1
    standing := Clean
    view := None
    company := {}
    steady := false
    dropPending()
    emit FilterSend(message: Enters)
  }

  on NameWinner(winner: who) {
    when phase == Blocked else "nothing is blocked here"
    emit FilterSend(message: Named(at, winner: who))
  }
}
