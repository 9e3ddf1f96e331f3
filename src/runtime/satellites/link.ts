import type { Socket } from 'node:net'
import { Inbox } from '../../formats/control-frames.ts'
import { overhead, readCounter } from '../ring/envelope-bytes.ts'
import type { Sealed } from './handshake.ts'

/** A frame is a length (4 bytes, little endian) and a sealed message; with nothing in it, it says that its sender is there. */
export const longestFrame = 2 * 2 ** 20
/** Who leaves so many bytes unread is cut off: the ring waits for nobody. */
export const mostUnread = 8 * 2 ** 20
/** Milliseconds between signs of life; after three without any the connection is over. */
const beat = 5_000

/** A connection on which both sides have proved who they are. */
export interface Link {
  /** Never waits, and never calls back before it returns. */
  readonly send: (bytes: Uint8Array) => void
  /** Hangs up once all is sent; `closed` is not called. */
  readonly finish: () => void
}

export interface LinkOptions {
  readonly socket: Socket
  readonly sealed: Sealed
  /** In place of `mostUnread`. */
  readonly backlog?: number
  readonly take: (bytes: Uint8Array) => void
  /** It broke, and why. */
  readonly closed: (why: string) => void
}

export function createLink({ socket, sealed, take, closed, backlog = mostUnread }: LinkOptions): Link {
  const inbox = new Inbox()
  let sent = 0
  let heard = 0
  let silent = 0
  let over = false
  const beating = setInterval(() => {
    silent++
    if (silent > 3) end('silent')
    else send(new Uint8Array(0))
  }, beat).unref()

  function end(why: string): void {
    if (over) return
    finish()
    socket.destroy()
    setImmediate(closed, why)
  }

  function finish(): void {
    over = true
    clearInterval(beating)
    socket.destroySoon()
  }

  function send(bytes: Uint8Array): void {
    if (over) return
    const content = sealed.out.seal(sent++, bytes)
    const head = Buffer.allocUnsafe(4)
    head.writeUInt32LE(content.byteLength, 0)
    socket.cork()
    socket.write(head)
    socket.write(content)
    socket.uncork()
    if (socket.writableLength > backlog) end('too slow')
  }

  function work(): void {
    while (!over) {
      if (inbox.announced > longestFrame) {
        end('frame too long')
        return
      }
      const frame = inbox.frame()
      if (!frame) return
      const content = frame.bytes.subarray(frame.from - 1, frame.to)
      // What was left out, doubled or put elsewhere on the way has another number than the next.
      const next = content.length >= overhead && readCounter(content) === heard++
      const opened = next ? sealed.into.open(content) : undefined
      if (!opened) {
        end('not authentic')
        return
      }
      if (opened.byteLength > 0) take(opened)
    }
  }

  socket.setNoDelay(true)
  socket.on('data', (chunk: Buffer) => {
    silent = 0
    inbox.push(chunk)
    work()
  })
  socket.on('error', () => end('broken'))
  socket.on('close', () => end('closed'))
  return { send, finish }
}
