/// Properties that the logs of every correct run of Totem and votequorum satisfy. They cover the lines that corosync 3.1 writes about
/// ring formation and quorum. `totem/properties/log-events` declares a signal for each kind of line, and `totem/properties/log-state`
/// the records that the monitor keeps.
///
/// A log shows less than a capture. Without `debug` it has the rings, the nodes that joined and left, and the quorum decisions. With
/// `debug` it also has each phase of ring formation. The monitor checks each line against the earlier lines of the same log, and
/// against other nodes' lines about the same ring. No property compares clocks or requires `debug`. The lines of one node arrive in
/// order, and those of different nodes may be interleaved in any way.
///
/// The monitor assumes that `debug` is not switched off while a ring forms, and that a node which lost its stored ring sequence number
/// does not run again under its old id.
///
/// The monitor does not check that at most one partition is quorate at a time, because logs do not show which events were
/// simultaneous. It checks that each quorum decision follows from the votes, where these are known.

use totem/types: Ring
use totem/evs: Cause
use votequorum/messages: TieBreaker, Device

/// The options of the cluster's corosync.conf. If they are known, this signal precedes all log lines.
signal LogOptions(
  votes: map<Node, int>,
  expectedVotes: int?,
  twoNode: bool,
  device: Device?,
  waitForAll: bool?,
  tieBreaker: TieBreaker,
  lastManStanding: bool,
  allowDownscale: bool,
  expectedVotesTracking: bool
)
/// A daemon starts. Only the ring sequence number survives from the node's previous incarnation.
signal LogStart
/// Lines are missing here: the log begins in the middle of a run, or reports that it dropped lines.
signal LogGap
/// Votes, or options, change while the cluster runs.
signal LogVotesChange
/// The node has loaded its stored ring sequence number, and logs it as the id of its initial ring.
signal LogLoaded(ring: Ring)
signal LogStored(seq: int)
/// A phase of ring formation begins. A cause that has no name here is None.
signal LogGather(cause: Cause?)
signal LogCommit
signal LogRecovery
signal LogOperational
/// The token, or consensus, was lost in this phase.
signal LogLost(place: LogPlace)
/// The contents of the commit token. The log lists the transitional members first, and then each member followed by its old ring.
signal LogTransitional(place: int, member: Node)
signal LogPosition(place: int, member: Node)
signal LogPrevious(ring: Ring)
/// A ring is installed. Lists that the log has cut off are None.
signal LogFormed(ring: Ring, joined: set<Node>?, left: set<Node>?)
/// A ring is installed by corosync 2, which names rings by an address. `rep` is then no node id, but all members log the same value.
signal LogFormedByAddress(ring: Ring, joined: set<Node>?, left: set<Node>?)
signal LogLeaveHeard(member: Node)
signal LogLeaveMissed(failed: set<Node>)
/// The membership that the services synchronise with, and its difference from the last synchronised one.
signal LogSyncMembers(members: set<Node>)
signal LogSyncJoined(members: set<Node>)
signal LogSyncLeft(members: set<Node>)
/// Synchronisation begins, the quorum service commits, and all services are done. Only detailed logs have the first two.
signal LogSyncBegins
signal LogSyncCommitted
signal LogSynced
/// The node gains or loses quorum (`LogPrimary`), and reports the members that its quorum decision applies to (`LogMembers`).
signal LogPrimary(primary: bool)
signal LogMembers(members: set<Node>)

/// A node's phase, as far as its log shows.
type LogPlace = Unsure | Booting | Gathering | Committing | Recovering | Operating

/// The most nodes that corosync supports (PROCESSOR_COUNT_MAX). No list is longer.
const mostNodes: int = 384

/// The state of one node, as reconstructed from its log.
type Logged = {
  place: LogPlace,
  // The phase in which the current join arrived. One join may produce two or three lines.
  base: LogPlace,
  cause: Cause?,
  // The node entered Commit from Commit or Recovery, so it must enter Gather next.
  hurried: bool,
  // Whether the log includes the phases, and the details of service synchronisation.
  detailed: bool,
  detailedSync: bool,
  // The highest ring sequence number logged, and that of the ring being formed. Each is -1 if unknown.
  seq: int,
  stored: int,
  // The last installed ring, or the node's initial ring before the first installation.
  ring: Ring?,
  members: set<Node>?,
  // The node has entered OPERATIONAL, but has not logged the ring id yet.
  due: bool,
  // The logged commit token. `complete` means that the log has included every line since Recovery began.
  complete: bool,
  transitional: list<Node>,
  positions: list<Node>,
  olds: map<Node, Ring>,
  // The membership being synchronised, the last one completed, and the logged difference between them. corosync 3.0 does not log the
  // first, so the members of its rings are unknown.
  view: set<Node>?,
  synced: set<Node>?,
  done: bool,
  came: set<Node>,
  went: set<Node>,
  // The leave messages logged since the last installation, the nodes that left with the last ring, and those whose failure the log has
  // yet to report. None means unknown.
  leaves: set<Node>?,
  left: set<Node>?,
  owed: set<Node>?,
  quorate: bool?
}

/// The facts that the nodes have logged about one ring.
type Met = {
  members: set<Node>?,
  // Each member's old ring, according to the commit token.
  olds: map<Node, Ring>,
  // For each node that installed the ring: its previous ring and its transitional membership.
  from: map<Node, Ring>,
  moved: map<Node, set<Node>>,
  verdicts: map<Node, bool>
}

/// Returns the state for a log that starts in the middle of a run.
fn unknown(seq: int): Logged =
  Logged(
    place: Unsure,
    base: Unsure,
    cause: None,
    hurried: false,
    detailed: false,
    detailedSync: false,
    seq: seq,
    stored: -1,
    ring: None,
    members: None,
    due: false,
    complete: false,
    transitional: [],
    positions: [],
    olds: {},
    view: None,
    synced: None,
    done: false,
    came: {},
    went: {},
    leaves: None,
    left: None,
    owed: None,
    quorate: None
  )

/// Tests whether this cause for entering Gather is possible in the node's phase (see `totem/evs/gather`). A join that arrives in
/// Commit or Recovery is processed first, which may log a Gather or Commit of its own, and then interrupts the membership change.
/// After token loss a node first checks its interface, which may also be logged.
fn fits(cause: Cause, n: Logged): bool = match cause {
  InterfaceUp => true
  MergeDuringJoin => not n.hurried
  ConsensusTimeout => n.place == Gathering
  TokenLostInGather => n.place == Gathering
  ForeignInGather => n.place == Gathering
  MergeInGather => n.place == Gathering
  TokenLostInOperational => n.place == Operating or told(n, InterfaceUp, Operating)
  ForeignInOperational => isUp(n.place)
  MergeInOperational => isUp(n.place)
  JoinInOperational => isUp(n.place)
  TokenLostInCommit => n.place == Committing and not n.hurried
  JoinInCommit => n.place == Committing and n.base == Committing or told(n, MergeDuringJoin, Committing)
  TokenLostInRecovery =>
    n.place == Recovering or n.hurried and n.base == Recovering or told(n, MergeDuringJoin, Recovering)
  JoinInRecovery => n.place == Gathering and n.cause == Some(TokenLostInRecovery)
  FailedToReceive => n.place == Operating or n.place == Recovering
}
/// Tests whether the node entered Gather for this cause and from this phase.
fn told(n: Logged, cause: Cause, from: LogPlace): bool =
  n.place == Gathering and n.cause == Some(cause) and (n.base == from or n.base == Unsure)
/// Before its first ring, a node handles messages as in Operational.
fn isUp(place: LogPlace): bool = place == Operating or place == Booting
/// A node may be in any phase if its log omits the phases or has not shown one yet.
fn mayBe(n: Logged, place: LogPlace): bool = n.place == place or n.place == Unsure or not n.detailed

/// Tests whether `a` is known and differs from `b`.
fn other(a: set<Node>?, b: set<Node>): bool = a != None and a != Some(b)
fn ascends(ring: list<Node>, next: Node): bool = forall m in ring: m < next

monitor LogLaws {
  state {
    nodes: map<Node, Logged> = {}
    rings: map<Ring, Met> = {}
    votes: map<Node, int> = {}
    expected: int = 0
    /// Whether the options fix a lower bound on the votes of a quorate node, and an upper bound on those of an inquorate one.
    countsLeast: bool = false
    countsMost: bool = false
    pair: bool = false
    halves: bool = false
    /// The options allow members of one ring to reach different quorum decisions.
    mayDiffer: bool = false
  }

  fn logged(node: Node): Logged = get(nodes, node) ?? unknown(-1)
  fn met(ring: Ring): Met = get(rings, ring) ?? Met(members: None, olds: {}, from: {}, moved: {}, verdicts: {})

  on LogOptions as options at node {
    let waits = options.waitForAll ?? options.twoNode
    let shifts =
      options.lastManStanding or options.allowDownscale or options.expectedVotesTracking or options.device != None
    let configured = sum([v for who, v in options.votes])
    votes := options.votes
    expected := options.expectedVotes ?? configured
    pair := options.twoNode
    halves := not options.tieBreaker is Off
    countsLeast := not shifts
    // Expected votes rise when more votes are present than expected, and never fall automatically.
    countsMost := not shifts and not waits and expected >= configured
    mayDiffer := shifts or halves or waits
  }
  on LogVotesChange at node {
    countsLeast := false
    countsMost := false
  }

  on LogStart at node {
    let n = logged(node)
    nodes[node] := unknown(
      n.seq
    ) with {
      place: Booting,
      base: Booting,
      members: Some({}),
      synced: Some({}),
      done: true,
      leaves: Some({}),
      left: Some({}),
      owed: Some({}),
      quorate: Some(false)
    }
  }
  /// The ring that was being formed may still be logged as installed after the gap.
  on LogGap at node {
    let n = logged(node)
    nodes[node] := unknown(if n.stored >= 0 then n.stored - 1 else n.seq)
  }

  // ---------------------------------------------------------------- the ring sequence

  on LogLoaded(ring) at node {
    let n = logged(node)
    assert speaksForItself: ring.rep == node
    // The number is one above the stored one, so that an incarnation never reuses an old ring id.
    assert ringSeqRises: ring.seq > n.seq
    nodes[node] := n with { seq: ring.seq, ring: Some(ring) }
  }
  on LogStored(seq) at node {
    let n = logged(node)
    assert ringSeqRises: seq > n.seq
    nodes[node] := n with { seq: seq, stored: seq }
  }

  // ---------------------------------------------------------------- phases

  on LogGather(cause) at node {
    let n = logged(node)
    assert operationalNamesRing: not n.due
    if cause is Some(c) { assert causeFitsPhase: n.place == Unsure or not n.detailed or fits(c, n) }
    assert missedLeaveIsTold: not other(n.owed, {})
    nodes[node] := n with {
      place: Gathering,
      base: if n.hurried then n.base else if n.detailed then n.place else Unsure,
      cause: cause,
      hurried: false,
      detailed: true,
      stored: -1,
      complete: false
    }
  }
  on LogLost(place) at node {
    let n = logged(node)
    assert lostInItsPhase: mayBe(n, place)
  }
  on LogCommit at node {
    let n = logged(node)
    // A join that completes consensus during Commit or Recovery enters Commit again. A Gather is logged next.
    let again = (n.place == Committing or n.place == Recovering) and not n.hurried
    assert commitAfterGather: mayBe(n, Gathering) or again
    nodes[node] := n with {
      place: Committing,
      base: if again then n.place else Committing,
      hurried: again,
      detailed: true,
      complete: false
    }
  }
  on LogRecovery at node {
    let n = logged(node)
    assert recoveryAfterCommit: mayBe(n, Committing) and not n.hurried
    nodes[node] := n with {
      place: Recovering,
      base: Recovering,
      detailed: true,
      complete: true,
      transitional: [],
      positions: [],
      olds: {}
    }
  }
  on LogOperational at node {
    let n = logged(node)
    assert operationalAfterRecovery: mayBe(n, Recovering)
    nodes[node] := n with { place: Operating, base: Operating, detailed: true, due: true }
  }

  // ---------------------------------------------------------------- the commit token

  on LogTransitional(place, member) at node {
    let n = logged(node)
    if n.complete {
      assert listedInRecovery: n.place == Recovering and place == size(n.transitional) and n.positions == []
      assert roomForNodes: place < mostNodes
      assert ascending: ascends(n.transitional, member)
      assert movedAreMembers: n.members == None or Some(true) == isIn(n.members, member)
      nodes[node] := n with { transitional: append(n.transitional, member) }
    }
  }
  fn isIn(all: set<Node>?, member: Node): bool? = match all {
    None => None
    Some(them) => Some(member in them)
  }
  on LogPosition(place, member) at node {
    let n = logged(node)
    if n.complete {
      assert listedInRecovery: n.place == Recovering and place == size(n.positions) and size(n.olds) == place
      assert roomForNodes: place < mostNodes
      assert ascending: ascends(n.positions, member)
      nodes[node] := n with { positions: append(n.positions, member) }
    }
  }
  /// All members receive the same commit token.
  on LogPrevious(ring: old) at node {
    let n = logged(node)
    if n.complete and n.positions != [] {
      let member = n.positions[size(n.positions) - 1]
      assert listedInRecovery: n.place == Recovering and member not in keys(n.olds)
      assert comesFromItsRing: member != node or n.ring == None or n.ring == Some(old)
      nodes[node] := n with { olds: n.olds + { member: old } }
      if n.stored >= 0 {
        assert ringIsNew: old.seq < n.stored
        let ring = Ring(rep: n.positions[0], seq: n.stored)
        let m = met(ring)
        assert oneCommitToken: get(m.olds, member) ?? old == old
        assert comesAsCommitted: get(m.from, member) ?? old in { old, justStarted(member) }
        know(ring, m with { olds: m.olds + { member: old } })
      }
    }
  }
  /// Tests whether the node is in Recovery and has logged an old ring for each listed member of the commit token.
  fn isWhole(n: Logged): bool = n.complete and n.place == Recovering and toSet(n.positions) == keys(n.olds)

  // ---------------------------------------------------------------- the membership

  on LogSyncBegins at node { nodes[node] := logged(node) with { detailedSync: true } }
  on LogSyncMembers(members) at node {
    let n = logged(node)
    assert ofTheRing: node in members
    assert syncEndsRecovery: mayBe(n, Recovering) or n.place == Operating and not n.due
    if n.complete and n.place == Recovering {
      assert asCommitted: toSet(n.positions) == members and keys(n.olds) == members
      assert transitionalAsCommitted: n.members == None or toSet(n.transitional) == stayed(n, node)
    }
    nodes[node] := n with {
      view: Some(members),
      // Only a detailed log shows whether the services finished synchronising on a ring that was superseded.
      synced: if n.done or n.detailedSync then n.synced else None,
      done: false,
      came: {},
      went: {}
    }
  }
  /// Returns the transitional membership according to the commit token.
  fn stayed(n: Logged, node: Node): set<Node> =
    { m for m, old in n.olds where Some(old) == get(n.olds, node) and isIn(n.members, m) == Some(true) }

  on LogSyncJoined(members) at node {
    let n = logged(node)
    assert joinedAreMembers: n.view == None or members subset viewOf(n)
    if isWhole(n) {
      assert joinedIsDifference: not tellsJoined(n) or members == joinedOf(n, toSet(n.transitional))
    }
    nodes[node] := n with { came: members }
  }
  on LogSyncLeft(members) at node {
    let n = logged(node)
    if isWhole(n) {
      assert leftIsDifference: not tellsJoined(n) or members == leftOf(n, toSet(n.transitional))
    }
    nodes[node] := n with { went: members }
  }
  fn viewOf(n: Logged): set<Node> = match n.view {
    None => {}
    Some(them) => them
  }
  fn syncedOf(n: Logged): set<Node> = match n.synced {
    None => {}
    Some(them) => them
  }
  fn tellsJoined(n: Logged): bool = n.view != None and n.synced != None
  /// A synchronised member outside the transitional membership counts as having left, even if it is in the new ring.
  fn leftOf(n: Logged, moved: set<Node>): set<Node> = syncedOf(n) - moved
  fn joinedOf(n: Logged, moved: set<Node>): set<Node> = viewOf(n) - syncedOf(n) & moved

  on LogFormed(ring, joined, left) at node {
    let n = logged(node)
    if n.view != None { assert lowestIsRep: ring.rep == min(viewOf(n)) }
    install(node, ring, joined, left)
  }
  on LogFormedByAddress(ring, joined, left) at node { install(node, ring, joined, left) }
  routine install(node: Node, ring: Ring, joined: set<Node>?, left: set<Node>?) {
    let n = logged(node)
    assert formedAfterRecovery: n.due or n.place == Operating or n.place == Unsure or not n.detailed
    if n.stored >= 0 {
      assert ringAsStored: ring.seq == n.stored
    } else {
      assert ringSeqRises: ring.seq > n.seq
    }
    if joined is Some(came) {
      assert joinedAreMembers: n.view == None or came subset viewOf(n)
      let moved = viewOf(n) - came
      if left is Some(went) { addsUp(n, came, went) }
      if n.view != None {
        assert movedTogether: n.due implies not isToldWhole(n) or moved == toSet(n.transitional)
      }
      if tellsJoined(n) {
        assert joinedIsDifference: n.came == joinedOf(n, moved)
        assert leftIsDifference: n.went == leftOf(n, moved)
      }
    }
    if n.view != None {
      let members = viewOf(n)
      let m = met(ring)
      assert oneMembership: not other(m.members, members)
      // A node commits to rising sequence numbers, so it is never in two rings with the same number.
      assert oneRingOfSequence:
        forall r, o in rings: r.seq != ring.seq or r == ring or not o.members ?? {} meets members
      remember(node, ring, n, joined)
    }
    let gone = left ?? {}
    nodes[node] := n with {
      place: Operating,
      base: Operating,
      // If the ring was logged without its phases, the log is no longer detailed.
      detailed: n.due,
      seq: max(n.seq, ring.seq),
      stored: -1,
      ring: Some(ring),
      members: n.view,
      due: false,
      complete: false,
      left: left,
      owed: if n.due and n.leaves != None then Some(gone - (n.leaves ?? {})) else None,
      leaves: if n.due then Some({}) else None
    }
  }
  fn isToldWhole(n: Logged): bool = n.complete and n.positions != [] and toSet(n.positions) == keys(n.olds)

  /// Checks that the new membership is the old one, minus the nodes that left, plus those that joined.
  routine addsUp(n: Logged, came: set<Node>, went: set<Node>) {
    if n.members is Some(old) {
      assert leftWereMembers: went subset old
      assert membersAddUp: not old - went meets came and (n.view == None or viewOf(n) == old - went + came)
    }
  }
  /// Returns a placeholder for the old ring of a node that has just started. No other node shares that ring.
  fn justStarted(node: Node): Ring = Ring(rep: node, seq: -1)
  /// Records a node's previous ring. Two members must list each other as transitional exactly if they come from the same ring.
  routine remember(node: Node, ring: Ring, n: Logged, joined: set<Node>?) {
    let m = met(ring)
    match joined {
      None => know(ring, m with { members: n.view })
      Some(came) => {
        let moved = viewOf(n) - came
        assert comesAsCommitted: n.ring == None or get(m.olds, node) == None or get(m.olds, node) == n.ring
        match if n.members == Some({}) then Some(justStarted(node)) else n.ring {
          None => know(ring, m with { members: n.view })
          Some(old) => {
            assert movedTogether:
              forall other, theirs in m.from:
                other == node
                  or (other in moved) == (theirs == old) and (node in get(m.moved, other) ?? {}) == (theirs == old)
            know(ring, m with { members: n.view, from: m.from + { node: old }, moved: m.moved + { node: moved } })
          }
        }
      }
    }
  }

  on LogLeaveHeard(member) at node {
    let n = logged(node)
    // A leave message from a non-member is ignored.
    if n.leaves != None and isIn(n.members, member) == Some(true) {
      nodes[node] := n with { leaves: Some((n.leaves ?? {}) + { member }) }
    }
  }
  on LogLeaveMissed(failed) at node {
    let n = logged(node)
    assert failedHaveLeft: n.left == None or failed subset n.left ?? {}
    assert missedLeaveIsTold: not other(n.owed, failed)
    nodes[node] := n with { owed: if n.owed == None then None else Some({}) }
  }

  // ---------------------------------------------------------------- quorum

  on LogSyncCommitted at node {
    let n = logged(node)
    nodes[node] := n with { synced: n.view, done: true, detailedSync: true }
  }
  on LogSynced at node {
    let n = logged(node)
    assert operationalNamesRing: not n.due
    assert missedLeaveIsTold: not other(n.owed, {})
    nodes[node] := n with { synced: n.view, done: true }
  }
  on LogPrimary(primary) at node {
    let n = logged(node)
    assert verdictTurns: n.quorate != Some(primary)
    nodes[node] := n with { quorate: Some(primary) }
  }
  on LogMembers(members) at node {
    let n = logged(node)
    assert verdictOfTheRing: not other(n.view, members)
    if n.members == Some(members) and members != {} {
      if n.quorate is Some(quorate) { judge(node, n, members, quorate) }
    }
  }
  routine judge(node: Node, n: Logged, members: set<Node>, quorate: bool) {
    if n.ring is Some(ring) {
      let m = met(ring)
      if node not in m.verdicts {
        // A node logs its first quorum decision on a ring after it has received the votes of all members.
        assert oneVerdict: mayDiffer or forall other, theirs in m.verdicts: theirs == quorate
        know(ring, m with { verdicts: m.verdicts + { node: quorate } })
      }
    }
    let total = sum([v for who, v in votes where who in members])
    // votequorum(5): quorum is more than half of the expected votes.
    let needed = max((expected + 2) div 2, (total + 2) div 2)
    let most = if pair and size(members) <= 2 then 1 else needed
    // A tie is broken at half the votes, rounded down.
    let least = if halves then min(most, expected div 2) else most
    if members subset keys(votes) {
      assert quorateHasVotes: not countsLeast or not quorate or total >= least
      assert votesMakeQuorate: not countsMost or quorate or total < most
    }
  }

  /// Stores a ring's record. At most 256 rings are kept, and those with the lowest sequence number are dropped first.
  routine know(ring: Ring, m: Met) {
    if ring not in rings and size(rings) >= 256 {
      let edge = min([r.seq for r, one in rings])
      rings := { r: one for r, one in rings where r.seq > edge }
    }
    rings[ring] := m
  }
}
