import type { NodeId } from '../../../core/machine.ts'
import type { Severity } from '../../host/log.ts'

/** On the wire a channel is its index. */
export const channels = ['ticket', 'configuration'] as const
export type Channel = (typeof channels)[number]

/** The size limit of one message, in bytes. */
export const largestMessage: number = 4 * 2 ** 20

export interface TlsSettings {
  /** Holds `ca.pem`, `cert.pem` and `key.pem`. */
  readonly folder: string
  readonly port: number
  /** Milliseconds between heartbeats, from which the other timeouts follow. */
  readonly beat: number
  /** Host names that a certificate may have in place of a member's address. */
  readonly names?: ReadonlyMap<NodeId, string>
}

export interface LinkOptions extends TlsSettings {
  readonly self: NodeId
  /** IP addresses by member, this one included. */
  readonly addresses: ReadonlyMap<NodeId, string>
  /** `from` is authenticated. */
  readonly receive: (from: NodeId, channel: Channel, bytes: Uint8Array) => void
  /** That member has refused this one, whose certificate is valid, because its file does not list it. */
  readonly unlisted?: (by: NodeId) => void
  readonly log: (text: string, severity?: Severity) => void
}

/** Messages between members. They may be lost, delayed or reordered, but not read, forged or replayed by others. */
export interface Links {
  /** Sends to every connected process of that member. It never blocks, and never calls back synchronously. */
  readonly send: (to: NodeId, channel: Channel, bytes: Uint8Array) => void
  readonly connected: (member: NodeId) => boolean
  /** Replaces the members: connects to the new ones, and disconnects the others. */
  readonly readdress: (addresses: LinkOptions['addresses']) => void
  /** Reads the certificates again. If a CA is gone, all members have to reconnect. Returns the reason if it keeps the old ones. */
  readonly reload: () => string | undefined
  readonly close: () => Promise<void>
}

export type OpenLinks = (options: LinkOptions) => Promise<Links>
