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
import { follow } from '../../policy/assign/apply-colocation.ts'
import { prefer } from '../../policy/assign/node-scores.ts'
import { byInstance } from '../../policy/assign/ranking.ts'
import type { Promotion } from '../../policy/cib.ts'
import { type Spread, followersOf, influences, spread, wishesOf } from '../../policy/constraints/colocations.ts'
import { withoutPromotion } from '../../policy/constraints/tickets.ts'
import { factor, infinity, plus } from '../../policy/scores.ts'
import {
  type Chosen,
  type Work_,
  available,
  current,
  nextOf,
  placeOf,
  promoted,
  roleOf,
  started,
  stopped,
  topOf,
  unknown_,
  unpromoted,
} from '../../policy/state.ts'
import { containerOf } from '../../policy/unpack/remotes.ts'
import { promotions, promotionsPerNode } from '../../policy/unpack/resources.ts'
import { word } from '../../policy/values.ts'

/**
 * Chooses the instances of a promotable clone to promote, from promotion scores and from constraints on the promoted role. This
 * implements "Determining Which Instance is Promoted" in Pacemaker Explained, with promoted-max and promoted-node-max.
 */

const file = 'spec/policy/assign/promotion.mu'
const { int, itemAt, nested, replaceAt, sum } = partialOps(file)

const Chosen$ = maker<Chosen>('resource', 'host', 'score')
const Spread$ = maker<Spread>('upwards', 'active', 'gentle')

/**
 * The promotion score of an instance on a node, summed over members for a group, or None if there is none.
 * (spec/policy/assign/promotion.mu:17)
 */
export function wish(work: Work_, r: number, h: number): number | null {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '18:18')
      if (size(resource.members) !== 0) {
        const all = new List<number | null>(resource.members.items.map(m => wish(work, m, h)))
        return !all.items.some(s => s !== null) ? null : sum(all.items.map(s2 => s2 ?? 0), '21:58')
      }
      const candidates = new List<Promotion>(
        itemAt(work.cib.nodes, speaker(work, r, h), '23:32').promotions.items.filter(p => p.name === resource.name),
      )
      if (size(candidates) === 0 || !counts(work, r, h)) {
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
    '17:1',
  )
}

/**
 * The node whose attributes hold the promotion score. With container-attribute-target=host, that is the container's node.
 * (spec/policy/assign/promotion.mu:31)
 */
export function speaker(work: Work_, r: number, h: number): number {
  const resource = itemAt(work.resources, r, '32:18')
  if (word(resource.meta, 'container-attribute-target', '') !== 'host') {
    return h
  }
  const c = containerOf(work, h)
  if (c !== null) return (resource.assigned ? itemAt(work.resources, c, '35:43').place : current(work, c)) ?? h
  return h
}

/**
 * Whether a promotion score on a node applies to `r`. It must be allowed there, and be active or probed there or not yet probed
 * anywhere. For an anonymous clone, another instance's probe suffices if no instance is active on the node.
 * (spec/policy/assign/promotion.mu:42)
 */
export function counts(work: Work_, r: number, h: number): boolean {
  const resource = itemAt(work.resources, r, '43:18')
  if ((itemAt(resource.scores, h, '44:6') ?? -1) < 0) {
    return false
  }
  const alike = new List<number>(
    siblings(work, topOf(work, r)).items.filter(s => itemAt(work.resources, s, '45:64').name === resource.name),
  )
  const active = first(
    new List<number>(alike.items.filter(s2 => includes(itemAt(work.resources, s2, '46:51').active, h))),
  )
  if (!resource.unique) {
    if (active === r) {
      return true
    }
    if (active === null && alike.items.some(s3 => has(itemAt(work.resources, s3, '49:51').probed, h))) {
      return true
    }
  }
  if (size(resource.active) === 0 && size(resource.probed) === 0) {
    return true
  }
  return has(resource.probed, h) || includes(resource.active, h)
}

/** The primitives within a resource. (spec/policy/assign/promotion.mu:56) */
export function siblings(work: Work_, r: number): List<number> {
  return nested(
    () => {
      if (size(itemAt(work.resources, r, '57:6').members) === 0) {
        return List.of<number>(r)
      }
      let all: List<number> = List.of<number>()
      for (const m of itemAt(work.resources, r, '59:12').members.items) {
        all = concat(all, siblings(work, m))
      }
      return all
    },
    '56:1',
  )
}

/**
 * Before assignment, adds positive promotion scores to the instances' node scores, and raises their priorities to match.
 * (spec/policy/assign/promotion.mu:64)
 */
export function withWishes(work: Work_, clone: number): Work_ {
  let work2: Work_ = work
  const nodes = new List<number>(
    indices(work2.hosts).items.filter(
      h => available(itemAt(work2.hosts, h, '68:21')) &&
        (size(itemAt(work2.cib.nodes, h, '68:41').promotions) !== 0 ||
          itemAt(work2.hosts, h, '68:79').reach === 'Guest')
    ),
  )
  for (const i of itemAt(work2.resources, clone, '70:12').members.items) {
    for (const h2 of nodes.items) {
      const s: number = itemAt(itemAt(work2.resources, i, '72:18').scores, h2, '72:18') !== null
        ? wish(work2, i, h2) ?? 0
        : 0
      if (s > 0) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            i,
            alter(itemAt(work2.resources, i, '73:18'), {
              scores: replaceAt(
                itemAt(work2.resources, i, '73:18').scores,
                h2,
                plus(itemAt(itemAt(work2.resources, i, '73:59').scores, h2, '73:59') ?? 0, s),
                '73:18',
              ),
            }),
            '73:18',
          ),
        })
      }
      if (s > itemAt(work2.resources, i, '74:14').priority) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            i,
            alter(itemAt(work2.resources, i, '74:43'), { priority: s }),
            '74:43',
          ),
        })
      }
    }
  }
  return work2
}

/**
 * After assignment, ranks the instances and promotes the best eligible ones, up to promoted-max.
 * (spec/policy/assign/promotion.mu:80)
 */
export function withRoles(work: Work_, clone: number): Work_ {
  let work2: Work_ = work
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      clone,
      alter(itemAt(work2.resources, clone, '81:3'), { counts: new List<number>(work2.hosts.items.map(() => 0)) }),
      '81:3',
    ),
  })
  for (const i of itemAt(work2.resources, clone, '82:12').members.items) {
    work2 = withPriority(work2, clone, i)
  }
  work2 = ranked(work2, clone)
  let count: number = 0
  for (const i2 of itemAt(work2.resources, clone, '85:12').members.items) {
    const resource = itemAt(work2.resources, i2, '86:20')
    const assignedNode = placeOf(work2, i2)
    work2 = alter(work2, {
      chosen: append(work2.chosen, Chosen$({ resource: i2, host: assignedNode, score: resource.promotion })),
    })
    const eligible = resource.promotion >= 0 &&
      (count < promotions(work2, clone) || !itemAt(work2.resources, clone, '89:88').managed)
    const frozen = resource.role < promoted && !work2.options.quorate && work2.options.policy === 'Freeze'
    const h = assignedNode ?? 0
    if (eligible && promotable(work2, clone, i2) && !frozen) {
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          clone,
          alter(itemAt(work2.resources, clone, '93:7'), {
            counts: replaceAt(
              itemAt(work2.resources, clone, '93:7').counts,
              h,
              int(itemAt(itemAt(work2.resources, clone, '93:42').counts, h, '93:42') + 1, '93:42'),
              '93:7',
            ),
          }),
          '93:7',
        ),
      })
      work2 = promote(work2, i2)
      count = int(count + 1, '95:16')
    } else {
      work2 = leave(work2, i2)
    }
  }
  return work2
}

/**
 * Whether an instance may be promoted on its assigned node. An unmanaged one only keeps a promoted role that it already has.
 * (spec/policy/assign/promotion.mu:103)
 */
export function promotable(work: Work_, clone: number, r: number): boolean {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '104:18')
      const membersMayPromote = resource.members.items.every(m => promotable(work, clone, m))
      return membersMayPromote &&
        given(
          placeOf(work, r),
          it =>
            it === null
              ? false
              : !resource.managed
                  ? roleOf(work, r) === promoted
                  : resource.priority >= 0 &&
                      available(itemAt(work.hosts, it, '113:27')) &&
                      comes(work, it) &&
                      itemAt(itemAt(work.resources, clone, '115:17').scores, it, '115:17') !== null &&
                      itemAt(itemAt(work.resources, clone, '116:17').counts, it, '116:17') <
                        promotionsPerNode(work, clone),
        )
    },
    '103:1',
  )
}

/** False for a guest node whose container is not assigned to any node. (spec/policy/assign/promotion.mu:121) */
export function comes(work: Work_, h: number): boolean {
  const c = containerOf(work, h)
  if (c !== null) return itemAt(work.resources, c, '122:14').place !== null
  return true
}

/** Sets the next role to Promoted, unless it is already decided. (spec/policy/assign/promotion.mu:127) */
export function promote(work: Work_, r: number): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      if (itemAt(work2.resources, r, '128:6').next === unknown_) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '128:42'), { next: promoted }),
            '128:42',
          ),
        })
      }
      for (const m of itemAt(work2.resources, r, '129:12').members.items) {
        work2 = promote(work2, m)
      }
      return work2
    },
    '127:1',
  )
}

/**
 * Sets the next role of an instance that is not promoted: Unpromoted, or Stopped if it has no node.
 * (spec/policy/assign/promotion.mu:133)
 */
export function leave(work: Work_, r: number): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '134:3'), {
            next: placeOf(work2, r) === null && noPlace(work2, r) ? stopped : unpromoted,
          }),
          '134:3',
        ),
      })
      for (const m of itemAt(work2.resources, r, '135:12').members.items) {
        work2 = leave(work2, m)
      }
      return work2
    },
    '133:1',
  )
}

/** spec/policy/assign/promotion.mu:138 */
export function noPlace(work: Work_, r: number): boolean {
  return nested(
    () => {
      return size(itemAt(work.resources, r, '139:6').members) === 0
        ? itemAt(work.resources, r, '139:43').place === null
        : itemAt(work.resources, r, '140:20').members.items.every(m => noPlace(work, m))
    },
    '138:1',
  )
}

/** Changes a current role of Started to Unpromoted. (spec/policy/assign/promotion.mu:143) */
export function asUnpromoted(work: Work_, r: number): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      if (itemAt(work2.resources, r, '144:6').role === started) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '144:42'), { role: unpromoted }),
            '144:42',
          ),
        })
      }
      for (const m of itemAt(work2.resources, r, '145:12').members.items) {
        work2 = asUnpromoted(work2, m)
      }
      return work2
    },
    '143:1',
  )
}

/**
 * Computes an instance's promotion priority: its promotion score (-1 if none), adjusted by locations for the promoted role and
 * by its colocations. (spec/policy/assign/promotion.mu:150)
 */
export function withPriority(given2: Work_, clone: number, i: number): Work_ {
  let work: Work_ = roleOf(given2, i) === started ? asUnpromoted(given2, i) : given2
  const assignedNode = placeOf(work, i)
  if (assignedNode === null) {
    return work
  }
  const h = assignedNode ?? 0
  const next = nextOf(work, i)
  if (next === unknown_ || next === started) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        i,
        alter(itemAt(work.resources, i, '156:43'), { priority: wish(work, i, h) ?? -1 }),
        '156:43',
      ),
    })
  }
  if (next === unpromoted || next === stopped) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        i,
        alter(itemAt(work.resources, i, '157:46'), { priority: negate(infinity) }),
        '157:46',
      ),
    })
  }
  for (const l of itemAt(
    work.resources,
    itemAt(work.resources, clone, '158:27').bundle ?? clone,
    '158:12',
  ).locations.items) {
    if (l.role === promoted) {
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          i,
          alter(itemAt(work.resources, i, '160:7'), {
            priority: plus(itemAt(work.resources, i, '160:42').priority, itemAt(l.scores, h, '160:70') ?? 0),
          }),
          '160:7',
        ),
      })
    }
  }
  for (const c of wishesOf(work, i).items) {
    work = follow(work, i, itemAt(work.colocations, c, '164:29').primary, itemAt(work.colocations, c, '164:58')).work
  }
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      i,
      alter(itemAt(work.resources, i, '166:3'), {
        promotion: next === promoted ? infinity : itemAt(work.resources, i, '166:73').priority,
      }),
      '166:3',
    ),
  })
  return work
}

/**
 * Sorts the instances for promotion. Their priorities are added to the clone's node scores, the preferences of resources
 * colocated with the promoted role are added too, and the results are read back as the final priorities.
 * (spec/policy/assign/promotion.mu:172)
 */
export function ranked(work: Work_, clone: number): Work_ {
  let work2: Work_ = work
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      clone,
      alter(itemAt(work2.resources, clone, '173:3'), { cast: true }),
      '173:3',
    ),
  })
  for (const i of itemAt(work2.resources, clone, '174:12').members.items) {
    const h = placeOf(work2, i)
    matched: {
      if (h !== null) {
        if (itemAt(work2.resources, i, '175:40').promotion >= 0) {
          work2 = alter(work2, {
            resources: replaceAt(
              work2.resources,
              clone,
              alter(itemAt(work2.resources, clone, '176:7'), {
                scores: replaceAt(
                  itemAt(work2.resources, clone, '176:7').scores,
                  h,
                  plus(
                    itemAt(work2.resources, i, '176:52').promotion,
                    itemAt(itemAt(work2.resources, clone, '176:81').scores, h, '176:81') ?? 0,
                  ),
                  '176:7',
                ),
              }),
              '176:7',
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
  for (const i2 of followersOf(work2, clone).items) {
    const c = itemAt(work2.colocations, i2, '180:13')
    if (c.primaryRole === promoted && influences(work2, c, c.primary)) {
      const mode = Spread$({ upwards: false, active: true, gentle: true })
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          clone,
          alter(itemAt(work2.resources, clone, '183:7'), {
            scores: spread(
              work2,
              c.dependent,
              itemAt(work2.resources, clone, '186:9').scores,
              c,
              factor(c.score),
              mode,
              setOf<number>([clone]),
            ),
          }),
          '183:7',
        ),
      })
    }
  }
  if (withoutPromotion(work2, clone)) {
    work2 = prefer(work2, clone, null, negate(infinity), 'no ticket to promote it')
  }
  for (const i3 of itemAt(work2.resources, clone, '197:12').members.items) {
    work2 = settled(work2, clone, i3)
  }
  const order = byInstance(work2, itemAt(work2.resources, clone, '198:32').members)
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      clone,
      alter(itemAt(work2.resources, clone, '199:3'), {
        members: new List<number>(
          sortBy(
            order.items,
            i4 => [negate(itemAt(work2.resources, i4, '199:58').promotion), negate(roleOf(work2, i4))],
          ),
        ),
      }),
      '199:3',
    ),
  })
  return work2
}

/**
 * Reads an instance's final promotion priority from the clone's score on its node. A negative priority is kept.
 * (spec/policy/assign/promotion.mu:203)
 */
export function settled(work: Work_, clone: number, i: number): Work_ {
  let work2: Work_ = work
  const resource = itemAt(work2.resources, i, '204:18')
  if (!resource.managed && resource.next === promoted) {
    work2 = alter(work2, {
      resources: replaceAt(
        work2.resources,
        i,
        alter(itemAt(work2.resources, i, '206:5'), { promotion: infinity }),
        '206:5',
      ),
    })
    return work2
  }
  const h = placeOf(work2, i)
  if (h === null) {
    work2 = alter(work2, {
      resources: replaceAt(
        work2.resources,
        i,
        alter(itemAt(work2.resources, i, '210:13'), { promotion: negate(infinity) }),
        '210:13',
      ),
    })
  } else {
    if (resource.promotion >= 0) {
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          i,
          alter(itemAt(work2.resources, i, '213:9'), {
            promotion: itemAt(itemAt(work2.resources, clone, '213:40').scores, h, '213:40') ?? 0,
          }),
          '213:9',
        ),
      })
    }
  }
  return work2
}
