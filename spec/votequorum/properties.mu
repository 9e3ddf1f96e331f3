/// The invariant on the quorum state that a node reports to its clients. Models, simulations and `muster conform` check it.

use totem/recording: Unrecorded
use totem/types: Ring, Regular
use votequorum/messages: QuorumChanged, QuorumReported

/// A node's latest quorum decision. `ring` is `None` under an abstract membership, where no machine installs a ring.
type Judgement = { ring: Ring?, members: set<Node>, quorate: bool }

/// A ring is reported as quorate only by a decision on that ring, never by the decision on its predecessor.
monitor QuorumOfItsRing {
  state {
    installed: map<Node, Ring> = {}
    latest: map<Node, Judgement> = {}
  }
  on Regular(ring) at node { installed[node] := ring }
  on QuorumChanged(quorate, members) at node {
    latest[node] := Judgement(ring: get(installed, node), members: members, quorate: quorate)
  }
  on QuorumReported(verdict) at node {
    when verdict.quorate else "the ring is not reported as quorate"
    assert decidedOnItsRing: match get(latest, node) {
      // A trace may begin after the verdict on an earlier ring.
      None => get(installed, node) != Some(verdict.ring)
      Some(j) => j.quorate and j.members == verdict.members and j.ring ?? verdict.ring == verdict.ring
    }
  }
  on crash at node { forget(node) }
  on Unrecorded at node { forget(node) }
  routine forget(node: Node) {
    installed := installed - { node }
    latest := latest - { node }
  }
}
