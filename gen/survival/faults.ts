// Written by `npm run gen` from spec/survival/faults.mu. Do not edit.

import {
  alter,
  append,
  concat,
  dropKeys,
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
  merge,
  only,
  pairs,
  size,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import { mayRun, runs, showsFailure } from '../cluster/history-entries.ts'
import { type AgentResult, type Job, type NodeHistory, emptyHistory, withFailuresCleared } from '../cluster/outcomes.ts'
import { asFenced, asLost, asOnline } from '../cluster/peers.ts'
import type { Cib, FailCountEntry, History, NodeEntry, OpHistoryEntry, Promotion } from '../policy/cib.ts'
import {
  exitError,
  exitFailedPromoted,
  exitNotRunning,
  exitOk,
  exitPromoted,
  statusDone,
  statusPending,
  taskMonitor,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'
import { infinity } from '../policy/scores.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'
import { optionsOf } from '../policy/unpack/options.ts'
import { type NameValueSet, NameValueSetShape, type Rule, type Value } from '../policy/values.ts'
import { type Fencer, FencerShape } from '../survival/fencer.ts'
import { cutOff } from '../survival/quorum.ts'
import { historyAt, storeHistory, withFailCount, withOperation } from '../survival/reaction.ts'
import {
  type ClusterState,
  type Defect,
  isUp,
  kindOf,
  members,
  ringNodes,
  stateWithoutFaults,
  updateQuorumAndDc,
  valueOne,
  withNodeFlag,
  withoutAttributes,
} from '../survival/situation.ts'
import type { Service, Survey } from '../survival/survey.ts'

/**
 * The faults and repairs that may occur in a quiescent cluster, and their effects on its state before it reacts.
 * `muster check CIB.xml` searches their sequences. A satellite is a remote node without a connection resource (policy/unpack/nodes.mu).
 */

const file = 'spec/survival/faults.mu'
const { itemAt, replaceAt } = partialOps(file)

export type Event =
  | Rec & { readonly kind: 'NodeLost'; readonly host: number }
  | Rec & { readonly kind: 'Standby'; readonly host: number }
  | Rec & { readonly kind: 'Maintenance'; readonly host: number }
  | Rec & { readonly kind: 'Fails'; readonly name: string; readonly host: number }
  | Rec & { readonly kind: 'KeepsFailing'; readonly name: string; readonly host: number; readonly times: number }
  | Rec & { readonly kind: 'CannotStart'; readonly name: string; readonly host: number }
  | Rec & { readonly kind: 'CannotStop'; readonly name: string; readonly host: number }
  | Rec & { readonly kind: 'QuorumLost' }
  | Rec & { readonly kind: 'TicketLost'; readonly ticket: string }
  | Rec & { readonly kind: 'DeviceSilent'; readonly device: string }
  | Rec & { readonly kind: 'NodeBack'; readonly host: number }
  | Rec & { readonly kind: 'StandbyOver'; readonly host: number }
  | Rec & { readonly kind: 'MaintenanceOver'; readonly host: number }
  | Rec & { readonly kind: 'QuorumBack' }
  | Rec & { readonly kind: 'TicketBack'; readonly ticket: string }
  | Rec & { readonly kind: 'FailuresExpire' }

/**
 * The inputs that are constant during a search. `attributes` has the transient attributes that agents set on each node once it is up.
 */
export type FixedSetup = Rec & { readonly fencer: Fencer; readonly attributes: List<List<NameValueSet>> }

export const EventShape: EnumShape = {
  kind: 'enum',
  name: 'Event',
  cases: [
    { name: 'NodeLost', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'Standby', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'Maintenance', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'Fails', fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'host', shape: { kind: 'int' } }] },
    {
      name: 'KeepsFailing',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'host', shape: { kind: 'int' } },
        { name: 'times', shape: { kind: 'int' } },
      ],
    },
    {
      name: 'CannotStart',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'host', shape: { kind: 'int' } }],
    },
    {
      name: 'CannotStop',
      fields: [{ name: 'name', shape: { kind: 'text' } }, { name: 'host', shape: { kind: 'int' } }],
    },
    { name: 'QuorumLost', fields: [] },
    { name: 'TicketLost', fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
    { name: 'DeviceSilent', fields: [{ name: 'device', shape: { kind: 'text' } }] },
    { name: 'NodeBack', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'StandbyOver', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'MaintenanceOver', fields: [{ name: 'host', shape: { kind: 'int' } }] },
    { name: 'QuorumBack', fields: [] },
    { name: 'TicketBack', fields: [{ name: 'ticket', shape: { kind: 'text' } }] },
    { name: 'FailuresExpire', fields: [] },
  ],
}

export const FixedSetupShape: RecordShape = {
  kind: 'record',
  name: 'Site',
  source: 'FixedSetup',
  tag: false,
  fields: [
    { name: 'fencer', shape: FencerShape },
    { name: 'attributes', shape: { kind: 'list', of: { kind: 'list', of: NameValueSetShape } } },
  ],
}

const NodeLost$ = maker<Event>('kind', 'host')
const Standby$ = maker<Event>('kind', 'host')
const Maintenance$ = maker<Event>('kind', 'host')
const TicketLost$ = maker<Event>('kind', 'ticket')
const DeviceSilent$ = maker<Event>('kind', 'device')
const QuorumLost$ = maker<Event>('kind')
const Fails$ = maker<Event>('kind', 'name', 'host')
const KeepsFailing$ = maker<Event>('kind', 'name', 'host', 'times')
const CannotStart$ = maker<Event>('kind', 'name', 'host')
const CannotStop$ = maker<Event>('kind', 'name', 'host')
const NodeBack$ = maker<Event>('kind', 'host')
const StandbyOver$ = maker<Event>('kind', 'host')
const MaintenanceOver$ = maker<Event>('kind', 'host')
const TicketBack$ = maker<Event>('kind', 'ticket')
const QuorumBack$ = maker<Event>('kind')
const FailuresExpire$ = maker<Event>('kind')
const Promotion$ = maker<Promotion>('name', 'number', 'score')
const Known$ = maker<Rule>('kind', 'holds')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
const Defect$ = maker<Defect>('name', 'host', 'task')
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
const AgentResult$ = maker<AgentResult>('status', 'code', 'at', 'reason')

/** The faults that can occur in this state, limited to the given nodes, resources and fence devices. */
export function faultsAt(
  cluster: ClusterState,
  survey: Survey,
  hosts: SortedSet<number>,
  names: SortedSet<string>,
  devices: SortedSet<string>,
): List<Event> {
  const up = members(cluster.cib)
  const losable = without(union(survey.available, up), size(up) > 1 ? emptySet<number>() : up)
  let all: List<Event> = new List<Event>(
    intersect(hosts, losable).items.map(h => NodeLost$({ kind: 'NodeLost', host: h })),
  )
  all = concat(
    all,
    new List<Event>(intersect(hosts, survey.available).items.map(h2 => Standby$({ kind: 'Standby', host: h2 }))),
  )
  for (const [name2, service] of pairs(keepKeys(survey.services, names))) {
    for (const h3 of intersect(service.hosts, hosts).items) {
      if (monitorOf(cluster, name2, h3) !== null) {
        all = concat(all, failuresOf(name2, h3, service))
      }
    }
  }
  all = concat(
    all,
    new List<Event>(
      intersect(hosts, survey.available).items.map(h4 => Maintenance$({ kind: 'Maintenance', host: h4 })),
    ),
  )
  all = concat(
    all,
    new List<Event>(
      intersect(ticketsOf(cluster.cib), keysOf(cluster.cib.tickets)).items.map(
        t => TicketLost$({ kind: 'TicketLost', ticket: t })
      ),
    ),
  )
  all = concat(
    all,
    new List<Event>(
      without(devices, cluster.silent).items.map(d => DeviceSilent$({ kind: 'DeviceSilent', device: d })),
    ),
  )
  return cluster.cib.quorate && size(up) > 1 ? append(all, QuorumLost$({ kind: 'QuorumLost' })) : all
}

/**
 * The ways in which a resource can fail on a node. Fence devices, connections and resources in containers never fail to stop.
 */
export function failuresOf(name2: string, h: number, service: Service): List<Event> {
  const threshold = service.threshold
  let all: List<Event> = List.of<Event>(Fails$({ kind: 'Fails', name: name2, host: h }))
  if (threshold > 1) {
    all = append(all, KeepsFailing$({ kind: 'KeepsFailing', name: name2, host: h, times: threshold }))
  }
  all = append(all, CannotStart$({ kind: 'CannotStart', name: name2, host: h }))
  return service.auxiliary || service.contained
    ? all
    : append(all, CannotStop$({ kind: 'CannotStop', name: name2, host: h }))
}

/** The repairs that can occur in this state. */
export function repairsAt(cluster: ClusterState, survey: Survey): List<Event> {
  let all: List<Event> = new List<Event>(cluster.away.items.map(h => NodeBack$({ kind: 'NodeBack', host: h })))
  all = concat(
    concat(all, new List<Event>(cluster.standby.items.map(h2 => StandbyOver$({ kind: 'StandbyOver', host: h2 })))),
    new List<Event>(cluster.maintenance.items.map(h3 => MaintenanceOver$({ kind: 'MaintenanceOver', host: h3 }))),
  )
  all = concat(all, new List<Event>(cluster.revoked.items.map(t => TicketBack$({ kind: 'TicketBack', ticket: t }))))
  if (cluster.outvoted) {
    all = append(all, QuorumBack$({ kind: 'QuorumBack' }))
  }
  return size(expiringResources(cluster, survey)) === 0 ? all : append(all, FailuresExpire$({ kind: 'FailuresExpire' }))
}

export function isRepair(event: Event): boolean {
  return event.kind === 'NodeBack' ||
    event.kind === 'StandbyOver' ||
    event.kind === 'MaintenanceOver' ||
    event.kind === 'TicketBack' ||
    same(event, QuorumBack$({ kind: 'QuorumBack' })) ||
    same(event, FailuresExpire$({ kind: 'FailuresExpire' }))
}

/** The state directly after an event, before the cluster reacts. */
export function applyEvent(cluster: ClusterState, survey: Survey, setup: FixedSetup, event: Event): ClusterState {
  if (event.kind === 'NodeLost') {
    const { host: h } = event
    return has(ringNodes(cluster.cib), h)
      ? partitionOf(cluster, without(members(cluster.cib), setOf<number>([h])))
      : disconnectNode(cluster, survey, h)
  }
  if (event.kind === 'NodeBack') {
    const { host: h2 } = event
    return rejoinNode(cluster, setup, h2)
  }
  if (event.kind === 'Standby') {
    const { host: h3 } = event
    return setNodeFlag(alter(cluster, { standby: union(cluster.standby, setOf<number>([h3])) }), h3, 'standby', true)
  }
  if (event.kind === 'StandbyOver') {
    const { host: h4 } = event
    return setNodeFlag(alter(cluster, { standby: without(cluster.standby, setOf<number>([h4])) }), h4, 'standby', false)
  }
  if (event.kind === 'Maintenance') {
    const { host: h5 } = event
    return setNodeFlag(
      alter(cluster, { maintenance: union(cluster.maintenance, setOf<number>([h5])) }),
      h5,
      'maintenance',
      true,
    )
  }
  if (event.kind === 'MaintenanceOver') {
    const { host: h6 } = event
    return setNodeFlag(
      alter(cluster, { maintenance: without(cluster.maintenance, setOf<number>([h6])) }),
      h6,
      'maintenance',
      false,
    )
  }
  if (event.kind === 'Fails') {
    const { name: name2, host: h7 } = event
    return failMonitor(cluster, name2, h7)
  }
  if (event.kind === 'KeepsFailing') {
    const { name: name3, host: h8, times } = event
    return storeHistory(cluster, h8, withFailCount(historyAt(failMonitor(cluster, name3, h8), h8), name3, times))
  }
  if (event.kind === 'CannotStart') {
    const { name: name4, host: h9 } = event
    return failMonitor(withDefect(cluster, name4, setOf<number>([h9]), taskStart), name4, h9)
  }
  if (event.kind === 'CannotStop') {
    const { name: name5, host: h10 } = event
    return failMonitor(withDefect(cluster, name5, setOf<number>([h10]), taskStop), name5, h10)
  }
  if (event.kind === 'FailuresExpire') return cleanUpResources(cluster, expiringResources(cluster, survey))
  if (event.kind === 'QuorumLost') return updateQuorumAndDc(alter(cluster, { outvoted: true }))
  if (event.kind === 'QuorumBack') return updateQuorumAndDc(alter(cluster, { outvoted: false }))
  if (event.kind === 'TicketLost') {
    const { ticket: t } = event
    return alter(cluster, {
      revoked: union(cluster.revoked, setOf<string>([t])),
      cib: alter(cluster.cib, { tickets: dropKeys(cluster.cib.tickets, setOf<string>([t])) }),
    })
  }
  if (event.kind === 'TicketBack') {
    const { ticket: t2 } = event
    return alter(cluster, {
      revoked: without(cluster.revoked, setOf<string>([t2])),
      cib: alter(cluster.cib, { tickets: merge(cluster.cib.tickets, mapOf<string, boolean>([[t2, false]])) }),
    })
  }
  const { device: d } = event
  return alter(cluster, { silent: union(cluster.silent, setOf<string>([d])) })
}

/** The cluster as its CIB records it, with all pending operations completed. */
export function asRecorded(cib: Cib): ClusterState {
  return alter(stateWithoutFaults(
    alter(cib, { nodes: new List<NodeEntry>(cib.nodes.items.map(n => withPendingCompleted(n))) }),
  ), {
    silent: setOf<string>(
      cib.resources.items.filter(r => r.class === 'stonith' && failedEverywhere(cib, r.name)).map(r => r.name),
    ),
  })
}

/**
 * Whether the resource has an infinite fail count on every member. Such a fence device is assumed to be unresponsive.
 */
export function failedEverywhere(cib: Cib, name2: string): boolean {
  return size(members(cib)) !== 0 &&
    members(cib).items.every(
      h => itemAt(cib.nodes, h, '128:47').failures.items.some(f => f.name === name2 && f.count >= infinity)
    )
}

/**
 * Brings all nodes up, grants all tickets and records past quorum (`panics`, no-quorum-panic). Failures, standby and maintenance remain.
 */
export function bringAllUp(cluster: ClusterState, setup: FixedSetup): ClusterState {
  let cluster2: ClusterState = cluster
  const satellites = setOf<number>(
    indices(cluster2.cib.nodes).items.filter(h => isSatellite(itemAt(cluster2.cib.nodes, h, '132:78'))),
  )
  for (const h2 of union(ringNodes(cluster2.cib), satellites).items) {
    if (!isUp(itemAt(cluster2.cib.nodes, h2, '134:17'))) {
      cluster2 = rejoinNode(cluster2, setup, h2)
    }
  }
  for (const h3 of union(ringNodes(cluster2.cib), satellites).items) {
    const transient = withoutAttributes(
      concat(itemAt(cluster2.cib.nodes, h3, '137:39').transient, itemAt(setup.attributes, h3, '137:72')),
      setOf<string>(['shutdown', 'terminate']),
    )
    cluster2 = alter(cluster2, {
      cib: alter(cluster2.cib, {
        nodes: replaceAt(
          cluster2.cib.nodes,
          h3,
          asOnline(itemAt(cluster2.cib.nodes, h3, '138:38'), alter(historyAt(cluster2, h3), { transient })),
          '138:5',
        ),
      }),
    })
  }
  cluster2 = alter(cluster2, {
    cib: alter(cluster2.cib, {
      tickets: mapOf<string, boolean>(ticketsOf(cluster2.cib).items.map(t => [t, false] as const)),
    }),
  })
  cluster2 = alter(cluster2, { cib: alter(cluster2.cib, { panics: true }) })
  cluster2 = updateQuorumAndDc(cluster2)
  return cluster2
}

/** Ends standby and maintenance of all nodes, and cleans up all resources. */
export function withoutImpediments(cluster: ClusterState): ClusterState {
  let cluster2: ClusterState = cluster
  for (const h of indices(cluster2.cib.nodes).items) {
    cluster2 = setNodeFlag(cluster2, h, 'standby', false)
    cluster2 = setNodeFlag(cluster2, h, 'maintenance', false)
  }
  cluster2 = cleanUpResources(cluster2, setOf<string>(cluster2.cib.resources.items.map(r => r.name)))
  return cluster2
}

/** Replaces the promotion scores of a resource with those that its agent is known to set on each node. */
export function withPromotionScores(
  cluster: ClusterState,
  name2: string,
  scores: SortedMap<number, number>,
): ClusterState {
  let cluster2: ClusterState = cluster
  for (const [h, score] of pairs(scores)) {
    const others = new List<Promotion>(
      itemAt(cluster2.cib.nodes, h, '157:30').promotions.items.filter(p => p.name !== name2),
    )
    cluster2 = alter(cluster2, {
      cib: alter(cluster2.cib, {
        nodes: replaceAt(
          cluster2.cib.nodes,
          h,
          alter(itemAt(cluster2.cib.nodes, h, '158:5'), {
            promotions: append(others, Promotion$({ name: name2, number: null, score })),
          }),
          '158:5',
        ),
      }),
    })
  }
  return cluster2
}

/**
 * The same state under another configuration, which may have fewer resources. If that configuration has no fence device left,
 * `have-watchdog` is set so that the scheduler still manages resources. `Fencer` alone decides whether fencing succeeds.
 */
export function withConfiguration(cluster: ClusterState, other: Cib): ClusterState {
  const removed = without(
    setOf<string>(cluster.cib.resources.items.map(r => r.name)),
    setOf<string>(other.resources.items.map(r2 => r2.name)),
  )
  const lostDevices = optionsOf(cluster.cib).devices && !optionsOf(other).devices
  const watchdog = NameValueSet$({
    rule: Known$({ kind: 'Known', holds: true }),
    values: mapOf<string, Value>([['have-watchdog', valueOne]]),
  })
  return alter(cluster, {
    cib: alter(cluster.cib, {
      settings: lostDevices ? concat(List.of<NameValueSet>(watchdog), other.settings) : other.settings,
      resourceDefaults: other.resourceDefaults,
      resources: other.resources,
      constraints: other.constraints,
      nodes: new List<NodeEntry>(cluster.cib.nodes.items.map(n => withoutResources(n, removed))),
    }),
  })
}

/** Removes the failures, promotion scores and history of these resources from a node. */
export function withoutResources(node: NodeEntry, names: SortedSet<string>): NodeEntry {
  return alter(node, {
    failures: new List<FailCountEntry>(node.failures.items.filter(f => !has(names, f.name))),
    promotions: new List<Promotion>(node.promotions.items.filter(p => !has(names, p.name))),
    peer: given(
      node.peer,
      it =>
        it !== null
          ? alter(it, { histories: new List<History>(it.histories.items.filter(h => !has(names, h.name))) })
          : null,
    ),
  })
}

/** The tickets that constraints name. An `Unowned` constraint requires that the site does not own its ticket. */
export function ticketsOf(cib: Cib): SortedSet<string> {
  let all: SortedSet<string> = emptySet<string>()
  for (const c of cib.constraints.items) {
    if (c.kind === 'Unowned') {
      const { _1: t } = c
      all = union(all, setOf<string>([t.ticket]))
    } else if (c.kind === 'Needs') {
      const { _1: t2 } = c
      all = union(all, setOf<string>([t2.ticket]))
    } else {
      // the constraint names no ticket
    }
  }
  return all
}

/**
 * Completes a node's pending operations successfully, and resets all call ids. Recorded ids cannot be compared with those of the
 * operations that the search adds, and the order of the history is sufficient.
 */
export function withPendingCompleted(node: NodeEntry): NodeEntry {
  const p = node.peer
  if (p !== null) return alter(node, {
    peer: alter(p, {
      histories: new List<History>(
        p.histories.items.map(
          h => alter(h, { outcomes: new List<OpHistoryEntry>(h.outcomes.items.map(o => asCompleted(o))) })
        ),
      ),
    }),
  })
  return node
}

export function asCompleted(o: OpHistoryEntry): OpHistoryEntry {
  return o.status === statusPending
    ? alter(o, { status: statusDone, code: Math.max(o.expected, exitOk), call: 0 })
    : alter(o, { call: 0 })
}

/** The cluster as the partition `side` sees it, once it has lost all other members. */
export function partitionOf(given2: ClusterState, side: SortedSet<number>): ClusterState {
  const others = without(members(given2.cib), side)
  let cluster: ClusterState = alter(given2, { away: union(given2.away, others) })
  for (const h of others.items) {
    cluster = alter(cluster, {
      cib: alter(cluster.cib, {
        nodes: replaceAt(cluster.cib.nodes, h, asLost(itemAt(cluster.cib.nodes, h, '224:52')), '224:21'),
      }),
    })
  }
  return updateQuorumAndDc(cluster)
}

/** The cluster as the node `h` sees it, once it is cut off from the others. */
export function isolatedView(cluster: ClusterState, h: number): ClusterState {
  const voting = cluster.voting
  if (voting !== null) return partitionOf(alter(cluster, { voting: cutOff(voting) }), setOf<number>([h]))
  return partitionOf(cluster, setOf<number>([h]))
}

/**
 * Fails the connection to a node outside the ring. A guest node returns with its container, whereas a remote node stays lost.
 */
export function disconnectNode(cluster: ClusterState, survey: Survey, h: number): ClusterState {
  let cluster2: ClusterState = cluster
  const node = itemAt(cluster2.cib.nodes, h, '236:14')
  if (isSatellite(node)) {
    cluster2 = alter(cluster2, {
      cib: alter(cluster2.cib, { nodes: replaceAt(cluster2.cib.nodes, h, asLost(node), '239:5') }),
    })
    cluster2 = alter(cluster2, { away: union(cluster2.away, setOf<number>([h])) })
    return cluster2
  }
  for (const [name2, service] of pairs(keepKeys(survey.services, setOf<string>([node.name])))) {
    for (const n of service.hosts.items) {
      cluster2 = failMonitor(cluster2, name2, n)
    }
  }
  if (!optionsOf(cluster2.cib).fencing) {
    cluster2 = alter(cluster2, {
      cib: alter(cluster2.cib, { nodes: replaceAt(cluster2.cib.nodes, h, asFenced(node), '246:43') }),
    })
  }
  cluster2 = kindOf(node) === 'remote'
    ? withDefect(
        alter(cluster2, { away: union(cluster2.away, setOf<number>([h])) }),
        node.name,
        ringNodes(cluster2.cib),
        taskStart,
      )
    : cluster2
  return cluster2
}

/**
 * Brings a node back with an empty history. For a remote node, the operator is assumed to clean up its connection resource too.
 */
export function rejoinNode(cluster: ClusterState, setup: FixedSetup, h: number): ClusterState {
  let cluster2: ClusterState = cluster
  const node = itemAt(cluster2.cib.nodes, h, '260:14')
  cluster2 = alter(cluster2, { away: without(cluster2.away, setOf<number>([h])) })
  cluster2 = alter(cluster2, { defects: only(cluster2.defects, d => d.host !== h && d.name !== node.name) })
  cluster2 = alter(cluster2, {
    cib: alter(cluster2.cib, {
      nodes: replaceAt(
        cluster2.cib.nodes,
        h,
        asOnline(
          alter(node, { promotions: get(cluster2.permanentScores, h) ?? List.of<Promotion>() }),
          alter(emptyHistory, {
            transient: withoutAttributes(
              itemAt(setup.attributes, h, '266:36'),
              setOf<string>(['shutdown', 'terminate', 'standby', '#node-unfenced']),
            ),
          }),
        ),
        '263:3',
      ),
    }),
  })
  if (kindOf(node) === 'cluster') {
    cluster2 = updateQuorumAndDc(cluster2)
  } else {
    cluster2 = cleanUpResources(cluster2, setOf<string>([node.name]))
  }
  return cluster2
}

export function setNodeFlag(cluster: ClusterState, h: number, name2: string, isSet: boolean): ClusterState {
  let cluster2: ClusterState = cluster
  cluster2 = alter(cluster2, {
    cib: alter(cluster2.cib, {
      nodes: replaceAt(
        cluster2.cib.nodes,
        h,
        withNodeFlag(itemAt(cluster2.cib.nodes, h, '277:40'), name2, isSet),
        '277:3',
      ),
    }),
  })
  return cluster2
}

/** Makes an operation of a resource fail on these nodes from now on. */
export function withDefect(cluster: ClusterState, name2: string, hosts: SortedSet<number>, task: string): ClusterState {
  return alter(cluster, {
    defects: union(cluster.defects, setOf<Defect>(hosts.items.map(h => Defect$({ name: name2, host: h, task })))),
  })
}

/**
 * The recurring monitor that would detect a failure of the resource. A broken remote connection is detected even without one.
 */
export function monitorOf(cluster: ClusterState, name2: string, h: number): Job | null {
  const history = first(
    new List<History>(historyAt(cluster, h).histories.items.filter(one => one.name === name2 && runs(one.outcomes))),
  )
  if (history !== null) {
    const o = last(
      new List<OpHistoryEntry>(
        history.outcomes.items.filter(o2 => o2.interval > 0 && !o2.latest && o2.expected !== exitNotRunning),
      ),
    )
    if (o !== null) return monitorOperation(history, o.interval, Math.max(0, o.expected))
    return history.type === 'remote' ? monitorOperation(history, 30000, 0) : null
  }
  return null
}

export function monitorOperation(of2: History, interval: number, expected: number): Job {
  return Job$({
    name: of2.name,
    number: of2.number,
    class: of2.class,
    provider: of2.provider,
    type: of2.type,
    task: taskMonitor,
    interval,
    timeout: 0,
    expected,
    notifies: null,
  })
}

/** Records a failed monitor, with OCF_ERR_GENERIC (1), or OCF_FAILED_PROMOTED (9) for a promoted instance. */
export function failMonitor(cluster: ClusterState, name2: string, h: number): ClusterState {
  const job = monitorOf(cluster, name2, h)
  if (job !== null) return storeHistory(
    cluster,
    h,
    withOperation(
      historyAt(cluster, h),
      job,
      AgentResult$({
        status: statusDone,
        code: job.expected === exitPromoted ? exitFailedPromoted : exitError,
        at: cluster.cib.now,
        reason: '',
      }),
      false,
    ),
  )
  return cluster
}

/** The resources that have failures and a failure-timeout. A failed stop does not expire. */
export function expiringResources(cluster: ClusterState, survey: Survey): SortedSet<string> {
  return setOf<string>(
    pairs(survey.services).filter(
      ([name2, s]) => s.expires &&
        !cluster.defects.items.some(d => d.name === name2 && d.task === taskStop) &&
        cluster.cib.nodes.items.some(n => isUp(n) && n.failures.items.some(f => f.name === name2))
    ).map(([name2, s]) => name2),
  )
}

/** Clears the failures of these resources on all nodes, as `crm_resource --cleanup` does. */
export function cleanUpResources(cluster: ClusterState, names: SortedSet<string>): ClusterState {
  let cluster2: ClusterState = cluster
  for (const h of indices(cluster2.cib.nodes).items) {
    const own = historyAt(cluster2, h)
    const failed = union(
      setOf<string>(own.failures.items.map(f => f.name)),
      setOf<string>(
        own.histories.items.filter(one => one.outcomes.items.some(o => o.latest && showsFailure(o))).map(
          one => one.name
        ),
      ),
    )
    for (const name2 of intersect(names, failed).items) {
      cluster2 = storeHistory(cluster2, h, asProbedAgain(withFailuresCleared(historyAt(cluster2, h), name2), name2))
    }
  }
  return cluster2
}

/**
 * The probe after a cleanup replaces a failed last action. It is assumed to find the resource running if it may be.
 */
export function asProbedAgain(own: NodeHistory, name2: string): NodeHistory {
  return alter(own, {
    histories: new List<History>(
      own.histories.items.map(
        h => h.name === name2
          ? alter(h, { outcomes: new List<OpHistoryEntry>(h.outcomes.items.map(o => asProbe(o, mayRun(h.outcomes)))) })
          : h
      ),
    ),
  })
}

export function asProbe(o: OpHistoryEntry, active: boolean): OpHistoryEntry {
  return o.interval === 0 && showsFailure(o)
    ? alter(o, {
        task: taskMonitor,
        status: statusDone,
        code: active ? exitOk : exitNotRunning,
        expected: exitNotRunning,
      })
    : o
}
