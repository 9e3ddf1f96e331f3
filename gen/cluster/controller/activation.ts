// Written by `npm run gen` from spec/cluster/controller/activation.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import type { Rec } from '../../../src/core/value.ts'
import { type Refusal, RefusalShape } from '../../cluster/gate.ts'
import { type Job, JobShape } from '../../cluster/outcomes.ts'

/** Passes each start, promotion and migration through `cluster/gate`, and keeps the gate's memory. */

export type RefusedAction = Rec & { readonly node: NodeId; readonly job: Job; readonly refusal: Refusal }

export const RefusedActionShape: RecordShape = {
  kind: 'record',
  name: 'RefusedAction',
  tag: false,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'job', shape: JobShape },
    { name: 'refusal', shape: RefusalShape },
  ],
}
