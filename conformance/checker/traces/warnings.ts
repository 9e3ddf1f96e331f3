/* What is special about a run, although no step departs from the specs. A report begins with it. */

import type { Finished } from '../../../gen/cluster/messages.ts'
import type { RecordedActivityState } from '../../../gen/cluster/models/evidence.ts'
import { roleAfter } from '../../../gen/cluster/recorded-roles.ts'
import type { Named, NodeId } from '../../../src/core/machine.ts'

/** Each `text` is a clause, which calls a node `node N`. A `note` is the same fact as `Coverage.notes` has it. */
export type Warning = { readonly text: string; readonly note?: string } & (
  | ({ readonly kind: 'stateLost' } & Place)
  | { readonly kind: 'unknownRole'; readonly resource: string }
  | { readonly kind: 'startInIsolation'; readonly resource: string; readonly isCertain: boolean }
  | ({ readonly kind: 'secondPrimary' } & SecondPrimary & Place)
)

interface Place {
  readonly node: NodeId
  readonly time: number
  readonly index: number
}

export interface SecondPrimary {
  readonly resource: string
  /** The nodes on which it was last known to be promoted. */
  readonly others: readonly NodeId[]
}

const nodesText = (nodes: readonly NodeId[]): string => nodes.map(node => `node ${node}`).join(' and ')

/** Names each resource that was started while no trace showed the end of its activity on another node. */
export function unknownRoles(activity: RecordedActivityState | undefined): Warning[] {
  return [...(activity?.unproven ?? [])].map(([resource, { items: nodes }]) => ({
    kind: 'unknownRole',
    resource,
    text: `no trace shows a stop or a fencing of ${resource} on ${nodesText(nodes)} before it started elsewhere`,
    note: `whether ${resource} had ended on node ${nodes.join(' and ')} before it started elsewhere: no trace shows a stop or a fencing`,
  }))
}

/** Names each resource that a node has started after a device had isolated it, or had reported it as off. */
export function startsInIsolation(activity: RecordedActivityState | undefined): Warning[] {
  return [...(activity?.startedCutOff ?? [])].map(([resource, starts]) => {
    const isCertain = [...starts].every(([, certain]) => certain)
    const cause = isCertain
      ? 'a fabric device had isolated it, which is safe only if that device cuts off'
      : 'a device had reported it as off, which is safe only if that is no power switch but cuts off'
    const text = `${resource} was started on ${nodesText([...starts].map(([node]) => node))} after ${cause} all that ${resource} shares`
    return { kind: 'startInIsolation', resource, isCertain, text }
  })
}

/** Whether the run may have broken a guarantee in a way that no property can check. */
export function leavesDoubt(warning: Warning): boolean {
  return warning.kind === 'secondPrimary' || (warning.kind === 'startInIsolation' && !warning.isCertain)
}

/** `activity` has heard the signal. The cluster has not promoted this instance, so no property is violated. */
export function secondPrimaryBy(
  signal: Named,
  node: NodeId,
  activity: RecordedActivityState,
): SecondPrimary | undefined {
  const { job, ending } = signal as Finished
  if (job.task !== 'monitor' || roleAfter(job.task, ending.status, ending.code) !== 'Promoted') return undefined
  const [role, most] =
    [...(activity.limits.get(node) ?? activity.latest)].find(([one]) => one.promoted && one.resource === job.name) ?? []
  if (!role || most === undefined) return undefined
  const others = (activity.active.get(role)?.items ?? []).filter(one => one !== node && !activity.unrecorded.has(one))
  return others.length >= Math.max(1, most) ? { resource: job.name, others } : undefined
}

export function secondPrimaryWarning(found: SecondPrimary, place: Place): Warning {
  const text = `a monitor found a second primary of ${found.resource} on node ${place.node}, beside that on ${nodesText(found.others)}`
  return { kind: 'secondPrimary', ...found, ...place, text }
}

export function stateLostWarning(why: string, node: NodeId, time: number): Warning {
  return { kind: 'stateLost', node, time, index: 0, text: `node ${node} started without its state, because ${why}` }
}
