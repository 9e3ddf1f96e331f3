import type { AnyMachine } from '../../core/machine.ts'
import { rec, same, type Value } from '../../core/value.ts'
import type { Asymmetry } from '../../lang/asymmetry.ts'
import { ConstructedVariants } from '../../lang/constructed-variants.ts'
import type { IdChoice } from '../../lang/id-choice.ts'
import { Influence } from '../../lang/influence.ts'
import { partsOfStmt, statementsIn, within } from '../../lang/interpret/walk.ts'
import { SymmetryAnalysis } from '../../lang/symmetry.ts'
import type { THandler, TMachine, TModel } from '../../lang/typed.ts'
import type { ClosedModel } from './closed.ts'

/** The constructs in a model with views that may break the symmetry between the nodes of a class. */
interface Asymmetries {
  readonly found: readonly Asymmetry[]
  /** The statements that store the first of several nodes by id in a field within the cone of influence. */
  readonly chosen: readonly IdChoice[]
  /** The fields outside the cone of influence. */
  readonly idle: (machine: AnyMachine) => ReadonlySet<string>
}

/** Analyses the machines, monitors and properties of a model with views for asymmetries within `classes` of node indices. */
export function findAsymmetries(
  model: TModel,
  closed: ClosedModel,
  classes: readonly (readonly number[])[],
): Asymmetries {
  const place = { file: model.file, span: model.span }
  const { views } = model.world
  const moved = new Set(classes.flat().map(i => i + 1))
  const alike = new SymmetryAnalysis(id => !moved.has(id as number), false)
  const idle = new Map<string, Set<string>>()
  const analysed = new Set<string>()
  for (const [i, node] of closed.nodes.entries()) {
    const stack = model.groups.find(one => i + 1 >= one.first && i + 1 < one.first + one.count)?.stack
    const canOccur = reachableInputs(model, stack?.machines ?? [])
    const given = [
      ...closed.nodes.flatMap(one => one.contexts.map(({ config }) => rec(config as object))),
      ...closed.operators.map(one => one.input.signal),
    ]
    const made = new ConstructedVariants(stack?.machines ?? [], canOccur, given)
    const isHandled = (signal: string) =>
      signal === views?.multicast.name ||
      [...(stack?.machines ?? []), ...model.monitors].some(one => one.handlers.some(by => by.shape?.name === signal))
    for (const [m, machine] of (stack?.machines ?? []).entries()) {
      const config = node.contexts[m]?.config as Record<string, Value>
      const name = `${machine.name} ${machine.config.map(field => configKey(field.name, config)).join()}`
      if (analysed.has(name)) continue
      analysed.add(name)
      const influence = new Influence(
        machine,
        config,
        canOccur,
        isHandled,
        made,
        readOf(closed, machine.name),
        closed.program,
      )
      if (views && influence.asks(views.installed.name, 'ring'))
        alike.found.push({ ...place, what: `reads the ring's representative (${machine.name})` })
      const before = idle.get(machine.name)
      const none = new Set([...influence.idle].filter(field => before?.has(field) ?? true))
      idle.set(machine.name, none)
      alike.machine(machine, sharedConfig(closed, classes, i, m), canOccur, none, closed.program)
    }
  }
  for (const monitor of model.monitors) {
    alike.machine(monitor, {})
    if (!isFlags(monitor)) alike.found.push({ ...place, what: `has a monitor that may count (${monitor.name})` })
  }
  for (const one of model.properties) alike.property(one.condition, one.file, one.temporal === 'always')
  for (const { condition } of model.bounds) alike.property(condition, model.file)
  return { found: alike.found, chosen: alike.chosen, idle: machine => idle.get(machine.name) ?? new Set() }
}

/**
 * The settings of a machine that a node shares with the nodes that it may be exchanged with. Only these may exclude a branch:
 * a condition on any other setting could select nodes by id.
 */
export function sharedConfig(
  { nodes }: ClosedModel,
  classes: readonly (readonly number[])[],
  node: number,
  machine: number,
): Record<string, Value> {
  const configOf = (i: number) => nodes[i]?.contexts[machine]?.config as Record<string, Value>
  const peers = classes.find(one => one.includes(node)) ?? []
  const settings = Object.entries(configOf(node))
  return Object.fromEntries(settings.filter(([name, value]) => peers.every(i => same(configOf(i)[name], value))))
}

function configKey(name: string, config: Record<string, Value>): string {
  const value = config[name]
  return value !== null && typeof value === 'object' ? value.canonical : String(value)
}

/** Returns a test of whether a handler's input can ever reach the stack. */
function reachableInputs({ world }: TModel, machines: readonly TMachine[]): (handler: THandler) => boolean {
  const signals = new Set([
    ...[world.views?.installed.name, world.views?.turns?.name, world.views?.deliver.name],
    ...world.operators.map(one => one.signal.name),
    ...machines.flatMap(one => one.emits.map(shape => shape.name)),
  ])
  return ({ input, shape }) =>
    input === 'start' || input === 'timer' || (input === 'signal' && signals.has(shape?.name))
}

function readOf(closed: ClosedModel, machine: string): string[] {
  const all = [...closed.properties, ...closed.antecedents, ...closed.bounds]
  return all.flatMap(one => one.reads.fields.flatMap(field => (field.machine === machine ? [field.name] : [])))
}

/**
 * Whether a monitor only raises flags: each field is only ever assigned one literal, whatever the monitor's state. The order and the
 * number of the signals that it receives then make no difference.
 */
function isFlags(monitor: TMachine): boolean {
  const set = new Map<string, string>()
  if (monitor.properties.length > 0) return false
  for (const handler of monitor.handlers)
    for (const stmt of statementsIn(handler.body)) {
      if (stmt.kind === 'routine' || stmt.kind === 'assert') return false
      for (const expr of partsOfStmt(stmt).exprs)
        for (const part of within(expr)) if (part.kind === 'field' || part.kind === 'call') return false
      if (stmt.kind !== 'assign') continue
      if (!('field' in stmt.target) || stmt.path.length > 0 || stmt.value.kind !== 'literal') return false
      const value = String(stmt.value.value)
      if ((set.get(stmt.target.field) ?? value) !== value) return false
      set.set(stmt.target.field, value)
    }
  return true
}
