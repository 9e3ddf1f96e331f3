import type { NodeId } from '../../core/machine.ts'
import type { Statement, Told } from '../told.ts'
import type { Episode } from './episodes.ts'

/** One node's view of a membership change. */
export interface Part {
  readonly node: NodeId
  /** The name of the node in reports. */
  readonly self: string
  host: string | undefined
  readonly episode: Episode
  /** The node's previous membership, if it logged one. */
  readonly before: readonly NodeId[]
  /** Whether the node had quorum before. */
  readonly quorate: boolean | undefined
  /** The node's log has knet messages, so it would show a link that goes down. */
  readonly tellsLinks: boolean
  readonly previous: Episode | undefined
  /** The node's next part, which is absent at the end of its log. */
  next?: Part
  /** The line, after the node's last ring, in which another program there lost its connection to corosync. */
  outlived?: Told
}

/** A ring and the events that led to it, from the logs of all nodes. */
export interface Chapter {
  order: number
  readonly ring?: string
  readonly parts: Part[]
  /** Nodes that left because they were being fenced, and the lines that show it. */
  readonly fenced: Map<NodeId, Statement>
}

export interface IncidentEvent {
  readonly time?: string
  /** The time in milliseconds, by the clock of the first node that logged the event. */
  readonly at?: number
  /** The nodes that logged the event. */
  readonly by: readonly NodeId[]
  readonly text: string
  readonly told: readonly Told[]
  /** For a ring: its members. */
  readonly members?: readonly NodeId[]
  readonly quorate?: boolean
  /** For a ring: the members of the previous ring that are not in this one. */
  readonly left?: readonly NodeId[]
}
