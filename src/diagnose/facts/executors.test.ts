import { expect, test } from 'vitest'
import { answersTo } from '../testing/diagnosed.ts'

const logOf = (id, ...lines) => lines.map((line, i) => `2027-01-01T10:0${i}:00.000Z node ${id}: ${line}`).join('\n')
const earlier = node => [`decided to start web on ${node}`, 'start of web done']
const recovery = [
  'on alpha, db does not run any more',
  'decided to recover db:0 from alpha to gamma: it has failed',
  'start of db done',
]

test('a node that logs only its id gets the name for which its actions were decided', async () => {
  const [answer] = await answersTo(logOf(3, ...earlier('gamma'), ...recovery))
  expect(answer).toMatch(/Yes, as of 10:04:00: db was started on gamma/)
})

test.each([
  ['has only one result', [logOf(3, ...recovery)]],
  ['has results that contradict each other', [logOf(3, ...earlier('beta'), ...recovery)]],
  ['fits the same name as another', [2, 3].map(id => logOf(id, ...earlier('gamma'), ...recovery))],
])('a node keeps its id if it %s', async (_, logs) => {
  expect((await answersTo(...logs))[0]).toMatch(/db was started on node \d/)
})

test('of two names that fit, a node gets the one that no other node needs', async () => {
  const clones = ['fs', 'db'].flatMap(name => [
    `decided to start ${name}:0 on beta`,
    `decided to start ${name}:1 on gamma`,
    `start of ${name} done`,
  ])
  const [answer] = await answersTo(logOf(2, ...clones, ...earlier('beta')), logOf(3, ...clones, ...recovery))
  expect(answer).toMatch(/db was started on gamma/)
})
