import { changesRole } from '../../../../gen/cluster/agent-order.ts'
import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { lastAction, runs, showsFailure } from '../../../../gen/cluster/outcomes.ts'
import { withNodeHistory } from '../../../../gen/cluster/peers.ts'
import type { Cib, History, NodeEntry } from '../../../../gen/policy/cib.ts'
import { statusUnknown } from '../../../../gen/policy/ocf.ts'
import { unpackConfiguration } from '../../../../gen/policy/scheduler.ts'
import { infinity } from '../../../../gen/policy/scores.ts'
import { type Resource, type SchedulerNode, stopped } from '../../../../gen/policy/state.ts'
import { unpackHistory } from '../../../../gen/policy/unpack/history.ts'
import { emptyContext, merged, textValue } from '../../../../gen/policy/values.ts'
import type { NodeId } from '../../../core/machine.ts'
import { List, rec } from '../../../core/value.ts'
import { manualConstraints, manualEffect } from '../../../policy/edits/placement.ts'
import { grouped, lineage, resourceAt } from '../../../policy/lookup.ts'
import { statuses } from '../agents/operation.ts'
import { configurationOf } from '../configuration.ts'
import { failureText } from '../log/log-texts.ts'

/** A primitive with all its instances. Optional fields are absent where they would be false or empty. */
export interface ResourceStatus {
  readonly name: string
  readonly agent: string
  /** The ids of the group and the clone that it is in. */
  readonly group?: string
  readonly clone?: string
  readonly promotable?: true
  /** Nodes on which it runs, or may still run. */
  readonly on: readonly string[]
  /** The nodes in `on` on which it is promoted. */
  readonly promoted?: readonly string[]
  /** The nodes in `on` on which it has failed and is not recovered yet. */
  readonly failedOn?: readonly string[]
  /** A failure or `multiple-active=block` has blocked it: the cluster does nothing about it until a cleanup. */
  readonly blocked?: true
  /** `target-role` is Stopped. */
  readonly disabled?: true
  /** Also set in maintenance. */
  readonly unmanaged?: true
  /** The resource, the cluster, or a node on which it runs is in maintenance. */
  readonly maintenance?: true
  /** It is no longer configured. */
  readonly removed?: true
  /** `migration-threshold`, unless that is infinite. */
  readonly threshold?: number
  /** The constraints that moves and bans have left on it or its parents, such as `site prefers alpha (cli-prefer-site)`. */
  readonly constraints?: readonly string[]
  /** Its pending actions, such as `start on alpha`. */
  readonly doing: readonly string[]
  /** A sentence for each node on which it has failed. */
  readonly failures: readonly string[]
  readonly failedOperations?: readonly FailedOperation[]
}

/** The failures of one operation on one node. */
export interface FailedOperation {
  readonly node: string
  readonly operation: string
  /** In milliseconds. */
  readonly interval: number
  /** 1000000 is INFINITY. A failed probe has 0. */
  readonly count: number
  /** The time of the last failure, in ISO 8601. */
  readonly at: string | null
  /** As `start timed out`. */
  readonly result: string
  /** The agent's exit reason, or empty. */
  readonly reason: string
}

export function resourceStatuses(cluster: Cluster, hosts: readonly SchedulerNode[]): ResourceStatus[] {
  const { cib } = cluster
  const nodes = cib.nodes.items
  const histories = grouped(
    nodes.flatMap(({ name, peer }) =>
      (peer?.histories.items ?? []).map(history => [history.name, { node: name, history }] as const),
    ),
  )
  const counted = new Set(nodes.flatMap(node => node.failures.items.map(one => one.name)))
  const inMaintenance = hosts.filter(one => one.maintenance).map(one => one.name)
  const { traits } = configuredIn(cib)
  let blockedNames: ReadonlySet<string> | undefined
  const blocked = (): ReadonlySet<string> => (blockedNames ??= blockedIn(cib))
  const root = configurationOf(cluster)?.document.root
  const manual = grouped((root ? manualConstraints(root) : []).map(one => [one.attributes.rsc, one] as const))
  const removed = [...histories].flatMap(([name, all]) =>
    traits.has(name) ? [] : (all.find(one => runs(one.history.outcomes))?.history ?? []),
  )
  return [...cib.resources.items.filter(one => one.sort === 'Primitive'), ...removed].map(({ name, ...agent }) => {
    const mine = histories.get(name) ?? []
    const active = mine.filter(one => runs(one.history.outcomes))
    const on = active.map(one => one.node)
    const known = traits.get(name) ?? { removed: true }
    const mayBeBlocked = active.some(one => isFailed(one.history)) || (on.length > 1 && !known.clone)
    const hasFailed = counted.has(name) || mine.some(one => one.history.outcomes.items.some(each => each.latest))
    return {
      name,
      agent: [agent.class, agent.provider, agent.type].filter(part => part !== '').join(':'),
      ...known,
      ...(on.some(node => inMaintenance.includes(node)) && { unmanaged: true, maintenance: true }),
      on,
      ...(mayBeBlocked && blocked().has(name) && { blocked: true }),
      ...unlessEmpty(
        'promoted',
        mine.filter(one => isPromoted(one.history)).map(one => one.node),
      ),
      ...unlessEmpty(
        'failedOn',
        active.filter(one => isFailed(one.history)).map(one => one.node),
      ),
      ...unlessEmpty(
        'constraints',
        [known.clone, known.group, name].flatMap(
          id => (id && manual.get(id)?.map(one => `${id} ${manualEffect(one, cib.now)}`)) || [],
        ),
      ),
      doing: mine.flatMap(({ node, history }) =>
        history.outcomes.items
          .filter(one => one.status === -1 && one.task !== 'compare')
          .map(({ task }) => `${task} on ${node}`),
      ),
      failures: hasFailed ? nodes.flatMap(node => failureSentence(name, node)) : [],
      ...unlessEmpty('failedOperations', hasFailed ? nodes.flatMap(node => failedOperations(name, node)) : []),
    }
  })
}

type Own = Pick<ControllerState, 'own' | 'replica'>

/** The histories of this node's failures that its replica lacks, because the ring delivers nothing or the controller waits. */
export function unsharedFailures({ own, replica: { cluster } }: Own, self: NodeId): readonly History[] {
  const shared = cluster.cib.nodes.at(cluster.hosts.get(self) ?? cluster.cib.nodes.size)?.peer?.histories.items ?? []
  const isShared = ({ name, number }: History): boolean =>
    shared.some(one => one.name === name && one.number === number && isFailed(one))
  return own.histories.items.filter(one => isFailed(one) && runs(one.outcomes) && !isShared(one))
}

/** The controller's CIB. While it lacks a failure of this node, the node's own history takes the place of the shared one. */
export function shownCluster(controller: Own, self: NodeId): Cluster {
  const { cluster } = controller.replica
  if (unsharedFailures(controller, self).length === 0) return cluster
  const here = cluster.hosts.get(self)
  const nodes = cluster.cib.nodes.items.map((one, at) => (at === here ? withNodeHistory(one, controller.own) : one))
  return rec({ ...cluster, cib: rec({ ...cluster.cib, nodes: new List(nodes) }) })
}

/** The role in which a primitive serves on this node, by the node's own results. One that fails or changes its role has none. */
export function ownRoleOf({ own }: Own, name: string): 'promoted' | 'unpromoted' | 'none' {
  const isChanging = ({ outcomes }: History): boolean =>
    outcomes.items.some(one => one.status === -1 && changesRole(one.task))
  const serving = own.histories.items.filter(
    one => one.name === name && runs(one.outcomes) && !isFailed(one) && !isChanging(one),
  )
  return serving.some(isPromoted) ? 'promoted' : serving.length > 0 ? 'unpromoted' : 'none'
}

/** Returns the nodes that a failure has put in standby. The history is unpacked only if an operation can cause that. */
export function inStandbyOnFail(cib: Cib): ReadonlySet<string> {
  const isDefault = textValue(merged(cib.operationDefaults, emptyContext), 'on-fail', '') === 'standby'
  const mayBe = cib.nodes.items.some(one => one.failures.size > 0) && (isDefault || configuredIn(cib).hasStandbyOnFail)
  const hosts = mayBe ? unpackHistory(unpackConfiguration(cib)).hosts.items : []
  return new Set(hosts.flatMap(one => (one.failStandby ? one.name : [])))
}

function blockedIn(cib: Cib): ReadonlySet<string> {
  const { resources } = unpackHistory(unpackConfiguration(cib))
  return new Set(resources.items.flatMap(one => (one.blocked ? one.name : [])))
}

function unlessEmpty<K extends string, T>(key: K, items: readonly T[]): Partial<Record<K, readonly T[]>> {
  return items.length === 0 ? {} : ({ [key]: items } as Record<K, readonly T[]>)
}

type Traits = Partial<
  Pick<
    ResourceStatus,
    'group' | 'clone' | 'promotable' | 'disabled' | 'unmanaged' | 'maintenance' | 'removed' | 'threshold'
  >
>

interface Configured {
  readonly cib: Cib
  readonly traits: ReadonlyMap<string, Traits>
  readonly hasStandbyOnFail: boolean
}

const knownTraits = new WeakMap<object, Configured>()

/** The traits of each primitive, with inherited meta-attributes. They are cached, since the status changes far more often. */
function configuredIn(cib: Cib): Configured {
  const known = knownTraits.get(cib.resources)
  if (known?.cib.settings === cib.settings && known.cib.resourceDefaults === cib.resourceDefaults) return known
  const work = unpackConfiguration(cib)
  const traits = new Map<string, Traits>(
    cib.resources.items.filter(one => one.sort === 'Primitive').map(one => [one.name, {}]),
  )
  for (const [id, one] of work.resources.items.entries())
    if (one.sort === 'Primitive')
      traits.set(
        one.name,
        traitsOf(
          one,
          lineage(work, id).map(at => resourceAt(work, at)),
        ),
      )
  const operations = work.resources.items.flatMap(one => one.operations.items)
  const hasStandbyOnFail = operations.some(({ values }) => textValue(values, 'on-fail', '') === 'standby')
  const configured = { cib, traits, hasStandbyOnFail }
  knownTraits.set(cib.resources, configured)
  return configured
}

function traitsOf({ target, managed, maintenance, threshold }: Resource, parents: readonly Resource[]): Traits {
  const [group, clone] = (['Group', 'Clone'] as const).map(sort => parents.find(one => one.sort === sort))
  return {
    ...(group && { group: group.name }),
    ...(clone && { clone: clone.name }),
    ...(clone?.promotable && { promotable: true }),
    ...(target === stopped && { disabled: true }),
    ...(!managed && { unmanaged: true }),
    ...(maintenance && { maintenance: true }),
    ...(threshold > 0 && threshold < infinity && { threshold }),
  }
}

/** A resource counts as promoted until a demotion has succeeded. */
function isPromoted({ outcomes }: History): boolean {
  const last = lastAction(outcomes)
  if (last?.task === 'demote') return last.code !== 0
  return last?.task === 'promote' ? last.code === 0 : last?.code === 8
}

/**
 * The last failure outlasts the recovery, so it counts only while no result has followed it. A monitor's failure that was cleared still
 * counts until the next result, because nothing has shown that the resource is well.
 */
function isFailed({ outcomes, cleanedUp }: History): boolean {
  const monitors = outcomes.items.filter(one => one.interval > 0)
  if (monitors.some(one => one.status === statusUnknown) || (cleanedUp && monitors.length === 0)) return true
  const done = outcomes.items.filter(one => one.status >= 0 && one.status !== statuses.cancelled)
  return done.some((one, at) => showsFailure(one) && (!one.latest || at === done.length - 1))
}

function lastFailures(name: string, { peer }: NodeEntry): History['outcomes']['items'] {
  return (peer?.histories.items ?? []).flatMap(one =>
    one.name === name ? one.outcomes.items.filter(each => each.latest) : [],
  )
}

const timeText = (seconds: number | null | undefined): string | null =>
  seconds ? new Date(seconds * 1000).toISOString() : null

/** Only the last failure of a resource has a recorded exit code. A failed probe may have no fail count. */
function failedOperations(name: string, entry: NodeEntry): FailedOperation[] {
  const last = lastFailures(name, entry)
  const counted = entry.failures.items.filter(one => one.name === name)
  const same = (one: { task: string; interval: number }) => (other: typeof one) =>
    one.task === other.task && one.interval === other.interval
  const uncounted = last
    .filter(one => !counted.some(same(one)))
    .map(one => ({ ...one, count: 0, last: null, reason: '' }))
  return [...counted, ...uncounted].map(one => {
    const outcome = last.find(same(one))
    return {
      node: entry.name,
      operation: one.task,
      interval: one.interval,
      count: one.count,
      at: timeText(one.last ?? outcome?.changed),
      result: outcome ? failureText(outcome) : `${one.task} failed`.trim(),
      reason: one.reason,
    }
  })
}

/** Describes the last failure on a node, with the fail count: `start timed out on beta at …; fail count INFINITY`. */
function failureSentence(name: string, entry: NodeEntry): string[] {
  const counted = entry.failures.items.filter(one => one.name === name)
  const last = lastFailures(name, entry)
  if (counted.length === 0 && last.length === 0) return []
  const descriptions = [...new Set(last.map(failureText))].join(', ') || 'failed'
  const time = timeText(Math.max(...counted.map(one => one.last ?? 0), ...last.map(one => one.changed ?? 0)))
  const count = counted.reduce((sum, one) => sum + one.count, 0)
  const since = count >= infinity ? '; fail count INFINITY' : count > 1 ? `; fail count ${count}` : ''
  return [`${descriptions} on ${entry.name}${time ? ` at ${time}` : ''}${since}`]
}
