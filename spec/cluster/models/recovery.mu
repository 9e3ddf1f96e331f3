/// Recovery hints under the real controller and scheduler, for a group of `base` and `service`, which depends on `base`.

use policy/ocf: taskSettle, taskStart, taskStop
use cluster/properties: SoundPlans, Activated, Deactivated
use policy/cib: ResourceEntry
use policy/values: Value
use cluster/cleanup: CleanupRequest
use cluster/recovery: RecoveryHint
use cluster/controller: Controller
use cluster/messages: Cluster, Announce, RunAgent, SettlingRequested, SubmitRequest
use cluster/executor: Executor
use cluster/replication: CibStore, Replicator
use cluster/models/cibs: trial, set, value
use cluster/models/abstract-ring: Rooms
use cluster/models/editor: ChangeCib, Editor, PromptDisk
use cluster/models/agents: Die, Ruin, Trials
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: ControllerRules
use cluster/models/room-port: RoomPort

/// An operator cleans up `base`, or puts the node into standby.
signal Forgive
signal StepBack

const threshold: int = 3

/// The hints that the agents have got, and the operator of their node.
machine HintLog {
  state {
    told: map<text, RecoveryHint> = {}
    /// Resources whose last hint announced a local start that has not been attempted yet.
    expecting: set<text> = {}
    deaths: int = 0
    isBaseActive: bool = false
  }
  on RunAgent(job, notice) {
    if job.task == taskStart { expecting := expecting - { job.name } }
    when notice is Some(n) else "the operation is not a stop"
    told[job.name] := n
    expecting := if n.planned == Local then expecting + { job.name } else expecting - { job.name }
  }
  on Activated(role) { isBaseActive := isBaseActive or role.resource == "base" }
  on Deactivated(role) { isBaseActive := isBaseActive and role.resource != "base" }
  on Die {
    if isBaseActive { deaths := deaths + 1 }
  }
  on Forgive {
    emit SubmitRequest(id: 1, order: CleanUp(CleanupRequest(resource: Some("base"), alone: true)))
  }
  on StepBack { emit ChangeCib(id: 2, change: InStandby(self)) }
}

stack GroupNode = RoomPort, CibStore, PromptDisk, Editor, Replicator, Records, Inheritance, Controller, Executor,
  Trials, HintLog

monitor Announcements {
  state {
    /// The nodes on which an agent has asked for a settling stop and may still get one.
    owed: set<Node> = {}
  }
  on SettlingRequested at node { owed := owed + { node } }
  on RunAgent(job, notice) at node {
    // R3: the number of recoveries left is between 0 and the migration threshold.
    assert withinThreshold: match notice {
      Some(n) => n.left ?? 0 >= 0 and n.left ?? 0 <= threshold
      None => true
    }
    // R4: every stop has a hint, and no other operation has one.
    assert onStopsOnly: (notice != None) == (job.task in { taskStop, taskSettle })
    // R5: only an agent that asked for it gets a settling stop, and only one for each abandoned restart.
    assert onlyIfAsked: job.task != taskSettle or job.name == "service" and node in owed
    if job.name == "service" and job.task in { taskSettle, taskStart } { owed := owed - { node } }
  }
  on Announce(msg) at node {
    // R5: a settling stop is not recorded in the CIB, so it cannot affect the scheduler.
    assert changesNothing: match msg {
      OperationResult(job, _) => job.task != taskSettle
      _ => true
    }
  }
}

fn grouped(): Cluster {
  let cib = trial(["a", "b"], false, [1_000])
  let member: ResourceEntry = cib.resources[0] with { parent: Some(0) }
  let tries: Value = value("3", None, None) with { score: Some(threshold), number: Some(threshold) }
  let resources = [
    member with { name: "group", variant: Group, parent: None, members: [1, 2], operations: [] },
    member with { name: "base", meta: set({ "migration-threshold": tries }) },
    member with { name: "service", operations: [] }
  ]
  return Cluster(source: "", cib: cib with { resources: resources }, hosts: { 1: 0, 2: 1 })
}

/// `base` dies until it reaches its migration threshold. `service` never fails, and gets the same hints as `base`.
model RecoveryCounts of ControllerRules {
  nodes members: 2 of GroupNode {
    RoomPort { room: 3, quorum: 2 },
    Controller { initial: grouped(), comparesPlans: false },
    Trials { main: "base" },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Die at { 1 } <= 3
  }
  monitors Announcements, SoundPlans
  begins runs: "service" in 1.services and forall n in members: n.steps == {}
  always countsDown:
    forall n in members: "base" in n.expecting implies n.told["base"].left == Some(threshold - n.deaths)
  always inherited:
    forall n in members:
      n.deaths == 1 and "service" in n.expecting implies n.told["service"].left == Some(threshold - 1)
  sometimes movesOn:
    "service" in 2.services and get(1.told, "service") == Some(RecoveryHint(planned: Elsewhere, left: Some(0)))
  expect holds
}

/// A restart of `base` may fail too, and operators interfere. The agent of `service` asks for settling stops.
model RecoverySettles of ControllerRules {
  nodes members: 2 of GroupNode {
    RoomPort { room: 3, quorum: 2 },
    Controller { initial: grouped(), comparesPlans: false },
    Trials { main: "base", settling: { "service" } },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Die at { 1 } <= 3
    operator Ruin at { 1 } <= 1
    operator Forgive at { 1 } <= 1
    operator StepBack at { 1 } <= 1
    faults <= 3
  }
  monitors Announcements, SoundPlans
  begins runs: "service" in 1.services and forall n in members: n.steps == {}
  fair weak deliver
  fair strong timers
  /// R1: when the cluster is idle, the agent is not waiting for an announced start.
  always notLeftWaiting:
    forall n in members: n.steps == {} and not n.aborted and n.running == {} implies "service" not in n.expecting
  /// R2: an announced start is eventually attempted or withdrawn.
  leadsTo keptOrTakenBack: "service" in 1.expecting ~> "service" not in 1.expecting
  /// Once the group is banned from the node, the agent is notified, unless an operator makes the node eligible again.
  leadsTo hearsOfGivingUp:
    exists f in 1.own.failures: f.count >= threshold
    ~> 1.own.failures == [] or "service" in keys(1.told) and 1.told["service"].planned != Local
  sometimes movesOn: "service" in 2.services
  expect holds
}

/// Shows the gap without settling stops: `service` is stopped for a restart, the start of `base` fails, and no later action informs the
/// agent of `service`.
model RecoveryHole of RecoverySettles {
  nodes members: 2 of GroupNode {
    RoomPort { room: 3, quorum: 2 },
    Controller { initial: grouped(), comparesPlans: false },
    Trials { main: "base" },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Die at { 1 } <= 1
    operator Forgive at { 1 } <= 0
    operator StepBack at { 1 } <= 0
  }
  expect violated notLeftWaiting in 34 steps
}
