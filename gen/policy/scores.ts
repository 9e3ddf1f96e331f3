// Written by `npm run gen` from spec/policy/scores.mu. Do not edit.

import { float32, has, indices, negate, rounded } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedSet } from '../../src/core/value.ts'

/** Scores, as the policy engine adds and multiplies them. */

const file = 'spec/policy/scores.mu'
const { fdiv, float, int, itemAt } = partialOps(file)

export const infinity: number = 1000000

/** spec/policy/scores.mu:5 */
export function clamped(a: number): number {
  return Math.max(negate(infinity), Math.min(infinity, a))
}

/** What forbids wins over what demands. (spec/policy/scores.mu:8) */
export function plus(a: number, b: number): number {
  return a <= negate(infinity) || b <= negate(infinity)
    ? negate(infinity)
    : a >= infinity || b >= infinity ? infinity : clamped(int(a + b, '14:16'))
}

/** How much of a score is handed on through a colocation with this score. (spec/policy/scores.mu:17) */
export function factor(through: number): number {
  return fdiv(float32(through), float32(infinity), '17:36')
}

/** A share of a score: never nothing of something. (spec/policy/scores.mu:20) */
export function share(score: number, of2: number): number {
  const part = rounded(float(of2 * float32(score), '21:22'))
  if (part !== 0 || score === 0 || of2 === 0) {
    return clamped(part)
  }
  return of2 > 0 ? 1 : -1
}

/** Banned from all nodes but these. (spec/policy/scores.mu:27) */
export function onlyOn(scores: List<number | null>, nodes: SortedSet<number | null>): List<number | null> {
  return new List<number | null>(
    indices(scores).items.map(
      h => itemAt(scores, h, '30:21') === null || has(nodes, h) ? itemAt(scores, h, '30:64') : negate(infinity)
    ),
  )
}
