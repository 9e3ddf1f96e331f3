import { constants } from 'node:os'
import type { Channel, ChannelHandler } from './connection.ts'
import type { Libqb, Pointer, Poll, Readiness } from './libqb.ts'

interface ServerOptions {
  readonly name: string
  /** Returns 0 to accept the client, or the errno with which it is refused. */
  readonly admit: (uid: number, gid: number) => number
  readonly serveChannel: (channel: Channel) => ChannelHandler
}

/** The size that corosync's libraries request for each of a connection's three ring buffers. */
export const bufferSize = 2 ** 20

const [POLLIN, POLLOUT, POLLHUP] = [1, 4, 16]
const FIONREAD = 0x541b
const SHUT_RDWR = 2
/** Any local user can connect, and libqb has no handshake timeout. Beyond this limit, the oldest pending connection is closed. */
const maxHandshakes = 128
const sharedMemory = 1
/** `multicastsOff` is the level at which libcpg returns CS_ERR_TRY_AGAIN. */
const rates = { fast: 0, multicastsOff: 4 } as const
const { EAGAIN, EADDRINUSE, EMSGSIZE } = constants.errno
const pointer = 'uintptr_t'

interface Watch {
  events: number
  /** The connection, once it is established. */
  data: Pointer
  dispatcher: unknown
  poll?: Poll
}

/** Holds the requests of one dispatch. Every request fits, since the dispatch ends once the buffer is more than half full. */
const inbox = Buffer.allocUnsafeSlow(2 * bufferSize)
const unread = new Int32Array(1)

/** Whether a size that a client has given is within `bufferSize`. libqb passes it on as a signed number, so a huge one is negative. */
function fits(size: number | bigint): boolean {
  return size >= 0 && size <= bufferSize
}

/** Opens a shared-memory libqb server whose descriptors Node's event loop polls. Returns a function that closes it. */
export function openServer(qb: Libqb, { name, admit, serveChannel }: ServerOptions): () => void {
  const watches = new Map<number, Watch>()
  const clients = new Map<Pointer, ChannelHandler>()
  const pausing = new Set<Pointer>()
  let [throttled, serving] = [false, true]
  let [requests, filled, announced]: [Buffer[], number, number] = [[], 0, 0]
  /** Closed connections are reported after the dispatch, because libqb still uses a connection after its callbacks return. */
  let closedClients: ChannelHandler[] = []

  function dispatch(fd: number, watch: Watch, status: number, got: Readiness): void {
    const client = clients.get(watch.data)
    const input = got.readable || got.disconnect
    // A client writes a request to shared memory, then a byte to the socket. libqb blocks until it has the byte of each request that it
    // has read, so a client stopped between the two would block the node. Only requests whose byte has arrived are read.
    announced = client && input && qb.ioctl(fd, FIONREAD, unread) === 0 ? (unread[0] as number) : 0
    const readable = client ? announced > 0 : got.readable
    // Requests that a client sent before it disconnected are read first.
    const events = readable ? POLLIN : status < 0 || input ? POLLHUP : 0
    qb.dispatch(watch.dispatcher, fd, events | (got.writable ? POLLOUT : 0), watch.data)
    if (watch.data === server) limitHandshakes()
    if (requests.length > 0) {
      const all = requests
      ;[requests, filled] = [[], 0]
      client?.requests(all)
    }
    reportClosed()
  }

  /** libqb closes a socket when it finds it shut down. */
  function limitHandshakes(): void {
    const pending = [...watches].filter(([, { data }]) => data !== server && !clients.has(data))
    for (const [fd] of pending.slice(0, -maxHandshakes)) qb.shutdown(fd, SHUT_RDWR)
  }

  /** libqb has flow control only for a whole server. It is switched between turns of the event loop, so no client is starved. */
  function updateFlowControl(force = false): void {
    setImmediate(() => {
      if (!serving || (throttled === pausing.size > 0 && !force)) return
      throttled = pausing.size > 0
      qb.rateLimit(server, throttled ? rates.multicastsOff : rates.fast)
      for (const [fd, one] of watches) arm(fd, one)
    })
  }

  function reportClosed(): void {
    const all = closedClients
    if (all.length > 0) closedClients = []
    for (const client of all) client.closed()
  }

  /** `size` comes from the client and is not trusted. A negative result ends the dispatch, and the request counts as read. */
  function onRequest(_connection: Pointer, data: Pointer, size: Pointer): number {
    const request = inbox.subarray(filled, filled + (fits(size) ? Number(size) : 0))
    qb.copy(request, data, request.length)
    requests.push(request)
    filled += request.length
    return --announced > 0 && filled <= bufferSize && request.length > 0 ? 0 : -1
  }

  function arm(fd: number, watch: Watch): void {
    // libqb reads nothing while the server is throttled, so polling for input would spin.
    const readable = !(throttled && clients.has(watch.data))
    const wanted = { readable, writable: (watch.events & POLLOUT) !== 0, disconnect: readable }
    const onReady = (status: number, got: Readiness) => dispatch(fd, watch, status, got)
    if (watch.poll) watch.poll.start(wanted, onReady)
    else watch.poll = qb.poll(fd, wanted, onReady)
  }

  function watch(_priority: number, fd: number, events: number, data: Pointer, dispatcher: unknown): undefined {
    const one = Object.assign(watches.get(fd) ?? {}, { events, data, dispatcher })
    watches.set(fd, one)
    arm(fd, one)
  }

  function unwatch(fd: number): undefined {
    watches.get(fd)?.poll?.close()
    watches.delete(fd)
  }

  function created(connection: Pointer): undefined {
    const stats = Buffer.alloc(64)
    qb.stats(connection, stats, 0)
    // libqb reuses the address of a closed connection.
    const live = () => clients.get(connection) === client
    const client: ChannelHandler = serveChannel({
      pid: stats.readInt32LE(0),
      respond: bytes => !live() || qb.respond(connection, bytes, bytes.length) !== -EAGAIN,
      offer: bytes => !live() || qb.event(connection, bytes, bytes.length) !== -EAGAIN,
      pause: paused => {
        if (!live() || pausing.has(connection) === paused) return
        pausing[paused ? 'add' : 'delete'](connection)
        updateFlowControl()
      },
      disconnect: () =>
        setImmediate(() => {
          if (live()) qb.disconnect(connection)
          reportClosed()
        }),
    })
    clients.set(connection, client)
    if (throttled) updateFlowControl(true)
  }

  function closed(connection: Pointer): undefined {
    const client = clients.get(connection)
    if (client) closedClients.push(client)
    clients.delete(connection)
    if (pausing.delete(connection)) updateFlowControl()
  }

  /** The client chooses the size of the buffers, and libqb allocates them after this callback. */
  function accept(connection: Pointer, uid: number, gid: number): number {
    return -(fits(qb.bufferSize(connection)) ? admit(uid, gid) : EMSGSIZE)
  }

  const server = qb.create(
    name,
    0,
    sharedMemory,
    BigUint64Array.of(
      qb.callback([pointer, 'uint', 'uint'], accept),
      qb.callback([pointer], created),
      qb.callback([pointer, pointer, 'size_t'], onRequest),
      qb.callback([pointer], closed),
      0n,
    ),
  )
  const watching = ['int', 'int', 'int', pointer, 'void *']
  const change = (...given: Parameters<typeof watch>) => (watches.has(given[1]) ? watch(...given) : undefined)
  qb.setPollHandlers(
    server,
    BigUint64Array.of(0n, qb.callback(watching, watch), qb.callback(watching, change), qb.callback(['int'], unwatch)),
  )
  // With this size enforced, a request never extends beyond its shared memory, whatever length it claims.
  qb.enforceBufferSize(server, bufferSize)
  const failure = -qb.run(server)
  if (failure === EADDRINUSE)
    throw new Error(
      `--corosync-ipc: another process serves "${name}" on this machine; stop corosync, or the other Muster node, first`,
    )
  if (failure !== 0) throw new Error(`--corosync-ipc: libqb cannot serve "${name}": errno ${failure}`)
  qb.rateLimit(server, rates.fast)
  return () => {
    serving = false
    qb.destroy(server)
    for (const fd of [...watches.keys()]) unwatch(fd)
  }
}
