// Written by `npm run gen` from spec/policy/actions/primitives.mu. Do not edit.

import { alter, concat, given, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, maker, setOf } from '../../../src/core/value.ts'
import { ensureAction, findActions, orderTasks, setReason, taskKey } from '../../policy/actions/actions.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import { scheduleMonitors } from '../../policy/actions/recurring.ts'
import { orderAfterUnfencing, orderBeforeUnfencing } from '../../policy/actions/unfencing.ts'
import {
  type OrderingFlag,
  type SchedulerState,
  activeNodeOf,
  promoted,
  started,
  stopped,
  unknown_,
  unpromoted,
} from '../../policy/state.ts'
import { type Value, textValue } from '../../policy/values.ts'

/**
 * Schedules the actions that take a primitive from its current node and role to its assigned node and next role: demote, stop,
 * start, promote, or a live migration. This implements allow-migrate, and the values stop_start and stop_unexpected of
 * multiple-active.
 *
 * Roles compare as `unknown` < `stopped` < `started` < `unpromoted` < `promoted`. A resource's `migration` is a partial migration:
 * migrate_to has succeeded, and migrate_from has not finished. The last argument of `ensureAction` is `optional`.
 */

const file = 'spec/policy/actions/primitives.mu'
const { itemAt, replaceAt, unmatched } = partialOps(file)

const NoNode$ = maker<Cause>('kind')
const MultiplyActive$ = maker<Cause>('kind')

const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$After$Migrates = setOf<OrderingFlag>(['After', 'Migrates'])
const Bond$After$Migrates$Else = setOf<OrderingFlag>(['After', 'Migrates', 'Else'])

/**
 * Schedules all actions of a primitive: stops for dangling migrations, a restart, role changes, monitors and a migration.
 */
export function schedulePrimitive(work: SchedulerState, r: number): SchedulerState {
  let work2: SchedulerState = work
  if (itemAt(work2.resources, r, '16:6').next === unknown_) {
    work2 = alter(work2, {
      resources: replaceAt(
        work2.resources,
        r,
        alter(itemAt(work2.resources, r, '17:5'), {
          next: itemAt(work2.resources, r, '17:38').place === null ? stopped : started,
        }),
        '17:5',
      ),
    })
  }
  const currentNode = activeNodeOf(work2, r)
  for (const h of itemAt(work2.resources, r, '20:12').dangling.items) {
    const made = ensureAction(work2, r, taskKey('Stop'), h, false)
    work2 = made.work
    const key = made.action
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, key, alter(itemAt(work2.actions, key, '23:5'), { aborts: true }), '23:5'),
    })
  }
  const resource = itemAt(work2.resources, r, '25:18')
  const moves = currentNode !== null &&
    resource.place !== null &&
    currentNode !== resource.place &&
    resource.next >= started
  let migrates: boolean = moves && mayMigrate(work2, r, currentNode ?? 0)
  const clean = new List<number>(
    resource.active.items.filter(
      h2 => itemAt(work2.hosts, h2, '32:49').online && !itemAt(work2.hosts, h2, '32:78').unclean
    ),
  )
  const multiplyActive: boolean = (resource.needs === 'Fencing'
    ? size(resource.active) > 1
    : size(clean) > 1) as boolean
  let restarts: boolean = moves
  const spared: number | null = (multiplyActive &&
    resource.migration === null &&
    resource.next > stopped &&
    textValue(resource.meta, 'multiple-active', '') === 'stop_unexpected'
    ? resource.place
    : null) as number | null
  const m = resource.migration
  matched: {
    if (m !== null) {
      if (migrates && size(resource.active) === 2 && currentNode === m.source && resource.place === m.target) {
        // the partial migration continues
        break matched
      }
    }
    if (m !== null) {
      restarts = true as boolean
      migrates = false as boolean
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '51:7'), { migration: null }),
          '51:7',
        ),
      })
      break matched
    }
    if (m === null) {
      if (multiplyActive && textValue(resource.meta, 'multiple-active', '') !== 'block') {
        restarts = restarts || restartsIfMultiplyActive(resource.meta)
      }
      break matched
    }
    unmatched('43:3')
  }
  if (resource.starting) {
    const made2 = ensureAction(work2, r, taskKey('Start'), resource.place, true)
    work2 = made2.work
    const key2 = made2.action
    work2 = alter(work2, {
      actions: replaceAt(work2.actions, key2, alter(itemAt(work2.actions, key2, '62:5'), { shown: true }), '62:5'),
    })
  }
  if (!moves) {
    if (resource.failed) {
      restarts = restarts || resource.stops
    } else if (resource.blocked) {
      restarts = true as boolean
    } else if (resource.role > started && currentNode !== null && resource.place !== null) {
      const made3 = ensureAction(work2, r, taskKey('Start'), resource.place, true)
      work2 = made3.work
      restarts = restarts || !itemAt(work2.actions, made3.action, '72:35').optional
    }
  }
  const promotesAgain = !moves && resource.failed && !resource.stops && resource.next === promoted
  work2 = scheduleRestart(work2, r, restarts, promotesAgain, spared)
  work2 = scheduleRoleChange(work2, r)
  work2 = scheduleMonitors(work2, r)
  work2 = migrates ? scheduleMigration(work2, r, currentNode ?? 0) : work2
  return work2
}

/** Whether multiple-active asks for a restart. */
export function restartsIfMultiplyActive(meta: SortedMap<string, Value>): boolean {
  const policy = textValue(meta, 'multiple-active', 'stop_start')
  return policy === 'stop_start' || policy === 'stop_unexpected'
}

export function mayMigrate(work: SchedulerState, r: number, from2: number): boolean {
  const resource = itemAt(work.resources, r, '90:18')
  return resource.migratable &&
    resource.managed &&
    !resource.failed &&
    !resource.starting &&
    !itemAt(work.hosts, from2, '96:15').unclean &&
    given(resource.place, it => it !== null ? !itemAt(work.hosts, it, '98:24').unclean : false)
}

/**
 * Schedules a restart: down to Stopped and, unless the next role is lower or the resource is blocked, back to the current role. Its
 * actions are optional unless `required`, so that orderings can require them later. With `promotes`, the promotion is required even
 * if the rest is optional. Nothing is demoted or stopped on the node `spared`, and a start or promotion there is a pseudo-action.
 */
export function scheduleRestart(
  work: SchedulerState,
  r: number,
  required: boolean,
  promotes: boolean,
  spared: number | null,
): SchedulerState {
  let work2: SchedulerState = work
  const resource = itemAt(work2.resources, r, '107:18')
  if (resource.role === promoted) {
    work2 = scheduleDemote(work2, r, !required, spared)
  }
  if (resource.role > stopped) {
    work2 = scheduleStop(work2, r, !required, spared)
  }
  if (resource.role > resource.next || resource.role <= stopped || resource.blocked) {
    return work2
  }
  work2 = scheduleStart(work2, r, !required)
  if (resource.role === promoted && itemAt(work2.resources, r, '113:36').next === promoted) {
    work2 = schedulePromote(work2, r, !(required || promotes))
  }
  if (spared !== null) {
    for (const a of concat(
      findActions(work2, r, taskKey('Start'), spared),
      findActions(work2, r, taskKey('Promote'), spared),
    ).items) {
      work2 = alter(work2, {
        actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '118:58'), { pseudo: true }), '118:58'),
      })
    }
  }
  return work2
}

/** Schedules the required actions that lead from the current role to the next. */
export function scheduleRoleChange(given2: SchedulerState, r: number): SchedulerState {
  const resource = itemAt(given2.resources, r, '124:18')
  const from2 = Math.max(stopped, resource.role)
  const next = resource.next
  if (from2 === next) {
    return given2
  }
  if (from2 === stopped) {
    const up = scheduleStart(given2, r, false)
    return itemAt(up.resources, r, '130:15').next === promoted ? schedulePromote(up, r, false) : up
  }
  if (from2 === promoted) {
    const down = scheduleDemote(given2, r, false, null)
    return next === unpromoted ? down : scheduleStopThenStart(down, r, next)
  }
  if (next === promoted) {
    return schedulePromote(given2, r, false)
  }
  return from2 === started && next === unpromoted ? given2 : scheduleStopThenStart(given2, r, next)
}

/** Schedules a stop, followed by a start if the next role is Started. */
export function scheduleStopThenStart(given2: SchedulerState, r: number, next: number): SchedulerState {
  const down = scheduleStop(given2, r, false, null)
  return next === started ? scheduleStart(down, r, false) : down
}

/** Schedules a stop on every active node, except `spared` and the target of a partial migration that continues. */
export function scheduleStop(
  work: SchedulerState,
  r: number,
  optional: boolean,
  spared: number | null,
): SchedulerState {
  let work2: SchedulerState = work
  const resource = itemAt(work2.resources, r, '148:18')
  for (const h of resource.active.items) {
    const arrives: boolean = given(
      resource.migration,
      it => it !== null ? it.target === h && resource.place === h : false,
    )
    if (!arrives && h !== spared) {
      const made = ensureAction(work2, r, taskKey('Stop'), h, optional && resource.migration === null)
      work2 = resource.place === null
        ? setReason(made, NoNode$({ kind: 'NoNode' }))
        : spared !== null ? setReason(made, MultiplyActive$({ kind: 'MultiplyActive' })) : made.work
      if (!resource.managed) {
        const key = made.action
        work2 = alter(work2, {
          actions: replaceAt(
            work2.actions,
            key,
            alter(itemAt(work2.actions, key, '160:33'), { runnable: false }),
            '160:33',
          ),
        })
      }
      work2 = orderBeforeUnfencing(work2, r, made.action, h)
    }
  }
  return work2
}

/** Schedules a start on the assigned node. An unrunnable start is not made required. */
export function scheduleStart(given2: SchedulerState, r: number, optional: boolean): SchedulerState {
  const made = ensureAction(given2, r, taskKey('Start'), itemAt(given2.resources, r, '168:53').place, true)
  let work: SchedulerState = orderAfterUnfencing(made.work, r, made.action, 'Implies')
  if (itemAt(work.actions, made.action, '170:6').runnable && !optional) {
    const key = made.action
    work = alter(work, {
      actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '171:5'), { optional: false }), '171:5'),
    })
  }
  return work
}

export function scheduleDemote(
  work: SchedulerState,
  r: number,
  optional: boolean,
  spared: number | null,
): SchedulerState {
  let work2: SchedulerState = work
  for (const h of itemAt(work2.resources, r, '177:12').active.items) {
    if (h !== spared) {
      work2 = ensureAction(work2, r, taskKey('Demote'), h, optional).work
    }
  }
  return work2
}

/**
 * Schedules a promotion, unless the start on that node is unrunnable; existing promotions then become unrunnable too.
 */
export function schedulePromote(given2: SchedulerState, r: number, optional: boolean): SchedulerState {
  const assignedNode = itemAt(given2.resources, r, '184:22').place
  const starts = assignedNode === null ? List.of<number>() : findActions(given2, r, taskKey('Start'), assignedNode)
  if (starts.items.every(a => itemAt(given2.actions, a, '186:26').runnable)) {
    return ensureAction(given2, r, taskKey('Promote'), assignedNode, optional).work
  }
  let work: SchedulerState = given2
  for (const a2 of findActions(work, r, taskKey('Promote'), assignedNode).items) {
    work = alter(work, {
      actions: replaceAt(work.actions, a2, alter(itemAt(work.actions, a2, '191:5'), { runnable: false }), '191:5'),
    })
  }
  return work
}

/**
 * Schedules a live migration: migrate_to (unless it has already run), migrate_from, a stop on the source and a pseudo start.
 */
export function scheduleMigration(given2: SchedulerState, r: number, from2: number): SchedulerState {
  const assignedNode = itemAt(given2.resources, r, '198:22').place
  const partial = itemAt(given2.resources, r, '199:17').migration !== null
  const start = ensureAction(given2, r, taskKey('Start'), assignedNode, true)
  const stop = ensureAction(start.work, r, taskKey('Stop'), from2, true)
  let work: SchedulerState = stop.work
  if (!partial) {
    const migrateTo = ensureAction(work, r, taskKey('MigrateTo'), from2, true)
    work = migrateTo.work
    const key = migrateTo.action
    work = alter(work, {
      actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '206:5'), { migratable: true }), '206:5'),
    })
    const key2 = migrateTo.action
    work = alter(work, {
      actions: replaceAt(
        work.actions,
        key2,
        alter(itemAt(work.actions, key2, '207:5'), { needs: itemAt(work.actions, start.action, '207:48').needs }),
        '207:5',
      ),
    })
  }
  const migrateFrom = ensureAction(work, r, taskKey('MigrateFrom'), assignedNode, true)
  work = migrateFrom.work
  const key3 = migrateFrom.action
  work = alter(work, {
    actions: replaceAt(work.actions, key3, alter(itemAt(work.actions, key3, '211:3'), { migratable: true }), '211:3'),
  })
  const key4 = start.action
  work = alter(work, {
    actions: replaceAt(work.actions, key4, alter(itemAt(work.actions, key4, '212:3'), { migratable: true }), '212:3'),
  })
  const key5 = stop.action
  work = alter(work, {
    actions: replaceAt(work.actions, key5, alter(itemAt(work.actions, key5, '213:3'), { migratable: true }), '213:3'),
  })
  const key6 = start.action
  work = alter(work, {
    actions: replaceAt(work.actions, key6, alter(itemAt(work.actions, key6, '214:3'), { pseudo: true }), '214:3'),
  })
  if (partial) {
    const key7 = migrateFrom.action
    work = alter(work, {
      actions: replaceAt(
        work.actions,
        key7,
        alter(itemAt(work.actions, key7, '216:5'), { needs: itemAt(work.actions, start.action, '216:50').needs }),
        '216:5',
      ),
    })
    work = orderTasks(work, r, 'Monitor', r, 'MigrateFrom', Bond$After)
  } else {
    work = orderTasks(work, r, 'Monitor', r, 'MigrateTo', Bond$After)
    work = orderTasks(work, r, 'MigrateTo', r, 'MigrateFrom', Bond$After$Migrates)
  }
  work = orderTasks(work, r, 'MigrateFrom', r, 'Stop', Bond$After$Migrates)
  return orderTasks(work, r, 'MigrateFrom', r, 'Start', Bond$After$Migrates$Else)
}
