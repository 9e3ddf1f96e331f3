import type { Socket } from 'node:net'
import { frameKind, headSize, Inbox, longestFrame, textFrame } from '../formats/control-frames.ts'
import { connectTrusted } from '../os/trust.ts'
import type { Refusal } from './events.ts'
import { createDeliveryReader } from './incoming.ts'
import { type Copied, createCopier, framed } from './outgoing.ts'

/** The node refused a request (see `refusal`) or could not parse it, or the connection failed. */
export class GroupError extends Error {
  readonly refusal: Refusal | undefined
  constructor(message: string, refusal?: Refusal) {
    super(message)
    this.name = 'GroupError'
    this.refusal = refusal
  }
}

/** Requests and events over one control socket. */
export interface Connection {
  /** Queues a request behind all earlier ones, and retries it while the node answers TryAgain. */
  readonly enqueue: (request: object) => Promise<void>
  /** Queues a message. Messages that queue up during one request are batched into the next. */
  readonly send: (verb: SendVerb, body: Uint8Array) => Promise<void>
  /** Sends a request ahead of the queue. */
  readonly sendNow: (request: object) => Promise<void>
  readonly closed: Promise<void>
  readonly close: () => Promise<void>
}

export type SendVerb = 'send' | 'view-send'

const kinds: Readonly<Record<SendVerb, number>> = { send: frameKind.send, 'view-send': frameKind.viewSend }

/** The limits of one batch. A larger message is sent alone. */
const batchLimits = { messages: 256, bytes: 100_000 } as const

/** The exponential backoff after TryAgain, in milliseconds. The first delay is about one token rotation, which may free space. */
const retryMs = { first: 1, max: 160 } as const

/** The largest body that fits into a frame. It exceeds the limit of any node. */
const longestBody = longestFrame - headSize - 4

const readSize = 64 * 2 ** 10

/** This line switches the connection to the framed protocol. */
const hello = '{"do":"frames"}\n'

interface Answer {
  readonly result?: 'Ok' | Refusal
  /** How many messages of the batch the node has accepted. `result` refers to the next one, if there is one. */
  readonly taken?: number
  readonly error?: string
}

interface Message {
  readonly copied: Copied
  readonly verb: SendVerb
}

interface QueueEntry {
  readonly item: Message | { readonly request: object }
  readonly resolve: () => void
  readonly reject: (why: Error) => void
}

/**
 * Connects to a node on this machine. `onEvent` gets each event as parsed JSON, or as a decoded delivery. Rejects if no node listens or
 * if it does not support frames. Nothing is sent until it confirms that it does: another program could take a message for requests.
 */
export function connect(path: string, onEvent: (event: object) => void): Promise<Connection> {
  return new Promise((resolve, reject) => {
    const inbox = new Inbox()
    let onData = readGreeting
    // All data is read into one buffer, and is consumed or copied before the next read.
    const onread = { buffer: Buffer.allocUnsafeSlow(readSize), callback: read }
    const socket = connectTrusted({ path, onread }, () => socket.write(hello))
    function read(size: number): boolean {
      inbox.push(onread.buffer, size)
      try {
        onData()
      } finally {
        inbox.release()
      }
      return true
    }
    const onClose = () => reject(new GroupError('the node closed the connection'))
    function readGreeting(): void {
      const line = inbox.line(longestFrame)
      if (line === undefined) return
      socket.off('error', reject).off('close', onClose)
      const { result, error } = readLine<Answer>(line)
      if (result === 'Ok') {
        const [connection, readFrames] = connectionOf(socket, inbox, onEvent)
        onData = readFrames
        resolve(connection)
      } else {
        socket.on('error', () => undefined).destroy()
        reject(new GroupError(`the node does not support the framed protocol: ${error}`))
      }
    }
    socket.on('error', reject).on('close', onClose)
  })
}

/** Parses a line of JSON from a peer that may not be a Muster node. */
export function readLine<T extends { readonly error?: string }>(line: string): T {
  try {
    return JSON.parse(line) ?? {}
  } catch {
    return { error: 'the peer is not a Muster node' } as T
  }
}

/** Returns the connection, and a function to call whenever the inbox has new data. */
function connectionOf(socket: Socket, inbox: Inbox, onEvent: (event: object) => void): [Connection, () => void] {
  const waiting: { readonly resolve: (answer: Answer) => void; readonly reject: (why: Error) => void }[] = []
  const queue: QueueEntry[] = []
  const copy = createCopier()
  const readDelivery = createDeliveryReader()
  let draining = false

  socket.on('error', () => socket.destroy())
  const closed = new Promise<void>(resolve => {
    socket.once('close', () => {
      for (const one of waiting.splice(0)) one.reject(new GroupError('the node closed the connection'))
      resolve()
    })
  })

  function readFrames(): void {
    for (let frame = inbox.frame(); frame; frame = inbox.frame()) {
      if (frame.kind === frameKind.delivery) onEvent(readDelivery(frame))
      else if (frame.kind === frameKind.text) handleText(frame.bytes.toString('utf8', frame.from, frame.to))
    }
  }

  function handleText(json: string): void {
    const parsed = JSON.parse(json) as { readonly event?: string }
    if (parsed.event === undefined) waiting.shift()?.resolve(parsed as Answer)
    else onEvent(parsed)
  }

  function ask(frame: readonly Buffer[]): Promise<Answer> {
    return new Promise((resolve, reject) => {
      if (socket.destroyed || socket.writableEnded) throw new GroupError('the connection is closed')
      waiting.push({ resolve, reject })
      socket.cork()
      for (const piece of frame) socket.write(piece)
      socket.uncork()
    })
  }

  /** Sends queued requests until none is left. Accepted messages resolve at once, even if the rest of their batch is refused. */
  async function drainQueue(): Promise<void> {
    if (draining) return
    draining = true
    const onAccepted = (messages: number) => {
      for (const one of queue.splice(0, messages)) one.resolve()
    }
    while (queue.length > 0)
      try {
        await askWithRetry(next, onAccepted)
      } catch (error) {
        // Only the refused entry fails. Later ones are sent in the next request.
        queue.shift()?.reject(error as Error)
      }
    draining = false
  }

  function next(): readonly Buffer[] {
    const { item } = queue[0] as QueueEntry
    return 'verb' in item ? framed(kinds[item.verb], messages(item.verb)) : [textFrame(JSON.stringify(item.request))]
  }

  /** The messages at the head of the queue that fit into one batch. */
  function messages(verb: SendVerb): Copied[] {
    const batch: Copied[] = []
    let bytes = 0
    for (const { item } of queue) {
      if (!('verb' in item) || item.verb !== verb || batch.length >= batchLimits.messages) break
      bytes += item.copied.to - item.copied.from
      if (batch.length > 0 && bytes > batchLimits.bytes) break
      batch.push(item.copied)
    }
    return batch
  }

  /** Retries while the node answers TryAgain. The request is rebuilt each time, since the node may have accepted part of a batch. */
  async function askWithRetry(request: () => readonly Buffer[], onAccepted: (messages: number) => void): Promise<void> {
    for (let wait: number = retryMs.first; ; wait = Math.min(2 * wait, retryMs.max)) {
      const answer = await ask(request())
      const taken = answer.taken ?? (answer.result === 'Ok' ? 1 : 0)
      onAccepted(taken)
      if (answer.result === 'Ok') return
      if (answer.result !== 'TryAgain') throw refusal(answer)
      if (taken > 0) wait = retryMs.first
      await new Promise(resolve => setTimeout(resolve, wait))
    }
  }

  function enqueue(item: QueueEntry['item']): Promise<void> {
    return new Promise((resolve, reject) => {
      queue.push({ item, resolve, reject })
      void drainQueue()
    })
  }

  const connection: Connection = {
    enqueue: request => enqueue({ request }),
    send: (verb, body) =>
      body.byteLength > longestBody
        ? Promise.reject(new GroupError('the node returned TooBig', 'TooBig'))
        : enqueue({ verb, copied: copy(body) }),
    sendNow: request =>
      askWithRetry(
        () => [textFrame(JSON.stringify(request))],
        () => {},
      ),
    closed,
    close: () => {
      socket.end()
      return closed
    },
  }
  return [connection, readFrames]
}

function refusal({ result, error }: Answer): GroupError {
  return new GroupError(error ?? `the node returned ${result}`, result === 'Ok' ? undefined : result)
}

/** Decodes the body of an event if it arrived as base64. */
export function withBytes(parsed: { readonly body?: string | Uint8Array }): object {
  // The result is not a Buffer, whose `slice` would not copy.
  return typeof parsed.body !== 'string'
    ? parsed
    : { ...parsed, body: new Uint8Array(Buffer.from(parsed.body, 'base64')) }
}
