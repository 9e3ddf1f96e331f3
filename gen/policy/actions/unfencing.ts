// Written by `npm run gen` from spec/policy/actions/unfencing.mu. Do not edit.

import { alter, indices, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, setOf } from '../../../src/core/value.ts'
import {
  type ActionResult,
  addOrdering,
  appendAction,
  findNodeAction,
  relate,
  setReason,
  taskKey,
} from '../../policy/actions/actions.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import type { ActionKey, OrderingEnd, OrderingFlag, SchedulerState } from '../../policy/state.ts'
import { mayFence } from '../../policy/unpack/remotes.ts'
import { boolValue, textValue } from '../../policy/values.ts'

/**
 * Unfencing: with fabric fencing, a node's access to storage or the network must be restored before resources are probed or
 * started there. This implements provides=unfencing and requires=unfencing ("Unfencing" in Pacemaker Explained).
 */

const file = 'spec/policy/actions/unfencing.mu'
const { itemAt, replaceAt } = partialOps(file)

const ActionKey$ = maker<ActionKey>('task', 'interval', 'about', 'moment')
const ActionResult$ = maker<ActionResult>('work', 'action')
const NeededFor$ = maker<Cause>('kind', 'action')
const ByKey$ = maker<OrderingEnd>('kind', 'resource', 'key')
const OneAction$ = maker<OrderingEnd>('kind', 'action')

const Bond$Implied = setOf<OrderingFlag>(['Implied'])
const Bond$After$SameNode = setOf<OrderingFlag>(['After', 'SameNode'])
const Bond$ImpliesThere$SameNode = setOf<OrderingFlag>(['ImpliesThere', 'SameNode'])

/** The key of an unfencing action: fencing with the action `on`. */
export const unfencingKey: ActionKey = ActionKey$({ task: 'Fence', interval: 0, about: null, moment: 'on' })

/**
 * Finds or creates the unfencing of a node. It is optional, unless a device's definition has changed since the last unfencing.
 */
export function ensureUnfencing(work: SchedulerState, h: number): ActionResult {
  const a = findNodeAction(work, unfencingKey, h)
  if (a !== null) return ActionResult$({ work, action: a })
  return ActionResult$({
    work: appendAction(
      work,
      null,
      unfencingKey,
      h,
      !(boolValue(itemAt(work.hosts, h, '23:24').attributes, '#device-changed', false) && mayFence(work, h)),
    ),
    action: size(work.actions),
  })
}

/** Requires the unfencing of a node, if it is online, clean and not shutting down. */
export function requireUnfencing(given2: SchedulerState, h: number, cause: Cause): SchedulerState {
  const node = itemAt(given2.hosts, h, '31:14')
  if (!given2.options.unfencing || !node.online || node.unclean || node.shutdown) {
    return given2
  }
  const made = ensureUnfencing(given2, h)
  let work: SchedulerState = setReason(made, itemAt(made.work.actions, made.action, '36:30').reason ?? cause)
  if (mayFence(work, h)) {
    const key = made.action
    work = alter(work, {
      actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '37:26'), { optional: false }), '37:26'),
    })
  }
  return work
}

/** Orders a probe or start after unfencing, and requires the unfencing if the node has not been unfenced yet. */
export function orderAfterUnfencing(
  given2: SchedulerState,
  r: number,
  a: number,
  orderFlag: OrderingFlag,
): SchedulerState {
  if (!given2.options.unfencing || itemAt(given2.actions, a, '43:37').host === null) {
    return given2
  }
  if (!itemAt(given2.resources, r, '44:10').device && !itemAt(given2.resources, r, '44:51').needsUnfencing) {
    return given2
  }
  const h = itemAt(given2.actions, a, '45:11').host ?? 0
  const made = ensureUnfencing(given2, h)
  const work = relate(made.work, made.action, a, setOf<OrderingFlag>([orderFlag]))
  return textValue(itemAt(work.hosts, h, '49:18').attributes, '#node-unfenced', '0') === '0'
    ? requireUnfencing(work, h, NeededFor$({ kind: 'NeededFor', action: a }))
    : work
}

/**
 * Orders a stop before the unfencing of its node. Despite its name, `ThenImpliesFirst` does not make an optional stop required here.
 */
export function orderBeforeUnfencing(work: SchedulerState, r: number, stop: number, h: number): SchedulerState {
  if (!itemAt(work.resources, r, '55:10').needsUnfencing) {
    return work
  }
  const made = ensureUnfencing(work, h)
  return relate(made.work, stop, made.action, Bond$Implied)
}

/**
 * Orders a resource's stop before, and its start after, the unfencing of each allowed node. Unfencing a node therefore restarts
 * the resource there.
 */
export function orderAroundUnfencing(given2: SchedulerState, r: number): SchedulerState {
  if (!itemAt(given2.resources, r, '63:10').needsUnfencing) {
    return given2
  }
  let work: SchedulerState = given2
  for (const h2 of indices(given2.hosts).items.filter(
    h => itemAt(itemAt(given2.resources, r, '65:51').scores, h, '65:51') !== null
  )) {
    const made = ensureUnfencing(work, h2)
    work = addOrdering(
      made.work,
      ByKey$({ kind: 'Any', resource: r, key: taskKey('Stop') }),
      OneAction$({ kind: 'Done', action: made.action }),
      Bond$After$SameNode,
    )
    work = addOrdering(
      work,
      OneAction$({ kind: 'Done', action: made.action }),
      ByKey$({ kind: 'Any', resource: r, key: taskKey('Start') }),
      Bond$ImpliesThere$SameNode,
    )
  }
  return work
}
