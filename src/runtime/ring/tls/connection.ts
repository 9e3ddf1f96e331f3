import type { TLSSocket } from 'node:tls'
import type { NodeId } from '../../../core/machine.ts'
import { countGarbage } from '../../host/heap.ts'
import { frame, frameReader, heartbeat } from '../frames.ts'
import { type Channel, channels, largestMessage } from './links.ts'

/** A connection breaks after this many heartbeat intervals without a byte from the peer. */
export const maxMissedHeartbeats = 5
/** Unsent bytes beyond which messages are dropped. */
const maxBacklogBytes = largestMessage
const protocol = 'muster-sites/1 '
/** Takes the place of the greeting for a client whose valid certificate names no member. */
const unlistedGreeting = 'muster-unlisted/1'
const maxGreetingBytes = 64

interface ConnectionEvents {
  readonly greeted: () => void
  readonly unlisted: () => void
  readonly receive: (channel: Channel, bytes: Uint8Array) => void
}

/** Tells a client that it is no member, and closes the connection. The client's data is discarded, since unread data would reset it. */
export function turnAway(socket: TLSSocket, patienceMs: number): void {
  const timer = setTimeout(() => socket.destroy(), patienceMs)
  socket.once('close', () => clearTimeout(timer))
  socket.resume().end(frame(Buffer.from(unlistedGreeting)))
}

/** Frames to and from an authenticated member. The first names the protocol and the process; the others begin with a channel. */
export class Connection {
  readonly socket: TLSSocket
  readonly member: NodeId
  readonly outgoing: boolean
  /** The id of the member's process, once its greeting has arrived. */
  process: string | undefined
  silent = 0

  constructor(socket: TLSSocket, member: NodeId, outgoing: boolean) {
    this.socket = socket
    this.member = member
    this.outgoing = outgoing
  }

  start(ownProcess: string, events: ConnectionEvents): void {
    const read = frameReader(() => (this.process === undefined ? maxGreetingBytes : largestMessage + 1))
    this.socket.setNoDelay()
    this.socket.write(frame(Buffer.from(protocol + ownProcess)))
    this.socket.on('data', (chunk: Buffer) => {
      countGarbage(chunk.length)
      if (this.process !== undefined) this.silent = 0
      for (const bytes of read(chunk)) if (this.socket.writable) this.#onFrame(bytes, events)
    })
  }

  /** `false` if the queue is full. */
  send(channel: Channel, bytes: Uint8Array): boolean {
    if (this.socket.writableLength > maxBacklogBytes) return false
    this.socket.write(frame(Buffer.concat([Buffer.of(channels.indexOf(channel)), bytes])))
    return true
  }

  beat(): void {
    if (++this.silent > maxMissedHeartbeats) this.drop(`it missed ${maxMissedHeartbeats} heartbeats`)
    else if (this.socket.writableLength === 0) this.socket.write(heartbeat)
  }

  drop(why: string): void {
    this.socket.destroy(new Error(why))
  }

  #onFrame(bytes: Buffer | 'too long', { greeted, unlisted, receive }: ConnectionEvents): void {
    if (bytes === 'too long') this.drop('it sent a frame that is too long')
    else if (this.process !== undefined) {
      // A later release may have more channels.
      const channel = channels[bytes[0] ?? -1]
      if (channel) receive(channel, bytes.subarray(1))
    } else if (bytes.toString().startsWith(protocol)) {
      this.process = bytes.toString().slice(protocol.length)
      greeted()
    } else if (bytes.toString() === unlistedGreeting) {
      unlisted()
      this.drop('its booth.conf does not list this member')
    } else this.drop(`it does not speak ${protocol.trim()}`)
  }
}
