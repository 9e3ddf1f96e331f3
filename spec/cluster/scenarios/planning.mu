/// What one controller executes for less common CIBs. Its agents end at once.

use policy/cib: ColocationConstraint, ColocationSide, Constraint, Operation, SetOrder
use policy/ocf: exitNotRunning, taskMigrateFrom, taskMonitor, taskStart, taskStop, taskPromote
use policy/state: stopped
use cluster/authority: unchallenged
use cluster/attribute-values: AttributeValue
use cluster/cleanup: CleanupRequest
use cluster/messages: Announce, CancelRecurring, Cluster, CommandSatellite, Execute, Planned
use cluster/migration: continuations
use cluster/steps: Step
use cluster/models/cibs: monitored, promotable, set, sized, value
use cluster/models/remote-world: besideSatellite
use cluster/models/scripted: ScriptedController, ScriptedRemoteNodes, firstRing, nextRing
use cluster/models/settling: startOrder
use cluster/scenarios/controller-rules: tasks
use cluster/scenarios/remote-executor: watching

/// Node 2 is a satellite, from which `web` is banned. The group of `db` may run there. `link` chooses a constraint between the two.
fn linked(link: int): Cluster {
  var cluster = monitored(besideSatellite(1)) with { hosts: { 2: 0, 1: 1 } }
  let web = besideSatellite(1).cib.resources[0]
  cluster.cib.resources :=
    cluster.cib.resources
      + [web with { name: "all", variant: Group, members: [2] }, web with { name: "db", parent: Some(1) }]
  let order = startOrder(0, 2)
  let near = ColocationConstraint(
    "near",
    ColocationSide(1, 0),
    ColocationSide(0, 0),
    score: 5,
    attribute: "#uname",
    influence: None
  )
  let links: list<list<Constraint>> = [
    [RscOrder(order)],
    [RscColocation(near)],
    [RscSetOrder(SetOrder(order, None, None, neighbours: true))],
    []
  ]
  cluster.cib.constraints := cluster.cib.constraints + links[link]
  return cluster
}

fn withoutOperations(inout given: Cluster) { given.cib.resources[0].operations := [] }

scenario "in a satellite's grace period, only resources that no constraint links to it are handled" on ScriptedController {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(linked(0), {}, unchallenged) at 1
  run SatellitesSupported at 1
  settle for 1s
  run Proceed(without: { 2 }) at 1
  settle for 1s
  run Reconfigured(linked(1), {}) at 1
  run Proceed(without: { 2 }) at 1
  run Reconfigured(linked(2), {}) at 1
  run Proceed(without: { 2 }) at 1
  settle for 1s
  expect 1.services == {}
  run Reconfigured(linked(3), {}) at 1
  run Proceed(without: { 2 }) at 1
  settle for 1s
  expect 1.services == { "web" } and emitted(CommandSatellite) == [] and 1.fencing == {}
  run RemoteLost(9) at 1
  run Reconfigured(withoutOperations(linked(3)), {}) at 1
  run Proceed(without: { 2 }) at 1
  expect size(emitted(CancelRecurring)) == 1
}

/// Two instances of a unique clone fit on the node.
fn twoUnique(): Cluster {
  var cluster = promotable(sized(1), false)
  let two = value("2", None, None) with { score: Some(2), number: Some(2) }
  cluster.cib.resources[0].meta := set(
    { "globally-unique": value("true", Some(true), None), "clone-max": two, "clone-node-max": two }
  )
  return cluster
}

scenario "the instances of a unique clone have their own histories, and a refresh probes them all" on ScriptedController {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(twoUnique(), {}, unchallenged) at 1
  settle for 1s
  expect { e.job.number for e in emitted(Execute) where e.job.task == taskStart } == { Some(0), Some(1) }
  run ApplyRequest(CleanUp(CleanupRequest(refresh: true)), from: 1) at 1
  expect tasks(emitted(Execute)) == [taskMonitor, taskMonitor]
}

/// A red node is left, and a monitor without a timeout checks that `web` stays stopped.
fn withHealthStrategy(): Cluster {
  var cluster = sized(1)
  cluster.cib.settings := set({ "node-health-strategy": value("migrate-on-red", None, None) }) + cluster.cib.settings
  cluster.cib.resources[0].operations := [
    Operation(taskMonitor, 1_000, role: stopped, values: { "timeout": value("0", None, Some(0)) }, blocks: [])
  ]
  return cluster
}

scenario "an agent's health attribute stops a resource, which is then watched as stopped" on ScriptedController {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(withHealthStrategy(), {}, unchallenged) at 1
  settle for 1s
  run AttributesChanged({ 1: { "#health-disk": AttributeValue("red", value("red", None, None), health: true) } }) at 1
  settle for 1s
  expect 1.stops == ["web"] and [e.job for e in emitted(Execute)] == [watching() with { expected: exitNotRunning }]
}

scenario "an attribute that nothing reads causes no plan" on ScriptedController {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(sized(1), {}, unchallenged) at 1
  settle for 1s
  run AttributesChanged({ 1: { "lag": AttributeValue("1", value("1", None, None)) } }) at 1
  expect emitted(Planned) == []
}

base model FailingPromotions of ScriptedController {
  nodes { Trials { broken: { taskPromote } } }
}

scenario "the pause before another promotion ends with a new transition or ring" on FailingPromotions {
  run Regular(firstRing, { 1 }) at 1
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Synchronized(promotable(sized(1), false), {}, unchallenged) at 1
  settle for 10s
  expect 1.promotions == 5
  run Reconfigured(promotable(sized(1), false), {}) at 1
  settle for 15s
  expect 1.promotions == 6
  run Regular(nextRing, { 1 }) at 1
  settle for 1min
  expect emitted(Announce) == []
}

scenario "members agree on overdue satellites only if the CIB has any" on ScriptedRemoteNodes {
  run Regular(firstRing, { 1 }) at 1
  run Synchronized(sized(1), {}, unchallenged) at 1
  expect emitted(Announce) == []
  run SatellitesExpected({ 2 }, unclean: { 2 }, acting: false, wait: 20s, redefined: false) at 1
  run SwitchedOffLate(3) at 1
  expect 1.overdue == None and 1.awaited == { 2 } and 1.switchedOff == {}
  settle for 1min
  expect no a in emitted(Announce): a.msg is GracePeriodOver(_, _)
  // A satellite that has been fenced is overdue no longer.
  run SatellitesExpected({ 2 }, unclean: { 2 }, acting: true, wait: 20s, redefined: false) at 1
  run Announced(GracePeriodOver(firstRing, { 2 }), from: 1) at 1
  expect 1.overdue == Some({ 2 })
  run SatellitesExpected({ 2 }, unclean: {}, acting: true, wait: 20s, redefined: false) at 1
  expect 1.overdue == Some({})
}

fn operation(task: text, name: text, host: int): Step =
  Step(command: RunOperation(host, watching() with { task: task, name: name }), action: 0, after: {}, begun: false)

scenario "only the stop on its source continues a migration after an abort" on ScriptedController {
  expect continuations(
    {
      1: operation(taskStop, "web", 0),
      2: operation(taskStop, "web", 1),
      3: operation(taskStop, "db", 0),
      4: operation(taskStart, "web", 0)
    },
    watching() with { task: taskMigrateFrom },
    Some(0)
  )
    == { 1 }
}
