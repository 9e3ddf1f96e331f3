// Written by `npm run gen` from spec/policy/graph/action-updates.mu. Do not edit.

import { alter, append, given } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { maker } from '../../../src/core/value.ts'
import { latestAction } from '../../policy/actions/actions.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import { withThisColocations } from '../../policy/constraints/colocations.ts'
import { infinity } from '../../policy/scores.ts'
import { type Action, type Task, type Work_, promoted, topOf } from '../../policy/state.ts'

/**
 * Changes the flags of an action, records the reason, and queues the action for graph/propagation.mu. This also implements a rule of
 * mandatory colocation: if the primary cannot be started or promoted, its dependents are blocked.
 */

const file = 'spec/policy/graph/action-updates.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

const ByRequired$ = maker<Cause>('kind', 'action')
const ByUnrunnable$ = maker<Cause>('kind', 'action')
const ByUnmigratable$ = maker<Cause>('kind', 'action')
const ByColocation$ = maker<Cause>('kind', 'resource')

/**
 * The reason to record for `a`. An existing reason is kept, and none is added if both actions belong to one resource.
 * (spec/policy/graph/action-updates.mu:11)
 */
export function reasonFor(work: Work_, a: number, other: number, cause: Cause): Cause | null {
  const action = itemAt(work.actions, a, '12:16')
  return action.reason !== null || action.resource === itemAt(work.actions, other, '13:57').resource
    ? action.reason
    : cause
}

/** Replaces an action, and queues it to be revisited. (spec/policy/graph/action-updates.mu:17) */
export function replaceAction(work: Work_, a: number, action: Action): Work_ {
  let work2: Work_ = work
  work2 = alter(work2, { actions: replaceAt(work2.actions, a, action, '18:3') })
  work2 = alter(work2, { moved: append(work2.moved, a) })
  return work2
}

/** Makes `a` required because of the action `other`. (spec/policy/graph/action-updates.mu:23) */
export function makeRequired(work: Work_, a: number, other: number): Work_ {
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

/** Makes `a` unrunnable because of the action `other`. (spec/policy/graph/action-updates.mu:33) */
export function blockBy(work: Work_, a: number, other: number): Work_ {
  return makeUnrunnable(work, a, reasonFor(work, a, other, ByUnrunnable$({ kind: 'ByUnrunnable', action: other })))
}

/**
 * Makes `a` unrunnable, and blocks the colocated dependents of its resource.
 * (spec/policy/graph/action-updates.mu:37)
 */
export function makeUnrunnable(work: Work_, a: number, reason: Cause | null): Work_ {
  return nested(
    () => {
      if (!itemAt(work.actions, a, '38:10').runnable) {
        return work
      }
      return blockDependents(
        replaceAction(work, a, alter(itemAt(work.actions, a, '39:49'), { runnable: false, reason })),
        a,
      )
    },
    '37:1',
  )
}

/** Makes `a` unmigratable because of the action `other`. (spec/policy/graph/action-updates.mu:43) */
export function makeUnmigratable(work: Work_, a: number, other: number): Work_ {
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

/**
 * If `a` is an unrunnable start or promotion, blocks the mandatory dependents of its outermost resource.
 * (spec/policy/graph/action-updates.mu:53)
 */
export function blockDependents(given2: Work_, a: number): Work_ {
  return nested(
    () => {
      const action = itemAt(given2.actions, a, '54:16')
      const task = action.task
      if (action.runnable || task !== 'Start' && task !== 'Promote') {
        return given2
      }
      const r = action.resource
      if (r === null) return given2
      return blockDependentsOf(
        given2,
        itemAt(given2.resources, r, '59:41').bundle ?? topOf(given2, r),
        task,
        ByColocation$({ kind: 'ByColocation', resource: r }),
      )
    },
    '53:1',
  )
}

/**
 * Blocks the mandatory dependents of `top`, provided that the task is unrunnable for all its members.
 * (spec/policy/graph/action-updates.mu:64)
 */
export function blockDependentsOf(work: Work_, top: number, task: Task, cause: Cause): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      const possible = itemAt(work2.resources, top, '66:17').members.items.some(
        m => given(
          latestAction(work2, m, task, null),
          it => it !== null ? itemAt(work2.actions, it, '68:20').runnable : true,
        )
      )
      if (possible) {
        return work2
      }
      for (const i of withThisColocations(work2, top).items) {
        const c = itemAt(work2.colocations, i, '73:13')
        if (c.score >= infinity && (task === 'Start' || c.primaryRole === promoted)) {
          work2 = blockTask(work2, c.dependent, c.dependentRole === promoted ? 'Promote' : 'Start', cause)
        }
      }
      return work2
    },
    '64:1',
  )
}

/** Makes a task unrunnable for a resource and all its members. (spec/policy/graph/action-updates.mu:81) */
export function blockTask(work: Work_, r: number, task: Task, cause: Cause): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      for (const a of itemAt(work2.acts, r, '82:12').items) {
        if (itemAt(work2.actions, a, '83:8').task === task) {
          work2 = makeUnrunnable(work2, a, itemAt(work2.actions, a, '84:44').reason ?? cause)
        }
      }
      for (const m of itemAt(work2.resources, r, '87:12').members.items) {
        work2 = blockTask(work2, m, task, cause)
      }
      return work2
    },
    '81:1',
  )
}
