/// Single calls of a fence device: which device fits a target, which action its agent gets, and its delay, retries and success.
/// `cluster/fence-levels` decides which calls are made. Times are in milliseconds.

use policy/ocf: exitOk
use cluster/fence-levels: Device, Level
use policy/cib: Cib, ResourceEntry
use policy/values: emptyContext, merged

/// A device's meta-attribute `provides`, which it may inherit from its group, its clone or rsc_defaults.
fn providedBy(cib: Cib, device: ResourceEntry): text? {
  let context = emptyContext with { class: device.class, provider: device.provider, type: device.type }
  var meta = merged(device.meta, context)
  var ancestor = device.parent
  while ancestor != None limit 10 {
    meta := merged(cib.resources[ancestor ?? 0].meta, context) + meta
    ancestor := cib.resources[ancestor ?? 0].parent
  }
  return if get(merged(cib.resourceDefaults, context) + meta, "provides") is Some(given) then Some(given.text) else None
}

/// A device's parameters, with node names and `check` in lower case.
///
/// - `check`: `pcmk_host_check`.
/// - `hosts`: the nodes of `pcmk_host_list` and `pcmk_host_map`; `None` if neither is set.
/// - `plugs`: the values of `plug`, and of the parameter that `pcmk_host_argument` names.
/// - `argument`: `pcmk_host_argument`.
/// - `provides`: the meta-attribute of that name.
/// - `remapped`: the result of `remappedActions`.
/// - `onTimeout`: `pcmk_on_timeout`.
/// - `ownTime`: as in `Device`.
type DeviceSettings = {
  name: text,
  check: text?,
  hosts: set<text>?,
  plugs: set<text>,
  argument: text? = None,
  provides: text?,
  remapped: map<text, text>? = None,
  onTimeout: int? = None,
  ownTime: int? = None
}

/// The `actions` in an agent's metadata, and those of them that it marks as `automatic` or `on_target`. It declares the `parameters`.
type Abilities = { actions: set<text>, automatic: set<text>, onTarget: set<text>, parameters: set<text> }

/// Whether a device switches the same machine whatever the target: it has a fixed plug, or its agent has only an address, as for IPMI.
fn isFixed(settings: DeviceSettings, parameters: set<text>): bool =
  settings.plugs - { "", "dynamic" } != {}
    or "port_as_ip" in parameters
    or parameters != {} and not parameters meets { "plug", "port", "nodename", "nodeid", settings.argument ?? "port" }

/// Whether such a device fails to say which of the nodes in `names` that machine is. It would report success for any of them.
fn isUnassigned(settings: DeviceSettings, abilities: Abilities, names: set<text>): bool =
  size(names) > 1
    and isFixed(settings, abilities.parameters)
    and settings.hosts == None
    and settings.check != Some("none")
    and not settings.plugs meets names

/// Whether one of these levels, which match a target, names both that target and the device.
fn isAssignedBy(levels: list<Level>, device: text): bool = exists l in levels: l.byName and device in l.devices

/// The values of `pcmk_ACTION_action` by action, completed from the obsolete parameter `action` as in Pacemaker.
fn remappedActions(explicit: map<text, text>, action: text): map<text, text> =
  if action == "" or action == "reboot" then explicit else { "reboot": action, "off": action } + explicit

fn withAbilities(device: Device, abilities: Abilities): Device =
  device with {
    actions: Some(abilities.actions),
    automatic: "on" in abilities.automatic,
    onTarget: Some(abilities.onTarget)
  }

/// Describes a device for one target. `names` are those of all nodes, and `actions` those in the agent's metadata.
fn deviceFor(settings: DeviceSettings, target: text, names: set<text>, actions: set<text>?): Device =
  Device(
    name: settings.name,
    check: settings.check,
    listed: match settings.hosts {
      Some(hosts) => Some(target in hosts)
      None => None
    },
    actions: actions,
    elsewhere: settings.plugs meets names - { target },
    unfences: settings.provides == Some("unfencing"),
    remapped: settings.remapped,
    onTimeout: settings.onTimeout,
    ownTime: settings.ownTime
  )

/// Whether an action only asks if the device knows the target.
fn isQuery(action: text): bool = action == "list" or action == "status"

/// The agent's name for an action. Any unknown value of `stonith-action` means a reboot.
fn agentActionOf(action: text): text =
  if action in { "off", "on" } or isQuery(action) then action else if action == "poweroff" then "off" else "reboot"

/// An agent that cannot reboot switches the node off. `canReboot` is `None` if its metadata could not be read.
fn supportedAction(action: text, canReboot: bool?): text =
  if action == "reboot" and canReboot == Some(false) then "off" else action

/// The runtime draws the delay from this range.
type DelayRange = { least: int, most: int }

/// The delay before a node is fenced: `pcmk_delay_base`, extended at random up to `pcmk_delay_max`. It keeps two nodes from fencing each
/// other at the same time.
fn delayRange(action: text, base: int?, maximum: int?): DelayRange {
  let least = base ?? 0
  let most = maximum ?? 0
  if action == "on" or isQuery(action) { return DelayRange(least: 0, most: 0) }
  if most > least { return DelayRange(least: least, most: most) }
  let fixed = if most > 0 then most else least
  return DelayRange(least: fixed, most: fixed)
}

/// Whether an agent's exit code means success. `status` exits with 2 for a plug that is off.
fn isSuccessfulExit(action: text, code: int): bool = code == exitOk or action == "status" and code == exitPoweredOff
const exitPoweredOff: int = 2

/// A call of `on` starts within this time of its proposal, or not at all (see `cluster/fencer/consent`).
const consentLasts: duration = 10s

const defaultAttempts: int = 2
const retryDelay: duration = 1s

/// Whether a failed attempt is repeated: up to `pcmk_ACTION_retries` attempts in all, while over 30 % of the timeout is left.
fn mayRetry(attempt: int, attempts: int?, elapsed: int, timeout: int): bool =
  attempt < attempts ?? defaultAttempts and 10 * elapsed < 7 * timeout
