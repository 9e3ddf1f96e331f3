import { expect, test } from 'vitest'
import { majorityNotes } from './majority-notes.ts'

test.each([
  [{ total: 2, expected: 4 }, 1],
  [{ total: 3, expected: 4 }, 0],
  [{ total: 1, expected: 3 }, 0],
])('a reload from three expected votes to %j has %i notes', (after, count) => {
  let [watcher, info] = [undefined, { ...after, expected: 3 }]
  const logged = []
  const watch = one => (watcher = one)
  const notes = majorityNotes(
    { watch },
    () => info,
    (_, text) => logged.push(text),
  )
  watcher.began()
  info = after
  watcher.ended()
  expect(notes()).toEqual(Array(count).fill(expect.stringContaining('only 2 of 4 votes')))
  expect(logged).toEqual(notes())
})
