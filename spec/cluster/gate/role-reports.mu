/// Merges the members' records of roles (see `gate/roles`) on a new ring. Each member sends all that it has.

use cluster/gate/roles: NodeRoles, RoleTable, recordsOn, roleIn
use cluster/peers: Absence

/// `mayHaveForgotten`: the sender's daemon is new, and cannot prove that its machine has been reset.
type RoleReport = { roles: RoleTable, mayHaveForgotten: bool }

fn reportedBy(reports: map<Node, RoleReport>, sender: Node, node: Node): NodeRoles =
  if sender in reports then recordsOn(reports[sender].roles, node) else {}

fn raiseTo(inout records: NodeRoles, others: NodeRoles) {
  records :=
    records
      + { i: r for i, r in others where i not in records or roleIn(r) > roleIn(records[i]) or r.role > records[i].role }
}

/// A member knows best which actions it has begun. The others add what its earlier daemon did, and the migrations of `doubted` resources
/// that have begun without its knowledge.
fn rolesOfMember(reports: map<Node, RoleReport>, node: Node, doubted: set<text>): NodeRoles {
  var records = reportedBy(reports, node, node)
  let takesAll = node in reports and reports[node].mayHaveForgotten
  for sender in keys(reports) - { node } {
    let theirs = reportedBy(reports, sender, node)
    raiseTo(records, { i: r for i, r in theirs where takesAll or r.basis == ArrivalExpected and i.name in doubted })
  }
  return records
}

/// The members with the latest `absences` know an absent node best. Once it is clean, its roles can only fall.
fn rolesOfAbsent(reports: map<Node, RoleReport>, node: Node, absences: map<Node, Absence>): NodeRoles {
  let latest = { sender: a for sender, a in absences where no _, other in absences: other.seq > a.seq }
  let clean = [reportedBy(reports, sender, node) for sender, a in latest where a.clean]
  if first([one for one in clean by sum([roleIn(r) for _, r in one])]) is Some(lowest) {
    return lowest
  }
  var records: NodeRoles = {}
  for sender in keys(latest) { raiseTo(records, reportedBy(reports, sender, node)) }
  return records
}
