/// Which nodes may use which fence devices, and which calls of them fence a target.

use cluster/recovery: lineage
use policy/state: Work, stopped

/// What the CIB and its agent say of a device, for one target. `check`: `pcmk_host_check`. `listed`: whether `pcmk_host_list` or
/// `pcmk_host_map` names the target, if there is either. `actions`: those of the agent's metadata, unless asking for it did not end.
/// `elsewhere`: its fixed plug is the name of another node.
type Device = { name: text, check: text?, listed: bool?, actions: set<text>?, elsewhere: bool, unfences: bool }

/// A `fencing-level` whose `selector` matches the target, by its name or otherwise.
type Level = { index: int, selector: text, byName: bool, devices: list<text> }
type Topology = { levels: list<Level>, devices: list<Device> }

/// A level fails with the first of its `required` calls that does. `list` and `status` succeed if the device knows the target.
type Call = { device: text, action: text, required: bool }

/// A device need not be started to be used, but no node uses one that is disabled, or that its locations keep away.
fn usersOf(work: Work, name: text): set<int> {
  let r = first([i for i in indices(work.resources) where work.resources[i].name == name]) ?? 0
  if work.resources[r].target == stopped { return {} }
  let spots = [
    l
    for l in work.locations
    where work.resources[l.resource].entry in lineage(work.cib, work.resources[r].entry)
  ]
  return {
    h
    for h in indices(work.hosts)
    where (work.options.symmetric or exists l in spots: l.scores[h] != None)
      and sum([l.scores[h] ?? 0 for l in spots]) >= 0
  }
}

fn barredOn(
  work: Work,
  host: int
): set<text> = { e.name for e in work.cib.resources where e.class == "stonith" and host not in usersOf(work, e.name) }

/// As `pcmk_host_check` defaults in Pacemaker. An agent whose metadata is not to be had must list the target.
fn checkOf(device: Device): text {
  let actions = device.actions ?? { "list" }
  let usual =
    if device.listed != None then "static-list"
    else if "list" in actions then "dynamic-list"
    else if "status" in actions then "status"
    else "none"
  return device.check ?? usual
}

fn mayReach(
  device: Device
): bool =
  if checkOf(device) == "static-list" then device.listed == Some(true)
  else checkOf(device) in { "dynamic-list", "status", "none" } and not device.elsewhere

fn queriesOf(
  level: list<Device>
): list<Call> = [
  Call(device: d.name, action: if checkOf(d) == "status" then "status" else "list", required: true)
  for d in level
  where checkOf(d) in { "dynamic-list", "status" }
]

/// The lowest first. Without a topology each device is a level. A node is unfenced by all devices that provide it.
fn levelsOf(topology: Topology, action: text): list<list<Device>> {
  let able = [d for d in topology.devices where mayReach(d)]
  let unfencers = [d for d in able where d.unfences]
  if action == "on" and unfencers != [] { return [unfencers] }
  if topology.levels == [] { return [[d] for d in able] }
  let named = { d.name: d for d in able }
  return [
    [named[name] for name in l]
    for l in applicable(topology.levels)
    where l != [] and toSet(l) subset keys(named)
  ]
}

/// Levels of different selectors do not mix: those with the node's name count, else those of the first that matches.
fn applicable(levels: list<Level>): list<list<text>> {
  let selector = first([l.selector for l in levels where l.byName] + [l.selector for l in levels])
  return [l.devices for l in levels where Some(l.selector) == selector by l.index]
}

/// A node with two power supplies survives if they are rebooted in turn: all go off, then on. It is fenced even if it stays off.
fn callsOf(level: list<Device>, action: text): list<Call> {
  if action != "reboot" or size(level) == 1 {
    return [Call(device: d.name, action: action, required: true) for d in level]
  }
  let off = [Call(device: d.name, action: "off", required: true) for d in level]
  return off + [Call(device: d.name, action: "on", required: false) for d in level where not d.unfences]
}
