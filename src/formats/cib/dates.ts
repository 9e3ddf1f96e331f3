import { childrenOf, type Element } from './xml.ts'

const dayMs = 86_400_000

/**
 * A date and time of ISO 8601, in seconds since 1970: `2005-020T12:30`, `2014-05-07 00:28:00Z`, `2009-W53-7`. Without a zone it is taken
 * as UTC.
 */
export function readInstant(text: string): number | undefined {
  const found =
    /^(\d{4})-?(?:W(\d\d)-?(\d)|(\d\d)-?(\d\d)|(\d{3}))(?:[T ](\d\d):?(\d\d)?(?::?(\d\d))?)?\s*(Z|[+-]\d\d:?\d\d)?$/.exec(
      text.trim(),
    )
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

/** Whether a `date_expression` holds at an instant. */
export function readDate(element: Element, now: number): boolean {
  const { start, end, operation } = element.attributes
  const from = start === undefined ? undefined : readInstant(start)
  const duration = childrenOf(element, 'duration')[0]
  const until =
    end === undefined ? (duration && from !== undefined ? after(from, duration) : undefined) : readInstant(end)
  if (operation === 'gt') return from !== undefined && now > from
  if (operation === 'lt') return until !== undefined && now < until
  if (operation === 'date_spec') return childrenOf(element, 'date_spec').every(spec => fits(spec, now))
  return (from === undefined || now >= from) && (until === undefined || now <= until)
}

/** Adds a duration. Months are calendar months: one month after 31 January is the last day of February. */
function after(start: number, { attributes }: Element): number {
  const amount = (name: string) => Number(attributes[name] ?? 0)
  const date = new Date(start * 1000)
  const day = date.getUTCDate()
  date.setUTCMonth(date.getUTCMonth() + 12 * amount('years') + amount('months'))
  if (date.getUTCDate() !== day) date.setUTCDate(0)
  const sizes = { weeks: 604_800, days: 86_400, hours: 3_600, minutes: 60, seconds: 1 }
  return Object.entries(sizes).reduce((sum, [name, size]) => sum + amount(name) * size, date.getTime() / 1000)
}

/** Each part of a `date_spec` is a number or a range. */
function fits({ attributes }: Element, now: number): boolean {
  const date = new Date(now * 1000)
  const year = date.getUTCFullYear()
  const day = (date.getUTCDay() + 6) % 7
  const parts: Readonly<Record<string, number>> = {
    seconds: date.getUTCSeconds(),
    minutes: date.getUTCMinutes(),
    hours: date.getUTCHours(),
    monthdays: date.getUTCDate(),
    months: date.getUTCMonth() + 1,
    years: year,
    weekdays: day + 1,
    yeardays: Math.floor((date.getTime() - Date.UTC(year, 0, 1)) / dayMs) + 1,
    ...weekOf(date, day),
  }
  return Object.entries(attributes).every(([name, range]) => {
    const value = parts[name]
    if (value === undefined) return true
    const [low, high] = range.split('-')
    return range.includes('-')
      ? (low === '' || value >= Number(low)) && (high === '' || value <= Number(high))
      : value === Number(range)
  })
}

/** By ISO 8601 a week belongs to the year that its Thursday is in. */
function weekOf(date: Date, day: number): { weeks: number; weekyears: number } {
  const thursday = date.getTime() + (3 - day) * dayMs
  const weekyears = new Date(thursday).getUTCFullYear()
  return { weekyears, weeks: Math.floor((thursday - firstMonday(weekyears)) / (7 * dayMs)) + 1 }
}
