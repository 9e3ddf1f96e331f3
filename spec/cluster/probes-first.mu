/// Nothing acts on a resource's unknown state before its probe has answered.
///
/// The scheduler takes a resource that has not been probed for stopped. If it is in fact running, the graph may restart the resources
/// that depend on it, move others to make room for it, or promote a second instance. The scheduler orders only some of those actions
/// after the probe. The controller therefore runs such a graph's probes alone, and then computes another transition.
///
/// `CleanupOfClone` (cluster/models/ordinary-day) checks this as `noNeedlessStop`.

use policy/cib: Cib
use policy/ocf: statusDone, taskMonitor, taskStart
use policy/state: SchedulerState
use cluster/outcomes: Job, isActionEntry, isProbe, nodeHistoryOf, outcomesOf, showsFailure
use cluster/steps: Step, probedResource, taskOf, necessaryFor, withSuccessors
use cluster/ticket-loss: isUrgent, withoutTicket

/// The steps that need not wait for the answers of the probes. These are all of them if the others only start resources, unless a probe
/// is `likelyActive`. Fencing never waits, and neither do the stops for a lost ticket or a lost quorum, which have deadlines.
/// Probes that follow an unfencing are waited for only if one is `likelyActive`, and while `unfencingWorks`, since it may fail for ever.
/// `promotingAfterProbes` still covers them.
fn probesFirst(steps: map<int, Step>, work: SchedulerState, likelyActive: bool, unfencingWorks: bool): map<int, Step> {
  let unfencing =
    if likelyActive and unfencingWorks then { id for id, s in steps where s.command is FenceNode(_, "on") } else {}
  let afterFencing = withSuccessors(steps, { id for id, s in steps - unfencing where s.command is FenceNode(_, _) })
  let probes = { id for id, s in steps - afterFencing where probedResource(s) != None }
  if probes == {}
    or not work.options.quorate and work.options.noQuorumPolicy != Freeze and work.options.noQuorumPolicy != Ignore {
    return steps
  }
  if onlyStarts(steps) and not (likelyActive and exists _, s in steps: taskOf(s) == taskStart) {
    return steps
  }
  return necessaryFor(steps, probes + urgentAmong(steps, work.cib))
}

/// Skips the probes whose answer is in the history. If the scheduler matches the members of a cloned group on one node to different
/// instances, it asks for such a probe in every graph, and the rest of the graph would never run.
fn withoutAnsweredProbes(steps: map<int, Step>, cib: Cib): map<int, Step> =
  {
    id: match s.command {
      RunOperation(h, job) where isProbe(job) and isAnswered(job, h, cib) => s with { command: PseudoAction }
      _ => s
    }
    for id, s in steps
  }
fn isAnswered(probe: Job, host: int, cib: Cib): bool =
  exists o in outcomesOf(nodeHistoryOf(cib.nodes[host]), probe):
    isActionEntry(o) and o.task == taskMonitor and o.status == statusDone and not showsFailure(o)

fn urgentAmong(steps: map<int, Step>, cib: Cib): set<int> {
  let names = withoutTicket(cib)
  return { id for id, s in steps where isUrgent(s, names) and not s.command is FenceNode(_, "on") }
}

fn onlyStarts(steps: map<int, Step>): bool = forall _, s in steps: taskOf(s) in { "", taskMonitor, taskStart }
