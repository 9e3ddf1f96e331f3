/// One change deletes or renames the members of a running group (`cluster/deletions`).

use policy/cib: Operation, ResourceEntry
use policy/ocf: exitError, exitNotRunning, exitOk, statusDone, taskMonitor, taskStart, taskStop
use policy/state: unknown
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: AgentExited, Cluster, CompareParameters, Inherited, ParametersCompared, CallDue, RunAgent,
  TicketStopped
use cluster/outcomes: AgentResult, Job
use cluster/properties: NoFailedPlan, ChangesKept
use cluster/replication: Replicator
use cluster/models/abstract-ring: DaemonExited, Gone, Kill, RoomPort, Rooms
use cluster/models/cibs: preferringB, sized, ticketed, value, withOption
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest, probe
use cluster/models/editor: ChangeCib, Editor, PromptDisk

const stopTimeout: int = 300_000

/// A cluster without fencing, whose only resource is a group of these primitives. They have a long timeout for their stops.
fn grouped(count: int, names: list<text>): Cluster {
  let cluster = withOption(sized(count), "stonith-enabled", false)
  let values = { "timeout": value("", None, Some(stopTimeout)) }
  let member = cluster.cib.resources[0] with {
    parent: Some(0),
    operations: [Operation(name: taskStop, interval: 0, role: unknown, values: values, blocks: [])]
  }
  let group = cluster.cib.resources[0] with { name: "site", variant: Group, members: [1 .. size(names)] }
  let resources: list<ResourceEntry> = if names == [] then [] else [group] + [member with { name: n } for n in names]
  return cluster with { cib: cluster.cib with { resources: resources } }
}

/// The agents of a web server and its file system, which has the name `files`, `mount` or `volume`. Any other name is an address.
machine Services {
  config {
    /// The services that cannot be stopped.
    stuck: set<text> = {}
  }
  durable {
    active: set<text> = {}
    /// The names under which they were started.
    started: set<text> = {}
  }
  state {
    stopped: set<text> = {}
    wasHurried: bool = false
    wasReleasedEarly: bool = false
  }
  timer takes(job: Job) = 1s

  fn serviceOf(job: Job): text = if job.name in { "mount", "volume" } then "files" else job.name

  on start {
    if started != {} {
      emit Inherited(probes: { probe with { name: name }: false for name in started })
    }
  }
  on RunAgent(job) {
    emit CallDue(job)
    wasHurried := wasHurried or job.task == taskStop and job.timeout != stopTimeout
    arm takes(job)
  }
  on takes(job) {
    if job.task == taskMonitor {
      report(job, if serviceOf(job) in active then exitOk else exitNotRunning)
      return
    }
    let fails = job.task == taskStop and job.name in config.stuck
    if job.task == taskStart {
      active := active + { serviceOf(job) }
      started := started + { job.name }
    } else if not fails {
      active := active - { serviceOf(job) }
      started := started - { job.name }
      stopped := stopped + { job.name }
    }
    report(job, if fails then exitError else exitOk)
  }
  on CompareParameters(job) { emit ParametersCompared(job, change: Same) }
  on TicketStopped { wasReleasedEarly := wasReleasedEarly or active != {} }
  routine report(job: Job, code: int) {
    emit AgentExited(job, ending: AgentResult(status: statusDone, code: code, at: 0))
  }
}

stack Serviced = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Controller,
  Executor, Services, Console

/// The group is deleted, and the daemon is killed at any time. The stops keep their order and their timeout.
model GroupDeleted {
  nodes members: 1 of Serviced {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: grouped(1, ["files", "web"]), comparesPlans: false },
    Console { base: grouped(1, []) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
    gone after DaemonExited
    restarts
    operator Kill at members <= 1
    operator Command(wish in { Replace }) at members <= 1
  }
  monitors ChangesKept, NoFailedPlan
  fair weak deliver, restarts
  fair strong timers
  begins settled: forall n in members: n.up and n.idle and size(n.Controller.members) == size(members)
  always inOrder: forall n in members: "web" in n.Services.active implies "files" in n.Services.active
  always inTime: forall n in members: not n.wasHurried
  always carriedOut:
    forall n in members:
      n.up and n.idle and n.replica.cluster.source != ""
        implies n.Services.active == {} and (n.deletions == {} or size(n.Controller.members) < size(members))
  always eventually rests: forall n in members: n.up and n.idle
  sometimes deleted: exists n in members: "files" in n.stopped
  expect holds, distinct 328
}

/// The same on a pair. The change may be made while the daemon of the group's node is down, and its origin may die.
model GroupDeletedOnPair of GroupDeleted {
  nodes members: 2 {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: preferringB(grouped(2, ["files", "web"])) },
    Console { base: grouped(2, []) }
  }
  world {
    operator Kill at members <= 1
    operator Command(wish in { Replace }) at { 1 } <= 1
  }
  always samePlans:
    (forall n in members: n.up and n.Controller.phase == Acting) and 1.replica.place == 2.replica.place
      implies 1.replica == 2.replica
  expect holds, distinct 31_286
}

/// The group's node misses the change, and the other node restarts before it is back. Only the former then has a record.
model DeletionMissed of GroupDeletedOnPair {
  world {
    operator Kill at members <= 2
  }
  always eventually rests: true
  within inTurn:
    if 1.acknowledged == {} then 1.up and (1.wishes == [] or 1.Controller.members == { 1 } and not 2.up) else true
  within backLast: 1.acknowledged == {} or not 2.up or 1.up and 1.wishes == []
  expect holds, distinct 135_711
}

/// The file system gets another name. The probe by that name must not find what the stop by the old name then unmounts.
model MemberRenamed of GroupDeleted {
  nodes members { Console { base: grouped(1, ["mount", "web"]) } }
  always carriedOut: 1.up and 1.idle implies 1.Services.active == { "files", "web" }
  expect holds, distinct 463
}

signal Rename

machine Renamer {
  state {
    names: list<text> = ["mount", "volume"]
  }
  on Rename {
    emit ChangeCib(id: -10, change: Whole(grouped(1, [names[0], "web"]), changed: {}))
    names := drop(names, 1)
  }
}

stack Renaming = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Controller,
  Executor, Services, Renamer

/// The file system gets a third name before it has stopped under its first.
model MemberRenamedTwice {
  nodes members: 1 of Renaming {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: grouped(1, ["files", "web"]), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    timers early <= 0
    operator Rename at members <= 2
  }
  monitors NoFailedPlan
  begins settled: 1.idle and 1.Services.active == { "files", "web" }
  always carriedOut: 1.idle implies 1.Services.active == { "files", "web" }
  sometimes renamed: "volume" in 1.started
  expect holds, distinct 164
}

/// A member in the middle is deleted, and the others keep running.
model MemberDeleted of GroupDeleted {
  nodes members {
    Controller { initial: grouped(1, ["files", "address", "web"]) },
    Console { base: grouped(1, ["files", "web"]) }
  }
  always carriedOut: 1.stopped subset { "address" }
  sometimes deleted: "address" in 1.stopped
  expect holds, distinct 407
}

/// The web server does not stop. Its file system stays mounted, and does not start under the new name.
model DeletionBlocked of GroupDeleted {
  nodes members { Services { stuck: { "web" } }, Console { base: grouped(1, ["mount"]) } }
  always carriedOut: no h in 1.own.histories: h.name == "mount"
  sometimes deleted: 1.idle and 1.own.failures != []
  expect holds, distinct 253
}

/// The file system is not unmounted, and so is not mounted under its new name.
model RenamingBlocked of DeletionBlocked {
  nodes members { Services { stuck: { "files" } } }
  expect holds, distinct 297
}

/// The group depends on a ticket, and does not stop. The site must not report that the ticket is free for another.
model TicketedGroupDeleted of GroupDeleted {
  nodes members {
    Controller { initial: ticketed(grouped(1, ["files", "web"]), "stop") },
    Services { stuck: { "files" } }
  }
  world {
    operator Command(wish in { Grant, Replace, Revoke }) at members <= 3
  }
  always eventually rests: true
  within eachOnce: size(1.wishes) == size(toSet(1.wishes)) and first(1.wishes) ?? Grant == Grant
  always carriedOut: not 1.wasReleasedEarly
  sometimes deleted: 1.replica.cluster.cib.resources == [] and 1.vacant != {}
  expect holds, distinct 11_537
}
