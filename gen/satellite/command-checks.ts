// Written by `npm run gen` from spec/satellite/command-checks.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { emptySet, get, has, keysOf, size, subset, without } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'
import { type SatelliteEntry, parentOf } from '../satellite/messages.ts'
import { type ParentLoads, withFreeCapacity } from '../satellite/placement.ts'
import type { SatelliteCommand } from '../satellite/satellite.ts'

/** Validates an operator's commands for satellites. */

const file = 'spec/satellite/command-checks.mu'
const { valueAt } = partialOps(file)

/**
 * The reason to refuse a command, if any. `present` lists the parents on this ring, including those without capacity.
 */
export function refusalOf(
  command: SatelliteCommand,
  known: SortedMap<NodeId, SatelliteEntry>,
  loads: ParentLoads,
  drained: SortedSet<NodeId>,
  present: SortedSet<NodeId>,
): string | null {
  if (command.kind === 'MoveSatellite') {
    const { satellite: s } = command
    if (get(known, s) === null) {
      return 'there is no such satellite'
    }
  }
  if (command.kind === 'MoveSatellite') {
    const { satellite: s2 } = command
    if (valueAt(known, s2, '17:35').whose.kind !== 'Held') {
      return 'the satellite has no parent now'
    }
  }
  if (command.kind === 'MoveSatellite') {
    const { satellite: s3, parent: p } = command
    if (parentOf(valueAt(known, s3, '18:40').whose) === p) {
      return null
    }
  }
  if (command.kind === 'MoveSatellite') {
    const { parent: p2 } = command
    if (!has(keysOf(loads.capacity), p2)) {
      return 'that node is not a parent on this ring'
    }
  }
  if (command.kind === 'MoveSatellite') {
    const { parent: p3 } = command
    if (has(drained, p3)) {
      return 'that parent is drained'
    }
  }
  if (command.kind === 'MoveSatellite') {
    const { parent: p4 } = command
    if (size(withFreeCapacity(loads, setOf<NodeId>([p4]))) === 0) {
      return 'that parent is full'
    }
  }
  if (command.kind === 'DrainParent') {
    const { parent: p5 } = command
    if (!has(present, p5)) {
      return 'that node is not a parent on this ring'
    }
  }
  if (command.kind === 'DrainParent') {
    const { parent: p6 } = command
    if (subset(without(keysOf(loads.capacity), drained), setOf<NodeId>([p6]))) {
      return 'there is no other parent'
    }
  }
  {
    return null
  }
}
