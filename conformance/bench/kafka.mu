/// One Kafka partition whose replicas all stay in sync. A follower truncates its log by the high watermark (before KIP-101),
/// by the end of its last leader epoch (KIP-101), or by the last epoch that both logs have (KIP-279).

type Truncation = ByWatermark | Kip101 | Kip279
/// A record is the epoch in which it was written. One leader writes an offset once, so that identifies it.
type Log = list<int>

message LeaderAndIsr(epoch: int, leader: Node)
message Register
message AskEnd(epoch: int, last: int)
message End(epoch: int, common: int, offset: int)
message Fetch(epoch: int, offset: int, hw: int)
message Batch(epoch: int, offset: int, records: Log, hw: int)

signal Elect(leader: Node)
signal Produce
signal Committed(records: Log)

machine Controller {
  config {
    brokers: set<Node>
  }
  durable {
    epoch: int = 0
    leader: Node? = None
  }
  on Elect(leader: chosen) {
    when leader != Some(chosen) else "it leads already"
    epoch := epoch + 1
    leader := Some(chosen)
    send LeaderAndIsr(epoch, leader: chosen) to config.brokers
  }
  on Register from broker {
    when leader is Some(it) else "there is no leader yet"
    send LeaderAndIsr(epoch, leader: it) to broker
  }
}

fn upTo(log: Log, epoch: int): Log = [e for e in log where e <= epoch]

machine Broker {
  config {
    controller: Node
    brokers: set<Node>
    truncation: Truncation
  }
  phases Starting, Truncating, Following, Leading
  durable {
    log: Log = []
    hw: int = 0
    epoch: int = 0
  }
  state in Leading {
    ends: map<Node, int> = {}
  }

  on start {
    if epoch > 0 { send Register to config.controller }
  }

  on LeaderAndIsr(epoch: theirs, leader) {
    when theirs > epoch or theirs == epoch and phase == Starting else "stale"
    epoch := theirs
    if leader == self {
      become Leading
      ends := { b: 0 for b in config.brokers - { self } }
    } else if config.truncation == ByWatermark or log == [] {
      log := take(log, hw)
      follow(leader)
    } else {
      become Truncating
      send AskEnd(epoch, last: last(log) ?? 0) to leader
    }
  }

  routine follow(leader: Node) {
    become Following
    send Fetch(epoch, offset: size(log), hw) to leader
  }

  on AskEnd(epoch: theirs, last: wanted) from peer await theirs <= epoch and phase != Starting {
    when theirs == epoch else "fenced"
    let shared = upTo(log, wanted)
    send End(epoch, common: last(shared) ?? 0, offset: size(shared)) to peer
  }

  on End(epoch: theirs, common, offset) from leader in Truncating {
    when theirs == epoch else "fenced"
    log := take(log, offset)
    if config.truncation == Kip279 { log := upTo(log, common) }
    hw := min(hw, size(log))
    if config.truncation == Kip279 and log != [] and last(log) != Some(common) {
      send AskEnd(epoch, last: last(log) ?? 0) to leader
    } else {
      follow(leader)
    }
  }

  on Produce in Leading { log := append(log, epoch) }

  /// A long poll: the request waits until there is news for either side.
  on Fetch(
    epoch: theirs,
    offset,
    hw: known
  ) from peer await theirs < epoch
    or theirs == epoch and phase == Leading and (offset < size(log) or known < hw or ends[peer] < offset) {
    when theirs == epoch else "fenced"
    ends[peer] := offset
    let replicated = min(values(ends) + [size(log)])
    if replicated > hw {
      hw := replicated
      emit Committed(records: take(log, hw))
    }
    send Batch(epoch, offset, records: take(drop(log, offset), 1), hw) to peer
  }

  on Batch(epoch: theirs, offset, records, hw: reported) from leader in Following {
    when theirs == epoch and offset == size(log) else "fenced, or an answer to an earlier process"
    log := log + records
    hw := min(reported, size(log))
    follow(leader)
  }
  ignore any in Starting, Truncating, Following, Leading because "it is for another role"
}

stack Controlling = Controller
stack Brokering = Broker

monitor Acks {
  state {
    acked: Log = []
  }
  on Committed(records) at node {
    if size(records) > size(acked) { acked := records }
  }
}

/// The state graph of kafka.pml: three brokers, and no kill.
model ThreeBrokers {
  nodes brokers: 3 of Brokering { controller: 4, brokers: brokers, truncation: Kip279 }
  nodes controllers: 1 of Controlling { brokers: brokers }
  world {
    links fifo
    operator Elect(leader in brokers) at controllers <= 3
    operator Produce at brokers <= 2
  }
  monitors Acks
  always kept:
    forall b in brokers: b.phase == Leading and b.epoch == 4.epoch implies take(b.log, size(Acks.acked)) == Acks.acked
  always same: forall a, b in brokers: take(a.log, min(a.hw, b.hw)) == take(b.log, min(a.hw, b.hw))
  expect holds, distinct 2_654_344
}
