/// Examples for the clauses of `cluster/gate` that need other clusters or actions than those of cluster/models/gate. Each pairs a refusal
/// with the nearest case that is admitted.

use policy/cib: Location
use policy/ocf: exitError, exitInvalidParameter, exitNotInstalled, exitNotRunning, exitOk, statusDone, taskDemote,
  taskMigrateFrom, taskMigrateTo, taskMonitor, taskPromote, taskStart, taskStop
use policy/scores: infinity
use cluster/gate: GateView, Refusal, refusalOf
use cluster/gate/memory: emptyMemory, rememberDoubts, rememberOperation, rememberTransition
use policy/state: promoted, started, stopped
use cluster/cleanup: CleanupRequest, afterCleanup
use cluster/gate/confirmation: Objection, applyConfirmation, objectionTo
use cluster/gate/role-reports: RoleReport, rolesOfAbsent, rolesOfMember
use cluster/gate/roles: RoleBasis, RoleRecord, afterBeginning, afterHistory, expectingArrival, instanceIn, recordOf,
  setRecord
use cluster/messages: Cluster, RoleConfirmation, booleanValue
use cluster/migration: Route, withMigrationRoute
use cluster/outcomes: AgentResult, Job, emptyHistory, historyOf, nodeHistoryOf, withAgentResult, withPendingOperation
use cluster/peers: Absence, asLost, asOnline, asShutDown, withNodeHistory
use cluster/models/cibs: frozen, preferring, promotable, set, sized, ticketed, value, withOnFail, withOption,
  withQuorumPolicy, withResourceOption
use cluster/models/migration: migrating
use cluster/models/pairwise/features: numeric
use cluster/models/unowned: withReplica
use cluster/models/agents: probe

fn jobFor(task: text): Job = if task == taskMonitor then probe else probe with { task: task, expected: exitOk }

/// A quorate cluster that has found `web` stopped on all nodes.
fn probed(given: Cluster): GateView {
  let history = withAgentResult(emptyHistory, probe, AgentResult(status: statusDone, code: exitNotRunning, at: 0), true)
  let cib = given.cib with { quorate: true, nodes: [asOnline(n, history) for n in given.cib.nodes] }
  return GateView(cluster: given with { cib: cib }, rebooting: {}, excused: {}, memory: emptyMemory, roles: {})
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
  let i = instanceIn(job)
  var table = view.roles
  let mayArrive = exists slot in get(view.memory.unverified, job.name) ?? {}: slot.node == node
  let begun = afterBeginning(recordOf(table, node, i), task, mayArrive)
  setRecord(table, node, i, afterHistory(begun, historyOf(history, job), view.cluster.cib, true))
  if task == taskMigrateTo { setRecord(table, 2, i, expectingArrival(recordOf(table, 2, i))) }
  view.roles := table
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

fn firstRefreshed(inout view: GateView) {
  let node = view.cluster.cib.nodes[0]
  view.cluster.cib.nodes[0] := withNodeHistory(
    node,
    afterCleanup(nodeHistoryOf(node), CleanupRequest(refresh: true), None)
  )
}
fn reprobed(view: GateView, code: int): GateView = ran(firstRefreshed(view), 1, taskMonitor, Some(code))

fn claim(node: Node, role: int): RoleConfirmation =
  RoleConfirmation(resource: "web", number: None, node: node, role: role)
fn confirmed(inout view: GateView, role: int) {
  applyConfirmation(view.roles, claim(1, role), view.cluster)
}
fn objectionOn(view: GateView, node: Node): Objection? = objectionTo(claim(node, stopped), view.roles, view.cluster)

/// Whether node 3 is refused an action for the sake of this holder, and only because the gate has recorded its role.
fn isRemembered(view: GateView, task: text, holder: Node): bool =
  differ(
    refusalOf(view, 3, jobFor(task), 3),
    MayBeActiveOn({ holder }),
    refusalOf(view with { roles: view.roles - { holder } }, 3, jobFor(task), 3)
  )

/// Only the gate knows of this instance on node 2.
fn withNumbered(inout view: GateView, number: int) {
  let instance = instanceIn(probe) with { number: Some(number) }
  view.roles := { 2: { instance: RoleRecord(role: started, basis: FromResults) } }
}

fn reportOfThird(role: int, basis: RoleBasis): RoleReport =
  RoleReport(roles: { 3: { instanceIn(probe): RoleRecord(role: role, basis: basis) } }, mayHaveForgotten: false)

/// Whether node 1's record of the absent node 3 from ring 4 survives, if node 2 has none.
fn outweighs(seq: int, clean: bool): bool =
  rolesOfAbsent(
    { 1: reportOfThird(promoted, FromResults) },
    3,
    { 1: Absence(seq: 4, clean: false, active: []), 2: Absence(seq: seq, clean: clean, active: []) }
  )
    != {}

fn wrongRoleExamples(): set<text> {
  let clone = ran(running(withOnFail(promotable(sized(3), false), taskStop, 0, "block")), 3, taskStart, Some(exitOk))
  let primary = ran(clone, 1, taskPromote, Some(exitOk))
  let blocked = ran(reprobed(primary, exitError), 1, taskStop, Some(exitError))
  let plain = running(sized(3))
  let missing = reprobed(plain, exitNotInstalled)
  let leaving = ran(running(migrating(sized(3))), 1, taskMigrateTo, None)
  let unprobed = ran(
    running(withOption(promotable(sized(3), false), "enable-startup-probes", false)),
    1,
    taskPromote,
    Some(exitOk)
  )
  let examples = {
    "a failed probe and a blocked stop": isRemembered(blocked, taskPromote, 1),
    "a blocked stop after a demotion": verdict(
      ran(ran(primary, 1, taskDemote, Some(exitOk)), 1, taskStop, Some(exitError)),
      3,
      taskPromote
    )
      == None,
    "a missing agent": isRemembered(reprobed(primary, exitNotInstalled), taskPromote, 1)
      and isRemembered(missing, taskStart, 1),
    "rejected parameters": isRemembered(reprobed(plain, exitInvalidParameter), taskStart, 1),
    "an ignored recurring monitor": isRemembered(
      reprobed(probed(withOnFail(sized(3), taskMonitor, 1_000, "ignore")), exitError),
      taskStart,
      1
    ),
    "an ignored probe": isRemembered(
      reprobed(running(withOnFail(sized(3), taskMonitor, 0, "ignore")), exitError),
      taskStart,
      1
    ),
    "an ignored stop": verdict(
      ran(running(withOnFail(sized(3), taskStop, 0, "ignore")), 1, taskStop, Some(exitError)),
      3,
      taskStart
    )
      == None,
    "a refresh without probes": isRemembered(
      firstRefreshed(running(withOption(sized(3), "enable-startup-probes", false))),
      taskStart,
      1
    ),
    "a start of a promoted instance": differ(
      verdict(unprobed, 1, taskStart),
      WrongRole,
      verdict(firstRefreshed(unprobed), 1, taskStart)
    ),
    "requires=quorum": isRemembered(
      running(withResourceOption(sized(3), "requires", value("quorum", None, None))),
      taskStart,
      1
    ),
    "a missing agent after a migration": isRemembered(
      ran(
        ran(ran(leaving, 2, taskMonitor, Some(exitNotRunning)), 1, taskStop, Some(exitOk)),
        2,
        taskMonitor,
        Some(exitNotInstalled)
      ),
      taskStart,
      2
    ),
    "a number that is no longer configured": isRemembered(withNumbered(probed(sized(3)), 0), taskStart, 2),
    "an instance beyond clone-max": startOf(
      withNumbered(probed(withOption(twoOfThree(true), "enable-startup-probes", false)), 2),
      "web",
      Some(0)
    )
      == None,
    "a confirmation": objectionOn(blocked, 1) == None and verdict(confirmed(blocked, started), 3, taskPromote) == None,
    "a confirmation of too little": isRemembered(confirmed(missing, started), taskStart, 1)
      and verdict(confirmed(missing, stopped), 3, taskStart) == None,
    "a confirmation for a lost node": objectionOn(thirdLost(plain), 3) == Some(NodeUnaccountedFor),
    "a confirmation of a healthy resource": objectionOn(plain, 1) == Some(SeenInHigherRole),
    "a confirmation during a migration": objectionOn(leaving, 2) == Some(OperationInFlight),
    "records of an absent node": outweighs(3, true)
      and outweighs(4, false)
      and not outweighs(4, true)
      and not outweighs(5, false),
    "records of a member": rolesOfMember({ 1: reportOfThird(started, FromResults) }, 3, { "web" }) == {}
      and rolesOfMember({ 1: reportOfThird(started, ArrivalExpected) }, 3, { "web" }) != {}
  }
  return { name for name, right in examples where not right }
}

signal AskGate

machine GateExaminer {
  state {
    wrong: set<text>? = None
  }
  on AskGate { wrong := Some(wrongExamples() + wrongRoleExamples()) }
}

stack GateExaminers = GateExaminer

model GateRules {
  nodes 1 of GateExaminers
  world {
    operator AskGate at any node <= 1
  }
  always asSpecified: 1.wrong ?? {} == {}
  expect holds
}
