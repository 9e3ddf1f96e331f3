/// When the passing of time alone causes a transition.
///
/// Each transition can disturb something: for a few configurations the scheduler, like Pacemaker's, restarts a resource every time that it
/// runs. A tick of the clock therefore runs it only if a failure may have expired, or after `cluster-recheck-interval`.

use policy/cib: Cib, NodeEntry
use policy/state: SchedulerState, allNamed
use policy/unpack/failures: failCountOn, failureTimeoutOf, unexpiredFailCount
use policy/values: NameValueSet, durationValue, emptyContext, merged
use cluster/outcomes: nodeHistoryOf
use cluster/peers: isOnline
use cluster/steps: Step, StepCommand

fn setsFailureTimeout(blocks: list<NameValueSet>): bool = exists b in blocks: "failure-timeout" in keys(b.values)

fn failuresMayExpire(cib: Cib): bool =
  (setsFailureTimeout(cib.resourceDefaults) or exists r in cib.resources: setsFailureTimeout(r.meta))
    and exists n in cib.nodes:
      n.failures != [] or exists h in nodeHistoryOf(n).histories: exists o in h.entries: o.isLastFailure

/// Ticks come once a minute, so one falls in the first minute of each interval. An interval of 0 disables the periodic run.
fn isRecheckDue(cib: Cib, now: int): bool {
  let interval = durationValue(merged(cib.settings, emptyContext), "cluster-recheck-interval", 900_000) div 1_000
  return interval > 0 and now mod interval < 60 or failuresMayExpire(cib)
}

/// The time of the last failure of each resource on a node. A failed probe has no fail count, so only its history shows it.
fn lastFailures(node: NodeEntry): map<text, int> {
  var times: map<text, int> = {}
  for f in node.failures { times[f.name] := max(get(times, f.name) ?? 0, f.last ?? 0) }
  for h in nodeHistoryOf(node).histories {
    for o in h.entries {
      if o.isLastFailure { times[h.name] := max(get(times, h.name) ?? 0, o.changed ?? 0) }
    }
  }
  return times
}

/// The next second in which the scheduler would find a failure expired.
fn nextExpiryIn(work: SchedulerState): int? {
  if not failuresMayExpire(work.cib) { return None }
  var expiries: set<int> = {}
  for times in [lastFailures(node) for node in work.cib.nodes where isOnline(node)] {
    let failed = [
      r
      for r in indices(work.resources)
      where work.resources[r].name in times and failureTimeoutOf(work, r) > 0
    ]
    expiries := expiries + { times[work.resources[r].name] + failureTimeoutOf(work, r) + 1 for r in failed }
  }
  return first([t for t in expiries where t > work.cib.now])
}

/// Steps that clear the expired fail counts. The scheduler clears one only if an entry of the history is as old. But a failed migration has
/// no time, and a demotion may have removed the record of the failure.
fn overdueClearings(work: SchedulerState): map<int, Step> {
  var commands: list<StepCommand> = []
  for h in [
    h
    for h in indices(work.nodes)
    where work.cib.nodes[h].failures != [] and work.nodes[h].online and not work.nodes[h].unclean
  ] {
    for name in { f.name for f in work.cib.nodes[h].failures } {
      let failed = [r for r in allNamed(work, name) where failCountOn(work, r, h).count > 0]
      if failed != [] and forall r in failed: unexpiredFailCount(work, r, h, failureTimeoutOf(work, r)).count == 0 {
        commands := append(commands, ClearFailCount(host: h, name: name))
      }
    }
  }
  return { i: Step(command: commands[i], action: -1, after: {}, begun: false) for i in indices(commands) }
}
