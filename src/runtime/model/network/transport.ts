import { largestMessage } from '../../../core/codec.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { TWorld } from '../../../lang/typed.ts'
import { SetupError } from '../errors.ts'
import type { Places } from './addresses.ts'

export type Protocol = 'udp' | 'tcp'

/** Carries bytes to other nodes. */
export interface Transport {
  readonly send: (to: NodeId, bytes: Uint8Array) => void
  /** What was sent before is handed to the system first. */
  readonly close: () => Promise<void>
}

/** No callback is called before the turn in which the transport was opened is over. */
export interface TransportOptions extends Places {
  readonly self: NodeId
  readonly model: string
  /** `false`: the bytes are no message. */
  readonly receive: (from: NodeId, bytes: Uint8Array) => boolean
  /** A connection broke. */
  readonly lost: (peer: NodeId) => void
  readonly log: (text: string) => void
  /** For what strangers can cause as often as they like. `topic` is one of a fixed few. */
  readonly warn: (topic: string, text: string) => void
}

/** The bytes of one message. */
export const largest: Readonly<Record<Protocol, number>> = { udp: 65_507, tcp: largestMessage }

/** UDP loses messages, so it is only for protocols that were checked with loss. What is late counts as lost. */
export function protocolOf(world: TWorld, wanted?: Protocol): Protocol {
  if (wanted !== undefined && !Object.hasOwn(largest, wanted)) throw new SetupError(`unknown transport ${wanted}`)
  if (world.transport !== 'stream') return wanted ?? (world.lossy > 0 || world.delay || world.views ? 'udp' : 'tcp')
  if (wanted === 'udp') throw new SetupError('`links stream` requires ordered delivery, which UDP does not provide')
  return 'tcp'
}
