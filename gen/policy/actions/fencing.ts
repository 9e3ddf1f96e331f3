// Written by `npm run gen` from spec/policy/actions/fencing.mu. Do not edit.

import { alter, append, drop, given, has, indices, last, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, same, setOf } from '../../../src/core/value.ts'
import {
  type ActionResult,
  addOrdering,
  appendAction,
  ensureFencing,
  findActions,
  latestAction,
  relate,
  taskKey,
} from '../../policy/actions/actions.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import { notifyAfterFencing } from '../../policy/actions/notifications.ts'
import { type OrderingEnd, type OrderingFlag, type SchedulerState, isClusterNode, topOf } from '../../policy/state.ts'
import { containerOf, mayFence } from '../../policy/unpack/remotes.ts'

/**
 * Schedules the fencing of unclean nodes and the shutdown of nodes that requested it, and orders resource actions around both.
 * This implements the "Fencing" chapter of Pacemaker Explained, with concurrent-fencing, priority-fencing-delay and `requires`.
 */

const file = 'spec/policy/actions/fencing.mu'
const { itemAt, max, min, replaceAt } = partialOps(file)

const OneAction$ = maker<OrderingEnd>('kind', 'action')
const ByKey$ = maker<OrderingEnd>('kind', 'resource', 'key')
const Departed$ = maker<Cause>('kind')
const ActionResult$ = maker<ActionResult>('work', 'action')

const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$Implies = setOf<OrderingFlag>(['Implies'])
const Bond$Implies$Blocks = setOf<OrderingFlag>(['Implies', 'Blocks'])
const Bond$After$Blocks = setOf<OrderingFlag>(['After', 'Blocks'])
const Bond$OnlyOrder = setOf<OrderingFlag>(['OnlyOrder'])
const Bond$After$OnlyOrder = setOf<OrderingFlag>(['After', 'OnlyOrder'])

export function anyManaged(work: SchedulerState): boolean {
  return work.resources.items.some(r => r.managed)
}

/** Schedules all fencing and shutdowns. No node is fenced unless some resource is managed. */
export function scheduleFencingAndShutdowns(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  let fencing: List<number> = List.of<number>()
  let shutdowns: List<number> = List.of<number>()
  let dcAction: number | null = null as number | null
  const managed = anyManaged(work2)
  for (const h of indices(work2.hosts).items) {
    const node = itemAt(work2.hosts, h, '19:16')
    const isDc = work2.cib.coordinator === h
    if (node.reach === 'Guest') {
      if (node.renewed && managed && mayFence(work2, h)) {
        work2 = fenceGuest(work2, h)
      }
    } else if (node.unclean && managed && mayFence(work2, h)) {
      const made = ensureFencing(work2, h)
      work2 = orderAroundFencing(made.work, made.action, h)
      work2 = orderBeforeReconnect(work2, made.action, h)
      if (needsPriorityDelay(work2, h)) {
        const key = made.action
        work2 = alter(work2, {
          actions: replaceAt(
            work2.actions,
            key,
            alter(itemAt(work2.actions, key, '28:9'), { delay: work2.options.priorityDelay }),
            '28:9',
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
              work2 = relate(work2, before2, made.action, Bond$After)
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
      work2 = orderStopsBeforeShutdown(appendAction(work2, null, taskKey('Shutdown'), h, false), a, h)
      if (isDc) {
        dcAction = a
      } else {
        shutdowns = append(shutdowns, a)
      }
    }
  }
  if (dcAction !== null) {
    const a2 = dcAction
    if (itemAt(work2.actions, a2, '46:8').task === 'Shutdown') {
      for (const b of shutdowns.items) {
        work2 = relate(work2, b, a2, Bond$After)
      }
    }
    for (const b2 of (work2.options.concurrentFencing ? fencing : drop(fencing, size(fencing) - 1)).items) {
      work2 = relate(work2, b2, a2, Bond$After)
    }
  } else {}
  return work2
}

/** With a reconnect_interval, the connection's fail count is cleared only after its node has been fenced. */
export function orderBeforeReconnect(given2: SchedulerState, fencing: number, h: number): SchedulerState {
  const c = itemAt(given2.hosts, h, '55:94').connection
  if (c !== null) {
    if (itemAt(given2.resources, c, '56:17').pause > 0) {
      return addOrdering(
        given2,
        OneAction$({ kind: 'Done', action: fencing }),
        ByKey$({ kind: 'Any', resource: c, key: taskKey('ClearFailures') }),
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
 */
export function needsPriorityDelay(work: SchedulerState, h: number): boolean {
  if (work.options.priorityDelay === 0 ||
    !same(itemAt(work.hosts, h, '64:41').cause, Departed$({ kind: 'Departed' })) ||
    !isClusterNode(itemAt(work.hosts, h, '64:100'))) {
    return false
  }
  const members = new List<number>(indices(work.hosts).items.filter(n => isClusterNode(itemAt(work.hosts, n, '67:69'))))
  const weights = new List<number>(members.items.map(n2 => itemAt(work.hosts, n2, '68:18').importance))
  const majority = 2 * size(new List<number>(members.items.filter(n3 => itemAt(work.hosts, n3, '69:53').online))) >
    size(members)
  return !majority &&
    min(weights, '70:27') < max(weights, '70:42') &&
    itemAt(work.hosts, h, '70:59').importance === max(weights, '70:85')
}

/**
 * Fences a guest node that must be reset. The fencing is a pseudo-action that follows the stop of its container, or the fencing
 * of the container's node.
 */
export function fenceGuest(given2: SchedulerState, h: number): SchedulerState {
  const c = containerOf(given2, h) ?? 0
  const stop = latestAction(given2, c, 'Stop', null)
  const made = ensureFencing(given2, h)
  let work: SchedulerState = made.work
  const key = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '80:3'), { pseudo: true }), '80:3'),
  })
  const key2 = made.action
  work = alter(work, {
    actions: replaceAt(work.actions, key2, alter(itemAt(work.actions, key2, '81:3'), { runnable: true }), '81:3'),
  })
  const key3 = made.action
  work = alter(work, {
    actions: replaceAt(
      work.actions,
      key3,
      alter(itemAt(work.actions, key3, '82:3'), {
        key: alter(itemAt(work.actions, key3, '82:3').key, {
          moment: latestAction(given2, c, 'Start', null) === null ? 'off' : 'reboot',
        }),
      }),
      '82:3',
    ),
  })
  if (stop !== null) {
    const node = itemAt(work.actions, stop, '85:18').host ?? 0
    const first2 = itemAt(work.actions, stop, '86:22').pseudo
      ? ensureFencing(work, node)
      : ActionResult$({ work, action: stop })
    work = relate(first2.work, first2.action, made.action, Bond$Implies$Blocks)
  } else {
    const a = latestAction(work, itemAt(work.hosts, h, '90:29').connection ?? 0, 'Stop', null)
    if (a !== null) {
      work = relate(work, a, made.action, Bond$After)
    } else {}
  }
  return orderAroundFencing(work, made.action, h)
}

/**
 * Makes the stops on a node required, and orders them before its shutdown. Resources in maintenance are left running, as are
 * unmanaged ones that are not blocked.
 */
export function orderStopsBeforeShutdown(given2: SchedulerState, shutdown: number, h: number): SchedulerState {
  let work: SchedulerState = given2
  for (const a of indices(given2.actions).items) {
    const action = itemAt(given2.actions, a, '103:18')
    const r = action.resource
    matched: {
      if (r !== null) {
        if (action.task === 'Stop' && action.host === h) {
          const resource = itemAt(work.resources, r, '105:22')
          if (!resource.maintenance &&
            !itemAt(work.hosts, h, '106:43').maintenance &&
            (resource.managed || resource.blocked)) {
            work = alter(work, {
              actions: replaceAt(
                work.actions,
                a,
                alter(itemAt(work.actions, a, '107:9'), { optional: false }),
                '107:9',
              ),
            })
            work = addOrdering(
              work,
              OneAction$({ kind: 'Done', action: a }),
              OneAction$({ kind: 'Done', action: shutdown }),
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

/** Orders the actions of all managed primitives relative to the fencing of a node. */
export function orderAroundFencing(given2: SchedulerState, fencing: number, h: number): SchedulerState {
  let work: SchedulerState = given2
  for (const r of indices(given2.resources).items) {
    if (size(itemAt(work.resources, r, '119:8').members) === 0 && itemAt(work.resources, r, '119:44').managed) {
      work = implyStopsByFencing(orderStartsAfterFencing(work, r, fencing, h), r, fencing, h)
    }
  }
  return work
}

/**
 * Orders after the fencing all actions that require fencing. A start that requires only quorum also waits if the resource is
 * allowed on the fenced node and its state there is unknown.
 */
export function orderStartsAfterFencing(work: SchedulerState, r: number, fencing: number, h: number): SchedulerState {
  let work2: SchedulerState = work
  for (const a of itemAt(work2.acts, r, '129:12').items) {
    const action = itemAt(work2.actions, a, '130:18')
    const resource = itemAt(work2.resources, r, '131:20')
    const known = has(resource.probed, h) ||
      given(
        resource.parent,
        it => it !== null ? !resource.unique && has(itemAt(work2.resources, it, '135:51').probed, h) : false,
      )
    if (action.needs === 'Fencing') {
      work2 = relate(work2, fencing, a, Bond$After)
    }
    if (action.needs === 'Quorum' &&
      action.task === 'Start' &&
      itemAt(resource.scores, h, '139:63') !== null &&
      !known) {
      work2 = relate(work2, fencing, a, Bond$After$Blocks)
    }
  }
  return work2
}

/** Turns stops and demotions on a fenced node into pseudo-actions, because the fencing implies them. */
export function implyStopsByFencing(work: SchedulerState, r: number, fencing: number, h: number): SchedulerState {
  let work2: SchedulerState = work
  const bundled = itemAt(work2.resources, r, '148:17').bundle !== null
  const waits = itemAt(work2.resources, r, '149:15').needs === 'Fencing' ||
    itemAt(work2.hosts, h, '149:56').reach === 'Guest'
  for (const a of findActions(work2, r, taskKey('Stop'), h).items) {
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '151:5'), { pseudo: true }), '151:5'),
    })
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '152:5'), { runnable: true }), '152:5'),
    })
    if (waits) {
      if (!bundled) {
        work2 = relate(work2, fencing, a, Bond$OnlyOrder)
      }
      const parentStop = latestAction(work2, topOf(work2, r), 'Stop', null)
      if (parentStop !== null) {
        work2 = relate(work2, fencing, parentStop, Bond$OnlyOrder)
      } else {}
    }
    if (itemAt(work2.resources, r, '159:8').notify) {
      work2 = notifyAfterFencing(work2, r, fencing)
    }
  }
  for (const a2 of findActions(work2, r, taskKey('Demote'), h).items) {
    if (!itemAt(work2.hosts, h, '162:12').online ||
      itemAt(work2.hosts, h, '162:36').unclean ||
      itemAt(work2.resources, r, '162:61').failed) {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a2, alter(itemAt(work2.actions, a2, '163:7'), { pseudo: true }), '163:7'),
      })
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a2, alter(itemAt(work2.actions, a2, '164:7'), { runnable: true }), '164:7'),
      })
      if (waits && !bundled) {
        work2 = relate(work2, fencing, a2, Bond$After$OnlyOrder)
      }
    }
  }
  return work2
}
