// Written by `npm run gen` from spec/cluster/models/contracts/agents.mu. Do not edit.

import { among, union } from '../../../../src/core/ops.ts'
import type { RecordShape } from '../../../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, setOf } from '../../../../src/core/value.ts'
import { type AgentResult, AgentResultShape, type Job } from '../../../cluster/outcomes.ts'
import {
  exitError,
  exitFailedPromoted,
  exitNotConfigured,
  exitNotInstalled,
  exitNotRunning,
  exitOk,
  exitPromoted,
  statusDone,
  statusNotInstalled,
  statusTimedOut,
  taskDemote,
  taskMonitor,
  taskPromote,
  taskStart,
  taskStop,
} from '../../../policy/ocf.ts'

/**
 * The contract of resource agents. Each call gets one result, at any later time. Its action may take effect at any moment before that,
 * or never. The result is any that `isTruthful`. `Trials` (cluster/models/world) plays all of this on `TakeEffect` and `EndCall`.
 */

/**
 * From the environment: the call in flight changes the resource now. `EndCall` gives its result, after that change if it `acted`.
 */
export type TakeEffect = Rec & { readonly kind: 'TakeEffect' }

export type EndCall = Rec & { readonly kind: 'EndCall'; readonly ending: AgentResult; readonly acted: boolean }

export const TakeEffectShape: RecordShape = { kind: 'record', name: 'TakeEffect', tag: true, fields: [] }

export const EndCallShape: RecordShape = {
  kind: 'record',
  name: 'EndCall',
  tag: true,
  fields: [{ name: 'ending', shape: AgentResultShape }, { name: 'acted', shape: { kind: 'bool' } }],
}

const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')

/** One result for each way in which the scheduler reads them. */
export function endings(): SortedSet<AgentResult> {
  return union(
    setOf<AgentResult>(
      List.of<number>(
        exitOk,
        exitError,
        exitNotInstalled,
        exitNotConfigured,
        exitNotRunning,
        exitPromoted,
        exitFailedPromoted,
      ).items.map(code => AgentResult$({ status: statusDone, code, at: 0, reason: '' })),
    ),
    setOf<AgentResult>(
      List.of<number>(statusTimedOut, statusNotInstalled).items.map(
        status => AgentResult$({ status, code: exitError, at: 0, reason: '' })
      ),
    ),
  )
}

/**
 * Whether an agent may give this result while its resource has this state. An error says nothing about the resource.
 */
export function isTruthful(job: Job, ending: AgentResult, active: boolean, promoted: boolean): boolean {
  const isDone = ending.status === statusDone
  if (ending.status === statusNotInstalled || isDone && among<number>(ending.code, exitNotRunning, exitNotInstalled)) {
    return !active
  }
  if (isDone && among<number>(ending.code, exitPromoted, exitFailedPromoted)) {
    return promoted
  }
  if (!isDone || ending.code !== exitOk) {
    return true
  }
  return job.task === taskStop
    ? !active
    : job.task === taskPromote
        ? promoted
        : among<string>(job.task, taskStart, taskDemote, taskMonitor) ? active && !promoted : true
}
