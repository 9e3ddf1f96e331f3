/* The services of a ring node. Each declares the options that it reads, and yields nothing if they switch it off. */

import type { NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import { createEventLogger, type Status } from '../control/event-log.ts'
import { metricsText } from '../control/metrics.ts'
import { type Configuration, type Reloader, reloader } from '../control/reload.ts'
import { createTally } from '../control/tally.ts'
import { cfgService } from '../daemon/cfg.ts'
import type { Assembly, ServedHost } from '../daemon/daemon.ts'
import { reporting } from '../daemon/reporting.ts'
import { groupService, leaveService, quorumService, viewService } from '../daemon/ring-services.ts'
import { saveService } from '../daemon/served-host.ts'
import type { Service } from '../daemon/service.ts'
import { shutdownRequests } from '../daemon/shutdown-requests.ts'
import { createGroups } from '../groups/groups.ts'
import { createQuorum } from '../groups/quorum.ts'
import { quorumInfo, quorumStatus, type ShownRing } from '../groups/quorum-info.ts'
import { createViews } from '../groups/views.ts'
import type { RingContext } from '../ipc/library.ts'
import { withTools } from '../pacemaker-tools/service.ts'
import type { Member } from '../resources/cluster.ts'
import { whyNotRenamed } from '../resources/nodes/introductions.ts'
import { joinedNodes, whyNotOneStep } from '../resources/nodes/nodelist-steps.ts'
import { type DeliveryOptions, deliveryService } from '../resources/planning/deliveries.ts'
import { whyNotUnlisted } from '../resources/remote/nodes.ts'
import type { WithTools } from '../resources/resources.ts'
import { type ResourceServiceOptions, resourceService } from '../resources/service.ts'
import type { LocalConditions } from '../resources/status/health.ts'
import { healthService } from '../resources/status/health-service.ts'
import { resourceMetrics } from '../resources/status/metrics.ts'
import type { WatchdogDevice } from '../resources/watchdog/device.ts'
import { watchdogService } from '../resources/watchdog/service.ts'
import type { Transport } from '../ring/udp.ts'
import { nodeLists } from '../satellites/listing.ts'
import type { ParentService } from '../satellites/parent-service.ts'
import { steeringService } from '../satellites/steering.ts'
import type { FamilyWatch } from './address-family.ts'
import { type NodeDescriber, nodelistOf } from './cluster-files.ts'
import { decisionLog, memberLog } from './logs.ts'
import { majorityNotes } from './majority-notes.ts'
import type { Nodes, Peers } from './peers.ts'

interface NodeParts {
  readonly node: Node
  readonly daemon: Assembly
  readonly host: ServedHost
  readonly transport: Transport
  readonly peers: Peers
  readonly parent: ParentService | undefined
  /** Present if the node runs resources. */
  readonly describer: NodeDescriber | undefined
  /** Present if the nodes' host names have addresses of both families. */
  readonly family: FamilyWatch | undefined
}

/** The parts of a running node that its services share. */
interface RingNode extends NodeParts, Pick<RingContext, 'quorum' | 'votes'> {
  readonly reloads: Reloader | undefined
}

export type NodeService<Options = unknown> = (ring: RingNode, options: Options) => readonly Service[]

export function ringNode(parts: NodeParts, { watchdog, configuration }: WatchdogOptions & ReloadOptions): RingNode {
  const { node, daemon, host, transport, peers, parent } = parts
  const votes = (shown: ShownRing = 'decided') => quorumStatus(node, host.state(), shown, peers.nameOf)
  const fixedVotes = watchdog && '--watchdog requires equal votes'
  const { clock } = daemon.system
  const quorum = createQuorum({
    node,
    clock,
    sendSignal: host.sendSignal,
    sendLine: daemon.sendLine,
    status: votes,
    fixedVotes,
  })
  function whyNotListed({ listing }: Nodes): string | undefined {
    const joined = joinedNodes(node, host.state())
    const before = reloads?.source().conf.nodes.map(one => one.id) ?? []
    return joined && whyNotOneStep(before, listing.ids.items, joined)
  }
  const reloads: Reloader | undefined =
    configuration &&
    reloader({
      configuration,
      transport,
      configure: host.configure,
      command: quorum.command,
      witness: host.witness,
      objection: next =>
        whyNotListed(next) ??
        whyNotUnlisted(node, host.state(), next.satellites?.file, parent?.listing().file) ??
        whyNotRenamed(node, host.state(), nodelistOf(next).names),
      relist: (nodes, next, keys) => {
        parts.describer?.reloaded(next, keys)
        host.sendSignal(rec({ kind: 'ConfigVersionRead', version: nodes.listing.version }))
        peers.relist(nodes)
        if (nodes.satellites) parent?.relist(nodes.satellites)
      },
      log: daemon.log,
    })
  return { ...parts, quorum, votes, reloads }
}

export const identity: NodeService = ({ node, daemon, host: { incarnation } }) => {
  const { clock } = daemon.system
  const began = clock.now()
  return [{ status: () => ({ node: node.self, incarnation, uptime: Math.round(clock.now() - began) }) }]
}

export const saves: NodeService = ({ host }) => [saveService(host)]

export interface ReloadOptions {
  /** The corosync.conf that the node reloads. */
  readonly configuration?: Configuration<Nodes>
}

export const configuration: NodeService = ({ node, daemon, host, parent, reloads }) => {
  if (!reloads) return []
  const { reload, source } = reloads
  const requests: Service['requests'] = {
    nodes: () => {
      const members = (daemon.status() as Status).members ?? []
      return nodeLists(source().conf.nodes, members, parent?.listing(), joinedNodes(node, host.state()))
    },
    cmap: async ({ prefix }) => {
      const { keysAnswer, keysOfFile } = await import('../ipc/cmap/json.ts')
      return keysAnswer(keysOfFile(source(), node.self), prefix)
    },
  }
  return [{ reload, reloadNotes: majorityNotes(reloads, () => quorumInfo(node, host.state()), daemon.log), requests }]
}

export const cfg: NodeService<ResourceOptions> = ({ daemon, host: { sendSignal }, transport }, { members }) => [
  cfgService({
    daemon,
    sendSignal,
    activateKey: () => transport.knet?.activateKey(),
    runsResources: members !== undefined,
  }),
  shutdownRequests(sendSignal, daemon.sendLine),
]

export interface WatchdogOptions {
  /** The device for a stack with the machine `Watchdog`. */
  readonly watchdog?: WatchdogDevice
}

export const watchdog: NodeService<WatchdogOptions> = ({ daemon, host }, { watchdog }) =>
  watchdog ? [watchdogService(watchdog, host, daemon.log)] : []

export const addressFamily: NodeService = ({ family }) => (family ? [family] : [])

export const leave: NodeService = ({ daemon, host }) => [leaveService(host, daemon.system.clock)]

export const satellites: NodeService = ({ daemon, host, peers, parent, reloads }) => {
  if (!parent) return []
  const nameOf = (id: NodeId) => peers.names().get(id) ?? parent.listing().file.satellites.get(id)?.name
  return [
    parent.service(() => reloads?.source().conf.nodes ?? []),
    steeringService(host.sendSignal, daemon.log, nameOf),
  ]
}

export const groups: NodeService = ({ node, daemon: { sendLine, deliver }, host: { sendSignal, state } }) => [
  groupService(createGroups({ sendSignal, sendLine, deliver })),
  viewService(createViews({ node, state, sendSignal, sendLine })),
]

export const quorum: NodeService = ring => [quorumService(ring.quorum)]

export const metrics: NodeService = ({ node, daemon, transport, peers, votes }) => {
  const tally = createTally()
  const metrics = () =>
    metricsText({
      status: daemon.status() as Status,
      quorum: votes(),
      tally: tally.counts(),
      address: peers.addresses().get(node.self) ?? '',
      up: transport.up(),
    })
  return [reporting(daemon.log, { ...tally, metrics })]
}

export const ringStatus: NodeService = ({ node, daemon, host, peers }) => {
  const awaited = (members: readonly NodeId[]): string[] =>
    quorumInfo(node, host.state())?.flags.has('WaitingForAll')
      ? [...peers.addresses().keys()].filter(id => !members.includes(id)).map(peers.nameOf)
      : []
  const { handlerFor, status } = createEventLogger(node, one => daemon.log(one.event, one.text, one.severity), awaited)
  return [reporting(daemon.log, { handlerFor, status: () => status(host.state()) })]
}

export interface ResourceOptions extends ResourceServiceOptions, Pick<DeliveryOptions, 'afterHalt'> {
  /** All nodes of the ring, by their names in the CIB. Without them, the node runs no resources. */
  readonly members?: readonly Member[]
}

export const resources: NodeService<ResourceOptions> = ({ daemon, host, peers, describer, family }, options) => {
  if (!options.members) return []
  const lag = () => (deliveries.status?.() as Pick<LocalConditions, 'controllerLag'> | undefined)?.controllerLag
  const health = healthService(host, daemon, options.folder, lag)
  const notes = () => family?.notes() ?? []
  const tools: WithTools = (...parts) => withTools(...parts, describer?.clusterName)
  const controller = resourceService(daemon, host, options, peers.members, tools, notes, health.conditions)
  const deliveries = deliveryService(host, daemon, options)
  return [
    describer ?? {},
    reporting(daemon.log, memberLog(peers.nameOf, daemon.log)),
    reporting(daemon.log, decisionLog(daemon.log)),
    controller,
    peers,
    reporting(daemon.log, resourceMetrics(host)),
    deliveries,
    health,
  ]
}

export interface IpcOptions {
  /** Serves corosync's client libraries. It requires `configuration`. */
  readonly ipc?: boolean
}

/** Adds its services to the host itself, after all others. */
export async function serveIpc({ daemon, host, transport, peers, quorum, votes, reloads }: RingNode): Promise<void> {
  if (!reloads) return
  const { serveCorosyncIpc } = await import('../ipc/service.ts')
  const conf = () => reloads.source().conf
  await serveCorosyncIpc({
    daemon,
    host,
    ring: { quorum, votes, reloads, conf, addresses: peers.addresses, transport },
  })
}
