// Written by `npm run gen` from spec/cluster/steps.mu. Do not edit.

import { $delegated } from '../../src/core/delegation.ts'
import { memoised } from '../../src/core/memo.ts'
import {
  alter,
  among,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  given,
  has,
  indices,
  keepKeys,
  keepPairs,
  keysOf,
  mapValues,
  meets,
  only,
  pairs,
  put,
  size,
  sortBy,
  toSet,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import { isActionEntry, mayRun, runs, showsFailure } from '../cluster/history-entries.ts'
import { type Job, JobShape, isProbe, nodeHistoryOf, outcomesOf } from '../cluster/outcomes.ts'
import { isOnline } from '../cluster/peers.ts'
import type { Cib, OpHistoryEntry } from '../policy/cib.ts'
import {
  exitNotRunning,
  exitOk,
  exitPromoted,
  taskDemote,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskNotify,
  taskPromote,
  taskReloadAgent,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'
import { type Transition, schedule } from '../policy/scheduler.ts'
import { infinity } from '../policy/scores.ts'
import {
  type Action,
  type ActionKey,
  ActionKeyShape,
  type Resource,
  type SchedulerState,
  type Task,
  allNamed,
  promoted,
  stopped,
  topOf,
  unknown_,
} from '../policy/state.ts'
import { operationOptions } from '../policy/unpack/failures.ts'
import { promotedMax } from '../policy/unpack/resources.ts'
import { durationValue } from '../policy/values.ts'

/**
 * Converts the scheduler's transition graph to the steps that the controller executes. A step corresponds to a synapse of Pacemaker's
 * graph: an action, and the actions that must finish before it.
 */

const file = 'spec/cluster/steps.mu'
const { itemAt, round, valueAt } = partialOps(file)

/** The action of a step. `host` is a node's index in the CIB. */
export type StepCommand =
  | Rec & { readonly kind: 'Passes' }
  | Rec & { readonly kind: 'Runs'; readonly host: number; readonly job: Job }
  | Rec & { readonly kind: 'Ends'; readonly host: number; readonly job: Job }
  | Rec & { readonly kind: 'Forgives'; readonly host: number; readonly name: string }
  | Rec & { readonly kind: 'Forgets'; readonly host: number; readonly name: string }
  | Rec & { readonly kind: 'Fences'; readonly host: number; readonly action: string }
  | Rec & { readonly kind: 'Releases'; readonly host: number }

/**
 * `action` is the action's index in the transition, or -1 for a probe that the controller added. `after` holds the ids of the steps
 * that must finish first.
 */
export type Step = Rec & {
  /** command */ readonly deed: StepCommand
  readonly action: number
  readonly after: SortedSet<number>
  readonly begun: boolean
}

/** Identifies an action independently of its index. */
export type Identity = Rec & {
  readonly name: string
  readonly number: number | null
  readonly key: ActionKey
  readonly host: number | null
}

export type Placed = Rec & { readonly host: number; readonly name: string; readonly number: number | null }

export const StepCommandShape: EnumShape = {
  kind: 'enum',
  name: 'Deed',
  source: 'StepCommand',
  cases: [
    { name: 'Passes', source: 'PseudoAction', fields: [] },
    {
      name: 'Runs',
      source: 'RunOperation',
      fields: [{ name: 'host', shape: { kind: 'int' } }, { name: 'job', shape: JobShape }],
    },
    {
      name: 'Ends',
      source: 'CancelOperation',
      fields: [{ name: 'host', shape: { kind: 'int' } }, { name: 'job', shape: JobShape }],
    },
    {
      name: 'Forgives',
      source: 'ClearFailCount',
      fields: [{ name: 'host', shape: { kind: 'int' } }, { name: 'name', shape: { kind: 'text' } }],
    },
    {
      name: 'Forgets',
      source: 'DeleteHistory',
      fields: [{ name: 'host', shape: { kind: 'int' } }, { name: 'name', shape: { kind: 'text' } }],
    },
    {
      name: 'Fences',
      source: 'FenceNode',
      fields: [{ name: 'host', shape: { kind: 'int' } }, { name: 'action', shape: { kind: 'text' } }],
    },
    { name: 'Releases', source: 'ShutDownNode', fields: [{ name: 'host', shape: { kind: 'int' } }] },
  ],
}

export const StepShape: RecordShape = {
  kind: 'record',
  name: 'Step',
  tag: false,
  fields: [
    { name: 'deed', source: 'command', shape: StepCommandShape },
    { name: 'action', shape: { kind: 'int' } },
    { name: 'after', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'begun', shape: { kind: 'bool' } },
  ],
}

export const IdentityShape: RecordShape = {
  kind: 'record',
  name: 'Identity',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'key', shape: ActionKeyShape },
    { name: 'host', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const PlacedShape: RecordShape = {
  kind: 'record',
  name: 'Placed',
  tag: false,
  fields: [
    { name: 'host', shape: { kind: 'int' } },
    { name: 'name', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

const Step$ = maker<Step>('deed', 'action', 'after', 'begun')
const Identity$ = maker<Identity>('name', 'number', 'key', 'host')
const PseudoAction$ = maker<StepCommand>('kind')
const RunOperation$ = maker<StepCommand>('kind', 'host', 'job')
const Placed$ = maker<Placed>('host', 'name', 'number')
const FenceNode$ = maker<StepCommand>('kind', 'host', 'action')
const ShutDownNode$ = maker<StepCommand>('kind', 'host')
const ClearFailCount$ = maker<StepCommand>('kind', 'host', 'name')
const DeleteHistory$ = maker<StepCommand>('kind', 'host', 'name')
const CancelOperation$ = maker<StepCommand>('kind', 'host', 'job')
const Job$ = maker<Job>(
  'name',
  'number',
  'class',
  'provider',
  'type',
  'task',
  'interval',
  'timeout',
  'expected',
  'notifies',
)

/** The default timeout of an operation, in milliseconds. */
export const defaultOperationTimeout: number = 20000

export function stepsOf(cib: Cib): SortedMap<number, Step> {
  return stepsIn($delegated('cluster/steps.runScheduler', runScheduler, cib))
}

/** Runs the scheduler. */
export function runScheduler(cib: Cib): Transition {
  return memoised(
    'cluster/steps.runScheduler',
    [cib],
    () => {
      return schedule(cib)
    },
  )
}

/** The steps of a transition by action index, without those that can never run. */
export function stepsIn(transition: Transition): SortedMap<number, Step> {
  const never2 = unrunnableActions(transition)
  return mapOf<number, Step>(
    transition.synapses.items.filter(s => !has(never2, s.action)).map(
      s => [
        s.action,
        Step$({
          deed: stepCommandOf(transition.work, itemAt(transition.work.actions, s.action, '47:47')),
          action: s.action,
          after: toSet(s.inputs),
          begun: false,
        }),
      ] as const
    ),
  )
}

/** The actions that wait, directly or indirectly, for an action that is not in the graph. */
export function unrunnableActions(transition: Transition): SortedSet<number> {
  let all: SortedSet<number> = emptySet<number>()
  let more: SortedSet<number> = setOf<number>(
    transition.synapses.items.filter(s => size(s.missing) !== 0).map(s => s.action),
  )
  const limit = size(transition.synapses)
  for (let turn = 0; size(more) !== 0; turn++) {
    round(turn, limit, '61:3')
    all = union(all, more)
    more = setOf<number>(
      transition.synapses.items.filter(s2 => !has(all, s2.action) && s2.inputs.items.some(a => has(all, a))).map(
        s2 => s2.action
      ),
    )
  }
  return all
}

/**
 * The steps renumbered in the order of their `Identity`, so that execution does not depend on the order in which the scheduler created
 * the actions.
 */
export function canonicalSteps(transition: Transition): SortedMap<number, Step> {
  const steps = stepsIn(transition)
  const order = new List<number>(
    sortBy(keysOf(steps).items, a => [identityOf(transition.work, itemAt(transition.work.actions, a, '75:70'))]),
  )
  const numbers = mapOf<number, number>(indices(order).items.map(i => [itemAt(order, i, '76:19'), i] as const))
  return mapOf<number, Step>(
    pairs(steps).map(
      ([a2, s]) => [
        valueAt(numbers, a2, '77:12'),
        alter(s, {
          after: setOf<number>(s.after.items.filter(b => has(numbers, b)).map(b => valueAt(numbers, b, '77:42'))),
        }),
      ] as const
    ),
  )
}

export function identityOf(work: SchedulerState, action: Action): Identity {
  const r = action.resource
  if (r !== null) return Identity$({
    name: itemAt(work.resources, r, '82:20').name,
    number: itemAt(work.resources, r, '82:52').number,
    key: action.key,
    host: action.host,
  })
  return Identity$({ name: '', number: null, key: action.key, host: action.host })
}

/**
 * The notifications and pseudo-actions of infinite priority, which run even after an abort. As in Pacemaker, a clone's instances are
 * still notified of completed actions. This matters because agents often abort transitions by setting promotion scores.
 */
export function unabortable(steps: SortedMap<number, Step>, work: SchedulerState): SortedSet<number> {
  return setOf<number>(
    pairs(steps).filter(
      ([id, s]) => id >= 0 &&
        (same(s.deed, PseudoAction$({ kind: 'Passes' })) || taskOf(s) === taskNotify) &&
        itemAt(work.actions, s.action, '94:11').priority === infinity
    ).map(([id, s]) => id),
  )
}

/** The operations in flight, with their host indices mapped by `moves` after the CIB's node list has changed. */
export function withHostsRemapped(
  steps: SortedMap<number, Step>,
  moves: SortedMap<number, number>,
): SortedMap<number, Step> {
  let kept: SortedMap<number, Step> = emptyMap<number, Step>()
  for (const [id, step] of pairs(steps)) {
    const it = step.deed
    matched: {
      if (it.kind === 'Runs') {
        const { host: h, job } = it
        if (step.begun && has(keysOf(moves), h)) {
          kept = put(
            kept,
            id,
            alter(step, { deed: RunOperation$({ kind: 'Runs', host: valueAt(moves, h, '102:59'), job }) }),
          )
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return kept
}

export function hostOf(step: Step): number | null {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host: h } = it
    return h
  }
  if (it.kind === 'Fences') {
    const { host: h2 } = it
    return h2
  }
  return null
}

export function taskOf(step: Step): string {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { job } = it
    return job.task
  }
  return ''
}

export function inFlight(steps: SortedMap<number, Step>): List<Step> {
  return new List<Step>(steps.values.filter(s => s.begun && s.deed.kind === 'Runs'))
}

/**
 * Orders each promotion after all probes of its resource. The scheduler does so for starts, but not for the promotion of an instance
 * that is already running. A probe may find another promoted instance on a node whose daemon has restarted.
 */
export function promotingAfterProbes(steps: SortedMap<number, Step>): SortedMap<number, Step> {
  return mapValues(
    steps,
    s => given(
      s.deed,
      it =>
        it.kind === 'Runs' && it.job.task === taskPromote
          ? alter(s, {
              after: union(
                s.after,
                setOf<number>(
                  pairs(steps).filter(([p, other]) => probedResource(other) === it.job.name).map(([p, other]) => p),
                ),
              ),
            })
          : s,
    ),
  )
}

/**
 * Orders each promotion after the demotions of its resource on other nodes. The scheduler, like Pacemaker's, omits that for a cloned group
 * of which only the first members are promoted.
 */
export function promotingAfterDemotions(steps: SortedMap<number, Step>): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  for (const [id, s] of pairs(steps2)) {
    const it = s.deed
    matched: {
      if (it.kind === 'Runs') {
        const { host: h, job } = it
        if (job.task === taskPromote) {
          const demotions = setOf<number>(
            pairs(steps2).filter(([d, other]) => demotesElsewhere(other, job.name, h)).map(([d, other]) => d),
          )
          const missing = size(demotions) === 0
            ? emptySet<number>()
            : without(demotions, withPredecessors(steps2, setOf<number>([id])))
          if (size(missing) !== 0) {
            steps2 = put(
              steps2,
              id,
              alter(valueAt(steps2, id, '137:26'), {
                after: union(s.after, without(missing, withSuccessors(steps2, setOf<number>([id])))),
              }),
            )
          }
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return steps2
}

export function demotesElsewhere(step: Step, name2: string, host: number): boolean {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host: h, job } = it
    return job.task === taskDemote && job.name === name2 && h !== host
  }
  return false
}

/**
 * The recurring monitors that expect a resource to run where the graph leaves it stopped. After a broken migration, the scheduler may
 * match two instances of an anonymous clone to the same resource on a node, and stop only one of them.
 */
export function monitorsOfStopped(steps: SortedMap<number, Step>): SortedSet<number> {
  let stopping: SortedSet<Placed> = emptySet<Placed>()
  let starting: SortedSet<Placed> = emptySet<Placed>()
  let monitors: SortedMap<number, Placed> = emptyMap<number, Placed>()
  for (const [id, s] of pairs(steps)) {
    const it = s.deed
    if (it.kind === 'Runs') {
      const { host: h, job } = it
      const placed = Placed$({ host: h, name: job.name, number: job.number })
      if (job.task === taskStop) {
        stopping = union(stopping, setOf<Placed>([placed]))
      }
      if (among<string>(job.task, taskStart, taskMigrateFrom)) {
        starting = union(starting, setOf<Placed>([placed]))
      }
      if (job.interval > 0 && job.expected !== exitNotRunning) {
        monitors = put(monitors, id, placed)
      }
    } else {}
  }
  return setOf<number>(
    pairs(monitors).filter(([id2, placed2]) => has(stopping, placed2) && !has(starting, placed2)).map(
      ([id2, placed2]) => id2
    ),
  )
}

/** The resource that a step probes, if it is a probe. */
export function probedResource(step: Step): string | null {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { job } = it
    if (isProbe(job)) {
      return job.name
    }
  }
  {
    return null
  }
}

/** The steps `some`, and all steps that wait for them directly or indirectly. */
export function withSuccessors(steps: SortedMap<number, Step>, some: SortedSet<number>): SortedSet<number> {
  let all: SortedSet<number> = some
  let more: SortedSet<number> = some
  const limit = size(steps)
  for (let turn = 0; size(more) !== 0; turn++) {
    round(turn, limit, '174:3')
    more = setOf<number>(pairs(dropKeys(steps, all)).filter(([id, s]) => meets(s.after, more)).map(([id, s]) => id))
    all = union(all, more)
  }
  return all
}

/** The steps `some`, and all steps that they wait for directly or indirectly. */
export function withPredecessors(steps: SortedMap<number, Step>, some: SortedSet<number>): SortedSet<number> {
  let all: SortedSet<number> = some
  let more: SortedSet<number> = some
  const limit = size(steps)
  for (let turn = 0; size(more) !== 0; turn++) {
    round(turn, limit, '185:3')
    let before2: SortedSet<number> = emptySet<number>()
    for (const id of more.items) {
      before2 = union(before2, valueAt(steps, id, '187:41').after)
    }
    more = only(without(before2, all), id2 => has(steps, id2))
    all = union(all, more)
  }
  return all
}

/** The steps `some` and all that they wait for, followed by the notifications that report their completion. */
export function necessaryFor(steps: SortedMap<number, Step>, some: SortedSet<number>): SortedMap<number, Step> {
  const kept = withPredecessors(steps, some)
  const reports = setOf<number>(pairs(steps).filter(([id, s]) => isPseudoOrPostNotification(s)).map(([id, s]) => id))
  return dropKeys(steps, withSuccessors(steps, without(without(keysOf(steps), kept), reports)))
}

export function isPseudoOrPostNotification(step: Step): boolean {
  const other = step.deed
  if (other.kind === 'Runs') {
    const { job } = other
    const key = job.notifies
    if (key !== null) return key.moment === 'post'
    return false
  }
  return same(other, PseudoAction$({ kind: 'Passes' }))
}

/**
 * Removes unsafe starts in a partition without quorum under `no-quorum-policy=freeze` or `demote`. The
 * scheduler recovers resources that are active in the partition, and counts a failed probe as active. But such a resource may be running
 * on an unfenced node outside the partition, so it is only stopped.
 */
export function withoutUnsafeRecoveries(steps: SortedMap<number, Step>, work: SchedulerState): SortedMap<number, Step> {
  const policy = work.options.policy
  if (work.options.quorate || !(policy === 'Freeze' || policy === 'DemoteAll')) {
    return steps
  }
  return dropKeys(
    steps,
    withSuccessors(
      steps,
      setOf<number>(
        pairs(steps).filter(
          ([id, s]) => given(
            s.deed,
            it =>
              it.kind === 'Runs'
                ? it.job.task === taskStart &&
                    work.cib.nodes.items.some(
                      n => nodeHistoryOf(n).histories.items.some(h => h.name === it.job.name && isDoubtful(h.outcomes))
                    )
                : false,
          )
        ).map(([id, s]) => id),
      ),
    ),
  )
}

export function isDoubtful(outcomes: List<OpHistoryEntry>): boolean {
  return mayRun(outcomes) && !runs(outcomes)
}

/**
 * The steps that clear existing fail counts, and can begin at once. The scheduler still places resources by those counts, so its graph may
 * stop a resource that the next one would leave alone. These steps therefore run first, and the rest of the graph is discarded.
 */
export function clearingsIn(steps: SortedMap<number, Step>, cib: Cib): SortedMap<number, Step> {
  return keepPairs(
    steps,
    (id, s) => given(
      s.deed,
      it =>
        it.kind === 'Forgives'
          ? size(s.after) === 0 &&
              isOnline(itemAt(cib.nodes, it.host, '241:36')) &&
              itemAt(cib.nodes, it.host, '241:66').failures.items.some(f => f.name === it.name)
          : false,
    ),
  )
}

/**
 * Whether a stop replaces a failed action whose fail count has been cleared. Until then its `on-fail` may keep the resource stopped.
 */
export function endsClearedFailure(steps: SortedMap<number, Step>, cib: Cib): boolean {
  return steps.values.some(
    s => given(
      s.deed,
      it =>
        it.kind === 'Runs' && it.job.task === taskStop
          ? hasClearedFailure(outcomesOf(nodeHistoryOf(itemAt(cib.nodes, it.host, '250:101')), it.job))
          : false,
    )
  )
}

export function hasClearedFailure(entries: List<OpHistoryEntry>): boolean {
  return entries.items.some(o => isActionEntry(o) && showsFailure(o)) && !entries.items.some(o2 => o2.latest)
}

/**
 * Whether a fencing erases a lost node's record of a failure, whose resource the graph leaves stopped or unpromoted.
 */
export function fencesAwayFailure(steps: SortedMap<number, Step>, work: SchedulerState): boolean {
  let names: SortedSet<string> = emptySet<string>()
  for (const s of steps.values) {
    const it = s.deed
    matched: {
      if (it.kind === 'Fences') {
        const { host: h } = it
        if (!isOnline(itemAt(work.cib.nodes, h, '260:54'))) {
          names = union(
            names,
            setOf<string>(
              nodeHistoryOf(itemAt(work.cib.nodes, h, '265:38')).histories.items.filter(
                one => one.outcomes.items.some(o => showsFailure(o))
              ).map(one => one.name),
            ),
          )
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return names.items.some(
    name2 => allNamed(work, name2).items.every(
      r => itemAt(work.resources, r, '273:9').place === null ||
        itemAt(work.resources, topOf(work, r), '274:14').promotable && !isFullyPromoted(work, name2)
    )
  )
}

/** For each host, the action of the fencing step that has begun. */
export function fencingIn(steps: SortedMap<number, Step>): SortedMap<number, string> {
  let actions: SortedMap<number, string> = emptyMap<number, string>()
  for (const step of steps.values) {
    const it = step.deed
    matched: {
      if (it.kind === 'Fences') {
        const { host: h, action } = it
        if (step.begun) {
          actions = put(actions, h, action)
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return actions
}

/**
 * The steps that can begin. A graph can contain a cycle: unfencing waits for a stop, which waits for a probe, which waits for the
 * unfencing. If no step is unblocked or in progress, the unfencing goes first, or else the probes. Neither activates a resource.
 */
export function readySteps(steps: SortedMap<number, Step>): List<number> {
  const next = new List<number>(pairs(steps).filter(([id, s]) => isUnblocked(steps, s)).map(([id, s]) => id))
  if (size(next) !== 0 || steps.values.some(s2 => s2.begun)) {
    return next
  }
  const unfencing = new List<number>(
    pairs(steps).filter(
      ([id2, s3]) => given(s3.deed, it => it.kind === 'Fences' && it.action === 'on') &&
        !keepKeys(steps, s3.after).values.some(other => other.deed.kind === 'Fences')
    ).map(([id2, s3]) => id2),
  )
  if (size(unfencing) !== 0) {
    return unfencing
  }
  return new List<number>(pairs(steps).filter(([id3, s4]) => probedResource(s4) !== null).map(([id3, s4]) => id3))
}

/**
 * Whether a step has not begun and its predecessors have finished. A shutdown also waits for the node's probes and monitors, which may
 * find a resource to stop.
 */
export function isUnblocked(steps: SortedMap<number, Step>, s: Step): boolean {
  return !s.begun &&
    !s.after.items.some(id => has(steps, id)) &&
    given(
      s.deed,
      it =>
        it.kind === 'Releases'
          ? !steps.values.some(other => hostOf(other) === it.host && taskOf(other) === taskMonitor)
          : true,
    )
}

export function stepCommandOf(work: SchedulerState, action: Action): StepCommand {
  if (action.pseudo) {
    return PseudoAction$({ kind: 'Passes' })
  }
  const h = action.host
  if (h === null) return PseudoAction$({ kind: 'Passes' })
  const r = action.resource
  if (r === null) return action.task === 'Fence'
    ? FenceNode$({ kind: 'Fences', host: h, action: action.key.moment === 'on' ? 'on' : work.options.fenceAction })
    : action.task === 'Shutdown' ? ShutDownNode$({ kind: 'Releases', host: h }) : PseudoAction$({ kind: 'Passes' })
  const task = action.task
  if (task === 'ClearFailures') return ClearFailCount$({
    kind: 'Forgives',
    host: h,
    name: itemAt(work.resources, r, '321:56').name,
  })
  if (task === 'Delete') return DeleteHistory$({
    kind: 'Forgets',
    host: h,
    name: itemAt(work.resources, r, '322:48').name,
  })
  if (task === 'ClearHistory') return DeleteHistory$({
    kind: 'Forgets',
    host: h,
    name: itemAt(work.resources, r, '323:54').name,
  })
  if (task === 'Cancel') return CancelOperation$({
    kind: 'Ends',
    host: h,
    job: jobOf(work, r, taskMonitor, action.key),
  })
  return RunOperation$({ kind: 'Runs', host: h, job: jobOf(work, r, agentActionOf(task), action.key) })
}

/** The name of the agent's action for a task. */
export function agentActionOf(task: Task): string {
  if (task === 'Start') return taskStart
  if (task === 'Stop') return taskStop
  if (task === 'Promote') return taskPromote
  if (task === 'Demote') return taskDemote
  if (task === 'Notify') return taskNotify
  if (task === 'MigrateTo') return taskMigrateTo
  if (task === 'MigrateFrom') return taskMigrateFrom
  if (task === 'Reload') return taskReloadAgent
  return taskMonitor
}

export function jobOf(work: SchedulerState, r: number, task: string, key: ActionKey): Job {
  const resource = itemAt(work.resources, r, '348:18')
  const entry = itemAt(work.cib.resources, resource.entry, '349:15')
  const asked = durationValue(operationOptions(work, r, task, key.interval), 'timeout', defaultOperationTimeout)
  return Job$({
    name: resource.name,
    number: resource.unique ? resource.number : null,
    class: entry.class,
    provider: entry.provider,
    type: entry.type,
    task,
    interval: key.interval,
    timeout: asked > 0 ? asked : defaultOperationTimeout,
    expected: task === taskMonitor ? expectedExitCode(resource, key.interval) : exitOk,
    notifies: task === taskNotify ? key : null,
  })
}

/** The expected exit code of a monitor, according to its role. A probe expects a stopped resource. */
export function expectedExitCode(resource: Resource, interval: number): number {
  if (interval === 0) {
    return exitNotRunning
  }
  const role: number = given(
    first(
      new List<number>(
        resource.operations.items.filter(o => o.name === taskMonitor && o.interval === interval).map(o => o.role),
      ),
    ),
    it => it !== null ? it : unknown_,
  )
  return role === promoted ? exitPromoted : role === stopped ? exitNotRunning : exitOk
}

/**
 * Whether a transition stops an instance of a promotable clone beyond `clone-max`. While that instance is active, its node's promotion
 * score applies to no other instance, so only a further transition can promote one that takes its place.
 */
export function stopsSurplusInstance(transition: Transition): boolean {
  const work = transition.work
  return transition.synapses.items.some(
    s => itemAt(work.actions, s.action, '381:7').task === 'Stop' &&
      given(
        itemAt(work.actions, s.action, '382:19').resource,
        it =>
          it !== null
            ? itemAt(work.resources, it, '383:22').removed &&
                itemAt(work.resources, topOf(work, it), '383:52').promotable
            : false,
      )
  )
}

/**
 * Whether an action probes a resource that has promotion scores. The scheduler ignores the score of a node until the resource has been
 * probed there, so a graph with that probe may start an instance that only a further transition promotes.
 */
export function revealsPromotionScore(command: StepCommand, cib: Cib): boolean {
  if (command.kind === 'Runs') {
    const { host: h, job } = command
    return isProbe(job) && itemAt(cib.nodes, h, '391:60').promotions.items.some(score => score.name === job.name)
  }
  return false
}

/**
 * Whether a further transition may promote an instance after this action. The graph that recovers a failed instance may not.
 */
export function mayEnablePromotion(command: StepCommand, cib: Cib): boolean {
  return revealsPromotionScore(command, cib) ||
    (command.kind === 'Runs' && itemAt(cib.nodes, command.host, '399:50').promotions.items.some(
      score => score.name === command.job.name
    )
      ? startsAfterFailure(command, cib)
      : false)
}

export function startsAfterFailure(command: StepCommand, cib: Cib): boolean {
  if (command.kind === 'Runs') {
    const { host: h, job } = command
    if (job.task === taskStart) {
      return outcomesOf(nodeHistoryOf(itemAt(cib.nodes, h, '406:42')), job).items.some(
        o => isActionEntry(o) && showsFailure(o)
      )
    }
  }
  {
    return false
  }
}

/**
 * Whether an action is of a promotable clone. Constraints can make its instances eligible without any promotion score.
 */
export function isOfPromotable(command: StepCommand, work: SchedulerState): boolean {
  if (command.kind === 'Runs') {
    const { job } = command
    return indices(work.resources).items.some(
      r => itemAt(work.resources, r, '414:7').name === job.name &&
        itemAt(work.resources, topOf(work, r), '414:46').promotable
    )
  }
  return false
}

/**
 * Whether an action starts an instance of a clone whose promoted roles the scheduler has all assigned. No further transition is needed
 * then. It would return the role to a node whose promotion has failed, and so interrupt the service after every such failure.
 */
export function startsBesidePromoted(command: StepCommand, work: SchedulerState): boolean {
  if (command.kind === 'Runs') {
    const { job } = command
    if (job.task === taskStart) {
      return isFullyPromoted(work, job.name)
    }
  }
  {
    return false
  }
}

export function isFullyPromoted(work: SchedulerState, name2: string): boolean {
  const chosen = setOf<number>(
    indices(work.resources).items.filter(
      r => itemAt(work.resources, r, '429:11').name === name2 && itemAt(work.resources, r, '429:46').next === promoted
    ),
  )
  return chosen.items.some(r2 => size(chosen) >= promotedMax(work, topOf(work, r2)))
}
