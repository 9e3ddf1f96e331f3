/* Compares the outages of a history with the true ones. */
import type { Period } from '../../../src/history/entries.ts'
import type { Account } from '../../../src/history/incidents.ts'
import { lengthOf, type Outage } from '../../../src/history/outages.ts'
import { union, without } from '../../../src/history/periods.ts'
import { type Service, servingOf } from '../../../src/history/services.ts'
import type { Serving } from './truth.ts'

/** A length is printed as one figure if its bounds differ by less. */
const toleranceMs = 1000
/** The clocks of the simulated machines run up to 1 % fast or slow. */
const drift = 0.01

export interface Comparison {
  readonly account: Account
  /** The true periods of a service, and the true time of a moment of the history. */
  readonly servingsOf: (service: Service) => readonly Serving[]
  readonly trueTime: (time: number) => number
}

const overlaps = (a: Period, b: Period): boolean => a.from < b.until && b.from < a.until
const total = (periods: readonly Period[]): number => periods.reduce((ms, one) => ms + one.until - one.from, 0)
const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`

/** Returns for each outage, whether stated or omitted, what is wrong with it. */
export function judgeOutages(comparison: Comparison): (string | undefined)[] {
  const { account } = comparison
  const services = account.services.filter(one => !one.isFenceDevice)
  return [
    ...account.outages.map(one => wrongLength(comparison, one)),
    ...services.flatMap(one => omissions(comparison, one)),
  ]
}

/** From its first service until the traces end. */
function downtimeOf({ account, servingsOf, trueTime }: Comparison, service: Service): Period[] {
  const up = union(servingsOf(service).filter(one => one.promoted || service.role !== 'promoted'))
  const until = trueTime(account.history.until)
  return without({ from: up[0]?.from ?? until, until }, up)
}

function wrongLength(comparison: Comparison, outage: Outage): string | undefined {
  const { trueTime } = comparison
  const stated = { from: trueTime(outage.from) - 1, until: trueTime(outage.until) + 1 }
  const down = union(outage.services.flatMap(one => downtimeOf(comparison, one))).filter(one => overlaps(one, stated))
  const [ms, { least, most }] = [total(down), lengthOf(outage)]
  const slack = toleranceMs + drift * ms
  if (ms >= least - slack && ms <= most + slack) return undefined
  const truth = down.map(one => `from ${seconds(one.from)} until ${seconds(one.until)}`).join(' and ')
  return `${outage.name} is said to be down for ${seconds(least)} to ${seconds(most)} from ${seconds(stated.from)} on, and was for ${seconds(ms)} ${truth}`
}

/** A true outage is omitted if the history has no outage there, and draws the service as running on a node that was heard. */
function omissions(comparison: Comparison, service: Service): string[] {
  const { account, trueTime } = comparison
  const inTruth = ({ from, until }: Period): Period => ({ from: trueTime(from), until: trueTime(until) })
  const stated = account.outages.filter(one => one.services.includes(service)).map(inTruth)
  const drawn = union(
    servingOf(service)
      .filter(one => !one.isUnknown)
      .map(inTruth),
  )
  return downtimeOf(comparison, service)
    .filter(down => !stated.some(one => overlaps(one, down)))
    .filter(down => total([down]) - total(without(down, drawn)) > toleranceMs + drift * total([down]))
    .map(
      down =>
        `${service.name} is drawn as running, and was down from ${seconds(down.from)} until ${seconds(down.until)}`,
    )
}
