// Written by `npm run gen` from spec/cluster/gate/roles.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { alter, among, dropKeys, emptyMap, get, has, indices, merge, pairs, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import { isFailureWaived } from '../../cluster/gate/limits.ts'
import { isActionEntry, isMonitorEntry, lastAction, showsFailure } from '../../cluster/history-entries.ts'
import { type Instance, InstanceShape, type Job } from '../../cluster/outcomes.ts'
import { type Cib, type History, type OpHistoryEntry, OpHistoryEntryShape } from '../../policy/cib.ts'
import {
  exitInvalidParameter,
  exitNotInstalled,
  roleShownBy,
  statusDone,
  statusNotInstalled,
  statusPending,
  taskDemote,
  taskMigrateFrom,
  taskMonitor,
  taskPromote,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import { promoted, started, stopped } from '../../policy/state.ts'

/**
 * The highest role that each instance may have on a node, as `cluster/gate` remembers it.
 *
 * An action raises the role when it begins, and so does a result that shows or allows a higher one. Only a result that proves a lower
 * role, a fencing or an operator's confirmation lowers it. Cleanups and deleted histories have no effect on it.
 *
 * `controller/roles` keeps the records, and `gate/role-reports` carries them across rings. `GateRemembers` (cluster/models/gate-roles)
 * checks that the gate's role is never below the true one.
 */

const file = 'spec/cluster/gate/roles.mu'
const { itemAt } = partialOps(file)

export type RoleBasis =
  | Rec & { readonly kind: 'FromResults' }
  | Rec & { readonly kind: 'PromotionBegun' }
  | Rec & { readonly kind: 'ArrivalExpected' }
  | Rec & { readonly kind: 'ConfirmedAfter'; readonly action: OpHistoryEntry | null }

export type RoleRecord = Rec & { readonly role: number; readonly basis: RoleBasis }

/** At startup: the instances that earlier daemons may have left active since the machine has booted. */
export type ActiveSinceBoot = Rec & { readonly kind: 'ActiveSinceBoot'; readonly instances: SortedSet<Instance> }

export const RoleBasisShape: EnumShape = {
  kind: 'enum',
  name: 'RoleBasis',
  cases: [
    { name: 'FromResults', fields: [] },
    { name: 'PromotionBegun', fields: [] },
    { name: 'ArrivalExpected', fields: [] },
    { name: 'ConfirmedAfter', fields: [{ name: 'action', shape: { kind: 'option', of: OpHistoryEntryShape } }] },
  ],
}

export const RoleRecordShape: RecordShape = {
  kind: 'record',
  name: 'RoleRecord',
  tag: false,
  fields: [{ name: 'role', shape: { kind: 'int' } }, { name: 'basis', shape: RoleBasisShape }],
}

export const ActiveSinceBootShape: RecordShape = {
  kind: 'record',
  name: 'ActiveSinceBoot',
  tag: true,
  fields: [{ name: 'instances', shape: { kind: 'set', of: InstanceShape } }],
}

const FromResults$ = maker<RoleBasis>('kind')
const RoleRecord$ = maker<RoleRecord>('role', 'basis')
const PromotionBegun$ = maker<RoleBasis>('kind')
const Instance$ = maker<Instance>('name', 'number')
const ArrivalExpected$ = maker<RoleBasis>('kind')
const ConfirmedAfter$ = maker<RoleBasis>('kind', 'action')

export const noRecord: RoleRecord = RoleRecord$({ role: stopped, basis: FromResults$({ kind: 'FromResults' }) })

/** An instance that an earlier daemon has left on a machine that has not been reset since. */
export const leftActive: RoleRecord = RoleRecord$({ role: promoted, basis: FromResults$({ kind: 'FromResults' }) })

export function roleIn(record: RoleRecord): number {
  return same(record.basis, PromotionBegun$({ kind: 'PromotionBegun' })) ? promoted : record.role
}

export function instanceIn(job: Job): Instance {
  return Instance$({ name: job.name, number: job.number })
}

/** Whether two numbers may denote one instance. A change of `globally-unique` adds or removes the number. */
export function mayBeSameNumber(one: number | null, other: number | null): boolean {
  return one === null || other === null || one === other
}

export function recordsOn(
  table: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
  node: NodeId,
): SortedMap<Instance, RoleRecord> {
  return get(table, node) ?? emptyMap<Instance, RoleRecord>()
}

export function recordOf(
  table: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
  node: NodeId,
  instance: Instance,
): RoleRecord {
  return get(recordsOn(table, node), instance) ?? noRecord
}

export function setRecord(
  table: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
  node: NodeId,
  instance: Instance,
  record: RoleRecord,
): SortedMap<NodeId, SortedMap<Instance, RoleRecord>> {
  let table2: SortedMap<NodeId, SortedMap<Instance, RoleRecord>> = table
  if (same(record, recordOf(table2, node, instance))) {
    return table2
  }
  const before2 = recordsOn(table2, node)
  const records = same(record, noRecord)
    ? dropKeys(before2, setOf<Instance>([instance]))
    : merge(before2, mapOf<Instance, RoleRecord>([[instance, record]]))
  table2 = size(records) === 0
    ? dropKeys(table2, setOf<NodeId>([node]))
    : merge(table2, mapOf<NodeId, SortedMap<Instance, RoleRecord>>([[node, records]]))
  return table2
}

/** The nodes on which one of these resources may have at least this role. */
export function recordedHolders(
  table: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
  names: SortedSet<string>,
  role: number,
): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(table).filter(
      ([n, records]) => pairs(records).some(([i, record]) => has(names, i.name) && roleIn(record) >= role)
    ).map(([n, records]) => n),
  )
}

/**
 * The role that an instance may have from the beginning of an action, whatever its result. If an instance without a record has to be
 * stopped, nothing is known of its role.
 */
export function roleDuring(task: string, before2: number): number {
  return task === taskMonitor
    ? before2
    : among<string>(task, taskPromote, taskDemote) || task === taskStop && before2 === stopped
        ? promoted
        : Math.max(before2, started)
}

/** An action begins. `mayArrive`: a migration can still reach the node. */
export function afterBeginning(record: RoleRecord, task: string, mayArrive: boolean): RoleRecord {
  return task === taskPromote
    ? RoleRecord$({ role: Math.max(record.role, started), basis: PromotionBegun$({ kind: 'PromotionBegun' }) })
    : RoleRecord$({
        role: roleDuring(task, roleIn(record)),
        basis: same(record.basis, ArrivalExpected$({ kind: 'ArrivalExpected' })) &&
          mayArrive &&
          task !== taskMigrateFrom
          ? ArrivalExpected$({ kind: 'ArrivalExpected' })
          : FromResults$({ kind: 'FromResults' }),
      })
}

/** A migration to the node begins. */
export function expectingArrival(record: RoleRecord): RoleRecord {
  return RoleRecord$({ role: Math.max(roleIn(record), started), basis: ArrivalExpected$({ kind: 'ArrivalExpected' }) })
}

/**
 * The role that a result proves, if any. `waived`: the operation has `on-fail=ignore`. For a stop or a demotion, that is the operator's
 * standing confirmation, provided that the agent is installed.
 */
export function roleProvenBy(o: OpHistoryEntry, waived: boolean): number | null {
  const succeeded = o.status === statusDone && !showsFailure(o)
  if (o.task === taskMonitor) {
    return succeeded ? roleShownBy(o.code) : null
  }
  const counts = succeeded || waived && o.status !== statusNotInstalled
  return counts ? get(mapOf<string, number>([[taskStop, stopped], [taskDemote, started]]), o.task) : null
}

/** Whether the scheduler takes no notice of this failed probe. */
export function isMasked(o: OpHistoryEntry, waived: boolean): boolean {
  return waived || among<number>(o.code, exitInvalidParameter, exitNotInstalled) || o.status === statusNotInstalled
}

/**
 * The role that a result allows if it proves none. A failed probe allows any. As in Pacemaker, a missing agent and rejected parameters
 * are no sign of an active instance, but they do not lower the role of one that is known.
 */
export function roleAllowedBy(o: OpHistoryEntry, waived: boolean, before2: number): number {
  if (o.task === taskMonitor && o.interval === 0 && showsFailure(o) && !isMasked(o, waived)) {
    return promoted
  }
  const shown: number = o.task === taskMonitor && o.status === statusDone ? roleShownBy(o.code) : stopped
  return Math.max(roleDuring(o.task, before2), shown)
}

/** An action or a recurring monitor has ended. `isLatest`: nothing has begun or been seen since. */
export function afterEntry(record: RoleRecord, o: OpHistoryEntry, waived: boolean, isLatest: boolean): RoleRecord {
  const proven = roleProvenBy(o, waived)
  const raised = Math.max(record.role, proven ?? roleAllowedBy(o, waived, record.role))
  if (!isLatest || same(record.basis, ArrivalExpected$({ kind: 'ArrivalExpected' }))) {
    return alter(record, { role: raised })
  }
  if (isMonitorEntry(o) && !same(record.basis, PromotionBegun$({ kind: 'PromotionBegun' }))) {
    return alter(record, { role: proven ?? raised })
  }
  const isUnresolved = same(record.basis, PromotionBegun$({ kind: 'PromotionBegun' })) && o.task !== taskStart
  return RoleRecord$({
    role: proven ?? (isUnresolved ? promoted : raised),
    basis: FromResults$({ kind: 'FromResults' }),
  })
}

export function hasPendingAction(entries: List<OpHistoryEntry>): boolean {
  return entries.items.some(o => isActionEntry(o) && o.status === statusPending)
}

export function isRoleResult(o: OpHistoryEntry): boolean {
  return (isActionEntry(o) || isMonitorEntry(o)) && o.status !== statusPending
}

export function isWaived(cib: Cib, history: History, o: OpHistoryEntry): boolean {
  return isActionEntry(o) && showsFailure(o) && isFailureWaived(cib, history.name, o.task)
}

/** A result is delivered. `history` has recorded it. */
export function afterDelivery(record: RoleRecord, o: OpHistoryEntry, history: History, cib: Cib): RoleRecord {
  return isRoleResult(o)
    ? afterEntry(record, o, isWaived(cib, history, o), !hasPendingAction(history.outcomes))
    : record
}

/**
 * Applies a reported history, which may have results that were never delivered. It lowers the role only if it `isCurrent`.
 */
export function afterHistory(record: RoleRecord, history: History, cib: Cib, isCurrent: boolean): RoleRecord {
  let record2: RoleRecord = record
  const isOverruled = same(
    record2.basis,
    ConfirmedAfter$({ kind: 'ConfirmedAfter', action: lastAction(history.outcomes) }),
  )
  const results = new List<OpHistoryEntry>(
    history.outcomes.items.filter(o => isRoleResult(o) && !(isOverruled && isActionEntry(o))),
  )
  const isSettled = isCurrent && !hasPendingAction(history.outcomes)
  for (const i of indices(results).items) {
    record2 = afterEntry(
      record2,
      itemAt(results, i, '129:34'),
      isWaived(cib, history, itemAt(results, i, '129:69')),
      isSettled && i === size(results) - 1,
    )
  }
  for (const o2 of history.outcomes.items) {
    if (isActionEntry(o2) && o2.status === statusPending) {
      record2 = afterBeginning(record2, o2.task, true)
    }
  }
  return record2
}

/** The instances that a node has to store, for the `ActiveSinceBoot` of its next daemon. */
export function activeInstances(records: SortedMap<Instance, RoleRecord>): SortedSet<Instance> {
  return setOf<Instance>(pairs(records).filter(([i, record]) => roleIn(record) > stopped).map(([i, record]) => i))
}
