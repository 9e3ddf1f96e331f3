// Written by `npm run gen` from spec/policy/constraints/implicit.mu. Do not edit.

import { alter, drop, emptyMap, given, indices, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, setOf } from '../../../src/core/value.ts'
import { addOrdering, ensureLoadStopped, orderTasks, taskKey } from '../../policy/actions/actions.ts'
import { orderAroundUnfencing } from '../../policy/actions/unfencing.ts'
import { addColocation, mandatoryColocation } from '../../policy/constraints/colocations.ts'
import { addContainerConstraints } from '../../policy/constraints/containers.ts'
import {
  type OrderingEnd,
  type OrderingFlag,
  type Replica,
  type ResolvedColocation,
  type SchedulerState,
  topOf,
  unpromoted,
} from '../../policy/state.ts'
import { banFromRemoteNodes } from '../../policy/unpack/remotes.ts'
import { cloneIn } from '../../policy/unpack/replicas.ts'
import { colocated, ordered } from '../../policy/unpack/resources.ts'

/**
 * Adds the implicit orderings and colocations that Pacemaker creates for each resource: stop before start, the chain of group
 * members, and the pseudo-actions around clone instances and bundle replicas. This implements "Collective Resources" in
 * Pacemaker Explained, including the `ordered` option.
 */

const file = 'spec/policy/constraints/implicit.mu'
const { int, itemAt, nested } = partialOps(file)

const ByKey$ = maker<OrderingEnd>('kind', 'resource', 'key')
const OneAction$ = maker<OrderingEnd>('kind', 'action')

const Bond$After$Implies$Restarts = setOf<OrderingFlag>(['After', 'Implies', 'Restarts'])
const Bond$ImpliedPromoted = setOf<OrderingFlag>(['ImpliedPromoted'])
const Bond$Blocks = setOf<OrderingFlag>(['Blocks'])
const Bond$SameNode$Cancels = setOf<OrderingFlag>(['SameNode', 'Cancels'])
const Bond$Room = setOf<OrderingFlag>(['Room'])
const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$After$ShowsFirst = setOf<OrderingFlag>(['After', 'ShowsFirst'])
const Bond$ShowsFirst = setOf<OrderingFlag>(['ShowsFirst'])
const Bond$Implies = setOf<OrderingFlag>(['Implies'])
const Bond$ShowsNext = setOf<OrderingFlag>(['ShowsNext'])
const Bond$Blocks$Implies$ShowsNext = setOf<OrderingFlag>(['Blocks', 'Implies', 'ShowsNext'])
const Bond$Implies$Blocks$ShowsFirst = setOf<OrderingFlag>(['Implies', 'Blocks', 'ShowsFirst'])
const Bond$Implies$Blocks = setOf<OrderingFlag>(['Implies', 'Blocks'])
const Bond$After$Restarts = setOf<OrderingFlag>(['After', 'Restarts'])
const Bond$Implied$Blocks = setOf<OrderingFlag>(['Implied', 'Blocks'])
const Bond$Blocks$ShowsFirst = setOf<OrderingFlag>(['Blocks', 'ShowsFirst'])
const Bond$Implied = setOf<OrderingFlag>(['Implied'])

export function addImplicitConstraints(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  for (const r of work2.top.items) {
    work2 = constrainResource(work2, r)
  }
  return work2
}

/** Adds the implicit constraints of a resource and its members. An unmanaged primitive has none. */
export function constrainResource(work: SchedulerState, r: number): SchedulerState {
  return nested(
    () => {
      const it = itemAt(work.resources, r, '19:76').sort
      if (it === 'Primitive') return itemAt(work.resources, r, '20:19').managed ? constrainPrimitive(work, r) : work
      if (it === 'Group') return constrainGroup(work, r)
      if (it === 'Clone') return constrainClone(work, r)
      return constrainBundle(work, r)
    },
    '19:1',
  )
}

/** Orders demote, stop, start and promote, and adds the constraints for unfencing, containers and utilization. */
export function constrainPrimitive(work: SchedulerState, r: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = orderTasks(work2, r, 'Stop', r, 'Start', Bond$After$Implies$Restarts)
  if (itemAt(work2.resources, topOf(work2, r), '29:6').promotable ||
    itemAt(work2.resources, r, '29:51').role > unpromoted) {
    work2 = orderTasks(work2, r, 'Demote', r, 'Stop', Bond$ImpliedPromoted)
    work2 = orderTasks(work2, r, 'Start', r, 'Promote', Bond$Blocks)
  }
  if (work2.options.shutdownLock !== null) {
    work2 = orderTasks(work2, r, 'ClearHistory', r, 'Monitor', Bond$SameNode$Cancels)
  }
  work2 = orderAroundUnfencing(work2, r)
  if (itemAt(work2.resources, r, '37:6').connects !== null || itemAt(work2.resources, r, '37:46').device) {
    work2 = banFromRemoteNodes(work2, r)
  }
  const c = itemAt(work2.resources, r, '40:6').container
  if (c !== null) {
    work2 = addContainerConstraints(work2, r, c)
  } else {}
  work2 = work2.options.placement === 'ByScore' || size(itemAt(work2.resources, r, '42:45').uses) === 0
    ? work2
    : orderForUtilization(work2, r)
  return work2
}

/** For utilization, orders stops before a node's load_stopped pseudo-action, and starts and migrations after it. */
export function orderForUtilization(given2: SchedulerState, r: number): SchedulerState {
  let work: SchedulerState = given2
  for (const h of itemAt(given2.resources, r, '49:12').active.items) {
    const made = ensureLoadStopped(work, h)
    work = addOrdering(
      made.work,
      ByKey$({ kind: 'Any', resource: r, key: taskKey('Stop') }),
      OneAction$({ kind: 'Done', action: made.action }),
      Bond$Room,
    )
  }
  for (const h2 of indices(given2.hosts).items) {
    if (itemAt(itemAt(given2.resources, r, '54:8').scores, h2, '54:8') !== null) {
      const made2 = ensureLoadStopped(work, h2)
      work = addOrdering(
        made2.work,
        OneAction$({ kind: 'Done', action: made2.action }),
        ByKey$({ kind: 'Any', resource: r, key: taskKey('Start') }),
        Bond$Room,
      )
      work = addOrdering(
        work,
        OneAction$({ kind: 'Done', action: made2.action }),
        ByKey$({ kind: 'Any', resource: r, key: taskKey('MigrateTo') }),
        Bond$Room,
      )
    }
  }
  return work
}

/** Orders a group's pseudo-actions: stop, stopped, start, running. */
export function orderGroupActions(work: SchedulerState, r: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = orderTasks(work2, r, 'Stop', r, 'Stopped', Bond$Blocks)
  work2 = orderTasks(work2, r, 'Stopped', r, 'Start', Bond$After)
  work2 = orderTasks(work2, r, 'Start', r, 'Running', Bond$Blocks)
  return work2
}

/**
 * Constrains a group and its members. Active members of an ordered group stop in reverse order, even across an inactive member.
 */
export function constrainGroup(work: SchedulerState, r: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = orderGroupActions(work2, r)
      const promotable = itemAt(work2.resources, topOf(work2, r), '73:20').promotable
      let previous: number | null = null as number | null
      let lastActive: number | null = null as number | null
      for (const m of itemAt(work2.resources, r, '76:12').members.items) {
        work2 = constrainMember(constrainResource(work2, m), r, m, previous, promotable)
        if (size(itemAt(work2.resources, m, '78:8').active) !== 0) {
          matched: {
            if (previous !== null) {
              const b = previous
              if (ordered(work2, r) && size(itemAt(work2.resources, b, '79:55').active) === 0 && lastActive !== null) {
                work2 = orderTasks(work2, m, 'Stop', lastActive ?? b, 'Stop', Bond$After)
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
      return work2
    },
    '71:1',
  )
}

/**
 * Colocates member `m` with the `previous` member, and orders its actions between the pseudo-actions of group `r`.
 */
export function constrainMember(
  work: SchedulerState,
  r: number,
  m: number,
  previous: number | null,
  promotable: boolean,
): SchedulerState {
  let work2: SchedulerState = work
  const isOrdered = ordered(work2, r)
  const isFirstOfOrdered = isOrdered && previous === null
  const stopFlags = isFirstOfOrdered ? Bond$After$ShowsFirst : Bond$ShowsFirst
  const stoppedFlags = isFirstOfOrdered ? Bond$Implies : Bond$ShowsNext
  const startedFlags = Bond$Blocks$Implies$ShowsNext
  const unorderedFlags = Bond$Implies$Blocks$ShowsFirst
  if (previous !== null && colocated(work2, r)) {
    work2 = addColocation(work2, memberColocation(work2, m, previous ?? m))
  }
  if (promotable) {
    work2 = orderTasks(work2, r, 'Demote', m, 'Demote', stopFlags)
    work2 = orderTasks(work2, m, 'Demote', r, 'Demoted', stoppedFlags)
    work2 = orderTasks(work2, m, 'Promote', r, 'Promoted', startedFlags)
    work2 = orderTasks(work2, r, 'Promote', m, 'Promote', Bond$ShowsFirst)
  }
  work2 = orderTasks(work2, r, 'Stop', m, 'Stop', stopFlags)
  work2 = orderTasks(work2, m, 'Stop', r, 'Stopped', stoppedFlags)
  work2 = orderTasks(work2, r, 'Start', m, 'Start', Bond$ShowsFirst)
  work2 = orderTasks(work2, m, 'Start', r, 'Running', startedFlags)
  if (!isOrdered) {
    work2 = orderTasks(work2, r, 'Start', m, 'Start', unorderedFlags)
    work2 = promotable ? orderTasks(work2, r, 'Promote', m, 'Promote', unorderedFlags) : work2
    return work2
  }
  work2 = previous === null ? work2 : orderAfterPrevious(work2, previous, m, promotable)
  return work2
}

/** The implicit colocation of a group member with the previous member. */
export function memberColocation(work: SchedulerState, m: number, before2: number): ResolvedColocation {
  return alter(mandatoryColocation('it stays with its group', m, before2), {
    explicit: false,
    influence: itemAt(work.resources, m, '126:40').critical,
  })
}

/** Orders member `m` after the previous member `b` for start and promote, and before it for stop and demote. */
export function orderAfterPrevious(work: SchedulerState, b: number, m: number, promotable: boolean): SchedulerState {
  let work2: SchedulerState = work
  work2 = orderTasks(work2, b, 'Start', m, 'Start', Bond$Implies$Blocks)
  work2 = orderTasks(work2, m, 'Stop', b, 'Stop', Bond$After$Restarts)
  if (size(itemAt(work2.resources, m, '132:6').active) !== 0 &&
    size(itemAt(work2.resources, b, '132:41').active) === 0) {
    work2 = orderTasks(work2, m, 'Stop', b, 'Start', Bond$Implied$Blocks)
  }
  if (!promotable) {
    return work2
  }
  work2 = orderTasks(work2, b, 'Promote', m, 'Promote', Bond$Implies$Blocks)
  work2 = orderTasks(work2, m, 'Demote', b, 'Demote', Bond$After)
  return work2
}

/** Orders a clone's pseudo-actions, and the actions of its instances between them. */
export function constrainClone(work: SchedulerState, r: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = orderTasks(work2, r, 'Stopped', r, 'Start', Bond$After)
      work2 = orderTasks(work2, r, 'Start', r, 'Running', Bond$Blocks)
      work2 = orderTasks(work2, r, 'Stop', r, 'Stopped', Bond$Blocks)
      const promotable = itemAt(work2.resources, r, '145:20').promotable
      if (promotable) {
        work2 = orderTasks(work2, r, 'Demoted', r, 'Stop', Bond$After)
        work2 = orderTasks(work2, r, 'Running', r, 'Promote', Bond$Blocks)
      }
      const members = itemAt(work2.resources, r, '150:17').members
      for (const at2 of indices(members).items) {
        const i = itemAt(members, at2, '152:13')
        work2 = constrainResource(work2, i)
        work2 = orderTasks(work2, r, 'Start', i, 'Start', Bond$Blocks$ShowsFirst)
        work2 = orderTasks(work2, i, 'Start', r, 'Running', Bond$ShowsNext)
        work2 = orderTasks(work2, r, 'Stop', i, 'Stop', Bond$ShowsFirst)
        work2 = orderTasks(work2, i, 'Stop', r, 'Stopped', Bond$ShowsNext)
        if (ordered(work2, r)) {
          for (const later of drop(members, int(at2 + 1, '159:34')).items) {
            work2 = orderTasks(work2, i, 'Start', later, 'Start', Bond$After)
            work2 = orderTasks(work2, later, 'Stop', i, 'Stop', Bond$After)
          }
        }
      }
      work2 = promotable ? constrainPromotable(work2, r) : work2
      return work2
    },
    '141:1',
  )
}

/** Orders the pseudo-actions of a promotable clone or bundle: demotion precedes start, and promotion comes last. */
export function orderRoleChanges(work: SchedulerState, r: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = orderTasks(work2, r, 'Stopped', r, 'Promote', Bond$After)
  work2 = orderTasks(work2, r, 'Demoted', r, 'Start', Bond$After)
  work2 = orderTasks(work2, r, 'Demoted', r, 'Promote', Bond$After)
  work2 = orderTasks(work2, r, 'Running', r, 'Promote', Bond$After)
  work2 = orderTasks(work2, r, 'Demote', r, 'Demoted', Bond$After)
  return work2
}

export function constrainBundle(work: SchedulerState, r: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      for (const p of itemAt(work2.resources, r, '178:12').replicas.items) {
        work2 = constrainReplica(work2, r, p)
      }
      work2 = given(cloneIn(work2, r), it => it !== null ? orderInnerClone(work2, r, it) : work2)
      return work2
    },
    '177:1',
  )
}

/**
 * Orders a replica's container between the bundle's pseudo-actions, and orders and colocates its IP address with it.
 */
export function constrainReplica(given2: SchedulerState, r: number, p: Replica): SchedulerState {
  return nested(
    () => {
      const container = p.container
      let work: SchedulerState = orderTasks(
        constrainResource(given2, container),
        r,
        'Start',
        container,
        'Start',
        Bond$Blocks$ShowsFirst,
      )
      const i = p.instance
      if (i !== null) {
        work = orderTasks(work, r, 'Stop', i, 'Stop', Bond$ShowsFirst)
      } else {}
      work = orderTasks(work, r, 'Stop', container, 'Stop', Bond$ShowsFirst)
      work = orderTasks(work, container, 'Start', r, 'Running', Bond$ShowsNext)
      work = orderTasks(work, container, 'Stop', r, 'Stopped', Bond$ShowsNext)
      const a = p.address
      if (a !== null) {
        work = orderTasks(constrainResource(work, a), a, 'Start', container, 'Start', Bond$Blocks)
        work = orderTasks(work, container, 'Stop', a, 'Stop', Bond$Implied)
        work = addColocation(work, alter(memberColocation(work, a, container), { influence: true, explicit: true }))
      } else {}
      const c = p.connection
      if (c !== null) return constrainResource(work, c)
      return work
    },
    '186:1',
  )
}

/** Orders the pseudo-actions of a bundle's inner clone between those of the bundle. */
export function orderInnerClone(work: SchedulerState, r: number, clone: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = orderTasks(work2, r, 'Start', clone, 'Start', Bond$ShowsFirst)
      work2 = orderTasks(work2, clone, 'Running', r, 'Running', Bond$ShowsNext)
      work2 = orderTasks(work2, r, 'Stop', clone, 'Stop', Bond$ShowsFirst)
      work2 = constrainResource(orderTasks(work2, clone, 'Stopped', r, 'Stopped', Bond$ShowsNext), clone)
      if (!itemAt(work2.resources, clone, '217:10').promotable) {
        return work2
      }
      work2 = orderTasks(
        orderTasks(orderRoleChanges(work2, r), r, 'Stopped', r, 'Start', Bond$After),
        r,
        'Demoted',
        r,
        'Stop',
        Bond$After,
      )
      work2 = orderTasks(work2, r, 'Demote', clone, 'Demote', Bond$ShowsFirst)
      work2 = orderTasks(work2, clone, 'Demoted', r, 'Demoted', Bond$ShowsNext)
      work2 = orderTasks(work2, r, 'Promote', clone, 'Promote', Bond$ShowsFirst)
      work2 = orderTasks(work2, clone, 'Promoted', r, 'Promoted', Bond$ShowsNext)
      return work2
    },
    '212:1',
  )
}

/**
 * Orders the promotions and demotions of instances between the clone's pseudo-actions, and in sequence if the clone is
 * `ordered`.
 */
export function constrainPromotable(work: SchedulerState, r: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = orderRoleChanges(work2, r)
  let previous: number | null = null as number | null
  for (const i of itemAt(work2.resources, r, '237:12').members.items) {
    work2 = orderTasks(work2, i, 'Demote', i, 'Promote', Bond$After)
    work2 = orderTasks(work2, r, 'Promote', i, 'Promote', Bond$After)
    work2 = orderTasks(work2, i, 'Promote', r, 'Promoted', Bond$After)
    work2 = orderTasks(work2, r, 'Demote', i, 'Demote', Bond$ShowsFirst)
    work2 = orderTasks(work2, i, 'Demote', r, 'Demoted', Bond$ShowsNext)
    matched: {
      if (previous !== null) {
        const b = previous
        if (ordered(work2, r)) {
          work2 = orderTasks(work2, b, 'Promote', i, 'Promote', Bond$After)
          work2 = orderTasks(work2, i, 'Demote', b, 'Demote', Bond$After)
          break matched
        }
      }
      {
        break matched
      }
    }
    previous = i
  }
  return work2
}
