// Written by `npm run gen` from spec/cluster/fence-devices.mu. Do not edit.

import { alter, among, emptySet, get, given, has, includes, meets, merge, size, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { type List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import type { Device, Level } from '../cluster/fence-levels.ts'
import type { Cib, ResourceEntry } from '../policy/cib.ts'
import { exitOk } from '../policy/ocf.ts'
import { type Value, emptyContext, merged } from '../policy/values.ts'

/**
 * Single calls of a fence device: which device fits a target, which action its agent gets, and its delay, retries and success.
 * `cluster/fence-levels` decides which calls are made. Times are in milliseconds.
 */

const file = 'spec/cluster/fence-devices.mu'
const { int, itemAt, round } = partialOps(file)

/**
 * A device's parameters, with node names and `check` in lower case.
 *
 * - `check`: `pcmk_host_check`.
 * - `hosts`: the nodes of `pcmk_host_list` and `pcmk_host_map`; `None` if neither is set.
 * - `plugs`: the values of `plug`, and of the parameter that `pcmk_host_argument` names.
 * - `argument`: `pcmk_host_argument`.
 * - `provides`: the meta-attribute of that name.
 * - `remapped`: the result of `remappedActions`.
 * - `onTimeout`: `pcmk_on_timeout`.
 * - `ownTime`: as in `Device`.
 */
export type DeviceSettings = Rec & {
  readonly name: string
  readonly check: string | null
  readonly hosts: SortedSet<string> | null
  readonly plugs: SortedSet<string>
  readonly argument: string | null
  readonly provides: string | null
  readonly remapped: SortedMap<string, string> | null
  readonly onTimeout: number | null
  readonly ownTime: number | null
}

/**
 * The `actions` in an agent's metadata, and those of them that it marks as `automatic` or `on_target`. It declares the `parameters`.
 */
export type Abilities = Rec & {
  readonly actions: SortedSet<string>
  readonly automatic: SortedSet<string>
  readonly onTarget: SortedSet<string>
  readonly parameters: SortedSet<string>
}

/** The runtime draws the delay from this range. */
export type DelayRange = Rec & { readonly least: number; readonly most: number }

export const DeviceSettingsShape: RecordShape = {
  kind: 'record',
  name: 'DeviceSettings',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'check', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'hosts', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'text' } } } },
    { name: 'plugs', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'argument', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'provides', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'remapped', shape: { kind: 'option', of: { kind: 'map', key: { kind: 'text' }, of: { kind: 'text' } } } },
    { name: 'onTimeout', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'ownTime', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const AbilitiesShape: RecordShape = {
  kind: 'record',
  name: 'Abilities',
  tag: false,
  fields: [
    { name: 'actions', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'automatic', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'onTarget', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'parameters', shape: { kind: 'set', of: { kind: 'text' } } },
  ],
}

export const DelayRangeShape: RecordShape = {
  kind: 'record',
  name: 'DelayRange',
  tag: false,
  fields: [{ name: 'least', shape: { kind: 'int' } }, { name: 'most', shape: { kind: 'int' } }],
}

const Device$ = maker<Device>(
  'name',
  'check',
  'listed',
  'actions',
  'elsewhere',
  'unfences',
  'automatic',
  'onTarget',
  'remapped',
  'onTimeout',
  'ownTime',
)
const DelayRange$ = maker<DelayRange>('least', 'most')

export const exitPoweredOff: number = 2

/** A call of `on` starts within this time of its proposal, or not at all (see `cluster/fencer/consent`). */
export const consentLasts: number = 10000

export const defaultAttempts: number = 2

export const retryDelay: number = 1000

/** A device's meta-attribute `provides`, which it may inherit from its group, its clone or rsc_defaults. */
export function providedBy(cib: Cib, device: ResourceEntry): string | null {
  const context = alter(emptyContext, { class: device.class, provider: device.provider, type: device.type })
  let meta: SortedMap<string, Value> = merged(device.meta, context)
  let ancestor: number | null = device.parent
  for (let turn = 0; ancestor !== null; turn++) {
    round(turn, 10, '14:3')
    meta = merge(merged(itemAt(cib.resources, ancestor ?? 0, '15:20').meta, context), meta)
    ancestor = itemAt(cib.resources, ancestor ?? 0, '16:17').parent
  }
  const given2 = get(merge(merged(cib.resourceDefaults, context), meta), 'provides')
  if (given2 !== null) return given2.text
  return null
}

/**
 * Whether a device switches the same machine whatever the target: it has a fixed plug, or its agent has only an address, as for IPMI.
 */
export function isFixed(settings: DeviceSettings, parameters: SortedSet<string>): boolean {
  return size(without(settings.plugs, setOf<string>(['', 'dynamic']))) !== 0 ||
    has(parameters, 'port_as_ip') ||
    size(parameters) !== 0 &&
      !meets(parameters, setOf<string>(['plug', 'port', 'nodename', 'nodeid', settings.argument ?? 'port']))
}

/**
 * Whether such a device fails to say which of the nodes in `names` that machine is. It would report success for any of them.
 */
export function isUnassigned(settings: DeviceSettings, abilities: Abilities, names: SortedSet<string>): boolean {
  return size(names) > 1 &&
    isFixed(settings, abilities.parameters) &&
    settings.hosts === null &&
    settings.check !== 'none' &&
    !meets(settings.plugs, names)
}

/** Whether one of these levels, which match a target, names both that target and the device. */
export function isAssignedBy(levels: List<Level>, device: string): boolean {
  return levels.items.some(l => l.byName && includes(l.devices, device))
}

/** The values of `pcmk_ACTION_action` by action, completed from the obsolete parameter `action` as in Pacemaker. */
export function remappedActions(explicit: SortedMap<string, string>, action: string): SortedMap<string, string> {
  return action === '' || action === 'reboot'
    ? explicit
    : merge(mapOf<string, string>([['reboot', action], ['off', action]]), explicit)
}

export function withAbilities(device: Device, abilities: Abilities): Device {
  return alter(device, {
    actions: abilities.actions,
    automatic: has(abilities.automatic, 'on'),
    onTarget: abilities.onTarget,
  })
}

/**
 * Describes a device for one target. `names` are those of all nodes, and `actions` those in the agent's metadata.
 */
export function deviceFor(
  settings: DeviceSettings,
  target: string,
  names: SortedSet<string>,
  actions: SortedSet<string> | null,
): Device {
  return Device$({
    name: settings.name,
    check: settings.check,
    listed: given(settings.hosts, it => it !== null ? has(it, target) : null),
    actions,
    elsewhere: meets(settings.plugs, without(names, setOf<string>([target]))),
    unfences: settings.provides === 'unfencing',
    automatic: false,
    onTarget: null,
    remapped: settings.remapped,
    onTimeout: settings.onTimeout,
    ownTime: settings.ownTime,
  })
}

/** Whether an action only asks if the device knows the target. */
export function isQuery(action: string): boolean {
  return action === 'list' || action === 'status'
}

/** The agent's name for an action. Any unknown value of `stonith-action` means a reboot. */
export function agentActionOf(action: string): string {
  return among<string>(action, 'off', 'on') || isQuery(action) ? action : action === 'poweroff' ? 'off' : 'reboot'
}

/** An agent that cannot reboot switches the node off. `canReboot` is `None` if its metadata could not be read. */
export function supportedAction(action: string, canReboot: boolean | null): string {
  return action === 'reboot' && canReboot === false ? 'off' : action
}

/**
 * The delay before a node is fenced: `pcmk_delay_base`, extended at random up to `pcmk_delay_max`. It keeps two nodes from fencing each
 * other at the same time.
 */
export function delayRange(action: string, base: number | null, maximum: number | null): DelayRange {
  const least2 = base ?? 0
  const most = maximum ?? 0
  if (action === 'on' || isQuery(action)) {
    return DelayRange$({ least: 0, most: 0 })
  }
  if (most > least2) {
    return DelayRange$({ least: least2, most })
  }
  const fixed: number = most > 0 ? most : least2
  return DelayRange$({ least: fixed, most: fixed })
}

/** Whether an agent's exit code means success. `status` exits with 2 for a plug that is off. */
export function isSuccessfulExit(action: string, code: number): boolean {
  return code === exitOk || action === 'status' && code === exitPoweredOff
}

/**
 * Whether a failed attempt is repeated: up to `pcmk_ACTION_retries` attempts in all, while over 30 % of the timeout is left.
 */
export function mayRetry(attempt: number, attempts: number | null, elapsed: number, timeout: number): boolean {
  return attempt < (attempts ?? defaultAttempts) && int(10 * elapsed, '128:45') < int(7 * timeout, '128:60')
}
