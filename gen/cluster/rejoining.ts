// Written by `npm run gen` from spec/cluster/rejoining.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptyMap,
  emptySet,
  has,
  includes,
  keepKeys,
  mapValues,
  meets,
  merge,
  pairs,
  put,
  size,
  union,
  valuesOf,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, mapOf, setOf } from '../../src/core/value.ts'
import { type MemberStatus, booleanValue } from '../cluster/messages.ts'
import { type NodeHistory, busy, nodeHistoryOf, withTransientValue } from '../cluster/outcomes.ts'
import { activeIn } from '../cluster/peers.ts'
import { type Step, hostOf, probedResource, withPredecessors, withSuccessors } from '../cluster/steps.ts'
import type { Cib, History } from '../policy/cib.ts'
import type { SchedulerState } from '../policy/state.ts'
import { type Value, boolValue, emptyContext, merged, textValue } from '../policy/values.ts'

/**
 * The return of a node that fabric devices have isolated, and that has not been reset since.
 *
 * Such a *survivor* may still run resources that have been recovered elsewhere, so it has to stop them before it is unfenced. The
 * scheduler orders that for the resources that it knows to be active. A new daemon therefore probes its predecessor's resources at once,
 * and a daemon that has outlived its fencing loses its mark as unfenced. The cluster simulation checks this as `once`.
 */

const file = 'spec/cluster/rejoining.mu'
const { itemAt, valueAt } = partialOps(file)

/**
 * At startup: the state folder does not prove that the machine has been reset, and its record of active resources may be incomplete.
 */
export type ResetUnproven = Rec & { readonly kind: 'ResetUnproven' }

export const ResetUnprovenShape: RecordShape = { kind: 'record', name: 'ResetUnproven', tag: true, fields: [] }

/** The scheduler takes this value for a node that has not been unfenced. */
export function survivorMark(): Value {
  return alter(booleanValue(false), { text: '0' })
}

export function asSurvivor(own: NodeHistory): NodeHistory {
  return withTransientValue(own, '#node-unfenced', survivorMark())
}

export function isSurvivor(own: NodeHistory): boolean {
  return textValue(merged(own.transient, emptyContext), '#node-unfenced', '') === '0'
}

/**
 * The members that another member has seen fenced: with their present daemon, or with an earlier one since their last boot. A new daemon
 * reports that possibility by marking itself.
 */
export function fencedSurvivors(reports: SortedMap<NodeId, MemberStatus>): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(reports).filter(
      ([n, report]) => !report.departed &&
        reports.values.some(
          r => has(r.absences, n) &&
            size(valueAt(r.absences, n, '30:15').active) === 0 &&
            (isSurvivor(report.own) ||
              isResetUnproven(report.own) ||
              valueAt(r.absences, n, '31:73').seq >= report.since)
        )
    ).map(([n, report]) => n),
  )
}

/**
 * The restarted members of a quorate ring whose fencing may have been forgotten, because the daemons that saw it have restarted too.
 */
export function doubtfulSurvivors(reports: SortedMap<NodeId, MemberStatus>): SortedSet<NodeId> {
  const restarted = setOf<NodeId>(
    pairs(reports).filter(([n, report]) => isSurvivor(report.own) && !report.departed).map(([n, report]) => n),
  )
  if (size(restarted) === 0) {
    return emptySet<NodeId>()
  }
  const suspects = union(
    restarted,
    setOf<NodeId>(
      pairs(reports).filter(([n2, report2]) => isResetUnproven(report2.own) && !report2.departed).map(
        ([n2, report2]) => n2
      ),
    ),
  )
  return size(suspects) > 1 || dropKeys(reports, suspects).values.every(report3 => report3.fresh)
    ? suspects
    : emptySet<NodeId>()
}

/**
 * Until it is unfenced, such a node has the attribute `#probe-first`. It becomes true if the node may also have been fenced.
 */
export function withProbeFirst(own: NodeHistory, due: boolean): NodeHistory {
  return withTransientValue(own, '#probe-first', booleanValue(due))
}

export function withoutProbeFirst(own: NodeHistory): NodeHistory {
  return withTransientValue(own, '#probe-first', null)
}

export function isResetUnproven(own: NodeHistory): boolean {
  return has(merged(own.transient, emptyContext), '#probe-first')
}

export function mustProbeFirst(own: NodeHistory): boolean {
  return boolValue(merged(own.transient, emptyContext), '#probe-first', false)
}

/** Lets such nodes probe all resources at once, and leaves their unfencing to the next transition. */
export function probingBeforeUnfencing(steps: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  let result: SortedMap<number, Step> = steps
  for (const [id, h] of pairs(unfencingsIn(steps))) {
    const probes = mapOf<number, Step>(
      pairs(steps).filter(([p, s]) => probedResource(s) !== null && hostOf(s) === h).map(
        ([p, s]) => [p, alter(s, { after: emptySet<number>() })] as const
      ),
    )
    if (size(probes) !== 0 && mustProbeFirst(nodeHistoryOf(itemAt(cib.nodes, h, '57:54')))) {
      result = merge(result, probes)
      result = dropKeys(result, withSuccessors(result, setOf<number>([id])))
    }
  }
  return result
}

/** The host of each unfencing step. */
export function unfencingsIn(steps: SortedMap<number, Step>): SortedMap<number, number> {
  let hosts: SortedMap<number, number> = emptyMap<number, number>()
  for (const [id, s] of pairs(steps)) {
    const it = s.deed
    if (it.kind === 'Fences' && it.action === 'on') {
      const { host: h } = it
      hosts = put(hosts, id, h)
    } else {}
  }
  return hosts
}

export function mayRunResources(cib: Cib, h: number): boolean {
  return busy(itemAt(cib.nodes, h, '73:51')) || size(activeIn(nodeHistoryOf(itemAt(cib.nodes, h, '73:91')))) !== 0
}

/**
 * A ring without quorum cannot know whether the others have fenced it. Its nodes probe and stop their resources without unfencing.
 */
export function unfencingOnlyWithQuorum(steps: SortedMap<number, Step>, work: SchedulerState): SortedMap<number, Step> {
  if (work.options.quorate || work.options.policy === 'Ignore') {
    return steps
  }
  const held = setOf<number>(
    pairs(unfencingsIn(steps)).filter(
      ([id, h]) => isSurvivor(nodeHistoryOf(itemAt(work.cib.nodes, h, '81:36'))) ||
        isResetUnproven(nodeHistoryOf(itemAt(work.cib.nodes, h, '82:40'))) ||
        mayRunResources(work.cib, h)
    ).map(([id, h]) => id),
  )
  return size(held) === 0 ? steps : mapValues(dropKeys(steps, held), s => alter(s, { after: without(s.after, held) }))
}

/**
 * An urgent transition does not wait for a survivor's probes, so its graph may lack the stops that have to precede the unfencing.
 */
export function withoutEarlyUnfencing(steps: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  const early = setOf<number>(
    pairs(unfencingsIn(steps)).filter(
      ([id, h]) => isSurvivor(nodeHistoryOf(itemAt(cib.nodes, h, '93:36'))) && mayRunResources(cib, h) ||
        mustProbeFirst(nodeHistoryOf(itemAt(cib.nodes, h, '94:39')))
    ).map(([id, h]) => id),
  )
  return dropKeys(steps, withSuccessors(steps, early))
}

/**
 * The fencing that a ring without a majority requests. If two halves each unfenced themselves while they fenced the other, both could
 * stay connected. Each therefore completes an unfencing that has begun. One that begins later makes it repeat the fencing (see
 * `repeatFencings` in `cluster/controller/fencing`).
 */
export function unfencingFirst(
  actions: SortedMap<number, string>,
  absent: SortedSet<number>,
): SortedMap<number, string> {
  return includes(valuesOf(actions), 'on') ? dropKeys(actions, absent) : actions
}

/**
 * The stops that precede a survivor's unfencing do not wait for the probes that follow it. `readySteps` would break that cycle by
 * unfencing first.
 */
export function stoppingSurvivorsFirst(steps: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  const unfencing = setOf<number>(
    pairs(unfencingsIn(steps)).filter(([id, h]) => isSurvivor(nodeHistoryOf(itemAt(cib.nodes, h, '108:88')))).map(
      ([id, h]) => id
    ),
  )
  if (size(unfencing) === 0) {
    return steps
  }
  const probes = setOf<number>(
    pairs(steps).filter(([id2, s]) => probedResource(s) !== null && meets(s.after, unfencing)).map(([id2, s]) => id2),
  )
  const freed = mapValues(steps, s2 => alter(s2, { after: without(s2.after, probes) }))
  return merge(steps, keepKeys(freed, withPredecessors(freed, unfencing)))
}
