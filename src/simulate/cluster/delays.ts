/* The disk and the processors as one simulated process sees them. Both take time. */

import { dependencies } from '../../../gen/cluster/ticket-loss.ts'
import { fallbackProtocol } from '../../../gen/cluster/versions.ts'
import type { Clock } from '../../runtime/host/clock.ts'
import { changeNow } from '../../runtime/host/file-work.ts'
import type { FileChange, Files } from '../../runtime/host/files.ts'
import type { Planner } from '../../runtime/resources/planning/planner.ts'
import { controllerAt } from './daemon-state.ts'
import { failure } from './disk.ts'
import type { Kind } from './schedule.ts'
import { faultOn, type Machine, type Process, setPower, violate, type World } from './world.ts'

const pollMs = 250
const healthySyncMs = 2

/** Waits for the seconds of a `slow` fault, and while a `hung` one lasts. */
function delayed(world: World, { machine }: Process, clock: Clock, [slow, hung]: readonly [Kind, Kind]): Promise<void> {
  return new Promise(resolve => {
    const poll = (): void => void (faultOn(world, machine, hung) ? clock.after(pollMs, poll) : resolve())
    clock.after(healthySyncMs + 1000 * (faultOn(world, machine, slow)?.amount ?? 0), poll)
  })
}

export function filesOf(world: World, process: Process, clock: Clock): Files {
  const { machine } = process
  const { disk } = machine

  function change(...call: FileChange): void {
    if (faultOn(world, machine, 'disk-read-only')) throw failure('EROFS', 'read-only file system')
    if (process.alive) changeNow(disk, call)
    if (process.alive && faultOn(world, machine, 'power-off-in-write') && machine.r.chance(0.2)) {
      machine.notBefore.boot = world.clock.now() + machine.r.between(1000, 20_000)
      setPower(world, machine, false)
    }
    if (!process.alive) throw failure('EIO', 'the process is gone')
  }

  /** Only a node that is starting may wait for its disk. */
  function blocking(...call: FileChange): void {
    if (process.daemon && process.unit === 'node')
      violate(world, 'noWaitForDisk', `${machine.name} holds up its ring for a ${call[0]} of ${call[1]}`)
    change(...call)
  }

  return {
    ...disk,
    write: (file, text) => blocking('write', file, text),
    append: (file, text) => blocking('append', file, text),
    overwrite: (file, text) => blocking('overwrite', file, text),
    rename: (from, to) => blocking('rename', from, to),
    remove: file => blocking('remove', file),
    syncFolder: folder => blocking('syncFolder', folder),
    inBackground: async call => {
      if (call[0] !== 'rename' && call[0] !== 'remove')
        await delayed(world, process, clock, ['disk-slow', 'disk-hangs'])
      change(...call)
    },
  }
}

const delayedPlans = new WeakMap<Process, number>()

/** A plan may outlast the fault that delays it. */
export function hasDelayedPlan({ processes }: Machine): boolean {
  return (delayedPlans.get(processes.get('node') as Process) ?? 0) > 0
}

export function plannerOf(world: World, process: Process, clock: Clock): Planner {
  const kinds = ['plan-slow', 'plan-hangs'] as const
  return {
    within: (_, { compute }) =>
      kinds.some(kind => faultOn(world, process.machine, kind)) ? undefined : { result: compute() },
    inThread: async ({ compute }, signal) => {
      delayedPlans.set(process, (delayedPlans.get(process) ?? 0) + 1)
      await delayed(world, process, clock, kinds)
      delayedPlans.set(process, (delayedPlans.get(process) ?? 0) - 1)
      signal?.throwIfAborted()
      return compute()
    },
  }
}

/** A halt would leave the resources of a ticket active. */
export function mustAbandonPlans(machine: Machine): boolean {
  const controller = controllerAt(machine)
  if (!controller) return false
  return controller.ringProtocol >= fallbackProtocol && dependencies(controller.replica.cluster.cib).size > 0
}
