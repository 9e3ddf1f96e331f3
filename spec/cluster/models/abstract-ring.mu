/// The abstract ring of the controller's models. One additional node, `Room`, provides membership and total order as extended virtual
/// synchrony does, and holds the power switches. `RoomPort` (cluster/models/room-port) connects each member to it, and
/// simulates the fence devices. `cluster/models/ring-refinement` checks that EVS and votequorum refine it.
///
/// A member receives a new ring in two steps. `Formed` brings the transitional and the regular configuration, with the old quorum. Once
/// every member is `Ready`, `Synced` brings the new quorum. Messages that the old ring had not ordered are delivered after that.
///
/// With `general`, `tellsCompanions` and `splitsRounds`, these two machines are the contracts of the ring, of quorum and of fence devices.
/// They omit one thing: every member installs every ring that it is in, whereas in Totem the next change may interrupt that.

use totem/types: Ring
use cluster/properties: PoweredOff, PoweredOn, Contested, Isolated, Reconnected
use cluster/disruptions: ContactLost
use cluster/messages: ControllerMessage

type OrderedMessage as "Said" = { msg as "word": ControllerMessage, from: Node }

message Carry(msg as "word": ControllerMessage)
/// A `Claimed` has an effect only with its sender's `RevisionOffer`, so the two travel together.
message CarryOffer(claim: ControllerMessage, offer: ControllerMessage)
/// With `transitional`, the messages are delivered in the transitional configuration.
message Ordered(words: list<OrderedMessage>, transitional: bool = false)
/// `along`: the members that come from the receiver's ring, if the room tells them.
message Formed(ring: Ring, members: set<Node>, along: set<Node> = {})
message Ready(ring: Ring)
message Synced(members: set<Node>)
message Here
/// `boots` counts the machine's boots, so a daemon can tell whether the machine was off since the last daemon ran.
message Welcome(boots: int)
message Switch(node: Node)
message Switched(node: Node)
/// A fabric device cuts a machine off from its storage, or connects it again.
message Disconnect(node: Node)
message Connect(node: Node)
message KillDaemon
message Renew

signal Gone(peer: Node)
signal JoinRing
signal Booted(boots: int)
/// The daemon of this node ends.
signal DaemonExited as "Dark"

/// Faults at the ring. `Part`: a node is cut off. `Tear`: it is cut off when its next message has reached only itself. `Straddle`:
/// the others do receive that message, in the transitional configuration. `Overhear`: it is cut off when it has received the
/// next message of another member, which the rest receive only in the transitional configuration. `LoseToken`: a node's ring forms again, with the same members.
/// `BootAlone`: the next daemon to start forms a ring of its own. `BootTogether`: it forms none until another has started.
/// `Mend`: the network heals. `Unplug`: a machine loses its power. `Wreck`: it does so for good. `KillAll`: all daemons are killed.
signal Part(alone: Node)
/// These nodes are cut off together.
signal Divide(side: set<Node>)
signal Tear(alone: Node)
signal Straddle(alone: Node)
signal Overhear(alone: Node)
signal LoseToken(node: Node)
signal BootAlone
signal BootTogether
signal Mend
signal Unplug(node: Node)
signal Wreck(node: Node)
signal KillAll
/// The daemon of this node is killed.
signal Kill
/// The contract of quorum: this node's verdict changes, whatever its members. A device, a reload or an operator can cause that.
signal Revote
/// The contract of fence devices: a call fails now. If it `acts`, the device still cuts the power, at any later time.
signal FailCall(acts: bool)

/// Whether all members send this kind of message in a round. Their order does not matter, so a whole round is delivered in one step.
fn isRound(msg: ControllerMessage): bool =
  msg is RevisionOffer(_, _, _, _)
    or msg is CommitOffer(_, _)
    or msg is Claimed(_, _)
    or msg is RevisionStored(_, _)
    or msg is StatusReport(_, _, _)
    or msg is Applied(_, _)
    or msg is RequestStored(_, _, _)
    or msg is OverdueSatellites(_, _, _)
    or msg is StoredAck(_)

/// Forms rings, orders their messages, and holds the power switches of all machines.
machine Room {
  config {
    /// Machines that have a power switch, and are in no ring.
    outside: set<Node> = {}
    /// A starting daemon reaches only the ring of this node, if that has one.
    neighbour: Node? = None
    /// Whether members learn who comes with them. Otherwise each transitional configuration has one node.
    tellsCompanions: bool = false
    /// Whether the messages of a round are ordered one by one. Otherwise they arrive together, in the order of their senders.
    splitsRounds: bool = false
  }
  durable {
    highest: int = 0
  }
  state {
    rings: map<Node, Ring> = {}
    /// For each sender, a message that waits for the rest of its round, and the messages queued behind it.
    rounds: map<Node, list<ControllerMessage>> = {}
    dying: set<Node> = {}
    /// The machines in `config.outside` whose daemon runs.
    present: set<Node> = {}
    /// The members that have not sent `Ready` for their ring.
    unready: set<Node> = {}
    /// For each sender, the messages that its last ring had not ordered.
    carried: map<Node, list<ControllerMessage>> = {}
    torn: set<Node> = {}
    straddled: bool = false
    overhears: bool = false
    bootsAlone: bool = false
    bootsTogether: bool = false
    /// The daemons that have started, and have no ring yet.
    gathering: set<Node> = {}
    /// Machines that are losing their power, and the fencers that wait for it.
    switched: map<Node, set<Node>> = {}
    off: set<Node> = {}
    wrecked: set<Node> = {}
    /// The machines without access to their storage.
    isolated: set<Node> = {}
    boots: map<Node, int> = {}
  }
  fn peersOf(node: Node): set<Node> = { n for n, r in rings where r == rings[node] }

  on Here from peer {
    when peer not in wrecked else "the machine does not boot"
    if peer in off {
      off := off - { peer }
      boots[peer] := (get(boots, peer) ?? 0) + 1
      emit PoweredOn(machine: peer)
    }
    send Welcome(boots: get(boots, peer) ?? 0) to peer
    if peer in config.outside {
      present := present + { peer }
    } else if config.neighbour is Some(other) and other in rings {
      form(peersOf(other) + { peer })
    } else if bootsAlone {
      bootsAlone := false
      emit ContactLost(machines: keys(rings) + { peer })
      form({ peer })
    } else if bootsTogether {
      bootsTogether := false
      gathering := gathering + { peer }
    } else {
      form(keys(rings) + gathering + { peer })
      gathering := {}
    }
  }
  on Gone(peer) {
    dying := dying - { peer }
    present := present - { peer }
    gathering := gathering - { peer }
    if peer in keys(switched) { powerOff(peer) }
    if peer in keys(rings) { without(peer) }
  }
  on Part(alone) { part(alone) }
  on Divide(side) {
    when side subset keys(rings) and side subset peersOf(min(side)) and side != peersOf(min(side))
      else "these nodes share no ring with others"
    emit ContactLost(machines: peersOf(min(side)))
    form(peersOf(min(side)) - side)
    form(side)
  }
  on Tear(alone) { torn := { alone } }
  on Straddle(alone) {
    torn := { alone }
    straddled := true
  }
  on Overhear(alone) {
    torn := { alone }
    overhears := true
  }
  on LoseToken(node) {
    if node in keys(rings) { form(peersOf(node)) }
  }
  on Renew from peer { emit LoseToken(node: peer) }
  on BootAlone { bootsAlone := true }
  on BootTogether { bootsTogether := true }
  on Mend {
    when exists a, b in keys(rings): rings[a] != rings[b] else "the network is not partitioned"
    form(keys(rings))
  }
  on KillAll {
    when forall a, b in keys(rings): rings[a] == rings[b] else "one ring at a time"
    emit ContactLost(machines: keys(rings))
    send KillDaemon to keys(rings)
    dying := keys(rings)
    rings := {}
    rounds := {}
    unready := {}
    carried := {}
  }
  on Switch(node) from peer { switch(node, { peer }) }
  on Unplug(node) {
    emit ContactLost(machines: { node })
    switch(node, {})
  }

  on Wreck(node) {
    wrecked := wrecked + { node }
    emit Unplug(node)
  }
  on Disconnect(node) from peer {
    isolated := isolated + { node }
    emit Isolated(machine: node)
    send Switched(node) to peer
  }
  on Connect(node) from peer {
    if node in rings and 2 * size(peersOf(node)) <= size(keys(rings) + off) {
      emit Contested(machine: node)
    }
    emit Reconnected(machine: node, clean: get(rings, node) == get(rings, peer))
    isolated := isolated - { node }
    send Switched(node) to peer
  }

  routine switch(node: Node, fencers: set<Node>) {
    let pending = node in keys(switched) + dying
    switched[node] := (get(switched, node) ?? {}) + fencers
    if node in keys(rings) {
      send KillDaemon to node
      without(node)
    } else if node in present {
      if not pending { send KillDaemon to node }
    } else if not pending {
      powerOff(node)
    }
  }
  routine powerOff(node: Node) {
    off := off + { node }
    emit PoweredOff(machine: node)
    send Switched(node) to switched[node] & keys(rings)
    switched := switched - { node }
  }

  routine part(alone: Node) {
    when alone in keys(rings) and size(peersOf(alone)) > 1 else "the node shares a ring with no other node"
    emit ContactLost(machines: peersOf(alone))
    form(peersOf(alone) - { alone })
    form({ alone })
  }
  routine without(node: Node) {
    let others = peersOf(node) - { node }
    rings := rings - { node }
    rounds := rounds - { node }
    unready := unready - { node }
    carried := carried - { node }
    if others != {} { form(others) }
  }
  routine form(view: set<Node>) {
    highest := highest + 1
    let ring = Ring(rep: min(view), seq: highest)
    if config.tellsCompanions {
      for n in view {
        send Formed(ring, members: view, along: if n in rings then peersOf(n) & view else {}) to n
      }
    } else {
      send Formed(ring, members: view) to view
    }
    rings := rings + { n: ring for n in view }
    unready := unready + view
    for n, queue in rounds & view { carried[n] := (get(carried, n) ?? []) + queue }
    rounds := rounds - view
  }
  on Ready(ring) from peer {
    when get(rings, peer) == Some(ring) else "the next ring has interrupted the synchronisation"
    unready := unready - { peer }
    let view = peersOf(peer)
    when not unready meets view else "other members are not ready"
    send Synced(members: view) to view
    var words: list<OrderedMessage> = []
    for n, queue in carried & view {
      words := words + [OrderedMessage(msg: msg, from: n) for msg in queue]
    }
    if words != [] { send Ordered(words) to view }
    carried := carried - view
  }

  on Carry(msg) from peer { carry([msg], peer) }
  on CarryOffer(claim, offer) from peer { carry([claim, offer], peer) }
  routine carry(msgs: list<ControllerMessage>, peer: Node) {
    when peer in keys(rings) else "its daemon is being killed"
    if peer in unready {
      carried[peer] := (get(carried, peer) ?? []) + msgs
      return
    }
    let view = peersOf(peer)
    rounds[peer] := (get(rounds, peer) ?? []) + msgs
    var words: list<OrderedMessage> = []
    while due(view) != {} limit 100 {
      let senders = due(view)
      words := words + [OrderedMessage(msg: rounds[n][0], from: n) for n in senders]
      rounds := rounds - senders + { n: drop(rounds[n], 1) for n in senders where size(rounds[n]) > 1 }
    }
    when words != [] else "the round is not complete"
    if overhears and torn subset view - { peer } {
      send Ordered(words) to torn
      send Ordered(words, transitional: true) to view - torn
      part(min(torn))
      torn := {}
      overhears := false
    } else if peer in torn and not overhears {
      send Ordered(words) to peer
      if straddled { send Ordered(words, transitional: true) to view - { peer } }
      torn := {}
      straddled := false
      part(peer)
    } else {
      send Ordered(words) to view
    }
  }
  fn due(view: set<Node>): set<Node> {
    let free = { n for n, queue in rounds & view where config.splitsRounds or not isRound(queue[0]) }
    let claiming = { n for n, queue in rounds & view where queue[0] is Claimed(_, _) }
    return if free != {} or not view subset keys(rounds) then free else if claiming != {} then claiming else view
  }
}

stack Rooms = Room
