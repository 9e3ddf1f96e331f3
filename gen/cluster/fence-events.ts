// Written by `npm run gen` from spec/cluster/fence-events.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { append, concat, reverse, sortBy, take, toSet } from '../../src/core/ops.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet } from '../../src/core/value.ts'

/** The entries of the fencing history, and the rule for retaining them. */

export type FenceMethod = 'ByDevice' | 'ByWatchdog' | 'ByOperator'

/**
 * `number` is higher than that of every event known to the `executor`, so a wrong clock cannot reorder the history. `origin` is the
 * node on which an operator requested the fencing, if any. `at` is the executor's time, in milliseconds since 1970.
 */
export type FenceEvent = Rec & {
  readonly number: number
  readonly target: NodeId
  readonly action: string
  readonly executor: NodeId
  readonly origin: NodeId | null
  readonly means: FenceMethod
  readonly done: boolean
  readonly at: number
}

export const FenceMethodShape: EnumShape = {
  kind: 'enum',
  name: 'Means',
  source: 'FenceMethod',
  cases: [{ name: 'ByDevice', fields: [] }, { name: 'ByWatchdog', fields: [] }, { name: 'ByOperator', fields: [] }],
}

export const FenceEventShape: RecordShape = {
  kind: 'record',
  name: 'FenceEvent',
  tag: false,
  fields: [
    { name: 'number', shape: { kind: 'int' } },
    { name: 'target', shape: { kind: 'node' } },
    { name: 'action', shape: { kind: 'text' } },
    { name: 'executor', shape: { kind: 'node' } },
    { name: 'origin', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'means', shape: FenceMethodShape },
    { name: 'done', shape: { kind: 'bool' } },
    { name: 'at', shape: { kind: 'int' } },
  ],
}

/** Whether the result of `action` answers a request for `requested`. */
export function alsoAnswers(action: string, requested: string): boolean {
  return action === requested || action === 'off' && requested === 'reboot'
}

export function inOrder(events: SortedSet<FenceEvent>): List<FenceEvent> {
  return new List<FenceEvent>(sortBy(events.items, e => [e.number, e.at]))
}

/**
 * The latest `most` successes and the latest `most` failures. Repeated failures of the same action on the same target take one entry.
 * The result does not depend on the order in which histories are merged.
 */
export function retained(events: SortedSet<FenceEvent>, most: number): SortedSet<FenceEvent> {
  const latest = reverse(inOrder(events))
  let failures: List<FenceEvent> = List.of<FenceEvent>()
  for (const e of latest.items) {
    if (!e.done && !failures.items.some(f => f.target === e.target && f.action === e.action)) {
      failures = append(failures, e)
    }
  }
  return toSet(concat(take(new List<FenceEvent>(latest.items.filter(e2 => e2.done)), most), take(failures, most)))
}
