/// One transition of a cluster: the scheduler's plan, and the result of executing it. Every action succeeds unless an injected fault
/// affects it.

use policy/ocf: exitError, exitOk, statusDone, taskDemote, taskMigrateFrom, taskMigrateTo, taskNotify, taskReloadAgent,
  taskStart, taskStop
use cluster/outcomes: historyOf, isActionEntry, withReloadDue, AgentResult, Job, NodeHistory, withAgentResult,
  withPendingOperation, withFailuresCleared, withoutHistory, isProbe, nodeHistoryOf, runs, sorted, withoutMonitor
use cluster/peers: asFenced, asOnline, withNodeHistory
use cluster/steps: StepCommand, Step, readySteps, stepsIn
use policy/cib: Cib, History, Promotion
use policy/scheduler: Transition, schedule
use policy/unpack/nodes: isSatellite
use policy/state: SchedulerState
use policy/values: merged, emptyContext, boolValue
use survival/fencer: Fencer, confirms
use survival/situation: Defect, ClusterState, withNodeFlag, kindOf, updateQuorumAndDc
use survival/survey: Survey, surveyOf

/// The steps of a transition. A plan depends on the CIB alone, so it can be cached. The plan of a quiescent cluster has no steps.
type Plan = { steps: map<int, Step>, survey: Survey }

/// A resource on a node.
type ResourceOnNode as "Copy" = { name: text, host: int }

/// A request to fence a node, or with `on` to unfence it.
type FencingRequest as "Request" = { host: int, on: bool }

/// The result of a transition. `done` lists the executed actions in order, `unanswered` the requests that no device could perform, and
/// `failed` the defects that made an operation fail. `reloadsDue` lists the resources that migrated instead of reloading.
type TransitionResult as "Round" = {
  cluster as "at": ClusterState,
  done: list<StepCommand>,
  unanswered: set<FencingRequest>,
  failed: set<Defect>,
  reloadsDue: set<text>
}

fn planOf(cib: Cib): Plan {
  let transition = schedule(cib)
  return planWith(
    { id: withGuestFencing(transition.work, id, s) for id, s in executableSteps(transition) },
    transition.work
  )
}

fn planWith(steps: map<int, Step>, work: SchedulerState): Plan {
  let quiescent = forall _, s in steps: not changesState(s.command)
  return Plan(steps: if quiescent then {} else steps, survey: surveyOf(work, quiescent))
}

/// The steps that can be executed. In an invalid transition, some steps wait for an action that is not in the graph, or for each other.
/// Those are omitted.
fn executableSteps(transition: Transition): map<int, Step> {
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
fn withGuestFencing(work: SchedulerState, id: int, step: Step): Step {
  let action = work.actions[id]
  return
    if action.task == Fence and action.pseudo then step with { command: ShutDownNode(host: action.node ?? 0) } else step
}

/// Whether an action changes the state of the cluster.
fn changesState(action: StepCommand): bool = match action {
  PseudoAction => false
  RunOperation(_, job) => job.task != taskNotify
  _ => true
}

/// The number of transitions after which a cluster is assumed never to become quiescent. It allows for a start attempt on each node.
fn maxTransitions(cib: Cib): int = 12 + 2 * size(cib.nodes)

/// Executes each step after its predecessors. A failed operation aborts the transition. Failed fencing blocks only the steps that wait
/// for it. Unfencing fails only if, in addition, some device is unresponsive.
fn executePlan(given: ClusterState, plan: Plan, fencer: Fencer): TransitionResult {
  var result = TransitionResult(cluster: given, done: [], unanswered: {}, failed: {}, reloadsDue: {})
  var left = plan.steps
  var stuck: set<int> = {}
  var ready = nextIn(left, stuck)
  while ready != {} and result.failed == {} limit 100_000 {
    for id in ready {
      match left[id].command {
        FenceNode(h, fenceAction) where not confirms(fencer, result.cluster, h)
          and (fenceAction != "on" or result.cluster.unresponsive != {}) => {
          stuck := stuck + { id }
          result.unanswered := result.unanswered + { FencingRequest(host: h, on: fenceAction == "on") }
        }
        action => {
          if changesState(action) { applyAction(result, action, plan.survey) }
        }
      }
    }
    left := left - ready
    ready := nextIn(left, stuck)
  }
  return result
}

/// The steps that begin next. Only a plan of Muster's controller can have a cycle, which `readySteps` breaks.
fn nextIn(left: map<int, Step>, stuck: set<int>): set<int> {
  let ready = readyIn(left, stuck)
  return if ready == {} and stuck == {} then toSet(readySteps(left)) else ready
}

/// The steps in `left` that have no predecessor in `left` or `stuck`.
fn readyIn(left: map<int, Step>, stuck: set<int>): set<int> {
  let open = keys(left) + stuck
  return { id for id, s in left where no a in s.after: a in open }
}

/// Executes one action, and records its result.
fn applyAction(inout result: TransitionResult, action: StepCommand, survey: Survey) {
  result.done := append(result.done, action)
  let cluster = result.cluster
  match action {
    PseudoAction => ignore "there is nothing to do"
    RunOperation(h, job) => {
      let defect = Defect(name: job.name, host: h, task: taskOf(job))
      let known = withInstanceNumber(historyAt(cluster, h), job with { task: defect.task })
      if defect in cluster.defects {
        result.cluster := applyFailure(cluster, h, known, survey)
        result.failed := result.failed + { defect }
      } else if job.task != taskMigrateTo {
        result.cluster := applySuccess(cluster, h, known, survey)
        // A running instance has whatever promotion score its agent gives it.
        if job.task == taskReloadAgent {
          for n in indices(
            cluster.cib.nodes
          ) { result.cluster.cib.nodes[n].promotions := cluster.cib.nodes[n].promotions }
        }
        if job.task == taskMigrateFrom and job.name in result.reloadsDue {
          result.cluster := storeHistory(result.cluster, h, withReloadDue(historyAt(result.cluster, h), known))
        }
      } else if isReloadDue(historyOf(sorted(historyAt(cluster, h)), known)) {
        result.reloadsDue := result.reloadsDue + { job.name }
      }
    }
    CancelOperation(h, job) => result.cluster := storeHistory(
      cluster,
      h,
      withoutMonitor(sorted(historyAt(cluster, h)), withInstanceNumber(historyAt(cluster, h), job))
    )
    ClearFailCount(h, name) => result.cluster := storeHistory(
      cluster,
      h,
      withFailuresCleared(historyAt(cluster, h), name)
    )
    DeleteHistory(h, name) => result.cluster := storeHistory(cluster, h, withoutHistory(historyAt(cluster, h), name))
    FenceNode(h, fenceAction) => result.cluster :=
      if fenceAction == "on" then applyUnfencing(cluster, h) else applyFencing(cluster, h)
    ShutDownNode(h) => result.cluster := applyFencing(cluster, h)
  }
}

/// The task under which an operation is recorded. A live migration and a reload leave the same state as a start.
fn taskOf(job: Job): text = if job.task == taskMigrateFrom or job.task == taskReloadAgent then taskStart else job.task

/// The instances that were stopped or demoted. A live migration does not count as an interruption.
fn interrupted(done: list<StepCommand>): set<ResourceOnNode> {
  var stoppedOrDemoted: set<ResourceOnNode> = {}
  var migrated: set<ResourceOnNode> = {}
  for action in done {
    match action {
      RunOperation(h, job) where job.task == taskStop or job.task == taskDemote => stoppedOrDemoted :=
        stoppedOrDemoted + { ResourceOnNode(name: job.name, host: h) }
      RunOperation(h, job) where job.task == taskMigrateTo => migrated :=
        migrated + { ResourceOnNode(name: job.name, host: h) }
      _ => ignore "the action interrupts no resource"
    }
  }
  return stoppedOrDemoted - migrated
}

// ------------------------------------------------------------------ the operation history of nodes

/// A node's operation history.
fn historyAt(cluster: ClusterState, h: int): NodeHistory = nodeHistoryOf(cluster.cib.nodes[h])

/// Records a whole operation, from its beginning to its result.
fn withOperation(history: NodeHistory, job: Job, ending: AgentResult, fatal: bool): NodeHistory =
  withAgentResult(withPendingOperation(sorted(history), job), job, ending, fatal)

/// Replaces a node's operation history. A remote or guest node is also marked as online.
fn storeHistory(inout cluster: ClusterState, h: int, history: NodeHistory) {
  let node = cluster.cib.nodes[h]
  cluster.cib.nodes[h] :=
    if kindOf(node) == "cluster" or isSatellite(node) then withNodeHistory(node, history) else asOnline(node, history)
}

/// Gives an operation the instance number under which the node records its resource. Older Pacemaker versions numbered the instances of
/// anonymous clones too.
fn withInstanceNumber(history: NodeHistory, job: Job): Job {
  if job.number != None { return job }
  let mine = [h for h in history.histories where h.name == job.name]
  return match first([h for h in mine where runs(h.entries)] + mine) {
    Some(h) => job with { number: h.number }
    None => job
  }
}

/// Records that a node was fenced. The reboot removes its defects. Only corosync nodes and satellites stay down until a `NodeBack` event.
fn applyFencing(inout cluster: ClusterState, h: int) {
  cluster.defects := { d for d in cluster.defects where d.host != h }
  let node = withNodeFlag(
    asFenced(cluster.cib.nodes[h]),
    "#node-unfenced",
    false
  ) with { promotions: get(cluster.permanentScores, h) ?? [] }
  if kindOf(node) == "cluster" or isSatellite(node) {
    cluster.cib.nodes[h] := node
    cluster.lostNodes := cluster.lostNodes + { h }
    updateQuorumAndDc(cluster)
  } else {
    cluster.cib.nodes[h] := withNodeFlag(node, "#fenced", kindOf(node) == "remote")
  }
}

fn applyUnfencing(inout cluster: ClusterState, h: int) {
  cluster.cib.nodes[h] := withNodeFlag(
    withNodeFlag(cluster.cib.nodes[h], "#node-unfenced", true),
    "#device-changed",
    false
  )
}

/// Records a successful operation, with its effects on remote nodes and promotion scores.
fn applySuccess(given: ClusterState, h: int, job: Job, survey: Survey): ClusterState {
  let history = historyAt(given, h)
  let found =
    isProbe(job)
      and exists one in history.histories: one.name == job.name and one.number == job.number and runs(one.entries)
  let ending = AgentResult(status: statusDone, code: if found then exitOk else job.expected, at: given.cib.now)
  let cluster = storeHistory(given, h, withOperation(keepingReload(history, job), job, ending, true))
  if job.task == taskStop { return withdrawPromotionScore(cluster, h, job) }
  if job.task != taskStart { return cluster }
  if job.type == "remote" { return connectRemote(cluster, job.name) }
  return match get(survey.services, job.name) {
    Some(s) where s.promotable => setPromotionScore(cluster, h, job)
    _ => cluster
  }
}

fn isReloadDue(history: History): bool =
  history.changedSinceStart == Some(Reloadable)
    or exists o in history.entries: isActionEntry(o) and o.parameters == Reloadable

/// A demotion replaces a reload in its transition, and replaces the entry that showed the change. The reload is still due afterwards.
fn keepingReload(own: NodeHistory, job: Job): NodeHistory {
  let history = historyOf(own, job)
  if job.task != taskDemote or no o in history.entries: isActionEntry(o) and o.parameters == Reloadable {
    return own
  }
  return withReloadDue(own, job)
}

/// Marks the remote node of this name as online.
fn connectRemote(inout cluster: ClusterState, name: text) {
  for h in indices(cluster.cib.nodes) {
    let node = cluster.cib.nodes[h]
    if node.name == name {
      cluster.cib.nodes[h] := withNodeFlag(asOnline(node, nodeHistoryOf(node)), "#fenced", false)
    }
  }
}

/// Removes the promotion score of an instance that stops. A negative or permanent score remains.
fn withdrawPromotionScore(inout cluster: ClusterState, h: int, job: Job) {
  cluster.cib.nodes[h].promotions := [
    p
    for p in cluster.cib.nodes[h].promotions
    where p.name != job.name or p.number != job.number or p.score < 0 or p.name in cluster.permanentlyScored
  ]
}

const defaultPromotionScore: int = 5

/// Gives a starting instance a promotion score, as its agent would, but no higher than any other instance's positive score. An instance
/// in a container may set the score on the container's host, so it is set on all nodes.
fn setPromotionScore(inout cluster: ClusterState, h: int, job: Job) {
  var score = defaultPromotionScore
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
fn applyFailure(cluster: ClusterState, h: int, job: Job, survey: Survey): ClusterState {
  let fatal =
    job.task == taskStop or boolValue(merged(cluster.cib.settings, emptyContext), "start-failure-is-fatal", true)
  let history = withOperation(
    historyAt(cluster, h),
    job,
    AgentResult(status: statusDone, code: exitError, at: cluster.cib.now),
    fatal
  )
  return storeHistory(
    cluster,
    h,
    if fatal then history else withFailCount(history, job.name, max(1, survey.services[job.name].threshold))
  )
}

fn withFailCount(history: NodeHistory, name: text, count: int): NodeHistory =
  history with { failures: [if f.name == name then f with { count: count } else f for f in history.failures] }
