import type { Named } from '../../core/machine.ts'
import type { NodeStep } from '../../core/stack.ts'

/** A subscriber to the signals that a node's machines emit, to each other or to the outside. */
export interface Listener {
  /** Returns the handler for signals of this kind, if there is one. It is called once for each kind. */
  readonly handlerFor: (kind: string) => ((signal: Named) => void) | undefined
}

export function combineListeners(listeners: readonly Listener[]): Listener {
  return {
    handlerFor: kind => {
      const all = listeners.flatMap(one => one.handlerFor(kind) ?? [])
      if (all.length === 0) return undefined
      return signal => {
        for (const handle of all) handle(signal)
      }
    },
  }
}

/** Passes the signals of a step to their handlers, in order. This is a hot path: a busy ring emits 100,000 signals a second. */
export function signalDispatcher(listeners: readonly Listener[]): (step: NodeStep) => void {
  const known = new Map<string, readonly ((signal: Named) => void)[]>()

  function handlersOf(kind: string): readonly ((signal: Named) => void)[] {
    let all = known.get(kind)
    if (!all) {
      all = listeners.flatMap(one => one.handlerFor(kind) ?? [])
      known.set(kind, all)
    }
    return all
  }

  return ({ parts }) => {
    for (let i = 0; i < parts.length; i++) {
      const { effects } = parts[i] as NodeStep['parts'][number]
      for (let j = 0; j < effects.length; j++) {
        const effect = effects[j] as (typeof effects)[number]
        if (effect.kind !== 'emit') continue
        const all = handlersOf(effect.signal.kind)
        for (let k = 0; k < all.length; k++) all[k]?.(effect.signal)
      }
    }
  }
}
