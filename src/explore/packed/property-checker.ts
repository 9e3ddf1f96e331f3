import type { PropertyValue } from '../model/property-value.ts'
import type { Parts } from '../state/parts.ts'
import type { Codec } from './codec.ts'
import type { Heap } from './heap.ts'
import { type Backend, linkKernel } from './kernels.ts'
import { Overflow } from './layout.ts'
import type { Functions } from './link.ts'
import { findText } from './macros.ts'
import { type CheckedProperty, type OnMismatch, PropertyTables } from './property-tables.ts'
import { propertyText } from './property-text.ts'

/**
 * Checks properties in the states of a log. If a projection outgrows its table, only the property tables are rebuilt. Checking changes
 * nothing on which expansion depends, so each rank can check its states independently.
 */
export class PropertyChecker {
  /** The numbers of the properties that are no longer checked. */
  readonly closed = new Set<number>()
  readonly #properties: readonly CheckedProperty[]
  readonly #parts: Parts
  readonly #heap: Heap
  readonly #onMismatch: OnMismatch
  #current: { codec: Codec; engine: Backend; cache: PropertyTables; kernel: Functions } | undefined

  constructor(properties: readonly CheckedProperty[], parts: Parts, heap: Heap, onMismatch: OnMismatch) {
    this.#properties = properties
    this.#parts = parts
    this.#heap = heap
    this.#onMismatch = onMismatch
  }

  layOut(codec: Codec, engine: Backend): void {
    const cache = new PropertyTables(this.#properties, this.#parts, codec, this.#heap, this.#onMismatch)
    for (const q of this.closed) cache.close(q)
    const text = [findText, propertyText(codec.layout, cache.tables)].join('\n')
    this.#current = { codec, engine, cache, kernel: linkKernel(text, engine, this.#heap.backing, cache.imports) }
  }

  /** After an overflow the range is checked again, so an open property may be reported twice for one state. */
  check(from: number, to: number): void {
    if (!this.#current || this.#properties.length === 0 || from >= to) return
    try {
      this.#current.kernel.check?.(from, to)
    } catch (error) {
      if (!(error instanceof Overflow)) throw error
      this.layOut(this.#current.codec, this.#current.engine)
      this.check(from, to)
    }
  }

  value(q: number, index: number): PropertyValue {
    return this.#current?.cache.value(q, index) as PropertyValue
  }

  close(q: number): void {
    this.closed.add(q)
    this.#current?.cache.close(q)
  }
}
