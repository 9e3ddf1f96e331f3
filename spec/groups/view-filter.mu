/// Virtual synchrony over extended virtual synchrony: a filter between the ring and groups of stateful processes.
///
/// Extended virtual synchrony merges partitions, but replicated state cannot be merged. A process is *dirty* if it has state, and
/// *clean* otherwise. Its *company* is the set of nodes that were with it in every ring since its view was installed. Dirty processes
/// with the same view and company form a *part*. At most one part continues, clean processes join it, and all other dirty processes are
/// evicted and must restart. If no part can be chosen safely, the group blocks and reports why. A *lineage* is a sequence of views that
/// continue one state, numbered by *generation*. A dirty process of another lineage is *superseded*: it stays out, but keeps its state.
///
/// A dirty process has the standing `Active`. An *incarnation* is one start of a process. A *round* is one exchange of reports on a ring,
/// and a *stamp* is a ring id with a round number.
///
/// Messages. Filters multicast `GroupMessage`s: `State` (a node's report), `Ready` (the next view is stored), `Named` (an
/// administrator's choice of part), `Down` (fenced nodes), `Enters`, `Resigns`, `Leaves` and `App` (application data). The signals are declared in
/// `groups/view-filter-messages`.
///
/// Each group has a `Filter` of its own. A normal run:
///
/// 1. A ring is installed, or a process enters or leaves. The filter enters `Reporting`.
/// 2. Once it knows whether the ring is quorate, each node multicasts `State`. The report carries that result, so all members decide at
///    the same point of the total order.
/// 3. With all reports delivered, each node computes the outcome (`groups/view-filter-decision`). It enters `Halted` or `Storing`.
///    There it stores the next view as soon as it may (`groups/view-filter-authority`), and multicasts `Ready`.
/// 4. When every `Ready` is delivered, each node installs the view or evicts its process, and enters `Running`.
///
/// Invariants. `groups/properties` states VS1 to VS11: in short, all dirty processes of a view come from one previous view,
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
/// - A node takes part in a further group from the first message of that group on a ring. All members deliver that message at the same
///   point, so they count the same rounds. A group without processes costs nothing on later rings, but its stored view stays.
/// - A lineage is identified by the stamp of its first view. A node id and incarnation would not do, because a node may start two
///   lineages in one incarnation. If an administrator chooses a part although a later view exists, that part starts a new lineage.
///
/// Limits. Incarnation numbers come from a counter on disk, and are not random. Unlike dlm_controld, the filter never chooses a part by
/// its size, because size alone is not safe. No view is installed without quorum. State transfer is left to the application, and starts
/// at the view that lists a process in `joined`. A loss of quorum without a new ring or round takes effect with the next one. A
/// paused node is treated as a slow one.

use totem/types: Ring, Stamp, View, Standing, Memory, Report
use groups/view-filter-decision: Exchange, departuresFrom, foreignTo, isEligible, mustDiscard, outcomeOf, supersededBy,
  whyNot
use groups/view-filter-messages: Reason, Cause, Departure, FilterSend, FilterDeliver, FilterTransitional, RingInstalled,
  Quorum, NodesDown, NameWinner, Event, Position, Published, ExchangeDecided, EarlyQuorum, mostViewGroups
use groups/view-filter-state: Filter, FilterStage, UnsavedView, newFilter

machine ViewFilter {
  config {
    /// Whether this node has a first group, in which it takes part from its start.
    enabled: bool = false
    /// The name of the first group. A stored view stays with its name when this changes.
    firstName: text = ""
    /// Whether this node takes part in further groups.
    opens: bool = false deployed true
    /// The nodes that take part in the exchange, with or without a process. The default is every node of the ring.
    participants: set<Node>? = None
    /// Whether a process is in the first group from the start of the node. Otherwise it joins explicitly.
    present: bool = true
    /// Whether at most one partition can be quorate. If not, as with two_node, a group blocks while a member of its latest view is
    /// absent, until `NodesDown` or `NameWinner`.
    uniqueQuorum: bool = true
    /// Whether the node has a CIB, and whether a view then waits for fencing (see `groups/view-filter-authority`).
    hasCib: bool = false
    awaitsFencing: bool = true
    /// Whether `Ready` waits for the save of its view (see `totem/saves`).
    awaitsSaves: bool = false deployed true
  }
  require match config.participants {
    None => true
    Some(all) => self in all
  }
    else "this node is not one of those that take part in views"

  /// The phase follows the stage of the first group.
  phases Waiting, Exchanging, Installing, Stable, Blocked

  durable {
    /// The latest incarnation of any group's process.
    incarnation: int = 0
    /// The last view that an exchange of the first group decided on this node, whether or not it was installed.
    memory: Memory? = None
    /// The name of the group that `memory` belongs to.
    memoryOwner: text = ""
    /// The same for all other groups.
    memories: map<text, Memory> = {}
  }
  state {
    filters: map<text, Filter> =
      if config.enabled then { "": newFilter(Ring(rep: self, seq: 0), if config.present then Clean else Left) } else {}
    /// The current ring, all its nodes, and those that take part.
    filterRing: Ring = Ring(rep: self, seq: 0)
    ringNodes: set<Node> = {}
    members: set<Node> = {}
    /// Whether the current ring is quorate, or `None` while that is unknown.
    verdict: bool? = None
    /// A quorum result that arrived before its ring.
    early: EarlyQuorum? = None
    /// True between the transitional and the regular configuration. Deliveries still belong to the old view, and new messages wait.
    closing: bool = false
    /// The exchanges whose view is being saved, oldest first.
    unsavedViews: list<UnsavedView> = []
    /// The absent nodes that are known on this ring to be fenced or shut down.
    downNodes: set<Node> = {}
    /// Unless quorum is unique: the groups whose latest view this daemon has stored. A rival cannot have continued such a view, because
    /// it would have had to fence this node first.
    witnessedGroups: set<text> = {}
  }

  include groups/view-filter-process

  // ---------------------------------------------------------------- the first group, as properties read it

  fn firstFilter(): Filter = get(filters, "") ?? newFilter(Ring(rep: self, seq: 0), Left)
  fn standing(): Standing = firstFilter().standing
  fn view(): View? = firstFilter().view
  fn company(): set<Node> = firstFilter().company
  fn pending(): list<text> = firstFilter().pending
  fn reason(): Reason = if firstFilter().stage is Halted(why) then why else Nobody

  routine enter(group: text, stage: FilterStage) {
    filters[group].stage := stage
    when group == "" else "it is a further group"
    match stage {
      Reporting => become Exchanging
      Halted(_) => become Blocked
      Storing(_, _, _, _) => become Installing
      _ => become Stable
    }
  }

  // ---------------------------------------------------------------- the exchange

  fn memoryOf(group: text): Memory? = if group == "" then memory else get(memories, group)
  routine remember(group: text, latest: Memory) {
    if group == "" { memory := Some(latest) } else { memories[group] := latest }
  }

  fn isUndecided(group: text): bool = filters[group].stage == Reporting or filters[group].stage is Halted(_)

  routine publish(group: text, event: Event) { publishWith(group, event, {}) }
  routine publishWith(group: text, event: Event, departures: map<Node, Departure>) {
    filters[group].position := filters[group].position + 1
    let position = Position(at: filters[group].exchange.at, position: filters[group].position)
    emit Published(position, event, group, departures, down: downNodes)
  }

  /// Starts an exchange, and discards the messages of the previous one.
  routine startExchange(group: text, named: Node?) {
    enter(group, Reporting)
    filters[group].postponed := None
    filters[group].exchange := Exchange(at: filters[group].exchange.at, named: named)
    reportDown(group)
    report(group)
  }

  /// Starts another exchange on the same ring, because a process entered or left, or an administrator has chosen.
  routine nextRound(group: text, named: Node?) {
    when members != {} else "there is no ring yet"
    filters[group].exchange.at.round := filters[group].exchange.at.round + 1
    filters[group].position := 0
    startExchange(group, named)
  }

  /// Multicasts this node's report, once both the ring and its quorum result are known.
  routine report(group: text) {
    when verdict is Some(quorate) else "the ring's quorum is not known yet"
    let f = filters[group]
    let mine = Report(f.exchange.at, f.incarnation, f.standing, f.view, f.company, memoryOf(group), quorate, f.steady)
    emit FilterSend(message: State(mine), group)
  }

  routine reportDown(group: text) {
    when not config.uniqueQuorum and downNodes != {} and isUndecided(group) else "no decision depends on an absent node"
    emit FilterSend(message: Down(filters[group].exchange.at, downNodes, group in witnessedGroups), group)
  }

  /// Decides the exchange once all members have reported. `ExchangeDecided` only serves logs and monitors.
  routine decideExchange(group: text) {
    let x = filters[group].exchange
    when members subset keys(x.reports) else "some members have not reported"
    emit ExchangeDecided(at: x.at, foreign: foreignTo(x, self), group)
    match outcomeOf(x, config.uniqueQuorum) {
      Waits(why) => {
        if filters[group].stage != Halted(why) { publish(group, Blocks(why)) }
        enter(group, Halted(why))
      }
      Goes(coming) => {
        enter(group, Storing(coming, {}, whyNot(x, self), supersededBy(x, coming)))
        filters[group].exchange := Exchange(at: x.at, reports: x.reports)
        if x.named == None { storeWhenPermitted(group, coming) } else { storeView(group, coming) }
      }
    }
  }

  include groups/view-filter-authority

  routine installOrEvict(group: text, coming: View, cause: Cause, departures: map<Node, Departure>) {
    filters[group].resigned := {}
    let included = get(coming.members, self) == Some(filters[group].incarnation)
    if included { releaseWithheld(group) }
    let f = filters[group]
    if included {
      filters[group] := f with { view: Some(coming), standing: Active, company: members, steady: verdict == Some(true) }
      publishWith(group, Installs(coming), departures)
      for body in f.pending { emit FilterSend(message: App(view: coming.id, body: body), group) }
    } else if f.standing == Active and mustDiscard(f.view, coming, cause) {
      filters[group].standing := Evicted
      publish(group, Evicts(coming, cause))
      dropPending(group)
    } else if f.standing == Active {
      publish(group, Blocks(Superseded))
    }
  }

  // ---------------------------------------------------------------- inputs: the ring, quorum and fencing

  on start {
    when config.enabled or config.opens else "this node has no group with views"
    incarnation := incarnation + 1
    if config.enabled { filters[""].incarnation := incarnation }
    if memory is Some(m) and memoryOwner != "" {
      memories[memoryOwner] := m
      memory := None
    }
    if config.firstName in memories { memory := Some(memories[config.firstName]) }
    memories := memories - { config.firstName }
    memoryOwner := config.firstName
  }

  /// Begins to take part in a further group.
  routine open(group: text) {
    when group not in filters and group != "" and config.opens else "the group is known, or cannot be opened"
    filters[group] := newFilter(filterRing, Left) with { incarnation: incarnation }
    if members != {} { beginRing(group) }
  }

  routine beginRing(group: text) {
    filters[group].exchange.at := Stamp(ring: filterRing, round: 0)
    filters[group].position := 0
    publish(group, Nodes(ringNodes))
    if verdict is Some(quorate) { noteQuorum(group, quorate) }
    startExchange(group, None)
  }

  on FilterTransitional(members: along) {
    when config.enabled or config.opens else "this node has no group with views"
    closing := true
    // The transitional configuration of a first ring may be empty.
    for group, f in filters { filters[group].company := f.company & (along + { self }) }
  }

  on RingInstalled(ring, members: installed) {
    when config.enabled or config.opens else "this node has no group with views"
    filters := {
      group: f with { steady: f.steady and verdict == Some(true) }
      for group, f in filters
      where group == "" or f.standing != Left
    }
    filterRing := ring
    ringNodes := installed
    members := installed & (config.participants ?? installed)
    closing := false
    downNodes := {}
    unfencedNodes := None
    verdict := None
    if early is Some(result) and result.ring == ring { recordQuorum(result.quorate) }
    for group in keys(filters) { beginRing(group) }
  }

  on Quorum(ring, quorate) {
    early := Some(EarlyQuorum(ring: ring, quorate: quorate))
    when ring == filterRing else "of another ring"
    let before = verdict
    recordQuorum(quorate)
    for group in keys(filters) {
      noteQuorum(group, verdict == Some(true))
      if verdict != before and isUndecided(group) { report(group) }
    }
  }

  routine recordQuorum(ringQuorate: bool) {
    verdict := Some(ringQuorate and mostTakePart())
    early := None
  }
  routine noteQuorum(group: text, quorate: bool) {
    filters[group].steady := filters[group].steady and quorate
    publish(group, QuorumIs(quorate))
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

  on NodesDown(nodes) {
    when (config.enabled or config.opens) and not nodes - ringNodes subset downNodes
      else "no group can wait for these nodes"
    downNodes := downNodes + (nodes - ringNodes)
    for group in keys(filters) {
      if verdict is Some(quorate) { publish(group, QuorumIs(quorate)) }
      reportDown(group)
    }
    reviewPostponed()
  }

  on NameWinner(winner: who, group) {
    when get(filters, group) is Some(f) and (f.stage is Halted(_) or contenders(f.stage) != {})
      else "nothing is blocked here"
    when isEligible(f.exchange, who) or who in contenders(f.stage) else "the named node has no state to continue from"
    emit FilterSend(message: Named(f.exchange.at, winner: who), group)
  }

  /// The nodes among which an administrator can choose although a view is installed.
  fn contenders(stage: FilterStage): set<Node> = match stage {
    Running(_, nodes, superseded) where superseded != {} => nodes + superseded
    _ => {}
  }

  // ---------------------------------------------------------------- inputs: the other filters

  on FilterDeliver(message, from: peer, group, stable) {
    when takesPart(peer) else "the sender is not a participant"
    if size(filters) < 2 * mostViewGroups { open(group) }
    when group in filters else "this node does not take part in the group"
    match message {
      State(r) => receiveReport(group, peer, r)
      Ready(stamp) => receiveReady(group, peer, stamp)
      Named(stamp, who) => receiveWinner(group, stamp, who)
      Down(stamp, nodes, witnessed) => receiveDown(group, stamp, nodes, witnessed)
      Enters => nextRound(group, None)
      Resigns(which) => noteResignation(group, peer, which)
      Leaves(which) => {
        if peer == self and which == filters[group].incarnation { completeLeave(group) }
        nextRound(group, None)
      }
      App(id, body) => receiveMessage(group, peer, id, body, stable)
    }
  }

  routine noteResignation(group: text, peer: Node, which: int) {
    when filters[group].view is Some(v) and get(v.members, peer) == Some(which)
      else "the process is not in this node's view"
    filters[group].resigned := filters[group].resigned + { peer }
  }

  routine receiveReport(group: text, peer: Node, r: Report) {
    when r.at == filters[group].exchange.at else "the message belongs to another exchange"
    when isUndecided(group) else "decided"
    filters[group].exchange.reports[peer] := r
    decideExchange(group)
  }

  routine receiveReady(group: text, peer: Node, stamp: Stamp) {
    when stamp == filters[group].exchange.at else "the message belongs to another exchange"
    when filters[group].stage is Storing(coming, before, cause, superseded) else "not asked"
    let ready = before + { peer }
    if members subset ready {
      enter(group, Running(coming.id, keys(coming.members), superseded))
      let departures = departuresFrom(filters[group].exchange, coming, filters[group].resigned)
      filters[group].exchange := Exchange(at: stamp)
      installOrEvict(group, coming, cause, departures)
    } else {
      enter(group, Storing(coming, ready, cause, superseded))
    }
  }

  routine receiveWinner(group: text, stamp: Stamp, who: Node) {
    let f = filters[group]
    when stamp == f.exchange.at else "no decision is pending"
    if who in contenders(f.stage) {
      nextRound(group, Some(who))
    } else if f.stage is Halted(_) and isEligible(f.exchange, who) {
      filters[group].exchange.named := Some(who)
      decideExchange(group)
    }
  }

  routine receiveDown(group: text, stamp: Stamp, nodes: set<Node>, witnessed: bool) {
    let x = filters[group].exchange
    when stamp == x.at and isUndecided(group) else "no decision is pending"
    filters[group].exchange := x with {
      down: x.down + nodes,
      witnessed: x.witnessed + (if witnessed then nodes else {})
    }
    decideExchange(group)
  }
}
