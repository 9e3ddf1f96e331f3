import type { NodeId } from '../../../../src/core/machine.ts'
import type { Event } from '../../../../src/trace/format.ts'
import type { LineLocation } from '../../../../src/trace/read.ts'
import type { Incarnation, Replayed } from '../incarnation.ts'
import { pausedBefore } from '../runtime/rules.ts'
import { type Step, sentKeysOf } from './history.ts'

/** Adds an event of a generated node to a history, after it has been replayed. */
export function record(
  history: Map<NodeId, Step[]>,
  life: Incarnation,
  event: Event,
  at: LineLocation,
  replayed: Replayed,
): void {
  const { outside, step, kept, unsaved } = replayed
  if (!outside && !life.stopped()) return
  const steps = history.get(life.self) ?? []
  history.set(life.self, steps)
  // A step is recorded, then stored, and only then takes effect. If it was not stored, it did not happen.
  if (unsaved) steps.pop()
  steps.push({
    file: at.file,
    line: at.line,
    incarnation: life.header.incarnation,
    index: event.index,
    time: event.time,
    ...(life.header.observed && { paused: pausedBefore(event) }),
    node: life.configured(),
    action: outside ?? 'stop',
    kept,
    sentKeys: step ? sentKeysOf(life.self, step) : [],
  })
}
