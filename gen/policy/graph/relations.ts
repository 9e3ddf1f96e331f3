// Written by `npm run gen` from spec/policy/graph/relations.mu. Do not edit.

import { size, without } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, setOf } from '../../../src/core/value.ts'
import { ensureAction, findActions, relate } from '../../policy/actions/actions.ts'
import {
  type Ordering,
  type OrderingEnd,
  type OrderingFlag,
  type SchedulerState,
  type Task,
  roleOf,
  stopped,
  unpromoted,
} from '../../policy/state.ts'

/**
 * Expands each `Ordering`, whose ends may name a resource and an operation key, into `ActionRelation`s: relations between particular
 * actions. As in Pacemaker, this happens in order of creation, once all actions have been scheduled.
 */

const file = 'spec/policy/graph/relations.mu'
const { itemAt } = partialOps(file)

const Bond$Implies = setOf<OrderingFlag>(['Implies'])

export function expandOrderings(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  for (const o of work2.orderings.items) {
    work2 = expand(work2, o)
  }
  return work2
}

export function resourceAt(work: SchedulerState, end: OrderingEnd): number | null {
  if (end.kind === 'Done') {
    const { action: a } = end
    return itemAt(work.actions, a, '12:19').resource
  }
  const { resource: r } = end
  return r
}

export function actionsAt(work: SchedulerState, end: OrderingEnd): List<number> {
  if (end.kind === 'Done') {
    const { action: a } = end
    return List.of<number>(a)
  }
  const { resource: r, key } = end
  return findActions(work, r, key, null)
}

/**
 * Relates every matching first action to every matching next action. The stop of a dangling migration does not make its own
 * resource restart.
 */
export function expand(work: SchedulerState, o: Ordering): SchedulerState {
  let work2: SchedulerState = work
  let firsts: List<number> = actionsAt(work2, o.first)
  const r = resourceAt(work2, o.first)
  const s = resourceAt(work2, o.next)
  const it = o.first
  matched: {
    if (it.kind === 'Any') {
      const { resource: known, key } = it
      if (size(firsts) === 0 && r !== s && !isUnnecessary(work2, known, key.task)) {
        const made = ensureAction(work2, known, key, null, true)
        work2 = made.work
        firsts = List.of<number>(made.action)
        break matched
      }
    }
    {
      break matched
    }
  }
  const nexts = actionsAt(work2, o.next)
  for (const first2 of firsts.items) {
    const orderFlags = itemAt(work2.actions, first2, '36:10').aborts && r === s
      ? without(o.bonds, Bond$Implies)
      : o.bonds
    for (const next of nexts.items) {
      work2 = relate(work2, first2, next, orderFlags)
    }
  }
  return work2
}

/** Whether a stop or demotion is unnecessary, because the resource already has the resulting role. */
export function isUnnecessary(work: SchedulerState, r: number, task: Task): boolean {
  const role = roleOf(work, r)
  return role === stopped && task === 'Stop' || role === unpromoted && task === 'Demote'
}
