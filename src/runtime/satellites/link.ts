import type { Socket } from 'node:net'
import { Inbox } from '../../formats/control-frames.ts'
import { inSlice, sliceIsOver, type Urgency } from '../host/slices.ts'
import { overhead, readCounter } from '../ring/envelope-bytes.ts'
import type { SessionCiphers } from './handshake.ts'

/** A frame is a length (4 bytes, little endian) and an encrypted message. An empty message is a heartbeat. */
export const longestFrame = 2 * 2 ** 20
/** A peer with more than this many bytes unread is disconnected, since the ring must not wait for it. */
export const maxUnread = 8 * 2 ** 20
/** The bytes of memory that a queued message takes in addition to its content. */
const entryCost = 128
/** About this many bytes are encrypted for one write, and are read ahead of the machine. */
const chunkSize = 64 * 2 ** 10
/** A heartbeat is sent after this many milliseconds without a write. */
const heartbeatMs = 5_000
/** The connection is closed after this many milliseconds without data: 15 to 20 s after the peer or the network has failed. */
const idleTimeoutMs = 20_000
/** How many milliseconds `finish` allows for sending the remaining messages. */
const lingerMs = 2_000
const heartbeat = new Uint8Array(0)

/** The reasons why a connection ends. The keys name counters, and the values are for the log. */
export const closeReasons = {
  closed: 'the other end closed the connection',
  broken: 'the connection was reset or timed out',
  silent: `nothing has arrived for ${idleTimeoutMs / 1000} s`,
  'too slow': 'the other end does not read what is sent',
  'frame too long': `a frame of over ${longestFrame / 2 ** 20} MiB was announced`,
  'not authentic': 'a frame was changed or replayed',
} as const
export type CloseReason = keyof typeof closeReasons

/** The first two frames in each direction attach the satellite, so they have priority. */
const urgencyAfter = (frames: number): Urgency => (frames < 2 ? 'adoption' : 'traffic')

export interface LinkOptions {
  readonly socket: Socket
  readonly ciphers: SessionCiphers
  /** Overrides `maxUnread`. */
  readonly backlog?: number
  readonly take: (bytes: Uint8Array) => void
  readonly closed: (why: CloseReason) => void
}

/**
 * An authenticated connection. All work is done in slices. A message is encrypted only when the socket takes it, so that peers which
 * do not read share one copy and cost no CPU. A class, since a parent has thousands.
 */
export class Link {
  readonly #options: LinkOptions
  readonly #inbox = new Inbox()
  readonly #heartbeatTimer = setInterval(() => this.send(heartbeat), heartbeatMs).unref()
  readonly #idleTimer = setTimeout(() => this.#end('silent'), idleTimeoutMs).unref()
  #phase: 'open' | 'finishing' | 'over' = 'open'
  #outbox: Uint8Array[] = []
  /** The index of the first unsent message in the outbox, and the cost in bytes of all unsent messages. */
  #next = 0
  #waiting = 0
  #writing = false
  #reading = false
  #sent = 0
  #received = 0
  /** Why the socket closed. Data that arrived before that is still read. */
  #hungUp: CloseReason | undefined

  constructor(options: LinkOptions) {
    this.#options = options
    const { socket } = options
    socket.setNoDelay(true)
    socket.on('data', (chunk: Buffer) => this.#arrived(chunk))
    socket.on('drain', () => this.#writeSoon())
    socket.on('error', () => this.#hangUp('broken'))
    socket.on('close', () => this.#hangUp('closed'))
    if (socket.destroyed) this.#hangUp('closed')
  }

  /** Never blocks, and never calls back synchronously. The bytes must not change afterwards. */
  send(bytes: Uint8Array): void {
    if (this.#phase !== 'open') return
    this.#outbox.push(bytes)
    this.#waiting += bytes.length + entryCost
    if (this.#waiting > (this.#options.backlog ?? maxUnread)) this.#end('too slow')
    else this.#writeSoon()
  }

  /** Closes the connection once all messages are sent, without calling `closed`. */
  finish(): void {
    if (this.#phase !== 'open') return
    this.#phase = 'finishing'
    this.#stopTimers()
    setTimeout(() => this.#options.socket.destroy(), lingerMs).unref()
    this.#writeSoon()
  }

  #end(why: CloseReason): void {
    if (this.#phase !== 'open') return
    this.#phase = 'over'
    this.#stopTimers()
    this.#outbox = []
    this.#inbox.clear()
    this.#options.socket.destroy()
    inSlice(() => this.#options.closed(why))
  }

  #stopTimers(): void {
    clearInterval(this.#heartbeatTimer)
    clearTimeout(this.#idleTimer)
  }

  #writeSoon(): void {
    if (this.#writing || this.#options.socket.writableNeedDrain) return
    this.#writing = true
    inSlice(() => this.#write(), urgencyAfter(this.#sent))
  }

  #write(): void {
    this.#writing = false
    const { socket, ciphers } = this.#options
    if (socket.destroyed) return
    const parts: Uint8Array[] = []
    for (let size = 0; size < chunkSize && this.#next < this.#outbox.length;) {
      const bytes = this.#outbox[this.#next++] as Uint8Array
      const content = ciphers.out.seal(this.#sent++, bytes)
      const head = Buffer.allocUnsafe(4)
      head.writeUInt32LE(content.byteLength, 0)
      parts.push(head, content)
      size += bytes.length + entryCost
      this.#waiting -= bytes.length + entryCost
    }
    if (parts.length > 0) socket.write(Buffer.concat(parts))
    if (parts.length > 0 && this.#phase === 'open') this.#heartbeatTimer.refresh()
    if (2 * this.#next >= this.#outbox.length) [this.#outbox, this.#next] = [this.#outbox.slice(this.#next), 0]
    if (this.#outbox.length > 0) this.#writeSoon()
    else if (this.#phase === 'finishing') socket.destroySoon()
  }

  #arrived(chunk: Buffer): void {
    if (this.#phase !== 'open') return
    this.#idleTimer.refresh()
    this.#inbox.push(chunk)
    if (this.#inbox.size > chunkSize) this.#options.socket.pause()
    this.#readSoon()
  }

  #hangUp(why: CloseReason): void {
    this.#hungUp ??= why
    this.#readSoon()
  }

  #readSoon(): void {
    if (this.#reading) return
    this.#reading = true
    inSlice(() => this.#read(), urgencyAfter(this.#received))
  }

  #read(): void {
    this.#reading = false
    while (this.#phase === 'open' && this.#readFrame())
      if (sliceIsOver()) {
        // The socket is paused while the inbox is full, so the silence is not the peer's fault.
        if (this.#inbox.size > chunkSize) this.#idleTimer.refresh()
        this.#readSoon()
        return
      }
    if (this.#inbox.size === 0) this.#inbox.clear()
    if (this.#hungUp === undefined) this.#options.socket.resume()
    else this.#end(this.#hungUp)
  }

  /** Returns whether a frame was consumed. */
  #readFrame(): boolean {
    if (this.#inbox.announced > longestFrame) this.#end('frame too long')
    const frame = this.#inbox.frame()
    if (!frame) return false
    const content = frame.bytes.subarray(frame.from - 1, frame.to)
    // A dropped, replayed or reordered frame shows as an unexpected sequence number.
    const inOrder = content.length >= overhead && readCounter(content) === this.#received++
    const opened = inOrder ? this.#options.ciphers.into.open(content) : undefined
    if (!opened) this.#end('not authentic')
    else if (opened.byteLength > 0) this.#options.take(opened)
    return true
  }
}
