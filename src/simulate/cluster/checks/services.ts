/* The roles that the operator has enabled, and the machines that really have them. */

import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { closureOf, lowerings, stopOrderOf } from '../../../../gen/cluster/planner/stop-order.ts'
import { dependencies, dependents } from '../../../../gen/cluster/ticket-loss.ts'
import type { Cib, Lowering, Ticket } from '../../../../gen/policy/cib.ts'
import { excludedIn } from '../../../../gen/policy/constraints/unowned.ts'
import { unpackConfiguration } from '../../../../gen/policy/scheduler.ts'
import { promoted, unpromoted } from '../../../../gen/policy/state.ts'
import { setOf } from '../../../core/value.ts'
import { resourceStatuses } from '../../../runtime/resources/status/status-resources.ts'
import { isIsolated } from '../fabric.ts'
import type { Machine, Site } from '../world.ts'

/** A role of a primitive that at least one instance should have. */
export interface Service {
  readonly resource: string
  readonly promoted: boolean
  readonly isCloned: boolean
  /** It needs a ticket that is not granted here, or depends on a resource that does. */
  readonly lacksTicket: boolean
}

const known = new WeakMap<Cib['resources'], { readonly cib: Cib; readonly services: readonly Service[] }>()

/** Leaves out the resources that the operator has disabled or a granted ticket excludes, and those that depend on them. */
export function servicesOf(cluster: Cluster): readonly Service[] {
  const { cib } = cluster
  const last = known.get(cib.resources)
  if (last && (['constraints', 'tickets', 'resourceDefaults'] as const).every(part => last.cib[part] === cib[part]))
    return last.services
  const shown = resourceStatuses(cluster, []).filter(one => !one.removed && !one.agent.startsWith('stonith:'))
  const { entails } = stopOrderOf(cib)
  const entailed = (given: readonly Lowering[]): readonly Lowering[] => closureOf(entails, setOf(given)).items
  const instances = unpackConfiguration(cib).resources.items
  const endedBy = (one: Ticket): readonly Lowering[] =>
    lowerings(dependents(cib, one), one.role === promoted && one.loss !== 'stop' ? 'demote' : 'stop').items
  const disabled = entailed([
    ...excludedIn(cib).items.flatMap(endedBy),
    ...lowerings(setOf(shown.flatMap(one => (one.disabled ? one.name : []))), 'stop'),
    ...lowerings(setOf(instances.flatMap(one => (one.target === unpromoted ? one.name : []))), 'demote'),
  ])
  const withoutTicket = entailed(
    dependencies(cib)
      .items.filter(one => cib.tickets.get(one.ticket) !== false)
      .flatMap(endedBy),
  )
  const services = shown.flatMap(({ name, promotable, clone }) =>
    (promotable ? [false, true] : [false]).flatMap((promoted): Service[] => {
      const endsIt = (one: Lowering): boolean => one.name === name && (promoted || one.task === 'stop')
      if (disabled.some(endsIt)) return []
      return [{ resource: name, promoted, isCloned: clone !== undefined, lacksTicket: withoutTicket.some(endsIt) }]
    }),
  )
  known.set(cib.resources, { cib, services })
  return services
}

/** Whether an instance on this machine serves in that role. One that is being promoted still serves in the lower one. */
export function serves(machine: Machine, { resource, promoted }: Pick<Service, 'resource' | 'promoted'>): boolean {
  if (isIsolated(machine)) return false
  for (const [name, instance] of machine.resources) {
    const hasRole = promoted ? instance.promoted && !instance.failed : instance.promoted || !instance.failed
    if (hasRole && (name === resource || name.startsWith(`${resource}:`))) return true
  }
  return false
}

/** Whether the CIB allows an instance in that role, and no machine of the site has one. */
export function isLacking({ machines, remotes, primitives }: Site, service: Service): boolean {
  const most = primitives.get(service.resource)?.[service.promoted ? 'promotedMax' : 'cloneMax']
  return most !== 0 && !machines.some(one => serves(one, service)) && !remotes.some(one => serves(one, service))
}

export function roleText({ resource, promoted }: Pick<Service, 'resource' | 'promoted'>): string {
  return promoted ? `the primary of ${resource}` : resource
}
