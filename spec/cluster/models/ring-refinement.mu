/// Checks that EVS and votequorum on two nodes refine `Room`, the abstract ring of the controller's models.

use totem/types: Ring, Regular, SyncDone
use totem/evs: Evs
use totem/totempg: Totempg
use totem/sync: Sync
use votequorum/votequorum: Votequorum
use votequorum/messages: QuorumChanged, Reload
use votequorum/models/reloads: listing
use cluster/messages: Announce, Announced
use cluster/stacks: ControllerWords
use cluster/models/abstract-ring: Rooms, Gone, Part, Tear, Mend, LoseToken, BootAlone, BootTogether, Revote
use cluster/models/room-port: RoomPort

signal SendOneMessage as "Utter"

/// A ring as the controller sees it: its members, its quorum, and the senders of the messages delivered on it, in order.
type Seen = { members: set<Node>, quorate: bool, heard: list<Node> }

type Observed = { latest: Seen, syncing: bool, carried: bool, repeated: bool }

/// Stands in for the controller, above the abstract or the real ring.
machine Onlooker {
  state {
    ring: Ring = Ring(rep: self, seq: 0)
    /// The ring as of the last signal.
    latest: Seen = Seen(members: {}, quorate: false, heard: [])
    /// The same, but a new ring shows only once it is synchronised.
    synced: Seen = Seen(members: {}, quorate: false, heard: [])
    syncing: bool = false
    uttered: bool = false
    /// A message was delivered on a later ring than the one on which it was sent.
    carried: bool = false
    /// The latest ring has the members of the one before.
    repeated: bool = false
  }
  /// Everything that the controller can observe of the ring.
  fn observed(): Observed = Observed(latest: latest, syncing: syncing, carried: carried, repeated: repeated)
  on SendOneMessage {
    when not uttered and not syncing and size(synced.members) == 2
      else "each node sends one message, on a synchronised ring of both"
    uttered := true
    emit Announce(msg: ResumeWithoutSatellites(ring))
  }
  on Regular(members) {
    syncing := true
    repeated := members == latest.members
    latest := latest with { members: members, heard: [] }
  }
  on QuorumChanged(quorate) { see(latest with { quorate: quorate }) }
  on Announced(msg, from) {
    if msg == ResumeWithoutSatellites(ring) and not syncing {
      see(latest with { heard: append(latest.heard, from) })
    } else {
      carried := true
    }
  }
  on SyncDone(ring: done) {
    ring := done
    syncing := false
    see(latest)
  }
  routine see(now: Seen) {
    latest := now
    if not syncing { synced := now }
  }
}

stack OnRoom = RoomPort, Onlooker
stack OnRoomWithWords = RoomPort, ControllerWords, Onlooker
stack OnTotem = Evs, Totempg, Sync, Votequorum, ControllerWords, Onlooker

fn whole(n: Onlooker): bool = n.synced.members == { 1, 2 } and not n.syncing

// ---------------------------------------------------------------- the abstract ring

model RoomBoots {
  nodes members: 2 of OnRoom { RoomPort { room: 3, quorum: 2 } }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    operator SendOneMessage at members
    operator Part(alone in { 1, 2 }) at room <= 1
    operator Tear(alone in { 1, 2 }) at room <= 1
    operator Mend at room <= 1
    operator LoseToken(node in { 1, 2 }) at room <= 1
    operator BootAlone at room <= 1
    operator BootTogether at room <= 1
    crashes <= 1
  }
}
model RoomOfTwo of RoomBoots {
  world {
    operator BootAlone at room <= 0
    operator BootTogether at room <= 0
  }
  begins formed: forall n in members: whole(n)
}

// ---------------------------------------------------------------- behaviour that the abstract ring covers

/// Starts from a synchronised ring of both nodes. The refinement covers synchronised rings, their quorum, and the messages that are
/// delivered on the ring on which they were sent.
model TotemOfTwo {
  nodes members: 2 of OnTotem {
    Evs { peers: members, seqnoUnchanged: 6, missCount: 1, reserve: 0 },
    Votequorum { votes: { n: 1 for n in members }, speaking: Synchronised }
  }
  world {
    links stream
    timers early <= 0
  }
  begins formed: forall n in members: whole(n)
  within rings: forall n in members: n.highestRingSeq <= 17
  within hops: forall n in members: n.myHop <= 24
  refines room: RoomOfTwo {
    1.synced as 1.synced,
    2.synced as 2.synced,
    1.Onlooker.ring == 2.Onlooker.ring as 1.Onlooker.ring == 2.Onlooker.ring
  }
}
model TotemOrders of TotemOfTwo {
  world {
    operator SendOneMessage at members
  }
  sometimes both: forall n in members: n.synced.heard == [2, 1]
  expect holds
}
model TotemCrashes of TotemOfTwo {
  world {
    operator SendOneMessage at members
    crashes <= 1
  }
  sometimes alone: exists n in members: n.synced.members == { n.id }
  expect holds
}
model TotemSplits of TotemOfTwo {
  world {
    schedule {
      split { 1 }, { 2 }
    }
  }
  sometimes apart: forall n in members: n.synced.members == { n.id }
  expect holds
}
/// A message is in flight when the network splits.
model TotemTears of TotemOfTwo {
  world {
    operator SendOneMessage at members <= 1
    schedule {
      split { 1 }, { 2 }
    }
  }
  within hops: forall n in members: n.myHop <= 18
  sometimes torn: 1.synced.heard == [1] and 2.synced.members == { 2 }
  expect holds
}
model TotemMerges of TotemOfTwo {
  world {
    schedule {
      split { 1 }, { 2 }
      heal
    }
  }
  within hops: forall n in members: n.myHop <= 18
  /// The network heals before any node has noticed the split, or after each has formed its own ring.
  within late:
    not healed
      or (forall n in members: n.Evs.phase == Operational and n.Evs.ring.seq == 9)
      or forall n in members: n.Onlooker.ring.seq > 9
  sometimes again: forall n in members: whole(n) and n.Onlooker.ring.seq > 9
  expect holds
}

// ---------------------------------------------------------------- the details of a membership change

/// Until a new ring is synchronised, a node has its members with the quorum of the old one.
model TotemSynchronises of TotemOfTwo {
  world { crashes <= 1 }
  refines room: RoomOfTwo { 1.observed as 1.observed, 2.observed as 2.observed }
  expect holds
}
/// A message that still waits for the token is delivered on the next ring, and a lost token brings a new ring of the same members.
model TotemCarries of TotemCrashes {
  sometimes carries: exists n in members: n.carried
  sometimes repeats: exists n in members: n.repeated
  refines room: RoomOfTwo { 1.observed as 1.observed, 2.observed as 2.observed }
  expect holds
}
/// Each node may start on a ring of its own.
model TotemBoots of TotemOfTwo {
  nodes members { Evs { seqnoUnchanged: 0 } }
  begins formed: true
  within rings: forall n in members: n.highestRingSeq <= 5
  within hops: forall n in members: n.myHop <= 10
  refines room: RoomBoots { 1.observed as 1.observed, 2.observed as 2.observed }
  expect holds
}

// ---------------------------------------------------------------- the contracts of the ring and of quorum, as deployed

model RoomRevotes of RoomOfTwo {
  nodes members: 2 of OnRoomWithWords { RoomPort { room: 3, quorum: 2, general: true } }
  nodes room { tellsCompanions: true, splitsRounds: true }
  world {
    operator Revote at members <= 4
  }
}
/// A member crashes while messages are in flight.
model TotemDeployed of TotemCrashes {
  nodes members { Evs { reserve: 64 } }
  refines room: RoomRevotes { 1.observed as 1.observed, 2.observed as 2.observed }
  expect holds
}
/// A reload takes the quorum away or gives it back, and a member may crash.
model TotemRevotes of TotemDeployed {
  world {
    operator SendOneMessage at members <= 0
    operator Reload(settings in {
      listing({ 1: 1, 2: 1, 3: 2 }),
      listing({ 1: 1 })
    }, succeeded in { true }) at { 1 } <= 1
  }
  sometimes disagree: (forall n in members: whole(n)) and 1.synced.quorate != 2.synced.quorate
  expect holds
}
