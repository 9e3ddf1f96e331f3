import type { Options } from './options.ts'
import type { Report } from './report.ts'

/** The timers of `totem` in milliseconds, with corosync's defaults and derived values for those that are unset or 0. */
export interface TotemTimers {
  /** The token timeout: `token`, plus `token_coefficient` for each node beyond the second. */
  readonly token: number
  readonly tokenWarning: number
  readonly tokenRetransmit: number
  readonly hold: number
  readonly join: number
  readonly sendJoin: number
  readonly consensus: number
  readonly merge: number
  readonly downcheck: number
  readonly maxNetworkDelay: number
}

/** corosync assumes a kernel tick of 10 ms and requires at least three ticks. The minimum of `hold` is derived from that. */
const tick = 10
const shortest = 3 * tick
const shortestHold = Math.trunc(shortest * 0.8 - tick)

/** Follows corosync.conf(5). As in C, derived values are truncated to whole milliseconds and sums wrap at 32 bits. */
export function readTimers(o: Options, nodes: number, report: Report): TotemTimers {
  const more = nodes > 2 ? (nodes - 2) * (o.number('token_coefficient') ?? 650) : 0
  const token = ((o.count('token') ?? 3000) + more) % 2 ** 32
  const before = o.count('token_retransmits_before_loss_const') ?? 4
  const tokenRetransmit = o.count('token_retransmit') ?? toCInt(token / (before + 0.2))
  const timers: TotemTimers = {
    token,
    tokenWarning: o.number('token_warning') ?? 75,
    tokenRetransmit,
    hold: o.count('hold') ?? toCInt(tokenRetransmit * 0.8 - tick),
    join: o.count('join') ?? 50,
    sendJoin: o.number('send_join') ?? 0,
    consensus: o.count('consensus') ?? toCInt(Math.fround(1.2 * token)),
    merge: o.count('merge') ?? 200,
    downcheck: o.count('downcheck') ?? 1000,
    maxNetworkDelay: o.count('max_network_delay') ?? 50,
  }
  checkMinimums(o, timers, report)
  checkRatios(o, timers, report)
  return timers
}

/** Converts as C does to `int` and then to unsigned. A value that is too large becomes INT_MIN, that is, 2^31. */
function toCInt(value: number): number {
  const whole = Math.trunc(value)
  return whole > 0x7fff_ffff ? 0x8000_0000 : whole < 0 ? 2 ** 32 + whole : whole
}

/** Reports values with which corosync refuses to start, each at the first relevant key that the file sets. */
function checkMinimums(o: Options, timers: TotemTimers, report: Report): void {
  const at = (names: readonly string[]) => names.map(o.span).find(span => span !== undefined)
  const derived = ['token', 'token_retransmits_before_loss_const', 'token_coefficient']
  const least: readonly (readonly [name: string, value: number, least: number, from?: readonly string[]])[] = [
    ['token', timers.token, shortest, ['token_coefficient']],
    ['token_retransmit', timers.tokenRetransmit, shortest, derived],
    ['hold', timers.hold, shortestHold, ['token_retransmit', ...derived]],
    ['join', timers.join, shortest],
    ['consensus', timers.consensus, shortest, derived],
    ['merge', timers.merge, shortest],
    ['downcheck', timers.downcheck, shortest],
    ['max_network_delay', timers.maxNetworkDelay, shortest],
  ]
  for (const [name, value, lowest, from = []] of least) {
    const location = at([name, ...from])
    if (value >= lowest || !location) continue
    const own = o.given(name)
    const hint = own ? 'remove the line to use the default' : `${name} is derived from token: increase token`
    report.error(own ? 'CF010' : 'CF018', location, `${name} is ${value} ms; the minimum is ${lowest} ms`, hint)
    // The timers derived from this one would only repeat the finding.
    if (name.startsWith('token')) return
  }
  const warning = o.span('token_warning')
  if (warning && timers.tokenWarning > 100) {
    const message = `token_warning must be a percentage from 0 (off) to 100, not ${timers.tokenWarning}`
    report.error('CF010', warning, message, 'write token_warning: 75')
  }
}

function checkRatios(o: Options, { token, tokenRetransmit, hold, join, consensus }: TotemTimers, report: Report): void {
  const at = (...names: string[]) => names.map(o.span).find(span => span !== undefined)
  const short = at('consensus', 'join', 'token')
  if (short && consensus < join) {
    const message = `consensus (${consensus} ms) is shorter than join (${join} ms)`
    report.error('CF018', short, message, `write consensus: ${Math.max(join, toCInt(1.2 * token))}`)
  }
  const consequence = 'corosync starts, and loses the token repeatedly'
  const inside = at('token_retransmit', 'token')
  if (inside && tokenRetransmit >= token)
    report.warn('CF018', inside, `token_retransmit (${tokenRetransmit} ms) is not shorter than token (${token} ms)`)
  const held = at('hold', 'token_retransmit', 'token')
  if (held && hold >= token)
    report.warn('CF018', held, `hold (${hold} ms) is not shorter than token (${token} ms): ${consequence}`)
  const early = at('consensus')
  if (early && consensus >= join && consensus * 10 < token * 12)
    report.warn('CF018', early, `consensus (${consensus} ms) should be at least 1.2 × token (${token} ms)`)
}
