// Written by `npm run gen` from spec/survival/lacks.mu. Do not edit.

import {
  abs,
  append,
  before,
  concat,
  emptyMap,
  first,
  get,
  has,
  indices,
  keysOf,
  mapValues,
  negate,
  pairs,
  put,
  size,
  sortBy,
  subset,
  toSet,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import { reasonsOf } from '../policy/assign/node-scores.ts'
import type { Cib, Order } from '../policy/cib.ts'
import { excludedIn, subjectsOf } from '../policy/constraints/unowned.ts'
import { taskPromote, taskStart } from '../policy/ocf.ts'
import { infinity } from '../policy/scores.ts'
import {
  type LocationScores,
  type Resource,
  type SchedulerState,
  type ScoreReason,
  available,
  promoted,
  stopped,
  topOf,
  unpromoted,
} from '../policy/state.ts'
import { historyOn, onFailOf, reachedThreshold } from '../policy/unpack/failures.ts'
import { cloneMax, promotedMax } from '../policy/unpack/resources.ts'

/**
 * Finds the resources that are not running, or not promoted, in a quiescent cluster, and explains why.
 *
 * `work` is the scheduler's state after a run. `r` is an index into its resources, and `h` or `host` an index into its nodes.
 */

const file = 'spec/survival/lacks.mu'
const { itemAt, nested, round, sum, valueAt } = partialOps(file)

/** The goal that a primitive runs on some node. With `needsPromotion`, it must run in the role Promoted. */
export type Goal = Rec & { readonly name: string; /** needsPromotion */ readonly leads: boolean }

/** The reason why a resource cannot run, or be promoted, on one node. */
export type Obstacle =
  | Rec & { readonly kind: 'Threshold'; readonly name: string }
  | Rec & { readonly kind: 'Banned'; readonly constraint: string }
  | Rec & { readonly kind: 'Unlisted' }
  | Rec & { readonly kind: 'Unwilling' }
  | Rec & { readonly kind: 'Colocated'; readonly constraint: string }
  | Rec & { readonly kind: 'Behind'; readonly constraint: string }
  | Rec & { readonly kind: 'GivenUp' }
  | Rec & { readonly kind: 'Scored'; readonly because: string }
  | Rec & { readonly kind: 'Unexplained' }

export type NodeObstacle = Rec & { readonly host: number; readonly obstacle: Obstacle }

/** The reason why a goal is not met. */
export type Cause =
  | Rec & { readonly kind: 'Disabled' }
  | Rec & { readonly kind: 'Unmanaged' }
  | Rec & { readonly kind: 'Blocked' }
  | Rec & { readonly kind: 'Inquorate' }
  | Rec & { readonly kind: 'Ticketless'; readonly ticket: string }
  | Rec & { readonly kind: 'TicketOwned'; readonly ticket: string }
  | Rec & { readonly kind: 'Barred'; /** obstacles */ readonly bars: List<NodeObstacle> }

/** A goal that is not met. The goals in `dependents` are unmet only because this one is. */
export type Outage = Rec & {
  readonly goal: Goal
  readonly cause: Cause
  /** dependents */ readonly followers: List<Goal>
}

export const GoalShape: RecordShape = {
  kind: 'record',
  name: 'Goal',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'leads', source: 'needsPromotion', shape: { kind: 'bool' } },
  ],
}

export const ObstacleShape: EnumShape = {
  kind: 'enum',
  name: 'Obstacle',
  cases: [
    { name: 'Threshold', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'Banned', fields: [{ name: 'constraint', shape: { kind: 'text' } }] },
    { name: 'Unlisted', source: 'NotOptedIn', fields: [] },
    { name: 'Unwilling', source: 'NoPromotionScore', fields: [] },
    { name: 'Colocated', fields: [{ name: 'constraint', shape: { kind: 'text' } }] },
    { name: 'Behind', source: 'OrderedAfter', fields: [{ name: 'constraint', shape: { kind: 'text' } }] },
    { name: 'GivenUp', source: 'StoppedOnFailure', fields: [] },
    { name: 'Scored', fields: [{ name: 'because', shape: { kind: 'text' } }] },
    { name: 'Unexplained', fields: [] },
  ],
}

export const NodeObstacleShape: RecordShape = {
  kind: 'record',
  name: 'Bar',
  source: 'NodeObstacle',
  tag: false,
  fields: [{ name: 'host', shape: { kind: 'int' } }, { name: 'obstacle', shape: ObstacleShape }],
}

export const CauseShape: EnumShape = {
  kind: 'enum',
  name: 'Cause',
  cases: [
    { name: 'Disabled', fields: [] },
    { name: 'Unmanaged', fields: [] },
    { name: 'Blocked', fields: [] },
    { name: 'Inquorate', fields: [] },
    { name: 'Ticketless', fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
    { name: 'TicketOwned', fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
    {
      name: 'Barred',
      source: 'NoEligibleNode',
      fields: [{ name: 'bars', source: 'obstacles', shape: { kind: 'list', of: NodeObstacleShape } }],
    },
  ],
}

export const OutageShape: RecordShape = {
  kind: 'record',
  name: 'Lack',
  source: 'Outage',
  tag: false,
  fields: [
    { name: 'goal', shape: GoalShape },
    { name: 'cause', shape: CauseShape },
    { name: 'followers', source: 'dependents', shape: { kind: 'list', of: GoalShape } },
  ],
}

const Disabled$ = maker<Cause>('kind')
const Outage$ = maker<Outage>('goal', 'cause', 'followers')
const NotOptedIn$ = maker<Obstacle>('kind')
const NoPromotionScore$ = maker<Obstacle>('kind')
const Blocked$ = maker<Cause>('kind')
const Inquorate$ = maker<Cause>('kind')
const Ticketless$ = maker<Cause>('kind', 'ticket')
const TicketOwned$ = maker<Cause>('kind', 'ticket')
const Unmanaged$ = maker<Cause>('kind')
const NoEligibleNode$ = maker<Cause>('kind', 'bars')
const NodeObstacle$ = maker<NodeObstacle>('host', 'obstacle')
const Banned$ = maker<Obstacle>('kind', 'constraint')
const Threshold$ = maker<Obstacle>('kind', 'name')
const OrderedAfter$ = maker<Obstacle>('kind', 'constraint')
const StoppedOnFailure$ = maker<Obstacle>('kind')
const Colocated$ = maker<Obstacle>('kind', 'constraint')
const Scored$ = maker<Obstacle>('kind', 'because')
const Unexplained$ = maker<Obstacle>('kind')
const Goal$ = maker<Goal>('name', 'leads')

/** Groups the unmet goals by their root causes. `missing` maps each unmet goal to an instance of its primitive. */
export function outagesOf(work: SchedulerState, missing: SortedMap<Goal, number>): List<Outage> {
  const causes = mapValues(missing, (r, g) => causeOf(work, g, r))
  const awaited = mapValues(
    missing,
    (r2, g2) => new List<Goal>(
      prerequisitesOf(work, g2, r2).items.filter(
        n => has(keysOf(missing), n) &&
          (!isSufficientCause(valueAt(causes, g2, '63:36')) ||
            same(valueAt(causes, n, '63:50'), valueAt(causes, g2, '63:63')) &&
              !same(valueAt(causes, g2, '63:77'), Disabled$({ kind: 'Disabled' })))
      ),
    ),
  )
  const roots = mapValues(missing, (_, g3) => rootOf(awaited, g3))
  let dependents: SortedMap<Goal, List<Goal>> = emptyMap<Goal, List<Goal>>()
  for (const f2 of sortBy(pairs(missing).filter(([f, i]) => !same(valueAt(roots, f, '72:11'), f)), ([f, i]) => [i]).map(
    ([f, i]) => f
  )) {
    const key = valueAt(roots, f2, '74:18')
    dependents = put(dependents, key, append(get(dependents, valueAt(roots, f2, '74:54')) ?? List.of<Goal>(), f2))
  }
  return new List<Outage>(
    sortBy(pairs(missing).filter(([g4, r3]) => same(valueAt(roots, g4, '78:11'), g4)), ([g4, r3]) => [r3]).map(
      ([g4, r3]) => Outage$({
        goal: g4,
        cause: valueAt(causes, g4, '76:28'),
        followers: get(dependents, g4) ?? List.of<Goal>(),
      })
    ),
  )
}

/** Whether this cause would keep the goal unmet even if all its prerequisites were met. */
export function isSufficientCause(cause: Cause): boolean {
  if (cause.kind === 'Barred') {
    const { bars: obstacles } = cause
    return obstacles.items.every(
      b => b.obstacle.kind === 'Threshold' ||
        b.obstacle.kind === 'Banned' ||
        same(b.obstacle, NotOptedIn$({ kind: 'Unlisted' })) ||
        same(b.obstacle, NoPromotionScore$({ kind: 'Unwilling' }))
    )
  }
  return true
}

/**
 * Follows each goal's first awaited prerequisite until a goal awaits none. For a cycle, it returns the cycle's least goal.
 */
export function rootOf(awaited: SortedMap<Goal, List<Goal>>, goal: Goal): Goal {
  let path: List<Goal> = List.of<Goal>()
  let current: Goal = goal
  for (let turn = 0; size(valueAt(awaited, current, '98:9')) !== 0 && !has(toSet(path), current); turn++) {
    round(turn, 100000, '98:3')
    path = append(path, current)
    current = itemAt(valueAt(awaited, current, '100:16'), 0, '100:16')
  }
  return size(valueAt(awaited, current, '102:13')) === 0
    ? current
    : first(without(toSet(path), toSet(before(path, current)))) ?? current
}

export function causeOf(work: SchedulerState, goal: Goal, r: number): Cause {
  const resource = itemAt(work.resources, r, '106:18')
  if (isDisabled(work, goal, r)) {
    return Disabled$({ kind: 'Disabled' })
  }
  if (resource.blocked && size(resource.active) !== 0 && !goal.leads) {
    return Blocked$({ kind: 'Blocked' })
  }
  if (!work.options.quorate && work.options.policy !== 'Ignore') {
    return Inquorate$({ kind: 'Inquorate' })
  }
  const ancestry = selfAndAncestors(work, r)
  const tickets = new List<string>(
    work.tickets.items.filter(t => has(ancestry, t.resource) && get(work.cib.tickets, t.ticket) !== false).map(
      t => t.ticket
    ),
  )
  if (size(tickets) !== 0) {
    return Ticketless$({ kind: 'Ticketless', ticket: itemAt(tickets, 0, '117:48') })
  }
  const owned = new List<string>(
    excludedIn(work.cib).items.filter(t2 => subjectsOf(work, t2).items.some(s => has(ancestry, s))).map(
      t2 => t2.ticket
    ),
  )
  if (size(owned) !== 0) {
    return TicketOwned$({ kind: 'TicketOwned', ticket: itemAt(owned, 0, '119:47') })
  }
  if (ancestry.items.some(i => !itemAt(work.resources, i, '120:32').managed)) {
    return Unmanaged$({ kind: 'Unmanaged' })
  }
  return NoEligibleNode$({
    kind: 'Barred',
    bars: goal.leads ? obstaclesToPromotion(work, r) : obstaclesToStart(work, r),
  })
}

export function isDisabled(work: SchedulerState, goal: Goal, r: number): boolean {
  const top = topOf(work, r)
  if (goal.leads) {
    return itemAt(work.resources, r, '129:12').target === unpromoted || promotedMax(work, top) === 0
  }
  return work.options.stopAll ||
    itemAt(work.resources, r, '133:10').target === stopped ||
    itemAt(work.resources, top, '134:10').sort === 'Clone' && cloneMax(work, top) === 0
}

/** A resource and its ancestors, such as its group and its clone. */
export function selfAndAncestors(work: SchedulerState, r: number): SortedSet<number> {
  return nested(
    () => {
      const p = itemAt(work.resources, r, '138:69').parent
      if (p !== null) return union(setOf<number>([r]), selfAndAncestors(work, p))
      return setOf<number>([r])
    },
    '138:1',
  )
}

/**
 * The obstacle to starting the resource on each available node that could run it. Fence devices and remote connections run only on
 * cluster nodes. A bundle's primitive runs only on that bundle's nodes, and no other resource runs there.
 */
export function obstaclesToStart(work: SchedulerState, r: number): List<NodeObstacle> {
  const resource = itemAt(work.resources, r, '148:18')
  const inside = resource.bundle !== null && topOf(work, r) !== r
  const reasons = concat(reasonsOf(work, r), reasonsOf(work, topOf(work, r)))
  const ringOnly = resource.device || resource.connects !== null
  return new List<NodeObstacle>(
    indices(work.hosts).items.filter(
      h => available(itemAt(work.hosts, h, '155:21')) &&
        (!ringOnly || itemAt(work.hosts, h, '156:28').reach === 'Member') &&
        (inside ? bundleOf(work, h) === resource.bundle : !itemAt(work.hosts, h, '157:72').closed)
    ).map(h => NodeObstacle$({ host: h, obstacle: obstacleOn(work, r, h, reasons) })),
  )
}

export function bundleOf(work: SchedulerState, h: number): number | null {
  const c = itemAt(work.hosts, h, '161:57').connection
  if (c !== null) return itemAt(work.resources, c, '162:14').bundle
  return null
}

export function obstacleOn(work: SchedulerState, r: number, h: number, reasons: List<ScoreReason>): Obstacle {
  const ancestry = selfAndAncestors(work, r)
  const locations = new List<LocationScores>(
    sortBy(
      work.locations.items.filter(
        l => has(ancestry, l.resource) && l.role !== promoted && itemAt(l.scores, h, '171:61') !== null
      ),
      l => [itemAt(l.scores, h, '172:8') ?? 0],
    ),
  )
  if (size(locations) !== 0 &&
    (itemAt(itemAt(locations, 0, '174:27').scores, h, '174:27') === negate(infinity) ||
      sum(locations.items.map(l2 => itemAt(l2.scores, h, '174:77') ?? 0), '174:72') < 0)) {
    return Banned$({ kind: 'Banned', constraint: itemAt(locations, 0, '175:31').name })
  }
  if (reachedThreshold(work, r, h)) {
    return Threshold$({ kind: 'Threshold', name: itemAt(work.resources, r, '177:60').name })
  }
  if (size(locations) === 0 &&
    !work.options.symmetric &&
    !itemAt(work.hosts, h, '180:13').closed &&
    itemAt(work.resources, r, '181:9').container === null) {
    return NotOptedIn$({ kind: 'Unlisted' })
  }
  const against = new List<string>(
    sortBy(reasons.items.filter(e => e.host === h && e.score < 0 && e.because !== 'target-role'), e => [e.score]).map(
      e => e.because
    ),
  )
  const orders = ordersBefore(work, r)
  if (size(against) === 0 && size(orders) !== 0 && itemAt(work.resources, r, '186:41').place !== null) {
    return OrderedAfter$({ kind: 'Behind', constraint: itemAt(orders, 0, '187:37').name })
  }
  if (size(against) === 0 && isStoppedOnFailure(work, r)) {
    return StoppedOnFailure$({ kind: 'GivenUp' })
  }
  const colocations = new List<string>(
    work.colocations.items.filter(c => c.explicit && has(ancestry, c.dependent) && abs(c.score) >= infinity).map(
      c => c.name
    ),
  )
  const because = first(concat(against, colocations))
  if (because !== null) return work.colocations.items.some(c2 => c2.name === because)
    ? Colocated$({ kind: 'Colocated', constraint: because })
    : Scored$({ kind: 'Scored', because })
  return Unexplained$({ kind: 'Unexplained' })
}

export function isStoppedOnFailure(work: SchedulerState, r: number): boolean {
  return indices(work.hosts).items.some(
    h => historyOn(work, r, h).items.some(o => o.latest && onFailOf(work, r, o.task, o.interval) === 'stop')
  )
}

/** The obstacle to promotion on each available node that runs an instance. */
export function obstaclesToPromotion(work: SchedulerState, r: number): List<NodeObstacle> {
  const all = new List<Resource>(
    work.resources.items.filter(i => i.entry === itemAt(work.resources, r, '209:57').entry && size(i.active) !== 0),
  )
  return new List<NodeObstacle>(
    setOf<number>(all.items.map(i2 => itemAt(i2.active, 0, '212:16'))).items.filter(
      h => available(itemAt(work.hosts, h, '213:21'))
    ).map(h => NodeObstacle$({ host: h, obstacle: promotionObstacleOn(work, r, h) })),
  )
}

export function promotionObstacleOn(work: SchedulerState, r: number, h: number): Obstacle {
  const ancestry = selfAndAncestors(work, r)
  if (!itemAt(work.cib.nodes, h, '219:14').promotions.items.some(
    p => p.name === itemAt(work.resources, r, '219:54').name && p.score >= 0
  )) {
    return NoPromotionScore$({ kind: 'Unwilling' })
  }
  const bans = new List<string>(
    work.locations.items.filter(
      l => has(ancestry, l.resource) && l.role === promoted && (itemAt(l.scores, h, '225:61') ?? 0) < 0
    ).map(l => l.name),
  )
  if (size(bans) !== 0) {
    return Banned$({ kind: 'Banned', constraint: itemAt(bans, 0, '227:45') })
  }
  const colocations = new List<string>(
    sortBy(
      work.colocations.items.filter(
        c => c.explicit &&
          (has(ancestry, c.dependent) && c.dependentRole === promoted ||
            has(ancestry, c.primary) && c.primaryRole === promoted)
      ),
      c => [has(ancestry, c.dependent) ? 0 : 1],
    ).map(c => c.name),
  )
  return size(colocations) === 0
    ? Unexplained$({ kind: 'Unexplained' })
    : Colocated$({ kind: 'Colocated', constraint: itemAt(colocations, 0, '237:75') })
}

/**
 * The goals that must be met before this one, because of groups, containers, and mandatory colocation and ordering constraints.
 */
export function prerequisitesOf(work: SchedulerState, goal: Goal, r: number): List<Goal> {
  const ancestry = setOf<number>(selfAndAncestors(work, r).items.map(i => itemAt(work.resources, i, '244:20').entry))
  let all: List<Goal> = new List<Goal>(
    implicitPrerequisites(work, r).items.map(
      i2 => Goal$({ name: itemAt(work.resources, i2, '245:25').name, leads: false })
    ),
  )
  for (const c of work.cib.constraints.items) {
    matched: {
      if (c.kind === 'Together') {
        const { _1: t } = c
        if (has(ancestry, t.dependent.resource) &&
          t.score >= infinity &&
          (goal.leads || t.dependent.role !== promoted)) {
          all = concat(all, goalsOf(work.cib, t.primary.resource, t.primary.role === promoted))
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  for (const o of ordersBefore(work, r).items) {
    if (goal.leads || o.nextTask === taskStart) {
      all = concat(all, goalsOf(work.cib, o.first, o.firstTask === taskPromote))
    }
  }
  return new List<Goal>(all.items.filter(g => !same(g, goal)))
}

/** The mandatory ordering constraints for which the resource's start or promotion waits. */
export function ordersBefore(work: SchedulerState, r: number): List<Order> {
  const ancestry = setOf<number>(selfAndAncestors(work, r).items.map(i => itemAt(work.resources, i, '264:20').entry))
  let all: List<Order> = List.of<Order>()
  for (const c of work.cib.constraints.items) {
    matched: {
      if (c.kind === 'Ordered') {
        const { _1: o } = c
        if (has(ancestry, o.next)) {
          all = append(all, o)
          break matched
        }
      }
      if (c.kind === 'OrderedAmong') {
        const { _1: a } = c
        if (has(ancestry, a.order.next)) {
          all = append(all, a.order)
          break matched
        }
      }
      {
        // the constraint does not order this resource
        break matched
      }
    }
  }
  return new List<Order>(
    all.items.filter(
      o2 => o2.strength === 'Mandatory' &&
        subset(setOf<string>([o2.firstTask, o2.nextTask]), setOf<string>([taskStart, taskPromote]))
    ),
  )
}

/** The members that precede the resource in its group, and the containers in which it runs. */
export function implicitPrerequisites(work: SchedulerState, r: number): List<number> {
  const resource = itemAt(work.resources, r, '278:18')
  const parent = itemAt(work.resources, resource.parent ?? r, '279:16')
  return concat(
    concat(
      parent.sort === 'Group' ? before(parent.members, r) : List.of<number>(),
      new List<number>(itemAt(work.resources, resource.bundle ?? r, '282:31').replicas.items.map(p => p.container)),
    ),
    List.of<number>(resource.container ?? r),
  )
}

/** The goals of the CIB's resource `e` and of all its members. With `promote`, they include promotion. */
export function goalsOf(cib: Cib, e: number, promote: boolean): List<Goal> {
  return nested(
    () => {
      const entry = itemAt(cib.resources, e, '288:15')
      let all: List<Goal> = new List<Goal>(
        setOf<boolean>([false, promote]).items.map(role => Goal$({ name: entry.name, leads: role })),
      )
      for (const m of entry.members.items) {
        all = concat(all, goalsOf(cib, m, promote))
      }
      return all
    },
    '287:1',
  )
}
