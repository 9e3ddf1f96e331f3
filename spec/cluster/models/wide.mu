/// The deployed controller under any faults at any node, together with changes of the CIB. Faults and changes have separate budgets.
///
/// These searches take one order of the messages, so a fault falls between the steps of agents, timers and fence devices. With all
/// orders, one fault and one change already make a hundred times as many states. `DeployedPair` and `DeployedTrio` take all orders.

use cluster/controller: Controller
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/properties: recovered
use cluster/replication: Replicator
use cluster/models/abstract-ring: DaemonExited, Gone, Kill, Part, Room, Unplug
use cluster/models/cibs: promotable, sized
use cluster/models/contracts/controller: DeployedRules
use cluster/models/editor: Editor, PromptDisk, nodesInStandby
use cluster/models/world: Command, Console, FragileDisk, OperatorRequest
use cluster/models/agents: Break, Trials, primary, web
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/room-port: RoomPort

/// A daemon is killed or shut down, its action fails, a machine loses its power, or it is cut off.
type Fault = Killed | ShutDown | Failed | Unplugged(node: Node) | Parted(node: Node)

/// One signal for all faults, so that they share one budget.
signal Suffer(fault: Fault)

/// In a pair, it makes no difference which node is cut off.
const pairFaults: set<Fault> = { Killed, ShutDown, Failed, Unplugged(1), Unplugged(2), Parted(1) }
const trioFaults: set<Fault> = pairFaults + { Unplugged(3), Parted(2), Parted(3) }

machine MemberFaults {
  on Suffer(fault) {
    match fault {
      Killed => emit Kill
      ShutDown => emit Command(wish: Shutdown)
      Failed => emit Break
      _ => ignore "it strikes at the ring"
    }
  }
}

machine RingFaults {
  on Suffer(fault) {
    match fault {
      Unplugged(node) => emit Unplug(node)
      Parted(node) => emit Part(alone: node)
      _ => ignore "it strikes at a member"
    }
  }
}

stack Suffering = MemberFaults, RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer,
  Records, Inheritance, Controller, Executor, Trials, Console
stack SufferingRooms = RingFaults, Room

/// A node can run `web` if it has quorum, is not in standby, and its agent has not failed.
fn isEligible(n: Suffering): bool =
  n.up
    and n.replica.cluster.cib.quorate
    and n.id not in nodesInStandby(n.replica.cluster)
    and not n.hasFailed
    and n.own.failures == []

/// A pair undergoes any two faults, while one node changes the parameters of the resource and the other goes into standby.
base model WidePairRules of DeployedRules {
  nodes members: 2 of Suffering {
    RoomPort { room: 3, quorum: 1, all: 2 },
    Controller { initial: sized(2) },
    Console { base: sized(2) }
  }
  nodes room: 1 of SufferingRooms { Room { tellsCompanions: true } }
  world {
    links stream, notice Gone, one order
    gone after DaemonExited
    restarts
    operator Suffer(fault in pairFaults) at any node <= 2
    operator Command(wish in { Standby }) at { 1 } <= 1
    operator Command(wish in { Redefine }) at { 2 } <= 1
  }
  begins settled: forall n in members: n.idle and size(n.Controller.members) == size(members) and not n.awaitsCommit
  within rings: forall o in room: o.highest <= 6
  assume within rings
  always takesEffect:
    forall n in members: n.up and n.idle and n.Trials.active and n.replica.cluster.cib.quorate implies not n.outdated
  always eventually recovers: recovered(
    ActiveOnce.active,
    if exists n in members: isEligible(n) then { web: 1 } else {},
    forall n in members: not n.up or n.idle
  )
}
model WidePair of WidePairRules {
  expect holds
}

/// Three nodes with a promotable clone undergo any two faults, while one of them changes its parameters. No node returns.
base model WideTrioRules of WidePairRules {
  nodes members: 3 {
    RoomPort { room: 4, quorum: 2, all: 0 },
    Controller { initial: promotable(sized(3), false) },
    Console { base: promotable(sized(3), false) },
    Trials { instances: 3 }
  }
  world {
    restarts <= 0
    operator Suffer(fault in trioFaults) at any node <= 2
    operator Command(wish in { Redefine }) at { 2 } <= 1
  }
  within rings: true
  always eventually recovers: recovered(
    ActiveOnce.active,
    if exists n in members: isEligible(n) then { primary: 1 } else {},
    forall n in members: not n.up or n.idle
  )
}
model WideTrio of WideTrioRules {
  expect holds
}

/// For the nightly run: the same with three faults.
model WiderPair of WidePairRules {
  world {
    operator Suffer(fault in pairFaults) at any node <= 3
  }
}
model WiderTrio of WideTrioRules {
  world {
    operator Suffer(fault in trioFaults) at any node <= 3
  }
}
