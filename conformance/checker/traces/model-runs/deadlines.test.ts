import { describe, expect, test } from 'vitest'
import { courier } from '../../../../src/explore/testing/courier.ts'
import { judged, line, specsOf } from '../testing/runs.ts'
import { RunClock } from './run-clock.ts'

const answered = 'leadsTo answered for n in nodes: n.waiting ~> not n.waiting within 1s'
const check = async (lines, ...given) => judged([lines], { ...(await specsOf(courier(...given))), model: 'Timed' })
const at = (time, ...lines) => lines.map(one => ({ ...one, time }))
const started = at(1, line(1, 'start'), line(2, 'start'))
const asked = at(100, line(1, 'signal', 'Ask'), line(1, 'send', 'Ping', { to: 2 }))
const answer = time => [
  ...at(200, line(2, 'receive', 'Ping', { from: 1 }), line(2, 'send', 'Pong', { to: 1 })),
  ...at(time, line(1, 'receive', 'Pong', { from: 2 })),
]
const outcomesOf = ({ outcomes }) => outcomes.map(one => one.outcome)

describe('a deadline', () => {
  test('that is met is accepted, and one that is missed names the goal and its beginning', async () => {
    expect(outcomesOf(await check([...started, ...asked, ...answer(1100)], answered))).toEqual(['met'])
    const { rejection } = await check([...started, ...asked, ...answer(1200)], answered)
    expect(rejection).toMatchObject({ line: 7, node: 1 })
    expect(rejection.why).toBe(
      'answered misses its deadline: the goal for n = 1 has been due since 100 ms (a:3), and was not met within 1000 ms',
    )
  })

  test('is missed by a run that goes on without the goal, and open in one that ends in time', async () => {
    const ended = time => check([...started, ...asked, ...at(time, line(2, 'stop'))], answered)
    expect(outcomesOf(await ended(900))).toEqual(['open'])
    expect(outcomesOf(await ended(1500))).toEqual(['violated'])
  })

  test('is not checked without times, and is in doubt if a pause may be missing from the trace', async () => {
    const late = [...started, ...asked, ...answer(1200)]
    expect(
      outcomesOf(
        await check(
          late.map(({ time, ...one }) => one),
          answered,
        ),
      ),
    ).toEqual(['not judged'])
    expect((await check(late, answered, 'pauses <= 1')).reasons).toEqual([expect.stringContaining('permits pauses')])
  })

  test('is in doubt if it is missed only while a silent node counts as up', async () => {
    const released = 'leadsTo answered: 1.waiting ~> not 1.waiting or not 2.up within 1s'
    const lines = [...started, ...asked, ...at(1900, line(1, 'stop'))]
    expect((await check(lines, released, 'crashes <= 1')).reasons).toEqual([
      expect.stringContaining('not with node 2 down'),
    ])
    expect(outcomesOf(await check(lines, released))).toEqual(['violated'])
  })

  test('does not count the recorded pauses, which may overlap', () => {
    const steps = [{ time: 0 }, { time: 50, paused: 30 }, { time: 60, paused: 20 }, { time: 100, paused: 10 }]
    const clock = RunClock.of({ by: 'times', steps })
    expect([10, 30, 60, 80, 100].map(time => clock.at(time))).toEqual([10, 20, 20, 40, 50])
  })
})

describe('a node whose timer is long overdue', () => {
  const goesOn = time => [
    ...started,
    ...asked,
    ...at(time, line(2, 'signal', 'Ask'), line(2, 'send', 'Ping', { to: 2 })),
  ]
  const all = `always allUp: forall n in nodes: n.up
    sometimes gone: not 1.up
    always eventually served: 1.up
    eventually always stays: 1.up`

  test('is down for every kind of property', async () => {
    expect(outcomesOf(await check(goesOn(6000), all, 'crashes <= 1'))).toEqual(['violated', 'seen', 'open', 'open'])
    expect(outcomesOf(await check(goesOn(2200), all, 'crashes <= 1'))).toEqual(['held', 'not seen', 'met', 'met'])
  })

  test('leaves an invariant undetermined if the model has no crashes', async () => {
    expect((await check(goesOn(6000), all)).reasons).toEqual([expect.stringContaining('Timed has no crashes')])
  })

  test('may have crashed as late as that timer allows', async () => {
    const noticed = 'leadsTo noticed: not 1.up ~> 2.waiting within 2s'
    expect(outcomesOf(await check(goesOn(4000), noticed, 'crashes <= 1'))).toEqual(['met'])
    expect(outcomesOf(await check(goesOn(4200), noticed, 'crashes <= 1'))).toEqual(['violated'])
  })
})

test('a refinement is listed as not checked', async () => {
  expect(outcomesOf(await check(started, 'refines same: M { 1.waiting as 1.waiting }'))).toEqual(['not judged'])
})
