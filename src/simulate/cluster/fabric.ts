import { inMaintenance, membersAt } from './daemon-state.ts'
import { bothSupplies, type Supply } from './setup.ts'
import { isRunning, type Machine, report, setPower, type World } from './world.ts'

/** The time after which the operator attends to a machine that is still isolated. */
const repairDelay = 45_000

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
  const isContested = hasRejoined && 2 * ring <= (target.site?.machines.length ?? 0) && ring > 0
  if (isContested) report(world, target, { kind: 'Contested', machine: target.nodeid })
  const wasIsolated = isIsolated(target)
  target.closedPaths.delete(path)
  if (!wasIsolated) return
  // The guarantees assume that a half of a split cluster is reset before it is unfenced, if it has unmanaged resources.
  if (isContested && inMaintenance(target) && target.resources.size > 0) setPower(world, target, false)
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
