import { bodyOf } from '../../core/work.ts'
import { type EarlyCost, earlyCostOf } from './budgets.ts'
import type { Locals } from './locals.ts'
import type { Parts } from './parts.ts'

/** Returns a cached function from a node and the input id of one of its timers to what firing that timer early costs. */
export function earlyCosts({ model, locals }: Parts): (node: number, input: number) => EarlyCost | undefined {
  const known = locals.map(() => new Map<number, EarlyCost | undefined>())
  return (node, id) =>
    (known[node] as Map<number, EarlyCost | undefined>).getOrInsertComputed(id, () => {
      const local = locals[node] as Locals
      const { input, machine = 0 } = local.inputs.at(id)
      return earlyCostOf(model.world, local.node.stack.machines[machine]?.name, bodyOf(input))
    })
}
