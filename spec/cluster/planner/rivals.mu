/// Keeps a split of the ring from getting a healthy satellite fenced.
///
/// A partition that has no majority of the ring nodes may have a *rival*: the other half of a pair also has quorum, and may be the
/// satellite's parent. Its silence then proves nothing. So a partition fences the absent ring nodes first, and the controller of the one
/// that survives gives the satellite a new grace period. `RemotePairSplits` (cluster/models/remote-splits) checks that.

use cluster/messages: Cluster, ringNodesOf, satellitesOf
use cluster/peers: isOnline
use cluster/steps: Step, withPredecessors

/// The absent ring nodes, unless they are fewer than the members.
fn rivalsIn(cluster: Cluster): set<Node> {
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

/// Orders the fencing of the satellites that are offline after that of the rivals.
fn fencingRivalsFirst(inout steps: map<int, Step>, cluster: Cluster) {
  let missing = { n for n in satellitesOf(cluster) where not isOnline(cluster.cib.nodes[cluster.hosts[n]]) }
  if missing == {} { return }
  let ofSatellites = fencingsOf(steps, cluster, missing)
  let ofRivals = fencingsOf(steps, cluster, rivalsIn(cluster))
  // Without `concurrent-fencing`, the scheduler has chained all of them.
  for id in ofRivals { steps[id].after := steps[id].after - ofSatellites }
  for id in ofSatellites - withPredecessors(steps, ofRivals) {
    steps[id].after := steps[id].after + ofRivals
  }
}
