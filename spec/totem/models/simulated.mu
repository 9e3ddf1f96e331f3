/// Timed simulations of whole clusters through minutes of faults. They are not exhaustive, but they check timing properties that an
/// untimed search cannot: a ring forms again soon, and it stays up while no fault occurs.

use totem/types: Ring, Leave, Send, Delivered, TransitionalInstalled, Installed, SyncDone
use totem/evs: Evs
use totem/evs/messages: GatherEntered
use totem/models/ring-rules: FlowRules
use totem/models/evs: RingIds
use totem/models/evs-order: ExtendedSynchrony

/// The last fault or repair applied to the cluster.
type Disturbance = Boots | Dies | Leaves | Splits | Cuts | Pauses | Heals | Resumes
/// Emitted ten times a second and at each disturbance. It gives the time since the last disturbance, its kind, and the sets of nodes
/// that should each form one ring. Paused nodes, and nodes with one-way connectivity, are in no set.
signal Tick(quiet: duration, last: Disturbance, parts: list<set<Node>>)
/// Input from the environment: this node multicasts a message.
signal Say

/// An application above a service that synchronises. On each new ring every member multicasts a greeting (`Note` 0). The application's
/// messages, which are numbered from 1, resume only after all greetings are delivered.
machine Chatter {
  state {
    ring: Ring = Ring(rep: self, seq: 0)
    members: set<Node> = {}
    greeted: set<Node> = {}
    said: int = 0
    synchronising: bool = true
  }
  on Installed(ring: installed, members: all) {
    ring := installed
    members := all
    greeted := {}
    synchronising := true
    emit Send(body: Plain(Note(id: 0)), urgent: true)
  }
  on Delivered(of) {
    when of.body == Plain(Note(id: 0)) else "it is an application message"
    greeted := greeted + { of.from }
    when synchronising and members subset greeted else "greetings are missing, or synchronisation is already complete"
    synchronising := false
    emit SyncDone(ring)
  }
  /// Like corosync's API, it refuses messages during synchronisation. Messages accepted earlier may wait for the next ring.
  on Say {
    when not synchronising else "services come first"
    said := said + 1
    emit Send(body: Plain(Note(id: said)), urgent: false)
  }
}

/// No application message is delivered on a ring before the greetings of all its members.
monitor ServicesFirst {
  state {
    members: map<Node, set<Node>> = {}
    greeted: map<Node, set<Node>> = {}
  }
  on Installed(members: all) at node {
    members[node] := all
    greeted[node] := {}
  }
  /// Deliveries in the transitional configuration still belong to the old ring.
  on TransitionalInstalled at node { members := members - { node } }
  on Delivered(of) at node {
    match of.body {
      Plain(Note(id)) where id == 0 => { greeted[node] := (get(greeted, node) ?? {}) + { of.from } }
      _ => {
        let all = get(members, node) ?? {}
        assert servicesFirst: all subset get(greeted, node) ?? {} or node not in members
      }
    }
  }
  on crash at node { members := members - { node } }
}

/// Tests whether each of these sets of nodes has installed one ring of exactly its members.
fn together(parts: list<set<Node>>, rings: map<Node, Ring>, members: map<Node, set<Node>>): bool =
  forall part in parts: forall n in part: get(members, n) == Some(part) and get(rings, n) == get(rings, min(part))

/// Rings form in time, and stay.
monitor Timely {
  state {
    rings: map<Node, Ring> = {}
    members: map<Node, set<Node>> = {}
    /// The time since the last disturbance, and whether the expected rings had formed, both as of the last tick.
    quiet: duration = 0s
    whole: bool = false
  }
  /// Returns the deadline for forming rings. A node that starts or leaves cleanly announces that at once. A lost node is detected by
  /// the token and consensus timeouts, and found again by merge detection. A simultaneous loss and merge may take two such rounds.
  fn soon(last: Disturbance): duration = match last {
    Boots => 300ms
    Leaves => 900ms
    _ => 4s
  }

  on Tick(quiet: since, last, parts) at node {
    quiet := since
    whole := parts != [] and together(parts, rings, members)
    assert formsSoon: since < soon(last) or together(parts, rings, members)
  }
  on Installed(ring, members: all) at node {
    rings[node] := ring
    members[node] := all
  }
  on GatherEntered at node {
    // A disturbance may take up to two seconds to be detected.
    assert stays: not whole or quiet < 2s
  }
  on crash at node {
    rings := rings - { node }
    members := members - { node }
    whole := false
  }
}

/// Ten seconds after the last disturbance, the expected rings have formed.
monitor Settles {
  state {
    rings: map<Node, Ring> = {}
    members: map<Node, set<Node>> = {}
  }
  on Tick(quiet, parts) at node { assert settles: quiet < 10s or together(parts, rings, members) }
  on Installed(ring, members: all) at node {
    rings[node] := ring
    members[node] := all
  }
  on crash at node {
    rings := rings - { node }
    members := members - { node }
  }
}

/// Detects a livelock of joins: no node may enter Gather fifty times between two ticks. Two nodes that answer each other's every join
/// never stop, and keep restarting their timeouts.
monitor Calm {
  state {
    gathered: map<Node, int> = {}
  }
  on GatherEntered at node {
    gathered[node] := (get(gathered, node) ?? 0) + 1
    assert calm: gathered[node] < 50
  }
  on Tick at node { gathered := {} }
}

/// A transitional configuration holds exactly those members of the new ring that come from the node's previous ring.
monitor Companions {
  state {
    last: map<Node, Ring> = {}
    came: map<Node, set<Node>> = {}
    /// By new ring: the previous ring of each member that has installed it.
    origins: map<Ring, map<Node, Ring>> = {}
  }
  on TransitionalInstalled(members) at node { came[node] := members }
  on Installed(ring, members) at node {
    if get(last, node) is Some(old) {
      let others = get(origins, ring) ?? {}
      assert cameAlong: no n in get(came, node) ?? {}: get(others, n) ?? old != old
      assert expected: no n, r in others: r == old and n in members and n not in get(came, node) ?? {}
      origins[ring] := others + { node: old }
    }
    last[node] := ring
    let rings = { r for n, r in last }
    origins := { r: o for r, o in origins where r in rings }
  }
  on crash at node {
    last := last - { node }
    came := came - { node }
  }
}

/// A node that failed to receive installs a ring of its own before it rejoins the others. Its missing messages then belong to an old
/// ring, and stall no member. The others continue without it at once, and merge with it soon.
monitor Resigned {
  state {
    all: set<Node> = {}
    members: map<Node, set<Node>> = {}
    gaveUp: set<Node> = {}
    /// `apart` counts the consecutive ticks at which the nodes were still separated after a failure to receive.
    parted: bool = false
    apart: int = 0
  }
  on GatherEntered(cause) at node {
    all := all + { node }
    if cause == FailedToReceive {
      gaveUp := gaveUp + { node }
      parted := true
    }
  }
  on Installed(members: installed) at node {
    assert aloneFirst: node not in gaveUp or installed == { node }
    gaveUp := gaveUp - { node }
    members[node] := installed
  }
  on Tick at node {
    parted := parted and not forall n in all: get(members, n) == Some(all)
    apart := if parted then apart + 1 else 0
    assert backSoon: apart < 25
  }
}

stack Chatting = Evs, Chatter

/// All kinds of fault occur, often before the cluster has recovered from the previous one.
model Storm of FlowRules {
  nodes 4 of Chatting {
    Evs {
      peers: nodes,
      token: 1s,
      tokenRetransmit: 238ms,
      hold: 180ms,
      consensus: 1200ms,
      failToReceive: 60,
      reserve: 0
    }
  }
  world {
    links datagram, lossy <= 300, duplicating <= 100, delay 0s .. 5ms
    clocks running, every 50ms .. 4s, tells Tick, leaving by Leave
    crashes <= 6
    restarts
    partitions <= 6
    cuts <= 2
    pauses <= 2
    operator Say at any node <= 150
  }
  monitors RingIds, ExtendedSynchrony, Companions, ServicesFirst, Settles, Calm
}

/// One fault occurs at a time, on a lossless network. The model checks how soon a ring forms again.
model Steps of Storm {
  world {
    links datagram, delay 0s .. 2ms
    clocks running, every 8s .. 9s, tells Tick, leaving by Leave
    crashes <= 8
    reboots <= 6
    partitions <= 3
    cuts <= 0
    pauses <= 0
  }
  monitors RingIds, ExtendedSynchrony, ServicesFirst, Timely, Calm
}

/// The only faults are occasional loss and duplication of datagrams. The ring must stay up.
model Drizzle of Storm {
  nodes { Evs { seqnoUnchanged: 5, failToReceive: 12 } }
  world {
    links datagram, lossy <= 200, duplicating <= 100, delay 0s .. 5ms
    clocks running, every 2min .. 2min, tells Tick
    crashes <= 0
    partitions <= 0
    cuts <= 0
    pauses <= 0
    operator Say at any node <= 40
  }
  monitors RingIds, ExtendedSynchrony, Companions, ServicesFirst, Timely
}

/// Heavy traffic, heavy loss and a membership change about every two seconds put recovery under load.
model Squall of Storm {
  world {
    links datagram, lossy <= 3_000, duplicating <= 100, delay 0s .. 20ms
    clocks running, every 1s .. 3s, tells Tick, leaving by Leave
    crashes <= 4
    reboots <= 0
    partitions <= 10
    cuts <= 0
    pauses <= 0
    operator Say at any node <= 400
  }
  monitors RingIds, ExtendedSynchrony, Companions, ServicesFirst
}

/// Nodes fail to receive at the third visit without a message, but would request it only at the tenth. Each lost message therefore
/// drives a node out of the ring. No other fault occurs until it is back.
model Deaf of Drizzle {
  nodes { Evs { token: 3s, consensus: 3600ms, seqnoUnchanged: 3, missCount: 10, failToReceive: 2 } }
  world {
    links datagram, lossy <= 48, duplicating <= 100, delay 0s .. 5ms
    operator Say at any node <= 300
  }
  monitors RingIds, Companions, Resigned, Calm
}
