/// The result of the scheduler as crm_simulate shows it: the transition graph, the scores and the reasons, with names for indices.

use policy/actions/causes: Cause
use policy/assign/node-scores: reasonsOf
use policy/models/cibs: cibOf
use policy/models/facts: Fact
use policy/scheduler: Transition, schedule
use policy/state: SchedulerState, ScoreReason, Task

/// An action of the graph. Intervals are in seconds.
type PlannedAction =
  | Do(task: Task, name: text, node: text)
  // a pseudo-action, for which no agent runs
  | Pseudo(task: Task, name: text)
  | Every(interval: int, name: text, node: text)
  | Cancels(interval: int, name: text, node: text)
  // a notification; the node of a pseudo-action is ""
  | Notice(moment: text, about: Task, name: text, node: text)
  // an action of no resource, such as fencing
  | OnNode(task: Task, node: text)
  | Unfence(node: text)
  | DelayedFence(node: text, delay: int)

/// Each action of a graph, with its inputs.
type Plan = map<PlannedAction, set<PlannedAction>>

/// Why an action is required or cannot run. `Due` names the action of another resource as required, unrunnable or unmigratable.
type PlanReason = Because(name: text, cause: Cause) | Due(name: text, how: text, other: text, task: Task)

/// The graph of exactly these actions, in which each is an input of the next one in its chain.
fn chains(all: list<list<PlannedAction>>): Plan {
  var plan: Plan = {}
  for chain in all {
    for i in indices(
      chain
    ) { plan[chain[i]] := (get(plan, chain[i]) ?? {}) + toSet(drop(take(chain, i), max(0, i - 1))) }
  }
  return plan
}

/// The instances of a clone are told apart only by their nodes.
fn planOf(transition: Transition): Plan {
  var plan: Plan = {}
  for synapse in transition.synapses {
    let action = planned(transition.work, synapse.action)
    plan[action] :=
      (get(plan, action) ?? {}) + { planned(transition.work, a) for a in synapse.inputs + synapse.missing }
  }
  return plan
}

fn planned(work: SchedulerState, a: int): PlannedAction {
  let action = work.actions[a]
  let key = action.key
  let node = if action.node is Some(h) then work.nodes[h].name else ""
  let name = ownerName(work, a)
  if action.delay > 0 { return DelayedFence(node, action.delay) }
  if action.resource == None {
    return if key.qualifier == "on" then Unfence(node) else OnNode(action.task, node)
  }
  if key.notifiedTask is Some(about) { return Notice(key.qualifier, about, name, node) }
  if action.task == Cancel { return Cancels(key.interval div 1_000, name, node) }
  if key.interval > 0 { return Every(key.interval div 1_000, name, node) }
  return if action.pseudo then Pseudo(action.task, name) else Do(action.task, name, node)
}

/// The resource of an action, or else its node.
fn ownerName(work: SchedulerState, a: int): text =
  if work.actions[a].resource is Some(r) then work.resources[r].name
  else if work.actions[a].node is Some(h) then work.nodes[h].name
  else ""

fn planReason(work: SchedulerState, name: text, cause: Cause): PlanReason = match cause {
  ByRequired(a) => Due(name, "required", ownerName(work, a), work.actions[a].task)
  ByUnrunnable(a) => Due(name, "unrunnable", ownerName(work, a), work.actions[a].task)
  ByUnmigratable(a) => Due(name, "unmigratable", ownerName(work, a), work.actions[a].task)
  _ => Because(name, cause)
}

/// The scores with which each primitive was assigned: those of its allowed nodes, instance after instance, unless all are 0.
fn finalScores(work: SchedulerState): map<text, list<int>> {
  var all: map<text, list<int>> = {}
  for r, scores in { s.resource: s.scores for s in work.scoreSnapshots where s.variant == Primitive } {
    let name = work.resources[r].name
    all[name] := (get(all, name) ?? []) + [score ?? 0 for score in scores where score != None]
  }
  return { name: scores for name, scores in all where exists score in scores: score != 0 }
}

signal Schedule(facts: list<Fact>)

machine Planner {
  state {
    plan: Plan = {}
    /// The number of actions that run even if the transition is aborted.
    urgent: int = 0
    scores: map<text, list<int>> = {}
    /// The final promotion score of each instance that has a node.
    promotions: list<int> = []
    reasons: set<PlanReason> = {}
    /// The parts of the first resource's scores, as `muster policy --why` lists them.
    parts: list<ScoreReason> = []
  }
  on Schedule(facts) {
    let transition = schedule(cibOf(facts))
    let work = transition.work
    plan := planOf(transition)
    urgent := size([s for s in transition.synapses where work.actions[s.action].priority > 0])
    scores := finalScores(work)
    promotions := [choice.score for choice in work.promotionChoices where choice.node != None by choice.resource]
    parts := reasonsOf(work, 0)
    reasons := {}
    for a in indices(work.actions) {
      if work.actions[a].reason is Some(cause) {
        reasons := reasons + { planReason(work, ownerName(work, a), cause) }
      }
    }
  }
}

stack Planners = Planner

/// The model of the scenarios in policy/scenarios.
model Planning {
  nodes 1 of Planners
  world {
    operator Schedule(facts in { [Primitives(["a"])] }) at any node <= 1
  }
  sometimes starts: 1.plan == chains([[Do(Start, "a", "n1")]])
  expect holds
}
