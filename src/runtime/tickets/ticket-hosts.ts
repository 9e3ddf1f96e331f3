import path from 'node:path'
import { inheritedList } from '../../../gen/ticket/members/lists.ts'
import type { MemberStarted } from '../../../gen/ticket/members/signals.ts'
import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { List, rec, same } from '../../core/value.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import type { TicketConf } from '../../formats/booth/tickets.ts'
import type { Assembly, DaemonOptions, ServedHost } from '../daemon/daemon.ts'
import { predatesMemberLists, withCurrentTicket } from '../earlier/ticket.ts'
import { withReading } from '../host/readings.ts'
import { ofTicket } from './codec.ts'
import { type Mode, memberFields, memberSettings, ticketNodes, writtenOptions } from './configure.ts'
import { membersService } from './members/service.ts'
import type { Network } from './network.ts'
import type { Site } from './site.ts'
import { serveTicket, type Ticket, type TicketOptions } from './ticket.ts'
import { viewOf } from './view.ts'

export interface TicketHostOptions
  extends Pick<DaemonOptions, 'folder' | 'trace'>,
    Pick<TicketOptions, 'cib' | 'handler'> {
  /** How many milliseconds a grant request waits for the end of an election. */
  readonly patience: (conf: BoothConf) => number
  readonly self: NodeId
  readonly mode: Mode
  readonly machineOf: (name: string) => AnyMachine
  /** Draws a number from 1 to 2³¹ - 1. A member that has lost its state must not repeat an earlier one. */
  readonly drawIncarnation: () => number
}

/** The hosts of a member's tickets. */
export interface TicketHosts {
  readonly hosts: ReadonlyMap<string, ServedHost>
  readonly tickets: ReadonlyMap<string, Ticket>
  /** Adds and removes tickets, and gives the others the members of the file. Throws without a change if a new one cannot be opened. */
  readonly configure: (conf: BoothConf) => Promise<unknown>
}

const unchosen =
  "it is from booth's protocol, which is no longer the default. Give --booth-protocol to keep that, or --registry to move all members to the default"

export function ticketHosts(
  daemon: Assembly,
  network: Network,
  site: Site | undefined,
  options: TicketHostOptions,
): TicketHosts {
  const { self, mode, machineOf } = options
  const hosts = new Map<string, ServedHost>()
  const tickets = new Map<string, Ticket>()
  let isFirstFile = true

  /** `running` is the list of the tickets that ran before a reload. */
  function open(conf: BoothConf, ticket: TicketConf, node: Node, running: MemberStarted['sibling']): void {
    const { name } = ticket
    const file = encodeURIComponent(name)
    const inherited = site?.inherited(name)
    let isUpgraded = false
    const host = daemon.host(node, {
      name,
      folder: path.join(options.folder, file),
      saves: 'beforeSends',
      adapt: stored => {
        isUpgraded = predatesMemberLists(stored)
        const isManual = node.stack.machines[0]?.name === 'ManualTicket'
        if (isManual !== 'ManualTicket' in stored)
          return 'the `mode` of its ticket has changed. With the ticket revoked, remove the folder of this file'
        const current = withCurrentTicket(stored)
        return current.Ticket?.spokeBooth && mode.keeps === 'Registry' && !mode.isChosen ? unchosen : current
      },
      ...(options.trace && (conf.tickets.length > 1 || !isFirstFile) && { trace: `${options.trace}.${file}` }),
      send: (to, message) => network.transport.send(to, ofTicket(name, message)),
    })
    hosts.set(name, host)
    const started = (): MemberStarted =>
      rec({
        kind: 'MemberStarted',
        settings: memberSettings(conf, ticket, mode),
        incarnation: options.drawIncarnation(),
        restored: inherited?.agreement ?? null,
        wasInUse: inherited?.wasInUse ?? isUpgraded,
        sibling: running ?? agreedList(),
        isAdded: running !== null,
      })
    const reading = writtenOptions(ticket, isFirstFile ? conf.defaults : undefined)
    const members = membersService(host, {
      started: () => withReading(started(), 'booth', reading),
      contact: addresses => network.contact(name, addresses),
      clock: daemon.system.clock,
      intervalMs: ticket.timeout,
      log: (event, text, severity) => daemon.log(event, `${name}: ${text}`, severity),
    })
    host.serve([members])
    const [floating, patience] = [mode.floating, options.patience(conf)]
    tickets.set(
      name,
      serveTicket(ticket, host, daemon, {
        ...options,
        floating,
        measures: mode.watches,
        patience,
        addresses: network.addresses,
        site,
        members: members.current,
      }),
    )
  }

  function agreedList(): MemberStarted['sibling'] {
    const agreements = [...hosts].map(
      ([name, host]) => site?.inherited(name)?.agreement ?? viewOf(host).members.agreement,
    )
    return inheritedList(new List(agreements))
  }

  function close(name: string): Promise<unknown> | undefined {
    const host = hosts.get(name)
    hosts.delete(name)
    tickets.delete(name)
    network.contact(name, new Map())
    return host?.remove()
  }

  function update(conf: BoothConf, ticket: TicketConf): void {
    const host = hosts.get(ticket.name) as ServedHost
    const settings = memberSettings(conf, ticket, mode)
    host.configure(ticket.manual ? 'ManualTicket' : 'Ticket', memberFields(conf, ticket))
    if (!same(settings, viewOf(host).members.settings)) host.sendSignal(rec({ kind: 'SettingsReloaded', settings }))
  }

  function configure(conf: BoothConf): Promise<unknown> {
    const nodes = ticketNodes(machineOf, conf, self, mode)
    const added = conf.tickets.filter(one => !hosts.has(one.name))
    const running = agreedList()
    try {
      for (const ticket of added) open(conf, ticket, nodes.get(ticket.name) as Node, running)
    } catch (error) {
      for (const { name } of added) void close(name)
      throw error
    }
    network.configure(conf)
    for (const ticket of conf.tickets) if (!added.includes(ticket)) update(conf, ticket)
    isFirstFile = false
    daemon.startHosts()
    return Promise.all([...hosts.keys()].filter(name => !nodes.has(name)).map(close))
  }

  return { hosts, tickets, configure }
}
