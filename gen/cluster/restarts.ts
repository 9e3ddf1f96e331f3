// Written by `npm run gen` from spec/cluster/restarts.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  emptyMap,
  emptySet,
  get,
  given,
  has,
  keepKeys,
  keepPairs,
  keysOf,
  pairs,
  size,
  union,
} from '../../src/core/ops.ts'
import { List, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { AttributeValue } from '../cluster/attribute-values.ts'
import type { Cluster } from '../cluster/messages.ts'
import { sameResource } from '../cluster/outcomes.ts'
import { type Step, type StepCommand, taskOf, withPredecessors } from '../cluster/steps.ts'
import { taskStart, taskStop } from '../policy/ocf.ts'

/**
 * Restarts that an agent's own attributes do not interrupt.
 *
 * An agent that publishes a node attribute deletes it when it stops, and sets it again when it starts. A transition that is computed in
 * between stops or moves the healthy resources that need the attribute. Pacemaker does so if it learns of the deletion before it has
 * dispatched the start. This controller always begins that start, and computes the next transition after it.
 *
 * Any other cause of an abort cancels the start, and so does a change of a promotion score, since a failover must not wait for it.
 * `RestartKeepsAttribute` and `CloneRestartKeepsAttributes` (cluster/models/settling) check this.
 */

const PseudoAction$ = maker<StepCommand>('kind')

export function hostsWithChanges(
  cluster: Cluster,
  before2: SortedMap<NodeId, SortedMap<string, AttributeValue>>,
  now: SortedMap<NodeId, SortedMap<string, AttributeValue>>,
): SortedSet<number> {
  return setOf<number>(
    pairs(cluster.hosts).filter(
      ([n, h]) => !same(
        get(before2, n) ?? emptyMap<string, AttributeValue>(),
        get(now, n) ?? emptyMap<string, AttributeValue>(),
      )
    ).map(([n, h]) => h),
  )
}

export function changesPromotionScores(
  before2: SortedMap<NodeId, SortedMap<string, AttributeValue>>,
  now: SortedMap<NodeId, SortedMap<string, AttributeValue>>,
): boolean {
  return union(keysOf(before2), keysOf(now)).items.some(n => !same(scoresOf(before2, n), scoresOf(now, n)))
}

export function scoresOf(
  written: SortedMap<NodeId, SortedMap<string, AttributeValue>>,
  node: NodeId,
): SortedMap<string, AttributeValue> {
  return keepPairs(get(written, node) ?? emptyMap<string, AttributeValue>(), (name2, value) => value.promotion !== null)
}

/**
 * The starts that follow a stop in flight on one of these hosts, with the pseudo-actions before them. A start that waits for any other
 * action than a stop in flight is left out.
 */
export function restartsUnderWay(steps: SortedMap<number, Step>, hosts: SortedSet<number>): SortedSet<number> {
  let all: SortedSet<number> = emptySet<number>()
  for (const stop of steps.values) {
    const it = stop.deed
    matched: {
      if (it.kind === 'Runs') {
        const { host: h, job } = it
        if (stop.begun && job.task === taskStop && has(hosts, h)) {
          const needed = withPredecessors(
            steps,
            setOf<number>(
              pairs(steps).filter(
                ([id, s]) => given(
                  s.deed,
                  it2 =>
                    it2.kind === 'Runs'
                      ? it2.host === h && it2.job.task === taskStart && sameResource(it2.job, job)
                      : false,
                )
              ).map(([id, s]) => id),
            ),
          )
          const waiting = new List<Step>(
            keepKeys(steps, needed).values.filter(
              s2 => !same(s2.deed, PseudoAction$({ kind: 'Passes' })) && !(s2.begun && taskOf(s2) === taskStop)
            ),
          )
          if (size(waiting) === 1) {
            all = union(all, needed)
          }
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return all
}
