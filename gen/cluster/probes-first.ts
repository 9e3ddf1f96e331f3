// Written by `npm run gen` from spec/cluster/probes-first.mu. Do not edit.

import { alter, among, dropKeys, emptySet, given, mapValues, pairs, size, union } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import { isActionEntry, showsFailure } from '../cluster/history-entries.ts'
import { type Job, isProbe, nodeHistoryOf, outcomesOf } from '../cluster/outcomes.ts'
import { type Step, type StepCommand, necessaryFor, probedResource, taskOf, withSuccessors } from '../cluster/steps.ts'
import { isUrgent, withoutTicket } from '../cluster/ticket-loss.ts'
import type { Cib } from '../policy/cib.ts'
import { statusDone, taskMonitor, taskStart } from '../policy/ocf.ts'
import type { SchedulerState } from '../policy/state.ts'

/**
 * Nothing acts on a resource's unknown state before its probe has answered.
 *
 * The scheduler takes a resource that has not been probed for stopped. If it is in fact running, the graph may restart the resources
 * that depend on it, move others to make room for it, or promote a second instance. The scheduler orders only some of those actions
 * after the probe. The controller therefore runs such a graph's probes alone, and then computes another transition.
 *
 * `CleanupOfClone` (cluster/models/ordinary-day) checks this as `noNeedlessStop`.
 */

const file = 'spec/cluster/probes-first.mu'
const { itemAt } = partialOps(file)

const PseudoAction$ = maker<StepCommand>('kind')

/**
 * The steps that need not wait for the answers of the probes. These are all of them if the others only start resources, unless a probe
 * is `likelyActive`. Fencing never waits, and neither do the stops for a lost ticket or a lost quorum, which have deadlines.
 * Probes that follow an unfencing are waited for only if one is `likelyActive`, and while `unfencingWorks`, since it may fail for ever.
 * `promotingAfterProbes` still covers them.
 */
export function probesFirst(
  steps: SortedMap<number, Step>,
  work: SchedulerState,
  likelyActive: boolean,
  unfencingWorks: boolean,
): SortedMap<number, Step> {
  const unfencing = likelyActive && unfencingWorks
    ? setOf<number>(
        pairs(steps).filter(([id, s]) => given(s.deed, it => it.kind === 'Fences' && it.action === 'on')).map(
          ([id, s]) => id
        ),
      )
    : emptySet<number>()
  const afterFencing = withSuccessors(
    steps,
    setOf<number>(
      pairs(dropKeys(steps, unfencing)).filter(([id2, s2]) => s2.deed.kind === 'Fences').map(([id2, s2]) => id2),
    ),
  )
  const probes = setOf<number>(
    pairs(dropKeys(steps, afterFencing)).filter(([id3, s3]) => probedResource(s3) !== null).map(([id3, s3]) => id3),
  )
  if (size(probes) === 0 ||
    !work.options.quorate && work.options.policy !== 'Freeze' && work.options.policy !== 'Ignore') {
    return steps
  }
  if (onlyStarts(steps) && !(likelyActive && steps.values.some(s4 => taskOf(s4) === taskStart))) {
    return steps
  }
  return necessaryFor(steps, union(probes, urgentAmong(steps, work.cib)))
}

/**
 * Skips the probes whose answer is in the history. If the scheduler matches the members of a cloned group on one node to different
 * instances, it asks for such a probe in every graph, and the rest of the graph would never run.
 */
export function withoutAnsweredProbes(steps: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  return mapValues(
    steps,
    s => given(
      s.deed,
      it =>
        it.kind === 'Runs' && (isProbe(it.job) && isAnswered(it.job, it.host, cib))
          ? alter(s, { deed: PseudoAction$({ kind: 'Passes' }) })
          : s,
    ),
  )
}

export function isAnswered(probe: Job, host: number, cib: Cib): boolean {
  return outcomesOf(nodeHistoryOf(itemAt(cib.nodes, host, '46:40')), probe).items.some(
    o => isActionEntry(o) && o.task === taskMonitor && o.status === statusDone && !showsFailure(o)
  )
}

export function urgentAmong(steps: SortedMap<number, Step>, cib: Cib): SortedSet<number> {
  const names = withoutTicket(cib)
  return setOf<number>(
    pairs(steps).filter(
      ([id, s]) => isUrgent(s, names) && !given(s.deed, it => it.kind === 'Fences' && it.action === 'on')
    ).map(([id, s]) => id),
  )
}

export function onlyStarts(steps: SortedMap<number, Step>): boolean {
  return steps.values.every(s => among<string>(taskOf(s), '', taskMonitor, taskStart))
}
