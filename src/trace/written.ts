import { misformed } from './envelope.ts'
import type { Event, TraceEffect, TraceInput } from './format.ts'
import type { Observation } from './observations.ts'
import { type Parts, scanEvent } from './scan.ts'
import type { Json } from './values.ts'

/**
 * An event that is parsed lazily from the bytes of its line. A caller can compare the raw text with the text that the recorder would
 * write. The parsed members equal those that `JSON.parse` would give.
 */
export class WrittenEvent implements Event {
  readonly node: number
  readonly index: number
  readonly time: number
  readonly seen: readonly Observation[] | undefined
  readonly #bytes: Buffer
  readonly #parts: Parts
  #input: TraceInput | undefined

  /** Returns `undefined` if the line is not in the recorder's exact format. */
  static of(bytes: Buffer, start: number, end: number): WrittenEvent | undefined {
    const parts = scanEvent(bytes, start, end)
    if (!parts?.seenStart) return parts && new WrittenEvent(bytes, parts)
    const seen = JSON.parse(bytes.toString('utf8', parts.seenStart, end - 1))
    return misformed('seen', seen) ? undefined : new WrittenEvent(bytes, parts, seen)
  }

  private constructor(bytes: Buffer, parts: Parts, seen?: readonly Observation[]) {
    this.seen = seen
    this.#bytes = bytes
    this.#parts = parts
    this.node = parts.node
    this.index = parts.index
    this.time = parts.time
  }

  get kind(): Parts['kind'] {
    return this.#parts.kind
  }
  /** The sender of a message, or 0 for other inputs. */
  get from(): number {
    return this.#parts.from
  }
  get input(): TraceInput {
    this.#input ??= JSON.parse(this.#text(this.#parts.inputStart, this.#parts.inputEnd)) as TraceInput
    return this.#input
  }
  /** The JSON text of the input's message, signal or timer. */
  get valueText(): string {
    return this.#text(this.#parts.valueStart, this.#parts.valueEnd)
  }
  get effects(): readonly TraceEffect[] {
    return JSON.parse(this.effectsText) as TraceEffect[]
  }
  get effectsText(): string {
    return this.#text(this.#parts.effectsStart, this.#parts.effectsEnd)
  }
  get digest(): string {
    return this.#text(this.#parts.digestStart, this.#parts.digestStart + 16)
  }
  get changed(): { readonly [field: string]: Json } | undefined {
    const { changedStart, changedEnd } = this.#parts
    return changedStart > 0 ? JSON.parse(this.#text(changedStart, changedEnd)) : undefined
  }

  #text(start: number, end: number): string {
    return this.#bytes.toString('utf8', start, end)
  }
}

/** Returns the kind of an event's input without parsing the input. */
export function kindOf(event: Event): TraceInput['kind'] {
  return event instanceof WrittenEvent ? event.kind : event.input.kind
}

/** Returns the sender of an event's message, or 0 for other inputs. */
export function senderOf(event: Event): number {
  if (event instanceof WrittenEvent) return event.from
  return event.input.kind === 'message' ? event.input.from : 0
}
