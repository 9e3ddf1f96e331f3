import type { Clock } from '../host/clock.ts'
import { countRequest } from '../host/heap.ts'
import type { Log } from '../host/log.ts'
import type { Library } from './library.ts'
import { MalformedRequest, message, Request } from './wire.ts'

/** The shared memory between the server and one client. */
export interface Channel {
  readonly pid: number
  /** Both return `false` if the client's buffer is full. */
  readonly respond: (bytes: Buffer) => boolean
  readonly offer: (bytes: Buffer) => boolean
  readonly pause: (paused: boolean) => void
  /** Disconnects in a later turn of the event loop; `closed` is then called. */
  readonly disconnect: () => void
}

export interface ChannelHandler {
  /** The buffers are valid only during the call. */
  readonly requests: (all: readonly Buffer[]) => void
  readonly closed: () => void
}

interface Connections {
  readonly serveChannel: (library: Library, channel: Channel) => ChannelHandler
  readonly counts: () => { readonly connections: number; readonly queuedBytes: number; readonly dropped: number }
}

/** Limits on the bytes of queued events, for one client and for all. The first holds two of cpg's largest messages. */
const queueLimits = { client: 40 * 2 ** 20, all: 128 * 2 ** 20 } as const
/** The bytes of memory that a queued event takes in addition to its content. */
const eventOverhead = 128
/** The libraries wait for each response, so only a faulty client has several outstanding. */
const maxOutstanding = 16
const maxRetryMs = 64

/** Connects channels to libraries: dispatches requests, queues events, and limits the memory that a client can take. */
export function createConnections(clock: Clock, log: Log): Connections {
  const queues = new Set<{ bytes: number; readonly drop: (reason: string) => void }>()
  let [lastClient, queuedBytes, dropped] = [0, 0, 0]

  let lastCopy: WeakRef<Buffer> | undefined

  /** The caller may reuse its buffer. The members of a group get the same event in succession, and share one copy. */
  function copyOf(bytes: Buffer): Buffer {
    const last = lastCopy?.deref()
    if (last?.equals(bytes)) return last
    const copy = Buffer.from(bytes)
    lastCopy = new WeakRef(copy)
    return copy
  }

  function serveChannel(library: Library, channel: Channel): ChannelHandler {
    const queue = { bytes: 0, drop }
    let events: Buffer[] = []
    let [open, outstanding] = [true, 0]
    let cancelRetry: (() => void) | undefined

    function end(): void {
      open = false
      cancelRetry?.()
      events = []
      account(-queue.bytes)
      queues.delete(queue)
    }

    function drop(reason: string): void {
      if (!open) return
      end()
      dropped++
      log('ipc', `disconnected ${library.name} client with pid ${channel.pid}: ${reason}`, 'warning')
      channel.disconnect()
    }

    function account(bytes: number): void {
      queue.bytes += bytes
      queuedBytes += bytes
    }

    function event(bytes: Buffer): void {
      if (!open || (events.length === 0 && channel.offer(bytes))) return
      if (events.push(copyOf(bytes)) === 1) retry(1)
      account(bytes.length + eventOverhead)
      const longest = queuedBytes > queueLimits.all ? [...queues].reduce((a, b) => (b.bytes > a.bytes ? b : a)) : queue
      if (longest !== queue || queue.bytes > queueLimits.client || queuedBytes > queueLimits.all)
        longest.drop(`it has not read ${Math.round(longest.bytes / 2 ** 20)} MiB of events`)
    }

    /** Polls with exponential backoff, since libqb does not report when a client's buffer has space again. */
    function retry(ms: number): void {
      cancelRetry = clock.after(ms, () => {
        const full = events.findIndex(bytes => !channel.offer(bytes))
        for (const sent of events.splice(0, full < 0 ? events.length : full)) account(-sent.length - eventOverhead)
        if (full >= 0) retry(full > 0 ? 1 : Math.min(2 * ms, maxRetryMs))
      })
    }

    function respond(bytes: Buffer): void {
      countRequest()
      if (open && !channel.respond(bytes)) drop('it does not read its responses')
    }

    function fail(error: unknown): void {
      drop(`${error instanceof MalformedRequest ? 'malformed request' : 'request failed'}: ${(error as Error).message}`)
    }

    function handle(request: Request): void {
      const handler = session.requests[request.id]
      const response = handler ? handler(request) : message(0, 'NotSupported')
      if (response instanceof Promise) {
        response.then(respond, fail).finally(() => outstanding--)
        if (++outstanding > maxOutstanding) drop('it does not wait for its responses')
      } else if (response) respond(response)
    }

    queues.add(queue)
    const session = library.open({
      client: --lastClient,
      pid: channel.pid,
      event,
      disconnect: drop,
      pause: channel.pause,
    })
    return {
      requests: all => {
        try {
          for (const bytes of all) if (open) handle(new Request(bytes))
          session.flush?.()
        } catch (error) {
          fail(error)
        }
      },
      closed: () => {
        end()
        session.closed?.()
      },
    }
  }

  return { serveChannel, counts: () => ({ connections: queues.size, queuedBytes, dropped }) }
}
