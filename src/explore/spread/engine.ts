/*
 * The engine of one rank in a distributed breadth-first search. Visited states are sharded by hash (`visited`, `shard`).
 * For each batch (`batches`), the ranks divide the frontier (`frontier`), expand their ranges (`expander`), send the
 * successors to their owners, and check those that were new. Every rank fills the cache misses of all ranks in the same
 * order, so ids agree without negotiation. States get the same numbers as in `PackedEngine`, and every rank learns of
 * every finding.
 */

import type { PropertyValue } from '../model/property-value.ts'
import { backingFor } from '../packed/backing.ts'
import { chooseLayout, dropsMessageBits } from '../packed/choose-layout.ts'
import { Codec } from '../packed/codec.ts'
import type { EngineState } from '../packed/engine.ts'
import { Heap, slot } from '../packed/heap.ts'
import { inboxesIn, internInboxes } from '../packed/inboxes.ts'
import type { Backend } from '../packed/kernels.ts'
import { Overflow } from '../packed/layout.ts'
import { logWords, maxNotes, noteWords } from '../packed/macros.ts'
import { PropertyChecker } from '../packed/property-checker.ts'
import type { CheckedProperty } from '../packed/property-tables.ts'
import { recoder } from '../packed/recode.ts'
import type { SearchListener } from '../packed/rounds.ts'
import type { Space } from '../world/space.ts'
import { type Batch, Batches } from './batches.ts'
import { Expander } from './expander.ts'
import { Frontier, partAt } from './frontier.ts'
import { type Collective, gatherItems, gatherNamed, gatherWords, joined, type Ranks, sum } from './ranks.ts'
import { openPart, type Part, partOf } from './saved.ts'
import { type Page, Visited } from './visited.ts'

export interface SpreadEngineOptions {
  readonly ranks: Ranks
  /** The number of shards per rank, which is the same on all ranks. */
  readonly shards: number
  readonly expand: Backend
  /** The number of states for which the tables of all ranks together are sized initially. */
  readonly expected: number
}

/** A state in which property `q` does not have its wanted value. */
interface Mismatch {
  readonly q: number
  readonly index: number
  readonly value: PropertyValue
}

/** Each rank's counts from expanding its range. `missing` and `events` are lengths of notes in words. */
type Expanded = Record<'missing' | 'events' | 'stored' | 'generated' | 'widest', number[]>

export class SpreadEngine {
  /** The totals of all ranks. */
  count: number
  generated: number
  readonly #space: Space
  readonly #properties: readonly CheckedProperty[]
  readonly #options: SpreadEngineOptions
  readonly #listener: SearchListener
  readonly #ranks: Ranks
  readonly #heap: Heap
  readonly #checker: PropertyChecker
  readonly #visited: Visited
  readonly #frontier: Frontier
  readonly #batches: Batches
  #expander: Expander
  /** The number of states in the fullest shard of any rank. */
  #fullest = 0
  /** Among this rank's new states of a batch: the first mismatch per property, and the number that violate a constraint. */
  #batchResult = { mismatches: new Map<number, Mismatch>(), bounded: 0 }
  #reportedValue: PropertyValue = false
  readonly #traced = new Map<number, { readonly codec: Codec; readonly state: Int32Array; readonly parent: number }>()

  constructor(
    space: Space,
    properties: readonly CheckedProperty[],
    options: SpreadEngineOptions,
    listener: SearchListener,
    saved: Omit<EngineState, 'log'>,
    pages: readonly Page[],
  ) {
    this.#space = space
    this.#properties = properties
    this.#options = options
    this.#listener = listener
    this.#ranks = options.ranks
    this.count = saved.count
    this.generated = saved.generated
    this.#heap = new Heap(backingFor(options.expand))
    this.#checker = new PropertyChecker(properties, space.parts, this.#heap, (q, index) => this.#onMismatch(q, index))
    for (const q of saved.closed) this.close(q)
    this.#visited = new Visited(options.ranks, options.shards, options.expand, saved.layout, pages)
    this.#frontier = new Frontier(saved.layout)
    this.#batches = new Batches(options.ranks.size)
    this.#expander = this.#expanderFor(Codec.restored(space.parts, saved.layout, saved.messages))
  }

  /** The memory use of this rank. */
  get bytes(): number {
    return this.#heap.bytes + this.#visited.bytes + this.#frontier.bytes
  }

  /** Takes over the states of a saved search. Each part must be passed to exactly one rank. */
  *adopt(parts: readonly Part[]): Collective<void> {
    const opened = parts.map(openPart)
    for (const one of opened.flatMap(part => part.segments.splice(0)).sort((a, b) => a.first - b.first))
      this.#frontier.add(one)
    yield* this.#distribute(() => joined(opened.map(part => part.next())))
    const best = chooseLayout(this.#space.parts, 'tight')
    if (JSON.stringify(best) !== JSON.stringify(this.#expander.codec.layout)) yield* this.#layOut()
  }

  savePart(): { readonly engine: Omit<EngineState, 'log'>; readonly pages: readonly Page[]; readonly part: Part } {
    const { layout, messages } = this.#expander.codec
    const { pages } = this.#visited
    const engine = {
      layout,
      messages: messages.map(one => one ?? null),
      count: this.count,
      generated: this.generated,
      engine: this.#options.expand,
      closed: [...this.#checker.closed],
    }
    return { engine, pages, part: partOf(this.#frontier.segments, pages.length, page => this.#visited.own(page)) }
  }

  /**
   * Stores and checks the successors of a prefix of the states `from` to `to`. No further round starts once `limit` states are
   * stored. Returns the first unexpanded state, and the number of new states that violate a constraint.
   */
  *advance(from: number, to: number, limit: number): Collective<{ readonly next: number; readonly bounded: number }> {
    for (;;) {
      const batch = this.#batches.next(from, to)
      try {
        const expanded = yield* this.#expand(batch, limit)
        if (expanded) return { next: batch.to, bounded: yield* this.#store(batch, expanded) }
      } catch (error) {
        // All ranks fill the same steps, so all of them overflow together.
        if (!(error instanceof Overflow)) throw error
        yield* this.#layOut()
      }
    }
  }

  /** Fetches the path to a state from the owners, for `parent` and `tuple`. */
  *trace(index: number): Collective<void> {
    const path = []
    for (let at = index; at >= 0 && !this.#traced.has(at);) {
      const found = yield* this.#visited.find(at)
      path.push({ at, ...found })
      at = found.parent
    }
    for (const { at, ...found } of path) this.#traced.set(at, { ...found, codec: this.#expander.codec })
  }

  isTraced(index: number): boolean {
    return this.#traced.has(index)
  }
  parent(index: number): number {
    return this.#traced.get(index)?.parent as number
  }
  tuple(index: number): Int32Array {
    const found = this.#traced.get(index)
    return found?.codec.decode(found.state, 0, new Int32Array(this.#space.parts.width)) as Int32Array
  }

  /** Returns the value of the property in the state that is being reported. */
  value(): PropertyValue {
    return this.#reportedValue
  }
  close(q: number): void {
    this.#checker.close(q)
  }
  /** Does nothing, because the rank that checked the state has already marked and counted it. */
  end(): boolean {
    return false
  }

  /** Writes this rank's successors to its buffer. Returns `undefined` if the batch was abandoned. */
  *#expand(batch: Batch, limit: number): Collective<Expanded | undefined> {
    const { rounds } = this.#expander
    const count = this.#expander.load(yield* this.#frontier.deal(this.#ranks, batch.from, batch.to))
    let [mostMisses, isInOrder] = [0, true]
    for (rounds.begin(0, count); ;) {
      const notes = rounds.expand()
      const { stored, generated } = rounds.result()
      const all = yield* gatherNamed(this.#ranks, {
        missing: notes.length,
        events: rounds.events().length,
        stored,
        generated,
        widest: this.#expander.widest,
      })
      const keysFit = (batch.to - batch.from) * Math.max(...all.widest) < 2 ** 31
      const uneventful = sum(all.missing) + sum(all.events) === 0 && this.count + sum(all.stored) < limit
      if (batch.rounds > 1 && !(uneventful && keysFit)) {
        rounds.forgetRecent()
        this.#batches.giveUp(batch)
        return undefined
      }
      if (!keysFit) throw new Error(`a state has ${Math.max(...all.widest)} successors: too many for several ranks`)
      if (sum(all.missing) > 0) {
        mostMisses = Math.max(mostMisses, sum(all.missing) / noteWords)
        isInOrder = false
        rounds.fill(yield* this.#firstNotes(notes, all.missing))
      } else if (isInOrder || sum(all.events) === 0) {
        this.#batches.done(batch, mostMisses)
        return all
      } else {
        // As in `Rounds.run`, one more pass notes the events in order.
        isInOrder = true
        rounds.forgetRecent()
        rounds.begin(0, count)
      }
    }
  }

  /** Stores and checks the buffered successors. Returns the number of new states that violate a constraint. */
  *#store({ from, to }: Batch, expanded: Expanded): Collective<number> {
    const [ranks, expander] = [this.#ranks, this.#expander]
    const before = partAt(0, to - from, ranks.rank, ranks.size)
    if (sum(expanded.events) > 0) {
      const notes = expander.rounds.events().map((word, i) => (i % noteWords === 0 ? word + before : word))
      this.generated += expander.rounds.report(yield* this.#firstNotes(notes, expanded.events), from)
    }
    const page = { first: this.count, from, stride: Math.max(...expanded.widest) }
    const capacity = this.#fullest + Math.ceil(sum(expanded.stored) / this.#visited.owners)
    const added = expander.pick(yield* this.#visited.add(page, expander.successors(before, page.stride), capacity))
    this.#batchResult = { mismatches: new Map(), bounded: 0 }
    this.#checker.check(0, added)
    const { mismatches, bounded } = this.#batchResult
    const all = yield* gatherNamed(ranks, {
      added,
      bounded,
      mismatches: mismatches.size,
      fullest: this.#visited.fullest,
    })
    const first = this.count + this.#before(all.added)
    this.#frontier.dropBefore(to)
    this.#frontier.add(expander.segment(first, added))
    this.count += sum(all.added)
    this.generated += sum(expanded.generated)
    this.#fullest = Math.max(...all.fullest)
    if (sum(all.mismatches) > 0)
      yield* this.#report([...mismatches.values()].map(one => ({ ...one, index: first + one.index })))
    return sum(all.bounded)
  }

  #onMismatch(q: number, index: number): void {
    const { bound } = this.#properties[q] as CheckedProperty
    const value = this.#checker.value(q, index)
    if (!bound) this.close(q)
    else if (this.#expander.end(index)) this.#batchResult.bounded++
    const reportable = !bound || typeof value === 'string'
    if (reportable && !this.#batchResult.mismatches.has(q)) this.#batchResult.mismatches.set(q, { q, index, value })
  }

  /** Reports, for each property, the first mismatch of any rank. */
  *#report(own: readonly Mismatch[]): Collective<void> {
    const reported = new Set<number>()
    for (const { q, index, value } of yield* gatherItems(this.#ranks, own)) {
      if (reported.has(q)) continue
      reported.add(q)
      this.#reportedValue = value
      this.#listener.mismatched(q, index)
    }
  }

  /** Gathers the notes of all ranks, truncated to what a single process could have recorded. */
  #firstNotes(own: Int32Array, lengths: readonly number[]): Collective<Int32Array> {
    return gatherWords(this.#ranks, own.subarray(0, Math.max(0, maxNotes * noteWords - this.#before(lengths))))
  }

  /** Sums the values of the lower ranks. */
  #before(byRank: readonly number[]): number {
    return sum(byRank.slice(0, this.#ranks.rank))
  }

  /** Changes the layout as `PackedEngine` does. Hashes change with it, so most states move to another owner. */
  *#layOut(): Collective<void> {
    const [{ parts }, heap, old] = [this.#space, this.#heap, this.#expander.codec]
    if (dropsMessageBits(parts, old.layout, 'tight'))
      internInboxes(yield* gatherWords(this.#ranks, inboxesIn(this.#visited.allOwn(), old, parts)), old, parts)
    const codec = new Codec(parts, chooseLayout(parts, 'tight'))
    if (codec.layout.net && !old.layout.net) codec.assignAll()
    const recode = recoder(heap, old, codec, parts, this.#options.expand)
    this.#frontier.recode(codec.layout, states => {
      const [count, at] = [states.length / logWords(old.layout), heap.words[slot.log] as number]
      heap.reserveLog(states.length)
      heap.words.set(states, at)
      recode(count)
      return heap.words.subarray(at, at + count * logWords(codec.layout))
    })
    this.#visited.recode(old, codec, parts)
    this.#expander = this.#expanderFor(codec)
    yield* this.#distribute(page => this.#visited.own(page))
  }

  #expanderFor(codec: Codec): Expander {
    const { expand } = this.#options
    const expander = new Expander(this.#space, codec, this.#heap, expand, this.#visited.owners, this.#listener)
    this.#checker.layOut(codec, expand)
    return expander
  }

  #distribute(source: (page: number) => Int32Array): Collective<void> {
    return this.#visited.distribute(source, this.#expander.sort, this.#options.expected)
  }
}
