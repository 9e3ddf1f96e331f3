import type { Filter } from '../../../gen/groups/view-filter-state.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import type { SortedMap } from '../../core/value.ts'
import { groupBytes, groupText } from '../../formats/group-name.ts'
import { latin1 } from '../../formats/totem/payload.ts'
import { reasons, viewName } from './view-names.ts'

/** A node's status in a group with views. */
export interface ViewStatus {
  readonly group: string
  /** In `stable` a view is open. In `blocked` none is, because of `reason`. The other phases are transient. */
  readonly phase: 'waiting' | 'exchanging' | 'installing' | 'stable' | 'blocked'
  readonly reason?: string
  /** The standing of this node's process: `left` if there is none. An `active` process has state, and is dirty. */
  readonly standing: 'clean' | 'active' | 'evicted' | 'left'
  /** The last view that the process was in, open or not. */
  readonly view?: { readonly lineage: string; readonly generation: number; readonly members: readonly NodeId[] }
  /** Each node's report about its process, while no view is open. */
  readonly reports: readonly ViewReport[]
  /** The nodes that have not yet reported in the current exchange. */
  readonly waitsFor: readonly NodeId[]
  /** The nodes whose process keeps the state of another lineage, beside the view that is installed. */
  readonly superseded?: readonly NodeId[]
}

interface ViewReport {
  readonly node: NodeId
  readonly standing: ViewStatus['standing']
  readonly view?: { readonly lineage: string; readonly generation: number }
}

const phases: Readonly<Record<Filter['stage']['kind'], ViewStatus['phase']>> = {
  Ringless: 'waiting',
  Reporting: 'exchanging',
  Storing: 'installing',
  Running: 'stable',
  Halted: 'blocked',
}

const postponements = { ForFencing: 'unfenced', ForAuthority: 'no-authority' } as const

/** The groups in which the node takes part at present, from the state of `ViewFilter`. The first group comes first. */
export function viewStatuses(node: Node, state: NodeState): ViewStatus[] {
  const machine = state[indexOf(node, 'ViewFilter')] as unknown as
    | { readonly filters: SortedMap<string, Filter>; readonly members: Iterable<NodeId> }
    | undefined
  return [...(machine?.filters ?? [])].map(([key, filter]) =>
    statusOf(groupOfKey(node, key), filter, node.self, [...(machine?.members ?? [])]),
  )
}

function statusOf(group: string, filter: Filter, self: NodeId, members: readonly NodeId[]): ViewStatus {
  const { stage, standing, view, exchange } = filter
  const reports = [...exchange.reports].map(([node, report]) => ({
    node,
    standing: lower(report.standing),
    ...(report.view && { view: viewName(report.view.id) }),
  }))
  const superseded = stage.kind === 'Running' ? [...stage.superseded] : []
  return {
    group,
    phase: phases[stage.kind],
    ...(stage.kind === 'Halted' && { reason: reasons[stage.reason] ?? stage.reason }),
    ...(filter.postponed && { phase: 'blocked', reason: postponements[filter.postponed] }),
    ...(superseded.includes(self) && { phase: 'blocked', reason: reasons.Superseded as string }),
    standing: lower(standing),
    ...(view && { view: { ...viewName(view.id), members: [...view.members].map(([node]) => node) } }),
    reports,
    waitsFor: stage.kind === 'Reporting' ? members.filter(node => !exchange.reports.has(node)) : [],
    ...(superseded.length > 0 && { superseded }),
  }
}

function lower(standing: string): ViewStatus['standing'] {
  return standing.toLowerCase() as ViewStatus['standing']
}

function indexOf({ stack }: Node, name: string): number {
  return stack.machines.findIndex(one => one.name === name)
}

function firstGroup(node: Node): string | null {
  return (node.contexts[indexOf(node, 'Views')]?.config as { readonly group: string | null } | undefined)?.group ?? null
}

/** The specs identify a group by the bytes of its name, and the first group by the empty text. */
export function keyOfGroup(node: Node, group: string): string {
  const key = latin1(groupBytes(group) as Buffer)
  return key === firstGroup(node) ? '' : key
}

export function groupOfKey(node: Node, key: string): string {
  return groupText(Buffer.from(key || (firstGroup(node) ?? ''), 'latin1'))
}

/** The key of the group that the client has joined, or else of the first group. */
export function keyOfClient(node: Node, state: NodeState, client: number): string {
  const machine = state[indexOf(node, 'Views')] as unknown as
    | { readonly attendees: SortedMap<string, { readonly client: number }> }
    | undefined
  return [...(machine?.attendees ?? [])].find(([, one]) => one.client === client)?.[0] ?? ''
}
