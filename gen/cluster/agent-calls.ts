// Written by `npm run gen` from spec/cluster/agent-calls.mu. Do not edit.

import { alter, among, get, keepPairs, merge } from '../../src/core/ops.ts'
import type { EnumShape } from '../../src/core/shape.ts'
import { type SortedMap, setOf } from '../../src/core/value.ts'
import { type Job, isAdoptingProbe, isProbe } from '../cluster/outcomes.ts'
import {
  exitNotRunning,
  exitOk,
  showsWorking,
  statusDone,
  statusNotInstalled,
  taskDemote,
  taskExpect,
  taskMigrateFrom,
  taskMonitor,
  taskNotify,
  taskReloadAgent,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'

/**
 * The agent and parameters with which a resource is active, and which calls must use them.
 *
 * The parameters may be secret, so the runtime holds the records: one in memory, and one on disk for the node's next incarnation, which
 * probes each recorded resource. These functions decide when a record changes. `status` and `code` are as in `policy/ocf`.
 */

/** `Remember` makes this call the resource's record. */
export type RecordChange = 'Remember' | 'Forget' | 'Keep'

export const RecordChangeShape: EnumShape = {
  kind: 'enum',
  name: 'RecordChange',
  cases: [{ name: 'Remember', fields: [] }, { name: 'Forget', fields: [] }, { name: 'Keep', fields: [] }],
}

export function succeeded(status: number, code: number): boolean {
  return status === statusDone && code === exitOk
}

/** Whether a monitor has found the resource running or promoted, possibly degraded. */
export function foundActive(status: number, code: number): boolean {
  return status === statusDone && showsWorking(code)
}

/**
 * Whether a task may leave the resource active with the parameters of its call, even if it fails. After `expect`, a migration may.
 */
export function activates(task: string): boolean {
  return among<string>(task, taskStart, taskExpect, taskMigrateFrom)
}

export function isSuccessfulReload(task: string, status: number, code: number): boolean {
  return task === taskReloadAgent && succeeded(status, code)
}

/**
 * The change of the record in memory after a call. A failed probe leaves open whether the resource is active, unless the agent is missing.
 */
export function activeRecordAfter(
  task: string,
  interval: number,
  status: number,
  code: number,
  isRecorded: boolean,
): RecordChange {
  const mayBeActive = foundActive(status, code) ||
    !isRecorded && status !== statusNotInstalled && code !== exitNotRunning
  if (activates(task) ||
    isSuccessfulReload(task, status, code) ||
    task === taskMonitor && interval === 0 && mayBeActive) {
    return 'Remember'
  }
  return task === taskStop && succeeded(status, code) ? 'Forget' : 'Keep'
}

/** Fence devices do not outlive the daemon, and recurring operations change nothing. */
export function affectsInheritance(job: Job): boolean {
  return job.class !== 'stonith' && job.interval <= 0
}

/** The change of the record on disk before a call, since the daemon may die while the agent runs. */
export function inheritedRecordBefore(job: Job): RecordChange {
  return affectsInheritance(job) && activates(job.task) ? 'Remember' : 'Keep'
}

/**
 * The change of the record on disk after a call. `asRecorded`: the call had the record's agent and parameters. A probe with others
 * proves nothing about a resource that a migration may have brought.
 */
export function inheritedRecordAfter(
  job: Job,
  status: number,
  code: number,
  isRecorded: boolean,
  asRecorded: boolean,
): RecordChange {
  return !affectsInheritance(job)
    ? 'Keep'
    : isProbe(job) && foundActive(status, code) && (!isRecorded || isAdoptingProbe(job) && !asRecorded) ||
        isSuccessfulReload(job.task, status, code)
        ? 'Remember'
        : isProbe(job) && asRecorded && status === statusDone && code === exitNotRunning ||
            job.task === taskStop && succeeded(status, code)
            ? 'Forget'
            : 'Keep'
}

/**
 * Whether the result of a probe with the configured parameters is discarded, and the probe repeated with the recorded ones.
 */
export function repeatsAsRecorded(job: Job, status: number, code: number): boolean {
  return isAdoptingProbe(job) && !foundActive(status, code)
}

/** The probe by which the next incarnation looks for the job's resource. */
export function inheritedProbe(job: Job): Job {
  return alter(job, { task: taskMonitor, expected: exitNotRunning })
}

/**
 * Whether a job runs with the agent and parameters of the recorded call. Only those reach the active instance: the CIB may have others
 * by now, or none if the resource is deleted.
 */
export function addressesActiveInstance(job: Job): boolean {
  return among<string>(job.task, taskStop, taskDemote, taskNotify)
}

/** Whether a job has the agent of a recorded call. Only then can their parameters be compared. */
export function hasAgent(job: Job, class2: string, provider: string, type2: string): boolean {
  return job.class === class2 && job.provider === provider && job.type === type2
}

/**
 * The parameters of such a job: the `recorded` ones, even if the CIB has changed. Of the `configured` ones, only those count that the
 * operation itself sets, and which therefore differ from the resource's.
 */
export function recordedParameters(
  recorded: SortedMap<string, string>,
  configured: SortedMap<string, string>,
  ofResource: SortedMap<string, string>,
): SortedMap<string, string> {
  return merge(recorded, keepPairs(configured, (name2, value) => get(ofResource, name2) !== value))
}
