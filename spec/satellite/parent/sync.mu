/// The state exchange of `Parent` (satellite/parent). On each new ring, every parent multicasts a `SyncSummary`. If the summaries differ,
/// the parent with the latest state multicasts its table in `TablePart`s, and all adopt it. The parents then enter `Acting` if the ring
/// is quorate, and `Idle` otherwise.

use totem/types: GroupPid, SyncDone, Deliver, Straggling, Transitional, Regular
use votequorum/messages: QuorumChanged, AuthorityChanged
use satellite/satellite: precedes
use satellite/event-log: processesOf, withProcesses, countUpTo
use satellite/placement: unlimited
use satellite/messages: Ownership, SatelliteEntry, SatelliteTable, SyncReport, ParentMulticast, newEntry, parentOf,
  mostRecentParent, inParts, unsynchronised, emptyTable

part of Parent {
  /// A transitional configuration begins. From here on, partitions may deliver different messages.
  on Transitional(members: survivors) {
    transitionalSet := if transitionalSet == {} then survivors else transitionalSet & survivors
    part := first(transitionalSet)
    inTransitional := true
  }

  on Straggling(now) { straggling := now }

  /// A new ring is installed, and the state exchange begins.
  on Regular(ring: installed, members: all) {
    ring := installed
    members := all
    index := unsynchronised
    inTransitional := false
    listed := {}
    lacksAuthority := config.hasCib
    beginSync()
  }

  /// Begins a new round of the state exchange.
  routine beginSync() {
    become Waiting
    lastEventAt := if precedes(latest(), missedAt ?? latest()) then missedAt ?? at else latest()
    round := index
    reportedParents := None
    reportWaits := false
    reports := {}
    awaited := {}
    source := None
    incoming := emptyTable
    cancel retryTimer
    cancel stalled
    cancel grace
    abandonRequests()
  }

  /// The report follows the synchronisation of services, so that votequorum has decided for this ring. A quorate parent also waits for
  /// authority. It keeps its sessions meanwhile, whereas a report without quorum would end them on every new ring.
  on SyncDone(ring: done) {
    when done == ring else "the message belongs to an earlier ring"
    round := 0
    reportWaits := true
    reportWhenDecided()
  }
  routine reportWhenDecided() {
    when reportWaits and not (quorate and lacksAuthority) else "no report is due"
    reportWaits := false
    sendReport()
  }
  fn mayServe(): bool = quorate and not lacksAuthority

  /// Multicasts the summary of this parent's state.
  routine sendReport() {
    reportedParents := Some(config.parents)
    let most = get(config.parents, self) ?? (if config.parents == {} then unlimited else 0)
    let summary = SyncReport(
      quorate: mayServe(),
      at: at,
      intact: intact,
      lastEventAt: lastEventAt,
      openSessions: open,
      capacity: most,
      parents: keys(config.parents),
      ringOffset: ringOffset
    )
    emit ParentMulticast(SyncSummary(ring, round: round, summary: summary))
  }

  on QuorumChanged(quorate: now, quorum: needed, expected) {
    blockingVotes := min(needed, expected - needed + 1)
    let before = mayServe()
    quorate := now
    reviewService(before)
  }
  on AuthorityChanged(ring: its, mayAct) {
    when config.hasCib and its == ring else "quorum alone decides, or the ring has ended"
    let before = mayServe()
    lacksAuthority := not mayAct
    reviewService(before)
  }
  routine reviewService(before: bool) {
    if reportedParents is Some(_) and mayServe() != before {
      emit ParentMulticast(ParentQuorum(mayServe()))
    }
    reportWhenDecided()
  }

  /// Once all reports have arrived, ends the exchange if they show equal state. Otherwise the parent with the latest state sends its
  /// table.
  routine compareReports() {
    when reports != {} and awaited subset keys(reports) else "some reports are still missing"
    let best = mostRecentParent(reports)
    if members subset keys(reports) and forall _, one in reports: one.intact and one.at == reports[best].at {
      finishSync(reports[best], SatelliteTable(known: known, prefers: prefers, drained: drained))
    } else {
      source := Some(best)
      when best == self else "another parent has the latest state"
      // A table that may be outdated is sent as restarted parents would have it. Without `firstEpoch`, duplicates would go unnoticed.
      let table =
        if hasWholeHistory() then known else { s: if k.firstEpoch == None then k else newEntry() for s, k in known }
      let parts = inParts(keys(known))
      for i in indices(parts) {
        let some = SatelliteTable(known: table & parts[i], prefers: prefers & parts[i], drained: drained)
        emit ParentMulticast(TablePart(ring, round: round, part: some, complete: i + 1 == size(parts)))
      }
    }
  }

  /// Whether no quorate ring can have served satellites since `at` without this parent, which has the latest state of its ring. Such a
  /// ring would share a node with every quorum, but that node may have restarted since, or may be no parent. A *witness* would know of
  /// such a ring: it has been on a quorate ring since its start, or has not left this parent's side.
  fn hasWholeHistory(): bool {
    let along = if not intact then {} else if transitionalSet == {} then members else transitionalSet
    let witnesses = along + { p for p, summary in reports where summary.at.ring.seq > 0 }
    return
      size(witnesses) >= blockingVotes
        or exists all in { members, membersAt, keys(config.parents) }: all != {} and all subset witnesses
  }

  /// Ends the state exchange: adopts the table `all` of the parent that reported `best`, and enters `Acting` or `Idle`.
  routine finishSync(best: SyncReport, all: SatelliteTable) {
    if index < 0 { index := 0 }
    if not inTransitional {
      transitionalSet := {}
      part := None
    }
    if quorum() {
      ringOffset := max({ summary.ringOffset for _, summary in reports } + { ringOffset })
    }
    // The local log cannot be continued if this parent missed events, or logged other events than the source of the table.
    let forgets = exists s, k in known & keys(all.known): k.firstEpoch != None and all.known[s].firstEpoch == None
    if forgets
      or best.at != at
      or best.lastEventAt != lastEventAt
      or exists _, other in reports: hasUnseenEvents(other, best) {
      clearLog()
      dropped := here()
    }
    for s in keys(known) + keys(all.known) {
      let ours = get(known, s) ?? newEntry()
      let theirs = get(all.known, s) ?? newEntry()
      if theirs.deliveredUpTo > ours.deliveredUpTo or theirs.firstEpoch != ours.firstEpoch {
        rejoinLocally(s, theirs.processes)
      } else {
        reconcileProcesses(s, theirs.processes)
      }
    }
    known := {
      s: k with { owner: ownerAfterSync(s, k.owner), tried: if k.gone then k.tried else {} }
      for s, k in all.known
    }
    prefers := all.prefers
    drained := all.drained & members
    if quorum() { enterActing(all.known) } else { enterIdle() }
  }

  /// Whether a parent has had events without quorum that the source lacks, although both come from the same quorate ring. No satellite
  /// has then seen that parent leave, so only a gap tells them that its messages are missing.
  fn hasUnseenEvents(other: SyncReport, best: SyncReport): bool =
    other.at.ring == best.at.ring
      and other.lastEventAt.ring.seq > other.at.ring.seq
      and other.lastEventAt != best.lastEventAt

  /// A satellite keeps its owner across a state exchange only if that parent reported an open session with it.
  fn ownerAfterSync(satellite: Node, was: Ownership): Ownership = match was {
    Held(parent, _) where parent in keys(reports) and satellite in reports[parent].openSessions => was
    _ => NoParent
  }

  /// The ring is quorate if every report says so. All parents therefore see a change at the same sequence number.
  fn quorum(): bool = forall _, summary in reports: summary.quorate

  /// Records a change of quorum in the sender's report.
  routine updateQuorum(from: Node, now: bool) {
    when from in keys(reports) else "the message belongs to an earlier round"
    reports[from].quorate := now
  }

  /// Enters `Acting`: brings the remaining sessions up to date, and assigns the satellites that have no parent. `before` is the table
  /// with the claims that the state exchange interrupted.
  routine enterActing(before: map<Node, SatelliteEntry>) {
    become Acting
    // These entries were logged since this parent was last `Acting`, possibly on several rings, and have not been forwarded.
    let since = drop(replayBuffer, countUpTo(replayBuffer, at))
    let whole = not precedes(at, dropped)
    intact := true
    membersAt := members
    missedAt := None
    capacity := { p: summary.capacity for p, summary in reports where summary.capacity > 0 }
    load := { p: 0 for p, _ in reports }
    for s, session in sessions {
      if ownerOf(s) != Held(parent: self, epoch: session.epoch) { release(s) }
    }
    for s in handingOver { release(s) }
    if whole {
      for entry in since { forwardEntry(entry, open) }
    }
    logAndForward(Installed(ring, members: members, directory: directory), if whole then open else {})
    if not whole {
      for s in open { snapshot(s, true) }
    }
    for s, k in known {
      if k.owner is Held(parent, epoch) {
        load[parent] := load[parent] + 1
        // The connection broke after this parent's report.
        if parent == self and s not in open { emit ParentMulticast(Unbind(s, epoch: epoch)) }
      }
    }
    for s, k in before {
      // The satellite may have accepted the interrupted claim, so the claimant ranks just after its configured preferred parents.
      if k.owner is Claimed(parent, _) and known[s].tried == {} and s not in members {
        assignPreferring(s, prefers[s] + [parent])
      }
    }
    for s, k in known {
      if k.owner == NoParent {
        // Absent satellites wait for the retry timer, since there may be thousands.
        if k.tried == {} { assign(s) } else { retryLater() }
      }
    }
    // Satellites that a drained parent adopted move on if another parent has become available.
    if reserves() != {} {
      for s, k in known {
        if k.owner is Held(_, _) and parentOf(k.owner) ?? self in drained { rebalance(s) }
      }
    }
    claimBatch()
    announceConfiguration()
  }

  /// Enters `Idle`, and releases all satellites so that a quorate partition can claim them. Quorum may return soon, so their processes
  /// leave the local groups only when `grace` expires.
  routine enterIdle() {
    become Idle
    intact := false
    for s in keys(sessions) + handingOver { release(s) }
    known := { s: k with { owner: NoParent } for s, k in known }
    abandonRequests()
    arm grace
  }

  /// Quorum has not returned in time, so the processes of all satellites leave the local groups.
  on grace in Idle {
    for s in keys(known) { reconcileProcesses(s, {}) }
    known := { s: k with { tried: {}, processes: {}, gone: true } for s, k in known }
    recordGap()
  }

  ignore grace in Waiting, Acting because "a state exchange has begun since"

  /// Repeats the state exchange on the same ring.
  routine restartSync() {
    beginSync()
    sendReport()
  }

  /// Local groups have missed messages of this satellite, so they must see its processes leave and join again.
  routine rejoinLocally(satellite: Node, processes: set<GroupPid>) {
    reconcileProcesses(satellite, {})
    reconcileProcesses(satellite, processes)
  }

  /// Delivers the joins and leaves that bring the local CPG service's view of a satellite's processes to `now`.
  routine reconcileProcesses(satellite: Node, now: set<GroupPid>) {
    let was = processesOf(directory, satellite)
    when was != now else "they know"
    for p in was - now {
      emit Deliver(payload: ProcLeave(p.group, p.pid, NodeDown), from: satellite)
    }
    for p in now - was { emit Deliver(payload: ProcJoin(p.group, p.pid), from: satellite) }
    directory := withProcesses(directory, satellite, now)
  }
}
