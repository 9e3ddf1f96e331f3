/// The controller's exchange of status on a new ring, which replaces Pacemaker's join protocol.
///
/// A membership change suspends the controller. Once the configuration is synchronised, each member multicasts a `StateReport`. When
/// the last report is delivered, every member builds the same status section from the reports, and begins to act.
///
/// `cluster/controller` declares the state, and `MemberStatus` in `cluster/messages` describes the fields of a report. The *replica* is
/// this member's copy of the CIB with status, and `cluster.hosts` maps each node id to its index `h` in that CIB. A *satellite* is a node
/// outside the ring, comparable to a Pacemaker Remote node.

use totem/types: Regular, Transitional
use votequorum/messages: QuorumChanged
use cluster/calendar: datedParameters
use cluster/outcomes: emptyHistory, isConfigured, withPendingOperation, withOutdatedParameters
use cluster/gate/memory: rememberDoubts
use cluster/migration: migratable
use policy/unpack/options: usesUnfencing
use cluster/rejoining: ResetUnproven, withProbeFirst, asSurvivor, doubtfulSurvivors, fencedSurvivors
use cluster/versions: unfencingProtocol
use groups/view-filter-messages: NodesDown
use cluster/peers: absenceOf, isClean, fromAbsences, asShutDown, asFenced, asOnline
use cluster/messages: SequenceNumber, Replica, MemberStatus, Announce, Synchronized, Serving, Execute,
  SatellitesSupported, StateSetAside, satellitesOf, ringNodesOf

part of Controller {
  /// In a transitional configuration members may deliver different messages, so the replica must not be advanced any further.
  on Transitional(members: along) {
    suspend()
    companions := companions & along
    members := {}
  }

  on Regular(ring: installed, members: all) {
    suspend()
    ring := installed
    members := all
  }

  routine suspend() {
    become Waiting
    reportAwaitsSave := false
    quorumAwaitsSave := false
    reports := {}
    doubts := {}
    carried := {}
    neverQuorate := {}
    roleReports := {}
    unableToPlan := {}
    if not config.carriesRoles { roles := {} }
    cancel startupTimeout
  }

  /// Any migratable resource may have been migrating when the last ring ended, so it is added to `doubted` and probed again. If the CIB
  /// has satellites, the report waits until all members are known to support them (`SatellitesSupported`).
  on Synchronized(cluster, changed) {
    doubted := doubted + migratable(replica.cluster.cib) + migratable(cluster.cib)
    configure(cluster, changed + datedParameters(replica.cluster.cib) + datedParameters(cluster.cib))
    if satellitesOf(cluster) == {} { reportWhenSaved() }
  }

  on StateSetAside(established) {
    if not established { seen := {} }
  }

  on ResetUnproven {
    resetUnproven := true
    mayHaveForgotten := true
  }

  on SatellitesSupported { reportWhenSaved() }

  /// Multicasts this node's status report for the new ring. It holds this node's resource history (`own`), the last known state of each
  /// absent node (`absences`), and the last ring on which each was `seen`. Undelivered results of fencing (`fenced`) are included.
  routine sendStatusReport() {
    when members != {} else "the ring has ended"
    let cluster = replica.cluster
    probeInherited()
    if survived and tracksSurvivors() { own := asSurvivor(own) }
    survived := false
    if resetUnproven and fresh and tracksSurvivors() {
      own := withProbeFirst(own, false)
      resetUnproven := false
    }
    if since == 0 and size(members) > 1 { since := ring.seq }
    for n, h in cluster.hosts & fenced {
      replica.cluster.cib.nodes[h] := asFenced(replica.cluster.cib.nodes[h])
    }
    roles := roles - (fenced - { self })
    fenced := {}
    let cib = replica.cluster.cib
    let returned = { n for n, h in cluster.hosts & members where isClean(cib.nodes[h]) and tracksSurvivors() }
    let absences = {
      n: absenceOf(cib.nodes[h], dateOfAbsence(n, isClean(cib.nodes[h])))
      for n, h in cluster.hosts - (members - returned)
      where cib.nodes[h].nodeState != None
    }
    // A node that the CIB lacks never fences itself for lost quorum. If it passed `panics` on, each node that returns would do so.
    let mine = MemberStatus(
      quorate: quorate,
      fresh: fresh,
      departed: released,
      since: since,
      panics: cib.panics and place() != None,
      now: cib.now,
      own: own,
      rebooting: rebooting,
      unprobed: keys(inherited),
      absences: absences,
      seen: seen - members
    )
    if doubted != {} { emit Announce(msg: InDoubt(ring, resources: doubted)) }
    sendCarryover()
    reportIfNeverQuorate()
    reportRoles()
    reportDeletions()
    reportIfUnableToPlan()
    emit Announce(msg: StateReport(ring, report: mine))
  }

  /// That a node was lost is news only as far as it may have started something. It must not outdate a fencing by another partition.
  fn dateOfAbsence(node: Node, clean: bool): int =
    if clean then get(asOf, node) ?? 0 else min(get(asOf, node) ?? 0, get(seen, node) ?? 0)

  /// `inherited` holds a probe operation (`job`) for each resource that the previous daemon may have left active. This routine runs the
  /// probes of resources that were removed or changed while no daemon ran. The scheduler would miss them, because it probes only
  /// configured resources, with their current parameters. Action -1 marks an operation that belongs to no transition.
  routine probeInherited() {
    for job, changed in inherited {
      if changed or not isConfigured(job, replica.cluster.cib) {
        inherited := inherited - { job }
        own := withOutdatedParameters(withPendingOperation(own, job), { job.name })
        emit Execute(job, action: -1)
      }
    }
  }

  /// Marks the members that may have been fenced without a reset, and probes the resources that their previous daemons have left.
  routine admitSurvivors() {
    for n in fencedSurvivors(reports) + (if quorum() then doubtfulSurvivors(reports) else {}) {
      reports[n].own := withProbeFirst(asSurvivor(reports[n].own), true)
      if n == self { own := withProbeFirst(asSurvivor(own), true) }
      for job in reports[n].unprobed {
        reports[n].own := withPendingOperation(reports[n].own, job)
        if n == self {
          inherited := inherited - { job }
          own := withPendingOperation(own, job)
          emit Execute(job, action: -1)
        }
      }
      reports[n].unprobed := {}
    }
  }
  /// Whether `cluster/rejoining` applies.
  fn tracksSurvivors(): bool = ringProtocol >= unfencingProtocol and usesUnfencing(replica.cluster.cib)

  on QuorumChanged(quorate: now) {
    when now != quorate else "the value is unchanged"
    quorate := now
    if self in keys(reports) { announceQuorum() }
  }

  /// Builds the status from the complete set of reports, and starts to act. Every member computes the same result.
  routine buildStatus() {
    become Acting
    if tracksSurvivors() { admitSurvivors() }
    var cib = replica.cluster.cib
    // A new daemon outdates what was known of the previous one, also on a ring without quorum.
    seen := seen + { n: r.since for n, r in reports where r.since > get(seen, n) ?? 0 }
    asOf := seen + { n: ring.seq for n in members }
    for n, h in replica.cluster.hosts {
      if n in members {
        let node = asOnline(cib.nodes[h], reports[n].own)
        cib.nodes[h] := if reports[n].departed then asShutDown(node) else node
      } else {
        seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])
        let absences = [r.absences[n] for _, r in reports where n in keys(r.absences)]
        asOf[n] := max(append([a.seq for a in absences], seen[n]))
        cib.nodes[h] := fromAbsences(cib.nodes[h], absences, seen[n])
      }
    }
    let down = { n for n, h in replica.cluster.hosts - members where isClean(cib.nodes[h]) }
    if down != {} { emit NodesDown(nodes: down) }
    doubted := doubts
    rememberDoubts(memory, cib, doubts, members)
    doubts := {}
    cib.now := max([r.now for n, r in reports where keepsTime(n)])
    cib.panics := exists _, r in reports: r.panics
    cib.coordinator := get(replica.cluster.hosts, min(members))
    replica := Replica(place: SequenceNumber(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })
    mergeRoles()
    shareDeletions()
    // The nodes of a starting cluster join one by one, and must not be fenced for being late.
    awaitingNodes := (forall _, r in reports: r.fresh) and not ringNodesOf(replica.cluster) subset members
    if awaitingNodes { arm startupTimeout } else { fresh := false }
    reports := { n: withoutConsumedFields(r, n in keys(replica.cluster.hosts)) for n, r in reports }
    adoptCarryover()
    updateQuorum()
    afterEvent()
  }

  /// Clears the fields of a report that `buildStatus` has consumed. The history of a member that is not `listed` in the CIB is retained,
  /// because the member may be added later.
  fn withoutConsumedFields(report: MemberStatus, listed: bool): MemberStatus =
    report with {
      fresh: false,
      panics: false,
      own: if listed then emptyHistory else report.own,
      absences: {},
      seen: {}
    }

  /// Writes the ring's quorum to the replica, and aborts the transition. `panics` records that the cluster has had quorum, which
  /// no-quorum-policy=fence requires before it takes effect.
  routine updateQuorum() {
    replica.cluster.cib.quorate := quorum()
    if quorum() {
      replica.cluster.cib.panics := true
      hadQuorum := true
      neverQuorate := {}
    }
    abortTransition("the membership or quorum has changed")
    emit Serving(quorate: quorum())
    awaitSatellites(false)
  }

  on startupTimeout in Acting {
    when self == min(members) else "only the member with the lowest id sends this"
    emit Announce(msg: StartupTimeout)
  }

  ignore startupTimeout in Waiting because "a new ring was installed meanwhile"
}
