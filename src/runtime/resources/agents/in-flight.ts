import { uptime } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { type OrphanTreatment, orphanTreatment } from '../../../../gen/cluster/agent-order.ts'
import { mayBeInFlight, needsRecord } from '../../../../gen/cluster/inheritance.ts'
import { actionFiles } from '../../earlier/records.ts'
import type { RecordFolder } from '../../host/memory-folder.ts'
import { hasLeaderSince, type ProcessState, processState } from './process-identity.ts'

/**
 * Agents outlive a node that is killed. If its next incarnation probed during a start, it would find the resource stopped, and the
 * cluster would start it elsewhere as well. So each action is recorded before its agent starts, and its process as soon as that is known.
 */
export interface InFlight {
  /** The actions that an earlier incarnation has left running. */
  readonly orphans: readonly Orphan[]
  /** Throws if the action needs a record, and that cannot be written. `timeout` is in milliseconds. */
  readonly record: (program: string, resource: string, task: string, timeout: number) => ActionRecord
}

export interface ActionRecord {
  /** Returns a function that deletes the record. */
  readonly spawned: (pid: number) => () => void
  /** Deletes the record if no process was started. */
  readonly abandon: () => void
}

interface Orphan {
  readonly resource: string
  readonly task: string
  /** Milliseconds until it times out. */
  readonly left: number
  /** Resolves when the process has exited. */
  readonly gone: Promise<void>
}

/** Its times are milliseconds since the machine booted. */
interface Entry {
  readonly resource: string
  readonly task: string
  readonly until: number
  readonly program?: string
  readonly began?: number
  /** It is missing until the process has started. */
  readonly pid?: number
  /** The start time, which distinguishes the process from a later one with the same pid. */
  readonly since?: string
}

/** The processes that the records need. The cluster simulation replaces them. */
export interface InFlightSystem {
  readonly processState: (pid: number) => ProcessState
  /** Whether a process that has started since then leads a session, and runs this program. */
  readonly hasLeaderSince: (began: number, program: string) => boolean
  readonly killGroup: (pid: number) => void
  /** Milliseconds since the machine booted. */
  readonly sinceBoot: () => number
  readonly sleep: (ms: number) => Promise<void>
}

const prefix = 'action-'
const pollMs = 50
let count = 0

const realSystem: InFlightSystem = {
  processState,
  hasLeaderSince,
  killGroup: pid => void process.kill(-pid, 'SIGKILL'),
  sinceBoot: () => uptime() * 1000,
  sleep: ms => sleep(ms, undefined, { ref: false }),
}

/** Records are written to `memory`, or else to `folder`, in which earlier releases have theirs. */
export function openInFlight(folder: string, log: (text: string) => void, memory?: RecordFolder): InFlight {
  const onDisk = actionFiles(folder)
  const earlier = onDisk.names().flatMap(name => orphanOf(onDisk, name, realSystem) ?? [])
  if (!memory) return { orphans: earlier, record: recorder(onDisk, log, realSystem) }
  const { orphans, record } = inFlightIn(memory, log, realSystem)
  return { orphans: [...earlier, ...orphans], record }
}

export function inFlightIn(memory: RecordFolder, log: (text: string) => void, system: InFlightSystem): InFlight {
  const names = memory.names().filter(name => name.startsWith(prefix))
  return { orphans: names.flatMap(name => orphanOf(memory, name, system) ?? []), record: recorder(memory, log, system) }
}

function recorder(records: RecordFolder, log: (text: string) => void, system: InFlightSystem): InFlight['record'] {
  return (program, resource, task, timeout) => {
    const began = system.sinceBoot()
    const name = `${prefix}${Math.round(began)}-${++count}`
    const entry: Entry = { resource, task, until: began + timeout, program, began }
    let hasProcess = false
    try {
      records.write(name, JSON.stringify(entry))
    } catch (error) {
      const text = `cannot record that ${task} of ${resource} is running: ${(error as Error).message}`
      log(text)
      if (needsRecord(task)) throw new Error(text, { cause: error })
    }
    return {
      spawned: pid => {
        hasProcess = true
        const state = system.processState(pid)
        if (state.kind === 'running')
          attempt(() => records.write(name, JSON.stringify({ ...entry, pid, since: state.since })))
        return () => records.remove(name)
      },
      abandon: () => void (hasProcess || records.remove(name)),
    }
  }
}

function orphanOf(records: RecordFolder, name: string, system: InFlightSystem): Orphan | undefined {
  const entry = attempt((): Entry | null => JSON.parse(records.read(name) ?? ''))
  const pid = entry?.pid ?? Number.NaN
  const timeLeft = (): number => Math.ceil((entry?.until ?? 0) - system.sinceBoot())

  function treatment(): OrphanTreatment {
    if (!entry || !Number.isSafeInteger(timeLeft())) return 'Ended'
    if (Number.isSafeInteger(pid)) {
      const state = pid > 1 ? system.processState(pid) : undefined
      return orphanTreatment(state?.kind === 'running' && state.since === entry.since, timeLeft())
    }
    const hasCandidate = timeLeft() <= 0 && system.hasLeaderSince(entry.began ?? 0, entry.program ?? '')
    return mayBeInFlight(timeLeft(), hasCandidate) ? 'Await' : 'Ended'
  }

  async function watch(): Promise<void> {
    for (let now = treatment(); now !== 'Ended'; now = treatment()) {
      if (now === 'Kill') attempt(() => system.killGroup(pid))
      await system.sleep(pollMs)
    }
    records.remove(name)
  }

  if (!entry || treatment() === 'Ended') return void records.remove(name)
  return { resource: entry.resource, task: entry.task, left: Math.max(0, timeLeft()), gone: watch() }
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
