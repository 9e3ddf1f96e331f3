import type { Limits } from '../results/report.ts'
import type { Parts } from '../state/parts.ts'
import type { Engine } from './engine.ts'

/** Compares a search with its limits on states, memory and time. */
export class LimitGuard {
  readonly #limits: Limits
  readonly #parts: Parts
  #checks = 0
  #partsBytes = 0
  #extraBytes = 0

  constructor(limits: Limits, parts: Parts) {
    this.#limits = limits
    this.#parts = parts
  }

  /** Returns the name of a limit that has been reached, if any. */
  reached(engine: Engine, extraBytes: number): string | undefined {
    const { states, bytes, full, enough } = this.#limits
    if (engine.count >= states) return `${states} states`
    // The parts' memory grows slowly, and estimating it takes longer than some rounds do.
    if (this.#checks++ % 16 === 0) this.#partsBytes = this.#parts.bytes
    // A phase announces its memory before it allocates it.
    const announced = Math.max(0, extraBytes - this.#extraBytes)
    this.#extraBytes = extraBytes
    if (engine.bytes + this.#partsBytes + extraBytes >= bytes || full?.(announced))
      return `${Math.round(bytes / 2 ** 20)} MB`
    return enough() || undefined
  }
}
