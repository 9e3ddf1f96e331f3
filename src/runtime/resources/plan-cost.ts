import { migratable } from '../../../gen/cluster/migration.ts'
import { coldStart, failover, stepsPerMillisecond } from '../../../gen/cluster/planner/workload.ts'
import { idleInput, planTransition, type TransitionPlan } from '../../../gen/cluster/planner.ts'
import type { Cib, Constraint } from '../../../gen/policy/cib.ts'
import { unpackConfiguration } from '../../../gen/policy/scheduler.ts'
import { withinSteps } from '../../core/step-budget.ts'
import { List, rec, same } from '../../core/value.ts'
import { chainsOf } from '../../policy/chains.ts'
import { grouped } from '../../policy/lookup.ts'
import { printable } from './agents/results.ts'

/** Lets the token circulate between two trials. */
export type Pause = () => Promise<void>

/** Following a chain of colocations takes at least this many steps for each resource in it and each node. */
const stepsPerLink = 25
/** Each pair of a colocation or an order is also compiled, stored and copied before the plan begins. */
const stepsPerPair = 500
/** Locations are cheap, and commands such as `move` add them often. The trials are repeated only after this many. */
const locationsPerTrial = 50

/**
 * Explains why plans for a CIB could cost the ring its token, whose timeout is `token` milliseconds. A `current` CIB that is too costly
 * already may be changed in every way that does not enlarge it.
 */
export async function whyTooCostly(
  given: Cib,
  token: number,
  current?: Cib,
  pause: Pause = async () => undefined,
): Promise<string | undefined> {
  const limit = token * stepsPerMillisecond
  const [cib, before] = [coldStart(given), current && coldStart(current)]
  if (before && same(shapeOf(cib), shapeOf(before))) return undefined
  if (await fits(cib, limit, pause)) return undefined
  if (before && isNoLarger(cib, before) && !(await fits(before, limit, pause))) return undefined
  const { cause, remedy } = causeOf(cib, limit)
  return (
    `with ${printable(cause)}, a plan would take more than ${limit.toLocaleString('en')} steps, and could hold up the ring beyond ` +
    `its token timeout of ${token} ms. ${remedy}, or raise totem.token`
  )
}

/** The plan that follows a new ring. */
export function planFor(cib: Cib): TransitionPlan {
  return planTransition(rec({ ...idleInput(cib), doubted: migratable(cib) }))
}

/** The chains are also counted, because a ban can hide them from both trials until an attribute changes. */
async function fits(cib: Cib, steps: number, pause: Pause): Promise<boolean> {
  const limit = steps - stepsPerPair * cib.constraints.items.flatMap(relationName).length
  if (chainSteps(cib) > limit) return false
  await pause()
  const start = withinSteps(limit, () => planFor(cib))
  await pause()
  return start !== undefined && withinSteps(limit, () => planFor(failover(start.result.transition.work))) !== undefined
}

function chainSteps(cib: Cib): number {
  return chainsOf(cib).links * cib.nodes.size * stepsPerLink
}

/** What the cost of a plan depends on. */
function shapeOf({ nodes, resources, constraints, settings, resourceDefaults }: Cib): List<unknown> {
  const others = constraints.items.filter(
    one => one.kind !== 'DateRules' && (one.kind !== 'Places' || one._1.discovery !== 'always'),
  )
  const locations = Math.floor((constraints.size - others.length) / locationsPerTrial)
  return List.of<unknown>(nodes.size, resources, settings, resourceDefaults, new List(others), locations)
}

function isNoLarger(cib: Cib, before: Cib): boolean {
  const sizes: readonly ((one: Cib) => number)[] = [
    one => one.nodes.size,
    one => unpackConfiguration(one).resources.size,
    one => one.constraints.items.flatMap(relationName).length,
    chainSteps,
  ]
  return sizes.every(sizeOf => sizeOf(cib) <= sizeOf(before))
}

/** The id of the constraint from which a colocation or an order of two resources comes. */
function relationName(one: Constraint): string[] {
  if (one.kind === 'Together' || one.kind === 'Ordered') return [one._1.name]
  return one.kind === 'OrderedAmong' ? [one._1.order.name] : []
}

function causeOf(cib: Cib, limit: number): { readonly cause: string; readonly remedy: string } {
  const { busiest } = chainsOf(cib)
  if (busiest !== undefined && 10 * chainSteps(cib) > limit)
    return {
      cause: `the colocation ${busiest}`,
      remedy: 'Colocate fewer resources, spread them by utilization instead',
    }
  const instances = unpackConfiguration(cib).resources.items
  const relations = grouped(cib.constraints.items.flatMap(relationName).map(name => [name, name] as const))
  const [name, pairs = []] = [...relations].sort((a, b) => b[1].length - a[1].length)[0] ?? []
  if (pairs.length > instances.length)
    return {
      cause: `the ${pairs.length} pairs of the constraint ${name}`,
      remedy: 'Use smaller sets, or a plain sequence',
    }
  const large = instances.find(one => 2 * one.members.size > instances.length)
  if (large) return { cause: `the ${large.members.size} members of ${large.name}`, remedy: 'Divide it' }
  return { cause: `${instances.length} resources and instances on ${cib.nodes.size} nodes`, remedy: 'Configure fewer' }
}
