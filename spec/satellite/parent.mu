/// The parent: a ring member that relays process group (CPG) traffic to and from satellites, which are nodes outside the ring.
///
/// The parents form a replicated state machine. They apply the same messages (`ParentMessage`, in `satellite/messages`) in the ring's
/// total order, so all of them have the same table of satellites (`known`) and compute the same parent for each. Without quorum, a parent
/// neither claims nor serves satellites. With a CIB, its partition also needs authority, and "quorum" includes that below.
/// The messages between a parent and a satellite are in `satellite/satellite`.
///
/// Vocabulary:
///
/// - A `SequenceNumber` is a position in the ring's total order.
/// - An *epoch* identifies a session between a parent and a satellite. It is the sequence number at which the parent's claim was
///   delivered, and acts as a fencing token: a satellite accepts only increasing epochs.
/// - A `NumberedMessage` is a message from a satellite, and an *incarnation* is one run of a satellite's daemon.
/// - The *replay buffer*, or log, holds a bounded number of recent events. It is replayed to a satellite that changes its parent.
/// - A parent's *report* is its `SyncSummary`. A satellite is *absent* while it is assigned to no parent.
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
/// There may be thousands of satellites. Only a new ring, a change of quorum, a reload, a command and the timers `retryTimer` and
/// `grace` iterate over all of them.
///
/// This file has the state, and dispatches the parents' messages. The other handlers are in these parts, in satellite/parent/:
///
/// - `sync`: the state exchange on a new ring, and changes of quorum.
/// - `ownership`: the assignment, claiming and binding of satellites, and retries of absent ones.
/// - `sessions`: this parent's connections to its satellites.
/// - `replay-buffer`: the log, and the forwarding of group traffic.
/// - `commands`: reloads and operator commands.

use totem/types: Ring
use satellite/satellite: SequenceNumber, MessageId, Processes, Orphaned, SatelliteLeft
use satellite/event-log: Directory, Entry
use satellite/placement: ParentLoads
use satellite/messages: Ownership, SatelliteEntry, SatelliteTable, SyncReport, ParentDeliver, newEntry, Session,
  emptyTable

machine Parent {
  config {
    /// The satellites, each with its preferred parents, the most preferred first.
    satellites: map<Node, list<Node>>
    /// The parents and their capacities. The state exchange does not wait for members that are not listed. If the map is empty, every
    /// member is a parent of unlimited capacity.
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
    /// Whether the node has a CIB. It then serves satellites only while its partition may act (see `cluster/authority`).
    hasCib: bool = false
  }

  /// `Waiting`: the parents are exchanging their state. `Acting`: that is complete, with quorum. `Idle`: it is complete, without
  /// quorum.
  phases Waiting, Acting, Idle
  state {
    /// The current ring.
    ring: Ring = Ring(rep: self, seq: 0)
    /// Its members. They never include satellites.
    members: set<Node> = {}
    /// The index of the current `SequenceNumber`. It counts the parents' messages and the events for the log. On a new ring it is
    /// negative until the first state exchange ends.
    index: int = 0
    /// The `part` of the current `SequenceNumber`: the lowest id in `transitionalSet`, from a transitional configuration until the next
    /// state exchange ends.
    part: Node? = None
    /// While `part` is set, the nodes that have delivered the same messages as this one.
    transitionalSet as "alike": set<Node> = {}
    /// True between a transitional configuration and the next ring.
    inTransitional as "ending": bool = false
    /// The message now being delivered is a fragmented one that was begun on an earlier ring. Members that lack its beginning do not
    /// deliver it.
    straggling: bool = false
    /// An offset added to the ring's sequence number in each `SequenceNumber`. Ring ids restart if the members lose their stored state,
    /// but satellites accept only increasing epochs (see `raiseRingOffset`).
    ringOffset as "lead": int = 0
    /// The local votequorum's verdict. Decisions use `quorum()` instead, which holds if every parent has reported quorum.
    quorate: bool = false
    /// With a CIB: `AuthorityChanged` has not granted this ring the right to act, or has withdrawn it.
    lacksAuthority: bool = false
    /// This parent's first report on the ring waits for that right.
    reportWaits: bool = false
    /// So many votes are a quorum, or leave the others without one.
    blockingVotes: int = 1
    /// Identifies the current state exchange on this ring: 0 for the first, otherwise the index at which it began.
    round: int = 0
    /// The value of `config.parents` in this parent's report, or `None` if it has not reported in this round.
    reportedParents as "offered": map<Node, int>? = None
    /// The parents' reports in this round.
    reports: map<Node, SyncReport> = {}
    /// The latest sequence number at which this parent had the complete state of a quorate ring.
    at: SequenceNumber = SequenceNumber(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    /// The members of that ring.
    membersAt: set<Node> = {}
    /// The table is still as it was at `at`. The loss of quorum makes this false.
    intact: bool = false
    /// The sequence number of the latest log entry before this round, or `missedAt` if that is later. It is reported as `lastEventAt`.
    lastEventAt as "came": SequenceNumber = SequenceNumber(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    /// The latest point at which satellites may have missed an event since this parent was last `Acting`. Other parents learn of it
    /// through `lastEventAt`.
    missedAt as "lapsed": SequenceNumber? = None

    /// Replicated: the owner and state of each satellite.
    known: map<Node, SatelliteEntry> = { s: newEntry() for s, _ in config.satellites }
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
    /// Satellites that are moving to another parent. Their connections stay open until that parent's claim has ended, so that a move
    /// does not leave them without a parent.
    handingOver as "parting": set<Node> = {}

    /// The log of recent events, oldest first.
    replayBuffer as "news": list<Entry> = []
    /// The payload bytes in the log.
    weight: int = 0
    /// The number of entries logged since the last `Watermark`.
    unmarked: int = 0
    /// Their payload bytes.
    unmarkedWeight: int = 0
    /// The latest sequence number that the log no longer covers.
    dropped: SequenceNumber = SequenceNumber(ring: Ring(rep: self, seq: 0), index: 0, part: None)
    /// The process group membership of all members and satellites.
    directory: Directory = Directory(byNode: {}, byGroup: {})
    /// The processes that members list during the synchronisation of the CPG service.
    listed: Processes = {}
    /// For each satellite, the latest of its messages that was delivered on this node, to suppress duplicates.
    delivered: map<Node, MessageId> = {}
    /// The ids of local operator commands that await their delivery.
    requests: set<int> = {}
  }
  state in Waiting {
    /// The parents whose reports are needed. The first report determines the set, so that it is the same on all parents.
    awaited: set<Node> = {}
    /// The parent whose table is being transferred.
    source: Node? = None
    /// The parts of that table that have arrived.
    incoming: SatelliteTable = emptyTable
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
    /// The number of passes over all absent satellites, modulo 4. If many are absent, only in every fourth pass may all parents try
    /// each.
    sweep: int = 0
    /// The number of absent satellites that have returned since the last retry.
    returnedCount as "found": int = 0
  }
  /// The period at which unreachable satellites are retried.
  timer retryTimer as "again" = 5s
  /// How long connection attempts that neither succeed nor fail may block the queue. Any progress restarts the timer; otherwise a slow
  /// parent would claim ever more satellites.
  timer stalled = 1s
  /// How long a partition must be without quorum before it regards the satellites as gone.
  timer grace = 10s

  /// The current sequence number.
  fn here(): SequenceNumber = SequenceNumber(ring: leading(), index: index, part: part)
  /// The ring id with `ringOffset` added. Without an offset it returns `ring` itself, so that stored `SequenceNumber`s share one value.
  fn leading(): Ring = if ringOffset == 0 then ring else ring with { seq: ring.seq + ringOffset }
  /// Whether counting the current delivery would make this parent's index differ from those of other members. A negative index may
  /// differ, because the state exchange resets it.
  fn uneven(): bool = straggling and index >= 0
  /// The sequence number of the newest log entry.
  fn latest(): SequenceNumber = if size(replayBuffer) == 0 then at else replayBuffer[size(replayBuffer) - 1].sequence
  /// The owner of a satellite. A satellite that is not in the table has none.
  fn ownerOf(satellite: Node): Ownership = (get(known, satellite) ?? newEntry()).owner
  /// The load and capacity of each parent.
  fn room(): ParentLoads = ParentLoads(load: load, capacity: capacity)

  include satellite/parent/ownership

  include satellite/parent/sync

  /// Collects the reports and the table of the state exchange.
  on ParentDeliver(content, from) in Waiting {
    when not uneven() else "the message belongs to an earlier ring"
    index := index + 1
    match content {
      SyncSummary(theirs, since, summary) => {
        when theirs == ring and since == round and source == None
          else "the report belongs to an earlier round, or is not needed"
        if reports == {} {
          awaited := if summary.parents == {} then members else members & summary.parents
        }
        reports[from] := summary
        compareReports()
      }
      TablePart(theirs, since, some, complete) => {
        when theirs == ring and since == round and source == Some(from) else "the message belongs to an earlier round"
        incoming := some with { known: incoming.known + some.known, prefers: incoming.prefers + some.prefers }
        if complete { finishSync(reports[from], incoming) }
      }
      ParentQuorum(now) => updateQuorum(from, now)
      _ => ignore "the message belongs to an earlier round, whose result is in the reports"
    }
  }

  /// Without quorum, only the messages that can restart the state exchange are applied.
  on ParentDeliver(content, from) in Idle {
    when not uneven() else "the message belongs to an earlier ring"
    index := index + 1
    match content {
      ParentQuorum(now) => {
        updateQuorum(from, now)
        // The grace period may have expired on some parents only, so they exchange their state again.
        if quorum() { restartSync() }
      }
      RestartSync => restartSync()
      _ => ignore "without quorum nothing is decided"
    }
  }

  /// The replicated state machine: every parent applies each message at the same sequence number.
  on ParentDeliver(content, from) in Acting {
    when not uneven() else "the message belongs to an earlier ring"
    index := index + 1
    at := here()
    match content {
      SatelliteMulticast(s, incarnation, numbered) => applySatelliteMessage(s, incarnation, numbered)
      Claim(satellites) => for s in satellites { applyClaim(s, from) }
      Bind(s, epoch, handshake) where ownerOf(s) == Claimed(parent: from, epoch: epoch) => applyBind(
        s,
        from,
        epoch,
        handshake
      )
      Unbind(s, epoch) where isOwner(from, s, epoch) => {
        if ownerOf(s) is Held(_, _) { emit Orphaned(satellite: s) }
        known[s].tried := known[s].tried + { from }
        finishClaim(s)
        assign(s)
      }
      SatelliteShutdown(s, epoch) where isOwner(from, s, epoch) => {
        unassign(s)
        known[s] := known[s] with { tried: members, gone: true }
        emit SatelliteLeft(satellite: s)
        retryLater()
      }
      EpochRejected(s, epoch, reached) where isOwner(from, s, epoch) and part == None => raiseRingOffset(s, reached)
      Retry(satellites, thorough) => for s in satellites { retrySatellite(s, thorough) }
      AddSatellites(theirs) => {
        for s, parents in theirs { addSatellite(s, parents) }
        if from == self {
          correctAnnouncement({ s for s, _ in theirs where get(configured, s) == None })
        }
      }
      RemoveSatellites(satellites) => {
        for s in satellites { removeSatellite(s) }
        if from == self {
          correctAnnouncement({ s for s in satellites where get(configured, s) != None })
        }
      }
      ParentCommand(request, command) => applyCommand(request, command, from)
      ParentQuorum(now) => {
        updateQuorum(from, now)
        if not quorum() { enterIdle() }
      }
      RestartSync => restartSync()
      _ => ignore "the message belongs to an earlier round or an earlier session"
    }
    if intact and content != RestartSync { claimBatch() }
  }

  include satellite/parent/replay-buffer

  include satellite/parent/commands

  include satellite/parent/sessions
}
