import { expect, test } from 'vitest'
import { Clocks } from './clocks.ts'

const at = (clock, time) => ({ clock, time, wall: 0 })

/** The clock of b is an hour ahead, and a reaches it through an arbitrator. */
function clocks() {
  const made = new Clocks()
  made.note(at('a', 1000), at('arbitrator', 50))
  made.note(at('arbitrator', 60), at('b', 3_601_100))
  return made
}

test('messages order the readings of clocks that differ', () => {
  const after = clocks().after(at('a', 1000))
  expect(after(at('b', 3_601_200))).toBeGreaterThan(100)
  expect(after(at('b', 3_601_000))).toBeLessThan(0)
  expect(after(at('a', 1001))).toBe(1)
})

test('the uncertainty grows with the time since the last message, and covers clocks that are slewed apart', () => {
  const after = clocks().after(at('a', 101_000))
  expect(after(at('b', 3_601_100 + (100_000 * 13) / 11))).toBeLessThan(0)
  expect(after(at('b', 3_745_000))).toBeGreaterThan(0)
})

test('nothing is ordered against the direction of all messages', () => {
  expect(clocks().after(at('b', 0))(at('a', 1e9))).toBe(-Infinity)
})

test('no bound is carried across a time in which a clock stood still', () => {
  // Both clocks show the true time, until that of b stands still for 3 s at 10 s.
  const onA = time => ({ clock: 'a', time, wall: time })
  const onB = time => ({ clock: 'b', time: time > 10_000 ? time - 3000 : time, wall: time })
  const clocks = new Clocks()
  for (const time of [1000, 14_000]) {
    clocks.note(onA(time), onB(time))
    clocks.note(onB(time), onA(time))
  }
  expect(clocks.after(onA(9000))(onB(8900))).toBeLessThan(0)
  expect(clocks.after(onB(13_500))(onA(13_400))).toBeLessThan(0)
  expect(clocks.after(onA(14_000))(onB(14_100))).toBeGreaterThan(0)
})
