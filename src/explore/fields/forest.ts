import type { Heap } from '../packed/heap.ts'
import { PairMap } from '../packed/pair-map.ts'
import type { Lookup } from './column.ts'

/**
 * The offsets of a node's words. The children are indexed by the id in the slot, so a query costs nothing for an id below `fanOut`.
 * For other ids, a hash map takes `query` and the id to the answer + 1, and the node and the answer to the child. `query` is negative,
 * or 0 if the answer is the id.
 */
export const node = { slot: 0, fanOut: 1, query: 2, children: 3 } as const

/**
 * Decision trees in the heap, in the form that kernels follow. Addresses are relative to the region. A pointer is the address of a
 * node, the negated address of a leaf, or 0 for a branch that is not compiled yet.
 */
export class Forest {
  readonly #heap: Heap
  readonly #region: number
  readonly #pairs: PairMap
  readonly #fanOuts: readonly number[]
  readonly #queries = new Map<Lookup, number>()
  #used: number

  /** Clears both regions. The first `header` words belong to the caller, who keeps the roots there. */
  constructor(heap: Heap, region: number, pairs: number, header: number, fanOuts: readonly number[]) {
    this.#heap = heap
    this.#region = region
    this.#fanOuts = fanOuts
    this.#used = header
    heap.renew(region, header + 4096)
    this.#pairs = new PairMap(heap, pairs)
    this.#pairs.open()
  }

  /** The number of words in use. */
  get size(): number {
    return this.#used + 6 * this.#pairs.size
  }

  /** Stores a leaf, and returns the pointer to it. */
  leaf(contents: readonly number[]): number {
    return -this.#append(contents, contents.length)
  }

  /** Sets the pointer at an address. */
  point(at: number, pointer: number): void {
    const { words } = this.#heap
    words[(words[this.#region] as number) + at] = pointer
  }

  /** Adds the branch that a state takes through `queries` to the tree at `root`. `newLeaf` is called only if its leaf is missing. */
  add(root: number, queries: readonly Lookup[], vector: Int32Array, newLeaf: () => number): void {
    let depth = 0
    const create = (): number => (depth < queries.length ? this.#newNode(queries[depth] as Lookup) : newLeaf())
    let at = this.#follow(root, create)
    for (const query of queries) {
      depth++
      at = this.#child(at, query, vector[query.slot] as number, create)
    }
  }

  #child(at: number, query: Lookup, id: number, create: () => number): number {
    if (id < (this.#fanOuts[query.slot] as number))
      return this.#follow(at + node.children + id, query.direct ? create : () => this.#hashed(at, query.of(id), create))
    if (!query.direct) this.#hashed(this.#numberOf(query), id, () => query.of(id) + 1)
    return this.#hashed(at, query.of(id), create)
  }

  #follow(at: number, create: () => number): number {
    const { words } = this.#heap
    const known = words[(words[this.#region] as number) + at] as number
    if (known !== 0) return known
    const pointer = create()
    this.point(at, pointer)
    return pointer
  }

  #hashed(a: number, b: number, create: () => number): number {
    const known = this.#pairs.get(a, b)
    if (known !== 0) return known
    const value = create()
    this.#pairs.set(a, b, value)
    return value
  }

  #numberOf(query: Lookup): number {
    if (query.direct) return 0
    if (!this.#queries.has(query)) this.#queries.set(query, -1 - this.#queries.size)
    return this.#queries.get(query) as number
  }

  #newNode(query: Lookup): number {
    const fanOut = this.#fanOuts[query.slot] as number
    return this.#append([query.slot, fanOut, this.#numberOf(query)], node.children + fanOut)
  }

  #append(contents: readonly number[], size: number): number {
    const at = this.#used
    if (at + size > this.#heap.sizeOf(this.#region)) this.#heap.reserve(this.#region, 2 * (at + size))
    this.#used += size
    const { words } = this.#heap
    words.set(contents, (words[this.#region] as number) + at)
    return at
  }
}
