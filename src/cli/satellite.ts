import path from 'node:path'
import { configureNode } from '../runtime/control/configure.ts'
import { satelliteConfig, startSatellite } from '../runtime/satellites/satellite-live.ts'
import { readSatellitesFile, type SatellitesFile } from '../runtime/satellites/satellites-file.ts'
import { parentMachine, satelliteStack } from '../specs/stacks.ts'
import { logger, ownOf, untilEnded } from './shared/daemon.ts'

export interface SatelliteOptions {
  readonly config: string
  /** Without it: the satellite of the file whose address this machine has. */
  readonly id?: number
  readonly state?: string
  readonly control?: string
  readonly trace?: string
  /** Bytes. */
  readonly traceLimit?: number
  readonly seed?: number
  readonly corosyncIpc?: boolean
  readonly json?: boolean
}

const misuse = 4

/** Runs one satellite until SIGTERM, SIGINT, `stop` over the control socket (0), or until it halts (1). */
export async function run(options: SatelliteOptions): Promise<number> {
  const file = readSatellitesFile(options.config)
  if ('wrong' in file) return fail(file.wrong.join('\nmuster satellite: '), misuse)
  const id = options.id ?? ownOf([...file.satellites].map(([id, { address }]) => [id, address]))
  const conf = id === undefined ? undefined : file.satellites.get(id)
  if (!conf) return fail(noSuchSatellite(file, options), misuse)
  const made = configureNode(await satelliteStack(), conf.id, satelliteConfig)
  if ('refused' in made) return fail(made.refused.join('; '), misuse)
  const log = logger(conf.id, `satellite ${conf.id}`, options.json === true)
  try {
    const live = await startSatellite({
      ...{ node: made.node, parent: await parentMachine(), conf, key: file.key, log },
      folder: options.state ?? path.join('.muster', `satellite-${conf.id}`),
      corosyncIpc: options.corosyncIpc === true,
      seed: options.seed ?? Date.now() % 2 ** 32,
      ...(options.control !== undefined && { control: options.control }),
      ...(options.trace !== undefined && { trace: options.trace, traceLimit: options.traceLimit }),
    })
    return await untilEnded(live, log)
  } catch (error) {
    return fail((error as Error).message, 1)
  }
}

function noSuchSatellite({ file, satellites }: SatellitesFile, { id }: SatelliteOptions): string {
  if (id !== undefined) return `${file} has no satellite ${id}`
  const some = [...satellites.keys()].slice(0, 10).join(', ')
  return `${file}: the addresses of this host do not identify one satellite; select it with --id (${some})`
}

function fail(message: string, code: number): number {
  process.stderr.write(`muster satellite: ${message}\n`)
  return code
}
