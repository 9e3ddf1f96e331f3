/// Schedules probes: a one-time monitor on each online node where a resource's state is unknown, ordered before the resource's
/// start. This implements enable-startup-probes, resource-discovery and the node attribute resource-discovery-enabled.

use policy/actions/actions: act, order, orderTasks, plain, those, tie
use policy/actions/remote-orderings: cutOff
use policy/constraints/containers: connectionTo
use policy/unpack/remotes: containerOf, lost
use policy/unpack/replicas: containers
use policy/unpack/resources: perNode
use policy/state: Bond, Work, isOnRing, placeOf, stopped, topOf
use policy/actions/unfencing: afterUnfencing
use policy/values: truth

/// Schedules all probes, after restoring the instances of clones to their original order. An offline remote node with an
/// unrecoverable connection is marked for fencing.
fn withProbes(inout work: Work) {
  if not work.options.probes { return }
  for r in work.top {
    if work.resources[r].sort == Clone {
      work.resources[r].members := [i for i in work.resources[r].members by i]
    }
  }
  let unprobed = [r for r in work.top where not knownEverywhere(work, r)]
  let done = { r: settledOn(work, r) for r in unprobed }
  for h in indices(work.hosts) {
    if not work.hosts[h].online and cutOff(work, h) { work := lost(work, h, CutOff) }
    if work.hosts[h].online and not work.hosts[h].unclean and not spared(work, h) {
      for r in unprobed {
        if h not in done[r] { work := probe(work, r, h) }
      }
    }
  }
}

/// The nodes on which an anonymous clone of primitives needs no further probe. This avoids searching all instances for each node.
fn settledOn(work: Work, r: int): set<int> {
  let clone = work.resources[r]
  if clone.sort != Clone or clone.unique { return {} }
  var nodes: set<int> = {}
  for i in clone.members {
    if work.resources[i].sort != Primitive { return {} }
    nodes := nodes + work.resources[i].probed
  }
  return { h for h in nodes where not clone.exclusive or get(clone.discovery, h) == Some(Exclusive) }
}

fn knownEverywhere(work: Work, r: int): bool = match work.resources[r].sort {
  Primitive => size(work.resources[r].probed) == size(work.hosts)
  Group => forall m in work.resources[r].members: knownEverywhere(work, m)
  _ => false
}

/// Whether resource-discovery-enabled=false disables probes on a node. It applies to guests, and to remote nodes if fencing is
/// enabled.
fn spared(work: Work, h: int): bool {
  let node = work.hosts[h]
  return
    not isOnRing(node)
      and (node.reach == Guest or work.options.fencing)
      and not truth(node.attributes, "resource-discovery-enabled", true)
}

/// Schedules the probes of a resource and its members on one node.
fn probe(given: Work, r: int, h: int): Work {
  let resource = given.resources[r]
  if resource.sort == Clone and resource.exclusive and get(resource.discovery, h) ?? Always != Exclusive {
    // With exclusive discovery, an unmarked node is removed from the clone's allowed nodes.
    var work = given
    work.resources[r].scores[h] := None
    return work
  }
  if resource.sort == Clone and not resource.unique {
    return probe(given, anyInstance(given, r, h), h)
  }
  if resource.sort == Bundle { return inBundle(given, r, h) }
  if resource.members == [] { return if known(given, r, h) then given else probeIn(given, r, h) }
  var work = given
  for m in resource.members { work := probe(work, m, h) }
  return work
}

fn inBundle(inout work: Work, bundle: int, h: int) {
  for p in work.resources[bundle].replicas {
    if p.address is Some(a) { work := probe(work, a, h) }
    if p.instance is Some(i) and p.host == Some(h) { work := probe(work, i, h) }
    work := apart(probe(work, p.container, h), bundle, p.container, h)
    if p.connection is Some(c) { work := afterContainer(probe(work, c, h), p.container, c, h) }
  }
}

/// If only one replica may run per node, orders the probe of a container before the starts of the others on that node.
fn apart(given: Work, bundle: int, container: int, h: int): Work {
  if perNode(given, bundle) > 1 or those(given, container, plain(Monitor), Some(h)) == [] {
    return given
  }
  var work = given
  for other in containers(given, bundle) {
    if other != container {
      work := orderTasks(work, container, Monitor, other, Start, { After, SameNode })
    }
  }
  return work
}

/// Orders the probe of a replica's connection after the start of its container.
fn afterContainer(given: Work, container: int, connection: int, h: int): Work {
  var work = given
  for a in those(
    given,
    connection,
    plain(Monitor),
    Some(h)
  ) { work := order(work, Any(container, plain(Start)), Done(a), { Unsettled }) }
  return work
}

/// The one instance of an anonymous clone to probe on a node: one already probed there, one assigned there, or the first.
fn anyInstance(work: Work, clone: int, h: int): int {
  let all = work.resources[clone].members
  let seen = first([i for i in all where probedOn(work, i, h)])
  return seen ?? first([i for i in all where placeOf(work, i) == Some(h)]) ?? all[0]
}

fn probedOn(work: Work, r: int, h: int): bool =
  if work.resources[r].members == [] then h in work.resources[r].probed
  else exists m in work.resources[r].members: probedOn(work, m, h)

/// Whether a primitive needs no probe on a node, because its state is known, it cannot run there, or discovery is disabled.
fn known(work: Work, r: int, h: int): bool {
  let resource = work.resources[r]
  let discovery = get(resource.discovery, h) ?? (if work.hosts[h].closed then Never else Always)
  let exclusive = resource.exclusive or work.resources[topOf(work, r)].exclusive
  let needsClusterNode = resource.device or resource.connects != None
  if needsClusterNode and not isOnRing(work.hosts[h]) { return true }
  if work.hosts[h].reach == Guest and connectionTo(work, r) != None { return true }
  let inside = resource.container != None and resource.connects == None
  return
    inside or resource.removed or h in resource.probed or discovery == Never or exclusive and discovery != Exclusive
}

/// Probes a primitive, unless the node is a guest that is stopped or will stop. The resource's start then waits for the
/// container's probe or stop instead.
fn probeIn(given: Work, r: int, h: int): Work = match containerOf(given, h) {
  None => probeOne(given, r, h)
  Some(c) =>
    if given.resources[c].role == stopped then behindProbe(given, c, topOf(given, r))
    else if ends(given, c, h) then orderTasks(given, c, Stop, topOf(given, r), Start, { After })
    else probeOne(given, r, h)
}

/// Orders the start of `r` after the probe of a container whose state on its assigned node is unknown.
fn behindProbe(work: Work, container: int, r: int): Work = match work.resources[container].place {
  Some(h) where h not in work.resources[container].probed => orderTasks(work, container, Monitor, r, Start, { After })
  _ => work
}

/// Whether the guest node `h` will stop in this transition, because it or its container `c` fails, stops or moves.
fn ends(work: Work, c: int, h: int): bool {
  let container = work.resources[c]
  let moves = match container.place {
    Some(at) => container.role > stopped and not at in container.active
    None => false
  }
  return work.hosts[h].renewed or work.hosts[h].unclean or container.failed or container.next == stopped or moves
}

/// Creates a probe, and orders it before the start and reload of the resource or its clone. An unrunnable probe blocks the start,
/// unless the resource or clone is already active.
fn probeOne(given: Work, r: int, h: int): Work {
  let made = act(given, r, plain(Monitor), Some(h), false)
  var work = afterUnfencing(made.work, r, made.action, After)
  if work.actions[made.action].optional { work.actions[made.action].optional := false }
  let top = topOf(work, r)
  let toStart = if work.resources[top].sort == Clone then top else r
  let orderFlags: set<Bond> =
    if work.actions[made.action].runnable or work.resources[toStart].active != [] then { After } else { After, Blocks }
  work := order(work, Done(made.action), Any(toStart, plain(Start)), orderFlags)
  if work.resources[toStart].active == [] { return work }
  for a in those(work, toStart, plain(Reload), None) {
    work := tie(work, made.action, a, { After })
  }
  return work
}
