/// Which node of the ring is which of the CIB, as nodes are added and removed.

use nodelist: Roster
use policy/cib: Cib, NodeEntry
use policy/options: optionsOf
use policy/state: Options

/// The nodes of a CIB, and the place among them of each node of the ring.
type Seating = { nodes: list<NodeEntry>, hosts: map<Node, int> }

fn rosterOf(
  cib: Cib,
  hosts: map<Node, int>,
  members: set<Node>
): Roster = Roster(
  quorate: cib.quorate,
  names: { n: cib.nodes[h].name for n, h in hosts },
  gone: { n for n, h in hosts - members where runsNothing(cib.nodes[h], optionsOf(cib)) }
)

/// Of a node that is away: it was fenced, took its leave, or would not be fenced anyway.
fn runsNothing(node: NodeEntry, options: Options): bool =
  not options.fencing
    or match node.peer {
      Some(p) => p.expected == Some("down")
      None => not options.startupFencing
    }

/// What the CIB already says under the name of a new node is kept.
fn reseated(before: Seating, added: map<Node, NodeEntry>, removed: set<Node>): Seating {
  let vacated = toSet(values(before.hosts & removed))
  var nodes = [before.nodes[h] for h in indices(before.nodes) where h not in vacated]
  for _, entry in added {
    if no e in nodes: e.name == entry.name {
      let at = size([e for e in nodes where e.name < entry.name])
      nodes := take(nodes, at) + [entry] + drop(nodes, at)
    }
  }
  let places = { nodes[h].name: h for h in indices(nodes) }
  let stay = { n: places[before.nodes[h].name] for n, h in before.hosts - removed }
  return Seating(nodes: nodes, hosts: stay + { n: places[entry.name] for n, entry in added })
}
