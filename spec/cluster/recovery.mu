/// What an agent is told when its resource is stopped: whether a start follows, and how many more failures its node is allowed.
/// All of it is read from the finished transition, and changes nothing in it.

use cluster/outcomes: Job, isProbe, sameResource
use cluster/steps: jobOf
use policy/cib: Cib
use policy/failures: timeoutOf, unexpired
use policy/graph: Transition
use policy/scores: infinity
use policy/state: Action, Task, Work
use policy/values: merged, nobody, truth

type Intent = Local | Elsewhere | Nowhere

/// `left` is absent where no failure that counts is the cause of the stop.
type Notice = { planned: Intent, left: int? }

/// An operation of the graph that an agent runs.
type Planned = { resource: int, host: int, job: Job }

fn plannedIn(transition: Transition, task: Task, called: text): list<Planned> {
  let work = transition.work
  return [
    Planned(resource: a.resource ?? 0, host: a.host ?? 0, job: jobOf(work, a.resource ?? 0, called, a.key))
    for a in [work.actions[s.action] for s in transition.synapses]
    where a.task == task and isReal(a)
  ]
}
fn isReal(action: Action): bool = not action.pseudo and action.resource != None and action.host != None

/// For each stop on one node.
fn noticesOn(transition: Transition, host: int): map<Job, Notice> {
  let work = transition.work
  let stops = [s for s in plannedIn(transition, Stop, "stop") where s.host == host]
  if stops == [] { return {} }
  let starts = plannedIn(transition, Start, "start")
  let causes = causesOf(work, stops)
  var notices: map<Job, Notice> = {}
  for stop in stops {
    let planned = intentOf(starts, stop.job, host)
    let tries = [
      c.left
      for c in causes
      where c.resource == stop.resource or work.resources[stop.resource].entry in c.dependents
    ]
    let left = if tries == [] then None else if planned == Local then Some(min(tries)) else Some(0)
    notices[stop.job] := Notice(planned: planned, left: left)
  }
  return notices
}

/// Instances of an anonymous clone are all the same to their agent.
fn intentOf(starts: list<Planned>, job: Job, host: int): Intent {
  let hosts = { s.host for s in starts where sameResource(s.job, job) }
  return if host in hosts then Local else if hosts == {} then Nowhere else Elsewhere
}

// ------------------------------------------------------------------ inheritance

/// A resource that is stopped because it failed, and the primitives, as configured, that are stopped for its sake.
type Cause = { resource: int, left: int, dependents: set<int> }

fn causesOf(work: Work, stops: list<Planned>): list<Cause> {
  let stopping = { work.resources[s.resource].entry for s in stops }
  var causes: list<Cause> = []
  for stop in stops {
    match recoveriesLeft(work, stop.resource, stop.host) {
      None => ignore "it has not failed here"
      Some(left) => {
        let dependents = dependentsAmong(work.cib, work.resources[stop.resource].entry, stopping)
        causes := append(causes, Cause(resource: stop.resource, left: left, dependents: dependents))
      }
    }
  }
  return causes
}

/// `migration-threshold` less the failures on this node, the present one included.
fn recoveriesLeft(work: Work, r: int, host: int): int? {
  let resource = work.resources[r]
  let count = unexpired(work, r, host, timeoutOf(work, r)).count
  if not resource.failed or count == 0 { return None }
  let unlimited = resource.threshold == 0 or resource.threshold >= infinity and count < infinity
  return Some(if unlimited then infinity else max(0, resource.threshold - count))
}

/// Those of `among` that need a primitive, directly or through others of them.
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

/// The later members of its group, and what a mandatory order starts after it or its parents.
fn orderedBehind(cib: Cib, entry: int): set<int> {
  let own = lineage(cib, entry)
  var behind: set<int> = {}
  for parent in [cib.resources[e] for e in own] {
    if parent.sort == Group and truth(merged(parent.meta, nobody), "ordered", true) {
      behind := behind + { m for m in parent.members where m > entry }
    }
  }
  for constraint in cib.constraints {
    match constraint {
      Ordered(o) where o.first in own and o.strength == Mandatory => {
        if o.firstTask in { "start", "promote" } and o.nextTask == "start" {
          behind := behind + { o.next }
        }
      }
      _ => ignore "it stops nothing for this one"
    }
  }
  return behind
}

/// A resource and its parents.
fn lineage(cib: Cib, entry: int): set<int> = match cib.resources[entry].parent {
  None => { entry }
  Some(parent) => { entry } + lineage(cib, parent)
}

// ------------------------------------------------------------------ the settling stop

/// Of the stops that announced a start on this node, those whose start is given up with no other stop to say so.
fn givenUp(transition: Transition, host: int, promised: set<Job>): map<Job, Notice> {
  if promised == {} { return {} }
  let starts = plannedIn(transition, Start, "start")
  let probes = [p for p in plannedIn(transition, Monitor, "monitor") where p.host == host and isProbe(p.job)]
  return {
    job: Notice(planned: intentOf(starts, job, host), left: Some(0))
    for job in promised
    where intentOf(starts, job, host) != Local
      and mayStop(transition.work, job, host)
      and no p in probes: sameResource(p.job, job)
  }
}

/// It is inactive there, and nobody has taken it out of the cluster's hands.
fn mayStop(work: Work, job: Job, host: int): bool {
  let node = work.hosts[host]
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
