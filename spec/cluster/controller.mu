/// The resource controller. It does the work of pacemaker-controld: it keeps the status section of the CIB, runs the scheduler and
/// executes the transition graph.
///
/// There is no DC. The controller is a replicated state machine: every input that can change a decision is multicast in the ring's
/// total order (Totem's agreed order). All members therefore have the same configuration and status at the same point of that order,
/// and compute the same transition graph. Each member tracks every action of the graph, and executes only its own. Status is not stored
/// on disk: it is rebuilt from the members' reports on each new ring (a ring is one corosync membership).
///
/// Messages. Members exchange `ControllerMessage`s: `Announce` multicasts one, and `Announced` delivers it. The controller's main
/// messages are `StateReport` (a member's status report), `OperationResult` (the result of an operation) and `Fenced` (the result of
/// fencing). `cluster/messages` declares them, and the signals shared with the other machines of a node: `cluster/replication`
/// (configuration and requests), `cluster/leases` (tickets), `cluster/attributes`, `cluster/fence-scheduler`, `cluster/executor` and
/// `cluster/remote-nodes`.
///
/// This file holds the state, and dispatches delivered messages. The rest of the machine is in `cluster/controller/`:
///
/// - `status-exchange`: rebuilds the status on a new ring.
/// - `results`: records the results of operations and fencing.
/// - `replanning`: plans again when `cluster/planner` says so.
/// - `activation`: passes each start, promotion and migration through `cluster/gate`.
/// - `roles`: remembers for the gate the highest role that each instance may have.
/// - `deletions`: remembers how deleted resources have to be stopped.
/// - `plan-digests`: verifies that all members have the same plan.
/// - `failed-plans`: survives an error in the planner.
/// - `overdue-plans`: abandons a plan for which a lost ticket cannot wait.
/// - `reboots`: keeps resources off a node that has rejoined while it is being fenced.
/// - `requests`: applies operators' requests, and changes of the configuration, tickets and attributes.
/// - `satellites`: tracks the satellites that run resources. A satellite is a node outside the ring, like a Pacemaker Remote node.
/// - `shutdown`: shuts a node down cleanly.
/// - `time`: agrees on the time for date rules and `failure-timeout`, and keeps the shutdown locks.
/// - `transition`: begins, executes and aborts transitions.
///
/// A normal run:
///
/// 1. A new ring is installed (`Regular`). The controller drops its transition and enters `Waiting`.
/// 2. Replication gives all members the same configuration (`Synchronized`). Each member multicasts its resource history in `StateReport`.
/// 3. When all reports are delivered, `buildStatus` builds the status from them and enters `Acting`. An absent node is unclean unless a
///    member knows that it shut down or was fenced.
/// 4. `computeTransition` gets the `Step`s of a transition from the planner. `advance` fires each step whose predecessors have
///    finished, and the node that the step names passes it to its executor (`Execute`).
/// 5. That node multicasts the result (`OperationResult`). Every member records it, finishes the step and fires its successors.
/// 6. A failure or any other unplanned change aborts the transition (`abortTransition`). The next one is computed once the actions in
///    flight have ended.
///
/// Invariants, with their property names and some of the models that check them. `cluster/properties` states the guarantees and
/// assumptions.
///
/// - A resource is not active or promoted on more nodes than configured: `once`, in `ClusterRules` and the models derived from it
///   (cluster/models/single-faults) and in `PairFaults` (cluster/models/combined-faults). `ClusterUnfenced` shows the violation without
///   fencing.
/// - Members at the same point of the order have the same replica: `agreed`, in `ClusterRules`.
/// - No resource is started without quorum: `withQuorum`, in `ClusterPart`.
/// - A clean shutdown completes without fencing: `leaves` and `notFenced`, in `ClusterShutdown`.
/// - Nothing healthy is stopped or fenced: `cluster/disruptions`, in `PairFaults` and cluster/models/ordinary-day.
/// - Liveness: after the faults end, the resources run again: `recovers`, in `PairFaults` and `ClusterRestartsAll`.
///
/// Vocabulary: a `Node` is a corosync node id, and a *host* is the index of a node in the CIB's node list. A `NodeHistory` is one node's
/// section of the status, a `Job` is a resource operation, and an `AgentResult` is its result (see `cluster/outcomes`).

use totem/types: Ring
use policy/values: Value, merged, emptyContext, boolValue
use cluster/versions: protocolVersion
use cluster/outcomes: Job, AgentResult, NodeHistory, emptyHistory, nodeHistoryOf, withAgentResult
use cluster/attribute-values: AttributeValue
use cluster/fencer: Request, TargetRuns
use cluster/migration: Route
use cluster/peers: Absence, withNodeHistory
use cluster/progress: StepIndex, noSteps
use cluster/recheck: isRecheckDue
use cluster/steps: Step
use cluster/nodelist: ShareNodelist, NodelistShared
use cluster/messages: SequenceNumber, Cluster, Replica, MemberStatus, Announce, Announced, Inherited, Clock, FirstCib,
  Loaded, RemoteFound, RemoteLost, RemoteResult, RemoteShutdownRequested, RemotesSeen, Proceed

/// The daemon may exit. Unless the shutdown was clean, `ShutdownEscalated` or `FencedAlive` comes first.
signal ReadyToExit as "Released"

machine Controller {
  config {
    /// The CIB with which the cluster starts if no member has a stored one.
    initial: Cluster
    /// How long a starting cluster waits for nodes that have not been seen yet, before startup fencing.
    joining: duration = 20s
    /// How long a node without active resources waits for the ring to accept its shutdown request.
    parting: duration = 15s
    /// The limit on probes and starts in flight per node, which must be equal on all members. It bounds how many of them an aborted
    /// transition has to wait for.
    window: int = 128
    /// Whether members compare digests of their plans. Most models compare the replicas themselves.
    comparesPlans: bool = false deployed true
    /// Whether members carry their records of roles across rings. A model can leave this message out if its histories show
    /// every role, because the records are then rebuilt from those.
    carriesRoles: bool = false deployed true
    /// Whether an error in the planner is survived. Most models report it as a runtime error.
    survivesFailedPlans: bool = false deployed true
    /// Whether `Proposal` has an effect. Only the checks of the gate set this.
    takesProposals: bool = false
    /// Whether `cluster/controller/sightings` applies.
    awaitsSaves: bool = false deployed true
  }
  /// `Waiting`: the configuration or the status reports of a new ring are incomplete. `Acting`: the controller executes transitions.
  phases Waiting, Acting
  durable {
    /// For each node, the sequence number of the last ring on which it may have started a resource (see `cluster/peers`).
    seen: map<Node, int> = {}
  }
  state {
    /// This member's copy of the CIB with status. In `Acting` it is the same on all members at the same `place`.
    replica: Replica = Replica(place: SequenceNumber(ring: Ring(rep: self, seq: 0), index: 0), cluster: config.initial)
    /// For each node, the sequence number of the ring from which the replica's information about it dates.
    asOf: map<Node, int> = {}
    /// The version of the controllers' protocol that the current ring uses.
    ringProtocol: int = protocolVersion
    /// The current ring.
    ring: Ring = Ring(rep: self, seq: 0)
    /// Its members; empty during a transitional configuration.
    members: set<Node> = {}
    /// The local votequorum's verdict. Decisions use `quorum()` instead, which changes at the same point on all members.
    quorate: bool = false
    /// This daemon has not yet been part of a cluster that has finished its startup wait for absent nodes (see `joining`).
    fresh: bool = true
    /// The sequence number of this daemon's first ring with other nodes, or 0. It identifies the incarnation.
    since: int = 0
    /// This node's resource history. It records results at once, before their delivery, and is the source of the next report.
    own: NodeHistory = emptyHistory
    /// The probes from `Inherited` whose resources have had no operation yet.
    inherited: map<Job, bool> = {}
    /// The machine has not been reset since some of them were active.
    survived: bool = false
    /// `ResetUnproven` has come, and has not been reported yet.
    resetUnproven: bool = false
    /// The members' reports on this ring. After `buildStatus` only the fields that are still needed remain (see `withoutConsumedFields`).
    reports: map<Node, MemberStatus> = {}
    /// Nodes that this node has fenced, until the result is delivered or included in a report.
    fenced: set<Node> = {}
    /// The transition has completed this node's shutdown.
    released: bool = false
    /// The nodes that this node's fencer may be rebooting, each with the sequence number of the ring on which it called the device.
    rebooting: map<Node, int> = {}
    /// The latest transient attributes from `AttributesChanged`.
    attributes: map<Node, map<text, AttributeValue>> = {}
    /// Resources that a live migration may have left active on a node whose history does not show it (see `cluster/migration`).
    doubted: set<text> = {}
    /// The union of the `InDoubt` messages on a new ring, which becomes `doubted` in `buildStatus`.
    doubts: set<text> = {}
  }
  state in Acting {
    /// The unfinished steps of the current transition, by id.
    steps: map<int, Step> = {}
    /// An index of `steps`. `index.flying` holds the operations in flight.
    index: StepIndex = noSteps
    /// Steps that may have become unblocked since `takeReady` last ran.
    due: set<int> = {}
    /// For each host, the unblocked steps that wait for a free slot in its `window`.
    backlog: map<int, list<int>> = {}
    /// The transition is aborted, or none has been computed yet.
    aborted as "stale": bool = true
    /// Steps that are executed even after an abort: notifications, and the second half of a live migration.
    unabortableSteps as "lasting": set<int> = {}
    /// Steps that complete a restart although attributes have aborted the transition (see `cluster/restarts`).
    restarting: set<int> = {}
    /// The source and target of each migration step.
    routes: map<int, Route> = {}
    /// A migration may still arrive from an unclean node that this transition does not fence.
    exposed: bool = false
    /// Another transition must follow this one, for example because it has only the urgent steps after the loss of a ticket.
    partial: bool = false
    /// The transition is partial, has fencing and notifications, and has completed no other action yet.
    onlyNotified: bool = false
    /// The cluster is starting, and computes no transition until all nodes have joined or `StartupTimeout` is delivered.
    awaitingNodes as "waits": bool = false
    /// The transition's `priority-fencing-delay` for each host, in seconds.
    delays: map<int, int> = {}
    /// The fence devices that this node may not use, according to the transition.
    barred: set<text> = {}
    /// An attempt to unfence a node has failed on this ring.
    unfencingFailed: bool = false
    /// An attempt to fence has failed after the loss of a ticket with `loss-policy=fence`, and fencing has been needed ever since.
    deadManFailed: bool = false
    /// The requests last passed to the fence scheduler, by target.
    fencing: map<Node, Request> = {}
    /// For each ticket that was revoked or put on standby, whether its dependent resources have stopped.
    vacant: map<text, bool> = {}
    /// The node id of each host that is a satellite.
    remotes: map<int, Node> = {}
    /// Transitions are suspended until `Proceed`, because the state of some satellites is not settled.
    awaitingSatellites as "held": bool = false
    /// Satellites in their grace period, without which transitions continue.
    inGracePeriod as "unheard": set<Node> = {}
  }
  /// The startup timeout.
  timer startupTimeout as "enough" = config.joining
  /// The shutdown timeout, like Pacemaker's `shutdown-escalation`.
  timer escalation = config.parting

  /// This node's host index, if the CIB lists it.
  fn place(): int? = get(replica.cluster.hosts, self)
  /// The ring counts as quorate only if every member has reported quorum.
  fn quorum(): bool = members subset keys(reports) and forall _, report in reports: report.quorate
  /// The last transition is complete and no other is due, like Pacemaker's S_IDLE.
  fn idle(): bool =
    phase == Acting
      and not aborted
      and not partial
      and not lacksPlan()
      and not awaitingNodes
      and not awaitingSatellites
      and inGracePeriod == {}
      and steps == {}
  /// The cluster properties.
  fn settings(): map<text, Value> = merged(replica.cluster.cib.settings, emptyContext)
  /// A node's history after the result of an operation.
  fn afterResult(before: NodeHistory, job: Job, ending: AgentResult): NodeHistory =
    withAgentResult(before, job, ending, isStartFailureFatal())
  fn isStartFailureFatal(): bool = boolValue(settings(), "start-failure-is-fatal", true)

  on start { emit FirstCib(cluster: config.initial) }
  on Inherited(probes, sameBoot) {
    inherited := probes
    survived := sameBoot
  }
  on Loaded(cluster) { replica.cluster := cluster }

  include cluster/controller/status-exchange

  include cluster/controller/sightings

  /// Collects the reports. An event that a member sends after its report, but before the last report arrives, is added to that report.
  on Announced(msg, from) in Waiting {
    match msg {
      StateReport(theirs, report) where theirs == ring and from in members => {
        reports[from] := report
        if from == self and report.quorate != quorate { announceQuorum() }
        if members subset keys(reports) { buildStatus() }
      }
      CarriedOver(theirs, carryover) where theirs == ring => carried[from] := carryover
      NeverQuorate(theirs) where theirs == ring => neverQuorate := neverQuorate + { from }
      RolesKnown(theirs, report) where theirs == ring => roleReports[from] := report
      DeletionsKnown(theirs, known) where theirs == ring => deletions := deletions + known
      CanPlan(theirs, able) where theirs == ring => notePlanner(from, able)
      InDoubt(theirs, resources) where theirs == ring => doubts := doubts + resources
      HasQuorum(now) where from in keys(reports) => reports[from].quorate := now
      OperationResult(job, ending) where from in keys(reports) => reports[from].own := afterResult(
        reports[from].own,
        job,
        ending
      )
      Fenced(node, done, _) where done and from in keys(reports) => {
        reports[from].absences[node] := Absence(seq: get(reports[from].seen, node) ?? 0, clean: true, active: [])
        if from in roleReports and node != from {
          roleReports[from].roles := roleReports[from].roles - { node }
        }
        if from == self { fenced := fenced - { node } }
      }
      RebootReported(theirs, node) where theirs == ring => answerReboot(node, from)
      StillRunning(theirs, fencer) where theirs == ring => if fencer == self {
        emit TargetRuns(node: from)
      }
      RebootOver(node) where from in keys(reports) => endReboot(node, from)
      NodelistReport(snapshot) => emit NodelistShared(snapshot, from: from)
      _ => ignore "the message is for another machine, or its sender's report will cover it"
    }
  }

  /// Applies a delivered event. All members apply the same events in the same order.
  on Announced(msg, from) in Acting {
    match msg {
      OperationResult(job, ending) => recordResult(from, job, ending)
      Fenced(node, done, _) where done => recordFenced(node)
      Fenced(node, _, _) where holdsUpDeadMan(node) => {
        deadManFailed := true
        abortTransition("the resources of a lost ticket cannot wait for the fencing")
      }
      Unfenced(node, done) where done => recordUnfenced(node)
      Unfenced(_, _) where not unfencingFailed => {
        unfencingFailed := true
        abortTransition("the actions that wait for probes behind an unfencing must not wait for ever")
      }
      NodelistReport(snapshot) => emit NodelistShared(snapshot, from: from)
      HasQuorum(now) where from in keys(reports) => {
        reports[from].quorate := now
        updateQuorum()
      }
      RebootReported(theirs, node) where theirs == ring => answerReboot(node, from)
      StillRunning(theirs, fencer) where theirs == ring => if fencer == self {
        emit TargetRuns(node: from)
      }
      RebootOver(node) where from in keys(reports) => endReboot(node, from)
      ClockTick(now) => {
        if index.flying == {} and (lacksPlan() or isRecheckDue(replica.cluster.cib, now)) or isExpiryDue(now) {
          abortTransition("time has advanced")
          pausedPromotions := {}
        }
        takeBackDates(now)
        replica.cluster.cib.now := now
      }
      TimeReached(theirs, reading) where theirs == ring => reachTime(reading)
      CanPlan(theirs, able) where theirs == ring => notePlanner(from, able)
      PauseOver => endPause()
      PlanDigest(theirs, digest) where theirs == ring => {
        compareDigest(from, digest)
        return
      }
      Proposal(node, job) => {
        takeProposal(node, job)
        return
      }
      StartupTimeout => {
        awaitingNodes := false
        fresh := false
      }
      _ => return
    }
    afterEvent()
  }

  /// A host's history in the replica.
  fn hostHistory(host: int): NodeHistory = nodeHistoryOf(replica.cluster.cib.nodes[host])
  /// Replaces a host's history in the replica, if the host is online.
  routine setHostHistory(host: int, now: NodeHistory) {
    replica.cluster.cib.nodes[host] := withNodeHistory(replica.cluster.cib.nodes[host], now)
  }

  include cluster/controller/results

  include cluster/controller/reboots

  /// Multicasts the time, so that all members expire failures at the same point of the order.
  on Clock(now) {
    when sendsTicks() else "another member keeps the time"
    emit Announce(msg: ClockTick(now))
  }
  on ShareNodelist(snapshot) { emit Announce(msg: NodelistReport(snapshot)) }

  include cluster/controller/requests

  include cluster/controller/satellites

  // These signals are handled in `cluster/controller/satellites`.
  ignore RemoteFound, RemoteLost, RemotesSeen, RemoteResult, RemoteShutdownRequested, Proceed in Waiting
    because "satellites are followed only while the controller serves"

  include cluster/controller/shutdown

  include cluster/controller/time

  include cluster/controller/replanning

  include cluster/controller/activation

  include cluster/controller/roles

  include cluster/controller/deletions

  include cluster/controller/plan-digests

  include cluster/controller/failed-plans

  include cluster/controller/overdue-plans

  include cluster/controller/transition
}
