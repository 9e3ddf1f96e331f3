/// The state of Pacemaker Remote nodes, which follows from that of their connection resource (ocf:pacemaker:remote) and, for a
/// guest node, its container. This file also marks nodes of any kind as unclean, and decides whether they can be fenced
/// (fence-remote-without-quorum).

use policy/actions/causes: Cause
use policy/assign/node-scores: addNodeScore
use policy/scores: infinity
use policy/state: SchedulerNode, Options, Resource, SchedulerState, allNamed, started, stopped
use policy/values: merged, emptyContext, boolValue, textValue

/// The resource that runs a guest node, or None for other nodes.
fn containerOf(work: SchedulerState, h: int): int? = match work.nodes[h].connection {
  Some(r) => work.resources[r].container
  None => None
}

/// Whether actions can run on a node: it is online, or it is a guest that needs no reset and so comes up with its container.
fn reachable(h: SchedulerNode): bool = h.online or h.kind == Guest and not h.needsReset

// ---------------------------------------------------------------- unpacking their state

/// Whether the history of a remote or guest node can be read yet: its connection, and any container, must be known to be started.
/// With shutdown locks, a remote node's history is always read.
fn isHistoryReadable(work: SchedulerState, h: int): bool = match work.nodes[h].connection {
  None => false
  Some(r) => match work.resources[r].container {
    Some(c) => work.resources[r].role == started and work.resources[c].role == started
    None => work.resources[r].role == started or work.options.shutdownLock != None
  }
}

/// Updates a node's state from that of its connection.
fn updateFromConnection(given: SchedulerState, h: int): SchedulerState = match given.nodes[h].connection {
  None => given
  Some(r) => setNode(given, h, stateFromConnection(given, given.nodes[h], given.resources[r]))
}

/// A node is online if its connection is started, and neither that nor its container has failed or stopped. A guest needs a reset
/// if its container has failed or its connection runs on a lost node.
fn stateFromConnection(work: SchedulerState, node: SchedulerNode, connection: Resource): SchedulerNode {
  let up = connection.role == started
  let seen = node with { online: node.online or up, shutdown: node.shutdown or up and connection.nextRole == stopped }
  let inside = match connection.container {
    Some(c) => [work.resources[c]]
    None => []
  }
  if exists c in inside: c.failed { return seen with { online: false, needsReset: true } }
  if connection.failed { return seen with { online: false } }
  if connection.role == stopped or exists c in inside: c.role == stopped {
    return seen with { online: false, needsReset: false }
  }
  let lost =
    inside != []
      and size(connection.active) == 1
      and forall n in connection.active: work.nodes[n].unclean and not work.nodes[n].online
  return if lost then seen with { online: false, needsReset: true } else seen
}

/// Marks a remote or guest node as seen, and applies its attributes. An unmanaged connection puts the node in maintenance.
fn unpackRemoteAttributes(given: SchedulerState, h: int): SchedulerState {
  let node = given.nodes[h]
  let managed = match node.connection {
    Some(r) => given.resources[r].managed
    None => true
  }
  let clean = if node.needsReset then node else node with { unclean: false, seen: true }
  return setNode(
    given,
    h,
    clean with {
      shutdown: node.shutdown or textValue(node.attributes, "shutdown", "0") != "0",
      standby: boolValue(node.attributes, "standby", false),
      recordedMaintenance: textValue(node.attributes, "#maintained", "0") > "0",
      maintenance: boolValue(node.attributes, "maintenance", false) or not managed
    }
  )
}

fn setNode(inout work: SchedulerState, h: int, node: SchedulerNode) { work.nodes[h] := node }

/// Stops the connections of nodes that are shutting down, and sets the state of the nodes whose history was `unread`.
fn finishRemoteNodes(given: SchedulerState, unread: list<int>): SchedulerState {
  var work = given
  for h in indices(given.nodes) {
    if work.nodes[h].connection is Some(r) {
      if work.nodes[h].shutdown { work.resources[r].nextRole := stopped }
      if h in unread { work := updateFromConnection(discardTransientState(work, h), h) }
    }
  }
  return work
}

/// Discards a node's transient attributes, promotion scores and fail counts.
fn discardTransientState(inout work: SchedulerState, h: int) {
  let node = work.cib.nodes[h]
  work.cib.nodes[h] := node with { promotions: [], failures: [] }
  work.nodes[h].attributes := merged(node.permanent, emptyContext)
}

/// Recognises a guest node that was removed from the configuration, once both its connection and its container exist as
/// resources. The container's ID is the name of the node attribute whose value is `#launcher`, because values lose their case.
fn linkRemovedGuests(given: SchedulerState): SchedulerState {
  var work = given
  for h in [h for h in indices(given.nodes) where given.nodes[h].kind == Remote and given.nodes[h].connection != None] {
    let r = given.nodes[h].connection ?? 0
    for name in [name for name, v in given.nodes[h].attributes where v.text == "#launcher"] {
      for c in take(allNamed(work, name), 1) {
        work.nodes[h].kind := Guest
        work.resources[r].container := Some(c)
        work.resources[c].contents := append(work.resources[c].contents, r)
      }
    }
  }
  return work
}

// ---------------------------------------------------------------- fencing

/// Marks a node as unclean, so that it is fenced. For a guest node, its managed container is marked as failed instead.
fn markUnclean(given: SchedulerState, h: int, cause: Cause): SchedulerState {
  var work = given
  match containerOf(given, h) {
    Some(c) => {
      let container = work.resources[c]
      if not container.failed and container.managed {
        work.nodes[h].needsReset := true
        work.resources[c].failed := true
        work.resources[c].stopIfFailed := true
      }
    }
    None => {
      let node = work.nodes[h]
      if node.cause == None and (node.kind == Remote or not node.unclean) {
        work.nodes[h].cause := Some(cause)
        work.nodesToFence := append(work.nodesToFence, h)
      }
      work.nodes[h].unclean := true
      if work.nodes[h].kind == Remote { work.nodes[h].needsReset := true }
    }
  }
  return work
}

/// Whether a node can be fenced. A guest can if each node that runs its container is online or can be fenced.
fn mayFence(work: SchedulerState, h: int): bool = match containerOf(work, h) {
  Some(c) => forall n in work.resources[c].active: work.nodes[n].online or mayFenceByDevice(work, work.options, n)
  None => mayFenceByDevice(work, work.options, h)
}

/// Whether a fence device may fence a node. Without quorum, unless no-quorum-policy=ignore, only online nodes may be fenced. A
/// remote node also needs fence-remote-without-quorum, or all allowed nodes of its connection online, since another partition may
/// have connected to it.
fn mayFenceByDevice(work: SchedulerState, options: Options, h: int): bool {
  if not options.fencing or not options.hasFenceDevice { return false }
  if options.quorate or options.noQuorumPolicy == Ignore { return true }
  return
    work.nodes[h].online
      and match work.nodes[h].connection {
        Some(r) =>
          options.fencesRemote
            or forall n in indices(work.nodes): work.resources[r].scores[n] == None or work.nodes[n].online
        None => true
      }
}

// ---------------------------------------------------------------- assigning connections

/// Bans a resource from remote, guest and satellite nodes. Only cluster nodes can run connections and fence devices.
fn banFromRemoteNodes(given: SchedulerState, r: int): SchedulerState {
  var work = given
  for h in indices(given.nodes) {
    if (given.nodes[h].connection != None or "#satellite" in given.nodes[h].attributes)
      and given.resources[r].scores[h] != None {
      addNodeScore(work, r, h, -infinity, "it has to run on the ring")
    }
  }
  return work
}

/// After a connection is assigned, marks its node as online, or as shutting down if the connection will not run.
fn updateAssignedConnection(given: SchedulerState, r: int): SchedulerState = match given.resources[r].remoteNode {
  None => given
  Some(h) => setNode(given, h, stateAfterAssignment(given.nodes[h], given.resources[r]))
}

fn stateAfterAssignment(node: SchedulerNode, connection: Resource): SchedulerNode =
  if connection.assignedNode == None or connection.nextRole == stopped then node with { shutdown: true }
  else node with { online: true, unclean: node.unclean and node.seen }
