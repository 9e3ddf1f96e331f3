/// How `Parent` (satellite/parent) decides which parent owns each satellite. A satellite passes from `NoParent` through `AssignedTo` and
/// `Claimed` to `Held`. Every parent makes these changes at the same sequence number. A satellite that no parent can adopt is *absent*,
/// and is retried periodically.

use satellite/satellite: SequenceNumber, precedes, withJoinOrLeave, Hello, Adopted, SatelliteLost, SatelliteIdTaken
use satellite/placement: withFreeCapacity, chooseParent
use satellite/messages: Ownership, SatelliteEntry, Handshake, ParentMulticast, parentOf, Session

part of Parent {
  /// The parents that accept satellites.
  fn takers(): set<Node> = keys(capacity) - drained

  /// The drained parents, which as a last resort adopt a satellite that no other parent can reach or has capacity for. It would
  /// otherwise be lost, and perhaps fenced.
  fn reserves(): set<Node> = keys(capacity) & drained

  /// The best parent that has free capacity and has not `tried` yet.
  fn nextParent(
    tried: set<Node>,
    preferred: list<Node>
  ): Node? = match chooseParent(room(), takers() - tried, preferred) {
    None => chooseParent(room(), reserves() - tried, preferred)
    Some(parent) => Some(parent)
  }

  /// Whether the parent has claimed or holds the satellite under this epoch.
  fn isOwner(parent: Node, satellite: Node, epoch: SequenceNumber): bool =
    ownerOf(satellite) in { Claimed(parent: parent, epoch: epoch), Held(parent: parent, epoch: epoch) }

  /// Changes a satellite's owner, and updates `load` and `queue`.
  routine setOwner(satellite: Node, now: Ownership) {
    if parentOf(known[satellite].owner) is Some(previous) { load[previous] := load[previous] - 1 }
    if parentOf(now) is Some(next) { load[next] := load[next] + 1 }
    known[satellite].owner := now
    if now == AssignedTo(self) { queue := append(queue, satellite) }
  }

  /// Assigns a satellite to a parent that has not tried to reach it yet. If there is none, the satellite is lost.
  routine assign(satellite: Node) { assignPreferring(satellite, prefers[satellite]) }

  routine assignPreferring(satellite: Node, preferred: list<Node>) {
    setOwner(satellite, NoParent)
    if satellite in members {
      emit SatelliteIdTaken(satellite)
      return
    }
    match nextParent(known[satellite].tried, preferred) {
      Some(parent) => setOwner(satellite, AssignedTo(parent))
      None => {
        if not known[satellite].gone { emit SatelliteLost(satellite) }
        leaveAllGroups(satellite)
        known[satellite].gone := true
        retryLater()
      }
    }
  }

  /// Claims the next batch from the queue, once at most half of `window`, the limit on claims in progress, is in use.
  routine claimBatch() {
    when size(queue) > 0 else "no satellite is waiting to be claimed"
    if 2 * size(pending) <= config.window {
      let most = config.window - size(pending)
      let batch = { s for s in take(queue, most) where ownerOf(s) == AssignedTo(self) }
      queue := drop(queue, most)
      pending := pending + batch
      emit ParentMulticast(Claim(batch))
      cancel stalled
    }
    if size(queue) > 0 and not armed(stalled) { arm stalled }
  }

  /// No claim has progressed in time, so those in progress no longer count against the window.
  on stalled in Acting {
    pending := {}
    claimBatch()
  }

  ignore stalled in Waiting, Idle because "satellites are adopted only while acting"

  /// Applies a delivered claim, whose sequence number becomes the epoch. The claimant then connects, unless its own configuration lacks
  /// the satellite.
  routine applyClaim(satellite: Node, from: Node) {
    when ownerOf(satellite) == AssignedTo(from) else "the satellite is not assigned to that parent"
    known[satellite].owner := Claimed(parent: from, epoch: here())
    when from == self else "the claim is another parent's"
    cancel stalled
    if get(configured, satellite) == None {
      emit ParentMulticast(Unbind(satellite, epoch: here()))
    } else {
      handingOver := handingOver - { satellite }
      sessions[satellite] := Session(epoch: here(), incarnation: 0, last: None, outbox: None)
      send Hello(epoch: here()) to satellite
    }
  }

  /// Handles a satellite that refused an epoch because it has `reached` a later sequence number. This ring is quorate and has delivered
  /// no later claim, so that number is from a ring that no longer exists. The parents raise `ringOffset` beyond it, and claim again.
  routine raiseRingOffset(satellite: Node, reached: SequenceNumber) {
    if not precedes(reached, here()) { ringOffset := reached.ring.seq + 1 - ring.seq }
    at := here()
    if get(sessions, satellite) is Some(_) { release(satellite) }
    finishClaim(satellite)
    assign(satellite)
  }

  /// Cleans up after a claim has succeeded or failed: frees its slot in the window, and releases a satellite that was moving away.
  routine finishClaim(satellite: Node) {
    if satellite in pending { cancel stalled }
    pending := pending - { satellite }
    if satellite in handingOver { release(satellite) }
  }

  /// Applies a delivered `Bind`: the satellite is now held by `parent`. Its processes leave and rejoin their groups if it has restarted,
  /// was regarded as gone, or is ahead of the table.
  routine applyBind(satellite: Node, parent: Node, epoch: SequenceNumber, handshake: Handshake) {
    let prior = known[satellite]
    let firstEpoch = Some(handshake.outbox.firstEpoch)
    let acknowledged = handshake.outbox.acknowledged
    let restarted = handshake.incarnation != prior.incarnation or firstEpoch != prior.firstEpoch
    // The satellite has seen deliveries that the table lacks. Groups see it leave and join, like a node that was on another ring.
    let aheadOfTable = handshake.resumes and (restarted or acknowledged > prior.deliveredUpTo)
    let deliveredUpTo = if restarted or aheadOfTable then acknowledged else prior.deliveredUpTo
    var processes = handshake.processes
    for change in handshake.outbox.changes {
      if change.number <= deliveredUpTo { processes := withJoinOrLeave(processes, change.payload) }
    }
    if restarted or aheadOfTable or prior.gone {
      leaveAllGroups(satellite)
      for p in processes { deliverFromSatellite(satellite, ProcJoin(p.group, p.pid), 0) }
    }
    known[satellite] := SatelliteEntry(
      Held(parent, epoch),
      tried: {},
      incarnation: handshake.incarnation,
      deliveredUpTo: deliveredUpTo,
      processes: known[satellite].processes,
      gone: false,
      firstEpoch: firstEpoch
    )
    emit Adopted(satellite, parent: parent)
    finishClaim(satellite)
    // No entries were logged for the satellite while it was regarded as gone.
    let missed = aheadOfTable or prior.gone and processes + handshake.processes != {}
    if parent == self and get(sessions, satellite) is Some(_) {
      resume(satellite, missed, deliveredUpTo - acknowledged)
    }
    if prior.gone and self == min(keys(reports)) {
      if returnedCount == 0 { arm retryTimer for 250ms }
      returnedCount := returnedCount + 1
    }
    if parent in drained {
      rebalanceAmong(satellite, if reserves() == {} then takers() else takers() - prior.tried)
    }
  }

  /// Makes all processes of a satellite leave their groups.
  routine leaveAllGroups(satellite: Node) {
    for p in known[satellite].processes {
      deliverFromSatellite(satellite, ProcLeave(p.group, p.pid, NodeDown), 0)
    }
  }

  /// Leaves a satellite without a parent and without processes.
  routine unassign(satellite: Node) {
    if get(sessions, satellite) is Some(_) { release(satellite) }
    finishClaim(satellite)
    setOwner(satellite, NoParent)
    leaveAllGroups(satellite)
  }

  /// Schedules a retry of the absent satellites, if this parent has the lowest id.
  routine retryLater() {
    if self == min(keys(reports)) and not armed(retryTimer) { arm retryTimer }
  }

  /// Retries the next batch of absent satellites, round robin. The batch grows with the number that returned. In a `thorough` retry
  /// every parent tries each satellite. If many are absent, only every fourth pass can be thorough; otherwise one parent tries each.
  on retryTimer in Acting {
    let absent = [s for s, k in known where k.owner == NoParent and s not in members]
    let thorough = size(absent) <= config.retries or sweep == 3 and returnedCount == 0
    let most = min(2_000, 4 * returnedCount + config.retries * (if thorough then 1 else size(capacity)))
    returnedCount := 0
    when size(absent) > 0 else "no satellite is absent"
    arm retryTimer
    when withFreeCapacity(room(), takers() + reserves()) != {} else "no parent has free capacity"
    let ahead = [s for s in absent where size(absent) <= most or cursor == None or s > cursor ?? s]
    cursor := if size(ahead) > most then Some(ahead[most - 1]) else None
    if size(absent) > config.retries and cursor == None { sweep := (sweep + 1) mod 4 }
    emit ParentMulticast(Retry(toSet(take(ahead, most)), thorough: thorough))
  }

  ignore retryTimer in Waiting, Idle because "satellites are adopted only while acting"

  /// Assigns an absent satellite again. Unless `thorough`, all parents but the best count as having tried.
  routine retrySatellite(satellite: Node, thorough: bool) {
    when get(known, satellite) is Some(_) and ownerOf(satellite) == NoParent
      else "the satellite has a parent, or is not listed"
    let best = nextParent({}, prefers[satellite])
    known[satellite].tried := { p for p in takers() + reserves() where not thorough and Some(p) != best }
    assign(satellite)
  }
}
