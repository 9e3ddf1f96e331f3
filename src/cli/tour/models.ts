import { clearProgress, exploreModel } from '../../explore-runner/explore-models.ts'
import type { TModel, TProgram } from '../../lang/typed.ts'
import { linkMachines, modelsOf } from '../../spec-loader/load.ts'
import type { Part } from './part.ts'

/** Small models of each of the five machines, some with a known counterexample. `muster check` has all the others. */
const tourModels: readonly string[] = [
  'Evs2Late',
  'Majority3',
  'PairSplit',
  'PairFresh',
  'ClusterCrash',
  'ClusterUnfenced',
  'WatchdogSplit',
  'TicketLostUpdate',
  'SitesCut',
  'ConvergesAfterMissedGrant',
  'SatellitesAdopted',
  'SatellitesLastResort',
]

/** Explores the tour's models. It counts those that match their `expect`, and names the others. */
export async function exploreTourModels(program: TProgram, print: (line: string) => void): Promise<Part> {
  const machineOf = await linkMachines(program)
  const all = modelsOf(program)
  const models = tourModels.map(name => all.get(name) as TModel)
  const wrong: string[] = []
  let [states, expectedViolations] = [0, 0]
  for (const model of models) {
    const { report, unmet, refused } = await exploreModel(model, program, machineOf)
    clearProgress()
    states += report.distinct
    const bad = [...unmet, ...refused].join('; ')
    if (report.verdict === 'violated' && bad === '') expectedViolations++
    if (bad === '') continue
    wrong.push(`${model.name}: ${bad}`)
    print(`     BAD ${model.name} ${bad}`)
  }
  const told = `${models.length} models, ${states.toLocaleString('en-GB')} states: ${models.length - expectedViolations} hold, ${expectedViolations} produce their expected counterexample`
  return { what: 'check', good: wrong.length === 0, told: wrong.length === 0 ? told : wrong.join('\n') }
}
