/// Models of `Sessions` on a network that an adversary controls. It records every datagram and can deliver it to any node, in any
/// order, any number of times or never, even after the receiver has restarted. It can forge datagrams, but no authentication tags.

use totem/envelope: Sessions, Nonce, Sealed, Content, Outgoing, Arrived, Rekey, Draw, Drawn, SendHello, Seal, Admitted,
  Dropped, SessionProved

message Datagram(sender: Node, key: int, content: Content)

/// The adversary forges a datagram that claims to come from this node.
signal Forge(of: Node)

/// The network. Each datagram goes to its receiver, and to the `others` to which the adversary copies it.
machine Wiretap {
  config {
    others: set<Node>
  }
  on SendHello(key, receiver, session, challenge, answer) {
    let hello = Hello(receiver, session, challenge, answer)
    send Datagram(sender: self, key, content: hello) to config.others + { receiver }
  }
  on Seal(of) {
    send Datagram(sender: self, key: of.key, content: Data(Some(of))) to config.others + { of.receiver }
  }
  on Datagram(sender, key, content) { emit Arrived(sender, key, content) }
  on Forge(of) { emit Arrived(sender: of, key: 1, content: Data(None)) }
}

/// The random number generator. It never repeats a number, even across restarts. A node that has used up its numbers sends no new
/// challenges.
machine Chance {
  config {
    /// By node.
    numbers: map<Node, list<Nonce>>
  }
  durable {
    drawn: int = 0
  }
  on Draw(purpose) {
    when drawn < size(config.numbers[self]) else "the model's random numbers are used up"
    let value = config.numbers[self][drawn]
    drawn := drawn + 1
    emit Drawn(purpose, value)
  }
}

stack Guarded = Sessions, Wiretap, Chance

/// Tests whether `a` belongs to the same sessions as `b`, under any key, and has at least its counter.
fn overtook(a: Sealed, b: Sealed): bool = a.counter >= b.counter and a with { key: b.key, counter: b.counter } == b

fn sealedIn(content: Content?): Sealed? = match content {
  Some(Data(of)) => of
  _ => None
}

/// Identifies one node's view of one peer.
type Side = { at: Node, peer: Node }

/// The safety properties of encrypted datagrams.
monitor Promises {
  state {
    sealed: set<Sealed> = {}
    admitted: set<Sealed> = {}
    /// The sessions of each node's incarnations, in order.
    lives: map<Node, list<Nonce>> = {}
    /// The peer's session that the node's current incarnation proved last.
    known: map<Side, Nonce> = {}
    /// The datagram that has arrived at each node and is neither admitted nor dropped yet.
    arrived: map<Node, Content> = {}
  }

  on Drawn(purpose, value) at node {
    if purpose is Session { lives[node] := append(get(lives, node) ?? [], value) }
  }
  on crash at node { known := { s: n for s, n in known where s.at != node } }

  on SessionProved(peer, session) at node {
    let all = get(lives, peer) ?? []
    let side = Side(at: node, peer: peer)
    assert itsOwn: session in all
    // An earlier session is never proved after a later one.
    assert onwards: match get(known, side) {
      None => true
      Some(last) => last in before(all, session)
    }
    known[side] := session
  }

  on Seal(of) at node {
    // Reusing an AES-GCM nonce under one key exposes both plaintexts and the authentication key.
    assert counterOnce: of not in sealed
    sealed := sealed + { of }
  }

  on Arrived(content) at node {
    assert decided: node not in arrived
    arrived[node] := content
  }
  on Admitted(of) at node {
    assert authentic: of in sealed and of.receiver == node
    assert once: of not in admitted
    // The datagram is for the receiver's current incarnation, and from the latest incarnation of the sender that it knows.
    assert ofThisLife: last(get(lives, node) ?? []) == Some(of.receiving)
    assert ofItsLatest: get(known, Side(at: node, peer: of.sender)) == Some(of.sending)
    admitted := admitted + { of }
    arrived := arrived - { node }
  }
  on Dropped(reason) at node {
    match sealedIn(get(arrived, node)) {
      // A datagram is refused as a replay only if it, or a later one of its session, was admitted.
      Some(of) where reason == SentAgain => {
        assert onlyAgain: exists a in admitted: overtook(a, of)
      }
      _ => { assert authenticAgain: reason != SentAgain }
    }
    arrived := arrived - { node }
  }

  on SendHello(receiver) at node { assert toOthers: receiver != node }
}

/// While no timer fires, each incarnation sends at most one unsolicited `Hello` to each peer.
monitor Patience {
  state {
    greeted: set<Side> = {}
  }
  on SendHello(receiver, answer) at node {
    if answer is None {
      assert patient: Side(at: node, peer: receiver) not in greeted
      greeted := greeted + { Side(at: node, peer: receiver) }
    }
  }
  on crash at node { greeted := { s for s in greeted where s.at != node } }
}

/// Two nodes without crashes.
model Envelope2 {
  nodes 2 of Guarded {
    Sessions { peers: nodes, keys: [1], width: 2 },
    Wiretap { others: nodes },
    Chance { numbers: { 1: ["1a", "1b", "1c"], 2: ["2a", "2b", "2c"] } }
  }
  world {
    links soup, duplicating
    operator Outgoing(receiver in nodes) at any node <= 3
    operator Forge(of in nodes) at any node <= 1
  }
  monitors Promises
  sometimes acquainted: forall n in nodes: n.proved != {}
  sometimes talks: forall n in nodes: exists s in Promises.admitted: s.receiver == n.id
  expect holds
}

/// One node restarts, while the datagrams from and to its previous incarnation stay in the network.
model Envelope2Reboot of Envelope2 {
  nodes { Chance { numbers: { 1: ["1a", "1b", "1c"], 2: ["2a", "2b", "2c", "2d"] } } }
  world {
    reboots <= 1
    operator Forge(of in nodes) at any node <= 0
  }
  sometimes again: exists s in Promises.admitted: s.sending == "2c"
  expect holds
}
/// There are two restarts, and node 1 has one more random number.
model Envelope2Reboots of Envelope2 {
  nodes { Chance { numbers: { 1: ["1a", "1b", "1c", "1d"], 2: ["2a", "2b", "2c"] } } }
  world {
    reboots <= 2
    operator Forge(of in nodes) at any node <= 0
  }
  expect holds
}
/// The keys change and change back, while datagrams under the old keys are in flight.
model Envelope2Rekey of Envelope2 {
  world {
    operator Forge(of in nodes) at any node <= 0
    operator Rekey(keys in { [2, 1], [1] }) at any node <= 3
  }
  sometimes changed: exists s in Promises.admitted: s.key == 2
  expect holds
}
/// No timer fires while a datagram is in flight, which is always the case here.
model Envelope2Patience of Envelope2Reboot {
  world { timers early <= 0 }
  monitors Promises, Patience
  expect holds
}
/// Three nodes, so that a datagram for one node can reach another.
model Envelope3 of Envelope2 {
  nodes 3 { Chance { numbers: { 1: ["1a", "1b", "1c"], 2: ["2a", "2b", "2c"], 3: ["3a", "3b", "3c"] } } }
  world {
    operator Forge(of in nodes) at any node <= 0
  }
  sometimes acquainted: exists n in nodes: size(keys(n.proved)) == 2
  sometimes talks: exists s in Promises.admitted: s.receiver == 3
  expect holds
}

// ---------------------------------------------------------------- liveness

/// Input from the environment: this node has data for that peer.
signal Insist(peer: Node)

/// An application that always has more data, whether or not the peer's session is proved. Its datagrams have a counter that no window
/// admits, which keeps them identical and the state space finite.
machine Insistent {
  state {
    own: Nonce = ""
    known: map<Node, Nonce> = {}
  }
  on Insist(peer) {
    match get(known, peer) {
      None => emit Outgoing(receiver: peer)
      Some(theirs) => {
        let word = Sealed(key: 1, sender: self, receiver: peer, sending: own, receiving: theirs, counter: 0)
        send Datagram(sender: self, key: 1, content: Data(Some(word))) to peer
      }
    }
  }
  on Drawn(purpose, value) {
    if purpose is Session { own := value }
  }
  on SessionProved(peer, session: theirs) { known[peer] := theirs }
}

stack Insisting = Sessions, Wiretap, Chance, Insistent

/// Both nodes eventually prove each other's current session, despite any loss and one restart, and although only one of them sends
/// data. The model assumes that a datagram which is sent again and again eventually arrives. Runs in which a node draws more than four
/// numbers are not checked.
model EnvelopeHeals {
  nodes 2 of Insisting {
    Sessions { peers: nodes, keys: [1] },
    Wiretap { others: {} },
    Chance { numbers: { 1: ["1a", "1b", "1c", "1d", "1e"], 2: ["2a", "2b", "2c", "2d", "2e"] } }
  }
  world {
    links soup, lossy
    reboots <= 1
    operator Insist(peer in { 2 }) at { 1 }
  }
  within few: forall n in nodes: n.drawn <= 4
  sometimes regained: exists a, b in nodes: get(a.proved, b.id) == Some("2b") and get(b.proved, a.id) == Some("1a")
  always eventually acquainted: forall a, b in nodes: a == b or get(a.proved, b.id) == Some(b.Sessions.session)
  fair strong deliver, timers, operators
  assume within few
  expect holds
}
/// No datagram is lost, and each may be replayed for ever. The bound of four numbers still applies.
model EnvelopeHealsReplayed of EnvelopeHeals {
  world {
    links soup, duplicating
  }
  expect holds
}
