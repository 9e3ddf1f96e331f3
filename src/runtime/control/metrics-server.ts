import { once } from 'node:events'
import { createServer as createHttpServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { type AddressInfo, createServer, isIP, isIPv6, type Socket } from 'node:net'
import { canonicalAddress } from '../../formats/addresses.ts'
import { type Clock, realClock } from '../host/clock.ts'
import { countRequest } from '../host/heap.ts'
import { bindLater, isMissingAddress, type Waiting } from '../ring/late-address.ts'
import { maxHeaderBytes, onFirstRequest } from './first-request.ts'

export interface Listen {
  /** An IP address. */
  readonly address: string
  /** 0 selects any free port. */
  readonly port: number
}

export interface MetricsServer {
  readonly url: string
  readonly close: () => Promise<void>
}

/** Documents by URL path. `body` returns `undefined` while the node starts. */
export type Documents = Readonly<Record<string, { readonly type: string; readonly body: () => string | undefined }>>

/** The answer at a health URL. It has no free text, since it is served to every host name. */
export interface Health {
  readonly healthy: boolean
  readonly problems?: readonly string[]
  readonly role?: string
}

/** Returns `undefined` for an unknown path. */
export type HealthAt = (path: string) => Health | undefined

interface Site {
  readonly healthAt: HealthAt | undefined
  readonly documents: ReadonlyMap<string, { readonly type: string; readonly body: () => Buffer | undefined }>
  /** Whether the server listens on loopback. */
  readonly local: boolean
}

const commonHeaders = {
  'content-type': 'text/plain; charset=utf-8',
  connection: 'close',
  'cache-control': 'no-store',
  'x-content-type-options': 'nosniff',
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; frame-ancestors 'none'",
}

const maxConnections = 16
/** The time for the request to arrive, and then for the answer to be read, in milliseconds. */
const timeouts = { request: 5_000, answer: 10_000 }
/** However many clients ask, a document is computed at most once in this time. */
const cacheMs = 1000

/** Parses `[ADDRESS:]PORT`, with an IPv6 address in brackets. The default address is loopback. Returns `null` if invalid. */
export function readListen(text: string): Listen | null {
  const [, bracketed, plain, digits] = /^(?:\[([^\]]*)\]:|([^:[\]]*):)?(\d{1,5})$/.exec(text) ?? []
  const address = bracketed ?? plain ?? '127.0.0.1'
  const port = Number(digits)
  if (digits === undefined || port > 65_535 || isIP(address) !== (bracketed === undefined ? 4 : 6)) return null
  return { address, port }
}

export function isLoopback(address: string): boolean {
  return isIP(address) === 4
    ? address.startsWith('127.')
    : isIPv6(address) && canonicalAddress(address) === canonicalAddress('::1')
}

/**
 * Serves `text()` at `/metrics`, in Prometheus' text format, and the documents in `more`. An undefined body gives status 503. Each
 * connection gets one answer. Rejects if the address cannot be bound.
 */
export async function openMetrics(
  { address, port }: Listen,
  text: () => string | undefined,
  more: Documents = {},
  clock: Clock = realClock,
  healthAt?: HealthAt,
): Promise<MetricsServer> {
  const all = Object.entries({ ...more, '/metrics': { type: 'text/plain; version=0.0.4', body: text } })
  const documents = new Map(all.map(([path, { type, body }]) => [path, { type, body: cached(body, clock) }]))
  const site = { documents, healthAt, local: isLoopback(address) }
  const http = createHttpServer({ maxHeaderSize: maxHeaderBytes }, (request, response) =>
    answer(request, response, site),
  )
  http.on('clientError', (_, connection) => connection.destroy())
  /** The open sockets, oldest first, each with the function that cancels its timeout. */
  const sockets = new Map<Socket, () => void>()

  function drop(socket: Socket): void {
    sockets.get(socket)?.()
    sockets.delete(socket)
    socket.destroy()
  }

  function limit(socket: Socket, ms: number): void {
    sockets.get(socket)?.()
    sockets.set(
      socket,
      clock.after(ms, () => drop(socket)),
    )
  }

  const server = createServer({ allowHalfOpen: true, noDelay: true }, socket => {
    countRequest()
    // Idle connections cannot lock a scraper out, nor cut its answer short.
    const open = [...sockets.keys()]
    if (open.length >= maxConnections) drop(open.find(one => one.bytesWritten === 0) ?? (open[0] as Socket))
    limit(socket, timeouts.request)
    socket.on('error', () => undefined).on('close', () => drop(socket))
    onFirstRequest(socket, connection => {
      limit(socket, timeouts.answer)
      http.emit('connection', connection)
    })
  })
  await once(server.listen({ host: address, port, exclusive: true }), 'listening')
  server.on('error', () => undefined)
  return {
    url: metricsUrl({ address, port: (server.address() as AddressInfo).port }),
    close: () =>
      new Promise(done => {
        server.close(() => done())
        for (const socket of [...sockets.keys()]) drop(socket)
      }),
  }
}

function metricsUrl({ address, port }: Listen): string {
  return `http://${isIPv6(address) ? `[${address}]` : address}:${port}/metrics`
}

/** All connections share the bytes. */
function cached(body: () => string | undefined, clock: Clock): () => Buffer | undefined {
  let last: { readonly bytes: Buffer; readonly at: number } | undefined
  return () => {
    if (last && clock.now() - last.at < cacheMs) return last.bytes
    const text = body()
    last = text === undefined ? undefined : { bytes: Buffer.from(text), at: clock.now() }
    return last?.bytes
  }
}

function answer(request: IncomingMessage, response: ServerResponse, { documents, healthAt, local }: Site): void {
  const respond = (code: number, body: string | Buffer, headers: Readonly<Record<string, string>> = {}) => {
    response.writeHead(code, { ...commonHeaders, ...headers })
    response.end(request.method === 'HEAD' ? undefined : body)
  }
  const path = request.url?.split('?')[0] ?? ''
  const found = documents.get(path)
  const health = /^\/health(\/|$)/.test(path) ? healthAt?.(path) : undefined
  // Any method will do, because HAProxy asks with OPTIONS.
  if (health) respond(health.healthy ? 200 : 503, `${JSON.stringify(health)}\n`, { 'content-type': 'application/json' })
  else if (!found) respond(404, 'metrics are at /metrics, and the status page is at /\n')
  else if (request.method !== 'GET' && request.method !== 'HEAD') respond(405, 'GET\n', { allow: 'GET, HEAD' })
  // `/metrics` is exempt, because scrapers and their proxies send arbitrary host names.
  else if (local && path !== '/metrics' && !namesLoopback(request.headers.host))
    respond(403, 'the status page answers only to localhost and loopback addresses\n')
  else {
    const body = found.body()
    if (body === undefined) respond(503, 'the node is starting\n')
    else respond(200, body, { 'content-type': `${found.type}; charset=utf-8` })
  }
}

/** A web site can point its own name at 127.0.0.1, and a browser would then let it read the answers (DNS rebinding). */
function namesLoopback(host = ''): boolean {
  const name = host.toLowerCase().replace(/:\d+$/, '')
  return name === 'localhost' || isLoopback(name.replace(/^\[(.*)\]$/, '$1'))
}

/** Opens the server now, or once the machine has its address, because a network that is down must not keep a daemon from starting. */
export function openWhenPossible(
  listen: Listen,
  open: () => Promise<MetricsServer>,
  { clock, log }: Pick<Waiting, 'clock' | 'log'>,
): Promise<MetricsServer> {
  return open().catch(error => {
    if (!isMissingAddress(error)) throw error
    const stop = bindLater(open, { what: '--metrics', address: listen.address, clock, log })
    return { url: metricsUrl(listen), close: async () => (await stop())?.close() }
  })
}
