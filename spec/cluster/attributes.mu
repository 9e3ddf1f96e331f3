/// Transient node attributes, in the role of pacemaker-attrd. Permanent attributes and cluster properties are part of the
/// configuration.
///
/// Any member may set the attributes of any member, even without quorum. An update is multicast as `AttributeSet`, and all members
/// apply it in the ring's total order. The scheduler sees it at once or, with dampening, after `AttributeFlush`. On a new ring each
/// member multicasts only its own attributes (`AttributesOf`), which it holds only in memory. No peer can therefore restore a promotion
/// score from before a restart. A node that returns from fabric fencing loses its attributes.
///
/// cluster/models/attributes checks that the members' schedulers see the same attributes (`agreed`), that no promotion uses a score
/// from before a restart (`freshScore`, in `ScoreRestart`), that fencing clears attributes (`voided`, in `ScoreFenced`), and that
/// dampened values are eventually written (`written`, in `AttributeDampened`).

use totem/types: Ring, Regular, Transitional
use cluster/messages: Announce, Announced, AttributesChanged, ApplyRequest, Synchronized
use cluster/attribute-values: AttributeSnapshot, AttributeUpdate, NodeAttribute, withAssignment, withUpdates, writtenOf

/// `NotMember`: the node is offline. `TooMany`: it already has `mostAttributes`. `Congested`: `mostPendingUpdates` are waiting for a ring.
type UpdateResult = Updated | NotMember | TooMany | Congested

/// Requests an update. The answer comes at once, even while the ring is re-forming, because an agent that waited would time out. The
/// update is still ordered before the result of that agent, and queries on this node already see it (`visible`).
signal UpdateAttribute(id: int, update: AttributeUpdate)
signal AttributeUpdated(id: int, result: UpdateResult)
/// Requests an update for an offline node, as Pacemaker's tools allow it. Only queries see the value, and only until that node joins.
signal UpdateOfflineAttribute(id: int, update: AttributeUpdate)

/// The `since` of such an update. No member has this incarnation.
const whileOffline: int = -1

/// The limit on the updates of one node that the ring has not ordered yet.
const mostPendingUpdates: int = 10_000
/// The limit on attributes per node.
const mostAttributes: int = 1_000

/// `since` is the incarnation of the node for which the update is meant.
type PendingUpdate = { update: AttributeUpdate, since: int }
type DeliveredUpdate = { from: Node, id: int, pending: PendingUpdate }

/// The scheduler never sees these values, so they are not dampened.
fn withOfflineUpdates(
  table: map<Node, map<text, NodeAttribute>>,
  updates: list<AttributeUpdate>
): map<Node, map<text, NodeAttribute>> =
  withUpdates({ n: {} for n in { u.node for u in updates } } + table, [u with { dampen: None } for u in updates])

machine Attributes {
  /// `Suspended`: this node has not sent its snapshot on the current ring. `Collecting`: it has, and those of others are outstanding.
  /// `Sharing`: all members have the same table.
  phases Suspended, Collecting, Sharing
  state {
    /// The current ring.
    attributeRing: Ring = Ring(rep: self, seq: 0)
    /// Its members.
    holders: set<Node> = {}
    /// The attributes, by node and name.
    table: map<Node, map<text, NodeAttribute>> = { self: {} }
    /// The attributes that members have set for offline nodes. A member that has joined since then lacks them.
    ofOffline: map<Node, map<text, NodeAttribute>> = {}
    /// The `since` of each member (see `AttributeSnapshot`).
    incarnations: map<Node, int> = { self: 0 }
    /// For each node, the sequence number of the last ring that it shared with this node.
    lastShared: map<Node, int> = {}
    /// For each fenced node that has not returned, the last ring on which it was seen before the fencing.
    lastFenced: map<Node, int> = {}
    /// This node's undelivered updates, by id. They are sent again on each new ring.
    updates: map<int, PendingUpdate> = {}
    /// The snapshots that have arrived on this ring.
    snapshots: map<Node, AttributeSnapshot> = {}
    /// The updates that were delivered before the last snapshot.
    early: list<DeliveredUpdate> = []
  }
  timer dampening(name: text) = 5s

  // ---------------------------------------------------------------- a new ring

  on Transitional { become Suspended }
  on Regular(ring, members) {
    become Suspended
    early := []
    attributeRing := ring
    holders := members
    ofOffline := ofOffline - members
    snapshots := {}
    lastShared := lastShared + { n: ring.seq for n in members }
    // Only a ring with other nodes identifies an incarnation: a node that lost its state folder reuses the id of the ring that it forms
    // alone.
    if incarnations[self] == 0 and size(members) > 1 { incarnations[self] := ring.seq }
  }

  /// This machine is below the controller in the stack, so each member sends its snapshot and its undelivered updates before its
  /// status report. The first transition of the ring therefore sees every value that an agent has set before its result.
  on Synchronized {
    let snapshot = AttributeSnapshot(since: incarnations[self], attributes: table[self], fenced: lastFenced)
    emit Announce(msg: AttributesOf(attributeRing, snapshot: snapshot))
    become Collecting
    for id, p in updates { submit(id, p) }
  }

  /// Builds the table from the members' snapshots. Attributes that date from before their node was fenced are dropped.
  routine merge() {
    become Sharing
    for _, s in snapshots {
      for n, seq in s.fenced { lastFenced[n] := max(seq, get(lastFenced, n) ?? 0) }
    }
    let void = { n for n, s in snapshots where get(lastFenced, n) ?? -1 >= s.since }
    table := { n: if n in void then {} else s.attributes for n, s in snapshots }
    incarnations := { n: if n in void then attributeRing.seq else s.since for n, s in snapshots }
    lastFenced := lastFenced - holders
    snapshots := {}
    for _, attributes in table {
      for name, attribute in attributes { dampen(name, attribute) }
    }
    publish()
    if self in void { updates := {} }
    for one in early {
      if one.from not in void { deliver(one) }
    }
    early := []
  }

  on Announced(msg, from) {
    match msg {
      AttributesOf(ring, snapshot) where ring == attributeRing => {
        snapshots[from] := snapshot
        if holders subset keys(snapshots) { merge() }
      }
      AttributeSet(ring, id, update, since) where ring == attributeRing => {
        let one = DeliveredUpdate(from: from, id: id, pending: PendingUpdate(update: update, since: since))
        if snapshots == {} { deliver(one) } else { early := append(early, one) }
      }
      AttributeFlush(ring, name) where ring == attributeRing => flush(name)
      Fenced(node, done, _) where done => noteFenced(node)
      _ => ignore "the message is for another machine, or from an earlier ring"
    }
  }

  on ApplyRequest(order) {
    when order is ConfirmFenced(node) and node not in holders else "the input does not report a fenced node"
    noteFenced(node)
  }
  /// Clears the attributes of a fenced member. For an absent node, it records the fencing so that `merge` drops them on its return.
  routine noteFenced(node: Node) {
    if node in holders and phase == Sharing {
      table[node] := {}
      publish()
    } else if node in keys(lastShared) {
      lastFenced[node] := lastShared[node]
    }
  }

  // ---------------------------------------------------------------- updates

  on UpdateAttribute(id, update) {
    accept(id, update, get(visible(), update.node), get(incarnations, update.node) ?? 0)
  }

  on UpdateOfflineAttribute(id, update) {
    accept(id, update, Some(get(ofOffline, update.node) ?? {}), whileOffline)
  }

  /// `known` has the present attributes of the update's node.
  routine accept(id: int, update: AttributeUpdate, known: map<text, NodeAttribute>?, since: int) {
    let result =
      if known == None then NotMember
      else if size(known ?? {}) >= mostAttributes and update.name not in keys(known ?? {}) then TooMany
      else if size(updates) >= mostPendingUpdates then Congested
      else Updated
    emit AttributeUpdated(id, result: result)
    if result == Updated {
      updates[id] := PendingUpdate(update: update, since: since)
      if phase != Suspended { submit(id, updates[id]) }
    }
  }

  /// The table as queries on this node see it: with its own undelivered updates.
  fn visible(): map<Node, map<text, NodeAttribute>> = withUpdates(table, [p.update for _, p in updates])

  routine submit(id: int, p: PendingUpdate) {
    emit Announce(msg: AttributeSet(attributeRing, id: id, update: p.update, since: p.since))
  }

  routine deliver(one: DeliveredUpdate) {
    let update = one.pending.update
    if one.from == self { updates := updates - { one.id } }
    // An update for another node is meant for the incarnation that its sender knew.
    if update.node == one.from or get(incarnations, update.node) == Some(one.pending.since) {
      apply(update)
    } else if one.pending.since == whileOffline and update.node not in holders {
      ofOffline := withOfflineUpdates(ofOffline, [update])
    }
  }

  /// As in Pacemaker, the first update of a name decides whether it is private, and all nodes share the name's dampening delay.
  routine apply(update: AttributeUpdate) {
    when update.node in keys(table) else "the node has left"
    let name = update.name
    let present = get(table[update.node], name)
    when present != None or size(table[update.node]) < mostAttributes else "other nodes have filled the table meanwhile"
    if update.assignment is Reveal(_) {
      if present is Some(held) {
        table[update.node][name] := withAssignment(held, update.assignment)
      }
      publish()
      return
    }
    let blank = NodeAttribute(current: None, written: None, private: update.private, dampen: 0s)
    let like = first([a[name] for _, a in table where name in keys(a)]) ?? blank
    var attribute = present ?? like with { current: None, written: None }
    attribute := withAssignment(attribute, update.assignment)
    let delay = update.dampen ?? like.dampen
    table[update.node][name] := attribute
    for n, attributes in table {
      if name in keys(attributes) { table[n][name].dampen := delay }
    }
    if delay == 0s or attribute.private {
      flush(name)
    } else {
      dampen(name, table[update.node][name])
    }
  }

  // ---------------------------------------------------------------- dampening

  /// Starts the dampening delay. Further changes do not extend it, or a flapping value would never be written.
  routine dampen(name: text, attribute: NodeAttribute) {
    when not attribute.private and attribute.current != attribute.written else "nothing is to be written"
    if not armed(dampening(name)) { arm dampening(name) for attribute.dampen }
  }
  on dampening(name) {
    when phase == Sharing and self == min(holders)
      else "only the member with the lowest id sends this, once all snapshots have arrived"
    emit Announce(msg: AttributeFlush(attributeRing, name: name))
  }

  /// Writes an attribute for all nodes at once, so that, for example, the loss of a gateway by all nodes moves no resource.
  routine flush(name: text) {
    cancel dampening(name)
    for n, attributes in table {
      match get(attributes, name) {
        Some(a) where a.current == None => table[n] := attributes - { name }
        Some(a) where not a.private => table[n][name].written := a.current
        _ => ignore "the attribute is unset or private on this node"
      }
    }
    publish()
  }

  /// Passes the written values to the controller.
  routine publish() {
    let all = { n: writtenOf(attributes) for n, attributes in table }
    emit AttributesChanged(written: { n: values for n, values in all where values != {} })
  }
}
