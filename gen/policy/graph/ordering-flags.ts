// Written by `npm run gen` from spec/policy/graph/ordering-flags.mu. Do not edit.

import { alter, append, concat, given, has, meets, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedSet, same, setOf } from '../../../src/core/value.ts'
import { findActions, latestAction, relate, taskKey } from '../../policy/actions/actions.ts'
import { assignTo, compatibleInstance } from '../../policy/assign/assignment.ts'
import { blockBy, makeRequired, makeUnmigratable, makeUnrunnable } from '../../policy/graph/action-updates.ts'
import { type ActionFlags, effectiveFlags, ownTask } from '../../policy/graph/collective-flags.ts'
import {
  type OrderingFlag,
  type SchedulerState,
  type Task,
  promoted,
  roleOf,
  started,
  stopped,
  unknown_,
} from '../../policy/state.ts'
import { instancesIn } from '../../policy/unpack/replicas.ts'
import { interleaved } from '../../policy/unpack/resources.ts'

/**
 * Applies the `OrderingFlag`s of one ordering relation to its two actions, making them required, unrunnable or unmigratable.
 * This gives ordering constraints their effect (`kind` and `symmetrical`), and implements the clone option `interleave`.
 *
 * `first` and `next` are Pacemaker's "first" and "then", and `flags` always belongs to `first`. `makeRequired`, `blockBy` and
 * `makeUnmigratable` take the action to change, and then the action that is the reason. `OrderingFlag` in state.mu describes each
 * flag.
 */

const file = 'spec/policy/graph/ordering-flags.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

const Bond$Implies$Implied$Restarts = setOf<OrderingFlag>(['Implies', 'Implied', 'Restarts'])

/** The flags that can change an action, in the order in which they are applied. */
export const propagatingFlags: List<OrderingFlag> = List.of<OrderingFlag>(
  'Implies',
  'Restarts',
  'Implied',
  'ImpliedPromoted',
  'Blocks',
  'Migrates',
  'Else',
  'OneWay',
)

/**
 * Applies all flags of a relation. `flags` and `nextFlags` are the effective flags of `first` and `next` (see
 * graph/collective-flags.mu).
 */
export function applyOrderingFlags(
  work: SchedulerState,
  first2: number,
  next: number,
  orderFlags: SortedSet<OrderingFlag>,
  flags: ActionFlags,
  nextFlags: ActionFlags,
): SchedulerState {
  let work2: SchedulerState = work
  const node = itemAt(work2.actions, next, '38:14').host
  if (has(orderFlags, 'ImpliesThere')) {
    work2 = propagateFlag(work2, first2, next, itemAt(work2.actions, first2, '40:46').host, flags, 'Implies')
  }
  for (const orderFlag of propagatingFlags.items) {
    if (has(orderFlags, orderFlag)) {
      work2 = propagateFlag(work2, first2, next, node, flags, orderFlag)
    }
  }
  if (has(orderFlags, 'After') && interleaves(work2, first2, next)) {
    work2 = applyInterleaved(work2, first2, next, node, 'After')
  }
  if (has(orderFlags, 'Unsettled')) {
    work2 = propagateFlag(work2, first2, next, node, flags, 'Blocks')
  }
  const a = itemAt(work2.actions, first2, '51:11')
  if (has(orderFlags, 'ShowsNext') && a.runnable && !flags.optional) {
    work2 = keepInGraph(work2, next)
  }
  if (has(orderFlags, 'ShowsFirst') && !nextFlags.optional) {
    work2 = keepInGraph(work2, first2)
  }
  const unstoppable = a.task === 'Stop' &&
    !a.runnable &&
    given(
      a.resource,
      it =>
        it !== null
          ? itemAt(work2.resources, it, '58:20').blocked && !itemAt(work2.resources, it, '58:54').managed
          : false,
    )
  work2 = unstoppable && meets(orderFlags, Bond$Implies$Implied$Restarts)
    ? makeUnrunnable(work2, next, itemAt(work2.actions, next, '63:39').reason)
    : work2
  return work2
}

/** Puts an action in the graph even if it is optional. */
export function keepInGraph(work: SchedulerState, a: number): SchedulerState {
  let work2: SchedulerState = work
  if (itemAt(work2.actions, a, '69:6').shown) {
    return work2
  }
  work2 = alter(work2, {
    actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '70:3'), { shown: true }), '70:3'),
  })
  return work2
}

/** Applies one flag, and passes it on to the members or instances if the resource is a group, clone or bundle. */
export function propagateFlag(
  given2: SchedulerState,
  first2: number,
  next: number,
  node: number | null,
  flags: ActionFlags,
  orderFlag: OrderingFlag,
): SchedulerState {
  return nested(
    () => {
      const concerned: number | null = (orderFlag === 'Implied'
        ? itemAt(given2.actions, first2, '82:57').resource
        : itemAt(given2.actions, next, '82:92').resource) as number | null
      if (concerned === null) return applyToNodeAction(given2, first2, next, flags, orderFlag)
      const it = itemAt(given2.resources, concerned, '85:22').sort
      if (it === 'Primitive') return applyFlag(given2, first2, next, flags, orderFlag)
      if (it === 'Group') return propagateToMembers(
        applyFlag(given2, first2, next, flags, orderFlag),
        first2,
        next,
        node,
        flags,
        orderFlag,
      )
      return propagateToInstances(given2, first2, next, node, flags, orderFlag)
    },
    '74:1',
  )
}

/**
 * Applies one flag if the action that it would change belongs to no resource. For `ThenImpliesFirst`, a required `first` becomes
 * unrunnable.
 */
export function applyToNodeAction(
  given2: SchedulerState,
  first2: number,
  next: number,
  flags: ActionFlags,
  orderFlag: OrderingFlag,
): SchedulerState {
  if (orderFlag === 'Implies' && !flags.optional) {
    return makeRequired(given2, next, next)
  }
  if (orderFlag === 'Blocks' && !flags.runnable) {
    return blockBy(given2, next, first2)
  }
  return orderFlag === 'Implied' && !flags.optional ? blockBy(given2, first2, next) : given2
}

/** The members or instances of the resource of `next`. */
export function membersAfter(work: SchedulerState, next: number): List<number> {
  const r = itemAt(work.actions, next, '110:69').resource
  if (r !== null) return instancesIn(work, r)
  return List.of<number>()
}

export function propagateToMembers(
  work: SchedulerState,
  first2: number,
  next: number,
  node: number | null,
  flags: ActionFlags,
  orderFlag: OrderingFlag,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      for (const m of membersAfter(work2, next).items) {
        const a = latestAction(work2, m, itemAt(work2.actions, next, '124:30').task, node)
        if (a !== null) {
          work2 = propagateFlag(work2, first2, a, node, flags, orderFlag)
        } else {}
      }
      return work2
    },
    '115:1',
  )
}

export function propagateToInstances(
  given2: SchedulerState,
  first2: number,
  next: number,
  node: number | null,
  flags: ActionFlags,
  orderFlag: OrderingFlag,
): SchedulerState {
  return nested(
    () => {
      if (itemAt(given2.actions, next, '138:6').resource === null) {
        return given2
      }
      if (interleaves(given2, first2, next)) {
        return applyInterleaved(given2, first2, next, node, orderFlag)
      }
      let work: SchedulerState = applyFlag(given2, first2, next, flags, orderFlag)
      for (const i of membersAfter(work, next).items) {
        const a = latestAction(work, i, itemAt(work.actions, next, '144:30').task, node)
        if (a !== null) {
          const effective = effectiveFlags(work, a, node)
          work = effective.flags.runnable
            ? propagateFlag(effective.work, first2, a, node, flags, orderFlag)
            : effective.work
        } else {}
      }
      return work
    },
    '130:1',
  )
}

/**
 * Whether a relation between two clones or bundles is interleaved. The dependent's option decides: that is the resource of
 * `first` when stopping or demoting, and that of `next` otherwise.
 */
export function interleaves(work: SchedulerState, first2: number, next: number): boolean {
  const r = itemAt(work.actions, first2, '157:11').resource ?? -1
  const s = itemAt(work.actions, next, '158:11').resource ?? -1
  if (r < 0 || s < 0 || r === s || !hasInstances(work, r) || !hasInstances(work, s)) {
    return false
  }
  const task = itemAt(work.actions, next, '162:14').task
  return interleaved(work, task === 'Stop' || task === 'Demote' ? r : s)
}

/** Whether a resource has instances. */
export function hasInstances(work: SchedulerState, r: number): boolean {
  return itemAt(work.resources, r, '168:3').sort === 'Clone' || itemAt(work.resources, r, '168:41').sort === 'Bundle'
}

/**
 * Applies an interleaved ordering: each instance is ordered only after the other resource's instance on the same node. After a stop
 * or demote, instances are paired by their current nodes (`useCurrent`), and otherwise by their assigned nodes.
 */
export function applyInterleaved(
  work: SchedulerState,
  first2: number,
  next: number,
  node: number | null,
  orderFlag: OrderingFlag,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      const r = itemAt(work2.actions, first2, '173:11').resource ?? 0
      const action = itemAt(work2.actions, first2, '174:16')
      const useCurrent = action.task === 'Stopped' || action.task === 'Demoted'
      const task = ownTask(
        work2,
        itemAt(itemAt(work2.resources, r, '176:28').members, 0, '176:28'),
        action.key.about ?? action.task,
      )
      for (const i of membersAfter(work2, next).items) {
        const other = compatibleInstance(work2, i, r, unknown_, useCurrent)
        if (other !== null) {
          work2 = orderPairIfPresent(
            work2,
            instanceAction(work2, other, task, node, task !== 'Stop'),
            instanceAction(
              work2,
              i,
              itemAt(work2.actions, next, '182:33').task,
              node,
              isRoleTask(itemAt(work2.actions, next, '182:75').task),
            ),
            node,
            orderFlag,
          )
        } else {
          if (!useCurrent && (orderFlag === 'Blocks' || orderFlag === 'Implies')) {
            work2 = stopUnpairedInstance(work2, i, next)
          }
        }
      }
      return work2
    },
    '172:1',
  )
}

/**
 * The action of an instance that an interleaved ordering uses. With `inside`, a bundle's container is replaced by the resource
 * in it.
 */
export function instanceAction(
  work: SchedulerState,
  r: number,
  task: Task,
  node: number | null,
  inside: boolean,
): number | null {
  const i = itemAt(work.resources, r, '203:17').inside
  if (i !== null) {
    if (inside) {
      return latestAction(work, i, task, null)
    }
  }
  {
    return latestAction(work, r, task, node)
  }
}

export function isRoleTask(task: Task): boolean {
  return task === 'Promote' || task === 'Promoted' || task === 'Demote' || task === 'Demoted'
}

export function orderPairIfPresent(
  given2: SchedulerState,
  first2: number | null,
  next: number | null,
  node: number | null,
  orderFlag: OrderingFlag,
): SchedulerState {
  return nested(
    () => {
      if (first2 !== null) if (next !== null) return orderPair(given2, first2, next, node, orderFlag)
      return given2
      return given2
    },
    '210:1',
  )
}

/** Orders the actions of two interleaved instances, and applies the flag to them. */
export function orderPair(
  given2: SchedulerState,
  a: number,
  b: number,
  node: number | null,
  orderFlag: OrderingFlag,
): SchedulerState {
  return nested(
    () => {
      const count = size(given2.ties)
      let work: SchedulerState = relate(given2, a, b, setOf<OrderingFlag>([orderFlag]))
      if (size(work.ties) > count) {
        work = alter(work, { moved: append(work.moved, b) })
      }
      const effective = effectiveFlags(work, a, node)
      return propagateFlag(effective.work, a, b, node, effective.flags, orderFlag)
    },
    '225:1',
  )
}

/**
 * Unassigns and stops an instance that has no partner for a mandatory interleaved ordering. Its start becomes unrunnable, so
 * the instances that were already paired with it are visited again. So are the promotions of a group's members.
 */
export function stopUnpairedInstance(given2: SchedulerState, i: number, next: number): SchedulerState {
  const before2 = itemAt(given2.resources, i, '236:16').place
  let work: SchedulerState = assignTo(given2, i, null, true, true)
  if (before2 !== null) {
    const starts = findActions(work, i, taskKey('Start'), null)
    work = alter(work, {
      moved: concat(
        concat(concat(work.moved, starts), findActions(work, i, taskKey('Stop'), null)),
        List.of<number>(next),
      ),
    })
  }
  for (const m2 of itemAt(given2.resources, i, '244:14').members.items.filter(
    m => itemAt(given2.resources, m, '245:11').place !== null
  )) {
    work = alter(work, { moved: concat(work.moved, findActions(work, m2, taskKey('Start'), null)) })
  }
  return work
}

/** Applies one flag to the two actions themselves, ignoring members. */
export function applyFlag(
  given2: SchedulerState,
  first2: number,
  next: number,
  flags: ActionFlags,
  flag: OrderingFlag,
): SchedulerState {
  const a = itemAt(given2.actions, first2, '252:11')
  const b = itemAt(given2.actions, next, '253:11')
  if (flag === 'Implies') return b.optional && !flags.optional && !a.migratable
    ? makeRequired(given2, next, first2)
    : given2
  if (flag === 'Restarts') return applyIntermediateStop(given2, first2, next)
  if (flag === 'Implied') return applyThenImpliesFirst(given2, first2, next, flags)
  if (flag === 'ImpliedPromoted') return !b.optional && roleAt(given2, next) === promoted
    ? propagateUnmigratable(makeRequired(given2, first2, next), first2, next)
    : given2
  if (flag === 'Blocks') return b.runnable && !flags.runnable
    ? makeUnmigratable(blockBy(given2, next, first2), next, first2)
    : given2
  if (flag === 'Migrates') return applyUnmigratableThenBlocks(given2, first2, next)
  if (flag === 'Else') return a.runnable ? given2 : clearPseudo(makeUnmigratable(given2, next, first2), next)
  if (flag === 'OneWay') return applyAsymmetric(given2, first2, next)
  return given2
}

export function roleAt(work: SchedulerState, a: number): number {
  const r = itemAt(work.actions, a, '272:54').resource
  if (r !== null) return itemAt(work.resources, r, '273:14').role
  return unknown_
}

/** Makes `first` unmigratable if `next` is unmigratable. */
export function propagateUnmigratable(work: SchedulerState, first2: number, next: number): SchedulerState {
  return itemAt(work.actions, next, '279:6').migratable ? work : makeUnmigratable(work, first2, next)
}

/**
 * Applies `ThenImpliesFirst` if `next` is required. `first` becomes required only if its effective flags already say so, and
 * unmigratable if `next` is unmigratable.
 */
export function applyThenImpliesFirst(
  given2: SchedulerState,
  first2: number,
  next: number,
  flags: ActionFlags,
): SchedulerState {
  const b = itemAt(given2.actions, next, '284:11')
  if (b.optional) {
    return given2
  }
  const work = !flags.optional ? makeRequired(given2, first2, next) : given2
  return flags.migratable ? propagateUnmigratable(work, first2, next) : work
}

export function applyUnmigratableThenBlocks(given2: SchedulerState, first2: number, next: number): SchedulerState {
  const b = itemAt(given2.actions, next, '291:11')
  const work = b.migratable && b.runnable ? given2 : blockBy(given2, first2, next)
  return b.optional ? work : makeRequired(work, first2, next)
}

/** Turns a pseudo-action into a real action. */
export function clearPseudo(work: SchedulerState, a: number): SchedulerState {
  let work2: SchedulerState = work
  if (!itemAt(work2.actions, a, '298:10').pseudo) {
    return work2
  }
  work2 = alter(work2, {
    actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '299:3'), { pseudo: false }), '299:3'),
  })
  work2 = alter(work2, { moved: append(work2.moved, a) })
  return work2
}

/**
 * Applies `IntermediateStop`. The stop `first` becomes required if `next` is required, or if `next` is an unrunnable action of the
 * same managed resource. A required stop that is unrunnable blocks `next`.
 */
export function applyIntermediateStop(work: SchedulerState, first2: number, next: number): SchedulerState {
  let work2: SchedulerState = work
  const b = itemAt(work2.actions, next, '306:11')
  const same2 = itemAt(work2.actions, first2, '307:14').resource === b.resource
  const managed: boolean = given(b.resource, it => it !== null ? itemAt(work2.resources, it, '309:16').managed : false)
  if (b.optional && (b.runnable || !managed || !same2)) {
    return work2
  }
  if (itemAt(work2.actions, first2, '313:6').runnable || !b.optional) {
    work2 = makeRequired(work2, first2, next)
  }
  work2 = propagateUnmigratable(work2, first2, next)
  const a = itemAt(work2.actions, first2, '315:11')
  work2 = !a.optional && !a.runnable ? blockBy(work2, next, first2) : work2
  return work2
}

/**
 * Applies an asymmetric ordering. An unrunnable `first` blocks `next`, unless `next` is optional and its resource is already
 * stopped, or started on that node, as `next` would leave it.
 */
export function applyAsymmetric(given2: SchedulerState, first2: number, next: number): SchedulerState {
  const b = itemAt(given2.actions, next, '322:11')
  if (itemAt(given2.actions, first2, '323:6').runnable) {
    return given2
  }
  const done2 = b.optional &&
    given(
      b.resource,
      it =>
        it === null
          ? true
          : b.task === 'Stop' && roleOf(given2, it) === stopped ||
              b.task === 'Start' &&
                roleOf(given2, it) >= started &&
                same(itemAt(given2.resources, it, '330:73').active, oneOf(b.host)),
    )
  return done2 ? given2 : blockBy(makeRequired(given2, next, first2), next, first2)
}

/** The list that has only this node, or None if there is no node. */
export function oneOf(node: number | null): List<number> | null {
  if (node !== null) return List.of<number>(node)
  return null
}
