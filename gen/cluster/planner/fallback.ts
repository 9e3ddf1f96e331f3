// Written by `npm run gen` from spec/cluster/planner/fallback.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import {
  alter,
  among,
  emptyMap,
  emptySet,
  first,
  get,
  given,
  has,
  indices,
  keepKeys,
  keysOf,
  mapValues,
  meets,
  merge,
  only,
  pairs,
  put,
  size,
  sortBy,
  toSet,
  union,
  valuesOf,
  without,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import { contextOf, isBannedFrom, isProbedOn, limitsOf, metaAttributes } from '../../cluster/gate/limits.ts'
import type { RoleRecord } from '../../cluster/gate/roles.ts'
import { isActionEntry, lastAction, mayRun, showsFailure } from '../../cluster/history-entries.ts'
import { type Instance, type Job, jobFor, nodeHistoryOf } from '../../cluster/outcomes.ts'
import { activeIn, isOnline } from '../../cluster/peers.ts'
import { type PlanInput, hostsAmong } from '../../cluster/planner.ts'
import { withHiddenRoles } from '../../cluster/planner/hidden-roles.ts'
import {
  type StopOrder,
  closureOf,
  inStopOrder,
  lowerings,
  relate,
  stopOrderOf,
} from '../../cluster/planner/stop-order.ts'
import { lineage } from '../../cluster/recovery.ts'
import { type Step, type StepCommand, defaultOperationTimeout } from '../../cluster/steps.ts'
import {
  dependencies,
  dependents,
  mayHave,
  mayRunWithoutTicket,
  underDeadman,
  withoutTicket,
} from '../../cluster/ticket-loss.ts'
import {
  type Cib,
  CibShape,
  type History,
  type Lowering,
  type NodeEntry,
  type OpHistoryEntry,
  type Ticket,
  deletionsIn,
} from '../../policy/cib.ts'
import {
  effectiveExitCode,
  exitFailedPromoted,
  exitPromoted,
  statusPending,
  taskDemote,
  taskMonitor,
  taskPromote,
  taskStop,
} from '../../policy/ocf.ts'
import { type NoQuorumPolicy, type Options, OptionsShape, promoted } from '../../policy/state.ts'
import { orphanEntry } from '../../policy/unpack/history.ts'
import { attributesOf } from '../../policy/unpack/nodes.ts'
import { optionsOf } from '../../policy/unpack/options.ts'
import { type Value, ValueShape, boolValue, durationValue, merged, textValue } from '../../policy/values.ts'

/**
 * The steps of a cluster whose planner fails. They start nothing, and come from the CIB without the scheduler.
 *
 * They stop or demote the managed resources that have lost their ticket or quorum, that were deleted, or whose node shuts down. They
 * fence only for a lost ticket, because another site takes over regardless. They send no notifications, and lock no resource.
 */

const file = 'spec/cluster/planner/fallback.mu'
const { $attempt, itemAt, range, valueAt } = partialOps(file)

/** A CIB with its options, and the index and the meta-attributes of each primitive. */
export type Outline = Rec & {
  readonly cib: Cib
  readonly options: Options
  readonly entries: SortedMap<string, number>
  readonly meta: SortedMap<string, SortedMap<string, Value>>
}

export const OutlineShape: RecordShape = {
  kind: 'record',
  name: 'Outline',
  tag: false,
  fields: [
    { name: 'cib', shape: CibShape },
    { name: 'options', shape: OptionsShape },
    { name: 'entries', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'int' } } },
    {
      name: 'meta',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'map', key: { kind: 'text' }, of: ValueShape } },
    },
  ],
}

const Outline$ = maker<Outline>('cib', 'options', 'entries', 'meta')
const RunOperation$ = maker<StepCommand>('kind', 'host', 'job')
const PseudoAction$ = maker<StepCommand>('kind')
const ShutDownNode$ = maker<StepCommand>('kind', 'host')
const FenceNode$ = maker<StepCommand>('kind', 'host', 'action')
const Step$ = maker<Step>('deed', 'action', 'after', 'begun')
const History$ = maker<History>(
  'name',
  'number',
  'class',
  'provider',
  'type',
  'outcomes',
  'changedSinceStart',
  'cleanedUp',
)

const Policy$Ignore$Freeze = setOf<NoQuorumPolicy>(['Ignore', 'Freeze'])

export function outlineOf(cib: Cib): Outline {
  const entries = mapOf<string, number>(
    indices(cib.resources).items.filter(e => itemAt(cib.resources, e, '28:82').sort === 'Primitive').map(
      e => [itemAt(cib.resources, e, '28:19').name, e] as const
    ),
  )
  const meta = mapValues(entries, e2 => metaAttributes(cib, lineage(cib, e2)))
  return Outline$({ cib, options: optionsOf(cib), entries, meta })
}

export function fallbackSteps(input2: PlanInput): SortedMap<number, Step> {
  const cib = withHiddenRoles(
    input2.cluster.cib,
    input2.cluster.hosts,
    input2.roles ?? emptyMap<NodeId, SortedMap<Instance, RoleRecord>>(),
  )
  const outline = outlineOf(cib)
  let order: StopOrder = stopOrderOf(cib)
  for (const deletion of deletionsIn(cib).items) {
    for (const [one, others] of pairs(deletion.awaits)) {
      if (has(deletion.operations, one.name)) {
        order = alter(order, { awaits: relate(order.awaits, setOf<Lowering>([one]), others) })
      }
    }
  }
  const forTickets = closureOf(order.entails, lostWithTickets(cib))
  const due = mapOf<number, SortedSet<Lowering>>(
    indices(cib.nodes).items.filter(h => isOnline(itemAt(cib.nodes, h, '46:20'))).map(
      h => [
        h,
        input2.startingUp ? forTickets : union(forTickets, dueOn(outline, itemAt(cib.nodes, h, '44:77'))),
      ] as const
    ),
  )
  let all: SortedSet<Lowering> = emptySet<Lowering>()
  for (const some of due.values) {
    all = union(all, some)
  }
  let steps: SortedMap<number, Step> = emptyMap<number, Step>()
  let ends: SortedMap<Lowering, number> = emptyMap<Lowering, number>()
  let held: SortedSet<Lowering> = emptySet<Lowering>()
  let occupied: SortedSet<number> = emptySet<number>()
  for (const lowering of inStopOrder(order.awaits, closureOf(order.awaits, all)).items) {
    const awaited = get(order.awaits, lowering) ?? emptySet<Lowering>()
    const earlier = toSet(valuesOf(keepKeys(ends, awaited)))
    const firstId = size(steps)
    if (meets(awaited, held)) {
      held = union(held, setOf<Lowering>([lowering]))
    }
    for (const h3 of pairs(due).filter(([h2, some2]) => has(some2, lowering)).map(([h2, some2]) => h2)) {
      for (const job of probesDue(outline, itemAt(cib.nodes, h3, '62:37'), lowering).items) {
        steps = addStep(steps, RunOperation$({ kind: 'Runs', host: h3, job }), emptySet<number>())
        held = union(held, setOf<Lowering>([lowering]))
        occupied = union(occupied, setOf<number>([h3]))
      }
      for (const history of holders(outline, itemAt(cib.nodes, h3, '67:39'), lowering).items) {
        occupied = union(occupied, setOf<number>([h3]))
        if (isBusy(history) || hasFailedStop(history) && !has(forTickets, lowering)) {
          held = union(held, setOf<Lowering>([lowering]))
        } else if (!meets(awaited, held) && taskFor(history, lowering, valueAt(due, h3, '71:73')) !== '') {
          steps = addStep(
            steps,
            RunOperation$({
              kind: 'Runs',
              host: h3,
              job: timedJob(outline, history, taskFor(history, lowering, valueAt(due, h3, '74:94'))),
            }),
            earlier,
          )
        }
      }
    }
    ends = put(ends, lowering, size(steps))
    steps = addStep(
      steps,
      PseudoAction$({ kind: 'Passes' }),
      union(earlier, toSet(range(firstId, size(steps) - 1, '81:50'))),
    )
  }
  if (size(occupied) === 0) {
    steps = emptyMap<number, Step>()
  }
  for (const h4 of without(keysOf(due), occupied).items) {
    if (isLeaving(itemAt(cib.nodes, h4, '85:18')) && !input2.urgent) {
      steps = addStep(steps, ShutDownNode$({ kind: 'Releases', host: h4 }), emptySet<number>())
    }
  }
  const firstFencing = size(steps)
  for (const h6 of sortBy(
    indices(cib.nodes).items.filter(h5 => mustBeFenced(outline, input2, h5)),
    h5 => [h5 === cib.coordinator, h5],
  )) {
    const others2 = h6 === cib.coordinator ? toSet(range(firstFencing, size(steps) - 1, '90:69')) : emptySet<number>()
    steps = addStep(steps, FenceNode$({ kind: 'Fences', host: h6, action: outline.options.fenceAction }), others2)
  }
  return steps
}

/**
 * Whether a lost ticket still needs a probe, a stop, a demotion or a fencing. A resource that is frozen or unmanaged, or whose stop
 * has failed without fencing, needs none.
 */
export function isVacating(input2: PlanInput): boolean {
  return $attempt<boolean>(() => actsForTicket(input2)) ?? false
}

export function actsForTicket(input2: PlanInput): boolean {
  if (size(withoutTicket(input2.cluster.cib)) === 0) {
    return false
  }
  const cib = withHiddenRoles(
    input2.cluster.cib,
    input2.cluster.hosts,
    input2.roles ?? emptyMap<NodeId, SortedMap<Instance, RoleRecord>>(),
  )
  if (!mayRunWithoutTicket(cib)) {
    return false
  }
  const outline = outlineOf(cib)
  const lost = lostWithTickets(cib)
  return indices(cib.nodes).items.some(
    h => mustBeFenced(outline, input2, h) ||
      isOnline(itemAt(cib.nodes, h, '109:21')) &&
        lost.items.some(
          one => size(probesDue(outline, itemAt(cib.nodes, h, '111:32'), alter(one, { task: taskDemote }))) !== 0 ||
            holders(outline, itemAt(cib.nodes, h, '112:53'), one).items.some(history => !hasFailedStop(history))
        )
  )
}

export function addStep(
  steps: SortedMap<number, Step>,
  command: StepCommand,
  after: SortedSet<number>,
): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  const key = size(steps2)
  steps2 = put(steps2, key, Step$({ deed: command, action: -1, after, begun: false }))
  return steps2
}

/** A ticket on standby is still held, and is not handed over without a plan. */
export function lostWithTickets(cib: Cib): SortedSet<Lowering> {
  let all: SortedSet<Lowering> = emptySet<Lowering>()
  for (const t2 of dependencies(cib).items.filter(t => !has(keysOf(cib.tickets), t.ticket) && t.loss !== 'freeze')) {
    all = union(all, lowerings(dependents(cib, t2), t2.role === promoted && t2.loss !== 'stop' ? taskDemote : taskStop))
  }
  return all
}

export function isLeaving(node: NodeEntry): boolean {
  return boolValue(attributesOf(node), 'shutdown', false)
}

/** The lowerings on a node for other reasons than a ticket. */
export function dueOn(outline: Outline, node: NodeEntry): SortedSet<Lowering> {
  const policy = outline.options.policy
  const withoutQuorum = setOf<string>(
    pairs(outline.entries).filter(
      ([name2, e]) => !outline.cib.quorate &&
        !among<NoQuorumPolicy>(policy, 'Ignore', 'Freeze') &&
        itemAt(outline.cib.resources, e, '144:11').class !== 'stonith' &&
        textValue(valueAt(outline.meta, name2, '145:21'), 'requires', '') !== 'nothing'
    ).map(([name2, e]) => name2),
  )
  const deleted = without(setOf<string>(activeIn(nodeHistoryOf(node)).items.map(h => h.name)), keysOf(outline.entries))
  const stopping = isLeaving(node)
    ? keysOf(outline.entries)
    : only(withoutQuorum, name3 => policy !== 'DemoteAll' || !isPromotable(outline, name3))
  return union(
    lowerings(union(deleted, stopping), taskStop),
    lowerings(union(union(deleted, stopping), withoutQuorum), taskDemote),
  )
}

export function isPromotable(outline: Outline, name2: string): boolean {
  return boolValue(get(outline.meta, name2) ?? emptyMap<string, Value>(), 'promotable', false)
}

export function isManagedOn(outline: Outline, node: NodeEntry, name2: string): boolean {
  return !outline.options.maintenance &&
    !boolValue(attributesOf(node), 'maintenance', false) &&
    given(
      get(outline.meta, name2),
      it =>
        it !== null
          ? boolValue(it, 'is-managed', true) && !boolValue(it, 'maintenance', false)
          : outline.options.stopRemoved,
    )
}

/** The managed instances on a node that may still have the role which a lowering ends. */
export function holders(outline: Outline, node: NodeEntry, lowering: Lowering): List<History> {
  return new List<History>(
    nodeHistoryOf(node).histories.items.filter(
      h => h.name === lowering.name &&
        mayRun(h.outcomes) &&
        isManagedOn(outline, node, h.name) &&
        (lowering.task === taskStop ||
          showsPromotion(h) ||
          isPromotable(outline, h.name) && (isBusy(h) || failedTask(h) !== ''))
    ),
  )
}

export function showsPromotion(history: History): boolean {
  return history.outcomes.items.some(
    o => !o.latest &&
      (o.task === taskPromote || among<number>(effectiveExitCode(o.code), exitPromoted, exitFailedPromoted))
  )
}

/** The task of the last action if that has failed, or else an empty text. */
export function failedTask(history: History): string {
  const o = lastAction(history.outcomes)
  if (o !== null) {
    if (showsFailure(o)) {
      return o.task
    }
  }
  {
    return ''
  }
}

export function hasFailedStop(history: History): boolean {
  return failedTask(history) === taskStop
}

/** Whether an operation is in flight whose result decides the next step. A stop can be queued behind any other. */
export function isBusy(history: History): boolean {
  return isPending(history, setOf<string>([taskMonitor, taskDemote, taskStop]))
}

export function isPending(history: History, tasks: SortedSet<string>): boolean {
  return history.outcomes.items.some(o => isActionEntry(o) && o.status === statusPending && has(tasks, o.task))
}

/**
 * The operation for a holder, or an empty text. Only a stop ends an unknown role, and a failed stop is not repeated.
 */
export function taskFor(history: History, lowering: Lowering, due: SortedSet<Lowering>): string {
  return hasFailedStop(history)
    ? ''
    : lowering.task === taskStop || showsPromotion(history) && failedTask(history) !== taskDemote
        ? lowering.task
        : has(due, alter(lowering, { task: taskStop })) ? '' : taskStop
}

/** A restarted daemon has no histories. The probes belong to the demotion, which every stop entails and awaits. */
export function probesDue(outline: Outline, node: NodeEntry, lowering: Lowering): List<Job> {
  const known = setOf<number | null>(
    nodeHistoryOf(node).histories.items.filter(h => h.name === lowering.name).map(h => h.number),
  )
  if (lowering.task !== taskDemote || has(known, null) || !has(outline.entries, lowering.name)) {
    return List.of<Job>()
  }
  const limits = limitsOf(outline.cib, lowering.name)
  const r = itemAt(outline.cib.resources, valueAt(outline.entries, lowering.name, '209:33'), '209:11')
  const blank = History$({
    name: r.name,
    number: null,
    class: r.class,
    provider: r.provider,
    type: r.type,
    outcomes: List.of<OpHistoryEntry>(),
    changedSinceStart: null,
    cleanedUp: false,
  })
  return new List<Job>(
    without(limits.numbers, known).items.filter(number2 => r.class !== 'stonith' && isProbedOn(limits, node)).map(
      number2 => timedJob(outline, alter(blank, { number: number2 }), taskMonitor)
    ),
  )
}

export function timedJob(outline: Outline, history: History, task: string): Job {
  const entry = given(
    get(outline.entries, history.name),
    it => it !== null ? itemAt(outline.cib.resources, it, '220:16') : orphanEntry(outline.cib, history),
  )
  const context = alter(contextOf(entry), { operation: task, interval: 0 })
  const own = first(
    new List<SortedMap<string, Value>>(
      sortBy(entry.operations.items.filter(o => o.name === task), o => [o.interval]).map(
        o => merge(merged(o.blocks, context), o.values)
      ),
    ),
  )
  const timeout = durationValue(
    merge(merged(outline.cib.operationDefaults, context), own ?? emptyMap<string, Value>()),
    'timeout',
    0,
  )
  return jobFor(history, task, timeout > 0 ? timeout : defaultOperationTimeout)
}

/**
 * Whether a node may have a role whose ticket is lost, and is lost itself, has failed to stop it, or falls under `loss-policy=fence`.
 */
export function mustBeFenced(outline: Outline, input2: PlanInput, host: number): boolean {
  const options = outline.options
  const node = itemAt(outline.cib.nodes, host, '234:14')
  const lost = only(lostWithTickets(outline.cib), one => isManagedOn(outline, node, one.name))
  if (size(lost) === 0 || !options.fencing || !options.devices) {
    return false
  }
  if (isOnline(node)) {
    const deadMan = underDeadman(outline.cib)
    return lost.items.some(
      one2 => holders(outline, node, one2).items.some(
        h => hasFailedStop(h) || has(deadMan, h.name) && showsRole(h, one2)
      )
    )
  }
  return (options.quorate || options.policy === 'Ignore') &&
    !input2.startingUp &&
    !has(hostsAmong(input2.cluster, input2.inGracePeriod), host) &&
    (node.peer !== null || options.startupFencing) &&
    mayHave(node, setOf<string>(lost.items.map(one3 => one3.name)))
}

/** A pending probe, or trouble with an unpromoted instance, is no reason for a fencing. */
export function showsRole(history: History, lowering: Lowering): boolean {
  return lowering.task === taskStop
    ? !isPending(history, setOf<string>([taskMonitor]))
    : showsPromotion(history) || failedTask(history) === taskDemote
}

/** The fence devices that are disabled, or banned from a host. */
export function barredWithoutPlan(cib: Cib, host: number): SortedSet<string> {
  return setOf<string>(
    indices(cib.resources).items.filter(
      e => itemAt(cib.resources, e, '261:11').class === 'stonith' &&
        (textValue(metaAttributes(cib, lineage(cib, e)), 'target-role', '') === 'stopped' ||
          isBannedFrom(limitsOf(cib, itemAt(cib.resources, e, '264:41').name), itemAt(cib.nodes, host, '264:65')))
    ).map(e => itemAt(cib.resources, e, '259:5').name),
  )
}
