/// Before `oneReportProtocol`, a `StateReport` has no `Knowledge`. Its parts come first as messages of their own, unless they are empty or
/// the ring's protocol lacks them.

use cluster/messages: Knowledge, Announce, Carryover, ControllerMessage, MemberStatus, noKnowledge
use cluster/gate/role-reports: RoleReport
use cluster/gate/unproven: RolesDropped, unprovenHolders
use cluster/versions: deletionProtocol, fallbackProtocol, gateProtocol, rolesProtocol

part of Controller {
  state {
    /// Replicated. The union of the `InDoubt` messages on a new ring.
    doubts: set<text> = {}
    /// Replicated. The `CarriedOver` messages on a new ring.
    carried: map<Node, Carryover> = {}
    /// Replicated. The `RolesKnown` messages on a new ring.
    roleReports: map<Node, RoleReport> = {}
  }

  routine sendSeparateMessages(mine: MemberStatus, known: Knowledge) {
    if known.doubted != {} { emit Announce(msg: InDoubt(ring, resources: known.doubted)) }
    if known.carryover != noKnowledge.carryover {
      emit Announce(msg: CarriedOver(ring, carryover: known.carryover))
    }
    if known.neverQuorate and ringProtocol >= gateProtocol {
      emit Announce(msg: NeverQuorate(ring))
    }
    if known.roles != noKnowledge.roles and ringProtocol >= rolesProtocol {
      emit Announce(msg: RolesKnown(ring, report: known.roles))
    }
    if known.deletions != {} and ringProtocol >= deletionProtocol {
      emit Announce(msg: DeletionsKnown(ring, deletions: known.deletions))
    }
    if not known.canPlan and ringProtocol >= fallbackProtocol {
      emit Announce(msg: CanPlan(ring, able: false))
    }
    emit Announce(msg: StateReport(ring, report: mine))
  }

  routine receiveSeparateMessage(msg: ControllerMessage, from: Node) {
    match msg {
      StateReport(theirs, report) where theirs == ring and from in members => receiveReport(
        from,
        report,
        separateKnowledge(from)
      )
      InDoubt(theirs, resources) where theirs == ring => doubts := doubts + resources
      CarriedOver(theirs, carryover) where theirs == ring => carried[from] := carryover
      NeverQuorate(theirs) where theirs == ring => setNeverQuorate(neverQuorate + { from })
      RolesKnown(theirs, report) where theirs == ring => roleReports[from] := report
      DeletionsKnown(theirs, known) where theirs == ring => addDeletions(known)
      _ => ignore "the message is for another machine, or its sender's report will cover it"
    }
  }

  fn separateKnowledge(from: Node): Knowledge =
    noKnowledge with {
      doubted: doubts,
      carryover: get(carried, from) ?? noKnowledge.carryover,
      roles: get(roleReports, from) ?? noKnowledge.roles
    }
  routine forgetSeparateMessages() {
    doubts := {}
    carried := {}
    roleReports := {}
  }

  /// The members of an older ring must plan alike, so they cannot refuse what its oldest member admits.
  routine reportDroppedRoles(protocol: int) {
    when protocol < rolesProtocol and ringProtocol >= rolesProtocol and not fresh else "no record ceases to count"
    for name, nodes in unprovenHolders(replica.cluster, roles) {
      emit RolesDropped(resource: name, nodes: nodes)
    }
  }
}
