/// Implicit constraints for a resource that runs inside another (the `container` meta-attribute, guest nodes and bundles). It is
/// colocated with its container, starts after it and stops before it. If the container provides a guest node, any resource
/// other than the guest's connection is restricted to that node instead.

use policy/actions/actions: orderTasks
use policy/constraints/colocations: addColocation, mandatoryColocation
use policy/assign/node-scores: addNodeScore
use policy/unpack/remotes: banFromRemoteNodes
use policy/scores: infinity
use policy/state: SchedulerState

/// The connection resource that `r` is or contains, if any.
fn connectionTo(work: SchedulerState, r: int): int? =
  if work.resources[r].remoteNode != None then Some(r)
  else first([c for c in work.resources[r].contents where work.resources[c].remoteNode != None])

/// Adds the constraints between `r` and its container.
fn addContainerConstraints(given: SchedulerState, r: int, container: int): SchedulerState {
  if given.resources[r].remoteNode != None {
    // Probe the container before stopping the connection: if the container is running, recovery may be unnecessary.
    let bundled = given.resources[r].bundle != None
    let work = orderTasks(
      if bundled then given else banFromRemoteNodes(given, container),
      container,
      Monitor,
      r,
      Stop,
      { After }
    )
    // A bundle's container may run on a remote node, which cannot host a connection, so that colocation is not mandatory.
    return colocateWithContainer(work, r, container, if bundled then 10_000 else infinity)
  }
  return match connectionTo(given, container) {
    Some(c) => restrictToGuestNode(given, r, c)
    None => colocateWithContainer(given, r, container, infinity)
  }
}

/// Bans a resource from all nodes except that of `connection`.
fn restrictToGuestNode(given: SchedulerState, r: int, connection: int): SchedulerState {
  var work = given
  for h in indices(given.nodes) {
    if given.nodes[h].connection != Some(connection) and given.resources[r].scores[h] != None {
      addNodeScore(work, r, h, -infinity, "it runs inside of another node")
    }
  }
  return work
}

/// Orders and colocates a resource with its container.
fn colocateWithContainer(inout work: SchedulerState, r: int, container: int, colocationScore: int) {
  work := orderTasks(work, container, Start, r, Start, { FirstImpliesThen, UnrunnableFirstBlocks })
  work := orderTasks(work, r, Stop, container, Stop, { ThenImpliesFirst })
  addColocation(work, mandatoryColocation("it runs inside", r, container) with { score: colocationScore })
}
