import { constants, existsSync, readdirSync, rmSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { uptime } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type OrphanTreatment, orphanTreatment } from '../../../../gen/cluster/agent-order.ts'
import { checkTrusted, readTrustedFile } from '../../../os/trust.ts'
import { type ProcessState, processState } from './process-identity.ts'

/**
 * Agents outlive a node that is killed. If its next incarnation probed during a start, it would find the resource stopped, and the
 * cluster would start it elsewhere as well. So each running action has a file, named after its process.
 */
export interface InFlight {
  /** The actions that an earlier incarnation has left running. */
  readonly orphans: readonly Orphan[]
  /** Records a running action, and returns a function that deletes the record. `timeout` is in milliseconds. */
  readonly record: (pid: number, resource: string, task: string, timeout: number) => () => void
}

interface Orphan {
  readonly resource: string
  readonly task: string
  /** Milliseconds until it times out. */
  readonly left: number
  /** Resolves when the process has exited. */
  readonly gone: Promise<void>
}

interface Entry {
  readonly resource: string
  readonly task: string
  /** The start time, which distinguishes the process from a later one with the same pid. */
  readonly since: string
  /** The deadline, in milliseconds since the machine booted. */
  readonly until: number
}

/** The files and processes that the records need. The cluster simulation replaces them. */
export interface InFlightSystem {
  readonly names: (folder: string) => readonly string[]
  readonly read: (file: string) => string
  readonly removeNow: (file: string) => void
  /** This and `remove` run in the thread pool. */
  readonly write: (file: string, text: string) => Promise<void>
  readonly remove: (file: string) => Promise<void>
  readonly processState: (pid: number) => ProcessState
  readonly killGroup: (pid: number) => void
  /** Milliseconds since the machine booted. */
  readonly sinceBoot: () => number
  readonly sleep: (ms: number) => Promise<void>
}

const { O_WRONLY, O_CREAT, O_TRUNC, O_NOFOLLOW } = constants
const pollMs = 50

const realSystem: InFlightSystem = {
  names: folder => {
    checkTrusted(folder)
    return readdirSync(folder)
  },
  read: readTrustedFile,
  removeNow: file => rmSync(file),
  write: async (file, text) => {
    const folder = path.dirname(file)
    if (!existsSync(folder)) await mkdir(folder, { recursive: true, mode: 0o700 })
    checkTrusted(file)
    await writeFile(file, text, { mode: 0o600, flag: O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW })
  },
  remove: file => rm(file),
  processState,
  killGroup: pid => void process.kill(-pid, 'SIGKILL'),
  sinceBoot: () => uptime() * 1000,
  sleep: ms => sleep(ms, undefined, { ref: false }),
}

/** Records are not fsynced, since no agent survives a reboot. An action still runs if its record cannot be written. */
export function openInFlight(folder: string, log: (text: string) => void, system = realSystem): InFlight {
  // One at a time, so that a hung disk takes only one thread of the pool.
  let writes: Promise<unknown> = Promise.resolve()
  const names = attempt(() => system.names(folder)) ?? []
  return {
    orphans: names.flatMap(name => orphanOf(path.join(folder, name), system) ?? []),
    record: (pid, resource, task, timeout) => {
      const file = path.join(folder, String(pid))
      const state = system.processState(pid)
      if (state.kind !== 'running') return () => undefined
      const entry: Entry = { resource, task, since: state.since, until: system.sinceBoot() + timeout }
      let isOver = false
      writes = writes
        .then(() => (isOver ? undefined : system.write(file, JSON.stringify(entry))))
        .catch(error => isOver || log(`cannot record that ${task} of ${resource} is running: ${error.message}`))
      return () => {
        isOver = true
        writes = writes.then(() => system.remove(file)).catch(() => undefined)
      }
    },
  }
}

function orphanOf(file: string, system: InFlightSystem): Orphan | undefined {
  const pid = Number(path.basename(file))
  const entry = attempt((): Entry | null => JSON.parse(system.read(file)))
  const isRunning = (): boolean => {
    const state = system.processState(pid)
    return state.kind === 'running' && state.since === entry?.since
  }
  if (!entry || !Number.isSafeInteger(pid) || pid <= 1 || !isRunning()) {
    attempt(() => system.removeNow(file))
    return undefined
  }
  const { resource, task, until } = entry
  const treatment = (): OrphanTreatment => orphanTreatment(isRunning(), Math.ceil(until - system.sinceBoot()))
  async function watch(): Promise<void> {
    for (let now = treatment(); now !== 'Ended'; now = treatment()) {
      if (now === 'Kill') attempt(() => system.killGroup(pid))
      await system.sleep(pollMs)
    }
    attempt(() => system.removeNow(file))
  }
  return { resource, task, left: Math.max(0, until - system.sinceBoot()), gone: watch() }
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
