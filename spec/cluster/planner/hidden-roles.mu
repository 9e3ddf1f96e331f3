/// Applies the loss of a ticket to the instances that only the gate remembers.
///
/// The scheduler takes an instance for stopped if its probe has found no agent. The gate then keeps the other nodes of the site from
/// starting it, but not the next owner of its ticket.

use policy/cib: Cib
use policy/ocf: exitOk, statusDone, taskMonitor, taskPromote, taskStart
use policy/state: promoted, started
use cluster/gate/roles: RoleTable, hasPendingAction, isMasked, isWaived, mayBeSameNumber, roleIn
use cluster/migration: isPromotableClone
use cluster/outcomes: lastAction, nodeHistoryOf, showsFailure
use cluster/peers: isOnline, withNodeHistory
use cluster/recovery: lineage
use cluster/ticket-loss: dependencies, dependents

/// Records such instances in their remembered role, if that role has lost its ticket.
fn withHiddenRoles(inout cib: Cib, hosts: map<Node, int>, roles: RoleTable) {
  for t in [one for one in dependencies(cib) where one.ticket not in keys(cib.tickets)] {
    let names = dependents(cib, t)
    let least = if t.role == promoted then promoted else started
    for node, records in roles & keys(hosts) {
      for instance, record in records {
        if instance.name in names and roleIn(record) >= least and isOnline(cib.nodes[hosts[node]]) {
          let task = if roleIn(record) == promoted and isPromotable(cib, instance.name) then taskPromote else taskStart
          withProbeReplaced(cib, hosts[node], instance.name, instance.number, task)
        }
      }
    }
  }
}

fn isPromotable(cib: Cib, name: text): bool =
  exists e in indices(cib.resources):
    cib.resources[e].name == name and exists parent in lineage(cib, e): isPromotableClone(cib, cib.resources[parent])

fn withProbeReplaced(inout cib: Cib, host: int, name: text, number: int?, task: text) {
  var own = nodeHistoryOf(cib.nodes[host])
  for i in indices(own.histories) {
    let history = own.histories[i]
    if lastAction(history.entries) is Some(probe)
      and history.name == name
      and mayBeSameNumber(history.number, number)
      and probe.task == taskMonitor
      and showsFailure(probe)
      and isMasked(probe, isWaived(cib, history, probe))
      and not hasPendingAction(history.entries) {
      own.histories[i].entries := [probe with { task: task, status: statusDone, code: exitOk, expected: exitOk }]
      cib.nodes[host] := withNodeHistory(cib.nodes[host], own)
    }
  }
}
