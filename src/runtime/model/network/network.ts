import type { Named, NodeId } from '../../../core/machine.ts'
import { realClock } from '../../host/clock.ts'
import { PortError } from '../../host/host.ts'
import { rateLimitedWarn } from '../../host/rate-limit.ts'
import { witnessSent } from '../../host/witness.ts'
import { overhead } from '../../ring/envelope-bytes.ts'
import { messageOf, SetupError } from '../errors.ts'
import type { CheckedCodec } from '../model.ts'
import { addressText } from './addresses.ts'
import { openTcp } from './tcp.ts'
import { maxMessageBytes, type Protocol, type TransportOptions } from './transport.ts'
import { openSealedUdp, openUdp } from './udp.ts'

/** Carries messages to all nodes, this one included. */
export interface Network {
  readonly send: (to: NodeId, message: Named) => void
  readonly close: () => Promise<void>
}

interface NetworkOptions extends Omit<TransportOptions, 'receive' | 'warn'> {
  readonly protocol: Protocol
  readonly codec: CheckedCodec
  /** Returns `false` if no machine receives this kind of message. */
  readonly deliver: (from: NodeId, message: Named) => boolean
}

export async function openNetwork(options: NetworkOptions): Promise<Network> {
  const { self, protocol, codec, addresses } = options
  const most = maxMessageBytes[protocol] - (options.keys && protocol === 'udp' ? overhead : 0)
  const warn = rateLimitedWarn(options.log, realClock)

  function deliver(from: NodeId, message: Named): void {
    if (!options.deliver(from, message)) warn('unhandled', `no machine here handles ${message.kind} from node ${from}`)
  }

  function receive(from: NodeId, bytes: Uint8Array): boolean {
    let message: Named
    try {
      message = codec.decode(bytes)
    } catch (error) {
      warn(`malformed ${from}`, `dropped ${bytes.length} bytes from node ${from}: ${messageOf(error)}`)
      return false
    }
    deliver(from, message)
    return true
  }

  const open = protocol === 'tcp' ? openTcp : options.keys ? openSealedUdp : openUdp
  const transport = await open({ ...options, receive, warn }).catch(error => {
    const why = error.code === 'EADDRINUSE' ? 'the port is in use; is this node already running?' : messageOf(error)
    throw new SetupError(`node ${self} cannot listen on ${addressText(options.listen)}: ${why}`, { cause: error })
  })
  return {
    close: transport.close,
    send: (to, message) => {
      if (to === self) setImmediate(deliver, self, message)
      else if (addresses.has(to)) transport.send(to, encodeOrHalt(codec, message, most))
      else return warn('nobody', `dropped ${message.kind} to node ${to}, which the model does not have`)
      witnessSent(to)
    },
  }
}

/** Encodes a message. A failure halts the node, because models assume that a retransmission can succeed. */
export function encodeOrHalt(codec: CheckedCodec, message: Named, most: number): Uint8Array {
  try {
    const bytes = codec.encode(message)
    if (bytes.length > most) throw new RangeError(`it has ${bytes.length} bytes, and at most ${most} fit`)
    return bytes
  } catch (error) {
    throw new PortError(`${message.kind} cannot be sent: ${messageOf(error)}`, { cause: error })
  }
}
