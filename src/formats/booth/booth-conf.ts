import type { Diagnostic, Span } from '../../core/diagnostic.ts'
import { memberId, readAddress } from './address.ts'
import { boothLines } from './lines.ts'
import { defaultTicket, readTicketKey, type TicketConf, ticketKeys, timingError } from './tickets.ts'
import { readLeadingInt } from './values.ts'

export interface Member {
  readonly role: 'site' | 'arbitrator'
  /** The address as written. `ip` is its resolved form, or undefined for a host name that was not looked up. */
  readonly address: string
  readonly ip: string | undefined
  /** booth's member id, derived from the address. */
  readonly id: number | undefined
  /** The last `port` above this member. Later ones do not apply. */
  readonly port: number
  readonly at: Span
}

export interface BoothConf {
  readonly file: string
  readonly members: readonly Member[]
  readonly tickets: readonly TicketConf[]
  readonly port: number
  readonly name?: string
  readonly authfile?: string
  /** Seconds. */
  readonly maxtimeskew: number
  /** Some time in the file has a fraction of a second, so times are sent in milliseconds. */
  readonly fractions: boolean
  /** Where each global key was last given. */
  readonly spans: ReadonlyMap<string, Span>
  /** The settings of the ticket `__defaults__`. */
  readonly defaults: TicketConf
}

/** The system queries that boothd makes while it reads the file. A missing query is assumed to succeed. */
interface BoothSystem {
  readonly lookup?: (host: string) => string | undefined
  /** Returns the size of a key file in bytes. */
  readonly keySize?: (path: string) => number | 'missing' | undefined
}

type Setting = Extract<ReturnType<typeof boothLines>[number], { key: string }>

export const largestFile = 1024 * 1024
const maxTicketName = 63
/** The maximum length of a configuration's name, and of a ticket name on the command line of `booth`. */
export const longestName = 62
const maxMembers = 16
const maxFindings = 100
const ignored = new Set(['name', 'debug', 'site-user', 'site-group', 'arbitrator-user', 'arbitrator-group'])
const globalKeys = ['site', 'arbitrator', 'ticket', 'port', 'transport', 'authfile', 'maxtimeskew']
/** Every key that a booth.conf may have. */
export const boothKeys: readonly string[] = [...ticketKeys, ...ignored, ...globalKeys]

/** Reads a booth.conf as boothd 1.0 does. Each line that boothd rejects is an error, and with any error `conf` is undefined. */
export function readBoothConf(
  text: string,
  file: string,
  system: BoothSystem = {},
): { readonly conf: BoothConf | undefined; readonly diagnostics: readonly Diagnostic[] } {
  const diagnostics: Diagnostic[] = []
  const refuse = (span: Span, message: string, hint?: string, code = 'BC001') => {
    if (diagnostics.length < maxFindings)
      diagnostics.push({ severity: 'error', code, message, file, span, ...(hint !== undefined && { hint }) })
  }
  const members: Member[] = []
  const tickets: TicketConf[] = []
  const spans = new Map<string, Span>()
  const defaults = defaultTicket('__defaults__', { start: 0, end: 0, line: 1, column: 1 })
  const given: { port: number; name?: string; authfile?: string; maxtimeskew: number } = {
    port: 9929,
    maxtimeskew: 600,
  }
  let current: TicketConf | undefined

  const checkTiming = (last: boolean) => {
    if (!current || (current === defaults && !last)) return
    const wrong = timingError(current)
    if (wrong) refuse(wrong.at, wrong.message, wrong.hint, 'BC002')
  }
  const addMember = (role: Member['role'], address: string, at: Span) => {
    const ip = readAddress(address) ?? system.lookup?.(address)
    if (members.length === maxMembers) refuse(at, `boothd supports at most ${maxMembers} members`)
    else if (ip === undefined && (system.lookup || !/^(?=.*[a-z])[\w.-]+$/i.test(address)))
      refuse(at, `${address} is not an address`, /#/.test(address) ? 'put the comment on its own line' : undefined)
    else if (ip !== undefined && members.some(one => one.ip === ip)) refuse(at, `duplicate member address ${address}`)
    members.push({ role, address, ip, id: ip === undefined ? undefined : memberId(ip), port: given.port, at })
  }
  const addTicket = (name: string, at: Span) => {
    checkTiming(false)
    if (name === '__defaults__') {
      current = defaults
      return
    }
    const other = name.replace(/[^A-Za-z0-9/-]+/g, '-')
    if (other !== name)
      refuse(at, `ticket name ${name} contains a character that boothd rejects`, `letters, digits, - and /: ${other}`)
    else if (name.length > maxTicketName) refuse(at, `boothd accepts ticket names of at most ${maxTicketName} bytes`)
    else if (tickets.some(one => one.name === name)) refuse(at, `duplicate ticket ${name}`)
    const { expire, timeout, retries, manual } = defaults
    current = Object.assign(defaultTicket(name, at), { expire, timeout, retries, manual })
    tickets.push(current)
  }
  const setTicketKey = ({ key, value, at, valueAt }: Setting) => {
    if (!current) return refuse(at, `${key} belongs to a ticket, and there is none above it`, 'move it below `ticket`')
    const wrong = readTicketKey(current, key, value, valueAt)
    if (wrong) refuse(valueAt, wrong.message, wrong.hint)
  }
  const setGlobalKey = ({ key, value, at, valueAt }: Setting) => {
    const before = spans.get(key)
    spans.set(key, valueAt)
    if (key === 'site' || key === 'arbitrator') addMember(key, value, valueAt)
    else if (key === 'ticket') addTicket(value, valueAt)
    else if (key === 'port') given.port = readLeadingInt(value)
    else if (key === 'name' && Buffer.byteLength(value) > longestName)
      refuse(valueAt, `boothd accepts a \`name\` of at most ${longestName} bytes`)
    else if (key === 'name') given.name = value
    else if (key === 'authfile') given.authfile = value
    else if (key === 'maxtimeskew') given.maxtimeskew = readLeadingInt(value)
    else if (key === 'transport') {
      if (before) refuse(at, 'boothd accepts `transport` only once')
      if (!/^udp$/i.test(value)) refuse(valueAt, `boothd cannot run over ${value}`, 'transport = UDP')
    } else if (!ignored.has(key)) refuse(at, `unknown key ${key}`, lowerCaseHint(key))
  }

  for (const line of boothLines(text)) {
    if ('wrong' in line) refuse(line.at, line.wrong, line.hint)
    else if (ticketKeys.has(line.key)) setTicketKey(line)
    else setGlobalKey(line)
  }
  checkTiming(true)
  if (given.authfile !== undefined) {
    const size = system.keySize?.(given.authfile)
    const at = spans.get('authfile') as Span
    if (size === 'missing') refuse(at, `key file ${given.authfile} does not exist`, 'create it with booth-keygen')
    else if (size !== undefined && size < 8) refuse(at, 'a key needs at least 8 bytes', 'create it with booth-keygen')
  }
  if (diagnostics.length > 0) return { conf: undefined, diagnostics }
  const fractions = [defaults, ...tickets].some(one => one.fractions)
  return { conf: { file, members, tickets, ...given, fractions, spans, defaults }, diagnostics }
}

function lowerCaseHint(key: string): string | undefined {
  const lower = key.toLowerCase()
  return lower !== key && boothKeys.includes(lower) ? `keys are written in lower case: ${lower}` : undefined
}

/** Distinguishes a booth.conf from a corosync.conf: it has assignments and no sections. */
export function looksLikeBooth(text: string): boolean {
  const lines = text.slice(0, largestFile).split('\n')
  return (
    lines.some(line => /^\W*[\w-]+\s*=/.test(line) && !/^\s*#/.test(line)) &&
    !lines.some(line => /^\s*\w+\s*\{\s*$/.test(line))
  )
}
