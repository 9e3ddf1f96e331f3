/// The quorum provider of corosync 3.1 (votequorum(5)). Each node counts the votes of its ring (one corosync membership) and decides
/// whether its partition is quorate.
///
/// Messages. Members multicast four payloads in the ring's total order: `NodeInfo` (the votes, expected votes and flags of a node, or
/// the votes of the quorum device), `Reconfigure` (a change at run time), `DeviceRegistration` and `DeviceRename`. The result is the
/// signal `QuorumChanged`. The signals are declared in `votequorum/messages`.
///
/// A normal run:
///
/// 1. A ring is installed (`Regular`). The node stops counting the members that left, and clients still see the previous ring.
/// 2. Each member multicasts its `NodeInfo`. `receiveNodeInfo` records it, and `recount` computes the votes needed for quorum.
/// 3. `updateQuorum` compares them with the votes present, and applies wait_for_all, auto_tie_breaker and master_wins.
/// 4. When the synchronisation ends, `activate` emits `QuorumChanged`. A live quorum device must first poll or time out.
///
/// Invariants of a plain majority. `votequorum/models/invariants` has the full list, and `votequorum/models/configurations` has the
/// counterexamples for options that break them.
///
/// - At most one partition is quorate: `oneQuorate`, in `Majority3` and `Majority5`, and with a quorum device in `Device4`.
/// - The members of a partition agree on quorum: `agreed`, in the same models.
/// - Consecutive quorate memberships share a node: `continuous`, in `Kept` and `Primary3`.
/// - No ring is reported with the quorum of its predecessor: `decidedOnItsRing`, in `Kept` and `Device2`.
///
/// Parts: `votequorum/reconfiguration` (changes at run time), `votequorum/device` (the quorum device), `votequorum/status` (queries).
///
/// Where corosync differs from its manual, the setting `promises` selects the behaviour. Both choices differ from corosync in three
/// ways: node ids are ordered as positive numbers, a node without a quorum device sends no `NodeInfo` for one, and a device's extra
/// information is not carried.

use totem/types: Ring, Flag, Multicast, Deliver, Regular, Leave
use totem/sync: Turn, SyncTurn, Activate
use votequorum/messages: fewestVotes, listedVotes, Tally, VotesCounted, TieBreaker, Device, Settings, Promises,
  NodeRecord, RingQuorum, VoteCount, QuorumChanged, QuorumReported, NodeListChanged, ExpectedVotesChanged,
  nodelistVotes, membersOf, votesOf, votesOfDevice, expectedOf, deviceFits, Speaking

machine Votequorum {
  config {
    /// quorum_votes of each node of the nodelist.
    votes: map<Node, int>
    /// quorum.votes: the votes of this node if it is not in the nodelist.
    ownVotes: int = 1
    /// quorum.expected_votes. It defaults to the sum of the nodelist's votes.
    expectedVotes: int? = None
    twoNode: bool = false
    /// quorum.wait_for_all. It defaults to the value of two_node.
    waitForAll: bool? = None
    tieBreaker: TieBreaker = Off
    lastManStanding: bool = false
    /// quorum.last_man_standing_window.
    window: duration = 10s
    allowDownscale: bool = false
    expectedVotesTracking: bool = false
    device: Device? = None
    promises: Promises = Manual
    /// Selects when the node sends its `NodeInfo` on a new ring. With `Synchronised` it waits for the turn of votequorum, service 5.
    speaking: Speaking = AtOnce deployed Synchronised
    /// For models: assumes that a registered device always polls in time.
    steadyDevice: bool = false
  }

  require config.expectedVotes is Some(_) or config.votes != {}
    else "nodelist or quorum.expected_votes must be configured"
  require canBreakTies(config.votes, config.twoNode)
    else "auto_tie_breaker with last_man_standing and an odd number of votes needs wait_for_all"
  require config.device == None or not config.twoNode else "two_node and a quorum device exclude each other"
  require config.device == None or not config.lastManStanding
    else "last_man_standing and a quorum device exclude each other"
  require config.device == None or tieBreakerWith(config.votes, config.twoNode) is Off
    else "auto_tie_breaker and a quorum device exclude each other"
  require config.device == None or not config.allowDownscale
    else "allow_downscale and a quorum device exclude each other"
  require match votesOfDevice(given()) {
    None => config.expectedVotes == None
    Some(_) => true
  }
    else "with expected_votes a quorum device needs device.votes"
  require match votesOfDevice(given()) {
    None => config.expectedVotes is Some(_)
    Some(_) => true
  }
    else "a quorum device needs device.votes when not every node has one vote"
  require votesOfDevice(given()) == None or deviceFits(given())
    else "device.votes is too high, or expected_votes too low"

  state {
    settings: Settings = given()
    ring: Ring = Ring(rep: self, seq: 0)
    known: map<Node, NodeRecord> = { self: newcomer() }
    /// The last records of nodes that have left. Queries and votequorum_setvotes(3) use them.
    departed: map<Node, NodeRecord> = {}
    /// The members of the ring, and those of the one before.
    current: set<Node> = {}
    previous: set<Node> = {}
    quorum: int = 0
    quorate: bool = false
    /// wait_for_all withholds quorum until all expected votes are present.
    waiting: bool = waitsWith(config.twoNode)
    /// With a tie-breaker, the lowest and the highest member when the votes last reached quorum.
    lowest: Node? = None
    highest: Node? = None
    /// Whether last_man_standing is in effect. A node with more than one vote disables it.
    lastManActive as "standing": bool = config.lastManStanding
    /// The expected votes as last configured. allow_downscale does not go below them.
    floor: int = expectedOf(given())
    /// True between the installation of a ring and its activation. Without `Sync`, `heard` holds the members whose `NodeInfo` has arrived.
    syncing: bool = false
    heard: set<Node> = {}
    /// While `syncing`, the final state of the last active ring. `concluded` is only copied and emitted, never passed through a
    /// function. That keeps it and `ring` outside the cone of influence, so the model checker can drop both from its states.
    concluded: RingQuorum = RingQuorum(ring: Ring(rep: self, seq: 0), members: {}, quorate: false)
    concludedVotes: VoteCount? = None
    /// The state of the quorum device. `registering` is the name of a pending registration. A conflicting reload clears `operable`.
    deviceVotes: int = votesOfDevice(given()) ?? 0
    deviceName: text? = None
    registering: text? = None
    masterWins: bool = false
    operable: bool = true
    /// The ring of the device's last poll. `awaited` is true while the current ring waits for a poll.
    polledOn: Ring? = None
    awaited: bool = false
  }
  durable {
    /// expected_votes_tracking: the most votes that were ever expected.
    barrier: int = 0
  }

  timer shrink = config.window
  timer poll = 10s

  // ---------------------------------------------------------------- effective configuration

  fn given(): Settings =
    Settings(votes: config.votes, expectedVotes: config.expectedVotes, twoNode: config.twoNode, device: config.device)

  fn waitsWith(twoNode: bool): bool = config.waitForAll ?? twoNode
  fn waits(): bool = waitsWith(settings.twoNode)
  /// Whether two_node is in effect. A tie-breaker disables it, but not the wait_for_all that it implies.
  fn pair(): bool = settings.twoNode and config.tieBreaker is Off
  /// With an odd number of votes, a tie-breaker is disabled unless wait_for_all is set.
  fn tieBreakerWith(votes: map<Node, int>, twoNode: bool): TieBreaker =
    if nodelistVotes(votes) mod 2 == 1 and not waitsWith(twoNode) then Off else config.tieBreaker
  fn tieBreaker(): TieBreaker = tieBreakerWith(settings.votes, settings.twoNode)
  fn canBreakTies(votes: map<Node, int>, twoNode: bool): bool =
    config.tieBreaker is Off or not config.lastManStanding or not tieBreakerWith(votes, twoNode) is Off
  /// allow_downscale implies expected_votes_tracking.
  fn tracks(): bool = config.expectedVotesTracking or config.allowDownscale

  fn ownVotes(votes: map<Node, int>): int = get(votes, self) ?? config.ownVotes

  fn newcomer(): NodeRecord =
    NodeRecord(
      votes: ownVotes(config.votes),
      expected: expectedOf(given()),
      flags: if waitsWith(config.twoNode) then { First, WaitingForAll } else { First },
      member: true
    )

  /// The expected votes under expected_votes_tracking. In votequorum(5) the stored value is a lower bound. corosync uses it instead of
  /// quorum.expected_votes, even if that is higher, and counts only the nodelist if no value is stored.
  fn trackedExpected(s: Settings): int =
    if not tracks() then expectedOf(s)
    else if config.promises is Corosync31
      then if barrier == 0 then expectedOf(s with { expectedVotes: None }) else barrier
    else max(expectedOf(s), barrier)

  // ---------------------------------------------------------------- votes

  fn mine(): NodeRecord = known[self]
  fn members(): map<Node, NodeRecord> = membersOf(known)
  /// The votes of the members, plus those of the device if it grants them to this node.
  fn total(): int = votesOf(known) + (if DeviceCastsVote in mine().flags then deviceVotes else 0)
  /// The value that corosync-quorumtool shows as "Highest expected".
  fn highestExpected(): int = max([s.expected for n, s in members()] + [0])
  fn registered(): bool = DeviceRegistered in mine().flags

  /// The votes needed for quorum: a strict majority of `most` or of the votes present, whichever is higher. The result is below the
  /// current quorum only with `mayShrink`, or with two_node.
  fn majority(most: int, mayShrink: bool): int {
    let needed = max((most + 2) div 2, (total() + 2) div 2)
    let here = size(members()) + (if DeviceCastsVote in mine().flags then 1 else 0)
    if pair() and here <= 2 { return 1 }
    return if mayShrink then needed else max(quorum, needed)
  }

  /// corosync keeps quorum in eight bits.
  fn kept(needed: int): int = if config.promises is Corosync31 then needed mod 256 else needed

  /// Whether auto_tie_breaker grants quorum: half of the expected votes are present, the nodes that left are too few for quorum, and
  /// the tie-breaker selects this partition.
  fn tieBroken(): bool =
    not config.tieBreaker is Off
      and total() == mine().expected div 2
      and size(previous) - size(current) < quorum
      and tieBreakerHere()

  fn tieBreakerHere(): bool = match tieBreaker() {
    Off => false
    Lowest => isMember(lowest)
    Highest => isMember(highest)
    Listed(order) => match first([n for n in order where n in current]) {
      None => false
      Some(chosen) => no n in before(order, chosen): n in previous
    }
  }

  fn isMember(n: Node?): bool = match n {
    None => false
    Some(one) => one in members()
  }

  /// master_wins: the partition is quorate if a member with master_wins has the device's vote.
  fn masterHere(): bool =
    masterWins and exists n, s in members(): DeviceMasterWins in s.flags and DeviceCastsVote in s.flags

  /// Recomputes quorum after a change of votes, members or expected votes. With `byCount`, the expected votes become the number of
  /// voters present, as last_man_standing and allow_downscale require.
  routine recount(mayShrink: bool, byCount: bool) {
    let all = votesOf(known) + deviceVotes
    if all > mine().expected {
      known[self].expected := all
      emit ExpectedVotesChanged(expected: all)
    }
    if tracks() { barrier := max(barrier, mine().expected) }
    let count = size(members()) + (if deviceVotes > 0 then 1 else 0)
    let least = if config.allowDownscale then max(floor, count) else count
    quorum := kept(majority(if byCount and count > 0 then least else highestExpected(), mayShrink))
    if byCount and count > 0 { setExpected(if config.promises is Corosync31 then count else least) }
    updateQuorum()
  }

  routine setExpected(votes: int) {
    known := { n: if s.member then s with { expected: votes } else s for n, s in known }
  }

  /// Decides whether this node is quorate, and announces a change unless a synchronisation is in progress.
  routine updateQuorum() {
    if waits() and waiting {
      when total() == mine().expected else "waiting for all cluster members"
      setWaiting(false)
    }
    let enough = quorum <= total()
    if enough and not config.tieBreaker is Off {
      lowest := Some(min(keys(members()) + { self }))
      highest := Some(max(keys(members()) + { self }))
    }
    let now = enough or tieBroken() or masterHere()
    let changed = now != quorate
    quorate := now
    setFlag(Quorate, now)
    if waits() { setWaiting(not now) }
    if changed and not syncing {
      announce()
    } else if not syncing {
      emit VotesCounted(tally: tally())
    }
  }

  routine setWaiting(still: bool) {
    waiting := still
    setFlag(WaitingForAll, still)
  }

  routine setFlag(flag: Flag, on: bool) {
    known[self].flags := if on then mine().flags + { flag } else mine().flags - { flag }
  }

  fn tally(): Tally =
    Tally(
      votes: { n: s.votes for n, s in members() },
      total: total(),
      quorum: quorum,
      expected: highestExpected(),
      tieBreaker: tieBreaker(),
      listed: listedVotes(settings),
      fewest: fewestVotes(settings, quorum, tieBreaker(), lastManActive or config.allowDownscale or pair())
    )

  routine announce() {
    emit VotesCounted(tally: tally())
    emit QuorumChanged(quorate, members: current, total: total(), quorum: quorum, expected: mine().expected)
    report()
  }

  routine report() {
    let isQuorate = quorate and current != {}
    if syncing {
      emit QuorumReported(verdict: concluded)
    } else {
      emit QuorumReported(verdict: RingQuorum(ring: ring, members: current, quorate: isQuorate))
    }
  }
  routine saveLastQuorum() {
    let isQuorate = quorate and current != {}
    concluded := RingQuorum(ring: ring, members: current, quorate: isQuorate)
    concludedVotes := Some(voteCount())
  }
  fn voteCount(): VoteCount =
    VoteCount(total: total(), quorum: quorum, expected: mine().expected, highestExpected: highestExpected())

  // ---------------------------------------------------------------- a new ring

  on start {
    // corosync 3.1 fails to persist the barrier.
    if config.promises is Corosync31 { barrier := 0 }
    known[self].expected := trackedExpected(given())
    floor := mine().expected
    recount(false, false)
  }

  /// A ring is installed. The nodes that left no longer count, and the members exchange `NodeInfo`.
  on Regular(ring: installed, members: view) {
    if not syncing { saveLastQuorum() }
    syncing := true
    heard := {}
    let gone = current - view
    // A node that announced its leave stays in `known`, so that a repeated announcement is not taken for a change.
    departed := departed + { n: s with { member: false } for n, s in known where n in gone and Leaving not in s.flags }
    known := {
      n: if n in gone then s with { member: false } else s
      for n, s in known
      where n not in gone or Leaving in s.flags
    }
    if size(view) > 1 { setFlag(First, false) }
    let lostMembers = size(view) >= quorum and gone != {}
    let breaksTies = not config.tieBreaker is Off and not tieBreaker() is Off
    let holdsTieBreaker = breaksTies and size(view) <= quorum and isMember(lowest)
    if lastManActive and (lostMembers or holdsTieBreaker) { arm shrink }
    previous := current
    current := view
    ring := installed
    awaited := false
    report()
    if registered() and DeviceAlive in mine().flags { awaitDevice() }
    if config.speaking == AtOnce { sendSyncMessages() }
  }
  on SyncTurn {
    when config.speaking == InTurn else "this node does not wait for Speak"
    sendSyncMessages()
  }
  on Turn(service) {
    when synchronised() and service == 5 else "another service has its turn"
    sendSyncMessages()
  }
  on Activate(service) {
    when synchronised() and service == 5 else "another service had its turn"
    activate()
  }

  fn synchronised(): bool = config.speaking == Synchronised

  routine sendSyncMessages() {
    sendNodeInfo()
    sendDeviceInfo()
    match deviceName {
      None => ignore "no device is known by name"
      Some(name) => emit Multicast(payload: DeviceRegistration(name: name, registers: true))
    }
    emit NodeListChanged(ring, members: current)
  }

  routine sendNodeInfo() {
    emit Multicast(
      payload: NodeInfo(about: Some(self), votes: mine().votes, expected: mine().expected, flags: mine().flags)
    )
  }
  routine sendDeviceInfo() {
    if settings.device is Some(_) or deviceVotes > 0 {
      emit Multicast(payload: NodeInfo(about: None, votes: deviceVotes, expected: 0, flags: {}))
    }
  }

  routine activate() {
    recount(false, false)
    syncing := false
    concluded := RingQuorum(ring: Ring(rep: self, seq: 0), members: {}, quorate: false)
    concludedVotes := None
    announce()
  }
  /// Without `Sync`, a ring is activated when the `NodeInfo` of every member has been delivered.
  routine activateWhenComplete() {
    if syncing and not synchronised() and not awaited and current subset heard { activate() }
  }

  // ---------------------------------------------------------------- delivered messages

  on Deliver(payload, from: peer) {
    match payload {
      NodeInfo(about, votes, expected, flags) => match about {
        None => receiveDeviceInfo(peer, votes)
        Some(node) => {
          when node == peer else "the message describes another node than its sender"
          receiveNodeInfo(peer, votes, expected, flags)
          if not synchronised() { heard := heard + { peer } }
          activateWhenComplete()
        }
      }
      Reconfigure(about, change) => reconfigure(about, change)
      DeviceRegistration(name, registers) => if registers {
        receiveRegistration(peer, name)
      } else {
        forgetName()
      }
      DeviceRename(old, new) => if deviceName == Some(old) and new != "" { deviceName := Some(new) }
      _ => ignore "of another service"
    }
  }

  /// Records a member's `NodeInfo`. An inquorate node adopts the expected votes of a quorate one.
  routine receiveNodeInfo(peer: Node, votes: int, expected: int, flags: set<Flag>) {
    let old = get(known, peer)
    let leaves = Leaving in flags
    let adopts = not quorate and Quorate in flags
    if adopts { known[self].expected := expected }
    let theirs = if Quorate in flags or tracks() then expected else mine().expected
    known[peer] := NodeRecord(votes: votes, expected: theirs, flags: flags, member: not leaves)
    departed := departed - { peer }
    if votes > 1 {
      lastManActive := false
      cancel shrink
    }
    if peer == self or First in flags or old != get(known, peer) {
      recount(adopts or leaves, leaves)
    }
    let peerFlags = known[peer].flags
    if waits() and Quorate in peerFlags and WaitingForAll not in peerFlags { setWaiting(false) }
    if peer == self and leaves { emit Leave }
  }

  /// Records the device's votes. They only rise, unless an inquorate node adopts the value of a quorate one.
  routine receiveDeviceInfo(peer: Node, votes: int) {
    when peer in keys(known) else "the node is unknown"
    let adopts = not quorate and Quorate in known[peer].flags
    let now = if adopts then votes else max(deviceVotes, votes)
    when now != deviceVotes else "nothing new"
    deviceVotes := now
    recount(false, false)
  }

  include votequorum/reconfiguration

  /// last_man_standing_window has expired. The expected votes fall to the number of members.
  on shrink {
    when quorate else "only a quorate partition lowers its expectations"
    recount(true, true)
  }

  include votequorum/device

  include votequorum/status
}
