// Written by `npm run gen` from spec/policy/constraints/locks.mu. Do not edit.

import { alter, first, get, indices, negate, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List } from '../../../src/core/value.ts'
import { ensureAction, taskKey } from '../../policy/actions/actions.ts'
import { addNodeScore } from '../../policy/assign/node-scores.ts'
import { infinity } from '../../policy/scores.ts'
import type { SchedulerState } from '../../policy/state.ts'
import { numberOf } from '../../policy/unpack/resources.ts'
import { textValue } from '../../policy/values.ts'

/**
 * Shutdown locks: a resource that was active on a node that shut down cleanly stays stopped until the node returns, instead of
 * moving. This implements shutdown-lock and shutdown-lock-limit. The CIB reader copies a lock from history into `#locked-*`.
 */

const file = 'spec/policy/constraints/locks.mu'
const { int, itemAt, replaceAt } = partialOps(file)

/**
 * Applies locks to primitives, except clone instances, parts of bundles, fence devices and connection resources.
 */
export function applyShutdownLocks(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  const lockLimit = work2.options.shutdownLock
  if (lockLimit !== null) {
    for (const r of indices(work2.resources).items) {
      const resource = itemAt(work2.resources, r, '15:22')
      const single = resource.sort === 'Primitive' && resource.number === null && resource.bundle === null
      if (single && !resource.device && resource.connects === null) {
        work2 = applyShutdownLock(work2, r, lockLimit)
      }
    }
  } else {}
  return work2
}

/**
 * Locks a resource to the node of its recorded lock, or to its current node if that is shutting down. A recorded lock is cleared
 * when `lockLimit` seconds have passed or the resource is active again.
 */
export function applyShutdownLock(work: SchedulerState, r: number, lockLimit: number): SchedulerState {
  const resource = itemAt(work.resources, r, '27:18')
  const since = numberOf(get(resource.meta, '#locked-since')) ?? 0
  const expired = size(resource.active) !== 0 || lockLimit > 0 && work.cib.now > int(since + lockLimit, '29:75')
  const h = first(
    new List<number>(
      indices(work.hosts).items.filter(
        h2 => textValue(itemAt(work.hosts, h2, '34:23').attributes, '#uname', '') ===
          textValue(resource.meta, '#locked-to', '')
      ),
    ),
  )
  if (h !== null) return expired
    ? ensureAction(work, r, taskKey('ClearHistory'), h, false).work
    : lockToNode(work, r, h)
  const h3 = first(resource.active)
  if (h3 !== null) {
    if (size(resource.active) === 1 &&
      itemAt(work.hosts, h3, '40:52').shutdown &&
      !itemAt(work.hosts, h3, '40:83').unclean) {
      return lockToNode(work, r, h3)
    }
  }
  {
    return work
  }
}

/** Bans a resource from all nodes except the one it is locked to. */
export function lockToNode(work: SchedulerState, r: number, lockNode: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '49:3'), { lock: lockNode }), '49:3'),
  })
  for (const h of indices(work2.hosts).items) {
    if (h !== lockNode) {
      work2 = addNodeScore(work2, r, h, negate(infinity), 'shutdown-lock')
    }
  }
  return work2
}
