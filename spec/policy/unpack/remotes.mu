/// The state of Pacemaker Remote nodes, which follows from that of their connection resource (ocf:pacemaker:remote) and, for a
/// guest node, its container. This file also marks nodes of any kind as unclean, and decides whether they can be fenced
/// (fence-remote-without-quorum).

use policy/actions/causes: Cause
use policy/assign/node-scores: preferOne
use policy/scores: infinity
use policy/state: Host, Options, Resource, Work, allNamed, started, stopped
use policy/values: merged, nobody, truth, word

/// The resource that runs a guest node, or None for other nodes.
fn containerOf(work: Work, h: int): int? = match work.hosts[h].connection {
  Some(r) => work.resources[r].container
  None => None
}

/// Whether actions can run on a node: it is online, or it is a guest that needs no reset and so comes up with its container.
fn reachable(h: Host): bool = h.online or h.reach == Guest and not h.renewed

// ---------------------------------------------------------------- unpacking their state

/// Whether the history of a remote or guest node can be read yet: its connection, and any container, must be known to be started.
/// With shutdown locks, a remote node's history is always read.
fn legible(work: Work, h: int): bool = match work.hosts[h].connection {
  None => false
  Some(r) => match work.resources[r].container {
    Some(c) => work.resources[r].role == started and work.resources[c].role == started
    None => work.resources[r].role == started or work.options.shutdownLock != None
  }
}

/// Updates a node's state from that of its connection.
fn reached(given: Work, h: int): Work = match given.hosts[h].connection {
  None => given
  Some(r) => withHost(given, h, byConnection(given, given.hosts[h], given.resources[r]))
}

/// A node is online if its connection is started, and neither that nor its container has failed or stopped. A guest needs a reset
/// if its container has failed or its connection runs on a lost node.
fn byConnection(work: Work, node: Host, connection: Resource): Host {
  let up = connection.role == started
  let seen = node with { online: node.online or up, shutdown: node.shutdown or up and connection.next == stopped }
  let inside = match connection.container {
    Some(c) => [work.resources[c]]
    None => []
  }
  if exists c in inside: c.failed { return seen with { online: false, renewed: true } }
  if connection.failed { return seen with { online: false } }
  if connection.role == stopped or exists c in inside: c.role == stopped {
    return seen with { online: false, renewed: false }
  }
  let lost =
    inside != []
      and size(connection.active) == 1
      and forall n in connection.active: work.hosts[n].unclean and not work.hosts[n].online
  return if lost then seen with { online: false, renewed: true } else seen
}

/// Marks a remote or guest node as seen, and applies its attributes. An unmanaged connection puts the node in maintenance.
fn heard(given: Work, h: int): Work {
  let node = given.hosts[h]
  let managed = match node.connection {
    Some(r) => given.resources[r].managed
    None => true
  }
  let clean = if node.renewed then node else node with { unclean: false, heard: true }
  return withHost(
    given,
    h,
    clean with {
      shutdown: node.shutdown or word(node.attributes, "shutdown", "0") != "0",
      standby: truth(node.attributes, "standby", false),
      maintained: word(node.attributes, "#maintained", "0") > "0",
      maintenance: truth(node.attributes, "maintenance", false) or not managed
    }
  )
}

fn withHost(inout work: Work, h: int, node: Host) { work.hosts[h] := node }

/// Stops the connections of nodes that are shutting down, and sets the state of the nodes whose history was `unread`.
fn withConnections(given: Work, unread: list<int>): Work {
  var work = given
  for h in indices(given.hosts) {
    if work.hosts[h].connection is Some(r) {
      if work.hosts[h].shutdown { work.resources[r].next := stopped }
      if h in unread { work := reached(unheard(work, h), h) }
    }
  }
  return work
}

/// Discards a node's transient attributes, promotion scores and fail counts.
fn unheard(inout work: Work, h: int) {
  let node = work.cib.nodes[h]
  work.cib.nodes[h] := node with { promotions: [], failures: [] }
  work.hosts[h].attributes := merged(node.permanent, nobody)
}

/// Recognises a guest node that was removed from the configuration, once both its connection and its container exist as
/// resources.
fn withFormerGuests(given: Work): Work {
  var work = given
  for h in [
    h
    for h in indices(given.hosts)
    where given.hosts[h].reach == Remote and given.hosts[h].connection != None
  ] {
    let r = given.hosts[h].connection ?? 0
    for name in [name for name, v in given.hosts[h].attributes where v.text == "#launcher"] {
      for c in take(allNamed(work, name), 1) {
        work.hosts[h].reach := Guest
        work.resources[r].container := Some(c)
        work.resources[c].contents := append(work.resources[c].contents, r)
      }
    }
  }
  return work
}

// ---------------------------------------------------------------- fencing

/// Marks a node as unclean, so that it is fenced. For a guest node, its managed container is marked as failed instead.
fn lost(given: Work, h: int, cause: Cause): Work {
  var work = given
  match containerOf(given, h) {
    Some(c) => {
      let container = work.resources[c]
      if not container.failed and container.managed {
        work.hosts[h].renewed := true
        work.resources[c].failed := true
        work.resources[c].stops := true
      }
    }
    None => {
      let node = work.hosts[h]
      if node.cause == None and (node.reach == Remote or not node.unclean) {
        work.hosts[h].cause := Some(cause)
        work.losses := append(work.losses, h)
      }
      work.hosts[h].unclean := true
      if work.hosts[h].reach == Remote { work.hosts[h].renewed := true }
    }
  }
  return work
}

/// Whether a node can be fenced. A guest can if each node that runs its container is online or can be fenced.
fn mayFence(work: Work, h: int): bool = match containerOf(work, h) {
  Some(c) => forall n in work.resources[c].active: work.hosts[n].online or byDevice(work, work.options, n)
  None => byDevice(work, work.options, h)
}

/// Whether a fence device may fence a node. Without quorum, unless no-quorum-policy=ignore, only online nodes may be fenced. A
/// remote node also needs fence-remote-without-quorum, or all allowed nodes of its connection online, since another partition may
/// have connected to it.
fn byDevice(work: Work, options: Options, h: int): bool {
  if not options.fencing or not options.devices { return false }
  if options.quorate or options.policy == Ignore { return true }
  return
    work.hosts[h].online
      and match work.hosts[h].connection {
        Some(r) =>
          options.fencesRemote
            or forall n in indices(work.hosts): work.resources[r].scores[n] == None or work.hosts[n].online
        None => true
      }
}

// ---------------------------------------------------------------- assigning connections

/// Bans a resource from remote, guest and satellite nodes. Only cluster nodes can run connections and fence devices.
fn onRing(given: Work, r: int): Work {
  var work = given
  for h in indices(given.hosts) {
    if (given.hosts[h].connection != None or "#satellite" in given.hosts[h].attributes)
      and given.resources[r].scores[h] != None {
      preferOne(work, r, h, -infinity, "it has to run on the ring")
    }
  }
  return work
}

/// After a connection is assigned, marks its node as online, or as shutting down if the connection will not run.
fn connected(given: Work, r: int): Work = match given.resources[r].connects {
  None => given
  Some(h) => withHost(given, h, expected(given.hosts[h], given.resources[r]))
}

fn expected(node: Host, connection: Resource): Host =
  if connection.place == None or connection.next == stopped then node with { shutdown: true }
  else node with { online: true, unclean: node.unclean and node.heard }
