import type { ControllerState } from '../../gen/cluster/controller.ts'
import type { Serving } from '../../gen/cluster/messages.ts'
import { tags } from '../../gen/tags.ts'
import type { WriteTicket } from '../../gen/ticket/messages.ts'
import type { TicketConfig } from '../../gen/ticket/ticket.ts'
import type { NodeId } from '../core/machine.ts'
import type { Entry } from './entries.ts'
import { configOf, type Journal, type Step, stateAfter, stateOf, type Watcher } from './step.ts'

interface Member {
  readonly heard: Map<NodeId, number>
  /** When each member was first sent a message that it has not answered. */
  readonly asked: Map<NodeId, number>
  readonly peers: readonly NodeId[]
  lease?: Entry<'lease'> | undefined
}

/** A timer may fire this much before the end of the lease that was written. */
const earlyMs = 500

/** Follows the leases of ticket members, whose recording is named `ticket.NAME`, and the tickets in the CIB of a ring. */
export function watchTickets(journal: Journal, recording: string): Watcher {
  const members = new Map<NodeId, Member>()
  const states = new Map<string, Entry<'ticket'>['state']>()
  const expired = new Set<string>()
  /** The members of the last ring with quorum that have not restarted since. Before such a ring, those that have had a grant. */
  let informed = new Set<NodeId>()
  let hasHadQuorum = false
  const ticket = ticketOf(recording)

  /**
   * On a new ring the members forget their grants, and merge them again, so only an acting controller has the tickets of its ring. A
   * partition without quorum speaks for the site only if no other has taken its place.
   */
  function inCib(step: Step, controller: ControllerState | undefined): void {
    if (controller?.phase !== 'Acting') return
    const { tickets, quorate } = controller.replica.cluster.cib
    if (quorate) [informed, hasHadQuorum] = [new Set(controller.members), true]
    else if (!hasHadQuorum && tickets.size > 0) informed.add(step.node.self)
    if (!informed.has(step.node.self)) return
    for (const name of new Set([...states.keys(), ...[...tickets].map(([one]) => one)])) {
      const ended = expired.has(name) ? 'expired' : 'revoked'
      const state = tickets.has(name) ? (tickets.get(name) ? 'standby' : 'granted') : ended
      if (state !== states.get(name)) journal.add(step, { kind: 'ticket', ticket: name, state })
      if (tickets.has(name)) states.set(name, state)
      else states.delete(name)
    }
    expired.clear()
  }

  function write(step: Step, { granted, validFor }: WriteTicket): void {
    const { node, time, input } = step
    const member = members.get(node.self)
    if (!member) return
    const { lease, peers, heard, asked } = member
    if (granted) {
      // A manual ticket has no lease.
      const times = { renewed: time, until: validFor > 0 ? time + validFor : Number.POSITIVE_INFINITY }
      member.lease = Object.assign(lease ?? journal.add(step, { kind: 'lease', ticket, ...times }), times)
    } else if (lease) {
      lease.ending = input?.kind === 'timer' && time >= lease.until - earlyMs ? 'expired' : 'relinquished'
      lease.until = time
      const silent = peers.filter(one => (heard.get(one) ?? 0) < (lease.renewed + time) / 2)
      const since = Math.max(lease.renewed, ...silent.map(one => heard.get(one) ?? 0))
      const unanswered = silent.flatMap(one => asked.get(one) ?? []).filter(at => at >= since)
      const first = unanswered.length > 0 ? Math.max(...unanswered) : undefined
      if (silent.length > 0) lease.unheard = { members: silent.map(journal.keyOf), since, asked: first }
      member.lease = undefined
    }
  }

  return {
    begin: step => {
      const { self } = step.node
      informed.delete(self)
      inCib(step, stateOf<ControllerState>(step, 'Controller'))
      const config = configOf<TicketConfig>(step, 'Ticket') ?? configOf<TicketConfig>(step, 'ManualTicket')
      if (!config) return
      const all = [...config.sites, ...config.arbitrators]
      for (const id of all) {
        const name = config.addresses?.get(id) ?? `member ${id}`
        Object.assign(journal.machine(id), { name, kind: config.sites.has(id) ? 'member' : 'arbitrator' })
      }
      const lease = members.get(self)?.lease
      const peers = all.filter(one => one !== self)
      const valid = lease && lease.until > step.time ? lease : undefined
      members.set(self, { heard: new Map(), asked: new Map(), peers, lease: valid })
    },
    received: ({ node, time }, from) => {
      members.get(node.self)?.heard.set(from, time)
      members.get(node.self)?.asked.delete(from)
    },
    sent: ({ node, time }, to, { kind }) => {
      const asked = kind === 'Heartbeat' ? members.get(node.self)?.asked : undefined
      for (const one of to) if (!asked?.has(one)) asked?.set(one, time)
    },
    signals: {
      WriteTicket: write,
      LeaseExpired: (_, signal: { readonly ticket: string }) => void expired.add(signal.ticket),
      [tags.TicketsChanged]: step => inCib(step, stateAfter(step, 'Controller')),
      // A minority may lack the node that has timed a lease.
      Serving: (step, { quorate }: Serving) => {
        if (quorate || expired.size > 0) inCib(step, stateAfter(step, 'Controller'))
      },
    },
  }
}

export function ticketOf(recording: string): string {
  const name = recording.replace(/^ticket\./, '').replace(/:\d+$/, '')
  try {
    return decodeURIComponent(name)
  } catch {
    return name
  }
}
