import { expect, test } from 'vitest'
import { factIn } from '../../diagnose/facts/match.ts'
import { keyWatch } from './key-watch.ts'

function warningsFor(seconds, arrivalAt) {
  const lines = []
  let second = 0
  const watch = keyWatch(text => lines.push(text), { now: () => second * 1_000 })
  for (; second < seconds; second++) watch('192.0.2.2', arrivalAt(second))
  return lines
}

test.each(['not authentic', 'unknown key'])('a peer with another key is named, ever less often: %s', reason => {
  const lines = warningsFor(600, () => reason)
  expect(lines).toHaveLength(7)
  for (const said of lines)
    expect(factIn({ program: 'muster', said })).toMatchObject({ kind: 'foreign-packets', value: '192.0.2.2' })
})

test('failures between authentic datagrams are not logged', () => {
  expect(warningsFor(600, second => (second % 5 === 0 ? 'heartbeat' : 'not authentic'))).toEqual([])
})
