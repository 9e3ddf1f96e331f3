// Written by `npm run gen` from spec/policy/remedies.mu. Do not edit.

import { alter, append, given, negate } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { maker } from '../../src/core/value.ts'
import { act, plain } from '../policy/actions.ts'
import type { Cause } from '../policy/causes.ts'
import { prefer } from '../policy/preferences.ts'
import { lost } from '../policy/remotes.ts'
import { infinity } from '../policy/scores.ts'
import { type Work_, stopped } from '../policy/state.ts'

/**
 * Carries out the recovery that on-fail prescribes for a failure found in history (a "remedy", see failures.mu), and marks for
 * fencing the offline nodes on which resources are still active.
 */

const file = 'spec/policy/remedies.mu'
const { itemAt, replaceAt } = partialOps(file)

const FailedThere$ = maker<Cause>('kind', 'resource')
const ConnectionFailed$ = maker<Cause>('kind')
const ActiveThere$ = maker<Cause>('kind', 'resource', 'revocable')

/**
 * Applies a remedy to resource `r` on node `h`. `isActive` means that history shows it as active there.
 * (spec/policy/remedies.mu:11)
 */
export function remedied(given2: Work_, r: number, h: number, remedy: string, isActive: boolean): Work_ {
  let work: Work_ = given2
  if (remedy === 'demote') {
    work = alter(work, {
      resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '15:7'), { failed: true }), '15:7'),
    })
    work = act(work, r, plain('Demote'), h, false).work
  } else if (remedy === 'fence') {
    work = lost(work, h, FailedThere$({ kind: 'FailedThere', resource: r }))
  } else if (remedy === 'reset') {
    work = disconnected(work, r, h, isActive)
  } else if (remedy === 'container') {
    work = contained(work, r, h, isActive)
  } else if (remedy === 'standby') {
    work = alter(work, {
      hosts: replaceAt(
        work.hosts,
        h,
        alter(itemAt(work.hosts, h, '21:35'), { standby: true, failStandby: true }),
        '21:18',
      ),
    })
  } else if (remedy === 'block') {
    work = alter(work, {
      resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '23:7'), { managed: false }), '23:7'),
    })
    work = alter(work, {
      resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '24:7'), { blocked: true }), '24:7'),
    })
  } else if (remedy === 'ban') {
    work = prefer(work, r, h, negate(infinity), 'it failed there')
  } else if (remedy === 'stop') {
    work = alter(work, {
      resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '27:15'), { next: stopped }), '27:15'),
    })
  } else if (remedy === 'restart') {
    if (isActive) {
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '30:9'), { failed: true }), '30:9'),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '31:9'), { stops: true }), '31:9'),
      })
      work = act(work, r, plain('Stop'), h, false).work
    }
  } else {
    // all is well
  }
  return work
}

/**
 * Recovers a failed remote connection: the node is fenced and the connection is restarted, or left stopped if it has a
 * reconnect_interval. (spec/policy/remedies.mu:42)
 */
export function disconnected(given2: Work_, r: number, h: number, isActive: boolean): Work_ {
  let work: Work_ = given2
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '44:3'), { failed: true }), '44:3'),
  })
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '45:3'), { stops: true }), '45:3'),
  })
  const n = itemAt(work.resources, r, '46:9').connects
  matched: {
    if (n !== null) {
      if (work.options.fencing &&
        itemAt(work.hosts, n, '47:44').reach === 'Remote' &&
        !itemAt(work.hosts, n, '47:82').fenced) {
        work = lost(work, n, ConnectionFailed$({ kind: 'ConnectionFailed' }))
        break matched
      }
    }
    {
      // it is not fenced, or was already
      break matched
    }
  }
  if (isActive) {
    work = act(work, r, plain('Stop'), h, false).work
  }
  if (itemAt(work.resources, r, '55:6').pause > 0) {
    work = alter(work, {
      resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '55:36'), { next: stopped }), '55:36'),
    })
  }
  return work
}

/** Recovers a resource by restarting its container. (spec/policy/remedies.mu:60) */
export function contained(given2: Work_, r: number, h: number, isActive: boolean): Work_ {
  let work: Work_ = given2
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '62:3'), { failed: true }), '62:3'),
  })
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '63:3'), { stops: true }), '63:3'),
  })
  const c = itemAt(work.resources, r, '64:16').container
  if (c !== null) return itemAt(work.resources, r, '66:10').bundle !== null
    ? alter(work, { broken: append(work.broken, c) })
    : act(work, c, plain('Stop'), h, false).work
  return isActive ? act(work, r, plain('Stop'), h, false).work : work
}

/**
 * Handles a resource that is active on an offline node. A guest is recovered through its container, and any other node is fenced
 * if fencing is enabled. (spec/policy/remedies.mu:74)
 */
export function withLoss(given2: Work_, r: number, h: number): Work_ {
  let work: Work_ = given2
  const it = itemAt(work.hosts, h, '76:9').reach
  if (it === 'Guest') {
    work = alter(work, {
      resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '78:7'), { failed: true }), '78:7'),
    })
    work = alter(work, {
      resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '79:7'), { stops: true }), '79:7'),
    })
    work = lost(work, h, ActiveThere$({ kind: 'ActiveThere', resource: r, revocable: false }))
  } else {
    if (work.options.fencing) {
      const fails: boolean = given(
        itemAt(work.hosts, h, '84:27').connection,
        it2 => it2 !== null ? itemAt(work.resources, it2, '85:22').failed : true,
      )
      if (!fails) {
        work = alter(work, {
          hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '89:24'), { heard: false }), '89:24'),
        })
      }
      work = lost(work, h, ActiveThere$({ kind: 'ActiveThere', resource: r, revocable: !fails }))
    }
  }
  return work
}
