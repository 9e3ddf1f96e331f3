import { randomBytes } from 'node:crypto'
import path from 'node:path'
import type { AnyMachine, NodeId } from '../../../core/machine.ts'
import { setOf } from '../../../core/value.ts'
import type { Assembly, ServedHost } from '../../daemon/daemon.ts'
import type { Service } from '../../daemon/service.ts'
import { every } from '../../host/clock.ts'
import { rateLimitedWarn } from '../../host/rate-limit.ts'
import type { ConfigurationChannel } from '../network.ts'
import { failed, openExchange } from './exchange.ts'
import { mismatchesIn } from './local-values.ts'
import type { Offer } from './messages.ts'
import { openReplica, type Publication, type Replica, type Response } from './replica.ts'
import { outcomeText, type ReplicationReport, type SiteReport, succeeded } from './report.ts'
import { defaultSettings, type LocalValue, type Settings, type TicketSettings } from './settings.ts'
import type { SiteCib } from './site-cib.ts'

export interface ReplicationOptions {
  /** Has the `replicaMachines`. */
  readonly machineOf: (name: string) => AnyMachine
  readonly self: NodeId
  /** The addresses of all sites, including this one. A reload can change these and the tickets. */
  readonly sites: () => ReadonlyMap<NodeId, string>
  /** By ticket, its owner as this member knows it. */
  readonly owners: () => ReadonlyMap<string, () => NodeId | null>
  readonly channel: ConfigurationChannel
  readonly cib: SiteCib | undefined
  /** Called at the start and at each reload. Throws if the file is invalid. */
  readonly readSettings: () => Settings
  readonly folder: string
  readonly trace: string | undefined
  /** Distinguishes this state folder from an earlier one of the same site. The default is random. */
  readonly nonce?: string
}

/** The stack `Replicas` of `spec/ticket/config-exchange.mu`. */
export const replicaMachines: readonly string[] = ['ConfigReplica', 'ConfigExchange']

const tickMs = 1000
/** For `on-change`: the interval between CIB reads, and until an unchanged copy is offered again after a failure or a success. */
const [pollMs, retryMs, recheckMs] = [3000, 10_000, 300_000]

/** Offers the resources that depend on each ticket to the other sites, and handles their offers. */
export function replicationService(daemon: Assembly, options: ReplicationOptions): Service {
  const { self, sites, owners, cib, channel } = options
  const { clock } = daemon.system
  const log = (text: string): void => daemon.log('replication', text)
  const nameOf = (site: NodeId): string => sites().get(site) ?? 'an arbitrator'
  const others = (): NodeId[] => [...sites().keys()].filter(site => site !== self)
  let all = options.readSettings()
  const settingsOf = (ticket: string): TicketSettings => all.get(ticket) ?? defaultSettings
  const localValues = (): LocalValue[] => [...all.values()].flatMap(one => one.values)
  const replicas = new Map<string, Replica>()
  const hosts = new Map<string, ServedHost>()
  const exchange = openExchange({
    channel,
    clock,
    nameOf,
    tickets: replicas,
    receive,
    warn: rateLimitedWarn(log, clock),
  })
  /** The latest outcome of each ticket and direction. */
  const latest = new Map<string, string>()
  /** By ticket and site, the digest that need not be offered before `until`. */
  const offered = new Map<string, { readonly digest: number; readonly until: number }>()
  const nextRound = new Map<string, number>()
  let nextComparison = 0
  followTickets()

  /** Gives each ticket of the member a replica, and each replica the member's sites. */
  function followTickets(): void {
    const tickets = owners()
    const ends = new Set(['replication', ...sites().values()])
    for (const subject of latest.keys())
      if (!tickets.has(subject.split(':')[0] ?? '') || !ends.has(subject.split(' ').at(-1) ?? ''))
        latest.delete(subject)
    for (const [ticket, host] of hosts) {
      if (tickets.has(ticket)) host.configure('ConfigReplica', { sites: setOf(sites().keys()) })
      else {
        for (const all of [hosts, replicas]) all.delete(ticket)
        void host.remove()
      }
    }
    for (const [ticket, owner] of tickets) {
      if (hosts.has(ticket)) continue
      const host = hostOf(ticket, daemon, options)
      const settings = (): TicketSettings => settingsOf(ticket)
      hosts.set(ticket, host)
      replicas.set(ticket, openReplica({ ticket, host, cib, owner, nameOf, settings, localValues }))
      daemon.startHosts()
    }
  }

  /** Compares the local values with the CIB. The member may start before its cluster, so a failed read is retried. */
  async function warnOfMismatches(): Promise<void> {
    nextComparison = Number.POSITIVE_INFINITY
    if (!cib || localValues().length === 0) return
    try {
      for (const text of mismatchesIn(await cib.read(), localValues())) log(`warning: ${text}`)
    } catch {
      nextComparison = clock.now() + retryMs
    }
  }

  /** An outcome that repeats is logged once. */
  function logOutcome(subject: string, result: Omit<SiteReport, 'site'>): void {
    const text = outcomeText(result)
      .slice(0, 400)
      .replace(/\p{Cc}/gu, '?')
    if (latest.get(subject) !== text) log(`${subject}: ${text}`)
    latest.set(subject, result.outcome === 'Written' ? outcomeText({ outcome: 'InSync', lines: [] }) : text)
  }

  async function receive(sender: NodeId, offer: Offer): Promise<Response> {
    const replica = replicas.get(offer.ticket) as Replica
    const response = await replica.receive(sender, offer).catch((error: Error) => failed(error.message))
    if (offer.dryRun) return response
    if (response.outcome === 'InSync') await replica.record()
    logOutcome(`${offer.ticket}: replication from ${nameOf(sender)}`, response)
    return response
  }

  async function send(ticket: string, to: NodeId, copy: Publication, mode: Mode): Promise<SiteReport> {
    const replica = replicas.get(ticket) as Replica
    const { version, xml, digest } = copy
    const reply = await exchange.offer(to, { ticket, version, xml, dryRun: mode === 'dry-run' })
    if (reply && (await replica.acknowledge(reply, mode === 'force'))) {
      log(`${ticket}: discarding the changes of ${nameOf(to)}, as an operator has asked`)
      return send(ticket, to, await published(replica, true), 'plain')
    }
    const report: SiteReport = { site: nameOf(to), outcome: reply?.outcome ?? 'Unreachable', lines: reply?.lines ?? [] }
    if (mode === 'dry-run') return report
    if (succeeded(report)) await replica.record()
    logOutcome(`${ticket}: replication to ${report.site}`, report)
    offered.set(`${ticket} ${to}`, { digest, until: clock.now() + (succeeded(report) ? recheckMs : retryMs) })
    return report
  }

  async function command(ticket: string, mode: Mode): Promise<ReplicationReport> {
    const replica = replicas.get(ticket)
    if (!replica) throw new Error(`there is no such ticket; there are ${[...replicas.keys()].join(', ')}`)
    const copy = await replica.publish(true)
    if (typeof copy === 'string')
      return { sites: others().map(to => ({ site: nameOf(to), outcome: copy, lines: [] })), notes: [] }
    return { sites: await Promise.all(others().map(to => send(ticket, to, copy, mode))), notes: copy.left }
  }

  async function round(ticket: string, replica: Replica, changesOnly: boolean): Promise<void> {
    const copy = await published(replica, false)
    latest.delete(`${ticket}: replication`)
    const isDue = (to: NodeId): boolean => {
      const last = offered.get(`${ticket} ${to}`)
      return !changesOnly || last?.digest !== copy.digest || last.until <= clock.now()
    }
    await Promise.all(
      others()
        .filter(isDue)
        .map(to => send(ticket, to, copy, 'plain')),
    )
  }

  const cancel = every(clock, tickMs, () => {
    if (nextComparison <= clock.now()) void warnOfMismatches()
    for (const [ticket, replica] of replicas) {
      const { send: when } = settingsOf(ticket)
      // The machine would refuse too; this spares the other sites reading their CIB.
      if (when === 'manual' || owners().get(ticket)?.() !== self || (nextRound.get(ticket) ?? 0) > clock.now()) continue
      nextRound.set(ticket, Number.POSITIVE_INFINITY)
      round(ticket, replica, when === 'on-change')
        .catch((error: Error) => logOutcome(`${ticket}: replication`, failed(error.message)))
        .finally(() => nextRound.set(ticket, clock.now() + (when === 'on-change' ? pollMs : when)))
    }
  })

  return {
    requests: {
      'ticket-replicate': ({ ticket, dryRun, force }) =>
        command(ticket, dryRun ? 'dry-run' : force ? 'force' : 'plain').catch((error: Error) => ({
          error: `${ticket}: ${error.message}`,
        })),
    },
    status: () => (latest.size > 0 ? { replication: [...latest].map(parts => parts.join(': ')) } : undefined),
    reload: async () => {
      try {
        followTickets()
        all = options.readSettings()
        offered.clear()
        void warnOfMismatches()
        for (const [ticket, at] of nextRound) if (Number.isFinite(at)) nextRound.delete(ticket)
        return undefined
      } catch (error) {
        log(`keeping the old replication settings: ${(error as Error).message}`)
        return (error as Error).message
      }
    },
    close: () => {
      cancel()
      exchange.close()
    },
  }
}

type Mode = 'plain' | 'dry-run' | 'force'

async function published(replica: Replica, commanded: boolean): Promise<Publication> {
  const result = await replica.publish(commanded)
  if (typeof result === 'string') throw new Error(outcomeText({ outcome: result, lines: [] }))
  return result
}

function hostOf(ticket: string, daemon: Assembly, options: ReplicationOptions): ServedHost {
  const { machineOf, self, sites, folder, trace, nonce = randomBytes(8).toString('hex') } = options
  const machines = replicaMachines.map(machineOf)
  const contexts = machines.map(machine => {
    const made = machine.configure(
      self,
      machine.name === 'ConfigReplica' ? { sites: setOf(sites().keys()), nonce } : {},
    )
    if ('refused' in made) throw new Error(made.refused.join('; '))
    return { self, config: made.config }
  })
  const node = { stack: { name: 'Replicas', machines }, self, contexts }
  // No ticket has a dot in its name.
  const name = `replication.${encodeURIComponent(ticket)}`
  return daemon.host(node, {
    name,
    folder: path.join(folder, name),
    saves: 'beforeSends',
    send: () => undefined,
    ...(trace !== undefined && { trace: `${trace}.${name}` }),
  })
}
