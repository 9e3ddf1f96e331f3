import { propertyValueOf } from '../model/property-value.ts'
import { viewOf } from '../state/property-evaluator.ts'
import type { Space } from '../world/space.ts'
import type { Finding } from './report.ts'

/** Adds the values for which a quantified invariant is false at the end of its counterexample. */
export function withWitness(space: Space, finding: Finding): Finding {
  const property = space.model.properties.find(({ name, text }) => name === finding.property && text === finding.text)
  if (property?.temporal !== 'always' || !property.witness) return finding
  space.begin()
  let state = space.next.slice()
  for (const wanted of finding.path) {
    let action = 0
    space.expand(state, () => {
      if (action++ === wanted) state = space.next.slice()
    })
  }
  const view = viewOf(space.parts, state)
  const witness = propertyValueOf(() => property.evaluate(view)) === false && property.witness(view)
  return witness ? { ...finding, witness } : finding
}
