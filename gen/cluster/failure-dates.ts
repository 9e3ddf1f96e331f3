// Written by `npm run gen` from spec/cluster/failure-dates.mu. Do not edit.

import { alter } from '../../src/core/ops.ts'
import { List } from '../../src/core/value.ts'
import { showsFailure } from '../cluster/history-entries.ts'
import type { NodeHistory } from '../cluster/outcomes.ts'
import type { FailCountEntry, History, OpHistoryEntry } from '../policy/cib.ts'

/** Reads and changes the dates of a node's failures, for `cluster/controller/time`. */

export function hasFailureAt(own: NodeHistory, date: number): boolean {
  return own.failures.items.some(f => f.last === date) ||
    own.histories.items.some(h => h.outcomes.items.some(o => showsFailure(o) && o.changed === date))
}

export function withFailuresRedated(own: NodeHistory, from2: number, date: number): NodeHistory {
  return alter(own, {
    failures: new List<FailCountEntry>(own.failures.items.map(f => f.last === from2 ? alter(f, { last: date }) : f)),
    histories: new List<History>(
      own.histories.items.map(
        h => alter(h, {
          outcomes: new List<OpHistoryEntry>(
            h.outcomes.items.map(o => showsFailure(o) && o.changed === from2 ? alter(o, { changed: date }) : o),
          ),
        })
      ),
    ),
  })
}
