// Written by `npm run gen` from spec/policy/actions/collectives.mu. Do not edit.

import { alter, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, maker } from '../../../src/core/value.ts'
import { ensurePseudoAction } from '../../policy/actions/actions.ts'
import { addNotifyPseudoActions, orderNotifications } from '../../policy/actions/notifications.ts'
import { schedulePrimitive } from '../../policy/actions/primitives.ts'
import { infinity } from '../../policy/scores.ts'
import type { Action, SchedulerState, Task } from '../../policy/state.ts'
import { cloneIn, instancesIn } from '../../policy/unpack/replicas.ts'

/**
 * Schedules the actions of all resources after assignment. Primitives get theirs from actions/primitives.mu. Groups, clones and
 * bundles get the pseudo-actions by which Pacemaker orders them as a whole: start, running, stop, stopped, and the same for
 * promote and demote.
 */

const file = 'spec/policy/actions/collectives.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

/** A summary of the required actions of a collective's instances. `runs` means that one is currently active. */
export type ActionSummary = Rec & {
  readonly starts: boolean
  readonly stops: boolean
  readonly restarts: boolean
  readonly runs: boolean
  readonly promotes: boolean
  readonly demotes: boolean
}

export const ActionSummaryShape: RecordShape = {
  kind: 'record',
  name: 'Doings',
  source: 'ActionSummary',
  tag: false,
  fields: [
    { name: 'starts', shape: { kind: 'bool' } },
    { name: 'stops', shape: { kind: 'bool' } },
    { name: 'restarts', shape: { kind: 'bool' } },
    { name: 'runs', shape: { kind: 'bool' } },
    { name: 'promotes', shape: { kind: 'bool' } },
    { name: 'demotes', shape: { kind: 'bool' } },
  ],
}

const ActionSummary$ = maker<ActionSummary>('starts', 'stops', 'restarts', 'runs', 'promotes', 'demotes')

export function scheduleActions(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  for (const r of work2.top.items) {
    work2 = scheduleResource(work2, r)
  }
  return work2
}

export function scheduleResource(work: SchedulerState, r: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      const resource = itemAt(work2.resources, r, '17:18')
      if (resource.sort === 'Primitive') {
        work2 = schedulePrimitive(work2, r)
        return work2
      }
      if (resource.sort === 'Bundle') {
        work2 = scheduleBundle(work2, r)
        return work2
      }
      for (const m of resource.members.items) {
        work2 = scheduleResource(work2, m)
      }
      work2 = resource.sort === 'Group' ? scheduleGroup(work2, r) : scheduleClone(work2, r)
      return work2
    },
    '16:1',
  )
}

export function scheduleGroup(work: SchedulerState, r: number): SchedulerState {
  let work2: SchedulerState = work
  for (const task of List.of<Task>('Start', 'Running', 'Stop', 'Stopped').items) {
    work2 = ensurePseudoAction(work2, r, task, true, true).work
  }
  if (itemAt(work2.resources, r, '34:6').promotable) {
    for (const task2 of List.of<Task>('Demote', 'Demoted', 'Promote', 'Promoted').items) {
      work2 = ensurePseudoAction(work2, r, task2, true, true).work
    }
  }
  return work2
}

export function scheduleBundle(work: SchedulerState, r: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      for (const p of itemAt(work2.resources, r, '42:12').replicas.items) {
        for (const part of List.of<number | null>(p.address, p.container, p.connection).items) {
          if (part !== null) {
            work2 = scheduleResource(work2, part)
          } else {}
        }
      }
      work2 = scheduleClone(work2, r)
      const c = cloneIn(work2, r)
      if (c !== null) {
        work2 = scheduleResource(work2, c)
        if (itemAt(work2.resources, c, '50:8').promotable) {
          for (const task of List.of<Task>('Promote', 'Promoted', 'Demote', 'Demoted').items) {
            const made = ensurePseudoAction(work2, r, task, true, true)
            work2 = made.work
            if (task === 'Promoted' || task === 'Demoted') {
              const key = made.action
              work2 = alter(work2, {
                actions: replaceAt(
                  work2.actions,
                  key,
                  alter(itemAt(work2.actions, key, '54:50'), { priority: infinity }),
                  '54:50',
                ),
              })
            }
          }
        }
      } else {}
      return work2
    },
    '41:1',
  )
}

export function actionSummary(work: SchedulerState, r: number): ActionSummary {
  return nested(
    () => {
      if (size(itemAt(work.resources, r, '71:6').members) === 0) {
        return primitiveSummary(work, r)
      }
      const all = new List<ActionSummary>(instancesIn(work, r).items.map(m => actionSummary(work, m)))
      return ActionSummary$({
        starts: all.items.some(d => d.starts),
        stops: all.items.some(d2 => d2.stops),
        restarts: all.items.some(d3 => d3.restarts),
        runs: all.items.some(d4 => d4.runs),
        promotes: all.items.some(d5 => d5.promotes),
        demotes: all.items.some(d6 => d6.demotes),
      })
    },
    '70:1',
  )
}

export function primitiveSummary(work: SchedulerState, r: number): ActionSummary {
  const needed = new List<Action>(
    itemAt(work.acts, r, '84:42').items.filter(a => !itemAt(work.actions, a, '84:76').optional).map(
      a => itemAt(work.actions, a, '84:17')
    ),
  )
  const starts = needed.items.some(a2 => a2.task === 'Start' && a2.runnable)
  const stops = needed.items.some(a3 => a3.task === 'Stop' && (a3.runnable || a3.pseudo))
  return ActionSummary$({
    starts,
    stops,
    restarts: starts && stops,
    runs: size(itemAt(work.resources, r, '91:11').active) !== 0,
    promotes: needed.items.some(a4 => a4.task === 'Promote'),
    demotes: needed.items.some(a5 => a5.task === 'Demote'),
  })
}

/**
 * Creates the start and stop pseudo-actions of a clone or bundle, required if an instance starts or stops, and their
 * notifications. The stop is migratable unless an instance restarts.
 */
export function scheduleClone(given2: SchedulerState, r: number): SchedulerState {
  const d = actionSummary(given2, r)
  const start = ensurePseudoAction(given2, r, 'Start', !d.starts, true)
  const started = ensurePseudoAction(start.work, r, 'Running', !d.starts, d.runs || d.starts)
  const stop = ensurePseudoAction(started.work, r, 'Stop', !d.stops, true)
  const stopped = ensurePseudoAction(stop.work, r, 'Stopped', !d.stops, true)
  let work: SchedulerState = stopped.work
  const key = started.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '106:3'), { priority: infinity }), '106:3'),
  })
  const key2 = stopped.action
  work = alter(work, {
    actions: replaceAt(work.actions, key2, alter(itemAt(work.actions, key2, '107:3'), { priority: infinity }), '107:3'),
  })
  if (!d.restarts) {
    const key3 = stop.action
    work = alter(work, {
      actions: replaceAt(
        work.actions,
        key3,
        alter(itemAt(work.actions, key3, '108:23'), { migratable: true }),
        '108:23',
      ),
    })
  }
  const notify = itemAt(work.resources, r, '109:16').notify && itemAt(work.resources, r, '109:45').sort === 'Clone'
  if (notify) {
    work = addNotifyPseudoActions(work, r, 'Start', start.action, started.action)
    work = addNotifyPseudoActions(work, r, 'Stop', stop.action, stopped.action)
    work = orderNotifications(work, r, 'Stop', 'Start')
  }
  return itemAt(work.resources, r, '115:13').promotable ? schedulePromotable(work, r, d) : work
}

/** Creates the promote and demote pseudo-actions and their notifications, and resets the instances' priorities. */
export function schedulePromotable(given2: SchedulerState, r: number, d: ActionSummary): SchedulerState {
  const promote = ensurePseudoAction(given2, r, 'Promote', !d.promotes, true)
  const promoted = ensurePseudoAction(promote.work, r, 'Promoted', !d.promotes, true)
  const demote = ensurePseudoAction(promoted.work, r, 'Demote', !d.demotes, true)
  const demoted = ensurePseudoAction(demote.work, r, 'Demoted', !d.demotes, true)
  let work: SchedulerState = demoted.work
  const key = promoted.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '125:3'), { priority: infinity }), '125:3'),
  })
  const key2 = demoted.action
  work = alter(work, {
    actions: replaceAt(work.actions, key2, alter(itemAt(work.actions, key2, '126:3'), { priority: infinity }), '126:3'),
  })
  for (const i of itemAt(work.resources, r, '127:12').members.items) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        i,
        alter(itemAt(work.resources, i, '127:40'), { priority: itemAt(work.resources, r, '127:70').priority }),
        '127:40',
      ),
    })
  }
  if (!itemAt(work.resources, r, '128:10').notify) {
    return work
  }
  work = addNotifyPseudoActions(work, r, 'Promote', promote.action, promoted.action)
  work = addNotifyPseudoActions(work, r, 'Demote', demote.action, demoted.action)
  for (const before2 of List.of<Task>('Stop', 'Start', 'Demote').items) {
    work = orderNotifications(work, r, before2, 'Promote')
  }
  work = orderNotifications(work, r, 'Demote', 'Start')
  return orderNotifications(work, r, 'Demote', 'Stop')
}
