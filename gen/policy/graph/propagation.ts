// Written by `npm run gen` from spec/policy/graph/propagation.mu. Do not edit.

import {
  alter,
  append,
  concat,
  emptyMap,
  emptySet,
  get,
  has,
  indices,
  last,
  put,
  reverse,
  size,
  subset,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import { findActions, hasAncestor, latestAction, relate, taskKey } from '../../policy/actions/actions.ts'
import { completionOf, notifyKey } from '../../policy/actions/notifications.ts'
import { blockDependents } from '../../policy/graph/action-updates.ts'
import { flagsForOrdering, storedFlags, taskCompletedBy } from '../../policy/graph/collective-flags.ts'
import { applyOrderingFlags } from '../../policy/graph/ordering-flags.ts'
import {
  type Action,
  ActionShape,
  type OrderingFlag,
  type SchedulerState,
  SchedulerStateShape,
  type Task,
  assignedNodeOf,
} from '../../policy/state.ts'

/**
 * Propagates action flags along the ordering relations (`ActionRelation`s) to a fixed point. This is Pacemaker's update of actions
 * for orderings, by which a mandatory ordering restarts or blocks its dependents. graph/ordering-flags.mu has the rule for each
 * flag.
 *
 * A collective is a group, clone or bundle. The effective flags of its pseudo-actions are computed from the actions of its members
 * (graph/collective-flags.mu), and may differ from the flags stored in the pseudo-action.
 */

const file = 'spec/policy/graph/propagation.mu'
const { int, itemAt, replaceAt, round } = partialOps(file)

/**
 * `stable` is a cache. For an optional pseudo-action of a clone, it holds a snapshot of all actions from when `isStable` last held.
 * That result remains valid while the actions equal the snapshot.
 */
export type UpdateResult = Rec & {
  readonly work: SchedulerState
  /** stable */ readonly calm: SortedMap<number, List<Action>>
}

export const UpdateResultShape: RecordShape = {
  kind: 'record',
  name: 'Swept',
  source: 'UpdateResult',
  tag: false,
  fields: [
    { name: 'work', shape: SchedulerStateShape },
    {
      name: 'calm',
      source: 'stable',
      shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'list', of: ActionShape } },
    },
  ],
}

const UpdateResult$ = maker<UpdateResult>('work', 'calm')

const Bond$After$Blocks$ShowsFirst = setOf<OrderingFlag>(['After', 'Blocks', 'ShowsFirst'])
const Bond$After$ShowsNext = setOf<OrderingFlag>(['After', 'ShowsNext'])
const Bond$After = setOf<OrderingFlag>(['After'])

/**
 * The flags of relations from a clone's pseudo-action to an instance's action. `fromInstanceFlags` has those of the opposite
 * direction.
 */
export const toInstanceFlags: SortedSet<OrderingFlag> = Bond$After$Blocks$ShowsFirst

export const fromInstanceFlags: SortedSet<OrderingFlag> = Bond$After$ShowsNext

/**
 * Blocks the dependents of unrunnable starts and promotions, and then visits actions from a worklist until none changes.
 */
export function propagateActionFlags(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  for (const a of reverse(indices(work2.actions)).items) {
    work2 = blockDependents(work2, a)
  }
  work2 = alter(work2, { moved: List.of<number>() })
  let stack: List<number> = indices(work2.actions)
  let left: number = size(stack)
  let waiting: List<boolean> = new List<boolean>(stack.items.map(() => true))
  let stable: SortedMap<number, List<Action>> = emptyMap<number, List<Action>>()
  const limit = 10000 + 100 * (size(work2.actions) + size(work2.ties))
  for (let turn = 0; left > 0; turn++) {
    round(turn, limit, '25:3')
    left = int(left - 1, '26:13')
    const a2 = itemAt(stack, left, '27:13')
    if (itemAt(waiting, a2, '28:8') && size(itemAt(work2.before, a2, '28:23')) !== 0) {
      waiting = replaceAt(waiting, a2, false, '29:7')
      const updated = applyPredecessors(work2, a2, stable)
      work2 = updated.work
      stable = updated.calm
      for (const b of (size(work2.moved) === 0
        ? List.of<number>()
        : concat(List.of<number>(a2), reverse(work2.moved))).items) {
        for (const c of append(
          reverse(
            new List<number>(itemAt(work2.after, b, '34:66').items.map(t => itemAt(work2.ties, t, '34:34').next)),
          ),
          b,
        ).items) {
          waiting = replaceAt(waiting, c, true, '35:11')
          if (left < size(stack)) {
            stack = replaceAt(stack, left, c, '36:35')
          } else {
            stack = append(stack, c)
          }
          left = int(left + 1, '37:19')
        }
      }
      work2 = alter(work2, { moved: List.of<number>() })
    }
  }
  return work2
}

export function updateAction(given2: SchedulerState, next: number): SchedulerState {
  return applyPredecessors(given2, next, emptyMap<number, List<Action>>()).work
}

/**
 * Applies all relations that lead to the action `next`. A clone has a relation with each instance, and computing its effective
 * flags for each would take quadratic time, so that is skipped while `isStable` holds.
 */
export function applyPredecessors(
  given2: SchedulerState,
  next: number,
  known: SortedMap<number, List<Action>>,
): UpdateResult {
  if (itemAt(given2.actions, next, '56:6').least > 0) {
    return UpdateResult$({ work: updateMinRunnable(given2, next), calm: known })
  }
  let work: SchedulerState = given2
  let stable: SortedMap<number, List<Action>> = known
  for (const t of reverse(itemAt(work.before, next, '61:20')).items) {
    const relation = itemAt(work.ties, t, '62:20')
    const pseudoAction = clonePseudoActionOf(work, t) ?? -1
    const cached = pseudoAction >= 0 &&
      itemAt(work.actions, pseudoAction, '65:29').optional &&
      same(get(stable, pseudoAction), work.actions)
    if (cached || pseudoAction >= 0 && isStable(work, pseudoAction)) {
      if (!cached && itemAt(work.actions, pseudoAction, '67:25').optional) {
        stable = put(stable, pseudoAction, work.actions)
      }
      work = applyOrderingFlags(
        work,
        relation.first,
        next,
        relation.bonds,
        alter(storedFlags(work, relation.first), { runnable: true }),
        storedFlags(work, next),
      )
    } else {
      work = applyRelation(work, t)
    }
  }
  return UpdateResult$({ work, calm: stable })
}

/**
 * If relation `t` links a clone's pseudo-action with an action of one of its primitive instances, and has only `toInstanceFlags` or
 * `fromInstanceFlags` flags, returns the pseudo-action.
 */
export function clonePseudoActionOf(work: SchedulerState, t: number): number | null {
  const relation = itemAt(work.ties, t, '91:18')
  if (has(relation.bonds, 'ShowsFirst') &&
    subset(relation.bonds, toInstanceFlags) &&
    isOfInstance(work, relation.next, relation.first)) {
    return relation.first
  }
  const fromInstance = has(relation.bonds, 'ShowsNext') &&
    subset(relation.bonds, fromInstanceFlags) &&
    isOfInstance(work, relation.first, relation.next)
  return fromInstance ? relation.next : null
}

export function isOfInstance(work: SchedulerState, a: number, pseudoAction: number): boolean {
  const r = itemAt(work.actions, a, '105:11').resource ?? -1
  const clone = itemAt(work.actions, pseudoAction, '106:15').resource ?? -1
  return r >= 0 &&
    clone >= 0 &&
    itemAt(work.resources, r, '110:11').sort === 'Primitive' &&
    itemAt(work.resources, r, '111:11').parent === clone &&
    itemAt(work.resources, clone, '112:11').sort === 'Clone'
}

/**
 * Whether `flagsForOrdering` would leave this pseudo-action of a clone of primitives unchanged and report it as runnable, on any
 * node.
 */
export function isStable(work: SchedulerState, pseudoAction: number): boolean {
  const action = itemAt(work.actions, pseudoAction, '118:16')
  const members = itemAt(work.resources, action.resource ?? 0, '119:17').members
  const task = taskCompletedBy(action.key.about ?? action.task)
  const becomesRequired = action.optional &&
    members.items.some(
      i => itemAt(work.acts, i, '124:21').items.some(
        b => itemAt(work.actions, b, '124:46').task === task && !itemAt(work.actions, b, '124:83').optional
      )
    )
  return !becomesRequired && members.items.some(i2 => canDo(work, i2, task))
}

/** Whether the newest action of `r` with this task exists and is runnable. */
export function canDo(work: SchedulerState, r: number, task: Task): boolean {
  const a = latestAction(work, r, task, null)
  if (a !== null) return itemAt(work.actions, a, '130:14').runnable
  return false
}

/**
 * Updates a pseudo-action for clone-min or require-all=false: it is runnable if at least `minRunnable` predecessors are.
 */
export function updateMinRunnable(given2: SchedulerState, next: number): SchedulerState {
  let work: SchedulerState = given2
  let ready: number = 0
  for (const t of itemAt(given2.before, next, '138:12').items) {
    const first2 = itemAt(work.ties, t, '139:17').first
    const seen = flagsForOrdering(work, first2, null)
    work = seen.work
    if (seen.flags.runnable && has(itemAt(work.ties, t, '142:47').bonds, 'Counts')) {
      ready = int(ready + 1, '142:82')
    }
    if (itemAt(work.actions, first2, '143:8').runnable && !seen.flags.optional) {
      work = alter(work, {
        actions: replaceAt(work.actions, next, alter(itemAt(work.actions, next, '144:7'), { shown: true }), '144:7'),
      })
    }
  }
  const possible = ready >= itemAt(work.actions, next, '147:27').least
  if (possible !== itemAt(work.actions, next, '148:18').runnable) {
    work = alter(work, {
      actions: replaceAt(
        work.actions,
        next,
        alter(itemAt(work.actions, next, '149:5'), { runnable: possible }),
        '149:5',
      ),
    })
    work = alter(work, { moved: append(work.moved, next) })
  }
  return work
}

/** The node of an action. A group's start counts as being on the group's assigned node. */
export function actionNode(work: SchedulerState, a: number): number | null {
  const action = itemAt(work.actions, a, '157:16')
  const r = action.resource
  if (r !== null) {
    if (itemAt(work.resources, r, '159:19').sort === 'Group' && action.task === 'Start') {
      return assignedNodeOf(work, r)
    }
  }
  {
    return action.host
  }
}

/**
 * Applies one relation. It is disabled if it does not apply, and replaced if `effectiveFirst` gives a different first action.
 */
export function applyRelation(work: SchedulerState, t: number): SchedulerState {
  let work2: SchedulerState = work
  const relation = itemAt(work2.ties, t, '166:18')
  if (size(relation.bonds) === 0 ||
    itemAt(work2.actions, relation.first, '168:30').task === 'Monitor' && same(relation.bonds, Bond$After)) {
    return work2
  }
  const firstNode = actionNode(work2, relation.first)
  const nextNode = actionNode(work2, relation.next)
  if (has(relation.bonds, 'SameNode') && firstNode !== null && nextNode !== null && firstNode !== nextNode) {
    work2 = alter(work2, {
      ties: replaceAt(
        work2.ties,
        t,
        alter(itemAt(work2.ties, t, '174:5'), { bonds: emptySet<OrderingFlag>() }),
        '174:5',
      ),
    })
    return work2
  }
  if (has(relation.bonds, 'Unsettled') &&
    !itemAt(work2.actions, relation.first, '178:13').runnable &&
    isResourceActive(work2, relation.first)) {
    work2 = alter(work2, {
      ties: replaceAt(
        work2.ties,
        t,
        alter(itemAt(work2.ties, t, '180:5'), { bonds: emptySet<OrderingFlag>() }),
        '180:5',
      ),
    })
    return work2
  }
  if (has(relation.bonds, 'Cancels') && !itemAt(work2.actions, relation.next, '183:49').optional) {
    const key = relation.first
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, key, alter(itemAt(work2.actions, key, '184:5'), { optional: true }), '184:5'),
    })
  }
  const first2 = effectiveFirst(work2, relation.first, relation.next)
  if (first2 !== relation.first) {
    const count = size(work2.ties)
    work2 = relate(work2, first2, relation.next, relation.bonds)
    if (size(work2.ties) > count) {
      work2 = alter(work2, {
        ties: replaceAt(
          work2.ties,
          t,
          alter(itemAt(work2.ties, t, '191:7'), { bonds: emptySet<OrderingFlag>() }),
          '191:7',
        ),
      })
      work2 = alter(work2, { moved: append(work2.moved, relation.next) })
    }
    return work2
  }
  if (isPrimitive(work2, first2) && isPrimitive(work2, relation.next)) {
    work2 = applyOrderingFlags(
      work2,
      first2,
      relation.next,
      relation.bonds,
      storedFlags(work2, first2),
      storedFlags(work2, relation.next),
    )
    return work2
  }
  const firstSeen = flagsForOrdering(work2, first2, nextNode)
  const nextSeen = flagsForOrdering(firstSeen.work, relation.next, firstNode)
  work2 = applyOrderingFlags(nextSeen.work, first2, relation.next, relation.bonds, firstSeen.flags, nextSeen.flags)
  return work2
}

/** Whether an action belongs to a primitive or to no resource, so that its effective flags are its stored flags. */
export function isPrimitive(work: SchedulerState, a: number): boolean {
  const r = itemAt(work.actions, a, '213:60').resource
  if (r !== null) return itemAt(work.resources, r, '214:14').sort === 'Primitive'
  return true
}

export function isResourceActive(work: SchedulerState, a: number): boolean {
  const r = itemAt(work.actions, a, '218:65').resource
  if (r !== null) return size(itemAt(work.resources, r, '219:14').active) !== 0
  return false
}

/**
 * The action that `next` really waits for. An ordering after another collective's task waits for its completion (running instead
 * of start), or for the confirmed post notification if there is one.
 */
export function effectiveFirst(work: SchedulerState, first2: number, next: number): number {
  const action = itemAt(work.actions, first2, '226:16')
  const r = action.resource ?? -1
  const s = itemAt(work.actions, next, '228:11').resource ?? -1
  if (r < 0 || s < 0 || r === s || hasAncestor(work, s, r)) {
    return first2
  }
  const resource = itemAt(work.resources, r, '230:18')
  if (size(resource.members) === 0 || action.key.about !== null || action.key.interval > 0) {
    return first2
  }
  const task = completionOf(action.task)
  const key = resource.notify && resource.sort !== 'Group' ? notifyKey(task, 'confirmed-post') : taskKey(task)
  return last(findActions(work, r, key, null)) ?? first2
}
