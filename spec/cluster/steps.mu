/// Converts the scheduler's transition graph to the steps that the controller executes. A step corresponds to a synapse of Pacemaker's
/// graph: an action, and the actions that must finish before it.

use policy/ocf: exitNotRunning, exitOk, exitPromoted, taskDemote, taskMigrateFrom, taskMigrateTo, taskMonitor,
  taskNotify, taskPromote, taskReloadAgent, taskStart, taskStop
use cluster/outcomes: Job, isActionEntry, isProbe, mayRun, nodeHistoryOf, outcomesOf, runs, showsFailure
use cluster/peers: isOnline
use policy/cib: Cib, OpHistoryEntry
use policy/unpack/failures: operationOptions
use policy/unpack/resources: promotedMax
use policy/scheduler: Transition, schedule
use policy/scores: infinity
use policy/state: Action, ActionKey, Resource, Task, SchedulerState, allNamed, promoted, stopped, topOf, unknown
use policy/values: durationValue

/// The action of a step. `host` is a node's index in the CIB.
type StepCommand as "Deed" =
  // A pseudo-action, which only orders other steps.
  | PseudoAction as "Passes"
  // Runs a resource operation.
  | RunOperation as "Runs"(host: int, job: Job)
  // Cancels a recurring operation.
  | CancelOperation as "Ends"(host: int, job: Job)
  // Clears a resource's fail counts.
  | ClearFailCount as "Forgives"(host: int, name: text)
  // Deletes a resource's history.
  | DeleteHistory as "Forgets"(host: int, name: text)
  // Fences the node, or unfences it if `action` is on.
  | FenceNode as "Fences"(host: int, action: text)
  // Completes the node's shutdown, after its resources have stopped.
  | ShutDownNode as "Releases"(host: int)

/// `action` is the action's index in the transition, or -1 for a probe that the controller added. `after` holds the ids of the steps
/// that must finish first.
type Step = { command as "deed": StepCommand, action: int, after: set<int>, begun: bool }

fn stepsOf(cib: Cib): map<int, Step> = stepsIn(runScheduler(cib))

/// Runs the scheduler.
fn runScheduler(cib: Cib): Transition = schedule(cib)

/// The steps of a transition by action index, without those that can never run.
fn stepsIn(transition: Transition): map<int, Step> {
  let never = unrunnableActions(transition)
  return {
    s.action: Step(
      command: stepCommandOf(transition.work, transition.work.actions[s.action]),
      action: s.action,
      after: toSet(s.inputs),
      begun: false
    )
    for s in transition.synapses
    where s.action not in never
  }
}

/// The actions that wait, directly or indirectly, for an action that is not in the graph.
fn unrunnableActions(transition: Transition): set<int> {
  var all: set<int> = {}
  var more = { s.action for s in transition.synapses where s.missing != [] }
  while more != {} limit size(transition.synapses) {
    all := all + more
    more := { s.action for s in transition.synapses where s.action not in all and exists a in s.inputs: a in all }
  }
  return all
}

/// Identifies an action independently of its index.
type Identity = { name: text, number: int?, key: ActionKey, host: int? }

/// The steps renumbered in the order of their `Identity`, so that execution does not depend on the order in which the scheduler created
/// the actions.
fn canonicalSteps(transition: Transition): map<int, Step> {
  let steps = stepsIn(transition)
  let order = [a for a in keys(steps) by identityOf(transition.work, transition.work.actions[a])]
  let numbers = { order[i]: i for i in indices(order) }
  return { numbers[a]: s with { after: { numbers[b] for b in s.after where b in numbers } } for a, s in steps }
}

fn identityOf(work: SchedulerState, action: Action): Identity = match action.resource {
  Some(r) =>
    Identity(name: work.resources[r].name, number: work.resources[r].number, key: action.key, host: action.node)
  None => Identity(name: "", number: None, key: action.key, host: action.node)
}

/// The notifications and pseudo-actions of infinite priority, which run even after an abort. As in Pacemaker, a clone's instances are
/// still notified of completed actions. This matters because agents often abort transitions by setting promotion scores.
fn unabortable(steps: map<int, Step>, work: SchedulerState): set<int> =
  {
    id
    for id, s in steps
    where id >= 0
      and (s.command == PseudoAction or taskOf(s) == taskNotify)
      and work.actions[s.action].priority == infinity
  }

/// The operations in flight, with their host indices mapped by `moves` after the CIB's node list has changed.
fn withHostsRemapped(steps: map<int, Step>, moves: map<int, int>): map<int, Step> {
  var kept: map<int, Step> = {}
  for id, step in steps {
    if step.command is RunOperation(h, job) and step.begun and h in keys(moves) {
      kept[id] := step with { command: RunOperation(host: moves[h], job: job) }
    }
  }
  return kept
}

fn hostOf(step: Step): int? = match step.command {
  RunOperation(h, _) => Some(h)
  FenceNode(h, _) => Some(h)
  _ => None
}
fn taskOf(step: Step): text = match step.command {
  RunOperation(_, job) => job.task
  _ => ""
}
fn inFlight(steps: map<int, Step>): list<Step> = [s for _, s in steps where s.begun and s.command is RunOperation(_, _)]

/// Orders each promotion after all probes of its resource. The scheduler does so for starts, but not for the promotion of an instance
/// that is already running. A probe may find another promoted instance on a node whose daemon has restarted.
fn promotingAfterProbes(steps: map<int, Step>): map<int, Step> =
  {
    id: match s.command {
      RunOperation(_, job) where job.task == taskPromote =>
        s with { after: s.after + { p for p, other in steps where probedResource(other) == Some(job.name) } }
      _ => s
    }
    for id, s in steps
  }
/// Orders each promotion after the demotions of its resource on other nodes. The scheduler, like Pacemaker's, omits that for a cloned group
/// of which only the first members are promoted.
fn promotingAfterDemotions(inout steps: map<int, Step>) {
  for id, s in steps {
    if s.command is RunOperation(h, job) and job.task == taskPromote {
      let demotions = { d for d, other in steps where demotesElsewhere(other, job.name, h) }
      let missing = if demotions == {} then {} else demotions - withPredecessors(steps, { id })
      if missing != {} { steps[id].after := s.after + (missing - withSuccessors(steps, { id })) }
    }
  }
}
fn demotesElsewhere(step: Step, name: text, host: int): bool = match step.command {
  RunOperation(h, job) => job.task == taskDemote and job.name == name and h != host
  _ => false
}

/// The recurring monitors that expect a resource to run where the graph leaves it stopped. After a broken migration, the scheduler may
/// match two instances of an anonymous clone to the same resource on a node, and stop only one of them.
fn monitorsOfStopped(steps: map<int, Step>): set<int> {
  var stopping: set<Placed> = {}
  var starting: set<Placed> = {}
  var monitors: map<int, Placed> = {}
  for id, s in steps {
    if s.command is RunOperation(h, job) {
      let placed = Placed(host: h, name: job.name, number: job.number)
      if job.task == taskStop { stopping := stopping + { placed } }
      if job.task in { taskStart, taskMigrateFrom } { starting := starting + { placed } }
      if job.interval > 0 and job.expected != exitNotRunning { monitors[id] := placed }
    }
  }
  return { id for id, placed in monitors where placed in stopping and placed not in starting }
}
type Placed = { host: int, name: text, number: int? }

/// The resource that a step probes, if it is a probe.
fn probedResource(step: Step): text? = match step.command {
  RunOperation(_, job) where isProbe(job) => Some(job.name)
  _ => None
}

/// The steps `some`, and all steps that wait for them directly or indirectly.
fn withSuccessors(steps: map<int, Step>, some: set<int>): set<int> {
  var all = some
  var more = some
  while more != {} limit size(steps) {
    more := { id for id, s in steps - all where s.after meets more }
    all := all + more
  }
  return all
}

/// The steps `some`, and all steps that they wait for directly or indirectly.
fn withPredecessors(steps: map<int, Step>, some: set<int>): set<int> {
  var all = some
  var more = some
  while more != {} limit size(steps) {
    var before: set<int> = {}
    for id in more { before := before + steps[id].after }
    more := { id for id in before - all where id in steps }
    all := all + more
  }
  return all
}

/// The steps `some` and all that they wait for, followed by the notifications that report their completion.
fn necessaryFor(steps: map<int, Step>, some: set<int>): map<int, Step> {
  let kept = withPredecessors(steps, some)
  let reports = { id for id, s in steps where isPseudoOrPostNotification(s) }
  return steps - withSuccessors(steps, keys(steps) - kept - reports)
}
fn isPseudoOrPostNotification(step: Step): bool = match step.command {
  RunOperation(_, job) => match job.notifies {
    Some(key) => key.qualifier == "post"
    None => false
  }
  other => other == PseudoAction
}

/// Removes unsafe starts in a partition without quorum under `no-quorum-policy=freeze` or `demote`. The
/// scheduler recovers resources that are active in the partition, and counts a failed probe as active. But such a resource may be running
/// on an unfenced node outside the partition, so it is only stopped.
fn withoutUnsafeRecoveries(steps: map<int, Step>, work: SchedulerState): map<int, Step> {
  let policy = work.options.noQuorumPolicy
  if work.options.quorate or not (policy == Freeze or policy == DemoteAll) { return steps }
  return
    steps
      - withSuccessors(
        steps,
        {
          id
          for id, s in steps
          where match s.command {
            RunOperation(_, job) =>
              job.task == taskStart
                and exists n in work.cib.nodes:
                  exists h in nodeHistoryOf(n).histories: h.name == job.name and isDoubtful(h.entries)
            _ => false
          }
        }
      )
}
fn isDoubtful(outcomes: list<OpHistoryEntry>): bool = mayRun(outcomes) and not runs(outcomes)

/// The steps that clear existing fail counts, and can begin at once. The scheduler still places resources by those counts, so its graph may
/// stop a resource that the next one would leave alone. These steps therefore run first, and the rest of the graph is discarded.
fn clearingsIn(steps: map<int, Step>, cib: Cib): map<int, Step> =
  {
    id: s
    for id, s in steps
    where match s.command {
      ClearFailCount(h, name) =>
        s.after == {} and isOnline(cib.nodes[h]) and exists f in cib.nodes[h].failures: f.name == name
      _ => false
    }
  }

/// Whether a stop replaces a failed action whose fail count has been cleared. Until then its `on-fail` may keep the resource stopped.
fn endsClearedFailure(steps: map<int, Step>, cib: Cib): bool =
  exists _, s in steps:
    match s.command {
      RunOperation(h, job) where job.task == taskStop => hasClearedFailure(outcomesOf(nodeHistoryOf(cib.nodes[h]), job))
      _ => false
    }
fn hasClearedFailure(entries: list<OpHistoryEntry>): bool =
  (exists o in entries: isActionEntry(o) and showsFailure(o)) and no o in entries: o.isLastFailure

/// Whether a fencing erases a lost node's record of a failure, whose resource the graph leaves stopped or unpromoted.
fn fencesAwayFailure(steps: map<int, Step>, work: SchedulerState): bool {
  var names: set<text> = {}
  for _, s in steps {
    if s.command is FenceNode(h, _) and not isOnline(work.cib.nodes[h]) {
      names :=
        names
          + {
            one.name
            for one in nodeHistoryOf(work.cib.nodes[h]).histories
            where exists o in one.entries: showsFailure(o)
          }
    }
  }
  return
    exists name in names:
      forall r in allNamed(work, name):
        work.resources[r].assignedNode == None
          or work.resources[topOf(work, r)].promotable and not isFullyPromoted(work, name)
}

/// For each host, the action of the fencing step that has begun.
fn fencingIn(steps: map<int, Step>): map<int, text> {
  var actions: map<int, text> = {}
  for _, step in steps {
    if step.command is FenceNode(h, action) and step.begun { actions[h] := action }
  }
  return actions
}

/// The steps that can begin. A graph can contain a cycle: unfencing waits for a stop, which waits for a probe, which waits for the
/// unfencing. If no step is unblocked or in progress, the unfencing goes first, or else the probes. Neither activates a resource.
fn readySteps(steps: map<int, Step>): list<int> {
  let next = [id for id, s in steps where isUnblocked(steps, s)]
  if next != [] or exists _, s in steps: s.begun { return next }
  let unfencing = [
    id
    for id, s in steps
    where s.command is FenceNode(_, "on") and no _, other in steps & s.after: other.command is FenceNode(_, _)
  ]
  if unfencing != [] { return unfencing }
  return [id for id, s in steps where probedResource(s) != None]
}

/// Whether a step has not begun and its predecessors have finished. A shutdown also waits for the node's probes and monitors, which may
/// find a resource to stop.
fn isUnblocked(steps: map<int, Step>, s: Step): bool =
  not s.begun
    and (no id in s.after: id in steps)
    and match s.command {
      ShutDownNode(h) => no _, other in steps: hostOf(other) == Some(h) and taskOf(other) == taskMonitor
      _ => true
    }

fn stepCommandOf(work: SchedulerState, action: Action): StepCommand {
  if action.pseudo { return PseudoAction }
  return match action.node {
    None => PseudoAction
    Some(h) => match action.resource {
      None =>
        if action.task == Fence
          then FenceNode(host: h, action: if action.key.qualifier == "on" then "on" else work.options.fenceAction)
        else if action.task == Shutdown then ShutDownNode(host: h)
        else PseudoAction
      Some(r) => match action.task {
        ClearFailures => ClearFailCount(host: h, name: work.resources[r].name)
        Delete => DeleteHistory(host: h, name: work.resources[r].name)
        ClearHistory => DeleteHistory(host: h, name: work.resources[r].name)
        Cancel => CancelOperation(host: h, job: jobOf(work, r, taskMonitor, action.key))
        task => RunOperation(host: h, job: jobOf(work, r, agentActionOf(task), action.key))
      }
    }
  }
}

/// The name of the agent's action for a task.
fn agentActionOf(task: Task): text = match task {
  Start => taskStart
  Stop => taskStop
  Promote => taskPromote
  Demote => taskDemote
  Notify => taskNotify
  MigrateTo => taskMigrateTo
  MigrateFrom => taskMigrateFrom
  Reload => taskReloadAgent
  _ => taskMonitor
}

/// The default timeout of an operation, in milliseconds.
const defaultOperationTimeout: int = 20_000

fn jobOf(work: SchedulerState, r: int, task: text, key: ActionKey): Job {
  let resource = work.resources[r]
  let entry = work.cib.resources[resource.entry]
  let asked = durationValue(operationOptions(work, r, task, key.interval), "timeout", defaultOperationTimeout)
  return Job(
    name: resource.name,
    number: if resource.unique then resource.number else None,
    class: entry.class,
    provider: entry.provider,
    type: entry.type,
    task: task,
    interval: key.interval,
    timeout: if asked > 0 then asked else defaultOperationTimeout,
    expected: if task == taskMonitor then expectedExitCode(resource, key.interval) else exitOk,
    notifies: if task == taskNotify then Some(key) else None
  )
}

/// The expected exit code of a monitor, according to its role. A probe expects a stopped resource.
fn expectedExitCode(resource: Resource, interval: int): int {
  if interval == 0 { return exitNotRunning }
  let role = match first([o.role for o in resource.operations where o.name == taskMonitor and o.interval == interval]) {
    Some(role) => role
    None => unknown
  }
  return if role == promoted then exitPromoted else if role == stopped then exitNotRunning else exitOk
}

/// Whether a transition stops an instance of a promotable clone beyond `clone-max`. While that instance is active, its node's promotion
/// score applies to no other instance, so only a further transition can promote one that takes its place.
fn stopsSurplusInstance(transition: Transition): bool {
  let work = transition.work
  return
    exists s in transition.synapses:
      work.actions[s.action].task == Stop
        and match work.actions[s.action].resource {
          Some(r) => work.resources[r].removed and work.resources[topOf(work, r)].promotable
          None => false
        }
}

/// Whether an action probes a resource that has promotion scores. The scheduler ignores the score of a node until the resource has been
/// probed there, so a graph with that probe may start an instance that only a further transition promotes.
fn revealsPromotionScore(command: StepCommand, cib: Cib): bool = match command {
  RunOperation(h, job) => isProbe(job) and exists score in cib.nodes[h].promotions: score.name == job.name
  _ => false
}

/// Whether a further transition may promote an instance after this action. The graph that recovers a failed instance may not.
fn mayEnablePromotion(command: StepCommand, cib: Cib): bool =
  revealsPromotionScore(command, cib)
    or match command {
      RunOperation(h, job) where exists score in cib.nodes[h].promotions: score.name == job.name =>
        startsAfterFailure(command, cib)
      _ => false
    }

fn startsAfterFailure(command: StepCommand, cib: Cib): bool = match command {
  RunOperation(h, job) where job.task == taskStart =>
    exists o in outcomesOf(nodeHistoryOf(cib.nodes[h]), job): isActionEntry(o) and showsFailure(o)
  _ => false
}

/// Whether an action is of a promotable clone. Constraints can make its instances eligible without any promotion score.
fn isOfPromotable(command: StepCommand, work: SchedulerState): bool = match command {
  RunOperation(_, job) =>
    exists r in indices(work.resources):
      work.resources[r].name == job.name and work.resources[topOf(work, r)].promotable
  _ => false
}

/// Whether an action starts an instance of a clone whose promoted roles the scheduler has all assigned. No further transition is needed
/// then. It would return the role to a node whose promotion has failed, and so interrupt the service after every such failure.
fn startsBesidePromoted(command: StepCommand, work: SchedulerState): bool = match command {
  RunOperation(_, job) where job.task == taskStart => isFullyPromoted(work, job.name)
  _ => false
}

fn isFullyPromoted(work: SchedulerState, name: text): bool {
  let chosen = {
    r
    for r in indices(work.resources)
    where work.resources[r].name == name and work.resources[r].nextRole == promoted
  }
  return exists r in chosen: size(chosen) >= promotedMax(work, topOf(work, r))
}
