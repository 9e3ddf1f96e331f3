/// The return of a node that fabric devices have isolated, and that has not been reset since.
///
/// Such a *survivor* may still run resources that have been recovered elsewhere, so it has to stop them before it is unfenced. The
/// scheduler orders that for the resources that it knows to be active. A new daemon therefore probes its predecessor's resources at once,
/// and a daemon that has outlived its fencing loses its mark as unfenced. The cluster simulation checks this as `once`.

use policy/cib: Cib
use policy/state: SchedulerState
use policy/values: Value, boolValue, emptyContext, merged, textValue
use cluster/messages: MemberStatus, booleanValue
use cluster/outcomes: NodeHistory, busy, nodeHistoryOf, withTransientValue
use cluster/peers: activeIn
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
        n in r.absences
          and r.absences[n].active == []
          and (isSurvivor(report.own) or isResetUnproven(report.own) or r.absences[n].seq >= report.since)
  }

/// The restarted members of a quorate ring whose fencing may have been forgotten, because the daemons that saw it have restarted too.
fn doubtfulSurvivors(reports: map<Node, MemberStatus>): set<Node> {
  let restarted = { n for n, report in reports where isSurvivor(report.own) and not report.departed }
  if restarted == {} { return {} }
  let suspects = restarted + { n for n, report in reports where isResetUnproven(report.own) and not report.departed }
  return if size(suspects) > 1 or forall _, report in reports - suspects: report.fresh then suspects else {}
}

/// At startup: the state folder does not prove that the machine has been reset, and its record of active resources may be incomplete.
signal ResetUnproven

/// Until it is unfenced, such a node has the attribute `#probe-first`. It becomes true if the node may also have been fenced.
fn withProbeFirst(own: NodeHistory, due: bool): NodeHistory =
  withTransientValue(own, "#probe-first", Some(booleanValue(due)))
fn withoutProbeFirst(own: NodeHistory): NodeHistory = withTransientValue(own, "#probe-first", None)
fn isResetUnproven(own: NodeHistory): bool = "#probe-first" in merged(own.transient, emptyContext)
fn mustProbeFirst(own: NodeHistory): bool = boolValue(merged(own.transient, emptyContext), "#probe-first", false)

/// Lets such nodes probe all resources at once, and leaves their unfencing to the next transition.
fn probingBeforeUnfencing(steps: map<int, Step>, cib: Cib): map<int, Step> {
  var result = steps
  for id, h in unfencingsIn(steps) {
    let probes = { p: s with { after: {} } for p, s in steps where probedResource(s) != None and hostOf(s) == Some(h) }
    if probes != {} and mustProbeFirst(nodeHistoryOf(cib.nodes[h])) {
      result := result + probes
      result := result - withSuccessors(result, { id })
    }
  }
  return result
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
    where isSurvivor(nodeHistoryOf(work.cib.nodes[h]))
      or isResetUnproven(nodeHistoryOf(work.cib.nodes[h]))
      or mayRunResources(work.cib, h)
  }
  return if held == {} then steps else { id: s with { after: s.after - held } for id, s in steps - held }
}

/// An urgent transition does not wait for a survivor's probes, so its graph may lack the stops that have to precede the unfencing.
fn withoutEarlyUnfencing(steps: map<int, Step>, cib: Cib): map<int, Step> {
  let early = {
    id
    for id, h in unfencingsIn(steps)
    where isSurvivor(nodeHistoryOf(cib.nodes[h])) and mayRunResources(cib, h)
      or mustProbeFirst(nodeHistoryOf(cib.nodes[h]))
  }
  return steps - withSuccessors(steps, early)
}

/// The fencing that a ring without a majority requests. If two halves each unfenced themselves while they fenced the other, both could
/// stay connected. Each therefore completes an unfencing that has begun. One that begins later makes it repeat the fencing (see
/// `repeatFencings` in `cluster/controller/fencing`).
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
