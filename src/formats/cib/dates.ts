import type { DateExpression, Instant } from '../../../gen/policy/dates.ts'
import { mapOf, rec } from '../../core/value.ts'
import { childrenOf, type Element } from './xml.ts'

const dayMs = 86_400_000
/** The last group is the zone. */
const instantPattern =
  /^(\d{4})-?(?:W(\d\d)-?(\d)|(\d\d)-?(\d\d)|(\d{3}))(?:[T ](\d\d):?(\d\d)?(?::?(\d\d))?)?\s*(Z|[+-]\d\d:?\d\d)?$/

/**
 * A date and time of ISO 8601, in seconds since 1970: `2005-020T12:30`, `2014-05-07 00:28:00Z`, `2009-W53-7`. Without a zone it is taken
 * as UTC.
 */
export function readInstant(text: string): number | undefined {
  const found = instantPattern.exec(text.trim())
  if (!found) return undefined
  const [, year, week, weekday, month, day, ordinal, hour, minute, second, zone] = found
  const at = (part: string | undefined) => Number(part ?? 0)
  const start = Date.UTC(at(year), 0, 1)
  const date = ordinal
    ? start + (at(ordinal) - 1) * dayMs
    : week
      ? firstMonday(at(year)) + ((at(week) - 1) * 7 + at(weekday) - 1) * dayMs
      : Date.UTC(at(year), at(month) - 1, at(day))
  const offset = zone && zone !== 'Z' ? Number(`${zone[0]}1`) * (at(zone.slice(1, 3)) * 60 + at(zone.slice(-2))) : 0
  return date / 1000 + (at(hour) * 60 + at(minute) - offset) * 60 + at(second)
}

/** Week 1 is the one with the fourth of January. */
function firstMonday(year: number): number {
  const fourth = Date.UTC(year, 0, 4)
  return fourth - ((new Date(fourth).getUTCDay() + 6) % 7) * dayMs
}

/** Parses a `date_expression`. As in Pacemaker, an invalid date counts as absent; undefined if a required one is. */
export function readDate(element: Element): DateExpression | undefined {
  const { operation } = element.attributes
  if (operation === 'date_spec') {
    const { attributes = {} } = childrenOf(element, 'date_spec')[0] ?? {}
    const ranges = Object.entries(units).flatMap(([name, unit]) => {
      const bounds = readBounds(attributes[name] ?? '')
      return bounds ? [[unit, rec(bounds)] as const] : []
    })
    return rec({ kind: 'Recurrence', units: mapOf(ranges) }) as DateExpression
  }
  const start = instantOf(element.attributes.start)
  const duration = childrenOf(element, 'duration')[0]
  const end =
    instantOf(element.attributes.end) ??
    (start && duration && { ...start, seconds: afterDuration(start.seconds, duration.attributes) })
  if (operation === 'gt') return period(plusOne(start), undefined)
  return operation === 'lt' ? period(undefined, end) : period(start, plusOne(end))
}

type Bound = Pick<Instant, 'seconds' | 'local'> | undefined

function instantOf(text: string | undefined): Bound {
  const seconds = readInstant(text ?? '')
  return seconds === undefined
    ? undefined
    : { seconds, local: instantPattern.exec(text?.trim() ?? '')?.at(-1) === undefined }
}

function plusOne(bound: Bound): Bound {
  return bound && { ...bound, seconds: bound.seconds + 1 }
}

/** A duration may lead beyond the range of dates, which leaves the period open. */
function period(...bounds: readonly [Bound, Bound]): DateExpression | undefined {
  const [since = null, until = null] = bounds.map(one => (one && isTime(one.seconds) ? rec(one) : null))
  return since || until ? (rec({ kind: 'Period', since, until }) as DateExpression) : undefined
}

/** Whether these seconds since 1970 are within the range of dates. */
export function isTime(seconds: number): boolean {
  return Number.isInteger(seconds) && Math.abs(seconds) <= 8.64e12
}

const units = {
  seconds: 'Seconds',
  minutes: 'Minutes',
  hours: 'Hours',
  monthdays: 'MonthDays',
  months: 'Months',
  years: 'Years',
  weekdays: 'WeekDays',
  yeardays: 'YearDays',
  weeks: 'Weeks',
  weekyears: 'WeekYears',
} as const

/** Parses an attribute of a `date_spec`: a number, or a range that may lack one bound. */
export function readBounds(text: string): { readonly least: number | null; readonly most: number | null } | undefined {
  const [, low = '', dash, high = ''] = /^(\d{0,9})(?:(-)(\d{0,9}))?$/.exec(text.trim()) ?? []
  if (low === '' && high === '') return undefined
  const [least = null, most = null] = [low, dash ? high : low].map(one => (one === '' ? null : Number(one)))
  return { least, most }
}

/** The attributes of a `duration`. */
export type Duration = Readonly<Record<string, string | undefined>>

/** Parses a duration of ISO 8601, such as `PT5M` or `P1DT12H`. */
export function readDuration(text: string): Duration | undefined {
  const part = (name: string, letter: string): string => `(?:(?<${name}>\\d{1,9})${letter})?`
  const date = part('years', 'Y') + part('months', 'M') + part('weeks', 'W') + part('days', 'D')
  const time = part('hours', 'H') + part('minutes', 'M') + part('seconds', 'S')
  return new RegExp(`^P(?=.*\\d)${date}(?:T${time})?$`).exec(text)?.groups
}

/** Adds a duration. Months are calendar months: one month after 31 January is the last day of February. */
export function afterDuration(start: number, duration: Duration): number {
  const amount = (name: string) => Number.parseInt(duration[name] ?? '', 10) || 0
  const date = new Date(start * 1000)
  const day = date.getUTCDate()
  date.setUTCMonth(date.getUTCMonth() + 12 * amount('years') + amount('months'))
  if (date.getUTCDate() !== day) date.setUTCDate(0)
  const sizes = { weeks: 604_800, days: 86_400, hours: 3_600, minutes: 60, seconds: 1 }
  return Object.entries(sizes).reduce((sum, [name, size]) => sum + amount(name) * size, date.getTime() / 1000)
}

/** Prints a time as Pacemaker's tools do: `2031-05-07 00:28:00Z`. */
export function printInstant(seconds: number): string {
  return new Date(seconds * 1000).toISOString().replace('T', ' ').replace('.000', '')
}
