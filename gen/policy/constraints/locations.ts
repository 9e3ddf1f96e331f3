// Written by `npm run gen` from spec/policy/constraints/locations.mu. Do not edit.

import { alter, append, emptyMap, get, given, indices, merge, reverse, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, mapOf, same } from '../../../src/core/value.ts'
import { addNodeScore } from '../../policy/assign/node-scores.ts'
import type { Location } from '../../policy/cib.ts'
import {
  type Discovery,
  type LocationScores,
  type Resource,
  type SchedulerState,
  promoted,
  stopped,
  unknown_,
} from '../../policy/state.ts'
import { cloneIn } from '../../policy/unpack/replicas.ts'
import { colocated } from '../../policy/unpack/resources.ts'
import { holdsOn } from '../../policy/values.ts'

/**
 * Turns location constraints and stickiness into node scores. This implements "Deciding Which Nodes a Resource Can Run On" in
 * Pacemaker Explained, with location rules, resource-discovery and resource-stickiness.
 *
 * Scores are lists indexed by node. A location has None for a node that it does not match. A resource has None for a node that is not
 * among its allowed nodes; to allow a node is to give it the score 0.
 */

const file = 'spec/policy/constraints/locations.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

const LocationScores$ = maker<LocationScores>('name', 'resource', 'role', 'scores', 'discovery')

/**
 * Evaluates a location constraint on every node, and records it as a `LocationScores`. `applyLocations` applies the scores later.
 */
export function unpackLocation(work: SchedulerState, l: Location): SchedulerState {
  let work2: SchedulerState = work
  const scores = new List<number | null>(
    work2.hosts.items.map(
      h => holdsOn(l.rule, h.attributes)
        ? given(
            l.attribute,
            it => it === null ? l.score : given(get(h.attributes, it), it2 => it2 !== null ? it2.score : null),
          )
        : null
    ),
  )
  const location = LocationScores$({
    name: l.name,
    resource: l.resource,
    role: l.role === stopped || l.role === promoted ? l.role : unknown_,
    scores,
    discovery: l.discovery === 'never' ? 'Never' : l.discovery === 'exclusive' ? 'Exclusive' : 'Always',
  })
  if (location.discovery === 'Exclusive') {
    const key = l.resource
    work2 = alter(work2, {
      resources: replaceAt(
        work2.resources,
        key,
        alter(itemAt(work2.resources, key, '36:40'), { exclusive: true }),
        '36:40',
      ),
    })
  }
  work2 = alter(work2, { locations: append(work2.locations, location) })
  const key2 = l.resource
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      key2,
      alter(itemAt(work2.resources, key2, '38:3'), {
        locations: append(itemAt(work2.resources, l.resource, '38:50').locations, location),
      }),
      '38:3',
    ),
  })
  return work2
}

/** Applies all location constraints, in reverse order of creation. */
export function applyLocations(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  for (const l of reverse(work2.locations).items) {
    work2 = applyLocation(work2, l.resource, l, true)
  }
  return work2
}

/**
 * Applies a location to a resource and its members. Without `addScores` it only allows the nodes. That is the case for the members of
 * a group after the first, which they follow, unless the group has collocated=false.
 */
export function applyLocation(work: SchedulerState, r: number, l: LocationScores, addScores: boolean): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = applyToResource(work2, r, l, addScores)
      const resource = itemAt(work2.resources, r, '50:18')
      if (resource.sort === 'Bundle') {
        work2 = applyToBundle(work2, r, l)
        return work2
      }
      if (resource.sort === 'Clone') {
        work2 = applyToInstances(work2, resource.members, l, addScores)
        return work2
      }
      const chained = resource.sort === 'Group' && colocated(work2, r)
      for (const i of indices(resource.members).items) {
        work2 = applyLocation(work2, itemAt(resource.members, i, '62:27'), l, addScores && (i === 0 || !chained))
      }
      return work2
    },
    '48:1',
  )
}

/**
 * Applies a location to the instances of a clone. As an optimisation for large clones, an instance copies the result of an earlier
 * one (`template`) that was in the same state. A result that added to `scoreChanges`, the log that explains scores, is not copied,
 * because each instance needs its own entries there.
 */
export function applyToInstances(
  given2: SchedulerState,
  members: List<number>,
  l: LocationScores,
  addScores: boolean,
): SchedulerState {
  return nested(
    () => {
      let work: SchedulerState = given2
      let template: number | null = null as number | null
      for (const i of members.items) {
        matched: {
          if (template !== null) {
            const m = template
            if (isAlike(itemAt(given2.resources, m, '73:29'), itemAt(given2.resources, i, '73:49'))) {
              const updated = itemAt(work.resources, m, '74:23')
              work = alter(work, {
                resources: replaceAt(
                  work.resources,
                  i,
                  alter(itemAt(work.resources, i, '75:30'), {
                    exclusive: updated.exclusive,
                    discovery: updated.discovery,
                    scores: updated.scores,
                  }),
                  '75:9',
                ),
              })
              break matched
            }
          }
          {
            const logged = size(work.shifts)
            work = applyLocation(work, i, l, addScores)
            template = (itemAt(work.resources, i, '85:14').sort === 'Primitive' && size(work.shifts) === logged
              ? i
              : null) as number | null
            break matched
          }
        }
      }
      return work
    },
    '68:1',
  )
}

/** Whether a location would have the same effect on two resources. */
export function isAlike(one: Resource, other: Resource): boolean {
  return one.next === other.next &&
    one.exclusive === other.exclusive &&
    same(one.discovery, other.discovery) &&
    same(one.scores, other.scores)
}

/**
 * Applies a location to a bundle's containers and IP addresses. One for the promoted role also applies to the inner clone.
 */
export function applyToBundle(work: SchedulerState, bundle: number, l: LocationScores): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      for (const p of itemAt(work2.resources, bundle, '101:12').replicas.items) {
        work2 = applyToResource(work2, p.container, l, true)
        const a = p.address
        if (a !== null) {
          work2 = applyToResource(work2, a, l, true)
        } else {}
      }
      work2 = given(
        cloneIn(work2, bundle),
        it => it !== null && l.role === promoted ? applyLocation(work2, it, l, true) : work2,
      )
      return work2
    },
    '100:1',
  )
}

/**
 * Applies a location to one resource, if its role is the resource's next role or `unknown`, which matches any. It allows the nodes,
 * adds the scores and sets the discovery mode.
 */
export function applyToResource(
  given2: SchedulerState,
  r: number,
  l: LocationScores,
  addScores: boolean,
): SchedulerState {
  if (l.role !== unknown_ && l.role !== itemAt(given2.resources, r, '114:38').next) {
    return given2
  }
  let work: SchedulerState = given2
  const resource = itemAt(given2.resources, r, '116:18')
  const nodes = new List<number>(indices(l.scores).items.filter(h => itemAt(l.scores, h, '117:51') !== null))
  if (nodes.items.some(h2 => itemAt(resource.scores, h2, '119:25') === null)) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        r,
        alter(itemAt(work.resources, r, '120:5'), {
          scores: new List<number | null>(
            indices(l.scores).items.map(
              h3 => itemAt(resource.scores, h3, '121:10') === null && itemAt(l.scores, h3, '121:41') !== null
                ? 0
                : itemAt(resource.scores, h3, '121:79')
            ),
          ),
        }),
        '120:5',
      ),
    })
  }
  for (const h4 of nodes.items) {
    if (addScores && itemAt(l.scores, h4, '126:22') !== 0) {
      work = addNodeScore(work, r, h4, itemAt(l.scores, h4, '126:72') ?? 0, l.name)
    }
  }
  if (l.discovery === 'Always') {
    return work
  }
  const raised = mapOf<number, Discovery>(
    nodes.items.filter(h5 => discoveryRank(l.discovery) > discoveryRank(get(resource.discovery, h5) ?? 'Always')).map(
      h5 => [h5, l.discovery] as const
    ),
  )
  if (size(raised) === 0) {
    return work
  }
  if (l.discovery === 'Exclusive') {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        r,
        alter(itemAt(work.resources, r, '135:33'), { exclusive: true }),
        '135:33',
      ),
    })
  }
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      r,
      alter(itemAt(work.resources, r, '136:3'), { discovery: merge(resource.discovery, raised) }),
      '136:3',
    ),
  })
  return work
}

/** The precedence of discovery modes: the highest wins. */
export function discoveryRank(d: Discovery): number {
  if (d === 'Always') return 0
  if (d === 'Never') return 1
  return 2
}

/** Adds resource-stickiness to the current node of each managed primitive that is active on exactly one node. */
export function applyStickiness(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  for (const r of indices(work2.resources).items) {
    const resource = itemAt(work2.resources, r, '150:20')
    if (size(resource.members) === 0 && resource.managed && resource.stickiness > 0 && size(resource.active) === 1) {
      const h = itemAt(resource.active, 0, '152:15')
      if (work2.options.symmetric || itemAt(resource.scores, h, '153:36') !== null) {
        work2 = addNodeScore(work2, r, h, resource.stickiness, 'stickiness')
      }
    }
  }
  return work2
}
