import { expect, test } from 'vitest'
import { exploreConf } from './explore.ts'
import { plain } from './matrix.ts'
import type { Voters } from './model.ts'
import { isManyNodes, sampleOf } from './sample.ts'

const equal = (nodes: number, quorum: Partial<Voters['quorum']> = {}): Voters => ({
  nodes: Array.from({ length: nodes }, (_, i) => ({ id: i + 1, votes: 1 })),
  quorum: { ...plain, ...quorum },
})

test('a sample of a uniform cluster keeps the parity of its size', () => {
  expect([32, 17, 6, 5, 4].map(nodes => sampleOf(equal(nodes))?.nodes.length)).toEqual([4, 5, 4, undefined, undefined])
  expect(sampleOf(equal(8, { expectedVotes: 8 }))).toBeUndefined()
  expect(sampleOf(equal(8, { autoTieBreaker: true, autoTieBreakerNode: [7] }))).toBeUndefined()
  const { nodes, quorum } = equal(8)
  expect(sampleOf({ nodes: [...nodes, { id: 9, votes: 2 }], quorum })).toBeUndefined()
})

test('a very large cluster gets only the result of its sample', async () => {
  const { explored } = await exploreConf(equal(384), { faults: 0 })
  expect(explored).toMatchObject({ verdict: 'incomplete', findings: [], few: { nodes: 4, violated: [] } })
  expect(explored.undecided).toContain('oneQuorate')
})

test('a large cluster is partly explored, unless the user sets a limit', () => {
  expect([16, 17].map(nodes => isManyNodes(equal(nodes), {}))).toEqual([false, true])
  expect(isManyNodes(equal(17), { maxSeconds: 600 })).toBe(false)
})
