import { Breach } from '../../core/machine.ts'

/** The value of a property in a state, or the message of the runtime error that evaluating it raised. */
export type PropertyValue = boolean | string

export function propertyValueOf(evaluate: () => boolean): PropertyValue {
  try {
    return evaluate()
  } catch (error) {
    if (!(error instanceof Breach)) throw error
    return error.message
  }
}
