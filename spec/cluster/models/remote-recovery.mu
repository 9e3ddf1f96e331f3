/// Recovery hints on a satellite, for the group of `cluster/models/recovery`.

use cluster/properties: NoFailedPlan
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/messages: Cluster
use cluster/remote-executor: RemoteExecutor
use cluster/remote-nodes: RemoteNodes
use cluster/replication: CibStore, Replicator
use cluster/models/abstract-ring: Rooms
use cluster/models/cibs: set, value
use cluster/models/recovery: Announcements, HintLog, grouped
use cluster/models/remote-world: Adopter, Outpost, Snap, OutpostRules
use cluster/models/editor: Editor, PromptDisk
use cluster/models/agents: Die, Ruin, Trials
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/room-port: RoomPort

stack GroupSatellite = Outpost, Records, Inheritance, RemoteExecutor, Executor, Trials, HintLog
stack GroupParent = RoomPort, Adopter, CibStore, PromptDisk, Editor, Replicator, RemoteNodes, Records, Inheritance,
  Controller, Executor, Trials, HintLog

fn groupedOnSatellite(): Cluster {
  var cluster = grouped() with { hosts: { 1: 0, 3: 1 } }
  cluster.cib.nodes[0].permanent := cluster.cib.nodes[0].permanent + set({ "#satellite": value("true", None, None) })
  return cluster
}

/// `base` dies and cannot be started again. The connection may break at any moment.
model RemoteSettles of OutpostRules {
  nodes satellite: 1 of GroupSatellite {
    Outpost { room: 2, members: members },
    Trials { main: "base", settling: { "service" } }
  }
  nodes room: 1 of Rooms { outside: satellite }
  nodes members: 1 of GroupParent {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: groupedOnSatellite(), comparesPlans: false },
    Trials { main: "base" },
    Replicator { comparesDigests: false }
  }
  world {
    schedule {
      run Ruin at 1
      run Die at 1
    }
    operator Snap at satellite <= 1
  }
  monitors Announcements, NoFailedPlan
  begins runs: "service" in 1.services and 3.Controller.idle
  fair weak deliver
  fair strong timers
  leadsTo keptOrTakenBack: "service" in 1.expecting ~> "service" not in 1.expecting
  sometimes settled: "service" in 3.services and 1.told["service"].planned != Local
  expect holds
}
