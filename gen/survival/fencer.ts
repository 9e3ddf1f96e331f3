// Written by `npm run gen` from spec/survival/fencer.mu. Do not edit.

import { concat, first, has, meets, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet } from '../../src/core/value.ts'
import { type ClusterState, members } from '../survival/situation.ts'

/**
 * Fencing in `muster check CIB.xml`: whether a node can be fenced, by which devices, and whether two nodes can fence each other at once.
 */

const file = 'spec/survival/fencer.mu'
const { itemAt, min, sum } = partialOps(file)

/**
 * A fence device, as configured for one target. The nodes in `hosts` may use it. A device that is not `real` reports success and does
 * nothing. It waits for `delay` ms, and with `random` for an additional random time.
 */
export type Device = Rec & {
  readonly name: string
  readonly hosts: SortedSet<number>
  readonly real: boolean
  readonly delay: number
  readonly random: boolean
}

/**
 * The fencing topology. `levels` has the levels of each node, in the order in which they are tried. All devices of a level must succeed.
 * Without a topology, each device is a level. With `watchdog`, an isolated node resets itself. With `priorities`, the fencing of the
 * node with the higher resource priority is delayed.
 */
export type Fencer = Rec & {
  readonly levels: List<List<List<Device>>>
  readonly watchdog: boolean
  readonly priorities: boolean
}

export const DeviceShape: RecordShape = {
  kind: 'record',
  name: 'Device',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'hosts', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'real', shape: { kind: 'bool' } },
    { name: 'delay', shape: { kind: 'int' } },
    { name: 'random', shape: { kind: 'bool' } },
  ],
}

export const FencerShape: RecordShape = {
  kind: 'record',
  name: 'Fencer',
  tag: false,
  fields: [
    { name: 'levels', shape: { kind: 'list', of: { kind: 'list', of: { kind: 'list', of: DeviceShape } } } },
    { name: 'watchdog', shape: { kind: 'bool' } },
    { name: 'priorities', shape: { kind: 'bool' } },
  ],
}

/** The first level whose devices all respond and can be used by an online member. */
export function levelFor(fencer: Fencer, cluster: ClusterState, target: number): List<Device> | null {
  const up = members(cluster.cib)
  return first(
    new List<List<Device>>(
      itemAt(fencer.levels, target, '20:20').items.filter(
        level => level.items.every(d => !has(cluster.silent, d.name) && meets(d.hosts, up))
      ),
    ),
  )
}

/** Whether the fencing of the node is reported as successful. */
export function confirms(fencer: Fencer, cluster: ClusterState, target: number): boolean {
  return fencer.watchdog || levelFor(fencer, cluster, target) !== null
}

/** Whether fencing really stops the node. */
export function kills(fencer: Fencer, cluster: ClusterState, target: number): boolean {
  const level = levelFor(fencer, cluster, target)
  if (level !== null) return level.items.some(d => d.real)
  return fencer.watchdog
}

/** Whether two nodes that fence each other may both succeed. `one` and `other` are their views of the cluster. */
export function races(fencer: Fencer, one: ClusterState, other: ClusterState): boolean {
  if (size(members(one.cib)) !== 1 || size(members(other.cib)) !== 1 || fencer.priorities) {
    return false
  }
  const forward = levelFor(fencer, one, min(members(other.cib), '41:39')) ?? List.of<Device>()
  const backward = levelFor(fencer, other, min(members(one.cib), '42:42')) ?? List.of<Device>()
  return forward.items.some(d => d.real) &&
    backward.items.some(d2 => d2.real) &&
    !concat(forward, backward).items.some(d3 => d3.random) &&
    sum(forward.items.map(d4 => d4.delay), '47:11') === sum(backward.items.map(d5 => d5.delay), '47:46')
}
