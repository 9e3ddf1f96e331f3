import type { Named } from '../../../core/machine.ts'
import type { CsError } from '../wire.ts'

/** The requests of one client on their way to the machine, in their order. */
export interface Outbox {
  /** `answered` gets any answer but TryAgain. */
  readonly push: (signal: Named, answered?: (answer: CsError) => void) => void
  /** Hands over what the machine takes now; `false` if something is left. */
  readonly drain: () => boolean
}

/** A multicast has no response: libcpg has returned CS_OK, so the server keeps it for as long as the machine says TryAgain. */
export function createOutbox(ask: (signal: Named) => CsError): Outbox {
  const signals: Named[] = []
  const callbacks: (((answer: CsError) => void) | undefined)[] = []

  function drain(): boolean {
    let taken = 0
    for (; taken < signals.length; taken++) {
      const answer = ask(signals[taken] as Named)
      if (answer === 'TryAgain') break
      callbacks[taken]?.(answer)
    }
    signals.splice(0, taken)
    callbacks.splice(0, taken)
    return signals.length === 0
  }

  return {
    push: (signal, answered) => {
      signals.push(signal)
      callbacks.push(answered)
    },
    drain,
  }
}
