// Written by `npm run gen` from spec/policy/actions/recurring.mu. Do not edit.

import { alter, first, given, indices, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, setOf } from '../../../src/core/value.ts'
import { addOrdering, ensureAction, findActions, monitorKey, relate, taskKey } from '../../policy/actions/actions.ts'
import type { Operation } from '../../policy/cib.ts'
import { taskMonitor } from '../../policy/ocf.ts'
import {
  type OrderingEnd,
  type OrderingFlag,
  type SchedulerState,
  type Task,
  promoted,
  started,
  stopped,
  unknown_,
  unpromoted,
} from '../../policy/state.ts'
import { boolValue } from '../../policy/values.ts'

/**
 * Schedules and cancels the recurring monitors of a primitive. This implements "Monitoring Resources for Failure" in Pacemaker
 * Explained, with the operation options `role` (including role=Stopped) and `enabled`.
 */

const file = 'spec/policy/actions/recurring.mu'
const { itemAt, replaceAt } = partialOps(file)

const ByKey$ = maker<OrderingEnd>('kind', 'resource', 'key')
const OneAction$ = maker<OrderingEnd>('kind', 'action')

const Bond$Implies$Blocks = setOf<OrderingFlag>(['Implies', 'Blocks'])
const Bond$After$Blocks = setOf<OrderingFlag>(['After', 'Blocks'])
const Bond$Blocks = setOf<OrderingFlag>(['Blocks'])

export function enabled(o: Operation): boolean {
  return boolValue(o.values, 'enabled', true)
}

/**
 * The enabled recurring monitors of a resource. Two with the same interval are a configuration error, and neither runs.
 */
export function configuredMonitors(work: SchedulerState, r: number): List<Operation> {
  const all = new List<Operation>(
    itemAt(work.resources, r, '14:25').operations.items.filter(o => o.name === taskMonitor && o.interval > 0),
  )
  return new List<Operation>(
    all.items.filter(
      o2 => enabled(o2) && size(new List<Operation>(all.items.filter(p => p.interval === o2.interval))) === 1
    ),
  )
}

/** Turns the action of a recurring monitor on a node into a required cancellation. */
export function cancelMonitor(given2: SchedulerState, r: number, interval: number, h: number): SchedulerState {
  const made = ensureAction(given2, r, monitorKey(interval), h, false)
  let work: SchedulerState = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '22:3'), { task: 'Cancel' }), '22:3'),
  })
  return work
}

/** The action that `cancelMonitor` created. */
export function cancellationOf(work: SchedulerState, r: number, interval: number, h: number): number {
  return first(findActions(work, r, monitorKey(interval), h)) ?? 0
}

/** Schedules the monitors of a resource, unless it is blocked or in maintenance. */
export function scheduleMonitors(work: SchedulerState, r: number): SchedulerState {
  let work2: SchedulerState = work
  const resource = itemAt(work2.resources, r, '32:18')
  const inMaintenance: boolean = given(
    resource.place,
    it => it !== null ? itemAt(work2.hosts, it, '34:16').maintenance : false,
  )
  if (resource.blocked || resource.maintenance) {
    return work2
  }
  const runs = resource.place !== null && !inMaintenance && (resource.next !== stopped || !resource.managed)
  if (runs && resource.role > resource.next) {
    work2 = ensureAction(work2, r, taskKey('Start'), resource.place, true).work
  }
  for (const o of configuredMonitors(work2, r).items) {
    if (runs) {
      work2 = scheduleActiveMonitor(work2, r, o, resource.place ?? 0)
    }
    if (o.role === stopped && resource.unique) {
      work2 = scheduleStoppedMonitors(work2, r, o)
    }
  }
  return work2
}

/**
 * Schedules a monitor on the assigned node, or cancels it if it is running for the wrong role. A monitor without a role runs in
 * every role but Promoted. One that is already running (`known`, since reading the history created its action) is optional.
 */
export function scheduleActiveMonitor(given2: SchedulerState, r: number, o: Operation, h: number): SchedulerState {
  if (o.role === stopped) {
    return given2
  }
  const started = ensureAction(given2, r, taskKey('Start'), h, true)
  let work: SchedulerState = started.work
  const start = started.action
  const known = findActions(work, r, monitorKey(o.interval), h)
  const optional = itemAt(work.actions, start, '58:18').optional &&
    size(known) !== 0 &&
    !known.items.some(a => itemAt(work.actions, a, '58:82').anew)
  const resource = itemAt(work.resources, r, '59:18')
  const fits: boolean = (o.role === unknown_ ? resource.next !== promoted : resource.next === o.role) as boolean
  if (!fits) {
    return optional ? cancelBeforeRoleChange(work, r, o, h) : work
  }
  const made = ensureAction(work, r, monitorKey(o.interval), h, optional)
  work = made.work
  const node = itemAt(work.hosts, h, '64:14')
  if (!itemAt(work.actions, start, '65:10').runnable || !node.online || node.unclean) {
    const key = made.action
    work = alter(work, {
      actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '66:5'), { runnable: false }), '66:5'),
    })
  }
  if (!resource.managed) {
    return work
  }
  work = addOrdering(
    work,
    ByKey$({ kind: 'Any', resource: r, key: taskKey('Start') }),
    OneAction$({ kind: 'Done', action: made.action }),
    Bond$Implies$Blocks,
  )
  for (const a2 of findActions(work, r, taskKey('Reload'), null).items) {
    work = addOrdering(
      work,
      OneAction$({ kind: 'Done', action: a2 }),
      OneAction$({ kind: 'Done', action: made.action }),
      Bond$Implies$Blocks,
    )
  }
  if (resource.next === promoted) {
    return addOrdering(
      work,
      ByKey$({ kind: 'Any', resource: r, key: taskKey('Promote') }),
      OneAction$({ kind: 'Done', action: made.action }),
      Bond$After$Blocks,
    )
  }
  return resource.role === promoted
    ? addOrdering(
        work,
        ByKey$({ kind: 'Any', resource: r, key: taskKey('Demote') }),
        OneAction$({ kind: 'Done', action: made.action }),
        Bond$After$Blocks,
      )
    : work
}

/** Cancels a monitor before the action that changes the role. */
export function cancelBeforeRoleChange(given2: SchedulerState, r: number, o: Operation, h: number): SchedulerState {
  const work = cancelMonitor(given2, r, o.interval, h)
  const a = cancellationOf(work, r, o.interval, h)
  const resource = itemAt(work.resources, r, '96:18')
  const before2: Task | null = (resource.role === promoted
    ? 'Demote'
    : resource.role !== started && resource.role !== unpromoted
        ? null
        : resource.next === promoted ? 'Promote' : resource.next === stopped ? 'Stop' : null) as Task | null
  if (before2 !== null) return addOrdering(
    work,
    OneAction$({ kind: 'Done', action: a }),
    ByKey$({ kind: 'Any', resource: r, key: taskKey(before2) }),
    Bond$Blocks,
  )
  return work
}

/** Schedules a role=Stopped monitor on every node but the assigned one, where it is cancelled. */
export function scheduleStoppedMonitors(work: SchedulerState, r: number, o: Operation): SchedulerState {
  let work2: SchedulerState = work
  for (const h of indices(work2.hosts).items) {
    const known = findActions(work2, r, monitorKey(o.interval), h)
    if (itemAt(work2.resources, r, '113:8').place === h) {
      if (size(known) !== 0) {
        work2 = cancelMonitor(work2, r, o.interval, h)
        if (itemAt(work2.resources, r, '116:12').next === started ||
          itemAt(work2.resources, r, '116:53').next === unpromoted) {
          work2 = addOrdering(
            work2,
            OneAction$({ kind: 'Done', action: cancellationOf(work2, r, o.interval, h) }),
            ByKey$({ kind: 'Any', resource: r, key: taskKey('Start') }),
            Bond$Blocks,
          )
        }
      }
    } else {
      const made = ensureAction(work2, r, monitorKey(o.interval), h, size(known) !== 0)
      work2 = orderMonitorAfterStop(made.work, r, made.action, h)
    }
  }
  return work2
}

/** Orders a role=Stopped monitor after the probe and the stop on its node. */
export function orderMonitorAfterStop(work: SchedulerState, r: number, a: number, h: number): SchedulerState {
  let work2: SchedulerState = work
  const managed = itemAt(work2.resources, r, '134:17').managed
  if (managed) {
    for (const p of findActions(work2, r, taskKey('Monitor'), h).items) {
      work2 = relate(work2, p, a, Bond$Blocks)
    }
  }
  for (const s of findActions(work2, r, taskKey('Stop'), h).items) {
    const stop = itemAt(work2.actions, s, '141:16')
    if (!stop.optional && !managed) {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '142:44'), { optional: true }), '142:44'),
      })
    }
    if (!stop.runnable) {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '143:28'), { runnable: false }), '143:28'),
      })
    }
    if (managed) {
      work2 = addOrdering(
        work2,
        OneAction$({ kind: 'Done', action: s }),
        OneAction$({ kind: 'Done', action: a }),
        Bond$Implies$Blocks,
      )
    }
  }
  if (!itemAt(work2.hosts, h, '148:10').online || itemAt(work2.hosts, h, '148:34').unclean) {
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '148:58'), { runnable: false }), '148:58'),
    })
  }
  return work2
}
