import type { AnyMachine, Named, NodeId } from '../../core/machine.ts'
import type { RecordShape } from '../../core/shape.ts'
import { key, type Value } from '../../core/value.ts'
import { renamed } from '../reduce/renaming.ts'
import { Interner } from '../tables/pairs.ts'
import { visitNodes } from './signatures.ts'

/** A payload as the first node of `role` sends it. It names no node except its sender. */
interface Payload {
  readonly role: number
  readonly value: Value
  /** Caches the payload as renamed for each sender. */
  readonly bySender: Map<NodeId, Value>
}

/** Thrown when the search finds that counter abstraction does not apply to a model. The full search still does. */
export class NotSymmetric extends Error {}

/** Interns multicast payloads, so that symmetric senders share one id. */
export class Payloads {
  readonly #multicast: RecordShape
  readonly #selfOf: (role: number) => NodeId
  readonly #interned = new Interner<Payload>()

  /** `selfOf` returns the id of the first node of a role. */
  constructor(multicast: RecordShape, selfOf: (role: number) => NodeId) {
    this.#multicast = multicast
    this.#selfOf = selfOf
  }

  /**
   * Returns the payload id of a multicast by the first node of a role, as a list of one. The list is empty for any
   * other signal. Throws `NotSymmetric` if the payload names another node.
   */
  sentBy(role: number, signal: Named): number[] {
    if (signal.kind !== this.#multicast.name) return []
    const value = (signal as Named & { payload: Value }).payload
    const self = this.#selfOf(role)
    const shape = this.#multicast.fields[0]?.shape
    if (shape)
      visitNodes(shape, value, node => {
        if (node !== self) throw new NotSymmetric('a payload names a node other than its sender')
      })
    return [this.#interned.id(`${role} ${key(value)}`, () => ({ role, value, bySender: new Map() }))]
  }

  /** Returns the payload as `sender` would have sent it. */
  from(id: number, sender: NodeId): Value {
    const { role, value, bySender } = this.#interned.at(id)
    const cached = bySender.get(sender)
    if (cached !== undefined) return cached
    const self = this.#selfOf(role)
    const shape = this.#multicast.fields[0]?.shape
    const result = shape ? renamed(shape, value, node => (node === self ? sender : node)) : value
    bySender.set(sender, result)
    return result
  }
}

/** Throws `NotSymmetric` if an operator's command names a node, because that distinguishes the node from its role. */
export function rejectNodeArguments(machines: readonly AnyMachine[], signal: Named): void {
  const shape = machines.flatMap(machine => machine.hears).find(one => one.name === signal.kind)
  for (const field of shape?.fields ?? [])
    visitNodes(field.shape, (signal as unknown as Record<string, Value>)[field.name] as Value, () => {
      throw new NotSymmetric('an operator names a node')
    })
}
