// Written by `npm run gen` from spec/policy/effects.mu. Do not edit.

import { alter, append, given } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { maker } from '../../src/core/value.ts'
import { latest } from '../policy/actions.ts'
import type { Cause } from '../policy/causes.ts'
import { followersOf } from '../policy/colocations.ts'
import { infinity } from '../policy/scores.ts'
import { type Action, type Task, type Work_, promoted, topOf } from '../policy/state.ts'

/** What may change about an action, and whom that concerns besides those who are tied to it. */

const file = 'spec/policy/effects.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

const ByRequired$ = maker<Cause>('kind', 'action')
const ByUnrunnable$ = maker<Cause>('kind', 'action')
const ByUnmigratable$ = maker<Cause>('kind', 'action')
const ByColocation$ = maker<Cause>('kind', 'resource')

/** The first reason stays; what a resource does to itself needs none. (spec/policy/effects.mu:10) */
export function reasonFor(work: Work_, a: number, other: number, cause: Cause): Cause | null {
  const action = itemAt(work.actions, a, '11:16')
  return action.reason !== null || action.resource === itemAt(work.actions, other, '12:57').resource
    ? action.reason
    : cause
}

/** spec/policy/effects.mu:15 */
export function altered(given2: Work_, a: number, action: Action): Work_ {
  let work: Work_ = given2
  work = alter(work, { actions: replaceAt(work.actions, a, action, '17:3') })
  work = alter(work, { moved: append(work.moved, a) })
  return work
}

/** `other` is the action that it follows from. (spec/policy/effects.mu:23) */
export function require(work: Work_, a: number, other: number): Work_ {
  if (!itemAt(work.actions, a, '24:10').optional) {
    return work
  }
  return altered(
    work,
    a,
    alter(itemAt(work.actions, a, '28:5'), {
      optional: false,
      reason: reasonFor(work, a, other, ByRequired$({ kind: 'ByRequired', action: other })),
    }),
  )
}

/** spec/policy/effects.mu:32 */
export function prevent(work: Work_, a: number, other: number): Work_ {
  return impossible(work, a, reasonFor(work, a, other, ByUnrunnable$({ kind: 'ByUnrunnable', action: other })))
}

/** spec/policy/effects.mu:34 */
export function impossible(work: Work_, a: number, reason: Cause | null): Work_ {
  return nested(
    () => {
      if (!itemAt(work.actions, a, '35:10').runnable) {
        return work
      }
      return blockFollowers(altered(work, a, alter(itemAt(work.actions, a, '36:42'), { runnable: false, reason })), a)
    },
    '34:1',
  )
}

/** spec/policy/effects.mu:39 */
export function pin(work: Work_, a: number, other: number): Work_ {
  if (!itemAt(work.actions, a, '40:10').migratable) {
    return work
  }
  return altered(
    work,
    a,
    alter(itemAt(work.actions, a, '44:5'), {
      migratable: false,
      reason: reasonFor(work, a, other, ByUnmigratable$({ kind: 'ByUnmigratable', action: other })),
    }),
  )
}

/** Who has to be where a resource cannot start, or be promoted, cannot either. (spec/policy/effects.mu:49) */
export function blockFollowers(given2: Work_, a: number): Work_ {
  return nested(
    () => {
      const action = itemAt(given2.actions, a, '50:16')
      const task = action.task
      if (action.runnable || task !== 'Start' && task !== 'Promote') {
        return given2
      }
      const r = action.resource
      if (r === null) return given2
      return blockAll(
        given2,
        itemAt(given2.resources, r, '55:32').bundle ?? topOf(given2, r),
        task,
        ByColocation$({ kind: 'ByColocation', resource: r }),
      )
    },
    '49:1',
  )
}

/** spec/policy/effects.mu:59 */
export function blockAll(given2: Work_, top: number, task: Task, cause: Cause): Work_ {
  return nested(
    () => {
      const possible = itemAt(given2.resources, top, '61:17').members.items.some(
        m => given(
          latest(given2, m, task, null),
          it => it !== null ? itemAt(given2.actions, it, '63:20').runnable : true,
        )
      )
      if (possible) {
        return given2
      }
      let work: Work_ = given2
      for (const i of followersOf(work, top).items) {
        const c = itemAt(work.colocations, i, '69:13')
        if (c.score >= infinity && (task === 'Start' || c.primaryRole === promoted)) {
          work = blocked(work, c.dependent, c.dependentRole === promoted ? 'Promote' : 'Start', cause)
        }
      }
      return work
    },
    '59:1',
  )
}

/** spec/policy/effects.mu:77 */
export function blocked(given2: Work_, r: number, task: Task, cause: Cause): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      for (const a of itemAt(work.acts, r, '79:12').items) {
        if (itemAt(work.actions, a, '80:8').task === task) {
          work = impossible(work, a, itemAt(work.actions, a, '81:40').reason ?? cause)
        }
      }
      for (const m of itemAt(work.resources, r, '84:12').members.items) {
        work = blocked(work, m, task, cause)
      }
      return work
    },
    '77:1',
  )
}
