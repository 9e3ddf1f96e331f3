/// The return of a node that fabric devices have isolated, and that has not been reset since.
///
/// Such a *survivor* may still run resources that have been recovered elsewhere, so it has to stop them before it is unfenced. The
/// scheduler orders that for the resources that it knows to be active. A new daemon therefore probes its predecessor's resources at once,
/// and a daemon that has outlived its fencing loses its mark as unfenced. The cluster simulation checks this as `once`.

use policy/cib: Cib
use policy/values: Value, emptyContext, merged, textValue
use cluster/messages: MemberStatus, booleanValue
use cluster/outcomes: NodeHistory, busy, nodeHistoryOf, withTransientValue
use cluster/steps: Step, hostOf, probedResource, withPredecessors, withSuccessors

/// The scheduler takes this value for a node that has not been unfenced.
fn survivorMark(): Value = booleanValue(false) with { text: "0" }

fn asSurvivor(own: NodeHistory): NodeHistory = withTransientValue(own, "#node-unfenced", Some(survivorMark()))
fn isSurvivor(own: NodeHistory): bool = textValue(merged(own.transient, emptyContext), "#node-unfenced", "") == "0"

/// The members that another member has seen fenced: with their present daemon, or with an earlier one since their last boot. A new daemon
/// reports that possibility by marking itself.
fn fencedSurvivors(reports: map<Node, MemberStatus>): set<Node> =
  {
    n
    for n, report in reports
    where not report.departed
      and exists _, r in reports:
        n in r.absences and r.absences[n].active == [] and (isSurvivor(report.own) or r.absences[n].seq >= report.since)
  }

/// The stops that precede a survivor's unfencing do not wait for the probes that follow it. `readySteps` would break that cycle by
/// unfencing first. An urgent transition does not wait for operations in flight, so it leaves out the unfencing of a busy survivor.
fn stoppingSurvivorsFirst(steps: map<int, Step>, cib: Cib): map<int, Step> {
  let unfencing = {
    id
    for id, s in steps
    where match s.command {
      FenceNode(h, action) => action == "on" and isSurvivor(nodeHistoryOf(cib.nodes[h]))
      _ => false
    }
  }
  if unfencing == {} { return steps }
  let probes = { id for id, s in steps where probedResource(s) != None and s.after meets unfencing }
  let freed = { id: s with { after: s.after - probes } for id, s in steps }
  let early = { id for id, s in steps & unfencing where not s.begun and busy(cib.nodes[hostOf(s) ?? 0]) }
  let ordered = steps + freed & withPredecessors(freed, unfencing)
  return ordered - withSuccessors(ordered, early)
}
