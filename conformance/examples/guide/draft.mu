message Take
signal Move

machine Holder {
  config {
    peer: Node
  }
  phases Passive, Active

  on start {
    if self == 1 { become Active }
  }

  on Move in Active {
    become Passive
    send Take to config.peer
  }
  ignore Move in Passive because "this node has nothing to hand over"

  on Take in Passive { become Active }
  ignore Take in Active because "this node has the role already"
}

stack Holders = Holder

model Perfect {
  nodes left: 1 of Holders { peer: 2 }
  nodes right: 1 of Holders { peer: 1 }
  world {
    links datagram
    operator Move at any node <= 2
  }
  always oneActive: not (1.phase == Active and 2.phase == Active)
  always eventually served: exists n in nodes: n.phase == Active
  sometimes moved: 2.phase == Active
  fair weak deliver
}

model Duplicates of Perfect {
  world {
    links datagram, duplicating <= 1
  }
}

model Losses of Perfect {
  world {
    links datagram, lossy <= 1
  }
}

model WrongNode of Perfect {
  world {
    operator Move at right <= 2
  }
}
