import { lookup } from 'node:dns/promises'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { sayFindings } from '../../advise/corosync/file.ts'
import type { NodeId } from '../../core/machine.ts'
import { type BoothConf, readBoothConf } from '../../formats/booth/booth-conf.ts'
import { controlPath } from '../../runtime/control/control.ts'
import { openCib, usualCommand } from '../../runtime/tickets/cib.ts'
import { notYet, ticketNode } from '../../runtime/tickets/configure.ts'
import { startMember } from '../../runtime/tickets/member.ts'
import { generatedMachines } from '../../specs/load.ts'
import { logger, ownOf, untilEnded } from '../shared/daemon.ts'
import type { NodeOptions } from './options.ts'

const misuse = 4

/** One member of a booth.conf, until it is stopped (0) or halts (1). */
export async function run(options: NodeOptions): Promise<number> {
  const conf = await load(options.config)
  if (!conf) return misuse
  const lacking = notYet(conf)
  if (lacking !== undefined) return fail(`${conf.file}: ${lacking}`)
  const own = ownMember(conf, options.id)
  if (typeof own === 'string') return fail(own)
  const { id: self, role, port } = own
  const machine = (await generatedMachines(['Ticket'])).get('Ticket')
  if (!machine) return fail('there is no machine for tickets: npm run gen')
  const nodes = new Map()
  for (const ticket of conf.tickets) {
    const made = ticketNode(machine, conf, ticket, self, options.registry ? 'Registry' : 'Booth')
    if ('refused' in made) return fail(`${conf.file}: ${ticket.name}: ${made.refused.join('; ')}`)
    nodes.set(ticket.name, made.node)
  }
  const log = logger(self, own.ip, options.json === true)
  const command = role === 'site' ? (options.cib ?? usualCommand()) : undefined
  if (role === 'site' && command === undefined)
    log('cib', 'there is no crm_ticket here: no cluster hears of tickets (--cib)')
  const folder = options.state ?? path.join('.muster', `booth-${own.ip}`)
  try {
    const key = conf.authfile === undefined ? undefined : trimmed(readFileSync(conf.authfile))
    const addresses = new Map(conf.members.map(one => [one.id as NodeId, one.ip as string]))
    const { fractions, maxtimeskew, tickets } = conf
    const member = await startMember({
      ...{ self, addresses, port, nodes, folder, fractions, maxtimeskew, log, members: new Set(addresses.keys()) },
      control: options.control ?? controlPath(folder),
      seed: options.seed ?? Date.now() % 2 ** 32,
      patience: Math.min(60_000, Math.max(...tickets.map(one => one.timeout)) * 2 + 1000),
      ...(key && { key }),
      ...(command !== undefined && { cib: openCib(command, log) }),
      ...(options.trace !== undefined && { trace: options.trace }),
    })
    return await untilEnded(member, log)
  } catch (error) {
    fail((error as Error).message)
    return 1
  }
}

/** Host names are looked up once, before the file is read. */
async function load(file: string): Promise<BoothConf | undefined> {
  const text = readFileSync(file, 'utf8')
  const { conf: first } = readBoothConf(text, file)
  const hosts = new Map<string, string>()
  for (const { address, ip } of first?.members ?? [])
    if (ip === undefined) {
      const found = await lookup(address).catch(() => undefined)
      if (found) hosts.set(address, found.address)
    }
  const { conf, diagnostics } = readBoothConf(text, file, { lookup: host => hosts.get(host) })
  process.stderr.write(sayFindings(diagnostics, file, text))
  return conf
}

type Own = { readonly id: NodeId; readonly ip: string; readonly role: 'site' | 'arbitrator'; readonly port: number }

function ownMember({ file, members }: BoothConf, place: number | undefined): Own | string {
  const own = members[place === undefined ? (ownOf(members.map(({ ip }, i) => [i, ip ?? ''])) ?? -1) : place - 1]
  return own ? (own as Own) : `${file}: say which member to be, --id 1 to ${members.length}, in the order of the file`
}

/** As boothd reads a key: without blanks at its ends. */
function trimmed(key: Buffer): Buffer {
  const text = key.toString('latin1').replace(/^\s+|\s+$/g, '')
  if (text.length < 8 || text.length > 64) throw new Error('the key of `authfile` has to have 8 to 64 bytes')
  return Buffer.from(text, 'latin1')
}

function fail(message: string): number {
  process.stderr.write(`muster node: ${message}\n`)
  return misuse
}
