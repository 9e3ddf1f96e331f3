/// An operator's confirmation that a resource is stopped or unpromoted on a node, where no agent can prove that.

use policy/cib: History
use policy/ocf: roleShownBy, statusDone, taskStart
use policy/state: stopped
use cluster/cleanup: CleanupRequest, instanceOf, resourcesOf
use cluster/gate/memory: isUnaccountedFor
use cluster/gate/roles: RoleRecord, RoleTable, hasPendingAction, mayBeSameNumber, recordOf, recordsOn, roleIn, setRecord
use cluster/messages: Cluster, RoleConfirmation
use cluster/outcomes: Instance, isMonitorEntry, lastAction, nodeHistoryOf, showsFailure
use cluster/peers: isOnline

type Objection = NodeUnaccountedFor | OperationInFlight | SeenInHigherRole

/// Every member emits this for a confirmation that `origin` has submitted. Without an objection, it has lowered these `instances`.
signal ConfirmationDecided(
  confirmation: RoleConfirmation,
  instances: set<Instance>,
  objection: Objection?,
  origin: Node
)

/// The instances whose role a confirmation would lower. A group or a clone stands for its members.
fn instancesLoweredBy(c: RoleConfirmation, table: RoleTable, cluster: Cluster): set<Instance> {
  let names = resourcesOf(CleanupRequest(resource: Some(c.resource), alone: true), cluster.cib) ?? {}
  return {
    i
    for i, record in recordsOn(table, c.node)
    where i.name in names and mayBeSameNumber(c.number, i.number) and roleIn(record) > c.role
  }
}

fn historiesOf(cluster: Cluster, node: Node, instances: set<Instance>): list<History> =
  [h for h in nodeHistoryOf(cluster.cib.nodes[cluster.hosts[node]]).histories where instanceOf(h) in instances]

/// Whether a monitor keeps finding a higher role, or nothing has put the last action in doubt. A start does not show a promotion.
fn contradicts(history: History, role: int): bool =
  (exists o in history.entries: isMonitorEntry(o) and o.status == statusDone and roleShownBy(o.code) > role)
    or not history.cleanedUp and no o in history.entries: showsFailure(o) or o.task == taskStart and role > stopped

/// Why a confirmation cannot be accepted. An action in flight could raise the role after the operator has looked.
fn objectionTo(c: RoleConfirmation, table: RoleTable, cluster: Cluster): Objection? {
  let node = cluster.cib.nodes[cluster.hosts[c.node]]
  if isUnaccountedFor(cluster.cib, node) { return Some(NodeUnaccountedFor) }
  if not isOnline(node) { return None }
  let instances = instancesLoweredBy(c, table, cluster)
  let histories = historiesOf(cluster, c.node, instances)
  if (exists h in histories: hasPendingAction(h.entries))
    or exists i in instances: recordOf(table, c.node, i).basis == ArrivalExpected {
    return Some(OperationInFlight)
  }
  return if exists h in histories: contradicts(h, c.role) then Some(SeenInHigherRole) else None
}

fn applyConfirmation(inout table: RoleTable, c: RoleConfirmation, cluster: Cluster) {
  for i in instancesLoweredBy(c, table, cluster) {
    let action = lastAction(first([h.entries for h in historiesOf(cluster, c.node, { i })]) ?? [])
    setRecord(table, c.node, i, RoleRecord(role: c.role, basis: ConfirmedAfter(action)))
  }
}
