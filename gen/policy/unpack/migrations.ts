// Written by `npm run gen` from spec/policy/unpack/migrations.mu. Do not edit.

import { alter, append, first, get, given, includes, indices, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, same } from '../../../src/core/value.ts'
import { addScore, banEverywhere } from '../../policy/assign/node-scores.ts'
import type { OpHistoryEntry } from '../../policy/cib.ts'
import {
  exitNotRunning,
  exitOk,
  statusDone,
  statusPending,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import { infinity } from '../../policy/scores.ts'
import { type Migration, type Resource, type SchedulerState, started, stopped } from '../../policy/state.ts'
import { historyOn } from '../../policy/unpack/failures.ts'
import { textValue } from '../../policy/values.ts'

/**
 * Determines from history where a resource is active after a live migration that is complete, partial, dangling or failed
 * ("Migrating Resources" in Pacemaker Explained). `markActive` also applies the meta-attribute multiple-active.
 */

const file = 'spec/policy/unpack/migrations.mu'
const { itemAt, nested, replaceAt, round } = partialOps(file)

const Migration$ = maker<Migration>('source', 'target')

export function nodeNamed(work: SchedulerState, name2: string | null): number | null {
  return first(new List<number>(indices(work.hosts).items.filter(h => itemAt(work.hosts, h, '14:52').name === name2)))
}

/**
 * Whether `a` happened after `b`: by call ID on the same node, and otherwise by timestamp. A pending one (call ID -1) is the newest.
 */
export function isNewer(a: OpHistoryEntry, b: OpHistoryEntry, sameNode: boolean): boolean {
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

/** Whether node `h` has a start, stop or migration that is newer than the operation `than` of node `from`. */
export function movedAfter(work: SchedulerState, r: number, h: number, than: OpHistoryEntry, from2: number): boolean {
  return historyOn(work, r, h).items.some(
    o => !same(o, than) &&
      (o.task === taskStart || o.task === taskStop || o.task === taskMigrateTo || o.task === taskMigrateFrom) &&
      isNewer(o, than, h === from2)
  )
}

/** Whether a monitor on `h` found the resource stopped after the operation `than` of node `from`. */
export function stoppedAfter(work: SchedulerState, r: number, h: number, than: OpHistoryEntry, from2: number): boolean {
  return historyOn(work, r, h).items.some(
    o => o.task === taskMonitor && o.code === exitNotRunning && o.status === statusDone && isNewer(o, than, h === from2)
  )
}

/**
 * Interprets a successful migrate_to on `h`, unless newer operations supersede it. If migrate_from succeeded, the migration is
 * dangling: the source must still be stopped. If it is pending or absent, the migration is partial. If it failed, the resource
 * may be active on both nodes.
 */
export function unpackMigration(work: SchedulerState, r: number, h: number, o: OpHistoryEntry): SchedulerState {
  let work2: SchedulerState = work
  const target = nodeNamed(work2, o.target)
  if (target === null) {
    return work2
  }
  const t = target ?? 0
  const arrival = first(
    new List<OpHistoryEntry>(
      historyOn(work2, r, t).items.filter(a => a.task === taskMigrateFrom && a.source === o.source),
    ),
  )
  const newerOnSource = movedAfter(work2, r, h, o, h)
  if (arrival !== null && newerOnSource) {
    return work2
  }
  const than = arrival ?? o
  const at2: number = arrival === null ? h : t
  const newerOnTarget = movedAfter(work2, r, t, than, at2) || stoppedAfter(work2, r, t, than, at2)
  if (newerOnSource && newerOnTarget) {
    return work2
  }
  matched: {
    if (arrival !== null) {
      if (arrival.status === statusDone && arrival.code === exitOk) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '52:7'), { role: stopped }),
            '52:7',
          ),
        })
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '53:7'), {
              dangling: append(itemAt(work2.resources, r, '53:44').dangling, h),
            }),
            '53:7',
          ),
        })
        return work2
        break matched
      }
    }
    {
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '56:10'), { role: started }),
          '56:10',
        ),
      })
      break matched
    }
  }
  const activeOnTarget = !newerOnTarget && itemAt(work2.hosts, t, '58:46').online
  const failed: boolean = arrival !== null ? arrival.status !== statusPending : false
  if (failed) {
    work2 = activeOnTarget ? markActive(work2, r, t) : markMigrationFailed(work2, r)
    return work2
  }
  if (itemAt(work2.hosts, t, '67:6').online && size(historyOn(work2, r, t)) === 0) {
    return work2
  }
  if (activeOnTarget) {
    work2 = markActive(work2, r, t)
    if (itemAt(work2.hosts, h, '70:8').online) {
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '70:31'), { migration: Migration$({ source: h, target: t }) }),
          '70:31',
        ),
      })
    }
    return work2
  }
  work2 = newerOnSource ? work2 : markMigrationFailed(work2, r)
  return work2
}

/** Marks a resource as failed and unmigratable, so that it is recovered by a stop and a start. */
export function markMigrationFailed(work: SchedulerState, r: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '78:3'), { failed: true }), '78:3'),
  })
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '79:3'), { stops: true }), '79:3'),
  })
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '80:3'), { migratable: false }), '80:3'),
  })
  return work2
}

/**
 * Interprets a failed migrate_to or migrate_from on `h`. The resource counts as active on the other node too, if that is online
 * and has history for it, none of it newer.
 */
export function unpackFailedMigration(work: SchedulerState, r: number, h: number, o: OpHistoryEntry): SchedulerState {
  let work2: SchedulerState = work
  const onSource = o.task === taskMigrateTo
  const found = nodeNamed(work2, onSource ? o.target : o.source)
  if (found === null) {
    return work2
  }
  const other = found ?? 0
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '90:3'), { role: started }), '90:3'),
  })
  const history = historyOn(work2, r, other)
  const matching = first(
    new List<OpHistoryEntry>(
      history.items.filter(
        a => a.task === (onSource ? taskMigrateFrom : taskMigrateTo) &&
          a.source === o.source &&
          a.code === exitOk &&
          a.status === statusDone
      ),
    ),
  )
  const than = matching ?? o
  const at2: number = matching === null ? h : other
  const superseded = movedAfter(work2, r, other, than, at2) || stoppedAfter(work2, r, other, than, at2)
  if (size(history) !== 0 && !superseded) {
    work2 = itemAt(work2.hosts, other, '106:16').online ? markActive(work2, r, other) : work2
    return work2
  }
  if (onSource && !movedAfter(work2, r, h, o, h)) {
    work2 = alter(work2, {
      resources: replaceAt(
        work2.resources,
        r,
        alter(itemAt(work2.resources, r, '110:5'), {
          dangling: append(itemAt(work2.resources, r, '110:42').dangling, h),
        }),
        '110:5',
      ),
    })
  }
  return work2
}

/**
 * Records that a resource and its ancestors are active on a node. A primitive on a node in maintenance becomes unmanaged.
 */
export function markActive(work: SchedulerState, r: number, h: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      if (includes(itemAt(work2.resources, r, '116:11').active, h)) {
        return work2
      }
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '117:3'), {
            active: append(itemAt(work2.resources, r, '117:38').active, h),
          }),
          '117:3',
        ),
      })
      if (itemAt(work2.resources, r, '118:6').sort === 'Primitive' && itemAt(work2.hosts, h, '118:49').maintenance) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '119:5'), { managed: false }),
            '119:5',
          ),
        })
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '120:5'), { maintenance: true }),
            '120:5',
          ),
        })
      }
      const resource = itemAt(work2.resources, r, '122:18')
      if (!resource.managed) {
        work2 = addScore(work2, r, h, infinity, 'it is not managed, and runs there')
        let ancestor: number | null = resource.parent
        for (let turn = 0; ancestor !== null; turn++) {
          round(turn, 10, '126:5')
          const p = ancestor ?? 0
          work2 = alter(work2, {
            resources: replaceAt(
              work2.resources,
              p,
              alter(itemAt(work2.resources, p, '128:7'), {
                active: append(itemAt(work2.resources, p, '128:42').active, h),
              }),
              '128:7',
            ),
          })
          ancestor = itemAt(work2.resources, p, '129:19').parent
        }
        return work2
      }
      if (resource.sort === 'Primitive' && isMultiplyActive(work2, resource)) {
        work2 = applyMultipleActive(work2, r)
      }
      work2 = given(resource.parent, it => it !== null ? markActive(work2, it, h) : work2)
      return work2
    },
    '115:1',
  )
}

/** Whether a resource is active on several nodes. Unless it requires fencing, only clean online nodes count. */
export function isMultiplyActive(work: SchedulerState, resource: Resource): boolean {
  const counted = new List<number>(
    resource.active.items.filter(
      h => resource.needs === 'Fencing' ||
        itemAt(work.hosts, h, '147:43').online && !itemAt(work.hosts, h, '147:72').unclean
    ),
  )
  return size(counted) > 1
}

/**
 * Applies multiple-active=stop_only or block. actions/primitives.mu handles the values that restart the resource.
 */
export function applyMultipleActive(work: SchedulerState, r: number): SchedulerState {
  let work2: SchedulerState = work
  const policy = get(itemAt(work2.resources, r, '154:20').meta, 'multiple-active')
  matched: {
    if (policy !== null) {
      if (policy.text === 'stop_only') {
        work2 = banEverywhere(work2, r, 'it runs twice, and multiple-active says to stop')
        break matched
      }
    }
    if (policy !== null) {
      if (policy.text === 'block') {
        const affected = given(
          itemAt(work2.resources, r, '162:28').parent,
          it =>
            it !== null && (itemAt(work2.resources, it, '163:23').sort !== 'Clone' &&
              textValue(itemAt(work2.resources, it, '164:25').meta, 'multiple-active', '') === 'block')
              ? itemAt(work2.resources, it, '164:86').members
              : List.of<number>(r),
        )
        for (const m of affected.items) {
          work2 = alter(work2, {
            resources: replaceAt(
              work2.resources,
              m,
              alter(itemAt(work2.resources, m, '168:30'), { managed: false, blocked: true }),
              '168:9',
            ),
          })
        }
        break matched
      }
    }
    {
      // the resource is restarted when its actions are scheduled
      break matched
    }
  }
  return work2
}
