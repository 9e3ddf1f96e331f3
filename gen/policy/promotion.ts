// Written by `npm run gen` from spec/policy/promotion.mu. Do not edit.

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
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, maker, setOf } from '../../src/core/value.ts'
import type { Promotion } from '../policy/cib.ts'
import { type Spread, followersOf, influences, spread, wishesOf } from '../policy/colocations.ts'
import { prefer } from '../policy/preferences.ts'
import { byInstance } from '../policy/ranking.ts'
import { containerOf } from '../policy/remotes.ts'
import { promotions, promotionsPerNode } from '../policy/resources.ts'
import { factor, infinity, plus } from '../policy/scores.ts'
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
} from '../policy/state.ts'
import { withoutPromotion } from '../policy/tickets.ts'
import { follow } from '../policy/together.ts'
import { word } from '../policy/values.ts'

/**
 * Chooses the instances of a promotable clone to promote, from promotion scores and from constraints on the promoted role. This
 * implements "Determining Which Instance is Promoted" in Pacemaker Explained, with promoted-max and promoted-node-max.
 */

const file = 'spec/policy/promotion.mu'
const { int, itemAt, nested, replaceAt, sum } = partialOps(file)

const Chosen$ = maker<Chosen>('resource', 'host', 'score')
const Spread$ = maker<Spread>('upwards', 'active', 'gentle')

/**
 * The promotion score of an instance on a node, summed over members for a group, or None if there is none.
 * (spec/policy/promotion.mu:17)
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
 * (spec/policy/promotion.mu:31)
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
 * (spec/policy/promotion.mu:42)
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

/** The primitives within a resource. (spec/policy/promotion.mu:56) */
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
 * (spec/policy/promotion.mu:64)
 */
export function withWishes(given2: Work_, clone: number): Work_ {
  let work: Work_ = given2
  const nodes = new List<number>(
    indices(work.hosts).items.filter(
      h => available(itemAt(work.hosts, h, '69:21')) &&
        (size(itemAt(work.cib.nodes, h, '69:41').promotions) !== 0 || itemAt(work.hosts, h, '69:79').reach === 'Guest')
    ),
  )
  for (const i of itemAt(work.resources, clone, '71:12').members.items) {
    for (const h2 of nodes.items) {
      const s: number = itemAt(itemAt(work.resources, i, '73:18').scores, h2, '73:18') !== null
        ? wish(work, i, h2) ?? 0
        : 0
      if (s > 0) {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            i,
            alter(itemAt(work.resources, i, '74:18'), {
              scores: replaceAt(
                itemAt(work.resources, i, '74:18').scores,
                h2,
                plus(itemAt(itemAt(work.resources, i, '74:59').scores, h2, '74:59') ?? 0, s),
                '74:18',
              ),
            }),
            '74:18',
          ),
        })
      }
      if (s > itemAt(work.resources, i, '75:14').priority) {
        work = alter(work, {
          resources: replaceAt(work.resources, i, alter(itemAt(work.resources, i, '75:43'), { priority: s }), '75:43'),
        })
      }
    }
  }
  return work
}

/**
 * After assignment, ranks the instances and promotes the best eligible ones, up to promoted-max.
 * (spec/policy/promotion.mu:82)
 */
export function withRoles(given2: Work_, clone: number): Work_ {
  let work: Work_ = given2
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      clone,
      alter(itemAt(work.resources, clone, '84:3'), { counts: new List<number>(work.hosts.items.map(() => 0)) }),
      '84:3',
    ),
  })
  for (const i of itemAt(work.resources, clone, '85:12').members.items) {
    work = withPriority(work, clone, i)
  }
  work = ranked(work, clone)
  let count: number = 0
  for (const i2 of itemAt(work.resources, clone, '88:12').members.items) {
    const resource = itemAt(work.resources, i2, '89:20')
    const place = placeOf(work, i2)
    work = alter(work, {
      chosen: append(work.chosen, Chosen$({ resource: i2, host: place, score: resource.promotion })),
    })
    const eligible = resource.promotion >= 0 &&
      (count < promotions(work, clone) || !itemAt(work.resources, clone, '92:88').managed)
    const frozen = resource.role < promoted && !work.options.quorate && work.options.policy === 'Freeze'
    const h = place ?? 0
    if (eligible && promotable(work, clone, i2) && !frozen) {
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          clone,
          alter(itemAt(work.resources, clone, '96:7'), {
            counts: replaceAt(
              itemAt(work.resources, clone, '96:7').counts,
              h,
              int(itemAt(itemAt(work.resources, clone, '96:42').counts, h, '96:42') + 1, '96:42'),
              '96:7',
            ),
          }),
          '96:7',
        ),
      })
      work = promote(work, i2)
      count = int(count + 1, '98:16')
    } else {
      work = leave(work, i2)
    }
  }
  return work
}

/**
 * Whether an instance may be promoted on its assigned node. An unmanaged one only keeps a promoted role that it already has.
 * (spec/policy/promotion.mu:107)
 */
export function promotable(work: Work_, clone: number, r: number): boolean {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '108:18')
      const fine = resource.members.items.every(m => promotable(work, clone, m))
      return fine &&
        given(
          placeOf(work, r),
          it =>
            it === null
              ? false
              : !resource.managed
                  ? roleOf(work, r) === promoted
                  : resource.priority >= 0 &&
                      available(itemAt(work.hosts, it, '117:27')) &&
                      comes(work, it) &&
                      itemAt(itemAt(work.resources, clone, '119:17').scores, it, '119:17') !== null &&
                      itemAt(itemAt(work.resources, clone, '120:17').counts, it, '120:17') <
                        promotionsPerNode(work, clone),
        )
    },
    '107:1',
  )
}

/** False for a guest node whose container is not assigned to any node. (spec/policy/promotion.mu:125) */
export function comes(work: Work_, h: number): boolean {
  const c = containerOf(work, h)
  if (c !== null) return itemAt(work.resources, c, '126:14').place !== null
  return true
}

/** Sets the next role to Promoted, unless it is already decided. (spec/policy/promotion.mu:131) */
export function promote(given2: Work_, r: number): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      if (itemAt(work.resources, r, '133:6').next === unknown_) {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '133:42'), { next: promoted }),
            '133:42',
          ),
        })
      }
      for (const m of itemAt(work.resources, r, '134:12').members.items) {
        work = promote(work, m)
      }
      return work
    },
    '131:1',
  )
}

/**
 * Sets the next role of an instance that is not promoted: Unpromoted, or Stopped if it has no node.
 * (spec/policy/promotion.mu:139)
 */
export function leave(given2: Work_, r: number): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          r,
          alter(itemAt(work.resources, r, '141:3'), {
            next: placeOf(work, r) === null && noPlace(work, r) ? stopped : unpromoted,
          }),
          '141:3',
        ),
      })
      for (const m of itemAt(work.resources, r, '142:12').members.items) {
        work = leave(work, m)
      }
      return work
    },
    '139:1',
  )
}

/** spec/policy/promotion.mu:146 */
export function noPlace(work: Work_, r: number): boolean {
  return nested(
    () => {
      return size(itemAt(work.resources, r, '147:6').members) === 0
        ? itemAt(work.resources, r, '147:43').place === null
        : itemAt(work.resources, r, '148:20').members.items.every(m => noPlace(work, m))
    },
    '146:1',
  )
}

/** Changes a current role of Started to Unpromoted. (spec/policy/promotion.mu:151) */
export function asUnpromoted(given2: Work_, r: number): Work_ {
  return nested(
    () => {
      let work: Work_ = given2
      if (itemAt(work.resources, r, '153:6').role === started) {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '153:42'), { role: unpromoted }),
            '153:42',
          ),
        })
      }
      for (const m of itemAt(work.resources, r, '154:12').members.items) {
        work = asUnpromoted(work, m)
      }
      return work
    },
    '151:1',
  )
}

/**
 * Computes an instance's promotion priority: its promotion score (-1 if none), adjusted by locations for the promoted role and
 * by its colocations. (spec/policy/promotion.mu:160)
 */
export function withPriority(given2: Work_, clone: number, i: number): Work_ {
  let work: Work_ = roleOf(given2, i) === started ? asUnpromoted(given2, i) : given2
  const place = placeOf(work, i)
  if (place === null) {
    return work
  }
  const h = place ?? 0
  const next = nextOf(work, i)
  if (next === unknown_ || next === started) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        i,
        alter(itemAt(work.resources, i, '166:43'), { priority: wish(work, i, h) ?? -1 }),
        '166:43',
      ),
    })
  }
  if (next === unpromoted || next === stopped) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        i,
        alter(itemAt(work.resources, i, '167:46'), { priority: negate(infinity) }),
        '167:46',
      ),
    })
  }
  for (const l of itemAt(
    work.resources,
    itemAt(work.resources, clone, '168:27').bundle ?? clone,
    '168:12',
  ).locations.items) {
    if (l.role === promoted) {
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          i,
          alter(itemAt(work.resources, i, '170:7'), {
            priority: plus(itemAt(work.resources, i, '170:42').priority, itemAt(l.scores, h, '170:70') ?? 0),
          }),
          '170:7',
        ),
      })
    }
  }
  for (const c of wishesOf(work, i).items) {
    work = follow(work, i, itemAt(work.colocations, c, '174:29').primary, itemAt(work.colocations, c, '174:58')).work
  }
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      i,
      alter(itemAt(work.resources, i, '176:3'), {
        promotion: next === promoted ? infinity : itemAt(work.resources, i, '176:73').priority,
      }),
      '176:3',
    ),
  })
  return work
}

/**
 * Sorts the instances for promotion. Their priorities are added to the clone's node scores, the preferences of resources
 * colocated with the promoted role are added too, and the results are read back as the final priorities.
 * (spec/policy/promotion.mu:182)
 */
export function ranked(given2: Work_, clone: number): Work_ {
  let work: Work_ = given2
  work = alter(work, {
    resources: replaceAt(work.resources, clone, alter(itemAt(work.resources, clone, '184:3'), { cast: true }), '184:3'),
  })
  for (const i of itemAt(work.resources, clone, '185:12').members.items) {
    const h = placeOf(work, i)
    matched: {
      if (h !== null) {
        if (itemAt(work.resources, i, '187:21').promotion >= 0) {
          work = alter(work, {
            resources: replaceAt(
              work.resources,
              clone,
              alter(itemAt(work.resources, clone, '187:57'), {
                scores: replaceAt(
                  itemAt(work.resources, clone, '187:57').scores,
                  h,
                  plus(
                    itemAt(work.resources, i, '188:14').promotion,
                    itemAt(itemAt(work.resources, clone, '188:43').scores, h, '188:43') ?? 0,
                  ),
                  '187:57',
                ),
              }),
              '187:57',
            ),
          })
          break matched
        }
      }
      {
        // it is not promoted anyway
        break matched
      }
    }
  }
  for (const i2 of followersOf(work, clone).items) {
    const c = itemAt(work.colocations, i2, '194:13')
    if (c.primaryRole === promoted && influences(work, c, c.primary)) {
      const mode = Spread$({ upwards: false, active: true, gentle: true })
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          clone,
          alter(itemAt(work.resources, clone, '197:7'), {
            scores: spread(
              work,
              c.dependent,
              itemAt(work.resources, clone, '200:9').scores,
              c,
              factor(c.score),
              mode,
              setOf<number>([clone]),
            ),
          }),
          '197:7',
        ),
      })
    }
  }
  if (withoutPromotion(work, clone)) {
    work = prefer(work, clone, null, negate(infinity), 'no ticket to promote it')
  }
  for (const i3 of itemAt(work.resources, clone, '211:12').members.items) {
    work = settled(work, clone, i3)
  }
  const order = byInstance(work, itemAt(work.resources, clone, '212:32').members)
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      clone,
      alter(itemAt(work.resources, clone, '213:3'), {
        members: new List<number>(
          sortBy(order.items, i4 => [negate(itemAt(work.resources, i4, '213:58').promotion), negate(roleOf(work, i4))]),
        ),
      }),
      '213:3',
    ),
  })
  return work
}

/**
 * Reads an instance's final promotion priority from the clone's score on its node. A negative priority is kept.
 * (spec/policy/promotion.mu:218)
 */
export function settled(given2: Work_, clone: number, i: number): Work_ {
  let work: Work_ = given2
  const resource = itemAt(work.resources, i, '220:18')
  if (!resource.managed && resource.next === promoted) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        i,
        alter(itemAt(work.resources, i, '222:5'), { promotion: infinity }),
        '222:5',
      ),
    })
    return work
  }
  const h = placeOf(work, i)
  if (h === null) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        i,
        alter(itemAt(work.resources, i, '226:13'), { promotion: negate(infinity) }),
        '226:13',
      ),
    })
  } else {
    if (resource.promotion >= 0) {
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          i,
          alter(itemAt(work.resources, i, '229:9'), {
            promotion: itemAt(itemAt(work.resources, clone, '229:40').scores, h, '229:40') ?? 0,
          }),
          '229:9',
        ),
      })
    }
  }
  return work
}
