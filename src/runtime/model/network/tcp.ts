import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'
import type { NodeId } from '../../../core/machine.ts'
import { sleep } from '../../host/timer.ts'
import { overhead } from '../../ring/envelope-bytes.ts'
import { frame, frameReader, heartbeat } from '../../ring/frames.ts'
import type { Address } from './addresses.ts'
import { type Channel, plainChannel, sealedChannel } from './channel.ts'
import { Peer } from './tcp-peer.ts'
import { maxMessageBytes, type Transport, type TransportOptions } from './transport.ts'

/** The intervals between connection attempts and between heartbeats, and the time for queued messages to leave on closing. */
const redialMs = 100
const beat = 1000
const lingerMs = 1000
/** A connection breaks after this many heartbeat intervals without a byte from the peer. */
const maxMissedHeartbeats = 5
const maxGreetingBytes = 1024
/** The number of connections allowed beyond one for each node. */
const spareConnections = 64

/** Opens one connection for each pair of nodes; the higher id connects. Each end first sends its own id and the id it expects. */
export async function openTcp(options: TransportOptions): Promise<Transport> {
  const mesh = new Mesh(options)
  const server = createServer(socket => mesh.accept(socket))
  server.maxConnections = options.addresses.size + spareConnections
  await once(server.listen({ ...options.listen, exclusive: true }), 'listening')
  server.on('error', error => options.warn('socket', error.message))
  const timers = [setInterval(() => mesh.dial(), redialMs), setInterval(() => mesh.beat(), beat)]
  mesh.dial()
  return {
    send: (to, bytes) => mesh.peers.get(to)?.send(bytes),
    close: async () => {
      // A node may send and stop before it has connected to a running peer.
      for (let waited = 0; waited < lingerMs && [...mesh.peers.values()].some(peer => peer.awaited); waited += redialMs)
        await sleep(redialMs)
      timers.forEach(clearInterval)
      await Promise.all([once(server.close(), 'close'), mesh.close()])
    },
  }
}

interface Connection {
  readonly socket: Socket
  /** The peer that this node dialled, if the connection is outgoing. */
  readonly dialled: Peer | undefined
  /** Set once the peer's greeting has arrived. */
  channel?: Channel
  /** Set once the peer has also proved that it has the key, if there is one. */
  peer?: Peer
  silent: number
}

class Mesh {
  readonly peers: ReadonlyMap<NodeId, Peer>
  readonly #options: TransportOptions
  readonly #connections = new Set<Connection>()
  #closed = false

  constructor(options: TransportOptions) {
    this.#options = options
    const others = [...options.addresses.keys()].filter(id => id !== options.self)
    this.peers = new Map(others.map(id => [id, new Peer(id, options)]))
  }

  accept(socket: Socket): void {
    this.#register({ socket, dialled: undefined, silent: 0 })
  }

  dial(): void {
    const { self, addresses, listen } = this.#options
    const called = new Set([...this.#connections].map(connection => connection.dialled))
    for (const peer of this.peers.values()) {
      if (peer.id > self || called.has(peer)) continue
      const socket = connect({ ...(addresses.get(peer.id) as Address), localAddress: listen.host })
      this.#register({ socket, dialled: peer, silent: 0 })
      socket.write(frame(this.#greeting(self, peer.id)))
    }
  }

  beat(): void {
    for (const peer of this.peers.values()) peer.expire(performance.now())
    for (const connection of this.#connections) {
      if (++connection.silent > maxMissedHeartbeats) this.#timeOut(connection)
      else if (connection.peer) connection.socket.write(heartbeat)
    }
  }

  async close(): Promise<void> {
    this.#closed = true
    const closing = [...this.#connections].map(async ({ socket, peer }) => {
      const timer = setTimeout(() => socket.destroy(), peer ? lingerMs : 0)
      await new Promise(resolve => socket.end().once('close', resolve))
      clearTimeout(timer)
    })
    await Promise.all(closing)
  }

  #register(connection: Connection): void {
    const { socket } = connection
    const longest = maxMessageBytes.tcp + (this.#options.keys ? overhead : 0)
    const read = frameReader(() => (connection.peer ? longest : maxGreetingBytes))
    this.#connections.add(connection)
    socket.setNoDelay()
    socket.on('error', error => this.#drop(connection, error.message))
    socket.on('close', () => this.#drop(connection, 'it closed the connection'))
    socket.on('data', (chunk: Buffer) => {
      if (connection.peer) connection.silent = 0
      for (const bytes of read(chunk)) if (!socket.destroyed && !this.#closed) this.#onFrame(connection, bytes)
    })
  }

  #onFrame(connection: Connection, bytes: Buffer | 'too long'): void {
    if (connection.channel) this.#onMessage(connection, connection.channel, bytes)
    else this.#onGreeting(connection, bytes === 'too long' ? Buffer.alloc(0) : bytes)
  }

  #onMessage(connection: Connection, channel: Channel, bytes: Buffer | 'too long'): void {
    const { peer, socket } = connection
    const read =
      bytes === 'too long' ? `it sent a message of more than ${maxMessageBytes.tcp} bytes` : channel.read(bytes)
    if (typeof read === 'string') {
      if (!peer) this.#options.warn('key', `refused ${socket.remoteAddress}: ${read}`)
      this.#drop(connection, read)
    }
    // Continuing after a skipped message would violate the semantics of a stream.
    else if (read && peer && !this.#options.receive(peer.id, read))
      this.#drop(connection, 'it sent a malformed message')
  }

  #onGreeting(connection: Connection, bytes: Buffer): void {
    const { self, model, addresses, warn, keys } = this.#options
    const { socket, dialled } = connection
    const matchesSource = ({ id }: Peer) => id > self && addresses.get(id)?.host === socket.remoteAddress
    const expected = dialled ? [dialled] : [...this.peers.values()].filter(matchesSource)
    const peer = expected.find(({ id }) => bytes.equals(this.#greeting(id, self)))
    if (!peer) {
      warn(
        'stranger',
        `refused ${socket.remoteAddress}: handshake "${bytes}" matches no node of ${model} at that address`,
      )
      this.#drop(connection, 'an unknown peer')
      return
    }
    if (!dialled) socket.write(frame(this.#greeting(self, peer.id)))
    const open = (): void => {
      connection.peer = peer
      connection.silent = 0
      peer.connected(channel)
    }
    const channel = keys ? sealedChannel(socket, [self, peer.id], keys, open) : plainChannel(socket)
    connection.channel = channel
    if (!keys) open()
  }

  #greeting(from: NodeId, to: NodeId): Buffer {
    return Buffer.from(`muster/1 ${this.#options.model} ${from} ${to}${this.#options.keys ? ' encrypted' : ''}`)
  }

  #timeOut(connection: Connection): void {
    const why = `silent for ${(maxMissedHeartbeats * beat) / 1000} s`
    // A peer that has our greeting may have sent messages on this connection, although its own never came.
    if (!connection.socket.connecting) connection.dialled?.break(why)
    this.#drop(connection, why)
  }

  #drop(connection: Connection, why: string): void {
    this.#connections.delete(connection)
    connection.socket.destroy()
    if (connection.peer?.socket === connection.socket && !this.#closed) connection.peer.break(why)
  }
}
