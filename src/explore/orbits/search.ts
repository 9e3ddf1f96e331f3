/*
 * The model checker for models with `views` whose nodes are symmetric, such as those of a `corosync.conf`. It is
 * an explicit-state breadth-first search with counter abstraction: a global state counts the nodes in each local state
 * and does not record their ids, so it stands for a whole orbit of the symmetry group. One transition is a fault, a
 * timer or an operator's command, together with the membership changes and the deliveries that it causes.
 *
 * Further reductions:
 * - Cone of influence: variables that affect no property are reset to their initial values.
 * - Data abstraction: a placeholder replaces flags that a node stores about a peer. If their value affects a result,
 *   the abstraction is refined and the search restarts.
 * - Lazy id order: the order of node ids is decided only when a step needs the lowest (or highest) id of a ring.
 * - Confluence: the delivery orders of a ring are interleaved only if they change the result for some member.
 * - Bisimulation: once only timers can fire, bisimilar states are merged.
 * - Subsumption: a state with larger fault budgets and fewer constraints on the id order replaces an otherwise equal
 *   one.
 *
 * Every counterexample is replayed on concrete nodes without any reduction.
 *
 * Terms:
 * - A role is a class of interchangeable nodes. A node is an index from 0; its id is the index plus 1.
 * - A template is a local state up to a renaming of nodes. A bucket is a set of peers that a template cannot
 *   distinguish.
 * - A group is a set of interchangeable nodes in one global state. A block is a connected component of the network.
 * - A ring is one view with its totally ordered multicasts. It is open from its installation until every message is
 *   delivered, and final if it contains all nodes and no remaining fault or command can change it.
 * - A turn is the signal that lets a member multicast once per ring (`turns` in a model).
 * - The leader is the member of a ring that comes first in the id order.
 * - A `breach` is a runtime error in the spec.
 *
 * Read the files in this order:
 * 1. States: `symmetry`, `template`, `counter-state`, `ring-status`, `orbit`.
 * 2. The search: this file, `breadth-first`, `state-store`, `property-cache`, `projection`, `concrete-states`, `work`.
 * 3. Global transitions: `successors`, `splits`, `membership`, `counter-updates`.
 * 4. Deliveries within a ring: `ring-outcomes`, `ring-state`, `ring-steps`, `ring-search`, `delivery-orders`,
 *    `turn-reduction`, `interrupted-ring`, `bisimulation`.
 * 5. Local steps: `templates`, `template-table`, `signatures`, `payloads`, `step-runner`.
 * 6. Data abstraction: `data-abstraction`, `abstract-set`, `case-split`, `step-log`.
 * 7. The id order: `id-order`, `leaders`, `id-order-reduction`, `id-order-subsumption`.
 * 8. Counterexamples: `counterexample`, `replayer`.
 */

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
 * Checks a model like the full search `exploring`, but on orbits. It finds every property that the full search finds
 * violated, with a counterexample that is no longer. The report counts orbits, not concrete states. In mode `shortest` it stops
 * once it has a violation and every property named in `wanted` is violated. It restarts whenever the data abstraction is
 * refined. Throws `NotSymmetric` if a step turns out to distinguish nodes; the caller can then use the full search.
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

/** Runs one search from the initial states, with the abstraction as refined so far. */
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
    model: model.name,
    distinct: store.count,
    generated,
    depth,
    bytes: store.bytes,
    bounded,
    ...outcome,
    oneSided: coverage.oneSided(),
    coverage: coverage.counts,
    neverTaken: neverTaken(space.parts),
    work: effort.spent,
    reducerRuns: space.parts.locals.reduce((sum, one) => sum + one.outcomes.length, 0),
  }
}
