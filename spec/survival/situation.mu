/// The state of a cluster that `muster check CIB.xml` explores: its CIB, and the faults that the CIB does not record.

use policy/cib: Cib, NodeEntry, Promotion
use policy/unpack/nodes: isSatellite
use policy/values: NameValueSet, Value, merged, emptyContext, textValue
use survival/quorum: Voting, defaultVoting, isQuorate, settleVoting

/// An operation of a resource that fails on a node every time.
type Defect = { name: text, host: int, task: text }

/// One state of the search. Here and in the other files, a node (`host`, `h`) is an index into the CIB's list of nodes.
type ClusterState as "Situation" = {
  cib: Cib,
  // Without quorum settings, the defaults for the nodes of the CIB apply.
  voting: Voting? = None,
  defects: set<Defect>,
  // These fence devices do not respond.
  unresponsive as "silent": set<text>,
  // These nodes were lost or fenced, and have not returned.
  lostNodes as "away": set<int>,
  // The resources whose promotion scores are node attributes in the configuration, which a stop does not remove.
  permanentlyScored: set<text>,
  // The remaining fields record the injected faults that a later event may undo. `revoked` lists tickets.
  standby: set<int>,
  maintenance: set<int>,
  revoked: set<text>,
  quorumLost as "outvoted": bool,
  // The scores of `permanentlyScored` for each node, which also outlast its restart.
  permanentScores: map<int, list<Promotion>> = {}
}

fn stateWithoutFaults(cib: Cib): ClusterState =
  ClusterState(
    cib: cib,
    voting: None,
    defects: {},
    unresponsive: {},
    lostNodes: {},
    permanentlyScored: {},
    standby: {},
    maintenance: {},
    revoked: {},
    quorumLost: false
  )

/// The node's `#kind` attribute: "cluster", "remote" or "container". A satellite, which has no connection resource, counts as "remote".
fn kindOf(node: NodeEntry): text =
  if isSatellite(node) then "remote" else textValue(merged(take(node.permanent, 1), emptyContext), "#kind", "cluster")

/// The corosync nodes. Any other node is online only while its connection is.
fn ringNodes(cib: Cib): set<int> = { h for h in indices(cib.nodes) where kindOf(cib.nodes[h]) == "cluster" }

/// The corosync nodes that are online.
fn members(cib: Cib): set<int> = { h for h in ringNodes(cib) where isUp(cib.nodes[h]) }

fn isUp(node: NodeEntry): bool = match node.nodeState {
  Some(p) => p.online > 0 and p.member > 0
  None => false
}

/// Recomputes quorum and the DC after a membership change.
fn updateQuorumAndDc(inout cluster: ClusterState) {
  let up = members(cluster.cib)
  let voting = cluster.voting ?? defaultVoting(ringNodes(cluster.cib))
  if cluster.voting != None { cluster.voting := Some(settleVoting(voting, up)) }
  cluster.cib.quorate := not cluster.quorumLost and isQuorate(voting, up)
  if cluster.cib.coordinator ?? -1 not in up {
    cluster.cib.coordinator := first(up)
    for h in ringNodes(
      cluster.cib
    ) { cluster.cib.nodes[h].permanent[0].values["#is_dc"] := booleanValue(Some(h) == first(up)) }
  }
}

fn booleanValue(truth: bool): Value =
  Value(
    text: if truth then "true" else "false",
    truth: Some(truth),
    score: None,
    ms: None,
    number: None,
    thousandths: None
  )

/// The attribute value "1", which also counts as true.
const valueOne: Value = Value(
  text: "1",
  truth: Some(true),
  score: Some(1),
  ms: Some(1_000),
  number: Some(1),
  thousandths: Some(1_000)
)

fn withoutAttributes(blocks: list<NameValueSet>, names: set<text>): list<NameValueSet> =
  [b with { values: b.values - names } for b in blocks]

/// Sets or deletes a permanent node attribute. It is set in the first nvpair set, which has the built-in attributes and always applies.
fn withNodeFlag(given: NodeEntry, name: text, isSet: bool): NodeEntry {
  var node = given with {
    permanent: withoutAttributes(given.permanent, { name }),
    transient: withoutAttributes(given.transient, { name })
  }
  if isSet { node.permanent[0].values[name] := valueOne }
  return node
}
