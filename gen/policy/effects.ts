// Written by `npm run gen` from spec/policy/effects.mu. Do not edit.

import { alter, append, given } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { maker } from '../../src/core/value.ts'
import { latest } from '../policy/actions.ts'
import type { Cause } from '../policy/causes.ts'
import { followersOf } from '../policy/colocations.ts'
import { infinity } from '../policy/scores.ts'
import { type Action, type Task, type Work_, promoted, topOf } from '../policy/state.ts'

/**
 * Changes the flags of an action, records the reason, and queues the action for settle.mu. This also implements a rule of
 * mandatory colocation: if the primary cannot be started or promoted, its dependents are blocked.
 */

const file = 'spec/policy/effects.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

const ByRequired$ = maker<Cause>('kind', 'action')
const ByUnrunnable$ = maker<Cause>('kind', 'action')
const ByUnmigratable$ = maker<Cause>('kind', 'action')
const ByColocation$ = maker<Cause>('kind', 'resource')

/**
 * The reason to record for `a`. An existing reason is kept, and none is added if both actions belong to one resource.
 * (spec/policy/effects.mu:11)
 */
export function reasonFor(work: Work_, a: number, other: number, cause: Cause): Cause | null {
  const action = itemAt(work.actions, a, '12:16')
  return action.reason !== null || action.resource === itemAt(work.actions, other, '13:57').resource
    ? action.reason
    : cause
}

/** Replaces an action, and queues it to be revisited. (spec/policy/effects.mu:17) */
export function altered(given2: Work_, a: number, action: Action): Work_ {
  let work: Work_ = given2
  work = alter(work, { actions: replaceAt(work.actions, a, action, '19:3') })
  work = alter(work, { moved: append(work.moved, a) })
  return work
}

/** Makes `a` required because of the action `other`. (spec/policy/effects.mu:25) */
export function require(work: Work_, a: number, other: number): Work_ {
  if (!itemAt(work.actions, a, '26:10').optional) {
    return work
  }
  return altered(
    work,
    a,
    alter(itemAt(work.actions, a, '30:5'), {
      optional: false,
      reason: reasonFor(work, a, other, ByRequired$({ kind: 'ByRequired', action: other })),
    }),
  )
}

/** Makes `a` unrunnable because of the action `other`. (spec/policy/effects.mu:35) */
export function prevent(work: Work_, a: number, other: number): Work_ {
  return impossible(work, a, reasonFor(work, a, other, ByUnrunnable$({ kind: 'ByUnrunnable', action: other })))
}

/** Makes `a` unrunnable, and blocks the colocated dependents of its resource. (spec/policy/effects.mu:38) */
export function impossible(work: Work_, a: number, reason: Cause | null): Work_ {
  return nested(
    () => {
      if (!itemAt(work.actions, a, '39:10').runnable) {
        return work
      }
      return blockFollowers(altered(work, a, alter(itemAt(work.actions, a, '40:42'), { runnable: false, reason })), a)
    },
    '38:1',
  )
}

/** Makes `a` unmigratable because of the action `other`. (spec/policy/effects.mu:44) */
export function pin(work: Work_, a: number, other: number): Work_ {
  if (!itemAt(work.actions, a, '45:10').migratable) {
    return work
  }
  return altered(
    work,
    a,
    alter(itemAt(work.actions, a, '49:5'), {
      migratable: false,
      reason: reasonFor(work, a, other, ByUnmigratable$({ kind: 'ByUnmigratable', action: other })),
    }),
  )
}

/**
 * If `a` is an unrunnable start or promotion, blocks the mandatory dependents of its outermost resource.
 * (spec/policy/effects.mu:54)
 */
export function blockFollowers(given2: Work_, a: number): Work_ {
  return nested(
    () => {
      const action = itemAt(given2.actions, a, '55:16')
      const task = action.task
      if (action.runnable || task !== 'Start' && task !== 'Promote') {
        return given2
      }
      const r = action.resource
      if (r === null) return given2
      return blockAll(
        given2,
        itemAt(given2.resources, r, '60:32').bundle ?? topOf(given2, r),
        task,
        ByColocation$({ kind: 'ByColocation', resource: r }),
      )
    },
    '54:1',
  )
}

/**
 * Blocks the mandatory dependents of `top`, provided that the task is unrunnable for all its members.
 * (spec/policy/effects.mu:65)
 */
export function blockAll(given2: Work_, top: number, task: Task, cause: Cause): Work_ {
  return nested(
    () => {
      const possible = itemAt(given2.resources, top, '67:17').members.items.some(
        m => given(
          latest(given2, m, task, null),
          it => it !== null ? itemAt(given2.actions, it, '69:20').runnable : true,
        )
      )
      if (possible) {
        return given2
      }
      let work: Work_ = given2
      for (const i of followersOf(work, top).items) {
        const c = itemAt(work.colocations, i, '75:13')
        if (c.score >= infinity && (task === 'Start' || c.primaryRole === promoted)) {
          work = blocked(work, c.dependent, c.dependentRole === promoted ? 'Promote' : 'Start', cause)
        }
      }
      return work
    },
    '65:1',
  )
}

/** Makes a task unrunnable for a resource and all its members. (spec/policy/effects.mu:84) */
export function blocked(given2: Work_, r: number, task: Task, cause: Cause): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      for (const a of itemAt(work.acts, r, '86:12').items) {
        if (itemAt(work.actions, a, '87:8').task === task) {
          work = impossible(work, a, itemAt(work.actions, a, '88:40').reason ?? cause)
        }
      }
      for (const m of itemAt(work.resources, r, '91:12').members.items) {
        work = blocked(work, m, task, cause)
      }
      return work
    },
    '84:1',
  )
}
