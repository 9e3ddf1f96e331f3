import type { Regular, Ring } from '../../../gen/totem/types.ts'
import type { AnyMachine } from '../../core/machine.ts'
import { Memo } from '../../core/memo.ts'
import type { Random } from '../../core/random.ts'
import { key } from '../../core/value.ts'
import { hasDelayedPlan } from './hosts/delays.ts'
import type { Fault } from './schedule.ts'
import { namesIn, type Setup } from './setup.ts'
import { faultOn, type Machine, type Site, type World } from './world.ts'

/** Draws a period in which the scheduler throws, on one node of a site or on all. */
export function drawPlanErrors(r: Random, { sites, ordinaryDay }: Setup, others: readonly Fault[]): Fault[] {
  if (ordinaryDay !== false || others.length === 0 || !r.chance(0.15)) return []
  const names = namesIn(r.pick(sites))
  // Only another event causes a plan.
  const at = Math.max(0, r.pick(others).at - r.between(0, 2000))
  return [{ at, kind: 'plan-throws', on: r.pick([names, [r.pick(names)]]), ms: r.between(3000, 70_000) }]
}

/** Every run of the scheduler passes through the current memo, so this one plants an error in it. */
class ThrowingMemo extends Memo {
  override resultOf(): never {
    throw new TypeError('the simulation has planted this error')
  }
}
const throwing = new ThrowingMemo(0)

/** The spec of one machine, whose controller's scheduler throws during a `plan-throws`. */
export function withPlanErrors(world: World, machine: Machine, spec: (name: string) => AnyMachine): typeof spec {
  const controller = spec('Controller')
  const step = controller.quick ?? controller.step
  const faulty: AnyMachine = {
    ...controller,
    quick: (...args) => (faultOn(world, machine, 'plan-throws') ? throwing.during(() => step(...args)) : step(...args)),
  }
  return name => (name === controller.name ? faulty : spec(name))
}

/** Returns a test of whether a planted error or delay explains that a machine's plan has failed, or differs from another member's. */
export function plantedErrors(world: World): (machine: Machine, signal: 'PlanFailed' | 'PlansDiffer') => boolean {
  const failedOn = new Set<string>()
  // The controller's state would not do: a step that takes delayed deliveries may end on a later ring than that of its signal.
  const rings = new Map<Machine, Ring>()
  world.observers.push({
    handlerFor: ({ machine }, kind) =>
      kind === 'Regular' ? signal => void rings.set(machine, (signal as Regular).ring) : undefined,
  })
  return (machine, signal) => {
    const ring = `${world.sites.indexOf(machine.site as Site)} ${key(rings.get(machine) ?? null)}`
    if (signal === 'PlansDiffer') return failedOn.has(ring)
    failedOn.add(ring)
    return faultOn(world, machine, 'plan-throws') !== undefined || hasDelayedPlan(machine)
  }
}
