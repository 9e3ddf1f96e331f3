import { existsSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type CorosyncConf, readCorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { confText, printCorosyncConf } from '../../../src/formats/print-conf.ts'
import { onLoopback } from '../../../src/launch/cluster.ts'
import { type NodeProcess, nodeProcess } from '../../../src/launch/processes.ts'
import { until } from '../../../src/launch/until.ts'
import { ask, controlPath } from '../../../src/runtime/control/control.ts'
import type { ResourceStatus, ResourcesStatus } from '../../../src/runtime/resources/status/status.ts'
import type { Json } from '../../../src/trace/values.ts'
import { type ExpectedVerdict, recheckFiles, recheckStores } from '../../lab/recheck.ts'
import { hub, withSatellites, writeHubConf } from './hub.ts'

export const names = ['alpha', 'beta', 'gamma'] as const
/** The last one is not listed at first, and not started. */
const all = [...names, 'delta'] as const
export type Name = (typeof all)[number]

/** Three nodes, each a process, which run the resources of a CIB, and start again when they are fenced. */
export interface Nodes {
  readonly node: (name: string) => NodeProcess
  readonly ask: (request: { readonly do: string } & Record<string, Json>) => Promise<Json>
  /** Writes a nodelist of these, and has the three first nodes reload it. */
  readonly relist: (listed: readonly Name[]) => Promise<void>
  /** Waits until the status of the first running node satisfies the condition. Returns `false` after the timeout. */
  readonly until: (holds: (now: Snapshot) => boolean) => Promise<boolean>
  /** Whether any node has logged a matching line. */
  readonly logged: (what: RegExp) => boolean
  readonly log: readonly string[]
  readonly surprises: () => readonly string[]
  readonly stop: () => Promise<void>
  /** Checks the trace files and the stores, and returns the failures. */
  readonly recheck: (expected?: ExpectedVerdict) => Promise<string[]>
}

/** The cluster's status, with look-ups of a resource (`of`) and of a node's state (`is`). */
export interface Snapshot extends ResourcesStatus {
  readonly of: (resource: string) => ResourceStatus
  readonly is: (node: string) => string | undefined
}

interface NodesOptions {
  /** Further options of the ring nodes. */
  readonly options?: readonly string[]
  readonly folder: string
  /** Nodes have the addresses 127.95.NET.1 to 4. */
  readonly net: number
  readonly cib: string
  readonly dynamic?: true
  /** The named nodes are satellites of one more node, which runs only the fence device and takes all requests. */
  readonly onSatellites?: boolean
  /** Called when a fenced node restarts, to remove the state that a reboot would lose. */
  readonly onFenced?: (node: Name) => void
}

const timeoutMs = 60_000

export async function startNodes({
  folder,
  net,
  cib,
  dynamic,
  onSatellites,
  onFenced,
  options = [],
}: NodesOptions): Promise<Nodes> {
  mkdirSync(folder, { recursive: true })
  const [config, file] = [path.join(folder, 'corosync.conf'), path.join(folder, 'cib.xml')]
  const conf = { ...(await corosyncConf(net)), ...(dynamic && { dynamic }) }
  let configVersion = 0
  const list = (listed: readonly Name[]) => {
    const nodes = conf.nodes.filter(one => listed.includes(one.name as Name))
    writeFileSync(
      config,
      printCorosyncConf({ ...conf, nodes, totem: { ...conf.totem, configVersion: ++configVersion } }),
    )
  }
  if (onSatellites) await writeHubConf(config, conf)
  else list(names)
  writeFileSync(file, onSatellites ? withSatellites(cib) : cib)
  const log: string[] = []
  const trace = (id: number) => path.join(folder, `node-${id}.jsonl`)
  const nodes = all.map((name, i) =>
    nodeProcess({
      id: i + 1,
      config,
      folder: path.join(folder, `node-${i + 1}`),
      trace: trace(i + 1),
      seed: i + 1,
      ...(onSatellites && name !== hub
        ? { verb: 'satellite', more: ['--resources'] }
        : { more: ['--cib', file, ...options] }),
      startLimit: 120_000,
      stopLimit: 30_000,
      rebooted: () => undefined,
      log: line => {
        log.push(line.replace(/\bsatellite (\d):/, 'node $1:'))
        if (line.endsWith('was fenced, and starts again')) onFenced?.(name)
      },
    }),
  )
  const up = () => (onSatellites ? nodes.at(-1) : nodes.find(one => one.up())) as NodeProcess
  const now = async (): Promise<Snapshot> => {
    const status = (await up().ask({ do: 'resources' })) as unknown as ResourcesStatus
    const nothing = { name: '', agent: '', on: [], doing: [], failures: [] }
    return {
      ...status,
      of: resource => status.resources.find(one => one.name === resource) ?? nothing,
      is: node => status.nodes.find(one => one.name === node)?.is,
    }
  }
  const first = nodes.slice(0, names.length)
  await Promise.all(first.map(one => one.start()))
  if (onSatellites) await up().start()
  return {
    log,
    node: name => nodes[all.indexOf(name as Name)] as NodeProcess,
    ask: request => {
      const adapted =
        onSatellites && typeof request.cib === 'string' ? { ...request, cib: withSatellites(request.cib) } : request
      return ask(controlPath(path.join(folder, `node-${up().id}`)), adapted, timeoutMs)
    },
    relist: async listed => {
      list(listed)
      for (const one of first) await one.ask({ do: 'reload' })
    },
    // The queried node may be fenced at this moment.
    until: holds => until(() => now().then(holds, () => false), timeoutMs),
    logged: what => log.some(line => what.test(line)),
    surprises: () => nodes.flatMap(one => one.surprises()),
    stop: async () => {
      // A satellite leaves cleanly only while it has a parent.
      if (onSatellites) await Promise.all(first.map(one => one.stop()))
      await Promise.all(nodes.map(one => one.stop()))
    },
    recheck: async expected => [
      ...(await recheckFiles([1, 2, 3, 4].map(trace).filter(existsSync), { expected })),
      ...(await recheckStores([folder], { expected })),
    ],
  }
}

async function corosyncConf(net: number): Promise<CorosyncConf> {
  const text = confText({
    totem: { transport: 'udpu', token: Number(process.env.MUSTER_TOKEN ?? 2000), token_coefficient: 0 },
    nodes: all.map((name, i) => ({ nodeid: i + 1, name, ring0_addr: `127.95.${net}.${i + 1}` })),
  })
  const { conf } = readCorosyncConf(text, 'corosync.conf')
  if (!conf) throw new Error('the configuration has errors')
  return onLoopback(conf)
}
