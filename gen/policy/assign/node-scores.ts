// Written by `npm run gen` from spec/policy/assign/node-scores.mu. Do not edit.

import { abs, alter, append, concat, indices, negate } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, same } from '../../../src/core/value.ts'
import { infinity, plus } from '../../policy/scores.ts'
import type { SchedulerState, ScoreChange, ScoreReason } from '../../policy/state.ts'

/**
 * Changes the node scores of resources, and logs each change with a reason so that a placement can be explained. Scores add up
 * as "Scores" in Pacemaker Explained describes; -INFINITY is a ban.
 */

const file = 'spec/policy/assign/node-scores.mu'
const { int, itemAt, nested, replaceAt } = partialOps(file)

const ScoreReason$ = maker<ScoreReason>('resource', 'host', 'score', 'because')
const OnOne$ = maker<ScoreChange>('kind', 'reason')
const OnAll$ = maker<ScoreChange>('kind', 'resource', 'old', 'new', 'because')

/**
 * Adds to the score of a resource and its members on one node, or on all with None. A ban from all nodes also clears its
 * assigned node.
 */
export function addScore(
  work: SchedulerState,
  r: number,
  node: number | null,
  amount: number,
  because: string,
): SchedulerState {
  let work2: SchedulerState = work
  work2 = addScoreRecursively(work2, r, node, amount, because)
  if (node === null && amount <= negate(infinity)) {
    work2 = alter(work2, {
      resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '11:45'), { place: null }), '11:45'),
    })
  }
  return work2
}

export function addScoreRecursively(
  work: SchedulerState,
  r: number,
  node: number | null,
  amount: number,
  because: string,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      for (const m of itemAt(work2.resources, r, '15:12').members.items) {
        work2 = addScoreRecursively(work2, m, node, amount, because)
      }
      for (const h of (node === null ? indices(work2.hosts) : List.of<number>(node ?? 0)).items) {
        work2 = addNodeScore(work2, r, h, amount, because)
      }
      return work2
    },
    '14:1',
  )
}

/**
 * The score of a node by itself: 0, or -INFINITY if it is a bundle node or a cluster node that is offline or shutting down.
 */
export function ownScoreOf(work: SchedulerState, h: number): number {
  const node = itemAt(work.hosts, h, '23:14')
  return node.closed
    ? negate(infinity)
    : node.reach !== 'Member' || node.online && !node.shutdown ? 0 : negate(infinity)
}

/** Adds to one resource's score on one node. A node that was not yet allowed starts at its own score. */
export function addNodeScore(
  work: SchedulerState,
  r: number,
  h: number,
  amount: number,
  because: string,
): SchedulerState {
  let work2: SchedulerState = work
  const before2 = itemAt(itemAt(work2.resources, r, '32:16').scores, h, '32:16')
  const after = plus(before2 ?? ownScoreOf(work2, h), amount)
  if (before2 !== after) {
    work2 = alter(work2, {
      resources: replaceAt(
        work2.resources,
        r,
        alter(itemAt(work2.resources, r, '34:30'), {
          scores: replaceAt(itemAt(work2.resources, r, '34:30').scores, h, after, '34:30'),
        }),
        '34:30',
      ),
    })
  }
  if (amount !== 0) {
    work2 = alter(work2, {
      shifts: append(
        work2.shifts,
        OnOne$({ kind: 'OnOne', reason: ScoreReason$({ resource: r, host: h, score: amount, because }) }),
      ),
    })
  }
  return work2
}

/** Sets a resource's score to -INFINITY on all nodes. */
export function banEverywhere(work: SchedulerState, r: number, because: string): SchedulerState {
  return replaceScores(work, r, new List<number | null>(work.hosts.items.map(() => negate(infinity))), because)
}

/** Replaces all scores of a resource. */
export function replaceScores(
  given2: SchedulerState,
  r: number,
  scores: List<number | null>,
  because: string,
): SchedulerState {
  const old = itemAt(given2.resources, r, '49:13').scores
  if (same(old, scores)) {
    return given2
  }
  let work: SchedulerState = alter(given2, {
    shifts: append(given2.shifts, OnAll$({ kind: 'OnAll', resource: r, old, new: scores, because })),
  })
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '52:3'), { scores }), '52:3'),
  })
  return work
}

/** All logged contributions to a resource's scores, in order. */
export function reasonsOf(work: SchedulerState, r: number): List<ScoreReason> {
  let all: List<ScoreReason> = List.of<ScoreReason>()
  for (const change of work.shifts.items) {
    matched: {
      if (change.kind === 'OnOne') {
        const { reason } = change
        if (reason.resource === r) {
          all = append(all, reason)
          break matched
        }
      }
      if (change.kind === 'OnAll') {
        const { resource: owner, old, new: scores, because } = change
        if (owner === r) {
          all = concat(
            all,
            new List<ScoreReason>(
              indices(old).items.filter(h => itemAt(old, h, '67:19') !== itemAt(scores, h, '67:29')).map(
                h => ScoreReason$({
                  resource: r,
                  host: h,
                  score: scoreDelta(itemAt(old, h, '65:65') ?? 0, itemAt(scores, h, '65:78') ?? 0),
                  because,
                })
              ),
            ),
          )
          break matched
        }
      }
      {
        // the change concerns another resource
        break matched
      }
    }
  }
  return all
}

/** The contribution that changed a score from `old` to `score`. */
export function scoreDelta(old: number, score: number): number {
  return abs(score) >= infinity ? score : int(score - old, '76:86')
}
