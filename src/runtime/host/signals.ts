import type { Named } from '../../core/machine.ts'
import type { RecordShape } from '../../core/shape.ts'
import type { NodeStep } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'

/** The signals that a step emits and no machine of the stack handles. */
export function outputSignals(step: NodeStep): Named[] {
  return step.effects.flatMap(({ effect }) => (effect.kind === 'emit' ? [effect.signal] : []))
}

/** Whether the step has an output signal of this kind. */
export function emits(step: NodeStep, kind: string): boolean {
  return outputSignals(step).some(signal => signal.kind === kind)
}

/** Builds a signal from the values of its fields, in declared order. */
export function signalOf(shape: RecordShape, values: readonly unknown[]): Named {
  return rec({ kind: shape.name, ...Object.fromEntries(shape.fields.map((field, i) => [field.name, values[i]])) })
}
