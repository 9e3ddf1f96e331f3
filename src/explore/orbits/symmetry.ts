import type { AnyMachine } from '../../core/machine.ts'
import { type Chosen, goesOn } from '../../lang/ordering.ts'
import type { Telling } from '../../lang/telling.ts'
import type { TMachine, TModel } from '../../lang/typed.ts'
import { isLive } from '../live/liveness.ts'
import type { ClosedModel } from '../model/closed.ts'
import { toldApart } from '../model/told-apart.ts'
import { classesOf } from '../reduce/classes.ts'
import type { Ordering } from './id-order.ts'

/** Which nodes of a world of views are alike, or why that says nothing: `telling`. */
export function likenessOf(
  model: TModel,
  closed: ClosedModel,
): { readonly likeness?: Likeness; readonly telling: readonly Telling[] } {
  const { world } = model
  const { views } = world
  const place = { file: model.file, span: model.span }
  const because = (what: string) => ({ telling: [{ ...place, what }] })
  if (!views?.anyOrder) return because('has views, whose members send in the order of their ids')
  const { pauses, cuts } = world.faults
  if (pauses + cuts > 0 || world.schedule.length > 0 || world.clocks)
    return because('has a world that distinguishes nodes')
  if (closed.properties.some(isLive)) return because('has a liveness property')
  if (closed.properties.some(one => one.abstract)) return because('refines another model')
  const classes = classesOf(model, closed)
  if (classes.length === 0) return because('has no two interchangeable nodes')

  const told = toldApart(model, closed, classes)
  const machines = [...new Set(model.groups.flatMap(one => one.stack.machines))]
  const { ordering, telling } = orderingOf(machines, told.chosen, classes, closed.nodes.length)
  if (told.found.length + telling.length > 0) return { telling: [...told.found, ...telling] }
  const moved = new Set(classes.flat())
  const singles = [...closed.nodes.keys()].filter(i => !moved.has(i)).map(i => [i])
  const roles = [...classes, ...singles].sort(([a = 0], [b = 0]) => a - b)
  return { likeness: { roles, idle: told.idle, ...(ordering && { ordering }) }, telling: [] }
}

/**
 * What is done with the order of ids, where that is no more than choosing the first of several, or the last. All nodes are
 * alike then: any order of them will do.
 */
function orderingOf(
  machines: readonly TMachine[],
  chosen: readonly Chosen[],
  classes: readonly (readonly number[])[],
  nodes: number,
): { readonly ordering?: Ordering; readonly telling: readonly Telling[] } {
  const [first, ...others] = chosen
  if (!first) return { telling: [] }
  const other = others.find(one => one.op !== first.op || one.field !== first.field || one.machine !== first.machine)
  const telling = [
    ...(other ? [{ ...other, what: 'chooses nodes by their ids in more than one way' }] : []),
    ...((classes[0]?.length ?? 0) < nodes ? [{ ...first, what: 'orders nodes that are not all symmetric' }] : []),
    ...machines.flatMap(one => goesOn(one, chosen)),
  ]
  return telling.length > 0
    ? { telling }
    : { ordering: { op: first.op, machine: first.machine, field: first.field }, telling }
}

/** Nodes that are alike, and what of their machines makes no difference. */
export interface Likeness {
  /** Every node is in one, by index. */
  readonly roles: readonly (readonly number[])[]
  readonly idle: (machine: AnyMachine) => ReadonlySet<string>
  /** What their machines do with the order of ids, if anything; then all nodes are in one role. */
  readonly ordering?: Ordering
}
