/// What a node may show its clients of quorum. Models, the simulation and `muster conform` check this text.

use totem/types: Ring, Regular
use votequorum/votequorum: QuorumChanged, QuorumReported

/// Without a ring in worlds of views, where no machine installs one.
type Judgement = { ring: Ring?, members: set<Node>, quorate: bool }

/// A ring is shown as quorate only by the verdict on that ring, never by that of the ring before.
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
    when verdict.quorate else "it claims nothing"
    assert decidedOnItsRing: match get(latest, node) {
      // A trace may begin after the verdict on an earlier ring.
      None => get(installed, node) != Some(verdict.ring)
      Some(j) => j.quorate and j.members == verdict.members and j.ring ?? verdict.ring == verdict.ring
    }
  }
  on crash at node {
    installed := installed - { node }
    latest := latest - { node }
  }
}
