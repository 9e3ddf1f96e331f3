import type { Diagnostic, Span } from '../../core/diagnostic.ts'
import { type BoothConf, longestName } from '../../formats/booth/booth-conf.ts'
import { formatTime, renewalOf, type TicketConf } from '../../formats/booth/tickets.ts'
import { isLoopback } from '../../runtime/control/metrics-server.ts'

/** Keys that tickets do not inherit from `__defaults__`. */
const notInherited = ['renewal-freq', 'acquire-after', 'before-acquire-handler', 'attr-prereq']
const fileStart: Span = { start: 0, end: 0, line: 1, column: 1 }

/** Warns of settings in a valid booth.conf that boothd ignores or reads unexpectedly, and of unsafe ones. */
export function advise(conf: BoothConf): Diagnostic[] {
  const diagnostics: Diagnostic[] = []
  const warn = (span: Span, message: string, hint: string, code = 'BC003') =>
    diagnostics.push({ severity: 'warning', code, message, file: conf.file, span, hint })
  adviseMembers(conf, warn)
  const remote = conf.members.find(one => !isLoopback(one.ip ?? ''))
  if (remote && conf.authfile === undefined)
    warn(
      remote.at,
      'there is no key, so a Muster member refuses this file unless it has --tls or --plaintext',
      'authfile = /etc/booth/authkey',
      'BC004',
    )
  for (const name of notInherited) {
    const given = conf.defaults.written.get(name)
    if (given) warn(given.at, `tickets do not inherit \`${name}\` from \`__defaults__\``, 'set it for each ticket')
  }
  for (const ticket of [conf.defaults, ...conf.tickets]) adviseTicket(ticket, warn)
  if (conf.tickets.length === 0) warn(fileStart, 'there is no ticket', 'ticket = "NAME"')
  return diagnostics
}

/** What only the sites' CIBs can show. */
export function assumptionsOf({ tickets }: BoothConf): string[] {
  if (tickets.every(one => one.manual)) return []
  return [
    'when a lease has ended, the other sites wait for acquire-after, or for as long as the CIB of the former owner needs to stop. ' +
      'Name a CIB as well to see that time. boothd waits only for acquire-after',
  ]
}

type Warn = (span: Span, message: string, hint: string, code?: string) => void

function adviseMembers({ members, port, spans }: BoothConf, warn: Warn): void {
  const portAt = spans.get('port') ?? fileStart
  if (port < 1 || port > 65535) warn(portAt, 'invalid port: no member will reach another', 'port = 9929')
  else if (members.some(one => one.port !== port))
    warn(portAt, '`port` applies only to the members below it', 'move `port` above the first `site`')
  for (const { address, ip, at } of members)
    if (ip !== undefined && /^[\d.]+$/.test(address) && address !== ip)
      warn(at, `${address} is read as ${ip}: a number that begins with 0 is octal`, address.replace(/\b0+(?=\d)/g, ''))
  for (const key of ['site-user', 'site-group', 'arbitrator-user', 'arbitrator-group']) {
    const at = spans.get(key)
    if (at)
      warn(at, `boothd takes the last word of its own command line for \`${key}\`, and not this value`, 'leave it out')
  }
  const sites = members.filter(one => one.role === 'site').length
  if (sites < 2) warn(members[0]?.at ?? fileStart, 'with fewer than two sites no ticket can move', 'site = ADDRESS')
  else if (members.length % 2 === 0)
    warn(
      members.at(-1)?.at ?? fileStart,
      `${members.length} members: when half of them are unreachable, the others have no majority, and no ticket moves`,
      'add an `arbitrator` at a third location',
    )
}

function adviseTicket(ticket: TicketConf, warn: Warn): void {
  const { name, written, expire, manual, at } = ticket
  const key = (of: string) => written.get(of)
  const [mode, weights, renewal, lease] = [key('mode'), key('weights'), key('renewal-freq'), key('expire')]
  if (mode && !/^(manual|auto|automatic)$/i.test(mode.value))
    warn(mode.at, `${mode.value} is read as automatic`, 'mode = manual, or leave it out')
  if (name.length > longestName)
    warn(at, `booth and geostore accept ticket names of at most ${longestName} bytes`, 'use a shorter name')
  if (weights) warn(weights.at, 'boothd reads weights and never uses them', 'leave them out')
  if (lease && Number.parseInt(lease.value, 10) * (lease.value.endsWith('ms') ? 1 : 1000) !== expire)
    warn(
      lease.at,
      `boothd stores times in 32 bits, so this overflows to ${formatTime(expire)}`,
      'expire = 2147483 at most',
    )
  if (name === '__defaults__' || manual) return
  if (renewal && renewalOf(ticket) >= (expire * 5) / 6)
    warn(
      renewal.at,
      'the ticket can expire before it is renewed, so a Muster member refuses this',
      `renewal-freq = ${formatTime(expire / 2)}`,
    )
}
