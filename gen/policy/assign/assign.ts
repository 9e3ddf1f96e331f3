// Written by `npm run gen` from spec/policy/assign/assign.mu. Do not edit.

import { abs, alter, append, concat, first, given, has, indices, negate, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, compare, maker, setOf } from '../../../src/core/value.ts'
import { follow } from '../../policy/assign/apply-colocation.ts'
import { put_, roomier, taken } from '../../policy/assign/assignment.ts'
import { prefer } from '../../policy/assign/node-scores.ts'
import { withRoles, withWishes } from '../../policy/assign/promotion.ts'
import { byInstance, byNeed } from '../../policy/assign/ranking.ts'
import { withRoom } from '../../policy/assign/utilization.ts'
import type { Sort } from '../../policy/cib.ts'
import { anyLeft, followersOf, pulled, together, wishesOf, withFollower } from '../../policy/constraints/colocations.ts'
import { infinity } from '../../policy/scores.ts'
import {
  type Pull,
  type Replica,
  type Shown,
  type Work_,
  available,
  current,
  placesOf,
  promoted,
  stopped,
} from '../../policy/state.ts'
import { isTired } from '../../policy/unpack/failures.ts'
import { unarmed } from '../../policy/unpack/options.ts'
import { connected } from '../../policy/unpack/remotes.ts'
import { cloneIn, containers } from '../../policy/unpack/replicas.ts'
import { instances, perNode } from '../../policy/unpack/resources.ts'

/**
 * Assigns each resource to a node, in priority order. The primary of a colocation is assigned before its dependent. This
 * implements the choice of node by score and placement-strategy ("Utilization and Placement Strategy" in Pacemaker Explained),
 * and the limits clone-max and clone-node-max.
 */

const file = 'spec/policy/assign/assign.mu'
const { div, int, itemAt, nested, replaceAt, round } = partialOps(file)

const Shown$ = maker<Shown>('sort', 'resource', 'scores')

/**
 * Assigns all resources. Connection resources come first, because they decide which remote and guest nodes are available.
 * (spec/policy/assign/assign.mu:22)
 */
export function assigned(work: Work_): Work_ {
  let work2: Work_ = work
  if (work2.options.placement !== 'ByScore') {
    work2 = alter(work2, { top: byNeed(work2) })
  }
  for (const r of work2.top.items) {
    if (itemAt(work2.resources, r, '25:8').connects !== null) {
      work2 = assign(work2, r, arriving(work2, r), true)
    }
  }
  for (const r2 of work2.top.items) {
    work2 = assign(work2, r2, null, true)
  }
  return work2
}

/** The target of a partial migration, which a connection resource prefers. (spec/policy/assign/assign.mu:31) */
export function arriving(work: Work_, r: number): number | null {
  const m = itemAt(work.resources, r, '31:47').migration
  if (m !== null) return m.target
  return null
}

/**
 * Assigns a resource; an unassigned parent of a primitive is assigned in its place. `preferred` is chosen if no node has a
 * higher score. With `stopIfUnassigned`, a resource that fits on no node is stopped.
 * (spec/policy/assign/assign.mu:38)
 */
export function assign(work: Work_, r: number, preferred: number | null, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '39:18')
      if (resource.assigned || resource.busy) {
        return work
      }
      const p = resource.parent
      if (p !== null) {
        if (resource.sort === 'Primitive' &&
          !itemAt(work.resources, p, '42:54').busy &&
          !itemAt(work.resources, p, '42:85').assigned) {
          return assign(work, p, preferred, stopIfUnassigned)
        }
      }
      {
        const it = resource.sort
        if (it === 'Primitive') return assignPrimitive(work, r, preferred, stopIfUnassigned)
        if (it === 'Group') return assignGroup(work, r, preferred, stopIfUnassigned)
        if (it === 'Clone') return assignClone(work, r, preferred, stopIfUnassigned)
        return assignBundle(work, r, preferred, stopIfUnassigned)
      }
    },
    '38:1',
  )
}

/**
 * Applies mandatory colocations, then optional ones, and chooses the best node. An unmanaged resource stays where it is.
 * (spec/policy/assign/assign.mu:54)
 */
export function assignPrimitive(work: Work_, r: number, preferred: number | null, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '55:3'), { busy: true }), '55:3'),
      })
      const thisWith = wishesOf(work2, r)
      const withThis = followersOf(work2, r)
      for (const i of thisWith.items) {
        if (abs(itemAt(work2.colocations, i, '59:12').score) >= infinity) {
          work2 = beside(work2, r, itemAt(work2.colocations, i, '59:77'))
        }
      }
      for (const i2 of withThis.items) {
        if (abs(itemAt(work2.colocations, i2, '62:12').score) >= infinity) {
          work2 = withFollower(work2, r, i2)
        }
      }
      for (const i3 of thisWith.items) {
        if (abs(itemAt(work2.colocations, i3, '65:12').score) < infinity) {
          work2 = beside(work2, r, itemAt(work2.colocations, i3, '65:76'))
        }
      }
      for (const i4 of withThis.items) {
        if (abs(itemAt(work2.colocations, i4, '68:12').score) < infinity) {
          work2 = withFollower(work2, r, i4)
        }
      }
      if (itemAt(work2.resources, r, '70:6').next === stopped) {
        work2 = prefer(work2, r, null, negate(infinity), 'target-role')
      } else if (itemAt(work2.resources, r, '72:13').next > itemAt(work2.resources, r, '72:38').role &&
        !work2.options.quorate &&
        work2.options.policy === 'Freeze') {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '75:5'), { next: itemAt(work2.resources, r, '75:31').role }),
            '75:5',
          ),
        })
      }
      work2 = showing(work2, r, 'Primitive')
      if (unarmed(work2.options)) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '78:30'), { managed: false }),
            '78:30',
          ),
        })
      }
      if (!itemAt(work2.resources, r, '79:10').managed) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '80:5'), { next: itemAt(work2.resources, r, '80:31').role }),
            '80:5',
          ),
        })
        work2 = put_(work2, r, current(work2, r), true, stopIfUnassigned)
      } else if (work2.options.stopAll) {
        work2 = put_(work2, r, null, true, stopIfUnassigned)
      } else {
        const fit = withRoom(work2, r)
        work2 = put_(fit.work, r, best(fit.work, r, preferred === null ? fit.host : preferred), false, stopIfUnassigned)
      }
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '94:3'), { busy: false }), '94:3'),
      })
      work2 = connected(work2, r)
      return work2
    },
    '54:1',
  )
}

/** Records the current scores of a resource and its members for display. (spec/policy/assign/assign.mu:99) */
export function showing(given2: Work_, r: number, variant: Sort): Work_ {
  return nested(
    () => {
      if (itemAt(given2.resources, r, '100:6').removed) {
        return given2
      }
      let work: Work_ = alter(given2, {
        shown: append(
          given2.shown,
          Shown$({ sort: variant, resource: r, scores: itemAt(given2.resources, r, '102:74').scores }),
        ),
      })
      for (const m of itemAt(work.resources, r, '104:12').members.items) {
        work = showing(work, m, variant)
      }
      return work
    },
    '99:1',
  )
}

/**
 * Assigns the primary of a colocation, and applies the colocation to the dependent `r`. A colocation for the promoted role, or
 * with a finite negative score, is undone if it would leave no allowed node.
 * (spec/policy/assign/assign.mu:110)
 */
export function beside(given2: Work_, r: number, c: Pull): Work_ {
  return nested(
    () => {
      const work = assign(given2, c.primary, null, true)
      const oldScores = itemAt(work.resources, r, '112:19').scores
      let next: Work_ = follow(work, r, c.primary, c).work
      const revocable = c.dependentRole >= promoted || c.score < 0 && c.score > negate(infinity)
      if (revocable && !anyLeft(next, itemAt(next.resources, r, '115:38').scores)) {
        next = alter(next, {
          resources: replaceAt(
            next.resources,
            r,
            alter(itemAt(next.resources, r, '116:5'), { scores: oldScores }),
            '116:5',
          ),
        })
      }
      return next
    },
    '110:1',
  )
}

/**
 * Chooses the node with the highest score; `ranksBefore` breaks ties. An available `preferred` node wins if its score is as high and
 * not negative. Otherwise the current node wins a tie at a positive score, except for instances of unique clones.
 * (spec/policy/assign/assign.mu:123)
 */
export function best(work: Work_, r: number, preferred: number | null): number | null {
  const resource = itemAt(work.resources, r, '124:18')
  const scores = resource.scores
  const currentNode = current(work, r)
  const nodes = work.hosts
  let bestNode: number = -1
  let highest: number = 0
  let topScore: number = negate(infinity)
  for (const h of indices(scores).items) {
    if ((itemAt(scores, h, '133:8') ?? topScore) > topScore && available(itemAt(nodes, h, '133:55'))) {
      topScore = itemAt(scores, h, '134:19') ?? topScore
    }
  }
  for (const h2 of indices(scores).items) {
    const nodeScore = itemAt(scores, h2, '138:21')
    if (nodeScore !== null && (topScore === negate(infinity) || nodeScore === topScore)) {
      const score: number = available(itemAt(nodes, h2, '140:32')) ? nodeScore ?? 0 : negate(infinity)
      if (bestNode < 0 || score > highest || score === highest && rather(work, h2, bestNode, currentNode)) {
        bestNode = h2
        highest = score
      }
    }
  }
  if (bestNode < 0) {
    return null
  }
  const wanted = preferred ?? bestNode
  const usePreferred = preferred !== null &&
    available(itemAt(work.hosts, wanted, '151:21')) &&
    (itemAt(scores, wanted, '152:11') ?? -1) >= Math.max(0, itemAt(scores, bestNode, '152:42') ?? negate(infinity))
  if (usePreferred) {
    return preferred
  }
  const inUniqueClone: boolean = given(
    resource.parent,
    it =>
      it !== null
        ? itemAt(work.resources, it, '155:16').sort === 'Clone' && itemAt(work.resources, it, '155:52').unique
        : false,
  )
  if (currentNode !== null) {
    if (!inUniqueClone &&
      available(itemAt(work.hosts, bestNode, '160:21')) &&
      (itemAt(scores, bestNode, '161:11') ?? 0) > 0 &&
      available(itemAt(work.hosts, currentNode, '162:21')) &&
      itemAt(scores, currentNode, '163:11') === itemAt(scores, bestNode, '163:24')) {
      return currentNode
    }
  }
  {
    return bestNode
  }
}

/**
 * Whether node `h` ranks before `than` when their scores are equal: by free capacity (balanced only), then fewer assigned
 * resources, then being the current node, then name. The minimal strategy uses only the name.
 * (spec/policy/assign/assign.mu:170)
 */
export function rather(work: Work_, h: number, than: number, currentNode: number | null): boolean {
  const one = itemAt(work.hosts, h, '171:13')
  const other = itemAt(work.hosts, than, '172:15')
  if (work.options.placement === 'Minimal') {
    return compare(one.name, other.name) < 0
  }
  if (work.options.placement === 'Balanced' && (roomier(one, other) || roomier(other, one))) {
    return roomier(one, other)
  }
  if (one.load !== other.load) {
    return one.load < other.load
  }
  return currentNode === h || currentNode !== than && compare(one.name, other.name) < 0
}

/** spec/policy/assign/assign.mu:181 */
export function assignGroup(work: Work_, r: number, preferred: number | null, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '182:3'), { busy: true }), '182:3'),
      })
      const firstMember = itemAt(itemAt(work2.resources, r, '183:21').members, 0, '183:21')
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '184:3'), { role: itemAt(work2.resources, firstMember, '184:29').role }),
          '184:3',
        ),
      })
      work2 = showing(work2, r, 'Group')
      for (const m of itemAt(work2.resources, r, '186:12').members.items) {
        work2 = assign(work2, m, preferred, stopIfUnassigned)
      }
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '187:3'), { next: itemAt(work2.resources, firstMember, '187:29').next }),
          '187:3',
        ),
      })
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '188:3'), { busy: false }), '188:3'),
      })
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '189:3'), { assigned: true }),
          '189:3',
        ),
      })
      return work2
    },
    '181:1',
  )
}

/**
 * Assigns the primaries of a clone's colocations, adds its dependents' preferences, assigns its instances and chooses their
 * roles. (spec/policy/assign/assign.mu:194)
 */
export function assignClone(work: Work_, r: number, preferred: number | null, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '195:3'), { busy: true }), '195:3'),
      })
      if (itemAt(work2.resources, r, '196:6').promotable) {
        work2 = withWishes(work2, r)
      }
      for (const i of wishesOf(work2, r).items) {
        work2 = assign(work2, itemAt(work2.colocations, i, '198:26').primary, preferred, stopIfUnassigned)
      }
      for (const i2 of followersOf(work2, r).items) {
        work2 = withFollower(work2, r, i2)
      }
      work2 = showing(work2, r, 'Clone')
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '202:3'), {
            members: byInstance(work2, itemAt(work2.resources, r, '202:49').members),
          }),
          '202:3',
        ),
      })
      work2 = assignInstances(work2, r, itemAt(work2.resources, r, '203:28').members)
      if (itemAt(work2.resources, r, '204:6').promotable) {
        work2 = withRoles(work2, r)
      }
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '205:3'), { busy: false }), '205:3'),
      })
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '206:3'), { assigned: true }),
          '206:3',
        ),
      })
      return work2
    },
    '194:1',
  )
}

/**
 * Assigns the containers, then the other parts of each replica, and finally the inner clone, which chooses the roles.
 * (spec/policy/assign/assign.mu:210)
 */
export function assignBundle(work: Work_, r: number, preferred: number | null, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '211:3'), { busy: true }), '211:3'),
      })
      work2 = showing(work2, r, 'Bundle')
      work2 = assignInstances(work2, r, byInstance(work2, containers(work2, r)))
      for (const p of itemAt(work2.resources, r, '214:12').replicas.items) {
        work2 = assignReplica(work2, p, preferred, stopIfUnassigned)
      }
      const c = cloneIn(work2, r)
      if (c !== null) {
        const nodes = setOf<number | null>(itemAt(work2.resources, r, '216:35').replicas.items.map(p2 => p2.host))
        const scores = itemAt(work2.resources, c, '217:18').scores
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            c,
            alter(itemAt(work2.resources, c, '218:5'), {
              scores: new List<number | null>(
                indices(scores).items.map(
                  h => itemAt(scores, h, '219:10') === null ? null : has(nodes, h) ? 0 : negate(infinity)
                ),
              ),
            }),
            '218:5',
          ),
        })
        work2 = assign(work2, c, preferred, stopIfUnassigned)
      } else {}
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '224:3'), { busy: false }), '224:3'),
      })
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '225:3'), { assigned: true }),
          '225:3',
        ),
      })
      return work2
    },
    '210:1',
  )
}

/** spec/policy/assign/assign.mu:228 */
export function assignReplica(
  work: Work_,
  replica: Replica,
  preferred: number | null,
  stopIfUnassigned: boolean,
): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      const a = replica.address
      if (a !== null) {
        work2 = assign(work2, a, preferred, stopIfUnassigned)
      } else {}
      const c = replica.connection
      if (c !== null) {
        work2 = assign(nested_(work2, c, replica.container), c, preferred, stopIfUnassigned)
      } else {}
      work2 = given(
        replica.instance,
        it => it !== null ? assignInside(work2, it, replica.host ?? 0, stopIfUnassigned) : work2,
      )
      return work2
    },
    '228:1',
  )
}

/**
 * If a container is assigned to a remote node, colocates the container's connection with that node's connection.
 * (spec/policy/assign/assign.mu:240)
 */
export function nested_(work: Work_, connection: number, container: number): Work_ {
  const h = itemAt(work.resources, container, '240:70').place
  if (h !== null) {
    const other = itemAt(work.hosts, h, '241:20').connection
    if (other !== null) return pulled(work, together('it runs on a remote node', connection, other))
    return work
  }
  return work
}

/**
 * Assigns a bundled instance to its own bundle node, with a score of INFINITY unless it has reached its migration-threshold
 * there. (spec/policy/assign/assign.mu:250)
 */
export function assignInside(work: Work_, i: number, bundleNode: number, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      const scores = itemAt(work2.resources, i, '251:16').scores
      const atThreshold = isTired(work2, i, bundleNode)
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          i,
          alter(itemAt(work2.resources, i, '253:3'), {
            scores: new List<number | null>(
              indices(scores).items.map(
                h => itemAt(scores, h, '254:8') === null
                  ? null
                  : h !== bundleNode ? negate(infinity) : atThreshold ? itemAt(scores, h, '256:30') : infinity
              ),
            ),
          }),
          '253:3',
        ),
      })
      const clone = itemAt(work2.resources, i, '260:15').parent ?? i
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          clone,
          alter(itemAt(work2.resources, clone, '261:3'), { busy: true }),
          '261:3',
        ),
      })
      work2 = assign(work2, i, bundleNode, stopIfUnassigned)
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          clone,
          alter(itemAt(work2.resources, clone, '263:3'), { busy: false }),
          '263:3',
        ),
      })
      return work2
    },
    '250:1',
  )
}

/**
 * Assigns the instances of a clone or bundle. Active instances first keep their nodes, up to an even share per node. The others
 * are then assigned until clone-max is reached. (spec/policy/assign/assign.mu:270)
 */
export function assignInstances(work: Work_, r: number, all: List<number>): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '271:3'), { counts: new List<number>(work2.hosts.items.map(() => 0)) }),
          '271:3',
        ),
      })
      const maxTotal = instances(work2, r)
      const maxPerNode = perNode(work2, r)
      const nodes = size(
        new List<number>(
          indices(work2.hosts).items.filter(
            h => available(itemAt(work2.hosts, h, '275:53')) &&
              itemAt(itemAt(work2.resources, r, '275:72').scores, h, '275:72') !== null
          ),
        ),
      )
      const evenShare: number = nodes > 0 ? Math.max(1, div(maxTotal, nodes, '277:44')) : 1
      let assignedCount: number = 0
      for (const i of all.items) {
        const h2 = home(work2, r, i, evenShare)
        matched: {
          if (h2 !== null) {
            if (assignedCount < maxTotal && !itemAt(work2.resources, i, '280:84').assigned) {
              work2 = assignHome(work2, r, i, h2, maxPerNode, int(maxTotal - assignedCount, '281:45'))
              if (itemAt(work2.resources, i, '282:10').assigned) {
                assignedCount = int(assignedCount + 1, '282:56')
              }
              break matched
            }
          }
          {
            break matched
          }
        }
      }
      for (const i2 of all.items) {
        if (!itemAt(work2.resources, i2, '286:12').assigned) {
          if (assignedCount >= maxTotal) {
            work2 = prefer(work2, i2, null, negate(infinity), 'there are enough instances')
          } else {
            work2 = assignInstance(work2, r, i2, null, maxPerNode)
            if (size(placesOf(work2, i2)) !== 0) {
              assignedCount = int(assignedCount + 1, '291:55')
            }
          }
        }
      }
      return work2
    },
    '270:1',
  )
}

/**
 * The current node of an instance, if the instance has not failed and the node is available and below its even share.
 * (spec/policy/assign/assign.mu:298)
 */
export function home(work: Work_, r: number, i: number, evenShare: number): number | null {
  const h = current(work, i)
  if (h !== null) {
    if (!itemAt(work.resources, i, '299:21').failed &&
      available(itemAt(work.hosts, h, '299:60')) &&
      itemAt(itemAt(work.resources, r, '299:79').counts, h, '299:79') < evenShare) {
      return h
    }
  }
  {
    return null
  }
}

/**
 * Assigns one instance, after banning it from nodes that are unavailable, full, or not allowed for its parent.
 * (spec/policy/assign/assign.mu:305)
 */
export function assignInstance(work: Work_, r: number, i: number, preferred: number | null, maxPerNode: number): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      const parent = itemAt(work2.resources, r, '306:16')
      const instance = itemAt(work2.resources, i, '307:18')
      const nodes = work2.hosts
      for (const m of concat(List.of<number>(i), instance.members).items) {
        const scores = itemAt(work2.resources, m, '310:18').scores
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            m,
            alter(itemAt(work2.resources, m, '311:5'), {
              scores: new List<number | null>(
                indices(scores).items.map(
                  h => itemAt(scores, h, '312:10') !== null &&
                    itemAt(instance.scores, h, '313:13') !== null &&
                    (instance.removed ||
                      itemAt(parent.counts, h, '315:31') >= maxPerNode ||
                      (itemAt(parent.scores, h, '315:65') ?? -1) < 0 ||
                      !available(itemAt(nodes, h, '315:109')))
                    ? negate(infinity)
                    : itemAt(scores, h, '318:12')
                ),
              ),
            }),
            '311:5',
          ),
        })
      }
      work2 = assign(work2, i, preferred, preferred === null)
      work2 = given(first(placesOf(work2, i)), it => it !== null ? counted(work2, r, it) : work2)
      return work2
    },
    '305:1',
  )
}

/** spec/policy/assign/assign.mu:329 */
export function counted(work: Work_, r: number, h: number): Work_ {
  let work2: Work_ = work
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      r,
      alter(itemAt(work2.resources, r, '330:3'), {
        counts: replaceAt(
          itemAt(work2.resources, r, '330:3').counts,
          h,
          int(itemAt(itemAt(work2.resources, r, '330:34').counts, h, '330:34') + 1, '330:34'),
          '330:3',
        ),
      }),
      '330:3',
    ),
  })
  return work2
}

/**
 * Tries to keep an instance on its current node `h`. If it is assigned elsewhere, that assignment is undone, the better node is
 * reserved for one of the `remaining` instances, and the attempt is repeated.
 * (spec/policy/assign/assign.mu:335)
 */
export function assignHome(work: Work_, r: number, i: number, h: number, maxPerNode: number, remaining: number): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      if ((itemAt(itemAt(work2.resources, i, '336:6').scores, h, '336:6') ?? -1) < 0) {
        return work2
      }
      const own = concat(List.of<number>(i), itemAt(work2.resources, i, '337:19').members)
      const scores = new List<List<number | null>>(own.items.map(m => itemAt(work2.resources, m, '338:17').scores))
      const counts = itemAt(work2.resources, r, '339:16').counts
      let reserved: number = 0
      let stayed: boolean = false as boolean
      for (let turn = 0; reserved < remaining && !stayed; turn++) {
        round(turn, 10000, '342:3')
        work2 = assignInstance(work2, r, i, h, maxPerNode)
        const places = placesOf(work2, i)
        stayed = size(places) !== 0 && itemAt(places, 0, '345:32') === h
        if (!stayed) {
          work2 = taken(work2, i)
          for (const m2 of indices(own).items) {
            const key = itemAt(own, m2, '348:46')
            work2 = alter(work2, {
              resources: replaceAt(
                work2.resources,
                key,
                alter(itemAt(work2.resources, key, '348:31'), { scores: itemAt(scores, m2, '348:64') }),
                '348:31',
              ),
            })
          }
          reserved = size(places) === 0 ? remaining : int(reserved + 1, '349:55')
        }
      }
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '352:3'), { counts }), '352:3'),
      })
      work2 = stayed ? counted(work2, r, h) : work2
      return work2
    },
    '335:1',
  )
}
