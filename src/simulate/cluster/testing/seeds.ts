import { random } from '../../../core/random.ts'
import { drawSetup } from '../draw/setup.ts'

/** The first seed whose cluster has such a summary. It draws the cluster as `drawTrial` does, but compiles no CIB. */
export function seedOf(summary: RegExp): number {
  let seed = 1
  while (!summary.test(drawSetup(random(seed).fork(1)).summary)) seed++
  return seed
}
