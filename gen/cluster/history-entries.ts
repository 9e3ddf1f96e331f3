// Written by `npm run gen` from spec/cluster/history-entries.mu. Do not edit.

import { among, given, last, size } from '../../src/core/ops.ts'
import { List, setOf } from '../../src/core/value.ts'
import type { OpHistoryEntry } from '../policy/cib.ts'
import {
  effectiveExitCode,
  exitNotInstalled,
  exitNotRunning,
  exitOk,
  exitPromoted,
  showsHealthy,
  statusCancelled,
  statusDone,
  statusNotInstalled,
  statusPending,
  statusUnknown,
  taskAsyncmon,
  taskCompare,
  taskDemote,
  taskExpect,
  taskMonitor,
  taskNotify,
  taskPromote,
  taskReloadAgent,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'

/** Reads the entries of one operation history. `cluster/outcomes` describes and writes them. */

export function isFailure(task: string, interval: number, expected: number, status: number, given2: number): boolean {
  const code = effectiveExitCode(given2)
  const answered = task === taskMonitor &&
    interval === 0 &&
    (code === exitOk || code === exitNotRunning || code === exitPromoted)
  return status !== statusDone || code !== expected && !answered
}

/** Whether an entry shows a failure, as `failed` does for a result. */
export function showsFailure(o: OpHistoryEntry): boolean {
  return !among<number>(o.status, statusUnknown, statusPending, statusCancelled) &&
    isFailure(o.task, o.interval, o.expected, o.status, o.code)
}

/** Whether a task is an action in the sense above, if it is not recurring. The others leave the role as it is. */
export function isAction(task: string): boolean {
  return !among<string>(task, taskNotify, taskReloadAgent, taskCompare, taskAsyncmon, taskExpect)
}

export function isActionEntry(o: OpHistoryEntry): boolean {
  return o.interval === 0 && !o.latest && isAction(o.task)
}

export function isMonitorEntry(o: OpHistoryEntry): boolean {
  return o.interval > 0 && !o.latest
}

export function lastAction(entries: List<OpHistoryEntry>): OpHistoryEntry | null {
  return last(new List<OpHistoryEntry>(entries.items.filter(o => isActionEntry(o) && o.status !== statusPending)))
}

/** Whether a recurring monitor has found the resource running, as after a start by hand. */
export function isSeenRunning(entries: List<OpHistoryEntry>): boolean {
  return entries.items.some(o => isMonitorEntry(o) && o.status === statusDone && showsHealthy(o.code))
}

/** Whether the last action has promoted the resource, or has found it promoted. */
export function isSeenPromoted(entries: List<OpHistoryEntry>): boolean {
  const o = lastAction(entries)
  if (o !== null) return o.task === taskPromote || o.code === exitPromoted
  return false
}

/** Whether the resource is running. A pending or failed stop counts as running, and a pending start does not. */
export function runs(entries: List<OpHistoryEntry>): boolean {
  return isSeenRunning(entries) ||
    given(
      last(
        new List<OpHistoryEntry>(
          entries.items.filter(o => isActionEntry(o) && (o.status !== statusPending || o.task !== taskMonitor)),
        ),
      ),
      it =>
        it === null
          ? false
          : it.status !== statusDone
              ? it.task !== taskMonitor && it.task !== taskStart
              : it.task === taskMonitor ? showsHealthy(it.code) : it.task !== taskStop || it.code !== exitOk,
    )
}

/** Whether the resource is running, or a failed or pending action may have left it running. */
export function mayRun(entries: List<OpHistoryEntry>): boolean {
  return isSeenRunning(entries) ||
    given(
      last(new List<OpHistoryEntry>(entries.items.filter(o => isActionEntry(o)))),
      it =>
        it === null
          ? size(entries) !== 0
          : it.status !== statusNotInstalled &&
              !(it.status === statusDone &&
                (it.task === taskStop && it.code === exitOk ||
                  it.task === taskMonitor && among<number>(it.code, exitNotInstalled, exitNotRunning))),
    )
}

/** Whether the last action is a failed demotion. */
export function mayStillBePromoted(entries: List<OpHistoryEntry>): boolean {
  const o = lastAction(entries)
  if (o !== null) return o.task === taskDemote && showsFailure(o)
  return false
}
