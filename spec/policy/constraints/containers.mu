/// Implicit constraints for a resource that runs inside another (the `container` meta-attribute, guest nodes and bundles). It is
/// colocated with its container, starts after it and stops before it. If the container provides a guest node, the resource is
/// restricted to that node instead.

use policy/actions/actions: orderTasks
use policy/constraints/colocations: pulled, together
use policy/assign/node-scores: preferOne
use policy/unpack/remotes: onRing
use policy/scores: infinity
use policy/state: Work

/// The connection resource that `r` is or contains, if any.
fn connectionTo(work: Work, r: int): int? =
  if work.resources[r].connects != None then Some(r)
  else first([c for c in work.resources[r].contents where work.resources[c].connects != None])

/// Adds the constraints between `r` and its container.
fn insideOf(given: Work, r: int, container: int): Work {
  if given.resources[r].connects != None {
    // Probe the container before stopping the connection: if the container is running, recovery may be unnecessary.
    let bundled = given.resources[r].bundle != None
    let work = orderTasks(if bundled then given else onRing(given, container), container, Monitor, r, Stop, { After })
    // A bundle's container may run on a remote node, which cannot host a connection, so that colocation is not mandatory.
    return beside(work, r, container, if bundled then 10_000 else infinity)
  }
  return match connectionTo(given, container) {
    Some(c) => onNodeOf(given, r, c)
    None => beside(given, r, container, infinity)
  }
}

/// Bans a resource from all nodes except that of `connection`.
fn onNodeOf(given: Work, r: int, connection: int): Work {
  var work = given
  for h in indices(given.hosts) {
    if given.hosts[h].connection != Some(connection) and given.resources[r].scores[h] != None {
      preferOne(work, r, h, -infinity, "it runs inside of another node")
    }
  }
  return work
}

/// Orders and colocates a resource with its container.
fn beside(inout work: Work, r: int, container: int, colocationScore: int) {
  work := orderTasks(work, container, Start, r, Start, { Implies, Blocks })
  work := orderTasks(work, r, Stop, container, Stop, { Implied })
  pulled(work, together("it runs inside", r, container) with { score: colocationScore })
}
