/// Chang's echo algorithm, which builds a spanning tree from node 1. Its steps are as fine as those of echo/Echo in
/// tlaplus/Examples, so that both have the same number of states.

type Stage = Asleep | Collecting | Complete | Finished

message Wave(fromChild: bool)
signal Proceed
signal Collected

machine Echoer {
  config {
    peers: set<Node>
  }
  state {
    stage: Stage = Asleep
    parent: Node? = None
    children: set<Node> = {}
    received: int = 0
  }
  on Proceed {
    when stage != Finished else "it has finished"
    if stage == Asleep {
      stage := Collecting
      if self == 1 { send Wave(fromChild: false) to config.peers - { self } }
    } else if stage == Collecting {
      when received == size(config.peers) - 1 else "a neighbour has not answered"
      stage := Complete
    } else {
      stage := Finished
      if parent != None { send Wave(fromChild: true) to parent ?? self }
    }
  }
  on Wave(fromChild) from peer await stage == Collecting {
    received := received + 1
    if fromChild { children := children + { peer } }
    if self != 1 and parent == None {
      parent := Some(peer)
      send Wave(fromChild: false) to config.peers - { self, peer }
    }
    if received == size(config.peers) - 1 { emit Collected }
  }
}

stack Echoers = Echoer

model Echo {
  nodes 3 of Echoers { peers: nodes }
  world {
    links soup
    operator Proceed at any node
  }
  always tree: forall a, b in nodes: b.id in a.children implies b.parent == Some(a.id)
  fair weak deliver, operators
  eventually finishes: forall n in nodes: n.stage == Finished
  expect holds, distinct 75
}
