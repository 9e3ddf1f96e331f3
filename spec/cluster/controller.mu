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
/// - `requests`: applies operators' requests, and changes of the configuration, tickets and attributes.
/// - `satellites`: tracks the satellites that run resources.
/// - `shutdown`: shuts a node down cleanly.
/// - `transition`: computes, executes and aborts transitions.
///
/// A normal run:
///
/// 1. A new ring is installed (`Regular`). The controller drops its transition and enters `Waiting`.
/// 2. Replication gives all members the same configuration (`Synchronized`). Each member multicasts its resource history in `StateReport`.
/// 3. When all reports are delivered, `buildStatus` builds the status from them and enters `Acting`. An absent node is unclean unless a
///    member knows that it shut down or was fenced.
/// 4. `computeTransition` runs the scheduler and converts its graph to `Step`s. `advance` fires each step whose predecessors have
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
/// - No resource is started without quorum: `withQuorum`, in `ClusterPart` and `FrozenProbe`.
/// - A clean shutdown completes without fencing: `leaves` and `notFenced`, in `ClusterShutdown`.
/// - Liveness: after the faults end, the resources run again: `recovers`, in `PairFaults` and `ClusterRestartsAll`.
///
/// Vocabulary: a `Node` is a corosync node id, and a *host* is the index of a node in the CIB's node list. A `NodeHistory` is one node's
/// section of the status, a `Job` is a resource operation, and an `AgentResult` is its result (see `cluster/outcomes`).

use totem/types: Ring, Regular, Transitional
use votequorum/messages: QuorumChanged
use policy/cib: Cib
use policy/scheduler: Transition
use policy/unpack/nodes: isSatellite
use policy/unpack/options: optionsOf
use policy/values: Value, merged, nobody, time, truth
use cluster/outcomes: Job, Ending, Instance, Own, untouched, ownOf, isNews, isProbe, isConfigured, sameResource, marked,
  unfenced, failed, begun, ended, forgiven, forgotten, cleaned, spared, unwatched, outdated, busy, cancelsMonitors,
  outcomesOf
use cluster/edits: Edit, EditLog
use cluster/fence-events: FenceEvent
use cluster/attribute-values: AttributeSnapshot, AttributeUpdate, AttributeValue, withAttributes
use cluster/fence-levels: Call, barredOn
use cluster/fencer: Request, FencingOver, Reappeared
use cluster/migration: Route, arrivals, concerns, hasUnfenced, isReprobe, migratable, routed, routesOf, withReprobes,
  withSafeMigrations
use cluster/peers: Absence, absenceOf, absent, accounted, activeIn, departed, down, isClean, isOnline, present, updated
use cluster/progress: StepIndex, indexOf, noSteps, windowOf, withBegun, withoutStep
use cluster/recovery: Notice, lineage
use cluster/reload: outdatedOn, withReloads
use cluster/remote-messages: Account, Directive, Tenure
use cluster/remote-grace: asLastHeard, independentOf
use cluster/revisions: Revision
use cluster/roster: rosterOf
use cluster/steps: Deed, Step, canonicalSteps, carriedOver, decided, fencingIn, hostOf, isUnblocked,
  promotingAfterProbes, ready, unabortable, withoutDoubtfulStarts
use cluster/ticket-loss: afterOpposites, assumingActive, handsOver, overdue, underDeadman, urgentSteps, vacated
use cluster/nodelist: Snapshot, ShareNodelist, NodelistShared, RosterIs

/// A sequence number in the total order: a ring, and the number of events counted on it so far.
type Place = { ring: Ring, index: int }

/// A CIB. `source` is its text, from which the runtime takes the agents' parameters. `cib` is the compiled input of the scheduler.
/// `hosts` maps each node id to its index in `cib.nodes`.
type Cluster = { source: text, cib: Cib, hosts: map<Node, int> }
/// A member's copy of the CIB, including status, as of sequence number `place`.
type Replica = { place: Place, cluster: Cluster }
/// The configuration as it is stored and replicated, without status.
///
/// - `lineage`: its revision, followed by the ancestors of that revision (see `cluster/revisions`).
/// - `standby`: the standby settings made by `SetStandby`, which override the CIB.
/// - `defined`: for each resource, the revision at which its parameters last changed.
/// - `imported`: the revision that was taken over from a release that stored no lineage.
/// - `edits`: the receipts and history of edits (see `cluster/edits`).
type Configuration = {
  cluster: Cluster,
  lineage: list<Revision>,
  standby: map<Node, bool>,
  defined: map<text, Revision>,
  imported: Revision?,
  edits: EditLog
}
/// A ticket grant. `place` orders it against other grants and revocations. A `leased` grant expires unless it is renewed.
type Grant = { place: Place, standby: bool, leased: bool }

/// The status report that each member multicasts on a new ring. The reports replace Pacemaker's join protocol.
///
/// - `quorate`: votequorum on the sender reports quorum.
/// - `fresh`: the sender has not been part of a running cluster since its daemon started.
/// - `departed`: the sender has completed its shutdown and only has to exit.
/// - `since`: the sequence number of the sender's first ring with other nodes, which identifies the incarnation of its daemon.
/// - `panics`: the sender's cluster has had quorum at some time.
/// - `now`: the cluster time known to the sender, in seconds.
/// - `own`: the sender's resource history and fail counts.
/// - `cleanups`: resources on the sender whose cleanup is still to be done.
/// - `unprobed`: the outstanding probes for resources that the sender's previous daemon may have left active.
/// - `absences`, `seen`: for nodes outside the ring, their last known state and the last ring on which they were seen.
type Report = {
  quorate: bool,
  fresh: bool,
  departed: bool,
  since: int,
  panics: bool,
  now: int,
  own: Own,
  cleanups: set<text>,
  unprobed: set<Job>,
  absences: map<Node, Absence>,
  seen: map<Node, int>
}

/// A request to the cluster, from an operator or from the daemon itself.
type Order =
  // Replaces the CIB. `changed` lists the resources whose parameters differ, and which therefore restart or reload.
  | Configure(cluster: Cluster, changed: set<text>)
  // Puts a node in standby, or takes it out.
  | SetStandby(node: Node, on: bool)
  // Changes the CIB by compare-and-swap: the edit applies only to the revision that it names. Daemons send this instead of the two
  // requests above.
  | Revise(edit: Edit)
  // Revokes a ticket, or grants it for as long as the cluster runs.
  | SetTicket(ticket: text, granted: bool, standby: bool)
  // Grants a ticket for a limited time, or renews such a grant.
  | LeaseTicket(ticket: text, validFor: duration, standby: bool)
  // Clears a resource's fail counts and history on all online nodes, so that it is probed again.
  | CleanUp(resource: text)
  // The same on one node.
  | CleanUpOn(resource: text, node: Node)
  // The operator confirms that the node is powered off, as with `stonith_admin --confirm`.
  | ConfirmFenced(node: Node)
  // Fences a node. `action` is reboot or off.
  | Fence(node: Node, action: text)
  // The sender wants to shut down, so its resources must move or stop.
  | Retire
  // Changes nothing. Its acknowledgement shows that all members have processed every earlier message.
  | Barrier

/// The messages between members, which are multicast in the ring's total order. A `ring` field lets receivers discard a message that
/// was sent on an earlier ring.
type CibWord =
  // Replication (`cluster/replication`).
  // The digest of the sender's CIB text, sent before `RevisionOffer`.
  | HasDigest(ring: Ring, digest: text)
  // The sender's revision, on a new ring. `served`: the sender has been in a quorate ring since it started.
  | Offers(ring: Ring, revision: Revision, served: bool)
  // The whole configuration, from the member with the newest revision.
  | Hands(ring: Ring, configuration: Configuration)
  // The revisions that lost a conflict and that the sender preserves for the operator.
  | KeepsAside(revisions: list<Revision>)
  // A request. `base` is the epoch of the sender's configuration when the request was made.
  | Asked(id: int, order: Order, base: int)
  // The sender has applied and stored request `id` of node `asker`.
  | Applied(asker: Node, id: int)
  // The node list in the sender's corosync.conf (see `cluster/nodelist`).
  | Lists(snapshot: Snapshot)
  // Tickets (`cluster/leases`).
  // The grants and revocations that the sender knows, on a new ring.
  | Holds(ring: Ring, grants: map<text, Grant>, revoked: map<text, Place>)
  // The lease that was granted at `place` has expired on the sender.
  | Expired(ring: Ring, ticket: text, place: Place)
  // Fencing history (`cluster/fence-history`).
  // A new entry.
  | FencingEnded(event: FenceEvent)
  // The sender's whole history, on a new ring.
  | KnowsFencings(events: set<FenceEvent>)
  // Watchdog fencing (`cluster/watchdog`).
  // Asks to renew the sender's lease. `deadline` bounds the time until its watchdog resets it; `None` retracts the deadline.
  | Heartbeat(ring: Ring, deadline: duration?)
  // Acknowledges a heartbeat of `node`.
  | HeartbeatAck(ring: Ring, node: Node)
  // Asks every member to wait for `time`, by when the watchdog of the lost `node` has fired.
  | AwaitsReset(ring: Ring, node: Node, time: duration)
  // The sender has waited that long.
  | Waited(ring: Ring, node: Node)
  // Transient node attributes (`cluster/attributes`).
  // The sender's own attributes, on a new ring.
  | AttributesOf(ring: Ring, snapshot: AttributeSnapshot)
  // An update, for incarnation `since` of the node that it names.
  | AttributeSet(ring: Ring, id: int, update: AttributeUpdate, since: int)
  // The dampening delay of an attribute has ended.
  | AttributeFlush(ring: Ring, name: text)
  // Satellites (`cluster/remote-nodes`).
  // On a new ring: the satellites whose grace period the sender saw expire, and those that it knows to be `vetted`.
  | Misses(ring: Ring, satellites: set<Node>?, vetted: set<Node>)
  // The satellites that have connected to the sender, and those whose connection to it has broken.
  | Connects(ring: Ring, gained: set<Node>, broken: set<Node>)
  // A report from a satellite, forwarded by its parent.
  | Relays(satellite: Node, session as "tenure": Tenure, report as "account": Account)
  // The sender has stored the latest configuration, and which satellites have returned.
  | Noted(ring: Ring)
  // Transitions resume without the satellites that are still in their grace period.
  | GoesOn(ring: Ring)
  // The grace period of these satellites has ended.
  | GivesUp(ring: Ring, satellites: set<Node>)
  // Status (`cluster/controller`).
  // The sender's status report, on a new ring.
  | Brings(ring: Ring, report: Report)
  // Sent before `StateReport`: resources that an interrupted live migration may have left active (see `cluster/migration`).
  | InDoubt(ring: Ring, resources: set<text>)
  // The instances on the sender that can reload instead of restarting. It answers the comparison that began at `place`.
  | CanReload(place: Place, instances: set<Instance>)
  // The sender's quorum has changed since its report.
  | HasQuorum(now: bool)
  // The result of an operation on the sender.
  | Ran(job: Job, ending: Ending)
  // The result of the sender's attempt to fence `node`. `succeeded` lists the device calls that need not be repeated.
  | Fenced(node: Node, done: bool, succeeded: set<Call>)
  // The result of the sender's attempt to unfence `node`.
  | Unfenced(node: Node, done: bool)
  // The time in seconds, from the member with the lowest id. The scheduler never reads a local clock.
  | Ticks(now: int)
  // The startup timeout has expired: the cluster stops waiting for nodes that have not joined.
  | Enough

/// Multicasts a message to all members, including this one.
signal Announce(msg as "word": CibWord)
/// Delivers a message, in the ring's total order.
signal Announced(msg as "word": CibWord, from: Node)

/// Asks the runtime to run an agent. A stop or demotion first ends a running recurring operation of the same resource. The task
/// `settle` is a repeated stop of a stopped resource (see `cluster/recovery`), and is not reported to other nodes.
signal Run(job: Job, notice: Notice?)
/// The result of `RunAgent`.
signal Ended(job: Job, ending: Ending)
/// Comes before the `AgentExited` of a stop whose agent asks for settling stops.
signal Settles(job: Job)
/// At startup: a probe for each resource that the previous daemon may have left active. The value is true if the resource ran with
/// other parameters than the stored CIB has.
signal Inherited(probes: map<Job, bool>)
/// Asks which of these instances differ from the CIB only in parameters that their agents can reload.
signal CompareParameters(place: Place, instances: set<Instance>)
/// The answer to `CompareParameters`.
signal ParametersCompared(place: Place, reloadable: set<Instance>)
/// Submits a request. The runtime's ids are above 0. The request is sent again on each new ring until it is answered or withdrawn,
/// unless it is valid for one ring only (`isPerishable` in `cluster/replication`).
signal Ask(id: int, order: Order)
/// The answer to `SubmitRequest`. `done` means that all members have applied the request.
signal Answer(id: int, done: bool)
/// Withdraws an unanswered request.
signal Withdraw(id: int)
/// The time in seconds, given periodically so that failures expire.
signal Clock(now: int)
/// The daemon may exit. Unless the shutdown was clean, `ShutdownEscalated` or `FencedAlive` comes first.
signal Released
/// A clean shutdown was not possible, and the node leaves regardless.
signal ShutdownEscalated
/// The cluster reports this node as fenced, although it still runs.
signal FencedAlive
/// After a ticket was revoked or put on standby: no resource that depends on it is active in this site any more.
signal TicketStopped(ticket: text)

/// To replication, at startup: the CIB to use if none is stored.
signal FirstCib(cluster: Cluster)
/// From replication, at startup: the stored CIB.
signal Loaded(cluster: Cluster)
/// From replication: all members of the new ring have this configuration. `changed` lists the resources whose parameters differ from
/// this node's previous configuration.
signal Synchronized(cluster: Cluster, changed: set<text>)
/// From the controller: all members also have the same status, so requests can be applied. It is repeated when quorum changes.
signal Serving(quorate: bool)
/// From replication: the configuration has changed on the current ring.
signal Reconfigured(cluster: Cluster, changed: set<text>)
/// From replication: apply a request that does not change the configuration.
signal Obey(order: Order, from: Node)
/// From the leases: the granted tickets. The value is true for a ticket on standby.
signal TicketsAre(tickets: map<text, bool>)
/// From the attributes: the transient attributes that the scheduler sees, by node and name.
signal AttributesAre(written: map<Node, map<text, AttributeValue>>)
/// To the fence scheduler: all fencing that the transition waits for. It replaces the previous set.
signal FencingNeeded(requests: map<Node, Request>)
/// To the fence scheduler: an operator on node `origin` has asked to fence `node`.
signal FencingOrdered(node: Node, request: Request, origin: Node)
/// To the watchdog: this node has completed its shutdown and only has to exit. `vacant`: it leaves no resource active.
signal Departing(vacant: bool)
/// To the executor: a new transition. `host` is this node's index in it, or -1 if the CIB lacks this node. `cluster` is the CIB that it
/// was computed from, since the configuration may change again in the same step.
signal Planned(transition: Transition, host: int, cluster: Cluster)
/// To the executor: run an operation. `action` is its index in the transition, or -1 for a probe that the controller added.
signal Execute(job: Job, action: int)
signal CancelRecurring(job: Job)
/// From the executor: the result of an operation.
signal Finished(job: Job, ending: Ending)
/// To the executor: emit `ReadyToExit` once the running agents have ended.
signal Drain
/// To `cluster/remote-nodes`: the satellites of the CIB, and those that may have active resources (`unclean`). `acting`: this partition
/// may fence. `wait`: the grace period. `redefined`: resource parameters have changed. After this signal, and after `RemoteFound` or
/// `RemoteLost`, no transition is computed until `Proceed`.
signal Expecting(satellites: set<Node>, unclean: set<Node>, acting: bool, wait: duration, redefined: bool)
/// To `cluster/remote-nodes`: a command for a satellite, which its parent forwards.
signal Directed(node: Node, directive: Directive)
/// To `cluster/remote-nodes`: these satellites have been probed, and have stopped every resource that is not allowed on them.
signal RemotesSettled(nodes: set<Node>)
/// From `cluster/remote-nodes`, like the rest below: every member of the ring runs a release that supports satellites in the CIB.
signal AllKnowSatellites
/// A satellite has reported its whole state.
signal RemoteFound(node: Node, own: Own)
/// A satellite's session has ended, so its state is no longer known.
signal RemoteLost(node: Node)
/// The result of an operation on a satellite.
signal RemoteRan(node: Node, job: Job, ending: Ending)
/// A satellite wants to shut down.
signal RemoteRetires(node: Node)
/// These satellites may start resources on this ring, which must be stored in `seen` first.
signal RemotesSeen(nodes: set<Node>)
/// Transitions may be computed again. `without` lists the satellites in their grace period: actions that depend on them wait.
signal Proceed(without: set<Node>)

fn satellitesOf(cluster: Cluster): set<Node> = { n for n, h in cluster.hosts where isSatellite(cluster.cib.nodes[h]) }
fn ringNodesOf(cluster: Cluster): set<Node> = keys(cluster.hosts) - satellitesOf(cluster)

/// The order of sequence numbers: by ring id, then by index.
fn earlier(one: Place, other: Place): bool =
  if one.ring.seq != other.ring.seq then one.ring.seq < other.ring.seq
  else if one.ring.rep != other.ring.rep then one.ring.rep < other.ring.rep
  else one.index < other.index

/// A boolean as the value of an attribute.
fn flag(on: bool): Value =
  Value(text: if on then "true" else "false", truth: Some(on), score: None, ms: None, number: None, thousandths: None)

/// Adds the transient attributes to the nodes of a CIB.
fn attributed(given: Cluster, written: map<Node, map<text, AttributeValue>>): Cluster {
  var cluster = given
  for n, h in given.hosts & keys(written) {
    cluster.cib.nodes[h] := withAttributes(given.cib.nodes[h], written[n])
  }
  return cluster
}

/// The id of the `Barrier` by which a node that shuts down confirms that all members have recorded its clean shutdown.
const farewell: int = 0

machine Controller {
  config {
    /// The CIB with which the cluster starts if no member has a stored one.
    initial: Cluster
    /// How long a starting cluster waits for nodes that have not been seen yet, before startup fencing.
    joining: duration = 20s
    /// How long a node without active resources waits for the ring to accept its shutdown request.
    parting: duration = 15s
    /// Whether the runtime answers `CompareParameters`. If not, every change of parameters causes a restart.
    reloads: bool = false
    /// The limit on probes and starts in flight per node, which must be equal on all members. It bounds how many of them an aborted
    /// transition has to wait for.
    window: int = 128
  }
  /// `Waiting`: the configuration or the status reports of a new ring are incomplete. `Acting`: the controller executes transitions.
  phases Waiting, Acting
  durable {
    /// For each node, the sequence number of the last ring on which it may have started a resource (see `cluster/peers`).
    seen: map<Node, int> = {}
  }
  state {
    /// This member's copy of the CIB with status. In `Acting` it is the same on all members at the same `place`.
    replica: Replica = Replica(place: Place(ring: Ring(rep: self, seq: 0), index: 0), cluster: config.initial)
    /// For each node, the sequence number of the ring from which the replica's information about it dates.
    asOf: map<Node, int> = {}
    /// The current ring.
    ring: Ring = Ring(rep: self, seq: 0)
    /// Its members; empty during a transitional configuration.
    members: set<Node> = {}
    /// The local votequorum's verdict. Decisions use `quorum()` instead, which changes at the same point on all members.
    quorate: bool = false
    /// This daemon has not yet been part of a cluster that has finished waiting for its nodes.
    fresh: bool = true
    /// The sequence number of this daemon's first ring with other nodes, or 0. It identifies the incarnation.
    since: int = 0
    /// This node's resource history. It records results at once, before their delivery, and is the source of the next report.
    own: Own = untouched
    /// The probes from `Inherited` whose resources have had no operation yet.
    inherited: map<Job, bool> = {}
    /// The members' reports on this ring. After `buildStatus` only the fields that are still needed remain (see `withoutConsumedFields`).
    reports: map<Node, Report> = {}
    /// Nodes that this node has fenced, until the result is delivered or included in a report.
    fenced: set<Node> = {}
    /// The transition has completed this node's shutdown.
    released: bool = false
    /// For each node, the resources whose history the next complete transition erases and probes again.
    cleanups: map<Node, set<text>> = {}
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
    stale: bool = true
    /// Steps that are executed even after an abort: notifications, and the second half of a live migration.
    lasting: set<int> = {}
    /// The source and target of each migration step.
    routes: map<int, Route> = {}
    /// A migration may still arrive from an unclean node that this transition does not fence.
    exposed: bool = false
    /// Members whose `CanReload` is outstanding, with the sequence number at which they were asked.
    comparing: map<Node, Place> = {}
    /// The answers: for each member, the instances that can reload instead of restarting.
    reloadable: map<Node, set<Instance>> = {}
    /// Another transition must follow this one, for example because it has only the urgent steps after the loss of a ticket.
    partial: bool = false
    /// The cluster is starting, and computes no transition until all nodes have joined or `StartupTimeout` is delivered.
    waits: bool = false
    /// The transition's `priority-fencing-delay` for each host, in seconds.
    delays: map<int, int> = {}
    /// The fence devices that this node may not use, according to the transition.
    barred: set<text> = {}
    /// The requests last passed to the fence scheduler, by target.
    fencing: map<Node, Request> = {}
    /// For each ticket that was revoked or put on standby, whether its dependent resources have stopped.
    vacant: map<text, bool> = {}
    /// The node id of each host that is a satellite.
    remotes: map<int, Node> = {}
    /// Transitions are suspended until `Proceed`, because the state of some satellites is not settled.
    held: bool = false
    /// Satellites in their grace period, without which transitions continue.
    unheard: set<Node> = {}
  }
  /// The startup timeout.
  timer enough = config.joining
  /// The shutdown timeout, like Pacemaker's `shutdown-escalation`.
  timer escalation = config.parting

  /// This node's host index, if the CIB lists it.
  fn place(): int? = get(replica.cluster.hosts, self)
  /// The ring counts as quorate only if every member has reported quorum.
  fn quorum(): bool = members subset keys(reports) and forall _, report in reports: report.quorate
  /// The last transition is complete and no other is due, like Pacemaker's S_IDLE.
  fn idle(): bool =
    phase == Acting and not stale and not partial and not waits and not held and unheard == {} and steps == {}
  /// The cluster properties.
  fn settings(): map<text, Value> = merged(replica.cluster.cib.settings, nobody)
  /// A node's history after the result of an operation.
  fn after(before: Own, job: Job, ending: Ending): Own = ended(before, job, ending, isStartFailureFatal())
  fn isStartFailureFatal(): bool = truth(settings(), "start-failure-is-fatal", true)

  on start { emit FirstCib(cluster: config.initial) }
  on Inherited(probes) { inherited := probes }
  on Loaded(cluster) { replica.cluster := cluster }

  /// In a transitional configuration members may deliver different messages, so the replica must not be advanced any further.
  on Transitional {
    suspend()
    members := {}
  }
  on Regular(ring: installed, members: all) {
    suspend()
    ring := installed
    members := all
  }
  routine suspend() {
    become Waiting
    reports := {}
    doubts := {}
    cancel enough
  }

  /// Any migratable resource may have been migrating when the last ring ended. If the CIB has satellites, the report waits for
  /// `SatellitesSupported`.
  on Synchronized(cluster, changed) {
    doubted := doubted + migratable(replica.cluster.cib) + migratable(cluster.cib)
    configure(cluster, changed)
    if satellitesOf(cluster) == {} { bring() }
  }
  on AllKnowSatellites { bring() }

  /// Multicasts this node's status report for the new ring.
  routine bring() {
    when members != {} else "the ring has ended"
    let cluster = replica.cluster
    probeInherited()
    if since == 0 and size(members) > 1 { since := ring.seq }
    seen := seen + { n: ring.seq for n in members }
    for n, h in cluster.hosts & fenced {
      replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])
    }
    fenced := {}
    let cib = replica.cluster.cib
    let absences = {
      n: absenceOf(cib.nodes[h], get(asOf, n) ?? 0)
      for n, h in cluster.hosts - members
      where cib.nodes[h].peer != None
    }
    let mine = Report(
      quorate: quorate,
      fresh: fresh,
      departed: released,
      since: since,
      panics: cib.panics,
      now: cib.now,
      own: own,
      cleanups: get(cleanups, self) ?? {},
      unprobed: keys(inherited),
      absences: absences,
      seen: seen - members
    )
    if doubted != {} { emit Announce(msg: InDoubt(ring, resources: doubted)) }
    emit Announce(msg: Brings(ring, report: mine))
  }

  /// Probes the inherited resources that were removed or changed while no daemon ran. The scheduler would miss them, because it probes
  /// only configured resources, with their current parameters.
  routine probeInherited() {
    for job, changed in inherited {
      if changed or not isConfigured(job, replica.cluster.cib) {
        inherited := inherited - { job }
        own := outdated(begun(own, job), { job.name })
        emit Execute(job, action: -1)
      }
    }
  }

  on QuorumChanged(quorate: now) {
    when now != quorate else "the value is unchanged"
    quorate := now
    if self in keys(reports) { emit Announce(msg: HasQuorum(now)) }
  }

  /// Collects the reports. An event that a member sends after its report, but before the last report arrives, is added to that report.
  on Announced(msg, from) in Waiting {
    match msg {
      Brings(theirs, report) where theirs == ring and from in members => {
        reports[from] := report
        if from == self and report.quorate != quorate { emit Announce(msg: HasQuorum(quorate)) }
        if members subset keys(reports) { begin() }
      }
      InDoubt(theirs, resources) where theirs == ring => doubts := doubts + resources
      HasQuorum(now) where from in keys(reports) => reports[from].quorate := now
      Ran(job, ending) where from in keys(reports) => reports[from].own := after(reports[from].own, job, ending)
      Fenced(node, done, _) where done and from in keys(reports) => {
        reports[from].absences[node] := Absence(seq: get(reports[from].seen, node) ?? 0, clean: true, active: [])
        if from == self { fenced := fenced - { node } }
      }
      Lists(snapshot) => emit NodelistShared(snapshot, from: from)
      _ => ignore "the message is for another machine, or its sender's report will cover it"
    }
  }

  /// Builds the status from the complete set of reports, and starts to act. Every member computes the same result.
  routine begin() {
    become Acting
    var cib = replica.cluster.cib
    for n, h in replica.cluster.hosts {
      if n in members {
        let node = present(cib.nodes[h], reports[n].own)
        cib.nodes[h] := if reports[n].departed then departed(node) else node
      } else {
        seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])
        cib.nodes[h] := accounted(
          cib.nodes[h],
          [r.absences[n] for _, r in reports where n in keys(r.absences)],
          seen[n]
        )
      }
    }
    asOf := seen
    cleanups := { n: r.cleanups for n, r in reports where r.cleanups != {} }
    doubted := doubts
    doubts := {}
    cib.now := max([r.now for _, r in reports])
    cib.panics := exists _, r in reports: r.panics
    cib.coordinator := get(replica.cluster.hosts, min(members))
    replica := Replica(place: Place(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })
    // The nodes of a starting cluster join one by one, and must not be fenced for being late.
    waits := (forall _, r in reports: r.fresh) and not ringNodesOf(replica.cluster) subset members
    if waits { arm enough } else { fresh := false }
    reports := { n: spent(r, n in keys(replica.cluster.hosts)) for n, r in reports }
    recount()
    go()
  }

  /// Clears the fields of a report that `buildStatus` has consumed. The history of a member that is not `listed` in the CIB is retained,
  /// because the member may be added later.
  fn spent(report: Report, listed: bool): Report =
    report with {
      fresh: false,
      panics: false,
      own: if listed then untouched else report.own,
      cleanups: {},
      absences: {},
      seen: {}
    }

  /// Writes the ring's quorum to the replica, and aborts the transition.
  routine recount() {
    replica.cluster.cib.quorate := quorum()
    if quorum() { replica.cluster.cib.panics := true }
    abortTransition("the membership or quorum has changed")
    emit Serving(quorate: quorum())
    expect(false)
  }

  /// Applies a delivered event. All members apply the same events in the same order.
  on Announced(msg, from) in Acting {
    match msg {
      Ran(job, ending) => ranAt(from, job, ending)
      Fenced(node, done, _) where done => fencedAt(node)
      Unfenced(node, done) where done => unfencedAt(node)
      Lists(snapshot) => emit NodelistShared(snapshot, from: from)
      HasQuorum(now) where from in keys(reports) => {
        reports[from].quorate := now
        recount()
      }
      CanReload(asked, instances) where get(comparing, from) == Some(asked) => {
        comparing := comparing - { from }
        reloadable[from] := instances
      }
      Ticks(now) => {
        replica.cluster.cib.now := now
        if index.flying == {} { abortTransition("time has advanced, so failures may have expired") }
      }
      Enough => {
        waits := false
        fresh := false
      }
      _ => return
    }
    go()
  }

  /// A host's history in the replica.
  fn known(host: int): Own = ownOf(replica.cluster.cib.nodes[host])
  /// Replaces a host's history in the replica, if the host is online.
  routine learn(host: int, now: Own) {
    replica.cluster.cib.nodes[host] := updated(replica.cluster.cib.nodes[host], now)
  }

  /// Records the result of an operation, finishes its step, and aborts the transition if the result is unexpected.
  routine ranAt(from: Node, job: Job, ending: Ending) {
    match get(replica.cluster.hosts, from) {
      None => if from in keys(reports) {
        reports[from].own := after(reports[from].own, job, ending)
      }
      Some(h) => {
        learn(h, after(known(h), job, ending))
        replica.cluster.cib.now := max(replica.cluster.cib.now, ending.at)
        let command: Deed = Runs(host: h, job: job)
        let mine = get(index.flying, command) ?? {}
        let reprobe = exists id in mine: isReprobe(steps[id])
        finish(mine)
        if mine != {} and not failed(job, ending) { followMigration(job, reprobe) }
        if from in keys(reloadable) { followReload(from, job) }
        when job.task != "notify" else "its result is not recorded, so another transition would only repeat it"
        // The graph did not expect an action of an earlier transition, a failure, or a probe that finds the resource active.
        if mine == {} or failed(job, ending) or isProbe(job) and ending.code != job.expected {
          abortTransition("an operation had an unexpected result")
        }
      }
    }
  }

  /// Updates `reloadable` after an operation.
  routine followReload(node: Node, job: Job) {
    let instance = Instance(name: job.name, number: job.number)
    if job.task == "reload-agent" { reloadable[node] := reloadable[node] - { instance } }
    // The scheduler drops a reload in favour of a demotion, which leaves the old parameters in use.
    if job.task == "demote" and instance in reloadable[node] {
      abortTransition("a demotion has replaced a reload")
    }
  }

  /// After a successful operation: protects the second half of a migration from an abort, and ends the doubt about a resource once its
  /// migrations or repeated probes are complete.
  routine followMigration(job: Job, reprobe: bool) {
    if job.task == "migrate_to" { lasting := lasting + arrivals(steps, job) }
    when reprobe or job.task == "migrate_from" else "the result proves nothing about other nodes"
    let names = { job.name }
    when no id, s in steps: concerns(s, names) and (isReprobe(s) or not reprobe and id in keys(routes))
      else "another node or instance is still in doubt"
    if not stale { doubted := doubted - names }
  }

  /// Records that a node has been fenced: it is down and clean, and runs no resources.
  routine fencedAt(node: Node) {
    fenced := fenced - { node }
    when node in keys(replica.cluster.hosts) else "the node is not in the CIB"
    let h = replica.cluster.hosts[node]
    let alive = node in online()
    replica.cluster.cib.nodes[h] := down(replica.cluster.cib.nodes[h])
    direct(h, Dismiss)
    // The fencing step ends, and so do the node's operations in flight, which will have no result.
    let over = { id for id, s in steps where s.begun and hostOf(s) == Some(h) }
    if alive or over == {} {
      abortTransition("a node was fenced unexpectedly or while it was online")
    }
    finish(over)
    fence(fencing - { node })
    // This node still runs, so it was cut off from its storage or the device hit another machine. It stops, as with
    // `fence-reaction=stop`.
    if node == self {
      emit FencedAlive
      emit Drain
    }
  }

  /// Records that a node has been unfenced, and finishes that step.
  routine unfencedAt(node: Node) {
    when node in keys(fencing) and fencing[node].action == "on" and node in keys(replica.cluster.hosts)
      else "the transition does not wait for this unfencing"
    let h = replica.cluster.hosts[node]
    finish({ id for id, s in steps & index.fences where s.begun and s.deed == Fences(host: h, action: "on") })
    fence(fencing - { node })
    learn(h, unfenced(known(h)))
    direct(h, MarkUnfenced)
    if node == self { own := unfenced(own) }
  }

  on enough in Acting {
    when self == min(members) else "only the member with the lowest id sends this"
    emit Announce(msg: Enough)
  }
  ignore enough in Waiting because "a new ring was installed meanwhile"

  /// Multicasts the time, so that all members expire failures at the same point of the order.
  on Clock(now) {
    when members != {} and self == min(members) else "only the member with the lowest id sends this"
    emit Announce(msg: Ticks(now))
  }
  on ShareNodelist(snapshot) { emit Announce(msg: Lists(snapshot)) }

  on Obey(order, from) in Acting {
    match order {
      Retire => retire(from)
      CleanUp(resource) => cleanUp(resource, online())
      CleanUpOn(resource, node) => cleanUp(resource, online() & { node })
      ConfirmFenced(node) where node not in online() => fencedAt(node)
      Fence(node, action) where node in keys(replica.cluster.hosts) => orderFencing(node, action, from)
      SetTicket(ticket, granted, standby) => watch(ticket, standby or not granted)
      LeaseTicket(ticket, _, standby) => watch(ticket, standby)
      _ => return
    }
    // For a ticket, `cluster/leases` emits `TicketsChanged`, whose handler advances the transition.
    if not (order is SetTicket(_, _, _) or order is LeaseTicket(_, _, _)) { go() }
  }
  ignore Obey in Waiting because "requests are applied only while the controller serves"

  /// Passes an operator's request to the fence scheduler. The scheduler is run to find the barred devices, because the current
  /// transition may be missing or aborted.
  routine orderFencing(node: Node, action: text, origin: Node) {
    let unusable = match place() {
      Some(h) => barredOn(decided(replica.cluster.cib).work, h)
      None => { r.name for r in replica.cluster.cib.resources }
    }
    let request = requestFor(replica.cluster.hosts[node], action) with { delay: 0, barred: unusable }
    emit FencingOrdered(node, request: request, origin: origin)
  }

  /// Clears the fail counts at once, and leaves the history to `eraseHistories`. For a group or clone, this covers all its primitives.
  /// The resource need not be configured any more.
  routine cleanUp(resource: text, nodes: set<Node>) {
    let cib = replica.cluster.cib
    let names =
      { resource }
        + {
          cib.resources[e].name
          for e in indices(cib.resources)
          where exists p in lineage(cib, e): cib.resources[p].name == resource
        }
    for name in names {
      if self in nodes { own := forgiven(own, name) }
      for _, h in replica.cluster.hosts & nodes {
        learn(h, forgiven(known(h), name))
        direct(h, ForgiveFailures(name))
      }
    }
    cleanups := cleanups + { n: (get(cleanups, n) ?? {}) + names for n in nodes }
    abortTransition("a resource was cleaned up")
  }

  /// Erases the history of cleaned resources, immediately before the transition that probes them. If it were erased earlier, an active
  /// resource could be removed or changed in between, and would never be found.
  routine eraseHistories() {
    let cib = replica.cluster.cib
    own := cleaned(own, get(cleanups, self) ?? {}, underDeadman(cib), cib)
    for n, h in replica.cluster.hosts & keys(cleanups) {
      direct(h, EraseHistories(names: cleanups[n], kept: spared(known(h), cleanups[n], underDeadman(cib), cib)))
      learn(h, cleaned(known(h), cleanups[n], underDeadman(cib), cib))
    }
    cleanups := cleanups & unheard
  }

  /// Starts or stops tracking whether the resources that depend on a ticket have stopped. `leaving`: it is revoked or on standby.
  routine watch(ticket: text, leaving: bool) {
    when leaving != (ticket in keys(vacant)) else "the value is unchanged"
    vacant := if leaving then vacant + { ticket: false } else vacant - { ticket }
    abortTransition("a ticket was granted, revoked or put on standby")
  }

  on TicketsAre(tickets) {
    if tickets != replica.cluster.cib.tickets { abortTransition("the tickets have changed") }
    replica.cluster.cib.tickets := tickets
    if phase == Acting { go() }
  }

  on AttributesAre(written) {
    when written != attributes else "nothing has changed"
    attributes := written
    abortTransition("the transient attributes have changed")
    if phase == Acting { go() }
  }

  on ParametersCompared(place: asked, reloadable: instances) {
    emit Announce(msg: CanReload(asked, instances: instances))
  }

  on Reconfigured(cluster, changed) {
    configure(cluster, changed)
    when phase == Acting else "the configuration changes only while the controller acts"
    // Record in the replica the probes that each member now starts in `probeInherited`.
    for n, h in cluster.hosts & keys(reports) {
      for job in { j for j in reports[n].unprobed where j.name in changed or not isConfigured(j, cluster.cib) } {
        reports[n].unprobed := reports[n].unprobed - { job }
        learn(h, outdated(begun(known(h), job), { job.name }))
      }
    }
    probeInherited()
    expect(changed != {})
    go()
  }

  /// Installs a new configuration, and carries the status over. Nodes may have been added or removed, so host indices may change.
  routine configure(given: Cluster, changed: set<text>) {
    own := outdated(own, changed)
    inherited := { job: was or job.name in changed for job, was in inherited }
    let before = replica.cluster
    var cib = given.cib with {
      now: before.cib.now,
      quorate: before.cib.quorate,
      panics: before.cib.panics,
      tickets: before.cib.tickets
    }
    for n, h in given.hosts {
      if n in keys(before.hosts) {
        let old = before.cib.nodes[before.hosts[n]]
        cib.nodes[h] := updated(cib.nodes[h] with { peer: old.peer }, outdated(ownOf(old), changed))
      } else if n in keys(reports) {
        cib.nodes[h] := present(cib.nodes[h], reports[n].own)
      }
    }
    cib.coordinator := get(given.hosts, first(members) ?? self)
    if given.hosts != before.hosts {
      steps := carriedOver(steps, { h: given.hosts[n] for n, h in before.hosts & keys(given.hosts) })
      index := indexOf(steps)
    }
    if changed != {} {
      comparing := {}
      reloadable := {}
    }
    abortTransition("the configuration has changed")
    replica.cluster := given with { cib: cib }
  }

  /// The members and the online satellites.
  fn online(): set<Node> = members + { n for h, n in remotes where isOnline(replica.cluster.cib.nodes[h]) }

  /// Passes the CIB's satellites to `cluster/remote-nodes`, and suspends transitions until it answers with `Proceed`.
  routine expect(redefined: bool) {
    let satellites = satellitesOf(replica.cluster)
    when satellites != {} or remotes != {} else "the cluster has no satellites"
    let cib = replica.cluster.cib
    remotes := { h: n for n, h in replica.cluster.hosts & satellites }
    held := true
    emit Expecting(
      satellites,
      unclean: { n for h, n in remotes where not isClean(cib.nodes[h]) },
      acting: quorum() or optionsOf(cib).policy == Ignore,
      wait: time(settings(), "satellite-grace", 20_000) * 1ms,
      redefined: redefined
    )
  }

  /// Sends a command to a host if it is a satellite.
  routine direct(host: int, directive: Directive) {
    if host in remotes { emit Directed(node: remotes[host], directive: directive) }
  }

  /// The satellite's report includes the outcome of the actions that were in flight. It no longer needs to be fenced.
  on RemoteFound(node, own: theirs) in Acting {
    let h = replica.cluster.hosts[node]
    replica.cluster.cib.nodes[h] := present(replica.cluster.cib.nodes[h], theirs)
    finish({ id for id, s in steps & index.fences where hostOf(s) == Some(h) })
    fence(fencing - { node })
    fenced := fenced - { node }
    emit Reappeared(node)
    held := true
    abortTransition("a satellite has reported its state")
  }
  /// The satellite's operations in flight are no longer waited for.
  on RemoteLost(node) in Acting {
    when node in keys(replica.cluster.hosts) else "the satellite was removed from the CIB"
    let h = replica.cluster.hosts[node]
    replica.cluster.cib.nodes[h] := absent(replica.cluster.cib.nodes[h])
    for _, ids in index.flying {
      if hostOf(steps[min(ids)]) == Some(h) { finish(ids) }
    }
    held := true
    abortTransition("a satellite was lost")
  }
  on RemotesSeen(nodes) in Acting {
    seen := seen + { n: ring.seq for n in nodes }
    asOf := asOf + { n: ring.seq for n in nodes }
  }
  on RemoteRan(node, job, ending) in Acting {
    ranAt(node, job, ending)
    go()
  }
  on RemoteRetires(node) in Acting {
    retire(node)
    go()
  }
  on Proceed(without) in Acting {
    when held or without != unheard else "transitions are not suspended"
    if without != unheard { abortTransition("the satellites in their grace period have changed") }
    held := false
    unheard := without
    go()
  }

  // These signals are handled in `cluster/controller/satellites`.
  ignore RemoteFound, RemoteLost, RemotesSeen, RemoteRan, RemoteRetires, Proceed in Waiting
    because "satellites are followed only while the controller serves"

  /// The `shutdown-escalation` property.
  fn patience(): duration = time(settings(), "shutdown-escalation", 1_200_000) * 1ms

  on Ask(order) {
    when order == Retire else "the request is not a shutdown"
    arm escalation for if activeIn(own) == [] then config.parting else patience()
  }

  /// Sets the node's `shutdown` attribute, so that the scheduler stops its resources. A node that the CIB lacks can exit at once.
  routine retire(node: Node) {
    match get(replica.cluster.hosts, node) {
      None => if node == self { emit Drain }
      Some(h) => {
        learn(h, marked(known(h), "shutdown", Some(flag(true))))
        abortTransition("a node has asked to shut down")
        when node == self else "another node shuts down"
        own := marked(own, "shutdown", Some(flag(true)))
        arm escalation for patience()
      }
    }
  }

  /// The shutdown is escalated only if it is blocked. Actions in flight have their own timeouts.
  on escalation {
    if phase == Acting and underWay() {
      arm escalation
    } else {
      emit ShutdownEscalated
      emit Drain
    }
  }

  /// The `shutdownBarrierId` barrier has been answered, so the node can exit.
  on Answer(id) {
    when id == farewell else "the answer is for the runtime"
    cancel escalation
    emit Drain
  }

  /// Aborts the transition: only its unabortable steps still begin, and `advance` computes the next one. `reason` documents the cause
  /// at the call, and is not stored.
  routine abortTransition(reason: text) { stale := true }

  /// Runs after each event in `Acting`: counts the event, and advances the transition as far as possible.
  routine go() {
    replica.place.index := replica.place.index + 1
    advance()
    // Only another scheduler run can show what remains after a partial transition, and whether a ticket's resources have stopped.
    if not underWay() and (partial or idle() and exists _, done in vacant: not done) {
      abortTransition("another scheduler run is due")
      advance()
    }
    if remotes != {} and idle() { emit RemotesSettled(nodes: online() - members) }
    emit RosterIs(roster: rosterOf(replica.cluster.cib, replica.cluster.hosts - toSet(values(remotes)), members))
  }

  /// Whether an operation is in flight, from this transition or, as a pending entry in a history, from an earlier one.
  fn underWay(): bool = index.flying != {} or exists node in replica.cluster.cib.nodes: busy(node)

  /// Replaces an aborted transition once its actions have ended, or at once if a ticket is lost. Then fires all steps that are ready.
  /// Fencing in progress continues across transitions.
  routine advance() {
    when not waits else "the starting cluster still waits for its nodes"
    if stale { windDown() }
    when not held else "satellites have yet to report"
    if stale and config.reloads and not underWay() { compareParameters() }
    if stale and (not underWay() and comparing == {} or overdue(replica.cluster.cib)) { plan() }
    if stale {
      due := {}
      backlog := {}
    }
    when not stale else "actions are in flight"
    for h in keys(backlog) { refill(h) }
    var next = takeReady()
    while next != [] limit 100_000 {
      for id in next { admit(id) }
      next := takeReady()
    }
    let actions = fencingIn(steps & index.fences)
    fence({ n: requestFor(h, actions[h]) for n, h in replica.cluster.hosts where h in keys(actions) })
  }

  /// The steps that can fire now. The result equals `ready(steps)`, but all steps are scanned only if none has begun.
  routine takeReady(): list<int> {
    let next = [id for id, s in steps & (due + index.releases) where isUnblocked(steps, s)]
    due := {}
    if next != [] or index.flying != {} or exists id in index.fences: steps[id].begun {
      return next
    }
    return ready(steps)
  }

  fn isFull(host: int): bool = get(index.load, host) ?? 0 >= config.window
  /// Fires a step, or queues it if it needs a slot in a full window.
  routine admit(id: int) {
    match windowOf(steps[id].deed) {
      Some(h) where isFull(h) => backlog[h] := append(get(backlog, h) ?? [], id)
      _ => fire(id)
    }
  }
  /// Fires a host's queued steps while its window has free slots.
  routine refill(host: int) {
    var rest = backlog[host]
    while rest != [] and not isFull(host) limit size(backlog[host]) {
      // A probe that breaks a cycle (see `readySteps`) is queued a second time when the cycle has ended.
      if rest[0] in steps and not steps[rest[0]].begun { fire(rest[0]) }
      rest := drop(rest, 1)
    }
    backlog := if rest == [] then backlog - { host } else backlog + { host: rest }
  }

  /// Removes finished steps, and marks their successors as `due`.
  routine finish(over: set<int>) {
    for id in over {
      due := due + (get(index.followers, id) ?? {})
      index := withoutStep(index, id, steps[id])
      steps := steps - { id }
    }
  }

  fn unblockedLasting(): set<int> =
    { id for id in lasting where id in steps and not steps[id].begun and no other in steps[id].after: other in steps }
  /// Fires the `unabortableSteps` steps of an aborted transition.
  routine windDown() {
    while unblockedLasting() != {} limit 10_000 {
      for id in unblockedLasting() { fire(id) }
    }
  }

  /// Asks each member that runs resources with outdated parameters which of them can reload. The next transition waits for the answers.
  routine compareParameters() {
    for n, h in replica.cluster.hosts & members - keys(reloadable) - keys(comparing) {
      let instances = outdatedOn(replica.cluster.cib.nodes[h])
      if instances != {} {
        comparing[n] := replica.place
        if n == self { emit CompareParameters(place: replica.place, instances: instances) }
      }
    }
  }

  /// Passes the set of required fencing to the fence scheduler if it has changed.
  routine fence(requests: map<Node, Request>) {
    when requests != fencing else "it goes on"
    fencing := requests
    emit FencingNeeded(requests)
  }

  /// Runs the scheduler, and installs its graph as the current transition, with the additional orderings and probes that
  /// `cluster/steps`, `cluster/ticket-loss`, `cluster/remote-grace` and `cluster/migration` require. If actions are still in flight,
  /// a ticket has been lost, and only the urgent steps are taken.
  routine plan() {
    partial := underWay()
    if cleanups != {} and not partial { eraseHistories() }
    let cluster = attributed(replica.cluster, attributes)
    let away = toSet(values(cluster.hosts & unheard))
    var cib = withSafeMigrations(asLastHeard(cluster.cib, away))
    for n, h in cluster.hosts & keys(reloadable) {
      cib.nodes[h] := withReloads(cib.nodes[h], reloadable[n])
    }
    stale := false
    let transition = decided(if partial then assumingActive(cib) else cib)
    let probing = promotingAfterProbes(canonicalSteps(transition))
    let all = afterOpposites(probing, cib)
    steps := if partial then urgentSteps(all, steps, cib) else withoutDoubtfulStarts(all, transition.work)
    if away != {} { steps := independentOf(steps, transition.work, away) }
    if doubted != {} { doubted := doubted & { r.name for r in cib.resources } }
    if not partial { steps := withReprobes(steps, transition.work, doubted) }
    exposed := doubted != {} and hasUnfenced(all, transition.work)
    index := indexOf(steps)
    due := keys(steps)
    backlog := {}
    routes := routesOf(steps, transition.work)
    lasting := unabortable(steps, transition.work)
    delays := { a.host ?? 0: a.delay for a in transition.work.actions where a.delay > 0 }
    for ticket, done in vacant {
      vacant[ticket] := not partial and vacated(transition.work, all, ticket)
      if vacant[ticket] and not done { emit TicketStopped(ticket) }
    }
    if handsOver(transition.work, steps) { partial := true }
    match place() {
      None => {
        barred := { r.name for r in cib.resources }
        if remotes != {} { emit Planned(transition, host: -1, cluster: cluster) }
      }
      Some(h) => {
        barred := barredOn(transition.work, h)
        emit Planned(transition, host: h, cluster: cluster)
      }
    }
  }

  fn requestFor(host: int, action: text): Request =
    Request(
      name: replica.cluster.cib.nodes[host].name,
      action: action,
      timeout: time(settings(), "fencing-timeout", time(settings(), "stonith-timeout", 60_000)),
      delay: if action == "on" then 0 else 1_000 * (get(delays, host) ?? 0),
      barred: barred,
      succeeded: {}
    )

  /// A history with the operation of step `id` recorded as pending.
  fn initiated(before: Own, id: int, job: Job): Own =
    if id in routes then routed(begun(before, job), job, routes[id], replica.cluster.cib) else begun(before, job)

  /// Begins a step. Every member records it in the replica, and only the node concerned executes it. Operations and fencing stay in
  /// `steps` until their result is delivered; all other steps finish at once.
  routine fire(id: int) {
    let step = steps[id]
    let unreachable = match step.deed {
      Runs(h, _) => h in remotes and not isOnline(replica.cluster.cib.nodes[h])
      _ => false
    }
    if hostOf(step) == None or unreachable {
      finish({ id })
      when not unreachable else "an aborted transition notifies a satellite that was lost meanwhile"
    } else {
      steps[id].begun := true
      withBegun(index, id, step.deed)
    }
    match step.deed {
      Runs(h, job) => {
        abandonMonitors(h, job)
        learn(h, initiated(known(h), id, job))
        if h in remotes {
          direct(h, BeginJob(job, action: step.action, fatal: isStartFailureFatal()))
        }
        if id in routes { doubted := doubted + { job.name } }
        for n, report in reports {
          if report.unprobed != {} and get(replica.cluster.hosts, n) == Some(h) {
            reports[n].unprobed := { j for j in report.unprobed where not sameResource(j, job) }
          }
        }
        when Some(h) == place() else "another node runs it"
        own := initiated(own, id, job)
        inherited := inherited - { j for j in keys(inherited) where sameResource(j, job) }
        emit Execute(job, action: step.action)
      }
      Ends(h, job) => {
        learn(h, unwatched(known(h), job))
        direct(h, CancelJob(job))
        when Some(h) == place() else "another node cancels it"
        own := unwatched(own, job)
        emit CancelRecurring(job)
      }
      Forgives(h, name) => {
        // Another transition must schedule the actions that these failures prevented.
        if forgiven(known(h), name) != known(h) { partial := true }
        learn(h, forgiven(known(h), name))
        direct(h, ForgiveFailures(name))
        if Some(h) == place() { own := forgiven(own, name) }
      }
      Forgets(h, name) => {
        learn(h, forgotten(known(h), name))
        direct(h, ForgetHistory(name))
        if Some(h) == place() { own := forgotten(own, name) }
      }
      // A migration may still arrive, so the node cannot claim to run nothing. It leaves uncleanly, and will be fenced.
      Releases(h) where exposed => if Some(h) == place() {
        emit ShutdownEscalated
        emit Drain
      }
      Releases(h) => {
        replica.cluster.cib.nodes[h] := departed(replica.cluster.cib.nodes[h])
        direct(h, Dismiss)
        when Some(h) == place() else "another node leaves"
        released := true
        emit Departing(vacant: activeIn(own) == [] and inherited == {})
        emit Ask(id: farewell, order: Barrier)
      }
      _ => ignore "pseudo-actions and fencing need no work here"
    }
  }

  /// Finishes the steps of the monitors that `job` cancels, because they will have no result. One graph can have both if the scheduler
  /// has matched two instances of an anonymous clone to the same resource on a node.
  routine abandonMonitors(host: int, job: Job) {
    when cancelsMonitors(job) and exists o in outcomesOf(known(host), job): o.status == -1 and o.interval > 0
      else "no monitor is pending"
    for command, ids in index.flying {
      if command is Runs(h, other) and h == host and other.interval > 0 and sameResource(other, job) {
        finish(ids)
        partial := true
      }
    }
  }

  /// Records a local result and multicasts it. The replica changes only when the message is delivered.
  on Finished(job, ending) {
    when job.interval == 0 or isNews(own, job, ending) else "the result of the recurring operation is unchanged"
    own := after(own, job, ending)
    emit Announce(msg: Ran(job, ending: ending))
  }

  /// Fencing a member ends the ring, so the `Fenced` message may be lost. The result is therefore also saved for the next report.
  on FencingOver(node, action, done) {
    if done and action != "on" { fenced := fenced + { node } }
  }
}
