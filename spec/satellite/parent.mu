/// The parent: a ring member that relays process group (CPG) traffic to and from satellites, which are nodes outside the ring.
///
/// The parents form a replicated state machine. They apply the same messages (`ParentMessage`, in `satellite/messages`) in the ring's
/// total order, so all of them have the same table of satellites (`known`) and compute the same parent for each. Without quorum, a parent
/// neither claims nor serves satellites. The messages between a parent and a satellite are in `satellite/satellite`.
///
/// Vocabulary:
///
/// - A `SequenceNumber` is a position in the ring's total order.
/// - An *epoch* identifies a session between a parent and a satellite. It is the sequence number at which the parent's claim was
///   delivered, and acts as a fencing token: a satellite accepts only increasing epochs.
/// - A `NumberedMessage` is a message from a satellite, and an *incarnation* is one run of a satellite's daemon.
/// - The *replay buffer*, or log, holds a bounded number of recent events. It is replayed to a satellite that changes its parent.
///
/// A normal run:
///
/// 1. On a new ring, each parent multicasts a summary of its state (`SyncSummary`). If the summaries differ, the parent with the latest
///    state sends its table (`TablePart`). With quorum, the parents enter `Acting`.
/// 2. Each satellite without a parent is assigned to one (`AssignedTo`). That parent multicasts `Claim` for a batch of satellites.
/// 3. When the claim is delivered (`Claimed`), the parent sends `Hello` to the satellite, which answers with `OutboxReport` and
///    `Welcome`.
/// 4. The parent multicasts `Bind`. When that is delivered (`Held`), it sends the satellite the log entries that it missed, or else a
///    snapshot (`GroupSnapshot`).
/// 5. The parent forwards the traffic of the satellite's groups (`Downstream`, `Relayed`), and multicasts the satellite's messages
///    (`Upstream`, then `SatelliteMulticast`). Every parent delivers those to its local CPG service as if the satellite were a ring
///    member.
/// 6. If the connection breaks, the parent multicasts `Unbind`, and the next parent tries. When all have failed, the satellite is lost,
///    and its processes leave their groups.
///
/// Invariants, with their property names. `SatelliteRules` (satellite/models/satellite) declares the first five, and derived models such
/// as `Satellites32` and `SatellitesPart` check them. The specs reference page has the full list, SAT1 to SAT12.
///
/// - Parents at the same sequence number agree on the owner of each satellite (`agreed`), and each session stems from a claim
///   (`claimed`).
/// - Only the owner serves a satellite (`serves`), and only with quorum (`quorate`).
/// - Messages are delivered at most once (`once`), and in each sender's order (`inOrder`).
/// - A satellite misses no message without being notified of a gap (`unbroken`).
/// - The log and the number of claims in progress are bounded (`bounded`).
/// - Liveness: a satellite that loses its parent gets another (`adopted`, in `SatellitesAdopted`).
///
/// There may be thousands of satellites. Only a new ring, a reload, a command and the timer `retryTimer` iterate over all of them.
///
/// This file has the state, and dispatches the parents' messages. The other handlers are in these parts, in satellite/parent/:
///
/// - `sync`: the state exchange on a new ring, and changes of quorum.
/// - `ownership`: the assignment, claiming and binding of satellites, and retries of absent ones.
/// - `sessions`: this parent's connections to its satellites.
/// - `replay-buffer`: the log, and the forwarding of group traffic.
/// - `commands`: reloads and operator commands.
/// - `legacy`: coexistence with parents that use the earlier protocol.

use totem/types: Ring, GroupPid, Payload, SyncDone, Deliver, Straggling, Transitional, Regular
use totem/sync: Turn, Activate
use votequorum/messages: QuorumChanged
use satellite/satellite: Place, Saying, Debt, Stamp, Processes, Steering, earlier, changed, isChange, isRepeated,
  furthest, Hello, Welcome, Taken, Down, Relayed, Roster, Mark, Release, Up, Owes, Leaving, Ahead, Lost, Adopted,
  Orphaned, SatelliteLost, SatelliteLeft, Linked, Unlinked, SatelliteIdTaken, OlderParent, SatellitesReloaded,
  SteerSatellites, SatellitesSteered
use satellite/event-log: Directory, News, Entry, groupsOf, ownIn, nodesIn, withOwn, processesIn, byGroups, groupOf,
  carried, weightOf, countUpTo, isFor
use satellite/placement: Room, unlimited, withRoom, choice, better
use satellite/command-checks: objection
use satellite/messages: Whose, Known, Knowledge, Stance, Report, Arrival, Tell, Told, knowsLastResort, uncounted,
  unknown, parentOf, furthestOf, inParts

/// A connection to a satellite that this parent has claimed. `incarnation` and `last` come from its `Welcome` (`incarnation` is 0 until
/// then). `outbox` holds its `OutboxReport` until the `Welcome` arrives.
type Session = { bond: Place, life: int, last: Place?, debt: Debt? }

/// The first index on a new ring, until the parents have exchanged their state. A fragmented message that was begun on the previous ring
/// is completed on the new one, but delivered only by the nodes that came from that ring. Parents report only after such messages, so
/// until all have reported, their counts may differ: indices are negative, and each `SequenceNumber` names its `part`.
const unsynchronised: int = -1_000_000_000

/// A table without satellites.
const nothing: Knowledge = Knowledge(known: {}, prefers: {}, drained: {})

machine Parent {
  config {
    /// The satellites, each with its preferred parents, the most preferred first.
    satellites: map<Node, list<Node>>
    /// The parents and their capacities. Reports of other members are not waited for. If empty, every member is a parent without limit.
    parents: map<Node, int> = {}
    /// The limit on satellites that this parent has claimed and not yet bound.
    window: int = 128
    /// How many absent satellites each parent tries per period of `retryTimer`, on average. With more absent, each is tried less often.
    retries: int = 20
    /// The limit on entries in the log.
    history: int = 8_000
    /// The limit on payload bytes in the log.
    weight: int = 2_097_152
    /// After this many entries, or a quarter of `weight`, satellites get a `Watermark`, so that an idle one's position stays within the
    /// log.
    mark: int = 2_000
  }

  /// `Waiting`: the parents are exchanging their state. `Acting`: that is complete, with quorum. `Idle`: it is complete, without
  /// quorum.
  phases Waiting, Acting, Idle
  state {
    /// The current ring.
    ring: Ring = Ring(rep: self, seq: 0)
    /// Its members. They never include satellites.
    members: set<Node> = {}
    /// The index of the current `SequenceNumber`. It counts the parents' messages and the events for the log.
    index: int = 0
    /// The `part` of the current `SequenceNumber`: the lowest id in `transitionalSet`, from a transitional configuration until the next
    /// state exchange ends.
    part: Node? = None
    /// While `part` is set, the nodes that have delivered the same messages as this one.
    alike: set<Node> = {}
    /// True between a transitional configuration and the next ring.
    ending: bool = false
    /// The message now being delivered is not delivered by all members.
    straggling: bool = false
    /// An offset added to the ring's sequence number in each `SequenceNumber`. Ring ids restart if the members lose their stored state,
    /// but satellites accept only increasing epochs (see `raiseRingOffset`).
    lead: int = 0
    /// The local votequorum's verdict. Decisions use `quorum()` instead.
    quorate: bool = false
    /// Identifies the current state exchange on this ring: 0 for the first, otherwise the index at which it began.
    round: int = 0
    /// The value of `config.parents` in this parent's report, or `None` if it has not reported in this round.
    offered: map<Node, int>? = None
    /// The parents' reports in this round.
    reports: map<Node, Stance> = {}
    /// Members that use the earlier protocol between parents.
    older: set<Node> = {}
    /// The latest sequence number at which this parent had the complete state of a quorate ring.
    at: Place = Place(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    /// The table is still as it was at `at`. The loss of quorum makes this false.
    intact: bool = false
    /// The sequence number of the latest log entry before this round, or `missedAt` if that is later. It is reported as `lastEventAt`.
    came: Place = Place(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    /// The latest point at which satellites may have missed an event since this parent was last `Acting`. Other parents learn of it
    /// through `lastEventAt`.
    lapsed: Place? = None

    /// Replicated: the owner and state of each satellite.
    known: map<Node, Known> = { s: unknown() for s, _ in config.satellites }
    /// Replicated: each satellite's preferred parents.
    prefers: map<Node, list<Node>> = config.satellites
    /// Replicated: the parents that an operator has drained.
    drained: set<Node> = {}
    /// The satellites in this node's own configuration.
    configured: map<Node, list<Node>> = config.satellites
    /// Satellites that a reload removed from `configured`, but that are still in `known`.
    unlisted: set<Node> = {}

    /// The satellites that this parent has claimed or holds.
    sessions: map<Node, Session> = {}
    /// Those of them that are up to date, and receive each new log entry.
    open: set<Node> = {}
    /// Those of them that sent `OutboxReport`, and so understand `Relayed`.
    stamping: set<Node> = {}
    /// Satellites that are moving to another parent. Their connections stay open until that parent's claim has ended, so that a move
    /// does not leave them without a parent.
    parting: set<Node> = {}

    /// The log of recent events, oldest first.
    news: list<Entry> = []
    /// The payload bytes in the log.
    weight: int = 0
    /// The number of entries logged since the last `Watermark`.
    unmarked: int = 0
    /// Their payload bytes.
    unmarkedWeight: int = 0
    /// The latest sequence number that the log no longer covers.
    dropped: Place = Place(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    /// The process group membership of all members and satellites.
    directory: Directory = Directory(byNode: {}, byGroup: {})
    /// The processes that members list during the synchronisation of the CPG service.
    listed: Processes = {}
    /// For each satellite, the latest of its messages that was delivered on this node, to suppress duplicates.
    delivered: map<Node, Stamp> = {}
    /// The ids of local operator commands that await their delivery.
    requests: set<int> = {}
  }
  state in Waiting {
    /// The parents whose reports are needed. The first report determines the set, so that it is the same on all parents.
    awaited: set<Node> = {}
    /// The parent whose table is being transferred.
    source: Node? = None
    /// The parts of that table that have arrived.
    incoming: Knowledge = nothing
  }
  state in Acting {
    /// For each parent, the number of satellites that are assigned to, claimed by or held by it.
    load: map<Node, int> = {}
    /// The reported capacities, without those of 0.
    capacity: map<Node, int> = {}
    /// Satellites that are assigned to this parent and not claimed yet.
    queue: list<Node> = []
    /// Satellites that this parent has claimed and not bound yet.
    pending: set<Node> = {}
    /// The absent satellite that was retried last. Only the parent with the lowest id drives retries, and uses this and the next two.
    cursor: Node? = None
    /// The number of passes over all absent satellites, modulo 4.
    sweep: int = 0
    /// The number of absent satellites that have returned since the last retry.
    found: int = 0
  }
  /// The period at which unreachable satellites are retried.
  timer again = 5s
  /// How long connection attempts that neither succeed nor fail may block the queue. Any progress restarts the timer; otherwise a slow
  /// parent would claim ever more satellites.
  timer stalled = 1s
  /// How long a partition must be without quorum before it regards the satellites as gone.
  timer grace = 10s

  /// The current sequence number.
  fn here(): Place = Place(ring: leading(), index: index, part: part)
  /// The ring id with `ringOffset` added. Without an offset it returns `ring` itself, so that stored `SequenceNumber`s share one value.
  fn leading(): Ring = if lead == 0 then ring else ring with { seq: ring.seq + lead }
  /// Whether counting the current delivery would make this parent's index differ from those of other members.
  fn uneven(): bool = straggling and index >= 0
  /// The sequence number of the newest log entry.
  fn latest(): Place = if size(news) == 0 then at else news[size(news) - 1].place
  /// The owner of a satellite. A satellite that is not in the table has none.
  fn whose(satellite: Node): Whose = (get(known, satellite) ?? unknown()).whose
  /// The load and capacity of each parent.
  fn room(): Room = Room(load: load, capacity: capacity)
  /// The parents that accept satellites.
  fn takers(): set<Node> = keys(capacity) - drained
  /// The drained parents, which as a last resort adopt a satellite that no other parent can reach or has capacity for. It would
  /// otherwise be lost, and perhaps fenced. All parents must decide alike, so the set is empty unless all of them support this rule.
  fn reserves(): set<Node> =
    if drained != {} and forall p, summary in reports: knowsLastResort(p, summary) then keys(capacity) & drained else {}
  /// The best parent that has free capacity and has not `tried` yet.
  fn nextParent(tried: set<Node>, preferred: list<Node>): Node? = match choice(room(), takers() - tried, preferred) {
    None => choice(room(), reserves() - tried, preferred)
    Some(parent) => Some(parent)
  }

  /// A transitional configuration begins. From here on, partitions may deliver different messages.
  on Transitional(members: survivors) {
    alike := if alike == {} then survivors else alike & survivors
    part := first(alike)
    ending := true
  }
  on Straggling(now) { straggling := now }
  /// A new ring is installed, and the state exchange begins.
  on Regular(ring: installed, members: all) {
    ring := installed
    members := all
    index := unsynchronised
    ending := false
    listed := {}
    older := {}
    regroup()
  }

  /// Begins a new round of the state exchange.
  routine regroup() {
    become Waiting
    came := if earlier(latest(), lapsed ?? latest()) then lapsed ?? at else latest()
    round := index
    offered := None
    reports := {}
    awaited := {}
    source := None
    incoming := nothing
    cancel again
    cancel stalled
    cancel grace
    abandonRequests()
  }

  /// The report follows the synchronisation of services, so that votequorum has decided for this ring.
  on SyncDone(ring: done) {
    when done == ring else "the message belongs to an earlier ring"
    round := 0
    report()
  }
  /// Multicasts the summary of this parent's state. For its own id in `openSessions`, see `supportsLastResort`.
  routine report() {
    offered := Some(config.parents)
    let most = get(config.parents, self) ?? (if config.parents == {} then unlimited else 0)
    let summary = Stance(
      quorate: quorate,
      at: at,
      intact: intact,
      heard: came,
      keeps: open + { self },
      capacity: most,
      parents: keys(config.parents),
      lead: lead
    )
    emit Tell(Brings(ring, round: round, stance: summary))
  }
  on QuorumChanged(quorate: now) {
    when now != quorate else "the quorum state is unchanged"
    quorate := now
    if offered is Some(_) { emit Tell(HasQuorum(now)) }
  }

  /// Collects the reports and the table of the state exchange.
  on Told(word: content, from) in Waiting {
    when not uneven() else "the message belongs to an earlier ring"
    index := index + 1
    match content {
      Brings(theirs, since, summary) => {
        when theirs == ring and since == round and source == None
          else "the report belongs to an earlier round, or is not needed"
        if reports == {} {
          awaited := if summary.parents == {} then members else members & summary.parents
        }
        reports[from] := summary
        compare()
      }
      Knows(theirs, since, some, complete) => {
        when theirs == ring and since == round and source == Some(from) else "the message belongs to an earlier round"
        incoming := some with { known: incoming.known + some.known, prefers: incoming.prefers + some.prefers }
        if complete { settle(reports[from], incoming) }
      }
      Standing(theirs, report) => {
        hearOlder(theirs, report, from)
        if source == None { compare() }
      }
      HasQuorum(now) => hearQuorum(from, now)
      _ => ignore "the message belongs to an earlier round, whose result is in the reports"
    }
  }

  /// Once all reports have arrived, ends the exchange if they show equal state. Otherwise the parent with the latest state sends its
  /// table.
  routine compare() {
    when reports != {} and awaited - older subset keys(reports) else "some reports are still missing"
    let best = furthestOf(reports)
    if members - older subset keys(reports) and forall _, one in reports: one.intact and one.at == reports[best].at {
      settle(reports[best], Knowledge(known: known, prefers: prefers, drained: drained))
    } else {
      source := Some(best)
      when best == self else "another parent has the latest state"
      let parts = inParts(keys(known))
      for i in indices(parts) {
        let some = Knowledge(known: known & parts[i], prefers: prefers & parts[i], drained: drained)
        emit Tell(Knows(ring, round: round, part: some, complete: i + 1 == size(parts)))
      }
    }
  }

  /// Ends the state exchange: adopts the table `all` of the parent that reported `best`, and enters `Acting` or `Idle`.
  routine settle(best: Stance, all: Knowledge) {
    if index < 0 { index := 0 }
    if not ending {
      alike := {}
      part := None
    }
    if quorum() { lead := max({ summary.lead for _, summary in reports } + { lead }) }
    // The local log cannot be continued if this parent missed events, or logged other events than the source of the table.
    if best.at != at or best.heard != came {
      forget()
      dropped := here()
    }
    for s in keys(known) + keys(all.known) {
      let ours = get(known, s) ?? unknown()
      let theirs = get(all.known, s) ?? unknown()
      // Local groups have missed messages of this satellite, so they must see its processes leave and join again.
      if theirs.told > ours.told or theirs.born != ours.born { show(s, {}) }
      show(s, theirs.own)
    }
    known := { s: k with { whose: kept(s, k.whose), tried: if k.gone then k.tried else {} } for s, k in all.known }
    prefers := all.prefers
    drained := all.drained & members
    if quorum() { begin(all.known) } else { end() }
  }

  /// A satellite keeps its owner across a state exchange only if that parent reported an open session with it.
  fn kept(satellite: Node, was: Whose): Whose = match was {
    Held(parent, _) where parent in keys(reports) and satellite in reports[parent].keeps => was
    _ => Nobodys
  }

  /// The ring is quorate if every report says so. All parents therefore see a change at the same sequence number.
  fn quorum(): bool = forall _, summary in reports: summary.quorate

  /// Records a change of quorum in the sender's report.
  routine hearQuorum(from: Node, now: bool) {
    when from in keys(reports) else "the message belongs to an earlier round"
    reports[from].quorate := now
  }

  /// Handles the report of a parent that uses the earlier protocol. The answer is a report in that protocol which denies quorum, so
  /// that the old parent releases its satellites and claims none.
  routine hearOlder(theirs: Ring, report: Report, from: Node) {
    when theirs == ring and report.at.index >= 0
      else "the report belongs to an earlier ring, or is another parent's answer"
    if older == {} {
      let never = report.at with { ring: report.at.ring with { seq: -1 }, index: -1 }
      emit Tell(Standing(ring, report: Report(quorate: false, at: never, heard: never, keeps: {}, known: {})))
    }
    older := older + { from }
    emit OlderParent(node: from)
  }

  /// Enters `Acting`: brings the remaining sessions up to date, and assigns the satellites that have no parent. `before` is the table
  /// with the claims that the state exchange interrupted.
  routine begin(before: map<Node, Known>) {
    become Acting
    // These entries were logged since this parent was last `Acting`, possibly on several rings, and have not been forwarded.
    let since = drop(news, countUpTo(news, at))
    let whole = not earlier(at, dropped)
    intact := true
    lapsed := None
    capacity := { p: summary.capacity for p, summary in reports where summary.capacity > 0 }
    load := { p: 0 for p, _ in reports }
    for s, session in sessions {
      if whose(s) != Held(parent: self, bond: session.bond) { release(s) }
    }
    for s in parting { release(s) }
    if whole {
      for entry in since { hand(entry, open) }
    }
    keep(Installed(ring, members: members, directory: directory), if whole then open else {})
    if not whole {
      for s in open { snapshot(s, true) }
    }
    for s, k in known {
      if k.whose is Held(parent, epoch) {
        load[parent] := load[parent] + 1
        // The connection broke after this parent's report.
        if parent == self and s not in open { emit Tell(Unbind(s, bond: epoch)) }
      }
    }
    for s, k in before {
      // The satellite may have accepted the interrupted claim, so that parent is preferred to any that is not configured for it.
      if k.whose is Claimed(parent, _) and known[s].tried == {} and s not in members {
        placeBy(s, prefers[s] + [parent])
      }
    }
    for s, k in known {
      if k.whose == Nobodys {
        // Absent satellites wait for the retry timer, since there may be thousands.
        if k.tried == {} { place(s) } else { retryLater() }
      }
    }
    // Satellites that a drained parent adopted move on if another parent has become available.
    if reserves() != {} {
      for s, k in known {
        if k.whose is Held(_, _) and parentOf(k.whose) ?? self in drained { moveOn(s) }
      }
    }
    claim()
    announce()
  }

  /// Enters `Idle`, and releases all satellites so that a quorate partition can claim them. Quorum may return soon, so their processes
  /// leave the local groups only when `grace` expires.
  routine end() {
    become Idle
    intact := false
    for s in keys(sessions) + parting { release(s) }
    known := { s: k with { whose: Nobodys } for s, k in known }
    abandonRequests()
    arm grace
  }
  /// Quorum has not returned in time, so the processes of all satellites leave the local groups.
  on grace in Idle {
    for s in keys(known) { show(s, {}) }
    known := { s: k with { tried: {}, own: {}, gone: true } for s, k in known }
    lapse()
  }
  ignore grace in Waiting, Acting because "a state exchange has begun since"

  /// Without quorum, only the messages that can restart the state exchange are applied.
  on Told(word: content, from) in Idle {
    when not uneven() else "the message belongs to an earlier ring"
    index := index + 1
    match content {
      HasQuorum(now) => {
        hearQuorum(from, now)
        // The grace period may have expired on some parents only, so they exchange their state again.
        if quorum() { startOver() }
      }
      Regroup => startOver()
      Standing(theirs, report) => hearOlder(theirs, report, from)
      _ => ignore "without quorum nothing is decided"
    }
  }
  /// Repeats the state exchange on the same ring.
  routine startOver() {
    regroup()
    report()
  }

  /// Delivers the joins and leaves that bring the local CPG service's view of a satellite's processes to `now`.
  routine show(satellite: Node, now: set<GroupPid>) {
    let was = ownIn(directory, satellite)
    when was != now else "they know"
    for p in was - now {
      emit Deliver(payload: ProcLeave(p.group, p.pid, NodeDown), from: satellite)
    }
    for p in now - was { emit Deliver(payload: ProcJoin(p.group, p.pid), from: satellite) }
    directory := withOwn(directory, satellite, now)
  }

  /// The replicated state machine: every parent applies each message at the same sequence number.
  on Told(word: content, from) in Acting {
    when not uneven() else "the message belongs to an earlier ring"
    index := index + 1
    at := here()
    match content {
      Says(s, incarnation, numbered) => hearSaying(s, incarnation, numbered)
      Claim(satellites) => for s in satellites { claimed(s, from) }
      Binds(s, epoch, handshake) where whose(s) == Claimed(parent: from, bond: epoch) => bound(
        s,
        from,
        epoch,
        handshake
      )
      Unbind(s, epoch) where has(from, s, epoch) => {
        if whose(s) is Held(_, _) { emit Orphaned(satellite: s) }
        known[s].tried := known[s].tried + { from }
        settled(s)
        place(s)
      }
      Parts(s, epoch) where has(from, s, epoch) => {
        free(s)
        known[s] := known[s] with { tried: members, gone: true }
        emit SatelliteLeft(satellite: s)
        retryLater()
      }
      Overtakes(s, epoch, reached) where has(from, s, epoch) and part == None => overtake(s, reached)
      Retry(satellites, thorough) => for s in satellites { retry(s, thorough) }
      Lists(theirs) => {
        for s, parents in theirs { enlist(s, parents) }
        if from == self { revoke({ s for s, _ in theirs where get(configured, s) == None }) }
      }
      Unlists(satellites) => {
        for s in satellites { unlist(s) }
        if from == self { revoke({ s for s in satellites where get(configured, s) != None }) }
      }
      Steers(request, command) => steer(request, command, from)
      HasQuorum(now) => {
        hearQuorum(from, now)
        if not quorum() { end() }
      }
      Regroup => startOver()
      Standing(theirs, report) => hearOlder(theirs, report, from)
      _ => ignore "the message belongs to an earlier round or an earlier session"
    }
    if intact and content != Regroup { claim() }
  }

  /// Whether the parent has claimed or holds the satellite under this epoch.
  fn has(parent: Node, satellite: Node, epoch: Place): bool =
    whose(satellite) in { Claimed(parent: parent, bond: epoch), Held(parent: parent, bond: epoch) }

  /// Changes a satellite's owner, and updates `load` and `queue`.
  routine give(satellite: Node, now: Whose) {
    if parentOf(known[satellite].whose) is Some(previous) { load[previous] := load[previous] - 1 }
    if parentOf(now) is Some(next) { load[next] := load[next] + 1 }
    known[satellite].whose := now
    if now == Due(self) { queue := append(queue, satellite) }
  }

  /// Assigns a satellite to a parent that has not tried to reach it yet. If there is none, the satellite is lost.
  routine place(satellite: Node) { placeBy(satellite, prefers[satellite]) }
  routine placeBy(satellite: Node, preferred: list<Node>) {
    give(satellite, Nobodys)
    if satellite in members {
      emit SatelliteIdTaken(satellite)
      return
    }
    match nextParent(known[satellite].tried, preferred) {
      Some(parent) => give(satellite, Due(parent))
      None => {
        if not known[satellite].gone { emit SatelliteLost(satellite) }
        dismiss(satellite)
        known[satellite].gone := true
        retryLater()
      }
    }
  }

  /// Claims the next batch from the queue, once half of the window is free.
  routine claim() {
    when size(queue) > 0 else "no satellite is waiting to be claimed"
    if 2 * size(pending) <= config.window {
      let most = config.window - size(pending)
      let batch = { s for s in take(queue, most) where whose(s) == Due(self) }
      queue := drop(queue, most)
      pending := pending + batch
      emit Tell(Claim(batch))
      cancel stalled
    }
    if size(queue) > 0 and not armed(stalled) { arm stalled }
  }
  on stalled in Acting {
    pending := {}
    claim()
  }
  ignore stalled in Waiting, Idle because "satellites are adopted only while acting"

  /// Applies a delivered claim, whose sequence number becomes the epoch. The claimant then connects, unless its own configuration lacks
  /// the satellite.
  routine claimed(satellite: Node, from: Node) {
    when whose(satellite) == Due(from) else "the satellite is not assigned to that parent"
    known[satellite].whose := Claimed(parent: from, bond: here())
    when from == self else "the claim is another parent's"
    cancel stalled
    if get(configured, satellite) == None {
      emit Tell(Unbind(satellite, bond: here()))
    } else {
      parting := parting - { satellite }
      sessions[satellite] := Session(bond: here(), life: 0, last: None, debt: None)
      send Hello(bond: here()) to satellite
    }
  }

  /// Handles a satellite that refused an epoch because it has `reached` a later sequence number. This ring is quorate and has delivered
  /// no later claim, so that number is from a ring that no longer exists. The parents raise `ringOffset` beyond it, and claim again.
  routine overtake(satellite: Node, reached: Place) {
    if not earlier(reached, here()) { lead := reached.ring.seq + 1 - ring.seq }
    at := here()
    if get(sessions, satellite) is Some(_) { release(satellite) }
    settled(satellite)
    place(satellite)
  }

  /// Cleans up after a claim has succeeded or failed: frees its slot in the window, and releases a satellite that was moving away.
  routine settled(satellite: Node) {
    if satellite in pending { cancel stalled }
    pending := pending - { satellite }
    if satellite in parting { release(satellite) }
  }

  /// Applies a delivered `Bind`: the satellite is now held by `parent`. Its processes leave and rejoin their groups if it has restarted,
  /// was regarded as gone, or is ahead of the table.
  routine bound(satellite: Node, parent: Node, epoch: Place, handshake: Arrival) {
    let prior = known[satellite]
    var firstEpoch: Place? = None
    var acknowledged = if handshake.resumes then uncounted else 0
    var changes: list<Saying> = []
    // Satellites of earlier releases do not report their outbox.
    if handshake.debt is Some(outbox) {
      firstEpoch := Some(outbox.born)
      acknowledged := outbox.settled
      changes := outbox.changes
    }
    let restarted = handshake.life != prior.life or firstEpoch != prior.born
    // The satellite has seen deliveries that the table lacks. Groups see it leave and join, like a node that was on another ring.
    let aheadOfTable = handshake.resumes and (restarted or acknowledged > prior.told)
    let deliveredUpTo = if restarted or aheadOfTable then acknowledged else prior.told
    var processes = handshake.own
    for change in changes {
      if change.number <= deliveredUpTo { processes := changed(processes, change.payload) }
    }
    if restarted or aheadOfTable or prior.gone {
      dismiss(satellite)
      for p in processes { tell(satellite, ProcJoin(p.group, p.pid), 0) }
    }
    known[satellite] := Known(
      Held(parent, epoch),
      tried: {},
      life: handshake.life,
      told: deliveredUpTo,
      own: known[satellite].own,
      gone: false,
      born: firstEpoch
    )
    emit Adopted(satellite, parent: parent)
    settled(satellite)
    // No entries were logged for the satellite while it was regarded as gone.
    let missed = aheadOfTable or prior.gone and processes + handshake.own != {}
    if parent == self and get(sessions, satellite) is Some(_) { resume(satellite, missed) }
    if prior.gone and self == min(keys(reports)) {
      if found == 0 { arm again for 250ms }
      found := found + 1
    }
    if parent in drained {
      moveOnAmong(satellite, if reserves() == {} then takers() else takers() - prior.tried)
    }
  }

  /// Applies a satellite's message if it is the next in sequence. Duplicates occur because a satellite resends to each new parent.
  routine hearSaying(satellite: Node, incarnation: int, numbered: Saying) {
    let k = get(known, satellite) ?? unknown()
    when k.life == incarnation and not k.gone else "the sender is another incarnation, or is gone"
    when numbered.number == k.told + 1 or k.told == uncounted else "the message is not the next in sequence"
    known[satellite].told := numbered.number
    tell(satellite, numbered.payload, numbered.number)
  }

  /// Makes all processes of a satellite leave their groups.
  routine dismiss(satellite: Node) {
    for p in known[satellite].own { tell(satellite, ProcLeave(p.group, p.pid, NodeDown), 0) }
  }

  /// Leaves a satellite without a parent and without processes.
  routine free(satellite: Node) {
    if get(sessions, satellite) is Some(_) { release(satellite) }
    settled(satellite)
    give(satellite, Nobodys)
    dismiss(satellite)
  }

  /// Schedules a retry of the absent satellites, if this parent has the lowest id.
  routine retryLater() {
    if self == min(keys(reports)) and not armed(again) { arm again }
  }

  /// Retries the next batch of absent satellites, round robin. The batch grows with the number that returned. In a `thorough` retry
  /// every parent tries each satellite. If many are absent, only every fourth pass can be thorough; otherwise one parent tries each.
  on again in Acting {
    let absent = [s for s, k in known where k.whose == Nobodys and s not in members]
    let thorough = size(absent) <= config.retries or sweep == 3 and found == 0
    let most = min(2_000, 4 * found + config.retries * (if thorough then 1 else size(capacity)))
    found := 0
    when size(absent) > 0 else "no satellite is absent"
    arm again
    when withRoom(room(), takers() + reserves()) != {} else "no parent has free capacity"
    let ahead = [s for s in absent where size(absent) <= most or cursor == None or s > cursor ?? s]
    cursor := if size(ahead) > most then Some(ahead[most - 1]) else None
    if size(absent) > config.retries and cursor == None { sweep := (sweep + 1) mod 4 }
    emit Tell(Retry(toSet(take(ahead, most)), thorough: thorough))
  }
  ignore again in Waiting, Idle because "satellites are adopted only while acting"

  /// Assigns an absent satellite again. Unless `thorough`, all parents but the best count as having tried.
  routine retry(satellite: Node, thorough: bool) {
    when get(known, satellite) is Some(_) and whose(satellite) == Nobodys
      else "the satellite has a parent, or is not listed"
    let best = nextParent({}, prefers[satellite])
    known[satellite].tried := { p for p in takers() + reserves() where not thorough and Some(p) != best }
    place(satellite)
  }

  on SatellitesReloaded(satellites) in Acting {
    reread(satellites)
    announce()
  }
  on SatellitesReloaded(satellites) in Waiting { reread(satellites) }
  on SatellitesReloaded(satellites) in Idle {
    reread(satellites)
    if offered != Some(config.parents) { emit Tell(Regroup) }
  }
  /// Stores the reloaded list of satellites, and notes those that the reload removed.
  routine reread(satellites: map<Node, list<Node>>) {
    unlisted := unlisted + keys(configured) - keys(satellites)
    configured := satellites
  }

  /// Multicasts the differences between the local configuration and the replicated table. Only a reload removes a satellite, so a
  /// parent that starts with an old file removes none.
  routine announce() {
    unlisted := unlisted & keys(known)
    let added = { s for s, parents in configured where get(prefers, s) != Some(parents) }
    for some in inParts(added) {
      if some != {} { emit Tell(Lists(configured & some)) }
    }
    if unlisted != {} { emit Tell(Unlists(unlisted)) }
    if offered != Some(config.parents) { emit Tell(Regroup) }
  }

  /// Corrects an `AddSatellites` or `RemoveSatellites` of this parent that another reload made obsolete before it was delivered.
  routine revoke(satellites: set<Node>) {
    when satellites != {} else "the announcement is still valid"
    unlisted := unlisted + satellites - keys(configured)
    announce()
  }

  /// Sets a satellite's preferred parents. A new satellite is added to the table and assigned.
  routine enlist(satellite: Node, parents: list<Node>) {
    prefers[satellite] := parents
    when get(known, satellite) == None else "it is known"
    known[satellite] := unknown()
    place(satellite)
  }

  /// Releases a satellite, and removes it from the table.
  routine unlist(satellite: Node) {
    when get(known, satellite) is Some(_) else "the satellite was already removed"
    free(satellite)
    known := known - { satellite }
    prefers := prefers - { satellite }
    unlisted := unlisted - { satellite }
  }

  on SteerSatellites(request, steering: command) in Acting {
    requests := requests + { request }
    emit Tell(Steers(request, steering: command))
  }
  on SteerSatellites(request) in Waiting {
    emit SatellitesSteered(request, moving: {}, refusal: Some("the ring is changing: try again"))
  }
  on SteerSatellites(request) in Idle {
    emit SatellitesSteered(request, moving: {}, refusal: Some("this partition has no quorum"))
  }
  /// Refuses all local commands that still await their delivery.
  routine abandonRequests() {
    for request in requests {
      emit SatellitesSteered(request, moving: {}, refusal: Some("the ring has changed: try again"))
    }
    requests := {}
  }

  /// Applies an operator's command on every parent. The parent that received the command answers it.
  routine steer(request: int, command: Steering, from: Node) {
    let was = known
    var refusal = objection(command, known, room(), drained, keys(reports))
    if refusal == None {
      match command {
        MoveSatellite(s, parent) => if parentOf(whose(s)) != Some(parent) { move(s, parent) }
        DrainParent(parent) => {
          drained := drained + { parent }
          for s, k in known {
            if parentOf(k.whose) == Some(parent) { moveOn(s) }
          }
          if exists s, k in known: k.whose is Held(_, _) and parentOf(k.whose) == Some(parent) {
            refusal := Some("the other parents have no room for all of its satellites")
          }
        }
        UndrainParent(parent) => drained := drained - { parent }
        Rebalance => for s in keys(known) { moveOn(s) }
      }
    }
    when from == self and request in requests else "the command is not awaited on this node"
    requests := requests - { request }
    emit SatellitesSteered(request, moving: { s for s, k in known where k.whose != was[s].whose }, refusal: refusal)
  }

  /// Moves a satellite to a better parent, if there is one. A satellite that is being claimed is skipped; `applyBind` moves it later if
  /// its parent is drained.
  routine moveOn(satellite: Node) { moveOnAmong(satellite, takers()) }
  routine moveOnAmong(satellite: Node, parents: set<Node>) {
    when not whose(satellite) is Claimed(_, _) else "the satellite is being claimed"
    when parentOf(whose(satellite)) is Some(holder) else "it is absent"
    when better(room(), parents, prefers[satellite], holder) is Some(parent) else "there is no better parent"
    move(satellite, parent)
  }

  /// Reassigns a satellite. The old parent stops serving it, but keeps the connection (see `handingOver`).
  routine move(satellite: Node, parent: Node) {
    if get(sessions, satellite) is Some(_) {
      close(satellite)
      parting := parting + { satellite }
    }
    give(satellite, Due(parent))
  }

  /// Delivers a message with the satellite as its sender, locally and to other satellites. `number` is 0 for a join or leave that the
  /// parents generate. A satellite that joins a new group first receives that group's membership.
  routine tell(satellite: Node, payload: Payload, number: int) {
    let was = known[satellite].own
    let processes = changed(was, payload)
    if isChange(payload) and not groupsOf(processes) subset groupsOf(was) {
      keep(
        Introduced(satellite, ring: ring, members: members, processes: processesIn(directory, groupsOf(processes))),
        open
      )
    }
    known[satellite].own := processes
    directory := withOwn(directory, satellite, processes)
    let senderEpoch = if number > 0 then known[satellite].born else None
    keep(
      Said(payload, from: satellite, number: number, born: senderEpoch, audience: audience(payload, satellite)),
      open
    )
    if senderEpoch is Some(firstEpoch) {
      let messageId = Stamp(born: firstEpoch, number: number)
      when not isRepeated(get(delivered, satellite), messageId, payload)
        else "the message was delivered here on another ring"
      delivered[satellite] := furthest(get(delivered, satellite), messageId)
    }
    emit Deliver(payload, from: satellite)
  }

  /// During the state exchange, group traffic is logged but not forwarded.
  on Deliver(payload, from) in Waiting {
    when from in members else "a satellite's message is logged when it is applied"
    hearNode(payload, from)
    when carried(payload) else "the payload is not relayed to satellites"
    if uneven() {
      skip(payload, from)
      return
    }
    // Every message is counted, whatever its audience, because the parents' directories may still differ.
    index := index + 1
    when isHeard(payload, from) else "no satellite is a recipient"
    record(Entry(here(), news: Said(payload, from: from, number: 0, born: None, audience: audience(payload, from))))
  }
  on Deliver(payload, from) in Acting {
    when from in members else "a satellite's message is logged when it is applied"
    hearNode(payload, from)
    when carried(payload) else "the payload is not relayed to satellites"
    let recipients = audience(payload, from)
    when not recipients subset members else "no satellite is a recipient"
    if uneven() {
      skip(payload, from)
    } else {
      keep(Said(payload, from: from, number: 0, born: None, audience: recipients), open)
    }
  }
  /// Without quorum, group traffic is neither logged nor forwarded.
  on Deliver(payload, from) in Idle {
    when from in members else "a satellite's message is logged when it is applied"
    hearNode(payload, from)
    when carried(payload) else "the payload is not relayed to satellites"
    if not uneven() { index := index + 1 }
    // Satellites miss this message, so the log is no longer complete.
    when isHeard(payload, from) else "no satellite is a recipient"
    lapse()
  }
  /// Handles a message that only some members deliver. It cannot have a sequence number, so its audience is notified of a gap.
  routine skip(payload: Payload, from: Node) {
    when isHeard(payload, from) else "no satellite is a recipient"
    forget()
    dropped := here() with { index: index + 1 }
    if phase == Acting {
      for s in open & audience(payload, from) { snapshot(s, true) }
    }
  }
  /// Discards the log, and records that satellites have missed an event here.
  routine lapse() {
    forget()
    lapsed := Some(here())
  }

  /// Tracks the group membership of a ring member's processes.
  routine hearNode(payload: Payload, from: Node) {
    match payload {
      JoinList(theirs) => listed[from] := theirs
      _ => if isChange(payload) {
        directory := withOwn(directory, from, changed(ownIn(directory, from), payload))
      }
    }
  }

  /// Service 2 is CPG. Its synchronisation removes every process that no node lists, so each parent lists the satellites' processes
  /// locally.
  on Turn(service) {
    when service == 2 else "another service is synchronising"
    for s, k in known {
      if k.own != {} { emit Deliver(payload: JoinList(k.own), from: s) }
    }
  }
  /// At the end of that synchronisation, the members' lists replace their entries in the directory.
  on Activate(service) {
    when service == 2 else "another service has synchronised"
    let ringNodes = keys(directory.byNode) - keys(known) + keys(listed)
    for n in ringNodes { directory := withOwn(directory, n, get(listed, n) ?? {}) }
  }

  /// The recipients of a message: its sender, and the nodes that have a process in its group.
  fn audience(payload: Payload, from: Node): set<Node> = match groupOf(payload) {
    None => keys(known)
    Some(group) => nodesIn(directory, group) + { from }
  }
  /// Whether a satellite is among the recipients.
  fn isHeard(payload: Payload, from: Node): bool = carried(payload) and not audience(payload, from) subset members

  /// Logs an event under a new sequence number, and forwards it to those of the `satellites` that it concerns.
  routine keep(event: News, satellites: set<Node>) {
    index := index + 1
    at := here()
    let entry = Entry(place: at, news: event)
    record(entry)
    hand(entry, satellites)
    when unmarked >= config.mark or 4 * unmarkedWeight >= config.weight else "no watermark is due yet"
    send Mark(place: at) to satellites
    unmarked := 0
    unmarkedWeight := 0
  }
  /// Appends an entry to the log.
  routine record(entry: Entry) {
    let bytes = weightOf(entry.news)
    news := append(news, entry)
    weight := weight + bytes
    unmarked := unmarked + 1
    unmarkedWeight := unmarkedWeight + bytes
    if size(news) > config.history or weight > config.weight { trim() }
  }
  /// Drops the oldest entries until the log is a sixteenth below its limits, so that most messages need no trimming.
  routine trim() {
    let most = config.history - config.history div 16
    let heaviest = config.weight - config.weight div 16
    var rest = weight
    var old = 0
    while old + 1 < size(news) and (size(news) - old > most or rest > heaviest) limit 100_000 {
      rest := rest - weightOf(news[old].news)
      old := old + 1
    }
    when old > 0 else "the newest entry is never dropped"
    weight := rest
    dropped := news[old - 1].place
    news := drop(news, old)
  }
  /// Discards the log.
  routine forget() {
    news := []
    weight := 0
    unmarked := 0
    unmarkedWeight := 0
  }

  /// Sends a log entry to those of the `satellites` that it concerns.
  routine hand(entry: Entry, satellites: set<Node>) {
    match entry.news {
      Said(payload, from, number, senderEpoch, all) => {
        var recipients = if size(all) < size(satellites) then all & satellites else satellites & all
        if senderEpoch is Some(firstEpoch) and recipients meets stamping {
          send Relayed(
            entry.place,
            payload,
            from,
            stamp: Stamp(born: firstEpoch, number: number)
          ) to recipients & stamping
          recipients := recipients - stamping
        }
        if recipients != {} {
          send Down(place: entry.place, payload: payload, from: from, number: number) to recipients
        }
      }
      Installed(theirs, all, listing) => for groups, sameGroups in byGroups(
        listing,
        satellites
      ) {
        send Roster(
          entry.place,
          theirs,
          all,
          processes: processesIn(listing, groups),
          told: 0,
          gap: false
        ) to sameGroups
      }
      Introduced(satellite, theirs, all, processes) => if satellite in satellites {
        send Roster(entry.place, theirs, all, processes: processes, told: 0, gap: false) to satellite
      }
    }
  }

  on Owes(debt: outbox) from peer {
    when get(sessions, peer) is Some(_) and peer not in open else "no handshake with the satellite is in progress"
    sessions[peer].debt := Some(outbox)
    stamping := stamping + { peer }
  }
  /// The satellite has accepted the claim. The session opens when the `Bind` is delivered.
  on Welcome(bond: epoch, life: incarnation, last, own: processes) from peer {
    when get(sessions, peer) is Some(session) and session.bond == epoch else "the message belongs to an earlier session"
    sessions[peer] := session with { life: incarnation, last: last, debt: None }
    let handshake = Arrival(life: incarnation, own: processes, resumes: last is Some(_), debt: session.debt)
    emit Tell(Binds(satellite: peer, bond: epoch, arrival: handshake))
  }
  on Up(saying: numbered) from peer {
    when carried(numbered.payload) else "satellites may not send this payload"
    when get(sessions, peer) is Some(session) and session.life > 0
      else "the satellite has no session, or has not reported its incarnation"
    emit Tell(Says(peer, life: session.life, saying: numbered))
  }
  on Leaving from peer {
    match get(sessions, peer) {
      Some(session) => emit Tell(Parts(satellite: peer, bond: session.bond))
      None => release(peer)
    }
  }
  on Taken(bond: epoch) from peer {
    when get(sessions, peer) == None or sessions[peer].bond == epoch else "the message belongs to an earlier session"
    send Release to peer
    lose(peer)
  }
  on Lost(peer) { lose(peer) }
  on Ahead(bond: epoch, reached) from peer {
    when get(sessions, peer) is Some(_) and sessions[peer].bond == epoch
      else "the message belongs to an earlier session"
    emit Tell(Overtakes(satellite: peer, bond: epoch, reached: reached))
  }

  /// Ends a session that broke or was refused, and reports that to all parents.
  routine lose(satellite: Node) {
    parting := parting - { satellite }
    when get(sessions, satellite) is Some(session) else "the satellite has no session here"
    close(satellite)
    emit Tell(Unbind(satellite, bond: session.bond))
  }
  /// Ends a session, and notifies the satellite.
  routine release(satellite: Node) {
    close(satellite)
    parting := parting - { satellite }
    send Release to satellite
  }
  /// Removes a session from the local state.
  routine close(satellite: Node) {
    if satellite in open { emit Unlinked(satellite) }
    sessions := sessions - { satellite }
    open := open - { satellite }
    stamping := stamping - { satellite }
  }

  /// Brings a newly bound satellite up to date. If the log still has its last position, the later entries are replayed. Otherwise it
  /// gets a snapshot, which reports a gap unless it is the satellite's first.
  routine resume(satellite: Node, missed: bool) {
    let last = sessions[satellite].last
    let received = countUpTo(news, last ?? at)
    if not missed and received > 0 and Some(news[received - 1].place) == last {
      for entry in drop(news, received) {
        if isFor(entry.news, satellite) { hand(entry, { satellite }) }
      }
      // With a ring offset, the epoch does not name the real ring id, so the satellite waits for a `GroupSnapshot` before it reports
      // quorum.
      if lead > 0 { snapshot(satellite, false) }
    } else {
      snapshot(satellite, last is Some(_))
    }
    open := open + { satellite }
    emit Linked(satellite)
  }
  /// Sends a satellite the ring and the current membership of its groups.
  routine snapshot(satellite: Node, gap: bool) {
    let processes = processesIn(directory, groupsOf(known[satellite].own))
    send Roster(latest(), ring, members, processes: processes, told: known[satellite].told, gap: gap) to satellite
  }
}
