import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Named } from '../../../src/core/machine.ts'
import { random } from '../../../src/core/random.ts'
import { rec } from '../../../src/core/value.ts'
import { readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { generatedMachine } from '../../../src/testing/shipped.ts'
import type { ObservedQuorum } from '../quorum/scenario.ts'
import { compare } from './compare.ts'
import { formatComparison } from './format.ts'
import { generateScenario } from './generate.ts'
import { type Entry, streamOfLog } from './stream.ts'

const machine = await generatedMachine('Votequorum')

const text = `totem {\nversion: 2\ntransport: udpu\n}\nnodelist {\n${[1, 2, 3]
  .map(id => `node {\nring0_addr: 10.0.0.${id}\nnodeid: ${id}\n}\n`)
  .join('')}}\nquorum {\nprovider: corosync_votequorum\n}\n`
const { conf } = readCorosyncConf(text, 'test.conf')
if (!conf) throw new Error('the configuration is wrong')

/** The log of one of two nodes of three that boot into one ring, as corosync writes it. */
function log(node: number, first = 8): string {
  const nodeinfo = (from: number, flags: number) => [
    ['VOTEQ ', `got nodeinfo message from cluster node ${from}`],
    ['VOTEQ ', `nodeinfo message[${from}]: votes: 1, expected: 3 flags: ${flags}`],
  ]
  const lines = [
    ['MAIN  ', 'Corosync Cluster Engine 3.1.7 starting up'],
    ['QUORUM', 'Sync members[2]: 1 2'],
    ...nodeinfo(1, 8),
    ...nodeinfo(2, 8),
    ['VOTEQ ', 'Sending nodelist callback. ring_id = 1.5'],
    // With two of three votes, a node becomes quorate on receiving the other's nodeinfo, and its next nodeinfo has that flag.
    ...nodeinfo(1, first),
    ...nodeinfo(2, 9),
    ['SYNC  ', 'Committing synchronization for corosync vote quorum service v1.0'],
  ]
  return `${lines
    .map(([part, printed], i) => `Jan 02 03:04:05.${100 + i} [7] host corosync debug   [${part}] ${printed}`)
    .join('\n')}\nnode ${node}`
}

const quorate: ObservedQuorum = {
  members: [1, 2],
  quorate: true,
  expected: 3,
  highest: 3,
  total: 2,
  quorum: 2,
  flags: 'Quorate',
}
const streams = (first?: number): ReadonlyMap<number, readonly Entry[]> =>
  new Map([1, 2].map(node => [node, streamOfLog(log(node, first), 2026)]))
const at = Date.UTC(2026, 0, 2, 3, 4, 6)

function recording(seen: ObservedQuorum, given = streams()) {
  const rows = [1, 2, 3].map(node => ({ node, at, seen: node === 3 ? undefined : seen }))
  return { streams: given, confAt: () => conf as NonNullable<typeof conf>, snapshots: [{ step: 0, rows }], stuck: [] }
}

it('accepts a ring that behaves as the reducers do', () => {
  expect(compare(recording(quorate, streams(9)), machine)).toEqual({
    looks: 11,
    turns: 2,
    late: 0,
    rings: 1,
    orderDependent: 0,
    exhaustive: 1,
    lateDependent: 0,
    unexplained: [],
    violations: [],
  })
})

it('reports a message that its sender cannot have sent', () => {
  const { violations } = compare(recording(quorate, streams(12)), machine)
  expect(violations[0]).toMatch(/node 1 heard .*"WaitingForAll".* of node 1, which by the model said .*"Quorate"/)
})

it('reports the differing fields and the preceding steps', () => {
  const comparison = compare(recording({ ...quorate, quorate: false, flags: '' }, streams(9)), machine)
  expect(comparison.first?.rows.map(one => one.fields)).toEqual([['quorate', 'flags'], ['quorate', 'flags'], []])
  const steps = [{ kind: 'start', nodes: [1, 2] }] as const
  const printed = formatComparison(
    { nodes: [1, 2, 3], muster: [], setup: { votes: new Map(), quorum: [] }, steps },
    comparison,
  )
  expect(printed).toEqual([
    '3 nodes, all corosync; no options',
    '1. 1, 2 boot',
    '        members  quorate   expected  highest  total  quorum  flags',
    'node 1  1 2      no ≠ yes  3         3        2      2       - ≠ Quorate',
    'node 2  1 2      no ≠ yes  3         3        2      2       - ≠ Quorate',
    'node 3  down     down      down      down     down   down    down',
  ])
})

it('compares the answers to operators with the reducer', () => {
  const signal = rec({ kind: 'SetExpectedVotes', expected: 9 }) as Named
  const given = new Map(streams(9))
  given.set(1, [...(given.get(1) ?? []), { at, kind: 'asked', signal, done: true }])
  expect(compare(recording(quorate, given), machine).violations).toEqual([
    'node 1 did ("SetExpectedVotes",9); by the model: InvalidParameter',
  ])
})

it('generates the same well-formed scenario from the same seed', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 1_000_000 }), fc.boolean(), (seed, mixed) => {
      const scenario = generateScenario(random(seed), mixed)
      expect(generateScenario(random(seed), mixed)).toEqual(scenario)
      expect(scenario.steps.length).toBeGreaterThan(0)
      expect(scenario.steps.length).toBeLessThanOrEqual(8)
      expect(scenario.muster.length > 0).toBe(mixed)
      expect(scenario.muster.length).toBeLessThan(scenario.nodes.length)
      for (const step of scenario.steps)
        if (step.kind === 'cut') expect(step.groups.flat().sort()).toEqual([...scenario.nodes].sort())
    }),
  )
})
