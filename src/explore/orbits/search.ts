import type { ClosedModel } from '../model/closed.ts'
import { Coverage, neverTaken } from '../results/coverage.ts'
import type { Limits, Progress, Report } from '../results/report.ts'
import { Space } from '../world/space.ts'
import { type Effort, OrbitSearch, type SearchMode } from './breadth-first.ts'
import { AbstractionRefined, DataAbstraction } from './data-abstraction.ts'
import { IdChoices } from './id-order.ts'
import type { Symmetry } from './symmetry.ts'

export { traceOf } from './breadth-first.ts'

/**
 * The breadth-first search of `exploring`, over states in which nodes that are alike have no names, and of states that differ in
 * nothing but what is left of the budgets over those with most left. The same verdict, the same violated properties, each by
 * as short a way; counts are those of the states that are kept.
 */
export function* exploringOrbits(
  model: ClosedModel,
  limits: Limits,
  wanted: readonly string[],
  symmetry: Symmetry,
  mode: SearchMode = 'shortest',
): Generator<Progress, Report> {
  const abstraction = new DataAbstraction()
  const effort = { spent: 0 }
  for (;;)
    try {
      return yield* attempt(model, limits, wanted, symmetry, abstraction, effort, mode)
    } catch (error) {
      if (!(error instanceof AbstractionRefined)) throw error
    }
}

function* attempt(
  model: ClosedModel,
  limits: Limits,
  wanted: readonly string[],
  symmetry: Symmetry,
  abstraction: DataAbstraction,
  effort: Effort,
  mode: SearchMode,
): Generator<Progress, Report> {
  const coverage = new Coverage(model)
  const choices = new IdChoices(new Set(model.nodes.flatMap(node => node.stack.machines)), symmetry.idOrderUse)
  const space = new Space(model, choices.intercept(coverage.sites))
  const search = new OrbitSearch(space, limits, wanted, symmetry, abstraction, choices, effort, mode)
  const outcome = yield* search.run()
  const { store, generated, depth, bounded } = search
  return {
    ...{ model: model.name, distinct: store.count, generated, depth, bytes: store.bytes, bounded },
    ...outcome,
    oneSided: coverage.oneSided(),
    coverage: coverage.counts,
    neverTaken: neverTaken(space.parts),
    work: effort.spent,
    reducerRuns: space.parts.locals.reduce((sum, one) => sum + one.outcomes.length, 0),
  }
}
