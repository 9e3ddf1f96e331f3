import type { Outcome } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { livelockText } from '../state/views/livelock.ts'
import { type RingOrders, tooManyInterleavings } from '../state/views/ring-orders.ts'
import { Rings } from './rings.ts'
import type { Successor } from './successor.ts'

/**
 * Makes the initial states of a world of views in which all nodes start together and multicasts are delivered in any order. Each
 * result of the first ring is a successor of the root, which the caller has loaded. The first ring is never interrupted.
 */
export class FirstRing {
  readonly #parts: Parts
  readonly #successor: Successor
  readonly #rings: Rings

  constructor(parts: Parts, successor: Successor, orders: RingOrders) {
    this.#parts = parts
    this.#successor = successor
    this.#rings = new Rings(parts, successor, orders)
  }

  /** Calls `visit` for each result, with its state in the successor. */
  expand(visit: (index: number, outcome: Outcome | undefined) => void): void {
    const { locals, monitors } = this.#parts
    const failure = this.#startNodes()
    if (failure) {
      visit(0, failure)
      return
    }
    // An assertion that fails when the nodes start fails on the way to every result.
    const failed = [...monitors.take()]
    let index = 0
    this.#rings.form([...locals.keys()], outcome => {
      monitors.recall([...failed, ...monitors.take()])
      visit(index++, outcome)
    })
  }

  /** Whether the order of deliveries affects the state, a failed assertion or a runtime error. */
  dependsOnOrder(): boolean {
    // Replies that multiply have no finite graph of ring states, but the order of emission shows their livelock at once.
    if (this.#livelocksInOrder()) return false
    const results = new Set<string>()
    this.expand((_, outcome) => {
      const failed = this.#parts.monitors.take().map(one => one.property)
      results.add(outcome?.breach ?? `${this.#successor.next} ${[...new Set(failed)].sort()}`)
    })
    return results.size > 1 || results.has(tooManyInterleavings)
  }

  #livelocksInOrder(): boolean {
    const { locals, rounds, monitors } = this.#parts
    const failure = this.#startNodes()
    monitors.take()
    return !failure && rounds?.install([...locals.keys()], this.#successor.next).breach === livelockText
  }

  /** Starts all nodes in the successor. Returns the outcome of a start that has a runtime error. */
  #startNodes(): Outcome | undefined {
    const { locals, start, world } = this.#parts
    const successor = this.#successor
    successor.reset()
    successor.surroundings = world.id({ ...world.at(successor.surroundings), done: 0 })
    for (const [node, local] of locals.entries()) {
      const outcome = local.take(successor.next[node] as number, start[node] as number)
      if (outcome.breach !== undefined) return outcome
      successor.apply(node, outcome)
    }
    return undefined
  }
}
