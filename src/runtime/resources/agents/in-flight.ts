import { constants, existsSync, readdirSync, rmSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { uptime } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type OrphanTreatment, orphanTreatment } from '../../../../gen/cluster/agent-order.ts'
import { checkTrusted, readTrustedFile } from '../../../os/trust.ts'
import { processState } from './process-identity.ts'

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

const { O_WRONLY, O_CREAT, O_TRUNC, O_NOFOLLOW } = constants
const pollMs = 50
const sinceBoot = (): number => uptime() * 1000

/** Records are not fsynced, since no agent survives a reboot. An action still runs if its record cannot be written. */
export function openInFlight(folder: string, log: (text: string) => void): InFlight {
  // One at a time, so that a hung disk takes only one thread of the pool.
  let writes: Promise<unknown> = Promise.resolve()
  return {
    orphans: (attempt(() => entriesOf(folder)) ?? []).flatMap(name => orphanOf(path.join(folder, name)) ?? []),
    record: (pid, resource, task, timeout) => {
      const file = path.join(folder, String(pid))
      const state = processState(pid)
      if (state.kind !== 'running') return () => undefined
      const entry: Entry = { resource, task, since: state.since, until: sinceBoot() + timeout }
      let isOver = false
      const write = async (): Promise<void> => {
        if (isOver) return
        if (!existsSync(folder)) await mkdir(folder, { recursive: true, mode: 0o700 })
        checkTrusted(file)
        await writeFile(file, JSON.stringify(entry), { mode: 0o600, flag: O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW })
      }
      writes = writes
        .then(write)
        .catch(error => isOver || log(`cannot record that ${task} of ${resource} is running: ${error.message}`))
      return () => {
        isOver = true
        writes = writes.then(() => rm(file)).catch(() => undefined)
      }
    },
  }
}

function entriesOf(folder: string): readonly string[] {
  checkTrusted(folder)
  return readdirSync(folder)
}

function orphanOf(file: string): Orphan | undefined {
  const pid = Number(path.basename(file))
  const entry = attempt((): Entry | null => JSON.parse(readTrustedFile(file)))
  const isRunning = (): boolean => {
    const state = processState(pid)
    return state.kind === 'running' && state.since === entry?.since
  }
  if (!entry || !Number.isSafeInteger(pid) || pid <= 1 || !isRunning()) {
    attempt(() => rmSync(file))
    return undefined
  }
  const { resource, task, until } = entry
  const treatment = (): OrphanTreatment => orphanTreatment(isRunning(), Math.ceil(until - sinceBoot()))
  async function watch(): Promise<void> {
    for (let now = treatment(); now !== 'Ended'; now = treatment()) {
      if (now === 'Kill') attempt(() => process.kill(-pid, 'SIGKILL'))
      await sleep(pollMs, undefined, { ref: false })
    }
    attempt(() => rmSync(file))
  }
  return { resource, task, left: Math.max(0, until - sinceBoot()), gone: watch() }
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
