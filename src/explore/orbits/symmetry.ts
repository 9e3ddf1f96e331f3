import type { AnyMachine } from '../../core/machine.ts'
import type { Asymmetry } from '../../lang/asymmetry.ts'
import { findEscapes, type IdChoice } from '../../lang/id-choice.ts'
import { isLive } from '../../lang/temporal.ts'
import type { TMachine, TModel } from '../../lang/typed.ts'
import { findAsymmetries } from '../model/asymmetries.ts'
import type { ClosedModel } from '../model/closed.ts'
import { classesOf } from '../reduce/classes.ts'
import type { IdOrderUse } from './id-order.ts'

/**
 * Decides statically whether counter abstraction applies to a model. Returns its symmetry, or the `obstacles` that rule
 * it out. Some asymmetries show only during the search, which then throws `NotSymmetric`.
 */
export function symmetryOf(
  model: TModel,
  closed: ClosedModel,
): { readonly symmetry?: Symmetry; readonly obstacles: readonly Asymmetry[] } {
  const { world } = model
  const { views } = world
  const location = { file: model.file, span: model.span }
  const refuse = (what: string) => ({ obstacles: [{ ...location, what }] })
  if (!views?.anyOrder) return refuse('has views, whose members send in the order of their ids')
  const { pauses, cuts } = world.faults
  if (pauses + cuts > 0 || world.schedule.length > 0 || world.clocks || world.faultsAt)
    return refuse('has a world that distinguishes nodes')
  if (closed.properties.some(isLive)) return refuse('has a liveness property')
  if (closed.properties.some(property => property.abstract)) return refuse('refines another model')
  const classes = classesOf(model, closed)
  if (classes.length === 0) return refuse('has no two interchangeable nodes')

  const analysis = findAsymmetries(model, closed, classes)
  const machines = [...new Set(model.groups.flatMap(group => group.stack.machines))]
  const { idOrderUse, obstacles } = idOrderUseOf(machines, analysis.chosen, classes, closed.nodes.length)
  if (analysis.found.length + obstacles.length > 0) return { obstacles: [...analysis.found, ...obstacles] }
  const symmetric = new Set(classes.flat())
  const singletons = [...closed.nodes.keys()].filter(i => !symmetric.has(i)).map(i => [i])
  const roles = [...classes, ...singletons].sort(([a = 0], [b = 0]) => a - b)
  return { symmetry: { roles, idle: analysis.idle, ...(idOrderUse && { idOrderUse }) }, obstacles: [] }
}

/**
 * Checks that the machines use the order of ids in one way only: they assign the lowest (or highest) of a set of nodes
 * to one field, and never pass its value on. All nodes must then form one role, so that any assignment of ids is possible.
 */
function idOrderUseOf(
  machines: readonly TMachine[],
  chosen: readonly IdChoice[],
  classes: readonly (readonly number[])[],
  nodes: number,
): { readonly idOrderUse?: IdOrderUse; readonly obstacles: readonly Asymmetry[] } {
  const [first, ...others] = chosen
  if (!first) return { obstacles: [] }
  const other = others.find(one => one.op !== first.op || one.field !== first.field || one.machine !== first.machine)
  const obstacles = [
    ...(other ? [{ ...other, what: 'chooses nodes by their ids in more than one way' }] : []),
    ...((classes[0]?.length ?? 0) < nodes ? [{ ...first, what: 'orders nodes that are not all symmetric' }] : []),
    ...machines.flatMap(one => findEscapes(one, chosen)),
  ]
  return obstacles.length > 0
    ? { obstacles }
    : { idOrderUse: { op: first.op, machine: first.machine, field: first.field }, obstacles }
}

/** The symmetry of a model. `idle` returns the variables of a machine that are outside the cone of influence. */
export interface Symmetry {
  /** A partition of the node indices into classes of interchangeable nodes. */
  readonly roles: readonly (readonly number[])[]
  readonly idle: (machine: AnyMachine) => ReadonlySet<string>
  /** How the machines use the order of ids, if they do. All nodes are then in one role. */
  readonly idOrderUse?: IdOrderUse
}
