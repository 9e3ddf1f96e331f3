/// Fencing in `muster check CIB.xml`: whether a node can be fenced, by which devices, and whether two nodes can fence each other at once.

use survival/situation: ClusterState, members

/// A fence device, as configured for one target. The nodes in `hosts` may use it. A device that is not `real` reports success and does
/// nothing. It waits for `delay` ms, and with `random` for an additional random time.
type Device = { name: text, hosts: set<int>, real: bool, delay: int, random: bool }

/// The fencing topology. `levels` has the levels of each node, in the order in which they are tried. All devices of a level must succeed.
/// Without a topology, each device is a level. With `watchdog`, an isolated node resets itself. With `priorities`, the fencing of the
/// node with the higher resource priority is delayed.
type Fencer = { levels: list<list<list<Device>>>, watchdog: bool, priorities: bool }

/// The first level whose devices all respond and can be used by an online member.
fn levelFor(fencer: Fencer, cluster: ClusterState, target: int): list<Device>? {
  let up = members(cluster.cib)
  return first(
    [
      level
      for level in fencer.levels[target]
      where forall d in level: d.name not in cluster.unresponsive and d.hosts meets up
    ]
  )
}

/// Whether the fencing of the node is reported as successful.
fn confirms(fencer: Fencer, cluster: ClusterState, target: int): bool =
  fencer.watchdog or levelFor(fencer, cluster, target) != None

/// Whether fencing really stops the node.
fn kills(fencer: Fencer, cluster: ClusterState, target: int): bool = match levelFor(fencer, cluster, target) {
  Some(level) => exists d in level: d.real
  None => fencer.watchdog
}

/// Whether two nodes that fence each other may both succeed. `one` and `other` are their views of the cluster.
fn races(fencer: Fencer, one: ClusterState, other: ClusterState): bool {
  if size(members(one.cib)) != 1 or size(members(other.cib)) != 1 or fencer.priorities {
    return false
  }
  let forward = levelFor(fencer, one, min(members(other.cib))) ?? []
  let backward = levelFor(fencer, other, min(members(one.cib))) ?? []
  return
    (exists d in forward: d.real)
      and (exists d in backward: d.real)
      and (no d in forward + backward: d.random)
      and sum([d.delay for d in forward]) == sum([d.delay for d in backward])
}
