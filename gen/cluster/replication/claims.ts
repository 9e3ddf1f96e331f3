// Written by `npm run gen` from spec/cluster/replication/claims.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import type { Rec, SortedSet } from '../../../src/core/value.ts'
import { type Revision, RevisionShape } from '../../cluster/revisions.ts'

/**
 * Keeps what this node can claim under `cluster/authority`, and applies that rule on each ring.
 *
 * A member's `Claim` precedes its `RevisionOffer`, so it needs no round of its own, and a failover waits for no disk. The runtime hands
 * the heirs to the next daemon only if they are certain to be the latest: through memory, or after a stop that has saved everything.
 */

/** To the runtime, and from it at startup. The heirs hold only for a node that has at least this `revision`. */
export type HeirsChanged = Rec & {
  readonly kind: 'HeirsChanged'
  readonly heirs: SortedSet<NodeId>
  readonly revision: Revision
}

export type HeirsFound = Rec & {
  readonly kind: 'HeirsFound'
  readonly heirs: SortedSet<NodeId>
  readonly revision: Revision
}

export const HeirsChangedShape: RecordShape = {
  kind: 'record',
  name: 'HeirsChanged',
  tag: true,
  fields: [{ name: 'heirs', shape: { kind: 'set', of: { kind: 'node' } } }, { name: 'revision', shape: RevisionShape }],
}

export const HeirsFoundShape: RecordShape = {
  kind: 'record',
  name: 'HeirsFound',
  tag: true,
  fields: [{ name: 'heirs', shape: { kind: 'set', of: { kind: 'node' } } }, { name: 'revision', shape: RevisionShape }],
}
