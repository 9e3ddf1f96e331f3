/// Fencing topology: which nodes may use each fence device, and which sequences of device calls fence a target.

use cluster/recovery: lineage
use policy/state: SchedulerState, stopped

/// A fence device, as the CIB and its agent describe it for one target.
///
/// - `check`: `pcmk_host_check`.
/// - `listed`: whether `pcmk_host_list` or `pcmk_host_map` names the target; `None` if neither is set.
/// - `actions`: the actions in the agent's metadata; `None` if the metadata call did not complete.
/// - `elsewhere`: its `plug` or `port` parameter (or the one named by `pcmk_host_argument`) names a node other than the target, or
///   it can switch only one machine and nothing says which (see `isUnassigned`).
/// - `unfences`: it provides unfencing.
/// - `automatic`: the metadata marks `on` as `automatic`, as that of a storage switch does.
/// - `onTarget`: the actions that the metadata marks as `on_target`.
/// - `remapped`: the values of `pcmk_ACTION_action`, by action.
/// - `onTimeout`: `pcmk_on_timeout`, in milliseconds.
/// - `ownTime`: the longest of its `pcmk_ACTION_timeout` values plus its longest delay, in milliseconds. Only deadlines read it.
type Device = {
  name: text,
  check: text?,
  listed: bool?,
  actions: set<text>?,
  elsewhere: bool,
  unfences: bool,
  automatic: bool = false,
  onTarget: set<text>? = None,
  remapped: map<text, text>? = None,
  onTimeout: int? = None,
  ownTime: int? = None
}

/// A `fencing-level` whose `selector` matches the target. `byName`: it matches by the node's exact name.
type Level = { index: int, selector: text, byName: bool, devices: list<text> }
type Topology = { levels: list<Level>, devices: list<Device> }

/// One call of a fence agent. A level fails as soon as a `required` call fails. `list` and `status` succeed if the device knows the
/// target.
type Call = { device: text, action: text, required: bool }

/// The hosts that may use a device. It need not be started, but it must not be disabled, and location constraints must allow the host.
fn usersOf(work: SchedulerState, name: text): set<int> {
  let r = first([i for i in indices(work.resources) where work.resources[i].name == name]) ?? 0
  if work.resources[r].targetRole == stopped { return {} }
  let locations = [
    l
    for l in work.locations
    where work.resources[l.resource].entry in lineage(work.cib, work.resources[r].entry)
  ]
  return {
    h
    for h in indices(work.nodes)
    where (work.options.symmetric or exists l in locations: l.scores[h] != None)
      and sum([l.scores[h] ?? 0 for l in locations]) >= 0
  }
}

/// The devices that a host may not use.
fn barredOn(work: SchedulerState, host: int): set<text> =
  { e.name for e in work.cib.resources where e.class == "stonith" and host not in usersOf(work, e.name) }

/// Whether the device only isolates a node, which keeps running. Nothing but unfencing may switch it on again.
fn isFabric(device: Device): bool = device.unfences or device.automatic

fn declares(device: Device, action: text): bool = action in device.actions ?? {}
/// An agent without metadata may have any action.
fn maySupport(device: Device, action: text): bool = size(device.actions ?? {}) == 0 or declares(device, action)

/// Whether only the target itself may make this call. An agent that cannot reboot gets `off` instead.
fn needsTarget(device: Device, action: text): bool {
  let restricted: set<text> = device.onTarget ?? {}
  let switchesOff = action == "poweroff" or action == "reboot" and not maySupport(device, action)
  return action != "list" and action != "status" and action in restricted or switchesOff and "off" in restricted
}

/// Whether a reboot through several devices ends with `on` for this one. Without metadata it may be a fabric device, and stays off.
fn isRestored(device: Device): bool {
  let remapped: map<text, text> = device.remapped ?? {}
  return
    declares(device, "on")
      and not isFabric(device)
      and not needsTarget(device, "on")
      and get(remapped, "reboot") != Some("off")
}

/// The device's `pcmk_host_check`, with Pacemaker's default. An agent without metadata is assumed to support `list`.
fn checkOf(device: Device): text {
  let actions = device.actions ?? { "list" }
  let usual =
    if device.listed != None then "static-list"
    else if "list" in actions then "dynamic-list"
    else if "status" in actions then "status"
    else "none"
  return device.check ?? usual
}

/// Whether the device may be able to fence the target, as far as is known without calling it.
fn mayReach(device: Device): bool =
  if checkOf(device) == "static-list" then device.listed == Some(true)
  else checkOf(device) in { "dynamic-list", "status", "none" } and not device.elsewhere

/// The calls that ask the devices of a level whether they can fence the target.
fn queriesOf(level: list<Device>): list<Call> =
  [
    Call(device: d.name, action: if checkOf(d) == "status" then "status" else "list", required: true)
    for d in level
    where checkOf(d) in { "dynamic-list", "status" }
  ]

/// Whether a device that has never answered `list` is asked for the target's `status` instead.
fn fallsBackOnStatus(device: Device): bool = device.check == None and maySupport(device, "status")

fn ableTo(topology: Topology, action: text): list<Device> =
  [d for d in topology.devices where mayReach(d) and (action != "on" or maySupport(d, "on"))]

/// The devices that have to unfence the target.
fn unfencersOf(topology: Topology): list<Device> = [d for d in ableTo(topology, "on") where isFabric(d)]

/// The usable levels, lowest first. A running node needs no power, so its unfencing uses only the fabric devices, if there are any.
fn levelsOf(topology: Topology, action: text): list<list<Device>> =
  if action == "on" and unfencersOf(topology) != [] then [unfencersOf(topology)] else configuredLevels(topology, action)

/// The levels for an operator's unfencing, which also restores the power: each is followed by the remaining fabric devices.
fn restoringLevelsOf(topology: Topology): list<list<Device>> =
  [l + [d for d in unfencersOf(topology) where d not in l] for l in configuredLevels(topology, "on")]

/// Without a topology, each device is its own level.
fn configuredLevels(topology: Topology, action: text): list<list<Device>> {
  let able = ableTo(topology, action)
  if topology.levels == [] { return [[d] for d in able] }
  let named = { d.name: d for d in able }
  return [
    [named[name] for name in l]
    for l in applicable(topology.levels)
    where l != [] and toSet(l) subset keys(named)
  ]
}

/// Levels with different selectors are not combined. Those that name the node are used, or else those of the first matching selector.
fn applicable(levels: list<Level>): list<list<text>> {
  let selector = first([l.selector for l in levels where l.byName] + [l.selector for l in levels])
  return [l.devices for l in levels where Some(l.selector) == selector by l.index]
}

/// The calls of one level. A reboot with several devices becomes off on all, then on, because a node with two power supplies would
/// survive their reboots in turn. The node counts as fenced even if it is not switched on again.
fn callsOf(level: list<Device>, action: text): list<Call> {
  if action != "reboot" or size(level) == 1 {
    return [Call(device: d.name, action: action, required: true) for d in level]
  }
  let off = [Call(device: d.name, action: "off", required: true) for d in level]
  return off + [Call(device: d.name, action: "on", required: false) for d in level where isRestored(d)]
}
