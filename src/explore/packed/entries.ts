import type { Named } from '../../core/machine.ts'
import { mayHave } from '../../lang/typed.ts'
import type { Locals, Outcome } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { Interner } from '../tables/pairs.ts'
import { crashed } from '../world/successor.ts'
import { maxDenseWords } from './choose-layout.ts'
import type { Codec } from './codec.ts'
import type { Features } from './features.ts'
import type { Heap } from './heap.ts'
import { Overflow, type PackedField } from './layout.ts'
import { entryHead, entryWords, fieldWords, flag, netWords } from './macros.ts'
import type { Regions } from './regions.ts'

/** Stores cached steps as bit masks that kernels apply to a state. An entry is identified by its offset, which starts at 1. */
export class Entries {
  readonly #parts: Parts
  readonly #codec: Codec
  readonly #heap: Heap
  readonly #features: Features
  readonly #regions: Regions
  readonly #fieldWords: readonly number[]
  readonly #netWords: readonly number[]
  readonly #size: number
  readonly #stops = new Map<number, Outcome>()
  readonly #parcels: Interner<readonly number[]>[]
  #nextEntry = 1

  constructor(parts: Parts, codec: Codec, heap: Heap, features: Features, regions: Regions) {
    this.#parts = parts
    this.#codec = codec
    this.#heap = heap
    this.#features = features
    this.#regions = regions
    this.#fieldWords = fieldWords(codec.layout)
    this.#netWords = netWords(codec.layout)
    this.#size = entryWords(codec.layout, features)
    this.#parcels = parts.locals.map(() => new Interner<readonly number[]>())
  }

  /** Returns the outcome of an entry that has the `stop` flag. */
  stop(entry: number): Outcome {
    return this.#stops.get(entry) as Outcome
  }

  /** Returns a parcel: the inputs that one step sends to one node. */
  parcel(node: number, id: number): readonly number[] {
    return (this.#parcels[node] as Interner<readonly number[]>).at(id - 1)
  }

  /** Prepares the heap for a local state before any global state contains it: its row of steps, and whether the node is up. */
  admit(node: number, local: number): void {
    const inputBits = this.#regions.denseBits[node] ?? -1
    if (this.#features.links && !this.#codec.layout.net && inputBits >= 0) {
      const size = nextPowerOfTwo(local + 1) << inputBits
      if (size > maxDenseWords) throw new Overflow(`steps of node ${node}`)
      this.#heap.reserve(this.#regions.memo[node] as number, size)
    }
    if (!(this.#parts.locals[node] as Locals).states.at(local).up) return
    const { words } = this.#heap
    words[(words[this.#regions.up[node] as number] as number) + local] = 1
  }

  /** Writes the entry of a step and, if the node can crash during it, a second entry for that crash. */
  step(node: number, local: number, outcome: Outcome, before: readonly Named[] = []): number {
    const crashes = this.#features.crashes && mayHave(this.#parts.model.world, 'crashes', node + 1)
    const stop = outcome.breach !== undefined || outcome.unhandled === true
    const torn =
      crashes && outcome.torn >= 0 && !stop ? this.write(node, local, outcome.torn, flag.clear, [], crashed) : 0
    const flags = (outcome.idle ? flag.idle : 0) | (stop ? flag.stop : 0)
    const entry = this.write(node, local, outcome.next, flags, outcome.posts, [...before, ...outcome.emitted], torn)
    if (stop) this.#stops.set(entry, outcome)
    return entry
  }

  /** Writes an entry that changes a node's local state from `local` to `next`. */
  write(
    node: number,
    local: number,
    next: number,
    flags: number,
    posts: readonly number[],
    signals: readonly Named[],
    torn = 0,
  ): number {
    const { net, words } = this.#codec.layout
    const { word, shift, mask } = this.#codec.layout.fields[node] as PackedField
    if ((next & ~mask) !== 0) throw new Overflow(`states of node ${node}`)
    const entry = this.#nextEntry
    const size = this.#size
    const all = new Int32Array(words)
    for (let i = 0; net && i < posts.length; i += 2) {
      const bit = this.#codec.bit(posts[i] as number, posts[i + 1] as number)
      all[bit >>> 5] = (all[bit >>> 5] as number) | (1 << (bit & 31))
    }
    const parcels = net || !this.#features.links ? [] : this.#parcelsOf(posts)
    const signalsId = this.#features.monitors && signals.length > 0 ? this.#signalsId(node, signals) : 0
    if (entry + size > this.#heap.sizeOf(this.#regions.entries))
      this.#heap.reserve(this.#regions.entries, nextPowerOfTwo(entry + size))
    this.#nextEntry = entry + size
    const heap = this.#heap.words
    const at = (heap[this.#regions.entries] as number) + entry
    heap[at] = flags
    heap[at + 1] = signalsId
    heap[at + 2] = torn
    for (const [x, k] of this.#fieldWords.entries()) heap[at + entryHead + x] = k === word ? (local ^ next) << shift : 0
    const tail = at + entryHead + this.#fieldWords.length
    if (net) for (const [x, k] of this.#netWords.entries()) heap[tail + x] = all[k] as number
    else for (const [to, parcel] of parcels.entries()) heap[tail + to] = parcel
    this.admit(node, next)
    return entry
  }

  #signalsId(node: number, signals: readonly Named[]): number {
    return this.#parts.monitors.heardId((this.#parts.locals[node] as Locals).node.self, signals) + 1
  }

  #parcelsOf(posts: readonly number[]): number[] {
    const to: number[][] = this.#parts.locals.map(() => [])
    for (let i = 0; i < posts.length; i += 2) to[posts[i] as number]?.push(posts[i + 1] as number)
    return to.map((inputs, i) =>
      inputs.length === 0 ? 0 : (this.#parcels[i] as Interner<readonly number[]>).id(inputs.join(), () => inputs) + 1,
    )
  }
}

export function nextPowerOfTwo(words: number): number {
  return words <= 1 ? 1 : 2 * (1 << (31 - Math.clz32(words - 1)))
}
