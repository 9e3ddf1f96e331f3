/// A cluster as `muster check CIB.xml` explores it: its CIB, and what is broken without the CIB knowing.

use policy/cib: Cib, NodeEntry
use policy/unpack/nodes: isSatellite
use policy/values: Block, Value, merged, nobody, word

/// An operation of a resource that fails on a node each time that it is tried.
type Defect = { name: text, host: int, task: text }

type Situation = {
  cib: Cib,
  defects: set<Defect>,
  // fence devices that do not answer
  silent: set<text>,
  // nodes that were lost or fenced, and have not returned
  away: set<int>,
  // what the schedule has done, and may undo
  standby: set<int>,
  maintenance: set<int>,
  revoked: set<text>,
  outvoted: bool
}

fn situationOf(cib: Cib): Situation =
  Situation(cib: cib, defects: {}, silent: {}, away: {}, standby: {}, maintenance: {}, revoked: {}, outvoted: false)

fn kindOf(node: NodeEntry): text =
  if isSatellite(node) then "remote" else word(merged(take(node.permanent, 1), nobody), "#kind", "cluster")

/// Nodes on the ring; others are there when their connection is.
fn onRing(cib: Cib): set<int> = { h for h in indices(cib.nodes) where kindOf(cib.nodes[h]) == "cluster" }

fn members(cib: Cib): set<int> = { h for h in onRing(cib) where isUp(cib.nodes[h]) }

fn isUp(node: NodeEntry): bool = match node.peer {
  Some(p) => p.online > 0 and p.member > 0
  None => false
}

/// Quorum and coordinator after the membership has changed. Of two nodes each is quorate, as with corosync's `two_node`.
fn recounted(inout at: Situation) {
  let up = members(at.cib)
  let all = size(onRing(at.cib))
  at.cib.quorate := not at.outvoted and (all == 2 or 2 * size(up) > all)
  if at.cib.coordinator ?? -1 not in up {
    at.cib.coordinator := first(up)
    for h in onRing(at.cib) {
      at.cib.nodes[h].permanent[0].values["#is_dc"] := said(Some(h) == first(up))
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

const yes: Value = Value(
  text: "1",
  truth: Some(true),
  score: Some(1),
  ms: Some(1_000),
  number: Some(1),
  thousandths: Some(1_000)
)

fn lacking(blocks: list<Block>, names: set<text>): list<Block> = [b with { values: b.values - names } for b in blocks]

/// Sets or deletes an attribute that outlasts a reboot. The first block has the built-in attributes, and always counts.
fn flagged(given: NodeEntry, name: text, raised: bool): NodeEntry {
  var node = given with { permanent: lacking(given.permanent, { name }), transient: lacking(given.transient, { name }) }
  if raised { node.permanent[0].values[name] := yes }
  return node
}
