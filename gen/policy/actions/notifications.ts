// Written by `npm run gen` from spec/policy/actions/notifications.mu. Do not edit.

import { alter, concat, first, given, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, setOf } from '../../../src/core/value.ts'
import { ensureAction, findActions, latestAction, relate } from '../../policy/actions/actions.ts'
import { infinity } from '../../policy/scores.ts'
import {
  type ActionKey,
  type OrderingFlag,
  type SchedulerState,
  type Task,
  stopped,
  topOf,
} from '../../policy/state.ts'
import { cloneIn } from '../../policy/unpack/replicas.ts'

/**
 * Schedules clone notifications: instances are notified before and after any instance is started, stopped, promoted or demoted.
 * This implements the clone option `notify` ("Clone Notifications" in Pacemaker's manuals).
 */

const file = 'spec/policy/actions/notifications.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

const ActionKey$ = maker<ActionKey>('task', 'interval', 'about', 'moment')

const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$Implies = setOf<OrderingFlag>(['Implies'])

/** The key of a notification action. `moment` is pre, confirmed-pre, post or confirmed-post. */
export function notifyKey(task: Task, moment: string): ActionKey {
  return ActionKey$({
    task: moment === 'pre' || moment === 'post' ? 'Notify' : 'Notified',
    interval: 0,
    about: task,
    moment,
  })
}

/** The pseudo-action that marks the completion of a task, such as `Running` for `Start`. */
export function completionOf(task: Task): Task {
  if (task === 'Start') return 'Running'
  if (task === 'Stop') return 'Stopped'
  if (task === 'Promote') return 'Promoted'
  if (task === 'Demote') return 'Demoted'
  return task
}

/** Creates a notification pseudo-action, which is optional if the action `trigger` is. */
export function addNotifyPseudoAction(
  given2: SchedulerState,
  r: number,
  key: ActionKey,
  trigger: number,
): SchedulerState {
  const made = ensureAction(given2, r, key, null, itemAt(given2.actions, trigger, '29:48').optional)
  let work: SchedulerState = made.work
  const key2 = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key2, alter(itemAt(work.actions, key2, '31:3'), { pseudo: true }), '31:3'),
  })
  const key3 = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key3, alter(itemAt(work.actions, key3, '32:3'), { runnable: true }), '32:3'),
  })
  return work
}

export function findAction(work: SchedulerState, r: number, key: ActionKey): number | null {
  return first(findActions(work, r, key, null))
}

/**
 * Creates a task's notification pseudo-actions: pre and confirmed-pre before the action `begin`, post and confirmed-post after `end`.
 */
export function addNotifyPseudoActions(
  work: SchedulerState,
  r: number,
  task: Task,
  begin: number | null,
  end: number | null,
): SchedulerState {
  let work2: SchedulerState = work
  if (begin !== null) {
    work2 = addNotifyPseudoAction(
      addNotifyPseudoAction(work2, r, notifyKey(task, 'pre'), begin),
      r,
      notifyKey(task, 'confirmed-pre'),
      begin,
    )
    const pre = findAction(work2, r, notifyKey(task, 'pre')) ?? begin
    const confirmed = findAction(work2, r, notifyKey(task, 'confirmed-pre')) ?? begin
    work2 = relate(relate(work2, pre, confirmed, Bond$After), confirmed, begin, Bond$After)
  } else {}
  if (end !== null) {
    const endTask = itemAt(work2.actions, end, '52:19').task
    work2 = addNotifyPseudoAction(
      addNotifyPseudoAction(work2, r, notifyKey(endTask, 'post'), end),
      r,
      notifyKey(endTask, 'confirmed-post'),
      end,
    )
    const post = findAction(work2, r, notifyKey(endTask, 'post')) ?? end
    const confirmed2 = findAction(work2, r, notifyKey(endTask, 'confirmed-post')) ?? end
    for (const one of List.of<number>(post, confirmed2).items) {
      work2 = alter(work2, {
        actions: replaceAt(
          work2.actions,
          one,
          alter(itemAt(work2.actions, one, '62:7'), { priority: infinity }),
          '62:7',
        ),
      })
      work2 = alter(work2, {
        actions: replaceAt(
          work2.actions,
          one,
          alter(itemAt(work2.actions, one, '63:7'), { runnable: itemAt(work2.actions, end, '63:37').runnable }),
          '63:7',
        ),
      })
    }
    work2 = relate(relate(work2, end, post, Bond$Implies), post, confirmed2, Bond$Implies)
    const before2 = findAction(work2, r, notifyKey(task, 'confirmed-pre'))
    matched: {
      if (before2 !== null) {
        if (begin !== null) {
          work2 = relate(work2, before2, post, Bond$After)
          break matched
        }
      }
      {
        break matched
      }
    }
  } else {}
  return work2
}

/** Orders the confirmed-post notification of one task before the pre notification of the next. */
export function orderNotifications(work: SchedulerState, r: number, before2: Task, next: Task): SchedulerState {
  const a = findAction(work, r, notifyKey(completionOf(before2), 'confirmed-post'))
  if (a !== null) {
    const b = findAction(work, r, notifyKey(next, 'pre'))
    if (b !== null) return relate(work, a, b, Bond$After)
    return work
  }
  return work
}

/**
 * Notifies the clone's instances after fencing has implied the stop of `r`. The post pseudo-actions belong to `r`, not to the clone.
 */
export function notifyAfterFencing(given2: SchedulerState, r: number, fencing: number): SchedulerState {
  let work: SchedulerState = addNotifyPseudoActions(given2, r, 'Stop', null, fencing)
  for (const one of primitivesOf(work, topOf(work, r)).items) {
    work = notifyInstance(work, r, one, 'Stop', 'Fence')
  }
  return work
}

/** Schedules the notify actions of the instances of every clone with notify=true. */
export function scheduleNotifications(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  for (const top of work2.top.items) {
    const r = cloneIn(work2, top) ?? top
    if (itemAt(work2.resources, r, '99:8').sort === 'Clone' && itemAt(work2.resources, r, '99:47').notify) {
      for (const task of List.of<Task>('Start', 'Stop').items) {
        work2 = notifyClone(work2, r, task, task, completionOf(task))
      }
      if (itemAt(work2.resources, r, '103:10').promotable) {
        for (const task2 of List.of<Task>('Promote', 'Demote').items) {
          work2 = notifyClone(work2, r, task2, task2, completionOf(task2))
        }
      }
    }
  }
  return work2
}

/** The primitives within a resource. */
export function primitivesOf(work: SchedulerState, r: number): List<number> {
  return nested(
    () => {
      if (size(itemAt(work.resources, r, '114:6').members) === 0) {
        return List.of<number>(r)
      }
      let all: List<number> = List.of<number>()
      for (const m of itemAt(work.resources, r, '116:12').members.items) {
        all = concat(all, primitivesOf(work, m))
      }
      return all
    },
    '113:1',
  )
}

/** Whether a resource will perform a task. A stop on an unclean node counts although it is unrunnable. */
export function willPerform(work: SchedulerState, r: number, task: Task): boolean {
  return itemAt(work.acts, r, '122:15').items.some(a => isPerformed(work, a, task))
}

export function isPerformed(work: SchedulerState, a: number, task: Task): boolean {
  const action = itemAt(work.actions, a, '125:16')
  return action.task === task &&
    !action.optional &&
    given(
      action.host,
      it => it === null ? false : action.runnable || task === 'Stop' && itemAt(work.hosts, it, '131:56').unclean,
    )
}

/** Makes the notification pseudo-actions of a clone's `trigger` required or unrunnable if that action is. */
export function copyTriggerFlags(
  given2: SchedulerState,
  clone: number,
  trigger: Task,
  about: Task,
  moment: string,
): SchedulerState {
  let work: SchedulerState = given2
  const e = latestAction(given2, clone, trigger, null)
  if (e !== null) {
    for (const m of List.of<string>(moment, moment === 'pre' ? 'confirmed-pre' : 'confirmed-post').items) {
      const a = findAction(given2, clone, notifyKey(about, m))
      if (a !== null) {
        if (!itemAt(work.actions, e, '141:16').optional) {
          work = alter(work, {
            actions: replaceAt(
              work.actions,
              a,
              alter(itemAt(work.actions, a, '141:43'), { optional: false }),
              '141:43',
            ),
          })
        }
        if (!itemAt(work.actions, e, '142:16').runnable) {
          work = alter(work, {
            actions: replaceAt(
              work.actions,
              a,
              alter(itemAt(work.actions, a, '142:43'), { runnable: false }),
              '142:43',
            ),
          })
        }
      } else {}
    }
  } else {}
  return work
}

/** Schedules the notifications of one task of a clone. They are required if any instance performs the task. */
export function notifyClone(
  given2: SchedulerState,
  clone: number,
  task: Task,
  begin: Task | null,
  end: Task,
): SchedulerState {
  const all = primitivesOf(given2, clone)
  const anyInstanceActs = all.items.some(r => willPerform(given2, r, task))
  let work: SchedulerState = anyInstanceActs ? given2 : copyTriggerFlags(given2, clone, task, task, 'pre')
  work = copyTriggerFlags(work, clone, end, end, 'post')
  if (anyInstanceActs) {
    for (const key of List.of<ActionKey>(
      notifyKey(task, 'pre'),
      notifyKey(task, 'confirmed-pre'),
      notifyKey(end, 'post'),
      notifyKey(end, 'confirmed-post'),
    ).items) {
      const a = findAction(work, clone, key)
      if (a !== null) {
        work = alter(work, {
          actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '163:52'), { optional: false }), '163:52'),
        })
      } else {}
    }
  }
  if (anyInstanceActs || task === 'Stop') {
    for (const r2 of all.items) {
      work = notifyInstance(work, clone, r2, task, end)
    }
  }
  return work
}

/**
 * Schedules the notifications of one primitive: on its active nodes for stop and demote, and otherwise on its assigned node. An
 * instance that stops gets no post-stop notification.
 */
export function notifyInstance(work: SchedulerState, clone: number, r: number, task: Task, end: Task): SchedulerState {
  let work2: SchedulerState = work
  const resource = itemAt(work2.resources, r, '176:18')
  if (resource.role !== stopped && (task === 'Stop' || task === 'Demote')) {
    const stop = latestAction(work2, r, 'Stop', null)
    const stopIsImplied: boolean = stop !== null ? itemAt(work2.actions, stop, '180:18').pseudo : false
    const stays: boolean = stop !== null ? itemAt(work2.actions, stop, '184:18').optional : true
    for (const h of resource.active.items) {
      if (!(stopIsImplied && (itemAt(work2.hosts, h, '188:34').unclean || itemAt(work2.hosts, h, '188:59').renewed))) {
        work2 = addNotifyAction(work2, clone, r, h, task, notifyKey(task, 'pre'), notifyKey(task, 'confirmed-pre'))
        if (task === 'Demote' || stays) {
          work2 = addNotifyAction(work2, clone, r, h, task, notifyKey(end, 'post'), notifyKey(end, 'confirmed-post'))
        }
      }
    }
  }
  if (resource.next === stopped || task === 'Stop' || task === 'Demote') {
    return work2
  }
  work2 = given(resource.place, it => it === null ? work2 : notifyStartOrPromote(work2, clone, r, it, task, end))
  return work2
}

/**
 * Whether `r` is to start on a remote or guest node whose connection cannot start, so that it cannot be notified.
 */
export function blockedByConnection(work: SchedulerState, r: number, h: number): boolean {
  const c = itemAt(work.hosts, h, '204:76').connection
  if (c !== null) {
    if (latestAction(work, r, 'Start', null) !== null) {
      const a = latestAction(work, c, 'Start', null)
      if (a !== null) return !itemAt(work.actions, a, '206:20').runnable
      return false
    }
  }
  {
    return false
  }
}

/**
 * Schedules the notifications of a start or promotion. An instance that is itself starting gets no pre-start notification.
 */
export function notifyStartOrPromote(
  given2: SchedulerState,
  clone: number,
  r: number,
  h: number,
  task: Task,
  end: Task,
): SchedulerState {
  const alreadyStarted: boolean = given(
    latestAction(given2, r, 'Start', null),
    it => it !== null ? itemAt(given2.actions, it, '215:16').optional : true,
  )
  if (blockedByConnection(given2, r, h)) {
    return given2
  }
  const before2 = task !== 'Start' || alreadyStarted
    ? addNotifyAction(given2, clone, r, h, task, notifyKey(task, 'pre'), notifyKey(task, 'confirmed-pre'))
    : given2
  return addNotifyAction(before2, clone, r, h, task, notifyKey(end, 'post'), notifyKey(end, 'confirmed-post'))
}

/**
 * Schedules one notify action on `h`, between the pseudo-actions `triggerKey` and `confirmKey`. Recurring monitors wait for the
 * confirmation of a post notification.
 */
export function addNotifyAction(
  work: SchedulerState,
  clone: number,
  r: number,
  h: number,
  task: Task,
  triggerKey: ActionKey,
  confirmKey: ActionKey,
): SchedulerState {
  let work2: SchedulerState = work
  const a = findAction(work2, clone, triggerKey) ?? -1
  const b = findAction(work2, clone, confirmKey) ?? -1
  if (a < 0 || b < 0 || !itemAt(work2.hosts, h, '239:28').online) {
    return work2
  }
  if (itemAt(work2.actions, a, '240:6').runnable) {
    const made = ensureAction(
      work2,
      r,
      alter(triggerKey, { about: task }),
      h,
      itemAt(work2.actions, a, '241:93').optional,
    )
    work2 = relate(relate(made.work, a, made.action, Bond$After), made.action, b, Bond$After)
    if (itemAt(work2.actions, made.action, '243:8').occasion === null) {
      const key = made.action
      work2 = alter(work2, {
        actions: replaceAt(
          work2.actions,
          key,
          alter(itemAt(work2.actions, key, '244:7'), { occasion: triggerKey.about }),
          '244:7',
        ),
      })
    }
    if (triggerKey.moment === 'post') {
      const key2 = made.action
      work2 = alter(work2, {
        actions: replaceAt(
          work2.actions,
          key2,
          alter(itemAt(work2.actions, key2, '246:41'), { priority: infinity }),
          '246:41',
        ),
      })
    }
  }
  if (triggerKey.moment !== 'post') {
    return work2
  }
  for (const m of itemAt(work2.acts, r, '249:12').items) {
    if (itemAt(work2.actions, m, '250:8').key.interval > 0 && itemAt(work2.actions, m, '250:45').task !== 'Cancel') {
      work2 = relate(work2, b, m, Bond$After)
    }
  }
  return work2
}
