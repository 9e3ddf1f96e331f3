import type { ClosedModel } from '../model/closed.ts'
import type { Ruling } from '../state/judge.ts'
import type { Parts } from '../state/parts.ts'
import type { Space } from '../world/space.ts'
import { backingFor } from './backing.ts'
import { Buffers } from './buffers.ts'
import { Codec, type Message } from './codec.ts'
import { hasKernel } from './features.ts'
import { Heap, listAt, privateSlots, slot } from './heap.ts'
import { inboxesIn, internInboxes } from './inboxes.ts'
import type { Asked } from './judges.ts'
import { PropertyChecker } from './judging.ts'
import { type Engine, linkKernel } from './kernels.ts'
import { type Layout, Overflow } from './layout.ts'
import type { Functions } from './link.ts'
import { logWords, range, recordWords } from './macros.ts'
import { recoder } from './recode.ts'
import { nextRound, Rounds, round, type Told } from './rounds.ts'
import { SleepSets } from './sleep.ts'
import { dropsMessageBits, chooseLayout } from './suited.ts'
import { Table } from './table.ts'
import { hashFnText, tableText } from './table-text.ts'
import { singleThreadTeam, type Team } from './team.ts'
import { warmUpWalks } from './walk.ts'

export interface EngineOptions {
  /** `reference`: every successor is built by `Space`, nothing is generated but the table. */
  readonly expand: Engine | 'reference'
  /** How many states the table is made for at first. */
  readonly expected: number
  /** `Space` finds the successors until there are so many states: a smaller model is not worth a kernel of its own. */
  readonly warm: number
  /** Who runs the kernels; nobody else than the caller when absent. */
  readonly team?: Team
}

/** A search's states and where it is with them. */
export interface EngineState {
  readonly layout: Layout
  /** By place among the bits of a state, the messages. */
  readonly messages: readonly (Message | null)[]
  readonly count: number
  readonly generated: number
  readonly engine: Engine | 'reference'
  readonly closed: readonly number[]
  readonly log: Int32Array
}

/** The visited states, packed, and the kernels that find their successors; `Space` is what both are measured by. */
export class PackedEngine {
  readonly model: ClosedModel
  readonly #space: Space
  readonly #parts: Parts
  readonly #options: EngineOptions
  readonly #properties: readonly Asked[]
  readonly #listener: Told
  readonly #team: Team
  readonly #heap: Heap
  #codec: Codec
  readonly #checker: PropertyChecker
  #rounds: Rounds | undefined
  #table: Table
  #sleepSets: SleepSets | undefined
  /** The kernels of the caller itself: they serve the reference. */
  #ownKernels: Functions = {}
  #engine: Engine | 'reference' = 'reference'
  /** How many states the next round is of. */
  #roundSize: number = round.least
  readonly #buffers = new Buffers()
  /** Successors of enabled actions so far, and the first state. */
  generated = 1
  readonly #tuple: Int32Array

  constructor(space: Space, properties: readonly Asked[], options: EngineOptions, listener: Told) {
    this.model = space.model
    this.#space = space
    this.#parts = space.parts
    this.#options = options
    this.#properties = properties
    this.#listener = listener
    this.#team = options.team ?? singleThreadTeam(backingFor(options.expand))
    this.#heap = new Heap(this.#team.backing)
    this.#checker = new PropertyChecker(properties, space.parts, this.#heap, listener.judged)
    this.#tuple = new Int32Array(space.parts.width)
    this.#codec = new Codec(space.parts, chooseLayout(space.parts, false))
    this.#table = new Table(this.#heap, this.#codec.layout, 1, 0, () => {})
  }

  get count(): number {
    return this.#heap.words[slot.count] as number
  }
  get layout(): Layout {
    return this.#codec.layout
  }
  /** What expands at present. */
  get engine(): Engine | 'reference' {
    return this.#engine
  }
  /** The memory it holds for states, in bytes: the table, the log, and what is remembered of steps. */
  get bytes(): number {
    return this.#heap.bytes
  }

  /** All that is needed to go on in another process, besides what the ids stand for. */
  save(): EngineState {
    const { layout, messages } = this.#codec
    const at = this.#logAt(0)
    return {
      ...{ layout, messages: messages.map(one => one ?? null), count: this.count, generated: this.generated },
      ...{ engine: this.#engine, closed: [...this.#checker.closed] },
      log: this.#heap.words.slice(at, at + this.count * logWords(layout)),
    }
  }

  /** Goes on where another process saved. */
  restore(saved: EngineState): void {
    this.#codec = Codec.restored(this.#parts, saved.layout, saved.messages)
    this.#heap.reserveLog(saved.log.length)
    this.#heap.words.set(saved.log, this.#heap.words[slot.log] as number)
    this.#heap.words[slot.count] = saved.count
    this.generated = saved.generated
    for (const q of saved.closed) this.close(q)
    const { expand } = this.#options
    this.#engine = saved.engine
    this.#layOut(saved.engine === 'reference' || expand === 'reference' ? 'reference' : expand)
  }

  /** Stores the first state, which `Space.begin` left. */
  begin(): void {
    this.#heap.words[slot.count] = 0
    this.#layOut('reference')
    const at = this.#bufferAt(0)
    this.#codec.encode(this.#space.next, this.#heap.words, at)
    this.#call('hash', at)
    this.#heap.words[at + this.#codec.layout.words + 1] = -1
    this.#insert(1, [at + recordWords(this.#codec.layout)])
  }

  /** Lets a kernel take over from the reference, once there are enough states. */
  warmUp(): void {
    const { expand, warm } = this.#options
    if (this.#engine === 'reference' && this.count >= warm && expand !== 'reference' && hasKernel(this.model)) {
      const bounds = this.#properties.flatMap(one => (one.bound ? [one.judge] : []))
      warmUpWalks(this.#space, state => bounds.every(one => one.ruling(state) === true))
      this.#layOut(expand)
    }
  }

  /** Finds and stores the successors of some of the states `from` to `to`; says with which it has not begun. */
  expand(from: number, to: number): number {
    this.warmUp()
    const end = Math.min(to, from + this.#roundSize)
    this.#retryOnOverflow(() => (this.#engine === 'reference' ? this.#expandByReference(from, end) : this.#expandByKernel(from, end)))
    return end
  }

  /** Asks the properties about the states `from` to `to`. */
  judge(from: number, to: number): void {
    this.#checker.judge(from, to)
  }

  /** The value of a property, by its place among those asked, in a state. */
  ruling(q: number, index: number): Ruling {
    return this.#checker.ruling(q, index)
  }

  /** Nothing more is to be found out about a property, by its place among those asked. */
  close(q: number): void {
    this.#checker.close(q)
  }

  /** Nothing goes on from this state; false when that was said before. */
  end(index: number): boolean {
    const at = this.#logAt(index) + this.#codec.layout.words
    const { words } = this.#heap
    const before = words[at] as number
    words[at] = before | (1 << 31)
    return before >= 0
  }

  ended(index: number): boolean {
    return (this.#heap.words[this.#logAt(index) + this.#codec.layout.words] as number) < 0
  }
  /** The properties, by their places, of which nothing more is to be found out. */
  get closed(): readonly number[] {
    return [...this.#checker.closed]
  }

  /** The index of the state that a state was reached from first; -1 of the first. */
  parent(index: number): number {
    const word = this.#heap.words[this.#logAt(index) + this.#codec.layout.words] as number
    return (word & 0x7fff_ffff) - 1
  }

  /** A state as the parts know it. */
  tuple(index: number): Int32Array {
    return this.#codec.decode(this.#heap.words, this.#logAt(index), new Int32Array(this.#parts.width))
  }

  // ---------------------------------------------------------------- a round

  #expandByKernel(from: number, to: number): void {
    this.#sleepSets?.ensureCapacity(from, this.count)
    const { stored, generated, ends, missed } = (this.#rounds as Rounds).run(from, to)
    this.#table.setMaxPending(this.#buffers.records)
    this.generated += generated
    this.#roundSize = nextRound(this.#roundSize, missed)
    this.#sleepSets?.ensureCapacity(from, this.count + stored + 1)
    this.#insert(stored, ends)
  }

  /** The same, each successor built by `Space`. */
  #expandByReference(from: number, to: number): void {
    const { words: w } = this.#codec.layout
    const record = recordWords(this.#codec.layout)
    const start = this.#bufferAt(0)
    let end = start
    let dropped = 0
    for (let parent = from; parent < to; parent++) {
      const at = this.#logAt(parent)
      if ((this.#heap.words[at + w] as number) < 0) continue
      const state = this.#codec.decode(this.#heap.words, at, this.#tuple)
      this.#space.expand(state, (_kind, _node, _arg, outcome) => {
        for (const one of this.#parts.monitors.take()) this.#listener.failed(parent, one.property, one.text)
        if (outcome !== undefined && (outcome.breach !== undefined || outcome.unhandled)) {
          dropped++
          this.#listener.stopped(parent, outcome)
          return
        }
        if ((end - start) / record + 1 > this.#buffers.records) {
          this.#buffers.records *= 2
          throw new Overflow('buffer')
        }
        const { words } = this.#heap
        this.#codec.encode(this.#space.next, words, end)
        words[end + w + 1] = parent
        end += record
      })
    }
    for (let at = start; at < end; at += record) this.#call('hash', at)
    this.generated += (end - start) / record + dropped
    this.#insert((end - start) / record, [end])
  }

  // ---------------------------------------------------------------- the table

  #bufferAt(worker: number): number {
    return this.#heap.words[privateSlots(worker).buffer] as number
  }
  #logAt(index: number): number {
    return (this.#heap.words[slot.log] as number) + index * logWords(this.#codec.layout)
  }
  #call(name: string, ...args: number[]): number {
    return (this.#ownKernels[name] as (...args: number[]) => number)(...args)
  }
  /** How many share the table. */
  get #owners(): number {
    return this.#engine === 'reference' ? 1 : this.#team.size
  }

  /** Runs a function of the table at each of its owners. */
  #atOwners(name: string, args: readonly number[], work: number): void {
    if (this.#engine === 'reference') this.#call(name, ...args)
    else
      this.#team.run(
        name,
        range(this.#team.size).map(() => args),
        work,
      )
  }

  /** By owner, how many of the buffered successors are its. */
  #shares(): number[] {
    const { words } = this.#heap
    const all = range(this.#team.size)
    const part = (worker: number, owner: number) =>
      (words[privateSlots(worker).ends + owner] as number) - listAt(words, worker, owner)
    return all.map(owner => all.reduce((sum, worker) => sum + part(worker, owner), 0))
  }

  /** Stores the new ones of so many successors, which end there in the buffers. */
  #insert(records: number, ends: readonly number[]): void {
    this.#table.ensureCapacity(records, this.#owners === 1 ? [records] : this.#shares())
    if (this.#owners === 1) {
      this.#atOwners('insert', [this.#bufferAt(0), ends[0] as number], records)
      return
    }
    this.#atOwners('insert', [], records)
    const { words } = this.#heap
    const all = range(this.#team.size)
    let to = this.count
    const ranges = all.map(worker => {
      const from = to
      for (const owner of all) to += words[privateSlots(owner).added + worker] as number
      return [from, to]
    })
    this.#team.run('append', ranges, records)
    words[slot.count] = to
  }

  // ---------------------------------------------------------------- layouts

  /** Runs what may find that something does not fit; then all is laid out anew, and it is run again. */
  #retryOnOverflow<T>(run: () => T): T {
    for (;;) {
      try {
        return run()
      } catch (error) {
        if (!(error instanceof Overflow)) throw error
        this.#layOut(this.#engine)
      }
    }
  }

  /**
   * Lays everything out anew: the fields as wide as what was seen asks for, kernels for that layout, the states of the log
   * moved to it. What is remembered of steps is asked for again, at the cost of a look-up each.
   */
  #layOut(engine: Engine | 'reference'): void {
    const [heap, old, count] = [this.#heap, this.#codec, this.count]
    const target = engine === 'reference' ? 'javascript' : engine
    const bits = engine !== 'reference'
    if (dropsMessageBits(this.#parts, old.layout, bits)) {
      const log = heap.words.subarray(this.#logAt(0), this.#logAt(count))
      internInboxes(inboxesIn([log], old, this.#parts), old, this.#parts)
    }
    const codec = new Codec(this.#parts, chooseLayout(this.#parts, bits))
    if (this.#engine !== 'reference' && codec.layout.net && !old.layout.net) codec.assignAll()
    this.#engine = engine
    heap.clearRegions()
    if (count > 0) recoder(heap, old, codec, this.#parts, target)(count)
    // Not before: without room the states stay as they are, and another engine takes them from here.
    this.#codec = codec
    heap.stride = logWords(codec.layout)
    this.#rounds = bits ? new Rounds(this.#team, this.#space, codec, heap, this.#buffers, this.#listener) : undefined
    if (!bits) this.#buffers.make(heap, codec.layout, this.#team.size, 0)
    this.#sleepSets = codec.layout.asleep > 0 ? new SleepSets(heap, codec.layout) : undefined
    this.#sleepSets?.open(0, Math.max(2 * round.most, Math.ceil(this.#options.expected / 4.5)))
    this.#checker.layOut(codec, target)
    const { layout } = codec
    const owners = this.#owners
    const table = tableText(layout, owners)
    if (this.#rounds) this.#team.load([this.#rounds.text, table].join('\n'), target)
    else this.#ownKernels = linkKernel([hashFnText(layout), table].join('\n'), target, heap.backing, {})
    this.#table = new Table(heap, layout, owners, this.#buffers.records, from =>
      this.#atOwners('rebuild', [0, from], from),
    )
    this.#table.make(engine === 'reference' ? 0 : Math.min(this.#options.expected, 2 ** 28))
  }
}
