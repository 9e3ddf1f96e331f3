// Written by `npm run gen` from spec/cluster/fence-levels.mu. Do not edit.

import {
  among,
  concat,
  emptySet,
  first,
  has,
  indices,
  keysOf,
  size,
  sortBy,
  subset,
  toSet,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { lineage } from '../cluster/recovery.ts'
import { type Spot, type Work_, stopped } from '../policy/state.ts'

/** Fencing topology: which nodes may use each fence device, and which sequences of device calls fence a target. */

const file = 'spec/cluster/fence-levels.mu'
const { itemAt, sum, valueAt } = partialOps(file)

/**
 * A fence device, as the CIB and its agent describe it for one target.
 *
 * - `check`: `pcmk_host_check`.
 * - `listed`: whether `pcmk_host_list` or `pcmk_host_map` names the target; `None` if neither is set.
 * - `actions`: the actions in the agent's metadata; `None` if the metadata call did not complete.
 * - `elsewhere`: its `plug` or `port` parameter (or the one named by `pcmk_host_argument`) names a node other than the target.
 * - `unfences`: it provides unfencing. (spec/cluster/fence-levels.mu:13)
 */
export type Device = Rec & {
  readonly name: string
  readonly check: string | null
  readonly listed: boolean | null
  readonly actions: SortedSet<string> | null
  readonly elsewhere: boolean
  readonly unfences: boolean
}

/**
 * A `fencing-level` whose `selector` matches the target. `byName`: it matches by the node's exact name.
 * (spec/cluster/fence-levels.mu:16)
 */
export type Level = Rec & {
  readonly index: number
  readonly selector: string
  readonly byName: boolean
  readonly devices: List<string>
}

/** spec/cluster/fence-levels.mu:17 */
export type Topology = Rec & { readonly levels: List<Level>; readonly devices: List<Device> }

/**
 * One call of a fence agent. A level fails as soon as a `required` call fails. `list` and `status` succeed if the device knows the
 * target. (spec/cluster/fence-levels.mu:21)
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
 * (spec/cluster/fence-levels.mu:24)
 */
export function usersOf(work: Work_, name2: string): SortedSet<number> {
  const r = first(
    new List<number>(indices(work.resources).items.filter(i => itemAt(work.resources, i, '25:59').name === name2)),
  ) ??
    0
  if (itemAt(work.resources, r, '26:6').target === stopped) {
    return emptySet<number>()
  }
  const locations = new List<Spot>(
    work.locations.items.filter(
      l => has(
        lineage(work.cib, itemAt(work.resources, r, '30:65').entry),
        itemAt(work.resources, l.resource, '30:11').entry,
      )
    ),
  )
  return setOf<number>(
    indices(work.hosts).items.filter(
      h => (work.options.symmetric || locations.items.some(l2 => itemAt(l2.scores, h, '35:61') !== null)) &&
        sum(locations.items.map(l3 => itemAt(l3.scores, h, '36:16') ?? 0), '36:11') >= 0
    ),
  )
}

/** The devices that a host may not use. (spec/cluster/fence-levels.mu:41) */
export function barredOn(work: Work_, host: number): SortedSet<string> {
  return setOf<string>(
    work.cib.resources.items.filter(e => e.class === 'stonith' && !has(usersOf(work, e.name), host)).map(e => e.name),
  )
}

/**
 * The device's `pcmk_host_check`, with Pacemaker's default. An agent without metadata is assumed to support `list`.
 * (spec/cluster/fence-levels.mu:45)
 */
export function checkOf(device: Device): string {
  const actions = device.actions ?? setOf<string>(['list'])
  const usual: string = device.listed !== null
    ? 'static-list'
    : has(actions, 'list') ? 'dynamic-list' : has(actions, 'status') ? 'status' : 'none'
  return device.check ?? usual
}

/**
 * Whether the device may be able to fence the target, as far as is known without calling it.
 * (spec/cluster/fence-levels.mu:56)
 */
export function mayReach(device: Device): boolean {
  return checkOf(device) === 'static-list'
    ? device.listed === true
    : among<string>(checkOf(device), 'dynamic-list', 'status', 'none') && !device.elsewhere
}

/**
 * The calls that ask the devices of a level whether they can fence the target.
 * (spec/cluster/fence-levels.mu:61)
 */
export function queriesOf(level: List<Device>): List<Call> {
  return new List<Call>(
    level.items.filter(d => among<string>(checkOf(d), 'dynamic-list', 'status')).map(
      d => Call$({ device: d.name, action: checkOf(d) === 'status' ? 'status' : 'list', required: true })
    ),
  )
}

/**
 * The usable levels, lowest first. Without a topology, each device is its own level. Unfencing uses all devices that provide it.
 * (spec/cluster/fence-levels.mu:69)
 */
export function levelsOf(topology: Topology, action: string): List<List<Device>> {
  const able = new List<Device>(topology.devices.items.filter(d => mayReach(d)))
  const unfencers = new List<Device>(able.items.filter(d2 => d2.unfences))
  if (action === 'on' && size(unfencers) !== 0) {
    return List.of<List<Device>>(unfencers)
  }
  if (size(topology.levels) === 0) {
    return new List<List<Device>>(able.items.map(d3 => List.of<Device>(d3)))
  }
  const named = mapOf<string, Device>(able.items.map(d4 => [d4.name, d4] as const))
  return new List<List<Device>>(
    applicable(topology.levels).items.filter(l => size(l) !== 0 && subset(toSet(l), keysOf(named))).map(
      l => new List<Device>(l.items.map(name2 => valueAt(named, name2, '76:6')))
    ),
  )
}

/**
 * Levels with different selectors are not combined. Those that name the node are used, or else those of the first matching selector.
 * (spec/cluster/fence-levels.mu:83)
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
 * (spec/cluster/fence-levels.mu:90)
 */
export function callsOf(level: List<Device>, action: string): List<Call> {
  if (action !== 'reboot' || size(level) === 1) {
    return new List<Call>(level.items.map(d => Call$({ device: d.name, action, required: true })))
  }
  const off = new List<Call>(level.items.map(d2 => Call$({ device: d2.name, action: 'off', required: true })))
  return concat(
    off,
    new List<Call>(
      level.items.filter(d3 => !d3.unfences).map(d3 => Call$({ device: d3.name, action: 'on', required: false })),
    ),
  )
}
