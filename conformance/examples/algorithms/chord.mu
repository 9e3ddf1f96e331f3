/// The ring maintenance of Chord (I. Stoica and others, 2001), with the stable base that P. Zave proposed in 2015.
/// The rounds of all nodes overlap, and a timeout suspects only a node that is down.
/// Known: each member keeps a living successor, and the ring converges to the order of the ids.

message Lookup(joiner: Node)
message Found(successors: list<Node>)
/// Also tells the receiver that the sender takes it for its successor.
message Stabilize
message Neighbours(predecessor: Node?, successors: list<Node>)
message Ping
message Pong

/// Whether `b` lies strictly between `a` and `c`, clockwise.
fn between(a: Node, b: Node, c: Node): bool = if a < c then a < b and b < c else a < b or b < c

machine Member {
  config {
    /// The first successors of each node of the base. The other nodes join through node 1.
    base: map<Node, list<Node>>
  }
  phases Joining, Joined
  state {
    successors: list<Node> = []
    predecessor: Node? = None
    /// Who takes the predecessor's place if that does not answer.
    candidate: Node? = None
  }
  timer round = 1s
  timer successorSilent(peer: Node) = 5s
  timer predecessorSilent(peer: Node) = 5s

  fn next(): Node = if size(successors) == 0 then self else successors[0]

  on start {
    if self in config.base { join(config.base[self]) } else { send Lookup(self) to 1 }
  }
  on Found(successors: found) in Joining { join(found) }
  ignore any in Joining because "no member knows this node yet"
  ignore Found in Joined because "a lookup has one answer"

  routine join(found: list<Node>) {
    successors := found
    become Joined
    arm round
  }

  on Lookup(joiner) in Joined {
    if between(self, joiner, next()) {
      send Found(successors) to joiner
    } else {
      send Lookup(joiner) to next()
    }
  }

  on round in Joined { ask(next()) }

  routine ask(peer: Node) {
    send Stabilize to peer
    arm successorSilent(peer)
  }

  on Neighbours(predecessor: before, successors: theirs) from peer in Joined {
    cancel successorSilent(peer)
    let wasNext = peer == next()
    successors := take([peer] + theirs, 2)
    match before {
      // A closer node becomes the successor only once it has answered, since it may be down.
      Some(closer) where wasNext and between(self, closer, peer) => ask(closer)
      _ => arm round
    }
  }
  on successorSilent(peer) in Joined {
    successors := [one for one in successors where one != peer]
    arm round
  }

  on Stabilize from peer in Joined {
    match predecessor {
      Some(known) where not between(known, peer, self) => {
        if known != peer and candidate == None {
          candidate := Some(peer)
          send Ping to known
          arm predecessorSilent(known)
        }
      }
      _ => predecessor := Some(peer)
    }
    send Neighbours(predecessor, successors) to peer
  }
  on Ping from peer in Joined { send Pong to peer }
  on Pong from peer in Joined {
    cancel predecessorSilent(peer)
    candidate := None
  }
  on predecessorSilent(peer) in Joined {
    if predecessor == Some(peer) { predecessor := candidate }
    candidate := None
  }
}

stack Ring = Member

model Chord {
  nodes stable: 3 of Ring { base: { 1: [2, 3], 2: [3, 1], 3: [1, 2] } }
  nodes joiners: 1 of Ring { base: {} }
  world {
    links stream
    crashes at joiners
    timer successorSilent, predecessorSilent early <= 0 unless peer down
  }
  fair weak deliver, timers
  always attached: forall n in alive: n.phase == Joining or exists one in n.successors: one.up
  eventually always ideal:
    forall n in alive: n.next.up and n.next.predecessor == Some(n.id) and no m in alive: between(n.id, m.id, n.next)
  sometimes suspects: exists n in alive: not n.next.up
  expect holds, distinct 46_981
}

/// Without a stable base, a node can lose both of its successors.
model ChordWithoutBase of Chord {
  world { crashes <= 2 }
  expect violated attached in 2 steps
}

/// If a timeout waits until no message is in flight anywhere, the rounds of the other nodes starve it.
model ChordStarved of Chord {
  world {
    timer successorSilent, predecessorSilent early <= 0
  }
  expect violated ideal
}
