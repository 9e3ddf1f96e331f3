import type { Outcome } from '../state/locals.ts'
import type { Space } from '../world/space.ts'
import { type Buffered, type Buffers, mergeByParent, recordsOf } from './buffers.ts'
import { denseBits } from './choose-layout.ts'
import type { Codec } from './codec.ts'
import { nextPowerOfTwo } from './entries.ts'
import { expandText } from './expand-text.ts'
import { featuresOf } from './features.ts'
import { type Heap, privateSlots } from './heap.ts'
import { findText, maxNotes, noteWords, range, recentStates, recentWords } from './macros.ts'
import { type Regions, regionsOf } from './regions.ts'
import { StepCache } from './step-cache.ts'
import type { Team } from './team.ts'

/** Receives the events of a search from its engine. States are identified by their index in the log. */
export interface SearchListener {
  /** A step from `parent` has no successor, because of a runtime error in the spec or an unhandled input. */
  readonly stopped: (parent: number, outcome: Outcome) => void
  /** An assertion of a monitor failed in a step from `parent`. */
  readonly failed: (parent: number, property: string, text: string) => void
  /** A property does not have its wanted value in a state. */
  readonly mismatched: (property: number, index: number) => void
}

/** The bounds on the number of states in a round. */
export const round = { least: 1024, most: 16384 } as const

/**
 * Returns the size of the round that follows one of this size. It shrinks if a pass had more misses than could be noted. It stays a small
 * part of the states that are `expanded` so far, because a limit on states is tested only between rounds.
 */
export function nextRound(size: number, wasCrowded: boolean, expanded: number): number {
  return Math.max(round.least, Math.min(round.most, wasCrowded ? size >>> 1 : size * 2, expanded >>> 5))
}

/** Expanding a state takes about as long as inserting this many successors, which is the unit of a team's work. */
const successorsPerState = 6

/** A worker's section of `Regions.todo`. */
interface Share {
  readonly from: number
  /** The end of the states of this pass, and the next of them to expand. */
  to: number
  next: number
}

/**
 * Expands rounds of states in one layout on a team. A round takes several passes. Each one postpones the states for which the step
 * cache lacks something, and the calling thread then fills these misses in the order of the states. So ids are the same for any number
 * of workers or ranks. In the end the successors are buffered in the order of their parents, as if nothing had been missing.
 */
export class Rounds {
  /** The kernel text that the team must load. */
  readonly text: string
  readonly #team: Team
  readonly #space: Space
  readonly #codec: Codec
  readonly #heap: Heap
  readonly #regions: Regions
  readonly #steps: StepCache
  readonly #buffers: Buffers
  readonly #listener: SearchListener
  #shares: Share[] = []

  constructor(team: Team, space: Space, codec: Codec, heap: Heap, buffers: Buffers, listener: SearchListener) {
    const features = featuresOf(space.model)
    this.#team = team
    this.#space = space
    this.#codec = codec
    this.#heap = heap
    this.#regions = regionsOf(space.parts, heap, denseBits(space.parts, codec.layout), team.size)
    this.#steps = new StepCache(space, codec, heap, features, this.#regions)
    this.#buffers = buffers
    this.#listener = listener
    buffers.make(heap, codec.layout, team.size, this.#steps.maxSuccessors)
    this.text = [findText, expandText(codec.layout, features, this.#regions)].join('\n')
  }

  /** Writes the successors of the states `from` to `to` to the buffers, in order, starting with the first worker's. */
  run(from: number, to: number): Buffered & { readonly wasCrowded: boolean } {
    const mostMisses = this.#passes(from, to)
    if (mostMisses > 0 && this.events().length > 0) {
      // The passes have noted their events out of order. The cache is complete now, so one more pass notes them in order.
      this.forgetRecent()
      this.#passes(from, to)
    }
    const { ends, stored, generated } = this.result()
    return { ends, stored, generated: generated + this.report(this.events(), 0), wasCrowded: mostMisses === maxNotes }
  }

  /** Returns the largest number of misses that were filled after one pass. */
  #passes(from: number, to: number): number {
    let mostMisses = 0
    this.begin(from, to)
    for (let notes = this.expand(); notes.length > 0; notes = this.expand()) {
      mostMisses = Math.max(mostMisses, notes.length / noteWords)
      this.fill(notes)
    }
    return mostMisses
  }

  /** Empties the buffers, and divides the states of a round among the workers. */
  begin(from: number, to: number): void {
    const [{ size }, count] = [this.#team, to - from]
    this.#heap.reserve(this.#regions.todo, nextPowerOfTwo(Math.max(round.most, count)))
    const { words } = this.#heap
    const todo = words[this.#regions.todo] as number
    for (let i = 0; i < count; i++) words[todo + i] = from + i
    const at = (worker: number): number => Math.min(count, worker * Math.ceil(count / size))
    this.#shares = range(size).map(worker => ({ from: at(worker), to: at(worker + 1), next: at(worker) }))
    for (const worker of range(size)) {
      words[privateSlots(worker).events] = 0
      this.#buffers.clear(this.#heap, worker)
    }
  }

  /** Makes a pass over the states that are left of the round, and returns the first notes of cache misses. */
  expand(): Int32Array {
    const [heap, shares] = [this.#heap, this.#shares]
    const buffered = shares.map((_, worker) => recordsOf(heap, worker).length)
    for (const [worker, { from }] of shares.entries()) {
      heap.words[privateSlots(worker).missing] = 0
      heap.words[privateSlots(worker).postponed] = from
    }
    this.#runKernels()
    for (const [worker, share] of shares.entries()) {
      if (buffered[worker]) mergeByParent(recordsOf(heap, worker), buffered[worker], this.#codec.layout)
      share.next = share.from
      share.to = heap.words[privateSlots(worker).postponed] as number
    }
    return this.#steps.localize(this.#notes('missing'))
  }

  /** A kernel stops when its buffer is full, and continues once that has grown. */
  #runKernels(): void {
    for (let isFull = false; ; isFull = true) {
      const work = this.#shares.reduce((sum, one) => sum + one.to - one.next, 0)
      if (work === 0) return
      if (isFull || this.#steps.maxSuccessors > this.#buffers.maxSuccessors)
        this.#buffers.enlarge(this.#heap, this.#codec.layout, this.#team.size, this.#steps.maxSuccessors)
      const left = this.#shares.map(one => [one.next, one.to])
      const reached = this.#team.run('expand', left, work * successorsPerState)
      for (const [worker, share] of this.#shares.entries()) share.next = reached[worker] as number
    }
  }

  /** Fills misses, and prepares the next pass. */
  fill(notes: Int32Array): void {
    for (let n = 0; n < notes.length; n += noteWords)
      this.#steps.fill(notes[n] as number, notes[n + 1] as number, notes[n + 2] as number, notes[n + 3] as number)
    // A postponed state must not leave a successor to a later state.
    this.forgetRecent()
  }

  /** The counts exclude steps without a successor, which `report` counts. */
  result(): Buffered {
    return this.#buffers.contents(this.#heap, this.#codec.layout, this.#team.size)
  }

  /** Returns the first notes of events to report. Each starts with the index of its state. */
  events(): Int32Array {
    return this.#notes('events')
  }

  /** Passes events to the listener, adding `first` to their state indices. Returns the number of steps without a successor. */
  report(notes: Int32Array, first: number): number {
    let stopped = 0
    for (let n = 0; n < notes.length; n += noteWords) {
      const [parent = 0, kind, a = 0, b = 0] = notes.subarray(n, n + noteWords)
      if (kind === 1) {
        stopped++
        this.#listener.stopped(first + parent, this.#steps.stop(a))
      } else
        for (const one of this.#space.parts.monitors.hearing(a, b - 1).failed)
          this.#listener.failed(first + parent, one.property, one.text)
    }
    return stopped
  }

  /** Concatenates the workers' notes, truncated to what a single worker could have recorded. */
  #notes(kind: 'missing' | 'events'): Int32Array {
    const { words } = this.#heap
    const counts = range(this.#team.size).map(i => (words[privateSlots(i)[kind]] as number) * noteWords)
    const all = counts.reduce((sum, one) => sum + one, 0)
    const notes = new Int32Array(Math.min(all, maxNotes * noteWords))
    for (let i = 0, to = 0; to < notes.length; i++) {
      const at = words[this.#regions[kind][i] as number] as number
      const taken = Math.min(counts[i] as number, notes.length - to)
      notes.set(words.subarray(at, at + taken), to)
      to += taken
    }
    return notes
  }

  /** Clears the caches of recent successors. That is needed before any state is expanded out of order, or once more. */
  forgetRecent(): void {
    const { words } = this.#heap
    for (const region of this.#regions.recent) {
      const at = words[region] as number
      words.fill(0, at, at + recentStates * recentWords(this.#codec.layout))
    }
  }
}
