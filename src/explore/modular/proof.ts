import type { AnyMachine, MachineState } from '../../core/machine.ts'
import { overwrittenBy } from '../../lang/overwritten.ts'
import type { TModel } from '../../lang/typed.ts'
import { isLive } from '../live/liveness.ts'
import type { ClosedModel } from '../model/closed.ts'
import { ConcreteStates } from '../orbits/concrete-states.ts'
import { AbstractionRefined, DataAbstraction } from '../orbits/data-abstraction.ts'
import { IdChoices } from '../orbits/id-order.ts'
import { NotSymmetric } from '../orbits/payloads.ts'
import { PropertyCache } from '../orbits/property-cache.ts'
import type { Symmetry } from '../orbits/symmetry.ts'
import { Templates } from '../orbits/templates.ts'
import { Coverage } from '../results/coverage.ts'
import { Limited, type Limits } from '../results/report.ts'
import { allowed } from '../state/budgets.ts'
import { Space } from '../world/space.ts'
import { Combinations } from './combinations.ts'
import { ThreadModularStates, Unproved } from './thread-modular-states.ts'

type ProofLimits = Pick<Limits, 'work' | 'enough'>

/**
 * Proves `always` properties of a world of views without looking at any history: a property is proved when it holds in every global
 * state that can be put together of what each node may come to by itself (`Seats`). That is more than there are, so what is not
 * proved may hold all the same; where it does not, the search finds how. The budgets of the world do not matter. Gives names.
 */
export function* proveInvariants(
  model: TModel,
  closed: ClosedModel,
  symmetry: Symmetry,
  limits: ProofLimits,
): Generator<void, readonly string[]> {
  const { world, operators } = closed
  if (operators.length > 0 || world.gone) return []
  // What is asked in the middle of rings again and again is still less than to know it.
  const abstraction = new DataAbstraction(Number.POSITIVE_INFINITY)
  const effort = { spent: 0 }
  for (;;)
    try {
      return yield* attempt(model, closed, symmetry, limits, abstraction, effort)
    } catch (error) {
      if (error instanceof AbstractionRefined) continue
      if (error instanceof Unproved || error instanceof NotSymmetric || error instanceof Limited) return []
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
    if (effort.spent > work) throw new Limited(`${work} units of work`)
  }
  const choices = new IdChoices(new Set(closed.nodes.flatMap(node => node.stack.machines)), symmetry.idOrderUse)
  const { parts } = new Space(closed, choices.intercept(new Coverage(closed).sites))
  const templates = new Templates(parts, views, symmetry, abstraction, choices, charge)
  const localStates = new ThreadModularStates(templates, parts, deadVariableReset(model, closed, symmetry))
  const recheck = () => abstraction.recheck(hasGrown => templates.stepsUnchanged(hasGrown))
  for (const _ of localStates.computeFixpoint()) {
    charge(1)
    // At once, while there are few steps to take again.
    if (abstraction.needsRecheck) recheck()
    yield* yieldAndCheckLimit(enough)
  }
  recheck()

  const combinations = new Combinations(templates, localStates.completed, localStates.down, allowed(closed.world))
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
  if (limit) throw new Limited(limit)
}

/**
 * Nodes that are about to install a view, without what its handler writes before it reads it. Only where nothing comes between:
 * in a stack of one machine, without phases.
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
