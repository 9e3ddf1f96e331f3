import { expect, test } from 'vitest'
import { factsOf } from './cib.ts'
import { request } from './hosts/system.ts'
import { runSchedule } from './run.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from './spec.ts'
import { pair } from './testing/pair.ts'
import { mutant as changed } from './testing/play.ts'
import { folders } from './world.ts'

const spec = await shippedSpec()
const withDevice = pair({ quorum: 'device {\nmodel: net\nvotes: 1\nnet {\nhost: 10.0.0.9\nalgorithm: ffsplit\n}\n}' })
const trio = pair({ size: 3, hosts: 'a1 a2 a3' })
const edit = (at, name) => ({ at, kind: 'conditional-edit', on: [name], ms: 0 })
const fault = (at, kind, name, ms) => ({ at, kind, on: [name], ms, unit: 'node' })

async function play(setup, faults, machines = spec, observe = undefined) {
  const lines = []
  const trial = { spec: machines, setup, facts: setup.sites.map(factsOf), seed: 1, observe }
  const { violation } = await runSchedule(trial, faults, line => lines.push(line))
  const log = lines.join('\n')
  const done = [...log.matchAll(/operator: mark-(\d+)-set at epoch \d+ on \w+: \{"done":true/g)].map(one =>
    Number(one[1]),
  )
  return { violated: violation?.property, done, waits: [...new Set(log.match(/a\d(?=: This partition waits for)/g))] }
}
const mutant = async name => mutatedSpec((await simulatedMutants()).find(one => one.name === name))

const peerLost = [fault(15_000, 'power-off', 'a2', 120_000), edit(35_000, 'a1')]

test.each([
  ['its daemon is killed', [fault(40_000, 'kill', 'a1', 1000)]],
  ['it is rebooted cleanly', [fault(40_000, 'sigterm', 'a1', 12_000), fault(50_000, 'power-off', 'a1', 1000)]],
])('the survivor of a pair with a quorum device continues after %s', async (_, faults) => {
  const run = await play(withDevice, [...peerLost, ...faults, edit(100_000, 'a1')])
  expect(run).toEqual({ violated: undefined, done: [1, 2], waits: [] })
})

test('after a loss of power it waits for its peer, and then takes changes again', async () => {
  const faults = [...peerLost, fault(40_000, 'power-off', 'a1', 1000), edit(100_000, 'a1'), edit(160_000, 'a1')]
  expect(await play(withDevice, faults)).toEqual({ violated: undefined, done: [1, 3], waits: ['a1'] })
})

test('a sick disk of the survivor keeps neither its peer from taking over, nor makes it vouch for an old CIB', async () => {
  const faults = [
    fault(15_000, 'power-off', 'a2', 30_000),
    fault(40_000, 'disk-read-only', 'a1', 40_000),
    fault(75_000, 'power-off', 'a1', 40_000),
    edit(100_000, 'a2'),
    fault(110_000, 'power-off', 'a2', 70_000),
  ]
  expect(await play(withDevice, faults)).toEqual({ violated: undefined, done: [1], waits: ['a1'] })
})

test('an outdated node and an empty folder wait for the node that has the change, also on their next ring', async () => {
  const faults = [
    fault(15_000, 'sigterm', 'a3', 25_000),
    edit(25_000, 'a1'),
    fault(30_000, 'power-off', 'a1', 60_000),
    fault(30_000, 'power-off', 'a2', 10_000),
    fault(31_000, 'state-lost', 'a2', 0),
    fault(55_000, 'kill', 'a3', 1000),
  ]
  expect(await play(trio, faults)).toMatchObject({ violated: undefined, done: [1] })
  expect((await play(trio, faults, await mutant('EmptyFolderVouches'))).violated).toMatch(/neverMissed|valueKept/)
})

test('the changes after an override outlast the return of a node with a later ring', async () => {
  const faults = [
    fault(15_000, 'sigterm', 'a2', 45_000),
    fault(20_000, 'kill', 'a1', 1000),
    edit(50_000, 'a1'),
    fault(55_000, 'power-off', 'a1', 70_000),
    edit(110_000, 'a2'),
  ]
  const observe = world =>
    world.clock.at(75_000, () => request(world, world.machines[1], 'node', { do: 'set-expected', votes: 2 }))
  const lines = []
  const trial = { spec, setup: withDevice, facts: withDevice.sites.map(factsOf), seed: 1, observe }
  const { violation } = await runSchedule(trial, faults, line => lines.push(line))
  expect(violation).toBeUndefined()
  const [, kept, lost] = /a1: CIB synchronised: epoch 1 \(ring 2\.(\w+)\) replaces epoch 1 \(ring 1\.(\w+)\)/.exec(
    lines.join('\n'),
  )
  expect(Number.parseInt(lost, 16)).toBeGreaterThan(Number.parseInt(kept, 16))
})

test('a change that waits for a rival fails early if maintenance keeps the cluster from fencing it', async () => {
  const faults = [
    { at: 10_000, kind: 'maintenance', on: ['a1'], ms: 80_000 },
    fault(15_000, 'power-off', 'a2', 70_000),
    edit(25_000, 'a1'),
  ]
  const setup = pair()
  const lines = []
  await runSchedule({ spec, setup, facts: setup.sites.map(factsOf), seed: 1 }, faults, line => lines.push(line))
  const refusal = lines.find(line => /operator: mark-1-set.*run: muster fence reboot a2/.test(line))
  expect(Number.parseFloat(refusal)).toBeLessThan(70)
})

test('a node whose reserve files are damaged does not vouch for its CIB', async () => {
  const faults = [
    fault(15_000, 'sigterm', 'a3', 25_000),
    fault(30_000, 'power-off', 'a1', 60_000),
    fault(30_000, 'power-off', 'a2', 10_000),
  ]
  const damage = world =>
    world.clock.at(35_000, () => {
      for (const copy of [1, 2]) world.machines[1].disk.overwrite(`${folders.node}/kept_2.reserve-${copy}`, 'damaged')
    })
  expect((await play(trio, faults)).waits).toEqual([])
  expect((await play(trio, faults, spec, damage)).waits.sort()).toEqual(['a2', 'a3'])
})

test('the last of three nodes to shut down does not vouch for its CIB, since the other two may have returned without it', async () => {
  const faults = [
    fault(15_000, 'sigterm', 'a1', 35_000),
    fault(20_000, 'sigterm', 'a3', 30_000),
    fault(30_000, 'sigterm', 'a2', 60_000),
    edit(60_000, 'a1'),
    fault(65_000, 'power-off', 'a3', 60_000),
    fault(65_000, 'power-off', 'a1', 20_000),
    fault(66_000, 'state-lost', 'a1', 0),
  ]
  expect(await play(trio, faults)).toMatchObject({ violated: undefined, done: [1] })
  const trusting = await changed('Replicator', 'couldActAlone(claim.heirs, p)', 'true')
  expect((await play(trio, faults, trusting)).violated).toBe('neverMissed')
})
