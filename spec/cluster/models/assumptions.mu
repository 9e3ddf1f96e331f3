/// Each of these models breaks one assumption of src/docs/guarantees.md, and ends in the violation of a guarantee.

use policy/ocf: taskStop
use policy/cib: Operation
use policy/state: unknown
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: Cluster, SubmitRequest
use cluster/properties: NoFailedPlan, Activated, ActiveOnce, Deactivated, FencedIsOff
use cluster/replication: Replicator
use cluster/models/abstract-ring: DaemonExited, Kill, Rooms
use cluster/models/cibs: set, sized, value, withOption
use cluster/models/combined-faults: ClusterGuarantees
use cluster/models/configuration-changes: PairChanges
use cluster/models/life-cycle: Prepare, RebuiltCluster, ReloadFile, exported
use cluster/models/world: Command, Console, FragileDisk, LoseDisk, OperatorRequest
use cluster/models/editor: Editor, PromptDisk
use cluster/models/agents: Trials, web
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/room-port: RoomPort, outdatedList

signal StartByHand
signal ConfirmBlindly(node: Node)

machine CarelessOperator {
  config {
    /// The resource's agent reports a successful stop, and leaves the resource running.
    faultyAgent: bool = false
  }
  on StartByHand { emit Activated(role: web, most: 1) }
  on ConfirmBlindly(node) { emit SubmitRequest(id: -1, order: ConfirmFenced(node)) }
  on Deactivated(role) {
    if config.faultyAgent { emit Activated(role, most: 1) }
  }
}

stack Mishandled = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, Console, CarelessOperator

/// The resource runs on node 1 of a pair. That node is put in standby, or its daemon is killed.
model AssumptionsMet of ClusterGuarantees {
  nodes members: 2 of Mishandled {
    RoomPort { room: 3, quorum: 1, all: 2, lagging: true },
    Controller { initial: sized(2), comparesPlans: false },
    Console { base: sized(2) },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    gone after DaemonExited
    operator Kill at { 1 } <= 1
    operator Command(wish in { Standby }) at { 1 } <= 1
  }
  monitors ActiveOnce, FencedIsOff, NoFailedPlan
  always eventually recovers: exists n in members: n.up and n.Trials.active
  expect holds
}

fn requiringQuorum(inout given: Cluster) {
  given.cib.resources[0].meta := set({ "requires": value("quorum", None, None) })
}
model RequiresOnlyQuorum of AssumptionsMet {
  nodes members { Controller { initial: requiringQuorum(sized(2)) } }
  expect violated once
}

/// The resource runs on node 2 before the cluster starts, and nothing finds it.
model WithoutProbes of AssumptionsMet {
  nodes members {
    Controller { initial: withOption(sized(2), "enable-startup-probes", false) },
    Trials { primaries: { 2 } }
  }
  begins settled: true
  expect violated once
}

fn ignoringFailedStop(inout given: Cluster) {
  let values = { "on-fail": value("ignore", None, None) }
  given.cib.resources[0].operations := [
    Operation(name: taskStop, interval: 0, role: unknown, values: values, blocks: [])
  ]
}
model FailedStopIgnored of AssumptionsMet {
  nodes members { Controller { initial: ignoringFailedStop(sized(2)) }, Trials { broken: { taskStop } } }
  expect violated once
}

model StartedBehindCluster of AssumptionsMet {
  world {
    operator StartByHand at { 2 } <= 1
  }
  expect violated once
}

model StopWithoutEffect of AssumptionsMet {
  nodes members { CarelessOperator { faultyAgent: true } }
  expect violated once
}

model MiswiredDevice of AssumptionsMet {
  nodes members { RoomPort { topology: outdatedList } }
  expect violated reallyOff
}

model FalseConfirmation of AssumptionsMet {
  world {
    operator ConfirmBlindly(node in { 1 }) at { 2 } <= 1
  }
  expect violated once
}

model NoWorkingDevice of AssumptionsMet {
  nodes members { RoomPort { unwired: { 1, 2 } } }
  expect violated recovers
}

model NoQuorumLeft of AssumptionsMet {
  nodes members { RoomPort { quorum: 2 } }
  expect violated recovers
}

model LastDiskLost of ClusterGuarantees {
  nodes members: 1 { RoomPort { room: 2, quorum: 1 }, Controller { initial: sized(1) }, Console { base: sized(1) } }
  world {
    gone after DaemonExited
    restarts
    operator Command(wish in { Replace }) at members <= 1
    operator LoseDisk(blank in { true }) at members <= 1
  }
  always textKept: Replace in 1.acknowledged and 1.up and 1.idle implies 1.replica.cluster.source != ""
  expect violated textKept
}

model OlderFolderRestored of LastDiskLost {
  world {
    operator LoseDisk(blank in { false }) at members <= 1
  }
  expect violated textKept
}

model WithoutStartupFencing of RebuiltCluster {
  nodes { Controller { initial: withOption(exported(Fewer), "startup-fencing", false) with { source: "first" } } }
  expect violated once
}

/// The nodes that are installed again no longer list the machine that has the resource.
model UnlistedMachineRuns of RebuiltCluster {
  world {
    schedule {
      run Prepare(overhaul: EmptyFolder) at 1
      run Prepare(overhaul: EmptyFolder) at 2
      crash 3
      run ReloadFile(reuses: false) at 1
      crash 1
      crash 2
    }
  }
  expect violated once
}

/// With fencing switched off, both halves of a pair acknowledge a change, and one of these is only kept aside.
model UnfencedChanges of PairChanges {
  always noneKeptAside: forall n in members: n.acknowledged == {} or n.discarded == []
  expect violated noneKeptAside
}

/// Node 3 is added while all disks are full. The others restart with a CIB that lacks it.
model AdditionNotStored of RebuiltCluster {
  nodes { Installation { export: Fewer, full: true }, Nodelist { entry: Some(exported(Current).cib.nodes[2]) } }
  world {
    schedule {
      crash 3
      crash 1
      crash 2
    }
  }
  expect violated once
}
