// Written by `npm run gen` from spec/policy/colocations.mu. Do not edit.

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
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import { orderTasks } from '../policy/actions.ts'
import type { Colocation, Sort } from '../policy/cib.ts'
import { replaced } from '../policy/preferences.ts'
import { containers, seat } from '../policy/replicas.ts'
import { colocated } from '../policy/resources.ts'
import { factor, infinity, plus, share } from '../policy/scores.ts'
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
} from '../policy/state.ts'

/** Colocations: whom they concern, and how wishes travel along them. */

const file = 'spec/policy/colocations.mu'
const { fdiv, float, itemAt, max, nested, replaceAt } = partialOps(file)

/**
 * `active`: nothing counts that would leave no node. `gentle`: no node that was good becomes a bad one.
 * `upwards`: from dependents to their primaries, and not the other way. (spec/policy/colocations.mu:188)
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

export const spoilt: number = -100000000

/** spec/policy/colocations.mu:11 */
export function withColocation(given2: Work_, c: Colocation): Work_ {
  return pulled(
    given2,
    Pull$({
      name: c.name,
      dependent: c.dependent.resource,
      dependentRole: roleFor(c.dependent.role),
      primary: c.primary.resource,
      primaryRole: roleFor(c.primary.role),
      score: c.score,
      attribute: c.attribute,
      explicit: true,
      influence: c.influence ?? itemAt(given2.resources, c.dependent.resource, '25:31').critical,
    }),
  )
}

/** One that nobody configured: where the other one is, and in any role. (spec/policy/colocations.mu:30) */
export function together(why: string, dependent: number, primary: number): Pull {
  return Pull$({
    name: why,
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

/** Whoever is started is meant in any role. (spec/policy/colocations.mu:47) */
export function roleFor(role: number): number {
  return role === 2 ? unknown_ : role
}

/** spec/policy/colocations.mu:49 */
export function pulled(given2: Work_, c: Pull): Work_ {
  if (c.score === 0) {
    return given2
  }
  let work: Work_ = given2
  const i = size(work.colocations)
  work = alter(work, { colocations: append(work.colocations, c) })
  const key = c.dependent
  work = alter(work, {
    wishes: replaceAt(work.wishes, key, append(itemAt(work.wishes, c.dependent, '54:38'), i), '54:3'),
  })
  const key2 = c.primary
  work = alter(work, {
    followers: replaceAt(work.followers, key2, append(itemAt(work.followers, c.primary, '55:39'), i), '55:3'),
  })
  if (c.score > negate(infinity)) {
    return work
  }
  work = apart(work, c.dependent, c.dependentRole, c.primary, c.primaryRole)
  return apart(work, c.primary, c.primaryRole, c.dependent, c.dependentRole)
}

/** Of two that must not meet, one leaves a node before the other comes. (spec/policy/colocations.mu:62) */
export function apart(given2: Work_, first2: number, firstRole: number, next: number, nextRole: number): Work_ {
  const leaves = firstRole === promoted
    ? List.of<Task>('Demote')
    : firstRole === unpromoted ? List.of<Task>('Stop', 'Promote') : List.of<Task>('Stop')
  const comes = nextRole === promoted
    ? List.of<Task>('Promote')
    : nextRole === unpromoted ? List.of<Task>('Start', 'Demote') : List.of<Task>('Start')
  let work: Work_ = given2
  for (const a of leaves.items) {
    for (const b of comes.items) {
      work = orderTasks(work, first2, a, next, b, Bond$SameNodeRequired)
    }
  }
  return work
}

/** spec/policy/colocations.mu:76 */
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

/** spec/policy/colocations.mu:95 */
export function who(work: Work_, i: number, dependent: boolean): Resource {
  return itemAt(
    work.resources,
    dependent ? itemAt(work.colocations, i, '99:48').dependent : itemAt(work.colocations, i, '99:83').primary,
    '99:15',
  )
}

/** spec/policy/colocations.mu:101 */
export function breadth(s: Sort): number {
  if (s === 'Primitive') return 0
  if (s === 'Group') return 1
  if (s === 'Clone') return 2
  return 3
}

/** spec/policy/colocations.mu:108 */
export function explicit(work: Work_, all: List<number>): List<number> {
  return new List<number>(all.items.filter(i => itemAt(work.colocations, i, '108:76').explicit))
}

/**
 * Colocations with others that concern a resource, its parents' included, the most important first.
 * (spec/policy/colocations.mu:111)
 */
export function wishesOf(work: Work_, r: number): List<number> {
  return sorted(work, wishesFor(work, r, r), false)
}

/** Colocations of others with a resource. (spec/policy/colocations.mu:113) */
export function followersOf(work: Work_, r: number): List<number> {
  return sorted(work, followersFor(work, r, r), true)
}

/** spec/policy/colocations.mu:115 */
export function wishesFor(work: Work_, r: number, asked: number): List<number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '116:18')
      const above = given(resource.parent, it => it !== null ? wishesFor(work, it, asked) : List.of<number>())
      if (resource.sort === 'Primitive') {
        return r === asked
          ? concat(itemAt(work.wishes, r, '122:31'), above)
          : explicit(work, itemAt(work.wishes, r, '122:74'))
      }
      if (resource.sort === 'Clone') {
        return concat(itemAt(work.wishes, r, '124:38'), above)
      }
      if (resource.sort === 'Bundle') {
        return concerns(work, r, asked) ? itemAt(work.wishes, r, '125:72') : List.of<number>()
      }
      if (r !== asked && asked !== itemAt(resource.members, 0, '126:30')) {
        return behindUnmanaged(work, r, asked)
      }
      let all: List<number> = concat(itemAt(work.wishes, r, '127:13'), above)
      if (colocated(work, r)) {
        for (const m of resource.members.items) {
          if (m !== asked) {
            all = concat(all, explicit(work, itemAt(work.wishes, m, '130:51')))
          }
        }
      }
      return all
    },
    '115:1',
  )
}

/**
 * A later member of a group follows the first, unless one before it stays where it is whatever happens.
 * (spec/policy/colocations.mu:137)
 */
export function behindUnmanaged(work: Work_, group: number, member: number): List<number> {
  const before2 = before(itemAt(work.resources, group, '138:23').members, member)
  return before2.items.some(m => !itemAt(work.resources, m, '140:32').managed)
    ? new List<number>(
        itemAt(work.wishes, group, '141:24').items.filter(i => itemAt(work.colocations, i, '141:49').score >= infinity),
      )
    : List.of<number>()
}

/** spec/policy/colocations.mu:145 */
export function followersFor(work: Work_, r: number, asked: number): List<number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '146:18')
      if (resource.sort === 'Group' && r !== asked && last(resource.members) !== asked) {
        return List.of<number>()
      }
      if (resource.sort === 'Bundle') {
        return concerns(work, r, asked) ? itemAt(work.followers, r, '148:72') : List.of<number>()
      }
      const above = given(resource.parent, it => it !== null ? followersFor(work, it, asked) : List.of<number>())
      if (resource.sort === 'Primitive') {
        return r === asked
          ? concat(itemAt(work.followers, r, '154:31'), above)
          : explicit(work, itemAt(work.followers, r, '154:77'))
      }
      let all: List<number> = concat(itemAt(work.followers, r, '156:13'), above)
      if (resource.sort === 'Group' && colocated(work, r)) {
        for (const m of resource.members.items) {
          if (m !== asked) {
            all = concat(all, explicit(work, itemAt(work.followers, m, '159:51')))
          }
        }
      }
      return all
    },
    '145:1',
  )
}

/**
 * What is said of a bundle concerns its containers, and what runs inside once roles are chosen.
 * (spec/policy/colocations.mu:166)
 */
export function concerns(work: Work_, bundle: number, asked: number): boolean {
  if (asked === bundle || has(toSet(containers(work, bundle)), asked)) {
    return true
  }
  const clone = topOf(work, asked)
  return itemAt(work.resources, clone, '170:5').promotable &&
    (asked === clone ? itemAt(work.resources, clone, '171:34').cast : itemAt(work.resources, asked, '171:66').assigned)
}

/**
 * Who runs already is not moved for somebody who has no say, nor a container for the connection into it.
 * (spec/policy/colocations.mu:175)
 */
export function influences(work: Work_, c: Pull, primary: number): boolean {
  const dependent = itemAt(work.resources, c.dependent, '176:19')
  const other = itemAt(work.resources, primary, '177:15')
  if (dependent.connects !== null && dependent.bundle !== null && !other.failed && size(other.active) === 1) {
    return false
  }
  return c.influence || size(other.active) === 0
}

/** spec/policy/colocations.mu:190 */
export function anyLeft(work: Work_, scores: List<number | null>): boolean {
  return indices(scores).items.some(
    h => available(itemAt(work.hosts, h, '193:50')) && (itemAt(scores, h, '193:69') ?? -1) >= 0
  )
}

/**
 * The scores of a target with those of `source` added as far as a colocation hands them on, and so on from there.
 * (spec/policy/colocations.mu:198)
 */
export function spread(
  work: Work_,
  source: number,
  scores: List<number | null>,
  c: Pull,
  of2: number,
  how: Spread,
  seen: SortedSet<number>,
): List<number | null> {
  return nested(
    () => {
      if (has(seen, source)) {
        return scores
      }
      const resource = itemAt(work.resources, source, '200:18')
      if (resource.sort === 'Group') {
        return spread(
          work,
          itemAt(resource.members, 0, '202:25'),
          scores,
          c,
          of2,
          how,
          union(seen, setOf<number>([source])),
        )
      }
      let result: List<number | null> = added(work, source, scores, c, of2, how.gentle)
      if (anyLeft(work, result)) {
        for (const i of (how.upwards ? wishesOf(work, source) : followersOf(work, source)).items) {
          const next = itemAt(work.colocations, i, '207:18')
          if (how.upwards || influences(work, next, next.primary)) {
            const less = fdiv(float(of2 * float32(next.score), '209:20'), float32(infinity), '209:20')
            result = spread(
              work,
              how.upwards ? next.primary : next.dependent,
              result,
              next,
              less,
              alter(how, { active: true }),
              union(seen, setOf<number>([source])),
            )
          }
        }
      } else if (how.active) {
        return scores
      }
      return !how.gentle ? result : new List<number | null>(result.items.map(s => s === spoilt ? 1 : s))
    },
    '198:1',
  )
}

/** spec/policy/colocations.mu:227 */
export function added(
  work: Work_,
  source: number,
  scores: List<number | null>,
  c: Pull,
  of2: number,
  gentle: boolean,
): List<number | null> {
  const theirs = scoresFor(work, source, c)
  return new List<number | null>(
    indices(scores).items.map(
      h => given(
        itemAt(scores, h, '230:11'),
        it =>
          it !== null && it !== spoilt
            ? withWish(work, it, bestLike(work, theirs, c.attribute, seat(work, h) ?? h), c, of2, gentle)
            : it,
      )
    ),
  )
}

/** Two dislikes make no wish, unless the dependent has a single node left. (spec/policy/colocations.mu:242) */
export function withWish(work: Work_, own: number, wish: number, c: Pull, of2: number, gentle: boolean): number {
  const stays = of2 < 0 &&
    wish < 0 &&
    (itemAt(work.resources, c.primary, '247:9').stickiness >= negate(wish) ||
      !influences(work, c, c.primary) ||
      !onlyOne(itemAt(work.resources, c.dependent, '249:26').scores))
  if (wish === 0 || stays) {
    return own
  }
  const after = plus(share(wish, of2), own)
  return !gentle || after >= 0 || own < 0 ? after : own > 0 ? spoilt : own
}

/**
 * A later member of a group has the group's locations, where somebody is asked to run with it alone.
 * (spec/policy/colocations.mu:257)
 */
export function scoresFor(work: Work_, r: number, c: Pull): List<number | null> {
  const resource = itemAt(work.resources, r, '258:18')
  const p = resource.parent
  if (p !== null) {
    if (c.explicit &&
      c.dependent === r &&
      itemAt(work.resources, p, '262:11').sort === 'Group' &&
      itemAt(itemAt(work.resources, p, '263:11').members, 0, '263:11') !== r) {
      return withGroup(work, r, p)
    }
  }
  {
    return resource.scores
  }
}

/** spec/policy/colocations.mu:268 */
export function withGroup(work: Work_, r: number, group: number): List<number | null> {
  let scores: List<number | null> = itemAt(work.resources, r, '269:16').scores
  for (const l of itemAt(work.resources, group, '270:12').locations.items) {
    if (l.role === unknown_) {
      scores = new List<number | null>(
        indices(scores).items.map(
          h => given(
            itemAt(l.scores, h, '273:15'),
            it => it !== null ? plus(itemAt(scores, h, '274:32') ?? 0, it) : itemAt(scores, h, '275:19'),
          )
        ),
      )
    }
  }
  return scores
}

/** spec/policy/colocations.mu:284 */
export function onlyOne(scores: List<number | null>): boolean {
  return size(new List<number | null>(scores.items.filter(s => (s ?? -1) >= 0))) === 1
}

/** spec/policy/colocations.mu:286 */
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
 * The best score on nodes that are like this one; usually that is the node itself.
 * (spec/policy/colocations.mu:295)
 */
export function bestLike(work: Work_, scores: List<number | null>, attribute: string, h: number): number {
  if (attribute === '#uname') {
    return available(itemAt(work.hosts, h, '297:25'))
      ? Math.max(negate(infinity), itemAt(scores, h, '297:60') ?? negate(infinity))
      : negate(infinity)
  }
  return max(
    concat(
      List.of<number>(negate(infinity)),
      new List<number>(
        indices(scores).items.filter(
          other => available(itemAt(work.hosts, other, '304:25')) &&
            like(itemAt(work.hosts, h, '304:53'), itemAt(work.hosts, other, '304:68'), attribute)
        ).map(other => itemAt(scores, other, '302:9') ?? negate(infinity)),
      ),
    ),
    '299:10',
  )
}

/** What those who are to run with a resource would like. (spec/policy/colocations.mu:310) */
export function withFollower(given2: Work_, r: number, i: number): Work_ {
  const c = itemAt(given2.colocations, i, '311:11')
  if (!influences(given2, c, c.primary)) {
    return given2
  }
  const how = Spread$({ upwards: false, active: true, gentle: itemAt(given2.resources, r, '313:58').sort === 'Clone' })
  return replaced(
    given2,
    r,
    spread(
      given2,
      c.dependent,
      itemAt(given2.resources, r, '314:56').scores,
      c,
      factor(c.score),
      how,
      emptySet<number>(),
    ),
    c.name,
  )
}
