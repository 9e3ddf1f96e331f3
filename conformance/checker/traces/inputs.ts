import { misfit } from '../../../src/core/fits.ts'
import type { Named } from '../../../src/core/machine.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import type { Stack } from '../../../src/core/stack.ts'
import { decodeInput, type EventMismatch, type OutsideInput } from '../../../src/trace/events.ts'
import type { Event } from '../../../src/trace/format.ts'
import { WrittenEvent } from '../../../src/trace/written.ts'

/** Decodes the inputs of events. Recently sent messages are cached by their text, so their receipt needs no decoding. */
export interface Inputs {
  /** Caches a sent message under its text. */
  readonly note: (shape: RecordShape, message: Named, text: string) => void
  /** Decodes an event's input, and retains the result for `take`. */
  readonly see: (stack: Stack, event: Event) => OutsideInput | EventMismatch
  /** Returns an event's input, and drops any retained result. */
  readonly take: (stack: Stack, event: Event) => OutsideInput | EventMismatch
}

/**
 * The size of each of the cache's two generations, in characters. It is small because most messages are received soon after they are
 * sent, and the garbage collector copies objects that live longer.
 */
const generationSize = 1 << 14

export function inputs(): Inputs {
  let latest = new Map<string, { readonly shape: RecordShape; readonly message: Named }>()
  let previous = latest
  let size = 0
  /** Holds at most one event for each trace: its next one. */
  const seen = new Map<Event, OutsideInput | EventMismatch>()

  function sent(stack: Stack, text: string): Named | undefined {
    const known = latest.get(text) ?? previous.get(text)
    if (!known) return undefined
    const { shape, message } = known
    // Another version of a machine may give the same text another type, and the receiver must check the ranges of values.
    return receives(stack).get(message.kind) === shape && misfit(shape, message) === undefined ? message : undefined
  }

  function decode(stack: Stack, event: Event): OutsideInput | EventMismatch {
    const message = event instanceof WrittenEvent && event.kind === 'message' && sent(stack, event.valueText)
    return message ? { input: { kind: 'message', from: event.from, message } } : decodeInput(stack, event.input)
  }

  return {
    note: (shape, message, text) => {
      latest.set(text, { shape, message })
      size += text.length
      if (size <= generationSize) return
      previous = latest
      latest = new Map()
      size = 0
    },
    see: (stack, event) => {
      const result = seen.get(event) ?? decode(stack, event)
      seen.set(event, result)
      return result
    },
    take: (stack, event) => {
      const result = seen.get(event)
      seen.delete(event)
      return result ?? decode(stack, event)
    },
  }
}

const received = new WeakMap<Stack, ReadonlyMap<string, RecordShape>>()

/** The type of each message that a stack receives, by name. The lowest machine that receives the name decides. */
function receives(stack: Stack): ReadonlyMap<string, RecordShape> {
  let result = received.get(stack)
  if (!result) {
    const shapes = stack.machines.toReversed().flatMap(machine => machine.receives)
    result = new Map(shapes.map(shape => [shape.name, shape]))
    received.set(stack, result)
  }
  return result
}
