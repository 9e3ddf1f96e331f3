import { expect, test } from 'vitest'
import { stampClock } from './codec-clock.ts'

const hour = 3_600_000

function world() {
  const time = { now: 0 }
  const member = () => {
    const system = { offset: 1000 * hour }
    return { system, ...stampClock({ now: () => time.now, wall: () => time.now + system.offset }, 600) }
  }
  type Member = ReturnType<typeof member>
  const reaches = (from: Member, to: Member): boolean => to.accepts(Math.floor(from.time() / 1000))
  return { time, member, talk: (a: Member, b: Member) => reaches(a, b) && reaches(b, a) }
}

test.each([hour, -hour])('members accept each other after a clock step of %d ms, for days', step => {
  const { time, member, talk } = world()
  const [a, b] = [member(), member()]
  expect(talk(a, b)).toBe(true)
  a.system.offset += step
  for (; time.now < 100 * hour; time.now += hour) expect(talk(a, b) && talk(a, member())).toBe(true)
})

test('a member that started with a wrong clock is accepted once that is corrected', () => {
  const { member, talk } = world()
  const [a, b] = [member(), member()]
  a.system.offset -= hour
  expect(talk(a, b) || talk(b, a)).toBe(false)
  a.system.offset += hour
  expect(talk(a, b)).toBe(true)
})

test('after all clocks have stepped, a restarted member is followed, and the old time does not admit replays', () => {
  const { time, member, talk } = world()
  const [a, b, restarted] = [member(), member(), member()]
  talk(a, b)
  for (const one of [a, b, restarted]) one.system.offset += hour
  expect(talk(restarted, a)).toBe(true)
  const captured = Math.floor(restarted.time() / 1000)
  for (; time.now < hour; time.now += 300_000) expect(talk(a, restarted)).toBe(true)
  expect(a.accepts(captured)).toBe(false)
})
