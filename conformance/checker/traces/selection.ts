import type { Named } from '../../../src/core/machine.ts'
import { changedFields, encodeEffects } from '../../../src/trace/events.ts'
import type { Event, Header } from '../../../src/trace/format.ts'
import type { LineLocation } from '../../../src/trace/read.ts'
import type { Window } from '../../../src/trace/segments.ts'
import type { Replayed } from './incarnation.ts'
import type { Stretch } from './stretch.ts'

/** The part of a run that is checked, and who hears of it. */
export interface Selection extends Window {
  /** Called at the beginning of each pass. The function of the last call gets the events of the window, with their results. */
  readonly visitor?: () => (event: Event, header: Header) => void
  /** Called at the beginning of each pass, as `visitor` is. */
  readonly follower?: () => Follower
  /** Called with a header whose machines no known release has. */
  readonly onUnknown?: (header: Header) => void
}

export interface Located {
  readonly event: Event
  readonly at: LineLocation
}

/** Follows a pass, for a check that spans several recordings. It also gets the events before the window. */
export interface Follower {
  readonly took: (next: Located, stretch: Stretch, signals: readonly Named[]) => void
  /** The receiver's latest event has a message that was sent at this time, by the sender's own clock. */
  readonly arrived?: ((sender: Stretch, sentAt: number, receiver: Stretch) => void) | undefined
}

/** An event as a full trace has it, without its digest, and at the time of the system clock. */
export function withResults(event: Event, { node: { stack }, clockStep }: Stretch, { step, before }: Replayed): Event {
  const { node, index, time, input, seen, digest } = event
  const effects = step ? encodeEffects(stack, step.effects) : []
  const changed = step && before && changedFields(stack, before, step.state)
  return { node, index, time: time + clockStep, input, seen, digest, effects, changed }
}
