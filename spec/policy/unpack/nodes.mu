/// Determines whether each cluster node is online, pending, in standby, shutting down or unclean, from its `node_state` and
/// attributes. This implements "Node State" in Pacemaker Explained, with startup-fencing and node-pending-timeout. unpack/remotes.mu
/// does the same for remote and guest nodes.

use policy/actions/causes: Cause
use policy/cib: Cib, NodeEntry, Peer, ResourceEntry
use policy/state: Host, Options, Reach
use policy/values: Value, merged, nobody, room, score, truth, word

fn hostsOf(cib: Cib, options: Options): list<Host> = [hostOf(cib, options, n) for n in cib.nodes]

/// Whether a node is a satellite: a remote node without a connection resource, which is an extension of Muster. It joins, leaves
/// and is lost like a cluster node, but does not run fence devices.
fn isSatellite(node: NodeEntry): bool = exists block in node.permanent: "#satellite" in block.values

/// A node's attributes; transient ones override permanent ones. A satellite's `#kind` is set to remote only here. Its CIB entry
/// has another kind, so that a release without satellites fences it as a lost cluster node instead of assuming that it is
/// stopped.
fn attributesOf(node: NodeEntry): map<text, Value> {
  let all = merged(node.permanent, nobody) + merged(node.transient, nobody)
  let remote = Value(text: "remote", truth: None, score: None, ms: None, number: None, thousandths: None)
  return if isSatellite(node) then all + { "#kind": remote } else all
}

fn hostOf(cib: Cib, options: Options, n: NodeEntry): Host {
  let attributes = attributesOf(n)
  let kind = if isSatellite(n) then Member else reachOf(word(attributes, "#kind", "cluster"))
  let fresh = Host(
    name: n.name,
    reach: kind,
    connection: None,
    closed: kind == Guest and exists e in cib.resources: e.name == n.name and inBundle(cib, e),
    score: score(attributes, "#score", 0),
    attributes: attributes,
    online: false,
    // With startup-fencing, a cluster node is unclean until its node_state has been read.
    unclean: options.startupFencing and kind == Member,
    cause: None,
    shutdown: false,
    standby: false,
    failStandby: false,
    maintenance: false,
    pending: false,
    heard: false,
    fenced: word(attributes, "#fenced", "0") > "0",
    renewed: false,
    maintained: false,
    absent: {},
    importance: 0,
    load: 0,
    free: room(attributes)
  )
  return match n.peer {
    Some(p) where kind == Member => seen(cib, options, fresh, p)
    _ => fresh
  }
}

fn inBundle(cib: Cib, e: ResourceEntry): bool = match e.parent {
  Some(p) => cib.resources[p].sort == Bundle
  None => false
}

fn reachOf(kind: text): Reach = if kind == "remote" then Remote else if kind == "container" then Guest else Member

/// Applies a cluster node's `node_state`. With no-quorum-policy=fence, the online nodes of an inquorate partition are unclean.
fn seen(cib: Cib, options: Options, fresh: Host, p: Peer): Host {
  let node = fresh with {
    unclean: false,
    shutdown: word(fresh.attributes, "shutdown", "0") != "0",
    standby: truth(fresh.attributes, "standby", false),
    maintenance: truth(fresh.attributes, "maintenance", false)
  }
  let unpacked = if options.fencing then withFencing(cib, options, node, p) else withoutFencing(node, p)
  return
    if unpacked.online and not options.quorate and options.policy == FenceAll then unclean(unpacked, Inquorate) else unpacked
}

/// The state of a node when fencing is disabled.
fn withoutFencing(node: Host, p: Peer): Host {
  if p.member <= 0 { return node }
  if p.online > 0 { return node with { online: p.join == "member" } }
  return if p.expected == Some("member") and not node.shutdown then unclean(node, ControllerDown) else node
}

/// The state of a node when fencing is enabled. A node that is expected to be a member but has left is unclean; one that is still
/// joining is pending.
fn withFencing(cib: Cib, options: Options, node: Host, p: Peer): Host {
  if node.shutdown { return node with { online: p.online > 0 } }
  if p.member < 0 { return unclean(node, NeverSeen) }
  let seen = node with { online: p.member > 0 }
  let terminate = truth(node.attributes, "terminate", word(node.attributes, "terminate", "0") > "0")
  if p.join == "nack" or p.join == "banned" { return unclean(seen, Rejected) }
  if terminate {
    return if p.member <= 0 and p.online <= 0 and p.join == "down" then seen else unclean(seen, Requested)
  }
  if p.expected ?? "down" == "down" {
    let late = options.pending > 0 and p.member > 0 and p.online <= 0 and cib.now >= p.member + options.pending
    if late { return unclean(seen, JoinTimedOut) }
    let joining = p.member > 0 or p.online > 0
    return seen with { standby: seen.standby or joining, pending: joining }
  }
  if p.member <= 0 { return unclean(seen, Departed) }
  if p.online <= 0 { return unclean(seen, ControllerDown) }
  if p.join == "member" { return seen }
  return
    if p.join == "pending" or p.join == "down" then seen with { standby: true, pending: true }
    else unclean(seen, UnknownState)
}

/// Marks a node as unclean, keeping the first cause.
fn unclean(node: Host, cause: Cause): Host = node with { unclean: true, cause: Some(node.cause ?? cause) }
