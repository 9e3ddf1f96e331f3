import { coldStart, stepsPerMillisecond } from '../../../../gen/cluster/planner/workload.ts'
import type { Cib, Constraint } from '../../../../gen/policy/cib.ts'
import { unpackConfiguration } from '../../../../gen/policy/scheduler.ts'
import { tags } from '../../../../gen/tags.ts'
import { List, rec, same } from '../../../core/value.ts'
import { chainsOf } from '../../../policy/chains.ts'
import { grouped } from '../../../policy/lookup.ts'
import { printable } from '../agents/results.ts'
import type { PlanLimits } from './limits.ts'
import { type Planner, realPlanner } from './planner.ts'
import { trialSteps } from './trials.ts'

export type CostCheck = (cib: Cib, current: Cib) => ReturnType<typeof checkPlanCost>

/** Following a chain of colocations takes at least this many steps for each resource in it and each node. */
const stepsPerLink = 25
/** Each pair of a colocation or an order is also compiled, stored and copied before the plan begins. */
const stepsPerPair = 500
/** Locations are cheap, and commands such as `move` add them often. The trials are repeated only after this many. */
const locationsPerTrial = 50

/**
 * Warns of a CIB whose plans would delay a failover, and refuses one whose plans would make the nodes halt. A `current` CIB that is too
 * costly already may be changed in every way that does not enlarge it.
 */
export async function checkPlanCost(
  given: Cib,
  limits: PlanLimits,
  current?: Cib,
  planner: Planner = realPlanner,
): Promise<{ readonly error: string } | { readonly warnings: readonly string[] }> {
  const [cib, before] = [coldStart(given), current && coldStart(current)]
  if (before && same(shapeOf(cib), shapeOf(before))) return { warnings: [] }
  const ms = await expectedMs(cib, limits, planner).catch((error: Error) => error)
  // The change may be a step towards undoing the cause.
  if (typeof ms !== 'number') return { warnings: [`a trial plan for this CIB has failed: ${printable(ms.message)}`] }
  if (ms <= limits.warned) return { warnings: [] }
  const text = costText(cib, ms, limits)
  const isAccepted =
    ms <= limits.refused ||
    (before && isNoLarger(cib, before) && (await expectedMs(before, limits, planner).catch(() => 0)) > limits.refused)
  return isAccepted ? { warnings: [text] } : { error: text }
}

/** Warns of a stored CIB from its constraints alone, because a trial would delay the node's first plan. */
export function storedCostWarnings(cib: Cib, limits: PlanLimits): string[] {
  const ms = (pairSteps(cib) + chainSteps(cib)) / stepsPerMillisecond
  return ms > limits.warned ? [costText(coldStart(cib), ms, limits)] : []
}

function costText(cib: Cib, ms: number, limits: PlanLimits): string {
  const { cause, remedy } = causeOf(cib, Math.min(ms, limits.refused) * stepsPerMillisecond)
  const effect =
    ms <= limits.refused
      ? `may take up to ${Math.ceil(ms / 1000)} s, which delays each failover and each stop for a lost ticket`
      : `could take more than ${limits.refused / 1000} s, after which a node counts as hung`
  return `with ${printable(cause)}, a plan ${effect}. ${remedy}`
}

/** The chains are also counted, because a ban can hide them from both trials until an attribute changes. */
async function expectedMs(cib: Cib, { inline, refused }: PlanLimits, planner: Planner): Promise<number> {
  const [pairs, chains] = [pairSteps(cib), chainSteps(cib)]
  const argument = rec({ cib, limit: refused * stepsPerMillisecond - pairs })
  if (chains > argument.limit) return Number.POSITIVE_INFINITY
  const call = { name: 'trialSteps', argument, compute: () => trialSteps(argument) }
  const steps = planner.within(inline, call)?.result ?? (await planner.inThread(call))
  return (pairs + Math.max(chains, steps)) / stepsPerMillisecond
}

function pairSteps(cib: Cib): number {
  return stepsPerPair * cib.constraints.items.flatMap(relationName).length
}

function chainSteps(cib: Cib): number {
  return chainsOf(cib).links * cib.nodes.size * stepsPerLink
}

/** What the cost of a plan depends on. */
function shapeOf({ nodes, resources, constraints, settings, resourceDefaults }: Cib): List<unknown> {
  const others = constraints.items.filter(
    one => one.kind !== 'DateRules' && (one.kind !== tags.RscLocation || one._1.discovery !== 'always'),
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
  if (one.kind === tags.RscColocation || one.kind === tags.RscOrder) return [one._1.name]
  return one.kind === tags.RscSetOrder ? [one._1.order.name] : []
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
