// Written by `npm run gen` from spec/policy/assign/apply-colocation.mu. Do not edit.

import { abs, alter, first, get, given, indices, last, negate, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import { anyBlocked, assignTo, compatibleInstance, instanceAt } from '../../policy/assign/assignment.ts'
import { replaceScores } from '../../policy/assign/node-scores.ts'
import { sameAttribute } from '../../policy/constraints/colocations.ts'
import { infinity, onlyOn, plus } from '../../policy/scores.ts'
import {
  type ResolvedColocation,
  type SchedulerState,
  SchedulerStateShape,
  assignedNodeOf,
  available,
  nextRoleOf,
  promoted,
  unknown_,
  unpromoted,
} from '../../policy/state.ts'
import { containerNode, containers, roleHolder } from '../../policy/unpack/replicas.ts'
import { cloneNodeMax, colocated, interleaved } from '../../policy/unpack/resources.ts'

/**
 * Applies a colocation to its dependent, once the primary is assigned. It changes the dependent's node scores or, for
 * an assigned instance of a promotable clone, its promotion priority. This implements "Placing Resources Relative to other
 * Resources" in Pacemaker Explained, with roles and `interleave`.
 *
 * A resource is `assigned` once its placement is decided, even if it got no node. The role of a bundle's container is that of the
 * instance inside it (`roleHolder`).
 */

const file = 'spec/policy/assign/apply-colocation.mu'
const { itemAt, nested, replaceAt, round } = partialOps(file)

/** `delta` is the change in the dependent's promotion priority. */
export type ColocationResult = Rec & { readonly work: SchedulerState; readonly delta: number }

export const ColocationResultShape: RecordShape = {
  kind: 'record',
  name: 'Applied',
  source: 'ColocationResult',
  tag: false,
  fields: [{ name: 'work', shape: SchedulerStateShape }, { name: 'delta', shape: { kind: 'int' } }],
}

const ColocationResult$ = maker<ColocationResult>('work', 'delta')

/**
 * Applies a colocation according to the variant of the dependent. A group is represented by its first member. The colocation has no
 * effect if either side is a group with collocated=false.
 */
export function applyColocation(
  given2: SchedulerState,
  dependent: number,
  primary: number,
  c: ResolvedColocation,
): ColocationResult {
  return nested(
    () => {
      const resource = itemAt(given2.resources, dependent, '23:18')
      if (resource.sort !== 'Group') {
        return applyWithPrimary(given2, dependent, primary, c)
      }
      if (!colocated(given2, dependent)) {
        return ColocationResult$({ work: given2, delta: 0 })
      }
      const first2 = applyColocation(given2, itemAt(resource.members, 0, '26:38'), primary, c)
      if (first2.delta === 0) {
        return first2
      }
      let work: SchedulerState = first2.work
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          dependent,
          alter(itemAt(work.resources, dependent, '29:3'), {
            priority: plus(first2.delta, itemAt(work.resources, dependent, '29:59').priority),
          }),
          '29:3',
        ),
      })
      return ColocationResult$({ work, delta: first2.delta })
    },
    '22:1',
  )
}

/**
 * Applies a colocation according to the variant of the primary. A group is represented by its last member if the score is
 * INFINITY, so that all members must be able to run, and otherwise by its first.
 */
export function applyWithPrimary(
  given2: SchedulerState,
  dependent: number,
  primary: number,
  c: ResolvedColocation,
): ColocationResult {
  return nested(
    () => {
      const other = itemAt(given2.resources, primary, '36:15')
      if (!other.assigned) {
        return ColocationResult$({ work: given2, delta: 0 })
      }
      const it = other.sort
      if (it === 'Primitive') return applyWithPrimitive(given2, dependent, primary, c)
      if (it === 'Group') return colocated(given2, primary)
        ? applyWithPrimary(
            given2,
            dependent,
            c.score >= infinity ? last(other.members) ?? primary : itemAt(other.members, 0, '45:75'),
            c,
          )
        : ColocationResult$({ work: given2, delta: 0 })
      if (it === 'Clone') return applyWithClone(given2, dependent, primary, c)
      return applyWithBundle(given2, dependent, primary, c)
    },
    '35:1',
  )
}

/** Applies a colocation with a primitive, if the roles match. */
export function applyWithPrimitive(
  given2: SchedulerState,
  dependent: number,
  primary: number,
  c: ResolvedColocation,
): ColocationResult {
  const resource = itemAt(given2.resources, dependent, '56:18')
  const own = itemAt(given2.resources, roleHolder(given2, dependent), '57:13')
  const byRole = c.dependentRole >= unpromoted && own.promotable && own.parent !== null
  if (byRole && own.assigned) {
    return applyToPriority(given2, dependent, primary, c)
  }
  const fits = (c.dependentRole === unknown_ || c.dependentRole === own.next) &&
    (c.primaryRole === unknown_ ||
      c.primaryRole === itemAt(given2.resources, roleHolder(given2, primary), '62:57').next)
  if (resource.assigned || !fits) {
    return ColocationResult$({ work: given2, delta: 0 })
  }
  return ColocationResult$({
    work: applyToNodeScores(given2, dependent, itemAt(given2.resources, primary, '64:69').place, c),
    delta: 0,
  })
}

/**
 * Updates the dependent's scores for a primary that is assigned to `primaryNode`. An optional colocation is skipped if it would
 * leave no allowed node.
 */
export function applyToNodeScores(
  given2: SchedulerState,
  r: number,
  primaryNode: number | null,
  c: ResolvedColocation,
): SchedulerState {
  if (primaryNode === null && c.score < 0) {
    return given2
  }
  const before2 = itemAt(given2.resources, r, '71:16').scores
  const after = new List<number | null>(
    indices(before2).items.map(
      h => given(itemAt(before2, h, '73:11'), it => it === null ? null : colocatedScore(given2, it, h, primaryNode, c))
    ),
  )
  if (abs(c.score) < infinity &&
    !indices(after).items.some(
      h2 => available(itemAt(given2.hosts, h2, '79:68')) && (itemAt(after, h2, '79:88') ?? -1) >= 0
    )) {
    return given2
  }
  return replaceScores(given2, r, after, c.name)
}

/**
 * The dependent's new score on node `h`. A finite or negative score is added on matching nodes, and INFINITY bans the others. If
 * the primary has no node, the score is subtracted everywhere.
 */
export function colocatedScore(
  work: SchedulerState,
  score: number,
  h: number,
  primaryNode: number | null,
  c: ResolvedColocation,
): number {
  if (primaryNode === null) return plus(negate(c.score), score)
  return h === primaryNode && c.attribute === '#uname' ||
    c.attribute !== '#uname' &&
      sameAttribute(itemAt(work.hosts, h, '97:52'), itemAt(work.hosts, primaryNode, '97:67'), c.attribute)
    ? c.score < infinity ? plus(c.score, score) : score
    : c.score >= infinity ? negate(infinity) : score
}

/** Applies a colocation to the promotion priority of an assigned instance. */
export function applyToPriority(
  given2: SchedulerState,
  r: number,
  primary: number,
  c: ResolvedColocation,
): ColocationResult {
  const resource = itemAt(given2.resources, r, '105:18')
  const other = itemAt(given2.resources, primary, '106:15')
  const wrongRole = other.place !== null &&
    c.primaryRole !== unknown_ &&
    c.primaryRole !== itemAt(given2.resources, roleHolder(given2, primary), '110:28').next
  if (resource.place === null || wrongRole) {
    return ColocationResult$({ work: given2, delta: 0 })
  }
  const there = containerNode(given2, resource.place) ?? -1
  const colocatedHere: boolean = given(
    containerNode(given2, other.place),
    it =>
      it !== null
        ? it === there ||
            c.attribute !== '#uname' &&
              there >= 0 &&
              sameAttribute(itemAt(given2.hosts, it, '116:69'), itemAt(given2.hosts, there, '116:85'), c.attribute)
        : false,
  )
  const delta: number = colocatedHere
    ? c.dependentRole === unpromoted ? negate(c.score) : c.score
    : c.score >= infinity && c.dependentRole === promoted ? negate(infinity) : 0
  let work: SchedulerState = given2
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      r,
      alter(itemAt(work.resources, r, '124:3'), { priority: plus(delta, resource.priority) }),
      '124:3',
    ),
  })
  return ColocationResult$({ work, delta })
}

/**
 * Applies a colocation with a clone: with the instances in a role, with one interleaved instance, or with all instances.
 */
export function applyWithClone(
  given2: SchedulerState,
  r: number,
  clone: number,
  c: ResolvedColocation,
): ColocationResult {
  return nested(
    () => {
      const resource = itemAt(given2.resources, r, '130:18')
      if (itemAt(given2.resources, clone, '131:6').promotable && c.primaryRole !== unknown_) {
        if (!resource.assigned) {
          return ColocationResult$({ work: applyRoleToNodeScores(given2, r, clone, c), delta: 0 })
        }
        if (c.dependentRole === promoted) {
          return applyRoleToPriority(given2, r, clone, c)
        }
      }
      if (interleaves(given2, c)) {
        const i = compatibleInstance(given2, r, clone, unknown_, false)
        if (i !== null) return applyColocation(given2, r, i, c)
        return ColocationResult$({
          work: c.score >= infinity ? assignTo(given2, r, null, true, true) : given2,
          delta: 0,
        })
      }
      if (c.score >= infinity) {
        const primaryNodes = setOf<number | null>(
          itemAt(given2.resources, clone, '147:16').members.items.filter(i2 => !anyBlocked(given2, i2)).map(
            i2 => assignedNodeOf(given2, i2)
          ),
        )
        return ColocationResult$({ work: restrictToNodes(given2, r, primaryNodes, c), delta: 0 })
      }
      let all: ColocationResult = ColocationResult$({ work: given2, delta: 0 })
      for (const i3 of itemAt(given2.resources, clone, '153:12').members.items) {
        const one = applyWithPrimary(all.work, r, i3, c)
        all = ColocationResult$({ work: one.work, delta: plus(all.delta, one.delta) })
      }
      return all
    },
    '129:1',
  )
}

/** Applies a colocation with a bundle, which is located where its containers are. */
export function applyWithBundle(
  given2: SchedulerState,
  r: number,
  bundle: number,
  c: ResolvedColocation,
): ColocationResult {
  return nested(
    () => {
      const dependent = itemAt(given2.resources, c.dependent, '162:19').sort
      if (dependent === 'Clone' || dependent === 'Bundle') {
        const i = compatibleInstance(given2, r, bundle, unknown_, false)
        if (i !== null) return applyColocation(given2, r, i, c)
        return ColocationResult$({
          work: c.score >= infinity ? assignTo(given2, r, null, true, true) : given2,
          delta: 0,
        })
      }
      if (c.score < infinity) {
        let all: ColocationResult = ColocationResult$({ work: given2, delta: 0 })
        for (const i2 of containers(given2, bundle).items) {
          const one = applyWithPrimary(all.work, r, i2, c)
          all = ColocationResult$({ work: one.work, delta: plus(all.delta, one.delta) })
        }
        return all
      }
      const primaryNodes = setOf<number | null>(
        containers(given2, bundle).items.filter(
          i3 => !itemAt(given2.resources, i3, '181:15').blocked &&
            (c.primaryRole !== promoted || itemAt(given2.resources, roleHolder(given2, i3), '182:41').next === promoted)
        ).map(i3 => itemAt(given2.resources, i3, '179:5').place),
      )
      return ColocationResult$({ work: restrictToNodes(given2, r, primaryNodes, c), delta: 0 })
    },
    '161:1',
  )
}

/** Bans a resource from all nodes except `primaryNodes`. */
export function restrictToNodes(
  work: SchedulerState,
  r: number,
  primaryNodes: SortedSet<number | null>,
  c: ResolvedColocation,
): SchedulerState {
  return replaceScores(work, r, onlyOn(itemAt(work.resources, r, '189:33').scores, primaryNodes), c.name)
}

/**
 * Whether a colocation pairs instances: the dependent is interleaved, and both sides allow equally many instances per node.
 */
export function interleaves(work: SchedulerState, c: ResolvedColocation): boolean {
  return (itemAt(work.resources, c.dependent, '193:4').sort === 'Clone' ||
    itemAt(work.resources, c.dependent, '193:52').sort === 'Bundle') &&
    interleaved(work, c.dependent) &&
    cloneNodeMax(work, c.dependent) === cloneNodeMax(work, c.primary)
}

/**
 * Updates the scores of an unassigned dependent from the instances that will have the primary's role. A score below INFINITY is added
 * on the nodes that match theirs. INFINITY adds each instance's own score on its node and bans the other nodes, unless both roles are
 * Promoted: that restricts only the promotion (see `applyRoleToPriority`).
 */
export function applyRoleToNodeScores(
  given2: SchedulerState,
  r: number,
  clone: number,
  c: ResolvedColocation,
): SchedulerState {
  const instances = new List<number>(
    itemAt(given2.resources, clone, '203:14').members.items.filter(
      i => assignedNodeOf(given2, i) !== null && nextRoleOf(given2, i) === c.primaryRole
    ),
  )
  let scores: List<number | null> = itemAt(given2.resources, r, '206:16').scores
  if (c.score < infinity) {
    for (const i2 of instances.items) {
      const p = assignedNodeOf(given2, i2)
      scores = new List<number | null>(
        indices(scores).items.map(
          h => given(
            itemAt(scores, h, '211:15'),
            it =>
              it !== null && (p === h ||
                c.attribute !== '#uname' &&
                  sameAttribute(itemAt(given2.hosts, h, '213:58'), itemAt(given2.hosts, p ?? 0, '213:74'), c.attribute))
                ? plus(it, c.score)
                : itemAt(scores, h, '215:16'),
          )
        ),
      )
    }
  } else if (c.dependentRole !== promoted || c.primaryRole !== promoted) {
    const primaryNodes = mapOf<number, number>(
      instances.items.map(i3 => [assignedNodeOf(given2, i3) ?? -1, scoreOnAssignedNode(given2, i3)] as const),
    )
    scores = new List<number | null>(
      indices(scores).items.map(
        h2 => given(
          itemAt(scores, h2, '223:13'),
          it2 =>
            it2 === null ? null : given(get(primaryNodes, h2), it3 => it3 !== null ? plus(it2, it3) : negate(infinity)),
        )
      ),
    )
  }
  return replaceScores(given2, r, scores, c.name)
}

/**
 * The score of an instance, or of its first member, on its assigned node. An unmanaged one stays there whatever its own score is, so
 * it passes on only that of the node.
 */
export function scoreOnAssignedNode(work: SchedulerState, i: number): number {
  let r: number = i
  for (let turn = 0; size(itemAt(work.resources, r, '243:9').members) !== 0; turn++) {
    round(turn, 10, '243:3')
    r = itemAt(itemAt(work.resources, r, '243:57').members, 0, '243:57')
  }
  const h = itemAt(work.resources, r, '244:16').place
  if (h !== null) return itemAt(work.resources, r, '245:19').managed
    ? itemAt(itemAt(work.resources, r, '245:50').scores, h, '245:50') ?? 0
    : itemAt(work.hosts, h, '245:88').score
  return 0
}

/**
 * Adds the colocation's score to the promotion priority of `r` if it has a partner instance. Without one, a mandatory colocation
 * prevents its promotion.
 */
export function applyRoleToPriority(
  given2: SchedulerState,
  r: number,
  clone: number,
  c: ResolvedColocation,
): ColocationResult {
  const other = partnerInstance(given2, r, clone, c.primaryRole, c.attribute)
  if (other === null && c.score < infinity) {
    return ColocationResult$({ work: given2, delta: 0 })
  }
  const delta: number = other === null ? negate(infinity) : c.score
  let work: SchedulerState = given2
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      r,
      alter(itemAt(work.resources, r, '257:3'), {
        priority: other === null ? delta : plus(itemAt(work.resources, r, '257:71').priority, delta),
      }),
      '257:3',
    ),
  })
  return ColocationResult$({ work, delta })
}

/**
 * The instance of a clone that has the role and is on the node of `r`, or on a node that matches it in the attribute.
 */
export function partnerInstance(
  work: SchedulerState,
  r: number,
  clone: number,
  role: number,
  attribute: string,
): number | null {
  const p = assignedNodeOf(work, r)
  if (p !== null) {
    if (attribute !== '#uname') {
      return first(
        new List<number>(
          indices(work.hosts).items.filter(
            h => sameAttribute(itemAt(work.hosts, h, '274:29'), itemAt(work.hosts, p, '274:44'), attribute) &&
              instanceAt(work, clone, h, role, false) !== null
          ).map(h => instanceAt(work, clone, h, role, false) ?? r),
        ),
      )
    }
  }
  {
    return compatibleInstance(work, r, clone, role, false)
  }
}
