import type { Named } from '../../../src/core/machine.ts'
import { changedFields, encodeEffects } from '../../../src/trace/events.ts'
import type { Event, Header } from '../../../src/trace/format.ts'
import type { Instant } from '../../../src/trace/instants.ts'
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
  /** The time of a reading on a time base that all nodes share, if an earlier replay has found one. It orders concurrent events. */
  readonly timeOf?: ((instant: Instant) => number) | undefined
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

/**
 * What a visitor gets: an event as a full trace has it, without its digest, and at the time of the system clock. The results are encoded
 * on demand, since that costs more than the replay.
 */
export class ReplayedEvent implements Event {
  readonly node: Event['node']
  readonly index: number
  readonly time: number
  readonly seen: Event['seen']
  readonly digest: string
  readonly stretch: Stretch
  readonly replayed: Replayed
  /** When its message was sent, if the traces prove that. */
  readonly sent: Instant | undefined
  readonly #recorded: Event

  constructor(event: Event, stretch: Stretch, replayed: Replayed, sent?: Instant) {
    this.sent = sent
    this.node = event.node
    this.index = event.index
    this.time = event.time + stretch.clockStep
    this.seen = event.seen
    this.digest = event.digest
    this.stretch = stretch
    this.replayed = replayed
    this.#recorded = event
  }

  get input(): Event['input'] {
    return this.#recorded.input
  }

  get effects(): Event['effects'] {
    return encodeEffects(this.stretch.node.stack, this.replayed.step?.effects ?? [])
  }

  get changed(): Event['changed'] {
    const { step, before } = this.replayed
    return step && before && changedFields(this.stretch.node.stack, before, step.state)
  }
}
