// Written by `npm run gen` from spec/policy/actions/changes.mu. Do not edit.

import { alter, drop, get, includes, indices, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, maker, setOf } from '../../../src/core/value.ts'
import { addOrdering, ensureAction, monitorKey, orderTasks, setReason, taskKey } from '../../policy/actions/actions.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import { cancelMonitor, cancellationOf, enabled } from '../../policy/actions/recurring.ts'
import { requireUnfencing } from '../../policy/actions/unfencing.ts'
import type { History, OpHistoryEntry, ParameterChange, ResourceEntry } from '../../policy/cib.ts'
import {
  effectiveExitCode,
  showsHealthy,
  taskMigrateFrom,
  taskMonitor,
  taskPromote,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import {
  type OrderingEnd,
  type OrderingFlag,
  type Resource,
  type SchedulerState,
  allNamed,
  available,
} from '../../policy/state.ts'
import { failureTimeoutOf, unexpiredFailCount } from '../../policy/unpack/failures.ts'
import { isCancelled, lastStartIndex } from '../../policy/unpack/history.ts'
import { type HistoryReplay, expiryOf } from '../../policy/unpack/operations.ts'

/**
 * Compares operation history with the current configuration. A changed agent or parameter causes a restart or a reload
 * ("Reloading an Agent After a Definition Change" in Pacemaker Explained), and monitors that are no longer configured are
 * cancelled (stop-orphan-actions).
 */

const file = 'spec/policy/actions/changes.mu'
const { int, itemAt, replaceAt } = partialOps(file)

/** How a recorded digest compares with the digest of the current parameters. */
export type Match = 'Missing' | 'Equal' | 'Other'

/**
 * The comparisons for op-digest (`all`), op-restart-digest (`restart`) and op-secure-digest (`secure`), which omits private
 * parameters.
 */
export type Digests = Rec & { readonly all: Match; readonly restart: Match; /** secure */ readonly open: Match }

export const MatchShape: EnumShape = {
  kind: 'enum',
  name: 'Match',
  cases: [{ name: 'Missing', fields: [] }, { name: 'Equal', fields: [] }, { name: 'Other', fields: [] }],
}

export const DigestsShape: RecordShape = {
  kind: 'record',
  name: 'Digests',
  tag: false,
  fields: [
    { name: 'all', shape: MatchShape },
    { name: 'restart', shape: MatchShape },
    { name: 'open', source: 'secure', shape: MatchShape },
  ],
}

const HistoryReplay$ = maker<HistoryReplay>('work', 'r', 'h', 'remedy', 'failure')
const ByKey$ = maker<OrderingEnd>('kind', 'resource', 'key')
const OneAction$ = maker<OrderingEnd>('kind', 'action')
const DeviceChanged$ = maker<Cause>('kind', 'reload')
const DefinitionChanged$ = maker<Cause>('kind')

const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$After$Cancels = setOf<OrderingFlag>(['After', 'Cancels'])

/**
 * Classifies a change; `Secret`: only private parameters differ. With `own`, the operation has its own parameters, so it cannot reload.
 */
export function changeOf(digests: Digests, own: boolean): ParameterChange {
  if (digests.restart !== 'Other' && digests.all === 'Equal') {
    return 'Same'
  }
  if (digests.open === 'Equal') {
    return 'Secret'
  }
  if (digests.restart === 'Other') {
    return 'Restarting'
  }
  if (digests.all === 'Missing') {
    return 'Unrecorded'
  }
  return own || digests.restart === 'Missing' ? 'Restarting' : 'Reloadable'
}

/** Checks the history on every node that is available or in maintenance. */
export function handleDefinitionChanges(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  for (const h of indices(work2.cib.nodes).items) {
    const p = itemAt(work2.cib.nodes, h, '33:8').peer
    matched: {
      if (p !== null) {
        if (itemAt(work2.hosts, h, '33:52').maintenance || available(itemAt(work2.hosts, h, '33:91'))) {
          for (const history of p.histories.items) {
            const e = get(work2.entries, history.name) ?? -1
            const sameAgent = e >= 0 && !hasOtherAgent(itemAt(work2.cib.resources, e, '37:54'), history)
            for (const r of allNamed(work2, history.name).items) {
              const resource = itemAt(work2.resources, r, '39:26')
              const idle = sameAgent && resource.entry === e && !resource.removed && !includes(resource.active, h)
              if (!idle && size(history.outcomes) !== 0 && hasHistoryNumber(resource, history.number)) {
                work2 = checkHistory(work2, r, h, history)
              }
            }
          }
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return work2
}

/**
 * Whether a primitive is recorded in history under this instance number. A `renamed` instance is recorded under its `alias`.
 */
export function hasHistoryNumber(resource: Resource, number2: number | null): boolean {
  return size(resource.members) === 0 && (resource.renamed ? resource.alias : resource.number) === number2
}

export function hasOtherAgent(entry: ResourceEntry, history: History): boolean {
  return entry.class !== history.class || entry.provider !== history.provider || entry.type !== history.type
}

/**
 * Checks one resource's history on a node. The history is deleted for a top-level orphan or a changed agent, and an active
 * resource with a changed agent is restarted. The operations since the last start are then checked one by one.
 */
export function checkHistory(work: SchedulerState, r: number, h: number, history: History): SchedulerState {
  let work2: SchedulerState = work
  const resource = itemAt(work2.resources, r, '60:18')
  if (resource.removed) {
    work2 = resource.parent === null ? scheduleHistoryDeletion(work2, r, h) : work2
    return work2
  }
  const agentChanged = hasOtherAgent(itemAt(work2.cib.resources, resource.entry, '65:36'), history)
  if (!includes(resource.active, h)) {
    const shared = allNamed(work2, history.name).items.some(
      i => !itemAt(work2.resources, i, '69:53').unique && includes(itemAt(work2.resources, i, '69:87').active, h)
    )
    work2 = agentChanged && !shared ? scheduleHistoryDeletion(work2, r, h) : work2
    return work2
  }
  if (agentChanged && resource.managed) {
    work2 = scheduleHistoryDeletion(ensureAction(work2, r, taskKey('Stop'), h, false).work, r, h)
    work2 = alter(work2, {
      resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '75:5'), { starting: true }), '75:5'),
    })
    if (resource.parent !== null) {
      work2 = reloadOrRestart(work2, r, h, 'Restarting')
    }
  }
  const since = lastStartIndex(history.outcomes)
  if (since > 0 &&
    itemAt(history.outcomes, int(since - 1, '83:25'), '83:9').task === taskStop &&
    !drop(history.outcomes, since).items.some(o => showsHealthy(o.code) || o.task === taskStart)) {
    return work2
  }
  const change = history.changedSinceStart
  matched: {
    if (change !== null) {
      if (change !== 'Unrecorded') {
        work2 = clearFailCountIfAny(reloadOrRestart(work2, r, h, change), r, h)
        break matched
      }
    }
    {
      break matched
    }
  }
  for (const i2 of indices(history.outcomes).items) {
    if (i2 >= since && !isCancelled(history.outcomes, itemAt(history.outcomes, i2, '91:56'))) {
      work2 = checkEntry(work2, r, h, itemAt(history.outcomes, i2, '92:38'))
    }
  }
  return work2
}

/** Schedules the deletion of a resource's history on a node, after its stop and before its start. */
export function scheduleHistoryDeletion(given2: SchedulerState, r: number, h: number): SchedulerState {
  if (itemAt(given2.resources, r, '99:6').failed ||
    itemAt(given2.hosts, h, '99:35').unclean ||
    !itemAt(given2.hosts, h, '99:65').online) {
    return given2
  }
  const work = orderTasks(ensureAction(given2, r, taskKey('Delete'), h, false).work, r, 'Stop', r, 'Delete', Bond$After)
  return orderTasks(work, r, 'Delete', r, 'Start', Bond$After)
}

/**
 * Checks one recorded operation. A recurring one is cancelled in maintenance or if it is no longer configured; changed
 * parameters are handled by `handleParameterChange`.
 */
export function checkEntry(given2: SchedulerState, r: number, h: number, o: OpHistoryEntry): SchedulerState {
  const resource = itemAt(given2.resources, r, '109:18')
  const repeats = o.interval > 0
  if (repeats && (resource.maintenance || itemAt(given2.hosts, h, '111:43').maintenance)) {
    return cancelAfterStop(given2, r, h, o.interval)
  }
  if (!repeats &&
    !(o.task === taskMonitor || o.task === taskStart || o.task === taskPromote || o.task === taskMigrateFrom)) {
    return given2
  }
  const configured = resource.operations.items.some(p => p.name === o.task && p.interval === o.interval && enabled(p))
  if (repeats && !configured) {
    return clearFailCountIfAny(given2.options.cancelRemoved ? cancelAfterStop(given2, r, h, o.interval) : given2, r, h)
  }
  const expired = repeats &&
    effectiveExitCode(o.code) !== o.expected &&
    expiryOf(HistoryReplay$({ work: given2, r, h, remedy: 'ignore', failure: null }), o).over
  if (!expired && (o.parameters === 'Same' || o.parameters === 'Secret')) {
    return given2
  }
  return clearFailCountIfAny(handleParameterChange(given2, r, h, o), r, h)
}

/**
 * Schedules clearing of the fail count, if there is one, because the failures occurred under an earlier definition.
 */
export function clearFailCountIfAny(work: SchedulerState, r: number, h: number): SchedulerState {
  return unexpiredFailCount(work, r, h, failureTimeoutOf(work, r)).count === 0
    ? work
    : ensureAction(work, r, taskKey('ClearFailures'), h, false).work
}

/** Cancels a recurring monitor, after any stop of its resource. */
export function cancelAfterStop(given2: SchedulerState, r: number, h: number, interval: number): SchedulerState {
  const work = cancelMonitor(given2, r, interval, h)
  return addOrdering(
    work,
    ByKey$({ kind: 'Any', resource: r, key: taskKey('Stop') }),
    OneAction$({ kind: 'Done', action: cancellationOf(work, r, interval, h) }),
    Bond$After,
  )
}

/** Schedules clearing of the fail counts of orphaned resources. */
export function clearOrphanFailCounts(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  if (!work2.options.stopRemoved) {
    return work2
  }
  for (const r of work2.top.items) {
    if (itemAt(work2.resources, r, '150:8').removed) {
      for (const h of indices(work2.hosts).items) {
        if (itemAt(work2.hosts, h, '152:12').online &&
          unexpiredFailCount(work2, r, h, failureTimeoutOf(work2, r)).count > 0) {
          const made = ensureAction(work2, r, taskKey('ClearFailures'), h, false)
          work2 = addOrdering(
            made.work,
            OneAction$({ kind: 'Done', action: made.action }),
            ByKey$({ kind: 'Any', resource: r, key: taskKey('Stop') }),
            Bond$After,
          )
        }
      }
    }
  }
  return work2
}

/**
 * Reacts to changed parameters: a recurring monitor is rescheduled, and otherwise the resource is reloaded or restarted.
 */
export function handleParameterChange(given2: SchedulerState, r: number, h: number, o: OpHistoryEntry): SchedulerState {
  if (o.interval > 0) {
    const made = ensureAction(given2, r, monitorKey(o.interval), h, true)
    let work: SchedulerState = made.work
    const key = made.action
    work = alter(work, {
      actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '166:5'), { anew: true }), '166:5'),
    })
    return work
  }
  return reloadOrRestart(given2, r, h, o.parameters)
}

/** A changed fence device also causes unfencing. */
export function reloadOrRestart(given2: SchedulerState, r: number, h: number, change: ParameterChange): SchedulerState {
  const reloads = change === 'Reloadable'
  const work = itemAt(given2.resources, r, '175:17').device
    ? requireUnfencing(given2, h, DeviceChanged$({ kind: 'DeviceChanged', reload: reloads }))
    : given2
  return reloads
    ? scheduleReload(work, r, h)
    : setReason(ensureAction(work, r, taskKey('Start'), null, false), DefinitionChanged$({ kind: 'Redefined' }))
}

/**
 * Schedules a reload, which a required stop or demotion cancels. A resource with a pending start is restarted instead.
 */
export function scheduleReload(given2: SchedulerState, r: number, h: number): SchedulerState {
  const resource = itemAt(given2.resources, r, '183:18')
  if (!resource.managed || resource.failed) {
    return given2
  }
  if (resource.starting) {
    return ensureAction(given2, r, taskKey('Stop'), h, false).work
  }
  const made = ensureAction(given2, r, taskKey('Reload'), h, false)
  const orderFlags = Bond$After$Cancels
  return addOrdering(
    addOrdering(
      setReason(made, DefinitionChanged$({ kind: 'Redefined' })),
      OneAction$({ kind: 'Done', action: made.action }),
      ByKey$({ kind: 'Any', resource: r, key: taskKey('Stop') }),
      orderFlags,
    ),
    OneAction$({ kind: 'Done', action: made.action }),
    ByKey$({ kind: 'Any', resource: r, key: taskKey('Demote') }),
    orderFlags,
  )
}
