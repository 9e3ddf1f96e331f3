import { expect, test } from 'vitest'
import { runSchedule } from './run.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from './spec.ts'
import { keptTrial } from './testing/kept-run.ts'

const spec = await shippedSpec()
const violated = async trial => (await runSchedule(trial, trial.faults)).violation?.property

test("a replica's sick disk does not keep an agent from recording the new primary, unless it has a veto", async () => {
  const veto = await mutatedSpec((await simulatedMutants()).find(one => one.name === 'WaitsForEveryDisk'))
  expect(await violated(keptTrial('replica-disk', spec))).toBeUndefined()
  expect(await violated(keptTrial('replica-disk', veto))).toBe('changesSucceed')
})

test('a restarted daemon waits for a promotion that its disk has missed, unless the record in memory is lost', async () => {
  const trial = keptTrial('unsaved-promotion', spec)
  const observe = world => world.observers.push({ exited: ({ machine }) => machine.memory.clear() })
  expect(await violated(trial)).toBeUndefined()
  expect(await violated({ ...trial, observe })).toBe('oneAtATime')
})
