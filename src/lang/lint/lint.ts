import type { Diagnostic } from '../../core/diagnostic.ts'
import type { TModel, TProgram } from '../typed.ts'
import { activityOf } from './activity.ts'
import { deadGuards, deadHandlers, lintWorld } from './unreachable.ts'
import { lintMutant, uncheckedProperties, vacuousProperties } from './vacuous.ts'

/**
 * Warns about a well-typed program whose search would prove less than it seems to. `baseOf` maps each derived model to its base. A base
 * without `expect` may be incomplete, so its world and properties are not linted.
 */
export function lint(program: TProgram, baseOf: ReadonlyMap<string, string>): Diagnostic[] {
  const bases = new Set(baseOf.values())
  const modules = [...program.modules.values()]
  const models = modules.flatMap(one => one.models).map(model => ({ model, activity: activityOf(model) }))
  const scenarios = modules.flatMap(one => one.scenarios).filter(one => one.acts.some(act => act.kind === 'run'))
  const played = scenarios.map(({ model, acts }) => ({ model, activity: activityOf(model, acts) }))
  const isSearched = ({ name, expect }: TModel) =>
    expect.verdict === undefined ? !bases.has(name) : expect.verdict !== 'vacuous'
  const searched = models.filter(one => isSearched(one.model))
  return [
    ...searched.flatMap(lintWorld),
    ...vacuousProperties(searched, ({ name }) => models.find(one => one.model.name === baseOf.get(name))?.model),
    ...deadHandlers([...models, ...played]),
    ...modules.flatMap(one => [
      ...one.machines.flatMap(uncheckedProperties),
      ...one.machines.flatMap(deadGuards),
      ...one.mutants.flatMap(lintMutant),
    ]),
  ]
}
