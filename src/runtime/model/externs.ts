import { isProvided, provide } from '../../core/external.ts'
import { Breach } from '../../core/machine.ts'
import { fromPlain } from '../../core/plain.ts'
import type { Shape } from '../../core/shape.ts'
import type { TFn, TModel, TProgram } from '../../lang/typed.ts'
import { messageOf, SetupError } from './errors.ts'

/** The bodies of a spec's `extern fn`, by `name` or by `module.name`. */
export type Externs = Readonly<Record<string, (...args: never[]) => unknown>>

/** Registers the functions. An exception, or a result of the wrong type, is a runtime error in the spec at the declaration. */
export function provideExterns(program: TProgram, externs: Externs): void {
  const declared = [...program.modules.values()].flatMap(({ fns, file }) =>
    fns.flatMap(fn => {
      const key = externKey(fn)
      return key === undefined ? [] : [{ fn, key, where: `${file}:${fn.span.line}:${fn.span.column}` }]
    }),
  )
  for (const [name, run] of Object.entries(externs)) {
    const [match, other] = declared.filter(({ fn, key }) => name === key || name === fn.name)
    // One module of functions may serve several models.
    if (!match) continue
    if (other) throw new SetupError(`externs: ${name} may be ${match.key} or ${other.key}: use the full name`)
    provide({ [match.key]: checked(match.fn, match.where, run) })
  }
}

function checked(fn: TFn, where: string, run: Externs[string]): Externs[string] {
  return (...args) => {
    try {
      return fromPlain(fn.result as Shape, run(...args), 'its result')
    } catch (error) {
      throw new Breach(where, `extern fn ${fn.name}: ${messageOf(error)}`)
    }
  }
}

function externKey({ body }: TFn): string | undefined {
  return 'expr' in body && body.expr.kind === 'extern' && !('onError' in body.expr) ? body.expr.name : undefined
}

/** The extern functions that a model's machines may call and that have no implementation. */
export function missingExterns(model: TModel): string[] {
  const missing = new Set<string>()
  // Iterating over a set also visits the items that are added meanwhile.
  const parts = new Set<{ kind?: unknown; name?: string }>(model.groups.map(group => group.stack))
  for (const part of parts) {
    if (part.kind === 'extern' && part.name !== undefined && !('onError' in part) && !isProvided(part.name))
      missing.add(part.name)
    for (const inner of Object.values(part)) if (typeof inner === 'object' && inner !== null) parts.add(inner)
  }
  return [...missing]
}
