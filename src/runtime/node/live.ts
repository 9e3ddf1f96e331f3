import { randomBytes } from 'node:crypto'
import type { NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { metricsText } from '../control/metrics.ts'
import { type Listen, openMetrics } from '../control/metrics-server.ts'
import { narrator, type Status } from '../control/narrate.ts'
import { type Configuration, type Reloader, reloader } from '../control/reload.ts'
import { createTally } from '../control/tally.ts'
import { cfgService } from '../daemon/cfg.ts'
import { type Assembly, type Daemon, type DaemonOptions, type ServedHost, startDaemon } from '../daemon/daemon.ts'
import { groupService, leaveService, quorumService, transportService, viewService } from '../daemon/ring-services.ts'
import type { Service } from '../daemon/service.ts'
import { shutdownRequests } from '../daemon/shutdown-requests.ts'
import { realSystem } from '../daemon/system.ts'
import { createGroups } from '../groups/groups.ts'
import { createQuorum } from '../groups/quorum.ts'
import { quorumStatus, type ShownRing } from '../groups/quorum-info.ts'
import { createViews } from '../groups/views.ts'
import type { Host } from '../host/host.ts'
import type { Ports } from '../host/ports.ts'
import type { RingContext } from '../ipc/library.ts'
import { withTools } from '../pacemaker-tools/service.ts'
import type { Request } from '../protocol/request.ts'
import type { Member } from '../resources/cluster.ts'
import { fenceHistoryOf } from '../resources/fence-history.ts'
import { resourceMetrics } from '../resources/metrics.ts'
import { withCurrentCib } from '../resources/migration.ts'
import { whyNotUnlisted } from '../resources/remote/nodes.ts'
import { type ResourceServiceOptions, resourceService } from '../resources/service.ts'
import { resourcesStatus } from '../resources/status.ts'
import type { WatchdogDevice } from '../resources/watchdog/device.ts'
import { watchdogService } from '../resources/watchdog/service.ts'
import { readAuthkeys } from '../ring/authkey.ts'
import { evsCodec } from '../ring/codec.ts'
import { createEnvelope, type EnvelopeOptions } from '../ring/envelope.ts'
import type { KnetSettings } from '../ring/knet/settings.ts'
import type { Cipher } from '../ring/sealing.ts'
import type { Transport, UdpOptions } from '../ring/udp.ts'
import { nodeLists } from '../satellites/listing.ts'
import { type Parenthood, type ParentService, parentService } from '../satellites/parenthood.ts'
import { steeringService } from '../satellites/steering.ts'
import { decisionLog } from './decisions.ts'
import { memberLog } from './member-log.ts'
import { overviewOf } from './overview.ts'
import { createPeers, type Nodes, type Peers } from './peers.ts'
import { recentEvents, statusPage } from './status-page.ts'

export interface LiveOptions extends DaemonOptions, ResourceServiceOptions {
  readonly node: Node
  /** IP addresses of all nodes of the cluster. */
  readonly addresses: ReadonlyMap<NodeId, string>
  readonly port: number
  readonly blockUnlisted: boolean
  /** Without it the node speaks udpu. */
  readonly knet?: { readonly settings: KnetSettings; readonly packets: Readonly<Record<'knet' | 'udpu', number>> }
  /** Seals datagrams with the keys of these files; without it they go plain. */
  readonly sealed?: { readonly cipher: Cipher; readonly keyfiles: readonly string[] }
  /** What nodes are called, where that is not by their addresses. */
  readonly names?: ReadonlyMap<NodeId, string>
  /** For `reload`. */
  readonly configuration?: Configuration<Nodes>
  /** Where to serve the metrics and the status page. */
  readonly metrics?: Listen
  /** For a stack with the machine `Watchdog`. */
  readonly watchdog?: WatchdogDevice
  /** To serve corosync's client libraries, which needs `configuration`. */
  readonly ipc?: boolean
  /** For a node with satellites. */
  readonly parenthood?: Parenthood
  /** For a node that runs resources: all nodes of the ring, by the names that a CIB has for them. */
  readonly members?: readonly Member[]
}

export interface Live extends Daemon {
  readonly status: () => Status
}

/** A ring node. Rejects, with everything closed again, when the address, the state folder or the control socket is unavailable. */
export async function startLive(given: LiveOptions): Promise<Live> {
  const recent = given.metrics && recentEvents(given.log, (given.system ?? realSystem).clock)
  const options = recent ? { ...given, log: recent.log } : given
  const { node, log, parenthood } = options
  return (await startDaemon(options, unanswered, async daemon => {
    // The sockets are bound before the state is touched; what arrives meanwhile is dropped.
    let host: ServedHost | undefined
    let peers: Peers | undefined
    const overview = () =>
      host &&
      overviewOf({
        status: daemon.status() as Status,
        nameOf: id => peers?.names().get(id) ?? `node ${id}`,
        addresses: peers?.addresses() ?? options.addresses,
        resources: resourcesStatus(node, host.state()),
        fencings: fenceHistoryOf(node, host.state()),
        events: recent?.events() ?? [],
      })
    const metrics =
      options.metrics && (await openMetrics(options.metrics, () => host && daemon.metrics(), statusPage(overview)))
    if (metrics) daemon.serve([metrics])
    const transport = await openTransport(options, daemon, () => host)
    daemon.serve([transportService(transport, log)])
    const satellites =
      parenthood && parentService(node, parenthood, { host: () => host, counters: transport.counters, log })
    if (satellites) daemon.serve([{ close: satellites.links.close }])
    host = daemon.host(node, {
      ...sending(transport, satellites),
      ...(options.members && { adapt: withCurrentCib, onDamage: text => log('state', text) }),
    })
    peers = createPeers({ names: new Map(), members: [], ...options }, transport, host)
    const { services, reloads, ...ring } = ringServices(options, daemon, host, transport, peers, satellites)
    host.serve(services)
    if (options.ipc && reloads) {
      const { serveCorosyncIpc } = await import('../ipc/service.ts')
      const conf = () => reloads.source().conf
      await serveCorosyncIpc({ daemon, host, ring: { ...ring, reloads, conf, addresses: peers.addresses, transport } })
    }
    const address = `${options.addresses.get(node.self)}:${options.port}`
    log('started', `started for the ${ordinal(host.incarnation + 1)} time, on ${address}`)
    if (metrics) log('metrics', `metrics at ${metrics.url}`)
  })) as Live
}

interface RingServices extends Pick<RingContext, 'quorum' | 'votes'> {
  readonly services: readonly Service[]
  readonly reloads: Reloader | undefined
}

function ringServices(
  options: LiveOptions,
  daemon: Assembly,
  host: ServedHost,
  transport: Transport,
  peers: Peers,
  satellites: ParentService | undefined,
): RingServices {
  const { node, members, configuration, log } = options
  const { hear, incarnation } = host
  const { tell, deliver } = daemon
  const { clock } = daemon.system
  const began = clock.now()
  const narrated = narrator(node, ({ event, text }) => log(event, text))
  const nameOf = (id: NodeId) =>
    peers.names().get(id) ?? peers.addresses().get(id) ?? peers.members().find(one => one.id === id)?.name ?? ''
  const votes = (shown: ShownRing = 'decided') => quorumStatus(node, host.state(), shown, nameOf)
  const fixedVotes = options.watchdog && '--watchdog requires equal votes'
  const quorum = createQuorum({ node, clock, hear, tell, status: votes, fixedVotes })
  const tally = createTally()
  const metrics = () =>
    metricsText({
      ...{ status: daemon.status() as Status, quorum: votes(), tally: tally.counts() },
      ...{ address: peers.addresses().get(node.self) ?? '', up: transport.up() },
    })
  const reloads =
    configuration &&
    reloader({
      configuration,
      transport,
      configure: host.configure,
      command: quorum.command,
      objection: next => whyNotUnlisted(node, host.state(), next.satellites?.file, satellites?.listing().file),
      relist: nodes => {
        peers.relist(nodes)
        if (nodes.satellites) satellites?.relist(nodes.satellites)
      },
      log,
    })
  const called = (id: NodeId) => peers.names().get(id) ?? satellites?.listing().file.satellites.get(id)?.name
  const activateKey = () => transport.knet?.activateKey()
  const services = [
    { status: () => ({ node: node.self, incarnation, uptime: Math.round(clock.now() - began) }) },
    ...(reloads ? [configurationService(reloads, daemon, node.self, satellites)] : []),
    cfgService({ daemon, hear, activateKey, runsResources: members !== undefined }),
    shutdownRequests(hear, tell),
    ...(options.watchdog ? [watchdogService(options.watchdog, host, log)] : []),
    leaveService(host, clock),
    ...(satellites
      ? [satellites.service(() => reloads?.source().conf.nodes ?? []), steeringService(hear, log, called)]
      : []),
    groupService(createGroups({ hear, tell, deliver })),
    viewService(createViews({ node, hear, tell })),
    quorumService(quorum),
    { ...tally, metrics },
    { hears: narrated.hears, status: () => narrated.status(host.state()) },
    ...(members ? [memberLog(nameOf, log), decisionLog(log)] : []),
    ...(members
      ? [resourceService(daemon, host, options, peers.members, withTools), peers, resourceMetrics(host)]
      : []),
  ]
  return { services, reloads, quorum, votes }
}

function configurationService(
  { reload, source }: Reloader,
  daemon: Assembly,
  self: NodeId,
  satellites: ParentService | undefined,
): Service {
  return {
    reload,
    requests: {
      nodes: () => nodeLists(source().conf.nodes, (daemon.status() as Status).members ?? [], satellites?.listing()),
      cmap: async ({ prefix }) => {
        const { keysAnswer, keysOfFile } = await import('../ipc/cmap/json.ts')
        return keysAnswer(keysOfFile(source(), self), prefix)
      },
    },
  }
}

function unanswered(request: Request): string {
  if (request.do.startsWith('satellites'))
    return 'this node has no satellites: add a satellites section to its corosync.conf, and restart it'
  return request.do.startsWith('ticket')
    ? 'this node has no tickets: ask a member that runs a booth.conf'
    : 'this node runs no resources: muster node --cib FILE does'
}

async function openTransport(
  options: LiveOptions,
  { system }: Assembly,
  host: () => Host | undefined,
): Promise<Transport> {
  const { node, port, addresses, blockUnlisted, sealed, knet, log } = options
  const speaker = node.stack.machines.find(machine => machine.receives.some(one => one.name === 'Token'))
  if (!speaker) throw new TypeError(`no machine of ${node.stack.name} speaks to the network`)
  const { self } = node
  const keys = sealed && readAuthkeys(sealed.keyfiles)
  const envelope = (greet: EnvelopeOptions['greet']) =>
    createEnvelope({
      ...{ self, keys: keys ?? [], cipher: sealed?.cipher ?? 'aes256', peers: [...addresses.keys()], greet },
      ...{ randomBytes, now: system.clock.now },
    })
  let transport: Transport | undefined
  const deliver: UdpOptions['deliver'] = (from, message) => {
    if (host()?.deliver(from, message) === false) transport?.counters.count('no machine handles it')
  }
  const udpu = { self, port, addresses, blockUnlisted, codec: evsCodec(speaker), deliver, ...(keys && { envelope }) }
  if (knet) {
    const { openKnet } = await import('../ring/knet/transport.ts')
    const onUdpu = (any: boolean) => host()?.configure('Totempg', { netmtu: knet.packets[any ? 'udpu' : 'knet'] })
    transport = await openKnet({ ...udpu, onUdpu, settings: knet.settings, keys: keys ?? [], log })
  } else transport = await system.openUdp(udpu)
  return transport
}

/** Satellites are reached over connections of their own. */
function sending({ send, knet }: Transport, satellites: ParentService | undefined): Pick<Ports, 'send' | 'multicast'> {
  if (!satellites) return { send, ...(knet && { multicast: knet.multicast }) }
  const { links } = satellites
  const multicast: Ports['multicast'] = (to, message) => {
    if (links.carries(message)) for (const one of to) links.send(one, message)
    else if (knet) knet.multicast(to, message)
    else for (const one of to) send(one, message)
  }
  return { send, multicast }
}

function ordinal(n: number): string {
  const ending = n % 100 >= 11 && n % 100 <= 13 ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th')
  return `${n}${ending}`
}
