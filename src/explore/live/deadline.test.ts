import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { explore } from '../search/search.ts'
import { closedOf } from '../testing/closed-of.ts'
import { courier } from '../testing/courier.ts'
import { violationsAlong } from '../walk/judge-path.ts'
import { lateRun } from './deadline.ts'

const answered = limit => `leadsTo answered: 1.waiting ~> not 1.waiting within ${limit}`
const lossy = 'links datagram, lossy <= 1, delay 0s .. 1s'
const report = (...given) => explore(closedOf(courier(...given), 'Timed'))

test.each([
  ['2s', '', 'holds'],
  ['1999ms', '', 'violated'],
  ['4s', lossy, 'holds'],
  ['3s', lossy, 'violated'],
  ['1.config.patience * 2', lossy, 'holds'],
])('an answer within %s, in the world "%s", %s', (limit, world, verdict) => {
  expect(report(answered(limit), world).verdict).toBe(verdict)
})

test('the counterexample says since when the goal is due, and a replay of it fails too', () => {
  const model = closedOf(
    courier('leadsTo answered for n in nodes: n.waiting ~> not n.waiting within 3s', lossy),
    'Timed',
  )
  const [finding] = explore(model).findings
  expect(finding).toMatchObject({ property: 'answered', instance: 'n = 1' })
  expect(finding.text).toMatch(/due for 3000 ms from step 1, and the last step exceeds that time$/)
  expect(violationsAlong(model, finding.path).violations).toMatchObject([{ property: 'answered' }])
})

test('a goal is missed in a state in which nothing is left to happen', () => {
  expect(report(answered('1h'), lossy, false).findings[0].text).toMatch(/now any time may pass without it$/)
})

test('the time of a pause does not count', () => {
  expect(
    report(
      `${answered('2s')}  within few: size(inFlight(Ping)) + size(inFlight(Pong)) <= 2  assume within few`,
      'pauses <= 1',
    ).verdict,
  ).toBe('holds')
})

test('without clocks, the search says that it has checked only the goal', () => {
  const untimed = report(answered('1ms'), 'links soup  clocks untimed  timers early <= 0')
  expect(untimed).toMatchObject({ verdict: 'holds', assumed: [expect.stringContaining('answered meets its deadline')] })
})

test('a late run is found if, and as early as, following all paths finds one', async () => {
  const size = 4
  const each = one => fc.array(one, { minLength: size, maxLength: size })
  const edge = fc.record({ to: fc.nat(size - 1), isTick: fc.boolean() })
  const drawn = fc.record({
    edges: each(fc.array(edge, { maxLength: 2 })),
    p: each(fc.boolean()),
    q: each(fc.boolean()),
    limits: each(fc.nat(2)),
  })
  await fc.assert(
    fc.property(drawn, ({ edges, p, q, limits }) => {
      const all = edges.flat()
      const first = Int32Array.from({ length: size + 1 }, (_, i) => edges.slice(0, i).flat().length)
      const graph = { size, first, target: Int32Array.from(all, one => one.to) }
      const time = { tick: 1, hasRoot: false, isTick: i => all[i].isTick, idles: () => false }
      const run = lateRun(graph, time, { condition: s => p[s], goal: s => q[s], within: s => limits[s] })
      const enter = (state, left) => [state, q[state] ? null : (left ?? (p[state] ? limits[state] : null))]
      let [level, shortest] = [[enter(0, null)], undefined]
      for (let steps = 1; steps <= 4 * size + 1 && shortest === undefined; steps++) {
        const moves = level.flatMap(([state, left]) =>
          edges[state].map(one => [one.to, left === null ? null : left - Number(one.isTick)]),
        )
        if (moves.some(([, left]) => left < 0)) shortest = steps
        level = [...new Map(moves.map(one => [String(one), enter(...one)])).values()]
      }
      expect(run?.edges.length).toBe(shortest)
    }),
    { numRuns: 2000 },
  )
})
