/// Five interchangeable nodes, each of which votes for itself or for the first that asks.
signal Ask
message Request
message Grant

machine Voter {
  config {
    peers: set<Node>
  }
  state {
    asked: bool = false
    voted: bool = false
    votes: set<Node> = {}
  }
  on Ask {
    when not asked and not voted else "it has voted"
    asked := true
    voted := true
    send Request to config.peers - { self }
  }
  on Request from sender {
    if not voted {
      voted := true
      send Grant to sender
    }
  }
  on Grant from sender { votes := votes + { sender } }
}

stack Voters = Voter

model FiveVoters {
  nodes 5 of Voters { peers: nodes }
  world {
    links datagram
    operator Ask at any node
  }
  always few: forall n in nodes: size(n.votes) < 5
}
