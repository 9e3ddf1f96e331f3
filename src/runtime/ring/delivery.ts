import type { Named, NodeId } from '../../core/machine.ts'
import { witnessSent } from '../host/witness.ts'
import type { Traffic } from './sockets.ts'

/** The message in a datagram, or why it is dropped. */
export type Arrival = { readonly from: NodeId; readonly message: Named } | string

export interface DeliveryOptions {
  readonly self: NodeId
  /** Defers the node's messages to itself; `setImmediate` without it. */
  readonly soon?: (run: () => void) => void
  /** Is told what became of each datagram. */
  readonly watch?: (source: string, arrival: Arrival) => void
  /** Never called while `send` runs. */
  readonly deliver: (from: NodeId, message: Named) => void
}

/** The last stage of every transport, which hands messages to the host. */
export interface Delivery {
  /** Counts an arrival, and delivers it if it is a message. */
  readonly arrive: (arrival: Arrival, source: string) => void
  /** Delivers a node's messages to itself without the network, in order and after the step that sent them. */
  readonly loopBack: (message: Named) => void
}

export function createDelivery(options: DeliveryOptions, { counters }: Traffic, isOpen: () => boolean): Delivery {
  const { self, soon = setImmediate } = options
  const ownMessages: Named[] = []
  return {
    arrive: (arrival, source) => {
      if (!isOpen()) return
      options.watch?.(source, arrival)
      counters.count(typeof arrival === 'string' ? arrival : 'received')
      if (typeof arrival !== 'string') options.deliver(arrival.from, arrival.message)
    },
    loopBack: message => {
      ownMessages.push(message)
      witnessSent(self)
      if (ownMessages.length > 1) return
      soon(() => {
        for (const one of ownMessages.splice(0)) if (isOpen()) options.deliver(self, one)
      })
    },
  }
}
