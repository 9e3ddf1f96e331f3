// Written by `npm run gen` from spec/cluster/edit-turns.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { append, before, drop, first, includes, size } from '../../src/core/ops.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec } from '../../src/core/value.ts'

/**
 * Whether a client's edit still applies, and fairness among the nodes that edit the configuration.
 *
 * An edit is a compare-and-swap, so one that takes long to prepare would lose to the writes of agents again and again. Every member
 * sees in the ring's order which edits were stale. It lists their nodes, and prepares no edit while another node is ahead of it.
 * That only delays edits, so no guarantee depends on it. The cluster simulation checks it beside agents that write steadily.
 */

/** To the runtime of every member, for each delivered edit. */
export type EditDecided = Rec & { readonly kind: 'EditDecided'; readonly origin: NodeId; readonly isStale: boolean }

/**
 * To the runtime: this node has dropped its configurations of these epochs. A client may have read one, and the numbers are used again.
 */
export type EpochsDropped = Rec & { readonly kind: 'EpochsDropped'; readonly after: number; readonly through: number }

/**
 * `Outdated`: the client or this node is behind, which an empty edit finds out. `Ambiguous`: the client may have read a dropped
 * configuration, so the CIB gets a new epoch, by which it can tell the two apart.
 */
export type Fit = 'Applies' | 'Outdated' | 'Ambiguous'

export const EditDecidedShape: RecordShape = {
  kind: 'record',
  name: 'EditDecided',
  tag: true,
  fields: [{ name: 'origin', shape: { kind: 'node' } }, { name: 'isStale', shape: { kind: 'bool' } }],
}

export const EpochsDroppedShape: RecordShape = {
  kind: 'record',
  name: 'EpochsDropped',
  tag: true,
  fields: [{ name: 'after', shape: { kind: 'int' } }, { name: 'through', shape: { kind: 'int' } }],
}

export const FitShape: EnumShape = {
  kind: 'enum',
  name: 'Fit',
  cases: [{ name: 'Applies', fields: [] }, { name: 'Outdated', fields: [] }, { name: 'Ambiguous', fields: [] }],
}

/**
 * A node that does not repeat its edit sends an empty one. If it fails to, the others wait for no longer than this.
 */
export const longestTurn: number = 8000

export function turnsAfter(waiting: List<NodeId>, origin: NodeId, isStale: boolean): List<NodeId> {
  return !isStale
    ? new List<NodeId>(waiting.items.filter(n => n !== origin))
    : includes(waiting, origin) ? waiting : append(waiting, origin)
}

export function hasTurn(waiting: List<NodeId>, node: NodeId): boolean {
  return (first(waiting) ?? node) === node
}

/** The list when `node` has waited for too long. */
export function withoutThoseAhead(waiting: List<NodeId>, node: NodeId): List<NodeId> {
  return drop(waiting, size(before(waiting, node)))
}

/**
 * Checks an edit that a client has made for the epoch `read`. With `hasSameBasis`, only values of agents have changed since then, and
 * none that the edit touches.
 */
export function fitOf(read: number, present: number, dropped: List<EpochsDropped>, hasSameBasis: boolean): Fit {
  return hasSameBasis
    ? 'Applies'
    : read !== present
        ? 'Outdated'
        : dropped.items.some(one => one.after < read && read <= one.through) ? 'Ambiguous' : 'Applies'
}
