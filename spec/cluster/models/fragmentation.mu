/// Fragmented controller messages, with interrupted membership changes.

use totem/types: Deliver, Multicast, Regular, Ring
use cluster/messages: Announce, Announced, SequenceNumber
use cluster/stacks: ControllerWords

/// Multicasts one message on each ring. Both of its fragments contain the ring id, so a mixture of two messages is detected.
machine Announcer {
  state {
    current: Ring? = None
    heard: set<Node> = {}
    together: set<Node> = {}
    garbled: bool = false
  }

  on Regular(ring, members) {
    current := Some(ring)
    together := members
    heard := {}
    emit Announce(msg: Expired(ring, ticket: "", place: SequenceNumber(ring: ring, index: 0)))
  }
  on Announced(msg, from) {
    match msg {
      Expired(ring, _, place) where place.ring == ring => if Some(ring) == current {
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
  always neverMixed: no n in nodes: n.garbled
  always allArrive: forall n in nodes: n.heard == n.together and n.begun == {}
  expect holds
}
