// Written by `npm run gen` from spec/policy/assign/promotion.mu. Do not edit.

import {
  alter,
  append,
  concat,
  emptySet,
  first,
  given,
  has,
  includes,
  indices,
  negate,
  size,
  sortBy,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, setOf } from '../../../src/core/value.ts'
import { applyColocation } from '../../policy/assign/apply-colocation.ts'
import { addScore } from '../../policy/assign/node-scores.ts'
import { sortedInstances } from '../../policy/assign/ranking.ts'
import type { Promotion } from '../../policy/cib.ts'
import {
  type PropagationMode,
  influences,
  propagatedScores,
  thisWithColocations,
  withThisColocations,
} from '../../policy/constraints/colocations.ts'
import { ticketForbidsPromotion } from '../../policy/constraints/tickets.ts'
import { infinity, plus, weightOf } from '../../policy/scores.ts'
import {
  type PromotionChoice,
  type SchedulerState,
  activeNodeOf,
  assignedNodeOf,
  available,
  nextRoleOf,
  promoted,
  roleOf,
  started,
  stopped,
  topOf,
  unknown_,
  unpromoted,
} from '../../policy/state.ts'
import { containerOf } from '../../policy/unpack/remotes.ts'
import { promotedMax, promotedNodeMax } from '../../policy/unpack/resources.ts'
import { textValue } from '../../policy/values.ts'

/**
 * Chooses the instances of a promotable clone to promote, from promotion scores and from constraints on the promoted role. This
 * implements "Determining Which Instance is Promoted" in Pacemaker Explained, with promoted-max and promoted-node-max.
 */

const file = 'spec/policy/assign/promotion.mu'
const { int, itemAt, nested, replaceAt, sum } = partialOps(file)

const PromotionChoice$ = maker<PromotionChoice>('resource', 'host', 'score')
const PropagationMode$ = maker<PropagationMode>('upwards', 'active', 'gentle')

/** The promotion score of an instance on a node, summed over members for a group, or None if there is none. */
export function promotionScore(work: SchedulerState, r: number, h: number): number | null {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '19:18')
      if (size(resource.members) !== 0) {
        const all = new List<number | null>(resource.members.items.map(m => promotionScore(work, m, h)))
        return !all.items.some(s => s !== null) ? null : sum(all.items.map(s2 => s2 ?? 0), '22:58')
      }
      const candidates = new List<Promotion>(
        itemAt(work.cib.nodes, attributeNode(work, r, h), '24:32').promotions.items.filter(
          p => p.name === resource.name
        ),
      )
      if (size(candidates) === 0 || !promotionScoreApplies(work, r, h)) {
        return null
      }
      const historyNumber: number | null = (resource.renamed ? resource.alias : resource.number) as number | null
      const own = first(
        new List<number>(candidates.items.filter(p2 => p2.number === historyNumber).map(p2 => p2.score)),
      )
      return own !== null || resource.unique
        ? own
        : first(new List<number>(candidates.items.filter(p3 => p3.number === null).map(p3 => p3.score)))
    },
    '18:1',
  )
}

/**
 * The node whose attributes hold the promotion score. With container-attribute-target=host, that is the container's node.
 */
export function attributeNode(work: SchedulerState, r: number, h: number): number {
  const resource = itemAt(work.resources, r, '34:18')
  if (textValue(resource.meta, 'container-attribute-target', '') !== 'host') {
    return h
  }
  const c = containerOf(work, h)
  if (c !== null) return (resource.assigned ? itemAt(work.resources, c, '37:43').place : activeNodeOf(work, c)) ?? h
  return h
}

/**
 * Whether a promotion score on a node applies to `r`. It must be allowed there, and be active or probed there or not yet probed
 * anywhere. For an anonymous clone, another instance's probe suffices if no instance is active on the node.
 */
export function promotionScoreApplies(work: SchedulerState, r: number, h: number): boolean {
  const resource = itemAt(work.resources, r, '45:18')
  if ((itemAt(resource.scores, h, '46:6') ?? -1) < 0) {
    return false
  }
  const alike = new List<number>(
    primitivesIn(work, topOf(work, r)).items.filter(s => itemAt(work.resources, s, '47:68').name === resource.name),
  )
  const active = first(
    new List<number>(alike.items.filter(s2 => includes(itemAt(work.resources, s2, '48:51').active, h))),
  )
  if (!resource.unique) {
    if (active === r) {
      return true
    }
    if (active === null && alike.items.some(s3 => has(itemAt(work.resources, s3, '51:51').probed, h))) {
      return true
    }
  }
  if (size(resource.active) === 0 && size(resource.probed) === 0) {
    return true
  }
  return has(resource.probed, h) || includes(resource.active, h)
}

/** The primitives within a resource. */
export function primitivesIn(work: SchedulerState, r: number): List<number> {
  return nested(
    () => {
      if (size(itemAt(work.resources, r, '59:6').members) === 0) {
        return List.of<number>(r)
      }
      let all: List<number> = List.of<number>()
      for (const m of itemAt(work.resources, r, '61:12').members.items) {
        all = concat(all, primitivesIn(work, m))
      }
      return all
    },
    '58:1',
  )
}

/**
 * Before assignment, adds positive promotion scores to the instances' node scores, and raises their priorities to match.
 */
export function addPromotionScores(work: SchedulerState, clone: number): SchedulerState {
  let work2: SchedulerState = work
  const nodes = new List<number>(
    indices(work2.hosts).items.filter(
      h => available(itemAt(work2.hosts, h, '70:21')) &&
        (size(itemAt(work2.cib.nodes, h, '70:41').promotions) !== 0 ||
          itemAt(work2.hosts, h, '70:79').reach === 'Guest')
    ),
  )
  for (const i of itemAt(work2.resources, clone, '72:12').members.items) {
    for (const h2 of nodes.items) {
      const s: number = itemAt(itemAt(work2.resources, i, '74:18').scores, h2, '74:18') !== null
        ? promotionScore(work2, i, h2) ?? 0
        : 0
      if (s > 0) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            i,
            alter(itemAt(work2.resources, i, '75:18'), {
              scores: replaceAt(
                itemAt(work2.resources, i, '75:18').scores,
                h2,
                plus(itemAt(itemAt(work2.resources, i, '75:59').scores, h2, '75:59') ?? 0, s),
                '75:18',
              ),
            }),
            '75:18',
          ),
        })
      }
      if (s > itemAt(work2.resources, i, '76:14').priority) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            i,
            alter(itemAt(work2.resources, i, '76:43'), { priority: s }),
            '76:43',
          ),
        })
      }
    }
  }
  return work2
}

/** After assignment, ranks the instances and promotes the best eligible ones, up to promoted-max. */
export function chooseRoles(work: SchedulerState, clone: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      clone,
      alter(itemAt(work2.resources, clone, '83:3'), { counts: new List<number>(work2.hosts.items.map(() => 0)) }),
      '83:3',
    ),
  })
  for (const i of itemAt(work2.resources, clone, '84:12').members.items) {
    work2 = setPromotionPriority(work2, clone, i)
  }
  work2 = sortForPromotion(work2, clone)
  let count: number = 0
  for (const i2 of itemAt(work2.resources, clone, '87:12').members.items) {
    const resource = itemAt(work2.resources, i2, '88:20')
    const assignedNode = assignedNodeOf(work2, i2)
    work2 = alter(work2, {
      chosen: append(work2.chosen, PromotionChoice$({ resource: i2, host: assignedNode, score: resource.promotion })),
    })
    const eligible = resource.promotion >= 0 &&
      (count < promotedMax(work2, clone) || !itemAt(work2.resources, clone, '95:84').managed)
    const frozen = resource.role < promoted && !work2.options.quorate && work2.options.policy === 'Freeze'
    const h = assignedNode ?? 0
    if (eligible && mayPromote(work2, clone, i2) && !frozen) {
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          clone,
          alter(itemAt(work2.resources, clone, '99:7'), {
            counts: replaceAt(
              itemAt(work2.resources, clone, '99:7').counts,
              h,
              int(itemAt(itemAt(work2.resources, clone, '99:42').counts, h, '99:42') + 1, '99:42'),
              '99:7',
            ),
          }),
          '99:7',
        ),
      })
      work2 = setNextPromoted(work2, i2)
      count = int(count + 1, '101:16')
    } else {
      work2 = setNextUnpromoted(work2, i2)
    }
  }
  return work2
}

/**
 * Whether an instance may be promoted on its assigned node. An unmanaged one only keeps a promoted role that it already has.
 */
export function mayPromote(work: SchedulerState, clone: number, r: number): boolean {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '110:18')
      const membersMayPromote = resource.members.items.every(m => mayPromote(work, clone, m))
      return membersMayPromote &&
        given(
          assignedNodeOf(work, r),
          it =>
            it === null
              ? false
              : !resource.managed
                  ? roleOf(work, r) === promoted
                  : resource.priority >= 0 &&
                      available(itemAt(work.hosts, it, '119:27')) &&
                      guestWillRun(work, it) &&
                      itemAt(itemAt(work.resources, clone, '121:17').scores, it, '121:17') !== null &&
                      itemAt(itemAt(work.resources, clone, '122:17').counts, it, '122:17') <
                        promotedNodeMax(work, clone),
        )
    },
    '109:1',
  )
}

/** False for a guest node whose container is not assigned to any node. */
export function guestWillRun(work: SchedulerState, h: number): boolean {
  const c = containerOf(work, h)
  if (c !== null) return itemAt(work.resources, c, '128:14').place !== null
  return true
}

/** Sets the next role to Promoted, unless it is already decided. */
export function setNextPromoted(work: SchedulerState, r: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      if (itemAt(work2.resources, r, '134:6').next === unknown_) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '134:46'), { next: promoted }),
            '134:46',
          ),
        })
      }
      for (const m of itemAt(work2.resources, r, '135:12').members.items) {
        work2 = setNextPromoted(work2, m)
      }
      return work2
    },
    '133:1',
  )
}

/** Sets the next role of an instance that is not promoted: Unpromoted, or Stopped if it has no node. */
export function setNextUnpromoted(work: SchedulerState, r: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '140:3'), {
            next: assignedNodeOf(work2, r) === null && hasNoNode(work2, r) ? stopped : unpromoted,
          }),
          '140:3',
        ),
      })
      for (const m of itemAt(work2.resources, r, '141:12').members.items) {
        work2 = setNextUnpromoted(work2, m)
      }
      return work2
    },
    '139:1',
  )
}

export function hasNoNode(work: SchedulerState, r: number): boolean {
  return nested(
    () => {
      return size(itemAt(work.resources, r, '145:6').members) === 0
        ? itemAt(work.resources, r, '145:43').place === null
        : itemAt(work.resources, r, '146:20').members.items.every(m => hasNoNode(work, m))
    },
    '144:1',
  )
}

/** Changes a current role of Started to Unpromoted. */
export function markUnpromoted(work: SchedulerState, r: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      if (itemAt(work2.resources, r, '150:6').role === started) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '150:42'), { role: unpromoted }),
            '150:42',
          ),
        })
      }
      for (const m of itemAt(work2.resources, r, '151:12').members.items) {
        work2 = markUnpromoted(work2, m)
      }
      return work2
    },
    '149:1',
  )
}

/**
 * Computes an instance's promotion priority: its promotion score (-1 if none), adjusted by locations for the promoted role and
 * by its colocations.
 */
export function setPromotionPriority(given2: SchedulerState, clone: number, i: number): SchedulerState {
  let work: SchedulerState = roleOf(given2, i) === started ? markUnpromoted(given2, i) : given2
  const assignedNode = assignedNodeOf(work, i)
  if (assignedNode === null) {
    return work
  }
  const h = assignedNode ?? 0
  const next = nextRoleOf(work, i)
  if (next === unknown_ || next === started) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        i,
        alter(itemAt(work.resources, i, '163:5'), { priority: promotionScore(work, i, h) ?? -1 }),
        '163:5',
      ),
    })
  }
  if (next === unpromoted || next === stopped) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        i,
        alter(itemAt(work.resources, i, '165:46'), { priority: negate(infinity) }),
        '165:46',
      ),
    })
  }
  for (const l of itemAt(
    work.resources,
    itemAt(work.resources, clone, '166:27').bundle ?? clone,
    '166:12',
  ).locations.items) {
    if (l.role === promoted) {
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          i,
          alter(itemAt(work.resources, i, '168:7'), {
            priority: plus(itemAt(work.resources, i, '168:42').priority, itemAt(l.scores, h, '168:70') ?? 0),
          }),
          '168:7',
        ),
      })
    }
  }
  for (const c of thisWithColocations(work, i).items) {
    work = applyColocation(
      work,
      i,
      itemAt(work.colocations, c, '174:40').primary,
      itemAt(work.colocations, c, '174:69'),
    ).work
  }
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      i,
      alter(itemAt(work.resources, i, '175:3'), {
        promotion: next === promoted ? infinity : itemAt(work.resources, i, '175:81').priority,
      }),
      '175:3',
    ),
  })
  return work
}

/**
 * Sorts the instances for promotion. Their priorities are added to the clone's node scores, the preferences of resources
 * colocated with the promoted role are added too, and the results are read back as the final priorities.
 */
export function sortForPromotion(work: SchedulerState, clone: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      clone,
      alter(itemAt(work2.resources, clone, '182:3'), { cast: true }),
      '182:3',
    ),
  })
  for (const i of itemAt(work2.resources, clone, '183:12').members.items) {
    const h = assignedNodeOf(work2, i)
    matched: {
      if (h !== null) {
        if (itemAt(work2.resources, i, '184:47').promotion >= 0) {
          work2 = alter(work2, {
            resources: replaceAt(
              work2.resources,
              clone,
              alter(itemAt(work2.resources, clone, '185:7'), {
                scores: replaceAt(
                  itemAt(work2.resources, clone, '185:7').scores,
                  h,
                  plus(
                    itemAt(work2.resources, i, '186:14').promotion,
                    itemAt(itemAt(work2.resources, clone, '186:51').scores, h, '186:51') ?? 0,
                  ),
                  '185:7',
                ),
              }),
              '185:7',
            ),
          })
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  for (const i2 of withThisColocations(work2, clone).items) {
    const c = itemAt(work2.colocations, i2, '191:13')
    if (c.primaryRole === promoted && influences(work2, c, c.primary)) {
      const mode = PropagationMode$({ upwards: false, active: true, gentle: true })
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          clone,
          alter(itemAt(work2.resources, clone, '194:7'), {
            scores: propagatedScores(
              work2,
              c.dependent,
              itemAt(work2.resources, clone, '197:9').scores,
              c,
              weightOf(c.score),
              mode,
              setOf<number>([clone]),
            ),
          }),
          '194:7',
        ),
      })
    }
  }
  if (ticketForbidsPromotion(work2, clone)) {
    work2 = addScore(work2, clone, null, negate(infinity), 'no ticket to promote it')
  }
  for (const i3 of itemAt(work2.resources, clone, '208:12').members.items) {
    work2 = setFinalPriority(work2, clone, i3)
  }
  const order = sortedInstances(work2, itemAt(work2.resources, clone, '209:37').members)
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      clone,
      alter(itemAt(work2.resources, clone, '210:3'), {
        members: new List<number>(
          sortBy(
            order.items,
            i4 => [negate(itemAt(work2.resources, i4, '210:58').promotion), negate(roleOf(work2, i4))],
          ),
        ),
      }),
      '210:3',
    ),
  })
  return work2
}

/** Reads an instance's final promotion priority from the clone's score on its node. A negative priority is kept. */
export function setFinalPriority(work: SchedulerState, clone: number, i: number): SchedulerState {
  let work2: SchedulerState = work
  const resource = itemAt(work2.resources, i, '215:18')
  if (!resource.managed && resource.next === promoted) {
    work2 = alter(work2, {
      resources: replaceAt(
        work2.resources,
        i,
        alter(itemAt(work2.resources, i, '217:5'), { promotion: infinity }),
        '217:5',
      ),
    })
    return work2
  }
  const h = assignedNodeOf(work2, i)
  if (h === null) {
    work2 = alter(work2, {
      resources: replaceAt(
        work2.resources,
        i,
        alter(itemAt(work2.resources, i, '221:13'), { promotion: negate(infinity) }),
        '221:13',
      ),
    })
  } else {
    if (resource.promotion >= 0) {
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          i,
          alter(itemAt(work2.resources, i, '224:9'), {
            promotion: itemAt(itemAt(work2.resources, clone, '224:48').scores, h, '224:48') ?? 0,
          }),
          '224:9',
        ),
      })
    }
  }
  return work2
}
