import { expect, test } from 'vitest'
import { watchFencing } from './watch-fencing.ts'

test("an operator's confirmation does not take the place of the fencing before it", () => {
  const entries = []
  const add = (step, body) => entries[entries.push({ ...body, at: step.time }) - 1]
  const { Announced } = watchFencing({ keyOf: String, add }).signals
  const announce = (time, word) =>
    Announced({ time, node: { self: 1 } }, { word: { ...word, canonical: JSON.stringify(word) }, from: 1 })
  const listed = means => ({ kind: 'FencingEnded', event: { target: 2, executor: 1, done: true, means } })

  announce(1000, { kind: 'Fenced', node: 2, done: true, succeeded: [] })
  announce(1010, listed('ByDevice'))
  announce(9000, listed('ByOperator'))
  expect(entries.map(one => [one.at, one.means])).toEqual([
    [1000, 'device'],
    [9000, 'operator'],
  ])
})
