import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { type NodeProcess, nodeProcess } from '../../../src/launch/processes.ts'
import { controlPath } from '../../../src/runtime/control/control.ts'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { anyNetwork, type FleetConf, fleetConfText } from './conf.ts'

/** The files and ring nodes of a cluster with satellites. Nothing is started yet. */
export interface Fleet {
  readonly config: string
  readonly network: string
  readonly nodes: readonly NodeProcess[]
  readonly rewrite: (conf: FleetConf) => void
  readonly folderOf: (node: number) => string
  readonly socketOf: (node: number) => string
  /** Fetches the metrics of a node that runs with `--metrics`. */
  readonly scrape: (node: number) => Promise<string>
  /** By ring id: its members, and when a node first logged it. */
  readonly rings: ReadonlyMap<string, { readonly members: number; readonly at: number }>
  /** By satellite: the last parent that logged its adoption, and when. */
  readonly adopted: ReadonlyMap<number, { readonly parent: number; readonly at: number }>
}

interface FleetOptions extends FleetConf {
  readonly folder: string
  readonly traces?: boolean
  /** In place of the command line's main file. */
  readonly cli?: string
  /** Further arguments for each node. */
  readonly more?: readonly string[]
  readonly log?: (node: number, line: string) => void
}

export function createFleet(options: FleetOptions): Fleet {
  const { folder, ring, traces, cli = mainProgram, more = [] } = options
  const [config, key, network] = [path.join(folder, 'corosync.conf'), path.join(folder, 'key'), anyNetwork()]
  const rewrite = (conf: FleetConf) => writeFileSync(config, fleetConfText(conf, network, key))
  const folderOf = (node: number) => path.join(folder, String(node))
  const rings = new Map<string, { readonly members: number; readonly at: number }>()
  const adopted = new Map<number, { readonly parent: number; readonly at: number }>()
  const urls = new Map<number, string>()
  const scrape = async (node: number) => (await fetch(urls.get(node) ?? '')).text()
  writeFileSync(key, randomBytes(256), { mode: 0o600 })
  rewrite(options)

  function logged(node: number, line: string): void {
    const at = performance.now()
    const [, id, members = ''] = /formed ring (\S+) with (.*)/.exec(line) ?? []
    if (id !== undefined && !rings.has(id)) rings.set(id, { members: members.split(' ').length, at })
    const [, satellite] = /adopted satellite (\d+)/.exec(line) ?? []
    if (satellite !== undefined) adopted.set(Number(satellite), { parent: node, at })
    const [, url] = /metrics at (\S+)/.exec(line) ?? []
    if (url !== undefined) urls.set(node, url)
    options.log?.(node, line)
  }

  const nodes = ring.map(id =>
    nodeProcess({
      id,
      config,
      cli,
      more,
      folder: folderOf(id),
      seed: id,
      startLimit: 60_000,
      ...(traces && { trace: path.join(folder, `${id}.jsonl`) }),
      log: line => logged(id, line),
    }),
  )
  return {
    config,
    network,
    nodes,
    rewrite,
    folderOf,
    socketOf: node => controlPath(folderOf(node)),
    scrape,
    rings,
    adopted,
  }
}
