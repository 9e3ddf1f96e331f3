import { drawCluster } from '../simulate.ts'

/** The first seed whose cluster has such a summary. */
export function seedOf(summary: RegExp): number {
  let seed = 1
  while (!summary.test(drawCluster(seed).summary)) seed++
  return seed
}
