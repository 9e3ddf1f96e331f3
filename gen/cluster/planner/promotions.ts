// Written by `npm run gen` from spec/cluster/planner/promotions.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import {
  alter,
  among,
  emptyMap,
  emptySet,
  first,
  get,
  indices,
  keepKeys,
  pairs,
  size,
  union,
  without,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import { provenRole } from '../../cluster/gate/memory.ts'
import type { Cluster } from '../../cluster/messages.ts'
import { isOf, nodeHistoryOf } from '../../cluster/outcomes.ts'
import { addBan } from '../../cluster/planner/bans.ts'
import type { Replan } from '../../cluster/planner/replanning.ts'
import { outermost } from '../../cluster/remote-grace.ts'
import {
  type Step,
  type StepCommand,
  isFullyPromoted,
  isOfPromotable,
  mayEnablePromotion,
  probedResource,
  startsAfterFailure,
  startsBesidePromoted,
} from '../../cluster/steps.ts'
import type { Cib, NodeEntry } from '../../policy/cib.ts'
import { taskDemote, taskPromote, taskStart, taskStop } from '../../policy/ocf.ts'
import { type SchedulerState, promoted, topOf } from '../../policy/state.ts'

/**
 * Decides when a further transition tries to fill a vacant promoted role.
 *
 * The graph that recovers a failed instance does not promote it. Pacemaker then waits for its next event, which may be the recheck after
 * 15 minutes. Here another transition follows: at once after the first failed promotion on a node, and after a growing pause if there
 * were more, since each attempt restarts the instance. During the pause that node is not eligible. Otherwise the two best nodes could pass
 * the role back and forth, each failure causing the other's next attempt. `cluster/models/settling` has the models.
 */

const file = 'spec/cluster/planner/promotions.mu'
const { itemAt, sum, unmatched } = partialOps(file)

const ReplanAfterActions$ = maker<Replan>('kind', 'reason')
const ReplanAfterPause$ = maker<Replan>('kind', 'seconds', 'reason')

/** The pause in seconds, by the number of failed promotions. The last one holds for all higher numbers. */
export const promotionPauses: List<number> = List.of<number>(0, 0, 1, 2, 4, 8, 16, 32, 60)

export function pauseAfter(failures: number): number {
  return itemAt(promotionPauses, Math.min(failures, size(promotionPauses) - 1), '26:37')
}

export function pauseOn(node: NodeEntry, name2: string): number {
  return pauseAfter(failuresOn(node, name2))
}

export function failuresOn(node: NodeEntry, name2: string): number {
  return sum(node.failures.items.filter(f => f.name === name2 && f.task === taskPromote).map(f => f.count), '29:3')
}

/** The fail count of the promotions of the instance that an action starts. */
export function failedPromotions(command: StepCommand, cib: Cib): number {
  if (command.kind === 'Runs') {
    const { host: h, job } = command
    if (job.task === taskStart) {
      return sum(
        itemAt(cib.nodes, h, '34:27').failures.items.filter(f => isOf(f, alter(job, { task: taskPromote }))).map(
          f => f.count
        ),
        '34:5',
      )
    }
  }
  {
    return 0
  }
}

/**
 * Bans the promoted role from the nodes that pause. That must not demote an instance, as it would with `on-fail=ignore`.
 */
export function withPromotionsPaused(
  cib: Cib,
  hosts: SortedMap<NodeId, number>,
  paused: SortedMap<string, SortedSet<NodeId>>,
): Cib {
  let cib2: Cib = cib
  for (const e of (size(paused) === 0 ? List.of<number>() : indices(cib2.resources)).items) {
    const name2 = itemAt(cib2.resources, e, '41:16').name
    for (const h of keepKeys(hosts, get(paused, name2) ?? emptySet<NodeId>()).values) {
      if (isPausing(itemAt(cib2.nodes, h, '43:20'), name2)) {
        cib2 = addBan(cib2, outermost(cib2, e), promoted, h, 'pause-after-failed-promotions')
      }
    }
  }
  return cib2
}

export function isPausing(node: NodeEntry, name2: string): boolean {
  return pauseOn(node, name2) > 0 &&
    !nodeHistoryOf(node).histories.items.some(
      h => h.name === name2 && h.outcomes.items.some(o => provenRole(o) === promoted)
    )
}

/**
 * The score that such a probe reveals could only move a healthy instance. As in Pacemaker, that waits for the next event.
 */
export function probesFullyPromoted(step: Step, work: SchedulerState): boolean {
  const name2 = probedResource(step)
  if (name2 !== null) return isFullyPromoted(work, name2)
  return false
}

/**
 * Whether a step recovers an instance, or starts one after a failed promotion, and its clone will have too few promoted instances.
 */
export function leavesRoleVacant(step: Step, work: SchedulerState): boolean {
  const r = itemAt(work.actions, step.action, '60:11').resource ?? 0
  const instance = itemAt(work.resources, r, '61:18')
  return (instance.failed ||
    size(instance.active) === 0 && work.cib.nodes.items.some(node => failuresOn(node, instance.name) > 0)) &&
    instance.place !== null &&
    itemAt(work.resources, topOf(work, r), '65:11').promotable &&
    !isFullyPromoted(work, instance.name)
}

/** The plan that follows these steps, if it may promote an instance. */
export function promotionRetry(
  steps: SortedMap<number, Step>,
  cluster: Cluster,
  work: SchedulerState,
  paused: SortedMap<string, SortedSet<NodeId>>,
): List<Replan> {
  const cib = cluster.cib
  let pauses: SortedSet<number> = setOf<number>(
    steps.values.filter(
      s => (mayEnablePromotion(s.deed, cib) || startsAfterFailure(s.deed, cib) && isOfPromotable(s.deed, work)) &&
        !startsBesidePromoted(s.deed, work) &&
        !probesFullyPromoted(s, work)
    ).map(s => pauseAfter(failedPromotions(s.deed, cib))),
  )
  for (const s2 of steps.values) {
    const it = s2.deed
    matched: {
      if (it.kind === 'Runs') {
        const { host: h, job } = it
        if (among<string>(job.task, taskDemote, taskStop, taskStart) && leavesRoleVacant(s2, work)) {
          pauses = union(pauses, setOf<number>([pauseOn(itemAt(cib.nodes, h, '89:36'), job.name)]))
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  for (const [name2, nodes] of pairs(paused)) {
    if (!isFullyPromoted(work, name2)) {
      pauses = union(
        pauses,
        without(
          setOf<number>(
            keepKeys(cluster.hosts, nodes).values.map(h2 => pauseOn(itemAt(cib.nodes, h2, '94:37'), name2)),
          ),
          setOf<number>([0]),
        ),
      )
    }
  }
  const pause = first(pauses)
  if (pause === null) {
    return List.of<Replan>()
  }
  if (pause !== null) {
    if (pause === 0) {
      return List.of<Replan>(
        ReplanAfterActions$({ kind: 'ReplanAfterActions', reason: 'a further graph may fill a vacant promoted role' }),
      )
    }
  }
  if (pause !== null) {
    return List.of<Replan>(
      ReplanAfterPause$({ kind: 'ReplanAfterPause', seconds: pause, reason: 'a promotion keeps failing' }),
    )
  }
  return unmatched('97:10')
}
