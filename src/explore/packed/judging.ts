import type { Ruling } from '../state/judge.ts'
import type { Parts } from '../state/parts.ts'
import type { Codec } from './codec.ts'
import type { Heap } from './heap.ts'
import { propertyText } from './judge-text.ts'
import { type Asked, type OnMismatch, PropertyTables } from './judges.ts'
import { type Engine, linkKernel } from './kernels.ts'
import { Overflow } from './layout.ts'
import type { Functions } from './link.ts'
import { findText } from './macros.ts'

/**
 * Asks the properties about the states of a log. Where they see more than their tables hold, only those are made anew:
 * judging changes nothing that expanding depends on, so each rank judges its states by itself.
 */
export class PropertyChecker {
  /** The properties, by their places among those asked, of which nothing more is to be found out. */
  readonly closed = new Set<number>()
  readonly #properties: readonly Asked[]
  readonly #parts: Parts
  readonly #heap: Heap
  readonly #onMismatch: OnMismatch
  #current: { codec: Codec; engine: Engine; cache: PropertyTables; kernel: Functions } | undefined

  constructor(properties: readonly Asked[], parts: Parts, heap: Heap, onMismatch: OnMismatch) {
    this.#properties = properties
    this.#parts = parts
    this.#heap = heap
    this.#onMismatch = onMismatch
  }

  layOut(codec: Codec, engine: Engine): void {
    const cache = new PropertyTables(this.#properties, this.#parts, codec, this.#heap, this.#onMismatch)
    for (const q of this.closed) cache.close(q)
    const text = [findText, propertyText(codec.layout, cache.tables)].join('\n')
    this.#current = { codec, engine, cache, kernel: linkKernel(text, engine, this.#heap.backing, cache.imports) }
  }

  /** A property that stays open may be told of twice for one state. */
  judge(from: number, to: number): void {
    if (!this.#current || this.#properties.length === 0 || from >= to) return
    try {
      this.#current.kernel.judge?.(from, to)
    } catch (error) {
      if (!(error instanceof Overflow)) throw error
      this.layOut(this.#current.codec, this.#current.engine)
      this.judge(from, to)
    }
  }

  ruling(q: number, index: number): Ruling {
    return this.#current?.cache.ruling(q, index) as Ruling
  }

  close(q: number): void {
    this.closed.add(q)
    this.#current?.cache.close(q)
  }
}
