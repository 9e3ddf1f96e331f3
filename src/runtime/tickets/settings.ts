import { type LongPromise, LongPromiseShape } from '../../../gen/ticket/messages.ts'
import { decode, encode, type Json } from '../../core/json.ts'
import { decodeAgreement, encodeAgreement } from './members/statements.ts'
import type { TicketView } from './view.ts'

/** The state that a floating member stores in its cluster for its successor, as one cluster property for each ticket. */
export interface Settings {
  readonly bid?: { readonly value: number; readonly failback: boolean }
  readonly attributes?: readonly (readonly [string, string])[]
  /** The term of the revoke. */
  readonly revoked?: number
  readonly revoking?: true
  readonly inUse?: true
  /** With `inUse`, the latest term that had an owner. */
  readonly lastOwned?: number
  /** Set for a manual ticket, whose grant must survive a restart of the cluster. */
  readonly granted?: true
  /** The `Agreement` on the members of the registry, or null while there is none. Earlier releases leave it out. */
  readonly members?: Json
  /** The `LongPromise` to another site. */
  readonly promise?: Json
}

export const largestBid: number = 2 ** 31 - 1

/** An XML id cannot contain a slash. A ticket's name cannot contain a dot, so the replacement is unambiguous. */
export function propertyOf(ticket: string): string {
  return `ticket-${ticket.replaceAll('/', '.')}`
}

export function printSettings(view: TicketView): string {
  const { candidacy, manual, granted, revoked, revoking, lastOwned, owners, vacant, phase } = view
  const { bid, attributes } = candidacy
  const { agreement } = view.members
  const settings: Settings = {
    ...(bid && { bid: { value: bid.value, failback: bid.failback } }),
    ...(attributes.size > 0 && { attributes: [...attributes] }),
    ...(revoked && { revoked: Math.max(0, lastOwned) }),
    ...(revoking && { revoking }),
    ...(!manual && !revoked && (owners.length > 0 || vacant || phase === 'Candidate') && { inUse: true }),
    ...(!revoked && lastOwned >= 0 && { lastOwned }),
    ...(manual && granted && { granted }),
    ...(view.promise && { promise: encode(LongPromiseShape, view.promise) }),
  }
  if (agreement.version > 0) return JSON.stringify({ ...settings, members: encodeAgreement(agreement) })
  return JSON.stringify(settings.inUse || revoked ? { ...settings, members: null } : settings)
}

/** Throws unless the text has the format of `printSettings`: guessing could grant a ticket that a bid or an attribute forbids. */
export function readSettings(text = '{}'): Settings {
  const read: unknown = JSON.parse(text)
  if (typeof read !== 'object' || read === null || Array.isArray(read)) throw new Error('expected a JSON object')
  const { bid, attributes, revoked, revoking, inUse, lastOwned, granted, members, promise } = read as Record<
    keyof Settings,
    never
  >
  const isCount = (value: unknown): boolean =>
    Number.isInteger(value) && Number(value) >= 0 && Number(value) <= largestBid
  const isPair = (pair: unknown): boolean =>
    Array.isArray(pair) && pair.length === 2 && pair.every(one => typeof one === 'string')
  const { value, failback } = (bid ?? {}) as Partial<NonNullable<Settings['bid']>>
  const wrong = Object.entries({
    bid: bid !== undefined && !(isCount(value) && typeof failback === 'boolean'),
    attributes: attributes !== undefined && !(Array.isArray(attributes) && (attributes as unknown[]).every(isPair)),
    revoked: revoked !== undefined && !isCount(revoked),
    revoking: revoking !== undefined && revoking !== true,
    inUse: inUse !== undefined && inUse !== true,
    lastOwned: lastOwned !== undefined && !isCount(lastOwned),
    granted: granted !== undefined && granted !== true,
    members: members !== undefined && members !== null && !decodeAgreement(members),
    promise: promise !== undefined && !decodePromise(promise),
  }).find(([, is]) => is)
  if (wrong) throw new Error(`its field ${wrong[0]} is not valid`)
  return read
}

export function decodePromise(json: unknown): LongPromise | null {
  const read = decode(LongPromiseShape, json)
  return 'value' in read ? (read.value as LongPromise) : null
}
