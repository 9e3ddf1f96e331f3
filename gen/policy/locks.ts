// Written by `npm run gen` from spec/policy/locks.mu. Do not edit.

import { alter, first, get, indices, negate, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List } from '../../src/core/value.ts'
import { act, plain } from '../policy/actions.ts'
import { preferOne } from '../policy/preferences.ts'
import { numberOf } from '../policy/resources.ts'
import { infinity } from '../policy/scores.ts'
import type { Work_ } from '../policy/state.ts'
import { word } from '../policy/values.ts'

/** Shutdown locks: what ran on a node that was shut down waits for it, instead of moving. */

const file = 'spec/policy/locks.mu'
const { int, itemAt, replaceAt } = partialOps(file)

/** spec/policy/locks.mu:10 */
export function withLocks(given2: Work_): Work_ {
  let work: Work_ = given2
  const patience = work.options.shutdownLock
  if (patience !== null) {
    for (const r of indices(work.resources).items) {
      const resource = itemAt(work.resources, r, '15:24')
      const single = resource.sort === 'Primitive' && resource.number === null && resource.bundle === null
      if (single && !resource.device && resource.connects === null) {
        work = withLock(work, r, patience)
      }
    }
  } else {
    // resources move
  }
  return work
}

/**
 * A lock that was recorded ends when its time is over, or when the resource runs again.
 * (spec/policy/locks.mu:28)
 */
export function withLock(work: Work_, r: number, patience: number): Work_ {
  const resource = itemAt(work.resources, r, '29:18')
  const since = numberOf(get(resource.meta, '#locked-since')) ?? 0
  const over = size(resource.active) !== 0 || patience > 0 && work.cib.now > int(since + patience, '31:71')
  const h = first(
    new List<number>(
      indices(work.hosts).items.filter(
        h2 => word(itemAt(work.hosts, h2, '36:18').attributes, '#uname', '') === word(resource.meta, '#locked-to', '')
      ),
    ),
  )
  if (h !== null) return over ? act(work, r, plain('ClearHistory'), h, false).work : locked(work, r, h)
  const h3 = first(resource.active)
  if (h3 !== null) {
    if (size(resource.active) === 1 &&
      itemAt(work.hosts, h3, '42:13').shutdown &&
      !itemAt(work.hosts, h3, '43:17').unclean) {
      return locked(work, r, h3)
    }
  }
  {
    return work
  }
}

/** spec/policy/locks.mu:49 */
export function locked(given2: Work_, r: number, there: number): Work_ {
  let work: Work_ = given2
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '51:3'), { lock: there }), '51:3'),
  })
  for (const h of indices(work.hosts).items) {
    if (h !== there) {
      work = preferOne(work, r, h, negate(infinity), 'shutdown-lock')
    }
  }
  return work
}
