/// The deadlines of the ring. Each speaks of one node's state alone, so a node can be checked by its own clock, and without the traces of
/// the others. `cluster/models/deadlines` has those of the controller. The search of `FormsAlone`, the cluster simulation and
/// `muster conform` check the same statements.
///
/// No deadline can be promised while the network loses messages, which may go on for ever. So a statement binds only while the node's own
/// state shows that it lacks nothing.

use totem/evs: Evs

/// The time in which a node gets a few messages of its own through its ring, with a wide margin.
fn ownRounds(n: Evs): duration = 2 * (n.config.token + n.config.consensus)

/// The node has no ring, and counts all other nodes as failed. Its messages to itself do not cross the network.
fn isFormingAlone(n: Evs): bool =
  n.phase != Operational
    and n.proc - n.failed == { n.id }
    and (n.config.reserve == 0 or n.highestRingSeq + 4 <= n.reserved)

/// The node is in a ring in which no member lacks a message, and no message of its own waits for the token.
fn isFlowing(n: Evs): bool = n.phase == Operational and n.aruStalls == 0 and n.queue == []

stack BareRing = Evs

/// One of two nodes is lost at any moment.
model FormsAlone {
  nodes 2 of BareRing {
    peers: nodes,
    seqnoUnchanged: 0,
    missCount: 1,
    hold: 1s,
    merge: 1s,
    join: 1s,
    tokenRetransmit: 2s,
    token: 5s,
    consensus: 8s,
    reserve: 0
  }
  world {
    links fifo, delay 0s .. 0s
    clocks timed, tick 1s
    crashes <= 1
  }
  /// A run ends when the token has gone round on the last ring.
  within unfinished: exists n in alive: n.myHop < 5 * size(n.members) or n.members != { b.id for b in alive }
  always fewRings: forall n in nodes: n.highestRingSeq <= 40
  /// A node that finds no other forms a ring of its own. Each attempt with other nodes ends by a timer of `Evs`.
  leadsTo ringForms for n in alive: isFormingAlone(n) ~> not (n.up and isFormingAlone(n)) within ownRounds(n)
  expect holds
}
