/// The return of a node that fabric devices have isolated, and that has not been reset since.
///
/// Such a *survivor* may still run resources that have been recovered elsewhere, so it has to stop them before it is unfenced. The
/// scheduler orders that for the resources that it knows to be active. A new daemon therefore probes its predecessor's resources at once,
/// and a daemon that has outlived its fencing loses its mark as unfenced. The cluster simulation checks this as `once`.

use policy/cib: Cib
use policy/state: SchedulerState
use policy/values: Value, emptyContext, merged, textValue
use cluster/messages: MemberStatus, booleanValue
use cluster/outcomes: NodeHistory, busy, nodeHistoryOf, withTransientValue
use cluster/peers: activeIn
use cluster/steps: Step, probedResource, withPredecessors, withSuccessors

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

/// The restarted members of a quorate ring whose fencing may have been forgotten, because the daemons that saw it have restarted too.
fn doubtfulSurvivors(reports: map<Node, MemberStatus>): set<Node> {
  let restarted = { n for n, report in reports where isSurvivor(report.own) and not report.departed }
  return if size(restarted) > 1 or forall _, report in reports - restarted: report.fresh then restarted else {}
}

/// The host of each unfencing step.
fn unfencingsIn(steps: map<int, Step>): map<int, int> {
  var hosts: map<int, int> = {}
  for id, s in steps {
    if s.command is FenceNode(h, "on") { hosts[id] := h }
  }
  return hosts
}
fn mayRunResources(cib: Cib, h: int): bool = busy(cib.nodes[h]) or activeIn(nodeHistoryOf(cib.nodes[h])) != []

/// A ring without quorum cannot know whether the others have fenced it. Its nodes probe and stop their resources without unfencing.
fn unfencingOnlyWithQuorum(steps: map<int, Step>, work: SchedulerState): map<int, Step> {
  if work.options.quorate or work.options.noQuorumPolicy == Ignore { return steps }
  let held = {
    id
    for id, h in unfencingsIn(steps)
    where isSurvivor(nodeHistoryOf(work.cib.nodes[h])) or mayRunResources(work.cib, h)
  }
  return if held == {} then steps else { id: s with { after: s.after - held } for id, s in steps - held }
}

/// An urgent transition does not wait for a survivor's probes, so its graph may lack the stops that have to precede the unfencing.
fn withoutEarlyUnfencing(steps: map<int, Step>, cib: Cib): map<int, Step> {
  let early = {
    id
    for id, h in unfencingsIn(steps)
    where isSurvivor(nodeHistoryOf(cib.nodes[h])) and mayRunResources(cib, h)
  }
  return steps - withSuccessors(steps, early)
}

/// The fencing that a ring without a majority requests. If two halves each unfenced themselves while they fenced the other, both could
/// stay connected. Each therefore completes its unfencing first.
fn unfencingFirst(actions: map<int, text>, absent: set<int>): map<int, text> =
  if "on" in values(actions) then actions - absent else actions

/// The stops that precede a survivor's unfencing do not wait for the probes that follow it. `readySteps` would break that cycle by
/// unfencing first.
fn stoppingSurvivorsFirst(steps: map<int, Step>, cib: Cib): map<int, Step> {
  let unfencing = { id for id, h in unfencingsIn(steps) where isSurvivor(nodeHistoryOf(cib.nodes[h])) }
  if unfencing == {} { return steps }
  let probes = { id for id, s in steps where probedResource(s) != None and s.after meets unfencing }
  let freed = { id: s with { after: s.after - probes } for id, s in steps }
  return steps + freed & withPredecessors(freed, unfencing)
}
