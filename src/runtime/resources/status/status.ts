import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import {
  type Cluster,
  nodesBeingRebooted,
  satellitesOf,
  withTransientAttributes,
} from '../../../../gen/cluster/messages.ts'
import type { Cib } from '../../../../gen/policy/cib.ts'
import type { SchedulerNode } from '../../../../gen/policy/state.ts'
import { isSatellite, unpackNodes } from '../../../../gen/policy/unpack/nodes.ts'
import { optionsOf } from '../../../../gen/policy/unpack/options.ts'
import { emptyContext } from '../../../../gen/policy/values.ts'
import type { NodeId } from '../../../core/machine.ts'
import { shellWord } from '../../../core/shell.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import { maskedValue } from '../../../formats/cib/secrets.ts'
import { childrenOf, within } from '../../../formats/cib/xml.ts'
import { healthOf } from '../../../policy/crm-simulate/node-list.ts'
import { heldByRestart } from '../../../policy/edits/roles.ts'
import { unameOf } from '../../../policy/edits/tree.ts'
import { textsOf } from '../../../policy/parameters.ts'
import { quorumInfo, quorumReport } from '../../groups/quorum-info.ts'
import { ringName } from '../../ring/ring-name.ts'
import { attributesOf, type TransientAttribute } from '../attributes.ts'
import { outdatedNotes, rivalNotes } from '../authority.ts'
import { nameIn } from '../cluster.ts'
import { configurationOf } from '../configuration.ts'
import { coverageNotes } from '../fence-coverage.ts'
import { failedPlanNotes, lacksPlan } from '../log/failed-plans.ts'
import { machineState } from '../machines.ts'
import { namingNotes, wantedCibNotes } from '../nodes/introductions.ts'
import { withNodesOf } from '../nodes/node-names.ts'
import { obstacleText } from '../nodes/nodelist.ts'
import { upgradeNotes, versionNotes } from '../nodes/versions.ts'
import { abridgedList } from '../remote/dispatch.ts'
import { awaitedSatellites, satelliteNotes } from '../remote/nodes.ts'
import { conflictText } from '../revisions.ts'
import { safeguardNotes } from '../safeguards.ts'
import { diskNotes } from '../storage.ts'
import { unsupportedNotes } from '../unsupported.ts'
import { watchdogNotes } from '../watchdog/notes.ts'
import { deletionNotes } from './deletion-notes.ts'
import { fencingFailures, type LocalConditions, noDeviceText, type Problem, problemsOf, stopAllText } from './health.ts'
import { quorumNotes } from './quorum-notes.ts'
import { lockNotes } from './shutdown-locks.ts'
import { notJoinedText } from './state-text.ts'
import { inStandbyOnFail, type ResourceStatus, resourceStatuses, shownCluster } from './status-resources.ts'
import { storageNotes } from './storage-notes.ts'
import { timeZoneNotes } from './time-zone.ts'

export type { FailedOperation, ResourceStatus } from './status-resources.ts'

/** This node's view of the nodes and resources, for `muster resource status`. */
export interface ResourcesStatus {
  /** Whether the partition of this node has quorum. */
  readonly quorate: boolean
  /** Whether the ring has agreed on its CIB, and no transition is running or due. */
  readonly settled: boolean
  readonly ring: string
  /** Members that have not sent their state report on this ring yet: they are starting, or run without a CIB. */
  readonly waitsFor: readonly string[]
  /** The version of the CIB. */
  readonly epoch: number
  /** The version of the controllers' protocol that the ring uses: the newest that all its members have. */
  readonly protocol?: number
  /** The properties `maintenance-mode` and `stonith-enabled`. */
  readonly maintenance: boolean
  readonly fencing: boolean
  readonly nodes: readonly NodeStatus[]
  readonly resources: readonly ResourceStatus[]
  readonly tickets: Readonly<Record<string, 'granted' | 'standby'>>
  /** Explanations of why the cluster does less than expected, with remedies. */
  readonly notes: readonly string[]
  /** Why the cluster cannot do its job now. It is well if there is none. */
  readonly problems: readonly Problem[]
}

type ShownStatus = Omit<ResourcesStatus, 'problems'>

export interface NodeStatus {
  readonly name: string
  /** `pending`: it is on the ring or is a satellite, and has not reported its resources yet. */
  readonly is: 'online' | 'standby' | 'maintenance' | 'leaving' | 'offline' | 'unclean' | 'pending'
  readonly satellite?: true
  /** A failure with `on-fail=standby` keeps resources off the node until its cleanup. */
  readonly standbyOnFail?: true
  /** Absent if the node is healthy, or if `node-health-strategy` is `none`. */
  readonly health?: 'red' | 'yellow'
  /** The permanent and transient attributes, as the scheduler sees them. Secrets are masked. */
  readonly attributes: Readonly<Record<string, string>>
}

/** Load balancers ask often, and between their questions mostly only the token has moved. */
const lastStatus = new WeakMap<Node, { readonly sources: readonly unknown[]; readonly status: ShownStatus }>()

export function resourcesStatus(
  node: Node,
  state: NodeState,
  local: LocalConditions = {},
): ResourcesStatus | undefined {
  const controller = machineState(node, state, 'Controller')
  if (!controller) return undefined
  const ring = machineState(node, state, 'Evs')
  const sources = [...state.filter(one => one !== ring), ring?.phase, ring?.ring]
  const last = lastStatus.get(node)
  const isCurrent = last?.sources.every((one, i) => one === sources[i])
  const status = last && isCurrent ? last.status : statusOf(node, state, controller)
  lastStatus.set(node, { sources, status })
  return { ...status, problems: problemsOf(node, state, status, local) }
}

function statusOf(node: Node, state: NodeState, controller: ControllerState): ShownStatus {
  const { replica, phase, waits, ring, members, reports, quorate } = controller
  const replicator = machineState(node, state, 'Replicator')
  const reported = replicator?.offers.size ? replicator.offers : reports
  const nameOf = (id: NodeId): string => nameIn(replica.cluster, id)
  const rotations = [...(machineState(node, state, 'FenceScheduler')?.rotations ?? [])]
  const targets = rotations.flatMap(([, { request }]) => (request.action === 'on' ? [] : [request.name]))
  // Fencing a member breaks the ring, so until the next ring only the node that did it knows the result.
  const fenced = [...controller.fenced].filter(id => members.has(id)).map(nameOf)
  const { cib } = replica.cluster
  const nodes = cib.nodes.items
  const options = optionsOf(cib)
  const scheduled = withTransientAttributes(replica.cluster, controller.attributes).cib
  const hosts = unpackNodes(scheduled, options).items
  const attributes = shownAttributes(replica.cluster, attributesOf(node, state))
  const satellites = satellitesOf(replica.cluster).items
  const remote = new Set(satellites.map(nameOf))
  const joining = (phase === 'Waiting' ? [...members, ...satellites] : awaitedSatellites(node, state)).map(nameOf)
  // Between two rings the controller has the new ring, and the quorum of the old one.
  const decided = phase === 'Waiting' ? quorumReport(node, state)?.verdict : undefined
  const versions = [...versionNotes(node, state), ...wantedCibNotes(node, state)]
  const healthAt = (at: number): Pick<NodeStatus, 'health'> => {
    const health = healthOf(scheduled, at)
    return health ? { health } : {}
  }
  const absent = replica.cluster.hosts.keys.filter(id => !members.has(id) && !remote.has(nameOf(id))).map(nameOf)
  const resources = resourceStatuses(shownCluster(controller, node.self), hosts)
  const failStandby = inStandbyOnFail(cib)
  const revision = replicator?.loaded.at(0)?.lineage.at(0)
  return {
    quorate: decided?.quorate ?? (phase === 'Waiting' ? quorate : cib.quorate),
    settled: isIdle(controller),
    ring: ringName(decided?.ring ?? ring),
    waitsFor:
      phase === 'Waiting' && !replicator?.wantsCib ? [...members].filter(id => !reported.has(id)).map(nameOf) : [],
    epoch: revision?.epoch ?? 0,
    ...(replicator && phase === 'Acting' && { protocol: replicator.protocol }),
    maintenance: options.maintenance,
    fencing: options.fencing,
    nodes: hosts.map((host, at) => ({
      name: host.name,
      is: fenced.includes(host.name)
        ? 'offline'
        : host.unclean && joining.includes(host.name)
          ? 'pending'
          : targets.includes(host.name)
            ? 'unclean'
            : stateOf(host),
      ...(remote.has(host.name) && { satellite: true }),
      ...healthAt(at),
      ...(failStandby.has(host.name) && { standbyOnFail: true }),
      attributes: attributes(host.name),
    })),
    resources,
    tickets: Object.fromEntries([...cib.tickets].map(([name, standby]) => [name, standby ? 'standby' : 'granted'])),
    notes: [
      ...versions,
      ...outdatedNotes(node, state),
      ...rivalNotes(node, state),
      ...(phase === 'Acting' ? upgradeNotes(replicator?.protocol) : []),
      ...nodesBeingRebooted(reports).items.map(
        id =>
          `${nameOf(id)} has rejoined while it is being fenced. It counts as in standby until the fence device has answered`,
      ),
      ...[...members]
        .filter(id => [...reports].some(([, one]) => one.rebooting.has(id)) && !nodesBeingRebooted(reports).has(id))
        .map(nameOf)
        .flatMap(name =>
          fenced.includes(name)
            ? []
            : `${name} has rejoined while it is being fenced. The fence device may still reset it`,
        ),
      ...failedPlanNotes(controller),
      ...safeguardNotes(controller),
      ...namingNotes(node, state),
      ...(phase === 'Acting' ? coverageNotes(node, state, replica.cluster, resources) : []),
      ...diskNotes(node, state),
      ...unsupportedNotes(replica.cluster),
      ...restartNotes(replica.cluster),
      ...deletionNotes(cib, resources),
      ...lockNotes(controller),
      ...storageNotes(controller),
      ...timeZoneNotes(controller),
      ...(phase === 'Acting' && lacksQuorum(cib) ? quorumNotes(quorumInfo(node, state), absent) : []),
      ...watchdogNotes(node, state),
      ...satelliteNotes(node, state, replica.cluster),
      ...(phase === 'Waiting' && (versions.length > 0 || nodes.every(one => one.peer === null))
        ? [notJoinedText]
        : notesOn(
            cib,
            hosts.filter(one => !joining.includes(one.name) && !fenced.includes(one.name)),
            waits,
          )),
      ...fenced.map(name => `${name} has been fenced. Its resources are recovered when the new ring has formed`),
      ...fencingFailures(node, state),
      ...[...(replicator?.conflicts ?? [])].flatMap(([id, lost]) =>
        lost.items.map(one => conflictText(nameOf(id), one)),
      ),
      ...[...(machineState(node, state, 'Nodelist')?.obstacles ?? [])].map(([id, why]) => obstacleText(id, why)),
    ],
  }
}

/** No transition is open or due. */
export function isIdle(controller: ControllerState): boolean {
  const { phase, stale, partial, waits, held, unheard, steps } = controller
  if (lacksPlan(controller)) return false
  return phase === 'Acting' && !stale && !partial && !waits && !held && unheard.size === 0 && steps.size === 0
}

export function shownAttributes(
  cluster: Cluster,
  transient: readonly TransientAttribute[],
): (node: string) => NodeStatus['attributes'] {
  const document = configurationOf(cluster)?.document
  const entries = childrenOf(document && within(withNodesOf(document.root, cluster), 'configuration', 'nodes'), 'node')
  return node => {
    const entry = entries.find(one => unameOf(one) === node)
    const values = new Map(document && textsOf(document, entry, 'instance_attributes', emptyContext))
    for (const one of transient) if (one.node === node && one.written !== null) values.set(one.name, one.written)
    const names = [...values.keys()].sort()
    return Object.fromEntries(names.map(name => [name, maskedValue(name, values.get(name) ?? '')]))
  }
}

/** Every node reports these, since the node that was to complete the restart may have died. */
function restartNotes(cluster: Cluster): readonly string[] {
  const root = configurationOf(cluster)?.document.root
  return (root ? heldByRestart(root) : []).map(
    id =>
      `${id} is held stopped by a restart. If that restart was interrupted: muster resource enable ${shellWord(id)}`,
  )
}

function lacksQuorum(cib: Cib): boolean {
  return !cib.quorate && optionsOf(cib).policy !== 'Ignore'
}

/** `startingUp` means that the cluster has just started, and is waiting for all its nodes. */
function notesOn(cib: Cib, hosts: readonly SchedulerNode[], startingUp: boolean): string[] {
  const { fencing, devices, maintenance, stopAll } = optionsOf(cib)
  const unseen = cib.nodes.items.filter(one => !one.peer?.online && !isSatellite(one)).map(one => one.name)
  const lost = hosts.filter(one => one.unclean).map(one => one.name)
  return [
    ...(startingUp ? [`Nothing starts yet: the cluster waits 20 seconds for ${unseen.join(', ')}`] : []),
    ...(fencing && !devices ? [noDeviceText] : []),
    ...(fencing && devices && lost.length > 0 && !startingUp && !lacksQuorum(cib)
      ? [`Resources are recovered after ${abridgedList(lost)} ${lost.length > 1 ? 'have' : 'has'} been fenced`]
      : []),
    ...(maintenance ? ['Nothing is started or stopped: maintenance-mode is on'] : []),
    ...(stopAll ? [stopAllText] : []),
  ]
}

/** The state of a node as the scheduler sees it. */
function stateOf({ online, unclean, shutdown, standby, maintenance }: SchedulerNode): NodeStatus['is'] {
  if (unclean) return 'unclean'
  if (!online) return 'offline'
  if (shutdown) return 'leaving'
  if (maintenance) return 'maintenance'
  return standby ? 'standby' : 'online'
}
