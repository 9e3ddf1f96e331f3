import type { Job } from '../../../gen/cluster/outcomes.ts'
import { instanceOf } from '../../runtime/resources/operations.ts'
import { inMaintenance, membersAt } from './daemon-state.ts'
import { bothSupplies, type Supply } from './setup.ts'
import { folders, isRunning, type Machine, report, setPower, type World } from './world.ts'

/** The time after which the operator attends to a machine that is still isolated. */
const repairDelay = 45_000

/** For each machine, the active resources that its daemon did not find in the state folder. */
const unrecorded = new WeakMap<Machine, readonly string[]>()

/** The guarantees assume that a machine with such resources, or unmanaged ones, is reset before it is unfenced, so `openPath` does that. */
export function watchRecords(world: World): void {
  world.observers.push({
    started: ({ machine, unit }) => {
      if (unit !== 'node' || !machine.site?.unfences) return
      const names = recordedOn(machine)
      unrecorded.set(
        machine,
        [...machine.resources.keys()].filter(one => !names.includes(one)),
      )
    },
  })
}

function recordedOn({ disk, bootedAt }: Machine): readonly string[] {
  try {
    const entries: { probe: Job; boot?: string }[] = JSON.parse(disk.read(`${folders.node}/active-resources.json`))
    return entries.filter(one => one.boot === String(bootedAt)).map(one => instanceOf(one.probe))
  } catch {
    return []
  }
}

export function isIsolated({ closedPaths }: Machine): boolean {
  return closedPaths.size === bothSupplies.length
}

export function closePath(world: World, target: Machine, path: Supply): void {
  if (target.closedPaths.has(path)) return
  target.closedPaths.add(path)
  if (!isIsolated(target)) return
  world.log(target.name, '[is isolated]')
  report(world, target, { kind: 'Isolated', machine: target.nodeid })
  for (const one of world.observers) one.isolation?.(target)
  world.clock.at(world.clock.now() + repairDelay, () => repair(world, target))
}

export function openPath(world: World, target: Machine, path: Supply, hasRejoined: boolean): void {
  const ring = membersAt(target)?.size ?? 0
  if (hasRejoined && 2 * ring <= (target.site?.machines.length ?? 0) && ring > 0)
    report(world, target, { kind: 'Contested', machine: target.nodeid })
  const wasIsolated = isIsolated(target)
  target.closedPaths.delete(path)
  if (!wasIsolated) return
  const keepsResources = inMaintenance(target)
    ? target.resources.size > 0
    : unrecorded.get(target)?.some(one => target.resources.has(one))
  if (hasRejoined && keepsResources) setPower(world, target, false)
  world.log(target.name, '[is reconnected]')
  report(world, target, { kind: 'Reconnected', machine: target.nodeid, clean: hasRejoined })
  for (const one of world.observers) one.isolation?.(target)
}

/** Whether the caller's daemon is in a ring with the target. */
export function sharesRing(caller: Machine, target: Machine): boolean {
  return membersAt(caller)?.has(target.nodeid) === true
}

/** The operator resets a machine that the cluster has not unfenced, and then opens its ports. Its daemon gets a chance first. */
function repair(world: World, target: Machine): void {
  if (!isIsolated(target)) return
  if (target.site?.unfences && !isRunning(target, 'node')) {
    world.clock.at(world.clock.now() + repairDelay, () => repair(world, target))
    return
  }
  setPower(world, target, false)
  for (const path of bothSupplies) openPath(world, target, path, false)
}
