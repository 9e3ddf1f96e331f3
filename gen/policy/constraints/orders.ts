// Written by `npm run gen` from spec/policy/constraints/orders.mu. Do not edit.

import { alter, emptySet, size, union } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import { addOrdering, appendAction, findNodeAction, orderTasks, taskKey } from '../../policy/actions/actions.ts'
import type { Order, SetOrder } from '../../policy/cib.ts'
import { taskDemote, taskPromote, taskStart, taskStop } from '../../policy/ocf.ts'
import type { ActionKey, OrderingEnd, OrderingFlag, SchedulerState, Task } from '../../policy/state.ts'
import { scoreValue } from '../../policy/values.ts'

/**
 * Turns ordering constraints into orderings with `OrderingFlag`s. This implements "Specifying the Order in which Resources
 * Should Start/Stop" in Pacemaker Explained: `kind`, `symmetrical`, `require-all` and the clone option clone-min.
 *
 * `next` stands for Pacemaker's "then". An ordering with no flags is not added.
 */

const file = 'spec/policy/constraints/orders.mu'
const { itemAt, replaceAt } = partialOps(file)

const ByKey$ = maker<OrderingEnd>('kind', 'resource', 'key')
const OneAction$ = maker<OrderingEnd>('kind', 'action')

const Bond$After$OneWay = setOf<OrderingFlag>(['After', 'OneWay'])
const Bond$After$Implies$Blocks = setOf<OrderingFlag>(['After', 'Implies', 'Blocks'])
const Bond$After$Implies = setOf<OrderingFlag>(['After', 'Implies'])
const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$Serial = setOf<OrderingFlag>(['Serial'])
const Bond$After$Implied = setOf<OrderingFlag>(['After', 'Implied'])
const Bond$Counts$ShowsNext = setOf<OrderingFlag>(['Counts', 'ShowsNext'])
const Bond$Blocks = setOf<OrderingFlag>(['Blocks'])

export function taskOf(name2: string): Task {
  {
    if (name2 === taskStart) {
      return 'Start'
    }
  }
  {
    if (name2 === taskStop) {
      return 'Stop'
    }
  }
  {
    if (name2 === taskPromote) {
      return 'Promote'
    }
  }
  {
    if (name2 === taskDemote) {
      return 'Demote'
    }
  }
  {
    return 'Monitor'
  }
}

export function inverse(task: Task): Task {
  if (task === 'Start') return 'Stop'
  if (task === 'Stop') return 'Start'
  if (task === 'Promote') return 'Demote'
  return 'Promote'
}

/** Adds an ordering constraint, and its inverse if it is symmetrical. */
export function unpackOrder(given2: SchedulerState, o: Order): SchedulerState {
  const first2 = taskOf(o.firstTask)
  const next = taskOf(o.nextTask)
  const minRunnable = cloneMinOf(given2, o)
  const forward = minRunnable === 0
    ? orderTasks(given2, o.first, first2, o.next, next, forwardFlags(o))
    : orderAfterMinRunnable(
        given2,
        alter(taskKey('Enough'), { moment: o.name }),
        minRunnable,
        new List<OrderingEnd>(
          itemAt(given2.resources, o.first, '38:42').members.items.map(
            i => ByKey$({ kind: 'Any', resource: i, key: taskKey(first2) })
          ),
        ),
        ByKey$({ kind: 'Any', resource: o.next, key: taskKey(next) }),
        forwardFlags(o),
      )
  return orderTasks(forward, o.next, inverse(next), o.first, inverse(first2), inverseFlags(o))
}

/**
 * Adds the ordering between two members of adjacent resource sets, and its inverse. At least one of the sets has require-all=false;
 * other sets arrive as plain `Order`s.
 */
export function unpackSetOrder(given2: SchedulerState, among2: SetOrder): SchedulerState {
  const o = among2.order
  const first2 = taskOf(o.firstTask)
  const next = taskOf(o.nextTask)
  const forward = orderSetMember(
    given2,
    among2.firstSet,
    among2.neighbours,
    o.first,
    first2,
    ByKey$({ kind: 'Any', resource: o.next, key: taskKey(next) }),
    forwardFlags(o),
  )
  return orderSetMember(
    forward,
    among2.nextSet,
    among2.neighbours,
    o.next,
    inverse(next),
    ByKey$({ kind: 'Any', resource: o.first, key: taskKey(inverse(first2)) }),
    inverseFlags(o),
  )
}

/**
 * Adds one direction of an ordering between sets. `name` is the ID of the set of `r` if that has require-all=false, so that one
 * member suffices. That applies only to start and promote. Otherwise the pair is ordered only if it is `neighbours`: a sequential set
 * takes part only with its member nearest to the other set, and any other set with all its members.
 */
export function orderSetMember(
  work: SchedulerState,
  name2: string | null,
  neighbours: boolean,
  r: number,
  task: Task,
  next: OrderingEnd,
  orderFlags: SortedSet<OrderingFlag>,
): SchedulerState {
  if (name2 !== null) {
    if (isStartOrPromote(task) && size(orderFlags) !== 0) {
      return orderAfterMinRunnable(
        work,
        alter(taskKey('OneOfSet'), { moment: name2 }),
        1,
        List.of<OrderingEnd>(ByKey$({ kind: 'Any', resource: r, key: taskKey(task) })),
        next,
        orderFlags,
      )
    }
  }
  {
    return neighbours
      ? addOrdering(work, ByKey$({ kind: 'Any', resource: r, key: taskKey(task) }), next, orderFlags)
      : work
  }
}

export function isStartOrPromote(task: Task): boolean {
  return task === 'Start' || task === 'Promote'
}

/** The flags of the ordering as configured. */
export function forwardFlags(o: Order): SortedSet<OrderingFlag> {
  const it = o.strength
  if (it === 'Mandatory') return !(o.symmetrical ?? true)
    ? Bond$After$OneWay
    : isStartOrPromote(taskOf(o.firstTask)) ? Bond$After$Implies$Blocks : Bond$After$Implies
  if (it === 'Optional') return Bond$After
  return Bond$Serial
}

/** The flags of the inverse ordering; none if it is asymmetric or of kind Serialize. */
export function inverseFlags(o: Order): SortedSet<OrderingFlag> {
  return o.strength === 'Serialize' || !(o.symmetrical ?? true)
    ? emptySet<OrderingFlag>()
    : o.strength === 'Mandatory' ? Bond$After$Implied : Bond$After
}

/** The number of instances of the `first` clone that must be runnable, or 0 for an ordinary ordering. */
export function cloneMinOf(work: SchedulerState, o: Order): number {
  const resource = itemAt(work.resources, o.first, '115:18')
  if (resource.sort !== 'Clone') {
    return 0
  }
  return scoreValue(resource.meta, 'clone-min', o.requireAll ? 0 : 1)
}

/** Orders `next` after a pseudo-action that is runnable if at least `minRunnable` of `firsts` are. */
export function orderAfterMinRunnable(
  given2: SchedulerState,
  key: ActionKey,
  minRunnable: number,
  firsts: List<OrderingEnd>,
  next: OrderingEnd,
  orderFlags: SortedSet<OrderingFlag>,
): SchedulerState {
  const a = findNodeAction(given2, key, null) ?? size(given2.actions)
  let work: SchedulerState = a < size(given2.actions) ? given2 : appendAction(given2, null, key, null, true)
  work = alter(work, {
    actions: replaceAt(
      work.actions,
      a,
      alter(itemAt(work.actions, a, '131:22'), { pseudo: true, least: minRunnable }),
      '131:3',
    ),
  })
  for (const first2 of firsts.items) {
    work = addOrdering(work, first2, OneAction$({ kind: 'Done', action: a }), Bond$Counts$ShowsNext)
  }
  return addOrdering(work, OneAction$({ kind: 'Done', action: a }), next, union(orderFlags, Bond$Blocks))
}
