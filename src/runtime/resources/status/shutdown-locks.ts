import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import { expiriesOf, locksInForce } from '../../../../gen/cluster/shutdown-locks.ts'
import type { ResourceEntry } from '../../../../gen/policy/cib.ts'
import { shellWord } from '../../../core/shell.ts'
import { isTime, printInstant } from '../../../formats/cib/dates.ts'
import { nameIn } from '../cluster.ts'

/** A shutdown lock that is in force. Times are in seconds since 1970. */
export interface Lock {
  readonly resource: ResourceEntry
  readonly node: string
  readonly since: number
  readonly until: number | undefined
}

export function locksOf({ replica: { cluster }, locks }: ControllerState): readonly Lock[] {
  const held = locksInForce(cluster, locks)
  if (held.size === 0) return []
  const expiries = expiriesOf(cluster.cib, held)
  return cluster.cib.resources.items.flatMap(resource => {
    const lock = held.get(resource.name)
    if (!lock) return []
    const until = expiries.get(resource.name)
    // A lock gets its time a moment after it is made.
    return { resource, node: nameIn(cluster, lock.node), since: lock.since ?? (cluster.cib.now || 1), until }
  })
}

export function lockNotes(controller: ControllerState): readonly string[] {
  return locksOf(controller).map(({ resource: { name }, node, until }) => {
    const end = until !== undefined && isTime(until) ? ` until ${printInstant(until)}` : ''
    return `${name} is locked to ${node} by shutdown-lock${end}. To release it: muster resource cleanup ${shellWord(name)} ${shellWord(node)}`
  })
}
