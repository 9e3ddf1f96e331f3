import { failCountOn } from '../../../gen/policy/unpack/failures.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import type { Status } from '../../policy/crm-simulate/cluster-status.ts'
import type { Scope } from '../../policy/crm-simulate/scope.ts'
import { allPrimitives, hostAt, resourceAt } from '../../policy/lookup.ts'
import { longName } from '../../policy/names.ts'

/** An `lrm_rsc_op` of the status section. */
export interface RecordedOperation {
  /** Such as `web_monitor_10000`. */
  readonly key: string
  readonly task: string
  /** In milliseconds. */
  readonly interval: number
  /** It is -1 while the operation is pending. */
  readonly call: number
  readonly code: number
  /** The execution status: 0 if the agent exited, and -1 while it runs. */
  readonly status: number
  /** When the result last changed, in seconds since 1970; 0 if that is unknown. */
  readonly at: number
  /** In milliseconds, as are the times in the queue. A live node records neither. */
  readonly duration: number
  readonly queued: number
}

export interface ResourceHistory {
  /** The index of the primitive. For an anonymous clone it is an instance that is active on the node, if there is one. */
  readonly id: number
  readonly name: string
  readonly threshold: number
  readonly failCount: number
  readonly lastFailure: number
  /** Oldest first. */
  readonly operations: readonly RecordedOperation[]
}

export interface NodeHistory {
  readonly node: string
  readonly online: boolean
  readonly resources: readonly ResourceHistory[]
}

/** The recorded operations and the fail counts of the selected resources, for each selected node. */
export function historiesOf({ work, input }: Status, scope: Scope): readonly NodeHistory[] {
  const instances = Map.groupBy(allPrimitives(work), id => {
    const resource = resourceAt(work, id)
    return resource.unique ? longName(resource) : resource.name
  })
  return childrenOf(input.document.status, 'node_state').flatMap(state => {
    const host = input.nodes.findIndex(one => one.id === state.attributes.id)
    const node = input.nodes[host]?.name
    if (node === undefined || !scope.hasNode(node)) return []
    const resources = childrenOf(within(state, 'lrm', 'lrm_resources'), 'lrm_resource').flatMap(entry => {
      const { id: recorded = '' } = entry.attributes
      const name = instances.has(recorded) ? recorded : recorded.replace(/:\d+$/, '')
      const candidates = instances.get(name) ?? []
      const id = candidates.find(one => resourceAt(work, one).active.items.includes(host)) ?? candidates[0]
      if (id === undefined || !scope.hasResource(id)) return []
      const { count, last } = failCountOn(work, id, host)
      const operations = childrenOf(entry, 'lrm_rsc_op').map(operationOf).sort(byCall)
      return { id, name, threshold: resourceAt(work, id).threshold, failCount: count, lastFailure: last, operations }
    })
    return { node, online: hostAt(work, host).online, resources }
  })
}

/** The histories of the online nodes as crm_mon shows them: with their operations, or else only where a resource has failed. */
export function shownHistories(
  status: Status,
  scope: Scope,
  shown: 'operations' | 'failcounts',
): readonly NodeHistory[] {
  const isWorthShowing = (one: RecordedOperation): boolean =>
    shown === 'operations' && one.task !== 'notify' && !(taskOf(one) === 'probe' && one.code === 7)
  return historiesOf(status, scope).flatMap(history => {
    const resources = history.resources
      .map(one => ({ ...one, operations: one.operations.filter(isWorthShowing) }))
      .filter(one => one.operations.length > 0 || one.failCount > 0)
    return history.online && resources.length > 0 ? { ...history, resources } : []
  })
}

export function taskOf({ task, interval }: RecordedOperation): string {
  return task === 'monitor' && interval === 0 ? 'probe' : task
}

function operationOf({ attributes: a }: Element): RecordedOperation {
  const number = (name: string): number => Number(a[name]) || 0
  return {
    key: a.operation_key ?? a.id ?? '',
    task: a.operation ?? '',
    interval: number('interval'),
    call: number('call-id'),
    code: number('rc-code'),
    status: number('op-status'),
    at: number('last-rc-change'),
    duration: number('exec-time'),
    queued: number('queue-time'),
  }
}

function byCall(a: RecordedOperation, b: RecordedOperation): number {
  return Number(a.call < 0) - Number(b.call < 0) || a.call - b.call
}
