import { crc32 } from 'node:zlib'
import type { MemberSettings, Seat } from '../../../gen/ticket/members/lists.ts'
import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { List, mapOf, rec, setOf, type Value } from '../../core/value.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import { renewalOf, type TicketConf } from '../../formats/booth/tickets.ts'
import type { Readings } from '../../trace/readings.ts'

type ProtocolMode = 'Booth' | 'Registry'

export interface Mode {
  readonly keeps: ProtocolMode
  /** The member has a cluster to write to. */
  readonly reports: boolean
  /** That cluster reports its membership, and how long it needs to stop. */
  readonly watches: boolean
  readonly floating: boolean
  /** The operator has named the protocol, so the stored state may be that of booth's. */
  readonly isChosen?: boolean
}

/** The machines of the stacks in `spec/ticket/stacks.mu`. */
export const memberMachines: readonly string[] = [
  'Ticket',
  'ManualTicket',
  'Candidacy',
  'Forwarder',
  'TicketWriter',
  'SiteSurvey',
  'RegistryMembers',
]

/** The interval between surveys of the site's cluster. */
export const surveyMs = 2000

/** Configures the machines of all tickets. Throws, with file and line, if one refuses its settings. */
export function ticketNodes(
  machineOf: (name: string) => AnyMachine,
  conf: BoothConf,
  self: NodeId,
  mode: Mode,
): Map<string, Node> {
  const nodeOf = (ticket: TicketConf): Node => {
    const made = ticketNode(machineOf, conf, ticket, self, mode)
    if ('refused' in made) throw new Error(made.refused.map(why => refusal(conf, ticket, why)).join('\n'))
    return made.node
  }
  return new Map(conf.tickets.map(one => [one.name, nodeOf(one)]))
}

/** Points at the line of the option that the reason names, or else at the line of the ticket. */
function refusal({ file }: BoothConf, ticket: TicketConf, why: string): string {
  const { at } = why.split(' ').flatMap(word => ticket.written.get(word) ?? [])[0] ?? ticket
  return `${file}:${at.line}: ${why} for ticket ${ticket.name}`
}

/** Configures the machines of one ticket from booth.conf. */
export function ticketNode(
  machineOf: (name: string) => AnyMachine,
  conf: BoothConf,
  ticket: TicketConf,
  self: NodeId,
  { keeps, reports, watches, floating }: Mode,
): { readonly node: Node } | { readonly refused: readonly string[] } {
  const { expire, timeout, retries, acquireAfter, manual } = ticket
  if (reports && !watches && !manual && !ticket.written.has('acquire-after'))
    return { refused: [`--ticket-command shows no CIB, so acquire-after must give the time to stop the resources`] }
  const renewalFreq = renewalOf(ticket)
  const common = { ...memberFields(conf, ticket), renewalFreq, timeout, retries, reports, floating }
  const prerequisites = new List(
    (conf.members.some(one => one.id === self && one.role === 'site') ? ticket.prerequisites : []).map(
      ({ automatic, name, equal, value }) => rec({ byOperator: !automatic, name, equal, value }),
    ),
  )
  const searches = manual && watches && !floating
  const configs: Readonly<Record<string, Readonly<Record<string, Value>>>> = {
    ...(manual
      ? { ManualTicket: { ...common, searches } }
      : {
          Ticket: {
            ...common,
            expire,
            acquireAfter,
            keeps,
            recheck: Math.ceil(timeout / 8),
            assisted: true,
            measures: watches,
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
      longestStop: keeps === 'Booth' ? acquireAfter : null,
    },
    Forwarder: { timeout, retries: keeps === 'Registry' ? retries : 0 },
    TicketWriter: { enabled: reports, reads: !floating, leased: !manual, patience: expire },
    SiteSurvey: { manual, searches },
    RegistryMembers: {
      busyInterval: timeout,
      idleInterval: Math.min(60_000, renewalFreq),
      storesInCluster: floating,
    },
  }
  const machines = Object.keys(configs).map(machineOf)
  const made = machines.map(machine => machine.configure(self, configs[machine.name] ?? {}))
  const refused = made.flatMap(one => ('refused' in one ? one.refused : []))
  if (refused.length > 0) return { refused }
  const contexts = made.flatMap(one => ('config' in one ? [{ self, config: one.config }] : []))
  return { node: { stack: { name: manual ? 'ManualMember' : 'TicketMember', machines }, self, contexts } }
}

/** The settings of `Ticket` or `ManualTicket` that list the members. */
export function memberFields({ members }: BoothConf, { manual }: TicketConf): Readonly<Record<string, Value>> {
  const known = members.flatMap(({ id, ...member }) => (id === undefined ? [] : [{ id, ...member }]))
  const ids = (role: string): Value => setOf(known.filter(one => one.role === role).map(one => one.id))
  return {
    sites: ids('site'),
    arbitrators: ids('arbitrator'),
    addresses: mapOf(known.map(one => [one.id, one.address] as const)),
    ...(!manual && { positions: mapOf(known.map((one, i) => [one.id, i] as const)) }),
  }
}

export function memberListOf({ members }: BoothConf): MemberSettings['members'] {
  return mapOf(
    members.map(({ id, ip, role }): [NodeId, Seat] => [
      id as NodeId,
      rec({ address: ip as string, role: role === 'site' ? 'Owning' : 'Voting' }),
    ]),
  )
}

/** The settings that members compare. */
export function memberSettings(
  conf: BoothConf,
  { expire, acquireAfter, manual }: TicketConf,
  mode: Mode,
): MemberSettings {
  const names = conf.tickets.map(one => one.name).sort()
  return rec({
    members: memberListOf(conf),
    expire,
    acquireAfter,
    tickets: crc32(names.join(' ')),
    registry: mode.keeps === 'Registry',
    manual,
    fractions: conf.fractions,
  })
}

/** The options of a ticket as they are written, for the trace. The arguments of a handler may be secret. */
export function writtenOptions(ticket: TicketConf, defaults: TicketConf | undefined): Readings['booth'] {
  const all = [...(defaults?.written ?? []), ...ticket.written]
  const plain = all.filter(([key]) => key !== 'before-acquire-handler' && key !== 'attr-prereq')
  return { options: Object.fromEntries(plain.map(([key, { value }]) => [key, value])), whole: defaults !== undefined }
}
