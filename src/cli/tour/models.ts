import type { TModel, TProgram } from '../../lang/typed.ts'
import { clearProgress, exploreModel } from '../../search/explore-models.ts'
import { linkMachines, modelsOf } from '../../specs/load.ts'
import type { Part } from './part.ts'

/** Models that take longer are left to `muster check`: the whole tour is to end within a minute and a half. */
const largest = 1_000

/** Explores the shipped models. Those that do what they say are counted, and any other is named. */
export async function explored(program: TProgram, say: (line: string) => void): Promise<Part> {
  const machineOf = await linkMachines(program)
  const models = [...modelsOf(program).values()].filter(tourModel)
  const wrong: string[] = []
  let [states, surprises] = [0, 0]
  for (const model of models) {
    const { report, unmet, refused } = await exploreModel(model, program, machineOf)
    clearProgress()
    states += report.distinct
    const bad = [...unmet, ...refused].join('; ')
    if (report.verdict === 'violated' && bad === '') surprises++
    if (bad === '') continue
    wrong.push(`${model.name}: ${bad}`)
    say(`     BAD ${model.name} ${bad}`)
  }
  const told = `${models.length} models, ${states.toLocaleString('en-GB')} states: ${models.length - surprises} hold, ${surprises} produce their expected counterexample`
  return { what: 'check', good: wrong.length === 0, told: wrong.length === 0 ? told : wrong.join('\n') }
}

/** Rings that are given up make a model of few states a long one. */
function tourModel({ expect, world }: TModel): boolean {
  return expect.verdict !== undefined && (expect.distinct ?? 0) <= largest && world.faults.abandoned === 0
}
