/*
 * A booth member (site or arbitrator). Each ticket has its own host, which runs the machines of `spec/ticket/stacks.mu`. `network.ts`
 * carries their messages, and `ticket.ts` connects them to operators and to the site's cluster (`cib.ts`). `clients` serves booth's TCP
 * clients, `replication` copies resource definitions between sites, and `members` shows how the members and their files differ.
 */

import { isDeepStrictEqual } from 'node:util'
import { counted } from '../../core/lists.ts'
import type { NodeId } from '../../core/machine.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import type { TracesStatus } from '../../trace/rechecks.ts'
import { controlPath } from '../control/control.ts'
import { type Assembly, type Daemon, type DaemonOptions, startDaemon } from '../daemon/daemon.ts'
import type { Service } from '../daemon/service.ts'
import type { Failure } from '../protocol/errors.ts'
import { ticketNodes } from './configure.ts'
import { introduction } from './introduction.ts'
import { ticketMetrics } from './metrics.ts'
import { type Network, type NetworkOptions, openNetwork } from './network.ts'
import { planReload } from './reload.ts'
import { type RequestOptions, ticketRequests } from './requests.ts'
import { watchSite } from './site.ts'
import type { TicketStatus } from './status.ts'
import { type TicketHostOptions, type TicketHosts, ticketHosts } from './ticket-hosts.ts'
import { viewOf } from './view.ts'

interface MemberOptions extends DaemonOptions, TicketHostOptions, RequestOptions, Omit<NetworkOptions, 'deliver'> {
  /** Reads booth.conf and its key again. Rejects with the file's errors. */
  readonly reread: () => Promise<Pick<NetworkOptions, 'conf' | 'key'>>
  /** Further services, which are created before the hosts start, and are reloaded after booth.conf. */
  readonly services?: readonly ((member: Member) => readonly Service[] | Promise<readonly Service[]>)[]
}

export interface Member extends Pick<Network, 'traffic' | 'configuration'>, Pick<TicketHosts, 'hosts' | 'tickets'> {
  readonly daemon: Assembly
  /** The configuration as of the last reload. */
  readonly conf: () => BoothConf
}

export interface MemberStatus {
  readonly node: NodeId
  readonly address: string
  /** Milliseconds. */
  readonly uptime: number
  readonly tickets: readonly TicketStatus[]
  /** The settings that the last reload found changed, and could not apply. */
  readonly needsRestart?: readonly string[]
  /** A site of a registry waits for all sites while it has no state. */
  readonly waitForAll?: true
  /** With TLS: the other members. */
  readonly tls?: readonly { readonly address: string; readonly connected: boolean }[]
  /** The latest result for each ticket and site. */
  readonly replication?: readonly string[]
  /** Absent if recording is off. */
  readonly traces?: TracesStatus
  readonly counters: Readonly<Record<string, number>>
}

export function startMember(options: MemberOptions): Promise<Daemon> {
  const unanswered = (): Failure => ({ error: 'this is a booth member: it only manages tickets' })
  return startDaemon(options, unanswered, daemon => assemble(options, daemon))
}

async function assemble(options: MemberOptions, daemon: Assembly): Promise<void> {
  const { self, port, tls, log } = options
  const { clock } = daemon.system
  const started = clock.now()
  let { conf } = options
  let needsRestart: readonly string[] = []
  let isStopping = false
  let opened: TicketHosts | undefined
  const network = await openNetwork(daemon, {
    ...options,
    deliver: (from, { ticket, of }) => void opened?.hosts.get(ticket)?.deliver(from, of),
  })
  const address = network.addresses.get(self)
  const site = options.cib && watchSite(daemon, options.cib, options.mode.floating)
  await site?.readInheritance()
  opened = ticketHosts(daemon, network, site, options)
  const { hosts, tickets, configure } = opened

  async function reload(): Promise<undefined> {
    const file = await options.reread()
    if (file.conf.tickets.some(one => !hosts.has(one.name))) await site?.readInheritance()
    if (isStopping) throw new Error('the member is stopping')
    // A file with which the member would not start must not pass as one that only needs a restart.
    if (file.conf.members.some(one => one.id === self)) ticketNodes(options.machineOf, file.conf, self, options.mode)
    const plan = planReload(conf, file.conf, self, new Map([...hosts].map(([name, host]) => [name, viewOf(host)])))
    const closed = configure(plan.conf)
    conf = plan.conf
    needsRestart = [...plan.needsRestart, ...(isDeepStrictEqual(file.key, options.key) ? [] : ['the key of authfile'])]
    log('reloaded', `reloaded ${conf.file}: ${conf.members.length} members, ${countOf(conf)}`)
    for (const note of restartNotes()) log('reloaded', note, 'warning')
    await closed
  }

  const restartNotes = (): string[] =>
    needsRestart.length > 0 ? [`these changes need a restart of the member: ${needsRestart.join(', ')}`] : []
  const pendingNotes = (): string[] =>
    [...tickets.values()].some(one => one.status().members?.pending)
      ? ['the new members take effect once all of them have this file; muster status shows what is missing']
      : []

  daemon.serve([
    {
      requests: ticketRequests(tickets, options),
      status: () => ({
        node: self,
        address,
        uptime: Math.round(clock.now() - started),
        tickets: [...tickets.values()].map(one => one.status()),
        ...(needsRestart.length > 0 && { needsRestart }),
        ...(options.registry && options.isSite && { waitForAll: true }),
      }),
      metrics: () => ticketMetrics([...tickets.values()].map(one => one.status())),
      reload: () =>
        reload().catch(({ message }: Error) => {
          log('reloaded', `keeping the old members and tickets: ${message}`, 'warning')
          return message
        }),
      reloadNotes: () => [...restartNotes(), ...pendingNotes()],
      shutdown: hurried => {
        isStopping = true
        return Promise.race([hurried, Promise.all([...tickets.values()].map(one => one.shutDown()))])
      },
      close: () => (isStopping = true),
    },
  ])
  await configure(conf)
  if (options.cib)
    daemon.serve([introduction(clock, tickets, options.cib, options.control ?? controlPath(options.folder))])
  for (const more of options.services ?? [])
    daemon.serve(await more({ ...network, daemon, hosts, tickets, conf: () => conf }))
  log('started', `${countOf(conf)}, on ${address}:${tls?.port ?? port}`)
}

function countOf({ tickets }: BoothConf): string {
  return counted(tickets.length, 'ticket')
}
