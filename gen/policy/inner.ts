// Written by `npm run gen` from spec/policy/inner.mu. Do not edit.

import { alter, drop, emptyMap, given, indices, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, maker, setOf } from '../../src/core/value.ts'
import { order, orderTasks, plain, unloaded } from '../policy/actions.ts'
import { pulled, together } from '../policy/colocations.ts'
import { insideOf } from '../policy/containers.ts'
import { onRing } from '../policy/remotes.ts'
import { cloneIn } from '../policy/replicas.ts'
import { colocated, ordered } from '../policy/resources.ts'
import { type Bond, type End, type Pull, type Replica, type Work_, topOf, unpromoted } from '../policy/state.ts'
import { aroundUnfencing } from '../policy/unfencing.ts'

/**
 * Adds the implicit orderings and colocations that Pacemaker creates for each resource: stop before start, the chain of group
 * members, and the pseudo-actions around clone instances and bundle replicas. This implements "Collective Resources" in
 * Pacemaker Explained, including the `ordered` option.
 */

const file = 'spec/policy/inner.mu'
const { int, itemAt, nested } = partialOps(file)

const Any$ = maker<End>('kind', 'resource', 'key')
const Done$ = maker<End>('kind', 'action')

const Bond$After$Implies$Restarts = setOf<Bond>(['After', 'Implies', 'Restarts'])
const Bond$ImpliedPromoted = setOf<Bond>(['ImpliedPromoted'])
const Bond$Blocks = setOf<Bond>(['Blocks'])
const Bond$SameNode$Cancels = setOf<Bond>(['SameNode', 'Cancels'])
const Bond$Room = setOf<Bond>(['Room'])
const Bond$After = setOf<Bond>(['After'])
const Bond$After$ShowsFirst = setOf<Bond>(['After', 'ShowsFirst'])
const Bond$ShowsFirst = setOf<Bond>(['ShowsFirst'])
const Bond$Implies = setOf<Bond>(['Implies'])
const Bond$ShowsNext = setOf<Bond>(['ShowsNext'])
const Bond$Blocks$Implies$ShowsNext = setOf<Bond>(['Blocks', 'Implies', 'ShowsNext'])
const Bond$Implies$Blocks$ShowsFirst = setOf<Bond>(['Implies', 'Blocks', 'ShowsFirst'])
const Bond$Implies$Blocks = setOf<Bond>(['Implies', 'Blocks'])
const Bond$After$Restarts = setOf<Bond>(['After', 'Restarts'])
const Bond$Implied$Blocks = setOf<Bond>(['Implied', 'Blocks'])
const Bond$Blocks$ShowsFirst = setOf<Bond>(['Blocks', 'ShowsFirst'])
const Bond$Implied = setOf<Bond>(['Implied'])

/** spec/policy/inner.mu:14 */
export function withInner(work: Work_): Work_ {
  let work2: Work_ = work
  for (const r of work2.top.items) {
    work2 = within_(work2, r)
  }
  return work2
}

/**
 * Adds the implicit constraints of a resource and its members. An unmanaged primitive has none.
 * (spec/policy/inner.mu:19)
 */
export function within_(work: Work_, r: number): Work_ {
  return nested(
    () => {
      const it = itemAt(work.resources, r, '19:45').sort
      if (it === 'Primitive') return itemAt(work.resources, r, '20:19').managed ? ofPrimitive(work, r) : work
      if (it === 'Group') return ofGroup(work, r)
      if (it === 'Clone') return ofClone(work, r)
      return ofBundle(work, r)
    },
    '19:1',
  )
}

/**
 * Orders demote, stop, start and promote, and adds the constraints for unfencing, containers and utilization.
 * (spec/policy/inner.mu:27)
 */
export function ofPrimitive(given2: Work_, r: number): Work_ {
  let work: Work_ = orderTasks(given2, r, 'Stop', r, 'Start', Bond$After$Implies$Restarts)
  if (itemAt(work.resources, topOf(work, r), '29:6').promotable ||
    itemAt(work.resources, r, '29:51').role > unpromoted) {
    work = orderTasks(work, r, 'Demote', r, 'Stop', Bond$ImpliedPromoted)
    work = orderTasks(work, r, 'Start', r, 'Promote', Bond$Blocks)
  }
  if (work.options.shutdownLock !== null) {
    work = orderTasks(work, r, 'ClearHistory', r, 'Monitor', Bond$SameNode$Cancels)
  }
  work = aroundUnfencing(work, r)
  if (itemAt(work.resources, r, '37:6').connects !== null || itemAt(work.resources, r, '37:44').device) {
    work = onRing(work, r)
  }
  const c = itemAt(work.resources, r, '38:6').container
  if (c !== null) {
    work = insideOf(work, r, c)
  } else {}
  return work.options.placement === 'ByScore' || size(itemAt(work.resources, r, '39:50').uses) === 0
    ? work
    : makingRoom(work, r)
}

/**
 * For utilization, orders stops before a node's load_stopped pseudo-action, and starts and migrations after it.
 * (spec/policy/inner.mu:43)
 */
export function makingRoom(given2: Work_, r: number): Work_ {
  let work: Work_ = given2
  for (const h of itemAt(given2.resources, r, '45:12').active.items) {
    const made = unloaded(work, h)
    work = order(
      made.work,
      Any$({ kind: 'Any', resource: r, key: plain('Stop') }),
      Done$({ kind: 'Done', action: made.action }),
      Bond$Room,
    )
  }
  for (const h2 of indices(given2.hosts).items) {
    if (itemAt(itemAt(given2.resources, r, '50:8').scores, h2, '50:8') !== null) {
      const made2 = unloaded(work, h2)
      work = order(
        made2.work,
        Done$({ kind: 'Done', action: made2.action }),
        Any$({ kind: 'Any', resource: r, key: plain('Start') }),
        Bond$Room,
      )
      work = order(
        work,
        Done$({ kind: 'Done', action: made2.action }),
        Any$({ kind: 'Any', resource: r, key: plain('MigrateTo') }),
        Bond$Room,
      )
    }
  }
  return work
}

/** Orders a group's pseudo-actions: stop, stopped, start, running. (spec/policy/inner.mu:60) */
export function ends(given2: Work_, r: number): Work_ {
  let work: Work_ = orderTasks(given2, r, 'Stop', r, 'Stopped', Bond$Blocks)
  work = orderTasks(work, r, 'Stopped', r, 'Start', Bond$After)
  return orderTasks(work, r, 'Start', r, 'Running', Bond$Blocks)
}

/** spec/policy/inner.mu:66 */
export function ofGroup(given2: Work_, r: number): Work_ {
  return nested(
    () => {
      let work: Work_ = ends(given2, r)
      const promotable = itemAt(work.resources, topOf(work, r), '68:20').promotable
      let previous: number | null = null as number | null
      let lastActive: number | null = null as number | null
      for (const m of itemAt(work.resources, r, '71:12').members.items) {
        work = withMember(within_(work, m), r, m, previous, promotable)
        if (size(itemAt(work.resources, m, '73:8').active) !== 0) {
          matched: {
            if (previous !== null) {
              if (ordered(work, r) &&
                size(itemAt(work.resources, previous, '74:55').active) === 0 &&
                lastActive !== null) {
                work = orderTasks(work, m, 'Stop', lastActive ?? previous, 'Stop', Bond$After)
                break matched
              }
            }
            {
              break matched
            }
          }
          lastActive = m
        }
        previous = m
      }
      return work
    },
    '66:1',
  )
}

/**
 * Colocates member `m` with the `previous` member, and orders its actions between the pseudo-actions of group `r`.
 * (spec/policy/inner.mu:85)
 */
export function withMember(work: Work_, r: number, m: number, previous: number | null, promotable: boolean): Work_ {
  let work2: Work_ = work
  const isOrdered = ordered(work2, r)
  const leads = isOrdered && previous === null
  const down = leads ? Bond$After$ShowsFirst : Bond$ShowsFirst
  const isDown = leads ? Bond$Implies : Bond$ShowsNext
  const isUp = Bond$Blocks$Implies$ShowsNext
  const loose = Bond$Implies$Blocks$ShowsFirst
  if (previous !== null && colocated(work2, r)) {
    work2 = pulled(work2, withNext(work2, m, previous ?? m))
  }
  if (promotable) {
    work2 = orderTasks(work2, r, 'Demote', m, 'Demote', down)
    work2 = orderTasks(work2, m, 'Demote', r, 'Demoted', isDown)
    work2 = orderTasks(work2, m, 'Promote', r, 'Promoted', isUp)
    work2 = orderTasks(work2, r, 'Promote', m, 'Promote', Bond$ShowsFirst)
  }
  work2 = orderTasks(work2, r, 'Stop', m, 'Stop', down)
  work2 = orderTasks(work2, m, 'Stop', r, 'Stopped', isDown)
  work2 = orderTasks(work2, r, 'Start', m, 'Start', Bond$ShowsFirst)
  work2 = orderTasks(work2, m, 'Start', r, 'Running', isUp)
  if (!isOrdered) {
    work2 = orderTasks(work2, r, 'Start', m, 'Start', loose)
    work2 = promotable ? orderTasks(work2, r, 'Promote', m, 'Promote', loose) : work2
    return work2
  }
  work2 = previous === null ? work2 : behind(work2, previous, m, promotable)
  return work2
}

/** The implicit colocation of a group member with the previous member. (spec/policy/inner.mu:115) */
export function withNext(work: Work_, m: number, before2: number): Pull {
  return alter(together('it stays with its group', m, before2), {
    explicit: false,
    influence: itemAt(work.resources, m, '116:85').critical,
  })
}

/**
 * Orders member `m` after the previous member `b` for start and promote, and before it for stop and demote.
 * (spec/policy/inner.mu:119)
 */
export function behind(given2: Work_, b: number, m: number, promotable: boolean): Work_ {
  let work: Work_ = orderTasks(given2, b, 'Start', m, 'Start', Bond$Implies$Blocks)
  work = orderTasks(work, m, 'Stop', b, 'Stop', Bond$After$Restarts)
  if (size(itemAt(work.resources, m, '122:6').active) !== 0 && size(itemAt(work.resources, b, '122:41').active) === 0) {
    work = orderTasks(work, m, 'Stop', b, 'Start', Bond$Implied$Blocks)
  }
  if (!promotable) {
    return work
  }
  work = orderTasks(work, b, 'Promote', m, 'Promote', Bond$Implies$Blocks)
  return orderTasks(work, m, 'Demote', b, 'Demote', Bond$After)
}

/** Orders a clone's pseudo-actions, and the actions of its instances between them. (spec/policy/inner.mu:131) */
export function ofClone(given2: Work_, r: number): Work_ {
  return nested(
    () => {
      let work: Work_ = orderTasks(given2, r, 'Stopped', r, 'Start', Bond$After)
      work = orderTasks(work, r, 'Start', r, 'Running', Bond$Blocks)
      work = orderTasks(work, r, 'Stop', r, 'Stopped', Bond$Blocks)
      const promotable = itemAt(work.resources, r, '135:20').promotable
      if (promotable) {
        work = orderTasks(work, r, 'Demoted', r, 'Stop', Bond$After)
        work = orderTasks(work, r, 'Running', r, 'Promote', Bond$Blocks)
      }
      const members = itemAt(work.resources, r, '140:17').members
      for (const at2 of indices(members).items) {
        const i = itemAt(members, at2, '142:13')
        work = within_(work, i)
        work = orderTasks(work, r, 'Start', i, 'Start', Bond$Blocks$ShowsFirst)
        work = orderTasks(work, i, 'Start', r, 'Running', Bond$ShowsNext)
        work = orderTasks(work, r, 'Stop', i, 'Stop', Bond$ShowsFirst)
        work = orderTasks(work, i, 'Stop', r, 'Stopped', Bond$ShowsNext)
        if (ordered(work, r)) {
          for (const later of drop(members, int(at2 + 1, '149:34')).items) {
            work = orderTasks(work, i, 'Start', later, 'Start', Bond$After)
            work = orderTasks(work, later, 'Stop', i, 'Stop', Bond$After)
          }
        }
      }
      return promotable ? ofPromotable(work, r) : work
    },
    '131:1',
  )
}

/**
 * Orders the pseudo-actions of a promotable clone or bundle: demotion precedes start, and promotion comes last.
 * (spec/policy/inner.mu:159)
 */
export function turned(given2: Work_, r: number): Work_ {
  let work: Work_ = orderTasks(given2, r, 'Stopped', r, 'Promote', Bond$After)
  work = orderTasks(work, r, 'Demoted', r, 'Start', Bond$After)
  work = orderTasks(work, r, 'Demoted', r, 'Promote', Bond$After)
  work = orderTasks(work, r, 'Running', r, 'Promote', Bond$After)
  return orderTasks(work, r, 'Demote', r, 'Demoted', Bond$After)
}

/** spec/policy/inner.mu:167 */
export function ofBundle(work: Work_, r: number): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      for (const p of itemAt(work2.resources, r, '168:12').replicas.items) {
        work2 = ofReplica(work2, r, p)
      }
      work2 = given(cloneIn(work2, r), it => it !== null ? aroundClone(work2, r, it) : work2)
      return work2
    },
    '167:1',
  )
}

/**
 * Orders a replica's container between the bundle's pseudo-actions, and orders and colocates its IP address with it.
 * (spec/policy/inner.mu:176)
 */
export function ofReplica(given2: Work_, r: number, p: Replica): Work_ {
  return nested(
    () => {
      const container = p.container
      let work: Work_ = orderTasks(within_(given2, container), r, 'Start', container, 'Start', Bond$Blocks$ShowsFirst)
      const i = p.instance
      if (i !== null) {
        work = orderTasks(work, r, 'Stop', i, 'Stop', Bond$ShowsFirst)
      } else {}
      work = orderTasks(work, r, 'Stop', container, 'Stop', Bond$ShowsFirst)
      work = orderTasks(work, container, 'Start', r, 'Running', Bond$ShowsNext)
      work = orderTasks(work, container, 'Stop', r, 'Stopped', Bond$ShowsNext)
      const a = p.address
      if (a !== null) {
        work = orderTasks(within_(work, a), a, 'Start', container, 'Start', Bond$Blocks)
        work = orderTasks(work, container, 'Stop', a, 'Stop', Bond$Implied)
        work = pulled(work, alter(withNext(work, a, container), { influence: true, explicit: true }))
      } else {}
      const c = p.connection
      if (c !== null) return within_(work, c)
      return work
    },
    '176:1',
  )
}

/** Orders the pseudo-actions of a bundle's inner clone between those of the bundle. (spec/policy/inner.mu:195) */
export function aroundClone(given2: Work_, r: number, clone: number): Work_ {
  return nested(
    () => {
      let work: Work_ = orderTasks(given2, r, 'Start', clone, 'Start', Bond$ShowsFirst)
      work = orderTasks(work, clone, 'Running', r, 'Running', Bond$ShowsNext)
      work = orderTasks(work, r, 'Stop', clone, 'Stop', Bond$ShowsFirst)
      work = within_(orderTasks(work, clone, 'Stopped', r, 'Stopped', Bond$ShowsNext), clone)
      if (!itemAt(work.resources, clone, '200:10').promotable) {
        return work
      }
      work = orderTasks(
        orderTasks(turned(work, r), r, 'Stopped', r, 'Start', Bond$After),
        r,
        'Demoted',
        r,
        'Stop',
        Bond$After,
      )
      work = orderTasks(work, r, 'Demote', clone, 'Demote', Bond$ShowsFirst)
      work = orderTasks(work, clone, 'Demoted', r, 'Demoted', Bond$ShowsNext)
      work = orderTasks(work, r, 'Promote', clone, 'Promote', Bond$ShowsFirst)
      return orderTasks(work, clone, 'Promoted', r, 'Promoted', Bond$ShowsNext)
    },
    '195:1',
  )
}

/**
 * Orders the promotions and demotions of instances between the clone's pseudo-actions, and in sequence if the clone is
 * `ordered`. (spec/policy/inner.mu:210)
 */
export function ofPromotable(given2: Work_, r: number): Work_ {
  let work: Work_ = turned(given2, r)
  let previous: number | null = null as number | null
  for (const i of itemAt(work.resources, r, '213:12').members.items) {
    work = orderTasks(work, i, 'Demote', i, 'Promote', Bond$After)
    work = orderTasks(work, r, 'Promote', i, 'Promote', Bond$After)
    work = orderTasks(work, i, 'Promote', r, 'Promoted', Bond$After)
    work = orderTasks(work, r, 'Demote', i, 'Demote', Bond$ShowsFirst)
    work = orderTasks(work, i, 'Demote', r, 'Demoted', Bond$ShowsNext)
    matched: {
      if (previous !== null) {
        if (ordered(work, r)) {
          work = orderTasks(work, previous, 'Promote', i, 'Promote', Bond$After)
          work = orderTasks(work, i, 'Demote', previous, 'Demote', Bond$After)
          break matched
        }
      }
      {
        break matched
      }
    }
    previous = i
  }
  return work
}
