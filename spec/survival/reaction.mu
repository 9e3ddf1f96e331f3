/// One transition of a cluster: the scheduler's plan, and the result of executing it. Every action succeeds unless an injected fault
/// affects it.

use cluster/outcomes: AgentResult, Job, NodeHistory, withAgentResult, withFailuresCleared, withoutHistory, isProbe,
  nodeHistoryOf, runs, sorted, withoutMonitor
use cluster/peers: asFenced, asOnline, withNodeHistory
use cluster/steps: StepCommand, Step, stepsIn
use policy/cib: Cib, Promotion
use policy/scheduler: Transition, schedule
use policy/unpack/nodes: isSatellite
use policy/state: Work
use policy/values: merged, nobody, truth
use survival/fencer: Fencer, confirms
use survival/situation: Defect, Situation, flagged, kindOf, recounted
use survival/survey: Survey, surveyOf

/// The steps of a transition. A plan depends on the CIB alone, so it can be cached. The plan of a quiescent cluster has no steps.
type Plan = { steps: map<int, Step>, survey: Survey }

/// A resource on a node.
type Copy = { name: text, host: int }

/// A request to fence a node, or with `on` to unfence it.
type Request = { host: int, on: bool }

/// The result of a transition. `done` lists the executed actions in order, `unanswered` the requests that no device could perform, and
/// `failed` the defects that made an operation fail.
type Round = { at: Situation, done: list<StepCommand>, unanswered: set<Request>, failed: set<Defect> }

fn planOf(cib: Cib): Plan {
  let transition = schedule(cib)
  let steps = { id: withGuests(transition.work, id, s) for id, s in feasible(transition) }
  let quiescent = forall _, s in steps: not changes(s.command)
  return Plan(steps: if quiescent then {} else steps, survey: surveyOf(transition.work, quiescent))
}

/// The steps that can be executed. In an invalid transition, some steps wait for an action that is not in the graph, or for each other.
/// Those are omitted.
fn feasible(transition: Transition): map<int, Step> {
  let all = stepsIn(transition)
  let stuck = { s.action for s in transition.synapses where s.missing != [] }
  var left = all - stuck
  var ready = readyIn(left, stuck)
  while ready != {} limit 100_000 {
    left := left - ready
    ready := readyIn(left, stuck)
  }
  return all - stuck - keys(left)
}

/// The fencing of a guest node is only a pseudo-action in the graph, but all resources on the guest have stopped by then. The step is
/// changed to record that.
fn withGuests(work: Work, id: int, step: Step): Step {
  let action = work.actions[id]
  return
    if action.task == Fence and action.pseudo then step with { command: ShutDownNode(host: action.host ?? 0) } else step
}

/// Whether an action changes the state of the cluster.
fn changes(action: StepCommand): bool = match action {
  PseudoAction => false
  RunOperation(_, job) => job.task != "notify"
  _ => true
}

/// The number of transitions after which a cluster is assumed never to become quiescent. It allows for a start attempt on each node.
fn mostRounds(cib: Cib): int = 12 + 2 * size(cib.nodes)

/// Executes each step after its predecessors. A failed operation aborts the transition. Failed fencing blocks only the steps that wait
/// for it.
fn carriedOut(given: Situation, plan: Plan, fencer: Fencer): Round {
  var result = Round(at: given, done: [], unanswered: {}, failed: {})
  var left = plan.steps
  var stuck: set<int> = {}
  var ready = readyIn(left, stuck)
  while ready != {} and result.failed == {} limit 100_000 {
    for id in ready {
      match left[id].command {
        FenceNode(h, fenceAction) where not confirms(fencer, result.at, h)
          and (fenceAction != "on" or result.at.silent != {}) => {
          stuck := stuck + { id }
          result.unanswered := result.unanswered + { Request(host: h, on: fenceAction == "on") }
        }
        action => {
          if changes(action) { did(result, action, plan.survey) }
        }
      }
    }
    left := left - ready
    ready := readyIn(left, stuck)
  }
  return result
}

/// The steps in `left` that have no predecessor in `left` or `stuck`.
fn readyIn(left: map<int, Step>, stuck: set<int>): set<int> {
  let open = keys(left) + stuck
  return { id for id, s in left where no a in s.after: a in open }
}

/// Executes one action, and records its result.
fn did(inout result: Round, action: StepCommand, survey: Survey) {
  result.done := append(result.done, action)
  let cluster = result.at
  match action {
    PseudoAction => ignore "there is nothing to do"
    RunOperation(h, job) => {
      let defect = Defect(name: job.name, host: h, task: taskOf(job))
      let known = recorded(ownAt(cluster, h), job with { task: defect.task })
      if defect in cluster.defects {
        result.at := broke(cluster, h, known, survey)
        result.failed := result.failed + { defect }
      } else if job.task != "migrate_to" {
        result.at := succeeded(cluster, h, known, survey)
      }
    }
    CancelOperation(h, job) => result.at := knowing(
      cluster,
      h,
      withoutMonitor(sorted(ownAt(cluster, h)), recorded(ownAt(cluster, h), job))
    )
    ClearFailCount(h, name) => result.at := knowing(cluster, h, withFailuresCleared(ownAt(cluster, h), name))
    DeleteHistory(h, name) => result.at := knowing(cluster, h, withoutHistory(ownAt(cluster, h), name))
    FenceNode(h, fenceAction) => result.at := if fenceAction == "on" then admitted(cluster, h) else gone(cluster, h)
    ShutDownNode(h) => result.at := gone(cluster, h)
  }
}

/// The task under which an operation is recorded. A live migration and a reload leave the same state as a start.
fn taskOf(job: Job): text = if job.task == "migrate_from" or job.task == "reload-agent" then "start" else job.task

/// The instances that were stopped or demoted. A live migration does not count as an interruption.
fn interrupted(done: list<StepCommand>): set<Copy> {
  var stoppedOrDemoted: set<Copy> = {}
  var migrated: set<Copy> = {}
  for action in done {
    match action {
      RunOperation(h, job) where job.task == "stop" or job.task == "demote" => stoppedOrDemoted :=
        stoppedOrDemoted + { Copy(name: job.name, host: h) }
      RunOperation(h, job) where job.task == "migrate_to" => migrated := migrated + { Copy(name: job.name, host: h) }
      _ => ignore "the action interrupts no resource"
    }
  }
  return stoppedOrDemoted - migrated
}

// ------------------------------------------------------------------ the operation history of nodes

fn ownAt(cluster: Situation, h: int): NodeHistory = nodeHistoryOf(cluster.cib.nodes[h])

/// Replaces a node's operation history. A remote or guest node is also marked as online.
fn knowing(inout cluster: Situation, h: int, history: NodeHistory) {
  let node = cluster.cib.nodes[h]
  cluster.cib.nodes[h] :=
    if kindOf(node) == "cluster" or isSatellite(node) then withNodeHistory(node, history) else asOnline(node, history)
}

/// Gives an operation the instance number under which the node records its resource. Older Pacemaker versions numbered the instances of
/// anonymous clones too.
fn recorded(history: NodeHistory, job: Job): Job {
  if job.number != None { return job }
  let mine = [h for h in history.histories where h.name == job.name]
  return match first([h for h in mine where runs(h.outcomes)] + mine) {
    Some(h) => job with { number: h.number }
    None => job
  }
}

/// Records that a node was fenced. The reboot removes its defects. Only corosync nodes and satellites stay down until a `NodeBack` event.
fn gone(inout cluster: Situation, h: int) {
  cluster.defects := { d for d in cluster.defects where d.host != h }
  let node = flagged(asFenced(cluster.cib.nodes[h]), "#node-unfenced", false) with { promotions: [] }
  if kindOf(node) == "cluster" or isSatellite(node) {
    cluster.cib.nodes[h] := node
    cluster.away := cluster.away + { h }
    recounted(cluster)
  } else {
    cluster.cib.nodes[h] := flagged(node, "#fenced", kindOf(node) == "remote")
  }
}

fn admitted(inout cluster: Situation, h: int) {
  cluster.cib.nodes[h] := flagged(flagged(cluster.cib.nodes[h], "#node-unfenced", true), "#device-changed", false)
}

/// Records a successful operation, with its effects on remote nodes and promotion scores.
fn succeeded(given: Situation, h: int, job: Job, survey: Survey): Situation {
  let history = ownAt(given, h)
  let found =
    isProbe(job)
      and exists one in history.histories: one.name == job.name and one.number == job.number and runs(one.outcomes)
  let ending = AgentResult(status: 0, code: if found then 0 else job.expected, at: given.cib.now)
  let cluster = knowing(given, h, withAgentResult(sorted(history), job, ending, true))
  if job.task == "stop" { return withdrawn(cluster, h, job) }
  if job.task != "start" { return cluster }
  if job.type == "remote" { return connected(cluster, job.name) }
  return match get(survey.services, job.name) {
    Some(s) where s.promotable => wishing(cluster, h, job)
    _ => cluster
  }
}

/// Marks the remote node of this name as online.
fn connected(inout cluster: Situation, name: text) {
  for h in indices(cluster.cib.nodes) {
    let node = cluster.cib.nodes[h]
    if node.name == name {
      cluster.cib.nodes[h] := flagged(asOnline(node, nodeHistoryOf(node)), "#fenced", false)
    }
  }
}

/// Removes the promotion score of an instance that stops. A negative score remains.
fn withdrawn(inout cluster: Situation, h: int, job: Job) {
  cluster.cib.nodes[h].promotions := [
    p
    for p in cluster.cib.nodes[h].promotions
    where p.name != job.name or p.number != job.number or p.score < 0
  ]
}

const usualWish: int = 5

/// Gives a starting instance a promotion score, as its agent would, but no higher than any other instance's positive score. An instance
/// in a container may set the score on the container's host, so it is set on all nodes.
fn wishing(inout cluster: Situation, h: int, job: Job) {
  var score = usualWish
  for node in cluster.cib.nodes {
    score := min([score] + [p.score for p in node.promotions where p.name == job.name and p.score > 0])
  }
  for n in if kindOf(cluster.cib.nodes[h]) == "container" then indices(cluster.cib.nodes) else [h] {
    if no p in cluster.cib.nodes[n].promotions: p.name == job.name and (job.number == None or p.number == job.number) {
      cluster.cib.nodes[n].promotions := append(
        cluster.cib.nodes[n].promotions,
        Promotion(name: job.name, number: job.number, score: score)
      )
    }
  }
}

/// Records a failed operation. Unless start-failure-is-fatal, a start is retried until the migration-threshold is reached, and these
/// attempts are recorded at once. Without a threshold they are not counted, so that the state repeats.
fn broke(cluster: Situation, h: int, job: Job, survey: Survey): Situation {
  let fatal = job.task == "stop" or truth(merged(cluster.cib.settings, nobody), "start-failure-is-fatal", true)
  let history = withAgentResult(
    sorted(ownAt(cluster, h)),
    job,
    AgentResult(status: 0, code: 1, at: cluster.cib.now),
    fatal
  )
  return knowing(
    cluster,
    h,
    if fatal then history else withCount(history, job.name, max(1, survey.services[job.name].threshold))
  )
}

fn withCount(history: NodeHistory, name: text, count: int): NodeHistory =
  history with { failures: [if f.name == name then f with { count: count } else f for f in history.failures] }
