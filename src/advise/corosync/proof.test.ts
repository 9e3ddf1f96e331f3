import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { QuorumConf } from '../../formats/corosync-conf.ts'
import { packageRoot } from '../../spec-loader/load.ts'
import { thorough, usually } from '../../testing/random.ts'
import { exploreConf } from './explore.ts'
import { plain } from './matrix.ts'
import type { Voters } from './model.ts'
import { proofOf } from './proof.ts'

const voters = (votes: readonly number[], quorum: Partial<QuorumConf> = {}): Voters => ({
  nodes: votes.map((own, i) => ({ id: i + 1, votes: own })),
  quorum: { ...plain, ...quorum },
})
const equal = (nodes: number, quorum?: Partial<QuorumConf>) => voters(Array(nodes).fill(1), quorum)
const all = ['oneQuorate', 'agreed', 'wholeRecovers', 'majorityRecovers']

describe('the proof of a configuration', () => {
  it('covers every invariant of a plain majority, whatever votes nodes have', async () => {
    for (const nodes of thorough ? [2, 3, 4, 5, 6, 7] : [2, 3])
      expect(await proofOf(equal(nodes), {})).toMatchObject({ proved: all, whole: true })
    expect(await proofOf(voters([2, 1, 1]), {})).toMatchObject({ proved: all, whole: true })
  })

  it('shows that two partitions are never both quorate with wait_for_all', async () => {
    expect(await proofOf(equal(3, { waitForAll: true }), {})).toMatchObject({ proved: ['oneQuorate', 'wholeRecovers'] })
    expect((await proofOf(equal(4, { twoNode: true }), {})).proved).not.toContain('oneQuorate')
  })

  it('covers every invariant if the tie-breaker is off', async () => {
    expect(await proofOf(equal(3, { autoTieBreaker: true }), {})).toMatchObject({ proved: all, whole: true })
    expect((await proofOf(equal(2, { autoTieBreaker: true }), {})).proved).toContain('agreed')
  })

  it('covers nothing with a quorum device or an operator', async () => {
    const device = { model: 'net', timeout: 10_000, syncTimeout: 30_000, votes: 1 }
    expect(await proofOf(equal(3, { device }), {})).toMatchObject({ proved: [] })
    expect(await proofOf(equal(3), { commands: 1 })).toMatchObject({ proved: [] })
  })

  it('stops when its budget is spent', async () => {
    expect(await proofOf(equal(6), { proofWork: 1_000 })).toMatchObject({ proved: [], whole: false })
  })

  it('fails for a broken quorum of half the votes', async () => {
    const spec = mkdtempSync(path.join(tmpdir(), 'muster-spec-'))
    cpSync(path.join(packageRoot(), 'spec'), spec, { recursive: true })
    const file = path.join(spec, 'votequorum/votequorum.mu')
    const text = readFileSync(file, 'utf8')
    const broken = text.replace(
      'max((most + 2) div 2, (total() + 2) div 2)',
      'max((most + 1) div 2, (total() + 1) div 2)',
    )
    expect(broken).not.toBe(text)
    writeFileSync(file, broken)
    expect((await proofOf(equal(4), { spec })).proved).not.toContain('oneQuorate')
    expect((await proofOf(equal(3), { spec })).proved).toContain('oneQuorate')
    rmSync(spec, { recursive: true })
  })

  it('covers no property that a search finds violated', async () => {
    let proved = 0
    const options = fc.record({
      votes: fc.oneof(
        fc.integer({ min: 2, max: 4 }).map((nodes): number[] => Array(nodes).fill(1)),
        fc.array(fc.constantFrom<number>(1, 1, 2), { minLength: 2, maxLength: 3 }),
      ),
      expectedVotes: fc.option(fc.integer({ min: 1, max: 5 }), { nil: undefined, freq: 3 }),
      twoNode: fc.boolean(),
      waitForAll: fc.option(fc.boolean(), { nil: undefined, freq: 2 }),
      lastManStanding: fc.constantFrom(false, false, true),
      autoTieBreaker: fc.constantFrom(false, false, true),
      expectedVotesTracking: fc.boolean(),
    })
    const bounds = fc.constantFrom({ faults: 2 }, { faults: 1, abandoned: 1 }, { faults: 2, abandoned: 1 })
    await fc.assert(
      fc.property(options, bounds, async ({ votes, expectedVotes, waitForAll, ...chosen }, bound) => {
        const conf = voters(votes, {
          ...chosen,
          ...(expectedVotes !== undefined && { expectedVotes }),
          ...(waitForAll !== undefined && { waitForAll }),
        })
        const proof = await proofOf(conf, { proofWork: usually(10_000) })
        if (proof.proved.length === 0) return
        const { explored } = await exploreConf(conf, { abandoned: 0, ...bound, proofWork: 0, maxWork: usually(10_000) })
        const found = explored.findings.map(one => one.property)
        expect(found.filter(one => proof.proved.includes(one))).toEqual([])
        proved++
      }),
      { numRuns: usually(3) },
    )
    expect(proved).toBeGreaterThan(0)
  })
})
