/* Checks `onePrimaryInSight` by asking the health URLs, as a load balancer does. */

import { isFencingEnabled } from '../../../../gen/cluster/gate/limits.ts'
import type { Status } from '../../../runtime/control/event-log.ts'
import { healthAt } from '../../../runtime/node/health-urls.ts'
import { resourcesStatus } from '../../../runtime/resources/status/status.ts'
import { ownRoleOf } from '../../../runtime/resources/status/status-resources.ts'
import { isDoubted } from '../conditions.ts'
import { controllerAt, isQuorate } from '../daemon-state.ts'
import { membershipTime } from '../setup.ts'
import { isRunning, type Machine, noteLapse, type Process, type Site, type World } from '../world.ts'
import { noticeTime } from './calm.ts'
import { isShared } from './oracle.ts'
import { roleText, type Service, serves } from './services.ts'

/** A role that only one instance may have. */
type Role = Pick<Service, 'resource' | 'promoted'>

const property = 'onePrimaryInSight'

/** Returns a function that is to be called at each tick. */
export function watchPrimaries(world: World): () => void {
  const { now } = world.clock
  const roles = new Map(world.sites.map(site => [site, exclusiveRoles(site)]))
  /** For each daemon, when each of its healthy primaries last had its 200, or had a reason to lack it. */
  const answered = new WeakMap<Process, Map<Role, number>>()

  function checkOne(site: Site, role: Role): void {
    const where = isShared(world, role.resource, role.promoted) ? world : site
    // A daemon that was stopped learns of its absence only from the ring.
    const isAwake = (one: Machine): boolean => one.resumedAt < 0 || now() - one.resumedAt > membershipTime(site)
    const claimants = where.machines.filter(one => claims(one, role) && isAwake(one))
    const answering = claimants.length > 1 ? claimants.filter(one => answers(one, role)) : []
    // `once` applies if two instances really have the role.
    const wrong = answering.find(one => !serves(one, role))
    if (answering.length < 2 || !wrong) return
    const cause =
      wrong.closedPaths.size > 0 ? 'isolated' : site.primitives.get(role.resource)?.migrates ? 'migrated' : 'outdated'
    noteLapse(
      world,
      property,
      cause,
      `${answering.map(one => one.name).join(' and ')} answer 200 for ${roleText(role)}`,
    )
  }

  function checkKept(machine: Machine, site: Site, role: Role): void {
    const process = machine.processes.get('node')
    if (!process) return
    const times = answered.getOrInsertComputed(process, () => new Map())
    if (!isRunning(machine, 'node') || !serves(machine, role) || isDoubted(machine, role.resource))
      return void times.delete(role)
    const isOwed = hasOnlyPowerRivals(machine, site) && [...machine.agents].every(one => one.recurring)
    if (isOwed ? answers(machine, role) : times.has(role) || claims(machine, role)) times.set(role, now())
    if (now() - (times.get(role) ?? now()) >= noticeTime)
      noteLapse(
        world,
        property,
        'withdrawn',
        `${machine.name} no longer answers 200 for ${roleText(role)}, which is healthy there`,
      )
  }

  return () => {
    for (const [site, all] of roles)
      for (const role of all) {
        checkOne(site, role)
        for (const machine of site.machines) checkKept(machine, site, role)
      }
  }
}

function exclusiveRoles({ primitives }: Site): Role[] {
  return [...primitives].flatMap(([resource, { cloneMax, promotable, promotedMax }]) => [
    ...(cloneMax === 1 ? [{ resource, promoted: false }] : []),
    ...(promotable && promotedMax === 1 ? [{ resource, promoted: true }] : []),
  ])
}

/** Only a node with such a result of its own can answer 200. This is much cheaper to find out than the answer. */
function claims(machine: Machine, { resource, promoted }: Role): boolean {
  const controller = isRunning(machine, 'node') ? controllerAt(machine) : undefined
  const role = controller ? ownRoleOf(controller, resource) : 'none'
  return promoted ? role === 'promoted' : role !== 'none'
}

function answers(machine: Machine, { resource, promoted }: Role): boolean {
  const { daemon, host } = machine.processes.get('node') as Process
  const health = healthAt(`/health/resource/${encodeURIComponent(resource)}${promoted ? '/promoted' : ''}`, {
    status: () => daemon?.status() as Status,
    resources: () => host && resourcesStatus(host.node, host.state()),
    controller: controllerAt(machine),
  })
  // The URL of a deleted resource is unknown.
  return health?.healthy === true
}

/** Whether this node has quorum without some others, which would have to switch it off before they take over. */
function hasOnlyPowerRivals(machine: Machine, { machines, switches }: Site): boolean {
  const controller = controllerAt(machine)
  if (!controller || controller.members.size >= machines.length || machine.processes.get('node')?.terminating)
    return false
  return (
    isQuorate(machine) && isFencingEnabled(controller.replica.cluster.cib) && !switches.values().some(one => one.path)
  )
}
