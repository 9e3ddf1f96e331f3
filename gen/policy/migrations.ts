// Written by `npm run gen` from spec/policy/migrations.mu. Do not edit.

import { alter, append, first, get, given, includes, indices, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, maker, same } from '../../src/core/value.ts'
import type { Outcome } from '../policy/cib.ts'
import { recorded } from '../policy/failures.ts'
import { forbid, prefer } from '../policy/preferences.ts'
import { infinity } from '../policy/scores.ts'
import { type Migration, type Resource, type Work_, started, stopped } from '../policy/state.ts'
import { word } from '../policy/values.ts'

/**
 * Determines from history where a resource is active after a live migration that is complete, partial, dangling or failed
 * ("Migrating Resources" in Pacemaker Explained). `runsOn` also applies the meta-attribute multiple-active.
 */

const file = 'spec/policy/migrations.mu'
const { itemAt, nested, replaceAt, round } = partialOps(file)

const Migration$ = maker<Migration>('source', 'target')

/** spec/policy/migrations.mu:11 */
export function hostNamed(work: Work_, name2: string | null): number | null {
  return first(new List<number>(indices(work.hosts).items.filter(h => itemAt(work.hosts, h, '12:52').name === name2)))
}

/**
 * Whether `a` happened after `b`: by call ID on the same node, and otherwise by timestamp. A pending operation is the newest.
 * (spec/policy/migrations.mu:15)
 */
export function newer(a: Outcome, b: Outcome, sameNode: boolean): boolean {
  if (a.call < 0 && b.call < 0) {
    return false
  }
  if (sameNode && a.call >= 0 && b.call >= 0 && a.call !== b.call) {
    return a.call > b.call
  }
  if (a.call >= 0 && b.call >= 0) {
    return (a.changed ?? -1) > (b.changed ?? -1) && b.changed !== null
  }
  return a.call < 0
}

/**
 * Whether node `h` has a start, stop or migration that is newer than the operation `than` of node `from`.
 * (spec/policy/migrations.mu:23)
 */
export function movedAfter(work: Work_, r: number, h: number, than: Outcome, from2: number): boolean {
  return recorded(work, r, h).items.some(
    o => !same(o, than) &&
      (o.task === 'start' || o.task === 'stop' || o.task === 'migrate_to' || o.task === 'migrate_from') &&
      newer(o, than, h === from2)
  )
}

/**
 * Whether a monitor on `h` found the resource stopped after the operation `than` of node `from`.
 * (spec/policy/migrations.mu:30)
 */
export function stoppedAfter(work: Work_, r: number, h: number, than: Outcome, from2: number): boolean {
  return recorded(work, r, h).items.some(
    o => o.task === 'monitor' && o.code === 7 && o.status === 0 && newer(o, than, h === from2)
  )
}

/**
 * Interprets a successful migrate_to on `h`, unless newer operations supersede it. If migrate_from succeeded, the migration is
 * dangling: the source must still be stopped. If it is pending or absent, the migration is partial. If it failed, the resource
 * may be active on both nodes. (spec/policy/migrations.mu:36)
 */
export function migrated(given2: Work_, r: number, h: number, o: Outcome): Work_ {
  let work: Work_ = given2
  const target = hostNamed(work, o.target)
  if (target === null) {
    return work
  }
  const t = target ?? 0
  const arrival = first(
    new List<Outcome>(recorded(work, r, t).items.filter(a => a.task === 'migrate_from' && a.source === o.source)),
  )
  const newerOnSource = movedAfter(work, r, h, o, h)
  if (arrival !== null && newerOnSource) {
    return work
  }
  const than = arrival ?? o
  const at2: number = arrival === null ? h : t
  const newerOnTarget = movedAfter(work, r, t, than, at2) || stoppedAfter(work, r, t, than, at2)
  if (newerOnSource && newerOnTarget) {
    return work
  }
  matched: {
    if (arrival !== null) {
      if (arrival.status === 0 && arrival.code === 0) {
        work = alter(work, {
          resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '50:7'), { role: stopped }), '50:7'),
        })
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '51:7'), {
              dangling: append(itemAt(work.resources, r, '51:44').dangling, h),
            }),
            '51:7',
          ),
        })
        return work
        break matched
      }
    }
    {
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '54:10'), { role: started }), '54:10'),
      })
      break matched
    }
  }
  const activeOnTarget = !newerOnTarget && itemAt(work.hosts, t, '56:46').online
  const failed: boolean = arrival !== null ? arrival.status !== -1 : false
  if (failed) {
    return activeOnTarget ? runsOn(work, r, t) : lost(work, r)
  }
  if (itemAt(work.hosts, t, '62:6').online && size(recorded(work, r, t)) === 0) {
    return work
  }
  if (activeOnTarget) {
    work = runsOn(work, r, t)
    if (itemAt(work.hosts, h, '65:8').online) {
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          r,
          alter(itemAt(work.resources, r, '65:31'), { migration: Migration$({ source: h, target: t }) }),
          '65:31',
        ),
      })
    }
    return work
  }
  return newerOnSource ? work : lost(work, r)
}

/**
 * Marks a resource as failed and unmigratable, so that it is recovered by a stop and a start.
 * (spec/policy/migrations.mu:72)
 */
export function lost(given2: Work_, r: number): Work_ {
  let work: Work_ = given2
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '74:3'), { failed: true }), '74:3'),
  })
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '75:3'), { stops: true }), '75:3'),
  })
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '76:3'), { migratable: false }), '76:3'),
  })
  return work
}

/**
 * Interprets a failed migrate_to or migrate_from on `h`. The resource counts as active on the other node too, if that is online
 * and has history for it, none of it newer. (spec/policy/migrations.mu:82)
 */
export function leftOver(given2: Work_, r: number, h: number, o: Outcome): Work_ {
  let work: Work_ = given2
  const onSource = o.task === 'migrate_to'
  const found = hostNamed(work, onSource ? o.target : o.source)
  if (found === null) {
    return work
  }
  const other = found ?? 0
  work = alter(work, {
    resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '88:3'), { role: started }), '88:3'),
  })
  const history = recorded(work, r, other)
  const matching = first(
    new List<Outcome>(
      history.items.filter(
        a => a.task === (onSource ? 'migrate_from' : 'migrate_to') &&
          a.source === o.source &&
          a.code === 0 &&
          a.status === 0
      ),
    ),
  )
  const than = matching ?? o
  const at2: number = matching === null ? h : other
  const superseded = movedAfter(work, r, other, than, at2) || stoppedAfter(work, r, other, than, at2)
  if (size(history) !== 0 && !superseded) {
    return itemAt(work.hosts, other, '104:15').online ? runsOn(work, r, other) : work
  }
  if (onSource && !movedAfter(work, r, h, o, h)) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        r,
        alter(itemAt(work.resources, r, '107:5'), {
          dangling: append(itemAt(work.resources, r, '107:42').dangling, h),
        }),
        '107:5',
      ),
    })
  }
  return work
}

/**
 * Records that a resource and its ancestors are active on a node. A primitive on a node in maintenance becomes unmanaged.
 * (spec/policy/migrations.mu:113)
 */
export function runsOn(given2: Work_, r: number, h: number): Work_ {
  return nested(
    () => {
      if (includes(itemAt(given2.resources, r, '114:11').active, h)) {
        return given2
      }
      let work: Work_ = given2
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          r,
          alter(itemAt(work.resources, r, '116:3'), { active: append(itemAt(work.resources, r, '116:38').active, h) }),
          '116:3',
        ),
      })
      if (itemAt(work.resources, r, '117:6').sort === 'Primitive' && itemAt(work.hosts, h, '117:46').maintenance) {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '118:5'), { managed: false }),
            '118:5',
          ),
        })
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '119:5'), { maintenance: true }),
            '119:5',
          ),
        })
      }
      const resource = itemAt(work.resources, r, '121:18')
      if (!resource.managed) {
        work = prefer(work, r, h, infinity, 'it is not managed, and runs there')
        let above: number | null = resource.parent
        for (let turn = 0; above !== null; turn++) {
          round(turn, 10, '125:5')
          const p = above ?? 0
          work = alter(work, {
            resources: replaceAt(
              work.resources,
              p,
              alter(itemAt(work.resources, p, '127:7'), {
                active: append(itemAt(work.resources, p, '127:42').active, h),
              }),
              '127:7',
            ),
          })
          above = itemAt(work.resources, p, '128:16').parent
        }
        return work
      }
      if (resource.sort === 'Primitive' && severally(work, resource)) {
        work = tooOften(work, r)
      }
      const p2 = resource.parent
      if (p2 !== null) return runsOn(work, p2, h)
      return work
    },
    '113:1',
  )
}

/**
 * Whether a resource is active on several nodes. Unless it requires fencing, only clean online nodes count.
 * (spec/policy/migrations.mu:140)
 */
export function severally(work: Work_, resource: Resource): boolean {
  const counted = new List<number>(
    resource.active.items.filter(
      h => resource.needs === 'Fencing' ||
        itemAt(work.hosts, h, '144:40').online && !itemAt(work.hosts, h, '144:69').unclean
    ),
  )
  return size(counted) > 1
}

/**
 * Applies multiple-active=stop_only or block. moves.mu handles the values that restart the resource.
 * (spec/policy/migrations.mu:150)
 */
export function tooOften(given2: Work_, r: number): Work_ {
  let work: Work_ = given2
  const policy = get(itemAt(work.resources, r, '152:20').meta, 'multiple-active')
  matched: {
    if (policy !== null) {
      if (policy.text === 'stop_only') {
        work = forbid(work, r, 'it runs twice, and multiple-active says to stop')
        break matched
      }
    }
    if (policy !== null) {
      if (policy.text === 'block') {
        const affected = given(
          itemAt(work.resources, r, '156:28').parent,
          it =>
            it !== null && (itemAt(work.resources, it, '157:23').sort !== 'Clone' &&
              word(itemAt(work.resources, it, '158:20').meta, 'multiple-active', '') === 'block')
              ? itemAt(work.resources, it, '158:81').members
              : List.of<number>(r),
        )
        for (const m of affected.items) {
          work = alter(work, {
            resources: replaceAt(
              work.resources,
              m,
              alter(itemAt(work.resources, m, '162:30'), { managed: false, blocked: true }),
              '162:9',
            ),
          })
        }
        break matched
      }
    }
    {
      // it is stopped everywhere and started once
      break matched
    }
  }
  return work
}
