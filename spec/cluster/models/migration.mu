/// Live migration under faults. The guest travels over a network of its own, which works while the ring is partitioned.

use policy/ocf: exitError, exitNotRunning, exitOk, statusDone, taskExpect, taskMigrateFrom, taskMigrateTo, taskMonitor,
  taskReloadAgent, taskStart, taskStop
use cluster/properties: SoundPlans, PoweredOff, PoweredOn
use cluster/controller: Controller
use cluster/agent-calls: activeRecordAfter, addressesActiveInstance
use cluster/messages: Cluster, Planned, Execute, CallDue, RunAgent, AgentExited, CompareParameters, ParametersCompared,
  Reconfigured, Synchronized
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/outcomes: AgentResult, Job
use cluster/replication: Replicator
use cluster/models/cibs: set, sized, trial, value, preferring, withAddressAfter
use cluster/models/world: FragileDisk, Console, Command, OperatorRequest
use cluster/models/abstract-ring: Room, DaemonExited, Part, Overhear, Kill, Ordered
use cluster/models/editor: ChangeCib, Editor, PromptDisk
use policy/state: started
use cluster/models/agents: Fail, labelIn
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: ControllerRules, suspects, isAdmitting
use cluster/models/room-port: RoomPort

/// `definition` is the label of the call's parameters.
message GuestCall(job: Job, target: Node, definition: text)
message GuestResult(job: Job, code: int, definition: text)

/// Puts the node into standby. A model can bound it apart from another `Command`.
signal Evacuate
signal DeleteGuest

fn migrating(given: Cluster): Cluster =
  given with { cib: given.cib with { resourceDefaults: set({ "allow-migrate": value("true", Some(true), None) }) } }

/// Tracks where the guest really runs. After `Fail`, one half of a migration takes effect but reports a failure. A stop or a
/// probe with other parameters than those of the start does not find the guest.
machine Hypervisors {
  state {
    guests: set<Node> = {}
    unpowered: set<Node> = {}
    starts: int = 0
    startedAs: text = ""
    /// A start found the guest running, which the cluster did not know.
    overlooked: bool = false
    failing: bool = false
    reloaded: bool = false
  }
  on Fail { failing := true }
  on PoweredOff(machine) {
    guests := guests - { machine }
    unpowered := unpowered + { machine }
  }
  on PoweredOn(machine) { unpowered := unpowered - { machine } }
  on GuestCall(job, target, definition) from peer {
    when peer not in unpowered else "it has no power"
    let found = peer in guests and definition == startedAs
    var code = exitOk
    match job.task {
      t where t == taskStart => {
        overlooked := guests != {}
        guests := guests + { peer }
        starts := starts + 1
        startedAs := definition
      }
      t where t == taskReloadAgent => reloaded := true
      t where t == taskStop => if found { guests := guests - { peer } }
      t where t == taskMigrateTo => if peer in guests and target not in unpowered {
        guests := guests - { peer } + { target }
      } else {
        code := exitError
      }
      _ => code := if found then exitOk else exitNotRunning
    }
    if failing and job.task in { taskMigrateTo, taskMigrateFrom } {
      failing := false
      code := exitError
    }
    send GuestResult(job, code: code, definition: definition) to peer
  }
}

/// Calls the guest's agent, and keeps the record of `cluster/agent-calls` as the runtime does.
machine GuestAgent {
  config {
    room: Node
    /// The agent can reload its parameters, and finds the guest with any.
    reloads: bool = false
  }
  state {
    /// `address`, whose operations end at once, has been started here.
    startedAddress: bool = false
    target: Node = self
    /// The labels of the parameters in the CIB, in that of the latest transition, and in the record.
    configured: text = ""
    planned: text = ""
    recorded: text? = None
    /// The latest operation is a probe that the controller has added.
    reprobing: bool = false
  }
  timer copies(job: Job) = 1s

  on Synchronized(cluster) { configured := labelIn(cluster) }
  on Reconfigured(cluster) { configured := labelIn(cluster) }
  on Planned(transition, cluster) {
    let assigned = { r.assignedNode for r in transition.work.resources where r.name == "web" }
    target := first([n for n, h in cluster.hosts where Some(h) in assigned]) ?? self
    planned := labelIn(cluster)
  }
  on DeleteGuest {
    var without = migrating(sized(3))
    without.cib.resources := [r for r in without.cib.resources where r.name != "web"]
    emit ChangeCib(id: -10, change: Whole(without, changed: {}))
  }
  on Evacuate { emit Command(wish: Standby) }
  on Execute(job, action) { reprobing := job.task == taskMonitor and action < 0 }
  on CompareParameters(job) {
    emit ParametersCompared(
      job,
      change: if recorded == Some(configured) then Same else if config.reloads then Reloadable else Restarting
    )
  }
  on RunAgent(job) {
    emit CallDue(job)
    if job.name == "address" {
      startedAddress := startedAddress or job.task == taskStart
      emit AgentExited(job, ending: AgentResult(status: statusDone, code: job.expected, at: 0))
      return
    }
    let asRecorded = reprobing or addressesActiveInstance(job)
    let definition = if asRecorded then recorded ?? planned else planned
    match job.task {
      t where t == taskExpect => end(job, exitOk, definition)
      t where t == taskMigrateTo => arm copies(job)
      _ => send GuestCall(job, target: self, definition: if config.reloads then "" else definition) to config.room
    }
  }
  on copies(job) { send GuestCall(job, target: target, definition: planned) to config.room }
  on GuestResult(job, code, definition) { end(job, code, definition) }
  routine end(job: Job, code: int, definition: text) {
    match activeRecordAfter(job.task, job.interval, statusDone, code, recorded != None) {
      Remember => recorded := Some(definition)
      Forget => recorded := None
      Keep => ignore "the record stays"
    }
    reprobing := false
    emit AgentExited(job, ending: AgentResult(status: statusDone, code: code, at: 0))
  }
}

stack GuestHost = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, FenceScheduler, Fencer, Records, Inheritance,
  Controller, Executor, GuestAgent, Console
stack GuestRoom = Room, Hypervisors

/// The guest's node goes into standby.
model Migration of ControllerRules {
  nodes members: 3 of GuestHost {
    RoomPort { room: 4, quorum: 2 },
    Controller { initial: migrating(sized(3)), comparesPlans: false },
    GuestAgent { room: 4 },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of GuestRoom
  world {
    operator Command(wish in { Standby }) at 1 <= 1
  }
  monitors SoundPlans
  begins runs:
    (forall o in room: o.guests == { 1 })
      and forall a, b in members: a.up and a.Controller.phase == Acting and a.steps == {} and a.replica == b.replica
  always covers:
    forall n in members, o in room:
      isAdmitting(n, o, { d.receiver for d in inFlight(Ordered) })
        implies forall m in o.guests: suspects(n, m, { "web": started })
  always once: forall o in room: size(o.guests) <= 1 and not o.overlooked
  sometimes live: (forall o in room: o.guests == { 2 } and o.starts == 1) and forall n in members: n.steps == {}
  expect holds
}

/// The source is cut off at any point, and continues until it is fenced.
model MigrationSourceLost of Migration {
  world {
    gone after DaemonExited
    timers early <= 1
    operator Part(alone in { 1 }) at room <= 1
  }
  expect holds
}

model MigrationTargetLost of Migration {
  world {
    gone after DaemonExited
    operator Part(alone in { 2 }) at room <= 1
  }
  expect holds
}

/// A half of the migration reports a failure.
model MigrationFails of Migration {
  world {
    operator Fail at room <= 1
  }
  sometimes recovers: forall o in room: o.guests != {} and o.starts == 2
  expect holds
}

/// The ring breaks when only the source has seen the target's `expect` end. It begins a migration that no other node knows of.
model MigrationUnseen of Migration {
  world {
    gone after DaemonExited
    operator Overhear(alone in { 1 }) at room <= 1
    timers early <= 1
  }
  expect holds
}

/// The guest's parameters change at any point of a migration that may fail. Only the old ones find it on the target.
model MigrationRedefined of Migration {
  nodes members { Console { base: onStandby(migrating(sized(3))) } }
  world {
    operator Command(wish in { Redefine }) at 3 <= 1
    operator Evacuate at 1 <= 1
    operator Fail at room <= 1
  }
  always changeApplied:
    (forall n in members: n.up and n.idle and n.configured != "") implies forall o in room: o.startedAs != ""
  expect holds
}

/// The source is also cut off, so that the target may have to find the guest by a probe.
model MigrationRedefinedSourceLost of MigrationRedefined {
  world {
    gone after DaemonExited
    operator Part(alone in { 1 }) at room <= 1
    operator Fail at room <= 0
  }
  always changeApplied:
    (forall n in members: not n.up or n.idle and n.configured != "") implies forall o in room: o.startedAs != ""
  expect holds
}

/// The parameters change after a migration that only the source knows of, so only a repeated probe can find the guest.
model MigrationRedefinedUnseen of MigrationRedefinedSourceLost {
  world {
    operator Part(alone in { 1 }) at room <= 0
    operator Overhear(alone in { 1 }) at room <= 1
    timers early <= 1
  }
  within changedLater: 3.wishes == [] or 3.Controller.members == { 2, 3 }
  expect holds
}

/// The guest, and an address that is ordered after it. Both start on node 1.
fn withDependent(count: int): Cluster = migrating(preferring(withAddressAfter(sized(count), taskStart), 1, "a"))

/// One change moves the guest, and sets a parameter that it can reload. The reload follows the migration, and does not disturb that of
/// the address.
model MigrationReloads of Migration {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: withDependent(2) },
    GuestAgent { room: 3, reloads: true },
    Console { base: onStandby(withDependent(2)) }
  }
  world {
    operator Command(wish in { Standby }) at 1 <= 0
    operator Command(wish in { Redefine }) at 2 <= 1
  }
  always changeApplied: (forall n in members: n.idle and n.configured != "") implies forall o in room: o.reloaded
  always addressMigrates: not 2.startedAddress
  expect holds
}

/// A second change aborts the transition at any point, also before the guest is stopped on the source.
model MigrationReloadsAborted of MigrationReloads {
  world {
    operator Command(wish in { Redefine }) at 2 <= 2
  }
  always addressMigrates: true
  expect holds
}

/// The guest is moved on at any point of its migration. It is never started again.
model MigrationMovedOn of Migration {
  world {
    operator Command(wish in { Standby }) at 1 <= 0
    operator Evacuate at { 1, 2 } <= 2
  }
  always staysLive: forall o in room: o.starts == 1
  sometimes live: forall o in room: o.guests == { 3 } and o.starts == 1
  expect holds
}

/// The guest has another agent, and node 1 is in standby.
fn withNewAgent(given: Cluster): Cluster {
  var cluster = onStandby(given)
  cluster.cib.resources[0].type := "Other"
  return cluster
}
fn onStandby(given: Cluster): Cluster {
  var cluster = given
  cluster.cib.nodes[0].permanent := set({ "standby": value("true", Some(true), None) }) + given.cib.nodes[0].permanent
  return cluster
}

/// One change of the CIB moves the guest and replaces its agent. Only a stop and a start can apply the new agent.
model MigrationNewAgent of Migration {
  nodes members { Console { base: withNewAgent(migrating(sized(3))) } }
  world {
    operator Command(wish in { Replace }) at 1 <= 1
  }
  always changeApplied: forall o in room: o.guests == { 2 } implies o.starts == 2
  sometimes live: forall o in room: o.guests == { 2 }
  expect holds
}

/// The guest as the only instance of an anonymous clone, with a monitor. It starts on node 2, and moves to node 1, whose history the
/// scheduler reads first.
fn guestClone(count: int): Cluster {
  let cib = trial(take(["b", "a", "c"], count), true, [10_000])
  let guest = cib.resources[0]
  let meta = set({ "clone-max": value("1", None, None) with { score: Some(1) } })
  let clone = guest with { name: "guests", variant: Clone, members: [1], meta: meta, operations: [] }
  return migrating(sized(count) with { cib: cib with { resources: [clone, guest with { parent: Some(0) }] } })
}

/// The loss of a third node interrupts the migration of a clone instance. The migration continues on the new ring.
model MigrationOfClone of Migration {
  nodes members { Controller { initial: guestClone(3) } }
  world {
    gone after DaemonExited
    operator Command(wish in { Standby }) at 2 <= 1
    operator Kill at 3 <= 1
  }
  fair weak deliver, restarts
  fair strong timers
  begins runs: (forall o in room: o.guests == { 2 }) and forall n in members: n.up and n.idle
  always undisturbed: forall o in room: o.guests != {}
  sometimes live: forall o in room: o.guests == { 1 } and o.starts == 1
  always eventually recovers: (forall o in room: o.guests != {}) and forall n in members: not n.up or n.idle
  expect holds
}

/// The target's daemon restarts, so its first probe can find the instance before the migration has ended. The scheduler then takes it
/// for an orphan, as Pacemaker's does, and restarts it.
model MigrationOfCloneProbed of MigrationOfClone {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: guestClone(2) },
    GuestAgent { room: 3 }
  }
  world {
    gone after DaemonExited
    restarts
    operator Kill at 1 <= 1
  }
  always undisturbed: true
  expect holds
}

/// The guest is deleted from the CIB and configured again, while its lost node has yet to be fenced. It stays in doubt meanwhile.
model MigrationDeletedAndRestored of Migration {
  world {
    gone after DaemonExited
    operator Command(wish in { Standby }) at 1 <= 0
    operator Kill at 1 <= 1
    operator DeleteGuest at 2 <= 1
    operator Command(wish in { Resume }) at 3 <= 1
  }
  nodes members { Console { base: migrating(sized(3)) } }
  within changedLater:
    2.Controller.members == { 2, 3 } or 3.wishes == [] and 2.replica.cluster.cib.resources == sized(3).cib.resources
  sometimes live: forall o in room: o.guests != {} and o.starts == 2
  expect holds
}
