import type { Effect, Named } from '../../core/machine.ts'
import type { NodeStep } from '../../core/stack.ts'

const noSignals: readonly Named[] = []

/** The signals that leave the stack, in order. */
export function signalsOf({ effects }: NodeStep): readonly Named[] {
  const signals: Named[] = []
  for (let i = 0; i < effects.length; i++) {
    const { effect } = effects[i] as NodeStep['effects'][number]
    if (effect.kind === 'emit') signals.push(effect.signal)
  }
  return trimmed(signals, noSignals)
}

/** The signals that any machine of the stack emitted, in order. */
export function emittedBy({ parts }: NodeStep): readonly Named[] {
  const signals: Named[] = []
  for (let i = 0; i < parts.length; i++) {
    const { effects } = parts[i] as NodeStep['parts'][number]
    for (let k = 0; k < effects.length; k++) {
      const effect = effects[k] as Effect
      if (effect.kind === 'emit') signals.push(effect.signal)
    }
  }
  return trimmed(signals, noSignals)
}

/** Copies an array to its exact size: `push` reserves seventeen slots, and outcomes live until the search ends. */
export function trimmed<T>(items: readonly T[], empty: readonly T[]): readonly T[] {
  return items.length === 0 ? empty : items.slice()
}
