// Written by `npm run gen` from spec/cluster/controller/plan-digests.mu. Do not edit.

import { external } from '../../../src/core/ops.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import type { Rec, SortedMap, SortedSet } from '../../../src/core/value.ts'
import { type StepCommand, StepCommandShape } from '../../cluster/steps.ts'

/**
 * Verifies that all members have computed the same plans.
 *
 * Each member multicasts a digest of each plan, and begins the first steps without waiting. The digest is delivered before any result of
 * its sender's steps. A member that finds a difference begins no further step, and asks for a new ring, on which the configuration, the
 * attributes, the tickets and the histories are all exchanged again. `ReplicasDiverge` (cluster/models/gate) checks that.
 */

/** The part of a step that members compare. Changing it changes the protocol. */
export type DigestedStep = Rec & { readonly command: StepCommand; readonly after: SortedSet<number> }

export const DigestedStepShape: RecordShape = {
  kind: 'record',
  name: 'DigestedStep',
  tag: false,
  fields: [
    { name: 'command', shape: StepCommandShape },
    { name: 'after', shape: { kind: 'set', of: { kind: 'int' } } },
  ],
}

/** Limits the rate of new rings if the difference persists. */
export const renewalDelay: number = 1000

export function digestOfPlan(steps: SortedMap<number, DigestedStep>): string {
  return external('cluster/controller/plan-digests.digestOfPlan', steps)
}
