// Written by `npm run gen` from spec/cluster/fence-levels.mu. Do not edit.

import {
  among,
  concat,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  includes,
  indices,
  keysOf,
  size,
  sortBy,
  subset,
  toSet,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { lineage } from '../cluster/recovery.ts'
import { type LocationScores, type SchedulerState, stopped } from '../policy/state.ts'

/** Fencing topology: which nodes may use each fence device, and which sequences of device calls fence a target. */

const file = 'spec/cluster/fence-levels.mu'
const { itemAt, sum, valueAt } = partialOps(file)

/**
 * A fence device, as the CIB and its agent describe it for one target.
 *
 * - `check`: `pcmk_host_check`.
 * - `listed`: whether `pcmk_host_list` or `pcmk_host_map` names the target; `None` if neither is set.
 * - `actions`: the actions in the agent's metadata; `None` if the metadata call did not complete.
 * - `elsewhere`: its `plug` or `port` parameter (or the one named by `pcmk_host_argument`) names a node other than the target, or
 * it can switch only one machine and nothing says which (see `isUnassigned`).
 * - `unfences`: it provides unfencing.
 * - `automatic`: the metadata marks `on` as `automatic`, as that of a storage switch does.
 * - `onTarget`: the actions that the metadata marks as `on_target`.
 * - `remapped`: the values of `pcmk_ACTION_action`, by action.
 * - `onTimeout`: `pcmk_on_timeout`, in milliseconds.
 * - `ownTime`: the longest of its `pcmk_ACTION_timeout` values plus its longest delay, in milliseconds. Only deadlines read it.
 */
export type Device = Rec & {
  readonly name: string
  readonly check: string | null
  readonly listed: boolean | null
  readonly actions: SortedSet<string> | null
  readonly elsewhere: boolean
  readonly unfences: boolean
  readonly automatic: boolean
  readonly onTarget: SortedSet<string> | null
  readonly remapped: SortedMap<string, string> | null
  readonly onTimeout: number | null
  readonly ownTime: number | null
}

/** A `fencing-level` whose `selector` matches the target. `byName`: it matches by the node's exact name. */
export type Level = Rec & {
  readonly index: number
  readonly selector: string
  readonly byName: boolean
  readonly devices: List<string>
}

export type Topology = Rec & { readonly levels: List<Level>; readonly devices: List<Device> }

/**
 * One call of a fence agent. A level fails as soon as a `required` call fails. `list` and `status` succeed if the device knows the
 * target.
 */
export type Call = Rec & { readonly device: string; readonly action: string; readonly required: boolean }

export const DeviceShape: RecordShape = {
  kind: 'record',
  name: 'Device',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'check', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'listed', shape: { kind: 'option', of: { kind: 'bool' } } },
    { name: 'actions', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'text' } } } },
    { name: 'elsewhere', shape: { kind: 'bool' } },
    { name: 'unfences', shape: { kind: 'bool' } },
    { name: 'automatic', shape: { kind: 'bool' } },
    { name: 'onTarget', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'text' } } } },
    { name: 'remapped', shape: { kind: 'option', of: { kind: 'map', key: { kind: 'text' }, of: { kind: 'text' } } } },
    { name: 'onTimeout', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'ownTime', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const LevelShape: RecordShape = {
  kind: 'record',
  name: 'Level',
  tag: false,
  fields: [
    { name: 'index', shape: { kind: 'int' } },
    { name: 'selector', shape: { kind: 'text' } },
    { name: 'byName', shape: { kind: 'bool' } },
    { name: 'devices', shape: { kind: 'list', of: { kind: 'text' } } },
  ],
}

export const TopologyShape: RecordShape = {
  kind: 'record',
  name: 'Topology',
  tag: false,
  fields: [
    { name: 'levels', shape: { kind: 'list', of: LevelShape } },
    { name: 'devices', shape: { kind: 'list', of: DeviceShape } },
  ],
}

export const CallShape: RecordShape = {
  kind: 'record',
  name: 'Call',
  tag: false,
  fields: [
    { name: 'device', shape: { kind: 'text' } },
    { name: 'action', shape: { kind: 'text' } },
    { name: 'required', shape: { kind: 'bool' } },
  ],
}

const Call$ = maker<Call>('device', 'action', 'required')

/**
 * The hosts that may use a device. It need not be started, but it must not be disabled, and location constraints must allow the host.
 */
export function usersOf(work: SchedulerState, name2: string): SortedSet<number> {
  const r = first(
    new List<number>(indices(work.resources).items.filter(i => itemAt(work.resources, i, '43:59').name === name2)),
  ) ??
    0
  if (itemAt(work.resources, r, '44:6').target === stopped) {
    return emptySet<number>()
  }
  const locations = new List<LocationScores>(
    work.locations.items.filter(
      l => has(
        lineage(work.cib, itemAt(work.resources, r, '48:65').entry),
        itemAt(work.resources, l.resource, '48:11').entry,
      )
    ),
  )
  return setOf<number>(
    indices(work.hosts).items.filter(
      h => (work.options.symmetric || locations.items.some(l2 => itemAt(l2.scores, h, '53:61') !== null)) &&
        sum(locations.items.map(l3 => itemAt(l3.scores, h, '54:16') ?? 0), '54:11') >= 0
    ),
  )
}

/** The devices that a host may not use. */
export function barredOn(work: SchedulerState, host: number): SortedSet<string> {
  return setOf<string>(
    work.cib.resources.items.filter(e => e.class === 'stonith' && !has(usersOf(work, e.name), host)).map(e => e.name),
  )
}

/** Whether the device only isolates a node, which keeps running. Nothing but unfencing may switch it on again. */
export function isFabric(device: Device): boolean {
  return device.unfences || device.automatic
}

export function declares(device: Device, action: string): boolean {
  return has(device.actions ?? emptySet<string>(), action)
}

/** An agent without metadata may have any action. */
export function maySupport(device: Device, action: string): boolean {
  return size(device.actions ?? emptySet<string>()) === 0 || declares(device, action)
}

/** Whether only the target itself may make this call. An agent that cannot reboot gets `off` instead. */
export function needsTarget(device: Device, action: string): boolean {
  const restricted = device.onTarget ?? emptySet<string>()
  const switchesOff = action === 'poweroff' || action === 'reboot' && !maySupport(device, action)
  return action !== 'list' && action !== 'status' && has(restricted, action) || switchesOff && has(restricted, 'off')
}

/**
 * Whether a reboot through several devices ends with `on` for this one. Without metadata it may be a fabric device, and stays off.
 */
export function isRestored(device: Device): boolean {
  const remapped = device.remapped ?? emptyMap<string, string>()
  return declares(device, 'on') && !isFabric(device) && !needsTarget(device, 'on') && get(remapped, 'reboot') !== 'off'
}

/**
 * The device's `pcmk_host_check`, with Pacemaker's default. An agent without metadata is assumed to support `list`.
 */
export function checkOf(device: Device): string {
  const actions = device.actions ?? setOf<string>(['list'])
  const usual: string = device.listed !== null
    ? 'static-list'
    : has(actions, 'list') ? 'dynamic-list' : has(actions, 'status') ? 'status' : 'none'
  return device.check ?? usual
}

/** Whether the device may be able to fence the target, as far as is known without calling it. */
export function mayReach(device: Device): boolean {
  return checkOf(device) === 'static-list'
    ? device.listed === true
    : among<string>(checkOf(device), 'dynamic-list', 'status', 'none') && !device.elsewhere
}

/** The calls that ask the devices of a level whether they can fence the target. */
export function queriesOf(level: List<Device>): List<Call> {
  return new List<Call>(
    level.items.filter(d => among<string>(checkOf(d), 'dynamic-list', 'status')).map(
      d => Call$({ device: d.name, action: checkOf(d) === 'status' ? 'status' : 'list', required: true })
    ),
  )
}

/** Whether a device that has never answered `list` is asked for the target's `status` instead. */
export function fallsBackOnStatus(device: Device): boolean {
  return device.check === null && maySupport(device, 'status')
}

export function ableTo(topology: Topology, action: string): List<Device> {
  return new List<Device>(topology.devices.items.filter(d => mayReach(d) && (action !== 'on' || maySupport(d, 'on'))))
}

/** The devices that have to unfence the target. */
export function unfencersOf(topology: Topology): List<Device> {
  return new List<Device>(ableTo(topology, 'on').items.filter(d => isFabric(d)))
}

/**
 * The usable levels, lowest first. A running node needs no power, so its unfencing uses only the fabric devices, if there are any.
 */
export function levelsOf(topology: Topology, action: string): List<List<Device>> {
  return action === 'on' && size(unfencersOf(topology)) !== 0
    ? List.of<List<Device>>(unfencersOf(topology))
    : configuredLevels(topology, action)
}

/**
 * The levels for an operator's unfencing, which also restores the power: each is followed by the remaining fabric devices.
 */
export function restoringLevelsOf(topology: Topology): List<List<Device>> {
  return new List<List<Device>>(
    configuredLevels(topology, 'on').items.map(
      l => concat(l, new List<Device>(unfencersOf(topology).items.filter(d => !includes(l, d))))
    ),
  )
}

/** Without a topology, each device is its own level. */
export function configuredLevels(topology: Topology, action: string): List<List<Device>> {
  const able = ableTo(topology, action)
  if (size(topology.levels) === 0) {
    return new List<List<Device>>(able.items.map(d => List.of<Device>(d)))
  }
  const named = mapOf<string, Device>(able.items.map(d2 => [d2.name, d2] as const))
  return new List<List<Device>>(
    applicable(topology.levels).items.filter(l => size(l) !== 0 && subset(toSet(l), keysOf(named))).map(
      l => new List<Device>(l.items.map(name2 => valueAt(named, name2, '133:6')))
    ),
  )
}

/**
 * Levels with different selectors are not combined. Those that name the node are used, or else those of the first matching selector.
 */
export function applicable(levels: List<Level>): List<List<string>> {
  const selector = first(
    concat(
      new List<string>(levels.items.filter(l => l.byName).map(l => l.selector)),
      new List<string>(levels.items.map(l2 => l2.selector)),
    ),
  )
  return new List<List<string>>(
    sortBy(levels.items.filter(l3 => l3.selector === selector), l3 => [l3.index]).map(l3 => l3.devices),
  )
}

/**
 * The calls of one level. A reboot with several devices becomes off on all, then on, because a node with two power supplies would
 * survive their reboots in turn. The node counts as fenced even if it is not switched on again.
 */
export function callsOf(level: List<Device>, action: string): List<Call> {
  if (action !== 'reboot' || size(level) === 1) {
    return new List<Call>(level.items.map(d => Call$({ device: d.name, action, required: true })))
  }
  const off = new List<Call>(level.items.map(d2 => Call$({ device: d2.name, action: 'off', required: true })))
  return concat(
    off,
    new List<Call>(
      level.items.filter(d3 => isRestored(d3)).map(d3 => Call$({ device: d3.name, action: 'on', required: false })),
    ),
  )
}
