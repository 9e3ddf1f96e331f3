import type { Dropped, Slow } from './events.ts'

// The events of a process group with virtual synchrony. Whenever a ring is installed, or a process joins or leaves, the nodes report their
// state to each other. This *exchange* decides whether a view is installed, and which processes are evicted.

/** Identifies a view uniquely, on all nodes. A lineage is a sequence of views that continue one application state. */
export interface ViewName {
  /** An id to store and compare. It names the ring (representative in decimal) and the exchange in which it began: `1.2c/0`. */
  readonly lineage: string
  /** The view's number in its lineage. It starts at 1 and only increases. */
  readonly generation: number
}

/** A position in the total order of all membership events that a process receives. */
export interface Stamp {
  /** As corosync writes it: representative and sequence, both in hexadecimal. */
  readonly ring: string
  /** The number of the exchange within the ring. A ring can have several, since a process may join or leave without a new ring. */
  readonly round: number
  /** The event's sequence number, which starts at 1 in each exchange. */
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

interface TellsDown {
  /** The absent nodes that have been fenced or have shut down, if there are any. Each `nodes` event resets that knowledge. */
  readonly down?: readonly number[]
}

/**
 * Why a member has left: it has called `leave`, its connection or daemon has ended (`procdown`), it was `evicted`, or its node was
 * lost (`nodedown`). In the last case its process may still run, and act on what it holds, until the node is fenced.
 */
export interface Departure {
  readonly node: number
  readonly reason: 'leave' | 'procdown' | 'evicted' | 'nodedown'
}

/**
 * Whether this ring is quorate. If `--view-nodes` lists the nodes that take part, the ring must also contain a majority of them. The
 * event is repeated when another node is `down`.
 */
export interface QuorumTold extends Stamped, TellsDown {
  readonly event: 'quorum'
  readonly quorate: boolean
}

/**
 * A view is open, and messages are delivered in it. Members that shared the previous view received the same messages in it. The members
 * in `joined` have no state, and must get it from the others. A member that left and returned is in both `left` and `joined`.
 */
export interface ViewInstalled extends Stamped, TellsDown {
  readonly event: 'view'
  readonly view: ViewName
  readonly members: readonly ViewMember[]
  readonly joined: readonly number[]
  readonly left: readonly number[]
  /** One for each node in `left`, if there are any. */
  readonly departures?: readonly Departure[]
}

/**
 * No view can be opened, for one of these reasons:
 *
 * - `no-quorum`: the partition is inquorate.
 * - `several-dirty`: several former partitions have application state (are dirty), and not exactly one of them kept quorum throughout.
 * - `behind`: a node remembers a later view than the processes with state.
 * - `unfenced`: a lost member is not confirmed as fenced. Without a CIB, only a node with `two_node` waits for that.
 * - `nobody`: the group is empty.
 */
export interface Blocked extends Stamped {
  readonly event: 'blocked'
  readonly reason: 'no-quorum' | 'several-dirty' | 'behind' | 'unfenced' | 'nobody'
  /** With `behind`: the group continues in a lineage that does not descend from this process's state. The process keeps its state. */
  readonly superseded?: true
}

/**
 * The view `by` continues without this process, which must discard its state and may then join again. The reasons are:
 *
 * - `behind`: the others reached a later view while this process was away.
 * - `not-steady`: the others kept quorum throughout, and this process did not.
 * - `not-named`: an administrator chose another partition to continue, with `muster view choose` or `name`.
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

/** The process was evicted or has left, so its messages that were not yet delivered back to it are discarded. `count` is their number. */
export interface Unsent {
  readonly event: 'unsent'
  readonly count: number
  /** So many of them, the oldest, were in flight when the ring ended. The side that continues may have delivered those. */
  readonly doubtful?: number
}

/** The process has left the group at its own request. */
export interface Left {
  readonly event: 'left'
}

export type ViewsEvent =
  NodesChanged | QuorumTold | ViewInstalled | Blocked | Evicted | ViewMessage | Unsent | Left | Slow | Dropped
