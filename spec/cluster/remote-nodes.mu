/// The ring's side of satellites that run resources, which are comparable to Pacemaker Remote nodes. `cluster/remote-executor` is the
/// satellite's side, and `cluster/remote-messages` has the messages between the two.
///
/// Like a member, a satellite is the authority on its own resource history. It reports that history in full at the start of each
/// *session*, which ends with the ring, the connection or the satellite's daemon. Nothing is retransmitted. An action that was
/// lost with a connection is missing from the next report, so the next transition schedules it again. An action that arrived appears in
/// the report as pending or with its result.
///
/// A normal run:
///
/// 1. On a new ring, the members exchange `OverdueSatellites`. The controller then lists the CIB's satellites in `SatellitesExpected`.
/// 2. Each parent (a member to which satellites are attached) multicasts its connections (`ConnectionChanges`), which starts their
///    sessions, and sends `RequestState` to those satellites.
/// 3. A satellite answers with its whole state (`SendReport`), which its parent multicasts (`RelayedReport`).
/// 4. Every member stores that the satellite is back, and multicasts `StoredAck`. After the last of these, the controller may `Proceed`.
/// 5. The parent sends the satellite its actions (`RemoteCommand`), and relays the results.
///
/// No transition is computed while a satellite that may have active resources has not reported. After a short delay
/// (`ResumeWithoutSatellites`), transitions may resume with the actions that do not depend on it (see `cluster/remote-grace`). After
/// the grace period (`GracePeriodOver`) it is lost, and is fenced.
///
/// `RemoteRules` and the models derived from it (cluster/models/remote) check that a resource is active at most once (`once`) and that the
/// members' replicas agree (`agreed`). In addition, a change of parent neither stops a resource nor fences the satellite (`untouched`,
/// in `RemoteOrphaned`), a satellite is not fenced during its grace period (`patient`, in `RemoteUnrelated`), and no action reaches it
/// before all members have stored its return (`storedByAll`, in `RemoteNoted`).

use totem/types: Ring, Regular, Transitional
use satellite/satellite: Linked, Unlinked
use cluster/messages: FallbackBegun, Announce, Announced, Planned, Synchronized, SatellitesSupported,
  SatellitesExpected, CommandSatellite, GraceRenewed, RemoteFound, RemoteLost, RemoteResult, RemoteShutdownRequested,
  RemotesSeen, RemotesSettled, Proceed, FencingNeeded, satellitesOf
use cluster/fencer: CallFenceAgent, FenceAgentResult, SwitchedOffLate
use cluster/outcomes: Job
use cluster/recovery: RecoveryHint, recoveryHintsOn, settlingStopsDue
use cluster/remote-messages: RemoteSession, Directive, RemoteReport, RequestState, RemoteCommand, SendReport,
  RestartsPromised, SettleStop
use cluster/replication: CibLoaded, SaveCib
use cluster/revisions: Revision

/// Asks the parent's runtime to add the agent's parameters to a command. The answers (`Prepared`) keep the order of the requests.
signal Prepare(satellite: Node, session as "tenure": RemoteSession, directive: Directive, notice: RecoveryHint?)
signal Prepared(
  satellite: Node,
  session as "tenure": RemoteSession,
  directive: Directive,
  notice: RecoveryHint?,
  call: text
)
/// For the log: the grace period of these satellites has ended.
signal GraceExpired(satellites: set<Node>)

/// A satellite's current session: its parent, the session's serial number, and whether its whole state has been delivered.
type RemoteSessionState as "Liaison" = { parent: Node, serial: int, reported: bool }

machine RemoteNodes {
  /// `Tracking` begins with the controller's first `SatellitesExpected` on a ring.
  phases Dormant, Tracking
  state {
    /// The current ring.
    current: Ring = Ring(rep: self, seq: 0)
    /// Its members.
    peers: set<Node> = {}
    /// The members that have shown on this ring that they track the satellites of the CIB.
    capable: set<Node> = {}
    /// Satellites whose grace period has ended; `None` until this partition may fence, a satellite reports, or a member supplies a set.
    overdue: set<Node>? = None
    /// The intersection of the `overdue` sets that members report on a new ring. These satellites get no new grace period.
    agreed: set<Node>? = None
    /// Satellites that have been probed under the current configuration, and have stopped every resource that it bans. They cannot have
    /// received an action of a later configuration, because all members store a configuration before such actions are sent.
    vetted: set<Node> = {}
    /// The union of the `vetted` sets that members report on a new ring.
    vouched: set<Node> = {}
    /// For each resource, the revision at which its parameters last changed.
    defined: map<text, Revision> = {}
    /// The satellites that are connected to this node.
    linked: set<Node> = {}
    /// The nodes for which this node's fencer waits for a device, and those of them that it has reported on this ring.
    calling: set<Node> = {}
    reportedCalls: set<Node> = {}
    /// For each member, the satellites for which it still waits for a device that it called on an earlier ring.
    earlierCalls: map<Node, set<Node>> = {}
  }
  state in Tracking {
    /// The satellites of the CIB.
    listed: set<Node> = {}
    /// This partition may fence.
    acts: bool = false
    /// The `satellite-grace` property.
    grace: duration = 0s
    /// The number of `ConnectionChanges` delivered on this ring, which numbers the sessions.
    serial: int = 0
    /// The current session of each satellite that has one.
    remoteSessions as "liaisons": map<Node, RemoteSessionState> = {}
    /// Satellites that may have active resources and have not reported.
    awaited: set<Node> = {}
    /// Those of `awaited` for which the timer `gracePeriod` is running.
    timed: set<Node> = {}
    /// Those of `awaited` without which transitions continue.
    excused: set<Node> = {}
    /// The timer `resumeDelay` has been started to excuse the others.
    resumePending as "lulling": bool = false
    /// Satellites that have reported and wait for the next round of `StoredAck`. No action is sent to a satellite until every member has
    /// stored its return, and has invalidated any attempt of its own to fence it.
    unstored as "unnoted": set<Node> = {}
    /// The satellites that the current round covers.
    storing as "noting": set<Node> = {}
    /// The members whose `StoredAck` is outstanding in the current round.
    silent: set<Node> = {}
    /// The configuration has changed since the last round began, so another round is needed.
    revised: bool = false
    /// New connections of this node that have not been multicast yet.
    gained: set<Node> = {}
    /// Broken connections of this node that have not been multicast yet.
    broken: set<Node> = {}
    /// A `ConnectionChanges` of this node is in flight. Further changes wait, and are sent in one batch.
    announcing: bool = false
    /// The current transition's recovery hints for the stops on each connected satellite.
    notices: map<Node, map<Job, RecoveryHint>> = {}
    /// For each satellite of this parent, the stops whose agents wait for a restart or a settling stop.
    promises: map<Node, set<Job>> = {}
    /// Satellites that reconnected while this node was fencing them, and that the device then switched off.
    switchedOff: set<Node> = {}
    /// Satellites whose grace period was recently skipped for that reason. One that boots before its loss is detected reconnects
    /// during each fencing, so skipping it again would repeat the fencing for ever.
    graceSkipped: set<Node> = {}
    /// Satellites that the transition is fencing. Their reports are not accepted, until an attempt fails after such a report.
    beingFenced: set<Node> = {}
    /// The satellites for which the transition last requested fencing, and those whose report was not accepted.
    requested: set<Node> = {}
    turnedAway: set<Node> = {}
  }
  /// The grace period.
  timer gracePeriod as "patience" = 20s
  /// The delay before transitions resume without the missing satellites. Most return sooner, and each later return costs a transition.
  timer resumeDelay as "lull" = 2s
  /// How long `switchedOff` is remembered. It exceeds the time that a parent needs to detect a silent satellite.
  timer switchOffExpiry as "suspicion" = 30s

  on CibLoaded(stored) {
    when stored is Some(s) else "no configuration is stored yet"
    defined := s.current.defined
  }
  on SaveCib(stored) {
    defined := stored.current.defined
    vetted := {}
    when phase == Tracking else "all members store it before they report overdue satellites"
    revised := true
  }
  on RemotesSettled(nodes) { vetted := vetted + nodes }

  // ---------------------------------------------------------------- a new ring

  on Transitional { suspend({}) }
  on Regular(ring, members) {
    suspend(members)
    current := ring
  }
  routine suspend(members: set<Node>) {
    become Dormant
    peers := members
    capable := {}
    agreed := None
    vouched := {}
    reportedCalls := {}
    earlierCalls := {}
    cancel gracePeriod
    cancel resumeDelay
    cancel switchOffExpiry
  }

  on Synchronized(cluster) {
    when satellitesOf(cluster) != {} and peers != {} else "the CIB has no satellites, or the ring has ended"
    reportedCalls := calling & satellitesOf(cluster)
    if reportedCalls != {} {
      emit Announce(msg: CallsInFlight(ring: current, satellites: reportedCalls))
    }
    emit Announce(msg: OverdueSatellites(ring: current, satellites: overdue, vetted: vetted))
  }
  on Announced(msg, from) in Dormant {
    if msg is CallsInFlight(its, calls) and its == current { earlierCalls[from] := calls }
    if msg is RebootOver(node) { endCall(from, node) }
    when msg is OverdueSatellites(ring, satellites, theirs) and ring == current and from in peers
      else "the message is for another machine, or from an earlier ring"
    vouched := vouched + theirs
    if satellites != None { agreed := Some((agreed ?? satellites ?? {}) & (satellites ?? {})) }
    capable := capable + { from }
    if capable == peers { emit SatellitesSupported }
  }

  on SatellitesExpected(satellites, unclean, acting, wait, redefined) {
    if phase == Dormant {
      become Tracking
      overdue := agreed
      vetted := vouched
      // The first satellite was added on this ring, so no `OverdueSatellites` were exchanged. A round of `StoredAck` takes their place.
      if capable != peers { beginRound() }
    }
    let added = satellites - listed
    listed := satellites
    acts := acting
    grace := wait
    if acts or overdue != None { overdue := Some((overdue ?? {}) & unclean) }
    // A satellite learns of changed parameters only from `RequestState`, so such a change ends all sessions.
    for s in if redefined then keys(remoteSessions) else keys(remoteSessions) - listed {
      endSession(s)
    }
    awaited := awaited & listed + (added & unclean - (overdue ?? {}))
    gained := (gained + added & linked) & listed
    review()
  }

  on GraceRenewed(satellites) in Tracking {
    if overdue is Some(before) { overdue := Some(before - satellites) }
    awaited := awaited + satellites & listed
    timed := {}
    review()
  }
  ignore GraceRenewed in Dormant because "the CIB has no satellites"

  // ---------------------------------------------------------------- connections of this node

  on Linked(satellite) {
    linked := linked + { satellite }
    when phase == Tracking else "the connection is announced on the next ring"
    gained := gained + { satellite } & listed
    announce()
  }
  on Unlinked(satellite) {
    linked := linked - { satellite }
    when phase == Tracking else "the next ring is only informed of open connections"
    gained := gained - { satellite }
    broken := broken + { satellite } & listed
    announce()
  }
  /// Multicasts the changes in this node's connections.
  routine announce() {
    when not announcing and gained + broken != {} else "nothing has changed, or an announcement is in flight"
    emit Announce(msg: ConnectionChanges(ring: current, gained: gained, broken: broken))
    announcing := true
    gained := {}
    broken := {}
  }

  on SendReport(session, report) from satellite in Tracking {
    when isCurrentSession(satellite, session, self) else "the report is from an earlier session"
    emit Announce(msg: RelayedReport(satellite, session: session, report: report))
  }
  ignore SendReport in Dormant because "the next session begins with a full report"

  /// Whether this is the satellite's current session, with this parent.
  fn isCurrentSession(
    satellite: Node,
    session: RemoteSession,
    parent: Node
  ): bool = match get(remoteSessions, satellite) {
    Some(l) => l.parent == parent and session == RemoteSession(ring: current, serial: l.serial)
    None => false
  }
  fn isParentOf(satellite: Node): bool = satellite in keys(remoteSessions) and remoteSessions[satellite].parent == self

  // ---------------------------------------------------------------- events, applied by all members in the same order

  on Announced(msg, from) in Tracking {
    match msg {
      ConnectionChanges(ring, opened, closed) where ring == current => connect(from, opened & listed, closed)
      RelayedReport(satellite, session, report) where isCurrentSession(satellite, session, from) => deliverReport(
        satellite,
        report
      )
      StoredAck(ring) where ring == current => {
        silent := silent - { from }
        capable := capable + { from }
        if silent == {} { storing := {} }
      }
      ResumeWithoutSatellites(ring) where ring == current and resumePending => {
        resumePending := false
        excused := awaited
      }
      GracePeriodOver(ring, satellites) where ring == current and acts and satellites meets timed => {
        emit GraceExpired(satellites: satellites & timed)
        overdue := Some((overdue ?? {}) + satellites & timed)
        awaited := awaited - satellites & timed
      }
      RebootOver(node) where node in listed => {
        endCall(from, node)
        if not isHeld(node) { admit({ node }) }
      }
      Fenced(node, done, _) where not done and node in turnedAway => admit({ node })
      _ => return
    }
    review()
  }

  /// Applies a `ConnectionChanges`: ends the sessions of the broken connections (`closed`), and starts sessions for the new ones
  /// (`opened`).
  routine connect(parent: Node, opened: set<Node>, closed: set<Node>) {
    for s in closed & keys(remoteSessions) {
      if remoteSessions[s].parent == parent { endSession(s) }
    }
    serial := serial + 1
    promises := promises - opened
    for s in opened {
      if s in keys(remoteSessions) { forgetState(s) }
      remoteSessions[s] := RemoteSessionState(parent: parent, serial: serial, reported: false)
    }
    when parent == self else "another node is the parent"
    announcing := false
    gained := gained - opened & closed
    send RequestState(session: RemoteSession(ring: current, serial: serial), defined: defined) to opened & linked
  }

  /// Marks the state of a satellite that had reported as unknown again.
  routine forgetState(satellite: Node) {
    when remoteSessions[satellite].reported else "the satellite had not reported"
    awaited := awaited + { satellite }
    emit RemoteLost(node: satellite)
  }
  /// Ends a session. A parent that is still connected to the satellite starts the next one.
  routine endSession(satellite: Node) {
    forgetState(satellite)
    remoteSessions := remoteSessions - { satellite }
    gained := gained + { satellite } & linked
  }

  /// Passes a satellite's delivered report to the controller.
  routine deliverReport(satellite: Node, report: RemoteReport) {
    match report {
      WholeState(_) where isHeld(satellite) => turnedAway := turnedAway + { satellite }
      WholeState(own) where not remoteSessions[satellite].reported => {
        remoteSessions[satellite].reported := true
        unstored := unstored + { satellite }
        awaited := awaited - { satellite }
        overdue := Some((overdue ?? {}) - { satellite })
        // Transitions pause again, because other satellites may follow and one transition can then cover them all.
        if satellite in excused { excused := {} }
        // Thousands of satellites may need more than one grace period, so each arrival restarts it.
        if satellite in timed { arm gracePeriod for grace }
        emit RemoteFound(node: satellite, own: own)
      }
      JobResult(job, ending) where remoteSessions[satellite].reported => emit RemoteResult(
        node: satellite,
        job: job,
        ending: ending
      )
      ShutdownWanted where remoteSessions[satellite].reported => emit RemoteShutdownRequested(node: satellite)
      _ => ignore "the report is out of sequence"
    }
  }

  /// Starts a round of `StoredAck`. That message waits for the save of `seen` (see `savedBefore` in `cluster/stacks`).
  routine beginRound() {
    storing := unstored
    unstored := {}
    silent := peers
    revised := false
    emit RemotesSeen(nodes: storing)
    emit Announce(msg: StoredAck(ring: current))
  }

  /// Runs after each event. It starts a round if one is due, adjusts the timers, and lets the controller proceed if nothing is
  /// outstanding.
  routine review() {
    announce()
    if silent == {} and (unstored != {} or revised) { beginRound() }
    timed := if acts then timed & awaited else {}
    if timed == {} { cancel gracePeriod }
    if acts and timed == {} and awaited != {} {
      timed := awaited
      arm gracePeriod for grace
    }
    skipGrace()
    let missing = if acts then awaited else {}
    excused := excused & missing & vetted
    let excusable = missing != excused and missing subset vetted
    if excusable and not resumePending { arm resumeDelay }
    if resumePending and not excusable { cancel resumeDelay }
    resumePending := excusable
    if silent == {} and missing == excused { emit Proceed(without: missing) }
  }

  /// A satellite that returns while it is being fenced is not used before the device has answered. The call would otherwise reboot it
  /// under its new resources, and could not count as its fencing. `RemoteFencedOnce` (cluster/models/remote-fencing) checks that.
  on FencingNeeded(requests) in Tracking {
    let now = { n for n, request in requests & listed where request.action != "on" }
    beingFenced := beingFenced + (now - requested - { n for n, s in remoteSessions where s.reported })
    admit(requested - now)
    requested := now
    announce()
  }
  on CallFenceAgent(node, action) {
    if action in { "reboot", "off" } { calling := calling + { node } }
  }
  on FenceAgentResult(node) {
    if node in reportedCalls { emit Announce(msg: RebootOver(node)) }
    calling := calling - { node }
    reportedCalls := reportedCalls - { node }
  }
  routine endCall(fencer: Node, satellite: Node) {
    when fencer in earlierCalls else "the member has reported no call"
    earlierCalls[fencer] := earlierCalls[fencer] - { satellite }
  }
  fn isHeld(satellite: Node): bool = satellite in beingFenced or exists _, calls in earlierCalls: satellite in calls
  /// Accepts these satellites again, and starts a new session for each one whose report was not accepted.
  routine admit(satellites: set<Node>) {
    beingFenced := beingFenced - satellites
    for s in satellites & turnedAway & keys(remoteSessions) { endSession(s) }
    turnedAway := turnedAway - satellites
  }

  on SwitchedOffLate(node) in Tracking {
    when node in listed else "the node is not a satellite"
    when node not in graceSkipped else "this time the satellite gets its grace period"
    switchedOff := switchedOff + { node }
    arm switchOffExpiry
    skipGrace()
  }
  ignore SwitchedOffLate in Dormant because "the next ring gives every satellite a grace period"
  on switchOffExpiry in Tracking {
    switchedOff := {}
    graceSkipped := {}
  }

  /// Ends the grace period of satellites that were switched off. They will not find another parent, so their fencing is repeated at
  /// once.
  routine skipGrace() {
    let lost = switchedOff & timed - keys(remoteSessions)
    when lost != {} else "no satellite that was switched off is in its grace period"
    switchedOff := switchedOff - lost
    graceSkipped := graceSkipped + lost
    arm switchOffExpiry
    emit Announce(msg: GracePeriodOver(ring: current, satellites: lost))
  }

  on resumeDelay in Tracking {
    when self == min(peers) else "only the member with the lowest id sends this"
    emit Announce(msg: ResumeWithoutSatellites(ring: current))
  }

  on gracePeriod in Tracking {
    when self == min(peers) else "only the member with the lowest id sends this"
    emit Announce(msg: GracePeriodOver(ring: current, satellites: timed))
  }
  ignore gracePeriod, resumeDelay, switchOffExpiry in Dormant because "a new ring was installed meanwhile"

  // ---------------------------------------------------------------- the transition

  on Planned(transition, cluster) in Tracking {
    notices := { s: recoveryHintsOn(transition, h) for s, h in cluster.hosts & linked }
    for s, h in cluster.hosts & keys(promises) {
      if isParentOf(s) and remoteSessions[s].reported {
        let session = RemoteSession(ring: current, serial: remoteSessions[s].serial)
        for job, notice in settlingStopsDue(transition, h, promises[s]) {
          send SettleStop(session, job, notice) to s
        }
      }
    }
  }

  /// This message precedes the result of the stop, and so any transition that could abandon the restart.
  on RestartsPromised(session, stops) from satellite in Tracking {
    when isCurrentSession(satellite, session, self) else "the report is from an earlier session"
    promises := if stops == {} then promises - { satellite } else promises + { satellite: stops }
  }
  ignore RestartsPromised in Dormant because "the next session begins with a full report"

  on FallbackBegun { notices := {} }

  /// Every member sees each command, and the satellite's parent forwards it. `Dismiss` also ends the session.
  on CommandSatellite(node, directive) in Tracking {
    // A satellite that has only just reported may have booted since it was fenced, and must not be made to exit.
    let spared = directive == Dismiss and (node in unstored or node in storing)
    if isParentOf(node) and remoteSessions[node].reported and not spared {
      let notice = match directive {
        BeginJob(job, _, _) => get(get(notices, node) ?? {}, job)
        _ => None
      }
      let session = RemoteSession(ring: current, serial: remoteSessions[node].serial)
      emit Prepare(satellite: node, session: session, directive: directive, notice: notice)
    }
    when directive == Dismiss else "the session continues"
    remoteSessions := remoteSessions - { node }
    gained := gained + { node } & linked
    awaited := awaited - { node }
    review()
  }
  ignore Planned, CommandSatellite, FencingNeeded in Dormant because "the CIB has no satellites"

  on Prepared(satellite, session, directive, notice, call) {
    send RemoteCommand(session, directive: directive, notice: notice, call: call) to { satellite } & linked
  }
}
