import { InvalidArgumentError } from 'commander'

const units: Readonly<Record<string, number>> = { s: 1000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000 }

/** Reads an age such as `12h`, a date and time, or `@` and milliseconds as a trace has them. A time without a zone is local. */
export function moment(text: string): number {
  const [, count, unit = ''] = /^(\d+(?:\.\d+)?) ?(s|m|min|h|d)(?: ago)?$/.exec(text) ?? []
  if (count !== undefined) return Date.now() - Number(count) * (units[unit] as number)
  if (/^@\d+(?:\.\d+)?$/.test(text)) return Number(text.slice(1))
  const [, day, time = '00:00', zone = ''] =
    /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|[+-]\d\d:?\d\d)?)?$/.exec(text) ?? []
  const ms = Date.parse(`${day}T${time}${zone}`)
  // `Date` would turn 30 February into a day of March.
  if (day !== undefined && !Number.isNaN(ms) && new Date(day).toISOString().startsWith(day)) return ms
  throw new InvalidArgumentError('Expected an age such as 30m, 12h or 2d, or a time such as "2027-01-05 23:10".')
}
