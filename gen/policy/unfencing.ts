// Written by `npm run gen` from spec/policy/unfencing.mu. Do not edit.

import { alter, indices, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, maker, setOf } from '../../src/core/value.ts'
import { type Made, because, eventOn, order, plain, tie, withAction } from '../policy/actions.ts'
import type { Cause } from '../policy/causes.ts'
import { mayFence } from '../policy/remotes.ts'
import type { Bond, End, Key, Work_ } from '../policy/state.ts'
import { truth, word } from '../policy/values.ts'

/**
 * Unfencing: where fencing takes disks or a network from a node, the node has to be given them before anything runs there.
 */

const file = 'spec/policy/unfencing.mu'
const { itemAt, replaceAt } = partialOps(file)

const Key$ = maker<Key>('task', 'interval', 'about', 'moment')
const Made$ = maker<Made>('work', 'action')
const NeededFor$ = maker<Cause>('kind', 'action')
const Any$ = maker<End>('kind', 'resource', 'key')
const Done$ = maker<End>('kind', 'action')

const Bond$Implied = setOf<Bond>(['Implied'])
const Bond$After$SameNode = setOf<Bond>(['After', 'SameNode'])
const Bond$ImpliesThere$SameNode = setOf<Bond>(['ImpliesThere', 'SameNode'])

export const letIn: Key = Key$({ task: 'Fence', interval: 0, about: null, moment: 'on' })

/**
 * The unfencing of a node. It is needed by itself where a device is not what it was at the last one.
 * (spec/policy/unfencing.mu:12)
 */
export function unfence(work: Work_, h: number): Made {
  const a = eventOn(work, letIn, h)
  if (a !== null) return Made$({ work, action: a })
  return Made$({
    work: withAction(
      work,
      null,
      letIn,
      h,
      !(truth(itemAt(work.hosts, h, '20:18').attributes, '#device-changed', false) && mayFence(work, h)),
    ),
    action: size(work.actions),
  })
}

/** Only a node that is there, and stays, is let in. (spec/policy/unfencing.mu:27) */
export function unfenced(given2: Work_, h: number, cause: Cause): Work_ {
  const host = itemAt(given2.hosts, h, '28:14')
  if (!given2.options.unfencing || !host.online || host.unclean || host.shutdown) {
    return given2
  }
  const made = unfence(given2, h)
  let work: Work_ = because(made, itemAt(made.work.actions, made.action, '33:28').reason ?? cause)
  if (mayFence(work, h)) {
    const key = made.action
    work = alter(work, {
      actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '34:26'), { optional: false }), '34:26'),
    })
  }
  return work
}

/**
 * A probe or a start waits for it, and asks for it where the node has not been let in since it booted.
 * (spec/policy/unfencing.mu:39)
 */
export function afterUnfencing(given2: Work_, r: number, a: number, bond: Bond): Work_ {
  if (!given2.options.unfencing || itemAt(given2.actions, a, '40:37').host === null) {
    return given2
  }
  if (!itemAt(given2.resources, r, '41:10').device && !itemAt(given2.resources, r, '41:44').needsUnfencing) {
    return given2
  }
  const h = itemAt(given2.actions, a, '42:11').host ?? 0
  const made = unfence(given2, h)
  const work = tie(made.work, made.action, a, setOf<Bond>([bond]))
  return word(itemAt(work.hosts, h, '45:18').attributes, '#node-unfenced', '0') === '0'
    ? unfenced(work, h, NeededFor$({ kind: 'NeededFor', action: a }))
    : work
}

/** spec/policy/unfencing.mu:48 */
export function beforeUnfencing(work: Work_, r: number, stop: number, h: number): Work_ {
  if (!itemAt(work.resources, r, '49:10').needsUnfencing) {
    return work
  }
  const made = unfence(work, h)
  return tie(made.work, stop, made.action, Bond$Implied)
}

/**
 * What runs on a node that is let in anew stops before that, and starts after it.
 * (spec/policy/unfencing.mu:55)
 */
export function aroundUnfencing(given2: Work_, r: number): Work_ {
  if (!itemAt(given2.resources, r, '56:10').needsUnfencing) {
    return given2
  }
  let work: Work_ = given2
  for (const h2 of indices(given2.hosts).items.filter(
    h => itemAt(itemAt(given2.resources, r, '58:51').scores, h, '58:51') !== null
  )) {
    const made = unfence(work, h2)
    work = order(
      made.work,
      Any$({ kind: 'Any', resource: r, key: plain('Stop') }),
      Done$({ kind: 'Done', action: made.action }),
      Bond$After$SameNode,
    )
    work = order(
      work,
      Done$({ kind: 'Done', action: made.action }),
      Any$({ kind: 'Any', resource: r, key: plain('Start') }),
      Bond$ImpliesThere$SameNode,
    )
  }
  return work
}
