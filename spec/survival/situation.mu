/// The state of a cluster that `muster check CIB.xml` explores: its CIB, and the faults that the CIB does not record.

use policy/cib: Cib, NodeEntry
use policy/unpack/nodes: isSatellite
use policy/values: Block, Value, merged, nobody, word

/// An operation of a resource that fails on a node every time.
type Defect = { name: text, host: int, task: text }

/// One state of the search. Here and in the other files, a node (`host`, `h`) is an index into the CIB's list of nodes.
type Situation = {
  cib: Cib,
  defects: set<Defect>,
  // These fence devices do not respond.
  silent: set<text>,
  // These nodes were lost or fenced, and have not returned.
  away: set<int>,
  // The remaining fields record the injected faults that a later event may undo. `revoked` lists tickets.
  standby: set<int>,
  maintenance: set<int>,
  revoked: set<text>,
  outvoted: bool
}

fn situationOf(cib: Cib): Situation =
  Situation(cib: cib, defects: {}, silent: {}, away: {}, standby: {}, maintenance: {}, revoked: {}, outvoted: false)

/// The node's `#kind` attribute: "cluster", "remote" or "container". A satellite counts as "remote".
fn kindOf(node: NodeEntry): text =
  if isSatellite(node) then "remote" else word(merged(take(node.permanent, 1), nobody), "#kind", "cluster")

/// The corosync nodes. Any other node is online only while its connection is.
fn onRing(cib: Cib): set<int> = { h for h in indices(cib.nodes) where kindOf(cib.nodes[h]) == "cluster" }

/// The corosync nodes that are online.
fn members(cib: Cib): set<int> = { h for h in onRing(cib) where isUp(cib.nodes[h]) }

fn isUp(node: NodeEntry): bool = match node.peer {
  Some(p) => p.online > 0 and p.member > 0
  None => false
}

/// Recomputes quorum and the DC after a membership change. In a cluster of two, each node is quorate alone, as with corosync's
/// `two_node`.
fn recounted(inout cluster: Situation) {
  let up = members(cluster.cib)
  let all = size(onRing(cluster.cib))
  cluster.cib.quorate := not cluster.outvoted and (all == 2 or 2 * size(up) > all)
  if cluster.cib.coordinator ?? -1 not in up {
    cluster.cib.coordinator := first(up)
    for h in onRing(cluster.cib) {
      cluster.cib.nodes[h].permanent[0].values["#is_dc"] := said(Some(h) == first(up))
    }
  }
}

fn said(truth: bool): Value =
  Value(
    text: if truth then "true" else "false",
    truth: Some(truth),
    score: None,
    ms: None,
    number: None,
    thousandths: None
  )

/// The attribute value "1", which also counts as true.
const yes: Value = Value(
  text: "1",
  truth: Some(true),
  score: Some(1),
  ms: Some(1_000),
  number: Some(1),
  thousandths: Some(1_000)
)

fn lacking(blocks: list<Block>, names: set<text>): list<Block> = [b with { values: b.values - names } for b in blocks]

/// Sets or deletes a permanent node attribute. It is set in the first block, which has the built-in attributes and always applies.
fn flagged(given: NodeEntry, name: text, isSet: bool): NodeEntry {
  var node = given with { permanent: lacking(given.permanent, { name }), transient: lacking(given.transient, { name }) }
  if isSet { node.permanent[0].values[name] := yes }
  return node
}
