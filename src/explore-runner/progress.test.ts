import { expect, test } from 'vitest'
import { progressLine } from './progress.ts'

function linesIn(seconds: number, isTTY: boolean, more = {}): string[] {
  const lines: string[] = []
  let now = 0
  const print = progressLine(
    'M',
    0,
    { isTTY, columns: 80, write: text => lines.push(String(text)) > 0 },
    () => now,
    () => 70 * 2 ** 20,
  )
  const growing = () => [{ what: 'Beacon.round', measure: 'value', reached: 1200 } as const]
  for (; now <= seconds * 1000; now += 100)
    print({ depth: 9, distinct: 5000, generated: 9000, frontier: 7, bytes: 0, growing, ...more })
  return lines
}

test('a log gets lines at increasing intervals, which name the variables with a new maximum', () => {
  const lines = linesIn(200, false)
  expect(lines.map(line => Number.parseInt(line, 10))).toEqual([5, 10, 20, 40, 80, 140, 200])
  expect(lines[0]).toBe(
    '5 s: M: depth 9, 5,000 distinct, new maximum: Beacon.round (reached 1,200), 1,000 distinct/s, frontier 7, 70 MB\n',
  )
  expect(lines[1]).not.toContain('new maximum')
})

test('a later phase is named, with its own progress', () => {
  const [line] = linesIn(5, false, { phase: { name: 'liveness, building the graph', states: 1200, bytes: 0 } })
  expect(line).toBe('5 s: M: liveness, building the graph, 1,200 of 5,000 states, 70 MB\n')
})

test('a terminal gets one line that fits, and none from a short search', () => {
  expect(linesIn(1, true)).toEqual([])
  expect(linesIn(2, true)[0]?.replace('\r\x1b[K', '')).toHaveLength(79)
})

test('growth is measured rarely if measuring it is slow', () => {
  let [now, asked] = [0, 0]
  const print = progressLine('M', 0, { isTTY: true, columns: 80, write: () => true }, () => now)
  const growing = () => {
    asked++
    now += 200
    return []
  }
  for (; now <= 30_000; now += 100) print({ depth: 9, distinct: 5000, generated: 9000, frontier: 7, bytes: 0, growing })
  expect(asked).toBe(3)
})
