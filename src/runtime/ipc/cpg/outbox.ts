import type { Named } from '../../../core/machine.ts'
import type { CsError } from '../wire.ts'

/** A FIFO queue of one client's requests to the machine. */
interface Outbox {
  /** `answered` is called with the first answer other than TryAgain. */
  readonly push: (signal: Named, answered?: (answer: CsError) => void) => void
  /** Submits requests until the machine answers TryAgain. Returns whether the queue is empty. */
  readonly drain: () => boolean
}

/** A multicast has no response, and libcpg has already returned CS_OK, so the server queues it while the machine answers TryAgain. */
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
