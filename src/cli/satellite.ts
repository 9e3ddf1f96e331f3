import { existsSync } from 'node:fs'
import { hostname } from 'node:os'
import path from 'node:path'
import { loadCorosyncConf } from '../advise/corosync/file.ts'
import type { NodeId } from '../core/machine.ts'
import { configureNode } from '../runtime/control/configure.ts'
import { readListen } from '../runtime/control/metrics-server.ts'
import { systemFolders } from '../runtime/control/state-folder.ts'
import { earlierSatelliteFolders } from '../runtime/earlier/folders.ts'
import { withKey } from '../runtime/satellites/listing.ts'
import { type SatelliteListing, satelliteConfig, startSatellite } from '../runtime/satellites/satellite-live.ts'
import {
  isCorosyncConf,
  readSatellitesFile,
  type SatellitesFile,
  satellitesIn,
} from '../runtime/satellites/satellites-file.ts'
import { parentMachine, remoteStack, satelliteStack } from '../spec-loader/stacks.ts'
import { exitCodeOf, localNodeOf, logger, untilExit } from './shared/daemon.ts'
import { protectFromLoad } from './shared/real-time.ts'

interface SatelliteOptions {
  /** A corosync.conf, or a satellites file. */
  readonly config: string
  /** The default is the listed satellite that has this machine's address or name. */
  readonly id?: number
  readonly state?: string
  readonly control?: string
  readonly trace?: string
  /** Bytes. */
  readonly traceLimit?: number
  /** The limit on the trace store in bytes, or 0 for none. */
  readonly record?: number
  readonly seed?: number
  readonly corosyncIpc?: boolean
  readonly resources?: boolean
  /** `[ADDRESS:]PORT` */
  readonly metrics?: string
  readonly json?: boolean
}

const misuse = 4

/** Runs one satellite until SIGTERM, SIGINT, `stop` over the control socket (0), or until it halts (1). */
export async function run(given: Partial<SatelliteOptions>): Promise<number> {
  const isInstalled = given.config === undefined
  const options: SatelliteOptions = { config: '/etc/corosync/corosync.conf', resources: isInstalled, ...given }
  const metrics = options.metrics === undefined ? undefined : readListen(options.metrics)
  if (metrics === null)
    return fail(`--metrics: expected [ADDRESS:]PORT such as 127.0.0.1:9664, found ${options.metrics}`, misuse)
  const first = await read(options.config)
  if ('wrong' in first) return fail(first.wrong.join('\nmuster satellite: '), misuse)
  const id = options.id ?? ownSatellite(first.file)
  if (id === undefined || !first.file.satellites.has(id)) return fail(noSuchSatellite(first.file, options), misuse)
  const made = configureNode(await (options.resources ? remoteStack : satelliteStack)(), id, satelliteConfig)
  if ('refused' in made) return fail(made.refused.join('; '), misuse)
  const log = logger(id, `satellite ${id}`, options.json === true)
  protectFromLoad({}, log)
  try {
    const live = await startSatellite({
      node: made.node,
      parent: await parentMachine(options.resources),
      log,
      listing: { ...first, ...withKey(first.file) },
      reread: async () => {
        const next = await read(options.config)
        if ('wrong' in next) throw new Error(next.wrong.join('; '))
        return { ...next, ...withKey(next.file) }
      },
      folder: options.state ?? (isInstalled ? installedFolder(id) : path.join('.muster', `satellite-${id}`)),
      corosyncIpc: options.corosyncIpc === true,
      seed: options.seed ?? Date.now() % 2 ** 32,
      ...(metrics && { metrics }),
      ...(options.control !== undefined && { control: options.control }),
      storeLimit: options.record || undefined,
      ...(options.trace !== undefined && { trace: options.trace, traceLimit: options.traceLimit }),
    })
    const reload = () => void live.reload()
    process.on('SIGHUP', reload)
    return await untilExit(live, log).finally(() => process.off('SIGHUP', reload))
  } catch (error) {
    return fail((error as Error).message, exitCodeOf(error))
  }
}

/** A folder of an earlier release stays in use, since it knows which resources may be active. */
function installedFolder(id: NodeId): string {
  const hasState = (folder: string): boolean => existsSync(path.join(folder, `kept_${id}`))
  return [systemFolders.node, ...earlierSatelliteFolders()].find(hasState) ?? systemFolders.node
}

async function read(name: string): Promise<Omit<SatelliteListing, 'key'> | { readonly wrong: readonly string[] }> {
  if (!isCorosyncConf(name)) {
    const file = readSatellitesFile(name)
    return 'wrong' in file ? file : { file }
  }
  const { conf, diagnostics, text } = await loadCorosyncConf(name, 'Muster')
  if (conf?.satellites) return { file: satellitesIn(conf), source: { conf, text } }
  if (conf) return { wrong: [`${name} has no satellites section`] }
  const errors = diagnostics.filter(one => one.severity === 'error')
  return { wrong: errors.map(({ span, code, message }) => `${name}:${span.line}:${span.column}: ${code}: ${message}`) }
}

function ownSatellite({ satellites }: SatellitesFile): NodeId | undefined {
  const short = (name = '') => name.toLowerCase().split('.')[0]
  const all = [...satellites.values()]
  const named = all.filter(({ name, address }) => short(name ?? address) === short(hostname()))
  return localNodeOf(all.map(({ id, address }) => [id, address])) ?? (named.length === 1 ? named[0]?.id : undefined)
}

function noSuchSatellite({ file, satellites }: SatellitesFile, { id }: SatelliteOptions): string {
  if (id !== undefined) return `${file} has no satellite ${id}`
  const some = [...satellites.keys()].slice(0, 10).join(', ') || 'none is listed'
  return `${file}: the addresses and name of this host do not identify one satellite; select it with --id (${some})`
}

function fail(message: string, code: number): number {
  process.stderr.write(`muster satellite: ${message}\n`)
  return code
}
