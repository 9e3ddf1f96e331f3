/// Distributed snapshots (Chandy and Lamport, 1985). Banks pay each other coins over FIFO channels, and any bank may start a snapshot.
/// The recorded balances and channel contents add up to all the money, although payments never pause.

message Coin
message Marker
/// Inputs from the environment.
signal Pay(payee: Node)
signal TakeSnapshot

machine Bank {
  config {
    banks: set<Node>
  }
  state {
    coins: int = 1
    recorded: int? = None
    /// The incoming channels whose marker has not come yet, and the coins that were recorded on all channels.
    recording: set<Node> = {}
    inTransit: int = 0
  }

  fn finished(): bool = recorded != None and recording == {}
  fn counted(): int = (recorded ?? 0) + inTransit

  routine record() {
    recorded := Some(coins)
    recording := config.banks - { self }
    send Marker to recording
  }

  on Pay(payee) {
    when coins > 0 and payee != self else "nothing to pay"
    coins := coins - 1
    send Coin to payee
  }
  on Coin from payer {
    coins := coins + 1
    if payer in recording { inTransit := inTransit + 1 }
  }
  on TakeSnapshot {
    when recorded == None else "it has recorded its state"
    record()
  }
  on Marker from peer {
    if recorded == None { record() }
    recording := recording - { peer }
  }
}

stack Banking = Bank

model Snapshot2 {
  nodes 2 of Banking { banks: nodes }
  world {
    links stream
    operator Pay(payee in nodes) at any node
    operator TakeSnapshot at any node
  }
  always conserved: (forall n in nodes: n.finished) implies sum([n.counted for n in nodes]) == size(nodes)
  sometimes caughtInTransit: exists n in nodes: n.finished and n.inTransit > 0
  expect holds, distinct 377
}
model Snapshot3 of Snapshot2 {
  nodes 3
  expect holds, distinct 517_864
}
/// The algorithm needs the order: a coin and a marker that pass each other are counted twice, or not at all.
model SnapshotUnordered of Snapshot2 {
  world {
    links datagram
  }
  expect violated conserved in 4 steps
}
