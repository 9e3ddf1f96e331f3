/*
 * Liveness checking, after the safety search. `explicit` builds the state graph, and `formulas` turns a property into predicates on its
 * states. `violation` looks for a deadlock or a fair strongly connected component (`components`, `fair`) that avoids the goal, and
 * `lasso` builds the counterexample.
 */

import type { ClosedProperty } from '../model/closed.ts'
import { replay } from '../results/path.ts'
import type { Conclusion, Finding, Phase } from '../results/report.ts'
import type { Space } from '../world/space.ts'
import type { Built, Explicit } from './explicit.ts'
import { formulasOf } from './formulas.ts'
import { type Run, sourceOf } from './graph.ts'
import { scratchBytes } from './scratch.ts'
import { isTested, stemTo, violation } from './violation.ts'

export function isLive({ temporal }: ClosedProperty): boolean {
  return temporal === 'leadsTo' || temporal === 'eventually' || temporal === 'always eventually'
}

/**
 * Checks `leadsTo`, `eventually` and `always eventually` on all fair, maximal runs. A run that leaves the model's bounds is not
 * checked, and a property that only such runs could violate is vacuous. A counterexample is a lasso (`loop`) or ends in a deadlock.
 * `safe` is the conclusion of the safety search. `building` builds the graph. The memory that a phase yields includes what it is
 * about to allocate.
 */
export function* liveness(
  space: Space,
  safe: Conclusion,
  building: Generator<Built, Explicit>,
): Generator<Phase, Conclusion> {
  const { bounds, properties } = space.model
  let step = building.next()
  for (; !step.done; step = building.next()) yield { name: 'liveness, building the graph', ...step.value }
  const graph = step.value
  // Without an initial state there is no run.
  if (space.hasRoot && graph.size === 1) return safe
  const findings: Finding[] = []
  const vacuous = [...safe.vacuous]
  for (const property of properties.filter(isLive)) {
    const phase = { name: `liveness of ${property.name}`, bytes: graph.bytes + scratchBytes * graph.size }
    yield phase
    const formulas = formulasOf(property, graph)
    const found = yield* counterexample(property, formulas, graph, phase)
    if (found) {
      const { edges, ...rest } = found
      const path = edges.map(edge => edge - (graph.first[sourceOf(graph, edge)] as number))
      findings.push({ property: property.name, ...rest, length: path.length, path, steps: replay(space, path).steps })
    } else if (hasNoInstance(property, formulas)) vacuous.push(`an instance of ${property.temporal} ${property.name}`)
    else if (bounds.length > 0 && !isSwitchedOff(property) && Array.isArray(formulas) && !isTested(graph, formulas))
      vacuous.push(`a fair behaviour within the bounds that tests ${property.temporal} ${property.name}`)
  }
  if (findings.length > 0) return { ...safe, verdict: 'violated', findings }
  return vacuous.length > safe.vacuous.length ? { ...safe, verdict: 'vacuous', vacuous } : safe
}

/** Whether the `for` of a property ranges over nothing. For `leadsTo`, the safety search reports that as an antecedent that never held. */
function hasNoInstance({ temporal }: ClosedProperty, formulas: ReturnType<typeof formulasOf>): boolean {
  return temporal !== 'leadsTo' && Array.isArray(formulas) && formulas.length === 0
}

/** A derived model disables a property by restating it as `true`. */
function isSwitchedOff({ text }: ClosedProperty): boolean {
  return text === 'true'
}

type Counterexample = Run & Pick<Finding, 'text' | 'instance'>

/** Finds a counterexample to a property. If several instances are violated, the shortest is returned. */
function* counterexample(
  property: ClosedProperty,
  formulas: ReturnType<typeof formulasOf>,
  graph: Explicit,
  phase: Phase,
): Generator<Phase, Counterexample | undefined> {
  if ('breach' in formulas) return { text: formulas.breach, edges: stemTo(graph, formulas.state) ?? [] }
  let best: Counterexample | undefined
  for (const { instance, ...formula } of formulas) {
    yield phase
    // Without `for` the order stays: models state the lengths that it gives in `expect`.
    const run = violation(graph, formula, instance !== undefined)
    if (!run || (best && best.edges.length <= run.edges.length)) continue
    const end = run.loop === undefined ? ': deadlock, no action is enabled and the goal is not reached' : ''
    const text = `${property.text}${instance ? `, with ${instance}` : ''}${end}`
    best = { text, ...run, ...(instance && { instance }) }
  }
  return best
}
