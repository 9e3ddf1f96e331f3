export const livelockText = 'livelock: the members of a view never stop replying to each other'

/** The graph of a ring's intermediate states, which are numbered from 0. It finds the states from which the ring cannot end. */
export class RingGraph {
  readonly #predecessors: number[][] = []
  readonly #ends: number[] = []

  addEdge(from: number, to: number): void {
    this.#predecessors[to] ??= []
    this.#predecessors[to].push(from)
  }

  /** Records that the ring can end in this state, normally or with a runtime error. */
  addEnd(state: number): void {
    this.#ends.push(state)
  }

  /** The first of `count` states from which no end is reachable, or -1 if there is none. */
  firstLivelocked(count: number): number {
    const canEnd = new Uint8Array(count)
    const stack = [...this.#ends]
    for (let state = stack.pop(); state !== undefined; state = stack.pop()) {
      if (canEnd[state] === 1) continue
      canEnd[state] = 1
      for (const from of this.#predecessors[state] ?? []) stack.push(from)
    }
    return canEnd.indexOf(0)
  }
}
