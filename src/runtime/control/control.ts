/*
 * The control socket of a daemon: its server, and a minimal client. `connection.ts` serves one client, and `quota.ts` bounds the
 * memory of all clients. The folder also configures and reloads a node, and provides its log, status and metrics.
 */

import { chmodSync, unlinkSync } from 'node:fs'
import { createConnection, createServer, type Server } from 'node:net'
import path from 'node:path'
import { isMainThread } from 'node:worker_threads'
import type { DeliveryParts } from '../../formats/control-frames.ts'
import { checkTrusted, connectTrusted } from '../../os/trust.ts'
import type { Json } from '../../trace/values.ts'
import { countRequest } from '../host/heap.ts'
import type { ErrorCode, Failure } from '../protocol/errors.ts'
import { type Client, type ControlHandlers, maxLineBytes, serveClient } from './connection.ts'
import { Quota } from './quota.ts'
import { socketForUser } from './readers-path.ts'
import { forOneRequest } from './spare-connections.ts'

/** The limits on regular connections, and on the spare ones beyond them. */
const [maxClients, maxSpare] = [64, 64]
/** The kernel's limit for the path of a unix socket. */
const maxPathBytes = 107

export type { ControlHandlers } from './connection.ts'

export interface Control {
  /** Sends one line, given without its newline, to a client if it is still connected. It never blocks. */
  readonly sendLine: (client: number, line: string) => void
  /** Sends a group message to clients, as a line or as a frame according to each client's encoding. */
  readonly deliver: (clients: Iterable<number>, delivery: DeliveryParts, line: () => string) => void
  readonly close: () => Promise<void>
}

/** Listens on a unix socket. A stale socket file from a killed node is replaced. Rejects if a running node listens on it. */
export async function openControl(path: string, served: ControlHandlers): Promise<Control> {
  checkPath(path)
  checkTrusted(path)
  if (await isListening(path)) throw new Error(`${path}: a node is already running here`)
  try {
    unlinkSync(path)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
  }
  const clients = new Map<number, Client>()
  const quota = new Quota(maxLineBytes)
  const regular = new Set<number>()
  let last = 0
  const server = createServer(socket => {
    countRequest()
    const number = ++last
    if (regular.size < maxClients) regular.add(number)
    socket.on('close', () => {
      clients.delete(number)
      regular.delete(number)
    })
    const handlers = regular.has(number) ? served : forOneRequest(socket, served, () => clients.get(number)?.end())
    clients.set(number, serveClient(socket, number, handlers, quota))
  })
  server.maxConnections = maxClients + maxSpare
  await listen(server, path)
  return {
    sendLine: (client, line) => clients.get(client)?.sendLine(line),
    deliver: (to, delivery, line) => {
      for (const client of to) clients.get(client)?.deliver(delivery, line)
    },
    close: () =>
      new Promise(resolve => {
        for (const client of clients.values()) client.end()
        server.close(() => resolve())
      }),
  }
}

/** The node answered the request with an error. */
export class Refusal extends Error {
  readonly code: ErrorCode
  constructor(message: string, code: ErrorCode = 'failed') {
    super(message)
    this.code = code
  }
}

/** The `Refusal` that an answer stands for, if it is an error. */
export function refusalIn(answer: Json): Refusal | undefined {
  if (typeof answer !== 'object' || answer === null || !('error' in answer)) return undefined
  return new Refusal(String(answer.error), (answer as Failure).code)
}

export function isRefusal(error: unknown, code: ErrorCode): boolean {
  return error instanceof Refusal && error.code === code
}

/**
 * Sends one request to a node. Rejects if no node listens, with a `Refusal`, or if the connection is idle for `ms`, unless `keepWaiting`
 * then resolves with true.
 */
export function ask(
  path: string,
  request: { readonly do: string },
  ms = 5000,
  keepWaiting?: () => Promise<boolean>,
): Promise<Json> {
  return new Promise((resolve, reject) => {
    checkPath(path)
    const socket = connectTrusted({ path: socketForUser(path) })
    let text = ''
    socket.setEncoding('utf8')
    socket.setTimeout(ms).on('timeout', async () => {
      if (await keepWaiting?.()) socket.setTimeout(ms)
      else socket.destroy(new Error(`no answer in ${ms} ms`))
    })
    socket.on('connect', () => socket.write(`${JSON.stringify(request)}\n`))
    socket.on('data', (more: string) => {
      text += more
      // Search only the new chunk, because an answer can have megabytes.
      if (!more.includes('\n')) return
      socket.end()
      const answer = JSON.parse(text.slice(0, text.indexOf('\n'))) as Json
      const refusal = refusalIn(answer)
      if (refusal) reject(refusal)
      else resolve(answer)
    })
    socket.on('error', error => reject(withCause(error)))
    socket.on('close', () => reject(new Error('the node closed the connection')))
  })
}

/** Sends a request, and passes the answer and every later line to `onLine`. Resolves when the node closes the connection. */
export function follow(path: string, request: { readonly do: string }, onLine: (line: Json) => void): Promise<void> {
  return new Promise((resolve, reject) => {
    checkPath(path)
    const socket = connectTrusted({ path: socketForUser(path) })
    let rest = ''
    socket.setEncoding('utf8')
    socket.on('connect', () => socket.write(`${JSON.stringify(request)}\n`))
    socket.on('data', (more: string) => {
      const lines = (rest + more).split('\n')
      rest = lines.pop() ?? ''
      for (const line of lines) onLine(JSON.parse(line) as Json)
    })
    socket.on('error', error => reject(withCause(error)))
    socket.on('close', () => resolve())
  })
}

const causes: Readonly<Record<string, string>> = {
  EACCES:
    'permission denied: only root and the user of the node may use its control socket, and members of haclient may read',
  ENOENT: 'no node is running there',
  ECONNREFUSED: 'the node has died',
}

function withCause(error: NodeJS.ErrnoException): Error {
  const cause = causes[error.code ?? '']
  return cause === undefined ? error : Object.assign(error, { message: `${error.message}: ${cause}` })
}

function checkPath(path: string): void {
  if (Buffer.byteLength(path) > maxPathBytes)
    throw new Error(`${path}: longer than the ${maxPathBytes} bytes allowed for a socket path`)
}

function isListening(path: string): Promise<boolean> {
  return new Promise(resolve => {
    const socket = createConnection(path)
    socket.on('connect', () => {
      socket.destroy()
      resolve(true)
    })
    socket.on('error', () => resolve(false))
  })
}

/**
 * Any client can replace the CIB, so the socket is created with mode 0600: `listen` binds before it returns. A worker thread cannot
 * set the umask, and changes the mode immediately afterwards.
 */
export function listen(server: Server, path: string): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject)
    const umask = isMainThread ? process.umask(0o177) : undefined
    try {
      server.listen({ path, exclusive: true }, () => {
        server.off('error', reject)
        server.on('error', () => undefined)
        resolve()
      })
    } finally {
      if (umask !== undefined) process.umask(umask)
      else if (server.listening) chmodSync(path, 0o600)
    }
  })
}

/** The path of the control socket in a state folder. */
export function controlPath(folder: string): string {
  return path.join(folder, 'control')
}
