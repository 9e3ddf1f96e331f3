/// Examples for the clauses of `cluster/gate` that need other clusters or actions than those of cluster/models/gate. Each pairs a refusal
/// with the nearest case that is admitted.

use policy/cib: Location
use policy/ocf: exitError, exitNotInstalled, exitNotRunning, exitOk, statusDone, taskDemote, taskMigrateFrom,
  taskMigrateTo, taskMonitor, taskPromote, taskStart, taskStop
use policy/scores: infinity
use cluster/gate: GateView, Refusal, refusalOf
use cluster/gate/memory: emptyMemory, rememberDoubts, rememberOperation, rememberTransition
use cluster/messages: Cluster, booleanValue
use cluster/migration: Route, withMigrationRoute
use cluster/outcomes: AgentResult, Job, emptyHistory, nodeHistoryOf, withAgentResult, withPendingOperation
use cluster/peers: asLost, asOnline, asShutDown, withNodeHistory
use cluster/models/cibs: frozen, preferring, promotable, set, sized, ticketed, value, withOption, withQuorumPolicy,
  withResourceOption
use cluster/models/migration: migrating
use cluster/models/pairwise/features: numeric
use cluster/models/unowned: withReplica
use cluster/models/world: probe

fn jobFor(task: text): Job = if task == taskMonitor then probe else probe with { task: task, expected: exitOk }

/// A quorate cluster that has found `web` stopped on all nodes.
fn probed(given: Cluster): GateView {
  let history = withAgentResult(emptyHistory, probe, AgentResult(status: statusDone, code: exitNotRunning, at: 0), true)
  let cib = given.cib with { quorate: true, nodes: [asOnline(n, history) for n in given.cib.nodes] }
  return GateView(cluster: given with { cib: cib }, rebooting: {}, excused: {}, memory: emptyMemory)
}

/// Records an operation, which is pending if it has no exit code. A migration goes to node 2.
fn ran(inout view: GateView, node: Node, task: text, code: int?) {
  let h = view.cluster.hosts[node]
  let job = jobFor(task)
  rememberOperation(view.memory, view.cluster, job, if task == taskMigrateTo then 2 else node)
  var history = withPendingOperation(nodeHistoryOf(view.cluster.cib.nodes[h]), job)
  if task == taskMigrateTo {
    history := withMigrationRoute(history, job, Route(source: "a", target: "b"), view.cluster.cib)
  }
  if code is Some(exit) {
    history := withAgentResult(history, job, AgentResult(status: statusDone, code: exit, at: 0), true)
  }
  view.cluster.cib.nodes[h] := withNodeHistory(view.cluster.cib.nodes[h], history)
}
fn running(given: Cluster): GateView = ran(probed(given), 1, taskStart, Some(exitOk))

fn thirdLost(inout view: GateView) {
  view.cluster.cib.nodes[2] := asLost(view.cluster.cib.nodes[2])
}
fn thirdShutDown(inout view: GateView) {
  view.cluster.cib.nodes[2] := asShutDown(view.cluster.cib.nodes[2])
}
fn thirdUnprobed(inout view: GateView) {
  view.cluster.cib.nodes[2] := asOnline(view.cluster.cib.nodes[2], emptyHistory)
}
fn withTicket(inout view: GateView, standby: bool) {
  view.cluster.cib.tickets := { "shop": standby }
}
fn inDoubt(inout view: GateView) {
  rememberDoubts(view.memory, view.cluster.cib, { "web" }, { 1, 2 })
}

/// Node 3 and the quorum are lost, and a transition has stopped or demoted `web` on node 1.
fn recovering(inout view: GateView, task: text, newcomers: set<Node>) {
  thirdLost(view)
  view.cluster.cib.quorate := false
  rememberTransition(view.memory, view.cluster, newcomers)
  ran(view, 1, task, Some(exitOk))
}

/// Node 3 is a satellite, for which `web` has a location.
fn located(score: int, discovery: text): Cluster {
  var cluster = preferring(sized(3), 0, "c")
  cluster.cib.nodes[2].permanent := cluster.cib.nodes[2].permanent + set({ "#satellite": booleanValue(true) })
  if cluster.cib.constraints[0] is RscLocation(l) {
    let location: Location = l with { score: score, discovery: discovery }
    cluster.cib.constraints := [RscLocation(location)]
  }
  return cluster
}
fn twoOfThree(unique: bool): Cluster {
  var cluster = promotable(sized(3), false)
  cluster.cib.resources[0].meta := set({ "clone-max": numeric(2), "globally-unique": booleanValue(unique) })
  return cluster
}

fn verdict(view: GateView, node: Node, task: text): Refusal? =
  refusalOf(view, node, jobFor(task), if task == taskMigrateTo then 2 else node)
fn startOf(view: GateView, name: text, number: int?): Refusal? =
  refusalOf(view, 1, jobFor(taskStart) with { name: name, number: number }, 1)

/// A refusal, the one that is expected, and the verdict on the case that must be admitted.
fn differ(refused: Refusal?, expected: Refusal, admitted: Refusal?): bool =
  refused == Some(expected) and admitted == None

fn wrongExamples(): set<text> {
  let plain = probed(sized(3))
  let guest = running(migrating(sized(3)))
  let master = ran(running(promotable(sized(3), false)), 2, taskStart, Some(exitOk))
  let needing = probed(ticketed(sized(3), "stop"))
  let banned = probed(located(-infinity, "always"))
  let held = running(frozen(sized(3)))
  let unfenced = ran(
    running(withOption(promotable(sized(3), false), "stonith-enabled", false)),
    2,
    taskStart,
    Some(exitOk)
  )
  let examples = {
    "another agent": differ(
      refusalOf(plain, 1, jobFor(taskStart) with { type: "Other" }, 1),
      NotConfigured,
      verdict(plain, 1, taskStart)
    ),
    "an instance beyond clone-max": startOf(probed(twoOfThree(true)), "web", Some(2)) == Some(NotConfigured),
    "a promotion of a primitive": differ(
      verdict(guest, 1, taskPromote),
      NotConfigured,
      verdict(master, 1, taskPromote)
    ),
    "no allow-migrate": differ(
      verdict(running(sized(3)), 1, taskMigrateTo),
      NotMigratable,
      verdict(guest, 1, taskMigrateTo)
    ),
    "a migration with a ticket": verdict(
      withTicket(running(migrating(ticketed(sized(3), "stop"))), false),
      1,
      taskMigrateTo
    )
      == Some(NotMigratable),
    "a failed first half": differ(
      verdict(ran(guest, 1, taskMigrateTo, Some(exitError)), 2, taskMigrateFrom),
      NoMigrationToComplete,
      verdict(ran(guest, 1, taskMigrateTo, Some(exitOk)), 2, taskMigrateFrom)
    ),
    "an offline node": differ(
      verdict(thirdShutDown(plain), 3, taskStart),
      NodeUnavailable,
      verdict(thirdShutDown(plain), 1, taskStart)
    ),
    "a rebooting node": verdict(plain with { rebooting: { 1 } }, 1, taskStart) == Some(NodeUnavailable),
    "a banned satellite": differ(
      verdict(banned, 3, taskStart),
      NodeUnavailable,
      verdict(probed(located(0, "exclusive")), 3, taskStart)
    ),
    "a pending stop": verdict(ran(guest, 1, taskStop, None), 1, taskStart) == Some(ActionPending),
    "a promotion without a start": verdict(master, 3, taskPromote) == Some(WrongRole),
    "a ticket on standby": differ(
      verdict(withTicket(needing, true), 1, taskStart),
      WithoutTicket("shop"),
      verdict(withTicket(needing, false), 1, taskStart)
    ),
    "a granted ticket": startOf(withTicket(probed(withReplica(sized(3))), false), "replica", None)
      == Some(TicketIsGranted("shop")),
    "a failed probe without quorum": differ(
      verdict(recovering(ran(held, 1, taskMonitor, Some(exitError)), taskStop, {}), 1, taskStart),
      WithoutQuorum,
      verdict(recovering(held, taskStop, {}), 2, taskStart)
    ),
    "a promotion under demote": verdict(
      recovering(
        ran(running(withQuorumPolicy(promotable(sized(3), false), "demote")), 1, taskPromote, Some(exitOk)),
        taskDemote,
        {}
      ),
      1,
      taskPromote
    )
      == Some(WithoutQuorum),
    "a newcomer": differ(
      verdict(recovering(held, taskStop, { 2 }), 2, taskStart),
      WithoutQuorum,
      verdict(recovering(held, taskStop, { 1 }), 1, taskStart)
    ),
    "a further instance without quorum": differ(
      verdict(recovering(running(frozen(twoOfThree(false))), taskStart, {}), 2, taskStart),
      MayBeActiveOn({ 1 }),
      verdict(running(twoOfThree(false)), 2, taskStart)
    ),
    "a lost node": differ(
      verdict(thirdLost(plain), 1, taskStart),
      MayBeActiveOn({ 3 }),
      verdict(thirdLost(probed(withResourceOption(sized(3), "requires", value("quorum", None, None)))), 1, taskStart)
    ),
    "a satellite in its grace period": differ(
      verdict(thirdLost(plain) with { excused: { 3 } }, 1, taskStart),
      MayBeActiveOn({ 3 }),
      verdict(thirdLost(banned) with { excused: { 3 } }, 1, taskStart)
    ),
    "an unprobed node": differ(
      verdict(thirdUnprobed(plain), 1, taskStart),
      MayBeActiveOn({ 3 }),
      verdict(thirdUnprobed(probed(located(0, "never"))), 1, taskStart)
    ),
    "a resource in a container": verdict(
      thirdUnprobed(probed(withResourceOption(sized(3), "#container", numeric(0)))),
      1,
      taskStart
    )
      == None,
    "a failed probe": differ(
      verdict(ran(plain, 2, taskMonitor, Some(exitError)), 1, taskStart),
      MayBeActiveOn({ 2 }),
      verdict(ran(plain, 2, taskMonitor, Some(exitNotInstalled)), 1, taskStart)
    ),
    "a probe before the fencing of a possible source": differ(
      verdict(thirdShutDown(ran(thirdLost(inDoubt(plain)), 2, taskMonitor, Some(exitNotRunning))), 1, taskStart),
      MayBeActiveOn({ 2 }),
      verdict(ran(inDoubt(plain), 2, taskMonitor, Some(exitNotRunning)), 1, taskStart)
    ),
    "the ends of a failed migration": differ(
      verdict(ran(running(twoOfThree(false)), 1, taskMigrateTo, Some(exitError)), 3, taskStart),
      MayBeActiveOn({ 1, 2 }),
      verdict(ran(running(twoOfThree(false)), 1, taskMigrateTo, None), 3, taskStart)
    ),
    "a failed demotion": differ(
      verdict(ran(master, 1, taskDemote, Some(exitError)), 2, taskPromote),
      MayBeActiveOn({ 1 }),
      verdict(ran(master, 1, taskDemote, Some(exitOk)), 2, taskPromote)
    ),
    "a failed stop after a failed demotion": differ(
      verdict(ran(ran(unfenced, 1, taskDemote, Some(exitError)), 1, taskStop, Some(exitError)), 2, taskPromote),
      MayBeActiveOn({ 1 }),
      verdict(ran(unfenced, 1, taskStop, Some(exitError)), 2, taskPromote)
    )
  }
  return { name for name, right in examples where not right }
}

signal AskGate

machine GateExaminer {
  state {
    wrong: set<text>? = None
  }
  on AskGate { wrong := Some(wrongExamples()) }
}

stack GateExaminers = GateExaminer

model GateRules {
  nodes 1 of GateExaminers
  world {
    operator AskGate at any node <= 1
  }
  always asSpecified: 1.wrong ?? {} == {}
  expect holds, distinct 2
}
