import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { withAttributes } from '../../../gen/cluster/attribute-values.ts'
import { isRead } from '../../../gen/cluster/planner/attribute-reads.ts'
import { random } from '../../../src/core/random.ts'
import { List, mapOf, rec } from '../../../src/core/value.ts'
import { decideOn } from '../../../src/policy/decide.ts'
import { inputOf } from '../../../src/policy/input.ts'
import { readingOf } from '../../../src/policy/records.ts'
import { readSources, shippedFolder } from '../../../src/spec-loader/load.ts'
import { usually } from '../../../src/testing/random.ts'
import { graphDecided } from './graphs.ts'
import { rootOf } from './levels.ts'
import { RandomCluster } from './random-cib.ts'

/** Every text that the specs could use as the name of an attribute, and one that rules and colocations of the random CIBs read. */
const texts = readSources(shippedFolder()).filter(one =>
  /^(policy|cluster)\/(?!models|scenarios|mutants)/.test(one.module),
)
const lines = texts.flatMap(one => one.text.split('\n')).filter(line => /attributes/i.test(line))
const names = [...new Set(['rack', ...lines.flatMap(line => [...line.matchAll(/"([\w#-]+)"/g)].map(one => one[1]))])]

test('an attribute that counts as unread leaves the plan of a random CIB as it is', async () => {
  const differing = new Set()
  await fc.assert(
    fc.property(fc.nat(), fc.constantFrom('0', '1', '2', 'true', 'false'), (seed, text) => {
      const cluster = new RandomCluster(random(seed), true)
      const states = cluster.nodes.map(
        (name, i) =>
          `<node_state id="${i + 1}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"/>`,
      )
      const input = inputOf(rootOf(cluster.cib(`<status>${states.join('')}</status>`, true)), 1_700_000_000)
      const plan = cib =>
        JSON.stringify([...graphDecided(decideOn({ ...input, cib }))], (_, one) =>
          one instanceof Set ? [...one] : one,
        )
      const before = plan(input.cib)
      for (const name of names) {
        const value = rec({ exact: text, parsed: readingOf(text), promotion: null, health: false })
        const nodes = new List(
          input.cib.nodes.items.map((one, i) => (i === 0 ? withAttributes(one, mapOf([[name, value]])) : one)),
        )
        if (plan(rec({ ...input.cib, nodes })) === before) continue
        differing.add(name)
        expect(isRead(input.cib, name), name).toBe(true)
      }
    }),
    { numRuns: usually(25) },
  )
  expect([...differing]).toEqual(expect.arrayContaining(['rack', 'standby', 'shutdown', 'maintenance']))
})
