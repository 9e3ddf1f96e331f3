// Written by `npm run gen` from spec/policy/scores.mu. Do not edit.

import { float32, has, indices, negate, rounded } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedSet } from '../../src/core/value.ts'

/**
 * Score arithmetic, as in "Infinity Math" of Pacemaker Explained. Colocation weights are 32-bit floats, so that they round as
 * Pacemaker's do.
 */

const file = 'spec/policy/scores.mu'
const { fdiv, float, int, itemAt } = partialOps(file)

export const infinity: number = 1000000

export function clamped(a: number): number {
  return Math.max(negate(infinity), Math.min(infinity, a))
}

/** Adds two scores, saturating at INFINITY. -INFINITY takes precedence over +INFINITY. */
export function plus(a: number, b: number): number {
  return a <= negate(infinity) || b <= negate(infinity)
    ? negate(infinity)
    : a >= infinity || b >= infinity ? infinity : clamped(int(a + b, '12:16'))
}

/** The weight with which a colocation of this score passes preferences on. */
export function weightOf(score: number): number {
  return fdiv(float32(score), float32(infinity), '15:36')
}

/**
 * Multiplies a score by a weight. If neither is zero, a product that rounds to zero becomes 1 or -1, by the sign of the weight.
 */
export function weightedScore(score: number, weight: number): number {
  const part = rounded(float(weight * float32(score), '19:22'))
  if (part !== 0 || score === 0 || weight === 0) {
    return clamped(part)
  }
  return weight > 0 ? 1 : -1
}

/** Sets the scores of all allowed nodes except `nodes` to -INFINITY. */
export function onlyOn(scores: List<number | null>, nodes: SortedSet<number | null>): List<number | null> {
  return new List<number | null>(
    indices(scores).items.map(
      h => itemAt(scores, h, '26:7') === null || has(nodes, h) ? itemAt(scores, h, '26:50') : negate(infinity)
    ),
  )
}
