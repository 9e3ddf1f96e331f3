import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { active } from '../../../../gen/policy/actions/actions.ts'
import type { Cib } from '../../../../gen/policy/cib.ts'
import { unpackConfiguration } from '../../../../gen/policy/scheduler.ts'
import { infinity } from '../../../../gen/policy/scores.ts'
import { type SchedulerState, started, unpromoted } from '../../../../gen/policy/state.ts'
import { unpackHistory } from '../../../../gen/policy/unpack/history.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import { childrenOf, within } from '../../../formats/cib/xml.ts'
import { allPrimitives, grouped, hostAt, lineage, resourceAt, roleName } from '../../../policy/lookup.ts'
import { longName } from '../../../policy/names.ts'
import { counter, gauge, type Metric, printMetrics, type Sample } from '../../control/metrics.ts'
import type { Service } from '../../daemon/service.ts'
import type { Host } from '../../host/host.ts'
import { attributesOf } from '../attributes.ts'
import { nameIn } from '../cluster.ts'
import { configurationOf } from '../configuration.ts'
import { type FencingEvent, fenceHistoryOf } from '../fencing/fence-history.ts'
import { machineState } from '../machines.ts'
import { sickDisksOf } from '../storage.ts'
import { shownAttributes } from './status.ts'
import { shownCluster } from './status-resources.ts'

/** The metrics that ha_cluster_exporter derives from crm_mon and cibadmin, with its names and labels, and the fencing history. */
export function resourceMetrics({ node, state }: Pick<Host, 'node' | 'state'>): Service {
  // The text is cached: unpacking the history is most of the cost, and the CIB changes less often than it is scraped.
  let last: { readonly cib: Cib; readonly text: string } | undefined
  return {
    metrics: () => {
      const controller = machineState(node, state(), 'Controller')
      if (!controller) return ''
      const cluster = shownCluster(controller, node.self)
      if (last?.cib !== cluster.cib) last = { cib: cluster.cib, text: printMetrics(statusMetrics(cluster)) }
      return last.text + printMetrics(otherMetrics(node, state(), cluster))
    },
  }
}

function statusMetrics(cluster: Cluster): Metric[] {
  const work = unpackHistory(unpackConfiguration(cluster.cib))
  const { fencing, maintenance } = work.options
  return [
    gauge(named('nodes'), 'Whether a node is in this status.', nodeSamples(work)),
    gauge(named('resources'), 'Whether a resource is in this status.', resourceSamples(work)),
    ...failureMetrics(work),
    gauge(named('location_constraints'), 'The score of each location constraint.', locationSamples(cluster)),
    gauge(named('stonith_enabled'), 'Whether fencing is enabled.', [[{}, Number(fencing)]]),
    gauge(named('maintenance_mode_enabled'), 'Whether maintenance-mode is on.', [[{}, Number(maintenance)]]),
  ]
}

function otherMetrics(node: Node, state: NodeState, cluster: Cluster): Metric[] {
  const shown = shownAttributes(cluster, attributesOf(node, state))
  const attributes = cluster.cib.nodes.items.flatMap(one =>
    // As in crm_mon, standby is a status.
    Object.entries(shown(one.name))
      .filter(([name]) => name !== 'standby')
      .map(([name, value]): Sample => [{ node: one.name, name, value }, 1]),
  )
  const sickDisks = [...sickDisksOf(node, state)].map(
    ([id, condition]): Sample => [{ node: nameIn(cluster, id), condition }, 1],
  )
  const changed = machineState(node, state, 'Replicator')?.loaded.at(0)?.edits.history.at(0)?.remark.at
  const armed = machineState(node, state, 'WatchdogWitness')?.deadlines
  return [
    gauge('muster_disk_sick', 'The members whose disks are slow, full or failing; always 1.', sickDisks),
    gauge(named('node_attributes'), 'The attributes of each node; always 1.', attributes),
    counter(named('config_last_change'), 'When the CIB last changed.', changed === undefined ? [] : [[{}, changed]]),
    ...fencingMetrics(fenceHistoryOf(node, state)),
    gauge(
      'muster_watchdog_armed',
      'Whether a node has announced an armed watchdog.',
      cluster.hosts.keys.map(id => [{ node: nameIn(cluster, id) }, Number(armed?.has(id) === true)]),
    ),
  ]
}

function named(name: string): string {
  return `ha_cluster_pacemaker_${name}`
}

/** A sample of 0 or 1 for each status. */
function flagSamples(labels: Sample[0], flags: Readonly<Record<string, boolean>>): Sample[] {
  return Object.entries(flags).map(([status, is]) => [{ ...labels, status }, Number(is)])
}

function nodeSamples({ hosts, cib }: SchedulerState): Sample[] {
  return hosts.items.flatMap(({ name, online, standby, failStandby, maintenance, pending, unclean, shutdown }, at) =>
    flagSamples(
      { node: name, type: 'member' },
      {
        online,
        standby,
        standby_onfail: failStandby,
        maintenance,
        pending,
        unclean,
        shutdown,
        expected_up: !shutdown && cib.nodes.at(at)?.peer?.expected === 'member',
        dc: at === cib.coordinator,
      },
    ),
  )
}

function resourceSamples(work: SchedulerState): Sample[] {
  const rows = allPrimitives(work).flatMap(id => {
    const resource = resourceAt(work, id)
    const { removed, blocked, failed, role, unique } = resource
    const nodeNames = resource.active.items.map(host => hostAt(work, host).name)
    if (removed && nodeNames.length === 0) return []
    const parents = lineage(work, id).map(at => resourceAt(work, at))
    const [group, clone] = ['Group', 'Clone'].map(sort => parents.find(one => one.sort === sort))
    const entry = work.cib.resources.at(resource.entry)
    const labels = {
      resource: unique ? longName(resource) : resource.name,
      role: roleName(role === started && clone?.promotable ? unpromoted : role).toLowerCase(),
      managed: String(resource.managed),
      agent: [entry?.class, entry?.provider, entry?.type].filter(Boolean).join(':'),
      group: group?.name ?? '',
      clone: clone?.name ?? '',
    }
    const flags = {
      active: active(work, resource),
      orphaned: removed,
      blocked,
      failed,
      failure_ignored: resource.ignoresFailures,
    }
    return (nodeNames.length > 0 ? nodeNames : ['']).map(node => [{ node, ...labels }, flags] as const)
  })
  // Stopped instances of a clone have the same labels.
  return distinct(rows).flatMap(([labels, flags]) => flagSamples(labels, flags))
}

/** As in crm_mon: for each resource that has run or failed on a node. */
function failureMetrics(work: SchedulerState): Metric[] {
  const thresholds = new Map(work.resources.items.map(one => [one.name, one.threshold]))
  const all = work.cib.nodes.items.flatMap(({ name: node, peer, failures }) => {
    const counts = grouped(failures.items.map(one => [one.name, one.count] as const))
    const used = (peer?.histories.items ?? []).filter(one => one.outcomes.items.some(each => each.code !== notRunning))
    return [...new Set([...used.map(one => one.name), ...counts.keys()])].map(resource => ({
      labels: { node, resource },
      count: (counts.get(resource) ?? []).reduce((sum, count) => sum + count, 0),
    }))
  })
  return [
    gauge(
      named('fail_count'),
      'The fail count of a resource on a node.',
      all.map(({ labels, count }) => [labels, count >= infinity ? Infinity : count]),
    ),
    gauge(
      named('migration_threshold'),
      'The migration-threshold of a resource on a node.',
      all.map(({ labels }) => [labels, thresholds.get(labels.resource) ?? infinity]),
    ),
  ]
}

const notRunning = 7

function locationSamples(cluster: Cluster): Sample[] {
  const constraints = within(configurationOf(cluster)?.document.configuration, 'constraints')
  return childrenOf(constraints, 'rsc_location').map(({ attributes }): Sample => {
    const { id = '', node = '', rsc = '', role = '', score = '' } = attributes
    const value = Number(score.replace(/infinity/i, 'Infinity')) || 0
    return [{ constraint: id, node, resource: rsc, role: role.toLowerCase() }, value]
  })
}

function fencingMetrics(history: readonly FencingEvent[]): Metric[] {
  const pending = history.filter(one => one.status === 'pending')
  const ended = history.flatMap(({ target, action, status, at }): Sample[] =>
    at === null ? [] : [[{ target, action, status }, Date.parse(at) / 1000]],
  )
  return [
    gauge('muster_fencing_pending', 'The number of fencing actions in progress.', [[{}, pending.length]]),
    gauge('muster_fencing_last_timestamp_seconds', 'When a fencing last succeeded, and failed.', distinct(ended)),
  ]
}

/** Keeps the last of the samples with equal labels, since a scraper rejects duplicates. */
function distinct<Row extends readonly [Sample[0], unknown]>(samples: readonly Row[]): Row[] {
  return [...new Map(samples.map(one => [Object.values(one[0]).join('\0'), one])).values()]
}
