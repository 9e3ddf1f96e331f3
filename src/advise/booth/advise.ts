import type { Diagnostic, Span } from '../../core/diagnostic.ts'
import { type BoothConf, longestName } from '../../formats/booth/booth-conf.ts'
import { formatTime, renewalOf, type TicketConf } from '../../formats/booth/tickets.ts'

/** Keys that tickets do not inherit from `__defaults__`. */
const notInherited = ['renewal-freq', 'acquire-after', 'before-acquire-handler', 'attr-prereq']
const fileStart: Span = { start: 0, end: 0, line: 1, column: 1 }

/** Warns of settings in a valid booth.conf that boothd ignores or reads unexpectedly, and of unsafe ones. */
export function advise(conf: BoothConf): Diagnostic[] {
  const diagnostics: Diagnostic[] = []
  const warn = (span: Span, message: string, hint: string, code = 'BC003') =>
    diagnostics.push({ severity: 'warning', code, message, file: conf.file, span, hint })
  adviseMembers(conf, warn)
  for (const name of notInherited) {
    const given = conf.defaults.written.get(name)
    if (given) warn(given.at, `tickets do not inherit \`${name}\` from \`__defaults__\``, 'set it for each ticket')
  }
  for (const ticket of [conf.defaults, ...conf.tickets]) adviseTicket(ticket, warn)
  if (conf.tickets.length === 0) warn(fileStart, 'there is no ticket', 'ticket = "NAME"')
  return diagnostics
}

/** The assumptions of the file that only the sites' CIBs can confirm. */
export function assumptionsOf({ tickets }: BoothConf): string[] {
  return tickets
    .filter(one => !one.manual)
    .map(
      ({ name, acquireAfter }) =>
        `a site that loses ticket ${name} involuntarily has ${acquireAfter / 1000} s (acquire-after) to stop its resources. ` +
        'If a stop can fail or take longer, only loss-policy=fence, with fencing within that time, keeps them from running at two sites. ' +
        'Name a CIB as well to compute the time',
    )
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
  const { name, written, expire, acquireAfter, manual, at } = ticket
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
  if (renewal && renewalOf(ticket) >= expire)
    warn(
      renewal.at,
      'the ticket expires before it is renewed, and moves each time',
      `renewal-freq = ${formatTime(expire / 2)}`,
    )
  else if (acquireAfter === 0)
    warn(
      key('acquire-after')?.at ?? at,
      `${name} may be taken over while the site that lost it is still stopping its resources`,
      `acquire-after = ${formatTime(renewalOf(ticket))}, or as long as stopping takes, if that is longer`,
      'BC004',
    )
}
