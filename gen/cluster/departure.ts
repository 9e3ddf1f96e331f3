// Written by `npm run gen` from spec/cluster/departure.mu. Do not edit.

import { alter, emptySet, has, indices, meets, size, union } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import { isOnline } from '../cluster/peers.ts'
import { runScheduler } from '../cluster/steps.ts'
import { dependencies, dependents, mayHave } from '../cluster/ticket-loss.ts'
import type { Cib, NodeEntry, Ticket } from '../policy/cib.ts'
import type { Work_ } from '../policy/state.ts'

/**
 * Describes the resources that remain after a node's clean shutdown, for the ticket member on the same machine. That member can no
 * longer ask the cluster, and must not let a lease expire while resources that depend on it stay active.
 */

const file = 'spec/cluster/departure.mu'
const { itemAt } = partialOps(file)

/**
 * `activeHere`: tickets with resources that may be active on this machine. `activeElsewhere`: tickets with resources that may be active
 * on another node, and that the end of the lease would not stop. `lastNode`: no other node is online.
 * (spec/cluster/departure.mu:12)
 */
export type Departure = Rec & {
  readonly activeHere: SortedSet<string>
  readonly activeElsewhere: SortedSet<string>
  readonly lastNode: boolean
}

export const DepartureShape: RecordShape = {
  kind: 'record',
  name: 'Departure',
  tag: false,
  fields: [
    { name: 'activeHere', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'activeElsewhere', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'lastNode', shape: { kind: 'bool' } },
  ],
}

const Departure$ = maker<Departure>('activeHere', 'activeElsewhere', 'lastNode')

/**
 * `host` is this node in `cib`, which has it as departed. `unprobed` are resources that an earlier daemon may have left active.
 * (spec/cluster/departure.mu:15)
 */
export function departureOf(cib: Cib, host: number, unprobed: SortedSet<string>): Departure {
  const others = new List<NodeEntry>(
    indices(cib.nodes).items.filter(h => h !== host).map(h => itemAt(cib.nodes, h, '16:17')),
  )
  let departure: Departure = Departure$({
    activeHere: emptySet<string>(),
    activeElsewhere: emptySet<string>(),
    lastNode: !others.items.some(node => isOnline(node)),
  })
  if (size(dependencies(cib)) === 0) {
    return departure
  }
  const work = runScheduler(cib).work
  for (const t of dependencies(cib).items) {
    const names = dependents(cib, t)
    if (meets(names, unprobed) || mayHave(itemAt(cib.nodes, host, '22:40'), names)) {
      departure = alter(departure, { activeHere: union(departure.activeHere, setOf<string>([t.ticket])) })
    }
    if (others.items.some(node2 => mayHave(node2, names) && !(isOnline(node2) && stopsOnLoss(work, t, names)))) {
      departure = alter(departure, { activeElsewhere: union(departure.activeElsewhere, setOf<string>([t.ticket])) })
    }
  }
  return departure
}

/** spec/cluster/departure.mu:32 */
export function stopsOnLoss(work: Work_, t: Ticket, names: SortedSet<string>): boolean {
  return t.loss !== 'freeze' && !work.resources.items.some(r => has(names, r.name) && (!r.managed || r.blocked))
}
