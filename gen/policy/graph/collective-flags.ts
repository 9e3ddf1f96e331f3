// Written by `npm run gen` from spec/policy/graph/collective-flags.mu. Do not edit.

import { alter, given, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, maker } from '../../../src/core/value.ts'
import { latestAction } from '../../policy/actions/actions.ts'
import { makeRequired } from '../../policy/graph/action-updates.ts'
import { type SchedulerState, SchedulerStateShape, type Task } from '../../policy/state.ts'
import { cloneIn, containers } from '../../policy/unpack/replicas.ts'

/**
 * Computes the effective flags of a pseudo-action of a group, clone or bundle from the actions of its members. Orderings use
 * these flags: as in Pacemaker, a group has started only if all its members can start, and a clone if any instance can.
 */

const file = 'spec/policy/graph/collective-flags.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

export type ActionFlags = Rec & { readonly optional: boolean; readonly runnable: boolean; readonly migratable: boolean }

/** Effective flags, with the scheduler state, because computing them may update the pseudo-action. */
export type FlagsResult = Rec & { readonly work: SchedulerState; readonly flags: ActionFlags }

export const ActionFlagsShape: RecordShape = {
  kind: 'record',
  name: 'Flags',
  source: 'ActionFlags',
  tag: false,
  fields: [
    { name: 'optional', shape: { kind: 'bool' } },
    { name: 'runnable', shape: { kind: 'bool' } },
    { name: 'migratable', shape: { kind: 'bool' } },
  ],
}

export const FlagsResultShape: RecordShape = {
  kind: 'record',
  name: 'Seen',
  source: 'FlagsResult',
  tag: false,
  fields: [{ name: 'work', shape: SchedulerStateShape }, { name: 'flags', shape: ActionFlagsShape }],
}

const ActionFlags$ = maker<ActionFlags>('optional', 'runnable', 'migratable')
const FlagsResult$ = maker<FlagsResult>('work', 'flags')

/** The task whose completion a pseudo-action marks, such as `Start` for `Running`. */
export function taskCompletedBy(task: Task): Task {
  if (task === 'Running') return 'Start'
  if (task === 'Stopped') return 'Stop'
  if (task === 'Promoted') return 'Promote'
  if (task === 'Demoted') return 'Demote'
  return task
}

/** The task of member `r` that corresponds to a task of its parent. */
export function ownTask(work: SchedulerState, r: number, task: Task): Task {
  return size(itemAt(work.resources, r, '24:6').members) === 0 ? taskCompletedBy(task) : task
}

/** The flags stored in the action itself. */
export function storedFlags(work: SchedulerState, a: number): ActionFlags {
  const action = itemAt(work.actions, a, '28:16')
  return ActionFlags$({ optional: action.optional, runnable: action.runnable, migratable: action.migratable })
}

/** The effective flags of an action, on one node or, with None, on any. */
export function effectiveFlags(work: SchedulerState, a: number, node: number | null): FlagsResult {
  return nested(
    () => {
      const r = itemAt(work.actions, a, '33:82').resource
      if (r === null) return FlagsResult$({ work, flags: storedFlags(work, a) })
      const it = itemAt(work.resources, r, '35:20').sort
      if (it === 'Primitive') return FlagsResult$({ work, flags: storedFlags(work, a) })
      if (it === 'Group') return groupFlags(work, a, r, node)
      if (it === 'Clone') return cloneFlags(work, a, itemAt(work.resources, r, '38:34').members, node)
      return cloneFlags(work, a, performingInstances(work, a, r), node)
    },
    '33:1',
  )
}

/**
 * A group's action is required if any member's is. It is unrunnable if a member lacks the action (except a stop or demote), or
 * if it marks completion and a member's action is unrunnable. An action that becomes required is queued, so that the group's clone
 * follows it.
 */
export function groupFlags(given2: SchedulerState, a: number, r: number, node: number | null): FlagsResult {
  let work: SchedulerState = given2
  const task = itemAt(work.actions, a, '48:14').task
  let flags: ActionFlags = ActionFlags$({ optional: true, runnable: true, migratable: false })
  for (const m of itemAt(work.resources, r, '50:12').members.items) {
    const own = ownTask(work, m, task)
    const b = latestAction(work, m, own, node)
    if (b !== null) {
      const action = itemAt(work.actions, b, '54:22')
      if (!action.optional) {
        flags = alter(flags, { optional: false })
        work = makeRequired(work, a, a)
      }
      if (own !== task && flags.runnable && !action.runnable) {
        flags = alter(flags, { runnable: false })
        if (itemAt(work.actions, a, '61:14').runnable) {
          work = alter(work, {
            actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '61:41'), { runnable: false }), '61:41'),
          })
        }
      }
    } else {
      if (own !== 'Stop' && own !== 'Demote') {
        flags = alter(flags, { runnable: false })
      }
    }
  }
  return FlagsResult$({ work, flags })
}

/**
 * The instances that perform a bundle's action: the containers for start and stop, and otherwise the inner clone's instances.
 */
export function performingInstances(work: SchedulerState, a: number, bundle: number): List<number> {
  const task = taskCompletedBy(itemAt(work.actions, a, '74:30').task)
  const clone = cloneIn(work, bundle)
  if (clone !== null) {
    if (task !== 'Start' && task !== 'Stop') {
      return itemAt(work.resources, clone, '76:57').members
    }
  }
  {
    return containers(work, bundle)
  }
}

/** A clone's action is required if any instance's is, and runnable if any instance's is. */
export function cloneFlags(given2: SchedulerState, a: number, members: List<number>, node: number | null): FlagsResult {
  return nested(
    () => {
      let work: SchedulerState = given2
      const action = itemAt(work.actions, a, '84:16')
      const task = ownTask(work, itemAt(members, 0, '85:28'), action.key.about ?? action.task)
      let anyRunnable: boolean = false as boolean
      let optional: boolean = true as boolean
      for (const i of members.items) {
        const at2: number | null = (size(itemAt(work.resources, i, '89:17').members) === 0
          ? node
          : null) as number | null
        const b = latestAction(work, i, task, at2)
        if (b !== null) {
          const effective = effectiveFlags(work, b, node)
          work = effective.work
          if (!effective.flags.optional) {
            optional = false as boolean
            if (itemAt(work.actions, a, '95:12').optional) {
              work = alter(work, {
                actions: replaceAt(
                  work.actions,
                  a,
                  alter(itemAt(work.actions, a, '95:39'), { optional: false }),
                  '95:39',
                ),
              })
            }
          }
          anyRunnable = anyRunnable || effective.flags.runnable
          if (anyRunnable && !optional && itemAt(work.resources, i, '99:43').sort === 'Primitive') {
            return FlagsResult$({ work, flags: ActionFlags$({ optional: false, runnable: true, migratable: false }) })
          }
        } else {}
      }
      if (!anyRunnable && node === null && itemAt(work.actions, a, '104:43').runnable) {
        work = alter(work, {
          actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '105:5'), { runnable: false }), '105:5'),
        })
      }
      return FlagsResult$({ work, flags: ActionFlags$({ optional, runnable: anyRunnable, migratable: false }) })
    },
    '82:1',
  )
}

/**
 * The flags of an action as an ordering sees them on `node`. A clone's action is runnable if it is runnable on any node.
 */
export function flagsForOrdering(work: SchedulerState, a: number, node: number | null): FlagsResult {
  const all = effectiveFlags(work, a, null)
  const clone: boolean = given(
    itemAt(work.actions, a, '113:21').resource,
    it =>
      it !== null
        ? itemAt(work.resources, it, '114:16').sort === 'Clone' ||
            itemAt(work.resources, it, '114:54').sort === 'Bundle'
        : false,
  )
  if (node === null || !clone) {
    return all
  }
  const here = effectiveFlags(all.work, a, node)
  return FlagsResult$({
    work: here.work,
    flags: alter(here.flags, { runnable: here.flags.runnable || all.flags.runnable }),
  })
}
