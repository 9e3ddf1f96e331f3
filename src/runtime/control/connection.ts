import type { Socket } from 'node:net'
import { type DeliveryParts, FrameWriter, Inbox, longestFrame } from '../../formats/control-frames.ts'
import type { Json } from '../../trace/values.ts'
import { countGarbage, noteFlood } from '../host/heap.ts'
import { inSlice, sliceIsOver, turnHasTime } from '../host/slices.ts'
import { withCode } from '../protocol/errors.ts'
import { type BadRequest, type FramesRequest, type Request, readFrame, readRequest } from '../protocol/request.ts'
import { type Consumer, maxTurnMs, type Quota } from './quota.ts'

/** The size limit of a line, in bytes. It fits a CIB of 16 MiB as a JSON string. */
export const maxLineBytes = 24 * 2 ** 20
/** Longer lines and frames are large requests, which are read from one client at a time. */
const [shortLine, shortFrame] = [32 * 2 ** 10, 128 * 2 ** 10]
/** A client with this many unread bytes is sent a `slow` event. At four times as many, it is dropped. */
const slowAt = 2 * 2 ** 20
/** Up to this many bytes of large messages do not count as unread. */
const maxExemptBytes = 32 * 2 ** 20
/** Buffered output is flushed as soon as it exceeds this many characters or bytes. */
const flushThreshold = 64 * 2 ** 10
/** How long a dropped client has to read the rest, in milliseconds. */
const dropGraceMs = 5_000

/** The daemon's handlers for clients. Each client has a number that is never reused. */
export interface ControlHandlers {
  /** No further request of the client is read until the answer is ready, so answers keep the order of the requests. */
  readonly answer: (request: Request, client: number) => Json | Promise<Json>
  readonly gone: (client: number) => void
}

/** The node's side of one connection. No method blocks. */
export interface Client {
  readonly sendLine: (json: string) => void
  readonly deliver: (delivery: DeliveryParts, line: () => string) => void
  /** Closes the connection once the pending output is written. */
  readonly end: () => void
}

/** The encoding of a connection: JSON lines or binary frames. Output is buffered until `flush`. */
interface Encoding {
  /** Parses the next request. Returns `undefined` while it is incomplete. */
  readonly next: () => Request | FramesRequest | BadRequest | undefined
  /** Returns an error if the incomplete request exceeds the size limit. */
  readonly overflow: () => BadRequest | undefined
  readonly waiting: () => number
  readonly text: (json: string) => void
  readonly deliver: (delivery: DeliveryParts, line: () => string) => void
  readonly flush: () => void
}

export function serveClient(socket: Socket, number: number, { answer, gone }: ControlHandlers, quota: Quota): Client {
  const inbox = new Inbox()
  let encoding = lineEncoding(inbox, write)
  let framed = false
  let slow = false
  /** Bytes of large messages since the last drain. They are exempt from the limits, which a single message may exceed. */
  let exempt = 0
  /** Whether the client waits for an answer or for a time slice. */
  let busy = false
  /** Whether the connection is closed or closing. Nothing more is sent or parsed. */
  let closed = false
  const consumer: Consumer = {
    unread: () => socket.writableLength + encoding.waiting(),
    beginTurn: memory => {
      inbox.moveTo(memory)
      if (!busy) socket.resume()
    },
    evict: () =>
      hangUp({
        error: `a large request took more than ${maxTurnMs / 1000} s while others waited`,
        offset: inbox.size,
      }),
  }
  quota.add(consumer)

  /** Returns whether the kernel has accepted all output. */
  function write(data: string | Buffer): boolean {
    if (!socket.writableEnded && !socket.destroyed) socket.write(data)
    return socket.writableLength === 0
  }

  /** Returns whether more output may be sent. Warns a slow client, and drops one that is too slow. */
  function mayWrite(): boolean {
    if (closed || socket.writableEnded || socket.destroyed) return false
    const waiting = socket.writableLength + encoding.waiting()
    if (waiting - exempt > 4 * slowAt) {
      hangUp({ event: 'dropped', waiting })
      return false
    }
    // The output of one turn of the event loop is written at once, because a ring packet may hold a hundred messages.
    if (encoding.waiting() === 0) setImmediate(flush)
    if (waiting - exempt > slowAt && !slow) {
      slow = true
      encoding.text(JSON.stringify({ event: 'slow', waiting }))
    }
    return true
  }

  function sendLine(json: string): void {
    if (!mayWrite()) return
    encoding.text(json)
    if (encoding.waiting() > flushThreshold) flush()
  }

  function deliver(delivery: DeliveryParts, line: () => string): void {
    if (!mayWrite()) return
    const before = socket.writableLength + encoding.waiting()
    encoding.deliver(delivery, line)
    if (encoding.waiting() > flushThreshold) flush()
    const added = socket.writableLength + encoding.waiting() - before
    if (added > slowAt) exempt = Math.max(exempt, added, Math.min(exempt + added, maxExemptBytes))
  }

  function flush(): void {
    encoding.flush()
  }

  function hangUp(last: Json): void {
    closed = true
    inbox.clear()
    endTurn()
    encoding.text(JSON.stringify(withCode(last)))
    flush()
    socket.end().resume()
    // Pending output is discarded if the client does not read it soon.
    setTimeout(() => socket.destroy(), dropGraceMs).unref()
  }

  function wait(answered: Promise<Json>): void {
    busy = true
    socket.pause()
    void answered
      .catch((error: Error) => ({ error: error.message }))
      .then(result => {
        busy = false
        sendLine(JSON.stringify(withCode(result)))
        serveRequests()
      })
  }

  /** Answers requests until none is left, the client has too much unread output, or the time slice ends. */
  function serveRequests(hasTime: () => boolean = turnHasTime): void {
    while (!closed && !busy && inbox.size > 0) {
      if (!quota.mayAnswer(consumer)) return void socket.pause()
      if (!hasTime()) {
        continueLater()
        return
      }
      const request = encoding.next()
      if (request === undefined) break
      endTurn()
      handle(request)
    }
    if (closed || busy) return
    if (inbox.size === 0) inbox.clear()
    const overflow = encoding.overflow()
    if (overflow) hangUp(overflow as unknown as Json)
    else if (inbox.size <= (framed ? shortFrame : shortLine) || quota.mayRead(consumer)) socket.resume()
    else socket.pause()
  }

  function endTurn(): void {
    if (!quota.isSending(consumer)) return
    inbox.moveTo(Buffer.allocUnsafeSlow(inbox.size))
    quota.endTurn(consumer)
  }

  function continueLater(): void {
    // Applications send their traffic in frames, so only a backlog of lines counts as a flood.
    if (!framed) noteFlood()
    busy = true
    socket.pause()
    inSlice(() => {
      busy = false
      let first = true
      serveRequests(() => {
        const hasTime = first || !sliceIsOver()
        first = false
        return hasTime
      })
    })
  }

  function handle(request: Request | FramesRequest | BadRequest): void {
    if ('error' in request) sendLine(JSON.stringify(withCode({ ...request })))
    else if (request.do === 'frames') beginFrames()
    else {
      const answered = answer(request, number)
      if (answered instanceof Promise) wait(answered)
      else sendLine(JSON.stringify(withCode(answered)))
    }
  }

  /** Acknowledges in the current encoding. After that, both sides use frames. */
  function beginFrames(): void {
    sendLine('{"result":"Ok"}')
    if (framed) return
    framed = true
    flush()
    encoding = frameEncoding(inbox, write)
  }

  socket.on('data', (chunk: Buffer) => {
    countGarbage(chunk.length)
    if (closed) return
    inbox.push(chunk)
    serveRequests()
  })
  socket.on('drain', () => {
    slow = false
    exempt = 0
    serveRequests()
  })
  socket.on('error', () => socket.destroy())
  socket.on('close', () => {
    closed = true
    inbox.clear()
    quota.remove(consumer)
    gone(number)
  })
  return {
    sendLine,
    deliver,
    end: () => {
      flush()
      socket.destroySoon()
    },
  }
}

function lineEncoding(inbox: Inbox, write: (lines: string) => void): Encoding {
  let output = ''
  /** A long line that does not begin like an object is discarded as it arrives, and answered when it ends. */
  let skipped: { readonly answer: BadRequest; bytes: number } | undefined
  const text = (line: string) => {
    output += `${line}\n`
  }
  return {
    next: () => {
      const line = inbox.line(maxLineBytes)
      if (line !== undefined) {
        const request = skipped?.answer ?? readRequest(line)
        skipped = undefined
        return request
      }
      if (!skipped && inbox.size > shortLine && /^\s*[^\s{]/.test(inbox.peek(64)))
        skipped = { answer: { error: 'a request must be an object', offset: 0 }, bytes: 0 }
      if (!skipped) return undefined
      skipped.bytes += inbox.size
      inbox.clear()
      return undefined
    },
    overflow: () =>
      inbox.size + (skipped?.bytes ?? 0) > maxLineBytes
        ? { error: `a line is longer than ${maxLineBytes} bytes`, offset: maxLineBytes }
        : undefined,
    waiting: () => output.length,
    text,
    deliver: (_, line) => text(line()),
    flush: () => {
      if (output !== '') write(output)
      output = ''
    },
  }
}

function frameEncoding(inbox: Inbox, write: (frames: Buffer) => boolean): Encoding {
  const writer = new FrameWriter(write)
  const overflow = () =>
    inbox.announced > longestFrame
      ? { error: `a frame is longer than ${longestFrame} bytes`, offset: longestFrame }
      : undefined
  return {
    next: () => {
      const frame = overflow() ? undefined : inbox.frame()
      return frame && readFrame(frame)
    },
    overflow,
    waiting: () => writer.waiting,
    text: json => writer.text(json),
    deliver: delivery => writer.deliver(delivery),
    flush: () => writer.flush(),
  }
}
