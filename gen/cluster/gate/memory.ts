// Written by `npm run gen` from spec/cluster/gate/memory.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import {
  alter,
  among,
  concat,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  keepPairs,
  merge,
  pairs,
  put,
  size,
  union,
  without,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import { isFencingEnabled, limitsOf, recoverableRole } from '../../cluster/gate/limits.ts'
import { isActionEntry, isMonitorEntry } from '../../cluster/history-entries.ts'
import { type Cluster, satellitesOf } from '../../cluster/messages.ts'
import { type Job, isProbe, nodeHistoryOf, outcomesOf } from '../../cluster/outcomes.ts'
import { isClean, isOnline } from '../../cluster/peers.ts'
import type { Cib, NodeEntry, OpHistoryEntry } from '../../policy/cib.ts'
import {
  roleShownBy,
  showsWorking,
  statusDone,
  statusPending,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskPromote,
  taskStop,
} from '../../policy/ocf.ts'
import { promoted, started, stopped } from '../../policy/state.ts'
import { isSatellite } from '../../policy/unpack/nodes.ts'
import { boolValue, emptyContext, merged } from '../../policy/values.ts'

/**
 * The facts that `cluster/gate` needs for one ring, and that the histories do not keep. None is taken from a graph.
 */

const file = 'spec/cluster/gate/memory.mu'
const { itemAt, max, valueAt } = partialOps(file)

/** Where an instance can run. `number` is set for a globally unique clone. */
export type Slot = Rec & { readonly node: NodeId; readonly number: number | null }

/**
 * The maps are by resource.
 *
 * - `unverified`: the slots at which a migration may have arrived, although their history does not show it.
 * - `erased`: the nodes whose history showed the resource as stopped, and was deleted in this transition.
 * - `held`: without quorum, the roles that this partition had when the transition began.
 * - `newcomers`: without quorum, the satellites, and the members whose daemon has never had it.
 */
export type GateMemory = Rec & {
  readonly unverified: SortedMap<string, SortedSet<Slot>>
  readonly erased: SortedMap<string, SortedSet<NodeId>>
  readonly held: SortedMap<string, SortedMap<Slot, number>>
  readonly newcomers: SortedSet<NodeId>
}

export const SlotShape: RecordShape = {
  kind: 'record',
  name: 'Slot',
  tag: false,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const GateMemoryShape: RecordShape = {
  kind: 'record',
  name: 'GateMemory',
  tag: false,
  fields: [
    { name: 'unverified', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'set', of: SlotShape } } },
    { name: 'erased', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'set', of: { kind: 'node' } } } },
    {
      name: 'held',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'map', key: SlotShape, of: { kind: 'int' } } },
    },
    { name: 'newcomers', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

const GateMemory$ = maker<GateMemory>('unverified', 'erased', 'held', 'newcomers')
const Slot$ = maker<Slot>('node', 'number')

export const emptyMemory: GateMemory = GateMemory$({
  unverified: emptyMap<string, SortedSet<Slot>>(),
  erased: emptyMap<string, SortedSet<NodeId>>(),
  held: emptyMap<string, SortedMap<Slot, number>>(),
  newcomers: emptySet<NodeId>(),
})

/**
 * Whether a node is absent and has neither shut down nor been fenced, unless the configuration trusts such a node.
 */
export function isUnaccountedFor(cib: Cib, node: NodeEntry): boolean {
  return !isOnline(node) &&
    !isClean(node) &&
    isFencingEnabled(cib) &&
    (node.peer !== null || boolValue(merged(cib.settings, emptyContext), 'startup-fencing', true))
}

export function pendingMigrationTarget(entries: List<OpHistoryEntry>): string | null {
  return first(
    new List<string>(
      entries.items.filter(o => o.task === taskMigrateTo && o.status === statusPending).map(o => o.target ?? ''),
    ),
  )
}

/** On a new ring, the `doubted` resources may have arrived at any member. */
export function rememberDoubts(
  memory: GateMemory,
  cib: Cib,
  doubted: SortedSet<string>,
  members: SortedSet<NodeId>,
): GateMemory {
  let memory2: GateMemory = memory
  for (const name2 of cib.resources.items.filter(r => has(doubted, r.name)).map(r => r.name)) {
    for (const number2 of limitsOf(cib, name2).numbers.items) {
      memory2 = alter(memory2, {
        unverified: put(
          memory2.unverified,
          name2,
          union(
            get(memory2.unverified, name2) ?? emptySet<Slot>(),
            setOf<Slot>(members.items.map(n => Slot$({ node: n, number: number2 }))),
          ),
        ),
      })
    }
  }
  return memory2
}

/**
 * Notes the beginning of an operation that takes effect on `target`. A probe, a stop or the second half of a migration will show the
 * truth there, provided that nothing can arrive any more.
 */
export function rememberOperation(memory: GateMemory, cluster: Cluster, job: Job, target: NodeId): GateMemory {
  let memory2: GateMemory = memory
  const slot = Slot$({ node: target, number: job.number })
  const slots = get(memory2.unverified, job.name) ?? emptySet<Slot>()
  if (job.task === taskMigrateTo) {
    const key = job.name
    memory2 = alter(memory2, { unverified: put(memory2.unverified, key, union(slots, setOf<Slot>([slot]))) })
  }
  if (has(slots, slot) &&
    (isProbe(job) || among<string>(job.task, taskStop, taskMigrateFrom)) &&
    !mayStillArrive(cluster, job, target)) {
    memory2 = alter(memory2, {
      unverified: size(slots) === 1
        ? dropKeys(memory2.unverified, setOf<string>([job.name]))
        : merge(memory2.unverified, mapOf<string, SortedSet<Slot>>([[job.name, without(slots, setOf<Slot>([slot]))]])),
    })
  }
  return memory2
}

export function mayStillArrive(cluster: Cluster, job: Job, target: NodeId): boolean {
  const name2 = itemAt(cluster.cib.nodes, valueAt(cluster.hosts, target, '69:37'), '69:19').name
  return cluster.cib.nodes.items.some(
    source => isOnline(source)
      ? pendingMigrationTarget(outcomesOf(nodeHistoryOf(source), job)) === name2
      : !isSatellite(source) && isUnaccountedFor(cluster.cib, source)
  )
}

/** Whether a partition lacks quorum, and may still recover resources. */
export function recoversWithoutQuorum(cib: Cib): boolean {
  return !cib.quorate && recoverableRole(cib) > stopped
}

/** Notes the beginning of a transition. `neverQuorate` are the members whose daemon has never had quorum. */
export function rememberTransition(memory: GateMemory, cluster: Cluster, neverQuorate: SortedSet<NodeId>): GateMemory {
  let memory2: GateMemory = memory
  memory2 = alter(emptyMemory, { unverified: memory2.unverified })
  if (!recoversWithoutQuorum(cluster.cib)) {
    return memory2
  }
  memory2 = alter(memory2, { newcomers: union(neverQuorate, satellitesOf(cluster)) })
  for (const [n2, h2] of pairs(keepPairs(cluster.hosts, (n, h) => isOnline(itemAt(cluster.cib.nodes, h, '84:63'))))) {
    for (const history of nodeHistoryOf(itemAt(cluster.cib.nodes, h2, '85:34')).histories.items) {
      const role = max(
        concat(List.of<number>(stopped), new List<number>(history.outcomes.items.map(o => provenRole(o)))),
        '86:18',
      )
      if (role > stopped) {
        const key = history.name
        memory2 = alter(memory2, {
          held: put(
            memory2.held,
            key,
            merge(
              get(memory2.held, history.name) ?? emptyMap<Slot, number>(),
              mapOf<Slot, number>([[Slot$({ node: n2, number: history.number }), role]]),
            ),
          ),
        })
      }
    }
  }
  return memory2
}

/** The role that an entry shows its node to have had, or to have been admitted to. A failed probe shows none. */
export function provenRole(o: OpHistoryEntry): number {
  return !isActionEntry(o) && !isMonitorEntry(o) || o.task === taskStop
    ? stopped
    : o.task !== taskMonitor
        ? o.task === taskPromote ? promoted : started
        : o.status !== statusDone ? stopped : showsWorking(o.code) ? roleShownBy(o.code) : stopped
}

export function holdersOf(
  memory: GateMemory,
  name2: string,
  role: number,
  numbers: SortedSet<number | null>,
): SortedSet<Slot> {
  return setOf<Slot>(
    pairs(get(memory.held, name2) ?? emptyMap<Slot, number>()).filter(
      ([slot, had]) => had >= role && has(numbers, slot.number)
    ).map(([slot, had]) => slot),
  )
}
