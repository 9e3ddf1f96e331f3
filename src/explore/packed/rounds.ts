import type { Outcome } from '../state/locals.ts'
import type { Space } from '../world/space.ts'
import type { Buffered, Buffers } from './buffers.ts'
import { denseBits } from './choose-layout.ts'
import type { Codec } from './codec.ts'
import { expandText } from './expand-text.ts'
import { featuresOf } from './features.ts'
import { type Heap, listAt, privateSlots } from './heap.ts'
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

/**
 * The bounds on the number of states in a round. Cache misses are filled after a pass over the round, in state order, so ids are the
 * same for any number of workers or ranks. The round then restarts at its first miss, so rounds stay short while misses are frequent.
 */
export const round = { least: 1024, most: 16384 } as const

/** Returns the size of the round that follows one of this size. */
export function nextRound(size: number, missed: boolean): number {
  return missed ? Math.max(round.least, size / 4) : Math.min(round.most, size * 2)
}

/** Expands rounds of states in one layout on a team, and fills the misses of the step cache. */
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
  /** Per worker, its range of the round and the next state to expand. */
  #ranges: { readonly from: number; readonly to: number; next: number }[] = []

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
  run(from: number, to: number): Buffered & { readonly missed: boolean } {
    this.begin(from, to)
    let missed = false
    for (let notes = this.expand(); notes.length > 0; notes = this.expand()) {
      missed = true
      this.fill(notes)
      this.rewind(false)
    }
    const { ends, stored, generated } = this.result()
    return { ends, stored, generated: generated + this.report(this.events(), 0), missed }
  }

  begin(from: number, to: number): void {
    const { size } = this.#team
    const share = Math.ceil((to - from) / size)
    const at = (i: number) => Math.min(to, from + i * share)
    this.#ranges = range(size).map(i => ({ from: at(i), to: at(i + 1), next: at(i) }))
    for (let i = 0; i < size; i++) this.#reset(i)
  }

  /** Expands the rest of the round, and returns the first notes of cache misses. */
  expand(): Int32Array {
    for (let full = false; ; full = true) {
      const work = this.#ranges.reduce((sum, one) => sum + one.to - one.next, 0)
      if (work === 0) return this.#steps.localize(this.#notes('missing'))
      if (full || this.#steps.maxSuccessors > this.#buffers.maxSuccessors)
        this.#buffers.enlarge(this.#heap, this.#codec.layout, this.#team.size, this.#steps.maxSuccessors)
      const left = this.#ranges.map(one => [one.next, one.to])
      const reached = this.#team.run('expand', left, work)
      for (const [i, part] of this.#ranges.entries()) part.next = reached[i] as number
    }
  }

  fill(notes: Int32Array): void {
    for (let n = 0; n < notes.length; n += noteWords)
      this.#steps.fill(notes[n] as number, notes[n + 1] as number, notes[n + 2] as number, notes[n + 3] as number)
  }

  /** Discards all work from the first state with a miss onwards. `earlier` means that this state precedes the team's range. */
  rewind(earlier: boolean): void {
    let afterMiss = earlier
    for (const [i, part] of this.#ranges.entries())
      if (afterMiss) {
        this.#reset(i)
        part.next = part.from
      } else if (this.#heap.words[privateSlots(i).missing] !== 0) {
        part.next = this.#rewindToFirstMiss(i)
        afterMiss = true
      }
    this.#clearRecent()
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

  #reset(worker: number): void {
    const { words } = this.#heap
    const own = privateSlots(worker)
    words[own.missing] = 0
    words[own.events] = 0
    this.#buffers.clear(this.#heap, worker, this.#team.size)
  }

  /** Resets a worker to its first state with a miss, and returns that state. */
  #rewindToFirstMiss(worker: number): number {
    const own = privateSlots(worker)
    const { words } = this.#heap
    words[own.missing] = 0
    words[own.filled] = words[own.first + 1] as number
    words[own.skipped] = words[own.first + 2] as number
    words[own.events] = words[own.first + 3] as number
    for (let owner = 0; owner < this.#team.size; owner++) this.#truncateList(worker, owner)
    return words[own.first] as number
  }

  /** Removes the successors beyond the end of a worker's buffer from its list for an owner. */
  #truncateList(worker: number, owner: number): void {
    const { words } = this.#heap
    const own = privateSlots(worker)
    const filled = words[own.filled] as number
    const first = listAt(words, worker, owner)
    let end = words[own.ends + owner] as number
    while (end > first && (words[end - 1] as number) >= filled) end--
    words[own.ends + owner] = end
  }

  /** Clears the caches of recent successors, which may hold discarded ones. */
  #clearRecent(): void {
    const { words } = this.#heap
    for (const region of this.#regions.recent) {
      const at = words[region] as number
      words.fill(0, at, at + recentStates * recentWords(this.#codec.layout))
    }
  }
}
