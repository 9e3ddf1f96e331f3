// Written by `npm run gen` from spec/cluster/planner/dead-man.mu. Do not edit.

import {
  alter,
  among,
  concat,
  dropKeys,
  emptySet,
  given,
  has,
  indices,
  intersect,
  keepPairs,
  keysOf,
  merge,
  pairs,
  size,
  union,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, maker, mapOf, setOf } from '../../../src/core/value.ts'
import { lastAction, showsFailure } from '../../cluster/history-entries.ts'
import { booleanValue } from '../../cluster/messages.ts'
import { nodeHistoryOf, outcomesOf } from '../../cluster/outcomes.ts'
import { asFenced, isOnline } from '../../cluster/peers.ts'
import { type Step, hostOf, taskOf, withPredecessors, withSuccessors } from '../../cluster/steps.ts'
import { mayHave, underDeadman } from '../../cluster/ticket-loss.ts'
import type { Cib, Constraint, NodeEntry } from '../../policy/cib.ts'
import { taskNotify, taskStop } from '../../policy/ocf.ts'
import { type SchedulerState, promoted } from '../../policy/state.ts'
import type { NameValueSet, Rule, Value } from '../../policy/values.ts'

/**
 * Stops the resources of a lost ticket if the fencing that `loss-policy=fence` demands does not happen.
 *
 * The scheduler runs nothing on a node that is to be fenced. The last node of a site often cannot fence itself, and would run the
 * resources beside the next owner. The planner then schedules as if fencing were disabled, and takes only the stops from that graph.
 * They wait for no fencing, not even for that of a lost node. The attempts to fence continue beside them, because a stop may fail.
 *
 * `DeadManUnfenceable` and the models derived from it (cluster/models/leases) check this as `stops`.
 */

const file = 'spec/cluster/planner/dead-man.mu'
const { int, itemAt, max, replaceAt } = partialOps(file)

const Known$ = maker<Rule>('kind', 'holds')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
const RscTicket$ = maker<Constraint>('kind', '_1')

export function fencingSteps(steps: SortedMap<number, Step>): SortedMap<number, Step> {
  return keepPairs(
    steps,
    (id, s) => s.deed.kind === 'Fences' && !given(s.deed, it => it.kind === 'Fences' && it.action === 'on'),
  )
}

/**
 * Whether an online node may have such resources, and its fencing is not in `steps` or may wait for one that has `failed`.
 */
export function outlivesTicket(work: SchedulerState, steps: SortedMap<number, Step>, failed: boolean): boolean {
  const names = underDeadman(work.cib)
  if (size(names) === 0 || !work.options.fencing) {
    return false
  }
  const targets = setOf<number | null>(fencingSteps(steps).values.map(s => hostOf(s)))
  return indices(work.cib.nodes).items.some(
    h => isOnline(itemAt(work.cib.nodes, h, '29:16')) &&
      mayHave(itemAt(work.cib.nodes, h, '30:21'), names) &&
      (failed || itemAt(work.hosts, h, '31:24').unclean && !has(targets, h))
  )
}

/** The scheduler's input for the stops. Where only the promoted role needs the ticket, a demotion is enough. */
export function withoutFencing(cib: Cib): Cib {
  let cib2: Cib = cib
  const off = booleanValue(false)
  cib2 = alter(cib2, {
    settings: concat(
      List.of<NameValueSet>(
        NameValueSet$({
          rule: Known$({ kind: 'Known', holds: true }),
          values: mapOf<string, Value>([['fencing-enabled', off], ['stonith-enabled', off]]),
        }),
      ),
      cib2.settings,
    ),
  })
  cib2 = alter(cib2, {
    nodes: new List<NodeEntry>(cib2.nodes.items.map(node => isOnline(node) ? node : asFenced(node))),
  })
  for (const i of indices(cib2.constraints).items) {
    const it = itemAt(cib2.constraints, i, '41:8')
    matched: {
      if (it.kind === 'Needs') {
        const { _1: t } = it
        if (t.loss === 'fence' && t.role === promoted) {
          cib2 = alter(cib2, {
            constraints: replaceAt(
              cib2.constraints,
              i,
              RscTicket$({ kind: 'Needs', _1: alter(t, { loss: 'demote' }) }),
              '42:7',
            ),
          })
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return cib2
}

/** Without fencing, the scheduler would repeat a failed stop that has `on-fail=fence` for ever. */
export function withoutFailedStops(steps: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  return dropKeys(
    steps,
    withSuccessors(
      steps,
      setOf<number>(pairs(steps).filter(([id, s]) => repeatsFailedStop(s, cib)).map(([id, s]) => id)),
    ),
  )
}

export function repeatsFailedStop(step: Step, cib: Cib): boolean {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host: h, job } = it
    if (job.task !== taskNotify) {
      const action = lastAction(outcomesOf(nodeHistoryOf(itemAt(cib.nodes, h, '52:98')), job))
      if (action !== null) return action.task === taskStop && showsFailure(action)
      return false
    }
  }
  {
    return false
  }
}

export function hasOperations(steps: SortedMap<number, Step>): boolean {
  return steps.values.some(s => !among<string>(taskOf(s), '', taskNotify))
}

/** Adds the fencing of the `regular` plan to the `stops`, in its order. */
export function withFencingOf(
  stops: SortedMap<number, Step>,
  regular: SortedMap<number, Step>,
): SortedMap<number, Step> {
  const fences = fencingSteps(regular)
  const offset = int(
    max(new List<number>(pairs(stops).map(([id, s]) => max(union(s.after, setOf<number>([id])), '64:21'))), '64:16') +
      1,
    '64:16',
  )
  return merge(
    stops,
    mapOf<number, Step>(
      pairs(fences).map(
        ([id2, s2]) => [
          int(offset + id2, '68:9'),
          alter(s2, {
            action: -1,
            after: setOf<number>(
              intersect(withPredecessors(regular, setOf<number>([id2])), keysOf(fences)).items.filter(
                other => other !== id2
              ).map(other => int(offset + other, '71:20')),
            ),
          }),
        ] as const
      ),
    ),
  )
}
