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

use totem/types: Ring, Flag, Change, Multicast, Deliver, Regular, Leave
use totem/sync: Turn, Speak, Activate, Hold, Release

/// auto_tie_breaker and auto_tie_breaker_node.
type TieBreaker = Off | Lowest | Highest | Listed(list<Node>)

/// quorum.device: a third party with its own votes, which a node counts while its own connection to the device grants them. The device
/// must poll within `timeout`, and within `syncTimeout` after a new ring. If `votes` is absent, it has one vote less than the nodes
/// together, and each node must have one vote.
type Device = { votes: int?, timeout: duration, syncTimeout: duration }

/// The settings that a reload may change. `votes` is by node, and is empty without a nodelist.
type Settings = { votes: map<Node, int>, expectedVotes: int?, twoNode: bool, device: Device? }

/// Selects the behaviour of votequorum(5) or that of corosync 3.1. The latter stores quorum in eight bits, lets allow_downscale go
/// below the configured expected votes, never persists expected_votes_tracking, and resets the votes that operators have set when
/// wait_for_all is cancelled.
type Promises = Manual | Corosync31

/// A node's record of another node or of itself. Only the votes of members count.
type Standing = { votes: int, expected: int, flags: set<Flag>, member: bool }
type NodeState = Member | Dead | Departing

/// A quorum state, with the ring on which it was decided.
type RingQuorum = { ring: Ring, members: set<Node>, quorate: bool }
type VoteCount = { total: int, quorum: int, expected: int, highestExpected: int }

type Request = SetExpected | SetVotes | ReadConfig | Register | Unregister | Rename | Poll | AllowMasterWins
/// The result of a request. The variants correspond to libvotequorum's cs_error_t.
type Answer = Ok | InvalidParameter | Access | NotExist | NameNotFound | Exists | TryAgain | WrongRing

/// The quorum state. It is emitted after each synchronisation, and whenever `quorate` changes between two.
signal QuorumChanged(quorate: bool, members: set<Node>, total: int, quorum: int, expected: int)
/// The quorum state for clients. It is emitted at each new ring, with each `QuorumChanged`, and in answer to `GetQuorum`. During a
/// synchronisation it still describes the previous ring.
signal QuorumReported(verdict: RingQuorum)
signal GetQuorum
/// The second answer to `GetQuorum`: the votes on the reported ring, and the state of every known node. `undecided` is the ring that is
/// being synchronised, which is never quorate.
signal VotesReported(votes: VoteCount, nodes: map<Node, NodeState>, undecided: RingQuorum?)
/// Notifies the quorum device of a new ring. Its polls must name that ring.
signal NodeListChanged(ring: Ring, members: set<Node>)
signal ExpectedVotesChanged(expected: int)
signal Answered(request: Request, answer: Answer)
/// votequorum_getinfo(3) for a node, by default this one. `total` in the answer includes the device if that node has its vote.
signal GetInfo(about: Node?)
signal Info(
  node: Node,
  state: NodeState,
  votes: int,
  expected: int,
  highestExpected: int,
  total: int,
  quorum: int,
  quorate: bool,
  twoNode: bool,
  waitForAll: bool,
  lastManStanding: bool,
  autoTieBreaker: bool,
  allowDownscale: bool,
  flags: set<Flag>,
  deviceName: text?,
  deviceVotes: int
)
/// The answer to `GetInfo` for an unknown node.
signal NoInfo(node: Node)

/// votequorum_setexpected(3) and votequorum_setvotes(3).
signal SetExpectedVotes(expected: int)
signal SetNodeVotes(node: Node, votes: int)
/// votequorum_setvotes(3) for node 0, the quorum device.
signal SetDeviceVotes(votes: int)
/// quorum.cancel_wait_for_all.
signal CancelWaitForAll
/// The configuration was read again (corosync-cfgtool -R), here as on every node.
signal Reload(settings: Settings, succeeded: bool)
/// Requests a clean shutdown. `Leave` follows at once or, with allow_downscale, when the announcement is delivered.
signal ShutDown

/// This signal and the following four are requests from this node's quorum device.
signal RegisterDevice(name: text)
signal UnregisterDevice(name: text)
signal RenameDevice(old: text, new: text)
signal PollDevice(name: text, castsVote: bool, ring: Ring)
signal SetMasterWins(name: text, allowed: bool)

const deviceFlags: set<Flag> = { DeviceRegistered, DeviceAlive, DeviceCastsVote, DeviceMasterWins, DeviceInfoSet }

fn nodelistVotes(votes: map<Node, int>): int = sum([v for n, v in votes])
fn allHaveOne(votes: map<Node, int>): bool = nodelistVotes(votes) == size(votes)

fn membersOf(known: map<Node, Standing>): map<Node, Standing> = { n: s for n, s in known where s.member }
fn votesOf(known: map<Node, Standing>): int = sum([s.votes for n, s in membersOf(known)])

/// The votes of the quorum device: 0 without a device, and `None` if they are not configured and cannot be derived.
fn votesOfDevice(s: Settings): int? = match s.device {
  None => Some(0)
  Some(d) => match d.votes {
    Some(v) => Some(v)
    None => if s.expectedVotes == None and allHaveOne(s.votes) then Some(max(0, nodelistVotes(s.votes) - 1)) else None
  }
}

/// Returns quorum.expected_votes if it is set. Otherwise it sums the nodelist's votes, and those of a device without device.votes.
fn expectedOf(s: Settings): int =
  s.expectedVotes
    ?? nodelistVotes(s.votes)
      + match s.device {
        None => 0
        Some(d) => if d.votes == None then votesOfDevice(s) ?? 0 else 0
      }

/// Whether the device's votes are known, and leave at least two of quorum.expected_votes to the nodes.
fn deviceFits(s: Settings): bool = match votesOfDevice(s) {
  None => false
  Some(v) =>
    v == 0
      or match s.expectedVotes {
        None => true
        Some(e) => e - v >= 2
      }
}

/// When a member of a new ring multicasts its `NodeInfo`. `AtOnce`: as the ring is installed. `InTurn`: on `Speak` from an abstract
/// membership, possibly after it has received those of others. `Synchronised`: in the service's turn of `Sync`, which also signals the
/// end of the exchange.
type Speaking = AtOnce | InTurn | Synchronised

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
    window: duration = 10s
    allowDownscale: bool = false
    expectedVotesTracking: bool = false
    device: Device? = None
    promises: Promises = Manual
    speaking: Speaking = AtOnce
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
    known: map<Node, Standing> = { self: newcomer() }
    /// The last records of nodes that have left. Queries and votequorum_setvotes(3) use them.
    departed: map<Node, Standing> = {}
    /// The members of the ring, and those of the one before.
    current: set<Node> = {}
    previous: set<Node> = {}
    quorum: int = 0
    quorate: bool = false
    waiting: bool = waitsWith(config.twoNode)
    /// With a tie-breaker, the lowest and the highest member when the votes last reached quorum.
    lowest: Node? = None
    highest: Node? = None
    /// Whether last_man_standing is in effect. A node with more than one vote disables it.
    standing: bool = config.lastManStanding
    /// The expected votes as last configured. allow_downscale does not go below them.
    floor: int = expectedOf(given())
    /// True between the installation of a ring and its activation.
    syncing: bool = false
    heard: set<Node> = {}
    /// While `syncing`, the final state of the last active ring. `concluded` is only copied and emitted, never passed through a
    /// function. That keeps it and `ring` outside the cone of influence, which the checks of configurations rely on.
    concluded: RingQuorum = RingQuorum(ring: Ring(rep: self, seq: 0), members: {}, quorate: false)
    concludedVotes: VoteCount? = None
    /// The state of the quorum device. A reload with conflicting options clears `operable`.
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

  fn newcomer(): Standing =
    Standing(
      votes: ownVotes(config.votes),
      expected: expectedOf(given()),
      flags: if waitsWith(config.twoNode) then { First, WaitingForAll } else { First },
      member: true
    )

  /// The expected votes under expected_votes_tracking. In votequorum(5) the stored value is a lower bound. corosync uses it instead of
  /// quorum.expected_votes, even if that is higher, and counts only the nodelist if no value is stored.
  fn tracked(s: Settings): int =
    if not tracks() then expectedOf(s)
    else if config.promises is Corosync31
      then if barrier == 0 then expectedOf(s with { expectedVotes: None }) else barrier
    else max(expectedOf(s), barrier)

  // ---------------------------------------------------------------- votes

  fn mine(): Standing = known[self]
  fn members(): map<Node, Standing> = membersOf(known)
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
    Lowest => isHere(lowest)
    Highest => isHere(highest)
    Listed(order) => match first([n for n in order where n in current]) {
      None => false
      Some(chosen) => no n in before(order, chosen): n in previous
    }
  }

  fn isHere(n: Node?): bool = match n {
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
    if byCount and count > 0 { expect(if config.promises is Corosync31 then count else least) }
    judge()
  }

  routine expect(votes: int) {
    known := { n: if s.member then s with { expected: votes } else s for n, s in known }
  }

  /// Decides whether this node is quorate, and announces a change unless a synchronisation is in progress.
  routine judge() {
    if waits() and waiting {
      when total() == mine().expected else "waiting for all cluster members"
      wait(false)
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
    if waits() { wait(not now) }
    if changed and not syncing { announce() }
  }

  routine wait(still: bool) {
    waiting := still
    setFlag(WaitingForAll, still)
  }

  routine setFlag(flag: Flag, on: bool) {
    known[self].flags := if on then mine().flags + { flag } else mine().flags - { flag }
  }

  routine announce() {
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
  routine conclude() {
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
    known[self].expected := tracked(given())
    floor := mine().expected
    recount(false, false)
  }

  /// A ring is installed. The nodes that left no longer count, and the members exchange `NodeInfo`.
  on Regular(ring: installed, members: view) {
    if not syncing { conclude() }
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
    let holdsTieBreaker = breaksTies and size(view) <= quorum and isHere(lowest)
    if standing and (lostMembers or holdsTieBreaker) { arm shrink }
    previous := current
    current := view
    ring := installed
    awaited := false
    report()
    if registered() and DeviceAlive in mine().flags { awaitDevice() }
    if config.speaking == AtOnce { introduce() }
  }
  on Speak {
    when config.speaking == InTurn else "this node does not wait for Speak"
    introduce()
  }
  on Turn(service) {
    when synchronised() and service == 5 else "another service has its turn"
    introduce()
  }
  on Activate(service) {
    when synchronised() and service == 5 else "another service had its turn"
    activate()
  }

  fn synchronised(): bool = config.speaking == Synchronised

  routine introduce() {
    say()
    sayDevice()
    match deviceName {
      None => ignore "no device is known by name"
      Some(name) => emit Multicast(payload: DeviceRegistration(name: name, registers: true))
    }
    emit NodeListChanged(ring, members: current)
  }

  routine say() {
    emit Multicast(
      payload: NodeInfo(about: Some(self), votes: mine().votes, expected: mine().expected, flags: mine().flags)
    )
  }
  routine sayDevice() {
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
  routine activateWhenHeard() {
    if syncing and not synchronised() and not awaited and current subset heard { activate() }
  }

  // ---------------------------------------------------------------- delivered messages

  on Deliver(payload, from: peer) {
    match payload {
      NodeInfo(about, votes, expected, flags) => match about {
        None => hearDevice(peer, votes)
        Some(node) => {
          when node == peer else "the message describes another node than its sender"
          hear(peer, votes, expected, flags)
          if not synchronised() { heard := heard + { peer } }
          activateWhenHeard()
        }
      }
      Reconfigure(about, change) => reconfigure(about, change)
      DeviceRegistration(name, registers) => if registers {
        hearRegistration(peer, name)
      } else {
        forgetName()
      }
      DeviceRename(old, new) => if deviceName == Some(old) and new != "" { deviceName := Some(new) }
      _ => ignore "of another service"
    }
  }

  /// Records a member's `NodeInfo`. An inquorate node adopts the expected votes of a quorate one.
  routine hear(peer: Node, votes: int, expected: int, flags: set<Flag>) {
    let old = get(known, peer)
    let leaves = Leaving in flags
    let adopts = not quorate and Quorate in flags
    if adopts { known[self].expected := expected }
    let theirs = if Quorate in flags or tracks() then expected else mine().expected
    known[peer] := Standing(votes: votes, expected: theirs, flags: flags, member: not leaves)
    departed := departed - { peer }
    if votes > 1 {
      standing := false
      cancel shrink
    }
    if peer == self or First in flags or old != get(known, peer) {
      recount(adopts or leaves, leaves)
    }
    let peerFlags = known[peer].flags
    if waits() and Quorate in peerFlags and WaitingForAll not in peerFlags { wait(false) }
    if peer == self and leaves { emit Leave }
  }

  /// Records the device's votes. They only rise, unless an inquorate node adopts the value of a quorate one.
  routine hearDevice(peer: Node, votes: int) {
    when peer in keys(known) else "the node is unknown"
    let adopts = not quorate and Quorate in known[peer].flags
    let now = if adopts then votes else max(deviceVotes, votes)
    when now != deviceVotes else "nothing new"
    deviceVotes := now
    recount(false, false)
  }

  /// Applies a delivered `Reconfigure`. Every member does so, including the sender.
  routine reconfigure(about: Node?, change: Change) {
    match change {
      ExpectedVotes(votes) => {
        if votes > 0 { expect(votes) }
        emit ExpectedVotesChanged(expected: mine().expected)
        floor := votes
        if tracks() { known[self].expected := max(mine().expected, barrier) }
        recount(true, false)
      }
      NodeVotes(votes) => {
        match about {
          None => deviceVotes := votes
          Some(node) => {
            when heardOf(node) else "the node is unknown"
            setVotes(node, votes)
          }
        }
        recount(true, false)
      }
      WaitForAllCancelled => {
        wait(false)
        recount(false, false)
      }
    }
  }

  /// The expected votes may not be below the votes present, nor so high that a quorate cluster would lose quorum.
  on SetExpectedVotes(expected) {
    let fits = expected > 0 and expected >= total() and (not quorate or majority(expected, true) <= total())
    emit Answered(request: SetExpected, answer: if fits then Ok else InvalidParameter)
    when fits else "too few, or too many for a quorate cluster"
    expect(expected)
    emit Multicast(payload: Reconfigure(about: Some(self), change: ExpectedVotes(expected)))
  }

  /// The request is refused if the new votes would put quorum out of reach.
  on SetNodeVotes(node, votes) {
    if not heardOf(node) { emit Answered(request: SetVotes, answer: NameNotFound) }
    when heardOf(node) else "no such node was ever a member"
    let before = (get(known, node) ?? departed[node]).votes
    setVotes(node, votes)
    let fits = keepsQuorumInReach(votes)
    emit Answered(request: SetVotes, answer: if fits then Ok else InvalidParameter)
    if not fits { setVotes(node, before) }
    when fits else "the votes would put quorum out of reach"
    emit Multicast(payload: Reconfigure(about: Some(node), change: NodeVotes(votes)))
  }

  on SetDeviceVotes(votes) {
    let before = deviceVotes
    deviceVotes := votes
    let fits = keepsQuorumInReach(votes)
    emit Answered(request: SetVotes, answer: if fits then Ok else InvalidParameter)
    if not fits { deviceVotes := before }
    when fits else "the votes would put quorum out of reach"
    emit Multicast(payload: Reconfigure(about: None, change: NodeVotes(votes)))
  }

  fn keepsQuorumInReach(votes: int): bool {
    let needed = majority(highestExpected(), true)
    return votes >= 0 and needed >= total() div 2 and needed <= total()
  }
  fn heardOf(node: Node): bool = node in keys(known) or node in keys(departed)
  routine setVotes(node: Node, votes: int) {
    if node in keys(known) { known[node].votes := votes } else { departed[node].votes := votes }
  }

  on CancelWaitForAll {
    // corosync clears the cmap key of the request, and treats that as a change of its configuration.
    if config.promises is Corosync31 { configureAnew() }
    emit Multicast(payload: Reconfigure(about: Some(self), change: WaitForAllCancelled))
  }

  /// A reload may change votes, quorum_votes, expected_votes, two_node and the quorum device (votequorum(5)).
  on Reload(settings: new, succeeded) {
    let usable =
      succeeded
        and (new.expectedVotes is Some(_) or new.votes != {})
        and (not standing or canBreakTies(new.votes, new.twoNode))
    emit Answered(request: ReadConfig, answer: if usable then Ok else InvalidParameter)
    // If the file was read but is unusable, the node multicasts its unchanged state.
    if succeeded and not usable {
      say()
      sayDevice()
    }
    when usable else "the previous configuration stays in effect"
    // If both two_node and a device are configured, a registered device wins. Otherwise two_node does.
    let pairs = new.twoNode and not (new.device is Some(_) and registered())
    settings := new with { twoNode: pairs }
    operable :=
      new.device == None or not (pairs or standing or config.allowDownscale) and tieBreaker() is Off and deviceFits(new)
    configureAnew()
  }

  /// Applies `settings` and multicasts the result. This overrides the votes and expected votes that operators have set.
  routine configureAnew() {
    let old = mine()
    known[self] := old with { votes: ownVotes(settings.votes), expected: tracked(settings) }
    floor := mine().expected
    deviceVotes := votesOfDevice(settings) ?? deviceVotes
    // A reload never restarts wait_for_all, but ends it if the two_node that implied it is removed.
    if not waits() { wait(false) }
    say()
    sayDevice()
    if mine().votes != old.votes {
      emit Multicast(payload: Reconfigure(about: Some(self), change: NodeVotes(mine().votes)))
    }
    if mine().expected != old.expected {
      emit Multicast(payload: Reconfigure(about: Some(self), change: ExpectedVotes(mine().expected)))
    }
  }

  /// Only allow_downscale distinguishes a node that leaves cleanly from one that is lost.
  on ShutDown {
    if config.allowDownscale {
      setFlag(Leaving, true)
      say()
    } else {
      emit Leave
    }
  }

  /// last_man_standing_window has expired. The expected votes fall to the number of members.
  on shrink {
    when quorate else "only a quorate partition lowers its expectations"
    recount(true, true)
  }

  /// Delays the activation of the ring until the device has polled on it or timed out.
  routine awaitDevice() {
    awaited := true
    expectPoll(
      match settings.device {
        None => 30s
        Some(d) => d.syncTimeout
      }
    )
    if synchronised() { emit Hold(service: 5) }
  }
  routine noLongerAwait() {
    when awaited else "nothing waits for the device"
    awaited := false
    if synchronised() { emit Release(service: 5) }
    activateWhenHeard()
  }

  fn refusal(name: text): Answer =
    if not operable then Access
    else if not registered() then NotExist
    else if deviceName != Some(name) then InvalidParameter
    else Ok

  /// All nodes share one device name: the first that is registered.
  on RegisterDevice(name) {
    let answer =
      if not operable then Access
      else if name == "" then InvalidParameter
      else if registered() then if deviceName == Some(name) then Ok else Exists
      else if registering is Some(_) then TryAgain
      else Ok
    if answer is Ok and not registered() {
      registering := Some(name)
      emit Multicast(payload: DeviceRegistration(name: name, registers: true))
    } else {
      emit Answered(request: Register, answer: answer)
    }
  }

  routine hearRegistration(peer: Node, name: text) {
    when name != "" else "the device has no name"
    when peer != self or registering is Some(_) else "this is the node's own repetition for a new ring"
    deviceName := Some(deviceName ?? name)
    when peer == self else "another node registered the device"
    registering := None
    if deviceName == Some(name) {
      setFlag(DeviceRegistered, true)
      sayDevice()
      say()
      emit Answered(request: Register, answer: Ok)
    } else {
      emit Answered(request: Register, answer: Exists)
    }
  }

  on UnregisterDevice(name) {
    let answer = if not registered() then NotExist else if deviceName != Some(name) then InvalidParameter else Ok
    emit Answered(request: Unregister, answer: answer)
    when answer is Ok else "there is no such device"
    cancel poll
    known[self].flags := mine().flags - deviceFlags
    say()
    emit Multicast(payload: DeviceRegistration(name: name, registers: false))
    noLongerAwait()
  }
  routine forgetName() {
    if no n, s in members(): DeviceRegistered in s.flags { deviceName := None }
  }

  on RenameDevice(old, new) {
    let answer =
      if not registered() then NotExist else if deviceName != Some(old) or new == "" then InvalidParameter else Ok
    emit Answered(request: Rename, answer: answer)
    when answer is Ok else "there is no such device"
    emit Multicast(payload: DeviceRename(old: old, new: new))
  }

  /// A poll counts only if it names the current ring, which shows that the device has seen this membership.
  on PollDevice(name, castsVote, ring: theirs) {
    let answer = if operable and registered() and theirs != ring then WrongRing else refusal(name)
    emit Answered(request: Poll, answer: answer)
    when answer is Ok else "the poll is refused"
    polledOn := Some(theirs)
    let old = mine().flags
    setFlag(DeviceAlive, true)
    setFlag(DeviceCastsVote, castsVote)
    if mine().flags != old { say() }
    expectPoll(
      match settings.device {
        None => 10s
        Some(d) => d.timeout
      }
    )
    noLongerAwait()
  }
  routine expectPoll(within: duration) {
    if not config.steadyDevice { arm poll for within }
  }

  on SetMasterWins(name, allowed) {
    let answer = refusal(name)
    emit Answered(request: AllowMasterWins, answer: answer)
    when answer is Ok else "there is no such device"
    let old = mine().flags
    setFlag(DeviceMasterWins, allowed)
    if mine().flags != old { say() }
    masterWins := allowed
  }

  /// The device did not poll in time, so its vote no longer counts.
  on poll {
    when DeviceAlive in mine().flags else "the device is not alive"
    known[self].flags := mine().flags - { DeviceAlive, DeviceCastsVote }
    say()
    noLongerAwait()
  }

  on GetQuorum {
    report()
    emit VotesReported(
      votes: concludedVotes ?? voteCount(),
      nodes: { n: stateOf(n, s) for n, s in departed + known },
      undecided: if syncing then Some(RingQuorum(ring: ring, members: current, quorate: false)) else None
    )
  }
  on GetInfo(about) {
    let node = about ?? self
    if heardOf(node) {
      inform(node, get(known, node) ?? departed[node])
    } else {
      emit NoInfo(node: node)
    }
  }
  fn stateOf(node: Node, s: Standing): NodeState =
    if s.member then Member else if Leaving in s.flags and node in current then Departing else Dead
  routine inform(node: Node, s: Standing) {
    emit Info(
      node: node,
      state: stateOf(node, s),
      votes: s.votes,
      expected: s.expected,
      highestExpected: highestExpected(),
      total: votesOf(known) + (if DeviceCastsVote in s.flags then deviceVotes else 0),
      quorum: quorum,
      quorate: quorate,
      twoNode: pair(),
      waitForAll: waits(),
      lastManStanding: standing,
      autoTieBreaker: not tieBreaker() is Off,
      allowDownscale: config.allowDownscale,
      flags: s.flags,
      deviceName: deviceName,
      deviceVotes: deviceVotes
    )
  }
}
