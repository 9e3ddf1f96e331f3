/*
 * The contract of the connections between parents and satellites (spec/satellite/models/contracts/connections.mu): from a `Hello` on,
 * messages arrive once, in order and without a gap. A connection is followed only while both ends are recorded without a break.
 */
import type { Named, NodeId } from '../../../src/core/machine.ts'
import type { Stack } from '../../../src/core/stack.ts'

/** One direction of a connection. */
interface Flow {
  /** The hashes of the messages that have not arrived. */
  readonly sent: number[]
  /** A message has arrived since the `Hello`. Those before it may have met no connection. */
  isWhole: boolean
  /** The hashes of the messages that have arrived without a known send. */
  readonly early: Set<number>
  /** The hash of the `Hello` that a satellite has yet to receive. What it sends until then is for an earlier connection. */
  awaits?: number | undefined
}

/** The check of a flow ends when its receiver has fallen this far behind, which bounds the memory. */
const mostInFlight = 100_000

const hasMachine = ({ machines }: Stack, name: string): boolean => machines.some(one => one.name === name)
const keyOf = (from: NodeId, to: NodeId): string => `${from} ${to}`

export class Connections {
  readonly #flows = new Map<string, Flow>()

  /** `receiver` is the stack of the node `to`, if the same release records it now. */
  send(from: NodeId, to: NodeId, receiver: Stack | undefined, message: Named, hash: number): void {
    if (receiver && message.kind === 'Hello' && hasMachine(receiver, 'Satellite')) {
      this.#flows.set(keyOf(from, to), { sent: [], isWhole: false, early: new Set() })
      this.#flows.set(keyOf(to, from), { sent: [], isWhole: false, early: new Set(), awaits: hash })
      return
    }
    const flow = this.#flows.size > 0 ? this.#flows.get(keyOf(from, to)) : undefined
    // A node drops the messages that it does not know.
    if (
      !flow ||
      flow.awaits !== undefined ||
      !receiver?.machines.some(one => one.receives.some(known => known.name === message.kind))
    )
      return
    // A receipt that was replayed before its send shows that the two traces are not in step.
    if (flow.early.has(hash) || flow.sent.push(hash) > mostInFlight) this.#flows.delete(keyOf(from, to))
  }

  /** Returns whether the contract permits this arrival. */
  receive(from: NodeId, to: NodeId, hash: number): boolean {
    const flow = this.#flows.size > 0 ? this.#flows.get(keyOf(from, to)) : undefined
    if (!flow) return true
    const back = this.#flows.get(keyOf(to, from))
    if (back?.awaits === hash) back.awaits = undefined
    const at = flow.sent.indexOf(hash)
    if (flow.isWhole && at !== 0) {
      this.#flows.delete(keyOf(from, to))
      // An earlier copy may have let the arrival be checked before its own send.
      return flow.sent.length === 0
    }
    flow.sent.splice(0, at + 1)
    flow.isWhole = at >= 0
    if (at < 0 && flow.early.size < mostInFlight) flow.early.add(hash)
    return true
  }

  /** The node's trace begins or ends, so it may have lost its connections. */
  forget(node: NodeId): void {
    for (const key of this.#flows.keys()) if (key.split(' ').includes(String(node))) this.#flows.delete(key)
  }
}
