// Written by `npm run gen` from spec/cluster/planner/stop-order.mu. Do not edit.

import {
  alter,
  concat,
  emptyMap,
  emptySet,
  first,
  get,
  indices,
  intersect,
  keepKeys,
  keysOf,
  meets,
  only,
  put,
  size,
  subset,
  toList,
  union,
  without,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import { lineage } from '../../cluster/recovery.ts'
import { type Cib, type ColocationSide, type Lowering, LoweringShape, type Order } from '../../policy/cib.ts'
import { taskDemote, taskPromote, taskStart, taskStop } from '../../policy/ocf.ts'
import { infinity } from '../../policy/scores.ts'
import { promoted } from '../../policy/state.ts'

/**
 * The dependencies among stops and demotions, read from the CIB without the scheduler, for `cluster/planner/fallback` and
 * `cluster/deletions`.
 */

const file = 'spec/cluster/planner/stop-order.mu'
const { int, itemAt, range, replaceAt, round, valueAt } = partialOps(file)

/** For each lowering, those that must end before it, and those that it makes necessary. */
export type StopOrder = Rec & {
  readonly awaits: SortedMap<Lowering, SortedSet<Lowering>>
  readonly entails: SortedMap<Lowering, SortedSet<Lowering>>
}

export const StopOrderShape: RecordShape = {
  kind: 'record',
  name: 'StopOrder',
  tag: false,
  fields: [
    { name: 'awaits', shape: { kind: 'map', key: LoweringShape, of: { kind: 'set', of: LoweringShape } } },
    { name: 'entails', shape: { kind: 'map', key: LoweringShape, of: { kind: 'set', of: LoweringShape } } },
  ],
}

const StopOrder$ = maker<StopOrder>('awaits', 'entails')
const Lowering$ = maker<Lowering>('name', 'task')

export const inverses: SortedMap<string, string> = mapOf<string, string>(
  [[taskStart, taskStop], [taskPromote, taskDemote]],
)

export function stopOrderOf(cib: Cib): StopOrder {
  let below: List<SortedSet<string>> = new List<SortedSet<string>>(cib.resources.items.map(() => emptySet<string>()))
  let order: StopOrder = StopOrder$({
    awaits: emptyMap<Lowering, SortedSet<Lowering>>(),
    entails: emptyMap<Lowering, SortedSet<Lowering>>(),
  })
  for (const e2 of indices(cib.resources).items.filter(e => itemAt(cib.resources, e, '17:53').sort === 'Primitive')) {
    const names = setOf<string>([itemAt(cib.resources, e2, '18:19').name])
    for (const outer of lineage(cib, e2).items) {
      below = replaceAt(below, outer, union(itemAt(below, outer, '19:52'), names), '19:36')
    }
    order = depend(order, lowerings(names, taskStop), lowerings(names, taskDemote), true)
  }
  for (const members of cib.resources.items.filter(r => r.sort === 'Group').map(r => r.members)) {
    for (const i of range(1, size(members) - 1, '23:14').items) {
      for (const task of List.of<string>(taskStop, taskDemote).items) {
        order = depend(
          order,
          lowerings(itemAt(below, itemAt(members, int(i - 1, '28:47'), '28:39'), '28:33'), task),
          lowerings(itemAt(below, itemAt(members, i, '28:79'), '28:73'), task),
          true,
        )
      }
    }
  }
  for (const constraint of cib.constraints.items) {
    matched: {
      if (constraint.kind === 'Ordered') {
        const { _1: given2 } = constraint
        order = addOrder(order, given2, below, true)
        break matched
      }
      if (constraint.kind === 'OrderedAmong') {
        const { _1: given3 } = constraint
        order = addOrder(order, given3.order, below, given3.firstSet === null)
        break matched
      }
      if (constraint.kind === 'Together') {
        const { _1: c } = constraint
        if (c.score >= infinity) {
          order = alter(order, { entails: relate(order.entails, endOf(c.primary, below), endOf(c.dependent, below)) })
          break matched
        }
      }
      {
        // the constraint relates no stops
        break matched
      }
    }
  }
  return order
}

export function lowerings(names: SortedSet<string>, task: string): SortedSet<Lowering> {
  return setOf<Lowering>(names.items.map(name2 => Lowering$({ name: name2, task })))
}

export function endOf(side: ColocationSide, below: List<SortedSet<string>>): SortedSet<Lowering> {
  return lowerings(itemAt(below, side.resource, '50:13'), side.role === promoted ? taskDemote : taskStop)
}

export function addOrder(
  order: StopOrder,
  given2: Order,
  below: List<SortedSet<string>>,
  needsEach: boolean,
): StopOrder {
  let order2: StopOrder = order
  const tasks = setOf<string>([given2.firstTask, given2.nextTask])
  if (subset(tasks, setOf<string>([taskStop, taskDemote]))) {
    order2 = alter(order2, {
      awaits: relate(
        order2.awaits,
        lowerings(itemAt(below, given2.next, '57:36'), given2.nextTask),
        lowerings(itemAt(below, given2.first, '57:82'), given2.firstTask),
      ),
    })
  } else if (subset(tasks, keysOf(inverses)) && given2.symmetrical !== false && given2.strength !== 'Serialize') {
    order2 = depend(
      order2,
      lowerings(itemAt(below, given2.first, '61:17'), valueAt(inverses, given2.firstTask, '61:37')),
      lowerings(itemAt(below, given2.next, '62:17'), valueAt(inverses, given2.nextTask, '62:36')),
      needsEach && given2.strength === 'Mandatory',
    )
  }
  return order2
}

export function depend(
  order: StopOrder,
  bases: SortedSet<Lowering>,
  dependents: SortedSet<Lowering>,
  isMandatory: boolean,
): StopOrder {
  let order2: StopOrder = order
  order2 = alter(order2, { awaits: relate(order2.awaits, bases, dependents) })
  if (isMandatory) {
    order2 = alter(order2, { entails: relate(order2.entails, bases, dependents) })
  }
  return order2
}

export function relate(
  relation: SortedMap<Lowering, SortedSet<Lowering>>,
  some: SortedSet<Lowering>,
  others: SortedSet<Lowering>,
): SortedMap<Lowering, SortedSet<Lowering>> {
  let relation2: SortedMap<Lowering, SortedSet<Lowering>> = relation
  for (const one of some.items) {
    relation2 = put(relation2, one, union(get(relation2, one) ?? emptySet<Lowering>(), others))
  }
  return relation2
}

/** These lowerings, and all that the relation leads to. */
export function closureOf(
  relation: SortedMap<Lowering, SortedSet<Lowering>>,
  given2: SortedSet<Lowering>,
): SortedSet<Lowering> {
  let all: SortedSet<Lowering> = emptySet<Lowering>()
  let more: SortedSet<Lowering> = given2
  const limit = size(relation) + 1
  for (let turn = 0; size(more) !== 0; turn++) {
    round(turn, limit, '81:3')
    all = union(all, more)
    for (const others of keepKeys(relation, more).values) {
      more = union(more, others)
    }
    more = without(more, all)
  }
  return all
}

/** Sorts lowerings so that each follows those that it awaits. A cycle is broken at one of its members. */
export function inStopOrder(
  awaits: SortedMap<Lowering, SortedSet<Lowering>>,
  given2: SortedSet<Lowering>,
): List<Lowering> {
  let sorted: List<Lowering> = List.of<Lowering>()
  let rest: SortedSet<Lowering> = given2
  const limit = size(given2)
  for (let turn = 0; size(rest) !== 0; turn++) {
    round(turn, limit, '93:3')
    const free = only(rest, one => !meets(get(awaits, one) ?? emptySet<Lowering>(), rest))
    const next = size(free) !== 0 ? free : setOf<Lowering>([memberOfCycle(awaits, rest)])
    sorted = concat(sorted, toList(next))
    rest = without(rest, next)
  }
  return sorted
}

/** Each of the `blocked` awaits another, so a walk of that many steps ends in a cycle. */
export function memberOfCycle(
  awaits: SortedMap<Lowering, SortedSet<Lowering>>,
  blocked: SortedSet<Lowering>,
): Lowering {
  let at2: Lowering = itemAt(toList(blocked), 0, '104:12')
  for (const _ of blocked.items) {
    at2 = first(intersect(valueAt(awaits, at2, '105:34'), blocked)) ?? at2
  }
  return at2
}
