import type { Admit } from '../explore/results/checkpoint.ts'
import { memoryGuard, memoryLimit, stopCondition } from './drive.ts'

/** Thrown while a checkpoint is read or restored. Its message names the limit. */
export class CheckpointTooLarge extends Error {}

/** Applies `--max-memory` and the limits of the system to the reading of a checkpoint. */
export function resumeGuard(maxMemory: number | undefined): Admit {
  const bytes = memoryLimit(maxMemory)
  const isFull = memoryGuard(bytes)
  const fullHeap = stopCondition({ asked: () => false, release: () => {} }, undefined)
  return more => {
    const limit = isFull(more) ? `${Math.round(bytes / 2 ** 20)} MB` : fullHeap()
    if (limit) throw new CheckpointTooLarge(limit)
  }
}
