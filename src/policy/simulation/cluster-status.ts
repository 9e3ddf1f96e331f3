import type { Work_ } from '../../../gen/policy/state.ts'
import type { PolicyInput } from '../input.ts'

/** A cluster as its history has it, before anything is decided. */
export interface Status {
  readonly input: PolicyInput
  readonly work: Work_
}
