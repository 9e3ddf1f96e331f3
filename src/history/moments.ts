/* The one source of the time of each event. The page, the text and the JSON all take it from here. */
import type { Entry, Period } from './entries.ts'
import type { History } from './history.ts'
import { overlapping, within } from './periods.ts'

/** An event has happened at some time in this period, including its ends. */
export type Moment = Period

/** A ring passes its token to every member within this time, even while it is idle. */
export const rotationMs = 1000

/** When the event of an entry happened. For a period, such as an action, that is its result. */
export function momentOf(history: History, entry: Entry): Moment {
  const { from, until } = recordedMomentOf(history, entry)
  return { from, until: until + history.slackAt(entry.by, until) }
}

function recordedMomentOf(history: History, entry: Entry): Moment {
  switch (entry.kind) {
    case 'role':
      return { from: entry.since ?? entry.at, until: entry.at }
    case 'action':
    case 'fence-call':
    case 'traced':
      return exactly(entry.until)
    case 'lost': {
      const { node, since, at } = entry
      const [silence] = overlapping(history.absencesOf(node), { from: since - 1, until: since + rotationMs })
      // A node that has noticed the loss itself was cut off before it fell silent.
      const hasNoticed = silence && within(history.all('gathering', node), since + 1, silence.from).length > 0
      if (silence && !hasNoticed && silence.until >= at) return exactly(Math.max(since, silence.from))
      return { from: since, until: history.machine(node).kind === 'node' ? Math.min(at, since + rotationMs) : at }
    }
    default:
      return exactly(entry.at)
  }
}

/** When the owner of a ticket lost contact: after the last message of the others, and by its first one that they did not answer. */
export function lossOfContact(history: History, { by, unheard, until }: Entry<'lease'>): Moment | undefined {
  const latest = unheard?.asked ?? until
  return unheard && { from: unheard.since, until: latest + history.slackAt(by, latest) }
}

export function exactly(at: number): Moment {
  return { from: at, until: at }
}

/** A narrower moment or length is printed as one figure. */
export function isWide({ from, until }: Moment): boolean {
  return until - from > rotationMs
}
