// Written by `npm run gen` from spec/policy/assign.mu. Do not edit.

import { abs, alter, append, concat, first, given, has, indices, negate, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, compare, maker, setOf } from '../../src/core/value.ts'
import type { Sort } from '../policy/cib.ts'
import { anyLeft, followersOf, pulled, together, wishesOf, withFollower } from '../policy/colocations.ts'
import { isTired } from '../policy/failures.ts'
import { unarmed } from '../policy/options.ts'
import { put_, roomier, taken } from '../policy/placing.ts'
import { prefer } from '../policy/preferences.ts'
import { withRoles, withWishes } from '../policy/promotion.ts'
import { byInstance, byNeed } from '../policy/ranking.ts'
import { connected } from '../policy/remotes.ts'
import { cloneIn, containers } from '../policy/replicas.ts'
import { instances, perNode } from '../policy/resources.ts'
import { withRoom } from '../policy/room.ts'
import { infinity } from '../policy/scores.ts'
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
} from '../policy/state.ts'
import { follow } from '../policy/together.ts'

/**
 * Assigns each resource to a node, in priority order. The primary of a colocation is assigned before its dependent. This
 * implements the choice of node by score and placement-strategy ("Utilization and Placement Strategy" in Pacemaker Explained),
 * and the limits clone-max and clone-node-max.
 */

const file = 'spec/policy/assign.mu'
const { div, int, itemAt, nested, replaceAt, round } = partialOps(file)

const Shown$ = maker<Shown>('sort', 'resource', 'scores')

/**
 * Assigns all resources. Connection resources come first, because they decide which remote and guest nodes are available.
 * (spec/policy/assign.mu:22)
 */
export function assigned(given2: Work_): Work_ {
  let work: Work_ = given2
  if (work.options.placement !== 'ByScore') {
    work = alter(work, { top: byNeed(work) })
  }
  for (const r of work.top.items) {
    if (itemAt(work.resources, r, '26:8').connects !== null) {
      work = assign(work, r, arriving(work, r), true)
    }
  }
  for (const r2 of work.top.items) {
    work = assign(work, r2, null, true)
  }
  return work
}

/** The target of a partial migration, which a connection resource prefers. (spec/policy/assign.mu:33) */
export function arriving(work: Work_, r: number): number | null {
  const m = itemAt(work.resources, r, '33:47').migration
  if (m !== null) return m.target
  return null
}

/**
 * Assigns a resource; an unassigned parent of a primitive is assigned in its place. `preferred` is chosen if no node has a
 * higher score. With `stopIfUnassigned`, a resource that fits on no node is stopped.
 * (spec/policy/assign.mu:40)
 */
export function assign(work: Work_, r: number, preferred: number | null, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '41:18')
      if (resource.assigned || resource.busy) {
        return work
      }
      const p = resource.parent
      if (p !== null) {
        if (resource.sort === 'Primitive' &&
          !itemAt(work.resources, p, '44:54').busy &&
          !itemAt(work.resources, p, '44:85').assigned) {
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
    '40:1',
  )
}

/**
 * Applies mandatory colocations, then optional ones, and chooses the best node. An unmanaged resource stays where it is.
 * (spec/policy/assign.mu:56)
 */
export function assignPrimitive(given2: Work_, r: number, preferred: number | null, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '58:3'), { busy: true }), '58:3'),
      })
      const thisWith = wishesOf(work, r)
      const withThis = followersOf(work, r)
      for (const i of thisWith.items) {
        if (abs(itemAt(work.colocations, i, '62:12').score) >= infinity) {
          work = beside(work, r, itemAt(work.colocations, i, '62:77'))
        }
      }
      for (const i2 of withThis.items) {
        if (abs(itemAt(work.colocations, i2, '65:12').score) >= infinity) {
          work = withFollower(work, r, i2)
        }
      }
      for (const i3 of thisWith.items) {
        if (abs(itemAt(work.colocations, i3, '68:12').score) < infinity) {
          work = beside(work, r, itemAt(work.colocations, i3, '68:76'))
        }
      }
      for (const i4 of withThis.items) {
        if (abs(itemAt(work.colocations, i4, '71:12').score) < infinity) {
          work = withFollower(work, r, i4)
        }
      }
      if (itemAt(work.resources, r, '73:6').next === stopped) {
        work = prefer(work, r, null, negate(infinity), 'target-role')
      } else if (itemAt(work.resources, r, '75:13').next > itemAt(work.resources, r, '75:38').role &&
        !work.options.quorate &&
        work.options.policy === 'Freeze') {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '78:5'), { next: itemAt(work.resources, r, '78:31').role }),
            '78:5',
          ),
        })
      }
      work = showing(work, r, 'Primitive')
      if (unarmed(work.options)) {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '81:30'), { managed: false }),
            '81:30',
          ),
        })
      }
      if (!itemAt(work.resources, r, '82:10').managed) {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '83:5'), { next: itemAt(work.resources, r, '83:31').role }),
            '83:5',
          ),
        })
        work = put_(work, r, current(work, r), true, stopIfUnassigned)
      } else if (work.options.stopAll) {
        work = put_(work, r, null, true, stopIfUnassigned)
      } else {
        const fit = withRoom(work, r)
        work = put_(fit.work, r, best(fit.work, r, preferred === null ? fit.host : preferred), false, stopIfUnassigned)
      }
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '97:3'), { busy: false }), '97:3'),
      })
      return connected(work, r)
    },
    '56:1',
  )
}

/** Records the current scores of a resource and its members for display. (spec/policy/assign.mu:102) */
export function showing(given2: Work_, r: number, sort: Sort): Work_ {
  return nested(
    () => {
      if (itemAt(given2.resources, r, '103:6').removed) {
        return given2
      }
      let work: Work_ = alter(given2, {
        shown: append(
          given2.shown,
          Shown$({ sort, resource: r, scores: itemAt(given2.resources, r, '105:71').scores }),
        ),
      })
      for (const m of itemAt(work.resources, r, '107:12').members.items) {
        work = showing(work, m, sort)
      }
      return work
    },
    '102:1',
  )
}

/**
 * Assigns the primary of a colocation, and applies the colocation to the dependent `r`. A colocation for the promoted role, or
 * with a finite negative score, is undone if it would leave no allowed node. (spec/policy/assign.mu:113)
 */
export function beside(given2: Work_, r: number, c: Pull): Work_ {
  return nested(
    () => {
      const work = assign(given2, c.primary, null, true)
      const oldScores = itemAt(work.resources, r, '115:19').scores
      let next: Work_ = follow(work, r, c.primary, c).work
      const revocable = c.dependentRole >= promoted || c.score < 0 && c.score > negate(infinity)
      if (revocable && !anyLeft(next, itemAt(next.resources, r, '118:38').scores)) {
        next = alter(next, {
          resources: replaceAt(
            next.resources,
            r,
            alter(itemAt(next.resources, r, '119:5'), { scores: oldScores }),
            '119:5',
          ),
        })
      }
      return next
    },
    '113:1',
  )
}

/**
 * Chooses the node with the highest score; `rather` breaks ties. An available `preferred` node wins if its score is as high and
 * not negative. Otherwise the current node wins a tie at a positive score, except for instances of unique clones.
 * (spec/policy/assign.mu:126)
 */
export function best(work: Work_, r: number, preferred: number | null): number | null {
  const resource = itemAt(work.resources, r, '127:18')
  const scores = resource.scores
  const currentNode = current(work, r)
  const hosts = work.hosts
  let bestNode: number = -1
  let highest: number = 0
  let topScore: number = negate(infinity)
  for (const h of indices(scores).items) {
    if ((itemAt(scores, h, '136:8') ?? topScore) > topScore && available(itemAt(hosts, h, '136:55'))) {
      topScore = itemAt(scores, h, '137:19') ?? topScore
    }
  }
  for (const h2 of indices(scores).items) {
    const nodeScore = itemAt(scores, h2, '141:21')
    if (nodeScore !== null && (topScore === negate(infinity) || nodeScore === topScore)) {
      const score: number = available(itemAt(hosts, h2, '143:32')) ? nodeScore ?? 0 : negate(infinity)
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
    available(itemAt(work.hosts, wanted, '154:21')) &&
    (itemAt(scores, wanted, '155:11') ?? -1) >= Math.max(0, itemAt(scores, bestNode, '155:42') ?? negate(infinity))
  if (usePreferred) {
    return preferred
  }
  const inUniqueClone: boolean = given(
    resource.parent,
    it =>
      it !== null
        ? itemAt(work.resources, it, '158:16').sort === 'Clone' && itemAt(work.resources, it, '158:52').unique
        : false,
  )
  if (currentNode !== null) {
    if (!inUniqueClone &&
      available(itemAt(work.hosts, bestNode, '163:21')) &&
      (itemAt(scores, bestNode, '164:11') ?? 0) > 0 &&
      available(itemAt(work.hosts, currentNode, '165:21')) &&
      itemAt(scores, currentNode, '166:11') === itemAt(scores, bestNode, '166:24')) {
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
 * (spec/policy/assign.mu:173)
 */
export function rather(work: Work_, h: number, than: number, currentNode: number | null): boolean {
  const one = itemAt(work.hosts, h, '174:13')
  const other = itemAt(work.hosts, than, '175:15')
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

/** spec/policy/assign.mu:184 */
export function assignGroup(given2: Work_, r: number, preferred: number | null, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '186:3'), { busy: true }), '186:3'),
      })
      const firstMember = itemAt(itemAt(work.resources, r, '187:21').members, 0, '187:21')
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          r,
          alter(itemAt(work.resources, r, '188:3'), { role: itemAt(work.resources, firstMember, '188:29').role }),
          '188:3',
        ),
      })
      work = showing(work, r, 'Group')
      for (const m of itemAt(work.resources, r, '190:12').members.items) {
        work = assign(work, m, preferred, stopIfUnassigned)
      }
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          r,
          alter(itemAt(work.resources, r, '191:3'), { next: itemAt(work.resources, firstMember, '191:29').next }),
          '191:3',
        ),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '192:3'), { busy: false }), '192:3'),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '193:3'), { assigned: true }), '193:3'),
      })
      return work
    },
    '184:1',
  )
}

/**
 * Assigns the primaries of a clone's colocations, adds its dependents' preferences, assigns its instances and chooses their
 * roles. (spec/policy/assign.mu:199)
 */
export function assignClone(given2: Work_, r: number, preferred: number | null, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '201:3'), { busy: true }), '201:3'),
      })
      if (itemAt(work.resources, r, '202:6').promotable) {
        work = withWishes(work, r)
      }
      for (const i of wishesOf(work, r).items) {
        work = assign(work, itemAt(work.colocations, i, '204:26').primary, preferred, stopIfUnassigned)
      }
      for (const i2 of followersOf(work, r).items) {
        work = withFollower(work, r, i2)
      }
      work = showing(work, r, 'Clone')
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          r,
          alter(itemAt(work.resources, r, '208:3'), {
            members: byInstance(work, itemAt(work.resources, r, '208:49').members),
          }),
          '208:3',
        ),
      })
      work = assignInstances(work, r, itemAt(work.resources, r, '209:36').members)
      if (itemAt(work.resources, r, '210:6').promotable) {
        work = withRoles(work, r)
      }
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '211:3'), { busy: false }), '211:3'),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '212:3'), { assigned: true }), '212:3'),
      })
      return work
    },
    '199:1',
  )
}

/**
 * Assigns the containers, then the other parts of each replica, and finally the inner clone, which chooses the roles.
 * (spec/policy/assign.mu:217)
 */
export function assignBundle(given2: Work_, r: number, preferred: number | null, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '219:3'), { busy: true }), '219:3'),
      })
      work = showing(work, r, 'Bundle')
      work = assignInstances(work, r, byInstance(work, containers(work, r)))
      for (const p of itemAt(work.resources, r, '222:12').replicas.items) {
        work = assignReplica(work, p, preferred, stopIfUnassigned)
      }
      const c = cloneIn(work, r)
      if (c !== null) {
        const nodes = setOf<number | null>(itemAt(work.resources, r, '227:37').replicas.items.map(p2 => p2.host))
        const scores = itemAt(work.resources, c, '228:20').scores
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            c,
            alter(itemAt(work.resources, c, '229:7'), {
              scores: new List<number | null>(
                indices(scores).items.map(
                  h => itemAt(scores, h, '230:12') === null ? null : has(nodes, h) ? 0 : negate(infinity)
                ),
              ),
            }),
            '229:7',
          ),
        })
        work = assign(work, c, preferred, stopIfUnassigned)
      } else {
        // nothing that the cluster knows of runs inside
      }
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '237:3'), { busy: false }), '237:3'),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '238:3'), { assigned: true }), '238:3'),
      })
      return work
    },
    '217:1',
  )
}

/** spec/policy/assign.mu:242 */
export function assignReplica(
  given2: Work_,
  replica: Replica,
  preferred: number | null,
  stopIfUnassigned: boolean,
): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      const a = replica.address
      if (a !== null) {
        work = assign(work, a, preferred, stopIfUnassigned)
      } else {
        // it has none of its own
      }
      const c = replica.connection
      if (c !== null) {
        work = assign(nested_(work, c, replica.container), c, preferred, stopIfUnassigned)
      } else {
        // nothing runs inside
      }
      const i = replica.instance
      if (i !== null) return assignInside(work, i, replica.host ?? 0, stopIfUnassigned)
      return work
    },
    '242:1',
  )
}

/**
 * If a container is assigned to a remote node, colocates the container's connection with that node's connection.
 * (spec/policy/assign.mu:259)
 */
export function nested_(work: Work_, connection: number, container: number): Work_ {
  const h = itemAt(work.resources, container, '259:70').place
  if (h !== null) {
    const other = itemAt(work.hosts, h, '260:20').connection
    if (other !== null) return pulled(work, together('it runs on a remote node', connection, other))
    return work
  }
  return work
}

/**
 * Assigns a bundled instance to its own bundle node, with a score of INFINITY unless it has reached its migration-threshold
 * there. (spec/policy/assign.mu:269)
 */
export function assignInside(given2: Work_, i: number, bundleNode: number, stopIfUnassigned: boolean): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      const scores = itemAt(work.resources, i, '271:16').scores
      const atThreshold = isTired(work, i, bundleNode)
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          i,
          alter(itemAt(work.resources, i, '273:3'), {
            scores: new List<number | null>(
              indices(scores).items.map(
                h => itemAt(scores, h, '274:8') === null
                  ? null
                  : h !== bundleNode ? negate(infinity) : atThreshold ? itemAt(scores, h, '276:30') : infinity
              ),
            ),
          }),
          '273:3',
        ),
      })
      const clone = itemAt(work.resources, i, '280:15').parent ?? i
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          clone,
          alter(itemAt(work.resources, clone, '281:3'), { busy: true }),
          '281:3',
        ),
      })
      work = assign(work, i, bundleNode, stopIfUnassigned)
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          clone,
          alter(itemAt(work.resources, clone, '283:3'), { busy: false }),
          '283:3',
        ),
      })
      return work
    },
    '269:1',
  )
}

/**
 * Assigns the instances of a clone or bundle. Active instances first keep their nodes, up to an even share per node. The others
 * are then assigned until clone-max is reached. (spec/policy/assign.mu:291)
 */
export function assignInstances(given2: Work_, r: number, all: List<number>): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          r,
          alter(itemAt(work.resources, r, '293:3'), { counts: new List<number>(work.hosts.items.map(() => 0)) }),
          '293:3',
        ),
      })
      const maxTotal = instances(work, r)
      const maxPerNode = perNode(work, r)
      const nodes = size(
        new List<number>(
          indices(work.hosts).items.filter(
            h => available(itemAt(work.hosts, h, '297:53')) &&
              itemAt(itemAt(work.resources, r, '297:72').scores, h, '297:72') !== null
          ),
        ),
      )
      const evenShare: number = nodes > 0 ? Math.max(1, div(maxTotal, nodes, '299:44')) : 1
      let assignedCount: number = 0
      for (const i of all.items) {
        const h2 = home(work, r, i, evenShare)
        matched: {
          if (h2 !== null) {
            if (assignedCount < maxTotal && !itemAt(work.resources, i, '303:54').assigned) {
              work = assignHome(work, r, i, h2, maxPerNode, int(maxTotal - assignedCount, '304:55'))
              if (itemAt(work.resources, i, '305:12').assigned) {
                assignedCount = int(assignedCount + 1, '305:58')
              }
              break matched
            }
          }
          {
            // it runs nowhere, or may not stay
            break matched
          }
        }
      }
      for (const i2 of all.items) {
        if (!itemAt(work.resources, i2, '311:12').assigned) {
          if (assignedCount >= maxTotal) {
            work = prefer(work, i2, null, negate(infinity), 'there are enough instances')
          } else {
            work = assignInstance(work, r, i2, null, maxPerNode)
            if (size(placesOf(work, i2)) !== 0) {
              assignedCount = int(assignedCount + 1, '316:55')
            }
          }
        }
      }
      return work
    },
    '291:1',
  )
}

/**
 * The current node of an instance, if the instance has not failed and the node is available and below its even share.
 * (spec/policy/assign.mu:324)
 */
export function home(work: Work_, r: number, i: number, evenShare: number): number | null {
  const h = current(work, i)
  if (h !== null) {
    if (!itemAt(work.resources, i, '325:21').failed &&
      available(itemAt(work.hosts, h, '325:60')) &&
      itemAt(itemAt(work.resources, r, '325:79').counts, h, '325:79') < evenShare) {
      return h
    }
  }
  {
    return null
  }
}

/**
 * Assigns one instance, after banning it from nodes that are unavailable, full, or not allowed for its parent.
 * (spec/policy/assign.mu:331)
 */
export function assignInstance(
  given2: Work_,
  r: number,
  i: number,
  preferred: number | null,
  maxPerNode: number,
): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      const parent = itemAt(work.resources, r, '333:16')
      const instance = itemAt(work.resources, i, '334:18')
      const hosts = work.hosts
      for (const m of concat(List.of<number>(i), instance.members).items) {
        const scores = itemAt(work.resources, m, '337:18').scores
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            m,
            alter(itemAt(work.resources, m, '338:5'), {
              scores: new List<number | null>(
                indices(scores).items.map(
                  h => itemAt(scores, h, '339:10') !== null &&
                    itemAt(instance.scores, h, '340:13') !== null &&
                    (instance.removed ||
                      itemAt(parent.counts, h, '342:31') >= maxPerNode ||
                      (itemAt(parent.scores, h, '342:65') ?? -1) < 0 ||
                      !available(itemAt(hosts, h, '342:109')))
                    ? negate(infinity)
                    : itemAt(scores, h, '345:12')
                ),
              ),
            }),
            '338:5',
          ),
        })
      }
      work = assign(work, i, preferred, preferred === null)
      const h2 = first(placesOf(work, i))
      if (h2 !== null) return counted(work, r, h2)
      return work
    },
    '331:1',
  )
}

/** spec/policy/assign.mu:356 */
export function counted(given2: Work_, r: number, h: number): Work_ {
  let work: Work_ = given2
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      r,
      alter(itemAt(work.resources, r, '358:3'), {
        counts: replaceAt(
          itemAt(work.resources, r, '358:3').counts,
          h,
          int(itemAt(itemAt(work.resources, r, '358:34').counts, h, '358:34') + 1, '358:34'),
          '358:3',
        ),
      }),
      '358:3',
    ),
  })
  return work
}

/**
 * Tries to keep an instance on its current node `h`. If it is assigned elsewhere, that assignment is undone, the better node is
 * reserved for one of the `remaining` instances, and the attempt is repeated. (spec/policy/assign.mu:364)
 */
export function assignHome(
  given2: Work_,
  r: number,
  i: number,
  h: number,
  maxPerNode: number,
  remaining: number,
): Work_ {
  return nested(
    () => {
      if ((itemAt(itemAt(given2.resources, i, '365:6').scores, h, '365:6') ?? -1) < 0) {
        return given2
      }
      let work: Work_ = given2
      const own = concat(List.of<number>(i), itemAt(work.resources, i, '367:19').members)
      const scores = new List<List<number | null>>(own.items.map(m => itemAt(work.resources, m, '368:17').scores))
      const counts = itemAt(work.resources, r, '369:16').counts
      let reserved: number = 0
      let stayed: boolean = false as boolean
      for (let turn = 0; reserved < remaining && !stayed; turn++) {
        round(turn, 10000, '372:3')
        work = assignInstance(work, r, i, h, maxPerNode)
        const places = placesOf(work, i)
        stayed = size(places) !== 0 && itemAt(places, 0, '375:32') === h
        if (!stayed) {
          work = taken(work, i)
          for (const m2 of indices(own).items) {
            const key = itemAt(own, m2, '378:46')
            work = alter(work, {
              resources: replaceAt(
                work.resources,
                key,
                alter(itemAt(work.resources, key, '378:31'), { scores: itemAt(scores, m2, '378:64') }),
                '378:31',
              ),
            })
          }
          reserved = size(places) === 0 ? remaining : int(reserved + 1, '379:55')
        }
      }
      work = alter(work, {
        resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '382:3'), { counts }), '382:3'),
      })
      return stayed ? counted(work, r, h) : work
    },
    '364:1',
  )
}
