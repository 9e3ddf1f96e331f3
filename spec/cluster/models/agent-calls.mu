/// Agents that act only on the calls that they understand (`cluster/agent-calls`).

use policy/ocf: exitNotRunning, exitOk, statusDone, taskDemote, taskMonitor, taskPromote, taskStart, taskStop
use cluster/agent-calls: activeRecordAfter, addressesActiveInstance
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/messages: AgentExited, Cluster, CompareParameters, ParametersCompared, Planned, CallDue, RunAgent
use cluster/outcomes: AgentResult
use cluster/properties: SoundPlans
use cluster/replication: Replicator
use cluster/models/abstract-ring: DaemonExited, Rooms, Ordered
use cluster/models/cibs: bare, promotable, redefined, sized
use cluster/models/migration: migrating
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest
use cluster/models/editor: Editor, PromptDisk
use policy/state: started
use cluster/models/agents: labelIn
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: ControllerRules, suspects, isAdmitting
use cluster/models/room-port: RoomPort

/// The label of the parameters selects an instance. A call without any acts on the default one, which belongs to someone else.
machine Instances {
  state {
    /// The labels in the CIB of the latest transition, and in the record that the runtime keeps.
    planned: text = ""
    recorded: text? = None
    active: set<text> = {}
    /// The tasks that have changed each instance.
    tasks: map<text, set<text>> = {}
  }
  on Planned(cluster) { planned := labelIn(cluster) }
  on CompareParameters(job) {
    emit ParametersCompared(job, change: if recorded == Some(planned) then Same else Restarting)
  }
  on RunAgent(job) {
    emit CallDue(job)
    let label = if addressesActiveInstance(job) then recorded ?? planned else planned
    if job.task == taskStart { active := active + { label } }
    if job.task == taskStop { active := active - { label } }
    if job.task != taskMonitor { tasks[label] := (get(tasks, label) ?? {}) + { job.task } }
    let code = if job.task == taskMonitor and label not in active then exitNotRunning else exitOk
    match activeRecordAfter(job.task, job.interval, statusDone, code, recorded != None) {
      Remember => recorded := Some(label)
      Forget => recorded := None
      Keep => ignore "the record stays"
    }
    emit AgentExited(job, ending: AgentResult(status: statusDone, code: code, at: 0))
  }
}

stack Parameterised = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Instances, Console

/// A promoted instance is deleted. The CIB then has no parameters for its demotion.
model PromotedDeleted of ControllerRules {
  nodes members: 1 of Parameterised {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: promotable(redefined(sized(1), "test"), false), comparesPlans: false },
    Console { base: bare(1) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Command(wish in { Replace }) at members <= 1
  }
  monitors SoundPlans
  always covers:
    forall n in members, o in room:
      isAdmitting(n, o, { d.receiver for d in inFlight(Ordered) })
        implies forall m in members: m.Instances.active == {} or suspects(n, m.id, { "web": started })
  always ownResourceOnly: keys(1.tasks) subset { "test" }
  sometimes deleted: get(1.tasks, "test") == Some({ taskStart, taskPromote, taskDemote, taskStop })
  expect holds
}

/// The only resource is a fence device, and the defaults allow migration.
fn migratingDevice(inout given: Cluster) {
  given.cib.resources[0].class := "stonith"
  given := migrating(given)
}

/// The device's node shuts down. The gate would refuse its migration, and the node could never leave.
model DeviceMoves of ControllerRules {
  nodes members: 2 of Parameterised {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: migratingDevice(sized(2)), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    operator Command(wish in { Shutdown }) at { 1 } <= 1
  }
  monitors SoundPlans
  always covers:
    forall n in members, o in room:
      isAdmitting(n, o, { d.receiver for d in inFlight(Ordered) })
        implies forall m in members: m.Instances.active == {} or suspects(n, m.id, { "web": started })
  begins runs: 1.Instances.active != {} and forall n in members: n.idle
  sometimes moves: not 1.up and 2.Instances.active != {}
  expect holds
}
