/* Records incidents on the hosts of a lab, for the suites that test their explanation. */

import { cpSync, existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Lab } from '../../lab/hosts/lab.ts'
import { downtime } from '../services/history.ts'

const logFiles = ['messages', 'pacemaker/pacemaker.log', 'corosync/corosync.log', 'muster.log']

/** Saves what an operator would have after an incident. */
export class Recorder {
  readonly #lab: Lab
  readonly #logs: readonly { readonly file: string; readonly rest: () => Buffer }[]

  constructor(lab: Lab) {
    this.#lab = lab
    this.#logs = lab.hosts.flatMap(host =>
      logFiles.map(name => ({
        file: path.join(host.name, path.basename(name)),
        rest: appendedTo(host.disk(`log/${name}`)),
      })),
    )
  }

  /** Saves in FOLDER/HOST the lines that were logged since the last call, or since the recorder was made. */
  saveLogs(folder: string): void {
    for (const { file, rest } of this.#logs) {
      const text = rest()
      mkdirSync(path.dirname(path.join(folder, file)), { recursive: true })
      if (text.length > 0) writeFileSync(path.join(folder, file), text)
    }
  }

  /** Copies a folder below /var/lib of each host that has it to FOLDER/HOST/`target`. */
  saveFolder(source: string, folder: string, target: string): void {
    for (const host of this.#lab.hosts)
      if (existsSync(host.disk(`lib/${source}`)))
        cpSync(host.disk(`lib/${source}`), path.join(folder, host.name, target), { recursive: true })
  }
}

/** An incident in a lab of its own. */
export interface Scene {
  readonly lab: Lab
  readonly setUp: () => Promise<void>
  /** Injects the fault, and resolves after its effects. */
  readonly fault: () => Promise<unknown>
  /** How long the cluster is left alone before and after the fault. */
  readonly calmMs?: number
  /** Runs while the hosts are still up. `downOf` gives the seconds without a resource, as the observer saw them. */
  readonly collect: (recorder: Recorder, downOf: (resource: string) => number | undefined) => Promise<void> | void
}

/** Plays a scene, and closes its lab. */
export async function recordScene({ lab, setUp, fault, calmMs = 0, collect }: Scene): Promise<Recorder> {
  const recorder = new Recorder(lab)
  try {
    await setUp()
    await sleep(calmMs)
    const first = lab.samples.length - 1
    await fault()
    await sleep(calmMs)
    const end = Date.now()
    await collect(recorder, resource => downtime(lab.samples.slice(first), resource, end))
  } finally {
    await lab.close()
  }
  return recorder
}

/** Returns a function that reads what has been appended to a file since now, or since its last call. */
export function appendedTo(file: string): () => Buffer {
  let size = existsSync(file) ? statSync(file).size : 0
  return () => {
    const rest = existsSync(file) ? readFileSync(file).subarray(size) : Buffer.alloc(0)
    size += rest.length
    return rest
  }
}
