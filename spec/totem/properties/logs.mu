/// Properties that the logs of every correct run of Totem and votequorum satisfy. They cover the lines that corosync 3.1 writes about
/// ring formation and quorum. `totem/properties/log-events` declares a signal for each kind of line, and `totem/properties/log-state`
/// the records that the monitor keeps. It explains the fields of a node's record, which is `n` below, and of a ring's, which is `m`.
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
use totem/properties/log-events: LogOptions, LogStart, LogGap, LogVotesChange, LogLoaded, LogStored, LogGather,
  LogCommit, LogRecovery, LogOperational, LogLost, LogTransitional, LogPosition, LogPrevious, LogFormed,
  LogFormedByAddress, LogLeaveHeard, LogLeaveMissed, LogSyncMembers, LogSyncJoined, LogSyncLeft, LogSyncBegins,
  LogSyncCommitted, LogSynced, LogPrimary, LogMembers
use totem/properties/log-state: mostNodes, LoggedNode, LoggedRing, unknown, isPossibleCause, mayBe, differsFrom, ascends

monitor LogLaws {
  state {
    nodes: map<Node, LoggedNode> = {}
    rings: map<Ring, LoggedRing> = {}
    votes: map<Node, int> = {}
    expected: int = 0
    /// Whether the options fix a lower bound on the votes of a quorate node, and an upper bound on those of an inquorate one.
    countsLeast: bool = false
    countsMost: bool = false
    /// `pair` means that two_node is set, and `halves` that auto_tie_breaker is, so that half of the votes may suffice.
    pair: bool = false
    halves: bool = false
    /// The options allow members of one ring to reach different quorum decisions.
    mayDiffer: bool = false
  }

  fn logged(node: Node): LoggedNode = get(nodes, node) ?? unknown(-1)
  fn ringRecord(ring: Ring): LoggedRing =
    get(rings, ring) ?? LoggedRing(members: None, olds: {}, from: {}, moved: {}, verdicts: {})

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
      inPhase: Booting,
      base: Booting,
      members: Some({}),
      synced: Some({}),
      done: true,
      leaves: Some({}),
      left: Some({}),
      unreported: Some({}),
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
    assert operationalNamesRing: not n.awaitsRingId
    if cause is Some(c) {
      assert causeFitsPhase: n.inPhase == Unsure or not n.detailed or isPossibleCause(c, n)
    }
    assert missedLeaveIsTold: not differsFrom(n.unreported, {})
    nodes[node] := n with {
      inPhase: Gathering,
      base: if n.mustGather then n.base else if n.detailed then n.inPhase else Unsure,
      cause: cause,
      mustGather: false,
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
    let again = (n.inPhase == Committing or n.inPhase == Recovering) and not n.mustGather
    assert commitAfterGather: mayBe(n, Gathering) or again
    nodes[node] := n with {
      inPhase: Committing,
      base: if again then n.inPhase else Committing,
      mustGather: again,
      detailed: true,
      complete: false
    }
  }
  on LogRecovery at node {
    let n = logged(node)
    assert recoveryAfterCommit: mayBe(n, Committing) and not n.mustGather
    nodes[node] := n with {
      inPhase: Recovering,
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
    nodes[node] := n with { inPhase: Operating, base: Operating, detailed: true, awaitsRingId: true }
  }

  // ---------------------------------------------------------------- the commit token

  on LogTransitional(place, member) at node {
    let n = logged(node)
    if n.complete {
      assert listedInRecovery: n.inPhase == Recovering and place == size(n.transitional) and n.positions == []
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
      assert listedInRecovery: n.inPhase == Recovering and place == size(n.positions) and size(n.olds) == place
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
      assert listedInRecovery: n.inPhase == Recovering and member not in keys(n.olds)
      assert comesFromItsRing: member != node or n.ring == None or n.ring == Some(old)
      nodes[node] := n with { olds: n.olds + { member: old } }
      if n.stored >= 0 {
        assert ringIsNew: old.seq < n.stored
        let ring = Ring(rep: n.positions[0], seq: n.stored)
        let m = ringRecord(ring)
        assert oneCommitToken: get(m.olds, member) ?? old == old
        assert comesAsCommitted: get(m.from, member) ?? old in { old, justStarted(member) }
        storeRing(ring, m with { olds: m.olds + { member: old } })
      }
    }
  }
  /// Tests whether the node is in Recovery and has logged an old ring for each listed member of the commit token.
  fn isWhole(n: LoggedNode): bool = n.complete and n.inPhase == Recovering and toSet(n.positions) == keys(n.olds)

  // ---------------------------------------------------------------- the membership

  on LogSyncBegins at node { nodes[node] := logged(node) with { detailedSync: true } }
  on LogSyncMembers(members) at node {
    let n = logged(node)
    assert ofTheRing: node in members
    assert syncEndsRecovery: mayBe(n, Recovering) or n.inPhase == Operating and not n.awaitsRingId
    if n.complete and n.inPhase == Recovering {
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
  fn stayed(n: LoggedNode, node: Node): set<Node> =
    { m for m, old in n.olds where Some(old) == get(n.olds, node) and isIn(n.members, m) == Some(true) }

  on LogSyncJoined(members) at node {
    let n = logged(node)
    assert joinedAreMembers: n.view == None or members subset viewOf(n)
    if isWhole(n) {
      assert joinedIsDifference: not knowsSyncViews(n) or members == joinedOf(n, toSet(n.transitional))
    }
    nodes[node] := n with { came: members }
  }
  on LogSyncLeft(members) at node {
    let n = logged(node)
    if isWhole(n) {
      assert leftIsDifference: not knowsSyncViews(n) or members == leftOf(n, toSet(n.transitional))
    }
    nodes[node] := n with { went: members }
  }
  fn viewOf(n: LoggedNode): set<Node> = match n.view {
    None => {}
    Some(them) => them
  }
  fn syncedOf(n: LoggedNode): set<Node> = match n.synced {
    None => {}
    Some(them) => them
  }
  fn knowsSyncViews(n: LoggedNode): bool = n.view != None and n.synced != None
  /// A synchronised member outside the transitional membership counts as having left, even if it is in the new ring.
  fn leftOf(n: LoggedNode, moved: set<Node>): set<Node> = syncedOf(n) - moved
  fn joinedOf(n: LoggedNode, moved: set<Node>): set<Node> = viewOf(n) - syncedOf(n) & moved

  on LogFormed(ring, joined, left) at node {
    let n = logged(node)
    if n.view != None { assert lowestIsRep: ring.rep == min(viewOf(n)) }
    install(node, ring, joined, left)
  }
  on LogFormedByAddress(ring, joined, left) at node { install(node, ring, joined, left) }
  routine install(node: Node, ring: Ring, joined: set<Node>?, left: set<Node>?) {
    let n = logged(node)
    assert formedAfterRecovery: n.awaitsRingId or n.inPhase == Operating or n.inPhase == Unsure or not n.detailed
    if n.stored >= 0 {
      assert ringAsStored: ring.seq == n.stored
    } else {
      assert ringSeqRises: ring.seq > n.seq
    }
    if joined is Some(came) {
      assert joinedAreMembers: n.view == None or came subset viewOf(n)
      let moved = viewOf(n) - came
      if left is Some(went) { checkDifference(n, came, went) }
      if n.view != None {
        assert movedTogether: n.awaitsRingId implies not hasWholeToken(n) or moved == toSet(n.transitional)
      }
      if knowsSyncViews(n) {
        assert joinedIsDifference: n.came == joinedOf(n, moved)
        assert leftIsDifference: n.went == leftOf(n, moved)
      }
    }
    if n.view != None {
      let members = viewOf(n)
      let m = ringRecord(ring)
      assert oneMembership: not differsFrom(m.members, members)
      // A node commits to rising sequence numbers, so it is never in two rings with the same number.
      assert oneRingOfSequence:
        forall r, o in rings: r.seq != ring.seq or r == ring or not o.members ?? {} meets members
      recordOrigin(node, ring, n, joined)
    }
    let gone = left ?? {}
    nodes[node] := n with {
      inPhase: Operating,
      base: Operating,
      // If the ring was logged without its phases, the log is no longer detailed.
      detailed: n.awaitsRingId,
      seq: max(n.seq, ring.seq),
      stored: -1,
      ring: Some(ring),
      members: n.view,
      awaitsRingId: false,
      complete: false,
      left: left,
      unreported: if n.awaitsRingId and n.leaves != None then Some(gone - (n.leaves ?? {})) else None,
      leaves: if n.awaitsRingId then Some({}) else None
    }
  }
  fn hasWholeToken(n: LoggedNode): bool = n.complete and n.positions != [] and toSet(n.positions) == keys(n.olds)

  /// Checks that the new membership is the old one, minus the nodes that left, plus those that joined.
  routine checkDifference(n: LoggedNode, came: set<Node>, went: set<Node>) {
    if n.members is Some(old) {
      assert leftWereMembers: went subset old
      assert membersAddUp: not old - went meets came and (n.view == None or viewOf(n) == old - went + came)
    }
  }
  /// Returns a placeholder for the old ring of a node that has just started. No other node shares that ring.
  fn justStarted(node: Node): Ring = Ring(rep: node, seq: -1)
  /// Records a node's previous ring. Two members must list each other as transitional exactly if they come from the same ring.
  routine recordOrigin(node: Node, ring: Ring, n: LoggedNode, joined: set<Node>?) {
    let m = ringRecord(ring)
    match joined {
      None => storeRing(ring, m with { members: n.view })
      Some(came) => {
        let moved = viewOf(n) - came
        assert comesAsCommitted: n.ring == None or get(m.olds, node) == None or get(m.olds, node) == n.ring
        match if n.members == Some({}) then Some(justStarted(node)) else n.ring {
          None => storeRing(ring, m with { members: n.view })
          Some(old) => {
            assert movedTogether:
              forall other, theirs in m.from:
                other == node
                  or (other in moved) == (theirs == old) and (node in get(m.moved, other) ?? {}) == (theirs == old)
            storeRing(ring, m with { members: n.view, from: m.from + { node: old }, moved: m.moved + { node: moved } })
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
    assert missedLeaveIsTold: not differsFrom(n.unreported, failed)
    nodes[node] := n with { unreported: if n.unreported == None then None else Some({}) }
  }

  // ---------------------------------------------------------------- quorum

  on LogSyncCommitted at node {
    let n = logged(node)
    nodes[node] := n with { synced: n.view, done: true, detailedSync: true }
  }
  on LogSynced at node {
    let n = logged(node)
    assert operationalNamesRing: not n.awaitsRingId
    assert missedLeaveIsTold: not differsFrom(n.unreported, {})
    nodes[node] := n with { synced: n.view, done: true }
  }
  on LogPrimary(primary) at node {
    let n = logged(node)
    assert verdictTurns: n.quorate != Some(primary)
    nodes[node] := n with { quorate: Some(primary) }
  }
  on LogMembers(members) at node {
    let n = logged(node)
    assert verdictOfTheRing: not differsFrom(n.view, members)
    if n.members == Some(members) and members != {} {
      if n.quorate is Some(quorate) { checkQuorum(node, n, members, quorate) }
    }
  }
  routine checkQuorum(node: Node, n: LoggedNode, members: set<Node>, quorate: bool) {
    if n.ring is Some(ring) {
      let m = ringRecord(ring)
      if node not in m.verdicts {
        // A node logs its first quorum decision on a ring after it has received the votes of all members.
        assert oneVerdict: mayDiffer or forall other, theirs in m.verdicts: theirs == quorate
        storeRing(ring, m with { verdicts: m.verdicts + { node: quorate } })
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
  routine storeRing(ring: Ring, m: LoggedRing) {
    if ring not in rings and size(rings) >= 256 {
      let edge = min([r.seq for r, one in rings])
      rings := { r: one for r, one in rings where r.seq > edge }
    }
    rings[ring] := m
  }
}
