// Written by `npm run gen` from spec/cluster/edit-turns.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { append, before, drop, first, includes, size } from '../../src/core/ops.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec } from '../../src/core/value.ts'

/**
 * Fairness among the nodes that edit the configuration.
 *
 * An edit is a compare-and-swap, so one that takes long to prepare would lose to the writes of agents again and again. Every member
 * sees in the ring's order which edits were stale. It lists their nodes, and prepares no edit while another node is ahead of it.
 * That only delays edits, so no guarantee depends on it. The cluster simulation checks it beside agents that write steadily.
 */

/** To the runtime of every member, for each delivered edit. */
export type EditDecided = Rec & { readonly kind: 'EditDecided'; readonly origin: NodeId; readonly isStale: boolean }

export const EditDecidedShape: RecordShape = {
  kind: 'record',
  name: 'EditDecided',
  tag: true,
  fields: [{ name: 'origin', shape: { kind: 'node' } }, { name: 'isStale', shape: { kind: 'bool' } }],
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
