import { once } from 'node:events'
import { connect, createServer, type Socket } from 'node:net'
import type { NodeId } from '../../../core/machine.ts'
import { sleep } from '../../host/timer.ts'
import { frame, frameReader, heartbeat } from '../../ring/frames.ts'
import type { Address } from './addresses.ts'
import { Peer } from './tcp-peer.ts'
import { largest, type Transport, type TransportOptions } from './transport.ts'

/** The intervals between connection attempts and between heartbeats, and the time for queued messages to leave on closing. */
const redial = 100
const beat = 1000
const linger = 1000
/** A connection breaks after this many heartbeat intervals without a byte from the peer. */
const mostSilent = 5
const longestGreeting = 1024
/** The number of connections allowed beyond one for each node. */
const spare = 64

/** Opens one connection for each pair of nodes; the higher id connects. Each end first sends its own id and the id it expects. */
export async function openTcp(options: TransportOptions): Promise<Transport> {
  const mesh = new Mesh(options)
  const server = createServer(socket => mesh.accept(socket))
  server.maxConnections = options.addresses.size + spare
  await once(server.listen({ ...options.listen, exclusive: true }), 'listening')
  server.on('error', error => options.warn('socket', error.message))
  const timers = [setInterval(() => mesh.dial(), redial), setInterval(() => mesh.beat(), beat)]
  mesh.dial()
  return {
    send: (to, bytes) => mesh.peers.get(to)?.send(frame(bytes)),
    close: async () => {
      // A node may send and stop before it has connected to a running peer.
      for (let waited = 0; waited < linger && [...mesh.peers.values()].some(peer => peer.awaited); waited += redial)
        await sleep(redial)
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
    this.#attend({ socket, dialled: undefined, silent: 0 })
  }

  dial(): void {
    const { self, addresses, listen } = this.#options
    const called = new Set([...this.#connections].map(one => one.dialled))
    for (const peer of this.peers.values()) {
      if (peer.id > self || called.has(peer)) continue
      const socket = connect({ ...(addresses.get(peer.id) as Address), localAddress: listen.host })
      this.#attend({ socket, dialled: peer, silent: 0 })
      socket.write(frame(this.#greeting(self, peer.id)))
    }
  }

  beat(): void {
    for (const peer of this.peers.values()) peer.expire(performance.now())
    for (const one of this.#connections) {
      if (++one.silent > mostSilent) this.#giveUp(one)
      else if (one.peer) one.socket.write(heartbeat)
    }
  }

  async close(): Promise<void> {
    this.#closed = true
    const closing = [...this.#connections].map(async ({ socket, peer }) => {
      const timer = setTimeout(() => socket.destroy(), peer ? linger : 0)
      await new Promise(resolve => socket.end().once('close', resolve))
      clearTimeout(timer)
    })
    await Promise.all(closing)
  }

  #attend(one: Connection): void {
    const { socket } = one
    const read = frameReader(() => (one.peer ? largest.tcp : longestGreeting))
    this.#connections.add(one)
    socket.setNoDelay()
    socket.on('error', error => this.#drop(one, error.message))
    socket.on('close', () => this.#drop(one, 'it closed the connection'))
    socket.on('data', chunk => {
      if (one.peer) one.silent = 0
      for (const bytes of read(chunk)) if (!socket.destroyed && !this.#closed) this.#take(one, bytes)
    })
  }

  #take(one: Connection, bytes: Buffer | 'too long'): void {
    if (!one.peer) this.#greeted(one, bytes === 'too long' ? Buffer.alloc(0) : bytes)
    else if (bytes === 'too long') this.#drop(one, `it sent a message of more than ${largest.tcp} bytes`)
    // Continuing after a skipped message would violate the semantics of a stream.
    else if (!this.#options.receive(one.peer.id, bytes)) this.#drop(one, 'it sent a malformed message')
  }

  #greeted(one: Connection, bytes: Buffer): void {
    const { self, model, addresses, warn } = this.#options
    const { socket, dialled } = one
    const there = ({ id }: Peer) => id > self && addresses.get(id)?.host === socket.remoteAddress
    const expected = dialled ? [dialled] : [...this.peers.values()].filter(there)
    const peer = expected.find(({ id }) => bytes.equals(this.#greeting(id, self)))
    if (!peer) {
      warn(
        'stranger',
        `refused ${socket.remoteAddress}: handshake "${bytes}" matches no node of ${model} at that address`,
      )
      this.#drop(one, 'an unknown peer')
      return
    }
    if (!dialled) socket.write(frame(this.#greeting(self, peer.id)))
    one.peer = peer
    one.silent = 0
    peer.connected(socket)
  }

  #greeting(from: NodeId, to: NodeId): Buffer {
    return Buffer.from(`muster/1 ${this.#options.model} ${from} ${to}`)
  }

  #giveUp(one: Connection): void {
    const why = `silent for ${(mostSilent * beat) / 1000} s`
    // A peer that has our greeting may have sent messages on this connection, although its own never came.
    if (!one.socket.connecting) one.dialled?.break(why)
    this.#drop(one, why)
  }

  #drop(one: Connection, why: string): void {
    this.#connections.delete(one)
    one.socket.destroy()
    if (one.peer?.socket === one.socket && !this.#closed) one.peer.break(why)
  }
}
