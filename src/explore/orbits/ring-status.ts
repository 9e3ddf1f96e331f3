import { packed } from '../tables/packing.ts'
import { Interner } from '../tables/pairs.ts'

/** How a node stands to a view that its component has installed, whose members have not heard all yet. */
export interface RingStatus {
  /** `absent`: it is a member and has not installed the view; `mute`: its turn to speak is still to come. */
  readonly phase: 'none' | 'member' | 'awaitsTurn' | 'absent'
  /** What it is still to say to all, oldest first: payloads by their ids in `Templates`. */
  readonly queue: readonly number[]
}

const phases = ['none', 'member', 'awaitsTurn', 'absent'] as const

/** Every standing by a small id; 0 where there is nothing to tell. */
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
