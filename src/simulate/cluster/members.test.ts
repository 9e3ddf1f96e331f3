import { expect, test } from 'vitest'
import { runSchedule } from './run.ts'
import { drawTrial } from './simulate.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from './spec.ts'
import { keptTrial } from './testing/kept-run.ts'

const shipped = await shippedSpec()

async function play(spec, floating, faults) {
  const fits = ({ booth }) =>
    booth?.changes &&
    booth.floating === floating &&
    booth.lossPolicy === 'stop' &&
    booth.dependents.get('shop') === 'Started'
  let seed = 1
  while (!fits(drawTrial({ spec }, seed).setup)) seed++
  const lines = []
  const grant = { at: 3000, kind: 'grant', on: ['a1'], subject: 'shop', ms: 0 }
  const { violation } = await runSchedule(drawTrial({ spec }, seed), [grant, ...faults], line => lines.push(line))
  return { violation, log: lines.join('\n') }
}

/** The second site restarts with two more arbitrators in its file, and is then cut off together with them. */
const halfway = [
  { at: 20_000, kind: 'edit-members', on: ['b1'], subject: 'five', action: 'restart', ms: 0 },
  { at: 40_000, kind: 'partition', on: ['b1', 'b2', 'arbitrator2', 'arbitrator3'], ms: 70_000 },
]

test.each([[false], [true]])(
  'a cut halfway through a change of members moves nothing (floating: %s)',
  async floating => {
    const { violation, log } = await play(shipped, floating, halfway)
    expect(violation).toBeUndefined()
    expect(log).toMatch(/end of partition.*the members are now .* arbitrators 10.0.3.1 10.0.4.1 10.0.5.1/s)
    expect(log).not.toMatch(/shop is no longer active/)
  },
)

test('members that count by their files elect a second owner in that schedule', async () => {
  const mutant = (await simulatedMutants()).find(one => one.name === 'CountsByFile')
  // The owner has had that file for a while, or the newcomers would still wait for its answer.
  const edit = (at, subject) => ({ at, kind: 'edit-members', on: ['a1'], subject, action: 'reload', ms: 0 })
  const faults = [edit(10_000, 'five'), edit(20_000, 'three'), ...halfway]
  expect((await play(await mutatedSpec(mutant), false, faults)).violation?.property).toBe('oneOwner')
})

test('a wiped site whose members were reloaded founds no second registry', async () => {
  const trial = keptTrial('wiped-site', shipped)
  expect((await runSchedule(trial, trial.faults)).violation).toBeUndefined()
})
