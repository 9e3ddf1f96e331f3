// Written by `npm run gen` from spec/policy/constraints/containers.mu. Do not edit.

import { alter, first, indices, negate } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, setOf } from '../../../src/core/value.ts'
import { orderTasks } from '../../policy/actions/actions.ts'
import { addNodeScore } from '../../policy/assign/node-scores.ts'
import { addColocation, mandatoryColocation } from '../../policy/constraints/colocations.ts'
import { infinity } from '../../policy/scores.ts'
import type { OrderingFlag, SchedulerState } from '../../policy/state.ts'
import { banFromRemoteNodes } from '../../policy/unpack/remotes.ts'

/**
 * Implicit constraints for a resource that runs inside another (the `container` meta-attribute, guest nodes and bundles). It is
 * colocated with its container, starts after it and stops before it. If the container provides a guest node, any resource
 * other than the guest's connection is restricted to that node instead.
 */

const file = 'spec/policy/constraints/containers.mu'
const { itemAt } = partialOps(file)

const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$Implies$Blocks = setOf<OrderingFlag>(['Implies', 'Blocks'])
const Bond$Implied = setOf<OrderingFlag>(['Implied'])

/** The connection resource that `r` is or contains, if any. */
export function connectionTo(work: SchedulerState, r: number): number | null {
  return itemAt(work.resources, r, '14:6').connects !== null
    ? r
    : first(
        new List<number>(
          itemAt(work.resources, r, '15:26').contents.items.filter(
            c => itemAt(work.resources, c, '15:59').connects !== null
          ),
        ),
      )
}

/** Adds the constraints between `r` and its container. */
export function addContainerConstraints(given2: SchedulerState, r: number, container: number): SchedulerState {
  if (itemAt(given2.resources, r, '19:6').connects !== null) {
    const bundled = itemAt(given2.resources, r, '21:19').bundle !== null
    const work = orderTasks(
      bundled ? given2 : banFromRemoteNodes(given2, container),
      container,
      'Monitor',
      r,
      'Stop',
      Bond$After,
    )
    return colocateWithContainer(work, r, container, bundled ? 10000 : infinity)
  }
  const c = connectionTo(given2, container)
  if (c !== null) return restrictToGuestNode(given2, r, c)
  return colocateWithContainer(given2, r, container, infinity)
}

/** Bans a resource from all nodes except that of `connection`. */
export function restrictToGuestNode(given2: SchedulerState, r: number, connection: number): SchedulerState {
  let work: SchedulerState = given2
  for (const h of indices(given2.hosts).items) {
    if (itemAt(given2.hosts, h, '43:8').connection !== connection &&
      itemAt(itemAt(given2.resources, r, '43:58').scores, h, '43:58') !== null) {
      work = addNodeScore(work, r, h, negate(infinity), 'it runs inside of another node')
    }
  }
  return work
}

/** Orders and colocates a resource with its container. */
export function colocateWithContainer(
  work: SchedulerState,
  r: number,
  container: number,
  colocationScore: number,
): SchedulerState {
  let work2: SchedulerState = work
  work2 = orderTasks(work2, container, 'Start', r, 'Start', Bond$Implies$Blocks)
  work2 = orderTasks(work2, r, 'Stop', container, 'Stop', Bond$Implied)
  work2 = addColocation(work2, alter(mandatoryColocation('it runs inside', r, container), { score: colocationScore }))
  return work2
}
