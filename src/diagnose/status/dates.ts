import { millisecondsOf } from '../../formats/log-times.ts'

const clock = String.raw`(?<clock>\d\d:\d\d:\d\d)(?: (?<half>[AP]M))?`
/** The forms of the cluster's tools, and of `date` in the locales C and English, and with `-I`. A time zone is ignored. */
const forms = [
  String.raw`\S+ (?<month>\S+) (?<day>\d\d?) ${clock}(?: [\w+-]{2,5})?? (?<year>\d{4})\b`,
  String.raw`\S+ (?<day>\d\d?) (?<month>\S+) (?<year>\d{4}) ${clock}`,
].map(form => new RegExp(`^${form}`))
const halfDay = 12 * 3_600_000

/** Returns the milliseconds of the date with which a text begins, by the local clock. */
export function dateIn(text: string): number | undefined {
  const [iso] = /^\d{4}-\d\d-\d\dT[\d:]{8}(?=[+-][\d:]{4,5}$)/.exec(text) ?? []
  if (iso) return millisecondsOf(iso)
  const { month, day, clock = '', half, year } = forms.map(form => form.exec(text)?.groups).find(Boolean) ?? {}
  const at = millisecondsOf(`${month} ${day} ${clock}`)
  const shift = half ? Number(half === 'PM') - Number(clock.startsWith('12')) : 0
  return at === undefined ? undefined : new Date(at).setUTCFullYear(Number(year)) + shift * halfDay
}
