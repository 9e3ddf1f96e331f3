// Written by `npm run gen` from spec/policy/fencing.mu. Do not edit.

import { alter, append, drop, given, has, includes, indices, last, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, maker, same, setOf } from '../../src/core/value.ts'
import { type Made, fence, latest, order, plain, those, tie, withAction } from '../policy/actions.ts'
import type { Cause } from '../policy/causes.ts'
import { toldOfFencing } from '../policy/notices.ts'
import { containerOf, mayFence } from '../policy/remotes.ts'
import { type Bond, type End, type Work_, promoted, topOf } from '../policy/state.ts'
import { score } from '../policy/values.ts'

/** Nodes that nobody can tell the state of are fenced; nodes that were asked to, shut down. */

const file = 'spec/policy/fencing.mu'
const { int, itemAt, max, min, replaceAt, sum } = partialOps(file)

const Departed$ = maker<Cause>('kind')
const Made$ = maker<Made>('work', 'action')
const Done$ = maker<End>('kind', 'action')

/** spec/policy/fencing.mu:9 */
export function anyManaged(work: Work_): boolean {
  return work.resources.items.some(r => r.managed)
}

/** spec/policy/fencing.mu:11 */
export function withFencing(given2: Work_): Work_ {
  let work: Work_ = given2
  let fencing: List<number> = List.of<number>()
  let leaving: List<number> = List.of<number>()
  let coordinator: number | null = null as number | null
  const managed = anyManaged(work)
  for (const h of indices(work.hosts).items) {
    const host = itemAt(work.hosts, h, '18:16')
    const first2 = work.cib.coordinator === h
    if (host.reach === 'Guest') {
      if (host.renewed && managed && mayFence(work, h)) {
        work = withGuest(work, h)
      }
    } else if (host.unclean && managed && mayFence(work, h)) {
      const made = fence(work, h)
      work = around(made.work, made.action, h)
      if (hasHeadStart(work, h)) {
        const key = made.action
        work = alter(work, {
          actions: replaceAt(
            work.actions,
            key,
            alter(itemAt(work.actions, key, '25:34'), { delay: work.options.priorityDelay }),
            '25:34',
          ),
        })
      }
      if (first2) {
        coordinator = made.action
      } else {
        const before2 = last(fencing)
        matched: {
          if (before2 !== null) {
            if (!work.options.concurrentFencing) {
              work = tie(work, before2, made.action, setOf<Bond>(['After']))
              break matched
            }
          }
          {
            // all at once
            break matched
          }
        }
        fencing = append(fencing, made.action)
      }
    } else if (host.online && host.shutdown && host.reach === 'Member') {
      const a = size(work.actions)
      work = behindStops(withAction(work, null, plain('Shutdown'), h, false), a, h)
      if (first2) {
        coordinator = a
      } else {
        leaving = append(leaving, a)
      }
    }
  }
  if (coordinator !== null) {
    if (itemAt(work.actions, coordinator, '44:10').task === 'Shutdown') {
      for (const b of leaving.items) {
        work = tie(work, b, coordinator, setOf<Bond>(['After']))
      }
    }
    for (const b2 of (work.options.concurrentFencing ? fencing : drop(fencing, size(fencing) - 1)).items) {
      work = tie(work, b2, coordinator, setOf<Bond>(['After']))
    }
  } else {
    // it stays
  }
  return work
}

/**
 * Where we are no majority, the other side may be fencing us: it is to win if it has the most important resources.
 * (spec/policy/fencing.mu:56)
 */
export function hasHeadStart(work: Work_, h: number): boolean {
  if (work.options.priorityDelay === 0 ||
    !same(itemAt(work.hosts, h, '57:41').cause, Departed$({ kind: 'Departed' }))) {
    return false
  }
  const members = new List<number>(
    indices(work.hosts).items.filter(n => itemAt(work.hosts, n, '58:55').reach === 'Member'),
  )
  const weights = new List<number>(members.items.map(n2 => importance(work, n2)))
  const majority = 2 * size(new List<number>(members.items.filter(n3 => itemAt(work.hosts, n3, '60:53').online))) >
    size(members)
  return !majority && min(weights, '61:27') < max(weights, '61:42') && importance(work, h) === max(weights, '61:82')
}

/**
 * Of what runs on a node and in its guests; a promoted instance counts for a little more.
 * (spec/policy/fencing.mu:65)
 */
export function importance(work: Work_, h: number): number {
  return sum(
    work.resources.items.filter(
      r => r.sort === 'Primitive' &&
        !r.failed &&
        score(r.meta, 'priority', 0) !== 0 &&
        r.active.items.some(n => n === h || carries(work, h, n))
    ).map(r => int(score(r.meta, 'priority', 0) + (r.role === promoted ? 1 : 0), '70:5')),
    '68:10',
  )
}

/** spec/policy/fencing.mu:79 */
export function carries(work: Work_, h: number, guest: number): boolean {
  const c = containerOf(work, guest)
  if (c !== null) return includes(itemAt(work.resources, c, '80:19').active, h)
  return false
}

/** A guest is fenced by what is done to its container: an event stands for that. (spec/policy/fencing.mu:85) */
export function withGuest(given2: Work_, h: number): Work_ {
  const c = containerOf(given2, h) ?? 0
  const stop = latest(given2, c, 'Stop', null)
  const made = fence(given2, h)
  let work: Work_ = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '90:3'), { pseudo: true }), '90:3'),
  })
  const key2 = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key2, alter(itemAt(work.actions, key2, '91:3'), { runnable: true }), '91:3'),
  })
  const key3 = made.action
  work = alter(work, {
    actions: replaceAt(
      work.actions,
      key3,
      alter(itemAt(work.actions, key3, '92:3'), {
        key: alter(itemAt(work.actions, key3, '92:3').key, {
          moment: latest(given2, c, 'Start', null) === null ? 'off' : 'reboot',
        }),
      }),
      '92:3',
    ),
  })
  if (stop !== null) {
    const host = itemAt(work.actions, stop, '95:18').host ?? 0
    const first2 = itemAt(work.actions, stop, '96:22').pseudo ? fence(work, host) : Made$({ work, action: stop })
    work = tie(first2.work, first2.action, made.action, setOf<Bond>(['Implies', 'Blocks']))
  } else {
    const a = latest(work, itemAt(work.hosts, h, '100:26').connection ?? 0, 'Stop', null)
    if (a !== null) {
      work = tie(work, a, made.action, setOf<Bond>(['After']))
    } else {
      // all has stopped
    }
  }
  return around(work, made.action, h)
}

/** spec/policy/fencing.mu:109 */
export function behindStops(given2: Work_, shutdown: number, h: number): Work_ {
  let work: Work_ = given2
  for (const a of indices(given2.actions).items) {
    const action = itemAt(given2.actions, a, '112:18')
    const r = action.resource
    matched: {
      if (r !== null) {
        if (action.task === 'Stop' && action.host === h) {
          const resource = itemAt(work.resources, r, '115:24')
          if (!resource.maintenance &&
            !itemAt(work.hosts, h, '116:45').maintenance &&
            (resource.managed || resource.blocked)) {
            work = alter(work, {
              actions: replaceAt(
                work.actions,
                a,
                alter(itemAt(work.actions, a, '117:11'), { optional: false }),
                '117:11',
              ),
            })
            work = order(
              work,
              Done$({ kind: 'Done', action: a }),
              Done$({ kind: 'Done', action: shutdown }),
              setOf<Bond>(['After', 'Blocks']),
            )
          }
          break matched
        }
      }
      {
        // it concerns no resource there
        break matched
      }
    }
  }
  return work
}

/** What depends on the fencing of a node. (spec/policy/fencing.mu:128) */
export function around(given2: Work_, fencing: number, h: number): Work_ {
  let work: Work_ = given2
  for (const r of indices(given2.resources).items) {
    if (size(itemAt(work.resources, r, '131:8').members) === 0 && itemAt(work.resources, r, '131:44').managed) {
      work = stopsAfter(startsAfter(work, r, fencing, h), r, fencing, h)
    }
  }
  return work
}

/** spec/policy/fencing.mu:138 */
export function startsAfter(given2: Work_, r: number, fencing: number, h: number): Work_ {
  let work: Work_ = given2
  for (const a of itemAt(work.acts, r, '140:12').items) {
    const action = itemAt(work.actions, a, '141:18')
    const resource = itemAt(work.resources, r, '142:20')
    const known = has(resource.probed, h) ||
      given(
        resource.parent,
        it => it !== null ? !resource.unique && has(itemAt(work.resources, it, '146:51').probed, h) : false,
      )
    if (action.needs === 'Fencing') {
      work = tie(work, fencing, a, setOf<Bond>(['After']))
    }
    if (action.needs === 'Quorum' &&
      action.task === 'Start' &&
      itemAt(resource.scores, h, '150:60') !== null &&
      !known) {
      work = tie(work, fencing, a, setOf<Bond>(['After', 'Blocks']))
    }
  }
  return work
}

/** A stop on a fenced node need not be done: it follows from the fencing. (spec/policy/fencing.mu:158) */
export function stopsAfter(given2: Work_, r: number, fencing: number, h: number): Work_ {
  let work: Work_ = given2
  const bundled = itemAt(work.resources, r, '161:17').bundle !== null
  const waits = itemAt(work.resources, r, '162:15').needs === 'Fencing' ||
    itemAt(work.hosts, h, '162:53').reach === 'Guest'
  for (const a of those(work, r, plain('Stop'), h).items) {
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '164:5'), { pseudo: true }), '164:5'),
    })
    work = alter(work, {
      actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '165:5'), { runnable: true }), '165:5'),
    })
    if (waits) {
      if (!bundled) {
        work = tie(work, fencing, a, setOf<Bond>(['OnlyOrder']))
      }
      const whole = latest(work, topOf(work, r), 'Stop', null)
      if (whole !== null) {
        work = tie(work, fencing, whole, setOf<Bond>(['OnlyOrder']))
      } else {
        // it has no parent
      }
    }
    if (itemAt(work.resources, r, '173:8').notify) {
      work = toldOfFencing(work, r, fencing)
    }
  }
  for (const a2 of those(work, r, plain('Demote'), h).items) {
    if (!itemAt(work.hosts, h, '176:12').online ||
      itemAt(work.hosts, h, '176:36').unclean ||
      itemAt(work.resources, r, '176:61').failed) {
      work = alter(work, {
        actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '177:7'), { pseudo: true }), '177:7'),
      })
      work = alter(work, {
        actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '178:7'), { runnable: true }), '178:7'),
      })
      if (waits && !bundled) {
        work = tie(work, fencing, a2, setOf<Bond>(['After', 'OnlyOrder']))
      }
    }
  }
  return work
}
