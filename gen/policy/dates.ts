// Written by `npm run gen` from spec/policy/dates.mu. Do not edit.

import { keysOf, only, pairs, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'

/**
 * Date expressions ("Date/Time Expressions" in Pacemaker Explained): whether one holds at a given time, and when that can next change.
 */

const file = 'spec/policy/dates.mu'
const { div, int, itemAt, max, mod, range } = partialOps(file)

/** A reading of a clock: seconds since 1970, and the seconds by which its time zone is ahead of UTC. */
export type LocalTime = Rec & { readonly utc: number; readonly offset: number }

/**
 * A point in time, in seconds since 1970. If it was written without a zone, it is `local`: `seconds` then counts in local time.
 */
export type Instant = Rec & { readonly seconds: number; readonly local: boolean }

/** The attributes of a `date_spec`. Weekdays count from Monday, and weeks and their years are those of ISO 8601. */
export type CalendarUnit =
  | 'Seconds'
  | 'Minutes'
  | 'Hours'
  | 'MonthDays'
  | 'Months'
  | 'Years'
  | 'WeekDays'
  | 'YearDays'
  | 'Weeks'
  | 'WeekYears'

/** A range that includes its bounds. `None` leaves it open. */
export type Bounds = Rec & { readonly least: number | null; readonly most: number | null }

/** `Period` is `gt`, `lt` or `in_range`; it includes `since`, but not `until`. `Recurrence` is a `date_spec`. */
export type DateExpression =
  | Rec & { readonly kind: 'Period'; readonly since: Instant | null; readonly until: Instant | null }
  | Rec & { readonly kind: 'Recurrence'; readonly units: SortedMap<CalendarUnit, Bounds> }

export const LocalTimeShape: RecordShape = {
  kind: 'record',
  name: 'LocalTime',
  tag: false,
  fields: [{ name: 'utc', shape: { kind: 'int' } }, { name: 'offset', shape: { kind: 'int' } }],
}

export const InstantShape: RecordShape = {
  kind: 'record',
  name: 'Instant',
  tag: false,
  fields: [{ name: 'seconds', shape: { kind: 'int' } }, { name: 'local', shape: { kind: 'bool' } }],
}

export const CalendarUnitShape: EnumShape = {
  kind: 'enum',
  name: 'CalendarUnit',
  cases: [
    { name: 'Seconds', fields: [] },
    { name: 'Minutes', fields: [] },
    { name: 'Hours', fields: [] },
    { name: 'MonthDays', fields: [] },
    { name: 'Months', fields: [] },
    { name: 'Years', fields: [] },
    { name: 'WeekDays', fields: [] },
    { name: 'YearDays', fields: [] },
    { name: 'Weeks', fields: [] },
    { name: 'WeekYears', fields: [] },
  ],
}

export const BoundsShape: RecordShape = {
  kind: 'record',
  name: 'Bounds',
  tag: false,
  fields: [
    { name: 'least', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'most', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const DateExpressionShape: EnumShape = {
  kind: 'enum',
  name: 'DateExpression',
  cases: [
    {
      name: 'Period',
      fields: [
        { name: 'since', shape: { kind: 'option', of: InstantShape } },
        { name: 'until', shape: { kind: 'option', of: InstantShape } },
      ],
    },
    {
      name: 'Recurrence',
      fields: [{ name: 'units', shape: { kind: 'map', key: CalendarUnitShape, of: BoundsShape } }],
    },
  ],
}

export const secondsPerDay: number = 86400

export function holdsAt(expression: DateExpression, time: LocalTime): boolean {
  if (expression.kind === 'Period') {
    const { since, until } = expression
    return (utcOf(since, time) ?? time.utc) <= time.utc &&
      time.utc < (utcOf(until, time) ?? int(time.utc + 1, '21:107'))
  }
  const { units } = expression
  return pairs(units).every(
    ([unit, bounds]) => isWithin(valueOfUnit(unit, int(time.utc + time.offset, '22:81')), bounds)
  )
}

/** The next times, in UTC, at which the expression may change, if the zone's offset stays the same. */
export function nextChanges(expression: DateExpression, time: LocalTime): SortedSet<number> {
  if (expression.kind === 'Period') {
    const { since, until } = expression
    return only(setOf<number>([utcOf(since, time) ?? time.utc, utcOf(until, time) ?? time.utc]), t => t > time.utc)
  }
  const { units } = expression
  return setOf<number>(
    keysOf(units).items.map(
      unit => int(
        int(time.utc + stepOf(unit), '29:26') - mod(int(time.utc + time.offset, '29:53'), stepOf(unit), '29:52'),
        '29:26',
      )
    ),
  )
}

export function utcOf(instant: Instant | null, time: LocalTime): number | null {
  if (instant !== null) return instant.local ? int(instant.seconds - time.offset, '33:43') : instant.seconds
  return null
}

export function isWithin(value: number, bounds: Bounds): boolean {
  return (bounds.least ?? value) <= value && value <= (bounds.most ?? value)
}

/** A unit's value changes only at multiples of this many seconds. */
export function stepOf(unit: CalendarUnit): number {
  if (unit === 'Seconds') return 1
  if (unit === 'Minutes') return 60
  if (unit === 'Hours') return 3600
  return secondsPerDay
}

/** `local` is in seconds since 1970. A week belongs to the year that has its Thursday. */
export function valueOfUnit(unit: CalendarUnit, local: number): number {
  const day = div(local, secondsPerDay, '49:13')
  const weekday = mod(int(day + 3, '50:18'), 7, '50:17') + 1
  const thursday = int(int(day + 4, '51:18') - weekday, '51:18')
  if (unit === 'Seconds') return mod(local, 60, '53:16')
  if (unit === 'Minutes') return mod(div(local, 60, '54:16'), 60, '54:16')
  if (unit === 'Hours') return mod(div(local, 3600, '55:14'), 24, '55:14')
  if (unit === 'MonthDays') return int(int(day - firstDayOf(yearOf(day), monthOf(day)), '56:18') + 1, '56:18')
  if (unit === 'Months') return monthOf(day)
  if (unit === 'Years') return yearOf(day)
  if (unit === 'WeekDays') return weekday
  if (unit === 'YearDays') return int(int(day - firstDayOf(yearOf(day), 1), '60:17') + 1, '60:17')
  if (unit === 'Weeks') return int(
    div(int(thursday - firstDayOf(yearOf(thursday), 1), '61:15'), 7, '61:14') + 1,
    '61:14',
  )
  return yearOf(thursday)
}

/** The first day of a month of the Gregorian calendar, in days since 1970. */
export function firstDayOf(year: number, month: number): number {
  const last2: number = month > 2 ? year : int(year - 1, '68:42')
  const leapDays = int(
    int(int(div(last2, 4, '69:18') - div(last2, 100, '69:31'), '69:18') + div(last2, 400, '69:46'), '69:18') - 477,
    '69:18',
  )
  return int(
    int(int(365 * int(year - 1970, '70:17'), '70:10') + leapDays, '70:10') +
      itemAt(List.of<number>(0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334), int(month - 1, '70:100'), '70:44'),
    '70:10',
  )
}

/** 400 years have 146,097 days, so the estimate is off by at most one year. */
export function yearOf(day: number): number {
  const estimate = int(1970 + div(int(400 * day, '75:26'), 146097, '75:26'), '75:18')
  return max(
    new List<number>(
      List.of<number>(int(estimate - 1, '76:33'), estimate, int(estimate + 1, '76:57')).items.filter(
        year => firstDayOf(year, 1) <= day
      ),
    ),
    '76:10',
  )
}

export function monthOf(day: number): number {
  return size(new List<number>(range(1, 12, '79:54').items.filter(month => firstDayOf(yearOf(day), month) <= day)))
}
