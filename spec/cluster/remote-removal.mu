/// Checks whether satellites can safely be removed from the configuration.

use cluster/messages: Cluster, satellitesOf
use cluster/outcomes: nodeHistoryOf
use cluster/peers: activeIn
use cluster/roster: runsNothing
use policy/cib: Cib
use policy/unpack/options: optionsOf

/// The satellites that a new CIB removes although they may still have active resources, which the cluster would then start a second
/// time.
fn removedWhileBusy(before: Cluster, after: Cluster): set<Node> {
  let removed = satellitesOf(before) - satellitesOf(after)
  return { n for n in removed where mayBeBusy(before.cib, before.hosts[n]) }
}

fn mayBeBusy(cib: Cib, host: int): bool {
  let entry = cib.nodes[host]
  let options = optionsOf(cib)
  let online = match entry.nodeState {
    Some(peer) => peer.online > 0
    None => false
  }
  return online or not runsNothing(entry, options) or options.fencing and activeIn(nodeHistoryOf(entry)) != []
}

/// The satellites of the CIB that a reload removes from the parents' list. The parents would disconnect them, and the cluster would
/// then fence healthy machines.
fn unlistedWhileNeeded(cluster: Cluster, listed: set<Node>, next: set<Node>): set<Node> {
  return satellitesOf(cluster) & (listed - next)
}
