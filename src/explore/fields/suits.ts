import type { ClosedModel } from '../model/closed.ts'
import { budgetIndex, initialBudgets } from '../state/budgets.ts'

/**
 * Whether a model is a single node on which only an operator without a budget acts, as in a TLA+-style spec. Every global state is
 * then a different local state, so a cache of whole steps never hits.
 */
export function suitsFields({ nodes, monitors, world, schedule, begins }: ClosedModel): boolean {
  const budgets = initialBudgets(world)
  const faults = [budgetIndex.crashes, budgetIndex.restarts, budgetIndex.reboots, budgetIndex.pauses]
  const machines = nodes[0]?.stack.machines ?? []
  return (
    nodes.length === 1 &&
    machines.every(one => one.rules !== undefined && one.timers.length === 0 && one.sends.length === 0) &&
    monitors.length === 0 &&
    schedule.length === 0 &&
    world.transport !== 'views' &&
    [world.clocks, world.gone, begins].every(one => one === undefined) &&
    faults.every(one => budgets[one] === 0) &&
    [budgets[budgetIndex.faults], ...budgets.slice(budgetIndex.operators)].every(left => left === -1)
  )
}
