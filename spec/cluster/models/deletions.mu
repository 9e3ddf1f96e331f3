/// One change deletes or renames the members of a running group (`cluster/deletions`).

use policy/cib: Operation, ResourceEntry
use policy/ocf: taskStop
use policy/state: unknown
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: Cluster, RunAgent, TicketStopped
use cluster/properties: NoFailedPlan, ChangesKept, Activated, Deactivated
use cluster/replication: Replicator
use cluster/models/abstract-ring: DaemonExited, Kill, Rooms
use cluster/models/cibs: preferringB, sized, ticketed, value, withOption
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest
use cluster/models/editor: ChangeCib, Editor, PromptDisk
use cluster/models/agents: Trials, CallLog
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: ControllerRules
use cluster/models/room-port: RoomPort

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

/// The resources are a web server and its file system, which has the name `files`, `mount` or `volume`.
const mounts: map<text, text> = { "mount": "files", "volume": "files" }

/// A stop has the configured timeout, and a ticket is reported free only when no resource is active.
monitor Thoroughness {
  state {
    running: set<text> = {}
  }
  on RunAgent(job) at node { assert inTime: job.task != taskStop or job.timeout == stopTimeout }
  on Activated(role) at node { running := running + { role.resource } }
  on Deactivated(role) at node { running := running - { role.resource } }
  on TicketStopped at node { assert stoppedFirst: running == {} }
}

stack Serviced = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, CallLog, Console

/// The group is deleted, and the daemon is killed at any time. The stops keep their order and their timeout.
model GroupDeleted of ControllerRules {
  nodes members: 1 of Serviced {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: grouped(1, ["files", "web"]), comparesPlans: false },
    Trials { aliases: mounts },
    Console { base: grouped(1, []) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    restarts
    operator Kill at members <= 1
    operator Command(wish in { Replace }) at members <= 1
  }
  monitors ChangesKept, NoFailedPlan, Thoroughness
  fair weak deliver, restarts
  fair strong timers
  begins settled: forall n in members: n.up and n.idle and size(n.Controller.members) == size(members)
  always inOrder: forall n in members: "web" in n.services implies "files" in n.services
  always carriedOut:
    forall n in members:
      n.up and n.idle and n.replica.cluster.source != ""
        implies n.services == {} and (n.deletions == {} or size(n.Controller.members) < size(members))
  always eventually rests: forall n in members: n.up and n.idle
  sometimes deleted: exists n in members: "files" in toSet(n.stops)
  expect holds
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
  expect holds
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
  expect holds
}

/// The file system gets another name. The probe by that name must not find what the stop by the old name then unmounts.
model MemberRenamed of GroupDeleted {
  nodes members { Console { base: grouped(1, ["mount", "web"]) } }
  always carriedOut: 1.up and 1.idle implies 1.services == { "files", "web" }
  expect holds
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

stack Renaming = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, CallLog, Renamer

/// The file system gets a third name before it has stopped under its first.
model MemberRenamedTwice of ControllerRules {
  nodes members: 1 of Renaming {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: grouped(1, ["files", "web"]), comparesPlans: false },
    Trials { aliases: mounts },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    operator Rename at members <= 2
  }
  monitors NoFailedPlan
  begins settled: 1.idle and 1.services == { "files", "web" }
  always carriedOut: 1.idle implies 1.services == { "files", "web" }
  sometimes renamed: "volume" in 1.begun
  expect holds
}

/// A member in the middle is deleted, and the others keep running.
model MemberDeleted of GroupDeleted {
  nodes members {
    Controller { initial: grouped(1, ["files", "address", "web"]) },
    Console { base: grouped(1, ["files", "web"]) }
  }
  always carriedOut: toSet(1.stops) subset { "address" }
  sometimes deleted: "address" in toSet(1.stops)
  expect holds
}

/// The web server does not stop. Its file system stays mounted, and does not start under the new name.
model DeletionBlocked of GroupDeleted {
  nodes members { Trials { broken: { taskStop } }, Console { base: grouped(1, ["mount"]) } }
  always carriedOut: no h in 1.own.histories: h.name == "mount"
  sometimes deleted: 1.idle and 1.own.failures != []
  expect holds
}

/// The file system is not unmounted, and so is not mounted under its new name.
model RenamingBlocked of DeletionBlocked {
  nodes members { Trials { main: "files", broken: { taskStop } } }
  expect holds
}

/// The group depends on a ticket, and does not stop. The site must not report that the ticket is free for another.
model TicketedGroupDeleted of GroupDeleted {
  nodes members {
    Controller { initial: ticketed(grouped(1, ["files", "web"]), "stop") },
    Trials { main: "files", broken: { taskStop } }
  }
  world {
    operator Command(wish in { Grant, Replace, Revoke }) at members <= 3
  }
  always eventually rests: true
  within eachOnce: size(1.wishes) == size(toSet(1.wishes)) and first(1.wishes) ?? Grant == Grant
  always carriedOut: true
  sometimes deleted: 1.replica.cluster.cib.resources == [] and 1.vacant != {}
  expect holds
}
