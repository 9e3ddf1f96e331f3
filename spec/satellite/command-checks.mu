/// Validates an operator's commands for satellites.

use satellite/satellite: SatelliteCommand
use satellite/placement: ParentLoads, withFreeCapacity
use satellite/messages: SatelliteEntry, parentOf

/// The reason to refuse a command, if any. `present` lists the parents on this ring, including those without capacity.
fn refusalOf(
  command: SatelliteCommand,
  known: map<Node, SatelliteEntry>,
  loads: ParentLoads,
  drained: set<Node>,
  present: set<Node>
): text? {
  return match command {
    MoveSatellite(s, _) where get(known, s) == None => Some("there is no such satellite")
    MoveSatellite(s, _) where not known[s].owner is Held(_, _) => Some("the satellite has no parent now")
    MoveSatellite(s, p) where parentOf(known[s].owner) == Some(p) => None
    MoveSatellite(_, p) where p not in keys(loads.capacity) => Some("that node is not a parent on this ring")
    MoveSatellite(_, p) where p in drained => Some("that parent is drained")
    MoveSatellite(_, p) where withFreeCapacity(loads, { p }) == {} => Some("that parent is full")
    DrainParent(p) where p not in present => Some("that node is not a parent on this ring")
    DrainParent(p) where keys(loads.capacity) - drained subset { p } => Some("there is no other parent")
    _ => None
  }
}
