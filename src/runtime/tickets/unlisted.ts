import type { Named, NodeId } from '../../core/machine.ts'
import { memberId, readAddress } from '../../formats/booth/address.ts'
import type { Clock } from '../host/clock.ts'
import type { Codec } from '../ring/codec.ts'
import type { UdpOptions } from '../ring/udp.ts'
import type { OfTicket } from './codec.ts'

/** How many requests from unlisted addresses are taken in each second. Without a key, their addresses may be forged. */
const maxPerSecond = 32

export interface UnlistedSenders {
  readonly receive: NonNullable<UdpOptions['fromUnlisted']>
  /** Sends a message if a request of this sender is unanswered. Returns whether it was. */
  readonly answer: (to: NodeId, message: Named) => boolean
}

/**
 * Lets `RegistryMembers` answer a member of another booth.conf. `codec` accepts any sender that has the key. Each request allows one
 * answer that is no larger, so the member cannot be used to amplify traffic.
 */
export function answerUnlisted(
  self: NodeId,
  codec: Codec,
  clock: Clock,
  deliver: (from: NodeId, message: OfTicket) => void,
): UnlistedSenders {
  const unanswered = new Map<string, (bytes: Uint8Array) => void>()
  let [second, taken] = [0, 0]

  function hasRoom(): boolean {
    const now = Math.floor(clock.now() / 1000)
    if (now !== second) [second, taken] = [now, 0]
    return ++taken <= maxPerSecond
  }

  return {
    receive: (bytes, source, reply) => {
      const decoded = codec.decode(bytes)
      if ('refused' in decoded || readAddress(source) === undefined) return
      const [request, from] = [decoded.message as OfTicket, memberId(source) as NodeId]
      if (request.of.kind !== 'AskStatement' || decoded.from !== from || !hasRoom()) return
      unanswered.set(`${from} ${request.ticket}`, answer => answer.length <= bytes.length && reply(answer))
      if (unanswered.size > maxPerSecond) unanswered.delete(unanswered.keys().next().value as string)
      deliver(from, request)
    },
    answer: (to, message) => {
      const { ticket, of } = message as OfTicket
      const reply = of.kind === 'Unlisted' && unanswered.get(`${to} ${ticket}`)
      if (!reply) return false
      unanswered.delete(`${to} ${ticket}`)
      const encoded = codec.encode(message, self)
      if ('bytes' in encoded) reply(encoded.bytes)
      return true
    },
  }
}
