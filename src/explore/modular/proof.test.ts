import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { seedAndDefault, thorough, usually } from '../../testing/random.ts'
import { symmetryOf } from '../orbits/symmetry.ts'
import { noLimits } from '../results/report.ts'
import { explore } from '../search/search.ts'
import { closedOf, modelOf } from '../testing/closed-of.ts'
import { type Voters, votersChoices, votersText } from '../testing/voters.ts'
import { proveInvariants } from './proof.ts'

function provedOf(source: string): readonly string[] {
  const { model, closed } = modelOf(source)
  const { symmetry } = symmetryOf(model, closed)
  if (!symmetry) return []
  const search = proveInvariants(model, closed, symmetry, { work: 200_000, enough: () => false })
  let last = search.next()
  while (!last.done) last = search.next()
  return last.value
}

describe('the thread-modular proof', () => {
  it('proves no invariant that a search finds violated, even with interrupted membership changes', async () => {
    const proved: Record<string, number> = {}
    const world = fc.constantFrom(
      'partitions <= 2 restarts',
      'partitions <= 1 crashes <= 1 restarts',
      'partitions <= 2 crashes <= 1 reboots <= 1 restarts faults <= 2',
      'partitions <= 3',
    )
    const sound = fc.property(votersChoices, world, fc.integer({ min: 0, max: 2 }), (given, faults, abandoned) => {
      const nodes = Math.min(given.turns || given.answers || abandoned > 1 ? 2 : 3, given.nodes)
      const special = given.special && nodes > 2 && given.chooses === 'none'
      const choice: Voters = { ...given, nodes, special }
      const source = votersText({ ...choice, world: `${faults} abandoned <= ${abandoned}` })
      const names = provedOf(source)
      if (names.length === 0) return
      let asked = 0
      const limits = { ...noLimits, states: usually(1_000), enough: () => ++asked > usually(100) && 'effort' }
      const found = explore(closedOf(source), limits, () => {}, names).findings.map(finding => finding.property)
      expect(found.filter(one => names.includes(one) || one === 'breach')).toEqual([])
      for (const name of names) proved[name] = (proved[name] ?? 0) + 1
    })
    for (const seed of seedAndDefault) await fc.assert(sound, { seed, numRuns: usually(2) })
    expect(Object.keys(proved)).toEqual(expect.arrayContaining(thorough ? ['apart', 'calm', 'few'] : ['few']))
  })
})
