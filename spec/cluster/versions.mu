/// Detects members whose controller cannot work with this one.
///
/// Versions 1 to 3 of the controllers' protocol each have their own process group, and a controller does nothing until every member of
/// its ring has reported in its group. A ring that mixes them with another version thus stalls on both sides. This machine only
/// identifies the cause: each member multicasts its `generation` on each new ring, and a mismatch is reported as `Incompatible`.
///
/// Version 4 and all later ones share a group. Each member states its newest version in `RevisionOffer`, the first round of a ring, and
/// the ring uses the lowest of these (`Replicator.protocol`). A later version must keep that round as it is, and may send a new message or
/// decide differently only on a ring that uses it. It may store what an earlier version cannot read only after a ring with every node of
/// the cluster has used it. Nodes can then be upgraded one at a time, and go back until the last one has been upgraded.

use totem/types: Deliver, Multicast, Regular, SyncDone
use cluster/messages: Announced

/// Increment this whenever the messages or the decisions derived from them change.
const protocolVersion: int = 11
/// The version of the oldest release from which a rolling upgrade works. A ring with an older member does nothing.
const oldestProtocol: int = 8
/// From this version on, activations pass the gate, members compare their plans, and a node pauses after failed promotions.
const gateProtocol: int = 9
/// From this version on, members keep transient attributes for offline nodes.
const offlineAttributesProtocol: int = 9
/// From this version on, any member may unfence a node, also at an operator's request, and each call of `on` needs the members' consent.
const unfencingProtocol: int = 9
/// From this version on, members agree on the name of each node, and set the state of another cluster aside.
const identityProtocol: int = 9
/// From this version on, the gate remembers the highest role that each instance may have.
const rolesProtocol: int = 10
/// From this version on, a node stops the resources of a lost ticket if it cannot be fenced for them.
const deadManProtocol: int = 10
/// From this version on, an unacknowledged change is dropped once a quorate ring has done without it.
const commitProtocol: int = 10
/// From this version on, a cluster's first CIB gets all listed nodes, even with a dynamic nodelist.
const foundingProtocol: int = 10
/// From this version on, a node keeps its name from release 0.4.2 if any member knows that it does.
const keptNamesProtocol: int = 10
/// From this version on, a member can replace the mask of a transient attribute that a rule has begun to read.
const revealProtocol: int = 10
/// From this version on, members survive a plan that fails.
const fallbackProtocol: int = 10
/// From this version on, only the senior member's clock advances the time by which failures expire.
const seniorClockProtocol: int = 10
/// From this version on, deleted resources stop in the order of their former constraints.
const deletionProtocol: int = 10
/// From this version on, a partition fences the ring nodes that may be its rivals before it gives up on a satellite.
const rivalsProtocol: int = 10
/// From this version on, members know which tickets a ticket member manages, and pass requests to it.
const ticketMembersProtocol: int = 10
/// From this version on, a planned probe whose result drops the history aborts the transition.
const repeatedProbeProtocol: int = 10
/// From this version on, a fence device or a systemd unit moves by stop and start, whatever `allow-migrate` says.
const deviceMoveProtocol: int = 11
/// From this version on, a resource that is renamed twice waits for the stop under its first name, and the dependents of a renamed
/// one do not migrate.
const successorsProtocol: int = 11
/// From this version on, a quorum of disks acknowledges a change.
const diskQuorumProtocol: int = 11
/// From this version on, a member reports its status in one message.
const oneReportProtocol: int = 11
/// From this version on, a site starts nothing on a lease that it has held since before a step of a clock.
const doubtedLeasesProtocol: int = 11
/// From this version on, a resource waits for its probe on a satellite that is in its grace period.
const openProbesProtocol: int = 11
/// From this version on, the scheduler has the corrections that `formerPlans` of policy/state switches off, and the probe of a clone
/// that has all its promoted instances causes no further plan.
const correctedPlansProtocol: int = 11
/// From this version on, an operator can set a fail count.
const failCountProtocol: int = 11
/// The oldest version that shares the process group. The group's name in `cluster/stacks` ends in this number.
const generation: int = 4

/// These group names never change. An announcement carries the sender's generation in the process id field. Versions 1 and 2 announce
/// nothing, and share `unversionedGroup`.
const versionGroup: text = "muster-version"
const unversionedGroup: text = "muster-resources"

/// The body of the announcement. Earlier releases of version 3 send an empty body, and ignore this one.
const ability: text = "satellites"

/// A member uses another version. `None` means version 1 or 2.
signal Incompatible(node: Node, version: int?)

type Foreign = { version: int? }

machine Versions {
  state {
    /// The members of this ring that use another version.
    foreign: map<Node, Foreign> = {}
    /// The members of this version whose release cannot run resources on satellites.
    unable: set<Node> = {}
  }
  on Regular {
    foreign := {}
    unable := {}
  }
  on SyncDone {
    emit Multicast(payload: GroupMcast(group: versionGroup, pid: generation, body: ability, size: 10))
  }

  on Deliver(payload, from: peer) {
    match payload {
      GroupMcast(group, version, _, _) where group == versionGroup and version != generation => note(
        peer,
        Some(version)
      )
      GroupMcast(group, _, body, _) where group == versionGroup and body == "" => unable := unable + { peer }
      GroupMcast(group, _, _, _) where group == unversionedGroup => note(peer, None)
      _ => ignore "the message shows no other version"
    }
  }
  on Announced(msg, from) {
    when msg is RevisionOffer(_, _, _, version) and version < oldestProtocol else "the message shows no older version"
    note(from, Some(version))
  }
  routine note(node: Node, version: int?) {
    when node not in keys(foreign) else "once on each ring"
    foreign[node] := Foreign(version: version)
    emit Incompatible(node, version: version)
  }
}
