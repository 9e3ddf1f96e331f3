// Written by `npm run gen` from spec/cluster/departure.mu. Do not edit.

import { $delegated } from '../../src/core/delegation.ts'
import type { NodeId } from '../../src/core/machine.ts'
import { alter, emptySet, has, indices, keepKeys, meets, size, union } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import { type RoleRecord, recordedHolders } from '../cluster/gate/roles.ts'
import type { Cluster } from '../cluster/messages.ts'
import type { Instance } from '../cluster/outcomes.ts'
import { isOnline } from '../cluster/peers.ts'
import { runScheduler } from '../cluster/steps.ts'
import { dependencies, dependents, mayHave } from '../cluster/ticket-loss.ts'
import type { Cib, NodeEntry, Ticket } from '../policy/cib.ts'
import { type SchedulerState, promoted, started } from '../policy/state.ts'

/**
 * Describes the resources that remain after a node's clean shutdown, for the ticket member on the same machine. That member can no
 * longer ask the cluster, and must not let a lease expire while resources that depend on it stay active.
 */

const file = 'spec/cluster/departure.mu'
const { $attempt, itemAt } = partialOps(file)

/**
 * `activeHere`: tickets with resources that may be active on this machine. `activeElsewhere`: tickets with resources that may be active
 * on another node, and that the end of the lease would not stop. `lastNode`: no other node is online.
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
 */
export function departureOf(cib: Cib, host: number, unprobed: SortedSet<string>): Departure {
  const others = new List<NodeEntry>(
    indices(cib.nodes).items.filter(h => h !== host).map(h => itemAt(cib.nodes, h, '18:17')),
  )
  let departure: Departure = Departure$({
    activeHere: emptySet<string>(),
    activeElsewhere: emptySet<string>(),
    lastNode: !others.items.some(node => isOnline(node)),
  })
  if (size(dependencies(cib)) === 0) {
    return departure
  }
  const work = $attempt<SchedulerState>(() => $delegated('cluster/steps.runScheduler', runScheduler, cib).work)
  for (const t of dependencies(cib).items) {
    const names = dependents(cib, t)
    if (meets(names, unprobed) || mayHave(itemAt(cib.nodes, host, '24:40'), names)) {
      departure = alter(departure, { activeHere: union(departure.activeHere, setOf<string>([t.ticket])) })
    }
    if (others.items.some(node2 => mayHave(node2, names) && !(isOnline(node2) && stopsOnLoss(work, t, names)))) {
      departure = alter(departure, { activeElsewhere: union(departure.activeElsewhere, setOf<string>([t.ticket])) })
    }
  }
  return departure
}

/**
 * Adds the roles that the gate remembers. Another node is not trusted to stop an instance that its history does not show.
 */
export function withRememberedRoles(
  departure: Departure,
  cluster: Cluster,
  host: number,
  roles: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
): Departure {
  let departure2: Departure = departure
  for (const t of dependencies(cluster.cib).items) {
    for (const name2 of dependents(cluster.cib, t).items) {
      for (const h of keepKeys(
        cluster.hosts,
        recordedHolders(roles, setOf<string>([name2]), t.role === promoted ? promoted : started),
      ).values) {
        if (h === host) {
          departure2 = alter(departure2, { activeHere: union(departure2.activeHere, setOf<string>([t.ticket])) })
        } else if (!mayHave(itemAt(cluster.cib.nodes, h, '41:31'), setOf<string>([name2]))) {
          departure2 = alter(departure2, {
            activeElsewhere: union(departure2.activeElsewhere, setOf<string>([t.ticket])),
          })
        }
      }
    }
  }
  return departure2
}

/** If the scheduler has failed, no stop is relied on. */
export function stopsOnLoss(scheduled: SchedulerState | null, t: Ticket, names: SortedSet<string>): boolean {
  if (scheduled !== null) return t.loss !== 'freeze' &&
    !scheduled.resources.items.some(r => has(names, r.name) && (!r.managed || r.blocked))
  return false
}
