import type { Entry } from './entries.ts'
import type { Moment } from './moments.ts'

/** An event as a part of a sentence. */
export interface Clause {
  readonly text: string
  readonly moment: Moment
  /** The entry that it rests on. */
  readonly entry: Entry
  /** The cluster did this in answer to another event. */
  readonly isReaction?: true
}
