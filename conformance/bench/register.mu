/// The atomic register of Attiya, Bar-Noy and Dolev, with several writers, over a network that reorders. An operation asks a majority of
/// the replicas for their tags, and then stores a tag at a majority. A tag stands for its value.

/// Twice a counter, plus the number of its writer, which is 0 or 1.
type Tag = int
const blank: Tag = 0

message Query(round: int)
message Current(round: int, tag: Tag)
message Store(round: int, tag: Tag)
message Stored(round: int)

signal Request(writes: bool)
signal Began
signal Returned(tag: Tag)

machine Replica {
  state {
    tag: Tag = blank
  }
  on Query(round) from client { send Current(round, tag) to client }
  on Store(round, tag: offered) from client {
    tag := max(tag, offered)
    send Stored(round) to client
  }
}

machine Client {
  config {
    replicas: set<Node>
    writer: int
  }
  phases Idle, Querying, Storing
  state {
    round: int = 0
  }
  state in Querying {
    isWrite: bool = false
  }
  state in Querying, Storing {
    highest: Tag = blank
    heard: set<Node> = {}
  }

  on Request(writes) in Idle {
    become Querying
    round := round + 1
    isWrite := writes
    emit Began
    send Query(round) to config.replicas
  }

  on Current(round: theirs, tag) from replica in Querying {
    when theirs == round else "it answers an earlier operation"
    highest := max(highest, tag)
    heard := heard + { replica }
    if 2 * size(heard) > size(config.replicas) {
      if isWrite { highest := 2 * (highest div 2 + 1) + config.writer }
      become Storing
      heard := {}
      send Store(round, tag: highest) to config.replicas
    }
  }

  on Stored(round: theirs) from replica in Storing {
    when theirs == round else "it answers an earlier operation"
    heard := heard + { replica }
    if 2 * size(heard) > size(config.replicas) {
      emit Returned(tag: highest)
      become Idle
    }
  }
  ignore any in Idle, Querying, Storing because "it belongs to another phase"
}

stack Storage = Replica
stack Access = Client

/// An operation returns no older tag than one that had returned before it began.
monitor RealTimeOrder {
  state {
    latest: Tag = blank
    floor: map<Node, Tag> = {}
  }
  on Began at node { floor[node] := latest }
  on Returned(tag) at node {
    assert atomic: tag >= floor[node]
    floor := floor - { node }
    latest := max(latest, tag)
  }
}

/// The state graph of register.pml: three replicas, and two clients with two operations in all.
model Register {
  nodes replicas: 3 of Storage
  nodes first: 1 of Access { replicas: replicas, writer: 0 }
  nodes second: 1 of Access { replicas: replicas, writer: 1 }
  world {
    links datagram
    operator Request(writes in { false, true }) at first + second <= 2
  }
  monitors RealTimeOrder
  expect holds, distinct 791_085
}
