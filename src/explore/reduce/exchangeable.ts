import type { AnyMachine, NodeId } from '../../core/machine.ts'
import { key } from '../../core/value.ts'
import type { Asymmetry } from '../../lang/asymmetry.ts'
import { SymmetryAnalysis } from '../../lang/symmetry.ts'
import { keepsOrder, type TModel } from '../../lang/typed.ts'
import { findAsymmetries, sharedConfig } from '../model/asymmetries.ts'
import { readsInFlight } from '../model/checker-only.ts'
import type { ClosedModel } from '../model/closed.ts'
import { classesOf } from './classes.ts'

/** The symmetry between the nodes of a model. */
export interface Exchangeable {
  /** Classes of at least two node indices. Any permutation within the classes is a symmetry of the model. */
  readonly classes: readonly (readonly number[])[]
  /** The constructs that may break the symmetry, if there are no classes although some nodes are configured alike. */
  readonly telling: readonly Asymmetry[]
  /** In a world of views, the fields outside the cone of influence. These may depend on node ids. */
  readonly idle?: (machine: AnyMachine) => ReadonlySet<string>
}

/** Finds the symmetry between nodes from the model: its configuration, its world, and the text of its machines and properties. */
export function exchangeable(model: TModel, closed: ClosedModel): Exchangeable {
  const classes = classesOf(model, closed)
  if (classes.length === 0) return { classes, telling: [] }
  const none = (what: string) => ({ classes: [], telling: [{ file: model.file, span: model.span, what }] })
  if (readsInFlight(closed)) return none('reads the messages in flight, which are listed in the order of ids')
  if (model.world.oneOrder) return none('delivers in the order of the nodes')
  if (model.world.transport === 'views' && model.deadlock) return none('checks for deadlock in a world of views')
  if (model.world.transport === 'views') return inViews(model, closed, classes)
  const found = asymmetries(model, closed, classes)
  return found.length > 0 ? { classes: [], telling: unique(found) } : { classes, telling: [] }
}

function inViews(model: TModel, closed: ClosedModel, classes: Exchangeable['classes']): Exchangeable {
  const { views, faults } = model.world
  if (!views?.anyOrder && faults.abandoned === 0) {
    const what = 'has views, whose members send in the order of their ids'
    return { classes: [], telling: [{ file: model.file, span: model.span, what }] }
  }
  const { found, chosen, idle } = findAsymmetries(model, closed, classes)
  const telling = [...found, ...chosen.map(one => ({ ...one, what: 'chooses nodes by their ids' }))]
  return telling.length > 0 ? { classes: [], telling: unique(telling) } : { classes, telling: [], idle }
}

function asymmetries(model: TModel, closed: ClosedModel, classes: Exchangeable['classes']): readonly Asymmetry[] {
  const moved = new Set(classes.flat().map(i => closed.nodes[i]?.self))
  const alike = new SymmetryAnalysis(id => !moved.has(id as NodeId), keepsOrder(model.world.transport))
  const analysed = new Set<string>()
  for (const i of closed.nodes.keys()) {
    const group = model.groups.find(one => i + 1 >= one.first && i + 1 < one.first + one.count)
    for (const [m, machine] of (group?.stack.machines ?? []).entries()) {
      const config = sharedConfig(closed, classes, i, m)
      const name = `${machine.name} ${Object.entries(config).map(([field, value]) => `${field} ${key(value)}`)}`
      if (!analysed.has(name)) alike.machine(machine, config)
      analysed.add(name)
    }
  }
  for (const monitor of model.monitors) alike.machine(monitor, {})
  for (const one of model.properties) alike.property(one.condition, one.file, one.temporal === 'always')
  for (const { condition } of model.bounds) alike.property(condition, model.file)
  if (model.deadlock) alike.property(model.deadlock.condition, model.deadlock.file, true)
  return alike.found
}

function unique(all: readonly Asymmetry[]): Asymmetry[] {
  const named = new Map(all.map(one => [`${one.file}:${one.span.line}:${one.span.column} ${one.what}`, one]))
  return [...named.values()]
}
