import type { Socket } from 'node:net'
import { type DeliveryParts, FrameWriter, Inbox, longestFrame } from '../../formats/control-frames.ts'
import type { Json } from '../../trace/values.ts'
import { countGarbage, noteFlood } from '../host/garbage.ts'
import { inSlice, sliceIsOver, turnHasTime } from '../host/slices.ts'
import { type BadRequest, type FramesRequest, type Request, readFrame, readRequest } from '../protocol/request.ts'
import { type Consumer, longestTurn, type Quota } from './quota.ts'

/** A CIB of 16 MiB as a JSON string; in bytes. */
export const longestLine = 24 * 2 ** 20
/** Longer lines, and longer frames, are large requests: the clients take turns in sending them. */
const [shortLine, shortFrame] = [32 * 2 ** 10, 128 * 2 ** 10]
/** A client that has left so much unread is told that it is slow; at four times as much it is dropped. In bytes. */
const slowAt = 2 * 2 ** 20
/** So many bytes of large messages do not count as unread. */
const mostExcused = 32 * 2 ** 20
/** So much is written at once at most, in characters or bytes, but for what is larger by itself. */
const longestWrite = 64 * 2 ** 10
/** How long a dropped client has to read the rest, in milliseconds. */
const patience = 5_000

/** Clients have numbers, given out once. */
export interface Served {
  /** Until an answer is there, nothing more is read of this client: answers come in the order of the requests. */
  readonly answer: (request: Request, client: number) => Json | Promise<Json>
  readonly gone: (client: number) => void
}

/** One connection, from the node's side. Nothing here waits. */
export interface Client {
  readonly tell: (json: string) => void
  readonly deliver: (delivery: DeliveryParts, line: () => string) => void
  /** Hangs up, once what was said is read. */
  readonly end: () => void
}

/** A way to speak: in lines or in frames. What is said waits until it is flushed. */
interface Way {
  /** What is asked next; `undefined` as long as that is not all there. */
  readonly next: () => Request | FramesRequest | BadRequest | undefined
  /** Why there will be no next. */
  readonly endless: () => BadRequest | undefined
  readonly waiting: () => number
  readonly text: (json: string) => void
  readonly deliver: (delivery: DeliveryParts, line: () => string) => void
  readonly flush: () => void
}

export function converse(socket: Socket, number: number, { answer, gone }: Served, quota: Quota): Client {
  const inbox = new Inbox()
  let way = inLines(inbox, write)
  let framed = false
  let slow = false
  /** Of the large messages since all was read: one alone may be longer than the limits, and several may end together. */
  let excused = 0
  /** It waits for an answer, or for its slice. */
  let busy = false
  /** Nothing more is said or heard: it was dropped, or what it says has no end. */
  let over = false
  const consumer: Consumer = {
    unread: () => socket.writableLength + way.waiting(),
    beginTurn: memory => {
      inbox.moveTo(memory)
      if (!busy) socket.resume()
    },
    evict: () =>
      hangUp({
        error: `a large request took more than ${longestTurn / 1000} s while others waited`,
        offset: inbox.size,
      }),
  }
  quota.add(consumer)

  /** Whether all is with the system already. */
  function write(what: string | Buffer): boolean {
    if (!socket.writableEnded && !socket.destroyed) socket.write(what)
    return socket.writableLength === 0
  }

  /** Whether the client is to be told more; says to it when it is slow, and drops it when it is too slow. */
  function open(): boolean {
    if (over || socket.writableEnded || socket.destroyed) return false
    const waiting = socket.writableLength + way.waiting()
    if (waiting - excused > 4 * slowAt) {
      hangUp({ event: 'dropped', waiting })
      return false
    }
    // What one turn of the loop says leaves in one write: a packet of the ring may hold a hundred messages.
    if (way.waiting() === 0) setImmediate(flush)
    if (waiting - excused > slowAt && !slow) {
      slow = true
      way.text(JSON.stringify({ event: 'slow', waiting }))
    }
    return true
  }

  function tell(json: string): void {
    if (!open()) return
    way.text(json)
    if (way.waiting() > longestWrite) flush()
  }

  function deliver(delivery: DeliveryParts, line: () => string): void {
    if (!open()) return
    const before = socket.writableLength + way.waiting()
    way.deliver(delivery, line)
    if (way.waiting() > longestWrite) flush()
    const added = socket.writableLength + way.waiting() - before
    if (added > slowAt) excused = Math.max(excused, added, Math.min(excused + added, mostExcused))
  }

  function flush(): void {
    way.flush()
  }

  function hangUp(last: Json): void {
    over = true
    inbox.clear()
    endTurn()
    way.text(JSON.stringify(last))
    flush()
    socket.end().resume()
    // What waits for it is thrown away when it does not read it soon.
    setTimeout(() => socket.destroy(), patience).unref()
  }

  function wait(answered: Promise<Json>): void {
    busy = true
    socket.pause()
    void answered
      .catch((error: Error) => ({ error: error.message }))
      .then(said => {
        busy = false
        tell(JSON.stringify(said))
        work()
      })
  }

  /** Answers requests until none is left, the client has too much to read, or the ring needs a turn. */
  function work(hasTime: () => boolean = turnHasTime): void {
    while (!over && !busy && inbox.size > 0) {
      if (!quota.mayAnswer(consumer)) return void socket.pause()
      if (!hasTime()) {
        continueLater()
        return
      }
      const request = way.next()
      if (request === undefined) break
      endTurn()
      take(request)
    }
    if (over || busy) return
    if (inbox.size === 0) inbox.clear()
    const endless = way.endless()
    if (endless) hangUp(endless as unknown as Json)
    else if (inbox.size <= (framed ? shortFrame : shortLine) || quota.mayRead(consumer)) socket.resume()
    else socket.pause()
  }

  function endTurn(): void {
    if (!quota.isSending(consumer)) return
    inbox.moveTo(Buffer.allocUnsafeSlow(inbox.size))
    quota.endTurn(consumer)
  }

  function continueLater(): void {
    // The traffic of applications comes in frames.
    if (!framed) noteFlood()
    busy = true
    socket.pause()
    inSlice(() => {
      busy = false
      let first = true
      work(() => {
        const hasTime = first || !sliceIsOver()
        first = false
        return hasTime
      })
    })
  }

  function take(request: Request | FramesRequest | BadRequest): void {
    if ('error' in request) tell(JSON.stringify(request))
    else if (request.do === 'frames') beginFrames()
    else {
      const answered = answer(request, number)
      if (answered instanceof Promise) wait(answered)
      else tell(JSON.stringify(answered))
    }
  }

  /** Said as things were said up to here; what comes behind it, on both sides, is frames. */
  function beginFrames(): void {
    tell('{"result":"Ok"}')
    if (framed) return
    framed = true
    flush()
    way = inFrames(inbox, write)
  }

  socket.on('data', (chunk: Buffer) => {
    countGarbage(chunk.length)
    if (over) return
    inbox.push(chunk)
    work()
  })
  socket.on('drain', () => {
    slow = false
    excused = 0
    work()
  })
  socket.on('error', () => socket.destroy())
  socket.on('close', () => {
    over = true
    inbox.clear()
    quota.remove(consumer)
    gone(number)
  })
  return {
    tell,
    deliver,
    end: () => {
      flush()
      socket.destroySoon()
    },
  }
}

function inLines(inbox: Inbox, write: (lines: string) => void): Way {
  let said = ''
  /** A long line that does not begin like an object is not kept until its end. */
  let skipped: { readonly answer: BadRequest; bytes: number } | undefined
  const text = (line: string) => {
    said += `${line}\n`
  }
  return {
    next: () => {
      const line = inbox.line(longestLine)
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
    endless: () =>
      inbox.size + (skipped?.bytes ?? 0) > longestLine
        ? { error: `a line is longer than ${longestLine} bytes`, offset: longestLine }
        : undefined,
    waiting: () => said.length,
    text,
    deliver: (_, line) => text(line()),
    flush: () => {
      if (said !== '') write(said)
      said = ''
    },
  }
}

function inFrames(inbox: Inbox, write: (frames: Buffer) => boolean): Way {
  const writer = new FrameWriter(write)
  const endless = () =>
    inbox.announced > longestFrame
      ? { error: `a frame is longer than ${longestFrame} bytes`, offset: longestFrame }
      : undefined
  return {
    next: () => {
      const frame = endless() ? undefined : inbox.frame()
      return frame && readFrame(frame)
    },
    endless,
    waiting: () => writer.waiting,
    text: json => writer.text(json),
    deliver: delivery => writer.deliver(delivery),
    flush: () => writer.flush(),
  }
}
