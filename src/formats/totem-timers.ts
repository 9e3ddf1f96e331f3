import type { Options } from './options.ts'
import type { Report } from './report.ts'

/** The timers of `totem`, with what corosync derives where the file says nothing, or 0. Milliseconds. */
export interface TotemTimers {
  /** Loss of the token: `token`, and `token_coefficient` more for each node beyond the second. */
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

/** corosync rounds its timers to a kernel tick of 10 ms, and takes none below three of them, and `hold` not below what they leave it. */
const tick = 10
const shortest = 3 * tick
const shortestHold = Math.trunc(shortest * 0.8 - tick)

/** corosync.conf(5), "token" and below. What is derived is cut to whole milliseconds, as C does; sums have 32 bits. */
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
  checkConsistency(o, timers, report)
  return timers
}

/** To an `int` of C; what does not fit becomes the lowest there is, which then counts without its sign. */
function toCInt(value: number): number {
  const whole = Math.trunc(value)
  return whole > 0x7fff_ffff ? 0x8000_0000 : whole < 0 ? 2 ** 32 + whole : whole
}

/** Where corosync refuses to start; a finding lies at the first of the keys concerned that is in the file. */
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
    // What is derived from it would be too short for the same reason.
    if (name.startsWith('token')) return
  }
  const warning = o.span('token_warning')
  if (warning && timers.tokenWarning > 100) {
    const message = `token_warning must be a percentage from 0 (off) to 100, not ${timers.tokenWarning}`
    report.error('CF010', warning, message, 'write token_warning: 75')
  }
}

function checkConsistency(o: Options, { token, tokenRetransmit, hold, join, consensus }: TotemTimers, report: Report): void {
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
