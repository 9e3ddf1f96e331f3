import { largestMessage } from '../../../core/codec.ts'
import type { NodeId } from '../../../core/machine.ts'
import { keepsOrder, type TWorld } from '../../../lang/typed.ts'
import type { Authkey } from '../../ring/authkey.ts'
import { SetupError } from '../errors.ts'
import type { NodeAddresses } from './addresses.ts'

export type Protocol = 'udp' | 'tcp'

/** Carries bytes to other nodes. */
export interface Transport {
  readonly send: (to: NodeId, bytes: Uint8Array) => void
  /** Hands all earlier messages to the kernel before closing. */
  readonly close: () => Promise<void>
}

/** No callback runs during the turn of the event loop in which the transport is opened. */
export interface TransportOptions extends NodeAddresses {
  readonly self: NodeId
  readonly model: string
  /** Absent for plaintext. */
  readonly keys?: readonly Authkey[] | undefined
  /** Returns `false` if the bytes are not a valid message. */
  readonly receive: (from: NodeId, bytes: Uint8Array) => boolean
  /** A connection broke. */
  readonly lost: (peer: NodeId) => void
  readonly log: (text: string) => void
  /** Logs a rate-limited warning. `topic` must come from a small fixed set. */
  readonly warn: (topic: string, text: string) => void
}

/** The size limit of one message, in bytes. */
export const maxMessageBytes: Readonly<Record<Protocol, number>> = { udp: 65_507, tcp: largestMessage }

/** Selects the protocol. UDP loses messages, so it is the default only for models with loss, bounded delay or views. */
export function protocolOf(world: TWorld, wanted?: Protocol): Protocol {
  if (wanted !== undefined && !Object.hasOwn(maxMessageBytes, wanted))
    throw new SetupError(`unknown transport ${wanted}`)
  if (!keepsOrder(world.transport)) return wanted ?? (world.lossy > 0 || world.delay || world.views ? 'udp' : 'tcp')
  if (wanted === 'udp')
    throw new SetupError(`\`links ${world.transport}\` requires ordered delivery, which UDP does not provide`)
  return 'tcp'
}
