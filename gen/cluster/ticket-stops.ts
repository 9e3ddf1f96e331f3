// Written by `npm run gen` from spec/cluster/ticket-stops.mu. Do not edit.

import {
  alter,
  concat,
  emptyMap,
  emptySet,
  get,
  has,
  includes,
  indices,
  keepKeys,
  put,
  size,
  union,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import {
  type Outline,
  isManagedOn,
  isPromotable,
  lostWithTickets,
  outlineOf,
  timedJob,
} from '../cluster/planner/fallback.ts'
import { closureOf, inStopOrder, stopOrderOf } from '../cluster/planner/stop-order.ts'
import { dependencies } from '../cluster/ticket-loss.ts'
import type { Cib, History, Lowering, OpHistoryEntry, Ticket } from '../policy/cib.ts'
import { taskStop } from '../policy/ocf.ts'

/**
 * The stops by which a node gives up the resources of all tickets, as its next daemon needs them if that has no CIB
 * (see `cluster/inheritance/without-cib`). They follow the rules of `cluster/planner/fallback`.
 */

const file = 'spec/cluster/ticket-stops.mu'
const { int, itemAt, max } = partialOps(file)

/** A stop or demotion of all instances of a resource. `timeout` is in milliseconds. */
export type TicketStop = Rec & { readonly name: string; readonly task: string; readonly timeout: number }

export const TicketStopShape: RecordShape = {
  kind: 'record',
  name: 'TicketStop',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'task', shape: { kind: 'text' } },
    { name: 'timeout', shape: { kind: 'int' } },
  ],
}

const History$ = maker<History>(
  'name',
  'number',
  'class',
  'provider',
  'type',
  'outcomes',
  'changedSinceStart',
  'cleanedUp',
)
const TicketStop$ = maker<TicketStop>('name', 'task', 'timeout')

/** The stops on a host, in rounds. Each round waits for the one before. */
export function ticketStopsOn(cib: Cib, host: number): List<SortedSet<TicketStop>> {
  if (size(dependencies(cib)) === 0 || !includes(indices(cib.nodes), host)) {
    return List.of<SortedSet<TicketStop>>()
  }
  const outline = outlineOf(cib)
  const order = stopOrderOf(cib)
  const due = closureOf(order.entails, lostWithTickets(alter(cib, { tickets: emptyMap<string, boolean>() })))
  let levels: SortedMap<Lowering, number> = emptyMap<Lowering, number>()
  let rounds: SortedMap<number, SortedSet<TicketStop>> = emptyMap<number, SortedSet<TicketStop>>()
  for (const one of inStopOrder(order.awaits, closureOf(order.awaits, due)).items) {
    const level = max(
      concat(
        List.of<number>(0),
        new List<number>(
          keepKeys(levels, get(order.awaits, one) ?? emptySet<Lowering>()).values.map(
            earlier => int(earlier + 1, '22:28')
          ),
        ),
      ),
      '22:17',
    )
    levels = put(levels, one, level)
    if (has(due, one) &&
      isManagedOn(outline, itemAt(cib.nodes, host, '25:32'), one.name) &&
      (one.task === taskStop || isPromotable(outline, one.name))) {
      rounds = put(
        rounds,
        level,
        union(get(rounds, level) ?? emptySet<TicketStop>(), setOf<TicketStop>([timedStop(outline, one)])),
      )
    }
  }
  return new List<SortedSet<TicketStop>>(rounds.values)
}

export function timedStop(outline: Outline, one: Lowering): TicketStop {
  const blank = History$({
    name: one.name,
    number: null,
    class: '',
    provider: '',
    type: '',
    outcomes: List.of<OpHistoryEntry>(),
    changedSinceStart: null,
    cleanedUp: false,
  })
  return TicketStop$({ name: one.name, task: one.task, timeout: timedJob(outline, blank, one.task).timeout })
}
