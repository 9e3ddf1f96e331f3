import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import type { LeasesState } from '../../../../gen/cluster/leases.ts'
import { dependencies, fencedAtLoss } from '../../../../gen/cluster/ticket-loss.ts'
import { decideByHand, type HandAction } from '../../../../gen/cluster/ticket-requests.ts'
import { unownedIn } from '../../../../gen/policy/constraints/unowned.ts'
import { shellWord } from '../../../core/shell.ts'
import { rec } from '../../../core/value.ts'
import type { ResourceContext } from '../context.ts'
import type { Requests, Result } from '../requests.ts'

export interface Site {
  readonly controller: () => ControllerState
  readonly leases: () => LeasesState
  readonly order: Requests['order']
}

/** The state of a ticket at this site, for one that no member answers for. */
export type SiteTicket = {
  readonly ticket: string
  readonly granted: boolean
  readonly standby: boolean
  /** It is revoked or on standby, and its resources have stopped. */
  readonly stopped: boolean
  /** `member`: a member manages it, but does not answer. */
  readonly managedBy: 'hand' | 'member'
  /** The node has no quorum or is joining a ring, so the rest of the site may know better. */
  readonly uncertain: boolean
  /** The nodes that a revocation without a clean stop would fence, if there are any. */
  readonly wouldFence?: readonly string[]
}

const keptRevocation =
  'This node may have stored the revocation. It then takes effect, with `loss-policy`, when the node meets the others'

const actions: Readonly<Record<string, HandAction>> = {
  grant: 'GrantByHand',
  'grant-on-standby': 'GrantOnStandby',
  revoke: 'RevokeByHand',
  standby: 'StandbyByHand',
  activate: 'ActivateByHand',
  'prepare-revoke': 'PrepareRevocation',
}

/** The tickets that a constraint names, that are granted, or that a member has managed. */
export function siteTickets({ controller, leases }: Site): SiteTicket[] {
  const { replica, vacant, phase } = controller()
  const { cib } = replica.cluster
  const named = [...dependencies(cib).items, ...unownedIn(cib).items].map(one => one.ticket)
  return [...new Set([...named, ...cib.tickets.keys, ...leases().managedTickets])].sort().map(ticket => ({
    ticket,
    granted: cib.tickets.has(ticket),
    standby: cib.tickets.get(ticket) === true,
    stopped: vacant.get(ticket) === true,
    managedBy: leases().managedTickets.has(ticket) || leases().grants.get(ticket)?.leased ? 'member' : 'hand',
    uncertain: phase !== 'Acting' || !cib.quorate,
    ...wouldFence(fencedAtLoss(cib, ticket).items),
  }))
}

const wouldFence = (nodes: readonly string[]): Pick<SiteTicket, 'wouldFence'> =>
  nodes.length > 0 ? { wouldFence: nodes } : {}

/** Carries out the request `resources-ticket-by-hand`. */
export async function changeByHand(
  site: Site,
  { sendSignal, log }: ResourceContext,
  ticket: string,
  action: string,
): Promise<Result> {
  const { controller, leases, order } = site
  if (controller().phase !== 'Acting') return { error: 'the membership is changing; nothing was done, so try again' }
  const isManaged = (): boolean => leases().managedTickets.has(ticket)
  if (action === 'unmanage') {
    sendSignal(rec({ kind: 'UnmanageTicket', ticket }))
    const result = await order('Barrier', {})
    return 'error' in result || !isManaged() ? result : { error: `the member of ${ticket} still runs: stop it first` }
  }
  const grant = leases().grants.get(ticket) ?? null
  const decision = decideByHand(ticket, actions[action] as HandAction, grant, isManaged())
  switch (decision.kind) {
    case 'ManagedByMember':
      return { error: managedText(ticket) }
    case 'NotGrantedHere':
      return { error: `${ticket} is not granted to this site` }
    case 'OrderByHand': {
      const { kind, ...fields } = decision.order
      log('ticket', `an operator asks by hand: ${action} ticket ${JSON.stringify(ticket)}`)
      const result = await order(kind, fields)
      return 'error' in result && action === 'revoke'
        ? { ...result, error: `${result.error}. ${keptRevocation}` }
        : result
    }
  }
}

export function managedText(ticket: string): string {
  return `a ticket member manages ${ticket}, so it cannot be changed by hand. If that member is gone for good, run: muster ticket unmanage ${shellWord(ticket)}`
}
