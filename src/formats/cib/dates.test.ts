import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { holdsAt, nextChanges, valueOfUnit } from '../../../gen/policy/dates.ts'
import { rec } from '../../core/value.ts'
import { afterDuration, printInstant, readDate, readDuration, readInstant } from './dates.ts'
import { element } from './verbatim.ts'

const at = (text: string, offset = 0) => rec({ utc: readInstant(text) as number, offset })
const date = (attributes: Record<string, string>, child?: [string, Record<string, string>]) =>
  readDate(element('date_expression', attributes, child ? [element(...child)] : []))
const spec = (ranges: Record<string, string>) => date({ operation: 'date_spec' }, ['date_spec', ranges])
const holds = (expression: ReturnType<typeof date>, ...times: string[]) =>
  times.map(time => expression && holdsAt(expression, at(time)))

test("the spec's calendar agrees with JavaScript's", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: -3e9, max: 2.5e11 }), seconds => {
      const js = new Date(seconds * 1000)
      const units = ['Years', 'Months', 'MonthDays', 'Hours', 'Minutes', 'Seconds', 'WeekDays'] as const
      const fields = js.toISOString().split(/\D/).slice(0, 6).map(Number)
      expect(units.map(unit => valueOfUnit(unit, seconds))).toEqual([...fields, js.getUTCDay() || 7])
      // The other two forms of ISO 8601 name the same day.
      const part = (unit: Parameters<typeof valueOfUnit>[0], digits: number) =>
        String(valueOfUnit(unit, seconds)).padStart(digits, '0')
      const forms = [
        `${part('Years', 4)}-${part('YearDays', 3)}`,
        `${part('WeekYears', 4)}-W${part('Weeks', 2)}-${part('WeekDays', 1)}`,
      ]
      expect(forms.map(readInstant)).toEqual(forms.map(() => Math.floor(seconds / 86_400) * 86_400))
    }),
  )
})

test('the days around a new year and a leap day have the right week and month', () => {
  const days = ['2021-01-03', '2024-12-30', '2024-02-29', '2100-03-01', '2000-12-31']
  const units = ['WeekYears', 'Weeks', 'Months', 'YearDays'] as const
  expect(days.map(day => units.map(unit => valueOfUnit(unit, at(day).utc)).join(' '))).toEqual([
    '2020 53 1 3',
    '2025 1 12 365',
    '2024 9 2 60',
    '2100 9 3 60',
    '2000 52 12 366',
  ])
})

test('gt and lt exclude their date, and in_range includes both', () => {
  const [start, end] = ['2030-05-01 10:00:00', '2030-05-01 10:00:01']
  const times = ['2030-05-01 09:59:59', start, end, '2030-05-01 10:00:02']
  expect(holds(date({ operation: 'gt', start }), ...times)).toEqual([false, false, true, true])
  expect(holds(date({ operation: 'lt', end }), ...times)).toEqual([true, true, false, false])
  expect(holds(date({ operation: 'in_range', start, end }), ...times)).toEqual([false, true, true, false])
  expect(holds(date({ start }, ['duration', { seconds: '1' }]), ...times)).toEqual([false, true, true, false])
  expect([date({ operation: 'gt', end }), date({ operation: 'in_range' })]).toEqual([undefined, undefined])
})

test('a date without a zone and a date_spec are in local time', () => {
  const morningInIndia = at('2030-05-01 04:00', 19_800)
  const expressions = [
    date({ operation: 'gt', start: '2030-05-01 09:00' }),
    date({ operation: 'gt', start: '2030-05-01 09:00Z' }),
    date({ operation: 'gt', start: '2030-05-01 09:00 +05:30' }),
    spec({ hours: '9-16', weekdays: '-5' }),
    spec({ hours: '4' }),
  ]
  expect(expressions.map(one => one && holdsAt(one, morningInIndia))).toEqual([true, false, true, true, false])
})

test('no expression changes before its next change', async () => {
  const expressions = [
    spec({ minutes: '10-19' }),
    spec({ hours: '9-16', weekdays: '1-5' }),
    spec({ monthdays: '2' }),
    date({ start: '2030-05-01 10:00', end: '2030-05-02 10:00Z' }),
  ]
  const times = fc.tuple(fc.integer({ min: 0, max: 400_000 }), fc.constantFrom(0, 19_800, -12_600), fc.nat())
  await fc.assert(
    fc.property(fc.constantFrom(...expressions), times, (expression, [after, offset, pick]) => {
      const utc = at('2030-04-30').utc + after
      const next = Math.min(utc + 500_000, ...nextChanges(expression as never, rec({ utc, offset })).items)
      const truths = [utc, utc + (pick % (next - utc)), next - 1].map(one =>
        holdsAt(expression as never, rec({ utc: one, offset })),
      )
      expect([next > utc, new Set(truths).size]).toEqual([true, 1])
    }),
  )
})

test('a duration counts calendar months', () => {
  const after = (text: string) => {
    const duration = readDuration(text)
    return duration && printInstant(afterDuration(at('2030-01-31').utc, duration))
  }
  expect(['P1M', 'PT90M', 'P1Y1W1DT1H1M1S'].map(after)).toEqual([
    '2030-02-28 00:00:00Z',
    '2030-01-31 01:30:00Z',
    '2031-02-08 01:01:01Z',
  ])
  for (const text of ['', 'P', 'PT', '5m', '300', 'P1', 'PT1.5S', 'P-1D']) expect(after(text)).toBeUndefined()
})

test('any text is a date expression that can be evaluated, or none', async () => {
  const word = fc.oneof(fc.string(), fc.stringMatching(/^-?\d{1,22}(-\d{0,12})?$/), fc.constant('2030-05-01'))
  await fc.assert(
    fc.property(fc.constantFrom('gt', 'lt', 'in_range', 'date_spec'), word, word, (operation, start, more) => {
      const inner = element(operation === 'date_spec' ? operation : 'duration', { years: more, hours: more })
      const expression = readDate(element('date_expression', { operation, start }, [inner]))
      expect([true, false, undefined]).toContain(expression && holdsAt(expression, at('2030-05-01')))
    }),
  )
})
