import * as fc from 'fast-check'
import { searchCluster } from '../../../src/advise/cib/search/cluster-search.ts'
import { newTally } from '../../../src/advise/cib/search/reactor.ts'
import {
  checked,
  cibOf,
  clone,
  colocation,
  device,
  dummy,
  location,
  order,
  type Parts,
} from '../../../src/advise/cib/testing/checked.ts'
import type { Outcome } from './outcome.ts'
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
 * Searches random clusters with and without reductions. Both must find the same violations after the same number of faults. Moves and
 * restarts of healthy resources are not compared, since they depend on tie-breaking, which the reductions do not preserve.
 */
export async function reductions(count: number, faults: number): Promise<readonly Outcome[]> {
  const all: Outcome[] = []
  for (const [i, parts] of (await fc.sample(cluster, { seed: faults, numRuns: count })).entries()) {
    const text = cibOf({ ...parts, nodes, resources: clone('disk') + dummy('db') + dummy('web') + dummy('mail') })
    all.push(await compared(`random cluster ${i}, ${faults} faults`, text, faults))
  }
  return all
}

/** The settings and constraints of a resource that depends on the clone `disks`; `NAME` stands for its name. */
const variant = fc.record({
  meta: fc.constantFrom({}, {}, { 'migration-threshold': '1' }, { 'failure-timeout': '60s' }),
  tie: fc.constantFrom(
    colocation('with-NAME', 'NAME', 'disks') + order('after-NAME', 'disks', 'NAME'),
    colocation('with-NAME', 'NAME', 'disks'),
    order('after-NAME', 'disks', 'NAME'),
  ),
  place: fc
    .constantFrom<readonly [string, string]>(
      ['', ''],
      ['a', 'INFINITY'],
      ['b', '50'],
      ['a', '-INFINITY'],
      ['ab', '-INFINITY'],
      ['bc', '-INFINITY'],
    )
    .map(([on, by]) => [...on].map(node => location(`NAME-${node}`, 'NAME', node, by)).join('')),
})

/** Four or five resources of few variants on one clone. Each is searched as a part with a copy of the clone, and some parts are equal. */
const clusterOnClone: fc.Arbitrary<Parts> = fc
  .record({
    variants: fc.tuple(variant, variant),
    picks: fc.array(fc.constantFrom(0 as const, 1 as const), { minLength: 3, maxLength: 4 }),
    base: fc.constantFrom('', '', location('no-disk', 'disks', 'c')),
    interleave: fc.constantFrom('true', 'false'),
    stickiness: fc.constantFrom('1', '100'),
  })
  .map(({ variants, picks, base, interleave, stickiness }) => {
    // Only a part without violations represents equal parts, so the first has no location constraint.
    const chosen = [{ ...variants[0], place: '' }, ...picks.map(pick => variants[pick])]
    const all = chosen.map((one, i) => ({ name: `web${i}`, ...one }))
    return {
      nodes: nodes.slice(0, 3),
      defaults: { 'resource-stickiness': stickiness },
      resources: clone('disk', { interleave }) + all.map(({ name, meta }) => dummy(name, meta)).join(''),
      constraints: base + all.map(({ name, tie, place }) => (tie + place).replaceAll('NAME', name)).join(''),
    }
  })

/** Like `reductions`, for the copying of clones and the skipping of equal parts. The overall verdicts must be equal too. */
export async function reductionsOnClone(count: number, faults: number): Promise<readonly Outcome[]> {
  const all: Outcome[] = []
  for (const [i, parts] of (await fc.sample(clusterOnClone, { seed: faults, numRuns: count })).entries()) {
    const played = await compared(`random cluster on a clone ${i}, ${faults} faults`, cibOf(parts), faults)
    const verdict = async (reduced: boolean) => (await checked({ ...parts, faults, reduced })).verdict
    const [exact, reduced] = [await verdict(false), await verdict(true)]
    const lines = exact === reduced ? [] : [`the verdict is ${exact} without reductions, and ${reduced} with them`]
    all.push({ ...played, lines: [...played.lines, ...lines] })
  }
  return all
}

async function compared(name: string, text: string, faults: number): Promise<Outcome> {
  const [exact, reduced] = [await violations(text, faults, false), await violations(text, faults, true)]
  const lines = [
    ...exact.filter(one => !reduced.includes(one)).map(one => `only without reductions: ${one}`),
    ...reduced.filter(one => !exact.includes(one)).map(one => `only with reductions: ${one}`),
  ]
  return { name, looks: exact.length, lines }
}

async function violations(text: string, faults: number, reduced: boolean): Promise<readonly string[]> {
  const { document, input } = subjectOf(text)
  const { sightings } = await searchCluster(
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
