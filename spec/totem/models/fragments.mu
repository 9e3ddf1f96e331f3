/// A message of three fragments and a small one behind it, on the wire, while the ring breaks between any two of their packets.

use totem/types: Payload, Multicast, Deliver, Regular, Transitional, SyncDone
use totem/evs: Evs
use totem/totempg: Totempg
use totem/models/evs: RingIds
use totem/models/evs-order: Say
use totem/models/evs-timed: Forms2, atRest

const letters: list<Payload> = [GroupMcast(group: "g", pid: 1, body: "three parts", size: 11), ReloadConfig]

machine Correspondent {
  state {
    together: bool = false
    wrote: bool = false
    read: list<Payload> = []
    /// The nodes have not moved through all configurations together, so they need not deliver the same messages.
    parted: bool = false
  }
  on Transitional(members) { parted := parted or together and size(members) == 1 }
  on Regular(ring, members) {
    together := size(members) == 2
    emit SyncDone(ring)
  }
  on Say {
    when together and not parted else "it waits for the other node"
    wrote := true
    for letter in letters { emit Multicast(payload: letter) }
  }
  on Deliver(payload) { read := append(read, payload) }
}

stack Corresponding = Evs, Totempg, Correspondent

/// Each visit of the token sends one packet, and any one datagram is lost.
model FragmentsLossy of Forms2 {
  nodes 2 of Corresponding {
    Evs {
      peers: nodes,
      maxMessages: 1,
      seqnoUnchanged: 1,
      missCount: 1,
      hold: 1s,
      merge: 1s,
      join: 1s,
      tokenRetransmit: 2s,
      token: 5s,
      consensus: 8s,
      reserve: 0
    },
    Totempg { wire: true, netmtu: 198 }
  }
  world {
    links fifo, lossy <= 1, delay 0s .. 0s
    operator Say at { 1 } <= 1
  }
  monitors RingIds
  begins formed: forall n in nodes: n.together
  always whole: forall n in nodes: n.read == [] or n.read == letters
  leadsTo settles: 1.wrote ~> forall a in nodes: atRest(a, [b for b in nodes where connected(a, b)])
  leadsTo arrives: 1.wrote ~> 1.read == letters and (2.read == letters or exists n in nodes: n.parted)
  expect holds
}

/// The network splits, and may heal.
model FragmentsSplit of FragmentsLossy {
  world {
    links fifo, lossy <= 0, delay 0s .. 0s
    partitions <= 1
  }
  within writtenFirst: healed or 1.wrote
  sometimes spansRings: 2.together and 2.ring.seq > 5 and exists _, open in 2.open: open.parts != []
  expect holds
}
