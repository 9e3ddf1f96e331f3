// Written by `npm run gen` from spec/cluster/planner/hidden-roles.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { alter, has, indices, keepKeys, keysOf, pairs } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap } from '../../../src/core/value.ts'
import {
  type RoleRecord,
  hasPendingAction,
  isMasked,
  isWaived,
  mayBeSameNumber,
  roleIn,
} from '../../cluster/gate/roles.ts'
import { lastAction, showsFailure } from '../../cluster/history-entries.ts'
import { isPromotableClone } from '../../cluster/migration.ts'
import { type Instance, type NodeHistory, nodeHistoryOf } from '../../cluster/outcomes.ts'
import { isOnline, withNodeHistory } from '../../cluster/peers.ts'
import { lineage } from '../../cluster/recovery.ts'
import { dependencies, dependents } from '../../cluster/ticket-loss.ts'
import type { Cib, OpHistoryEntry, Ticket } from '../../policy/cib.ts'
import { exitOk, statusDone, taskMonitor, taskPromote, taskStart } from '../../policy/ocf.ts'
import { promoted, started } from '../../policy/state.ts'

/**
 * Applies the loss of a ticket to the instances that only the gate remembers.
 *
 * The scheduler takes an instance for stopped if its probe has found no agent. The gate then keeps the other nodes of the site from
 * starting it, but not the next owner of its ticket.
 */

const file = 'spec/cluster/planner/hidden-roles.mu'
const { itemAt, replaceAt, valueAt } = partialOps(file)

/** Records such instances in their remembered role, if that role has lost its ticket. */
export function withHiddenRoles(
  cib: Cib,
  hosts: SortedMap<NodeId, number>,
  roles: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>,
): Cib {
  let cib2: Cib = cib
  for (const t of dependencies(cib2).items.filter(one => !has(keysOf(cib2.tickets), one.ticket))) {
    const names = dependents(cib2, t)
    const least2: number = t.role === promoted ? promoted : started
    for (const [node, records] of pairs(keepKeys(roles, keysOf(hosts)))) {
      for (const [instance, record] of pairs(records)) {
        if (has(names, instance.name) &&
          roleIn(record) >= least2 &&
          isOnline(itemAt(cib2.nodes, valueAt(hosts, node, '23:86'), '23:76'))) {
          const task: string = roleIn(record) === promoted && isPromotable(cib2, instance.name)
            ? taskPromote
            : taskStart
          cib2 = withProbeReplaced(cib2, valueAt(hosts, node, '25:34'), instance.name, instance.number, task)
        }
      }
    }
  }
  return cib2
}

export function isPromotable(cib: Cib, name2: string): boolean {
  return indices(cib.resources).items.some(
    e => itemAt(cib.resources, e, '34:5').name === name2 &&
      lineage(cib, e).items.some(parent => isPromotableClone(cib, itemAt(cib.resources, parent, '34:96')))
  )
}

export function withProbeReplaced(cib: Cib, host: number, name2: string, number2: number | null, task: string): Cib {
  let cib2: Cib = cib
  let own: NodeHistory = nodeHistoryOf(itemAt(cib2.nodes, host, '37:27'))
  for (const i of indices(own.histories).items) {
    const history = itemAt(own.histories, i, '39:19')
    const probe = lastAction(history.outcomes)
    matched: {
      if (probe !== null) {
        if (history.name === name2 &&
          mayBeSameNumber(history.number, number2) &&
          probe.task === taskMonitor &&
          showsFailure(probe) &&
          isMasked(probe, isWaived(cib2, history, probe)) &&
          !hasPendingAction(history.outcomes)) {
          own = alter(own, {
            histories: replaceAt(
              own.histories,
              i,
              alter(itemAt(own.histories, i, '47:7'), {
                outcomes: List.of<OpHistoryEntry>(
                  alter(probe, { task, status: statusDone, code: exitOk, expected: exitOk }),
                ),
              }),
              '47:7',
            ),
          })
          cib2 = alter(cib2, {
            nodes: replaceAt(cib2.nodes, host, withNodeHistory(itemAt(cib2.nodes, host, '48:42'), own), '48:7'),
          })
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return cib2
}
