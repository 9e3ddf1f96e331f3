/// Everything that serves members of release 0.8.0, which has protocol 12. A ring with such a member must decide as that does (see
/// `cluster/versions`). Other modules only pass `hasPreviousRelease` on to these functions, as
/// src/spec-loader/previous-release.test.ts checks.

use cluster/messages: Cluster, ringNodesOf, satellitesOf
use cluster/peers: isOnline
use cluster/steps: Step, withPredecessors

fn isPreviousProtocol(protocol: int): bool = protocol < 13

/// The attribute with the ids of the nodes that a member has last seen with sbd. Release 0.8.0 ignores the daemon of a node that it lacks.
const sbdIdsAttribute: text = "#sbd-nodes"

/// Release 0.8.0 takes the absent ring nodes for possible parents of satellites unless they are fewer than the members, even if they
/// have no authority.
fn presumedRivals(hasPreviousRelease: bool, cluster: Cluster): set<Node> {
  if not hasPreviousRelease { return {} }
  let ringNodes = ringNodesOf(cluster)
  let absent = { n for n in ringNodes where not isOnline(cluster.cib.nodes[cluster.hosts[n]]) }
  return if 2 * size(absent) >= size(ringNodes) then absent else {}
}

/// The steps that switch off or reboot these nodes.
fn fencingsOf(steps: map<int, Step>, cluster: Cluster, nodes: set<Node>): set<int> {
  let hosts = toSet(values(cluster.hosts & nodes))
  return {
    id
    for id, s in steps
    where match s.command {
      FenceNode(h, action) => h in hosts and action != "on"
      _ => false
    }
  }
}

/// Orders the fencing of the satellites that are offline after that of the presumed rivals.
fn fencingRivalsFirst(inout steps: map<int, Step>, hasPreviousRelease: bool, cluster: Cluster) {
  if not hasPreviousRelease { return }
  let missing = { n for n in satellitesOf(cluster) where not isOnline(cluster.cib.nodes[cluster.hosts[n]]) }
  if missing == {} { return }
  let ofSatellites = fencingsOf(steps, cluster, missing)
  let ofRivals = fencingsOf(steps, cluster, presumedRivals(hasPreviousRelease, cluster))
  // Without `concurrent-fencing`, the scheduler has chained all of them.
  for id in ofRivals { steps[id].after := steps[id].after - ofSatellites }
  for id in ofSatellites - withPredecessors(steps, ofRivals) {
    steps[id].after := steps[id].after + ofRivals
  }
}
