// Written by `npm run gen` from spec/policy/actions/fencing.mu. Do not edit.

import { alter, append, drop, given, has, indices, last, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, same, setOf } from '../../../src/core/value.ts'
import { type Made, fence, latest, order, plain, those, tie, withAction } from '../../policy/actions/actions.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import { toldOfFencing } from '../../policy/actions/notifications.ts'
import { type Bond, type End, type Work_, isOnRing, topOf } from '../../policy/state.ts'
import { containerOf, mayFence } from '../../policy/unpack/remotes.ts'

/**
 * Schedules the fencing of unclean nodes and the shutdown of nodes that requested it, and orders resource actions around both.
 * This implements the "Fencing" chapter of Pacemaker Explained, with concurrent-fencing, priority-fencing-delay and `requires`.
 */

const file = 'spec/policy/actions/fencing.mu'
const { itemAt, max, min, replaceAt } = partialOps(file)

const Done$ = maker<End>('kind', 'action')
const Any$ = maker<End>('kind', 'resource', 'key')
const Departed$ = maker<Cause>('kind')
const Made$ = maker<Made>('work', 'action')

const Bond$After = setOf<Bond>(['After'])
const Bond$Implies = setOf<Bond>(['Implies'])
const Bond$Implies$Blocks = setOf<Bond>(['Implies', 'Blocks'])
const Bond$After$Blocks = setOf<Bond>(['After', 'Blocks'])
const Bond$OnlyOrder = setOf<Bond>(['OnlyOrder'])
const Bond$After$OnlyOrder = setOf<Bond>(['After', 'OnlyOrder'])

/** spec/policy/actions/fencing.mu:9 */
export function anyManaged(work: Work_): boolean {
  return work.resources.items.some(r => r.managed)
}

/**
 * Schedules all fencing and shutdowns. No node is fenced unless some resource is managed.
 * (spec/policy/actions/fencing.mu:12)
 */
export function withFencing(work: Work_): Work_ {
  let work2: Work_ = work
  let fencing: List<number> = List.of<number>()
  let shutdowns: List<number> = List.of<number>()
  let dcAction: number | null = null as number | null
  const managed = anyManaged(work2)
  for (const h of indices(work2.hosts).items) {
    const node = itemAt(work2.hosts, h, '18:16')
    const isDc = work2.cib.coordinator === h
    if (node.reach === 'Guest') {
      if (node.renewed && managed && mayFence(work2, h)) {
        work2 = withGuest(work2, h)
      }
    } else if (node.unclean && managed && mayFence(work2, h)) {
      const made = fence(work2, h)
      work2 = around(made.work, made.action, h)
      work2 = beforeReconnecting(work2, made.action, h)
      if (hasHeadStart(work2, h)) {
        const key = made.action
        work2 = alter(work2, {
          actions: replaceAt(
            work2.actions,
            key,
            alter(itemAt(work2.actions, key, '26:34'), { delay: work2.options.priorityDelay }),
            '26:34',
          ),
        })
      }
      if (isDc) {
        dcAction = made.action
      } else {
        const before2 = last(fencing)
        matched: {
          if (before2 !== null) {
            if (!work2.options.concurrentFencing) {
              work2 = tie(work2, before2, made.action, Bond$After)
              break matched
            }
          }
          {
            break matched
          }
        }
        fencing = append(fencing, made.action)
      }
    } else if (node.online && node.shutdown && node.reach === 'Member') {
      const a = size(work2.actions)
      work2 = behindStops(withAction(work2, null, plain('Shutdown'), h, false), a, h)
      if (isDc) {
        dcAction = a
      } else {
        shutdowns = append(shutdowns, a)
      }
    }
  }
  if (dcAction !== null) {
    const a2 = dcAction
    if (itemAt(work2.actions, a2, '43:8').task === 'Shutdown') {
      for (const b of shutdowns.items) {
        work2 = tie(work2, b, a2, Bond$After)
      }
    }
    for (const b2 of (work2.options.concurrentFencing ? fencing : drop(fencing, size(fencing) - 1)).items) {
      work2 = tie(work2, b2, a2, Bond$After)
    }
  } else {}
  return work2
}

/**
 * With a reconnect_interval, the connection's fail count is cleared only after its node has been fenced.
 * (spec/policy/actions/fencing.mu:52)
 */
export function beforeReconnecting(given2: Work_, fencing: number, h: number): Work_ {
  const c = itemAt(given2.hosts, h, '52:72').connection
  if (c !== null) {
    if (itemAt(given2.resources, c, '53:17').pause > 0) {
      return order(
        given2,
        Done$({ kind: 'Done', action: fencing }),
        Any$({ kind: 'Any', resource: c, key: plain('ClearFailures') }),
        Bond$Implies,
      )
    }
  }
  {
    return given2
  }
}

/**
 * Whether priority-fencing-delay applies to fencing `h`: it has left the membership, this partition has no majority, and `h` has
 * the highest total resource priority. The delay lets `h` win a fencing race.
 * (spec/policy/actions/fencing.mu:59)
 */
export function hasHeadStart(work: Work_, h: number): boolean {
  if (work.options.priorityDelay === 0 ||
    !same(itemAt(work.hosts, h, '60:41').cause, Departed$({ kind: 'Departed' })) ||
    !isOnRing(itemAt(work.hosts, h, '60:95'))) {
    return false
  }
  const members = new List<number>(indices(work.hosts).items.filter(n => isOnRing(itemAt(work.hosts, n, '63:64'))))
  const weights = new List<number>(members.items.map(n2 => itemAt(work.hosts, n2, '64:18').importance))
  const majority = 2 * size(new List<number>(members.items.filter(n3 => itemAt(work.hosts, n3, '65:53').online))) >
    size(members)
  return !majority &&
    min(weights, '66:27') < max(weights, '66:42') &&
    itemAt(work.hosts, h, '66:59').importance === max(weights, '66:87')
}

/**
 * Fences a guest node. The fencing is a pseudo-action that follows the stop of its container, or the fencing of the container's
 * node. (spec/policy/actions/fencing.mu:71)
 */
export function withGuest(given2: Work_, h: number): Work_ {
  const c = containerOf(given2, h) ?? 0
  const stop = latest(given2, c, 'Stop', null)
  const made = fence(given2, h)
  let work: Work_ = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '76:3'), { pseudo: true }), '76:3'),
  })
  const key2 = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key2, alter(itemAt(work.actions, key2, '77:3'), { runnable: true }), '77:3'),
  })
  const key3 = made.action
  work = alter(work, {
    actions: replaceAt(
      work.actions,
      key3,
      alter(itemAt(work.actions, key3, '78:3'), {
        key: alter(itemAt(work.actions, key3, '78:3').key, {
          moment: latest(given2, c, 'Start', null) === null ? 'off' : 'reboot',
        }),
      }),
      '78:3',
    ),
  })
  if (stop !== null) {
    const node = itemAt(work.actions, stop, '81:18').host ?? 0
    const first2 = itemAt(work.actions, stop, '82:22').pseudo ? fence(work, node) : Made$({ work, action: stop })
    work = tie(first2.work, first2.action, made.action, Bond$Implies$Blocks)
  } else {
    const a = latest(work, itemAt(work.hosts, h, '86:23').connection ?? 0, 'Stop', null)
    if (a !== null) {
      work = tie(work, a, made.action, Bond$After)
    } else {}
  }
  return around(work, made.action, h)
}

/**
 * Makes the stops on a node required, and orders them before its shutdown. Resources in maintenance are left running, as are
 * unmanaged ones that are not blocked. (spec/policy/actions/fencing.mu:96)
 */
export function behindStops(given2: Work_, shutdown: number, h: number): Work_ {
  let work: Work_ = given2
  for (const a of indices(given2.actions).items) {
    const action = itemAt(given2.actions, a, '99:18')
    const r = action.resource
    matched: {
      if (r !== null) {
        if (action.task === 'Stop' && action.host === h) {
          const resource = itemAt(work.resources, r, '101:22')
          if (!resource.maintenance &&
            !itemAt(work.hosts, h, '102:43').maintenance &&
            (resource.managed || resource.blocked)) {
            work = alter(work, {
              actions: replaceAt(
                work.actions,
                a,
                alter(itemAt(work.actions, a, '103:9'), { optional: false }),
                '103:9',
              ),
            })
            work = order(
              work,
              Done$({ kind: 'Done', action: a }),
              Done$({ kind: 'Done', action: shutdown }),
              Bond$After$Blocks,
            )
          }
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return work
}

/**
 * Orders the actions of all managed primitives relative to the fencing of a node.
 * (spec/policy/actions/fencing.mu:112)
 */
export function around(given2: Work_, fencing: number, h: number): Work_ {
  let work: Work_ = given2
  for (const r of indices(given2.resources).items) {
    if (size(itemAt(work.resources, r, '115:8').members) === 0 && itemAt(work.resources, r, '115:44').managed) {
      work = stopsAfter(startsAfter(work, r, fencing, h), r, fencing, h)
    }
  }
  return work
}

/**
 * Orders after the fencing all actions that require fencing. A start that requires only quorum also waits if the resource is
 * allowed on the fenced node and its state there is unknown. (spec/policy/actions/fencing.mu:124)
 */
export function startsAfter(work: Work_, r: number, fencing: number, h: number): Work_ {
  let work2: Work_ = work
  for (const a of itemAt(work2.acts, r, '125:12').items) {
    const action = itemAt(work2.actions, a, '126:18')
    const resource = itemAt(work2.resources, r, '127:20')
    const known = has(resource.probed, h) ||
      given(
        resource.parent,
        it => it !== null ? !resource.unique && has(itemAt(work2.resources, it, '131:51').probed, h) : false,
      )
    if (action.needs === 'Fencing') {
      work2 = tie(work2, fencing, a, Bond$After)
    }
    if (action.needs === 'Quorum' &&
      action.task === 'Start' &&
      itemAt(resource.scores, h, '135:60') !== null &&
      !known) {
      work2 = tie(work2, fencing, a, Bond$After$Blocks)
    }
  }
  return work2
}

/**
 * Turns stops and demotions on a fenced node into pseudo-actions, because the fencing implies them.
 * (spec/policy/actions/fencing.mu:142)
 */
export function stopsAfter(work: Work_, r: number, fencing: number, h: number): Work_ {
  let work2: Work_ = work
  const bundled = itemAt(work2.resources, r, '144:17').bundle !== null
  const waits = itemAt(work2.resources, r, '145:15').needs === 'Fencing' ||
    itemAt(work2.hosts, h, '145:53').reach === 'Guest'
  for (const a of those(work2, r, plain('Stop'), h).items) {
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '147:5'), { pseudo: true }), '147:5'),
    })
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '148:5'), { runnable: true }), '148:5'),
    })
    if (waits) {
      if (!bundled) {
        work2 = tie(work2, fencing, a, Bond$OnlyOrder)
      }
      const parentStop = latest(work2, topOf(work2, r), 'Stop', null)
      if (parentStop !== null) {
        work2 = tie(work2, fencing, parentStop, Bond$OnlyOrder)
      } else {}
    }
    if (itemAt(work2.resources, r, '155:8').notify) {
      work2 = toldOfFencing(work2, r, fencing)
    }
  }
  for (const a2 of those(work2, r, plain('Demote'), h).items) {
    if (!itemAt(work2.hosts, h, '158:12').online ||
      itemAt(work2.hosts, h, '158:36').unclean ||
      itemAt(work2.resources, r, '158:61').failed) {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a2, alter(itemAt(work2.actions, a2, '159:7'), { pseudo: true }), '159:7'),
      })
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a2, alter(itemAt(work2.actions, a2, '160:7'), { runnable: true }), '160:7'),
      })
      if (waits && !bundled) {
        work2 = tie(work2, fencing, a2, Bond$After$OnlyOrder)
      }
    }
  }
  return work2
}
