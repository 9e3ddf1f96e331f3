import { activeInstances } from '../../../gen/cluster/gate/roles.ts'
import type { ActivationRefused } from '../../../gen/cluster/gate.ts'
import { showsFailure } from '../../../gen/cluster/outcomes.ts'
import { nameIn } from '../../runtime/resources/cluster.ts'
import { clusterAt, controllerAt, isQuorate, isSettled } from './daemon-state.ts'
import type { Machine, World } from './world.ts'

/* The checks' allowances for the `troubled` resource of a setup. */

/** Whether the gate refuses for the sake of an instance whose agent has failed. Any other refusal shows a fault of the plan or the gate. */
export function isDueToTrouble(
  { setup, machines, satellites }: World,
  { node, job, refusal }: ActivationRefused,
): boolean {
  if (job.name !== setup.troubled) return false
  const isLocal = refusal.kind === 'WrongRole' || refusal.kind === 'ActiveWhileIsolated'
  const holders = refusal.kind === 'MayBeActiveOn' ? refusal.nodes.items : isLocal ? [node] : []
  // The cluster does not notice that a node has lost power after its shutdown.
  const hasFailed = (one: Machine): boolean | undefined =>
    one.health.get(job.name)?.hasFailed ?? one.failedAtPowerOff?.includes(job.name)
  return [...machines, ...satellites].some(one => holders.includes(one.nodeid) && hasFailed(one))
}

/** A machine that was unplugged for good with a failed instance, which the gate still remembers. */
export function retiredWithTrouble({ setup: { troubled = '' }, machines }: World): Machine | undefined {
  const remembers = (member: Machine, { nodeid, name }: Machine): boolean => {
    const controller = controllerAt(member)
    return controller?.roles.has(nodeid) === true && nameIn(controller.replica.cluster, nodeid) === name
  }
  return machines.find(
    old =>
      old.retired && !old.on && old.failedAtPowerOff?.includes(troubled) && machines.some(one => remembers(one, old)),
  )
}

/** A settled member that still shows a failure of the resource. A deleted one is not probed again, so one cleanup is all that can be done. */
export function memberShowingTrouble({ setup: { troubled }, machines }: World): Machine | undefined {
  function showsTrouble(machine: Machine): boolean {
    const cib = clusterAt(machine)?.cib
    const isConfigured = cib?.resources.items.some(one => one.name === troubled)
    const histories = (cib?.nodes.items ?? []).flatMap(({ peer }) =>
      peer && peer.online > 0 ? peer.histories.items : [],
    )
    return histories.some(
      one => one.name === troubled && (isConfigured || !one.cleanedUp) && one.outcomes.items.some(showsFailure),
    )
  }
  return troubled === undefined
    ? undefined
    : machines.find(one => isQuorate(one) && isSettled(one) && showsTrouble(one))
}

/** Nothing stops a deleted instance that only the gate remembers, because its probe has failed. The manual says so. */
export function isOnlyRemembered({ setup }: World, machine: Machine, primitive: string): boolean {
  const roles = controllerAt(machine)?.roles.get(machine.nodeid)
  const isRemembered = roles !== undefined && activeInstances(roles).items.some(one => one.name === primitive)
  return primitive === setup.troubled && machine.health.get(primitive)?.hasFailed === true && isRemembered
}
