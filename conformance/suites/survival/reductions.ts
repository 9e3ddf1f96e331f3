import fc from 'fast-check'
import { prospectOf } from '../../../src/advise/cib/search/prospect.ts'
import { newTally } from '../../../src/advise/cib/search/reactor.ts'
import {
  cibOf,
  clone,
  colocation,
  device,
  dummy,
  location,
  order,
  type Parts,
} from '../../../src/advise/cib/testing/checked.ts'
import type { Played } from './played.ts'
import { subjectOf } from './simulated.ts'

const nodes = ['a', 'b', 'c', 'd']
const tops = ['disks', 'db', 'web', 'mail']
const score = fc.constantFrom('-INFINITY', '-INFINITY', 'INFINITY', '50')
const pair = fc.subarray(tops, { minLength: 2, maxLength: 2 })

const constraint = fc.oneof(
  fc.tuple(fc.constantFrom(...tops), fc.subarray(nodes, { minLength: 1, maxLength: 3 }), score).map(
    ([rsc, on, by]) =>
      (id: string) =>
        on.map(node => location(id + node, rsc, node, by)).join(''),
  ),
  fc.tuple(pair, score).map(
    ([[a = '', b = ''], by]) =>
      (id: string) =>
        colocation(id, b, a, by),
  ),
  pair.map(
    ([a = '', b = '']) =>
      (id: string) =>
        order(id, a, b),
  ),
)

const cluster: fc.Arbitrary<Parts> = fc.record({
  constraints: fc
    .array(constraint, { minLength: 2, maxLength: 4 })
    .map(all => all.map((one, i) => one(`c${i}`)).join('')),
  defaults: fc.record({
    'resource-stickiness': fc.constantFrom('0', '1', '100'),
    'migration-threshold': fc.constantFrom('0', '1'),
  }),
  devices: fc.constantFrom(device('power'), device('power', { pcmk_host_list: 'a b c' }), device('power', {}, 'null')),
})

/**
 * Random clusters, searched with and without the reductions: both have to find the same violations with as many faults. Moves and
 * restarts of healthy resources are not compared: they go by ties, which the reductions do not keep.
 */
export async function reductions(count: number, faults: number): Promise<readonly Played[]> {
  const all: Played[] = []
  for (const [i, parts] of fc.sample(cluster, { seed: faults, numRuns: count }).entries()) {
    const text = cibOf({ ...parts, nodes, resources: clone('disk') + dummy('db') + dummy('web') + dummy('mail') })
    const [exact, reduced] = [await violations(text, faults, false), await violations(text, faults, true)]
    const lines = [
      ...exact.filter(one => !reduced.includes(one)).map(one => `only without reductions: ${one}`),
      ...reduced.filter(one => !exact.includes(one)).map(one => `only with reductions: ${one}`),
    ]
    all.push({ name: `random cluster ${i}, ${faults} faults`, looks: exact.length, lines })
  }
  return all
}

async function violations(text: string, faults: number, reduced: boolean): Promise<readonly string[]> {
  const { document, input } = subjectOf(text)
  const { sightings } = await prospectOf(
    document,
    input,
    { faults, reduced },
    { tally: newTally(), over: async () => false },
    () => {},
  )
  return sightings
    .filter(one => !['Moved', 'Restarted'].includes(one.violation.kind))
    .map(one => `${one.key} after ${one.faults}`)
}
