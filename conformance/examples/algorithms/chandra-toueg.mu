/// Consensus with a rotating coordinator and an unreliable failure detector (T. D. Chandra and S. Toueg, 1996). The detector
/// is a timer, which may suspect a coordinator that is alive. Decisions are not relayed, which only termination needs.
/// Known: no two nodes decide differently.

type Task = Collecting | Waiting | Counting | Finished

message Estimate(round: int, value: int, stamp: int)
message Proposal(round: int, value: int)
message Vote(round: int, yes: bool)
message Decision(value: int)

machine Voter {
  config {
    peers: set<Node>
    /// The coordinator of each round.
    coordinators: list<Node>
    inputs: map<Node, int>
  }
  state {
    round: int = 0
    task: Task = Waiting
    value: int = config.inputs[self]
    /// The round in which `value` was adopted.
    stamp: int = 0
    heard: int = 0
    decided: int? = None
  }
  timer suspicion = 1s

  fn coordinator(): Node = config.coordinators[round - 1]
  fn hasMajority(): bool = 2 * heard > size(config.peers)

  on start { nextRound() }

  /// A coordinator counts its own estimate and its own vote without sending them.
  routine nextRound() {
    round := round + 1
    heard := 0
    if round > size(config.coordinators) {
      task := Finished
    } else if coordinator() == self {
      task := Collecting
      heard := 1
    } else {
      task := Waiting
      send Estimate(round, value, stamp) to coordinator()
      arm suspicion
    }
  }

  on Estimate as m await m.round <= round {
    when m.round == round and task == Collecting else "too late"
    if m.stamp > stamp {
      value := m.value
      stamp := m.stamp
    }
    heard := heard + 1
    if hasMajority() {
      stamp := round
      task := Counting
      heard := 1
      send Proposal(round, value) to config.peers - { self }
    }
  }
  on Proposal as m await m.round <= round {
    when m.round == round else "too late"
    cancel suspicion
    value := m.value
    stamp := round
    send Vote(round, yes: true) to coordinator()
    nextRound()
  }
  on suspicion {
    send Vote(round, yes: false) to coordinator()
    nextRound()
  }
  on Vote as m await m.round < round or m.round == round and task == Counting {
    when m.round == round else "too late"
    heard := heard + 1
    if not m.yes {
      nextRound()
    } else if hasMajority() {
      decided := Some(value)
      send Decision(value) to config.peers - { self }
      nextRound()
    }
  }
  on Decision(value: theirs) { decided := Some(theirs) }
}

stack Voters = Voter

model ChandraToueg {
  nodes 3 of Voters { peers: nodes, coordinators: [1, 2], inputs: { 1: 1, 2: 2, 3: 3 } }
  world {
    links datagram
    crashes <= 1
  }
  always agreement: forall a, b in nodes: a.decided == None or b.decided == None or a.decided == b.decided
  expect holds, distinct 67_637
}
