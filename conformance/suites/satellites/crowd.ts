import path from 'node:path'
import { loadCorosyncConf } from '../../../src/advise/corosync/file.ts'
import { configureNode } from '../../../src/runtime/control/configure.ts'
import { controlPath } from '../../../src/runtime/control/control.ts'
import { withKey } from '../../../src/runtime/satellites/listing.ts'
import { type SatelliteLive, satelliteConfig, startSatellite } from '../../../src/runtime/satellites/satellite-live.ts'
import { satellitesIn } from '../../../src/runtime/satellites/satellites-file.ts'
import { parentMachine, satelliteStack } from '../../../src/spec-loader/stacks.ts'
import { type Listener, listen } from './listener.ts'

/** Many satellites in one process, each with its own sockets, state folder and client. All answers are JSON. */
export interface Crowd {
  /** The parent of each satellite, according to the satellite. */
  readonly parents: () => Promise<Record<number, number>>
  /** How many members the client of each satellite sees in its group. */
  readonly members: () => Promise<Record<number, number>>
  readonly received: () => Promise<Record<number, readonly string[]>>
  readonly send: (satellite: number, text: string) => Promise<void>
  readonly stop: () => Promise<void>
}

export interface CrowdOptions {
  readonly config: string
  /** Each has its state in FOLDER/ID, and its trace in FOLDER/ID.jsonl. */
  readonly folder: string
  readonly ids: readonly number[]
  /** The group that a satellite's client joins once it has a parent; without one it has no client. */
  readonly groups: Readonly<Record<number, string>>
  readonly traces?: boolean
}

export async function startCrowd({ config, folder, ids, groups, traces }: CrowdOptions): Promise<Crowd> {
  const { conf, diagnostics } = await loadCorosyncConf(config, 'Muster')
  if (!conf) throw new Error(diagnostics.map(one => one.message).join('; '))
  const listing = withKey(satellitesIn(conf))
  const [stack, parent] = [await satelliteStack(), await parentMachine()]
  const parents = new Map<number, number>()
  const listeners = new Map<number, Listener>()
  const joining = new Map<number, Promise<unknown>>()
  const running: SatelliteLive[] = []

  function logged(id: number, event: string, text: string): void {
    if (event === 'halted') process.stderr.write(`satellite ${id}: ${text}\n`)
    if (event === 'detached') parents.delete(id)
    if (event !== 'attached') return
    parents.set(id, Number(/\d+/.exec(text)?.[0]))
    const group = groups[id]
    if (group === undefined || joining.has(id)) return
    const joined = listen(controlPath(path.join(folder, String(id))), group).then(one => listeners.set(id, one))
    joining.set(
      id,
      joined.catch((error: Error) => process.stderr.write(`satellite ${id}: ${error.message}\n`)),
    )
  }

  for (const id of ids) {
    const made = configureNode(stack, id, satelliteConfig)
    if ('refused' in made) throw new Error(made.refused.join('; '))
    const live = await startSatellite({
      node: made.node,
      parent,
      listing,
      folder: path.join(folder, String(id)),
      seed: id,
      ...(traces && { trace: path.join(folder, `${id}.jsonl`) }),
      log: (event, text) => logged(id, event, text),
    })
    running.push(live)
  }
  const each = async <T>(value: (one: Listener) => T) =>
    Object.fromEntries([...listeners].map(([id, one]) => [id, value(one)]))
  return {
    parents: async () => Object.fromEntries(parents),
    members: () => each(one => one.members),
    received: () => each(one => one.received),
    send: (id, text) => (listeners.get(id) as Listener).client.send(Buffer.from(text)),
    stop: async () => {
      for (const one of running) one.stop()
      await Promise.all(running.map(one => one.ended))
    },
  }
}
