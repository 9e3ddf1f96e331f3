import { connect, withBytes } from './connection.ts'
import { watchFencing } from './fencing.ts'
import type { ViewName, ViewsEvent } from './view-events.ts'

export type * from './view-events.ts'

export interface ViewsOptions {
  /** The control socket of a running node: the file `control` in its state folder. */
  readonly socket: string
  /** Called with each event, in order. Nothing more is read until it returns. */
  readonly onEvent: (event: ViewsEvent) => void
}

/**
 * A connection to a node, as that node's only process in one group with views. When the connection closes, the process leaves the group.
 *
 * A process starts clean, that is, without state. From its first `view` it has the group's state and is dirty: it can continue only in
 * the partition that shares this state. An evicted process discards its state and joins again, clean.
 */
export interface ViewsClient {
  /**
   * Joins the group, whose name has 1 to 114 bytes. Without `remembers` the process is clean; with it, the process still has the state of
   * that view, the last that it received. Resolves when the node has accepted the request; `view`, `blocked` or `evicted` follows. Waits
   * while the node has no ring yet, and while a leave is in progress.
   *
   * Rejects with `NotSupported` if the node has no `--views`, `NotExist` if its groups have other names, `Exist` if it already has
   * a process in the group, `Access` if the process was evicted and has not restarted, and `InvalidParam` if that view is in the future.
   */
  readonly join: (group: string, remembers?: ViewName) => Promise<void>
  /**
   * Like `join`, but the group need not be configured with `--views`: all ring nodes begin to take part in it. Rejects with `TooBig` if
   * the node has processes in 1,000 groups.
   */
  readonly open: (group: string, remembers?: ViewName) => Promise<void>
  /** Leaves without waiting for queued messages, which are rejected. The last event is `left`. Rejects with `NotExist`. */
  readonly leave: () => Promise<void>
  /**
   * Multicasts up to 65,536 bytes in the open view, or else in the process's next view. Resolves when the node has accepted the message,
   * and waits while its queues are full. Messages keep their order. Each is delivered to the sender too, as a `message`, or is counted in
   * `unsent`. Rejects with `NotExist` outside the group and after an eviction, or with `TooBig`.
   */
  readonly send: (body: Uint8Array) => Promise<void>
  /**
   * For an administrator or a fencing agent: unblocks the group by choosing the partition with this node to continue. The other
   * partitions with state are evicted. Never name two partitions. Rejects if the group is not blocked on the node.
   */
  readonly name: (node: number) => Promise<void>
  /**
   * Resolves when each of these nodes has been fenced or has shut down, or is in the ring and a view has been installed with it. Call it
   * before you take over from a member that has left. Rejects if the connection closes first.
   */
  readonly fenced: (nodes: readonly number[]) => Promise<void>
  /** Resolves when either side has closed the connection. */
  readonly closed: Promise<void>
  readonly close: () => Promise<void>
}

/** Connects to a node on this machine. Rejects if no node listens on the socket. */
export async function connectViews({ socket, onEvent }: ViewsOptions): Promise<ViewsClient> {
  const fencing = watchFencing()
  const { enqueue, send, sendNow, closed, close } = await connect(socket, given => {
    const event = withBytes(given) as ViewsEvent
    fencing.note(event)
    onEvent(event)
  })
  void closed.then(fencing.close, fencing.close)
  return {
    join: (group, remembers) => enqueue({ do: 'view-join', group, ...(remembers && { remembers }) }),
    open: (group, remembers) => enqueue({ do: 'view-join', group, open: true, ...(remembers && { remembers }) }),
    // This bypasses the queue, where messages may wait for long while the group is blocked.
    leave: () => sendNow({ do: 'view-leave' }),
    send: body => send('view-send', body),
    name: node => sendNow({ do: 'view-name', node }),
    fenced: fencing.fenced,
    closed,
    close,
  }
}
