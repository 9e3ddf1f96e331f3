import { Breach } from '../../core/machine.ts'
import type { List, Value } from '../../core/value.ts'
import type { ClosedProperty } from '../model/closed.ts'
import { difference } from '../model/difference.ts'
import type { Parts } from '../state/parts.ts'
import { viewOf } from '../state/property-evaluator.ts'

/** The values of a refinement mapping in a state, or the runtime error that evaluating it raised. */
export type Mapped = { readonly values: List<Value> } | { readonly breach: string }

/** Undefined where properties are not evaluated. */
export function mappedIn({ mapping }: ClosedProperty, parts: Parts, state: Int32Array): Mapped | undefined {
  const view = viewOf(parts, state)
  if (!mapping || parts.isRoot(state) || !view.settled) return undefined
  try {
    return { values: mapping.values(view) }
  } catch (error) {
    if (!(error instanceof Breach)) throw error
    return { breach: error.message }
  }
}

/** Describes the changes of a step in the expressions of the abstract models. A stuttering step has none. */
export function mappedChanges(parts: Parts, before: Int32Array, after: Int32Array): string[] {
  return parts.model.properties.flatMap(property => {
    const { abstract } = property
    if (!abstract) return []
    const [was, is] = [mappedIn(property, parts, before), mappedIn(property, parts, after)]
    if (!was || !is || 'breach' in was || 'breach' in is) return []
    return (abstract.properties[0]?.mapping?.texts ?? []).flatMap((text, i) =>
      difference(was.values.items[i], is.values.items[i], `as ${abstract.name}, ${text}`),
    )
  })
}
