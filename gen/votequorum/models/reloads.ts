// Written by `npm run gen` from spec/votequorum/models/reloads.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { type SortedMap, maker } from '../../../src/core/value.ts'
import type { Settings_ } from '../../votequorum/messages.ts'

/** Reloads that reach the nodes one by one, at any moment of a partition or a restart. */

const Settings$ = maker<Settings_>('votes', 'expectedVotes', 'twoNode', 'device')

export function listing(votes: SortedMap<NodeId, number>): Settings_ {
  return Settings$({ votes, expectedVotes: null, twoNode: false, device: null })
}
