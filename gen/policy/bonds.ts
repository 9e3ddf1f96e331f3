// Written by `npm run gen` from spec/policy/bonds.mu. Do not edit.

import { alter, append, concat, given, has, meets, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedSet, same, setOf } from '../../src/core/value.ts'
import { latest, plain, those, tie } from '../policy/actions.ts'
import { impossible, pin, prevent, require } from '../policy/effects.ts'
import { type Flags, flagsOf, ownTask } from '../policy/flags.ts'
import { compatible, put_ } from '../policy/placing.ts'
import { instancesIn } from '../policy/replicas.ts'
import { interleaved } from '../policy/resources.ts'
import { type Bond, type Task, type Work_, promoted, roleOf, started, stopped, unknown_ } from '../policy/state.ts'

/**
 * Applies the flags (`Bond`s) of one ordering relation to its two actions, making them required, unrunnable or unmigratable.
 * This gives ordering constraints their effect (`kind` and `symmetrical`), and implements the clone option `interleave`.
 */

const file = 'spec/policy/bonds.mu'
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
 * Applies all flags of a relation. `flags` and `nextFlags` are the effective flags of `first` and `next` (see flags.mu).
 * (spec/policy/bonds.mu:16)
 */
export function byBonds(
  given2: Work_,
  first2: number,
  next: number,
  bonds: SortedSet<Bond>,
  flags: Flags,
  nextFlags: Flags,
): Work_ {
  let work: Work_ = given2
  const host = itemAt(work.actions, next, '18:14').host
  if (has(bonds, 'ImpliesThere')) {
    work = through(work, first2, next, itemAt(work.actions, first2, '20:40').host, flags, 'Implies')
  }
  for (const bond of binding.items) {
    if (has(bonds, bond)) {
      work = through(work, first2, next, host, flags, bond)
    }
  }
  if (has(bonds, 'After') && interleaves(work, first2, next)) {
    work = pairwise(work, first2, next, host, 'After')
  }
  if (has(bonds, 'Unsettled')) {
    work = through(work, first2, next, host, flags, 'Blocks')
  }
  const a = itemAt(work.actions, first2, '29:11')
  if (has(bonds, 'ShowsNext') && a.runnable && !flags.optional) {
    work = show(work, next)
  }
  if (has(bonds, 'ShowsFirst') && !nextFlags.optional) {
    work = show(work, first2)
  }
  const unstoppable = a.task === 'Stop' &&
    !a.runnable &&
    given(
      a.resource,
      it =>
        it !== null
          ? itemAt(work.resources, it, '36:20').blocked && !itemAt(work.resources, it, '36:54').managed
          : false,
    )
  return unstoppable && meets(bonds, Bond$Implies$Implied$Restarts)
    ? impossible(work, next, itemAt(work.actions, next, '40:95').reason)
    : work
}

/** Puts an action in the graph even if it is optional. (spec/policy/bonds.mu:45) */
export function show(given2: Work_, a: number): Work_ {
  if (itemAt(given2.actions, a, '46:6').shown) {
    return given2
  }
  let work: Work_ = given2
  work = alter(work, {
    actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '48:3'), { shown: true }), '48:3'),
  })
  return work
}

/**
 * Applies one flag, and passes it on to the members or instances if the resource is a group, clone or bundle.
 * (spec/policy/bonds.mu:53)
 */
export function through(
  given2: Work_,
  first2: number,
  next: number,
  host: number | null,
  flags: Flags,
  bond: Bond,
): Work_ {
  return nested(
    () => {
      const concerned: number | null = (bond === 'Implied'
        ? itemAt(given2.actions, first2, '54:43').resource
        : itemAt(given2.actions, next, '54:78').resource) as number | null
      if (concerned === null) return plainly(given2, first2, next, flags, bond)
      const it = itemAt(given2.resources, concerned, '57:22').sort
      if (it === 'Primitive') return apply(given2, first2, next, flags, bond)
      if (it === 'Group') return toMembers(apply(given2, first2, next, flags, bond), first2, next, host, flags, bond)
      return toInstances(given2, first2, next, host, flags, bond)
    },
    '53:1',
  )
}

/** Applies one flag to an action that belongs to no resource. (spec/policy/bonds.mu:66) */
export function plainly(given2: Work_, first2: number, next: number, flags: Flags, bond: Bond): Work_ {
  if (bond === 'Implies' && !flags.optional) {
    return require(given2, next, next)
  }
  if (bond === 'Blocks' && !flags.runnable) {
    return prevent(given2, next, first2)
  }
  return bond === 'Implied' && !flags.optional ? prevent(given2, first2, next) : given2
}

/** The members or instances of the resource of `next`. (spec/policy/bonds.mu:73) */
export function membersAfter(work: Work_, next: number): List<number> {
  const r = itemAt(work.actions, next, '73:59').resource
  if (r !== null) return instancesIn(work, r)
  return List.of<number>()
}

/** spec/policy/bonds.mu:78 */
export function toMembers(
  given2: Work_,
  first2: number,
  next: number,
  host: number | null,
  flags: Flags,
  bond: Bond,
): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      for (const m of membersAfter(work, next).items) {
        const a = latest(work, m, itemAt(work.actions, next, '81:27').task, host)
        if (a !== null) {
          work = through(work, first2, a, host, flags, bond)
        } else {
          // it does not do that
        }
      }
      return work
    },
    '78:1',
  )
}

/** spec/policy/bonds.mu:89 */
export function toInstances(
  given2: Work_,
  first2: number,
  next: number,
  host: number | null,
  flags: Flags,
  bond: Bond,
): Work_ {
  return nested(
    () => {
      if (itemAt(given2.actions, next, '90:6').resource === null) {
        return given2
      }
      if (interleaves(given2, first2, next)) {
        return pairwise(given2, first2, next, host, bond)
      }
      let work: Work_ = apply(given2, first2, next, flags, bond)
      for (const i of membersAfter(work, next).items) {
        const a = latest(work, i, itemAt(work.actions, next, '94:27').task, host)
        if (a !== null) {
          const effective = flagsOf(work, a, host)
          work = effective.flags.runnable ? through(effective.work, first2, a, host, flags, bond) : effective.work
        } else {
          // it does not do that
        }
      }
      return work
    },
    '89:1',
  )
}

/**
 * Whether a relation between two clones or bundles is interleaved. The dependent's option decides: that is the resource of
 * `first` when stopping or demoting, and that of `next` otherwise. (spec/policy/bonds.mu:108)
 */
export function interleaves(work: Work_, first2: number, next: number): boolean {
  const r = itemAt(work.actions, first2, '109:11').resource ?? -1
  const s = itemAt(work.actions, next, '110:11').resource ?? -1
  if (r < 0 || s < 0 || r === s || !several(work, r) || !several(work, s)) {
    return false
  }
  const task = itemAt(work.actions, next, '112:14').task
  return interleaved(work, task === 'Stop' || task === 'Demote' ? r : s)
}

/** Whether a resource has instances. (spec/policy/bonds.mu:117) */
export function several(work: Work_, r: number): boolean {
  return itemAt(work.resources, r, '117:40').sort === 'Clone' || itemAt(work.resources, r, '117:75').sort === 'Bundle'
}

/**
 * Applies an interleaved ordering: each instance is ordered only after the other resource's instance on the same node.
 * (spec/policy/bonds.mu:120)
 */
export function pairwise(given2: Work_, first2: number, next: number, host: number | null, bond: Bond): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      const r = itemAt(work.actions, first2, '122:11').resource ?? 0
      const action = itemAt(work.actions, first2, '123:16')
      const useCurrent = action.task === 'Stopped' || action.task === 'Demoted'
      const task = ownTask(
        work,
        itemAt(itemAt(work.resources, r, '125:28').members, 0, '125:28'),
        action.key.about ?? action.task,
      )
      for (const i of membersAfter(work, next).items) {
        const other = compatible(work, i, r, unknown_, useCurrent)
        if (other !== null) {
          work = pair(
            work,
            ownAct(work, other, task, host, task !== 'Stop'),
            ownAct(
              work,
              i,
              itemAt(work.actions, next, '131:25').task,
              host,
              isOfRole(itemAt(work.actions, next, '131:65').task),
            ),
            host,
            bond,
          )
        } else {
          if (!useCurrent && (bond === 'Blocks' || bond === 'Implies')) {
            work = unplaced(work, i, next)
          }
        }
      }
      return work
    },
    '120:1',
  )
}

/**
 * The action of an instance that an interleaved ordering uses. With `inside`, a bundle's container is replaced by the resource
 * in it. (spec/policy/bonds.mu:147)
 */
export function ownAct(work: Work_, r: number, task: Task, host: number | null, inside: boolean): number | null {
  const i = itemAt(work.resources, r, '147:83').inside
  if (i !== null) {
    if (inside) {
      return latest(work, i, task, null)
    }
  }
  {
    return latest(work, r, task, host)
  }
}

/** spec/policy/bonds.mu:152 */
export function isOfRole(task: Task): boolean {
  return task === 'Promote' || task === 'Promoted' || task === 'Demote' || task === 'Demoted'
}

/** spec/policy/bonds.mu:154 */
export function pair(
  given2: Work_,
  first2: number | null,
  next: number | null,
  host: number | null,
  bond: Bond,
): Work_ {
  return nested(
    () => {
      if (first2 !== null) if (next !== null) return paired(given2, first2, next, host, bond)
      return given2
      return given2
    },
    '154:1',
  )
}

/** Orders the actions of two interleaved instances, and applies the flag to them. (spec/policy/bonds.mu:163) */
export function paired(given2: Work_, a: number, b: number, host: number | null, bond: Bond): Work_ {
  return nested(
    () => {
      const count = size(given2.ties)
      let work: Work_ = tie(given2, a, b, setOf<Bond>([bond]))
      if (size(work.ties) > count) {
        work = alter(work, { moved: append(work.moved, b) })
      }
      const effective = flagsOf(work, a, host)
      return through(effective.work, a, b, host, effective.flags, bond)
    },
    '163:1',
  )
}

/**
 * Unassigns and stops an instance that has no partner for a mandatory interleaved ordering.
 * (spec/policy/bonds.mu:172)
 */
export function unplaced(given2: Work_, i: number, next: number): Work_ {
  const before2 = itemAt(given2.resources, i, '173:16').place
  let work: Work_ = put_(given2, i, null, true, true)
  if (before2 !== null) {
    work = alter(work, {
      moved: concat(concat(work.moved, those(work, i, plain('Stop'), null)), List.of<number>(next)),
    })
  }
  return work
}

/** Applies one flag to the two actions themselves, ignoring members. (spec/policy/bonds.mu:180) */
export function apply(given2: Work_, first2: number, next: number, flags: Flags, bond: Bond): Work_ {
  const a = itemAt(given2.actions, first2, '181:11')
  const b = itemAt(given2.actions, next, '182:11')
  if (bond === 'Implies') return b.optional && !flags.optional && !a.migratable ? require(given2, next, first2) : given2
  if (bond === 'Restarts') return restart(given2, first2, next)
  if (bond === 'Implied') return implied(given2, first2, next, flags)
  if (bond === 'ImpliedPromoted') return !b.optional && roleAt(given2, next) === promoted
    ? follows(require(given2, first2, next), first2, next)
    : given2
  if (bond === 'Blocks') return b.runnable && !flags.runnable
    ? pin(prevent(given2, next, first2), next, first2)
    : given2
  if (bond === 'Migrates') return migrates(given2, first2, next)
  if (bond === 'Else') return a.runnable ? given2 : real(pin(given2, next, first2), next)
  if (bond === 'OneWay') return oneWay(given2, first2, next)
  return given2
}

/** spec/policy/bonds.mu:198 */
export function roleAt(work: Work_, a: number): number {
  const r = itemAt(work.actions, a, '198:44').resource
  if (r !== null) return itemAt(work.resources, r, '199:14').role
  return unknown_
}

/** Makes `first` unmigratable if `next` is. (spec/policy/bonds.mu:204) */
export function follows(work: Work_, first2: number, next: number): Work_ {
  return itemAt(work.actions, next, '205:6').migratable ? work : pin(work, first2, next)
}

/** spec/policy/bonds.mu:207 */
export function implied(given2: Work_, first2: number, next: number, flags: Flags): Work_ {
  const b = itemAt(given2.actions, next, '208:11')
  if (b.optional) {
    return given2
  }
  const work = !flags.optional ? require(given2, first2, next) : given2
  return flags.migratable ? follows(work, first2, next) : work
}

/** spec/policy/bonds.mu:214 */
export function migrates(given2: Work_, first2: number, next: number): Work_ {
  const b = itemAt(given2.actions, next, '215:11')
  const work = b.migratable && b.runnable ? given2 : prevent(given2, first2, next)
  return b.optional ? work : require(work, first2, next)
}

/** Turns a pseudo-action into a real action. (spec/policy/bonds.mu:221) */
export function real(given2: Work_, a: number): Work_ {
  if (!itemAt(given2.actions, a, '222:10').pseudo) {
    return given2
  }
  let work: Work_ = given2
  work = alter(work, {
    actions: replaceAt(work.actions, a, alter(itemAt(work.actions, a, '224:3'), { pseudo: false }), '224:3'),
  })
  work = alter(work, { moved: append(work.moved, a) })
  return work
}

/**
 * Applies `Restarts`. The stop `first` becomes required if `next` is required, or if `next` is an unrunnable action of the same
 * managed resource. A required stop that is unrunnable blocks `next`. (spec/policy/bonds.mu:231)
 */
export function restart(given2: Work_, first2: number, next: number): Work_ {
  const b = itemAt(given2.actions, next, '232:11')
  const same2 = itemAt(given2.actions, first2, '233:14').resource === b.resource
  const managed: boolean = given(b.resource, it => it !== null ? itemAt(given2.resources, it, '235:16').managed : false)
  if (b.optional && (b.runnable || !managed || !same2)) {
    return given2
  }
  let work: Work_ = given2
  if (itemAt(work.actions, first2, '240:6').runnable || !b.optional) {
    work = require(work, first2, next)
  }
  work = follows(work, first2, next)
  const a = itemAt(work.actions, first2, '242:11')
  return !a.optional && !a.runnable ? prevent(work, next, first2) : work
}

/**
 * Applies an asymmetric ordering. An unrunnable `first` blocks `next`, unless `next` is optional and its resource is already
 * stopped, or started on that node, as `next` would leave it. (spec/policy/bonds.mu:248)
 */
export function oneWay(given2: Work_, first2: number, next: number): Work_ {
  const b = itemAt(given2.actions, next, '249:11')
  if (itemAt(given2.actions, first2, '250:6').runnable) {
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
                same(itemAt(given2.resources, it, '257:73').active, oneOf(b.host)),
    )
  return done2 ? given2 : prevent(require(given2, next, first2), next, first2)
}

/** spec/policy/bonds.mu:262 */
export function oneOf(host: number | null): List<number> | null {
  if (host !== null) return List.of<number>(host)
  return null
}
