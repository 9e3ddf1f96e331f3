/// Votequorum when a process is killed at any point of a step. A sequencer, which never fails, replaces Totem: it forms a ring of the
/// nodes that are connected to it, and orders their multicasts. Unlike with `views`, each delivery is a step of its own.
/// It omits partitions and transitional configurations, which the ring's contract has.

use totem/types: Ring, Payload, Regular, Multicast, Deliver
use votequorum/votequorum: Votequorum
use votequorum/messages: ExpectedVotesChanged, Reload
use votequorum/models/reloads: listing
use votequorum/properties: QuorumOfItsRing

message VoterJoins
message VoterRing(ring: Ring, members: set<Node>)
message VoterSends(payload: Payload)
message VoterReceives(payload: Payload, sender: Node)
signal VoterLost(peer: Node)

machine VoteSequencer {
  state {
    seq: int = 0
    joined: set<Node> = {}
  }
  on VoterJoins from peer { form(joined + { peer }) }
  on VoterLost(peer) { form(joined - { peer }) }
  routine form(members: set<Node>) {
    joined := members
    seq := seq + 1
    send VoterRing(ring: Ring(rep: self, seq: seq), members: members) to members
  }
  on VoterSends(payload) from peer { send VoterReceives(payload, sender: peer) to joined }
}

machine VoterPort {
  config {
    sequencer: Node
  }
  state {
    onRing: bool = false
  }
  on start { send VoterJoins to config.sequencer }
  on VoterRing(ring, members) {
    onRing := true
    emit Regular(ring, members: members)
  }
  on Multicast(payload) { send VoterSends(payload) to config.sequencer }
  on VoterReceives(payload, sender) {
    when onRing else "the message was sent to the previous incarnation"
    emit Deliver(payload, from: sender)
  }
}

stack SequencedVoters = VoterPort, Votequorum
stack VoteSequencers = VoteSequencer

/// Records the most expected votes that each node has announced, in any incarnation.
monitor TrackedVotes {
  state {
    most: map<Node, int> = {}
  }
  on ExpectedVotesChanged(expected) at node { most[node] := max(expected, get(most, node) ?? 0) }
}

/// Two nodes start, and either is killed at any time.
model VotersKilled {
  nodes voters: 2 of SequencedVoters {
    VoterPort { sequencer: 3 },
    Votequorum { votes: { n: 1 for n in voters }, speaking: AtOnce }
  }
  nodes sequencer: 1 of VoteSequencers
  world {
    links stream, notice VoterLost
    kills <= 1
  }
  monitors QuorumOfItsRing
  within sequenced: forall s in sequencer: s.up
  assume within sequenced
  always neverAlone: no n in voters: n.up and n.quorate and not n.syncing and size(n.current) < 2
  always eventually regained:
    forall n in voters: n.up and n.quorate and not n.syncing and size(n.current) == size(voters)
  sometimes rejoined: exists s in sequencer: s.seq == size(voters) + 2
  fair weak deliver, restarts
  expect holds
}

/// One of three quorate nodes is killed, and the other two keep quorum throughout.
model VotersKilled3 of VotersKilled {
  nodes voters: 3 { VoterPort { sequencer: 4 } }
  begins formed: forall n in voters: size(n.current) == 3 and not n.syncing
  always survivorsKeep: size([n.id for n in voters where n.up and n.quorate]) >= 2
  expect holds
}

/// A reload raises the expected votes, and a node is killed and restarts with its old file and its stored votes.
model VotersKilledTracking of VotersKilled {
  nodes voters { Votequorum { expectedVotesTracking: true } }
  world {
    operator Reload(settings in { listing({ 1: 1, 2: 1, 9: 1 }) }, succeeded in { true }) at { 1 } <= 1
  }
  monitors QuorumOfItsRing, TrackedVotes
  begins formed: forall n in voters: n.quorate and not n.syncing
  always restartsTracked:
    forall n in voters: n.up and n.current == {} implies n.known[n.id].expected >= get(TrackedVotes.most, n.id) ?? 0
  sometimes restored: 2.up and 2.current == {} and 2.known[2].expected == 3
  expect holds
}

/// The stored votes are no lower bound while a node runs. As in corosync, an inquorate node adopts the expected votes of any quorate
/// `NodeInfo`, even of its own from before the reload.
model VotersTrackingAdopts of VotersKilledTracking {
  always staysTracked:
    forall n in voters: n.up and n.quorate and not n.syncing implies n.known[n.id].expected >= n.barrier
  expect violated staysTracked
}
