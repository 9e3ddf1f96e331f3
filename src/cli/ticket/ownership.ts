import { printOwner } from '../../report/status-text.ts'
import type { Answer, TicketStatus } from '../../runtime/tickets/ticket.ts'
import type { Action, Outcome } from './action.ts'

export const list: Action = {
  operands: '',
  run: async (_operands, _options, ask) => {
    const answer = await ask<TicketStatus[]>({ do: 'ticket-list' })
    return { answer, lines: answer.map(one => `${one.ticket}: ${printOwner(one)}`), done: true }
  },
}

export const grant: Action<{ readonly immediate?: boolean }> = {
  operands: 'TICKET',
  flags: ['immediate'],
  run: async ([ticket = ''], { immediate }, ask) =>
    outcomeOf(ticket, await ask({ do: 'ticket-grant', ticket, ...(immediate && { immediate }) })),
}

export const revoke: Action = {
  operands: 'TICKET',
  run: async ([ticket = ''], _options, ask) => outcomeOf(ticket, await ask({ do: 'ticket-revoke', ticket })),
}

export const release: Action = {
  operands: 'TICKET',
  run: async ([ticket = ''], _options, ask) => outcomeOf(ticket, await ask({ do: 'ticket-release', ticket })),
}

export const forceMembers: Action = {
  operands: 'TICKET',
  run: async ([ticket = ''], _options, ask) => outcomeOf(ticket, await ask({ do: 'ticket-force-members', ticket })),
}

const resultMessages: Readonly<Record<string, string>> = {
  Success: 'done',
  More: 'requested; the election has no result yet',
  Pending: 'pending: it is granted once no other site can own it (--immediate does not wait)',
  Revoking: 'not revoked yet: the revoke completes when its resources have stopped and a majority knows',
  Released: 'released: its resources have stopped, and the other sites elect an owner',
  Releasing: 'not released yet: the release completes when its resources have stopped',
  NotSaved: 'not confirmed, because the member cannot save its state',
  NotStored: 'set, but lost if the member moves before the cluster has stored it',
  Overgrant: 'refused: it is already granted',
  Idle: 'not granted to any site',
  NoSite: 'refused: an arbitrator cannot own a ticket',
  MembersUnsettled: 'refused: the members have not agreed that this is one of their sites; see muster status',
  SitesMissing: 'refused: these sites of booth.conf do not answer, or have other members',
  Redirect: 'not done: the owner has changed or does not answer',
}

/** Renders a `Result` of the spec as a message. */
export function outcomeOf(ticket: string, answer: Answer): Outcome {
  const { result, owner, cause } = answer
  const line = `${ticket}: ${resultMessages[result] ?? (cause ? 'refused' : result)}${owner ? `, ${owner}` : ''}${cause ? `: ${cause}` : ''}`
  return { answer, lines: [line], done: ['Success', 'Idle', 'Released'].includes(result) }
}
