/// Transient node attributes, in the place of pacemaker-attrd. Permanent ones and cluster properties are part of the configuration.
///
/// Any member may set those of any other, without quorum. But only a node itself carries its attributes to the next ring, and only in
/// memory: no peer can bring back a promotion score from before a restart. A node that returns from fabric fencing drops its own.

use types: Ring, Regular, Transitional
use cluster: Announce, Announced, AttributesAre, Obey, Synchronized
use cluster/attribute-values: AttributeSnapshot, AttributeUpdate, NodeAttribute, writtenOf

/// `NotMember`: the node is offline, or has restarted since the request.
type UpdateResult = Updated | NotMember | TooMany

/// The answer comes when the update has its place in the ring's order, and so ahead of the result of the agent that asked for it.
signal UpdateAttribute(id: int, update: AttributeUpdate)
signal AttributeUpdated(id: int, result: UpdateResult)
signal WithdrawUpdate(id: int)

/// For each node.
const mostAttributes: int = 1_000

/// `since`: the incarnation of the node that it is meant for.
type PendingUpdate = { update: AttributeUpdate, since: int }

machine Attributes {
  phases Collecting, Sharing
  state {
    attributeRing: Ring = Ring(rep: self, seq: 0)
    holders: set<Node> = {}
    table: map<Node, map<text, NodeAttribute>> = { self: {} }
    incarnations: map<Node, int> = { self: 0 }
    /// By node, the last ring shared with it; and the same as of its last fencing.
    lastShared: map<Node, int> = {}
    lastFenced: map<Node, int> = {}
    updates: map<int, PendingUpdate> = {}
    snapshots: map<Node, AttributeSnapshot> = {}
  }
  timer dampening(name: text) = 5s

  // ---------------------------------------------------------------- a new ring

  on Transitional { become Collecting }
  on Regular(ring, members) {
    become Collecting
    attributeRing := ring
    holders := members
    snapshots := {}
    lastShared := lastShared + { n: ring.seq for n in members }
    // A node without its state folder repeats the number of the ring that it forms alone.
    if incarnations[self] == 0 and size(members) > 1 { incarnations[self] := ring.seq }
  }

  /// This machine is below the controller, so all snapshots are delivered before the last status report.
  on Synchronized {
    let snapshot = AttributeSnapshot(since: incarnations[self], attributes: table[self], fenced: lastFenced)
    emit Announce(word: AttributesOf(attributeRing, snapshot: snapshot))
  }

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
    for id, p in updates {
      if self in void { conclude(id, NotMember) } else { submit(id, p) }
    }
  }

  on Announced(word, from) {
    match word {
      AttributesOf(ring, snapshot) where ring == attributeRing => {
        snapshots[from] := snapshot
        if holders subset keys(snapshots) { merge() }
      }
      AttributeSet(ring, id, update, since) where ring == attributeRing => {
        let result = apply(update, update.node == from or get(incarnations, update.node) == Some(since))
        if from == self and id in keys(updates) { conclude(id, result) }
      }
      AttributeFlush(ring, name) where ring == attributeRing => flush(name)
      Fenced(node, done, _) where done => noteFenced(node)
      _ => ignore "it is for another machine, or of an earlier ring"
    }
  }

  on Obey(order) {
    match order {
      ConfirmFenced(node) where node not in holders => noteFenced(node)
      _ => ignore "it is no fencing"
    }
  }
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
    updates[id] := PendingUpdate(update: update, since: get(incarnations, update.node) ?? -1)
    if phase == Sharing { submit(id, updates[id]) }
  }
  on WithdrawUpdate(id) { updates := updates - { id } }

  routine submit(
    id: int,
    p: PendingUpdate
  ) { emit Announce(word: AttributeSet(attributeRing, id: id, update: p.update, since: p.since)) }
  routine conclude(id: int, result: UpdateResult) {
    updates := updates - { id }
    emit AttributeUpdated(id, result: result)
  }

  /// As in Pacemaker, the first update of a name makes it private or not, and all nodes share its dampening.
  routine apply(update: AttributeUpdate, intended: bool): UpdateResult {
    if not intended or update.node not in keys(table) { return NotMember }
    let name = update.name
    let present = get(table[update.node], name)
    if present == None and size(table[update.node]) >= mostAttributes { return TooMany }
    let blank = NodeAttribute(current: None, written: None, private: update.private, dampen: 0s)
    let like = first([a[name] for _, a in table where name in keys(a)]) ?? blank
    var attribute = present ?? like with { current: None, written: None }
    attribute.current := match update.assignment {
      Assign(value) => Some(value)
      Unset => None
      KeepValue => attribute.current
    }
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
    return Updated
  }

  // ---------------------------------------------------------------- dampening

  /// Further changes do not prolong the wait, or a flapping value would never be written.
  routine dampen(name: text, attribute: NodeAttribute) {
    when not attribute.private and attribute.current != attribute.written else "nothing is to be written"
    if not armed(dampening(name)) { arm dampening(name) for attribute.dampen }
  }
  on dampening(name) {
    when phase == Sharing and self == min(holders) else "the first member says it, if need be on the next ring"
    emit Announce(word: AttributeFlush(attributeRing, name: name))
  }

  /// The values of all nodes are written together: a gateway that all of them lose moves nothing.
  routine flush(name: text) {
    cancel dampening(name)
    for n, attributes in table {
      match get(attributes, name) {
        Some(a) where a.current == None => table[n] := attributes - { name }
        Some(a) where not a.private => table[n][name].written := a.current
        _ => ignore "it has nothing for the scheduler"
      }
    }
    publish()
  }

  routine publish() {
    let all = { n: writtenOf(attributes) for n, attributes in table }
    emit AttributesAre(written: { n: values for n, values in all where values != {} })
  }
}
