import path from 'node:path'
import { withRecordedCount } from '../../evidence/counts.ts'
import { readLedger } from '../../evidence/ledger.ts'
import { readNamedText, statsOf } from '../../formats/input/files.ts'
import { isLibrary } from '../../lang/library.ts'
import type { TModel, TScenario } from '../../lang/typed.ts'
import { modelsOf, packageRoot, readSources, type Source, type Specs, specFolder } from '../../spec-loader/load.ts'
import { unknownModelMessage } from '../../spec-loader/no-model.ts'

/** The models and scenarios that one call of `muster check` runs. */
interface Selection {
  readonly models: readonly TModel[]
  /** Empty if models were selected by name alone. */
  readonly scenarios: readonly TScenario[]
  /** Messages that explain why a model was skipped. */
  readonly notes: readonly string[]
}

interface Targets {
  readonly files: readonly string[]
  readonly names: readonly string[]
  readonly nightly: boolean
  /** An option requires exactly one model, so a name selects it instead of adding to the models of the files. */
  readonly single?: boolean
  /** The results are compared with the expected ones, which include the recorded counts. */
  readonly expect?: boolean
  /** The folder of the specs, if it is not the usual one. */
  readonly spec?: string | undefined
}

/** Shipped models with more states than this run only by name, or with `--nightly`. */
export const maxDefaultStates = 1_000_000
/** How often a model with running clocks is simulated, unless the user says otherwise. */
export const timedRuns = 20

/**
 * Selects the models of the given files and names; if a named model is in one of the files, only the named models. Without targets, it
 * selects all models of the user, and the shipped ones with an expected verdict. A `base model` is selected only by its name.
 */
export function selectModels(
  specs: Specs,
  { files, names, nightly, single, spec, expect }: Targets,
): Selection | string {
  const program = specs.program as NonNullable<Specs['program']>
  // A file may lie outside the project, and use the name of one of its models.
  const file = path.relative('.', path.join(spec ?? specFolder(), 'evidence.json'))
  const ledger = files.length === 0 ? readLedger(file) : undefined
  if (expect && typeof ledger === 'string') return `${file}: ${ledger}`
  const all = new Map(
    [...modelsOf(program)].map(([name, one]) => [name, ledger ? withRecordedCount(one, ledger) : one]),
  )
  const unknown = names.find(name => !all.has(name))
  if (unknown !== undefined && statsOf(unknown)?.isFile())
    return `${unknown} is no spec, configuration or status that Muster knows; logs go to muster conform`
  if (unknown !== undefined) return unknownModelMessage(unknown, all)
  const named = names.map(name => all.get(name) as TModel)
  if (single && named.length > 0) return { models: named, scenarios: [], notes: [] }
  const modules = [...program.modules.entries()]
  if (files.length + names.length > 0) {
    const texts = new Set(files.map(file => readNamedText(file)))
    const inFiles = new Set(specs.sources.filter(one => texts.has(one.text)).map(one => one.module))
    const models = [...all.values()].filter(model => inFiles.has(model.module))
    if (named.some(model => models.includes(model))) return { models: [...new Set(named)], scenarios: [], notes: [] }
    const scenarios = modules.flatMap(([name, one]) => (inFiles.has(name) ? one.scenarios : []))
    if (files.length > 0 && models.every(one => one.isBase) && names.length + scenarios.length === 0)
      return `there is no model in these files${models.length > 0 ? ', apart from base models' : ''}`
    return {
      models: [...new Set([...models.filter(one => !one.isBase), ...named])],
      scenarios,
      notes: baseNotes(models),
    }
  }
  const own = ownModels(specs.sources, [...all.values()])
  const isLarge = (model: TModel): boolean => (model.expect.distinct ?? 0) > maxDefaultStates
  const expecting = [...all.values()]
    .filter(model => !isLibrary(model) && !model.isBase && model.expect.verdict !== undefined)
    .filter(model => (nightly ? isLarge(model) : !isLarge(model) || own.includes(model)))
  if (nightly) return { models: expecting, scenarios: [], notes: [] }
  const scenarios = modules.flatMap(([, one]) => one.scenarios)
  const withoutExpect = modelsWithoutExpect(specs.sources, [...all.values()])
  const timed = withoutExpect.filter(model => model.world.running)
  const models = [...expecting, ...withoutExpect.filter(model => !model.world.running)]
  if (models.length + scenarios.length + timed.length === 0) return 'there is no model in these specs'
  const notes = timed.map(
    ({ name }) => `${name} is not explored because it has running clocks: use muster simulate ${name}`,
  )
  return { models, scenarios, notes: [...baseNotes(own), ...notes] }
}

/** The models of the user's own files that have no expected verdict, apart from base models. */
export function modelsWithoutExpect(sources: readonly Source[], models: readonly TModel[]): TModel[] {
  return ownModels(sources, models).filter(one => one.expect.verdict === undefined && !one.isBase)
}

function ownModels(sources: readonly Source[], models: readonly TModel[]): TModel[] {
  const shipped = new Set(readSources(path.join(packageRoot(), 'spec')).map(one => one.text))
  const own = new Set(sources.filter(one => !shipped.has(one.text)).map(one => one.module))
  return models.filter(one => own.has(one.module) && !isLibrary(one))
}

function baseNotes(models: readonly TModel[]): string[] {
  return models.flatMap(({ name, isBase }) => (isBase ? `${name} is not explored because it is a base model` : []))
}
