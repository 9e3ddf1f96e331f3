// Written by `npm run gen` from spec/policy/settle.mu. Do not edit.

import { alter, append, concat, emptySet, has, indices, last, reverse, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, same, setOf } from '../../src/core/value.ts'
import { above, plain, those, tie } from '../policy/actions.ts'
import { byBonds } from '../policy/bonds.ts'
import { blockFollowers } from '../policy/effects.ts'
import { flagsFor, raw } from '../policy/flags.ts'
import { notice, over } from '../policy/notices.ts'
import { type Bond, type Work_, placeOf } from '../policy/state.ts'

/** What follows from what, until nothing changes any more. */

const file = 'spec/policy/settle.mu'
const { int, itemAt, replaceAt, round } = partialOps(file)

const Bond$After = setOf<Bond>(['After'])

/** spec/policy/settle.mu:10 */
export function settled(given2: Work_): Work_ {
  let work: Work_ = given2
  for (const a of reverse(indices(work.actions)).items) {
    work = blockFollowers(work, a)
  }
  work = alter(work, { moved: List.of<number>() })
  let stack: List<number> = indices(work.actions)
  let left: number = size(stack)
  let waiting: List<boolean> = new List<boolean>(stack.items.map(() => true))
  const limit = 10000 + 100 * (size(work.actions) + size(work.ties))
  for (let turn = 0; left > 0; turn++) {
    round(turn, limit, '18:3')
    left = int(left - 1, '19:13')
    const a2 = itemAt(stack, left, '20:13')
    if (itemAt(waiting, a2, '21:8') && size(itemAt(work.before, a2, '21:23')) !== 0) {
      waiting = replaceAt(waiting, a2, false, '22:7')
      work = update(work, a2)
      for (const b of (size(work.moved) === 0
        ? List.of<number>()
        : concat(List.of<number>(a2), reverse(work.moved))).items) {
        for (const c of append(
          reverse(new List<number>(itemAt(work.after, b, '25:61').items.map(t => itemAt(work.ties, t, '25:34').next))),
          b,
        ).items) {
          waiting = replaceAt(waiting, c, true, '26:11')
          if (left < size(stack)) {
            stack = replaceAt(stack, left, c, '27:35')
          } else {
            stack = append(stack, c)
          }
          left = int(left + 1, '28:19')
        }
      }
      work = alter(work, { moved: List.of<number>() })
    }
  }
  return work
}

/** spec/policy/settle.mu:39 */
export function update(given2: Work_, next: number): Work_ {
  let work: Work_ = given2
  if (itemAt(work.actions, next, '41:6').least > 0) {
    return counted(work, next)
  }
  for (const t of reverse(itemAt(work.before, next, '42:20')).items) {
    work = byTie(work, t)
  }
  return work
}

/** An event that needs some of those before it. (spec/policy/settle.mu:47) */
export function counted(given2: Work_, next: number): Work_ {
  let work: Work_ = given2
  let ready: number = 0
  for (const t of itemAt(given2.before, next, '50:12').items) {
    const first2 = itemAt(work.ties, t, '51:17').first
    const seen = flagsFor(work, first2, null)
    work = seen.work
    if (seen.flags.runnable && has(itemAt(work.ties, t, '54:42').bonds, 'Counts')) {
      ready = int(ready + 1, '54:72')
    }
    if (itemAt(work.actions, first2, '55:8').runnable && !seen.flags.optional) {
      work = alter(work, {
        actions: replaceAt(work.actions, next, alter(itemAt(work.actions, next, '55:67'), { shown: true }), '55:67'),
      })
    }
  }
  const possible = ready >= itemAt(work.actions, next, '57:27').least
  if (possible !== itemAt(work.actions, next, '58:18').runnable) {
    work = alter(work, {
      actions: replaceAt(work.actions, next, alter(itemAt(work.actions, next, '59:5'), { runnable: possible }), '59:5'),
    })
    work = alter(work, { moved: append(work.moved, next) })
  }
  return work
}

/** spec/policy/settle.mu:65 */
export function hostOf(work: Work_, a: number): number | null {
  const action = itemAt(work.actions, a, '66:16')
  const r = action.resource
  if (r !== null) {
    if (itemAt(work.resources, r, '68:19').sort === 'Group' && action.task === 'Start') {
      return placeOf(work, r)
    }
  }
  {
    return action.host
  }
}

/** spec/policy/settle.mu:73 */
export function byTie(given2: Work_, t: number): Work_ {
  const tied = itemAt(given2.ties, t, '74:14')
  if (size(tied.bonds) === 0 ||
    itemAt(given2.actions, tied.first, '76:26').task === 'Monitor' && same(tied.bonds, Bond$After)) {
    return given2
  }
  let work: Work_ = given2
  const at2 = hostOf(work, tied.first)
  const there = hostOf(work, tied.next)
  if (has(tied.bonds, 'SameNode') && at2 !== null && there !== null && at2 !== there) {
    work = alter(work, {
      ties: replaceAt(work.ties, t, alter(itemAt(work.ties, t, '83:5'), { bonds: emptySet<Bond>() }), '83:5'),
    })
    return work
  }
  if (has(tied.bonds, 'Unsettled') && !itemAt(work.actions, tied.first, '86:38').runnable && runs(work, tied.first)) {
    work = alter(work, {
      ties: replaceAt(work.ties, t, alter(itemAt(work.ties, t, '87:5'), { bonds: emptySet<Bond>() }), '87:5'),
    })
    return work
  }
  if (has(tied.bonds, 'Cancels') && !itemAt(work.actions, tied.next, '90:36').optional) {
    const key = tied.first
    work = alter(work, {
      actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '91:5'), { optional: true }), '91:5'),
    })
  }
  const first2 = completed(work, tied.first, tied.next)
  if (first2 !== tied.first) {
    const count = size(work.ties)
    work = tie(work, first2, tied.next, tied.bonds)
    if (size(work.ties) > count) {
      work = alter(work, {
        ties: replaceAt(work.ties, t, alter(itemAt(work.ties, t, '98:7'), { bonds: emptySet<Bond>() }), '98:7'),
      })
      work = alter(work, { moved: append(work.moved, tied.next) })
    }
    return work
  }
  if (isPrimitive(work, first2) && isPrimitive(work, tied.next)) {
    return byBonds(work, first2, tied.next, tied.bonds, raw(work, first2), raw(work, tied.next))
  }
  const firstSeen = flagsFor(work, first2, there)
  const nextSeen = flagsFor(firstSeen.work, tied.next, at2)
  return byBonds(nextSeen.work, first2, tied.next, tied.bonds, firstSeen.flags, nextSeen.flags)
}

/** spec/policy/settle.mu:111 */
export function isPrimitive(work: Work_, a: number): boolean {
  const r = itemAt(work.actions, a, '111:50').resource
  if (r !== null) return itemAt(work.resources, r, '112:14').sort === 'Primitive'
  return true
}

/** spec/policy/settle.mu:116 */
export function runs(work: Work_, a: number): boolean {
  const r = itemAt(work.actions, a, '116:43').resource
  if (r !== null) return size(itemAt(work.resources, r, '117:14').active) !== 0
  return false
}

/**
 * Who waits for another group or clone waits until all of it is done, and has been told.
 * (spec/policy/settle.mu:122)
 */
export function completed(work: Work_, first2: number, next: number): number {
  const action = itemAt(work.actions, first2, '123:16')
  const r = action.resource ?? -1
  const s = itemAt(work.actions, next, '125:11').resource ?? -1
  if (r < 0 || s < 0 || r === s || above(work, s, r)) {
    return first2
  }
  const resource = itemAt(work.resources, r, '127:18')
  if (size(resource.members) === 0 || action.key.about !== null || action.key.interval > 0) {
    return first2
  }
  const task = over(action.task)
  const key = resource.notify && resource.sort !== 'Group' ? notice(task, 'confirmed-post') : plain(task)
  return last(those(work, r, key, null)) ?? first2
}
