import type { Failure } from '../state/monitors.ts'

/** An action that was taken in a state, with its successor. */
export interface Taken {
  readonly action: number
  readonly kind: number
  readonly node: number
  readonly arg: number
  readonly next: Int32Array
  readonly chosen?: string
  readonly why?: string
  readonly breach?: string
}

/** A step before the initial state of a search: the start of all nodes or, with `taken`, a step towards `begins`. */
export interface EarlyStep {
  readonly from: Int32Array
  readonly next: Int32Array
  readonly taken?: Taken
  readonly failed: readonly Failure[]
}
