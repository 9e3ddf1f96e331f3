import type { AnyMachine, MachineState } from '../../core/machine.ts'
import { overwrittenBy } from '../../lang/overwritten.ts'
import type { TModel } from '../../lang/typed.ts'
import { isLive } from '../live/liveness.ts'
import type { ClosedModel } from '../model/closed.ts'
import { Anew, Forgetting } from '../orbits/data-abstraction.ts'
import type { Likeness } from '../orbits/symmetry.ts'
import { NamedStates } from '../orbits/concrete-states.ts'
import { Choices } from '../orbits/id-order.ts'
import { NotAlike } from '../orbits/payloads.ts'
import { Templates } from '../orbits/templates.ts'
import { Verdicts } from '../orbits/property-cache.ts'
import { Coverage } from '../results/coverage.ts'
import { Limited, type Limits } from '../results/report.ts'
import { allowed } from '../state/budgets.ts'
import { Space } from '../world/space.ts'
import { Arrangements } from './combinations.ts'
import { Seats, Unproved } from './thread-modular-states.ts'

type Within = Pick<Limits, 'work' | 'enough'>

/**
 * Proves `always` properties of a world of views without looking at any history: a property is proved when it holds in every global
 * state that can be put together of what each node may come to by itself (`Seats`). That is more than there are, so what is not
 * proved may hold all the same; where it does not, the search finds how. The budgets of the world do not matter. Gives names.
 */
export function* proving(
  model: TModel,
  closed: ClosedModel,
  likeness: Likeness,
  limits: Within,
): Generator<void, readonly string[]> {
  const { world, operators } = closed
  if (operators.length > 0 || world.gone) return []
  // What is asked in the middle of rings again and again is still less than to know it.
  const forgetting = new Forgetting(Number.POSITIVE_INFINITY)
  const effort = { spent: 0 }
  for (;;)
    try {
      return yield* attempt(model, closed, likeness, limits, forgetting, effort)
    } catch (error) {
      if (error instanceof Anew) continue
      if (error instanceof Unproved || error instanceof NotAlike || error instanceof Limited) return []
      throw error
    }
}

function* attempt(
  model: TModel,
  closed: ClosedModel,
  likeness: Likeness,
  { work = Number.POSITIVE_INFINITY, enough }: Within,
  forgetting: Forgetting,
  effort: { spent: number },
): Generator<void, readonly string[]> {
  const { views } = closed.world
  if (!views) throw new Unproved('it has no views')
  const pulse = (cost: number) => {
    effort.spent += cost
    if (effort.spent > work) throw new Limited(`${work} units of work`)
  }
  const choices = new Choices(new Set(closed.nodes.flatMap(node => node.stack.machines)), likeness.ordering)
  const { parts } = new Space(closed, choices.between(new Coverage(closed).sites))
  const templates = new Templates(parts, views, likeness, forgetting, choices, pulse)
  const seats = new Seats(templates, parts, overwrittenAt(model, closed, likeness))
  const settle = () => forgetting.settle(isNews => templates.holdWith(isNews))
  for (const _ of seats.fill()) {
    pulse(1)
    // At once, while there are few steps to take again.
    if (forgetting.isUnsettled) settle()
    yield* paused(enough)
  }
  settle()

  const arrangements = new Arrangements(templates, seats.ended, seats.down, allowed(closed.world))
  const named = new NamedStates(parts, templates, forgetting)
  const monitors = seats.monitors()
  const proved: string[] = []
  for (const property of closed.properties) {
    if (property.temporal !== 'always' || isLive(property)) continue
    const verdicts = new Verdicts(property, templates)
    try {
      for (const state of arrangements.seenBy(verdicts, property.reads.monitors ? monitors : [0], closed)) {
        pulse(1)
        yield* paused(enough)
        if (verdicts.ruling(state, () => named.viewOf(state)) !== true) throw new Unproved('it may be violated')
      }
      proved.push(property.name)
    } catch (error) {
      if (!(error instanceof Unproved)) throw error
    }
  }
  settle()
  return proved
}

function* paused(enough: Limits['enough']): Generator<void> {
  yield
  const limit = enough()
  if (limit) throw new Limited(limit)
}

/**
 * Nodes that are about to install a view, without what its handler writes before it reads it. Only where nothing comes between:
 * in a stack of one machine, without phases.
 */
function overwrittenAt(
  model: TModel,
  closed: ClosedModel,
  { roles }: Likeness,
): (state: readonly MachineState[], role: number) => readonly MachineState[] {
  const signal = closed.world.views?.installed.name
  const written = roles.map(([first = 0]) => {
    const node = closed.nodes[first]
    const [machine, ...others] = node?.stack.machines ?? []
    const text = model.groups.flatMap(one => one.stack.machines).find(one => one.name === machine?.name)
    const [handler, ...more] = text?.handlers.filter(one => one.shape?.name === signal) ?? []
    if (!machine || !text || !handler || others.length + more.length + text.phases.length > 0) return {}
    return asAtFirst(machine, node?.contexts[0], overwrittenBy(text, handler))
  })
  return ([own, ...others], role) => [Object.freeze({ ...own, ...written[role] }) as MachineState, ...others]
}

function asAtFirst(machine: AnyMachine, context: unknown, fields: ReadonlySet<string>): Record<string, unknown> {
  const first = machine.initial(context as never) as unknown as Record<string, unknown>
  return Object.fromEntries([...fields].map(name => [name, first[name]]))
}
