/// Schedules probes: a one-time monitor on each online node where a resource's state is unknown, ordered before the resource's
/// start. This implements enable-startup-probes, resource-discovery and the node attribute resource-discovery-enabled.

use policy/actions/actions: ensureAction, addOrdering, orderTasks, taskKey, findActions, relate
use policy/actions/remote-orderings: isUnrecoverable
use policy/constraints/containers: connectionTo
use policy/unpack/remotes: containerOf, markUnclean
use policy/unpack/replicas: containers
use policy/unpack/resources: cloneNodeMax
use policy/state: OrderingFlag, SchedulerState, isClusterNode, assignedNodeOf, stopped, topOf
use policy/actions/unfencing: orderAfterUnfencing
use policy/values: boolValue

/// Schedules all probes, after restoring the instances of clones to their original order. An offline remote node with an
/// unrecoverable connection is marked for fencing.
fn scheduleProbes(inout work: SchedulerState) {
  if not work.options.probes { return }
  for r in work.top {
    if work.resources[r].variant == Clone {
      work.resources[r].members := [i for i in work.resources[r].members by i]
    }
  }
  let unprobed = [r for r in work.top where not knownEverywhere(work, r)]
  let done = { r: nodesAlreadyProbed(work, r) for r in unprobed }
  for h in indices(work.nodes) {
    if not work.nodes[h].online and isUnrecoverable(work, h) {
      work := markUnclean(work, h, ConnectionUnrecoverable)
    }
    if work.nodes[h].online and not work.nodes[h].unclean and not discoveryDisabled(work, h) {
      for r in unprobed {
        if h not in done[r] { work := probe(work, r, h) }
      }
    }
  }
}

/// The nodes on which an anonymous clone of primitives needs no further probe. This avoids searching all instances for each node.
fn nodesAlreadyProbed(work: SchedulerState, r: int): set<int> {
  let clone = work.resources[r]
  if clone.variant != Clone or clone.unique { return {} }
  var nodes: set<int> = {}
  for i in clone.members {
    if work.resources[i].variant != Primitive { return {} }
    nodes := nodes + work.resources[i].probed
  }
  return { h for h in nodes where not clone.exclusive or get(clone.discovery, h) == Some(Exclusive) }
}

fn knownEverywhere(work: SchedulerState, r: int): bool = match work.resources[r].variant {
  Primitive => size(work.resources[r].probed) == size(work.nodes)
  Group => forall m in work.resources[r].members: knownEverywhere(work, m)
  _ => false
}

/// Whether resource-discovery-enabled=false disables probes on a node. It applies to guests, and to remote nodes if fencing is
/// enabled.
fn discoveryDisabled(work: SchedulerState, h: int): bool {
  let node = work.nodes[h]
  return
    not isClusterNode(node)
      and (node.kind == Guest or work.options.fencing)
      and not boolValue(node.attributes, "resource-discovery-enabled", true)
}

/// Schedules the probes of a resource and its members on one node.
fn probe(given: SchedulerState, r: int, h: int): SchedulerState {
  let resource = given.resources[r]
  if resource.variant == Clone and resource.exclusive and get(resource.discovery, h) ?? Always != Exclusive {
    // With exclusive discovery, the clone is allowed only on nodes whose location constraint has resource-discovery=exclusive.
    var work = given
    work.resources[r].scores[h] := None
    return work
  }
  if resource.variant == Clone and not resource.unique {
    return probe(given, anyInstance(given, r, h), h)
  }
  if resource.variant == Bundle { return probeBundle(given, r, h) }
  if resource.members == [] {
    return if needsNoProbe(given, r, h) then given else probePrimitive(given, r, h)
  }
  var work = given
  for m in resource.members { work := probe(work, m, h) }
  return work
}

fn probeBundle(inout work: SchedulerState, bundle: int, h: int) {
  for p in work.resources[bundle].replicas {
    if p.address is Some(a) { work := probe(work, a, h) }
    if p.instance is Some(i) and p.node == Some(h) { work := probe(work, i, h) }
    work := orderProbeBeforeReplicas(probe(work, p.container, h), bundle, p.container, h)
    if p.connection is Some(c) {
      work := orderProbeAfterContainer(probe(work, c, h), p.container, c, h)
    }
  }
}

/// If only one replica may run per node, orders the probe of a container before the starts of the others on that node.
fn orderProbeBeforeReplicas(given: SchedulerState, bundle: int, container: int, h: int): SchedulerState {
  if cloneNodeMax(given, bundle) > 1 or findActions(given, container, taskKey(Monitor), Some(h)) == [] {
    return given
  }
  var work = given
  for other in containers(given, bundle) {
    if other != container {
      work := orderTasks(work, container, Monitor, other, Start, { After, IfOnSameNode })
    }
  }
  return work
}

/// Orders the probe of a replica's connection after the start of its container.
fn orderProbeAfterContainer(given: SchedulerState, container: int, connection: int, h: int): SchedulerState {
  var work = given
  for a in findActions(
    given,
    connection,
    taskKey(Monitor),
    Some(h)
  ) {
    work := addOrdering(work, ByKey(container, taskKey(Start)), OneAction(a), { NestedRemoteProbe })
  }
  return work
}

/// The one instance of an anonymous clone to probe on a node: one already probed there, one assigned there, or the first.
fn anyInstance(work: SchedulerState, clone: int, h: int): int {
  let all = work.resources[clone].members
  let seen = first([i for i in all where probedOn(work, i, h)])
  return seen ?? first([i for i in all where assignedNodeOf(work, i) == Some(h)]) ?? all[0]
}

fn probedOn(work: SchedulerState, r: int, h: int): bool =
  if work.resources[r].members == [] then h in work.resources[r].probed
  else exists m in work.resources[r].members: probedOn(work, m, h)

/// Whether a primitive needs no probe on a node, because its state is known, it cannot run there, or discovery is disabled.
fn needsNoProbe(work: SchedulerState, r: int, h: int): bool {
  let resource = work.resources[r]
  let discovery = get(resource.discovery, h) ?? (if work.nodes[h].isBundleNode then Never else Always)
  let exclusive = resource.exclusive or work.resources[topOf(work, r)].exclusive
  let needsClusterNode = resource.isFenceDevice or resource.remoteNode != None
  if needsClusterNode and not isClusterNode(work.nodes[h]) { return true }
  if work.nodes[h].kind == Guest and connectionTo(work, r) != None { return true }
  let inside = resource.container != None and resource.remoteNode == None
  return
    inside or resource.removed or h in resource.probed or discovery == Never or exclusive and discovery != Exclusive
}

/// Probes a primitive, unless the node is a guest that is stopped or will stop. The resource's start then waits for the
/// container's probe or stop instead.
fn probePrimitive(given: SchedulerState, r: int, h: int): SchedulerState = match containerOf(given, h) {
  None => addProbe(given, r, h)
  Some(c) =>
    if given.resources[c].role == stopped then orderAfterContainerProbe(given, c, topOf(given, r))
    else if guestWillStop(given, c, h) then orderTasks(given, c, Stop, topOf(given, r), Start, { After })
    else addProbe(given, r, h)
}

/// Orders the start of `r` after the probe of a container whose state on its assigned node is unknown.
fn orderAfterContainerProbe(
  work: SchedulerState,
  container: int,
  r: int
): SchedulerState = match work.resources[container].assignedNode {
  Some(h) where h not in work.resources[container].probed => orderTasks(work, container, Monitor, r, Start, { After })
  _ => work
}

/// Whether the guest node `h` will stop in this transition, because it or its container `c` fails, stops or moves.
fn guestWillStop(work: SchedulerState, c: int, h: int): bool {
  let container = work.resources[c]
  let moves = match container.assignedNode {
    Some(at) => container.role > stopped and not at in container.active
    None => false
  }
  return work.nodes[h].needsReset or work.nodes[h].unclean or container.failed or container.nextRole == stopped or moves
}

/// Creates a probe, and orders it before the start and reload of the resource or its clone. An unrunnable probe blocks the start,
/// unless the resource or clone is already active.
fn addProbe(given: SchedulerState, r: int, h: int): SchedulerState {
  let made = ensureAction(given, r, taskKey(Monitor), Some(h), false)
  var work = orderAfterUnfencing(made.work, r, made.action, After)
  if work.actions[made.action].optional { work.actions[made.action].optional := false }
  let top = topOf(work, r)
  let toStart = if work.resources[top].variant == Clone then top else r
  let orderFlags: set<OrderingFlag> =
    if work.actions[made.action].runnable or work.resources[toStart].active != [] then { After }
    else { After, UnrunnableFirstBlocks }
  work := addOrdering(work, OneAction(made.action), ByKey(toStart, taskKey(Start)), orderFlags)
  if work.resources[toStart].active == [] { return work }
  for a in findActions(work, toStart, taskKey(Reload), None) {
    work := relate(work, made.action, a, { After })
  }
  return work
}
