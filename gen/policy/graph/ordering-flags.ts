// Written by `npm run gen` from spec/policy/graph/ordering-flags.mu. Do not edit.

import { alter, append, concat, given, has, meets, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedSet, same, setOf } from '../../../src/core/value.ts'
import { latest, plain, those, tie } from '../../policy/actions/actions.ts'
import { compatible, put_ } from '../../policy/assign/assignment.ts'
import { impossible, pin, prevent, require } from '../../policy/graph/action-updates.ts'
import { type Flags, flagsOf, ownTask } from '../../policy/graph/collective-flags.ts'
import { type Bond, type Task, type Work_, promoted, roleOf, started, stopped, unknown_ } from '../../policy/state.ts'
import { instancesIn } from '../../policy/unpack/replicas.ts'
import { interleaved } from '../../policy/unpack/resources.ts'

/**
 * Applies the `OrderingFlag`s of one ordering relation to its two actions, making them required, unrunnable or unmigratable.
 * This gives ordering constraints their effect (`kind` and `symmetrical`), and implements the clone option `interleave`.
 */

const file = 'spec/policy/graph/ordering-flags.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

const Bond$Implies$Implied$Restarts = setOf<Bond>(['Implies', 'Implied', 'Restarts'])

/** The flags that can change an action, in the order in which they are applied. */
export const binding: List<Bond> = List.of<Bond>(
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
 * graph/collective-flags.mu). (spec/policy/graph/ordering-flags.mu:17)
 */
export function byBonds(
  work: Work_,
  first2: number,
  next: number,
  orderFlags: SortedSet<Bond>,
  flags: Flags,
  nextFlags: Flags,
): Work_ {
  let work2: Work_ = work
  const node = itemAt(work2.actions, next, '18:14').host
  if (has(orderFlags, 'ImpliesThere')) {
    work2 = through(work2, first2, next, itemAt(work2.actions, first2, '20:40').host, flags, 'Implies')
  }
  for (const orderFlag of binding.items) {
    if (has(orderFlags, orderFlag)) {
      work2 = through(work2, first2, next, node, flags, orderFlag)
    }
  }
  if (has(orderFlags, 'After') && interleaves(work2, first2, next)) {
    work2 = pairwise(work2, first2, next, node, 'After')
  }
  if (has(orderFlags, 'Unsettled')) {
    work2 = through(work2, first2, next, node, flags, 'Blocks')
  }
  const a = itemAt(work2.actions, first2, '27:11')
  if (has(orderFlags, 'ShowsNext') && a.runnable && !flags.optional) {
    work2 = show(work2, next)
  }
  if (has(orderFlags, 'ShowsFirst') && !nextFlags.optional) {
    work2 = show(work2, first2)
  }
  const unstoppable = a.task === 'Stop' &&
    !a.runnable &&
    given(
      a.resource,
      it =>
        it !== null
          ? itemAt(work2.resources, it, '34:20').blocked && !itemAt(work2.resources, it, '34:54').managed
          : false,
    )
  work2 = unstoppable && meets(orderFlags, Bond$Implies$Implied$Restarts)
    ? impossible(work2, next, itemAt(work2.actions, next, '38:100').reason)
    : work2
  return work2
}

/** Puts an action in the graph even if it is optional. (spec/policy/graph/ordering-flags.mu:43) */
export function show(work: Work_, a: number): Work_ {
  let work2: Work_ = work
  if (itemAt(work2.actions, a, '44:6').shown) {
    return work2
  }
  work2 = alter(work2, {
    actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '45:3'), { shown: true }), '45:3'),
  })
  return work2
}

/**
 * Applies one flag, and passes it on to the members or instances if the resource is a group, clone or bundle.
 * (spec/policy/graph/ordering-flags.mu:49)
 */
export function through(
  given2: Work_,
  first2: number,
  next: number,
  node: number | null,
  flags: Flags,
  orderFlag: Bond,
): Work_ {
  return nested(
    () => {
      const concerned: number | null = (orderFlag === 'Implied'
        ? itemAt(given2.actions, first2, '50:48').resource
        : itemAt(given2.actions, next, '50:83').resource) as number | null
      if (concerned === null) return plainly(given2, first2, next, flags, orderFlag)
      const it = itemAt(given2.resources, concerned, '53:22').sort
      if (it === 'Primitive') return apply(given2, first2, next, flags, orderFlag)
      if (it === 'Group') return toMembers(
        apply(given2, first2, next, flags, orderFlag),
        first2,
        next,
        node,
        flags,
        orderFlag,
      )
      return toInstances(given2, first2, next, node, flags, orderFlag)
    },
    '49:1',
  )
}

/** Applies one flag to an action that belongs to no resource. (spec/policy/graph/ordering-flags.mu:62) */
export function plainly(given2: Work_, first2: number, next: number, flags: Flags, orderFlag: Bond): Work_ {
  if (orderFlag === 'Implies' && !flags.optional) {
    return require(given2, next, next)
  }
  if (orderFlag === 'Blocks' && !flags.runnable) {
    return prevent(given2, next, first2)
  }
  return orderFlag === 'Implied' && !flags.optional ? prevent(given2, first2, next) : given2
}

/** The members or instances of the resource of `next`. (spec/policy/graph/ordering-flags.mu:69) */
export function membersAfter(work: Work_, next: number): List<number> {
  const r = itemAt(work.actions, next, '69:59').resource
  if (r !== null) return instancesIn(work, r)
  return List.of<number>()
}

/** spec/policy/graph/ordering-flags.mu:74 */
export function toMembers(
  work: Work_,
  first2: number,
  next: number,
  node: number | null,
  flags: Flags,
  orderFlag: Bond,
): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      for (const m of membersAfter(work2, next).items) {
        const a = latest(work2, m, itemAt(work2.actions, next, '76:24').task, node)
        if (a !== null) {
          work2 = through(work2, first2, a, node, flags, orderFlag)
        } else {}
      }
      return work2
    },
    '74:1',
  )
}

/** spec/policy/graph/ordering-flags.mu:82 */
export function toInstances(
  given2: Work_,
  first2: number,
  next: number,
  node: number | null,
  flags: Flags,
  orderFlag: Bond,
): Work_ {
  return nested(
    () => {
      if (itemAt(given2.actions, next, '83:6').resource === null) {
        return given2
      }
      if (interleaves(given2, first2, next)) {
        return pairwise(given2, first2, next, node, orderFlag)
      }
      let work: Work_ = apply(given2, first2, next, flags, orderFlag)
      for (const i of membersAfter(work, next).items) {
        const a = latest(work, i, itemAt(work.actions, next, '87:24').task, node)
        if (a !== null) {
          const effective = flagsOf(work, a, node)
          work = effective.flags.runnable ? through(effective.work, first2, a, node, flags, orderFlag) : effective.work
        } else {}
      }
      return work
    },
    '82:1',
  )
}

/**
 * Whether a relation between two clones or bundles is interleaved. The dependent's option decides: that is the resource of
 * `first` when stopping or demoting, and that of `next` otherwise. (spec/policy/graph/ordering-flags.mu:97)
 */
export function interleaves(work: Work_, first2: number, next: number): boolean {
  const r = itemAt(work.actions, first2, '98:11').resource ?? -1
  const s = itemAt(work.actions, next, '99:11').resource ?? -1
  if (r < 0 || s < 0 || r === s || !several(work, r) || !several(work, s)) {
    return false
  }
  const task = itemAt(work.actions, next, '101:14').task
  return interleaved(work, task === 'Stop' || task === 'Demote' ? r : s)
}

/** Whether a resource has instances. (spec/policy/graph/ordering-flags.mu:106) */
export function several(work: Work_, r: number): boolean {
  return itemAt(work.resources, r, '106:40').sort === 'Clone' || itemAt(work.resources, r, '106:75').sort === 'Bundle'
}

/**
 * Applies an interleaved ordering: each instance is ordered only after the other resource's instance on the same node.
 * (spec/policy/graph/ordering-flags.mu:109)
 */
export function pairwise(work: Work_, first2: number, next: number, node: number | null, orderFlag: Bond): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      const r = itemAt(work2.actions, first2, '110:11').resource ?? 0
      const action = itemAt(work2.actions, first2, '111:16')
      const useCurrent = action.task === 'Stopped' || action.task === 'Demoted'
      const task = ownTask(
        work2,
        itemAt(itemAt(work2.resources, r, '113:28').members, 0, '113:28'),
        action.key.about ?? action.task,
      )
      for (const i of membersAfter(work2, next).items) {
        const other = compatible(work2, i, r, unknown_, useCurrent)
        if (other !== null) {
          work2 = pair(
            work2,
            ownAct(work2, other, task, node, task !== 'Stop'),
            ownAct(
              work2,
              i,
              itemAt(work2.actions, next, '119:25').task,
              node,
              isOfRole(itemAt(work2.actions, next, '119:65').task),
            ),
            node,
            orderFlag,
          )
        } else {
          if (!useCurrent && (orderFlag === 'Blocks' || orderFlag === 'Implies')) {
            work2 = unplaced(work2, i, next)
          }
        }
      }
      return work2
    },
    '109:1',
  )
}

/**
 * The action of an instance that an interleaved ordering uses. With `inside`, a bundle's container is replaced by the resource
 * in it. (spec/policy/graph/ordering-flags.mu:134)
 */
export function ownAct(work: Work_, r: number, task: Task, node: number | null, inside: boolean): number | null {
  const i = itemAt(work.resources, r, '134:83').inside
  if (i !== null) {
    if (inside) {
      return latest(work, i, task, null)
    }
  }
  {
    return latest(work, r, task, node)
  }
}

/** spec/policy/graph/ordering-flags.mu:139 */
export function isOfRole(task: Task): boolean {
  return task === 'Promote' || task === 'Promoted' || task === 'Demote' || task === 'Demoted'
}

/** spec/policy/graph/ordering-flags.mu:141 */
export function pair(
  given2: Work_,
  first2: number | null,
  next: number | null,
  node: number | null,
  orderFlag: Bond,
): Work_ {
  return nested(
    () => {
      if (first2 !== null) if (next !== null) return paired(given2, first2, next, node, orderFlag)
      return given2
      return given2
    },
    '141:1',
  )
}

/**
 * Orders the actions of two interleaved instances, and applies the flag to them.
 * (spec/policy/graph/ordering-flags.mu:150)
 */
export function paired(given2: Work_, a: number, b: number, node: number | null, orderFlag: Bond): Work_ {
  return nested(
    () => {
      const count = size(given2.ties)
      let work: Work_ = tie(given2, a, b, setOf<Bond>([orderFlag]))
      if (size(work.ties) > count) {
        work = alter(work, { moved: append(work.moved, b) })
      }
      const effective = flagsOf(work, a, node)
      return through(effective.work, a, b, node, effective.flags, orderFlag)
    },
    '150:1',
  )
}

/**
 * Unassigns and stops an instance that has no partner for a mandatory interleaved ordering.
 * (spec/policy/graph/ordering-flags.mu:159)
 */
export function unplaced(given2: Work_, i: number, next: number): Work_ {
  const before2 = itemAt(given2.resources, i, '160:16').place
  let work: Work_ = put_(given2, i, null, true, true)
  if (before2 !== null) {
    work = alter(work, {
      moved: concat(concat(work.moved, those(work, i, plain('Stop'), null)), List.of<number>(next)),
    })
  }
  return work
}

/** Applies one flag to the two actions themselves, ignoring members. (spec/policy/graph/ordering-flags.mu:167) */
export function apply(given2: Work_, first2: number, next: number, flags: Flags, orderFlag: Bond): Work_ {
  const a = itemAt(given2.actions, first2, '168:11')
  const b = itemAt(given2.actions, next, '169:11')
  if (orderFlag === 'Implies') return b.optional && !flags.optional && !a.migratable
    ? require(given2, next, first2)
    : given2
  if (orderFlag === 'Restarts') return restart(given2, first2, next)
  if (orderFlag === 'Implied') return implied(given2, first2, next, flags)
  if (orderFlag === 'ImpliedPromoted') return !b.optional && roleAt(given2, next) === promoted
    ? follows(require(given2, first2, next), first2, next)
    : given2
  if (orderFlag === 'Blocks') return b.runnable && !flags.runnable
    ? pin(prevent(given2, next, first2), next, first2)
    : given2
  if (orderFlag === 'Migrates') return migrates(given2, first2, next)
  if (orderFlag === 'Else') return a.runnable ? given2 : real(pin(given2, next, first2), next)
  if (orderFlag === 'OneWay') return oneWay(given2, first2, next)
  return given2
}

/** spec/policy/graph/ordering-flags.mu:185 */
export function roleAt(work: Work_, a: number): number {
  const r = itemAt(work.actions, a, '185:44').resource
  if (r !== null) return itemAt(work.resources, r, '186:14').role
  return unknown_
}

/** Makes `first` unmigratable if `next` is. (spec/policy/graph/ordering-flags.mu:191) */
export function follows(work: Work_, first2: number, next: number): Work_ {
  return itemAt(work.actions, next, '192:6').migratable ? work : pin(work, first2, next)
}

/** spec/policy/graph/ordering-flags.mu:194 */
export function implied(given2: Work_, first2: number, next: number, flags: Flags): Work_ {
  const b = itemAt(given2.actions, next, '195:11')
  if (b.optional) {
    return given2
  }
  const work = !flags.optional ? require(given2, first2, next) : given2
  return flags.migratable ? follows(work, first2, next) : work
}

/** spec/policy/graph/ordering-flags.mu:201 */
export function migrates(given2: Work_, first2: number, next: number): Work_ {
  const b = itemAt(given2.actions, next, '202:11')
  const work = b.migratable && b.runnable ? given2 : prevent(given2, first2, next)
  return b.optional ? work : require(work, first2, next)
}

/** Turns a pseudo-action into a real action. (spec/policy/graph/ordering-flags.mu:208) */
export function real(work: Work_, a: number): Work_ {
  let work2: Work_ = work
  if (!itemAt(work2.actions, a, '209:10').pseudo) {
    return work2
  }
  work2 = alter(work2, {
    actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '210:3'), { pseudo: false }), '210:3'),
  })
  work2 = alter(work2, { moved: append(work2.moved, a) })
  return work2
}

/**
 * Applies `IntermediateStop`. The stop `first` becomes required if `next` is required, or if `next` is an unrunnable action of the
 * same managed resource. A required stop that is unrunnable blocks `next`.
 * (spec/policy/graph/ordering-flags.mu:216)
 */
export function restart(work: Work_, first2: number, next: number): Work_ {
  let work2: Work_ = work
  const b = itemAt(work2.actions, next, '217:11')
  const same2 = itemAt(work2.actions, first2, '218:14').resource === b.resource
  const managed: boolean = given(b.resource, it => it !== null ? itemAt(work2.resources, it, '220:16').managed : false)
  if (b.optional && (b.runnable || !managed || !same2)) {
    return work2
  }
  if (itemAt(work2.actions, first2, '224:6').runnable || !b.optional) {
    work2 = require(work2, first2, next)
  }
  work2 = follows(work2, first2, next)
  const a = itemAt(work2.actions, first2, '226:11')
  work2 = !a.optional && !a.runnable ? prevent(work2, next, first2) : work2
  return work2
}

/**
 * Applies an asymmetric ordering. An unrunnable `first` blocks `next`, unless `next` is optional and its resource is already
 * stopped, or started on that node, as `next` would leave it. (spec/policy/graph/ordering-flags.mu:232)
 */
export function oneWay(given2: Work_, first2: number, next: number): Work_ {
  const b = itemAt(given2.actions, next, '233:11')
  if (itemAt(given2.actions, first2, '234:6').runnable) {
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
                same(itemAt(given2.resources, it, '241:73').active, oneOf(b.host)),
    )
  return done2 ? given2 : prevent(require(given2, next, first2), next, first2)
}

/** spec/policy/graph/ordering-flags.mu:246 */
export function oneOf(node: number | null): List<number> | null {
  if (node !== null) return List.of<number>(node)
  return null
}
