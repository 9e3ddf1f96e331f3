// Written by `npm run gen` from spec/ticket/pacemaker.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { pairs, size, toSet, valuesOf } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedMap, maker, setOf } from '../../src/core/value.ts'
import type { Cib, NodeEntry } from '../policy/cib.ts'
import { type SchedulerState, promoted } from '../policy/state.ts'
import { optionsOf } from '../policy/unpack/options.ts'
import type { Partition } from '../ticket/candidacy.ts'

/** Functions with which a ticket member reads the CIB of a Pacemaker site, including its status section. */

const file = 'spec/ticket/pacemaker.mu'
const { itemAt, nested } = partialOps(file)

const Partition$ = maker<Partition>('members', 'configured', 'quorate', 'fencing', 'needsQuorum', 'maintenance')

/**
 * `ids` has the node id of each ring node in `cib.nodes`. A `CIB_file` belongs to no running cluster, so it needs no quorum.
 */
export function partitionIn(cib: Cib, ids: SortedMap<number, NodeId>, inFile: boolean): Partition {
  return Partition$({
    members: setOf<NodeId>(
      pairs(ids).filter(([h, id]) => isMember(itemAt(cib.nodes, h, '11:51'))).map(([h, id]) => id),
    ),
    configured: toSet(valuesOf(ids)),
    quorate: cib.quorate,
    fencing: optionsOf(cib).fencing,
    needsQuorum: optionsOf(cib).policy !== 'Ignore' && !inFile,
    maintenance: optionsOf(cib).maintenance,
  })
}

export function isMember(node: NodeEntry): boolean {
  const p = node.peer
  if (p !== null) return p.member > 0
  return false
}

/**
 * Whether all resources that depend on the ticket are known to be inactive. A resource may be active on a node that is unclean, or
 * that is offline for a partition without quorum.
 */
export function dependentsStopped(work: SchedulerState, ticket: string): boolean {
  const unseen = work.hosts.items.some(host => host.unclean || !work.options.quorate && !host.online)
  return !work.tickets.items.some(t => t.ticket === ticket && (unseen || hasRole(work, t.resource, t.role)))
}

/** After a failed demote the role is unknown, so a failed resource counts as promoted. */
export function hasRole(work: SchedulerState, r: number, role: number): boolean {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '33:18')
      if (size(resource.members) !== 0) {
        return resource.members.items.some(m => hasRole(work, m, role))
      }
      return size(resource.active) !== 0 && (role !== promoted || resource.role === promoted || resource.failed)
    },
    '32:1',
  )
}
