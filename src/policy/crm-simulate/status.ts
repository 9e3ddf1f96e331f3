import { applyShutdownLocks } from '../../../gen/policy/constraints/locks.ts'
import { unpackConfiguration } from '../../../gen/policy/scheduler.ts'
import { stopped, unknown_ } from '../../../gen/policy/state.ts'
import { unpackHistory } from '../../../gen/policy/unpack/history.ts'
import type { PolicyInput } from '../input.ts'
import { allPrimitives, resourceAt } from '../lookup.ts'
import type { Status } from './cluster-status.ts'
import { nodeList } from './node-list.ts'
import { section } from './outline.ts'
import { resourceList } from './resource-list.ts'

export function statusOf(input: PolicyInput): Status {
  return { input, work: applyShutdownLocks(unpackHistory(unpackConfiguration(input.cib))) }
}

/** With `pending`, a resource is shown with the action that is in progress. */
export function statusText(heading: string, status: Status, show: { readonly pending: boolean }): string {
  const nodes = status.work.hosts.size === 0 ? [] : [{ heading: 'Node List', items: nodeList(status.work) }, '']
  return section(heading, [...nodes, { heading: 'Full List of Resources', items: resourceList(status, show) }])
}

/** Warnings about maintenance mode, and about disabled or blocked resources. */
export function warningsOf({ work }: Status): readonly string[] {
  const all = allPrimitives(work)
    .map(id => resourceAt(work, id))
    .filter(one => !one.removed || one.role > stopped)
  const disabled = all.filter(one => one.target !== unknown_).length
  const blocked = all.filter(one => one.blocked).length
  const maintenance =
    '\n              *** Resource management is DISABLED ***\n  The cluster will not attempt to start, stop or recover services\n'
  const counts = `${disabled} of ${all.length} resource instances DISABLED and ${blocked} BLOCKED from further action due to failure\n`
  return [...(work.options.maintenance ? [maintenance] : []), ...(disabled + blocked > 0 ? [counts] : [])]
}
