import { Breach } from './machine.ts'
import { rec } from './value.ts'

/** The variant whose only field takes the text of an error. */
export interface ErrorVariant {
  readonly variant: string
  readonly field: string
}

/** Other classes of errors are no faults of the expression: with them, a search or a step budget abandons a computation. */
const faults: readonly unknown[] = [Error, TypeError, RangeError, ReferenceError]

/** Implements `attempt`: a runtime error, a stack overflow or a fault of generated code becomes `None`, or the given variant. */
export function attempt<T>(compute: () => T): T | null
export function attempt<T>(compute: () => T, onError: ErrorVariant): T
export function attempt(compute: () => unknown, onError?: ErrorVariant): unknown {
  try {
    return compute()
  } catch (error) {
    if (!(error instanceof Breach) && !faults.includes(error?.constructor)) throw error
    const text = error instanceof Breach ? error.message : String(error)
    return onError ? rec({ kind: onError.variant, [onError.field]: text }) : null
  }
}
