import type { Socket } from 'node:net'
import type { NodeId } from '../../../core/machine.ts'
import type { Channel } from './channel.ts'
import type { TransportOptions } from './transport.ts'

/** The most bytes that may be queued for one peer. */
const maxBacklogBytes = 16 * 2 ** 20
/** How long a message waits for a broken connection to return. This covers several attempts to connect. */
const reconnectGraceMs = 2000

/** With the length field of its frame, so that empty messages count too. */
const sizeOf = (bytes: Uint8Array): number => 4 + bytes.length

/**
 * The connection to one peer, with the semantics of `links stream`: no message is lost unless a break is reported. All nodes of a
 * model start at once, so messages wait indefinitely for the first connection.
 */
export class Peer {
  #channel: Channel | undefined
  readonly id: NodeId
  readonly #options: Pick<TransportOptions, 'lost' | 'log'>
  #waiting: { readonly since: number; readonly bytes: Uint8Array }[] = []
  #bytes = 0
  #broken = false

  constructor(id: NodeId, options: Pick<TransportOptions, 'lost' | 'log'>) {
    this.id = id
    this.#options = options
  }

  get socket(): Socket | undefined {
    return this.#channel?.socket
  }

  /** Whether messages are waiting for the first connection. */
  get awaited(): boolean {
    return !this.#broken && this.#waiting.length > 0
  }

  send(bytes: Uint8Array): void {
    if (this.#channel) this.#channel.write(bytes)
    else {
      this.#waiting.push({ since: performance.now(), bytes: Uint8Array.from(bytes) })
      this.#bytes += sizeOf(bytes)
    }
    if ((this.socket?.writableLength ?? this.#bytes) > maxBacklogBytes)
      this.break(`more than ${maxBacklogBytes} bytes are queued for it`)
  }

  connected(channel: Channel): void {
    if (this.socket) this.break('it reconnected')
    this.#channel = channel
    this.#broken = false
    this.#options.log(`connected to node ${this.id}`)
    for (const { bytes } of this.#waiting.splice(0)) channel.write(bytes)
    this.#bytes = 0
  }

  break(why: string): void {
    this.socket?.destroy()
    this.#channel = undefined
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
    this.#bytes = this.#waiting.reduce((sum, { bytes }) => sum + sizeOf(bytes), 0)
  }
}
