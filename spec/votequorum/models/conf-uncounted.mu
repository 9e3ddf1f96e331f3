/// The model for a corosync.conf without a quorum provider. corosync starts, counts no votes, and treats every partition as quorate.
/// `muster check FILE.conf` shows this with two nodes of the file.

use totem/types: Regular, Multicast, Deliver

/// Corosync's quorum service by itself.
machine Uncounted {
  state {
    current: set<Node> = {}
    quorate: bool = false
  }
  on start { quorate := true }
  on Regular(members: view) { current := view }
}

stack Uncounting = Uncounted

model Unprovided {
  nodes 2 of Uncounting
  world {
    views Regular, Multicast, Deliver
    partitions <= 1
    restarts
  }
  /// Every partition is quorate: without a provider corosync ignores all vote settings.
  ///
  /// Set provider: corosync_votequorum in the quorum section.
  always oneQuorate: no a, b in alive: a.quorate and b.quorate and not a.current meets b.current
  expect violated oneQuorate in 3 steps
}
