/// Models of two nodes over knet. Node 1 sends numbered messages to node 2, while datagrams are lost, a link is cut, or a node
/// restarts. Timers fire in any order, but only while no datagram is in flight, since a datagram is faster than a ping interval.

use totem/knet: Links, PathMtu, Rekeying, Path, LinkOptions, Submit, Carry, GotData, Accepted, Discarded, SendPing,
  GotPing, SendPong, GotPong, LinkUp, LinkDown, SendProbe, GotProbe, SendProbeReply, GotProbeReply, KeyLoaded, KeyUsed,
  KeysRetired

message KnetPing(link: int, stamp: int, seq: int)
message KnetPong(link: int, stamp: int)
message KnetData(link: int, seq: int, id: int)

signal Utter
signal Unplug(link: int)
signal Replug(link: int)
signal Plugged
/// `Uttered`: a message was sent over this many working links. `Reached`: a copy has arrived at the other node.
signal Uttered(copies: int)
signal Reached(id: int)

/// Models the host and its cables. It converts signals to datagrams and back.
machine Cables {
  durable {
    uttered: int = 0
  }
  state {
    unplugged: set<int> = {}
    /// By link: pings sent since it was last plugged in.
    pings: map<int, int> = {}
  }

  on Unplug(link) {
    unplugged := unplugged + { link }
    pings := pings - { link }
  }
  on Replug(link) {
    when link in unplugged else "plugged in"
    unplugged := unplugged - { link }
    emit Plugged
  }

  on Utter { emit Submit(receivers: { 2 }) }
  on Carry(seq, paths) {
    when paths != [] else "no link is up"
    uttered := uttered + 1
    let working = [path for path in paths where path.link not in unplugged]
    for path in working { send KnetData(path.link, seq, uttered) to path.peer }
    emit Uttered(copies: size(working))
  }
  on SendPing(path, stamp, seq) {
    when path.link not in unplugged else "unplugged"
    pings[path.link] := (get(pings, path.link) ?? 0) + 1
    send KnetPing(path.link, stamp, seq) to path.peer
  }
  on SendPong(path, stamp) { send KnetPong(path.link, stamp) to path.peer }

  on KnetPing(link, stamp, seq) from peer {
    when link not in unplugged else "unplugged"
    emit GotPing(path: Path(peer, link), stamp, seq)
  }
  on KnetPong(link, stamp) from peer { emit GotPong(path: Path(peer, link), stamp) }
  on KnetData(link, seq, id) from peer {
    emit Reached(id)
    emit GotData(path: Path(peer, link), seq)
  }
}

stack Linked = Cables, Links

monitor Deliveries {
  state {
    arriving: int = 0
    delivered: set<int> = {}
    /// The links that node 2 has up.
    links: set<int> = {}
    /// A message was sent, but over no working link.
    wasted: bool = false
    /// `told`: node 2 has received a ping with a non-zero number since node 1's last message. `unnoticed`: node 1 restarted before
    /// that.
    told: bool = true
    unnoticed: bool = false
    lost: bool = false
  }
  on Uttered(copies) at node {
    told := false
    if copies == 0 { wasted := true }
  }
  on GotPing(seq) at node {
    if node == 2 and seq != 0 { told := true }
  }
  on LinkUp(path) at node {
    if node == 2 { links := links + { path.link } }
  }
  on LinkDown(path) at node {
    if node == 2 { links := links - { path.link } }
  }
  on crash at node {
    if node == 2 { links := {} } else { unnoticed := not told }
  }

  on Reached(id) at node { arriving := id }
  on Accepted at node {
    assert neverTwice: arriving not in delivered
    delivered := delivered + { arriving }
    arriving := 0
  }
  on Discarded(reason) at node {
    if reason != StalePong and arriving not in delivered and links != {} { lost := true }
    assert noneLost: not lost or unnoticed
    arriving := 0
  }
}

const plainLink: LinkOptions = LinkOptions(
  priority: 1,
  interval: 1s,
  timeout: 2s,
  pongCount: 0,
  leastMtu: 1,
  mostMtu: 8
)
const oneLink: map<int, LinkOptions> = { 0: plainLink }
const twoLinks: map<int, LinkOptions> = { 0: plainLink, 1: plainLink }

/// One link loses, duplicates and reorders datagrams.
model KnetLossy {
  nodes talker: 1 of Linked { Links { peers: { 2 }, links: oneLink, tries: 1, lastChance: 1 } }
  nodes hearer: 1 of Linked { Links { peers: { 1 }, links: oneLink, tries: 1, lastChance: 1 } }
  world {
    links datagram, lossy <= 1, duplicating <= 1
    timers early <= 0
    operator Utter at talker <= 3
  }
  monitors Deliveries
  within pings: 1.clock <= 2 and 2.clock <= 2
  sometimes all: size(Deliveries.delivered) == 3
  expect holds
}

/// Copies of a ping and of a message come after the next ping.
model KnetLate of KnetLossy {
  world {
    links datagram, duplicating <= 2
    timers early <= 1
    operator Utter at talker <= 1
  }
  within pings: 1.clock <= 2 and 2.clock <= 1
  sometimes all: Deliveries.delivered != {}
  expect holds
}

/// Numbers wrap after 7, and the sender pings at every third.
model KnetWraps of KnetLossy {
  nodes talker { Links { numbers: 8, stride: 3 } }
  nodes hearer { Links { numbers: 8, stride: 3 } }
  world {
    links stream
    operator Utter at talker <= 9
  }
  within pings: 1.clock <= 3 and 2.clock <= 1
  sometimes all: size(Deliveries.delivered) == 9
  expect holds
}

/// Either node restarts. Datagrams in flight keep their order.
model KnetRestart of KnetLossy {
  world {
    links stream
    reboots <= 1
  }
  within pings: 1.clock <= 3 and 2.clock <= 2
  sometimes anew: 1.startStamp > 0 and 1.seq == 1 and size(Deliveries.delivered) == 3
  expect holds
}

/// If a node restarts before any ping has reported its messages, the peer misses the restart and discards its first new messages.
model KnetShortLife of KnetRestart {
  always noneLostAtAll: not Deliveries.lost
  expect violated noneLostAtAll in 11 steps
}

/// That loss ends with the second ping after the restart.
model KnetNoticesRestart {
  nodes talker: 1 of Linked { Links { peers: { 2 }, links: oneLink, tries: 1, lastChance: 1 } }
  nodes hearer: 1 of Linked { Links { peers: { 1 }, links: oneLink, tries: 1, lastChance: 1 } }
  world {
    links stream, delay 0s .. 0s
    clocks timed, tick 500ms
    reboots <= 1
    operator Utter at talker <= 3
  }
  monitors Deliveries
  within pings: 1.clock <= 4 and 2.clock <= 4
  always noticed:
    forall peer, ping in 2.lastPing: ping.stamp >= 1.startStamp + 2 implies 2.windows[peer].newest <= 1.seq
  sometimes afterLoss: Deliveries.lost and 1.uttered in Deliveries.delivered
  expect holds
}

/// A duplicate that arrives after a restart is delivered again. Unlike those of `totem/envelope`, knet's frames carry no session.
model KnetReplay of KnetLossy {
  world {
    links datagram, duplicating <= 1
    reboots <= 1
    operator Utter at talker <= 1
  }
  within pings: 1.clock <= 3 and 2.clock <= 2
  sometimes all: Deliveries.delivered != {}
  expect violated neverTwice in 10 steps
}

/// A copy over each of two links, of which one is cut.
model KnetActive {
  nodes talker: 1 of Linked { Links { peers: { 2 }, links: twoLinks, mode: Active, tries: 1, lastChance: 1 } }
  nodes hearer: 1 of Linked { Links { peers: { 1 }, links: twoLinks, mode: Active, tries: 1, lastChance: 1 } }
  world {
    links datagram
    timers early <= 0
    operator Utter at talker <= 2
    operator Unplug(link in { 0 }) at talker <= 1
  }
  monitors Deliveries
  begins up: get(1.usable, 2) == Some([0, 1]) and get(2.usable, 1) == Some([0, 1])
  within pings: 1.clock <= 3 and 2.clock <= 3
  always carried: not Deliveries.wasted
  sometimes all: size(Deliveries.delivered) == 2 and 1.usable[2] == [1]
  expect holds
}

/// One link is used at a time. Messages are lost only between the cut and its detection.
model KnetPassive of KnetActive {
  nodes talker { Links { mode: Passive } }
  nodes hearer { Links { mode: Passive } }
  always carried: Deliveries.wasted implies 0 in 1.unplugged
  monitors Deliveries, OnlyOverLinksThatAreUp
  expect holds
}
model KnetRoundRobin of KnetPassive {
  nodes talker { Links { mode: RoundRobin } }
  nodes hearer { Links { mode: RoundRobin } }
  sometimes turned: 1.usable[2] == [1, 0]
  expect holds
}

monitor OnlyOverLinksThatAreUp {
  state {
    paths: set<Path> = {}
  }
  on LinkUp(path) at node { paths := paths + { path } }
  on LinkDown(path) at node { paths := paths - { path } }
  on Carry(paths: taken) at node {
    assert oneThatIsUp: size(taken) <= 1 and toSet(taken) subset paths
  }
}

/// A link needs two pongs, and one datagram is lost. After any earlier faults, a working link is up before its fifth ping.
model KnetComesUp {
  nodes talker: 1 of Linked {
    Links { peers: { 2 }, links: { 0: plainLink with { pongCount: 1 } }, tries: 1, lastChance: 1 }
  }
  nodes hearer: 1 of Linked {
    Links { peers: { 1 }, links: { 0: plainLink with { pongCount: 1 } }, tries: 1, lastChance: 1 }
  }
  world {
    links datagram, lossy <= 1
    timers early <= 0
    operator Unplug(link in { 0 }) at talker <= 1
    operator Replug(link in { 0 }) at talker <= 1
    reboots <= 1
  }
  monitors Rises
  within pings: 1.clock <= 7 and 2.clock <= 1
  always comesUp: get(1.pings, 0) ?? 0 >= 5 implies Rises.wasUp
  always notAtOnce: get(1.usable, 2) == Some([0]) implies 1.clock >= 1.startStamp + 2
  expect holds
}

/// Whether node 1 has had its link up since it started, or since the link was plugged in.
monitor Rises {
  state {
    isUp: bool = false
    wasUp: bool = false
  }
  on LinkUp at node {
    when node == 1 else "the other end"
    isUp := true
    wasUp := true
  }
  on LinkDown at node {
    if node == 1 { isUp := false }
  }
  on Plugged at node { wasUp := isUp }
  on crash at node {
    when node == 1 else "the other end"
    isUp := false
    wasUp := false
  }
}

// ------------------------------------------------------------------ path MTU

message KnetProbe(bytes: int)
message KnetProbeReply(bytes: int)
signal Narrow(bytes: int)

/// The path from node 1 to node 2, which silently drops oversized packets.
machine Bottleneck {
  state {
    width: int = 8
    /// The width has not changed since the last search began.
    steady: bool = true
  }
  on start {
    if self == 1 { emit LinkUp(path: Path(2, 0)) }
  }
  on Narrow(bytes) {
    width := bytes
    steady := false
  }
  on SendProbe(path, bytes) {
    if bytes == plainLink.mostMtu { steady := true }
    if bytes <= width { send KnetProbe(bytes) to path.peer }
  }
  on SendProbeReply(path, bytes) { send KnetProbeReply(bytes) to path.peer }
  on KnetProbe(bytes) from peer { emit GotProbe(path: Path(peer, 0), bytes) }
  on KnetProbeReply(bytes) from peer { emit GotProbeReply(path: Path(peer, 0), bytes) }
}

stack Probing = Bottleneck, PathMtu

model KnetMtu {
  nodes near: 1 of Probing { PathMtu { links: oneLink } }
  nodes far: 1 of Probing { PathMtu { links: oneLink } }
  world {
    links datagram, duplicating <= 1
    timers early <= 0
    operator Narrow(bytes in 1 .. 8) at near <= 2
  }
  fair weak deliver
  fair strong timers
  always exact: 1.steady and 1.searches == {} implies values(1.mtu) == [1.width]
  always eventually found: 1.steady and 1.searches == {}
  expect holds
}

// ------------------------------------------------------------------ a new key

message KnetSealed(generation: int, spare: bool)
signal ReadKey
signal Unopened

/// Encrypts and decrypts as the host does. A `spare` datagram is the second copy of a ping, which the peer may be unable to decrypt.
machine Keyholder {
  config {
    peer: Node
  }
  state {
    held: set<int> = { 0 }
    sealing: int = 0
  }
  timer speak = 1s

  on start {
    emit LinkUp(path: Path(config.peer, 0))
    arm speak
  }
  on ReadKey {
    when max(held) < 2 else "two changes are enough"
    held := held + { max(held) + 1 }
    emit KeyLoaded
  }
  on KeysRetired {
    sealing := max(held)
    held := { sealing }
  }
  on speak {
    send KnetSealed(sealing, false) to config.peer
    if sealing != max(held) { send KnetSealed(max(held), true) to config.peer }
    arm speak
  }
  on KnetSealed(generation, spare) from peer {
    if generation in held {
      sealing := max(sealing, generation)
      emit KeyUsed(peer, generation)
    } else if not spare {
      emit Unopened
    }
  }
}

stack Keyed = Keyholder, Rekeying

monitor Opens {
  on Unopened at node { assert noGap: false }
}

/// Each node loads two new keys, at any time.
model KnetRekey {
  nodes one: 1 of Keyed { Keyholder { peer: 2 } }
  nodes two: 1 of Keyed { Keyholder { peer: 1 } }
  world {
    links datagram, delay 0s .. 0s
    clocks timed, tick 1s
    operator ReadKey at any node <= 4
  }
  monitors Opens
  always asDecided: forall n in nodes: n.sealing == get(n.using, n.Keyholder.config.peer) ?? n.oldest
  sometimes done: forall n in nodes: n.held == { 2 }
  expect holds
}
