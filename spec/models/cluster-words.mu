/// Words that go over the ring in parts, while rings are abandoned halfway.

use types: Deliver, Multicast, Regular, Ring
use cluster: Announce, Announced
use cluster-nodes: ControllerWords

/// Says one word on each ring. Those of different rings differ in both of their parts.
machine Announcer {
  state {
    current: Ring? = None
    heard: set<Node> = {}
    together: set<Node> = {}
    garbled: bool = false
  }
  fn digestOn(ring: Ring): text = if ring.seq mod 2 == 0 then "even" else "odd!"

  on Regular(ring, members) {
    current := Some(ring)
    together := members
    heard := {}
    emit Announce(word: HasDigest(ring, digest: digestOn(ring)))
  }
  on Announced(word, from) {
    match word {
      HasDigest(ring, digest) where digest == digestOn(ring) => if Some(ring) == current {
        heard := heard + { from }
      }
      _ => garbled := true
    }
  }
}

stack Announcers = ControllerWords, Announcer

model WordsInParts {
  nodes 2 of Announcers { ControllerWords { largestPart: 56 } }
  world {
    views Regular, Multicast, Deliver, any order
    partitions <= 2
    abandoned <= 2
  }
  within bounded: forall n in nodes: (n.current ?? Ring(rep: 1, seq: 0)).seq < 40
  always neverMixed: no n in nodes: n.garbled
  always allArrive: forall n in nodes: n.heard == n.together and n.begun == {}
  expect holds
}
