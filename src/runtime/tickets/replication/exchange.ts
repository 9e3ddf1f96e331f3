import { randomUUID } from 'node:crypto'
import type { NodeId } from '../../../core/machine.ts'
import { awaitWithTimeout, type Clock, every } from '../../host/clock.ts'
import type { Warn } from '../../host/rate-limit.ts'
import type { ConfigurationChannel } from '../network.ts'
import { decodeMessage, encodeMessage, type Offer } from './messages.ts'
import type { Response } from './replica.ts'

interface ExchangeOptions {
  readonly channel: ConfigurationChannel
  readonly clock: Clock
  readonly warn: Warn
  readonly tickets: Pick<ReadonlySet<string>, 'has'>
  readonly nameOf: (site: NodeId) => string
  /** Does not reject. */
  readonly receive: (sender: NodeId, offer: Offer) => Promise<Response>
}

interface Exchange {
  /** Resolves with `undefined` if the site does not answer. */
  readonly offer: (to: NodeId, offer: Omit<Offer, 'kind' | 'id'>) => Promise<Response | undefined>
  readonly close: () => void
}

/** Short enough that the two exchanges of `--force` end before `muster ticket` times out. */
const replyTimeoutMs = 25_000
const connectionCheckMs = 1000
/** Offers in progress, for each sender and ticket: one from its timer, and one from an operator. */
const maxOpenOffers = 2

export function failed(why: string): Response {
  return { outcome: 'Failed', version: [], lines: [why] }
}

/** Sends offers and matches their replies, over a channel that may lose either. */
export function openExchange({ channel, clock, warn, tickets, nameOf, receive }: ExchangeOptions): Exchange {
  const waiting = new Map<string, (response: Response | undefined) => void>()
  const open = new Map<string, number>()

  async function respond(from: NodeId, offer: Offer): Promise<Response> {
    if (!tickets.has(offer.ticket)) return failed(`this member has no ticket ${offer.ticket}`)
    const key = `${from} ${offer.ticket}`
    const count = open.get(key) ?? 0
    if (count >= maxOpenOffers) return failed('it is still busy with earlier offers')
    open.set(key, count + 1)
    return receive(from, offer).finally(() => open.set(key, (open.get(key) as number) - 1))
  }

  channel.listen((from, bytes) => {
    const message = decodeMessage(bytes)
    if ('refused' in message) return warn(message.refused, `dropped a message from ${nameOf(from)}: ${message.refused}`)
    if (message.kind === 'reply') return waiting.get(`${from} ${message.id}`)?.(message)
    const { id, ticket } = message
    respond(from, message)
      .then(response => channel.send(from, encodeMessage({ kind: 'reply', id, ticket, ...response })))
      .catch((error: Error) => warn('reply', `cannot reply to ${nameOf(from)}: ${error.message}`))
  })

  return {
    offer: async (to, offer) => {
      const id = randomUUID()
      const bytes = encodeMessage({ kind: 'offer', id, ...offer })
      if (!channel.connected(to)) return undefined
      const key = `${to} ${id}`
      const reply = new Promise<Response | undefined>(resolve => waiting.set(key, resolve))
      const cancel = every(clock, connectionCheckMs, () => channel.connected(to) || waiting.get(key)?.(undefined))
      channel.send(to, bytes)
      return awaitWithTimeout(clock, replyTimeoutMs, reply).finally(() => {
        cancel()
        waiting.delete(key)
      })
    },
    close: () => {
      for (const resolve of waiting.values()) resolve(undefined)
    },
  }
}
