/// Single machines for scenarios that play their host and the other members. Node 1 is the one under test.

use totem/types: Ring
use totem/models/scripted: Mutes
use cluster/attributes: Attributes
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-history: FenceHistory, DateEvent, EventDated
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/messages: Announce, Announced, ClusterRequest
use cluster/ticket-requests: answersStopped, ticketOrder
use cluster/nodelist: Listing, Nodelist
use cluster/remote-nodes: RemoteNodes
use cluster/remote-executor: RemoteExecutor
use cluster/replication: CibStore, Replicator
use cluster/versions: Versions
use cluster/watchdog: Watchdog, WatchdogWitness
use cluster/models/abstract-ring: Carry
use cluster/models/cibs: sized
use cluster/models/editor: PromptDisk
use cluster/models/agents: Trials, CallLog

const firstRing: Ring = Ring(rep: 1, seq: 4)
const nextRing: Ring = Ring(rep: 1, seq: 8)

/// Delivers a node's own multicasts a millisecond later.
machine Loopback {
  on Announce(msg) { send Carry(msg) to self }
  on Carry(msg) { emit Announced(msg, from: self) }
  on DateEvent(event) { emit EventDated(event) }
}

stack LoneController = Loopback, PromptDisk, Controller, Executor, Trials, CallLog
model ScriptedController {
  nodes 1 of LoneController { Controller { initial: sized(1) }, Trials { atOnce: true } }
}

stack LoneReplicator = Loopback, CibStore, PromptDisk, Replicator
model ScriptedReplicator {
  nodes 1 of LoneReplicator
}

stack LoneServices = Loopback, Attributes, FenceHistory, Leases, Versions
model ScriptedServices {
  nodes 1 of LoneServices
}

stack LoneFencer = Fencer
model ScriptedFencer {
  nodes 1 of LoneFencer
}

stack LoneFenceScheduler = Loopback, FenceScheduler
model ScriptedFenceScheduler {
  nodes 1 of LoneFenceScheduler
  world {
    links datagram
  }
}

stack LoneWatchdog = Loopback, Watchdog, WatchdogWitness
model ScriptedWatchdog {
  nodes 1 of LoneWatchdog { Watchdog { device: 10s } }
  world {
    clocks timed, tick 1s
  }
}

stack LoneRemote = RemoteExecutor
model ScriptedRemote {
  nodes tested: 1 of LoneRemote
  nodes parents: 2 of Mutes
}

stack LoneNodelist = Nodelist
model ScriptedNodelist {
  nodes 1 of LoneNodelist { listing: Listing(dynamic: true, version: 1, ids: { 1, 2 }) }
}

stack LoneParent = RemoteNodes
model ScriptedRemoteNodes {
  nodes 1 of LoneParent
}

/// A ticket member's request, and what the node's control socket makes of it.
signal TicketWritten(granted: bool, standby: bool, validFor: duration?)
signal TicketOrdered(order: ClusterRequest, stopped: bool?)

machine TicketSocket {
  on TicketWritten(granted, standby, validFor) {
    let order = ticketOrder("shop", granted, standby, validFor)
    emit TicketOrdered(order, stopped: answersStopped(order, Some(true)))
  }
}

stack LoneSocket = TicketSocket
model ScriptedSocket {
  nodes 1 of LoneSocket
}
