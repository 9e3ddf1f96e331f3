import { expect, test } from 'vitest'
import { predict } from '../../advise/cib/dry-run/predict.ts'
import { factsOf } from './cib.ts'
import { request } from './hosts/system.ts'
import { runSchedule } from './run.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from './spec.ts'
import { pair } from './testing/pair.ts'

const shipped = await shippedSpec()
const [two] = pair().sites
// Without two_node, quorums intersect, and no acknowledged change may be lost.
const conf = { ...two.conf, quorum: { ...two.conf.quorum, twoNode: false } }
const setup = { sites: [{ ...two, conf }], texts: true, summary: 'a pair with a text' }
const command = (at, kind, action, amount = at) => ({ at, kind, action, amount, on: ['a1'], ms: 0 })
const added = [5000, 8000, 11_000, 14_000].map(at => command(at, 'apply', 'add'))

async function play(spec, ...faults) {
  const lines = []
  // A dry run has the shipped planner, and would report a mutant before the property that it is for.
  const trial = { spec, setup, facts: setup.sites.map(factsOf), seed: 1, ...(spec === shipped && { predict }) }
  const run = await runSchedule(trial, [...added, ...faults], line => lines.push(line))
  return { ...run, log: lines.join('\n') }
}

const deletions = [20_000, 25_000, 30_000].map(at => command(at, 'apply-and-die', 'delete-all'))
const renamings = [20_000, 25_000, 30_000].map(at => command(at, 'apply', 'rename-all'))

test('the cluster completes the deletions of a client that dies, also across the loss of its node', async () => {
  const kill = { at: 20_000, kind: 'kill', on: ['a1'], when: 'stop', aim: 'emitter', ms: 1000 }
  const { violation, log } = await play(shipped, ...deletions, kill)
  expect(violation).toBeUndefined()
  expect(log).toMatch(/the client dies.*decided to stop text-.*no longer configured/s)
})

test('held resources stay so through renamings, and the dry runs are right', async () => {
  const holds = [16_000, 17_000, 18_000].map((at, i) => command(at, 'hold', i === 1 ? 'ban' : 'disable'))
  const { violation, dryRuns } = await play(shipped, ...holds, ...renamings)
  expect([violation, dryRuns > 3]).toEqual([undefined, true])
})

test('of two operators who apply a text at once, one is refused', async () => {
  const both = [command(20_000, 'apply', 'add'), { ...command(20_001, 'apply', 'add'), on: ['a2'] }]
  const { violation, log } = await play(shipped, ...both)
  expect(violation).toBeUndefined()
  expect(log.match(/the configuration has changed meanwhile/g)).toHaveLength(1)
})

test.each([
  ['DeletesInAnyOrder', 'stopsInOrder'],
  ['ProbesBeforeDeletion', 'onceByAnyName'],
])('the mutant %s violates %s', async (name, property) => {
  const spec = await mutatedSpec((await simulatedMutants()).find(one => one.name === name))
  const regrouped = [16_000, 18_000].map(at => command(at, 'apply', 'regroup'))
  expect((await play(spec, ...regrouped, ...renamings)).violation?.property).toBe(property)
})

test('a command on a slow node gets its turn beside agents that write all the time', async () => {
  const longestPreparation = 1234
  const setup = { ...pair({ size: 3, hosts: 'a1 a2 a3' }), texts: true, longestPreparation }
  async function write(world, machine) {
    for (let value = 0; world.clock.now() < 25_000; value++) {
      const body = { do: 'cib-attribute', section: 'nodes', name: 'lag', value: String(value), author: 'agent' }
      await request(world, machine, 'node', body)
    }
  }
  function observe(world) {
    for (const machine of world.machines) {
      const { r, name } = machine
      const preparation = name === 'a1' ? longestPreparation : 500
      machine.r = {
        ...r,
        between: (least, most) => (most === longestPreparation ? preparation : r.between(least, most)),
      }
    }
    world.clock.at(10_000, () => world.machines.map(one => write(world, one)))
  }
  const lines = []
  const trial = { spec: shipped, setup, facts: setup.sites.map(factsOf), seed: 1, observe }
  const { violation } = await runSchedule(trial, [command(11_000, 'apply', 'add')], line => lines.push(line))
  expect(violation).toBeUndefined()
  expect(lines.filter(line => line.includes('operator: apply'))).toEqual([expect.stringContaining('"done":true')])
})
