// Written by `npm run gen` from spec/policy/constraints/locations.mu. Do not edit.

import { alter, append, emptyMap, get, given, indices, merge, reverse, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, mapOf, same } from '../../../src/core/value.ts'
import { addNodeScore } from '../../policy/assign/node-scores.ts'
import type { Location } from '../../policy/cib.ts'
import {
  type Discovery,
  type Resource,
  type Spot,
  type Work_,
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
 */

const file = 'spec/policy/constraints/locations.mu'
const { itemAt, nested, replaceAt } = partialOps(file)

const Spot$ = maker<Spot>('name', 'resource', 'role', 'scores', 'discovery')

/**
 * Evaluates a location constraint on every node, and records it as a `LocationScores`. `applyLocations` applies the scores later.
 * (spec/policy/constraints/locations.mu:12)
 */
export function unpackLocation(work: Work_, l: Location): Work_ {
  let work2: Work_ = work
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
  const location = Spot$({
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
        alter(itemAt(work2.resources, key, '33:40'), { exclusive: true }),
        '33:40',
      ),
    })
  }
  work2 = alter(work2, { locations: append(work2.locations, location) })
  const key2 = l.resource
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      key2,
      alter(itemAt(work2.resources, key2, '35:3'), {
        locations: append(itemAt(work2.resources, l.resource, '35:50').locations, location),
      }),
      '35:3',
    ),
  })
  return work2
}

/** Applies all location constraints, in reverse order of creation. (spec/policy/constraints/locations.mu:39) */
export function applyLocations(work: Work_): Work_ {
  let work2: Work_ = work
  for (const l of reverse(work2.locations).items) {
    work2 = applyLocation(work2, l.resource, l, true)
  }
  return work2
}

/**
 * Applies a location to a resource and its members. Without `addScores` it only allows the nodes. That is the case for the later
 * members of a colocated group, which follow the first. (spec/policy/constraints/locations.mu:45)
 */
export function applyLocation(work: Work_, r: number, l: Spot, addScores: boolean): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      work2 = applyToResource(work2, r, l, addScores)
      const resource = itemAt(work2.resources, r, '47:18')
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
        work2 = applyLocation(work2, itemAt(resource.members, i, '59:27'), l, addScores && (i === 0 || !chained))
      }
      return work2
    },
    '45:1',
  )
}

/**
 * Applies a location to the instances of a clone. As an optimisation for large clones, an instance in the same state as an
 * earlier one copies its result, unless that involved a logged score change.
 * (spec/policy/constraints/locations.mu:64)
 */
export function applyToInstances(given2: Work_, members: List<number>, l: Spot, addScores: boolean): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      let template: number | null = null as number | null
      for (const i of members.items) {
        matched: {
          if (template !== null) {
            const m = template
            if (isAlike(itemAt(given2.resources, m, '69:29'), itemAt(given2.resources, i, '69:49'))) {
              const updated = itemAt(work.resources, m, '70:23')
              work = alter(work, {
                resources: replaceAt(
                  work.resources,
                  i,
                  alter(itemAt(work.resources, i, '71:30'), {
                    exclusive: updated.exclusive,
                    discovery: updated.discovery,
                    scores: updated.scores,
                  }),
                  '71:9',
                ),
              })
              break matched
            }
          }
          {
            const logged = size(work.shifts)
            work = applyLocation(work, i, l, addScores)
            template = (itemAt(work.resources, i, '81:14').sort === 'Primitive' && size(work.shifts) === logged
              ? i
              : null) as number | null
            break matched
          }
        }
      }
      return work
    },
    '64:1',
  )
}

/** Whether a location would have the same effect on two resources. (spec/policy/constraints/locations.mu:89) */
export function isAlike(one: Resource, other: Resource): boolean {
  return one.next === other.next &&
    one.exclusive === other.exclusive &&
    same(one.discovery, other.discovery) &&
    same(one.scores, other.scores)
}

/**
 * Applies a location to a bundle's containers and IP addresses. One for the promoted role also applies to the inner clone.
 * (spec/policy/constraints/locations.mu:96)
 */
export function applyToBundle(work: Work_, bundle: number, l: Spot): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      for (const p of itemAt(work2.resources, bundle, '97:12').replicas.items) {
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
    '96:1',
  )
}

/**
 * Applies a location to one resource, if the role matches: allows the nodes, adds the scores and sets the discovery mode.
 * (spec/policy/constraints/locations.mu:108)
 */
export function applyToResource(given2: Work_, r: number, l: Spot, addScores: boolean): Work_ {
  if (l.role !== unknown_ && l.role !== itemAt(given2.resources, r, '109:38').next) {
    return given2
  }
  let work: Work_ = given2
  const resource = itemAt(given2.resources, r, '111:18')
  const nodes = new List<number>(indices(l.scores).items.filter(h => itemAt(l.scores, h, '112:51') !== null))
  if (nodes.items.some(h2 => itemAt(resource.scores, h2, '114:25') === null)) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        r,
        alter(itemAt(work.resources, r, '115:5'), {
          scores: new List<number | null>(
            indices(l.scores).items.map(
              h3 => itemAt(resource.scores, h3, '116:10') === null && itemAt(l.scores, h3, '116:41') !== null
                ? 0
                : itemAt(resource.scores, h3, '116:79')
            ),
          ),
        }),
        '115:5',
      ),
    })
  }
  for (const h4 of nodes.items) {
    if (addScores && itemAt(l.scores, h4, '121:22') !== 0) {
      work = addNodeScore(work, r, h4, itemAt(l.scores, h4, '121:72') ?? 0, l.name)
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
        alter(itemAt(work.resources, r, '130:33'), { exclusive: true }),
        '130:33',
      ),
    })
  }
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      r,
      alter(itemAt(work.resources, r, '131:3'), { discovery: merge(resource.discovery, raised) }),
      '131:3',
    ),
  })
  return work
}

/** The precedence of discovery modes: the highest wins. (spec/policy/constraints/locations.mu:136) */
export function discoveryRank(d: Discovery): number {
  if (d === 'Always') return 0
  if (d === 'Never') return 1
  return 2
}

/**
 * Adds resource-stickiness to the current node of each managed primitive that is active on exactly one node.
 * (spec/policy/constraints/locations.mu:143)
 */
export function applyStickiness(work: Work_): Work_ {
  let work2: Work_ = work
  for (const r of indices(work2.resources).items) {
    const resource = itemAt(work2.resources, r, '145:20')
    if (size(resource.members) === 0 && resource.managed && resource.stickiness > 0 && size(resource.active) === 1) {
      const h = itemAt(resource.active, 0, '147:15')
      if (work2.options.symmetric || itemAt(resource.scores, h, '148:36') !== null) {
        work2 = addNodeScore(work2, r, h, resource.stickiness, 'stickiness')
      }
    }
  }
  return work2
}
