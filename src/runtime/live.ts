import { randomBytes } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import path from 'node:path'
import type { Named, NodeId } from '../core/machine.ts'
import { random } from '../core/random.ts'
import type { Node, NodeState } from '../core/stack.ts'
import { rec } from '../core/value.ts'
import type { Json } from '../trace/values.ts'
import { cfgListener } from './control/cfg.ts'
import { type Control, controlPath, openControl, type Served } from './control/control.ts'
import { metricsText } from './control/metrics.ts'
import { type Listen, type MetricsServer, openMetrics } from './control/metrics-server.ts'
import { narrator, type Status } from './control/narrate.ts'
import { type Configuration, reloader } from './control/reload.ts'
import { createTally } from './control/tally.ts'
import { createGroups, type Groups } from './groups/groups.ts'
import { type Listener, listening } from './groups/listeners.ts'
import { createQuorum, type Quorum } from './groups/quorum.ts'
import { quorumStatus } from './groups/quorum-info.ts'
import type { Request } from './groups/request.ts'
import { createViews, type Views } from './groups/views.ts'
import { createHost, type Host } from './host/host.ts'
import type { Ports } from './host/ports.ts'
import { openStore, type Store } from './host/store.ts'
import { after } from './host/timer.ts'
import { openTrace, type TraceFile } from './host/trace-file.ts'
import { createPeers, type Nodes } from './peers.ts'
import { writePidFile } from './resources/agents/pid-file.ts'
import { createExecutor } from './resources/agents/run.ts'
import type { Member } from './resources/cluster.ts'
import { createResources, type Resources } from './resources/resources.ts'
import { readAuthkeys } from './ring/authkey.ts'
import { evsCodec } from './ring/codec.ts'
import { createEnvelope, type EnvelopeOptions } from './ring/envelope.ts'
import type { KnetSettings } from './ring/knet/settings.ts'
import type { Cipher } from './ring/sealing.ts'
import { openUdp, type Transport, type UdpOptions } from './ring/udp.ts'
import type { ParentLinks } from './satellites/parent-links.ts'
import { openParentLinks, type Parenthood, parentsNow } from './satellites/parenthood.ts'

export interface LiveOptions {
  readonly node: Node
  /** IP addresses of all nodes of the cluster. */
  readonly addresses: ReadonlyMap<NodeId, string>
  readonly port: number
  readonly blockUnlisted: boolean
  /** Without it the node speaks udpu. */
  readonly knet?: { readonly settings: KnetSettings; readonly packets: Readonly<Record<'knet' | 'udpu', number>> }
  /** Seals datagrams with the keys of these files; without it they go plain. */
  readonly sealed?: { readonly cipher: Cipher; readonly keyfiles: readonly string[] }
  /** Holds the durable state and, unless `control` says otherwise, the control socket. One folder for one node. */
  readonly folder: string
  readonly control?: string
  readonly trace?: string
  /** For the ranged timers. */
  readonly seed: number
  /** What nodes are called, where that is not by their addresses. */
  readonly names?: ReadonlyMap<NodeId, string>
  /** For `reload`. */
  readonly configuration?: Configuration<Nodes>
  /** Where to answer scrapers of metrics. */
  readonly metrics?: Listen
  /** For a node with satellites. */
  readonly parenthood?: Parenthood
  /** For a node that runs resources: all nodes of the ring, by the names that a CIB has for them. */
  readonly members?: readonly Member[]
  readonly log: (event: string, text: string) => void
}

/** A node on real sockets, clocks and disks. */
export interface Live {
  readonly status: () => Status
  /** Says good-bye to its peers, closes everything, and settles `ended` with 'stopped'. */
  readonly stop: () => void
  /** Reads configuration and keys anew. If one cannot be had, all stays as it is; the log says why, and so does what comes back. */
  readonly reload: () => Promise<string | undefined>
  /** 'halted' after a breach, or when the disk failed. */
  readonly ended: Promise<'stopped' | 'halted'>
}

/** Milliseconds that a node waits for its ring to take its good-bye. */
const patience = 1_000

/** Rejects, with everything closed again, when the address, the state folder or the control socket cannot be had. */
export async function startLive(options: LiveOptions): Promise<Live> {
  const { node, log } = options
  const { self } = node
  const began = performance.now()
  // Filled in as the node comes up: requests and datagrams may arrive at once.
  const parts: Parts = {}
  const open = await openAll(options, parts)
  const { store, transport, trace } = open
  const narrated = narrator(node, ({ event, text }) => log(event, text))
  const hear = (signal: Named) => host.hear(signal)
  const groups = createGroups({ hear, tell: open.control.tell, deliver: open.control.deliver })
  const views = createViews({ node, hear, tell: open.control.tell })
  const peers = createPeers({ addresses: options.addresses, members: options.members ?? [] }, transport, () => host)
  const nameOf = (id: NodeId) =>
    options.names?.get(id) ?? options.addresses.get(id) ?? peers.members().find(one => one.id === id)?.name ?? ''
  const quorumNow = () => quorumStatus(node, host.state(), narrated.status(host.state()), nameOf)
  const quorum = createQuorum({ node, hear, tell: open.control.tell, status: quorumNow })
  const tally = createTally()
  const leaver: Listener = {
    // What this very step sends goes out first.
    hears: kind => (kind === 'Leave' ? () => over && setImmediate(finish, 'stopped') : undefined),
  }
  const resources = options.members && runResources(options, peers.members, hear, () => host.state())
  const cfg = transport.knet ? [followReloads(() => reload(), transport.knet.activateKey, log)] : []
  const tell = listening([
    ...cfg,
    leaver,
    groups,
    views,
    quorum,
    tally,
    narrated,
    ...(resources ? [resources, peers] : []),
  ])

  const ports: Ports = {
    now: () => performance.timeOrigin + performance.now(),
    ...sending(open),
    after,
    choose: random(options.seed).between,
    save: store.save,
    record: trace?.record,
    observe: step => {
      tell(step)
      views.observe(step)
      quorum.observe(step)
      tally.observe(step)
    },
  }

  let settle: (how: 'stopped' | 'halted') => void = () => undefined
  const ended = new Promise<'stopped' | 'halted'>(resolve => {
    settle = resolve
  })
  let over = false
  let finished = false
  function end(how: 'stopped' | 'halted'): void {
    if (over) return
    over = true
    if (how === 'halted') finish(how)
    else {
      setTimeout(finish, patience, how).unref()
      host.hear(rec({ kind: 'ShutDown' }))
    }
  }
  function finish(how: 'stopped' | 'halted'): void {
    if (finished) return
    finished = true
    host.stop(how === 'stopped')
    // The last line of the trace may be the one that cannot be written.
    void Promise.all([resources?.close(), closeAll(open)]).then(() => settle(host.halted() ? 'halted' : how))
  }
  const { incarnation, state: kept } = store.kept
  const host = createHost(node, ports, {
    incarnation,
    ...(kept && { kept }),
    changes: true,
    onHalt: why => {
      log('halted', `halted: ${why.message}`)
      end('halted')
    },
  })
  const status = (): Status => ({
    node: self,
    incarnation,
    ...narrated.status(host.state()),
    ...satellitesOf(node, host.state()),
    ...(transport.knet && { links: transport.knet.links() }),
    uptime: Math.round(performance.now() - began),
    counters: transport.counters.all(),
  })
  parts.host = host
  const reload = reloader({
    ...{ configuration: options.configuration, keyfiles: options.sealed?.keyfiles },
    ...{ transport, command: quorum.command, relist: peers.relist, log },
  })
  parts.metrics = () =>
    metricsText({
      status: status(),
      quorum: quorumNow(),
      tally: tally.counts(),
      ...{ address: options.addresses.get(self) ?? '', up: transport.up() },
    })
  let leaving = false
  /** Resources go elsewhere first. Who says it twice does not want to wait for that. */
  function leave(): void {
    if (resources && !leaving) {
      leaving = true
      log('leaving', 'resources go elsewhere first; stop again to leave at once')
      void resources.retire().then(() => end('stopped'))
    } else end('stopped')
  }
  const stop = () => setImmediate(leave)
  const asked = { status, transport, groups, views, quorum, resources, stop, reload, log }
  parts.served = {
    answer: (request, client) => answer(request, client, asked),
    gone: client => {
      groups.gone(client)
      views.gone(client)
      quorum.gone(client)
    },
  }
  log('started', `started for the ${ordinal(incarnation + 1)} time, on ${options.addresses.get(self)}:${options.port}`)
  if (open.metrics) log('metrics', `metrics at ${open.metrics.url}`)
  host.start()
  return { status, stop: leave, reload, ended }
}

/** One after the other: a key is read before it is used. */
function followReloads(reload: Live['reload'], activateKey: () => void, log: LiveOptions['log']): Listener {
  let last: Promise<unknown> = Promise.resolve()
  return cfgListener({
    reload: from => {
      log('reload', `node ${from} asks for a reload`)
      last = last.then(reload)
    },
    activateKey: () => {
      last = last.then(activateKey)
    },
  })
}

function runResources(
  { node, folder, log }: LiveOptions,
  members: () => readonly Member[],
  hear: (signal: Named) => void,
  state: () => NodeState,
): Resources {
  try {
    writePidFile(path.join(folder, 'pid'))
  } catch (error) {
    log('agent', `fence_muster cannot fence this node: ${(error as Error).message}`)
  }
  const executor = createExecutor({ nodes: path.dirname(path.resolve(folder)), log: text => log('agent', text) })
  return createResources({ node, state, hear, executor, members, log })
}

interface Parts {
  host?: Host
  served?: Served
  metrics?: () => string
}

interface Open {
  readonly metrics: MetricsServer | undefined
  readonly control: Control
  readonly store: Store
  readonly transport: Transport
  readonly satellites: ParentLinks | undefined
  readonly trace: TraceFile | undefined
}

/** The control socket comes first: it tells whether this very node runs already, before its state is touched. */
async function openAll(options: LiveOptions, parts: Readonly<Parts>): Promise<Open> {
  const { node, folder } = options
  mkdirSync(folder, { recursive: true })
  const control = await openControl(options.control ?? controlPath(folder), {
    answer: (request, client) => parts.served?.answer(request, client) ?? { error: 'the node is starting' },
    gone: client => parts.served?.gone(client),
  })
  let transport: Transport | undefined
  let metrics: MetricsServer | undefined
  try {
    metrics = options.metrics && (await openMetrics(options.metrics, () => parts.metrics?.()))
    transport = await openTransport(options, parts, (from, message) => {
      if (parts.host?.deliver(from, message) === false) transport?.counters.count('nobody takes it')
    })
    const { counters } = transport
    const satellites =
      options.parenthood &&
      openParentLinks(node, options.parenthood, {
        deliver: (from, message) => void parts.host?.deliver(from, message),
        hear: signal => void parts.host?.hear(signal),
        counters,
      })
    const trace = options.trace === undefined ? undefined : openTrace(options.trace)
    return { control, metrics, transport, satellites, trace, store: openStore(folder, node.stack, node.self) }
  } catch (error) {
    await Promise.all([control.close(), metrics?.close(), transport?.close()])
    throw error
  }
}

async function openTransport(
  options: LiveOptions,
  parts: Readonly<Parts>,
  deliver: UdpOptions['deliver'],
): Promise<Transport> {
  const { node, port, addresses, blockUnlisted, sealed, knet, log } = options
  const speaker = node.stack.machines.find(machine => machine.receives.some(one => one.name === 'Token'))
  if (!speaker) throw new TypeError(`no machine of ${node.stack.name} speaks to the network`)
  const { self } = node
  const keys = sealed && readAuthkeys(sealed.keyfiles)
  const envelope = (greet: EnvelopeOptions['greet']) =>
    createEnvelope({
      ...{ self, keys: keys ?? [], cipher: sealed?.cipher ?? 'aes256', peers: [...addresses.keys()], greet },
      ...{ randomBytes, now: () => performance.now() },
    })
  const udpu = { self, port, addresses, blockUnlisted, codec: evsCodec(speaker), deliver, ...(keys && { envelope }) }
  if (!knet) return openUdp(udpu)
  const { openKnet } = await import('./ring/knet/transport.ts')
  const onUdpu = (any: boolean) => parts.host?.configure('Totempg', { netmtu: knet.packets[any ? 'udpu' : 'knet'] })
  return openKnet({ ...udpu, onUdpu, settings: knet.settings, keys: keys ?? [], log })
}

/** Satellites are reached over connections of their own. */
function sending({ satellites, transport }: Open): Pick<Ports, 'send' | 'multicast'> {
  if (satellites) return { send: (to, message) => (satellites.has(to) ? satellites : transport).send(to, message) }
  return { send: transport.send, ...(transport.knet && { multicast: transport.knet.multicast }) }
}

function satellitesOf(node: Node, state: NodeState): Pick<Status, 'satellites'> {
  const satellites = parentsNow(node, state)
  return satellites ? { satellites } : {}
}

async function closeAll({ control, metrics, transport, satellites, trace }: Open): Promise<void> {
  satellites?.close()
  await transport.flush()
  await Promise.all([transport.close(), control.close(), metrics?.close()])
  trace?.close()
}

interface Asked {
  readonly status: () => Status
  readonly transport: Transport
  readonly groups: Groups
  readonly views: Views
  readonly quorum: Quorum
  readonly resources: Resources | undefined
  readonly stop: () => void
  readonly reload: Live['reload']
  readonly log: LiveOptions['log']
}

function answer(
  request: Request,
  client: number,
  { status, transport, groups, views, quorum, resources, stop, reload, log }: Asked,
): Json | Promise<Json> {
  switch (request.do) {
    case 'status':
      return status() as unknown as Json
    case 'cut':
      transport.cut(request.nodes, request.direction)
      log('cut', `cut off from ${request.nodes.join(' ')} (${request.direction})`)
      return { done: true }
    case 'heal':
      transport.heal()
      log('heal', 'no longer cut off from anybody')
      return { done: true }
    case 'reload':
      return reload().then(why => (why === undefined ? { done: true } : { error: why }))
    case 'stop':
      stop()
      return { done: true }
    case 'join':
    case 'leave':
    case 'send':
      return groups.ask(client, request)
    case 'view-join':
    case 'view-leave':
    case 'view-send':
    case 'view-name':
      return views.ask(client, request)
    case 'ticket-list':
    case 'ticket-grant':
    case 'ticket-revoke':
      return { error: 'this node has no tickets: those are of a booth.conf' }
    case 'resources':
    case 'resources-configure':
    case 'resources-cleanup':
    case 'resources-standby':
    case 'resources-ticket':
      return resources?.ask(request) ?? { error: 'this node runs no resources: muster node --cib FILE does' }
    default:
      return quorum.ask(client, request)
  }
}

function ordinal(n: number): string {
  const ending = n % 100 >= 11 && n % 100 <= 13 ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th')
  return `${n}${ending}`
}
