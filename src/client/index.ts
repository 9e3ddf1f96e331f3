/*
 * `muster-ha/client`: process groups (this file), groups with views, quorum and node requests, over the control socket of a local node.
 */
import { connect, withBytes } from './connection.ts'
import type { GroupEvent } from './events.ts'

export { GroupError } from './connection.ts'
export type * from './events.ts'
export * from './node.ts'
export * from './quorum.ts'
export * from './views.ts'

export interface GroupOptions {
  /** The control socket of a running node: the file `control` in its state folder. */
  readonly socket: string
  /** Called with each event, in order. Nothing more is read until it returns. */
  readonly onEvent: (event: GroupEvent) => void
  /** The id of this process in the group: 1 to 4294967295, unique for each group and node. The default is `process.pid`. */
  readonly pid?: number
}

/** A connection to a node, in one group at a time. When it closes, its process leaves the group (`procdown`). */
export interface GroupClient {
  /**
   * Joins a group, whose name has 1 to 128 bytes. Resolves when the node has accepted the request; the process is a member from the first
   * `configuration` that lists it. Waits while an earlier leave of the same process is in progress. Rejects with `Exist` if this client
   * is already in a group, or if the same process is already in this one.
   */
  readonly join: (group: string) => Promise<void>
  /** Leaves the group; the last event is the `configuration` without this process. Rejects with `NotExist` or `Busy`. */
  readonly leave: () => Promise<void>
  /**
   * Multicasts up to 1,047,552 bytes to the group, including the sender. Resolves when the node has accepted the message, and waits while
   * its queue is full. Messages of one client keep their order. Rejects with `NotExist` outside a group, or with `TooBig`.
   */
  readonly send: (body: Uint8Array) => Promise<void>
  /** Resolves when either side has closed the connection. */
  readonly closed: Promise<void>
  readonly close: () => Promise<void>
}

/** Connects to a node on this machine. Rejects if no node listens on the socket. */
export async function connectGroup({ socket, onEvent, pid = process.pid }: GroupOptions): Promise<GroupClient> {
  const { enqueue, send, closed, close } = await connect(socket, event => onEvent(withBytes(event) as GroupEvent))
  return {
    join: group => enqueue({ do: 'join', group, pid }),
    leave: () => enqueue({ do: 'leave' }),
    send: body => send('send', body),
    closed,
    close,
  }
}
