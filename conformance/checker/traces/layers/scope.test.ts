import { expect, test } from 'vitest'
import { mapOf, setOf } from '../../../../src/core/value.ts'
import { Scope } from './scope.ts'

const needs = [
  ['oneQuorate', { machines: ['Votequorum'], nodes: 2, atOnce: true }],
  ['Synchrony', { machines: ['ViewFilter'], nodes: 1 }],
]
const names = needs.map(([name]) => name)
const votes = mapOf([1, 2, 3].map(id => [id, 1]))

function nodeOf(self, quorum = {}) {
  const configs = {
    Evs: { peers: setOf([1, 2, 3]) },
    Votequorum: { votes, tieBreaker: { kind: 'Off' }, device: null, expectedVotes: null, ...quorum },
    ViewFilter: { enabled: false },
  }
  const machines = Object.keys(configs).map(name => ({ name }))
  return { self, stack: { machines }, contexts: Object.values(configs).map(config => ({ config })) }
}

test('a property of two nodes counts as checked only once two were recorded together', () => {
  const scope = new Scope({ needs })
  for (const id of [1, 2]) scope.runs(nodeOf(id), true)
  scope.together([2])
  expect([scope.checked(names), scope.notes(names)]).toEqual([[], ['oneQuorate: there is no trace of node 3']])
  scope.together([1, 2])
  expect([scope.checked(names), scope.notes(names)]).toEqual([['oneQuorate'], []])
})

test.each([{ twoNode: true }, { lastManStanding: true }, { expectedVotes: 1 }])(
  'a real node with %j gives up oneQuorate',
  option => {
    expect(new Scope({ needs }).runs(nodeOf(1, option), true)).toEqual(['oneQuorate'])
    expect(new Scope({ needs }).runs(nodeOf(1, option), false)).toEqual([])
  },
)

test.each([
  [3, false],
  [1, true],
])('with %i expected votes, two quorate partitions are excused: %s', (expected, isExcused) => {
  const scope = new Scope({ needs })
  scope.runs(nodeOf(1), true)
  const state = {
    quorate: true,
    settings: { votes, twoNode: false, device: null },
    known: [[1, { votes: 1, expected }]],
  }
  expect(scope.excuses('oneQuorate', { nodes: [() => state] })).toBe(isExcused)
})
