import { mkdirSync, writeFileSync } from 'node:fs'
import { isIPv4 } from 'node:net'
import path from 'node:path'
import type { NodeId } from '../core/machine.ts'
import type { CorosyncConf } from '../formats/corosync-conf.ts'
import { printCorosyncConf } from '../formats/print-conf.ts'
import { controlPath } from '../runtime/control/control.ts'
import type { Status } from '../runtime/control/event-log.ts'
import { sleep } from '../runtime/host/timer.ts'
import type { ResourcesStatus } from '../runtime/resources/status.ts'
import { printFaults, type ScriptedFault, scriptCommand } from '../simulate/fault-script.ts'
import { reservePort } from './ports.ts'
import { answerOf, type NodeProcess, nodeProcess } from './processes.ts'
import { until } from './until.ts'

export interface ClusterOptions {
  readonly conf: CorosyncConf
  /** The fault script. The run ends at `stop`, or three seconds after the last fault. */
  readonly acts: readonly ScriptedFault[]
  readonly seed: number
  /** Receives the configuration, the fault script, and a trace and a state folder for each node. */
  readonly folder: string
  /** Further arguments for each node. */
  readonly more?: readonly string[]
  /** The nodes run the resources of this CIB, and start again when they are fenced. */
  readonly cib?: string
  /** Milliseconds that the start of a node may take. */
  readonly startLimit?: number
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
  /** The final status of each node that was up at the end. */
  readonly statuses: readonly Status[]
  /** The final placement of the resources, if the nodes have a CIB. */
  readonly resources?: ResourcesStatus
  /** All nodes are up in one ring, and agree on its quorum. */
  readonly settled: boolean
  readonly traces: readonly string[]
  /** A message for each unexpected exit of a node. */
  readonly surprises: readonly string[]
  readonly milliseconds: number
}

/** Milliseconds that a node may take to stop if it must stop its resources first. */
const resourceStopLimit = 30_000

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
  const cuts: Cuts = { groups: [], oneway: [], applied: new Map() }
  const nodes: readonly NodeProcess[] = conf.nodes.map(({ id }) =>
    nodeProcess({
      id,
      config,
      folder: home(id),
      trace: trace(id),
      log: progress,
      more: [...more, ...(options.cib === undefined ? [] : ['--cib', options.cib])],
      seed: (options.seed * 1000 + id) % 2 ** 31,
      ...(options.startLimit !== undefined && { startLimit: options.startLimit }),
      ...(options.cib !== undefined && { stopLimit: resourceStopLimit, rebooted: () => void restoreCuts(id) }),
    }),
  )
  const began = performance.now()
  const restoreCuts = (id: NodeId) => {
    cuts.applied.delete(id)
    return applyCuts({ nodes, cuts, began, progress }, [id])
  }
  let end: (() => Promise<void>) | undefined
  try {
    await Promise.all(nodes.map(node => node.start()))
    end = options.beside?.(nodes.map(({ id }) => ({ id, socket: controlPath(home(id)) })))
    await injectAll(acts, { nodes, cuts, began, progress })
    const statuses = await statusesOf(nodes, cuts)
    const asked = options.cib === undefined ? undefined : nodes.find(node => node.up())
    const resources = (asked && (await answerOf(asked, { do: 'resources' }))) as ResourcesStatus | undefined
    await end?.()
    await Promise.all(nodes.map(node => node.stop()))
    return {
      nodes: conf.nodes.map(({ id, address }) => ({ id, address })),
      port: conf.totem.port,
      statuses,
      ...(resources && { resources }),
      settled: isSettled(statuses, nodes.length),
      traces: conf.nodes.map(({ id }) => trace(id)),
      surprises: nodes.flatMap(node => node.surprises()),
      milliseconds: Math.round(performance.now() - began),
    }
  } finally {
    await end?.()
    await Promise.all(nodes.map(node => node.kill()))
  }
}

/** Milliseconds that a fully repaired cluster may take to form its ring, which is slow on a busy machine. */
const settleTimeout = 10_000

async function statusesOf(nodes: readonly NodeProcess[], cuts: Cuts): Promise<readonly Status[]> {
  const healthy = nodes.every(node => node.up()) && cuts.groups.length + cuts.oneway.length === 0
  const statusOf = async (node: NodeProcess): Promise<Status> =>
    (await answerOf(node, { do: 'status' })) as unknown as Status
  const observe = (): Promise<Status[]> => Promise.all(nodes.filter(node => node.up()).map(statusOf))
  return until(observe, settleTimeout, 100, all => !healthy || isSettled(all, nodes.length))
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
  readonly began: number
  readonly progress: (line: string) => void
}

async function injectAll(acts: readonly ScriptedFault[], cluster: RunningCluster): Promise<void> {
  const waiting = (time: number) => sleep(Math.max(0, cluster.began + time - performance.now()))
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
      await Promise.all(chosen(cluster, fault.nodes).map(node => node.kill()))
      return
    case 'start':
      for (const id of fault.nodes) cuts.applied.delete(id)
      await Promise.all(chosen(cluster, fault.nodes).map(node => node.start()))
      return applyCuts(cluster, fault.nodes)
    case 'pause':
      for (const node of chosen(cluster, fault.nodes)) node.pause()
      return
    case 'resume':
      for (const node of chosen(cluster, fault.nodes)) node.resume()
      return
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

/** Sends each node the peers whose packets it must drop. A paused node applies them when it resumes. */
async function applyCuts({ nodes, cuts }: RunningCluster, only?: readonly NodeId[]): Promise<void> {
  const block = (id: NodeId) => cuts.groups.findIndex(group => group.includes(id))
  const targets = nodes.filter(node => node.up() && only?.includes(node.id) !== false)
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
  // A node that does not reply in time is paused or has died. The run continues without its reply.
  await Promise.all(targets.map(node => Promise.race([apply(node).catch(() => undefined), pause(500)])))
}

function pause(ms: number): Promise<void> {
  return new Promise(resolve => setTimeout(resolve, ms).unref())
}

function chosen({ nodes }: RunningCluster, ids: readonly NodeId[]): NodeProcess[] {
  return nodes.filter(node => ids.includes(node.id))
}

function isSettled(statuses: readonly Status[], nodes: number): boolean {
  const [first] = statuses
  const agrees = (one: Status) =>
    one.phase === 'Operational' &&
    one.ring === first?.ring &&
    one.quorate === first?.quorate &&
    one.totalVotes === first?.totalVotes &&
    one.members?.length === nodes
  return statuses.length === nodes && statuses.every(agrees)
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
