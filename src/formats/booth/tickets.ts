import { renewalOf as renewal, triesFit } from '../../../gen/ticket/ticket.ts'
import type { Span } from '../../core/diagnostic.ts'
import { areWeights, prerequisiteError, readCount, readTime, wordsOf } from './values.ts'

/** Times are milliseconds. */
export interface TicketConf {
  readonly name: string
  readonly at: Span
  expire: number
  timeout: number
  retries: number
  /** 0: half of `expire`. */
  renewalFreq: number
  acquireAfter: number
  manual: boolean
  fractions: boolean
  /** The program or folder of `before-acquire-handler`, and its arguments; empty without one. */
  handler: readonly string[]
  readonly prerequisites: { automatic: boolean; name: string; equal: boolean; value: string }[]
  /** The span and the raw value of each key that this ticket sets. */
  readonly written: Map<string, { readonly at: Span; readonly value: string }>
}

export const ticketKeys: ReadonlySet<string> = new Set([
  ...['expire', 'timeout', 'retries', 'renewal-freq', 'acquire-after'],
  ...['before-acquire-handler', 'attr-prereq', 'mode', 'weights'],
])

export function defaultTicket(name: string, at: Span): TicketConf {
  return {
    name,
    at,
    expire: 600_000,
    timeout: 5_000,
    retries: 10,
    renewalFreq: 0,
    acquireAfter: 0,
    manual: false,
    fractions: false,
    handler: [],
    prerequisites: [],
    written: new Map(),
  }
}

/** The interval at which the owner renews the ticket. */
export function renewalOf({ renewalFreq, expire }: TicketConf): number {
  return renewal(renewalFreq, expire)
}

/** Formats a time in booth.conf's syntax. */
export function formatTime(ms: number): string {
  return ms % 1000 === 0 ? String(ms / 1000) : `${ms}ms`
}

interface Problem {
  readonly message: string
  readonly hint?: string
}

const maxArguments = 14

const times = {
  expire: 'expire',
  timeout: 'timeout',
  'renewal-freq': 'renewalFreq',
  'acquire-after': 'acquireAfter',
} as const

export function readTicketKey(ticket: TicketConf, key: string, value: string, at: Span): Problem | undefined {
  ticket.written.set(key, { at, value })
  if (key in times) {
    const time = readTime(value)
    const least = key === 'acquire-after' ? 0 : 1
    if (!time || time.ms < least)
      return { message: `${value} is not a valid time for boothd`, hint: timeHint(value, time?.meant) }
    ticket[times[key as keyof typeof times]] = time.ms
    if (time.meant % 1000 !== 0) ticket.fractions = true
    return undefined
  }
  if (key === 'retries') {
    const count = readCount(value)
    if (count === undefined || count < 3 || count > 100)
      return { message: '`retries` must be a number from 3 to 100', hint: 'retries = 3' }
    ticket.retries = count
  } else if (key === 'mode') ticket.manual = value.toLowerCase() === 'manual'
  else if (key === 'weights' && !areWeights(value))
    return { message: 'weights must be numbers', hint: 'remove the line: boothd never uses them' }
  else if (key === 'attr-prereq') {
    const wrong = prerequisiteError(value)
    if (wrong !== undefined) return { message: wrong, hint: 'as in `auto NAME eq VALUE`' }
    const [when, name = '', operation, wanted = ''] = wordsOf(value)
    ticket.prerequisites.push({ automatic: when === 'auto', name, equal: operation === 'eq', value: wanted })
  } else if (key === 'before-acquire-handler') {
    ticket.handler = wordsOf(value)
    if (ticket.handler.length === 0) return { message: 'expected a program or a folder', hint: 'remove the line' }
    if (ticket.handler.length > 1 + maxArguments)
      return { message: `boothd passes at most ${maxArguments} arguments to a handler`, hint: 'use a wrapper script' }
  }
  return undefined
}

const units: Readonly<Record<string, number>> = { s: 1, sec: 1, m: 60, min: 60, h: 3600, d: 86400 }

function timeHint(value: string, meant: number | undefined): string {
  if (meant !== undefined && meant > 2 ** 31) return 'the maximum is 2147483 s, about 24 days'
  const [, number, unit = ''] = /^(\d+)\s*([a-z]+)$/i.exec(value) ?? []
  const factor = units[unit.toLowerCase()]
  return number !== undefined && factor
    ? `in seconds: ${Number(number) * factor}`
    : 'use whole seconds, or milliseconds such as 500ms'
}

/**
 * Checks that all retries end before the next renewal. boothd reports this at the end of the ticket. Here the problem is located at
 * the offending setting, with a hint that proposes valid values.
 */
export function timingError(ticket: TicketConf): (Problem & { readonly at: Span; readonly hint: string }) | undefined {
  const { name, timeout, retries, written } = ticket
  const interval = renewalOf(ticket)
  const tries = timeout * (retries + 1)
  if (triesFit(timeout, retries, interval)) return undefined
  const key = ['renewal-freq', 'expire', 'timeout', 'retries'].find(one => written.has(one))
  const at = key === undefined ? ticket.at : (written.get(key)?.at ?? ticket.at)
  const spelt = ticket.renewalFreq > 0 ? '`renewal-freq`' : 'half of `expire`'
  const shorter = Math.ceil(interval / (retries + 1)) - 1
  const whole = shorter >= 1000 ? Math.floor(shorter / 1000) * 1000 : shorter
  const longer = Math.floor(tries / 1000 + 1)
  const other = ticket.renewalFreq > 0 ? `renewal-freq = ${longer}` : `expire = ${2 * longer}`
  return {
    at,
    message:
      `boothd does not start: ${name} tries ${retries + 1} times for ${timeout / 1000} s each, which is not less than ` +
      `${spelt}, ${formatTime(interval)} s`.replaceAll('ms s', ' ms'),
    hint: whole > 0 ? `timeout = ${formatTime(whole)}, or ${other}` : other,
  }
}
