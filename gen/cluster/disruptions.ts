// Written by `npm run gen` from spec/cluster/disruptions.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import { $delegated } from '../../src/core/delegation.ts'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  among,
  append,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  given,
  has,
  indices,
  intersect,
  keepKeys,
  keysOf,
  last,
  mapValues,
  merge,
  only,
  pairs,
  put,
  size,
  subset,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type CallFenceAgent,
  CallFenceAgentShape,
  type FenceAgentResult,
  FenceAgentResultShape,
  type FencingWanted,
  FencingWantedShape,
  type QueryTopology,
  QueryTopologyShape,
} from '../cluster/fencer.ts'
import { runs } from '../cluster/history-entries.ts'
import {
  type Cluster,
  type Execute,
  ExecuteShape,
  type FallbackBegun,
  FallbackBegunShape,
  type FencingOrdered,
  FencingOrderedShape,
  type Planned,
  PlannedShape,
  type SequenceNumber,
  SequenceNumberShape,
} from '../cluster/messages.ts'
import { type Instance, InstanceShape, type Job, type NodeHistory, nodeHistoryOf, sorted } from '../cluster/outcomes.ts'
import { activeIn, isClean, isOnline, withNodeHistory } from '../cluster/peers.ts'
import { withoutFencing } from '../cluster/planner/dead-man.ts'
import { type PoweredOff, PoweredOffShape } from '../cluster/properties.ts'
import { runScheduler, stepsIn } from '../cluster/steps.ts'
import { underDeadman } from '../cluster/ticket-loss.ts'
import { $hashes } from '../hashes.ts'
import type { Cib, FailCountEntry, History, NodeEntry, OpHistoryEntry } from '../policy/cib.ts'
import {
  exitNotRunning,
  exitOk,
  exitPromoted,
  statusDone,
  statusPending,
  taskDemote,
  taskMigrateTo,
  taskMonitor,
  taskPromote,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'
import type { Transition } from '../policy/scheduler.ts'
import { emptyContext, merged, textValue } from '../policy/values.ts'
import { type Regular, RegularShape } from '../totem/types.ts'

/**
 * The fifth guarantee of `cluster/properties`: the cluster disturbs nothing that is healthy.
 *
 * **A healthy resource is stopped, demoted or moved, and a node is fenced, only if the scheduler would do so given the true state of
 * the machines** (`NoNeedlessDisruption`). `cluster/dry-runs` has the second half of the guarantee.
 *
 * src/docs/guarantees.md has the assumptions. The terms mean the following:
 *
 * - A node is healthy only while its daemon runs and reaches all other nodes. After a loss it counts as unhealthy until a device has
 * fenced it once, or the faults have ended. A full disk or a slow membership change does not make a node unhealthy.
 * - A call of a device is repeated if a third node joins meanwhile or before the target is back, because the target may have worked with that node.
 * It is also repeated if the target rejoins meanwhile and the cluster uses unfencing, which may have undone the call.
 * - An instance is healthy if it runs and its agent has not failed since its last start, or the monitor that failed has succeeded
 * again. A change behind the cluster's back, such as a recovery or a start by hand, counts only once a monitor has seen it and its
 * result has had time to arrive. A failure that the cluster itself causes, by keeping an agent waiting, does not count.
 * - The configuration, the quorum, the tickets and the node attributes are taken as the cluster knows them.
 */

const file = 'spec/cluster/disruptions.mu'
const { itemAt, replaceAt, valueAt } = partialOps(file)

export type TrueRole = 'Inactive' | 'Running' | 'Primary'

/**
 * The true state of an instance on a machine. `hasFailed`: its agent has failed there
 * before, so a record of that is true. `definition` labels the parameters that it runs with. The environment gives the label of the
 * configured parameters in the resource's meta-attribute `definition`.
 */
export type Condition = Rec & { readonly role: TrueRole; readonly hasFailed: boolean; readonly definition: string }

/**
 * The true state of an instance. It is `None` if the instance has failed, or has changed in a way that the cluster cannot know yet.
 */
export type ConditionChanged = Rec & {
  readonly kind: 'ConditionChanged'
  readonly machine: NodeId
  readonly instance: Instance
  readonly condition: Condition | null
}

/** A fault may have made these machines unreachable for other nodes. */
export type ContactLost = Rec & { readonly kind: 'ContactLost'; readonly machines: SortedSet<NodeId> }

/** The faults have ended long enough ago for all nodes to be members again. */
export type ContactRestored = Rec & { readonly kind: 'ContactRestored' }

/** An action that interrupts a service on a node. `Stops` includes a move. */
export type Disruption =
  | Rec & { readonly kind: 'Stops'; readonly node: NodeId; readonly instance: Instance }
  | Rec & { readonly kind: 'Demotes'; readonly node: NodeId; readonly instance: Instance }
  | Rec & { readonly kind: 'FencesMember'; readonly node: NodeId }

/**
 * The verdict on a transition: its disruptions that the true state would not have caused, and the nodes that it may rightly fence.
 */
export type Review = Rec & {
  readonly place: SequenceNumber
  readonly needless: SortedSet<Disruption>
  readonly rightlyFenced: SortedSet<NodeId>
}

export const TrueRoleShape: EnumShape = {
  kind: 'enum',
  name: 'TrueRole',
  cases: [{ name: 'Inactive', fields: [] }, { name: 'Running', fields: [] }, { name: 'Primary', fields: [] }],
}

export const ConditionShape: RecordShape = {
  kind: 'record',
  name: 'Condition',
  tag: false,
  fields: [
    { name: 'role', shape: TrueRoleShape },
    { name: 'hasFailed', shape: { kind: 'bool' } },
    { name: 'definition', shape: { kind: 'text' } },
  ],
}

export const ConditionChangedShape: RecordShape = {
  kind: 'record',
  name: 'ConditionChanged',
  tag: true,
  fields: [
    { name: 'machine', shape: { kind: 'node' } },
    { name: 'instance', shape: InstanceShape },
    { name: 'condition', shape: { kind: 'option', of: ConditionShape } },
  ],
}

export const ContactLostShape: RecordShape = {
  kind: 'record',
  name: 'ContactLost',
  tag: true,
  fields: [{ name: 'machines', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const ContactRestoredShape: RecordShape = { kind: 'record', name: 'ContactRestored', tag: true, fields: [] }

export const DisruptionShape: EnumShape = {
  kind: 'enum',
  name: 'Disruption',
  cases: [
    { name: 'Stops', fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'instance', shape: InstanceShape }] },
    {
      name: 'Demotes',
      fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'instance', shape: InstanceShape }],
    },
    { name: 'FencesMember', fields: [{ name: 'node', shape: { kind: 'node' } }] },
  ],
}

export const ReviewShape: RecordShape = {
  kind: 'record',
  name: 'Review',
  tag: false,
  fields: [
    { name: 'place', shape: SequenceNumberShape },
    { name: 'needless', shape: { kind: 'set', of: DisruptionShape } },
    { name: 'rightlyFenced', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

const Instance$ = maker<Instance>('name', 'number')
const Stops$ = maker<Disruption>('kind', 'node', 'instance')
const Demotes$ = maker<Disruption>('kind', 'node', 'instance')
const FencesMember$ = maker<Disruption>('kind', 'node')
const OpHistoryEntry$ = maker<OpHistoryEntry>(
  'task',
  'interval',
  'status',
  'code',
  'expected',
  'call',
  'changed',
  'latest',
  'source',
  'target',
  'parameters',
)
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
const Review$ = maker<Review>('place', 'needless', 'rightlyFenced')

export function disruptionBy(node: NodeId, job: Job): Disruption | null {
  const instance = Instance$({ name: job.name, number: job.number })
  return among<string>(job.task, taskStop, taskMigrateTo)
    ? Stops$({ kind: 'Stops', node, instance })
    : job.task === taskDemote ? Demotes$({ kind: 'Demotes', node, instance }) : null
}

export function disruptionsIn(transition: Transition, cluster: Cluster): SortedSet<Disruption> {
  const nodes = mapOf<number, NodeId>(pairs(cluster.hosts).map(([n, h]) => [h, n] as const))
  let all: SortedSet<Disruption> = emptySet<Disruption>()
  for (const step of stepsIn(transition).values) {
    const it = step.deed
    matched: {
      if (it.kind === 'Runs') {
        const { host: h2, job } = it
        if (has(nodes, h2)) {
          const one = disruptionBy(valueAt(nodes, h2, '67:23'), job)
          if (one !== null) {
            all = union(all, setOf<Disruption>([one]))
          } else {}
          break matched
        }
      }
      {
        break matched
      }
    }
    const it2 = step.deed
    matched2: {
      if (it2.kind === 'Fences') {
        const { host: h3, action } = it2
        if (action !== 'on' && has(nodes, h3) && isOnline(itemAt(cluster.cib.nodes, h3, '69:92'))) {
          all = union(
            all,
            setOf<Disruption>([FencesMember$({ kind: 'FencesMember', node: valueAt(nodes, h3, '70:35') })]),
          )
          break matched2
        }
      }
      {
        break matched2
      }
    }
  }
  return all
}

export function hasSucceeded(o: OpHistoryEntry): boolean {
  return o.status === statusDone &&
    (o.code === o.expected ||
      o.task === taskMonitor && o.interval === 0 && among<number>(o.code, exitOk, exitNotRunning, exitPromoted))
}

/** The role that a history shows, or `None` if it ends with a failure. */
export function recordedRole(entries: List<OpHistoryEntry>): TrueRole | null {
  const o = last(entries)
  if (o === null) return 'Inactive'
  return !hasSucceeded(o)
    ? null
    : o.code === exitNotRunning || !runs(entries)
        ? 'Inactive'
        : o.code === exitPromoted || o.task === taskPromote ? 'Primary' : 'Running'
}

/** The operation that would have led to a role. */
export function entryFor(role: TrueRole): OpHistoryEntry {
  return OpHistoryEntry$({
    task: role === 'Primary' ? taskPromote : role === 'Running' ? taskStart : taskStop,
    interval: 0,
    status: statusDone,
    code: exitOk,
    expected: exitOk,
    call: 0,
    changed: null,
    latest: false,
    source: null,
    target: null,
    parameters: 'Same',
  })
}

/** Corrects a history where it contradicts the truth. `configured` labels the parameters in the CIB. */
export function correct(history: History, truth: Condition, configured: string): History {
  let history2: History = history
  const failures = new List<OpHistoryEntry>(history2.outcomes.items.filter(o => o.latest))
  if (recordedRole(history2.outcomes) !== truth.role || size(failures) !== 0 && !truth.hasFailed) {
    history2 = alter(history2, {
      outcomes: append(truth.hasFailed ? failures : List.of<OpHistoryEntry>(), entryFor(truth.role)),
    })
  }
  if (truth.definition === configured && truth.role !== 'Inactive') {
    history2 = alter(history2, { changedSinceStart: null })
  }
  return history2
}

/** The instances with an operation in flight, whose true state the cluster cannot know yet. */
export function inFlightOn(node: NodeEntry): SortedSet<Instance> {
  return setOf<Instance>(
    nodeHistoryOf(node).histories.items.filter(h => h.outcomes.items.some(o => o.status === statusPending)).map(
      h => Instance$({ name: h.name, number: h.number })
    ),
  )
}

/** Corrects the histories and fail counts of an online node. */
export function correctNode(node: NodeEntry, cib: Cib, conditions: SortedMap<Instance, Condition | null>): NodeEntry {
  let node2: NodeEntry = node
  let own: NodeHistory = nodeHistoryOf(node2)
  for (const r of cib.resources.items) {
    for (const [instance, known] of pairs(conditions)) {
      matched: {
        if (known !== null) {
          if (instance.name === r.name) {
            const at2 = first(
              new List<number>(
                indices(own.histories).items.filter(
                  i => itemAt(own.histories, i, '138:19').name === r.name &&
                    itemAt(own.histories, i, '138:55').number === instance.number
                ),
              ),
            )
            const blank = History$({
              name: r.name,
              number: instance.number,
              class: r.class,
              provider: r.provider,
              type: r.type,
              outcomes: List.of<OpHistoryEntry>(),
              changedSinceStart: null,
              cleanedUp: false,
            })
            const label = textValue(merged(r.meta, emptyContext), 'definition', '')
            if (at2 !== null) {
              own = alter(own, {
                histories: replaceAt(
                  own.histories,
                  at2,
                  correct(itemAt(own.histories, at2, '151:30'), known, label),
                  '151:22',
                ),
              })
            } else {
              if (known.role !== 'Inactive') {
                own = alter(own, { histories: append(own.histories, correct(blank, known, label)) })
              }
            }
            own = alter(own, {
              failures: new List<FailCountEntry>(
                own.failures.items.filter(f => known.hasFailed || f.name !== r.name || f.number !== instance.number),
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
  }
  node2 = withNodeHistory(node2, sorted(own))
  return node2
}

/**
 * Whether a node is unseen or has shut down. Startup fencing applies to the first, and the second may have left resources active.
 */
export function isDown(node: NodeEntry): boolean {
  return node.peer === null || isClean(node) && size(activeIn(nodeHistoryOf(node))) !== 0
}

export function reviewOf(
  transition: Transition,
  cluster: Cluster,
  place: SequenceNumber,
  truth: SortedMap<NodeId, SortedMap<Instance, Condition | null>>,
): Review {
  const planned = disruptionsIn(transition, cluster)
  let needless: SortedSet<Disruption> = emptySet<Disruption>()
  if (size(planned) !== 0) {
    let cib: Cib = alter(cluster.cib, { nodes: transition.work.cib.nodes })
    for (const [n, h] of pairs(keepKeys(cluster.hosts, keysOf(truth)))) {
      cib = alter(cib, {
        nodes: replaceAt(
          cib.nodes,
          h,
          correctNode(
            itemAt(cib.nodes, h, '180:19'),
            cluster.cib,
            dropKeys(valueAt(truth, n, '180:46'), inFlightOn(itemAt(cluster.cib.nodes, h, '180:68'))),
          ),
          '180:7',
        ),
      })
    }
    if (!same(cib.nodes, transition.work.cib.nodes)) {
      needless = without(planned, disruptionsIn($delegated('cluster/steps.runScheduler', runScheduler, cib), cluster))
      if (size(needless) !== 0 && size(underDeadman(cib)) !== 0 && !transition.work.options.fencing) {
        needless = without(
          needless,
          disruptionsIn($delegated('cluster/steps.runScheduler', runScheduler, withoutFencing(cib)), cluster),
        )
      }
    }
  }
  const fenced = union(
    only(
      keysOf(cluster.hosts),
      n2 => has(without(planned, needless), FencesMember$({ kind: 'FencesMember', node: n2 })),
    ),
    setOf<NodeId>(
      pairs(cluster.hosts).filter(([n3, h2]) => isDown(itemAt(cluster.cib.nodes, h2, '192:52'))).map(([n3, h2]) => n3),
    ),
  )
  return Review$({ place, needless, rightlyFenced: fenced })
}

export interface NoNeedlessDisruptionConfig {}

export interface NoNeedlessDisruptionState {
  readonly truth: SortedMap<NodeId, SortedMap<Instance, Condition | null>>
  /** The sequence number and the members of each member's ring. */
  readonly rings: SortedMap<NodeId, number>
  readonly peers: SortedMap<NodeId, SortedSet<NodeId>>
  /** The review of each member's current transition. */
  readonly reviews: SortedMap<NodeId, Review>
  /** The nodes that may be fenced, and those that may not because a device has done so since their loss. */
  readonly suspects: SortedSet<NodeId>
  readonly rebooted: SortedSet<NodeId>
  /**
   * For each fencer, the targets of its calls of devices. The value is false if the target was lost again since the call.
   */
  readonly calls: SortedMap<NodeId, SortedMap<NodeId, boolean>>
  /** The nodes whose latest request is for unfencing. */
  readonly unfencing: SortedSet<NodeId>
  /** Those whose latest request is for `off`, which a reboot does not answer. */
  readonly dueOff: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type NoNeedlessDisruptionGiven = Given<NoNeedlessDisruptionConfig>
type NoNeedlessDisruptionReading = Reading<NoNeedlessDisruptionConfig, NoNeedlessDisruptionState>
type NoNeedlessDisruptionWork = Work<NoNeedlessDisruptionConfig, NoNeedlessDisruptionState>

/** The state before `start`. */
function fresh(): NoNeedlessDisruptionState {
  return {
    truth: emptyMap<NodeId, SortedMap<Instance, Condition | null>>(),
    rings: emptyMap<NodeId, number>(),
    peers: emptyMap<NodeId, SortedSet<NodeId>>(),
    reviews: emptyMap<NodeId, Review>(),
    suspects: emptySet<NodeId>(),
    rebooted: emptySet<NodeId>(),
    calls: emptyMap<NodeId, SortedMap<NodeId, boolean>>(),
    unfencing: emptySet<NodeId>(),
    dueOff: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: NoNeedlessDisruptionState): Open<NoNeedlessDisruptionState> {
  return {
    truth: state.truth,
    rings: state.rings,
    peers: state.peers,
    reviews: state.reviews,
    suspects: state.suspects,
    rebooted: state.rebooted,
    calls: state.calls,
    unfencing: state.unfencing,
    dueOff: state.dueOff,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<NoNeedlessDisruptionWork> {
  return match<string, Reaction<NoNeedlessDisruptionWork>>(name)
    .with('start', () => () => {})
    .with('ConditionChanged', () => (x, { body, at }) => onConditionChanged(x, body as ConditionChanged, at))
    .with('PoweredOff', () => (x, { body, at }) => onPoweredOff(x, body as PoweredOff, at))
    .with('Regular', () => (x, { body, at }) => onRegular(x, body as Regular, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('Planned', () => (x, { body, at }) => onPlanned(x, body as Planned, at))
    .with('FallbackBegun', () => (x, { body, at }) => onFallbackBegun(x, body as FallbackBegun, at))
    .with('Execute', () => (x, { body, at }) => onExecute(x, body as Execute, at))
    .with('ContactLost', () => (x, { body, at }) => onContactLost(x, body as ContactLost, at))
    .with('ContactRestored', () => (x, { at }) => onContactRestored(x, at))
    .with('FencingOrdered', () => (x, { body, at }) => onFencingOrdered(x, body as FencingOrdered, at))
    .with('FencingWanted', () => (x, { body, at }) => onFencingWanted(x, body as FencingWanted, at))
    .with('Survey', () => (x, { body, at }) => onQueryTopology(x, body as QueryTopology, at))
    .with('Shoot', () => (x, { body, at }) => onCallFenceAgent(x, body as CallFenceAgent, at))
    .with('Shot', () => (x, { body, at }) => onFenceAgentResult(x, body as FenceAgentResult, at))
    .otherwise(() => ignoring('not handled here'))
}

function onConditionChanged(
  x: NoNeedlessDisruptionWork,
  { machine, instance, condition }: ConditionChanged,
  node: NodeId,
): void {
  const { state } = x
  state.truth = x.wrote(
    2,
    put(
      state.truth,
      machine,
      merge(
        get(state.truth, machine) ?? emptyMap<Instance, Condition | null>(),
        mapOf<Instance, Condition | null>([[instance, condition]]),
      ),
    ),
  )
}

function onPoweredOff(x: NoNeedlessDisruptionWork, { machine }: PoweredOff, node: NodeId): void {
  const { state } = x
  state.truth = x.wrote(3, dropKeys(state.truth, setOf<NodeId>([machine])))
}

function onRegular(x: NoNeedlessDisruptionWork, { ring, members }: Regular, node: NodeId): void {
  const { state } = x
  const joined = without(members, get(state.peers, node) ?? emptySet<NodeId>())
  if (x.asked(4, has(state.calls, node))) {
    state.calls = x.wrote(
      5,
      put(
        state.calls,
        node,
        mapValues(valueAt(state.calls, node, '222:73'), (valid, t) => valid && subset(joined, setOf<NodeId>([t]))),
      ),
    )
  }
  if (x.asked(6, size(joined) !== 0)) {
    suspect(x, without(state.rebooted, members))
  }
  state.peers = x.wrote(7, put(state.peers, node, members))
  state.rings = x.wrote(8, put(state.rings, node, ring.seq))
  state.reviews = x.wrote(9, dropKeys(state.reviews, setOf<NodeId>([node])))
}

/** The daemon may have been the only one to know of a fencing. */
function onCrash(x: NoNeedlessDisruptionWork, node: NodeId): void {
  const { state } = x
  state.rings = x.wrote(10, dropKeys(state.rings, setOf<NodeId>([node])))
  state.peers = x.wrote(11, dropKeys(state.peers, setOf<NodeId>([node])))
  state.reviews = x.wrote(12, dropKeys(state.reviews, setOf<NodeId>([node])))
  state.calls = x.wrote(13, dropKeys(state.calls, setOf<NodeId>([node])))
  suspect(x, without(state.rebooted, setOf<NodeId>([node])))
}

/**
 * The first member to compute a transition has it reviewed, because none of its actions has begun by then. Nodes that have moved on
 * to another ring may have acted since, so their part of the status is left as it is.
 */
function onPlanned(x: NoNeedlessDisruptionWork, { transition, cluster, place }: Planned, node: NodeId): void {
  const { state } = x
  const earlier = new List<Review>(
    pairs(state.reviews).filter(
      ([n, r]) => n !== node && same(r.place.ring, place.ring) && r.place.index >= place.index
    ).map(([n, r]) => r),
  )
  state.reviews = x.wrote(
    14,
    put(
      state.reviews,
      node,
      given(
        first(earlier),
        it =>
          it !== null
            ? it
            : reviewOf(
                transition,
                cluster,
                place,
                dropKeys(
                  state.truth,
                  setOf<NodeId>(
                    pairs(state.rings).filter(([n2, seq]) => seq !== place.ring.seq).map(([n2, seq]) => n2),
                  ),
                ),
              ),
      ),
    ),
  )
  suspect(x, without(valueAt(state.reviews, node, '250:13').rightlyFenced, state.rebooted))
}

/** Without a schedule, there is nothing to compare the steps with. */
function onFallbackBegun(x: NoNeedlessDisruptionWork, { fenced }: FallbackBegun, node: NodeId): void {
  const { state } = x
  state.reviews = x.wrote(15, dropKeys(state.reviews, setOf<NodeId>([node])))
  suspect(x, fenced)
}

function onExecute(x: NoNeedlessDisruptionWork, { job }: Execute, node: NodeId): void {
  const { state } = x
  if (!x.asked(16, disruptionBy(node, job) !== null)) return x.refuse(16) // the action interrupts nothing
  const action = disruptionBy(node, job)
  if (action !== null) {
    if (!x.asked(17, has(state.reviews, node))) return x.refuse(17) // the action interrupts nothing
    if (!x.asked(18, get(state.truth, node) !== null)) return x.refuse(18) // nothing is known to run on the machine
    const conditions = get(state.truth, node)
    if (conditions !== null) {
      const healthy = pairs(conditions).some(
        ([instance, known]) => same(instance, Instance$({ name: job.name, number: job.number })) && known !== null
      )
      x.assert(19, 'noNeedlessStop', !healthy || !has(valueAt(state.reviews, node, '263:57').needless, action))
    } else {}
  } else {}
}

function onContactLost(x: NoNeedlessDisruptionWork, { machines }: ContactLost, node: NodeId): void {
  const { state } = x
  suspect(x, machines)
  state.calls = x.wrote(
    20,
    mapValues(
      state.calls,
      targets => merge(
        targets,
        mapOf<NodeId, boolean>(intersect(keysOf(targets), machines).items.map(t => [t, false] as const)),
      ),
    ),
  )
}

function onContactRestored(x: NoNeedlessDisruptionWork, node: NodeId): void {
  const { state } = x
  state.suspects = x.wrote(21, emptySet<NodeId>())
  state.rebooted = x.wrote(22, emptySet<NodeId>())
}

function onFencingOrdered(x: NoNeedlessDisruptionWork, { node: target }: FencingOrdered, node: NodeId): void {
  suspect(x, setOf<NodeId>([target]))
}

function onFencingWanted(x: NoNeedlessDisruptionWork, { node: target, request }: FencingWanted, node: NodeId): void {
  const { state } = x
  state.unfencing = x.wrote(
    23,
    request.action === 'on'
      ? union(state.unfencing, setOf<NodeId>([target]))
      : without(state.unfencing, setOf<NodeId>([target])),
  )
  state.dueOff = x.wrote(
    24,
    request.action === 'off'
      ? union(state.dueOff, setOf<NodeId>([target]))
      : without(state.dueOff, setOf<NodeId>([target])),
  )
}

/** An attempt begins with this query. */
function onQueryTopology(x: NoNeedlessDisruptionWork, { node: target }: QueryTopology, node: NodeId): void {
  const { state } = x
  if (!x.asked(25, !has(state.unfencing, target))) return x.refuse(25) // unfencing disturbs nothing
  const rightly = has(state.reviews, node) && has(valueAt(state.reviews, node, '286:49').rightlyFenced, target)
  x.assert(26, 'noNeedlessFencing', rightly || has(union(state.suspects, state.rebooted), target))
  x.assert(27, 'fencedOnce', rightly || !has(state.rebooted, target))
}

function onCallFenceAgent(x: NoNeedlessDisruptionWork, { node: target, action }: CallFenceAgent, node: NodeId): void {
  const { state } = x
  if (x.asked(28, action === 'reboot')) {
    state.calls = x.wrote(
      29,
      put(
        state.calls,
        node,
        merge(get(state.calls, node) ?? emptyMap<NodeId, boolean>(), mapOf<NodeId, boolean>([[target, true]])),
      ),
    )
  }
}

function onFenceAgentResult(
  x: NoNeedlessDisruptionWork,
  { node: target, done: done2 }: FenceAgentResult,
  node: NodeId,
): void {
  const { state } = x
  if (!x.asked(30, get(state.calls, node) !== null)) return x.refuse(30) // the call was no reboot
  const targets = get(state.calls, node)
  if (targets !== null) {
    if (!x.asked(31, has(targets, target))) return x.refuse(31) // the call was no reboot
    if (x.asked(32, done2 && valueAt(targets, target, '295:17') && !has(state.dueOff, target))) {
      state.suspects = x.wrote(33, without(state.suspects, setOf<NodeId>([target])))
      state.rebooted = x.wrote(34, union(state.rebooted, setOf<NodeId>([target])))
    }
    state.calls = x.wrote(
      35,
      size(targets) === 1
        ? dropKeys(state.calls, setOf<NodeId>([node]))
        : merge(
            state.calls,
            mapOf<NodeId, SortedMap<NodeId, boolean>>([[node, dropKeys(targets, setOf<NodeId>([target]))]]),
          ),
    )
  } else {}
}

function suspect(x: NoNeedlessDisruptionWork, machines: SortedSet<NodeId>): void {
  const { state } = x
  state.suspects = x.wrote(0, union(state.suspects, machines))
  state.rebooted = x.wrote(1, without(state.rebooted, machines))
}

const settings: Settings<NoNeedlessDisruptionConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 267, column: 5, text: 'suspects := suspects + machines', field: 'suspects' },
  /* 1 */ { kind: 'assign', file, line: 268, column: 5, text: 'rebooted := rebooted - machines', field: 'rebooted' },
  /* 2 */ { kind: 'assign', file, line: 216, column: 5, text: 'truth[machine] := (get(truth, machine) ?? {}) + { instance: condition }', field: 'truth' },
  /* 3 */ { kind: 'assign', file, line: 218, column: 36, text: 'truth := truth - { machine }', field: 'truth' },
  /* 4 */ { kind: 'if', file, line: 221, column: 8, text: 'node in calls' },
  /* 5 */ { kind: 'assign', file, line: 222, column: 7, text: 'calls[node] := { t: valid and joined subset { t } for t, valid in calls[node] }', field: 'calls' },
  /* 6 */ { kind: 'if', file, line: 224, column: 8, text: 'joined != {}' },
  /* 7 */ { kind: 'assign', file, line: 225, column: 5, text: 'peers[node] := members', field: 'peers' },
  /* 8 */ { kind: 'assign', file, line: 226, column: 5, text: 'rings[node] := ring.seq', field: 'rings' },
  /* 9 */ { kind: 'assign', file, line: 227, column: 5, text: 'reviews := reviews - { node }', field: 'reviews' },
  /* 10 */ { kind: 'assign', file, line: 231, column: 5, text: 'rings := rings - { node }', field: 'rings' },
  /* 11 */ { kind: 'assign', file, line: 232, column: 5, text: 'peers := peers - { node }', field: 'peers' },
  /* 12 */ { kind: 'assign', file, line: 233, column: 5, text: 'reviews := reviews - { node }', field: 'reviews' },
  /* 13 */ { kind: 'assign', file, line: 234, column: 5, text: 'calls := calls - { node }', field: 'calls' },
  /* 14 */ { kind: 'assign', file, line: 246, column: 5, text: 'reviews[node] := match first(earlier) { Some(review) => review None => reviewOf(transition, cluster, place, truth - { n for n, seq in rings where seq != place.ring.seq }) }', field: 'reviews' },
  /* 15 */ { kind: 'assign', file, line: 254, column: 5, text: 'reviews := reviews - { node }', field: 'reviews' },
  /* 16 */ { kind: 'when', file, line: 258, column: 10, text: 'disruptionBy(node, job) is Some(action) and node in reviews', reason: 'the action interrupts nothing' },
  /* 17 */ { kind: 'when', file, line: 258, column: 54, text: 'node in reviews', reason: 'the action interrupts nothing' },
  /* 18 */ { kind: 'when', file, line: 259, column: 10, text: 'get(truth, node) is Some(conditions)', reason: 'nothing is known to run on the machine' },
  /* 19 */ { kind: 'assert', file, line: 263, column: 28, text: 'not healthy or action not in reviews[node].needless' },
  /* 20 */ { kind: 'assign', file, line: 272, column: 5, text: 'calls := { n: targets + { t: false for t in keys(targets) & machines } for n, targets in calls }', field: 'calls' },
  /* 21 */ { kind: 'assign', file, line: 275, column: 5, text: 'suspects := {}', field: 'suspects' },
  /* 22 */ { kind: 'assign', file, line: 276, column: 5, text: 'rebooted := {}', field: 'rebooted' },
  /* 23 */ { kind: 'assign', file, line: 280, column: 5, text: 'unfencing := if request.action == "on" then unfencing + { target } else unfencing - { target }', field: 'unfencing' },
  /* 24 */ { kind: 'assign', file, line: 281, column: 5, text: 'dueOff := if request.action == "off" then dueOff + { target } else dueOff - { target }', field: 'dueOff' },
  /* 25 */ { kind: 'when', file, line: 285, column: 10, text: 'target not in unfencing', reason: 'unfencing disturbs nothing' },
  /* 26 */ { kind: 'assert', file, line: 287, column: 31, text: 'rightly or target in suspects + rebooted' },
  /* 27 */ { kind: 'assert', file, line: 288, column: 24, text: 'rightly or target not in rebooted' },
  /* 28 */ { kind: 'if', file, line: 291, column: 8, text: 'action == "reboot"' },
  /* 29 */ { kind: 'assign', file, line: 291, column: 29, text: 'calls[node] := (get(calls, node) ?? {}) + { target: true }', field: 'calls' },
  /* 30 */ { kind: 'when', file, line: 294, column: 10, text: 'get(calls, node) is Some(targets) and target in targets', reason: 'the call was no reboot' },
  /* 31 */ { kind: 'when', file, line: 294, column: 48, text: 'target in targets', reason: 'the call was no reboot' },
  /* 32 */ { kind: 'if', file, line: 295, column: 8, text: 'done and targets[target] and target not in dueOff' },
  /* 33 */ { kind: 'assign', file, line: 296, column: 7, text: 'suspects := suspects - { target }', field: 'suspects' },
  /* 34 */ { kind: 'assign', file, line: 297, column: 7, text: 'rebooted := rebooted + { target }', field: 'rebooted' },
  /* 35 */ { kind: 'assign', file, line: 299, column: 5, text: 'calls := if size(targets) == 1 then calls - { node } else calls + { node: targets - { target } }', field: 'calls' },
]

const rules: Rules<NoNeedlessDisruptionConfig, NoNeedlessDisruptionState> = {
  state: [
    {
      name: 'truth',
      shape: {
        kind: 'map',
        key: { kind: 'node' },
        of: { kind: 'map', key: InstanceShape, of: { kind: 'option', of: ConditionShape } },
      },
      durable: false,
    },
    { name: 'rings', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    {
      name: 'peers',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'reviews', shape: { kind: 'map', key: { kind: 'node' }, of: ReviewShape }, durable: false },
    { name: 'suspects', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'rebooted', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'calls',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: { kind: 'node' }, of: { kind: 'bool' } } },
      durable: false,
    },
    { name: 'unfencing', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'dueOff', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<NoNeedlessDisruptionState, Open<NoNeedlessDisruptionState>>(before, write),
}

export const NoNeedlessDisruption: Machine<NoNeedlessDisruptionConfig, NoNeedlessDisruptionState> = {
  kind: 'monitor',
  name: 'NoNeedlessDisruption',
  module: 'cluster/disruptions',
  hash: $hashes['cluster/disruptions.NoNeedlessDisruption'],
  imports: 'ba2b57c0cf1b3e8a',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    ConditionChangedShape,
    PoweredOffShape,
    RegularShape,
    PlannedShape,
    FallbackBegunShape,
    ExecuteShape,
    ContactLostShape,
    ContactRestoredShape,
    FencingOrderedShape,
    FencingWantedShape,
    QueryTopologyShape,
    CallFenceAgentShape,
    FenceAgentResultShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
