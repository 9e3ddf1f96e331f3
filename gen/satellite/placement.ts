// Written by `npm run gen` from spec/satellite/placement.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { before, concat, first, has, only, sortBy, toSet, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'

/** Chooses a parent for a satellite. The choice is deterministic, so all parents agree on it. */

const file = 'spec/satellite/placement.mu'
const { div, int, valueAt } = partialOps(file)

/** For each parent, the number of satellites assigned to it, and its limit. */
export type ParentLoads = Rec & {
  readonly load: SortedMap<NodeId, number>
  readonly capacity: SortedMap<NodeId, number>
}

export const ParentLoadsShape: RecordShape = {
  kind: 'record',
  name: 'Room',
  source: 'ParentLoads',
  tag: false,
  fields: [
    { name: 'load', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
    { name: 'capacity', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
  ],
}

/** The capacity of a parent that has no limit. */
export const unlimited: number = 1000000

/** A parent's utilisation with `more` further satellites, in millionths of its capacity. */
export function utilisation(loads: ParentLoads, parent: NodeId, more: number): number {
  return div(
    int(int(valueAt(loads.load, parent, '11:4') + more, '11:4') * unlimited, '11:3'),
    valueAt(loads.capacity, parent, '11:47'),
    '11:3',
  )
}

/** The parents that have free capacity. */
export function withFreeCapacity(loads: ParentLoads, among2: SortedSet<NodeId>): SortedSet<NodeId> {
  return only(among2, p => valueAt(loads.load, p, '15:28') < valueAt(loads.capacity, p, '15:44'))
}

/**
 * Among the parents with free capacity: the most preferred, or else the least utilised, with ties going to the lowest id.
 */
export function chooseParent(loads: ParentLoads, among2: SortedSet<NodeId>, prefers: List<NodeId>): NodeId | null {
  const free = withFreeCapacity(loads, among2)
  return first(
    concat(
      new List<NodeId>(prefers.items.filter(p => has(free, p))),
      new List<NodeId>(sortBy(free.items, p2 => [utilisation(loads, p2, 1)])),
    ),
  )
}

/**
 * The parent to which a satellite should move from `holder`, if any. It moves if `holder` is not eligible or is over capacity, or if a
 * more preferred parent is available. If `holder` is not a preferred parent, it also moves to one that would still be less utilised.
 */
export function betterParent(
  loads: ParentLoads,
  among2: SortedSet<NodeId>,
  prefers: List<NodeId>,
  holder: NodeId,
): NodeId | null {
  const others = without(among2, setOf<NodeId>([holder]))
  const p = chooseParent(loads, others, prefers)
  if (p === null) {
    return null
  }
  if (p !== null) {
    if (!has(among2, holder) || valueAt(loads.load, holder, '29:42') > valueAt(loads.capacity, holder, '29:63')) {
      return p
    }
  }
  if (p !== null) {
    if (has(toSet(before(prefers, holder)), p)) {
      return p
    }
  }
  if (p !== null) {
    if (!has(toSet(prefers), holder) && utilisation(loads, p, 1) < utilisation(loads, holder, 0)) {
      return p
    }
  }
  {
    return null
  }
}
