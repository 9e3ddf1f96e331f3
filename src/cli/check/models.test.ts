import { describe, expect, test } from 'vitest'
import { exploreModel } from '../../explore-runner/explore-models.ts'
import { isStale } from '../../lang/mutate.ts'
import { closure, linkMachines, loadSpecs, modelsOf } from '../../spec-loader/load.ts'
import { nightly, thorough } from '../../testing/random.ts'
import { countedModels } from '../../testing/shipped.ts'
import { violatedBy } from '../mutate/named-mutants.ts'

const { program, sources } = await loadSpecs()
if (!program) throw new Error('the specs have errors: muster check says which')
const machineOf = await linkMachines(program)

/** Small models suffice to test `expect`. `.ci/run` and `.ci/nightly` check the others with `muster evidence`. */
const largest = thorough ? 200 : 30
const models = countedModels(program).filter(
  ({ expect, world }) =>
    expect.verdict !== undefined && (expect.distinct ?? largest + 1) <= largest && world.faults.abandoned === 0,
)

describe('the shipped models', () => {
  test.each(models.map(model => [model.name, model] as const))('%s matches its expect', async (_, model) => {
    expect((await exploreModel(model, program, machineOf)).unmet).toEqual([])
  })

  test('notice a runtime error in a plan, which the controller survives, unless they plant one', () => {
    const blind = [...modelsOf(program).values()].filter(
      ({ expect, groups, monitors, module }) =>
        expect.verdict !== undefined &&
        module !== 'cluster/models/failed-plans' &&
        groups.some(({ stack }) => stack.machines.some(one => one.name === 'Controller')) &&
        !monitors.some(one => ['SoundPlans', 'NoFailedPlan'].includes(one.name)),
    )
    expect(blind.map(one => one.name)).toEqual([])
  })

  // On these stacks, no agent starts anything, or the nodes change their ids. Their own properties judge the machines.
  const withoutGate = ['ListedNode', 'SiteNode', 'InstalledNode']
  const ofController = countedModels(program).filter(
    ({ expect, groups }) =>
      expect.verdict !== undefined &&
      groups.some(({ stack }) => stack.machines.some(one => one.name === 'Controller')) &&
      !groups.some(({ stack }) => withoutGate.includes(stack.name)),
  )

  test('check that the gate covers the resources that really run, with the real Inheritance', () => {
    expect(ofController.length).toBeGreaterThan(250)
    const lacking = ofController.filter(
      ({ properties, groups }) =>
        !properties.some(one => one.name === 'covers' && one.text.includes('suspects(')) ||
        !groups.some(({ stack }) => stack.machines.some(one => one.name === 'Inheritance')),
    )
    expect(lacking.map(one => one.name)).toEqual([])
  })

  test('state a number of states only if they are published algorithms, and have a recorded one otherwise', () => {
    const own = [...modelsOf(program).values()].filter(one => !one.module.startsWith('examples/'))
    expect(own.filter(one => one.expect.distinct !== undefined).map(one => one.name)).toEqual([])
    const exhaustive = countedModels(program).filter(one => one.expect.verdict === 'holds' && !one.world.running)
    expect(exhaustive.filter(one => one.expect.distinct === undefined).map(one => one.name)).toEqual([])
  })

  test('two-phase commit has the counts that TLC and Stateright give', async () => {
    const count = async (name: string) =>
      (await exploreModel(modelsOf(program).get(name) as never, program, machineOf)).report
    expect(await count('TwoPhase3')).toMatchObject({ distinct: 288, generated: 1146, verdict: 'holds' })
    expect(await count('TwoPhase5')).toMatchObject({ distinct: 8832, verdict: 'holds' })
  })
})

const all = [...program.modules.values()].flatMap(module => module.mutants)
/** Each is caught within seconds. The last two show that searches notice a blind gate, and a split brain behind an isolating device. */
const quick = ['StartsTwice', 'RingIdRestored', 'BeginsWithHoles', 'GateWithoutRoles', 'TrustsEarlierFencing']
const mutants = nightly ? all : all.filter(({ name }) => quick.includes(name))

describe('the named mutants', () => {
  test('include at least as many as the quick selection', () =>
    expect(mutants.length).toBeGreaterThanOrEqual(quick.length))
  test('all change text that their machine still has', () => {
    const stale = all.filter(one => isStale(sources, one))
    expect(stale.map(one => one.name)).toEqual([])
  })
  test.each(mutants.map(one => [one.name, one] as const))('%s is caught by the property that it names', (_, mutant) => {
    const needed = closure(
      sources,
      sources.filter(one => one.file === mutant.file),
    )
    for (const { properties } of violatedBy(needed, mutant))
      expect(properties).toEqual(expect.arrayContaining([...mutant.caught]))
  })
})
