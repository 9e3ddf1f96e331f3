/// The faults and repairs that may occur in a quiescent cluster, and their effects on its state before it reacts.
/// `muster check CIB.xml` searches their sequences. A satellite is a remote node without a connection resource (policy/unpack/nodes.mu).

use policy/ocf: exitError, exitFailedPromoted, exitNotRunning, exitOk, exitPromoted, statusDone, statusPending,
  taskMonitor, taskStart, taskStop
use cluster/outcomes: AgentResult, Job, NodeHistory, mayRun, showsFailure, withFailuresCleared, runs, emptyHistory
use cluster/peers: asLost, asFenced, asOnline
use policy/cib: Cib, History, NodeEntry, OpHistoryEntry, Promotion
use policy/unpack/nodes: isSatellite
use policy/unpack/options: optionsOf
use policy/scores: infinity
use policy/values: NameValueSet
use survival/fencer: Fencer
use survival/quorum: cutOff
use survival/reaction: storeHistory, historyAt, withOperation, withFailCount
use survival/situation: Defect, ClusterState, withNodeFlag, isUp, kindOf, withoutAttributes, members, ringNodes,
  updateQuorumAndDc, stateWithoutFaults, valueOne
use survival/survey: Service, Survey

type Event =
  | NodeLost(host: int)
  | Standby(host: int)
  | Maintenance(host: int)
  // A monitor fails: once (`Fails`), until the migration-threshold is reached (`KeepsFailing`), or once with every later start
  // (`CannotStart`) or stop (`CannotStop`) failing too.
  | Fails(name: text, host: int)
  | KeepsFailing(name: text, host: int, times: int)
  | CannotStart(name: text, host: int)
  | CannotStop(name: text, host: int)
  | QuorumLost
  | TicketLost(ticket: text)
  | DeviceSilent(device: text)
  // The remaining events are repairs, which do not count as faults.
  | NodeBack(host: int)
  | StandbyOver(host: int)
  | MaintenanceOver(host: int)
  | QuorumBack
  | TicketBack(ticket: text)
  | FailuresExpire

/// The inputs that are constant during a search. `attributes` has the transient attributes that agents set on each node once it is up.
type FixedSetup as "Site" = { fencer: Fencer, attributes: list<list<NameValueSet>> }

/// The faults that can occur in this state, limited to the given nodes, resources and fence devices.
fn faultsAt(cluster: ClusterState, survey: Survey, hosts: set<int>, names: set<text>, devices: set<text>): list<Event> {
  let up = members(cluster.cib)
  let losable = survey.available + up - (if size(up) > 1 then {} else up)
  var all: list<Event> = [NodeLost(host: h) for h in hosts & losable]
  all := all + [Standby(host: h) for h in hosts & survey.available]
  for name, service in survey.services & names {
    for h in service.hosts & hosts {
      if monitorOf(cluster, name, h) != None { all := all + failuresOf(name, h, service) }
    }
  }
  all := all + [Maintenance(host: h) for h in hosts & survey.available]
  all := all + [TicketLost(ticket: t) for t in ticketsOf(cluster.cib) & keys(cluster.cib.tickets)]
  all := all + [DeviceSilent(device: d) for d in devices - cluster.unresponsive]
  return if cluster.cib.quorate and size(up) > 1 then append(all, QuorumLost) else all
}

/// The ways in which a resource can fail on a node. Fence devices, connections and resources in containers never fail to stop.
fn failuresOf(name: text, h: int, service: Service): list<Event> {
  let threshold = service.threshold
  var all: list<Event> = [Fails(name: name, host: h)]
  if threshold > 1 { all := append(all, KeepsFailing(name: name, host: h, times: threshold)) }
  all := append(all, CannotStart(name: name, host: h))
  return if service.auxiliary or service.contained then all else append(all, CannotStop(name: name, host: h))
}

/// The repairs that can occur in this state.
fn repairsAt(cluster: ClusterState, survey: Survey): list<Event> {
  var all: list<Event> = [NodeBack(host: h) for h in cluster.lostNodes]
  all := all + [StandbyOver(host: h) for h in cluster.standby] + [MaintenanceOver(host: h) for h in cluster.maintenance]
  all := all + [TicketBack(ticket: t) for t in cluster.revoked]
  if cluster.quorumLost { all := append(all, QuorumBack) }
  return if expiringResources(cluster, survey) == {} then all else append(all, FailuresExpire)
}

fn isRepair(event: Event): bool =
  event is NodeBack(_)
    or event is StandbyOver(_)
    or event is MaintenanceOver(_)
    or event is TicketBack(_)
    or event == QuorumBack
    or event == FailuresExpire

/// The state directly after an event, before the cluster reacts.
fn applyEvent(cluster: ClusterState, survey: Survey, setup: FixedSetup, event: Event): ClusterState = match event {
  NodeLost(h) =>
    if h in ringNodes(cluster.cib) then partitionOf(cluster, members(cluster.cib) - { h })
    else disconnectNode(cluster, survey, h)
  NodeBack(h) => rejoinNode(cluster, setup, h)
  Standby(h) => setNodeFlag(cluster with { standby: cluster.standby + { h } }, h, "standby", true)
  StandbyOver(h) => setNodeFlag(cluster with { standby: cluster.standby - { h } }, h, "standby", false)
  Maintenance(h) => setNodeFlag(cluster with { maintenance: cluster.maintenance + { h } }, h, "maintenance", true)
  MaintenanceOver(h) => setNodeFlag(cluster with { maintenance: cluster.maintenance - { h } }, h, "maintenance", false)
  Fails(name, h) => failMonitor(cluster, name, h)
  KeepsFailing(name, h, times) =>
    storeHistory(cluster, h, withFailCount(historyAt(failMonitor(cluster, name, h), h), name, times))
  CannotStart(name, h) => failMonitor(withDefect(cluster, name, { h }, taskStart), name, h)
  CannotStop(name, h) => failMonitor(withDefect(cluster, name, { h }, taskStop), name, h)
  FailuresExpire => cleanUpResources(cluster, expiringResources(cluster, survey))
  QuorumLost => updateQuorumAndDc(cluster with { quorumLost: true })
  QuorumBack => updateQuorumAndDc(cluster with { quorumLost: false })
  TicketLost(t) =>
    cluster with { revoked: cluster.revoked + { t }, cib: cluster.cib with { tickets: cluster.cib.tickets - { t } } }
  TicketBack(t) =>
    cluster with {
      revoked: cluster.revoked - { t },
      cib: cluster.cib with { tickets: cluster.cib.tickets + { t: false } }
    }
  DeviceSilent(d) => cluster with { unresponsive: cluster.unresponsive + { d } }
}

// ------------------------------------------------------------------ initial states of the search

/// The cluster as its CIB records it, with all pending operations completed.
fn asRecorded(cib: Cib): ClusterState =
  stateWithoutFaults(
    cib with { nodes: [withPendingCompleted(n) for n in cib.nodes] }
  ) with {
    unresponsive: { r.name for r in cib.resources where r.class == "stonith" and failedEverywhere(cib, r.name) }
  }

/// Whether the resource has an infinite fail count on every member. Such a fence device is assumed to be unresponsive.
fn failedEverywhere(cib: Cib, name: text): bool =
  members(cib) != {}
    and forall h in members(cib): exists f in cib.nodes[h].failures: f.name == name and f.count >= infinity

/// Brings all nodes up, grants all tickets and records past quorum (`panics`, no-quorum-panic). Failures, standby and maintenance remain.
fn bringAllUp(inout cluster: ClusterState, setup: FixedSetup) {
  let satellites = { h for h in indices(cluster.cib.nodes) where isSatellite(cluster.cib.nodes[h]) }
  for h in ringNodes(cluster.cib) + satellites {
    if not isUp(cluster.cib.nodes[h]) { rejoinNode(cluster, setup, h) }
  }
  for h in ringNodes(cluster.cib) + satellites {
    let transient = withoutAttributes(cluster.cib.nodes[h].transient + setup.attributes[h], { "shutdown", "terminate" })
    cluster.cib.nodes[h] := asOnline(cluster.cib.nodes[h], historyAt(cluster, h) with { transient: transient })
  }
  cluster.cib.tickets := { t: false for t in ticketsOf(cluster.cib) }
  cluster.cib.panics := true
  updateQuorumAndDc(cluster)
}

/// Ends standby and maintenance of all nodes, and cleans up all resources.
fn withoutImpediments(inout cluster: ClusterState) {
  for h in indices(cluster.cib.nodes) {
    setNodeFlag(cluster, h, "standby", false)
    setNodeFlag(cluster, h, "maintenance", false)
  }
  cleanUpResources(cluster, { r.name for r in cluster.cib.resources })
}

/// Replaces the promotion scores of a resource with those that its agent is known to set on each node.
fn withPromotionScores(inout cluster: ClusterState, name: text, scores: map<int, int>) {
  for h, score in scores {
    let others = [p for p in cluster.cib.nodes[h].promotions where p.name != name]
    cluster.cib.nodes[h].promotions := append(others, Promotion(name: name, number: None, score: score))
  }
}

/// The same state under another configuration, which may have fewer resources. If that configuration has no fence device left,
/// `have-watchdog` is set so that the scheduler still manages resources. `Fencer` alone decides whether fencing succeeds.
fn withConfiguration(cluster: ClusterState, other: Cib): ClusterState {
  let removed = { r.name for r in cluster.cib.resources } - { r.name for r in other.resources }
  let lostDevices = optionsOf(cluster.cib).hasFenceDevice and not optionsOf(other).hasFenceDevice
  let watchdog = NameValueSet(rule: Known(holds: true), values: { "have-watchdog": valueOne })
  return cluster with {
    cib: cluster.cib with {
      settings: if lostDevices then [watchdog] + other.settings else other.settings,
      resourceDefaults: other.resourceDefaults,
      resources: other.resources,
      constraints: other.constraints,
      nodes: [withoutResources(n, removed) for n in cluster.cib.nodes]
    }
  }
}

/// Removes the failures, promotion scores and history of these resources from a node.
fn withoutResources(node: NodeEntry, names: set<text>): NodeEntry =
  node with {
    failures: [f for f in node.failures where f.name not in names],
    promotions: [p for p in node.promotions where p.name not in names],
    nodeState: match node.nodeState {
      Some(p) => Some(p with { histories: [h for h in p.histories where h.name not in names] })
      None => None
    }
  }

/// The tickets that constraints name. An `Unowned` constraint requires that the site does not own its ticket.
fn ticketsOf(cib: Cib): set<text> {
  var all: set<text> = {}
  for c in cib.constraints {
    match c {
      Unowned(t) => all := all + { t.ticket }
      RscTicket(t) => all := all + { t.ticket }
      _ => ignore "the constraint names no ticket"
    }
  }
  return all
}

/// Completes a node's pending operations successfully, and resets all call ids. Recorded ids cannot be compared with those of the
/// operations that the search adds, and the order of the history is sufficient.
fn withPendingCompleted(node: NodeEntry): NodeEntry = match node.nodeState {
  Some(p) =>
    node with {
      nodeState: Some(
        p with { histories: [h with { entries: [asCompleted(o) for o in h.entries] } for h in p.histories] }
      )
    }
  None => node
}
fn asCompleted(o: OpHistoryEntry): OpHistoryEntry =
  if o.status == statusPending then o with { status: statusDone, code: max(o.expected, exitOk), call: 0 }
  else o with { call: 0 }

// ------------------------------------------------------------------ nodes

/// The cluster as the partition `side` sees it, once it has lost all other members.
fn partitionOf(given: ClusterState, side: set<int>): ClusterState {
  let others = members(given.cib) - side
  var cluster = given with { lostNodes: given.lostNodes + others }
  for h in others { cluster.cib.nodes[h] := asLost(cluster.cib.nodes[h]) }
  return updateQuorumAndDc(cluster)
}

/// The cluster as the node `h` sees it, once it is cut off from the others.
fn isolatedView(cluster: ClusterState, h: int): ClusterState = match cluster.voting {
  Some(voting) => partitionOf(cluster with { voting: Some(cutOff(voting)) }, { h })
  None => partitionOf(cluster, { h })
}

/// Fails the connection to a node outside the ring. A guest node returns with its container, whereas a remote node stays lost.
fn disconnectNode(inout cluster: ClusterState, survey: Survey, h: int) {
  let node = cluster.cib.nodes[h]
  // A satellite has no connection resource, so it is lost in the same way as a member.
  if isSatellite(node) {
    cluster.cib.nodes[h] := asLost(node)
    cluster := cluster with { lostNodes: cluster.lostNodes + { h } }
    return
  }
  for name, service in survey.services & { node.name } {
    for n in service.hosts { cluster := failMonitor(cluster, name, n) }
  }
  if not optionsOf(cluster.cib).fencing { cluster.cib.nodes[h] := asFenced(node) }
  cluster :=
    if kindOf(node) == "remote"
      then withDefect(
        cluster with { lostNodes: cluster.lostNodes + { h } },
        node.name,
        ringNodes(cluster.cib),
        taskStart
      )
    else cluster
}

/// Brings a node back with an empty history. For a remote node, the operator is assumed to clean up its connection resource too.
fn rejoinNode(inout cluster: ClusterState, setup: FixedSetup, h: int) {
  let node = cluster.cib.nodes[h]
  cluster.lostNodes := cluster.lostNodes - { h }
  cluster.defects := { d for d in cluster.defects where d.host != h and d.name != node.name }
  cluster.cib.nodes[h] := asOnline(
    node with { promotions: get(cluster.permanentScores, h) ?? [] },
    emptyHistory with {
      transient: withoutAttributes(setup.attributes[h], { "shutdown", "terminate", "standby", "#node-unfenced" })
    }
  )
  if kindOf(node) == "cluster" {
    updateQuorumAndDc(cluster)
  } else {
    cleanUpResources(cluster, { node.name })
  }
}

fn setNodeFlag(inout cluster: ClusterState, h: int, name: text, isSet: bool) {
  cluster.cib.nodes[h] := withNodeFlag(cluster.cib.nodes[h], name, isSet)
}

// ------------------------------------------------------------------ resources

/// Makes an operation of a resource fail on these nodes from now on.
fn withDefect(cluster: ClusterState, name: text, hosts: set<int>, task: text): ClusterState =
  cluster with { defects: cluster.defects + { Defect(name: name, host: h, task: task) for h in hosts } }

/// The recurring monitor that would detect a failure of the resource. A broken remote connection is detected even without one.
fn monitorOf(
  cluster: ClusterState,
  name: text,
  h: int
): Job? = match first([one for one in historyAt(cluster, h).histories where one.name == name and runs(one.entries)]) {
  Some(history) => match last(
    [o for o in history.entries where o.interval > 0 and not o.isLastFailure and o.expected != exitNotRunning]
  ) {
    Some(o) => Some(monitorOperation(history, o.interval, max(0, o.expected)))
    None => if history.type == "remote" then Some(monitorOperation(history, 30_000, 0)) else None
  }
  None => None
}

fn monitorOperation(of: History, interval: int, expected: int): Job =
  Job(
    notifies: None,
    name: of.name,
    number: of.number,
    class: of.class,
    provider: of.provider,
    type: of.type,
    task: taskMonitor,
    interval: interval,
    timeout: 0,
    expected: expected
  )

/// Records a failed monitor, with OCF_ERR_GENERIC (1), or OCF_FAILED_PROMOTED (9) for a promoted instance.
fn failMonitor(cluster: ClusterState, name: text, h: int): ClusterState = match monitorOf(cluster, name, h) {
  Some(job) =>
    storeHistory(
      cluster,
      h,
      withOperation(
        historyAt(cluster, h),
        job,
        AgentResult(
          status: statusDone,
          code: if job.expected == exitPromoted then exitFailedPromoted else exitError,
          at: cluster.cib.now
        ),
        false
      )
    )
  None => cluster
}

/// The resources that have failures and a failure-timeout. A failed stop does not expire.
fn expiringResources(cluster: ClusterState, survey: Survey): set<text> =
  {
    name
    for name, s in survey.services
    where s.expires
      and (no d in cluster.defects: d.name == name and d.task == taskStop)
      and exists n in cluster.cib.nodes: isUp(n) and exists f in n.failures: f.name == name
  }

/// Clears the failures of these resources on all nodes, as `crm_resource --cleanup` does.
fn cleanUpResources(inout cluster: ClusterState, names: set<text>) {
  for h in indices(cluster.cib.nodes) {
    let own = historyAt(cluster, h)
    // A probe that finds no agent leaves a failure without a fail count.
    let failed =
      { f.name for f in own.failures }
        + { one.name for one in own.histories where exists o in one.entries: o.isLastFailure and showsFailure(o) }
    for name in names
      & failed {
      storeHistory(cluster, h, asProbedAgain(withFailuresCleared(historyAt(cluster, h), name), name))
    }
  }
}

/// The probe after a cleanup replaces a failed last action. It is assumed to find the resource running if it may be.
fn asProbedAgain(own: NodeHistory, name: text): NodeHistory =
  own with {
    histories: [
      if h.name == name then h with { entries: [asProbe(o, mayRun(h.entries)) for o in h.entries] } else h
      for h in own.histories
    ]
  }
fn asProbe(o: OpHistoryEntry, active: bool): OpHistoryEntry =
  if o.interval == 0 and showsFailure(o)
    then o with {
      task: taskMonitor,
      status: statusDone,
      code: if active then exitOk else exitNotRunning,
      expected: exitNotRunning
    }
  else o
