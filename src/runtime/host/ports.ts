import type { Named, NodeId } from '../../core/machine.ts'
import type { NodeState, NodeStep } from '../../core/stack.ts'
import type { TraceStore } from './trace-store.ts'
import type { Witness } from './witness.ts'

/** The host's interface to its environment. Real nodes and the simulator each implement it. */
export interface Ports {
  /** Milliseconds on a monotonic clock. */
  readonly now: () => number
  /** The time for the trace, where `now` drifts and is not comparable between nodes. */
  readonly traceTime?: () => number
  /**
   * Sends a message to one node, possibly this one. The message may be lost. The function never calls the host synchronously, and
   * delivers a node's messages to itself in FIFO order.
   */
  readonly send: (to: NodeId, message: Named) => void
  /** Sends to several nodes, for transports on which that is cheaper than separate sends. */
  readonly multicast?: (to: readonly NodeId[], message: Named) => void
  /** Calls `fire` once, asynchronously, no earlier than `ms` from now. Returns a function that cancels the timer. */
  readonly after: (ms: number, fire: () => void) => () => void
  /** Chooses the duration of a ranged timer. */
  readonly choose: (least: number, most: number) => number
  /** Writes the durable state to disk before returning, or throws. With `isSettled`, it only begins that. */
  readonly save: (kept: NodeState) => void
  /** For saves in the background: whether the last state is on disk. */
  readonly isSettled?: () => boolean
  /** Writes one trace line, given without its newline. If this is undefined, no trace lines are built. */
  readonly record: ((line: string) => void) | undefined
  /** Called between two lines. If the trace file is full, begins a new one with this header. */
  readonly rotate?: ((header: () => string) => void) | undefined
  readonly store?: Pick<TraceStore, 'admits' | 'append'> | undefined
  /** With it, traces also have what the process really did. */
  readonly witness?: Witness | undefined
  /** Reports a step to logs and services, after `save` and before its effects are performed. */
  readonly observe: (step: NodeStep) => void
}

type Outputs = Pick<Ports, 'save' | 'send' | 'multicast' | 'witness'>

/** Has the ports that reach the disk and the network observed. */
export function witnessed(witness: Witness | undefined, ports: Outputs): Outputs {
  if (!witness) return ports
  const { save, send, multicast } = ports
  return {
    witness,
    save: state => witness.save(() => save(state)),
    send: (to, message) => witness.send([to], message, () => send(to, message)),
    ...(multicast && { multicast: (to, message) => witness.send(to, message, () => multicast(to, message)) }),
  }
}
