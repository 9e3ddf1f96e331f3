import { chooses } from '../../core/stack.ts'
import { limitsEarlyTimers } from '../../lang/typed.ts'
import { checksDeadlock, readsInFlight } from '../model/checker-only.ts'
import type { ClosedModel } from '../model/closed.ts'
import { firstTimerBudget, hasOnlyJointLimit } from '../state/budgets.ts'

/** The constants of a model for which a kernel is specialised, so that its loop need not test them. */
export interface Features {
  readonly nodes: number
  readonly links: boolean
  /** Delivery removes a message from the network. */
  readonly consumes: boolean
  /** A node may leave a message in flight until it is ready for it. */
  readonly awaits: boolean
  readonly lossy: boolean
  /** Message loss has no budget. */
  readonly losesAll: boolean
  readonly duplicates: boolean
  readonly crashes: boolean
  /** Partitions or cuts may disconnect nodes. */
  readonly splits: boolean
  /** A timer that fires while a message is deliverable spends a budget. */
  readonly early: boolean
  /** Where the budgets of single timers begin, if there are any. */
  readonly firstTimerBudget: number | undefined
  readonly monitors: boolean
  readonly pauses: boolean
  /** The model has state constraints (`within`), so some states are not expanded. */
  readonly bounded: boolean
}

export function featuresOf(model: ClosedModel): Features {
  const { world } = model
  const { faults, transport } = world
  return {
    nodes: model.nodes.length,
    links: transport !== 'views' && transport !== 'none',
    consumes: world.duplicating !== Number.POSITIVE_INFINITY,
    awaits: model.awaits === true,
    lossy: world.lossy !== 0,
    losesAll: world.lossy === Number.POSITIVE_INFINITY,
    duplicates: world.duplicating !== 0 && world.duplicating !== Number.POSITIVE_INFINITY,
    crashes: faults.crashes !== 0,
    splits: model.nodes.length > 1 && (faults.partitions !== 0 || faults.cuts !== 0),
    early: limitsEarlyTimers(world),
    firstTimerBudget: world.timerBudgets && firstTimerBudget(world),
    monitors: model.monitors.length > 0,
    pauses: faults.pauses !== 0,
    bounded: model.bounds.length > 0,
  }
}

/**
 * Whether kernels support a model: each action must affect only one node and the network. They do not support views (which affect
 * whole components), pauses together with crashes (a crash ends a pause), streams that can break (several inboxes change), clocks (a
 * tick changes all nodes), departures (which take priority), kills (which have many outcomes) or schedules.
 */
export function hasKernel(model: ClosedModel): boolean {
  const { world, schedule } = model
  // Properties cannot read message bits, and kernels do not expand a state while they check it.
  if (checksDeadlock(model) || (world.transport === 'soup' && readsInFlight(model))) return false
  // Kernels see only the heads of queues.
  if (model.losesWithin) return false
  // An entry of the step cache has one result.
  if (model.nodes.some(one => chooses(one.stack))) return false
  // A list of actions belongs to one local state, and cannot depend on another node.
  if (world.timerBudgets?.some(one => one.peer !== undefined)) return false
  // Kernels do not count faults that have no budget of their own.
  if (hasOnlyJointLimit(world)) return false
  const { pauses, crashes, reboots, restarts, partitions, cuts } = world.faults
  const canCrash = crashes !== 0 || reboots !== 0 || restarts !== 0
  const pausesAndCrashes = pauses !== 0 && canCrash
  const breaks = world.transport === 'stream' && (canCrash || partitions !== 0 || cuts !== 0)
  const plain = world.transport !== 'views' && world.clocks === undefined && world.gone === undefined
  return plain && !world.oneOrder && !world.kills && schedule.length === 0 && !pausesAndCrashes && !breaks
}
