import { once } from 'node:events'
import { createServer, type Socket } from 'node:net'
import type { NodeId } from '../../../core/machine.ts'
import type { Service } from '../../daemon/service.ts'
import { countGarbage } from '../../host/heap.ts'
import { rateLimitedWarn } from '../../host/rate-limit.ts'
import { causeOf, encodeDatagram, encodeMessage, faultOf, noOne, stampAt } from '../wire.ts'
import { createAuthoriser, type Origin } from './access.ts'
import { type AnswerOptions, type Client, createRequestHandler } from './answers.ts'
import { type ClientRequest, decodeRequest, lengthOf, maxRequestSize } from './requests.ts'

interface ClientOptions extends AnswerOptions {
  readonly port: number
  readonly key: Uint8Array | undefined
  readonly tls: boolean
  readonly maxtimeskew: number
}

/** Limits on the connections without a complete request, and on those that wait for an answer. */
const [maxReading, maxWaiting] = [256, 64]
const requestMs = 5000

/** Serves `booth` and `geostore` on the member's TCP port. A member whose port is taken runs without them. */
export async function serveClients(options: ClientOptions): Promise<Service> {
  const { self, members, port, key, clock, log } = options
  const host = members().find(one => one.id === self)?.ip as string
  const warn = rateLimitedWarn(log, clock)
  const authorise = createAuthoriser({ ...options, keyed: key !== undefined }, clock)
  const answer = createRequestHandler(options)
  const [reading, waiting] = [new Set<Socket>(), new Set<Socket>()]

  function originOf({ remoteAddress = '' }: Socket): Origin {
    if (remoteAddress === host || remoteAddress === '127.0.0.1' || remoteAddress === '::1') return 'local'
    return members().some(one => one.ip === remoteAddress) ? 'member' : 'remote'
  }

  function clientOf(socket: Socket, request?: ClientRequest): Client {
    return {
      address: socket.remoteAddress ?? 'a client',
      open: () => socket.writable,
      reply: (result, { text, leader = noOne } = {}) => {
        const signing = key && { bytes: key, stamp: stampAt(clock.wall()) }
        if (socket.writable) socket.write(encodeReply(self, request, { result, text, leader }, signing))
      },
    }
  }

  async function handle(socket: Socket, bytes: Buffer): Promise<void> {
    const request = decodeRequest(bytes, key)
    const client = clientOf(socket, 'refused' in request ? undefined : request)
    const refused = 'refused' in request ? request.refused : authorise(request, bytes, originOf(socket))
    if ('refused' in request || refused !== undefined) {
      warn(refused as string, `refused a request from ${client.address}: ${causeOf(refused as string)}`)
      if (faultOf(refused as string) !== 'malformed') client.reply('Auth')
    } else if (waiting.size >= maxWaiting) {
      warn('busy', `refused a request from ${client.address}: ${maxWaiting} are in progress`)
      client.reply('Fail')
    } else {
      waiting.add(socket)
      await answer(request, client).finally(() => waiting.delete(socket))
    }
  }

  function accept(socket: Socket): void {
    // The oldest connection is closed, so that idle connections cannot lock an operator out.
    if (reading.size >= maxReading) drop(reading.values().next().value as Socket, `${maxReading} are incomplete`)
    reading.add(socket)
    const cancel = clock.after(requestMs, () => drop(socket, `no request within ${requestMs / 1000} s`))
    let bytes: Buffer = Buffer.alloc(0)
    socket.on('error', () => undefined)
    socket.once('close', () => {
      reading.delete(socket)
      cancel()
    })
    socket.on('data', (chunk: Buffer) => {
      countGarbage(chunk.length)
      // A connection carries one request. The socket is paused only if more data arrives, so that a disconnection is still noticed.
      if (!reading.has(socket)) return void socket.pause()
      bytes = Buffer.concat([bytes, chunk.subarray(0, maxRequestSize)])
      if (bytes.length < lengthOf(bytes)) return
      reading.delete(socket)
      cancel()
      handle(socket, bytes.subarray(0, lengthOf(bytes)))
        .catch((error: Error) => warn('failed', `a client's request failed: ${error.message}`))
        .finally(() => socket.destroySoon())
    })
  }

  function drop(socket: Socket, why: string): void {
    warn(why, `closed a connection from ${socket.remoteAddress ?? 'a client'}: ${why}`)
    reading.delete(socket)
    socket.destroy()
  }

  const server = createServer({ noDelay: true }, accept)
  try {
    await once(server.listen({ host, port, exclusive: true }), 'listening')
  } catch (error) {
    log(`booth and geostore are not served: ${(error as Error).message}`)
    return {}
  }
  server.on('error', error => warn('socket', error.message))
  return {
    close: () => {
      server.close()
      for (const socket of [...reading, ...waiting]) socket.destroy()
    },
  }
}

/** The client chooses the layout of the reply by its request. It reads a refusal as a bare header. */
function encodeReply(
  from: NodeId,
  request: ClientRequest | undefined,
  { result, text, leader }: { readonly result: string; readonly text: string | undefined; readonly leader: number },
  key: Parameters<typeof encodeMessage>[2],
): Buffer {
  const header = { from, cmd: text === undefined ? 'Rslt' : 'RLst', request: '', options: 0, reason: '', result }
  return request?.verb === 'grant' || request?.verb === 'revoke'
    ? encodeDatagram({ ...header, ticket: request.ticket, leader, term: 0, validFor: 0 }, key)
    : encodeMessage(header, Buffer.alloc(0), key, text)
}
