/// How a node starts when its stored state is damaged, or is in the format of an earlier release.

use policy/cib: Cib, NodeEntry
use policy/values: merged, emptyContext, boolValue
use cluster/edits: noEdits
use cluster/messages: Configuration, Replica
use cluster/revisions: Revision

type DamageResponse = RejoinWithoutState | RefuseToStart

/// A node without its state may reuse a ring id. Controllers tolerate that, since they compare digests as well as revisions (see
/// `ClusterLostDisk`), and it runs nothing until a member or the operator supplies a CIB (see `cluster/provenance`). The clients of a
/// node without resources may rely on unique ring ids.
fn responseToDamage(runsResources: bool): DamageResponse = if runsResources then RejoinWithoutState else RefuseToStart

/// The configuration from format 1, which stored the controller's replica with its status. Only the configuration and standby carry over.
/// Ticket grants and the states of other nodes must not, and resources are probed anyway. `compiled` is its text compiled by this release.
/// The list of nodes is kept, since a dynamic nodelist changes it.
fn importedConfiguration(old: Replica, compiled: Cib): Configuration {
  let entries = old.cluster.cib.nodes
  let revision = Revision(ring: old.place.ring, epoch: if old.place.ring.seq == 0 then 0 else old.place.index + 1)
  let cib = compiled with { nodes: [withoutStatus(n, compiled) for n in entries], quorate: false, tickets: {} }
  return Configuration(
    cluster: old.cluster with { cib: cib },
    lineage: [revision],
    standby: {
      n: true
      for n, h in old.cluster.hosts
      where boolValue(merged(entries[h].transient, emptyContext), "standby", false)
    },
    defined: {},
    imported: Some(revision),
    edits: noEdits
  )
}

fn withoutStatus(old: NodeEntry, compiled: Cib): NodeEntry =
  (
    first([n for n in compiled.nodes where n.name == old.name]) ?? old
  ) with { transient: [], failures: [], nodeState: None }
