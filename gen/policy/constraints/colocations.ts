// Written by `npm run gen` from spec/policy/constraints/colocations.mu. Do not edit.

import {
  alter,
  append,
  before,
  concat,
  emptySet,
  float32,
  get,
  given,
  has,
  indices,
  last,
  negate,
  size,
  sortBy,
  toSet,
  union,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import { orderTasks } from '../../policy/actions/actions.ts'
import { replaceScores } from '../../policy/assign/node-scores.ts'
import type { ResourceVariant } from '../../policy/cib.ts'
import { infinity, plus, weightOf, weightedScore } from '../../policy/scores.ts'
import {
  type OrderingFlag,
  type ResolvedColocation,
  type Resource,
  type SchedulerNode,
  type SchedulerState,
  type Task,
  available,
  promoted,
  topOf,
  unknown_,
  unpromoted,
} from '../../policy/state.ts'
import { containerNode, containers } from '../../policy/unpack/replicas.ts'
import { colocated } from '../../policy/unpack/resources.ts'

/**
 * Records colocations, finds those that apply to a resource, and adds the preferences of dependents to the scores of
 * their primary. This implements the colocation attributes `influence` and `node-attribute` and the meta-attribute `critical`.
 * assign/apply-colocation.mu handles the other direction, from primary to dependent.
 */

const file = 'spec/policy/constraints/colocations.mu'
const { fdiv, float, itemAt, max, nested, replaceAt } = partialOps(file)

/**
 * Options for `propagatedScores`. `towardsPrimary` follows colocations from dependent to primary, rather than the reverse.
 * `keepsAllowedNode` discards a contribution that would leave no allowed node. `nonNegative` never turns a non-negative score into
 * a negative one.
 */
export type PropagationMode = Rec & {
  /** towardsPrimary */ readonly upwards: boolean
  /** keepsAllowedNode */ readonly active: boolean
  /** nonNegative */ readonly gentle: boolean
}

export const PropagationModeShape: RecordShape = {
  kind: 'record',
  name: 'Spread',
  source: 'PropagationMode',
  tag: false,
  fields: [
    { name: 'upwards', source: 'towardsPrimary', shape: { kind: 'bool' } },
    { name: 'active', source: 'keepsAllowedNode', shape: { kind: 'bool' } },
    { name: 'gentle', source: 'nonNegative', shape: { kind: 'bool' } },
  ],
}

const ResolvedColocation$ = maker<ResolvedColocation>(
  'name',
  'dependent',
  'dependentRole',
  'primary',
  'primaryRole',
  'score',
  'attribute',
  'explicit',
  'influence',
)
const PropagationMode$ = maker<PropagationMode>('upwards', 'active', 'gentle')

const Bond$SameNodeRequired = setOf<OrderingFlag>(['SameNodeRequired'])

/** Marks a positive score that a `nonNegative` propagation would have made negative. It becomes 1 at the end. */
export const keptPositive: number = -100000000

/**
 * A mandatory colocation on one node, for any role. For an implicit colocation, `name` is the reason that is shown to users.
 */
export function mandatoryColocation(name2: string, dependent: number, primary: number): ResolvedColocation {
  return ResolvedColocation$({
    name: name2,
    dependent,
    dependentRole: unknown_,
    primary,
    primaryRole: unknown_,
    score: infinity,
    attribute: '#uname',
    explicit: true,
    influence: true,
  })
}

/**
 * Records a colocation unless its score is 0. A mandatory anti-colocation also gets orderings in both directions.
 */
export function addColocation(work: SchedulerState, c: ResolvedColocation): SchedulerState {
  let work2: SchedulerState = work
  if (c.score === 0) {
    return work2
  }
  const i = size(work2.colocations)
  work2 = alter(work2, { colocations: append(work2.colocations, c) })
  const key = c.dependent
  work2 = alter(work2, {
    wishes: replaceAt(work2.wishes, key, append(itemAt(work2.wishes, c.dependent, '33:40'), i), '33:3'),
  })
  const key2 = c.primary
  work2 = alter(work2, {
    followers: replaceAt(work2.followers, key2, append(itemAt(work2.followers, c.primary, '34:38'), i), '34:3'),
  })
  if (c.score > negate(infinity)) {
    return work2
  }
  work2 = orderAntiColocation(work2, c.dependent, c.dependentRole, c.primary, c.primaryRole)
  work2 = orderAntiColocation(work2, c.primary, c.primaryRole, c.dependent, c.dependentRole)
  return work2
}

/**
 * Orders the actions by which `first` leaves its role before those by which `next` enters its role on the same node.
 */
export function orderAntiColocation(
  work: SchedulerState,
  first2: number,
  firstRole: number,
  next: number,
  nextRole: number,
): SchedulerState {
  let work2: SchedulerState = work
  const leaves = firstRole === promoted
    ? List.of<Task>('Demote')
    : firstRole === unpromoted ? List.of<Task>('Stop', 'Promote') : List.of<Task>('Stop')
  const enters = nextRole === promoted
    ? List.of<Task>('Promote')
    : nextRole === unpromoted ? List.of<Task>('Start', 'Demote') : List.of<Task>('Start')
  for (const a of leaves.items) {
    for (const b of enters.items) {
      work2 = orderTasks(work2, first2, a, next, b, Bond$SameNodeRequired)
    }
  }
  return work2
}

/**
 * Sorts colocations by their dependents or their primaries: higher priority first, then bundles, clones, groups and primitives,
 * promotable before other clones, then by ID.
 */
export function sortedColocations(work: SchedulerState, all: List<number>, dependents: boolean): List<number> {
  return size(all) < 2
    ? all
    : new List<number>(
        sortBy(
          all.items,
          i => [
            negate(sideOf(work, i, dependents).priority),
            negate(variantRank(sideOf(work, i, dependents).sort)),
            sideOf(work, i, dependents).promotable ? 0 : 1,
            sideOf(work, i, dependents).name,
            sideOf(work, i, dependents).number,
            negate(i),
          ],
        ),
      )
}

/** The dependent or the primary of a colocation. */
export function sideOf(work: SchedulerState, i: number, dependent: boolean): Resource {
  return itemAt(
    work.resources,
    dependent ? itemAt(work.colocations, i, '72:36').dependent : itemAt(work.colocations, i, '72:71').primary,
    '72:3',
  )
}

export function variantRank(s: ResourceVariant): number {
  if (s === 'Primitive') return 0
  if (s === 'Group') return 1
  if (s === 'Clone') return 2
  return 3
}

export function explicit(work: SchedulerState, all: List<number>): List<number> {
  return new List<number>(all.items.filter(i => itemAt(work.colocations, i, '81:86').explicit))
}

/**
 * The colocations in which a resource is the dependent ("this with"), including inherited ones, in the order of application.
 */
export function thisWithColocations(work: SchedulerState, r: number): List<number> {
  return sortedColocations(work, thisWithFor(work, r, r), false)
}

/**
 * The colocations in which a resource is the primary ("with this"), including inherited ones, in the order of application.
 */
export function withThisColocations(work: SchedulerState, r: number): List<number> {
  return sortedColocations(work, withThisFor(work, r, r), true)
}

/** The "this with" colocations that `r` contributes to `origin`, which is `r` itself or a descendant. */
export function thisWithFor(work: SchedulerState, r: number, origin: number): List<number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '91:18')
      const inherited = given(resource.parent, it => it !== null ? thisWithFor(work, it, origin) : List.of<number>())
      if (resource.sort === 'Primitive') {
        return r === origin
          ? concat(itemAt(work.wishes, r, '97:32'), inherited)
          : explicit(work, itemAt(work.wishes, r, '97:81'))
      }
      if (resource.sort === 'Clone') {
        return concat(itemAt(work.wishes, r, '99:41'), inherited)
      }
      if (resource.sort === 'Bundle') {
        return bundleColocationsApply(work, r, origin) ? itemAt(work.wishes, r, '101:60') : List.of<number>()
      }
      if (r !== origin && origin !== itemAt(resource.members, 0, '103:32')) {
        return colocationsAfterUnmanaged(work, r, origin)
      }
      let all: List<number> = concat(itemAt(work.wishes, r, '106:13'), inherited)
      if (colocated(work, r)) {
        for (const m of resource.members.items) {
          if (m !== origin) {
            all = concat(all, explicit(work, itemAt(work.wishes, m, '109:52')))
          }
        }
      }
      return all
    },
    '90:1',
  )
}

/**
 * A later member of a group normally gets the group's colocations through the first member. If an earlier member is unmanaged,
 * and so cannot move, the mandatory ones apply to it directly.
 */
export function colocationsAfterUnmanaged(work: SchedulerState, group: number, member: number): List<number> {
  const before2 = before(itemAt(work.resources, group, '118:23').members, member)
  return before2.items.some(m => !itemAt(work.resources, m, '120:32').managed)
    ? new List<number>(
        itemAt(work.wishes, group, '121:24').items.filter(i => itemAt(work.colocations, i, '121:51').score >= infinity),
      )
    : List.of<number>()
}

/** The "with this" colocations that `r` contributes to `origin`. A group passes them on to its last member only. */
export function withThisFor(work: SchedulerState, r: number, origin: number): List<number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '127:18')
      if (resource.sort === 'Group' && r !== origin && last(resource.members) !== origin) {
        return List.of<number>()
      }
      if (resource.sort === 'Bundle') {
        return bundleColocationsApply(work, r, origin) ? itemAt(work.followers, r, '132:60') : List.of<number>()
      }
      const inherited = given(resource.parent, it => it !== null ? withThisFor(work, it, origin) : List.of<number>())
      if (resource.sort === 'Primitive') {
        return r === origin
          ? concat(itemAt(work.followers, r, '139:32'), inherited)
          : explicit(work, itemAt(work.followers, r, '139:81'))
      }
      let all: List<number> = concat(itemAt(work.followers, r, '141:13'), inherited)
      if (resource.sort === 'Group' && colocated(work, r)) {
        for (const m of resource.members.items) {
          if (m !== origin) {
            all = concat(all, explicit(work, itemAt(work.followers, m, '144:52')))
          }
        }
      }
      return all
    },
    '126:1',
  )
}

/**
 * Whether a bundle's colocations apply to `origin`. They apply to its containers, and to a promotable inner clone once roles are
 * being chosen.
 */
export function bundleColocationsApply(work: SchedulerState, bundle: number, origin: number): boolean {
  if (origin === bundle || has(toSet(containers(work, bundle)), origin)) {
    return true
  }
  const clone = topOf(work, origin)
  return itemAt(work.resources, clone, '156:5').promotable &&
    (origin === clone
      ? itemAt(work.resources, clone, '157:35').cast
      : itemAt(work.resources, origin, '157:78').assigned)
}

/**
 * Whether the dependent's preferences count for the primary. Without `influence` they count only if the primary is inactive. A
 * bundle's connection never moves a healthy, active container.
 */
export function influences(work: SchedulerState, c: ResolvedColocation, primary: number): boolean {
  const dependent = itemAt(work.resources, c.dependent, '163:19')
  const other = itemAt(work.resources, primary, '164:15')
  if (dependent.connects !== null && dependent.bundle !== null && !other.failed && size(other.active) === 1) {
    return false
  }
  return c.influence || size(other.active) === 0
}

/** Whether some available node has a non-negative score. */
export function anyNodeAllowed(work: SchedulerState, scores: List<number | null>): boolean {
  return indices(scores).items.some(
    h => available(itemAt(work.hosts, h, '184:42')) && (itemAt(scores, h, '184:61') ?? -1) >= 0
  )
}

/**
 * Adds the node scores of `source`, multiplied by `weight`, to `scores`, and recurses through the colocations of `source`. Each
 * step multiplies the weight by the colocation's score divided by INFINITY. `seen` breaks cycles.
 */
export function propagatedScores(
  work: SchedulerState,
  source: number,
  scores: List<number | null>,
  c: ResolvedColocation,
  weight: number,
  mode: PropagationMode,
  seen: SortedSet<number>,
): List<number | null> {
  return nested(
    () => {
      if (has(seen, source)) {
        return scores
      }
      const resource = itemAt(work.resources, source, '201:18')
      if (resource.sort === 'Group') {
        return propagatedScores(
          work,
          itemAt(resource.members, 0, '203:35'),
          scores,
          c,
          weight,
          mode,
          union(seen, setOf<number>([source])),
        )
      }
      let result: List<number | null> = addedScores(work, source, scores, c, weight, mode.gentle)
      if (anyNodeAllowed(work, result)) {
        for (const i of (mode.upwards ? thisWithColocations(work, source) : withThisColocations(work, source)).items) {
          const next = itemAt(work.colocations, i, '208:18')
          if (mode.upwards || influences(work, next, next.primary)) {
            const nextWeight = fdiv(float(weight * float32(next.score), '210:26'), float32(infinity), '210:26')
            result = propagatedScores(
              work,
              mode.upwards ? next.primary : next.dependent,
              result,
              next,
              nextWeight,
              alter(mode, { active: true }),
              union(seen, setOf<number>([source])),
            )
          }
        }
      } else if (mode.active) {
        return scores
      }
      return !mode.gentle ? result : new List<number | null>(result.items.map(s => s === keptPositive ? 1 : s))
    },
    '191:1',
  )
}

/**
 * One step of `propagatedScores`: adds to each node the best score of `source` among the nodes that match it in the colocation's
 * attribute.
 */
export function addedScores(
  work: SchedulerState,
  source: number,
  scores: List<number | null>,
  c: ResolvedColocation,
  weight: number,
  nonNegative: boolean,
): List<number | null> {
  const sourceScores = scoresFor(work, source, c)
  return new List<number | null>(
    indices(scores).items.map(
      h => given(
        itemAt(scores, h, '240:11'),
        it =>
          it !== null && it !== keptPositive
            ? addWeightedScore(
                work,
                it,
                bestMatchingScore(work, sourceScores, c.attribute, containerNode(work, h) ?? h),
                c,
                weight,
                nonNegative,
              )
            : it,
      )
    ),
  )
}

/**
 * Adds one weighted score. A negative score with a negative weight would attract the primary. It counts only if its magnitude exceeds
 * the primary's stickiness, the colocation has influence, and the dependent has a single allowed node.
 */
export function addWeightedScore(
  work: SchedulerState,
  own: number,
  sourceScore: number,
  c: ResolvedColocation,
  weight: number,
  nonNegative: boolean,
): number {
  const ignored = weight < 0 &&
    sourceScore < 0 &&
    (itemAt(work.resources, c.primary, '272:9').stickiness >= negate(sourceScore) ||
      !influences(work, c, c.primary) ||
      !hasOneAllowedNode(itemAt(work.resources, c.dependent, '274:36').scores))
  if (sourceScore === 0 || ignored) {
    return own
  }
  const after = plus(weightedScore(sourceScore, weight), own)
  return !nonNegative || after >= 0 || own < 0 ? after : own > 0 ? keptPositive : own
}

/**
 * The scores that `r` contributes. A later group member that is the dependent of an explicit colocation also has the group's
 * location scores.
 */
export function scoresFor(work: SchedulerState, r: number, c: ResolvedColocation): List<number | null> {
  const resource = itemAt(work.resources, r, '284:18')
  const p = resource.parent
  if (p !== null) {
    if (c.explicit &&
      c.dependent === r &&
      itemAt(work.resources, p, '288:11').sort === 'Group' &&
      itemAt(itemAt(work.resources, p, '289:11').members, 0, '289:11') !== r) {
      return scoresWithGroupLocations(work, r, p)
    }
  }
  {
    return resource.scores
  }
}

export function scoresWithGroupLocations(work: SchedulerState, r: number, group: number): List<number | null> {
  let scores: List<number | null> = itemAt(work.resources, r, '295:16').scores
  for (const l of itemAt(work.resources, group, '296:12').locations.items) {
    if (l.role === unknown_) {
      scores = new List<number | null>(
        indices(scores).items.map(
          h => given(
            itemAt(l.scores, h, '299:15'),
            it => it !== null ? plus(itemAt(scores, h, '300:32') ?? 0, it) : itemAt(scores, h, '301:19'),
          )
        ),
      )
    }
  }
  return scores
}

export function hasOneAllowedNode(scores: List<number | null>): boolean {
  return size(new List<number | null>(scores.items.filter(s => (s ?? -1) >= 0))) === 1
}

/** Whether two nodes have the same value of an attribute, or both lack it. */
export function sameAttribute(a: SchedulerNode, b: SchedulerNode, attribute: string): boolean {
  const v = get(a.attributes, attribute)
  if (v !== null) {
    const w = get(b.attributes, attribute)
    if (w !== null) return v.text === w.text
    return false
  }
  return get(b.attributes, attribute) === null
}

/** The best score among the available nodes that match `h` in an attribute. For #uname that is only `h` itself. */
export function bestMatchingScore(
  work: SchedulerState,
  scores: List<number | null>,
  attribute: string,
  h: number,
): number {
  if (attribute === '#uname') {
    return available(itemAt(work.hosts, h, '324:25'))
      ? Math.max(negate(infinity), itemAt(scores, h, '324:60') ?? negate(infinity))
      : negate(infinity)
  }
  return max(
    concat(
      List.of<number>(negate(infinity)),
      new List<number>(
        indices(scores).items.filter(
          other => available(itemAt(work.hosts, other, '331:25')) &&
            sameAttribute(itemAt(work.hosts, h, '331:62'), itemAt(work.hosts, other, '331:77'), attribute)
        ).map(other => itemAt(scores, other, '329:9') ?? negate(infinity)),
      ),
    ),
    '326:10',
  )
}

/**
 * Adds the preferences of the dependent of colocation `i` to the scores of `r`, if the colocation has influence.
 */
export function addDependentScores(given2: SchedulerState, r: number, i: number): SchedulerState {
  const c = itemAt(given2.colocations, i, '338:11')
  if (!influences(given2, c, c.primary)) {
    return given2
  }
  const mode = PropagationMode$({
    upwards: false,
    active: true,
    gentle: itemAt(given2.resources, r, '343:18').sort === 'Clone',
  })
  return replaceScores(
    given2,
    r,
    propagatedScores(
      given2,
      c.dependent,
      itemAt(given2.resources, r, '348:42').scores,
      c,
      weightOf(c.score),
      mode,
      emptySet<number>(),
    ),
    c.name,
  )
}
