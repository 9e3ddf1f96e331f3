import path from 'node:path'
import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { BoothConf } from '../../formats/booth/booth-conf.ts'
import { readBoothKey } from '../../formats/booth/key.ts'
import type { TicketConf } from '../../formats/booth/tickets.ts'
import { readKeyFile } from '../../os/trust.ts'
import { controlPath } from '../../runtime/control/control.ts'
import { realClock } from '../../runtime/host/clock.ts'
import { setHeapPolicy } from '../../runtime/host/heap.ts'
import { nodeBehind } from '../../runtime/pacemaker-tools/installation.ts'
import type { TlsSettings } from '../../runtime/ring/tls/links.ts'
import { revokeAt } from '../../runtime/tickets/clients/revoke-at.ts'
import { memberMachines, ticketNode } from '../../runtime/tickets/configure.ts'
import { findCib, findCommand } from '../../runtime/tickets/find-cib.ts'
import { startMember } from '../../runtime/tickets/member.ts'
import { generatedMachines } from '../../spec-loader/load.ts'
import { exitCodeOf, localNodeOf, logger, untilEnded } from '../shared/daemon.ts'
import { loadBooth } from '../shared/load-booth.ts'
import { protectFromLoad } from '../shared/real-time.ts'
import { handlerRunner } from './booth-handler.ts'
import { boothServices } from './booth-services.ts'
import type { NodeOptions } from './options.ts'

const misuse = 4

/** Runs one member of a booth.conf until it is stopped (0) or halts (1). */
export async function run(options: NodeOptions): Promise<number> {
  // A member computes little, so it needs only a small heap.
  setHeapPolicy('frugal')
  const conf = await loadBooth(options.config)
  if (!conf) return misuse
  if (conf.defaults.manual && conf.tickets.length === 0) return fail(`${conf.file}: there is no ticket`)
  const own = ownMember(conf, options.id)
  if (typeof own === 'string') return fail(own)
  const { id: self, role, port } = own
  const tls = tlsOf(conf, options)
  if (typeof tls === 'string') return fail(tls)
  const machines = await generatedMachines(memberMachines)
  if (machines.size < memberMachines.length) return fail('there is no machine for tickets: npm run gen')
  const command = role === 'site' ? (options.cib ?? findCommand('crm_ticket')) : undefined
  const { registry = false, floating = false } = options
  const { fractions, maxtimeskew, tickets, file, name = path.parse(file).name } = conf
  const cib =
    command === undefined ? undefined : findCib(command, { name, expiring: registry, clock: realClock, nodeBehind })
  if (floating && !(registry && cib)) return fail("--floating needs --registry, and a site's cluster")
  const keeps = registry ? 'Registry' : 'Booth'
  const mode = { keeps, reports: cib !== undefined, watches: cib?.().survey !== undefined, floating } as const
  const nodes = new Map()
  for (const ticket of conf.tickets) {
    const made = ticketNode(one => machines.get(one) as AnyMachine, conf, ticket, self, mode)
    if ('refused' in made) return fail(made.refused.map(why => refusal(conf, ticket, why)).join('\n'))
    nodes.set(ticket.name, made.node)
  }
  const log = logger(self, own.ip, options.json === true)
  protectFromLoad({}, log)
  if (role === 'site' && command === undefined)
    log(
      'cib',
      'crm_ticket is not in PATH, and neither --ticket-command nor --site-state is given: tickets are written to no CIB',
      'warning',
    )
  const folder = options.state ?? path.join('.muster', `booth-${own.ip}`)
  try {
    const key = conf.authfile === undefined ? undefined : keyIn(conf.authfile)
    const addresses = new Map(conf.members.map(one => [one.id as NodeId, one.ip as string]))
    const commands = new Map(tickets.map(one => [one.name, one.handler]))
    const member = await startMember({
      self,
      addresses,
      port,
      nodes,
      folder,
      fractions,
      maxtimeskew,
      log,
      members: new Set(addresses.keys()),
      control: options.control ?? controlPath(folder),
      seed: options.seed ?? Date.now() % 2 ** 32,
      patience: Math.min(60_000, Math.max(...tickets.map(one => one.timeout)) * 2 + 1000),
      services: [boothServices(conf, options, { self, key, command, folder })],
      revokeAt: registry ? undefined : (address, ticket) => revokeAt(address, port, ticket, { self, key }),
      ...(key && { key }),
      ...(tls && { tls }),
      registry,
      floating,
      isSite: role === 'site',
      ...(cib && { cib }),
      handler: handlerRunner({ commands, address: own.ip, name, file }),
      storeLimit: options.record || undefined,
      ...(options.trace !== undefined && { trace: options.trace, traceLimit: options.traceLimit }),
    })
    if (tls) process.on('SIGHUP', () => void member.reload())
    return await untilEnded(member, log)
  } catch (error) {
    fail((error as Error).message)
    return exitCodeOf(error)
  }
}

type LocalMember = {
  readonly id: NodeId
  readonly ip: string
  readonly role: 'site' | 'arbitrator'
  readonly port: number
}

function ownMember({ file, members }: BoothConf, position: number | undefined): LocalMember | string {
  const own =
    members[position === undefined ? (localNodeOf(members.map(({ ip }, i) => [i, ip ?? ''])) ?? -1) : position - 1]
  return own
    ? (own as LocalMember)
    : `${file}: choose a member with --id 1 to ${members.length}, in the order of the file`
}

/** Points at the line of the option that the reason names, or else at the line of the ticket. */
function refusal({ file }: BoothConf, ticket: TicketConf, why: string): string {
  const { at } = why.split(' ').flatMap(word => ticket.written.get(word) ?? [])[0] ?? ticket
  return `${file}:${at.line}: ${why} for ticket ${ticket.name}`
}

function keyIn(file: string): Uint8Array {
  const key = readBoothKey(readKeyFile(file))
  if (!key) throw new Error(`${file}: the key of \`authfile\` needs at least 8 bytes`)
  return key
}

function fail(message: string): number {
  process.stderr.write(`muster node: ${message}\n`)
  return misuse
}

/** Returns the settings for `--tls`, or an error message. */
function tlsOf(conf: BoothConf, options: NodeOptions): TlsSettings | string | undefined {
  const { tls, tlsPort, registry } = options
  if (tls === undefined) return tlsPort === undefined ? undefined : '--tls-port requires --tls'
  if (!registry) return '--tls requires --registry: boothd does not speak TLS'
  const port = tlsPort ?? conf.port + 1
  if (port < 1 || port > 65_535 || port === conf.port)
    return `--tls-port: expected 1 to 65535 except ${conf.port}, which booth's clients use`
  const beat = Math.max(500, Math.min(5000, ...conf.tickets.map(one => one.timeout)))
  return {
    folder: tls,
    port,
    beat,
    names: new Map(conf.members.map(one => [one.id as NodeId, one.address])),
  }
}
