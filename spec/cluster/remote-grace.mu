/// Restricts a transition while satellites are in their grace period, the time that they have to reconnect before they are fenced.
///
/// The scheduler sees these satellites as online and in their last known state, as it does before a loss is detected. They may have
/// begun actions since then. The transition therefore acts only on resources that cannot run on them, and that no constraint links to a
/// resource that can.

use policy/ocf: statusPending, taskMonitor, taskNotify, taskPromote, taskStart
use cluster/peers: asOnline
use cluster/outcomes: isActionEntry, nodeHistoryOf
use cluster/steps: Step, probedResource, taskOf, withSuccessors
use policy/cib: Cib, Constraint
use policy/scores: infinity
use policy/state: SchedulerState, topOf, unknown

/// The CIB with these hosts online, in their last known state.
fn asLastReported(given: Cib, hosts: set<int>): Cib {
  var cib = given
  for h in hosts { cib.nodes[h] := asOnline(given.nodes[h], nodeHistoryOf(given.nodes[h])) }
  return cib
}

/// The steps that do not depend on these hosts. Fencing of other nodes proceeds, unless a notification is among the postponed steps:
/// the notification of the fencing could then be lost.
fn independentOf(given: map<int, Step>, work: SchedulerState, hosts: set<int>): map<int, Step> {
  let free = unrelatedTo(work, hosts)
  let needless = { id for id, s in given where isOn(s, hosts) and probedResource(s) ?? "" in free }
  let steps = given - needless
  let waiting = withSuccessors(steps, { id for id, s in steps where dependsOn(s, hosts, free) })
  if no id in waiting: taskOf(steps[id]) == taskNotify { return steps - waiting }
  return steps - withSuccessors(steps, waiting + { id for id, s in steps where s.command is FenceNode(_, _) })
}

/// Removes the starts and promotions of the resources whose probe on one of these hosts has no result. It may have found them active.
fn afterOpenProbes(steps: map<int, Step>, cib: Cib, hosts: set<int>): map<int, Step> {
  var probed: set<text> = {}
  for h in hosts {
    probed :=
      probed
        + {
          one.name
          for one in nodeHistoryOf(cib.nodes[h]).histories
          where exists o in one.entries: isActionEntry(o) and o.task == taskMonitor and o.status == statusPending
        }
  }
  return steps - withSuccessors(steps, { id for id, s in steps where activates(s, probed) })
}
fn activates(step: Step, names: set<text>): bool = match step.command {
  RunOperation(_, job) => job.name in names and job.task in { taskStart, taskPromote }
  _ => false
}

/// Whether a step needs one of these hosts to take part. Fencing does not, but unfencing does.
fn isOn(step: Step, hosts: set<int>): bool = match step.command {
  RunOperation(h, _) => h in hosts
  CancelOperation(h, _) => h in hosts
  ClearFailCount(h, _) => h in hosts
  DeleteHistory(h, _) => h in hosts
  FenceNode(h, action) => h in hosts and action == "on"
  ShutDownNode(h) => h in hosts
  PseudoAction => false
}

/// Whether a step must wait for these hosts. `free` names the unrelated resources. Probes on other hosts never wait: they change
/// nothing, and a node must not shut down before its probes have run.
fn dependsOn(step: Step, hosts: set<int>, free: set<text>): bool =
  isOn(step, hosts)
    or match step.command {
      RunOperation(_, job) => probedResource(step) == None and job.name not in free
      CancelOperation(_, job) => job.name not in free
      ClearFailCount(_, name) => name not in free
      DeleteHistory(_, name) => name not in free
      _ => false
    }

/// The resources that are banned from all these hosts, and that no chain of colocations or orderings links to one that is not.
fn unrelatedTo(work: SchedulerState, hosts: set<int>): set<text> {
  let cib = work.cib
  let configured = [r for r in work.top where not work.resources[r].removed]
  var apart = { work.resources[r].entry for r in configured where forall h in hosts: isBarred(work, r, h) }
  let links = { { outermost(cib, e) for e in partiesTo(c) } for c in cib.constraints }
  while exists link in links: link meets apart and not link subset apart limit size(configured) {
    for link in links {
      if not link subset apart { apart := apart - link }
    }
  }
  return { cib.resources[e].name for e in indices(cib.resources) where outermost(cib, e) in apart }
}

/// Whether the configuration alone keeps resource `r` off host `h`, whatever the status.
fn isBarred(work: SchedulerState, r: int, h: int): bool {
  let resource = work.resources[r]
  let uninvited =
    resource.parent == None
      and resource.exclusive
      and no l in work.locations: l.discovery == Exclusive and l.scores[h] != None and topOf(work, l.resource) == r
  return
    resource.isFenceDevice
      or uninvited
      or (exists l in resource.locations: l.role == unknown and l.scores[h] ?? 0 <= -infinity)
      or resource.members != [] and forall m in resource.members: isBarred(work, m, h)
}

/// The top-level resource that contains entry `e`.
fn outermost(cib: Cib, e: int): int = match cib.resources[e].parent {
  Some(p) => outermost(cib, p)
  None => e
}

/// The resources that a colocation or ordering links.
fn partiesTo(constraint: Constraint): set<int> = match constraint {
  RscColocation(t) => { t.dependent.resource, t.primary.resource }
  RscOrder(o) => { o.first, o.next }
  RscSetOrder(a) => { a.order.first, a.order.next }
  _ => {}
}
