/*
 * Proves invariants of a model with `views` for any number of faults, by thread-modular analysis (Flanagan and Qadeer,
 * "Thread-modular model checking", SPIN 2003):
 * 1. Compute to a fixpoint the local states that one node can reach under any views, any crashes, and any messages that
 *    some node can send.
 * 2. Combine these local states into global states, over every partition of the nodes.
 * 3. Evaluate each invariant on all combinations.
 *
 * The combinations are a superset of the reachable states, whatever the fault budgets are, so the method is sound. It
 * is incomplete, because it forgets how the states of different nodes are correlated: an invariant that is not proved
 * may still hold.
 *
 * Read this file, then `thread-modular-states` (step 1), then `combinations` and `counts` (step 2). Local steps, the
 * data abstraction and the evaluation of properties come from `../orbits`, whose `search.ts` defines the terms.
 */

import type { AnyMachine, MachineState } from '../../core/machine.ts'
import { overwrittenBy } from '../../lang/overwritten.ts'
import { isLive } from '../../lang/temporal.ts'
import type { TModel } from '../../lang/typed.ts'
import type { ClosedModel } from '../model/closed.ts'
import { ConcreteStates } from '../orbits/concrete-states.ts'
import { AbstractionRefined, DataAbstraction } from '../orbits/data-abstraction.ts'
import { IdChoices } from '../orbits/id-order.ts'
import { NotSymmetric } from '../orbits/payloads.ts'
import { PropertyCache } from '../orbits/property-cache.ts'
import type { Symmetry } from '../orbits/symmetry.ts'
import { Templates } from '../orbits/templates.ts'
import { Coverage } from '../results/coverage.ts'
import { LimitReached, type Limits } from '../results/report.ts'
import { initialBudgets } from '../state/budgets.ts'
import { Space } from '../world/space.ts'
import { Combinations } from './combinations.ts'
import { ThreadModularStates, Unproved } from './thread-modular-states.ts'

type ProofLimits = Pick<Limits, 'work' | 'enough'>

/**
 * Returns the names of the `always` properties that it proves. It proves none if the model has operators or nodes that
 * leave (`gone after`), if a step may fail, or if a limit is reached. The analysis restarts whenever the data abstraction is refined.
 */
export function* proveInvariants(
  model: TModel,
  closed: ClosedModel,
  symmetry: Symmetry,
  limits: ProofLimits,
): Generator<void, readonly string[]> {
  const { world, operators } = closed
  if (operators.length > 0 || world.gone) return []
  // Case splits within rings are not limited here, because they cost less than keeping the values concrete.
  const abstraction = new DataAbstraction(Number.POSITIVE_INFINITY)
  const effort = { spent: 0 }
  for (;;)
    try {
      return yield* attempt(model, closed, symmetry, limits, abstraction, effort)
    } catch (error) {
      if (error instanceof AbstractionRefined) continue
      if (error instanceof Unproved || error instanceof NotSymmetric || error instanceof LimitReached) return []
      throw error
    }
}

function* attempt(
  model: TModel,
  closed: ClosedModel,
  symmetry: Symmetry,
  { work = Number.POSITIVE_INFINITY, enough }: ProofLimits,
  abstraction: DataAbstraction,
  effort: { spent: number },
): Generator<void, readonly string[]> {
  const { views } = closed.world
  if (!views) throw new Unproved('it has no views')
  const charge = (cost: number) => {
    effort.spent += cost
    if (effort.spent > work) throw new LimitReached(`${work} units of work`)
  }
  const choices = new IdChoices(new Set(closed.nodes.flatMap(node => node.stack.machines)), symmetry.idOrderUse)
  const { parts } = new Space(closed, choices.intercept(new Coverage(closed).sites))
  const templates = new Templates(parts, views, symmetry, abstraction, choices, charge)
  const localStates = new ThreadModularStates(templates, parts, deadVariableReset(model, closed, symmetry))
  const recheck = () => abstraction.recheck(hasGrown => templates.stepsUnchanged(hasGrown))
  for (const _ of localStates.computeFixpoint()) {
    charge(1)
    // An early recheck is cheap, because there are few cached steps to repeat.
    if (abstraction.needsRecheck) recheck()
    yield* yieldAndCheckLimit(enough)
  }
  recheck()

  const combinations = new Combinations(
    templates,
    localStates.completed,
    localStates.down,
    initialBudgets(closed.world),
  )
  const concrete = new ConcreteStates(parts, templates, abstraction)
  const monitors = localStates.monitors()
  const proved: string[] = []
  for (const property of closed.properties) {
    if (property.temporal !== 'always' || isLive(property)) continue
    const cache = new PropertyCache(property, templates)
    try {
      for (const state of combinations.statesFor(cache, property.reads.monitors ? monitors : [0], closed)) {
        charge(1)
        yield* yieldAndCheckLimit(enough)
        if (cache.evaluate(state, () => concrete.viewOf(state)) !== true) throw new Unproved('it may be violated')
      }
      proved.push(property.name)
    } catch (error) {
      if (!(error instanceof Unproved)) throw error
    }
  }
  recheck()
  return proved
}

function* yieldAndCheckLimit(enough: Limits['enough']): Generator<void> {
  yield
  const limit = enough()
  if (limit) throw new LimitReached(limit)
}

/**
 * Returns a function that resets the variables that are dead before a view is installed, because its handler writes
 * them before reading them. That merges states between rings. It applies only to a stack of one machine without phases
 * and with one handler for the view, where no other code can read them first.
 */
function deadVariableReset(
  model: TModel,
  closed: ClosedModel,
  { roles }: Symmetry,
): (state: readonly MachineState[], role: number) => readonly MachineState[] {
  const signal = closed.world.views?.installed.name
  const resets = roles.map(([first = 0]) => {
    const node = closed.nodes[first]
    const [machine, ...others] = node?.stack.machines ?? []
    const definition = model.groups.flatMap(group => group.stack.machines).find(one => one.name === machine?.name)
    const [handler, ...more] = definition?.handlers.filter(handler => handler.shape?.name === signal) ?? []
    if (!machine || !definition || !handler || others.length + more.length + definition.phases.length > 0) return {}
    return initialValues(machine, node?.contexts[0], overwrittenBy(definition, handler))
  })
  return ([own, ...others], role) => [Object.freeze({ ...own, ...resets[role] }) as MachineState, ...others]
}

function initialValues(machine: AnyMachine, context: unknown, fields: ReadonlySet<string>): Record<string, unknown> {
  const initial = machine.initial(context as never) as unknown as Record<string, unknown>
  return Object.fromEntries([...fields].map(name => [name, initial[name]]))
}
