import { rec } from '../../core/value.ts'
import { isMask, maskError } from '../../formats/cib/crm/masks.ts'
import type { Json } from '../../trace/values.ts'
import type { Handlers } from '../daemon/service.ts'
import type { Answer, Ticket } from './ticket.ts'

export interface RequestOptions {
  readonly isSite: boolean
  readonly registry: boolean
  /** Revokes at an owner that does not support forwarded commands, as booth's client would. */
  readonly revokeAt?: ((address: string, ticket: string) => Promise<Answer>) | undefined
}

const noMajority =
  'no majority of the members has stored that, or this site has lost the ticket and is still stopping. See muster ticket list'
const beyondBooth = "booth's protocol covers only acquire-after, and has no hold. Revoke the ticket first"

/** Handles the `ticket-*` requests of the control protocol. */
export function ticketRequests(tickets: ReadonlyMap<string, Ticket>, options: RequestOptions): Handlers {
  const { isSite, registry, revokeAt } = options

  async function on(name: string, act: (ticket: Ticket) => Json | Promise<Json>): Promise<Json> {
    const ticket = tickets.get(name)
    if (!ticket) return { error: `there is no ticket ${name}; there are ${[...tickets.keys()].join(', ')}` }
    try {
      return await act(ticket)
    } catch (error) {
      return { error: (error as Error).message }
    }
  }
  const automatic = (name: string, act: (ticket: Ticket) => Json | Promise<Json>): Promise<Json> =>
    on(name, one => (one.status().manual ? { error: `${name} is a manual ticket: grant or revoke it` } : act(one)))

  return {
    'ticket-list': () => [...tickets.values()].map(one => one.status()),
    'ticket-grant': ({ ticket, immediate = false }) => on(ticket, one => one.grant(immediate)),
    'ticket-revoke': ({ ticket }) =>
      on(ticket, async one => {
        const answer = await one.revoke()
        if (answer.owner === undefined || !revokeAt) return answer
        return revokeAt(answer.owner, ticket).catch((error: Error) => ({ ...answer, cause: error.message }))
      }),
    'ticket-release': ({ ticket }) => automatic(ticket, one => one.release()),
    'ticket-confirm': ({ ticket }) => automatic(ticket, one => one.confirmSiteOff()),
    'ticket-consent': ({ ticket, time, holds, epoch }) =>
      on(ticket, async one => {
        if (one.status().manual || (await one.consent(rec({ time, holds }), epoch))) return { done: true }
        return { error: registry ? noMajority : beyondBooth }
      }),
    'ticket-force-members': ({ ticket }) => on(ticket, one => one.forceMembers()),
    'ticket-bid': ({ ticket, value, failback = false }) =>
      automatic(ticket, one => {
        if (!isSite) return { result: 'NoSite' }
        if (!registry) return { error: "booth's protocol has no bids" }
        return one.setBid(value === null ? undefined : { value, failback })
      }),
    'ticket-attributes': ({ ticket }) => on(ticket, one => ({ attributes: Object.fromEntries(one.attributes()) })),
    'ticket-attribute': ({ ticket, name, value }) =>
      isMask(name, value ?? '')
        ? { error: maskError(name) }
        : on(ticket, one => one.setAttribute(name, value ?? undefined)),
  }
}
