import type { Stack } from '../../../src/core/stack.ts'
import type { TModel, TProgram } from '../../../src/lang/typed.ts'

/** Returns the named model, or else the first one that has exactly these stacks and expects no violation. */
export function modelFor(
  stacks: readonly Stack[],
  program: TProgram,
  wanted: string | undefined,
): TModel | { readonly none: string } {
  const models = [...program.modules.values()].flatMap(module => module.models)
  const ran = new Set(stacks.map(one => one.name))
  const stacksOf = (model: TModel) => new Set(model.groups.map(group => group.stack.name))
  const names = [...ran].join(' and ')
  if (wanted !== undefined) {
    const named = models.find(model => model.name === wanted)
    if (!named) return { none: `unknown model ${wanted}: no property was checked` }
    const missing = [...ran].find(one => !stacksOf(named).has(one))
    if (missing === undefined) return named
    return { none: `model ${wanted} does not include ${missing}: no property was checked` }
  }
  const matches = (model: TModel) => {
    const its = stacksOf(model)
    return its.size === ran.size && [...ran].every(one => its.has(one))
  }
  const found = models.find(model => model.expect.violated.length === 0 && matches(model))
  return found ?? { none: `no model includes ${names}${ran.size > 1 ? ' together' : ''}: no property was checked` }
}
