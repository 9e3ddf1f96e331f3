// Written by `npm run gen` from spec/policy/containers.mu. Do not edit.

import { alter, first, indices, negate } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, setOf } from '../../src/core/value.ts'
import { orderTasks } from '../policy/actions.ts'
import { pulled, together } from '../policy/colocations.ts'
import { preferOne } from '../policy/preferences.ts'
import { onRing } from '../policy/remotes.ts'
import { infinity } from '../policy/scores.ts'
import type { Bond, Work_ } from '../policy/state.ts'

/**
 * What runs inside of another resource goes where that one is: it starts behind it, and stops before it. Where the other one is a
 * node of its own, it runs on that node.
 */

const file = 'spec/policy/containers.mu'
const { itemAt } = partialOps(file)

const Bond$After = setOf<Bond>(['After'])
const Bond$Implies$Blocks = setOf<Bond>(['Implies', 'Blocks'])
const Bond$Implied = setOf<Bond>(['Implied'])

/** The connection to the node that a resource is, or has inside. (spec/policy/containers.mu:12) */
export function connectionTo(work: Work_, r: number): number | null {
  return itemAt(work.resources, r, '16:6').connects !== null
    ? r
    : first(
        new List<number>(
          itemAt(work.resources, r, '17:26').contents.items.filter(
            c => itemAt(work.resources, c, '17:59').connects !== null
          ),
        ),
      )
}

/** spec/policy/containers.mu:19 */
export function insideOf(given2: Work_, r: number, container: number): Work_ {
  if (itemAt(given2.resources, r, '20:6').connects !== null) {
    const bundled = itemAt(given2.resources, r, '22:19').bundle !== null
    const work = orderTasks(bundled ? given2 : onRing(given2, container), container, 'Monitor', r, 'Stop', Bond$After)
    return beside(work, r, container, bundled ? 10000 : infinity)
  }
  const c = connectionTo(given2, container)
  if (c !== null) return onNodeOf(given2, r, c)
  return beside(given2, r, container, infinity)
}

/** spec/policy/containers.mu:33 */
export function onNodeOf(given2: Work_, r: number, connection: number): Work_ {
  let work: Work_ = given2
  for (const h of indices(given2.hosts).items) {
    if (itemAt(given2.hosts, h, '36:8').connection !== connection &&
      itemAt(itemAt(given2.resources, r, '36:58').scores, h, '36:58') !== null) {
      work = preferOne(work, r, h, negate(infinity), 'it runs inside of another node')
    }
  }
  return work
}

/** spec/policy/containers.mu:43 */
export function beside(given2: Work_, r: number, container: number, much: number): Work_ {
  let work: Work_ = orderTasks(given2, container, 'Start', r, 'Start', Bond$Implies$Blocks)
  work = orderTasks(work, r, 'Stop', container, 'Stop', Bond$Implied)
  return pulled(work, alter(together('it runs inside', r, container), { score: much }))
}
