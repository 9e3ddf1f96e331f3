import { expect, test, vi } from 'vitest'
import { moment } from './moment.ts'

test.each([
  ['2027-01-05T23:10:04.5Z', Date.UTC(2027, 0, 5, 23, 10, 4, 500)],
  ['2027-01-05 23:10 +0100', Date.UTC(2027, 0, 5, 22, 10)],
  ['2027-01-05 23:10', new Date(2027, 0, 5, 23, 10).getTime()],
  ['2027-01-05', new Date(2027, 0, 5).getTime()],
  ['@1500.5', 1500.5],
])('%s is a time', (text, ms) => expect(moment(text)).toBe(ms))

test('an age counts back from now', () => {
  const now = vi.spyOn(Date, 'now').mockReturnValue(1e9)
  const ages = ['90s', '1.5h', '2d'].map(text => 1e9 - moment(text))
  now.mockRestore()
  expect(ages).toEqual([90_000, 5_400_000, 172_800_000])
})

test.each(['', '12', '-1h', 'yesterday', '2027-02-30', '2027-13-01', '2027-01-05 25:00'])('"%s" is refused', text =>
  expect(() => moment(text)).toThrow('Expected an age'),
)
