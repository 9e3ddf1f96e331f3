/// Recovery hints. A stop operation informs its agent whether a start will follow, and how many more failures the node is allowed. The
/// hints are derived from the computed transition, and do not change it. `RecoveryCounts` and `RecoverySettles`
/// (cluster/models/recovery) check them.

use policy/ocf: taskMonitor, taskPromote, taskStart, taskStop
use cluster/outcomes: Job, isProbe, sameResource
use cluster/steps: jobOf
use policy/cib: Cib
use policy/unpack/failures: failureTimeoutOf, unexpiredFailCount
use policy/scheduler: Transition
use policy/scores: infinity
use policy/state: Action, Task, SchedulerState
use policy/values: merged, emptyContext, boolValue

/// Where the transition starts the resource after the stop.
type Intent = Local | Elsewhere | Nowhere

/// The hint for one stop. `left` is the number of recoveries left on this node, or `None` if no counted failure caused the stop.
type RecoveryHint as "Notice" = { planned: Intent, left: int? }

/// A resource operation in the graph.
type Planned = { resource: int, host: int, job: Job }

fn plannedIn(transition: Transition, task: Task, called: text): list<Planned> {
  let work = transition.work
  return [
    Planned(resource: a.resource ?? 0, host: a.node ?? 0, job: jobOf(work, a.resource ?? 0, called, a.key))
    for a in [work.actions[s.action] for s in transition.synapses]
    where a.task == task and isReal(a)
  ]
}
fn isReal(action: Action): bool = not action.pseudo and action.resource != None and action.node != None

/// The hint for each stop on a host. A resource that is stopped because of another's failure inherits that resource's count.
fn recoveryHintsOn(transition: Transition, host: int): map<Job, RecoveryHint> {
  let work = transition.work
  let stops = [s for s in plannedIn(transition, Stop, taskStop) where s.host == host]
  if stops == [] { return {} }
  let starts = plannedIn(transition, Start, taskStart)
  let causes = causesOf(work, stops)
  let held = heldForRestart(work.cib, host)
  var notices: map<Job, RecoveryHint> = {}
  for stop in stops {
    let planned = if stop.job.name in held then Local else intentOf(starts, stop.job, host)
    let tries = [
      c.left
      for c in causes
      where c.resource == stop.resource or work.resources[stop.resource].entry in c.dependents
    ]
    let left = if tries == [] then None else if planned == Local then Some(min(tries)) else Some(0)
    notices[stop.job] := RecoveryHint(planned: planned, left: left)
  }
  return notices
}

/// Any instance of an anonymous clone counts as the same resource, since its agent cannot tell them apart.
fn intentOf(starts: list<Planned>, job: Job, host: int): Intent {
  let hosts = { s.host for s in starts where sameResource(s.job, job) }
  return if host in hosts then Local else if hosts == {} then Nowhere else Elsewhere
}

/// The resources that an operator's restart stops on this host, and those that depend on them. A restart is two changes of the CIB, so no
/// transition has both its stop and its start. The value of the internal meta-attribute `#restart` is a node's name, or empty for all.
fn heldForRestart(cib: Cib, host: int): set<text> {
  let marked = {
    e
    for e in indices(cib.resources)
    where exists pairs in cib.resources[e].meta:
      "#restart" in pairs.values and pairs.values["#restart"].text in { "", cib.nodes[host].name }
  }
  if marked == {} { return {} }
  let all = toSet(indices(cib.resources))
  var held = { e for e in all where lineage(cib, e) meets marked }
  for e in held { held := held + dependentsAmong(cib, e, all - held) }
  return { cib.resources[e].name for e in held }
}

// ------------------------------------------------------------------ inheritance

/// A resource that is stopped because it failed, and the CIB entries of the primitives that are stopped because they depend on it.
type Cause = { resource: int, left: int, dependents: set<int> }

fn causesOf(work: SchedulerState, stops: list<Planned>): list<Cause> {
  let stopping = { work.resources[s.resource].entry for s in stops }
  var causes: list<Cause> = []
  for stop in stops {
    if recoveriesLeft(work, stop.resource, stop.host) is Some(left) {
      let dependents = dependentsAmong(work.cib, work.resources[stop.resource].entry, stopping)
      causes := append(causes, Cause(resource: stop.resource, left: left, dependents: dependents))
    }
  }
  return causes
}

/// `migration-threshold` minus the fail count on this node, which includes the current failure.
fn recoveriesLeft(work: SchedulerState, r: int, host: int): int? {
  let resource = work.resources[r]
  let count = unexpiredFailCount(work, r, host, failureTimeoutOf(work, r)).count
  if not resource.failed or count == 0 { return None }
  let unlimited = resource.threshold == 0 or resource.threshold >= infinity and count < infinity
  return Some(if unlimited then infinity else max(0, resource.threshold - count))
}

/// The entries in `among` that are ordered after a primitive, directly or through other entries in `among`.
fn dependentsAmong(cib: Cib, entry: int, among: set<int>): set<int> {
  var found: set<int> = {}
  var latest = { entry }
  while latest != {} limit 100_000 {
    var behind: set<int> = {}
    for e in latest { behind := behind + orderedBehind(cib, e) }
    latest := { e for e in among - found where lineage(cib, e) meets behind }
    found := found + latest
  }
  return found
}

/// The later members of the entry's ordered group, and the resources that a mandatory ordering starts after the entry or its parents.
fn orderedBehind(cib: Cib, entry: int): set<int> {
  let own = lineage(cib, entry)
  var behind: set<int> = {}
  for parent in [cib.resources[e] for e in own] {
    if parent.variant == Group and boolValue(merged(parent.meta, emptyContext), "ordered", true) {
      behind := behind + { m for m in parent.members where m > entry }
    }
  }
  for constraint in cib.constraints {
    if constraint is RscOrder(o) and o.first in own and o.kind == Mandatory {
      if o.firstTask in { taskStart, taskPromote } and o.nextTask == taskStart {
        behind := behind + { o.next }
      }
    }
  }
  return behind
}

/// A resource's entry and the entries of all groups and clones that contain it.
fn lineage(cib: Cib, entry: int): set<int> = match cib.resources[entry].parent {
  None => { entry }
  Some(parent) => { entry } + lineage(cib, parent)
}

// ------------------------------------------------------------------ the settling stop

/// The settling stops that are due. A settling stop repeats the stop of an inactive resource, to inform its agent that an announced
/// restart on this node has been abandoned. `promised` holds the stops that announced one.
fn settlingStopsDue(transition: Transition, host: int, promised: set<Job>): map<Job, RecoveryHint> {
  if promised == {} { return {} }
  let starts = plannedIn(transition, Start, taskStart)
  let probes = [p for p in plannedIn(transition, Monitor, taskMonitor) where p.host == host and isProbe(p.job)]
  let held = heldForRestart(transition.work.cib, host)
  return {
    job: RecoveryHint(planned: intentOf(starts, job, host), left: Some(0))
    for job in promised
    where intentOf(starts, job, host) != Local
      and job.name not in held
      and mayStop(transition.work, job, host)
      and no p in probes: sameResource(p.job, job)
  }
}

/// Whether the resource is managed and inactive on the host, and the host is online, clean and not in maintenance.
fn mayStop(work: SchedulerState, job: Job, host: int): bool {
  let node = work.nodes[host]
  let instances = [
    r
    for r in work.resources
    where r.name == job.name and (job.number == None or r.number == job.number)
  ]
  return
    node.online
      and not node.unclean
      and not node.maintenance
      and not work.options.maintenance
      and forall r in instances: r.managed and host not in toSet(r.active)
}
