// Written by `npm run gen` from spec/cluster/gate/confirmation.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { emptySet, first, has, pairs } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import { type CleanupRequest, instanceOf, resourcesOf } from '../../cluster/cleanup.ts'
import { isUnaccountedFor } from '../../cluster/gate/memory.ts'
import {
  type RoleBasis,
  type RoleRecord,
  hasPendingAction,
  mayBeSameNumber,
  recordOf,
  recordsOn,
  roleIn,
  setRecord,
} from '../../cluster/gate/roles.ts'
import { isMonitorEntry, lastAction, showsFailure } from '../../cluster/history-entries.ts'
import { type Cluster, type RoleConfirmation, RoleConfirmationShape } from '../../cluster/messages.ts'
import { type Instance, InstanceShape, nodeHistoryOf } from '../../cluster/outcomes.ts'
import { isOnline } from '../../cluster/peers.ts'
import type { History, OpHistoryEntry } from '../../policy/cib.ts'
import { roleShownBy, statusDone, taskStart } from '../../policy/ocf.ts'
import { stopped } from '../../policy/state.ts'

/** An operator's confirmation that a resource is stopped or unpromoted on a node, where no agent can prove that. */

const file = 'spec/cluster/gate/confirmation.mu'
const { itemAt, valueAt } = partialOps(file)

export type Objection = 'NodeUnaccountedFor' | 'OperationInFlight' | 'SeenInHigherRole'

/**
 * Every member emits this for a confirmation that `origin` has submitted. Without an objection, it has lowered these `instances`.
 */
export type ConfirmationDecided = Rec & {
  readonly kind: 'ConfirmationDecided'
  readonly confirmation: RoleConfirmation
  readonly instances: SortedSet<Instance>
  readonly objection: Objection | null
  readonly origin: NodeId
}

export const ObjectionShape: EnumShape = {
  kind: 'enum',
  name: 'Objection',
  cases: [
    { name: 'NodeUnaccountedFor', fields: [] },
    { name: 'OperationInFlight', fields: [] },
    { name: 'SeenInHigherRole', fields: [] },
  ],
}

export const ConfirmationDecidedShape: RecordShape = {
  kind: 'record',
  name: 'ConfirmationDecided',
  tag: true,
  fields: [
    { name: 'confirmation', shape: RoleConfirmationShape },
    { name: 'instances', shape: { kind: 'set', of: InstanceShape } },
    { name: 'objection', shape: { kind: 'option', of: ObjectionShape } },
    { name: 'origin', shape: { kind: 'node' } },
  ],
}

const CleanupRequest$ = maker<CleanupRequest>('resource', 'node', 'alone', 'refresh', 'task', 'interval')
const ArrivalExpected$ = maker<RoleBasis>('kind')
const ConfirmedAfter$ = maker<RoleBasis>('kind', 'action')
const RoleRecord$ = maker<RoleRecord>('role', 'basis')

/** The instances whose role a confirmation would lower. A group or a clone stands for its members. */
export function instancesLoweredBy(
  c: RoleConfirmation,
  table: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
  cluster: Cluster,
): SortedSet<Instance> {
  const names = resourcesOf(
    CleanupRequest$({ resource: c.resource, node: null, alone: true, refresh: false, task: null, interval: null }),
    cluster.cib,
  ) ??
    emptySet<string>()
  return setOf<Instance>(
    pairs(recordsOn(table, c.node)).filter(
      ([i, record]) => has(names, i.name) && mayBeSameNumber(c.number, i.number) && roleIn(record) > c.role
    ).map(([i, record]) => i),
  )
}

export function historiesOf(cluster: Cluster, node: NodeId, instances: SortedSet<Instance>): List<History> {
  return new List<History>(
    nodeHistoryOf(itemAt(cluster.cib.nodes, valueAt(cluster.hosts, node, '34:47'), '34:29')).histories.items.filter(
      h => has(instances, instanceOf(h))
    ),
  )
}

/**
 * Whether a monitor keeps finding a higher role, or nothing has put the last action in doubt. A start does not show a promotion.
 */
export function contradicts(history: History, role: number): boolean {
  return history.outcomes.items.some(o => isMonitorEntry(o) && o.status === statusDone && roleShownBy(o.code) > role) ||
    !history.cleanedUp &&
      !history.outcomes.items.some(o2 => showsFailure(o2) || o2.task === taskStart && role > stopped)
}

/**
 * Why a confirmation cannot be accepted. An action in flight could raise the role after the operator has looked.
 */
export function objectionTo(
  c: RoleConfirmation,
  table: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
  cluster: Cluster,
): Objection | null {
  const node = itemAt(cluster.cib.nodes, valueAt(cluster.hosts, c.node, '43:32'), '43:14')
  if (isUnaccountedFor(cluster.cib, node)) {
    return 'NodeUnaccountedFor'
  }
  if (!isOnline(node)) {
    return null
  }
  const instances = instancesLoweredBy(c, table, cluster)
  const histories = historiesOf(cluster, c.node, instances)
  if (histories.items.some(h => hasPendingAction(h.outcomes)) ||
    instances.items.some(i => same(recordOf(table, c.node, i).basis, ArrivalExpected$({ kind: 'ArrivalExpected' })))) {
    return 'OperationInFlight'
  }
  return histories.items.some(h2 => contradicts(h2, c.role)) ? 'SeenInHigherRole' : null
}

export function applyConfirmation(
  table: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
  c: RoleConfirmation,
  cluster: Cluster,
): SortedMap<NodeId, SortedMap<Instance, RoleRecord>> {
  let table2: SortedMap<NodeId, SortedMap<Instance, RoleRecord>> = table
  for (const i of instancesLoweredBy(c, table2, cluster).items) {
    const action = lastAction(
      first(
        new List<List<OpHistoryEntry>>(historiesOf(cluster, c.node, setOf<Instance>([i])).items.map(h => h.outcomes)),
      ) ??
        List.of<OpHistoryEntry>(),
    )
    table2 = setRecord(
      table2,
      c.node,
      i,
      RoleRecord$({ role: c.role, basis: ConfirmedAfter$({ kind: 'ConfirmedAfter', action }) }),
    )
  }
  return table2
}
