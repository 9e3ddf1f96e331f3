import { equalNumbers } from '../tables/packing.ts'
import type { RingState } from './ring-state.ts'
import type { LocalStep } from './template.ts'
import type { Templates } from './templates.ts'

/**
 * A partial-order reduction for turns. A turn that commutes with every delivery that can come next is postponed. So a
 * turn is taken only just before the delivery of its first message, or before a delivery that does not commute with it.
 * Any other order can be rearranged into this form by swapping commuting steps, so no outcome is lost.
 */
export class TurnReduction {
  readonly #templates: Templates
  readonly #cache = new Map<number, boolean>()

  constructor(templates: Templates) {
    this.#templates = templates
  }

  /** Tests whether some message that can be delivered next does not commute with the turn of group `index`. */
  isDependent({ groups, relation }: RingState, index: number): boolean {
    const { template, nodes, queue } = groups[index] as RingState['groups'][number]
    const [own] = queue
    // The node also receives the messages that it queued before its turn.
    if (own !== undefined && !this.#commutes(template, 0, own)) return true
    return groups.some((other, j) => {
      if (j === index && nodes.length === 1) return false
      const [payload] = other.awaitsTurn && other.queue.length === 0 ? this.#sentInTurn(other.template) : other.queue
      return (
        payload !== undefined && !this.#commutes(template, (relation[index] as readonly number[])[j] as number, payload)
      )
    })
  }

  #sentInTurn(template: number): readonly number[] {
    return this.#templates.turn(template)?.sent ?? []
  }

  #commutes(template: number, bucket: number, payload: number): boolean {
    const key = (template * 64 + bucket) * 2 ** 20 + payload
    const cached = this.#cache.get(key)
    if (cached !== undefined) return cached
    const result = this.#compare(template, bucket, payload)
    this.#cache.set(key, result)
    return result
  }

  /**
   * Tests whether a turn and a delivery give the same template, buckets, messages and monitor state in both orders. A
   * reply (a multicast on the delivery) or a runtime error counts as dependent.
   */
  #compare(template: number, bucket: number, payload: number): boolean {
    const [turnFirst, deliveryFirst] = [
      this.#templates.turn(template),
      this.#templates.deliver(template, bucket, payload),
    ]
    if (!turnFirst || repliesOrFails(deliveryFirst) || turnFirst.outcome.breach !== undefined) return false
    const deliverySecond = this.#templates.deliver(turnFirst.next, turnFirst.unnamed[bucket] as number, payload)
    const turnSecond = this.#templates.turn(deliveryFirst.next)
    if (!turnSecond || repliesOrFails(deliverySecond) || turnSecond.outcome.breach !== undefined) return false
    // The monitors ignore the order and number of signals, so it suffices to compare from their initial state.
    const monitorsOf = (steps: readonly LocalStep[]) =>
      steps.reduce((before, step) => this.#templates.monitorsAfter(before, step), 0)
    const through = (b: number, by: Int8Array) => (b < 0 ? b : (by[b] as number))
    return (
      deliverySecond.next === turnSecond.next &&
      equalNumbers(turnFirst.sent, turnSecond.sent) &&
      through(turnFirst.unnamed[bucket] as number, deliverySecond.named) ===
        through(deliveryFirst.named[bucket] as number, turnSecond.unnamed) &&
      deliveryFirst.unnamed.every(
        (to, b) =>
          through(to, turnSecond.unnamed) === through(turnFirst.unnamed[b] as number, deliverySecond.unnamed) || to < 0,
      ) &&
      monitorsOf([turnFirst, deliverySecond]) === monitorsOf([deliveryFirst, turnSecond])
    )
  }
}

function repliesOrFails({ outcome, sent }: LocalStep): boolean {
  return outcome.breach !== undefined || sent.length > 0
}
