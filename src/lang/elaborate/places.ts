import type { Place } from '../tree.ts'
import type { TPathStep, Type } from '../typed.ts'
import { didYouMean, report, type Scope } from './context.ts'
import { exprOf, infer } from './expr.ts'
import { named } from './source-names.ts'
import { int, isUnknown, show, unknown } from './types.ts'

/** Checks the fields and keys on the left of an assignment to a variable of type `start`, and returns the type at their end. */
export function pathOf(scope: Scope, place: Place, start: Type): { path: TPathStep[]; type: Type } {
  let type = start
  const path: TPathStep[] = []
  for (const step of place.path) {
    if (step.kind === 'field') {
      const found = type.kind === 'record' ? named(scope, type.fields, step.name) : undefined
      if (!found && !isUnknown(type))
        report(
          scope,
          'MU033',
          step.name.span,
          `${show(type)} has no field \`${step.name.text}\``,
          type.kind === 'record'
            ? didYouMean(
                step.name.text,
                type.fields.map(one => one.name),
              )
            : undefined,
        )
      if (type.kind === 'record') path.push({ kind: 'field', name: found?.name ?? step.name.text, shape: type })
      type = found?.shape ?? unknown
    } else {
      const isMap = type.kind === 'map'
      if (type.kind !== 'map' && type.kind !== 'list') {
        if (!isUnknown(type))
          report(scope, 'MU032', step.key.span, `only maps and lists have \`[…]\`; this is ${show(type)}`)
        infer(scope, step.key, unknown)
        type = unknown
        continue
      }
      path.push({
        kind: 'key',
        key: exprOf(scope, step.key, type.kind === 'map' ? type.key : int, 'the key'),
        of: isMap ? 'map' : 'list',
      })
      type = type.of
    }
  }
  return { path, type }
}
