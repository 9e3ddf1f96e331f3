// Written by `npm run gen` from spec/totem/models/ring-rules.mu. Do not edit.

import type { SequencedMessage } from '../../totem/types.ts'

/**
 * The invariants of a ring that delivery and recovery rely on. They hold despite loss, delay and crashes. They are predicates over
 * states without history, so checking them adds no states to a model. See Amir, Moser, Melliar-Smith, Agarwal, Ciarfella: "The Totem
 * Single-Ring Ordering and Membership Protocol", 1995, sections 3 and 4.
 *
 * A node's `ring` need not be the ring of its messages. A node that has left a ring keeps its id until it commits to the next. After
 * an interrupted membership change it has the new ring's id and the old ring's messages. Sequence numbers are therefore compared
 * between nodes with the same last installed ring, whatever their phases.
 */

export function isPlain(m: SequencedMessage): boolean {
  return m.body.kind !== 'Old'
}
