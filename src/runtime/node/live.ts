import { responseToDamage } from '../../../gen/cluster/stored-state.ts'
import type { Status } from '../control/event-log.ts'
import { type Daemon, type DaemonOptions, type ServedHost, startDaemon } from '../daemon/daemon.ts'
import { transportService } from '../daemon/ring-services.ts'
import { largeReserveBytes } from '../daemon/served-host.ts'
import { realSystem } from '../daemon/system.ts'
import { withCurrentCib } from '../earlier/cib.ts'
import type { Failure } from '../protocol/errors.ts'
import type { Request } from '../protocol/request.ts'
import { recompiled, withEncryptedSource } from '../resources/cluster.ts'
import { salvage } from '../resources/records/lost-state.ts'
import { type ParentOptions, parentService } from '../satellites/parent-service.ts'
import { familyWatch } from './address-family.ts'
import { withBackgroundWork } from './background-work.ts'
import { nodeDescriber } from './cluster-files.ts'
import { createPeers, type PeerOptions, type Peers } from './peers.ts'
import * as service from './services.ts'
import { openStatusPage, recentEvents, type StatusPageOptions } from './status-page.ts'
import { openTransport, sendPorts, type TransportOptions } from './transport.ts'

interface LiveOptions
  extends DaemonOptions,
    TransportOptions,
    PeerOptions,
    StatusPageOptions,
    service.ReloadOptions,
    service.WatchdogOptions,
    service.ResourceOptions,
    service.IpcOptions {
  /** The settings of a node that is a parent of satellites. */
  readonly parenthood?: ParentOptions
  /** The family in use, if the host names have the other too, and the time within which a peer would have answered. */
  readonly ambiguity?: { readonly family: 4 | 6; readonly patienceMs: number }
}

/** The services receive signals in this order, and shut down in the reverse order. */
const services: readonly service.NodeService<LiveOptions>[] = [
  service.identity,
  service.saves,
  service.configuration,
  service.cfg,
  service.watchdog,
  service.addressFamily,
  service.leave,
  service.satellites,
  service.groups,
  service.quorum,
  service.metrics,
  service.ringStatus,
  service.resources,
]

export interface Live extends Daemon {
  readonly status: () => Status
}

/** Starts a ring node. Rejects, with everything closed again, when the address, the state folder or the control socket is unavailable. */
export async function startLive(given: LiveOptions): Promise<Live> {
  const recent = given.metrics && recentEvents(given.log, (given.system ?? realSystem).clock)
  const options = { ...given, node: withBackgroundWork(given.node), ...(recent && { log: recent.log }) }
  const { node, log, parenthood } = options
  return (await startDaemon(options, unanswered, async daemon => {
    // The sockets are bound before the stored state is opened. Messages that arrive meanwhile are dropped.
    let host: ServedHost | undefined
    let peers: Peers | undefined
    const page =
      options.metrics &&
      (await openStatusPage(
        options.metrics,
        daemon,
        () => host && peers && { node, host, peers, events: recent?.events() ?? [] },
      ))
    if (page) daemon.serve([page])
    const transport = await openTransport(options, daemon, () => host)
    daemon.serve([transportService(transport, log)])
    const parent =
      parenthood && parentService(node, parenthood, { host: () => host, counters: transport.counters, log })
    if (parent) daemon.serve([{ close: parent.links.close }])
    const lost =
      responseToDamage(options.members !== undefined) === 'RejoinWithoutState'
        ? salvage(daemon.system.files, options.folder, node.self, log)
        : undefined
    host = daemon.host(node, {
      ...sendPorts(transport, parent),
      saves: 'awaited',
      file: options.configuration?.first.source.text,
      ...(lost && { onDamage: lost.onDamage, loss: lost.loss }),
      ...(options.members && {
        adapt: stored => withCurrentCib(stored, { recompiled, withEncryptedSource }),
        asOutdated: stored => ({ ...stored, Replicator: { ...stored.Replicator, lacksState: true } }),
        reserveBytes: largeReserveBytes,
        deferrable: 'CibStore',
        probesDisk: true,
      }),
    })
    peers = createPeers({ names: new Map(), members: [], ...options }, transport, host)
    const describer =
      lost &&
      options.configuration &&
      nodeDescriber(host, options.configuration.first, parenthood?.listing, lost.isDamaged())
    const { ambiguity } = options
    const family = ambiguity && familyWatch(ambiguity.family, ambiguity.patienceMs, daemon.system.clock, log)
    const ring = service.ringNode({ node, daemon, host, transport, peers, parent, describer, family }, options)
    host.serve(services.flatMap(create => create(ring, options)))
    if (options.ipc) await service.serveIpc(ring)
    const address = `${options.addresses.get(node.self)}:${options.port}`
    log('started', `started for the ${ordinal(host.incarnation + 1)} time, on ${address}`)
    if (page) log('metrics', `metrics at ${page.url}`)
  })) as Live
}

function unanswered(request: Request): Failure {
  if (request.do.startsWith('satellites'))
    return { error: 'this node has no satellites: add a satellites section to its corosync.conf, and restart it' }
  return request.do.startsWith('ticket')
    ? { error: 'this node has no tickets: ask a member that runs a booth.conf' }
    : { error: 'this node runs no resources: muster node --cib FILE does', code: 'no-resources' }
}

function ordinal(n: number): string {
  const ending = n % 100 >= 11 && n % 100 <= 13 ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th')
  return `${n}${ending}`
}
