import type { Outcome } from '../state/locals.ts'
import type { Space } from '../world/space.ts'
import type { Buffers } from './buffers.ts'
import type { Codec } from './codec.ts'
import { expandText } from './expand-text.ts'
import { featuresOf } from './features.ts'
import { type Heap, listAt, privateSlots } from './heap.ts'
import { findText, maxNotes, noteWords, range, recentStates, recentWords, recordWords } from './macros.ts'
import { StepCache } from './memory-of-steps.ts'
import { type Regions, regionsOf } from './regions.ts'
import { denseBits } from './suited.ts'
import type { Team } from './team.ts'

/** What the engine has to tell of while it goes; states by their index in the log. */
export interface Told {
  /** A step without a successor. */
  readonly stopped: (parent: number, outcome: Outcome) => void
  /** An assertion of a monitor failed in a step from `parent`. */
  readonly failed: (parent: number, property: string, text: string) => void
  /** A property has another value in a state than it should. */
  readonly judged: (property: number, index: number) => void
}

/**
 * So many states are expanded together, whoever does it: what is missing of the memory of steps is filled in after each
 * such round, in the order of the states, so that all ids are the same for any number of workers or ranks. Then the round
 * begins again where something was missing first: so rounds are short as long as much is missing.
 */
export const round = { least: 1024, most: 16384 } as const

/** How many states the round after one of this size has. */
export function nextRound(size: number, missed: boolean): number {
  return missed ? Math.max(round.least, size / 4) : Math.min(round.most, size * 2)
}

/** What a round came to: where the buffers end, how many successors lie in them, how many there were in all. */
export interface Round {
  readonly ends: readonly number[]
  readonly stored: number
  readonly generated: number
}

/** Lets a team expand states of one layout, and fills in what is missing of the memory of steps. */
export class Rounds {
  /** The kernel that the team has to have. */
  readonly text: string
  readonly #team: Team
  readonly #space: Space
  readonly #codec: Codec
  readonly #heap: Heap
  readonly #regions: Regions
  readonly #steps: StepCache
  readonly #buffers: Buffers
  readonly #listener: Told
  /** By worker, the states of its part of the round, and the one that it goes on with. */
  #ranges: { readonly from: number; readonly to: number; next: number }[] = []

  constructor(team: Team, space: Space, codec: Codec, heap: Heap, buffers: Buffers, listener: Told) {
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

  /** Puts the successors of the states `from` to `to` into the buffers, in order: the first worker's come first. */
  run(from: number, to: number): Round & { readonly missed: boolean } {
    this.begin(from, to)
    let missed = false
    for (let notes = this.expand(); notes.length > 0; notes = this.expand()) {
      missed = true
      this.fill(notes)
      this.rewind(false)
    }
    const { ends, stored, generated } = this.result()
    return { ends, stored, generated: generated + this.report(this.noted(), 0), missed }
  }

  begin(from: number, to: number): void {
    const { size } = this.#team
    const share = Math.ceil((to - from) / size)
    const at = (i: number) => Math.min(to, from + i * share)
    this.#ranges = range(size).map(i => ({ from: at(i), to: at(i + 1), next: at(i) }))
    for (let i = 0; i < size; i++) this.#reset(i)
  }

  /** Goes on to the end of the round; the first notes of what was missing. */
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

  /** Takes back all from the first state on that something was missing for; `earlier`: that was before this team's states. */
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

  /** Without the steps that have no successor: `tell` counts those. */
  result(): Round {
    let [stored, skipped] = [0, 0]
    const { words } = this.#heap
    const ends: number[] = []
    for (let i = 0; i < this.#team.size; i++) {
      const own = privateSlots(i)
      ends.push(words[own.filled] as number)
      stored += ((words[own.filled] as number) - (words[own.buffer] as number)) / recordWords(this.#codec.layout)
      skipped += words[own.skipped] as number
    }
    return { ends, stored, generated: skipped + stored }
  }

  /** The first notes of what is to be told; each begins with its state. */
  noted(): Int32Array {
    return this.#notes('noted')
  }

  /** Passes on what was noted of a log that begins with the state `first`; how many steps had no successor. */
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

  /** Those that a single worker would have had room for. */
  #notes(kind: 'missing' | 'noted'): Int32Array {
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
    words[own.filled] = words[own.buffer] as number
    words[own.missing] = 0
    words[own.noted] = 0
    words[own.skipped] = 0
    for (let owner = 0; owner < this.#team.size; owner++) words[own.ends + owner] = listAt(words, worker, owner)
  }

  /** Puts a worker back to the first state that something was missing for, and says which that is. */
  #rewindToFirstMiss(worker: number): number {
    const own = privateSlots(worker)
    const { words } = this.#heap
    words[own.missing] = 0
    words[own.filled] = words[own.first + 1] as number
    words[own.skipped] = words[own.first + 2] as number
    words[own.noted] = words[own.first + 3] as number
    for (let owner = 0; owner < this.#team.size; owner++) this.#truncateList(worker, owner)
    return words[own.first] as number
  }

  /** Successors that a worker's buffer ends before are in no list of its. */
  #truncateList(worker: number, owner: number): void {
    const { words } = this.#heap
    const own = privateSlots(worker)
    const filled = words[own.filled] as number
    const first = listAt(words, worker, owner)
    let end = words[own.ends + owner] as number
    while (end > first && (words[end - 1] as number) >= filled) end--
    words[own.ends + owner] = end
  }

  /** What was put into the buffers was not stored: nothing was seen lately. */
  #clearRecent(): void {
    const { words } = this.#heap
    for (const region of this.#regions.recent) {
      const at = words[region] as number
      words.fill(0, at, at + recentStates * recentWords(this.#codec.layout))
    }
  }
}
