// Written by `npm run gen` from spec/cluster/gate/role-reports.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { emptyMap, first, has, keepPairs, keysOf, merge, pairs, sortBy, without } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import { type RoleBasis, type RoleRecord, RoleRecordShape, recordsOn, roleIn } from '../../cluster/gate/roles.ts'
import { type Instance, InstanceShape } from '../../cluster/outcomes.ts'
import type { Absence } from '../../cluster/peers.ts'

/** Merges the members' records of roles (see `gate/roles`) on a new ring. Each member sends all that it has. */

const file = 'spec/cluster/gate/role-reports.mu'
const { sum, valueAt } = partialOps(file)

/** `mayHaveForgotten`: the sender's daemon is new, and cannot prove that its machine has been reset. */
export type RoleReport = Rec & {
  readonly roles: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>
  readonly mayHaveForgotten: boolean
}

export const RoleReportShape: RecordShape = {
  kind: 'record',
  name: 'RoleReport',
  tag: false,
  fields: [
    {
      name: 'roles',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: InstanceShape, of: RoleRecordShape } },
    },
    { name: 'mayHaveForgotten', shape: { kind: 'bool' } },
  ],
}

const ArrivalExpected$ = maker<RoleBasis>('kind')

export function reportedBy(
  reports: SortedMap<NodeId, RoleReport>,
  sender: NodeId,
  node: NodeId,
): SortedMap<Instance, RoleRecord> {
  return has(reports, sender)
    ? recordsOn(valueAt(reports, sender, '10:39').roles, node)
    : emptyMap<Instance, RoleRecord>()
}

export function raiseTo(
  records: SortedMap<Instance, RoleRecord>,
  others: SortedMap<Instance, RoleRecord>,
): SortedMap<Instance, RoleRecord> {
  let records2: SortedMap<Instance, RoleRecord> = records
  records2 = merge(
    records2,
    keepPairs(
      others,
      (i, r) => !has(records2, i) ||
        roleIn(r) > roleIn(valueAt(records2, i, '15:80')) ||
        r.role > valueAt(records2, i, '15:104').role,
    ),
  )
  return records2
}

/**
 * A member knows best which actions it has begun. The others add what its earlier daemon did, and the migrations of `doubted` resources
 * that have begun without its knowledge.
 */
export function rolesOfMember(
  reports: SortedMap<NodeId, RoleReport>,
  node: NodeId,
  doubted: SortedSet<string>,
): SortedMap<Instance, RoleRecord> {
  let records: SortedMap<Instance, RoleRecord> = reportedBy(reports, node, node)
  const takesAll = has(reports, node) && valueAt(reports, node, '22:38').mayHaveForgotten
  for (const sender of without(keysOf(reports), setOf<NodeId>([node])).items) {
    const theirs = reportedBy(reports, sender, node)
    records = raiseTo(
      records,
      keepPairs(
        theirs,
        (i, r) => takesAll || same(r.basis, ArrivalExpected$({ kind: 'ArrivalExpected' })) && has(doubted, i.name),
      ),
    )
  }
  return records
}

/** The members with the latest `absences` know an absent node best. Once it is clean, its roles can only fall. */
export function rolesOfAbsent(
  reports: SortedMap<NodeId, RoleReport>,
  node: NodeId,
  absences: SortedMap<NodeId, Absence>,
): SortedMap<Instance, RoleRecord> {
  const latest = keepPairs(absences, (sender, a) => !absences.values.some(other => other.seq > a.seq))
  const clean = new List<SortedMap<Instance, RoleRecord>>(
    pairs(latest).filter(([sender2, a2]) => a2.clean).map(([sender2, a2]) => reportedBy(reports, sender2, node)),
  )
  const lowest = first(
    new List<SortedMap<Instance, RoleRecord>>(
      sortBy(clean.items, one => [sum(one.values.map(r => roleIn(r)), '34:37')]),
    ),
  )
  if (lowest !== null) {
    return lowest
  } else {}
  let records: SortedMap<Instance, RoleRecord> = emptyMap<Instance, RoleRecord>()
  for (const sender3 of keysOf(latest).items) {
    records = raiseTo(records, reportedBy(reports, sender3, node))
  }
  return records
}
