/// Determines whether each cluster node is online, pending, in standby, shutting down or unclean, from its `node_state` and
/// attributes. This implements "Node State" in Pacemaker Explained, with startup-fencing and node-pending-timeout. unpack/remotes.mu
/// does the same for remote and guest nodes.

use policy/actions/causes: Cause
use policy/cib: Cib, NodeEntry, NodeStateEntry, ResourceEntry
use policy/state: SchedulerNode, Options, NodeKind
use policy/values: Value, merged, emptyContext, utilizationOf, scoreValue, boolValue, textValue

fn unpackNodes(cib: Cib, options: Options): list<SchedulerNode> = [unpackNode(cib, options, n) for n in cib.nodes]

/// Whether a node is a satellite: a remote node without a connection resource. Satellites are Muster's extension to Pacemaker. A
/// satellite joins, leaves and is lost like a cluster node, but does not run fence devices.
fn isSatellite(node: NodeEntry): bool = exists block in node.permanent: "#satellite" in block.values

/// A node's attributes; transient ones override permanent ones. A satellite's `#kind` is satellite in its `NodeEntry`, and becomes
/// remote only here. A version of Muster without satellites therefore takes it for a cluster node, and fences it when it is lost
/// instead of assuming that it is stopped.
fn attributesOf(node: NodeEntry): map<text, Value> {
  let all = merged(node.permanent, emptyContext) + merged(node.transient, emptyContext)
  let remote = Value(text: "remote", truth: None, score: None, ms: None, number: None, thousandths: None)
  return if isSatellite(node) then all + { "#kind": remote } else all
}

fn unpackNode(cib: Cib, options: Options, n: NodeEntry): SchedulerNode {
  let attributes = attributesOf(n)
  let kind = if isSatellite(n) then ClusterMember else nodeKindOf(textValue(attributes, "#kind", "cluster"))
  let fresh = SchedulerNode(
    name: n.name,
    kind: kind,
    connection: None,
    isBundleNode: kind == Guest and exists e in cib.resources: e.name == n.name and inBundle(cib, e),
    score: scoreValue(attributes, "#score", 0),
    attributes: attributes,
    online: false,
    // With startup-fencing, a cluster node is unclean until its node_state has been read.
    unclean: options.startupFencing and kind == ClusterMember,
    cause: None,
    shutdown: false,
    standby: false,
    failStandby: false,
    maintenance: false,
    pending: false,
    seen: false,
    fenced: textValue(attributes, "#fenced", "0") > "0",
    needsReset: false,
    recordedMaintenance: false,
    probedStopped: {},
    priority: 0,
    assignedCount: 0,
    capacity: utilizationOf(attributes)
  )
  return match n.nodeState {
    Some(p) where kind == ClusterMember => unpackNodeState(cib, options, fresh, p)
    _ => fresh
  }
}

fn inBundle(cib: Cib, e: ResourceEntry): bool = match e.parent {
  Some(p) => cib.resources[p].variant == Bundle
  None => false
}

fn nodeKindOf(kind: text): NodeKind =
  if kind == "remote" then Remote else if kind == "container" then Guest else ClusterMember

/// Applies a cluster node's `node_state`. `p.member` (in_ccm) and `p.online` (crmd) are the times at which the node joined the cluster
/// and the controller group: 0 if it is not in it, and -1 if it never was. With no-quorum-policy=fence, the online nodes of an
/// inquorate partition are unclean.
fn unpackNodeState(cib: Cib, options: Options, fresh: SchedulerNode, p: NodeStateEntry): SchedulerNode {
  let node = fresh with {
    unclean: false,
    shutdown: textValue(fresh.attributes, "shutdown", "0") != "0",
    standby: boolValue(fresh.attributes, "standby", false),
    maintenance: boolValue(fresh.attributes, "maintenance", false)
  }
  let unpacked = if options.fencing then stateWithFencing(cib, options, node, p) else stateWithoutFencing(node, p)
  return
    if unpacked.online and not options.quorate and options.noQuorumPolicy == FenceAll
      then asUnclean(unpacked, Inquorate)
    else unpacked
}

/// The state of a node when fencing is disabled.
fn stateWithoutFencing(node: SchedulerNode, p: NodeStateEntry): SchedulerNode {
  if p.member <= 0 { return node }
  if p.online > 0 { return node with { online: p.join == "member" } }
  return if p.expected == Some("member") and not node.shutdown then asUnclean(node, ControllerDown) else node
}

/// The state of a node when fencing is enabled. A node that is expected to be a member but has left is unclean; one that is still
/// joining is pending.
fn stateWithFencing(cib: Cib, options: Options, node: SchedulerNode, p: NodeStateEntry): SchedulerNode {
  if node.shutdown { return node with { online: p.online > 0 } }
  if p.member < 0 { return asUnclean(node, NeverSeen) }
  let seen = node with { online: p.member > 0 }
  let terminate = boolValue(node.attributes, "terminate", textValue(node.attributes, "terminate", "0") > "0")
  if p.join == "nack" or p.join == "banned" { return asUnclean(seen, Rejected) }
  if terminate {
    return if p.member <= 0 and p.online <= 0 and p.join == "down" then seen else asUnclean(seen, Requested)
  }
  if p.expected ?? "down" == "down" {
    let late =
      options.pendingTimeout > 0 and p.member > 0 and p.online <= 0 and cib.now >= p.member + options.pendingTimeout
    if late { return asUnclean(seen, JoinTimedOut) }
    let joining = p.member > 0 or p.online > 0
    return seen with { standby: seen.standby or joining, pending: joining }
  }
  if p.member <= 0 { return asUnclean(seen, Departed) }
  if p.online <= 0 { return asUnclean(seen, ControllerDown) }
  if p.join == "member" { return seen }
  return
    if p.join == "pending" or p.join == "down" then seen with { standby: true, pending: true }
    else asUnclean(seen, UnknownState)
}

/// Marks a node as unclean, keeping the first cause.
fn asUnclean(node: SchedulerNode, cause: Cause): SchedulerNode =
  node with { unclean: true, cause: Some(node.cause ?? cause) }
