/// When the passing of time alone causes a transition.
///
/// Each transition can disturb something: for a few configurations the scheduler, like Pacemaker's, restarts a resource every time that it
/// runs. A tick of the clock therefore runs it only if a failure may have expired, or after `cluster-recheck-interval`.

use policy/cib: Cib
use policy/values: NameValueSet, durationValue, emptyContext, merged
use cluster/outcomes: nodeHistoryOf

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
