import type { NodeId } from '../../../../src/core/machine.ts'
import type { Event } from '../../../../src/trace/format.ts'
import type { LinePlace } from '../../../../src/trace/read.ts'
import type { Life, Replayed } from '../life.ts'
import { sentKeysOf, type Step } from './history.ts'

/** Adds an event of a generated node to a history, after its life has replayed it. */
export function record(
  history: Map<NodeId, Step[]>,
  life: Life,
  event: Event,
  at: LinePlace,
  replayed: Replayed,
): void {
  const { outside, step, kept, unsaved } = replayed
  if (!outside && !life.stopped()) return
  const steps = history.get(life.self) ?? []
  history.set(life.self, steps)
  // A step is recorded, saved, and only then acted on: one that did not reach the disk has not happened.
  if (unsaved) steps.pop()
  steps.push({
    ...{ file: at.file, line: at.line, incarnation: life.header.incarnation, index: event.index, time: event.time },
    ...{ node: life.configured(), action: outside ?? 'stop', kept, sentKeys: step ? sentKeysOf(life.self, step) : [] },
  })
}
