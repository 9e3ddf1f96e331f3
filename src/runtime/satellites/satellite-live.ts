import { tags } from '../../../gen/tags.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import type { SatelliteConf } from '../../formats/satellite-options.ts'
import { type Receiver, receiverIn, satelliteEnd, satelliteMachine } from '../../spec-loader/stacks.ts'
import { type Listen, openMetrics } from '../control/metrics-server.ts'
import type { ConfSource } from '../control/reload.ts'
import { cfgService } from '../daemon/cfg.ts'
import {
  type Assembly,
  type Daemon,
  type DaemonOptions,
  type Log,
  type ServedHost,
  startDaemon,
} from '../daemon/daemon.ts'
import { largeReserveBytes } from '../daemon/served-host.ts'
import { answering, type Service } from '../daemon/service.ts'
import { shutdownRequests } from '../daemon/shutdown-requests.ts'
import { createGroups } from '../groups/groups.ts'
import type { Stored } from '../host/store.ts'
import type { SatelliteContext } from '../ipc/library.ts'
import type { Failure } from '../protocol/errors.ts'
import type { AgentSystem } from '../resources/agents/program.ts'
import { counters } from '../ring/counters.ts'
import { codecOf, type MessageCodec } from './codec.ts'
import { createFollower, type Follower } from './follower.ts'
import { type Listing, nodeLists } from './listing.ts'
import { satelliteMetrics } from './metrics.ts'
import { openSatelliteServer, type SatelliteServer } from './satellite-server.ts'

/** `source` is absent where the satellites have a file of their own. */
export interface SatelliteListing extends Listing {
  readonly source?: ConfSource
}

export interface SatelliteOptions extends DaemonOptions {
  /** A node of the stack `CorosyncSatellite` or `CorosyncRemote`. */
  readonly node: Node
  /** The machine at the other end. */
  readonly parent: Receiver
  /** It must include this satellite. */
  readonly listing: SatelliteListing
  /** Reads the configuration again for `reload`. Rejects if it is invalid. */
  readonly reread?: () => Promise<SatelliteListing>
  /** Whether to serve corosync's client libraries. */
  readonly corosyncIpc?: boolean
  readonly metrics?: Listen
  /** For the stack `CorosyncRemote`. Without it, agents are processes of this machine. */
  readonly agents?: AgentSystem
}

export type SatelliteLive = Daemon

const unanswered = (): Failure => ({
  error: 'a satellite serves only process groups, quorum and its own configuration: send this request to a ring node',
})

/** Rejects, with everything closed again, when the address, the state folder or the control socket is unavailable. */
export async function startSatellite(options: SatelliteOptions): Promise<SatelliteLive> {
  const { node, log } = options
  const own = node.stack.machines.find(machine => machine.name === 'Satellite')
  const conf = options.listing.file.satellites.get(node.self)
  if (!own || !conf) throw new TypeError(`node ${node.self} of ${node.stack.name} is not a satellite`)
  return startDaemon(options, unanswered, async daemon => {
    const count = counters()
    const configured = configuration(options, conf)
    let host: ServedHost | undefined
    const metrics = options.metrics && (await openMetrics(options.metrics, () => host && daemon.metrics()))
    if (metrics) daemon.serve([metrics])
    let server: SatelliteServer | undefined
    host = daemon.host(node, {
      send: (to, message) => server?.send(to, message),
      saves: 'awaited',
      adapt: withExecutor,
      reserveBytes: largeReserveBytes,
    })
    const { incarnation } = host
    const { clock } = daemon.system
    const began = clock.now()
    const follower = createFollower(node.self, log, daemon.sendLine)
    host.serve([
      {
        status: () => ({
          node: node.self,
          incarnation,
          uptime: Math.round(clock.now() - began),
          counters: count.all(),
        }),
        metrics: () => satelliteMetrics(follower, count.all()),
      },
      leaveService(host, follower),
      ...clientServices(daemon, host, follower, configured),
    ])
    // This service comes after the others, so that the resources stop before the satellite leaves.
    if (runsResources(node))
      host.serve([(await import('../resources/remote/service.ts')).remoteService(daemon, host, options)])
    if (options.corosyncIpc)
      await (await import('../ipc/service.ts')).serveCorosyncIpc({ daemon, host, satellite: configured })
    // The server opens last: a host that has not started yet would drop a parent's `Hello`, and the parent would wait for ever.
    server = await openSatelliteServer({
      self: node.self,
      address: conf.address,
      port: conf.port,
      counters: count,
      key: () => configured.listing().key,
      codecs: { out: codecOf(options.parent), into: codecOf(receiverIn(node.stack, satelliteEnd)) },
      deliver: (from, message) => void host?.deliver(from, message),
      ...(!runsResources(node) && { unknown: enquiryWarning(log) }),
      onClose: peer => host?.witness?.closed(peer),
      lost: (peer, why) => {
        follower.connectionLost(peer, why)
        host?.sendSignal(rec({ kind: 'Lost', peer }))
      },
    })
    daemon.serve([{ close: server.close }])
    log('started', `process start ${incarnation + 1} on ${conf.address}:${conf.port}; waiting for a parent`)
    if (metrics) log('metrics', `metrics at ${metrics.url}`)
  })
}

/** A satellite that has run without `--resources` knows no definitions, like one that starts for the first time. */
const withExecutor = (stored: Stored): Stored => ({ RemoteExecutor: { definitions: [], redefined: [] }, ...stored })

const runsResources = ({ stack }: Node): boolean => stack.machines.some(one => one.name === 'RemoteExecutor')

/** Parents send `Enquire` only to satellites that are in the CIB. The machine that takes it is loaded only to recognise it. */
function enquiryWarning(log: Log): (bytes: Uint8Array) => void {
  let codec: Promise<MessageCodec> | undefined
  const warning =
    'this satellite is in the CIB but runs without --resources: restart it with that, or it will be fenced'
  return bytes => {
    codec ??= satelliteMachine(true).then(codecOf)
    codec.then(
      ({ decode }) => decode(bytes)?.kind === tags.RequestState && log('resources', warning),
      (error: Error) => log('resources', `a message of the parent cannot be read: ${error.message}`),
    )
  }
}

/** Announces a clean shutdown to the parents, so that they do not try to reach this satellite. The machine limits the wait. */
function leaveService(host: ServedHost, follower: Follower): Service {
  let left: (() => void) | undefined
  return {
    handlerFor: kind => (kind === 'ParentLeft' ? () => left?.() : undefined),
    shutdown: hurried => {
      const leaving = new Promise<void>(resolve => (left = resolve))
      follower.markLeaving()
      host.sendSignal(rec({ kind: 'LeaveParent' }))
      return Promise.race([leaving, hurried])
    },
  }
}

function clientServices(daemon: Assembly, host: ServedHost, follower: Follower, configured: Configured): Service[] {
  const { sendSignal, node } = host
  const groups = createGroups({ sendSignal, sendLine: daemon.sendLine, deliver: daemon.deliver })
  const requests = answering(['join', 'leave', 'send'], (request, client) => {
    if (request.do !== 'leave') follower.addClient(client)
    return groups.ask(client, request)
  })
  const members = (): NodeId[] => follower.quorum().members.map(one => one.node)
  return [
    { ...groups, requests },
    { ...follower, requests: { quorum: follower.quorum, watch: (_, client) => follower.watch(client) } },
    cfgService({ daemon, sendSignal, activateKey: () => undefined, runsResources: runsResources(node) }),
    shutdownRequests(sendSignal, daemon.sendLine),
    {
      reload: configured.reload,
      requests: {
        nodes: () => nodeLists(configured.source()?.conf.nodes ?? [], members(), configured.listing()),
        cmap: async ({ prefix }) => {
          const { satelliteKeys } = await import('../ipc/cmap/satellite-keys.ts')
          return (await import('../ipc/cmap/json.ts')).keysAnswer(satelliteKeys(node.self, configured), prefix)
        },
      },
    },
  ]
}

interface Configured extends SatelliteContext {
  readonly listing: () => Listing
  readonly reload: () => Promise<string | undefined>
}

function configuration({ listing: first, reread, log }: SatelliteOptions, conf: SatelliteConf): Configured {
  let listing = first
  const watchers: (() => void)[] = []

  async function reload(): Promise<string | undefined> {
    try {
      const next = (await reread?.()) ?? listing
      const now = next.file.satellites.get(conf.id)
      if (!now) throw new Error(`${next.file.file} no longer has satellite ${conf.id}; stop it instead`)
      if (now.address !== conf.address || now.port !== conf.port)
        log('reload', `${next.file.file}: takes effect after a restart: the address ${now.address}:${now.port}`)
      listing = next
    } catch (error) {
      log('reload', `reload rejected: ${(error as Error).message}`, 'error')
      return (error as Error).message
    }
    log('reload', 'configuration and key were reloaded')
    for (const reloaded of watchers) reloaded()
    return undefined
  }

  return {
    reload,
    listing: () => listing,
    source: () => listing.source,
    satellites: () => [...listing.file.satellites.values()],
    watch: reloaded => void watchers.push(reloaded),
  }
}

/** The configuration of process groups on a satellite, which allows fewer bytes in flight than a ring node does. */
export const satelliteConfig = { Cpg: { enabled: true, underWay: 2 ** 18 } }
