import { counted } from '../../../../src/core/lists.ts'
import type { TModel } from '../../../../src/lang/typed.ts'
import type { Coverage, Gap, RuntimeSummary } from '../judgement.ts'
import { type Permitted, permitsText, permittedBy } from '../permitted.ts'

/** A real run has times since 1970, and a simulated one since its beginning. */
export function isRealTime(ms: number): boolean {
  return ms > 1e11 && ms < 1e14
}

export function timeText(ms: number): string {
  return isRealTime(ms) ? new Date(ms).toISOString() : `${ms} ms`
}

/** Each of Muster's own machines has many models, so their assumptions are summed up. */
export function assumptionsOf(model: TModel | undefined): RuntimeSummary['assumptions'] {
  if (!model)
    return {
      network: 'the models permit all three',
      pauses: 'the models permit them',
      clocks: 'tickets and watchdogs assume a drift of at most a twelfth',
    }
  const { name, world } = model
  const permitted = permittedBy(world)
  const { duplicates, reorderings, pauses, pausesAt } = permitted
  const where = pauses > 0 && pausesAt ? `, at node ${pausesAt.join(', ')}` : ''
  const order = reorderings === 0 ? 'no reordering' : 'any reordering'
  const rates = world.clocks?.drift ? `permits a drift of ${world.clocks.drift} in ${world.clocks.per}` : 'has no drift'
  return {
    network: `${name} has ${lossText(permitted)}, ${budgetText(duplicates, 'duplication')} and ${order}`,
    pauses: permitsText(name, pauses) + where,
    clocks: `${name} ${world.clocks || world.running ? rates : 'has no clocks'}`,
  }
}

function budgetText(most: number, what: string): string {
  return most === 0 ? `no ${what}` : most === Infinity ? what : `${what} of at most ${most}`
}

function lossText({ losses, lossesThrough }: Permitted): string {
  if (losses === Infinity || lossesThrough.length === 0) return budgetText(losses, 'loss')
  return `${losses === 0 ? 'loss only' : `${budgetText(losses, 'loss')} besides that`} through ${lossesThrough.join(' or ')}`
}

const maxShown = 12

/** The lines of a report on what is special about the run. */
export function specialLines({ warnings = [], gaps = [], runtime, period }: Coverage): string[] {
  const rest = (count: number, what: string): string[] =>
    count > maxShown ? [`${counted(count - maxShown, `more ${what}`)}: see --json`] : []
  const shown = runtime && period ? gaps : []
  return [
    ...warnings
      .slice(0, maxShown)
      .map(one => `warning: ${'time' in one ? `at ${timeText(one.time)}, ` : ''}${one.text}`),
    ...rest(warnings.length, 'warning'),
    ...shown.slice(0, maxShown).map(gapLine),
    ...rest(shown.length, 'gap'),
    ...((runtime?.clockOffset ?? 0) >= 500
      ? ["the clocks differ: each time in this verdict is that of a node's own clock"]
      : []),
  ].map(line => `  ${line}`)
}

/** The lines of a report on the runtime and its environment. */
export function runtimeLines({ runtime, period, nodes }: Coverage): string[] {
  if (!runtime || !period) return []
  const { timers, saves, sends, agents, pauses, longestPause, earlyTimers, assumptions } = runtime
  const counts = Object.entries({ timer: timers, save: saves, send: sends, 'agent result': agents })
  const checked = counts.flatMap(([what, count]) => (count > 0 ? [counted(count, what)] : []))
  return [
    `from ${timeText(period.from)} until ${timeText(period.until)}`,
    ...(checked.length > 0 ? [`runtime: ${checked.join(', ')} checked`] : []),
    ...(nodes.length > 1 ? [networkLine(runtime), clockLine(runtime)] : []),
    `pauses: ${pauses === 0 ? 'none' : `${pauses}, of up to ${longestPause} ms`} (${assumptions.pauses})`,
    ...(earlyTimers === undefined
      ? []
      : [`timers that fired while a message was in flight: ${earlyTimers || 'none'} (${assumptions.earlyTimers})`]),
  ].map(line => `  ${line}`)
}

function networkLine({ messages, lost, duplicated, reordered, dropped, assumptions }: RuntimeSummary): string {
  const unsent = dropped > 0 ? `; ${dropped} never left their sender` : ''
  return `network: ${counted(messages, 'message')} arrived, ${lost} lost, ${duplicated} duplicated, ${reordered} reordered (${assumptions.network})${unsent}`
}

function clockLine({ clockOffset, drift, assumptions }: RuntimeSummary): string {
  const offset = clockOffset > 0 ? `at least ${clockOffset} ms apart` : 'no offset seen'
  const rate = drift
    ? `drift and changes of latency of up to ${drift.ms} ms in ${Math.round(drift.within / 1000)} s`
    : 'too few messages to measure drift'
  return `clocks: ${offset}, ${rate} (${assumptions.clocks})`
}

function gapLine({ node, from, until, why }: Gap): string {
  const bounds = [
    from === undefined ? '' : ` after ${timeText(from)}`,
    until === undefined ? '' : ` until ${timeText(until)}`,
  ]
  return `gap: node ${node}${bounds.join('')}: ${why}`
}
