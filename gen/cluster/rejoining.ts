// Written by `npm run gen` from spec/cluster/rejoining.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptySet,
  given,
  has,
  keepKeys,
  mapValues,
  meets,
  merge,
  pairs,
  size,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'
import { type Report, booleanValue } from '../cluster/messages.ts'
import { type Own, busy, nodeHistoryOf, withTransientValue } from '../cluster/outcomes.ts'
import { type Step, hostOf, probedResource, withPredecessors, withSuccessors } from '../cluster/steps.ts'
import type { Cib, History } from '../policy/cib.ts'
import { type Value, emptyContext, merged, textValue } from '../policy/values.ts'

/**
 * The return of a node that fabric devices have isolated, and that has not been reset since.
 *
 * Such a *survivor* may still run resources that have been recovered elsewhere, so it has to stop them before it is unfenced. The
 * scheduler orders that for the resources that it knows to be active. A new daemon therefore probes its predecessor's resources at once,
 * and a daemon that has outlived its fencing loses its mark as unfenced. The cluster simulation checks this as `once`.
 */

const file = 'spec/cluster/rejoining.mu'
const { itemAt, valueAt } = partialOps(file)

/** The scheduler takes this value for a node that has not been unfenced. (spec/cluster/rejoining.mu:14) */
export function survivorMark(): Value {
  return alter(booleanValue(false), { text: '0' })
}

/** spec/cluster/rejoining.mu:16 */
export function asSurvivor(own: Own): Own {
  return withTransientValue(own, '#node-unfenced', survivorMark())
}

/** spec/cluster/rejoining.mu:17 */
export function isSurvivor(own: Own): boolean {
  return textValue(merged(own.transient, emptyContext), '#node-unfenced', '') === '0'
}

/**
 * The members that another member has seen fenced: with their present daemon, or with an earlier one since their last boot. A new daemon
 * reports that possibility by marking itself. (spec/cluster/rejoining.mu:21)
 */
export function fencedSurvivors(reports: SortedMap<NodeId, Report>): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(reports).filter(
      ([n, report]) => !report.departed &&
        reports.values.some(
          r => has(r.absences, n) &&
            size(valueAt(r.absences, n, '27:29').active) === 0 &&
            (isSurvivor(report.own) || valueAt(r.absences, n, '27:87').seq >= report.since)
        )
    ).map(([n, report]) => n),
  )
}

/**
 * The stops that precede a survivor's unfencing do not wait for the probes that follow it. `readySteps` would break that cycle by
 * unfencing first. An urgent transition does not wait for operations in flight, so it leaves out the unfencing of a busy survivor.
 * (spec/cluster/rejoining.mu:32)
 */
export function stoppingSurvivorsFirst(steps: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  const unfencing = setOf<number>(
    pairs(steps).filter(
      ([id, s]) => given(
        s.deed,
        it =>
          it.kind === 'Fences'
            ? it.action === 'on' && isSurvivor(nodeHistoryOf(itemAt(cib.nodes, it.host, '37:75')))
            : false,
      )
    ).map(([id, s]) => id),
  )
  if (size(unfencing) === 0) {
    return steps
  }
  const probes = setOf<number>(
    pairs(steps).filter(([id2, s2]) => probedResource(s2) !== null && meets(s2.after, unfencing)).map(
      ([id2, s2]) => id2
    ),
  )
  const freed = mapValues(steps, s3 => alter(s3, { after: without(s3.after, probes) }))
  const early = setOf<number>(
    pairs(keepKeys(steps, unfencing)).filter(
      ([id3, s4]) => !s4.begun && busy(itemAt(cib.nodes, hostOf(s4) ?? 0, '44:78'))
    ).map(([id3, s4]) => id3),
  )
  const ordered = merge(steps, keepKeys(freed, withPredecessors(freed, unfencing)))
  return dropKeys(ordered, withSuccessors(ordered, early))
}
