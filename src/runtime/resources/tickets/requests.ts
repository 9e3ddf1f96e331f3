import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import type { LeasesState } from '../../../../gen/cluster/leases.ts'
import { needsConsent } from '../../../../gen/cluster/ticket-requests.ts'
import { covers, type StopNeed } from '../../../../gen/ticket/messages.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { Json } from '../../../trace/values.ts'
import { answering, type Handlers } from '../../daemon/service.ts'
import type { Listener } from '../../groups/listeners.ts'
import { awaitWithTimeout } from '../../host/clock.ts'
import type { Consent } from '../cib/editor.ts'
import type { ResourceContext } from '../context.ts'
import { machineState } from '../machines.ts'
import type { Requests, RequestsOptions } from '../requests.ts'
import { changeByHand, managedText, type Site, type SiteTicket, siteTickets } from './by-hand.ts'
import { type MemberRequest, memberCalls } from './member-calls.ts'
import { stopNeeds } from './stop-needs.ts'
import { withoutConsent } from './warnings.ts'

const relayed = [
  'ticket-grant',
  'ticket-revoke',
  'ticket-release',
  'ticket-confirm',
  'ticket-force-members',
  'ticket-bid',
  'ticket-attributes',
  'ticket-attribute',
  'ticket-replicate',
] as const

/** As long as a member waits for the resources of a revoked ticket. */
const stopMs = 60_000
const pollMs = 100

/** Answers `muster ticket` on a cluster node: through the site's member if a ticket has one, and otherwise by hand. */
export function ticketRequests(
  { node, state }: RequestsOptions,
  context: ResourceContext,
  order: Requests['order'],
): Listener & { readonly requests: Handlers; readonly consent: Consent } {
  const { clock } = context.system
  const site: Site = {
    controller: () => machineState(node, state(), 'Controller') as ControllerState,
    leases: () => machineState(node, state(), 'Leases') as LeasesState,
    order,
  }
  const calls = memberCalls(node.self, context)
  const ticketAt = (name: string): SiteTicket | undefined => siteTickets(site).find(one => one.ticket === name)

  function hostOf(ticket: string): NodeId | undefined {
    const { hostedTickets, memberHosts } = site.leases()
    // A floating member's former host reports it for some seconds more.
    const hosts = [...memberHosts].flatMap(([host, tickets]) => (tickets.has(ticket) ? [host] : []))
    return hostedTickets.has(ticket) ? node.self : hosts[0]
  }

  async function list(): Promise<Json> {
    const hosts = new Set([node.self, ...site.leases().memberHosts.keys])
    const answers = await Promise.all([...hosts].map(host => calls.call(host, { do: 'ticket-list' })))
    const ofMembers = answers.flatMap(one => (Array.isArray(one) ? (one as { readonly ticket: string }[]) : []))
    return [...ofMembers, ...siteTickets(site).filter(one => !ofMembers.some(({ ticket }) => ticket === one.ticket))]
  }

  /** As with a member, the resources stop first, so that `loss-policy` does not apply. */
  async function revokeCleanly(ticket: string): Promise<Json> {
    const held = await changeByHand(site, context, ticket, 'prepare-revoke')
    if ('error' in held)
      return { result: 'Refused', cause: `${held.error}. --force revokes it without waiting for its resources` }
    if (ticketAt(ticket)?.granted && !(await hasStopped(ticket))) return { result: 'OnStandby' }
    const result = await changeByHand(site, context, ticket, 'revoke')
    return 'error' in result ? result : { result: (await hasStopped(ticket)) ? 'Success' : 'StillActive' }
  }

  async function hasStopped(ticket: string): Promise<boolean> {
    const deadline = clock.now() + stopMs
    const isVacant = (): boolean => site.controller().vacant.get(ticket) === true
    while (!isVacant() && clock.now() < deadline) await awaitWithTimeout(clock, pollMs, new Promise(() => undefined))
    return isVacant()
  }

  function pass(request: MemberRequest & { readonly ticket: string }): Json | Promise<Json> {
    const { ticket } = request
    const [host, known] = [hostOf(ticket), ticketAt(ticket)]
    if (host !== undefined) return calls.call(host, request)
    if (!known) {
      const all = siteTickets(site).map(one => one.ticket)
      return {
        error: `no member or constraint has the ticket ${ticket}; there are ${all.slice(0, 20).join(', ') || 'none'}`,
      }
    }
    if (known.managedBy === 'member')
      return { error: `no member answers in this partition, and ${managedText(ticket)}` }
    if (request.do === 'ticket-grant') return { result: 'NeedsForce' }
    if (request.do === 'ticket-revoke') return revokeCleanly(ticket)
    return { error: `${ticket} has no member, so it can only be granted and revoked` }
  }

  const [needsNow, needsNext] = [stopNeeds(node), stopNeeds(node)]

  /** Returns why the member has not consented, if that is needed. */
  async function askConsent(
    ticket: string,
    need: StopNeed,
    epoch: number,
    isUsed: boolean,
  ): Promise<string | undefined> {
    const [host, { managedTickets, grants }] = [hostOf(ticket), site.leases()]
    const vacant = isUsed ? (site.controller().vacant.get(ticket) ?? null) : true
    if (!needsConsent(host !== undefined, managedTickets.has(ticket), grants.get(ticket) ?? null, vacant))
      return undefined
    if (host === undefined) return 'its member does not answer in this partition'
    const request = { do: 'ticket-consent', ticket, time: need.time, holds: need.holds, epoch }
    return ((await calls.call(host, request)) as { readonly error?: string }).error
  }

  const consent: Consent = async (next, epoch) => {
    const { managedTickets, grants } = site.leases()
    if (managedTickets.size === 0 && grants.size === 0) return undefined
    const before = needsNow(context.cluster())
    for (const [ticket, need] of needsNext(next)) {
      const now = before.get(ticket)
      const why = now && covers(now, need) ? undefined : await askConsent(ticket, need, epoch, now !== undefined)
      if (why !== undefined)
        return { error: withoutConsent(ticket, need.holds && !now?.holds ? undefined : need.time, why) }
    }
    return undefined
  }

  return {
    consent,
    handlerFor: calls.handlerFor,
    requests: {
      ...answering(relayed, pass),
      'ticket-list': list,
      'resources-ticket-by-hand': ({ ticket, action }) => changeByHand(site, context, ticket, action),
      'resources-member': ({ ticket, control }) => {
        calls.introduce(ticket, control)
        return { done: true }
      },
    },
  }
}
