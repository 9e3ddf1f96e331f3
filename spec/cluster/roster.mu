/// Maintains the mapping from node ids to the CIB's nodes as `cluster/nodelist` adds and removes nodes.

use cluster/nodelist: Roster
use cluster/outcomes: nodeHistoryOf
use cluster/peers: activeIn, isOnline
use policy/cib: Cib, NodeEntry
use policy/unpack/options: optionsOf
use policy/state: Options

/// The nodes of a CIB, and the index among them of each node id.
type NodeMapping as "Seating" = { nodes: list<NodeEntry>, hosts: map<Node, int> }

/// The input for `cluster/nodelist`: quorum, the nodes' names, and the absent nodes that can safely be removed.
fn rosterOf(cib: Cib, hosts: map<Node, int>, members: set<Node>, started: bool = true): Roster =
  Roster(
    quorate: cib.quorate,
    started: started,
    active: members - keys(hosts) + { n for n, h in hosts where cib.nodes[h].nodeState != None and mayRunAny(cib, h) },
    names: { n: cib.nodes[h].name for n, h in hosts },
    gone: { n for n, h in hosts - members where runsNothing(cib.nodes[h], optionsOf(cib)) }
  )

/// Whether a node is online, or would be fenced before all its resources ran elsewhere.
fn mayRunAny(cib: Cib, host: int): bool {
  let node = cib.nodes[host]
  if isOnline(node) { return true }
  let options = optionsOf(cib)
  return not runsNothing(node, options) or options.fencing and activeIn(nodeHistoryOf(node)) != []
}

/// Whether an absent node is assumed to run no resources: it was fenced, it shut down, or the cluster would not fence it anyway.
fn runsNothing(node: NodeEntry, options: Options): bool =
  not options.fencing
    or match node.nodeState {
      Some(p) => p.expected == Some("down")
      None => not options.startupFencing
    }

/// Adds and removes nodes. If the CIB already has an entry with a new node's name, that entry is kept.
fn withNodesChanged(before: NodeMapping, added: map<Node, NodeEntry>, removed: set<Node>): NodeMapping {
  let vacated = toSet(values(before.hosts & removed))
  var nodes = [before.nodes[h] for h in indices(before.nodes) where h not in vacated]
  for _, entry in added {
    if no e in nodes: e.name == entry.name {
      let at = size([e for e in nodes where e.name < entry.name])
      nodes := take(nodes, at) + [entry] + drop(nodes, at)
    }
  }
  let hostByName = { nodes[h].name: h for h in indices(nodes) }
  let stay = { n: hostByName[before.nodes[h].name] for n, h in before.hosts - removed }
  return NodeMapping(nodes: nodes, hosts: stay + { n: hostByName[entry.name] for n, entry in added })
}
