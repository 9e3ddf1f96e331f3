import type { Socket } from 'node:net'
import type { NodeId } from '../../../core/machine.ts'
import type { TransportOptions } from './transport.ts'

/** The most bytes that may be queued for one peer. */
const maxBacklogBytes = 16 * 2 ** 20
/** How long a message waits for a broken connection to return. This covers several attempts to connect. */
const reconnectGraceMs = 2000

/**
 * The connection to one peer, with the semantics of `links stream`: no message is lost unless a break is reported. All nodes of a
 * model start at once, so messages wait indefinitely for the first connection.
 */
export class Peer {
  socket: Socket | undefined
  readonly id: NodeId
  readonly #options: Pick<TransportOptions, 'lost' | 'log'>
  #waiting: { readonly since: number; readonly frame: Buffer }[] = []
  #bytes = 0
  #broken = false

  constructor(id: NodeId, options: Pick<TransportOptions, 'lost' | 'log'>) {
    this.id = id
    this.#options = options
  }

  /** Whether messages are waiting for the first connection. */
  get awaited(): boolean {
    return !this.#broken && this.#waiting.length > 0
  }

  send(frame: Buffer): void {
    if (this.socket) this.socket.write(frame)
    else {
      this.#waiting.push({ since: performance.now(), frame })
      this.#bytes += frame.length
    }
    if ((this.socket?.writableLength ?? this.#bytes) > maxBacklogBytes)
      this.break(`more than ${maxBacklogBytes} bytes are queued for it`)
  }

  connected(socket: Socket): void {
    if (this.socket) this.break('it reconnected')
    this.socket = socket
    this.#broken = false
    this.#options.log(`connected to node ${this.id}`)
    for (const { frame } of this.#waiting.splice(0)) socket.write(frame)
    this.#bytes = 0
  }

  break(why: string): void {
    this.socket?.destroy()
    this.socket = undefined
    this.#waiting = []
    this.#bytes = 0
    if (this.#broken) return
    this.#broken = true
    this.#options.log(`lost node ${this.id}: ${why}`)
    this.#options.lost(this.id)
  }

  /** Drops messages that have waited too long for a broken connection. */
  expire(now: number): void {
    if (!this.#broken) return
    this.#waiting = this.#waiting.filter(({ since }) => now - since < reconnectGraceMs)
    this.#bytes = this.#waiting.reduce((sum, { frame }) => sum + frame.length, 0)
  }
}
