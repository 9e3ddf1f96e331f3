// Written by `npm run gen` from spec/cluster/agent-order.mu. Do not edit.

import { among } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape } from '../../src/core/shape.ts'
import { setOf } from '../../src/core/value.ts'
import {
  exitError,
  exitFailedPromoted,
  exitOk,
  taskDemote,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskNotify,
  taskPromote,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'

/**
 * When a node's agents run. The actions of one resource run one at a time, in the order of their arrival, and behind any action that an
 * earlier incarnation has left running. These functions decide the exceptions, and how many actions of different resources begin at once.
 */

const file = 'spec/cluster/agent-order.mu'
const { int } = partialOps(file)

/**
 * A node that starts a hundred agents at once loses its token. But a slow agent mostly sleeps, and must not delay others. So each lane
 * has a few slots, and an action releases its slot when it ends or after `slotTime`.
 */
export type Lane = 'Starts' | 'Probes' | 'Stops' | 'Monitors'

/** The treatment of an agent that an earlier incarnation has started. */
export type OrphanTreatment = 'Ended' | 'Await' | 'Kill'

export const LaneShape: EnumShape = {
  kind: 'enum',
  name: 'Lane',
  cases: [
    { name: 'Starts', fields: [] },
    { name: 'Probes', fields: [] },
    { name: 'Stops', fields: [] },
    { name: 'Monitors', fields: [] },
  ],
}

export const OrphanTreatmentShape: EnumShape = {
  kind: 'enum',
  name: 'OrphanTreatment',
  cases: [{ name: 'Ended', fields: [] }, { name: 'Await', fields: [] }, { name: 'Kill', fields: [] }],
}

/**
 * Whether a task cancels the recurring monitors of its resource instead of waiting for them. Otherwise a hanging monitor would delay
 * the stop that recovers from it.
 */
export function interruptsMonitors(task: string): boolean {
  return task === taskStop || task === taskDemote
}

/**
 * The time that an interrupted monitor has left to exit by itself. A monitor that finds a failure often writes a node attribute first,
 * and that write can cause the stop. Killing the monitor at once would lose the failure.
 */
export function interruptionDelay(): number {
  return 500
}

/** Stops and demotions may have a deadline, and they wait for notifications. */
export function isUrgent(task: string): boolean {
  return interruptsMonitors(task) || task === taskNotify
}

/** Whether a call that has not begun is withdrawn if its right ends (see `cluster/controller/withdrawals`). */
export function isWithdrawable(task: string): boolean {
  return task === taskStart || task === taskPromote
}

export function laneOf(task: string, interval: number): Lane {
  return task === taskMonitor ? interval > 0 ? 'Monitors' : 'Probes' : isUrgent(task) ? 'Stops' : 'Starts'
}

export function slotsPerLane(cores: number): number {
  return int(2 * cores, '28:36')
}

export function slotTime(lane: Lane): number {
  if (lane === 'Starts') return 2000
  if (lane === 'Probes') return 500
  if (lane === 'Stops') return 100
  return 50
}

/**
 * An orphan may run until its timeout, since an interrupted start can still bring up a daemon. `timeLeft` is in milliseconds.
 */
export function orphanTreatment(isRunning: boolean, timeLeft: number): OrphanTreatment {
  return !isRunning ? 'Ended' : timeLeft > 0 ? 'Await' : 'Kill'
}

/** Whether a call leaves its exit status for the next incarnation. */
export function changesRole(task: string): boolean {
  return among<string>(task, taskStart, taskStop, taskPromote, taskDemote, taskMigrateTo, taskMigrateFrom)
}

/**
 * The service may complete such an action after its agent has died, so a probe proves nothing unless the agent has succeeded.
 */
export function hasOrphanFailed(task: string, exitCode: number | null): boolean {
  return changesRole(task) && exitCode !== exitOk
}

/**
 * The result of the probe that follows a failed orphan. The scheduler then stops the instance, and adds nothing to its fail count.
 */
export function codeAfterFailedOrphan(task: string, promoted: boolean): number {
  return promoted || among<string>(task, taskPromote, taskDemote) ? exitFailedPromoted : exitError
}
