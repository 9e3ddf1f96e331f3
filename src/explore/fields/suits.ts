import type { ClosedModel } from '../model/closed.ts'
import { allowed, places } from '../state/budgets.ts'

/**
 * Whether a model is a single node on which only an operator without a budget acts, as in a TLA+-style spec. Every global state is
 * then a different local state, so a cache of whole steps never hits.
 */
export function suitsFields({ nodes, monitors, world, schedule, begins }: ClosedModel): boolean {
  const budgets = allowed(world)
  const faults = [places.crashes, places.restarts, places.reboots, places.pauses]
  const machines = nodes[0]?.stack.machines ?? []
  return (
    nodes.length === 1 &&
    machines.every(one => one.rules !== undefined && one.timers.length === 0 && one.sends.length === 0) &&
    monitors.length === 0 &&
    schedule.length === 0 &&
    world.transport !== 'views' &&
    [world.clocks, world.gone, begins].every(one => one === undefined) &&
    faults.every(one => budgets[one] === 0) &&
    [budgets[places.faults], ...budgets.slice(places.operators)].every(left => left === -1)
  )
}
