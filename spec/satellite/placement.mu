/// Chooses a parent for a satellite. The choice is deterministic, so all parents agree on it.

/// The capacity of a parent that has no limit.
const unlimited: int = 1_000_000

/// For each parent, the number of satellites assigned to it, and its limit.
type ParentLoads as "Room" = { load: map<Node, int>, capacity: map<Node, int> }

/// A parent's utilisation with `more` further satellites, in millionths of its capacity.
fn utilisation(loads: ParentLoads, parent: Node, more: int): int =
  (loads.load[parent] + more) * unlimited div loads.capacity[parent]

/// The parents that have free capacity.
fn withFreeCapacity(loads: ParentLoads, among: set<Node>): set<Node> =
  { p for p in among where loads.load[p] < loads.capacity[p] }

/// Among the parents with free capacity: the most preferred, or else the least utilised, with ties going to the lowest id.
fn chooseParent(loads: ParentLoads, among: set<Node>, prefers: list<Node>): Node? {
  let free = withFreeCapacity(loads, among)
  return first([p for p in prefers where p in free] + [p for p in free by utilisation(loads, p, 1)])
}

/// The parent to which a satellite should move from `holder`, if any. It moves if `holder` is not eligible or is over capacity, or if a
/// more preferred parent is available. If `holder` is not a preferred parent, it also moves to one that would still be less utilised.
fn betterParent(loads: ParentLoads, among: set<Node>, prefers: list<Node>, holder: Node): Node? {
  let others = among - { holder }
  return match chooseParent(loads, others, prefers) {
    None => None
    Some(p) where holder not in among or loads.load[holder] > loads.capacity[holder] => Some(p)
    Some(p) where p in toSet(before(prefers, holder)) => Some(p)
    Some(p) where holder not in toSet(prefers) and utilisation(loads, p, 1) < utilisation(loads, holder, 0) => Some(p)
    _ => None
  }
}
