import type { NodeId } from '../../core/machine.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import type { SatelliteConf } from '../../formats/satellite-options.ts'
import type { ConfSource, Reloader } from '../control/reload.ts'
import type { Assembly, ServedHost } from '../daemon/daemon.ts'
import type { Service } from '../daemon/service.ts'
import type { Quorum } from '../groups/quorum.ts'
import type { QuorumStatus } from '../groups/quorum-info.ts'
import type { Transport } from '../ring/udp.ts'
import type { Request } from './wire.ts'

/** The server side of one of corosync's client libraries. As a `Service` it receives the signals of the node. */
export interface Library extends Service {
  /** The name that its clients connect to. */
  readonly name: 'cmap' | 'cfg' | 'cpg' | 'quorum' | 'votequorum'
  readonly open: (connection: Connection) => Session
}

/** The connection of one client handle. No method throws or blocks, even after the client has disconnected. */
export interface Connection {
  /** The id is negative, so it differs from that of every client of the control socket. */
  readonly client: number
  readonly pid: number
  /** Queued while the client's buffer is full. A client that falls too far behind is disconnected. */
  readonly event: (bytes: Buffer) => void
  readonly disconnect: (reason: string) => void
  /** While one client is paused, no request to its library is read, and multicasts return CS_ERR_TRY_AGAIN. */
  readonly pause: (paused: boolean) => void
}

/** Returns the response, or `undefined` if the client expects none. If it throws, the client is disconnected. */
export type Handler = (request: Request) => Buffer | Promise<Buffer> | undefined

export interface Session {
  /** The handlers, by request id. Other ids get CS_ERR_NOT_SUPPORTED. Handlers run between the steps of the node. */
  readonly requests: Readonly<Record<number, Handler>>
  /** Called after each batch of requests. */
  readonly flush?: () => void
  /** Called once, between the steps of the node. */
  readonly closed?: () => void
}

/** The daemon that a library is part of. */
export interface IpcContext {
  readonly daemon: Assembly
  readonly host: ServedHost
  /** Exactly one of `ring` and `satellite` is present. */
  readonly ring?: RingContext
  readonly satellite?: SatelliteContext
}

export interface SatelliteContext {
  /** The corosync.conf in force; absent where the satellites have a file of their own. */
  readonly source: () => ConfSource | undefined
  readonly satellites: () => readonly SatelliteConf[]
  /** Calls `reloaded` after each accepted reload. */
  readonly watch: (reloaded: () => void) => void
}

export interface RingContext {
  /** The configuration in force. */
  readonly conf: () => CorosyncConf
  readonly reloads: Reloader
  /** The addresses of the nodes that this one communicates with, on the first link. */
  readonly addresses: () => ReadonlyMap<NodeId, string>
  readonly transport: Transport
  readonly quorum: Quorum
  readonly votes: () => QuorumStatus | undefined
}

/** Whether a client other than root may connect. */
export type Access = (uid: number, gid: number) => boolean
