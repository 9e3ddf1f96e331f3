/// Nodes whose disks and controllers lag behind their ring (see `totem/evs/reservation` and `totem/delivery-queue`).

use totem/delivery-queue: DeliveriesStalled, TakeDeliveries
use totem/evs: Evs
use totem/saves: AwaitSave, SaveEnded
use totem/sync: Sync
use totem/totempg: Totempg
use totem/types: Delivered, Installed, Regular
use totem/models/evs: RingIds
use votequorum/votequorum: Votequorum
use votequorum/properties: QuorumOfItsRing

signal Flush

/// Saves the reservations of `Evs` only at a `Flush`.
machine ReservationDisk {
  state {
    asked: int? = None
    flushed: int = 0
  }
  on AwaitSave(number) { asked := Some(number) }
  on Flush {
    when asked is Some(number) else "nothing is unsaved"
    flushed := number
    asked := None
    emit SaveEnded(owner: "Evs", number, stored: true)
  }
}

stack SlowlySaving = Evs, ReservationDisk

/// Node 2 is killed and returns above its reservation, while no save ends. The reservation of node 1 covers that.
model HungDisks {
  nodes 2 of SlowlySaving {
    Evs {
      peers: nodes,
      reserve: 32,
      seqnoUnchanged: 0,
      hold: 1s,
      merge: 1s,
      join: 1s,
      tokenRetransmit: 2s,
      token: 5s,
      consensus: 8s
    }
  }
  world {
    links fifo, delay 0s .. 0s
    clocks timed, tick 1s
    kills <= 1
  }
  monitors RingIds
  begins formed: forall n in nodes: size(n.members) == 2
  within unfinished:
    exists n in alive: n.myHop < 5 * size(n.members) or n.phase != Operational or size(n.members) != size(alive)
  within firstSurvives: 1.up
  always numbersLeft: 1.up implies 1.highestRingSeq + 4 <= 1.reserved
  sometimes jumped: 1.up and 1.ring.seq > 42 and 1.reserved == 65 and 1.phase == Operational
  expect holds
}

/// The reservation of the start is too small for the first ring.
model SlowDisks {
  nodes 2 of SlowlySaving { Evs { peers: nodes, reserve: 1, seqnoUnchanged: 0 } }
  world {
    links stream
    timers early <= 0
    operator Flush at any node <= 2
  }
  within rings: forall n in nodes: n.highestRingSeq <= 9 and n.myHop <= 9
  always createsReserved: forall n in nodes: n.ring.rep == n.id and n.ring.seq > 1 implies n.ring.seq <= n.flushed
  sometimes formed: exists n in nodes: size(n.members) == 2
  expect holds
}

signal PlanBegins
signal PlanEnds

/// Plays the runtime, which empties the queue unless a plan is being computed.
machine Runtime {
  config {
    plansAtStart: set<Node> = {}
  }
  state {
    planning: bool = self in config.plansAtStart
    halted: bool = false
    /// The members as the machines above the queue know them.
    told: set<Node> = {}
  }
  /// Runs for as long as the machines above may lag behind a new ring.
  timer allowance = 3s
  ignore allowance because "only its being armed matters"

  routine takeAll() {
    if not planning { emit TakeDeliveries(count: 1_000, waited: 0s) }
  }
  on Delivered { takeAll() }
  on Installed {
    if planning and not armed(allowance) { arm allowance }
    takeAll()
  }
  on Regular(members) { told := members }
  on PlanBegins { planning := true }
  on PlanEnds {
    when planning else "no plan is being computed"
    planning := false
    cancel allowance
    takeAll()
  }
  on DeliveriesStalled { halted := true }
  fn mayLag(): bool = armed(allowance)
}

stack Lagging = Evs, Totempg, Sync, Votequorum, Runtime

/// A node's plan ends at any point while the ring forms. Its messages for one ring may fall into the next.
model Lagging2 {
  nodes 2 of Lagging {
    Evs { peers: nodes, seqnoUnchanged: 0, reserve: 0 },
    Totempg { queues: true },
    Runtime { plansAtStart: { 2 } },
    Votequorum { votes: { n: 1 for n in nodes }, speaking: Synchronised }
  }
  world {
    links stream, one order
    timers early <= 0
    operator PlanEnds at { 2 } <= 1
  }
  monitors QuorumOfItsRing
  within hops: not 2.halted and forall n in nodes: n.myHop <= 14 and n.highestRingSeq <= 9
  always agreed: (forall n in nodes: not n.syncing and size(n.current) == 2) implies 1.quorate and 2.quorate
  sometimes ringBehind: size([one for one in 2.undelivered where one is RegularEvent(_, _)]) == 2
  sometimes quorate: forall n in nodes: n.quorate
  expect holds
}

stack Stalling = Evs, Totempg, Runtime

/// A node whose plan may never end is cut off.
model StalledNode {
  nodes 2 of Stalling {
    Evs {
      peers: nodes,
      seqnoUnchanged: 0,
      hold: 1s,
      merge: 1s,
      join: 1s,
      tokenRetransmit: 2s,
      token: 3s,
      consensus: 2s,
      reserve: 0
    },
    Totempg { queues: true, stallLimit: 2s }
  }
  world {
    links fifo, delay 0s .. 0s
    clocks timed, tick 1s
    partitions <= 1
    operator PlanBegins at { 2 } <= 1
  }
  begins formed: forall n in nodes: size(n.told) == 2
  within hops: not 2.halted and forall n in nodes: n.myHop <= 30 and n.highestRingSeq <= 13
  always toldOrHalted: 2.told == 2.members or 2.mayLag or 2.halted
  sometimes halts: 2.halted
  expect holds
}
