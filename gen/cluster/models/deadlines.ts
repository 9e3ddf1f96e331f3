// Written by `npm run gen` from spec/cluster/models/deadlines.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { concat, given, has } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap } from '../../../src/core/value.ts'
import { type Call, CallShape } from '../../cluster/fence-levels.ts'
import type { Attempt } from '../../cluster/fencer.ts'
import type { Cib, ResourceEntry } from '../../policy/cib.ts'
import type { Value } from '../../policy/values.ts'

/**
 * The deadlines of a node with resources. The cluster simulation and `muster conform` check them; whole nodes have too many states for
 * a search. As in `totem/properties/deadlines`, each speaks of one node's state alone. What one member owes is checked at that member.
 *
 * A deadline says when progress has ended, and not how fast it should be. So each limit is the longest time that the configuration
 * permits, with a wide margin. A device or an agent that fails has made progress, and so has a disk that is reported as sick.
 */

const file = 'spec/cluster/models/deadlines.mu'
const { int, max, valueAt } = partialOps(file)

/**
 * The fencing of a node while it is this member's turn. Each call of a device, and each pause between two rounds, is a stage of its own.
 */
export type FencingOf = Rec & {
  readonly target: string
  readonly node: NodeId
  readonly isRequested: boolean
  readonly calls: List<Call>
  readonly levelsLeft: number
}

export const FencingOfShape: RecordShape = {
  kind: 'record',
  name: 'FencingOf',
  tag: false,
  fields: [
    { name: 'target', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'isRequested', shape: { kind: 'bool' } },
    { name: 'calls', shape: { kind: 'list', of: CallShape } },
    { name: 'levelsLeft', shape: { kind: 'int' } },
  ],
}

/** The time for work of the runtime that takes seconds, such as reading an agent's metadata or ending a process. */
export const margin: number = 30000

/** The runtime shortens a longer `start-delay` to this. */
export const longestStartDelay: number = 300000

export function longestCallOf(attempt: Attempt): number {
  return int(
    attempt.request.timeout +
      given(
        attempt.topology,
        it =>
          it !== null
            ? max(concat(List.of<number>(0), new List<number>(it.devices.items.map(d => d.ownTime ?? 0))), '65:48')
            : 0,
      ),
    '64:3',
  )
}

export function hasStartDelay(cib: Cib, name2: string): boolean {
  return cib.operationDefaults.items.some(block => has(block.values, 'start-delay')) ||
    cib.resources.items.some(
      r => r.name === name2 &&
        r.operations.items.some(
          op => has(op.values, 'start-delay') || op.blocks.items.some(block2 => has(block2.values, 'start-delay'))
        )
    )
}

/**
 * The longest timeout of the resource's operations, or of the defaults. An action of an earlier daemon may still take so long.
 */
export function longestTimeout(cib: Cib, name2: string): number {
  let given2: List<SortedMap<string, Value>> = new List<SortedMap<string, Value>>(
    cib.operationDefaults.items.map(block => block.values),
  )
  for (const r2 of cib.resources.items.filter(r => r.name === name2)) {
    for (const op of r2.operations.items) {
      given2 = concat(
        concat(given2, List.of<SortedMap<string, Value>>(op.values)),
        new List<SortedMap<string, Value>>(op.blocks.items.map(block2 => block2.values)),
      )
    }
  }
  return max(
    concat(
      List.of<number>(0),
      new List<number>(
        given2.items.filter(one => has(one, 'timeout')).map(one => valueAt(one, 'timeout', '101:21').ms ?? 0),
      ),
    ),
    '101:10',
  )
}
