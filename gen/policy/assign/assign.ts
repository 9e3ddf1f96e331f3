// Written by `npm run gen` from spec/policy/assign/assign.mu. Do not edit.

import { abs, alter, append, concat, first, given, has, indices, negate, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, compare, maker, setOf } from '../../../src/core/value.ts'
import { applyColocation } from '../../policy/assign/apply-colocation.ts'
import { assignTo, hasMoreCapacity, unassign } from '../../policy/assign/assignment.ts'
import { addScore } from '../../policy/assign/node-scores.ts'
import { addPromotionScores, chooseRoles } from '../../policy/assign/promotion.ts'
import { sortedInstances, sortedResources } from '../../policy/assign/ranking.ts'
import { banInsufficientCapacity } from '../../policy/assign/utilization.ts'
import type { ResourceVariant } from '../../policy/cib.ts'
import {
  addColocation,
  addDependentScores,
  anyNodeAllowed,
  mandatoryColocation,
  thisWithColocations,
  withThisColocations,
} from '../../policy/constraints/colocations.ts'
import { infinity } from '../../policy/scores.ts'
import {
  type Replica,
  type ResolvedColocation,
  type SchedulerState,
  type ScoreSnapshot,
  activeNodeOf,
  assignedNodesOf,
  available,
  promoted,
  stopped,
} from '../../policy/state.ts'
import { reachedThreshold } from '../../policy/unpack/failures.ts'
import { lacksFenceDevice } from '../../policy/unpack/options.ts'
import { updateAssignedConnection } from '../../policy/unpack/remotes.ts'
import { cloneIn, containers } from '../../policy/unpack/replicas.ts'
import { cloneMax, cloneNodeMax } from '../../policy/unpack/resources.ts'

/**
 * Assigns each resource to a node, in priority order. The primary of a colocation is assigned before its dependent. This
 * implements the choice of node by score and placement-strategy ("Utilization and Placement Strategy" in Pacemaker Explained),
 * and the limits clone-max and clone-node-max.
 */

const file = 'spec/policy/assign/assign.mu'
const { div, int, itemAt, nested, replaceAt, round } = partialOps(file)

const ScoreSnapshot$ = maker<ScoreSnapshot>('sort', 'resource', 'scores')

/**
 * Assigns all resources. Connection resources come first, because they decide which remote and guest nodes are available.
 */
export function assignResources(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  if (work2.options.placement !== 'ByScore') {
    work2 = alter(work2, { top: sortedResources(work2) })
  }
  for (const r of work2.top.items) {
    if (itemAt(work2.resources, r, '27:8').connects !== null) {
      work2 = assign(work2, r, migrationTarget(work2, r), true)
    }
  }
  for (const r2 of work2.top.items) {
    work2 = assign(work2, r2, null, true)
  }
  return work2
}

/** The target of a partial migration, which a connection resource prefers. */
export function migrationTarget(work: SchedulerState, r: number): number | null {
  const m = itemAt(work.resources, r, '35:64').migration
  if (m !== null) return m.target
  return null
}

/**
 * Assigns a resource; an unassigned parent of a primitive is assigned in its place. `preferred` is chosen if no node has a
 * higher score. With `stopIfUnassigned`, a resource that fits on no node is stopped.
 */
export function assign(
  work: SchedulerState,
  r: number,
  preferred: number | null,
  stopIfUnassigned: boolean,
): SchedulerState {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '43:18')
      if (resource.assigned || resource.busy) {
        return work
      }
      const p = resource.parent
      if (p !== null) {
        if (resource.sort === 'Primitive' &&
          !itemAt(work.resources, p, '47:15').busy &&
          !itemAt(work.resources, p, '48:15').assigned) {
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
    '42:1',
  )
}

/**
 * Applies mandatory colocations, then optional ones, and chooses the best node. An unmanaged resource stays where it is.
 */
export function assignPrimitive(
  work: SchedulerState,
  r: number,
  preferred: number | null,
  stopIfUnassigned: boolean,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '60:3'), { busy: true }), '60:3'),
      })
      const thisWith = thisWithColocations(work2, r)
      const withThis = withThisColocations(work2, r)
      for (const i of thisWith.items) {
        if (abs(itemAt(work2.colocations, i, '64:12').score) >= infinity) {
          work2 = applyThisWith(work2, r, itemAt(work2.colocations, i, '65:38'))
        }
      }
      for (const i2 of withThis.items) {
        if (abs(itemAt(work2.colocations, i2, '69:12').score) >= infinity) {
          work2 = addDependentScores(work2, r, i2)
        }
      }
      for (const i3 of thisWith.items) {
        if (abs(itemAt(work2.colocations, i3, '72:12').score) < infinity) {
          work2 = applyThisWith(work2, r, itemAt(work2.colocations, i3, '73:38'))
        }
      }
      for (const i4 of withThis.items) {
        if (abs(itemAt(work2.colocations, i4, '77:12').score) < infinity) {
          work2 = addDependentScores(work2, r, i4)
        }
      }
      if (itemAt(work2.resources, r, '79:6').next === stopped) {
        work2 = addScore(work2, r, null, negate(infinity), 'target-role')
      } else if (itemAt(work2.resources, r, '81:13').next > itemAt(work2.resources, r, '81:42').role &&
        !work2.options.quorate &&
        work2.options.policy === 'Freeze') {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '84:5'), { next: itemAt(work2.resources, r, '84:35').role }),
            '84:5',
          ),
        })
      }
      work2 = recordScores(work2, r, 'Primitive')
      if (lacksFenceDevice(work2.options)) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '87:39'), { managed: false }),
            '87:39',
          ),
        })
      }
      if (!itemAt(work2.resources, r, '88:10').managed) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '89:5'), { next: itemAt(work2.resources, r, '89:35').role }),
            '89:5',
          ),
        })
        work2 = assignTo(work2, r, activeNodeOf(work2, r), true, stopIfUnassigned)
      } else if (work2.options.stopAll) {
        work2 = assignTo(work2, r, null, true, stopIfUnassigned)
      } else {
        const fit = banInsufficientCapacity(work2, r)
        work2 = assignTo(
          fit.work,
          r,
          chooseNode(fit.work, r, preferred === null ? fit.host : preferred),
          false,
          stopIfUnassigned,
        )
      }
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '103:3'), { busy: false }), '103:3'),
      })
      work2 = updateAssignedConnection(work2, r)
      return work2
    },
    '59:1',
  )
}

/** Records the current scores of a resource and its members for display. */
export function recordScores(given2: SchedulerState, r: number, variant: ResourceVariant): SchedulerState {
  return nested(
    () => {
      if (itemAt(given2.resources, r, '109:6').removed) {
        return given2
      }
      let work: SchedulerState = alter(given2, {
        shown: append(
          given2.shown,
          ScoreSnapshot$({ sort: variant, resource: r, scores: itemAt(given2.resources, r, '113:60').scores }),
        ),
      })
      for (const m of itemAt(work.resources, r, '116:12').members.items) {
        work = recordScores(work, m, variant)
      }
      return work
    },
    '108:1',
  )
}

/**
 * Assigns the primary of a colocation, and applies the colocation to the dependent `r`. A colocation for the promoted role, or
 * with a finite negative score, is undone if it would leave no allowed node.
 */
export function applyThisWith(given2: SchedulerState, r: number, c: ResolvedColocation): SchedulerState {
  return nested(
    () => {
      const work = assign(given2, c.primary, null, true)
      const oldScores = itemAt(work.resources, r, '124:19').scores
      let next: SchedulerState = applyColocation(work, r, c.primary, c).work
      const revocable = c.dependentRole >= promoted || c.score < 0 && c.score > negate(infinity)
      if (revocable && !anyNodeAllowed(next, itemAt(next.resources, r, '127:45').scores)) {
        next = alter(next, {
          resources: replaceAt(
            next.resources,
            r,
            alter(itemAt(next.resources, r, '128:5'), { scores: oldScores }),
            '128:5',
          ),
        })
      }
      return next
    },
    '122:1',
  )
}

/**
 * Chooses the node with the highest score; `ranksBefore` breaks ties. An available `preferred` node wins if its score is as high and
 * not negative. Otherwise the current node wins a tie at a positive score, except for instances of unique clones.
 */
export function chooseNode(work: SchedulerState, r: number, preferred: number | null): number | null {
  const resource = itemAt(work.resources, r, '136:18')
  const scores = resource.scores
  const currentNode = activeNodeOf(work, r)
  const nodes = work.hosts
  let bestNode: number = -1
  let highest: number = 0
  let topScore: number = negate(infinity)
  for (const h of indices(scores).items) {
    if ((itemAt(scores, h, '145:8') ?? topScore) > topScore && available(itemAt(nodes, h, '145:55'))) {
      topScore = itemAt(scores, h, '146:19') ?? topScore
    }
  }
  for (const h2 of indices(scores).items) {
    const nodeScore = itemAt(scores, h2, '150:21')
    if (nodeScore !== null && (topScore === negate(infinity) || nodeScore === topScore)) {
      const score: number = available(itemAt(nodes, h2, '152:32')) ? nodeScore ?? 0 : negate(infinity)
      if (bestNode < 0 || score > highest || score === highest && ranksBefore(work, h2, bestNode, currentNode)) {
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
    available(itemAt(work.hosts, wanted, '163:21')) &&
    (itemAt(scores, wanted, '164:11') ?? -1) >= Math.max(0, itemAt(scores, bestNode, '164:42') ?? negate(infinity))
  if (usePreferred) {
    return preferred
  }
  const inUniqueClone: boolean = given(
    resource.parent,
    it =>
      it !== null
        ? itemAt(work.resources, it, '167:16').sort === 'Clone' && itemAt(work.resources, it, '167:55').unique
        : false,
  )
  if (currentNode !== null) {
    if (!inUniqueClone &&
      available(itemAt(work.hosts, bestNode, '172:21')) &&
      (itemAt(scores, bestNode, '173:11') ?? 0) > 0 &&
      available(itemAt(work.hosts, currentNode, '174:21')) &&
      itemAt(scores, currentNode, '175:11') === itemAt(scores, bestNode, '175:24')) {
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
 */
export function ranksBefore(work: SchedulerState, h: number, than: number, currentNode: number | null): boolean {
  const one = itemAt(work.hosts, h, '183:13')
  const other = itemAt(work.hosts, than, '184:15')
  if (work.options.placement === 'Minimal') {
    return compare(one.name, other.name) < 0
  }
  if (work.options.placement === 'Balanced' && (hasMoreCapacity(one, other) || hasMoreCapacity(other, one))) {
    return hasMoreCapacity(one, other)
  }
  if (one.load !== other.load) {
    return one.load < other.load
  }
  return currentNode === h || currentNode !== than && compare(one.name, other.name) < 0
}

export function assignGroup(
  work: SchedulerState,
  r: number,
  preferred: number | null,
  stopIfUnassigned: boolean,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '194:3'), { busy: true }), '194:3'),
      })
      const firstMember = itemAt(itemAt(work2.resources, r, '195:21').members, 0, '195:21')
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '196:3'), { role: itemAt(work2.resources, firstMember, '196:29').role }),
          '196:3',
        ),
      })
      work2 = recordScores(work2, r, 'Group')
      for (const m of itemAt(work2.resources, r, '198:12').members.items) {
        work2 = assign(work2, m, preferred, stopIfUnassigned)
      }
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '199:3'), { next: itemAt(work2.resources, firstMember, '199:33').next }),
          '199:3',
        ),
      })
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '200:3'), { busy: false }), '200:3'),
      })
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '201:3'), { assigned: true }),
          '201:3',
        ),
      })
      return work2
    },
    '193:1',
  )
}

/**
 * Assigns the primaries of a clone's colocations, adds its dependents' preferences, assigns its instances and chooses their
 * roles.
 */
export function assignClone(
  work: SchedulerState,
  r: number,
  preferred: number | null,
  stopIfUnassigned: boolean,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '207:3'), { busy: true }), '207:3'),
      })
      if (itemAt(work2.resources, r, '208:6').promotable) {
        work2 = addPromotionScores(work2, r)
      }
      for (const i of thisWithColocations(work2, r).items) {
        work2 = assign(work2, itemAt(work2.colocations, i, '212:28').primary, preferred, stopIfUnassigned)
      }
      for (const i2 of withThisColocations(work2, r).items) {
        work2 = addDependentScores(work2, r, i2)
      }
      work2 = recordScores(work2, r, 'Clone')
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '215:3'), {
            members: sortedInstances(work2, itemAt(work2.resources, r, '215:54').members),
          }),
          '215:3',
        ),
      })
      work2 = assignInstances(work2, r, itemAt(work2.resources, r, '216:28').members)
      if (itemAt(work2.resources, r, '217:6').promotable) {
        work2 = chooseRoles(work2, r)
      }
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '218:3'), { busy: false }), '218:3'),
      })
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '219:3'), { assigned: true }),
          '219:3',
        ),
      })
      return work2
    },
    '206:1',
  )
}

/**
 * Assigns the containers, then the other parts of each replica, and finally the inner clone, which chooses the roles.
 */
export function assignBundle(
  work: SchedulerState,
  r: number,
  preferred: number | null,
  stopIfUnassigned: boolean,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '224:3'), { busy: true }), '224:3'),
      })
      work2 = recordScores(work2, r, 'Bundle')
      work2 = assignInstances(work2, r, sortedInstances(work2, containers(work2, r)))
      for (const p of itemAt(work2.resources, r, '227:12').replicas.items) {
        work2 = assignReplica(work2, p, preferred, stopIfUnassigned)
      }
      const c = cloneIn(work2, r)
      if (c !== null) {
        const nodes = setOf<number | null>(itemAt(work2.resources, r, '229:35').replicas.items.map(p2 => p2.host))
        const scores = itemAt(work2.resources, c, '230:18').scores
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            c,
            alter(itemAt(work2.resources, c, '231:5'), {
              scores: new List<number | null>(
                indices(scores).items.map(
                  h => itemAt(scores, h, '232:10') === null ? null : has(nodes, h) ? 0 : negate(infinity)
                ),
              ),
            }),
            '231:5',
          ),
        })
        work2 = assign(work2, c, preferred, stopIfUnassigned)
      } else {}
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '237:3'), { busy: false }), '237:3'),
      })
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '238:3'), { assigned: true }),
          '238:3',
        ),
      })
      return work2
    },
    '223:1',
  )
}

export function assignReplica(
  work: SchedulerState,
  replica: Replica,
  preferred: number | null,
  stopIfUnassigned: boolean,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      const a = replica.address
      if (a !== null) {
        work2 = assign(work2, a, preferred, stopIfUnassigned)
      } else {}
      const c = replica.connection
      if (c !== null) {
        work2 = assign(colocateNestedConnection(work2, c, replica.container), c, preferred, stopIfUnassigned)
      } else {}
      work2 = given(
        replica.instance,
        it => it !== null ? assignBundledInstance(work2, it, replica.host ?? 0, stopIfUnassigned) : work2,
      )
      return work2
    },
    '241:1',
  )
}

/**
 * If a container is assigned to a remote node, colocates the container's connection with that node's connection.
 */
export function colocateNestedConnection(work: SchedulerState, connection: number, container: number): SchedulerState {
  const h = itemAt(work.resources, container, '257:27').place
  if (h !== null) {
    const other = itemAt(work.hosts, h, '258:20').connection
    if (other !== null) return addColocation(work, mandatoryColocation('it runs on a remote node', connection, other))
    return work
  }
  return work
}

/**
 * Assigns a bundled instance to its own bundle node, with a score of INFINITY unless it has reached its migration-threshold
 * there.
 */
export function assignBundledInstance(
  work: SchedulerState,
  i: number,
  bundleNode: number,
  stopIfUnassigned: boolean,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      const scores = itemAt(work2.resources, i, '268:16').scores
      const atThreshold = reachedThreshold(work2, i, bundleNode)
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          i,
          alter(itemAt(work2.resources, i, '270:3'), {
            scores: new List<number | null>(
              indices(scores).items.map(
                h => itemAt(scores, h, '271:8') === null
                  ? null
                  : h !== bundleNode ? negate(infinity) : atThreshold ? itemAt(scores, h, '273:30') : infinity
              ),
            ),
          }),
          '270:3',
        ),
      })
      const clone = itemAt(work2.resources, i, '277:15').parent ?? i
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          clone,
          alter(itemAt(work2.resources, clone, '278:3'), { busy: true }),
          '278:3',
        ),
      })
      work2 = assign(work2, i, bundleNode, stopIfUnassigned)
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          clone,
          alter(itemAt(work2.resources, clone, '280:3'), { busy: false }),
          '280:3',
        ),
      })
      return work2
    },
    '267:1',
  )
}

/**
 * Assigns the instances of a clone or bundle. Active instances first keep their nodes, up to an even share per node. The others
 * are then assigned until clone-max is reached.
 */
export function assignInstances(work: SchedulerState, r: number, all: List<number>): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '288:3'), { counts: new List<number>(work2.hosts.items.map(() => 0)) }),
          '288:3',
        ),
      })
      const maxTotal = cloneMax(work2, r)
      const maxPerNode = cloneNodeMax(work2, r)
      const nodes = size(
        new List<number>(
          indices(work2.hosts).items.filter(
            h => available(itemAt(work2.hosts, h, '292:53')) &&
              itemAt(itemAt(work2.resources, r, '292:72').scores, h, '292:72') !== null
          ),
        ),
      )
      const evenShare: number = nodes > 0 ? Math.max(1, div(maxTotal, nodes, '294:44')) : 1
      let assignedCount: number = 0
      for (const i of all.items) {
        const h2 = preferredCurrentNode(work2, r, i, evenShare)
        matched: {
          if (h2 !== null) {
            if (assignedCount < maxTotal && !itemAt(work2.resources, i, '299:15').assigned) {
              work2 = assignToCurrentNode(work2, r, i, h2, maxPerNode, int(maxTotal - assignedCount, '300:54'))
              if (itemAt(work2.resources, i, '301:10').assigned) {
                assignedCount = int(assignedCount + 1, '301:56')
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
        if (!itemAt(work2.resources, i2, '305:12').assigned) {
          if (assignedCount >= maxTotal) {
            work2 = addScore(work2, i2, null, negate(infinity), 'there are enough instances')
          } else {
            work2 = assignInstance(work2, r, i2, null, maxPerNode)
            if (size(assignedNodesOf(work2, i2)) !== 0) {
              assignedCount = int(assignedCount + 1, '310:62')
            }
          }
        }
      }
      return work2
    },
    '287:1',
  )
}

/**
 * The current node of an instance, if the instance has not failed and the node is available and below its even share.
 */
export function preferredCurrentNode(work: SchedulerState, r: number, i: number, evenShare: number): number | null {
  const h = activeNodeOf(work, i)
  if (h !== null) {
    if (!itemAt(work.resources, i, '318:21').failed &&
      available(itemAt(work.hosts, h, '318:60')) &&
      itemAt(itemAt(work.resources, r, '318:79').counts, h, '318:79') < evenShare) {
      return h
    }
  }
  {
    return null
  }
}

/** Assigns one instance, after banning it from nodes that are unavailable, full, or not allowed for its parent. */
export function assignInstance(
  work: SchedulerState,
  r: number,
  i: number,
  preferred: number | null,
  maxPerNode: number,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      const parent = itemAt(work2.resources, r, '325:16')
      const instance = itemAt(work2.resources, i, '326:18')
      const nodes = work2.hosts
      for (const m of concat(List.of<number>(i), instance.members).items) {
        const scores = itemAt(work2.resources, m, '329:18').scores
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            m,
            alter(itemAt(work2.resources, m, '330:5'), {
              scores: new List<number | null>(
                indices(scores).items.map(
                  h => itemAt(scores, h, '331:10') !== null &&
                    itemAt(instance.scores, h, '332:13') !== null &&
                    (instance.removed ||
                      itemAt(parent.counts, h, '334:31') >= maxPerNode ||
                      (itemAt(parent.scores, h, '334:65') ?? -1) < 0 ||
                      !available(itemAt(nodes, h, '334:109')))
                    ? negate(infinity)
                    : itemAt(scores, h, '337:12')
                ),
              ),
            }),
            '330:5',
          ),
        })
      }
      work2 = assign(work2, i, preferred, preferred === null)
      work2 = given(first(assignedNodesOf(work2, i)), it => it !== null ? countInstance(work2, r, it) : work2)
      return work2
    },
    '324:1',
  )
}

export function countInstance(work: SchedulerState, r: number, h: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      r,
      alter(itemAt(work2.resources, r, '349:3'), {
        counts: replaceAt(
          itemAt(work2.resources, r, '349:3').counts,
          h,
          int(itemAt(itemAt(work2.resources, r, '349:34').counts, h, '349:34') + 1, '349:34'),
          '349:3',
        ),
      }),
      '349:3',
    ),
  })
  return work2
}

/**
 * Tries to keep an instance on its current node `h`. If it is assigned elsewhere, that assignment is undone, the better node is
 * reserved for one of the `remaining` instances (it stays in `counts` until the loop ends), and the attempt is repeated.
 */
export function assignToCurrentNode(
  work: SchedulerState,
  r: number,
  i: number,
  h: number,
  maxPerNode: number,
  remaining: number,
): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      if ((itemAt(itemAt(work2.resources, i, '355:6').scores, h, '355:6') ?? -1) < 0) {
        return work2
      }
      const own = concat(List.of<number>(i), itemAt(work2.resources, i, '356:19').members)
      const scores = new List<List<number | null>>(own.items.map(m => itemAt(work2.resources, m, '357:17').scores))
      const counts = itemAt(work2.resources, r, '358:16').counts
      let reserved: number = 0
      let stayed: boolean = false as boolean
      for (let turn = 0; reserved < remaining && !stayed; turn++) {
        round(turn, 10000, '361:3')
        work2 = assignInstance(work2, r, i, h, maxPerNode)
        const places = assignedNodesOf(work2, i)
        stayed = size(places) !== 0 && itemAt(places, 0, '364:32') === h
        if (!stayed) {
          work2 = unassign(work2, i)
          for (const m2 of indices(own).items) {
            const key = itemAt(own, m2, '367:46')
            work2 = alter(work2, {
              resources: replaceAt(
                work2.resources,
                key,
                alter(itemAt(work2.resources, key, '367:31'), { scores: itemAt(scores, m2, '367:64') }),
                '367:31',
              ),
            })
          }
          reserved = size(places) === 0 ? remaining : int(reserved + 1, '368:55')
        }
      }
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '371:3'), { counts }), '371:3'),
      })
      work2 = stayed ? countInstance(work2, r, h) : work2
      return work2
    },
    '354:1',
  )
}
