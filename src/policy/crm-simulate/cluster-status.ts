import type { SchedulerState } from '../../../gen/policy/state.ts'
import type { PolicyInput } from '../input.ts'

/** The state of a cluster after its history is unpacked, and before anything is scheduled. */
export interface Status {
  readonly input: PolicyInput
  readonly work: SchedulerState
}
