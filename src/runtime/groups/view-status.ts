import type { NodeId } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { bytesOfLatin1 } from '../../formats/totem/payload.ts'
import { reasons, type View, type ViewId, viewName } from './view-names.ts'

/** The status of a node's group with views. */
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
}

interface ViewReport {
  readonly node: NodeId
  readonly standing: ViewStatus['standing']
  readonly view?: { readonly lineage: string; readonly generation: number }
}

interface Filter {
  readonly phase: string
  readonly reason: string
  readonly standing: string
  readonly view: View | null
  readonly members: Iterable<NodeId>
  readonly reports: Iterable<readonly [NodeId, { readonly standing: string; readonly view: { id: ViewId } | null }]>
}

/** From the states of `Views` and `ViewFilter`; `undefined` when the node has no group with views. */
export function viewStatus({ stack, contexts }: Node, state: NodeState): ViewStatus | undefined {
  const indexOf = (name: string) => stack.machines.findIndex(one => one.name === name)
  const config = contexts[indexOf('Views')]?.config as { readonly group: string | null } | undefined
  const filter = state[indexOf('ViewFilter')] as unknown as Filter | undefined
  if (!filter || config === undefined || config.group === null) return undefined
  const { phase, reason, standing, view } = filter
  const reports = [...filter.reports].map(([node, report]) => ({
    node,
    standing: lower(report.standing) as ViewStatus['standing'],
    ...(report.view && { view: viewName(report.view.id) }),
  }))
  const reported = new Set(reports.map(one => one.node))
  return {
    group: Buffer.from(bytesOfLatin1(config.group)).toString('utf8'),
    phase: lower(phase) as ViewStatus['phase'],
    ...(phase === 'Blocked' && { reason: reasons[reason] ?? reason }),
    standing: lower(standing) as ViewStatus['standing'],
    ...(view && { view: { ...viewName(view.id), members: [...view.members].map(([node]) => node) } }),
    reports,
    waitsFor: phase === 'Exchanging' ? [...filter.members].filter(node => !reported.has(node)) : [],
  }
}

function lower(name: string): string {
  return name.toLowerCase()
}
