import { packed } from '../tables/packing.ts'
import { Interner } from '../tables/pairs.ts'

/** The status of a node with respect to an open ring, with its undelivered messages. */
export interface RingStatus {
  /**
   * `none`: the node is in no open ring. `member`: it has installed the view. `awaitsTurn`: it has installed the view,
   * and its turn is pending. `absent`: it belongs to the ring, but has not installed the view.
   */
  readonly phase: 'none' | 'member' | 'awaitsTurn' | 'absent'
  /** The ids of the payloads that the node has multicast and that are not delivered yet, oldest first. */
  readonly queue: readonly number[]
}

const phases = ['none', 'member', 'awaitsTurn', 'absent'] as const

/** Interns ring statuses. Id 0 means no open ring and an empty queue. */
export class RingStatuses {
  readonly #interned = new Interner<RingStatus>()

  constructor() {
    this.id('none', [])
  }

  id(phase: RingStatus['phase'], queue: readonly number[]): number {
    return this.#interned.id(packed([phases.indexOf(phase), ...queue]), () => ({ phase, queue }))
  }

  at(id: number): RingStatus {
    return this.#interned.at(id)
  }
}
