/// Functions with which a ticket member reads the CIB of a Pacemaker site, including its status section.

use policy/cib: Cib, NodeEntry
use policy/unpack/options: optionsOf
use policy/state: SchedulerState, promoted
use ticket/candidacy: Partition

/// `ids` has the node id of each ring node in `cib.nodes`. A `CIB_file` belongs to no running cluster, so it needs no quorum.
fn partitionIn(cib: Cib, ids: map<int, Node>, inFile: bool): Partition =
  Partition(
    members: { id for h, id in ids where isMember(cib.nodes[h]) },
    configured: toSet(values(ids)),
    quorate: cib.quorate,
    fencing: optionsOf(cib).fencing,
    needsQuorum: optionsOf(cib).noQuorumPolicy != Ignore and not inFile,
    maintenance: optionsOf(cib).maintenance
  )

fn isMember(node: NodeEntry): bool = match node.nodeState {
  Some(p) => p.member > 0
  None => false
}

/// Whether all resources that depend on the ticket are known to be inactive. A resource may be active on a node that is unclean, or
/// that is offline for a partition without quorum.
fn dependentsStopped(work: SchedulerState, ticket: text): bool {
  let unseen = exists host in work.nodes: host.unclean or not work.options.quorate and not host.online
  return no t in work.tickets: t.ticket == ticket and (unseen or hasRole(work, t.resource, t.role))
}

/// After a failed demote the role is unknown, so a failed resource counts as promoted.
fn hasRole(work: SchedulerState, r: int, role: int): bool {
  let resource = work.resources[r]
  if resource.members != [] { return exists m in resource.members: hasRole(work, m, role) }
  return resource.active != [] and (role != promoted or resource.role == promoted or resource.failed)
}
