import type { Features } from './features.ts'
import { type Heap, slot } from './heap.ts'
import type { Layout } from './layout.ts'
import { netWords, range } from './macros.ts'

/**
 * Sleep sets (Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems", 1996). They omit no state and preserve
 * the order of the log. Suppose that `t` was first reached from `s` by action `a`, and that `b` commutes with `a` and was explored
 * before `a` in `s`, or was asleep there. Then `s·b` precedes `t` in the log and was expanded first, so `s·b·a`, which equals `t·b`,
 * is already known. Hence `b` is asleep in `t`: it is counted, but neither computed nor looked up. A set is stored from a state's
 * discovery until its expansion. A missing set counts as empty.
 */
export interface SleepPlan {
  /** The size of a sleep set, or 0 if the model uses none. */
  readonly words: number
  /** Per message word, the word of the set that holds its deliveries, and its losses. Bit positions are as in the state. */
  readonly deliveries: readonly number[]
  readonly losses: readonly number[]
  /** The position of the bits, one per node, which mean that all spontaneous actions of the node are asleep. */
  readonly own: { readonly word: number; readonly shift: number }
}

/**
 * Sleep sets require that every action depends only on one node and the messages. That excludes monitors (which observe all nodes),
 * state constraints (which leave states unexpanded), partitions, pauses, crashes and timers that wait for messages.
 */
export function sleepPlan(layout: Layout, features: Features): SleepPlan {
  const { monitors, bounded, splits, pauses, crashes, early, nodes } = features
  const net = netWords(layout)
  const n = net.length
  if (n === 0 || nodes > 31 || monitors || bounded || splits || pauses || crashes || early)
    return { words: 0, deliveries: [], losses: [], own: { word: 0, shift: 0 } }
  const losses = features.losesAll ? range(n).map(x => n + x) : []
  // The low bits of a state's word hold fields, not messages, so the node bits may fit there.
  const word = net.findIndex(k => (~(layout.net?.[k] as number) & (2 ** nodes - 1)) === 2 ** nodes - 1)
  const words = n + losses.length
  return {
    words: word < 0 ? words + 1 : words,
    deliveries: range(n),
    losses,
    own: { word: word < 0 ? words : word, shift: 0 },
  }
}

/** Whether messages are ever removed. If so, sending a message does not commute with removing it. */
export function removes({ consumes, lossy }: Features): boolean {
  return consumes || lossy
}

/**
 * Lays out a local state's row in the step cache. It holds the entry of each message bit. With sleep sets it also holds, for each
 * message, the deliveries to this node that send it, and the deliveries that commute with its own.
 */
export function rowOf(
  layout: Layout,
  features: Features,
): { readonly words: number; readonly senders: number; readonly commuting: number } {
  const bits = 32 * layout.words
  const n = layout.asleep > 0 ? netWords(layout).length : 0
  const senders = bits
  const commuting = senders + (removes(features) ? n * bits : 0)
  return { words: commuting + n * bits, senders, commuting }
}

/** A ring buffer with the sleep sets of the discovered but unexpanded states, in the order of the log. */
export class SleepSets {
  readonly #heap: Heap
  readonly #words: number
  readonly #region: number

  constructor(heap: Heap, layout: Layout) {
    this.#heap = heap
    this.#words = layout.asleep
    this.#region = heap.region('asleep')
  }

  /** Allocates `capacity` sets and clears those of the stored states from `from` on. Insertion writes the sets of later states. */
  open(from: number, capacity: number): void {
    this.#heap.reserve(this.#region, (capacity + 1) * this.#words)
    const { words } = this.#heap
    const at = words[this.#region] as number
    const states = Math.min(capacity + 1, Math.max(0, (words[slot.count] as number) - from))
    words.fill(0, at, at + states * this.#words)
    words[slot.sleepBase] = at
    words[slot.sleepFrom] = from
    words[slot.sleepCapacity] = capacity
  }

  /** Makes space for the sets of the states `from` to `to`. All states before `from` must have been expanded. */
  ensureCapacity(from: number, to: number): void {
    const { words } = this.#heap
    const capacity = words[slot.sleepCapacity] as number
    if (to - from > capacity) {
      this.#widen(from, Math.ceil((to - from) * 1.5))
      return
    }
    while (from - (words[slot.sleepFrom] as number) >= capacity)
      words[slot.sleepFrom] = (words[slot.sleepFrom] as number) + capacity
  }

  #widen(from: number, capacity: number): void {
    const { words } = this.#heap
    const count = words[slot.count] as number
    const saved = new Int32Array(Math.max(0, count - from) * this.#words)
    for (let i = from; i < count; i++) {
      const at = this.#at(i)
      saved.set(words.subarray(at, at + this.#words), (i - from) * this.#words)
    }
    this.open(from, capacity)
    this.#heap.words.set(saved, this.#heap.words[slot.sleepBase] as number)
  }

  #at(index: number): number {
    const { words } = this.#heap
    const capacity = words[slot.sleepCapacity] as number
    const position = (index - (words[slot.sleepFrom] as number)) % capacity
    return (words[slot.sleepBase] as number) + position * this.#words
  }
}
