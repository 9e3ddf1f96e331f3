import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { List, mapOf, rec, setOf, type Value } from '../../core/value.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import { renewalOf, type TicketConf } from '../../formats/booth/tickets.ts'

type ProtocolMode = 'Booth' | 'Registry'

interface Mode {
  readonly keeps: ProtocolMode
  /** The member has a cluster to write to. */
  readonly reports: boolean
  /** That cluster reports its membership. */
  readonly watches: boolean
  readonly floating: boolean
}

/** The machines of the stacks in `spec/ticket/stacks.mu`. */
export const memberMachines: readonly string[] = [
  'Ticket',
  'ManualTicket',
  'Candidacy',
  'Forwarder',
  'TicketWriter',
  'SiteSurvey',
]

/** The interval between surveys of the site's cluster. */
export const surveyMs = 2000

/** Configures the machines of one ticket from booth.conf. */
export function ticketNode(
  machineOf: (name: string) => AnyMachine,
  { members }: BoothConf,
  ticket: TicketConf,
  self: NodeId,
  { keeps, reports, watches, floating }: Mode,
): { readonly node: Node } | { readonly refused: readonly string[] } {
  const known = members.flatMap(({ id, ...member }) => (id === undefined ? [] : [{ id, ...member }]))
  const ids = (role: string): Value => setOf(known.filter(one => one.role === role).map(one => one.id))
  const { expire, timeout, retries, acquireAfter, manual } = ticket
  const renewalFreq = renewalOf(ticket)
  const common = {
    sites: ids('site'),
    arbitrators: ids('arbitrator'),
    renewalFreq,
    timeout,
    retries,
    reports,
    floating,
    addresses: mapOf(known.map(one => [one.id, one.address] as const)),
  }
  const positions = mapOf(known.map((one, i) => [one.id, i] as const))
  const prerequisites = new List(
    (known.some(one => one.id === self && one.role === 'site') ? ticket.prerequisites : []).map(
      ({ automatic, name, equal, value }) => rec({ byOperator: !automatic, name, equal, value }),
    ),
  )
  const configs: Readonly<Record<string, Readonly<Record<string, Value>>>> = {
    ...(manual
      ? { ManualTicket: common }
      : {
          Ticket: {
            ...common,
            expire,
            acquireAfter,
            keeps,
            positions,
            recheck: Math.ceil(timeout / 8),
            assisted: true,
            inquires: keeps === 'Registry',
          },
        }),
    Candidacy: {
      prerequisites,
      handler: ticket.handler.length > 0,
      renewalFreq,
      fresh: timeout * (retries + 1),
      watches: watches && keeps === 'Registry',
      floating,
      reportLife: 3 * surveyMs,
    },
    Forwarder: { timeout, retries: keeps === 'Registry' ? retries : 0 },
    TicketWriter: { enabled: reports, reads: !floating, leased: !manual, patience: expire },
    SiteSurvey: { manual, searches: manual && watches && !floating },
  }
  const machines = Object.keys(configs).map(machineOf)
  const made = machines.map(machine => machine.configure(self, configs[machine.name] ?? {}))
  const refused = made.flatMap(one => ('refused' in one ? one.refused : []))
  if (refused.length > 0) return { refused }
  const contexts = made.flatMap(one => ('config' in one ? [{ self, config: one.config }] : []))
  return { node: { stack: { name: manual ? 'ManualMember' : 'TicketMember', machines }, self, contexts } }
}
