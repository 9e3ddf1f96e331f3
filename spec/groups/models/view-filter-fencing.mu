/// The virtual-synchrony filter on nodes with a CIB, whose controllers grant authority and fence at any time.

use totem/types: Ring
use votequorum/messages: AuthorityChanged
use groups/view-filter: ViewFilter
use groups/view-filter-messages: RingInstalled, NodesDown, FencingDue, Published, Restarted
use groups/view-filter-state: isInView
use groups/models/view-filter: Rings, Installed, Multicast, Deliver, Reset
use groups/properties: Synchrony, StampOrder

/// Replaces the controller. On each ring it names the absent nodes. A majority gains authority, and then reports their fencing.
machine Governor {
  config {
    all: set<Node>
  }
  state {
    current: Ring = Ring(rep: self, seq: 0)
    absent: set<Node> = {}
    authorised: bool = false
  }
  timer decision = 1s
  timer device = 1s

  on RingInstalled(ring, members) {
    current := ring
    absent := config.all - members
    authorised := false
    cancel device
    cancel decision
    if size(absent) <= 1 { arm decision }
    emit FencingDue(ring, nodes: absent)
  }
  on decision {
    authorised := true
    if absent != {} { arm device }
    emit AuthorityChanged(ring: current, mayAct: true)
  }
  on device {
    emit NodesDown(nodes: absent)
    absent := {}
  }
  on Reset {
    when size(absent) == 1 else "no view waits for a fencing"
    emit Restarted
  }
}

/// A view needs authority on its ring, and no other process that may still be in an earlier view.
monitor FencedFirst {
  state {
    authorised: set<Node> = {}
    /// The nodes that have installed a view, and have not been fenced since.
    acting: set<Node> = {}
    ringOf: map<Node, set<Node>> = {}
  }
  on RingInstalled(members) at node {
    authorised := authorised - { node }
    ringOf[node] := members
  }
  on AuthorityChanged at node { authorised := authorised + { node } }
  on NodesDown(nodes) at node { acting := acting - nodes }
  on Published(event) at node {
    when event is Installs(_) else "no view is installed"
    assert withAuthority: node in authorised
    assert afterFencing: acting subset ringOf[node]
    acting := acting + { node }
  }
}

stack Governed = Rings, ViewFilter, Governor

/// The network splits and heals, and a process restarts while its view waits.
model Views3Fenced {
  nodes 3 of Governed {
    Rings { enough: 2 },
    ViewFilter { enabled: true, hasCib: true, awaitsSaves: false },
    Governor { all: nodes }
  }
  world {
    views Installed, Multicast, Deliver
    partitions <= 1
    operator Reset at { 1 } <= 1
    operator Reset at { 2 } <= 1
  }
  monitors Synchrony, StampOrder, FencedFirst
  always unblocks: forall n in nodes: n.authorised and n.absent == {} implies n.filters[""].postponed == None
  sometimes continues: exists n in nodes: isInView(n.filters[""]) and size(n.members) == 2
  expect holds
}

/// With `--early-views`, a view precedes the fencing of a lost member.
model Views3Early of Views3Fenced {
  nodes { ViewFilter { awaitsFencing: false } }
  expect violated afterFencing
}
