import { printOwner } from '../../report/status-text.ts'
import { Refusal } from '../../runtime/control/control.ts'
import type { SiteTicket } from '../../runtime/resources/tickets/by-hand.ts'
import { grantWarning } from '../../runtime/resources/tickets/warnings.ts'
import type { TicketStatus } from '../../runtime/tickets/status.ts'
import type { Answer } from '../../runtime/tickets/ticket.ts'
import { agrees, isInteractive } from '../shared/questions.ts'
import type { Action, Ask, Outcome } from './action.ts'

export const list: Action = async (_operands, _options, ask) => {
  const answer = await ask<(TicketStatus | SiteTicket)[]>({ do: 'ticket-list' })
  const lines = answer.map(
    one => `${one.ticket}: ${'managedBy' in one ? siteText(one) : printOwner(one) + leaseText(one)}`,
  )
  return { answer, lines, done: true }
}

/** The other members wait for the owner's stop time too. */
function leaseText({ leader, expires, manual, heldBy, state }: TicketStatus): string {
  if (leader === null || !expires || manual || heldBy) return ''
  const left = `${Math.max(0, Math.round((expires - Date.now()) / 1000))} s`
  return `; ${state === 'Leader' ? `the lease ends in ${left}` : `the lease and the stop time end in ${left}`}, unless ${state === 'Leader' ? 'it' : 'the lease'} is renewed`
}

function siteText({ granted, standby, managedBy, uncertain }: SiteTicket): string {
  const known = `${granted ? 'granted to' : 'not granted to'} this site${standby ? ', on standby' : ''}`
  const state = uncertain ? `unknown, because this node has no quorum or is joining a ring (here: ${known})` : known
  return managedBy === 'hand' ? `${state}; by hand, without a lease` : `${state}; its member does not answer`
}

export const grant: Action<{ readonly immediate?: boolean; readonly force?: boolean }> = async (
  [ticket = ''],
  { immediate, force },
  ask,
) => {
  if (force) return byHand(ticket, ['grant', 'activate'], ask)
  const answer = await ask<Answer>({ do: 'ticket-grant', ticket, ...(immediate && { immediate }) })
  const needsForce = answer.result === 'NeedsForce'
  return needsForce
    ? { answer: { ...answer, changed: false }, lines: [`${ticket}: not granted: ${grantWarning(ticket)}`], done: false }
    : outcomeOf(ticket, answer)
}

export const revoke: Action<{ readonly force?: boolean }> = async ([ticket = ''], { force }, ask) =>
  force ? byHand(ticket, ['revoke'], ask) : outcomeOf(ticket, await ask({ do: 'ticket-revoke', ticket }))

export const unmanage: Action = ([ticket = ''], _options, ask) => byHand(ticket, ['unmanage'], ask)

/** A mistyped name must not pass for a revocation. */
async function byHand(ticket: string, actions: readonly string[], ask: Ask): Promise<Outcome> {
  const known = await ask<(TicketStatus | SiteTicket)[]>({ do: 'ticket-list' })
  if (!known.some(one => one.ticket === ticket))
    throw new Error(`no member or constraint has the ticket ${ticket}; muster ticket list shows them`)
  const fenced = known.flatMap(
    one => (one.ticket === ticket && 'managedBy' in one && one.managedBy === 'hand' && one.wouldFence) || [],
  )
  if (actions.includes('revoke') && fenced.length > 0 && !(await acceptsFencing(ticket, fenced)))
    return outcomeOf(ticket, { result: 'Refused', cause: 'nothing was done' })
  try {
    for (const action of actions) await ask({ do: 'resources-ticket-by-hand', ticket, action })
    return outcomeOf(ticket, { result: 'Success' })
  } catch (error) {
    if (error instanceof Refusal) return outcomeOf(ticket, { result: 'Refused', cause: error.message })
    throw error
  }
}

async function acceptsFencing(ticket: string, nodes: readonly string[]): Promise<boolean> {
  const harm = `this fences ${nodes.join(', ')}, because ${ticket} has loss-policy=fence. Without --force, the resources stop cleanly`
  process.stderr.write(`warning: ${harm}\n`)
  return !isInteractive() || agrees('Revoke it all the same?')
}

export const release: Action = async ([ticket = ''], _options, ask) =>
  outcomeOf(ticket, await ask({ do: 'ticket-release', ticket }))

export const confirm: Action = async ([ticket = ''], _options, ask) =>
  outcomeOf(ticket, await ask({ do: 'ticket-confirm', ticket }))

export const forceMembers: Action = async ([ticket = ''], _options, ask) =>
  outcomeOf(ticket, await ask({ do: 'ticket-force-members', ticket }))

const resultMessages: Readonly<Record<string, string>> = {
  Success: 'done',
  More: 'requested; the election has no result yet. muster status names the members that do not answer',
  Pending: 'pending: it is granted once no other site can own it (--immediate does not wait)',
  NoCluster:
    "pending: this site's cluster does not answer, or has no quorum. The grant follows once you have changed that",
  NotWritten: "this site owns it, but the grant has not reached its cluster yet. The member's log says why",
  HoldEnded: 'no other member keeps a hold. Another site can get it when the promises to the former owner have run out',
  HoldRemains: 'a member has not confirmed the end of the hold. Repeat the command, unless the ticket has a new owner',
  Revoking: 'not revoked yet: the revoke completes when its resources have stopped and a majority knows',
  OnStandby: 'not revoked: it is on standby, and its resources have not stopped yet. Repeat the command',
  StillActive: 'revoked, but its resources have not stopped yet',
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

const withoutEffect = ['Idle', 'Overgrant', 'NoSite', 'MembersUnsettled', 'SitesMissing', 'Redirect']
const unchangedMembers =
  'nothing was changed: the members are already those of booth.conf. To replace lost ones, first edit it and restart this member'

/** Renders a `Result` of the spec as a message. */
export function outcomeOf(ticket: string, given: Answer): Outcome {
  const { result, owner, cause, unchanged } = given
  const answer = { ...given, changed: !unchanged && !cause && !withoutEffect.includes(result) }
  if (unchanged) return { answer, lines: [`${ticket}: ${unchangedMembers}`], done: true }
  const line = `${ticket}: ${resultMessages[result] ?? (cause ? 'refused' : result)}${owner ? `, ${owner}` : ''}${cause ? `: ${cause}` : ''}`
  return { answer, lines: [line], done: ['Success', 'Idle', 'Released', 'HoldEnded'].includes(result) }
}
