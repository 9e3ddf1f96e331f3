import type { Dropped, Slow } from './events.ts'

/** Identifies a view uniquely, on all nodes. Within a lineage, generations only increase. */
export interface ViewName {
  /** An id to store and compare. It names the ring (representative in decimal) and the exchange in which it began: `1.2c/0`. */
  readonly lineage: string
  /** From 1. */
  readonly generation: number
}

/** A position in the total order of all membership events that a process receives. */
export interface Stamp {
  /** As corosync writes it: representative and sequence, both in hexadecimal. */
  readonly ring: string
  /** The exchange within the ring: a process may come or go without a new ring. */
  readonly round: number
  /** From 1 in each exchange. */
  readonly position: number
}

export interface ViewMember {
  readonly node: number
  /** Changes each time that the node's process restarts. */
  readonly incarnation: number
}

interface Stamped {
  readonly stamp: Stamp
}

/** The nodes of the ring. The view that was open is closed. */
export interface NodesChanged extends Stamped {
  readonly event: 'nodes'
  readonly members: readonly number[]
}

/** Whether the participating nodes have quorum on this ring. */
export interface QuorumTold extends Stamped {
  readonly event: 'quorum'
  readonly quorate: boolean
}

/**
 * A view is open, and messages are delivered in it. Members that shared the previous view received the same messages in it. The members
 * in `joined` have no state, and must get it from the others. A member that left and returned is in both `left` and `joined`.
 */
export interface ViewInstalled extends Stamped {
  readonly event: 'view'
  readonly view: ViewName
  readonly members: readonly ViewMember[]
  readonly joined: readonly number[]
  readonly left: readonly number[]
}

/**
 * No view can be opened, because of `no-quorum`; `several-dirty`: several partitions have state, and not exactly one of them kept quorum
 * throughout; `behind`: a process remembers a later view than the processes with state; `unfenced`: two nodes may each act alone, and
 * neither is confirmed as fenced; or `nobody`: the group is empty.
 */
export interface Blocked extends Stamped {
  readonly event: 'blocked'
  readonly reason: 'no-quorum' | 'several-dirty' | 'behind' | 'unfenced' | 'nobody'
}

/**
 * The view `by` continues without this process, which must discard its state and may then join again. `behind`: the others continued
 * while it was away; `not-steady`: they kept quorum throughout, and it did not; `not-named`: another partition was named.
 */
export interface Evicted extends Stamped {
  readonly event: 'evicted'
  readonly reason: 'behind' | 'not-steady' | 'not-named'
  readonly by: ViewName
  readonly members: readonly ViewMember[]
}

/** A message in the open view. The sender receives it too. */
export interface ViewMessage {
  readonly event: 'message'
  readonly view: ViewName
  readonly node: number
  readonly body: Uint8Array
}

/** This many of the client's messages, all that were not yet delivered to it, were not sent and never will be. */
export interface Unsent {
  readonly event: 'unsent'
  readonly count: number
}

/** The process has left the group at its own request. */
export interface Left {
  readonly event: 'left'
}

export type ViewsEvent =
  | NodesChanged
  | QuorumTold
  | ViewInstalled
  | Blocked
  | Evicted
  | ViewMessage
  | Unsent
  | Left
  | Slow
  | Dropped
