// Written by `npm run gen` from spec/policy/graph/action-updates.mu. Do not edit.

import { alter, append, concat, given, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, maker } from '../../../src/core/value.ts'
import { latestAction } from '../../policy/actions/actions.ts'
import { type Cause, CauseShape } from '../../policy/actions/causes.ts'
import { withThisColocations } from '../../policy/constraints/colocations.ts'
import { infinity } from '../../policy/scores.ts'
import { type Action, type SchedulerState, type Task, promoted, topOf } from '../../policy/state.ts'

/**
 * Changes the flags of an action, records the reason, and queues the action for graph/propagation.mu. This also implements a rule of
 * mandatory colocation: if the primary cannot be started or promoted, its dependents are blocked.
 */

const file = 'spec/policy/graph/action-updates.mu'
const { itemAt, nested, replaceAt, round } = partialOps(file)

/** A start or promotion that a colocation blocks. */
export type Blockage = Rec & { readonly action: number; readonly cause: Cause }

export const BlockageShape: RecordShape = {
  kind: 'record',
  name: 'Blockage',
  tag: false,
  fields: [{ name: 'action', shape: { kind: 'int' } }, { name: 'cause', shape: CauseShape }],
}

const ByRequired$ = maker<Cause>('kind', 'action')
const ByUnrunnable$ = maker<Cause>('kind', 'action')
const ByUnmigratable$ = maker<Cause>('kind', 'action')
const ByColocation$ = maker<Cause>('kind', 'resource')
const Blockage$ = maker<Blockage>('action', 'cause')

/**
 * The reason to record for `a`. An existing reason is kept, and none is added if both actions belong to one resource.
 */
export function reasonFor(work: SchedulerState, a: number, other: number, cause: Cause): Cause | null {
  const action = itemAt(work.actions, a, '12:16')
  return action.reason !== null || action.resource === itemAt(work.actions, other, '13:57').resource
    ? action.reason
    : cause
}

/** Replaces an action, and queues it to be revisited. */
export function replaceAction(work: SchedulerState, a: number, action: Action): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, { actions: replaceAt(work2.actions, a, action, '18:3') })
  work2 = alter(work2, { moved: append(work2.moved, a) })
  return work2
}

/** Makes `a` required because of the action `other`. */
export function makeRequired(work: SchedulerState, a: number, other: number): SchedulerState {
  if (!itemAt(work.actions, a, '24:10').optional) {
    return work
  }
  return replaceAction(
    work,
    a,
    alter(itemAt(work.actions, a, '28:5'), {
      optional: false,
      reason: reasonFor(work, a, other, ByRequired$({ kind: 'ByRequired', action: other })),
    }),
  )
}

/** Makes `a` unrunnable because of the action `other`. */
export function blockBy(work: SchedulerState, a: number, other: number): SchedulerState {
  return makeUnrunnable(work, a, reasonFor(work, a, other, ByUnrunnable$({ kind: 'ByUnrunnable', action: other })))
}

/** Makes `a` unrunnable, and blocks the colocated dependents of its resource. */
export function makeUnrunnable(work: SchedulerState, a: number, reason: Cause | null): SchedulerState {
  if (!itemAt(work.actions, a, '38:10').runnable) {
    return work
  }
  return blockDependents(
    replaceAction(work, a, alter(itemAt(work.actions, a, '39:49'), { runnable: false, reason })),
    a,
  )
}

/** Makes `a` unmigratable because of the action `other`. */
export function makeUnmigratable(work: SchedulerState, a: number, other: number): SchedulerState {
  if (!itemAt(work.actions, a, '44:10').migratable) {
    return work
  }
  return replaceAction(
    work,
    a,
    alter(itemAt(work.actions, a, '48:5'), {
      migratable: false,
      reason: reasonFor(work, a, other, ByUnmigratable$({ kind: 'ByUnmigratable', action: other })),
    }),
  )
}

/** If `a` is an unrunnable start or promotion, blocks the mandatory dependents of its outermost resource. */
export function blockDependents(given2: SchedulerState, a: number): SchedulerState {
  return blockEach(given2, blockagesBy(given2, a))
}

/** Blocks these actions and their dependents, depth first. A chain of colocations can be too long for recursion. */
export function blockEach(work: SchedulerState, blockages: List<Blockage>): SchedulerState {
  let work2: SchedulerState = work
  let due: List<Blockage> = blockages
  const limit = size(work2.actions)
  for (let turn = 0; size(due) !== 0; turn++) {
    round(turn, limit, '61:3')
    const next = itemAt(due, 0, '62:16')
    const action = itemAt(work2.actions, next.action, '63:18')
    work2 = replaceAction(work2, next.action, alter(action, { runnable: false, reason: action.reason ?? next.cause }))
    due = concat(
      blockagesBy(work2, next.action),
      new List<Blockage>(due.items.filter(one => one.action !== next.action)),
    )
  }
  return work2
}

/** The runnable actions that `a` blocks directly. */
export function blockagesBy(work: SchedulerState, a: number): List<Blockage> {
  const action = itemAt(work.actions, a, '71:16')
  const task = action.task
  if (action.runnable || task !== 'Start' && task !== 'Promote' || action.resource === null) {
    return List.of<Blockage>()
  }
  const r = action.resource ?? 0
  return blockagesBelow(
    work,
    itemAt(work.resources, r, '75:31').bundle ?? topOf(work, r),
    task,
    ByColocation$({ kind: 'ByColocation', resource: r }),
  )
}

/** Those of the mandatory dependents of `top`, provided that the task is unrunnable for all its members. */
export function blockagesBelow(work: SchedulerState, top: number, task: Task, cause: Cause): List<Blockage> {
  const possible = itemAt(work.resources, top, '81:17').members.items.some(
    m => given(latestAction(work, m, task, null), it => it !== null ? itemAt(work.actions, it, '83:24').runnable : true)
  )
  if (possible) {
    return List.of<Blockage>()
  }
  let blocked: List<Blockage> = List.of<Blockage>()
  for (const i of withThisColocations(work, top).items) {
    const c = itemAt(work.colocations, i, '89:13')
    if (c.score >= infinity && (task === 'Start' || c.primaryRole === promoted)) {
      blocked = concat(
        blocked,
        blockagesOf(work, c.dependent, c.dependentRole === promoted ? 'Promote' : 'Start', cause),
      )
    }
  }
  return blocked
}

/** The runnable actions with this task, of a resource and all its members. */
export function blockagesOf(work: SchedulerState, r: number, task: Task, cause: Cause): List<Blockage> {
  return nested(
    () => {
      let all: List<Blockage> = new List<Blockage>(
        itemAt(work.acts, r, '101:14').items.filter(
          a => itemAt(work.actions, a, '102:11').task === task && itemAt(work.actions, a, '102:44').runnable
        ).map(a => Blockage$({ action: a, cause })),
      )
      for (const m of itemAt(work.resources, r, '104:12').members.items) {
        all = concat(all, blockagesOf(work, m, task, cause))
      }
      return all
    },
    '98:1',
  )
}
