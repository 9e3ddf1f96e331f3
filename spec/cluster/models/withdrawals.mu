/// Starts and promotions that wait between the gate and their agent, while quorum or a lease ends (`cluster/controller/withdrawals`).

use totem/clock: ClockStepped
use votequorum/messages: QuorumChanged
use cluster/properties: NoFailedPlan
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: LeaseExpired, Leases
use cluster/messages: ApplyRequest, BeginCall, DropCall
use cluster/replication: Replicator
use cluster/stacks: ControllerWords
use cluster/models/abstract-ring: Revote, Rooms
use cluster/models/cibs: frozen, promotable, sized, ticketed
use cluster/models/remote-world: Adopter, Outpost, withSatellite, OutpostRules
use cluster/remote-executor: RemoteExecutor
use cluster/remote-nodes: RemoteNodes
use cluster/models/editor: Editor, PromptDisk
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest
use cluster/models/agents: Trials
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/rules: ControllerRules
use cluster/models/room-port: RoomPort

/// The wall clock of a node jumps ahead.
signal StepClock

/// Steps the clock, and notices that a call was withdrawn.
machine Withdrawals {
  state {
    wasDropped: bool = false
  }
  on StepClock { emit ClockStepped }
  on DropCall { wasDropped := true }
}

monitor BeginsWithQuorum {
  state {
    quorate: set<Node> = {}
  }
  on QuorumChanged(quorate: now) at node {
    quorate := if now then quorate + { node } else quorate - { node }
  }
  on BeginCall at node { assert beginsWithQuorum: node in quorate }
}

/// No call begins between the end of a lease on its node, or a step of that node's clock, and the next grant.
monitor BeginsWithLease {
  state {
    entitled: set<Node> = {}
  }
  on ApplyRequest(order) at node {
    if order is LeaseTicket(_, _, _) { entitled := entitled + { node } }
    if order is SetTicket(_, false, _) { entitled := entitled - { node } }
  }
  on LeaseExpired at node { entitled := entitled - { node } }
  on ClockStepped at node { entitled := entitled - { node } }
  on BeginCall at node { assert beginsWithLease: node in entitled }
}

stack Delaying = RoomPort, ControllerWords, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer,
  Records, Inheritance, Controller, Executor, Trials, Withdrawals, Console

base model WithdrawalRules of ControllerRules {
  nodes members: 1 of Delaying {
    RoomPort { room: 2, quorum: 1, all: 1, general: true },
    Controller { initial: sized(1), comparesPlans: false },
    Trials { atOnce: true, delays: true },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world { timers early <= 1 }
  fair weak deliver
  fair strong timers
  always nothingFails: forall n in members: n.Controller.own.failures == []
  always eventually settles: forall n in members: n.idle
}

model WaitingStartLosesQuorum of WithdrawalRules {
  nodes members { Controller { initial: promotable(sized(1), false) } }
  world {
    operator Revote at members <= 2
  }
  monitors BeginsWithQuorum, NoFailedPlan
  always eventually resumes: 1.Controller.quorate implies 1.promoted
  sometimes withdrawn: 1.wasDropped
  expect holds
}

/// `no-quorum-policy=freeze` lets a partition go on with the resources that it has.
model WaitingStartIsFrozen of WithdrawalRules {
  nodes members { Controller { initial: frozen(sized(1)) } }
  world {
    operator Revote at members <= 1
  }
  monitors NoFailedPlan
  always notWithdrawn: not 1.wasDropped
  expect holds
}

model WaitingStartLosesLease of WithdrawalRules {
  nodes members { Controller { initial: ticketed(sized(1), "stop") } }
  world {
    operator Command(wish in { Lease, Revoke }) at members <= 2
    operator StepClock at members <= 1
  }
  monitors BeginsWithLease, NoFailedPlan
  sometimes withdrawn: 1.wasDropped
  sometimes startsLater: 1.wasDropped and 1.active
  expect holds
}

/// One member of a pair learns of the loss before the other, and both still agree on what is in flight.
model WaitingStartInPair of WithdrawalRules {
  nodes members: 2 { RoomPort { room: 3, all: 2 }, Controller { initial: ticketed(sized(2), "stop") } }
  world {
    operator Command(wish in { Lease }) at { 2 } <= 1
    operator Revote at { 1 } <= 1
  }
  monitors BeginsWithQuorum, BeginsWithLease, NoFailedPlan
  sometimes withdrawn: 1.wasDropped
  expect holds
}

/// The same as `BeginsWithLease` for a satellite, which learns of the end from its parent. Its models therefore fire no timer early.
monitor BeginsWithParentsLease {
  state {
    isEntitled: bool = false
  }
  on ApplyRequest(order) at node { isEntitled := order is LeaseTicket(_, _, _) }
  on LeaseExpired at node { isEntitled := false }
  on ClockStepped at node { isEntitled := false }
  on BeginCall at node { assert beginsWithLease: isEntitled }
}

stack SteppingParent = RoomPort, Adopter, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer,
  RemoteNodes, Records, Inheritance, Controller, Executor, Trials, Withdrawals, Console
stack DelayingOutpost = Outpost, Records, Inheritance, RemoteExecutor, Executor, Trials, Withdrawals

model WaitingStartOnSatellite of OutpostRules {
  nodes satellite: 1 of DelayingOutpost { Outpost { room: 2, members: members }, Trials { atOnce: true, delays: true } }
  nodes room: 1 of Rooms { outside: satellite }
  nodes members: 1 of SteppingParent {
    RoomPort { room: 2, quorum: 1 },
    Controller { initial: ticketed(withSatellite(1), "stop"), comparesPlans: false },
    Trials { atOnce: true, delays: true },
    Replicator { comparesDigests: false }
  }
  world {
    operator Command(wish in { Lease, Revoke }) at members <= 2
    operator StepClock at members <= 1
  }
  monitors BeginsWithParentsLease, NoFailedPlan
  fair weak deliver, timers
  always nothingFails: 1.RemoteExecutor.own.failures == []
  always eventually settles: forall m in members: m.Controller.idle
  sometimes withdrawn: 1.wasDropped
  expect holds
}
