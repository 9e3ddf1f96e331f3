import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { type AddressInfo, isIP, isIPv6 } from 'node:net'
import { canonicalAddress } from '../../formats/addresses.ts'

export interface Listen {
  /** An IP address. */
  readonly address: string
  /** 0: any that is free. */
  readonly port: number
}

export interface MetricsServer {
  /** Where it listens. */
  readonly url: string
  readonly close: () => Promise<void>
}

/** By path. `body` is undefined while the node starts. */
export type Documents = Readonly<Record<string, { readonly type: string; readonly body: () => string | undefined }>>

interface Site {
  readonly documents: ReadonlyMap<string, Documents[string]>
  /** It listens on loopback. */
  readonly local: boolean
}

const always = {
  'content-type': 'text/plain; charset=utf-8',
  connection: 'close',
  'cache-control': 'no-store',
  'x-content-type-options': 'nosniff',
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; frame-ancestors 'none'",
}

/** A scraper sends a line and a few headers; who sends more, or takes longer, is hung up on. */
const limits = { maxHeaderSize: 8_192, headersTimeout: 5_000, requestTimeout: 5_000, keepAliveTimeout: 5_000 }
const mostConnections = 16
/** How long an answer may wait to be read, in milliseconds. */
const patience = 10_000

/** `[ADDRESS:]PORT`, an IPv6 address in brackets; without an address loopback. `null` when it is neither. */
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
 * Answers `GET /metrics` with `text()`, in Prometheus' text format, and serves `more`; 503 while there is none. Rejects when the address
 * cannot be had. Answers go out one connection each: nothing is kept of a client.
 */
export function openMetrics(
  { address, port }: Listen,
  text: () => string | undefined,
  more: Documents = {},
): Promise<MetricsServer> {
  const documents = new Map(Object.entries({ ...more, '/metrics': { type: 'text/plain; version=0.0.4', body: text } }))
  const site = { documents, local: isLoopback(address) }
  const server = createServer({ ...limits, keepAlive: false }, (request, response) => answer(request, response, site))
  server.maxConnections = mostConnections
  server.setTimeout(patience, socket => socket.destroy())
  server.on('clientError', (_, socket) => socket.destroy())
  return new Promise((resolve, reject) => {
    server.once('error', reject)
    server.listen({ host: address, port, exclusive: true }, () => {
      server.off('error', reject)
      server.on('error', () => undefined)
      const bound = (server.address() as AddressInfo).port
      resolve({
        url: `http://${isIPv6(address) ? `[${address}]` : address}:${bound}/metrics`,
        close: () =>
          new Promise(done => {
            server.close(() => done())
            server.closeAllConnections()
          }),
      })
    })
  })
}

function answer(request: IncomingMessage, response: ServerResponse, { documents, local }: Site): void {
  const say = (code: number, body: string, headers: Readonly<Record<string, string>> = {}) => {
    response.writeHead(code, { ...always, ...headers })
    response.end(request.method === 'HEAD' ? undefined : body)
  }
  const path = request.url?.split('?')[0] ?? ''
  const found = documents.get(path)
  if (!found) say(404, 'metrics are at /metrics, and the status page is at /\n')
  else if (request.method !== 'GET' && request.method !== 'HEAD') say(405, 'GET\n', { allow: 'GET, HEAD' })
  // Scrapers and their proxies send any name.
  else if (local && path !== '/metrics' && !namesLoopback(request.headers.host))
    say(403, 'the status page answers only to localhost and loopback addresses\n')
  else {
    const body = found.body()
    if (body === undefined) say(503, 'the node is starting\n')
    else say(200, body, { 'content-type': `${found.type}; charset=utf-8` })
  }
}

/** A web site can point its own name at 127.0.0.1, and a browser would then let it read the answers (DNS rebinding). */
function namesLoopback(host = ''): boolean {
  const name = host.toLowerCase().replace(/:\d+$/, '')
  return name === 'localhost' || isLoopback(name.replace(/^\[(.*)\]$/, '$1'))
}
