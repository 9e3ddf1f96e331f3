import { mkdirSync, writeFileSync } from 'node:fs'
import { isIPv4 } from 'node:net'
import path from 'node:path'
import type { Cluster } from '../../gen/cluster/messages.ts'
import type { NodeId } from '../core/machine.ts'
import type { CorosyncConf } from '../formats/corosync-conf.ts'
import { printCorosyncConf } from '../formats/print-conf.ts'
import { controlPath } from '../runtime/control/control.ts'
import type { Status } from '../runtime/control/event-log.ts'
import { sleep } from '../runtime/host/timer.ts'
import { createJournal, readJournal } from '../runtime/resources/agents/trial-journal.ts'
import type { ResourcesStatus } from '../runtime/resources/status/status.ts'
import { printFaults, type ScriptedFault, scriptCommand } from '../simulate/fault-script.ts'
import { activeNow, checkJournal } from './journal.ts'
import { reservePort } from './ports.ts'
import { answerOf, type NodeProcess, nodeProcess, Timeout } from './processes.ts'
import { checkRecovery, isSettled, type Observation } from './recovery.ts'
import { until } from './until.ts'
import type { Verdict } from './verdict.ts'

export interface ClusterOptions {
  readonly conf: CorosyncConf
  /** The fault script, whose times count from the first full ring. It ends at `stop`, or three seconds after the last fault. */
  readonly acts: readonly ScriptedFault[]
  readonly seed: number
  /** Receives the configuration, the fault script, and a trace and a state folder for each node. */
  readonly folder: string
  /** Further arguments for each node. */
  readonly more?: readonly string[]
  /** The nodes run the resources of this CIB, and start again when they are fenced. */
  readonly cib?: { readonly file: string; readonly cluster: Cluster }
  /** Milliseconds that the start of a node may take. */
  readonly startLimit?: number
  /** Milliseconds that the recovery may take after the script. */
  readonly recoveryLimit?: number
  /** Starts clients once the nodes are up. The function that it returns ends them before the nodes stop. */
  readonly beside?: (nodes: readonly RunningNode[]) => () => Promise<void>
  readonly progress: (line: string) => void
}

interface RunningNode {
  readonly id: NodeId
  /** Its control socket. */
  readonly socket: string
}

/** The result of a run. */
export interface ClusterRun {
  readonly nodes: readonly { readonly id: NodeId; readonly address: string }[]
  readonly port: number
  /** The final status of each node that was up and not paused at the end. */
  readonly statuses: readonly Status[]
  /** The final placement of the resources, if the nodes have a CIB. */
  readonly resources?: ResourcesStatus
  /** All nodes are up in one ring, and agree on its quorum. */
  readonly settled: boolean
  /** Whether the rings and resources recovered as far as the remaining faults permit. */
  readonly recovery: Verdict
  /** Whether the agents' journal shows no resource active too often. Absent without a CIB. */
  readonly journal?: Verdict
  readonly traces: readonly string[]
  /** A message for each unexpected exit of a node. */
  readonly surprises: readonly string[]
  readonly milliseconds: number
}

/** Milliseconds that a node may take to stop if it must stop its resources first. */
const resourceStopLimit = 30_000
/** Milliseconds that the first ring and the recovery may take beyond the timeouts of the ring. A busy machine is slow. */
const patience = 60_000

/** Starts all nodes of a configuration on loopback, injects the faults and stops the nodes. May reject with a `Timeout`. */
export async function runProcesses(options: ClusterOptions): Promise<ClusterRun> {
  const { folder, progress, acts, more = [] } = options
  const conf = await onLoopback(options.conf)
  const config = path.join(folder, 'corosync.conf')
  mkdirSync(folder, { recursive: true })
  writeFileSync(config, printCorosyncConf(conf))
  writeFileSync(path.join(folder, 'faults.txt'), printFaults(acts))
  const trace = (id: NodeId) => path.join(folder, `node-${id}.jsonl`)
  const home = (id: NodeId) => path.join(folder, `node-${id}`)
  if (options.cib)
    createJournal(
      folder,
      conf.nodes.map(({ id }) => home(id)),
    )
  const cuts: Cuts = { groups: [], oneway: [], applied: new Map() }
  const nodes: readonly NodeProcess[] = conf.nodes.map(({ id }) =>
    nodeProcess({
      id,
      config,
      folder: home(id),
      trace: trace(id),
      log: progress,
      more: [...more, ...(options.cib === undefined ? [] : ['--cib', options.cib.file])],
      seed: (options.seed * 1000 + id) % 2 ** 31,
      ...(options.startLimit !== undefined && { startLimit: options.startLimit }),
      ...(options.cib !== undefined && { stopLimit: resourceStopLimit, rebooted: () => void restoreCuts(id) }),
    }),
  )
  const began = performance.now()
  const cluster: RunningCluster = { nodes, cuts, killed: new Set(), paused: new Set(), progress }
  const restoreCuts = (id: NodeId) => {
    cuts.applied.set(id, 'unknown')
    return applyCuts(cluster, [id])
  }
  let end: (() => Promise<void>) | undefined
  try {
    await Promise.all(nodes.map(node => node.start()))
    end = options.beside?.(nodes.map(({ id }) => ({ id, socket: controlPath(home(id)) })))
    const ringTime = 3 * (conf.totem.token + conf.totem.consensus)
    await firstRing(nodes, patience + ringTime)
    progress('0.0 s: all nodes are in one ring')
    await injectAll(acts, cluster)
    const last = await awaitRecovery(cluster, options, options.recoveryLimit ?? patience + ringTime)
    const { statuses, recovery } = last
    const views = [...last.resources.values()]
    const resources = views.find(one => one.quorate) ?? views[0]
    await end?.()
    await Promise.all(nodes.map(node => node.stop()))
    return {
      nodes: conf.nodes.map(({ id, address }) => ({ id, address })),
      port: conf.totem.port,
      statuses,
      ...(resources && { resources }),
      settled: isSettled(statuses, nodes.length),
      recovery,
      ...(options.cib && { journal: checkJournal(readJournal(folder), options.cib.cluster.cib) }),
      traces: conf.nodes.map(({ id }) => trace(id)),
      surprises: nodes.flatMap(node => node.surprises()),
      milliseconds: Math.round(performance.now() - began),
    }
  } finally {
    await end?.()
    await Promise.all(nodes.map(node => node.kill()))
  }
}

/** Waits for the first ring of all nodes. */
async function firstRing(nodes: readonly NodeProcess[], limit: number): Promise<void> {
  const isFull = async (): Promise<boolean> =>
    nodes.some(node => node.surprises().length > 0) || isSettled((await observe(nodes, false)).statuses, nodes.length)
  if (!(await until(isFull, limit, 50))) throw new Timeout(`the nodes formed no full ring within ${limit / 1000} s`)
}

/** Polls until the cluster has recovered as far as the remaining faults permit, or until the limit. */
async function awaitRecovery(
  cluster: RunningCluster,
  { cib, folder }: ClusterOptions,
  limit: number,
): Promise<Observation & { readonly recovery: Verdict }> {
  const { nodes, cuts, killed, paused } = cluster
  const look = async (): Promise<Observation & { readonly recovery: Verdict; readonly final: boolean }> => {
    await applyCuts(cluster)
    const awake = nodes.filter(node => !killed.has(node.id) && !(node.up() && paused.has(node.pid())))
    const running = awake.filter(node => node.surprises().length === 0)
    const seen = await observe(running, cib !== undefined)
    const remaining = { running: running.map(node => node.id), groups: cuts.groups, oneway: cuts.oneway }
    const resources = cib && { cluster: cib.cluster, active: activeNow(readJournal(folder)) }
    return { ...seen, ...checkRecovery(remaining, seen, resources) }
  }
  const last = await until(look, limit, 250, one => one.final)
  if (last.timeout && last.recovery.verdict === 'violated') throw last.timeout
  return last
}

/** Asks the nodes that are up for their status. */
async function observe(nodes: readonly NodeProcess[], withResources: boolean): Promise<Observation> {
  const statuses: Status[] = []
  const resources = new Map<NodeId, ResourcesStatus>()
  let timeout: Timeout | undefined
  for (const node of nodes.filter(one => one.up())) {
    try {
      const status = (await answerOf(node, { do: 'status' })) as unknown as Status
      if (withResources)
        resources.set(node.id, (await answerOf(node, { do: 'resources' })) as unknown as ResourcesStatus)
      statuses.push(status)
    } catch (error) {
      if (!(error instanceof Timeout)) throw error
      timeout = error
    }
  }
  return { statuses, resources, ...(timeout && { timeout }) }
}

interface Cuts {
  groups: readonly (readonly NodeId[])[]
  oneway: { from: NodeId; to: NodeId }[]
  /** The cuts that were last sent to each node. */
  readonly applied: Map<NodeId, string>
}

interface RunningCluster {
  readonly nodes: readonly NodeProcess[]
  readonly cuts: Cuts
  /** The nodes that the script has killed, and not started again. */
  readonly killed: Set<NodeId>
  /** The pids of paused nodes. A node that is fenced meanwhile runs again under another pid. */
  readonly paused: Set<number | undefined>
  readonly progress: (line: string) => void
}

async function injectAll(acts: readonly ScriptedFault[], cluster: RunningCluster): Promise<void> {
  const began = performance.now()
  const waiting = (time: number) => sleep(Math.max(0, began + time - performance.now()))
  for (const fault of acts) {
    await waiting(fault.at)
    cluster.progress(`${(fault.at / 1000).toFixed(1)} s: ${scriptCommand(fault)}`)
    if (fault.kind === 'stop') return
    await inject(fault, cluster)
  }
  await waiting((acts.at(-1)?.at ?? 0) + 3000)
}

async function inject(fault: ScriptedFault, cluster: RunningCluster): Promise<void> {
  const { cuts } = cluster
  switch (fault.kind) {
    case 'kill':
      for (const id of fault.nodes) cluster.killed.add(id)
      await Promise.all(chosen(cluster, fault.nodes).map(node => node.kill()))
      return
    case 'start':
      for (const node of chosen(cluster, fault.nodes)) {
        cluster.killed.delete(node.id)
        if (!node.up()) cuts.applied.delete(node.id)
      }
      await Promise.all(chosen(cluster, fault.nodes).map(node => node.start()))
      return applyCuts(cluster, fault.nodes)
    case 'pause':
      for (const node of chosen(cluster, fault.nodes)) {
        node.pause()
        cluster.paused.add(node.pid())
      }
      return
    case 'resume':
      for (const node of chosen(cluster, fault.nodes)) {
        node.resume()
        cluster.paused.delete(node.pid())
      }
      return applyCuts(cluster, fault.nodes)
    case 'cut':
      cuts.groups = fault.groups
      return applyCuts(cluster)
    case 'oneway':
      cuts.oneway.push({ from: fault.from, to: fault.to })
      return applyCuts(cluster)
    case 'heal':
      cuts.groups = []
      cuts.oneway = []
      return applyCuts(cluster)
    case 'stop':
      return
  }
}

/** Sends each node the peers whose packets it must drop. A paused node gets them when it resumes. */
async function applyCuts({ nodes, cuts, paused }: RunningCluster, only?: readonly NodeId[]): Promise<void> {
  const block = (id: NodeId) => cuts.groups.findIndex(group => group.includes(id))
  const targets = nodes.filter(node => node.up() && !paused.has(node.pid()) && only?.includes(node.id) !== false)
  const apply = async (node: NodeProcess): Promise<void> => {
    const others = nodes.map(one => one.id).filter(id => id !== node.id && block(id) !== block(node.id))
    const blocked = cuts.oneway.filter(one => one.to === node.id).map(one => one.from)
    const now = others.length + blocked.length === 0 ? '' : `${others} from ${blocked}`
    const before = cuts.applied.get(node.id) ?? ''
    cuts.applied.set(node.id, now)
    if (now === before) return
    if (before !== '') await node.ask({ do: 'heal' })
    if (others.length > 0) await node.ask({ do: 'cut', nodes: others })
    if (blocked.length > 0) await node.ask({ do: 'cut', nodes: blocked, direction: 'in' })
  }
  // A node that does not reply in time is slow or has died. The run continues, and the next call sends its cuts again.
  await Promise.all(
    targets.map(node => Promise.race([apply(node).catch(() => cuts.applied.set(node.id, 'unknown')), pause(500)])),
  )
}

function pause(ms: number): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, ms).unref())
}

function chosen({ nodes }: RunningCluster, ids: readonly NodeId[]): NodeProcess[] {
  return nodes.filter(node => ids.includes(node.id))
}

/** Moves a cluster to loopback addresses and a free port. */
export async function onLoopback(conf: CorosyncConf): Promise<CorosyncConf> {
  const local = conf.nodes.every(({ address }) => isIPv4(address) && address.startsWith('127.'))
  const nodes = conf.nodes.map((node, i) => ({
    ...node,
    address: local ? node.address : `127.0.${i >> 8}.${(i & 255) + 1}`,
  }))
  const port = await reservePort(
    nodes.map(node => node.address),
    conf.totem.port,
  )
  return { ...conf, nodes, totem: { ...conf.totem, transport: 'udpu', encrypted: false, port } }
}
