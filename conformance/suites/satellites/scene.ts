import { randomBytes } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { configureNode } from '../../../src/runtime/control/configure.ts'
import { type NodeProcess, nodeProcess } from '../../../src/runtime/processes.ts'
import { type SatelliteLive, satelliteConfig, startSatellite } from '../../../src/runtime/satellites/satellite-live.ts'
import { readSatellitesFile } from '../../../src/runtime/satellites/satellites-file.ts'
import { packageRoot } from '../../../src/specs/load.ts'
import { parentMachine, satelliteStack } from '../../../src/specs/stacks.ts'

/** Parents as processes, which may be killed, and their satellites, all in this process, on loopback. */
export interface Scene {
  readonly parents: readonly NodeProcess[]
  readonly satellites: readonly SatelliteLive[]
  /** By satellite its parent, as it knows it. */
  readonly attached: ReadonlyMap<number, number>
  /** When the last satellite found a parent, and when a parent was last told of a new ring, in milliseconds. */
  readonly latest: () => { readonly attached: number; readonly ring: number }
  readonly traces: readonly string[]
  readonly socketOf: (node: number) => string
}

export interface SceneOptions {
  readonly folder: string
  readonly satellites: number
  /** Milliseconds until a parent that is silent is given up. */
  readonly token: number
}

export const firstSatellite = 101
const addresses = { parents: '127.94.0.', satellites: '127.94.1.' }
const ports = { ring: 5494, satellites: 5495 }

export async function startScene({ folder, satellites: count, token }: SceneOptions): Promise<Scene> {
  const ids = Array.from({ length: count }, (_, i) => firstSatellite + i)
  const config = path.join(folder, 'corosync.conf')
  const list = path.join(folder, 'satellites')
  writeFileSync(config, corosyncConf(token))
  writeFileSync(path.join(folder, 'key'), randomBytes(256), { mode: 0o600 })
  const lines = ids.map((id, i) => `satellite ${id} ${addresses.satellites}${i + 1}:${ports.satellites}`)
  writeFileSync(list, `key key\n${lines.join('\n')}\n`)
  const folderOf = (node: number) => path.join(folder, String(node))
  const traceOf = (node: number) => path.join(folder, `${node}.jsonl`)
  const latest = { attached: 0, ring: 0 }

  const parents = [1, 2, 3].map(id =>
    nodeProcess({
      ...{ id, config, folder: folderOf(id), trace: traceOf(id), seed: id, more: ['--satellites', list] },
      startLimit: 60_000,
      cli: path.join(packageRoot(), 'dist', 'src', 'cli', 'main.js'),
      log: line => {
        if (line.includes('formed ring')) latest.ring = performance.now()
      },
    }),
  )
  const file = readSatellitesFile(list)
  if ('wrong' in file) throw new Error(file.wrong.join('\n'))
  const [stack, parent] = [await satelliteStack(), await parentMachine()]
  const attached = new Map<number, number>()
  const satellites: SatelliteLive[] = []
  for (const conf of file.satellites.values()) {
    const made = configureNode(stack, conf.id, satelliteConfig)
    if ('refused' in made) throw new Error(made.refused.join('; '))
    mkdirSync(folderOf(conf.id))
    satellites.push(
      await startSatellite({
        ...{
          node: made.node,
          parent,
          conf,
          key: file.key,
          folder: folderOf(conf.id),
          trace: traceOf(conf.id),
          seed: 1,
        },
        log: (event, text) => {
          if (event === 'detached') attached.delete(conf.id)
          if (event !== 'attached') return
          attached.set(conf.id, Number(/\d+/.exec(text)?.[0]))
          latest.attached = performance.now()
        },
      }),
    )
  }
  // One after the other: a busy machine takes long to start them.
  for (const one of parents) await one.start()
  return {
    ...{ parents, satellites, attached, latest: () => latest },
    traces: [1, 2, 3, ...ids].map(traceOf),
    socketOf: node => path.join(folderOf(node), 'control'),
  }
}

function corosyncConf(token: number): string {
  const node = (id: number) => `  node {\n    nodeid: ${id}\n    ring0_addr: ${addresses.parents}${id}\n  }\n`
  return `totem {
  version: 2
  transport: ${process.env.MUSTER_TRANSPORT === 'knet' ? 'knet' : 'udpu'}
  crypto_cipher: none
  crypto_hash: none
  token: ${token}
  token_coefficient: 0
  interface {
    ringnumber: 0
    mcastport: ${ports.ring}
  }
}
nodelist {
${[1, 2, 3].map(node).join('')}}
quorum {
  provider: corosync_votequorum
}
`
}
