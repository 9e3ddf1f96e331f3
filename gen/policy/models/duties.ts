// Written by `npm run gen` from spec/policy/models/duties.mu. Do not edit.

import { among, emptySet, has, intersect, keysOf, negate, size } from '../../../src/core/ops.ts'
import { maker, same, setOf } from '../../../src/core/value.ts'
import type { Fact, Setting } from '../../policy/models/facts.ts'
import type { PlannedAction } from '../../policy/models/plans.ts'
import { type Execution, actionsOf, fencedNodes, leaves, nodesOf, states, waitsFor } from '../../policy/models/rules.ts'
import { clusterNodes } from '../../policy/models/status.ts'
import {
  exitError,
  exitOk,
  exitUnknown,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskStart,
} from '../../policy/ocf.ts'
import { infinity } from '../../policy/scores.ts'
import { type Task, promoted, stopped } from '../../policy/state.ts'

/**
 * What a transition has to do, beside the rules that it must not break. Like those, they share no code with the scheduler.
 */

const Do$ = maker<PlannedAction>('kind', 'task', 'name', 'node')
const Every$ = maker<PlannedAction>('kind', 'interval', 'name', 'node')
const NodeLost$ = maker<Fact>('kind', 'node')
const Notice$ = maker<PlannedAction>('kind', 'moment', 'about', 'name', 'node')
const Yes$ = maker<Setting>('kind')
const NodeAttribute$ = maker<Fact>('kind', 'node', 'name', 'value')

const Task$Start$MigrateFrom$Promote$Demote = setOf<Task>(['Start', 'MigrateFrom', 'Promote', 'Demote'])
const Task$Start$Stop$Promote$Demote = setOf<Task>(['Start', 'Stop', 'Promote', 'Demote'])

export function has_(e: Execution, action: PlannedAction): boolean {
  return has(e.earlier, action)
}

export function isActivated(e: Execution, name2: string, node: string): boolean {
  return Task$Start$MigrateFrom$Promote$Demote.items.some(task => has_(e, Do$({ kind: 'Do', task, name: name2, node })))
}

/** A copy that takes a role gets the monitor of that role afterwards, and no other. */
export function isMonitored(e: Execution, fact: Fact): boolean {
  if (fact.kind === 'Monitored') {
    const { name: name2, interval, role } = fact
    if (role !== stopped) {
      return e.final.items.every(
        c => !(c.name === name2 && isActivated(e, name2, c.node)) ||
          has_(e, Every$({ kind: 'Every', interval, name: name2, node: c.node })) ===
            (c.leads === (role === promoted)) &&
            waitsFor(
              e,
              intersect(
                setOf<PlannedAction>([Every$({ kind: 'Every', interval, name: name2, node: c.node })]),
                keysOf(e.earlier),
              ),
              intersect(
                setOf<PlannedAction>([Do$({ kind: 'Do', task: 'Start', name: name2, node: c.node })]),
                keysOf(e.earlier),
              ),
            )
      )
    }
  }
  {
    return true
  }
}

/** No resource starts before it has been probed on each node that is up. */
export function isProbedFirst(e: Execution, fact: Fact): boolean {
  if (fact.kind === 'Unprobed') {
    const { name: name2, node } = fact
    if (!states(e, NodeLost$({ kind: 'NodeLost', node }))) {
      return has_(e, Do$({ kind: 'Do', task: 'Monitor', name: name2, node })) &&
        waitsFor(
          e,
          actionsOf(e, 'Start', name2),
          setOf<PlannedAction>([Do$({ kind: 'Do', task: 'Monitor', name: name2, node })]),
        )
    }
  }
  {
    return true
  }
}

/** A copy that has failed, or runs with other parameters, does not stay as it is. */
export function isRecovered(e: Execution, fact: Fact): boolean {
  if (fact.kind === 'Exited') {
    const { name: name2, node, task, code } = fact
    if (code === exitError && among<string>(task, taskStart, taskMonitor)) {
      return isEnded(e, name2, node)
    }
  }
  if (fact.kind === 'Changed' && fact.interval === 0 && fact.change === 'Restarting') {
    const { name: name3 } = fact
    return nodesOf(e.initial, name3, 0).items.every(node2 => isEnded(e, name3, node2))
  }
  if (fact.kind === 'Changed' && fact.interval === 0 && fact.change === 'Reloadable') {
    const { name: name4 } = fact
    return nodesOf(e.initial, name4, 0).items.every(
      node3 => isEnded(e, name4, node3) || has_(e, Do$({ kind: 'Do', task: 'Reload', name: name4, node: node3 }))
    )
  }
  if (fact.kind === 'AgentChanged') {
    const { name: name5 } = fact
    return nodesOf(e.initial, name5, 0).items.every(node4 => isEnded(e, name5, node4))
  }
  if (fact.kind === 'Migrated') {
    const { name: name6, task: task2, code: code2 } = fact
    if (task2 === taskMigrateFrom) {
      return isEnded(e, name6, 'n1') && (code2 === exitOk || isEnded(e, name6, 'n2'))
    }
  }
  if (fact.kind === 'Migrated') {
    const { name: name7, code: code3 } = fact
    if (code3 === exitError) {
      return isEnded(e, name7, 'n1')
    }
  }
  {
    return true
  }
}

export function isEnded(e: Execution, name2: string, node: string): boolean {
  return has_(e, Do$({ kind: 'Do', task: 'Stop', name: name2, node })) || has(fencedNodes(e), node)
}

/** A migration goes from its source to its target, and the source is stopped last. */
export function migratesInOrder(e: Execution, name2: string): boolean {
  return waitsFor(e, actionsOf(e, 'MigrateFrom', name2), actionsOf(e, 'MigrateTo', name2)) &&
    (size(actionsOf(e, 'MigrateTo', name2)) === 0 ||
      size(actionsOf(e, 'MigrateFrom', name2)) !== 0 && size(actionsOf(e, 'Stop', name2)) !== 0) &&
    waitsFor(e, actionsOf(e, 'Stop', name2), actionsOf(e, 'MigrateFrom', name2))
}

/** The copies that stay are notified before and after each action of their clone. */
export function isNotified(e: Execution, fact: Fact): boolean {
  if (fact.kind === 'Meta' && fact.option === 'notify' && fact.value.kind === 'Yes') {
    const { name: clone } = fact
    return leaves(e, clone).items.every(
      name2 => Task$Start$Stop$Promote$Demote.items.every(
        task => intersect(e.final, e.initial).items.every(
          c => !(c.name === name2 &&
            size(actionsOf(e, task, name2)) !== 0 &&
            !has_(e, Do$({ kind: 'Do', task: 'Stop', name: name2, node: c.node }))) ||
            has_(e, Notice$({ kind: 'Notice', moment: 'post', about: task, name: name2, node: c.node })) &&
              waitsFor(
                e,
                actionsOf(e, task, name2),
                setOf<PlannedAction>(
                  [Notice$({ kind: 'Notice', moment: 'pre', about: task, name: name2, node: c.node })],
                ),
              ) &&
              waitsFor(
                e,
                setOf<PlannedAction>(
                  [Notice$({ kind: 'Notice', moment: 'post', about: task, name: name2, node: c.node })],
                ),
                actionsOf(e, task, name2),
              )
        )
      )
    )
  }
  return true
}

/**
 * Without a constraint that forbids it, a primitive runs, and a clone has a copy on each usable node, of which one is promoted.
 */
export function isAvailable(e: Execution, fact: Fact): boolean {
  const isFree = !e.facts.items.some(f => restricts(f))
  const usable = setOf<string>(
    clusterNodes(e.facts).items.filter(
      n => !has(fencedNodes(e), n) &&
        !states(e, NodeAttribute$({ kind: 'NodeAttribute', node: n, name: 'standby', value: Yes$({ kind: 'Yes' }) }))
    ),
  )
  return !isFree ||
    size(usable) === 0 ||
    (fact.kind === 'Primitives'
      ? fact.names.items.every(name3 => size(nodesOf(e.final, name3, 0)) !== 0)
      : fact.kind === 'GroupOf'
          ? fact.members.items.every(name2 => size(nodesOf(e.final, name2, 0)) !== 0)
          : fact.kind === 'CloneOf'
              ? same(nodesOf(e.final, fact.member, 0), usable)
              : fact.kind === 'PromotableOf'
                  ? same(nodesOf(e.final, fact.member, 0), usable) &&
                      size(nodesOf(e.final, fact.member, promoted)) !== 0
                  : true)
}

export function restricts(fact: Fact): boolean {
  if (fact.kind === 'Prefers') {
    const { score } = fact
    return score <= negate(infinity)
  }
  if (fact.kind === 'PrefersAs') {
    const { score: score2 } = fact
    return score2 <= negate(infinity)
  }
  if (fact.kind === 'With') {
    const { score: score3 } = fact
    return score3 <= negate(infinity)
  }
  if (fact.kind === 'Meta') {
    const { option } = fact
    return !among<string>(option, 'notify', 'ordered', 'allow-migrate', 'interleave')
  }
  if (fact.kind === 'Migrated') {
    const { task, code } = fact
    return code === exitUnknown || task === taskMigrateTo && code === exitOk
  }
  return fact.kind === 'WithoutQuorum' ||
    fact.kind === 'NeedsTicket' ||
    fact.kind === 'NeedsNoTicket' ||
    fact.kind === 'Property' ||
    fact.kind === 'ThirdNode'
}
