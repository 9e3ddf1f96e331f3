/// The *replica*: this member's copy of the CIB with status. The other parts change it only through these routines.

use totem/types: Ring
use policy/cib: Cib, Deletion, NodeEntry
use policy/values: Value, merged, emptyContext
use cluster/deletions: withDeletions
use cluster/messages: Cluster, Loaded, Replica, SequenceNumber
use cluster/outcomes: NodeHistory, nodeHistoryOf
use cluster/peers: withNodeHistory

part of Controller {
  state {
    /// Replicated. This member's copy of the CIB with status.
    replica: Replica = Replica(place: SequenceNumber(ring: Ring(rep: self, seq: 0), index: 0), cluster: config.initial)
  }

  /// This node's host index, if the CIB lists it.
  fn place(): int? = get(replica.cluster.hosts, self)

  /// The cluster properties.
  fn settings(): map<text, Value> = merged(replica.cluster.cib.settings, emptyContext)

  /// A host's history in the replica.
  fn hostHistory(host: int): NodeHistory = nodeHistoryOf(replica.cluster.cib.nodes[host])
  /// Replaces a host's history in the replica, if the host is online.
  routine setHostHistory(host: int, now: NodeHistory) {
    replica.cluster.cib.nodes[host] := withNodeHistory(replica.cluster.cib.nodes[host], now)
  }

  on Loaded(cluster) { replica.cluster := cluster }

  /// Begins the count of events on a new ring, with the status that the reports give.
  routine beginReplica(cib: Cib) {
    replica := Replica(place: SequenceNumber(ring: ring, index: 0), cluster: replica.cluster with { cib: cib })
  }
  routine countEvent() { replica.place.index := replica.place.index + 1 }

  /// Installs a configuration, to which the status has been carried over. Its date rules are evaluated at the cluster's time.
  routine setCluster(given: Cluster) {
    replica.cluster := given with { cib: atClusterTime(given.cib) }
  }
  /// Records that a host is online, lost, fenced or shut down (see `cluster/peers`).
  routine setHostState(host: int, now: NodeEntry) { replica.cluster.cib.nodes[host] := now }
  /// `panics` records that the cluster has had quorum, which `no-quorum-policy=fence` requires before it takes effect.
  routine setQuorum(has: bool) {
    replica.cluster.cib.quorate := has
    if has { replica.cluster.cib.panics := true }
  }
  routine setTickets(tickets: map<text, bool>) { replica.cluster.cib.tickets := tickets }
  routine setSeconds(now: int) { replica.cluster.cib.now := now }
  routine setDeletions(known: set<Deletion>) {
    replica.cluster.cib := withDeletions(replica.cluster.cib, known)
  }
}
