import { randomBytes } from 'node:crypto'
import { createConnection } from 'node:net'
import type { Named, NodeId } from '../../core/machine.ts'
import type { Authkey } from '../ring/authkey.ts'
import type { Counters } from '../ring/counters.ts'
import type { MessageCodec } from './codec.ts'
import { createLink, type Link } from './link.ts'
import { meetSatellite } from './meeting.ts'
import type { SatelliteConf } from './satellites-file.ts'

/** The connections of a parent. One is made to say `Hello`, and ends after `Release`; the machine decides both. */
export interface ParentLinks {
  /** Whether this node is a satellite. */
  readonly has: (node: NodeId) => boolean
  readonly send: (to: NodeId, message: Named) => void
  readonly close: () => void
}

export interface ParentLinksOptions {
  readonly self: NodeId
  readonly key: Authkey
  readonly satellites: ReadonlyMap<NodeId, SatelliteConf>
  /** What satellites take, and what they say. */
  readonly codecs: { readonly out: MessageCodec; readonly into: MessageCodec }
  readonly deliver: (from: NodeId, message: Named) => void
  /** The connection to a satellite broke, or could not be made. */
  readonly lost: (satellite: NodeId) => void
  readonly counters: Counters
}

export function createParentLinks(options: ParentLinksOptions): ParentLinks {
  const { self, key, satellites, codecs, deliver, lost, counters } = options
  /** The latest connection to each: made, or being made for what it is to say first. */
  const connections = new Map<NodeId, Connection>()

  function connect(to: SatelliteConf, first: Named): void {
    drop(to.id)
    const socket = createConnection({ host: to.address, port: to.port })
    const mine: Connection = { link: undefined, drop: () => socket.destroy() }
    connections.set(to.id, mine)
    const closed = (why: string) => {
      if (connections.get(to.id) !== mine) return
      connections.delete(to.id)
      counters.count(`satellite ${why}`)
      lost(to.id)
    }
    const take = (bytes: Uint8Array) => {
      const message = codecs.into.decode(bytes)
      if (!message) counters.count('satellite says what is no message')
      else if (connections.get(to.id) === mine) deliver(to.id, message)
    }
    socket.on('error', () => undefined)
    meetSatellite(socket, key, { parent: self, satellite: to.id }, randomBytes(32)).then(
      ({ sealed }) => {
        if (connections.get(to.id) !== mine) return void socket.destroy()
        mine.link = createLink({ socket, sealed, take, closed })
        mine.link.send(codecs.out.encode(first))
      },
      () => closed('not reached'),
    )
  }

  /** Without a word to the machine: it knows, or has another. */
  function drop(satellite: NodeId): void {
    const old = connections.get(satellite)
    connections.delete(satellite)
    if (old?.link) old.link.finish()
    else old?.drop()
  }

  return {
    has: node => satellites.has(node),
    send: (to, message) => {
      const satellite = satellites.get(to)
      if (!satellite) return
      if (message.kind === 'Hello') return connect(satellite, message)
      connections.get(to)?.link?.send(codecs.out.encode(message))
      if (message.kind === 'Release') drop(to)
    },
    close: () => {
      for (const satellite of [...connections.keys()]) drop(satellite)
    },
  }
}

interface Connection {
  link: Link | undefined
  readonly drop: () => void
}
