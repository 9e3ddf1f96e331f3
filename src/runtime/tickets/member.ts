/*
 * A booth member (site or arbitrator). Each ticket has its own host, which runs the machines of `spec/ticket/stacks.mu`. `network.ts`
 * carries their messages, and `ticket.ts` connects them to operators and to the site's cluster (`cib.ts`). `clients` serves booth's TCP
 * clients, and `replication` copies resource definitions between sites.
 */

import path from 'node:path'
import type { NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import type { TracesStatus } from '../../trace/rechecks.ts'
import { type Assembly, type Daemon, type DaemonOptions, type ServedHost, startDaemon } from '../daemon/daemon.ts'
import type { Service } from '../daemon/service.ts'
import type { Stored } from '../host/store.ts'
import type { TlsSettings } from '../ring/tls/links.ts'
import { type OfTicket, ofTicket, type TicketCodecOptions, ticketCodec } from './codec.ts'
import { type Network, openNetwork } from './network.ts'
import { type RequestOptions, ticketRequests } from './requests.ts'
import { watchSite } from './site.ts'
import { serveTicket, type Ticket, type TicketOptions, type TicketStatus } from './ticket.ts'

interface MemberOptions
  extends DaemonOptions,
    TicketOptions,
    RequestOptions,
    Omit<TicketCodecOptions, 'now' | 'tickets'> {
  readonly self: NodeId
  readonly port: number
  /** The configured stack of machines for each ticket. */
  readonly nodes: ReadonlyMap<string, Node>
  readonly tls?: TlsSettings
  /** Further services, which are created before the hosts start. */
  readonly services?: readonly ((member: Member) => readonly Service[] | Promise<readonly Service[]>)[]
}

export interface Member extends Network {
  readonly daemon: Assembly
  readonly hosts: ReadonlyMap<string, ServedHost>
  readonly tickets: ReadonlyMap<string, Ticket>
}

export interface MemberStatus {
  readonly node: NodeId
  readonly address: string
  /** Milliseconds. */
  readonly uptime: number
  readonly tickets: readonly TicketStatus[]
  /** With TLS: the other members. */
  readonly tls?: readonly { readonly address: string; readonly connected: boolean }[]
  /** The latest result for each ticket and site. */
  readonly replication?: readonly string[]
  /** Absent if recording is off. */
  readonly traces?: TracesStatus
  readonly counters: Readonly<Record<string, number>>
}

export function startMember(options: MemberOptions): Promise<Daemon> {
  const unanswered = (): string => 'this is a booth member: it only manages tickets'
  return startDaemon(options, unanswered, daemon => assemble(options, daemon))
}

async function assemble(options: MemberOptions, daemon: Assembly): Promise<void> {
  const { self, nodes, addresses, port, tls, log } = options
  const { clock } = daemon.system
  const started = clock.now()
  const hosts = new Map<string, ServedHost>()
  const tickets = new Map<string, Ticket>()
  // TLS needs neither booth's MAC nor its timestamps, which depend on the system clock.
  const { key: _, ...keyless } = options
  const codec = ticketCodec({
    ...(tls ? keyless : options),
    tickets: new Set(nodes.keys()),
    now: clock.wall,
    steady: clock.now,
  })
  const network = await openNetwork(daemon, {
    self,
    port,
    addresses,
    codec,
    ...(tls && { tls }),
    deliver: (from, message) => void hosts.get((message as OfTicket).ticket)?.deliver(from, (message as OfTicket).of),
  })
  const site = options.cib && (await watchSite(daemon, options.cib, options.floating === true))
  daemon.serve([
    {
      requests: ticketRequests(tickets, options),
      status: () => ({
        node: self,
        address: addresses.get(self),
        uptime: Math.round(clock.now() - started),
        tickets: [...tickets.values()].map(one => one.status()),
      }),
      shutdown: hurried => Promise.race([hurried, Promise.all([...tickets.values()].map(one => one.shutDown()))]),
    },
  ])
  for (const [ticket, node] of nodes) {
    const file = encodeURIComponent(ticket)
    const host = daemon.host(node, {
      name: ticket,
      folder: path.join(options.folder, file),
      adapt: stored => upgraded(stored, node),
      ...(options.trace && nodes.size > 1 && { trace: `${options.trace}.${file}` }),
      send: (to, message) => network.transport.send(to, ofTicket(ticket, message)),
    })
    hosts.set(ticket, host)
    tickets.set(ticket, serveTicket(ticket, host, daemon, { ...options, site }))
  }
  for (const more of options.services ?? []) daemon.serve(await more({ ...network, daemon, hosts, tickets }))
  log('started', `${nodes.size} ticket${nodes.size === 1 ? '' : 's'}, on ${addresses.get(self)}:${tls?.port ?? port}`)
}

/** Adds the fields that earlier releases did not store. Returns an error text if the ticket's mode has changed. */
function upgraded(stored: Stored, { stack }: Node): Stored | string {
  const manual = stack.machines[0]?.name === 'ManualTicket'
  if (manual !== 'ManualTicket' in stored)
    return 'the `mode` of its ticket has changed. With the ticket revoked, remove the folder of this file'
  const all = { Candidacy: { bid: null, attributes: [] }, ...stored }
  if (manual) return all
  const { leader = null, revoked, vacant, term = 0 } = stored.Ticket ?? {}
  const lastOwned = leader !== null || revoked || vacant ? term : -1
  return {
    ...all,
    Ticket: { active: false, revoking: false, vacant: false, complete: true, lastOwned, ...stored.Ticket },
  }
}
