/// Simulations that isolate single rules of the ring. In `Storm` and similar models other mechanisms mask a fault in these rules: the
/// services' messages on each new ring, merge detection, and other nodes' timeouts.

use totem/types: Ring, Installed, Delivered
use totem/evs/messages: GatherEntered, Sequenced
use totem/models/ring-rules: Membership, FlowRules
use totem/models/evs: RingIds
use totem/models/simulated: Tick, Say, Timely, Calm, Chatting, Drizzle

/// Nodes restart at once and send no messages, and merge detection is slow, so only their joins can bring them back into the ring.
/// Those joins add nothing to the sets of the ring's members.
model Reboots of FlowRules {
  nodes 4 { token: 1s, tokenRetransmit: 238ms, hold: 180ms, consensus: 1200ms, merge: 5s }
  world {
    links datagram, delay 0s .. 2ms
    clocks running, every 8s .. 9s, tells Tick
    reboots <= 8
  }
  monitors RingIds, Timely, Calm
}

/// Records each node's previous and current membership.
monitor Mates {
  state {
    before: map<Node, set<Node>> = {}
    now: map<Node, set<Node>> = {}
  }
  on Installed(members) at node {
    before[node] := get(now, node) ?? { node }
    now[node] := members
  }
}

fn parted(before: map<Node, set<Node>>, now: map<Node, set<Node>>, a: Node, b: Node): bool =
  b in get(before, a) ?? {} and b not in get(now, a) ?? { b }

/// One link is cut in one direction. A ring whose members are all connected must not split, even if a node outside it lists one of
/// them as failed. There is only one cut, so the connectivity does not change while it lasts.
model OneCut of Reboots {
  nodes 4 of Membership { peers: nodes, token: 1s, tokenRetransmit: 238ms, hold: 180ms, consensus: 1200ms, reserve: 0 }
  world {
    clocks running, every 20s .. 30s, tells Tick
    reboots <= 0
    cuts <= 1
  }
  monitors RingIds, Mates, Calm
  always loyal:
    healed
      or no a, b in alive:
        parted(Mates.before, Mates.now, a.id, b.id)
          and forall c, d in alive:
            c.id in get(Mates.before, a.id) ?? {} and d.id in get(Mates.before, a.id) ?? {} implies connected(c, d)
}

/// After a crash, every member enters Gather soon after the token timeout, by its own timer or by another member's join.
monitor Notice {
  state {
    gathered: set<Node> = {}
  }
  on GatherEntered at node { gathered := gathered + { node } }
  on Tick(quiet, last, parts) at node {
    if quiet == 0s { gathered := {} }
    assert noticed: last != Dies or quiet < 1200ms or forall part in parts: part subset gathered
  }
}

model Deaths of Reboots {
  nodes 4 of Membership { peers: nodes, token: 1s, tokenRetransmit: 238ms, hold: 180ms, consensus: 1200ms, reserve: 0 }
  world { reboots <= 0  crashes <= 8  restarts }
  monitors RingIds, Notice
}

/// The representative soon receives a message that it missed. It requests the message at its second visit, when the ring looks idle
/// and it would otherwise hold the token.
monitor Asking {
  state {
    ring: Ring? = None
    rep: Node? = None
    /// For each message that the representative has not delivered yet, the ticks since it was sent.
    lacks: map<int, int> = {}
  }
  on Installed(ring: installed, members) at node {
    when node == min(members) else "only the representative is checked"
    ring := Some(installed)
    rep := Some(node)
    lacks := {}
  }
  on GatherEntered at node { lacks := {} }
  on Sequenced(of) at node {
    when ring == Some(of.ring) else "the message is not of the representative's ring"
    lacks[of.seq] := 0
  }
  on Delivered(of) at node {
    when rep == Some(node) else "only the representative's deliveries are checked"
    lacks := lacks - { of.seq }
  }
  on Tick at node {
    lacks := { seq: n + 1 for seq, n in lacks }
    assert asksAtOnce: no seq, n in lacks: n > 3
  }
}

model Asks of Drizzle {
  nodes 4 of Chatting {
    Evs {
      peers: nodes,
      token: 3s,
      tokenRetransmit: 714ms,
      hold: 561ms,
      consensus: 3600ms,
      seqnoUnchanged: 0,
      missCount: 2,
      cancelHoldOnRetransmit: true,
      reserve: 0
    }
  }
  world {
    links datagram, lossy <= 100, duplicating <= 0, delay 0s .. 5ms
    operator Say at any node <= 150
  }
  monitors RingIds, Asking
}
