import { expect, test } from 'vitest'
import { List, rec } from '../../core/value.ts'
import { difference } from './difference.ts'

const entry = (term: number, done = false) => rec({ term, done })

test.each([
  [['Raise', 'Scan', 'Scan'], ['Raise', 'Scan', 'Turn'], ['xs[2]: Scan → Turn']],
  [
    [0, 0, 0, 0],
    [1, 0, 0, 2],
    ['xs[0]: 0 → 1', 'xs[3]: 0 → 2'],
  ],
  [[entry(1), entry(2)], [entry(1), entry(2, true)], ['xs[1].done: false → true']],
  [[entry(1)], [entry(2)], ['xs[0].term: 1 → 2']],
  [[entry(1)], [entry(1), entry(2)], ['xs[1]: now (term: 2, done: false)']],
  [[1, 2, 3], [1, 2], ['xs[2]: removed']],
  [[1, 2, 3], [3], ['xs: − 1 − 2 at the front']],
  [[1, 2], [2, 1], ['xs: [1, 2] → [2, 1]']],
  [[], [1], ['xs: [] → [1]']],
])('the change of a list from %j to %j is %j', (before, after, lines) =>
  expect(difference(new List<unknown>(before), new List<unknown>(after), 'xs')).toEqual(lines),
)
