import { key, type Value } from '../../core/value.ts'
import { renumbered } from '../tables/packing.ts'
import { getOrCompute, Interner, PairTable } from '../tables/pairs.ts'
import { afterSpending } from './budgets.ts'

/** The part of a state outside the nodes and messages: the connectivity, the fault budgets and the progress of the schedule. */
export interface Surroundings {
  /** Each node's block of the network partition, numbered in order of first occurrence. All are 0 without a partition. */
  readonly blocks: readonly number[]
  /** One-way cuts as `from * nodes + to`, ascending. */
  readonly cuts: readonly number[]
  /** The remaining amount of each budget, or -1 if it is unlimited. */
  readonly left: readonly number[]
  /** The paused nodes, ascending. */
  readonly paused: readonly number[]
  /** The number of scheduled actions that have happened, or -1 in the root (`Parts.isRoot`). */
  readonly done: number
  /** The open rings of a world of views, ordered by their lowest members. */
  readonly open: readonly OpenRing[]
}

/** A view whose multicasts are not all delivered yet. `members` are ascending node indices; the other arrays are by member. */
export interface OpenRing {
  readonly members: readonly number[]
  /** Whether the member has installed the view. Unless all have, the ring can only be interrupted. */
  readonly there: readonly boolean[]
  /** The member's undelivered multicasts, oldest first. */
  readonly pending: readonly (readonly Value[])[]
  /** Whether the member is still waiting for its turn to send. */
  readonly mute: readonly boolean[]
}

/** Interns `Surroundings` and caches the operations on them. Nodes are indices here. */
export class World {
  readonly #nodes: number
  readonly #known = new Interner<Surroundings>()
  readonly #reach: Uint8Array[] = []
  readonly #shape = new Interner<true>()
  /** By surroundings, the id of their shape: the blocks, the cuts, the paused nodes and whether some ring is open. */
  readonly shapes: number[] = []
  readonly #afterSpending = new PairTable()
  readonly #divided = new PairTable()
  readonly #healed = new PairTable()
  readonly #toggled = new PairTable()
  readonly #splits: (readonly (readonly number[])[])[] = []
  readonly #mutual: boolean
  readonly #firstOfTimers: number
  readonly #paused = new PairTable()
  readonly #acted = new PairTable()
  /** The largest `done` of any surroundings so far. */
  furthest = 0

  /** With `mutual`, links are connections: a cut in one direction blocks both. `firstOfTimers` is as in `afterSpending`. */
  constructor(nodes: number, mutual = false, firstOfTimers: number = Infinity) {
    this.#firstOfTimers = firstOfTimers
    this.#nodes = nodes
    this.#mutual = mutual
  }

  get size(): number {
    return this.#known.size
  }

  at(id: number): Surroundings {
    return this.#known.at(id)
  }

  id(one: Surroundings): number {
    const shape = `${one.blocks.join()};${one.cuts.join()};${one.paused.join()};${one.open.length > 0}`
    const rings = one.open.map(
      ({ members, there, pending, mute }) =>
        `${members.join()} ${there.join()} ${mute.join()}:${pending.map(all => all.map(key).join()).join('|')}`,
    )
    const id = this.#known.id(`${shape};${one.left.join()};${one.done};${rings.join(' ')}`, () => one)
    if (id === this.#reach.length) {
      const n = this.#nodes
      const reach = new Uint8Array(n * n)
      for (let link = 0; link < n * n; link++) {
        const together = one.blocks[Math.floor(link / n)] === one.blocks[link % n]
        const back = (link % n) * n + Math.floor(link / n)
        const cut = one.cuts.includes(link) || (this.#mutual && one.cuts.includes(back))
        reach[link] = together && !cut ? 1 : 0
      }
      this.furthest = Math.max(this.furthest, one.done)
      this.#reach.push(reach)
      this.shapes.push(this.#shape.id(shape, () => true))
    }
    return id
  }

  reaches(id: number, from: number, to: number): boolean {
    return (this.#reach[id] as Uint8Array)[from * this.#nodes + to] === 1
  }

  isSplit(id: number): boolean {
    return this.at(id).blocks.some(block => block !== 0)
  }

  /** Whether every node reaches every other. */
  isHealed(id: number): boolean {
    return this.at(id).cuts.length === 0 && !this.isSplit(id)
  }

  /** The surroundings after one unit of a budget is spent, or -1 if it is exhausted. */
  spend(id: number, budget: number): number {
    // `getOrCompute` would allocate a closure on every call, and every state asks for every budget.
    const known = this.#afterSpending.get(id, budget)
    if (known >= 0) return known - 1
    const one = this.at(id)
    const left = afterSpending(one.left, budget, this.#firstOfTimers)
    const after = left ? this.id({ ...one, left }) : -1
    this.#afterSpending.set(id, budget, after + 1)
    return after
  }

  /** The surroundings after the split with this index in `splits`. */
  split(id: number, index: number): number {
    return getOrCompute(this.#divided, id, index, () =>
      this.id({ ...this.at(id), blocks: this.splits(id)[index] as readonly number[] }),
    )
  }

  /** Removes the partition. One-way cuts stay. */
  heal(id: number): number {
    return getOrCompute(this.#healed, id, 0, () => this.id({ ...this.at(id), blocks: Array(this.#nodes).fill(0) }))
  }

  /** Cuts an intact link, given as `from * nodes + to`. */
  cut(id: number, link: number): number {
    return getOrCompute(this.#toggled, id, link, () => {
      const one = this.at(id)
      return this.id({ ...one, cuts: [...one.cuts, link].sort((a, b) => a - b) })
    })
  }

  mend(id: number, link: number): number {
    return getOrCompute(this.#toggled, id, link, () => {
      const one = this.at(id)
      return this.id({ ...one, cuts: one.cuts.filter(cut => cut !== link) })
    })
  }

  /** Replaces the open rings. */
  opened(id: number, open: readonly OpenRing[]): number {
    const one = this.at(id)
    return open.length === 0 && one.open.length === 0 ? id : this.id({ ...one, open })
  }

  isPaused(id: number, node: number): boolean {
    return this.at(id).paused.includes(node)
  }

  /** Pauses or resumes a node. */
  pause(id: number, node: number, paused: boolean): number {
    if (this.isPaused(id, node) === paused) return id
    return getOrCompute(this.#paused, id, node, () => {
      const one = this.at(id)
      const all = paused ? [...one.paused, node].sort((a, b) => a - b) : one.paused.filter(other => other !== node)
      return this.id({ ...one, paused: all })
    })
  }

  /** Advances the schedule by one action, whose effect on the network is `change`. */
  act(id: number, change: (one: Surroundings) => Partial<Pick<Surroundings, 'blocks' | 'cuts' | 'paused'>>): number {
    return getOrCompute(this.#acted, id, 0, () => {
      const one = this.at(id)
      return this.id({ ...one, ...change(one), done: one.done + 1 })
    })
  }

  /** The possible next partitions, as blocks by node: all nodes split into two blocks, or one current block splits in two. */
  splits(id: number): readonly (readonly number[])[] {
    const shape = this.shapes[id] as number
    const known = this.#splits[shape]
    if (known) return known
    const found = splitsOf(this.at(id).blocks)
    this.#splits[shape] = found
    return found
  }
}

function splitsOf(blocks: readonly number[]): readonly (readonly number[])[] {
  const seen = new Set([blocks.join()])
  const found: (readonly number[])[] = []
  const add = (next: readonly number[]) => {
    const canonical = renumbered(next)
    if (seen.has(canonical.join())) return
    seen.add(canonical.join())
    found.push(canonical)
  }
  for (const of of [undefined, ...new Set(blocks)]) {
    const members = blocks.flatMap((block, i) => (of === undefined || block === of ? [i] : []))
    // The first member stays where it is; the bits of `set` say which of the others leave it.
    for (let set = 1; set < 2 ** (members.length - 1); set++) {
      const leaving = new Set(members.filter((_, i) => i > 0 && ((set >> (i - 1)) & 1) === 1))
      add(
        blocks.map((block, i) => (of === undefined ? Number(leaving.has(i)) : leaving.has(i) ? blocks.length : block)),
      )
    }
  }
  return found
}
