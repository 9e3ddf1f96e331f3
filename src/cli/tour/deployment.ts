import { randomBytes } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import path from 'node:path'
import { loadCorosyncConf } from '../../advise/corosync/file.ts'
import type { NodeId } from '../../core/machine.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { printCorosyncConf } from '../../formats/print-conf.ts'
import { onLoopback } from '../../launch/cluster.ts'
import { type NodeProcess, nodeProcess, type ProcessOptions } from '../../launch/processes.ts'
import { packageRoot } from '../../spec-loader/load.ts'

/** The daemons of the tour, each in its own process on loopback. */
export interface Deployment {
  /** The first site: three nodes of one ring. */
  readonly nodes: readonly NodeProcess[]
  /** The satellites of that ring. */
  readonly satellites: readonly NodeProcess[]
  /** The second site: a cluster of one node. */
  readonly other: NodeProcess
  /** The members of booth: one for each site, and an arbitrator. */
  readonly booth: readonly NodeProcess[]
  readonly names: ReadonlyMap<NodeId, string>
  /** The trace files of each group of daemons. */
  readonly traces: {
    readonly ring: readonly string[]
    readonly other: readonly string[]
    readonly booth: readonly string[]
  }
}

const satellites = [101, 102]
const boothMembers = ['127.0.0.31', '127.0.0.32', '127.0.0.33']

/** Writes the configuration files and prepares the processes. `rebooted` is called when a fenced node is up again. */
export async function prepareDeployment(folder: string, rebooted: (id: NodeId) => void): Promise<Deployment> {
  const examples = path.join(packageRoot(), 'conformance', 'examples')
  const { conf: example } = await loadCorosyncConf(path.join(examples, 'three-nodes.conf'))
  if (!example) throw new Error('the three-node example is invalid')
  const writeFile = (name: string, text: string) => {
    writeFileSync(path.join(folder, name), text, { mode: 0o600 })
    return path.join(folder, name)
  }
  const ring = await onLoopback(example)
  const alone = await onLoopback(oneNode(example))
  const list = satellites.map((id, i) => `satellite ${id} 127.0.0.${21 + i}:`)
  const ports = await Promise.all(satellites.map((_, i) => freePort(`127.0.0.${21 + i}`)))
  writeFile('key', randomBytes(256).toString('hex'))
  const satellitesFile = writeFile('satellites', `key key\n${list.map((line, i) => `${line}${ports[i]}\n`).join('')}`)
  const booth = writeFile('booth.conf', boothConf(await freePort('127.0.0.31')))
  const createProcess = (options: Omit<ProcessOptions, 'folder' | 'trace' | 'seed' | 'log'>, name: string) => {
    const home = path.join(folder, name)
    mkdirSync(home, { recursive: true })
    return nodeProcess({
      ...options,
      folder: home,
      trace: path.join(folder, `${name}.jsonl`),
      seed: options.id,
      log: () => undefined,
      startLimit: 60_000,
      stopLimit: 30_000,
    })
  }
  const [ringConf, aloneConf] = [
    writeFile('corosync.conf', printCorosyncConf(ring)),
    writeFile('other.conf', printCorosyncConf(alone)),
  ]
  const more = ['--cib', path.join(examples, 'cib', 'trial.xml'), '--satellites', satellitesFile]
  const trace = (name: string) => path.join(folder, `${name}.jsonl`)
  const homes = [path.join(folder, 'node-1'), path.join(folder, 'other'), undefined]
  return {
    nodes: ring.nodes.map(({ id }) =>
      createProcess({ id, config: ringConf, more, rebooted: () => rebooted(id) }, `node-${id}`),
    ),
    satellites: satellites.map(id =>
      createProcess({ id, verb: 'satellite', config: satellitesFile }, `satellite-${id}`),
    ),
    other: createProcess(
      { id: 1, config: aloneConf, more: ['--cib', path.join(examples, 'cib', 'one-shop.xml')] },
      'other',
    ),
    booth: homes.map((home, i) =>
      createProcess(
        { id: i + 1, config: booth, more: home === undefined ? [] : ['--site-state', home] },
        `booth-${i + 1}`,
      ),
    ),
    names: new Map(ring.nodes.map(({ id, name }) => [id, name ?? String(id)])),
    traces: {
      ring: [...ring.nodes.map(({ id }) => trace(`node-${id}`)), ...satellites.map(id => trace(`satellite-${id}`))],
      other: [trace('other')],
      booth: homes.map((_, i) => trace(`booth-${i + 1}`)),
    },
  }
}

function oneNode(conf: CorosyncConf): CorosyncConf {
  const [node] = conf.nodes
  return { ...conf, nodes: node ? [{ ...node, name: 'delta', address: '127.0.0.4' }] : [] }
}

function boothConf(port: number): string {
  const [first, second, arbitrator] = boothMembers
  return `port = ${port}
site = ${first}
site = ${second}
arbitrator = ${arbitrator}
ticket = "shop"
  expire = 6000ms
  timeout = 300ms
  retries = 3
`
}

/** Returns a TCP port that is free on this address. */
function freePort(address: string): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer()
    server.once('error', reject)
    server.listen(0, address, () => {
      const found = server.address()
      server.close(() => resolve(typeof found === 'object' && found !== null ? found.port : 0))
    })
  })
}
