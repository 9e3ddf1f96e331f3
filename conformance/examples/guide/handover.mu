message Take(turn: int)
signal Move
signal Serving(turn: int)

machine Holder {
  config {
    peer: Node
  }
  durable {
    turn: int = 0
    owner: Node = 1
  }
  timer repeat = 1s

  fn active(): bool = owner == self

  routine offer() {
    when not active() else "the role is here"
    send Take(turn) to config.peer
    arm repeat
  }

  on start { offer() }
  on repeat { offer() }

  on Move {
    when active() else "this node has nothing to hand over"
    turn := turn + 1
    owner := config.peer
    offer()
  }

  on Take(turn: offered) {
    when offered > turn else "an old offer"
    turn := offered
    owner := self
    cancel repeat
    emit Serving(turn)
  }
}

stack Holders = Holder

model Handover {
  nodes left: 1 of Holders { peer: 2 }
  nodes right: 1 of Holders { peer: 1 }
  world {
    links datagram, lossy <= 1, duplicating <= 1
    kills <= 1
    timers early <= 1
    operator Move at any node <= 2
  }
  always oneActive: not (1.active and 2.active)
  always eventually served: exists n in alive: n.active
  sometimes moved: 2.active
  fair weak deliver, restarts
  fair strong timers
}

model Endless of Handover {
  world {
    operator Move at any node
  }
}

model Bounded of Endless {
  within fewTurns: forall n in nodes: n.turn <= 3
  assume within fewTurns
}
