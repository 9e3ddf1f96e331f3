import type { AnyMachine } from '../core/machine.ts'
import { close } from '../explore/model/close.ts'
import { belongsTo, type Checkpoint, machinesIn } from '../explore/results/checkpoint.ts'
import type { TModel, TProgram } from '../lang/typed.ts'
import { earlierRelease } from '../spec-loader/earlier.ts'
import { linkMachines, modelsOf, readSources, type Source, shippedFolder } from '../spec-loader/load.ts'

/** Models together with the program and the machines needed to explore them. */
export interface Explorable {
  readonly models: readonly TModel[]
  readonly program: TProgram
  readonly sources: readonly Source[]
  readonly machineOf: (name: string) => AnyMachine
}

/**
 * Finds the model as the earlier release that wrote a checkpoint had it: with that release's settings, or for a shipped model with
 * its text too. Returns `undefined` if today's matches, or none does.
 */
export async function earlierModel(checkpoint: Checkpoint, today: Explorable): Promise<Explorable | undefined> {
  const fits = ({ models, program, machineOf }: Explorable): boolean =>
    models.some(model => belongsTo(checkpoint, close(model, program, machineOf)))
  if (today.models[0]?.name !== checkpoint.model || fits(today)) return undefined
  if (fits(withFormerDefaults(today))) return withFormerDefaults(today)
  const shipped = new Set(readSources(shippedFolder()).map(one => one.text))
  if (!today.sources.every(one => shipped.has(one.text))) return undefined
  const { program, sources = [] } = (await earlierRelease(checkpoint.model, machinesIn(checkpoint))) ?? {}
  const model = program && modelsOf(program).get(checkpoint.model)
  if (!model) return undefined
  const earlier = { models: [model], program, sources, machineOf: await linkMachines(program) }
  return [earlier, withFormerDefaults(earlier)].find(fits)
}

/** Up to 0.7.0, a model without `deployed settings` had the default in front of each `deployed` value. */
function withFormerDefaults(explorable: Explorable): Explorable {
  return { ...explorable, models: explorable.models.map(model => ({ ...model, hasFormerDefaults: true })) }
}
