import { Buffers } from '../packed/buffers.ts'
import type { Codec } from '../packed/codec.ts'
import { type Heap, privateSlots, slot } from '../packed/heap.ts'
import { type Backend, linkKernel } from '../packed/kernels.ts'
import type { Functions } from '../packed/link.ts'
import { logWords, range, recordWords } from '../packed/macros.ts'
import { Rounds, type SearchListener } from '../packed/rounds.ts'
import { singleThreadTeam } from '../packed/team.ts'
import type { Space } from '../world/space.ts'
import type { Segment } from './frontier.ts'
import { lengthOf, putAll } from './ranks.ts'
import { routeText } from './route-text.ts'
import { scratch } from './scratch.ts'

/**
 * Expands a rank's range of a batch, in one layout, with the same kernels as a single process. The log of its heap holds only that
 * range, and afterwards the new states among its successors.
 */
export class Expander {
  readonly codec: Codec
  readonly rounds: Rounds
  readonly #heap: Heap
  readonly #owners: number
  readonly #kernel: Functions

  constructor(space: Space, codec: Codec, heap: Heap, engine: Backend, owners: number, listener: SearchListener) {
    this.codec = codec
    this.#heap = heap
    this.#owners = owners
    heap.clearRegions()
    heap.stride = logWords(codec.layout)
    const team = singleThreadTeam(heap.backing)
    this.rounds = new Rounds(team, space, codec, heap, new Buffers(), listener)
    team.load(this.rounds.text, engine)
    this.#kernel = linkKernel(routeText(codec.layout, owners), engine, heap.backing, {})
  }

  /** Puts these states into the log, and returns their number. */
  load(segments: readonly Segment[]): number {
    const { stride } = this.#heap
    const count = lengthOf(segments.map(one => one.states)) / stride
    const { states, asleep } = this.#reserveStates(count)
    asleep.fill(0)
    for (const one of segments) {
      states.set(one.states, one.first * stride)
      asleep.set(one.asleep, one.first * this.codec.layout.asleep)
    }
    return count
  }

  /** The largest number of buffered successors of one state. */
  get widest(): number {
    return this.#kernel.widest?.(...this.#buffered) as number
  }

  /** Returns the successors with their keys, grouped by owner. Lower ranks hold the first `before` states of the batch. */
  successors(before: number, stride: number): Int32Array[] {
    this.#kernel.keys?.(...this.#buffered, before, stride)
    return this.#sorted(...this.#buffered, recordWords(this.codec.layout))
  }

  readonly sort = (states: Int32Array): Int32Array[] => {
    const at = scratch(this.#heap, 'unsorted', states.length)
    this.#heap.words.set(states, at)
    return this.#sorted(at, at + states.length, this.#heap.stride)
  }

  /** Replaces the log with the successors that their owners marked as new, and returns their number. */
  pick(marks: readonly Int32Array[]): number {
    const heap = this.#heap
    const [from, to] = this.#buffered
    this.#reserveStates((to - from) / recordWords(this.codec.layout))
    const at = scratch(heap, 'marks', lengthOf(marks))
    const [owners, offsets] = [scratch(heap, 'owners', 0), scratch(heap, 'places', 0)]
    const { words } = heap
    putAll(marks, words, at)
    let bit = 0
    for (const [owner, { length }] of marks.entries()) {
      words[offsets + owner] = bit
      bit += 32 * length
    }
    return this.#kernel.pick?.(from, to, owners, offsets, at) as number
  }

  /** Marks a state of the log as not to be expanded. Returns false if it was already marked. */
  end(index: number): boolean {
    const { words, stride } = this.#heap
    const at = (words[slot.log] as number) + (index + 1) * stride - 1
    const open = words[at] === 0
    words[at] = 1 << 31
    return open
  }

  /** Returns a view of the first `count` states of the log. */
  segment(first: number, count: number): Segment {
    return { first, ...this.#reserveStates(count) }
  }

  get #buffered(): [number, number] {
    const [{ words }, own] = [this.#heap, privateSlots(0)]
    return [words[own.buffer] as number, words[own.filled] as number]
  }

  #reserveStates(count: number): Omit<Segment, 'first'> {
    const heap = this.#heap
    const sets = count * this.codec.layout.asleep
    const at = scratch(heap, 'asleep', sets)
    heap.reserveLog(count * heap.stride)
    const { words } = heap
    const log = words[slot.log] as number
    words[slot.count] = count
    words[slot.sleepBase] = at
    words[slot.sleepCapacity] = count
    return { states: words.subarray(log, log + count * heap.stride), asleep: words.subarray(at, at + sets) }
  }

  #sorted(from: number, to: number, record: number): Int32Array[] {
    const heap = this.#heap
    const count = (to - from) / record
    const [owners, offsets] = [scratch(heap, 'owners', count), scratch(heap, 'places', this.#owners)]
    const out = scratch(heap, 'sorted', count * heap.stride)
    const { words } = heap
    words.fill(0, offsets, offsets + this.#owners)
    this.#kernel.sort?.(from, to, record, owners, offsets, out)
    return range(this.#owners).map(i => words.subarray(i === 0 ? out : words[offsets + i - 1], words[offsets + i]))
  }
}
