import { randomBytes } from 'node:crypto'
import { createConnection, type Socket } from 'node:net'
import type { Named, NodeId } from '../../core/machine.ts'
import type { SatelliteConf } from '../../formats/satellite-options.ts'
import { inSlice } from '../host/slices.ts'
import { witnessSent } from '../host/witness.ts'
import type { Authkey } from '../ring/authkey.ts'
import type { Counters } from '../ring/counters.ts'
import type { MessageCodec } from './codec.ts'
import { authenticateSatellite } from './handshake.ts'
import { type CloseReason, Link } from './link.ts'

/** The connections of a parent. Sending `Hello` opens one, and sending `Release` closes it; the machine decides both. */
export interface ParentLinks {
  /** Whether the message is of a kind that satellites receive. */
  readonly carries: (message: Named) => boolean
  readonly send: (to: NodeId, message: Named) => void
  readonly close: () => void
}

interface ParentLinksOptions {
  readonly self: NodeId
  /** These return the current values, which a reload can change. */
  readonly key: () => Authkey
  readonly satellites: () => ReadonlyMap<NodeId, SatelliteConf>
  /** The codecs for messages to and from satellites. */
  readonly codecs: { readonly out: MessageCodec; readonly into: MessageCodec }
  readonly deliver: (from: NodeId, message: Named) => void
  /** Called with the reason when a connection breaks, and without one when it cannot be established. */
  readonly lost: (satellite: NodeId, why?: CloseReason) => void
  /** For the trace: the socket of the present connection has closed. */
  readonly onClose?: (satellite: NodeId) => void
  readonly counters: Counters
}

export function createParentLinks(options: ParentLinksOptions): ParentLinks {
  const { self, key, satellites, codecs, deliver, lost, counters } = options
  /** The latest connection to each satellite, which may still be opening. */
  const connections = new Map<NodeId, Connection>()

  function open(to: NodeId, first: Named): void {
    drop(to)
    const connection: Connection = {}
    connections.set(to, connection)
    inSlice(() => connections.get(to) === connection && connect(to, connection, first), 'adoption')
  }

  function connect(to: NodeId, connection: Connection, first: Named): void {
    const closed = (why: string, closeReason?: CloseReason) => {
      if (connections.get(to) !== connection) return
      connections.delete(to)
      counters.count(`satellite ${why}`)
      lost(to, closeReason)
    }
    const take = (bytes: Uint8Array) => {
      const message = codecs.into.decode(bytes)
      if (!message) counters.count('satellite says what is no message')
      else if (connections.get(to) === connection) deliver(to, message)
    }
    const listed = satellites().get(to)
    if (!listed) {
      closed('not listed')
      return
    }
    const socket = createConnection({ host: listed.address, port: listed.port })
    connection.socket = socket
    socket.on('error', () => undefined)
    socket.on('close', () => connections.get(to) === connection && options.onClose?.(to))
    authenticateSatellite(socket, key(), { parent: self, satellite: to }, randomBytes(32)).then(
      ({ ciphers }) => {
        if (connections.get(to) !== connection) return void socket.destroy()
        connection.link = new Link({ socket, ciphers, take, closed: why => closed(why, why) })
        connection.link.send(codecs.out.encode(first))
      },
      ({ message }: Error) => inSlice(() => closed(message === 'not authentic' ? message : 'not reached')),
    )
  }

  /** Closes a connection without signalling `Lost`: the machine has released or replaced it, or the node is stopping. */
  function drop(satellite: NodeId): void {
    const old = connections.get(satellite)
    connections.delete(satellite)
    if (old?.link) old.link.finish()
    else old?.socket?.destroy()
  }

  return {
    carries: codecs.out.carries,
    send: (to, message) => {
      if (message.kind === 'Hello' || connections.get(to)?.link) witnessSent(to)
      if (message.kind === 'Hello') return open(to, message)
      connections.get(to)?.link?.send(codecs.out.encode(message))
      if (message.kind === 'Release') drop(to)
    },
    close: () => {
      for (const satellite of [...connections.keys()]) drop(satellite)
    },
  }
}

/** A connection is empty until its time slice, then has a socket, and after the handshake a link. */
interface Connection {
  socket?: Socket
  link?: Link
}
