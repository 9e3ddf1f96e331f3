import type { MemberStatement } from '../../../gen/ticket/members/messages.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { Codec } from '../ring/codec.ts'
import { stampClock } from './codec-clock.ts'
import { decodeStatement, encodeStatement } from './members/statements.ts'
import { fromDatagram, toDatagram } from './messages.ts'
import {
  decodeDatagram,
  decodeExtension,
  encodeDatagram,
  encodeExtension,
  isExtension,
  staleTimestamp,
  stampAt,
} from './wire.ts'

interface TicketCodecOptions {
  readonly members: Pick<ReadonlySet<NodeId>, 'has'>
  readonly tickets: Pick<ReadonlySet<string>, 'has'>
  readonly fractions: boolean
  readonly key?: Uint8Array
  /** The largest accepted difference between a timestamp and the local time, in seconds. */
  readonly maxtimeskew: number
  /** Milliseconds since 1970. */
  readonly now: () => number
  /** The monotonic clock, with which timestamps survive a step of the system clock. */
  readonly steady?: () => number
}

/** A message of the machine of one ticket. */
export type OfTicket = Named & { readonly kind: 'OfTicket'; readonly ticket: string; readonly of: Named }

export function ofTicket(ticket: string, of: Named): OfTicket {
  return rec({ kind: 'OfTicket', ticket, of }) as OfTicket
}

/** The wire format of boothd 1.0 between members. Unauthenticated and stale datagrams are refused with a reason. */
export function ticketCodec(options: TicketCodecOptions): Codec {
  const { members, tickets, fractions, key, maxtimeskew, now, steady = now } = options
  const clock = stampClock({ wall: now, now: steady }, maxtimeskew)
  return {
    encode: (message, from) => {
      const { ticket, of } = message as OfTicket
      const signing = key && { bytes: key, stamp: stampAt(clock.time()) }
      if (of.kind !== 'MemberStatement')
        return { bytes: encodeDatagram(toDatagram(of, from, ticket, fractions), signing) }
      return { bytes: encodeExtension({ from, ticket, payload: encodeStatement(of as MemberStatement) }, signing) }
    },
    decode: bytes => {
      const read = isExtension(bytes) ? decodeExtension(bytes, key) : decodeDatagram(bytes, key)
      if ('refused' in read) return { refused: read.refused, at: 0 }
      const { message, stamp } = read
      if (!members.has(message.from)) return { refused: 'its sender is no member', at: 20 }
      if (!tickets.has(message.ticket)) return { refused: 'no such ticket', at: 48 }
      if (key && !clock.accepts(stamp.seconds)) return { refused: staleTimestamp, at: 4 }
      const made =
        'payload' in message
          ? (decodeStatement(message.payload) ?? { refused: 'its statement is not valid' })
          : fromDatagram(message, members, fractions)
      return 'refused' in made
        ? { refused: String(made.refused), at: 28 }
        : { message: ofTicket(message.ticket, made as Named), from: message.from }
    },
  }
}
