/// Before `rolesProtocol`, the gate infers each role from the history, as the ring's older members do. `GateInfers`
/// (cluster/models/gate-roles) shows that the result can be too low.

use policy/cib: History, NodeEntry, OpHistoryEntry
use policy/ocf: exitInvalidParameter, exitNotInstalled, roleShownBy, statusDone, statusNotInstalled, statusPending,
  taskDemote, taskMonitor, taskPromote, taskStop
use policy/state: promoted, started, stopped
use cluster/gate/limits: Limits
use cluster/outcomes: isActionEntry, isMonitorEntry, showsFailure

fn inferredRoleAt(node: NodeEntry, history: History, limits: Limits, least: int): int {
  // Where a failed stop is not followed by fencing, the role before it matters. Only the fail counts still show that.
  let wasDemoted = not limits.fencesAfterStop and no f in node.failures: f.name == history.name and f.task == taskDemote
  let roles = [highestRoleAfter(o, o.task in limits.ignoredFailures, wasDemoted) for o in history.entries]
  return max(append(roles, least))
}

/// The highest role that an entry of a history allows. With `on-fail=ignore`, a failure is `ignored`, and counts as a success.
fn highestRoleAfter(o: OpHistoryEntry, ignored: bool, wasDemoted: bool): int {
  let seen = max(stopped, roleShownBy(o.code))
  if isMonitorEntry(o) and o.status == statusDone and not ignored { return seen }
  if not isActionEntry(o) { return stopped }
  let succeeded = o.status != statusPending and (ignored or not showsFailure(o))
  return match o.task {
    t where t == taskPromote => promoted
    t where t == taskDemote => if succeeded then started else promoted
    t where t == taskStop =>
      if succeeded then stopped else if o.status != statusPending and wasDemoted then started else promoted
    // As in Pacemaker, a resource cannot run where its agent is missing or rejects its parameters.
    t where t == taskMonitor =>
      if succeeded or o.code in { exitInvalidParameter, exitNotInstalled } or o.status == statusNotInstalled then seen
      else promoted
    _ => started
  }
}
