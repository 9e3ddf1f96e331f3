import type { AnyMachine, Named } from '../../core/machine.ts'
import { key, type Value } from '../../core/value.ts'
import type { TModel } from '../../lang/typed.ts'
import type { ClosedModel } from '../model/closed.ts'
import { type Rename, renamed, renamedRec } from './renaming.ts'

/** Groups the nodes that can be swapped without changing any configuration or clause of the world. Singletons are omitted. */
export function classesOf(model: TModel, closed: ClosedModel): number[][] {
  if (closed.schedule.some(act => act.kind !== 'heal')) return []
  const n = closed.nodes.length
  const group = (i: number) => model.groups.findIndex(one => i + 1 >= one.first && i + 1 < one.first + one.count)
  const before = signature(
    closed,
    id => id,
    i => i,
  )
  const classes: number[][] = []
  for (let i = 0; i < n; i++) {
    const mine = classes.find(one => group(one[0] as number) === group(i) && swaps(closed, before, one[0] as number, i))
    if (mine) mine.push(i)
    else classes.push([i])
  }
  return classes.filter(one => one.length > 1)
}

function swaps(closed: ClosedModel, before: string, a: number, b: number): boolean {
  const index = (i: number) => (i === a ? b : i === b ? a : i)
  return signature(closed, id => index(id - 1) + 1, index) === before
}

/** A canonical text of the configurations and operator inputs after the nodes are renamed. */
function signature(closed: ClosedModel, to: Rename, index: (i: number) => number): string {
  const nodes = closed.nodes.map((node, i) => {
    const configs = node.stack.machines.map((machine, m) => configText(machine, node.contexts[m]?.config, to))
    return `${index(i)} ${node.stack.name} ${configs.join()}`
  })
  const operators = closed.operators.flatMap(({ operator, at, input }) => {
    const shape = closed.nodes
      .flatMap(node => node.stack.machines.flatMap(machine => machine.hears))
      .find(one => one.name === input.signal.kind)
    const signal = key(renamedRec(shape?.fields ?? [], input.signal as Named, to))
    return at.map(i => `${operator} ${index(i)} ${signal}`)
  })
  return [...nodes.sort(), ...operators.sort()].join('\n')
}

function configText(machine: AnyMachine, config: unknown, to: Rename): string {
  const all = config as Record<string, Value>
  return machine.config.map(({ name, shape }) => key(renamed(shape, all[name] as Value, to))).join(';')
}
