/// Clusters of several sizes for scenarios, which choose their options and faults themselves.

use totem/types: Regular, Multicast, Deliver
use votequorum/models/conf: Voting

model Nodes3 {
  nodes 3 of Voting { votes: { n: 1 for n in nodes }, speaking: AtOnce }
  world {
    views Regular, Multicast, Deliver
    restarts
  }
  sometimes acts: exists n in alive: n.quorate
}
model Nodes2 of Nodes3 {
  nodes 2
}

model Nodes4 of Nodes3 {
  nodes 4
}

model Nodes5 of Nodes3 {
  nodes 5
}

model Nodes6 of Nodes3 {
  nodes 6
}

model Nodes7 of Nodes3 {
  nodes 7
}

model Nodes8 of Nodes3 {
  nodes 8
}
