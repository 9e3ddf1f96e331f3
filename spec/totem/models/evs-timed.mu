/// Ring formation and recovery in discrete time: after any of the faults, the connected nodes form one ring and deliver its messages.
///
/// Datagrams arrive before the next tick, so no timer expires merely because the search postpones a step. The bound ends only a
/// run that has reached its goal, once the token has gone round. No counter is bounded on the way there: a livelock would be a cycle,
/// or would reach `fewRings`.

use totem/evs: Evs
use totem/saves: AwaitSave, SaveEnded
use totem/models/ring-rules: RingRules, ringToken
use totem/models/evs: RingIds
use totem/models/evs-order: ExtendedSynchrony, Say, Talker, Talking

/// Whether a node is in a ring of exactly these nodes, has nothing to send, and has delivered all that any of them has.
fn atRest(n: Evs, reached: list<Evs>): bool =
  n.phase == Operational
    and n.members == { b.id for b in reached }
    and n.queue == []
    and forall b in reached: b.ring == n.ring and b.high == n.delivered

/// Two nodes start together.
model Forms2 of RingRules {
  nodes 2 of Talking {
    Evs {
      peers: nodes,
      seqnoUnchanged: 0,
      missCount: 1,
      hold: 1s,
      merge: 1s,
      join: 1s,
      tokenRetransmit: 2s,
      token: 5s,
      consensus: 8s,
      reserve: 0
    },
    Talker { all: nodes }
  }
  world {
    links datagram, delay 0s .. 0s
    clocks timed, tick 1s
  }
  monitors RingIds, ExtendedSynchrony
  within unfinished:
    exists a in alive: a.myHop < 5 * size(a.members) or not atRest(a, [b for b in alive where connected(a, b)])
  always fewRings: forall n in nodes: n.highestRingSeq <= 40
  /// An idle ring uses none of its window.
  always windowFree: forall n in alive: if ringToken(n) is Some(t) then t.seq > 0 or t.fcc == 0 else true
  leadsTo settles: true ~> forall a in alive: atRest(a, [b for b in alive where connected(a, b)])
  fair weak deliver, timers
  expect holds
}
/// Any one datagram is lost.
model Forms2Lossy of Forms2 {
  world {
    links datagram, lossy <= 1, delay 0s .. 0s
  }
  expect holds
}
/// Any one datagram arrives twice.
model Forms2Duplicating of Forms2 {
  world {
    links datagram, duplicating <= 1, delay 0s .. 0s
  }
  expect holds
}
/// A lone node is killed twice at any point of the formation, and may restart with its stored ring sequence number.
model Forms1Killed of Forms2 {
  nodes 1
  world { kills <= 2 }
  within unfinished: not 1.up or 1.myHop < 5 or not atRest(nodes[0], nodes)
  expect holds
}

/// The network splits while a message is on its way, and may heal. The next ring recovers the message.
model Recovers2 of Forms2 {
  world {
    links fifo, delay 0s .. 0s
    operator Say at { 1 } <= 1
    partitions <= 1
  }
  within formedFirst: healed or 1.said > 0
  leadsTo settles: 1.said > 0 ~> forall a in alive: atRest(a, [b for b in alive where connected(a, b)])
  sometimes recovered: exists n in nodes: exists _, m in n.recoveryStore: m.from != n.id
  expect holds
}
/// The message is safe, so a node that is left alone delivers it in the transitional configuration.
model RecoversSafe2 of Recovers2 {
  nodes { Evs { safe: true } }
  expect holds
}

/// Either member of a ring is killed at any point of a step, and may restart before or after the other has noticed.
model Reforms2Killed of Forms2 {
  world {
    links fifo, delay 0s .. 0s
    kills <= 1
  }
  begins formed: forall n in nodes: n.together
  sometimes rejoined: forall n in nodes: n.up and n.together and n.stored > 5
  expect holds
}

/// A disk whose saves take longer than a join.
machine TimedDisk {
  timer saves(number: int) = 2s
  on AwaitSave(number) { arm saves(number) }
  on saves(number) { emit SaveEnded(owner: "Evs", number, stored: true) }
}

stack TalkingAndSaving = Evs, Talker, TimedDisk

/// The same with the deployed settings, with which a restart skips the reserved numbers.
model ReformsDeployed of Reforms2Killed {
  nodes 2 of TalkingAndSaving {
    Evs {
      peers: nodes,
      seqnoUnchanged: 0,
      missCount: 1,
      hold: 1s,
      merge: 1s,
      join: 1s,
      tokenRetransmit: 2s,
      token: 5s,
      consensus: 8s
    },
    Talker { all: nodes }
  }
  always fewRings: forall n in nodes: n.highestRingSeq <= 170
  expect holds
}

/// A message or a token is lost on a formed ring, which repairs that by itself.
model RepairsLoss of ReformsDeployed {
  nodes { Evs { token: 9s } }
  world {
    links fifo, lossy <= 1, delay 0s .. 0s
    kills <= 0
    operator Say at any node <= 1
  }
  always ringStays: forall n in nodes: n.Evs.phase == Operational
  sometimes rejoined: true
  sometimes heard: forall n in nodes: n.Evs.delivered == 1
  expect holds
}
