// Written by `npm run gen` from spec/cluster/gate.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  alter,
  among,
  dropKeys,
  emptySet,
  first,
  get,
  given,
  has,
  keepKeys,
  keysOf,
  only,
  pairs,
  size,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { instanceOf } from '../cluster/cleanup.ts'
import { type Limits, isBannedFrom, isProbedOn, limitsOf } from '../cluster/gate/limits.ts'
import {
  type GateMemory,
  GateMemoryShape,
  type Slot,
  holdersOf,
  isUnaccountedFor,
  pendingMigrationTarget,
} from '../cluster/gate/memory.ts'
import {
  type RoleRecord,
  RoleRecordShape,
  hasPendingAction,
  instanceIn,
  recordOf,
  roleIn,
} from '../cluster/gate/roles.ts'
import { isAccountedFor } from '../cluster/gate/unproven.ts'
import { isActionEntry, lastAction, showsFailure } from '../cluster/history-entries.ts'
import { type Cluster, ClusterShape } from '../cluster/messages.ts'
import { migratable } from '../cluster/migration.ts'
import {
  type Instance,
  InstanceShape,
  type Job,
  JobShape,
  historyOf,
  isConfigured,
  jobFor,
  nodeHistoryOf,
} from '../cluster/outcomes.ts'
import { isOnline } from '../cluster/peers.ts'
import { mustProbeFirst } from '../cluster/rejoining.ts'
import { dependents } from '../cluster/ticket-loss.ts'
import type { History, OpHistoryEntry, Ticket } from '../policy/cib.ts'
import type { Opposites } from '../policy/constraints/unowned.ts'
import {
  statusPending,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskPromote,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'
import { promoted, started, stopped } from '../policy/state.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'

/**
 * The gate that every start, promotion and migration passes before its agent is called.
 *
 * It sees the histories, the membership, the tickets and the configuration, and never the transition graph. The first guarantee of
 * `cluster/properties` therefore does not depend on which starts and promotions the scheduler proposes, nor on their order:
 *
 * 1. Every member records an admitted action as pending at the same point of the total order, before it begins.
 * 2. From then on its node counts as a holder of the role, until a result, its fencing or an operator's confirmation shows otherwise.
 * So does a node of which nothing is known.
 * 3. An action is admitted only while there are fewer other holders than the configuration allows.
 *
 * The gate cannot make a stop or a fencing happen. That a site gives up a lost ticket in time still depends on `cluster/planner`.
 *
 * `gate/limits` reads the configuration, `gate/roles` remembers the holders, and `gate/memory` has the facts of one ring.
 * cluster/models/gate proposes arbitrary actions, and cluster/mutants/gate leaves out each clause.
 */

const file = 'spec/cluster/gate.mu'
const { int, itemAt, valueAt } = partialOps(file)

/**
 * What the gate knows. A fence device may still reset the members in `rebooting`. The satellites in `excused` are in their grace
 * period, and have stopped everything that the configuration bans from them.
 */
export type GateView = Rec & {
  readonly cluster: Cluster
  readonly rebooting: SortedSet<NodeId>
  readonly excused: SortedSet<NodeId>
  readonly memory: GateMemory
  readonly roles: SortedMap<NodeId, SortedMap<Instance, RoleRecord>>
}

export type Refusal =
  | Rec & { readonly kind: 'NotConfigured' }
  | Rec & { readonly kind: 'NotMigratable' }
  | Rec & { readonly kind: 'NoMigrationToComplete' }
  | Rec & { readonly kind: 'NodeUnavailable' }
  | Rec & { readonly kind: 'ActionPending' }
  | Rec & { readonly kind: 'WrongRole' }
  | Rec & { readonly kind: 'WithoutQuorum' }
  | Rec & { readonly kind: 'WithoutTicket'; readonly ticket: string }
  | Rec & { readonly kind: 'TicketIsGranted'; readonly ticket: string }
  | Rec & { readonly kind: 'OppositeMayBeActive'; readonly resource: string }
  | Rec & { readonly kind: 'MayBeActiveOn'; readonly nodes: SortedSet<NodeId> }
  | Rec & { readonly kind: 'ActiveWhileIsolated' }

/** Every member emits this when the gate refuses an action of `node`. */
export type ActivationRefused = Rec & {
  readonly kind: 'ActivationRefused'
  readonly node: NodeId
  readonly job: Job
  readonly refusal: Refusal
}

/**
 * The scheduler takes a resource for stopped, but the gate does not. The site therefore does not report that it has vacated the ticket.
 */
export type TicketHeldBack = Rec & {
  readonly kind: 'TicketHeldBack'
  readonly ticket: string
  readonly resource: string
  readonly nodes: SortedSet<NodeId>
}

export const GateViewShape: RecordShape = {
  kind: 'record',
  name: 'GateView',
  tag: false,
  fields: [
    { name: 'cluster', shape: ClusterShape },
    { name: 'rebooting', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'excused', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'memory', shape: GateMemoryShape },
    {
      name: 'roles',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: InstanceShape, of: RoleRecordShape } },
    },
  ],
}

export const RefusalShape: EnumShape = {
  kind: 'enum',
  name: 'Refusal',
  cases: [
    { name: 'NotConfigured', fields: [] },
    { name: 'NotMigratable', fields: [] },
    { name: 'NoMigrationToComplete', fields: [] },
    { name: 'NodeUnavailable', fields: [] },
    { name: 'ActionPending', fields: [] },
    { name: 'WrongRole', fields: [] },
    { name: 'WithoutQuorum', fields: [] },
    { name: 'WithoutTicket', fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
    { name: 'TicketIsGranted', fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
    { name: 'OppositeMayBeActive', fields: [{ name: 'resource', shape: { kind: 'text' } }] },
    { name: 'MayBeActiveOn', fields: [{ name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } }] },
    { name: 'ActiveWhileIsolated', fields: [] },
  ],
}

export const ActivationRefusedShape: RecordShape = {
  kind: 'record',
  name: 'ActivationRefused',
  tag: true,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'job', shape: JobShape },
    { name: 'refusal', shape: RefusalShape },
  ],
}

export const TicketHeldBackShape: RecordShape = {
  kind: 'record',
  name: 'TicketHeldBack',
  tag: true,
  fields: [
    { name: 'ticket', shape: { kind: 'text' } },
    { name: 'resource', shape: { kind: 'text' } },
    { name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

const Slot$ = maker<Slot>('node', 'number')
const NoMigrationToComplete$ = maker<Refusal>('kind')
const NotConfigured$ = maker<Refusal>('kind')
const NotMigratable$ = maker<Refusal>('kind')
const NodeUnavailable$ = maker<Refusal>('kind')
const ActionPending$ = maker<Refusal>('kind')
const WrongRole$ = maker<Refusal>('kind')
const WithoutTicket$ = maker<Refusal>('kind', 'ticket')
const TicketIsGranted$ = maker<Refusal>('kind', 'ticket')
const WithoutQuorum$ = maker<Refusal>('kind')
const OppositeMayBeActive$ = maker<Refusal>('kind', 'resource')
const MayBeActiveOn$ = maker<Refusal>('kind', 'nodes')

export function isActivation(job: Job): boolean {
  return among<string>(job.task, taskStart, taskPromote, taskMigrateTo, taskMigrateFrom)
}

/**
 * Why `node` must not run an activation. `target` is where the resource would become active, which is `node` except for `migrate_to`.
 */
export function refusalOf(view: GateView, node: NodeId, job: Job, target: NodeId): Refusal | null {
  const cib = view.cluster.cib
  const here = Slot$({ node, number: job.number })
  if (job.task === taskMigrateFrom) {
    return isArrivingAt(view, job, node) ? null : NoMigrationToComplete$({ kind: 'NoMigrationToComplete' })
  }
  if (!isConfigured(job, cib)) {
    return NotConfigured$({ kind: 'NotConfigured' })
  }
  const limits = limitsOf(cib, job.name)
  const role: number = job.task === taskPromote ? promoted : started
  if (!has(limits.numbers, job.number) || valueAt(limits.most, role, '69:42') === 0) {
    return NotConfigured$({ kind: 'NotConfigured' })
  }
  if (job.task === taskMigrateTo && (!has(migratable(cib), job.name) || size(limits.tickets) !== 0)) {
    return NotMigratable$({ kind: 'NotMigratable' })
  }
  if (!isAvailable(view, limits, target)) {
    return NodeUnavailable$({ kind: 'NodeUnavailable' })
  }
  if (hasPendingAction(entriesAt(view, job, here))) {
    return ActionPending$({ kind: 'ActionPending' })
  }
  const present = highestRoleAt(view, limits, job, here)
  const rediscovers = job.task === taskStart &&
    isUnknown(historyAt(view, job, here)) &&
    !isProbedOn(limits, itemAt(cib.nodes, valueAt(view.cluster.hosts, node, '83:44'), '83:34'))
  if (present > role && !rediscovers || present === stopped && job.task !== taskStart) {
    return WrongRole$({ kind: 'WrongRole' })
  }
  for (const t of limits.tickets.items) {
    if (constrains(t, role) && get(cib.tickets, t.ticket) !== false) {
      return WithoutTicket$({ kind: 'WithoutTicket', ticket: t.ticket })
    }
  }
  for (const t2 of limits.unowned.items) {
    if (constrains(t2, role) && has(cib.tickets, t2.ticket)) {
      return TicketIsGranted$({ kind: 'TicketIsGranted', ticket: t2.ticket })
    }
  }
  const numbers = role === promoted ? limits.numbers : setOf<number | null>([job.number])
  const recovering = limits.needsQuorum && !cib.quorate
  const held = holdersOf(view.memory, job.name, role, numbers)
  if (recovering && (role > limits.recoverable || size(held) === 0)) {
    return WithoutQuorum$({ kind: 'WithoutQuorum' })
  }
  if (recovering && has(view.memory.newcomers, target) && !held.items.some(s => s.node === target)) {
    return WithoutQuorum$({ kind: 'WithoutQuorum' })
  }
  if (!limits.isCounted && !limits.isCountedOnline) {
    return null
  }
  const countsOffline = limits.isCounted && limits.fencing && !recovering
  const nodes = setOf<NodeId>(
    pairs(view.cluster.hosts).filter(([n, h]) => isOnline(itemAt(cib.nodes, h, '109:65')) || countsOffline).map(
      ([n, h]) => n
    ),
  )
  const name2 = first(activeOpposites(view, limits, job, role, nodes))
  if (name2 !== null) {
    return OppositeMayBeActive$({ kind: 'OppositeMayBeActive', resource: name2 })
  } else {}
  if (valueAt(limits.most, role, '113:6') >= int(size(view.cluster.hosts) * size(numbers), '113:27')) {
    return null
  }
  const others = without(
    possibleHolders(view, limits, job, role, nodes, numbers),
    setOf<Slot>([here, alter(here, { node: target })]),
  )
  const rivals = only(
    others,
    s2 => !others.items.some(t3 => t3.number === s2.number && isMigratingTo(view, job, s2, t3.node)),
  )
  const most: number = recovering
    ? Math.min(size(held), valueAt(limits.most, role, '117:49'))
    : valueAt(limits.most, role, '117:73')
  return size(rivals) >= most
    ? MayBeActiveOn$({ kind: 'MayBeActiveOn', nodes: setOf<NodeId>(rivals.items.map(s3 => s3.node)) })
    : null
}

/**
 * Unfencing gives the storage back to all that runs on an isolated node. This is the stop of an instance that may still be active
 * there, because its probe or its stop has failed, or because it is unmanaged and has been recovered elsewhere.
 */
export function stopDueBeforeUnfencing(view: GateView, node: NodeId): Job | null {
  const own = nodeHistoryOf(itemAt(view.cluster.cib.nodes, valueAt(view.cluster.hosts, node, '124:50'), '124:27'))
  if (!mustProbeFirst(own)) {
    return null
  }
  return first(
    new List<Job>(
      own.histories.items.filter(
        h => roleIn(recordOf(view.roles, node, instanceOf(h))) > stopped &&
          (exceedsLimit(view, node, h) || h.outcomes.items.some(o => isActionEntry(o) && showsFailure(o)))
      ).map(h => jobFor(h, taskStop, 0)),
    ),
  )
}

/** Whether other nodes already hold this instance's role as often as the configuration allows. */
export function exceedsLimit(view: GateView, node: NodeId, history: History): boolean {
  if (!isConfigured(jobFor(history, taskStop, 0), view.cluster.cib)) {
    return false
  }
  const most = limitsOf(view.cluster.cib, history.name).most
  const roles = mapOf<NodeId, number>(
    keysOf(view.roles).items.map(n => [n, roleIn(recordOf(view.roles, n, instanceOf(history)))] as const),
  )
  return setOf<number>([started, valueAt(roles, node, '142:31')]).items.some(
    role => size(
      setOf<NodeId>(
        pairs(dropKeys(roles, setOf<NodeId>([node]))).filter(([n2, theirs]) => theirs >= role).map(
          ([n2, theirs]) => n2
        ),
      ),
    ) >=
      Math.max(1, valueAt(most, role, '143:84'))
  )
}

/**
 * A reboot in progress will count as the node's fencing, and a satellite in its grace period is trusted to run nothing that is banned.
 */
export function isAvailable(view: GateView, limits: Limits, node: NodeId): boolean {
  const entry = itemAt(view.cluster.cib.nodes, valueAt(view.cluster.hosts, node, '148:38'), '148:15')
  return isOnline(entry) && !has(view.rebooting, node) && !(isSatellite(entry) && isBannedFrom(limits, entry))
}

export function constrains(t: Ticket, role: number): boolean {
  return t.role !== promoted || role === promoted
}

/**
 * The resources that may be active, and that need the absence of one of this resource's tickets, or the reverse.
 */
export function activeOpposites(
  view: GateView,
  limits: Limits,
  job: Job,
  role: number,
  nodes: SortedSet<NodeId>,
): SortedSet<string> {
  let names: SortedSet<string> = emptySet<string>()
  for (const o of limits.opposites.items.filter(one => constrains(one.waiter, role))) {
    for (const name2 of dependents(view.cluster.cib, o.other).items) {
      const theirs = limitsOf(view.cluster.cib, name2)
      const least2: number = o.other.role === promoted ? promoted : started
      if (size(possibleHolders(view, theirs, alter(job, { name: name2 }), least2, nodes, theirs.numbers)) !== 0) {
        names = union(names, setOf<string>([name2]))
      }
    }
  }
  return names
}

export function possibleHolders(
  view: GateView,
  limits: Limits,
  job: Job,
  role: number,
  nodes: SortedSet<NodeId>,
  numbers: SortedSet<number | null>,
): SortedSet<Slot> {
  let all: SortedSet<Slot> = renumberedHolders(view, limits, job.name, role, nodes)
  for (const number2 of numbers.items) {
    const slots = setOf<Slot>(nodes.items.map(n => Slot$({ node: n, number: number2 })))
    all = union(all, only(slots, s => highestRoleAt(view, limits, job, s) >= role))
  }
  return all
}

/**
 * The remembered instances whose number is no longer configured, except for those that the scheduler sees and will stop. After a change
 * of `globally-unique`, each may be any of the new instances. One beyond `clone-max` competes only for a promotion.
 */
export function renumberedHolders(
  view: GateView,
  limits: Limits,
  name2: string,
  role: number,
  nodes: SortedSet<NodeId>,
): SortedSet<Slot> {
  let found: SortedSet<Slot> = emptySet<Slot>()
  for (const [n, records] of pairs(keepKeys(view.roles, nodes))) {
    for (const [i, record] of pairs(records)) {
      if (i.name === name2 &&
        !has(limits.numbers, i.number) &&
        roleIn(record) >= role &&
        (role === promoted || i.number === null || has(limits.numbers, null)) &&
        !isAccountedFor(itemAt(view.cluster.cib.nodes, valueAt(view.cluster.hosts, n, '197:55'), '197:32'), i)) {
        found = union(found, setOf<Slot>([Slot$({ node: n, number: i.number })]))
      }
    }
  }
  return found
}

/** The highest role that the job's resource may have in a slot. */
export function highestRoleAt(view: GateView, limits: Limits, job: Job, slot: Slot): number {
  const node = itemAt(view.cluster.cib.nodes, valueAt(view.cluster.hosts, slot.node, '207:37'), '207:14')
  const anyRole: number = valueAt(limits.most, promoted, '208:20') > 0 ? promoted : started
  if (isUnaccountedFor(view.cluster.cib, node) && !(has(view.excused, slot.node) && isBannedFrom(limits, node))) {
    return anyRole
  }
  const history = historyAt(view, job, slot)
  if (isUnknown(history) && isOnline(node)) {
    if (isProbedOn(limits, node) && !has(get(view.memory.erased, job.name) ?? emptySet<NodeId>(), slot.node)) {
      return anyRole
    }
  }
  const mayHaveArrived = isOnline(node) && has(get(view.memory.unverified, job.name) ?? emptySet<Slot>(), slot)
  const isTrusted = isUnknown(history) &&
    isOnline(node) &&
    !history.outcomes.items.some(o => o.status === statusPending)
  const least2: number = mayHaveArrived && !isTrusted ? started : stopped
  const isBeingProbed = history.outcomes.items.some(
    o2 => isActionEntry(o2) && o2.task === taskMonitor && o2.status === statusPending
  )
  const record = recordOf(view.roles, slot.node, alter(instanceIn(job), { number: slot.number }))
  return isBeingProbed ? anyRole : Math.min(anyRole, Math.max(roleIn(record), least2))
}

export function isUnknown(history: History): boolean {
  return history.cleanedUp || size(history.outcomes) === 0
}

export function historyAt(view: GateView, job: Job, slot: Slot): History {
  return historyOf(
    nodeHistoryOf(itemAt(view.cluster.cib.nodes, valueAt(view.cluster.hosts, slot.node, '229:50'), '229:27')),
    alter(job, { number: slot.number }),
  )
}

export function entriesAt(view: GateView, job: Job, slot: Slot): List<OpHistoryEntry> {
  return historyAt(view, job, slot).outcomes
}

/** Whether `migrate_to` is in flight or has succeeded in a slot. */
export function isMigratingTo(view: GateView, job: Job, source: Slot, target: NodeId): boolean {
  const entries = entriesAt(view, job, source)
  const name2 = itemAt(view.cluster.cib.nodes, valueAt(view.cluster.hosts, target, '235:42'), '235:19').name
  return pendingMigrationTarget(entries) === name2 ||
    given(
      lastAction(entries),
      it => it !== null ? it.task === taskMigrateTo && it.target === name2 && !showsFailure(it) : false,
    )
}

export function isArrivingAt(view: GateView, job: Job, target: NodeId): boolean {
  return keysOf(view.cluster.hosts).items.some(
    n => isMigratingTo(view, job, Slot$({ node: n, number: job.number }), target)
  )
}
