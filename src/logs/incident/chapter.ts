import type { NodeId } from '../../core/machine.ts'
import type { Episode, Told } from './episodes.ts'

/** Something that follows from lines, and from which. */
export interface Statement {
  readonly text: string
  readonly told: readonly Told[]
}

/** What one node tells of a ring. */
export interface Part {
  readonly node: NodeId
  /** What to call it. */
  readonly self: string
  readonly episode: Episode
  /** Who was with it before, as far as it told. */
  readonly before: readonly NodeId[]
  /** Whether it had quorum before. */
  readonly quorate: boolean | undefined
  /** Its log has lines of links, so a link that goes down would be told. */
  readonly tellsLinks: boolean
  readonly previous: Episode | undefined
  /** What it tells after this; nothing where its log ends. */
  next?: Part
}

/** A ring, and all that led there. */
export interface Chapter {
  order: number
  readonly ring?: string
  readonly parts: Part[]
}
