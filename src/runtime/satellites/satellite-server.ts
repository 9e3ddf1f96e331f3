import { randomBytes } from 'node:crypto'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import type { Named, NodeId } from '../../core/machine.ts'
import { countGarbage, countRequest } from '../host/heap.ts'
import { witnessSent } from '../host/witness.ts'
import type { Authkey } from '../ring/authkey.ts'
import type { Counters } from '../ring/counters.ts'
import type { MessageCodec } from './codec.ts'
import { authenticateParent } from './handshake.ts'
import { type CloseReason, Link } from './link.ts'

/** The limit on unauthenticated connections. Beyond it the oldest is closed, so that they cannot lock a parent out. */
export const maxUnauthenticated = 128
/** A satellite sends libcpg's largest message, of 16 MiB, in one step. */
const backlog = 24 * 2 ** 20

/** The TCP server on which a satellite accepts connections from parents. */
export interface SatelliteServer {
  readonly port: number
  readonly send: (to: NodeId, message: Named) => void
  readonly close: () => Promise<void>
}

interface SatelliteServerOptions {
  readonly self: NodeId
  readonly address: string
  readonly port: number
  /** Returns the current key, which a reload can change. */
  readonly key: () => Authkey
  readonly codecs: { readonly out: MessageCodec; readonly into: MessageCodec }
  readonly deliver: (from: NodeId, message: Named) => void
  /** Called with an authentic frame that is not a message of this satellite's machines. */
  readonly unknown?: (bytes: Uint8Array) => void
  /** For the trace: the socket of the present connection has closed. */
  readonly onClose?: (parent: NodeId) => void
  readonly lost: (parent: NodeId, why: CloseReason) => void
  readonly counters: Counters
}

/** Resolves once the server listens. Rejects with the system's error if the address cannot be bound. */
export async function openSatelliteServer(options: SatelliteServerOptions): Promise<SatelliteServer> {
  const { self, address, port, key, codecs, deliver, lost, counters } = options
  /** The latest connection of each parent. */
  const links = new Map<NodeId, Link>()
  const unauthenticated = new Set<Socket>()

  async function accept(socket: Socket): Promise<void> {
    const { parent, ciphers } = await authenticateParent(socket, key(), self, randomBytes(32))
    links.get(parent)?.finish()
    const link: Link = new Link({
      socket,
      ciphers,
      backlog,
      take: bytes => {
        const message = codecs.into.decode(bytes)
        if (!message) {
          counters.count('parent says what is no message')
          options.unknown?.(bytes)
        } else if (links.get(parent) === link) deliver(parent, message)
      },
      closed: why => {
        if (links.get(parent) !== link) return
        links.delete(parent)
        counters.count(`parent ${why}`)
        lost(parent, why)
      },
    })
    links.set(parent, link)
    socket.on('close', () => links.get(parent) === link && options.onClose?.(parent))
    counters.count('parents met')
  }

  const server = createServer(socket => {
    countRequest()
    socket.on('error', () => undefined)
    const [oldest] = unauthenticated.size < maxUnauthenticated ? [] : unauthenticated
    if (oldest && unauthenticated.delete(oldest)) oldest.destroy()
    unauthenticated.add(socket)
    accept(socket)
      .catch((error: Error) => counters.count(`stranger: ${unauthenticated.has(socket) ? error.message : 'displaced'}`))
      .finally(() => {
        unauthenticated.delete(socket)
        countGarbage(socket.bytesRead)
      })
  })
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(port, address, () => {
      server.off('error', reject)
      server.on('error', () => counters.count('server error'))
      resolve()
    })
  })
  return {
    port: (server.address() as AddressInfo).port,
    send: (to, message) => {
      if (links.has(to)) witnessSent(to)
      links.get(to)?.send(codecs.out.encode(message))
    },
    close: () => {
      for (const link of links.values()) link.finish()
      links.clear()
      for (const socket of unauthenticated) socket.destroy()
      return new Promise(resolve => server.close(() => resolve()))
    },
  }
}
