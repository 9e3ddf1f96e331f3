// Written by `npm run gen` from spec/satellite/command-checks.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { emptySet, get, has, keysOf, size, subset, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'
import { type Known, parentOf } from '../satellite/messages.ts'
import { type Room, withRoom } from '../satellite/placement.ts'
import type { Steering } from '../satellite/satellite.ts'

/** Validates an operator's commands for satellites. */

const file = 'spec/satellite/command-checks.mu'
const { valueAt } = partialOps(file)

/**
 * The reason to refuse a command, if any. `present` lists the parents on this ring, including those without capacity.
 * (spec/satellite/command-checks.mu:8)
 */
export function objection(
  steering: Steering,
  known: SortedMap<NodeId, Known>,
  room: Room,
  drained: SortedSet<NodeId>,
  present: SortedSet<NodeId>,
): string | null {
  if (steering.kind === 'MoveSatellite') {
    const { satellite: s } = steering
    if (get(known, s) === null) {
      return 'there is no such satellite'
    }
  }
  if (steering.kind === 'MoveSatellite') {
    const { satellite: s2 } = steering
    if (valueAt(known, s2, '11:35').whose.kind !== 'Held') {
      return 'the satellite has no parent now'
    }
  }
  if (steering.kind === 'MoveSatellite') {
    const { satellite: s3, parent: p } = steering
    if (parentOf(valueAt(known, s3, '12:40').whose) === p) {
      return null
    }
  }
  if (steering.kind === 'MoveSatellite') {
    const { parent: p2 } = steering
    if (!has(keysOf(room.capacity), p2)) {
      return 'that node is not a parent on this ring'
    }
  }
  if (steering.kind === 'MoveSatellite') {
    const { parent: p3 } = steering
    if (has(drained, p3)) {
      return 'that parent is drained'
    }
  }
  if (steering.kind === 'MoveSatellite') {
    const { parent: p4 } = steering
    if (size(withRoom(room, setOf<NodeId>([p4]))) === 0) {
      return 'that parent is full'
    }
  }
  if (steering.kind === 'DrainParent') {
    const { parent: p5 } = steering
    if (!has(present, p5)) {
      return 'that node is not a parent on this ring'
    }
  }
  if (steering.kind === 'DrainParent') {
    const { parent: p6 } = steering
    if (subset(without(keysOf(room.capacity), drained), setOf<NodeId>([p6]))) {
      return 'there is no other parent'
    }
  }
  {
    return null
  }
}
