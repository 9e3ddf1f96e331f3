// Written by `npm run gen` from spec/cluster/planner/replanning.mu. Do not edit.

import { append, size } from '../../../src/core/ops.ts'
import type { EnumShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, maker, same } from '../../../src/core/value.ts'
import { isMonitorEntry } from '../../cluster/history-entries.ts'
import { stopsOn } from '../../cluster/migration.ts'
import {
  type AgentResult,
  type Job,
  type NodeHistory,
  failed,
  historyOf,
  isProbe,
  outcomesOf,
  withFailuresCleared,
  withoutHistory,
} from '../../cluster/outcomes.ts'
import { type Step, type StepCommand, taskOf } from '../../cluster/steps.ts'
import type { OpHistoryEntry } from '../../policy/cib.ts'
import { taskDemote, taskMigrateFrom, taskNotify } from '../../policy/ocf.ts'

/**
 * When to plan again. `cluster/planner` gives the reasons that are known in advance. The functions here give those that arise while the
 * steps run. A change of the membership, the configuration or the tickets always causes a new plan, and so does one of an attribute
 * that the scheduler may read.
 */

export type Replan =
  | Rec & { readonly kind: 'ReplanAtOnce'; readonly reason: string }
  | Rec & { readonly kind: 'ReplanAfterActions'; readonly reason: string }
  | Rec & { readonly kind: 'ReplanAfterPause'; readonly seconds: number; readonly reason: string }

export const ReplanShape: EnumShape = {
  kind: 'enum',
  name: 'Replan',
  cases: [
    { name: 'ReplanAtOnce', fields: [{ name: 'reason', shape: { kind: 'text' } }] },
    { name: 'ReplanAfterActions', fields: [{ name: 'reason', shape: { kind: 'text' } }] },
    {
      name: 'ReplanAfterPause',
      fields: [{ name: 'seconds', shape: { kind: 'int' } }, { name: 'reason', shape: { kind: 'text' } }],
    },
  ],
}

const ReplanAfterActions$ = maker<Replan>('kind', 'reason')
const ReplanAtOnce$ = maker<Replan>('kind', 'reason')
const PseudoAction$ = maker<StepCommand>('kind')
const ReplanAfterPause$ = maker<Replan>('kind', 'seconds', 'reason')

export const monitorCancelled: Replan = ReplanAfterActions$({
  kind: 'ReplanAfterActions',
  reason: 'an action has cancelled a monitor that the graph takes for running',
})

/** How often a refusal causes another plan before the cluster waits for an event. */
export const maxRetriesAfterRefusal: number = 5

/** For a step that begins. `history` is that of its node until then. */
export function replansAtStep(command: StepCommand, history: NodeHistory): List<Replan> {
  if (command.kind === 'Forgives') {
    const { name: name2 } = command
    if (!same(withFailuresCleared(history, name2), history)) {
      return List.of<Replan>(
        ReplanAfterActions$({ kind: 'ReplanAfterActions', reason: 'the cleared failures may have prevented actions' }),
      )
    }
  }
  if (command.kind === 'Forgets') {
    const { name: name3 } = command
    if (!same(withoutHistory(history, name3), history)) {
      return List.of<Replan>(
        ReplanAfterActions$({ kind: 'ReplanAfterActions', reason: 'a resource without a history has to be probed' }),
      )
    }
  }
  if (command.kind === 'Runs') {
    const { job } = command
    if (isProbe(job) && outcomesOf(history, job).items.some(o => isMonitorEntry(o))) {
      return List.of<Replan>(monitorCancelled)
    }
  }
  {
    return List.of<Replan>()
  }
}

/** For the result of an operation on `host`. `history` includes the result, and `left` are the unfinished steps. */
export function replansAtResult(
  host: number,
  job: Job,
  ending: AgentResult,
  planned: boolean,
  history: NodeHistory,
  left: SortedMap<number, Step>,
): List<Replan> {
  if (job.task === taskNotify) {
    return List.of<Replan>()
  }
  const isExpected = planned && !failed(job, ending) && !(isProbe(job) && ending.code !== job.expected)
  const replans = isExpected
    ? List.of<Replan>()
    : List.of<Replan>(ReplanAtOnce$({ kind: 'ReplanAtOnce', reason: 'an operation had an unexpected result' }))
  if (historyOf(history, job).changedSinceStart !== 'Reloadable') {
    return replans
  }
  if (job.task === taskDemote && !left.values.some(s => stopsOn(s, job, host))) {
    return append(
      replans,
      ReplanAfterActions$({ kind: 'ReplanAfterActions', reason: 'a demotion has replaced a reload' }),
    )
  }
  return job.task === taskMigrateFrom
    ? append(replans, ReplanAfterActions$({ kind: 'ReplanAfterActions', reason: 'a migration has replaced a reload' }))
    : replans
}

/**
 * For a result that has dropped the history (see `provesNothing`). The gate takes the resource for unprobed on that node, and would
 * refuse the starts of this plan.
 */
export function replansAtDroppedHistory(job: Job, history: NodeHistory): List<Replan> {
  return isProbe(job) && size(outcomesOf(history, job)) === 0
    ? List.of<Replan>(ReplanAtOnce$({ kind: 'ReplanAtOnce', reason: 'a probe with old parameters has proved nothing' }))
    : List.of<Replan>()
}

/**
 * For an action that the gate refuses. Without other steps, the next plan would be the same. It may also be the same with them, so
 * the `retries` in a row are limited.
 */
export function replansAtRefusal(left: SortedMap<number, Step>, retries: number = 0): List<Replan> {
  return retries < maxRetriesAfterRefusal &&
    left.values.some(s => !same(s.deed, PseudoAction$({ kind: 'Passes' })) && taskOf(s) !== taskNotify)
    ? List.of<Replan>(
        ReplanAfterPause$({
          kind: 'ReplanAfterPause',
          seconds: 10,
          reason: 'the other steps may remove the cause of a refusal',
        }),
      )
    : List.of<Replan>()
}
