// Written by `npm run gen` from spec/policy/unpack/recovery.mu. Do not edit.

import { alter, append, given, negate } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { maker } from '../../../src/core/value.ts'
import { ensureAction, taskKey } from '../../policy/actions/actions.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import { addScore } from '../../policy/assign/node-scores.ts'
import { infinity } from '../../policy/scores.ts'
import { type SchedulerState, stopped } from '../../policy/state.ts'
import { markUnclean } from '../../policy/unpack/remotes.ts'

/**
 * Carries out the recovery that on-fail prescribes for a failure found in history (see unpack/failures.mu), and marks for
 * fencing the offline nodes on which resources are still active.
 */

const file = 'spec/policy/unpack/recovery.mu'
const { itemAt, replaceAt } = partialOps(file)

const FailedThere$ = maker<Cause>('kind', 'resource')
const ConnectionFailed$ = maker<Cause>('kind')
const ActiveThere$ = maker<Cause>('kind', 'resource', 'revocable')

/**
 * Applies an on-fail value to resource `r` on node `h`. `isActive` means that history shows it as active there. The internal
 * values are reset (for a failed remote connection), container (restart-container) and ban (migrate).
 */
export function applyOnFail(
  work: SchedulerState,
  r: number,
  h: number,
  onFail: string,
  isActive: boolean,
): SchedulerState {
  let work2: SchedulerState = work
  if (onFail === 'demote') {
    work2 = alter(work2, {
      resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '15:7'), { failed: true }), '15:7'),
    })
    work2 = ensureAction(work2, r, taskKey('Demote'), h, false).work
  } else if (onFail === 'fence') {
    work2 = markUnclean(work2, h, FailedThere$({ kind: 'FailedThere', resource: r }))
  } else if (onFail === 'reset') {
    work2 = recoverConnection(work2, r, h, isActive)
  } else if (onFail === 'container') {
    work2 = recoverContainer(work2, r, h, isActive)
  } else if (onFail === 'standby') {
    work2 = alter(work2, {
      hosts: replaceAt(
        work2.hosts,
        h,
        alter(itemAt(work2.hosts, h, '21:35'), { standby: true, failStandby: true }),
        '21:18',
      ),
    })
  } else if (onFail === 'block') {
    work2 = alter(work2, {
      resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '23:7'), { managed: false }), '23:7'),
    })
    work2 = alter(work2, {
      resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '24:7'), { blocked: true }), '24:7'),
    })
  } else if (onFail === 'ban') {
    work2 = addScore(work2, r, h, negate(infinity), 'it failed there')
  } else if (onFail === 'stop') {
    work2 = alter(work2, {
      resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '27:15'), { next: stopped }), '27:15'),
    })
  } else if (onFail === 'restart') {
    if (isActive) {
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '30:9'), { failed: true }), '30:9'),
      })
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '31:9'), { stops: true }), '31:9'),
      })
      work2 = ensureAction(work2, r, taskKey('Stop'), h, false).work
    }
  } else {
    // all is well
  }
  return work2
}

/**
 * Recovers a failed remote connection: the node is fenced and the connection is restarted, or left stopped if it has a
 * reconnect_interval.
 */
export function recoverConnection(work: SchedulerState, r: number, h: number, isActive: boolean): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '42:3'), { failed: true }), '42:3'),
  })
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '43:3'), { stops: true }), '43:3'),
  })
  const n = itemAt(work2.resources, r, '44:6').connects
  matched: {
    if (n !== null) {
      if (work2.options.fencing &&
        itemAt(work2.hosts, n, '46:9').reach === 'Remote' &&
        !itemAt(work2.hosts, n, '47:13').fenced) {
        work2 = markUnclean(work2, n, ConnectionFailed$({ kind: 'ConnectionFailed' }))
        break matched
      }
    }
    {
      break matched
    }
  }
  if (isActive) {
    work2 = ensureAction(work2, r, taskKey('Stop'), h, false).work
  }
  if (itemAt(work2.resources, r, '51:6').pause > 0) {
    work2 = alter(work2, {
      resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '51:48'), { next: stopped }), '51:48'),
    })
  }
  return work2
}

/** Recovers a resource by restarting its container. */
export function recoverContainer(work: SchedulerState, r: number, h: number, isActive: boolean): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '56:3'), { failed: true }), '56:3'),
  })
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '57:3'), { stops: true }), '57:3'),
  })
  work2 = given(
    itemAt(work2.resources, r, '58:17').container,
    it =>
      it !== null
        ? itemAt(work2.resources, r, '60:10').bundle !== null
            ? alter(work2, { broken: append(work2.broken, it) })
            : ensureAction(work2, it, taskKey('Stop'), h, false).work
        : isActive ? ensureAction(work2, r, taskKey('Stop'), h, false).work : work2,
  )
  return work2
}

/**
 * Handles a resource that is active on an offline node. A guest is recovered through its container, and any other node is fenced
 * if fencing is enabled.
 */
export function recoverFromOfflineNode(work: SchedulerState, r: number, h: number): SchedulerState {
  let work2: SchedulerState = work
  const it = itemAt(work2.hosts, h, '69:9').reach
  if (it === 'Guest') {
    work2 = alter(work2, {
      resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '71:7'), { failed: true }), '71:7'),
    })
    work2 = alter(work2, {
      resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '72:7'), { stops: true }), '72:7'),
    })
    work2 = markUnclean(work2, h, ActiveThere$({ kind: 'ActiveThere', resource: r, revocable: false }))
  } else {
    if (work2.options.fencing) {
      const fails: boolean = given(
        itemAt(work2.hosts, h, '77:27').connection,
        it2 => it2 !== null ? itemAt(work2.resources, it2, '78:22').failed : true,
      )
      if (!fails) {
        work2 = alter(work2, {
          hosts: replaceAt(work2.hosts, h, alter(itemAt(work2.hosts, h, '82:24'), { heard: false }), '82:24'),
        })
      }
      work2 = markUnclean(work2, h, ActiveThere$({ kind: 'ActiveThere', resource: r, revocable: !fails }))
    }
  }
  return work2
}
