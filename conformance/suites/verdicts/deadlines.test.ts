import { expect, test } from 'vitest'
import { tags } from '../../../gen/tags.ts'
import { drawTrial } from '../../../src/simulate/cluster/simulate.ts'
import { shippedSpec } from '../../../src/simulate/cluster/spec.ts'
import { pair } from '../../../src/simulate/cluster/testing/pair.ts'
import { mutant, withCibs } from '../../../src/simulate/cluster/testing/play.ts'
import { guaranteeWatch } from './faulty-runs.ts'
import { withRecordedRun } from './simulated.ts'

const spec = await shippedSpec()
const powerOff = { at: 10_000, kind: 'power-off', on: ['a2'], ms: 400_000 }
const noFault = { at: 200_000, kind: 'partition', on: ['a1'], ms: 1 }
const trialOf = (given, faults, size = 2) => ({ ...drawTrial({ spec: given, setup: pair({ size }) }, 1), faults })

/** A runtime that, from some time on, never gives these answers to its machines. */
const withholding =
  (from, ...kinds) =>
  world =>
    world.observers.push({
      stepsOf: (_, host) => {
        const { sendSignal } = host
        host.sendSignal = signal => (world.clock.now() >= from && kinds.includes(signal.kind)) || sendSignal(signal)
        return () => {}
      },
    })

/** What the simulation and the check of its traces say of one deadline. */
function judge(name, trial, fault = _ => {}) {
  const watch = guaranteeWatch([name], 60_000)
  const observe = world => [watch.observe, fault].forEach(one => void one(world))
  return withRecordedRun({ ...trial, observe }, async ({ run, check }) => {
    const [verdict] = await check()
    return { simulated: watch.violation() ?? run.violation, verdict }
  })
}

async function expectMissed(name, awaited, trial, fault = undefined) {
  const { simulated, verdict } = await judge(name, trial, fault)
  expect(simulated).toMatchObject({ property: name, text: expect.stringMatching(awaited) })
  expect(verdict.rejection).toMatchObject({ rule: 'inTime', site: { file: expect.stringContaining('deadlines.mu') } })
  expect(verdict.rejection.why).toMatch(new RegExp(`^${name} misses its deadline: .* due since event \\d+ at 20`))
  expect(verdict.rejection.why).toMatch(awaited)
}

test('a fencing that never gets its devices is rejected', () =>
  expectMissed('fencingProceeds', /target: "a2"/, trialOf(spec, [powerOff]), withholding(0, tags.TopologyResult)))

test('a start whose agent never begins is rejected', () =>
  expectMissed('actionEnds', /name: "address".*task: "start"/, trialOf(spec, [noFault], 1), withholding(0, 'CallDue')))

test.each([
  ['changeAnswered', /request = \d+/, 1, 'StoredChecked'],
  ['changeStored', /revision = \(ring/, 2, 'SaveEnded'],
])('%s is missed by a change that never learns of its save', async (name, awaited, size, answer) => {
  const change = { at: 10_000, kind: 'standby', on: ['a1'], ms: 1000 }
  await expectMissed(name, awaited, trialOf(spec, [change, noFault], size), withholding(9000, answer))
})

test.each([
  ['ringForms', 'Evs', 'when self == min(candidates())', 'when self > min(candidates())', []],
  ['ringSynchronises', 'Sync', 'emit Multicast(payload: Barrier(ring))', '', []],
  ['resultDelivered', 'Executor', 'emit Finished(job, ending)', '', []],
  [
    'shutdownEnds',
    'Executor',
    'emit ReadyToExit',
    '',
    [{ at: 10_000, kind: 'sigterm', unit: 'node', on: ['a1'], ms: 1000 }],
  ],
])('%s is missed with a fault in %s', async (name, machine, from, to, faults) => {
  await expectMissed(
    name,
    /was not met within \d+ ms/,
    trialOf(await mutant(machine, from, to), [...faults, noFault], 1),
  )
})

test.each([
  ['a device with a long delay', [powerOff], '<nvpair id="d" name="pcmk_delay_base" value="a2:290s"/>'],
  ['a device that keeps failing', [powerOff, { at: 0, kind: 'fencing-fails', on: ['a1', 'a2'], ms: 400_000 }], ''],
  [
    'a pause during the delay of a device',
    [powerOff, { at: 25_000, kind: 'pause', action: 'stall', on: ['a1'], ms: 350_000 }],
    '<nvpair id="d" name="pcmk_delay_base" value="20s"/>',
  ],
])('%s misses no deadline', async (_, faults, parameter) => {
  const trial = withCibs(trialOf(spec, faults), cib => cib.replace('<nvpair id="h"', `${parameter}$&`))
  const { simulated, verdict } = await judge('fencingProceeds', trial)
  expect(simulated).toBeUndefined()
  expect(verdict).toMatchObject({ judgement: 'accepted', properties: expect.arrayContaining(['fencingProceeds']) })
})
