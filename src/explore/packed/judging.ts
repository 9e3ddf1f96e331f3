import type { Ruling } from '../state/judge.ts'
import type { Parts } from '../state/parts.ts'
import type { Codec } from './codec.ts'
import type { Heap } from './heap.ts'
import { judgeText } from './judge-text.ts'
import { type Asked, type Hear, Judges } from './judges.ts'
import { type Engine, linkKernel } from './kernels.ts'
import { Overflow } from './layout.ts'
import type { Functions } from './link.ts'
import { findText } from './macros.ts'

/**
 * Asks the properties about the states of a log. Where they see more than their tables hold, only those are made anew:
 * judging changes nothing that expanding depends on, so each rank judges its states by itself.
 */
export class Judging {
  /** The properties, by their places among those asked, of which nothing more is to be found out. */
  readonly closed = new Set<number>()
  readonly #asked: readonly Asked[]
  readonly #parts: Parts
  readonly #heap: Heap
  readonly #hear: Hear
  #now: { codec: Codec; engine: Engine; judges: Judges; kernel: Functions } | undefined

  constructor(asked: readonly Asked[], parts: Parts, heap: Heap, hear: Hear) {
    this.#asked = asked
    this.#parts = parts
    this.#heap = heap
    this.#hear = hear
  }

  layOut(codec: Codec, engine: Engine): void {
    const judges = new Judges(this.#asked, this.#parts, codec, this.#heap, this.#hear)
    for (const q of this.closed) judges.close(q)
    const text = [findText, judgeText(codec.layout, judges.tables)].join('\n')
    this.#now = { codec, engine, judges, kernel: linkKernel(text, engine, this.#heap.backing, judges.imports) }
  }

  /** A property that stays open may be told of twice for one state. */
  judge(from: number, to: number): void {
    if (!this.#now || this.#asked.length === 0 || from >= to) return
    try {
      this.#now.kernel.judge?.(from, to)
    } catch (error) {
      if (!(error instanceof Overflow)) throw error
      this.layOut(this.#now.codec, this.#now.engine)
      this.judge(from, to)
    }
  }

  ruling(q: number, index: number): Ruling {
    return this.#now?.judges.ruling(q, index) as Ruling
  }

  close(q: number): void {
    this.closed.add(q)
    this.#now?.judges.close(q)
  }
}
