/* The disk and the processors as one simulated process sees them. Both take time. */

import { dependencies } from '../../../../gen/cluster/ticket-loss.ts'
import type { CostlyCall } from '../../../core/delegation.ts'
import { same } from '../../../core/value.ts'
import type { Clock } from '../../../runtime/host/clock.ts'
import { changeNow } from '../../../runtime/host/file-work.ts'
import type { FileChange, Files } from '../../../runtime/host/files.ts'
import { checkPlanCost } from '../../../runtime/resources/planning/plan-cost.ts'
import type { Planner } from '../../../runtime/resources/planning/planner.ts'
import { controllerAt } from '../daemon-state.ts'
import type { Kind } from '../schedule.ts'
import { faultOn, type Machine, type Process, setPower, violate, type World } from '../world.ts'
import { failure } from './disk.ts'
import { inPool } from './thread-pool.ts'

const pollMs = 250
const healthySyncMs = 2

/** Waits for the seconds of a `slow` fault, and while a `hung` one lasts. */
function delayed(world: World, { machine }: Process, clock: Clock, [slow, hung]: readonly [Kind, Kind]): Promise<void> {
  return new Promise(resolve => {
    const poll = (): void => void (faultOn(world, machine, hung) ? clock.after(pollMs, poll) : resolve())
    clock.after(healthySyncMs + 1000 * (faultOn(world, machine, slow)?.amount ?? 0), poll)
  })
}

/** Throws as a disk does that takes no change, and may cut the power in the middle of the change. */
function changeFiles(world: World, process: Process, change: () => void): void {
  const { machine } = process
  if (faultOn(world, machine, 'disk-read-only')) throw failure('EROFS', 'read-only file system')
  if (process.alive) change()
  if (process.alive && faultOn(world, machine, 'power-off-in-write') && machine.r.chance(0.2)) {
    machine.notBefore.boot = world.clock.now() + machine.r.between(1000, 20_000)
    setPower(world, machine, false)
  }
  if (!process.alive) throw failure('EIO', 'the process is gone')
}

/** Changes the disk from the thread pool. A slow disk delays only a change that is `synced`, and a hung one delays all. */
export function changeInPool(
  world: World,
  process: Process,
  clock: Clock,
  how: 'synced' | 'cached',
  change: () => void,
): Promise<void> {
  return inPool(process, async () => {
    if (how === 'synced') await delayed(world, process, clock, ['disk-slow', 'disk-hangs'])
    else if (faultOn(world, process.machine, 'disk-hangs'))
      await delayed(world, process, clock, ['disk-hangs', 'disk-hangs'])
    changeFiles(world, process, change)
  })
}

export function filesOf(world: World, process: Process, clock: Clock): Files {
  const { machine } = process
  const { disk } = machine

  /** Only a node that is starting may wait for its disk. */
  function blocking(...call: FileChange): void {
    if (process.daemon && process.unit === 'node')
      violate(world, 'noWaitForDisk', `${machine.name} holds up its ring for a ${call[0]} of ${call[1]}`)
    changeFiles(world, process, () => changeNow(disk, call))
  }

  return {
    ...disk,
    write: (file, text) => blocking('write', file, text),
    append: (file, text) => blocking('append', file, text),
    overwrite: (file, text) => blocking('overwrite', file, text),
    rename: (from, to) => blocking('rename', from, to),
    remove: file => blocking('remove', file),
    syncFolder: folder => blocking('syncFolder', folder),
    inBackground: call => {
      const how = call[0] === 'rename' || call[0] === 'remove' ? 'cached' : 'synced'
      return changeInPool(world, process, clock, how, () => changeNow(disk, call))
    },
  }
}

const delayedPlans = new WeakMap<Process, number>()

/** A plan may outlast the fault that delays it. */
export function hasDelayedPlan({ processes }: Machine): boolean {
  return (delayedPlans.get(processes.get('node') as Process) ?? 0) > 0
}

/** The latest costly call of any daemon, with its result. */
const latestCalls = new WeakMap<World, { readonly call: CostlyCall<unknown>; readonly result: unknown }>()

/** The members of a ring make the same pure call one after another, so the first computes it for all. */
function shared<T>(world: World, { machine }: Process, call: CostlyCall<T>): T {
  const latest = faultOn(world, machine, 'plan-throws') ? undefined : latestCalls.get(world)
  if (latest?.call.name === call.name && same(latest.call.argument, call.argument)) return latest.result as T
  const result = call.compute()
  latestCalls.set(world, { call, result })
  return result
}

export function plannerOf(world: World, process: Process, clock: Clock): Planner {
  const kinds = ['plan-slow', 'plan-hangs'] as const
  return {
    within: (_, call) =>
      kinds.some(kind => faultOn(world, process.machine, kind)) ? undefined : { result: shared(world, process, call) },
    inThread: async ({ compute }, signal) => {
      delayedPlans.set(process, (delayedPlans.get(process) ?? 0) + 1)
      await delayed(world, process, clock, kinds)
      // The controller learns of the result in a later event, and a timer that is due at the same moment comes first.
      world.clock.at(world.clock.now() + 1, () => delayedPlans.set(process, (delayedPlans.get(process) ?? 0) - 1))
      signal?.throwIfAborted()
      return compute()
    },
  }
}

/** Preparing a change of the CIB takes time, in which the ring may change. */
export function slowCostCheck({ setup }: World, { machine }: Process, clock: Clock): typeof checkPlanCost {
  const { longestPreparation } = setup
  if (longestPreparation === undefined) return checkPlanCost
  return async (...given) => {
    await new Promise<void>(resolve => clock.after(machine.r.between(1, longestPreparation), resolve))
    return checkPlanCost(...given)
  }
}

/** A halt would leave the resources of a ticket active. */
export function mustAbandonPlans(machine: Machine): boolean {
  const controller = controllerAt(machine)
  if (!controller) return false
  return dependencies(controller.replica.cluster.cib).size > 0
}
