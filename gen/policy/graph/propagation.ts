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
import { above, latest, plain, those, tie } from '../../policy/actions/actions.ts'
import { notice, over } from '../../policy/actions/notifications.ts'
import { blockFollowers } from '../../policy/graph/action-updates.ts'
import { begun, flagsFor, raw } from '../../policy/graph/collective-flags.ts'
import { byBonds } from '../../policy/graph/ordering-flags.ts'
import { type Action, ActionShape, type Bond, type Task, WorkShape, type Work_, placeOf } from '../../policy/state.ts'

/**
 * Propagates action flags along the ordering relations (`Tie`s) to a fixed point. This is Pacemaker's update of actions for
 * orderings, by which a mandatory ordering restarts or blocks its dependents. bonds.mu has the rule for each flag.
 */

const file = 'spec/policy/graph/propagation.mu'
const { int, itemAt, replaceAt, round } = partialOps(file)

/**
 * `calm` is a cache: for an optional pseudo-action of a clone, it holds the list of all actions at the time `isCalm` last held.
 * (spec/policy/graph/propagation.mu:45)
 */
export type Swept = Rec & { readonly work: Work_; readonly calm: SortedMap<number, List<Action>> }

export const SweptShape: RecordShape = {
  kind: 'record',
  name: 'Swept',
  tag: false,
  fields: [
    { name: 'work', shape: WorkShape },
    { name: 'calm', shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'list', of: ActionShape } } },
  ],
}

const Swept$ = maker<Swept>('work', 'calm')

const Bond$After$Blocks$ShowsFirst = setOf<Bond>(['After', 'Blocks', 'ShowsFirst'])
const Bond$After$ShowsNext = setOf<Bond>(['After', 'ShowsNext'])
const Bond$After = setOf<Bond>(['After'])

/**
 * The flags of relations from a clone's pseudo-action to an instance's action. `closing` has those of the opposite direction.
 */
export const opening: SortedSet<Bond> = Bond$After$Blocks$ShowsFirst

export const closing: SortedSet<Bond> = Bond$After$ShowsNext

/**
 * Blocks the dependents of unrunnable starts and promotions, and then visits actions from a worklist until none changes.
 * (spec/policy/graph/propagation.mu:12)
 */
export function settled(work: Work_): Work_ {
  let work2: Work_ = work
  for (const a of reverse(indices(work2.actions)).items) {
    work2 = blockFollowers(work2, a)
  }
  work2 = alter(work2, { moved: List.of<number>() })
  let stack: List<number> = indices(work2.actions)
  let left: number = size(stack)
  let waiting: List<boolean> = new List<boolean>(stack.items.map(() => true))
  let calm: SortedMap<number, List<Action>> = emptyMap<number, List<Action>>()
  const limit = 10000 + 100 * (size(work2.actions) + size(work2.ties))
  for (let turn = 0; left > 0; turn++) {
    round(turn, limit, '20:3')
    left = int(left - 1, '21:13')
    const a2 = itemAt(stack, left, '22:13')
    if (itemAt(waiting, a2, '23:8') && size(itemAt(work2.before, a2, '23:23')) !== 0) {
      waiting = replaceAt(waiting, a2, false, '24:7')
      const swept = sweep(work2, a2, calm)
      work2 = swept.work
      calm = swept.calm
      for (const b of (size(work2.moved) === 0
        ? List.of<number>()
        : concat(List.of<number>(a2), reverse(work2.moved))).items) {
        for (const c of append(
          reverse(
            new List<number>(itemAt(work2.after, b, '29:61').items.map(t => itemAt(work2.ties, t, '29:34').next)),
          ),
          b,
        ).items) {
          waiting = replaceAt(waiting, c, true, '30:11')
          if (left < size(stack)) {
            stack = replaceAt(stack, left, c, '31:35')
          } else {
            stack = append(stack, c)
          }
          left = int(left + 1, '32:19')
        }
      }
      work2 = alter(work2, { moved: List.of<number>() })
    }
  }
  return work2
}

/** spec/policy/graph/propagation.mu:42 */
export function update(given2: Work_, next: number): Work_ {
  return sweep(given2, next, emptyMap<number, List<Action>>()).work
}

/**
 * Applies all relations that lead to the action `next`. A clone has a relation with each instance, and computing its effective
 * flags for each would take quadratic time, so that is skipped while `isCalm` holds.
 * (spec/policy/graph/propagation.mu:49)
 */
export function sweep(given2: Work_, next: number, known: SortedMap<number, List<Action>>): Swept {
  if (itemAt(given2.actions, next, '50:6').least > 0) {
    return Swept$({ work: counted(given2, next), calm: known })
  }
  let work: Work_ = given2
  let calm: SortedMap<number, List<Action>> = known
  for (const t of reverse(itemAt(work.before, next, '53:20')).items) {
    const tied = itemAt(work.ties, t, '54:16')
    const event = shownBy(work, t) ?? -1
    const cached = event >= 0 && itemAt(work.actions, event, '56:33').optional && same(get(calm, event), work.actions)
    if (cached || event >= 0 && isCalm(work, event)) {
      if (!cached && itemAt(work.actions, event, '58:25').optional) {
        calm = put(calm, event, work.actions)
      }
      work = byBonds(
        work,
        tied.first,
        next,
        tied.bonds,
        alter(raw(work, tied.first), { runnable: true }),
        raw(work, next),
      )
    } else {
      work = byTie(work, t)
    }
  }
  return Swept$({ work, calm })
}

/**
 * If relation `t` links a clone's pseudo-action with an action of one of its primitive instances, and has only `opening` or
 * `closing` flags, returns the pseudo-action. (spec/policy/graph/propagation.mu:73)
 */
export function shownBy(work: Work_, t: number): number | null {
  const tied = itemAt(work.ties, t, '74:14')
  if (has(tied.bonds, 'ShowsFirst') && subset(tied.bonds, opening) && isOfInstance(work, tied.next, tied.first)) {
    return tied.first
  }
  const closes = has(tied.bonds, 'ShowsNext') &&
    subset(tied.bonds, closing) &&
    isOfInstance(work, tied.first, tied.next)
  return closes ? tied.next : null
}

/** spec/policy/graph/propagation.mu:82 */
export function isOfInstance(work: Work_, a: number, event: number): boolean {
  const r = itemAt(work.actions, a, '83:11').resource ?? -1
  const clone = itemAt(work.actions, event, '84:15').resource ?? -1
  return r >= 0 &&
    clone >= 0 &&
    itemAt(work.resources, r, '88:11').sort === 'Primitive' &&
    itemAt(work.resources, r, '89:11').parent === clone &&
    itemAt(work.resources, clone, '90:11').sort === 'Clone'
}

/**
 * Whether `flagsFor` would leave this pseudo-action of a clone of primitives unchanged and report it as runnable, on any node.
 * (spec/policy/graph/propagation.mu:94)
 */
export function isCalm(work: Work_, event: number): boolean {
  const action = itemAt(work.actions, event, '95:16')
  const members = itemAt(work.resources, action.resource ?? 0, '96:17').members
  const task = begun(action.key.about ?? action.task)
  const becomesRequired = action.optional &&
    members.items.some(
      i => itemAt(work.acts, i, '100:44').items.some(
        b => itemAt(work.actions, b, '100:58').task === task && !itemAt(work.actions, b, '100:95').optional
      )
    )
  return !becomesRequired && members.items.some(i2 => canDo(work, i2, task))
}

/** spec/policy/graph/propagation.mu:104 */
export function canDo(work: Work_, r: number, task: Task): boolean {
  const a = latest(work, r, task, null)
  if (a !== null) return itemAt(work.actions, a, '105:14').runnable
  return false
}

/**
 * Updates a pseudo-action for clone-min or require-all=false: it is runnable if at least `least` predecessors are.
 * (spec/policy/graph/propagation.mu:110)
 */
export function counted(given2: Work_, next: number): Work_ {
  let work: Work_ = given2
  let ready: number = 0
  for (const t of itemAt(given2.before, next, '113:12').items) {
    const first2 = itemAt(work.ties, t, '114:17').first
    const seen = flagsFor(work, first2, null)
    work = seen.work
    if (seen.flags.runnable && has(itemAt(work.ties, t, '117:42').bonds, 'Counts')) {
      ready = int(ready + 1, '117:72')
    }
    if (itemAt(work.actions, first2, '118:8').runnable && !seen.flags.optional) {
      work = alter(work, {
        actions: replaceAt(work.actions, next, alter(itemAt(work.actions, next, '118:67'), { shown: true }), '118:67'),
      })
    }
  }
  const possible = ready >= itemAt(work.actions, next, '120:27').least
  if (possible !== itemAt(work.actions, next, '121:18').runnable) {
    work = alter(work, {
      actions: replaceAt(
        work.actions,
        next,
        alter(itemAt(work.actions, next, '122:5'), { runnable: possible }),
        '122:5',
      ),
    })
    work = alter(work, { moved: append(work.moved, next) })
  }
  return work
}

/**
 * The node of an action. A group's start counts as being on the group's assigned node.
 * (spec/policy/graph/propagation.mu:129)
 */
export function hostOf(work: Work_, a: number): number | null {
  const action = itemAt(work.actions, a, '130:16')
  const r = action.resource
  if (r !== null) {
    if (itemAt(work.resources, r, '132:19').sort === 'Group' && action.task === 'Start') {
      return placeOf(work, r)
    }
  }
  {
    return action.host
  }
}

/**
 * Applies one relation. It is disabled if it does not apply, and replaced if `completed` gives a different first action.
 * (spec/policy/graph/propagation.mu:138)
 */
export function byTie(work: Work_, t: number): Work_ {
  let work2: Work_ = work
  const tied = itemAt(work2.ties, t, '139:14')
  if (size(tied.bonds) === 0 ||
    itemAt(work2.actions, tied.first, '141:26').task === 'Monitor' && same(tied.bonds, Bond$After)) {
    return work2
  }
  const firstNode = hostOf(work2, tied.first)
  const nextNode = hostOf(work2, tied.next)
  if (has(tied.bonds, 'SameNode') && firstNode !== null && nextNode !== null && firstNode !== nextNode) {
    work2 = alter(work2, {
      ties: replaceAt(work2.ties, t, alter(itemAt(work2.ties, t, '147:5'), { bonds: emptySet<Bond>() }), '147:5'),
    })
    return work2
  }
  if (has(tied.bonds, 'Unsettled') &&
    !itemAt(work2.actions, tied.first, '150:38').runnable &&
    runs(work2, tied.first)) {
    work2 = alter(work2, {
      ties: replaceAt(work2.ties, t, alter(itemAt(work2.ties, t, '151:5'), { bonds: emptySet<Bond>() }), '151:5'),
    })
    return work2
  }
  if (has(tied.bonds, 'Cancels') && !itemAt(work2.actions, tied.next, '154:36').optional) {
    const key = tied.first
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, key, alter(itemAt(work2.actions, key, '155:5'), { optional: true }), '155:5'),
    })
  }
  const first2 = completed(work2, tied.first, tied.next)
  if (first2 !== tied.first) {
    const count = size(work2.ties)
    work2 = tie(work2, first2, tied.next, tied.bonds)
    if (size(work2.ties) > count) {
      work2 = alter(work2, {
        ties: replaceAt(work2.ties, t, alter(itemAt(work2.ties, t, '162:7'), { bonds: emptySet<Bond>() }), '162:7'),
      })
      work2 = alter(work2, { moved: append(work2.moved, tied.next) })
    }
    return work2
  }
  if (isPrimitive(work2, first2) && isPrimitive(work2, tied.next)) {
    work2 = byBonds(work2, first2, tied.next, tied.bonds, raw(work2, first2), raw(work2, tied.next))
    return work2
  }
  const firstSeen = flagsFor(work2, first2, nextNode)
  const nextSeen = flagsFor(firstSeen.work, tied.next, firstNode)
  work2 = byBonds(nextSeen.work, first2, tied.next, tied.bonds, firstSeen.flags, nextSeen.flags)
  return work2
}

/** spec/policy/graph/propagation.mu:176 */
export function isPrimitive(work: Work_, a: number): boolean {
  const r = itemAt(work.actions, a, '176:50').resource
  if (r !== null) return itemAt(work.resources, r, '177:14').sort === 'Primitive'
  return true
}

/** spec/policy/graph/propagation.mu:181 */
export function runs(work: Work_, a: number): boolean {
  const r = itemAt(work.actions, a, '181:43').resource
  if (r !== null) return size(itemAt(work.resources, r, '182:14').active) !== 0
  return false
}

/**
 * The action that `next` really waits for. An ordering after another collective's task waits for its completion (running instead
 * of start), or for the confirmed post notification if there is one. (spec/policy/graph/propagation.mu:188)
 */
export function completed(work: Work_, first2: number, next: number): number {
  const action = itemAt(work.actions, first2, '189:16')
  const r = action.resource ?? -1
  const s = itemAt(work.actions, next, '191:11').resource ?? -1
  if (r < 0 || s < 0 || r === s || above(work, s, r)) {
    return first2
  }
  const resource = itemAt(work.resources, r, '193:18')
  if (size(resource.members) === 0 || action.key.about !== null || action.key.interval > 0) {
    return first2
  }
  const task = over(action.task)
  const key = resource.notify && resource.sort !== 'Group' ? notice(task, 'confirmed-post') : plain(task)
  return last(those(work, r, key, null)) ?? first2
}
