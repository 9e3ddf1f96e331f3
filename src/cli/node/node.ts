import { existsSync } from 'node:fs'
import path from 'node:path'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import { loadCorosyncConf, renderDiagnostics } from '../../advise/corosync/file.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import {
  configureFromConf,
  configureNode,
  ignoredOptions,
  machineConfigs,
  type Promises,
  type ViewGroups,
} from '../../runtime/control/configure.ts'
import { type Listen, readListen } from '../../runtime/control/metrics-server.ts'
import { plaintextRefusal, remoteAddressOf } from '../../runtime/control/plaintext.ts'
import { realSystem } from '../../runtime/daemon/system.ts'
import { sleep } from '../../runtime/host/timer.ts'
import { type Live, startLive } from '../../runtime/node/live.ts'
import { groupNameError } from '../../runtime/protocol/request.ts'
import { type Member, withEncryptedSource } from '../../runtime/resources/cluster.ts'
import { nodelistConfig } from '../../runtime/resources/nodes/nodelist.ts'
import { planLimitsOf } from '../../runtime/resources/planning/limits.ts'
import { checkPlanCost } from '../../runtime/resources/planning/plan-cost.ts'
import { recordHalt, takeHaltRecord } from '../../runtime/resources/records/halt-record.ts'
import type { WatchdogDevice } from '../../runtime/resources/watchdog/device.ts'
import { watchdogConfig } from '../../runtime/resources/watchdog/service.ts'
import { ambiguousFamily, resolveAddresses } from '../../runtime/ring/resolve.ts'
import { withKey } from '../../runtime/satellites/listing.ts'
import { parentConfig } from '../../runtime/satellites/parent-service.ts'
import type { SatellitesFile } from '../../runtime/satellites/satellites-file.ts'
import { longestViewGroup } from '../../spec-loader/externs/view-messages.ts'
import { controllerStack, corosyncStack, parentStack, satelliteMachine } from '../../spec-loader/stacks.ts'
import { exitCodeOf, type Log, logger, untilExit } from '../shared/daemon.ts'
import { loadCib } from '../shared/load-cib.ts'
import { protectFromLoad } from '../shared/real-time.ts'
import { withDefaults } from './installed.ts'
import { findLocalNode } from './local-node.ts'
import type { NodeOptions } from './options.ts'
import { sharedName, unenforcedGuard } from './refusals.ts'
import { listedMembers, loaded, type Running, reloadableConfiguration } from './reread.ts'
import { satellitesOf } from './satellites.ts'
import { watchdogOf } from './watchdog.ts'
import { wireOf } from './wire.ts'

const misuse = 4
const boothFlags = [
  ['floating', '--floating'],
  ['waitForAll', '--wait-for-all'],
  ['boothProtocol', '--booth-protocol'],
  ['plaintext', '--plaintext'],
  ['tls', '--tls'],
  ['tlsPort', '--tls-port'],
  ['replication', '--replication'],
] as const

/** The optional services of a ring node. */
interface Services {
  readonly views: ViewGroups
  readonly satelliteList: SatellitesFile | undefined
  readonly watchdog: WatchdogDevice | undefined
}

/** The checked options and corosync.conf of a ring node. */
interface Setup extends Services {
  readonly options: NodeOptions
  readonly conf: CorosyncConf
  /** The source of `conf`. */
  readonly text: string
  readonly addresses: ReadonlyMap<NodeId, string>
  readonly self: NodeId
  readonly members: readonly Member[]
  /** The state folder. */
  readonly folder: string
  readonly metrics: Listen | undefined
}

/**
 * `muster node`: builds a ring node from its corosync.conf and options, and runs it; a booth.conf goes to `booth.ts`. Exit codes: 0
 * stopped by a signal or the control socket, 1 halted, 4 misuse, 255 killed by another member.
 */
export async function run(given: Partial<NodeOptions>): Promise<number> {
  const options = withDefaults(given)
  if ('wrong' in options) return fail(options.wrong, misuse)
  if ((await import('../../formats/input/detect.ts')).isBooth(options.config))
    return options.watchdog === undefined && !options.corosyncIpc
      ? (await import('./booth.ts')).run(options)
      : fail(`${options.corosyncIpc ? '--corosync-ipc' : '--watchdog'} requires a corosync.conf`, misuse)
  const stray = boothFlags.find(([name]) => options[name] !== undefined)
  if (stray) return fail(`${stray[1]} requires a booth.conf`, misuse)
  return runRingNode(options)
}

async function runRingNode(options: NodeOptions): Promise<number> {
  const metrics = options.metrics === undefined ? undefined : readListen(options.metrics)
  if (metrics === null)
    return fail(`--metrics: expected [ADDRESS:]PORT such as 127.0.0.1:9664, found ${options.metrics}`, misuse)
  const { conf, diagnostics, text } = await loadCorosyncConf(options.config, 'Muster')
  const unused = conf ? ignoredOptions(conf, options.corosyncIpc ? 'served' : 'run') : []
  process.stderr.write(renderDiagnostics([...diagnostics, ...unused], options.config, text))
  if (!conf) return misuse
  const addresses = await resolveAddresses(conf.nodes, conf.families).catch((error: Error) => error)
  if (addresses instanceof Error) return fail(`${conf.file}: ${addresses.message}`, 1)
  const self = options.id ?? (await findLocalNode(conf, addresses))
  if (self === undefined || !addresses.has(self)) return fail(noSuchNode(conf, options), misuse)
  const services = servicesOf(options, conf)
  if ('wrong' in services) return fail(services.wrong, misuse)
  const members = listedMembers(conf)
  const folder = options.state ?? path.join('.muster', `node-${self}`)
  const setup: Setup = { options, conf, text, addresses, self, members, folder, metrics, ...services }
  const cluster = options.cib === undefined ? undefined : await initialCluster(options.cib, setup)
  if (typeof cluster === 'number') return cluster
  const made = await configureStack(setup, cluster)
  if ('refused' in made) return fail(`${conf.file}: ${made.refused.join('; ')}`, misuse)
  if (cluster && !hasRunBefore(setup)) {
    const cost = await checkPlanCost(cluster.cib, planLimitsOf(made.node))
    // It is not refused, because a running cluster may have it already, and then needs this node.
    for (const text of 'error' in cost ? [cost.error] : cost.warnings)
      process.stderr.write(`muster node: ${options.cib}: warning: ${text}\n`)
  }
  return runConfigured(setup, made.node, cluster !== undefined)
}

function servicesOf(options: NodeOptions, conf: CorosyncConf): Services | { readonly wrong: string } {
  const views = viewGroups(options, conf)
  if ('wrong' in views) return views
  const satelliteList =
    options.satellites === undefined && !conf.satellites ? undefined : satellitesOf(conf, options.satellites)
  if (satelliteList && 'wrong' in satelliteList) return { wrong: satelliteList.wrong.join('\nmuster node: ') }
  const watchdog = watchdogOf(options, conf)
  if (watchdog && 'wrong' in watchdog) return watchdog
  const unenforced = unenforcedGuard(conf, watchdog !== undefined)
  if (unenforced !== undefined) return { wrong: unenforced }
  const namesake = options.cib === undefined ? undefined : sharedName(conf)
  if (namesake !== undefined) return { wrong: namesake }
  return { views, satelliteList, watchdog }
}

/** Such a node continues with its stored CIB, whatever the file of `--cib` contains. */
function hasRunBefore({ folder, self }: Setup): boolean {
  return existsSync(path.join(folder, `kept_${self}`))
}

/** Loads the file of `--cib` and prints its findings. Returns the exit code if the node must not start with it. */
async function initialCluster(file: string, setup: Setup): Promise<Cluster | number> {
  const { members, satelliteList } = setup
  const stored = hasRunBefore(setup)
  const isListed = (id: number) => satelliteList?.satellites.has(id) === true
  const cib = await loadCib(file, members, { stored, unused: stored, isListed }, stored ? 'lossy' : 'exact')
  process.stderr.write(cib.findings)
  return cib.cluster ? withEncryptedSource(cib.cluster) : misuse
}

async function configureStack(
  { options, conf, self, members, views, satelliteList, watchdog }: Setup,
  cluster: Cluster | undefined,
): Promise<ReturnType<typeof configureNode>> {
  if (!satelliteList && !cluster)
    return configureFromConf(conf, await corosyncStack(), self, promisesOf(options), views)
  const stack = cluster ? controllerStack(satelliteList !== undefined, watchdog !== undefined) : parentStack()
  return configureNode(await stack, self, {
    ...machineConfigs(conf, 'Synchronised', promisesOf(options), views),
    ...(satelliteList && { Parent: parentConfig(satelliteList) }),
    ...(watchdog && { Watchdog: watchdogConfig(conf, watchdog.timeout) }),
    ...(cluster && {
      Controller: { initial: cluster },
      Nodelist: nodelistConfig(conf, members.find(one => one.id === self) as Member),
    }),
  })
}

/** Runs the node until it ends, unless it would send plaintext by mistake. With `resources` it has a controller. */
async function runConfigured(setup: Setup, node: Node, resources: boolean): Promise<number> {
  const { options, conf, addresses, self } = setup
  const { encrypted } = conf.totem
  if (options.authkey && !encrypted)
    return fail(`${conf.file}: --authkey requires encryption in the configuration: \`crypto_cipher: aes256\``, misuse)
  const remoteAddress = remoteAddressOf(conf, addresses.values())
  const refusal = plaintextRefusal(conf, remoteAddress)
  if (refusal !== undefined) return fail(refusal, misuse)
  const log = logger(self, `node ${self}`, options.json === true)
  if (!encrypted && remoteAddress !== undefined)
    log(
      'plain',
      `traffic is not encrypted or authenticated: anyone who can reach ${remoteAddress} can forge members, tokens and votes`,
      'warning',
    )
  protectFromLoad(conf.system, log)
  try {
    const afterHalt = resources && (await waitAfterHalt(setup, log))
    const live = await startLive({ ...(await liveOptions(setup, node, resources, log)), afterHalt })
    const ended = live.ended.then(how => {
      if (how === 'halted' && resources) recordHalt(setup.folder, realSystem)
      return how
    })
    logStalls(conf.totem.token, log)
    return await serve({ ...live, ended }, log)
  } catch (error) {
    const { code, syscall, message } = error as NodeJS.ErrnoException
    return fail(
      code === 'EADDRINUSE' && syscall === 'bind' ? `${message}: is corosync running, or another node?` : message,
      exitCodeOf(error),
    )
  }
}

/** After a halt, stays away so that the others can fence this node. Returns whether there was one. */
async function waitAfterHalt({ folder, members }: Setup, log: Log): Promise<boolean> {
  const since = takeHaltRecord(folder, realSystem)
  if (since === undefined) return false
  const { absenceLeft } = await import('../../../gen/cluster/inheritance.ts')
  const absence = absenceLeft(Math.floor(since), members.length)
  if (absence > 0) {
    const left = `${Math.ceil(absence / 1000)} s`
    log(
      'waiting',
      `the previous daemon ended with an error: joining in ${left}, unless this node is fenced first`,
      'warning',
    )
    await sleep(absence)
  }
  return true
}

async function liveOptions(
  setup: Setup,
  node: Node,
  resources: boolean,
  log: Log,
): Promise<Parameters<typeof startLive>[0]> {
  const { options, conf, text, addresses, self, members, folder, metrics, satelliteList, watchdog } = setup
  const { authkey } = options
  const { knet, keyfiles } = await wireOf(conf, authkey, log)
  const first = loaded({ conf, text }, addresses, { knet, keyfiles })
  const family = await ambiguousFamily(conf.nodes, addresses)
  return {
    node,
    addresses,
    ...(family && { ambiguity: { family, patienceMs: 2 * conf.totem.token } }),
    port: conf.totem.port,
    blockUnlisted: conf.totem.blockUnlistedIps,
    folder,
    seed: options.seed ?? Date.now() % 2 ** 32,
    log,
    names: first.nodes.names,
    configuration: reloadableConfiguration({
      first,
      self,
      authkey,
      log,
      objection: plaintextCheck(conf),
      ...(satelliteList && { satellites: { file: options.satellites } }),
      resources,
      watchdog: watchdog !== undefined,
    }),
    ipc: options.corosyncIpc === true,
    ...(watchdog && { watchdog }),
    ...(metrics && { metrics }),
    ...(resources && { members, standby: options.standby }),
    ...(satelliteList && {
      parenthood: { listing: withKey(satelliteList), satellite: await satelliteMachine(resources) },
    }),
    ...(keyfiles && { sealed: { cipher: conf.totem.cipher, keyfiles } }),
    ...(knet && { knet }),
    ...(options.control !== undefined && { control: options.control }),
    storeLimit: options.record || undefined,
    ...(options.trace !== undefined && {
      trace: options.trace,
      traceLimit: options.traceLimit,
      traceSecrets: options.traceSecrets === true,
    }),
  }
}

/** Passes the signals of the process to a running node, and returns its exit code. */
async function serve(live: Live, log: Log): Promise<number> {
  const reload = () => void live.reload()
  process.on('SIGHUP', reload)
  // A node that a Node.js process forked stops when that parent disconnects.
  if (process.connected) process.on('disconnect', live.stop)
  const code = await untilExit(live, log)
  process.off('disconnect', live.stop)
  if (process.connected) process.disconnect?.()
  process.off('SIGHUP', reload)
  return code
}

function promisesOf({ promises }: NodeOptions): Promises {
  return promises === 'corosync31' ? 'Corosync31' : 'Manual'
}

function viewGroups(
  { views: groups = [], viewNodes, earlyViews: early = false }: NodeOptions,
  conf: CorosyncConf,
): ViewGroups | { readonly wrong: string } {
  const wrong = groups.map(group => groupNameError(group, longestViewGroup)).find(error => error !== undefined)
  if (wrong !== undefined) return { wrong: wrong.replace('"group"', '--views') }
  if (viewNodes === undefined) return { groups, early }
  const participants = viewNodes.split(',').map(Number)
  const unknownId = participants.find(id => !conf.nodes.some(node => node.id === id))
  if (unknownId === undefined) return { groups, participants, early }
  return { wrong: `--view-nodes: expected nodeids from ${conf.file} such as 1,2, found ${viewNodes}` }
}

/** Applies the startup check against unintended plaintext to a reloaded configuration. A reload may leave the first one's crypto in force. */
function plaintextCheck(first: CorosyncConf): Running['objection'] {
  return (conf, addresses) => {
    const remote = remoteAddressOf(conf, addresses.values())
    return plaintextRefusal(conf, remote) ?? plaintextRefusal(first, remote)
  }
}

function noSuchNode(conf: CorosyncConf, options: NodeOptions): string {
  const known = conf.nodes.map(node => node.id).join(', ')
  if (options.id !== undefined) return `${conf.file} has no node ${options.id}; it has ${known}`
  return `this host has none of the addresses in ${conf.file}; select the node with --id (${known})`
}

function fail(message: string, code: number): number {
  process.stderr.write(`muster node: ${message}\n`)
  return code
}

/** Logs when the process could not run for half the token timeout: to its peers that looks like a network failure. */
function logStalls(token: number, log: Log): void {
  const interval = Math.max(100, token / 4)
  let last = performance.now()
  setInterval(() => {
    const now = performance.now()
    if (now - last - interval > token / 2) log('stalled', stalledText(now - last), 'warning')
    last = now
  }, interval).unref()
}

function stalledText(milliseconds: number): string {
  return `the daemon was not scheduled, or was busy, for ${Math.round(milliseconds)} ms`
}
