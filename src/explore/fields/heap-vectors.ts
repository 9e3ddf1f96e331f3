import { Buffers } from '../packed/buffers.ts'
import { type Heap, privateSlots, slot } from '../packed/heap.ts'
import { type Backend, linkKernel } from '../packed/kernels.ts'
import { type Layout, layoutOf, type PackedField } from '../packed/layout.ts'
import { logWords, range, recentStates, recentWords, recordWords } from '../packed/macros.ts'
import { recodeFieldsText } from '../packed/recode.ts'
import { Table } from '../packed/table.ts'
import { tableText } from '../packed/table-text.ts'
import type { Team } from '../packed/team.ts'
import type { PackedVectors } from '../tables/packed-vectors.ts'
import { type KernelShape, pushText, scratchWords, teamText } from './kernel-text.ts'

export interface HeapContext {
  readonly heap: Heap
  readonly team: Team
  readonly backend: Backend
  readonly shape: KernelShape
  /** Estimates the number of values of each slot. It is at least the number seen so far. */
  readonly sizes: () => readonly number[]
  /** Is called before a new layout frees the heap's regions. */
  readonly beforeLayout: () => void
}

/**
 * Keeps state vectors in the log, the table and the buffers of the packed engine, and keeps the team's kernels in step with their
 * layout. It has the methods of `PackedVectors`, but `add` only buffers a vector until the round ends.
 */
export class HeapVectors {
  layout: Layout
  /** The worker into whose buffer `add` writes. */
  worker = 0
  readonly #context: HeapContext
  readonly #heap: Heap
  readonly #buffers = new Buffers()
  #table!: Table
  #push!: (parent: number) => number
  /** The vector that is being built. */
  #packed: Int32Array

  constructor(context: HeapContext, states: PackedVectors) {
    const { heap } = context
    const layout = layoutOf(context.sizes(), undefined)
    this.#context = context
    this.#heap = heap
    this.layout = layout
    this.#packed = new Int32Array(layout.words)
    heap.reserveLog(states.count * logWords(layout))
    const { words } = heap
    const vector = new Int32Array(layout.fields.length)
    for (let index = 0; index < states.count; index++) {
      const at = this.#logAt(words, index)
      pack(layout, states.read(index, vector), words, at)
      words[at + layout.words] = (states.parent(index) + 1) | (states.ended(index) ? 1 << 31 : 0)
    }
    words[slot.count] = states.count
    this.#open()
  }

  get count(): number {
    return this.#heap.words[slot.count] as number
  }
  get bytes(): number {
    return this.#heap.bytes
  }

  read(index: number, into: Int32Array): Int32Array {
    const { words } = this.#heap
    return unpack(this.layout, words, this.#logAt(words, index), into)
  }

  parent(index: number): number {
    const { words } = this.#heap
    return ((words[this.#logAt(words, index + 1) - 1] as number) & 0x7fff_ffff) - 1
  }

  ended(index: number): boolean {
    const { words } = this.#heap
    return (words[this.#logAt(words, index + 1) - 1] as number) < 0
  }

  end(index: number): void {
    const { words } = this.#heap
    words[this.#logAt(words, index + 1) - 1] = (this.parent(index) + 1) | (1 << 31)
  }

  load(index: number): void {
    const { words } = this.#heap
    const at = this.#logAt(words, index)
    for (let k = 0; k < this.#packed.length; k++) this.#packed[k] = words[at + k] as number
  }

  set(field: number, id: number): void {
    if (id > (this.layout.fields[field] as PackedField).mask) this.#widen()
    const { word, shift, mask } = this.layout.fields[field] as PackedField
    this.#packed[word] = ((this.#packed[word] as number) & ~(mask << shift)) | (id << shift)
  }

  add(parent: number): undefined {
    this.makeRoom(this.worker, 1)
    const { words } = this.#heap
    const at = words[this.#context.shape.regions.scratch + this.worker] as number
    for (let k = 0; k < this.#packed.length; k++) words[at + k] = this.#packed[k] as number
    this.#push(parent)
  }

  /** Grows the buffers until a worker can expand a state with this many successors. */
  makeRoom(worker: number, successors: number): void {
    const [heap, buffers, own] = [this.#heap, this.#buffers, privateSlots(worker)]
    while (successors > buffers.maxSuccessors || (heap.words[own.filled] as number) >= (heap.words[own.stop] as number))
      buffers.enlarge(heap, this.layout, this.#context.team.size, Math.max(successors, buffers.maxSuccessors / 2))
  }

  /** Ends a round: stores the new ones among the buffered vectors. Returns the number of all successors of the round. */
  insert(): number {
    const { team } = this.#context
    const { stored, ends, generated } = this.#buffers.contents(this.#heap, this.layout, team.size)
    this.#table.setMaxPending(this.#buffers.records)
    this.#table.insert(team.run, stored, ends)
    this.#clearBuffers()
    return generated
  }

  #logAt(words: Int32Array, index: number): number {
    return (words[slot.log] as number) + index * logWords(this.layout)
  }

  #clearBuffers(): void {
    const { size } = this.#context.team
    for (let worker = 0; worker < size; worker++) this.#buffers.clear(this.#heap, worker)
  }

  /** Creates the regions, the kernels and the table for the layout. */
  #open(): void {
    const { heap, team, backend, shape } = this.#context
    const { layout } = this
    heap.stride = logWords(layout)
    for (let worker = 0; worker < team.size; worker++) {
      heap.reserve(shape.regions.scratch + worker, scratchWords(layout, shape))
      heap.reserve(shape.regions.recent + worker, recentStates * recentWords(layout))
    }
    this.#buffers.make(heap, layout, team.size, shape.actions)
    this.#clearBuffers()
    team.load([teamText(layout, shape), tableText(layout, team.size)].join('\n'), backend)
    const own = linkKernel(pushText(layout, shape), backend, heap.backing, { who: () => this.worker })
    this.#push = own.push as (parent: number) => number
    const everyone = range(team.size)
    const rebuild = (count: number) =>
      team.run(
        'rebuild',
        everyone.map(() => [0, count]),
        count,
      )
    this.#table = new Table(heap, layout, team.size, this.#buffers.records, rebuild)
    this.#table.make(0)
  }

  /** Chooses a new layout in the middle of a round, and converts the log, the buffers and the vector that is being built. */
  #widen(): void {
    const { heap, team, backend, sizes, beforeLayout } = this.#context
    const [old, layout, building, builder] = [this.layout, layoutOf(sizes(), undefined), this.#packed, this.worker]
    const buffered = range(team.size)
      .map(privateSlots)
      .map(own => ({
        records: heap.words.slice(heap.words[own.buffer], heap.words[own.filled]),
        skipped: heap.words[own.skipped] as number,
      }))
    beforeLayout()
    heap.reserveLog(this.count * logWords(layout))
    linkKernel(recodeFieldsText(old, layout), backend, heap.backing, {}).recode?.(this.count)
    this.layout = layout
    this.#packed = new Int32Array(layout.words)
    heap.clearRegions()
    this.#open()
    const vector = new Int32Array(layout.fields.length)
    for (const [worker, { records, skipped }] of buffered.entries()) {
      this.worker = worker
      heap.words[privateSlots(worker).skipped] = skipped
      for (let at = 0; at < records.length; at += recordWords(old)) {
        pack(layout, unpack(old, records, at, vector), this.#packed, 0)
        this.add(records[at + old.words + 1] as number)
      }
    }
    this.worker = builder
    pack(layout, unpack(old, building, 0, vector), this.#packed, 0)
  }
}

function pack({ fields, words }: Layout, vector: Int32Array, into: Int32Array, at: number): void {
  for (let k = 0; k < words; k++) into[at + k] = k === 0 ? 1 : 0
  for (let i = 0; i < fields.length; i++) {
    const { word, shift } = fields[i] as PackedField
    into[at + word] = (into[at + word] as number) | ((vector[i] as number) << shift)
  }
}

function unpack({ fields }: Layout, words: Int32Array, at: number, into: Int32Array): Int32Array {
  for (let i = 0; i < fields.length; i++) {
    const { word, shift, mask } = fields[i] as PackedField
    into[i] = ((words[at + word] as number) >>> shift) & mask
  }
  return into
}
