/// Whether a node can be fenced, by which devices, and who is first when two nodes fence each other.

use survival/situation: Situation, members

/// A device as it acts on one node. `hosts` may use it; one that is not `real` reports success and does nothing. It waits for
/// `delay` ms, and with `random` for some time more.
type Device = { name: text, hosts: set<int>, real: bool, delay: int, random: bool }

/// For each node its levels, in the order in which they are tried; all devices of a level have to succeed. Without a topology
/// each device is a level. With `watchdog` a node that nobody hears resets itself; with `priorities` the busier node is spared longer.
type Fencer = { levels: list<list<list<Device>>>, watchdog: bool, priorities: bool }

/// The first level that succeeds.
fn levelFor(fencer: Fencer, at: Situation, target: int): list<Device>? {
  let up = members(at.cib)
  return first(
    [level for level in fencer.levels[target] where forall d in level: d.name not in at.silent and d.hosts meets up]
  )
}

/// Whether the cluster is told that the node was fenced.
fn confirms(fencer: Fencer, at: Situation, target: int): bool = fencer.watchdog or levelFor(fencer, at, target) != None

/// Whether that is true.
fn kills(fencer: Fencer, at: Situation, target: int): bool = match levelFor(fencer, at, target) {
  Some(level) => exists d in level: d.real
  None => fencer.watchdog
}

/// Whether two nodes that fence each other, each in its own situation, may both succeed.
fn races(fencer: Fencer, one: Situation, other: Situation): bool {
  if size(members(one.cib)) != 1 or size(members(other.cib)) != 1 or fencer.priorities {
    return false
  }
  let there = levelFor(fencer, one, min(members(other.cib))) ?? []
  let back = levelFor(fencer, other, min(members(one.cib))) ?? []
  return
    (exists d in there: d.real)
      and (exists d in back: d.real)
      and (no d in there + back: d.random)
      and sum([d.delay for d in there]) == sum([d.delay for d in back])
}
