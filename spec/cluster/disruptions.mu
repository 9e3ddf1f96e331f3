/// The fifth guarantee of `cluster/properties`: the cluster disturbs nothing that is healthy.
///
/// **A healthy resource is stopped, demoted or moved, and a node is fenced, only if the scheduler would do so given the true state of
/// the machines** (`NoNeedlessDisruption`). `cluster/dry-runs` has the second half of the guarantee.
///
/// src/docs/guarantees.md has the assumptions. The terms mean the following:
///
/// - A node is healthy only while its daemon runs and reaches all other nodes. After a loss it counts as unhealthy until a device has
///   fenced it once, or the faults have ended. A full disk or a slow membership change does not make a node unhealthy.
/// - A call of a device is repeated if a third node joins meanwhile or before the target is back, because the target may have worked with that node.
///   It is also repeated if the target rejoins meanwhile and the cluster uses unfencing, which may have undone the call.
/// - An instance is healthy if it runs and its agent has not failed since its last start, or the monitor that failed has succeeded
///   again. A change behind the cluster's back, such as a recovery or a start by hand, counts only once a monitor has seen it and its
///   result has had time to arrive. A failure that the cluster itself causes, by keeping an agent waiting, does not count.
/// - The configuration, the quorum, the tickets and the node attributes are taken as the cluster knows them.

use policy/ocf: exitNotRunning, exitOk, exitPromoted, statusDone, statusPending, taskDemote, taskMigrateTo, taskMonitor,
  taskPromote, taskStart, taskStop
use totem/types: Regular
use policy/cib: Cib, History, NodeEntry, OpHistoryEntry
use policy/scheduler: Transition
use policy/values: merged, emptyContext, textValue
use cluster/fencer: CallFenceAgent, FenceAgentResult, FencingWanted, QueryTopology
use cluster/messages: FallbackBegun, Cluster, Execute, FencingOrdered, Planned, SequenceNumber
use cluster/outcomes: Instance, Job, nodeHistoryOf, runs, sorted
use cluster/peers: activeIn, isClean, isOnline, withNodeHistory
use cluster/planner/dead-man: withoutFencing
use cluster/properties: PoweredOff
use cluster/steps: runScheduler, stepsIn
use cluster/ticket-loss: underDeadman

type TrueRole = Inactive | Running | Primary

/// The true state of an instance on a machine. `hasFailed`: its agent has failed there
/// before, so a record of that is true. `definition` labels the parameters that it runs with. The environment gives the label of the
/// configured parameters in the resource's meta-attribute `definition`.
type Condition = { role: TrueRole, hasFailed: bool, definition: text }

/// The true state of an instance. It is `None` if the instance has failed, or has changed in a way that the cluster cannot know yet.
signal ConditionChanged(machine: Node, instance: Instance, condition: Condition?)
/// A fault may have made these machines unreachable for other nodes.
signal ContactLost(machines: set<Node>)
/// The faults have ended long enough ago for all nodes to be members again.
signal ContactRestored

type Conditions = map<Instance, Condition?>

/// An action that interrupts a service on a node. `Stops` includes a move.
type Disruption =
  | Stops(node: Node, instance: Instance)
  | Demotes(node: Node, instance: Instance)
  | FencesMember(node: Node)

fn disruptionBy(node: Node, job: Job): Disruption? {
  let instance = Instance(name: job.name, number: job.number)
  return
    if job.task in { taskStop, taskMigrateTo } then Some(Stops(node, instance))
    else if job.task == taskDemote then Some(Demotes(node, instance))
    else None
}

fn disruptionsIn(transition: Transition, cluster: Cluster): set<Disruption> {
  let nodes = { h: n for n, h in cluster.hosts }
  var all: set<Disruption> = {}
  for _, step in stepsIn(transition) {
    if step.command is RunOperation(h, job) and h in nodes {
      if disruptionBy(nodes[h], job) is Some(one) { all := all + { one } }
    }
    if step.command is FenceNode(h, action) and action != "on" and h in nodes and isOnline(cluster.cib.nodes[h]) {
      all := all + { FencesMember(nodes[h]) }
    }
  }
  return all
}

// ---------------------------------------------------------------- the status, corrected by the truth

fn hasSucceeded(o: OpHistoryEntry): bool =
  o.status == statusDone
    and (
      o.code == o.expected
        or o.task == taskMonitor and o.interval == 0 and o.code in { exitOk, exitNotRunning, exitPromoted }
    )

/// The role that a history shows, or `None` if it ends with a failure.
fn recordedRole(entries: list<OpHistoryEntry>): TrueRole? = match last(entries) {
  None => Some(Inactive)
  Some(o) =>
    if not hasSucceeded(o) then None
    else if o.code == exitNotRunning or not runs(entries) then Some(Inactive)
    else if o.code == exitPromoted or o.task == taskPromote then Some(Primary)
    else Some(Running)
}

/// The operation that would have led to a role.
fn entryFor(role: TrueRole): OpHistoryEntry =
  OpHistoryEntry(
    task: if role == Primary then taskPromote else if role == Running then taskStart else taskStop,
    interval: 0,
    status: statusDone,
    code: exitOk,
    expected: exitOk,
    call: 0,
    changed: None,
    isLastFailure: false,
    source: None,
    target: None,
    parameters: Same
  )

/// Corrects a history where it contradicts the truth. `configured` labels the parameters in the CIB.
fn correct(inout history: History, truth: Condition, configured: text) {
  let failures = [o for o in history.entries where o.isLastFailure]
  if recordedRole(history.entries) != Some(truth.role) or failures != [] and not truth.hasFailed {
    history.entries := append(if truth.hasFailed then failures else [], entryFor(truth.role))
  }
  if truth.definition == configured and truth.role != Inactive { history.changedSinceStart := None }
}

/// The instances with an operation in flight, whose true state the cluster cannot know yet.
fn inFlightOn(node: NodeEntry): set<Instance> =
  {
    Instance(name: h.name, number: h.number)
    for h in nodeHistoryOf(node).histories
    where exists o in h.entries: o.status == statusPending
  }

/// Corrects the histories and fail counts of an online node.
fn correctNode(inout node: NodeEntry, cib: Cib, conditions: Conditions) {
  var own = nodeHistoryOf(node)
  for r in cib.resources {
    for instance, known in conditions {
      if known is Some(truth) and instance.name == r.name {
        let at = first(
          [
            i
            for i in indices(own.histories)
            where own.histories[i].name == r.name and own.histories[i].number == instance.number
          ]
        )
        let blank = History(
          name: r.name,
          number: instance.number,
          class: r.class,
          provider: r.provider,
          type: r.type,
          entries: []
        )
        let label = textValue(merged(r.meta, emptyContext), "definition", "")
        match at {
          Some(i) => correct(own.histories[i], truth, label)
          None => if truth.role != Inactive {
            own.histories := append(own.histories, correct(blank, truth, label))
          }
        }
        own.failures := [
          f
          for f in own.failures
          where truth.hasFailed or f.name != r.name or f.number != instance.number
        ]
      }
    }
  }
  node := withNodeHistory(node, sorted(own))
}

/// Whether a node is unseen or has shut down. Startup fencing applies to the first, and the second may have left resources active.
fn isDown(node: NodeEntry): bool = node.nodeState == None or isClean(node) and activeIn(nodeHistoryOf(node)) != []

/// The verdict on a transition: its disruptions that the true state would not have caused, and the nodes that it may rightly fence.
type Review = { place: SequenceNumber, needless: set<Disruption>, rightlyFenced: set<Node> }

fn reviewOf(transition: Transition, cluster: Cluster, place: SequenceNumber, truth: map<Node, Conditions>): Review {
  let planned = disruptionsIn(transition, cluster)
  var needless: set<Disruption> = {}
  if planned != {} {
    var cib = cluster.cib with { nodes: transition.work.cib.nodes }
    for n, h in cluster.hosts
      & keys(truth) {
      correctNode(cib.nodes[h], cluster.cib, truth[n] - inFlightOn(cluster.cib.nodes[h]))
    }
    if cib.nodes != transition.work.cib.nodes {
      needless := planned - disruptionsIn(runScheduler(cib), cluster)
      // The stops that replace the fencing for a lost ticket come from a schedule without fencing.
      if needless != {} and underDeadman(cib) != {} and not transition.work.options.fencing {
        needless := needless - disruptionsIn(runScheduler(withoutFencing(cib)), cluster)
      }
    }
  }
  let fenced =
    { n for n in keys(cluster.hosts) where FencesMember(n) in planned - needless }
      + { n for n, h in cluster.hosts where isDown(cluster.cib.nodes[h]) }
  return Review(place: place, needless: needless, rightlyFenced: fenced)
}

monitor NoNeedlessDisruption {
  state {
    truth: map<Node, Conditions> = {}
    /// The sequence number and the members of each member's ring.
    rings: map<Node, int> = {}
    peers: map<Node, set<Node>> = {}
    /// The review of each member's current transition.
    reviews: map<Node, Review> = {}
    /// The nodes that may be fenced, and those that may not because a device has done so since their loss.
    suspects: set<Node> = {}
    rebooted: set<Node> = {}
    /// For each fencer, the targets of its calls of devices. The value is false if the target was lost again since the call.
    calls: map<Node, map<Node, bool>> = {}
    /// The nodes whose latest request is for unfencing.
    unfencing: set<Node> = {}
    /// Those whose latest request is for `off`, which a reboot does not answer.
    dueOff: set<Node> = {}
  }

  on ConditionChanged(machine, instance, condition) at node {
    truth[machine] := (get(truth, machine) ?? {}) + { instance: condition }
  }
  on PoweredOff(machine) at node { truth := truth - { machine } }
  on Regular(ring, members) at node {
    let joined = members - (get(peers, node) ?? {})
    if node in calls {
      calls[node] := { t: valid and joined subset { t } for t, valid in calls[node] }
    }
    if joined != {} { suspect(rebooted - members) }
    peers[node] := members
    rings[node] := ring.seq
    reviews := reviews - { node }
  }
  /// The daemon may have been the only one to know of a fencing.
  on crash at node {
    rings := rings - { node }
    peers := peers - { node }
    reviews := reviews - { node }
    calls := calls - { node }
    suspect(rebooted - { node })
  }

  /// The first member to compute a transition has it reviewed, because none of its actions has begun by then. Nodes that have moved on
  /// to another ring may have acted since, so their part of the status is left as it is.
  on Planned(transition, cluster, place) at node {
    let earlier = [
      r
      for n, r in reviews
      where n != node and r.place.ring == place.ring and r.place.index >= place.index
    ]
    reviews[node] := match first(earlier) {
      Some(review) => review
      None => reviewOf(transition, cluster, place, truth - { n for n, seq in rings where seq != place.ring.seq })
    }
    suspect(reviews[node].rightlyFenced - rebooted)
  }
  /// Without a schedule, there is nothing to compare the steps with.
  on FallbackBegun(fenced) at node {
    reviews := reviews - { node }
    suspect(fenced)
  }
  on Execute(job) at node {
    when disruptionBy(node, job) is Some(action) and node in reviews else "the action interrupts nothing"
    when get(truth, node) is Some(conditions) else "nothing is known to run on the machine"
    let healthy =
      exists instance, known in conditions:
        instance == Instance(name: job.name, number: job.number) and known is Some(_)
    assert noNeedlessStop: not healthy or action not in reviews[node].needless
  }

  routine suspect(machines: set<Node>) {
    suspects := suspects + machines
    rebooted := rebooted - machines
  }
  on ContactLost(machines) at node {
    suspect(machines)
    calls := { n: targets + { t: false for t in keys(targets) & machines } for n, targets in calls }
  }
  on ContactRestored at node {
    suspects := {}
    rebooted := {}
  }
  on FencingOrdered(node: target) at node { suspect({ target }) }
  on FencingWanted(node: target, request) at node {
    unfencing := if request.action == "on" then unfencing + { target } else unfencing - { target }
    dueOff := if request.action == "off" then dueOff + { target } else dueOff - { target }
  }
  /// An attempt begins with this query.
  on QueryTopology(node: target) at node {
    when target not in unfencing else "unfencing disturbs nothing"
    let rightly = node in reviews and target in reviews[node].rightlyFenced
    assert noNeedlessFencing: rightly or target in suspects + rebooted
    assert fencedOnce: rightly or target not in rebooted
  }
  on CallFenceAgent(node: target, action) at node {
    if action == "reboot" { calls[node] := (get(calls, node) ?? {}) + { target: true } }
  }
  on FenceAgentResult(node: target, done) at node {
    when get(calls, node) is Some(targets) and target in targets else "the call was no reboot"
    if done and targets[target] and target not in dueOff {
      suspects := suspects - { target }
      rebooted := rebooted + { target }
    }
    calls := if size(targets) == 1 then calls - { node } else calls + { node: targets - { target } }
  }
}
