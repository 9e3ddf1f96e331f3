import type { ControllerState } from '../../../gen/cluster/controller.ts'
import { type Cluster, withTransientAttributes } from '../../../gen/cluster/messages.ts'
import { withoutOldRoutes } from '../../../gen/cluster/migration.ts'
import { isActionEntry, showsFailure } from '../../../gen/cluster/outcomes.ts'
import type { History, NodeEntry, OpHistoryEntry } from '../../../gen/policy/cib.ts'
import { statusPending } from '../../../gen/policy/ocf.ts'
import { emptyContext, merged } from '../../../gen/policy/values.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { mapOf } from '../../core/value.ts'
import { mask } from '../../formats/cib/crm/masks.ts'
import { digestOf, nothingForcesRestart, outdatedDigest } from '../../formats/cib/digest.ts'
import { ticketsOnStandby } from '../../formats/cib/ticket-properties.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { featureSet } from '../../policy/graph/attributes.ts'
import { digestedParameters, parametersIn } from '../../policy/parameters.ts'
import { scoreText } from '../../policy/scores.ts'
import { attributesOf, type TransientAttribute } from './attributes.ts'
import { configurationOf } from './configuration.ts'
import { machineState } from './machines.ts'
import { instanceOf } from './operations.ts'
import { type Lock, locksOf } from './status/shutdown-locks.ts'

type Values = Readonly<Record<string, string | number | boolean | null | undefined>>
type Shown = 'clear' | 'masked'
type Digests = (resource: string, outcome: OpHistoryEntry) => Values

/**
 * A CIB with this node's view of the cluster as its status section, in the form that Pacemaker's controller writes. The first
 * member of the ring stands for the DC. Call ids only give the order within one resource, and durations are not recorded. For a
 * CIB whose parameters are to be `masked`, the digests are those of the masks, so that none confirms a guess.
 */
export function withStatus(root: Element, node: Node, state: NodeState, parameters: Shown = 'clear'): Element {
  const view = machineState(node, state, 'Controller') as ControllerState
  const { replica, phase, quorate, attributes: written } = view
  const { cib, hosts } = replica.cluster
  const listed = childrenOf(within(root, 'configuration', 'nodes'), 'node').map(one => one.attributes)
  const ids = cib.nodes.items.map(
    ({ name }, at) =>
      listed.find(one => one.uname === name)?.id ?? String(hosts.keys[hosts.values.indexOf(at)] ?? name),
  )
  const scheduled = withTransientAttributes(replica.cluster, written).cib.nodes.items
  const transient = attributesOf(node, state)
  const locks = locksOf(view)
  const states = withoutOldRoutes(cib).nodes.items.flatMap((entry, at) =>
    nodeState(
      entry,
      ids[at] ?? '',
      transientOf(entry, transient, cib.now),
      digestsOn(replica.cluster, scheduled[at] ?? entry, parameters),
      locks.filter(one => one.node === entry.name),
    ),
  )
  const waiting = ticketsOnStandby(root)
  const revoked = machineState(node, state, 'Leases')?.revocations.keys ?? []
  const tickets = [...new Set([...cib.tickets.keys, ...revoked, ...waiting])].map(id =>
    element('ticket_state', {
      id,
      granted: cib.tickets.has(id),
      standby: (cib.tickets.get(id) ?? waiting.includes(id)) || undefined,
    }),
  )
  // Dry runs and `muster policy` evaluate date rules in the cluster's time zone.
  const zone = { 'utc-offset': view.time?.offset || undefined }
  const status = element('status', zone, [...states, ...(tickets.length > 0 ? [element('tickets', {}, tickets)] : [])])
  const attributes = {
    ...root.attributes,
    'have-quorum': Number(phase === 'Waiting' ? quorate : cib.quorate),
    'dc-uuid': ids[cib.coordinator ?? -1],
    'execution-date': undefined,
  }
  return element('cib', attributes, [...root.children.filter(one => one.name !== 'status'), status])
}

function transientOf(entry: NodeEntry, all: readonly TransientAttribute[], now: number): Values {
  return Object.fromEntries([
    // In Pacemaker, the value of `shutdown` is the time of the request.
    ...[...merged(entry.transient, emptyContext)].map(([name, { text }]) => [
      name,
      name === 'shutdown' ? now || 1 : text,
    ]),
    ...all.filter(one => one.node === entry.name && one.written !== null).map(one => [one.name, one.written]),
    ...entry.failures.items
      .filter(one => one.count > 0)
      .flatMap(one => {
        const operation = `${instanceOf(one)}#${one.task}_${one.interval}`
        return [
          [`fail-count-${operation}`, scoreText(one.count)],
          [`last-failure-${operation}`, one.last ?? 0],
        ]
      }),
  ])
}

/** Empty for a node that the cluster has never seen. */
function nodeState(
  entry: NodeEntry,
  id: string,
  transient: Values,
  digests: Digests,
  locks: readonly Lock[],
): Element[] {
  const { name: uname, peer } = entry
  if (!peer) return []
  const { member, online, join, expected, histories } = peer
  const pairs = Object.entries(transient).map(([name, value]) =>
    element('nvpair', { id: `status-${id}-${name.replace(/[#:]/g, '.')}`, name, value }),
  )
  const resources = histories.items.filter(one => one.outcomes.size > 0).map(one => historyOf(one, entry, digests))
  return [
    element('node_state', { id, uname, in_ccm: member > 0, crmd: online > 0 ? 'online' : 'offline', join, expected }, [
      element('transient_attributes', { id }, [element('instance_attributes', { id: `status-${id}` }, pairs)]),
      element('lrm', { id }, [element('lrm_resources', {}, locks.reduce(withLock, resources))]),
    ]),
  ]
}

/** A node that is offline has no history of a stopped resource, so the lock gets an empty one. */
function withLock(histories: Element[], { resource, since }: Lock): Element[] {
  const { name: id, class: standard, provider, type } = resource
  const old = histories.find(one => one.attributes.id === id)
  const values = { id, class: standard, provider: provider || undefined, type, 'shutdown-lock': since }
  return [...histories.filter(one => one !== old), element('lrm_resource', values, old?.children)]
}

/** A placeholder for the UUID of the DC's controller in transition keys. */
const controller = '00000000-0000-0000-0000-000000000000'
/** The exit code that is recorded for a pending action. */
const unknown = 193
/** The execution statuses of a monitor's entry that holds no result. */
const [unknownStatus, cancelled] = [-2, 1]

/**
 * In Pacemaker, a pending action replaces the last one, whose digests show changed parameters. A monitor that fails has only the entry of
 * the last failure.
 */
function asPacemakerRecords({ outcomes: { items }, changedSinceStart }: History): readonly OpHistoryEntry[] {
  // During a probe after a cleanup, the last known state is the better guess.
  const current =
    items.findLast(one => isActionEntry(one) && !(one.status === statusPending && one.task === 'monitor')) ??
    items.findLast(isActionEntry)
  const isLastFailure = ({ task, interval }: OpHistoryEntry): boolean =>
    items.some(one => one.latest && one.task === task && one.interval === interval)
  return items.flatMap(one => {
    if (one === current) return { ...one, parameters: changedSinceStart ?? 'Same' }
    if (one.latest) return one
    return one.interval > 0 &&
      one.status !== unknownStatus &&
      one.status !== cancelled &&
      !(showsFailure(one) && isLastFailure(one))
      ? one
      : []
  })
}

function historyOf(history: History, { name: node, failures }: NodeEntry, digests: Digests): Element {
  const id = instanceOf(history)
  const entries = asPacemakerRecords(history)
  const operations = entries.map((outcome, at) => {
    const { task, interval, status, expected, latest } = outcome
    const code = status === statusPending ? unknown : outcome.code
    const before = entries[at - 1]
    // A failed action has two entries. Pacemaker recognises them as one action by their equal call ids.
    const call =
      before?.latest && before.task === task && before.interval === interval && before.code === code ? at : at + 1
    const key = `${call}:0:${expected}:${controller}`
    const slot = latest
      ? 'last_failure_0'
      : interval > 0 || task.startsWith('migrate_')
        ? `${task}_${interval}`
        : 'last_0'
    return element('lrm_rsc_op', {
      id: `${id}_${slot}`,
      operation_key: `${id}_${task}_${interval}`,
      operation: task,
      crm_feature_set: featureSet,
      'transition-key': key,
      'transition-magic': `${status}:${code};${key}`,
      'exit-reason': latest
        ? failures.items.find(one => instanceOf(one) === id && one.task === task && one.interval === interval)?.reason
        : undefined,
      on_node: node,
      'call-id': status === statusPending ? -1 : call,
      'rc-code': code,
      'op-status': status,
      interval,
      'last-rc-change': outcome.changed || undefined,
      'exec-time': 0,
      'queue-time': 0,
      migrate_source: outcome.source,
      migrate_target: outcome.target,
      ...digests(history.name, outcome),
    })
  })
  const { class: standard, provider, type } = history
  return element('lrm_resource', { id, class: standard, provider: provider || undefined, type }, operations)
}

/** The history records only whether parameters have changed, not their old values. */
function digestsOn(cluster: Cluster, { permanent, transient }: NodeEntry, shown: Shown): Digests {
  const known = configurationOf(cluster)
  const attributes = mapOf([...new Map([...merged(permanent, emptyContext), ...merged(transient, emptyContext)])])
  const find = known && parametersIn(known.document, known.resources, attributes)
  return (resource, outcome) => {
    const found = find?.(resource)
    if (!known || outcome.parameters === 'Restarting' || outcome.parameters === 'Unrecorded')
      return { 'op-digest': outdatedDigest }
    // The deletion of a resource counts as a change unless it had no parameters.
    if (!found) return { 'op-digest': outcome.parameters === 'Same' ? digestOf(new Map()) : outdatedDigest }
    if (outcome.parameters === 'Reloadable') return { 'op-digest': outdatedDigest, ...nothingForcesRestart }
    const { all } = digestedParameters(known.document, found, outcome, attributes)
    if (shown === 'clear') return { 'op-digest': digestOf(all) }
    const masks = [...all].map(([name, value]) => [name, name.startsWith('CRM_meta_') ? value : mask] as const)
    return { 'op-digest': digestOf(new Map(masks)) }
  }
}

function element(name: string, values: Values, children: Element[] = []): Element {
  const attributes: Record<string, string> = {}
  for (const [key, value] of Object.entries(values))
    if (value !== undefined && value !== null) attributes[key] = String(value)
  return { name, attributes, children, line: 1, column: 1 }
}
