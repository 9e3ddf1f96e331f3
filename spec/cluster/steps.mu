/// A transition graph as things to do, each with those that have to be over before it.

use cluster/outcomes: Job, isProbe, mayRun, ownOf, runs
use policy/cib: Cib, Outcome
use policy/failures: valuesOf
use policy/graph: Transition, schedule
use policy/scores: infinity
use policy/state: Action, Key, Resource, Task, Work, promoted, stopped
use policy/values: time

/// Nodes by their place in the CIB.
type Deed =
  // an event of the graph, with nothing to do
  | Passes
  | Runs(host: int, job: Job)
  // a recurring operation ends
  | Ends(host: int, job: Job)
  | Forgives(host: int, name: text)
  | Forgets(host: int, name: text)
  // with `on` it is unfenced
  | Fences(host: int, action: text)
  // it has stopped all it had, and may leave
  | Releases(host: int)

/// `action` is its index in the transition.
type Step = { deed: Deed, action: int, after: set<int>, begun: bool }

fn stepsOf(cib: Cib): map<int, Step> = stepsIn(decided(cib))

fn decided(cib: Cib): Transition = schedule(cib)

fn stepsIn(transition: Transition): map<int, Step> {
  let never = hopeless(transition)
  return {
    s.action: Step(
      deed: deedOf(transition.work, transition.work.actions[s.action]),
      action: s.action,
      after: toSet(s.inputs),
      begun: false
    )
    for s in transition.synapses
    where s.action not in never
  }
}

/// Actions that wait for one that is not in the graph, and those that wait for these.
fn hopeless(transition: Transition): set<int> {
  var all: set<int> = {}
  var more = { s.action for s in transition.synapses where s.missing != [] }
  while more != {} limit size(transition.synapses) {
    all := all + more
    more := { s.action for s in transition.synapses where s.action not in all and exists a in s.inputs: a in all }
  }
  return all
}

/// What an action is, whatever its number.
type Identity = { name: text, number: int?, key: Key, host: int? }

/// The steps numbered by what they are, so that what nodes do and record does not depend on the order in which actions were made.
fn canonicalSteps(transition: Transition): map<int, Step> {
  let steps = stepsIn(transition)
  let order = [a for a in keys(steps) by identityOf(transition.work, transition.work.actions[a])]
  let numbers = { order[i]: i for i in indices(order) }
  return { numbers[a]: s with { after: { numbers[b] for b in s.after where b in numbers } } for a, s in steps }
}

fn identityOf(work: Work, action: Action): Identity = match action.resource {
  Some(r) => Identity(
    name: work.resources[r].name,
    number: work.resources[r].number,
    key: action.key,
    host: action.host
  )
  None => Identity(name: "", number: None, key: action.key, host: action.host)
}

/// As in Pacemaker, an aborted transition still tells a clone's instances what has happened to it. Agents abort transitions all the
/// time, by setting their promotion scores.
fn unabortable(
  steps: map<int, Step>,
  work: Work
): set<int> = {
  id
  for id, s in steps
  where id >= 0 and (s.deed == Passes or taskOf(s) == "notify") and work.actions[s.action].priority == infinity
}

/// The steps that are under way, after their nodes have moved to other places of the CIB.
fn carriedOver(steps: map<int, Step>, moves: map<int, int>): map<int, Step> {
  var kept: map<int, Step> = {}
  for id, step in steps {
    match step.deed {
      Runs(h, job) where step.begun
        and h in keys(moves) => kept[id] := step with { deed: Runs(host: moves[h], job: job) }
      _ => ignore "the next graph decides anew"
    }
  }
  return kept
}

fn hostOf(step: Step): int? = match step.deed {
  Runs(h, _) => Some(h)
  Fences(h, _) => Some(h)
  _ => None
}
fn taskOf(step: Step): text = match step.deed {
  Runs(_, job) => job.task
  _ => ""
}
fn inFlight(steps: map<int, Step>): list<Step> = [s for _, s in steps where s.begun and s.deed is Runs(_, _)]

/// The scheduler orders starts behind probes, but not the promotion of an instance that runs already. A probe may find another one
/// promoted, on a node whose daemon has restarted.
fn promotingAfterProbes(steps: map<int, Step>): map<int, Step> = {
  id: match s.deed {
    Runs(_, job) where job.task
      == "promote" => s with { after: s.after + { p for p, other in steps where probed(other) == Some(job.name) } }
    _ => s
  }
  for id, s in steps
}
fn probed(step: Step): text? = match step.deed {
  Runs(_, job) where isProbe(job) => Some(job.name)
  _ => None
}

/// These steps, and all that wait for them.
fn withSuccessors(steps: map<int, Step>, some: set<int>): set<int> {
  var all = some
  var more = some
  while more != {} limit size(steps) {
    more := { id for id, s in steps - all where s.after meets more }
    all := all + more
  }
  return all
}

/// With `no-quorum-policy=freeze` the scheduler recovers what is active in the partition, and takes a failed probe for that. But the
/// resource may run on a node that nobody has fenced: it is only stopped.
fn withoutDoubtfulStarts(steps: map<int, Step>, work: Work): map<int, Step> {
  if work.options.quorate or work.options.policy != Freeze { return steps }
  return
    steps
      - withSuccessors(
        steps,
        {
          id
          for id, s in steps
          where match s.deed {
            Runs(_, job) =>
              job.task == "start"
                and exists n in work.cib.nodes:
                  exists h in ownOf(n).histories: h.name == job.name and isDoubtful(h.outcomes)
            _ => false
          }
        }
      )
}
fn isDoubtful(outcomes: list<Outcome>): bool = mayRun(outcomes) and not runs(outcomes)

/// By host, the action of the fencing that has begun.
fn fencingIn(steps: map<int, Step>): map<int, text> {
  var actions: map<int, text> = {}
  for _, step in steps {
    match step.deed {
      Fences(h, action) where step.begun => actions[h] := action
      _ => ignore "it fences nobody yet"
    }
  }
  return actions
}

/// A graph can have a cycle: a node is unfenced after a stop, which waits for a probe, which waits for the unfencing. If nothing else
/// can happen, unfencing goes first, or else the probes. Neither activates anything.
fn ready(steps: map<int, Step>): list<int> {
  let next = [id for id, s in steps where isUnblocked(steps, s)]
  if next != [] or exists _, s in steps: s.begun { return next }
  let unfencing = [
    id
    for id, s in steps
    where s.deed is Fences(_, "on") and no _, other in steps & s.after: other.deed is Fences(_, _)
  ]
  if unfencing != [] { return unfencing }
  return [id for id, s in steps where probed(s) != None]
}

/// A node leaves only when it has done its probes: they may find something to stop.
fn isUnblocked(steps: map<int, Step>, s: Step): bool =
  not s.begun
    and (no id in s.after: id in steps)
    and match s.deed {
      Releases(h) => no _, other in steps: hostOf(other) == Some(h) and taskOf(other) == "monitor"
      _ => true
    }

fn deedOf(work: Work, action: Action): Deed {
  if action.pseudo { return Passes }
  return match action.host {
    None => Passes
    Some(h) => match action.resource {
      None =>
        if action.task == Fence
          then Fences(host: h, action: if action.key.moment == "on" then "on" else work.options.fenceAction)
        else if action.task == Shutdown then Releases(host: h)
        else Passes
      Some(r) => match action.task {
        ClearFailures => Forgives(host: h, name: work.resources[r].name)
        Delete => Forgets(host: h, name: work.resources[r].name)
        ClearHistory => Forgets(host: h, name: work.resources[r].name)
        Cancel => Ends(host: h, job: jobOf(work, r, "monitor", action.key))
        task => Runs(host: h, job: jobOf(work, r, called(task), action.key))
      }
    }
  }
}

/// As agents call it.
fn called(task: Task): text = match task {
  Start => "start"
  Stop => "stop"
  Promote => "promote"
  Demote => "demote"
  Notify => "notify"
  MigrateTo => "migrate_to"
  MigrateFrom => "migrate_from"
  Reload => "reload-agent"
  _ => "monitor"
}

const patience: int = 20_000

fn jobOf(work: Work, r: int, task: text, key: Key): Job {
  let resource = work.resources[r]
  let entry = work.cib.resources[resource.entry]
  let asked = time(valuesOf(work, r, task, key.interval), "timeout", patience)
  return Job(
    name: resource.name,
    number: if resource.unique then resource.number else None,
    class: entry.class,
    provider: entry.provider,
    type: entry.type,
    task: task,
    interval: key.interval,
    timeout: if asked > 0 then asked else patience,
    expected: if task == "monitor" then watched(resource, key.interval) else 0,
    notifies: if task == "notify" then Some(key) else None
  )
}

/// The exit code of a monitor when all is well: of a probe that nothing runs.
fn watched(resource: Resource, interval: int): int {
  if interval == 0 { return 7 }
  let role = match first([o.role for o in resource.operations where o.name == "monitor" and o.interval == interval]) {
    Some(role) => role
    None => 0
  }
  return if role == promoted then 8 else if role == stopped then 7 else 0
}
