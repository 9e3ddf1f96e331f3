import type { NodeId } from '../../core/machine.ts'
import { ringOfLineage } from '../ring/ring-name.ts'

/** These types mirror the fields of `spec/totem/types.mu` that are shown to users and clients. */
export interface Stamp {
  readonly ring: { readonly rep: NodeId; readonly seq: number }
  readonly round: number
}
export interface ViewId {
  readonly lineage: Stamp
  readonly generation: number
}
export interface View {
  readonly id: ViewId
  readonly members: Iterable<readonly [NodeId, number]>
  readonly joined: Iterable<NodeId>
  readonly left: Iterable<NodeId>
}

/** A membership event for a process (`Event` of `spec/groups/view-filter.mu`). */
export type ViewEvent =
  | { readonly kind: 'Nodes'; readonly members: Iterable<NodeId> }
  | { readonly kind: 'QuorumIs'; readonly quorate: boolean }
  | { readonly kind: 'Installs'; readonly view: View }
  | { readonly kind: 'Blocks'; readonly reason: string }
  | { readonly kind: 'Evicts'; readonly view: View; readonly cause: string }

/** Why no view is installed (`Reason` of `spec/groups/view-filter.mu`). */
export const reasons: Readonly<Record<string, string>> = {
  NoQuorum: 'no-quorum',
  SeveralDirty: 'several-dirty',
  Behind: 'behind',
  Unfenced: 'unfenced',
  Nobody: 'nobody',
  Superseded: 'superseded',
}

/** Why a process with state was evicted (`Cause`). */
export const causes: Readonly<Record<string, string>> = {
  WasBehind: 'behind',
  WasNotSteady: 'not-steady',
  WasNotNamed: 'not-named',
}

/** A lineage is named after its ring, and the exchange within it: `1.2c/0`. */
export function viewName({ lineage, generation }: ViewId): { readonly lineage: string; readonly generation: number } {
  return { lineage: `${ringOfLineage(lineage.ring)}/${lineage.round}`, generation }
}

/** Formats an event for the log. Events that the ring and quorum already log, and those of an empty group, give `undefined`. */
export function describeViewEvent(event: ViewEvent): string | undefined {
  switch (event.kind) {
    case 'Installs':
      return `${describeView(event.view.id)} of ${describeMembers(event.view)}`
    case 'Blocks':
      return event.reason === 'Nobody' ? undefined : `no view: ${reasons[event.reason] ?? event.reason}`
    case 'Evicts':
      return `evicted (${causes[event.cause] ?? event.cause}): ${describeView(event.view.id)} continues with ${describeMembers(event.view)}`
    default:
      return undefined
  }
}

/** `view 3 of lineage 1.2c/0` */
function describeView(id: ViewId): string {
  const { lineage, generation } = viewName(id)
  return `view ${generation} of lineage ${lineage}`
}

function describeMembers({ members }: View): string {
  return [...members].map(([node]) => node).join(' ')
}
