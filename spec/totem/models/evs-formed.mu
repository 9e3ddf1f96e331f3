/// Models of rings with three and four members that are already formed. An exhaustive search of ring formation with three nodes is too
/// large, so these models begin after one fault-free formation, with the token in flight, and explore every order from there. The
/// token is never held.

use totem/models/ring-rules: RingRules
use totem/models/evs: RingIds
use totem/models/evs-order: Talking, Say, ExtendedSynchrony

/// Three members, and one message, in any order.
model Formed of RingRules {
  nodes 3 of Talking { Evs { peers: nodes, seqnoUnchanged: 100, missCount: 1, reserve: 0 }, Talker { all: nodes } }
  world {
    links datagram
    timers early <= 0
    operator Say at any node <= 1
  }
  monitors RingIds, ExtendedSynchrony
  begins formed: forall n in nodes: n.phase == Operational and size(n.members) == 3
  /// The formed ring has sequence number 13, and the next ring has 17.
  within rings: forall n in nodes: n.highestRingSeq <= 17
  within hops: forall n in nodes: n.myHop <= 24
  sometimes heard: forall n in nodes: n.Evs.delivered >= 1
}
model Formed3 of Formed {
  expect holds
}
/// Two or three messages, from one member or several.
model Formed3Two of Formed3 {
  world {
    operator Say at any node <= 2
  }
  within hops: forall n in nodes: n.myHop <= 16
  expect holds
}
model Formed3Three of Formed3 {
  world {
    operator Say at any node <= 3
  }
  within hops: forall n in nodes: n.myHop <= 14
  sometimes heard: forall n in nodes: n.Evs.delivered >= 1
  expect holds
}
/// One datagram is duplicated.
model Formed3Duplicating of Formed3 {
  world {
    links datagram, duplicating <= 1
  }
  expect holds
}
/// A member restarts at once, so the next ring forms while messages of this one are in flight.
model Formed3Reboot of Formed3 {
  world {
    links stream
    reboots <= 1
  }
  within hops: forall n in nodes: n.myHop <= 14
  expect holds
}
/// A member crashes. The others continue without it, and deliver the same messages.
model Formed3Crash of Formed3 {
  world {
    links stream
    crashes <= 1
  }
  within hops: forall n in nodes: n.myHop <= 14
  expect holds
}
// ---------------------------------------------------------------- safe delivery

/// Three members are partitioned while a message is known to be safe only in the sender's partition.
model Safe3Split of Formed {
  nodes { Evs { safe: true } }
  world {
    links stream
    partitions <= 1
  }
  within hops: forall n in nodes: n.myHop <= 18
  sometimes told: exists n in nodes: n.Evs.delivered >= 1
}
/// A member crashes while one or none of the others knows that its message is safe.
model Safe3Crash of Formed3Crash {
  nodes { Evs { safe: true } }
  within hops: forall n in nodes: n.myHop <= 16
  sometimes heard: exists n in nodes: n.Evs.delivered >= 1
  expect holds
}

// ---------------------------------------------------------------- four

/// Four members, and one message.
model Formed4 of Formed3 {
  nodes 4
  begins formed: forall n in nodes: n.phase == Operational and size(n.members) == 4
  expect holds
}
model Formed4Two of Formed4 {
  world {
    operator Say at any node <= 2
  }
  within hops: forall n in nodes: n.myHop <= 20
  expect holds
}
model Formed4Duplicating of Formed4 {
  world {
    links datagram, duplicating <= 1
  }
  within hops: forall n in nodes: n.myHop <= 20
  expect holds
}

// ---------------------------------------------------------------- until the ring breaks

/// A duplicate token counts as an idle visit. These models cap that count at five instead of a hundred, with which `Formed3Lossy` had
/// not finished after fifteen million states.
model FormedIdle of Formed {
  nodes { Evs { seqnoUnchanged: 4 } }
}
/// One message or token is lost and retransmitted. The search stops where a node enters Gather.
model Formed3Lossy of FormedIdle {
  world {
    links datagram, lossy <= 1
  }
  within ring: forall n in nodes: n.phase == Operational
  within hops: forall n in nodes: n.myHop <= 16
  expect holds
}
/// Two messages overtake each other, or one of them or the token is lost.
model OrderDeployed of Formed3Lossy {
  nodes { Evs { reserve: 64 } }
  world {
    operator Say at { 1, 2 } <= 2
  }
  within hops: forall n in nodes: n.myHop <= 12
  sometimes heard: exists n in nodes: n.Evs.delivered == 2
  expect holds
}
/// A timer fires early, so a healthy ring is abandoned. The search stops where the next ring id is created.
model Formed3Late of FormedIdle {
  world {
    links stream
    timers early <= 1
  }
  within rings: forall n in nodes: n.highestRingSeq <= 13
  within hops: forall n in nodes: n.myHop <= 12
  expect holds
}
/// One of four members crashes, and no messages are sent. The search ends at the bound on hops.
model Formed4Crash of FormedIdle {
  nodes 4
  begins formed: forall n in nodes: n.phase == Operational and size(n.members) == 4
  world {
    links stream
    crashes <= 1
    operator Say at any node <= 0
  }
  within hops: forall n in nodes: n.myHop <= 18
  sometimes heard: exists n in nodes: n.phase == Gather and size(n.failed) == 1
  expect holds
}

// ---------------------------------------------------------------- searches that do not finish

/// Loss with one message, continued into the next ring. `.ci/nightly` searches this model as deep as its time allows.
model Formed3LossyOn of FormedIdle {
  world {
    links datagram, lossy <= 1
  }
  within hops: forall n in nodes: n.myHop <= 12
}
