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
import { replaced } from '../../policy/assign/node-scores.ts'
import type { Colocation, Sort } from '../../policy/cib.ts'
import { factor, infinity, plus, share } from '../../policy/scores.ts'
import {
  type Bond,
  type Host,
  type Pull,
  type Resource,
  type Task,
  type Work_,
  available,
  promoted,
  topOf,
  unknown_,
  unpromoted,
} from '../../policy/state.ts'
import { containers, seat } from '../../policy/unpack/replicas.ts'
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
 * a negative one. (spec/policy/constraints/colocations.mu:181)
 */
export type Spread = Rec & { readonly upwards: boolean; readonly active: boolean; readonly gentle: boolean }

export const SpreadShape: RecordShape = {
  kind: 'record',
  name: 'Spread',
  tag: false,
  fields: [
    { name: 'upwards', shape: { kind: 'bool' } },
    { name: 'active', shape: { kind: 'bool' } },
    { name: 'gentle', shape: { kind: 'bool' } },
  ],
}

const Pull$ = maker<Pull>(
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
const Spread$ = maker<Spread>('upwards', 'active', 'gentle')

const Bond$SameNodeRequired = setOf<Bond>(['SameNodeRequired'])

/** Marks a positive score that a `nonNegative` propagation would have made negative. It becomes 1 at the end. */
export const spoilt: number = -100000000

/**
 * Adds a configured colocation. Its influence defaults to the dependent's `critical`.
 * (spec/policy/constraints/colocations.mu:14)
 */
export function withColocation(work: Work_, c: Colocation): Work_ {
  let work2: Work_ = work
  const colocation = alter(together(c.name, c.dependent.resource, c.primary.resource), {
    dependentRole: roleFor(c.dependent.role),
    primaryRole: roleFor(c.primary.role),
    score: c.score,
    attribute: c.attribute,
    influence: c.influence ?? itemAt(work2.resources, c.dependent.resource, '20:31').critical,
  })
  work2 = pulled(work2, colocation)
  return work2
}

/**
 * A mandatory colocation on one node, for any role. For an implicit colocation, `name` is the reason that is shown to users.
 * (spec/policy/constraints/colocations.mu:26)
 */
export function together(name2: string, dependent: number, primary: number): Pull {
  return Pull$({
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

/** A colocation for the Started role (2) applies to every role. (spec/policy/constraints/colocations.mu:40) */
export function roleFor(role: number): number {
  return role === 2 ? unknown_ : role
}

/**
 * Records a colocation unless its score is 0. A mandatory anti-colocation also gets orderings in both directions.
 * (spec/policy/constraints/colocations.mu:43)
 */
export function pulled(work: Work_, c: Pull): Work_ {
  let work2: Work_ = work
  if (c.score === 0) {
    return work2
  }
  const i = size(work2.colocations)
  work2 = alter(work2, { colocations: append(work2.colocations, c) })
  const key = c.dependent
  work2 = alter(work2, {
    wishes: replaceAt(work2.wishes, key, append(itemAt(work2.wishes, c.dependent, '47:38'), i), '47:3'),
  })
  const key2 = c.primary
  work2 = alter(work2, {
    followers: replaceAt(work2.followers, key2, append(itemAt(work2.followers, c.primary, '48:39'), i), '48:3'),
  })
  if (c.score > negate(infinity)) {
    return work2
  }
  work2 = apart(work2, c.dependent, c.dependentRole, c.primary, c.primaryRole)
  work2 = apart(work2, c.primary, c.primaryRole, c.dependent, c.dependentRole)
  return work2
}

/**
 * Orders the actions by which `first` leaves its role before those by which `next` enters its role on the same node.
 * (spec/policy/constraints/colocations.mu:55)
 */
export function apart(work: Work_, first2: number, firstRole: number, next: number, nextRole: number): Work_ {
  let work2: Work_ = work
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
 * promotable before other clones, then by ID. (spec/policy/constraints/colocations.mu:69)
 */
export function sorted(work: Work_, all: List<number>, dependents: boolean): List<number> {
  return size(all) < 2
    ? all
    : new List<number>(
        sortBy(
          all.items,
          i => [
            negate(who(work, i, dependents).priority),
            negate(breadth(who(work, i, dependents).sort)),
            who(work, i, dependents).promotable ? 0 : 1,
            who(work, i, dependents).name,
            who(work, i, dependents).number,
            negate(i),
          ],
        ),
      )
}

/** The dependent or the primary of a colocation. (spec/policy/constraints/colocations.mu:85) */
export function who(work: Work_, i: number, dependent: boolean): Resource {
  return itemAt(
    work.resources,
    dependent ? itemAt(work.colocations, i, '86:36').dependent : itemAt(work.colocations, i, '86:71').primary,
    '86:3',
  )
}

/** spec/policy/constraints/colocations.mu:88 */
export function breadth(s: Sort): number {
  if (s === 'Primitive') return 0
  if (s === 'Group') return 1
  if (s === 'Clone') return 2
  return 3
}

/** spec/policy/constraints/colocations.mu:95 */
export function explicit(work: Work_, all: List<number>): List<number> {
  return new List<number>(all.items.filter(i => itemAt(work.colocations, i, '95:76').explicit))
}

/**
 * The colocations in which a resource is the dependent ("this with"), including inherited ones, in the order of application.
 * (spec/policy/constraints/colocations.mu:98)
 */
export function wishesOf(work: Work_, r: number): List<number> {
  return sorted(work, wishesFor(work, r, r), false)
}

/**
 * The colocations in which a resource is the primary ("with this"), including inherited ones, in the order of application.
 * (spec/policy/constraints/colocations.mu:100)
 */
export function followersOf(work: Work_, r: number): List<number> {
  return sorted(work, followersFor(work, r, r), true)
}

/**
 * The "this with" colocations that `r` contributes to `origin`, which is `r` itself or a descendant.
 * (spec/policy/constraints/colocations.mu:103)
 */
export function wishesFor(work: Work_, r: number, origin: number): List<number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '104:18')
      const inherited = given(resource.parent, it => it !== null ? wishesFor(work, it, origin) : List.of<number>())
      if (resource.sort === 'Primitive') {
        return r === origin
          ? concat(itemAt(work.wishes, r, '110:32'), inherited)
          : explicit(work, itemAt(work.wishes, r, '110:79'))
      }
      if (resource.sort === 'Clone') {
        return concat(itemAt(work.wishes, r, '112:38'), inherited)
      }
      if (resource.sort === 'Bundle') {
        return concerns(work, r, origin) ? itemAt(work.wishes, r, '113:73') : List.of<number>()
      }
      if (r !== origin && origin !== itemAt(resource.members, 0, '114:32')) {
        return behindUnmanaged(work, r, origin)
      }
      let all: List<number> = concat(itemAt(work.wishes, r, '115:13'), inherited)
      if (colocated(work, r)) {
        for (const m of resource.members.items) {
          if (m !== origin) {
            all = concat(all, explicit(work, itemAt(work.wishes, m, '118:52')))
          }
        }
      }
      return all
    },
    '103:1',
  )
}

/**
 * A later member of a group normally gets the group's colocations through the first member. If an earlier member is unmanaged,
 * and so cannot move, the mandatory ones apply to it directly. (spec/policy/constraints/colocations.mu:126)
 */
export function behindUnmanaged(work: Work_, group: number, member: number): List<number> {
  const before2 = before(itemAt(work.resources, group, '127:23').members, member)
  return before2.items.some(m => !itemAt(work.resources, m, '129:32').managed)
    ? new List<number>(
        itemAt(work.wishes, group, '130:24').items.filter(i => itemAt(work.colocations, i, '130:49').score >= infinity),
      )
    : List.of<number>()
}

/**
 * The "with this" colocations that `r` contributes to `origin`. A group passes them on to its last member only.
 * (spec/policy/constraints/colocations.mu:135)
 */
export function followersFor(work: Work_, r: number, origin: number): List<number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '136:18')
      if (resource.sort === 'Group' && r !== origin && last(resource.members) !== origin) {
        return List.of<number>()
      }
      if (resource.sort === 'Bundle') {
        return concerns(work, r, origin) ? itemAt(work.followers, r, '138:73') : List.of<number>()
      }
      const inherited = given(resource.parent, it => it !== null ? followersFor(work, it, origin) : List.of<number>())
      if (resource.sort === 'Primitive') {
        return r === origin
          ? concat(itemAt(work.followers, r, '144:32'), inherited)
          : explicit(work, itemAt(work.followers, r, '144:82'))
      }
      let all: List<number> = concat(itemAt(work.followers, r, '146:13'), inherited)
      if (resource.sort === 'Group' && colocated(work, r)) {
        for (const m of resource.members.items) {
          if (m !== origin) {
            all = concat(all, explicit(work, itemAt(work.followers, m, '149:52')))
          }
        }
      }
      return all
    },
    '135:1',
  )
}

/**
 * Whether a bundle's colocations apply to `origin`. They apply to its containers, and to a promotable inner clone once roles are
 * being chosen. (spec/policy/constraints/colocations.mu:157)
 */
export function concerns(work: Work_, bundle: number, origin: number): boolean {
  if (origin === bundle || has(toSet(containers(work, bundle)), origin)) {
    return true
  }
  const clone = topOf(work, origin)
  return itemAt(work.resources, clone, '161:5').promotable &&
    (origin === clone
      ? itemAt(work.resources, clone, '162:35').cast
      : itemAt(work.resources, origin, '162:67').assigned)
}

/**
 * Whether the dependent's preferences count for the primary. Without `influence` they count only if the primary is inactive. A
 * bundle's connection never moves a healthy, active container. (spec/policy/constraints/colocations.mu:167)
 */
export function influences(work: Work_, c: Pull, primary: number): boolean {
  const dependent = itemAt(work.resources, c.dependent, '168:19')
  const other = itemAt(work.resources, primary, '169:15')
  if (dependent.connects !== null && dependent.bundle !== null && !other.failed && size(other.active) === 1) {
    return false
  }
  return c.influence || size(other.active) === 0
}

/** Whether some available node has a non-negative score. (spec/policy/constraints/colocations.mu:184) */
export function anyLeft(work: Work_, scores: List<number | null>): boolean {
  return indices(scores).items.some(
    h => available(itemAt(work.hosts, h, '185:42')) && (itemAt(scores, h, '185:61') ?? -1) >= 0
  )
}

/**
 * Adds the node scores of `source`, multiplied by `weight`, to `scores`, and recurses through the colocations of `source`. Each
 * step multiplies the weight by the colocation's score divided by INFINITY. `seen` breaks cycles.
 * (spec/policy/constraints/colocations.mu:192)
 */
export function spread(
  work: Work_,
  source: number,
  scores: List<number | null>,
  c: Pull,
  weight: number,
  mode: Spread,
  seen: SortedSet<number>,
): List<number | null> {
  return nested(
    () => {
      if (has(seen, source)) {
        return scores
      }
      const resource = itemAt(work.resources, source, '202:18')
      if (resource.sort === 'Group') {
        return spread(
          work,
          itemAt(resource.members, 0, '204:25'),
          scores,
          c,
          weight,
          mode,
          union(seen, setOf<number>([source])),
        )
      }
      let result: List<number | null> = added(work, source, scores, c, weight, mode.gentle)
      if (anyLeft(work, result)) {
        for (const i of (mode.upwards ? wishesOf(work, source) : followersOf(work, source)).items) {
          const next = itemAt(work.colocations, i, '209:18')
          if (mode.upwards || influences(work, next, next.primary)) {
            const nextWeight = fdiv(float(weight * float32(next.score), '211:26'), float32(infinity), '211:26')
            result = spread(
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
      return !mode.gentle ? result : new List<number | null>(result.items.map(s => s === spoilt ? 1 : s))
    },
    '192:1',
  )
}

/**
 * One step of `propagatedScores`: adds to each node the best score of `source` among the nodes that match it in the colocation's
 * attribute. (spec/policy/constraints/colocations.mu:231)
 */
export function added(
  work: Work_,
  source: number,
  scores: List<number | null>,
  c: Pull,
  weight: number,
  nonNegative: boolean,
): List<number | null> {
  const sourceScores = scoresFor(work, source, c)
  return new List<number | null>(
    indices(scores).items.map(
      h => given(
        itemAt(scores, h, '234:11'),
        it =>
          it !== null && it !== spoilt
            ? withWish(work, it, bestLike(work, sourceScores, c.attribute, seat(work, h) ?? h), c, weight, nonNegative)
            : it,
      )
    ),
  )
}

/**
 * Adds one weighted score. A negative score with a negative weight would attract the primary. It counts only if it exceeds the
 * primary's stickiness, the colocation has influence, and the dependent has a single allowed node.
 * (spec/policy/constraints/colocations.mu:247)
 */
export function withWish(
  work: Work_,
  own: number,
  sourceScore: number,
  c: Pull,
  weight: number,
  nonNegative: boolean,
): number {
  const ignored = weight < 0 &&
    sourceScore < 0 &&
    (itemAt(work.resources, c.primary, '252:9').stickiness >= negate(sourceScore) ||
      !influences(work, c, c.primary) ||
      !onlyOne(itemAt(work.resources, c.dependent, '254:26').scores))
  if (sourceScore === 0 || ignored) {
    return own
  }
  const after = plus(share(sourceScore, weight), own)
  return !nonNegative || after >= 0 || own < 0 ? after : own > 0 ? spoilt : own
}

/**
 * The scores that `r` contributes. A later group member that is the dependent of an explicit colocation also has the group's
 * location scores. (spec/policy/constraints/colocations.mu:263)
 */
export function scoresFor(work: Work_, r: number, c: Pull): List<number | null> {
  const resource = itemAt(work.resources, r, '264:18')
  const p = resource.parent
  if (p !== null) {
    if (c.explicit &&
      c.dependent === r &&
      itemAt(work.resources, p, '268:11').sort === 'Group' &&
      itemAt(itemAt(work.resources, p, '269:11').members, 0, '269:11') !== r) {
      return withGroup(work, r, p)
    }
  }
  {
    return resource.scores
  }
}

/** spec/policy/constraints/colocations.mu:274 */
export function withGroup(work: Work_, r: number, group: number): List<number | null> {
  let scores: List<number | null> = itemAt(work.resources, r, '275:16').scores
  for (const l of itemAt(work.resources, group, '276:12').locations.items) {
    if (l.role === unknown_) {
      scores = new List<number | null>(
        indices(scores).items.map(
          h => given(
            itemAt(l.scores, h, '279:15'),
            it => it !== null ? plus(itemAt(scores, h, '280:32') ?? 0, it) : itemAt(scores, h, '281:19'),
          )
        ),
      )
    }
  }
  return scores
}

/** spec/policy/constraints/colocations.mu:290 */
export function onlyOne(scores: List<number | null>): boolean {
  return size(new List<number | null>(scores.items.filter(s => (s ?? -1) >= 0))) === 1
}

/**
 * Whether two nodes have the same value of an attribute, or both lack it.
 * (spec/policy/constraints/colocations.mu:293)
 */
export function like(a: Host, b: Host, attribute: string): boolean {
  const v = get(a.attributes, attribute)
  if (v !== null) {
    const w = get(b.attributes, attribute)
    if (w !== null) return v.text === w.text
    return false
  }
  return get(b.attributes, attribute) === null
}

/**
 * The best score among the available nodes that match `h` in an attribute. For #uname that is only `h` itself.
 * (spec/policy/constraints/colocations.mu:302)
 */
export function bestLike(work: Work_, scores: List<number | null>, attribute: string, h: number): number {
  if (attribute === '#uname') {
    return available(itemAt(work.hosts, h, '304:25'))
      ? Math.max(negate(infinity), itemAt(scores, h, '304:60') ?? negate(infinity))
      : negate(infinity)
  }
  return max(
    concat(
      List.of<number>(negate(infinity)),
      new List<number>(
        indices(scores).items.filter(
          other => available(itemAt(work.hosts, other, '311:25')) &&
            like(itemAt(work.hosts, h, '311:53'), itemAt(work.hosts, other, '311:68'), attribute)
        ).map(other => itemAt(scores, other, '309:9') ?? negate(infinity)),
      ),
    ),
    '306:10',
  )
}

/**
 * Adds the preferences of the dependent of colocation `i` to the scores of `r`, if the colocation has influence.
 * (spec/policy/constraints/colocations.mu:317)
 */
export function withFollower(given2: Work_, r: number, i: number): Work_ {
  const c = itemAt(given2.colocations, i, '318:11')
  if (!influences(given2, c, c.primary)) {
    return given2
  }
  const mode = Spread$({ upwards: false, active: true, gentle: itemAt(given2.resources, r, '320:59').sort === 'Clone' })
  return replaced(
    given2,
    r,
    spread(
      given2,
      c.dependent,
      itemAt(given2.resources, r, '321:56').scores,
      c,
      factor(c.score),
      mode,
      emptySet<number>(),
    ),
    c.name,
  )
}
