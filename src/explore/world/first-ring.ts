import type { Locals, Outcome } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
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
    const { locals, start, world, monitors } = this.#parts
    const successor = this.#successor
    successor.reset()
    successor.surroundings = world.id({ ...world.at(successor.surroundings), done: 0 })
    for (const node of locals.keys()) {
      const outcome = (locals[node] as Locals).take(successor.next[node] as number, start[node] as number)
      if (outcome.breach !== undefined) {
        visit(0, outcome)
        return
      }
      successor.apply(node, outcome)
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
    const results = new Set<string>()
    this.expand((_, outcome) => {
      const failed = this.#parts.monitors.take().map(one => one.property)
      results.add(outcome?.breach ?? `${this.#successor.next} ${[...new Set(failed)].sort()}`)
    })
    return results.size > 1 || results.has(tooManyInterleavings)
  }
}
