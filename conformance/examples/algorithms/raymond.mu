/// Mutual exclusion by a token that travels along the edges of a tree (K. Raymond, 1989).
/// Known: mutual exclusion, and every request is granted.

message Request
message Privilege
signal Acquire
signal Yield

machine Branch {
  config {
    /// The neighbour towards node 1, which has the token at first.
    parents: map<Node, Node>
  }
  state {
    /// The neighbour towards the token, or the node itself.
    holder: Node = config.parents[self]
    queue: list<Node> = []
    using: bool = false
    asked: bool = false
  }

  on Acquire {
    when not using and self not in queue else "one request at a time"
    queue := append(queue, self)
    advance()
  }
  on Yield {
    when using else "not in the critical section"
    using := false
    advance()
  }
  on Request from neighbour {
    queue := append(queue, neighbour)
    advance()
  }
  on Privilege {
    holder := self
    advance()
  }

  /// Passes the token to the head of the queue, and asks for it on behalf of those that still wait.
  routine advance() {
    if holder == self and not using and size(queue) > 0 {
      holder := queue[0]
      queue := drop(queue, 1)
      asked := false
      if holder == self { using := true } else { send Privilege to holder }
    }
    if holder != self and size(queue) > 0 and not asked {
      send Request to holder
      asked := true
    }
  }
}

stack Tree = Branch

model Raymond {
  nodes 8 of Tree { parents: { 1: 1, 2: 1, 3: 1, 4: 2, 5: 2, 6: 3, 7: 3, 8: 4 } }
  world {
    links stream
    operator Acquire at any node
    operator Yield at any node
  }
  fair weak deliver, operators
  always exclusive: size([n for n in nodes where n.using]) <= 1
  leadsTo granted: 8.id in 8.queue ~> 8.using
  expect holds, distinct 370_354
}
