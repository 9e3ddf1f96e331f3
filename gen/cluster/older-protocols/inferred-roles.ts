// Written by `npm run gen` from spec/cluster/older-protocols/inferred-roles.mu. Do not edit.

import { among, append, has } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, setOf } from '../../../src/core/value.ts'
import type { Limits } from '../../cluster/gate/limits.ts'
import { isActionEntry, isMonitorEntry, showsFailure } from '../../cluster/history-entries.ts'
import type { History, NodeEntry, OpHistoryEntry } from '../../policy/cib.ts'
import {
  exitInvalidParameter,
  exitNotInstalled,
  roleShownBy,
  statusDone,
  statusNotInstalled,
  statusPending,
  taskDemote,
  taskMonitor,
  taskPromote,
  taskStop,
} from '../../policy/ocf.ts'
import { promoted, started, stopped } from '../../policy/state.ts'

/**
 * Before `rolesProtocol`, the gate infers each role from the history, as the ring's older members do. `GateInfers`
 * (cluster/models/gate-roles) shows that the result can be too low.
 */

const file = 'spec/cluster/older-protocols/inferred-roles.mu'
const { max } = partialOps(file)

export function inferredRoleAt(node: NodeEntry, history: History, limits: Limits, least2: number): number {
  const wasDemoted = !limits.fencesAfterStop &&
    !node.failures.items.some(f => f.name === history.name && f.task === taskDemote)
  const roles = new List<number>(
    history.outcomes.items.map(o => highestRoleAfter(o, has(limits.ignoredFailures, o.task), wasDemoted)),
  )
  return max(append(roles, least2), '15:10')
}

/**
 * The highest role that an entry of a history allows. With `on-fail=ignore`, a failure is `ignored`, and counts as a success.
 */
export function highestRoleAfter(o: OpHistoryEntry, ignored: boolean, wasDemoted: boolean): number {
  const seen = Math.max(stopped, roleShownBy(o.code))
  if (isMonitorEntry(o) && o.status === statusDone && !ignored) {
    return seen
  }
  if (!isActionEntry(o)) {
    return stopped
  }
  const succeeded = o.status !== statusPending && (ignored || !showsFailure(o))
  const t = o.task
  {
    if (t === taskPromote) {
      return promoted
    }
  }
  {
    if (t === taskDemote) {
      return succeeded ? started : promoted
    }
  }
  {
    if (t === taskStop) {
      return succeeded ? stopped : o.status !== statusPending && wasDemoted ? started : promoted
    }
  }
  {
    if (t === taskMonitor) {
      return succeeded ||
        among<number>(o.code, exitInvalidParameter, exitNotInstalled) ||
        o.status === statusNotInstalled
        ? seen
        : promoted
    }
  }
  {
    return started
  }
}
