import { dependencies, dependents } from '../../../gen/cluster/ticket-loss.ts'
import type { Cib } from '../../../gen/policy/cib.ts'
import { promoted } from '../../../gen/policy/state.ts'
import type { ResourceStatus } from './status-resources.ts'

/** Names the active resources that the cluster would not stop if the site lost their ticket. The lease assumes that there are none. */
export function ticketNotes(cib: Cib, resources: readonly ResourceStatus[]): string[] {
  const unguarded = resources.filter(one => one.unmanaged || one.blocked)
  if (unguarded.length === 0) return []
  const notes = dependencies(cib).items.flatMap(constraint => {
    const names = dependents(cib, constraint)
    const holders = (one: ResourceStatus): readonly string[] =>
      constraint.role === promoted ? (one.promoted ?? []) : one.on
    return unguarded
      .filter(one => names.has(one.name) && holders(one).length > 0)
      .map(
        one =>
          `${one.name} is ${one.unmanaged ? 'unmanaged' : 'blocked'}, so it keeps running without the ticket ${constraint.ticket}. Meanwhile, grant it to no other site, and stop their ticket members`,
      )
  })
  return [...new Set(notes)]
}
